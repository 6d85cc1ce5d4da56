items:
- metadata:
    annotations:
      cluster.x-k8s.io/annotations-from-machine: ""
      cluster.x-k8s.io/cluster-name: example
      cluster.x-k8s.io/cluster-namespace: released
      cluster.x-k8s.io/labels-from-machine: ""
      cluster.x-k8s.io/machine: example-d5n5x
      cluster.x-k8s.io/owner-kind: KThreesControlPlane
      cluster.x-k8s.io/owner-name: example
      etcd.k3s.cattle.io/node-address: 10.213.0.4
      etcd.k3s.cattle.io/node-name: example-d5n5x-f84f7788
      k3s.io/node-args: '["server","--agent-token","********","--disable-cloud-controller","true","--kubelet-arg","provider-id=sandbox:///released/example-d5n5x","--server","https://10.213.250.33:6443","--service-cidr","10.96.0.0/12","--tls-san","10.213.250.33","--token","********"]'
      k3s.io/node-config-hash: 7GIV3BJBRSVPRLPA65VIBPVPZQWLUKGX4ITS4T76PSVSWOUJVF5Q====
      k3s.io/node-env: '{"K3S_EMULATOR_DEFECT":"","K3S_KUBE_APISERVER":"/var/lib/sandbox/bin/kube-apiserver","K3S_VERSION":"v1.36.3+k3s1"}'
      volumes.kubernetes.io/controller-managed-attach-detach: "true"
    creationTimestamp: "2027-01-02T09:13:13Z"
    finalizers:
    - wrangler.cattle.io/node
    - wrangler.cattle.io/managed-etcd-controller
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: example-d5n5x
      kubernetes.io/os: linux
      node-role.kubernetes.io/control-plane: "true"
      node-role.kubernetes.io/etcd: "true"
    name: example-d5n5x
    resourceVersion: "341"
    uid: 669ec9a8-3e57-4c9f-a33b-69a94e90849a
  spec:
    providerID: sandbox:///released/example-d5n5x
  status:
    addresses:
    - address: 10.213.0.4
      type: InternalIP
    - address: example-d5n5x
      type: Hostname
    allocatable:
      cpu: "2"
      memory: 24681184Ki
      pods: "110"
    capacity:
      cpu: "2"
      memory: 24681184Ki
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2027-01-02T09:13:15Z"
      lastTransitionTime: "2027-01-02T09:13:15Z"
      message: Node is a voting member of the etcd cluster
      reason: MemberNotLearner
      status: "True"
      type: EtcdIsVoter
    - lastHeartbeatTime: "2027-01-02T09:13:13Z"
      lastTransitionTime: "2027-01-02T09:13:13Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2027-01-02T09:13:13Z"
      lastTransitionTime: "2027-01-02T09:13:13Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2027-01-02T09:13:13Z"
      lastTransitionTime: "2027-01-02T09:13:13Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2027-01-02T09:13:13Z"
      lastTransitionTime: "2027-01-02T09:13:13Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    daemonEndpoints:
      kubeletEndpoint:
        Port: 10250
    nodeInfo:
      architecture: amd64
      bootID: 412c03a3-7ec7-466e-8f9a-4e12b3571bb4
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
      cluster.x-k8s.io/machine: example-mbcrh
      cluster.x-k8s.io/owner-kind: KThreesControlPlane
      cluster.x-k8s.io/owner-name: example
      etcd.k3s.cattle.io/node-address: 10.213.0.2
      etcd.k3s.cattle.io/node-name: example-mbcrh-676b4463
      k3s.io/node-args: '["server","--agent-token","********","--cluster-init","true","--disable-cloud-controller","true","--kubelet-arg","provider-id=sandbox:///released/example-mbcrh","--service-cidr","10.96.0.0/12","--tls-san","10.213.250.33","--token","********"]'
      k3s.io/node-config-hash: LCMHDNXA3JTCYPG2YYD4DAKGUU6SJFLJRRNRCMAL45NUPNGP7QXA====
      k3s.io/node-env: '{"K3S_EMULATOR_DEFECT":"","K3S_KUBE_APISERVER":"/var/lib/sandbox/bin/kube-apiserver","K3S_VERSION":"v1.36.3+k3s1"}'
      volumes.kubernetes.io/controller-managed-attach-detach: "true"
    creationTimestamp: "2027-01-02T09:12:29Z"
    finalizers:
    - wrangler.cattle.io/node
    - wrangler.cattle.io/managed-etcd-controller
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: example-mbcrh
      kubernetes.io/os: linux
      node-role.kubernetes.io/control-plane: "true"
      node-role.kubernetes.io/etcd: "true"
    name: example-mbcrh
    resourceVersion: "254"
    uid: 72377df5-b8c4-4cd7-94df-dc8b18afb786
  spec:
    providerID: sandbox:///released/example-mbcrh
  status:
    addresses:
    - address: 10.213.0.2
      type: InternalIP
    - address: example-mbcrh
      type: Hostname
    allocatable:
      cpu: "2"
      memory: 24681184Ki
      pods: "110"
    capacity:
      cpu: "2"
      memory: 24681184Ki
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2027-01-02T09:12:31Z"
      lastTransitionTime: "2027-01-02T09:12:31Z"
      message: Node is a voting member of the etcd cluster
      reason: MemberNotLearner
      status: "True"
      type: EtcdIsVoter
    - lastHeartbeatTime: "2027-01-02T09:12:29Z"
      lastTransitionTime: "2027-01-02T09:12:29Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2027-01-02T09:12:29Z"
      lastTransitionTime: "2027-01-02T09:12:29Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2027-01-02T09:12:29Z"
      lastTransitionTime: "2027-01-02T09:12:29Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2027-01-02T09:12:29Z"
      lastTransitionTime: "2027-01-02T09:12:29Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    daemonEndpoints:
      kubeletEndpoint:
        Port: 10250
    nodeInfo:
      architecture: amd64
      bootID: 412c03a3-7ec7-466e-8f9a-4e12b3571bb4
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
      cluster.x-k8s.io/machine: example-vwk98
      cluster.x-k8s.io/owner-kind: KThreesControlPlane
      cluster.x-k8s.io/owner-name: example
      etcd.k3s.cattle.io/node-address: 10.213.0.5
      etcd.k3s.cattle.io/node-name: example-vwk98-4144145c
      k3s.io/node-args: '["server","--agent-token","********","--disable-cloud-controller","true","--kubelet-arg","provider-id=sandbox:///released/example-vwk98","--server","https://10.213.250.33:6443","--service-cidr","10.96.0.0/12","--tls-san","10.213.250.33","--token","********"]'
      k3s.io/node-config-hash: GVJQDMQK2AHJ4VMSUDGR4ZDAQNOTZBHOF6HPTM6U7R65NEOBMN3A====
      k3s.io/node-env: '{"K3S_EMULATOR_DEFECT":"","K3S_KUBE_APISERVER":"/var/lib/sandbox/bin/kube-apiserver","K3S_VERSION":"v1.36.3+k3s1"}'
      volumes.kubernetes.io/controller-managed-attach-detach: "true"
    creationTimestamp: "2027-01-02T09:13:49Z"
    finalizers:
    - wrangler.cattle.io/managed-etcd-controller
    - wrangler.cattle.io/node
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: example-vwk98
      kubernetes.io/os: linux
      node-role.kubernetes.io/control-plane: "true"
      node-role.kubernetes.io/etcd: "true"
    name: example-vwk98
    resourceVersion: "447"
    uid: d0d43d66-4154-4c89-bf55-09cbb03ea3c8
  spec:
    providerID: sandbox:///released/example-vwk98
  status:
    addresses:
    - address: 10.213.0.5
      type: InternalIP
    - address: example-vwk98
      type: Hostname
    allocatable:
      cpu: "2"
      memory: 24681184Ki
      pods: "110"
    capacity:
      cpu: "2"
      memory: 24681184Ki
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2027-01-02T09:13:51Z"
      lastTransitionTime: "2027-01-02T09:13:51Z"
      message: Node is a voting member of the etcd cluster
      reason: MemberNotLearner
      status: "True"
      type: EtcdIsVoter
    - lastHeartbeatTime: "2027-01-02T09:13:49Z"
      lastTransitionTime: "2027-01-02T09:13:49Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2027-01-02T09:13:49Z"
      lastTransitionTime: "2027-01-02T09:13:49Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2027-01-02T09:13:49Z"
      lastTransitionTime: "2027-01-02T09:13:49Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2027-01-02T09:13:49Z"
      lastTransitionTime: "2027-01-02T09:13:49Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    daemonEndpoints:
      kubeletEndpoint:
        Port: 10250
    nodeInfo:
      architecture: amd64
      bootID: 412c03a3-7ec7-466e-8f9a-4e12b3571bb4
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
      cluster.x-k8s.io/machine: example-workers-qhf55-l54lp
      cluster.x-k8s.io/owner-kind: MachineSet
      cluster.x-k8s.io/owner-name: example-workers-qhf55
      k3s.io/node-args: '["agent","--kubelet-arg","provider-id=sandbox:///released/example-workers-qhf55-l54lp","--node-taint","node.cluster.x-k8s.io/uninitialized:NoSchedule","--server","https://10.213.250.33:6443","--token","********"]'
      k3s.io/node-config-hash: E4MO4PJD3FNCLPLGRO57GG4S7HMTGAEVFR5SG2E4P5YGVA52YOVQ====
      k3s.io/node-env: '{"K3S_EMULATOR_DEFECT":"","K3S_KUBE_APISERVER":"/var/lib/sandbox/bin/kube-apiserver","K3S_VERSION":"v1.36.3+k3s1"}'
      volumes.kubernetes.io/controller-managed-attach-detach: "true"
    creationTimestamp: "2027-01-02T09:12:36Z"
    finalizers:
    - wrangler.cattle.io/managed-etcd-controller
    - wrangler.cattle.io/node
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: example-workers-qhf55-l54lp
      kubernetes.io/os: linux
    name: example-workers-qhf55-l54lp
    resourceVersion: "253"
    uid: ff371b82-4eb7-41bc-9285-c7a7d0c1de90
  spec:
    providerID: sandbox:///released/example-workers-qhf55-l54lp
  status:
    addresses:
    - address: 10.213.0.3
      type: InternalIP
    - address: example-workers-qhf55-l54lp
      type: Hostname
    allocatable:
      cpu: "2"
      memory: 24681184Ki
      pods: "110"
    capacity:
      cpu: "2"
      memory: 24681184Ki
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2027-01-02T09:12:36Z"
      lastTransitionTime: "2027-01-02T09:12:36Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2027-01-02T09:12:36Z"
      lastTransitionTime: "2027-01-02T09:12:36Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2027-01-02T09:12:36Z"
      lastTransitionTime: "2027-01-02T09:12:36Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2027-01-02T09:12:36Z"
      lastTransitionTime: "2027-01-02T09:12:36Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    daemonEndpoints:
      kubeletEndpoint:
        Port: 10250
    nodeInfo:
      architecture: amd64
      bootID: 412c03a3-7ec7-466e-8f9a-4e12b3571bb4
      containerRuntimeVersion: containerd://2.1.0-k3s1
      kernelVersion: 7.3.0-fc-v793
      kubeProxyVersion: ""
      kubeletVersion: v1.36.3+k3s1
      machineID: 3d1219c7c4c5404aaa1f6d2a48adfda4
      operatingSystem: linux
      osImage: K3s emulator
      systemUUID: 3d1219c7c4c5404aaa1f6d2a48adfda4
metadata: {}
