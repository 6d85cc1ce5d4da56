about: |
  Google Compute Engine, behind a load balancer. There is no cloud controller manager: the provider ID comes from the
  instance data.
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
cluster:
  kind: GCPCluster
  spec:
    project: "${GCP_PROJECT}"
    region: ${GCP_REGION}
    network:
      name: ${GCP_NETWORK_NAME:=default}
machine:
  kind: GCPMachineTemplate
  spec:
    instanceType: ${GCP_CONTROL_PLANE_MACHINE_TYPE:=n2-standard-2}
    # The provider's default images are selected by Kubernetes version and do not include K3s.
    imageFamily: ${GCP_IMAGE_FAMILY:=projects/ubuntu-os-cloud/global/images/family/ubuntu-2404-lts-amd64}
    rootDeviceSize: ${GCP_CONTROL_PLANE_DISK_GB:=40}
    rootDeviceType: pd-balanced # The provider's default is a hard disk, which is slow for etcd.
    serviceAccounts: # The default scope would let a machine use the whole API, which serves the bootstrap data of the others.
      email: default
      scopes: ["https://www.googleapis.com/auth/logging.write"]
    publicIP: ${GCP_PUBLIC_IP:=true} # Not needed if the network has Cloud NAT.
metadataService: true
serverConfig:
  # The load balancer probes /readyz without authentication. Anonymous requests can read only health and version.
  kubeAPIServerArg: [anonymous-auth=true]
agentConfig:
  nodeName: "{{ v1.local_hostname }}" # The full host name can be too long for a label.
  providerID: "gce://${GCP_PROJECT}/{{ v1.availability_zone }}/{{ v1.local_hostname }}"
class:
  revisions: {machines: 2}
examples:
  GCP_PROJECT: project
  GCP_REGION: europe-west3
