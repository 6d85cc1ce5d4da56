# Workers in Hetzner Cloud, and a server in a Pod of the management cluster, behind a Service of type LoadBalancer. Point the
# endpoint's DNS name at that Service. The Secret <cluster>-cloud must contain the API token in the key hcloud.
#
# Each long expression below yields "|-", so that the variable in the next line is text even if it looks like 123, yes or a: b.
# It yields nothing if that variable is empty, or begins with a quote of its own. These are the variables:
#   CONTROL_PLANE_ENDPOINT_HOST: ${CONTROL_PLANE_ENDPOINT_HOST}
#   HCLOUD_SSH_KEY: ${HCLOUD_SSH_KEY}
#   HCLOUD_REGION: ${HCLOUD_REGION:=fsn1}
#   HCLOUD_WORKER_MACHINE_TYPE: ${HCLOUD_WORKER_MACHINE_TYPE:=cx33}
#   HCLOUD_IMAGE_NAME: ${HCLOUD_IMAGE_NAME:=ubuntu-24.04}
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: "${CLUSTER_NAME}"
  labels:
    addons: "${CLUSTER_NAME}" # The ClusterResourceSet selects this label.
spec:
  clusterNetwork:
    pods:
      cidrBlocks: ["${POD_CIDR:=10.42.0.0/16}"]
    services:
      cidrBlocks: ["${SERVICE_CIDR:=10.43.0.0/16}"]
  controlPlaneRef:
    apiGroup: controlplane.cluster.x-k8s.io
    kind: KThreesHostedControlPlane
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
  controlPlaneEndpoint: # Without a load balancer, the provider requires an endpoint at creation.
    host: ${CONTROL_PLANE_ENDPOINT_HOST/${CONTROL_PLANE_ENDPOINT_HOST:=-}/${_UNSET_/#${CONTROL_PLANE_ENDPOINT_HOST/${CONTROL_PLANE_ENDPOINT_HOST#["']}/}/|-}}
      ${CONTROL_PLANE_ENDPOINT_HOST}
    port: 6443
  controlPlaneRegions: ["${HCLOUD_REGION:=fsn1}"]
  controlPlaneLoadBalancer:
    enabled: false
  sshKeys:
    hcloud:
    - name: ${HCLOUD_SSH_KEY/${HCLOUD_SSH_KEY:=-}/${_UNSET_/#${HCLOUD_SSH_KEY/${HCLOUD_SSH_KEY#["']}/}/|-}}
        ${HCLOUD_SSH_KEY}
  hcloudNetwork:
    enabled: false
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta4
kind: KThreesHostedControlPlane
metadata:
  name: ${CLUSTER_NAME}-control-plane
spec:
  replicas: ${CONTROL_PLANE_MACHINE_COUNT:=1} # More than one server needs serverConfig.datastore.
  version: ${KUBERNETES_VERSION}
  controlPlaneEndpoint:
    host: ${CONTROL_PLANE_ENDPOINT_HOST/${CONTROL_PLANE_ENDPOINT_HOST:=-}/${_UNSET_/#${CONTROL_PLANE_ENDPOINT_HOST/${CONTROL_PLANE_ENDPOINT_HOST#["']}/}/|-}}
      ${CONTROL_PLANE_ENDPOINT_HOST}
    port: 6443
  serverConfig:
    clusterCidr: ["${POD_CIDR:=10.42.0.0/16}"]
    serviceCidr: ["${SERVICE_CIDR:=10.43.0.0/16}"]
    disableCloudController: true
    disableComponents: [servicelb, traefik] # The cloud provides load balancers, but needs a location that Traefik's Service does not set.
    flannelBackend: wireguard-native # Encrypt pod traffic, because the machines have no private network.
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
---
# Hosted servers apply no manifests, and a HelmChart cannot be installed while all Nodes wait for the cloud controller manager.
apiVersion: addons.cluster.x-k8s.io/v1beta2
kind: ClusterResourceSet
metadata:
  name: ${CLUSTER_NAME}-addons
spec:
  strategy: Reconcile
  clusterSelector:
    matchLabels:
      addons: "${CLUSTER_NAME}"
  resources:
  - kind: ConfigMap
    name: ${CLUSTER_NAME}-addons
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: ${CLUSTER_NAME}-addons
data:
  addons.yaml: |
    apiVersion: v1
    kind: ServiceAccount
    metadata: {name: hcloud-cloud-controller-manager, namespace: kube-system}
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRole
    metadata: {name: hcloud-cloud-controller-manager}
    rules:
    - {apiGroups: [""], resources: [nodes], verbs: [get, list, watch, patch, update, delete]}
    - {apiGroups: [""], resources: [nodes/status, services/status], verbs: [patch, update]}
    - {apiGroups: [""], resources: [configmaps, services], verbs: [get, list, watch]}
    - {apiGroups: [""], resources: [events], verbs: [create, patch, update]}
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRoleBinding
    metadata: {name: hcloud-cloud-controller-manager}
    roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: hcloud-cloud-controller-manager}
    subjects:
    - {kind: ServiceAccount, name: hcloud-cloud-controller-manager, namespace: kube-system}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: hcloud-cloud-controller-manager, namespace: kube-system}
    spec:
      strategy: {type: Recreate} # There is no leader election.
      selector:
        matchLabels: {app: hcloud-cloud-controller-manager}
      template:
        metadata:
          labels: {app: hcloud-cloud-controller-manager}
        spec:
          serviceAccountName: hcloud-cloud-controller-manager
          priorityClassName: system-cluster-critical
          dnsPolicy: Default # CoreDNS cannot start until a Node is initialized.
          tolerations:
          - {key: node.cloudprovider.kubernetes.io/uninitialized, operator: Exists}
          - {key: node.cluster.x-k8s.io/uninitialized, operator: Exists} # Cluster API removes it once the Node has a provider ID.
          containers:
          - name: manager
            image: docker.io/hetznercloud/hcloud-cloud-controller-manager:v1.35.0
            args: [--cloud-provider=hcloud, --allow-untagged-cloud, --leader-elect=false, --webhook-secure-port=0]
            env:
            - name: HCLOUD_TOKEN
              valueFrom: # The infrastructure provider copies this Secret to the workload cluster.
                secretKeyRef: {name: "${CLUSTER_NAME}-cloud", key: hcloud}
            resources:
              requests: {cpu: 100m, memory: 50Mi}
