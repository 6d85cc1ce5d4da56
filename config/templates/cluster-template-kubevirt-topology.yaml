# A cluster that uses the ClusterClass in clusterclass-k3s-kubevirt.yaml. Apply that file to the same namespace first.
#
# Each long expression below yields "|-", so that the variable in the next line is text even if it looks like 123, yes or a: b.
# It yields nothing if that variable is empty, or begins with a quote of its own. These are the variables:
#   KUBEVIRT_SERVICE_TYPE: ${KUBEVIRT_SERVICE_TYPE:=ClusterIP}
#   KUBEVIRT_CONTROL_PLANE_DISK_SIZE: ${KUBEVIRT_CONTROL_PLANE_DISK_SIZE:=20Gi}
#   NODE_VM_IMAGE_TEMPLATE: ${NODE_VM_IMAGE_TEMPLATE:=quay.io/containerdisks/ubuntu:24.04}
#   KUBEVIRT_CONTROL_PLANE_MEMORY_SIZE: ${KUBEVIRT_CONTROL_PLANE_MEMORY_SIZE:=4Gi}
#   KUBEVIRT_WORKER_DISK_SIZE: ${KUBEVIRT_WORKER_DISK_SIZE:=20Gi}
#   KUBEVIRT_WORKER_MEMORY_SIZE: ${KUBEVIRT_WORKER_MEMORY_SIZE:=4Gi}
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: "${CLUSTER_NAME}"
spec:
  clusterNetwork:
    pods:
      cidrBlocks: ["${POD_CIDR:=10.42.0.0/16}"]
    services:
      cidrBlocks: ["${SERVICE_CIDR:=10.43.0.0/16}"]
  topology:
    classRef:
      name: k3s-kubevirt
    version: ${KUBERNETES_VERSION}
    controlPlane:
      replicas: ${CONTROL_PLANE_MACHINE_COUNT:=1}
    workers:
      machineDeployments:
      - class: worker
        name: md-0
        replicas: ${WORKER_MACHINE_COUNT:=0}
    variables:
    - name: serviceType
      value: ${KUBEVIRT_SERVICE_TYPE/${KUBEVIRT_SERVICE_TYPE:=-}/${_UNSET_/#${KUBEVIRT_SERVICE_TYPE/${KUBEVIRT_SERVICE_TYPE#["']}/}/|-}}
        ${KUBEVIRT_SERVICE_TYPE:=ClusterIP}
    - name: controlPlaneDiskSize
      value: ${KUBEVIRT_CONTROL_PLANE_DISK_SIZE/${KUBEVIRT_CONTROL_PLANE_DISK_SIZE:=-}/${_UNSET_/#${KUBEVIRT_CONTROL_PLANE_DISK_SIZE/${KUBEVIRT_CONTROL_PLANE_DISK_SIZE#["']}/}/|-}}
        ${KUBEVIRT_CONTROL_PLANE_DISK_SIZE:=20Gi}
    - name: nodeVMImageTemplate
      value: ${NODE_VM_IMAGE_TEMPLATE/${NODE_VM_IMAGE_TEMPLATE:=-}/${_UNSET_/#${NODE_VM_IMAGE_TEMPLATE/${NODE_VM_IMAGE_TEMPLATE#["']}/}/|-}}
        ${NODE_VM_IMAGE_TEMPLATE:=quay.io/containerdisks/ubuntu:24.04}
    - name: controlPlaneCores
      value: ${KUBEVIRT_CONTROL_PLANE_CORES:=2}
    - name: controlPlaneMemorySize
      value: ${KUBEVIRT_CONTROL_PLANE_MEMORY_SIZE/${KUBEVIRT_CONTROL_PLANE_MEMORY_SIZE:=-}/${_UNSET_/#${KUBEVIRT_CONTROL_PLANE_MEMORY_SIZE/${KUBEVIRT_CONTROL_PLANE_MEMORY_SIZE#["']}/}/|-}}
        ${KUBEVIRT_CONTROL_PLANE_MEMORY_SIZE:=4Gi}
    - name: workerDiskSize
      value: ${KUBEVIRT_WORKER_DISK_SIZE/${KUBEVIRT_WORKER_DISK_SIZE:=-}/${_UNSET_/#${KUBEVIRT_WORKER_DISK_SIZE/${KUBEVIRT_WORKER_DISK_SIZE#["']}/}/|-}}
        ${KUBEVIRT_WORKER_DISK_SIZE:=20Gi}
    - name: workerCores
      value: ${KUBEVIRT_WORKER_CORES:=2}
    - name: workerMemorySize
      value: ${KUBEVIRT_WORKER_MEMORY_SIZE/${KUBEVIRT_WORKER_MEMORY_SIZE:=-}/${_UNSET_/#${KUBEVIRT_WORKER_MEMORY_SIZE/${KUBEVIRT_WORKER_MEMORY_SIZE#["']}/}/|-}}
        ${KUBEVIRT_WORKER_MEMORY_SIZE:=4Gi}
