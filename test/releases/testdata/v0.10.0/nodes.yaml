items:
- metadata:
    annotations:
      cluster.x-k8s.io/annotations-from-machine: ""
      cluster.x-k8s.io/cluster-name: example
      cluster.x-k8s.io/cluster-namespace: released
      cluster.x-k8s.io/labels-from-machine: ""
      cluster.x-k8s.io/machine: example-5mr4h
      cluster.x-k8s.io/owner-kind: KThreesControlPlane
      cluster.x-k8s.io/owner-name: example
      etcd.k3s.cattle.io/node-address: 10.213.0.4
      etcd.k3s.cattle.io/node-name: example-5mr4h-50373696
      k3s.io/node-args: '["server","--agent-token","********","--disable-cloud-controller","true","--kubelet-arg","provider-id=sandbox:///released/example-5mr4h","--server","https://10.213.250.33:6443","--service-cidr","10.96.0.0/12","--tls-san","10.213.250.33","--token","********"]'
      k3s.io/node-config-hash: CVP56JZWEOAVVFKW6OEFTGZVJN2VII2GL5PHLZMPCVCXYWWYOH5Q====
      k3s.io/node-env: '{"K3S_EMULATOR_DEFECT":"","K3S_KUBE_APISERVER":"/var/lib/sandbox/bin/kube-apiserver","K3S_VERSION":"v1.36.5+k3s1"}'
      volumes.kubernetes.io/controller-managed-attach-detach: "true"
    creationTimestamp: "2027-01-09T15:55:11Z"
    finalizers:
    - wrangler.cattle.io/node
    - wrangler.cattle.io/managed-etcd-controller
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: example-5mr4h
      kubernetes.io/os: linux
      node-role.kubernetes.io/control-plane: "true"
      node-role.kubernetes.io/etcd: "true"
    name: example-5mr4h
    resourceVersion: "324"
    uid: a2fdb092-e810-4e8d-bac0-d965aa8df041
  spec:
    providerID: sandbox:///released/example-5mr4h
  status:
    addresses:
    - address: 10.213.0.4
      type: InternalIP
    - address: example-5mr4h
      type: Hostname
    allocatable:
      cpu: "2"
      memory: 24680140Ki
      pods: "110"
    capacity:
      cpu: "2"
      memory: 24680140Ki
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2027-01-09T15:55:12Z"
      lastTransitionTime: "2027-01-09T15:55:12Z"
      message: Node is a voting member of the etcd cluster
      reason: MemberNotLearner
      status: "True"
      type: EtcdIsVoter
    - lastHeartbeatTime: "2027-01-09T15:55:11Z"
      lastTransitionTime: "2027-01-09T15:55:11Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2027-01-09T15:55:11Z"
      lastTransitionTime: "2027-01-09T15:55:11Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2027-01-09T15:55:11Z"
      lastTransitionTime: "2027-01-09T15:55:11Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2027-01-09T15:55:11Z"
      lastTransitionTime: "2027-01-09T15:55:11Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    daemonEndpoints:
      kubeletEndpoint:
        Port: 10250
    nodeInfo:
      architecture: amd64
      bootID: 01628f71-2024-428c-91f6-0db4c95a0d6e
      containerRuntimeVersion: containerd://2.1.0-k3s1
      kernelVersion: 7.3.0-fc-v892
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
      cluster.x-k8s.io/machine: example-hqfbr
      cluster.x-k8s.io/owner-kind: KThreesControlPlane
      cluster.x-k8s.io/owner-name: example
      etcd.k3s.cattle.io/node-address: 10.213.0.5
      etcd.k3s.cattle.io/node-name: example-hqfbr-f5b9b950
      k3s.io/node-args: '["server","--agent-token","********","--disable-cloud-controller","true","--kubelet-arg","provider-id=sandbox:///released/example-hqfbr","--server","https://10.213.250.33:6443","--service-cidr","10.96.0.0/12","--tls-san","10.213.250.33","--token","********"]'
      k3s.io/node-config-hash: G2OJ3UNKI3EJTNLL3KASGARIZ6IWGRGSHHUXUN2NZI6CAGQLZHTA====
      k3s.io/node-env: '{"K3S_EMULATOR_DEFECT":"","K3S_KUBE_APISERVER":"/var/lib/sandbox/bin/kube-apiserver","K3S_VERSION":"v1.36.5+k3s1"}'
      volumes.kubernetes.io/controller-managed-attach-detach: "true"
    creationTimestamp: "2027-01-09T15:55:45Z"
    finalizers:
    - wrangler.cattle.io/managed-etcd-controller
    - wrangler.cattle.io/node
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: example-hqfbr
      kubernetes.io/os: linux
      node-role.kubernetes.io/control-plane: "true"
      node-role.kubernetes.io/etcd: "true"
    name: example-hqfbr
    resourceVersion: "409"
    uid: 618ce619-8255-41d3-bfae-989e98734e97
  spec:
    providerID: sandbox:///released/example-hqfbr
  status:
    addresses:
    - address: 10.213.0.5
      type: InternalIP
    - address: example-hqfbr
      type: Hostname
    allocatable:
      cpu: "2"
      memory: 24680140Ki
      pods: "110"
    capacity:
      cpu: "2"
      memory: 24680140Ki
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2027-01-09T15:55:46Z"
      lastTransitionTime: "2027-01-09T15:55:46Z"
      message: Node is a voting member of the etcd cluster
      reason: MemberNotLearner
      status: "True"
      type: EtcdIsVoter
    - lastHeartbeatTime: "2027-01-09T15:55:45Z"
      lastTransitionTime: "2027-01-09T15:55:45Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2027-01-09T15:55:45Z"
      lastTransitionTime: "2027-01-09T15:55:45Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2027-01-09T15:55:45Z"
      lastTransitionTime: "2027-01-09T15:55:45Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2027-01-09T15:55:45Z"
      lastTransitionTime: "2027-01-09T15:55:45Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    daemonEndpoints:
      kubeletEndpoint:
        Port: 10250
    nodeInfo:
      architecture: amd64
      bootID: 01628f71-2024-428c-91f6-0db4c95a0d6e
      containerRuntimeVersion: containerd://2.1.0-k3s1
      kernelVersion: 7.3.0-fc-v892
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
      cluster.x-k8s.io/machine: example-wjrzx
      cluster.x-k8s.io/owner-kind: KThreesControlPlane
      cluster.x-k8s.io/owner-name: example
      etcd.k3s.cattle.io/node-address: 10.213.0.2
      etcd.k3s.cattle.io/node-name: example-wjrzx-dcfd6682
      k3s.io/node-args: '["server","--agent-token","********","--cluster-init","true","--disable-cloud-controller","true","--kubelet-arg","provider-id=sandbox:///released/example-wjrzx","--service-cidr","10.96.0.0/12","--tls-san","10.213.250.33","--token","********"]'
      k3s.io/node-config-hash: 2EMTJOOE4AAHCHWQFQV4GW7KWUSEL66GSI4ELSDQBK3O7NSFKNHA====
      k3s.io/node-env: '{"K3S_EMULATOR_DEFECT":"","K3S_KUBE_APISERVER":"/var/lib/sandbox/bin/kube-apiserver","K3S_VERSION":"v1.36.5+k3s1"}'
      volumes.kubernetes.io/controller-managed-attach-detach: "true"
    creationTimestamp: "2027-01-09T15:54:32Z"
    finalizers:
    - wrangler.cattle.io/managed-etcd-controller
    - wrangler.cattle.io/node
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: example-wjrzx
      kubernetes.io/os: linux
      node-role.kubernetes.io/control-plane: "true"
      node-role.kubernetes.io/etcd: "true"
    name: example-wjrzx
    resourceVersion: "240"
    uid: 893167c7-6300-456a-b099-62e2ed97b36c
  spec:
    providerID: sandbox:///released/example-wjrzx
  status:
    addresses:
    - address: 10.213.0.2
      type: InternalIP
    - address: example-wjrzx
      type: Hostname
    allocatable:
      cpu: "2"
      memory: 24680140Ki
      pods: "110"
    capacity:
      cpu: "2"
      memory: 24680140Ki
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2027-01-09T15:54:34Z"
      lastTransitionTime: "2027-01-09T15:54:34Z"
      message: Node is a voting member of the etcd cluster
      reason: MemberNotLearner
      status: "True"
      type: EtcdIsVoter
    - lastHeartbeatTime: "2027-01-09T15:54:32Z"
      lastTransitionTime: "2027-01-09T15:54:32Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2027-01-09T15:54:32Z"
      lastTransitionTime: "2027-01-09T15:54:32Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2027-01-09T15:54:32Z"
      lastTransitionTime: "2027-01-09T15:54:32Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2027-01-09T15:54:32Z"
      lastTransitionTime: "2027-01-09T15:54:32Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    daemonEndpoints:
      kubeletEndpoint:
        Port: 10250
    nodeInfo:
      architecture: amd64
      bootID: 01628f71-2024-428c-91f6-0db4c95a0d6e
      containerRuntimeVersion: containerd://2.1.0-k3s1
      kernelVersion: 7.3.0-fc-v892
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
      cluster.x-k8s.io/machine: example-workers-qtf2g-lxpvr
      cluster.x-k8s.io/owner-kind: MachineSet
      cluster.x-k8s.io/owner-name: example-workers-qtf2g
      k3s.io/node-args: '["agent","--kubelet-arg","provider-id=sandbox:///released/example-workers-qtf2g-lxpvr","--node-taint","node.cluster.x-k8s.io/uninitialized:NoSchedule","--server","https://10.213.250.33:6443","--token","********"]'
      k3s.io/node-config-hash: HKDMN6RTBQBNVECRAV5JIQE3CL3ADSHPJESJ3DXVCKNNVZ7ZTJ7A====
      k3s.io/node-env: '{"K3S_EMULATOR_DEFECT":"","K3S_KUBE_APISERVER":"/var/lib/sandbox/bin/kube-apiserver","K3S_VERSION":"v1.36.5+k3s1"}'
      volumes.kubernetes.io/controller-managed-attach-detach: "true"
    creationTimestamp: "2027-01-09T15:54:41Z"
    finalizers:
    - wrangler.cattle.io/managed-etcd-controller
    - wrangler.cattle.io/node
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: example-workers-qtf2g-lxpvr
      kubernetes.io/os: linux
    name: example-workers-qtf2g-lxpvr
    resourceVersion: "249"
    uid: 0320c94f-976b-4adf-8d0b-a6ea247c2ca9
  spec:
    providerID: sandbox:///released/example-workers-qtf2g-lxpvr
  status:
    addresses:
    - address: 10.213.0.3
      type: InternalIP
    - address: example-workers-qtf2g-lxpvr
      type: Hostname
    allocatable:
      cpu: "2"
      memory: 24680140Ki
      pods: "110"
    capacity:
      cpu: "2"
      memory: 24680140Ki
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2027-01-09T15:54:41Z"
      lastTransitionTime: "2027-01-09T15:54:41Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2027-01-09T15:54:41Z"
      lastTransitionTime: "2027-01-09T15:54:41Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2027-01-09T15:54:41Z"
      lastTransitionTime: "2027-01-09T15:54:41Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2027-01-09T15:54:41Z"
      lastTransitionTime: "2027-01-09T15:54:41Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    daemonEndpoints:
      kubeletEndpoint:
        Port: 10250
    nodeInfo:
      architecture: amd64
      bootID: 01628f71-2024-428c-91f6-0db4c95a0d6e
      containerRuntimeVersion: containerd://2.1.0-k3s1
      kernelVersion: 7.3.0-fc-v892
      kubeProxyVersion: ""
      kubeletVersion: v1.36.5+k3s1
      machineID: 3d1219c7c4c5404aaa1f6d2a48adfda4
      operatingSystem: linux
      osImage: K3s emulator
      systemUUID: 3d1219c7c4c5404aaa1f6d2a48adfda4
metadata: {}
