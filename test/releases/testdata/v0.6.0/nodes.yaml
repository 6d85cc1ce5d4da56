items:
- metadata:
    annotations:
      cluster.x-k8s.io/annotations-from-machine: ""
      cluster.x-k8s.io/cluster-name: example
      cluster.x-k8s.io/cluster-namespace: released
      cluster.x-k8s.io/labels-from-machine: ""
      cluster.x-k8s.io/machine: example-7k4t7
      cluster.x-k8s.io/owner-kind: KThreesControlPlane
      cluster.x-k8s.io/owner-name: example
      etcd.k3s.cattle.io/node-address: 10.213.0.4
      etcd.k3s.cattle.io/node-name: example-7k4t7-3e377018
      k3s.io/node-args: '["server","--agent-token","********","--disable-cloud-controller","true","--kubelet-arg","provider-id=sandbox:///released/example-7k4t7","--server","https://10.213.255.33:6443","--tls-san","10.213.255.33","--token","********"]'
      k3s.io/node-config-hash: J226HYDWRQGG7RX2VPDTXQVJBOJK35XNJFNTEI3WKK6IDN6ABGXQ====
      k3s.io/node-env: '{"K3S_KUBE_APISERVER":"/var/lib/sandbox/bin/kube-apiserver","K3S_VERSION":"v1.36.3+k3s1"}'
      volumes.kubernetes.io/controller-managed-attach-detach: "true"
    creationTimestamp: "2026-12-26T03:15:14Z"
    finalizers:
    - wrangler.cattle.io/node
    - wrangler.cattle.io/managed-etcd-controller
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: example-7k4t7
      kubernetes.io/os: linux
      node-role.kubernetes.io/control-plane: "true"
      node-role.kubernetes.io/etcd: "true"
    name: example-7k4t7
    resourceVersion: "326"
    uid: 188f57cf-4e72-4c2c-9318-485929b14546
  spec:
    providerID: sandbox:///released/example-7k4t7
  status:
    addresses:
    - address: 10.213.0.4
      type: InternalIP
    - address: example-7k4t7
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
    - lastHeartbeatTime: "2026-12-26T03:15:16Z"
      lastTransitionTime: "2026-12-26T03:15:16Z"
      message: Node is a voting member of the etcd cluster
      reason: MemberNotLearner
      status: "True"
      type: EtcdIsVoter
    - lastHeartbeatTime: "2026-12-26T03:15:14Z"
      lastTransitionTime: "2026-12-26T03:15:14Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2026-12-26T03:15:14Z"
      lastTransitionTime: "2026-12-26T03:15:14Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2026-12-26T03:15:14Z"
      lastTransitionTime: "2026-12-26T03:15:14Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2026-12-26T03:15:14Z"
      lastTransitionTime: "2026-12-26T03:15:14Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    daemonEndpoints:
      kubeletEndpoint:
        Port: 10250
    nodeInfo:
      architecture: amd64
      bootID: d755782a-3314-40a3-b9e7-4f809a731585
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
      cluster.x-k8s.io/machine: example-lqpl4
      cluster.x-k8s.io/owner-kind: KThreesControlPlane
      cluster.x-k8s.io/owner-name: example
      etcd.k3s.cattle.io/node-address: 10.213.0.5
      etcd.k3s.cattle.io/node-name: example-lqpl4-7e68a3f7
      k3s.io/node-args: '["server","--agent-token","********","--disable-cloud-controller","true","--kubelet-arg","provider-id=sandbox:///released/example-lqpl4","--server","https://10.213.255.33:6443","--tls-san","10.213.255.33","--token","********"]'
      k3s.io/node-config-hash: YN37NYTH7BQDD4Z4JFNJXAYTNG3WVMCD6KKDCJUXQBP25HYESU7Q====
      k3s.io/node-env: '{"K3S_KUBE_APISERVER":"/var/lib/sandbox/bin/kube-apiserver","K3S_VERSION":"v1.36.3+k3s1"}'
      volumes.kubernetes.io/controller-managed-attach-detach: "true"
    creationTimestamp: "2026-12-26T03:15:41Z"
    finalizers:
    - wrangler.cattle.io/node
    - wrangler.cattle.io/managed-etcd-controller
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: example-lqpl4
      kubernetes.io/os: linux
      node-role.kubernetes.io/control-plane: "true"
      node-role.kubernetes.io/etcd: "true"
    name: example-lqpl4
    resourceVersion: "401"
    uid: 9fbdb09e-af7a-40e3-abc9-6f0929cd497f
  spec:
    providerID: sandbox:///released/example-lqpl4
  status:
    addresses:
    - address: 10.213.0.5
      type: InternalIP
    - address: example-lqpl4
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
    - lastHeartbeatTime: "2026-12-26T03:15:42Z"
      lastTransitionTime: "2026-12-26T03:15:42Z"
      message: Node is a voting member of the etcd cluster
      reason: MemberNotLearner
      status: "True"
      type: EtcdIsVoter
    - lastHeartbeatTime: "2026-12-26T03:15:41Z"
      lastTransitionTime: "2026-12-26T03:15:41Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2026-12-26T03:15:41Z"
      lastTransitionTime: "2026-12-26T03:15:41Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2026-12-26T03:15:41Z"
      lastTransitionTime: "2026-12-26T03:15:41Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2026-12-26T03:15:41Z"
      lastTransitionTime: "2026-12-26T03:15:41Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    daemonEndpoints:
      kubeletEndpoint:
        Port: 10250
    nodeInfo:
      architecture: amd64
      bootID: d755782a-3314-40a3-b9e7-4f809a731585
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
      cluster.x-k8s.io/machine: example-mwbdr
      cluster.x-k8s.io/owner-kind: KThreesControlPlane
      cluster.x-k8s.io/owner-name: example
      etcd.k3s.cattle.io/node-address: 10.213.0.2
      etcd.k3s.cattle.io/node-name: example-mwbdr-34400b7c
      k3s.io/node-args: '["server","--agent-token","********","--cluster-init","true","--disable-cloud-controller","true","--kubelet-arg","provider-id=sandbox:///released/example-mwbdr","--tls-san","10.213.255.33","--token","********"]'
      k3s.io/node-config-hash: UGCBYGQTEXFBSBAYF6EZ7UVNDALJYQJEFJAQRCWEEXNIAJEAG7PQ====
      k3s.io/node-env: '{"K3S_KUBE_APISERVER":"/var/lib/sandbox/bin/kube-apiserver","K3S_VERSION":"v1.36.3+k3s1"}'
      volumes.kubernetes.io/controller-managed-attach-detach: "true"
    creationTimestamp: "2026-12-26T03:14:34Z"
    finalizers:
    - wrangler.cattle.io/managed-etcd-controller
    - wrangler.cattle.io/node
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: example-mwbdr
      kubernetes.io/os: linux
      node-role.kubernetes.io/control-plane: "true"
      node-role.kubernetes.io/etcd: "true"
    name: example-mwbdr
    resourceVersion: "250"
    uid: 97a421a9-8bcd-4fd9-801b-8d7b7466fce8
  spec:
    providerID: sandbox:///released/example-mwbdr
  status:
    addresses:
    - address: 10.213.0.2
      type: InternalIP
    - address: example-mwbdr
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
    - lastHeartbeatTime: "2026-12-26T03:14:36Z"
      lastTransitionTime: "2026-12-26T03:14:36Z"
      message: Node is a voting member of the etcd cluster
      reason: MemberNotLearner
      status: "True"
      type: EtcdIsVoter
    - lastHeartbeatTime: "2026-12-26T03:14:34Z"
      lastTransitionTime: "2026-12-26T03:14:34Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2026-12-26T03:14:34Z"
      lastTransitionTime: "2026-12-26T03:14:34Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2026-12-26T03:14:34Z"
      lastTransitionTime: "2026-12-26T03:14:34Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2026-12-26T03:14:34Z"
      lastTransitionTime: "2026-12-26T03:14:34Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    daemonEndpoints:
      kubeletEndpoint:
        Port: 10250
    nodeInfo:
      architecture: amd64
      bootID: d755782a-3314-40a3-b9e7-4f809a731585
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
      cluster.x-k8s.io/machine: example-workers-q268t-xg2vd
      cluster.x-k8s.io/owner-kind: MachineSet
      cluster.x-k8s.io/owner-name: example-workers-q268t
      k3s.io/node-args: '["agent","--kubelet-arg","provider-id=sandbox:///released/example-workers-q268t-xg2vd","--node-taint","node.cluster.x-k8s.io/uninitialized:NoSchedule","--server","https://10.213.255.33:6443","--token","********"]'
      k3s.io/node-config-hash: 5YV5FKNPZZQIQL5C6DGGP2NHHEAYUIE3ZY57RQEMVA5SCXN34BRA====
      k3s.io/node-env: '{"K3S_KUBE_APISERVER":"/var/lib/sandbox/bin/kube-apiserver","K3S_VERSION":"v1.36.3+k3s1"}'
      volumes.kubernetes.io/controller-managed-attach-detach: "true"
    creationTimestamp: "2026-12-26T03:14:39Z"
    finalizers:
    - wrangler.cattle.io/managed-etcd-controller
    - wrangler.cattle.io/node
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: example-workers-q268t-xg2vd
      kubernetes.io/os: linux
    name: example-workers-q268t-xg2vd
    resourceVersion: "249"
    uid: 49e2586c-41b5-4b0e-a451-34178572db5a
  spec:
    providerID: sandbox:///released/example-workers-q268t-xg2vd
  status:
    addresses:
    - address: 10.213.0.3
      type: InternalIP
    - address: example-workers-q268t-xg2vd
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
    - lastHeartbeatTime: "2026-12-26T03:14:39Z"
      lastTransitionTime: "2026-12-26T03:14:39Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2026-12-26T03:14:39Z"
      lastTransitionTime: "2026-12-26T03:14:39Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2026-12-26T03:14:39Z"
      lastTransitionTime: "2026-12-26T03:14:39Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2026-12-26T03:14:39Z"
      lastTransitionTime: "2026-12-26T03:14:39Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    daemonEndpoints:
      kubeletEndpoint:
        Port: 10250
    nodeInfo:
      architecture: amd64
      bootID: d755782a-3314-40a3-b9e7-4f809a731585
      containerRuntimeVersion: containerd://2.1.0-k3s1
      kernelVersion: 7.3.0-fc-v793
      kubeProxyVersion: ""
      kubeletVersion: v1.36.3+k3s1
      machineID: 3d1219c7c4c5404aaa1f6d2a48adfda4
      operatingSystem: linux
      osImage: K3s emulator
      systemUUID: 3d1219c7c4c5404aaa1f6d2a48adfda4
metadata: {}
