apiVersion: v1
items:
- apiVersion: cluster.x-k8s.io/v1beta2
  kind: Cluster
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"cluster.x-k8s.io/v1beta2","kind":"Cluster","metadata":{"annotations":{},"name":"example","namespace":"released"},"spec":{"controlPlaneRef":{"apiGroup":"controlplane.cluster.x-k8s.io","kind":"KThreesControlPlane","name":"example"},"infrastructureRef":{"apiGroup":"infrastructure.cluster.x-k8s.io","kind":"SandboxCluster","name":"example"}}}
    creationTimestamp: "2026-12-26T03:14:13Z"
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
      time: "2026-12-26T03:14:13Z"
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
      time: "2026-12-26T03:14:16Z"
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
      time: "2026-12-26T03:15:43Z"
    name: example
    namespace: released
    resourceVersion: "854"
    uid: 4637cbec-4bd2-42ce-8b3b-1c62bd6be75f
  spec:
    controlPlaneEndpoint:
      host: 10.213.255.33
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
    - lastTransitionTime: "2026-12-26T03:14:50Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: Available
    - lastTransitionTime: "2026-12-26T03:14:47Z"
      message: ""
      observedGeneration: 2
      reason: ProbeSucceeded
      status: "True"
      type: RemoteConnectionProbe
    - lastTransitionTime: "2026-12-26T03:14:15Z"
      message: ""
      observedGeneration: 2
      reason: EndpointOpen
      status: "True"
      type: InfrastructureReady
    - lastTransitionTime: "2026-12-26T03:14:35Z"
      message: ""
      observedGeneration: 2
      reason: Initialized
      status: "True"
      type: ControlPlaneInitialized
    - lastTransitionTime: "2026-12-26T03:14:35Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: ControlPlaneAvailable
    - lastTransitionTime: "2026-12-26T03:14:50Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: WorkersAvailable
    - lastTransitionTime: "2026-12-26T03:14:16Z"
      message: ""
      observedGeneration: 2
      reason: NotRollingOut
      status: "False"
      type: RollingOut
    - lastTransitionTime: "2026-12-26T03:14:15Z"
      message: ""
      observedGeneration: 2
      reason: NotRemediating
      status: "False"
      type: Remediating
    - lastTransitionTime: "2026-12-26T03:14:16Z"
      message: ""
      observedGeneration: 2
      reason: NotScalingDown
      status: "False"
      type: ScalingDown
    - lastTransitionTime: "2026-12-26T03:15:17Z"
      message: ""
      observedGeneration: 2
      reason: NotScalingUp
      status: "False"
      type: ScalingUp
    - lastTransitionTime: "2026-12-26T03:15:43Z"
      message: ""
      observedGeneration: 2
      reason: Ready
      status: "True"
      type: ControlPlaneMachinesReady
    - lastTransitionTime: "2026-12-26T03:14:48Z"
      message: ""
      observedGeneration: 2
      reason: Ready
      status: "True"
      type: WorkerMachinesReady
    - lastTransitionTime: "2026-12-26T03:14:15Z"
      message: ""
      observedGeneration: 2
      reason: UpToDate
      status: "True"
      type: ControlPlaneMachinesUpToDate
    - lastTransitionTime: "2026-12-26T03:14:15Z"
      message: ""
      observedGeneration: 2
      reason: UpToDate
      status: "True"
      type: WorkerMachinesUpToDate
    - lastTransitionTime: "2026-12-26T03:14:14Z"
      message: ""
      observedGeneration: 2
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2026-12-26T03:14:15Z"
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
        - lastTransitionTime: "2026-12-26T03:14:35Z"
          status: "True"
          type: Ready
        - lastTransitionTime: "2026-12-26T03:14:35Z"
          status: "True"
          type: ControlPlaneInitialized
        - lastTransitionTime: "2026-12-26T03:14:35Z"
          status: "True"
          type: ControlPlaneReady
        - lastTransitionTime: "2026-12-26T03:14:16Z"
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
    creationTimestamp: "2026-12-26T03:14:13Z"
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
      time: "2026-12-26T03:14:13Z"
    - apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            .: {}
            f:cluster.x-k8s.io/cluster-name: {}
          f:ownerReferences:
            .: {}
            k:{"uid":"4637cbec-4bd2-42ce-8b3b-1c62bd6be75f"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2026-12-26T03:14:15Z"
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
      time: "2026-12-26T03:14:15Z"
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
      time: "2026-12-26T03:14:15Z"
    name: example
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      name: example
      uid: 4637cbec-4bd2-42ce-8b3b-1c62bd6be75f
    resourceVersion: "456"
    uid: 1ed17dd4-7203-4fe9-8624-b1a246510f1c
  spec:
    controlPlaneEndpoint:
      host: 10.213.255.33
      port: 6443
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T03:14:15Z"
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
    creationTimestamp: "2026-12-26T03:14:13Z"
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
      time: "2026-12-26T03:14:13Z"
    - apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:ownerReferences:
            .: {}
            k:{"uid":"4637cbec-4bd2-42ce-8b3b-1c62bd6be75f"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2026-12-26T03:14:15Z"
    name: example
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      name: example
      uid: 4637cbec-4bd2-42ce-8b3b-1c62bd6be75f
    resourceVersion: "457"
    uid: 452d399c-68b2-4860-b00e-46f040710357
  spec:
    template: {}
- apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
  kind: KThreesConfigTemplate
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"bootstrap.cluster.x-k8s.io/v1beta4","kind":"KThreesConfigTemplate","metadata":{"annotations":{},"name":"example-workers","namespace":"released"},"spec":{"template":{"spec":{"agentConfig":{"providerID":"{{ ds.meta_data.provider_id }}"}}}}}
    creationTimestamp: "2026-12-26T03:14:13Z"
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
      time: "2026-12-26T03:14:13Z"
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:ownerReferences:
            .: {}
            k:{"uid":"4637cbec-4bd2-42ce-8b3b-1c62bd6be75f"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2026-12-26T03:14:15Z"
    name: example-workers
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      name: example
      uid: 4637cbec-4bd2-42ce-8b3b-1c62bd6be75f
    resourceVersion: "463"
    uid: a6a82595-d17a-4611-82db-63e6219af6d4
  spec:
    template:
      spec:
        agentConfig:
          providerID: '{{ ds.meta_data.provider_id }}'
- apiVersion: controlplane.cluster.x-k8s.io/v1beta4
  kind: KThreesControlPlane
  metadata:
    annotations:
      controlplane.cluster.x-k8s.io/k3s-initialized: '{"time":"2026-12-26T03:14:19Z","machine":"example-mwbdr","served":true,"clusterUID":"ad55bf99-df00-412b-9487-9f1d4c47daae","certificates":{"ca":"438c4ee1a62fda7b6cc5810fbbf08f15b0e4e58c1e23ddbe39e038fbb3fc2f0b","cca":"1d02764d14f6077591030f176c702159687198bd259f2cdbdc3cb8107dd66941","etcd":"70ce214788b94670c383232ee3ff6587964e93d75c32ad57229c0e5cbb8d02e3","etcd-peer":"f652765e0da6dbafe05cd2b0abc094fd68dbf921fd1ce7c2c3b54e5a5b1ac001","proxy":"3d13f3e83c230f48177403ee800131dff0453c18a2b81b60f9afba7c74c80ea7","root":"385cb9ba4c4b4331a7819fb2bccd2755a2ea7697a00d5c2e074fc7b6c5af2879","sa":"d0b2a5de0b6e2974deba609fcbc3f4c14ed48a41cf688d31caebe7fb1b5686a8"}}'
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"controlplane.cluster.x-k8s.io/v1beta4","kind":"KThreesControlPlane","metadata":{"annotations":{},"name":"example","namespace":"released"},"spec":{"kthreesConfigSpec":{"agentConfig":{"providerID":"{{ ds.meta_data.provider_id }}"},"serverConfig":{"disableCloudController":true}},"machineTemplate":{"spec":{"infrastructureRef":{"apiGroup":"infrastructure.cluster.x-k8s.io","kind":"SandboxMachineTemplate","name":"example"}}},"replicas":3,"version":"v1.36.3+k3s1"}}
    creationTimestamp: "2026-12-26T03:14:13Z"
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
      time: "2026-12-26T03:14:13Z"
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            .: {}
            f:cluster.x-k8s.io/cluster-name: {}
          f:ownerReferences:
            .: {}
            k:{"uid":"4637cbec-4bd2-42ce-8b3b-1c62bd6be75f"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2026-12-26T03:14:15Z"
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:controlplane.cluster.x-k8s.io/k3s-initialized: {}
          f:finalizers:
            .: {}
            v:"kthrees.controlplane.cluster.x-k8s.io": {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-26T03:14:35Z"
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
      time: "2026-12-26T03:15:43Z"
    name: example
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      name: example
      uid: 4637cbec-4bd2-42ce-8b3b-1c62bd6be75f
    resourceVersion: "852"
    uid: 68472161-e56d-4ed5-9006-c4a3719726cd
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
    - lastTransitionTime: "2026-12-26T03:14:35Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Available
    - lastTransitionTime: "2026-12-26T03:14:18Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: CertificatesAvailable
    - lastTransitionTime: "2026-12-26T03:14:35Z"
      message: ""
      observedGeneration: 1
      reason: Initialized
      status: "True"
      type: Initialized
    - lastTransitionTime: "2026-12-26T03:14:35Z"
      message: ""
      observedGeneration: 1
      reason: Healthy
      status: "True"
      type: EtcdClusterHealthy
    - lastTransitionTime: "2026-12-26T03:14:18Z"
      message: ""
      observedGeneration: 1
      reason: NotRollingOut
      status: "False"
      type: RollingOut
    - lastTransitionTime: "2026-12-26T03:14:18Z"
      message: ""
      observedGeneration: 1
      reason: NotRemediating
      status: "False"
      type: Remediating
    - lastTransitionTime: "2026-12-26T03:14:18Z"
      message: ""
      observedGeneration: 1
      reason: NotScalingDown
      status: "False"
      type: ScalingDown
    - lastTransitionTime: "2026-12-26T03:15:17Z"
      message: ""
      observedGeneration: 1
      reason: NotScalingUp
      status: "False"
      type: ScalingUp
    - lastTransitionTime: "2026-12-26T03:15:43Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: MachinesReady
    - lastTransitionTime: "2026-12-26T03:14:18Z"
      message: ""
      observedGeneration: 1
      reason: UpToDate
      status: "True"
      type: MachinesUpToDate
    - lastTransitionTime: "2026-12-26T03:14:35Z"
      message: K3s will take the first snapshot by the schedule "0 */12 * * *"
      observedGeneration: 1
      reason: SnapshotPending
      status: "True"
      type: SnapshotsUpToDate
    - lastTransitionTime: "2026-12-26T03:14:18Z"
      message: ""
      observedGeneration: 1
      reason: Valid
      status: "True"
      type: SpecValid
    - lastTransitionTime: "2026-12-26T03:14:18Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: TokenAvailable
    - lastTransitionTime: "2026-12-26T03:14:17Z"
      message: ""
      observedGeneration: 1
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2026-12-26T03:14:18Z"
      message: ""
      observedGeneration: 1
      reason: NotDeleting
      status: "False"
      type: Deleting
    initialization:
      controlPlaneInitialized: true
    observedGeneration: 1
    readyReplicas: 3
    replicas: 3
    selector: cluster.x-k8s.io/cluster-name=example,cluster.x-k8s.io/control-plane=,cluster.x-k8s.io/control-plane-name=example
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
    creationTimestamp: "2026-12-26T03:14:13Z"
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
      time: "2026-12-26T03:14:13Z"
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
            k:{"uid":"4637cbec-4bd2-42ce-8b3b-1c62bd6be75f"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2026-12-26T03:14:15Z"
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
      time: "2026-12-26T03:14:49Z"
    name: example-workers
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      name: example
      uid: 4637cbec-4bd2-42ce-8b3b-1c62bd6be75f
    resourceVersion: "683"
    uid: e216b90b-5c3f-4920-8f34-7502e7143c07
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
    - lastTransitionTime: "2026-12-26T03:14:49Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Available
    - lastTransitionTime: "2026-12-26T03:14:15Z"
      message: ""
      observedGeneration: 1
      reason: NotRollingOut
      status: "False"
      type: RollingOut
    - lastTransitionTime: "2026-12-26T03:14:15Z"
      message: ""
      observedGeneration: 1
      reason: NotRemediating
      status: "False"
      type: Remediating
    - lastTransitionTime: "2026-12-26T03:14:15Z"
      message: ""
      observedGeneration: 1
      reason: NotScalingDown
      status: "False"
      type: ScalingDown
    - lastTransitionTime: "2026-12-26T03:14:35Z"
      message: ""
      observedGeneration: 1
      reason: NotScalingUp
      status: "False"
      type: ScalingUp
    - lastTransitionTime: "2026-12-26T03:14:48Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: MachinesReady
    - lastTransitionTime: "2026-12-26T03:14:15Z"
      message: ""
      observedGeneration: 1
      reason: UpToDate
      status: "True"
      type: MachinesUpToDate
    - lastTransitionTime: "2026-12-26T03:14:14Z"
      message: ""
      observedGeneration: 1
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2026-12-26T03:14:15Z"
      message: ""
      observedGeneration: 1
      reason: NotDeleting
      status: "False"
      type: Deleting
    deprecated:
      v1beta1:
        availableReplicas: 1
        conditions:
        - lastTransitionTime: "2026-12-26T03:14:48Z"
          status: "True"
          type: Ready
        - lastTransitionTime: "2026-12-26T03:14:48Z"
          status: "True"
          type: Available
        - lastTransitionTime: "2026-12-26T03:14:48Z"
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
    creationTimestamp: "2026-12-26T03:14:15Z"
    finalizers:
    - cluster.x-k8s.io/machineset
    generation: 1
    labels:
      cluster.x-k8s.io/cluster-name: example
      cluster.x-k8s.io/deployment-name: example-workers
      machine-template-hash: 3871607623-q268t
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
            k:{"uid":"e216b90b-5c3f-4920-8f34-7502e7143c07"}: {}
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
      time: "2026-12-26T03:14:15Z"
    - apiVersion: cluster.x-k8s.io/v1beta2
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:finalizers:
            .: {}
            v:"cluster.x-k8s.io/machineset": {}
      manager: cluster-api-core
      operation: Update
      time: "2026-12-26T03:14:15Z"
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
      time: "2026-12-26T03:14:48Z"
    name: example-workers-q268t
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      blockOwnerDeletion: true
      controller: true
      kind: MachineDeployment
      name: example-workers
      uid: e216b90b-5c3f-4920-8f34-7502e7143c07
    resourceVersion: "669"
    uid: 81bdb62f-9f39-46bc-8712-dd25863003c0
  spec:
    clusterName: example
    replicas: 1
    selector:
      matchLabels:
        cluster.x-k8s.io/cluster-name: example
        cluster.x-k8s.io/deployment-name: example-workers
        machine-template-hash: 3871607623-q268t
    template:
      metadata:
        labels:
          cluster.x-k8s.io/cluster-name: example
          cluster.x-k8s.io/deployment-name: example-workers
          machine-template-hash: 3871607623-q268t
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
    - lastTransitionTime: "2026-12-26T03:14:17Z"
      message: ""
      observedGeneration: 1
      reason: NotRemediating
      status: "False"
      type: Remediating
    - lastTransitionTime: "2026-12-26T03:14:17Z"
      message: ""
      observedGeneration: 1
      reason: NotScalingDown
      status: "False"
      type: ScalingDown
    - lastTransitionTime: "2026-12-26T03:14:34Z"
      message: ""
      observedGeneration: 1
      reason: NotScalingUp
      status: "False"
      type: ScalingUp
    - lastTransitionTime: "2026-12-26T03:14:48Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: MachinesReady
    - lastTransitionTime: "2026-12-26T03:14:17Z"
      message: ""
      observedGeneration: 1
      reason: UpToDate
      status: "True"
      type: MachinesUpToDate
    - lastTransitionTime: "2026-12-26T03:14:16Z"
      message: ""
      observedGeneration: 1
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2026-12-26T03:14:17Z"
      message: ""
      observedGeneration: 1
      reason: NotDeleting
      status: "False"
      type: Deleting
    deprecated:
      v1beta1:
        availableReplicas: 1
        conditions:
        - lastTransitionTime: "2026-12-26T03:14:48Z"
          status: "True"
          type: Ready
        - lastTransitionTime: "2026-12-26T03:14:34Z"
          status: "True"
          type: MachinesCreated
        - lastTransitionTime: "2026-12-26T03:14:37Z"
          status: "True"
          type: MachinesReady
        - lastTransitionTime: "2026-12-26T03:14:48Z"
          status: "True"
          type: Resized
        fullyLabeledReplicas: 1
        readyReplicas: 1
    observedGeneration: 1
    readyReplicas: 1
    replicas: 1
    selector: cluster.x-k8s.io/cluster-name=example,cluster.x-k8s.io/deployment-name=example-workers,machine-template-hash=3871607623-q268t
    upToDateReplicas: 1
    versions:
    - replicas: 1
      version: v1.36.3+k3s1
- apiVersion: cluster.x-k8s.io/v1beta2
  kind: Machine
  metadata:
    annotations:
      controlplane.cluster.x-k8s.io/k3s-etcd-member: example-7k4t7-3e377018
      pre-terminate.delete.hook.machine.cluster.x-k8s.io/k3s-etcd: ""
    creationTimestamp: "2026-12-26T03:14:48Z"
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
            k:{"uid":"68472161-e56d-4ed5-9006-c4a3719726cd"}: {}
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
      time: "2026-12-26T03:14:54Z"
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
      time: "2026-12-26T03:14:52Z"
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
      time: "2026-12-26T03:15:16Z"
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
      time: "2026-12-26T03:15:17Z"
    name: example-7k4t7
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 68472161-e56d-4ed5-9006-c4a3719726cd
    resourceVersion: "775"
    uid: 5c878d85-c22d-4bba-8bcc-4d7db06e10c2
  spec:
    bootstrap:
      configRef:
        apiGroup: bootstrap.cluster.x-k8s.io
        kind: KThreesConfig
        name: example-7k4t7
      dataSecretName: example-7k4t7
    clusterName: example
    deletion:
      nodeDeletionTimeoutSeconds: 10
    infrastructureRef:
      apiGroup: infrastructure.cluster.x-k8s.io
      kind: SandboxMachine
      name: example-7k4t7
    providerID: sandbox:///released/example-7k4t7
    readinessGates:
    - conditionType: EtcdMemberHealthy
    version: v1.36.3+k3s1
  status:
    addresses:
    - address: 10.213.0.4
      type: InternalIP
    - address: example-7k4t7
      type: Hostname
    certificatesExpiryDate: "2027-12-26T03:14:50Z"
    conditions:
    - lastTransitionTime: "2026-12-26T03:15:17Z"
      message: ""
      observedGeneration: 3
      reason: Available
      status: "True"
      type: Available
    - lastTransitionTime: "2026-12-26T03:15:17Z"
      message: ""
      observedGeneration: 3
      reason: Ready
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-26T03:14:49Z"
      message: ""
      observedGeneration: 3
      reason: UpToDate
      status: "True"
      type: UpToDate
    - lastTransitionTime: "2026-12-26T03:14:50Z"
      message: ""
      observedGeneration: 3
      reason: InfoReported
      status: "True"
      type: BootstrapConfigReady
    - lastTransitionTime: "2026-12-26T03:14:51Z"
      message: ""
      observedGeneration: 3
      reason: MachineOn
      status: "True"
      type: InfrastructureReady
    - lastTransitionTime: "2026-12-26T03:15:14Z"
      message: ""
      observedGeneration: 3
      reason: NodeHealthy
      status: "True"
      type: NodeHealthy
    - lastTransitionTime: "2026-12-26T03:15:14Z"
      message: ""
      observedGeneration: 3
      reason: NodeReady
      status: "True"
      type: NodeReady
    - lastTransitionTime: "2026-12-26T03:15:16Z"
      message: ""
      observedGeneration: 3
      reason: Healthy
      status: "True"
      type: EtcdMemberHealthy
    - lastTransitionTime: "2026-12-26T03:14:50Z"
      message: ""
      observedGeneration: 3
      reason: NotUpdating
      status: "False"
      type: Updating
    - lastTransitionTime: "2026-12-26T03:14:49Z"
      message: ""
      observedGeneration: 3
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2026-12-26T03:14:50Z"
      message: ""
      observedGeneration: 3
      reason: NotDeleting
      status: "False"
      type: Deleting
    deprecated:
      v1beta1:
        conditions:
        - lastTransitionTime: "2026-12-26T03:14:51Z"
          status: "True"
          type: Ready
        - lastTransitionTime: "2026-12-26T03:14:52Z"
          status: "True"
          type: BootstrapReady
        - lastTransitionTime: "2026-12-26T03:14:52Z"
          reason: MachineOn
          status: "True"
          type: InfrastructureReady
        - lastTransitionTime: "2026-12-26T03:15:15Z"
          status: "True"
          type: NodeHealthy
    initialization:
      bootstrapDataSecretCreated: true
      infrastructureProvisioned: true
    lastUpdated: "2026-12-26T03:15:14Z"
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
    nodeRef:
      name: example-7k4t7
    observedGeneration: 3
    phase: Running
- apiVersion: cluster.x-k8s.io/v1beta2
  kind: Machine
  metadata:
    annotations:
      controlplane.cluster.x-k8s.io/k3s-etcd-member: example-lqpl4-7e68a3f7
      pre-terminate.delete.hook.machine.cluster.x-k8s.io/k3s-etcd: ""
    creationTimestamp: "2026-12-26T03:15:16Z"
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
            k:{"uid":"68472161-e56d-4ed5-9006-c4a3719726cd"}: {}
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
      time: "2026-12-26T03:15:22Z"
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
      time: "2026-12-26T03:15:20Z"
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
      time: "2026-12-26T03:15:42Z"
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
      time: "2026-12-26T03:15:43Z"
    name: example-lqpl4
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 68472161-e56d-4ed5-9006-c4a3719726cd
    resourceVersion: "851"
    uid: 8b6fa6ea-0fbe-48a5-84b6-1bb6390fc90c
  spec:
    bootstrap:
      configRef:
        apiGroup: bootstrap.cluster.x-k8s.io
        kind: KThreesConfig
        name: example-lqpl4
      dataSecretName: example-lqpl4
    clusterName: example
    deletion:
      nodeDeletionTimeoutSeconds: 10
    infrastructureRef:
      apiGroup: infrastructure.cluster.x-k8s.io
      kind: SandboxMachine
      name: example-lqpl4
    providerID: sandbox:///released/example-lqpl4
    readinessGates:
    - conditionType: EtcdMemberHealthy
    version: v1.36.3+k3s1
  status:
    addresses:
    - address: 10.213.0.5
      type: InternalIP
    - address: example-lqpl4
      type: Hostname
    certificatesExpiryDate: "2027-12-26T03:15:18Z"
    conditions:
    - lastTransitionTime: "2026-12-26T03:15:43Z"
      message: ""
      observedGeneration: 3
      reason: Available
      status: "True"
      type: Available
    - lastTransitionTime: "2026-12-26T03:15:43Z"
      message: ""
      observedGeneration: 3
      reason: Ready
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-26T03:15:17Z"
      message: ""
      observedGeneration: 3
      reason: UpToDate
      status: "True"
      type: UpToDate
    - lastTransitionTime: "2026-12-26T03:15:18Z"
      message: ""
      observedGeneration: 3
      reason: InfoReported
      status: "True"
      type: BootstrapConfigReady
    - lastTransitionTime: "2026-12-26T03:15:19Z"
      message: ""
      observedGeneration: 3
      reason: MachineOn
      status: "True"
      type: InfrastructureReady
    - lastTransitionTime: "2026-12-26T03:15:41Z"
      message: ""
      observedGeneration: 3
      reason: NodeHealthy
      status: "True"
      type: NodeHealthy
    - lastTransitionTime: "2026-12-26T03:15:41Z"
      message: ""
      observedGeneration: 3
      reason: NodeReady
      status: "True"
      type: NodeReady
    - lastTransitionTime: "2026-12-26T03:15:42Z"
      message: ""
      observedGeneration: 3
      reason: Healthy
      status: "True"
      type: EtcdMemberHealthy
    - lastTransitionTime: "2026-12-26T03:15:18Z"
      message: ""
      observedGeneration: 3
      reason: NotUpdating
      status: "False"
      type: Updating
    - lastTransitionTime: "2026-12-26T03:15:17Z"
      message: ""
      observedGeneration: 3
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2026-12-26T03:15:18Z"
      message: ""
      observedGeneration: 3
      reason: NotDeleting
      status: "False"
      type: Deleting
    deprecated:
      v1beta1:
        conditions:
        - lastTransitionTime: "2026-12-26T03:15:19Z"
          status: "True"
          type: Ready
        - lastTransitionTime: "2026-12-26T03:15:20Z"
          status: "True"
          type: BootstrapReady
        - lastTransitionTime: "2026-12-26T03:15:20Z"
          reason: MachineOn
          status: "True"
          type: InfrastructureReady
        - lastTransitionTime: "2026-12-26T03:15:42Z"
          status: "True"
          type: NodeHealthy
    initialization:
      bootstrapDataSecretCreated: true
      infrastructureProvisioned: true
    lastUpdated: "2026-12-26T03:15:41Z"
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
    nodeRef:
      name: example-lqpl4
    observedGeneration: 3
    phase: Running
- apiVersion: cluster.x-k8s.io/v1beta2
  kind: Machine
  metadata:
    annotations:
      controlplane.cluster.x-k8s.io/k3s-etcd-member: example-mwbdr-34400b7c
      pre-terminate.delete.hook.machine.cluster.x-k8s.io/k3s-etcd: ""
    creationTimestamp: "2026-12-26T03:14:18Z"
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
            k:{"uid":"68472161-e56d-4ed5-9006-c4a3719726cd"}: {}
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
      time: "2026-12-26T03:14:34Z"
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
      time: "2026-12-26T03:14:22Z"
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
      time: "2026-12-26T03:14:36Z"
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
      time: "2026-12-26T03:14:47Z"
    name: example-mwbdr
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 68472161-e56d-4ed5-9006-c4a3719726cd
    resourceVersion: "663"
    uid: 8af6d6ac-97d2-4d78-812b-56f2e5faf4a3
  spec:
    bootstrap:
      configRef:
        apiGroup: bootstrap.cluster.x-k8s.io
        kind: KThreesConfig
        name: example-mwbdr
      dataSecretName: example-mwbdr
    clusterName: example
    deletion:
      nodeDeletionTimeoutSeconds: 10
    infrastructureRef:
      apiGroup: infrastructure.cluster.x-k8s.io
      kind: SandboxMachine
      name: example-mwbdr
    providerID: sandbox:///released/example-mwbdr
    readinessGates:
    - conditionType: EtcdMemberHealthy
    version: v1.36.3+k3s1
  status:
    addresses:
    - address: 10.213.0.2
      type: InternalIP
    - address: example-mwbdr
      type: Hostname
    certificatesExpiryDate: "2027-12-26T03:14:20Z"
    conditions:
    - lastTransitionTime: "2026-12-26T03:14:47Z"
      message: ""
      observedGeneration: 3
      reason: Available
      status: "True"
      type: Available
    - lastTransitionTime: "2026-12-26T03:14:47Z"
      message: ""
      observedGeneration: 3
      reason: Ready
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-26T03:14:19Z"
      message: ""
      observedGeneration: 3
      reason: UpToDate
      status: "True"
      type: UpToDate
    - lastTransitionTime: "2026-12-26T03:14:20Z"
      message: ""
      observedGeneration: 3
      reason: InfoReported
      status: "True"
      type: BootstrapConfigReady
    - lastTransitionTime: "2026-12-26T03:14:21Z"
      message: ""
      observedGeneration: 3
      reason: MachineOn
      status: "True"
      type: InfrastructureReady
    - lastTransitionTime: "2026-12-26T03:14:47Z"
      message: ""
      observedGeneration: 3
      reason: NodeHealthy
      status: "True"
      type: NodeHealthy
    - lastTransitionTime: "2026-12-26T03:14:34Z"
      message: ""
      observedGeneration: 3
      reason: NodeReady
      status: "True"
      type: NodeReady
    - lastTransitionTime: "2026-12-26T03:14:36Z"
      message: ""
      observedGeneration: 3
      reason: Healthy
      status: "True"
      type: EtcdMemberHealthy
    - lastTransitionTime: "2026-12-26T03:14:20Z"
      message: ""
      observedGeneration: 3
      reason: NotUpdating
      status: "False"
      type: Updating
    - lastTransitionTime: "2026-12-26T03:14:19Z"
      message: ""
      observedGeneration: 3
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2026-12-26T03:14:20Z"
      message: ""
      observedGeneration: 3
      reason: NotDeleting
      status: "False"
      type: Deleting
    deprecated:
      v1beta1:
        conditions:
        - lastTransitionTime: "2026-12-26T03:14:21Z"
          status: "True"
          type: Ready
        - lastTransitionTime: "2026-12-26T03:14:22Z"
          status: "True"
          type: BootstrapReady
        - lastTransitionTime: "2026-12-26T03:14:22Z"
          reason: MachineOn
          status: "True"
          type: InfrastructureReady
        - lastTransitionTime: "2026-12-26T03:14:47Z"
          status: "True"
          type: NodeHealthy
    initialization:
      bootstrapDataSecretCreated: true
      infrastructureProvisioned: true
    lastUpdated: "2026-12-26T03:14:47Z"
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
    nodeRef:
      name: example-mwbdr
    observedGeneration: 3
    phase: Running
- apiVersion: cluster.x-k8s.io/v1beta2
  kind: Machine
  metadata:
    creationTimestamp: "2026-12-26T03:14:33Z"
    finalizers:
    - machine.cluster.x-k8s.io
    generation: 3
    labels:
      cluster.x-k8s.io/cluster-name: example
      cluster.x-k8s.io/deployment-name: example-workers
      cluster.x-k8s.io/set-name: example-workers-q268t
      machine-template-hash: 3871607623-q268t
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
            k:{"uid":"81bdb62f-9f39-46bc-8712-dd25863003c0"}: {}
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
      time: "2026-12-26T03:14:33Z"
    - apiVersion: cluster.x-k8s.io/v1beta2
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:bootstrap:
            f:dataSecretName: {}
          f:providerID: {}
      manager: cluster-api-core
      operation: Update
      time: "2026-12-26T03:14:37Z"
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
      time: "2026-12-26T03:14:47Z"
    name: example-workers-q268t-xg2vd
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      blockOwnerDeletion: true
      controller: true
      kind: MachineSet
      name: example-workers-q268t
      uid: 81bdb62f-9f39-46bc-8712-dd25863003c0
    resourceVersion: "662"
    uid: b1345af1-de6e-438d-b67f-b5206ffa587e
  spec:
    bootstrap:
      configRef:
        apiGroup: bootstrap.cluster.x-k8s.io
        kind: KThreesConfig
        name: example-workers-q268t-xg2vd
      dataSecretName: example-workers-q268t-xg2vd
    clusterName: example
    deletion:
      nodeDeletionTimeoutSeconds: 10
    infrastructureRef:
      apiGroup: infrastructure.cluster.x-k8s.io
      kind: SandboxMachine
      name: example-workers-q268t-xg2vd
    providerID: sandbox:///released/example-workers-q268t-xg2vd
    version: v1.36.3+k3s1
  status:
    addresses:
    - address: 10.213.0.3
      type: InternalIP
    - address: example-workers-q268t-xg2vd
      type: Hostname
    conditions:
    - lastTransitionTime: "2026-12-26T03:14:47Z"
      message: ""
      observedGeneration: 3
      reason: Available
      status: "True"
      type: Available
    - lastTransitionTime: "2026-12-26T03:14:47Z"
      message: ""
      observedGeneration: 3
      reason: Ready
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-26T03:14:34Z"
      message: ""
      observedGeneration: 3
      reason: UpToDate
      status: "True"
      type: UpToDate
    - lastTransitionTime: "2026-12-26T03:14:35Z"
      message: ""
      observedGeneration: 3
      reason: InfoReported
      status: "True"
      type: BootstrapConfigReady
    - lastTransitionTime: "2026-12-26T03:14:36Z"
      message: ""
      observedGeneration: 3
      reason: MachineOn
      status: "True"
      type: InfrastructureReady
    - lastTransitionTime: "2026-12-26T03:14:47Z"
      message: ""
      observedGeneration: 3
      reason: NodeHealthy
      status: "True"
      type: NodeHealthy
    - lastTransitionTime: "2026-12-26T03:14:39Z"
      message: ""
      observedGeneration: 3
      reason: NodeReady
      status: "True"
      type: NodeReady
    - lastTransitionTime: "2026-12-26T03:14:34Z"
      message: ""
      observedGeneration: 3
      reason: NotUpdating
      status: "False"
      type: Updating
    - lastTransitionTime: "2026-12-26T03:14:33Z"
      message: ""
      observedGeneration: 3
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2026-12-26T03:14:34Z"
      message: ""
      observedGeneration: 3
      reason: NotDeleting
      status: "False"
      type: Deleting
    deprecated:
      v1beta1:
        conditions:
        - lastTransitionTime: "2026-12-26T03:14:36Z"
          status: "True"
          type: Ready
        - lastTransitionTime: "2026-12-26T03:14:37Z"
          status: "True"
          type: BootstrapReady
        - lastTransitionTime: "2026-12-26T03:14:37Z"
          reason: MachineOn
          status: "True"
          type: InfrastructureReady
        - lastTransitionTime: "2026-12-26T03:14:47Z"
          status: "True"
          type: NodeHealthy
    initialization:
      bootstrapDataSecretCreated: true
      infrastructureProvisioned: true
    lastUpdated: "2026-12-26T03:14:47Z"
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
    nodeRef:
      name: example-workers-q268t-xg2vd
    observedGeneration: 3
    phase: Running
- apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
  kind: SandboxMachine
  metadata:
    annotations:
      cluster.x-k8s.io/cloned-from-groupkind: SandboxMachineTemplate.infrastructure.cluster.x-k8s.io
      cluster.x-k8s.io/cloned-from-name: example
    creationTimestamp: "2026-12-26T03:14:48Z"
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
      time: "2026-12-26T03:14:48Z"
    - apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:ownerReferences:
            k:{"uid":"5c878d85-c22d-4bba-8bcc-4d7db06e10c2"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2026-12-26T03:14:50Z"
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
      time: "2026-12-26T03:14:51Z"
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
      time: "2026-12-26T03:15:12Z"
    name: example-7k4t7
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      blockOwnerDeletion: true
      controller: true
      kind: Machine
      name: example-7k4t7
      uid: 5c878d85-c22d-4bba-8bcc-4d7db06e10c2
    resourceVersion: "748"
    uid: 18b64781-66fb-4a41-8fb7-f027bb707698
  spec:
    providerID: sandbox:///released/example-7k4t7
  status:
    addresses:
    - address: 10.213.0.4
      type: InternalIP
    - address: example-7k4t7
      type: Hostname
    conditions:
    - lastTransitionTime: "2026-12-26T03:14:51Z"
      message: ""
      observedGeneration: 2
      reason: MachineOn
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-26T03:15:12Z"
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
    creationTimestamp: "2026-12-26T03:15:16Z"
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
      time: "2026-12-26T03:15:16Z"
    - apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:ownerReferences:
            k:{"uid":"8b6fa6ea-0fbe-48a5-84b6-1bb6390fc90c"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2026-12-26T03:15:18Z"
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
      time: "2026-12-26T03:15:19Z"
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
      time: "2026-12-26T03:15:39Z"
    name: example-lqpl4
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      blockOwnerDeletion: true
      controller: true
      kind: Machine
      name: example-lqpl4
      uid: 8b6fa6ea-0fbe-48a5-84b6-1bb6390fc90c
    resourceVersion: "839"
    uid: baa64995-5217-4212-94da-5fa90459f5a0
  spec:
    providerID: sandbox:///released/example-lqpl4
  status:
    addresses:
    - address: 10.213.0.5
      type: InternalIP
    - address: example-lqpl4
      type: Hostname
    conditions:
    - lastTransitionTime: "2026-12-26T03:15:19Z"
      message: ""
      observedGeneration: 2
      reason: MachineOn
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-26T03:15:39Z"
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
    creationTimestamp: "2026-12-26T03:14:18Z"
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
      time: "2026-12-26T03:14:18Z"
    - apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:ownerReferences:
            k:{"uid":"8af6d6ac-97d2-4d78-812b-56f2e5faf4a3"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2026-12-26T03:14:20Z"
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
      time: "2026-12-26T03:14:21Z"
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
      time: "2026-12-26T03:14:33Z"
    name: example-mwbdr
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      blockOwnerDeletion: true
      controller: true
      kind: Machine
      name: example-mwbdr
      uid: 8af6d6ac-97d2-4d78-812b-56f2e5faf4a3
    resourceVersion: "574"
    uid: 827eb201-764b-4112-883a-cd6b9106a7ab
  spec:
    providerID: sandbox:///released/example-mwbdr
  status:
    addresses:
    - address: 10.213.0.2
      type: InternalIP
    - address: example-mwbdr
      type: Hostname
    conditions:
    - lastTransitionTime: "2026-12-26T03:14:21Z"
      message: ""
      observedGeneration: 2
      reason: MachineOn
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-26T03:14:33Z"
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
    creationTimestamp: "2026-12-26T03:14:33Z"
    finalizers:
    - sandboxmachine.infrastructure.cluster.x-k8s.io
    generation: 2
    labels:
      cluster.x-k8s.io/cluster-name: example
      cluster.x-k8s.io/deployment-name: example-workers
      cluster.x-k8s.io/set-name: example-workers-q268t
      machine-template-hash: 3871607623-q268t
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
            k:{"uid":"b1345af1-de6e-438d-b67f-b5206ffa587e"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2026-12-26T03:14:34Z"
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
      time: "2026-12-26T03:14:36Z"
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
      time: "2026-12-26T03:14:42Z"
    name: example-workers-q268t-xg2vd
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      blockOwnerDeletion: true
      controller: true
      kind: Machine
      name: example-workers-q268t-xg2vd
      uid: b1345af1-de6e-438d-b67f-b5206ffa587e
    resourceVersion: "649"
    uid: d9b2cc23-9b76-4b03-9e7a-f7ff2c1e9293
  spec:
    providerID: sandbox:///released/example-workers-q268t-xg2vd
  status:
    addresses:
    - address: 10.213.0.3
      type: InternalIP
    - address: example-workers-q268t-xg2vd
      type: Hostname
    conditions:
    - lastTransitionTime: "2026-12-26T03:14:36Z"
      message: ""
      observedGeneration: 2
      reason: MachineOn
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-26T03:14:42Z"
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
      machine.cluster.x-k8s.io/certificates-expiry: "2027-12-26T03:14:50Z"
    creationTimestamp: "2026-12-26T03:14:48Z"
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
      time: "2026-12-26T03:14:48Z"
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:machine.cluster.x-k8s.io/certificates-expiry: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-26T03:14:50Z"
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
      time: "2026-12-26T03:14:50Z"
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:ownerReferences:
            k:{"uid":"5c878d85-c22d-4bba-8bcc-4d7db06e10c2"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2026-12-26T03:14:50Z"
    name: example-7k4t7
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      blockOwnerDeletion: true
      controller: true
      kind: Machine
      name: example-7k4t7
      uid: 5c878d85-c22d-4bba-8bcc-4d7db06e10c2
    resourceVersion: "698"
    uid: c617fa48-aa91-4f64-8d6b-56331d512dd0
  spec:
    agentConfig:
      providerID: '{{ ds.meta_data.provider_id }}'
    serverConfig:
      disableCloudController: true
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T03:14:50Z"
      message: ""
      observedGeneration: 1
      reason: InfoReported
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-26T03:14:50Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: CertificatesAvailable
    - lastTransitionTime: "2026-12-26T03:14:50Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: DataSecretAvailable
    - lastTransitionTime: "2026-12-26T03:14:50Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: TokenAvailable
    - lastTransitionTime: "2026-12-26T03:14:50Z"
      message: ""
      observedGeneration: 1
      reason: NotPaused
      status: "False"
      type: Paused
    dataSecretName: example-7k4t7
    initialization:
      dataSecretCreated: true
    observedGeneration: 1
- apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
  kind: KThreesConfig
  metadata:
    annotations:
      bootstrap.cluster.x-k8s.io/k3s-bootstrap-role: join
      machine.cluster.x-k8s.io/certificates-expiry: "2027-12-26T03:15:18Z"
    creationTimestamp: "2026-12-26T03:15:16Z"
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
      time: "2026-12-26T03:15:16Z"
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:machine.cluster.x-k8s.io/certificates-expiry: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-26T03:15:18Z"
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
      time: "2026-12-26T03:15:18Z"
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:ownerReferences:
            k:{"uid":"8b6fa6ea-0fbe-48a5-84b6-1bb6390fc90c"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2026-12-26T03:15:18Z"
    name: example-lqpl4
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      blockOwnerDeletion: true
      controller: true
      kind: Machine
      name: example-lqpl4
      uid: 8b6fa6ea-0fbe-48a5-84b6-1bb6390fc90c
    resourceVersion: "792"
    uid: b93dce13-ff63-401d-ae38-c92a89a3ed36
  spec:
    agentConfig:
      providerID: '{{ ds.meta_data.provider_id }}'
    serverConfig:
      disableCloudController: true
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T03:15:18Z"
      message: ""
      observedGeneration: 1
      reason: InfoReported
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-26T03:15:18Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: CertificatesAvailable
    - lastTransitionTime: "2026-12-26T03:15:18Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: DataSecretAvailable
    - lastTransitionTime: "2026-12-26T03:15:18Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: TokenAvailable
    - lastTransitionTime: "2026-12-26T03:15:18Z"
      message: ""
      observedGeneration: 1
      reason: NotPaused
      status: "False"
      type: Paused
    dataSecretName: example-lqpl4
    initialization:
      dataSecretCreated: true
    observedGeneration: 1
- apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
  kind: KThreesConfig
  metadata:
    annotations:
      bootstrap.cluster.x-k8s.io/k3s-bootstrap-role: init
      machine.cluster.x-k8s.io/certificates-expiry: "2027-12-26T03:14:20Z"
    creationTimestamp: "2026-12-26T03:14:18Z"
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
      time: "2026-12-26T03:14:18Z"
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:bootstrap.cluster.x-k8s.io/k3s-bootstrap-role: {}
            f:machine.cluster.x-k8s.io/certificates-expiry: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-26T03:14:20Z"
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
      time: "2026-12-26T03:14:20Z"
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:ownerReferences:
            k:{"uid":"8af6d6ac-97d2-4d78-812b-56f2e5faf4a3"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2026-12-26T03:14:20Z"
    name: example-mwbdr
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      blockOwnerDeletion: true
      controller: true
      kind: Machine
      name: example-mwbdr
      uid: 8af6d6ac-97d2-4d78-812b-56f2e5faf4a3
    resourceVersion: "531"
    uid: ea5ac014-b466-42f1-8a47-7e9e908539e9
  spec:
    agentConfig:
      providerID: '{{ ds.meta_data.provider_id }}'
    serverConfig:
      disableCloudController: true
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T03:14:20Z"
      message: ""
      observedGeneration: 1
      reason: InfoReported
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-26T03:14:20Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: CertificatesAvailable
    - lastTransitionTime: "2026-12-26T03:14:20Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: DataSecretAvailable
    - lastTransitionTime: "2026-12-26T03:14:20Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: TokenAvailable
    - lastTransitionTime: "2026-12-26T03:14:20Z"
      message: ""
      observedGeneration: 1
      reason: NotPaused
      status: "False"
      type: Paused
    dataSecretName: example-mwbdr
    initialization:
      dataSecretCreated: true
    observedGeneration: 1
- apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
  kind: KThreesConfig
  metadata:
    annotations:
      cluster.x-k8s.io/cloned-from-groupkind: KThreesConfigTemplate.bootstrap.cluster.x-k8s.io
      cluster.x-k8s.io/cloned-from-name: example-workers
      machine.cluster.x-k8s.io/certificates-expiry: "2027-12-26T03:14:35Z"
    creationTimestamp: "2026-12-26T03:14:33Z"
    generation: 1
    labels:
      cluster.x-k8s.io/cluster-name: example
      cluster.x-k8s.io/deployment-name: example-workers
      cluster.x-k8s.io/set-name: example-workers-q268t
      machine-template-hash: 3871607623-q268t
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
      time: "2026-12-26T03:14:33Z"
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:ownerReferences:
            k:{"uid":"b1345af1-de6e-438d-b67f-b5206ffa587e"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2026-12-26T03:14:34Z"
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:machine.cluster.x-k8s.io/certificates-expiry: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-26T03:14:35Z"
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
      time: "2026-12-26T03:14:35Z"
    name: example-workers-q268t-xg2vd
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      blockOwnerDeletion: true
      controller: true
      kind: Machine
      name: example-workers-q268t-xg2vd
      uid: b1345af1-de6e-438d-b67f-b5206ffa587e
    resourceVersion: "613"
    uid: b7d0c5f8-a33a-42d2-b837-611fa6052262
  spec:
    agentConfig:
      providerID: '{{ ds.meta_data.provider_id }}'
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T03:14:35Z"
      message: ""
      observedGeneration: 1
      reason: InfoReported
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-26T03:14:35Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: CertificatesAvailable
    - lastTransitionTime: "2026-12-26T03:14:35Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: DataSecretAvailable
    - lastTransitionTime: "2026-12-26T03:14:35Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: TokenAvailable
    - lastTransitionTime: "2026-12-26T03:14:34Z"
      message: ""
      observedGeneration: 1
      reason: NotPaused
      status: "False"
      type: Paused
    dataSecretName: example-workers-q268t-xg2vd
    initialization:
      dataSecretCreated: true
    observedGeneration: 1
- apiVersion: v1
  data:
    agent-token: M2Q0YzE3ZTVhMmEwYmQyNzc2ZjJmYjcxMTk2ODQ3YjQ=
    format: Y2xvdWQtY29uZmln
    token: ZmJlMjlhMWZmOTZhODgyMmI3YzBiOWIxMDgxMmZmMTU=
    value: IyMgdGVtcGxhdGU6IGppbmphCiNjbG91ZC1jb25maWcKd3JpdGVfZmlsZXM6CiAgLSBwYXRoOiAiL2V0Yy9yYW5jaGVyL2szcy9jb25maWcueWFtbCIKICAgIHBlcm1pc3Npb25zOiAiMDYwMCIKICAgIGNvbnRlbnQ6ICJhZ2VudC10b2tlbjogXCIzZDRjMTdlNWEyYTBiZDI3NzZmMmZiNzExOTY4NDdiNFwiXG5kaXNhYmxlLWNsb3VkLWNvbnRyb2xsZXI6IHRydWVcbmt1YmVsZXQtYXJnOlxuICAtIFwicHJvdmlkZXItaWQ9e3sgKCgoZHMubWV0YV9kYXRhfGRlZmF1bHQoe30pKS5wcm92aWRlcl9pZHxzdHJpbmd8dG9qc29uKVsxOi0xXXx0b2pzb24pWzE6LTFdIH19XCJcbnNlcnZlcjogXCJodHRwczovLzEwLjIxMy4yNTUuMzM6NjQ0M1wiXG50bHMtc2FuOlxuICAtIFwiMTAuMjEzLjI1NS4zM1wiXG50b2tlbjogXCJLMTBiY2IxYWM5NWM5MWEyOTcwOWUxODVlZmFjZTM1NWRmMTVjZDcwMzQ3MGEwNWIzODdiMjc0MzI4MjRjZjlkZjg0OjpzZXJ2ZXI6ZmJlMjlhMWZmOTZhODgyMmI3YzBiOWIxMDgxMmZmMTVcIlxuIgogIC0gcGF0aDogIi9ldGMvc3lzdGVtZC9zeXN0ZW0vazNzLnNlcnZpY2UuZC8xMC1uby1yZWpvaW4uY29uZiIKICAgIGNvbnRlbnQ6IHwKICAgICAgW1VuaXRdCiAgICAgIFJlcXVpcmVzTW91bnRzRm9yPS92YXIvbGliL3JhbmNoZXIvazNzCiAgICAgIFtTZXJ2aWNlXQogICAgICBFeGVjU3RhcnRQcmU9L2Jpbi9zaCAtYyAnISB0ZXN0IC1lIC92YXIvbGliL3JhbmNoZXIvazNzL3NlcnZlci9kYi9ldGNkL3RvbWJzdG9uZScKICAtIHBhdGg6ICIvZXRjL2NsdXN0ZXItYXBpL2szcy9ib290c3RyYXAuc2giCiAgICBwZXJtaXNzaW9uczogIjA2MDAiCiAgICBlbmNvZGluZzogZ3orYjY0CiAgICBjb250ZW50OiAiSDRzSUFBQUFBQUFDLzVSYWNYUGJ0cEwvVy93VUcxcU9ZejlUbE96TGRTcVA4czZOMDU1ZkVpZGp1ODJiUy9vOE1MbVNVRkVBQzRCVzFOVGYvV1lCa0FSbE9Xbi9TVXdTV0dBWHUvdjc3VUk3VDlKYkxsSTlqM2JnTFZ1Z0JnYXZqelVJbVNQSUtaZzUxN0JrMlp3TEhNT3RsRVlieGNxQm5vTkdkWWZxVHpaRFllQ1hWNWRYNSs4dTRPejAralE1TzcrTWR1RERuQmt3YzRSS285clRrTW5sa29sY0EzNHVwVEpRTUcwMGNPSFcwSE1zaWhNd05JbHJXTTNYd0lvQ0JGdWloamtxakhaQUc2WU1yTGlaMjUzY0RDTDduNUlGVHZvajkzQ0hTbk1wSnYwajk1d3p3eWI5WS8vQTFhVC9aYmliSHR5N0Z4cUY0UUtMU2FvcWtXWkZwUTJxaEpVOGJWUk5kSlZscVBVZ2s4dXlRSU51SnBzeExpYnBIVk5wd1cvVHJKQlZudXBNOGRMb3RFU1YwS2gwY2F5VFJsSzlwTHJqR1U0V3h6cjZDSEcvVVNHR2liY3AvQXAvL2dtYm94TnJhUy9FTUlNVFZRbkJ4Y3k5TW9xam5veUc3cW5nUzI0bWZyRGQxVTJsaXNuY21GS1AwM1NHWnJBNDFnTXV3eUhkOGJwYStoY1p1NW55QWlmMlVGR2g5WkJNMHNsTWxWd0NFN2s5NkZMSnp4ejFJVEJ0bjNXSkdjemR3M0lRZllRbmtHQ3RjczVWaXVLT0t5bVdLRXpzbEI0ODl0bmE2c3Y1eGRYMTZaczNONitQcjI2dVhwKy92emw3OStIaXpidlRzM0Z5SDhPVENSaFZZV0ErYjVSb0I5NlZLQzVmT2hmU1lJOHI0WUk3ZDVLVjg5U2NLOHlNcEVuT0UwblJKVnZETFFJWGcrajk2ZlgvVHZyMDd6aXR0RW9MbWJHQ0FtaWN5dExRSDlFT25FSXVWNktRTEhjeXRMRmVydzB2Q2xqSnFzaXQ2OE5VS3NBN1ZJUG9TUjBia055QjRVdWsvYnhJYzd4TFJWVVVqVGJ1VU9ONnhQZkRZUno1STJQclovdndKZXBoTnBjUWQ5eHVEUDJET0xyM0k2ZU1GMjVvNEVqMEV2UDZGVnREL09QcCtadFhaM1lxdkhoNkZQWHdNemN3SWpFdXNtbm5nS1NZUFduck1vQk1GZXREWUhYSTIwbGNaRVdWWTM1SWNjMkExcW9VK3RoRmtXL3NwdEtUL2oralhzWTBRci9kSTNBUjliekQ3OFBEamFMSU1hODNZRk9FRXhiSXFMVFZCVTVPb3A3VGVOLytmYkFQQ2sybGhIMUN6YktvMTBSbVBURVJDRVBuV1kwcHlMcFFxd0d2L24xK1RkYXhMK1JLQVBrSnZQdHc4ZW9TM3I0N2V6VUc1R2FPeXFWVmRFNWdWckoyTUZ5V1p1M05JbGZDbWVVakpIOUEzRC95NFpITlNYQ1N1RmR4ZnhRM3prRWFRVXlDS1ZhaFA0S01pVDFEa21mOERnVVlDZjJqdUJGNTNJaGN5dHlKUFA2TEl1ZnNEcTBLUzBLSi9uSHMzTUxseGJJa1kxamRYNzY3dUg1MWNUMkdsYy9xeG1ZUFZpaGsrUm9XaUtVR2JqVElsVUJsMHdoSkhNQkxLUXloQ2psTVR1Y3FSWWFIVm96MU80WFd1NzJ4M0pLTnZUQ3dsei9YWWRSYkxuS3VJQ2twaTR3SUFOSVluajZGakJrMy9NVUxxL3JUcDZDVzdrM1hDa0thT1JjenNnQ1oxRzNMU0FpczQ4MFE1aGJGRGJvSVdUSzFjR0NIVUJZc3MraktCU1dIRElGUXltVUxOOWJpTGVRU2RXM3ZFd29kWGhoVTFsK3lPUk16dE1halNQR1d5T2FZTFc0VXhZSkNieEZLTTA0UDJpVVhrS0xKVXNWRU5rZEZBSlZtVWt6NWJMQm15eUxJdm5GNjhQcFl2L1NnblI2Y1FDNmpYdThKekJTV2tQek9OYnc4djNsN2ZuVjFmdkhUemIvT0wvNTFldlBMNldWYWk2RGx5SWhScjljTDdOaCt0TWpBQk5FQmhacEFHeVFkN2xhanRDeWtZNVV4OUovUkFqMjNLY1lsN0czZDFjZlQ1UDlZOHNjdytmN20xNE85alQzQ0hGa09pWUFSeWRxUG8xNHVCYnJUZk1XeWVaT2U3WTRkVmJISDUxeVhIRk5xQkkzR2NESFRsSXRjQ3VKbURGSVVheDhBeGxNZmJWMTlaWU9CRzVoSjFJNE4xY2ZvamY3SUFRWUkyUi9GemNsOERNRFZLZWJpV3hMRnFURHl4K0NGVC9xanRQK2xHYnl6YzVEZTEwTnNZdlc1MXVkUFB5dU9lajIxaEdUYWdXbW5GSDJ6aDdFREh6eW1NcUFVZVFpM1RNOUJvZlY3SGZBOXVGMjNxYkJVY3FiWXNnMERxNitxaEI2UVZKdHN4L0R6MWFVOXBVRkgxY2JKQWdUcDlTcWgwY0Q1ajFmMlljbjBBb2JmZlVjUG5vSysvM0FXUENVbHZOaXVsa08vRUJDaVhtOC8yckxteDg0b1NQRDNHalVleEVEdFZBNjVIb1dzaUF4NjJyaWd0UTV0UnplQlFFek12Wjh5TmRqd2hGQ1RBTDZHVVdEQ0RXMnpIT0wrK3c5bk5nVm1PYVJ0UExqaG50NDQ5K1RUa0wxa2xTb0M2a0tFSGdYSnBQZUp2cHErZ1NUSnBCQ1ltYVFtTXFQbmtDUkw5dG0rZ05IUnNBSGZocm5HVVE4TGpkWVlQNndwOHJDWXdrOFhQKzlwc0NRUGpvYVdPdWtUWjhyaytoQTBHVVpPNFlkS3IzK1FueUZUVE0vSlFON3hMWjhhLzZQWnh0SHdIbFl6TkpEOERvbUJFU1R2SU5tNmx5bDMyZUc2NVQ1Y2s2KzZjQ2U0b3NqbWxpYmJxbUZzVXgxQlBFaUJuZ2ZtRWp5dTFKekYxeHFlcTZISjVoMGVFT3prQWNKMXpxYmp5VGFqRnNWQXp5M0FmWVJFd3lPZnJjd3ZuVVJBb2VpSDFMcXlKaGdhbzdSc285NEM1cDQ2OXZ3ZVIxSHZ2bkVpQzFXTmJ0b1JqKzJyVTVha2luVGJMa2JiMWlDSll1UGNkTFhjYmpFcWMvclA5SndkUGY5dlhTM3RSdllkQWZ4U0Q5amRoWU43cXM4ZWsvbE5pL1ZIZFNFRVZuTmFhVVArSWZrQ1BGemdjUnY2TlFJQ2JUMkd6cmkxY2F1SGxUbE90aDM4UFRsRzFPdUY5WlV2NlNmOXNLNkdCeFhZMWZYcDVmWEUxbDM5TnFwQXovL3F3bUVKN0tMcXduTXRyZ05ub25DMjlxT2FyRzRUV09mdy9KbFJLQkc5RmwwNjVIZGUrOW8zcThpd2lOendsYW1zQ0RtZjJZZkZzWVlrOGRMM0g1TG14bTFwb0JSZEVtTVY4RnhTVlNMMkJVK05hYlFPeExibU9hQnFEbXJ6ZHc4alBtZ3FtQTNDdm0xTmJ0R2lJMkZNV1VxemRZMDVkdUc0cllOcVQxc2Nlekt5WWIwZnppOXV6czR2eC8vb2IzbWIzaStPTlozdi83VGw1NXpwRzczV0JwY2VQZ0xzY084ekV3S0ljNGd6ajNRcnhzMGhhRTdwMVV2eG1aUktIS2hLcHpOUkI2VXBRUmpLdURVMjhrTERhazZrd3JxUVJRM2J4aGswVFJWbEdsRGIzRzREWmUwMlhUOHFTWVJNYmd0cFF5MXMyclNZcGJMRXY5c2M0bVMwZ0ZKcmxiR2ljT21pb2tLQ1pZWVV0TGhDbTdkSFpqeXBKT1NoZ3Vxa2JuSllERm9JdWRJdG1TcVZKR1NCRmROdVRjeTkybHpmVk9YZlVadnJ4TzhuU1g2dk9KcUhldnQwWmZWeW9iT29idEVWR2o2aEVMdFBiVXNycFc4Rm1rRTdKaWpBNjlhWTZ6TzJWR3E3UU5kQVN6T0ZlY3J5SlJjZG9VM2MycGVtZ0NScFA5Y0x0bTlpc0dRZ1VXd0ZxVFh4SDJGYjV1akYwMUhqMkhvdVZ6ZUZuSDNia0wvSlNnbFd1T1dGVEVvMlEwV0FkVHlFcEhyVWh3ekZ0aHNWdTdham5LV2RzWU5DemdKdVlwa01nWTZRY01jVVo3Y0YycVlUTjRPSVR5RUVTZC9oaStIWGVwdWVFMy80NmRYMTVjdEp3QlpJck1yaXV0V1VzWnNNbGVGVG5qR0RrdzF4TCtLK2t4QkhVNzVSSFB0V25Lc0dIRW8yNU9rUThBNEY4Q2t3WCt5N1hoTTNKK1R4VkJRMFRZVzZnMXczNzlaRURKREtOcHBYcTVvM2NHUkRmamNsUUcrMExSVVhaZ3A3VFR2OGs4RFBtQkdLN2VwUGdnckdJYlQrdUpHR1cvK0xHOTVsVjNFdEJ0dGcrVzdZc0ZyM0tlcnB0Y2k4V1Q3TTBXSVhxenZBVE9nVktnMCtlbEhrcGVUQ3A3THZoOGx2a2d0WHNkc08rUUJPd2RLK1cxWlE3ZXlhQkFXVnRiWkhFYUtBcGM2SElCVjlZcEFqeTZNZFFrMlBzRTFTWVhxQk9XaThROFVLUjY1cllIV044aHM2aDRCOVZLb2dLb1cybHQ3VDZYK2NNbU9JUHowYkhIemFqL3ZwcDFGYTdvWGtNOVFsM2s5TExtWkJ5V3ZVbXM1M0JFZHdEUDhGejMycCs5ZHFqcnJvbUM2MjFCemRrcU01RzBmdjY1aDdyRkRZV2lmWVlMYVVJd2tpWWtNdzVVTXFwdUFvN08vV1BSVW9wWmcxS2FWVVdES0ZnWUc3L1oybzE3UzFiVURVTGFwYm5FcUYzcGNJY3h6WnNEaTVRQ3d0Z3RqR3ZRMUJtbUtMajZaQUlVL1dSaW9jVUI3ZWJOb3JkTithY21FejAyMVFJUVphc0ZMUFpVdDRuSVM4am5kZ2pYZTZLc2pKaVVuQmMrT3hzR21yMHFrSGZiK3RlNlRzbzdkZEtiZ1BKUGk2YmJUdGFlQkxObk5NMG9HNnV3VnJlendEZU1NTUtoOFpzbEw2a0xoRU5yZHpiRU9VM0JqZFJZZ2xvcm85Q0pmQ0JoWVhIbTQyNTVweWN4N2tvellDTFB4ellRbGRjd25rdzZEM1pLdnRXNlQya3ExcnJocFBGTnpFb2Y5RlBWZmY5M3JqVHRuWTdNdkIrQTVjVVQzTnhWUXhiVlNWbVVwWlhuSEhjOUoyeVJha2F5RzFhWTZUQ1Z3NVY3TzNCR3pwdW5vRE9KMGFtKzVLdVVKVjN3bVFkVDJaYjBsY1RmV3JrclpnYzJjblVkbXlTb0xDSlM1dlVkbVpMbnZXOXU1YXU1Tnc0RmRYRUhlT0pPQVIrVzJLSnN0VFNySis4SmNIRWhWT0syMlByL0g4TUVHZXdIMXpyRjBEMXhPalRvZlUxb2h1dm90cjN5OC85UGRzUVM1MzNQY1daMXlFNVUvZGZOU3d3TFVlUTA3c3l0bjByWnNaQjh5c3VaY3RGUVlkMzZpMW51MFk2N1hPVERISXlZRGtpQm5YQTZKSmdkTzZJWkNVMzVqeDhINWhnVXBnMFhTMERMblNWMlhFdHMzMU9FVnMydjNKTW9UZThHd0xPZFBPRHVSWXZrZTBwMTFtSjR0YjV1VG95NkRiZ1ducEVxMzFOMnZLeDVITGRjc2RzdFNGcFdXWkFVTHMvZWVuaTUvaEE0M1oyekJrWFZWbjdFY3FjZ1JpcnUwU2RhcjZTaHU5Ymxkd0V6dHp1TlFWZERLWTRWSWNBck9CNitUWlNzU3h1TlVjaGIyYUNlOHYvQ1ZONzJFeDd0OFp0WjZNb2w0bERDOGdiR2swTFcxdmNLUFdNU1NGYVo5NWs5OERDOUNHdXRUTW9wNXZUSG5abUZNK2JlVFdWYUtPT3oyY3VuWnN4OGtwQkl0VHpxbU45bkJaZDcxb0F3TUVmalkyS2gxWEhUMEhYVGQxR2lQMG56MXIxdmtIalBiM0tab0t3dXJSYzk5OTlXMTFkNGcxbnorRUxiMm1BdGtkYXJ1cmxadUJVTEJiTE9xYlI5Sk1LcWJXTFdldVhhU0dFVXJEUWxxbVBYaXNhM0wxNnMzNXhjLy92cmw4Ly9iaDlYdm5UdHNEZmliRkEyOFBQc1g5WjhHY3Y5OXAyTGNOYTlwQ3Q0MWt0V2ErVGk2UkdjeTlHemZGUlZOWUIrWHh1R1hqaERIK05nckZ3UDJ5aFVhMkh1VlI2Qlo5QnlMYUlmQmQrQXNPMGRZenRoWnZRRS83OG1TVEV2Z3RCSXdnWklTK2ROaEFrM29PbFJSdFAyUHIxVU5ORE1Qb2FLWTNUam1Nd3NEVU4xWHB3dkpoVkI0UGg1dDlVRjhPZTBmL1pqVy9iWGM1ejV2cmphcTB2dXppWjhsRlpWQ2ZOSmRuWkhPMTVtTG1ia3ZPSFkzNHJkTEdPYkd0QmdOY2RWQmFveWN3dUxBL2Q2S3N5TmJPV1FxV0xiUS9MVzBDWEJ4MDBzVGYyL0dEdUIvNmRuVVkvN3R3Tk56ZkQzOXcwQzYzWXR6eWRhS0gzYVdOckplTm82L21GWmRXamlPYlZCNVR4UEt0T05xQnE3azFVZ2M1Q3FuZHpiUDFjRysxUXpvTUlsWTZZTUNENk1GbFlWQTlVSXorU055UXlLbHYzUG1BYy9FcXVPR3M0SDk0VmwyVElpTGdkUXZWcmNqTmVMT0VvYTF4NDgrNGxWVFRwTG90OERWcVdJZGV3eVcrZG5NK3lHMnRYejR1Nyt1elU1Y09nMkQ0eHZoT0V5QU01SlhpeHFCd0haY05odGQxNVNnS2Z4WFIrVUdjNjQ4OGZRcTJ5K092cFpwMFU0K0tINGxmOTNYN3JuYmdkWFdMdjNCbDluUlRQVUFoNVVKYnQzYk5XaUl3M1J4OUNFYktBWngyVytqV0xYT3NmNGZtNjdqNmg0dXk2WHBQdWVCNjN2WTgvVzhNTm4vQVovbGgvVEhoK2FhWCtLN08xL3BHSHkyT01RTzdldDlpWXJ4Yk01VXZMUzNkMVErTnUwdWx3aWV4QjUraVhzOHZXTzhscnFWdXZ0K1BIem03QjBmVjdVeVJkMUJ3cW1relArZHEvTS83T0QySU51cEFTUVZEOEhPeGpkU3hjY25nYStmd1Z1Zi9Bd0FBLy84TENWNVJaaW9BQUE9PSIKcnVuY21kOgogIC0gWyJzaCIsICIvZXRjL2NsdXN0ZXItYXBpL2szcy9ib290c3RyYXAuc2giLCAic2VydmVyIiwgInYxLjM2LjMrazNzMSIsICIvdmFyL2xpYi9yYW5jaGVyL2szcyJdCg==
  kind: Secret
  metadata:
    creationTimestamp: "2026-12-26T03:14:50Z"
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
            k:{"uid":"c617fa48-aa91-4f64-8d6b-56331d512dd0"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-26T03:14:50Z"
    name: example-7k4t7
    namespace: released
    ownerReferences:
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesConfig
      name: example-7k4t7
      uid: c617fa48-aa91-4f64-8d6b-56331d512dd0
    resourceVersion: "695"
    uid: c9bb107a-6561-4731-b988-b5619e8e266a
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJwVENDQVV1Z0F3SUJBZ0lRUEVFbURtUllBazhtaWp3TWZRNkJYVEFLQmdncWhrak9QUVFEQWpBaE1SOHcKSFFZRFZRUUREQlpyTTNNdGNtOXZkQzFqWVVBeE56azRNalUwT0RVNE1CNFhEVEkyTVRJeU5qQXpNRGt4T0ZvWApEVE0yTVRJeU16QXpNVFF4T0Zvd0l6RWhNQjhHQTFVRUF3d1lhek56TFhObGNuWmxjaTFqWVVBeE56azRNalUwCk9EVTRNRmt3RXdZSEtvWkl6ajBDQVFZSUtvWkl6ajBEQVFjRFFnQUVlT2J4U2Q3UHlLRkg0NGxUaWJXakMxMk8KdVdUQjdLYUw5KzRCMzlhUmUxV2d3RXYzK3NUamRPZFB4MWlDYk9sSXgrSWJZc2VhRi9Va1ptUnhHMjYwZHFOagpNR0V3RGdZRFZSMFBBUUgvQkFRREFnR0dNQThHQTFVZEV3RUIvd1FGTUFNQkFmOHdIUVlEVlIwT0JCWUVGRE51CkFKRmhPMTg2bWtVNnJ6Z1FqdnJCZDhPZU1COEdBMVVkSXdRWU1CYUFGQ1Q3aHdrU0hrc2VZOWE4MEM1dzBJTXYKR1RTUE1Bb0dDQ3FHU000OUJBTUNBMGdBTUVVQ0lBdzc0bm45NWRZbnoweWg1RldxNW15azZJTHpEY3JscE5BcwpZeFVsaHhOcUFpRUFzdWtkdG1JVVFNUjRmVFgzZlVjZGNZRHF6MFA1VXZ4ckNremdTMXhLL0VFPQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCi0tLS0tQkVHSU4gQ0VSVElGSUNBVEUtLS0tLQpNSUlCZ3pDQ0FTcWdBd0lCQWdJUWVLNXBQTVNtQ0dmRlVtc3E0UlhlV1RBS0JnZ3Foa2pPUFFRREFqQWhNUjh3CkhRWURWUVFEREJack0zTXRjbTl2ZEMxallVQXhOems0TWpVME9EVTRNQ0FYRFRJMk1USXlOakF6TURreE9Gb1kKRHpJd05UWXhNakU0TURNeE5ERTRXakFoTVI4d0hRWURWUVFEREJack0zTXRjbTl2ZEMxallVQXhOems0TWpVMApPRFU0TUZrd0V3WUhLb1pJemowQ0FRWUlLb1pJemowREFRY0RRZ0FFeGg3NU5MekowdHJqYzVvS1pUL2sxeDZ5CmoyZnBXV1hQYy9aM1krZXpySExycmVYckh4Ym8rUkh1UW5FLzd3RjladmFycUc5dkU5QkhqV1dnV3g4RnBxTkMKTUVBd0RnWURWUjBQQVFIL0JBUURBZ0dHTUE4R0ExVWRFd0VCL3dRRk1BTUJBZjh3SFFZRFZSME9CQllFRkNUNwpod2tTSGtzZVk5YTgwQzV3MElNdkdUU1BNQW9HQ0NxR1NNNDlCQU1DQTBjQU1FUUNJQWdacmdYVlRnNW43UmtPCkhxNzdSbUtMb0tkSGx1QkR0ZDhzN0h4a3kzRGFBaUF6bmxxVUkrRnJEV3E5eENuemJqM2gybmFGNUoyc2tPakcKQTR0Y28yYmtFZz09Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUwrVVZjbG8xdXJJS2lpUGhxMjdrR3pac0xITnAwQVpWRVhSeHEzQ0FFaWxvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFZU9ieFNkN1B5S0ZINDRsVGliV2pDMTJPdVdUQjdLYUw5KzRCMzlhUmUxV2d3RXYzK3NUagpkT2RQeDFpQ2JPbEl4K0liWXNlYUYvVWtabVJ4RzI2MGRnPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2026-12-26T03:14:18Z"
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
            k:{"uid":"68472161-e56d-4ed5-9006-c4a3719726cd"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-26T03:14:18Z"
    name: example-ca
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 68472161-e56d-4ed5-9006-c4a3719726cd
    resourceVersion: "489"
    uid: 43d575a8-4165-44b2-a2f0-932dcd095660
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJwVENDQVV1Z0F3SUJBZ0lRTUY4QUwwdUViRVczL3U2ekF3N1ZFakFLQmdncWhrak9QUVFEQWpBaE1SOHcKSFFZRFZRUUREQlpyTTNNdGNtOXZkQzFqWVVBeE56azRNalUwT0RVNE1CNFhEVEkyTVRJeU5qQXpNRGt4T0ZvWApEVE0yTVRJeU16QXpNVFF4T0Zvd0l6RWhNQjhHQTFVRUF3d1lhek56TFdOc2FXVnVkQzFqWVVBeE56azRNalUwCk9EVTRNRmt3RXdZSEtvWkl6ajBDQVFZSUtvWkl6ajBEQVFjRFFnQUVDaW5yQ1RhTHhsenNzemNISTUzVlU0cDEKakl4UFUvUWFRTCtxcHN3UXcrcnU5MUdYcThnbnlXYllSaFBYRDcyUlNnQzhXYnovb0gweEhJSlczeGNjUmFOagpNR0V3RGdZRFZSMFBBUUgvQkFRREFnR0dNQThHQTFVZEV3RUIvd1FGTUFNQkFmOHdIUVlEVlIwT0JCWUVGQWd6ClN5YUdlczlmVnp5b2JIb3VoNTQ3ZTliR01COEdBMVVkSXdRWU1CYUFGQ1Q3aHdrU0hrc2VZOWE4MEM1dzBJTXYKR1RTUE1Bb0dDQ3FHU000OUJBTUNBMGdBTUVVQ0lGa0kwZWpER2s4RGtaN0V4d0NRZi93cndqZEpORTBmbG1kTgpyMDVJNmcvakFpRUFpeDFYTEdrdkgvbG5rcTd0bGhydnhVbU1zUTl1SGR2QnQvVGhmRUdjRXJFPQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCi0tLS0tQkVHSU4gQ0VSVElGSUNBVEUtLS0tLQpNSUlCZ3pDQ0FTcWdBd0lCQWdJUWVLNXBQTVNtQ0dmRlVtc3E0UlhlV1RBS0JnZ3Foa2pPUFFRREFqQWhNUjh3CkhRWURWUVFEREJack0zTXRjbTl2ZEMxallVQXhOems0TWpVME9EVTRNQ0FYRFRJMk1USXlOakF6TURreE9Gb1kKRHpJd05UWXhNakU0TURNeE5ERTRXakFoTVI4d0hRWURWUVFEREJack0zTXRjbTl2ZEMxallVQXhOems0TWpVMApPRFU0TUZrd0V3WUhLb1pJemowQ0FRWUlLb1pJemowREFRY0RRZ0FFeGg3NU5MekowdHJqYzVvS1pUL2sxeDZ5CmoyZnBXV1hQYy9aM1krZXpySExycmVYckh4Ym8rUkh1UW5FLzd3RjladmFycUc5dkU5QkhqV1dnV3g4RnBxTkMKTUVBd0RnWURWUjBQQVFIL0JBUURBZ0dHTUE4R0ExVWRFd0VCL3dRRk1BTUJBZjh3SFFZRFZSME9CQllFRkNUNwpod2tTSGtzZVk5YTgwQzV3MElNdkdUU1BNQW9HQ0NxR1NNNDlCQU1DQTBjQU1FUUNJQWdacmdYVlRnNW43UmtPCkhxNzdSbUtMb0tkSGx1QkR0ZDhzN0h4a3kzRGFBaUF6bmxxVUkrRnJEV3E5eENuemJqM2gybmFGNUoyc2tPakcKQTR0Y28yYmtFZz09Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUp1OXVSWStnY0pXeEE4NkVzUG02VjhzYXJJNThiSE5pZzZpd09hb3FrdWFvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFQ2luckNUYUx4bHpzc3pjSEk1M1ZVNHAxakl4UFUvUWFRTCtxcHN3UXcrcnU5MUdYcThnbgp5V2JZUmhQWEQ3MlJTZ0M4V2J6L29IMHhISUpXM3hjY1JRPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2026-12-26T03:14:18Z"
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
            k:{"uid":"68472161-e56d-4ed5-9006-c4a3719726cd"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-26T03:14:18Z"
    name: example-cca
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 68472161-e56d-4ed5-9006-c4a3719726cd
    resourceVersion: "490"
    uid: c7e808dc-9278-4af0-94e4-833bec3279c1
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJwVENDQVV5Z0F3SUJBZ0lRUHNtdHFTcHZLN1NaNEdRaHd3Zkt5VEFLQmdncWhrak9QUVFEQWpBaE1SOHcKSFFZRFZRUUREQlpyTTNNdGNtOXZkQzFqWVVBeE56azRNalUwT0RVNE1CNFhEVEkyTVRJeU5qQXpNRGt4T0ZvWApEVE0yTVRJeU16QXpNVFF4T0Zvd0pERWlNQ0FHQTFVRUF3d1paWFJqWkMxelpYSjJaWEl0WTJGQU1UYzVPREkxCk5EZzFPREJaTUJNR0J5cUdTTTQ5QWdFR0NDcUdTTTQ5QXdFSEEwSUFCT2pKMGRoS0RnV2RJR0hEYnl2NjZmeEMKditESWFoeGZIeDJrc1BHOVpMYXZORVhJZEpjemM0VWI0dkVMVGQvZ0F0ZVVTYzdtUm9tU0Z4TkV4ZHJDQTVPagpZekJoTUE0R0ExVWREd0VCL3dRRUF3SUJoakFQQmdOVkhSTUJBZjhFQlRBREFRSC9NQjBHQTFVZERnUVdCQlFhCklmT0pUSDg0NmFkbkZYVHNvblRkN1ZMeHBEQWZCZ05WSFNNRUdEQVdnQlFrKzRjSkVoNUxIbVBXdk5BdWNOQ0QKTHhrMGp6QUtCZ2dxaGtqT1BRUURBZ05IQURCRUFpQVJEMEVBdExFeXpMdWt0NjdQWFZHVTgzZnYvOTNEaEkxNgoyamFuVjk1eitnSWdGREU1UlphRUZPbEFIdjhhbnc2bjNIbXRGdGYydkJPZVRFOVRIT2tTUEhFPQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCi0tLS0tQkVHSU4gQ0VSVElGSUNBVEUtLS0tLQpNSUlCZ3pDQ0FTcWdBd0lCQWdJUWVLNXBQTVNtQ0dmRlVtc3E0UlhlV1RBS0JnZ3Foa2pPUFFRREFqQWhNUjh3CkhRWURWUVFEREJack0zTXRjbTl2ZEMxallVQXhOems0TWpVME9EVTRNQ0FYRFRJMk1USXlOakF6TURreE9Gb1kKRHpJd05UWXhNakU0TURNeE5ERTRXakFoTVI4d0hRWURWUVFEREJack0zTXRjbTl2ZEMxallVQXhOems0TWpVMApPRFU0TUZrd0V3WUhLb1pJemowQ0FRWUlLb1pJemowREFRY0RRZ0FFeGg3NU5MekowdHJqYzVvS1pUL2sxeDZ5CmoyZnBXV1hQYy9aM1krZXpySExycmVYckh4Ym8rUkh1UW5FLzd3RjladmFycUc5dkU5QkhqV1dnV3g4RnBxTkMKTUVBd0RnWURWUjBQQVFIL0JBUURBZ0dHTUE4R0ExVWRFd0VCL3dRRk1BTUJBZjh3SFFZRFZSME9CQllFRkNUNwpod2tTSGtzZVk5YTgwQzV3MElNdkdUU1BNQW9HQ0NxR1NNNDlCQU1DQTBjQU1FUUNJQWdacmdYVlRnNW43UmtPCkhxNzdSbUtMb0tkSGx1QkR0ZDhzN0h4a3kzRGFBaUF6bmxxVUkrRnJEV3E5eENuemJqM2gybmFGNUoyc2tPakcKQTR0Y28yYmtFZz09Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUVoY2hzQ0ZQSFluaCtjU1BjVWpZV0NwbkhnODB6UnVjOXV5dlVDUW85bmJvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFNk1uUjJFb09CWjBnWWNOdksvcnAvRUsvNE1ocUhGOGZIYVN3OGIxa3RxODBSY2gwbHpOegpoUnZpOFF0TjMrQUMxNVJKenVaR2laSVhFMFRGMnNJRGt3PT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2026-12-26T03:14:18Z"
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
            k:{"uid":"68472161-e56d-4ed5-9006-c4a3719726cd"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-26T03:14:18Z"
    name: example-etcd
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 68472161-e56d-4ed5-9006-c4a3719726cd
    resourceVersion: "491"
    uid: 7e141d50-1cf6-47d3-8b2a-4060410c4d7d
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJvekNDQVVxZ0F3SUJBZ0lRUHMxSy9SVHZ4VjdSV05tM1owdjdyREFLQmdncWhrak9QUVFEQWpBaE1SOHcKSFFZRFZRUUREQlpyTTNNdGNtOXZkQzFqWVVBeE56azRNalUwT0RVNE1CNFhEVEkyTVRJeU5qQXpNRGt4T0ZvWApEVE0yTVRJeU16QXpNVFF4T0Zvd0lqRWdNQjRHQTFVRUF3d1haWFJqWkMxd1pXVnlMV05oUURFM09UZ3lOVFE0Ck5UZ3dXVEFUQmdjcWhrak9QUUlCQmdncWhrak9QUU1CQndOQ0FBUXN3aC9LR3FxQjVocW1JZFl1SXNET0cyMU0KcndMRTFmYm0wUVc4YUgwS0xqVlVGR3dQM0xvYXFVbG1LVnRialp1S1kwTkFmdm9GOGxqSCs2SEh1VmltbzJNdwpZVEFPQmdOVkhROEJBZjhFQkFNQ0FZWXdEd1lEVlIwVEFRSC9CQVV3QXdFQi96QWRCZ05WSFE0RUZnUVVqMFlzCjl1Q25pMGF1blhnSkZWdnd0ZWkxakxJd0h3WURWUjBqQkJnd0ZvQVVKUHVIQ1JJZVN4NWoxcnpRTG5EUWd5OFoKTkk4d0NnWUlLb1pJemowRUF3SURSd0F3UkFJZ016L0xyZzliYkhUZ29URmtDR01KOGxENDlSMGVnaXNHbG9zZwo5VTJHQVJZQ0lIemVZMjUwdVFZRmdGS1FaTVJsRm5lQWg3N05EVWNzSFpOczJmMXo0bW1JCi0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0KLS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJnekNDQVNxZ0F3SUJBZ0lRZUs1cFBNU21DR2ZGVW1zcTRSWGVXVEFLQmdncWhrak9QUVFEQWpBaE1SOHcKSFFZRFZRUUREQlpyTTNNdGNtOXZkQzFqWVVBeE56azRNalUwT0RVNE1DQVhEVEkyTVRJeU5qQXpNRGt4T0ZvWQpEekl3TlRZeE1qRTRNRE14TkRFNFdqQWhNUjh3SFFZRFZRUUREQlpyTTNNdGNtOXZkQzFqWVVBeE56azRNalUwCk9EVTRNRmt3RXdZSEtvWkl6ajBDQVFZSUtvWkl6ajBEQVFjRFFnQUV4aDc1Tkx6SjB0cmpjNW9LWlQvazF4NnkKajJmcFdXWFBjL1ozWStlenJITHJyZVhySHhibytSSHVRbkUvN3dGOVp2YXJxRzl2RTlCSGpXV2dXeDhGcHFOQwpNRUF3RGdZRFZSMFBBUUgvQkFRREFnR0dNQThHQTFVZEV3RUIvd1FGTUFNQkFmOHdIUVlEVlIwT0JCWUVGQ1Q3Cmh3a1NIa3NlWTlhODBDNXcwSU12R1RTUE1Bb0dDQ3FHU000OUJBTUNBMGNBTUVRQ0lBZ1pyZ1hWVGc1bjdSa08KSHE3N1JtS0xvS2RIbHVCRHRkOHM3SHhreTNEYUFpQXpubHFVSStGckRXcTl4Q256YmozaDJuYUY1SjJza09qRwpBNHRjbzJia0VnPT0KLS0tLS1FTkQgQ0VSVElGSUNBVEUtLS0tLQo=
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSU5ydDk2YmI0MHBHQi9Sd21aSGJPZERkeEtxczJZN09sL1FUYXExYUg3Ly9vQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFTE1JZnlocXFnZVlhcGlIV0xpTEF6aHR0VEs4Q3hOWDI1dEVGdkdoOUNpNDFWQlJzRDl5NgpHcWxKWmlsYlc0MmJpbU5EUUg3NkJmSll4L3VoeDdsWXBnPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2026-12-26T03:14:18Z"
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
            k:{"uid":"68472161-e56d-4ed5-9006-c4a3719726cd"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-26T03:14:18Z"
    name: example-etcd-peer
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 68472161-e56d-4ed5-9006-c4a3719726cd
    resourceVersion: "492"
    uid: a5e4f962-c553-426c-96c9-a85d205e1942
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    value: YXBpVmVyc2lvbjogdjEKY2x1c3RlcnM6Ci0gY2x1c3RlcjoKICAgIGNlcnRpZmljYXRlLWF1dGhvcml0eS1kYXRhOiBMUzB0TFMxQ1JVZEpUaUJEUlZKVVNVWkpRMEZVUlMwdExTMHRDazFKU1VKd1ZFTkRRVlYxWjBGM1NVSkJaMGxSVUVWRmJVUnRVbGxCYXpodGFXcDNUV1pSTmtKWVZFRkxRbWRuY1docmFrOVFVVkZFUVdwQmFFMVNPSGNLU0ZGWlJGWlJVVVJFUWxweVRUTk5kR050T1haa1F6RnFXVlZCZUU1NmF6Uk5hbFV3VDBSVk5FMUNORmhFVkVreVRWUkplVTVxUVhwTlJHdDRUMFp2V0FwRVZFMHlUVlJKZVUxNlFYcE5WRkY0VDBadmQwbDZSV2hOUWpoSFFURlZSVUYzZDFsaGVrNTZURmhPYkdOdVdteGphVEZxV1ZWQmVFNTZhelJOYWxVd0NrOUVWVFJOUm10M1JYZFpTRXR2V2tsNmFqQkRRVkZaU1V0dldrbDZhakJFUVZGalJGRm5RVVZsVDJKNFUyUTNVSGxMUmtnME5HeFVhV0pYYWtNeE1rOEtkVmRVUWpkTFlVdzVLelJDTXpsaFVtVXhWMmQzUlhZekszTlVhbVJQWkZCNE1XbERZazlzU1hnclNXSlpjMlZoUmk5VmExcHRVbmhITWpZd1pIRk9hZ3BOUjBWM1JHZFpSRlpTTUZCQlVVZ3ZRa0ZSUkVGblIwZE5RVGhIUVRGVlpFVjNSVUl2ZDFGR1RVRk5Ra0ZtT0hkSVVWbEVWbEl3VDBKQ1dVVkdSRTUxQ2tGS1JtaFBNVGcyYld0Vk5uSjZaMUZxZG5KQ1pEaFBaVTFDT0VkQk1WVmtTWGRSV1UxQ1lVRkdRMVEzYUhkclUwaHJjMlZaT1dFNE1FTTFkekJKVFhZS1IxUlRVRTFCYjBkRFEzRkhVMDAwT1VKQlRVTkJNR2RCVFVWVlEwbEJkemMwYm00NU5XUlpibm93ZVdnMVJsZHhOVzE1YXpaSlRIcEVZM0pzY0U1QmN3cFplRlZzYUhoT2NVRnBSVUZ6ZFd0a2RHMUpWVkZOVWpSbVZGZ3pabFZqWkdOWlJIRjZNRkExVlhaNGNrTnJlbWRUTVhoTEwwVkZQUW90TFMwdExVVk9SQ0JEUlZKVVNVWkpRMEZVUlMwdExTMHRDaTB0TFMwdFFrVkhTVTRnUTBWU1ZFbEdTVU5CVkVVdExTMHRMUXBOU1VsQ1ozcERRMEZUY1dkQmQwbENRV2RKVVdWTE5YQlFUVk50UTBkbVJsVnRjM0UwVWxobFYxUkJTMEpuWjNGb2EycFBVRkZSUkVGcVFXaE5VamgzQ2toUldVUldVVkZFUkVKYWNrMHpUWFJqYlRsMlpFTXhhbGxWUVhoT2VtczBUV3BWTUU5RVZUUk5RMEZZUkZSSk1rMVVTWGxPYWtGNlRVUnJlRTlHYjFrS1JIcEpkMDVVV1hoTmFrVTBUVVJOZUU1RVJUUlhha0ZvVFZJNGQwaFJXVVJXVVZGRVJFSmFjazB6VFhSamJUbDJaRU14YWxsVlFYaE9lbXMwVFdwVk1BcFBSRlUwVFVacmQwVjNXVWhMYjFwSmVtb3dRMEZSV1VsTGIxcEplbW93UkVGUlkwUlJaMEZGZUdnM05VNU1la293ZEhKcVl6VnZTMXBVTDJzeGVEWjVDbW95Wm5CWFYxaFFZeTlhTTFrclpYcHlTRXh5Y21WWWNraDRZbThyVWtoMVVXNUZMemQzUmpsYWRtRnljVWM1ZGtVNVFraHFWMWRuVjNnNFJuQnhUa01LVFVWQmQwUm5XVVJXVWpCUVFWRklMMEpCVVVSQlowZEhUVUU0UjBFeFZXUkZkMFZDTDNkUlJrMUJUVUpCWmpoM1NGRlpSRlpTTUU5Q1FsbEZSa05VTndwb2QydFRTR3R6WlZrNVlUZ3dRelYzTUVsTmRrZFVVMUJOUVc5SFEwTnhSMU5OTkRsQ1FVMURRVEJqUVUxRlVVTkpRV2RhY21kWVZsUm5OVzQzVW10UENraHhOemRTYlV0TWIwdGtTR3gxUWtSMFpEaHpOMGg0YTNrelJHRkJhVUY2Ym14eFZVa3JSbkpFVjNFNWVFTnVlbUpxTTJneWJtRkdOVW95YzJ0UGFrY0tRVFIwWTI4eVltdEZaejA5Q2kwdExTMHRSVTVFSUVORlVsUkpSa2xEUVZSRkxTMHRMUzBLCiAgICBzZXJ2ZXI6IGh0dHBzOi8vMTAuMjEzLjI1NS4zMzo2NDQzCiAgbmFtZTogZXhhbXBsZQpjb250ZXh0czoKLSBjb250ZXh0OgogICAgY2x1c3RlcjogZXhhbXBsZQogICAgdXNlcjogZXhhbXBsZS1hZG1pbgogIG5hbWU6IGV4YW1wbGUtYWRtaW5AZXhhbXBsZQpjdXJyZW50LWNvbnRleHQ6IGV4YW1wbGUtYWRtaW5AZXhhbXBsZQpraW5kOiBDb25maWcKdXNlcnM6Ci0gbmFtZTogZXhhbXBsZS1hZG1pbgogIHVzZXI6CiAgICBjbGllbnQtY2VydGlmaWNhdGUtZGF0YTogTFMwdExTMUNSVWRKVGlCRFJWSlVTVVpKUTBGVVJTMHRMUzB0Q2sxSlNVSnVSRU5EUVZWUFowRjNTVUpCWjBsUlNGcDBWbWREU0VFdmVVbzFOa05ITDNVMFVua3lWRUZMUW1kbmNXaHJhazlRVVZGRVFXcEJhazFUUlhjS1NIZFpSRlpSVVVSRVFtaHlUVE5OZEZreWVIQmFWelV3VEZkT2FGRkVSVE5QVkdkNVRsUlJORTVVWjNkSWFHTk9UV3BaZUUxcVNUSk5SRWw0VGtSRk5BcFhhR05PVFdwamVFMXFTVEpOUkUxNFRrUkZORmRxUVRCTlVtTjNSbEZaUkZaUlVVdEZkelY2WlZoT01GcFhNRFppVjBaNlpFZFdlV042UlZwTlFtTkhDa0V4VlVWQmVFMVJZVE5XYVZwWVNuVmFXRkpzWTNreGFGcEhNWEJpYWtKYVRVSk5SMEo1Y1VkVFRUUTVRV2RGUjBORGNVZFRUVFE1UVhkRlNFRXdTVUVLUWtkVGEzTnVXU3M1UkhjdlJubzBkVkZEVFZGR00wNDFVakE1U2taU2JFVk1jMEk0VWs4eFRVSXdjVnBrWjFoUFJteFJhbXRXVm5oUWJscFVSREpwZUFwc1pUVXZRbWRPZUdReVFqQkpSV2xXYlVJelNqbFJlV3BUUkVKSFRVRTBSMEV4VldSRWQwVkNMM2RSUlVGM1NVaG5SRUZVUW1kT1ZraFRWVVZFUkVGTENrSm5aM0pDWjBWR1FsRmpSRUZxUVdaQ1owNVdTRk5OUlVkRVFWZG5RbEZKVFRCemJXaHVjbEJZTVdNNGNVZDROa3h2WldWUE0zWlhlR3BCUzBKblozRUthR3RxVDFCUlVVUkJaMDVJUVVSQ1JVRnBRbEJWWkUxa1UwUkhNR1l6WjBJMVptMUlhREV3ZDNabGFFWTJUMnN6YkdkS1ZGaEhXRmhxWXk5clNGRkpad3BSYTA4M2FqWkJlbWsyWjBWMFNURkpkV05RTjJKRWJrUlhhbk00VUVsdk0xWk1kWGxxZW1wMk4wdFpQUW90TFMwdExVVk9SQ0JEUlZKVVNVWkpRMEZVUlMwdExTMHRDaTB0TFMwdFFrVkhTVTRnUTBWU1ZFbEdTVU5CVkVVdExTMHRMUXBOU1VsQ2NGUkRRMEZWZFdkQmQwbENRV2RKVVUxR09FRk1NSFZGWWtWWE15OTFObnBCZHpkV1JXcEJTMEpuWjNGb2EycFBVRkZSUkVGcVFXaE5VamgzQ2toUldVUldVVkZFUkVKYWNrMHpUWFJqYlRsMlpFTXhhbGxWUVhoT2VtczBUV3BWTUU5RVZUUk5RalJZUkZSSk1rMVVTWGxPYWtGNlRVUnJlRTlHYjFnS1JGUk5NazFVU1hsTmVrRjZUVlJSZUU5R2IzZEpla1ZvVFVJNFIwRXhWVVZCZDNkWllYcE9la3hYVG5OaFYxWjFaRU14YWxsVlFYaE9lbXMwVFdwVk1BcFBSRlUwVFVacmQwVjNXVWhMYjFwSmVtb3dRMEZSV1VsTGIxcEplbW93UkVGUlkwUlJaMEZGUTJsdWNrTlVZVXg0YkhwemMzcGpTRWsxTTFaVk5IQXhDbXBKZUZCVkwxRmhVVXdyY1hCemQxRjNLM0oxT1RGSFdIRTRaMjU1VjJKWlVtaFFXRVEzTWxKVFowTTRWMko2TDI5SU1IaElTVXBYTTNoalkxSmhUbW9LVFVkRmQwUm5XVVJXVWpCUVFWRklMMEpCVVVSQlowZEhUVUU0UjBFeFZXUkZkMFZDTDNkUlJrMUJUVUpCWmpoM1NGRlpSRlpTTUU5Q1FsbEZSa0ZuZWdwVGVXRkhaWE01WmxaNmVXOWlTRzkxYURVME4yVTVZa2ROUWpoSFFURlZaRWwzVVZsTlFtRkJSa05VTjJoM2ExTklhM05sV1RsaE9EQkROWGN3U1UxMkNrZFVVMUJOUVc5SFEwTnhSMU5OTkRsQ1FVMURRVEJuUVUxRlZVTkpSbXRKTUdWcVJFZHJPRVJyV2pkRmVIZERVV1l2ZDNKM2FtUktUa1V3Wm14dFpFNEtjakExU1RabkwycEJhVVZCYVhneFdFeEhhM1pJTDJ4dWEzRTNkR3hvY25aNFZXMU5jMUU1ZFVoa2RrSjBMMVJvWmtWSFkwVnlSVDBLTFMwdExTMUZUa1FnUTBWU1ZFbEdTVU5CVkVVdExTMHRMUW89CiAgICBjbGllbnQta2V5LWRhdGE6IExTMHRMUzFDUlVkSlRpQkZReUJRVWtsV1FWUkZJRXRGV1MwdExTMHRDazFJWTBOQlVVVkZTVVZsUlhObE4wWlpRV2haTUc5WlEwVnNaakY0ZDBoUVlubGpTSE4wTjNsTUwwcG5RVmRpTTFGNVExQnZRVzlIUTBOeFIxTk5ORGtLUVhkRlNHOVZVVVJSWjBGRldrdFRlV1JxTnpCUVJEaFlVR2sxUVVsNFFWaGpNMnhJVkRCclZrZFZVWFYzU0hoRk4xVjNTRk53YkRKQ1l6UlhWa05QVWdwV1dFVXJaR3hOVUdGTVIxWTNiamhIUVROR00xbElVV2RUU2xkWlNHTnVNVVJCUFQwS0xTMHRMUzFGVGtRZ1JVTWdVRkpKVmtGVVJTQkxSVmt0TFMwdExRbz0K
  kind: Secret
  metadata:
    creationTimestamp: "2026-12-26T03:14:18Z"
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
            k:{"uid":"68472161-e56d-4ed5-9006-c4a3719726cd"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-26T03:14:18Z"
    name: example-kubeconfig
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 68472161-e56d-4ed5-9006-c4a3719726cd
    resourceVersion: "499"
    uid: 2e6aecf3-10db-4bae-9278-3b452d976da4
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    agent-token: M2Q0YzE3ZTVhMmEwYmQyNzc2ZjJmYjcxMTk2ODQ3YjQ=
    format: Y2xvdWQtY29uZmln
    token: ZmJlMjlhMWZmOTZhODgyMmI3YzBiOWIxMDgxMmZmMTU=
    value: IyMgdGVtcGxhdGU6IGppbmphCiNjbG91ZC1jb25maWcKd3JpdGVfZmlsZXM6CiAgLSBwYXRoOiAiL2V0Yy9yYW5jaGVyL2szcy9jb25maWcueWFtbCIKICAgIHBlcm1pc3Npb25zOiAiMDYwMCIKICAgIGNvbnRlbnQ6ICJhZ2VudC10b2tlbjogXCIzZDRjMTdlNWEyYTBiZDI3NzZmMmZiNzExOTY4NDdiNFwiXG5kaXNhYmxlLWNsb3VkLWNvbnRyb2xsZXI6IHRydWVcbmt1YmVsZXQtYXJnOlxuICAtIFwicHJvdmlkZXItaWQ9e3sgKCgoZHMubWV0YV9kYXRhfGRlZmF1bHQoe30pKS5wcm92aWRlcl9pZHxzdHJpbmd8dG9qc29uKVsxOi0xXXx0b2pzb24pWzE6LTFdIH19XCJcbnNlcnZlcjogXCJodHRwczovLzEwLjIxMy4yNTUuMzM6NjQ0M1wiXG50bHMtc2FuOlxuICAtIFwiMTAuMjEzLjI1NS4zM1wiXG50b2tlbjogXCJLMTBiY2IxYWM5NWM5MWEyOTcwOWUxODVlZmFjZTM1NWRmMTVjZDcwMzQ3MGEwNWIzODdiMjc0MzI4MjRjZjlkZjg0OjpzZXJ2ZXI6ZmJlMjlhMWZmOTZhODgyMmI3YzBiOWIxMDgxMmZmMTVcIlxuIgogIC0gcGF0aDogIi9ldGMvc3lzdGVtZC9zeXN0ZW0vazNzLnNlcnZpY2UuZC8xMC1uby1yZWpvaW4uY29uZiIKICAgIGNvbnRlbnQ6IHwKICAgICAgW1VuaXRdCiAgICAgIFJlcXVpcmVzTW91bnRzRm9yPS92YXIvbGliL3JhbmNoZXIvazNzCiAgICAgIFtTZXJ2aWNlXQogICAgICBFeGVjU3RhcnRQcmU9L2Jpbi9zaCAtYyAnISB0ZXN0IC1lIC92YXIvbGliL3JhbmNoZXIvazNzL3NlcnZlci9kYi9ldGNkL3RvbWJzdG9uZScKICAtIHBhdGg6ICIvZXRjL2NsdXN0ZXItYXBpL2szcy9ib290c3RyYXAuc2giCiAgICBwZXJtaXNzaW9uczogIjA2MDAiCiAgICBlbmNvZGluZzogZ3orYjY0CiAgICBjb250ZW50OiAiSDRzSUFBQUFBQUFDLzVSYWNYUGJ0cEwvVy93VUcxcU9ZejlUbE96TGRTcVA4czZOMDU1ZkVpZGp1ODJiUy9vOE1MbVNVRkVBQzRCVzFOVGYvV1lCa0FSbE9Xbi9TVXdTV0dBWHUvdjc3VUk3VDlKYkxsSTlqM2JnTFZ1Z0JnYXZqelVJbVNQSUtaZzUxN0JrMlp3TEhNT3RsRVlieGNxQm5vTkdkWWZxVHpaRFllQ1hWNWRYNSs4dTRPejAralE1TzcrTWR1RERuQmt3YzRSS285clRrTW5sa29sY0EzNHVwVEpRTUcwMGNPSFcwSE1zaWhNd05JbHJXTTNYd0lvQ0JGdWloamtxakhaQUc2WU1yTGlaMjUzY0RDTDduNUlGVHZvajkzQ0hTbk1wSnYwajk1d3p3eWI5WS8vQTFhVC9aYmliSHR5N0Z4cUY0UUtMU2FvcWtXWkZwUTJxaEpVOGJWUk5kSlZscVBVZ2s4dXlRSU51SnBzeExpYnBIVk5wd1cvVHJKQlZudXBNOGRMb3RFU1YwS2gwY2F5VFJsSzlwTHJqR1U0V3h6cjZDSEcvVVNHR2liY3AvQXAvL2dtYm94TnJhUy9FTUlNVFZRbkJ4Y3k5TW9xam5veUc3cW5nUzI0bWZyRGQxVTJsaXNuY21GS1AwM1NHWnJBNDFnTXV3eUhkOGJwYStoY1p1NW55QWlmMlVGR2g5WkJNMHNsTWxWd0NFN2s5NkZMSnp4ejFJVEJ0bjNXSkdjemR3M0lRZllRbmtHQ3RjczVWaXVLT0t5bVdLRXpzbEI0ODl0bmE2c3Y1eGRYMTZaczNONitQcjI2dVhwKy92emw3OStIaXpidlRzM0Z5SDhPVENSaFZZV0ErYjVSb0I5NlZLQzVmT2hmU1lJOHI0WUk3ZDVLVjg5U2NLOHlNcEVuT0UwblJKVnZETFFJWGcrajk2ZlgvVHZyMDd6aXR0RW9MbWJHQ0FtaWN5dExRSDlFT25FSXVWNktRTEhjeXRMRmVydzB2Q2xqSnFzaXQ2OE5VS3NBN1ZJUG9TUjBia055QjRVdWsvYnhJYzd4TFJWVVVqVGJ1VU9ONnhQZkRZUno1STJQclovdndKZXBoTnBjUWQ5eHVEUDJET0xyM0k2ZU1GMjVvNEVqMEV2UDZGVnREL09QcCtadFhaM1lxdkhoNkZQWHdNemN3SWpFdXNtbm5nS1NZUFduck1vQk1GZXREWUhYSTIwbGNaRVdWWTM1SWNjMkExcW9VK3RoRmtXL3NwdEtUL2oralhzWTBRci9kSTNBUjliekQ3OFBEamFMSU1hODNZRk9FRXhiSXFMVFZCVTVPb3A3VGVOLytmYkFQQ2sybGhIMUN6YktvMTBSbVBURVJDRVBuV1kwcHlMcFFxd0d2L24xK1RkYXhMK1JLQVBrSnZQdHc4ZW9TM3I0N2V6VUc1R2FPeXFWVmRFNWdWckoyTUZ5V1p1M05JbGZDbWVVakpIOUEzRC95NFpITlNYQ1N1RmR4ZnhRM3prRWFRVXlDS1ZhaFA0S01pVDFEa21mOERnVVlDZjJqdUJGNTNJaGN5dHlKUFA2TEl1ZnNEcTBLUzBLSi9uSHMzTUxseGJJa1kxamRYNzY3dUg1MWNUMkdsYy9xeG1ZUFZpaGsrUm9XaUtVR2JqVElsVUJsMHdoSkhNQkxLUXloQ2psTVR1Y3FSWWFIVm96MU80WFd1NzJ4M0pLTnZUQ3dsei9YWWRSYkxuS3VJQ2twaTR3SUFOSVluajZGakJrMy9NVUxxL3JUcDZDVzdrM1hDa0thT1JjenNnQ1oxRzNMU0FpczQ4MFE1aGJGRGJvSVdUSzFjR0NIVUJZc3MraktCU1dIRElGUXltVUxOOWJpTGVRU2RXM3ZFd29kWGhoVTFsK3lPUk16dE1halNQR1d5T2FZTFc0VXhZSkNieEZLTTA0UDJpVVhrS0xKVXNWRU5rZEZBSlZtVWt6NWJMQm15eUxJdm5GNjhQcFl2L1NnblI2Y1FDNmpYdThKekJTV2tQek9OYnc4djNsN2ZuVjFmdkhUemIvT0wvNTFldlBMNldWYWk2RGx5SWhScjljTDdOaCt0TWpBQk5FQmhacEFHeVFkN2xhanRDeWtZNVV4OUovUkFqMjNLY1lsN0czZDFjZlQ1UDlZOHNjdytmN20xNE85alQzQ0hGa09pWUFSeWRxUG8xNHVCYnJUZk1XeWVaT2U3WTRkVmJISDUxeVhIRk5xQkkzR2NESFRsSXRjQ3VKbURGSVVheDhBeGxNZmJWMTlaWU9CRzVoSjFJNE4xY2ZvamY3SUFRWUkyUi9GemNsOERNRFZLZWJpV3hMRnFURHl4K0NGVC9xanRQK2xHYnl6YzVEZTEwTnNZdlc1MXVkUFB5dU9lajIxaEdUYWdXbW5GSDJ6aDdFREh6eW1NcUFVZVFpM1RNOUJvZlY3SGZBOXVGMjNxYkJVY3FiWXNnMERxNitxaEI2UVZKdHN4L0R6MWFVOXBVRkgxY2JKQWdUcDlTcWgwY0Q1ajFmMlljbjBBb2JmZlVjUG5vSysvM0FXUENVbHZOaXVsa08vRUJDaVhtOC8yckxteDg0b1NQRDNHalVleEVEdFZBNjVIb1dzaUF4NjJyaWd0UTV0UnplQlFFek12Wjh5TmRqd2hGQ1RBTDZHVVdEQ0RXMnpIT0wrK3c5bk5nVm1PYVJ0UExqaG50NDQ5K1RUa0wxa2xTb0M2a0tFSGdYSnBQZUp2cHErZ1NUSnBCQ1ltYVFtTXFQbmtDUkw5dG0rZ05IUnNBSGZocm5HVVE4TGpkWVlQNndwOHJDWXdrOFhQKzlwc0NRUGpvYVdPdWtUWjhyaytoQTBHVVpPNFlkS3IzK1FueUZUVE0vSlFON3hMWjhhLzZQWnh0SHdIbFl6TkpEOERvbUJFU1R2SU5tNmx5bDMyZUc2NVQ1Y2s2KzZjQ2U0b3NqbWxpYmJxbUZzVXgxQlBFaUJuZ2ZtRWp5dTFKekYxeHFlcTZISjVoMGVFT3prQWNKMXpxYmp5VGFqRnNWQXp5M0FmWVJFd3lPZnJjd3ZuVVJBb2VpSDFMcXlKaGdhbzdSc285NEM1cDQ2OXZ3ZVIxSHZ2bkVpQzFXTmJ0b1JqKzJyVTVha2luVGJMa2JiMWlDSll1UGNkTFhjYmpFcWMvclA5SndkUGY5dlhTM3RSdllkQWZ4U0Q5amRoWU43cXM4ZWsvbE5pL1ZIZFNFRVZuTmFhVVArSWZrQ1BGemdjUnY2TlFJQ2JUMkd6cmkxY2F1SGxUbE90aDM4UFRsRzFPdUY5WlV2NlNmOXNLNkdCeFhZMWZYcDVmWEUxbDM5TnFwQXovL3F3bUVKN0tMcXduTXRyZ05ub25DMjlxT2FyRzRUV09mdy9KbFJLQkc5RmwwNjVIZGUrOW8zcThpd2lOendsYW1zQ0RtZjJZZkZzWVlrOGRMM0g1TG14bTFwb0JSZEVtTVY4RnhTVlNMMkJVK05hYlFPeExibU9hQnFEbXJ6ZHc4alBtZ3FtQTNDdm0xTmJ0R2lJMkZNV1VxemRZMDVkdUc0cllOcVQxc2Nlekt5WWIwZnppOXV6czR2eC8vb2IzbWIzaStPTlozdi83VGw1NXpwRzczV0JwY2VQZ0xzY084ekV3S0ljNGd6ajNRcnhzMGhhRTdwMVV2eG1aUktIS2hLcHpOUkI2VXBRUmpLdURVMjhrTERhazZrd3JxUVJRM2J4aGswVFJWbEdsRGIzRzREWmUwMlhUOHFTWVJNYmd0cFF5MXMyclNZcGJMRXY5c2M0bVMwZ0ZKcmxiR2ljT21pb2tLQ1pZWVV0TGhDbTdkSFpqeXBKT1NoZ3Vxa2JuSllERm9JdWRJdG1TcVZKR1NCRmROdVRjeTkybHpmVk9YZlVadnJ4TzhuU1g2dk9KcUhldnQwWmZWeW9iT29idEVWR2o2aEVMdFBiVXNycFc4Rm1rRTdKaWpBNjlhWTZ6TzJWR3E3UU5kQVN6T0ZlY3J5SlJjZG9VM2MycGVtZ0NScFA5Y0x0bTlpc0dRZ1VXd0ZxVFh4SDJGYjV1akYwMUhqMkhvdVZ6ZUZuSDNia0wvSlNnbFd1T1dGVEVvMlEwV0FkVHlFcEhyVWh3ekZ0aHNWdTdham5LV2RzWU5DemdKdVlwa01nWTZRY01jVVo3Y0YycVlUTjRPSVR5RUVTZC9oaStIWGVwdWVFMy80NmRYMTVjdEp3QlpJck1yaXV0V1VzWnNNbGVGVG5qR0RrdzF4TCtLK2t4QkhVNzVSSFB0V25Lc0dIRW8yNU9rUThBNEY4Q2t3WCt5N1hoTTNKK1R4VkJRMFRZVzZnMXczNzlaRURKREtOcHBYcTVvM2NHUkRmamNsUUcrMExSVVhaZ3A3VFR2OGs4RFBtQkdLN2VwUGdnckdJYlQrdUpHR1cvK0xHOTVsVjNFdEJ0dGcrVzdZc0ZyM0tlcnB0Y2k4V1Q3TTBXSVhxenZBVE9nVktnMCtlbEhrcGVUQ3A3THZoOGx2a2d0WHNkc08rUUJPd2RLK1cxWlE3ZXlhQkFXVnRiWkhFYUtBcGM2SElCVjlZcEFqeTZNZFFrMlBzRTFTWVhxQk9XaThROFVLUjY1cllIV044aHM2aDRCOVZLb2dLb1cybHQ3VDZYK2NNbU9JUHowYkhIemFqL3ZwcDFGYTdvWGtNOVFsM2s5TExtWkJ5V3ZVbXM1M0JFZHdEUDhGejMycCs5ZHFqcnJvbUM2MjFCemRrcU01RzBmdjY1aDdyRkRZV2lmWVlMYVVJd2tpWWtNdzVVTXFwdUFvN08vV1BSVW9wWmcxS2FWVVdES0ZnWUc3L1oybzE3UzFiVURVTGFwYm5FcUYzcGNJY3h6WnNEaTVRQ3d0Z3RqR3ZRMUJtbUtMajZaQUlVL1dSaW9jVUI3ZWJOb3JkTithY21FejAyMVFJUVphc0ZMUFpVdDRuSVM4am5kZ2pYZTZLc2pKaVVuQmMrT3hzR21yMHFrSGZiK3RlNlRzbzdkZEtiZ1BKUGk2YmJUdGFlQkxObk5NMG9HNnV3VnJlendEZU1NTUtoOFpzbEw2a0xoRU5yZHpiRU9VM0JqZFJZZ2xvcm85Q0pmQ0JoWVhIbTQyNTVweWN4N2tvellDTFB4ellRbGRjd25rdzZEM1pLdnRXNlQya3ExcnJocFBGTnpFb2Y5RlBWZmY5M3JqVHRuWTdNdkIrQTVjVVQzTnhWUXhiVlNWbVVwWlhuSEhjOUoyeVJha2F5RzFhWTZUQ1Z3NVY3TzNCR3pwdW5vRE9KMGFtKzVLdVVKVjN3bVFkVDJaYjBsY1RmV3JrclpnYzJjblVkbXlTb0xDSlM1dlVkbVpMbnZXOXU1YXU1Tnc0RmRYRUhlT0pPQVIrVzJLSnN0VFNySis4SmNIRWhWT0syMlByL0g4TUVHZXdIMXpyRjBEMXhPalRvZlUxb2h1dm90cjN5OC85UGRzUVM1MzNQY1daMXlFNVUvZGZOU3d3TFVlUTA3c3l0bjByWnNaQjh5c3VaY3RGUVlkMzZpMW51MFk2N1hPVERISXlZRGtpQm5YQTZKSmdkTzZJWkNVMzVqeDhINWhnVXBnMFhTMERMblNWMlhFdHMzMU9FVnMydjNKTW9UZThHd0xPZFBPRHVSWXZrZTBwMTFtSjR0YjV1VG95NkRiZ1ducEVxMzFOMnZLeDVITGRjc2RzdFNGcFdXWkFVTHMvZWVuaTUvaEE0M1oyekJrWFZWbjdFY3FjZ1JpcnUwU2RhcjZTaHU5Ymxkd0V6dHp1TlFWZERLWTRWSWNBck9CNitUWlNzU3h1TlVjaGIyYUNlOHYvQ1ZONzJFeDd0OFp0WjZNb2w0bERDOGdiR2swTFcxdmNLUFdNU1NGYVo5NWs5OERDOUNHdXRUTW9wNXZUSG5abUZNK2JlVFdWYUtPT3oyY3VuWnN4OGtwQkl0VHpxbU45bkJaZDcxb0F3TUVmalkyS2gxWEhUMEhYVGQxR2lQMG56MXIxdmtIalBiM0tab0t3dXJSYzk5OTlXMTFkNGcxbnorRUxiMm1BdGtkYXJ1cmxadUJVTEJiTE9xYlI5Sk1LcWJXTFdldVhhU0dFVXJEUWxxbVBYaXNhM0wxNnMzNXhjLy92cmw4Ly9iaDlYdm5UdHNEZmliRkEyOFBQc1g5WjhHY3Y5OXAyTGNOYTlwQ3Q0MWt0V2ErVGk2UkdjeTlHemZGUlZOWUIrWHh1R1hqaERIK05nckZ3UDJ5aFVhMkh1VlI2Qlo5QnlMYUlmQmQrQXNPMGRZenRoWnZRRS83OG1TVEV2Z3RCSXdnWklTK2ROaEFrM29PbFJSdFAyUHIxVU5ORE1Qb2FLWTNUam1Nd3NEVU4xWHB3dkpoVkI0UGg1dDlVRjhPZTBmL1pqVy9iWGM1ejV2cmphcTB2dXppWjhsRlpWQ2ZOSmRuWkhPMTVtTG1ia3ZPSFkzNHJkTEdPYkd0QmdOY2RWQmFveWN3dUxBL2Q2S3N5TmJPV1FxV0xiUS9MVzBDWEJ4MDBzVGYyL0dEdUIvNmRuVVkvN3R3Tk56ZkQzOXcwQzYzWXR6eWRhS0gzYVdOckplTm82L21GWmRXamlPYlZCNVR4UEt0T05xQnE3azFVZ2M1Q3FuZHpiUDFjRysxUXpvTUlsWTZZTUNENk1GbFlWQTlVSXorU055UXlLbHYzUG1BYy9FcXVPR3M0SDk0VmwyVElpTGdkUXZWcmNqTmVMT0VvYTF4NDgrNGxWVFRwTG90OERWcVdJZGV3eVcrZG5NK3lHMnRYejR1Nyt1elU1Y09nMkQ0eHZoT0V5QU01SlhpeHFCd0haY05odGQxNVNnS2Z4WFIrVUdjNjQ4OGZRcTJ5K092cFpwMFU0K0tINGxmOTNYN3JuYmdkWFdMdjNCbDluUlRQVUFoNVVKYnQzYk5XaUl3M1J4OUNFYktBWngyVytqV0xYT3NmNGZtNjdqNmg0dXk2WHBQdWVCNjN2WTgvVzhNTm4vQVovbGgvVEhoK2FhWCtLN08xL3BHSHkyT01RTzdldDlpWXJ4Yk01VXZMUzNkMVErTnUwdWx3aWV4QjUraVhzOHZXTzhscnFWdXZ0K1BIem03QjBmVjdVeVJkMUJ3cW1relArZHEvTS83T0QySU51cEFTUVZEOEhPeGpkU3hjY25nYStmd1Z1Zi9Bd0FBLy84TENWNVJaaW9BQUE9PSIKcnVuY21kOgogIC0gWyJzaCIsICIvZXRjL2NsdXN0ZXItYXBpL2szcy9ib290c3RyYXAuc2giLCAic2VydmVyIiwgInYxLjM2LjMrazNzMSIsICIvdmFyL2xpYi9yYW5jaGVyL2szcyJdCg==
  kind: Secret
  metadata:
    creationTimestamp: "2026-12-26T03:15:18Z"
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
            k:{"uid":"b93dce13-ff63-401d-ae38-c92a89a3ed36"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-26T03:15:18Z"
    name: example-lqpl4
    namespace: released
    ownerReferences:
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesConfig
      name: example-lqpl4
      uid: b93dce13-ff63-401d-ae38-c92a89a3ed36
    resourceVersion: "790"
    uid: 5a015089-0d83-48ac-9203-88ed2c881fd0
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    agent-token: M2Q0YzE3ZTVhMmEwYmQyNzc2ZjJmYjcxMTk2ODQ3YjQ=
    format: Y2xvdWQtY29uZmln
    token: ZmJlMjlhMWZmOTZhODgyMmI3YzBiOWIxMDgxMmZmMTU=
    value: IyMgdGVtcGxhdGU6IGppbmphCiNjbG91ZC1jb25maWcKd3JpdGVfZmlsZXM6CiAgLSBwYXRoOiAiL2V0Yy9yYW5jaGVyL2szcy9jb25maWcueWFtbCIKICAgIHBlcm1pc3Npb25zOiAiMDYwMCIKICAgIGNvbnRlbnQ6ICJhZ2VudC10b2tlbjogXCIzZDRjMTdlNWEyYTBiZDI3NzZmMmZiNzExOTY4NDdiNFwiXG5jbHVzdGVyLWluaXQ6IHRydWVcbmRpc2FibGUtY2xvdWQtY29udHJvbGxlcjogdHJ1ZVxua3ViZWxldC1hcmc6XG4gIC0gXCJwcm92aWRlci1pZD17eyAoKChkcy5tZXRhX2RhdGF8ZGVmYXVsdCh7fSkpLnByb3ZpZGVyX2lkfHN0cmluZ3x0b2pzb24pWzE6LTFdfHRvanNvbilbMTotMV0gfX1cIlxudGxzLXNhbjpcbiAgLSBcIjEwLjIxMy4yNTUuMzNcIlxudG9rZW46IFwiSzEwYmNiMWFjOTVjOTFhMjk3MDllMTg1ZWZhY2UzNTVkZjE1Y2Q3MDM0NzBhMDViMzg3YjI3NDMyODI0Y2Y5ZGY4NDo6c2VydmVyOmZiZTI5YTFmZjk2YTg4MjJiN2MwYjliMTA4MTJmZjE1XCJcbiIKICAtIHBhdGg6ICIvZXRjL3N5c3RlbWQvc3lzdGVtL2szcy5zZXJ2aWNlLmQvMTAtbm8tcmVqb2luLmNvbmYiCiAgICBjb250ZW50OiB8CiAgICAgIFtVbml0XQogICAgICBSZXF1aXJlc01vdW50c0Zvcj0vdmFyL2xpYi9yYW5jaGVyL2szcwogICAgICBbU2VydmljZV0KICAgICAgRXhlY1N0YXJ0UHJlPS9iaW4vc2ggLWMgJyEgdGVzdCAtZSAvdmFyL2xpYi9yYW5jaGVyL2szcy9zZXJ2ZXIvZGIvZXRjZC90b21ic3RvbmUnCiAgLSBwYXRoOiAiL2V0Yy9jbHVzdGVyLWFwaS9rM3MvOTAtam9pbi55YW1sIgogICAgcGVybWlzc2lvbnM6ICIwNjAwIgogICAgY29udGVudDogfAogICAgICBzZXJ2ZXI6ICJodHRwczovLzEwLjIxMy4yNTUuMzM6NjQ0MyIKICAtIHBhdGg6ICIvdmFyL2xpYi9yYW5jaGVyL2szcy9zZXJ2ZXIvdGxzL3NlcnZlci1jYS5jcnQiCiAgICBwZXJtaXNzaW9uczogIjA2NDQiCiAgICBlbmNvZGluZzogZ3orYjY0CiAgICBjb250ZW50OiAiSDRzSUFBQUFBQUFDLzZUU1RhK3FSaHdHOEQyZm9udlRpQW9paTd2NHp3c3dSd2NjaElPNFUxQVVCQVZmQnVmVE45ZWNOR2w2MHQ2MHM1bzhpeWY1UC9uOS92TWg2akwvTjB6RGlEa01RMFRmcWNZWlE5Y0lZNGdmQlVpR29HQmlTV2xONmpDRmFsYWZTc2tQWW9yV0VjeFJVYlRIcWd5V1FoQW80Y2pEbWRROGtaSlBJUWhCbTQ1UCtEMnI3V2VPUjJVYVErK3J5dUJsckFja05qZ3kxaVJpWXg2eGwxK0M0cVRxQStleTFrakUzeUZYb0hna2ZvYVNLWHJrYU9iQ0tLWWdaYnBWdmxxcy9YUFdiTTdaNmEvbDJydmRxU1NWcVRlL2JKZ3FkUXdpWlY5L0FpSWpvZ0M2RDNiOUtyZVdyN25qR2NZNU91MlNFby9HZ2ZaSUltVE50d3Q3WUtDSnZRMzNvNlNROURrWjNLSXlEL0psUHpyaFhYQm0vWUR0MHR0KzZ3emphbE9IdlR1ZTZubnJseHAzcVNSRlNqNURmUW5DR3lJUUJBclg1ZkErSWFlU29xRVVEZ2VPNERDVDc4MUNQVUFvcFE3eEh4cDhPTWRnTkp2V1ZUenRWQ0hLWjRmeVdiRC8yaUJuVXFRY2JjSEJrWFdVMWNxcmJ2dlUzczUwYkVxZDhhZm1ScXNsaDR1TGNldXV1R0VqNEJqMEFqaU5NUU5wR1Uxam0zbmFLUDExTkoya05ldFhOV1VMUmJMdWZQWGhwcVY5ZkQ3MmZnc25DcmRIbGQ5ckZnc2VHb2RvUFRuRVdaNmxwRlg2MG95ZmZZY3JWYXhHL1h4STZRL3R6WWo2NU8rMC9vMWRvVENHVmZzbnUvM2N2Qzc1cXNidXdZbnJXMnVFNjMzeXY5bGgrSTVkcWhIRnBCK2xQUytwd1FudmZVS041S3Y5VjhwL21WMS90RXgvb1Q3MGUxZG01bVcraVliVnFKKyt0SEo4dUNiSmVwa05ONU4wc0ZlZHQraTYvYnJ6K3QxbEVIb1AwZENoSlIxNzg5eDJyV3MvcVkyOE1rbUtwSjg1MTliSEdxZnczOW5oeU5LK28vUzlwQXc0RlpoQnNlbUs5V2RVbUkwVlZvSG10WllWMXZQRlpaNTc1d2NpOTN4MnM3eStlazNJRms2Z21uTWJzNEhUa2FTMWU5eW9YVGs1anB1dFkzNk1iMVZRdWhvWTkrd3kzbFcwK1BGUGxQNElBQUQvL3l1OWNLbkNCQUFBIgogIC0gcGF0aDogIi92YXIvbGliL3JhbmNoZXIvazNzL3NlcnZlci90bHMvc2VydmVyLWNhLmtleSIKICAgIHBlcm1pc3Npb25zOiAiMDYwMCIKICAgIGNvbnRlbnQ6IHwKICAgICAgLS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCiAgICAgIE1IY0NBUUVFSUwrVVZjbG8xdXJJS2lpUGhxMjdrR3pac0xITnAwQVpWRVhSeHEzQ0FFaWxvQW9HQ0NxR1NNNDkKICAgICAgQXdFSG9VUURRZ0FFZU9ieFNkN1B5S0ZINDRsVGliV2pDMTJPdVdUQjdLYUw5KzRCMzlhUmUxV2d3RXYzK3NUagogICAgICBkT2RQeDFpQ2JPbEl4K0liWXNlYUYvVWtabVJ4RzI2MGRnPT0KICAgICAgLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQogIC0gcGF0aDogIi92YXIvbGliL3JhbmNoZXIvazNzL3NlcnZlci90bHMvY2xpZW50LWNhLmNydCIKICAgIHBlcm1pc3Npb25zOiAiMDY0NCIKICAgIGVuY29kaW5nOiBneitiNjQKICAgIGNvbnRlbnQ6ICJINHNJQUFBQUFBQUMvNlRTUVkreU9Cd0c4RHVmWXUrVERhZzR3T0U5L0drTGRMUm9FVVM4SVNwTVVSRlFpLzMwbTlkTTlyQTcyWDJ6MjFQekhKN2svK1QzKzgvbkVwK0d2eUVTeGRTakNHTHlTalZHcVh1TkVZTGtYb0trTHBTVU04K0d1WEVuTzVKTzlQdTdBbW10aVlDWlc1WnRWWXZGa25NTUFpb1cyVklMZUliWG5HUHNianMyWWJmaTdEejJhQ1N5QklaUTFTWVRpYkhBaWNsY2M0TmpPbVl4ZllZQ0ZNUDFzUENhallaajlncVpBc1ZpL2pPVVZKR0t1YllQbzRTQWxGbXVRalZQd3o1UDEvZS9sbXV2ZHErV1JHYkJyTmxTSlF3RVBLTmZmd3k4d0x3RWdqNHZIWXJ6K1hCU2ZhK0tnRTRuNjhTOGpqUkJoMldpODV6UDM5cHJMN2w4Nis3T3lOKzBkbmw1cHJzc3FwWWJiSTJqVlluc2RLZjBKakNHZ0g2a2s2RW9vandVR3ZPSnhHV0cxNUd4QkI3b0xuQU1wZTh6ZUoyd0o1SzR1dVFlQStiQzBaYXZ6U0pqNGJvWjhhQlUydXFaKzRmZU9hN1ZzOWtGemIyYW10YkIyZmxmRyt5cDVCbHpjL0JRYkZXeVhnVjFmOGljM0RiUVZCcVVQVFEvWGkwWk5ENUNyYjlpcHVNQ1EyQ1V3RWlDcUZkVDR5Q3dYOXU0M2xwa2tJZ2ZkZGxKc2Y4SWlYRThuZmVoMWhsVCtsN3FBajRKZkE2anpkeXZINEYrdXRTdGRUdFYzV05JenF6bnpqM1lQOXliSGxkSDRoZWtJeiswRnlNUzRyL1QramQycFVJSVZ1MmY3QTZ6NlhYSlZtZmtINzNrM0xkbXREbWs4ZjlsaCtBN2RwbUdGWlZobkExTUVKTmhOb1NZbU9sWCs2K1Uveks3b2JLbTRWeDlHTGRPRk5ObXRvMzFlalM4UHpVeFBsN1RkTE1zOU8wa2V6dW9McGgzM1dIVEJjT3VlWXVDTzc4UTNaS2VzMzNrWGVzN0QrSzRnVWpUTWgxczc5cUdTR01FL2pzN0ZGdmFkNVMrbDFRQUl4eFJLTGRkdVZuSDVmUmlSZlZDQzFyTGlzNnplVFBiQjZlN2kyOTd1N2VDb1g1T2NBNmZvQzZuTnFGdlhvZlQxaG5RUmUzRXBCcGZjbS82TWU3cmhmQTFNRzlGTTk3VnBQenhUNVQrQ0FBQS8vOXZuSjRjd2dRQUFBPT0iCiAgLSBwYXRoOiAiL3Zhci9saWIvcmFuY2hlci9rM3Mvc2VydmVyL3Rscy9jbGllbnQtY2Eua2V5IgogICAgcGVybWlzc2lvbnM6ICIwNjAwIgogICAgY29udGVudDogfAogICAgICAtLS0tLUJFR0lOIEVDIFBSSVZBVEUgS0VZLS0tLS0KICAgICAgTUhjQ0FRRUVJSnU5dVJZK2djSld4QTg2RXNQbTZWOHNhckk1OGJITmlnNml3T2FvcWt1YW9Bb0dDQ3FHU000OQogICAgICBBd0VIb1VRRFFnQUVDaW5yQ1RhTHhsenNzemNISTUzVlU0cDFqSXhQVS9RYVFMK3Fwc3dRdytydTkxR1hxOGduCiAgICAgIHlXYllSaFBYRDcyUlNnQzhXYnovb0gweEhJSlczeGNjUlE9PQogICAgICAtLS0tLUVORCBFQyBQUklWQVRFIEtFWS0tLS0tCiAgLSBwYXRoOiAiL3Zhci9saWIvcmFuY2hlci9rM3Mvc2VydmVyL3Rscy9ldGNkL3NlcnZlci1jYS5jcnQiCiAgICBwZXJtaXNzaW9uczogIjA2NDQiCiAgICBlbmNvZGluZzogZ3orYjY0CiAgICBjb250ZW50OiAiSDRzSUFBQUFBQUFDLzZUVFM2K2pOaFFIOEQyZm92dW9Da2tnaE1Vc2poOWdKekh2aE1lT0M0a1ptTHk1UVBqMFZUSlhzMmlydGxLOU9qcXkvcko5ZnY3OXRSQzF1Zk1icGtIRUxZNGhvdSt1SWpoSDF3aGoyRDBsOUJ5QjVMNzNPTFczOE5wdGpERFRiTC9xKytQbUdjRUdTWG1ybXRyMWZKOUFEWlVJVnIzQy9KVHNmWjhRbE4zRlFyVEZ5ZXhLUEt2VEhRek8yR2lpM3FrdTJXa0NhUW1KK0Z4RS9PblVNQXJTREs1MVNSUVNpWGRUakRDS3lIODEreldoM3dVR0cyWTdDbjJmWlVsUVozZzJac2w2bmlXOFRlY1dpS2pRWGNKbmlrUGt6Q1VvRTBqWTZIbXpRNkdaSUttTjhWZmRVd1lxQitUV2E3V3NOa1RHSmJjWitYaDJ5K1Z4d0VvM0lUeXZoaU1iNXMzRHM4MXNtM2NPVFhpNUxzWkMyMzFvSGQxRzVWUkNlOWlGaFhFS0xxZlFHaHc2bEhjTXVsc3I2WWdxQWRycnVDWHBLWnIyUG4wOVpsV0RoNlN6WjRGQWNGeFJGQUVCbjAwRlVuL3VsWDZNa0o4ci9PaXVJN2JTbG5sNXRwTG9jVGxIcGJIZkRsY0N4M2RBS0toTklKYklieVphc2FhVnZtVW5MKzRjK0N3Y1RKVHQwS2oxK0tjUlNZY0JRUlMrUTBCVUN1MldQc2Z0WjlNdURTL1oyN3ZWNHRoTnpRV3ArR3lwek92OHZEZjFjU0s1dEFqVmd5eW5sdnNEV0xmS3ovM3l2R0NuMW1xUDh3NjVoNGlhRVhPYjBHUDBtL0ptUkIzeVYxci94azZPR0VONCs4WHVzTkd2bmdoUDJENWF1OVBqcGdYSklmN2Y3REQ4SGJ0VUlTUHZuU2dkUkUwMVFjVGdFS3JGWCtuL0pWeDVwMXROVC91VWJTNFpIMnNWZzUveXI1cUFYeEJmQWgwcVEzZTI0MXB0NzNXaFh6WlpORzFtdy9LcDFQUGpOWTRUcjVobWkzUnlHTzlzZTc4Zmtqc2JQaTZUZ0gzNlp6bzFlc3ZNdXZ4K3M4Mk9tb2pWY1N6allXVmRidzVXQklXZXlKVHNBOVY3c1VMd0dycHRDMWk5ZWRHZkZDMEJiMzQvcnhXb0xrSXB0WEJrS0ZYZmhLeDVIRkl6WDZsWTcxVXVPanNLUFFHWFg3OEhnY0NnRmlDb2p6bkk3QzZUZlNUMXN4RTByc0p1aGhHY050dkxwbVEvUGhGcHk5WERZRVB6WEpBY3ZzTjQvbkhiOFlsMUovSE5IUEI1L0tnWDFmeWNXL3A2L21qYzJsWkFhNHZML0tPaDh0cy9VZm9qQUFELy80YktGZFBDQkFBQSIKICAtIHBhdGg6ICIvdmFyL2xpYi9yYW5jaGVyL2szcy9zZXJ2ZXIvdGxzL2V0Y2Qvc2VydmVyLWNhLmtleSIKICAgIHBlcm1pc3Npb25zOiAiMDYwMCIKICAgIGNvbnRlbnQ6IHwKICAgICAgLS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCiAgICAgIE1IY0NBUUVFSUVoY2hzQ0ZQSFluaCtjU1BjVWpZV0NwbkhnODB6UnVjOXV5dlVDUW85bmJvQW9HQ0NxR1NNNDkKICAgICAgQXdFSG9VUURRZ0FFNk1uUjJFb09CWjBnWWNOdksvcnAvRUsvNE1ocUhGOGZIYVN3OGIxa3RxODBSY2gwbHpOegogICAgICBoUnZpOFF0TjMrQUMxNVJKenVaR2laSVhFMFRGMnNJRGt3PT0KICAgICAgLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQogIC0gcGF0aDogIi92YXIvbGliL3JhbmNoZXIvazNzL3NlcnZlci90bHMvZXRjZC9wZWVyLWNhLmNydCIKICAgIHBlcm1pc3Npb25zOiAiMDY0NCIKICAgIGVuY29kaW5nOiBneitiNjQKICAgIGNvbnRlbnQ6ICJINHNJQUFBQUFBQUMvNlRUVFpPcU9CUUc0RDIvWXZaZFU2TGlGUlozY2ZJQnBERm9NSWl3OHpNMmlEU2dCdm4xVTlwZGN4Y3pOVE5WaytWYnFiZE9UajM1L1hrUTlWajRHNmFSWkM3RElPa3JOVGhqcU9veGhyaFdvQmtDeGNTaUhRYURTTjY3MVRSS3duS2NtZmRwUXlCQVN0V25JcDh2aENDUXc0bEh0alo4a1pLVkVJU2dyT0ZqZnQyVnpuMlBoM2thUXhmMmhjWHoySnlUMk9MSVdoUEpSbHl5UjVoRHowblJ6ZDFxYlJESlh5SHZvZWRTUEVQTmNxbzRzandZeGhTMFhtZnJLTS93VUdmSjZqRkx3cE1nZER5WDZoRktZUm1oVkRxUklKSGFmWS9IMEs5Uk9VSTZ4QUNpMWFkQjROVTFtcHpxa3UzVEcydkozQnNOdWRIb0dSMGV0NlVwRW52am04RXNYOFd1cHhmaldiV3A0M01acks3YlBMc0ZxUm5DOFY2NTlqbjMzMzc0L20zMVVWWWpybzFVd2h5cGNPVUxHOEhScGdnNGhqVFZSS2RrRlprU2hEOUFFR3ZRRkExNjJIL2R0YWlyUkp5YmFXczROM3o1TURlM3kxcTl1NnU3dmg0K2h2bU1hZitySUVkSWFiZUMrSDF4ODNIRURzdHVrZytiWHN3dVJLaUhuUmtoc3pWV0tRdXFqUFc1U1VFekVtblFFVERGKzhHc1VjNTI2MHRWU2JmQUhuKzN6OFJ5SXZPZ1BscnZYTFhLY09LUkIxR0ttZDhmMHRIRXZJblVWVzRnTWg2ZDNjc0JUdE5wU09KZDYyZGhPem9PZTZzc21mRWlSRVB5VjFiL1JrNDl5UzEva1RzRWs4OEZYNWJZTzdweDJkWld0RDRrOHYrU3cvQjM1RktEOUV5SE11MTRUaTFPZUJjU2FpWGY3ZitsM0hpMXU0V21PdlcvVjQ1Qi9MbCtBbUpIaEFMYW5hYVRjTmEvbTljbTMwMnFJSk9EWXRqOWVCajU2UGlaSk92RmJwQ04wN2REMy9penBqbXNHNy9iVm0rUmZ4TVhPcGhxMThudW02YjJuRHQxa0o4bmlVbzYyLzJzUTJ4d0NwcW9sNDdGRnk5QlFIa2VCL3Y1YS9iMFNVMExsd04va3Z4NlZtVE9FVXFwaStYVU9PbGk2UmZ0SVhVMnRva24ybVQ4N3NubGdrUGxZVng3UzI0NUw4Zm1EamdWbUlIS0dyVmVTVFc1VEtOaWJ2ajFkQnFWd2F3Szl2NzVoc2gxYjdkVHZ5c2VZN0tCRCtndjV6cG1iMjVEa3RycDhLWGY1dVBUNkxKeEorK2p0cGpubmdIV2RWZU50Z1ZWUDMvK0E2VS9BZ0FBLy84bnc4Snp2Z1FBQUE9PSIKICAtIHBhdGg6ICIvdmFyL2xpYi9yYW5jaGVyL2szcy9zZXJ2ZXIvdGxzL2V0Y2QvcGVlci1jYS5rZXkiCiAgICBwZXJtaXNzaW9uczogIjA2MDAiCiAgICBjb250ZW50OiB8CiAgICAgIC0tLS0tQkVHSU4gRUMgUFJJVkFURSBLRVktLS0tLQogICAgICBNSGNDQVFFRUlOcnQ5NmJiNDBwR0IvUndtWkhiT2REZHhLcXMyWTdPbC9RVGFxMWFINy8vb0FvR0NDcUdTTTQ5CiAgICAgIEF3RUhvVVFEUWdBRUxNSWZ5aHFxZ2VZYXBpSFdMaUxBemh0dFRLOEN4TlgyNXRFRnZHaDlDaTQxVkJSc0Q5eTYKICAgICAgR3FsSlppbGJXNDJiaW1ORFFINzZCZkpZeC91aHg3bFlwZz09CiAgICAgIC0tLS0tRU5EIEVDIFBSSVZBVEUgS0VZLS0tLS0KICAtIHBhdGg6ICIvdmFyL2xpYi9yYW5jaGVyL2szcy9zZXJ2ZXIvdGxzL3JlcXVlc3QtaGVhZGVyLWNhLmNydCIKICAgIHBlcm1pc3Npb25zOiAiMDY0NCIKICAgIGVuY29kaW5nOiBneitiNjQKICAgIGNvbnRlbnQ6ICJINHNJQUFBQUFBQUMvNlRUU2Erck5oUUg4RDJmb3Z1bktoTVpXTHpGOFFBNHhCQXpCTWd1SVluemdCdHV5R0R3cDYrU2QvVzZhTlZXcXBkL1dYOGRILzM4KytzZzZqRC9OMHpEbU5rTVEwemZxY0VaUXkzQkdEYUJCTVVRU0NieWsvc1k3NXY1TE9xcUVJSitqVSswMCtBaEthL25xZ3pXUWhBbzRjekRoVEpja1pPTkVJU2diY3NuL0Y1OFdNOERIcFY1QXAydks1T1h5VEFnaWNtUm1aR1lqWG5NZXI4RXpVblZCWGFUR1NUbTc1QnIwRHdXcjFCNW1uNXlYRGd3U2lnb0pYZmExNnRzV1JmWnBpNG00cjV6TnVldHMrbFhxWDgyQktHVElKYTlId3ZUajZWS1k0aVJMTDVHWmVqUHNUbEN5c2NBUW41RUZ0cEZYQ005MkJ1Vk9UTFByVDF1eFNNVSs5bXladXVwOTdUM3RjaDZrWjkwV2lhRlVEZVd4Yk5TTCtYTm1keTBQOEdnck9lMm13MENvKzZQcXdCV2kyYk1WUjVEZ0tTL2NjVUN3V2xCRVhBTWVhNkl5c2ttSE1ZZzNBR0NSSUdpYUtEaDhMcHJ1TUtrdGhTSjdWL0drYnVxZTYvZlY0K0pWUy9EMDVqUDYxRlRLUGRuUVltUVZIWUR5WEw5Y0hISWpsRTNMWTFScThYcVFvVHNGMXVmTFJTV09mT2FMZFBsa0lKaUpGU2dRbUF5NTFkODZkMCtyYlFTY3JmZHJQcWpsOVNtWVEyQ2JMcGRPTjBzTUhlckg2QVJ3NHpXVmxCay9uTnlpRXlyanZrdUJQL21EVDFpKzZVYTJlbVpCU1NKRG1JYTNvMDNKK3FUdnhMN04zNVNZd3pSOVJlL296ZjlYUFBvQXpzbk8vbTRYYzB3TzZieC8rV0g0ZS80NVFiUlRQbHgzdkdTbXB6d3ppZlVUTC9hLzB1NThXNjNLMFZWN242dEhJUDR0WDRDb2lCQ0F1M084Nm0vMHN2aHZTMkxhZU50NDBFMTZtYTlVWTVQbjJtYXJZdkJkcEovTytyV1hiWHRNV3ZkYnQ5OEM5Mkh1TkRCWE5uVzlybHJyNDcxcEJaeXl6U1ZhYmV3UDY4K05qZ0ZSZVJieC9vbkwwRkFPZzZIeGVzSEhlaUxtaEkyQi80aStmTlo0VEJBS0tjMmp1ZkdXVldSVzkyT3ViVmJEUEZVRFJsL09uRzA1dEE0R0YrZGlKdlcyL0d3QUU0RlppQzNyY3cyc1p4ZTVtRVZHTzUxUGc4L3ZGWGpIZHo2Z2NqOXNMak4zYTdxSjJRSFAwQmY2bXZDdnRrdFNhOVdoeTk2WDA3TzQ4dk9uaTdIdHlvb0hRUE1lOUdNOXhXVjM3Ly9BNlUvQWdBQS8vKzUzb3Z4eWdRQUFBPT0iCiAgLSBwYXRoOiAiL3Zhci9saWIvcmFuY2hlci9rM3Mvc2VydmVyL3Rscy9yZXF1ZXN0LWhlYWRlci1jYS5rZXkiCiAgICBwZXJtaXNzaW9uczogIjA2MDAiCiAgICBjb250ZW50OiB8CiAgICAgIC0tLS0tQkVHSU4gRUMgUFJJVkFURSBLRVktLS0tLQogICAgICBNSGNDQVFFRUlLNmFNUDNoajJ4WktVenZwVjYxOUlGSkh2RkhzbGdSbmRsT0RtMUpkQzdjb0FvR0NDcUdTTTQ5CiAgICAgIEF3RUhvVVFEUWdBRUlKa3ZRV2tqTXdjLzI1T05lSWF4ZHEwTGtVRytpWlNEK1NyeFc1VUY4a0dIODFvMUhFTUwKICAgICAgQ0YwK284eVlMQnQ3TXpkd2dNUGIyY2V2enBjbml6Z0MvQT09CiAgICAgIC0tLS0tRU5EIEVDIFBSSVZBVEUgS0VZLS0tLS0KICAtIHBhdGg6ICIvdmFyL2xpYi9yYW5jaGVyL2szcy9zZXJ2ZXIvdGxzL3NlcnZpY2Uua2V5IgogICAgcGVybWlzc2lvbnM6ICIwNjAwIgogICAgY29udGVudDogfAogICAgICAtLS0tLUJFR0lOIEVDIFBSSVZBVEUgS0VZLS0tLS0KICAgICAgTUhjQ0FRRUVJQ1VHZlA3S1B0eFV1NGpHZlRUeWpBMHp6SXZFcCtvZkJqSGFQZ2tZV0VrdG9Bb0dDQ3FHU000OQogICAgICBBd0VIb1VRRFFnQUUvZmVmOHlob2FkTUtVOHFPT1RsUTZFWWhDUUtGSXZsS2Vid0wzZ1IrNDlGZTVzeEdVWDkyCiAgICAgIHBaVWtQN2FTS2ZlQ3dtamZkWTU0SkRWNkg1SGNNbktJa1E9PQogICAgICAtLS0tLUVORCBFQyBQUklWQVRFIEtFWS0tLS0tCiAgLSBwYXRoOiAiL2V0Yy9jbHVzdGVyLWFwaS9rM3MvYm9vdHN0cmFwLnNoIgogICAgcGVybWlzc2lvbnM6ICIwNjAwIgogICAgZW5jb2Rpbmc6IGd6K2I2NAogICAgY29udGVudDogIkg0c0lBQUFBQUFBQy81UmFjWFBidHBML1cvd1VHMXFPWXo5VGxPekxkU3FQOHM2TjA1NWZFaWRqdTgyYlMvbzhNTG1TVUZFQUM0QlcxTlRmL1dZQmtBUmxPV24vU1V3U1dHQVh1L3Y3N1VJN1Q5SmJMbEk5ajNiZ0xWdWdCZ2F2anpVSW1TUElLWmc1MTdCazJad0xITU90bEVZYnhjcUJub05HZFlmcVR6WkRZZUNYVjVkWDUrOHU0T3owK2pRNU83K01kdUREbkJrd2M0UktvOXJUa01ubGtvbGNBMzR1cFRKUU1HMDBjT0hXMEhNc2loTXdOSWxyV00zWHdJb0NCRnVpaGprcWpIWkFHNllNckxpWjI1M2NEQ0w3bjVJRlR2b2o5M0NIU25NcEp2MGo5NXd6d3liOVkvL0ExYVQvWmJpYkh0eTdGeHFGNFFLTFNhb3FrV1pGcFEycWhKVThiVlJOZEpWbHFQVWdrOHV5UUlOdUpwc3hMaWJwSFZOcHdXL1RySkJWbnVwTThkTG90RVNWMEtoMGNheVRSbEs5cExyakdVNFd4enI2Q0hHL1VTR0dpYmNwL0FwLy9nbWJveE5yYVMvRU1JTVRWUW5CeGN5OU1vcWpub3lHN3FuZ1MyNG1mckRkMVUybGlzbmNtRktQMDNTR1pyQTQxZ011d3lIZDhicGEraGNadTVueUFpZjJVRkdoOVpCTTBzbE1sVndDRTdrOTZGTEp6eHoxSVRCdG4zV0pHY3pkdzNJUWZZUW5rR0N0Y3M1Vml1S09LeW1XS0V6c2xCNDg5dG5hNnN2NXhkWDE2WnMzTjYrUHIyNnVYcCsvdnpsNzkrSGl6YnZUczNGeUg4T1RDUmhWWVdBK2I1Um9COTZWS0M1Zk9oZlNZSThyNFlJN2Q1S1Y4OVNjSzh5TXBFbk9FMG5SSlZ2RExRSVhnK2o5NmZYL1R2cjA3eml0dEVvTG1iR0NBbWljeXRMUUg5RU9uRUl1VjZLUUxIY3l0TEZlcncwdkNsakpxc2l0NjhOVUtzQTdWSVBvU1IwYmtOeUI0VXVrL2J4SWM3eExSVlVValRidVVPTjZ4UGZEWVJ6NUkyUHJaL3Z3SmVwaE5wY1FkOXh1RFAyRE9McjNJNmVNRjI1bzRFajBFdlA2RlZ0RC9PUHArWnRYWjNZcXZIaDZGUFh3TXpjd0lqRXVzbW5uZ0tTWVBXbnJNb0JNRmV0RFlIWEkyMGxjWkVXVlkzNUljYzJBMXFvVSt0aEZrVy9zcHRLVC9qK2pYc1kwUXIvZEkzQVI5YnpENzhQRGphTElNYTgzWUZPRUV4YklxTFRWQlU1T29wN1RlTi8rZmJBUENrMmxoSDFDemJLbzEwUm1QVEVSQ0VQbldZMHB5THBRcXdHdi9uMStUZGF4TCtSS0FQa0p2UHR3OGVvUzNyNDdlelVHNUdhT3lxVlZkRTVnVnJKMk1GeVdadTNOSWxmQ21lVWpKSDlBM0QveTRaSE5TWENTdUZkeGZ4UTN6a0VhUVV5Q0tWYWhQNEtNaVQxRGttZjhEZ1VZQ2YyanVCRjUzSWhjeXR5SlBQNkxJdWZzRHEwS1MwS0ovbkhzM01MbHhiSWtZMWpkWDc2N3VINTFjVDJHbGMvcXhtWVBWaWhrK1JvV2lLVUdialRJbFVCbDB3aEpITUJMS1F5aENqbE1UdWNxUllhSFZvejFPNFhXdTcyeDNKS052VEN3bHovWFlkUmJMbkt1SUNrcGk0d0lBTklZbmo2RmpCazMvTVVMcS9yVHA2Q1c3azNYQ2tLYU9SY3pzZ0NaMUczTFNBaXM0ODBRNWhiRkRib0lXVEsxY0dDSFVCWXNzK2pLQlNXSERJRlF5bVVMTjliaUxlUVNkVzN2RXdvZFhoaFUxbCt5T1JNenRNYWpTUEdXeU9hWUxXNFV4WUpDYnhGS00wNFAyaVVYa0tMSlVzVkVOa2RGQUpWbVVrejViTEJteXlMSXZuRjY4UHBZdi9TZ25SNmNRQzZqWHU4SnpCU1drUHpPTmJ3OHYzbDdmblYxZnZIVHpiL09MLzUxZXZQTDZXVmFpNkRseUloUnI5Y0w3TmgrdE1qQUJORUJoWnBBR3lRZDdsYWp0Q3lrWTVVeDlKL1JBajIzS2NZbDdHM2QxY2ZUNVA5WThzY3crZjdtMTRPOWpUM0NIRmtPaVlBUnlkcVBvMTR1QmJyVGZNV3llWk9lN1k0ZFZiSEg1MXlYSEZOcUJJM0djREhUbEl0Y0N1Sm1ERklVYXg4QXhsTWZiVjE5WllPQkc1aEoxSTROMWNmb2pmN0lBUVlJMlIvRnpjbDhETURWS2ViaVd4TEZxVER5eCtDRlQvcWp0UCtsR2J5emM1RGUxME5zWXZXNTF1ZFBQeXVPZWoyMWhHVGFnV21uRkgyemg3RURIenltTXFBVWVRaTNUTTlCb2ZWN0hmQTl1RjIzcWJCVWNxYllzZzBEcTYrcWhCNlFWSnRzeC9EejFhVTlwVUZIMWNiSkFnVHA5U3FoMGNENWoxZjJZY24wQW9iZmZVY1Bub0srLzNBV1BDVWx2Tml1bGtPL0VCQ2lYbTgvMnJMbXg4NG9TUEQzR2pVZXhFRHRWQTY1SG9Xc2lBeDYycmlndFE1dFJ6ZUJRRXpNdlo4eU5kandoRkNUQUw2R1VXRENEVzJ6SE9MKyt3OW5OZ1ZtT2FSdFBMamhudDQ0OStUVGtMMWtsU29DNmtLRUhnWEpwUGVKdnBxK2dTVEpwQkNZbWFRbU1xUG5rQ1JMOXRtK2dOSFJzQUhmaHJuR1VROExqZFlZUDZ3cDhyQ1l3azhYUCs5cHNDUVBqb2FXT3VrVFo4cmsraEEwR1VaTzRZZEtyMytRbnlGVFRNL0pRTjd4TFo4YS82UFp4dEh3SGxZek5KRDhEb21CRVNUdklObTZseWwzMmVHNjVUNWNrNis2Y0NlNG9zam1saWJicW1Gc1V4MUJQRWlCbmdmbUVqeXUxSnpGMXhxZXE2SEo1aDBlRU96a0FjSjF6cWJqeVRhakZzVkF6eTNBZllSRXd5T2ZyY3d2blVSQW9laUgxTHF5SmhnYW83UnNvOTRDNXA0Njl2d2VSMUh2dm5FaUMxV05idG9SaisyclU1YWtpblRiTGtiYjFpQ0pZdVBjZExYY2JqRXFjL3JQOUp3ZFBmOXZYUzN0UnZZZEFmeFNEOWpkaFlON3FzOGVrL2xOaS9WSGRTRUVWbk5hYVVQK0lma0NQRnpnY1J2Nk5RSUNiVDJHenJpMWNhdUhsVGxPdGgzOFBUbEcxT3VGOVpVdjZTZjlzSzZHQnhYWTFmWHA1ZlhFMWwzOU5xcEF6Ly9xd21FSjdLTHF3bk10cmdObm9uQzI5cU9hckc0VFdPZncvSmxSS0JHOUZsMDY1SGRlKzlvM3E4aXdpTnp3bGFtc0NEbWYyWWZGc1lZazhkTDNINUxteG0xcG9CUmRFbU1WOEZ4U1ZTTDJCVStOYWJRT3hMYm1PYUJxRG1yemR3OGpQbWdxbUEzQ3ZtMU5idEdpSTJGTVdVcXpkWTA1ZHVHNHJZTnFUMXNjZXpLeVliMGZ6aTl1enM0dngvL29iM21iM2krT05aM3YvN1RsNTV6cEc3M1dCcGNlUGdMc2NPOHpFd0tJYzRnemozUXJ4czBoYUU3cDFVdnhtWlJLSEtoS3B6TlJCNlVwUVJqS3VEVTI4a0xEYWs2a3dycVFSUTNieGhrMFRSVmxHbERiM0c0RFplMDJYVDhxU1lSTWJndHBReTFzMnJTWXBiTEV2OXNjNG1TMGdGSnJsYkdpY09taW9rS0NaWVlVdExoQ203ZEhaanlwSk9TaGd1cWtibkpZREZvSXVkSXRtU3FWSkdTQkZkTnVUY3k5Mmx6ZlZPWGZVWnZyeE84blNYNnZPSnFIZXZ0MFpmVnlvYk9vYnRFVkdqNmhFTHRQYlVzcnBXOEZta0U3SmlqQTY5YVk2ek8yVkdxN1FOZEFTek9GZWNyeUpSY2RvVTNjMnBlbWdDUnBQOWNMdG05aXNHUWdVV3dGcVRYeEgyRmI1dWpGMDFIajJIb3VWemVGbkgzYmtML0pTZ2xXdU9XRlRFbzJRMFdBZFR5RXBIclVod3pGdGhzVnU3YWpuS1dkc1lOQ3pnSnVZcGtNZ1k2UWNNY1VaN2NGMnFZVE40T0lUeUVFU2QvaGkrSFhlcHVlRTMvNDZkWDE1Y3RKd0JaSXJNcml1dFdVc1pzTWxlRlRuakdEa3cxeEwrSytreEJIVTc1UkhQdFduS3NHSEVvMjVPa1E4QTRGOENrd1greTdYaE0zSitUeFZCUTBUWVc2ZzF3Mzc5WkVESkRLTnBwWHE1bzNjR1JEZmpjbFFHKzBMUlVYWmdwN1RUdjhrOERQbUJHSzdlcFBnZ3JHSWJUK3VKR0dXLytMRzk1bFYzRXRCdHRnK1c3WXNGcjNLZXJwdGNpOFdUN00wV0lYcXp2QVRPZ1ZLZzArZWxIa3BlVENwN0x2aDhsdmtndFhzZHNPK1FCT3dkSytXMVpRN2V5YUJBV1Z0YlpIRWFLQXBjNkhJQlY5WXBBank2TWRRazJQc0UxU1lYcUJPV2k4UThVS1I2NXJZSFdOOGhzNmg0QjlWS29nS29XMmx0N1Q2WCtjTW1PSVB6MGJISHphai92cHAxRmE3b1hrTTlRbDNrOUxMbVpCeVd2VW1zNTNCRWR3RFA4RnozMnArOWRxanJyb21DNjIxQnpka3FNNUcwZnY2NWg3ckZEWVdpZllZTGFVSXdraVlrTXc1VU1xcHVBbzdPL1dQUlVvcFpnMUthVlVXREtGZ1lHNy9aMm8xN1MxYlVEVUxhcGJuRXFGM3BjSWN4elpzRGk1UUN3dGd0akd2UTFCbW1LTGo2WkFJVS9XUmlvY1VCN2ViTm9yZE4rYWNtRXowMjFRSVFaYXNGTFBaVXQ0bklTOGpuZGdqWGU2S3NqSmlVbkJjK094c0dtcjBxa0hmYit0ZTZUc283ZGRLYmdQSlBpNmJiVHRhZUJMTm5OTTBvRzZ1d1ZyZXp3RGVNTU1LaDhac2xMNmtMaEVOcmR6YkVPVTNCamRSWWdsb3JvOUNKZkNCaFlYSG00MjU1cHljeDdrb3pZQ0xQeHpZUWxkY3dua3c2RDNaS3Z0VzZUMmtxMXJyaHBQRk56RW9mOUZQVmZmOTNyalR0blk3TXZCK0E1Y1VUM054VlF4YlZTVm1VcFpYbkhIYzlKMnlSYWtheUcxYVk2VENWdzVWN08zQkd6cHVub0RPSjBhbSs1S3VVSlYzd21RZFQyWmIwbGNUZldya3JaZ2MyY25VZG15U29MQ0pTNXZVZG1aTG52Vzl1NWF1NU53NEZkWEVIZU9KT0FSK1cyS0pzdFRTckorOEpjSEVoVk9LMjJQci9IOE1FR2V3SDF6ckYwRDF4T2pUb2ZVMW9odXZvdHIzeTgvOVBkc1FTNTMzUGNXWjF5RTVVL2RmTlN3d0xVZVEwN3N5dG4wclpzWkI4eXN1WmN0RlFZZDM2aTFudTBZNjdYT1RESEl5WURraUJuWEE2SkpnZE82SVpDVTM1ang4SDVoZ1VwZzBYUzBETG5TVjJYRXRzMzFPRVZzMnYzSk1vVGU4R3dMT2RQT0R1Ull2a2UwcDExbUo0dGI1dVRveTZEYmdXbnBFcTMxTjJ2S3g1SExkY3Nkc3RTRnBXV1pBVUxzL2Vlbmk1L2hBNDNaMnpCa1hWVm43RWNxY2dSaXJ1MFNkYXI2U2h1OWJsZHdFenR6dU5RVmRES1k0VkljQXJPQjYrVFpTc1N4dU5VY2hiMmFDZTh2L0NWTjcyRXg3dDhadFo2TW9sNGxEQzhnYkdrMExXMXZjS1BXTVNTRmFaOTVrOThEQzlDR3V0VE1vcDV2VEhuWm1GTStiZVRXVmFLT096MmN1blpzeDhrcEJJdFR6cW1OOW5CWmQ3MW9Bd01FZmpZMktoMVhIVDBIWFRkMUdpUDBuejFyMXZrSGpQYjNLWm9Ld3VyUmM5OTk5VzExZDRnMW56K0VMYjJtQXRrZGFydXJsWnVCVUxCYkxPcWJSOUpNS3FiV0xXZXVYYVNHRVVyRFFscW1QWGlzYTNMMTZzMzV4Yy8vdnJsOC8vYmg5WHZuVHRzRGZpYkZBMjhQUHNYOVo4R2N2OTlwMkxjTmE5cEN0NDFrdFdhK1RpNlJHY3k5R3pmRlJWTllCK1h4dUdYamhESCtOZ3JGd1AyeWhVYTJIdVZSNkJaOUJ5TGFJZkJkK0FzTzBkWXp0aFp2UUUvNzhtU1RFdmd0Qkl3Z1pJUytkTmhBazNvT2xSUnRQMlByMVVOTkRNUG9hS1kzVGptTXdzRFVOMVhwd3ZKaFZCNFBoNXQ5VUY4T2UwZi9aalcvYlhjNXo1dnJqYXEwdnV6aVo4bEZaVkNmTkpkblpITzE1bUxtYmt2T0hZMzRyZExHT2JHdEJnTmNkVkJhb3ljd3VMQS9kNktzeU5iT1dRcVdMYlEvTFcwQ1hCeDAwc1RmMi9HRHVCLzZkblVZLzd0d05OemZEMzl3MEM2M1l0enlkYUtIM2FXTnJKZU5vNi9tRlpkV2ppT2JWQjVUeFBLdE9OcUJxN2sxVWdjNUNxbmR6YlAxY0crMVF6b01JbFk2WU1DRDZNRmxZVkE5VUl6K1NOeVF5S2x2M1BtQWMvRXF1T0dzNEg5NFZsMlRJaUxnZFF2VnJjak5lTE9Fb2ExeDQ4KzRsVlRUcExvdDhEVnFXSWRld3lXK2RuTSt5RzJ0WHo0dTcrdXpVNWNPZzJENHh2aE9FeUFNNUpYaXhxQndIWmNOaHRkMTVTZ0tmeFhSK1VHYzY0ODhmUXEyeStPdnBacDBVNCtLSDRsZjkzWDdybmJnZFhXTHYzQmw5blJUUFVBaDVVSmJ0M2JOV2lJdzNSeDlDRWJLQVp4MlcraldMWE9zZjRmbTY3ajZoNHV5NlhwUHVlQjYzdlk4L1c4TU5uL0FaL2xoL1RIaCthYVgrSzdPMS9wR0h5Mk9NUU83ZXQ5aVlyeGJNNVV2TFMzZDFRK051MHVsd2lleEI1K2lYczh2V084bHJxVnV2dCtQSHptN0IwZlY3VXlSZDFCd3Fta3pQK2RxL00vN09EMklOdXBBU1FWRDhIT3hqZFN4Y2NuZ2ErZndWdWYvQXdBQS8vOExDVjVSWmlvQUFBPT0iCnJ1bmNtZDoKICAtIFsic2giLCAiL2V0Yy9jbHVzdGVyLWFwaS9rM3MvYm9vdHN0cmFwLnNoIiwgInNlcnZlciIsICJ2MS4zNi4zK2szczEiLCAiL3Zhci9saWIvcmFuY2hlci9rM3MiXQo=
  kind: Secret
  metadata:
    creationTimestamp: "2026-12-26T03:14:20Z"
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
            k:{"uid":"ea5ac014-b466-42f1-8a47-7e9e908539e9"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-26T03:14:20Z"
    name: example-mwbdr
    namespace: released
    ownerReferences:
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesConfig
      name: example-mwbdr
      uid: ea5ac014-b466-42f1-8a47-7e9e908539e9
    resourceVersion: "529"
    uid: c8bc145a-c6b6-4673-9bb7-4bd06bde69b8
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJyRENDQVZPZ0F3SUJBZ0lRWWZIdTJibzc2U3hrUkFPeVBDZkV4ekFLQmdncWhrak9QUVFEQWpBaE1SOHcKSFFZRFZRUUREQlpyTTNNdGNtOXZkQzFqWVVBeE56azRNalUwT0RVNE1CNFhEVEkyTVRJeU5qQXpNRGt4T0ZvWApEVE0yTVRJeU16QXpNVFF4T0Zvd0t6RXBNQ2NHQTFVRUF3d2dhek56TFhKbGNYVmxjM1F0YUdWaFpHVnlMV05oClFERTNPVGd5TlRRNE5UZ3dXVEFUQmdjcWhrak9QUUlCQmdncWhrak9QUU1CQndOQ0FBUWdtUzlCYVNNekJ6L2IKazQxNGhyRjJyUXVSUWI2SmxJUDVLdkZibFFYeVFZZnpXalVjUXdzSVhUNmp6SmdzRzNzek4zQ0F3OXZaeDYvTwpseWVMT0FMOG8yTXdZVEFPQmdOVkhROEJBZjhFQkFNQ0FZWXdEd1lEVlIwVEFRSC9CQVV3QXdFQi96QWRCZ05WCkhRNEVGZ1FVRk5uMlNITGx5S3lia3UzOWxKUmYyTTdsMW9jd0h3WURWUjBqQkJnd0ZvQVVKUHVIQ1JJZVN4NWoKMXJ6UUxuRFFneThaTkk4d0NnWUlLb1pJemowRUF3SURSd0F3UkFJZ1lNcUNueUh5V2t6d1FnYVpWTHllS1VsNAo5L09YNVo4R3g2TzRhTGlBekJJQ0lFbDlPY1hOdjNkUzQ5bFRNYVJBTnNLMEtERk5qdzFGV2hJT0RVU2RRNVJ0Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0KLS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJnekNDQVNxZ0F3SUJBZ0lRZUs1cFBNU21DR2ZGVW1zcTRSWGVXVEFLQmdncWhrak9QUVFEQWpBaE1SOHcKSFFZRFZRUUREQlpyTTNNdGNtOXZkQzFqWVVBeE56azRNalUwT0RVNE1DQVhEVEkyTVRJeU5qQXpNRGt4T0ZvWQpEekl3TlRZeE1qRTRNRE14TkRFNFdqQWhNUjh3SFFZRFZRUUREQlpyTTNNdGNtOXZkQzFqWVVBeE56azRNalUwCk9EVTRNRmt3RXdZSEtvWkl6ajBDQVFZSUtvWkl6ajBEQVFjRFFnQUV4aDc1Tkx6SjB0cmpjNW9LWlQvazF4NnkKajJmcFdXWFBjL1ozWStlenJITHJyZVhySHhibytSSHVRbkUvN3dGOVp2YXJxRzl2RTlCSGpXV2dXeDhGcHFOQwpNRUF3RGdZRFZSMFBBUUgvQkFRREFnR0dNQThHQTFVZEV3RUIvd1FGTUFNQkFmOHdIUVlEVlIwT0JCWUVGQ1Q3Cmh3a1NIa3NlWTlhODBDNXcwSU12R1RTUE1Bb0dDQ3FHU000OUJBTUNBMGNBTUVRQ0lBZ1pyZ1hWVGc1bjdSa08KSHE3N1JtS0xvS2RIbHVCRHRkOHM3SHhreTNEYUFpQXpubHFVSStGckRXcTl4Q256YmozaDJuYUY1SjJza09qRwpBNHRjbzJia0VnPT0KLS0tLS1FTkQgQ0VSVElGSUNBVEUtLS0tLQo=
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUs2YU1QM2hqMnhaS1V6dnBWNjE5SUZKSHZGSHNsZ1JuZGxPRG0xSmRDN2NvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFSUprdlFXa2pNd2MvMjVPTmVJYXhkcTBMa1VHK2laU0QrU3J4VzVVRjhrR0g4MW8xSEVNTApDRjArbzh5WUxCdDdNemR3Z01QYjJjZXZ6cGNuaXpnQy9BPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2026-12-26T03:14:18Z"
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
            k:{"uid":"68472161-e56d-4ed5-9006-c4a3719726cd"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-26T03:14:18Z"
    name: example-proxy
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 68472161-e56d-4ed5-9006-c4a3719726cd
    resourceVersion: "493"
    uid: f6bce3fb-1c1d-4266-91ad-ca38fd45b90e
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJnekNDQVNxZ0F3SUJBZ0lRZUs1cFBNU21DR2ZGVW1zcTRSWGVXVEFLQmdncWhrak9QUVFEQWpBaE1SOHcKSFFZRFZRUUREQlpyTTNNdGNtOXZkQzFqWVVBeE56azRNalUwT0RVNE1DQVhEVEkyTVRJeU5qQXpNRGt4T0ZvWQpEekl3TlRZeE1qRTRNRE14TkRFNFdqQWhNUjh3SFFZRFZRUUREQlpyTTNNdGNtOXZkQzFqWVVBeE56azRNalUwCk9EVTRNRmt3RXdZSEtvWkl6ajBDQVFZSUtvWkl6ajBEQVFjRFFnQUV4aDc1Tkx6SjB0cmpjNW9LWlQvazF4NnkKajJmcFdXWFBjL1ozWStlenJITHJyZVhySHhibytSSHVRbkUvN3dGOVp2YXJxRzl2RTlCSGpXV2dXeDhGcHFOQwpNRUF3RGdZRFZSMFBBUUgvQkFRREFnR0dNQThHQTFVZEV3RUIvd1FGTUFNQkFmOHdIUVlEVlIwT0JCWUVGQ1Q3Cmh3a1NIa3NlWTlhODBDNXcwSU12R1RTUE1Bb0dDQ3FHU000OUJBTUNBMGNBTUVRQ0lBZ1pyZ1hWVGc1bjdSa08KSHE3N1JtS0xvS2RIbHVCRHRkOHM3SHhreTNEYUFpQXpubHFVSStGckRXcTl4Q256YmozaDJuYUY1SjJza09qRwpBNHRjbzJia0VnPT0KLS0tLS1FTkQgQ0VSVElGSUNBVEUtLS0tLQo=
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUUzNUs0bDIzM1RHNFdFTy9TSXA5OFpMejYrSW4wNGhkTCtYLzFOa284WGVvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFeGg3NU5MekowdHJqYzVvS1pUL2sxeDZ5ajJmcFdXWFBjL1ozWStlenJITHJyZVhySHhibworUkh1UW5FLzd3RjladmFycUc5dkU5QkhqV1dnV3g4RnBnPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2026-12-26T03:14:18Z"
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
            k:{"uid":"68472161-e56d-4ed5-9006-c4a3719726cd"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-26T03:14:18Z"
    name: example-root
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 68472161-e56d-4ed5-9006-c4a3719726cd
    resourceVersion: "488"
    uid: 4196ac25-aa9a-4165-a996-33b6f3ef13c9
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    tls.crt: LS0tLS1CRUdJTiBQVUJMSUMgS0VZLS0tLS0KTUZrd0V3WUhLb1pJemowQ0FRWUlLb1pJemowREFRY0RRZ0FFL2ZlZjh5aG9hZE1LVThxT09UbFE2RVloQ1FLRgpJdmxLZWJ3TDNnUis0OUZlNXN4R1VYOTJwWlVrUDdhU0tmZUN3bWpmZFk1NEpEVjZINUhjTW5LSWtRPT0KLS0tLS1FTkQgUFVCTElDIEtFWS0tLS0tCg==
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUNVR2ZQN0tQdHhVdTRqR2ZUVHlqQTB6ekl2RXArb2ZCakhhUGdrWVdFa3RvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFL2ZlZjh5aG9hZE1LVThxT09UbFE2RVloQ1FLRkl2bEtlYndMM2dSKzQ5RmU1c3hHVVg5MgpwWlVrUDdhU0tmZUN3bWpmZFk1NEpEVjZINUhjTW5LSWtRPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2026-12-26T03:14:18Z"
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
            k:{"uid":"68472161-e56d-4ed5-9006-c4a3719726cd"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-26T03:14:18Z"
    name: example-sa
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 68472161-e56d-4ed5-9006-c4a3719726cd
    resourceVersion: "494"
    uid: a1924ef6-9e13-4d32-8089-162935ec2697
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    200080b2227a: ZmJlMjlhMWZmOTZhODgyMmI3YzBiOWIxMDgxMmZmMTU=
  kind: Secret
  metadata:
    creationTimestamp: "2026-12-26T03:14:35Z"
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
          f:200080b2227a: {}
        f:metadata:
          f:labels:
            .: {}
            f:cluster.x-k8s.io/cluster-name: {}
            f:clusterctl.cluster.x-k8s.io/move: {}
            f:controlplane.cluster.x-k8s.io/k3s-managed: {}
          f:ownerReferences:
            .: {}
            k:{"uid":"68472161-e56d-4ed5-9006-c4a3719726cd"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-26T03:14:35Z"
    name: example-snapshot-tokens
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 68472161-e56d-4ed5-9006-c4a3719726cd
    resourceVersion: "603"
    uid: e8fc7137-8e5b-436b-9ce2-58c58d1d403b
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    agent-token: M2Q0YzE3ZTVhMmEwYmQyNzc2ZjJmYjcxMTk2ODQ3YjQ=
    value: ZmJlMjlhMWZmOTZhODgyMmI3YzBiOWIxMDgxMmZmMTU=
  kind: Secret
  metadata:
    annotations:
      controlplane.cluster.x-k8s.io/k3s-token-verified: 84cd2ed94e4923dfd276a7e4cb545014335d0497827dfdc1b8855adc888ded37
    creationTimestamp: "2026-12-26T03:14:18Z"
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
            f:controlplane.cluster.x-k8s.io/k3s-token-verified: {}
          f:labels:
            .: {}
            f:cluster.x-k8s.io/cluster-name: {}
            f:clusterctl.cluster.x-k8s.io/move: {}
            f:controlplane.cluster.x-k8s.io/k3s-managed: {}
          f:ownerReferences:
            .: {}
            k:{"uid":"68472161-e56d-4ed5-9006-c4a3719726cd"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-26T03:14:18Z"
    name: example-token
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 68472161-e56d-4ed5-9006-c4a3719726cd
    resourceVersion: "497"
    uid: dbb72d21-339c-4e97-98c3-d2c74e8e997a
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    format: Y2xvdWQtY29uZmln
    value: IyMgdGVtcGxhdGU6IGppbmphCiNjbG91ZC1jb25maWcKd3JpdGVfZmlsZXM6CiAgLSBwYXRoOiAiL2V0Yy9yYW5jaGVyL2szcy9jb25maWcueWFtbCIKICAgIHBlcm1pc3Npb25zOiAiMDYwMCIKICAgIGNvbnRlbnQ6ICJrdWJlbGV0LWFyZzpcbiAgLSBcInByb3ZpZGVyLWlkPXt7ICgoKGRzLm1ldGFfZGF0YXxkZWZhdWx0KHt9KSkucHJvdmlkZXJfaWR8c3RyaW5nfHRvanNvbilbMTotMV18dG9qc29uKVsxOi0xXSB9fVwiXG5ub2RlLXRhaW50OlxuICAtIFwibm9kZS5jbHVzdGVyLngtazhzLmlvL3VuaW5pdGlhbGl6ZWQ6Tm9TY2hlZHVsZVwiXG5zZXJ2ZXI6IFwiaHR0cHM6Ly8xMC4yMTMuMjU1LjMzOjY0NDNcIlxudG9rZW46IFwiSzEwYmNiMWFjOTVjOTFhMjk3MDllMTg1ZWZhY2UzNTVkZjE1Y2Q3MDM0NzBhMDViMzg3YjI3NDMyODI0Y2Y5ZGY4NDo6bm9kZTozZDRjMTdlNWEyYTBiZDI3NzZmMmZiNzExOTY4NDdiNFwiXG4iCiAgLSBwYXRoOiAiL2V0Yy9zeXN0ZW1kL3N5c3RlbS9rM3MtYWdlbnQuc2VydmljZS5kLzEwLW1vdW50cy5jb25mIgogICAgY29udGVudDogfAogICAgICBbVW5pdF0KICAgICAgUmVxdWlyZXNNb3VudHNGb3I9L3Zhci9saWIvcmFuY2hlci9rM3MKICAtIHBhdGg6ICIvZXRjL2NsdXN0ZXItYXBpL2szcy9ib290c3RyYXAuc2giCiAgICBwZXJtaXNzaW9uczogIjA2MDAiCiAgICBlbmNvZGluZzogZ3orYjY0CiAgICBjb250ZW50OiAiSDRzSUFBQUFBQUFDLzVSYWNYUGJ0cEwvVy93VUcxcU9ZejlUbE96TGRTcVA4czZOMDU1ZkVpZGp1ODJiUy9vOE1MbVNVRkVBQzRCVzFOVGYvV1lCa0FSbE9Xbi9TVXdTV0dBWHUvdjc3VUk3VDlKYkxsSTlqM2JnTFZ1Z0JnYXZqelVJbVNQSUtaZzUxN0JrMlp3TEhNT3RsRVlieGNxQm5vTkdkWWZxVHpaRFllQ1hWNWRYNSs4dTRPejAralE1TzcrTWR1RERuQmt3YzRSS285clRrTW5sa29sY0EzNHVwVEpRTUcwMGNPSFcwSE1zaWhNd05JbHJXTTNYd0lvQ0JGdWloamtxakhaQUc2WU1yTGlaMjUzY0RDTDduNUlGVHZvajkzQ0hTbk1wSnYwajk1d3p3eWI5WS8vQTFhVC9aYmliSHR5N0Z4cUY0UUtMU2FvcWtXWkZwUTJxaEpVOGJWUk5kSlZscVBVZ2s4dXlRSU51SnBzeExpYnBIVk5wd1cvVHJKQlZudXBNOGRMb3RFU1YwS2gwY2F5VFJsSzlwTHJqR1U0V3h6cjZDSEcvVVNHR2liY3AvQXAvL2dtYm94TnJhUy9FTUlNVFZRbkJ4Y3k5TW9xam5veUc3cW5nUzI0bWZyRGQxVTJsaXNuY21GS1AwM1NHWnJBNDFnTXV3eUhkOGJwYStoY1p1NW55QWlmMlVGR2g5WkJNMHNsTWxWd0NFN2s5NkZMSnp4ejFJVEJ0bjNXSkdjemR3M0lRZllRbmtHQ3RjczVWaXVLT0t5bVdLRXpzbEI0ODl0bmE2c3Y1eGRYMTZaczNONitQcjI2dVhwKy92emw3OStIaXpidlRzM0Z5SDhPVENSaFZZV0ErYjVSb0I5NlZLQzVmT2hmU1lJOHI0WUk3ZDVLVjg5U2NLOHlNcEVuT0UwblJKVnZETFFJWGcrajk2ZlgvVHZyMDd6aXR0RW9MbWJHQ0FtaWN5dExRSDlFT25FSXVWNktRTEhjeXRMRmVydzB2Q2xqSnFzaXQ2OE5VS3NBN1ZJUG9TUjBia055QjRVdWsvYnhJYzd4TFJWVVVqVGJ1VU9ONnhQZkRZUno1STJQclovdndKZXBoTnBjUWQ5eHVEUDJET0xyM0k2ZU1GMjVvNEVqMEV2UDZGVnREL09QcCtadFhaM1lxdkhoNkZQWHdNemN3SWpFdXNtbm5nS1NZUFduck1vQk1GZXREWUhYSTIwbGNaRVdWWTM1SWNjMkExcW9VK3RoRmtXL3NwdEtUL2oralhzWTBRci9kSTNBUjliekQ3OFBEamFMSU1hODNZRk9FRXhiSXFMVFZCVTVPb3A3VGVOLytmYkFQQ2sybGhIMUN6YktvMTBSbVBURVJDRVBuV1kwcHlMcFFxd0d2L24xK1RkYXhMK1JLQVBrSnZQdHc4ZW9TM3I0N2V6VUc1R2FPeXFWVmRFNWdWckoyTUZ5V1p1M05JbGZDbWVVakpIOUEzRC95NFpITlNYQ1N1RmR4ZnhRM3prRWFRVXlDS1ZhaFA0S01pVDFEa21mOERnVVlDZjJqdUJGNTNJaGN5dHlKUFA2TEl1ZnNEcTBLUzBLSi9uSHMzTUxseGJJa1kxamRYNzY3dUg1MWNUMkdsYy9xeG1ZUFZpaGsrUm9XaUtVR2JqVElsVUJsMHdoSkhNQkxLUXloQ2psTVR1Y3FSWWFIVm96MU80WFd1NzJ4M0pLTnZUQ3dsei9YWWRSYkxuS3VJQ2twaTR3SUFOSVluajZGakJrMy9NVUxxL3JUcDZDVzdrM1hDa0thT1JjenNnQ1oxRzNMU0FpczQ4MFE1aGJGRGJvSVdUSzFjR0NIVUJZc3MraktCU1dIRElGUXltVUxOOWJpTGVRU2RXM3ZFd29kWGhoVTFsK3lPUk16dE1halNQR1d5T2FZTFc0VXhZSkNieEZLTTA0UDJpVVhrS0xKVXNWRU5rZEZBSlZtVWt6NWJMQm15eUxJdm5GNjhQcFl2L1NnblI2Y1FDNmpYdThKekJTV2tQek9OYnc4djNsN2ZuVjFmdkhUemIvT0wvNTFldlBMNldWYWk2RGx5SWhScjljTDdOaCt0TWpBQk5FQmhacEFHeVFkN2xhanRDeWtZNVV4OUovUkFqMjNLY1lsN0czZDFjZlQ1UDlZOHNjdytmN20xNE85alQzQ0hGa09pWUFSeWRxUG8xNHVCYnJUZk1XeWVaT2U3WTRkVmJISDUxeVhIRk5xQkkzR2NESFRsSXRjQ3VKbURGSVVheDhBeGxNZmJWMTlaWU9CRzVoSjFJNE4xY2ZvamY3SUFRWUkyUi9GemNsOERNRFZLZWJpV3hMRnFURHl4K0NGVC9xanRQK2xHYnl6YzVEZTEwTnNZdlc1MXVkUFB5dU9lajIxaEdUYWdXbW5GSDJ6aDdFREh6eW1NcUFVZVFpM1RNOUJvZlY3SGZBOXVGMjNxYkJVY3FiWXNnMERxNitxaEI2UVZKdHN4L0R6MWFVOXBVRkgxY2JKQWdUcDlTcWgwY0Q1ajFmMlljbjBBb2JmZlVjUG5vSysvM0FXUENVbHZOaXVsa08vRUJDaVhtOC8yckxteDg0b1NQRDNHalVleEVEdFZBNjVIb1dzaUF4NjJyaWd0UTV0UnplQlFFek12Wjh5TmRqd2hGQ1RBTDZHVVdEQ0RXMnpIT0wrK3c5bk5nVm1PYVJ0UExqaG50NDQ5K1RUa0wxa2xTb0M2a0tFSGdYSnBQZUp2cHErZ1NUSnBCQ1ltYVFtTXFQbmtDUkw5dG0rZ05IUnNBSGZocm5HVVE4TGpkWVlQNndwOHJDWXdrOFhQKzlwc0NRUGpvYVdPdWtUWjhyaytoQTBHVVpPNFlkS3IzK1FueUZUVE0vSlFON3hMWjhhLzZQWnh0SHdIbFl6TkpEOERvbUJFU1R2SU5tNmx5bDMyZUc2NVQ1Y2s2KzZjQ2U0b3NqbWxpYmJxbUZzVXgxQlBFaUJuZ2ZtRWp5dTFKekYxeHFlcTZISjVoMGVFT3prQWNKMXpxYmp5VGFqRnNWQXp5M0FmWVJFd3lPZnJjd3ZuVVJBb2VpSDFMcXlKaGdhbzdSc285NEM1cDQ2OXZ3ZVIxSHZ2bkVpQzFXTmJ0b1JqKzJyVTVha2luVGJMa2JiMWlDSll1UGNkTFhjYmpFcWMvclA5SndkUGY5dlhTM3RSdllkQWZ4U0Q5amRoWU43cXM4ZWsvbE5pL1ZIZFNFRVZuTmFhVVArSWZrQ1BGemdjUnY2TlFJQ2JUMkd6cmkxY2F1SGxUbE90aDM4UFRsRzFPdUY5WlV2NlNmOXNLNkdCeFhZMWZYcDVmWEUxbDM5TnFwQXovL3F3bUVKN0tMcXduTXRyZ05ub25DMjlxT2FyRzRUV09mdy9KbFJLQkc5RmwwNjVIZGUrOW8zcThpd2lOendsYW1zQ0RtZjJZZkZzWVlrOGRMM0g1TG14bTFwb0JSZEVtTVY4RnhTVlNMMkJVK05hYlFPeExibU9hQnFEbXJ6ZHc4alBtZ3FtQTNDdm0xTmJ0R2lJMkZNV1VxemRZMDVkdUc0cllOcVQxc2Nlekt5WWIwZnppOXV6czR2eC8vb2IzbWIzaStPTlozdi83VGw1NXpwRzczV0JwY2VQZ0xzY084ekV3S0ljNGd6ajNRcnhzMGhhRTdwMVV2eG1aUktIS2hLcHpOUkI2VXBRUmpLdURVMjhrTERhazZrd3JxUVJRM2J4aGswVFJWbEdsRGIzRzREWmUwMlhUOHFTWVJNYmd0cFF5MXMyclNZcGJMRXY5c2M0bVMwZ0ZKcmxiR2ljT21pb2tLQ1pZWVV0TGhDbTdkSFpqeXBKT1NoZ3Vxa2JuSllERm9JdWRJdG1TcVZKR1NCRmROdVRjeTkybHpmVk9YZlVadnJ4TzhuU1g2dk9KcUhldnQwWmZWeW9iT29idEVWR2o2aEVMdFBiVXNycFc4Rm1rRTdKaWpBNjlhWTZ6TzJWR3E3UU5kQVN6T0ZlY3J5SlJjZG9VM2MycGVtZ0NScFA5Y0x0bTlpc0dRZ1VXd0ZxVFh4SDJGYjV1akYwMUhqMkhvdVZ6ZUZuSDNia0wvSlNnbFd1T1dGVEVvMlEwV0FkVHlFcEhyVWh3ekZ0aHNWdTdham5LV2RzWU5DemdKdVlwa01nWTZRY01jVVo3Y0YycVlUTjRPSVR5RUVTZC9oaStIWGVwdWVFMy80NmRYMTVjdEp3QlpJck1yaXV0V1VzWnNNbGVGVG5qR0RrdzF4TCtLK2t4QkhVNzVSSFB0V25Lc0dIRW8yNU9rUThBNEY4Q2t3WCt5N1hoTTNKK1R4VkJRMFRZVzZnMXczNzlaRURKREtOcHBYcTVvM2NHUkRmamNsUUcrMExSVVhaZ3A3VFR2OGs4RFBtQkdLN2VwUGdnckdJYlQrdUpHR1cvK0xHOTVsVjNFdEJ0dGcrVzdZc0ZyM0tlcnB0Y2k4V1Q3TTBXSVhxenZBVE9nVktnMCtlbEhrcGVUQ3A3THZoOGx2a2d0WHNkc08rUUJPd2RLK1cxWlE3ZXlhQkFXVnRiWkhFYUtBcGM2SElCVjlZcEFqeTZNZFFrMlBzRTFTWVhxQk9XaThROFVLUjY1cllIV044aHM2aDRCOVZLb2dLb1cybHQ3VDZYK2NNbU9JUHowYkhIemFqL3ZwcDFGYTdvWGtNOVFsM2s5TExtWkJ5V3ZVbXM1M0JFZHdEUDhGejMycCs5ZHFqcnJvbUM2MjFCemRrcU01RzBmdjY1aDdyRkRZV2lmWVlMYVVJd2tpWWtNdzVVTXFwdUFvN08vV1BSVW9wWmcxS2FWVVdES0ZnWUc3L1oybzE3UzFiVURVTGFwYm5FcUYzcGNJY3h6WnNEaTVRQ3d0Z3RqR3ZRMUJtbUtMajZaQUlVL1dSaW9jVUI3ZWJOb3JkTithY21FejAyMVFJUVphc0ZMUFpVdDRuSVM4am5kZ2pYZTZLc2pKaVVuQmMrT3hzR21yMHFrSGZiK3RlNlRzbzdkZEtiZ1BKUGk2YmJUdGFlQkxObk5NMG9HNnV3VnJlendEZU1NTUtoOFpzbEw2a0xoRU5yZHpiRU9VM0JqZFJZZ2xvcm85Q0pmQ0JoWVhIbTQyNTVweWN4N2tvellDTFB4ellRbGRjd25rdzZEM1pLdnRXNlQya3ExcnJocFBGTnpFb2Y5RlBWZmY5M3JqVHRuWTdNdkIrQTVjVVQzTnhWUXhiVlNWbVVwWlhuSEhjOUoyeVJha2F5RzFhWTZUQ1Z3NVY3TzNCR3pwdW5vRE9KMGFtKzVLdVVKVjN3bVFkVDJaYjBsY1RmV3JrclpnYzJjblVkbXlTb0xDSlM1dlVkbVpMbnZXOXU1YXU1Tnc0RmRYRUhlT0pPQVIrVzJLSnN0VFNySis4SmNIRWhWT0syMlByL0g4TUVHZXdIMXpyRjBEMXhPalRvZlUxb2h1dm90cjN5OC85UGRzUVM1MzNQY1daMXlFNVUvZGZOU3d3TFVlUTA3c3l0bjByWnNaQjh5c3VaY3RGUVlkMzZpMW51MFk2N1hPVERISXlZRGtpQm5YQTZKSmdkTzZJWkNVMzVqeDhINWhnVXBnMFhTMERMblNWMlhFdHMzMU9FVnMydjNKTW9UZThHd0xPZFBPRHVSWXZrZTBwMTFtSjR0YjV1VG95NkRiZ1ducEVxMzFOMnZLeDVITGRjc2RzdFNGcFdXWkFVTHMvZWVuaTUvaEE0M1oyekJrWFZWbjdFY3FjZ1JpcnUwU2RhcjZTaHU5Ymxkd0V6dHp1TlFWZERLWTRWSWNBck9CNitUWlNzU3h1TlVjaGIyYUNlOHYvQ1ZONzJFeDd0OFp0WjZNb2w0bERDOGdiR2swTFcxdmNLUFdNU1NGYVo5NWs5OERDOUNHdXRUTW9wNXZUSG5abUZNK2JlVFdWYUtPT3oyY3VuWnN4OGtwQkl0VHpxbU45bkJaZDcxb0F3TUVmalkyS2gxWEhUMEhYVGQxR2lQMG56MXIxdmtIalBiM0tab0t3dXJSYzk5OTlXMTFkNGcxbnorRUxiMm1BdGtkYXJ1cmxadUJVTEJiTE9xYlI5Sk1LcWJXTFdldVhhU0dFVXJEUWxxbVBYaXNhM0wxNnMzNXhjLy92cmw4Ly9iaDlYdm5UdHNEZmliRkEyOFBQc1g5WjhHY3Y5OXAyTGNOYTlwQ3Q0MWt0V2ErVGk2UkdjeTlHemZGUlZOWUIrWHh1R1hqaERIK05nckZ3UDJ5aFVhMkh1VlI2Qlo5QnlMYUlmQmQrQXNPMGRZenRoWnZRRS83OG1TVEV2Z3RCSXdnWklTK2ROaEFrM29PbFJSdFAyUHIxVU5ORE1Qb2FLWTNUam1Nd3NEVU4xWHB3dkpoVkI0UGg1dDlVRjhPZTBmL1pqVy9iWGM1ejV2cmphcTB2dXppWjhsRlpWQ2ZOSmRuWkhPMTVtTG1ia3ZPSFkzNHJkTEdPYkd0QmdOY2RWQmFveWN3dUxBL2Q2S3N5TmJPV1FxV0xiUS9MVzBDWEJ4MDBzVGYyL0dEdUIvNmRuVVkvN3R3Tk56ZkQzOXcwQzYzWXR6eWRhS0gzYVdOckplTm82L21GWmRXamlPYlZCNVR4UEt0T05xQnE3azFVZ2M1Q3FuZHpiUDFjRysxUXpvTUlsWTZZTUNENk1GbFlWQTlVSXorU055UXlLbHYzUG1BYy9FcXVPR3M0SDk0VmwyVElpTGdkUXZWcmNqTmVMT0VvYTF4NDgrNGxWVFRwTG90OERWcVdJZGV3eVcrZG5NK3lHMnRYejR1Nyt1elU1Y09nMkQ0eHZoT0V5QU01SlhpeHFCd0haY05odGQxNVNnS2Z4WFIrVUdjNjQ4OGZRcTJ5K092cFpwMFU0K0tINGxmOTNYN3JuYmdkWFdMdjNCbDluUlRQVUFoNVVKYnQzYk5XaUl3M1J4OUNFYktBWngyVytqV0xYT3NmNGZtNjdqNmg0dXk2WHBQdWVCNjN2WTgvVzhNTm4vQVovbGgvVEhoK2FhWCtLN08xL3BHSHkyT01RTzdldDlpWXJ4Yk01VXZMUzNkMVErTnUwdWx3aWV4QjUraVhzOHZXTzhscnFWdXZ0K1BIem03QjBmVjdVeVJkMUJ3cW1relArZHEvTS83T0QySU51cEFTUVZEOEhPeGpkU3hjY25nYStmd1Z1Zi9Bd0FBLy84TENWNVJaaW9BQUE9PSIKcnVuY21kOgogIC0gWyJzaCIsICIvZXRjL2NsdXN0ZXItYXBpL2szcy9ib290c3RyYXAuc2giLCAiYWdlbnQiLCAidjEuMzYuMytrM3MxIiwgIi92YXIvbGliL3JhbmNoZXIvazNzIl0K
  kind: Secret
  metadata:
    creationTimestamp: "2026-12-26T03:14:35Z"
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
            k:{"uid":"b7d0c5f8-a33a-42d2-b837-611fa6052262"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-26T03:14:35Z"
    name: example-workers-q268t-xg2vd
    namespace: released
    ownerReferences:
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesConfig
      name: example-workers-q268t-xg2vd
      uid: b7d0c5f8-a33a-42d2-b837-611fa6052262
    resourceVersion: "611"
    uid: f91723d4-24eb-446a-ae0d-04be72fdeb53
  type: cluster.x-k8s.io/secret
kind: List
metadata:
  resourceVersion: ""
