items:
- metadata:
    annotations:
      cluster.x-k8s.io/annotations-from-machine: ""
      cluster.x-k8s.io/cluster-name: example
      cluster.x-k8s.io/cluster-namespace: released
      cluster.x-k8s.io/labels-from-machine: ""
      cluster.x-k8s.io/machine: example-8f75g
      cluster.x-k8s.io/owner-kind: KThreesControlPlane
      cluster.x-k8s.io/owner-name: example
      etcd.k3s.cattle.io/node-address: 10.213.0.5
      etcd.k3s.cattle.io/node-name: example-8f75g-18e10ec5
      k3s.io/node-args: '["server","--agent-token","********","--disable-cloud-controller","true","--kubelet-arg","provider-id=sandbox:///released/example-8f75g","--server","https://10.213.250.33:6443","--service-cidr","10.96.0.0/12","--tls-san","10.213.250.33","--token","********"]'
      k3s.io/node-config-hash: ZW36LWC76DY6O4WZ63IAQOKS5L6LWX7LVIIQZUOBXCAKPGKHI5HA====
      k3s.io/node-env: '{"K3S_EMULATOR_DEFECT":"","K3S_KUBE_APISERVER":"/var/lib/sandbox/bin/kube-apiserver","K3S_VERSION":"v1.36.3+k3s1"}'
      volumes.kubernetes.io/controller-managed-attach-detach: "true"
    creationTimestamp: "2026-12-27T14:09:43Z"
    finalizers:
    - wrangler.cattle.io/node
    - wrangler.cattle.io/managed-etcd-controller
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: example-8f75g
      kubernetes.io/os: linux
      node-role.kubernetes.io/control-plane: "true"
      node-role.kubernetes.io/etcd: "true"
    name: example-8f75g
    resourceVersion: "445"
    uid: b55599d9-0122-40b2-9953-ce3d02b2fa5c
  spec:
    providerID: sandbox:///released/example-8f75g
  status:
    addresses:
    - address: 10.213.0.5
      type: InternalIP
    - address: example-8f75g
      type: Hostname
    allocatable:
      cpu: "2"
      memory: 24681188Ki
      pods: "110"
    capacity:
      cpu: "2"
      memory: 24681188Ki
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2026-12-27T14:09:44Z"
      lastTransitionTime: "2026-12-27T14:09:44Z"
      message: Node is a voting member of the etcd cluster
      reason: MemberNotLearner
      status: "True"
      type: EtcdIsVoter
    - lastHeartbeatTime: "2026-12-27T14:09:43Z"
      lastTransitionTime: "2026-12-27T14:09:43Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2026-12-27T14:09:43Z"
      lastTransitionTime: "2026-12-27T14:09:43Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2026-12-27T14:09:43Z"
      lastTransitionTime: "2026-12-27T14:09:43Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2026-12-27T14:09:43Z"
      lastTransitionTime: "2026-12-27T14:09:43Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    daemonEndpoints:
      kubeletEndpoint:
        Port: 10250
    nodeInfo:
      architecture: amd64
      bootID: de0b809d-f0cb-475a-8928-cb50d9f70910
      containerRuntimeVersion: containerd://2.1.0-k3s1
      kernelVersion: 7.3.0-fc-v793
      kubeProxyVersion: ""
      kubeletVersion: v1.36.3+k3s1
      machineID: 3d1219c7c4c5404aaa1f6d2a48adfda4
      operatingSystem: linux
      osImage: K3s emulator
      systemUUID: 3d1219c7c4c5404aaa1f6d2a48adfda4
- metadata:
    annotations:
      cluster.x-k8s.io/annotations-from-machine: ""
      cluster.x-k8s.io/cluster-name: example
      cluster.x-k8s.io/cluster-namespace: released
      cluster.x-k8s.io/labels-from-machine: ""
      cluster.x-k8s.io/machine: example-nkvlm
      cluster.x-k8s.io/owner-kind: KThreesControlPlane
      cluster.x-k8s.io/owner-name: example
      etcd.k3s.cattle.io/node-address: 10.213.0.2
      etcd.k3s.cattle.io/node-name: example-nkvlm-4b59e1ac
      k3s.io/node-args: '["server","--agent-token","********","--cluster-init","true","--disable-cloud-controller","true","--kubelet-arg","provider-id=sandbox:///released/example-nkvlm","--service-cidr","10.96.0.0/12","--tls-san","10.213.250.33","--token","********"]'
      k3s.io/node-config-hash: 6RYVG55IE6U55HQRYMD2IPM4KCDCAPQGJRSOO2CV3DMFSGBCJOGA====
      k3s.io/node-env: '{"K3S_EMULATOR_DEFECT":"","K3S_KUBE_APISERVER":"/var/lib/sandbox/bin/kube-apiserver","K3S_VERSION":"v1.36.3+k3s1"}'
      volumes.kubernetes.io/controller-managed-attach-detach: "true"
    creationTimestamp: "2026-12-27T14:08:24Z"
    finalizers:
    - wrangler.cattle.io/managed-etcd-controller
    - wrangler.cattle.io/node
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: example-nkvlm
      kubernetes.io/os: linux
      node-role.kubernetes.io/control-plane: "true"
      node-role.kubernetes.io/etcd: "true"
    name: example-nkvlm
    resourceVersion: "233"
    uid: 51cf4b34-c7e6-41ae-80f3-15cad636eb78
  spec:
    providerID: sandbox:///released/example-nkvlm
  status:
    addresses:
    - address: 10.213.0.2
      type: InternalIP
    - address: example-nkvlm
      type: Hostname
    allocatable:
      cpu: "2"
      memory: 24681188Ki
      pods: "110"
    capacity:
      cpu: "2"
      memory: 24681188Ki
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2026-12-27T14:08:24Z"
      lastTransitionTime: "2026-12-27T14:08:24Z"
      message: Node is a voting member of the etcd cluster
      reason: MemberNotLearner
      status: "True"
      type: EtcdIsVoter
    - lastHeartbeatTime: "2026-12-27T14:08:24Z"
      lastTransitionTime: "2026-12-27T14:08:24Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2026-12-27T14:08:24Z"
      lastTransitionTime: "2026-12-27T14:08:24Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2026-12-27T14:08:24Z"
      lastTransitionTime: "2026-12-27T14:08:24Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2026-12-27T14:08:24Z"
      lastTransitionTime: "2026-12-27T14:08:24Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    daemonEndpoints:
      kubeletEndpoint:
        Port: 10250
    nodeInfo:
      architecture: amd64
      bootID: de0b809d-f0cb-475a-8928-cb50d9f70910
      containerRuntimeVersion: containerd://2.1.0-k3s1
      kernelVersion: 7.3.0-fc-v793
      kubeProxyVersion: ""
      kubeletVersion: v1.36.3+k3s1
      machineID: 3d1219c7c4c5404aaa1f6d2a48adfda4
      operatingSystem: linux
      osImage: K3s emulator
      systemUUID: 3d1219c7c4c5404aaa1f6d2a48adfda4
- metadata:
    annotations:
      cluster.x-k8s.io/annotations-from-machine: ""
      cluster.x-k8s.io/cluster-name: example
      cluster.x-k8s.io/cluster-namespace: released
      cluster.x-k8s.io/labels-from-machine: ""
      cluster.x-k8s.io/machine: example-wjxzs
      cluster.x-k8s.io/owner-kind: KThreesControlPlane
      cluster.x-k8s.io/owner-name: example
      etcd.k3s.cattle.io/node-address: 10.213.0.4
      etcd.k3s.cattle.io/node-name: example-wjxzs-85094ab0
      k3s.io/node-args: '["server","--agent-token","********","--disable-cloud-controller","true","--kubelet-arg","provider-id=sandbox:///released/example-wjxzs","--server","https://10.213.250.33:6443","--service-cidr","10.96.0.0/12","--tls-san","10.213.250.33","--token","********"]'
      k3s.io/node-config-hash: MYT5MSYBYRU6TGALH3XHS4APMEY26SZCL4C453RH3NTXZTTR2A7Q====
      k3s.io/node-env: '{"K3S_EMULATOR_DEFECT":"","K3S_KUBE_APISERVER":"/var/lib/sandbox/bin/kube-apiserver","K3S_VERSION":"v1.36.3+k3s1"}'
      volumes.kubernetes.io/controller-managed-attach-detach: "true"
    creationTimestamp: "2026-12-27T14:09:02Z"
    finalizers:
    - wrangler.cattle.io/node
    - wrangler.cattle.io/managed-etcd-controller
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: example-wjxzs
      kubernetes.io/os: linux
      node-role.kubernetes.io/control-plane: "true"
      node-role.kubernetes.io/etcd: "true"
    name: example-wjxzs
    resourceVersion: "333"
    uid: c9d32b09-2ef6-4194-baf7-f832f62a151d
  spec:
    providerID: sandbox:///released/example-wjxzs
  status:
    addresses:
    - address: 10.213.0.4
      type: InternalIP
    - address: example-wjxzs
      type: Hostname
    allocatable:
      cpu: "2"
      memory: 24681188Ki
      pods: "110"
    capacity:
      cpu: "2"
      memory: 24681188Ki
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2026-12-27T14:09:02Z"
      lastTransitionTime: "2026-12-27T14:09:02Z"
      message: Node is a voting member of the etcd cluster
      reason: MemberNotLearner
      status: "True"
      type: EtcdIsVoter
    - lastHeartbeatTime: "2026-12-27T14:09:02Z"
      lastTransitionTime: "2026-12-27T14:09:02Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2026-12-27T14:09:02Z"
      lastTransitionTime: "2026-12-27T14:09:02Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2026-12-27T14:09:02Z"
      lastTransitionTime: "2026-12-27T14:09:02Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2026-12-27T14:09:02Z"
      lastTransitionTime: "2026-12-27T14:09:02Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    daemonEndpoints:
      kubeletEndpoint:
        Port: 10250
    nodeInfo:
      architecture: amd64
      bootID: de0b809d-f0cb-475a-8928-cb50d9f70910
      containerRuntimeVersion: containerd://2.1.0-k3s1
      kernelVersion: 7.3.0-fc-v793
      kubeProxyVersion: ""
      kubeletVersion: v1.36.3+k3s1
      machineID: 3d1219c7c4c5404aaa1f6d2a48adfda4
      operatingSystem: linux
      osImage: K3s emulator
      systemUUID: 3d1219c7c4c5404aaa1f6d2a48adfda4
- metadata:
    annotations:
      cluster.x-k8s.io/annotations-from-machine: ""
      cluster.x-k8s.io/cluster-name: example
      cluster.x-k8s.io/cluster-namespace: released
      cluster.x-k8s.io/labels-from-machine: ""
      cluster.x-k8s.io/machine: example-workers-dnhdd-lc2mv
      cluster.x-k8s.io/owner-kind: MachineSet
      cluster.x-k8s.io/owner-name: example-workers-dnhdd
      k3s.io/node-args: '["agent","--kubelet-arg","provider-id=sandbox:///released/example-workers-dnhdd-lc2mv","--node-taint","node.cluster.x-k8s.io/uninitialized:NoSchedule","--server","https://10.213.250.33:6443","--token","********"]'
      k3s.io/node-config-hash: TACKKFYP7EIZBTEQG4CHWSKSOVDEAG3FRQPPGXD3H4TBIIGLGKYA====
      k3s.io/node-env: '{"K3S_EMULATOR_DEFECT":"","K3S_KUBE_APISERVER":"/var/lib/sandbox/bin/kube-apiserver","K3S_VERSION":"v1.36.3+k3s1"}'
      volumes.kubernetes.io/controller-managed-attach-detach: "true"
    creationTimestamp: "2026-12-27T14:08:33Z"
    finalizers:
    - wrangler.cattle.io/managed-etcd-controller
    - wrangler.cattle.io/node
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: example-workers-dnhdd-lc2mv
      kubernetes.io/os: linux
    name: example-workers-dnhdd-lc2mv
    resourceVersion: "253"
    uid: baefbc32-15b9-4961-b6ce-75b9c96c03f9
  spec:
    providerID: sandbox:///released/example-workers-dnhdd-lc2mv
  status:
    addresses:
    - address: 10.213.0.3
      type: InternalIP
    - address: example-workers-dnhdd-lc2mv
      type: Hostname
    allocatable:
      cpu: "2"
      memory: 24681188Ki
      pods: "110"
    capacity:
      cpu: "2"
      memory: 24681188Ki
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2026-12-27T14:08:33Z"
      lastTransitionTime: "2026-12-27T14:08:33Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2026-12-27T14:08:33Z"
      lastTransitionTime: "2026-12-27T14:08:33Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2026-12-27T14:08:33Z"
      lastTransitionTime: "2026-12-27T14:08:33Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2026-12-27T14:08:33Z"
      lastTransitionTime: "2026-12-27T14:08:33Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    daemonEndpoints:
      kubeletEndpoint:
        Port: 10250
    nodeInfo:
      architecture: amd64
      bootID: de0b809d-f0cb-475a-8928-cb50d9f70910
      containerRuntimeVersion: containerd://2.1.0-k3s1
      kernelVersion: 7.3.0-fc-v793
      kubeProxyVersion: ""
      kubeletVersion: v1.36.3+k3s1
      machineID: 3d1219c7c4c5404aaa1f6d2a48adfda4
      operatingSystem: linux
      osImage: K3s emulator
      systemUUID: 3d1219c7c4c5404aaa1f6d2a48adfda4
metadata: {}
