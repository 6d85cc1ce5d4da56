# A cluster that uses the ClusterClass in clusterclass-k3s-vsphere.yaml. Apply that file to the same namespace first.
#
# Each long expression below yields "|-", so that the variable in the next line is text even if it looks like 123, yes or a: b.
# It yields nothing if that variable is empty, or begins with a quote of its own. These are the variables:
#   VSPHERE_SERVER: ${VSPHERE_SERVER}
#   VSPHERE_TLS_THUMBPRINT: ${VSPHERE_TLS_THUMBPRINT}
#   CONTROL_PLANE_ENDPOINT_IP: ${CONTROL_PLANE_ENDPOINT_IP}
#   KUBE_VIP_IMAGE: ${KUBE_VIP_IMAGE:=ghcr.io/kube-vip/kube-vip:v1.2.3}
#   VIP_NETWORK_INTERFACE: ${VIP_NETWORK_INTERFACE:=""}
#   VSPHERE_DATACENTER: ${VSPHERE_DATACENTER}
#   VSPHERE_DATASTORE: ${VSPHERE_DATASTORE}
#   VSPHERE_FOLDER: ${VSPHERE_FOLDER:=./vm}
#   VSPHERE_RESOURCE_POOL: ${VSPHERE_RESOURCE_POOL:="*/Resources"}
#   VSPHERE_TEMPLATE: ${VSPHERE_TEMPLATE}
#   VSPHERE_CLONE_MODE: ${VSPHERE_CLONE_MODE:=fullClone}
#   VSPHERE_NETWORK: ${VSPHERE_NETWORK}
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
      name: k3s-vsphere
    version: ${KUBERNETES_VERSION}
    controlPlane:
      replicas: ${CONTROL_PLANE_MACHINE_COUNT:=1}
    workers:
      machineDeployments:
      - class: worker
        name: md-0
        replicas: ${WORKER_MACHINE_COUNT:=0}
    variables:
    - name: server
      value: ${VSPHERE_SERVER/${VSPHERE_SERVER:=-}/${_UNSET_/#${VSPHERE_SERVER/${VSPHERE_SERVER#["']}/}/|-}}
        ${VSPHERE_SERVER}
    - name: tlsThumbprint
      value: ${VSPHERE_TLS_THUMBPRINT/${VSPHERE_TLS_THUMBPRINT:=-}/${_UNSET_/#${VSPHERE_TLS_THUMBPRINT/${VSPHERE_TLS_THUMBPRINT#["']}/}/|-}}
        ${VSPHERE_TLS_THUMBPRINT}
    - name: controlPlaneEndpointIP
      value: ${CONTROL_PLANE_ENDPOINT_IP/${CONTROL_PLANE_ENDPOINT_IP:=-}/${_UNSET_/#${CONTROL_PLANE_ENDPOINT_IP/${CONTROL_PLANE_ENDPOINT_IP#["']}/}/|-}}
        ${CONTROL_PLANE_ENDPOINT_IP}
    - name: kubeVipImage
      value: ${KUBE_VIP_IMAGE/${KUBE_VIP_IMAGE:=-}/${_UNSET_/#${KUBE_VIP_IMAGE/${KUBE_VIP_IMAGE#["']}/}/|-}}
        ${KUBE_VIP_IMAGE:=ghcr.io/kube-vip/kube-vip:v1.2.3}
    - name: vipNetworkInterface
      value: ${VIP_NETWORK_INTERFACE/${VIP_NETWORK_INTERFACE:=-}/${_UNSET_/#${VIP_NETWORK_INTERFACE/${VIP_NETWORK_INTERFACE#["']}/}/|-}}
        ${VIP_NETWORK_INTERFACE:=""}
    - name: datacenter
      value: ${VSPHERE_DATACENTER/${VSPHERE_DATACENTER:=-}/${_UNSET_/#${VSPHERE_DATACENTER/${VSPHERE_DATACENTER#["']}/}/|-}}
        ${VSPHERE_DATACENTER}
    - name: datastore
      value: ${VSPHERE_DATASTORE/${VSPHERE_DATASTORE:=-}/${_UNSET_/#${VSPHERE_DATASTORE/${VSPHERE_DATASTORE#["']}/}/|-}}
        ${VSPHERE_DATASTORE}
    - name: folder
      value: ${VSPHERE_FOLDER/${VSPHERE_FOLDER:=-}/${_UNSET_/#${VSPHERE_FOLDER/${VSPHERE_FOLDER#["']}/}/|-}}
        ${VSPHERE_FOLDER:=./vm}
    - name: resourcePool
      value: ${VSPHERE_RESOURCE_POOL/${VSPHERE_RESOURCE_POOL:=-}/${_UNSET_/#${VSPHERE_RESOURCE_POOL/${VSPHERE_RESOURCE_POOL#["']}/}/|-}}
        ${VSPHERE_RESOURCE_POOL:="*/Resources"}
    - name: template
      value: ${VSPHERE_TEMPLATE/${VSPHERE_TEMPLATE:=-}/${_UNSET_/#${VSPHERE_TEMPLATE/${VSPHERE_TEMPLATE#["']}/}/|-}}
        ${VSPHERE_TEMPLATE}
    - name: cloneMode
      value: ${VSPHERE_CLONE_MODE/${VSPHERE_CLONE_MODE:=-}/${_UNSET_/#${VSPHERE_CLONE_MODE/${VSPHERE_CLONE_MODE#["']}/}/|-}}
        ${VSPHERE_CLONE_MODE:=fullClone}
    - name: controlPlaneCPUs
      value: ${VSPHERE_CONTROL_PLANE_CPUS:=2}
    - name: controlPlaneMemoryMiB
      value: ${VSPHERE_CONTROL_PLANE_MEMORY_MIB:=4096}
    - name: controlPlaneDiskGiB
      value: ${VSPHERE_CONTROL_PLANE_DISK_GIB:=40}
    - name: network
      value: ${VSPHERE_NETWORK/${VSPHERE_NETWORK:=-}/${_UNSET_/#${VSPHERE_NETWORK/${VSPHERE_NETWORK#["']}/}/|-}}
        ${VSPHERE_NETWORK}
    - name: workerCPUs
      value: ${VSPHERE_WORKER_CPUS:=2}
    - name: workerMemoryMiB
      value: ${VSPHERE_WORKER_MEMORY_MIB:=4096}
    - name: workerDiskGiB
      value: ${VSPHERE_WORKER_DISK_GIB:=40}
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
    metadata: {name: vsphere-credentials, namespace: kube-system}
    type: Opaque
    data:
      "${VSPHERE_SERVER}.username": "${VSPHERE_CCM_USERNAME_B64}"
      "${VSPHERE_SERVER}.password": "${VSPHERE_CCM_PASSWORD_B64}"
