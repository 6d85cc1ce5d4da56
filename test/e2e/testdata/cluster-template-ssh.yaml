# The flavor ssh, which releases up to v0.10.0 published. The group k0smotron tests that its clusters keep working.
# Existing hosts that k0smotron reaches over SSH, with a virtual IP from kube-vip. The hosts are PooledRemoteMachines in the pools
# <cluster>-servers and <cluster>-workers. The infrastructure provider sets the provider IDs. Needs k0smotron v2.1 or later.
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
    kind: RemoteCluster
    name: "${CLUSTER_NAME}"
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: RemoteCluster
metadata:
  name: "${CLUSTER_NAME}"
spec:
  controlPlaneEndpoint:
    host: "${CONTROL_PLANE_ENDPOINT_IP}"
    port: 6443
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta4
kind: KThreesControlPlane
metadata:
  name: ${CLUSTER_NAME}-control-plane
spec:
  replicas: ${CONTROL_PLANE_MACHINE_COUNT:=1}
  version: ${KUBERNETES_VERSION}
  rollout:
    strategy:
      type: RollingUpdate
      rollingUpdate:
        maxSurge: ${CONTROL_PLANE_MAX_SURGE:=0} # 0 needs three servers. 1 needs a spare host.
  machineTemplate:
    spec:
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: RemoteMachineTemplate
        name: ${CLUSTER_NAME}-control-plane
  kthreesConfigSpec:
    serverConfig:
      clusterCidr: ["${POD_CIDR:=10.42.0.0/16}"]
      serviceCidr: ["${SERVICE_CIDR:=10.43.0.0/16}"]
      disableCloudController: true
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
            - {name: vip_interface, value: ${VIP_NETWORK_INTERFACE:=""}} # Empty: the one of the default route.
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
    preK3sCommands:
    # kube-vip must not manage the host's own address, because it would remove it.
    - >-
      if [ "${VIRTUAL_IP:=true}" = false ] || ip -o address show | grep -qF " ${CONTROL_PLANE_ENDPOINT_IP}/";
      then rm -f /var/lib/rancher/k3s/agent/pod-manifests/kube-vip.yaml; fi
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: RemoteMachineTemplate
metadata:
  name: ${CLUSTER_NAME}-control-plane
spec:
  template:
    spec:
      pool: ${CLUSTER_NAME}-servers
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  name: ${CLUSTER_NAME}-md-0
spec:
  clusterName: "${CLUSTER_NAME}"
  replicas: ${WORKER_MACHINE_COUNT:=0}
  selector: {}
  rollout:
    strategy:
      type: RollingUpdate
      rollingUpdate: {maxSurge: 0, maxUnavailable: 1}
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
        kind: RemoteMachineTemplate
        name: ${CLUSTER_NAME}-md-0
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: RemoteMachineTemplate
metadata:
  name: ${CLUSTER_NAME}-md-0
spec:
  template:
    spec:
      pool: ${CLUSTER_NAME}-workers
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
kind: KThreesConfigTemplate
metadata:
  name: ${CLUSTER_NAME}-md-0
spec:
  template: {}
