# A cluster that uses the ClusterClass in clusterclass-k3s-kubevirt.yaml. Apply that file to the same namespace first.
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: ${CLUSTER_NAME}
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
      value: ${KUBEVIRT_SERVICE_TYPE:=ClusterIP}
    - name: nodeVMImageTemplate
      value: ${NODE_VM_IMAGE_TEMPLATE:=quay.io/containerdisks/ubuntu:24.04}
    - name: controlPlaneDiskSize
      value: ${KUBEVIRT_CONTROL_PLANE_DISK_SIZE:=20Gi}
    - name: controlPlaneCores
      value: ${KUBEVIRT_CONTROL_PLANE_CORES:=2}
    - name: controlPlaneMemorySize
      value: ${KUBEVIRT_CONTROL_PLANE_MEMORY_SIZE:=4Gi}
    - name: workerDiskSize
      value: ${KUBEVIRT_WORKER_DISK_SIZE:=20Gi}
    - name: workerCores
      value: ${KUBEVIRT_WORKER_CORES:=2}
    - name: workerMemorySize
      value: ${KUBEVIRT_WORKER_MEMORY_SIZE:=4Gi}
