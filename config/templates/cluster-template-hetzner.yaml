# Hetzner Cloud, behind a load balancer. The Secret <cluster>-cloud must contain the API token in the key hcloud.
# Needs CAPH v1.1 or later.
#
# Each long expression below yields "|-", so that the variable in the next line is text even if it looks like 123, yes or a: b.
# It yields nothing if that variable is empty, or begins with a quote of its own. These are the variables:
#   HCLOUD_SSH_KEY: ${HCLOUD_SSH_KEY}
#   HCLOUD_CONTROL_PLANE_MACHINE_TYPE: ${HCLOUD_CONTROL_PLANE_MACHINE_TYPE:=cx33}
#   HCLOUD_IMAGE_NAME: ${HCLOUD_IMAGE_NAME:=ubuntu-24.04}
#   HCLOUD_REGION: ${HCLOUD_REGION:=fsn1}
#   HCLOUD_WORKER_MACHINE_TYPE: ${HCLOUD_WORKER_MACHINE_TYPE:=cx33}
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
    kind: HetznerCluster
    name: "${CLUSTER_NAME}"
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: HetznerCluster
metadata:
  name: "${CLUSTER_NAME}"
spec:
  hetznerSecretRef:
    name: ${CLUSTER_NAME}-cloud
    key:
      hcloudToken: hcloud
  controlPlaneRegions: ["${HCLOUD_REGION:=fsn1}"]
  controlPlaneLoadBalancer:
    region: "${HCLOUD_REGION:=fsn1}"
    type: lb11
    port: 6443
  sshKeys:
    hcloud:
    - name: ${HCLOUD_SSH_KEY/${HCLOUD_SSH_KEY:=-}/${_UNSET_/#${HCLOUD_SSH_KEY/${HCLOUD_SSH_KEY#["']}/}/|-}}
        ${HCLOUD_SSH_KEY}
  hcloudNetwork:
    enabled: false
  hcloudPlacementGroups:
  - name: control-plane
    type: spread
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
        kind: HCloudMachineTemplate
        name: ${CLUSTER_NAME}-control-plane
  kthreesConfigSpec:
    serverConfig:
      clusterCidr: ["${POD_CIDR:=10.42.0.0/16}"]
      serviceCidr: ["${SERVICE_CIDR:=10.43.0.0/16}"]
      disableCloudController: true
      disableComponents: [servicelb, traefik] # The cloud provides load balancers, but needs a location that Traefik's Service does not set.
      flannelBackend: wireguard-native # Encrypt pod traffic, because the machines have no private network.
    agentConfig:
      cloudProvider: external
    files:
    # The bootstrap data have secrets: pods can't read them from the metadata service with this.
    - path: /etc/systemd/system/k3s.service.d/metadata.conf
      content: |
        [Service]
        ExecStartPre=-/sbin/ip rule add pref 100 protocol kernel iif cni0 to 169.254.169.254 ipproto tcp dport 80 prohibit
    # K3s installs the cloud controller manager. It sets the provider ids, and removes the taint from the Nodes.
    - path: /var/lib/rancher/k3s/server/manifests/cloud-controller-manager.yaml
      content: |
        apiVersion: helm.cattle.io/v1
        kind: HelmChart
        metadata:
          name: hcloud-cloud-controller-manager
          namespace: kube-system
        spec:
          repo: https://charts.hetzner.cloud
          chart: hcloud-cloud-controller-manager
          version: 1.35.0
          targetNamespace: kube-system
          bootstrap: true # It is installed in spite of the taint.
          valuesContent: |
            nodeSelector:
              node-role.kubernetes.io/control-plane: "true"
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: HCloudMachineTemplate
metadata:
  name: ${CLUSTER_NAME}-control-plane
spec:
  template:
    spec:
      type: ${HCLOUD_CONTROL_PLANE_MACHINE_TYPE/${HCLOUD_CONTROL_PLANE_MACHINE_TYPE:=-}/${_UNSET_/#${HCLOUD_CONTROL_PLANE_MACHINE_TYPE/${HCLOUD_CONTROL_PLANE_MACHINE_TYPE#["']}/}/|-}}
        ${HCLOUD_CONTROL_PLANE_MACHINE_TYPE:=cx33}
      imageName: ${HCLOUD_IMAGE_NAME/${HCLOUD_IMAGE_NAME:=-}/${_UNSET_/#${HCLOUD_IMAGE_NAME/${HCLOUD_IMAGE_NAME#["']}/}/|-}}
        ${HCLOUD_IMAGE_NAME:=ubuntu-24.04}
      placementGroupName: control-plane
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
      failureDomain: ${HCLOUD_REGION/${HCLOUD_REGION:=-}/${_UNSET_/#${HCLOUD_REGION/${HCLOUD_REGION#["']}/}/|-}}
        ${HCLOUD_REGION:=fsn1}
      bootstrap:
        configRef:
          apiGroup: bootstrap.cluster.x-k8s.io
          kind: KThreesConfigTemplate
          name: ${CLUSTER_NAME}-md-0
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: HCloudMachineTemplate
        name: ${CLUSTER_NAME}-md-0
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: HCloudMachineTemplate
metadata:
  name: ${CLUSTER_NAME}-md-0
spec:
  template:
    spec:
      type: ${HCLOUD_WORKER_MACHINE_TYPE/${HCLOUD_WORKER_MACHINE_TYPE:=-}/${_UNSET_/#${HCLOUD_WORKER_MACHINE_TYPE/${HCLOUD_WORKER_MACHINE_TYPE#["']}/}/|-}}
        ${HCLOUD_WORKER_MACHINE_TYPE:=cx33}
      imageName: ${HCLOUD_IMAGE_NAME/${HCLOUD_IMAGE_NAME:=-}/${_UNSET_/#${HCLOUD_IMAGE_NAME/${HCLOUD_IMAGE_NAME#["']}/}/|-}}
        ${HCLOUD_IMAGE_NAME:=ubuntu-24.04}
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
kind: KThreesConfigTemplate
metadata:
  name: ${CLUSTER_NAME}-md-0
spec:
  template:
    spec:
      agentConfig:
        cloudProvider: external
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
