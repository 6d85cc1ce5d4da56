items:
- metadata:
    annotations:
      cluster.x-k8s.io/annotations-from-machine: ""
      cluster.x-k8s.io/cluster-name: example
      cluster.x-k8s.io/cluster-namespace: released
      cluster.x-k8s.io/labels-from-machine: ""
      cluster.x-k8s.io/machine: example-b468f
      cluster.x-k8s.io/owner-kind: KThreesControlPlane
      cluster.x-k8s.io/owner-name: example
      etcd.k3s.cattle.io/node-address: 10.213.0.4
      etcd.k3s.cattle.io/node-name: example-b468f-6dd265f3
      k3s.io/node-args: '["server","--agent-token","********","--disable-cloud-controller","true","--kubelet-arg","provider-id=sandbox:///released/example-b468f","--server","https://10.213.250.33:6443","--service-cidr","10.96.0.0/12","--tls-san","10.213.250.33","--token","********"]'
      k3s.io/node-config-hash: OHISFXR2MEXCF2I3AYPWGBQVLHVZSRVFIDAOSDZ5GEBKB6G3UOUQ====
      k3s.io/node-env: '{"K3S_EMULATOR_DEFECT":"","K3S_KUBE_APISERVER":"/var/lib/sandbox/bin/kube-apiserver","K3S_VERSION":"v1.36.3+k3s1"}'
      volumes.kubernetes.io/controller-managed-attach-detach: "true"
    creationTimestamp: "2026-12-31T12:14:58Z"
    finalizers:
    - wrangler.cattle.io/node
    - wrangler.cattle.io/managed-etcd-controller
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: example-b468f
      kubernetes.io/os: linux
      node-role.kubernetes.io/control-plane: "true"
      node-role.kubernetes.io/etcd: "true"
    name: example-b468f
    resourceVersion: "342"
    uid: c0c703dc-3ffb-4ae9-b242-073d4fae9a39
  spec:
    providerID: sandbox:///released/example-b468f
  status:
    addresses:
    - address: 10.213.0.4
      type: InternalIP
    - address: example-b468f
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
    - lastHeartbeatTime: "2026-12-31T12:14:59Z"
      lastTransitionTime: "2026-12-31T12:14:59Z"
      message: Node is a voting member of the etcd cluster
      reason: MemberNotLearner
      status: "True"
      type: EtcdIsVoter
    - lastHeartbeatTime: "2026-12-31T12:14:58Z"
      lastTransitionTime: "2026-12-31T12:14:58Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2026-12-31T12:14:58Z"
      lastTransitionTime: "2026-12-31T12:14:58Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2026-12-31T12:14:58Z"
      lastTransitionTime: "2026-12-31T12:14:58Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2026-12-31T12:14:58Z"
      lastTransitionTime: "2026-12-31T12:14:58Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    daemonEndpoints:
      kubeletEndpoint:
        Port: 10250
    nodeInfo:
      architecture: amd64
      bootID: de82534b-37e1-4bd8-afd9-74fd52753a39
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
      cluster.x-k8s.io/machine: example-ldb9w
      cluster.x-k8s.io/owner-kind: KThreesControlPlane
      cluster.x-k8s.io/owner-name: example
      etcd.k3s.cattle.io/node-address: 10.213.0.2
      etcd.k3s.cattle.io/node-name: example-ldb9w-29fe9a63
      k3s.io/node-args: '["server","--agent-token","********","--cluster-init","true","--disable-cloud-controller","true","--kubelet-arg","provider-id=sandbox:///released/example-ldb9w","--service-cidr","10.96.0.0/12","--tls-san","10.213.250.33","--token","********"]'
      k3s.io/node-config-hash: 63GCSJLUMF7E43KLYLAOTNHOIEQZV6ECSKJULGPPGQQK44K2JM5A====
      k3s.io/node-env: '{"K3S_EMULATOR_DEFECT":"","K3S_KUBE_APISERVER":"/var/lib/sandbox/bin/kube-apiserver","K3S_VERSION":"v1.36.3+k3s1"}'
      volumes.kubernetes.io/controller-managed-attach-detach: "true"
    creationTimestamp: "2026-12-31T12:14:14Z"
    finalizers:
    - wrangler.cattle.io/managed-etcd-controller
    - wrangler.cattle.io/node
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: example-ldb9w
      kubernetes.io/os: linux
      node-role.kubernetes.io/control-plane: "true"
      node-role.kubernetes.io/etcd: "true"
    name: example-ldb9w
    resourceVersion: "254"
    uid: e9974393-9e2a-4c09-9d90-d9f2c482a344
  spec:
    providerID: sandbox:///released/example-ldb9w
  status:
    addresses:
    - address: 10.213.0.2
      type: InternalIP
    - address: example-ldb9w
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
    - lastHeartbeatTime: "2026-12-31T12:14:15Z"
      lastTransitionTime: "2026-12-31T12:14:15Z"
      message: Node is a voting member of the etcd cluster
      reason: MemberNotLearner
      status: "True"
      type: EtcdIsVoter
    - lastHeartbeatTime: "2026-12-31T12:14:14Z"
      lastTransitionTime: "2026-12-31T12:14:14Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2026-12-31T12:14:14Z"
      lastTransitionTime: "2026-12-31T12:14:14Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2026-12-31T12:14:14Z"
      lastTransitionTime: "2026-12-31T12:14:14Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2026-12-31T12:14:14Z"
      lastTransitionTime: "2026-12-31T12:14:14Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    daemonEndpoints:
      kubeletEndpoint:
        Port: 10250
    nodeInfo:
      architecture: amd64
      bootID: de82534b-37e1-4bd8-afd9-74fd52753a39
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
      cluster.x-k8s.io/machine: example-mz92g
      cluster.x-k8s.io/owner-kind: KThreesControlPlane
      cluster.x-k8s.io/owner-name: example
      etcd.k3s.cattle.io/node-address: 10.213.0.5
      etcd.k3s.cattle.io/node-name: example-mz92g-b01b3454
      k3s.io/node-args: '["server","--agent-token","********","--disable-cloud-controller","true","--kubelet-arg","provider-id=sandbox:///released/example-mz92g","--server","https://10.213.250.33:6443","--service-cidr","10.96.0.0/12","--tls-san","10.213.250.33","--token","********"]'
      k3s.io/node-config-hash: 3WWLOXBTAIV4CPDRPZLYYXGX53JGOXXLLTFLUJTHGJK64G44HMAA====
      k3s.io/node-env: '{"K3S_EMULATOR_DEFECT":"","K3S_KUBE_APISERVER":"/var/lib/sandbox/bin/kube-apiserver","K3S_VERSION":"v1.36.3+k3s1"}'
      volumes.kubernetes.io/controller-managed-attach-detach: "true"
    creationTimestamp: "2026-12-31T12:15:34Z"
    finalizers:
    - wrangler.cattle.io/node
    - wrangler.cattle.io/managed-etcd-controller
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: example-mz92g
      kubernetes.io/os: linux
      node-role.kubernetes.io/control-plane: "true"
      node-role.kubernetes.io/etcd: "true"
    name: example-mz92g
    resourceVersion: "448"
    uid: a9b6176c-99c5-4ad1-8fc5-c023924f66bc
  spec:
    providerID: sandbox:///released/example-mz92g
  status:
    addresses:
    - address: 10.213.0.5
      type: InternalIP
    - address: example-mz92g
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
    - lastHeartbeatTime: "2026-12-31T12:15:35Z"
      lastTransitionTime: "2026-12-31T12:15:35Z"
      message: Node is a voting member of the etcd cluster
      reason: MemberNotLearner
      status: "True"
      type: EtcdIsVoter
    - lastHeartbeatTime: "2026-12-31T12:15:33Z"
      lastTransitionTime: "2026-12-31T12:15:33Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2026-12-31T12:15:33Z"
      lastTransitionTime: "2026-12-31T12:15:33Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2026-12-31T12:15:33Z"
      lastTransitionTime: "2026-12-31T12:15:33Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2026-12-31T12:15:33Z"
      lastTransitionTime: "2026-12-31T12:15:33Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    daemonEndpoints:
      kubeletEndpoint:
        Port: 10250
    nodeInfo:
      architecture: amd64
      bootID: de82534b-37e1-4bd8-afd9-74fd52753a39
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
      cluster.x-k8s.io/machine: example-workers-cb77b-8xfmk
      cluster.x-k8s.io/owner-kind: MachineSet
      cluster.x-k8s.io/owner-name: example-workers-cb77b
      k3s.io/node-args: '["agent","--kubelet-arg","provider-id=sandbox:///released/example-workers-cb77b-8xfmk","--node-taint","node.cluster.x-k8s.io/uninitialized:NoSchedule","--server","https://10.213.250.33:6443","--token","********"]'
      k3s.io/node-config-hash: Q77KGFNTW2QGLLM3DX7CGWN2RN7MYMXTLYSJD55J2ZXKBMPOO7RQ====
      k3s.io/node-env: '{"K3S_EMULATOR_DEFECT":"","K3S_KUBE_APISERVER":"/var/lib/sandbox/bin/kube-apiserver","K3S_VERSION":"v1.36.3+k3s1"}'
      volumes.kubernetes.io/controller-managed-attach-detach: "true"
    creationTimestamp: "2026-12-31T12:14:19Z"
    finalizers:
    - wrangler.cattle.io/node
    - wrangler.cattle.io/managed-etcd-controller
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: example-workers-cb77b-8xfmk
      kubernetes.io/os: linux
    name: example-workers-cb77b-8xfmk
    resourceVersion: "253"
    uid: b192cbe5-952f-4abe-b1c7-efc362339c6e
  spec:
    providerID: sandbox:///released/example-workers-cb77b-8xfmk
  status:
    addresses:
    - address: 10.213.0.3
      type: InternalIP
    - address: example-workers-cb77b-8xfmk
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
    - lastHeartbeatTime: "2026-12-31T12:14:19Z"
      lastTransitionTime: "2026-12-31T12:14:19Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2026-12-31T12:14:19Z"
      lastTransitionTime: "2026-12-31T12:14:19Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2026-12-31T12:14:19Z"
      lastTransitionTime: "2026-12-31T12:14:19Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2026-12-31T12:14:19Z"
      lastTransitionTime: "2026-12-31T12:14:19Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    daemonEndpoints:
      kubeletEndpoint:
        Port: 10250
    nodeInfo:
      architecture: amd64
      bootID: de82534b-37e1-4bd8-afd9-74fd52753a39
      containerRuntimeVersion: containerd://2.1.0-k3s1
      kernelVersion: 7.3.0-fc-v793
      kubeProxyVersion: ""
      kubeletVersion: v1.36.3+k3s1
      machineID: 3d1219c7c4c5404aaa1f6d2a48adfda4
      operatingSystem: linux
      osImage: K3s emulator
      systemUUID: 3d1219c7c4c5404aaa1f6d2a48adfda4
metadata: {}
