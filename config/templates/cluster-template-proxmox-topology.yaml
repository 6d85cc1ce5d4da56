# A cluster that uses the ClusterClass in clusterclass-k3s-proxmox.yaml. Apply that file to the same namespace first.
#
# Each long expression below yields "|-", so that the variable in the next line is text even if it looks like 123, yes or a: b.
# It yields nothing if that variable is empty, or begins with a quote of its own. These are the variables:
#   CONTROL_PLANE_ENDPOINT_IP: ${CONTROL_PLANE_ENDPOINT_IP}
#   NODE_IP_RANGE: ${NODE_IP_RANGE}
#   GATEWAY: ${GATEWAY}
#   DNS_SERVER: ${DNS_SERVER}
#   KUBE_VIP_IMAGE: ${KUBE_VIP_IMAGE:=ghcr.io/kube-vip/kube-vip:v1.2.3}
#   VIP_NETWORK_INTERFACE: ${VIP_NETWORK_INTERFACE:=""}
#   PROXMOX_SOURCENODE: ${PROXMOX_SOURCENODE}
#   BOOT_VOLUME_DEVICE: ${BOOT_VOLUME_DEVICE:=scsi0}
#   BRIDGE: ${BRIDGE:=vmbr0}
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
      value: ${CONTROL_PLANE_ENDPOINT_IP/${CONTROL_PLANE_ENDPOINT_IP:=-}/${_UNSET_/#${CONTROL_PLANE_ENDPOINT_IP/${CONTROL_PLANE_ENDPOINT_IP#["']}/}/|-}}
        ${CONTROL_PLANE_ENDPOINT_IP}
    - name: allowedNodes
      value: ${ALLOWED_NODES:=[]}
    - name: nodeIPRange
      value: ${NODE_IP_RANGE/${NODE_IP_RANGE:=-}/${_UNSET_/#${NODE_IP_RANGE/${NODE_IP_RANGE#["']}/}/|-}}
        ${NODE_IP_RANGE}
    - name: ipPrefix
      value: ${IP_PREFIX:=24}
    - name: gateway
      value: ${GATEWAY/${GATEWAY:=-}/${_UNSET_/#${GATEWAY/${GATEWAY#["']}/}/|-}}
        ${GATEWAY}
    - name: dnsServer
      value: ${DNS_SERVER/${DNS_SERVER:=-}/${_UNSET_/#${DNS_SERVER/${DNS_SERVER#["']}/}/|-}}
        ${DNS_SERVER}
    - name: kubeVipImage
      value: ${KUBE_VIP_IMAGE/${KUBE_VIP_IMAGE:=-}/${_UNSET_/#${KUBE_VIP_IMAGE/${KUBE_VIP_IMAGE#["']}/}/|-}}
        ${KUBE_VIP_IMAGE:=ghcr.io/kube-vip/kube-vip:v1.2.3}
    - name: vipNetworkInterface
      value: ${VIP_NETWORK_INTERFACE/${VIP_NETWORK_INTERFACE:=-}/${_UNSET_/#${VIP_NETWORK_INTERFACE/${VIP_NETWORK_INTERFACE#["']}/}/|-}}
        ${VIP_NETWORK_INTERFACE:=""}
    - name: sourcenode
      value: ${PROXMOX_SOURCENODE/${PROXMOX_SOURCENODE:=-}/${_UNSET_/#${PROXMOX_SOURCENODE/${PROXMOX_SOURCENODE#["']}/}/|-}}
        ${PROXMOX_SOURCENODE}
    - name: templateVMID
      value: ${TEMPLATE_VMID}
    - name: controlPlaneCores
      value: ${PROXMOX_CONTROL_PLANE_CORES:=2}
    - name: controlPlaneMemoryMiB
      value: ${PROXMOX_CONTROL_PLANE_MEMORY_MIB:=4096}
    - name: bootVolumeDevice
      value: ${BOOT_VOLUME_DEVICE/${BOOT_VOLUME_DEVICE:=-}/${_UNSET_/#${BOOT_VOLUME_DEVICE/${BOOT_VOLUME_DEVICE#["']}/}/|-}}
        ${BOOT_VOLUME_DEVICE:=scsi0}
    - name: controlPlaneDiskGB
      value: ${PROXMOX_CONTROL_PLANE_DISK_GB:=40}
    - name: bridge
      value: ${BRIDGE/${BRIDGE:=-}/${_UNSET_/#${BRIDGE/${BRIDGE#["']}/}/|-}}
        ${BRIDGE:=vmbr0}
    - name: workerCores
      value: ${PROXMOX_WORKER_CORES:=2}
    - name: workerMemoryMiB
      value: ${PROXMOX_WORKER_MEMORY_MIB:=4096}
    - name: workerDiskGB
      value: ${PROXMOX_WORKER_DISK_GB:=40}
