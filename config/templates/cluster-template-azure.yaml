# Azure, behind a public load balancer.
#
# Each long expression below yields "|-", so that the variable in the next line is text even if it looks like 123, yes or a: b.
# It yields nothing if that variable is empty, or begins with a quote of its own. These are the variables:
#   AZURE_SUBSCRIPTION_ID: ${AZURE_SUBSCRIPTION_ID}
#   AZURE_LOCATION: ${AZURE_LOCATION}
#   AZURE_CLUSTER_IDENTITY: ${AZURE_CLUSTER_IDENTITY:=cluster-identity}
#   AZURE_CONTROL_PLANE_MACHINE_TYPE: ${AZURE_CONTROL_PLANE_MACHINE_TYPE:=Standard_D2s_v3}
#   AZURE_IMAGE_OFFER: ${AZURE_IMAGE_OFFER:=ubuntu-24_04-lts}
#   AZURE_IMAGE_SKU: ${AZURE_IMAGE_SKU:=server}
#   AZURE_SSH_PUBLIC_KEY_B64: ${AZURE_SSH_PUBLIC_KEY_B64}
#   AZURE_WORKER_MACHINE_TYPE: ${AZURE_WORKER_MACHINE_TYPE:=Standard_D2s_v3}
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
    kind: KThreesControlPlane
    name: ${CLUSTER_NAME}-control-plane
  infrastructureRef:
    apiGroup: infrastructure.cluster.x-k8s.io
    kind: AzureCluster
    name: "${CLUSTER_NAME}"
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureCluster
metadata:
  name: "${CLUSTER_NAME}"
spec:
  subscriptionID: ${AZURE_SUBSCRIPTION_ID/${AZURE_SUBSCRIPTION_ID:=-}/${_UNSET_/#${AZURE_SUBSCRIPTION_ID/${AZURE_SUBSCRIPTION_ID#["']}/}/|-}}
    ${AZURE_SUBSCRIPTION_ID}
  location: ${AZURE_LOCATION/${AZURE_LOCATION:=-}/${_UNSET_/#${AZURE_LOCATION/${AZURE_LOCATION#["']}/}/|-}}
    ${AZURE_LOCATION}
  resourceGroup: "${CLUSTER_NAME}"
  identityRef:
    apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
    kind: AzureClusterIdentity
    name: ${AZURE_CLUSTER_IDENTITY/${AZURE_CLUSTER_IDENTITY:=-}/${_UNSET_/#${AZURE_CLUSTER_IDENTITY/${AZURE_CLUSTER_IDENTITY#["']}/}/|-}}
      ${AZURE_CLUSTER_IDENTITY:=cluster-identity}
  networkSpec:
    vnet:
      name: ${CLUSTER_NAME}-vnet
    subnets:
    - name: ${CLUSTER_NAME}-control-plane
      role: control-plane
    - name: ${CLUSTER_NAME}-node
      role: node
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
        kind: AzureMachineTemplate
        name: ${CLUSTER_NAME}-control-plane
  kthreesConfigSpec:
    serverConfig:
      clusterCidr: ["${POD_CIDR:=10.42.0.0/16}"]
      serviceCidr: ["${SERVICE_CIDR:=10.43.0.0/16}"]
      disableCloudController: true
      disableComponents: [servicelb] # The cloud provides load balancers.
      # The load balancer probes /readyz without authentication. Anonymous requests can read only health and version.
      kubeAPIServerArg: [anonymous-auth=true]
    agentConfig:
      cloudProvider: external
    files:
    # K3s installs the cloud controller manager. It sets the provider ids, and removes the taint from the Nodes.
    - path: /var/lib/rancher/k3s/server/manifests/cloud-controller-manager.yaml
      content: |
        apiVersion: helm.cattle.io/v1
        kind: HelmChart
        metadata:
          name: cloud-provider-azure
          namespace: kube-system
        spec:
          repo: https://raw.githubusercontent.com/kubernetes-sigs/cloud-provider-azure/master/helm/repo
          chart: cloud-provider-azure
          version: 1.36.0
          targetNamespace: kube-system
          bootstrap: true # It is installed in spite of the taint.
          valuesContent: |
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
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureMachineTemplate
metadata:
  name: ${CLUSTER_NAME}-control-plane
spec:
  template:
    spec:
      vmSize: ${AZURE_CONTROL_PLANE_MACHINE_TYPE/${AZURE_CONTROL_PLANE_MACHINE_TYPE:=-}/${_UNSET_/#${AZURE_CONTROL_PLANE_MACHINE_TYPE/${AZURE_CONTROL_PLANE_MACHINE_TYPE#["']}/}/|-}}
        ${AZURE_CONTROL_PLANE_MACHINE_TYPE:=Standard_D2s_v3}
      image: # The provider's default images are selected by Kubernetes version and do not include K3s.
        marketplace:
          publisher: Canonical
          offer: ${AZURE_IMAGE_OFFER/${AZURE_IMAGE_OFFER:=-}/${_UNSET_/#${AZURE_IMAGE_OFFER/${AZURE_IMAGE_OFFER#["']}/}/|-}}
            ${AZURE_IMAGE_OFFER:=ubuntu-24_04-lts}
          sku: ${AZURE_IMAGE_SKU/${AZURE_IMAGE_SKU:=-}/${_UNSET_/#${AZURE_IMAGE_SKU/${AZURE_IMAGE_SKU#["']}/}/|-}}
            ${AZURE_IMAGE_SKU:=server}
          version: latest
      osDisk:
        osType: Linux
        diskSizeGB: ${AZURE_CONTROL_PLANE_DISK_GIB:=64}
      sshPublicKey: ${AZURE_SSH_PUBLIC_KEY_B64/${AZURE_SSH_PUBLIC_KEY_B64:=-}/${_UNSET_/#${AZURE_SSH_PUBLIC_KEY_B64/${AZURE_SSH_PUBLIC_KEY_B64#["']}/}/|-}} # If empty, the provider generates a new key on every ClusterClass reconcile.
        ${AZURE_SSH_PUBLIC_KEY_B64}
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
        kind: AzureMachineTemplate
        name: ${CLUSTER_NAME}-md-0
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureMachineTemplate
metadata:
  name: ${CLUSTER_NAME}-md-0
spec:
  template:
    spec:
      vmSize: ${AZURE_WORKER_MACHINE_TYPE/${AZURE_WORKER_MACHINE_TYPE:=-}/${_UNSET_/#${AZURE_WORKER_MACHINE_TYPE/${AZURE_WORKER_MACHINE_TYPE#["']}/}/|-}}
        ${AZURE_WORKER_MACHINE_TYPE:=Standard_D2s_v3}
      image: # The provider's default images are selected by Kubernetes version and do not include K3s.
        marketplace:
          publisher: Canonical
          offer: ${AZURE_IMAGE_OFFER/${AZURE_IMAGE_OFFER:=-}/${_UNSET_/#${AZURE_IMAGE_OFFER/${AZURE_IMAGE_OFFER#["']}/}/|-}}
            ${AZURE_IMAGE_OFFER:=ubuntu-24_04-lts}
          sku: ${AZURE_IMAGE_SKU/${AZURE_IMAGE_SKU:=-}/${_UNSET_/#${AZURE_IMAGE_SKU/${AZURE_IMAGE_SKU#["']}/}/|-}}
            ${AZURE_IMAGE_SKU:=server}
          version: latest
      osDisk:
        osType: Linux
        diskSizeGB: ${AZURE_WORKER_DISK_GIB:=64}
      sshPublicKey: ${AZURE_SSH_PUBLIC_KEY_B64/${AZURE_SSH_PUBLIC_KEY_B64:=-}/${_UNSET_/#${AZURE_SSH_PUBLIC_KEY_B64/${AZURE_SSH_PUBLIC_KEY_B64#["']}/}/|-}} # If empty, the provider generates a new key on every ClusterClass reconcile.
        ${AZURE_SSH_PUBLIC_KEY_B64}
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
---
# Cluster API copies the cloud controller manager's credentials to the workload cluster, so they are in no machine's user data.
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
  - kind: Secret
    name: ${CLUSTER_NAME}-addons
---
apiVersion: v1
kind: Secret
metadata:
  name: ${CLUSTER_NAME}-addons
type: addons.cluster.x-k8s.io/resource-set
stringData:
  addons.yaml: |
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
