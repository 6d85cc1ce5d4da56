items:
- metadata:
    annotations:
      cluster.x-k8s.io/annotations-from-machine: ""
      cluster.x-k8s.io/cluster-name: example
      cluster.x-k8s.io/cluster-namespace: released
      cluster.x-k8s.io/labels-from-machine: ""
      cluster.x-k8s.io/machine: example-ddkgs
      cluster.x-k8s.io/owner-kind: KThreesControlPlane
      cluster.x-k8s.io/owner-name: example
      etcd.k3s.cattle.io/node-address: 10.213.0.2
      etcd.k3s.cattle.io/node-name: example-ddkgs-db584cbb
      k3s.io/node-args: '["server","--agent-token","********","--cluster-init","true","--disable-cloud-controller","true","--kubelet-arg","provider-id=sandbox:///released/example-ddkgs","--service-cidr","10.96.0.0/12","--tls-san","10.213.250.33","--token","********"]'
      k3s.io/node-config-hash: NJLUWP4HVUOI3Y5PSJN74R6MGHUP67NZ5GBSDBSCMQJF33B2ZVGA====
      k3s.io/node-env: '{"K3S_EMULATOR_DEFECT":"","K3S_KUBE_APISERVER":"/var/lib/sandbox/bin/kube-apiserver","K3S_VERSION":"v1.36.5+k3s1"}'
      volumes.kubernetes.io/controller-managed-attach-detach: "true"
    creationTimestamp: "2027-01-04T10:23:00Z"
    finalizers:
    - wrangler.cattle.io/node
    - wrangler.cattle.io/managed-etcd-controller
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: example-ddkgs
      kubernetes.io/os: linux
      node-role.kubernetes.io/control-plane: "true"
      node-role.kubernetes.io/etcd: "true"
    name: example-ddkgs
    resourceVersion: "252"
    uid: 14301d34-4ffc-4dc8-a917-6d95f8c7e7a3
  spec:
    providerID: sandbox:///released/example-ddkgs
  status:
    addresses:
    - address: 10.213.0.2
      type: InternalIP
    - address: example-ddkgs
      type: Hostname
    allocatable:
      cpu: "2"
      memory: 24683740Ki
      pods: "110"
    capacity:
      cpu: "2"
      memory: 24683740Ki
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2027-01-04T10:23:01Z"
      lastTransitionTime: "2027-01-04T10:23:01Z"
      message: Node is a voting member of the etcd cluster
      reason: MemberNotLearner
      status: "True"
      type: EtcdIsVoter
    - lastHeartbeatTime: "2027-01-04T10:23:00Z"
      lastTransitionTime: "2027-01-04T10:23:00Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2027-01-04T10:23:00Z"
      lastTransitionTime: "2027-01-04T10:23:00Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2027-01-04T10:23:00Z"
      lastTransitionTime: "2027-01-04T10:23:00Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2027-01-04T10:23:00Z"
      lastTransitionTime: "2027-01-04T10:23:00Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    daemonEndpoints:
      kubeletEndpoint:
        Port: 10250
    nodeInfo:
      architecture: amd64
      bootID: 3c2a31fc-312a-483c-b261-7c0b100d7581
      containerRuntimeVersion: containerd://2.1.0-k3s1
      kernelVersion: 6.18.44-fc-v5939
      kubeProxyVersion: ""
      kubeletVersion: v1.36.5+k3s1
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
      cluster.x-k8s.io/machine: example-kl2f2
      cluster.x-k8s.io/owner-kind: KThreesControlPlane
      cluster.x-k8s.io/owner-name: example
      etcd.k3s.cattle.io/node-address: 10.213.0.5
      etcd.k3s.cattle.io/node-name: example-kl2f2-83005976
      k3s.io/node-args: '["server","--agent-token","********","--disable-cloud-controller","true","--kubelet-arg","provider-id=sandbox:///released/example-kl2f2","--server","https://10.213.250.33:6443","--service-cidr","10.96.0.0/12","--tls-san","10.213.250.33","--token","********"]'
      k3s.io/node-config-hash: KI6RZTQNXCBCS7CDPKMECZEPT7UQ4LS2IDRTPU2UJKZMGQ4DWYHQ====
      k3s.io/node-env: '{"K3S_EMULATOR_DEFECT":"","K3S_KUBE_APISERVER":"/var/lib/sandbox/bin/kube-apiserver","K3S_VERSION":"v1.36.5+k3s1"}'
      volumes.kubernetes.io/controller-managed-attach-detach: "true"
    creationTimestamp: "2027-01-04T10:24:06Z"
    finalizers:
    - wrangler.cattle.io/managed-etcd-controller
    - wrangler.cattle.io/node
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: example-kl2f2
      kubernetes.io/os: linux
      node-role.kubernetes.io/control-plane: "true"
      node-role.kubernetes.io/etcd: "true"
    name: example-kl2f2
    resourceVersion: "417"
    uid: 60dab748-47a8-4a1b-abc9-68e172864dd5
  spec:
    providerID: sandbox:///released/example-kl2f2
  status:
    addresses:
    - address: 10.213.0.5
      type: InternalIP
    - address: example-kl2f2
      type: Hostname
    allocatable:
      cpu: "2"
      memory: 24683740Ki
      pods: "110"
    capacity:
      cpu: "2"
      memory: 24683740Ki
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2027-01-04T10:24:07Z"
      lastTransitionTime: "2027-01-04T10:24:07Z"
      message: Node is a voting member of the etcd cluster
      reason: MemberNotLearner
      status: "True"
      type: EtcdIsVoter
    - lastHeartbeatTime: "2027-01-04T10:24:06Z"
      lastTransitionTime: "2027-01-04T10:24:06Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2027-01-04T10:24:06Z"
      lastTransitionTime: "2027-01-04T10:24:06Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2027-01-04T10:24:06Z"
      lastTransitionTime: "2027-01-04T10:24:06Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2027-01-04T10:24:06Z"
      lastTransitionTime: "2027-01-04T10:24:06Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    daemonEndpoints:
      kubeletEndpoint:
        Port: 10250
    nodeInfo:
      architecture: amd64
      bootID: 3c2a31fc-312a-483c-b261-7c0b100d7581
      containerRuntimeVersion: containerd://2.1.0-k3s1
      kernelVersion: 6.18.44-fc-v5939
      kubeProxyVersion: ""
      kubeletVersion: v1.36.5+k3s1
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
      cluster.x-k8s.io/machine: example-lt4h4
      cluster.x-k8s.io/owner-kind: KThreesControlPlane
      cluster.x-k8s.io/owner-name: example
      etcd.k3s.cattle.io/node-address: 10.213.0.4
      etcd.k3s.cattle.io/node-name: example-lt4h4-abe03b98
      k3s.io/node-args: '["server","--agent-token","********","--disable-cloud-controller","true","--kubelet-arg","provider-id=sandbox:///released/example-lt4h4","--server","https://10.213.250.33:6443","--service-cidr","10.96.0.0/12","--tls-san","10.213.250.33","--token","********"]'
      k3s.io/node-config-hash: PWI3U4KXGGDPEN5HFP57ELBXUNOYYG2WPWRYKXI2HIKGFQWQEPPQ====
      k3s.io/node-env: '{"K3S_EMULATOR_DEFECT":"","K3S_KUBE_APISERVER":"/var/lib/sandbox/bin/kube-apiserver","K3S_VERSION":"v1.36.5+k3s1"}'
      volumes.kubernetes.io/controller-managed-attach-detach: "true"
    creationTimestamp: "2027-01-04T10:23:39Z"
    finalizers:
    - wrangler.cattle.io/managed-etcd-controller
    - wrangler.cattle.io/node
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: example-lt4h4
      kubernetes.io/os: linux
      node-role.kubernetes.io/control-plane: "true"
      node-role.kubernetes.io/etcd: "true"
    name: example-lt4h4
    resourceVersion: "333"
    uid: e40aaa64-92b2-4ca4-af5d-6b56c7b941b2
  spec:
    providerID: sandbox:///released/example-lt4h4
  status:
    addresses:
    - address: 10.213.0.4
      type: InternalIP
    - address: example-lt4h4
      type: Hostname
    allocatable:
      cpu: "2"
      memory: 24683740Ki
      pods: "110"
    capacity:
      cpu: "2"
      memory: 24683740Ki
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2027-01-04T10:23:39Z"
      lastTransitionTime: "2027-01-04T10:23:39Z"
      message: Node is a voting member of the etcd cluster
      reason: MemberNotLearner
      status: "True"
      type: EtcdIsVoter
    - lastHeartbeatTime: "2027-01-04T10:23:39Z"
      lastTransitionTime: "2027-01-04T10:23:39Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2027-01-04T10:23:39Z"
      lastTransitionTime: "2027-01-04T10:23:39Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2027-01-04T10:23:39Z"
      lastTransitionTime: "2027-01-04T10:23:39Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2027-01-04T10:23:39Z"
      lastTransitionTime: "2027-01-04T10:23:39Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    daemonEndpoints:
      kubeletEndpoint:
        Port: 10250
    nodeInfo:
      architecture: amd64
      bootID: 3c2a31fc-312a-483c-b261-7c0b100d7581
      containerRuntimeVersion: containerd://2.1.0-k3s1
      kernelVersion: 6.18.44-fc-v5939
      kubeProxyVersion: ""
      kubeletVersion: v1.36.5+k3s1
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
      cluster.x-k8s.io/machine: example-workers-n958j-g6h5q
      cluster.x-k8s.io/owner-kind: MachineSet
      cluster.x-k8s.io/owner-name: example-workers-n958j
      k3s.io/node-args: '["agent","--kubelet-arg","provider-id=sandbox:///released/example-workers-n958j-g6h5q","--node-taint","node.cluster.x-k8s.io/uninitialized:NoSchedule","--server","https://10.213.250.33:6443","--token","********"]'
      k3s.io/node-config-hash: AUUKGQETXYMRCFX6444WZX4FYZMQEL4NKXGHXA4VEDBXE5MKK6WA====
      k3s.io/node-env: '{"K3S_EMULATOR_DEFECT":"","K3S_KUBE_APISERVER":"/var/lib/sandbox/bin/kube-apiserver","K3S_VERSION":"v1.36.5+k3s1"}'
      volumes.kubernetes.io/controller-managed-attach-detach: "true"
    creationTimestamp: "2027-01-04T10:23:08Z"
    finalizers:
    - wrangler.cattle.io/managed-etcd-controller
    - wrangler.cattle.io/node
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: example-workers-n958j-g6h5q
      kubernetes.io/os: linux
    name: example-workers-n958j-g6h5q
    resourceVersion: "253"
    uid: 6244944b-06a7-4a9a-a8d4-f4eb9c0f413f
  spec:
    providerID: sandbox:///released/example-workers-n958j-g6h5q
  status:
    addresses:
    - address: 10.213.0.3
      type: InternalIP
    - address: example-workers-n958j-g6h5q
      type: Hostname
    allocatable:
      cpu: "2"
      memory: 24683740Ki
      pods: "110"
    capacity:
      cpu: "2"
      memory: 24683740Ki
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2027-01-04T10:23:07Z"
      lastTransitionTime: "2027-01-04T10:23:07Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2027-01-04T10:23:07Z"
      lastTransitionTime: "2027-01-04T10:23:07Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2027-01-04T10:23:07Z"
      lastTransitionTime: "2027-01-04T10:23:07Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2027-01-04T10:23:07Z"
      lastTransitionTime: "2027-01-04T10:23:07Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    daemonEndpoints:
      kubeletEndpoint:
        Port: 10250
    nodeInfo:
      architecture: amd64
      bootID: 3c2a31fc-312a-483c-b261-7c0b100d7581
      containerRuntimeVersion: containerd://2.1.0-k3s1
      kernelVersion: 6.18.44-fc-v5939
      kubeProxyVersion: ""
      kubeletVersion: v1.36.5+k3s1
      machineID: 3d1219c7c4c5404aaa1f6d2a48adfda4
      operatingSystem: linux
      osImage: K3s emulator
      systemUUID: 3d1219c7c4c5404aaa1f6d2a48adfda4
metadata: {}
