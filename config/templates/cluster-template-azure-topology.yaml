# A cluster that uses the ClusterClass in clusterclass-k3s-azure.yaml. Apply that file to the same namespace first.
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
  topology:
    classRef:
      name: k3s-azure
    version: ${KUBERNETES_VERSION}
    controlPlane:
      replicas: ${CONTROL_PLANE_MACHINE_COUNT:=1}
    workers:
      machineDeployments:
      - class: worker
        name: md-0
        replicas: ${WORKER_MACHINE_COUNT:=0}
    variables:
    - name: subscriptionID
      value: ${AZURE_SUBSCRIPTION_ID/${AZURE_SUBSCRIPTION_ID:=-}/${_UNSET_/#${AZURE_SUBSCRIPTION_ID/${AZURE_SUBSCRIPTION_ID#["']}/}/|-}}
        ${AZURE_SUBSCRIPTION_ID}
    - name: location
      value: ${AZURE_LOCATION/${AZURE_LOCATION:=-}/${_UNSET_/#${AZURE_LOCATION/${AZURE_LOCATION#["']}/}/|-}}
        ${AZURE_LOCATION}
    - name: clusterIdentity
      value: ${AZURE_CLUSTER_IDENTITY/${AZURE_CLUSTER_IDENTITY:=-}/${_UNSET_/#${AZURE_CLUSTER_IDENTITY/${AZURE_CLUSTER_IDENTITY#["']}/}/|-}}
        ${AZURE_CLUSTER_IDENTITY:=cluster-identity}
    - name: controlPlaneMachineType
      value: ${AZURE_CONTROL_PLANE_MACHINE_TYPE/${AZURE_CONTROL_PLANE_MACHINE_TYPE:=-}/${_UNSET_/#${AZURE_CONTROL_PLANE_MACHINE_TYPE/${AZURE_CONTROL_PLANE_MACHINE_TYPE#["']}/}/|-}}
        ${AZURE_CONTROL_PLANE_MACHINE_TYPE:=Standard_D2s_v3}
    - name: imageOffer
      value: ${AZURE_IMAGE_OFFER/${AZURE_IMAGE_OFFER:=-}/${_UNSET_/#${AZURE_IMAGE_OFFER/${AZURE_IMAGE_OFFER#["']}/}/|-}}
        ${AZURE_IMAGE_OFFER:=ubuntu-24_04-lts}
    - name: imageSku
      value: ${AZURE_IMAGE_SKU/${AZURE_IMAGE_SKU:=-}/${_UNSET_/#${AZURE_IMAGE_SKU/${AZURE_IMAGE_SKU#["']}/}/|-}}
        ${AZURE_IMAGE_SKU:=server}
    - name: controlPlaneDiskGiB
      value: ${AZURE_CONTROL_PLANE_DISK_GIB:=64}
    - name: sshPublicKeyB64
      value: ${AZURE_SSH_PUBLIC_KEY_B64/${AZURE_SSH_PUBLIC_KEY_B64:=-}/${_UNSET_/#${AZURE_SSH_PUBLIC_KEY_B64/${AZURE_SSH_PUBLIC_KEY_B64#["']}/}/|-}}
        ${AZURE_SSH_PUBLIC_KEY_B64}
    - name: workerMachineType
      value: ${AZURE_WORKER_MACHINE_TYPE/${AZURE_WORKER_MACHINE_TYPE:=-}/${_UNSET_/#${AZURE_WORKER_MACHINE_TYPE/${AZURE_WORKER_MACHINE_TYPE#["']}/}/|-}}
        ${AZURE_WORKER_MACHINE_TYPE:=Standard_D2s_v3}
    - name: workerDiskGiB
      value: ${AZURE_WORKER_DISK_GIB:=64}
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
        subnetName: node
        securityGroupName: "${CLUSTER_NAME}-node-nsg"
        routeTableName: "${CLUSTER_NAME}-node-routetable"
        loadBalancerSku: Standard
        maximumLoadBalancerRuleCount: 250
        vmType: vmss
        enableVmssFlexNodes: true
        useInstanceMetadata: true
