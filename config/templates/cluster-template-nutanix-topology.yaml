# A cluster that uses the ClusterClass in clusterclass-k3s-nutanix.yaml. Apply that file to the same namespace first.
#
# Each long expression below yields "|-", so that the variable in the next line is text even if it looks like 123, yes or a: b.
# It yields nothing if that variable is empty, or begins with a quote of its own. These are the variables:
#   CONTROL_PLANE_ENDPOINT_IP: ${CONTROL_PLANE_ENDPOINT_IP}
#   NUTANIX_ENDPOINT: ${NUTANIX_ENDPOINT}
#   KUBE_VIP_IMAGE: ${KUBE_VIP_IMAGE:=ghcr.io/kube-vip/kube-vip:v1.2.3}
#   VIP_NETWORK_INTERFACE: ${VIP_NETWORK_INTERFACE:=""}
#   NUTANIX_MACHINE_BOOT_TYPE: ${NUTANIX_MACHINE_BOOT_TYPE:=legacy}
#   NUTANIX_PRISM_ELEMENT_CLUSTER_NAME: ${NUTANIX_PRISM_ELEMENT_CLUSTER_NAME}
#   NUTANIX_SUBNET_NAME: ${NUTANIX_SUBNET_NAME}
#   NUTANIX_MACHINE_TEMPLATE_IMAGE_NAME: ${NUTANIX_MACHINE_TEMPLATE_IMAGE_NAME}
#   NUTANIX_CONTROL_PLANE_MEMORY_SIZE: ${NUTANIX_CONTROL_PLANE_MEMORY_SIZE:=4Gi}
#   NUTANIX_CONTROL_PLANE_DISK_SIZE: ${NUTANIX_CONTROL_PLANE_DISK_SIZE:=40Gi}
#   NUTANIX_WORKER_MEMORY_SIZE: ${NUTANIX_WORKER_MEMORY_SIZE:=4Gi}
#   NUTANIX_WORKER_DISK_SIZE: ${NUTANIX_WORKER_DISK_SIZE:=40Gi}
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
      name: k3s-nutanix
    version: ${KUBERNETES_VERSION}
    controlPlane:
      replicas: ${CONTROL_PLANE_MACHINE_COUNT:=1}
    workers:
      machineDeployments:
      - class: worker
        name: md-0
        replicas: ${WORKER_MACHINE_COUNT:=0}
    variables:
    - name: controlPlaneEndpointIP
      value: ${CONTROL_PLANE_ENDPOINT_IP/${CONTROL_PLANE_ENDPOINT_IP:=-}/${_UNSET_/#${CONTROL_PLANE_ENDPOINT_IP/${CONTROL_PLANE_ENDPOINT_IP#["']}/}/|-}}
        ${CONTROL_PLANE_ENDPOINT_IP}
    - name: endpoint
      value: ${NUTANIX_ENDPOINT/${NUTANIX_ENDPOINT:=-}/${_UNSET_/#${NUTANIX_ENDPOINT/${NUTANIX_ENDPOINT#["']}/}/|-}}
        ${NUTANIX_ENDPOINT}
    - name: port
      value: ${NUTANIX_PORT:=9440}
    - name: insecure
      value: ${NUTANIX_INSECURE:=false}
    - name: kubeVipImage
      value: ${KUBE_VIP_IMAGE/${KUBE_VIP_IMAGE:=-}/${_UNSET_/#${KUBE_VIP_IMAGE/${KUBE_VIP_IMAGE#["']}/}/|-}}
        ${KUBE_VIP_IMAGE:=ghcr.io/kube-vip/kube-vip:v1.2.3}
    - name: vipNetworkInterface
      value: ${VIP_NETWORK_INTERFACE/${VIP_NETWORK_INTERFACE:=-}/${_UNSET_/#${VIP_NETWORK_INTERFACE/${VIP_NETWORK_INTERFACE#["']}/}/|-}}
        ${VIP_NETWORK_INTERFACE:=""}
    - name: machineBootType
      value: ${NUTANIX_MACHINE_BOOT_TYPE/${NUTANIX_MACHINE_BOOT_TYPE:=-}/${_UNSET_/#${NUTANIX_MACHINE_BOOT_TYPE/${NUTANIX_MACHINE_BOOT_TYPE#["']}/}/|-}}
        ${NUTANIX_MACHINE_BOOT_TYPE:=legacy}
    - name: prismElementClusterName
      value: ${NUTANIX_PRISM_ELEMENT_CLUSTER_NAME/${NUTANIX_PRISM_ELEMENT_CLUSTER_NAME:=-}/${_UNSET_/#${NUTANIX_PRISM_ELEMENT_CLUSTER_NAME/${NUTANIX_PRISM_ELEMENT_CLUSTER_NAME#["']}/}/|-}}
        ${NUTANIX_PRISM_ELEMENT_CLUSTER_NAME}
    - name: subnetName
      value: ${NUTANIX_SUBNET_NAME/${NUTANIX_SUBNET_NAME:=-}/${_UNSET_/#${NUTANIX_SUBNET_NAME/${NUTANIX_SUBNET_NAME#["']}/}/|-}}
        ${NUTANIX_SUBNET_NAME}
    - name: machineTemplateImageName
      value: ${NUTANIX_MACHINE_TEMPLATE_IMAGE_NAME/${NUTANIX_MACHINE_TEMPLATE_IMAGE_NAME:=-}/${_UNSET_/#${NUTANIX_MACHINE_TEMPLATE_IMAGE_NAME/${NUTANIX_MACHINE_TEMPLATE_IMAGE_NAME#["']}/}/|-}}
        ${NUTANIX_MACHINE_TEMPLATE_IMAGE_NAME}
    - name: controlPlaneVCPUs
      value: ${NUTANIX_CONTROL_PLANE_VCPUS:=2}
    - name: controlPlaneMemorySize
      value: ${NUTANIX_CONTROL_PLANE_MEMORY_SIZE/${NUTANIX_CONTROL_PLANE_MEMORY_SIZE:=-}/${_UNSET_/#${NUTANIX_CONTROL_PLANE_MEMORY_SIZE/${NUTANIX_CONTROL_PLANE_MEMORY_SIZE#["']}/}/|-}}
        ${NUTANIX_CONTROL_PLANE_MEMORY_SIZE:=4Gi}
    - name: controlPlaneDiskSize
      value: ${NUTANIX_CONTROL_PLANE_DISK_SIZE/${NUTANIX_CONTROL_PLANE_DISK_SIZE:=-}/${_UNSET_/#${NUTANIX_CONTROL_PLANE_DISK_SIZE/${NUTANIX_CONTROL_PLANE_DISK_SIZE#["']}/}/|-}}
        ${NUTANIX_CONTROL_PLANE_DISK_SIZE:=40Gi}
    - name: workerVCPUs
      value: ${NUTANIX_WORKER_VCPUS:=2}
    - name: workerMemorySize
      value: ${NUTANIX_WORKER_MEMORY_SIZE/${NUTANIX_WORKER_MEMORY_SIZE:=-}/${_UNSET_/#${NUTANIX_WORKER_MEMORY_SIZE/${NUTANIX_WORKER_MEMORY_SIZE#["']}/}/|-}}
        ${NUTANIX_WORKER_MEMORY_SIZE:=4Gi}
    - name: workerDiskSize
      value: ${NUTANIX_WORKER_DISK_SIZE/${NUTANIX_WORKER_DISK_SIZE:=-}/${_UNSET_/#${NUTANIX_WORKER_DISK_SIZE/${NUTANIX_WORKER_DISK_SIZE#["']}/}/|-}}
        ${NUTANIX_WORKER_DISK_SIZE:=40Gi}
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
    metadata: {name: nutanix-creds, namespace: kube-system}
    type: Opaque
    data:
      credentials: "${NUTANIX_CCM_CREDENTIALS_B64}"
