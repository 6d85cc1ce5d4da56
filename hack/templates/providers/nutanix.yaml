about: |
  Nutanix AHV, with a virtual IP from kube-vip. The Secret <cluster>-cloud must contain the credentials for Prism
  Central in the key credentials.
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
cluster:
  kind: NutanixCluster
  spec:
    controlPlaneEndpoint:
      host: "${CONTROL_PLANE_ENDPOINT_IP}"
      port: 6443
    prismCentral:
      address: ${NUTANIX_ENDPOINT}
      port: ${NUTANIX_PORT:=9440}
      insecure: ${NUTANIX_INSECURE:=false}
      credentialRef:
        kind: Secret
        name: ${CLUSTER_NAME}-cloud
machine:
  kind: NutanixMachineTemplate
  spec:
    providerID: nutanix://${CLUSTER_NAME} # The provider replaces this value with the machine's ID.
    bootType: ${NUTANIX_MACHINE_BOOT_TYPE:=legacy}
    cluster:
      type: name
      name: ${NUTANIX_PRISM_ELEMENT_CLUSTER_NAME}
    subnet:
    - type: name
      name: ${NUTANIX_SUBNET_NAME}
    image:
      type: name
      name: ${NUTANIX_MACHINE_TEMPLATE_IMAGE_NAME}
    vcpuSockets: ${NUTANIX_CONTROL_PLANE_VCPUS:=2}
    vcpusPerSocket: 1
    memorySize: ${NUTANIX_CONTROL_PLANE_MEMORY_SIZE:=4Gi}
    systemDiskSize: ${NUTANIX_CONTROL_PLANE_DISK_SIZE:=40Gi}
virtualIP: true
agentConfig:
  cloudProvider: external
cloudController:
  repo: https://nutanix.github.io/helm
  chart: nutanix-cloud-provider
  version: 0.6.2
  values: |
    prismCentralEndPoint: !!str ${NUTANIX_ENDPOINT}
    prismCentralPort: ${NUTANIX_PORT:=9440}
    prismCentralInsecure: ${NUTANIX_INSECURE:=false}
    ignoredNodeIPs: ["${CONTROL_PLANE_ENDPOINT_IP}"] # The virtual IP moves between the servers.
    createSecret: false
    secretName: nutanix-creds
    nodeSelector:
      node-role.kubernetes.io/control-plane: "true"
  secret: |
    apiVersion: v1
    kind: Secret
    metadata: {name: nutanix-creds, namespace: kube-system}
    type: Opaque
    data:
      credentials: "${NUTANIX_CCM_CREDENTIALS_B64}"
examples:
  CONTROL_PLANE_ENDPOINT_IP: 192.0.2.10
  NUTANIX_ENDPOINT: prism.example.com
  NUTANIX_PRISM_ELEMENT_CLUSTER_NAME: pe
  NUTANIX_SUBNET_NAME: net
  NUTANIX_MACHINE_TEMPLATE_IMAGE_NAME: ubuntu
  NUTANIX_CCM_CREDENTIALS_B64: Y3JlZGVudGlhbHM= # credentials
