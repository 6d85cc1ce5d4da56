about: |
  Bare metal with Metal3, with a virtual IP from kube-vip. Nodes are named after their BareMetalHosts. The
  infrastructure provider finds them by a label, and sets the provider IDs.
  Apply metal3-rbac.yaml of the same release first: without it, CAPM3 v1.14 cannot delete a server.
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
cluster:
  kind: Metal3Cluster
  spec:
    controlPlaneEndpoint:
      host: "${CONTROL_PLANE_ENDPOINT_IP}"
      port: 6443
    cloudProviderEnabled: false
machine:
  kind: Metal3MachineTemplate
  spec:
    image:
      url: ${IMAGE_URL}
      checksum: ${IMAGE_CHECKSUM} # This is the checksum itself, or the URL of a checksum file.
      checksumType: ${IMAGE_CHECKSUM_TYPE:=sha256}
      diskFormat: ${IMAGE_FORMAT:=qcow2}
virtualIP: true
quotedRanges: true
# The timeouts are long, because cleaning, imaging and rebooting a host is slow, and a replacement would take as long.
healthCheck: {startup: 0, notReady: 1800}
agentConfig:
  nodeLabels: ["metal3.io/uuid={{ ds.meta_data.uuid }}"]
examples:
  CONTROL_PLANE_ENDPOINT_IP: 192.0.2.10
  IMAGE_URL: https://images.example.com/ubuntu-24.04.img
  IMAGE_CHECKSUM: https://images.example.com/SHA256SUMS
