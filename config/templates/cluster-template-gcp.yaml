# Google Compute Engine, behind a load balancer. There is no cloud controller manager: the provider ID comes from the
# instance data.
#
# Each long expression below yields "|-", so that the variable in the next line is text even if it looks like 123, yes or a: b.
# It yields nothing if that variable is empty, or begins with a quote of its own. These are the variables:
#   GCP_REGION: ${GCP_REGION}
#   GCP_NETWORK_NAME: ${GCP_NETWORK_NAME:=default}
#   GCP_CONTROL_PLANE_MACHINE_TYPE: ${GCP_CONTROL_PLANE_MACHINE_TYPE:=n2-standard-2}
#   GCP_IMAGE_FAMILY: ${GCP_IMAGE_FAMILY:=projects/ubuntu-os-cloud/global/images/family/ubuntu-2404-lts-amd64}
#   GCP_WORKER_MACHINE_TYPE: ${GCP_WORKER_MACHINE_TYPE:=n2-standard-2}
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: "${CLUSTER_NAME}"
spec:
  clusterNetwork:
    pods:
      cidrBlocks: ["${POD_CIDR:=10.42.0.0/16}"]
    services:
      cidrBlocks: ["${SERVICE_CIDR:=10.43.0.0/16}"]
  controlPlaneRef:
    apiGroup: controlplane.cluster.x-k8s.io
    kind: KThreesControlPlane
    name: ${CLUSTER_NAME}-control-plane
  infrastructureRef:
    apiGroup: infrastructure.cluster.x-k8s.io
    kind: GCPCluster
    name: "${CLUSTER_NAME}"
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: GCPCluster
metadata:
  name: "${CLUSTER_NAME}"
spec:
  project: "${GCP_PROJECT}"
  region: ${GCP_REGION/${GCP_REGION:=-}/${_UNSET_/#${GCP_REGION/${GCP_REGION#["']}/}/|-}}
    ${GCP_REGION}
  network:
    name: ${GCP_NETWORK_NAME/${GCP_NETWORK_NAME:=-}/${_UNSET_/#${GCP_NETWORK_NAME/${GCP_NETWORK_NAME#["']}/}/|-}}
      ${GCP_NETWORK_NAME:=default}
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta4
kind: KThreesControlPlane
metadata:
  name: ${CLUSTER_NAME}-control-plane
spec:
  replicas: ${CONTROL_PLANE_MACHINE_COUNT:=1}
  version: ${KUBERNETES_VERSION}
  machineTemplate:
    spec:
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: GCPMachineTemplate
        name: ${CLUSTER_NAME}-control-plane
  kthreesConfigSpec:
    serverConfig:
      clusterCidr: ["${POD_CIDR:=10.42.0.0/16}"]
      serviceCidr: ["${SERVICE_CIDR:=10.43.0.0/16}"]
      disableCloudController: true
      # The load balancer probes /readyz without authentication. Anonymous requests can read only health and version.
      kubeAPIServerArg: [anonymous-auth=true]
    agentConfig:
      nodeName: "{{ v1.local_hostname }}" # The full host name can be too long for a label.
      providerID: "gce://${GCP_PROJECT}/{{ v1.availability_zone }}/{{ v1.local_hostname }}"
    files:
    # The bootstrap data have secrets: pods can't read them from the metadata service with this.
    - path: /etc/systemd/system/k3s.service.d/metadata.conf
      content: |
        [Service]
        ExecStartPre=-/sbin/ip rule add pref 100 protocol kernel iif cni0 to 169.254.169.254 ipproto tcp dport 80 prohibit
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: GCPMachineTemplate
metadata:
  name: ${CLUSTER_NAME}-control-plane
spec:
  template:
    spec:
      instanceType: ${GCP_CONTROL_PLANE_MACHINE_TYPE/${GCP_CONTROL_PLANE_MACHINE_TYPE:=-}/${_UNSET_/#${GCP_CONTROL_PLANE_MACHINE_TYPE/${GCP_CONTROL_PLANE_MACHINE_TYPE#["']}/}/|-}}
        ${GCP_CONTROL_PLANE_MACHINE_TYPE:=n2-standard-2}
      # The provider's default images are selected by Kubernetes version and do not include K3s.
      imageFamily: ${GCP_IMAGE_FAMILY/${GCP_IMAGE_FAMILY:=-}/${_UNSET_/#${GCP_IMAGE_FAMILY/${GCP_IMAGE_FAMILY#["']}/}/|-}}
        ${GCP_IMAGE_FAMILY:=projects/ubuntu-os-cloud/global/images/family/ubuntu-2404-lts-amd64}
      rootDeviceSize: ${GCP_CONTROL_PLANE_DISK_GB:=40}
      rootDeviceType: pd-balanced # The provider's default is a hard disk, which is slow for etcd.
      serviceAccounts: # The default scope would let a machine use the whole API, which serves the bootstrap data of the others.
        email: default
        scopes: ["https://www.googleapis.com/auth/logging.write"]
      publicIP: ${GCP_PUBLIC_IP:=true} # Not needed if the network has Cloud NAT.
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  name: ${CLUSTER_NAME}-md-0
spec:
  clusterName: "${CLUSTER_NAME}"
  replicas: ${WORKER_MACHINE_COUNT:=0}
  selector: {}
  template:
    spec:
      clusterName: "${CLUSTER_NAME}"
      version: ${KUBERNETES_VERSION}
      bootstrap:
        configRef:
          apiGroup: bootstrap.cluster.x-k8s.io
          kind: KThreesConfigTemplate
          name: ${CLUSTER_NAME}-md-0
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: GCPMachineTemplate
        name: ${CLUSTER_NAME}-md-0
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: GCPMachineTemplate
metadata:
  name: ${CLUSTER_NAME}-md-0
spec:
  template:
    spec:
      instanceType: ${GCP_WORKER_MACHINE_TYPE/${GCP_WORKER_MACHINE_TYPE:=-}/${_UNSET_/#${GCP_WORKER_MACHINE_TYPE/${GCP_WORKER_MACHINE_TYPE#["']}/}/|-}}
        ${GCP_WORKER_MACHINE_TYPE:=n2-standard-2}
      # The provider's default images are selected by Kubernetes version and do not include K3s.
      imageFamily: ${GCP_IMAGE_FAMILY/${GCP_IMAGE_FAMILY:=-}/${_UNSET_/#${GCP_IMAGE_FAMILY/${GCP_IMAGE_FAMILY#["']}/}/|-}}
        ${GCP_IMAGE_FAMILY:=projects/ubuntu-os-cloud/global/images/family/ubuntu-2404-lts-amd64}
      rootDeviceSize: ${GCP_WORKER_DISK_GB:=40}
      rootDeviceType: pd-balanced # The provider's default is a hard disk, which is slow for etcd.
      serviceAccounts: # The default scope would let a machine use the whole API, which serves the bootstrap data of the others.
        email: default
        scopes: ["https://www.googleapis.com/auth/logging.write"]
      publicIP: ${GCP_PUBLIC_IP:=true} # Not needed if the network has Cloud NAT.
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
kind: KThreesConfigTemplate
metadata:
  name: ${CLUSTER_NAME}-md-0
spec:
  template:
    spec:
      agentConfig:
        nodeName: "{{ v1.local_hostname }}" # The full host name can be too long for a label.
        providerID: "gce://${GCP_PROJECT}/{{ v1.availability_zone }}/{{ v1.local_hostname }}"
      files:
      # This rule blocks pods from reading the bootstrap data from the metadata service.
      - path: /etc/systemd/system/k3s-agent.service.d/metadata.conf
        content: |
          [Service]
          ExecStartPre=-/sbin/ip rule add pref 100 protocol kernel iif cni0 to 169.254.169.254 ipproto tcp dport 80 prohibit
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineHealthCheck
metadata:
  name: ${CLUSTER_NAME}-control-plane
spec:
  clusterName: "${CLUSTER_NAME}"
  selector:
    matchLabels:
      cluster.x-k8s.io/control-plane: ""
  checks:
    nodeStartupTimeoutSeconds: 1800
    unhealthyNodeConditions:
    - {type: Ready, status: Unknown, timeoutSeconds: 300}
    - {type: Ready, status: "False", timeoutSeconds: 300}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineHealthCheck
metadata:
  name: ${CLUSTER_NAME}-md-0
spec:
  clusterName: "${CLUSTER_NAME}"
  selector:
    matchLabels:
      cluster.x-k8s.io/deployment-name: ${CLUSTER_NAME}-md-0
  checks:
    nodeStartupTimeoutSeconds: 1800
    unhealthyNodeConditions:
    - {type: Ready, status: Unknown, timeoutSeconds: 300}
    - {type: Ready, status: "False", timeoutSeconds: 300}
  remediation:
    triggerIf:
      unhealthyLessThanOrEqualTo: 50%
