about: |
  Proxmox VE, with a virtual IP from kube-vip. The Secret <cluster>-cloud must contain url, token and secret. There is no
  cloud controller manager: the provider ID comes from the instance data. Needs CAPMOX v0.8 or later.
apiVersion: infrastructure.cluster.x-k8s.io/v1alpha2
cluster:
  kind: ProxmoxCluster
  spec:
    credentialsRef:
      name: ${CLUSTER_NAME}-cloud
    controlPlaneEndpoint:
      host: "${CONTROL_PLANE_ENDPOINT_IP}"
      port: 6443
    allowedNodes: ${ALLOWED_NODES:=[]} # A list such as [pve1,pve2]. If it is empty, all machines run on the source node.
    ipv4Config:
      addresses: ["${NODE_IP_RANGE}"]
      prefix: ${IP_PREFIX:=24}
      gateway: ${GATEWAY}
    dnsServers: ["${DNS_SERVER}"]
machine:
  kind: ProxmoxMachineTemplate
  spec:
    sourceNode: ${PROXMOX_SOURCENODE}
    templateID: ${TEMPLATE_VMID}
    full: true
    tags: [capk3s] # The provider starts a clone only after it has changed something in it.
    checks:
      skipCloudInitStatus: true # A mere warning from cloud-init would fail the Machine. The health check replaces one without a Node.
    numSockets: 1
    numCores: ${PROXMOX_CONTROL_PLANE_CORES:=2}
    memoryMiB: ${PROXMOX_CONTROL_PLANE_MEMORY_MIB:=4096}
    disks:
      bootVolume:
        disk: ${BOOT_VOLUME_DEVICE:=scsi0}
        sizeGb: ${PROXMOX_CONTROL_PLANE_DISK_GB:=40}
    network:
      networkDevices:
      - name: net0
        bridge: ${BRIDGE:=vmbr0}
        model: virtio
        defaultIPv4: true
        defaultIPv6: true
virtualIP: true
agentConfig:
  providerID: "proxmox://{{ ds.meta_data.instance_id }}"
class:
  revisions: {cluster: 2, machines: 2}
examples:
  CONTROL_PLANE_ENDPOINT_IP: 192.0.2.10
  NODE_IP_RANGE: 192.0.2.20-192.0.2.40
  GATEWAY: 192.0.2.1
  DNS_SERVER: 192.0.2.53
  PROXMOX_SOURCENODE: pve
  TEMPLATE_VMID: 100
