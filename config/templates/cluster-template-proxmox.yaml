# Proxmox VE, with a virtual IP from kube-vip. The Secret <cluster>-cloud must contain url, token and secret. There is no
# cloud controller manager: the provider ID comes from the instance data. Needs CAPMOX v0.8 or later.
#
# Each long expression below yields "|-", so that the variable in the next line is text even if it looks like 123, yes or a: b.
# It yields nothing if that variable is empty, or begins with a quote of its own. These are the variables:
#   GATEWAY: ${GATEWAY}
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
  controlPlaneRef:
    apiGroup: controlplane.cluster.x-k8s.io
    kind: KThreesControlPlane
    name: ${CLUSTER_NAME}-control-plane
  infrastructureRef:
    apiGroup: infrastructure.cluster.x-k8s.io
    kind: ProxmoxCluster
    name: "${CLUSTER_NAME}"
---
apiVersion: infrastructure.cluster.x-k8s.io/v1alpha2
kind: ProxmoxCluster
metadata:
  name: "${CLUSTER_NAME}"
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
    gateway: ${GATEWAY/${GATEWAY:=-}/${_UNSET_/#${GATEWAY/${GATEWAY#["']}/}/|-}}
      ${GATEWAY}
  dnsServers: ["${DNS_SERVER}"]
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
        kind: ProxmoxMachineTemplate
        name: ${CLUSTER_NAME}-control-plane
  kthreesConfigSpec:
    serverConfig:
      clusterCidr: ["${POD_CIDR:=10.42.0.0/16}"]
      serviceCidr: ["${SERVICE_CIDR:=10.43.0.0/16}"]
      disableCloudController: true
    agentConfig:
      providerID: "proxmox://{{ ds.meta_data.instance_id }}"
    files:
    # The endpoint: a virtual address, which one of the servers has. The kubelet runs the pods in this folder.
    - path: /var/lib/rancher/k3s/agent/pod-manifests/kube-vip.yaml
      permissions: "0600"
      content: |
        apiVersion: v1
        kind: Pod
        metadata:
          name: kube-vip
          namespace: kube-system
        spec:
          hostNetwork: true
          hostAliases: # Where kube-vip looks for the API server.
          - {ip: 127.0.0.1, hostnames: [kubernetes]}
          priorityClassName: system-node-critical
          tolerations:
          - operator: Exists
          containers:
          - name: kube-vip
            image: !!str ${KUBE_VIP_IMAGE:=ghcr.io/kube-vip/kube-vip:v1.2.3}
            args: [manager]
            env:
            - {name: cp_enable, value: "true"}
            - {name: address, value: "${CONTROL_PLANE_ENDPOINT_IP}"}
            - {name: port, value: "6443"}
            - {name: vip_arp, value: "true"}
            - {name: vip_subnet, value: "32"}
            - {name: vip_interface, value: !!str ${VIP_NETWORK_INTERFACE:=""}} # Empty: the one of the default route.
            - {name: vip_leaderelection, value: "true"}
            - {name: vip_leaseduration, value: "15"}
            - {name: vip_renewdeadline, value: "10"}
            - {name: vip_retryperiod, value: "2"}
            - {name: cp_namespace, value: kube-system}
            securityContext:
              seLinuxOptions: {type: spc_t} # With SELinux, an ordinary container cannot read the files of K3s.
              capabilities:
                drop: [ALL]
                add: [NET_ADMIN, NET_RAW]
            volumeMounts:
            - name: kubeconfig
              mountPath: /etc/kubernetes/admin.conf
              readOnly: true
            - name: certificates
              mountPath: /var/lib/rancher/k3s/server/tls
              readOnly: true
          volumes:
          - name: kubeconfig # It names the certificate's files, which kube-vip reloads after a renewal.
            hostPath:
              path: /var/lib/rancher/k3s/server/cred/admin.kubeconfig
              type: File
          - name: certificates
            hostPath:
              path: /var/lib/rancher/k3s/server/tls
              type: Directory
---
apiVersion: infrastructure.cluster.x-k8s.io/v1alpha2
kind: ProxmoxMachineTemplate
metadata:
  name: ${CLUSTER_NAME}-control-plane
spec:
  template:
    spec:
      sourceNode: ${PROXMOX_SOURCENODE/${PROXMOX_SOURCENODE:=-}/${_UNSET_/#${PROXMOX_SOURCENODE/${PROXMOX_SOURCENODE#["']}/}/|-}}
        ${PROXMOX_SOURCENODE}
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
          disk: ${BOOT_VOLUME_DEVICE/${BOOT_VOLUME_DEVICE:=-}/${_UNSET_/#${BOOT_VOLUME_DEVICE/${BOOT_VOLUME_DEVICE#["']}/}/|-}}
            ${BOOT_VOLUME_DEVICE:=scsi0}
          sizeGb: ${PROXMOX_CONTROL_PLANE_DISK_GB:=40}
      network:
        networkDevices:
        - name: net0
          bridge: ${BRIDGE/${BRIDGE:=-}/${_UNSET_/#${BRIDGE/${BRIDGE#["']}/}/|-}}
            ${BRIDGE:=vmbr0}
          model: virtio
          defaultIPv4: true
          defaultIPv6: true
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
        kind: ProxmoxMachineTemplate
        name: ${CLUSTER_NAME}-md-0
---
apiVersion: infrastructure.cluster.x-k8s.io/v1alpha2
kind: ProxmoxMachineTemplate
metadata:
  name: ${CLUSTER_NAME}-md-0
spec:
  template:
    spec:
      sourceNode: ${PROXMOX_SOURCENODE/${PROXMOX_SOURCENODE:=-}/${_UNSET_/#${PROXMOX_SOURCENODE/${PROXMOX_SOURCENODE#["']}/}/|-}}
        ${PROXMOX_SOURCENODE}
      templateID: ${TEMPLATE_VMID}
      full: true
      tags: [capk3s] # The provider starts a clone only after it has changed something in it.
      checks:
        skipCloudInitStatus: true # A mere warning from cloud-init would fail the Machine. The health check replaces one without a Node.
      numSockets: 1
      numCores: ${PROXMOX_WORKER_CORES:=2}
      memoryMiB: ${PROXMOX_WORKER_MEMORY_MIB:=4096}
      disks:
        bootVolume:
          disk: ${BOOT_VOLUME_DEVICE/${BOOT_VOLUME_DEVICE:=-}/${_UNSET_/#${BOOT_VOLUME_DEVICE/${BOOT_VOLUME_DEVICE#["']}/}/|-}}
            ${BOOT_VOLUME_DEVICE:=scsi0}
          sizeGb: ${PROXMOX_WORKER_DISK_GB:=40}
      network:
        networkDevices:
        - name: net0
          bridge: ${BRIDGE/${BRIDGE:=-}/${_UNSET_/#${BRIDGE/${BRIDGE#["']}/}/|-}}
            ${BRIDGE:=vmbr0}
          model: virtio
          defaultIPv4: true
          defaultIPv6: true
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
kind: KThreesConfigTemplate
metadata:
  name: ${CLUSTER_NAME}-md-0
spec:
  template:
    spec:
      agentConfig:
        providerID: "proxmox://{{ ds.meta_data.instance_id }}"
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
