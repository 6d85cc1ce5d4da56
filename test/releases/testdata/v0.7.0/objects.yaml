apiVersion: v1
items:
- apiVersion: cluster.x-k8s.io/v1beta2
  kind: Cluster
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"cluster.x-k8s.io/v1beta2","kind":"Cluster","metadata":{"annotations":{},"name":"example","namespace":"released"},"spec":{"clusterNetwork":{"services":{"cidrBlocks":["10.96.0.0/12"]}},"controlPlaneRef":{"apiGroup":"controlplane.cluster.x-k8s.io","kind":"KThreesControlPlane","name":"example"},"infrastructureRef":{"apiGroup":"infrastructure.cluster.x-k8s.io","kind":"SandboxCluster","name":"example"}}}
    creationTimestamp: "2026-12-31T12:13:50Z"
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
      time: "2026-12-31T12:13:50Z"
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
      time: "2026-12-31T12:13:53Z"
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
      time: "2026-12-31T12:15:38Z"
    name: example
    namespace: released
    resourceVersion: "831"
    uid: 4e411869-b670-4139-af17-c5a77a2d198f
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
    - lastTransitionTime: "2026-12-31T12:14:28Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: Available
    - lastTransitionTime: "2026-12-31T12:14:25Z"
      message: ""
      observedGeneration: 2
      reason: ProbeSucceeded
      status: "True"
      type: RemoteConnectionProbe
    - lastTransitionTime: "2026-12-31T12:13:52Z"
      message: ""
      observedGeneration: 2
      reason: EndpointOpen
      status: "True"
      type: InfrastructureReady
    - lastTransitionTime: "2026-12-31T12:14:15Z"
      message: ""
      observedGeneration: 2
      reason: Initialized
      status: "True"
      type: ControlPlaneInitialized
    - lastTransitionTime: "2026-12-31T12:14:14Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: ControlPlaneAvailable
    - lastTransitionTime: "2026-12-31T12:14:28Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: WorkersAvailable
    - lastTransitionTime: "2026-12-31T12:13:54Z"
      message: ""
      observedGeneration: 2
      reason: NotRollingOut
      status: "False"
      type: RollingOut
    - lastTransitionTime: "2026-12-31T12:13:53Z"
      message: ""
      observedGeneration: 2
      reason: NotRemediating
      status: "False"
      type: Remediating
    - lastTransitionTime: "2026-12-31T12:13:54Z"
      message: ""
      observedGeneration: 2
      reason: NotScalingDown
      status: "False"
      type: ScalingDown
    - lastTransitionTime: "2026-12-31T12:15:01Z"
      message: ""
      observedGeneration: 2
      reason: NotScalingUp
      status: "False"
      type: ScalingUp
    - lastTransitionTime: "2026-12-31T12:15:37Z"
      message: ""
      observedGeneration: 2
      reason: Ready
      status: "True"
      type: ControlPlaneMachinesReady
    - lastTransitionTime: "2026-12-31T12:14:26Z"
      message: ""
      observedGeneration: 2
      reason: Ready
      status: "True"
      type: WorkerMachinesReady
    - lastTransitionTime: "2026-12-31T12:13:53Z"
      message: ""
      observedGeneration: 2
      reason: UpToDate
      status: "True"
      type: ControlPlaneMachinesUpToDate
    - lastTransitionTime: "2026-12-31T12:13:53Z"
      message: ""
      observedGeneration: 2
      reason: UpToDate
      status: "True"
      type: WorkerMachinesUpToDate
    - lastTransitionTime: "2026-12-31T12:13:51Z"
      message: ""
      observedGeneration: 2
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2026-12-31T12:13:53Z"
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
        - lastTransitionTime: "2026-12-31T12:14:15Z"
          status: "True"
          type: Ready
        - lastTransitionTime: "2026-12-31T12:14:15Z"
          status: "True"
          type: ControlPlaneInitialized
        - lastTransitionTime: "2026-12-31T12:14:15Z"
          status: "True"
          type: ControlPlaneReady
        - lastTransitionTime: "2026-12-31T12:13:53Z"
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
    creationTimestamp: "2026-12-31T12:13:50Z"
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
      time: "2026-12-31T12:13:50Z"
    - apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            .: {}
            f:cluster.x-k8s.io/cluster-name: {}
          f:ownerReferences:
            .: {}
            k:{"uid":"4e411869-b670-4139-af17-c5a77a2d198f"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2026-12-31T12:13:52Z"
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
      time: "2026-12-31T12:13:52Z"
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
      time: "2026-12-31T12:13:53Z"
    name: example
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      name: example
      uid: 4e411869-b670-4139-af17-c5a77a2d198f
    resourceVersion: "468"
    uid: a1fcac2c-dcd7-48fc-b130-056049d280e0
  spec:
    controlPlaneEndpoint:
      host: 10.213.250.33
      port: 6443
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T12:13:52Z"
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
    creationTimestamp: "2026-12-31T12:13:51Z"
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
      time: "2026-12-31T12:13:51Z"
    - apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:ownerReferences:
            .: {}
            k:{"uid":"4e411869-b670-4139-af17-c5a77a2d198f"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2026-12-31T12:13:54Z"
    name: example
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      name: example
      uid: 4e411869-b670-4139-af17-c5a77a2d198f
    resourceVersion: "480"
    uid: 50773708-248f-41f4-bf85-e66ee50c3ff7
  spec:
    template: {}
- apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
  kind: KThreesConfigTemplate
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"bootstrap.cluster.x-k8s.io/v1beta4","kind":"KThreesConfigTemplate","metadata":{"annotations":{},"name":"example-workers","namespace":"released"},"spec":{"template":{"spec":{"agentConfig":{"providerID":"{{ ds.meta_data.provider_id }}"}}}}}
    creationTimestamp: "2026-12-31T12:13:52Z"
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
      time: "2026-12-31T12:13:52Z"
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:ownerReferences:
            .: {}
            k:{"uid":"4e411869-b670-4139-af17-c5a77a2d198f"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2026-12-31T12:13:54Z"
    name: example-workers
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      name: example
      uid: 4e411869-b670-4139-af17-c5a77a2d198f
    resourceVersion: "481"
    uid: edd49a28-1887-4013-9700-04f4154d6846
  spec:
    template:
      spec:
        agentConfig:
          providerID: '{{ ds.meta_data.provider_id }}'
- apiVersion: controlplane.cluster.x-k8s.io/v1beta4
  kind: KThreesControlPlane
  metadata:
    annotations:
      controlplane.cluster.x-k8s.io/k3s-initialized: '{"time":"2026-12-31T12:13:56Z","firstTime":"2026-12-31T12:13:50Z","machine":"example-ldb9w","served":true,"clusterUID":"61cd275a-ada8-474e-9e78-a4a1629e95ef","network":{"serviceCidr":["10.96.0.0/12"]},"certificates":{"ca":"84be4778d4c97346be46e8f6aba0824be5ae9dcb389719eb629f88cff9201d3f","ca-hash":"db5f8254248dcdc188ea10b40b9a987deffd487f0bd6e3c73f6bb0b60f1a5e4b","cca":"92c6b0d41179f32900c90d1a97abfe954ab999bf44b1f936abb2a62b51f5d3b3","etcd":"5ab1941dcbf34ef8be29a8a18cd4180e476b332abe327bef73e055f7e20cb7e4","etcd-peer":"58814ea1b2278393e59945fe50f733bbe55231e765dadc37d9575743b5c060a3","proxy":"9bbec85cd62db6d720bdf83eb3cf435aee85e6e395a5e38b125d3699e17d123c","root":"33edf6ceca3a0db27f9b35f4877cdfe4b921c724f3ef9ed15dc600fc7616c37e","sa":"0218aa78c1a903a5c6bd8b42ba7ed15337422edf86026db7b9d8cab61e9d3149"}}'
      controlplane.cluster.x-k8s.io/k3s-records-revision: "1798719254"
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"controlplane.cluster.x-k8s.io/v1beta4","kind":"KThreesControlPlane","metadata":{"annotations":{},"name":"example","namespace":"released"},"spec":{"kthreesConfigSpec":{"agentConfig":{"providerID":"{{ ds.meta_data.provider_id }}"},"serverConfig":{"disableCloudController":true}},"machineTemplate":{"spec":{"infrastructureRef":{"apiGroup":"infrastructure.cluster.x-k8s.io","kind":"SandboxMachineTemplate","name":"example"}}},"replicas":3,"version":"v1.36.3+k3s1"}}
    creationTimestamp: "2026-12-31T12:13:51Z"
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
      time: "2026-12-31T12:13:51Z"
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            .: {}
            f:cluster.x-k8s.io/cluster-name: {}
          f:ownerReferences:
            .: {}
            k:{"uid":"4e411869-b670-4139-af17-c5a77a2d198f"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2026-12-31T12:13:53Z"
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
      time: "2026-12-31T12:14:14Z"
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
      time: "2026-12-31T12:15:38Z"
    name: example
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      name: example
      uid: 4e411869-b670-4139-af17-c5a77a2d198f
    resourceVersion: "830"
    uid: 1c213f61-4e33-4bf2-bd59-499f771022d5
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
    - lastTransitionTime: "2026-12-31T12:14:14Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Available
    - lastTransitionTime: "2026-12-31T12:13:56Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: CertificatesAvailable
    - lastTransitionTime: "2026-12-31T12:14:14Z"
      message: ""
      observedGeneration: 1
      reason: Initialized
      status: "True"
      type: Initialized
    - lastTransitionTime: "2026-12-31T12:15:12Z"
      message: ""
      observedGeneration: 1
      reason: Healthy
      status: "True"
      type: EtcdClusterHealthy
    - lastTransitionTime: "2026-12-31T12:13:56Z"
      message: ""
      observedGeneration: 1
      reason: NotRollingOut
      status: "False"
      type: RollingOut
    - lastTransitionTime: "2026-12-31T12:13:56Z"
      message: ""
      observedGeneration: 1
      reason: NotRemediating
      status: "False"
      type: Remediating
    - lastTransitionTime: "2026-12-31T12:13:56Z"
      message: ""
      observedGeneration: 1
      reason: NotScalingDown
      status: "False"
      type: ScalingDown
    - lastTransitionTime: "2026-12-31T12:15:01Z"
      message: ""
      observedGeneration: 1
      reason: NotScalingUp
      status: "False"
      type: ScalingUp
    - lastTransitionTime: "2026-12-31T12:15:38Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: MachinesReady
    - lastTransitionTime: "2026-12-31T12:13:56Z"
      message: ""
      observedGeneration: 1
      reason: UpToDate
      status: "True"
      type: MachinesUpToDate
    - lastTransitionTime: "2026-12-31T12:13:56Z"
      message: ""
      observedGeneration: 1
      reason: Isolated
      status: "True"
      type: CertificatesIsolated
    - lastTransitionTime: "2026-12-31T12:14:14Z"
      message: Waiting for the first snapshot of the schedule "0 */12 * * *"
      observedGeneration: 1
      reason: SnapshotPending
      status: "True"
      type: SnapshotsUpToDate
    - lastTransitionTime: "2026-12-31T12:13:56Z"
      message: ""
      observedGeneration: 1
      reason: Valid
      status: "True"
      type: SpecValid
    - lastTransitionTime: "2026-12-31T12:13:56Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: TokenAvailable
    - lastTransitionTime: "2026-12-31T12:13:54Z"
      message: ""
      observedGeneration: 1
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2026-12-31T12:13:56Z"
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
      createdAt: "2026-12-31T12:13:50Z"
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
    creationTimestamp: "2026-12-31T12:13:51Z"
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
      time: "2026-12-31T12:13:51Z"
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
            k:{"uid":"4e411869-b670-4139-af17-c5a77a2d198f"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2026-12-31T12:13:54Z"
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
      time: "2026-12-31T12:14:27Z"
    name: example-workers
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      name: example
      uid: 4e411869-b670-4139-af17-c5a77a2d198f
    resourceVersion: "677"
    uid: f3a7c2e7-6755-45a4-ba6f-9f3d33671708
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
    - lastTransitionTime: "2026-12-31T12:14:27Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Available
    - lastTransitionTime: "2026-12-31T12:13:54Z"
      message: ""
      observedGeneration: 1
      reason: NotRollingOut
      status: "False"
      type: RollingOut
    - lastTransitionTime: "2026-12-31T12:13:54Z"
      message: ""
      observedGeneration: 1
      reason: NotRemediating
      status: "False"
      type: Remediating
    - lastTransitionTime: "2026-12-31T12:13:54Z"
      message: ""
      observedGeneration: 1
      reason: NotScalingDown
      status: "False"
      type: ScalingDown
    - lastTransitionTime: "2026-12-31T12:14:00Z"
      message: ""
      observedGeneration: 1
      reason: NotScalingUp
      status: "False"
      type: ScalingUp
    - lastTransitionTime: "2026-12-31T12:14:27Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: MachinesReady
    - lastTransitionTime: "2026-12-31T12:13:54Z"
      message: ""
      observedGeneration: 1
      reason: UpToDate
      status: "True"
      type: MachinesUpToDate
    - lastTransitionTime: "2026-12-31T12:13:53Z"
      message: ""
      observedGeneration: 1
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2026-12-31T12:13:54Z"
      message: ""
      observedGeneration: 1
      reason: NotDeleting
      status: "False"
      type: Deleting
    deprecated:
      v1beta1:
        availableReplicas: 1
        conditions:
        - lastTransitionTime: "2026-12-31T12:14:27Z"
          status: "True"
          type: Ready
        - lastTransitionTime: "2026-12-31T12:14:27Z"
          status: "True"
          type: Available
        - lastTransitionTime: "2026-12-31T12:14:27Z"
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
    creationTimestamp: "2026-12-31T12:13:54Z"
    finalizers:
    - cluster.x-k8s.io/machineset
    generation: 1
    labels:
      cluster.x-k8s.io/cluster-name: example
      cluster.x-k8s.io/deployment-name: example-workers
      machine-template-hash: 3871607623-cb77b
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
            k:{"uid":"f3a7c2e7-6755-45a4-ba6f-9f3d33671708"}: {}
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
      time: "2026-12-31T12:13:54Z"
    - apiVersion: cluster.x-k8s.io/v1beta2
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:finalizers:
            .: {}
            v:"cluster.x-k8s.io/machineset": {}
      manager: cluster-api-core
      operation: Update
      time: "2026-12-31T12:13:54Z"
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
      time: "2026-12-31T12:14:26Z"
    name: example-workers-cb77b
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      blockOwnerDeletion: true
      controller: true
      kind: MachineDeployment
      name: example-workers
      uid: f3a7c2e7-6755-45a4-ba6f-9f3d33671708
    resourceVersion: "664"
    uid: 8f0eeae5-1b32-4eb4-8e65-f544d0bb05ab
  spec:
    clusterName: example
    replicas: 1
    selector:
      matchLabels:
        cluster.x-k8s.io/cluster-name: example
        cluster.x-k8s.io/deployment-name: example-workers
        machine-template-hash: 3871607623-cb77b
    template:
      metadata:
        labels:
          cluster.x-k8s.io/cluster-name: example
          cluster.x-k8s.io/deployment-name: example-workers
          machine-template-hash: 3871607623-cb77b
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
    - lastTransitionTime: "2026-12-31T12:13:57Z"
      message: ""
      observedGeneration: 1
      reason: NotRemediating
      status: "False"
      type: Remediating
    - lastTransitionTime: "2026-12-31T12:13:57Z"
      message: ""
      observedGeneration: 1
      reason: NotScalingDown
      status: "False"
      type: ScalingDown
    - lastTransitionTime: "2026-12-31T12:13:59Z"
      message: ""
      observedGeneration: 1
      reason: NotScalingUp
      status: "False"
      type: ScalingUp
    - lastTransitionTime: "2026-12-31T12:14:26Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: MachinesReady
    - lastTransitionTime: "2026-12-31T12:13:57Z"
      message: ""
      observedGeneration: 1
      reason: UpToDate
      status: "True"
      type: MachinesUpToDate
    - lastTransitionTime: "2026-12-31T12:13:55Z"
      message: ""
      observedGeneration: 1
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2026-12-31T12:13:57Z"
      message: ""
      observedGeneration: 1
      reason: NotDeleting
      status: "False"
      type: Deleting
    deprecated:
      v1beta1:
        availableReplicas: 1
        conditions:
        - lastTransitionTime: "2026-12-31T12:14:26Z"
          status: "True"
          type: Ready
        - lastTransitionTime: "2026-12-31T12:13:59Z"
          status: "True"
          type: MachinesCreated
        - lastTransitionTime: "2026-12-31T12:14:16Z"
          status: "True"
          type: MachinesReady
        - lastTransitionTime: "2026-12-31T12:14:26Z"
          status: "True"
          type: Resized
        fullyLabeledReplicas: 1
        readyReplicas: 1
    observedGeneration: 1
    readyReplicas: 1
    replicas: 1
    selector: cluster.x-k8s.io/cluster-name=example,cluster.x-k8s.io/deployment-name=example-workers,machine-template-hash=3871607623-cb77b
    upToDateReplicas: 1
    versions:
    - replicas: 1
      version: v1.36.3+k3s1
- apiVersion: cluster.x-k8s.io/v1beta2
  kind: Machine
  metadata:
    annotations:
      controlplane.cluster.x-k8s.io/k3s-etcd-member: example-b468f-6dd265f3
      pre-terminate.delete.hook.machine.cluster.x-k8s.io/k3s-etcd: ""
    creationTimestamp: "2026-12-31T12:14:27Z"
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
            k:{"uid":"1c213f61-4e33-4bf2-bd59-499f771022d5"}: {}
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
      time: "2026-12-31T12:14:33Z"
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
      time: "2026-12-31T12:14:32Z"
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
      time: "2026-12-31T12:15:00Z"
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
      time: "2026-12-31T12:15:01Z"
    name: example-b468f
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 1c213f61-4e33-4bf2-bd59-499f771022d5
    resourceVersion: "756"
    uid: e866f165-3a25-480a-bdbb-765bae2993e7
  spec:
    bootstrap:
      configRef:
        apiGroup: bootstrap.cluster.x-k8s.io
        kind: KThreesConfig
        name: example-b468f
      dataSecretName: example-b468f
    clusterName: example
    deletion:
      nodeDeletionTimeoutSeconds: 10
    infrastructureRef:
      apiGroup: infrastructure.cluster.x-k8s.io
      kind: SandboxMachine
      name: example-b468f
    providerID: sandbox:///released/example-b468f
    readinessGates:
    - conditionType: EtcdMemberHealthy
    version: v1.36.3+k3s1
  status:
    addresses:
    - address: 10.213.0.4
      type: InternalIP
    - address: example-b468f
      type: Hostname
    certificatesExpiryDate: "2027-12-31T12:14:30Z"
    conditions:
    - lastTransitionTime: "2026-12-31T12:15:01Z"
      message: ""
      observedGeneration: 3
      reason: Available
      status: "True"
      type: Available
    - lastTransitionTime: "2026-12-31T12:15:01Z"
      message: ""
      observedGeneration: 3
      reason: Ready
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T12:14:27Z"
      message: ""
      observedGeneration: 3
      reason: UpToDate
      status: "True"
      type: UpToDate
    - lastTransitionTime: "2026-12-31T12:14:30Z"
      message: ""
      observedGeneration: 3
      reason: InfoReported
      status: "True"
      type: BootstrapConfigReady
    - lastTransitionTime: "2026-12-31T12:14:30Z"
      message: ""
      observedGeneration: 3
      reason: MachineOn
      status: "True"
      type: InfrastructureReady
    - lastTransitionTime: "2026-12-31T12:14:58Z"
      message: ""
      observedGeneration: 3
      reason: NodeHealthy
      status: "True"
      type: NodeHealthy
    - lastTransitionTime: "2026-12-31T12:14:58Z"
      message: ""
      observedGeneration: 3
      reason: NodeReady
      status: "True"
      type: NodeReady
    - lastTransitionTime: "2026-12-31T12:15:00Z"
      message: ""
      observedGeneration: 3
      reason: Healthy
      status: "True"
      type: EtcdMemberHealthy
    - lastTransitionTime: "2026-12-31T12:14:29Z"
      message: ""
      observedGeneration: 3
      reason: NotUpdating
      status: "False"
      type: Updating
    - lastTransitionTime: "2026-12-31T12:14:28Z"
      message: ""
      observedGeneration: 3
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2026-12-31T12:14:29Z"
      message: ""
      observedGeneration: 3
      reason: NotDeleting
      status: "False"
      type: Deleting
    deprecated:
      v1beta1:
        conditions:
        - lastTransitionTime: "2026-12-31T12:14:30Z"
          status: "True"
          type: Ready
        - lastTransitionTime: "2026-12-31T12:14:32Z"
          status: "True"
          type: BootstrapReady
        - lastTransitionTime: "2026-12-31T12:14:32Z"
          reason: MachineOn
          status: "True"
          type: InfrastructureReady
        - lastTransitionTime: "2026-12-31T12:14:59Z"
          status: "True"
          type: NodeHealthy
    initialization:
      bootstrapDataSecretCreated: true
      infrastructureProvisioned: true
    lastUpdated: "2026-12-31T12:14:58Z"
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
    nodeRef:
      name: example-b468f
    observedGeneration: 3
    phase: Running
- apiVersion: cluster.x-k8s.io/v1beta2
  kind: Machine
  metadata:
    annotations:
      controlplane.cluster.x-k8s.io/k3s-etcd-member: example-ldb9w-29fe9a63
      pre-terminate.delete.hook.machine.cluster.x-k8s.io/k3s-etcd: ""
    creationTimestamp: "2026-12-31T12:13:56Z"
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
            k:{"uid":"1c213f61-4e33-4bf2-bd59-499f771022d5"}: {}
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
      time: "2026-12-31T12:14:14Z"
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
      time: "2026-12-31T12:14:03Z"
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
      time: "2026-12-31T12:14:16Z"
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
      time: "2026-12-31T12:14:26Z"
    name: example-ldb9w
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 1c213f61-4e33-4bf2-bd59-499f771022d5
    resourceVersion: "660"
    uid: ac7d5129-7775-4311-be50-ab4db704c0eb
  spec:
    bootstrap:
      configRef:
        apiGroup: bootstrap.cluster.x-k8s.io
        kind: KThreesConfig
        name: example-ldb9w
      dataSecretName: example-ldb9w
    clusterName: example
    deletion:
      nodeDeletionTimeoutSeconds: 10
    infrastructureRef:
      apiGroup: infrastructure.cluster.x-k8s.io
      kind: SandboxMachine
      name: example-ldb9w
    providerID: sandbox:///released/example-ldb9w
    readinessGates:
    - conditionType: EtcdMemberHealthy
    version: v1.36.3+k3s1
  status:
    addresses:
    - address: 10.213.0.2
      type: InternalIP
    - address: example-ldb9w
      type: Hostname
    certificatesExpiryDate: "2027-12-31T12:13:59Z"
    conditions:
    - lastTransitionTime: "2026-12-31T12:14:25Z"
      message: ""
      observedGeneration: 3
      reason: Available
      status: "True"
      type: Available
    - lastTransitionTime: "2026-12-31T12:14:25Z"
      message: ""
      observedGeneration: 3
      reason: Ready
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T12:13:57Z"
      message: ""
      observedGeneration: 3
      reason: UpToDate
      status: "True"
      type: UpToDate
    - lastTransitionTime: "2026-12-31T12:13:59Z"
      message: ""
      observedGeneration: 3
      reason: InfoReported
      status: "True"
      type: BootstrapConfigReady
    - lastTransitionTime: "2026-12-31T12:14:00Z"
      message: ""
      observedGeneration: 3
      reason: MachineOn
      status: "True"
      type: InfrastructureReady
    - lastTransitionTime: "2026-12-31T12:14:25Z"
      message: ""
      observedGeneration: 3
      reason: NodeHealthy
      status: "True"
      type: NodeHealthy
    - lastTransitionTime: "2026-12-31T12:14:14Z"
      message: ""
      observedGeneration: 3
      reason: NodeReady
      status: "True"
      type: NodeReady
    - lastTransitionTime: "2026-12-31T12:14:16Z"
      message: ""
      observedGeneration: 3
      reason: Healthy
      status: "True"
      type: EtcdMemberHealthy
    - lastTransitionTime: "2026-12-31T12:13:58Z"
      message: ""
      observedGeneration: 3
      reason: NotUpdating
      status: "False"
      type: Updating
    - lastTransitionTime: "2026-12-31T12:13:57Z"
      message: ""
      observedGeneration: 3
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2026-12-31T12:13:58Z"
      message: ""
      observedGeneration: 3
      reason: NotDeleting
      status: "False"
      type: Deleting
    deprecated:
      v1beta1:
        conditions:
        - lastTransitionTime: "2026-12-31T12:14:00Z"
          status: "True"
          type: Ready
        - lastTransitionTime: "2026-12-31T12:14:03Z"
          status: "True"
          type: BootstrapReady
        - lastTransitionTime: "2026-12-31T12:14:03Z"
          reason: MachineOn
          status: "True"
          type: InfrastructureReady
        - lastTransitionTime: "2026-12-31T12:14:25Z"
          status: "True"
          type: NodeHealthy
    initialization:
      bootstrapDataSecretCreated: true
      infrastructureProvisioned: true
    lastUpdated: "2026-12-31T12:14:25Z"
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
    nodeRef:
      name: example-ldb9w
    observedGeneration: 3
    phase: Running
- apiVersion: cluster.x-k8s.io/v1beta2
  kind: Machine
  metadata:
    annotations:
      controlplane.cluster.x-k8s.io/k3s-etcd-member: example-mz92g-b01b3454
      pre-terminate.delete.hook.machine.cluster.x-k8s.io/k3s-etcd: ""
    creationTimestamp: "2026-12-31T12:15:00Z"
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
            k:{"uid":"1c213f61-4e33-4bf2-bd59-499f771022d5"}: {}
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
      time: "2026-12-31T12:15:12Z"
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
      time: "2026-12-31T12:15:10Z"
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
      time: "2026-12-31T12:15:36Z"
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
      time: "2026-12-31T12:15:37Z"
    name: example-mz92g
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 1c213f61-4e33-4bf2-bd59-499f771022d5
    resourceVersion: "827"
    uid: 3d346abd-723c-470d-a4b7-1f9c7ed401d5
  spec:
    bootstrap:
      configRef:
        apiGroup: bootstrap.cluster.x-k8s.io
        kind: KThreesConfig
        name: example-mz92g
      dataSecretName: example-mz92g
    clusterName: example
    deletion:
      nodeDeletionTimeoutSeconds: 10
    infrastructureRef:
      apiGroup: infrastructure.cluster.x-k8s.io
      kind: SandboxMachine
      name: example-mz92g
    providerID: sandbox:///released/example-mz92g
    readinessGates:
    - conditionType: EtcdMemberHealthy
    version: v1.36.3+k3s1
  status:
    addresses:
    - address: 10.213.0.5
      type: InternalIP
    - address: example-mz92g
      type: Hostname
    certificatesExpiryDate: "2027-12-31T12:15:02Z"
    conditions:
    - lastTransitionTime: "2026-12-31T12:15:37Z"
      message: ""
      observedGeneration: 3
      reason: Available
      status: "True"
      type: Available
    - lastTransitionTime: "2026-12-31T12:15:37Z"
      message: ""
      observedGeneration: 3
      reason: Ready
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T12:15:01Z"
      message: ""
      observedGeneration: 3
      reason: UpToDate
      status: "True"
      type: UpToDate
    - lastTransitionTime: "2026-12-31T12:15:02Z"
      message: ""
      observedGeneration: 3
      reason: InfoReported
      status: "True"
      type: BootstrapConfigReady
    - lastTransitionTime: "2026-12-31T12:15:04Z"
      message: ""
      observedGeneration: 3
      reason: MachineOn
      status: "True"
      type: InfrastructureReady
    - lastTransitionTime: "2026-12-31T12:15:34Z"
      message: ""
      observedGeneration: 3
      reason: NodeHealthy
      status: "True"
      type: NodeHealthy
    - lastTransitionTime: "2026-12-31T12:15:33Z"
      message: ""
      observedGeneration: 3
      reason: NodeReady
      status: "True"
      type: NodeReady
    - lastTransitionTime: "2026-12-31T12:15:36Z"
      message: ""
      observedGeneration: 3
      reason: Healthy
      status: "True"
      type: EtcdMemberHealthy
    - lastTransitionTime: "2026-12-31T12:15:02Z"
      message: ""
      observedGeneration: 3
      reason: NotUpdating
      status: "False"
      type: Updating
    - lastTransitionTime: "2026-12-31T12:15:01Z"
      message: ""
      observedGeneration: 3
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2026-12-31T12:15:02Z"
      message: ""
      observedGeneration: 3
      reason: NotDeleting
      status: "False"
      type: Deleting
    deprecated:
      v1beta1:
        conditions:
        - lastTransitionTime: "2026-12-31T12:15:03Z"
          status: "True"
          type: Ready
        - lastTransitionTime: "2026-12-31T12:15:07Z"
          status: "True"
          type: BootstrapReady
        - lastTransitionTime: "2026-12-31T12:15:10Z"
          reason: MachineOn
          status: "True"
          type: InfrastructureReady
        - lastTransitionTime: "2026-12-31T12:15:34Z"
          status: "True"
          type: NodeHealthy
    initialization:
      bootstrapDataSecretCreated: true
      infrastructureProvisioned: true
    lastUpdated: "2026-12-31T12:15:34Z"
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
    nodeRef:
      name: example-mz92g
    observedGeneration: 3
    phase: Running
- apiVersion: cluster.x-k8s.io/v1beta2
  kind: Machine
  metadata:
    creationTimestamp: "2026-12-31T12:13:59Z"
    finalizers:
    - machine.cluster.x-k8s.io
    generation: 3
    labels:
      cluster.x-k8s.io/cluster-name: example
      cluster.x-k8s.io/deployment-name: example-workers
      cluster.x-k8s.io/set-name: example-workers-cb77b
      machine-template-hash: 3871607623-cb77b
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
            k:{"uid":"8f0eeae5-1b32-4eb4-8e65-f544d0bb05ab"}: {}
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
      time: "2026-12-31T12:13:59Z"
    - apiVersion: cluster.x-k8s.io/v1beta2
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:bootstrap:
            f:dataSecretName: {}
          f:providerID: {}
      manager: cluster-api-core
      operation: Update
      time: "2026-12-31T12:14:20Z"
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
      time: "2026-12-31T12:14:26Z"
    name: example-workers-cb77b-8xfmk
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      blockOwnerDeletion: true
      controller: true
      kind: MachineSet
      name: example-workers-cb77b
      uid: 8f0eeae5-1b32-4eb4-8e65-f544d0bb05ab
    resourceVersion: "661"
    uid: a8db1a45-2e3f-4137-b1fb-51a22eafa225
  spec:
    bootstrap:
      configRef:
        apiGroup: bootstrap.cluster.x-k8s.io
        kind: KThreesConfig
        name: example-workers-cb77b-8xfmk
      dataSecretName: example-workers-cb77b-8xfmk
    clusterName: example
    deletion:
      nodeDeletionTimeoutSeconds: 10
    infrastructureRef:
      apiGroup: infrastructure.cluster.x-k8s.io
      kind: SandboxMachine
      name: example-workers-cb77b-8xfmk
    providerID: sandbox:///released/example-workers-cb77b-8xfmk
    version: v1.36.3+k3s1
  status:
    addresses:
    - address: 10.213.0.3
      type: InternalIP
    - address: example-workers-cb77b-8xfmk
      type: Hostname
    conditions:
    - lastTransitionTime: "2026-12-31T12:14:25Z"
      message: ""
      observedGeneration: 3
      reason: Available
      status: "True"
      type: Available
    - lastTransitionTime: "2026-12-31T12:14:25Z"
      message: ""
      observedGeneration: 3
      reason: Ready
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T12:14:00Z"
      message: ""
      observedGeneration: 3
      reason: UpToDate
      status: "True"
      type: UpToDate
    - lastTransitionTime: "2026-12-31T12:14:15Z"
      message: ""
      observedGeneration: 3
      reason: InfoReported
      status: "True"
      type: BootstrapConfigReady
    - lastTransitionTime: "2026-12-31T12:14:17Z"
      message: ""
      observedGeneration: 3
      reason: MachineOn
      status: "True"
      type: InfrastructureReady
    - lastTransitionTime: "2026-12-31T12:14:25Z"
      message: ""
      observedGeneration: 3
      reason: NodeHealthy
      status: "True"
      type: NodeHealthy
    - lastTransitionTime: "2026-12-31T12:14:19Z"
      message: ""
      observedGeneration: 3
      reason: NodeReady
      status: "True"
      type: NodeReady
    - lastTransitionTime: "2026-12-31T12:14:00Z"
      message: ""
      observedGeneration: 3
      reason: NotUpdating
      status: "False"
      type: Updating
    - lastTransitionTime: "2026-12-31T12:13:59Z"
      message: ""
      observedGeneration: 3
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2026-12-31T12:14:00Z"
      message: ""
      observedGeneration: 3
      reason: NotDeleting
      status: "False"
      type: Deleting
    deprecated:
      v1beta1:
        conditions:
        - lastTransitionTime: "2026-12-31T12:14:16Z"
          status: "True"
          type: Ready
        - lastTransitionTime: "2026-12-31T12:14:17Z"
          status: "True"
          type: BootstrapReady
        - lastTransitionTime: "2026-12-31T12:14:20Z"
          reason: MachineOn
          status: "True"
          type: InfrastructureReady
        - lastTransitionTime: "2026-12-31T12:14:25Z"
          status: "True"
          type: NodeHealthy
    initialization:
      bootstrapDataSecretCreated: true
      infrastructureProvisioned: true
    lastUpdated: "2026-12-31T12:14:25Z"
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
    nodeRef:
      name: example-workers-cb77b-8xfmk
    observedGeneration: 3
    phase: Running
- apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
  kind: SandboxMachine
  metadata:
    annotations:
      cluster.x-k8s.io/cloned-from-groupkind: SandboxMachineTemplate.infrastructure.cluster.x-k8s.io
      cluster.x-k8s.io/cloned-from-name: example
    creationTimestamp: "2026-12-31T12:14:26Z"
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
      time: "2026-12-31T12:14:26Z"
    - apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:ownerReferences:
            k:{"uid":"e866f165-3a25-480a-bdbb-765bae2993e7"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2026-12-31T12:14:29Z"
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
      time: "2026-12-31T12:14:30Z"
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
      time: "2026-12-31T12:14:57Z"
    name: example-b468f
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      blockOwnerDeletion: true
      controller: true
      kind: Machine
      name: example-b468f
      uid: e866f165-3a25-480a-bdbb-765bae2993e7
    resourceVersion: "735"
    uid: b3e97eb4-7f43-445e-b272-6ac25ef5cbb6
  spec:
    providerID: sandbox:///released/example-b468f
  status:
    addresses:
    - address: 10.213.0.4
      type: InternalIP
    - address: example-b468f
      type: Hostname
    conditions:
    - lastTransitionTime: "2026-12-31T12:14:30Z"
      message: ""
      observedGeneration: 2
      reason: MachineOn
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T12:14:56Z"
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
    creationTimestamp: "2026-12-31T12:13:56Z"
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
      time: "2026-12-31T12:13:56Z"
    - apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:ownerReferences:
            k:{"uid":"ac7d5129-7775-4311-be50-ab4db704c0eb"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2026-12-31T12:13:58Z"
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
      time: "2026-12-31T12:14:01Z"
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
      time: "2026-12-31T12:14:12Z"
    name: example-ldb9w
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      blockOwnerDeletion: true
      controller: true
      kind: Machine
      name: example-ldb9w
      uid: ac7d5129-7775-4311-be50-ab4db704c0eb
    resourceVersion: "606"
    uid: a583e780-ebe9-4b6b-b049-670eb6e5f500
  spec:
    providerID: sandbox:///released/example-ldb9w
  status:
    addresses:
    - address: 10.213.0.2
      type: InternalIP
    - address: example-ldb9w
      type: Hostname
    conditions:
    - lastTransitionTime: "2026-12-31T12:14:00Z"
      message: ""
      observedGeneration: 2
      reason: MachineOn
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T12:14:12Z"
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
    creationTimestamp: "2026-12-31T12:15:00Z"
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
      time: "2026-12-31T12:15:00Z"
    - apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:ownerReferences:
            k:{"uid":"3d346abd-723c-470d-a4b7-1f9c7ed401d5"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2026-12-31T12:15:02Z"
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
      time: "2026-12-31T12:15:07Z"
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
      time: "2026-12-31T12:15:33Z"
    name: example-mz92g
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      blockOwnerDeletion: true
      controller: true
      kind: Machine
      name: example-mz92g
      uid: 3d346abd-723c-470d-a4b7-1f9c7ed401d5
    resourceVersion: "815"
    uid: c86b9c24-af61-4e28-9d76-79476b2a4a0f
  spec:
    providerID: sandbox:///released/example-mz92g
  status:
    addresses:
    - address: 10.213.0.5
      type: InternalIP
    - address: example-mz92g
      type: Hostname
    conditions:
    - lastTransitionTime: "2026-12-31T12:15:04Z"
      message: ""
      observedGeneration: 2
      reason: MachineOn
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T12:15:33Z"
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
    creationTimestamp: "2026-12-31T12:13:59Z"
    finalizers:
    - sandboxmachine.infrastructure.cluster.x-k8s.io
    generation: 2
    labels:
      cluster.x-k8s.io/cluster-name: example
      cluster.x-k8s.io/deployment-name: example-workers
      cluster.x-k8s.io/set-name: example-workers-cb77b
      machine-template-hash: 3871607623-cb77b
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
            k:{"uid":"a8db1a45-2e3f-4137-b1fb-51a22eafa225"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2026-12-31T12:14:00Z"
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
      time: "2026-12-31T12:14:20Z"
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
      time: "2026-12-31T12:14:22Z"
    name: example-workers-cb77b-8xfmk
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      blockOwnerDeletion: true
      controller: true
      kind: Machine
      name: example-workers-cb77b-8xfmk
      uid: a8db1a45-2e3f-4137-b1fb-51a22eafa225
    resourceVersion: "652"
    uid: 1ecf46b3-ff58-467a-a7c2-bfb80aec6b51
  spec:
    providerID: sandbox:///released/example-workers-cb77b-8xfmk
  status:
    addresses:
    - address: 10.213.0.3
      type: InternalIP
    - address: example-workers-cb77b-8xfmk
      type: Hostname
    conditions:
    - lastTransitionTime: "2026-12-31T12:14:17Z"
      message: ""
      observedGeneration: 2
      reason: MachineOn
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T12:14:22Z"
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
      machine.cluster.x-k8s.io/certificates-expiry: "2027-12-31T12:14:30Z"
    creationTimestamp: "2026-12-31T12:14:27Z"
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
      time: "2026-12-31T12:14:27Z"
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:ownerReferences:
            k:{"uid":"e866f165-3a25-480a-bdbb-765bae2993e7"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2026-12-31T12:14:29Z"
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:machine.cluster.x-k8s.io/certificates-expiry: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-31T12:14:30Z"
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
      time: "2026-12-31T12:14:30Z"
    name: example-b468f
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      blockOwnerDeletion: true
      controller: true
      kind: Machine
      name: example-b468f
      uid: e866f165-3a25-480a-bdbb-765bae2993e7
    resourceVersion: "699"
    uid: 9d4737ac-5caa-449a-90ac-702b1d62a346
  spec:
    agentConfig:
      providerID: '{{ ds.meta_data.provider_id }}'
    serverConfig:
      disableCloudController: true
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T12:14:30Z"
      message: ""
      observedGeneration: 1
      reason: InfoReported
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T12:14:30Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: CertificatesAvailable
    - lastTransitionTime: "2026-12-31T12:14:30Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: DataSecretAvailable
    - lastTransitionTime: "2026-12-31T12:14:30Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: TokenAvailable
    - lastTransitionTime: "2026-12-31T12:14:29Z"
      message: ""
      observedGeneration: 1
      reason: NotPaused
      status: "False"
      type: Paused
    dataSecretName: example-b468f
    initialization:
      dataSecretCreated: true
    observedGeneration: 1
- apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
  kind: KThreesConfig
  metadata:
    annotations:
      bootstrap.cluster.x-k8s.io/k3s-bootstrap-role: init
      bootstrap.cluster.x-k8s.io/k3s-cluster-network: '{"serviceCidr":["10.96.0.0/12"]}'
      machine.cluster.x-k8s.io/certificates-expiry: "2027-12-31T12:13:59Z"
    creationTimestamp: "2026-12-31T12:13:56Z"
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
      time: "2026-12-31T12:13:56Z"
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:ownerReferences:
            k:{"uid":"ac7d5129-7775-4311-be50-ab4db704c0eb"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2026-12-31T12:13:58Z"
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:bootstrap.cluster.x-k8s.io/k3s-bootstrap-role: {}
            f:machine.cluster.x-k8s.io/certificates-expiry: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-31T12:13:59Z"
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
      time: "2026-12-31T12:13:59Z"
    name: example-ldb9w
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      blockOwnerDeletion: true
      controller: true
      kind: Machine
      name: example-ldb9w
      uid: ac7d5129-7775-4311-be50-ab4db704c0eb
    resourceVersion: "559"
    uid: f76a77d9-8fdc-4a97-aaf3-b8d6a1152510
  spec:
    agentConfig:
      providerID: '{{ ds.meta_data.provider_id }}'
    serverConfig:
      disableCloudController: true
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T12:13:59Z"
      message: ""
      observedGeneration: 1
      reason: InfoReported
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T12:13:59Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: CertificatesAvailable
    - lastTransitionTime: "2026-12-31T12:13:59Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: DataSecretAvailable
    - lastTransitionTime: "2026-12-31T12:13:59Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: TokenAvailable
    - lastTransitionTime: "2026-12-31T12:13:58Z"
      message: ""
      observedGeneration: 1
      reason: NotPaused
      status: "False"
      type: Paused
    dataSecretName: example-ldb9w
    initialization:
      dataSecretCreated: true
    observedGeneration: 1
- apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
  kind: KThreesConfig
  metadata:
    annotations:
      bootstrap.cluster.x-k8s.io/k3s-bootstrap-role: join
      bootstrap.cluster.x-k8s.io/k3s-cluster-network: '{"serviceCidr":["10.96.0.0/12"]}'
      machine.cluster.x-k8s.io/certificates-expiry: "2027-12-31T12:15:02Z"
    creationTimestamp: "2026-12-31T12:15:00Z"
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
      time: "2026-12-31T12:15:00Z"
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:machine.cluster.x-k8s.io/certificates-expiry: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-31T12:15:02Z"
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:ownerReferences:
            k:{"uid":"3d346abd-723c-470d-a4b7-1f9c7ed401d5"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2026-12-31T12:15:02Z"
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
      time: "2026-12-31T12:15:03Z"
    name: example-mz92g
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      blockOwnerDeletion: true
      controller: true
      kind: Machine
      name: example-mz92g
      uid: 3d346abd-723c-470d-a4b7-1f9c7ed401d5
    resourceVersion: "774"
    uid: 90a89156-0cef-485e-aac1-7c630fcfdb81
  spec:
    agentConfig:
      providerID: '{{ ds.meta_data.provider_id }}'
    serverConfig:
      disableCloudController: true
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T12:15:02Z"
      message: ""
      observedGeneration: 1
      reason: InfoReported
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T12:15:02Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: CertificatesAvailable
    - lastTransitionTime: "2026-12-31T12:15:02Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: DataSecretAvailable
    - lastTransitionTime: "2026-12-31T12:15:02Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: TokenAvailable
    - lastTransitionTime: "2026-12-31T12:15:02Z"
      message: ""
      observedGeneration: 1
      reason: NotPaused
      status: "False"
      type: Paused
    dataSecretName: example-mz92g
    initialization:
      dataSecretCreated: true
    observedGeneration: 1
- apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
  kind: KThreesConfig
  metadata:
    annotations:
      cluster.x-k8s.io/cloned-from-groupkind: KThreesConfigTemplate.bootstrap.cluster.x-k8s.io
      cluster.x-k8s.io/cloned-from-name: example-workers
      machine.cluster.x-k8s.io/certificates-expiry: "2027-12-31T12:14:15Z"
    creationTimestamp: "2026-12-31T12:13:58Z"
    generation: 1
    labels:
      cluster.x-k8s.io/cluster-name: example
      cluster.x-k8s.io/deployment-name: example-workers
      cluster.x-k8s.io/set-name: example-workers-cb77b
      machine-template-hash: 3871607623-cb77b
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
      time: "2026-12-31T12:13:58Z"
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:ownerReferences:
            k:{"uid":"a8db1a45-2e3f-4137-b1fb-51a22eafa225"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2026-12-31T12:14:00Z"
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:machine.cluster.x-k8s.io/certificates-expiry: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-31T12:14:15Z"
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
      time: "2026-12-31T12:14:15Z"
    name: example-workers-cb77b-8xfmk
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      blockOwnerDeletion: true
      controller: true
      kind: Machine
      name: example-workers-cb77b-8xfmk
      uid: a8db1a45-2e3f-4137-b1fb-51a22eafa225
    resourceVersion: "624"
    uid: 30f34827-c376-45d4-aaaf-28d11331afad
  spec:
    agentConfig:
      providerID: '{{ ds.meta_data.provider_id }}'
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T12:14:15Z"
      message: ""
      observedGeneration: 1
      reason: InfoReported
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-31T12:14:15Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: CertificatesAvailable
    - lastTransitionTime: "2026-12-31T12:14:15Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: DataSecretAvailable
    - lastTransitionTime: "2026-12-31T12:14:15Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: TokenAvailable
    - lastTransitionTime: "2026-12-31T12:14:00Z"
      message: ""
      observedGeneration: 1
      reason: NotPaused
      status: "False"
      type: Paused
    dataSecretName: example-workers-cb77b-8xfmk
    initialization:
      dataSecretCreated: true
    observedGeneration: 1
- apiVersion: v1
  data:
    agent-token: MjQ3MTg3ZTBjOTcwMzM2M2M4MTRkMTgyN2YwOGQ0MGQ=
    format: Y2xvdWQtY29uZmln
    token: MTg0ZDUwYzAzODZkY2RlZjU5MmQ5ZjA3MDU2NzA2MWY=
    value: IyMgdGVtcGxhdGU6IGppbmphCiNjbG91ZC1jb25maWcKd3JpdGVfZmlsZXM6CiAgLSBwYXRoOiAiL2V0Yy9yYW5jaGVyL2szcy9jb25maWcueWFtbCIKICAgIHBlcm1pc3Npb25zOiAiMDYwMCIKICAgIGNvbnRlbnQ6ICJhZ2VudC10b2tlbjogXCIyNDcxODdlMGM5NzAzMzYzYzgxNGQxODI3ZjA4ZDQwZFwiXG5kaXNhYmxlLWNsb3VkLWNvbnRyb2xsZXI6IHRydWVcbmt1YmVsZXQtYXJnOlxuICAtIFwicHJvdmlkZXItaWQ9e3sgKCgoZHMubWV0YV9kYXRhfGRlZmF1bHQoe30pKS5wcm92aWRlcl9pZHxzdHJpbmd8dG9qc29uKVsxOi0xXXx0b2pzb24pWzE6LTFdIH19XCJcbnNlcnZlcjogXCJodHRwczovLzEwLjIxMy4yNTAuMzM6NjQ0M1wiXG5zZXJ2aWNlLWNpZHI6XG4gIC0gXCIxMC45Ni4wLjAvMTJcIlxudGxzLXNhbjpcbiAgLSBcIjEwLjIxMy4yNTAuMzNcIlxudG9rZW46IFwiSzEwZGI1ZjgyNTQyNDhkY2RjMTg4ZWExMGI0MGI5YTk4N2RlZmZkNDg3ZjBiZDZlM2M3M2Y2YmIwYjYwZjFhNWU0Yjo6c2VydmVyOjE4NGQ1MGMwMzg2ZGNkZWY1OTJkOWYwNzA1NjcwNjFmXCJcbiIKICAtIHBhdGg6ICIvZXRjL3N5c3RlbWQvc3lzdGVtL2szcy5zZXJ2aWNlLmQvMTAtbm8tcmVqb2luLmNvbmYiCiAgICBjb250ZW50OiB8CiAgICAgIFtVbml0XQogICAgICBSZXF1aXJlc01vdW50c0Zvcj0vdmFyL2xpYi9yYW5jaGVyL2szcwogICAgICBbU2VydmljZV0KICAgICAgRXhlY1N0YXJ0UHJlPS9iaW4vc2ggLWMgJyEgdGVzdCAtZSAvdmFyL2xpYi9yYW5jaGVyL2szcy9zZXJ2ZXIvZGIvZXRjZC90b21ic3RvbmUnCiAgLSBwYXRoOiAiL2V0Yy9jbHVzdGVyLWFwaS9rM3Mvam9pbi5zaCIKICAgIHBlcm1pc3Npb25zOiAiMDYwMCIKICAgIGNvbnRlbnQ6IHwKICAgICAgIyEvYmluL3NoCiAgICAgICMgU2VsZWN0cyB0aGUgYWRkcmVzcyBhdCB3aGljaCBLM3Mgam9pbnMgd2hlbiBpdCBuZXh0IHN0YXJ0czogam9pbi5zaCBQT0xMCiAgICAgICMgSzNzIGV4aXRzIGlmIGl0IGNhbm5vdCBqb2luLCBhbmQgaXMgcmVzdGFydGVkLiBFYWNoIGFkZHJlc3MgaXMgdXNlZCBmb3IgNiBwb2xscyBvZiBib290c3RyYXAuc2gsIHRoZSBlbmRwb2ludCBmaXJzdCBhbmQgbGFzdC4KICAgICAgcG9sbD0kMQogICAgICBmaWxlPS9ldGMvcmFuY2hlci9rM3MvY29uZmlnLnlhbWwuZC84MC1wZWVyLnlhbWwKICAgICAgc2V0IC0tICcnICdodHRwczovLzEwLjIxMy4wLjI6NjQ0MycKICAgICAgWyAiJHBvbGwiIC1nZSAyOTAgXSB8fCBzaGlmdCAkKChwb2xsIC8gNiAlICQjKSkKICAgICAgWyAtbiAiJDEiIF0gfHwgZXhlYyBybSAtZiAiJGZpbGUiCiAgICAgIG1rZGlyIC1wICIke2ZpbGUlLyp9IiAmJiBwcmludGYgJ3NlcnZlcjogIiVzIlxuJyAiJDEiID4iJGZpbGUubmV3IiAmJiBtdiAiJGZpbGUubmV3IiAiJGZpbGUiCiAgLSBwYXRoOiAiL2V0Yy9jbHVzdGVyLWFwaS9rM3MvYm9vdHN0cmFwLnNoIgogICAgcGVybWlzc2lvbnM6ICIwNjAwIgogICAgZW5jb2Rpbmc6IGd6K2I2NAogICAgY29udGVudDogIkg0c0lBQUFBQUFBQy81UlplM1BidHJML241OWlnOUFQcWFFb1dUZTN0OHJJdVQ1TjJxTW1kVEoyMm5TT2syaGdFaEpSVXdBRGdIWlV4OS85REI0a1FacTJrMzg4SnJEWVhlemp0N3ZRNDBmeE9XV3h6SUp6enRWUzhKek13NG45dUNSQ1VzN200WUg5VHJIQzgzRHFQcWlZaDlmam5YaDRZeGNrWVlveWtzOWpVYkk0eVV1cGlJaHdRV085TFpYQVJTVExKQ0ZTamhLK0tYS2lpRDJKMTVpeWVYeUpSWnpUOHpqSmVabkdNaEcwVURJdWlJZzBWWHd4bFZITnFSSXBMbWxDNWhkVEdad0JDdXNySUppRDNpUUNQc0xYcjlDbGp2Q2FNT1dZS0t6SVhKU01VYmEyUzBwUUl1ZVRzZjNLNllhcXVTTTJXaTFMa2M4enBRbzVpK00xVWFPTHFSeFI3cE8wNldXNWNRc0pYcTVvVHR6WGhrcEoyWHB1UGxhWTVzRVpQSUtJVkhkSnFZZ0p1NlNDc3cxaEN0bmJqTzdhTmthNFhoeWZ2anQ2L1hyNWFucTZQSDIxZUx0ODhlYjk4ZXMzUnk5bTBRMkNSM05Rb2lTZVhkeHRnN2RINy80OUQvWGZXVnhLRWVjOHdibU9qbG5NQzZYL0NSNUJ3amNiekZLSUxrSFJEZUdsZ3NNNEpaY3hLL084Wm1sTmhpcUtuOFpqNU95QnQvc0R1QTVJa25GQUxaZk9JQnlpd0FXVHRvVWg5RnlrMTBoYTh3SDB5OUhpOWNzWDVod2M3aDRFNUF0Vk1LbFlFSmEyT1pSeUhqNFBFaXdKaEExYm9DeHd6aC9BYmQ2RXBTUUZna1crZlFKWFZHVmdXWGtzU21uRXc3Tm5nVlZ4b1A4ZERrQVFWUXFtUDRqRVNST2gxYUdJRVJoYlI5U3FhMHRBcFQrOC9Hdnh6bDZBWHpGem16T0kvZ0VVSHJoUVNESit4U0NLN0JJS0o2ajJnZFlGa01vSTZJQ0RjQUlKWm5zS3pnbXM2U1Zob0RpRUI2amlPSzA1Ym5ocU9VNi9rV09HTHdubzVRMVBDWVRUMm91NEtDb3ZuTm1vcnZSMnBoa0htNHVVQ29nS0hiZ1REU1l4Z3QxZFNMQ3kxSWVIUm9YZFhSQWJ1OUxXaG5HVlViYldtdWliNFZTN1MzSHd0S3pWU1RLU1hDeUZkcWtnVnEwVkY0NmJwcVVNWXFLU1dHQ1daRVJveUlrVHpsWjBQZHJpVGU2bEhZcUhyNmJ5WjVzTU1oNCtnNVFIajJBdFNBSFJaeXJoNThYeTk4WHA2ZUw0MStWdmkrUGZqcFovSHAzRUZRTXRURjhrQ0gwVThIY2h3eEl3QS9LbEVFUnFGQWF1MFl3eXFUQkxDR2dzQnBWaEJTcWpFalk0eVNnamtISWlLNWZNSU53UHJFYVljdGpyVmVuc0tQb1BqdjRaUno4dFB3NzNPZ3BDUm5BS0VZTkpNRUJCeWhtcFRlbHUzbTlFRDU3Q0NYTFdPZk53emZLMzhjWjEyU2hKaSs4OG5NVGhkVTM2K1BFd3Z2RVMzK1dyeTBGM0JnVjBCV2NkOEpRWkZpUWR5UXpCeDJjNktGZ3c2dDhQYWtWV05CQWJpRll0bFAxU2NLRWtDdlp0aHM3Z2o5T1RTY1BMWEtnTE5TV1RSTUhpbDlPZzNHQjVBZU1mZnd3c0kzajcva1gxYjFUQVlaOGtBd2srWUFTRHJvQ3oxajVFNUhPRkoxNkd0SXprOE94T0lBdTZCcXpVOFdCcTNEWmhyWENTQWdyZnZuOWhValJKSVc1RlRNcXZXTTZ4VFR1NjhndEpVb3JjcXlMT1QyWTFrcWVyMXhCRkNXZU1KQ3FxS3Nya0tVVFJCbjh4Q3pBNUdOZllXaGRvRkpCY2tzQ0ZrYWxJc3gvcTh3ZmpHN2hhRXdYUlo0Z1VUQ0I2QTFFZmt4V3RheEpSU2VhRHNFZmJoYlhXbFZ2K05SbWM1eVlrZDNkMXdFcTRZOXV3dlBiaVhvT2FJd0FyRjNBZEk3WE9EYzVYQ3BEVUZraW5ucTR6UGlSV2Q1SVc3dnZFQ2dKVUF1Tjk0aWUzbUo5cHpHamJVcGFiWGh2cHppamNseGsrZVBxL3N0d1lEUWEyajZuMmQzWmdlS003dXJzNFBtQ2ljR0xRVk8rWTYyb3hIZTVQZ1BHT0lRMzdmcU01L2sxM1lTSkRlN094YVhNQncyNFc5Ym40Um9kQTRQZHJmNzQ4T1YyOE9aNkhmZ01PdHpxNjAzZEhKKy9tcG84TG0vQUdtWDJyV0w5WGJwZEhKOVBGeElQdHBOOU50ajI3NHFVRzhuM3pjVEdWRUVXTzkrQjJSMUhIbHlia3JGM1VUSmx6QlY2VUROa2Vya0plTFFhUWJ1T0d1cUdFeW1odEU2SmgxWlYxV3BrK2dkVFUwQmFER1dqNzRtMkZsMFlzcW5zN1o4S0xxYTJJSGJQOWEzRzhmTEU0bWYwUTlxekdOeGRUcVQzeS83VW5NaXlYY2lzVjJWaTQ5TERTTGlmS0I4enFtRlJZcUFwZnU0d2NxamJuRFRWRUVlUFJlYzVOeFBwamtvUFAyL05JeVRSMUExQW02UHAycTFXc01JTGRRQ1NSWTkyVlpGWHhrSmJLWlZsODgwV29qSENpNkNXQktQcGNVcUp1OGE5ajA3VkRMejhMQ1h1ZjBQUDkvR3ZPMXdQMGZBWkQ5UHpzRTRLUGUvZTJnTU5Xbksrb2MzdDVUaXpSdkxsemJBZlFPQkVralhHNm9XelUwTmx6QlZiWlBCWUVwOXQvYlBmU21XSE5tRnAzTHZmSU1vU3gzc3YxT05xUlUwb2kvRXcwK3lxSEtHb29LOUhOQ2dKY3FneXVNbzQzRkNJT2UzOUx6b3pPMXlQYkw0dzA1d1ZiY2ZNUHd4dHlzd2NIVFdRT1BOTjdOOFlGalM4bk1lTXBrVldmcHhrOHRrNmQ2WTNaVFdQZTcxRFpsUFJJNEt0cVUwdEUvb3g2Y0xoYno0Z3k0MWZMbks4ZmlMVy9lU2tZenExOHhxTUNyNG5RTlc0NmhxanNUeHlsRWNhU0lQdTB3ZGR4aTNDVTg3WHJMMnpuV3RkTTkwalE5S3l1Vlh6LzY4dDNKei9QdlhUVExZeElrSnVuRTd4TWlGQjBSUk05TUhlWUhhTFFNakJDcmNpMExoam1FVVlQWUkzVVFsQ21WckJYdnhGOVlPUUxTWFRHNzhnUFRFOExZMmdDdG9PNGZ2WlhEWkFSWWdjOE0yYitPSzRiTjdzVnlDMUxhc2U3UjZTbEtKbHNxbTBwY3QweUVET1o3TW40azAyMEdhQVArNlBoaHdFSzR3K1R1Tmp6WWVtbmNmUTNwOHprTUJyRUJXWHJabXhSWXF1bmxna2N3QlQrQjU2YWNlVTdXdFRWUlUrSDJtNVE2MnMrMkpqMjlxVW02a3g5amp3SHQzaXVxR20zL2V5RHI5VkFDZ1ZuNnlyb0MwRUtMRWhqMFBaYzNBUDVna2pGQldrd3Y1c25uWUtPUVRKY3lJdzNaZHR5U0lHemZLdnJMYTZMcloxRkxCL1VJMXdIcit4NytiSWJOcEM3aDFJcThYbXUrOTRxbUd0dmw0d3E3VzZES3RWVG9KdmYrKzdWRkJySDFIaWp4aGZORHZsV3QxUFByTlgwMStvMG1VZnVERS80YUFlRDFwMjhncEtlNndxVnhocHVIZkgxTFk2Q3JFcHA3bC83eHMrbVozRGo3TkpXdERvV2RMb2tkMWEzWHhKd2JrcldFOURKMFdxY3JuaVpwM0JPMXBRQlpsdzNkc0FySDFNbDRZSnM1UXhTWGFYc2s5SHY5aVJxY3Q2OUxFQWhpUGZFVWx2TlZHZTVsWW5LUjZrMm5QWmhRdVZJVjREYTI1WkF6OWIzMDk5KzJyb2dncEc4ZmtoUitPSUJtU2k0cTJ4cjd2WDdWclR4MGM3M1o4N1gwdHpmSHl1YkVxQzVmR2NqZmpkd3dkZXZnWVdYcWhrMzlkQkRpcjFQdng3L0FlODF6VjdIUE5VRWtlQmZhRTZBRVpKS0krQUpYR1UweWU1N2lxcG1NcXBRejdSUlBidHY1NU9nWklybTRBOWE3dm5JV1VhSkxZSW9WODAzcmZIQlUvYlZWSFlLVXFLRDAwM0dqak5KTlJMVWZBRXJSVGFGa3NpYktOMmFSOFZYNElrRzFVekZ0NFhhRjJFVGxjRElGMlhTZ1VwVGI1NkNmVGx1YmgvdTc5ZFNmb0RKWUJESW5KQUNKazh0cXZUSHdlbkwxNHZqUC81YW5yejkvZllUZit2SjNzRnd3bGtuSnJ3TkZPNTdKNzUva2htWWZsc3JVRFUyWFhBMjdiNlB6WDVac2gxQUc1V3FBelZJMk5tbDc1MnJHakY4WjlmSGF6dVBXMUdtcHcwWFkxMVZEU3JmTWVyVWUzVms5QVRwZER4dVAxSzRqdFA0L1Q3Z3VQTm1LVFgzU3ZpR1FGa1lhTFhCdEtHc1ZFUSswNVBxbWhNNzFvb3RaV3MvbkwrUFdTYyt4K1p4eDQvU0hUZ1lEd2IrVHhtTnFDdE1GV1ZyMEtXM0xWYnhTaVI2T1Bpbk52YnZ1Z0tWaHMydEoxdS9hZWtmVU84YjlFWnAvSC9qcUNCRW1NOXZLTm91bG12QXY1Kzc2WUdMdTlrOW9Kdk9XUzlDSHFEMldiY3k0MHBRcFFqcnE3NWNLci84K3IvVHRIN3V0U1BEN2k2WUVjVDl3RnRuYjBXRjdnaHB1OXV2VTFNQ1dFSzZQdytiQWxwdFJqVHRPc2hOR3ZlTU1tY0c2YkNDSFRrd21JbDJxakp5M1pUdEhYbjdianU2ZmRMeno0ZkFTYXNVUVJYUDd2b0EzV0c0VzNacWowclZqeEZpVlo5UHFaZzl2MEh4c050amN1Yi9CRUhtbmF6cHZIQUI5cXFWZlFmOGJ3QUFBUC8vbld4VnJnd2dBQUE9IgpydW5jbWQ6CiAgLSAic2ggL2V0Yy9jbHVzdGVyLWFwaS9rM3MvYm9vdHN0cmFwLnNoIHNlcnZlciB2MS4zNi4zK2szczEgL3Zhci9saWIvcmFuY2hlci9rM3MiCg==
  kind: Secret
  metadata:
    creationTimestamp: "2026-12-31T12:14:29Z"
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
            k:{"uid":"9d4737ac-5caa-449a-90ac-702b1d62a346"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-31T12:14:29Z"
    name: example-b468f
    namespace: released
    ownerReferences:
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesConfig
      name: example-b468f
      uid: 9d4737ac-5caa-449a-90ac-702b1d62a346
    resourceVersion: "691"
    uid: 9f720da9-07e3-4de0-8474-834be6186b59
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJwakNDQVV1Z0F3SUJBZ0lRTlZUdCtwWTU4aUUvK3hqL3ExcnpFakFLQmdncWhrak9QUVFEQWpBaE1SOHcKSFFZRFZRUUREQlpyTTNNdGNtOXZkQzFqWVVBeE56azROekU1TWpNMU1CNFhEVEkyTVRJek1URXlNRGcxTlZvWApEVE0yTVRJeU9ERXlNVE0xTlZvd0l6RWhNQjhHQTFVRUF3d1lhek56TFhObGNuWmxjaTFqWVVBeE56azROekU1Ck1qTTFNRmt3RXdZSEtvWkl6ajBDQVFZSUtvWkl6ajBEQVFjRFFnQUVPdGZyeUJ2OGJha1ZEeXBsejBuU1d6Qk8KY1hHVnhvQXZ1cnlMSHFjS3hXcEppR0tkVGpKRld1blI1bW5RWldPbFZNUHhrZVR3bllIQ005VmR1R0gxc2FOagpNR0V3RGdZRFZSMFBBUUgvQkFRREFnR0dNQThHQTFVZEV3RUIvd1FGTUFNQkFmOHdIUVlEVlIwT0JCWUVGQk1CCnVnVGtYRWNMODdzZm8rcWhWS0VPcWZEY01COEdBMVVkSXdRWU1CYUFGR1lRSjFvQ0FveERveFFHWHdwdFVVdjYKYkFya01Bb0dDQ3FHU000OUJBTUNBMGtBTUVZQ0lRRHhEczgxaGN2cXJmcHpobWVOZ3lMdUlPQUl1dVJMaTRVOQpGZHZJK3BxZjZnSWhBSmZYbE5mMUprTEN4cUIrUXp5WUpZVkpuczZBOUlrMEZnMzRPei9jVndTaAotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCi0tLS0tQkVHSU4gQ0VSVElGSUNBVEUtLS0tLQpNSUlCaERDQ0FTcWdBd0lCQWdJUVBPZnR5bFQ5a1NXZ1oyRWlvbVBvYXpBS0JnZ3Foa2pPUFFRREFqQWhNUjh3CkhRWURWUVFEREJack0zTXRjbTl2ZEMxallVQXhOems0TnpFNU1qTTFNQ0FYRFRJMk1USXpNVEV5TURnMU5Wb1kKRHpJd05UWXhNakl6TVRJeE16VTFXakFoTVI4d0hRWURWUVFEREJack0zTXRjbTl2ZEMxallVQXhOems0TnpFNQpNak0xTUZrd0V3WUhLb1pJemowQ0FRWUlLb1pJemowREFRY0RRZ0FFc2c4UndoUDdERm5TTTJ4Sjl5WFZXK3E3Ckc5b0pISzlvcmxoWWFRUkRxUk1PZi9oMWVIdllYejFlTVNwRWpNelRONm5FODNRNitQZUUvRm1CNDR5TXNxTkMKTUVBd0RnWURWUjBQQVFIL0JBUURBZ0dHTUE4R0ExVWRFd0VCL3dRRk1BTUJBZjh3SFFZRFZSME9CQllFRkdZUQpKMW9DQW94RG94UUdYd3B0VVV2NmJBcmtNQW9HQ0NxR1NNNDlCQU1DQTBnQU1FVUNJUURqZWNZYXdnWHdMUlRaCjdRaUUraFVRWlF5dWtoVGl6WUlSTkNMUjEvY3RMUUlnYzhzQ0FzdkFPTDl5KzZTMkU5TlR0Rjl4U3NydFFQbzYKdkNqRmpIWDRQNlU9Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUNBQ3FxYk5QQjJ4Szk3bVZoay9kNWowdEVvUy9NSlpDcHVUeXRnMUE3M2FvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFT3RmcnlCdjhiYWtWRHlwbHowblNXekJPY1hHVnhvQXZ1cnlMSHFjS3hXcEppR0tkVGpKRgpXdW5SNW1uUVpXT2xWTVB4a2VUd25ZSENNOVZkdUdIMXNRPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2026-12-31T12:13:56Z"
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
            k:{"uid":"1c213f61-4e33-4bf2-bd59-499f771022d5"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-31T12:13:56Z"
    name: example-ca
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 1c213f61-4e33-4bf2-bd59-499f771022d5
    resourceVersion: "494"
    uid: a67cc34c-ecbe-40de-872b-dc1ede96735c
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJwakNDQVV5Z0F3SUJBZ0lRSlNobDgzMXUyaytGZkFaTjdUekhsekFLQmdncWhrak9QUVFEQWpBaU1TQXcKSGdZRFZRUUREQmRyTTNNdGNtOXZkQzFqWTJGQU1UYzVPRGN4T1RJek5UQWVGdzB5TmpFeU16RXhNakE0TlRWYQpGdzB6TmpFeU1qZ3hNakV6TlRWYU1DTXhJVEFmQmdOVkJBTU1HR3N6Y3kxamJHbGxiblF0WTJGQU1UYzVPRGN4Ck9USXpOVEJaTUJNR0J5cUdTTTQ5QWdFR0NDcUdTTTQ5QXdFSEEwSUFCRitKc29NM09LL0ZVR1hQM0lUV0hFT28KK25sRnhzbmtDRk5zbWJGQlYyYUdkMEpOczIweTEvbEIzMkM1SW9JWlpTQVNkejhuc1hiOFZqR2hwbW9IT0d5agpZekJoTUE0R0ExVWREd0VCL3dRRUF3SUJoakFQQmdOVkhSTUJBZjhFQlRBREFRSC9NQjBHQTFVZERnUVdCQlIzCjFuaXQreGlmeWkxT1YyMTFKTTFvY09ETkdEQWZCZ05WSFNNRUdEQVdnQlR3eUxweFZlR3dlMDRObWtrdWVmbEcKSWVSd3N6QUtCZ2dxaGtqT1BRUURBZ05JQURCRkFpQU1jZkNxcklYa2tSWkQxdW5jd3VzMFZBQU5JVDc1WGF6YQpEaVZOWmhDcTZnSWhBS0ZDbEo2UXRzVzRXQVEwMkt2VHNseUZZak5wVmVDNDA0bndwN3FUSzVSaQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCi0tLS0tQkVHSU4gQ0VSVElGSUNBVEUtLS0tLQpNSUlCaFRDQ0FTeWdBd0lCQWdJUVpPdmR0ZzVzZm9HdktzdWhPME5kYkRBS0JnZ3Foa2pPUFFRREFqQWlNU0F3CkhnWURWUVFEREJkck0zTXRjbTl2ZEMxalkyRkFNVGM1T0RjeE9USXpOVEFnRncweU5qRXlNekV4TWpBNE5UVmEKR0E4eU1EVTJNVEl5TXpFeU1UTTFOVm93SWpFZ01CNEdBMVVFQXd3WGF6TnpMWEp2YjNRdFkyTmhRREUzT1RnMwpNVGt5TXpVd1dUQVRCZ2NxaGtqT1BRSUJCZ2dxaGtqT1BRTUJCd05DQUFUcnVHY2tUM0FJVWRMNTY2WlVDUTlMClZaWHVMSXNIenZBc0xDL09nSXJCVEx5TFJqbm5MNkZwcXFRSmJPdEtWVEQxbFlnblJPM3RJNnVPVjFsQ09CQUcKbzBJd1FEQU9CZ05WSFE4QkFmOEVCQU1DQVlZd0R3WURWUjBUQVFIL0JBVXdBd0VCL3pBZEJnTlZIUTRFRmdRVQo4TWk2Y1ZYaHNIdE9EWnBKTG5uNVJpSGtjTE13Q2dZSUtvWkl6ajBFQXdJRFJ3QXdSQUlnZHU1RE1Mekttdko3CkhIYTJhWmNkTWZpZnltVDZKNWpyU0tManNaTzMzd01DSUd0TVU5Y0tPOW9jRWFOT1hYWEE2a1ZUdDlIU1FubDEKL1luczU3UTQxZXliCi0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUhqYlVXQXFxZlVyWDNKNVprc0VUQ3ltWXZmb20vSndYYUJ4SFlpSmVMN01vQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFWDRteWd6YzRyOFZRWmMvY2hOWWNRNmo2ZVVYR3llUUlVMnlac1VGWFpvWjNRazJ6YlRMWAorVUhmWUxraWdobGxJQkozUHlleGR2eFdNYUdtYWdjNGJBPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2026-12-31T12:13:56Z"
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
            k:{"uid":"1c213f61-4e33-4bf2-bd59-499f771022d5"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-31T12:13:56Z"
    name: example-cca
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 1c213f61-4e33-4bf2-bd59-499f771022d5
    resourceVersion: "495"
    uid: 712a612a-e6a8-4ffb-a6c3-ceb1a2c94aa8
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJxVENDQVU2Z0F3SUJBZ0lRTUcyWVF1NENCd2JIZDZCaUlYTGZpREFLQmdncWhrak9QUVFEQWpBak1TRXcKSHdZRFZRUUREQmhyTTNNdGNtOXZkQzFsZEdOa1FERTNPVGczTVRreU16VXdIaGNOTWpZeE1qTXhNVEl3T0RVMQpXaGNOTXpZeE1qSTRNVEl4TXpVMVdqQWtNU0l3SUFZRFZRUUREQmxsZEdOa0xYTmxjblpsY2kxallVQXhOems0Ck56RTVNak0xTUZrd0V3WUhLb1pJemowQ0FRWUlLb1pJemowREFRY0RRZ0FFS1VPcmZ3SnNzbjdHT3AySE01bUMKM0d3M0ZQdlJMUThtaGhhamNlSllWYWpnd2JuWk9CSXR6eXNPcWJ4VE9zTE1lR05QR3BNNnZySU1VNTFaRW4vZQozYU5qTUdFd0RnWURWUjBQQVFIL0JBUURBZ0dHTUE4R0ExVWRFd0VCL3dRRk1BTUJBZjh3SFFZRFZSME9CQllFCkZDVVlnczJTcmVvYm5IUkVOZ295b1l1Q1RXaXdNQjhHQTFVZEl3UVlNQmFBRk1MNWpFZnZRZjRreFQ5MTFpaFQKeUs1RndjNjZNQW9HQ0NxR1NNNDlCQU1DQTBrQU1FWUNJUURZQzBKWUhhVGk0a1g0VlRQYWc3bi93RmNnVmRyMgp5bWFVN2V0VU5EOEk2Z0loQUoxWkRqdi9VRi9DRk9YTDVnaXMxeUpBeEtTeG5ENXowY2FIQzB6d1ZrMngKLS0tLS1FTkQgQ0VSVElGSUNBVEUtLS0tLQotLS0tLUJFR0lOIENFUlRJRklDQVRFLS0tLS0KTUlJQmlEQ0NBUzZnQXdJQkFnSVFadFNPcWt0VCt2dytpSXpnZEtkZmJqQUtCZ2dxaGtqT1BRUURBakFqTVNFdwpId1lEVlFRRERCaHJNM010Y205dmRDMWxkR05rUURFM09UZzNNVGt5TXpVd0lCY05Nall4TWpNeE1USXdPRFUxCldoZ1BNakExTmpFeU1qTXhNakV6TlRWYU1DTXhJVEFmQmdOVkJBTU1HR3N6Y3kxeWIyOTBMV1YwWTJSQU1UYzUKT0RjeE9USXpOVEJaTUJNR0J5cUdTTTQ5QWdFR0NDcUdTTTQ5QXdFSEEwSUFCRS9zbVJDNys1a29NTWVId2tzNwpQRjZTcC9oVkJZZGd1OHgwejh1Umw2a2I2eFZ6VW1mMXpzQXRjYmVYaDRlWGNvVXhTTFpvNGx1akRLaFZXamt3CjlMQ2pRakJBTUE0R0ExVWREd0VCL3dRRUF3SUJoakFQQmdOVkhSTUJBZjhFQlRBREFRSC9NQjBHQTFVZERnUVcKQkJUQytZeEg3MEgrSk1VL2RkWW9VOGl1UmNIT3VqQUtCZ2dxaGtqT1BRUURBZ05JQURCRkFpRUF1U1Nhb0VyZgpzaWdQVldEZ2pYR29tR0kwT3BWK2Z3ZmFXcXVSM29iQlh3UUNJRThreW1WZGk2S3hxcFdVcytGdG5ObWl4MUVYClRxYXhaeWNoQ3ZqeUlxbVgKLS0tLS1FTkQgQ0VSVElGSUNBVEUtLS0tLQo=
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUt0RmdQcHhIRVJ4R1E4WFJBWlhabzRnMjQ2cVlaamRudWIrS0hCQU9NMDJvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFS1VPcmZ3SnNzbjdHT3AySE01bUMzR3czRlB2UkxROG1oaGFqY2VKWVZhamd3Ym5aT0JJdAp6eXNPcWJ4VE9zTE1lR05QR3BNNnZySU1VNTFaRW4vZTNRPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2026-12-31T12:13:56Z"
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
            k:{"uid":"1c213f61-4e33-4bf2-bd59-499f771022d5"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-31T12:13:56Z"
    name: example-etcd
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 1c213f61-4e33-4bf2-bd59-499f771022d5
    resourceVersion: "496"
    uid: 396eb963-5a70-4a65-adec-36cc39931444
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJxekNDQVZHZ0F3SUJBZ0lRQWVHQVpGT0laZnlscTBYVzRNaG93akFLQmdncWhrak9QUVFEQWpBb01TWXcKSkFZRFZRUUREQjFyTTNNdGNtOXZkQzFsZEdOa0xYQmxaWEpBTVRjNU9EY3hPVEl6TlRBZUZ3MHlOakV5TXpFeApNakE0TlRWYUZ3MHpOakV5TWpneE1qRXpOVFZhTUNJeElEQWVCZ05WQkFNTUYyVjBZMlF0Y0dWbGNpMWpZVUF4Ck56azROekU1TWpNMU1Ga3dFd1lIS29aSXpqMENBUVlJS29aSXpqMERBUWNEUWdBRTVYWXl3RWNDWDdnZit6RnkKNDc5ZmxzaFl5VUlONFRueDJzUGRxeUtQeTJKTnp1M1ZOakxBNjF2bjRMT1kzc1VrQ1ROdjJHRktoRkNFSU9DeQp0REpsT0tOak1HRXdEZ1lEVlIwUEFRSC9CQVFEQWdHR01BOEdBMVVkRXdFQi93UUZNQU1CQWY4d0hRWURWUjBPCkJCWUVGSVFHWWczNWd0YUNXNnlPSE9hdTRteW5DV0dWTUI4R0ExVWRJd1FZTUJhQUZDRWdnUHlWSDFUK1E0Rk4KNDJkclNKZ1k5ckNsTUFvR0NDcUdTTTQ5QkFNQ0EwZ0FNRVVDSVFDb3liT2xPZ2FxVGowWkJ1V3NjUTBVWXcyUwpEZ2JiMSs4WEVIUnpwVlliNWdJZ1pCbnMvM0Z3N1FIRW5qbW1aVGZtSmhnWWpDaDRNWFFUdjZzbkE3MkhtLzA9Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0KLS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJrakNDQVRpZ0F3SUJBZ0lRUW9aZllyRmJ1UzVYNDB5Q2RjclNsekFLQmdncWhrak9QUVFEQWpBb01TWXcKSkFZRFZRUUREQjFyTTNNdGNtOXZkQzFsZEdOa0xYQmxaWEpBTVRjNU9EY3hPVEl6TlRBZ0Z3MHlOakV5TXpFeApNakE0TlRWYUdBOHlNRFUyTVRJeU16RXlNVE0xTlZvd0tERW1NQ1FHQTFVRUF3d2Rhek56TFhKdmIzUXRaWFJqClpDMXdaV1Z5UURFM09UZzNNVGt5TXpVd1dUQVRCZ2NxaGtqT1BRSUJCZ2dxaGtqT1BRTUJCd05DQUFRZEZBN1YKbUI3aHpkUVBkZ1BFTUFxRnE2QWdnaERwS3VNWUp4RHZ0WDAwckNrSHNJZzdINW9hRS94bWx3L0VQbjJkb1lJQwpPakRPblpWb29SQzU2YmI4bzBJd1FEQU9CZ05WSFE4QkFmOEVCQU1DQVlZd0R3WURWUjBUQVFIL0JBVXdBd0VCCi96QWRCZ05WSFE0RUZnUVVJU0NBL0pVZlZQNURnVTNqWjJ0SW1CajJzS1V3Q2dZSUtvWkl6ajBFQXdJRFNBQXcKUlFJaEFMU0pnZmhrdXk4aWNPbWpuVDdZcU1XcnBLck9FdlFLYUZ0ZHFObVBsdnVmQWlBcndSOS9vSWZMU1czNgp0QzE3L3F6ZGhhakFZKys1NUxuUVV4MkdibHNlcUE9PQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCg==
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUxYYXhBY09MNnQ3LzE2MzZhUDF1cGNYY0xMdHVEQ0c1NzFjeUJNRkdtUVJvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFNVhZeXdFY0NYN2dmK3pGeTQ3OWZsc2hZeVVJTjRUbngyc1BkcXlLUHkySk56dTNWTmpMQQo2MXZuNExPWTNzVWtDVE52MkdGS2hGQ0VJT0N5dERKbE9BPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2026-12-31T12:13:56Z"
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
            k:{"uid":"1c213f61-4e33-4bf2-bd59-499f771022d5"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-31T12:13:56Z"
    name: example-etcd-peer
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 1c213f61-4e33-4bf2-bd59-499f771022d5
    resourceVersion: "497"
    uid: 5aaf4b95-6dd4-4af9-849a-cdc2441d6d5b
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    initialization: eyJ0aW1lIjoiMjAyNi0xMi0zMVQxMjoxMzo1NloiLCJmaXJzdFRpbWUiOiIyMDI2LTEyLTMxVDEyOjEzOjUwWiIsIm1hY2hpbmUiOiJleGFtcGxlLWxkYjl3Iiwic2VydmVkIjp0cnVlLCJjbHVzdGVyVUlEIjoiNjFjZDI3NWEtYWRhOC00NzRlLTllNzgtYTRhMTYyOWU5NWVmIiwibmV0d29yayI6eyJzZXJ2aWNlQ2lkciI6WyIxMC45Ni4wLjAvMTIiXX0sImNlcnRpZmljYXRlcyI6eyJjYSI6Ijg0YmU0Nzc4ZDRjOTczNDZiZTQ2ZThmNmFiYTA4MjRiZTVhZTlkY2IzODk3MTllYjYyOWY4OGNmZjkyMDFkM2YiLCJjYS1oYXNoIjoiZGI1ZjgyNTQyNDhkY2RjMTg4ZWExMGI0MGI5YTk4N2RlZmZkNDg3ZjBiZDZlM2M3M2Y2YmIwYjYwZjFhNWU0YiIsImNjYSI6IjkyYzZiMGQ0MTE3OWYzMjkwMGM5MGQxYTk3YWJmZTk1NGFiOTk5YmY0NGIxZjkzNmFiYjJhNjJiNTFmNWQzYjMiLCJldGNkIjoiNWFiMTk0MWRjYmYzNGVmOGJlMjlhOGExOGNkNDE4MGU0NzZiMzMyYWJlMzI3YmVmNzNlMDU1ZjdlMjBjYjdlNCIsImV0Y2QtcGVlciI6IjU4ODE0ZWExYjIyNzgzOTNlNTk5NDVmZTUwZjczM2JiZTU1MjMxZTc2NWRhZGMzN2Q5NTc1NzQzYjVjMDYwYTMiLCJwcm94eSI6IjliYmVjODVjZDYyZGI2ZDcyMGJkZjgzZWIzY2Y0MzVhZWU4NWU2ZTM5NWE1ZTM4YjEyNWQzNjk5ZTE3ZDEyM2MiLCJyb290IjoiMzNlZGY2Y2VjYTNhMGRiMjdmOWIzNWY0ODc3Y2RmZTRiOTIxYzcyNGYzZWY5ZWQxNWRjNjAwZmM3NjE2YzM3ZSIsInNhIjoiMDIxOGFhNzhjMWE5MDNhNWM2YmQ4YjQyYmE3ZWQxNTMzNzQyMmVkZjg2MDI2ZGI3YjlkOGNhYjYxZTlkMzE0OSJ9fQ==
    revision: MTc5ODcxOTI1NA==
  kind: Secret
  metadata:
    creationTimestamp: "2026-12-31T12:13:57Z"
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
            k:{"uid":"1c213f61-4e33-4bf2-bd59-499f771022d5"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-31T12:14:14Z"
    name: example-k3s-records
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 1c213f61-4e33-4bf2-bd59-499f771022d5
    resourceVersion: "611"
    uid: baec7ec0-4f5b-4753-b4ba-a841fa82aaa4
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    value: YXBpVmVyc2lvbjogdjEKY2x1c3RlcnM6Ci0gY2x1c3RlcjoKICAgIGNlcnRpZmljYXRlLWF1dGhvcml0eS1kYXRhOiBMUzB0TFMxQ1JVZEpUaUJEUlZKVVNVWkpRMEZVUlMwdExTMHRDazFKU1VKd2FrTkRRVlYxWjBGM1NVSkJaMGxSVGxaVWRDdHdXVFU0YVVVdkszaHFMM0V4Y25wRmFrRkxRbWRuY1docmFrOVFVVkZFUVdwQmFFMVNPSGNLU0ZGWlJGWlJVVVJFUWxweVRUTk5kR050T1haa1F6RnFXVlZCZUU1NmF6Uk9la1UxVFdwTk1VMUNORmhFVkVreVRWUkplazFVUlhsTlJHY3hUbFp2V0FwRVZFMHlUVlJKZVU5RVJYbE5WRTB4VGxadmQwbDZSV2hOUWpoSFFURlZSVUYzZDFsaGVrNTZURmhPYkdOdVdteGphVEZxV1ZWQmVFNTZhelJPZWtVMUNrMXFUVEZOUm10M1JYZFpTRXR2V2tsNmFqQkRRVkZaU1V0dldrbDZhakJFUVZGalJGRm5RVVZQZEdaeWVVSjJPR0poYTFaRWVYQnNlakJ1VTFkNlFrOEtZMWhIVm5odlFYWjFjbmxNU0hGalMzaFhjRXBwUjB0a1ZHcEtSbGQxYmxJMWJXNVJXbGRQYkZaTlVIaHJaVlIzYmxsSVEwMDVWbVIxUjBneGMyRk9hZ3BOUjBWM1JHZFpSRlpTTUZCQlVVZ3ZRa0ZSUkVGblIwZE5RVGhIUVRGVlpFVjNSVUl2ZDFGR1RVRk5Ra0ZtT0hkSVVWbEVWbEl3VDBKQ1dVVkdRazFDQ25WblZHdFlSV05NT0RkelptOHJjV2hXUzBWUGNXWkVZMDFDT0VkQk1WVmtTWGRSV1UxQ1lVRkdSMWxSU2pGdlEwRnZlRVJ2ZUZGSFdIZHdkRlZWZGpZS1lrRnlhMDFCYjBkRFEzRkhVMDAwT1VKQlRVTkJNR3RCVFVWWlEwbFJSSGhFY3pneGFHTjJjWEptY0hwb2JXVk9aM2xNZFVsUFFVbDFkVkpNYVRSVk9RcEdaSFpKSzNCeFpqWm5TV2hCU21aWWJFNW1NVXByVEVONGNVSXJVWHA1V1VwWlZrcHVjelpCT1Vsck1FWm5NelJQZWk5alZuZFRhQW90TFMwdExVVk9SQ0JEUlZKVVNVWkpRMEZVUlMwdExTMHRDaTB0TFMwdFFrVkhTVTRnUTBWU1ZFbEdTVU5CVkVVdExTMHRMUXBOU1VsQ2FFUkRRMEZUY1dkQmQwbENRV2RKVVZCUFpuUjViRlE1YTFOWFoxb3lSV2x2YlZCdllYcEJTMEpuWjNGb2EycFBVRkZSUkVGcVFXaE5VamgzQ2toUldVUldVVkZFUkVKYWNrMHpUWFJqYlRsMlpFTXhhbGxWUVhoT2VtczBUbnBGTlUxcVRURk5RMEZZUkZSSk1rMVVTWHBOVkVWNVRVUm5NVTVXYjFrS1JIcEpkMDVVV1hoTmFrbDZUVlJKZUUxNlZURlhha0ZvVFZJNGQwaFJXVVJXVVZGRVJFSmFjazB6VFhSamJUbDJaRU14YWxsVlFYaE9lbXMwVG5wRk5RcE5hazB4VFVacmQwVjNXVWhMYjFwSmVtb3dRMEZSV1VsTGIxcEplbW93UkVGUlkwUlJaMEZGYzJjNFVuZG9VRGRFUm01VFRUSjRTamw1V0ZaWEszRTNDa2M1YjBwSVN6bHZjbXhvV1dGUlVrUnhVazFQWmk5b01XVklkbGxZZWpGbFRWTndSV3BOZWxST05tNUZPRE5STml0UVpVVXZSbTFDTkRSNVRYTnhUa01LVFVWQmQwUm5XVVJXVWpCUVFWRklMMEpCVVVSQlowZEhUVUU0UjBFeFZXUkZkMFZDTDNkUlJrMUJUVUpCWmpoM1NGRlpSRlpTTUU5Q1FsbEZSa2RaVVFwS01XOURRVzk0Ukc5NFVVZFlkM0IwVlZWMk5tSkJjbXROUVc5SFEwTnhSMU5OTkRsQ1FVMURRVEJuUVUxRlZVTkpVVVJxWldOWllYZG5XSGRNVWxSYUNqZFJhVVVyYUZWUldsRjVkV3RvVkdsNldVbFNUa05NVWpFdlkzUk1VVWxuWXpoelEwRnpka0ZQVERsNUt6WlRNa1U1VGxSMFJqbDRVM055ZEZGUWJ6WUtka05xUm1wSVdEUlFObFU5Q2kwdExTMHRSVTVFSUVORlVsUkpSa2xEUVZSRkxTMHRMUzBLCiAgICBzZXJ2ZXI6IGh0dHBzOi8vMTAuMjEzLjI1MC4zMzo2NDQzCiAgbmFtZTogZXhhbXBsZQpjb250ZXh0czoKLSBjb250ZXh0OgogICAgY2x1c3RlcjogZXhhbXBsZQogICAgdXNlcjogZXhhbXBsZS1hZG1pbgogIG5hbWU6IGV4YW1wbGUtYWRtaW5AZXhhbXBsZQpjdXJyZW50LWNvbnRleHQ6IGV4YW1wbGUtYWRtaW5AZXhhbXBsZQpraW5kOiBDb25maWcKdXNlcnM6Ci0gbmFtZTogZXhhbXBsZS1hZG1pbgogIHVzZXI6CiAgICBjbGllbnQtY2VydGlmaWNhdGUtZGF0YTogTFMwdExTMUNSVWRKVGlCRFJWSlVTVVpKUTBGVVJTMHRMUzB0Q2sxSlNVSnVha05EUVZWUFowRjNTVUpCWjBsUlR6WlFNVXd6T1d4cmNWQkdSVTVsYkVobE5rbzFSRUZMUW1kbmNXaHJhazlRVVZGRVFXcEJhazFUUlhjS1NIZFpSRlpSVVVSRVFtaHlUVE5OZEZreWVIQmFWelV3VEZkT2FGRkVSVE5QVkdjelRWUnJlVTE2VlhkSWFHTk9UV3BaZUUxcVRYaE5WRVY0VFhwVk1RcFhhR05PVFdwamVFMXFUWGhOVkVsNFRYcFZNVmRxUVRCTlVtTjNSbEZaUkZaUlVVdEZkelY2WlZoT01GcFhNRFppVjBaNlpFZFdlV042UlZwTlFtTkhDa0V4VlVWQmVFMVJZVE5XYVZwWVNuVmFXRkpzWTNreGFGcEhNWEJpYWtKYVRVSk5SMEo1Y1VkVFRUUTVRV2RGUjBORGNVZFRUVFE1UVhkRlNFRXdTVUVLUWtSeGNtaHRWalJOWjBJeEwzTmpiak5wUlN0WlJpOTBRVkE0YWs1bGVEZGlMM0pYYm1FMlFpOHlNMk5aVUVoUmNGQTNUbHByY2pCamVHWjZjVkZNWWdwV015ODNlWEZDWW5Kc2JtMVNaMk5UWTNsTEwyOUJkV3BUUkVKSFRVRTBSMEV4VldSRWQwVkNMM2RSUlVGM1NVaG5SRUZVUW1kT1ZraFRWVVZFUkVGTENrSm5aM0pDWjBWR1FsRmpSRUZxUVdaQ1owNVdTRk5OUlVkRVFWZG5RbEl6TVc1cGRDdDRhV1o1YVRGUFZqSXhNVXBOTVc5alQwUk9SMFJCUzBKblozRUthR3RxVDFCUlVVUkJaMDVLUVVSQ1IwRnBSVUV6UVZSMmRsVkhaMDFvUWtvck5qRTRhbEpwWVRneU0xUkxVbU5MZG5OUGIweHpkbFJrTDNWaGRtSlpRd3BKVVVSbU1TOHpSSFl5TlVFNFVUZEpPRWhrYjFGVGVYQXhjbEpMTkRsdk5sQXJjbEJhTTJGc1IxbDRSVTkzUFQwS0xTMHRMUzFGVGtRZ1EwVlNWRWxHU1VOQlZFVXRMUzB0TFFvdExTMHRMVUpGUjBsT0lFTkZVbFJKUmtsRFFWUkZMUzB0TFMwS1RVbEpRbkJxUTBOQlZYbG5RWGRKUWtGblNWRktVMmhzT0RNeGRUSnJLMFptUVZwT04xUjZTR3g2UVV0Q1oyZHhhR3RxVDFCUlVVUkJha0ZwVFZOQmR3cElaMWxFVmxGUlJFUkNaSEpOTTAxMFkyMDVkbVJETVdwWk1rWkJUVlJqTlU5RVkzaFBWRWw2VGxSQlpVWjNNSGxPYWtWNVRYcEZlRTFxUVRST1ZGWmhDa1ozTUhwT2FrVjVUV3BuZUUxcVJYcE9WRlpoVFVOTmVFbFVRV1pDWjA1V1FrRk5UVWRIYzNwamVURnFZa2RzYkdKdVVYUlpNa1pCVFZSak5VOUVZM2dLVDFSSmVrNVVRbHBOUWsxSFFubHhSMU5OTkRsQlowVkhRME54UjFOTk5EbEJkMFZJUVRCSlFVSkdLMHB6YjAwelQwc3ZSbFZIV0ZBelNWUlhTRVZQYndvcmJteEdlSE51YTBOR1RuTnRZa1pDVmpKaFIyUXdTazV6TWpCNU1TOXNRak15UXpWSmIwbGFXbE5CVTJSNk9HNXpXR0k0Vm1wSGFIQnRiMGhQUjNscUNsbDZRbWhOUVRSSFFURlZaRVIzUlVJdmQxRkZRWGRKUW1ocVFWQkNaMDVXU0ZKTlFrRm1PRVZDVkVGRVFWRklMMDFDTUVkQk1WVmtSR2RSVjBKQ1VqTUtNVzVwZEN0NGFXWjVhVEZQVmpJeE1VcE5NVzlqVDBST1IwUkJaa0puVGxaSVUwMUZSMFJCVjJkQ1ZIZDVUSEI0Vm1WSGQyVXdORTV0YTJ0MVpXWnNSd3BKWlZKM2MzcEJTMEpuWjNGb2EycFBVRkZSUkVGblRrbEJSRUpHUVdsQlRXTm1RM0Z5U1ZocmExSmFSREYxYm1OM2RYTXdWa0ZCVGtsVU56VllZWHBoQ2tScFZrNWFhRU54Tm1kSmFFRkxSa05zU2paUmRITlhORmRCVVRBeVMzWlVjMng1UmxscVRuQldaVU0wTURSdWQzQTNjVlJMTlZKcENpMHRMUzB0UlU1RUlFTkZVbFJKUmtsRFFWUkZMUzB0TFMwSwogICAgY2xpZW50LWtleS1kYXRhOiBMUzB0TFMxQ1JVZEpUaUJGUXlCUVVrbFdRVlJGSUV0RldTMHRMUzB0Q2sxSVkwTkJVVVZGU1V0MlRTOWlVMGx5UlVzMGNrbE9kR2R1UnpKRVQwMWhhVVZwU25wV1dHVlZaVGs0WVhwdFdXZG1UM2x2UVc5SFEwTnhSMU5OTkRrS1FYZEZTRzlWVVVSUlowRkZUM0YxUjFwWVozbEJTRmdyZUhsbVpVbFVOV2RZS3pCQkwzbE5NVGRJZEhZcmRHRmtjbTlJTDJKa2VHYzRaRU5yTDNNeGJRcFRkbEo2Umk5UGNFRjBkRmhtTDNaTGIwWjFkVmRsV2tkQ2VFcDZTWElyWjBOM1BUMEtMUzB0TFMxRlRrUWdSVU1nVUZKSlZrRlVSU0JMUlZrdExTMHRMUW89Cg==
  kind: Secret
  metadata:
    creationTimestamp: "2026-12-31T12:13:56Z"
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
            k:{"uid":"1c213f61-4e33-4bf2-bd59-499f771022d5"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-31T12:13:56Z"
    name: example-kubeconfig
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 1c213f61-4e33-4bf2-bd59-499f771022d5
    resourceVersion: "503"
    uid: 4332b3db-39ae-4d66-8cf6-12e5f93ccec9
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    agent-token: MjQ3MTg3ZTBjOTcwMzM2M2M4MTRkMTgyN2YwOGQ0MGQ=
    format: Y2xvdWQtY29uZmln
    token: MTg0ZDUwYzAzODZkY2RlZjU5MmQ5ZjA3MDU2NzA2MWY=
    value: IyMgdGVtcGxhdGU6IGppbmphCiNjbG91ZC1jb25maWcKd3JpdGVfZmlsZXM6CiAgLSBwYXRoOiAiL2V0Yy9yYW5jaGVyL2szcy9jb25maWcueWFtbCIKICAgIHBlcm1pc3Npb25zOiAiMDYwMCIKICAgIGNvbnRlbnQ6ICJhZ2VudC10b2tlbjogXCIyNDcxODdlMGM5NzAzMzYzYzgxNGQxODI3ZjA4ZDQwZFwiXG5jbHVzdGVyLWluaXQ6IHRydWVcbmRpc2FibGUtY2xvdWQtY29udHJvbGxlcjogdHJ1ZVxua3ViZWxldC1hcmc6XG4gIC0gXCJwcm92aWRlci1pZD17eyAoKChkcy5tZXRhX2RhdGF8ZGVmYXVsdCh7fSkpLnByb3ZpZGVyX2lkfHN0cmluZ3x0b2pzb24pWzE6LTFdfHRvanNvbilbMTotMV0gfX1cIlxuc2VydmljZS1jaWRyOlxuICAtIFwiMTAuOTYuMC4wLzEyXCJcbnRscy1zYW46XG4gIC0gXCIxMC4yMTMuMjUwLjMzXCJcbnRva2VuOiBcIksxMGRiNWY4MjU0MjQ4ZGNkYzE4OGVhMTBiNDBiOWE5ODdkZWZmZDQ4N2YwYmQ2ZTNjNzNmNmJiMGI2MGYxYTVlNGI6OnNlcnZlcjoxODRkNTBjMDM4NmRjZGVmNTkyZDlmMDcwNTY3MDYxZlwiXG4iCiAgLSBwYXRoOiAiL2V0Yy9zeXN0ZW1kL3N5c3RlbS9rM3Muc2VydmljZS5kLzEwLW5vLXJlam9pbi5jb25mIgogICAgY29udGVudDogfAogICAgICBbVW5pdF0KICAgICAgUmVxdWlyZXNNb3VudHNGb3I9L3Zhci9saWIvcmFuY2hlci9rM3MKICAgICAgW1NlcnZpY2VdCiAgICAgIEV4ZWNTdGFydFByZT0vYmluL3NoIC1jICchIHRlc3QgLWUgL3Zhci9saWIvcmFuY2hlci9rM3Mvc2VydmVyL2RiL2V0Y2QvdG9tYnN0b25lJwogIC0gcGF0aDogIi9ldGMvY2x1c3Rlci1hcGkvazNzLzkwLWpvaW4ueWFtbCIKICAgIHBlcm1pc3Npb25zOiAiMDYwMCIKICAgIGNvbnRlbnQ6IHwKICAgICAgc2VydmVyOiAiaHR0cHM6Ly8xMC4yMTMuMjUwLjMzOjY0NDMiCiAgLSBwYXRoOiAiL3Zhci9saWIvcmFuY2hlci9rM3Mvc2VydmVyL3Rscy9zZXJ2ZXItY2EuY3J0IgogICAgcGVybWlzc2lvbnM6ICIwNjQ0IgogICAgZW5jb2Rpbmc6IGd6K2I2NAogICAgY29udGVudDogIkg0c0lBQUFBQUFBQy82VFNUYStxT0J3RzhEMmZZdlptb3B6ajhjQmlGdisrZ0ZVS0ZnR3BPeThLQ0NyaVc2R2ZmcUk1bVdReUp6TTNjN3RxbmlaUDBpZS8zNThIVVpmNXYyRWFSc3hoR0NMNlNnM09HRHBYR0VOOEwwQXhCQVVUZmhMZEJtZjVZZTNwY05CVnc5YThhRnJCSEJWRlc5WlZzQkNDUUFVbER5MWxUSVVraVJDRW9QV0Z2L05iZHJRZlcyeFdNb2JPMS9YWTEvU0RWOXprYUp5U2lMM3hpR2tlMFo2VHd2U1RKalZJeEo5aEh4RGE4NGcvUThVMExUbXlYREJqQ2tySmpmYTFsL3FIN0xRK1pQdS9seHV2ZHFkV1ZNbnB2Rmt6WFkwd0NNbSs3Z1JFUmtRQk5MamxseDQ5ckIrYk9pSDkrYUJIcCtWS284RElVamZwR25qY0w3MDNiYk41dHpyUDl1NThHMVV6WjNVL2hSL0hrMWl2Z2tQQ0YxMjlpOVJKVGpHM2srM2RuWnJYalY4WjNLV0tGSklrNFdnQllqcEVJQWdVcnN2aDlZVXRWUlFObFhBNGNBUzVwVjZiaGFNQUlVa2R4SkZ4TDZJNnBabG5mVjd6WnRDV3lad0diVTZ5cncyMlRBbkowUVljVjRxWjJXQm9PdEowd2szVitSYkhqNG54QXk0MWg4YkZ1SFdYZkd3ajRCaEdOWEFxTVJPa0kxZkxMTE5IZThuUHVqenUvS0wzN2l3QWRyK0gzbjRjMjRhemZiREJ1YzBuQlN0aGxxY0hQemRudFllN0ZnMkU3dVZNSnJQVGRRSTJxMGRPOFQ0TzlEQkwxTEkwWG95b1QvNUo2Ny9ZbFFSaldMWi9zVnNFK2EwL1JIYTlYQlhyTjdwdmpvdG1vMytWSFlidjJFbURhS2I4U0hhOGVqNndqdXZZWEgyMS8wejVUN083Rmxhb3lzVW5jVTVML3RiTjdENU5Wb1AyMDNEdFpqYWQyODNsVU1xTkNFa2I4aUFmbHVadStwQ3BObmQ4ZWFZVjE1RS9PVkhyWFV3R2l4MGRPa2MwSHZmODJ2clk0QlQrUHp0WEN1TTdTdDlMS29EVCtDbXAybVZ5bzRwVWVXRzBOajdGbmc3S1dLeEZmNi9MYUs4bEMzM3NoZVl3dTNtQ0ZabDF4WEI5UU9EWi9XQ3lmS08ySDkwY3UxdGVMemV4YUNiR0ExZE9OVTNIaTBuOHg3OVErak1BQVAvL3dpTHk2TUlFQUFBPSIKICAtIHBhdGg6ICIvdmFyL2xpYi9yYW5jaGVyL2szcy9zZXJ2ZXIvdGxzL3NlcnZlci1jYS5rZXkiCiAgICBwZXJtaXNzaW9uczogIjA2MDAiCiAgICBjb250ZW50OiB8CiAgICAgIC0tLS0tQkVHSU4gRUMgUFJJVkFURSBLRVktLS0tLQogICAgICBNSGNDQVFFRUlDQUNxcWJOUEIyeEs5N21WaGsvZDVqMHRFb1MvTUpaQ3B1VHl0ZzFBNzNhb0FvR0NDcUdTTTQ5CiAgICAgIEF3RUhvVVFEUWdBRU90ZnJ5QnY4YmFrVkR5cGx6MG5TV3pCT2NYR1Z4b0F2dXJ5TEhxY0t4V3BKaUdLZFRqSkYKICAgICAgV3VuUjVtblFaV09sVk1QeGtlVHduWUhDTTlWZHVHSDFzUT09CiAgICAgIC0tLS0tRU5EIEVDIFBSSVZBVEUgS0VZLS0tLS0KICAtIHBhdGg6ICIvdmFyL2xpYi9yYW5jaGVyL2szcy9zZXJ2ZXIvdGxzL2NsaWVudC1jYS5jcnQiCiAgICBwZXJtaXNzaW9uczogIjA2NDQiCiAgICBlbmNvZGluZzogZ3orYjY0CiAgICBjb250ZW50OiAiSDRzSUFBQUFBQUFDLzZUU1Q1T3FPQkFBOER1Zll1OVRXd09pamg0N0NYOGlKSGxnUk9TbW9FRkExRUdOOE9tM25IbFZiMnQzYS9ld09hVTZYVjJkN3QvdnI0TWNqL0xmc0JOTDZsSU0wdm1LR294U2RLa3dobFd2UUZNRWlrYUxaZG5NYk9zK3F0L2NBMlQ4UXc1K00wQ0FsTHFXZFNWK1JCR0JDbzVzQ2RydzFZWWtVVVFJS2o2WnpXNzVhZjRvc0ZWdFJpNHdtVThFeVo5QzBvRkwyTHZhN0hubDlHeHducXlDTVpmSjFuQzFPWHdGSy9Wa2xUTzhnZ3l6SjVWd1FJb25DQmp6dkc3SWU2dmFlVTJ6YTZQYm40c2IzOVZSeGhEelVILzFsbXc4QitWNEdQKzhhOGNIa3dKeTN4YmRtZGtpZUhkWFh2ckRwbkx0TytKc3ZMV04rK3phR3J1OE8rMWNsSXkyWG1FdWVEY3llK3U5UWZZSVQraVpadGtTbHNVd2E3dDBOMHNxcjd5Y3pyN3crc3JZREtoa01QYkFXaFZFTytoZFI4NXJtR1VGUDE1ZjhHT0c0REJ6a0FRQ2tmL09rUG1kcTZJMVFyRnRXTzN4OXZZOEh2cWpKWktSWlMyWWRjNEY0Ujc1bm9HL1pJNUhZSzJRMUgxNGVTWjdUKy9OTVQvVjlYMS9hRHlEN21QZC9YVkZpbE1neUlVanNQeUFyNTgwcmVzNEk5YTl6Zlc5TXhNQVR1WEhKTjBPVzRNY0U1NlYrRHBWdElUQXhjMWlHdDI2OVhnTmtUa0tIckpyZW5kVDhVdXl4Mk56M09yTHgxVUdrL2hvZkRGeU9QazdyZjlpVjBxTVlmbUxYU1lleFUxTnVzUFpld1RkdlJRbUwzYmsvN05ULzhqT2cxblB5R3JFSkgwOTlFd3lpeWRuVFN0SE1mUzFTd2UwVHJjREg4SjA4ZGpaTDNhOGpJaGpDNmxzZzhtNlo4TktyeVZJcFBLZkxWTDBxMTJHa09ZWVFIN2V2YnlXTnRCVkVVNm0wMnlGbzNsb0pGbDZEMm5uRHcvb1F2d3VGUDFFTXV6RHVHcmJjT3BlcnRkb3NSTzNJSkhFYWphcWpZVjlvOU83U0t3R0N3U2VjVGFwamdpSUx5SFI3SnNZTUF5YmpTWjZRNUxZbEM5dUNGWWFYaXdIS0w1eng0NnJvcFV4WThkcG5xUmw1OThFeVM2THNHMG44ZEd2ODVCcHJEWTBPR2QwcU15WFpSSnIwREZRVmR3bmhJVkRjSG9zUGd6ZjM0NjJXVjZ3dy9IUW4rUjBNYWsrbDBGWWRabXdiYzB3OVc1c05jOERNVC9uenBhTE5FMWhXaWZ5TnZlWFVkdFl4dnVtN1NZZjBkamE5N3Qvb2ZSSEFBQUEvLzhkaTFMRndnUUFBQT09IgogIC0gcGF0aDogIi92YXIvbGliL3JhbmNoZXIvazNzL3NlcnZlci90bHMvY2xpZW50LWNhLmtleSIKICAgIHBlcm1pc3Npb25zOiAiMDYwMCIKICAgIGNvbnRlbnQ6IHwKICAgICAgLS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCiAgICAgIE1IY0NBUUVFSUhqYlVXQXFxZlVyWDNKNVprc0VUQ3ltWXZmb20vSndYYUJ4SFlpSmVMN01vQW9HQ0NxR1NNNDkKICAgICAgQXdFSG9VUURRZ0FFWDRteWd6YzRyOFZRWmMvY2hOWWNRNmo2ZVVYR3llUUlVMnlac1VGWFpvWjNRazJ6YlRMWAogICAgICArVUhmWUxraWdobGxJQkozUHlleGR2eFdNYUdtYWdjNGJBPT0KICAgICAgLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQogIC0gcGF0aDogIi92YXIvbGliL3JhbmNoZXIvazNzL3NlcnZlci90bHMvZXRjZC9zZXJ2ZXItY2EuY3J0IgogICAgcGVybWlzc2lvbnM6ICIwNjQ0IgogICAgZW5jb2Rpbmc6IGd6K2I2NAogICAgY29udGVudDogIkg0c0lBQUFBQUFBQy82elN5NjZDeUJZRzREbFBjZWJtUlBDK2gzVURTbDBnV3FBNFE1U0NRbVVyYWdGUDM5SGRsNlM3MHoxcFJtVFZ5cC9VWDkvLzN4OW1EdmYrUjloYWNKc1RKTmhuYWdEbitDWUlRZUZFSXMweGtqd0FaeEFIenhIQit1QWVKN2pndTJWV1VMVEFVdDd5VXZtcklLQklJUVVicGcxWHh6UUtBa3B4Zm9jaFBOTEwxK3RJclBQUjhjcUFzcUV2NUJCRTJVSVhhamRQUFZCeEF3b2FFRno3TkxTTTdYdll2WWQ4QklJMzBJWFdWcUVTTmx4ejlGdjQrUk80M0hubjlMby9wNFdsNGhBMVhsZU9ESzlqWTFCZ2dWMXFwbU4zVWUxNXAweUNncGovK2s5UmtOSkFJcllJL1h1bTUzVjluVHIrOThDRjhZVVlRMGNQN2RWcnZReG1senhQVkhxYXgxR2lwRDVjOXo3bWo2NnQvZHVoRVg2OWhKUGpyWnh2bUx6dUhNS3h0V2ZYL3NrWUpwNENoMmtxWXhxdHpSVUszRDVHQVVYU2NRRE5IR1NGUjZZWjd1dkFCZ1FZWlRQdEJwOWRIK09ZR1RZSlkxa1BOdmRUZGJpNmErYkpxcTNpSnhIYlFnUCtDZUE2aUFFbnlJYmxXTEhzRldTanNoRmZsbFhrd21nWFkxdW5rd21neWlIazVteGc5SVVSRUdTV0NGaE1lRUJqWXM1ak54SEZxTnlOSXJGSzVQVGExM1lxbytOOVlMU1hKSnllSHFGSFozd2llWTdtMXA2cVZ6KzArOFQyZDh1eExHcXJuYU5tc1dtdWROeVphZUlTczlOUk9XaU1EeVhtMGIveStqZDZCU1VFYmY2Z3QzOXMvRnY1RUwyWDdoVzhrOGZGTVR1by80QWV4MzlMVDY1QUljdFRyUDBjS05aNUlrcUFRTU1GeXJEMElvd0FIS2Z1MHRacUQ0TXZjN21Oekhpd1JpRFNzZUhUdFBFRjd6eUI5NERCd2UxUDlVaXkzNThCYWVZaWt5UE0rdlZsVGFhOWNWa0JuRnhkMWxOalpVODIzLzA4d3ZGUlBtZU4yYzJlNi9Pa1BFeWFxQXN2bWRYVjZKRWVUcnQ4ZE5xbFZkaHNsdnRxZEg0cXVzaWpyU3ExOGJVa0tsQVlBUnA5bE5BZlp1eGRhSzdRNm4wRmQvMGh4N0JBOUUwVHNQbXpLNE90Z2JFZ3ZiaHhwNmJibTBQWVB4N2pLcHdWejNYcStzOC9OeTg5amlpMlVjSFFjN05KS25iUGpMcVFxMmhMcGRvNTFjWGhwdjhkOVRLZEpkdmJjejJzRG5pbkE4TFpyR3d2MGJHWUxKcmI5emFzZS9iajZsMkt4bUk3UTl5U1p0K21PWG1wbHQ4dXUzL2c5RXNBQUFELy84UE83cFBLQkFBQSIKICAtIHBhdGg6ICIvdmFyL2xpYi9yYW5jaGVyL2szcy9zZXJ2ZXIvdGxzL2V0Y2Qvc2VydmVyLWNhLmtleSIKICAgIHBlcm1pc3Npb25zOiAiMDYwMCIKICAgIGNvbnRlbnQ6IHwKICAgICAgLS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCiAgICAgIE1IY0NBUUVFSUt0RmdQcHhIRVJ4R1E4WFJBWlhabzRnMjQ2cVlaamRudWIrS0hCQU9NMDJvQW9HQ0NxR1NNNDkKICAgICAgQXdFSG9VUURRZ0FFS1VPcmZ3SnNzbjdHT3AySE01bUMzR3czRlB2UkxROG1oaGFqY2VKWVZhamd3Ym5aT0JJdAogICAgICB6eXNPcWJ4VE9zTE1lR05QR3BNNnZySU1VNTFaRW4vZTNRPT0KICAgICAgLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQogIC0gcGF0aDogIi92YXIvbGliL3JhbmNoZXIvazNzL3NlcnZlci90bHMvZXRjZC9wZWVyLWNhLmNydCIKICAgIHBlcm1pc3Npb25zOiAiMDY0NCIKICAgIGVuY29kaW5nOiBneitiNjQKICAgIGNvbnRlbnQ6ICJINHNJQUFBQUFBQUMvNnpUUzVPcU9CUUg4RDJmWXZaZFV5TGlveGQzY2ZJQW93YU1BaHAyQ20zb0NOTDRpdkRwcDdSdjNWbk0xTXptWnBYNjUxVHExS25mK2ZONUVQVlo4QWVtcTRoNURFTkVYNm5GR1VOTmh6RWt2Z0xERUNnbTRNT0gxQXRaZW1qTHh0NXVYRjdVUnNNY0tkVVVSeDB1aFNDZ29lWnJhYXdaU0pJSVFRanFuL21BWDdQcS9aN2pmcG43d1hHeFJXVzZuUUdQc21GSXNrY1lzUzZJNE1NemRodG8ydktPUGl5dXdRMmlaT2NadTN1RldqMjRwdDB6NDVnOUdJRVBwSUlFQWVlZWs5alNFZGZNVDhyc3M2OWxEQThyNkk1dTBORWgxN3pQdmFPaFJrN25kY282YldNUWt2MjhFeEFaRVFyb2NDdGJRek84SGF2RFcrZTFsanQrUDVTWFFyWXhDOXpvOUhBdXk3eHA1OHZXbVFYZGJaQUVlZ0dqL3Yza0xrSTV1TVJISEFWM3gvZm1oWWNwQzNGclhjbXNET2VCNWo0MVJFbVNyT3dsaUdrUGdTQ2dmSi9EeElkK25GTkRVYzhJandOSGNKaVlxWGpWaGhaQ2tucE0rRklOaHVxNnc1dFJHMDdEM2MydDJoUGUrQWxIM3g4d0l5UkhPL0F3VldyWkp0Tis5Q1pjTDdCY0p6K3ZaMHErbjNISm9mWXhidncxZDk4UmNBeTJBazVqekFTdTIzMVlobXJYUk5wTzBXMXp5WVFkUytPc0xhTDIrLzdiWkV1bnErNHJrZnVoWWlwRnAwdHY0Sm14bU5LVHJxbzBPbFN6UWttTkM1ZHZSWFFmWFU0d2RxWlZ6LzVodlRqUmdQeVQyUC94TzJxTUlmcjh4VS9VNlVHZXZmMXRQZHk2ZG92ejdMd3V1OS9IVC8wclB4OG1MU2V4d3lQMmZHaDV4UHRCVXBzNW9SWEg0amwrQ3Nia3V5N29GdHZaZlQ4UTEzUzcwbGFLK3liZEpLMGdkQkJHYXNDalk4dTcyR3dpaUpES2ZyYk0wTi90YzRSTWdBRkU3c0U0c1NvMExycGNMSE8xcEJ3YXJ4bUJVZ1g1bXQrNG5EM0kvYnExN1RNK1RpOU1qYWZEZWtkN2o2bzBQYm84T1hrdEdiWkNUY0pUbXRUMUNnOUgrLzJrdHBrUkJNTG4xa3pGNUVtTnZpQklhWWg1a1l1K2VjWUdERVZXcjRQOHU5aWxuaEl4VzJQb3plSkRzaHdTRlE5MDZseFpoYlJ6bWNjR3ExOGJSY0V3c2dZdzFrcXdBaGJybVRvVXgxczcrY3pDU3AraXNXejQ1dncxUDRmMEx1WTc3NW8zUWJVczc3Y0RmTUxack41N05Uc3MxcHZCeUxyaS9yalhkSG14MHlEZjNvYkR4VW5FRDhmZmw1ZVBCbjc4RjYrL0FnQUEvLy9Ea21tVjNnUUFBQT09IgogIC0gcGF0aDogIi92YXIvbGliL3JhbmNoZXIvazNzL3NlcnZlci90bHMvZXRjZC9wZWVyLWNhLmtleSIKICAgIHBlcm1pc3Npb25zOiAiMDYwMCIKICAgIGNvbnRlbnQ6IHwKICAgICAgLS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCiAgICAgIE1IY0NBUUVFSUxYYXhBY09MNnQ3LzE2MzZhUDF1cGNYY0xMdHVEQ0c1NzFjeUJNRkdtUVJvQW9HQ0NxR1NNNDkKICAgICAgQXdFSG9VUURRZ0FFNVhZeXdFY0NYN2dmK3pGeTQ3OWZsc2hZeVVJTjRUbngyc1BkcXlLUHkySk56dTNWTmpMQQogICAgICA2MXZuNExPWTNzVWtDVE52MkdGS2hGQ0VJT0N5dERKbE9BPT0KICAgICAgLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQogIC0gcGF0aDogIi92YXIvbGliL3JhbmNoZXIvazNzL3NlcnZlci90bHMvcmVxdWVzdC1oZWFkZXItY2EuY3J0IgogICAgcGVybWlzc2lvbnM6ICIwNjQ0IgogICAgZW5jb2Rpbmc6IGd6K2I2NAogICAgY29udGVudDogIkg0c0lBQUFBQUFBQy82elR6Wkt5T0JjSDhEMVg4ZTZ0dHhUQlJwY25JV0RVOEJrUTNDRm9CTFRCdGpXWXE1K3l1K3VabXBxcGVUYVQ1Y21wL0U4bHYvei90UkJ4cWZjL1RDSk9IWXFCazYrcXhpaEZId3BqU0FzQmtpSVFOTVJSK3J5WXJzL3pKRXJuQ251R09wZ2Mxa2lJNjZsdC9DQU1iV2lnWlRHVkdvWGNUc1BRdHRINWd4bnNzN3dzSGhYV1pYbFptSWNFQmsrMXBxZklqRFZNWjhqTWJFNm5qRlBGT0hreVcraWFsM2FaemRtcitQUnQ4bVNjNlY3YXliVWlQY09sQzNwQ1FFcFJLRTl0c3RXNXpOSnphWVNmaFp1ZWRtNzYxRFpiN3hUYXhQQzVNQmh2bjB3bGNzdUJJMUgrakV2Um42TXpoS1NIQWVMcldZeklLazJROWptL1dodFMxSFdxbG92cnRmWlo1OFF6WTdPZFczYytyYTlxY3hrRlR2eFdUeFBjWjhNd3JhcUprenBUcXg4cW1xNWpUVVh2MFNUSlpoOU42M1pUSm5NT1BoSmV1Z3puQ0k1emdvQmh5SE5weTl4T293bUhjRGxHa0VpUUJJMFZWTnAzczBrY0VTWm5mM20rSCtuMUVXMjZlVWxHaGNrWHpXclQ5NWpKNWZjQkRVSkNPaDBrZG9JVzIxYkYycGk4dGVOZ1ZveXpoZFBiQ1dwcVUyS1IwM1czbzZxWkVKRFVqaVRJQ0toZ2ovamdqdzRXOThadnArQlVDYTk0YXNjRkRvalZOVUZqWjJrZXIrNlZGWm1iT2FiNGZaS2QxVDR4c3BqclFVaHlQekFucThGN1NuSmJWVlZOZHlNajNVMjFKVmxJN2NzVThleS9PL3Vkd2ZwbGtPTmZCbW5pbjBSUzlibHJ4R0V2UHdwejdEai9pVUVNLzJnd3R4V1ZIczhIMXJ3MjZNQlVvbTkvRW40WG9QMGx3V2tsa2ZueTUrNHhoTC9ld1lhd3RFTUI1QkRjRHF2NjhaYTBoKzF0QjBKTHJmRXdaR01IbDBINklMZThQNlZ3NEVWM2pLeDFGY3piQ1JvWjN2N2c4MFV3V0hKbDFyVGR4NSt6U3pldTBjN3FPKzErdjN1N3RZY1pBV21MTHliQnQ3UFFCdUc2RE9hdnIxU1JsemtaT2d6WXk2WmNobCs5dm9aUVRoelE0WmoyYlBJWS9ENVFvKzFESDBkRnFFTnUzaGwwTHNaWE4yYm00Z3YwcEFWR2NreEQvRmp2MXhOTkZVbGxyQzdrZHJ1aTQrV2NaZk96U2pxNlFTTFJkL0ZzNmU5dmQwUFFFOUNiSGpnblVlNnlLYisrbDBFZ09oMGJnMGIzN29lRWZrTGU5L1dHV0QyaStlMWZTUDBSQUFELy81a0lONVRYQkFBQSIKICAtIHBhdGg6ICIvdmFyL2xpYi9yYW5jaGVyL2szcy9zZXJ2ZXIvdGxzL3JlcXVlc3QtaGVhZGVyLWNhLmtleSIKICAgIHBlcm1pc3Npb25zOiAiMDYwMCIKICAgIGNvbnRlbnQ6IHwKICAgICAgLS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCiAgICAgIE1IY0NBUUVFSURKMWdZUWRodm1PS0hhS2VmSE5MdWxyU2htK3lRR0pqTUFHQmM0bmI3OHVvQW9HQ0NxR1NNNDkKICAgICAgQXdFSG9VUURRZ0FFcXBZUGhDVlZBYmZLdXl4R29vbGN4L2Fxb2pqS0JVdWR5MXZPN2s5b3FzeTV2anhVdW90bAogICAgICBBcVY4Y2RuWGRCVlJkdTZjWFNGU2tzMFowZEZGK2E0NUJnPT0KICAgICAgLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQogIC0gcGF0aDogIi92YXIvbGliL3JhbmNoZXIvazNzL3NlcnZlci90bHMvc2VydmljZS5rZXkiCiAgICBwZXJtaXNzaW9uczogIjA2MDAiCiAgICBjb250ZW50OiB8CiAgICAgIC0tLS0tQkVHSU4gRUMgUFJJVkFURSBLRVktLS0tLQogICAgICBNSGNDQVFFRUlQUkU3QS9hbUI5aEdhclkyNk1xQlFJbDY3QlBwZUtVRDYzdnJFY2hvSTVob0FvR0NDcUdTTTQ5CiAgICAgIEF3RUhvVVFEUWdBRUlwNnpYazZvV1loWEJiR0EzaWJUS0ttVEtLRU9uTXVRbERtSWVyTUdLSnQra1dJQ29qWjIKICAgICAgWU16SDVNbFRtNkRaT0h0WVh1OWxiNjhJK3F3Q0pNdnQ5UT09CiAgICAgIC0tLS0tRU5EIEVDIFBSSVZBVEUgS0VZLS0tLS0KICAtIHBhdGg6ICIvZXRjL2NsdXN0ZXItYXBpL2szcy9ib290c3RyYXAuc2giCiAgICBwZXJtaXNzaW9uczogIjA2MDAiCiAgICBlbmNvZGluZzogZ3orYjY0CiAgICBjb250ZW50OiAiSDRzSUFBQUFBQUFDLzVSWmUzUGJ0ckwvbjU5aWc5QVBxYUVvV1RlM3Q4ckl1VDVOMnFNbWRUSjIyblNPazJoZ0VoSlJVd0FEZ0haVXg5LzlEQjRrUVpxMmszODhKckRZWGV6anQ3dlE0MGZ4T1dXeHpJSnp6dFZTOEp6TXc0bjl1Q1JDVXM3bTRZSDlUckhDODNEcVBxaVloOWZqblhoNFl4Y2tZWW95a3M5alViSTR5VXVwaUlod1FXTzlMWlhBUlNUTEpDRlNqaEsrS1hLaWlEMkoxNWl5ZVh5SlJaelQ4empKZVpuR01oRzBVREl1aUlnMFZYd3hsVkhOcVJJcExtbEM1aGRUR1p3QkN1c3JJSmlEM2lRQ1BzTFhyOUNsanZDYU1PV1lLS3pJWEpTTVViYTJTMHBRSXVlVHNmM0s2WWFxdVNNMldpMUxrYzh6cFFvNWkrTTFVYU9McVJ4UjdwTzA2V1c1Y1FzSlhxNW9UdHpYaGtwSjJYcHVQbGFZNXNFWlBJS0lWSGRKcVlnSnU2U0NzdzFoQ3RuYmpPN2FOa2E0WGh5ZnZqdDYvWHI1YW5xNlBIMjFlTHQ4OGViOThlczNSeTltMFEyQ1IzTlFvaVNlWGR4dGc3ZEg3LzQ5RC9YZldWeEtFZWM4d2JtT2psbk1DNlgvQ1I1QndqY2J6RktJTGtIUkRlR2xnc000SlpjeEsvTzhabWxOaGlxS244Wmo1T3lCdC9zRHVBNUlrbkZBTFpmT0lCeWl3QVdUdG9VaDlGeWsxMGhhOHdIMHk5SGk5Y3NYNWh3YzdoNEU1QXRWTUtsWUVKYTJPWlJ5SGo0UEVpd0poQTFib0N4d3poL0FiZDZFcFNRRmdrVytmUUpYVkdWZ1dYa3NTbW5FdzdObmdWVnhvUDhkRGtBUVZRcW1QNGpFU1JPaDFhR0lFUmhiUjlTcWEwdEFwVCs4L0d2eHpsNkFYekZ6bXpPSS9nRVVIcmhRU0RKK3hTQ0s3QklLSjZqMmdkWUZrTW9JNklDRGNBSUpabnNLemdtczZTVmhvRGlFQjZqaU9LMDVibmhxT1U2L2tXT0dMd25vNVExUENZVFQyb3U0S0Nvdm5ObW9ydlIycGhrSG00dVVDb2dLSGJnVERTWXhndDFkU0xDeTFJZUhSb1hkWFJBYnU5TFdobkdWVWJiV211aWI0VlM3UzNId3RLelZTVEtTWEN5RmRxa2dWcTBWRjQ2YnBxVU1ZcUtTV0dDV1pFUm95SWtUemxaMFBkcmlUZTZsSFlxSHI2YnlaNXNNTWg0K2c1UUhqMkF0U0FIUlp5cmg1OFh5OThYcDZlTDQxK1Z2aStQZmpwWi9IcDNFRlFNdFRGOGtDSDBVOEhjaHd4SXdBL0tsRUVScUZBYXUwWXd5cVRCTENHZ3NCcFZoQlNxakVqWTR5U2dqa0hJaUs1Zk1JTndQckVhWWN0anJWZW5zS1BvUGp2NFpSejh0UHc3M09ncENSbkFLRVlOSk1FQkJ5aG1wVGVsdTNtOUVENTdDQ1hMV09mTnd6ZkszOGNaMTJTaEppKzg4bk1UaGRVMzYrUEV3dnZFUzMrV3J5MEYzQmdWMEJXY2Q4SlFaRmlRZHlRekJ4MmM2S0ZndzZ0OFBha1ZXTkJBYmlGWXRsUDFTY0tFa0N2WnRoczdnajlPVFNjUExYS2dMTlNXVFJNSGlsOU9nM0dCNUFlTWZmd3dzSTNqNy9rWDFiMVRBWVo4a0F3aytZQVNEcm9DejFqNUU1SE9GSjE2R3RJems4T3hPSUF1NkJxelU4V0JxM0RaaHJYQ1NBZ3Jmdm45aFVqUkpJVzVGVE1xdldNNnhUVHU2OGd0SlVvcmNxeUxPVDJZMWtxZXIxeEJGQ1dlTUpDcXFLc3JrS1VUUkJuOHhDekE1R05mWVdoZG9GSkJja3NDRmthbElzeC9xOHdmakc3aGFFd1hSWjRnVVRDQjZBMUVma3hXdGF4SlJTZWFEc0VmYmhiWFdsVnYrTlJtYzV5WWtkM2Qxd0VxNFk5dXd2UGJpWG9PYUl3QXJGM0FkSTdYT0RjNVhDcERVRmtpbm5xNHpQaVJXZDVJVzd2dkVDZ0pVQXVOOTRpZTNtSjlwekdqYlVwYWJYaHZwemlqY2x4aytlUHEvc3R3WURRYTJqNm4yZDNaZ2VLTTd1cnM0UG1DaWNHTFFWTytZNjJveEhlNVBnUEdPSVEzN2ZxTTUvazEzWVNKRGU3T3hhWE1CdzI0VzlibjRSb2RBNFBkcmY3NDhPVjI4T1o2SGZnTU90enE2MDNkSEorL21wbzhMbS9BR21YMnJXTDlYYnBkSEo5UEZ4SVB0cE45TnRqMjc0cVVHOG4zemNUR1ZFRVdPOStCMlIxSEhseWJrckYzVVRKbHpCVjZVRE5rZXJrSmVMUWFRYnVPR3VxR0V5bWh0RTZKaDFaVjFXcGsrZ2RUVTBCYURHV2o3NG0yRmwwWXNxbnM3WjhLTHFhMklIYlA5YTNHOGZMRTRtZjBROXF6R054ZFRxVDN5LzdVbk1peVhjaXNWMlZpNDlMRFNMaWZLQjh6cW1GUllxQXBmdTR3Y3FqYm5EVFZFRWVQUmVjNU54UHBqa29QUDIvTkl5VFIxQTFBbTZQcDJxMVdzTUlMZFFDU1JZOTJWWkZYeGtKYktaVmw4ODBXb2pIQ2k2Q1dCS1BwY1VxSnU4YTlqMDdWREx6OExDWHVmMFBQOS9Hdk8xd1AwZkFaRDlQenNFNEtQZS9lMmdNTlduSytvYzN0NVRpelJ2TGx6YkFmUU9CRWtqWEc2b1d6VTBObHpCVmJaUEJZRXA5dC9iUGZTbVdITm1GcDNMdmZJTW9TeDNzdjFPTnFSVTBvaS9FdzAreXFIS0dvb0s5SE5DZ0pjcWd5dU1vNDNGQ0lPZTM5THpvek8xeVBiTDR3MDV3VmJjZk1Qd3h0eXN3Y0hUV1FPUE5ON044WUZqUzhuTWVNcGtWV2ZweGs4dGs2ZDZZM1pUV1BlNzFEWmxQUkk0S3RxVTB0RS9veDZjTGhiejRneTQxZkxuSzhmaUxXL2VTa1l6cTE4eHFNQ3I0blFOVzQ2aHFqc1R4eWxFY2FTSVB1MHdkZHhpM0NVODdYckwyem5XdGRNOTBqUTlLeXVWWHovNjh0M0p6L1B2WFRUTFl4SWtKdW5FN3hNaUZCMFJSTTlNSGVZSGFMUU1qQkNyY2kwTGhqbUVVWVBZSTNVUWxDbVZyQlh2eEY5WU9RTFNYVEc3OGdQVEU4TFkyZ0N0b080ZnZaWERaQVJZZ2M4TTJiK09LNGJON3NWeUMxTGFzZTdSNlNsS0psc3FtMHBjdDB5RURPWjdNbjRrMDIwR2FBUCs2UGhod0VLNHcrVHVOanpZZW1uY2ZRM3A4emtNQnJFQldYclpteFJZcXVubGdrY3dCVCtCNTZhY2VVN1d0VFZSVStIMm01UTYycysySmoyOXFVbTZreDlqandIdDNpdXFHbTMvZXlEcjlWQUNnVm42eXJvQzBFS0xFaGowUFpjM0FQNWdrakZCV2t3djVzbm5ZS09RVEpjeUl3M1pkdHlTSUd6Zkt2ckxhNkxyWjFGTEIvVUkxd0hyK3g3K2JJYk5wQzdoMUlxOFhtdSs5NHFtR3R2bDR3cTdXNkRLdFZUb0p2ZisrN1ZGQnJIMUhpanhoZk5EdmxXdDFQUHJOWDAxK28wbVVmdURFLzRhQWVEMXAyOGdwS2U2d3FWeGhwdUhmSDFMWTZDckVwcDdsLzd4cyttWjNEajdOSld0RG9XZExva2QxYTNYeEp3YmtyV0U5REowV3Fjcm5pWnAzQk8xcFFCWmx3M2RzQXJIMU1sNFlKczVReFNYYVhzazlIdjlpUnFjdDY5TEVBaGlQZkVVbHZOVkdlNWxZbktSNmsyblBaaFF1VklWNERhMjVaQXo5YjMwOTkrMnJvZ2dwRzhma2hSK09JQm1TaTRxMnhyN3ZYN1ZyVHgwYzczWjg3WDB0emZIeXViRXFDNWZHY2pmamR3d2RldmdZV1hxaGszOWRCRGlyMVB2eDcvQWU4MXpWN0hQTlVFa2VCZmFFNkFFWkpLSStBSlhHVTB5ZTU3aXFwbU1xcFF6N1JSUGJ0djU1T2daSXJtNEE5YTd2bklXVWFKTFlJb1Y4MDNyZkhCVS9iVlZIWUtVcUtEMDAzR2pqTkpOUkxVZkFFclJUYUZrc2liS04yYVI4Vlg0SWtHMVV6RnQ0WGFGMkVUbGNESUYyWFNnVXBUYjU2Q2ZUbHViaC91NzlkU2ZvREpZQkRJbkpBQ0prOHRxdlRId2VuTDE0dmpQLzVhbnJ6OS9mWVRmK3ZKM3NGd3dsa25KcndORk81N0o3NS9raG1ZZmxzclVEVTJYWEEyN2I2UHpYNVpzaDFBRzVXcUF6VkkyTm1sNzUyckdqRjhaOWZIYXp1UFcxR21wdzBYWTExVkRTcmZNZXJVZTNWazlBVHBkRHh1UDFLNGp0UDQvVDdndVBObUtUWDNTdmlHUUZrWWFMWEJ0S0dzVkVRKzA1UHFtaE03MW9vdFpXcy9uTCtQV1NjK3grWnh4NC9TSFRnWUR3YitUeG1OcUN0TUZXVnIwS1czTFZieFNpUjZPUGluTnZidnVnS1ZoczJ0SjF1L2Fla2ZVTzhiOUVacC9IL2pxQ0JFbU05dktOb3VsbXZBdjUrNzZZR0x1OWs5b0p2T1dTOUNIcUQyV2JjeTQwcFFwUWpycTc1Y0tyLzgrci9UdEg3dXRTUEQ3aTZZRWNUOXdGdG5iMFdGN2docHU5dXZVMU1DV0VLNlB3K2JBbHB0UmpUdE9zaE5HdmVNTW1jRzZiQ0NIVGt3bUlsMnFqSnkzWlR0SFhuN2JqdTZmZEx6ejRmQVNhc1VRUlhQN3ZvQTNXRzRXM1pxajByVmp4RmlWWjlQcVpnOXYwSHhzTnRqY3ViL0JFSG1uYXpwdkhBQjlxcVZmUWY4YndBQUFQLy9uV3hWcmd3Z0FBQT0iCnJ1bmNtZDoKICAtICJzaCAvZXRjL2NsdXN0ZXItYXBpL2szcy9ib290c3RyYXAuc2ggc2VydmVyIHYxLjM2LjMrazNzMSAvdmFyL2xpYi9yYW5jaGVyL2szcyIK
  kind: Secret
  metadata:
    creationTimestamp: "2026-12-31T12:13:59Z"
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
            k:{"uid":"f76a77d9-8fdc-4a97-aaf3-b8d6a1152510"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-31T12:13:59Z"
    name: example-ldb9w
    namespace: released
    ownerReferences:
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesConfig
      name: example-ldb9w
      uid: f76a77d9-8fdc-4a97-aaf3-b8d6a1152510
    resourceVersion: "557"
    uid: 916c69eb-9355-4882-81e7-ecbf25c9d48e
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    agent-token: MjQ3MTg3ZTBjOTcwMzM2M2M4MTRkMTgyN2YwOGQ0MGQ=
    format: Y2xvdWQtY29uZmln
    token: MTg0ZDUwYzAzODZkY2RlZjU5MmQ5ZjA3MDU2NzA2MWY=
    value: IyMgdGVtcGxhdGU6IGppbmphCiNjbG91ZC1jb25maWcKd3JpdGVfZmlsZXM6CiAgLSBwYXRoOiAiL2V0Yy9yYW5jaGVyL2szcy9jb25maWcueWFtbCIKICAgIHBlcm1pc3Npb25zOiAiMDYwMCIKICAgIGNvbnRlbnQ6ICJhZ2VudC10b2tlbjogXCIyNDcxODdlMGM5NzAzMzYzYzgxNGQxODI3ZjA4ZDQwZFwiXG5kaXNhYmxlLWNsb3VkLWNvbnRyb2xsZXI6IHRydWVcbmt1YmVsZXQtYXJnOlxuICAtIFwicHJvdmlkZXItaWQ9e3sgKCgoZHMubWV0YV9kYXRhfGRlZmF1bHQoe30pKS5wcm92aWRlcl9pZHxzdHJpbmd8dG9qc29uKVsxOi0xXXx0b2pzb24pWzE6LTFdIH19XCJcbnNlcnZlcjogXCJodHRwczovLzEwLjIxMy4yNTAuMzM6NjQ0M1wiXG5zZXJ2aWNlLWNpZHI6XG4gIC0gXCIxMC45Ni4wLjAvMTJcIlxudGxzLXNhbjpcbiAgLSBcIjEwLjIxMy4yNTAuMzNcIlxudG9rZW46IFwiSzEwZGI1ZjgyNTQyNDhkY2RjMTg4ZWExMGI0MGI5YTk4N2RlZmZkNDg3ZjBiZDZlM2M3M2Y2YmIwYjYwZjFhNWU0Yjo6c2VydmVyOjE4NGQ1MGMwMzg2ZGNkZWY1OTJkOWYwNzA1NjcwNjFmXCJcbiIKICAtIHBhdGg6ICIvZXRjL3N5c3RlbWQvc3lzdGVtL2szcy5zZXJ2aWNlLmQvMTAtbm8tcmVqb2luLmNvbmYiCiAgICBjb250ZW50OiB8CiAgICAgIFtVbml0XQogICAgICBSZXF1aXJlc01vdW50c0Zvcj0vdmFyL2xpYi9yYW5jaGVyL2szcwogICAgICBbU2VydmljZV0KICAgICAgRXhlY1N0YXJ0UHJlPS9iaW4vc2ggLWMgJyEgdGVzdCAtZSAvdmFyL2xpYi9yYW5jaGVyL2szcy9zZXJ2ZXIvZGIvZXRjZC90b21ic3RvbmUnCiAgLSBwYXRoOiAiL2V0Yy9jbHVzdGVyLWFwaS9rM3Mvam9pbi5zaCIKICAgIHBlcm1pc3Npb25zOiAiMDYwMCIKICAgIGNvbnRlbnQ6IHwKICAgICAgIyEvYmluL3NoCiAgICAgICMgU2VsZWN0cyB0aGUgYWRkcmVzcyBhdCB3aGljaCBLM3Mgam9pbnMgd2hlbiBpdCBuZXh0IHN0YXJ0czogam9pbi5zaCBQT0xMCiAgICAgICMgSzNzIGV4aXRzIGlmIGl0IGNhbm5vdCBqb2luLCBhbmQgaXMgcmVzdGFydGVkLiBFYWNoIGFkZHJlc3MgaXMgdXNlZCBmb3IgNiBwb2xscyBvZiBib290c3RyYXAuc2gsIHRoZSBlbmRwb2ludCBmaXJzdCBhbmQgbGFzdC4KICAgICAgcG9sbD0kMQogICAgICBmaWxlPS9ldGMvcmFuY2hlci9rM3MvY29uZmlnLnlhbWwuZC84MC1wZWVyLnlhbWwKICAgICAgc2V0IC0tICcnICdodHRwczovLzEwLjIxMy4wLjI6NjQ0MycgJ2h0dHBzOi8vMTAuMjEzLjAuNDo2NDQzJwogICAgICBbICIkcG9sbCIgLWdlIDI5MCBdIHx8IHNoaWZ0ICQoKHBvbGwgLyA2ICUgJCMpKQogICAgICBbIC1uICIkMSIgXSB8fCBleGVjIHJtIC1mICIkZmlsZSIKICAgICAgbWtkaXIgLXAgIiR7ZmlsZSUvKn0iICYmIHByaW50ZiAnc2VydmVyOiAiJXMiXG4nICIkMSIgPiIkZmlsZS5uZXciICYmIG12ICIkZmlsZS5uZXciICIkZmlsZSIKICAtIHBhdGg6ICIvZXRjL2NsdXN0ZXItYXBpL2szcy9ib290c3RyYXAuc2giCiAgICBwZXJtaXNzaW9uczogIjA2MDAiCiAgICBlbmNvZGluZzogZ3orYjY0CiAgICBjb250ZW50OiAiSDRzSUFBQUFBQUFDLzVSWmUzUGJ0ckwvbjU5aWc5QVBxYUVvV1RlM3Q4ckl1VDVOMnFNbWRUSjIyblNPazJoZ0VoSlJVd0FEZ0haVXg5LzlEQjRrUVpxMmszODhKckRZWGV6anQ3dlE0MGZ4T1dXeHpJSnp6dFZTOEp6TXc0bjl1Q1JDVXM3bTRZSDlUckhDODNEcVBxaVloOWZqblhoNFl4Y2tZWW95a3M5alViSTR5VXVwaUlod1FXTzlMWlhBUlNUTEpDRlNqaEsrS1hLaWlEMkoxNWl5ZVh5SlJaelQ4empKZVpuR01oRzBVREl1aUlnMFZYd3hsVkhOcVJJcExtbEM1aGRUR1p3QkN1c3JJSmlEM2lRQ1BzTFhyOUNsanZDYU1PV1lLS3pJWEpTTVViYTJTMHBRSXVlVHNmM0s2WWFxdVNNMldpMUxrYzh6cFFvNWkrTTFVYU9McVJ4UjdwTzA2V1c1Y1FzSlhxNW9UdHpYaGtwSjJYcHVQbGFZNXNFWlBJS0lWSGRKcVlnSnU2U0NzdzFoQ3RuYmpPN2FOa2E0WGh5ZnZqdDYvWHI1YW5xNlBIMjFlTHQ4OGViOThlczNSeTltMFEyQ1IzTlFvaVNlWGR4dGc3ZEg3LzQ5RC9YZldWeEtFZWM4d2JtT2psbk1DNlgvQ1I1QndqY2J6RktJTGtIUkRlR2xnc000SlpjeEsvTzhabWxOaGlxS244Wmo1T3lCdC9zRHVBNUlrbkZBTFpmT0lCeWl3QVdUdG9VaDlGeWsxMGhhOHdIMHk5SGk5Y3NYNWh3YzdoNEU1QXRWTUtsWUVKYTJPWlJ5SGo0UEVpd0poQTFib0N4d3poL0FiZDZFcFNRRmdrVytmUUpYVkdWZ1dYa3NTbW5FdzdObmdWVnhvUDhkRGtBUVZRcW1QNGpFU1JPaDFhR0lFUmhiUjlTcWEwdEFwVCs4L0d2eHpsNkFYekZ6bXpPSS9nRVVIcmhRU0RKK3hTQ0s3QklLSjZqMmdkWUZrTW9JNklDRGNBSUpabnNLemdtczZTVmhvRGlFQjZqaU9LMDVibmhxT1U2L2tXT0dMd25vNVExUENZVFQyb3U0S0Nvdm5ObW9ydlIycGhrSG00dVVDb2dLSGJnVERTWXhndDFkU0xDeTFJZUhSb1hkWFJBYnU5TFdobkdWVWJiV211aWI0VlM3UzNId3RLelZTVEtTWEN5RmRxa2dWcTBWRjQ2YnBxVU1ZcUtTV0dDV1pFUm95SWtUemxaMFBkcmlUZTZsSFlxSHI2YnlaNXNNTWg0K2c1UUhqMkF0U0FIUlp5cmg1OFh5OThYcDZlTDQxK1Z2aStQZmpwWi9IcDNFRlFNdFRGOGtDSDBVOEhjaHd4SXdBL0tsRUVScUZBYXUwWXd5cVRCTENHZ3NCcFZoQlNxakVqWTR5U2dqa0hJaUs1Zk1JTndQckVhWWN0anJWZW5zS1BvUGp2NFpSejh0UHc3M09ncENSbkFLRVlOSk1FQkJ5aG1wVGVsdTNtOUVENTdDQ1hMV09mTnd6ZkszOGNaMTJTaEppKzg4bk1UaGRVMzYrUEV3dnZFUzMrV3J5MEYzQmdWMEJXY2Q4SlFaRmlRZHlRekJ4MmM2S0ZndzZ0OFBha1ZXTkJBYmlGWXRsUDFTY0tFa0N2WnRoczdnajlPVFNjUExYS2dMTlNXVFJNSGlsOU9nM0dCNUFlTWZmd3dzSTNqNy9rWDFiMVRBWVo4a0F3aytZQVNEcm9DejFqNUU1SE9GSjE2R3RJems4T3hPSUF1NkJxelU4V0JxM0RaaHJYQ1NBZ3Jmdm45aFVqUkpJVzVGVE1xdldNNnhUVHU2OGd0SlVvcmNxeUxPVDJZMWtxZXIxeEJGQ1dlTUpDcXFLc3JrS1VUUkJuOHhDekE1R05mWVdoZG9GSkJja3NDRmthbElzeC9xOHdmakc3aGFFd1hSWjRnVVRDQjZBMUVma3hXdGF4SlJTZWFEc0VmYmhiWFdsVnYrTlJtYzV5WWtkM2Qxd0VxNFk5dXd2UGJpWG9PYUl3QXJGM0FkSTdYT0RjNVhDcERVRmtpbm5xNHpQaVJXZDVJVzd2dkVDZ0pVQXVOOTRpZTNtSjlwekdqYlVwYWJYaHZwemlqY2x4aytlUHEvc3R3WURRYTJqNm4yZDNaZ2VLTTd1cnM0UG1DaWNHTFFWTytZNjJveEhlNVBnUEdPSVEzN2ZxTTUvazEzWVNKRGU3T3hhWE1CdzI0VzlibjRSb2RBNFBkcmY3NDhPVjI4T1o2SGZnTU90enE2MDNkSEorL21wbzhMbS9BR21YMnJXTDlYYnBkSEo5UEZ4SVB0cE45TnRqMjc0cVVHOG4zemNUR1ZFRVdPOStCMlIxSEhseWJrckYzVVRKbHpCVjZVRE5rZXJrSmVMUWFRYnVPR3VxR0V5bWh0RTZKaDFaVjFXcGsrZ2RUVTBCYURHV2o3NG0yRmwwWXNxbnM3WjhLTHFhMklIYlA5YTNHOGZMRTRtZjBROXF6R054ZFRxVDN5LzdVbk1peVhjaXNWMlZpNDlMRFNMaWZLQjh6cW1GUllxQXBmdTR3Y3FqYm5EVFZFRWVQUmVjNU54UHBqa29QUDIvTkl5VFIxQTFBbTZQcDJxMVdzTUlMZFFDU1JZOTJWWkZYeGtKYktaVmw4ODBXb2pIQ2k2Q1dCS1BwY1VxSnU4YTlqMDdWREx6OExDWHVmMFBQOS9Hdk8xd1AwZkFaRDlQenNFNEtQZS9lMmdNTlduSytvYzN0NVRpelJ2TGx6YkFmUU9CRWtqWEc2b1d6VTBObHpCVmJaUEJZRXA5dC9iUGZTbVdITm1GcDNMdmZJTW9TeDNzdjFPTnFSVTBvaS9FdzAreXFIS0dvb0s5SE5DZ0pjcWd5dU1vNDNGQ0lPZTM5THpvek8xeVBiTDR3MDV3VmJjZk1Qd3h0eXN3Y0hUV1FPUE5ON044WUZqUzhuTWVNcGtWV2ZweGs4dGs2ZDZZM1pUV1BlNzFEWmxQUkk0S3RxVTB0RS9veDZjTGhiejRneTQxZkxuSzhmaUxXL2VTa1l6cTE4eHFNQ3I0blFOVzQ2aHFqc1R4eWxFY2FTSVB1MHdkZHhpM0NVODdYckwyem5XdGRNOTBqUTlLeXVWWHovNjh0M0p6L1B2WFRUTFl4SWtKdW5FN3hNaUZCMFJSTTlNSGVZSGFMUU1qQkNyY2kwTGhqbUVVWVBZSTNVUWxDbVZyQlh2eEY5WU9RTFNYVEc3OGdQVEU4TFkyZ0N0b080ZnZaWERaQVJZZ2M4TTJiK09LNGJON3NWeUMxTGFzZTdSNlNsS0psc3FtMHBjdDB5RURPWjdNbjRrMDIwR2FBUCs2UGhod0VLNHcrVHVOanpZZW1uY2ZRM3A4emtNQnJFQldYclpteFJZcXVubGdrY3dCVCtCNTZhY2VVN1d0VFZSVStIMm01UTYycysySmoyOXFVbTZreDlqandIdDNpdXFHbTMvZXlEcjlWQUNnVm42eXJvQzBFS0xFaGowUFpjM0FQNWdrakZCV2t3djVzbm5ZS09RVEpjeUl3M1pkdHlTSUd6Zkt2ckxhNkxyWjFGTEIvVUkxd0hyK3g3K2JJYk5wQzdoMUlxOFhtdSs5NHFtR3R2bDR3cTdXNkRLdFZUb0p2ZisrN1ZGQnJIMUhpanhoZk5EdmxXdDFQUHJOWDAxK28wbVVmdURFLzRhQWVEMXAyOGdwS2U2d3FWeGhwdUhmSDFMWTZDckVwcDdsLzd4cyttWjNEajdOSld0RG9XZExva2QxYTNYeEp3YmtyV0U5REowV3Fjcm5pWnAzQk8xcFFCWmx3M2RzQXJIMU1sNFlKczVReFNYYVhzazlIdjlpUnFjdDY5TEVBaGlQZkVVbHZOVkdlNWxZbktSNmsyblBaaFF1VklWNERhMjVaQXo5YjMwOTkrMnJvZ2dwRzhma2hSK09JQm1TaTRxMnhyN3ZYN1ZyVHgwYzczWjg3WDB0emZIeXViRXFDNWZHY2pmamR3d2RldmdZV1hxaGszOWRCRGlyMVB2eDcvQWU4MXpWN0hQTlVFa2VCZmFFNkFFWkpLSStBSlhHVTB5ZTU3aXFwbU1xcFF6N1JSUGJ0djU1T2daSXJtNEE5YTd2bklXVWFKTFlJb1Y4MDNyZkhCVS9iVlZIWUtVcUtEMDAzR2pqTkpOUkxVZkFFclJUYUZrc2liS04yYVI4Vlg0SWtHMVV6RnQ0WGFGMkVUbGNESUYyWFNnVXBUYjU2Q2ZUbHViaC91NzlkU2ZvREpZQkRJbkpBQ0prOHRxdlRId2VuTDE0dmpQLzVhbnJ6OS9mWVRmK3ZKM3NGd3dsa25KcndORk81N0o3NS9raG1ZZmxzclVEVTJYWEEyN2I2UHpYNVpzaDFBRzVXcUF6VkkyTm1sNzUyckdqRjhaOWZIYXp1UFcxR21wdzBYWTExVkRTcmZNZXJVZTNWazlBVHBkRHh1UDFLNGp0UDQvVDdndVBObUtUWDNTdmlHUUZrWWFMWEJ0S0dzVkVRKzA1UHFtaE03MW9vdFpXcy9uTCtQV1NjK3grWnh4NC9TSFRnWUR3YitUeG1OcUN0TUZXVnIwS1czTFZieFNpUjZPUGluTnZidnVnS1ZoczJ0SjF1L2Fla2ZVTzhiOUVacC9IL2pxQ0JFbU05dktOb3VsbXZBdjUrNzZZR0x1OWs5b0p2T1dTOUNIcUQyV2JjeTQwcFFwUWpycTc1Y0tyLzgrci9UdEg3dXRTUEQ3aTZZRWNUOXdGdG5iMFdGN2docHU5dXZVMU1DV0VLNlB3K2JBbHB0UmpUdE9zaE5HdmVNTW1jRzZiQ0NIVGt3bUlsMnFqSnkzWlR0SFhuN2JqdTZmZEx6ejRmQVNhc1VRUlhQN3ZvQTNXRzRXM1pxajByVmp4RmlWWjlQcVpnOXYwSHhzTnRqY3ViL0JFSG1uYXpwdkhBQjlxcVZmUWY4YndBQUFQLy9uV3hWcmd3Z0FBQT0iCnJ1bmNtZDoKICAtICJzaCAvZXRjL2NsdXN0ZXItYXBpL2szcy9ib290c3RyYXAuc2ggc2VydmVyIHYxLjM2LjMrazNzMSAvdmFyL2xpYi9yYW5jaGVyL2szcyIK
  kind: Secret
  metadata:
    creationTimestamp: "2026-12-31T12:15:02Z"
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
            k:{"uid":"90a89156-0cef-485e-aac1-7c630fcfdb81"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-31T12:15:02Z"
    name: example-mz92g
    namespace: released
    ownerReferences:
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesConfig
      name: example-mz92g
      uid: 90a89156-0cef-485e-aac1-7c630fcfdb81
    resourceVersion: "772"
    uid: 55ae5954-6d7c-4b83-a9e9-ef6d4c23d888
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJyekNDQVZhZ0F3SUJBZ0lRQ1JWeW00R09UWVVSVjh6Q04zemU0VEFLQmdncWhrak9QUVFEQWpBa01TSXcKSUFZRFZRUUREQmxyTTNNdGNtOXZkQzF3Y205NGVVQXhOems0TnpFNU1qTTFNQjRYRFRJMk1USXpNVEV5TURnMQpOVm9YRFRNMk1USXlPREV5TVRNMU5Wb3dLekVwTUNjR0ExVUVBd3dnYXpOekxYSmxjWFZsYzNRdGFHVmhaR1Z5CkxXTmhRREUzT1RnM01Ua3lNelV3V1RBVEJnY3Foa2pPUFFJQkJnZ3Foa2pPUFFNQkJ3TkNBQVNxbGcrRUpWVUIKdDhxN0xFYWlpVnpIOXFxaU9Nb0ZTNTNMVzg3dVQyaXF6TG0rUEZTNmkyVUNwWHh4MmRkMEZWRjI3cHhkSVZLUwp6Um5SMFVYNXJqa0dvMk13WVRBT0JnTlZIUThCQWY4RUJBTUNBWVl3RHdZRFZSMFRBUUgvQkFVd0F3RUIvekFkCkJnTlZIUTRFRmdRVWxPSGx1ZklxdlJMbzhjRSthNFQ5akpMcHBDTXdId1lEVlIwakJCZ3dGb0FVRFVCOVdrelMKL0U2ay9QNWEvWDlGcERVQmppNHdDZ1lJS29aSXpqMEVBd0lEUndBd1JBSWdNdlNlTytlN1ROLzZoUGhkZ05heQpmOUNQRTdvalBqRFhWWVNKdWQ3UjRMOENJQ24wWGx6YlUzWFNUMVBRRVlPUDQwSnhOeXdFc0pkZGlJWiszVloyCkhFOXcKLS0tLS1FTkQgQ0VSVElGSUNBVEUtLS0tLQotLS0tLUJFR0lOIENFUlRJRklDQVRFLS0tLS0KTUlJQml6Q0NBVENnQXdJQkFnSVFJVU9oZ1VkcFlHM1NRcHdyYTQvRkZUQUtCZ2dxaGtqT1BRUURBakFrTVNJdwpJQVlEVlFRRERCbHJNM010Y205dmRDMXdjbTk0ZVVBeE56azROekU1TWpNMU1DQVhEVEkyTVRJek1URXlNRGcxCk5Wb1lEekl3TlRZeE1qSXpNVEl4TXpVMVdqQWtNU0l3SUFZRFZRUUREQmxyTTNNdGNtOXZkQzF3Y205NGVVQXgKTnprNE56RTVNak0xTUZrd0V3WUhLb1pJemowQ0FRWUlLb1pJemowREFRY0RRZ0FFZVBzZUppdjZVa2VXc1pBZwpWNy94eFgvRkNjUFZ2RXNZcGhWQWVUYW9mUjdLZFA4azBCKzNOYmVPVDlQeDd3SjRpSWtiU3Q1bW8vaUJaN3BvCnV1dU5aS05DTUVBd0RnWURWUjBQQVFIL0JBUURBZ0dHTUE4R0ExVWRFd0VCL3dRRk1BTUJBZjh3SFFZRFZSME8KQkJZRUZBMUFmVnBNMHZ4T3BQeitXdjEvUmFRMUFZNHVNQW9HQ0NxR1NNNDlCQU1DQTBrQU1FWUNJUUN2S2JLMAp6YVVkM0ptRXNzcUJmbWxYWDhselVvSUxCZ1UxWlM1SE9ic3UzZ0loQUlzMVBGaGdjWlgyVHFuY1BQZ28xQzN4CkliR3J3QXAwRW5iaUxFN3BCSVlzCi0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSURKMWdZUWRodm1PS0hhS2VmSE5MdWxyU2htK3lRR0pqTUFHQmM0bmI3OHVvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFcXBZUGhDVlZBYmZLdXl4R29vbGN4L2Fxb2pqS0JVdWR5MXZPN2s5b3FzeTV2anhVdW90bApBcVY4Y2RuWGRCVlJkdTZjWFNGU2tzMFowZEZGK2E0NUJnPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2026-12-31T12:13:56Z"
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
            k:{"uid":"1c213f61-4e33-4bf2-bd59-499f771022d5"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-31T12:13:56Z"
    name: example-proxy
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 1c213f61-4e33-4bf2-bd59-499f771022d5
    resourceVersion: "498"
    uid: 261b998e-fb01-4181-932a-6ae1f196eb6c
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    cca.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJoVENDQVN5Z0F3SUJBZ0lRWk92ZHRnNXNmb0d2S3N1aE8wTmRiREFLQmdncWhrak9QUVFEQWpBaU1TQXcKSGdZRFZRUUREQmRyTTNNdGNtOXZkQzFqWTJGQU1UYzVPRGN4T1RJek5UQWdGdzB5TmpFeU16RXhNakE0TlRWYQpHQTh5TURVMk1USXlNekV5TVRNMU5Wb3dJakVnTUI0R0ExVUVBd3dYYXpOekxYSnZiM1F0WTJOaFFERTNPVGczCk1Ua3lNelV3V1RBVEJnY3Foa2pPUFFJQkJnZ3Foa2pPUFFNQkJ3TkNBQVRydUdja1QzQUlVZEw1NjZaVUNROUwKVlpYdUxJc0h6dkFzTEMvT2dJckJUTHlMUmpubkw2RnBxcVFKYk90S1ZURDFsWWduUk8zdEk2dU9WMWxDT0JBRwpvMEl3UURBT0JnTlZIUThCQWY4RUJBTUNBWVl3RHdZRFZSMFRBUUgvQkFVd0F3RUIvekFkQmdOVkhRNEVGZ1FVCjhNaTZjVlhoc0h0T0RacEpMbm41UmlIa2NMTXdDZ1lJS29aSXpqMEVBd0lEUndBd1JBSWdkdTVETUx6S212SjcKSEhhMmFaY2RNZmlmeW1UNko1anJTS0xqc1pPMzN3TUNJR3RNVTljS085b2NFYU5PWFhYQTZrVlR0OUhTUW5sMQovWW5zNTdRNDFleWIKLS0tLS1FTkQgQ0VSVElGSUNBVEUtLS0tLQo=
    cca.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUlYV1J5Z2ZSL0lEcWVDdTNCTVNqcytEcUc5NDdyUndjdXY0cVBaaDFQSWhvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFNjdobkpFOXdDRkhTK2V1bVZBa1BTMVdWN2l5TEI4N3dMQ3d2em9DS3dVeThpMFk1NXkraAphYXFrQ1d6clNsVXc5WldJSjBUdDdTT3JqbGRaUWpnUUJnPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
    etcd-peer.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJrakNDQVRpZ0F3SUJBZ0lRUW9aZllyRmJ1UzVYNDB5Q2RjclNsekFLQmdncWhrak9QUVFEQWpBb01TWXcKSkFZRFZRUUREQjFyTTNNdGNtOXZkQzFsZEdOa0xYQmxaWEpBTVRjNU9EY3hPVEl6TlRBZ0Z3MHlOakV5TXpFeApNakE0TlRWYUdBOHlNRFUyTVRJeU16RXlNVE0xTlZvd0tERW1NQ1FHQTFVRUF3d2Rhek56TFhKdmIzUXRaWFJqClpDMXdaV1Z5UURFM09UZzNNVGt5TXpVd1dUQVRCZ2NxaGtqT1BRSUJCZ2dxaGtqT1BRTUJCd05DQUFRZEZBN1YKbUI3aHpkUVBkZ1BFTUFxRnE2QWdnaERwS3VNWUp4RHZ0WDAwckNrSHNJZzdINW9hRS94bWx3L0VQbjJkb1lJQwpPakRPblpWb29SQzU2YmI4bzBJd1FEQU9CZ05WSFE4QkFmOEVCQU1DQVlZd0R3WURWUjBUQVFIL0JBVXdBd0VCCi96QWRCZ05WSFE0RUZnUVVJU0NBL0pVZlZQNURnVTNqWjJ0SW1CajJzS1V3Q2dZSUtvWkl6ajBFQXdJRFNBQXcKUlFJaEFMU0pnZmhrdXk4aWNPbWpuVDdZcU1XcnBLck9FdlFLYUZ0ZHFObVBsdnVmQWlBcndSOS9vSWZMU1czNgp0QzE3L3F6ZGhhakFZKys1NUxuUVV4MkdibHNlcUE9PQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCg==
    etcd-peer.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSU9Zb3FXOHdIVFYzT2dCVExoR0RJTk94dFpOWVhBaEc0eHZhL283R1pJaExvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFSFJRTzFaZ2U0YzNVRDNZRHhEQUtoYXVnSUlJUTZTcmpHQ2NRNzdWOU5Ld3BCN0NJT3grYQpHaFA4WnBjUHhENTluYUdDQWpvd3pwMlZhS0VRdWVtMi9BPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
    etcd.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJpRENDQVM2Z0F3SUJBZ0lRWnRTT3FrdFQrdncraUl6Z2RLZGZiakFLQmdncWhrak9QUVFEQWpBak1TRXcKSHdZRFZRUUREQmhyTTNNdGNtOXZkQzFsZEdOa1FERTNPVGczTVRreU16VXdJQmNOTWpZeE1qTXhNVEl3T0RVMQpXaGdQTWpBMU5qRXlNak14TWpFek5UVmFNQ014SVRBZkJnTlZCQU1NR0dzemN5MXliMjkwTFdWMFkyUkFNVGM1Ck9EY3hPVEl6TlRCWk1CTUdCeXFHU000OUFnRUdDQ3FHU000OUF3RUhBMElBQkUvc21SQzcrNWtvTU1lSHdrczcKUEY2U3AvaFZCWWRndTh4MHo4dVJsNmtiNnhWelVtZjF6c0F0Y2JlWGg0ZVhjb1V4U0xabzRsdWpES2hWV2prdwo5TENqUWpCQU1BNEdBMVVkRHdFQi93UUVBd0lCaGpBUEJnTlZIUk1CQWY4RUJUQURBUUgvTUIwR0ExVWREZ1FXCkJCVEMrWXhINzBIK0pNVS9kZFlvVThpdVJjSE91akFLQmdncWhrak9QUVFEQWdOSUFEQkZBaUVBdVNTYW9FcmYKc2lnUFZXRGdqWEdvbUdJME9wVitmd2ZhV3F1UjNvYkJYd1FDSUU4a3ltVmRpNkt4cXBXVXMrRnRuTm1peDFFWApUcWF4WnljaEN2anlJcW1YCi0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K
    etcd.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSU92TjYwaDc3NFowbUFNc3huQW02SGxUQnBta1cwOHVuQVozbVFqaTNOUi9vQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFVCt5WkVMdjdtU2d3eDRmQ1N6czhYcEtuK0ZVRmgyQzd6SFRQeTVHWHFSdnJGWE5TWi9YTwp3QzF4dDVlSGg1ZHloVEZJdG1qaVc2TU1xRlZhT1REMHNBPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
    proxy.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJpekNDQVRDZ0F3SUJBZ0lRSVVPaGdVZHBZRzNTUXB3cmE0L0ZGVEFLQmdncWhrak9QUVFEQWpBa01TSXcKSUFZRFZRUUREQmxyTTNNdGNtOXZkQzF3Y205NGVVQXhOems0TnpFNU1qTTFNQ0FYRFRJMk1USXpNVEV5TURnMQpOVm9ZRHpJd05UWXhNakl6TVRJeE16VTFXakFrTVNJd0lBWURWUVFEREJsck0zTXRjbTl2ZEMxd2NtOTRlVUF4Ck56azROekU1TWpNMU1Ga3dFd1lIS29aSXpqMENBUVlJS29aSXpqMERBUWNEUWdBRWVQc2VKaXY2VWtlV3NaQWcKVjcveHhYL0ZDY1BWdkVzWXBoVkFlVGFvZlI3S2RQOGswQiszTmJlT1Q5UHg3d0o0aUlrYlN0NW1vL2lCWjdwbwp1dXVOWktOQ01FQXdEZ1lEVlIwUEFRSC9CQVFEQWdHR01BOEdBMVVkRXdFQi93UUZNQU1CQWY4d0hRWURWUjBPCkJCWUVGQTFBZlZwTTB2eE9wUHorV3YxL1JhUTFBWTR1TUFvR0NDcUdTTTQ5QkFNQ0Ewa0FNRVlDSVFDdktiSzAKemFVZDNKbUVzc3FCZm1sWFg4bHpVb0lMQmdVMVpTNUhPYnN1M2dJaEFJczFQRmhnY1pYMlRxbmNQUGdvMUMzeApJYkdyd0FwMEVuYmlMRTdwQklZcwotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCg==
    proxy.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUtwVmU1VVZZdUkybjIvSmw5TEQ0V0FETGU3YlQ2VFJtaEh1TFA1anYwVlNvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFZVBzZUppdjZVa2VXc1pBZ1Y3L3h4WC9GQ2NQVnZFc1lwaFZBZVRhb2ZSN0tkUDhrMEIrMwpOYmVPVDlQeDd3SjRpSWtiU3Q1bW8vaUJaN3BvdXV1TlpBPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
    tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJoRENDQVNxZ0F3SUJBZ0lRUE9mdHlsVDlrU1dnWjJFaW9tUG9hekFLQmdncWhrak9QUVFEQWpBaE1SOHcKSFFZRFZRUUREQlpyTTNNdGNtOXZkQzFqWVVBeE56azROekU1TWpNMU1DQVhEVEkyTVRJek1URXlNRGcxTlZvWQpEekl3TlRZeE1qSXpNVEl4TXpVMVdqQWhNUjh3SFFZRFZRUUREQlpyTTNNdGNtOXZkQzFqWVVBeE56azROekU1Ck1qTTFNRmt3RXdZSEtvWkl6ajBDQVFZSUtvWkl6ajBEQVFjRFFnQUVzZzhSd2hQN0RGblNNMnhKOXlYVlcrcTcKRzlvSkhLOW9ybGhZYVFSRHFSTU9mL2gxZUh2WVh6MWVNU3BFak16VE42bkU4M1E2K1BlRS9GbUI0NHlNc3FOQwpNRUF3RGdZRFZSMFBBUUgvQkFRREFnR0dNQThHQTFVZEV3RUIvd1FGTUFNQkFmOHdIUVlEVlIwT0JCWUVGR1lRCkoxb0NBb3hEb3hRR1h3cHRVVXY2YkFya01Bb0dDQ3FHU000OUJBTUNBMGdBTUVVQ0lRRGplY1lhd2dYd0xSVFoKN1FpRStoVVFaUXl1a2hUaXpZSVJOQ0xSMS9jdExRSWdjOHNDQXN2QU9MOXkrNlMyRTlOVHRGOXhTc3J0UVBvNgp2Q2pGakhYNFA2VT0KLS0tLS1FTkQgQ0VSVElGSUNBVEUtLS0tLQo=
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUsyMDhkZEZWU3NqTUVVNDdPeWZFRnJRMytVa2twTFM5aTJWODg3eWZJaGtvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFc2c4UndoUDdERm5TTTJ4Sjl5WFZXK3E3RzlvSkhLOW9ybGhZYVFSRHFSTU9mL2gxZUh2WQpYejFlTVNwRWpNelRONm5FODNRNitQZUUvRm1CNDR5TXNnPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2026-12-31T12:13:56Z"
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
            k:{"uid":"1c213f61-4e33-4bf2-bd59-499f771022d5"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-31T12:13:56Z"
    name: example-root
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 1c213f61-4e33-4bf2-bd59-499f771022d5
    resourceVersion: "493"
    uid: c8535108-c138-4fe9-9226-0f29dcd05a1e
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    tls.crt: LS0tLS1CRUdJTiBQVUJMSUMgS0VZLS0tLS0KTUZrd0V3WUhLb1pJemowQ0FRWUlLb1pJemowREFRY0RRZ0FFSXA2elhrNm9XWWhYQmJHQTNpYlRLS21US0tFTwpuTXVRbERtSWVyTUdLSnQra1dJQ29qWjJZTXpINU1sVG02RFpPSHRZWHU5bGI2OEkrcXdDSk12dDlRPT0KLS0tLS1FTkQgUFVCTElDIEtFWS0tLS0tCg==
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSVBSRTdBL2FtQjloR2FyWTI2TXFCUUlsNjdCUHBlS1VENjN2ckVjaG9JNWhvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFSXA2elhrNm9XWWhYQmJHQTNpYlRLS21US0tFT25NdVFsRG1JZXJNR0tKdCtrV0lDb2paMgpZTXpINU1sVG02RFpPSHRZWHU5bGI2OEkrcXdDSk12dDlRPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2026-12-31T12:13:56Z"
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
            k:{"uid":"1c213f61-4e33-4bf2-bd59-499f771022d5"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-31T12:13:56Z"
    name: example-sa
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 1c213f61-4e33-4bf2-bd59-499f771022d5
    resourceVersion: "499"
    uid: 669279cb-8704-4ef5-a9ce-2ea8a3cdef4f
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    current: ZTM2M2M5MTcyODQ4
    e363c9172848: MTg0ZDUwYzAzODZkY2RlZjU5MmQ5ZjA3MDU2NzA2MWY=
    e363c9172848.agent-token: MjQ3MTg3ZTBjOTcwMzM2M2M4MTRkMTgyN2YwOGQ0MGQ=
  kind: Secret
  metadata:
    creationTimestamp: "2026-12-31T12:14:15Z"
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
          f:current: {}
          f:e363c9172848: {}
          f:e363c9172848.agent-token: {}
        f:metadata:
          f:labels:
            .: {}
            f:cluster.x-k8s.io/cluster-name: {}
            f:clusterctl.cluster.x-k8s.io/move: {}
            f:controlplane.cluster.x-k8s.io/k3s-managed: {}
          f:ownerReferences:
            .: {}
            k:{"uid":"1c213f61-4e33-4bf2-bd59-499f771022d5"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-31T12:14:15Z"
    name: example-snapshot-tokens
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 1c213f61-4e33-4bf2-bd59-499f771022d5
    resourceVersion: "615"
    uid: 5addc092-4d51-4522-bd05-83ffda8452e7
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    agent-token: MjQ3MTg3ZTBjOTcwMzM2M2M4MTRkMTgyN2YwOGQ0MGQ=
    value: MTg0ZDUwYzAzODZkY2RlZjU5MmQ5ZjA3MDU2NzA2MWY=
  kind: Secret
  metadata:
    annotations:
      controlplane.cluster.x-k8s.io/k3s-token-ca-hash: db5f8254248dcdc188ea10b40b9a987deffd487f0bd6e3c73f6bb0b60f1a5e4b
      controlplane.cluster.x-k8s.io/k3s-token-verified: 4de08057e36c1686f510dfcfa0f07f1046666476ebf9aa141ef51f49099ca71c
    creationTimestamp: "2026-12-31T12:13:56Z"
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
            k:{"uid":"1c213f61-4e33-4bf2-bd59-499f771022d5"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-31T12:13:56Z"
    name: example-token
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 1c213f61-4e33-4bf2-bd59-499f771022d5
    resourceVersion: "501"
    uid: d8adc85a-ea0c-40e7-aa72-3d5af0e89ccf
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    format: Y2xvdWQtY29uZmln
    value: IyMgdGVtcGxhdGU6IGppbmphCiNjbG91ZC1jb25maWcKd3JpdGVfZmlsZXM6CiAgLSBwYXRoOiAiL2V0Yy9yYW5jaGVyL2szcy9jb25maWcueWFtbCIKICAgIHBlcm1pc3Npb25zOiAiMDYwMCIKICAgIGNvbnRlbnQ6ICJrdWJlbGV0LWFyZzpcbiAgLSBcInByb3ZpZGVyLWlkPXt7ICgoKGRzLm1ldGFfZGF0YXxkZWZhdWx0KHt9KSkucHJvdmlkZXJfaWR8c3RyaW5nfHRvanNvbilbMTotMV18dG9qc29uKVsxOi0xXSB9fVwiXG5ub2RlLXRhaW50OlxuICAtIFwibm9kZS5jbHVzdGVyLngtazhzLmlvL3VuaW5pdGlhbGl6ZWQ6Tm9TY2hlZHVsZVwiXG5zZXJ2ZXI6IFwiaHR0cHM6Ly8xMC4yMTMuMjUwLjMzOjY0NDNcIlxudG9rZW46IFwiSzEwZGI1ZjgyNTQyNDhkY2RjMTg4ZWExMGI0MGI5YTk4N2RlZmZkNDg3ZjBiZDZlM2M3M2Y2YmIwYjYwZjFhNWU0Yjo6bm9kZToyNDcxODdlMGM5NzAzMzYzYzgxNGQxODI3ZjA4ZDQwZFwiXG4iCiAgLSBwYXRoOiAiL2V0Yy9zeXN0ZW1kL3N5c3RlbS9rM3MtYWdlbnQuc2VydmljZS5kLzEwLW1vdW50cy5jb25mIgogICAgY29udGVudDogfAogICAgICBbVW5pdF0KICAgICAgUmVxdWlyZXNNb3VudHNGb3I9L3Zhci9saWIvcmFuY2hlci9rM3MKICAtIHBhdGg6ICIvZXRjL2NsdXN0ZXItYXBpL2szcy9ib290c3RyYXAuc2giCiAgICBwZXJtaXNzaW9uczogIjA2MDAiCiAgICBlbmNvZGluZzogZ3orYjY0CiAgICBjb250ZW50OiAiSDRzSUFBQUFBQUFDLzVSWmUzUGJ0ckwvbjU5aWc5QVBxYUVvV1RlM3Q4ckl1VDVOMnFNbWRUSjIyblNPazJoZ0VoSlJVd0FEZ0haVXg5LzlEQjRrUVpxMmszODhKckRZWGV6anQ3dlE0MGZ4T1dXeHpJSnp6dFZTOEp6TXc0bjl1Q1JDVXM3bTRZSDlUckhDODNEcVBxaVloOWZqblhoNFl4Y2tZWW95a3M5alViSTR5VXVwaUlod1FXTzlMWlhBUlNUTEpDRlNqaEsrS1hLaWlEMkoxNWl5ZVh5SlJaelQ4empKZVpuR01oRzBVREl1aUlnMFZYd3hsVkhOcVJJcExtbEM1aGRUR1p3QkN1c3JJSmlEM2lRQ1BzTFhyOUNsanZDYU1PV1lLS3pJWEpTTVViYTJTMHBRSXVlVHNmM0s2WWFxdVNNMldpMUxrYzh6cFFvNWkrTTFVYU9McVJ4UjdwTzA2V1c1Y1FzSlhxNW9UdHpYaGtwSjJYcHVQbGFZNXNFWlBJS0lWSGRKcVlnSnU2U0NzdzFoQ3RuYmpPN2FOa2E0WGh5ZnZqdDYvWHI1YW5xNlBIMjFlTHQ4OGViOThlczNSeTltMFEyQ1IzTlFvaVNlWGR4dGc3ZEg3LzQ5RC9YZldWeEtFZWM4d2JtT2psbk1DNlgvQ1I1QndqY2J6RktJTGtIUkRlR2xnc000SlpjeEsvTzhabWxOaGlxS244Wmo1T3lCdC9zRHVBNUlrbkZBTFpmT0lCeWl3QVdUdG9VaDlGeWsxMGhhOHdIMHk5SGk5Y3NYNWh3YzdoNEU1QXRWTUtsWUVKYTJPWlJ5SGo0UEVpd0poQTFib0N4d3poL0FiZDZFcFNRRmdrVytmUUpYVkdWZ1dYa3NTbW5FdzdObmdWVnhvUDhkRGtBUVZRcW1QNGpFU1JPaDFhR0lFUmhiUjlTcWEwdEFwVCs4L0d2eHpsNkFYekZ6bXpPSS9nRVVIcmhRU0RKK3hTQ0s3QklLSjZqMmdkWUZrTW9JNklDRGNBSUpabnNLemdtczZTVmhvRGlFQjZqaU9LMDVibmhxT1U2L2tXT0dMd25vNVExUENZVFQyb3U0S0Nvdm5ObW9ydlIycGhrSG00dVVDb2dLSGJnVERTWXhndDFkU0xDeTFJZUhSb1hkWFJBYnU5TFdobkdWVWJiV211aWI0VlM3UzNId3RLelZTVEtTWEN5RmRxa2dWcTBWRjQ2YnBxVU1ZcUtTV0dDV1pFUm95SWtUemxaMFBkcmlUZTZsSFlxSHI2YnlaNXNNTWg0K2c1UUhqMkF0U0FIUlp5cmg1OFh5OThYcDZlTDQxK1Z2aStQZmpwWi9IcDNFRlFNdFRGOGtDSDBVOEhjaHd4SXdBL0tsRUVScUZBYXUwWXd5cVRCTENHZ3NCcFZoQlNxakVqWTR5U2dqa0hJaUs1Zk1JTndQckVhWWN0anJWZW5zS1BvUGp2NFpSejh0UHc3M09ncENSbkFLRVlOSk1FQkJ5aG1wVGVsdTNtOUVENTdDQ1hMV09mTnd6ZkszOGNaMTJTaEppKzg4bk1UaGRVMzYrUEV3dnZFUzMrV3J5MEYzQmdWMEJXY2Q4SlFaRmlRZHlRekJ4MmM2S0ZndzZ0OFBha1ZXTkJBYmlGWXRsUDFTY0tFa0N2WnRoczdnajlPVFNjUExYS2dMTlNXVFJNSGlsOU9nM0dCNUFlTWZmd3dzSTNqNy9rWDFiMVRBWVo4a0F3aytZQVNEcm9DejFqNUU1SE9GSjE2R3RJems4T3hPSUF1NkJxelU4V0JxM0RaaHJYQ1NBZ3Jmdm45aFVqUkpJVzVGVE1xdldNNnhUVHU2OGd0SlVvcmNxeUxPVDJZMWtxZXIxeEJGQ1dlTUpDcXFLc3JrS1VUUkJuOHhDekE1R05mWVdoZG9GSkJja3NDRmthbElzeC9xOHdmakc3aGFFd1hSWjRnVVRDQjZBMUVma3hXdGF4SlJTZWFEc0VmYmhiWFdsVnYrTlJtYzV5WWtkM2Qxd0VxNFk5dXd2UGJpWG9PYUl3QXJGM0FkSTdYT0RjNVhDcERVRmtpbm5xNHpQaVJXZDVJVzd2dkVDZ0pVQXVOOTRpZTNtSjlwekdqYlVwYWJYaHZwemlqY2x4aytlUHEvc3R3WURRYTJqNm4yZDNaZ2VLTTd1cnM0UG1DaWNHTFFWTytZNjJveEhlNVBnUEdPSVEzN2ZxTTUvazEzWVNKRGU3T3hhWE1CdzI0VzlibjRSb2RBNFBkcmY3NDhPVjI4T1o2SGZnTU90enE2MDNkSEorL21wbzhMbS9BR21YMnJXTDlYYnBkSEo5UEZ4SVB0cE45TnRqMjc0cVVHOG4zemNUR1ZFRVdPOStCMlIxSEhseWJrckYzVVRKbHpCVjZVRE5rZXJrSmVMUWFRYnVPR3VxR0V5bWh0RTZKaDFaVjFXcGsrZ2RUVTBCYURHV2o3NG0yRmwwWXNxbnM3WjhLTHFhMklIYlA5YTNHOGZMRTRtZjBROXF6R054ZFRxVDN5LzdVbk1peVhjaXNWMlZpNDlMRFNMaWZLQjh6cW1GUllxQXBmdTR3Y3FqYm5EVFZFRWVQUmVjNU54UHBqa29QUDIvTkl5VFIxQTFBbTZQcDJxMVdzTUlMZFFDU1JZOTJWWkZYeGtKYktaVmw4ODBXb2pIQ2k2Q1dCS1BwY1VxSnU4YTlqMDdWREx6OExDWHVmMFBQOS9Hdk8xd1AwZkFaRDlQenNFNEtQZS9lMmdNTlduSytvYzN0NVRpelJ2TGx6YkFmUU9CRWtqWEc2b1d6VTBObHpCVmJaUEJZRXA5dC9iUGZTbVdITm1GcDNMdmZJTW9TeDNzdjFPTnFSVTBvaS9FdzAreXFIS0dvb0s5SE5DZ0pjcWd5dU1vNDNGQ0lPZTM5THpvek8xeVBiTDR3MDV3VmJjZk1Qd3h0eXN3Y0hUV1FPUE5ON044WUZqUzhuTWVNcGtWV2ZweGs4dGs2ZDZZM1pUV1BlNzFEWmxQUkk0S3RxVTB0RS9veDZjTGhiejRneTQxZkxuSzhmaUxXL2VTa1l6cTE4eHFNQ3I0blFOVzQ2aHFqc1R4eWxFY2FTSVB1MHdkZHhpM0NVODdYckwyem5XdGRNOTBqUTlLeXVWWHovNjh0M0p6L1B2WFRUTFl4SWtKdW5FN3hNaUZCMFJSTTlNSGVZSGFMUU1qQkNyY2kwTGhqbUVVWVBZSTNVUWxDbVZyQlh2eEY5WU9RTFNYVEc3OGdQVEU4TFkyZ0N0b080ZnZaWERaQVJZZ2M4TTJiK09LNGJON3NWeUMxTGFzZTdSNlNsS0psc3FtMHBjdDB5RURPWjdNbjRrMDIwR2FBUCs2UGhod0VLNHcrVHVOanpZZW1uY2ZRM3A4emtNQnJFQldYclpteFJZcXVubGdrY3dCVCtCNTZhY2VVN1d0VFZSVStIMm01UTYycysySmoyOXFVbTZreDlqandIdDNpdXFHbTMvZXlEcjlWQUNnVm42eXJvQzBFS0xFaGowUFpjM0FQNWdrakZCV2t3djVzbm5ZS09RVEpjeUl3M1pkdHlTSUd6Zkt2ckxhNkxyWjFGTEIvVUkxd0hyK3g3K2JJYk5wQzdoMUlxOFhtdSs5NHFtR3R2bDR3cTdXNkRLdFZUb0p2ZisrN1ZGQnJIMUhpanhoZk5EdmxXdDFQUHJOWDAxK28wbVVmdURFLzRhQWVEMXAyOGdwS2U2d3FWeGhwdUhmSDFMWTZDckVwcDdsLzd4cyttWjNEajdOSld0RG9XZExva2QxYTNYeEp3YmtyV0U5REowV3Fjcm5pWnAzQk8xcFFCWmx3M2RzQXJIMU1sNFlKczVReFNYYVhzazlIdjlpUnFjdDY5TEVBaGlQZkVVbHZOVkdlNWxZbktSNmsyblBaaFF1VklWNERhMjVaQXo5YjMwOTkrMnJvZ2dwRzhma2hSK09JQm1TaTRxMnhyN3ZYN1ZyVHgwYzczWjg3WDB0emZIeXViRXFDNWZHY2pmamR3d2RldmdZV1hxaGszOWRCRGlyMVB2eDcvQWU4MXpWN0hQTlVFa2VCZmFFNkFFWkpLSStBSlhHVTB5ZTU3aXFwbU1xcFF6N1JSUGJ0djU1T2daSXJtNEE5YTd2bklXVWFKTFlJb1Y4MDNyZkhCVS9iVlZIWUtVcUtEMDAzR2pqTkpOUkxVZkFFclJUYUZrc2liS04yYVI4Vlg0SWtHMVV6RnQ0WGFGMkVUbGNESUYyWFNnVXBUYjU2Q2ZUbHViaC91NzlkU2ZvREpZQkRJbkpBQ0prOHRxdlRId2VuTDE0dmpQLzVhbnJ6OS9mWVRmK3ZKM3NGd3dsa25KcndORk81N0o3NS9raG1ZZmxzclVEVTJYWEEyN2I2UHpYNVpzaDFBRzVXcUF6VkkyTm1sNzUyckdqRjhaOWZIYXp1UFcxR21wdzBYWTExVkRTcmZNZXJVZTNWazlBVHBkRHh1UDFLNGp0UDQvVDdndVBObUtUWDNTdmlHUUZrWWFMWEJ0S0dzVkVRKzA1UHFtaE03MW9vdFpXcy9uTCtQV1NjK3grWnh4NC9TSFRnWUR3YitUeG1OcUN0TUZXVnIwS1czTFZieFNpUjZPUGluTnZidnVnS1ZoczJ0SjF1L2Fla2ZVTzhiOUVacC9IL2pxQ0JFbU05dktOb3VsbXZBdjUrNzZZR0x1OWs5b0p2T1dTOUNIcUQyV2JjeTQwcFFwUWpycTc1Y0tyLzgrci9UdEg3dXRTUEQ3aTZZRWNUOXdGdG5iMFdGN2docHU5dXZVMU1DV0VLNlB3K2JBbHB0UmpUdE9zaE5HdmVNTW1jRzZiQ0NIVGt3bUlsMnFqSnkzWlR0SFhuN2JqdTZmZEx6ejRmQVNhc1VRUlhQN3ZvQTNXRzRXM1pxajByVmp4RmlWWjlQcVpnOXYwSHhzTnRqY3ViL0JFSG1uYXpwdkhBQjlxcVZmUWY4YndBQUFQLy9uV3hWcmd3Z0FBQT0iCnJ1bmNtZDoKICAtICJzaCAvZXRjL2NsdXN0ZXItYXBpL2szcy9ib290c3RyYXAuc2ggYWdlbnQgdjEuMzYuMytrM3MxIC92YXIvbGliL3JhbmNoZXIvazNzIgo=
  kind: Secret
  metadata:
    creationTimestamp: "2026-12-31T12:14:15Z"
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
            k:{"uid":"30f34827-c376-45d4-aaaf-28d11331afad"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-31T12:14:15Z"
    name: example-workers-cb77b-8xfmk
    namespace: released
    ownerReferences:
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesConfig
      name: example-workers-cb77b-8xfmk
      uid: 30f34827-c376-45d4-aaaf-28d11331afad
    resourceVersion: "622"
    uid: 8959b4d4-a05c-4bdb-bd03-f152d41532bd
  type: cluster.x-k8s.io/secret
kind: List
metadata:
  resourceVersion: ""
