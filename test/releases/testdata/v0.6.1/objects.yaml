apiVersion: v1
items:
- apiVersion: cluster.x-k8s.io/v1beta2
  kind: Cluster
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"cluster.x-k8s.io/v1beta2","kind":"Cluster","metadata":{"annotations":{},"name":"example","namespace":"released"},"spec":{"clusterNetwork":{"services":{"cidrBlocks":["10.96.0.0/12"]}},"controlPlaneRef":{"apiGroup":"controlplane.cluster.x-k8s.io","kind":"KThreesControlPlane","name":"example"},"infrastructureRef":{"apiGroup":"infrastructure.cluster.x-k8s.io","kind":"SandboxCluster","name":"example"}}}
    creationTimestamp: "2026-12-27T14:07:54Z"
    finalizers:
    - cluster.cluster.x-k8s.io
    generation: 2
    managedFields:
    - apiVersion: cluster.x-k8s.io/v1beta2
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:kubectl.kubernetes.io/last-applied-configuration: {}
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
      manager: kubectl-client-side-apply
      operation: Update
      time: "2026-12-27T14:07:54Z"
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
      time: "2026-12-27T14:07:57Z"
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
            f:versions: {}
      manager: cluster-api-core
      operation: Update
      subresource: status
      time: "2026-12-27T14:09:47Z"
    name: example
    namespace: released
    resourceVersion: "821"
    uid: f00846b7-abad-4951-9cd5-945ed198c55d
  spec:
    clusterNetwork:
      services:
        cidrBlocks:
        - 10.96.0.0/12
    controlPlaneEndpoint:
      host: 10.213.250.33
      port: 6443
    controlPlaneRef:
      apiGroup: controlplane.cluster.x-k8s.io
      kind: KThreesControlPlane
      name: example
    infrastructureRef:
      apiGroup: infrastructure.cluster.x-k8s.io
      kind: SandboxCluster
      name: example
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T14:08:35Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: Available
    - lastTransitionTime: "2026-12-27T14:08:29Z"
      message: ""
      observedGeneration: 2
      reason: ProbeSucceeded
      status: "True"
      type: RemoteConnectionProbe
    - lastTransitionTime: "2026-12-27T14:07:56Z"
      message: ""
      observedGeneration: 2
      reason: EndpointOpen
      status: "True"
      type: InfrastructureReady
    - lastTransitionTime: "2026-12-27T14:08:26Z"
      message: ""
      observedGeneration: 2
      reason: Initialized
      status: "True"
      type: ControlPlaneInitialized
    - lastTransitionTime: "2026-12-27T14:08:26Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: ControlPlaneAvailable
    - lastTransitionTime: "2026-12-27T14:08:35Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: WorkersAvailable
    - lastTransitionTime: "2026-12-27T14:07:57Z"
      message: ""
      observedGeneration: 2
      reason: NotRollingOut
      status: "False"
      type: RollingOut
    - lastTransitionTime: "2026-12-27T14:07:56Z"
      message: ""
      observedGeneration: 2
      reason: NotRemediating
      status: "False"
      type: Remediating
    - lastTransitionTime: "2026-12-27T14:07:57Z"
      message: ""
      observedGeneration: 2
      reason: NotScalingDown
      status: "False"
      type: ScalingDown
    - lastTransitionTime: "2026-12-27T14:09:05Z"
      message: ""
      observedGeneration: 2
      reason: NotScalingUp
      status: "False"
      type: ScalingUp
    - lastTransitionTime: "2026-12-27T14:09:47Z"
      message: ""
      observedGeneration: 2
      reason: Ready
      status: "True"
      type: ControlPlaneMachinesReady
    - lastTransitionTime: "2026-12-27T14:08:33Z"
      message: ""
      observedGeneration: 2
      reason: Ready
      status: "True"
      type: WorkerMachinesReady
    - lastTransitionTime: "2026-12-27T14:07:56Z"
      message: ""
      observedGeneration: 2
      reason: UpToDate
      status: "True"
      type: ControlPlaneMachinesUpToDate
    - lastTransitionTime: "2026-12-27T14:07:56Z"
      message: ""
      observedGeneration: 2
      reason: UpToDate
      status: "True"
      type: WorkerMachinesUpToDate
    - lastTransitionTime: "2026-12-27T14:07:55Z"
      message: ""
      observedGeneration: 2
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2026-12-27T14:07:56Z"
      message: ""
      observedGeneration: 2
      reason: NotDeleting
      status: "False"
      type: Deleting
    controlPlane:
      availableReplicas: 3
      desiredReplicas: 3
      readyReplicas: 3
      replicas: 3
      upToDateReplicas: 3
      versions:
      - replicas: 3
        version: v1.36.3+k3s1
    deprecated:
      v1beta1:
        conditions:
        - lastTransitionTime: "2026-12-27T14:08:26Z"
          status: "True"
          type: Ready
        - lastTransitionTime: "2026-12-27T14:08:26Z"
          status: "True"
          type: ControlPlaneInitialized
        - lastTransitionTime: "2026-12-27T14:08:26Z"
          status: "True"
          type: ControlPlaneReady
        - lastTransitionTime: "2026-12-27T14:07:57Z"
          reason: EndpointOpen
          status: "True"
          type: InfrastructureReady
    initialization:
      controlPlaneInitialized: true
      infrastructureProvisioned: true
    observedGeneration: 2
    phase: Provisioned
    workers:
      availableReplicas: 1
      desiredReplicas: 1
      readyReplicas: 1
      replicas: 1
      upToDateReplicas: 1
      versions:
      - replicas: 1
        version: v1.36.3+k3s1
- apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
  kind: SandboxCluster
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"infrastructure.cluster.x-k8s.io/v1beta1","kind":"SandboxCluster","metadata":{"annotations":{},"name":"example","namespace":"released"}}
    creationTimestamp: "2026-12-27T14:07:54Z"
    finalizers:
    - sandboxcluster.infrastructure.cluster.x-k8s.io
    generation: 2
    labels:
      cluster.x-k8s.io/cluster-name: example
    managedFields:
    - apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:kubectl.kubernetes.io/last-applied-configuration: {}
      manager: kubectl-client-side-apply
      operation: Update
      time: "2026-12-27T14:07:54Z"
    - apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            .: {}
            f:cluster.x-k8s.io/cluster-name: {}
          f:ownerReferences:
            .: {}
            k:{"uid":"f00846b7-abad-4951-9cd5-945ed198c55d"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2026-12-27T14:07:56Z"
    - apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:finalizers:
            .: {}
            v:"sandboxcluster.infrastructure.cluster.x-k8s.io": {}
        f:spec:
          .: {}
          f:controlPlaneEndpoint:
            .: {}
            f:host: {}
            f:port: {}
      manager: sandbox-manager
      operation: Update
      time: "2026-12-27T14:07:56Z"
    - apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          .: {}
          f:conditions:
            .: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:initialization:
            .: {}
            f:provisioned: {}
      manager: sandbox-manager
      operation: Update
      subresource: status
      time: "2026-12-27T14:07:56Z"
    name: example
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      name: example
      uid: f00846b7-abad-4951-9cd5-945ed198c55d
    resourceVersion: "472"
    uid: cf5ac16c-33c4-4cd6-9cfd-e5d4f3bd6b7e
  spec:
    controlPlaneEndpoint:
      host: 10.213.250.33
      port: 6443
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T14:07:56Z"
      message: ""
      observedGeneration: 2
      reason: EndpointOpen
      status: "True"
      type: Ready
    initialization:
      provisioned: true
- apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
  kind: SandboxMachineTemplate
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"infrastructure.cluster.x-k8s.io/v1beta1","kind":"SandboxMachineTemplate","metadata":{"annotations":{},"name":"example","namespace":"released"},"spec":{"template":{}}}
    creationTimestamp: "2026-12-27T14:07:54Z"
    generation: 1
    managedFields:
    - apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:kubectl.kubernetes.io/last-applied-configuration: {}
        f:spec:
          .: {}
          f:template: {}
      manager: kubectl-client-side-apply
      operation: Update
      time: "2026-12-27T14:07:54Z"
    - apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:ownerReferences:
            .: {}
            k:{"uid":"f00846b7-abad-4951-9cd5-945ed198c55d"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2026-12-27T14:07:56Z"
    name: example
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      name: example
      uid: f00846b7-abad-4951-9cd5-945ed198c55d
    resourceVersion: "473"
    uid: 52728402-2b56-4fde-8de1-10a64d335007
  spec:
    template: {}
- apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
  kind: KThreesConfigTemplate
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"bootstrap.cluster.x-k8s.io/v1beta4","kind":"KThreesConfigTemplate","metadata":{"annotations":{},"name":"example-workers","namespace":"released"},"spec":{"template":{"spec":{"agentConfig":{"providerID":"{{ ds.meta_data.provider_id }}"}}}}}
    creationTimestamp: "2026-12-27T14:07:54Z"
    generation: 1
    managedFields:
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:kubectl.kubernetes.io/last-applied-configuration: {}
        f:spec:
          .: {}
          f:template:
            .: {}
            f:spec:
              .: {}
              f:agentConfig:
                .: {}
                f:providerID: {}
      manager: kubectl-client-side-apply
      operation: Update
      time: "2026-12-27T14:07:54Z"
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:ownerReferences:
            .: {}
            k:{"uid":"f00846b7-abad-4951-9cd5-945ed198c55d"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2026-12-27T14:07:57Z"
    name: example-workers
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      name: example
      uid: f00846b7-abad-4951-9cd5-945ed198c55d
    resourceVersion: "475"
    uid: fdbc44c7-0159-49a3-a129-47a4591a5c64
  spec:
    template:
      spec:
        agentConfig:
          providerID: '{{ ds.meta_data.provider_id }}'
- apiVersion: controlplane.cluster.x-k8s.io/v1beta4
  kind: KThreesControlPlane
  metadata:
    annotations:
      controlplane.cluster.x-k8s.io/k3s-initialized: '{"time":"2026-12-27T14:08:00Z","firstTime":"2026-12-27T14:07:54Z","machine":"example-nkvlm","served":true,"clusterUID":"b8963e72-ee1c-4d2c-a47a-343e7b84fddf","network":{"serviceCidr":["10.96.0.0/12"]},"certificates":{"ca":"85be1aa1551ed92d617e7327fb13497774d7c84d0c03db1944bdff64bc166469","ca-hash":"0595951d51a5a3584d36542f8abae1fd699220783334cbfd7c9207cc073f57a2","cca":"abdd8ba756d33f47b60d2c7bff4d5dd74308dedec22b29bc83b3d58d606fc603","etcd":"652a052b1d50420889fd4dbf48925a94463c9893dd0d2ea9ac5e1887cb432b13","etcd-peer":"be83383e0f71cf56d5e727455afb6890aabc56e9671da2793087279aa6f72f5e","proxy":"b9026f1499086d101cfb608d96bc2c9be44963c1d5718f63768d45375b7b67f2","root":"cd522470127c706e6d11daaf017170a832540b7b3853eabfa0a73d411f8741a3","sa":"16765ca46218761178d42fa2655bf9ac3054850d94ed18c2e6f4d747da9d6225"}}'
      controlplane.cluster.x-k8s.io/k3s-records-revision: "1798380505"
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"controlplane.cluster.x-k8s.io/v1beta4","kind":"KThreesControlPlane","metadata":{"annotations":{},"name":"example","namespace":"released"},"spec":{"kthreesConfigSpec":{"agentConfig":{"providerID":"{{ ds.meta_data.provider_id }}"},"serverConfig":{"disableCloudController":true}},"machineTemplate":{"spec":{"infrastructureRef":{"apiGroup":"infrastructure.cluster.x-k8s.io","kind":"SandboxMachineTemplate","name":"example"}}},"replicas":3,"version":"v1.36.3+k3s1"}}
    creationTimestamp: "2026-12-27T14:07:54Z"
    finalizers:
    - kthrees.controlplane.cluster.x-k8s.io
    generation: 1
    labels:
      cluster.x-k8s.io/cluster-name: example
    managedFields:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:kubectl.kubernetes.io/last-applied-configuration: {}
        f:spec:
          .: {}
          f:kthreesConfigSpec:
            .: {}
            f:agentConfig:
              .: {}
              f:providerID: {}
            f:serverConfig:
              .: {}
              f:disableCloudController: {}
          f:machineTemplate:
            .: {}
            f:spec:
              .: {}
              f:infrastructureRef:
                .: {}
                f:apiGroup: {}
                f:kind: {}
                f:name: {}
          f:replicas: {}
          f:version: {}
      manager: kubectl-client-side-apply
      operation: Update
      time: "2026-12-27T14:07:54Z"
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            .: {}
            f:cluster.x-k8s.io/cluster-name: {}
          f:ownerReferences:
            .: {}
            k:{"uid":"f00846b7-abad-4951-9cd5-945ed198c55d"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2026-12-27T14:07:56Z"
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:controlplane.cluster.x-k8s.io/k3s-initialized: {}
            f:controlplane.cluster.x-k8s.io/k3s-records-revision: {}
          f:finalizers:
            .: {}
            v:"kthrees.controlplane.cluster.x-k8s.io": {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-27T14:08:25Z"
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
            k:{"type":"EtcdClusterHealthy"}:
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
            k:{"type":"MachinesReady"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MachinesUpToDate"}:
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
            k:{"type":"SnapshotsUpToDate"}:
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
          f:token:
            .: {}
            f:createdAt: {}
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
      time: "2026-12-27T14:09:46Z"
    name: example
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      name: example
      uid: f00846b7-abad-4951-9cd5-945ed198c55d
    resourceVersion: "818"
    uid: 83e964b1-9afa-4af1-8b25-63db2c1b7af0
  spec:
    kthreesConfigSpec:
      agentConfig:
        providerID: '{{ ds.meta_data.provider_id }}'
      serverConfig:
        disableCloudController: true
    machineTemplate:
      spec:
        infrastructureRef:
          apiGroup: infrastructure.cluster.x-k8s.io
          kind: SandboxMachineTemplate
          name: example
    replicas: 3
    version: v1.36.3+k3s1
  status:
    availableReplicas: 3
    conditions:
    - lastTransitionTime: "2026-12-27T14:08:26Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Available
    - lastTransitionTime: "2026-12-27T14:08:00Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: CertificatesAvailable
    - lastTransitionTime: "2026-12-27T14:08:26Z"
      message: ""
      observedGeneration: 1
      reason: Initialized
      status: "True"
      type: Initialized
    - lastTransitionTime: "2026-12-27T14:08:26Z"
      message: ""
      observedGeneration: 1
      reason: Healthy
      status: "True"
      type: EtcdClusterHealthy
    - lastTransitionTime: "2026-12-27T14:08:00Z"
      message: ""
      observedGeneration: 1
      reason: NotRollingOut
      status: "False"
      type: RollingOut
    - lastTransitionTime: "2026-12-27T14:08:00Z"
      message: ""
      observedGeneration: 1
      reason: NotRemediating
      status: "False"
      type: Remediating
    - lastTransitionTime: "2026-12-27T14:08:00Z"
      message: ""
      observedGeneration: 1
      reason: NotScalingDown
      status: "False"
      type: ScalingDown
    - lastTransitionTime: "2026-12-27T14:09:04Z"
      message: ""
      observedGeneration: 1
      reason: NotScalingUp
      status: "False"
      type: ScalingUp
    - lastTransitionTime: "2026-12-27T14:09:46Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: MachinesReady
    - lastTransitionTime: "2026-12-27T14:08:00Z"
      message: ""
      observedGeneration: 1
      reason: UpToDate
      status: "True"
      type: MachinesUpToDate
    - lastTransitionTime: "2026-12-27T14:08:00Z"
      message: ""
      observedGeneration: 1
      reason: Isolated
      status: "True"
      type: CertificatesIsolated
    - lastTransitionTime: "2026-12-27T14:08:26Z"
      message: Waiting for the first snapshot of the schedule "0 */12 * * *"
      observedGeneration: 1
      reason: SnapshotPending
      status: "True"
      type: SnapshotsUpToDate
    - lastTransitionTime: "2026-12-27T14:07:59Z"
      message: ""
      observedGeneration: 1
      reason: Valid
      status: "True"
      type: SpecValid
    - lastTransitionTime: "2026-12-27T14:08:00Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: TokenAvailable
    - lastTransitionTime: "2026-12-27T14:07:58Z"
      message: ""
      observedGeneration: 1
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2026-12-27T14:08:00Z"
      message: ""
      observedGeneration: 1
      reason: NotDeleting
      status: "False"
      type: Deleting
    inheritedNetwork:
      serviceCidr:
      - 10.96.0.0/12
    initialization:
      controlPlaneInitialized: true
    observedGeneration: 1
    readyReplicas: 3
    replicas: 3
    selector: cluster.x-k8s.io/cluster-name=example,cluster.x-k8s.io/control-plane=,cluster.x-k8s.io/control-plane-name=example
    token:
      createdAt: "2026-12-27T14:07:54Z"
    upToDateReplicas: 3
    version: v1.36.3+k3s1
    versions:
    - replicas: 3
      version: v1.36.3+k3s1
- apiVersion: cluster.x-k8s.io/v1beta2
  kind: MachineDeployment
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"cluster.x-k8s.io/v1beta2","kind":"MachineDeployment","metadata":{"annotations":{},"name":"example-workers","namespace":"released"},"spec":{"clusterName":"example","replicas":1,"selector":{},"template":{"spec":{"bootstrap":{"configRef":{"apiGroup":"bootstrap.cluster.x-k8s.io","kind":"KThreesConfigTemplate","name":"example-workers"}},"clusterName":"example","infrastructureRef":{"apiGroup":"infrastructure.cluster.x-k8s.io","kind":"SandboxMachineTemplate","name":"example"},"version":"v1.36.3+k3s1"}}}}
      machinedeployment.clusters.x-k8s.io/revision: "1"
    creationTimestamp: "2026-12-27T14:07:54Z"
    finalizers:
    - cluster.x-k8s.io/machinedeployment
    generation: 1
    labels:
      cluster.x-k8s.io/cluster-name: example
    managedFields:
    - apiVersion: cluster.x-k8s.io/v1beta2
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:kubectl.kubernetes.io/last-applied-configuration: {}
        f:spec:
          .: {}
          f:clusterName: {}
          f:replicas: {}
          f:selector: {}
          f:template:
            .: {}
            f:spec:
              .: {}
              f:bootstrap:
                .: {}
                f:configRef:
                  .: {}
                  f:apiGroup: {}
                  f:kind: {}
                  f:name: {}
              f:clusterName: {}
              f:infrastructureRef:
                .: {}
                f:apiGroup: {}
                f:kind: {}
                f:name: {}
              f:version: {}
      manager: kubectl-client-side-apply
      operation: Update
      time: "2026-12-27T14:07:54Z"
    - apiVersion: cluster.x-k8s.io/v1beta2
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:machinedeployment.clusters.x-k8s.io/revision: {}
          f:finalizers:
            .: {}
            v:"cluster.x-k8s.io/machinedeployment": {}
          f:ownerReferences:
            .: {}
            k:{"uid":"f00846b7-abad-4951-9cd5-945ed198c55d"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2026-12-27T14:07:57Z"
    - apiVersion: cluster.x-k8s.io/v1beta2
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
            k:{"type":"Deleting"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MachinesReady"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MachinesUpToDate"}:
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
          f:deprecated:
            .: {}
            f:v1beta1:
              .: {}
              f:availableReplicas: {}
              f:conditions: {}
              f:readyReplicas: {}
              f:unavailableReplicas: {}
              f:updatedReplicas: {}
          f:observedGeneration: {}
          f:phase: {}
          f:readyReplicas: {}
          f:replicas: {}
          f:selector: {}
          f:upToDateReplicas: {}
          f:versions:
            .: {}
            k:{"version":"v1.36.3+k3s1"}:
              .: {}
              f:replicas: {}
              f:version: {}
      manager: cluster-api-core
      operation: Update
      subresource: status
      time: "2026-12-27T14:08:35Z"
    name: example-workers
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      name: example
      uid: f00846b7-abad-4951-9cd5-945ed198c55d
    resourceVersion: "707"
    uid: 7aaec6c8-40c2-4b23-806e-02c9c3292b32
  spec:
    clusterName: example
    replicas: 1
    rollout:
      strategy:
        rollingUpdate:
          maxSurge: 1
          maxUnavailable: 0
        type: RollingUpdate
    selector:
      matchLabels:
        cluster.x-k8s.io/cluster-name: example
        cluster.x-k8s.io/deployment-name: example-workers
    template:
      metadata:
        labels:
          cluster.x-k8s.io/cluster-name: example
          cluster.x-k8s.io/deployment-name: example-workers
      spec:
        bootstrap:
          configRef:
            apiGroup: bootstrap.cluster.x-k8s.io
            kind: KThreesConfigTemplate
            name: example-workers
        clusterName: example
        infrastructureRef:
          apiGroup: infrastructure.cluster.x-k8s.io
          kind: SandboxMachineTemplate
          name: example
        version: v1.36.3+k3s1
  status:
    availableReplicas: 1
    conditions:
    - lastTransitionTime: "2026-12-27T14:08:35Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Available
    - lastTransitionTime: "2026-12-27T14:07:57Z"
      message: ""
      observedGeneration: 1
      reason: NotRollingOut
      status: "False"
      type: RollingOut
    - lastTransitionTime: "2026-12-27T14:07:57Z"
      message: ""
      observedGeneration: 1
      reason: NotRemediating
      status: "False"
      type: Remediating
    - lastTransitionTime: "2026-12-27T14:07:57Z"
      message: ""
      observedGeneration: 1
      reason: NotScalingDown
      status: "False"
      type: ScalingDown
    - lastTransitionTime: "2026-12-27T14:08:16Z"
      message: ""
      observedGeneration: 1
      reason: NotScalingUp
      status: "False"
      type: ScalingUp
    - lastTransitionTime: "2026-12-27T14:08:34Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: MachinesReady
    - lastTransitionTime: "2026-12-27T14:07:57Z"
      message: ""
      observedGeneration: 1
      reason: UpToDate
      status: "True"
      type: MachinesUpToDate
    - lastTransitionTime: "2026-12-27T14:07:55Z"
      message: ""
      observedGeneration: 1
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2026-12-27T14:07:57Z"
      message: ""
      observedGeneration: 1
      reason: NotDeleting
      status: "False"
      type: Deleting
    deprecated:
      v1beta1:
        availableReplicas: 1
        conditions:
        - lastTransitionTime: "2026-12-27T14:08:35Z"
          status: "True"
          type: Ready
        - lastTransitionTime: "2026-12-27T14:08:35Z"
          status: "True"
          type: Available
        - lastTransitionTime: "2026-12-27T14:08:34Z"
          status: "True"
          type: MachineSetReady
        readyReplicas: 1
        unavailableReplicas: 0
        updatedReplicas: 1
    observedGeneration: 1
    phase: Running
    readyReplicas: 1
    replicas: 1
    selector: cluster.x-k8s.io/cluster-name=example,cluster.x-k8s.io/deployment-name=example-workers
    upToDateReplicas: 1
    versions:
    - replicas: 1
      version: v1.36.3+k3s1
- apiVersion: cluster.x-k8s.io/v1beta2
  kind: MachineSet
  metadata:
    annotations:
      cluster.x-k8s.io/disable-machine-create: "false"
      machinedeployment.clusters.x-k8s.io/desired-replicas: "1"
      machinedeployment.clusters.x-k8s.io/max-replicas: "2"
      machinedeployment.clusters.x-k8s.io/revision: "1"
    creationTimestamp: "2026-12-27T14:07:57Z"
    finalizers:
    - cluster.x-k8s.io/machineset
    generation: 1
    labels:
      cluster.x-k8s.io/cluster-name: example
      cluster.x-k8s.io/deployment-name: example-workers
      machine-template-hash: 3871607623-dnhdd
    managedFields:
    - apiVersion: cluster.x-k8s.io/v1beta2
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:cluster.x-k8s.io/disable-machine-create: {}
            f:machinedeployment.clusters.x-k8s.io/desired-replicas: {}
            f:machinedeployment.clusters.x-k8s.io/max-replicas: {}
            f:machinedeployment.clusters.x-k8s.io/revision: {}
          f:finalizers:
            v:"cluster.x-k8s.io/machineset": {}
          f:labels:
            f:cluster.x-k8s.io/cluster-name: {}
            f:cluster.x-k8s.io/deployment-name: {}
            f:machine-template-hash: {}
          f:ownerReferences:
            k:{"uid":"7aaec6c8-40c2-4b23-806e-02c9c3292b32"}: {}
        f:spec:
          f:clusterName: {}
          f:replicas: {}
          f:selector: {}
          f:template:
            f:metadata:
              f:labels:
                f:cluster.x-k8s.io/cluster-name: {}
                f:cluster.x-k8s.io/deployment-name: {}
                f:machine-template-hash: {}
            f:spec:
              f:bootstrap:
                f:configRef:
                  f:apiGroup: {}
                  f:kind: {}
                  f:name: {}
              f:clusterName: {}
              f:infrastructureRef:
                f:apiGroup: {}
                f:kind: {}
                f:name: {}
              f:version: {}
      manager: capi-machinedeployment
      operation: Apply
      time: "2026-12-27T14:07:57Z"
    - apiVersion: cluster.x-k8s.io/v1beta2
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:finalizers:
            .: {}
            v:"cluster.x-k8s.io/machineset": {}
      manager: cluster-api-core
      operation: Update
      time: "2026-12-27T14:07:57Z"
    - apiVersion: cluster.x-k8s.io/v1beta2
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          .: {}
          f:availableReplicas: {}
          f:conditions:
            .: {}
            k:{"type":"Deleting"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MachinesReady"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"MachinesUpToDate"}:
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
          f:deprecated:
            .: {}
            f:v1beta1:
              .: {}
              f:availableReplicas: {}
              f:conditions: {}
              f:fullyLabeledReplicas: {}
              f:readyReplicas: {}
          f:observedGeneration: {}
          f:readyReplicas: {}
          f:replicas: {}
          f:selector: {}
          f:upToDateReplicas: {}
          f:versions:
            .: {}
            k:{"version":"v1.36.3+k3s1"}:
              .: {}
              f:replicas: {}
              f:version: {}
      manager: cluster-api-core
      operation: Update
      subresource: status
      time: "2026-12-27T14:08:34Z"
    name: example-workers-dnhdd
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      blockOwnerDeletion: true
      controller: true
      kind: MachineDeployment
      name: example-workers
      uid: 7aaec6c8-40c2-4b23-806e-02c9c3292b32
    resourceVersion: "695"
    uid: 388fd0f7-8683-49a6-8b99-b5268643171c
  spec:
    clusterName: example
    replicas: 1
    selector:
      matchLabels:
        cluster.x-k8s.io/cluster-name: example
        cluster.x-k8s.io/deployment-name: example-workers
        machine-template-hash: 3871607623-dnhdd
    template:
      metadata:
        labels:
          cluster.x-k8s.io/cluster-name: example
          cluster.x-k8s.io/deployment-name: example-workers
          machine-template-hash: 3871607623-dnhdd
      spec:
        bootstrap:
          configRef:
            apiGroup: bootstrap.cluster.x-k8s.io
            kind: KThreesConfigTemplate
            name: example-workers
        clusterName: example
        infrastructureRef:
          apiGroup: infrastructure.cluster.x-k8s.io
          kind: SandboxMachineTemplate
          name: example
        version: v1.36.3+k3s1
  status:
    availableReplicas: 1
    conditions:
    - lastTransitionTime: "2026-12-27T14:07:59Z"
      message: ""
      observedGeneration: 1
      reason: NotRemediating
      status: "False"
      type: Remediating
    - lastTransitionTime: "2026-12-27T14:07:59Z"
      message: ""
      observedGeneration: 1
      reason: NotScalingDown
      status: "False"
      type: ScalingDown
    - lastTransitionTime: "2026-12-27T14:08:16Z"
      message: ""
      observedGeneration: 1
      reason: NotScalingUp
      status: "False"
      type: ScalingUp
    - lastTransitionTime: "2026-12-27T14:08:34Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: MachinesReady
    - lastTransitionTime: "2026-12-27T14:07:59Z"
      message: ""
      observedGeneration: 1
      reason: UpToDate
      status: "True"
      type: MachinesUpToDate
    - lastTransitionTime: "2026-12-27T14:07:58Z"
      message: ""
      observedGeneration: 1
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2026-12-27T14:07:59Z"
      message: ""
      observedGeneration: 1
      reason: NotDeleting
      status: "False"
      type: Deleting
    deprecated:
      v1beta1:
        availableReplicas: 1
        conditions:
        - lastTransitionTime: "2026-12-27T14:08:34Z"
          status: "True"
          type: Ready
        - lastTransitionTime: "2026-12-27T14:08:16Z"
          status: "True"
          type: MachinesCreated
        - lastTransitionTime: "2026-12-27T14:08:28Z"
          status: "True"
          type: MachinesReady
        - lastTransitionTime: "2026-12-27T14:08:34Z"
          status: "True"
          type: Resized
        fullyLabeledReplicas: 1
        readyReplicas: 1
    observedGeneration: 1
    readyReplicas: 1
    replicas: 1
    selector: cluster.x-k8s.io/cluster-name=example,cluster.x-k8s.io/deployment-name=example-workers,machine-template-hash=3871607623-dnhdd
    upToDateReplicas: 1
    versions:
    - replicas: 1
      version: v1.36.3+k3s1
- apiVersion: cluster.x-k8s.io/v1beta2
  kind: Machine
  metadata:
    annotations:
      controlplane.cluster.x-k8s.io/k3s-etcd-member: example-8f75g-18e10ec5
      pre-terminate.delete.hook.machine.cluster.x-k8s.io/k3s-etcd: ""
    creationTimestamp: "2026-12-27T14:09:03Z"
    finalizers:
    - machine.cluster.x-k8s.io
    generation: 3
    labels:
      cluster.x-k8s.io/cluster-name: example
      cluster.x-k8s.io/control-plane: ""
      cluster.x-k8s.io/control-plane-name: example
    managedFields:
    - apiVersion: cluster.x-k8s.io/v1beta2
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:controlplane.cluster.x-k8s.io/k3s-etcd-member: {}
            f:pre-terminate.delete.hook.machine.cluster.x-k8s.io/k3s-etcd: {}
          f:labels:
            f:cluster.x-k8s.io/cluster-name: {}
            f:cluster.x-k8s.io/control-plane: {}
            f:cluster.x-k8s.io/control-plane-name: {}
          f:ownerReferences:
            k:{"uid":"83e964b1-9afa-4af1-8b25-63db2c1b7af0"}: {}
        f:spec:
          f:bootstrap:
            f:configRef:
              f:apiGroup: {}
              f:kind: {}
              f:name: {}
          f:clusterName: {}
          f:deletion:
            f:nodeDeletionTimeoutSeconds: {}
          f:infrastructureRef:
            f:apiGroup: {}
            f:kind: {}
            f:name: {}
          f:readinessGates:
            k:{"conditionType":"EtcdMemberHealthy"}:
              .: {}
              f:conditionType: {}
          f:version: {}
      manager: capi-kthreescontrolplane
      operation: Apply
      time: "2026-12-27T14:09:43Z"
    - apiVersion: cluster.x-k8s.io/v1beta2
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:finalizers:
            .: {}
            v:"machine.cluster.x-k8s.io": {}
        f:spec:
          f:bootstrap:
            f:dataSecretName: {}
          f:providerID: {}
      manager: cluster-api-core
      operation: Update
      time: "2026-12-27T14:09:08Z"
    - apiVersion: cluster.x-k8s.io/v1beta2
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          .: {}
          f:conditions:
            .: {}
            k:{"type":"EtcdMemberHealthy"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"UpToDate"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
      manager: capk3s-manager
      operation: Update
      subresource: status
      time: "2026-12-27T14:09:45Z"
    - apiVersion: cluster.x-k8s.io/v1beta2
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:addresses: {}
          f:certificatesExpiryDate: {}
          f:conditions:
            k:{"type":"Available"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"BootstrapConfigReady"}:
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
            k:{"type":"NodeHealthy"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NodeReady"}:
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
            k:{"type":"Ready"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Updating"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:deprecated:
            .: {}
            f:v1beta1:
              .: {}
              f:conditions: {}
          f:initialization:
            .: {}
            f:bootstrapDataSecretCreated: {}
            f:infrastructureProvisioned: {}
          f:lastUpdated: {}
          f:nodeInfo:
            .: {}
            f:architecture: {}
            f:bootID: {}
            f:containerRuntimeVersion: {}
            f:kernelVersion: {}
            f:kubeProxyVersion: {}
            f:kubeletVersion: {}
            f:machineID: {}
            f:operatingSystem: {}
            f:osImage: {}
            f:systemUUID: {}
          f:nodeRef:
            .: {}
            f:name: {}
          f:observedGeneration: {}
          f:phase: {}
      manager: cluster-api-core
      operation: Update
      subresource: status
      time: "2026-12-27T14:09:46Z"
    name: example-8f75g
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 83e964b1-9afa-4af1-8b25-63db2c1b7af0
    resourceVersion: "817"
    uid: 3fb99f5d-91ec-4b98-9e6e-1d3ced340479
  spec:
    bootstrap:
      configRef:
        apiGroup: bootstrap.cluster.x-k8s.io
        kind: KThreesConfig
        name: example-8f75g
      dataSecretName: example-8f75g
    clusterName: example
    deletion:
      nodeDeletionTimeoutSeconds: 10
    infrastructureRef:
      apiGroup: infrastructure.cluster.x-k8s.io
      kind: SandboxMachine
      name: example-8f75g
    providerID: sandbox:///released/example-8f75g
    readinessGates:
    - conditionType: EtcdMemberHealthy
    version: v1.36.3+k3s1
  status:
    addresses:
    - address: 10.213.0.5
      type: InternalIP
    - address: example-8f75g
      type: Hostname
    certificatesExpiryDate: "2027-12-27T14:09:06Z"
    conditions:
    - lastTransitionTime: "2026-12-27T14:09:46Z"
      message: ""
      observedGeneration: 3
      reason: Available
      status: "True"
      type: Available
    - lastTransitionTime: "2026-12-27T14:09:46Z"
      message: ""
      observedGeneration: 3
      reason: Ready
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T14:09:04Z"
      message: ""
      observedGeneration: 3
      reason: UpToDate
      status: "True"
      type: UpToDate
    - lastTransitionTime: "2026-12-27T14:09:06Z"
      message: ""
      observedGeneration: 3
      reason: InfoReported
      status: "True"
      type: BootstrapConfigReady
    - lastTransitionTime: "2026-12-27T14:09:07Z"
      message: ""
      observedGeneration: 3
      reason: MachineOn
      status: "True"
      type: InfrastructureReady
    - lastTransitionTime: "2026-12-27T14:09:44Z"
      message: ""
      observedGeneration: 3
      reason: NodeHealthy
      status: "True"
      type: NodeHealthy
    - lastTransitionTime: "2026-12-27T14:09:43Z"
      message: ""
      observedGeneration: 3
      reason: NodeReady
      status: "True"
      type: NodeReady
    - lastTransitionTime: "2026-12-27T14:09:45Z"
      message: ""
      observedGeneration: 3
      reason: Healthy
      status: "True"
      type: EtcdMemberHealthy
    - lastTransitionTime: "2026-12-27T14:09:06Z"
      message: ""
      observedGeneration: 3
      reason: NotUpdating
      status: "False"
      type: Updating
    - lastTransitionTime: "2026-12-27T14:09:04Z"
      message: ""
      observedGeneration: 3
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2026-12-27T14:09:06Z"
      message: ""
      observedGeneration: 3
      reason: NotDeleting
      status: "False"
      type: Deleting
    deprecated:
      v1beta1:
        conditions:
        - lastTransitionTime: "2026-12-27T14:09:06Z"
          status: "True"
          type: Ready
        - lastTransitionTime: "2026-12-27T14:09:07Z"
          status: "True"
          type: BootstrapReady
        - lastTransitionTime: "2026-12-27T14:09:07Z"
          reason: MachineOn
          status: "True"
          type: InfrastructureReady
        - lastTransitionTime: "2026-12-27T14:09:44Z"
          status: "True"
          type: NodeHealthy
    initialization:
      bootstrapDataSecretCreated: true
      infrastructureProvisioned: true
    lastUpdated: "2026-12-27T14:09:44Z"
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
    nodeRef:
      name: example-8f75g
    observedGeneration: 3
    phase: Running
- apiVersion: cluster.x-k8s.io/v1beta2
  kind: Machine
  metadata:
    annotations:
      controlplane.cluster.x-k8s.io/k3s-etcd-member: example-nkvlm-4b59e1ac
      pre-terminate.delete.hook.machine.cluster.x-k8s.io/k3s-etcd: ""
    creationTimestamp: "2026-12-27T14:08:00Z"
    finalizers:
    - machine.cluster.x-k8s.io
    generation: 3
    labels:
      cluster.x-k8s.io/cluster-name: example
      cluster.x-k8s.io/control-plane: ""
      cluster.x-k8s.io/control-plane-name: example
    managedFields:
    - apiVersion: cluster.x-k8s.io/v1beta2
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:controlplane.cluster.x-k8s.io/k3s-etcd-member: {}
            f:pre-terminate.delete.hook.machine.cluster.x-k8s.io/k3s-etcd: {}
          f:labels:
            f:cluster.x-k8s.io/cluster-name: {}
            f:cluster.x-k8s.io/control-plane: {}
            f:cluster.x-k8s.io/control-plane-name: {}
          f:ownerReferences:
            k:{"uid":"83e964b1-9afa-4af1-8b25-63db2c1b7af0"}: {}
        f:spec:
          f:bootstrap:
            f:configRef:
              f:apiGroup: {}
              f:kind: {}
              f:name: {}
          f:clusterName: {}
          f:deletion:
            f:nodeDeletionTimeoutSeconds: {}
          f:infrastructureRef:
            f:apiGroup: {}
            f:kind: {}
            f:name: {}
          f:readinessGates:
            k:{"conditionType":"EtcdMemberHealthy"}:
              .: {}
              f:conditionType: {}
          f:version: {}
      manager: capi-kthreescontrolplane
      operation: Apply
      time: "2026-12-27T14:08:25Z"
    - apiVersion: cluster.x-k8s.io/v1beta2
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:finalizers:
            .: {}
            v:"machine.cluster.x-k8s.io": {}
        f:spec:
          f:bootstrap:
            f:dataSecretName: {}
          f:providerID: {}
      manager: cluster-api-core
      operation: Update
      time: "2026-12-27T14:08:05Z"
    - apiVersion: cluster.x-k8s.io/v1beta2
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          .: {}
          f:conditions:
            .: {}
            k:{"type":"EtcdMemberHealthy"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"UpToDate"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
      manager: capk3s-manager
      operation: Update
      subresource: status
      time: "2026-12-27T14:08:26Z"
    - apiVersion: cluster.x-k8s.io/v1beta2
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:addresses: {}
          f:certificatesExpiryDate: {}
          f:conditions:
            k:{"type":"Available"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"BootstrapConfigReady"}:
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
            k:{"type":"NodeHealthy"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NodeReady"}:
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
            k:{"type":"Ready"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Updating"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:deprecated:
            .: {}
            f:v1beta1:
              .: {}
              f:conditions: {}
          f:initialization:
            .: {}
            f:bootstrapDataSecretCreated: {}
            f:infrastructureProvisioned: {}
          f:lastUpdated: {}
          f:nodeInfo:
            .: {}
            f:architecture: {}
            f:bootID: {}
            f:containerRuntimeVersion: {}
            f:kernelVersion: {}
            f:kubeProxyVersion: {}
            f:kubeletVersion: {}
            f:machineID: {}
            f:operatingSystem: {}
            f:osImage: {}
            f:systemUUID: {}
          f:nodeRef:
            .: {}
            f:name: {}
          f:observedGeneration: {}
          f:phase: {}
      manager: cluster-api-core
      operation: Update
      subresource: status
      time: "2026-12-27T14:08:29Z"
    name: example-nkvlm
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 83e964b1-9afa-4af1-8b25-63db2c1b7af0
    resourceVersion: "648"
    uid: 05a9fe3e-d0ee-4b1c-b6c5-1a2c484c8623
  spec:
    bootstrap:
      configRef:
        apiGroup: bootstrap.cluster.x-k8s.io
        kind: KThreesConfig
        name: example-nkvlm
      dataSecretName: example-nkvlm
    clusterName: example
    deletion:
      nodeDeletionTimeoutSeconds: 10
    infrastructureRef:
      apiGroup: infrastructure.cluster.x-k8s.io
      kind: SandboxMachine
      name: example-nkvlm
    providerID: sandbox:///released/example-nkvlm
    readinessGates:
    - conditionType: EtcdMemberHealthy
    version: v1.36.3+k3s1
  status:
    addresses:
    - address: 10.213.0.2
      type: InternalIP
    - address: example-nkvlm
      type: Hostname
    certificatesExpiryDate: "2027-12-27T14:08:03Z"
    conditions:
    - lastTransitionTime: "2026-12-27T14:08:29Z"
      message: ""
      observedGeneration: 3
      reason: Available
      status: "True"
      type: Available
    - lastTransitionTime: "2026-12-27T14:08:29Z"
      message: ""
      observedGeneration: 3
      reason: Ready
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T14:08:00Z"
      message: ""
      observedGeneration: 3
      reason: UpToDate
      status: "True"
      type: UpToDate
    - lastTransitionTime: "2026-12-27T14:08:02Z"
      message: ""
      observedGeneration: 3
      reason: InfoReported
      status: "True"
      type: BootstrapConfigReady
    - lastTransitionTime: "2026-12-27T14:08:04Z"
      message: ""
      observedGeneration: 3
      reason: MachineOn
      status: "True"
      type: InfrastructureReady
    - lastTransitionTime: "2026-12-27T14:08:29Z"
      message: ""
      observedGeneration: 3
      reason: NodeHealthy
      status: "True"
      type: NodeHealthy
    - lastTransitionTime: "2026-12-27T14:08:24Z"
      message: ""
      observedGeneration: 3
      reason: NodeReady
      status: "True"
      type: NodeReady
    - lastTransitionTime: "2026-12-27T14:08:26Z"
      message: ""
      observedGeneration: 3
      reason: Healthy
      status: "True"
      type: EtcdMemberHealthy
    - lastTransitionTime: "2026-12-27T14:08:02Z"
      message: ""
      observedGeneration: 3
      reason: NotUpdating
      status: "False"
      type: Updating
    - lastTransitionTime: "2026-12-27T14:08:01Z"
      message: ""
      observedGeneration: 3
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2026-12-27T14:08:02Z"
      message: ""
      observedGeneration: 3
      reason: NotDeleting
      status: "False"
      type: Deleting
    deprecated:
      v1beta1:
        conditions:
        - lastTransitionTime: "2026-12-27T14:08:03Z"
          status: "True"
          type: Ready
        - lastTransitionTime: "2026-12-27T14:08:04Z"
          status: "True"
          type: BootstrapReady
        - lastTransitionTime: "2026-12-27T14:08:04Z"
          reason: MachineOn
          status: "True"
          type: InfrastructureReady
        - lastTransitionTime: "2026-12-27T14:08:29Z"
          status: "True"
          type: NodeHealthy
    initialization:
      bootstrapDataSecretCreated: true
      infrastructureProvisioned: true
    lastUpdated: "2026-12-27T14:08:29Z"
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
    nodeRef:
      name: example-nkvlm
    observedGeneration: 3
    phase: Running
- apiVersion: cluster.x-k8s.io/v1beta2
  kind: Machine
  metadata:
    annotations:
      controlplane.cluster.x-k8s.io/k3s-etcd-member: example-wjxzs-85094ab0
      pre-terminate.delete.hook.machine.cluster.x-k8s.io/k3s-etcd: ""
    creationTimestamp: "2026-12-27T14:08:29Z"
    finalizers:
    - machine.cluster.x-k8s.io
    generation: 3
    labels:
      cluster.x-k8s.io/cluster-name: example
      cluster.x-k8s.io/control-plane: ""
      cluster.x-k8s.io/control-plane-name: example
    managedFields:
    - apiVersion: cluster.x-k8s.io/v1beta2
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:controlplane.cluster.x-k8s.io/k3s-etcd-member: {}
            f:pre-terminate.delete.hook.machine.cluster.x-k8s.io/k3s-etcd: {}
          f:labels:
            f:cluster.x-k8s.io/cluster-name: {}
            f:cluster.x-k8s.io/control-plane: {}
            f:cluster.x-k8s.io/control-plane-name: {}
          f:ownerReferences:
            k:{"uid":"83e964b1-9afa-4af1-8b25-63db2c1b7af0"}: {}
        f:spec:
          f:bootstrap:
            f:configRef:
              f:apiGroup: {}
              f:kind: {}
              f:name: {}
          f:clusterName: {}
          f:deletion:
            f:nodeDeletionTimeoutSeconds: {}
          f:infrastructureRef:
            f:apiGroup: {}
            f:kind: {}
            f:name: {}
          f:readinessGates:
            k:{"conditionType":"EtcdMemberHealthy"}:
              .: {}
              f:conditionType: {}
          f:version: {}
      manager: capi-kthreescontrolplane
      operation: Apply
      time: "2026-12-27T14:09:02Z"
    - apiVersion: cluster.x-k8s.io/v1beta2
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:finalizers:
            .: {}
            v:"machine.cluster.x-k8s.io": {}
        f:spec:
          f:bootstrap:
            f:dataSecretName: {}
          f:providerID: {}
      manager: cluster-api-core
      operation: Update
      time: "2026-12-27T14:08:34Z"
    - apiVersion: cluster.x-k8s.io/v1beta2
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          .: {}
          f:conditions:
            .: {}
            k:{"type":"EtcdMemberHealthy"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"UpToDate"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
      manager: capk3s-manager
      operation: Update
      subresource: status
      time: "2026-12-27T14:09:03Z"
    - apiVersion: cluster.x-k8s.io/v1beta2
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:addresses: {}
          f:certificatesExpiryDate: {}
          f:conditions:
            k:{"type":"Available"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"BootstrapConfigReady"}:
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
            k:{"type":"NodeHealthy"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NodeReady"}:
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
            k:{"type":"Ready"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Updating"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:deprecated:
            .: {}
            f:v1beta1:
              .: {}
              f:conditions: {}
          f:initialization:
            .: {}
            f:bootstrapDataSecretCreated: {}
            f:infrastructureProvisioned: {}
          f:lastUpdated: {}
          f:nodeInfo:
            .: {}
            f:architecture: {}
            f:bootID: {}
            f:containerRuntimeVersion: {}
            f:kernelVersion: {}
            f:kubeProxyVersion: {}
            f:kubeletVersion: {}
            f:machineID: {}
            f:operatingSystem: {}
            f:osImage: {}
            f:systemUUID: {}
          f:nodeRef:
            .: {}
            f:name: {}
          f:observedGeneration: {}
          f:phase: {}
      manager: cluster-api-core
      operation: Update
      subresource: status
      time: "2026-12-27T14:09:04Z"
    name: example-wjxzs
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 83e964b1-9afa-4af1-8b25-63db2c1b7af0
    resourceVersion: "746"
    uid: 6069c8b4-fa48-4a20-9395-363aa140e009
  spec:
    bootstrap:
      configRef:
        apiGroup: bootstrap.cluster.x-k8s.io
        kind: KThreesConfig
        name: example-wjxzs
      dataSecretName: example-wjxzs
    clusterName: example
    deletion:
      nodeDeletionTimeoutSeconds: 10
    infrastructureRef:
      apiGroup: infrastructure.cluster.x-k8s.io
      kind: SandboxMachine
      name: example-wjxzs
    providerID: sandbox:///released/example-wjxzs
    readinessGates:
    - conditionType: EtcdMemberHealthy
    version: v1.36.3+k3s1
  status:
    addresses:
    - address: 10.213.0.4
      type: InternalIP
    - address: example-wjxzs
      type: Hostname
    certificatesExpiryDate: "2027-12-27T14:08:32Z"
    conditions:
    - lastTransitionTime: "2026-12-27T14:09:04Z"
      message: ""
      observedGeneration: 3
      reason: Available
      status: "True"
      type: Available
    - lastTransitionTime: "2026-12-27T14:09:04Z"
      message: ""
      observedGeneration: 3
      reason: Ready
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T14:08:30Z"
      message: ""
      observedGeneration: 3
      reason: UpToDate
      status: "True"
      type: UpToDate
    - lastTransitionTime: "2026-12-27T14:08:32Z"
      message: ""
      observedGeneration: 3
      reason: InfoReported
      status: "True"
      type: BootstrapConfigReady
    - lastTransitionTime: "2026-12-27T14:08:33Z"
      message: ""
      observedGeneration: 3
      reason: MachineOn
      status: "True"
      type: InfrastructureReady
    - lastTransitionTime: "2026-12-27T14:09:02Z"
      message: ""
      observedGeneration: 3
      reason: NodeHealthy
      status: "True"
      type: NodeHealthy
    - lastTransitionTime: "2026-12-27T14:09:02Z"
      message: ""
      observedGeneration: 3
      reason: NodeReady
      status: "True"
      type: NodeReady
    - lastTransitionTime: "2026-12-27T14:09:03Z"
      message: ""
      observedGeneration: 3
      reason: Healthy
      status: "True"
      type: EtcdMemberHealthy
    - lastTransitionTime: "2026-12-27T14:08:32Z"
      message: ""
      observedGeneration: 3
      reason: NotUpdating
      status: "False"
      type: Updating
    - lastTransitionTime: "2026-12-27T14:08:30Z"
      message: ""
      observedGeneration: 3
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2026-12-27T14:08:32Z"
      message: ""
      observedGeneration: 3
      reason: NotDeleting
      status: "False"
      type: Deleting
    deprecated:
      v1beta1:
        conditions:
        - lastTransitionTime: "2026-12-27T14:08:32Z"
          status: "True"
          type: Ready
        - lastTransitionTime: "2026-12-27T14:08:34Z"
          status: "True"
          type: BootstrapReady
        - lastTransitionTime: "2026-12-27T14:08:34Z"
          reason: MachineOn
          status: "True"
          type: InfrastructureReady
        - lastTransitionTime: "2026-12-27T14:09:03Z"
          status: "True"
          type: NodeHealthy
    initialization:
      bootstrapDataSecretCreated: true
      infrastructureProvisioned: true
    lastUpdated: "2026-12-27T14:09:02Z"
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
    nodeRef:
      name: example-wjxzs
    observedGeneration: 3
    phase: Running
- apiVersion: cluster.x-k8s.io/v1beta2
  kind: Machine
  metadata:
    creationTimestamp: "2026-12-27T14:08:15Z"
    finalizers:
    - machine.cluster.x-k8s.io
    generation: 3
    labels:
      cluster.x-k8s.io/cluster-name: example
      cluster.x-k8s.io/deployment-name: example-workers
      cluster.x-k8s.io/set-name: example-workers-dnhdd
      machine-template-hash: 3871607623-dnhdd
    managedFields:
    - apiVersion: cluster.x-k8s.io/v1beta2
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:finalizers:
            v:"machine.cluster.x-k8s.io": {}
          f:labels:
            f:cluster.x-k8s.io/cluster-name: {}
            f:cluster.x-k8s.io/deployment-name: {}
            f:cluster.x-k8s.io/set-name: {}
            f:machine-template-hash: {}
          f:ownerReferences:
            k:{"uid":"388fd0f7-8683-49a6-8b99-b5268643171c"}: {}
        f:spec:
          f:bootstrap:
            f:configRef:
              f:apiGroup: {}
              f:kind: {}
              f:name: {}
          f:clusterName: {}
          f:infrastructureRef:
            f:apiGroup: {}
            f:kind: {}
            f:name: {}
          f:version: {}
      manager: capi-machineset
      operation: Apply
      time: "2026-12-27T14:08:15Z"
    - apiVersion: cluster.x-k8s.io/v1beta2
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:bootstrap:
            f:dataSecretName: {}
          f:providerID: {}
      manager: cluster-api-core
      operation: Update
      time: "2026-12-27T14:08:29Z"
    - apiVersion: cluster.x-k8s.io/v1beta2
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          .: {}
          f:addresses: {}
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
            k:{"type":"BootstrapConfigReady"}:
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
            k:{"type":"NodeHealthy"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"NodeReady"}:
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
            k:{"type":"Ready"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"UpToDate"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Updating"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:deprecated:
            .: {}
            f:v1beta1:
              .: {}
              f:conditions: {}
          f:initialization:
            .: {}
            f:bootstrapDataSecretCreated: {}
            f:infrastructureProvisioned: {}
          f:lastUpdated: {}
          f:nodeInfo:
            .: {}
            f:architecture: {}
            f:bootID: {}
            f:containerRuntimeVersion: {}
            f:kernelVersion: {}
            f:kubeProxyVersion: {}
            f:kubeletVersion: {}
            f:machineID: {}
            f:operatingSystem: {}
            f:osImage: {}
            f:systemUUID: {}
          f:nodeRef:
            .: {}
            f:name: {}
          f:observedGeneration: {}
          f:phase: {}
      manager: cluster-api-core
      operation: Update
      subresource: status
      time: "2026-12-27T14:08:34Z"
    name: example-workers-dnhdd-lc2mv
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      blockOwnerDeletion: true
      controller: true
      kind: MachineSet
      name: example-workers-dnhdd
      uid: 388fd0f7-8683-49a6-8b99-b5268643171c
    resourceVersion: "700"
    uid: 19aa7698-ca95-43b7-9be5-b9853c6cf858
  spec:
    bootstrap:
      configRef:
        apiGroup: bootstrap.cluster.x-k8s.io
        kind: KThreesConfig
        name: example-workers-dnhdd-lc2mv
      dataSecretName: example-workers-dnhdd-lc2mv
    clusterName: example
    deletion:
      nodeDeletionTimeoutSeconds: 10
    infrastructureRef:
      apiGroup: infrastructure.cluster.x-k8s.io
      kind: SandboxMachine
      name: example-workers-dnhdd-lc2mv
    providerID: sandbox:///released/example-workers-dnhdd-lc2mv
    version: v1.36.3+k3s1
  status:
    addresses:
    - address: 10.213.0.3
      type: InternalIP
    - address: example-workers-dnhdd-lc2mv
      type: Hostname
    conditions:
    - lastTransitionTime: "2026-12-27T14:08:33Z"
      message: ""
      observedGeneration: 3
      reason: Available
      status: "True"
      type: Available
    - lastTransitionTime: "2026-12-27T14:08:33Z"
      message: ""
      observedGeneration: 3
      reason: Ready
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T14:08:16Z"
      message: ""
      observedGeneration: 3
      reason: UpToDate
      status: "True"
      type: UpToDate
    - lastTransitionTime: "2026-12-27T14:08:27Z"
      message: ""
      observedGeneration: 3
      reason: InfoReported
      status: "True"
      type: BootstrapConfigReady
    - lastTransitionTime: "2026-12-27T14:08:28Z"
      message: ""
      observedGeneration: 3
      reason: MachineOn
      status: "True"
      type: InfrastructureReady
    - lastTransitionTime: "2026-12-27T14:08:33Z"
      message: ""
      observedGeneration: 3
      reason: NodeHealthy
      status: "True"
      type: NodeHealthy
    - lastTransitionTime: "2026-12-27T14:08:33Z"
      message: ""
      observedGeneration: 3
      reason: NodeReady
      status: "True"
      type: NodeReady
    - lastTransitionTime: "2026-12-27T14:08:16Z"
      message: ""
      observedGeneration: 3
      reason: NotUpdating
      status: "False"
      type: Updating
    - lastTransitionTime: "2026-12-27T14:08:15Z"
      message: ""
      observedGeneration: 3
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2026-12-27T14:08:16Z"
      message: ""
      observedGeneration: 3
      reason: NotDeleting
      status: "False"
      type: Deleting
    deprecated:
      v1beta1:
        conditions:
        - lastTransitionTime: "2026-12-27T14:08:28Z"
          status: "True"
          type: Ready
        - lastTransitionTime: "2026-12-27T14:08:29Z"
          status: "True"
          type: BootstrapReady
        - lastTransitionTime: "2026-12-27T14:08:29Z"
          reason: MachineOn
          status: "True"
          type: InfrastructureReady
        - lastTransitionTime: "2026-12-27T14:08:34Z"
          status: "True"
          type: NodeHealthy
    initialization:
      bootstrapDataSecretCreated: true
      infrastructureProvisioned: true
    lastUpdated: "2026-12-27T14:08:33Z"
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
    nodeRef:
      name: example-workers-dnhdd-lc2mv
    observedGeneration: 3
    phase: Running
- apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
  kind: SandboxMachine
  metadata:
    annotations:
      cluster.x-k8s.io/cloned-from-groupkind: SandboxMachineTemplate.infrastructure.cluster.x-k8s.io
      cluster.x-k8s.io/cloned-from-name: example
    creationTimestamp: "2026-12-27T14:09:03Z"
    finalizers:
    - sandboxmachine.infrastructure.cluster.x-k8s.io
    generation: 2
    labels:
      cluster.x-k8s.io/cluster-name: example
      cluster.x-k8s.io/control-plane: ""
      cluster.x-k8s.io/control-plane-name: example
    managedFields:
    - apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:cluster.x-k8s.io/cloned-from-groupkind: {}
            f:cluster.x-k8s.io/cloned-from-name: {}
          f:labels:
            .: {}
            f:cluster.x-k8s.io/cluster-name: {}
            f:cluster.x-k8s.io/control-plane: {}
            f:cluster.x-k8s.io/control-plane-name: {}
          f:ownerReferences: {}
      manager: capi-kthreescontrolplane
      operation: Update
      time: "2026-12-27T14:09:03Z"
    - apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:ownerReferences:
            k:{"uid":"3fb99f5d-91ec-4b98-9e6e-1d3ced340479"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2026-12-27T14:09:06Z"
    - apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:finalizers:
            .: {}
            v:"sandboxmachine.infrastructure.cluster.x-k8s.io": {}
        f:spec:
          .: {}
          f:providerID: {}
      manager: sandbox-manager
      operation: Update
      time: "2026-12-27T14:09:07Z"
    - apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          .: {}
          f:addresses: {}
          f:conditions:
            .: {}
            k:{"type":"BootstrapSucceeded"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:initialization:
            .: {}
            f:provisioned: {}
      manager: sandbox-manager
      operation: Update
      subresource: status
      time: "2026-12-27T14:09:43Z"
    name: example-8f75g
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      blockOwnerDeletion: true
      controller: true
      kind: Machine
      name: example-8f75g
      uid: 3fb99f5d-91ec-4b98-9e6e-1d3ced340479
    resourceVersion: "807"
    uid: 5a362a05-e9d2-41f6-8521-3ab5845bb616
  spec:
    providerID: sandbox:///released/example-8f75g
  status:
    addresses:
    - address: 10.213.0.5
      type: InternalIP
    - address: example-8f75g
      type: Hostname
    conditions:
    - lastTransitionTime: "2026-12-27T14:09:07Z"
      message: ""
      observedGeneration: 2
      reason: MachineOn
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T14:09:43Z"
      message: ""
      observedGeneration: 2
      reason: BootstrapSucceeded
      status: "True"
      type: BootstrapSucceeded
    initialization:
      provisioned: true
- apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
  kind: SandboxMachine
  metadata:
    annotations:
      cluster.x-k8s.io/cloned-from-groupkind: SandboxMachineTemplate.infrastructure.cluster.x-k8s.io
      cluster.x-k8s.io/cloned-from-name: example
    creationTimestamp: "2026-12-27T14:08:00Z"
    finalizers:
    - sandboxmachine.infrastructure.cluster.x-k8s.io
    generation: 2
    labels:
      cluster.x-k8s.io/cluster-name: example
      cluster.x-k8s.io/control-plane: ""
      cluster.x-k8s.io/control-plane-name: example
    managedFields:
    - apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:cluster.x-k8s.io/cloned-from-groupkind: {}
            f:cluster.x-k8s.io/cloned-from-name: {}
          f:labels:
            .: {}
            f:cluster.x-k8s.io/cluster-name: {}
            f:cluster.x-k8s.io/control-plane: {}
            f:cluster.x-k8s.io/control-plane-name: {}
          f:ownerReferences: {}
      manager: capi-kthreescontrolplane
      operation: Update
      time: "2026-12-27T14:08:00Z"
    - apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:ownerReferences:
            k:{"uid":"05a9fe3e-d0ee-4b1c-b6c5-1a2c484c8623"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2026-12-27T14:08:02Z"
    - apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:finalizers:
            .: {}
            v:"sandboxmachine.infrastructure.cluster.x-k8s.io": {}
        f:spec:
          .: {}
          f:providerID: {}
      manager: sandbox-manager
      operation: Update
      time: "2026-12-27T14:08:04Z"
    - apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          .: {}
          f:addresses: {}
          f:conditions:
            .: {}
            k:{"type":"BootstrapSucceeded"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:initialization:
            .: {}
            f:provisioned: {}
      manager: sandbox-manager
      operation: Update
      subresource: status
      time: "2026-12-27T14:08:21Z"
    name: example-nkvlm
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      blockOwnerDeletion: true
      controller: true
      kind: Machine
      name: example-nkvlm
      uid: 05a9fe3e-d0ee-4b1c-b6c5-1a2c484c8623
    resourceVersion: "609"
    uid: 18ec971e-5e80-4a48-8f9d-93c90470d2dc
  spec:
    providerID: sandbox:///released/example-nkvlm
  status:
    addresses:
    - address: 10.213.0.2
      type: InternalIP
    - address: example-nkvlm
      type: Hostname
    conditions:
    - lastTransitionTime: "2026-12-27T14:08:04Z"
      message: ""
      observedGeneration: 2
      reason: MachineOn
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T14:08:21Z"
      message: ""
      observedGeneration: 2
      reason: BootstrapSucceeded
      status: "True"
      type: BootstrapSucceeded
    initialization:
      provisioned: true
- apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
  kind: SandboxMachine
  metadata:
    annotations:
      cluster.x-k8s.io/cloned-from-groupkind: SandboxMachineTemplate.infrastructure.cluster.x-k8s.io
      cluster.x-k8s.io/cloned-from-name: example
    creationTimestamp: "2026-12-27T14:08:29Z"
    finalizers:
    - sandboxmachine.infrastructure.cluster.x-k8s.io
    generation: 2
    labels:
      cluster.x-k8s.io/cluster-name: example
      cluster.x-k8s.io/control-plane: ""
      cluster.x-k8s.io/control-plane-name: example
    managedFields:
    - apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:cluster.x-k8s.io/cloned-from-groupkind: {}
            f:cluster.x-k8s.io/cloned-from-name: {}
          f:labels:
            .: {}
            f:cluster.x-k8s.io/cluster-name: {}
            f:cluster.x-k8s.io/control-plane: {}
            f:cluster.x-k8s.io/control-plane-name: {}
          f:ownerReferences: {}
      manager: capi-kthreescontrolplane
      operation: Update
      time: "2026-12-27T14:08:29Z"
    - apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:ownerReferences:
            k:{"uid":"6069c8b4-fa48-4a20-9395-363aa140e009"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2026-12-27T14:08:32Z"
    - apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:finalizers:
            .: {}
            v:"sandboxmachine.infrastructure.cluster.x-k8s.io": {}
        f:spec:
          .: {}
          f:providerID: {}
      manager: sandbox-manager
      operation: Update
      time: "2026-12-27T14:08:33Z"
    - apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          .: {}
          f:addresses: {}
          f:conditions:
            .: {}
            k:{"type":"BootstrapSucceeded"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:initialization:
            .: {}
            f:provisioned: {}
      manager: sandbox-manager
      operation: Update
      subresource: status
      time: "2026-12-27T14:09:01Z"
    name: example-wjxzs
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      blockOwnerDeletion: true
      controller: true
      kind: Machine
      name: example-wjxzs
      uid: 6069c8b4-fa48-4a20-9395-363aa140e009
    resourceVersion: "727"
    uid: 3dc37d59-43d9-49e2-ac10-e8eeea54a799
  spec:
    providerID: sandbox:///released/example-wjxzs
  status:
    addresses:
    - address: 10.213.0.4
      type: InternalIP
    - address: example-wjxzs
      type: Hostname
    conditions:
    - lastTransitionTime: "2026-12-27T14:08:33Z"
      message: ""
      observedGeneration: 2
      reason: MachineOn
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T14:09:01Z"
      message: ""
      observedGeneration: 2
      reason: BootstrapSucceeded
      status: "True"
      type: BootstrapSucceeded
    initialization:
      provisioned: true
- apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
  kind: SandboxMachine
  metadata:
    annotations:
      cluster.x-k8s.io/cloned-from-groupkind: SandboxMachineTemplate.infrastructure.cluster.x-k8s.io
      cluster.x-k8s.io/cloned-from-name: example
    creationTimestamp: "2026-12-27T14:08:15Z"
    finalizers:
    - sandboxmachine.infrastructure.cluster.x-k8s.io
    generation: 2
    labels:
      cluster.x-k8s.io/cluster-name: example
      cluster.x-k8s.io/deployment-name: example-workers
      cluster.x-k8s.io/set-name: example-workers-dnhdd
      machine-template-hash: 3871607623-dnhdd
    managedFields:
    - apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations: {}
          f:labels:
            f:cluster.x-k8s.io/cluster-name: {}
            f:cluster.x-k8s.io/deployment-name: {}
            f:cluster.x-k8s.io/set-name: {}
            f:machine-template-hash: {}
      manager: capi-machineset-metadata
      operation: Apply
    - apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:ownerReferences:
            k:{"uid":"19aa7698-ca95-43b7-9be5-b9853c6cf858"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2026-12-27T14:08:16Z"
    - apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:finalizers:
            .: {}
            v:"sandboxmachine.infrastructure.cluster.x-k8s.io": {}
        f:spec:
          .: {}
          f:providerID: {}
      manager: sandbox-manager
      operation: Update
      time: "2026-12-27T14:08:28Z"
    - apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          .: {}
          f:addresses: {}
          f:conditions:
            .: {}
            k:{"type":"BootstrapSucceeded"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:initialization:
            .: {}
            f:provisioned: {}
      manager: sandbox-manager
      operation: Update
      subresource: status
      time: "2026-12-27T14:08:36Z"
    name: example-workers-dnhdd-lc2mv
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      blockOwnerDeletion: true
      controller: true
      kind: Machine
      name: example-workers-dnhdd-lc2mv
      uid: 19aa7698-ca95-43b7-9be5-b9853c6cf858
    resourceVersion: "710"
    uid: d0fd2159-27b1-41a7-8226-937d47df0e63
  spec:
    providerID: sandbox:///released/example-workers-dnhdd-lc2mv
  status:
    addresses:
    - address: 10.213.0.3
      type: InternalIP
    - address: example-workers-dnhdd-lc2mv
      type: Hostname
    conditions:
    - lastTransitionTime: "2026-12-27T14:08:28Z"
      message: ""
      observedGeneration: 2
      reason: MachineOn
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T14:08:36Z"
      message: ""
      observedGeneration: 2
      reason: BootstrapSucceeded
      status: "True"
      type: BootstrapSucceeded
    initialization:
      provisioned: true
- apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
  kind: KThreesConfig
  metadata:
    annotations:
      bootstrap.cluster.x-k8s.io/k3s-bootstrap-role: join
      bootstrap.cluster.x-k8s.io/k3s-cluster-network: '{"serviceCidr":["10.96.0.0/12"]}'
      machine.cluster.x-k8s.io/certificates-expiry: "2027-12-27T14:09:06Z"
    creationTimestamp: "2026-12-27T14:09:03Z"
    generation: 1
    labels:
      cluster.x-k8s.io/cluster-name: example
      cluster.x-k8s.io/control-plane: ""
      cluster.x-k8s.io/control-plane-name: example
    managedFields:
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:bootstrap.cluster.x-k8s.io/k3s-bootstrap-role: {}
            f:bootstrap.cluster.x-k8s.io/k3s-cluster-network: {}
          f:labels:
            .: {}
            f:cluster.x-k8s.io/cluster-name: {}
            f:cluster.x-k8s.io/control-plane: {}
            f:cluster.x-k8s.io/control-plane-name: {}
          f:ownerReferences: {}
        f:spec:
          .: {}
          f:agentConfig:
            .: {}
            f:providerID: {}
          f:serverConfig:
            .: {}
            f:disableCloudController: {}
      manager: capi-kthreescontrolplane
      operation: Update
      time: "2026-12-27T14:09:03Z"
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:ownerReferences:
            k:{"uid":"3fb99f5d-91ec-4b98-9e6e-1d3ced340479"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2026-12-27T14:09:05Z"
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:machine.cluster.x-k8s.io/certificates-expiry: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-27T14:09:06Z"
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          .: {}
          f:conditions:
            .: {}
            k:{"type":"CertificatesAvailable"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"DataSecretAvailable"}:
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
            k:{"type":"Ready"}:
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
          f:dataSecretName: {}
          f:initialization:
            .: {}
            f:dataSecretCreated: {}
          f:observedGeneration: {}
      manager: capk3s-manager
      operation: Update
      subresource: status
      time: "2026-12-27T14:09:06Z"
    name: example-8f75g
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      blockOwnerDeletion: true
      controller: true
      kind: Machine
      name: example-8f75g
      uid: 3fb99f5d-91ec-4b98-9e6e-1d3ced340479
    resourceVersion: "764"
    uid: 00fd6d71-bd9c-481f-a06d-fbfc145454f6
  spec:
    agentConfig:
      providerID: '{{ ds.meta_data.provider_id }}'
    serverConfig:
      disableCloudController: true
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T14:09:06Z"
      message: ""
      observedGeneration: 1
      reason: InfoReported
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T14:09:06Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: CertificatesAvailable
    - lastTransitionTime: "2026-12-27T14:09:06Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: DataSecretAvailable
    - lastTransitionTime: "2026-12-27T14:09:06Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: TokenAvailable
    - lastTransitionTime: "2026-12-27T14:09:05Z"
      message: ""
      observedGeneration: 1
      reason: NotPaused
      status: "False"
      type: Paused
    dataSecretName: example-8f75g
    initialization:
      dataSecretCreated: true
    observedGeneration: 1
- apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
  kind: KThreesConfig
  metadata:
    annotations:
      bootstrap.cluster.x-k8s.io/k3s-bootstrap-role: init
      bootstrap.cluster.x-k8s.io/k3s-cluster-network: '{"serviceCidr":["10.96.0.0/12"]}'
      machine.cluster.x-k8s.io/certificates-expiry: "2027-12-27T14:08:03Z"
    creationTimestamp: "2026-12-27T14:08:00Z"
    generation: 1
    labels:
      cluster.x-k8s.io/cluster-name: example
      cluster.x-k8s.io/control-plane: ""
      cluster.x-k8s.io/control-plane-name: example
    managedFields:
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:bootstrap.cluster.x-k8s.io/k3s-cluster-network: {}
          f:labels:
            .: {}
            f:cluster.x-k8s.io/cluster-name: {}
            f:cluster.x-k8s.io/control-plane: {}
            f:cluster.x-k8s.io/control-plane-name: {}
          f:ownerReferences: {}
        f:spec:
          .: {}
          f:agentConfig:
            .: {}
            f:providerID: {}
          f:serverConfig:
            .: {}
            f:disableCloudController: {}
      manager: capi-kthreescontrolplane
      operation: Update
      time: "2026-12-27T14:08:00Z"
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:ownerReferences:
            k:{"uid":"05a9fe3e-d0ee-4b1c-b6c5-1a2c484c8623"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2026-12-27T14:08:02Z"
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:bootstrap.cluster.x-k8s.io/k3s-bootstrap-role: {}
            f:machine.cluster.x-k8s.io/certificates-expiry: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-27T14:08:03Z"
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          .: {}
          f:conditions:
            .: {}
            k:{"type":"CertificatesAvailable"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"DataSecretAvailable"}:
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
            k:{"type":"Ready"}:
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
          f:dataSecretName: {}
          f:initialization:
            .: {}
            f:dataSecretCreated: {}
          f:observedGeneration: {}
      manager: capk3s-manager
      operation: Update
      subresource: status
      time: "2026-12-27T14:08:03Z"
    name: example-nkvlm
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      blockOwnerDeletion: true
      controller: true
      kind: Machine
      name: example-nkvlm
      uid: 05a9fe3e-d0ee-4b1c-b6c5-1a2c484c8623
    resourceVersion: "547"
    uid: 30633804-1036-45ec-a129-b2a5416a046e
  spec:
    agentConfig:
      providerID: '{{ ds.meta_data.provider_id }}'
    serverConfig:
      disableCloudController: true
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T14:08:03Z"
      message: ""
      observedGeneration: 1
      reason: InfoReported
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T14:08:02Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: CertificatesAvailable
    - lastTransitionTime: "2026-12-27T14:08:03Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: DataSecretAvailable
    - lastTransitionTime: "2026-12-27T14:08:02Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: TokenAvailable
    - lastTransitionTime: "2026-12-27T14:08:02Z"
      message: ""
      observedGeneration: 1
      reason: NotPaused
      status: "False"
      type: Paused
    dataSecretName: example-nkvlm
    initialization:
      dataSecretCreated: true
    observedGeneration: 1
- apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
  kind: KThreesConfig
  metadata:
    annotations:
      bootstrap.cluster.x-k8s.io/k3s-bootstrap-role: join
      bootstrap.cluster.x-k8s.io/k3s-cluster-network: '{"serviceCidr":["10.96.0.0/12"]}'
      machine.cluster.x-k8s.io/certificates-expiry: "2027-12-27T14:08:32Z"
    creationTimestamp: "2026-12-27T14:08:29Z"
    generation: 1
    labels:
      cluster.x-k8s.io/cluster-name: example
      cluster.x-k8s.io/control-plane: ""
      cluster.x-k8s.io/control-plane-name: example
    managedFields:
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:bootstrap.cluster.x-k8s.io/k3s-bootstrap-role: {}
            f:bootstrap.cluster.x-k8s.io/k3s-cluster-network: {}
          f:labels:
            .: {}
            f:cluster.x-k8s.io/cluster-name: {}
            f:cluster.x-k8s.io/control-plane: {}
            f:cluster.x-k8s.io/control-plane-name: {}
          f:ownerReferences: {}
        f:spec:
          .: {}
          f:agentConfig:
            .: {}
            f:providerID: {}
          f:serverConfig:
            .: {}
            f:disableCloudController: {}
      manager: capi-kthreescontrolplane
      operation: Update
      time: "2026-12-27T14:08:29Z"
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:ownerReferences:
            k:{"uid":"6069c8b4-fa48-4a20-9395-363aa140e009"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2026-12-27T14:08:31Z"
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:machine.cluster.x-k8s.io/certificates-expiry: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-27T14:08:32Z"
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          .: {}
          f:conditions:
            .: {}
            k:{"type":"CertificatesAvailable"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"DataSecretAvailable"}:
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
            k:{"type":"Ready"}:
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
          f:dataSecretName: {}
          f:initialization:
            .: {}
            f:dataSecretCreated: {}
          f:observedGeneration: {}
      manager: capk3s-manager
      operation: Update
      subresource: status
      time: "2026-12-27T14:08:32Z"
    name: example-wjxzs
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      blockOwnerDeletion: true
      controller: true
      kind: Machine
      name: example-wjxzs
      uid: 6069c8b4-fa48-4a20-9395-363aa140e009
    resourceVersion: "678"
    uid: cdf3d47e-bf3a-481e-8098-97f35c61988d
  spec:
    agentConfig:
      providerID: '{{ ds.meta_data.provider_id }}'
    serverConfig:
      disableCloudController: true
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T14:08:32Z"
      message: ""
      observedGeneration: 1
      reason: InfoReported
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T14:08:32Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: CertificatesAvailable
    - lastTransitionTime: "2026-12-27T14:08:32Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: DataSecretAvailable
    - lastTransitionTime: "2026-12-27T14:08:32Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: TokenAvailable
    - lastTransitionTime: "2026-12-27T14:08:31Z"
      message: ""
      observedGeneration: 1
      reason: NotPaused
      status: "False"
      type: Paused
    dataSecretName: example-wjxzs
    initialization:
      dataSecretCreated: true
    observedGeneration: 1
- apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
  kind: KThreesConfig
  metadata:
    annotations:
      cluster.x-k8s.io/cloned-from-groupkind: KThreesConfigTemplate.bootstrap.cluster.x-k8s.io
      cluster.x-k8s.io/cloned-from-name: example-workers
      machine.cluster.x-k8s.io/certificates-expiry: "2027-12-27T14:08:27Z"
    creationTimestamp: "2026-12-27T14:08:15Z"
    generation: 1
    labels:
      cluster.x-k8s.io/cluster-name: example
      cluster.x-k8s.io/deployment-name: example-workers
      cluster.x-k8s.io/set-name: example-workers-dnhdd
      machine-template-hash: 3871607623-dnhdd
    managedFields:
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations: {}
          f:labels:
            f:cluster.x-k8s.io/cluster-name: {}
            f:cluster.x-k8s.io/deployment-name: {}
            f:cluster.x-k8s.io/set-name: {}
            f:machine-template-hash: {}
      manager: capi-machineset-metadata
      operation: Apply
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:agentConfig:
            f:providerID: {}
      manager: capi-machineset
      operation: Apply
      time: "2026-12-27T14:08:15Z"
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:ownerReferences:
            k:{"uid":"19aa7698-ca95-43b7-9be5-b9853c6cf858"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2026-12-27T14:08:16Z"
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:machine.cluster.x-k8s.io/certificates-expiry: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-27T14:08:27Z"
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          .: {}
          f:conditions:
            .: {}
            k:{"type":"CertificatesAvailable"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"DataSecretAvailable"}:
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
            k:{"type":"Ready"}:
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
          f:dataSecretName: {}
          f:initialization:
            .: {}
            f:dataSecretCreated: {}
          f:observedGeneration: {}
      manager: capk3s-manager
      operation: Update
      subresource: status
      time: "2026-12-27T14:08:27Z"
    name: example-workers-dnhdd-lc2mv
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      blockOwnerDeletion: true
      controller: true
      kind: Machine
      name: example-workers-dnhdd-lc2mv
      uid: 19aa7698-ca95-43b7-9be5-b9853c6cf858
    resourceVersion: "628"
    uid: 7c8a7ce7-59d1-428f-9337-54b8a15d33ef
  spec:
    agentConfig:
      providerID: '{{ ds.meta_data.provider_id }}'
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T14:08:27Z"
      message: ""
      observedGeneration: 1
      reason: InfoReported
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-27T14:08:27Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: CertificatesAvailable
    - lastTransitionTime: "2026-12-27T14:08:27Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: DataSecretAvailable
    - lastTransitionTime: "2026-12-27T14:08:27Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: TokenAvailable
    - lastTransitionTime: "2026-12-27T14:08:16Z"
      message: ""
      observedGeneration: 1
      reason: NotPaused
      status: "False"
      type: Paused
    dataSecretName: example-workers-dnhdd-lc2mv
    initialization:
      dataSecretCreated: true
    observedGeneration: 1
- apiVersion: v1
  data:
    agent-token: NTQ2YjdmYmQ2N2VkYTI3ZGU2MDRhMjIwMzVlYzA5MGM=
    format: Y2xvdWQtY29uZmln
    token: NzkwYjYzM2RkNmVjNDM4NzNiNmNlYmVjMDgyNmU2Yzg=
    value: IyMgdGVtcGxhdGU6IGppbmphCiNjbG91ZC1jb25maWcKd3JpdGVfZmlsZXM6CiAgLSBwYXRoOiAiL2V0Yy9yYW5jaGVyL2szcy9jb25maWcueWFtbCIKICAgIHBlcm1pc3Npb25zOiAiMDYwMCIKICAgIGNvbnRlbnQ6ICJhZ2VudC10b2tlbjogXCI1NDZiN2ZiZDY3ZWRhMjdkZTYwNGEyMjAzNWVjMDkwY1wiXG5kaXNhYmxlLWNsb3VkLWNvbnRyb2xsZXI6IHRydWVcbmt1YmVsZXQtYXJnOlxuICAtIFwicHJvdmlkZXItaWQ9e3sgKCgoZHMubWV0YV9kYXRhfGRlZmF1bHQoe30pKS5wcm92aWRlcl9pZHxzdHJpbmd8dG9qc29uKVsxOi0xXXx0b2pzb24pWzE6LTFdIH19XCJcbnNlcnZlcjogXCJodHRwczovLzEwLjIxMy4yNTAuMzM6NjQ0M1wiXG5zZXJ2aWNlLWNpZHI6XG4gIC0gXCIxMC45Ni4wLjAvMTJcIlxudGxzLXNhbjpcbiAgLSBcIjEwLjIxMy4yNTAuMzNcIlxudG9rZW46IFwiSzEwMDU5NTk1MWQ1MWE1YTM1ODRkMzY1NDJmOGFiYWUxZmQ2OTkyMjA3ODMzMzRjYmZkN2M5MjA3Y2MwNzNmNTdhMjo6c2VydmVyOjc5MGI2MzNkZDZlYzQzODczYjZjZWJlYzA4MjZlNmM4XCJcbiIKICAtIHBhdGg6ICIvZXRjL3N5c3RlbWQvc3lzdGVtL2szcy5zZXJ2aWNlLmQvMTAtbm8tcmVqb2luLmNvbmYiCiAgICBjb250ZW50OiB8CiAgICAgIFtVbml0XQogICAgICBSZXF1aXJlc01vdW50c0Zvcj0vdmFyL2xpYi9yYW5jaGVyL2szcwogICAgICBbU2VydmljZV0KICAgICAgRXhlY1N0YXJ0UHJlPS9iaW4vc2ggLWMgJyEgdGVzdCAtZSAvdmFyL2xpYi9yYW5jaGVyL2szcy9zZXJ2ZXIvZGIvZXRjZC90b21ic3RvbmUnCiAgLSBwYXRoOiAiL2V0Yy9jbHVzdGVyLWFwaS9rM3Mvam9pbi5zaCIKICAgIHBlcm1pc3Npb25zOiAiMDYwMCIKICAgIGNvbnRlbnQ6IHwKICAgICAgIyEvYmluL3NoCiAgICAgICMgU2VsZWN0cyB0aGUgYWRkcmVzcyBhdCB3aGljaCBLM3Mgam9pbnMgd2hlbiBpdCBuZXh0IHN0YXJ0czogam9pbi5zaCBQT0xMCiAgICAgICMgSzNzIGV4aXRzIGlmIGl0IGNhbm5vdCBqb2luLCBhbmQgaXMgcmVzdGFydGVkLiBFYWNoIGFkZHJlc3MgaXMgdXNlZCBmb3IgNiBwb2xscyBvZiBib290c3RyYXAuc2gsIHRoZSBlbmRwb2ludCBmaXJzdCBhbmQgbGFzdC4KICAgICAgcG9sbD0kMQogICAgICBmaWxlPS9ldGMvcmFuY2hlci9rM3MvY29uZmlnLnlhbWwuZC84MC1wZWVyLnlhbWwKICAgICAgc2V0IC0tICcnICdodHRwczovLzEwLjIxMy4wLjI6NjQ0MycgJ2h0dHBzOi8vMTAuMjEzLjAuNDo2NDQzJwogICAgICBbICIkcG9sbCIgLWdlIDI5MCBdIHx8IHNoaWZ0ICQoKHBvbGwgLyA2ICUgJCMpKQogICAgICBbIC1uICIkMSIgXSB8fCBleGVjIHJtIC1mICIkZmlsZSIKICAgICAgbWtkaXIgLXAgIiR7ZmlsZSUvKn0iICYmIHByaW50ZiAnc2VydmVyOiAiJXMiXG4nICIkMSIgPiIkZmlsZS5uZXciICYmIG12ICIkZmlsZS5uZXciICIkZmlsZSIKICAtIHBhdGg6ICIvZXRjL2NsdXN0ZXItYXBpL2szcy9ib290c3RyYXAuc2giCiAgICBwZXJtaXNzaW9uczogIjA2MDAiCiAgICBlbmNvZGluZzogZ3orYjY0CiAgICBjb250ZW50OiAiSDRzSUFBQUFBQUFDLzVSWmJYUGJOaEwremwreFlla1hxYUVwV1pmclZSazU1MnZTbnB2VXlkaHAwemtuMGNBa0pLRWlBUVlBN2FpTy8vc05YZ2lDRkcwblh6d21YbllYdTR0bm40VytlNVJjRXBxSVZYREptSnh6bHVOWk5EWWZWNWdMd3Vnc09qVGZHWkpvRmszc0IrR3o2R2Ewa3d4dnpZREFWQktLODFuQ0s1cWtlU1VrNWpFcVNhS21oZVNvakVXVnBsaUlnNVFWWlk0bE5qdlJFaEU2UzY0UVQzSnltYVE1cTdKRXBKeVVVaVFsNXJGYWxhd25JbmFTYXBYOGlxUjR0cDZJNEFMQ3lCMGhoQm1vU2N6aEEzejVBdDNWTVZwaUtxMFFpU1NlOFlwU1FwZG1TSEtDeFd3OE1sODVLWWljMmNYYXFubkY4OWxLeWxKTWsyU0o1Y0Y2SWc0STg1ZTAxNHVxc0FNcG1pOUlqdTFYUVlRZ2REblRId3RFOHVBQ0hrR002N05raENlWVhoSE9hSUdwRE0xcER1NmExazY0T1RrOWYzdjg2dFg4NWVSOGZ2N3k1TTM4K2V0M3A2OWVIeitmeHJjaFBKcUI1QlgyL0dKUEc3dzVmdnZmV2FUK1RwTks4Q1JuS2NwVmRrd1RWa3IxVC9BSVVsWVVpR1lRWDRFa0JXYVZoS01rdzFjSnJmTGNpVFF1QytzVlA0NUdvZlVIMnV3UDRDYkE2WXBCMkFycEZLSmhHTmhrVXI3UUM3MFFxVEdjT1RrUS9ueDg4dXJGYzcwUGpuWVBBL3laU0JqWElqRE4yaElxTVl1ZUJTa1NHS0pHTEJBYTJPQVBZRnMycGhuT0FDT2VieDdETlpFck1LSThFWlhRNnVIcDA4Q1lPRkQvRGdmQXNhdzRWUjlZb0xUSjBIcFRUREdNVENDYzZjb1RVTnNQTC80OGVXc093SzZwUHMwRnhIOURHQjNhVkVoWDdKcENISnVoTUJxSExnYktGZ2psQ29OS09JakdrQ0s2SitFU3c1SmNZUXFTUVhRWTFoSW5UbUxCTWlOeDhwVVNWK2dLZ3hvdVdJWWhtcmdvb3JLc28zQmhzcnEyMjdwbUZCVHJqSENJUzVXNFl3VW1TUWk3dTVBaWFWWWZIV2tUZG5lQkYyYWtiUTFsY2tYb1VsbWlUb1l5RlM3SndMUFNtWk91Y0xxZWN4VlNqbzFaQzhhdE5MV1dVRWl3VEJPT2FMckNYRUZPa2pLNklNdUREU3B5NzlxRnlmRGxSUHhrTG9OSWhrOGhZOEVqV0hKY1F2eUpDUGpwWlA3YnlmbjV5ZWt2ODE5UFRuODludjl4ZkpiVUFwUXlkWkFnOGxIQW40VVZFb0FvNE04bHgwS2hNRENGWm9RS2lXaUtRV0V4eUJXU0lGZEVRSUhTRmFFWU1vWkZIWklwUlB1QnNRZ1JCbnU5SmwwY3gvOUQ4ZCtqK01mNWgrRmV4MEJZWVpSQlRHRWNETUlnWXhRN1Y5cVQ5enZSZzZkb0hGcnZYSGk0WnVTYmZHT3FiRlM0SlhjV2paUG94aTM5N3J0aGN1dGRmSHRmN1IyMGU4S0FMT0NpQTU1aWhUak9Ec1FxaEE5UFZWTFE0S0IvUG5DR0xFakFDNGdYTFpUOVhESXVSUmpzbXhzNmhkL1B6OGFOTEgyZ0x0UlVWR0FKSnorZkIxV0J4QnBHUC93UUdFSHc1dDN6K3QrNGhLTStUUm9TZk1BSUJsMEZGNjE1aVBHbkdrKzhHOUp5a3NXek80RXM2RHF3TnNlRHFWSGJoYzdnTklNd2V2UHV1YjZpYVFaSksyTXlkazF6aHN5MUl3dS9rS1FWejcwcVl1T2tSMk54dm5nRmNad3lTbkVxNDdxaWpKOUFIQmZvc3g2QThlSElZYXNyMEdHQWM0RURtMGE2SWsyL2Qvc1BSN2R3dmNRUzRrOFFTeGhEL0JyaVBpRUw0bW9TbHVuS0IyRnZiUmZXV2tkdXhWZmY0RHpYS2JtN3F4Sld3QjNUV3VTTmwvY0sxT3dDTUhvQnVSeHhOamM0WHh1QU0xTWdyWG1xenZpUVdKOUpHTGp2VThzeEVBR1U5YWtmYndtL1VKalI5cVdvaWw0ZktXWVU3WXNWT256eVQxRVYyb0tCNFRIMS9NNE9ERzhWbzd0TDRnTXVpc1lhVGRXTVBxNVMwNUgrR0Nqck9GS0w3M2VhbGQrd0M1MFpLcHFOVDVzRGFISFR1Qy9FdHlvRkFwK3YvZkhpN1B6azlla3M4Z2s0YkRHNjg3ZkhaMjlubXNkRlRYcURXSDJ0V3A4cnQ4dWoxV2x6NGtFNjZiUEpkbVFYckZKQXZxOC8xaE1CY1d4bEQ3WVpoY3N2dFpEUmRsSFRaYzRXZUY3UjBIQzRHbm1WR2dnVmpSc3FRZ20xMDlvdURJYzFLK3RRbVQ2RlJOZlFsb0FwS1AraVRZMlhXbTNvdUoxMTRYcGlLbUxIYmY4NU9aMC9Qem1iZmgvMWpDYTM2NGxRRWZtM2k4UUtpYm5ZQ0lrTEE1Y2VWcHJoVlBxQVdXOFRFbkZaNDJ0WGtFWFZacjllRFhGTVdYeVpNNTJ4ZnB0azRaT25zUjNvemhzQkhqNFNNYS9LcjFaUFJJeFNTYTR3eFBHbmltQzVKZDlsbENVeEx6NXhBWHNmdzJmNytaZWNMUWZoc3lrTXcyY1hIMFA0c0hjdmNSdTJzbk5CYkxDcVMyd1cyZXVtT0ZXaU84TkV6ZVdxc1hOcnRodE12ZElydC8zeVRCdWFwQnhuQ2NvS1FuMlo3bTdvTVpsREhEZXp0YjVtSkFSZHNXS09yaUhoR0dXYnYvM3U2L0JvMTNVL1lzV3U1emxiUGhDUHYxakZLY3FOYXNyaUVpMHhWK2c5R1VGYzlhZUVWSGZITEFsTjA4NldTV3ZoUWM2V3RuSWFUdWFxZ1cxL0d6Wm1TZEM3WDE2OFBmdHA1aFZDVlp4NUd0cE9NVVh6RkhOSkZpUlZyV0JIMkZFWUdRRmFxVkdaT1NqVXp3dXF0V2kwbHB4UXVZQTk5L3J4bnVMUE9GVUF1aVBlVThXRFI5QkV1NE1sVFhSRFY5cTFFdE82NkFicWg1R2pKR1lxRUJ1YXV0eXp6eU56WGxIUjFKR0s1Nm9ZWXMyNTkwVHkwU1RQRk1MMyt3ZkQ5NE13U3Q2UGszTFBKd3cvanVLL0dLRTZ6OE5CVWhLNmJBaTU1QnZGeDhkd0NCUDRCenpSUlB3YnlOZGkzY085MnRUTEhmTkJ5dFhMdUhUVzZjb1Rld0Z1eVZ3UVRTVGgwSDlvcUZzdEtCbGQxa2xmY2x3aWpodUh0anUrbnNjVmpvVmtIRGQwcTN0UE9xVUtnYUNvRkN2V0ZDUWpJUU5HODQycUpNaVZFY095alp5d1I3bEtYdEgzcG1NbVRDSjNOMlZFb010Y01ibzZtVjIwSzBxa0NyY0dsUHFSeTNhbWZlZHF3TmdLMWRHNGRzNm5SSWErMXcyZm43Ym9yRE9udVhuNHp2U0VENGJ5dHM3a2dXUjJxVkE4U3lncXNGMThzeVdSNDBVbDlQbGRiUHpiOUJSdXJWL2FodGJiZ2s3OXQzc1ZzUkNBY28ycWowRmRqaFlsdUdaVm5zRWxYaElLaURKRldZRFZNU1pTd0JwdnhCUXlWVFhNWThodlptZlkzSG5iTTBQSnNmZDQ0THltSzVqWWlGVG1CNWx5bklwaFNzU0JBbjhYYmJOQWRZMzNyOTkrdEZsalRuSHVuZ2drV2orZ003eTM1cm1YbTdqdzBjNlBaODZXUXAvZmI1aWFFcUNrZkNQRnZCdTQ0TXVYd01CTFRUTjFQZlNRWXUvakw2ZS93enUxWnEvam5wb2JwK2hua21PZ0dHZENLM2dNMXl1U3J1NTdaS203RFNMREhoNWRQeWh2WnVPZ29wTGs0TGNROW1IRWVrYnlUUWh4THB0djR2REJNL2JsUkhRS1VxcVMwL1o4VmpMT0ZCSTR1WUNreEVXcDJ2U21WN0pqM2lxMkFFODF5S2JmMjFacTNqcDFWZ0xGbjZXK0RrVG9ldk1Fekp0b2MvcG9mOTlwK1I3R2cwRWdjb3hMR0Q4eHFOS2ZCK2N2WHAyYy92N24vT3pOYjl1UDE2M0hhQXZES2FPZG5QQW13bWpmMi9IdEhIMmdPYWt5b0NZMlhYRFdsTmpIWnI4c0dRYlFScVY2Z3dNSnc4cjdYbkJxR3U0SDIyMTNmaDYxc2t3eGNwdGpYVk0xS3J1eXB6dkg3VG1YR1QxSk9obU4ydTIzWlp3NjdnK1M1YjZUWlVTZksyVUZocXJVMEdxU3FTQzBrbGc4VlQzWWttSFRzUEVOb1VzL25iOU5XQ2MvUi9yWndzL1NIVGdjRFFiK0kzMmo2aG9SU2VnU1ZPbHRxNVdzVmhrK25Qd1RrL3QzSFlFSUxXYnJNZEluTGZlMVBRZFo4cTlSWEdMTTllZFhsR2VidFE3YTc1ZXUyVzU1dDdnSGJGTzMwOHVGQjFiN29sdDM0Sm9US1RIdHE3Tk1TTC9RK3I4MXRINnlOTTNCN2k3b1pzUCtTT251YWIwcXZDTjV6V3kvVFEzWTB4UjNmK0xVcGJLZWpFbldEWkR0S2U1cFdpNDBwaUVKTzJLZzBUSGNxUXZHVFZPZ2Q4VDIyWFlVVVZLZHp2dkFhcXNOQ1d1WjNmRkJlSWZqdHZ6VWJvcnFCM1crY1BzendxZlBic05rMkdXVGpQclA2SGpXdVIrZFZ4cEFYbDB5YjFuL0R3QUEvLytXaytNNzBCNEFBQT09IgpydW5jbWQ6CiAgLSAic2ggL2V0Yy9jbHVzdGVyLWFwaS9rM3MvYm9vdHN0cmFwLnNoIHNlcnZlciB2MS4zNi4zK2szczEgL3Zhci9saWIvcmFuY2hlci9rM3MiCg==
  kind: Secret
  metadata:
    creationTimestamp: "2026-12-27T14:09:06Z"
    labels:
      bootstrap.cluster.x-k8s.io/k3s-data: ""
      cluster.x-k8s.io/cluster-name: example
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:data:
          .: {}
          f:agent-token: {}
          f:format: {}
          f:token: {}
          f:value: {}
        f:metadata:
          f:labels:
            .: {}
            f:bootstrap.cluster.x-k8s.io/k3s-data: {}
            f:cluster.x-k8s.io/cluster-name: {}
          f:ownerReferences:
            .: {}
            k:{"uid":"00fd6d71-bd9c-481f-a06d-fbfc145454f6"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-27T14:09:06Z"
    name: example-8f75g
    namespace: released
    ownerReferences:
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesConfig
      name: example-8f75g
      uid: 00fd6d71-bd9c-481f-a06d-fbfc145454f6
    resourceVersion: "762"
    uid: e5d48e02-2440-4c87-b97d-071ef3770a5e
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJwakNDQVV1Z0F3SUJBZ0lRU1Nla1YyY0pPeHZLT1NzYWxaVjd1ekFLQmdncWhrak9QUVFEQWpBaE1SOHcKSFFZRFZRUUREQlpyTTNNdGNtOXZkQzFqWVVBeE56azRNemd3TkRjNU1CNFhEVEkyTVRJeU56RTBNREkxT1ZvWApEVE0yTVRJeU5ERTBNRGMxT1Zvd0l6RWhNQjhHQTFVRUF3d1lhek56TFhObGNuWmxjaTFqWVVBeE56azRNemd3Ck5EYzVNRmt3RXdZSEtvWkl6ajBDQVFZSUtvWkl6ajBEQVFjRFFnQUViUG00NnZLc1E5aS9qK1hpeHB6cHhEVmcKT3A5U09BUEh6TTRRNWJBR0pFSGVreWdqL1dYU2VaOWJWMjdMQnp3dkJLNDdYNlMxSGZGMmw5dzg0L1gzQzZOagpNR0V3RGdZRFZSMFBBUUgvQkFRREFnR0dNQThHQTFVZEV3RUIvd1FGTUFNQkFmOHdIUVlEVlIwT0JCWUVGT1VqCnpoaENuYXQycmtTcmhvU2R1MlJZMkJPSU1COEdBMVVkSXdRWU1CYUFGSUNKdFNTNUZUVHpKeU9NbHpqbnpPd3UKTzlQTE1Bb0dDQ3FHU000OUJBTUNBMGtBTUVZQ0lRQ2t4b2E2M0p0ZlpkTkN5WEN5cEZEdFRpcFc4QzFhU1FYVApDR1RsN1lhNHdRSWhBTTBDV3F6V2VDaEdwNXA1bW1mWjRNbDNjRHBrZ1p1S3Myd0NybndTbm8yMgotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCi0tLS0tQkVHSU4gQ0VSVElGSUNBVEUtLS0tLQpNSUlCaERDQ0FTcWdBd0lCQWdJUWRkdFRILyszTHJTV3JQREFkbWZYNERBS0JnZ3Foa2pPUFFRREFqQWhNUjh3CkhRWURWUVFEREJack0zTXRjbTl2ZEMxallVQXhOems0TXpnd05EYzVNQ0FYRFRJMk1USXlOekUwTURJMU9Wb1kKRHpJd05UWXhNakU1TVRRd056VTVXakFoTVI4d0hRWURWUVFEREJack0zTXRjbTl2ZEMxallVQXhOems0TXpndwpORGM1TUZrd0V3WUhLb1pJemowQ0FRWUlLb1pJemowREFRY0RRZ0FFdzBsSktMUlFVb2JzOUhsZ1J6dEIxdlBpCmRpMnM3WWwwd3lBa2JsZFdyNzEvTWYvQWZpTm1HdUtFUkl1cTBGcnhkL0NjdWxxeC9xZUdYMDhjZzlUcHpxTkMKTUVBd0RnWURWUjBQQVFIL0JBUURBZ0dHTUE4R0ExVWRFd0VCL3dRRk1BTUJBZjh3SFFZRFZSME9CQllFRklDSgp0U1M1RlRUekp5T01sempuek93dU85UExNQW9HQ0NxR1NNNDlCQU1DQTBnQU1FVUNJUUN0V2lpa0dRay9oT0drCjF2MWZrUnpEeHdzWVlaK1lHd0Q5V1prd2R5S3h6Z0lnQ1EyRlNqRk5NQ2dVSkxxVXpVUHJ3T3d4VXBid0ZyelEKZWVjZ0Ruc3dZVlU9Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUxyWXRqQW5jZzllaUJnSEdVR1YxMEdSR2lwSW1ZMlBSMUh6ME1NbGw1a0ZvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFYlBtNDZ2S3NROWkvaitYaXhwenB4RFZnT3A5U09BUEh6TTRRNWJBR0pFSGVreWdqL1dYUwplWjliVjI3TEJ6d3ZCSzQ3WDZTMUhmRjJsOXc4NC9YM0N3PT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2026-12-27T14:07:59Z"
    labels:
      cluster.x-k8s.io/cluster-name: example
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
            k:{"uid":"83e964b1-9afa-4af1-8b25-63db2c1b7af0"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-27T14:07:59Z"
    name: example-ca
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 83e964b1-9afa-4af1-8b25-63db2c1b7af0
    resourceVersion: "498"
    uid: 70f7643c-d9e5-4280-895e-fb15e6fa20c6
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJwekNDQVV5Z0F3SUJBZ0lRR2tjUTFxdXJEdjE3SCtkMUM1ZHd3akFLQmdncWhrak9QUVFEQWpBaU1TQXcKSGdZRFZRUUREQmRyTTNNdGNtOXZkQzFqWTJGQU1UYzVPRE00TURRM09UQWVGdzB5TmpFeU1qY3hOREF5TlRsYQpGdzB6TmpFeU1qUXhOREEzTlRsYU1DTXhJVEFmQmdOVkJBTU1HR3N6Y3kxamJHbGxiblF0WTJGQU1UYzVPRE00Ck1EUTNPVEJaTUJNR0J5cUdTTTQ5QWdFR0NDcUdTTTQ5QXdFSEEwSUFCRENrazl4bnNkbjBNREE0VEVrbHdxeTUKTXhjU1pHTGhSNEJ0VGZWZDVlRWo5TnA0UFBieWVOWnVWQTBGa2ZWbDRlNVVGVW4xclRFSzRaOXJZbkJqRW1HagpZekJoTUE0R0ExVWREd0VCL3dRRUF3SUJoakFQQmdOVkhSTUJBZjhFQlRBREFRSC9NQjBHQTFVZERnUVdCQlFlCjFCYmZxQXV6WjR6UjBsZFYrOW1QRSt2dmFUQWZCZ05WSFNNRUdEQVdnQlF2Q0hTOUYvMmU3MVNPKzZidjY4ZzMKVHRhYitEQUtCZ2dxaGtqT1BRUURBZ05KQURCR0FpRUFuY0VUcjYyUUdxZ016ckNCcDdraEVHeExqeFpvSGxxZQpmVUw3azJsUkV6VUNJUUM0R2NneVhVVUMvd3hKeDVNNHZVNTNKM0hRQXhrNUtza21rN2dTYml2Qm5BPT0KLS0tLS1FTkQgQ0VSVElGSUNBVEUtLS0tLQotLS0tLUJFR0lOIENFUlRJRklDQVRFLS0tLS0KTUlJQmh6Q0NBU3lnQXdJQkFnSVFKUVhzcHdIUFR1OGdUaFhwQWNMclJqQUtCZ2dxaGtqT1BRUURBakFpTVNBdwpIZ1lEVlFRRERCZHJNM010Y205dmRDMWpZMkZBTVRjNU9ETTRNRFEzT1RBZ0Z3MHlOakV5TWpjeE5EQXlOVGxhCkdBOHlNRFUyTVRJeE9URTBNRGMxT1Zvd0lqRWdNQjRHQTFVRUF3d1hhek56TFhKdmIzUXRZMk5oUURFM09UZ3oKT0RBME56a3dXVEFUQmdjcWhrak9QUUlCQmdncWhrak9QUU1CQndOQ0FBVDZQWStDUDAzS2JDNmtyMkNFTmkxZAo5OGlQR0IxcUFLeDF1OVR5WnRYQklWSWNIR003enJSeklRWlN2eElhQ29Yd0tUeEc4UXFnc2JCcTZ5Y25CbjQwCm8wSXdRREFPQmdOVkhROEJBZjhFQkFNQ0FZWXdEd1lEVlIwVEFRSC9CQVV3QXdFQi96QWRCZ05WSFE0RUZnUVUKTHdoMHZSZjludTlVanZ1bTcrdklOMDdXbS9nd0NnWUlLb1pJemowRUF3SURTUUF3UmdJaEFPeThOMzNWTGhsRgoyUUtFemp5aG5oVHJ3bnlqMllHdmVQOWsyaEFacDNsTkFpRUF0WHpsNXl1Qm5iQkRtdXFXOFFRUDRPTlFRNGJPCnZQZ1lOUEpyLzkxTC9Hcz0KLS0tLS1FTkQgQ0VSVElGSUNBVEUtLS0tLQo=
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUlWUDNWNERhcXlaOENEOUdYU1ZzUTYvNFh2YmMrS0huNWxlSGxIMGJDZ09vQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFTUtTVDNHZXgyZlF3TURoTVNTWENyTGt6RnhKa1l1RkhnRzFOOVYzbDRTUDAybmc4OXZKNAoxbTVVRFFXUjlXWGg3bFFWU2ZXdE1RcmhuMnRpY0dNU1lRPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2026-12-27T14:07:59Z"
    labels:
      cluster.x-k8s.io/cluster-name: example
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
            k:{"uid":"83e964b1-9afa-4af1-8b25-63db2c1b7af0"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-27T14:07:59Z"
    name: example-cca
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 83e964b1-9afa-4af1-8b25-63db2c1b7af0
    resourceVersion: "499"
    uid: 5544f72a-e89f-4c46-b05b-a7c1c15408e4
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJxRENDQVU2Z0F3SUJBZ0lRVnFONUtFQjZMR0EzN1NHREo4SFQwREFLQmdncWhrak9QUVFEQWpBak1TRXcKSHdZRFZRUUREQmhyTTNNdGNtOXZkQzFsZEdOa1FERTNPVGd6T0RBME56a3dIaGNOTWpZeE1qSTNNVFF3TWpVNQpXaGNOTXpZeE1qSTBNVFF3TnpVNVdqQWtNU0l3SUFZRFZRUUREQmxsZEdOa0xYTmxjblpsY2kxallVQXhOems0Ck16Z3dORGM1TUZrd0V3WUhLb1pJemowQ0FRWUlLb1pJemowREFRY0RRZ0FFZVBVQlBMdlYycjllYXRKQWRBc0YKMGN6UWQyK3BZY1lqRkg4eTh2VDVnNmNHcW9ZYkx5M3p6RTZwMmJKYmVMdWhOZDB1RlcranJVQU1DSmtnYm9meQpGS05qTUdFd0RnWURWUjBQQVFIL0JBUURBZ0dHTUE4R0ExVWRFd0VCL3dRRk1BTUJBZjh3SFFZRFZSME9CQllFCkZJU2djcDhScmEwcWJjSS8rY2Y3dEVGaU9rb1pNQjhHQTFVZEl3UVlNQmFBRkJFditlcVlmOHNxRmI2VDcxc2QKdTAvaitwcE5NQW9HQ0NxR1NNNDlCQU1DQTBnQU1FVUNJUUN5VGpCRzVPc3lETkNXNFpQanRTbUM5Z05ISmhZWApxUW1mS1FoSk9jdFBCQUlnVzd2WU9YUFdMWEdxRStKVVdWNk55c3dVVnJHRzdHYU85dE9jbVB0QkRNQT0KLS0tLS1FTkQgQ0VSVElGSUNBVEUtLS0tLQotLS0tLUJFR0lOIENFUlRJRklDQVRFLS0tLS0KTUlJQmlUQ0NBUzZnQXdJQkFnSVFUQUh1aW9LKzhtZzhqVGI1eHB6SFBqQUtCZ2dxaGtqT1BRUURBakFqTVNFdwpId1lEVlFRRERCaHJNM010Y205dmRDMWxkR05rUURFM09UZ3pPREEwTnprd0lCY05Nall4TWpJM01UUXdNalU1CldoZ1BNakExTmpFeU1Ua3hOREEzTlRsYU1DTXhJVEFmQmdOVkJBTU1HR3N6Y3kxeWIyOTBMV1YwWTJSQU1UYzUKT0RNNE1EUTNPVEJaTUJNR0J5cUdTTTQ5QWdFR0NDcUdTTTQ5QXdFSEEwSUFCSklQOUswWWdtbE9aTmowN1VDWQpnQU9lNDVWUVowQjhoSXB1UGUxQk5UM3hpbll4NGkzZ3JhRk5jZzJEdithWmQ4OVNvWmpKZk9vUTdYa1hqeGJCCll0U2pRakJBTUE0R0ExVWREd0VCL3dRRUF3SUJoakFQQmdOVkhSTUJBZjhFQlRBREFRSC9NQjBHQTFVZERnUVcKQkJRUkwvbnFtSC9MS2hXK2srOWJIYnRQNC9xYVRUQUtCZ2dxaGtqT1BRUURBZ05KQURCR0FpRUFxYXI4WklidAo0dEJNMWI0TkFPS3RGelFtcnd5Q3VQckEyL0d4azB2eU5sQUNJUUNUc1RxS2UzclU5cWd0VENsRTZBMXBiUlhzCjRHSGJLY3YzQ3RYL0lieE91UT09Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUNkL3VRNUYxVnMvTXJSWXBkYkdRUXJoZnZ4TUpSS2RLUzJNeSs1S1Y1MDBvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFZVBVQlBMdlYycjllYXRKQWRBc0YwY3pRZDIrcFljWWpGSDh5OHZUNWc2Y0dxb1liTHkzegp6RTZwMmJKYmVMdWhOZDB1RlcranJVQU1DSmtnYm9meUZBPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2026-12-27T14:07:59Z"
    labels:
      cluster.x-k8s.io/cluster-name: example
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
            k:{"uid":"83e964b1-9afa-4af1-8b25-63db2c1b7af0"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-27T14:07:59Z"
    name: example-etcd
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 83e964b1-9afa-4af1-8b25-63db2c1b7af0
    resourceVersion: "500"
    uid: a0992f12-0d18-45c1-8318-0cbf01ffafef
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJxakNDQVZHZ0F3SUJBZ0lRYXQwSEpqSHRLbnppT21rdG1JM3RGekFLQmdncWhrak9QUVFEQWpBb01TWXcKSkFZRFZRUUREQjFyTTNNdGNtOXZkQzFsZEdOa0xYQmxaWEpBTVRjNU9ETTRNRFEzT1RBZUZ3MHlOakV5TWpjeApOREF5TlRsYUZ3MHpOakV5TWpReE5EQTNOVGxhTUNJeElEQWVCZ05WQkFNTUYyVjBZMlF0Y0dWbGNpMWpZVUF4Ck56azRNemd3TkRjNU1Ga3dFd1lIS29aSXpqMENBUVlJS29aSXpqMERBUWNEUWdBRW5hN3dCaHpFc2RVRm5oaVIKRWlZN1loeWxpNk5hYW9NY3hYa3ZqaVh4dDhQSmNpak45QjNKRGVJa0VsTXljUllQdlA2V1VFMFpsdHBpd0pKQgpvNEJGTTZOak1HRXdEZ1lEVlIwUEFRSC9CQVFEQWdHR01BOEdBMVVkRXdFQi93UUZNQU1CQWY4d0hRWURWUjBPCkJCWUVGQkpOb05CckY2cnlnMGJjcUs1UCtVcitSMEVDTUI4R0ExVWRJd1FZTUJhQUZNRGR4d3ZWSmk0Um1HUXUKRW1sbzFISGN2SGNSTUFvR0NDcUdTTTQ5QkFNQ0EwY0FNRVFDSUI5V0NIVlFyRFN6TnJrNy95a21tK3l3MHRoawpFejdSNWJnWEkraFI5Q0JLQWlCVkhKQzdPRGNoS0h1enNMMVhrdkxSWEtxZVAvSVJuSEVWSmtaTkU0emhvdz09Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0KLS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJrVENDQVRpZ0F3SUJBZ0lRTEpOdVYvTno1b3EvVzkwSlJGZzRNREFLQmdncWhrak9QUVFEQWpBb01TWXcKSkFZRFZRUUREQjFyTTNNdGNtOXZkQzFsZEdOa0xYQmxaWEpBTVRjNU9ETTRNRFEzT1RBZ0Z3MHlOakV5TWpjeApOREF5TlRsYUdBOHlNRFUyTVRJeE9URTBNRGMxT1Zvd0tERW1NQ1FHQTFVRUF3d2Rhek56TFhKdmIzUXRaWFJqClpDMXdaV1Z5UURFM09UZ3pPREEwTnprd1dUQVRCZ2NxaGtqT1BRSUJCZ2dxaGtqT1BRTUJCd05DQUFTL1hDVEwKYklEZmxSRWRyUElXaUJiYWh4Y09KMHBOWi9KbXluZUFndjk1eGVkQVdGbm9YdVB0M21qS001TDZmbXE4em4xTgpIckxMTFBkN01ZQkZxS1BSbzBJd1FEQU9CZ05WSFE4QkFmOEVCQU1DQVlZd0R3WURWUjBUQVFIL0JBVXdBd0VCCi96QWRCZ05WSFE0RUZnUVV3TjNIQzlVbUxoR1laQzRTYVdqVWNkeThkeEV3Q2dZSUtvWkl6ajBFQXdJRFJ3QXcKUkFJZ0tJbXo4N3ppbWx1N2ZpWjE4WEtlRHNpZzdHd20rYU1hSlV6aEZVc3hRVm9DSUY3RGVnaTFOaTl0Vi9nLwp5YjZDNUFINGV6TWQyWDlhQTN2RWpNWTdSdHZUCi0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUo2YWpnMW9HTGVwYWRtSUNZckxIRXJOR1JhSHF5cloxemcwZEFOY1hBMW9vQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFbmE3d0JoekVzZFVGbmhpUkVpWTdZaHlsaTZOYWFvTWN4WGt2amlYeHQ4UEpjaWpOOUIzSgpEZUlrRWxNeWNSWVB2UDZXVUUwWmx0cGl3SkpCbzRCRk13PT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2026-12-27T14:07:59Z"
    labels:
      cluster.x-k8s.io/cluster-name: example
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
            k:{"uid":"83e964b1-9afa-4af1-8b25-63db2c1b7af0"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-27T14:07:59Z"
    name: example-etcd-peer
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 83e964b1-9afa-4af1-8b25-63db2c1b7af0
    resourceVersion: "501"
    uid: 28d76531-e15a-48e3-9e1a-3629b5da19ff
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    initialization: eyJ0aW1lIjoiMjAyNi0xMi0yN1QxNDowODowMFoiLCJmaXJzdFRpbWUiOiIyMDI2LTEyLTI3VDE0OjA3OjU0WiIsIm1hY2hpbmUiOiJleGFtcGxlLW5rdmxtIiwic2VydmVkIjp0cnVlLCJjbHVzdGVyVUlEIjoiYjg5NjNlNzItZWUxYy00ZDJjLWE0N2EtMzQzZTdiODRmZGRmIiwibmV0d29yayI6eyJzZXJ2aWNlQ2lkciI6WyIxMC45Ni4wLjAvMTIiXX0sImNlcnRpZmljYXRlcyI6eyJjYSI6Ijg1YmUxYWExNTUxZWQ5MmQ2MTdlNzMyN2ZiMTM0OTc3NzRkN2M4NGQwYzAzZGIxOTQ0YmRmZjY0YmMxNjY0NjkiLCJjYS1oYXNoIjoiMDU5NTk1MWQ1MWE1YTM1ODRkMzY1NDJmOGFiYWUxZmQ2OTkyMjA3ODMzMzRjYmZkN2M5MjA3Y2MwNzNmNTdhMiIsImNjYSI6ImFiZGQ4YmE3NTZkMzNmNDdiNjBkMmM3YmZmNGQ1ZGQ3NDMwOGRlZGVjMjJiMjliYzgzYjNkNThkNjA2ZmM2MDMiLCJldGNkIjoiNjUyYTA1MmIxZDUwNDIwODg5ZmQ0ZGJmNDg5MjVhOTQ0NjNjOTg5M2RkMGQyZWE5YWM1ZTE4ODdjYjQzMmIxMyIsImV0Y2QtcGVlciI6ImJlODMzODNlMGY3MWNmNTZkNWU3Mjc0NTVhZmI2ODkwYWFiYzU2ZTk2NzFkYTI3OTMwODcyNzlhYTZmNzJmNWUiLCJwcm94eSI6ImI5MDI2ZjE0OTkwODZkMTAxY2ZiNjA4ZDk2YmMyYzliZTQ0OTYzYzFkNTcxOGY2Mzc2OGQ0NTM3NWI3YjY3ZjIiLCJyb290IjoiY2Q1MjI0NzAxMjdjNzA2ZTZkMTFkYWFmMDE3MTcwYTgzMjU0MGI3YjM4NTNlYWJmYTBhNzNkNDExZjg3NDFhMyIsInNhIjoiMTY3NjVjYTQ2MjE4NzYxMTc4ZDQyZmEyNjU1YmY5YWMzMDU0ODUwZDk0ZWQxOGMyZTZmNGQ3NDdkYTlkNjIyNSJ9fQ==
    revision: MTc5ODM4MDUwNQ==
  kind: Secret
  metadata:
    creationTimestamp: "2026-12-27T14:08:00Z"
    labels:
      cluster.x-k8s.io/cluster-name: example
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
            k:{"uid":"83e964b1-9afa-4af1-8b25-63db2c1b7af0"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-27T14:08:25Z"
    name: example-k3s-records
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 83e964b1-9afa-4af1-8b25-63db2c1b7af0
    resourceVersion: "614"
    uid: f058a1ca-b541-40aa-a82b-e385511b7de2
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    value: YXBpVmVyc2lvbjogdjEKY2x1c3RlcnM6Ci0gY2x1c3RlcjoKICAgIGNlcnRpZmljYXRlLWF1dGhvcml0eS1kYXRhOiBMUzB0TFMxQ1JVZEpUaUJEUlZKVVNVWkpRMEZVUlMwdExTMHRDazFKU1VKd2FrTkRRVlYxWjBGM1NVSkJaMGxSVTFObGExWXlZMHBQZUhaTFQxTnpZV3hhVmpkMWVrRkxRbWRuY1docmFrOVFVVkZFUVdwQmFFMVNPSGNLU0ZGWlJGWlJVVVJFUWxweVRUTk5kR050T1haa1F6RnFXVlZCZUU1NmF6Uk5lbWQzVGtSak5VMUNORmhFVkVreVRWUkplVTU2UlRCTlJFa3hUMVp2V0FwRVZFMHlUVlJKZVU1RVJUQk5SR014VDFadmQwbDZSV2hOUWpoSFFURlZSVUYzZDFsaGVrNTZURmhPYkdOdVdteGphVEZxV1ZWQmVFNTZhelJOZW1kM0NrNUVZelZOUm10M1JYZFpTRXR2V2tsNmFqQkRRVkZaU1V0dldrbDZhakJFUVZGalJGRm5RVVZpVUcwME5uWkxjMUU1YVM5cUsxaHBlSEI2Y0hoRVZtY0tUM0E1VTA5QlVFaDZUVFJSTldKQlIwcEZTR1ZyZVdkcUwxZFlVMlZhT1dKV01qZE1RbnAzZGtKTE5EZFlObE14U0daR01tdzVkemcwTDFnelF6Wk9hZ3BOUjBWM1JHZFpSRlpTTUZCQlVVZ3ZRa0ZSUkVGblIwZE5RVGhIUVRGVlpFVjNSVUl2ZDFGR1RVRk5Ra0ZtT0hkSVVWbEVWbEl3VDBKQ1dVVkdUMVZxQ25wb2FFTnVZWFF5Y210VGNtaHZVMlIxTWxKWk1rSlBTVTFDT0VkQk1WVmtTWGRSV1UxQ1lVRkdTVU5LZEZOVE5VWlVWSHBLZVU5TmJIcHFibnBQZDNVS1R6bFFURTFCYjBkRFEzRkhVMDAwT1VKQlRVTkJNR3RCVFVWWlEwbFJRMnQ0YjJFMk0wcDBabHBrVGtONVdFTjVjRVpFZEZScGNGYzRRekZoVTFGWVZBcERSMVJzTjFsaE5IZFJTV2hCVFRCRFYzRjZWMlZEYUVkd05YQTFiVzFtV2pSTmJETmpSSEJyWjFwMVMzTXlkME55Ym5kVGJtOHlNZ290TFMwdExVVk9SQ0JEUlZKVVNVWkpRMEZVUlMwdExTMHRDaTB0TFMwdFFrVkhTVTRnUTBWU1ZFbEdTVU5CVkVVdExTMHRMUXBOU1VsQ2FFUkRRMEZUY1dkQmQwbENRV2RKVVdSa2RGUklMeXN6VEhKVFYzSlFSRUZrYldaWU5FUkJTMEpuWjNGb2EycFBVRkZSUkVGcVFXaE5VamgzQ2toUldVUldVVkZFUkVKYWNrMHpUWFJqYlRsMlpFTXhhbGxWUVhoT2VtczBUWHBuZDA1RVl6Vk5RMEZZUkZSSk1rMVVTWGxPZWtVd1RVUkpNVTlXYjFrS1JIcEpkMDVVV1hoTmFrVTFUVlJSZDA1NlZUVlhha0ZvVFZJNGQwaFJXVVJXVVZGRVJFSmFjazB6VFhSamJUbDJaRU14YWxsVlFYaE9lbXMwVFhwbmR3cE9SR00xVFVacmQwVjNXVWhMYjFwSmVtb3dRMEZSV1VsTGIxcEplbW93UkVGUlkwUlJaMEZGZHpCc1NrdE1VbEZWYjJKek9VaHNaMUo2ZEVJeGRsQnBDbVJwTW5NM1dXd3dkM2xCYTJKc1pGZHlOekV2VFdZdlFXWnBUbTFIZFV0RlVrbDFjVEJHY25oa0wwTmpkV3h4ZUM5eFpVZFlNRGhqWnpsVWNIcHhUa01LVFVWQmQwUm5XVVJXVWpCUVFWRklMMEpCVVVSQlowZEhUVUU0UjBFeFZXUkZkMFZDTDNkUlJrMUJUVUpCWmpoM1NGRlpSRlpTTUU5Q1FsbEZSa2xEU2dwMFUxTTFSbFJVZWtwNVQwMXNlbXB1ZWs5M2RVODVVRXhOUVc5SFEwTnhSMU5OTkRsQ1FVMURRVEJuUVUxRlZVTkpVVU4wVjJscGEwZFJheTlvVDBkckNqRjJNV1pyVW5wRWVIZHpXVmxhSzFsSGQwUTVWMXByZDJSNVMzaDZaMGxuUTFFeVJsTnFSazVOUTJkVlNreHhWWHBWVUhKM1QzZDRWWEJpZDBaeWVsRUtaV1ZqWjBSdWMzZFpWbFU5Q2kwdExTMHRSVTVFSUVORlVsUkpSa2xEUVZSRkxTMHRMUzBLCiAgICBzZXJ2ZXI6IGh0dHBzOi8vMTAuMjEzLjI1MC4zMzo2NDQzCiAgbmFtZTogZXhhbXBsZQpjb250ZXh0czoKLSBjb250ZXh0OgogICAgY2x1c3RlcjogZXhhbXBsZQogICAgdXNlcjogZXhhbXBsZS1hZG1pbgogIG5hbWU6IGV4YW1wbGUtYWRtaW5AZXhhbXBsZQpjdXJyZW50LWNvbnRleHQ6IGV4YW1wbGUtYWRtaW5AZXhhbXBsZQpraW5kOiBDb25maWcKdXNlcnM6Ci0gbmFtZTogZXhhbXBsZS1hZG1pbgogIHVzZXI6CiAgICBjbGllbnQtY2VydGlmaWNhdGUtZGF0YTogTFMwdExTMUNSVWRKVGlCRFJWSlVTVVpKUTBGVVJTMHRMUzB0Q2sxSlNVSnVSRU5EUVZWUFowRjNTVUpCWjBsUlMwZERjR3RLUkZRM1MxWlNaRlZ6WWtWWkx6aHRla0ZMUW1kbmNXaHJhazlRVVZGRVFXcEJhazFUUlhjS1NIZFpSRlpSVVVSRVFtaHlUVE5OZEZreWVIQmFWelV3VEZkT2FGRkVSVE5QVkdkNlQwUkJNRTU2YTNkSWFHTk9UV3BaZUUxcVNUTk5WRTEzVG5wVk5RcFhhR05PVFdwamVFMXFTVE5OVkZGM1RucFZOVmRxUVRCTlVtTjNSbEZaUkZaUlVVdEZkelY2WlZoT01GcFhNRFppVjBaNlpFZFdlV042UlZwTlFtTkhDa0V4VlVWQmVFMVJZVE5XYVZwWVNuVmFXRkpzWTNreGFGcEhNWEJpYWtKYVRVSk5SMEo1Y1VkVFRUUTVRV2RGUjBORGNVZFRUVFE1UVhkRlNFRXdTVUVLUWt4c2RXbzBlaTlyZW5SWFpqaE9PRVJGUTNaeWFVRmxWVTB2V0RKMWJHTlVUMjk2VlRkblJVdGhNVVJCVlhoR05IVnhkbmw1TW5CNVFpdGhXVkkyYndwdmIwMURaR2xDT1VkbWRYUkVRMlJqYkRGaFpURjFhV3BUUkVKSFRVRTBSMEV4VldSRWQwVkNMM2RSUlVGM1NVaG5SRUZVUW1kT1ZraFRWVVZFUkVGTENrSm5aM0pDWjBWR1FsRmpSRUZxUVdaQ1owNVdTRk5OUlVkRVFWZG5RbEZsTVVKaVpuRkJkWHBhTkhwU01HeGtWaXM1YlZCRkszWjJZVlJCUzBKblozRUthR3RxVDFCUlVVUkJaMDVJUVVSQ1JVRnBRakY0VEZVd2FHcDRjbVJvYm1sQlRVdHFka1k0ZDFSbVlWWXdjM2RUVTNob1NrdGFjbGxhYkdSU2JrRkpad3BCYVRGNk4wVjRNSEpUVEdWQ2MydFhaRGtyYkRaaFEwdzNOVEpsY21SQ1EyUnZjVTEwVEVWalYybDNQUW90TFMwdExVVk9SQ0JEUlZKVVNVWkpRMEZVUlMwdExTMHRDaTB0TFMwdFFrVkhTVTRnUTBWU1ZFbEdTVU5CVkVVdExTMHRMUXBOU1VsQ2NIcERRMEZWZVdkQmQwbENRV2RKVVVkclkxRXhjWFZ5UkhZeE4wZ3JaREZETldSM2QycEJTMEpuWjNGb2EycFBVRkZSUkVGcVFXbE5VMEYzQ2tobldVUldVVkZFUkVKa2NrMHpUWFJqYlRsMlpFTXhhbGt5UmtGTlZHTTFUMFJOTkUxRVVUTlBWRUZsUm5jd2VVNXFSWGxOYW1ONFRrUkJlVTVVYkdFS1JuY3dlazVxUlhsTmFsRjRUa1JCTTA1VWJHRk5RMDE0U1ZSQlprSm5UbFpDUVUxTlIwZHplbU41TVdwaVIyeHNZbTVSZEZreVJrRk5WR00xVDBSTk5BcE5SRkV6VDFSQ1drMUNUVWRDZVhGSFUwMDBPVUZuUlVkRFEzRkhVMDAwT1VGM1JVaEJNRWxCUWtSRGEyczVlRzV6Wkc0d1RVUkJORlJGYTJ4M2NYazFDazE0WTFOYVIweG9ValJDZEZSbVZtUTFaVVZxT1U1d05GQlFZbmxsVGxwMVZrRXdSbXRtVm13MFpUVlZSbFZ1TVhKVVJVczBXamx5V1c1Q2FrVnRSMm9LV1hwQ2FFMUJORWRCTVZWa1JIZEZRaTkzVVVWQmQwbENhR3BCVUVKblRsWklVazFDUVdZNFJVSlVRVVJCVVVndlRVSXdSMEV4VldSRVoxRlhRa0pSWlFveFFtSm1jVUYxZWxvMGVsSXdiR1JXS3psdFVFVXJkblpoVkVGbVFtZE9Wa2hUVFVWSFJFRlhaMEpSZGtOSVV6bEdMekpsTnpGVFR5czJZblkyT0djekNsUjBZV0lyUkVGTFFtZG5jV2hyYWs5UVVWRkVRV2RPU2tGRVFrZEJhVVZCYm1ORlZISTJNbEZIY1dkTmVuSkRRbkEzYTJoRlIzaE1hbmhhYjBoc2NXVUtabFZNTjJzeWJGSkZlbFZEU1ZGRE5FZGpaM2xZVlZWREwzZDRTbmcxVFRSMlZUVXpTak5JVVVGNGF6VkxjMnR0YXpkblUySnBka0p1UVQwOUNpMHRMUzB0UlU1RUlFTkZVbFJKUmtsRFFWUkZMUzB0TFMwSwogICAgY2xpZW50LWtleS1kYXRhOiBMUzB0TFMxQ1JVZEpUaUJGUXlCUVVrbFdRVlJGSUV0RldTMHRMUzB0Q2sxSVkwTkJVVVZGU1ZBeE5XWlRhSGhzVFUxWlQyWmtiRGhOTVcwM2RFZDNTRWh4UW5KclduWm1kVWszTWtvMmNISmFiVWh2UVc5SFEwTnhSMU5OTkRrS1FYZEZTRzlWVVVSUlowRkZkVmMyVUdwUUsxUlBNVm92ZHpOM1RWRkxLM1ZKUWpWUmVqbG1ZVFpXZUUwMmFrNVVkVUZSY0hKVlRVSlVSVmhwTm5FdlRBcE1ZVzVKU0RWd2FFaHhhV2xuZDBveVNVZ3dXaXMyTUUxS01YbFlWbkEzVnpaQlBUMEtMUzB0TFMxRlRrUWdSVU1nVUZKSlZrRlVSU0JMUlZrdExTMHRMUW89Cg==
  kind: Secret
  metadata:
    creationTimestamp: "2026-12-27T14:07:59Z"
    labels:
      cluster.x-k8s.io/cluster-name: example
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
            k:{"uid":"83e964b1-9afa-4af1-8b25-63db2c1b7af0"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-27T14:07:59Z"
    name: example-kubeconfig
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 83e964b1-9afa-4af1-8b25-63db2c1b7af0
    resourceVersion: "509"
    uid: 15425ab8-3ac8-4a27-a230-4f5c2189090c
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    agent-token: NTQ2YjdmYmQ2N2VkYTI3ZGU2MDRhMjIwMzVlYzA5MGM=
    format: Y2xvdWQtY29uZmln
    token: NzkwYjYzM2RkNmVjNDM4NzNiNmNlYmVjMDgyNmU2Yzg=
    value: IyMgdGVtcGxhdGU6IGppbmphCiNjbG91ZC1jb25maWcKd3JpdGVfZmlsZXM6CiAgLSBwYXRoOiAiL2V0Yy9yYW5jaGVyL2szcy9jb25maWcueWFtbCIKICAgIHBlcm1pc3Npb25zOiAiMDYwMCIKICAgIGNvbnRlbnQ6ICJhZ2VudC10b2tlbjogXCI1NDZiN2ZiZDY3ZWRhMjdkZTYwNGEyMjAzNWVjMDkwY1wiXG5jbHVzdGVyLWluaXQ6IHRydWVcbmRpc2FibGUtY2xvdWQtY29udHJvbGxlcjogdHJ1ZVxua3ViZWxldC1hcmc6XG4gIC0gXCJwcm92aWRlci1pZD17eyAoKChkcy5tZXRhX2RhdGF8ZGVmYXVsdCh7fSkpLnByb3ZpZGVyX2lkfHN0cmluZ3x0b2pzb24pWzE6LTFdfHRvanNvbilbMTotMV0gfX1cIlxuc2VydmljZS1jaWRyOlxuICAtIFwiMTAuOTYuMC4wLzEyXCJcbnRscy1zYW46XG4gIC0gXCIxMC4yMTMuMjUwLjMzXCJcbnRva2VuOiBcIksxMDA1OTU5NTFkNTFhNWEzNTg0ZDM2NTQyZjhhYmFlMWZkNjk5MjIwNzgzMzM0Y2JmZDdjOTIwN2NjMDczZjU3YTI6OnNlcnZlcjo3OTBiNjMzZGQ2ZWM0Mzg3M2I2Y2ViZWMwODI2ZTZjOFwiXG4iCiAgLSBwYXRoOiAiL2V0Yy9zeXN0ZW1kL3N5c3RlbS9rM3Muc2VydmljZS5kLzEwLW5vLXJlam9pbi5jb25mIgogICAgY29udGVudDogfAogICAgICBbVW5pdF0KICAgICAgUmVxdWlyZXNNb3VudHNGb3I9L3Zhci9saWIvcmFuY2hlci9rM3MKICAgICAgW1NlcnZpY2VdCiAgICAgIEV4ZWNTdGFydFByZT0vYmluL3NoIC1jICchIHRlc3QgLWUgL3Zhci9saWIvcmFuY2hlci9rM3Mvc2VydmVyL2RiL2V0Y2QvdG9tYnN0b25lJwogIC0gcGF0aDogIi9ldGMvY2x1c3Rlci1hcGkvazNzLzkwLWpvaW4ueWFtbCIKICAgIHBlcm1pc3Npb25zOiAiMDYwMCIKICAgIGNvbnRlbnQ6IHwKICAgICAgc2VydmVyOiAiaHR0cHM6Ly8xMC4yMTMuMjUwLjMzOjY0NDMiCiAgLSBwYXRoOiAiL3Zhci9saWIvcmFuY2hlci9rM3Mvc2VydmVyL3Rscy9zZXJ2ZXItY2EuY3J0IgogICAgcGVybWlzc2lvbnM6ICIwNjQ0IgogICAgZW5jb2Rpbmc6IGd6K2I2NAogICAgY29udGVudDogIkg0c0lBQUFBQUFBQy82VFNUYSt5Umh3RjhEMmZvdnNuRFloNGxVVVg4d2FPT3VBSUtNTk9RUWNCRmZGbGNENTljKzFOazZZMzdaTjJWcE96T01uLzVQZnI1NFBFcDhFdmlLeGk2bEVFWXZKT0RVWXBiQ3VFUVBLUVFGRUlKT1ZSdEsvWGRqNEwrK2M4akc3YkpsdVBIeHJNb1pUWHNxN0NKZWNZVktCa3E0a3lwbHpnTmVjWXc2eGpRM2JQVCs2elFJTktKS0FQZE8wd0xWV0E4eEdEVG9wamFyT1l2Z0pOTElicElGeGZVZ1BIN0k4UWY0YjVaNmlvSmlXREV4OE1FZ0tVRWxzZDZFVWFOUGs1YS9Malg4dU5kN3RYSzZMRWRIN0pxSzRzQkxpZ1gzOE1lSTY1QkdTM1BEa2Z6L21OdTBleitwRWUrMWEzUFY1TEkyemRLQVRMcVdZT0grMkFQeVBUZmYyU2xibEpvMzNtN3RiMmVBRzFlc0s1TTA0L29zSDA0Tm1OcXlhT21RN1JSMUFaekNjS1M0SFhLMnNKK05TRWdHTWdmWitCOXdrRlVRU2FpbnNNTUFnT0UvWGViR1dGRUFyaWhVbGw2TEpFNSszZDd1cW9LeTlSOGJCWHdvWWgvZHFnb0lvTEJyZkFvMmgyajZLUkY4ZDY5Z3BabzZ1ekR0WERDTjNsZ29HTGo5RFZqNWpqUXNBUXNHckFpRUNVbzdxL2JEK0dzL3NoS3dMMFN0R3I5ZkE5UHJhYkNScHNJNTdHQnZMalppeTJqdUswQk14Q202dmU3RkhwdDZOMmREb2RNb2Mxd3h5M3Rjd2U4NXV0VUhkVzBmbGkyOGFiRVFudzMybjlHN3NTSXdTaTY1L3NpdUllVDgwZncwVVhiYm9sQnNYcGtEcjQvN0pENER0MndzQ2FxaUFXUGF2SWlNVmNCVG9aYmI3YWY2YjhwOWtwcTVuTkZ5dWVYSFkzZDlySWxiN0R3WE41TklxamZSdUx4bEl2VU8rYVl0T05CeVk3bU9Cd0RFNytZMDVXOUhHMXZLNHZUSlEvbW10dlh2ZCthazF5NmNhdHZnYklZQVQ4ZDNZVXpZenZLSDB2U1FKR2trOUo5ODN4V1B1OE5zdlFyNDNCYzNDb1Z4cjM2aVpFOWtQNENydWJyRmJGYTk1clNTWGl0aGRWWHNDUVRHYUxhNktUWmFkQzFTZnRUbm1kNXNaK24wdDh2aW14VG43N0IwcS9Cd0FBLy85ZUE2K3F3Z1FBQUE9PSIKICAtIHBhdGg6ICIvdmFyL2xpYi9yYW5jaGVyL2szcy9zZXJ2ZXIvdGxzL3NlcnZlci1jYS5rZXkiCiAgICBwZXJtaXNzaW9uczogIjA2MDAiCiAgICBjb250ZW50OiB8CiAgICAgIC0tLS0tQkVHSU4gRUMgUFJJVkFURSBLRVktLS0tLQogICAgICBNSGNDQVFFRUlMcll0akFuY2c5ZWlCZ0hHVUdWMTBHUkdpcEltWTJQUjFIejBNTWxsNWtGb0FvR0NDcUdTTTQ5CiAgICAgIEF3RUhvVVFEUWdBRWJQbTQ2dktzUTlpL2orWGl4cHpweERWZ09wOVNPQVBIek00UTViQUdKRUhla3lnai9XWFMKICAgICAgZVo5YlYyN0xCend2Qks0N1g2UzFIZkYybDl3ODQvWDNDdz09CiAgICAgIC0tLS0tRU5EIEVDIFBSSVZBVEUgS0VZLS0tLS0KICAtIHBhdGg6ICIvdmFyL2xpYi9yYW5jaGVyL2szcy9zZXJ2ZXIvdGxzL2NsaWVudC1jYS5jcnQiCiAgICBwZXJtaXNzaW9uczogIjA2NDQiCiAgICBlbmNvZGluZzogZ3orYjY0CiAgICBjb250ZW50OiAiSDRzSUFBQUFBQUFDLzZ6U1RZK3lTQkFIOER1Zll1OW1Jd2krY0hnTzFTKzJyVGJRMmpqcWJVQnRCcFR4bFFZKy9ZYVpKM2sydTV2ZHkzSWkvMVFxMVZXLzM3c1BVY2FEM3pCZEtUN2xHQlQ5U2kzQk9icTJHRVBjYURBY2dlYVNGYWwwYnE4N3FaenhySGR3OFBCZ1RBNExwUFV0Sy9Jd2twSkFEaDlpRGNhYTZSM1pTRWtJT3R5Rks1N3B4YThPMk1sM2d5a0lsUTVESWp4QnBCc3FPRTZOM1FRNWJVU2UxZ0dCSmxEbmQydHE3UFk3bEYzb2RxSEFvdVlLVGtnSEd3UkNNUFpvMDhiSkUzWStKNlY4L3JtNTlkMGQ3UVVTRERVM3RoYWVENW95akgvK0d6b0Rtd01pdUNqOHVud2NTbHNROEJRdHp1YldEQzFScCtzOVcyWXJEejNWYVhNWUhtbnVCMWN2aXBMbUdPeGZHN0NueFdsejlvN0RlQnFYemwzUmhiZjM3N3NTNWZUQ2Ntdlhva3lBeDhDSkQ4UlExRGVTZHN2TWNvaTZKOHhXQXNGcFFwRUNBbkxXRjhqK3J0WHlEU0Y1dEJ5VW5HN3dhdmRldTdMUGgwM1B2MFMwVjFYdlAzY3dXd3ZLQ0x4cEpDczhXL3ZUL3VBNGR0WmhiNVJVbzRsMkxmVjhUM3JrTHlmU3dSd0lZdkJCb1V5cHVvOEdrdDIwYU84WVhjZEZSbG05ek92OTUreDhPMXFuZURrdUJ1Y1ZiV1BNSmZaWXFwdHRIT08rcWVmMVVIaFZQSFRuN2t4Q1hRd1hqK0pTalBVNithaFFDVDkrV0YrVWFFRCt6dXUvNkdVZHZmVXZlbk81ZlZ6TkxGS3ZpVmJaOWdycDhyNzZIK2pwZjZUSFlOSUlFZytFNG5Xb3FDMUk2b1NiVDhOenFnWDZ1aWNGWTdidmJkQXV0L01xY1R0NlFTWUpkVU9sV3lza1lBZHRZZDRVS0tUVG55Tnk5R3RjZ1pBSk1JQWFSYnNlam14M2tlQlJjUjlnR253NEI4dWZmRVFNT1RkWTFNN0xWODMrdVVWOHc5TVpFK1Aydm1xNTNLK3Jtci9qejYxWnFKcE41RTAvRW5RYk5XbUpTcysyUG0xdUpJSHdTNG1jZkRNRGdXRzNNOFRzeUdabHE0NGNndGhBUjdPRnczZXRSNmRheHRiU1pIYTFPdm5seTQvejZuVVo5eW9lMk9PM1MxOGJySGQ4OGJubmJXNTNuc2xhZ2xscG5rSFlUQUxYM1N5ejg5UWF5QVZ0OHlZck0zVTNaWk1QZHF3NlJuNHh5R0IvZGM5QngrKzViYy9ENW9YS0JKSEw2L1kya1RMeXdrQktMd210S3RLN0lKcmYrNzZ6N0xQSHYzSDZJd0FBLy8rcUNQWTB5Z1FBQUE9PSIKICAtIHBhdGg6ICIvdmFyL2xpYi9yYW5jaGVyL2szcy9zZXJ2ZXIvdGxzL2NsaWVudC1jYS5rZXkiCiAgICBwZXJtaXNzaW9uczogIjA2MDAiCiAgICBjb250ZW50OiB8CiAgICAgIC0tLS0tQkVHSU4gRUMgUFJJVkFURSBLRVktLS0tLQogICAgICBNSGNDQVFFRUlJVlAzVjREYXF5WjhDRDlHWFNWc1E2LzRYdmJjK0tIbjVsZUhsSDBiQ2dPb0FvR0NDcUdTTTQ5CiAgICAgIEF3RUhvVVFEUWdBRU1LU1QzR2V4MmZRd01EaE1TU1hDckxrekZ4SmtZdUZIZ0cxTjlWM2w0U1AwMm5nODl2SjQKICAgICAgMW01VURRV1I5V1hoN2xRVlNmV3RNUXJobjJ0aWNHTVNZUT09CiAgICAgIC0tLS0tRU5EIEVDIFBSSVZBVEUgS0VZLS0tLS0KICAtIHBhdGg6ICIvdmFyL2xpYi9yYW5jaGVyL2szcy9zZXJ2ZXIvdGxzL2V0Y2Qvc2VydmVyLWNhLmNydCIKICAgIHBlcm1pc3Npb25zOiAiMDY0NCIKICAgIGVuY29kaW5nOiBneitiNjQKICAgIGNvbnRlbnQ6ICJINHNJQUFBQUFBQUMvNnpTVGMreU9CUUc0RDIvWXZabUluN2o0bDJjMGxJcXRsQXRLdTRFdFZyMFVSUkYrUFVUZmVZam1abk1iTjZ1bWpzbkorbmQ2OWYzUVlReThZdExab3A1ekFWRlBxbkZHVU1GZGwySWh4b3Foa0F6dVNqRUlDQm9PS1hRRzgwcG5qaStzakVFU092aWtKc3draEtEQWNQbnBMTDhLc0VMS1RGR2h4dnY4VEk3ajU5YnQzUGFVcEZMVEhxaDBrMkl3UlpOWHZtSFRIQ1R2TGhoUGE1a3hVMDhzSmJ2c1BtRTlqc1VUVHhZR3NqNW5GVU0vbGgrK2l5Y3JzUXArMXFmc21QSEpERzhSSlAzTGQ3b1N1QnN3TDI4SWxYaUI1YzFhNHp0Z2t6WTczY01Nc05TQTlsRk1ZcW16MFgzTnQ1dHlnbHM0ZTVaZHRiSWJiZDFUYkxFZUw1VE8wODEwTU9NRnBja25kYTlwaUhEYXplZHBMdnA0eUMyOXNOYnRzd3RCdTVPY3AxZTlyWGxCY0p3U2lxc0U3eVkyUkZJdjQxQVl0Q1VjbkFvZE9JdHFRaHFWOUxqd0JIc25jcVhuOWtRb1lSWUhwdnI3T3JNYmh1N1NEUFdibVg3VVVtOFk1aGYxaHg5TDJDVlREamFnSWZJczdVcmtyMXpMN3gwcUVhZCs5WjYyRzNUdWw0Rmh3dDEzWUxPZVgrTWdMdGdhK0FrZHBsMGEyVVFIWVQzR2d0MzJWOUhwcHlmM2JFVy91U1FyS3hDbnZlQlBFekNySXdRTUwwY1BaTndGUzJuSzFxUTFpUmVMb2FpdmxmeDRrYnBpRzdDY1JsbTU2aEVtTU1QNjBPSkNQeFBYdjlINzZoY0YrWi8wVlBnUDQ2WG9PV2N0V05VT25oZEd6OHlQNEVlUS85S1QwZmNRRWNZVW5PVnZ3U0dubENuRFhmNWl5bllJeTBXQ0RpbjlONWtkYWRPdTJON3VsellTWGNHWEdVREs4Uzh6N0hzaFFxdE9lSVUxZC9WZ3laL2ZnTlV4QWViQVpxd2FCellpVDZmd3JVdzlpaDJFMHREdU9zUEZuSnRJK2ZBcm85bzEwRkM5VjdIcitUVlAvYjBiZU9KVEhmeHM3VlpiNTN4L0xJMmszMTRrYU5WdmpLdkZGbEpPVGZTSU9EUS95akIzOHpJdTlDRGdlajlCSC8ySVVlUUF2eW15Wkg5UGF2bDBrSkl6cWJ0citMc3Q2ZkJZZG5LVytQVVQ4dW8zeTQyU3YydGVTMG1nQkdGSTRGaWMzUFdMQzJ0Zm9sNEorMExDSVBTYStUNVZ0WHVJN3BCdDAxZnVmMnN4UW5lL05SZEZjR3VkNHZIaFM2VmV5SkQ2RnpUMmVwdTlhbWZCdG16NTVhck5rdGY0VVArK0M5U3Z3VUFBUC8vSGlyQ1ZNNEVBQUE9IgogIC0gcGF0aDogIi92YXIvbGliL3JhbmNoZXIvazNzL3NlcnZlci90bHMvZXRjZC9zZXJ2ZXItY2Eua2V5IgogICAgcGVybWlzc2lvbnM6ICIwNjAwIgogICAgY29udGVudDogfAogICAgICAtLS0tLUJFR0lOIEVDIFBSSVZBVEUgS0VZLS0tLS0KICAgICAgTUhjQ0FRRUVJQ2QvdVE1RjFWcy9NclJZcGRiR1FRcmhmdnhNSlJLZEtTMk15KzVLVjUwMG9Bb0dDQ3FHU000OQogICAgICBBd0VIb1VRRFFnQUVlUFVCUEx2VjJyOWVhdEpBZEFzRjBjelFkMitwWWNZakZIOHk4dlQ1ZzZjR3FvWWJMeTN6CiAgICAgIHpFNnAyYkpiZUx1aE5kMHVGVytqclVBTUNKa2dib2Z5RkE9PQogICAgICAtLS0tLUVORCBFQyBQUklWQVRFIEtFWS0tLS0tCiAgLSBwYXRoOiAiL3Zhci9saWIvcmFuY2hlci9rM3Mvc2VydmVyL3Rscy9ldGNkL3BlZXItY2EuY3J0IgogICAgcGVybWlzc2lvbnM6ICIwNjQ0IgogICAgY29udGVudDogfAogICAgICAtLS0tLUJFR0lOIENFUlRJRklDQVRFLS0tLS0KICAgICAgTUlJQnFqQ0NBVkdnQXdJQkFnSVFhdDBISmpIdEtuemlPbWt0bUkzdEZ6QUtCZ2dxaGtqT1BRUURBakFvTVNZdwogICAgICBKQVlEVlFRRERCMXJNM010Y205dmRDMWxkR05rTFhCbFpYSkFNVGM1T0RNNE1EUTNPVEFlRncweU5qRXlNamN4CiAgICAgIE5EQXlOVGxhRncwek5qRXlNalF4TkRBM05UbGFNQ0l4SURBZUJnTlZCQU1NRjJWMFkyUXRjR1ZsY2kxallVQXgKICAgICAgTnprNE16Z3dORGM1TUZrd0V3WUhLb1pJemowQ0FRWUlLb1pJemowREFRY0RRZ0FFbmE3d0JoekVzZFVGbmhpUgogICAgICBFaVk3WWh5bGk2TmFhb01jeFhrdmppWHh0OFBKY2lqTjlCM0pEZUlrRWxNeWNSWVB2UDZXVUUwWmx0cGl3SkpCCiAgICAgIG80QkZNNk5qTUdFd0RnWURWUjBQQVFIL0JBUURBZ0dHTUE4R0ExVWRFd0VCL3dRRk1BTUJBZjh3SFFZRFZSME8KICAgICAgQkJZRUZCSk5vTkJyRjZyeWcwYmNxSzVQK1VyK1IwRUNNQjhHQTFVZEl3UVlNQmFBRk1EZHh3dlZKaTRSbUdRdQogICAgICBFbWxvMUhIY3ZIY1JNQW9HQ0NxR1NNNDlCQU1DQTBjQU1FUUNJQjlXQ0hWUXJEU3pOcms3L3lrbW0reXcwdGhrCiAgICAgIEV6N1I1YmdYSStoUjlDQktBaUJWSEpDN09EY2hLSHV6c0wxWGt2TFJYS3FlUC9JUm5IRVZKa1pORTR6aG93PT0KICAgICAgLS0tLS1FTkQgQ0VSVElGSUNBVEUtLS0tLQogICAgICAtLS0tLUJFR0lOIENFUlRJRklDQVRFLS0tLS0KICAgICAgTUlJQmtUQ0NBVGlnQXdJQkFnSVFMSk51Vi9OejVvcS9XOTBKUkZnNE1EQUtCZ2dxaGtqT1BRUURBakFvTVNZdwogICAgICBKQVlEVlFRRERCMXJNM010Y205dmRDMWxkR05rTFhCbFpYSkFNVGM1T0RNNE1EUTNPVEFnRncweU5qRXlNamN4CiAgICAgIE5EQXlOVGxhR0E4eU1EVTJNVEl4T1RFME1EYzFPVm93S0RFbU1DUUdBMVVFQXd3ZGF6TnpMWEp2YjNRdFpYUmoKICAgICAgWkMxd1pXVnlRREUzT1Rnek9EQTBOemt3V1RBVEJnY3Foa2pPUFFJQkJnZ3Foa2pPUFFNQkJ3TkNBQVMvWENUTAogICAgICBiSURmbFJFZHJQSVdpQmJhaHhjT0owcE5aL0pteW5lQWd2OTV4ZWRBV0Zub1h1UHQzbWpLTTVMNmZtcTh6bjFOCiAgICAgIEhyTExMUGQ3TVlCRnFLUFJvMEl3UURBT0JnTlZIUThCQWY4RUJBTUNBWVl3RHdZRFZSMFRBUUgvQkFVd0F3RUIKICAgICAgL3pBZEJnTlZIUTRFRmdRVXdOM0hDOVVtTGhHWVpDNFNhV2pVY2R5OGR4RXdDZ1lJS29aSXpqMEVBd0lEUndBdwogICAgICBSQUlnS0ltejg3emltbHU3ZmlaMThYS2VEc2lnN0d3bSthTWFKVXpoRlVzeFFWb0NJRjdEZWdpMU5pOXRWL2cvCiAgICAgIHliNkM1QUg0ZXpNZDJYOWFBM3ZFak1ZN1J0dlQKICAgICAgLS0tLS1FTkQgQ0VSVElGSUNBVEUtLS0tLQogIC0gcGF0aDogIi92YXIvbGliL3JhbmNoZXIvazNzL3NlcnZlci90bHMvZXRjZC9wZWVyLWNhLmtleSIKICAgIHBlcm1pc3Npb25zOiAiMDYwMCIKICAgIGNvbnRlbnQ6IHwKICAgICAgLS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCiAgICAgIE1IY0NBUUVFSUo2YWpnMW9HTGVwYWRtSUNZckxIRXJOR1JhSHF5cloxemcwZEFOY1hBMW9vQW9HQ0NxR1NNNDkKICAgICAgQXdFSG9VUURRZ0FFbmE3d0JoekVzZFVGbmhpUkVpWTdZaHlsaTZOYWFvTWN4WGt2amlYeHQ4UEpjaWpOOUIzSgogICAgICBEZUlrRWxNeWNSWVB2UDZXVUUwWmx0cGl3SkpCbzRCRk13PT0KICAgICAgLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQogIC0gcGF0aDogIi92YXIvbGliL3JhbmNoZXIvazNzL3NlcnZlci90bHMvcmVxdWVzdC1oZWFkZXItY2EuY3J0IgogICAgcGVybWlzc2lvbnM6ICIwNjQ0IgogICAgZW5jb2Rpbmc6IGd6K2I2NAogICAgY29udGVudDogIkg0c0lBQUFBQUFBQy82elRTWStyT0JjRzREMi80dHRIbnk0RXFFb1dkM0U4QUU1aWc1a1MyR1dvT0lHQ1FGVlNydmpYdDJyUWJiVzYxWGZUTEY4ZDhSN1pqLy8vOFNFYU12RS9UTk9jQlF4RFRqOVRpek9HWGduR1VHNFZhSVpBTVlsclozd0w0ZTNVRkxIdnBqT3p5NmJLd0JJcE5aN2FKazZrSk5CQXl6T21MUVlWS2FVa0JEMi9jSmRmOTkzODdZQWR2ZS9tM2xNQjc4SzBIamRLQzdMM09mSTJKR2RUbnJPN01OVG1oRGxXWEY0MkpPZGZJZmtJOTA1Y1h2VFMwSUhqZlFoT1FVRnJ0VFhDckRhTDUvMm1mTjY3OHJvTnkxTWRsbmRydFJZblNhZ2I1OHJFQkd4aFdyM09JVWRxLzcwdVEzK3V6aEhTQWdQSXQ2Y09MeGNTM3F6UzlxZXZtMjVycDNsOGJDdENJblVLUFhHNjNMWkYxSGFQQlYyUDE1TGorVDY5dnFoK0Q5dXd6V1M5ODhLYXFzbVlXdGNpYlZKM01oNXkwbDJtWEZjNXhFaUpNcEl6Qk1jWlJjQXhWSlVtdWlKbGF1Y2dveDhJQ2cyYW9oOEdEdGJYc0VjREpZditOV3VIaVZBZG5Ub1B5d25uaTBlbmRFMTRIYlNPdm43UUlLUjBjSUhpL3NqY3A2Q0lyTWQ3V3R0MlV0enFKTjUxamxlZnBjYXFZc3RMelV4alU5Q01aQUE2bFV3Rm5TdkN4WHhlLy9BQkhaTXRQdDlieTEzYzFlVjU2c3ErcHo0Wmh0VjR5L0trd0V5U214RXdPTk00NnlSS04rbmt3WUJmNVR1R2tvYldzM2xGR25MMnJhazlpcm44K2RQNmRFVUYrYnUxM3prOEc0d2h4NzhjNW1HazgvbmxidXlFelN1dlcxMkRNMnIrQzRjWS90RmhSUXpUSXEvZWVVTjlua3N0VE9HdnZ4dCtWMkQ5cFNGb05kVlY5SDMrR09TdnV5QWc5MFFxb0kxMzZvOWU2dGVpN1Iydk8xbnYrc3p3YkJXT21Xa21Zc2duU1IzMThjTlJUTWcwaW03bTVveFBLTml5R2tVVk9sSjEyRTJMQWZyWHhEMHNIWHR6c2NKRjE3OXZCZVlVTkZHZlZKSXZhNUtBQ2tNT3M0L25kS0FmN3JRTU9QQVBuenFTbjdPeGhWQkZBMzY3Qy9kVW9zbXNYUjhFY1ZaZGJqci8raFJXTFlkTGlQRVladHliZjZLMlcrQzB3a3ppK1hvQnJoVVVWWnV0eXAzbnMySVoyTWV5UDRVUDF4Zi9sczdHSkR2TWhwVkxlbUFuaUJlN1lVRmYvVVRNNHZEeGNxUkhNU1NMMHByRUpoNmFsMnh6bVBSclV6Yit3ZkgvaGRRZkFRQUEvLzgyZFYvVjJ3UUFBQT09IgogIC0gcGF0aDogIi92YXIvbGliL3JhbmNoZXIvazNzL3NlcnZlci90bHMvcmVxdWVzdC1oZWFkZXItY2Eua2V5IgogICAgcGVybWlzc2lvbnM6ICIwNjAwIgogICAgY29udGVudDogfAogICAgICAtLS0tLUJFR0lOIEVDIFBSSVZBVEUgS0VZLS0tLS0KICAgICAgTUhjQ0FRRUVJRjdrYkRMQXRvNHJldGFiV1FsaHlqbkhhVjkxQVlCOUNzVm0zTG5xdE1KdW9Bb0dDQ3FHU000OQogICAgICBBd0VIb1VRRFFnQUVMM3BnaWlVQUwxZE9kckY1bXRFVXpuNUdBd3g0SVJ1RFlhTG1sQjVKdTFCRnFyVlRBdlhFCiAgICAgIGJhNEozQUdocEVrR1crQm1SSVBxa2JWRVkwZC9xblV3NWc9PQogICAgICAtLS0tLUVORCBFQyBQUklWQVRFIEtFWS0tLS0tCiAgLSBwYXRoOiAiL3Zhci9saWIvcmFuY2hlci9rM3Mvc2VydmVyL3Rscy9zZXJ2aWNlLmtleSIKICAgIHBlcm1pc3Npb25zOiAiMDYwMCIKICAgIGNvbnRlbnQ6IHwKICAgICAgLS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCiAgICAgIE1IY0NBUUVFSUtMT2xINk11RjdQY3VBOUZqaG00TE1vdVBiSnhFS0VYZGcrbWNwZUlHSmRvQW9HQ0NxR1NNNDkKICAgICAgQXdFSG9VUURRZ0FFWEcrU3NBM0JoN1N4SFFTUzgwL2F0eWNaTFFKejhFUWE2SFdKNjc4VjErU3d0M0pQRkt5LwogICAgICBHdkZBQzVtOWdjQzVUcTgybnFIZVFOcTBZbUQ4bk8rd01RPT0KICAgICAgLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQogIC0gcGF0aDogIi9ldGMvY2x1c3Rlci1hcGkvazNzL2Jvb3RzdHJhcC5zaCIKICAgIHBlcm1pc3Npb25zOiAiMDYwMCIKICAgIGVuY29kaW5nOiBneitiNjQKICAgIGNvbnRlbnQ6ICJINHNJQUFBQUFBQUMvNVJaYlhQYk5oTCt6bCt4WWVrWHFhRXBXWmZyVlJrNTUydlNucHZVeWRocDB6a24wY0FrSktFaUFRWUE3YWlPLy9zTlhnaUNGRzBuWHp3bVhuWVh1NHRubjRXK2U1UmNFcHFJVlhESm1KeHpsdU5aTkRZZlY1Z0x3dWdzT2pUZkdaSm9GazNzQitHejZHYTBrd3h2ellEQVZCS0s4MW5DSzVxa2VTVWs1akVxU2FLbWhlU29qRVdWcGxpSWc1UVZaWTRsTmp2UkVoRTZTNjRRVDNKeW1hUTVxN0pFcEp5VVVpUWw1ckZhbGF3bkluYVNhcFg4aXFSNHRwNkk0QUxDeUIwaGhCbW9TY3poQTN6NUF0M1ZNVnBpS3EwUWlTU2U4WXBTUXBkbVNIS0N4V3c4TWw4NUtZaWMyY1hhcW5uRjg5bEt5bEpNazJTSjVjRjZJZzRJODVlMDE0dXFzQU1wbWk5SWp1MVhRWVFnZERuVEh3dEU4dUFDSGtHTTY3TmtoQ2VZWGhIT2FJR3BETTFwRHU2YTFrNjRPVGs5ZjN2ODZ0WDg1ZVI4ZnY3eTVNMzgrZXQzcDY5ZUh6K2Z4cmNoUEpxQjVCWDIvR0pQRzd3NWZ2dmZXYVQrVHBOSzhDUm5LY3BWZGt3VFZrcjFUL0FJVWxZVWlHWVFYNEVrQldhVmhLTWt3MWNKcmZMY2lUUXVDK3NWUDQ1R29mVUgydXdQNENiQTZZcEIyQXJwRktKaEdOaGtVcjdRQzcwUXFUR2NPVGtRL254ODh1ckZjNzBQam5ZUEEveVpTQmpYSWpETjJoSXFNWXVlQlNrU0dLSkdMQkFhMk9BUFlGczJwaG5PQUNPZWJ4N0ROWkVyTUtJOEVaWFE2dUhwMDhDWU9GRC9EZ2ZBc2F3NFZSOVlvTFRKMEhwVFRER01UQ0NjNmNvVFVOc1BMLzQ4ZVdzT3dLNnBQczBGeEg5REdCM2FWRWhYN0pwQ0hKdWhNQnFITGdiS0ZnamxDb05LT0lqR2tDSzZKK0VTdzVKY1lRcVNRWFFZMWhJblRtTEJNaU54OHBVU1YrZ0tneG91V0lZaG1yZ29vcktzbzNCaHNycTIyN3BtRkJUcmpIQ0lTNVc0WXdVbVNRaTd1NUFpYVZZZkhXa1RkbmVCRjJha2JRMWxja1hvVWxtaVRvWXlGUzdKd0xQU21aT3VjTHFlY3hWU2pvMVpDOGF0TkxXV1VFaXdUQk9PYUxyQ1hFRk9raks2SU11RERTcHk3OXFGeWZEbFJQeGtMb05JaGs4aFk4RWpXSEpjUXZ5SkNQanBaUDdieWZuNXlla3Y4MTlQVG44OW52OXhmSmJVQXBReWRaQWc4bEhBbjRVVkVvQW80TThseDBLaE1EQ0Zab1FLaVdpS1FXRXh5QldTSUZkRVFJSFNGYUVZTW9aRkhaSXBSUHVCc1FnUkJudTlKbDBjeC85RDhkK2orTWY1aCtGZXgwQllZWlJCVEdFY0RNSWdZeFE3VjlxVDl6dlJnNmRvSEZydlhIaTRadVNiZkdPcWJGUzRKWGNXalpQb3hpMzk3cnRoY3V0ZGZIdGY3UjIwZThLQUxPQ2lBNTVpaFRqT0RzUXFoQTlQVlZMUTRLQi9QbkNHTEVqQUM0Z1hMWlQ5WERJdVJSanNteHM2aGQvUHo4YU5MSDJnTHRSVVZHQUpKeitmQjFXQnhCcEdQL3dRR0VIdzV0M3ordCs0aEtNK1RSb1NmTUFJQmwwRkY2MTVpUEduR2srOEc5Snlrc1d6TzRFczZEcXdOc2VEcVZIYmhjN2dOSU13ZXZQdXViNmlhUVpKSzJNeWRrMXpoc3kxSXd1L2tLUVZ6NzBxWXVPa1IyTnh2bmdGY1p3eVNuRXE0N3Fpako5QUhCZm9zeDZBOGVISVlhc3IwR0dBYzRFRG0wYTZJazIvZC9zUFI3ZHd2Y1FTNGs4UVN4aEQvQnJpUGlFTDRtb1NsdW5LQjJGdmJSZldXa2R1eFZmZjREelhLYm03cXhKV3dCM1RXdVNObC9jSzFPd0NNSG9CdVJ4eE5qYzRYeHVBTTFNZ3JYbXF6dmlRV0o5SkdManZVOHN4RUFHVTlha2Zid20vVUpqUjlxV29pbDRmS1dZVTdZc1ZPbnp5VDFFVjJvS0I0VEgxL000T0RHOFZvN3RMNGdNdWlzWWFUZFdNUHE1UzA1SCtHQ2pyT0ZLTDczZWFsZCt3QzUwWktwcU5UNXNEYUhIVHVDL0V0eW9GQXArdi9mSGk3UHprOWVrczhnazRiREc2ODdmSFoyOW5tc2RGVFhxRFdIMnRXcDhydDh1ajFXbHo0a0U2NmJQSmRtUVhyRkpBdnE4LzFoTUJjV3hsRDdZWmhjc3Z0WkRSZGxIVFpjNFdlRjdSMEhDNEdubVZHZ2dWalJzcVFnbTEwOW91REljMUsrdFFtVDZGUk5mUWxvQXBLUCtpVFkyWFdtM291SjExNFhwaUttTEhiZjg1T1owL1B6bWJmaC8xakNhMzY0bFFFZm0zaThRS2libllDSWtMQTVjZVZwcmhWUHFBV1c4VEVuRlo0MnRYa0VYVlpyOWVEWEZNV1h5Wk01MnhmcHRrNFpPbnNSM296aHNCSGo0U01hL0tyMVpQUkl4U1NhNHd4UEduaW1DNUpkOWxsQ1V4THo1eEFYc2Z3MmY3K1plY0xRZmhzeWtNdzJjWEgwUDRzSGN2Y1J1MnNuTkJiTENxUzJ3VzJldW1PRldpTzhORXplV3FzWE5ydGh0TXZkSXJ0LzN5VEJ1YXBCeG5DY29LUW4yWjdtN29NWmxESERlenRiNW1KQVJkc1dLT3JpSGhHR1didi8zdTYvQm8xM1UvWXNXdTV6bGJQaENQdjFqRktjcU5hc3JpRWkweFYrZzlHVUZjOWFlRVZIZkhMQWxOMDg2V1NXdmhRYzZXdG5JYVR1YXFnVzEvR3pabVNkQzdYMTY4UGZ0cDVoVkNWWng1R3RwT01VWHpGSE5KRmlSVnJXQkgyRkVZR1FGYXFWR1pPU2pVend1cXRXaTBscHhRdVlBOTkvcnhudUxQT0ZVQXVpUGVVOFdEUjlCRXU0TWxUWFJEVjlxMUV0TzY2QWJxaDVHakpHWXFFQnVhdXR5enp5TnpYbEhSMUpHSzU2b1lZczI1OTBUeTBTVFBGTUwzK3dmRDk0TXdTdDZQazNMUEp3dy9qdUsvR0tFNno4TkJVaEs2YkFpNTVCdkZ4OGR3Q0JQNEJ6elJSUHdieU5kaTNjTzkydFRMSGZOQnl0WEx1SFRXNmNvVGV3RnV5VndRVFNUaDBIOW9xRnN0S0JsZDFrbGZjbHdpamh1SHRqdStuc2NWam9Wa0hEZDBxM3RQT3FVS2dhQ29GQ3ZXRkNRaklRTkc4NDJxSk1pVkVjT3lqWnl3UjdsS1h0SDNwbU1tVENKM04yVkVvTXRjTWJvNm1WMjBLMHFrQ3JjR2xQcVJ5M2FtZmVkcXdOZ0sxZEc0ZHM2blJJYSsxdzJmbjdib3JET251WG40enZTRUQ0Ynl0czdrZ1dSMnFWQThTeWdxc0YxOHN5V1I0MFVsOVBsZGJQemI5QlJ1clYvYWh0YmJnazc5dDNzVnNSQ0FjbzJxajBGZGpoWWx1R1pWbnNFbFhoSUtpREpGV1lEVk1TWlN3QnB2eEJReVZUWE1ZOGh2Wm1mWTNIbmJNMFBKc2ZkNDRMeW1LNWpZaUZUbUI1bHluSXBoU3NTQkFuOFhiYk5BZFkzM3I5OSt0RmxqVG5IdW5nZ2tXaitnTTd5MzVybVhtN2p3MGM2UFo4NldRcC9mYjVpYUVxQ2tmQ1BGdkJ1NDRNdVh3TUJMVFROMVBmU1FZdS9qTDZlL3d6dTFacS9qbnBvYnAraG5rbU9nR0dkQ0szZ00xeXVTcnU1N1pLbTdEU0xESGg1ZFB5aHZadU9nb3BMazRMY1E5bUhFZWtieVRRaHhMcHR2NHZEQk0vYmxSSFFLVXFxUzAvWjhWakxPRkJJNHVZQ2t4RVdwMnZTbVY3SmozaXEyQUU4MXlLYmYyMVpxM2pwMVZnTEZuNlcrRGtUb2V2TUV6SnRvYy9wb2Y5OXArUjdHZzBFZ2NveExHRDh4cU5LZkIrY3ZYcDJjL3Y3bi9Pek5iOXVQMTYzSGFBdkRLYU9kblBBbXdtamYyL0h0SEgyZ09ha3lvQ1kyWFhEV2xOakhacjhzR1FiUVJxVjZnd01KdzhyN1huQnFHdTRIMjIxM2ZoNjFza3d4Y3B0alhWTTFLcnV5cHp2SDdUbVhHVDFKT2htTjJ1MjNaWnc2N2crUzViNlRaVVNmSzJVRmhxclUwR3FTcVNDMGtsZzhWVDNZa21IVHNQRU5vVXMvbmI5TldDYy9SL3Jad3MvU0hUZ2NEUWIrSTMyajZob1JTZWdTVk9sdHE1V3NWaGsrblB3VGsvdDNIWUVJTFdick1kSW5MZmUxUFFkWjhxOVJYR0xNOWVkWGxHZWJ0UTdhNzVldTJXNTV0N2dIYkZPMzA4dUZCMWI3b2x0MzRKb1RLVEh0cTdOTVNML1ErcjgxdEg2eU5NM0I3aTdvWnNQK1NPbnVhYjBxdkNONXpXeS9UUTNZMHhSM2YrTFVwYktlakVuV0RaRHRLZTVwV2k0MHBpRUpPMktnMFRIY3FRdkdUVk9nZDhUMjJYWVVVVktkenZ2QWFxc05DV3VaM2ZGQmVJZmp0dnpVYm9ycUIzVytjUHN6d3FmUGJzTmsyR1dUalByUDZIald1UitkVnhwQVhsMHliMW4vRHdBQS8vK1drK003MEI0QUFBPT0iCnJ1bmNtZDoKICAtICJzaCAvZXRjL2NsdXN0ZXItYXBpL2szcy9ib290c3RyYXAuc2ggc2VydmVyIHYxLjM2LjMrazNzMSAvdmFyL2xpYi9yYW5jaGVyL2szcyIK
  kind: Secret
  metadata:
    creationTimestamp: "2026-12-27T14:08:02Z"
    labels:
      bootstrap.cluster.x-k8s.io/k3s-data: ""
      cluster.x-k8s.io/cluster-name: example
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:data:
          .: {}
          f:agent-token: {}
          f:format: {}
          f:token: {}
          f:value: {}
        f:metadata:
          f:labels:
            .: {}
            f:bootstrap.cluster.x-k8s.io/k3s-data: {}
            f:cluster.x-k8s.io/cluster-name: {}
          f:ownerReferences:
            .: {}
            k:{"uid":"30633804-1036-45ec-a129-b2a5416a046e"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-27T14:08:02Z"
    name: example-nkvlm
    namespace: released
    ownerReferences:
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesConfig
      name: example-nkvlm
      uid: 30633804-1036-45ec-a129-b2a5416a046e
    resourceVersion: "542"
    uid: 477e61fc-2913-4db8-a9d7-a95edcfdcfc0
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJzRENDQVZhZ0F3SUJBZ0lRQ1oxcXZHQXZoalVPNTNSOHpiUzJnekFLQmdncWhrak9QUVFEQWpBa01TSXcKSUFZRFZRUUREQmxyTTNNdGNtOXZkQzF3Y205NGVVQXhOems0TXpnd05EYzVNQjRYRFRJMk1USXlOekUwTURJMQpPVm9YRFRNMk1USXlOREUwTURjMU9Wb3dLekVwTUNjR0ExVUVBd3dnYXpOekxYSmxjWFZsYzNRdGFHVmhaR1Z5CkxXTmhRREUzT1Rnek9EQTBOemt3V1RBVEJnY3Foa2pPUFFJQkJnZ3Foa2pPUFFNQkJ3TkNBQVF2ZW1DS0pRQXYKVjA1MnNYbWEwUlRPZmtZRERIZ2hHNE5ob3VhVUhrbTdVRVdxdFZNQzljUnRyZ25jQWFHa1NRWmI0R1pFZytxUgp0VVJqUjMrcWRURG1vMk13WVRBT0JnTlZIUThCQWY4RUJBTUNBWVl3RHdZRFZSMFRBUUgvQkFVd0F3RUIvekFkCkJnTlZIUTRFRmdRVW5zU2twK05nbUUyMTZLK01NSjcxVjN6R3Rwd3dId1lEVlIwakJCZ3dGb0FVeTdJM2VGVUgKN3lSWjAwUFV1WlBPYm0xNFppUXdDZ1lJS29aSXpqMEVBd0lEU0FBd1JRSWdGbTNOR0o5OVovNUFCZlBhQ2l5awozSnlnb2wyM1FubkU1RHBwTHF1U1RQVUNJUUR1ek5BcDEyT1NtUUJSWFIrNnpBNVlUYklCUGpFWjg5WURqRGk1CjIwcU45UT09Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0KLS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJpekNDQVRDZ0F3SUJBZ0lRVEdId1Q5b3l6MFBJOVk0bUx0RmlCakFLQmdncWhrak9QUVFEQWpBa01TSXcKSUFZRFZRUUREQmxyTTNNdGNtOXZkQzF3Y205NGVVQXhOems0TXpnd05EYzVNQ0FYRFRJMk1USXlOekUwTURJMQpPVm9ZRHpJd05UWXhNakU1TVRRd056VTVXakFrTVNJd0lBWURWUVFEREJsck0zTXRjbTl2ZEMxd2NtOTRlVUF4Ck56azRNemd3TkRjNU1Ga3dFd1lIS29aSXpqMENBUVlJS29aSXpqMERBUWNEUWdBRWo0aG5mNFI1Wk5rbjE0bWgKeHdpSUM4TEdxU3pqK05wVCtQWkhuTzZmTitEMkhIdXp1MXFlQkZhSVpCSFlCZkVnZGIyVXBBbnNQM2RLMTBYbwpHSm1ueGFOQ01FQXdEZ1lEVlIwUEFRSC9CQVFEQWdHR01BOEdBMVVkRXdFQi93UUZNQU1CQWY4d0hRWURWUjBPCkJCWUVGTXV5TjNoVkIrOGtXZE5EMUxtVHptNXRlR1lrTUFvR0NDcUdTTTQ5QkFNQ0Ewa0FNRVlDSVFDOVdKQTMKRlVZa1NMVmI0NUlVS0YwZlZuaEc2dHI1dVI4cVBTZDhwTDNEbkFJaEFPSmJwSkVzNVBOOE9HN29mRWZOcFBKVgorT3pPcGpyU1hkK25XelZqNWQxNQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCg==
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUY3a2JETEF0bzRyZXRhYldRbGh5am5IYVY5MUFZQjlDc1ZtM0xucXRNSnVvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFTDNwZ2lpVUFMMWRPZHJGNW10RVV6bjVHQXd4NElSdURZYUxtbEI1SnUxQkZxclZUQXZYRQpiYTRKM0FHaHBFa0dXK0JtUklQcWtiVkVZMGQvcW5VdzVnPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2026-12-27T14:07:59Z"
    labels:
      cluster.x-k8s.io/cluster-name: example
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
            k:{"uid":"83e964b1-9afa-4af1-8b25-63db2c1b7af0"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-27T14:07:59Z"
    name: example-proxy
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 83e964b1-9afa-4af1-8b25-63db2c1b7af0
    resourceVersion: "502"
    uid: 0402095d-8a11-42b8-9e64-405af9943e22
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    cca.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJoekNDQVN5Z0F3SUJBZ0lRSlFYc3B3SFBUdThnVGhYcEFjTHJSakFLQmdncWhrak9QUVFEQWpBaU1TQXcKSGdZRFZRUUREQmRyTTNNdGNtOXZkQzFqWTJGQU1UYzVPRE00TURRM09UQWdGdzB5TmpFeU1qY3hOREF5TlRsYQpHQTh5TURVMk1USXhPVEUwTURjMU9Wb3dJakVnTUI0R0ExVUVBd3dYYXpOekxYSnZiM1F0WTJOaFFERTNPVGd6Ck9EQTBOemt3V1RBVEJnY3Foa2pPUFFJQkJnZ3Foa2pPUFFNQkJ3TkNBQVQ2UFkrQ1AwM0tiQzZrcjJDRU5pMWQKOThpUEdCMXFBS3gxdTlUeVp0WEJJVkljSEdNN3pyUnpJUVpTdnhJYUNvWHdLVHhHOFFxZ3NiQnE2eWNuQm40MApvMEl3UURBT0JnTlZIUThCQWY4RUJBTUNBWVl3RHdZRFZSMFRBUUgvQkFVd0F3RUIvekFkQmdOVkhRNEVGZ1FVCkx3aDB2UmY5bnU5VWp2dW03K3ZJTjA3V20vZ3dDZ1lJS29aSXpqMEVBd0lEU1FBd1JnSWhBT3k4TjMzVkxobEYKMlFLRXpqeWhuaFRyd255ajJZR3ZlUDlrMmhBWnAzbE5BaUVBdFh6bDV5dUJuYkJEbXVxVzhRUVA0T05RUTRiTwp2UGdZTlBKci85MUwvR3M9Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K
    cca.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSU92NXowSGtKaEwvNkU2eWFFYTF0UktEelR5djNOTjcvK21kRnM5U0xKajVvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFK2oyUGdqOU55bXd1cEs5Z2hEWXRYZmZJanhnZGFnQ3NkYnZVOG1iVndTRlNIQnhqTzg2MApjeUVHVXI4U0dncUY4Q2s4UnZFS29MR3dhdXNuSndaK05BPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
    etcd-peer.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJrVENDQVRpZ0F3SUJBZ0lRTEpOdVYvTno1b3EvVzkwSlJGZzRNREFLQmdncWhrak9QUVFEQWpBb01TWXcKSkFZRFZRUUREQjFyTTNNdGNtOXZkQzFsZEdOa0xYQmxaWEpBTVRjNU9ETTRNRFEzT1RBZ0Z3MHlOakV5TWpjeApOREF5TlRsYUdBOHlNRFUyTVRJeE9URTBNRGMxT1Zvd0tERW1NQ1FHQTFVRUF3d2Rhek56TFhKdmIzUXRaWFJqClpDMXdaV1Z5UURFM09UZ3pPREEwTnprd1dUQVRCZ2NxaGtqT1BRSUJCZ2dxaGtqT1BRTUJCd05DQUFTL1hDVEwKYklEZmxSRWRyUElXaUJiYWh4Y09KMHBOWi9KbXluZUFndjk1eGVkQVdGbm9YdVB0M21qS001TDZmbXE4em4xTgpIckxMTFBkN01ZQkZxS1BSbzBJd1FEQU9CZ05WSFE4QkFmOEVCQU1DQVlZd0R3WURWUjBUQVFIL0JBVXdBd0VCCi96QWRCZ05WSFE0RUZnUVV3TjNIQzlVbUxoR1laQzRTYVdqVWNkeThkeEV3Q2dZSUtvWkl6ajBFQXdJRFJ3QXcKUkFJZ0tJbXo4N3ppbWx1N2ZpWjE4WEtlRHNpZzdHd20rYU1hSlV6aEZVc3hRVm9DSUY3RGVnaTFOaTl0Vi9nLwp5YjZDNUFINGV6TWQyWDlhQTN2RWpNWTdSdHZUCi0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K
    etcd-peer.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUcxZ0Jqa2JtZHN2WEV1TWkxZ1BraytMMTEwZnFKZ0dLZEdDdHd3MjV4dmdvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFdjF3a3kyeUEzNVVSSGF6eUZvZ1cyb2NYRGlkS1RXZnlac3AzZ0lML2VjWG5RRmhaNkY3ago3ZDVveWpPUytuNXF2TTU5VFI2eXl5ejNlekdBUmFpajBRPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
    etcd.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJpVENDQVM2Z0F3SUJBZ0lRVEFIdWlvSys4bWc4alRiNXhwekhQakFLQmdncWhrak9QUVFEQWpBak1TRXcKSHdZRFZRUUREQmhyTTNNdGNtOXZkQzFsZEdOa1FERTNPVGd6T0RBME56a3dJQmNOTWpZeE1qSTNNVFF3TWpVNQpXaGdQTWpBMU5qRXlNVGt4TkRBM05UbGFNQ014SVRBZkJnTlZCQU1NR0dzemN5MXliMjkwTFdWMFkyUkFNVGM1Ck9ETTRNRFEzT1RCWk1CTUdCeXFHU000OUFnRUdDQ3FHU000OUF3RUhBMElBQkpJUDlLMFlnbWxPWk5qMDdVQ1kKZ0FPZTQ1VlFaMEI4aElwdVBlMUJOVDN4aW5ZeDRpM2dyYUZOY2cyRHYrYVpkODlTb1pqSmZPb1E3WGtYanhiQgpZdFNqUWpCQU1BNEdBMVVkRHdFQi93UUVBd0lCaGpBUEJnTlZIUk1CQWY4RUJUQURBUUgvTUIwR0ExVWREZ1FXCkJCUVJML25xbUgvTEtoVytrKzliSGJ0UDQvcWFUVEFLQmdncWhrak9QUVFEQWdOSkFEQkdBaUVBcWFyOFpJYnQKNHRCTTFiNE5BT0t0RnpRbXJ3eUN1UHJBMi9HeGswdnlObEFDSVFDVHNUcUtlM3JVOXFndFRDbEU2QTFwYlJYcwo0R0hiS2N2M0N0WC9JYnhPdVE9PQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCg==
    etcd.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUdreFVpTndEdHRkWXBqYkFPT3V3bVdSekNVOVVLWWZTUk50bU02RlZmK0tvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFa2cvMHJSaUNhVTVrMlBUdFFKaUFBNTdqbFZCblFIeUVpbTQ5N1VFMVBmR0tkakhpTGVDdApvVTF5RFlPLzVwbDN6MUtobU1sODZoRHRlUmVQRnNGaTFBPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
    proxy.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJpekNDQVRDZ0F3SUJBZ0lRVEdId1Q5b3l6MFBJOVk0bUx0RmlCakFLQmdncWhrak9QUVFEQWpBa01TSXcKSUFZRFZRUUREQmxyTTNNdGNtOXZkQzF3Y205NGVVQXhOems0TXpnd05EYzVNQ0FYRFRJMk1USXlOekUwTURJMQpPVm9ZRHpJd05UWXhNakU1TVRRd056VTVXakFrTVNJd0lBWURWUVFEREJsck0zTXRjbTl2ZEMxd2NtOTRlVUF4Ck56azRNemd3TkRjNU1Ga3dFd1lIS29aSXpqMENBUVlJS29aSXpqMERBUWNEUWdBRWo0aG5mNFI1Wk5rbjE0bWgKeHdpSUM4TEdxU3pqK05wVCtQWkhuTzZmTitEMkhIdXp1MXFlQkZhSVpCSFlCZkVnZGIyVXBBbnNQM2RLMTBYbwpHSm1ueGFOQ01FQXdEZ1lEVlIwUEFRSC9CQVFEQWdHR01BOEdBMVVkRXdFQi93UUZNQU1CQWY4d0hRWURWUjBPCkJCWUVGTXV5TjNoVkIrOGtXZE5EMUxtVHptNXRlR1lrTUFvR0NDcUdTTTQ5QkFNQ0Ewa0FNRVlDSVFDOVdKQTMKRlVZa1NMVmI0NUlVS0YwZlZuaEc2dHI1dVI4cVBTZDhwTDNEbkFJaEFPSmJwSkVzNVBOOE9HN29mRWZOcFBKVgorT3pPcGpyU1hkK25XelZqNWQxNQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCg==
    proxy.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUxsblN0eHl2MW81Y3cvVFlSajVBODVocnNSVjQzUHZpVFM3RlZJbXA2YVJvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFajRobmY0UjVaTmtuMTRtaHh3aUlDOExHcVN6aitOcFQrUFpIbk82Zk4rRDJISHV6dTFxZQpCRmFJWkJIWUJmRWdkYjJVcEFuc1AzZEsxMFhvR0ptbnhRPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
    tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJoRENDQVNxZ0F3SUJBZ0lRZGR0VEgvKzNMclNXclBEQWRtZlg0REFLQmdncWhrak9QUVFEQWpBaE1SOHcKSFFZRFZRUUREQlpyTTNNdGNtOXZkQzFqWVVBeE56azRNemd3TkRjNU1DQVhEVEkyTVRJeU56RTBNREkxT1ZvWQpEekl3TlRZeE1qRTVNVFF3TnpVNVdqQWhNUjh3SFFZRFZRUUREQlpyTTNNdGNtOXZkQzFqWVVBeE56azRNemd3Ck5EYzVNRmt3RXdZSEtvWkl6ajBDQVFZSUtvWkl6ajBEQVFjRFFnQUV3MGxKS0xSUVVvYnM5SGxnUnp0QjF2UGkKZGkyczdZbDB3eUFrYmxkV3I3MS9NZi9BZmlObUd1S0VSSXVxMEZyeGQvQ2N1bHF4L3FlR1gwOGNnOVRwenFOQwpNRUF3RGdZRFZSMFBBUUgvQkFRREFnR0dNQThHQTFVZEV3RUIvd1FGTUFNQkFmOHdIUVlEVlIwT0JCWUVGSUNKCnRTUzVGVFR6SnlPTWx6am56T3d1TzlQTE1Bb0dDQ3FHU000OUJBTUNBMGdBTUVVQ0lRQ3RXaWlrR1FrL2hPR2sKMXYxZmtSekR4d3NZWVorWUd3RDlXWmt3ZHlLeHpnSWdDUTJGU2pGTk1DZ1VKTHFVelVQcndPd3hVcGJ3RnJ6UQplZWNnRG5zd1lWVT0KLS0tLS1FTkQgQ0VSVElGSUNBVEUtLS0tLQo=
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUdoUVdVNVdEZThvSWg5QmlyMGVNUC9xNTdYK1Z1MU40M2xsOFZjTW12RkhvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFdzBsSktMUlFVb2JzOUhsZ1J6dEIxdlBpZGkyczdZbDB3eUFrYmxkV3I3MS9NZi9BZmlObQpHdUtFUkl1cTBGcnhkL0NjdWxxeC9xZUdYMDhjZzlUcHpnPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2026-12-27T14:07:59Z"
    labels:
      cluster.x-k8s.io/cluster-name: example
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
            k:{"uid":"83e964b1-9afa-4af1-8b25-63db2c1b7af0"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-27T14:07:59Z"
    name: example-root
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 83e964b1-9afa-4af1-8b25-63db2c1b7af0
    resourceVersion: "497"
    uid: d416edfd-8cc1-4da1-94cd-894094d48441
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    tls.crt: LS0tLS1CRUdJTiBQVUJMSUMgS0VZLS0tLS0KTUZrd0V3WUhLb1pJemowQ0FRWUlLb1pJemowREFRY0RRZ0FFWEcrU3NBM0JoN1N4SFFTUzgwL2F0eWNaTFFKego4RVFhNkhXSjY3OFYxK1N3dDNKUEZLeS9HdkZBQzVtOWdjQzVUcTgybnFIZVFOcTBZbUQ4bk8rd01RPT0KLS0tLS1FTkQgUFVCTElDIEtFWS0tLS0tCg==
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUtMT2xINk11RjdQY3VBOUZqaG00TE1vdVBiSnhFS0VYZGcrbWNwZUlHSmRvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFWEcrU3NBM0JoN1N4SFFTUzgwL2F0eWNaTFFKejhFUWE2SFdKNjc4VjErU3d0M0pQRkt5LwpHdkZBQzVtOWdjQzVUcTgybnFIZVFOcTBZbUQ4bk8rd01RPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2026-12-27T14:07:59Z"
    labels:
      cluster.x-k8s.io/cluster-name: example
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
            k:{"uid":"83e964b1-9afa-4af1-8b25-63db2c1b7af0"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-27T14:07:59Z"
    name: example-sa
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 83e964b1-9afa-4af1-8b25-63db2c1b7af0
    resourceVersion: "503"
    uid: 3031a2f1-a5cd-4ae0-b3a4-9860d0128137
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    9a65c8bc7bf5: NzkwYjYzM2RkNmVjNDM4NzNiNmNlYmVjMDgyNmU2Yzg=
    9a65c8bc7bf5.agent-token: NTQ2YjdmYmQ2N2VkYTI3ZGU2MDRhMjIwMzVlYzA5MGM=
    current: OWE2NWM4YmM3YmY1
  kind: Secret
  metadata:
    creationTimestamp: "2026-12-27T14:08:26Z"
    labels:
      cluster.x-k8s.io/cluster-name: example
      clusterctl.cluster.x-k8s.io/move: ""
      controlplane.cluster.x-k8s.io/k3s-managed: ""
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:data:
          .: {}
          f:9a65c8bc7bf5: {}
          f:9a65c8bc7bf5.agent-token: {}
          f:current: {}
        f:metadata:
          f:labels:
            .: {}
            f:cluster.x-k8s.io/cluster-name: {}
            f:clusterctl.cluster.x-k8s.io/move: {}
            f:controlplane.cluster.x-k8s.io/k3s-managed: {}
          f:ownerReferences:
            .: {}
            k:{"uid":"83e964b1-9afa-4af1-8b25-63db2c1b7af0"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-27T14:08:26Z"
    name: example-snapshot-tokens
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 83e964b1-9afa-4af1-8b25-63db2c1b7af0
    resourceVersion: "618"
    uid: ce58fc08-d60c-4b30-99bb-893d75ce99ea
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    agent-token: NTQ2YjdmYmQ2N2VkYTI3ZGU2MDRhMjIwMzVlYzA5MGM=
    value: NzkwYjYzM2RkNmVjNDM4NzNiNmNlYmVjMDgyNmU2Yzg=
  kind: Secret
  metadata:
    annotations:
      controlplane.cluster.x-k8s.io/k3s-token-ca-hash: 0595951d51a5a3584d36542f8abae1fd699220783334cbfd7c9207cc073f57a2
      controlplane.cluster.x-k8s.io/k3s-token-verified: 3847084f00be6967fdc9bf7b7072997ba297ea6726b9104f3c08438d0398d5df
    creationTimestamp: "2026-12-27T14:07:59Z"
    labels:
      cluster.x-k8s.io/cluster-name: example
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
            k:{"uid":"83e964b1-9afa-4af1-8b25-63db2c1b7af0"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-27T14:07:59Z"
    name: example-token
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 83e964b1-9afa-4af1-8b25-63db2c1b7af0
    resourceVersion: "506"
    uid: ae22517b-a00f-4e3c-8f94-fad2d6745283
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    agent-token: NTQ2YjdmYmQ2N2VkYTI3ZGU2MDRhMjIwMzVlYzA5MGM=
    format: Y2xvdWQtY29uZmln
    token: NzkwYjYzM2RkNmVjNDM4NzNiNmNlYmVjMDgyNmU2Yzg=
    value: IyMgdGVtcGxhdGU6IGppbmphCiNjbG91ZC1jb25maWcKd3JpdGVfZmlsZXM6CiAgLSBwYXRoOiAiL2V0Yy9yYW5jaGVyL2szcy9jb25maWcueWFtbCIKICAgIHBlcm1pc3Npb25zOiAiMDYwMCIKICAgIGNvbnRlbnQ6ICJhZ2VudC10b2tlbjogXCI1NDZiN2ZiZDY3ZWRhMjdkZTYwNGEyMjAzNWVjMDkwY1wiXG5kaXNhYmxlLWNsb3VkLWNvbnRyb2xsZXI6IHRydWVcbmt1YmVsZXQtYXJnOlxuICAtIFwicHJvdmlkZXItaWQ9e3sgKCgoZHMubWV0YV9kYXRhfGRlZmF1bHQoe30pKS5wcm92aWRlcl9pZHxzdHJpbmd8dG9qc29uKVsxOi0xXXx0b2pzb24pWzE6LTFdIH19XCJcbnNlcnZlcjogXCJodHRwczovLzEwLjIxMy4yNTAuMzM6NjQ0M1wiXG5zZXJ2aWNlLWNpZHI6XG4gIC0gXCIxMC45Ni4wLjAvMTJcIlxudGxzLXNhbjpcbiAgLSBcIjEwLjIxMy4yNTAuMzNcIlxudG9rZW46IFwiSzEwMDU5NTk1MWQ1MWE1YTM1ODRkMzY1NDJmOGFiYWUxZmQ2OTkyMjA3ODMzMzRjYmZkN2M5MjA3Y2MwNzNmNTdhMjo6c2VydmVyOjc5MGI2MzNkZDZlYzQzODczYjZjZWJlYzA4MjZlNmM4XCJcbiIKICAtIHBhdGg6ICIvZXRjL3N5c3RlbWQvc3lzdGVtL2szcy5zZXJ2aWNlLmQvMTAtbm8tcmVqb2luLmNvbmYiCiAgICBjb250ZW50OiB8CiAgICAgIFtVbml0XQogICAgICBSZXF1aXJlc01vdW50c0Zvcj0vdmFyL2xpYi9yYW5jaGVyL2szcwogICAgICBbU2VydmljZV0KICAgICAgRXhlY1N0YXJ0UHJlPS9iaW4vc2ggLWMgJyEgdGVzdCAtZSAvdmFyL2xpYi9yYW5jaGVyL2szcy9zZXJ2ZXIvZGIvZXRjZC90b21ic3RvbmUnCiAgLSBwYXRoOiAiL2V0Yy9jbHVzdGVyLWFwaS9rM3Mvam9pbi5zaCIKICAgIHBlcm1pc3Npb25zOiAiMDYwMCIKICAgIGNvbnRlbnQ6IHwKICAgICAgIyEvYmluL3NoCiAgICAgICMgU2VsZWN0cyB0aGUgYWRkcmVzcyBhdCB3aGljaCBLM3Mgam9pbnMgd2hlbiBpdCBuZXh0IHN0YXJ0czogam9pbi5zaCBQT0xMCiAgICAgICMgSzNzIGV4aXRzIGlmIGl0IGNhbm5vdCBqb2luLCBhbmQgaXMgcmVzdGFydGVkLiBFYWNoIGFkZHJlc3MgaXMgdXNlZCBmb3IgNiBwb2xscyBvZiBib290c3RyYXAuc2gsIHRoZSBlbmRwb2ludCBmaXJzdCBhbmQgbGFzdC4KICAgICAgcG9sbD0kMQogICAgICBmaWxlPS9ldGMvcmFuY2hlci9rM3MvY29uZmlnLnlhbWwuZC84MC1wZWVyLnlhbWwKICAgICAgc2V0IC0tICcnICdodHRwczovLzEwLjIxMy4wLjI6NjQ0MycKICAgICAgWyAiJHBvbGwiIC1nZSAyOTAgXSB8fCBzaGlmdCAkKChwb2xsIC8gNiAlICQjKSkKICAgICAgWyAtbiAiJDEiIF0gfHwgZXhlYyBybSAtZiAiJGZpbGUiCiAgICAgIG1rZGlyIC1wICIke2ZpbGUlLyp9IiAmJiBwcmludGYgJ3NlcnZlcjogIiVzIlxuJyAiJDEiID4iJGZpbGUubmV3IiAmJiBtdiAiJGZpbGUubmV3IiAiJGZpbGUiCiAgLSBwYXRoOiAiL2V0Yy9jbHVzdGVyLWFwaS9rM3MvYm9vdHN0cmFwLnNoIgogICAgcGVybWlzc2lvbnM6ICIwNjAwIgogICAgZW5jb2Rpbmc6IGd6K2I2NAogICAgY29udGVudDogIkg0c0lBQUFBQUFBQy81UlpiWFBiTmhMK3psK3hZZWtYcWFFcFdaZnJWUms1NTJ2U25wdlV5ZGhwMHprbjBjQWtKS0VpQVFZQTdhaU8vL3NOWGdpQ0ZHMG5YendtWG5ZWHU0dG5uNFcrZTVSY0VwcUlWWERKbUp4emx1TlpORFlmVjVnTHd1Z3NPalRmR1pKb0ZrM3NCK0d6NkdhMGt3eHZ6WURBVkJLSzgxbkNLNXFrZVNVazVqRXFTYUttaGVTb2pFV1ZwbGlJZzVRVlpZNGxOanZSRWhFNlM2NFFUM0p5bWFRNXE3SkVwSnlVVWlRbDVyRmFsYXduSW5hU2FwWDhpcVI0dHA2STRBTEN5QjBoaEJtb1NjemhBM3o1QXQzVk1WcGlLcTBRaVNTZThZcFNRcGRtU0hLQ3hXdzhNbDg1S1lpYzJjWGFxbm5GODlsS3lsSk1rMlNKNWNGNklnNEk4NWUwMTR1cXNBTXBtaTlJanUxWFFZUWdkRG5USHd0RTh1QUNIa0dNNjdOa2hDZVlYaEhPYUlHcERNMXBEdTZhMWs2NE9UazlmM3Y4NnRYODVlUjhmdjd5NU0zOCtldDNwNjllSHorZnhyY2hQSnFCNUJYMi9HSlBHN3c1ZnZ2ZldhVCtUcE5LOENSbktjcFZka3dUVmtyMVQvQUlVbFlVaUdZUVg0RWtCV2FWaEtNa3cxY0pyZkxjaVRRdUMrc1ZQNDVHb2ZVSDJ1d1A0Q2JBNllwQjJBcnBGS0poR05oa1VyN1FDNzBRcVRHY09Ua1Evbng4OHVyRmM3MFBqbllQQS95WlNCalhJakROMmhJcU1ZdWVCU2tTR0tKR0xCQWEyT0FQWUZzMnBobk9BQ09lYng3RE5aRXJNS0k4RVpYUTZ1SHAwOENZT0ZEL0RnZkFzYXc0VlI5WW9MVEowSHBUVERHTVRDQ2M2Y29UVU5zUEwvNDhlV3NPd0s2cFBzMEZ4SDlER0IzYVZFaFg3SnBDSEp1aE1CcUhMZ2JLRmdqbENvTktPSWpHa0NLNkorRVN3NUpjWVFxU1FYUVkxaEluVG1MQk1pTng4cFVTVitnS2d4b3VXSVlobXJnb29yS3NvM0Joc3JxMjI3cG1GQlRyakhDSVM1VzRZd1VtU1FpN3U1QWlhVllmSFdrVGRuZUJGMmFrYlExbGNrWG9VbG1pVG9ZeUZTN0p3TFBTbVpPdWNMcWVjeFZTam8xWkM4YXROTFdXVUVpd1RCT09hTHJDWEVGT2tqSzZJTXVERFNweTc5cUZ5ZkRsUlB4a0xvTkloazhoWThFaldISmNRdnlKQ1BqcFpQN2J5Zm41eWVrdjgxOVBUbjg5bnY5eGZKYlVBcFF5ZFpBZzhsSEFuNFVWRW9BbzRNOGx4MEtoTURDRlpvUUtpV2lLUVdFeHlCV1NJRmRFUUlIU0ZhRVlNb1pGSFpJcFJQdUJzUWdSQm51OUpsMGN4LzlEOGQraitNZjVoK0ZleDBCWVlaUkJUR0VjRE1JZ1l4UTdWOXFUOXp2Umc2ZG9IRnJ2WEhpNFp1U2JmR09xYkZTNEpYY1dqWlBveGkzOTdydGhjdXRkZkh0ZjdSMjBlOEtBTE9DaUE1NWloVGpPRHNRcWhBOVBWVkxRNEtCL1BuQ0dMRWpBQzRnWExaVDlYREl1UlJqc214czZoZC9QejhhTkxIMmdMdFJVVkdBSkp6K2ZCMVdCeEJwR1Avd1FHRUh3NXQzeit0KzRoS00rVFJvU2ZNQUlCbDBGRjYxNWlQR25Hays4RzlKeWtzV3pPNEVzNkRxd05zZURxVkhiaGM3Z05JTXdldlB1dWI2aWFRWkpLMk15ZGsxemhzeTFJd3Uva0tRVno3MHFZdU9rUjJOeHZuZ0ZjWnd5U25FcTQ3cWlqSjlBSEJmb3N4NkE4ZUhJWWFzcjBHR0FjNEVEbTBhNklrMi9kL3NQUjdkd3ZjUVM0azhRU3hoRC9CcmlQaUVMNG1vU2x1bktCMkZ2YlJmV1drZHV4VmZmNER6WEtibTdxeEpXd0IzVFd1U05sL2NLMU93Q01Ib0J1Unh4TmpjNFh4dUFNMU1nclhtcXp2aVFXSjlKR0xqdlU4c3hFQUdVOWFrZmJ3bS9VSmpSOXFXb2lsNGZLV1lVN1lzVk9uenlUMUVWMm9LQjRUSDEvTTRPREc4Vm83dEw0Z011aXNZYVRkV01QcTVTMDVIK0dDanJPRktMNzNlYWxkK3dDNTBaS3BxTlQ1c0RhSEhUdUMvRXR5b0ZBcCt2L2ZIaTdQems5ZWtzOGdrNGJERzY4N2ZIWjI5bm1zZEZUWHFEV0gydFdwOHJ0OHVqMVdsejRrRTY2YlBKZG1RWHJGSkF2cTgvMWhNQmNXeGxEN1laaGNzdnRaRFJkbEhUWmM0V2VGN1IwSEM0R25tVkdnZ1ZqUnNxUWdtMTA5b3VESWMxSyt0UW1UNkZSTmZRbG9BcEtQK2lUWTJYV20zb3VKMTE0WHBpS21MSGJmODVPWjAvUHptYmZoLzFqQ2EzNjRsUUVmbTNpOFFLaWJuWUNJa0xBNWNlVnByaFZQcUFXVzhURW5GWjQydFhrRVhWWnI5ZURYRk1XWHlaTTUyeGZwdGs0Wk9uc1Izb3poc0JIajRTTWEvS3IxWlBSSXhTU2E0d3hQR25pbUM1SmQ5bGxDVXhMejV4QVhzZncyZjcrWmVjTFFmaHN5a013MmNYSDBQNHNIY3ZjUnUyc25OQmJMQ3FTMndXMmV1bU9GV2lPOE5FemVXcXNYTnJ0aHRNdmRJcnQvM3lUQnVhcEJ4bkNjb0tRbjJaN203b01abERIRGV6dGI1bUpBUmRzV0tPcmlIaEdHV2J2LzN1Ni9CbzEzVS9Zc1d1NXpsYlBoQ1B2MWpGS2NxTmFzcmlFaTB4VitnOUdVRmM5YWVFVkhmSExBbE4wODZXU1d2aFFjNld0bklhVHVhcWdXMS9HelptU2RDN1gxNjhQZnRwNWhWQ1ZaeDVHdHBPTVVYekZITkpGaVJWcldCSDJGRVlHUUZhcVZHWk9TalV6d3VxdFdpMGxweFF1WUE5OS9yeG51TFBPRlVBdWlQZVU4V0RSOUJFdTRNbFRYUkRWOXExRXRPNjZBYnFoNUdqSkdZcUVCdWF1dHl6enlOelhsSFIxSkdLNTZvWVlzMjU5MFR5MFNUUEZNTDMrd2ZEOTRNd1N0NlBrM0xQSnd3L2p1Sy9HS0U2ejhOQlVoSzZiQWk1NUJ2Rng4ZHdDQlA0Qnp6UlJQd2J5TmRpM2NPOTJ0VExIZk5CeXRYTHVIVFc2Y29UZXdGdXlWd1FUU1RoMEg5b3FGc3RLQmxkMWtsZmNsd2lqaHVIdGp1K25zY1Zqb1ZrSERkMHEzdFBPcVVLZ2FDb0ZDdldGQ1FqSVFORzg0MnFKTWlWRWNPeWpaeXdSN2xLWHRIM3BtTW1UQ0ozTjJWRW9NdGNNYm82bVYyMEswcWtDcmNHbFBxUnkzYW1mZWRxd05nSzFkRzRkczZuUklhKzF3MmZuN2JvckRPbnVYbjR6dlNFRDRieXRzN2tnV1IycVZBOFN5Z3FzRjE4c3lXUjQwVWw5UGxkYlB6YjlCUnVyVi9haHRiYmdrNzl0M3NWc1JDQWNvMnFqMEZkamhZbHVHWlZuc0VsWGhJS2lESkZXWURWTVNaU3dCcHZ4QlF5VlRYTVk4aHZabWZZM0huYk0wUEpzZmQ0NEx5bUs1allpRlRtQjVseW5JcGhTc1NCQW44WGJiTkFkWTMzcjk5K3RGbGpUbkh1bmdna1dqK2dNN3kzNXJtWG03ancwYzZQWjg2V1FwL2ZiNWlhRXFDa2ZDUEZ2QnU0NE11WHdNQkxUVE4xUGZTUVl1L2pMNmUvd3p1MVpxL2pucG9icCtobmttT2dHR2RDSzNnTTF5dVNydTU3WkttN0RTTERIaDVkUHlodlp1T2dvcExrNExjUTltSEVla2J5VFFoeExwdHY0dkRCTS9ibFJIUUtVcXFTMC9aOFZqTE9GQkk0dVlDa3hFV3AydlNtVjdKajNpcTJBRTgxeUtiZjIxWnEzanAxVmdMRm42VytEa1RvZXZNRXpKdG9jL3BvZjk5cCtSN0dnMEVnY294TEdEOHhxTktmQitjdlhwMmMvdjduL096TmI5dVAxNjNIYUF2REthT2RuUEFtd21qZjIvSHRISDJnT2FreW9DWTJYWERXbE5qSFpyOHNHUWJRUnFWNmd3TUp3OHI3WG5CcUd1NEgyMjEzZmg2MXNrd3hjcHRqWFZNMUtydXlwenZIN1RtWEdUMUpPaG1OMnUyM1padzY3ZytTNWI2VFpVU2ZLMlVGaHFyVTBHcVNxU0Mwa2xnOFZUM1lrbUhUc1BFTm9Vcy9uYjlOV0NjL1Ivclp3cy9TSFRnY0RRYitJMzJqNmhvUlNlZ1NWT2x0cTVXc1ZoaytuUHdUay90M0hZRUlMV2JyTWRJbkxmZTFQUWRaOHE5UlhHTE05ZWRYbEdlYnRRN2E3NWV1Mlc1NXQ3Z0hiRk8zMDh1RkIxYjdvbHQzNEpvVEtUSHRxN05NU0wvUStyODF0SDZ5Tk0zQjdpN29ac1ArU09udWFiMHF2Q041eld5L1RRM1kweFIzZitMVXBiS2VqRW5XRFpEdEtlNXBXaTQwcGlFSk8yS2cwVEhjcVF2R1RWT2dkOFQyMlhZVVVWS2R6dnZBYXFzTkNXdVozZkZCZUlmanR2elVib3JxQjNXK2NQc3p3cWZQYnNOazJHV1RqUHJQNkhqV3VSK2RWeHBBWGwweWIxbi9Ed0FBLy8rV2srTTcwQjRBQUE9PSIKcnVuY21kOgogIC0gInNoIC9ldGMvY2x1c3Rlci1hcGkvazNzL2Jvb3RzdHJhcC5zaCBzZXJ2ZXIgdjEuMzYuMytrM3MxIC92YXIvbGliL3JhbmNoZXIvazNzIgo=
  kind: Secret
  metadata:
    creationTimestamp: "2026-12-27T14:08:32Z"
    labels:
      bootstrap.cluster.x-k8s.io/k3s-data: ""
      cluster.x-k8s.io/cluster-name: example
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:data:
          .: {}
          f:agent-token: {}
          f:format: {}
          f:token: {}
          f:value: {}
        f:metadata:
          f:labels:
            .: {}
            f:bootstrap.cluster.x-k8s.io/k3s-data: {}
            f:cluster.x-k8s.io/cluster-name: {}
          f:ownerReferences:
            .: {}
            k:{"uid":"cdf3d47e-bf3a-481e-8098-97f35c61988d"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-27T14:08:32Z"
    name: example-wjxzs
    namespace: released
    ownerReferences:
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesConfig
      name: example-wjxzs
      uid: cdf3d47e-bf3a-481e-8098-97f35c61988d
    resourceVersion: "675"
    uid: 09152eba-ac79-44cd-96a1-5fce76a3f4c7
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    format: Y2xvdWQtY29uZmln
    value: IyMgdGVtcGxhdGU6IGppbmphCiNjbG91ZC1jb25maWcKd3JpdGVfZmlsZXM6CiAgLSBwYXRoOiAiL2V0Yy9yYW5jaGVyL2szcy9jb25maWcueWFtbCIKICAgIHBlcm1pc3Npb25zOiAiMDYwMCIKICAgIGNvbnRlbnQ6ICJrdWJlbGV0LWFyZzpcbiAgLSBcInByb3ZpZGVyLWlkPXt7ICgoKGRzLm1ldGFfZGF0YXxkZWZhdWx0KHt9KSkucHJvdmlkZXJfaWR8c3RyaW5nfHRvanNvbilbMTotMV18dG9qc29uKVsxOi0xXSB9fVwiXG5ub2RlLXRhaW50OlxuICAtIFwibm9kZS5jbHVzdGVyLngtazhzLmlvL3VuaW5pdGlhbGl6ZWQ6Tm9TY2hlZHVsZVwiXG5zZXJ2ZXI6IFwiaHR0cHM6Ly8xMC4yMTMuMjUwLjMzOjY0NDNcIlxudG9rZW46IFwiSzEwMDU5NTk1MWQ1MWE1YTM1ODRkMzY1NDJmOGFiYWUxZmQ2OTkyMjA3ODMzMzRjYmZkN2M5MjA3Y2MwNzNmNTdhMjo6bm9kZTo1NDZiN2ZiZDY3ZWRhMjdkZTYwNGEyMjAzNWVjMDkwY1wiXG4iCiAgLSBwYXRoOiAiL2V0Yy9zeXN0ZW1kL3N5c3RlbS9rM3MtYWdlbnQuc2VydmljZS5kLzEwLW1vdW50cy5jb25mIgogICAgY29udGVudDogfAogICAgICBbVW5pdF0KICAgICAgUmVxdWlyZXNNb3VudHNGb3I9L3Zhci9saWIvcmFuY2hlci9rM3MKICAtIHBhdGg6ICIvZXRjL2NsdXN0ZXItYXBpL2szcy9ib290c3RyYXAuc2giCiAgICBwZXJtaXNzaW9uczogIjA2MDAiCiAgICBlbmNvZGluZzogZ3orYjY0CiAgICBjb250ZW50OiAiSDRzSUFBQUFBQUFDLzVSWmJYUGJOaEwremwreFlla1hxYUVwV1pmclZSazU1MnZTbnB2VXlkaHAwemtuMGNBa0pLRWlBUVlBN2FpTy8vc05YZ2lDRkcwblh6d21YbllYdTR0bm40VytlNVJjRXBxSVZYREptSnh6bHVOWk5EWWZWNWdMd3Vnc09qVGZHWkpvRmszc0IrR3o2R2Ewa3d4dnpZREFWQktLODFuQ0s1cWtlU1VrNWpFcVNhS21oZVNvakVXVnBsaUlnNVFWWlk0bE5qdlJFaEU2UzY0UVQzSnltYVE1cTdKRXBKeVVVaVFsNXJGYWxhd25JbmFTYXBYOGlxUjR0cDZJNEFMQ3lCMGhoQm1vU2N6aEEzejVBdDNWTVZwaUtxMFFpU1NlOFlwU1FwZG1TSEtDeFd3OE1sODVLWWljMmNYYXFubkY4OWxLeWxKTWsyU0o1Y0Y2SWc0STg1ZTAxNHVxc0FNcG1pOUlqdTFYUVlRZ2REblRId3RFOHVBQ0hrR002N05raENlWVhoSE9hSUdwRE0xcER1NmExazY0T1RrOWYzdjg2dFg4NWVSOGZ2N3k1TTM4K2V0M3A2OWVIeitmeHJjaFBKcUI1QlgyL0dKUEc3dzVmdnZmV2FUK1RwTks4Q1JuS2NwVmRrd1RWa3IxVC9BSVVsWVVpR1lRWDRFa0JXYVZoS01rdzFjSnJmTGNpVFF1QytzVlA0NUdvZlVIMnV3UDRDYkE2WXBCMkFycEZLSmhHTmhrVXI3UUM3MFFxVEdjT1RrUS9ueDg4dXJGYzcwUGpuWVBBL3laU0JqWElqRE4yaElxTVl1ZUJTa1NHS0pHTEJBYTJPQVBZRnMycGhuT0FDT2VieDdETlpFck1LSThFWlhRNnVIcDA4Q1lPRkQvRGdmQXNhdzRWUjlZb0xUSjBIcFRUREdNVENDYzZjb1RVTnNQTC80OGVXc093SzZwUHMwRnhIOURHQjNhVkVoWDdKcENISnVoTUJxSExnYktGZ2psQ29OS09JakdrQ0s2SitFU3c1SmNZUXFTUVhRWTFoSW5UbUxCTWlOeDhwVVNWK2dLZ3hvdVdJWWhtcmdvb3JLc28zQmhzcnEyMjdwbUZCVHJqSENJUzVXNFl3VW1TUWk3dTVBaWFWWWZIV2tUZG5lQkYyYWtiUTFsY2tYb1VsbWlUb1l5RlM3SndMUFNtWk91Y0xxZWN4VlNqbzFaQzhhdE5MV1dVRWl3VEJPT2FMckNYRUZPa2pLNklNdUREU3B5NzlxRnlmRGxSUHhrTG9OSWhrOGhZOEVqV0hKY1F2eUpDUGpwWlA3YnlmbjV5ZWt2ODE5UFRuODludjl4ZkpiVUFwUXlkWkFnOGxIQW40VVZFb0FvNE04bHgwS2hNRENGWm9RS2lXaUtRV0V4eUJXU0lGZEVRSUhTRmFFWU1vWkZIWklwUlB1QnNRZ1JCbnU5SmwwY3gvOUQ4ZCtqK01mNWgrRmV4MEJZWVpSQlRHRWNETUlnWXhRN1Y5cVQ5enZSZzZkb0hGcnZYSGk0WnVTYmZHT3FiRlM0SlhjV2paUG94aTM5N3J0aGN1dGRmSHRmN1IyMGU4S0FMT0NpQTU1aWhUak9Ec1FxaEE5UFZWTFE0S0IvUG5DR0xFakFDNGdYTFpUOVhESXVSUmpzbXhzNmhkL1B6OGFOTEgyZ0x0UlVWR0FKSnorZkIxV0J4QnBHUC93UUdFSHc1dDN6K3QrNGhLTStUUm9TZk1BSUJsMEZGNjE1aVBHbkdrKzhHOUp5a3NXek80RXM2RHF3TnNlRHFWSGJoYzdnTklNd2V2UHV1YjZpYVFaSksyTXlkazF6aHN5MUl3dS9rS1FWejcwcVl1T2tSMk54dm5nRmNad3lTbkVxNDdxaWpKOUFIQmZvc3g2QThlSElZYXNyMEdHQWM0RURtMGE2SWsyL2Qvc1BSN2R3dmNRUzRrOFFTeGhEL0JyaVBpRUw0bW9TbHVuS0IyRnZiUmZXV2tkdXhWZmY0RHpYS2JtN3F4Sld3QjNUV3VTTmwvY0sxT3dDTUhvQnVSeHhOamM0WHh1QU0xTWdyWG1xenZpUVdKOUpHTGp2VThzeEVBR1U5YWtmYndtL1VKalI5cVdvaWw0ZktXWVU3WXNWT256eVQxRVYyb0tCNFRIMS9NNE9ERzhWbzd0TDRnTXVpc1lhVGRXTVBxNVMwNUgrR0Nqck9GS0w3M2VhbGQrd0M1MFpLcHFOVDVzRGFISFR1Qy9FdHlvRkFwK3YvZkhpN1B6azlla3M4Z2s0YkRHNjg3ZkhaMjlubXNkRlRYcURXSDJ0V3A4cnQ4dWoxV2x6NGtFNjZiUEpkbVFYckZKQXZxOC8xaE1CY1d4bEQ3WVpoY3N2dFpEUmRsSFRaYzRXZUY3UjBIQzRHbm1WR2dnVmpSc3FRZ20xMDlvdURJYzFLK3RRbVQ2RlJOZlFsb0FwS1AraVRZMlhXbTNvdUoxMTRYcGlLbUxIYmY4NU9aMC9Qem1iZmgvMWpDYTM2NGxRRWZtM2k4UUtpYm5ZQ0lrTEE1Y2VWcHJoVlBxQVdXOFRFbkZaNDJ0WGtFWFZacjllRFhGTVdYeVpNNTJ4ZnB0azRaT25zUjNvemhzQkhqNFNNYS9LcjFaUFJJeFNTYTR3eFBHbmltQzVKZDlsbENVeEx6NXhBWHNmdzJmNytaZWNMUWZoc3lrTXcyY1hIMFA0c0hjdmNSdTJzbk5CYkxDcVMyd1cyZXVtT0ZXaU84TkV6ZVdxc1hOcnRodE12ZElydC8zeVRCdWFwQnhuQ2NvS1FuMlo3bTdvTVpsREhEZXp0YjVtSkFSZHNXS09yaUhoR0dXYnYvM3U2L0JvMTNVL1lzV3U1emxiUGhDUHYxakZLY3FOYXNyaUVpMHhWK2c5R1VGYzlhZUVWSGZITEFsTjA4NldTV3ZoUWM2V3RuSWFUdWFxZ1cxL0d6Wm1TZEM3WDE2OFBmdHA1aFZDVlp4NUd0cE9NVVh6RkhOSkZpUlZyV0JIMkZFWUdRRmFxVkdaT1NqVXp3dXF0V2kwbHB4UXVZQTk5L3J4bnVMUE9GVUF1aVBlVThXRFI5QkV1NE1sVFhSRFY5cTFFdE82NkFicWg1R2pKR1lxRUJ1YXV0eXp6eU56WGxIUjFKR0s1Nm9ZWXMyNTkwVHkwU1RQRk1MMyt3ZkQ5NE13U3Q2UGszTFBKd3cvanVLL0dLRTZ6OE5CVWhLNmJBaTU1QnZGeDhkd0NCUDRCenpSUlB3YnlOZGkzY085MnRUTEhmTkJ5dFhMdUhUVzZjb1Rld0Z1eVZ3UVRTVGgwSDlvcUZzdEtCbGQxa2xmY2x3aWpodUh0anUrbnNjVmpvVmtIRGQwcTN0UE9xVUtnYUNvRkN2V0ZDUWpJUU5HODQycUpNaVZFY095alp5d1I3bEtYdEgzcG1NbVRDSjNOMlZFb010Y01ibzZtVjIwSzBxa0NyY0dsUHFSeTNhbWZlZHF3TmdLMWRHNGRzNm5SSWErMXcyZm43Ym9yRE9udVhuNHp2U0VENGJ5dHM3a2dXUjJxVkE4U3lncXNGMThzeVdSNDBVbDlQbGRiUHpiOUJSdXJWL2FodGJiZ2s3OXQzc1ZzUkNBY28ycWowRmRqaFlsdUdaVm5zRWxYaElLaURKRldZRFZNU1pTd0JwdnhCUXlWVFhNWThodlptZlkzSG5iTTBQSnNmZDQ0THltSzVqWWlGVG1CNWx5bklwaFNzU0JBbjhYYmJOQWRZMzNyOTkrdEZsalRuSHVuZ2drV2orZ003eTM1cm1YbTdqdzBjNlBaODZXUXAvZmI1aWFFcUNrZkNQRnZCdTQ0TXVYd01CTFRUTjFQZlNRWXUvakw2ZS93enUxWnEvam5wb2JwK2hua21PZ0dHZENLM2dNMXl1U3J1NTdaS203RFNMREhoNWRQeWh2WnVPZ29wTGs0TGNROW1IRWVrYnlUUWh4THB0djR2REJNL2JsUkhRS1VxcVMwL1o4VmpMT0ZCSTR1WUNreEVXcDJ2U21WN0pqM2lxMkFFODF5S2JmMjFacTNqcDFWZ0xGbjZXK0RrVG9ldk1Fekp0b2MvcG9mOTlwK1I3R2cwRWdjb3hMR0Q4eHFOS2ZCK2N2WHAyYy92N24vT3pOYjl1UDE2M0hhQXZES2FPZG5QQW13bWpmMi9IdEhIMmdPYWt5b0NZMlhYRFdsTmpIWnI4c0dRYlFScVY2Z3dNSnc4cjdYbkJxR3U0SDIyMTNmaDYxc2t3eGNwdGpYVk0xS3J1eXB6dkg3VG1YR1QxSk9obU4ydTIzWlp3NjdnK1M1YjZUWlVTZksyVUZocXJVMEdxU3FTQzBrbGc4VlQzWWttSFRzUEVOb1VzL25iOU5XQ2MvUi9yWndzL1NIVGdjRFFiK0kzMmo2aG9SU2VnU1ZPbHRxNVdzVmhrK25Qd1RrL3QzSFlFSUxXYnJNZEluTGZlMVBRZFo4cTlSWEdMTTllZFhsR2VidFE3YTc1ZXUyVzU1dDdnSGJGTzMwOHVGQjFiN29sdDM0Sm9US1RIdHE3Tk1TTC9RK3I4MXRINnlOTTNCN2k3b1pzUCtTT251YWIwcXZDTjV6V3kvVFEzWTB4UjNmK0xVcGJLZWpFbldEWkR0S2U1cFdpNDBwaUVKTzJLZzBUSGNxUXZHVFZPZ2Q4VDIyWFlVVVZLZHp2dkFhcXNOQ1d1WjNmRkJlSWZqdHZ6VWJvcnFCM1crY1BzendxZlBic05rMkdXVGpQclA2SGpXdVIrZFZ4cEFYbDB5YjFuL0R3QUEvLytXaytNNzBCNEFBQT09IgpydW5jbWQ6CiAgLSAic2ggL2V0Yy9jbHVzdGVyLWFwaS9rM3MvYm9vdHN0cmFwLnNoIGFnZW50IHYxLjM2LjMrazNzMSAvdmFyL2xpYi9yYW5jaGVyL2szcyIK
  kind: Secret
  metadata:
    creationTimestamp: "2026-12-27T14:08:27Z"
    labels:
      bootstrap.cluster.x-k8s.io/k3s-data: ""
      cluster.x-k8s.io/cluster-name: example
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:data:
          .: {}
          f:format: {}
          f:value: {}
        f:metadata:
          f:labels:
            .: {}
            f:bootstrap.cluster.x-k8s.io/k3s-data: {}
            f:cluster.x-k8s.io/cluster-name: {}
          f:ownerReferences:
            .: {}
            k:{"uid":"7c8a7ce7-59d1-428f-9337-54b8a15d33ef"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-27T14:08:27Z"
    name: example-workers-dnhdd-lc2mv
    namespace: released
    ownerReferences:
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesConfig
      name: example-workers-dnhdd-lc2mv
      uid: 7c8a7ce7-59d1-428f-9337-54b8a15d33ef
    resourceVersion: "626"
    uid: 4f31516b-540d-4264-a833-08976f35ad00
  type: cluster.x-k8s.io/secret
kind: List
metadata:
  resourceVersion: ""
