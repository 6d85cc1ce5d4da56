items:
- metadata:
    annotations:
      cluster.x-k8s.io/annotations-from-machine: ""
      cluster.x-k8s.io/cluster-name: example
      cluster.x-k8s.io/cluster-namespace: released
      cluster.x-k8s.io/labels-from-machine: ""
      cluster.x-k8s.io/machine: example-9q8ln
      cluster.x-k8s.io/owner-kind: KThreesControlPlane
      cluster.x-k8s.io/owner-name: example
      etcd.k3s.cattle.io/node-address: 10.213.0.4
      etcd.k3s.cattle.io/node-name: example-9q8ln-559ace80
      k3s.io/node-args: '["server","--agent-token","********","--disable-cloud-controller","true","--kubelet-arg","provider-id=sandbox:///released/example-9q8ln","--server","https://10.213.255.33:6443","--tls-san","10.213.255.33","--token","********"]'
      k3s.io/node-config-hash: VEKVGWVO2U2WYTTVEO4ZGYRN4E5T7LLDR2MDL7F4DRS4PT74AH6Q====
      k3s.io/node-env: '{"K3S_KUBE_APISERVER":"/var/lib/sandbox/bin/kube-apiserver","K3S_VERSION":"v1.36.3+k3s1"}'
      volumes.kubernetes.io/controller-managed-attach-detach: "true"
    creationTimestamp: "2026-12-26T03:11:31Z"
    finalizers:
    - wrangler.cattle.io/managed-etcd-controller
    - wrangler.cattle.io/node
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: example-9q8ln
      kubernetes.io/os: linux
      node-role.kubernetes.io/control-plane: "true"
      node-role.kubernetes.io/etcd: "true"
    name: example-9q8ln
    resourceVersion: "316"
    uid: 4ada533b-fd8f-4b76-ad4c-c86ef21637b7
  spec:
    providerID: sandbox:///released/example-9q8ln
  status:
    addresses:
    - address: 10.213.0.4
      type: InternalIP
    - address: example-9q8ln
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
    - lastHeartbeatTime: "2026-12-26T03:11:31Z"
      lastTransitionTime: "2026-12-26T03:11:31Z"
      message: Node is a voting member of the etcd cluster
      reason: MemberNotLearner
      status: "True"
      type: EtcdIsVoter
    - lastHeartbeatTime: "2026-12-26T03:11:31Z"
      lastTransitionTime: "2026-12-26T03:11:31Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2026-12-26T03:11:31Z"
      lastTransitionTime: "2026-12-26T03:11:31Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2026-12-26T03:11:31Z"
      lastTransitionTime: "2026-12-26T03:11:31Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2026-12-26T03:11:31Z"
      lastTransitionTime: "2026-12-26T03:11:31Z"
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
      cluster.x-k8s.io/machine: example-ktlqf
      cluster.x-k8s.io/owner-kind: KThreesControlPlane
      cluster.x-k8s.io/owner-name: example
      etcd.k3s.cattle.io/node-address: 10.213.0.2
      etcd.k3s.cattle.io/node-name: example-ktlqf-a0774a06
      k3s.io/node-args: '["server","--agent-token","********","--cluster-init","true","--disable-cloud-controller","true","--kubelet-arg","provider-id=sandbox:///released/example-ktlqf","--tls-san","10.213.255.33","--token","********"]'
      k3s.io/node-config-hash: ADKFNO2WZHYRRBIQDMC2Q5LODF76YP2XHSJCGDUTRZDH7RSUWTAA====
      k3s.io/node-env: '{"K3S_KUBE_APISERVER":"/var/lib/sandbox/bin/kube-apiserver","K3S_VERSION":"v1.36.3+k3s1"}'
      volumes.kubernetes.io/controller-managed-attach-detach: "true"
    creationTimestamp: "2026-12-26T03:10:54Z"
    finalizers:
    - wrangler.cattle.io/managed-etcd-controller
    - wrangler.cattle.io/node
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: example-ktlqf
      kubernetes.io/os: linux
      node-role.kubernetes.io/control-plane: "true"
      node-role.kubernetes.io/etcd: "true"
    name: example-ktlqf
    resourceVersion: "243"
    uid: 84def253-caea-4b4c-a9ac-88720b999d29
  spec:
    providerID: sandbox:///released/example-ktlqf
  status:
    addresses:
    - address: 10.213.0.2
      type: InternalIP
    - address: example-ktlqf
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
    - lastHeartbeatTime: "2026-12-26T03:10:55Z"
      lastTransitionTime: "2026-12-26T03:10:55Z"
      message: Node is a voting member of the etcd cluster
      reason: MemberNotLearner
      status: "True"
      type: EtcdIsVoter
    - lastHeartbeatTime: "2026-12-26T03:10:54Z"
      lastTransitionTime: "2026-12-26T03:10:54Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2026-12-26T03:10:54Z"
      lastTransitionTime: "2026-12-26T03:10:54Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2026-12-26T03:10:54Z"
      lastTransitionTime: "2026-12-26T03:10:54Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2026-12-26T03:10:54Z"
      lastTransitionTime: "2026-12-26T03:10:54Z"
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
      cluster.x-k8s.io/machine: example-sfgf7
      cluster.x-k8s.io/owner-kind: KThreesControlPlane
      cluster.x-k8s.io/owner-name: example
      etcd.k3s.cattle.io/node-address: 10.213.0.5
      etcd.k3s.cattle.io/node-name: example-sfgf7-c540ef91
      k3s.io/node-args: '["server","--agent-token","********","--disable-cloud-controller","true","--kubelet-arg","provider-id=sandbox:///released/example-sfgf7","--server","https://10.213.255.33:6443","--tls-san","10.213.255.33","--token","********"]'
      k3s.io/node-config-hash: LPLWIB2DW6WB6PKN3IIXD3R4K5UVPB337MBBFI2EWYFTWSRFJHDA====
      k3s.io/node-env: '{"K3S_KUBE_APISERVER":"/var/lib/sandbox/bin/kube-apiserver","K3S_VERSION":"v1.36.3+k3s1"}'
      volumes.kubernetes.io/controller-managed-attach-detach: "true"
    creationTimestamp: "2026-12-26T03:11:48Z"
    finalizers:
    - wrangler.cattle.io/managed-etcd-controller
    - wrangler.cattle.io/node
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: example-sfgf7
      kubernetes.io/os: linux
      node-role.kubernetes.io/control-plane: "true"
      node-role.kubernetes.io/etcd: "true"
    name: example-sfgf7
    resourceVersion: "381"
    uid: 771a6a7f-b6b0-4931-a7a8-66de670121e5
  spec:
    providerID: sandbox:///released/example-sfgf7
  status:
    addresses:
    - address: 10.213.0.5
      type: InternalIP
    - address: example-sfgf7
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
    - lastHeartbeatTime: "2026-12-26T03:11:49Z"
      lastTransitionTime: "2026-12-26T03:11:49Z"
      message: Node is a voting member of the etcd cluster
      reason: MemberNotLearner
      status: "True"
      type: EtcdIsVoter
    - lastHeartbeatTime: "2026-12-26T03:11:48Z"
      lastTransitionTime: "2026-12-26T03:11:48Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2026-12-26T03:11:48Z"
      lastTransitionTime: "2026-12-26T03:11:48Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2026-12-26T03:11:48Z"
      lastTransitionTime: "2026-12-26T03:11:48Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2026-12-26T03:11:48Z"
      lastTransitionTime: "2026-12-26T03:11:48Z"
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
      cluster.x-k8s.io/machine: example-workers-cr8n9-9t7pg
      cluster.x-k8s.io/owner-kind: MachineSet
      cluster.x-k8s.io/owner-name: example-workers-cr8n9
      k3s.io/node-args: '["agent","--kubelet-arg","provider-id=sandbox:///released/example-workers-cr8n9-9t7pg","--node-taint","node.cluster.x-k8s.io/uninitialized:NoSchedule","--server","https://10.213.255.33:6443","--token","********"]'
      k3s.io/node-config-hash: A76UZSAFJWPKHN3AJBFFQ6ODRMMRGWPKY4SWY65BN2UAWMS3YSQQ====
      k3s.io/node-env: '{"K3S_KUBE_APISERVER":"/var/lib/sandbox/bin/kube-apiserver","K3S_VERSION":"v1.36.3+k3s1"}'
      volumes.kubernetes.io/controller-managed-attach-detach: "true"
    creationTimestamp: "2026-12-26T03:10:58Z"
    finalizers:
    - wrangler.cattle.io/managed-etcd-controller
    - wrangler.cattle.io/node
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: example-workers-cr8n9-9t7pg
      kubernetes.io/os: linux
    name: example-workers-cr8n9-9t7pg
    resourceVersion: "244"
    uid: 125681e0-693c-4774-ab3e-df22a78e033c
  spec:
    providerID: sandbox:///released/example-workers-cr8n9-9t7pg
  status:
    addresses:
    - address: 10.213.0.3
      type: InternalIP
    - address: example-workers-cr8n9-9t7pg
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
    - lastHeartbeatTime: "2026-12-26T03:10:58Z"
      lastTransitionTime: "2026-12-26T03:10:58Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2026-12-26T03:10:58Z"
      lastTransitionTime: "2026-12-26T03:10:58Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2026-12-26T03:10:58Z"
      lastTransitionTime: "2026-12-26T03:10:58Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2026-12-26T03:10:58Z"
      lastTransitionTime: "2026-12-26T03:10:58Z"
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
