about: Hetzner Cloud, behind a load balancer. The Secret <cluster>-cloud must contain the API token in the key hcloud.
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
      region: ${HCLOUD_REGION:=fsn1}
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
  version: 1.30.1 # Older versions fail since July 2026, when Hetzner removed a field from its API.
  values: |
    nodeSelector:
      node-role.kubernetes.io/control-plane: "true"
  secret:
    name: hcloud
    files:
    - {name: token, key: hcloud}
examples:
  HCLOUD_SSH_KEY: key
