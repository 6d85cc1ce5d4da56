about: |
  Hetzner Cloud, behind a load balancer. The Secret <cluster>-cloud must contain the API token in the key hcloud.
  Needs CAPH v1.1 or later.
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
cluster:
  kind: HetznerCluster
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
      - name: ${HCLOUD_SSH_KEY}
    hcloudNetwork:
      enabled: false
    hcloudPlacementGroups:
    - name: control-plane
      type: spread
machine:
  kind: HCloudMachineTemplate
  spec:
    type: ${HCLOUD_CONTROL_PLANE_MACHINE_TYPE:=cx33}
    imageName: ${HCLOUD_IMAGE_NAME:=ubuntu-24.04}
    placementGroupName: control-plane
  worker:
    placementGroupName: null # A placement group is limited to ten machines.
failureDomain: ${HCLOUD_REGION:=fsn1}
metadataService: true
serverConfig:
  disableComponents: [servicelb, traefik] # The cloud provides load balancers, but needs a location that Traefik's Service does not set.
  flannelBackend: wireguard-native # Encrypt pod traffic, because the machines have no private network.
agentConfig:
  cloudProvider: external
cloudController:
  repo: https://charts.hetzner.cloud
  chart: hcloud-cloud-controller-manager
  version: 1.35.0 # It reads the token from the Secret hcloud, which the provider creates in the workload cluster.
  values: |
    nodeSelector:
      node-role.kubernetes.io/control-plane: "true"
hosted:
  about: |
    Workers in Hetzner Cloud, and a server in a Pod of the management cluster, behind a Service of type LoadBalancer. Point the
    endpoint's DNS name at that Service. The Secret <cluster>-cloud must contain the API token in the key hcloud.
  cluster:
    spec:
      hetznerSecretRef:
        name: ${CLUSTER_NAME}-cloud
        key:
          hcloudToken: hcloud
      controlPlaneEndpoint: # Without a load balancer, the provider requires an endpoint at creation.
        host: ${CONTROL_PLANE_ENDPOINT_HOST}
        port: 6443
      controlPlaneRegions: ["${HCLOUD_REGION:=fsn1}"]
      controlPlaneLoadBalancer:
        enabled: false
      sshKeys:
        hcloud:
        - name: ${HCLOUD_SSH_KEY}
      hcloudNetwork:
        enabled: false
  controlPlane:
    controlPlaneEndpoint:
      host: ${CONTROL_PLANE_ENDPOINT_HOST}
      port: 6443
  serverConfig:
    disableComponents: [servicelb, traefik] # The cloud provides load balancers, but needs a location that Traefik's Service does not set.
    flannelBackend: wireguard-native # Encrypt pod traffic, because the machines have no private network.
  addons: |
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
examples:
  CONTROL_PLANE_ENDPOINT_HOST: k3s.example.com
  HCLOUD_SSH_KEY: key
