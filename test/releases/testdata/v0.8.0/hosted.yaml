apiVersion: v1
items:
- apiVersion: cluster.x-k8s.io/v1beta2
  kind: Cluster
  metadata:
    creationTimestamp: "2027-01-02T09:15:43Z"
    finalizers:
    - cluster.cluster.x-k8s.io
    generation: 2
    managedFields:
    - apiVersion: cluster.x-k8s.io/v1beta2
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:clusterNetwork:
            .: {}
            f:services:
              .: {}
              f:cidrBlocks: {}
          f:controlPlaneRef:
            .: {}
            f:apiGroup: {}
            f:kind: {}
            f:name: {}
          f:infrastructureRef:
            .: {}
            f:apiGroup: {}
            f:kind: {}
            f:name: {}
      manager: e2e.test
      operation: Update
      time: "2027-01-02T09:15:43Z"
    - apiVersion: cluster.x-k8s.io/v1beta2
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:finalizers:
            .: {}
            v:"cluster.cluster.x-k8s.io": {}
        f:spec:
          f:controlPlaneEndpoint:
            .: {}
            f:host: {}
            f:port: {}
      manager: cluster-api-core
      operation: Update
      time: "2027-01-02T09:16:07Z"
    - apiVersion: cluster.x-k8s.io/v1beta2
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          .: {}
          f:conditions:
            .: {}
            k:{"type":"Available"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"ControlPlaneAvailable"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"ControlPlaneInitialized"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"ControlPlaneMachinesReady"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"ControlPlaneMachinesUpToDate"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Deleting"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"InfrastructureReady"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Paused"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Remediating"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"RemoteConnectionProbe"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"RollingOut"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"ScalingDown"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"ScalingUp"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"WorkerMachinesReady"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"WorkerMachinesUpToDate"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"WorkersAvailable"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:controlPlane:
            .: {}
            f:availableReplicas: {}
            f:desiredReplicas: {}
            f:readyReplicas: {}
            f:replicas: {}
            f:upToDateReplicas: {}
            f:versions: {}
          f:deprecated:
            .: {}
            f:v1beta1:
              .: {}
              f:conditions: {}
          f:initialization:
            .: {}
            f:controlPlaneInitialized: {}
            f:infrastructureProvisioned: {}
          f:observedGeneration: {}
          f:phase: {}
          f:workers:
            .: {}
            f:availableReplicas: {}
            f:desiredReplicas: {}
            f:readyReplicas: {}
            f:replicas: {}
            f:upToDateReplicas: {}
      manager: cluster-api-core
      operation: Update
      subresource: status
      time: "2027-01-02T09:16:09Z"
    name: servers
    namespace: e2e-servers
    resourceVersion: "798"
    uid: a335d1e3-3244-4aac-90f8-16eed4d193ce
  spec:
    clusterNetwork:
      services:
        cidrBlocks:
        - 10.96.0.0/12
    controlPlaneEndpoint:
      host: 10.213.193.1
      port: 6443
    controlPlaneRef:
      apiGroup: controlplane.cluster.x-k8s.io
      kind: KThreesHostedControlPlane
      name: servers
    infrastructureRef:
      apiGroup: infrastructure.cluster.x-k8s.io
      kind: SandboxCluster
      name: servers
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T09:16:09Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: Available
    - lastTransitionTime: "2027-01-02T09:16:09Z"
      message: ""
      observedGeneration: 2
      reason: ProbeSucceeded
      status: "True"
      type: RemoteConnectionProbe
    - lastTransitionTime: "2027-01-02T09:16:07Z"
      message: ""
      observedGeneration: 2
      reason: Ready
      status: "True"
      type: InfrastructureReady
    - lastTransitionTime: "2027-01-02T09:16:07Z"
      message: ""
      observedGeneration: 1
      reason: Initialized
      status: "True"
      type: ControlPlaneInitialized
    - lastTransitionTime: "2027-01-02T09:16:06Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: ControlPlaneAvailable
    - lastTransitionTime: "2027-01-02T09:15:49Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: WorkersAvailable
    - lastTransitionTime: "2027-01-02T09:15:46Z"
      message: ""
      observedGeneration: 2
      reason: NotRollingOut
      status: "False"
      type: RollingOut
    - lastTransitionTime: "2027-01-02T09:15:46Z"
      message: ""
      observedGeneration: 2
      reason: NotRemediating
      status: "False"
      type: Remediating
    - lastTransitionTime: "2027-01-02T09:15:46Z"
      message: ""
      observedGeneration: 2
      reason: NotScalingDown
      status: "False"
      type: ScalingDown
    - lastTransitionTime: "2027-01-02T09:16:00Z"
      message: ""
      observedGeneration: 2
      reason: NotScalingUp
      status: "False"
      type: ScalingUp
    - lastTransitionTime: "2027-01-02T09:15:46Z"
      message: ""
      observedGeneration: 2
      reason: NoReplicas
      status: "True"
      type: ControlPlaneMachinesReady
    - lastTransitionTime: "2027-01-02T09:15:46Z"
      message: ""
      observedGeneration: 2
      reason: NoReplicas
      status: "True"
      type: WorkerMachinesReady
    - lastTransitionTime: "2027-01-02T09:15:46Z"
      message: ""
      observedGeneration: 2
      reason: NoReplicas
      status: "True"
      type: ControlPlaneMachinesUpToDate
    - lastTransitionTime: "2027-01-02T09:15:46Z"
      message: ""
      observedGeneration: 2
      reason: NoReplicas
      status: "True"
      type: WorkerMachinesUpToDate
    - lastTransitionTime: "2027-01-02T09:15:44Z"
      message: ""
      observedGeneration: 2
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-02T09:15:46Z"
      message: ""
      observedGeneration: 2
      reason: NotDeleting
      status: "False"
      type: Deleting
    controlPlane:
      availableReplicas: 1
      desiredReplicas: 1
      readyReplicas: 1
      replicas: 1
      upToDateReplicas: 1
      versions:
      - replicas: 1
        version: v1.36.3+k3s1
    deprecated:
      v1beta1:
        conditions:
        - lastTransitionTime: "2027-01-02T09:16:07Z"
          status: "True"
          type: Ready
        - lastTransitionTime: "2027-01-02T09:16:07Z"
          status: "True"
          type: ControlPlaneInitialized
        - lastTransitionTime: "2027-01-02T09:16:07Z"
          status: "True"
          type: ControlPlaneReady
        - lastTransitionTime: "2027-01-02T09:16:07Z"
          status: "True"
          type: InfrastructureReady
    initialization:
      controlPlaneInitialized: true
      infrastructureProvisioned: true
    observedGeneration: 2
    phase: Provisioned
    workers:
      availableReplicas: 0
      desiredReplicas: 0
      readyReplicas: 0
      replicas: 0
      upToDateReplicas: 0
- apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
  kind: SandboxCluster
  metadata:
    annotations:
      cluster.x-k8s.io/managed-by: capk3s
    creationTimestamp: "2027-01-02T09:15:43Z"
    generation: 2
    labels:
      cluster.x-k8s.io/cluster-name: servers
    managedFields:
    - apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:cluster.x-k8s.io/managed-by: {}
      manager: e2e.test
      operation: Update
      time: "2027-01-02T09:15:43Z"
    - apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            .: {}
            f:cluster.x-k8s.io/cluster-name: {}
          f:ownerReferences:
            .: {}
            k:{"uid":"a335d1e3-3244-4aac-90f8-16eed4d193ce"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2027-01-02T09:15:45Z"
    - apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:controlPlaneEndpoint:
            .: {}
            f:host: {}
            f:port: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-02T09:16:06Z"
    - apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          .: {}
          f:initialization:
            .: {}
            f:provisioned: {}
      manager: capk3s-manager
      operation: Update
      subresource: status
      time: "2027-01-02T09:16:06Z"
    name: servers
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      name: servers
      uid: a335d1e3-3244-4aac-90f8-16eed4d193ce
    resourceVersion: "784"
    uid: 45ef9583-596c-47d1-b3fc-741dae3deedc
  spec:
    controlPlaneEndpoint:
      host: 10.213.193.1
      port: 6443
  status:
    initialization:
      provisioned: true
- apiVersion: controlplane.cluster.x-k8s.io/v1beta4
  kind: KThreesHostedControlPlane
  metadata:
    annotations:
      clusterctl.cluster.x-k8s.io/block-move: A move does not copy the volume or keep
        the addresses. Read https://github.com/capk3s/capk3s/blob/main/docs/hosted.md#move
        before you set the annotation controlplane.cluster.x-k8s.io/k3s-allow-move=true
      controlplane.cluster.x-k8s.io/k3s-initialized: '{"time":"2027-01-02T09:15:46Z","served":true,"clusterUID":"f7dcdf57-5d66-4aa4-a341-f299f55aea32","network":{"serviceCidr":["10.96.0.0/12"]},"certificates":{"ca":"9e7fef596b8d6dab4b23fbe79fc2fb233073bbbe28b77686a921db7f8d14cffc","ca-hash":"7dba722a55749602ec2cce1ad69317271e3868802ffde814c9b97e205329d410","cca":"978e636407035edf269c2a4fe3879641c4ab2b84264917e807fb036d0b646262","etcd":"72749d50ff2e5a1a61220e4aac6f02b75648e5ab98c36d710a48e21f34568c64","etcd-peer":"71778fed333b5f66d84765e728bc11eadf33e09e685bd8c03f4e84caeb3699a0","proxy":"8127de2db54de096f5340f7c1266aff5ba439d440e41a42fcb6a51ec7009e26a","root":"b90ecd19c15d6b75487a3251e64294d5a556f9d3efa217c8fbf1ea5980aa0337","sa":"0fbc51df44ade5b213d0515fd69442bc6d2eb3abbd0e5bdc28c827fa21472df4"}}'
      controlplane.cluster.x-k8s.io/k3s-records-revision: "1798881366"
    creationTimestamp: "2027-01-02T09:15:43Z"
    finalizers:
    - kthrees.controlplane.cluster.x-k8s.io
    generation: 2
    labels:
      cluster.x-k8s.io/cluster-name: servers
    managedFields:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          .: {}
          f:replicas: {}
          f:version: {}
      manager: e2e.test
      operation: Update
      time: "2027-01-02T09:15:43Z"
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            .: {}
            f:cluster.x-k8s.io/cluster-name: {}
          f:ownerReferences:
            .: {}
            k:{"uid":"a335d1e3-3244-4aac-90f8-16eed4d193ce"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2027-01-02T09:15:45Z"
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:clusterctl.cluster.x-k8s.io/block-move: {}
            f:controlplane.cluster.x-k8s.io/k3s-initialized: {}
            f:controlplane.cluster.x-k8s.io/k3s-records-revision: {}
          f:finalizers:
            .: {}
            v:"kthrees.controlplane.cluster.x-k8s.io": {}
        f:spec:
          f:controlPlaneEndpoint:
            .: {}
            f:host: {}
            f:port: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-02T09:16:06Z"
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          .: {}
          f:availableReplicas: {}
          f:conditions:
            .: {}
            k:{"type":"Available"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"CertificatesAvailable"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"CertificatesIsolated"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Deleting"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Initialized"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Paused"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"ResourcesReady"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"RollingOut"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"ScalingDown"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"ScalingUp"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"SpecValid"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"TokenAvailable"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:externalManagedControlPlane: {}
          f:inheritedNetwork:
            .: {}
            f:serviceCidr: {}
          f:initialization:
            .: {}
            f:controlPlaneInitialized: {}
          f:observedGeneration: {}
          f:readyReplicas: {}
          f:replicas: {}
          f:selector: {}
          f:upToDateReplicas: {}
          f:version: {}
          f:versions:
            .: {}
            k:{"version":"v1.36.3+k3s1"}:
              .: {}
              f:replicas: {}
              f:version: {}
      manager: capk3s-manager
      operation: Update
      subresource: status
      time: "2027-01-02T09:16:06Z"
    name: servers
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      name: servers
      uid: a335d1e3-3244-4aac-90f8-16eed4d193ce
    resourceVersion: "786"
    uid: b470ec80-f536-46d3-9421-88acbe70eedc
  spec:
    controlPlaneEndpoint:
      host: 10.213.193.1
      port: 6443
    replicas: 1
    version: v1.36.3+k3s1
  status:
    availableReplicas: 1
    conditions:
    - lastTransitionTime: "2027-01-02T09:16:06Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: Available
    - lastTransitionTime: "2027-01-02T09:15:47Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: CertificatesAvailable
    - lastTransitionTime: "2027-01-02T09:16:06Z"
      message: ""
      observedGeneration: 2
      reason: Initialized
      status: "True"
      type: Initialized
    - lastTransitionTime: "2027-01-02T09:15:56Z"
      message: ""
      observedGeneration: 2
      reason: NotRollingOut
      status: "False"
      type: RollingOut
    - lastTransitionTime: "2027-01-02T09:15:47Z"
      message: ""
      observedGeneration: 2
      reason: NotScalingDown
      status: "False"
      type: ScalingDown
    - lastTransitionTime: "2027-01-02T09:15:59Z"
      message: ""
      observedGeneration: 2
      reason: NotScalingUp
      status: "False"
      type: ScalingUp
    - lastTransitionTime: "2027-01-02T09:15:47Z"
      message: ""
      observedGeneration: 2
      reason: Isolated
      status: "True"
      type: CertificatesIsolated
    - lastTransitionTime: "2027-01-02T09:15:48Z"
      message: ""
      observedGeneration: 2
      reason: Ready
      status: "True"
      type: ResourcesReady
    - lastTransitionTime: "2027-01-02T09:15:47Z"
      message: ""
      observedGeneration: 2
      reason: Valid
      status: "True"
      type: SpecValid
    - lastTransitionTime: "2027-01-02T09:15:47Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: TokenAvailable
    - lastTransitionTime: "2027-01-02T09:15:46Z"
      message: ""
      observedGeneration: 2
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-02T09:15:47Z"
      message: ""
      observedGeneration: 2
      reason: NotDeleting
      status: "False"
      type: Deleting
    externalManagedControlPlane: true
    inheritedNetwork:
      serviceCidr:
      - 10.96.0.0/12
    initialization:
      controlPlaneInitialized: true
    observedGeneration: 2
    readyReplicas: 1
    replicas: 1
    selector: cluster.x-k8s.io/cluster-name=servers,controlplane.cluster.x-k8s.io/k3s-hosted=servers
    upToDateReplicas: 1
    version: v1.36.3+k3s1
    versions:
    - replicas: 1
      version: v1.36.3+k3s1
- apiVersion: v1
  data:
    tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJwakNDQVV1Z0F3SUJBZ0lRZlc4UjZzSjdGWkxVMDNPOTFqV2ZOVEFLQmdncWhrak9QUVFEQWpBaE1SOHcKSFFZRFZRUUREQlpyTTNNdGNtOXZkQzFqWVVBeE56azRPRGd4TXpRMk1CNFhEVEkzTURFd01qQTVNVEEwTmxvWApEVE0yTVRJek1EQTVNVFUwTmxvd0l6RWhNQjhHQTFVRUF3d1lhek56TFhObGNuWmxjaTFqWVVBeE56azRPRGd4Ck16UTJNRmt3RXdZSEtvWkl6ajBDQVFZSUtvWkl6ajBEQVFjRFFnQUVweXVpTWwrcWRpTlVUS091UWN5TEVyVnEKSmoxZHVDTE1uNTIrdm5OVFp5UU9UZ1FlWkZMc0JYbUdnYWtOOFJkVEtEcXk2Tmp3TVpMbUtBOTliRFlEWjZOagpNR0V3RGdZRFZSMFBBUUgvQkFRREFnR0dNQThHQTFVZEV3RUIvd1FGTUFNQkFmOHdIUVlEVlIwT0JCWUVGRmpsCjJzZktZMG90WnBLNVV0bk16WVV1Zlc5Vk1COEdBMVVkSXdRWU1CYUFGT0p0R2pkbE03UXU3b1l1R09CTWN1YmsKZWpGQU1Bb0dDQ3FHU000OUJBTUNBMGtBTUVZQ0lRQ05xYTBvc1VJcG9XWU83blhiL20vQk1BdC9vcVcvLzN4dAp6L2NDdWJrb293SWhBTmh6eC9OeWdlOE04QWVBSG5WV2V0Tk9Oc1AyOVk3VHNRYi9JUGJXZk95TAotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCi0tLS0tQkVHSU4gQ0VSVElGSUNBVEUtLS0tLQpNSUlCaFRDQ0FTcWdBd0lCQWdJUUhRMXF4elBkbGMyeEovTmdSdnQwMVRBS0JnZ3Foa2pPUFFRREFqQWhNUjh3CkhRWURWUVFEREJack0zTXRjbTl2ZEMxallVQXhOems0T0RneE16UTJNQ0FYRFRJM01ERXdNakE1TVRBME5sb1kKRHpJd05UWXhNakkxTURreE5UUTJXakFoTVI4d0hRWURWUVFEREJack0zTXRjbTl2ZEMxallVQXhOems0T0RneApNelEyTUZrd0V3WUhLb1pJemowQ0FRWUlLb1pJemowREFRY0RRZ0FFSzRKVmdURUxIZTdFUEg3MVNQcE5KQ2p4CkZzV0xlNXVueVJHWlpZK1BlTTNoZU9RMW9YdnRPUW1tWVVGY1NKUUc1QXRnZnJjV2hDQWxPUmZvVjN4NllhTkMKTUVBd0RnWURWUjBQQVFIL0JBUURBZ0dHTUE4R0ExVWRFd0VCL3dRRk1BTUJBZjh3SFFZRFZSME9CQllFRk9KdApHamRsTTdRdTdvWXVHT0JNY3Via2VqRkFNQW9HQ0NxR1NNNDlCQU1DQTBrQU1FWUNJUURrekR1clYxUnE1VU1TCm1IU0wyU0YrUTZWRHBqQWhmWGhxZmkwQzRweStBQUloQUpLQzRzaW1CeitJK0kyN3JaZHZaY3VBU2JWZXNZVDAKMXFEWkFKNjVTQStuCi0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUxwanRlTEV0ZFY2NURsWW9DN0tDbFlFNXNxdCtlS1NJNUdEUVE0RVc3YUdvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFcHl1aU1sK3FkaU5VVEtPdVFjeUxFclZxSmoxZHVDTE1uNTIrdm5OVFp5UU9UZ1FlWkZMcwpCWG1HZ2FrTjhSZFRLRHF5Nk5qd01aTG1LQTk5YkRZRFp3PT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-02T09:15:46Z"
    labels:
      cluster.x-k8s.io/cluster-name: servers
      clusterctl.cluster.x-k8s.io/move: ""
      controlplane.cluster.x-k8s.io/k3s-managed: ""
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:data:
          .: {}
          f:tls.crt: {}
          f:tls.key: {}
        f:metadata:
          f:labels:
            .: {}
            f:cluster.x-k8s.io/cluster-name: {}
            f:clusterctl.cluster.x-k8s.io/move: {}
            f:controlplane.cluster.x-k8s.io/k3s-managed: {}
          f:ownerReferences:
            .: {}
            k:{"uid":"b470ec80-f536-46d3-9421-88acbe70eedc"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-02T09:15:46Z"
    name: servers-ca
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesHostedControlPlane
      name: servers
      uid: b470ec80-f536-46d3-9421-88acbe70eedc
    resourceVersion: "625"
    uid: 406c1461-3c65-4ac9-874c-8c0f3013a08b
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJwakNDQVV5Z0F3SUJBZ0lRWkI5ZFlQSi9CSkJCcElTN3l4YlFYekFLQmdncWhrak9QUVFEQWpBaU1TQXcKSGdZRFZRUUREQmRyTTNNdGNtOXZkQzFqWTJGQU1UYzVPRGc0TVRNME5qQWVGdzB5TnpBeE1ESXdPVEV3TkRaYQpGdzB6TmpFeU16QXdPVEUxTkRaYU1DTXhJVEFmQmdOVkJBTU1HR3N6Y3kxamJHbGxiblF0WTJGQU1UYzVPRGc0Ck1UTTBOakJaTUJNR0J5cUdTTTQ5QWdFR0NDcUdTTTQ5QXdFSEEwSUFCSTVlVDJ0YXBiR2dNemkrT2paSVJab2cKSVhrSWFwaVg0elI4ekdnUStKRWFNMVZJeTc0ZEt1eFR3L0Z2Qk9iM0pPTzhuQXZGV08vZ3h6czJ4MVNoaEdXagpZekJoTUE0R0ExVWREd0VCL3dRRUF3SUJoakFQQmdOVkhSTUJBZjhFQlRBREFRSC9NQjBHQTFVZERnUVdCQlIvCk9Ib0VNNE0rRzZlTHd5R1RoR29sdWtNN1RUQWZCZ05WSFNNRUdEQVdnQlQvTEJPSExJQUNwUmQ3Kzk3WXJZUEsKVlZoWFZqQUtCZ2dxaGtqT1BRUURBZ05JQURCRkFpRUF5L2NuZlloNUZmMjcvMitQOWtpalgzT2h6WTNPeWxQTAo5L3ZNYTlrd3BvZ0NJRzlTYmRLVWt5UWZCSUJqWVZBKzYwY3QrTDFDOTBMcVg4eHlzTENxVFZkRAotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCi0tLS0tQkVHSU4gQ0VSVElGSUNBVEUtLS0tLQpNSUlCaFRDQ0FTeWdBd0lCQWdJUUg4QVUrNkk3aEZiUHNqZjE5WVVTZGpBS0JnZ3Foa2pPUFFRREFqQWlNU0F3CkhnWURWUVFEREJkck0zTXRjbTl2ZEMxalkyRkFNVGM1T0RnNE1UTTBOakFnRncweU56QXhNREl3T1RFd05EWmEKR0E4eU1EVTJNVEl5TlRBNU1UVTBObG93SWpFZ01CNEdBMVVFQXd3WGF6TnpMWEp2YjNRdFkyTmhRREUzT1RnNApPREV6TkRZd1dUQVRCZ2NxaGtqT1BRSUJCZ2dxaGtqT1BRTUJCd05DQUFRcCttUnZ0VXlkN2p4ajFYZ2Z0bEZsCjQySDkzQ0I2YWpQY0RramlRYjJsSEJWekFIVW9TTVVXUWsyaWJiQU4rK2VCdG14dVdwc1RQczIwVTJWei96VFMKbzBJd1FEQU9CZ05WSFE4QkFmOEVCQU1DQVlZd0R3WURWUjBUQVFIL0JBVXdBd0VCL3pBZEJnTlZIUTRFRmdRVQoveXdUaHl5QUFxVVhlL3ZlMksyRHlsVllWMVl3Q2dZSUtvWkl6ajBFQXdJRFJ3QXdSQUlnSldLQUJJaTcvVFovCjhLclJSSEk5VFIvVDFTdE9Qei90WUFnSzBVN1p2SDhDSUIzemM1dmZ6V25pUHdWWG1EcVVJSGlJSnV5akRraHkKOHdlS1Y0K1praGVMCi0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUZud091aXhrZGw4SFBnSVg5bU9ocS8zMS9EK0drTVFXRmI2UWYwYklXa1BvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFamw1UGExcWxzYUF6T0w0Nk5raEZtaUFoZVFocW1KZmpOSHpNYUJENGtSb3pWVWpMdmgwcQo3RlBEOFc4RTV2Y2s0N3ljQzhWWTcrREhPemJIVktHRVpRPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-02T09:15:46Z"
    labels:
      cluster.x-k8s.io/cluster-name: servers
      clusterctl.cluster.x-k8s.io/move: ""
      controlplane.cluster.x-k8s.io/k3s-managed: ""
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:data:
          .: {}
          f:tls.crt: {}
          f:tls.key: {}
        f:metadata:
          f:labels:
            .: {}
            f:cluster.x-k8s.io/cluster-name: {}
            f:clusterctl.cluster.x-k8s.io/move: {}
            f:controlplane.cluster.x-k8s.io/k3s-managed: {}
          f:ownerReferences:
            .: {}
            k:{"uid":"b470ec80-f536-46d3-9421-88acbe70eedc"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-02T09:15:46Z"
    name: servers-cca
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesHostedControlPlane
      name: servers
      uid: b470ec80-f536-46d3-9421-88acbe70eedc
    resourceVersion: "626"
    uid: 5105ca7e-6885-4185-8256-070942ba19b6
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJwekNDQVU2Z0F3SUJBZ0lRSGFIUm9nb2tlTTBlYm1Wd0h0ZjNEREFLQmdncWhrak9QUVFEQWpBak1TRXcKSHdZRFZRUUREQmhyTTNNdGNtOXZkQzFsZEdOa1FERTNPVGc0T0RFek5EWXdIaGNOTWpjd01UQXlNRGt4TURRMgpXaGNOTXpZeE1qTXdNRGt4TlRRMldqQWtNU0l3SUFZRFZRUUREQmxsZEdOa0xYTmxjblpsY2kxallVQXhOems0Ck9EZ3hNelEyTUZrd0V3WUhLb1pJemowQ0FRWUlLb1pJemowREFRY0RRZ0FFVkw1T1ByZE1mMVJSMDFiL0plNWwKU3lMY3A0ZFhCODZhVXoxQXpkU0ZPTXNtWngwaFovWCt0dXRLeHl1TEJ4dDU2YmJRWWRMRmdPVitLZmQ3Y2VhTwpJNk5qTUdFd0RnWURWUjBQQVFIL0JBUURBZ0dHTUE4R0ExVWRFd0VCL3dRRk1BTUJBZjh3SFFZRFZSME9CQllFCkZPY0N0TmxCeEVQMWNtWnBaUDlUeWpjOGxnb0RNQjhHQTFVZEl3UVlNQmFBRkh3QktlWE1ueWJzdUwwVVAzc2YKZmRUblB6U0NNQW9HQ0NxR1NNNDlCQU1DQTBjQU1FUUNJQW5Oc1dTNGlPdW9jUlFLSjIvMXpRQmtEcW9XRWJVNQpUQW9FVnpma2grazZBaUE3Ymd6VFQzUXZuKzFPS0hmRm00RUZPK2MrdXVPUllZSUllVjRiMWN6aEtRPT0KLS0tLS1FTkQgQ0VSVElGSUNBVEUtLS0tLQotLS0tLUJFR0lOIENFUlRJRklDQVRFLS0tLS0KTUlJQmlEQ0NBUzZnQXdJQkFnSVFYZ0EyWVVlVThYZ21iR2tRRkc5aHd6QUtCZ2dxaGtqT1BRUURBakFqTVNFdwpId1lEVlFRRERCaHJNM010Y205dmRDMWxkR05rUURFM09UZzRPREV6TkRZd0lCY05NamN3TVRBeU1Ea3hNRFEyCldoZ1BNakExTmpFeU1qVXdPVEUxTkRaYU1DTXhJVEFmQmdOVkJBTU1HR3N6Y3kxeWIyOTBMV1YwWTJSQU1UYzUKT0RnNE1UTTBOakJaTUJNR0J5cUdTTTQ5QWdFR0NDcUdTTTQ5QXdFSEEwSUFCQjJER2hQcVJTeHpvQzVhanY1Qwp6ZUhEV2Z0RGt2TjdqVTlUWitJdmczaXNzZDY3dUdlMk12Wm85d0NNWmNJTWFzazNDbnhLWC9pbzlIYk04SHpNCjIxU2pRakJBTUE0R0ExVWREd0VCL3dRRUF3SUJoakFQQmdOVkhSTUJBZjhFQlRBREFRSC9NQjBHQTFVZERnUVcKQkJSOEFTbmx6SjhtN0xpOUZEOTdIMzNVNXo4MGdqQUtCZ2dxaGtqT1BRUURBZ05JQURCRkFpRUFsM1JzOTVxRgpRTXZWMks5dFVWQ3FrQ28wTmVHdDJnakMzY1M2VkF0aFk1d0NJSC92ZlVaQWY1QytMSmoxWkdHTW4zcUlJZ1BEClBBbFlTd1hRRk8rWHVYR1EKLS0tLS1FTkQgQ0VSVElGSUNBVEUtLS0tLQo=
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUwrcFZXdERib3VoMWhMN1E0Vm9CK2Z1WHQzN0R6a0ZkYWdqOHB1VCtDa0FvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFVkw1T1ByZE1mMVJSMDFiL0plNWxTeUxjcDRkWEI4NmFVejFBemRTRk9Nc21aeDBoWi9YKwp0dXRLeHl1TEJ4dDU2YmJRWWRMRmdPVitLZmQ3Y2VhT0l3PT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-02T09:15:46Z"
    labels:
      cluster.x-k8s.io/cluster-name: servers
      clusterctl.cluster.x-k8s.io/move: ""
      controlplane.cluster.x-k8s.io/k3s-managed: ""
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:data:
          .: {}
          f:tls.crt: {}
          f:tls.key: {}
        f:metadata:
          f:labels:
            .: {}
            f:cluster.x-k8s.io/cluster-name: {}
            f:clusterctl.cluster.x-k8s.io/move: {}
            f:controlplane.cluster.x-k8s.io/k3s-managed: {}
          f:ownerReferences:
            .: {}
            k:{"uid":"b470ec80-f536-46d3-9421-88acbe70eedc"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-02T09:15:46Z"
    name: servers-etcd
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesHostedControlPlane
      name: servers
      uid: b470ec80-f536-46d3-9421-88acbe70eedc
    resourceVersion: "627"
    uid: 30ac871b-cebe-445f-b9bb-cfe62e1e5f0e
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJxekNDQVZHZ0F3SUJBZ0lRRFRWZUVnekd0U3ZCcStKWEF1UEJ4akFLQmdncWhrak9QUVFEQWpBb01TWXcKSkFZRFZRUUREQjFyTTNNdGNtOXZkQzFsZEdOa0xYQmxaWEpBTVRjNU9EZzRNVE0wTmpBZUZ3MHlOekF4TURJdwpPVEV3TkRaYUZ3MHpOakV5TXpBd09URTFORFphTUNJeElEQWVCZ05WQkFNTUYyVjBZMlF0Y0dWbGNpMWpZVUF4Ck56azRPRGd4TXpRMk1Ga3dFd1lIS29aSXpqMENBUVlJS29aSXpqMERBUWNEUWdBRVY5VytRWi9ZalhXQTl4OFoKVkcrc3JYS3RPS2VQeGhmS3oraWJOTFA2K1N1LzFsMUxRbnFmQ21hSjNxY3gxWGhoUUlOdU1EUFZheDVtNjJMdAplcUNWWmFOak1HRXdEZ1lEVlIwUEFRSC9CQVFEQWdHR01BOEdBMVVkRXdFQi93UUZNQU1CQWY4d0hRWURWUjBPCkJCWUVGT2Zha0FSaEpaNFFKY1lEM21sYmptaHQwM1kyTUI4R0ExVWRJd1FZTUJhQUZJejZWeE9DWEtvRUdYanMKeC9YSUNJWXBLbXFVTUFvR0NDcUdTTTQ5QkFNQ0EwZ0FNRVVDSUdDbjlMM0lqbGlxcmpDWGpDalZ2enhjc3NmYQplMDVHRFl0RUlWRnJnRFhpQWlFQWxxWjRrY3dwNWhWTkt5azgzQlpHc1ZGK0UyUFF3SnY3eGpxSnplNEVjd1E9Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0KLS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJrVENDQVRpZ0F3SUJBZ0lRY1VxeVpwMlhMemxNQ2Q0QmU1VEtpekFLQmdncWhrak9QUVFEQWpBb01TWXcKSkFZRFZRUUREQjFyTTNNdGNtOXZkQzFsZEdOa0xYQmxaWEpBTVRjNU9EZzRNVE0wTmpBZ0Z3MHlOekF4TURJdwpPVEV3TkRaYUdBOHlNRFUyTVRJeU5UQTVNVFUwTmxvd0tERW1NQ1FHQTFVRUF3d2Rhek56TFhKdmIzUXRaWFJqClpDMXdaV1Z5UURFM09UZzRPREV6TkRZd1dUQVRCZ2NxaGtqT1BRSUJCZ2dxaGtqT1BRTUJCd05DQUFRWUtBNlEKY0drUjMvZ1kyU0pscDVqaGFvb3Y3aTRKeHlRL0wwV0UwN09nZlhMWXBpWTNVcVZrWVNWcDg1SHMzc1hVYWQ4eQpTNDBaZHp4VjJsbVh5U0tibzBJd1FEQU9CZ05WSFE4QkFmOEVCQU1DQVlZd0R3WURWUjBUQVFIL0JBVXdBd0VCCi96QWRCZ05WSFE0RUZnUVVqUHBYRTRKY3FnUVplT3pIOWNnSWhpa3FhcFF3Q2dZSUtvWkl6ajBFQXdJRFJ3QXcKUkFJZ2YreTE2Nml5N3V6NzZmdlB6ZTlRbXpDTmtFRFNNN1hIL0hWTFdmZHVkaXdDSUR2UlhHQ0ZSQld4QUJxdApveEVXL1o2YmEyc0RuaEpjT3FoWWZSL2FZTXpTCi0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSU1NRlFhSU5ydjQ2WXRXN0lxUzlLZ1lmTGFLeHZ0L2NIREZ4RUdXQ2lpV3lvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFVjlXK1FaL1lqWFdBOXg4WlZHK3NyWEt0T0tlUHhoZkt6K2liTkxQNitTdS8xbDFMUW5xZgpDbWFKM3FjeDFYaGhRSU51TURQVmF4NW02Mkx0ZXFDVlpRPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-02T09:15:46Z"
    labels:
      cluster.x-k8s.io/cluster-name: servers
      clusterctl.cluster.x-k8s.io/move: ""
      controlplane.cluster.x-k8s.io/k3s-managed: ""
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:data:
          .: {}
          f:tls.crt: {}
          f:tls.key: {}
        f:metadata:
          f:labels:
            .: {}
            f:cluster.x-k8s.io/cluster-name: {}
            f:clusterctl.cluster.x-k8s.io/move: {}
            f:controlplane.cluster.x-k8s.io/k3s-managed: {}
          f:ownerReferences:
            .: {}
            k:{"uid":"b470ec80-f536-46d3-9421-88acbe70eedc"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-02T09:15:46Z"
    name: servers-etcd-peer
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesHostedControlPlane
      name: servers
      uid: b470ec80-f536-46d3-9421-88acbe70eedc
    resourceVersion: "628"
    uid: 1bb09919-e286-4fb0-a6d1-da9a5de762a8
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    agent-token: YTQxY2I5MmVhOTg4NDEwMzIzNjk5ZTNiY2ZhNDdkYjA=
    config.yaml: YWR2ZXJ0aXNlLXBvcnQ6IDY0NDMKYWdlbnQtdG9rZW46ICJhNDFjYjkyZWE5ODg0MTAzMjM2OTllM2JjZmE0N2RiMCIKY2x1c3Rlci1jaWRyOgogIC0gIjEwLjQyLjAuMC8xNiIKZGF0YS1kaXI6ICIvdmFyL2xpYi9yYW5jaGVyL2szcyIKZGlzYWJsZS1hZ2VudDogdHJ1ZQpkaXNhYmxlLWNsb3VkLWNvbnRyb2xsZXI6IHRydWUKZWdyZXNzLXNlbGVjdG9yLW1vZGU6ICJjbHVzdGVyIgpzZXJ2aWNlLWNpZHI6CiAgLSAiMTAuOTYuMC4wLzEyIgp0bHMtc2FuOgogIC0gIjEwLjIxMy4xOTMuMSIKdG9rZW46ICJlNWQ5NTMxN2IzNzgxNTc0MTJkYTBiYThlM2YwN2FlMiIKd3JpdGUta3ViZWNvbmZpZzogIi90bXAva3ViZWNvbmZpZyIK
    token: ZTVkOTUzMTdiMzc4MTU3NDEyZGEwYmE4ZTNmMDdhZTI=
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-02T09:15:48Z"
    labels:
      cluster.x-k8s.io/cluster-name: servers
      clusterctl.cluster.x-k8s.io/move: ""
      controlplane.cluster.x-k8s.io/k3s-managed: ""
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:data:
          .: {}
          f:agent-token: {}
          f:config.yaml: {}
          f:token: {}
        f:metadata:
          f:labels:
            .: {}
            f:cluster.x-k8s.io/cluster-name: {}
            f:clusterctl.cluster.x-k8s.io/move: {}
            f:controlplane.cluster.x-k8s.io/k3s-managed: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-02T09:15:48Z"
    name: servers-hosted-config
    namespace: e2e-servers
    resourceVersion: "655"
    uid: 82854750-fb0f-4dec-8150-102e055a5d8e
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    server_tls_client-ca.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJwakNDQVV5Z0F3SUJBZ0lRWkI5ZFlQSi9CSkJCcElTN3l4YlFYekFLQmdncWhrak9QUVFEQWpBaU1TQXcKSGdZRFZRUUREQmRyTTNNdGNtOXZkQzFqWTJGQU1UYzVPRGc0TVRNME5qQWVGdzB5TnpBeE1ESXdPVEV3TkRaYQpGdzB6TmpFeU16QXdPVEUxTkRaYU1DTXhJVEFmQmdOVkJBTU1HR3N6Y3kxamJHbGxiblF0WTJGQU1UYzVPRGc0Ck1UTTBOakJaTUJNR0J5cUdTTTQ5QWdFR0NDcUdTTTQ5QXdFSEEwSUFCSTVlVDJ0YXBiR2dNemkrT2paSVJab2cKSVhrSWFwaVg0elI4ekdnUStKRWFNMVZJeTc0ZEt1eFR3L0Z2Qk9iM0pPTzhuQXZGV08vZ3h6czJ4MVNoaEdXagpZekJoTUE0R0ExVWREd0VCL3dRRUF3SUJoakFQQmdOVkhSTUJBZjhFQlRBREFRSC9NQjBHQTFVZERnUVdCQlIvCk9Ib0VNNE0rRzZlTHd5R1RoR29sdWtNN1RUQWZCZ05WSFNNRUdEQVdnQlQvTEJPSExJQUNwUmQ3Kzk3WXJZUEsKVlZoWFZqQUtCZ2dxaGtqT1BRUURBZ05JQURCRkFpRUF5L2NuZlloNUZmMjcvMitQOWtpalgzT2h6WTNPeWxQTAo5L3ZNYTlrd3BvZ0NJRzlTYmRLVWt5UWZCSUJqWVZBKzYwY3QrTDFDOTBMcVg4eHlzTENxVFZkRAotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCi0tLS0tQkVHSU4gQ0VSVElGSUNBVEUtLS0tLQpNSUlCaFRDQ0FTeWdBd0lCQWdJUUg4QVUrNkk3aEZiUHNqZjE5WVVTZGpBS0JnZ3Foa2pPUFFRREFqQWlNU0F3CkhnWURWUVFEREJkck0zTXRjbTl2ZEMxalkyRkFNVGM1T0RnNE1UTTBOakFnRncweU56QXhNREl3T1RFd05EWmEKR0E4eU1EVTJNVEl5TlRBNU1UVTBObG93SWpFZ01CNEdBMVVFQXd3WGF6TnpMWEp2YjNRdFkyTmhRREUzT1RnNApPREV6TkRZd1dUQVRCZ2NxaGtqT1BRSUJCZ2dxaGtqT1BRTUJCd05DQUFRcCttUnZ0VXlkN2p4ajFYZ2Z0bEZsCjQySDkzQ0I2YWpQY0RramlRYjJsSEJWekFIVW9TTVVXUWsyaWJiQU4rK2VCdG14dVdwc1RQczIwVTJWei96VFMKbzBJd1FEQU9CZ05WSFE4QkFmOEVCQU1DQVlZd0R3WURWUjBUQVFIL0JBVXdBd0VCL3pBZEJnTlZIUTRFRmdRVQoveXdUaHl5QUFxVVhlL3ZlMksyRHlsVllWMVl3Q2dZSUtvWkl6ajBFQXdJRFJ3QXdSQUlnSldLQUJJaTcvVFovCjhLclJSSEk5VFIvVDFTdE9Qei90WUFnSzBVN1p2SDhDSUIzemM1dmZ6V25pUHdWWG1EcVVJSGlJSnV5akRraHkKOHdlS1Y0K1praGVMCi0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K
    server_tls_client-ca.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUZud091aXhrZGw4SFBnSVg5bU9ocS8zMS9EK0drTVFXRmI2UWYwYklXa1BvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFamw1UGExcWxzYUF6T0w0Nk5raEZtaUFoZVFocW1KZmpOSHpNYUJENGtSb3pWVWpMdmgwcQo3RlBEOFc4RTV2Y2s0N3ljQzhWWTcrREhPemJIVktHRVpRPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
    server_tls_etcd_peer-ca.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJxekNDQVZHZ0F3SUJBZ0lRRFRWZUVnekd0U3ZCcStKWEF1UEJ4akFLQmdncWhrak9QUVFEQWpBb01TWXcKSkFZRFZRUUREQjFyTTNNdGNtOXZkQzFsZEdOa0xYQmxaWEpBTVRjNU9EZzRNVE0wTmpBZUZ3MHlOekF4TURJdwpPVEV3TkRaYUZ3MHpOakV5TXpBd09URTFORFphTUNJeElEQWVCZ05WQkFNTUYyVjBZMlF0Y0dWbGNpMWpZVUF4Ck56azRPRGd4TXpRMk1Ga3dFd1lIS29aSXpqMENBUVlJS29aSXpqMERBUWNEUWdBRVY5VytRWi9ZalhXQTl4OFoKVkcrc3JYS3RPS2VQeGhmS3oraWJOTFA2K1N1LzFsMUxRbnFmQ21hSjNxY3gxWGhoUUlOdU1EUFZheDVtNjJMdAplcUNWWmFOak1HRXdEZ1lEVlIwUEFRSC9CQVFEQWdHR01BOEdBMVVkRXdFQi93UUZNQU1CQWY4d0hRWURWUjBPCkJCWUVGT2Zha0FSaEpaNFFKY1lEM21sYmptaHQwM1kyTUI4R0ExVWRJd1FZTUJhQUZJejZWeE9DWEtvRUdYanMKeC9YSUNJWXBLbXFVTUFvR0NDcUdTTTQ5QkFNQ0EwZ0FNRVVDSUdDbjlMM0lqbGlxcmpDWGpDalZ2enhjc3NmYQplMDVHRFl0RUlWRnJnRFhpQWlFQWxxWjRrY3dwNWhWTkt5azgzQlpHc1ZGK0UyUFF3SnY3eGpxSnplNEVjd1E9Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0KLS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJrVENDQVRpZ0F3SUJBZ0lRY1VxeVpwMlhMemxNQ2Q0QmU1VEtpekFLQmdncWhrak9QUVFEQWpBb01TWXcKSkFZRFZRUUREQjFyTTNNdGNtOXZkQzFsZEdOa0xYQmxaWEpBTVRjNU9EZzRNVE0wTmpBZ0Z3MHlOekF4TURJdwpPVEV3TkRaYUdBOHlNRFUyTVRJeU5UQTVNVFUwTmxvd0tERW1NQ1FHQTFVRUF3d2Rhek56TFhKdmIzUXRaWFJqClpDMXdaV1Z5UURFM09UZzRPREV6TkRZd1dUQVRCZ2NxaGtqT1BRSUJCZ2dxaGtqT1BRTUJCd05DQUFRWUtBNlEKY0drUjMvZ1kyU0pscDVqaGFvb3Y3aTRKeHlRL0wwV0UwN09nZlhMWXBpWTNVcVZrWVNWcDg1SHMzc1hVYWQ4eQpTNDBaZHp4VjJsbVh5U0tibzBJd1FEQU9CZ05WSFE4QkFmOEVCQU1DQVlZd0R3WURWUjBUQVFIL0JBVXdBd0VCCi96QWRCZ05WSFE0RUZnUVVqUHBYRTRKY3FnUVplT3pIOWNnSWhpa3FhcFF3Q2dZSUtvWkl6ajBFQXdJRFJ3QXcKUkFJZ2YreTE2Nml5N3V6NzZmdlB6ZTlRbXpDTmtFRFNNN1hIL0hWTFdmZHVkaXdDSUR2UlhHQ0ZSQld4QUJxdApveEVXL1o2YmEyc0RuaEpjT3FoWWZSL2FZTXpTCi0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K
    server_tls_etcd_peer-ca.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSU1NRlFhSU5ydjQ2WXRXN0lxUzlLZ1lmTGFLeHZ0L2NIREZ4RUdXQ2lpV3lvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFVjlXK1FaL1lqWFdBOXg4WlZHK3NyWEt0T0tlUHhoZkt6K2liTkxQNitTdS8xbDFMUW5xZgpDbWFKM3FjeDFYaGhRSU51TURQVmF4NW02Mkx0ZXFDVlpRPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
    server_tls_etcd_server-ca.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJwekNDQVU2Z0F3SUJBZ0lRSGFIUm9nb2tlTTBlYm1Wd0h0ZjNEREFLQmdncWhrak9QUVFEQWpBak1TRXcKSHdZRFZRUUREQmhyTTNNdGNtOXZkQzFsZEdOa1FERTNPVGc0T0RFek5EWXdIaGNOTWpjd01UQXlNRGt4TURRMgpXaGNOTXpZeE1qTXdNRGt4TlRRMldqQWtNU0l3SUFZRFZRUUREQmxsZEdOa0xYTmxjblpsY2kxallVQXhOems0Ck9EZ3hNelEyTUZrd0V3WUhLb1pJemowQ0FRWUlLb1pJemowREFRY0RRZ0FFVkw1T1ByZE1mMVJSMDFiL0plNWwKU3lMY3A0ZFhCODZhVXoxQXpkU0ZPTXNtWngwaFovWCt0dXRLeHl1TEJ4dDU2YmJRWWRMRmdPVitLZmQ3Y2VhTwpJNk5qTUdFd0RnWURWUjBQQVFIL0JBUURBZ0dHTUE4R0ExVWRFd0VCL3dRRk1BTUJBZjh3SFFZRFZSME9CQllFCkZPY0N0TmxCeEVQMWNtWnBaUDlUeWpjOGxnb0RNQjhHQTFVZEl3UVlNQmFBRkh3QktlWE1ueWJzdUwwVVAzc2YKZmRUblB6U0NNQW9HQ0NxR1NNNDlCQU1DQTBjQU1FUUNJQW5Oc1dTNGlPdW9jUlFLSjIvMXpRQmtEcW9XRWJVNQpUQW9FVnpma2grazZBaUE3Ymd6VFQzUXZuKzFPS0hmRm00RUZPK2MrdXVPUllZSUllVjRiMWN6aEtRPT0KLS0tLS1FTkQgQ0VSVElGSUNBVEUtLS0tLQotLS0tLUJFR0lOIENFUlRJRklDQVRFLS0tLS0KTUlJQmlEQ0NBUzZnQXdJQkFnSVFYZ0EyWVVlVThYZ21iR2tRRkc5aHd6QUtCZ2dxaGtqT1BRUURBakFqTVNFdwpId1lEVlFRRERCaHJNM010Y205dmRDMWxkR05rUURFM09UZzRPREV6TkRZd0lCY05NamN3TVRBeU1Ea3hNRFEyCldoZ1BNakExTmpFeU1qVXdPVEUxTkRaYU1DTXhJVEFmQmdOVkJBTU1HR3N6Y3kxeWIyOTBMV1YwWTJSQU1UYzUKT0RnNE1UTTBOakJaTUJNR0J5cUdTTTQ5QWdFR0NDcUdTTTQ5QXdFSEEwSUFCQjJER2hQcVJTeHpvQzVhanY1Qwp6ZUhEV2Z0RGt2TjdqVTlUWitJdmczaXNzZDY3dUdlMk12Wm85d0NNWmNJTWFzazNDbnhLWC9pbzlIYk04SHpNCjIxU2pRakJBTUE0R0ExVWREd0VCL3dRRUF3SUJoakFQQmdOVkhSTUJBZjhFQlRBREFRSC9NQjBHQTFVZERnUVcKQkJSOEFTbmx6SjhtN0xpOUZEOTdIMzNVNXo4MGdqQUtCZ2dxaGtqT1BRUURBZ05JQURCRkFpRUFsM1JzOTVxRgpRTXZWMks5dFVWQ3FrQ28wTmVHdDJnakMzY1M2VkF0aFk1d0NJSC92ZlVaQWY1QytMSmoxWkdHTW4zcUlJZ1BEClBBbFlTd1hRRk8rWHVYR1EKLS0tLS1FTkQgQ0VSVElGSUNBVEUtLS0tLQo=
    server_tls_etcd_server-ca.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUwrcFZXdERib3VoMWhMN1E0Vm9CK2Z1WHQzN0R6a0ZkYWdqOHB1VCtDa0FvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFVkw1T1ByZE1mMVJSMDFiL0plNWxTeUxjcDRkWEI4NmFVejFBemRTRk9Nc21aeDBoWi9YKwp0dXRLeHl1TEJ4dDU2YmJRWWRMRmdPVitLZmQ3Y2VhT0l3PT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
    server_tls_request-header-ca.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJyekNDQVZhZ0F3SUJBZ0lRS1FwK2dSOFN2UlA2TWozZStVczdDREFLQmdncWhrak9QUVFEQWpBa01TSXcKSUFZRFZRUUREQmxyTTNNdGNtOXZkQzF3Y205NGVVQXhOems0T0RneE16UTJNQjRYRFRJM01ERXdNakE1TVRBMApObG9YRFRNMk1USXpNREE1TVRVME5sb3dLekVwTUNjR0ExVUVBd3dnYXpOekxYSmxjWFZsYzNRdGFHVmhaR1Z5CkxXTmhRREUzT1RnNE9ERXpORFl3V1RBVEJnY3Foa2pPUFFJQkJnZ3Foa2pPUFFNQkJ3TkNBQVFyVlNiWURpb0cKZ0RlWnJWWFBWcERiby8zSzcvTERWL2p6R2FtRE40Qi84b0tUeFhzdGZuZ3pGY1JMR04wUDJZczhESlpncWFWcQo2cmQ0cjhrU3NWWFRvMk13WVRBT0JnTlZIUThCQWY4RUJBTUNBWVl3RHdZRFZSMFRBUUgvQkFVd0F3RUIvekFkCkJnTlZIUTRFRmdRVVdJU1V2WXBnRm93SjIyYWJnT2k2eGRtaHVFa3dId1lEVlIwakJCZ3dGb0FVTEpZNTFHMDQKSm1IVC92MzN3OU42NnVPZUFzRXdDZ1lJS29aSXpqMEVBd0lEUndBd1JBSWdJcmhLTEMwdThGTWFTVTNySldTaApRelFwckxtcGlXYU9jQmp4SmVXV3VxSUNJRXRWWXArbEZ1Wk1ieGNqTkxnbEZ1S2tEVWtIK2FKSi9vNkZsQUZwCkl2RjkKLS0tLS1FTkQgQ0VSVElGSUNBVEUtLS0tLQotLS0tLUJFR0lOIENFUlRJRklDQVRFLS0tLS0KTUlJQml6Q0NBVENnQXdJQkFnSVFNeGhyV3d6RnpLd3hRbG9sZUpmQ296QUtCZ2dxaGtqT1BRUURBakFrTVNJdwpJQVlEVlFRRERCbHJNM010Y205dmRDMXdjbTk0ZVVBeE56azRPRGd4TXpRMk1DQVhEVEkzTURFd01qQTVNVEEwCk5sb1lEekl3TlRZeE1qSTFNRGt4TlRRMldqQWtNU0l3SUFZRFZRUUREQmxyTTNNdGNtOXZkQzF3Y205NGVVQXgKTnprNE9EZ3hNelEyTUZrd0V3WUhLb1pJemowQ0FRWUlLb1pJemowREFRY0RRZ0FFc0wyUVlvMEdtM1M3ZTEybgpJUnozWjUxWXJHN1Z2M25yTkMwck1XU3o4VGF4dklkS1preDZSUnhxdVlOeGVpUzZtdUFDTEx2WnJ2MHZMd1lqCms4RG9nNk5DTUVBd0RnWURWUjBQQVFIL0JBUURBZ0dHTUE4R0ExVWRFd0VCL3dRRk1BTUJBZjh3SFFZRFZSME8KQkJZRUZDeVdPZFJ0T0NaaDAvNzk5OFBUZXVyam5nTEJNQW9HQ0NxR1NNNDlCQU1DQTBrQU1FWUNJUUNQQ3ArMgpFV0l5UTlEQU42ZFgxNDhnL2lDUzE5a2pQSjhLS0w5eW9VbEJ1QUloQUpoWWNROWlKMG9qczBJMVJGUndTRVBrCkdieUxJK3NkQVZLNTMvSnE5M3p3Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K
    server_tls_request-header-ca.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUUzNkJVYk5FWE5hTzgwNGpKU3dRTEFqNEZMVkNMakxyUWc4ZWZZS3hQdVFvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFSzFVbTJBNHFCb0EzbWExVnoxYVEyNlA5eXUveXcxZjQ4eG1wZ3plQWYvS0NrOFY3TFg1NApNeFhFU3hqZEQ5bUxQQXlXWUttbGF1cTNlSy9KRXJGVjB3PT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
    server_tls_server-ca.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJwakNDQVV1Z0F3SUJBZ0lRZlc4UjZzSjdGWkxVMDNPOTFqV2ZOVEFLQmdncWhrak9QUVFEQWpBaE1SOHcKSFFZRFZRUUREQlpyTTNNdGNtOXZkQzFqWVVBeE56azRPRGd4TXpRMk1CNFhEVEkzTURFd01qQTVNVEEwTmxvWApEVE0yTVRJek1EQTVNVFUwTmxvd0l6RWhNQjhHQTFVRUF3d1lhek56TFhObGNuWmxjaTFqWVVBeE56azRPRGd4Ck16UTJNRmt3RXdZSEtvWkl6ajBDQVFZSUtvWkl6ajBEQVFjRFFnQUVweXVpTWwrcWRpTlVUS091UWN5TEVyVnEKSmoxZHVDTE1uNTIrdm5OVFp5UU9UZ1FlWkZMc0JYbUdnYWtOOFJkVEtEcXk2Tmp3TVpMbUtBOTliRFlEWjZOagpNR0V3RGdZRFZSMFBBUUgvQkFRREFnR0dNQThHQTFVZEV3RUIvd1FGTUFNQkFmOHdIUVlEVlIwT0JCWUVGRmpsCjJzZktZMG90WnBLNVV0bk16WVV1Zlc5Vk1COEdBMVVkSXdRWU1CYUFGT0p0R2pkbE03UXU3b1l1R09CTWN1YmsKZWpGQU1Bb0dDQ3FHU000OUJBTUNBMGtBTUVZQ0lRQ05xYTBvc1VJcG9XWU83blhiL20vQk1BdC9vcVcvLzN4dAp6L2NDdWJrb293SWhBTmh6eC9OeWdlOE04QWVBSG5WV2V0Tk9Oc1AyOVk3VHNRYi9JUGJXZk95TAotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCi0tLS0tQkVHSU4gQ0VSVElGSUNBVEUtLS0tLQpNSUlCaFRDQ0FTcWdBd0lCQWdJUUhRMXF4elBkbGMyeEovTmdSdnQwMVRBS0JnZ3Foa2pPUFFRREFqQWhNUjh3CkhRWURWUVFEREJack0zTXRjbTl2ZEMxallVQXhOems0T0RneE16UTJNQ0FYRFRJM01ERXdNakE1TVRBME5sb1kKRHpJd05UWXhNakkxTURreE5UUTJXakFoTVI4d0hRWURWUVFEREJack0zTXRjbTl2ZEMxallVQXhOems0T0RneApNelEyTUZrd0V3WUhLb1pJemowQ0FRWUlLb1pJemowREFRY0RRZ0FFSzRKVmdURUxIZTdFUEg3MVNQcE5KQ2p4CkZzV0xlNXVueVJHWlpZK1BlTTNoZU9RMW9YdnRPUW1tWVVGY1NKUUc1QXRnZnJjV2hDQWxPUmZvVjN4NllhTkMKTUVBd0RnWURWUjBQQVFIL0JBUURBZ0dHTUE4R0ExVWRFd0VCL3dRRk1BTUJBZjh3SFFZRFZSME9CQllFRk9KdApHamRsTTdRdTdvWXVHT0JNY3Via2VqRkFNQW9HQ0NxR1NNNDlCQU1DQTBrQU1FWUNJUURrekR1clYxUnE1VU1TCm1IU0wyU0YrUTZWRHBqQWhmWGhxZmkwQzRweStBQUloQUpLQzRzaW1CeitJK0kyN3JaZHZaY3VBU2JWZXNZVDAKMXFEWkFKNjVTQStuCi0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K
    server_tls_server-ca.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUxwanRlTEV0ZFY2NURsWW9DN0tDbFlFNXNxdCtlS1NJNUdEUVE0RVc3YUdvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFcHl1aU1sK3FkaU5VVEtPdVFjeUxFclZxSmoxZHVDTE1uNTIrdm5OVFp5UU9UZ1FlWkZMcwpCWG1HZ2FrTjhSZFRLRHF5Nk5qd01aTG1LQTk5YkRZRFp3PT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
    server_tls_service.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUpyeTJNTi9jZDVlYW1zWXMzVnJteHh4MGhINFpoTm0zRmhIaGVKMlBOQUhvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFWXZFZ1ZraWVOVXdNelAzN2tzOThkYmdlS3cxc1Bpa3JxNE0yR0RJNGZxWVF2MmxyTS9yZApnYjdINURLa1pGK1NPdTdxWkM2L2dPRVlMeTdzMFJqMTN3PT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-02T09:15:47Z"
    labels:
      cluster.x-k8s.io/cluster-name: servers
      clusterctl.cluster.x-k8s.io/move: ""
      controlplane.cluster.x-k8s.io/k3s-managed: ""
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:data:
          .: {}
          f:server_tls_client-ca.crt: {}
          f:server_tls_client-ca.key: {}
          f:server_tls_etcd_peer-ca.crt: {}
          f:server_tls_etcd_peer-ca.key: {}
          f:server_tls_etcd_server-ca.crt: {}
          f:server_tls_etcd_server-ca.key: {}
          f:server_tls_request-header-ca.crt: {}
          f:server_tls_request-header-ca.key: {}
          f:server_tls_server-ca.crt: {}
          f:server_tls_server-ca.key: {}
          f:server_tls_service.key: {}
        f:metadata:
          f:labels:
            .: {}
            f:cluster.x-k8s.io/cluster-name: {}
            f:clusterctl.cluster.x-k8s.io/move: {}
            f:controlplane.cluster.x-k8s.io/k3s-managed: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-02T09:15:47Z"
    name: servers-hosted-seed
    namespace: e2e-servers
    resourceVersion: "639"
    uid: 85d74de3-5869-4367-a357-cffb6b67d821
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    initialization: eyJ0aW1lIjoiMjAyNy0wMS0wMlQwOToxNTo0NloiLCJzZXJ2ZWQiOnRydWUsImNsdXN0ZXJVSUQiOiJmN2RjZGY1Ny01ZDY2LTRhYTQtYTM0MS1mMjk5ZjU1YWVhMzIiLCJuZXR3b3JrIjp7InNlcnZpY2VDaWRyIjpbIjEwLjk2LjAuMC8xMiJdfSwiY2VydGlmaWNhdGVzIjp7ImNhIjoiOWU3ZmVmNTk2YjhkNmRhYjRiMjNmYmU3OWZjMmZiMjMzMDczYmJiZTI4Yjc3Njg2YTkyMWRiN2Y4ZDE0Y2ZmYyIsImNhLWhhc2giOiI3ZGJhNzIyYTU1NzQ5NjAyZWMyY2NlMWFkNjkzMTcyNzFlMzg2ODgwMmZmZGU4MTRjOWI5N2UyMDUzMjlkNDEwIiwiY2NhIjoiOTc4ZTYzNjQwNzAzNWVkZjI2OWMyYTRmZTM4Nzk2NDFjNGFiMmI4NDI2NDkxN2U4MDdmYjAzNmQwYjY0NjI2MiIsImV0Y2QiOiI3Mjc0OWQ1MGZmMmU1YTFhNjEyMjBlNGFhYzZmMDJiNzU2NDhlNWFiOThjMzZkNzEwYTQ4ZTIxZjM0NTY4YzY0IiwiZXRjZC1wZWVyIjoiNzE3NzhmZWQzMzNiNWY2NmQ4NDc2NWU3MjhiYzExZWFkZjMzZTA5ZTY4NWJkOGMwM2Y0ZTg0Y2FlYjM2OTlhMCIsInByb3h5IjoiODEyN2RlMmRiNTRkZTA5NmY1MzQwZjdjMTI2NmFmZjViYTQzOWQ0NDBlNDFhNDJmY2I2YTUxZWM3MDA5ZTI2YSIsInJvb3QiOiJiOTBlY2QxOWMxNWQ2Yjc1NDg3YTMyNTFlNjQyOTRkNWE1NTZmOWQzZWZhMjE3YzhmYmYxZWE1OTgwYWEwMzM3Iiwic2EiOiIwZmJjNTFkZjQ0YWRlNWIyMTNkMDUxNWZkNjk0NDJiYzZkMmViM2FiYmQwZTViZGMyOGM4MjdmYTIxNDcyZGY0In19
    revision: MTc5ODg4MTM2Ng==
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-02T09:15:47Z"
    labels:
      cluster.x-k8s.io/cluster-name: servers
      clusterctl.cluster.x-k8s.io/move: ""
      controlplane.cluster.x-k8s.io/k3s-managed: ""
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:data:
          .: {}
          f:initialization: {}
          f:revision: {}
        f:metadata:
          f:labels:
            .: {}
            f:cluster.x-k8s.io/cluster-name: {}
            f:clusterctl.cluster.x-k8s.io/move: {}
            f:controlplane.cluster.x-k8s.io/k3s-managed: {}
          f:ownerReferences:
            .: {}
            k:{"uid":"b470ec80-f536-46d3-9421-88acbe70eedc"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-02T09:16:06Z"
    name: servers-k3s-records
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesHostedControlPlane
      name: servers
      uid: b470ec80-f536-46d3-9421-88acbe70eedc
    resourceVersion: "782"
    uid: 112f72f2-a7d0-47cb-b796-20f20d7644bb
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    value: YXBpVmVyc2lvbjogdjEKY2x1c3RlcnM6Ci0gY2x1c3RlcjoKICAgIGNlcnRpZmljYXRlLWF1dGhvcml0eS1kYXRhOiBMUzB0TFMxQ1JVZEpUaUJEUlZKVVNVWkpRMEZVUlMwdExTMHRDazFKU1VKd2FrTkRRVlYxWjBGM1NVSkJaMGxSWmxjNFVqWnpTamRHV2t4Vk1ETlBPVEZxVjJaT1ZFRkxRbWRuY1docmFrOVFVVkZFUVdwQmFFMVNPSGNLU0ZGWlJGWlJVVVJFUWxweVRUTk5kR050T1haa1F6RnFXVlZCZUU1NmF6UlBSR2Q0VFhwUk1rMUNORmhFVkVrelRVUkZkMDFxUVRWTlZFRXdUbXh2V0FwRVZFMHlUVlJKZWsxRVFUVk5WRlV3VG14dmQwbDZSV2hOUWpoSFFURlZSVUYzZDFsaGVrNTZURmhPYkdOdVdteGphVEZxV1ZWQmVFNTZhelJQUkdkNENrMTZVVEpOUm10M1JYZFpTRXR2V2tsNmFqQkRRVkZaU1V0dldrbDZhakJFUVZGalJGRm5RVVZ3ZVhWcFRXd3JjV1JwVGxWVVMwOTFVV041VEVWeVZuRUtTbW94WkhWRFRFMXVOVElyZG01T1ZGcDVVVTlVWjFGbFdrWk1jMEpZYlVkbllXdE9PRkprVkV0RWNYazJUbXAzVFZwTWJVdEJPVGxpUkZsRVdqWk9hZ3BOUjBWM1JHZFpSRlpTTUZCQlVVZ3ZRa0ZSUkVGblIwZE5RVGhIUVRGVlpFVjNSVUl2ZDFGR1RVRk5Ra0ZtT0hkSVVWbEVWbEl3VDBKQ1dVVkdSbXBzQ2pKelprdFpNRzkwV25CTE5WVjBiazE2V1ZWMVpsYzVWazFDT0VkQk1WVmtTWGRSV1UxQ1lVRkdUMHAwUjJwa2JFMDNVWFUzYjFsMVIwOUNUV04xWW1zS1pXcEdRVTFCYjBkRFEzRkhVMDAwT1VKQlRVTkJNR3RCVFVWWlEwbFJRMDV4WVRCdmMxVkpjRzlYV1U4M2JsaGlMMjB2UWsxQmRDOXZjVmN2THpONGRBcDZMMk5EZFdKcmIyOTNTV2hCVG1oNmVDOU9lV2RsT0UwNFFXVkJTRzVXVjJWMFRrOU9jMUF5T1ZrM1ZITlJZaTlKVUdKWFprOTVUQW90TFMwdExVVk9SQ0JEUlZKVVNVWkpRMEZVUlMwdExTMHRDaTB0TFMwdFFrVkhTVTRnUTBWU1ZFbEdTVU5CVkVVdExTMHRMUXBOU1VsQ2FGUkRRMEZUY1dkQmQwbENRV2RKVVVoUk1YRjRlbEJrYkdNeWVFb3ZUbWRTZG5Rd01WUkJTMEpuWjNGb2EycFBVRkZSUkVGcVFXaE5VamgzQ2toUldVUldVVkZFUkVKYWNrMHpUWFJqYlRsMlpFTXhhbGxWUVhoT2VtczBUMFJuZUUxNlVUSk5RMEZZUkZSSk0wMUVSWGROYWtFMVRWUkJNRTVzYjFrS1JIcEpkMDVVV1hoTmFra3hUVVJyZUU1VVVUSlhha0ZvVFZJNGQwaFJXVVJXVVZGRVJFSmFjazB6VFhSamJUbDJaRU14YWxsVlFYaE9lbXMwVDBSbmVBcE5lbEV5VFVacmQwVjNXVWhMYjFwSmVtb3dRMEZSV1VsTGIxcEplbW93UkVGUlkwUlJaMEZGU3pSS1ZtZFVSVXhJWlRkRlVFZzNNVk5RY0U1S1EycDRDa1p6VjB4bE5YVnVlVkpIV2xwWksxQmxUVE5vWlU5Uk1XOVlkblJQVVcxdFdWVkdZMU5LVVVjMVFYUm5abkpqVjJoRFFXeFBVbVp2VmpONE5sbGhUa01LVFVWQmQwUm5XVVJXVWpCUVFWRklMMEpCVVVSQlowZEhUVUU0UjBFeFZXUkZkMFZDTDNkUlJrMUJUVUpCWmpoM1NGRlpSRlpTTUU5Q1FsbEZSazlLZEFwSGFtUnNUVGRSZFRkdldYVkhUMEpOWTNWaWEyVnFSa0ZOUVc5SFEwTnhSMU5OTkRsQ1FVMURRVEJyUVUxRldVTkpVVVJyZWtSMWNsWXhVbkUxVlUxVENtMUlVMHd5VTBZclVUWldSSEJxUVdobVdHaHhabWt3UXpSd2VTdEJRVWxvUVVwTFF6UnphVzFDZWl0Skswa3lOM0phWkhaYVkzVkJVMkpXWlhOWlZEQUtNWEZFV2tGS05qVlRRU3R1Q2kwdExTMHRSVTVFSUVORlVsUkpSa2xEUVZSRkxTMHRMUzBLCiAgICBzZXJ2ZXI6IGh0dHBzOi8vMTAuMjEzLjE5My4xOjY0NDMKICBuYW1lOiBzZXJ2ZXJzCmNvbnRleHRzOgotIGNvbnRleHQ6CiAgICBjbHVzdGVyOiBzZXJ2ZXJzCiAgICB1c2VyOiBzZXJ2ZXJzLWFkbWluCiAgbmFtZTogc2VydmVycy1hZG1pbkBzZXJ2ZXJzCmN1cnJlbnQtY29udGV4dDogc2VydmVycy1hZG1pbkBzZXJ2ZXJzCmtpbmQ6IENvbmZpZwp1c2VyczoKLSBuYW1lOiBzZXJ2ZXJzLWFkbWluCiAgdXNlcjoKICAgIGNsaWVudC1jZXJ0aWZpY2F0ZS1kYXRhOiBMUzB0TFMxQ1JVZEpUaUJEUlZKVVNVWkpRMEZVUlMwdExTMHRDazFKU1VKdWFrTkRRVlZQWjBGM1NVSkJaMGxSV0ZaWlpGQlNPVFJyTDBwMVJpdEdSRkkzVlV4d1JFRkxRbWRuY1docmFrOVFVVkZFUVdwQmFrMVRSWGNLU0hkWlJGWlJVVVJFUW1oeVRUTk5kRmt5ZUhCYVZ6VXdURmRPYUZGRVJUTlBWR2MwVDBSRmVrNUVXWGRJYUdOT1RXcGpkMDFVUVhsTlJHZDRUbFJSTXdwWGFHTk9UV3BuZDAxVVFYbE5SR3Q0VGxSUk0xZHFRVEJOVW1OM1JsRlpSRlpSVVV0RmR6VjZaVmhPTUZwWE1EWmlWMFo2WkVkV2VXTjZSVnBOUW1OSENrRXhWVVZCZUUxUllUTldhVnBZU25WYVdGSnNZM2t4YUZwSE1YQmlha0phVFVKTlIwSjVjVWRUVFRRNVFXZEZSME5EY1VkVFRUUTVRWGRGU0VFd1NVRUtRazluUVZNM1pEZFFVU3RPVVhOcU5sazFhVmRzWW5aTU1VVlJlVGRDVlhKNE1GUlRRamROVDA1dFFuQlFjemh3TWpGQ05XbGlOM2xEZEhkTmNtTnBlUXBoVTI1R1pFRnJTVlU1YUVGd2MyaEtiazluY0V4S1EycFRSRUpIVFVFMFIwRXhWV1JFZDBWQ0wzZFJSVUYzU1VoblJFRlVRbWRPVmtoVFZVVkVSRUZMQ2tKblozSkNaMFZHUWxGalJFRnFRV1pDWjA1V1NGTk5SVWRFUVZkblFsSXZUMGh2UlUwMFRTdEhObVZNZDNsSFZHaEhiMngxYTAwM1ZGUkJTMEpuWjNFS2FHdHFUMUJSVVVSQlowNUtRVVJDUjBGcFJVRXlNa2hvTUc5NWJFeFVRMjVwVlZRMlQyUlRWRWhQYzFGTE5scE9jRWxKWjNreGVVbzRSRFJPZVV4UlF3cEpVVVJzYW1GaWVUaDFWV2RqTDJGc2IxbHhhWEJsVERsQ2IzRjVOMWRRUVVWYWQxVjZVRUZTYUdwVldsSkJQVDBLTFMwdExTMUZUa1FnUTBWU1ZFbEdTVU5CVkVVdExTMHRMUW90TFMwdExVSkZSMGxPSUVORlVsUkpSa2xEUVZSRkxTMHRMUzBLVFVsSlFuQnFRME5CVlhsblFYZEpRa0ZuU1ZGYVFqbGtXVkJLTDBKS1FrSndTVk0zZVhoaVVWaDZRVXRDWjJkeGFHdHFUMUJSVVVSQmFrRnBUVk5CZHdwSVoxbEVWbEZSUkVSQ1pISk5NMDEwWTIwNWRtUkRNV3BaTWtaQlRWUmpOVTlFWnpSTlZFMHdUbXBCWlVaM01IbE9la0Y0VFVSSmQwOVVSWGRPUkZwaENrWjNNSHBPYWtWNVRYcEJkMDlVUlRGT1JGcGhUVU5OZUVsVVFXWkNaMDVXUWtGTlRVZEhjM3BqZVRGcVlrZHNiR0p1VVhSWk1rWkJUVlJqTlU5RVp6UUtUVlJOTUU1cVFscE5RazFIUW5seFIxTk5ORGxCWjBWSFEwTnhSMU5OTkRsQmQwVklRVEJKUVVKSk5XVlVNblJoY0dKSFowMTZhU3RQYWxwSlVscHZad3BKV0d0SllYQnBXRFI2VWpoNlIyZFJLMHBGWVUweFZrbDVOelJrUzNWNFZIY3ZSblpDVDJJelNrOVBPRzVCZGtaWFR5OW5lSHB6TW5neFUyaG9SMWRxQ2xsNlFtaE5RVFJIUVRGVlpFUjNSVUl2ZDFGRlFYZEpRbWhxUVZCQ1owNVdTRkpOUWtGbU9FVkNWRUZFUVZGSUwwMUNNRWRCTVZWa1JHZFJWMEpDVWk4S1QwaHZSVTAwVFN0SE5tVk1kM2xIVkdoSGIyeDFhMDAzVkZSQlprSm5UbFpJVTAxRlIwUkJWMmRDVkM5TVFrOUlURWxCUTNCU1pEY3JPVGRaY2xsUVN3cFdWbWhZVm1wQlMwSm5aM0ZvYTJwUFVGRlJSRUZuVGtsQlJFSkdRV2xGUVhrdlkyNW1XV2cxUm1ZeU55OHlLMUE1YTJscVdETlBhSHBaTTA5NWJGQk1Damt2ZGsxaE9XdDNjRzluUTBsSE9WTmlaRXRWYTNsUlprSkpRbXBaVmtFck5qQmpkQ3RNTVVNNU1FeHhXRGg0ZVhOTVEzRlVWbVJFQ2kwdExTMHRSVTVFSUVORlVsUkpSa2xEUVZSRkxTMHRMUzBLCiAgICBjbGllbnQta2V5LWRhdGE6IExTMHRMUzFDUlVkSlRpQkZReUJRVWtsV1FWUkZJRXRGV1MwdExTMHRDazFJWTBOQlVVVkZTVUY2ZDJWNFJtbEtPRkpSVG1VeloxVk5OSEpWVEdKeFdVSTJlbFY0V0hKSlFXNU5iRUZEWjJWV1UxcHZRVzlIUTBOeFIxTk5ORGtLUVhkRlNHOVZVVVJSWjBGRk5rRkNUSFF6Y3psRU5ERkRlVkJ3YW0xS1lWWjFPSFpWVWtSTWMwWlRka2hTVGtsSWMzYzBNbGxIYXl0NmVXNWlWVWh0U2dwMmRrbExNMEY1ZEhsTVNuQkxZMVl3UTFGb1ZESkZRMjE1Ulcxak5rTnJjMnRCUFQwS0xTMHRMUzFGVGtRZ1JVTWdVRkpKVmtGVVJTQkxSVmt0TFMwdExRbz0K
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-02T09:15:47Z"
    labels:
      cluster.x-k8s.io/cluster-name: servers
      clusterctl.cluster.x-k8s.io/move: ""
      controlplane.cluster.x-k8s.io/k3s-managed: ""
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:data:
          .: {}
          f:value: {}
        f:metadata:
          f:labels:
            .: {}
            f:cluster.x-k8s.io/cluster-name: {}
            f:clusterctl.cluster.x-k8s.io/move: {}
            f:controlplane.cluster.x-k8s.io/k3s-managed: {}
          f:ownerReferences:
            .: {}
            k:{"uid":"b470ec80-f536-46d3-9421-88acbe70eedc"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-02T09:15:47Z"
    name: servers-kubeconfig
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesHostedControlPlane
      name: servers
      uid: b470ec80-f536-46d3-9421-88acbe70eedc
    resourceVersion: "649"
    uid: ff02b569-a7b2-4914-bcd2-4b9cebbd7b9d
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJyekNDQVZhZ0F3SUJBZ0lRS1FwK2dSOFN2UlA2TWozZStVczdDREFLQmdncWhrak9QUVFEQWpBa01TSXcKSUFZRFZRUUREQmxyTTNNdGNtOXZkQzF3Y205NGVVQXhOems0T0RneE16UTJNQjRYRFRJM01ERXdNakE1TVRBMApObG9YRFRNMk1USXpNREE1TVRVME5sb3dLekVwTUNjR0ExVUVBd3dnYXpOekxYSmxjWFZsYzNRdGFHVmhaR1Z5CkxXTmhRREUzT1RnNE9ERXpORFl3V1RBVEJnY3Foa2pPUFFJQkJnZ3Foa2pPUFFNQkJ3TkNBQVFyVlNiWURpb0cKZ0RlWnJWWFBWcERiby8zSzcvTERWL2p6R2FtRE40Qi84b0tUeFhzdGZuZ3pGY1JMR04wUDJZczhESlpncWFWcQo2cmQ0cjhrU3NWWFRvMk13WVRBT0JnTlZIUThCQWY4RUJBTUNBWVl3RHdZRFZSMFRBUUgvQkFVd0F3RUIvekFkCkJnTlZIUTRFRmdRVVdJU1V2WXBnRm93SjIyYWJnT2k2eGRtaHVFa3dId1lEVlIwakJCZ3dGb0FVTEpZNTFHMDQKSm1IVC92MzN3OU42NnVPZUFzRXdDZ1lJS29aSXpqMEVBd0lEUndBd1JBSWdJcmhLTEMwdThGTWFTVTNySldTaApRelFwckxtcGlXYU9jQmp4SmVXV3VxSUNJRXRWWXArbEZ1Wk1ieGNqTkxnbEZ1S2tEVWtIK2FKSi9vNkZsQUZwCkl2RjkKLS0tLS1FTkQgQ0VSVElGSUNBVEUtLS0tLQotLS0tLUJFR0lOIENFUlRJRklDQVRFLS0tLS0KTUlJQml6Q0NBVENnQXdJQkFnSVFNeGhyV3d6RnpLd3hRbG9sZUpmQ296QUtCZ2dxaGtqT1BRUURBakFrTVNJdwpJQVlEVlFRRERCbHJNM010Y205dmRDMXdjbTk0ZVVBeE56azRPRGd4TXpRMk1DQVhEVEkzTURFd01qQTVNVEEwCk5sb1lEekl3TlRZeE1qSTFNRGt4TlRRMldqQWtNU0l3SUFZRFZRUUREQmxyTTNNdGNtOXZkQzF3Y205NGVVQXgKTnprNE9EZ3hNelEyTUZrd0V3WUhLb1pJemowQ0FRWUlLb1pJemowREFRY0RRZ0FFc0wyUVlvMEdtM1M3ZTEybgpJUnozWjUxWXJHN1Z2M25yTkMwck1XU3o4VGF4dklkS1preDZSUnhxdVlOeGVpUzZtdUFDTEx2WnJ2MHZMd1lqCms4RG9nNk5DTUVBd0RnWURWUjBQQVFIL0JBUURBZ0dHTUE4R0ExVWRFd0VCL3dRRk1BTUJBZjh3SFFZRFZSME8KQkJZRUZDeVdPZFJ0T0NaaDAvNzk5OFBUZXVyam5nTEJNQW9HQ0NxR1NNNDlCQU1DQTBrQU1FWUNJUUNQQ3ArMgpFV0l5UTlEQU42ZFgxNDhnL2lDUzE5a2pQSjhLS0w5eW9VbEJ1QUloQUpoWWNROWlKMG9qczBJMVJGUndTRVBrCkdieUxJK3NkQVZLNTMvSnE5M3p3Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUUzNkJVYk5FWE5hTzgwNGpKU3dRTEFqNEZMVkNMakxyUWc4ZWZZS3hQdVFvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFSzFVbTJBNHFCb0EzbWExVnoxYVEyNlA5eXUveXcxZjQ4eG1wZ3plQWYvS0NrOFY3TFg1NApNeFhFU3hqZEQ5bUxQQXlXWUttbGF1cTNlSy9KRXJGVjB3PT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-02T09:15:46Z"
    labels:
      cluster.x-k8s.io/cluster-name: servers
      clusterctl.cluster.x-k8s.io/move: ""
      controlplane.cluster.x-k8s.io/k3s-managed: ""
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:data:
          .: {}
          f:tls.crt: {}
          f:tls.key: {}
        f:metadata:
          f:labels:
            .: {}
            f:cluster.x-k8s.io/cluster-name: {}
            f:clusterctl.cluster.x-k8s.io/move: {}
            f:controlplane.cluster.x-k8s.io/k3s-managed: {}
          f:ownerReferences:
            .: {}
            k:{"uid":"b470ec80-f536-46d3-9421-88acbe70eedc"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-02T09:15:46Z"
    name: servers-proxy
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesHostedControlPlane
      name: servers
      uid: b470ec80-f536-46d3-9421-88acbe70eedc
    resourceVersion: "629"
    uid: c343eae4-7506-4c31-90f3-1ef829235c4f
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    cca.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJoVENDQVN5Z0F3SUJBZ0lRSDhBVSs2STdoRmJQc2pmMTlZVVNkakFLQmdncWhrak9QUVFEQWpBaU1TQXcKSGdZRFZRUUREQmRyTTNNdGNtOXZkQzFqWTJGQU1UYzVPRGc0TVRNME5qQWdGdzB5TnpBeE1ESXdPVEV3TkRaYQpHQTh5TURVMk1USXlOVEE1TVRVME5sb3dJakVnTUI0R0ExVUVBd3dYYXpOekxYSnZiM1F0WTJOaFFERTNPVGc0Ck9ERXpORFl3V1RBVEJnY3Foa2pPUFFJQkJnZ3Foa2pPUFFNQkJ3TkNBQVFwK21SdnRVeWQ3anhqMVhnZnRsRmwKNDJIOTNDQjZhalBjRGtqaVFiMmxIQlZ6QUhVb1NNVVdRazJpYmJBTisrZUJ0bXh1V3BzVFBzMjBVMlZ6L3pUUwpvMEl3UURBT0JnTlZIUThCQWY4RUJBTUNBWVl3RHdZRFZSMFRBUUgvQkFVd0F3RUIvekFkQmdOVkhRNEVGZ1FVCi95d1RoeXlBQXFVWGUvdmUySzJEeWxWWVYxWXdDZ1lJS29aSXpqMEVBd0lEUndBd1JBSWdKV0tBQklpNy9UWi8KOEtyUlJISTlUUi9UMVN0T1B6L3RZQWdLMFU3WnZIOENJQjN6YzV2ZnpXbmlQd1ZYbURxVUlIaUlKdXlqRGtoeQo4d2VLVjQrWmtoZUwKLS0tLS1FTkQgQ0VSVElGSUNBVEUtLS0tLQo=
    cca.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUxsOHFIMHdPWnRaazlZdjUyRW9UdDRaRjg3clplVmUvWFYzRzIveE8wdkxvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFS2Zwa2I3Vk1uZTQ4WTlWNEg3WlJaZU5oL2R3Z2Vtb3ozQTVJNGtHOXBSd1Zjd0IxS0VqRgpGa0pOb20yd0Rmdm5nYlpzYmxxYkV6N050Rk5sYy84MDBnPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
    etcd-peer.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJrVENDQVRpZ0F3SUJBZ0lRY1VxeVpwMlhMemxNQ2Q0QmU1VEtpekFLQmdncWhrak9QUVFEQWpBb01TWXcKSkFZRFZRUUREQjFyTTNNdGNtOXZkQzFsZEdOa0xYQmxaWEpBTVRjNU9EZzRNVE0wTmpBZ0Z3MHlOekF4TURJdwpPVEV3TkRaYUdBOHlNRFUyTVRJeU5UQTVNVFUwTmxvd0tERW1NQ1FHQTFVRUF3d2Rhek56TFhKdmIzUXRaWFJqClpDMXdaV1Z5UURFM09UZzRPREV6TkRZd1dUQVRCZ2NxaGtqT1BRSUJCZ2dxaGtqT1BRTUJCd05DQUFRWUtBNlEKY0drUjMvZ1kyU0pscDVqaGFvb3Y3aTRKeHlRL0wwV0UwN09nZlhMWXBpWTNVcVZrWVNWcDg1SHMzc1hVYWQ4eQpTNDBaZHp4VjJsbVh5U0tibzBJd1FEQU9CZ05WSFE4QkFmOEVCQU1DQVlZd0R3WURWUjBUQVFIL0JBVXdBd0VCCi96QWRCZ05WSFE0RUZnUVVqUHBYRTRKY3FnUVplT3pIOWNnSWhpa3FhcFF3Q2dZSUtvWkl6ajBFQXdJRFJ3QXcKUkFJZ2YreTE2Nml5N3V6NzZmdlB6ZTlRbXpDTmtFRFNNN1hIL0hWTFdmZHVkaXdDSUR2UlhHQ0ZSQld4QUJxdApveEVXL1o2YmEyc0RuaEpjT3FoWWZSL2FZTXpTCi0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K
    etcd-peer.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUlCQkZlNG96NU4zZjNvQ1J5cFhLV1QrT0hVcHpiM3Brb0lZSEE3aHJIRkJvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFR0NnT2tIQnBFZC80R05raVphZVk0V3FLTCs0dUNjY2tQeTlGaE5Pem9IMXkyS1ltTjFLbApaR0VsYWZPUjdON0YxR25mTWt1TkdYYzhWZHBabDhraW13PT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
    etcd.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJpRENDQVM2Z0F3SUJBZ0lRWGdBMllVZVU4WGdtYkdrUUZHOWh3ekFLQmdncWhrak9QUVFEQWpBak1TRXcKSHdZRFZRUUREQmhyTTNNdGNtOXZkQzFsZEdOa1FERTNPVGc0T0RFek5EWXdJQmNOTWpjd01UQXlNRGt4TURRMgpXaGdQTWpBMU5qRXlNalV3T1RFMU5EWmFNQ014SVRBZkJnTlZCQU1NR0dzemN5MXliMjkwTFdWMFkyUkFNVGM1Ck9EZzRNVE0wTmpCWk1CTUdCeXFHU000OUFnRUdDQ3FHU000OUF3RUhBMElBQkIyREdoUHFSU3h6b0M1YWp2NUMKemVIRFdmdERrdk43alU5VForSXZnM2lzc2Q2N3VHZTJNdlpvOXdDTVpjSU1hc2szQ254S1gvaW85SGJNOEh6TQoyMVNqUWpCQU1BNEdBMVVkRHdFQi93UUVBd0lCaGpBUEJnTlZIUk1CQWY4RUJUQURBUUgvTUIwR0ExVWREZ1FXCkJCUjhBU25seko4bTdMaTlGRDk3SDMzVTV6ODBnakFLQmdncWhrak9QUVFEQWdOSUFEQkZBaUVBbDNSczk1cUYKUU12VjJLOXRVVkNxa0NvME5lR3QyZ2pDM2NTNlZBdGhZNXdDSUgvdmZVWkFmNUMrTEpqMVpHR01uM3FJSWdQRApQQWxZU3dYUUZPK1h1WEdRCi0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K
    etcd.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSVBhdGNvUTIwcWl3QjhyUWxSQlhmOS9UWVBvRm1FeUVUcG9Nc2ZpVmlHcGxvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFSFlNYUUrcEZMSE9nTGxxTy9rTE40Y05aKzBPUzgzdU5UMU5uNGkrRGVLeXgzcnU0WjdZeQo5bWozQUl4bHdneHF5VGNLZkVwZitLajBkc3p3Zk16YlZBPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
    proxy.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJpekNDQVRDZ0F3SUJBZ0lRTXhocld3ekZ6S3d4UWxvbGVKZkNvekFLQmdncWhrak9QUVFEQWpBa01TSXcKSUFZRFZRUUREQmxyTTNNdGNtOXZkQzF3Y205NGVVQXhOems0T0RneE16UTJNQ0FYRFRJM01ERXdNakE1TVRBMApObG9ZRHpJd05UWXhNakkxTURreE5UUTJXakFrTVNJd0lBWURWUVFEREJsck0zTXRjbTl2ZEMxd2NtOTRlVUF4Ck56azRPRGd4TXpRMk1Ga3dFd1lIS29aSXpqMENBUVlJS29aSXpqMERBUWNEUWdBRXNMMlFZbzBHbTNTN2UxMm4KSVJ6M1o1MVlyRzdWdjNuck5DMHJNV1N6OFRheHZJZEtaa3g2UlJ4cXVZTnhlaVM2bXVBQ0xMdlpydjB2THdZagprOERvZzZOQ01FQXdEZ1lEVlIwUEFRSC9CQVFEQWdHR01BOEdBMVVkRXdFQi93UUZNQU1CQWY4d0hRWURWUjBPCkJCWUVGQ3lXT2RSdE9DWmgwLzc5OThQVGV1cmpuZ0xCTUFvR0NDcUdTTTQ5QkFNQ0Ewa0FNRVlDSVFDUENwKzIKRVdJeVE5REFONmRYMTQ4Zy9pQ1MxOWtqUEo4S0tMOXlvVWxCdUFJaEFKaFljUTlpSjBvanMwSTFSRlJ3U0VQawpHYnlMSStzZEFWSzUzL0pxOTN6dwotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCg==
    proxy.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSU5zQnpoRy9KNWg4OE5UNzhFUjlkYnBnYWt1bzRHdTVsYkFtZ01hOFBFUHFvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFc0wyUVlvMEdtM1M3ZTEybklSejNaNTFZckc3VnYzbnJOQzByTVdTejhUYXh2SWRLWmt4NgpSUnhxdVlOeGVpUzZtdUFDTEx2WnJ2MHZMd1lqazhEb2d3PT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
    tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJoVENDQVNxZ0F3SUJBZ0lRSFExcXh6UGRsYzJ4Si9OZ1J2dDAxVEFLQmdncWhrak9QUVFEQWpBaE1SOHcKSFFZRFZRUUREQlpyTTNNdGNtOXZkQzFqWVVBeE56azRPRGd4TXpRMk1DQVhEVEkzTURFd01qQTVNVEEwTmxvWQpEekl3TlRZeE1qSTFNRGt4TlRRMldqQWhNUjh3SFFZRFZRUUREQlpyTTNNdGNtOXZkQzFqWVVBeE56azRPRGd4Ck16UTJNRmt3RXdZSEtvWkl6ajBDQVFZSUtvWkl6ajBEQVFjRFFnQUVLNEpWZ1RFTEhlN0VQSDcxU1BwTkpDangKRnNXTGU1dW55UkdaWlkrUGVNM2hlT1Exb1h2dE9RbW1ZVUZjU0pRRzVBdGdmcmNXaENBbE9SZm9WM3g2WWFOQwpNRUF3RGdZRFZSMFBBUUgvQkFRREFnR0dNQThHQTFVZEV3RUIvd1FGTUFNQkFmOHdIUVlEVlIwT0JCWUVGT0p0CkdqZGxNN1F1N29ZdUdPQk1jdWJrZWpGQU1Bb0dDQ3FHU000OUJBTUNBMGtBTUVZQ0lRRGt6RHVyVjFScTVVTVMKbUhTTDJTRitRNlZEcGpBaGZYaHFmaTBDNHB5K0FBSWhBSktDNHNpbUJ6K0krSTI3clpkdlpjdUFTYlZlc1lUMAoxcURaQUo2NVNBK24KLS0tLS1FTkQgQ0VSVElGSUNBVEUtLS0tLQo=
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUxzZzQ2L24rYURzTmVxcHlOSnZHdkhPa0k1ais2cFVOZFpnWGQ0cTk1c1hvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFSzRKVmdURUxIZTdFUEg3MVNQcE5KQ2p4RnNXTGU1dW55UkdaWlkrUGVNM2hlT1Exb1h2dApPUW1tWVVGY1NKUUc1QXRnZnJjV2hDQWxPUmZvVjN4NllRPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-02T09:15:46Z"
    labels:
      cluster.x-k8s.io/cluster-name: servers
      clusterctl.cluster.x-k8s.io/move: ""
      controlplane.cluster.x-k8s.io/k3s-managed: ""
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:data:
          .: {}
          f:cca.crt: {}
          f:cca.key: {}
          f:etcd-peer.crt: {}
          f:etcd-peer.key: {}
          f:etcd.crt: {}
          f:etcd.key: {}
          f:proxy.crt: {}
          f:proxy.key: {}
          f:tls.crt: {}
          f:tls.key: {}
        f:metadata:
          f:labels:
            .: {}
            f:cluster.x-k8s.io/cluster-name: {}
            f:clusterctl.cluster.x-k8s.io/move: {}
            f:controlplane.cluster.x-k8s.io/k3s-managed: {}
          f:ownerReferences:
            .: {}
            k:{"uid":"b470ec80-f536-46d3-9421-88acbe70eedc"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-02T09:15:46Z"
    name: servers-root
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesHostedControlPlane
      name: servers
      uid: b470ec80-f536-46d3-9421-88acbe70eedc
    resourceVersion: "624"
    uid: 26fbe90e-e1fa-47a3-8e43-9529218b614d
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    tls.crt: LS0tLS1CRUdJTiBQVUJMSUMgS0VZLS0tLS0KTUZrd0V3WUhLb1pJemowQ0FRWUlLb1pJemowREFRY0RRZ0FFWXZFZ1ZraWVOVXdNelAzN2tzOThkYmdlS3cxcwpQaWtycTRNMkdESTRmcVlRdjJsck0vcmRnYjdINURLa1pGK1NPdTdxWkM2L2dPRVlMeTdzMFJqMTN3PT0KLS0tLS1FTkQgUFVCTElDIEtFWS0tLS0tCg==
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUpyeTJNTi9jZDVlYW1zWXMzVnJteHh4MGhINFpoTm0zRmhIaGVKMlBOQUhvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFWXZFZ1ZraWVOVXdNelAzN2tzOThkYmdlS3cxc1Bpa3JxNE0yR0RJNGZxWVF2MmxyTS9yZApnYjdINURLa1pGK1NPdTdxWkM2L2dPRVlMeTdzMFJqMTN3PT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-02T09:15:46Z"
    labels:
      cluster.x-k8s.io/cluster-name: servers
      clusterctl.cluster.x-k8s.io/move: ""
      controlplane.cluster.x-k8s.io/k3s-managed: ""
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:data:
          .: {}
          f:tls.crt: {}
          f:tls.key: {}
        f:metadata:
          f:labels:
            .: {}
            f:cluster.x-k8s.io/cluster-name: {}
            f:clusterctl.cluster.x-k8s.io/move: {}
            f:controlplane.cluster.x-k8s.io/k3s-managed: {}
          f:ownerReferences:
            .: {}
            k:{"uid":"b470ec80-f536-46d3-9421-88acbe70eedc"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-02T09:15:46Z"
    name: servers-sa
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesHostedControlPlane
      name: servers
      uid: b470ec80-f536-46d3-9421-88acbe70eedc
    resourceVersion: "630"
    uid: 311e3252-2a69-442a-bd98-f8164dffd228
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    current: ZWEyOGM1OGM3MGI2
    ea28c58c70b6: ZTVkOTUzMTdiMzc4MTU3NDEyZGEwYmE4ZTNmMDdhZTI=
    ea28c58c70b6.agent-token: YTQxY2I5MmVhOTg4NDEwMzIzNjk5ZTNiY2ZhNDdkYjA=
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-02T09:16:06Z"
    labels:
      cluster.x-k8s.io/cluster-name: servers
      clusterctl.cluster.x-k8s.io/move: ""
      controlplane.cluster.x-k8s.io/k3s-managed: ""
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:data:
          .: {}
          f:current: {}
          f:ea28c58c70b6: {}
          f:ea28c58c70b6.agent-token: {}
        f:metadata:
          f:labels:
            .: {}
            f:cluster.x-k8s.io/cluster-name: {}
            f:clusterctl.cluster.x-k8s.io/move: {}
            f:controlplane.cluster.x-k8s.io/k3s-managed: {}
          f:ownerReferences:
            .: {}
            k:{"uid":"b470ec80-f536-46d3-9421-88acbe70eedc"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-02T09:16:06Z"
    name: servers-snapshot-tokens
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesHostedControlPlane
      name: servers
      uid: b470ec80-f536-46d3-9421-88acbe70eedc
    resourceVersion: "787"
    uid: 34d592a8-575c-47b4-b231-f8c4df8b3487
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    agent-token: YTQxY2I5MmVhOTg4NDEwMzIzNjk5ZTNiY2ZhNDdkYjA=
    value: ZTVkOTUzMTdiMzc4MTU3NDEyZGEwYmE4ZTNmMDdhZTI=
  kind: Secret
  metadata:
    annotations:
      controlplane.cluster.x-k8s.io/k3s-token-ca-hash: 7dba722a55749602ec2cce1ad69317271e3868802ffde814c9b97e205329d410
      controlplane.cluster.x-k8s.io/k3s-token-verified: 3ebf5aef0037db6f606bf04fbc312853772de315c83fae673f26c8fb993ad57a
    creationTimestamp: "2027-01-02T09:15:47Z"
    labels:
      cluster.x-k8s.io/cluster-name: servers
      clusterctl.cluster.x-k8s.io/move: ""
      controlplane.cluster.x-k8s.io/k3s-managed: ""
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:data:
          .: {}
          f:agent-token: {}
          f:value: {}
        f:metadata:
          f:annotations:
            .: {}
            f:controlplane.cluster.x-k8s.io/k3s-token-ca-hash: {}
            f:controlplane.cluster.x-k8s.io/k3s-token-verified: {}
          f:labels:
            .: {}
            f:cluster.x-k8s.io/cluster-name: {}
            f:clusterctl.cluster.x-k8s.io/move: {}
            f:controlplane.cluster.x-k8s.io/k3s-managed: {}
          f:ownerReferences:
            .: {}
            k:{"uid":"b470ec80-f536-46d3-9421-88acbe70eedc"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-02T09:15:47Z"
    name: servers-token
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesHostedControlPlane
      name: servers
      uid: b470ec80-f536-46d3-9421-88acbe70eedc
    resourceVersion: "635"
    uid: 54368686-0ce6-4a47-9d2a-8d1a30277742
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations:
      pv.kubernetes.io/bind-completed: "yes"
      pv.kubernetes.io/bound-by-controller: "yes"
      volume.beta.kubernetes.io/storage-provisioner: sandbox.infrastructure.cluster.x-k8s.io/directory
      volume.kubernetes.io/storage-provisioner: sandbox.infrastructure.cluster.x-k8s.io/directory
    creationTimestamp: "2027-01-02T09:15:48Z"
    finalizers:
    - kubernetes.io/pvc-protection
    labels:
      cluster.x-k8s.io/cluster-name: servers
      controlplane.cluster.x-k8s.io/k3s-hosted: servers
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            .: {}
            f:cluster.x-k8s.io/cluster-name: {}
            f:controlplane.cluster.x-k8s.io/k3s-hosted: {}
        f:spec:
          f:accessModes: {}
          f:resources:
            f:requests:
              .: {}
              f:storage: {}
          f:volumeMode: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-02T09:15:48Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:pv.kubernetes.io/bind-completed: {}
            f:pv.kubernetes.io/bound-by-controller: {}
            f:volume.beta.kubernetes.io/storage-provisioner: {}
            f:volume.kubernetes.io/storage-provisioner: {}
        f:spec:
          f:volumeName: {}
      manager: kube-controller-manager
      operation: Update
      time: "2027-01-02T09:15:48Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:accessModes: {}
          f:capacity:
            .: {}
            f:storage: {}
          f:phase: {}
      manager: kube-controller-manager
      operation: Update
      subresource: status
      time: "2027-01-02T09:15:48Z"
    name: servers-data
    namespace: e2e-servers
    resourceVersion: "662"
    uid: be55482f-d870-4947-a4ad-eb82d96f79ab
  spec:
    accessModes:
    - ReadWriteOnce
    resources:
      requests:
        storage: 5Gi
    storageClassName: standard
    volumeMode: Filesystem
    volumeName: pvc-be55482f-d870-4947-a4ad-eb82d96f79ab
  status:
    accessModes:
    - ReadWriteOnce
    capacity:
      storage: 5Gi
    phase: Bound
- apiVersion: v1
  kind: Service
  metadata:
    creationTimestamp: "2027-01-02T09:15:47Z"
    labels:
      cluster.x-k8s.io/cluster-name: servers
      controlplane.cluster.x-k8s.io/k3s-hosted: servers
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            f:cluster.x-k8s.io/cluster-name: {}
            f:controlplane.cluster.x-k8s.io/k3s-hosted: {}
          f:ownerReferences:
            k:{"uid":"b470ec80-f536-46d3-9421-88acbe70eedc"}: {}
        f:spec:
          f:ports:
            k:{"port":6443,"protocol":"TCP"}:
              .: {}
              f:name: {}
              f:port: {}
              f:protocol: {}
              f:targetPort: {}
          f:selector: {}
          f:type: {}
      manager: capk3s-hosted
      operation: Apply
      time: "2027-01-02T09:15:47Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:loadBalancer:
            f:ingress: {}
      manager: e2e.test
      operation: Update
      subresource: status
      time: "2027-01-02T09:15:47Z"
    name: servers
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesHostedControlPlane
      name: servers
      uid: b470ec80-f536-46d3-9421-88acbe70eedc
    resourceVersion: "646"
    uid: f7c2617f-3746-496b-b38f-b20525a7f3c3
  spec:
    allocateLoadBalancerNodePorts: true
    clusterIP: 10.96.210.113
    clusterIPs:
    - 10.96.210.113
    externalTrafficPolicy: Cluster
    internalTrafficPolicy: Cluster
    ipFamilies:
    - IPv4
    ipFamilyPolicy: SingleStack
    ports:
    - name: https
      nodePort: 30684
      port: 6443
      protocol: TCP
      targetPort: 6443
    selector:
      cluster.x-k8s.io/cluster-name: servers
      controlplane.cluster.x-k8s.io/k3s-hosted: servers
    sessionAffinity: None
    type: LoadBalancer
  status:
    loadBalancer:
      ingress:
      - ip: 10.213.193.1
        ipMode: VIP
- apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata:
    creationTimestamp: "2027-01-02T09:15:47Z"
    generation: 1
    labels:
      cluster.x-k8s.io/cluster-name: servers
      controlplane.cluster.x-k8s.io/k3s-hosted: servers
    managedFields:
    - apiVersion: networking.k8s.io/v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            f:cluster.x-k8s.io/cluster-name: {}
            f:controlplane.cluster.x-k8s.io/k3s-hosted: {}
        f:spec:
          f:egress: {}
          f:ingress: {}
          f:podSelector: {}
          f:policyTypes: {}
      manager: capk3s-hosted
      operation: Apply
      time: "2027-01-02T09:15:47Z"
    name: servers
    namespace: e2e-servers
    resourceVersion: "640"
    uid: 09e50d1c-3a03-495a-a40c-750e760509b4
  spec:
    egress:
    - ports:
      - port: 53
        protocol: UDP
      - port: 53
        protocol: TCP
    - ports:
      - port: 6443
        protocol: TCP
      to:
      - podSelector:
          matchLabels:
            cluster.x-k8s.io/cluster-name: servers
            controlplane.cluster.x-k8s.io/k3s-hosted: servers
    ingress:
    - ports:
      - port: 6443
        protocol: TCP
    podSelector:
      matchLabels:
        cluster.x-k8s.io/cluster-name: servers
        controlplane.cluster.x-k8s.io/k3s-hosted: servers
    policyTypes:
    - Ingress
    - Egress
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    creationTimestamp: "2027-01-02T09:15:48Z"
    generation: 1
    labels:
      cluster.x-k8s.io/cluster-name: servers
      controlplane.cluster.x-k8s.io/k3s-hosted: servers
    managedFields:
    - apiVersion: policy/v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            f:cluster.x-k8s.io/cluster-name: {}
            f:controlplane.cluster.x-k8s.io/k3s-hosted: {}
          f:ownerReferences:
            k:{"uid":"b470ec80-f536-46d3-9421-88acbe70eedc"}: {}
        f:spec:
          f:maxUnavailable: {}
          f:selector: {}
          f:unhealthyPodEvictionPolicy: {}
      manager: capk3s-hosted
      operation: Apply
      time: "2027-01-02T09:15:48Z"
    - apiVersion: policy/v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:conditions:
            .: {}
            k:{"type":"DisruptionAllowed"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:currentHealthy: {}
          f:disruptionsAllowed: {}
          f:expectedPods: {}
          f:observedGeneration: {}
      manager: kube-controller-manager
      operation: Update
      subresource: status
      time: "2027-01-02T09:16:06Z"
    name: servers
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesHostedControlPlane
      name: servers
      uid: b470ec80-f536-46d3-9421-88acbe70eedc
    resourceVersion: "778"
    uid: 16ee0160-8071-44cf-9565-83a2b9ee457e
  spec:
    maxUnavailable: 1
    selector:
      matchLabels:
        cluster.x-k8s.io/cluster-name: servers
        controlplane.cluster.x-k8s.io/k3s-hosted: servers
    unhealthyPodEvictionPolicy: AlwaysAllow
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T09:16:06Z"
      message: ""
      observedGeneration: 1
      reason: SufficientPods
      status: "True"
      type: DisruptionAllowed
    currentHealthy: 1
    desiredHealthy: 0
    disruptionsAllowed: 1
    expectedPods: 1
    observedGeneration: 1
- apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    creationTimestamp: "2027-01-02T09:15:48Z"
    generation: 2
    labels:
      cluster.x-k8s.io/cluster-name: servers
      controlplane.cluster.x-k8s.io/k3s-hosted: servers
    managedFields:
    - apiVersion: apps/v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            f:cluster.x-k8s.io/cluster-name: {}
            f:controlplane.cluster.x-k8s.io/k3s-hosted: {}
          f:ownerReferences:
            k:{"uid":"b470ec80-f536-46d3-9421-88acbe70eedc"}: {}
        f:spec:
          f:podManagementPolicy: {}
          f:replicas: {}
          f:selector: {}
          f:serviceName: {}
          f:template:
            f:metadata:
              f:annotations:
                f:backup.velero.io/backup-volumes-excludes: {}
                f:controlplane.cluster.x-k8s.io/k3s-revision: {}
              f:labels:
                f:cluster.x-k8s.io/cluster-name: {}
                f:controlplane.cluster.x-k8s.io/k3s-hosted: {}
            f:spec:
              f:automountServiceAccountToken: {}
              f:containers:
                k:{"name":"k3s"}:
                  .: {}
                  f:command: {}
                  f:env:
                    k:{"name":"ADDRESSES"}:
                      .: {}
                      f:name: {}
                      f:value: {}
                    k:{"name":"CLUSTER_UID"}:
                      .: {}
                      f:name: {}
                      f:value: {}
                    k:{"name":"HOME"}:
                      .: {}
                      f:name: {}
                      f:value: {}
                    k:{"name":"POD_NAME"}:
                      .: {}
                      f:name: {}
                      f:valueFrom:
                        f:fieldRef: {}
                    k:{"name":"SEED"}:
                      .: {}
                      f:name: {}
                      f:value: {}
                    k:{"name":"SERVER_VERSION"}:
                      .: {}
                      f:name: {}
                      f:value: {}
                    k:{"name":"UNINSTALL"}:
                      .: {}
                      f:name: {}
                  f:image: {}
                  f:livenessProbe:
                    f:exec:
                      f:command: {}
                    f:failureThreshold: {}
                    f:periodSeconds: {}
                    f:terminationGracePeriodSeconds: {}
                    f:timeoutSeconds: {}
                  f:name: {}
                  f:ports:
                    k:{"containerPort":6443,"protocol":"TCP"}:
                      .: {}
                      f:containerPort: {}
                      f:name: {}
                      f:protocol: {}
                  f:readinessProbe:
                    f:exec:
                      f:command: {}
                    f:failureThreshold: {}
                    f:periodSeconds: {}
                    f:timeoutSeconds: {}
                  f:resources:
                    f:requests:
                      f:cpu: {}
                      f:memory: {}
                  f:securityContext:
                    f:allowPrivilegeEscalation: {}
                    f:capabilities:
                      f:drop: {}
                    f:readOnlyRootFilesystem: {}
                  f:startupProbe:
                    f:exec:
                      f:command: {}
                    f:failureThreshold: {}
                    f:periodSeconds: {}
                    f:timeoutSeconds: {}
                  f:volumeMounts:
                    k:{"mountPath":"/config"}:
                      .: {}
                      f:mountPath: {}
                      f:name: {}
                    k:{"mountPath":"/data"}:
                      .: {}
                      f:mountPath: {}
                      f:name: {}
                    k:{"mountPath":"/etc/rancher"}:
                      .: {}
                      f:mountPath: {}
                      f:name: {}
                    k:{"mountPath":"/tmp"}:
                      .: {}
                      f:mountPath: {}
                      f:name: {}
                    k:{"mountPath":"/var/lib/rancher/k3s"}:
                      .: {}
                      f:mountPath: {}
                      f:name: {}
              f:enableServiceLinks: {}
              f:securityContext:
                f:fsGroup: {}
                f:runAsGroup: {}
                f:runAsNonRoot: {}
                f:runAsUser: {}
                f:seccompProfile:
                  f:type: {}
              f:topologySpreadConstraints:
                k:{"topologyKey":"kubernetes.io/hostname","whenUnsatisfiable":"ScheduleAnyway"}:
                  .: {}
                  f:labelSelector: {}
                  f:maxSkew: {}
                  f:topologyKey: {}
                  f:whenUnsatisfiable: {}
                k:{"topologyKey":"topology.kubernetes.io/zone","whenUnsatisfiable":"ScheduleAnyway"}:
                  .: {}
                  f:labelSelector: {}
                  f:maxSkew: {}
                  f:topologyKey: {}
                  f:whenUnsatisfiable: {}
              f:volumes:
                k:{"name":"config"}:
                  .: {}
                  f:name: {}
                  f:projected:
                    f:defaultMode: {}
                    f:sources: {}
                k:{"name":"data"}:
                  .: {}
                  f:name: {}
                  f:persistentVolumeClaim:
                    f:claimName: {}
                k:{"name":"etc"}:
                  .: {}
                  f:emptyDir:
                    f:sizeLimit: {}
                  f:name: {}
                k:{"name":"k3s"}:
                  .: {}
                  f:emptyDir:
                    f:sizeLimit: {}
                  f:name: {}
                k:{"name":"tmp"}:
                  .: {}
                  f:emptyDir:
                    f:sizeLimit: {}
                  f:name: {}
          f:updateStrategy:
            f:type: {}
      manager: capk3s-hosted
      operation: Apply
      time: "2027-01-02T09:15:56Z"
    - apiVersion: apps/v1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:template:
            f:metadata:
              f:annotations:
                f:controlplane.cluster.x-k8s.io/k3s-revision: {}
            f:spec:
              f:containers:
                k:{"name":"k3s"}:
                  f:env:
                    k:{"name":"CLUSTER_UID"}:
                      f:value: {}
                    k:{"name":"SEED"}:
                      f:value: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-02T09:15:56Z"
    - apiVersion: apps/v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:availableReplicas: {}
          f:collisionCount: {}
          f:currentRevision: {}
          f:observedGeneration: {}
          f:readyReplicas: {}
          f:replicas: {}
          f:updateRevision: {}
          f:updatedReplicas: {}
      manager: kube-controller-manager
      operation: Update
      subresource: status
      time: "2027-01-02T09:16:06Z"
    name: servers
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesHostedControlPlane
      name: servers
      uid: b470ec80-f536-46d3-9421-88acbe70eedc
    resourceVersion: "780"
    uid: f363b90b-6a5f-41ce-947c-fa70fe77c6b3
  spec:
    persistentVolumeClaimRetentionPolicy:
      whenDeleted: Retain
      whenScaled: Retain
    podManagementPolicy: Parallel
    replicas: 1
    revisionHistoryLimit: 10
    selector:
      matchLabels:
        cluster.x-k8s.io/cluster-name: servers
        controlplane.cluster.x-k8s.io/k3s-hosted: servers
    serviceName: servers
    template:
      metadata:
        annotations:
          backup.velero.io/backup-volumes-excludes: k3s,etc,tmp
          controlplane.cluster.x-k8s.io/k3s-revision: 2414d8d0ec18cd5d
        labels:
          cluster.x-k8s.io/cluster-name: servers
          controlplane.cluster.x-k8s.io/k3s-hosted: servers
      spec:
        automountServiceAccountToken: false
        containers:
        - command:
          - sh
          - -c
          - "set -eu\ncd /var/lib/rancher/k3s\n# K3s restores its keys from the datastore.
            Keys from an earlier start would make workers trust an empty cluster.\nrm
            -rf server agent /tmp/kubeconfig\nmkdir server\nif [ -d /data ]; then\n\tln
            -s /data server/db\nfi\nif [ \"$SEED\" = true ]; then\n\tcp -RL /seed/server/tls
            server/\n\tchmod -R u+w,go= server/tls\nelif [ -d /data ] && [ ! -s /data/state.db
            ]; then\n\techo \"The volume has no database, so K3s is not started. Restore
            state.db from a backup\" >&2\n\techo DataLost >/dev/termination-log\n\texit
            1\nfi\n# K3s uninstalls a disabled component only if it finds the component's
            manifests.\nfor file in ${UNINSTALL:-}; do\n\tfile=server/manifests/$file\n\tmkdir
            -p \"${file%/*}\"\n\t: >\"$file\"\ndone\n# shellcheck disable=SC2086 #
            ADDRESSES lists one IP address for each Pod.\nset -- $ADDRESSES\nshift
            \"${POD_NAME##*-}\"\nexec /bin/k3s server --config /config/config.yaml
            --advertise-address \"$1\"\n"
          env:
          - name: POD_NAME
            valueFrom:
              fieldRef:
                apiVersion: v1
                fieldPath: metadata.name
          - name: ADDRESSES
            value: 10.213.193.1
          - name: CLUSTER_UID
            value: f7dcdf57-5d66-4aa4-a341-f299f55aea32
          - name: HOME
            value: /tmp
          - name: SEED
            value: "false"
          - name: SERVER_VERSION
            value: v1.36.3+k3s1
          - name: UNINSTALL
          image: docker.io/rancher/k3s:v1.36.3-k3s1
          imagePullPolicy: IfNotPresent
          livenessProbe:
            exec:
              command:
              - sh
              - -c
              - "# Fail only if the API server responds for a different cluster. An
                unreachable datastore is no reason for a restart.\nset -eu\n[ -n \"$CLUSTER_UID\"
                ] || exit 0\nif response=$(kubectl --kubeconfig /tmp/kubeconfig --request-timeout
                5s get --raw /api/v1/namespaces/kube-system 2>&1); then\n\tcase $response
                in *\\\"\"$CLUSTER_UID\"\\\"*) exit 0 ;; *\\\"uid\\\"*) ;; *) exit
                0 ;; esac\nelse\n\tcase $response in *'namespaces \"kube-system\"
                not found'*) ;; *) exit 0 ;; esac\nfi\necho DataLost | tee /dev/termination-log\nexit
                1\n"
            failureThreshold: 1
            periodSeconds: 10
            successThreshold: 1
            terminationGracePeriodSeconds: 1
            timeoutSeconds: 60
          name: k3s
          ports:
          - containerPort: 6443
            name: https
            protocol: TCP
          readinessProbe:
            exec:
              command:
              - sh
              - -c
              - "set -eu\nkubectl --kubeconfig /tmp/kubeconfig get --raw /readyz\nif
                [ -n \"$CLUSTER_UID\" ]; then\n\tkubectl --kubeconfig /tmp/kubeconfig
                get --raw /api/v1/namespaces/kube-system | grep -qF \"\\\"$CLUSTER_UID\\\"\"\nfi\n"
            failureThreshold: 3
            periodSeconds: 10
            successThreshold: 1
            timeoutSeconds: 8
          resources:
            requests:
              cpu: 100m
              memory: 512Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
              - ALL
            readOnlyRootFilesystem: true
          startupProbe:
            exec:
              command:
              - kubectl
              - --kubeconfig
              - /tmp/kubeconfig
              - get
              - --raw
              - /readyz
            failureThreshold: 450
            periodSeconds: 2
            successThreshold: 1
            timeoutSeconds: 8
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
          volumeMounts:
          - mountPath: /var/lib/rancher/k3s
            name: k3s
          - mountPath: /etc/rancher
            name: etc
          - mountPath: /tmp
            name: tmp
          - mountPath: /config
            name: config
          - mountPath: /data
            name: data
        dnsPolicy: ClusterFirst
        enableServiceLinks: false
        restartPolicy: Always
        schedulerName: default-scheduler
        securityContext:
          fsGroup: 65532
          runAsGroup: 65532
          runAsNonRoot: true
          runAsUser: 65532
          seccompProfile:
            type: RuntimeDefault
        terminationGracePeriodSeconds: 30
        topologySpreadConstraints:
        - labelSelector:
            matchLabels:
              cluster.x-k8s.io/cluster-name: servers
              controlplane.cluster.x-k8s.io/k3s-hosted: servers
          maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
        - labelSelector:
            matchLabels:
              cluster.x-k8s.io/cluster-name: servers
              controlplane.cluster.x-k8s.io/k3s-hosted: servers
          maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
        volumes:
        - emptyDir:
            sizeLimit: 2Gi
          name: k3s
        - emptyDir:
            sizeLimit: 2Gi
          name: etc
        - emptyDir:
            sizeLimit: 2Gi
          name: tmp
        - name: config
          projected:
            defaultMode: 288
            sources:
            - secret:
                name: servers-hosted-config
        - name: data
          persistentVolumeClaim:
            claimName: servers-data
    updateStrategy:
      type: OnDelete
  status:
    availableReplicas: 1
    collisionCount: 0
    currentRevision: servers-b578b85f4
    observedGeneration: 2
    readyReplicas: 1
    replicas: 1
    updateRevision: servers-7c44fddff6
    updatedReplicas: 1
kind: List
metadata:
  resourceVersion: ""
