about: Azure, behind a public load balancer.
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
cluster:
  kind: AzureCluster
  spec:
    subscriptionID: ${AZURE_SUBSCRIPTION_ID}
    location: ${AZURE_LOCATION}
    resourceGroup: "${CLUSTER_NAME}"
    identityRef:
      apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      kind: AzureClusterIdentity
      name: ${AZURE_CLUSTER_IDENTITY:=cluster-identity}
    networkSpec:
      vnet:
        name: ${CLUSTER_NAME}-vnet
      subnets:
      - name: ${CLUSTER_NAME}-control-plane
        role: control-plane
      - name: ${CLUSTER_NAME}-node
        role: node
  # The template omits the names of the resource group and the network, which default to the AzureCluster's name.
  template:
    subscriptionID: ${AZURE_SUBSCRIPTION_ID}
    location: ${AZURE_LOCATION}
    identityRef:
      apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      kind: AzureClusterIdentity
      name: ${AZURE_CLUSTER_IDENTITY:=cluster-identity}
    networkSpec:
      subnets:
      - name: control-plane
        role: control-plane
      - name: node
        role: node
        natGateway:
          name: node-natgateway # Without a name, each update of the topology would try to clear the generated one.
machine:
  kind: AzureMachineTemplate
  spec:
    vmSize: ${AZURE_CONTROL_PLANE_MACHINE_TYPE:=Standard_D2s_v3}
    image: # The provider's default images are selected by Kubernetes version and do not include K3s.
      marketplace:
        publisher: Canonical
        offer: ${AZURE_IMAGE_OFFER:=ubuntu-24_04-lts}
        sku: ${AZURE_IMAGE_SKU:=server}
        version: latest
    osDisk:
      osType: Linux
      diskSizeGB: ${AZURE_CONTROL_PLANE_DISK_GIB:=64}
    sshPublicKey: ${AZURE_SSH_PUBLIC_KEY_B64} # If empty, the provider generates a new key on every ClusterClass reconcile.
serverConfig:
  disableComponents: [servicelb] # The cloud provides load balancers.
  # The load balancer probes /readyz without authentication. Anonymous requests can read only health and version.
  kubeAPIServerArg: [anonymous-auth=true]
agentConfig:
  cloudProvider: external
cloudController:
  repo: https://raw.githubusercontent.com/kubernetes-sigs/cloud-provider-azure/master/helm/repo
  chart: cloud-provider-azure
  version: 1.36.0
  values: |
    infra:
      clusterName: "${CLUSTER_NAME}"
    # Without imageTag, this chart has no image for Kubernetes 1.37 and later.
    cloudNodeManager:
      imageTag: v1.36.0
    cloudControllerManager:
      imageTag: v1.36.0
      allocateNodeCidrs: "false" # K3s gives the Nodes their pod ranges, and flannel has the routes.
      configureCloudRoutes: "false"
      cloudConfig: "" # Without a file, and with reloading, it reads the Secret.
      cloudConfigSecretName: azure-cloud-provider
      enableDynamicReloading: "true"
      nodeSelector:
        node-role.kubernetes.io/control-plane: "true"
  # CAPZ generates the same settings, but in a Secret that a ClusterResourceSet cannot apply. The names follow its defaults.
  secret: |
    apiVersion: v1
    kind: Secret
    metadata: {name: azure-cloud-provider, namespace: kube-system}
    type: Opaque
    stringData:
      cloud-config: |
        cloud: AzurePublicCloud
        tenantId: "${AZURE_TENANT_ID}"
        subscriptionId: "${AZURE_SUBSCRIPTION_ID}"
        aadClientId: "${AZURE_CCM_CLIENT_ID}"
        aadClientSecret: "${AZURE_CCM_CLIENT_SECRET}"
        location: "${AZURE_LOCATION}"
        resourceGroup: "${CLUSTER_NAME}"
        vnetName: "${CLUSTER_NAME}-vnet"
        subnetName: "${CLUSTER_NAME}-node"
        securityGroupName: "${CLUSTER_NAME}-node-nsg"
        routeTableName: "${CLUSTER_NAME}-node-routetable"
        loadBalancerSku: Standard
        maximumLoadBalancerRuleCount: 250
        vmType: vmss
        enableVmssFlexNodes: true
        useInstanceMetadata: true
class:
  revisions: {cluster: 2, machines: 2}
  clusterName: "{{ .cluster.name }}" # The cloud controller manager's settings have names that derive from it.
  addonEdits:
    'subnetName: "${CLUSTER_NAME}-node"': "subnetName: node"
examples:
  AZURE_SUBSCRIPTION_ID: 00000000-0000-0000-0000-000000000000
  AZURE_LOCATION: westeurope
  AZURE_TENANT_ID: tenant
  AZURE_CCM_CLIENT_ID: client
  AZURE_CCM_CLIENT_SECRET: client-secret
  # The provider parses the key of each template. The private key of this example was discarded.
  AZURE_SSH_PUBLIC_KEY_B64: c3NoLWVkMjU1MTkgQUFBQUMzTnphQzFsWkRJMU5URTVBQUFBSUJuNTJJZjFsTy9KRzZRYmE4UVYyeW9BcXUrSkJRdzhnSGdYZ0FFREZwcW4=
