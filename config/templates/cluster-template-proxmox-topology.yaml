# A cluster that uses the ClusterClass in clusterclass-k3s-proxmox.yaml. Apply that file to the same namespace first.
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
      name: k3s-proxmox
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
      value: ${CONTROL_PLANE_ENDPOINT_IP}
    - name: nodeIPRange
      value: ${NODE_IP_RANGE}
    - name: ipPrefix
      value: ${IP_PREFIX:=24}
    - name: gateway
      value: ${GATEWAY}
    - name: dnsServer
      value: ${DNS_SERVER}
    - name: kubeVipImage
      value: ${KUBE_VIP_IMAGE:=ghcr.io/kube-vip/kube-vip:v1.2.3}
    - name: vipNetworkInterface
      value: ${VIP_NETWORK_INTERFACE:=""}
    - name: sourcenode
      value: ${PROXMOX_SOURCENODE}
    - name: templateVMID
      value: ${TEMPLATE_VMID}
    - name: controlPlaneCores
      value: ${PROXMOX_CONTROL_PLANE_CORES:=2}
    - name: controlPlaneMemoryMiB
      value: ${PROXMOX_CONTROL_PLANE_MEMORY_MIB:=4096}
    - name: bootVolumeDevice
      value: ${BOOT_VOLUME_DEVICE:=scsi0}
    - name: controlPlaneDiskGB
      value: ${PROXMOX_CONTROL_PLANE_DISK_GB:=40}
    - name: bridge
      value: ${BRIDGE:=vmbr0}
    - name: workerCores
      value: ${PROXMOX_WORKER_CORES:=2}
    - name: workerMemoryMiB
      value: ${PROXMOX_WORKER_MEMORY_MIB:=4096}
    - name: workerDiskGB
      value: ${PROXMOX_WORKER_DISK_GB:=40}
