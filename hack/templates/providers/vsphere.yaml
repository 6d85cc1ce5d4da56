about: |
  vSphere, with a virtual IP from kube-vip. The Secret <cluster>-cloud must contain username and password.
  Needs CAPV v1.16 or later.
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
cluster:
  kind: VSphereCluster
  spec:
    server: "${VSPHERE_SERVER}"
    thumbprint: ${VSPHERE_TLS_THUMBPRINT}
    identityRef:
      kind: Secret
      name: ${CLUSTER_NAME}-cloud
    disableClusterModule: true # With the feature gate NodeAntiAffinity, the provider would require a KubeadmControlPlane.
    controlPlaneEndpoint:
      host: "${CONTROL_PLANE_ENDPOINT_IP}"
      port: 6443
machine:
  kind: VSphereMachineTemplate
  spec:
    server: "${VSPHERE_SERVER}"
    thumbprint: ${VSPHERE_TLS_THUMBPRINT}
    datacenter: "${VSPHERE_DATACENTER}"
    datastore: ${VSPHERE_DATASTORE}
    folder: ${VSPHERE_FOLDER:=./vm} # The defaults of folder and resourcePool match the provider's own.
    resourcePool: ${VSPHERE_RESOURCE_POOL:="*/Resources"}
    template: ${VSPHERE_TEMPLATE}
    cloneMode: ${VSPHERE_CLONE_MODE:=fullClone} # A linkedClone ignores diskGiB.
    numCPUs: ${VSPHERE_CONTROL_PLANE_CPUS:=2}
    memoryMiB: ${VSPHERE_CONTROL_PLANE_MEMORY_MIB:=4096}
    diskGiB: ${VSPHERE_CONTROL_PLANE_DISK_GIB:=40}
    network:
      devices:
      - networkName: ${VSPHERE_NETWORK}
        dhcp4: true
virtualIP: true
agentConfig:
  cloudProvider: external
cloudController:
  repo: https://kubernetes.github.io/cloud-provider-vsphere
  chart: vsphere-cpi
  version: 1.36.0
  values: |
    daemonset:
      nodeSelector:
        node-role.kubernetes.io/control-plane: "true"
  manifests: |
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: cloud-config
      namespace: kube-system
    data:
      vsphere.conf: |
        global:
          port: 443
          thumbprint: "${VSPHERE_TLS_THUMBPRINT}"
          secretName: vsphere-credentials
          secretNamespace: kube-system
        vcenter:
          "${VSPHERE_SERVER}":
            server: "${VSPHERE_SERVER}"
            datacenters: ["${VSPHERE_DATACENTER}"]
        nodes: # One of the servers has the endpoint's address, too, which isn't that of its Node.
          excludeInternalNetworkSubnetCidr: ${CONTROL_PLANE_ENDPOINT_IP}/32
          excludeExternalNetworkSubnetCidr: ${CONTROL_PLANE_ENDPOINT_IP}/32
  secret: |
    apiVersion: v1
    kind: Secret
    metadata: {name: vsphere-credentials, namespace: kube-system}
    type: Opaque
    data:
      "${VSPHERE_SERVER}.username": "${VSPHERE_CCM_USERNAME_B64}"
      "${VSPHERE_SERVER}.password": "${VSPHERE_CCM_PASSWORD_B64}"
class:
  revisions: {cluster: 2}
  omitEmpty: [thumbprint, folder, resourcePool]
  defaults:
    VSPHERE_CLONE_MODE: linkedClone
    VSPHERE_FOLDER: '""'
    VSPHERE_RESOURCE_POOL: '""'
examples:
  CONTROL_PLANE_ENDPOINT_IP: 192.0.2.10
  VSPHERE_SERVER: vcenter.example.com
  VSPHERE_TLS_THUMBPRINT: AA:BB:CC:DD:EE:FF:00:11:22:33:44:55:66:77:88:99:AA:BB:CC:DD
  VSPHERE_DATACENTER: dc
  VSPHERE_DATASTORE: store
  VSPHERE_TEMPLATE: ubuntu
  VSPHERE_NETWORK: net
  VSPHERE_CCM_USERNAME_B64: dXNlcm5hbWU= # username
  VSPHERE_CCM_PASSWORD_B64: cGFzc3dvcmQ= # password
