about: |
  Bare metal with Metal3, with a virtual address that kube-vip holds. Nodes have the names of the BareMetalHosts. The
  infrastructure provider finds them by a label, and sets the provider ids.
  Apply metal3-rbac.yaml of the same release first: without it, CAPM3 v1.14 cannot delete a server.
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
cluster:
  kind: Metal3Cluster
  spec:
    controlPlaneEndpoint:
      host: ${CONTROL_PLANE_ENDPOINT_IP}
      port: 6443
    cloudProviderEnabled: false
machine:
  kind: Metal3MachineTemplate
  spec:
    image:
      url: ${IMAGE_URL}
      checksum: ${IMAGE_CHECKSUM} # Or a URL that has it.
      checksumType: ${IMAGE_CHECKSUM_TYPE:=sha256}
      diskFormat: ${IMAGE_FORMAT:=qcow2}
virtualIP: true
# Hosts take long to be cleaned, to be written and to start again, and a new one would take as long.
healthCheck: {startup: 0, notReady: 1800}
agentConfig:
  nodeLabels: ["metal3.io/uuid={{ ds.meta_data.uuid }}"]
examples:
  CONTROL_PLANE_ENDPOINT_IP: 192.0.2.10
  IMAGE_URL: https://images.example.com/ubuntu-24.04.img
  IMAGE_CHECKSUM: https://images.example.com/SHA256SUMS
