apiVersion: v1
items:
- apiVersion: cluster.x-k8s.io/v1beta2
  kind: Cluster
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"cluster.x-k8s.io/v1beta2","kind":"Cluster","metadata":{"annotations":{},"name":"example","namespace":"released"},"spec":{"controlPlaneRef":{"apiGroup":"controlplane.cluster.x-k8s.io","kind":"KThreesControlPlane","name":"example"},"infrastructureRef":{"apiGroup":"infrastructure.cluster.x-k8s.io","kind":"SandboxCluster","name":"example"}}}
    creationTimestamp: "2026-12-26T03:10:30Z"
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
      time: "2026-12-26T03:10:30Z"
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
      time: "2026-12-26T03:10:33Z"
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
      time: "2026-12-26T03:11:51Z"
    name: example
    namespace: released
    resourceVersion: "841"
    uid: d74b8325-98d9-49a1-bfdc-f9a7f8f88996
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
    - lastTransitionTime: "2026-12-26T03:11:32Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: Available
    - lastTransitionTime: "2026-12-26T03:11:04Z"
      message: ""
      observedGeneration: 2
      reason: ProbeSucceeded
      status: "True"
      type: RemoteConnectionProbe
    - lastTransitionTime: "2026-12-26T03:10:32Z"
      message: ""
      observedGeneration: 2
      reason: EndpointOpen
      status: "True"
      type: InfrastructureReady
    - lastTransitionTime: "2026-12-26T03:10:54Z"
      message: ""
      observedGeneration: 2
      reason: Initialized
      status: "True"
      type: ControlPlaneInitialized
    - lastTransitionTime: "2026-12-26T03:11:32Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: ControlPlaneAvailable
    - lastTransitionTime: "2026-12-26T03:11:07Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: WorkersAvailable
    - lastTransitionTime: "2026-12-26T03:10:33Z"
      message: ""
      observedGeneration: 2
      reason: NotRollingOut
      status: "False"
      type: RollingOut
    - lastTransitionTime: "2026-12-26T03:10:32Z"
      message: ""
      observedGeneration: 2
      reason: NotRemediating
      status: "False"
      type: Remediating
    - lastTransitionTime: "2026-12-26T03:10:33Z"
      message: ""
      observedGeneration: 2
      reason: NotScalingDown
      status: "False"
      type: ScalingDown
    - lastTransitionTime: "2026-12-26T03:11:33Z"
      message: ""
      observedGeneration: 2
      reason: NotScalingUp
      status: "False"
      type: ScalingUp
    - lastTransitionTime: "2026-12-26T03:11:51Z"
      message: ""
      observedGeneration: 2
      reason: Ready
      status: "True"
      type: ControlPlaneMachinesReady
    - lastTransitionTime: "2026-12-26T03:11:05Z"
      message: ""
      observedGeneration: 2
      reason: Ready
      status: "True"
      type: WorkerMachinesReady
    - lastTransitionTime: "2026-12-26T03:10:32Z"
      message: ""
      observedGeneration: 2
      reason: UpToDate
      status: "True"
      type: ControlPlaneMachinesUpToDate
    - lastTransitionTime: "2026-12-26T03:10:32Z"
      message: ""
      observedGeneration: 2
      reason: UpToDate
      status: "True"
      type: WorkerMachinesUpToDate
    - lastTransitionTime: "2026-12-26T03:10:31Z"
      message: ""
      observedGeneration: 2
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2026-12-26T03:10:32Z"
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
        - lastTransitionTime: "2026-12-26T03:10:54Z"
          status: "True"
          type: Ready
        - lastTransitionTime: "2026-12-26T03:10:54Z"
          status: "True"
          type: ControlPlaneInitialized
        - lastTransitionTime: "2026-12-26T03:10:54Z"
          status: "True"
          type: ControlPlaneReady
        - lastTransitionTime: "2026-12-26T03:10:33Z"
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
    creationTimestamp: "2026-12-26T03:10:30Z"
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
      time: "2026-12-26T03:10:30Z"
    - apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            .: {}
            f:cluster.x-k8s.io/cluster-name: {}
          f:ownerReferences:
            .: {}
            k:{"uid":"d74b8325-98d9-49a1-bfdc-f9a7f8f88996"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2026-12-26T03:10:32Z"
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
      time: "2026-12-26T03:10:32Z"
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
      time: "2026-12-26T03:10:32Z"
    name: example
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      name: example
      uid: d74b8325-98d9-49a1-bfdc-f9a7f8f88996
    resourceVersion: "427"
    uid: 1287e5cc-e48f-46af-969c-a25a46b95759
  spec:
    controlPlaneEndpoint:
      host: 10.213.255.33
      port: 6443
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T03:10:32Z"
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
    creationTimestamp: "2026-12-26T03:10:30Z"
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
      time: "2026-12-26T03:10:30Z"
    - apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:ownerReferences:
            .: {}
            k:{"uid":"d74b8325-98d9-49a1-bfdc-f9a7f8f88996"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2026-12-26T03:10:32Z"
    name: example
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      name: example
      uid: d74b8325-98d9-49a1-bfdc-f9a7f8f88996
    resourceVersion: "426"
    uid: eb37fbe2-084c-436e-93fb-82e42a6b6748
  spec:
    template: {}
- apiVersion: bootstrap.cluster.x-k8s.io/v1beta3
  kind: KThreesConfigTemplate
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"bootstrap.cluster.x-k8s.io/v1beta3","kind":"KThreesConfigTemplate","metadata":{"annotations":{},"name":"example-workers","namespace":"released"},"spec":{"template":{"spec":{"agentConfig":{"kubeletArgs":["provider-id={{ ds.meta_data.provider_id }}"]},"preK3sCommands":["record() { echo \"$1\" \u003e/var/lib/shared-shell; }","word=shared","record \"$word\""]}}}}
    creationTimestamp: "2026-12-26T03:10:30Z"
    generation: 1
    managedFields:
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta3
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
                f:kubeletArgs: {}
              f:preK3sCommands: {}
      manager: kubectl-client-side-apply
      operation: Update
      time: "2026-12-26T03:10:30Z"
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta3
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:ownerReferences:
            .: {}
            k:{"uid":"d74b8325-98d9-49a1-bfdc-f9a7f8f88996"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2026-12-26T03:10:32Z"
    name: example-workers
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      name: example
      uid: d74b8325-98d9-49a1-bfdc-f9a7f8f88996
    resourceVersion: "432"
    uid: 96a5aa49-8364-484f-893c-935ccc922d92
  spec:
    template:
      spec:
        agentConfig:
          kubeletArgs:
          - provider-id={{ ds.meta_data.provider_id }}
        preK3sCommands:
        - record() { echo "$1" >/var/lib/shared-shell; }
        - word=shared
        - record "$word"
- apiVersion: controlplane.cluster.x-k8s.io/v1beta3
  kind: KThreesControlPlane
  metadata:
    annotations:
      controlplane.cluster.x-k8s.io/k3s-initialized: '{"time":"2026-12-26T03:10:36Z","machine":"example-ktlqf","certificates":{"ca":"c53f191da428e4d1287343bc5b8a696f62b3392fa437e5fd5d4ad2e704387f1d","cca":"31bc7692d1e5ab74e43e3dea4b71d2aa5cadf674456c9c919414066ebc2fda99","etcd":"8c3ec43880be5d8fbe057f20ece1e44f89a9c9ce6a47975012257e2503e2c240","etcd-peer":"54366dc816ef0cca7ee071e2cd4f5ae31d53a4d11740f2bb23acb1a502c5a3f6","proxy":"2466e3ca7d443ecb7b249e870dbe6fb65867984de27fed7efdf97fcb970cc43a","root":"c8a71dfe8e56201e58577580a2625d3b0efb4c8ee5fef70e6ed7c384d6be511c","sa":"bbce15e980821cb52d3b2e3a55ea6e20eb8010c0ea61491e7541c7f2f2ae4c84"},"token":"scrypt-15-8-1:LayBsECA/kJxw4/D9vV8EA:eYwHEv/3Xi03mru3DtmYXWMF9uvPBt7R0yTPHleXcy4"}'
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"controlplane.cluster.x-k8s.io/v1beta3","kind":"KThreesControlPlane","metadata":{"annotations":{},"name":"example","namespace":"released"},"spec":{"kthreesConfigSpec":{"agentConfig":{"kubeletArgs":["provider-id={{ ds.meta_data.provider_id }}"]},"preK3sCommands":["record() { echo \"$1\" \u003e/var/lib/shared-shell; }","word=shared","record \"$word\""],"serverConfig":{"disableCloudController":true}},"machineTemplate":{"spec":{"infrastructureRef":{"apiGroup":"infrastructure.cluster.x-k8s.io","kind":"SandboxMachineTemplate","name":"example"}}},"replicas":3,"version":"v1.36.3+k3s1"}}
    creationTimestamp: "2026-12-26T03:10:30Z"
    finalizers:
    - kthrees.controlplane.cluster.x-k8s.io
    generation: 1
    labels:
      cluster.x-k8s.io/cluster-name: example
    managedFields:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta3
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
              f:kubeletArgs: {}
            f:preK3sCommands: {}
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
      time: "2026-12-26T03:10:30Z"
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta3
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            .: {}
            f:cluster.x-k8s.io/cluster-name: {}
          f:ownerReferences:
            .: {}
            k:{"uid":"d74b8325-98d9-49a1-bfdc-f9a7f8f88996"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2026-12-26T03:10:32Z"
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta3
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
      time: "2026-12-26T03:10:36Z"
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta3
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
      time: "2026-12-26T03:11:51Z"
    name: example
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      name: example
      uid: d74b8325-98d9-49a1-bfdc-f9a7f8f88996
    resourceVersion: "838"
    uid: 3d9561af-55ab-4562-91b4-fbcb42d590e6
  spec:
    kthreesConfigSpec:
      agentConfig:
        kubeletArgs:
        - provider-id={{ ds.meta_data.provider_id }}
      preK3sCommands:
      - record() { echo "$1" >/var/lib/shared-shell; }
      - word=shared
      - record "$word"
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
    - lastTransitionTime: "2026-12-26T03:11:32Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Available
    - lastTransitionTime: "2026-12-26T03:10:36Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: CertificatesAvailable
    - lastTransitionTime: "2026-12-26T03:10:53Z"
      message: ""
      observedGeneration: 1
      reason: Initialized
      status: "True"
      type: Initialized
    - lastTransitionTime: "2026-12-26T03:11:50Z"
      message: ""
      observedGeneration: 1
      reason: Healthy
      status: "True"
      type: EtcdClusterHealthy
    - lastTransitionTime: "2026-12-26T03:10:36Z"
      message: ""
      observedGeneration: 1
      reason: NotRollingOut
      status: "False"
      type: RollingOut
    - lastTransitionTime: "2026-12-26T03:10:36Z"
      message: ""
      observedGeneration: 1
      reason: NotRemediating
      status: "False"
      type: Remediating
    - lastTransitionTime: "2026-12-26T03:10:36Z"
      message: ""
      observedGeneration: 1
      reason: NotScalingDown
      status: "False"
      type: ScalingDown
    - lastTransitionTime: "2026-12-26T03:11:33Z"
      message: ""
      observedGeneration: 1
      reason: NotScalingUp
      status: "False"
      type: ScalingUp
    - lastTransitionTime: "2026-12-26T03:11:51Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: MachinesReady
    - lastTransitionTime: "2026-12-26T03:10:36Z"
      message: ""
      observedGeneration: 1
      reason: UpToDate
      status: "True"
      type: MachinesUpToDate
    - lastTransitionTime: "2026-12-26T03:10:36Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: TokenAvailable
    - lastTransitionTime: "2026-12-26T03:10:34Z"
      message: ""
      observedGeneration: 1
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2026-12-26T03:10:36Z"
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
    creationTimestamp: "2026-12-26T03:10:30Z"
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
      time: "2026-12-26T03:10:30Z"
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
            k:{"uid":"d74b8325-98d9-49a1-bfdc-f9a7f8f88996"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2026-12-26T03:10:32Z"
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
      time: "2026-12-26T03:11:06Z"
    name: example-workers
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      name: example
      uid: d74b8325-98d9-49a1-bfdc-f9a7f8f88996
    resourceVersion: "675"
    uid: b1a2b8bb-f2e9-4444-a038-bc3736bc25ae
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
    - lastTransitionTime: "2026-12-26T03:11:06Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Available
    - lastTransitionTime: "2026-12-26T03:10:32Z"
      message: ""
      observedGeneration: 1
      reason: NotRollingOut
      status: "False"
      type: RollingOut
    - lastTransitionTime: "2026-12-26T03:10:32Z"
      message: ""
      observedGeneration: 1
      reason: NotRemediating
      status: "False"
      type: Remediating
    - lastTransitionTime: "2026-12-26T03:10:32Z"
      message: ""
      observedGeneration: 1
      reason: NotScalingDown
      status: "False"
      type: ScalingDown
    - lastTransitionTime: "2026-12-26T03:10:52Z"
      message: ""
      observedGeneration: 1
      reason: NotScalingUp
      status: "False"
      type: ScalingUp
    - lastTransitionTime: "2026-12-26T03:11:05Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: MachinesReady
    - lastTransitionTime: "2026-12-26T03:10:32Z"
      message: ""
      observedGeneration: 1
      reason: UpToDate
      status: "True"
      type: MachinesUpToDate
    - lastTransitionTime: "2026-12-26T03:10:31Z"
      message: ""
      observedGeneration: 1
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2026-12-26T03:10:32Z"
      message: ""
      observedGeneration: 1
      reason: NotDeleting
      status: "False"
      type: Deleting
    deprecated:
      v1beta1:
        availableReplicas: 1
        conditions:
        - lastTransitionTime: "2026-12-26T03:11:05Z"
          status: "True"
          type: Ready
        - lastTransitionTime: "2026-12-26T03:11:05Z"
          status: "True"
          type: Available
        - lastTransitionTime: "2026-12-26T03:11:05Z"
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
    creationTimestamp: "2026-12-26T03:10:32Z"
    finalizers:
    - cluster.x-k8s.io/machineset
    generation: 1
    labels:
      cluster.x-k8s.io/cluster-name: example
      cluster.x-k8s.io/deployment-name: example-workers
      machine-template-hash: 3871607623-cr8n9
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
            k:{"uid":"b1a2b8bb-f2e9-4444-a038-bc3736bc25ae"}: {}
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
      time: "2026-12-26T03:10:32Z"
    - apiVersion: cluster.x-k8s.io/v1beta2
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:finalizers:
            .: {}
            v:"cluster.x-k8s.io/machineset": {}
      manager: cluster-api-core
      operation: Update
      time: "2026-12-26T03:10:32Z"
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
      time: "2026-12-26T03:11:05Z"
    name: example-workers-cr8n9
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      blockOwnerDeletion: true
      controller: true
      kind: MachineDeployment
      name: example-workers
      uid: b1a2b8bb-f2e9-4444-a038-bc3736bc25ae
    resourceVersion: "663"
    uid: ad4a99f3-cf41-42f3-91e4-1d87cefb48b3
  spec:
    clusterName: example
    replicas: 1
    selector:
      matchLabels:
        cluster.x-k8s.io/cluster-name: example
        cluster.x-k8s.io/deployment-name: example-workers
        machine-template-hash: 3871607623-cr8n9
    template:
      metadata:
        labels:
          cluster.x-k8s.io/cluster-name: example
          cluster.x-k8s.io/deployment-name: example-workers
          machine-template-hash: 3871607623-cr8n9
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
    - lastTransitionTime: "2026-12-26T03:10:34Z"
      message: ""
      observedGeneration: 1
      reason: NotRemediating
      status: "False"
      type: Remediating
    - lastTransitionTime: "2026-12-26T03:10:34Z"
      message: ""
      observedGeneration: 1
      reason: NotScalingDown
      status: "False"
      type: ScalingDown
    - lastTransitionTime: "2026-12-26T03:10:51Z"
      message: ""
      observedGeneration: 1
      reason: NotScalingUp
      status: "False"
      type: ScalingUp
    - lastTransitionTime: "2026-12-26T03:11:05Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: MachinesReady
    - lastTransitionTime: "2026-12-26T03:10:34Z"
      message: ""
      observedGeneration: 1
      reason: UpToDate
      status: "True"
      type: MachinesUpToDate
    - lastTransitionTime: "2026-12-26T03:10:33Z"
      message: ""
      observedGeneration: 1
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2026-12-26T03:10:34Z"
      message: ""
      observedGeneration: 1
      reason: NotDeleting
      status: "False"
      type: Deleting
    deprecated:
      v1beta1:
        availableReplicas: 1
        conditions:
        - lastTransitionTime: "2026-12-26T03:11:05Z"
          status: "True"
          type: Ready
        - lastTransitionTime: "2026-12-26T03:10:51Z"
          status: "True"
          type: MachinesCreated
        - lastTransitionTime: "2026-12-26T03:10:55Z"
          status: "True"
          type: MachinesReady
        - lastTransitionTime: "2026-12-26T03:11:05Z"
          status: "True"
          type: Resized
        fullyLabeledReplicas: 1
        readyReplicas: 1
    observedGeneration: 1
    readyReplicas: 1
    replicas: 1
    selector: cluster.x-k8s.io/cluster-name=example,cluster.x-k8s.io/deployment-name=example-workers,machine-template-hash=3871607623-cr8n9
    upToDateReplicas: 1
    versions:
    - replicas: 1
      version: v1.36.3+k3s1
- apiVersion: cluster.x-k8s.io/v1beta2
  kind: Machine
  metadata:
    annotations:
      controlplane.cluster.x-k8s.io/k3s-etcd-member: example-9q8ln-559ace80
      pre-terminate.delete.hook.machine.cluster.x-k8s.io/k3s-etcd: ""
    creationTimestamp: "2026-12-26T03:11:05Z"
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
            k:{"uid":"3d9561af-55ab-4562-91b4-fbcb42d590e6"}: {}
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
      time: "2026-12-26T03:11:11Z"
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
      time: "2026-12-26T03:11:09Z"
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
      time: "2026-12-26T03:11:32Z"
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
      time: "2026-12-26T03:11:33Z"
    name: example-9q8ln
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta3
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 3d9561af-55ab-4562-91b4-fbcb42d590e6
    resourceVersion: "765"
    uid: cbb17e3a-3f90-4730-b9cd-2b061d43b9d7
  spec:
    bootstrap:
      configRef:
        apiGroup: bootstrap.cluster.x-k8s.io
        kind: KThreesConfig
        name: example-9q8ln
      dataSecretName: example-9q8ln
    clusterName: example
    deletion:
      nodeDeletionTimeoutSeconds: 10
    infrastructureRef:
      apiGroup: infrastructure.cluster.x-k8s.io
      kind: SandboxMachine
      name: example-9q8ln
    providerID: sandbox:///released/example-9q8ln
    readinessGates:
    - conditionType: EtcdMemberHealthy
    version: v1.36.3+k3s1
  status:
    addresses:
    - address: 10.213.0.4
      type: InternalIP
    - address: example-9q8ln
      type: Hostname
    certificatesExpiryDate: "2027-12-26T03:11:07Z"
    conditions:
    - lastTransitionTime: "2026-12-26T03:11:33Z"
      message: ""
      observedGeneration: 3
      reason: Available
      status: "True"
      type: Available
    - lastTransitionTime: "2026-12-26T03:11:33Z"
      message: ""
      observedGeneration: 3
      reason: Ready
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-26T03:11:06Z"
      message: ""
      observedGeneration: 3
      reason: UpToDate
      status: "True"
      type: UpToDate
    - lastTransitionTime: "2026-12-26T03:11:07Z"
      message: ""
      observedGeneration: 3
      reason: InfoReported
      status: "True"
      type: BootstrapConfigReady
    - lastTransitionTime: "2026-12-26T03:11:08Z"
      message: ""
      observedGeneration: 3
      reason: MachineOn
      status: "True"
      type: InfrastructureReady
    - lastTransitionTime: "2026-12-26T03:11:31Z"
      message: ""
      observedGeneration: 3
      reason: NodeHealthy
      status: "True"
      type: NodeHealthy
    - lastTransitionTime: "2026-12-26T03:11:31Z"
      message: ""
      observedGeneration: 3
      reason: NodeReady
      status: "True"
      type: NodeReady
    - lastTransitionTime: "2026-12-26T03:11:32Z"
      message: ""
      observedGeneration: 3
      reason: Healthy
      status: "True"
      type: EtcdMemberHealthy
    - lastTransitionTime: "2026-12-26T03:11:07Z"
      message: ""
      observedGeneration: 3
      reason: NotUpdating
      status: "False"
      type: Updating
    - lastTransitionTime: "2026-12-26T03:11:06Z"
      message: ""
      observedGeneration: 3
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2026-12-26T03:11:07Z"
      message: ""
      observedGeneration: 3
      reason: NotDeleting
      status: "False"
      type: Deleting
    deprecated:
      v1beta1:
        conditions:
        - lastTransitionTime: "2026-12-26T03:11:08Z"
          status: "True"
          type: Ready
        - lastTransitionTime: "2026-12-26T03:11:09Z"
          status: "True"
          type: BootstrapReady
        - lastTransitionTime: "2026-12-26T03:11:09Z"
          reason: MachineOn
          status: "True"
          type: InfrastructureReady
        - lastTransitionTime: "2026-12-26T03:11:32Z"
          status: "True"
          type: NodeHealthy
    initialization:
      bootstrapDataSecretCreated: true
      infrastructureProvisioned: true
    lastUpdated: "2026-12-26T03:11:31Z"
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
      name: example-9q8ln
    observedGeneration: 3
    phase: Running
- apiVersion: cluster.x-k8s.io/v1beta2
  kind: Machine
  metadata:
    annotations:
      controlplane.cluster.x-k8s.io/k3s-etcd-member: example-ktlqf-a0774a06
      pre-terminate.delete.hook.machine.cluster.x-k8s.io/k3s-etcd: ""
    creationTimestamp: "2026-12-26T03:10:36Z"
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
            k:{"uid":"3d9561af-55ab-4562-91b4-fbcb42d590e6"}: {}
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
      time: "2026-12-26T03:10:53Z"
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
      time: "2026-12-26T03:10:40Z"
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
      time: "2026-12-26T03:10:56Z"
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
      time: "2026-12-26T03:11:04Z"
    name: example-ktlqf
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta3
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 3d9561af-55ab-4562-91b4-fbcb42d590e6
    resourceVersion: "652"
    uid: 46a82bc6-8c84-436e-9528-5701919f76f3
  spec:
    bootstrap:
      configRef:
        apiGroup: bootstrap.cluster.x-k8s.io
        kind: KThreesConfig
        name: example-ktlqf
      dataSecretName: example-ktlqf
    clusterName: example
    deletion:
      nodeDeletionTimeoutSeconds: 10
    infrastructureRef:
      apiGroup: infrastructure.cluster.x-k8s.io
      kind: SandboxMachine
      name: example-ktlqf
    providerID: sandbox:///released/example-ktlqf
    readinessGates:
    - conditionType: EtcdMemberHealthy
    version: v1.36.3+k3s1
  status:
    addresses:
    - address: 10.213.0.2
      type: InternalIP
    - address: example-ktlqf
      type: Hostname
    certificatesExpiryDate: "2027-12-26T03:10:38Z"
    conditions:
    - lastTransitionTime: "2026-12-26T03:11:04Z"
      message: ""
      observedGeneration: 3
      reason: Available
      status: "True"
      type: Available
    - lastTransitionTime: "2026-12-26T03:11:04Z"
      message: ""
      observedGeneration: 3
      reason: Ready
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-26T03:10:36Z"
      message: ""
      observedGeneration: 3
      reason: UpToDate
      status: "True"
      type: UpToDate
    - lastTransitionTime: "2026-12-26T03:10:38Z"
      message: ""
      observedGeneration: 3
      reason: InfoReported
      status: "True"
      type: BootstrapConfigReady
    - lastTransitionTime: "2026-12-26T03:10:39Z"
      message: ""
      observedGeneration: 3
      reason: MachineOn
      status: "True"
      type: InfrastructureReady
    - lastTransitionTime: "2026-12-26T03:11:04Z"
      message: ""
      observedGeneration: 3
      reason: NodeHealthy
      status: "True"
      type: NodeHealthy
    - lastTransitionTime: "2026-12-26T03:10:54Z"
      message: ""
      observedGeneration: 3
      reason: NodeReady
      status: "True"
      type: NodeReady
    - lastTransitionTime: "2026-12-26T03:10:56Z"
      message: ""
      observedGeneration: 3
      reason: Healthy
      status: "True"
      type: EtcdMemberHealthy
    - lastTransitionTime: "2026-12-26T03:10:38Z"
      message: ""
      observedGeneration: 3
      reason: NotUpdating
      status: "False"
      type: Updating
    - lastTransitionTime: "2026-12-26T03:10:37Z"
      message: ""
      observedGeneration: 3
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2026-12-26T03:10:38Z"
      message: ""
      observedGeneration: 3
      reason: NotDeleting
      status: "False"
      type: Deleting
    deprecated:
      v1beta1:
        conditions:
        - lastTransitionTime: "2026-12-26T03:10:39Z"
          status: "True"
          type: Ready
        - lastTransitionTime: "2026-12-26T03:10:40Z"
          status: "True"
          type: BootstrapReady
        - lastTransitionTime: "2026-12-26T03:10:40Z"
          reason: MachineOn
          status: "True"
          type: InfrastructureReady
        - lastTransitionTime: "2026-12-26T03:11:04Z"
          status: "True"
          type: NodeHealthy
    initialization:
      bootstrapDataSecretCreated: true
      infrastructureProvisioned: true
    lastUpdated: "2026-12-26T03:11:04Z"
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
      name: example-ktlqf
    observedGeneration: 3
    phase: Running
- apiVersion: cluster.x-k8s.io/v1beta2
  kind: Machine
  metadata:
    annotations:
      controlplane.cluster.x-k8s.io/k3s-etcd-member: example-sfgf7-c540ef91
      pre-terminate.delete.hook.machine.cluster.x-k8s.io/k3s-etcd: ""
    creationTimestamp: "2026-12-26T03:11:32Z"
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
            k:{"uid":"3d9561af-55ab-4562-91b4-fbcb42d590e6"}: {}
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
      time: "2026-12-26T03:11:41Z"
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
      time: "2026-12-26T03:11:36Z"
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
      time: "2026-12-26T03:11:50Z"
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
      time: "2026-12-26T03:11:50Z"
    name: example-sfgf7
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta3
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 3d9561af-55ab-4562-91b4-fbcb42d590e6
    resourceVersion: "835"
    uid: 081c0282-f569-45ba-bbd9-11ab1a3c8cb4
  spec:
    bootstrap:
      configRef:
        apiGroup: bootstrap.cluster.x-k8s.io
        kind: KThreesConfig
        name: example-sfgf7
      dataSecretName: example-sfgf7
    clusterName: example
    deletion:
      nodeDeletionTimeoutSeconds: 10
    infrastructureRef:
      apiGroup: infrastructure.cluster.x-k8s.io
      kind: SandboxMachine
      name: example-sfgf7
    providerID: sandbox:///released/example-sfgf7
    readinessGates:
    - conditionType: EtcdMemberHealthy
    version: v1.36.3+k3s1
  status:
    addresses:
    - address: 10.213.0.5
      type: InternalIP
    - address: example-sfgf7
      type: Hostname
    certificatesExpiryDate: "2027-12-26T03:11:34Z"
    conditions:
    - lastTransitionTime: "2026-12-26T03:11:50Z"
      message: ""
      observedGeneration: 3
      reason: Available
      status: "True"
      type: Available
    - lastTransitionTime: "2026-12-26T03:11:50Z"
      message: ""
      observedGeneration: 3
      reason: Ready
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-26T03:11:33Z"
      message: ""
      observedGeneration: 3
      reason: UpToDate
      status: "True"
      type: UpToDate
    - lastTransitionTime: "2026-12-26T03:11:34Z"
      message: ""
      observedGeneration: 3
      reason: InfoReported
      status: "True"
      type: BootstrapConfigReady
    - lastTransitionTime: "2026-12-26T03:11:35Z"
      message: ""
      observedGeneration: 3
      reason: MachineOn
      status: "True"
      type: InfrastructureReady
    - lastTransitionTime: "2026-12-26T03:11:49Z"
      message: ""
      observedGeneration: 3
      reason: NodeHealthy
      status: "True"
      type: NodeHealthy
    - lastTransitionTime: "2026-12-26T03:11:48Z"
      message: ""
      observedGeneration: 3
      reason: NodeReady
      status: "True"
      type: NodeReady
    - lastTransitionTime: "2026-12-26T03:11:50Z"
      message: ""
      observedGeneration: 3
      reason: Healthy
      status: "True"
      type: EtcdMemberHealthy
    - lastTransitionTime: "2026-12-26T03:11:34Z"
      message: ""
      observedGeneration: 3
      reason: NotUpdating
      status: "False"
      type: Updating
    - lastTransitionTime: "2026-12-26T03:11:33Z"
      message: ""
      observedGeneration: 3
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2026-12-26T03:11:34Z"
      message: ""
      observedGeneration: 3
      reason: NotDeleting
      status: "False"
      type: Deleting
    deprecated:
      v1beta1:
        conditions:
        - lastTransitionTime: "2026-12-26T03:11:35Z"
          status: "True"
          type: Ready
        - lastTransitionTime: "2026-12-26T03:11:36Z"
          status: "True"
          type: BootstrapReady
        - lastTransitionTime: "2026-12-26T03:11:36Z"
          reason: MachineOn
          status: "True"
          type: InfrastructureReady
        - lastTransitionTime: "2026-12-26T03:11:49Z"
          status: "True"
          type: NodeHealthy
    initialization:
      bootstrapDataSecretCreated: true
      infrastructureProvisioned: true
    lastUpdated: "2026-12-26T03:11:49Z"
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
      name: example-sfgf7
    observedGeneration: 3
    phase: Running
- apiVersion: cluster.x-k8s.io/v1beta2
  kind: Machine
  metadata:
    creationTimestamp: "2026-12-26T03:10:50Z"
    finalizers:
    - machine.cluster.x-k8s.io
    generation: 3
    labels:
      cluster.x-k8s.io/cluster-name: example
      cluster.x-k8s.io/deployment-name: example-workers
      cluster.x-k8s.io/set-name: example-workers-cr8n9
      machine-template-hash: 3871607623-cr8n9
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
            k:{"uid":"ad4a99f3-cf41-42f3-91e4-1d87cefb48b3"}: {}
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
      time: "2026-12-26T03:10:50Z"
    - apiVersion: cluster.x-k8s.io/v1beta2
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:bootstrap:
            f:dataSecretName: {}
          f:providerID: {}
      manager: cluster-api-core
      operation: Update
      time: "2026-12-26T03:10:55Z"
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
      time: "2026-12-26T03:11:05Z"
    name: example-workers-cr8n9-9t7pg
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      blockOwnerDeletion: true
      controller: true
      kind: MachineSet
      name: example-workers-cr8n9
      uid: ad4a99f3-cf41-42f3-91e4-1d87cefb48b3
    resourceVersion: "658"
    uid: 13e86e6a-1989-459e-9332-7b838b4e2299
  spec:
    bootstrap:
      configRef:
        apiGroup: bootstrap.cluster.x-k8s.io
        kind: KThreesConfig
        name: example-workers-cr8n9-9t7pg
      dataSecretName: example-workers-cr8n9-9t7pg
    clusterName: example
    deletion:
      nodeDeletionTimeoutSeconds: 10
    infrastructureRef:
      apiGroup: infrastructure.cluster.x-k8s.io
      kind: SandboxMachine
      name: example-workers-cr8n9-9t7pg
    providerID: sandbox:///released/example-workers-cr8n9-9t7pg
    version: v1.36.3+k3s1
  status:
    addresses:
    - address: 10.213.0.3
      type: InternalIP
    - address: example-workers-cr8n9-9t7pg
      type: Hostname
    conditions:
    - lastTransitionTime: "2026-12-26T03:11:05Z"
      message: ""
      observedGeneration: 3
      reason: Available
      status: "True"
      type: Available
    - lastTransitionTime: "2026-12-26T03:11:05Z"
      message: ""
      observedGeneration: 3
      reason: Ready
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-26T03:10:51Z"
      message: ""
      observedGeneration: 3
      reason: UpToDate
      status: "True"
      type: UpToDate
    - lastTransitionTime: "2026-12-26T03:10:54Z"
      message: ""
      observedGeneration: 3
      reason: InfoReported
      status: "True"
      type: BootstrapConfigReady
    - lastTransitionTime: "2026-12-26T03:10:55Z"
      message: ""
      observedGeneration: 3
      reason: MachineOn
      status: "True"
      type: InfrastructureReady
    - lastTransitionTime: "2026-12-26T03:11:05Z"
      message: ""
      observedGeneration: 3
      reason: NodeHealthy
      status: "True"
      type: NodeHealthy
    - lastTransitionTime: "2026-12-26T03:10:58Z"
      message: ""
      observedGeneration: 3
      reason: NodeReady
      status: "True"
      type: NodeReady
    - lastTransitionTime: "2026-12-26T03:10:51Z"
      message: ""
      observedGeneration: 3
      reason: NotUpdating
      status: "False"
      type: Updating
    - lastTransitionTime: "2026-12-26T03:10:50Z"
      message: ""
      observedGeneration: 3
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2026-12-26T03:10:51Z"
      message: ""
      observedGeneration: 3
      reason: NotDeleting
      status: "False"
      type: Deleting
    deprecated:
      v1beta1:
        conditions:
        - lastTransitionTime: "2026-12-26T03:10:54Z"
          status: "True"
          type: Ready
        - lastTransitionTime: "2026-12-26T03:10:55Z"
          status: "True"
          type: BootstrapReady
        - lastTransitionTime: "2026-12-26T03:10:55Z"
          reason: MachineOn
          status: "True"
          type: InfrastructureReady
        - lastTransitionTime: "2026-12-26T03:11:05Z"
          status: "True"
          type: NodeHealthy
    initialization:
      bootstrapDataSecretCreated: true
      infrastructureProvisioned: true
    lastUpdated: "2026-12-26T03:11:05Z"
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
      name: example-workers-cr8n9-9t7pg
    observedGeneration: 3
    phase: Running
- apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
  kind: SandboxMachine
  metadata:
    annotations:
      cluster.x-k8s.io/cloned-from-groupkind: SandboxMachineTemplate.infrastructure.cluster.x-k8s.io
      cluster.x-k8s.io/cloned-from-name: example
    creationTimestamp: "2026-12-26T03:11:05Z"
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
      time: "2026-12-26T03:11:05Z"
    - apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:ownerReferences:
            k:{"uid":"cbb17e3a-3f90-4730-b9cd-2b061d43b9d7"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2026-12-26T03:11:07Z"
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
      time: "2026-12-26T03:11:08Z"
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
      time: "2026-12-26T03:11:29Z"
    name: example-9q8ln
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      blockOwnerDeletion: true
      controller: true
      kind: Machine
      name: example-9q8ln
      uid: cbb17e3a-3f90-4730-b9cd-2b061d43b9d7
    resourceVersion: "745"
    uid: 40b5d3b1-a98c-4c94-ab4b-d55e00c591b4
  spec:
    providerID: sandbox:///released/example-9q8ln
  status:
    addresses:
    - address: 10.213.0.4
      type: InternalIP
    - address: example-9q8ln
      type: Hostname
    conditions:
    - lastTransitionTime: "2026-12-26T03:11:08Z"
      message: ""
      observedGeneration: 2
      reason: MachineOn
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-26T03:11:29Z"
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
    creationTimestamp: "2026-12-26T03:10:35Z"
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
      time: "2026-12-26T03:10:35Z"
    - apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:ownerReferences:
            k:{"uid":"46a82bc6-8c84-436e-9528-5701919f76f3"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2026-12-26T03:10:38Z"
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
      time: "2026-12-26T03:10:39Z"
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
      time: "2026-12-26T03:10:53Z"
    name: example-ktlqf
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      blockOwnerDeletion: true
      controller: true
      kind: Machine
      name: example-ktlqf
      uid: 46a82bc6-8c84-436e-9528-5701919f76f3
    resourceVersion: "590"
    uid: c9157bce-1615-4157-b100-c59ffe6e4cc1
  spec:
    providerID: sandbox:///released/example-ktlqf
  status:
    addresses:
    - address: 10.213.0.2
      type: InternalIP
    - address: example-ktlqf
      type: Hostname
    conditions:
    - lastTransitionTime: "2026-12-26T03:10:39Z"
      message: ""
      observedGeneration: 2
      reason: MachineOn
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-26T03:10:53Z"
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
    creationTimestamp: "2026-12-26T03:11:32Z"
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
      time: "2026-12-26T03:11:32Z"
    - apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:ownerReferences:
            k:{"uid":"081c0282-f569-45ba-bbd9-11ab1a3c8cb4"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2026-12-26T03:11:34Z"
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
      time: "2026-12-26T03:11:35Z"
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
      time: "2026-12-26T03:11:44Z"
    name: example-sfgf7
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      blockOwnerDeletion: true
      controller: true
      kind: Machine
      name: example-sfgf7
      uid: 081c0282-f569-45ba-bbd9-11ab1a3c8cb4
    resourceVersion: "817"
    uid: d0e21be5-6959-4bf2-b822-31c4a09640a1
  spec:
    providerID: sandbox:///released/example-sfgf7
  status:
    addresses:
    - address: 10.213.0.5
      type: InternalIP
    - address: example-sfgf7
      type: Hostname
    conditions:
    - lastTransitionTime: "2026-12-26T03:11:35Z"
      message: ""
      observedGeneration: 2
      reason: MachineOn
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-26T03:11:44Z"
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
    creationTimestamp: "2026-12-26T03:10:50Z"
    finalizers:
    - sandboxmachine.infrastructure.cluster.x-k8s.io
    generation: 2
    labels:
      cluster.x-k8s.io/cluster-name: example
      cluster.x-k8s.io/deployment-name: example-workers
      cluster.x-k8s.io/set-name: example-workers-cr8n9
      machine-template-hash: 3871607623-cr8n9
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
            k:{"uid":"13e86e6a-1989-459e-9332-7b838b4e2299"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2026-12-26T03:10:51Z"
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
      time: "2026-12-26T03:10:55Z"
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
      time: "2026-12-26T03:11:01Z"
    name: example-workers-cr8n9-9t7pg
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      blockOwnerDeletion: true
      controller: true
      kind: Machine
      name: example-workers-cr8n9-9t7pg
      uid: 13e86e6a-1989-459e-9332-7b838b4e2299
    resourceVersion: "645"
    uid: a326ae92-b1ff-4646-aae1-d834f8281408
  spec:
    providerID: sandbox:///released/example-workers-cr8n9-9t7pg
  status:
    addresses:
    - address: 10.213.0.3
      type: InternalIP
    - address: example-workers-cr8n9-9t7pg
      type: Hostname
    conditions:
    - lastTransitionTime: "2026-12-26T03:10:55Z"
      message: ""
      observedGeneration: 2
      reason: MachineOn
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-26T03:11:01Z"
      message: ""
      observedGeneration: 2
      reason: BootstrapSucceeded
      status: "True"
      type: BootstrapSucceeded
    initialization:
      provisioned: true
- apiVersion: bootstrap.cluster.x-k8s.io/v1beta3
  kind: KThreesConfig
  metadata:
    annotations:
      bootstrap.cluster.x-k8s.io/k3s-order: join
      machine.cluster.x-k8s.io/certificates-expiry: "2027-12-26T03:11:07Z"
    creationTimestamp: "2026-12-26T03:11:05Z"
    generation: 1
    labels:
      cluster.x-k8s.io/cluster-name: example
      cluster.x-k8s.io/control-plane: ""
      cluster.x-k8s.io/control-plane-name: example
    managedFields:
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta3
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:bootstrap.cluster.x-k8s.io/k3s-order: {}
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
            f:kubeletArgs: {}
          f:preK3sCommands: {}
          f:serverConfig:
            .: {}
            f:disableCloudController: {}
      manager: capi-kthreescontrolplane
      operation: Update
      time: "2026-12-26T03:11:05Z"
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta3
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:machine.cluster.x-k8s.io/certificates-expiry: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-26T03:11:07Z"
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta3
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
      time: "2026-12-26T03:11:07Z"
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta3
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:ownerReferences:
            k:{"uid":"cbb17e3a-3f90-4730-b9cd-2b061d43b9d7"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2026-12-26T03:11:07Z"
    name: example-9q8ln
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      blockOwnerDeletion: true
      controller: true
      kind: Machine
      name: example-9q8ln
      uid: cbb17e3a-3f90-4730-b9cd-2b061d43b9d7
    resourceVersion: "693"
    uid: 5b5812e3-442d-419b-881d-8040287485be
  spec:
    agentConfig:
      kubeletArgs:
      - provider-id={{ ds.meta_data.provider_id }}
    preK3sCommands:
    - record() { echo "$1" >/var/lib/shared-shell; }
    - word=shared
    - record "$word"
    serverConfig:
      disableCloudController: true
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T03:11:07Z"
      message: ""
      observedGeneration: 1
      reason: InfoReported
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-26T03:11:07Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: CertificatesAvailable
    - lastTransitionTime: "2026-12-26T03:11:07Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: DataSecretAvailable
    - lastTransitionTime: "2026-12-26T03:11:07Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: TokenAvailable
    - lastTransitionTime: "2026-12-26T03:11:07Z"
      message: ""
      observedGeneration: 1
      reason: NotPaused
      status: "False"
      type: Paused
    dataSecretName: example-9q8ln
    initialization:
      dataSecretCreated: true
    observedGeneration: 1
- apiVersion: bootstrap.cluster.x-k8s.io/v1beta3
  kind: KThreesConfig
  metadata:
    annotations:
      bootstrap.cluster.x-k8s.io/k3s-order: init
      machine.cluster.x-k8s.io/certificates-expiry: "2027-12-26T03:10:38Z"
    creationTimestamp: "2026-12-26T03:10:35Z"
    generation: 1
    labels:
      cluster.x-k8s.io/cluster-name: example
      cluster.x-k8s.io/control-plane: ""
      cluster.x-k8s.io/control-plane-name: example
    managedFields:
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta3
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
            f:kubeletArgs: {}
          f:preK3sCommands: {}
          f:serverConfig:
            .: {}
            f:disableCloudController: {}
      manager: capi-kthreescontrolplane
      operation: Update
      time: "2026-12-26T03:10:35Z"
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta3
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:bootstrap.cluster.x-k8s.io/k3s-order: {}
            f:machine.cluster.x-k8s.io/certificates-expiry: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-26T03:10:38Z"
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta3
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
      time: "2026-12-26T03:10:38Z"
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta3
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:ownerReferences:
            k:{"uid":"46a82bc6-8c84-436e-9528-5701919f76f3"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2026-12-26T03:10:38Z"
    name: example-ktlqf
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      blockOwnerDeletion: true
      controller: true
      kind: Machine
      name: example-ktlqf
      uid: 46a82bc6-8c84-436e-9528-5701919f76f3
    resourceVersion: "503"
    uid: 68813cc1-34f9-4c36-8f48-62492712ece0
  spec:
    agentConfig:
      kubeletArgs:
      - provider-id={{ ds.meta_data.provider_id }}
    preK3sCommands:
    - record() { echo "$1" >/var/lib/shared-shell; }
    - word=shared
    - record "$word"
    serverConfig:
      disableCloudController: true
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T03:10:38Z"
      message: ""
      observedGeneration: 1
      reason: InfoReported
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-26T03:10:38Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: CertificatesAvailable
    - lastTransitionTime: "2026-12-26T03:10:38Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: DataSecretAvailable
    - lastTransitionTime: "2026-12-26T03:10:38Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: TokenAvailable
    - lastTransitionTime: "2026-12-26T03:10:38Z"
      message: ""
      observedGeneration: 1
      reason: NotPaused
      status: "False"
      type: Paused
    dataSecretName: example-ktlqf
    initialization:
      dataSecretCreated: true
    observedGeneration: 1
- apiVersion: bootstrap.cluster.x-k8s.io/v1beta3
  kind: KThreesConfig
  metadata:
    annotations:
      bootstrap.cluster.x-k8s.io/k3s-order: join
      machine.cluster.x-k8s.io/certificates-expiry: "2027-12-26T03:11:34Z"
    creationTimestamp: "2026-12-26T03:11:32Z"
    generation: 1
    labels:
      cluster.x-k8s.io/cluster-name: example
      cluster.x-k8s.io/control-plane: ""
      cluster.x-k8s.io/control-plane-name: example
    managedFields:
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta3
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:bootstrap.cluster.x-k8s.io/k3s-order: {}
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
            f:kubeletArgs: {}
          f:preK3sCommands: {}
          f:serverConfig:
            .: {}
            f:disableCloudController: {}
      manager: capi-kthreescontrolplane
      operation: Update
      time: "2026-12-26T03:11:32Z"
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta3
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:machine.cluster.x-k8s.io/certificates-expiry: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-26T03:11:34Z"
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta3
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
      time: "2026-12-26T03:11:34Z"
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta3
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:ownerReferences:
            k:{"uid":"081c0282-f569-45ba-bbd9-11ab1a3c8cb4"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2026-12-26T03:11:34Z"
    name: example-sfgf7
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      blockOwnerDeletion: true
      controller: true
      kind: Machine
      name: example-sfgf7
      uid: 081c0282-f569-45ba-bbd9-11ab1a3c8cb4
    resourceVersion: "782"
    uid: 995ff6d6-74b3-45d6-a838-9452580db3e0
  spec:
    agentConfig:
      kubeletArgs:
      - provider-id={{ ds.meta_data.provider_id }}
    preK3sCommands:
    - record() { echo "$1" >/var/lib/shared-shell; }
    - word=shared
    - record "$word"
    serverConfig:
      disableCloudController: true
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T03:11:34Z"
      message: ""
      observedGeneration: 1
      reason: InfoReported
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-26T03:11:34Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: CertificatesAvailable
    - lastTransitionTime: "2026-12-26T03:11:34Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: DataSecretAvailable
    - lastTransitionTime: "2026-12-26T03:11:34Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: TokenAvailable
    - lastTransitionTime: "2026-12-26T03:11:34Z"
      message: ""
      observedGeneration: 1
      reason: NotPaused
      status: "False"
      type: Paused
    dataSecretName: example-sfgf7
    initialization:
      dataSecretCreated: true
    observedGeneration: 1
- apiVersion: bootstrap.cluster.x-k8s.io/v1beta3
  kind: KThreesConfig
  metadata:
    annotations:
      cluster.x-k8s.io/cloned-from-groupkind: KThreesConfigTemplate.bootstrap.cluster.x-k8s.io
      cluster.x-k8s.io/cloned-from-name: example-workers
    creationTimestamp: "2026-12-26T03:10:50Z"
    generation: 1
    labels:
      cluster.x-k8s.io/cluster-name: example
      cluster.x-k8s.io/deployment-name: example-workers
      cluster.x-k8s.io/set-name: example-workers-cr8n9
      machine-template-hash: 3871607623-cr8n9
    managedFields:
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta3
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
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta3
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:agentConfig:
            f:kubeletArgs: {}
          f:preK3sCommands: {}
      manager: capi-machineset
      operation: Apply
      time: "2026-12-26T03:10:50Z"
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta3
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:ownerReferences:
            k:{"uid":"13e86e6a-1989-459e-9332-7b838b4e2299"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2026-12-26T03:10:51Z"
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta3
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
      time: "2026-12-26T03:10:54Z"
    name: example-workers-cr8n9-9t7pg
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      blockOwnerDeletion: true
      controller: true
      kind: Machine
      name: example-workers-cr8n9-9t7pg
      uid: 13e86e6a-1989-459e-9332-7b838b4e2299
    resourceVersion: "607"
    uid: 164d105b-6231-498e-ae8d-2edcd6428ca8
  spec:
    agentConfig:
      kubeletArgs:
      - provider-id={{ ds.meta_data.provider_id }}
    preK3sCommands:
    - record() { echo "$1" >/var/lib/shared-shell; }
    - word=shared
    - record "$word"
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T03:10:54Z"
      message: ""
      observedGeneration: 1
      reason: InfoReported
      status: "True"
      type: Ready
    - lastTransitionTime: "2026-12-26T03:10:54Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: CertificatesAvailable
    - lastTransitionTime: "2026-12-26T03:10:54Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: DataSecretAvailable
    - lastTransitionTime: "2026-12-26T03:10:54Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: TokenAvailable
    - lastTransitionTime: "2026-12-26T03:10:51Z"
      message: ""
      observedGeneration: 1
      reason: NotPaused
      status: "False"
      type: Paused
    dataSecretName: example-workers-cr8n9-9t7pg
    initialization:
      dataSecretCreated: true
    observedGeneration: 1
- apiVersion: v1
  data:
    format: Y2xvdWQtY29uZmln
    value: IyMgdGVtcGxhdGU6IGppbmphCiNjbG91ZC1jb25maWcKd3JpdGVfZmlsZXM6CiAgLSBwYXRoOiAiL2V0Yy9yYW5jaGVyL2szcy9jb25maWcueWFtbCIKICAgIHBlcm1pc3Npb25zOiAiMDYwMCIKICAgIGNvbnRlbnQ6ICJhZ2VudC10b2tlbjogXCJhZTg0NTg2OTcwZDZhMTc4ODNjOTQ0Y2U4NmQzYzE0ZVwiXG5kaXNhYmxlLWNsb3VkLWNvbnRyb2xsZXI6IHRydWVcbmt1YmVsZXQtYXJnOlxuICAtIFwicHJvdmlkZXItaWQ9e3sgKCgoZHMubWV0YV9kYXRhfGRlZmF1bHQoe30pKS5wcm92aWRlcl9pZHxzdHJpbmd8dG9qc29uKVsxOi0xXXx0b2pzb24pWzE6LTFdIH19XCJcbnNlcnZlcjogXCJodHRwczovLzEwLjIxMy4yNTUuMzM6NjQ0M1wiXG50bHMtc2FuOlxuICAtIFwiMTAuMjEzLjI1NS4zM1wiXG50b2tlbjogXCJLMTA5Zjc0YTJmMjAyZGQ3YzM2ZmM3ZDFlOTg4ZDhiNWQ5MWYzNTI5NGQ4MWU2YmNhYmU3ZWZkMTg5YTgwODMwNzgxOjpzZXJ2ZXI6ZjM4MTUyMzE0MDM5ODNlYjg3OTE5NjBmZGM5MzBiMjRcIlxuIgogIC0gcGF0aDogIi9ldGMvc3lzdGVtZC9zeXN0ZW0vazNzLnNlcnZpY2UuZC8xMC1uby1yZWpvaW4uY29uZiIKICAgIGNvbnRlbnQ6IHwKICAgICAgW1NlcnZpY2VdCiAgICAgIEV4ZWNTdGFydFByZT0vYmluL3NoIC1jICchIHRlc3QgLWUgL3Zhci9saWIvcmFuY2hlci9rM3Mvc2VydmVyL2RiL2V0Y2QvdG9tYnN0b25lJwogIC0gcGF0aDogIi9ldGMvY2x1c3Rlci1hcGkvazNzL3ByZUszc0NvbW1hbmRzLzAwMCIKICAgIHBlcm1pc3Npb25zOiAiMDYwMCIKICAgIGNvbnRlbnQ6ICJyZWNvcmQoKSB7IGVjaG8gXCIkMVwiID4vdmFyL2xpYi9zaGFyZWQtc2hlbGw7IH0iCiAgLSBwYXRoOiAiL2V0Yy9jbHVzdGVyLWFwaS9rM3MvcHJlSzNzQ29tbWFuZHMvMDAxIgogICAgcGVybWlzc2lvbnM6ICIwNjAwIgogICAgY29udGVudDogIndvcmQ9c2hhcmVkIgogIC0gcGF0aDogIi9ldGMvY2x1c3Rlci1hcGkvazNzL3ByZUszc0NvbW1hbmRzLzAwMiIKICAgIHBlcm1pc3Npb25zOiAiMDYwMCIKICAgIGNvbnRlbnQ6ICJyZWNvcmQgXCIkd29yZFwiIgogIC0gcGF0aDogIi9ldGMvY2x1c3Rlci1hcGkvazNzL2Jvb3RzdHJhcC5zaCIKICAgIHBlcm1pc3Npb25zOiAiMDYwMCIKICAgIGVuY29kaW5nOiBneitiNjQKICAgIGNvbnRlbnQ6ICJINHNJQUFBQUFBQUMvNVJaYjNQYnRwTitUWDZLRGEzRXNXdUtralg1M1VVZXBlZkVhYzYvcEhiSGRwdWJTM3NhaEZ5SnFFaEFCVUFyU3VMdmZyTUErRWV5bkxSdkVoTUVGOERpMlgyZVhlMDlTajV5a2VnODNJT2YyUUkxTUhnNzBpQmtoaUJuWUhLdW9XUnB6Z1dPNGFPVVJodkZsbjJkZzBaMWkrb3JtNk13OE52cnErdnp5d3M0TzcwNWpjL09yOEk5dU1rUktvMXFYME1xeTVLSlRJT3FCSERock9vY2krSUl0QVNUTXdNcitzZmt1QWI4dEpUS0FCTVpySEpVYUVmRFBaaExLSmcyK3NSOXdEV3M4ald3b2dEQlN0Umc1MnJEbElFVk43bmQ3YlFmMnYrVUxIRFNHN3FIVzFTYVN6SHBIYnZuakJrMjZZMzhBMWVUM3BmQjQrVHd6ZzFvRklZTExDYUpxa1NTRnBVMnFHSzI1RW5qamxoWGFZcGE5MU5aTGdzMDZMNWtjOGJGSkxsbEtpbjR4eVF0WkpVbE9sVjhhWFN5UkJYVHJHUXgwbkZqcVY1UzNmSVVKNHVSRGo5QTFHdU9FTUhFK3gzK2dLOWZZWHQyYkcvREd6SE00RVJWUW5BeGQwTkdjZFNUNGNBOUZiemtadUluMjExTksxVk1jbU9XZXB3a2N6VDl4VWozdWV4TzJaeXZxOUlQcEd3NjR3Vk9RbzBHNGpqY2MvZWI1cGd1SU9PYWZTeHdjdjFxT0hnK2hEMS9yd1MwVk5MVnpaUXM3WVdiSEdHcDVDZU8rZ2lZdHM5NmlTbms3cUVNUDhBamlMRjJTc1pWZ3VLV0t5bEtGQ1p5YnVrLzlOcDY4OHY1eGZYTjZidDMwN2VqNituMTIvTmZwbWVYN3kvZVhaNmVqZU83Q0I1TndLZ0tPdzcyYmd2MzRCUXl1UktGWkpuRG9EWVcxdHJ3b29DVnJJck1RaFJtVWdIZW91cUhqMnJ3UTN3TGhwY29Ld012a2d4dkUxRVZSYk9HdTR5b252RjhNSWhDNzJxMmZub0FYOElBMDF4Q3RBR1hNZlFPby9ET3o1d3hYcmlwSFFEUUlHYjFFRnREOU5QcCtidlhaL1pUZVBIa09BendFemN3SkRONzhENW5obllPU0FlejdyZFhEY2hVc1Q0Q1ZzZTAvWWlMdEtneXpJNG9HaG5RV3BWQ0gzTW9zcTNkVkhyUyt6RU1VcVlSZXUwZWdZc3c4RUE5Z1BzYlJaRmhWbS9BaHJZejFyRlJhWHNXT0RrSkEzZmlBL3YzNFFFb05KVVM5Z2sxUzhPZ2lhajZ3MWdnRE54OU42NGc3MEo5REhqOVArYzM1QjA3SUZjQ2ZqbTkrVys0ZkgveCtncCt2ang3UFFia0prZmxVaVk2RUppVmhKS3Q0U01DbGt1ejltNlJLK0hjOGdIaXp4RDFqajFvMDV3TXg3RWJpbnJEcUFFSG5RZ2lNa3d4QnIwaHBFenNHN0k4NTdjb3dFam9IVWVOeVZGanNwU1pNem42bXlaemRtc1RMcFRFQUwxUjVHRGg4dGx5U2M2d1ozOTFlWEh6K3VKbTdQSTJ0MUJSQ0t4UXlMSTFMQkNYR3JqUklGY0NsWTF0c3RpSFYxSVlZZ3dDVEViM0trV0tSOWFNeFoxQ2kyN3ZMTGRrNHkvcytNdmY2eUFNeWtYR0ZjUkxpdTBoSmU0SW5qeUJsQmszKzhVTGUvSW5UMENWYm1UVENVS2FuSXM1T1lBODZuWmxKSFNjNDcxZ00zak1CVGV3VXR5Z0M1Q1NxWVZqTllSbHdWSkxuRnhRYmtnUmlGeGNzbkJ6TFpWQ0psSFg3ajZoeU9HRlFXWGhrdVpNek5INmpnTEZPOEltMHFtaVVGRG9IVUpaeHAyRGRza0ZKR2pTUkRHUjVxaUlWNUpVaWhtZjk5ZXNMRG9wTVVvTzM0NzBLMC9LeWVFSlpESU1na2N3VjdpRStDK3U0ZFg1OU9mejYrdnppemZUZjU5Zi9QdDArdHZwVlZLYm9PWElpV0VRQkIwL3RpOXR0bWFDbUZ5aEpxNEZTWGU3MHltdHdOand5aGg2VDJtQndHMktjUW43TzNmMTRUVCtYeFovSHNUUHAzOGM3bS90RVhKa0djUUNobVRySUFxRFRBcHNNbVl0VEI3d1o0ZEZlc09vY2RTSERnRzVkVnkwU1JJS0ZZYmVLOTc0cERkTWVsK2F5WHQ3aDhsZFBjV21PWi81ZkRielgwVmhFRHpNb1FQWWErQ3BnVG1OdEsyMndpRG9iMThaM0x1dm1wNWNrdDNJcmo5dXU2c21QK2N1UHV0eVcxcXBva05zSk5KUWhFRmd4Mk45UFhzSGNaeEtJVEExY1UxencyY1F4eVg3WkFkZ2VEeG9Vbk9qUjZJd3dFS2pkY2ZMTllVRkZqTjRjL0hydmdaTHpIQThzTVNxVDl6dTR4c1NsYVdOd3BlVlhyK1VueUJWVE9mOU1BajhSVmkySGYvUWJPTjRjQWVyT1NtWHZ5QTJNSVQ0RXVLZGU1bHhsd3B1V21ia1R0ZEtVYXh0TWdOdXgyb3RPTGFSUUFRQVVxQlhDWmtFbjNacVJ2TUswak01bWpUZllJbk9UdTdsdjQyN2dSY2QxTnFBSzRxK3ptMysrd0N4aGdkZVc1dGZOb0JKbVBKVDZyTXlBOXRPYWJtbzNnSm1YbGdFZm8vRE1MaHJZNDdnM0p4Tk8xcmF2YnBDY3FTUXUzWXgzTFVHV1JSYjk2YXJjcmZIU0x6Mm51cWNIVC83bDY1S3U1RURKdysrMUJNZVB3YWlrOG1ETnIvcnNkNncxcTVnVDA0cmJkay9JaXpBL1FVZTlxRmZveU92TEdMb2psc2Z0K2V3TnNmeHJvdTNYUGx3cmprZS9PZS9mSzZ4TWVOMFhoMzJGcmxNQUZQeml2VDFFVWhWNHpvTWdxN085Z1hpcE5ldHdPQ2VFcisrT2IyNm1WajkzV3NqRlhUK2R3L1RMWlpjcEY1NGVsOHgzVUdvTHp4ZEVWTFhreFp4WHJJeE9nY3BPckZKd1g3ck5ZQy9XMDUwcTRrdEFNNWtSZlR3MUQ0c1JocmkyRnMvMktIVGFJSVVtNFRaaEo2cVJPU0ZkWjN4eVRoRVZsc2ZVdFVBdGRNM3J5QTZiSlR5MzFpUVczN2VzRENtZktmWnVwYmpkdUdvMWRzMVpoY2pUN05iTG50NWZqRTlPNzhhLzlEYk1acmNMVWFhYnZXLzJqSW5aM3FxMTlwZzZZbW93MEp1UERWZEtuSXdPUFBhWXNXNE9RTE5LVkY3S3o0bms1U0dhdW5PVE55cU5LVWFRN25iUVlSOG8yR1Zrenl3dUxIOFk4djhmbE4wSzlQUTQvWjJHMUpzdCtuNkZYRXNaUHl4a0Rab3UwVjl5MzRxamYzWTloUm5vNldtK2xRcEt3cVhlQ3BTckN3MWRFRExVTFI1ZTJVTytZN0RTTGlmd09VU3hkVXJ4MllMSVZlNkZhOUxKWW1qYkNUWk5USHp4K1o2V2kzL3liRzVqdjErNHZpdmlxTzVmMjZmK095NVhMd3Nxby9vRksxUEl5UWpFOXZ5U09oZGdhYmZ6dWtVZW5YcnhQV3Eyc0ordDBIWFlFbFNoVm5Dc3BLTERhTk5zTnBCVTBBY3Q2L3JCZHVSQ0t5c2lCVmJRV0pkL0xsYi9oKy9lREpzZ0sxenVab1djdjU5Ui80cEt5Vlk0WllYTWw2eU9TcWl2dEVBNHVwQkRCbUtiVGNyY20wcE9VODI1dllMT2Urb0hLdUppTDZFaEZ1bU9MR0NiVzV3MHcvNURMcDA2enRBRWZ4UmI5TTM4dDYvZVgxejlXclMwUjFrVnFWUjNkSkkyVFJGWmZpTXA4emdaTXZjaTZqbkxFVGhqRzlWWVJhRjJ2Y1RIZDgyTXV3SWtFcGpQZ1BtaTByWDArRG1oQkN2S3FHYjRyWHVTYzVra1ZHMWFnQlo2anFJOVRtemhvRnN2THN5c3pucVVuRmhackRmOUZOL0YvZ0pVeUt1eC9wM1FXWEpBRm93YnVYZ0ZueFJJOS9zS3E2UXRWWDhmd3dhY2V4ZVdXL1k1NlhDSlZQWVVRT2IxV0lZZkxzYjV4S0ZiMTJZbFlSWkpWTERwZEFVUTl2dE5sdHo3R3EwdVJmaFJ2R2pZYW13VTJ5R0Z0ZTJnTExGcWw3cjFCVDlMSGsraUJjakhhZGM5eWx3V3M4R2JncVY5OS8rWWdkam9oSllORldsWVl2dnJCclo0dTdocE5FMEd1S3lleC9kckZISXVYWUJSRjczOWNlK2RwRkU4VzlqeVFHNnY2bnUyd0NpdGY2aHRIaTRFbk9GdXF0dWFuMWg4dzU4clF0KzJQKy9OeGUvd251YXM3L2x5RnBkcGV3bm9qMkJtR203eEJFUllacC9xNEt2cFRBM1VlaHhZZFI2TWd5RFNoaGVRRmZMTnJXMTk0WlI2d2ppd3JUUHZJRmRaM3ZFWkp2QmxCS1plMW5rYldOR0VkN1lyVW1kTHFvajNtdXFiK2ZKR1hRV0I5TVdJdmVYZFYxSGkxb1ErTW5ZWXMrbGx1RXowTFdhYjV6UWUvcTBXZWNIR0I0Y0VOUUx4Q1VNbi9teU83Z3ZPemNsclExWjV0bDdpY3hnQm14bUtJUFZLYStoK3c1cGo0SFZ2eUpRYnZmTkdCUSsxVzBIdlArcWsrMjZXU2NNeGhzbFp6MmIwbE1yaVhhMkhtbzkwNzJ4NXZQR1VZT3dDeFlTR2c0cTk1RXlHZ3kyaXpMUHFGM243OXBCeHUzNnFTeXRBcVM2eHQxYnlVVmxVRnZHbUV0MGdsaXR1U0NXdFBWbTl4NGZ3L0hnNEtEYlQyN1JSYnFUN296WWMzTnhJK3VGby9DYitIRHdHSVVXSEszbFRXdGNXMFBoSHZ5a1pBbENybXBCNjYvY0lVWnd3MW5CUDZQN3pjWC9yRVZmRTI3dG5EOGxGMFNYNDZiT2MxMk1qT3NGK2NPcDV0WlNYVExWakxrQm91ZURtT3paVm1RSFNVMUcvVmJyc3A5WkdsdytiTy9iWHljdUJYWnUvenZ6dThZMzBMbFMzQmpzY20vTGMxS2JEYUxyZHFVM2ZraHNPdFJXL2ZqR1R4TkQ5YXpvZ1pCeGIzZnZTcFVRcTltbVRHaVd6N2dhLzNnWEpZZmhac0FTbXFMdVQ0WmI4TnFxLy93UHhOMHkrLzhEQUFELy94NTdPbU5GSGdBQSIKcnVuY21kOgogIC0gWyJzaCIsICIvZXRjL2NsdXN0ZXItYXBpL2szcy9ib290c3RyYXAuc2giLCAic2VydmVyIiwgInYxLjM2LjMrazNzMSIsICIvdmFyL2xpYi9yYW5jaGVyL2szcyJdCg==
  kind: Secret
  metadata:
    creationTimestamp: "2026-12-26T03:11:07Z"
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
            k:{"uid":"5b5812e3-442d-419b-881d-8040287485be"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-26T03:11:07Z"
    name: example-9q8ln
    namespace: released
    ownerReferences:
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta3
      blockOwnerDeletion: true
      controller: true
      kind: KThreesConfig
      name: example-9q8ln
      uid: 5b5812e3-442d-419b-881d-8040287485be
    resourceVersion: "691"
    uid: 93c5b1c8-6f9a-4e75-9c8f-cb2a67a04ae3
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJwVENDQVV1Z0F3SUJBZ0lRYS9iWGxUY2pEeFFFTUNjbWhyZDJLakFLQmdncWhrak9QUVFEQWpBaE1SOHcKSFFZRFZRUUREQlpyTTNNdGNtOXZkQzFqWVVBeE56azRNalUwTmpNMU1CNFhEVEkyTVRJeU5qQXpNRFV6TlZvWApEVE0yTVRJeU16QXpNVEF6TlZvd0l6RWhNQjhHQTFVRUF3d1lhek56TFhObGNuWmxjaTFqWVVBeE56azRNalUwCk5qTTFNRmt3RXdZSEtvWkl6ajBDQVFZSUtvWkl6ajBEQVFjRFFnQUU1UWhXOVNQR01vcm5ZdDVNVEkyTUJzaUYKamFWZS9rTjY2SUZVd0E2L250ZUZGczF6cVNzTEs4MnpzdHNZNGFab1lhTDRCL2dYN01PdTdYYXNhWTc5cWFOagpNR0V3RGdZRFZSMFBBUUgvQkFRREFnR0dNQThHQTFVZEV3RUIvd1FGTUFNQkFmOHdIUVlEVlIwT0JCWUVGTEZxCnpLdTFnL1hINXVKTFpHT1JPWGZKb2h2Wk1COEdBMVVkSXdRWU1CYUFGQnFqb3k1cUx5OERiRHFtbGZSaUVWMEMKbWNINU1Bb0dDQ3FHU000OUJBTUNBMGdBTUVVQ0lRREZmK1l0VFlVdFRWUG0xdThsQTZFOHI4QnNEdGJxMStJagpWME1LaWh1cHNnSWdFV1hNVEg1S2RRK09GVGpueFI3ZkRuZVVUOW1XeERVdHhpODhZazZvRjhnPQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCi0tLS0tQkVHSU4gQ0VSVElGSUNBVEUtLS0tLQpNSUlCZ2pDQ0FTaWdBd0lCQWdJUUF1NHRsVnhZMlYyMEdzODNHZGV5dGpBS0JnZ3Foa2pPUFFRREFqQWhNUjh3CkhRWURWUVFEREJack0zTXRjbTl2ZEMxallVQXhOems0TWpVME5qTTFNQjRYRFRJMk1USXlOakF6TURVek5Wb1gKRFRNMk1USXlNekF6TVRBek5Wb3dJVEVmTUIwR0ExVUVBd3dXYXpOekxYSnZiM1F0WTJGQU1UYzVPREkxTkRZegpOVEJaTUJNR0J5cUdTTTQ5QWdFR0NDcUdTTTQ5QXdFSEEwSUFCTmsvbXh5TStTTmlFSXRRRWtjL0QweFhUdDRzCkFvM0JIZWNsVHB6MjN6R3UyREUwNUJwWlVwOU9neWR1SDYwRlVacnR0V3lmNHF1dzdFWFpTLzlBSW5xalFqQkEKTUE0R0ExVWREd0VCL3dRRUF3SUJoakFQQmdOVkhSTUJBZjhFQlRBREFRSC9NQjBHQTFVZERnUVdCQlFhbzZNdQphaTh2QTJ3NnBwWDBZaEZkQXBuQitUQUtCZ2dxaGtqT1BRUURBZ05JQURCRkFpQm5VdHVXZkdoVCtyaU1jTFRWCkcyWFcvRTBkclU3aUVYUVhMaVdTN1F4WHVBSWhBTk1rY0xDQkVqTFk1OXlBVzdOcmUyUHk0L1h2U3BTTWRhTmgKZXU0a3NDeXgKLS0tLS1FTkQgQ0VSVElGSUNBVEUtLS0tLQo=
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUlkZWdLUnNiWDJqYUo0elR4MG8vQnJVY0hySitWdmY1R2YxV0hNQTd4c0ZvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFNVFoVzlTUEdNb3JuWXQ1TVRJMk1Cc2lGamFWZS9rTjY2SUZVd0E2L250ZUZGczF6cVNzTApLODJ6c3RzWTRhWm9ZYUw0Qi9nWDdNT3U3WGFzYVk3OXFRPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2026-12-26T03:10:35Z"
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
            k:{"uid":"3d9561af-55ab-4562-91b4-fbcb42d590e6"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-26T03:10:35Z"
    name: example-ca
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta3
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 3d9561af-55ab-4562-91b4-fbcb42d590e6
    resourceVersion: "460"
    uid: 828253e0-94e8-4e07-b0cc-a845de508b32
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJwRENDQVV1Z0F3SUJBZ0lRVDJTQ0VSekhQZTdSZit0MDYvUlNVVEFLQmdncWhrak9QUVFEQWpBaE1SOHcKSFFZRFZRUUREQlpyTTNNdGNtOXZkQzFqWVVBeE56azRNalUwTmpNMU1CNFhEVEkyTVRJeU5qQXpNRFV6TlZvWApEVE0yTVRJeU16QXpNVEF6TlZvd0l6RWhNQjhHQTFVRUF3d1lhek56TFdOc2FXVnVkQzFqWVVBeE56azRNalUwCk5qTTFNRmt3RXdZSEtvWkl6ajBDQVFZSUtvWkl6ajBEQVFjRFFnQUVma3djdkdUa21TZEJjbm9salJaUnpwS1cKYWpjWGVUZUZZbWxVcTRGSjM0ZDEvbUsrQlhkNWgyZTNoazZFaiswVEJKN3hlamE5YUF1ZEt2UjM0dHI1OGFOagpNR0V3RGdZRFZSMFBBUUgvQkFRREFnR0dNQThHQTFVZEV3RUIvd1FGTUFNQkFmOHdIUVlEVlIwT0JCWUVGQ1ZsCnoyMzRnNEVETEs3bmEyZ2ExZll6bDB2RU1COEdBMVVkSXdRWU1CYUFGQnFqb3k1cUx5OERiRHFtbGZSaUVWMEMKbWNINU1Bb0dDQ3FHU000OUJBTUNBMGNBTUVRQ0lDcTdpQS9yYWJDVVZlWmx0dk0wcGgvR1J2cTVXMlJZRWEwdApYZnFOdkpZZ0FpQlVlZmNSMkFYRkFYbkdUS3lNSXBTSk5RL3o2aFcxVlRldTRqTmZmWGViUXc9PQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCi0tLS0tQkVHSU4gQ0VSVElGSUNBVEUtLS0tLQpNSUlCZ2pDQ0FTaWdBd0lCQWdJUUF1NHRsVnhZMlYyMEdzODNHZGV5dGpBS0JnZ3Foa2pPUFFRREFqQWhNUjh3CkhRWURWUVFEREJack0zTXRjbTl2ZEMxallVQXhOems0TWpVME5qTTFNQjRYRFRJMk1USXlOakF6TURVek5Wb1gKRFRNMk1USXlNekF6TVRBek5Wb3dJVEVmTUIwR0ExVUVBd3dXYXpOekxYSnZiM1F0WTJGQU1UYzVPREkxTkRZegpOVEJaTUJNR0J5cUdTTTQ5QWdFR0NDcUdTTTQ5QXdFSEEwSUFCTmsvbXh5TStTTmlFSXRRRWtjL0QweFhUdDRzCkFvM0JIZWNsVHB6MjN6R3UyREUwNUJwWlVwOU9neWR1SDYwRlVacnR0V3lmNHF1dzdFWFpTLzlBSW5xalFqQkEKTUE0R0ExVWREd0VCL3dRRUF3SUJoakFQQmdOVkhSTUJBZjhFQlRBREFRSC9NQjBHQTFVZERnUVdCQlFhbzZNdQphaTh2QTJ3NnBwWDBZaEZkQXBuQitUQUtCZ2dxaGtqT1BRUURBZ05JQURCRkFpQm5VdHVXZkdoVCtyaU1jTFRWCkcyWFcvRTBkclU3aUVYUVhMaVdTN1F4WHVBSWhBTk1rY0xDQkVqTFk1OXlBVzdOcmUyUHk0L1h2U3BTTWRhTmgKZXU0a3NDeXgKLS0tLS1FTkQgQ0VSVElGSUNBVEUtLS0tLQo=
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUt5Y0YxNkNQSDU5K0xJU2YyR25oT0gvMEtVeHFrV1lmalo4VTg1LzR0ZGlvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFZmt3Y3ZHVGttU2RCY25vbGpSWlJ6cEtXYWpjWGVUZUZZbWxVcTRGSjM0ZDEvbUsrQlhkNQpoMmUzaGs2RWorMFRCSjd4ZWphOWFBdWRLdlIzNHRyNThRPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2026-12-26T03:10:35Z"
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
            k:{"uid":"3d9561af-55ab-4562-91b4-fbcb42d590e6"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-26T03:10:35Z"
    name: example-cca
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta3
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 3d9561af-55ab-4562-91b4-fbcb42d590e6
    resourceVersion: "461"
    uid: caddfa36-d59b-4488-af7b-eb572eb23953
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJwVENDQVV5Z0F3SUJBZ0lRSjNtVnB0OTlaNWRlT203azV1U2JUakFLQmdncWhrak9QUVFEQWpBaE1SOHcKSFFZRFZRUUREQlpyTTNNdGNtOXZkQzFqWVVBeE56azRNalUwTmpNMU1CNFhEVEkyTVRJeU5qQXpNRFV6TlZvWApEVE0yTVRJeU16QXpNVEF6TlZvd0pERWlNQ0FHQTFVRUF3d1paWFJqWkMxelpYSjJaWEl0WTJGQU1UYzVPREkxCk5EWXpOVEJaTUJNR0J5cUdTTTQ5QWdFR0NDcUdTTTQ5QXdFSEEwSUFCR2ZwUW5ZWFFleVRZUkFVV3B0S0tSazgKWWZRTkxUaGdkcDdqa3BuNWd2bUxBWVN4cHZzbTQvenJvR1gxQldqR3BwSCtJWTRTa3h4N3J3cnFydWZvMDhtagpZekJoTUE0R0ExVWREd0VCL3dRRUF3SUJoakFQQmdOVkhSTUJBZjhFQlRBREFRSC9NQjBHQTFVZERnUVdCQlFmCnpySmNwWkgzRTl1cnhkeERSNENqL09CcjB6QWZCZ05WSFNNRUdEQVdnQlFhbzZNdWFpOHZBMnc2cHBYMFloRmQKQXBuQitUQUtCZ2dxaGtqT1BRUURBZ05IQURCRUFpQWpDL0dNUTRsRncyaTNKRU5iamVNeUdvWk05ejkzU0lLWQphMWFBWVBHdHhBSWdGd2F0VThxWHp0VUVzZEpDYWREVzRkL2F0aFpqcitDTm85d0E4K1h4elpVPQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCi0tLS0tQkVHSU4gQ0VSVElGSUNBVEUtLS0tLQpNSUlCZ2pDQ0FTaWdBd0lCQWdJUUF1NHRsVnhZMlYyMEdzODNHZGV5dGpBS0JnZ3Foa2pPUFFRREFqQWhNUjh3CkhRWURWUVFEREJack0zTXRjbTl2ZEMxallVQXhOems0TWpVME5qTTFNQjRYRFRJMk1USXlOakF6TURVek5Wb1gKRFRNMk1USXlNekF6TVRBek5Wb3dJVEVmTUIwR0ExVUVBd3dXYXpOekxYSnZiM1F0WTJGQU1UYzVPREkxTkRZegpOVEJaTUJNR0J5cUdTTTQ5QWdFR0NDcUdTTTQ5QXdFSEEwSUFCTmsvbXh5TStTTmlFSXRRRWtjL0QweFhUdDRzCkFvM0JIZWNsVHB6MjN6R3UyREUwNUJwWlVwOU9neWR1SDYwRlVacnR0V3lmNHF1dzdFWFpTLzlBSW5xalFqQkEKTUE0R0ExVWREd0VCL3dRRUF3SUJoakFQQmdOVkhSTUJBZjhFQlRBREFRSC9NQjBHQTFVZERnUVdCQlFhbzZNdQphaTh2QTJ3NnBwWDBZaEZkQXBuQitUQUtCZ2dxaGtqT1BRUURBZ05JQURCRkFpQm5VdHVXZkdoVCtyaU1jTFRWCkcyWFcvRTBkclU3aUVYUVhMaVdTN1F4WHVBSWhBTk1rY0xDQkVqTFk1OXlBVzdOcmUyUHk0L1h2U3BTTWRhTmgKZXU0a3NDeXgKLS0tLS1FTkQgQ0VSVElGSUNBVEUtLS0tLQo=
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSVAyaW1HUHVqcDhXQnNEelBMejZubjZWUFJlb3E2RExUQnNiNUtSRUVKOGdvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFWitsQ2RoZEI3Sk5oRUJSYW0wb3BHVHhoOUEwdE9HQjJudU9TbWZtQytZc0JoTEdtK3liagovT3VnWmZVRmFNYW1rZjRoamhLVEhIdXZDdXF1NStqVHlRPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2026-12-26T03:10:35Z"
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
            k:{"uid":"3d9561af-55ab-4562-91b4-fbcb42d590e6"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-26T03:10:35Z"
    name: example-etcd
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta3
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 3d9561af-55ab-4562-91b4-fbcb42d590e6
    resourceVersion: "462"
    uid: 362cca73-d8de-44c6-9774-ac7e52e45e02
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJwRENDQVVxZ0F3SUJBZ0lRTC9rUmZXeFc3aDJObGY2bVlVcnh3ekFLQmdncWhrak9QUVFEQWpBaE1SOHcKSFFZRFZRUUREQlpyTTNNdGNtOXZkQzFqWVVBeE56azRNalUwTmpNMU1CNFhEVEkyTVRJeU5qQXpNRFV6TlZvWApEVE0yTVRJeU16QXpNVEF6TlZvd0lqRWdNQjRHQTFVRUF3d1haWFJqWkMxd1pXVnlMV05oUURFM09UZ3lOVFEyCk16VXdXVEFUQmdjcWhrak9QUUlCQmdncWhrak9QUU1CQndOQ0FBU3dwdEtoT1FMYU4xSkk4S3BNelVCcjdGdS8KVEc2UjhEVzlQVWhlMlRwUHc2MEZYYlNqRHpkYlR4U2xXMzU1SU01WWlWcGtqWndvN1dvaFFXemxGcWJSbzJNdwpZVEFPQmdOVkhROEJBZjhFQkFNQ0FZWXdEd1lEVlIwVEFRSC9CQVV3QXdFQi96QWRCZ05WSFE0RUZnUVUxWDNiCk9hUTV1bDlueUxpeGNleFhhSUNKVDlNd0h3WURWUjBqQkJnd0ZvQVVHcU9qTG1vdkx3TnNPcWFWOUdJUlhRS1oKd2Zrd0NnWUlLb1pJemowRUF3SURTQUF3UlFJZ0g5YXI1SDZ5bHdhZnZJdnQ0K0RkTGZkS29FRzE4dE5UWWFxQgpRYmVvRlBvQ0lRRGlsdXNJWTFUS1RVZHlCT2tMUSsvdEZwSVFKZjNiTXRVam8xeFU4TWhPUkE9PQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCi0tLS0tQkVHSU4gQ0VSVElGSUNBVEUtLS0tLQpNSUlCZ2pDQ0FTaWdBd0lCQWdJUUF1NHRsVnhZMlYyMEdzODNHZGV5dGpBS0JnZ3Foa2pPUFFRREFqQWhNUjh3CkhRWURWUVFEREJack0zTXRjbTl2ZEMxallVQXhOems0TWpVME5qTTFNQjRYRFRJMk1USXlOakF6TURVek5Wb1gKRFRNMk1USXlNekF6TVRBek5Wb3dJVEVmTUIwR0ExVUVBd3dXYXpOekxYSnZiM1F0WTJGQU1UYzVPREkxTkRZegpOVEJaTUJNR0J5cUdTTTQ5QWdFR0NDcUdTTTQ5QXdFSEEwSUFCTmsvbXh5TStTTmlFSXRRRWtjL0QweFhUdDRzCkFvM0JIZWNsVHB6MjN6R3UyREUwNUJwWlVwOU9neWR1SDYwRlVacnR0V3lmNHF1dzdFWFpTLzlBSW5xalFqQkEKTUE0R0ExVWREd0VCL3dRRUF3SUJoakFQQmdOVkhSTUJBZjhFQlRBREFRSC9NQjBHQTFVZERnUVdCQlFhbzZNdQphaTh2QTJ3NnBwWDBZaEZkQXBuQitUQUtCZ2dxaGtqT1BRUURBZ05JQURCRkFpQm5VdHVXZkdoVCtyaU1jTFRWCkcyWFcvRTBkclU3aUVYUVhMaVdTN1F4WHVBSWhBTk1rY0xDQkVqTFk1OXlBVzdOcmUyUHk0L1h2U3BTTWRhTmgKZXU0a3NDeXgKLS0tLS1FTkQgQ0VSVElGSUNBVEUtLS0tLQo=
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSVBZL0VmUzJSdWdyTG1PU2EwWnhVRlRkWjRoYUthNyszM2p6TitYU2h4RjlvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFc0tiU29Ua0MyamRTU1BDcVRNMUFhK3hidjB4dWtmQTF2VDFJWHRrNlQ4T3RCVjIwb3c4MwpXMDhVcFZ0K2VTRE9XSWxhWkkyY0tPMXFJVUZzNVJhbTBRPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2026-12-26T03:10:35Z"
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
            k:{"uid":"3d9561af-55ab-4562-91b4-fbcb42d590e6"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-26T03:10:35Z"
    name: example-etcd-peer
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta3
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 3d9561af-55ab-4562-91b4-fbcb42d590e6
    resourceVersion: "463"
    uid: e2610d99-465c-4e62-b4e1-b8a3e789576e
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    format: Y2xvdWQtY29uZmln
    value: IyMgdGVtcGxhdGU6IGppbmphCiNjbG91ZC1jb25maWcKd3JpdGVfZmlsZXM6CiAgLSBwYXRoOiAiL2V0Yy9yYW5jaGVyL2szcy9jb25maWcueWFtbCIKICAgIHBlcm1pc3Npb25zOiAiMDYwMCIKICAgIGNvbnRlbnQ6ICJhZ2VudC10b2tlbjogXCJhZTg0NTg2OTcwZDZhMTc4ODNjOTQ0Y2U4NmQzYzE0ZVwiXG5jbHVzdGVyLWluaXQ6IHRydWVcbmRpc2FibGUtY2xvdWQtY29udHJvbGxlcjogdHJ1ZVxua3ViZWxldC1hcmc6XG4gIC0gXCJwcm92aWRlci1pZD17eyAoKChkcy5tZXRhX2RhdGF8ZGVmYXVsdCh7fSkpLnByb3ZpZGVyX2lkfHN0cmluZ3x0b2pzb24pWzE6LTFdfHRvanNvbilbMTotMV0gfX1cIlxudGxzLXNhbjpcbiAgLSBcIjEwLjIxMy4yNTUuMzNcIlxudG9rZW46IFwiSzEwOWY3NGEyZjIwMmRkN2MzNmZjN2QxZTk4OGQ4YjVkOTFmMzUyOTRkODFlNmJjYWJlN2VmZDE4OWE4MDgzMDc4MTo6c2VydmVyOmYzODE1MjMxNDAzOTgzZWI4NzkxOTYwZmRjOTMwYjI0XCJcbiIKICAtIHBhdGg6ICIvZXRjL3N5c3RlbWQvc3lzdGVtL2szcy5zZXJ2aWNlLmQvMTAtbm8tcmVqb2luLmNvbmYiCiAgICBjb250ZW50OiB8CiAgICAgIFtTZXJ2aWNlXQogICAgICBFeGVjU3RhcnRQcmU9L2Jpbi9zaCAtYyAnISB0ZXN0IC1lIC92YXIvbGliL3JhbmNoZXIvazNzL3NlcnZlci9kYi9ldGNkL3RvbWJzdG9uZScKICAtIHBhdGg6ICIvZXRjL2NsdXN0ZXItYXBpL2szcy85MC1qb2luLnlhbWwiCiAgICBwZXJtaXNzaW9uczogIjA2MDAiCiAgICBjb250ZW50OiB8CiAgICAgIHNlcnZlcjogImh0dHBzOi8vMTAuMjEzLjI1NS4zMzo2NDQzIgogIC0gcGF0aDogIi92YXIvbGliL3JhbmNoZXIvazNzL3NlcnZlci90bHMvc2VydmVyLWNhLmNydCIKICAgIHBlcm1pc3Npb25zOiAiMDY0NCIKICAgIGVuY29kaW5nOiBneitiNjQKICAgIGNvbnRlbnQ6ICJINHNJQUFBQUFBQUMvN3pTUzQreVNCZkE4VDJmNHQyYk55Q05pb3RabktJS3JOWkNTd3VrMk5HZ1hMd2dBczNsMDAvYTdubVNtVWxtZHNPS25NVkpuWDkrLy8vNkVIR28reitMN0FXMXFRV0N2S1lLb3hROWhHV0IxNmJRVVFRcDVaSDZFVnhGWE9DZUUyYkZ0K3laNk9zQzFpaE5xK3hTYkhlY1l5Z2dZM3V6VTFaY1lwOXpqRkg0Wkcrc2lXL0x6OFNhRnRLRDNoMHZCaXM4elMzWWxDRWp3SUxxVE5EQkxXQmsyQnRkdnd3VUxOaHJ5RVlZbVlDdllVZEhrakZrT2pEMUNIU2RqRVozM0FUdU5iNkgxemovODNMbHRkMitkS1NUcTNVWjBySFFMT0NTL3Z4ajRESG1LWkFaejQ3THc4NWg1Zk11bXhuN2VneXFjMXNwSXYra1h0ejVuTnBlQjNQMTNweHN1NTZPMWFIZXJFMTlySnRhR2xGWXltaGpJRFVORm16YkxvS29qdVJpV1VWdW9UQ0hkRGlWMk45ck8rQXJGUUhIa0RvT2c5Y0pDZWtJVWp0dU0yQUl6bWIzYXJiWHRnaEpZbS9zU2huWDdUUlZnOVdzZmQrRXpuYS9EYzd2WmZZWi9qUklhTWNsUXhIWXFDcktZVlp0QmhOLzRPcDJQZTl6NG11V2NvdFhNd2FsWTFtVmMyREdFZ0d6UUV1QkVjK2lITnZuaVd5RTlCcmg3MjdUMXJ6Q25KaFBFOVc0K2FpbUUxb292c2JXZWRZKzZwU201Qmd3c1pxdEV6N1oycUs0OS92RkdkOVBubGplamozMm1qNDNUWG1abDdhWi9xYThHQkVYLzUzV3Y3RkxDOHVDUS82TEhiUkdjL1Y3cWZ1NjV0VG1tNU9jaHVhL1pTZkltU0h0RDNiSGIzYnZueDl2dkpHNkRVekVzeTJtVXhmTFVYRUZDaGxpRGhxK2swTktmdVdIanF4QW80RGNpM3JyQnpZNXVEbWhEU2VYV01WYUg0akdxQlVvMzlEcUZGL0ZZOVRmUnFmVk1kRm02QkY2aitVMkhaSjJOZGRzTDN3MnpYRTRHMVhiTFVnUUh0UWwwSHRWOEFLQndzQjQ2Y0Rmdk1oWHlLeUFIVXBkZjdWL1VTTklBUDRpK1hOV2dsTitSSWhINVp5MVNwU2JuNkIzODhjajBHUm1KL0M0bzRuNFMvSFVwWUNSRFRtNmUwMTdQRHVabUR4ekZtK0Vyemg2Y0ZTSmxqeTlSVTRDSG16eTQySEIrNkFGbW9ITEx2SEdRcVRZeU5seWdPUENmWjcwM1dDb3dlZmhjV0JKNUdiS3FUVXV0VFgwLzhEbzl3QUFBUC8vb0JLSy83NEVBQUE9IgogIC0gcGF0aDogIi92YXIvbGliL3JhbmNoZXIvazNzL3NlcnZlci90bHMvc2VydmVyLWNhLmtleSIKICAgIHBlcm1pc3Npb25zOiAiMDYwMCIKICAgIGNvbnRlbnQ6IHwKICAgICAgLS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCiAgICAgIE1IY0NBUUVFSUlkZWdLUnNiWDJqYUo0elR4MG8vQnJVY0hySitWdmY1R2YxV0hNQTd4c0ZvQW9HQ0NxR1NNNDkKICAgICAgQXdFSG9VUURRZ0FFNVFoVzlTUEdNb3JuWXQ1TVRJMk1Cc2lGamFWZS9rTjY2SUZVd0E2L250ZUZGczF6cVNzTAogICAgICBLODJ6c3RzWTRhWm9ZYUw0Qi9nWDdNT3U3WGFzYVk3OXFRPT0KICAgICAgLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQogIC0gcGF0aDogIi92YXIvbGliL3JhbmNoZXIvazNzL3NlcnZlci90bHMvY2xpZW50LWNhLmNydCIKICAgIHBlcm1pc3Npb25zOiAiMDY0NCIKICAgIGVuY29kaW5nOiBneitiNjQKICAgIGNvbnRlbnQ6ICJINHNJQUFBQUFBQUMvN3pUTzQrck9CUUg4SjVQc1gyMGdoRHlLbTV4akEzeEpQYkVZRjdwR0o0aEw4aEFDSHo2MWVUTzN1S3V0TnV0Syt0ZkhPbjg5VHQvZmoxRWJNci9NSWtqcVVWTmtPU1ZLb3hTVkdQVEJLOHJvS2NJQ2lxazdwckVHVGY3Yk9ua2sxWmJxSTdyU2RpaW9taktVL1crRndKREJTVnpWcjJ5RVJIMmhjQVlIZTVzeHRya3NuNms1clNLUEhqeThXU3d5dE40eGFZTUdTR1dWR2VTRHJ5Q2tXRnY1UDR0VkxCa3I1Q05NRElKWDJGUFIxSXl0TEpoNmhIbyt5Z2UrYmdMK0djYytOM3Z3NVhYZE92VWt6N2FiRzhIT2xhYUNTS2kzMzhNSXNHaUFKS2YrdVJoeTlQRlRWRnl2WjByNStDTTlUWlE0aW9KTTVsWjBlWHNOWWIxTmpQU3FYclpUbENZemtzOW01V25CYWttbWtSdnkyZFd4ZXNZdW5UN2NHWkdlNSt2WWw0cHpDWTlMaUxzTzlvZXhFWkZJREFVdHMzZ3RVSktlb0xVWGxnTUdJSjgxYjg2YzdSM2hDSmltZjVaR2ZXWlVSZ0U3N2JMYTZ3WDhUU1B4clAySU44ZHBMUVhFVU14V0tpcGJzTzgyUTByL0lHYnl6bDNqc1RYVE9XU2JPWU1iclpwTnJiTGpEVUNab0tXQUNQQ3BHYXpQSUo2ano5TXo4OE81L2JCdExwVWJlZlJ6QVBkaVVpc3RVcVlOL3p4RmhWd1JGNldKNDRPb1FYaDFaYmJnZEhhZmVOQ0hSZGxNUFZsMWhrVnovTXcreEQ5angvS2l4SGgrSiswL290ZFVaa211TWRmN0tBejJyUC9qSFJmMSt6UDFjeE9zNkd0L2xkMmt1UU1hWCt6QzE3c3dyZkh4MHkwa1c0Qms4bjhIZE1weDlHb2NJa09EREViRFQ4cmg0TDhxaDk2c2dHTkF1SW45ZkljMk1UbFIwSmJRVTZKaXJWbktGdmpVNEhiREcyeTVDenJVWitOZHFkam9zMVJmZkRxOVhzeHBOMW1vVm5lNGQ2MndaQWJUZGN2U1hodzFUWFFhMU9KQ29IQ3dIanB3RDk1a2E4aXl3cjJxT0QreG5sUkkwZ0MvaUw1dlZhS0N4RWdKT0xiZ25WS2ZGdzlRTzhYZFIxcVVXbWxVRi9SNVBkREx6Z0ZqQ3c0b3F2WGRrRnVsM0p5UDdKa0ozM0Yxc05BSlZwNjk1WkhFb3B3ZHd6Y3BYaUdIZEFTT0RzbE94T1JhaGZOMXdNRVMzN1A5UDFncU9IRHJWMld4cnhVc3M0NGZackQ4MThZL1JVQUFQLy9xUkp6VmI0RUFBQT0iCiAgLSBwYXRoOiAiL3Zhci9saWIvcmFuY2hlci9rM3Mvc2VydmVyL3Rscy9jbGllbnQtY2Eua2V5IgogICAgcGVybWlzc2lvbnM6ICIwNjAwIgogICAgY29udGVudDogfAogICAgICAtLS0tLUJFR0lOIEVDIFBSSVZBVEUgS0VZLS0tLS0KICAgICAgTUhjQ0FRRUVJS3ljRjE2Q1BINTkrTElTZjJHbmhPSC8wS1V4cWtXWWZqWjhVODUvNHRkaW9Bb0dDQ3FHU000OQogICAgICBBd0VIb1VRRFFnQUVma3djdkdUa21TZEJjbm9salJaUnpwS1dhamNYZVRlRlltbFVxNEZKMzRkMS9tSytCWGQ1CiAgICAgIGgyZTNoazZFaiswVEJKN3hlamE5YUF1ZEt2UjM0dHI1OFE9PQogICAgICAtLS0tLUVORCBFQyBQUklWQVRFIEtFWS0tLS0tCiAgLSBwYXRoOiAiL3Zhci9saWIvcmFuY2hlci9rM3Mvc2VydmVyL3Rscy9ldGNkL3NlcnZlci1jYS5jcnQiCiAgICBwZXJtaXNzaW9uczogIjA2NDQiCiAgICBlbmNvZGluZzogZ3orYjY0CiAgICBjb250ZW50OiAiSDRzSUFBQUFBQUFDLzd6U3k0NzZOaFFHOEgyZW9udFVKWVF3a0VVWHg3RUpackFaRTRkY2RneUJKTTRBSVNUazh2UVY5SzlLbmFvWHFWSzlzajVaMXRINWZqOC9EeUl1NVQ4NVpDdnBnam9neVN2VkdLV29sSTREZnA5Q1N4R2tWS3dtNTExWjIzWThUWTZiODZ5WU50Nm5WUENPMHZTV0ZXcnpJUVFHQlJuYnpsdHRLU0s4RXdKakZGZHN3dXJEMlg0a3psaEZQblI4S0N5bWZJTXJObWJJQ3JHa0pwTzA1d29HaHYyQjc2NmhoaVY3aFd5QWdVbDRodTBLazV3NTRNTFlKOUMyY1J4dVZleU1oemhjbVhGSTY4aGNBSk9INlFiVHNjWnhOSENKWW9hWWkvcWI2ekhMaHBTNGp2UGozcElsR0JTUWV5ckZKUXJGc1pmUkZ2eWdyTi9mdDhWY2kwNkNyMldXSnVWTUZlVmxtajdPYTRpOHJuemN6NVkrVkZjM0hLTkF1V1c1SE5ISThvcXVtMVZ0ZGF1YTA5V1luNVVXRFNoallEM0hUWEJMa040SzhseG1wdUFEcFh5MzNESUVwemxCRWpDSXBjNlE4ZHZiVkFRSWlaTTJWS3RER1M4bnhHNnFMdW53MW5LVXZrR1ZNY0RwOVlISGlJc2hTSkhZWDk5WXM4L25EekRidDdJTWpTaGJKQnFVRnpTUzN5cEsrUkl3SXBDRGNuU1hDZXRyMFpyNVpFWDRwenF5M3IzR3pCN3NpVWZmSTIwLzNrUDA0ZFlkMEhUUjdtdC9mZ3VIMmlmM1pPWHNFeHhZaWI2dnMxaFZJNGRmN1JibW83QWJZdjhYN2NXSWNQeG5Xdi9FTGxXT0ExNytPenRvclBwcjEwWG16alRjKzN6aUpzZSsvbC9aVVVsT1A3cDVzZ3YyQXgvVzRlcnhPUkYvSVBjVXAvMHJjcnpRejEzUFJoN1BDYTBGS1E0Nk5ycFExdFpkZytzRUxZK0hMMWtPNW1Sd0d4TVRZNHJLMkMvdFRkb256ZkxOV1BoeFZkZEJmN0p1VFRzalllenBOdERMVFFtRlFQc1A1RjZLdE8rTS9rSVJCWXdXa0tPTFh6ZkJ5YzNrcU1yWllTMTNtbXVHZ1U2TXBQSm5PUWxGdU00RGJ5YTZzQUdhQVdmRlllMGdvdGJSMU80aG1QSHFhSDcwbGg0K3ZOSmp5WjVuMnJHeGlydlRkMy9ENk5jQUFBRC8veTdWNTc2K0JBQUEiCiAgLSBwYXRoOiAiL3Zhci9saWIvcmFuY2hlci9rM3Mvc2VydmVyL3Rscy9ldGNkL3NlcnZlci1jYS5rZXkiCiAgICBwZXJtaXNzaW9uczogIjA2MDAiCiAgICBjb250ZW50OiB8CiAgICAgIC0tLS0tQkVHSU4gRUMgUFJJVkFURSBLRVktLS0tLQogICAgICBNSGNDQVFFRUlQMmltR1B1anA4V0JzRHpQTHo2bm42VlBSZW9xNkRMVEJzYjVLUkVFSjhnb0FvR0NDcUdTTTQ5CiAgICAgIEF3RUhvVVFEUWdBRVorbENkaGRCN0pOaEVCUmFtMG9wR1R4aDlBMHRPR0IybnVPU21mbUMrWXNCaExHbSt5YmoKICAgICAgL091Z1pmVUZhTWFta2Y0aGpoS1RISHV2Q3VxdTUralR5UT09CiAgICAgIC0tLS0tRU5EIEVDIFBSSVZBVEUgS0VZLS0tLS0KICAtIHBhdGg6ICIvdmFyL2xpYi9yYW5jaGVyL2szcy9zZXJ2ZXIvdGxzL2V0Y2QvcGVlci1jYS5jcnQiCiAgICBwZXJtaXNzaW9uczogIjA2NDQiCiAgICBlbmNvZGluZzogZ3orYjY0CiAgICBjb250ZW50OiAiSDRzSUFBQUFBQUFDLzd6VHk0NnpOaDhHOEQxWDhlMUhuMElJT1MzZXhkL1lFRSt3aWNHRXc0NkVCRUl5QThsQURGeDlOWWUyVWl1MXUzcGxQYktzeC9iUC8vOGNpRGlVLzg4aXZxUTJ0VUNTcjFSamxLSUdXeGFFOXdJVVJWQlE0VTZ1L2pucW8yVnA4TnQ1OFphRWoxNk5zRVZGY1MrdmxiY1RBa01GSmZOWFN0dUlCTytGd0JpbER6Wmo3ZkZ0L2N5dGFaV0UwUFB4YXJJcTFIbkZwZ3laTVpiVVlKSU92SUtSNFhEayt6cldzR1JmSVJ0aFpCSStRMFVyVWpCa09qQU5DU2dWcDdGZnBkWlVwZEYrY0NOZUNreG1uaXdHTG9XaHNURlVrUVNKaXVOUFBZcityTW9RVXR3Q0NGVFRia3RQdUJtZnZ0TFZ0bUZqaUI1THU1dG8wbG40S3h5dGQyRjVNbVN6VXd2ZGpnOUJoY2Y4SVB2Z0ZzM21jOHJteVdYZlhLdFUxY3VvTGtVMDN1ejd3YThOcHJSRWdvY0t2dCtJRllMemlpQmdGaVNKd2lyQmUxK1hJRFlUQktFQ1JkQmtoUHg3clVuc1FvVFRlSGJRdkV6TXU5djZmWEF2L2ZIVXh4bTFYdVdhcWMzM0JoVkNoYkpyQ0oyN1Y3bHY5ZE5WL01PN1ovdTFRLzFZYkZOTm5hL0tLaEs2clZNNlZqb0JSWEVBb0h4Qmk4MDZlOHczaStHbXN2T1RQbHZ6QmVmdU9kL1d4Sm11V2k2VDdJNDBjVGpWOXE2MnFNQ1hXL2RCazZuY3lqQWZrSGQxeGN1a3RSc3FYcyt6QTJ2RHFwNzI0WXFWbmcrL2ZtbGZqQWpIZjZmMWIreUt5cklndVB6QkRqcXp2ZTM3eE5nYnV2T3htam41YVdpci81U2RKR2VHOU4vWlJkbklSemQrZlI1bW9rME1HNWc4emoxTXB4d25vOFlsU2hsaURocnVUc0RNTlJURXNheWZ1U0liMENrZ2ZwMjg5UU43Q2ZpRjBGYVE2M0dDOVQ2V3JmbWhRVDFEbTlQeEpwdlJtSTFPWjJDaXoxR1RoczNhSzRhODJ5eDBPMHdmYlJzTlovUGVxU1dKMDJDeUJ2cCtyMFNGUUdQdzlVTnkvTWxLaWM5SFIyVUZ1eTllUHZ1bUtBRi84dnM1Vm80TEVTRWtzbnJCT2kyN3JKNWdxRVhUeEhwUzJqazA3K2hGL3VYR0MwNEJJeHN1NkQxc3UranNsUExsY1dGSFYrNDF4NGlqQ2RIelI3aThrRmpFN2lVS2xxS1BPNkFsY0hZOXVoWWlsWnZNMXdORVMvNDRHYnZCbk1UUG9BbFludkZTTzNYbTljTWErbjlnOUZzQUFBRC8vOC9FbXMrK0JBQUEiCiAgLSBwYXRoOiAiL3Zhci9saWIvcmFuY2hlci9rM3Mvc2VydmVyL3Rscy9ldGNkL3BlZXItY2Eua2V5IgogICAgcGVybWlzc2lvbnM6ICIwNjAwIgogICAgY29udGVudDogfAogICAgICAtLS0tLUJFR0lOIEVDIFBSSVZBVEUgS0VZLS0tLS0KICAgICAgTUhjQ0FRRUVJUFkvRWZTMlJ1Z3JMbU9TYTBaeFVGVGRaNGhhS2E3KzMzanpOK1hTaHhGOW9Bb0dDQ3FHU000OQogICAgICBBd0VIb1VRRFFnQUVzS2JTb1RrQzJqZFNTUENxVE0xQWEreGJ2MHh1a2ZBMXZUMUlYdGs2VDhPdEJWMjBvdzgzCiAgICAgIFcwOFVwVnQrZVNET1dJbGFaSTJjS08xcUlVRnM1UmFtMFE9PQogICAgICAtLS0tLUVORCBFQyBQUklWQVRFIEtFWS0tLS0tCiAgLSBwYXRoOiAiL3Zhci9saWIvcmFuY2hlci9rM3Mvc2VydmVyL3Rscy9yZXF1ZXN0LWhlYWRlci1jYS5jcnQiCiAgICBwZXJtaXNzaW9uczogIjA2NDQiCiAgICBlbmNvZGluZzogZ3orYjY0CiAgICBjb250ZW50OiAiSDRzSUFBQUFBQUFDLzd6VFQ2K3lPQnNHOEQyZjR0MC9lU01DZW82TFozR1gxbHExeFVyNTUwN2hDS0llVU1FQ24zN2llYzdNSkRQSnpHNjZhcTQwemRYMGQvLy90UkNoVFB6UEpWdkY1c3dGUmI1U2d6T0c3c3AxSWZSeTBBeEJ6dVRTRnVNeGRXeWJYcy9QdnZlMGMvaUlGYXhRbnQrS2MrbHRwTVJRUXNHMzc5cFl5QVNIVW1LTWRuZHU4eWE5enA2Wk95NlRBRG94bkIxZUJxWW8rWmdqSjhhS1dWeXhYcFF3Y0J3TUlxeGlBeXYrRmZJQkJxN2dGZXJWUUdydXBoVEdBUUd0OC8wZ2huVzh2S1J4ZUVsdDJleHBXT3hvMks4alVSZ1NFOXRUZVMrVXRQZ1E2RWlCUW5uNlhaV2hQMnR6aExSd0FYeFpMMmVYdzVoY2NLYXdvZDc2Nm1qZkdyMHZjdHRQODdLb0xtakhPMU5FejZQakxkdWJkNTFkWjNmN3VjbWRkRXJueGVuYUNvck15MUxTaGRrYVZjSVh1NDI3clN5dUV3VWV5a1c0a084SWp1OEVBWGNoU1RUV0NRNjNwZ0s1R0NFSU5HaUNSZ05rcjdQR1FqcGtuc3Znb2ZjVGYyVm5QajNxcnI3Zi9MUzZoSTlWOUhsUDlPTFhCU1ZDdVo1WEVOQ2JWNjZ2MVhPdHhjUHdidnR3UnRrMmxxdWRQcDYxbXlkc1ZlM1lVSm9FTk1NK2dONUtWZ0I3WmpIMlFwcHUrck50K2hteWFCNmJrVEVkSFZaeGFSZVRiSFZTOStxc3paREJDZnludnZDdHJNS2R5alZzNm00NnNkeXVXKzhQbjJVVkxiUHB3YS8xeUZXT29lSG5UK1BMRkJINDc4Nyt6V0JldWk3NHB6OE1RdXMwbDdCTHJOQXk2ZVBkcHRsSDM1VC9wVUdteUpFajgzZUQwYmZCNThHV1RXTE5nYXQwNG1FMkZqZ1pES0hRamlOT1VYK2pQbmRta0JQcXV0OTdUUlpnTWtEaVBMcDJQZi9oaXhOaGpTVG5kSVROTGxhTjh6Q2dzdEhpSTcyb2VyRHNnYllXSnVZRTFidWdubmw1bjdXTHFUa1BkdmVtaWZxamMydjFHNGwzL21nRzdQTld5aEtCd2NGNVZjM3d5NVdXcjE5SFJRbWJMNHRiL3N1aUF2enk5LzJzRE9jeVFranVxeWx2amYzcC9RbVdudFoxYkNiRlBJUDZFLzM0NjlUbmdnRkdjemloejZCcG95TXQxSS83aWFkckZSclVpcU1STWJONzhIWWlzWXpYcDhoL2sxM2NBaXRBOEhPNmRoRXAxOGxrMWtQMEp1NGYxcVozUnZIVHIzMmU3VVZoZkxUTytlSDIzVDh3K2kwQUFQLy9SMkN1Z3NzRUFBQT0iCiAgLSBwYXRoOiAiL3Zhci9saWIvcmFuY2hlci9rM3Mvc2VydmVyL3Rscy9yZXF1ZXN0LWhlYWRlci1jYS5rZXkiCiAgICBwZXJtaXNzaW9uczogIjA2MDAiCiAgICBjb250ZW50OiB8CiAgICAgIC0tLS0tQkVHSU4gRUMgUFJJVkFURSBLRVktLS0tLQogICAgICBNSGNDQVFFRUlBZHl6OWlEZUVxVTVONjB1SGZLT2d5UjdvRmNSUWRDMkpjRlJzN1FWcXljb0FvR0NDcUdTTTQ5CiAgICAgIEF3RUhvVVFEUWdBRWtLU2ZaVzlSSlEzVXcwKzhxSDk2cmNHb1lOMG5JSTRhSlFXVE1kRFZyMytEaWJxanB2WnYKICAgICAgYTk3ejRPSE9oaFlZcHJqUmdkSlNVQmg5THFHREIyVHdrUT09CiAgICAgIC0tLS0tRU5EIEVDIFBSSVZBVEUgS0VZLS0tLS0KICAtIHBhdGg6ICIvdmFyL2xpYi9yYW5jaGVyL2szcy9zZXJ2ZXIvdGxzL3NlcnZpY2Uua2V5IgogICAgcGVybWlzc2lvbnM6ICIwNjAwIgogICAgY29udGVudDogfAogICAgICAtLS0tLUJFR0lOIEVDIFBSSVZBVEUgS0VZLS0tLS0KICAgICAgTUhjQ0FRRUVJTWREMnc2OWhTejZMdFdLeUY0VC9zK2NvaUZEbXhUSDdGdnlzWGtkNGJYVG9Bb0dDQ3FHU000OQogICAgICBBd0VIb1VRRFFnQUVwR0ZjNG0rN2svS25BY0dTWkhIaHN4QkdKaFJSK2NyWWRyU0ZWaEhsdkZadnJnbVR4MzY5CiAgICAgIE4ycGpoWkZWQWZWY1FVaHFiK1pBUUJJWlE2YUdzQ2w2TFE9PQogICAgICAtLS0tLUVORCBFQyBQUklWQVRFIEtFWS0tLS0tCiAgLSBwYXRoOiAiL2V0Yy9jbHVzdGVyLWFwaS9rM3MvcHJlSzNzQ29tbWFuZHMvMDAwIgogICAgcGVybWlzc2lvbnM6ICIwNjAwIgogICAgY29udGVudDogInJlY29yZCgpIHsgZWNobyBcIiQxXCIgPi92YXIvbGliL3NoYXJlZC1zaGVsbDsgfSIKICAtIHBhdGg6ICIvZXRjL2NsdXN0ZXItYXBpL2szcy9wcmVLM3NDb21tYW5kcy8wMDEiCiAgICBwZXJtaXNzaW9uczogIjA2MDAiCiAgICBjb250ZW50OiAid29yZD1zaGFyZWQiCiAgLSBwYXRoOiAiL2V0Yy9jbHVzdGVyLWFwaS9rM3MvcHJlSzNzQ29tbWFuZHMvMDAyIgogICAgcGVybWlzc2lvbnM6ICIwNjAwIgogICAgY29udGVudDogInJlY29yZCBcIiR3b3JkXCIiCiAgLSBwYXRoOiAiL2V0Yy9jbHVzdGVyLWFwaS9rM3MvYm9vdHN0cmFwLnNoIgogICAgcGVybWlzc2lvbnM6ICIwNjAwIgogICAgZW5jb2Rpbmc6IGd6K2I2NAogICAgY29udGVudDogIkg0c0lBQUFBQUFBQy81UlpiM1BidHBOK1RYNktEYTNFc1d1S2tqWDUzVVVlcGVmRWFjNi9wSGJIZHB1YlMzc2FoRnlKcUVoQUJVQXJTdUx2ZnJNQStFZXluTFJ2RWhNRUY4RGkyWDJlWGUwOVNqNXlrZWc4M0lPZjJRSTFNSGc3MGlCa2hpQm5ZSEt1b1dScHpnV080YU9VUmh2RmxuMmRnMFoxaStvcm02TXc4TnZycSt2enl3czRPNzA1amMvT3I4STl1TWtSS28xcVgwTXF5NUtKVElPcUJIRGhyT29jaStJSXRBU1RNd01yK3Nma3VBYjh0SlRLQUJNWnJISlVhRWZEUFpoTEtKZzIrc1I5d0RXczhqV3dvZ0RCU3RSZzUyckRsSUVWTjduZDdiUWYyditVTEhEU0c3cUhXMVNhU3pIcEhidm5qQmsyNlkzOEExZVQzcGZCNCtUd3pnMW9GSVlMTENhSnFrU1NGcFUycUdLMjVFbmpqbGhYYVlwYTkxTlpMZ3MwNkw1a2M4YkZKTGxsS2luNHh5UXRaSlVsT2xWOGFYU3lSQlhUckdReDBuRmpxVjVTM2ZJVUo0dVJEajlBMUd1T0VNSEUreDMrZ0s5ZllYdDJiRy9ER3pITTRFUlZRbkF4ZDBOR2NkU1Q0Y0E5RmJ6a1p1SW4yMTFOSzFWTWNtT1dlcHdrY3pUOXhVajN1ZXhPMlp5dnE5SVBwR3c2NHdWT1FvMEc0ampjYy9lYjVwZ3VJT09hZlN4d2N2MXFPSGcraEQxL3J3UzBWTkxWelpRczdZV2JIR0dwNUNlTytnaVl0czk2aVNuazdxRU1QOEFqaUxGMlNzWlZndUtXS3lsS0ZDWnlidWsvOU5wNjg4djV4ZlhONmJ0MzA3ZWo2K24xMi9OZnBtZVg3eS9lWFo2ZWplTzdDQjVOd0tnS093NzJiZ3YzNEJReXVSS0ZaSm5Eb0RZVzF0cndvb0NWcklyTVFoUm1VZ0hlb3VxSGoycndRM3dMaHBjb0t3TXZrZ3h2RTFFVlJiT0d1NHlvbnZGOE1JaEM3MnEyZm5vQVg4SUEwMXhDdEFHWE1mUU9vL0RPejV3eFhyaXBIUURRSUdiMUVGdEQ5TlBwK2J2WFovWlRlUEhrT0F6d0V6Y3dKRE43OEQ1bmhuWU9TQWV6N3JkWERjaFVzVDRDVnNlMC9ZaUx0S2d5ekk0b0doblFXcFZDSDNNb3NxM2RWSHJTK3pFTVVxWVJldTBlZ1lzdzhFQTlnUHNiUlpGaFZtL0Focll6MXJGUmFYc1dPRGtKQTNmaUEvdjM0UUVvTkpVUzlnazFTOE9naWFqNncxZ2dETng5TjY0ZzcwSjlESGo5UCtjMzVCMDdJRmNDZmptOStXKzRmSC94K2dwK3ZqeDdQUWJrSmtmbFVpWTZFSmlWaEpLdDRTTUNsa3V6OW02UksrSGM4Z0hpenhEMWpqMW8wNXdNeDdFYmluckRxQUVIblFnaU1rd3hCcjBocEV6c0c3STg1N2Nvd0Vqb0hVZU55VkZqc3BTWk16bjZteVp6ZG1zVExwVEVBTDFSNUdEaDh0bHlTYzZ3WjM5MWVYSHordUptN1BJMnQxQlJDS3hReUxJMUxCQ1hHcmpSSUZjQ2xZMXRzdGlIVjFJWVlnd0NURWIzS2tXS1I5YU14WjFDaTI3dkxMZGs0eS9zK012ZjZ5QU15a1hHRmNSTGl1MGhKZTRJbmp5QmxCazMrOFVMZS9JblQwQ1ZibVRUQ1VLYW5JczVPWUE4Nm5abEpIU2M0NzFnTTNqTUJUZXdVdHlnQzVDU3FZVmpOWVJsd1ZKTG5GeFFia2dSaUZ4Y3NuQnpMWlZDSmxIWDdqNmh5T0dGUVdYaGt1Wk16Tkg2amdMRk84SW0wcW1pVUZEb0hVSlp4cDJEZHNrRkpHalNSREdSNXFpSVY1SlVpaG1mOTllc0xEb3BNVW9PMzQ3MEswL0t5ZUVKWkRJTWdrY3dWN2lFK0MrdTRkWDU5T2Z6Nit2eml6ZlRmNTlmL1B0MCt0dnBWVktib09YSWlXRVFCQjAvdGk5dHRtYUNtRnloSnE0RlNYZTcweW10d05qd3loaDZUMm1Cd0cyS2NRbjdPM2YxNFRUK1h4Wi9Ic1RQcDM4YzdtL3RFWEprR2NRQ2htVHJJQXFEVEFwc01tWXRUQjd3WjRkRmVzT29jZFNIRGdHNWRWeTBTUklLRlliZUs5NzRwRGRNZWwrYXlYdDdoOGxkUGNXbU9aLzVmRGJ6WDBWaEVEek1vUVBZYStDcGdUbU50SzIyd2lEb2IxOFozTHV2bXA1Y2t0M0lyajl1dTZzbVArY3VQdXR5VzFxcG9rTnNKTkpRaEVGZ3gyTjlQWHNIY1p4S0lUQTFjVTF6dzJjUXh5WDdaQWRnZUR4b1VuT2pSNkl3d0VLamRjZkxOWVVGRmpONGMvSHJ2Z1pMekhBOHNNU3FUOXp1NHhzU2xhV053cGVWWHIrVW55QlZUT2Y5TUFqOFJWaTJIZi9RYk9ONGNBZXJPU21YdnlBMk1JVDRFdUtkZTVseGx3cHVXbWJrVHRkS1VheHRNZ051eDJvdE9MYVJRQVFBVXFCWENaa0VuM1pxUnZNSzBqTTVtalRmWUluT1R1N2x2NDI3Z1JjZDFOcUFLNHErem0zKyt3Q3hoZ2RlVzV0Zk5vQkptUEpUNnJNeUE5dE9hYm1vM2dKbVhsZ0Vmby9ETUxoclk0N2czSnhOTzFyYXZicENjcVNRdTNZeDNMVUdXUlJiOTZhcmNyZkhTTHoybnVxY0hULzdsNjVLdTVFREp3KysxQk1lUHdhaWs4bUROci9yc2Q2dzFxNWdUMDRyYmRrL0lpekEvUVVlOXFGZm95T3ZMR0xvamxzZnQrZXdOc2Z4cm91M1hQbHdyamtlL09lL2ZLNnhNZU4wWGgzMkZybE1BRlB6aXZUMUVVaFY0em9NZ3E3TzlnWGlwTmV0d09DZUVyKytPYjI2bVZqOTNXc2pGWFQrZHcvVExaWmNwRjU0ZWw4eDNVR29MenhkRVZMWGt4WnhYckl4T2djcE9yRkp3WDdyTllDL1cwNTBxNGt0QU01a1JmVHcxRDRzUmhyaTJGcy8yS0hUYUlJVW00VFpoSjZxUk9TRmRaM3h5VGhFVmxzZlV0VUF0ZE0zcnlBNmJKVHkzMWlRVzM3ZXNEQ21mS2ZadXBiamR1R28xZHMxWmhjalQ3TmJMbnQ1ZmpFOU83OGEvOURiTVpyY0xVYWFidlcvMmpJblozcXExOXBnNlltb3cwSnVQRFZkS25Jd09QUGFZc1c0T1FMTktWRjdLejRuazVTR2F1bk9UTnlxTktVYVE3bmJRWVI4bzJHVmt6eXd1TEg4WTh2OGZsTjBLOVBRNC9aMkcxSnN0K242RlhFc1pQeXhrRFpvdTBWOXkzNHFqZjNZOWhSbm82V20rbFFwS3dxWGVDcFNyQ3cxZEVETFVMUjVlMlVPK1k3RFNMaWZ3T1VTeGRVcngyWUxJVmU2RmE5TEpZbWpiQ1RaTlRIengrWjZXaTMveWJHNWp2MSs0dml2aXFPNWYyNmYrT3k1WEx3c3FvL29GSzFQSXlRakU5dnlTT2hkZ2FiZnp1a1VlblhyeFBXcTJzSit0MEhYWUVsU2hWbkNzcEtMRGFOTnNOcEJVMEFjdDYvckJkdVJDS3lzaUJWYlFXSmQvTGxiL2grL2VESnNnSzF6dVpvV2N2NTlSLzRwS3lWWTRaWVhNbDZ5T1NxaXZ0RUE0dXBCREJtS2JUY3JjbTBwT1U4MjV2WUxPZStvSEt1SmlMNkVoRnVtT0xHQ2JXNXcwdy81RExwMDZ6dEFFZnhSYjlNMzh0Ni9lWDF6OVdyUzBSMWtWcVZSM2RKSTJUUkZaZmlNcDh6Z1pNdmNpNmpuTEVUaGpHOVZZUmFGMnZjVEhkODJNdXdJa0VwalBnUG1pMHJYMCtEbWhCQ3ZLcUdiNHJYdVNjNWtrVkcxYWdCWjZqcUk5VG16aG9Gc3ZMc3lzem5xVW5GaFpyRGY5Rk4vRi9nSlV5S3V4L3AzUVdYSkFGb3didVhnRm54Ukk5L3NLcTZRdFZYOGZ3d2FjZXhlV1cvWTU2WENKVlBZVVFPYjFXSVlmTHNiNXhLRmIxMllsWVJaSlZMRHBkQVVROXZ0Tmx0ejdHcTB1UmZoUnZHallhbXdVMnlHRnRlMmdMTEZxbDdyMUJUOUxIaytpQmNqSGFkYzl5bHdXczhHYmdxVjk5LytZZ2Rqb2hKWU5GV2xZWXZ2ckJyWjR1N2hwTkUwR3VLeWV4L2RyRkhJdVhZQlJGNzM5Y2UrZHBGRThXOWp5UUc2djZudTJ3Q2l0ZjZodEhpNEVuT0Z1cXR1YW4xaDh3NThyUXQrMlArL054ZS93bnVhczcvbHlGcGRwZXdub2oyQm1HbTd4QkVSWVpwL3E0S3ZwVEEzVWVoeFlkUjZNZ3lEU2hoZVFGZkxOclcxOTRaUjZ3aml3clRQdklGZFozdkVaSnZCbEJLWmUxbmtiV05HRWQ3WXJVbWRMcW9qM211cWIrZkpHWFFXQjlNV0l2ZVhkVjFIaTFvUStNbllZcytsbHVFejBMV2FiNXpRZS9xMFdlY0hHQjRjRU5RTHhDVU1uL215Tzdndk96Y2xyUTFaNXRsN2ljeGdCbXhtS0lQVkthK2grdzVwajRIVnZ5SlFidmZOR0JRKzFXMEh2UCtxaysyNldTY014aHNsWnoyYjBsTXJpWGEySG1vOTA3Mng1dlBHVVlPd0N4WVNHZzRxOTVFeUdneTJpekxQcUYzbjc5cEJ4dTM2cVN5dEFxUzZ4dDFieVVWbFVGdkdtRXQwZ2xpdHVTQ1d0UFZtOXg0ZncvSGc0S0RiVDI3UlJicVQ3b3pZYzNOeEkrdUZvL0NiK0hEd0dJVVdISzNsVFd0Y1cwUGhIdnlrWkFsQ3JtcEI2Ni9jSVVad3cxbkJQNlA3emNYL3JFVmZFMjd0bkQ4bEYwU1g0NmJPYzEyTWpPc0YrY09wNXRaU1hUTFZqTGtCb3VlRG1PelpWbVFIU1UxRy9WYnJzcDlaR2x3K2JPL2JYeWN1QlhadS96dnp1OFkzMExsUzNCanNjbS9MYzFLYkRhTHJkcVUzZmtoc090UlcvZmpHVHhORDlhem9nWkJ4YjNmdlNwVVFxOW1tVEdpV3o3Z2EvM2dYSllmaFpzQVNtcUx1VDRaYjhOcXEvL3dQeE4weSsvOERBQUQvL3g1N09tTkZIZ0FBIgpydW5jbWQ6CiAgLSBbInNoIiwgIi9ldGMvY2x1c3Rlci1hcGkvazNzL2Jvb3RzdHJhcC5zaCIsICJzZXJ2ZXIiLCAidjEuMzYuMytrM3MxIiwgIi92YXIvbGliL3JhbmNoZXIvazNzIl0K
  kind: Secret
  metadata:
    creationTimestamp: "2026-12-26T03:10:38Z"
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
            k:{"uid":"68813cc1-34f9-4c36-8f48-62492712ece0"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-26T03:10:38Z"
    name: example-ktlqf
    namespace: released
    ownerReferences:
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta3
      blockOwnerDeletion: true
      controller: true
      kind: KThreesConfig
      name: example-ktlqf
      uid: 68813cc1-34f9-4c36-8f48-62492712ece0
    resourceVersion: "501"
    uid: 946e3858-c92e-411a-aa84-4b9d0db39295
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    value: YXBpVmVyc2lvbjogdjEKY2x1c3RlcnM6Ci0gY2x1c3RlcjoKICAgIGNlcnRpZmljYXRlLWF1dGhvcml0eS1kYXRhOiBMUzB0TFMxQ1JVZEpUaUJEUlZKVVNVWkpRMEZVUlMwdExTMHRDazFKU1VKd1ZFTkRRVlYxWjBGM1NVSkJaMGxSWVM5aVdHeFVZMnBFZUZGRlRVTmpiV2h5WkRKTGFrRkxRbWRuY1docmFrOVFVVkZFUVdwQmFFMVNPSGNLU0ZGWlJGWlJVVVJFUWxweVRUTk5kR050T1haa1F6RnFXVlZCZUU1NmF6Uk5hbFV3VG1wTk1VMUNORmhFVkVreVRWUkplVTVxUVhwTlJGVjZUbFp2V0FwRVZFMHlUVlJKZVUxNlFYcE5WRUY2VGxadmQwbDZSV2hOUWpoSFFURlZSVUYzZDFsaGVrNTZURmhPYkdOdVdteGphVEZxV1ZWQmVFNTZhelJOYWxVd0NrNXFUVEZOUm10M1JYZFpTRXR2V2tsNmFqQkRRVkZaU1V0dldrbDZhakJFUVZGalJGRm5RVVUxVVdoWE9WTlFSMDF2Y201WmREVk5WRWt5VFVKemFVWUthbUZXWlM5clRqWTJTVVpWZDBFMkwyNTBaVVpHY3pGNmNWTnpURXM0TW5wemRITlpOR0ZhYjFsaFREUkNMMmRZTjAxUGRUZFlZWE5oV1RjNWNXRk9hZ3BOUjBWM1JHZFpSRlpTTUZCQlVVZ3ZRa0ZSUkVGblIwZE5RVGhIUVRGVlpFVjNSVUl2ZDFGR1RVRk5Ra0ZtT0hkSVVWbEVWbEl3VDBKQ1dVVkdURVp4Q25wTGRURm5MMWhJTlhWS1RGcEhUMUpQV0daS2IyaDJXazFDT0VkQk1WVmtTWGRSV1UxQ1lVRkdRbkZxYjNrMWNVeDVPRVJpUkhGdGJHWlNhVVZXTUVNS2JXTklOVTFCYjBkRFEzRkhVMDAwT1VKQlRVTkJNR2RCVFVWVlEwbFJSRVptSzFsMFZGbFZkRlJXVUcweGRUaHNRVFpGT0hJNFFuTkVkR0p4TVN0SmFncFdNRTFMYVdoMWNITm5TV2RGVjFoTlZFZzFTMlJSSzA5R1ZHcHVlRkkzWmtSdVpWVlVPVzFYZUVSVmRIaHBPRGhaYXpadlJqaG5QUW90TFMwdExVVk9SQ0JEUlZKVVNVWkpRMEZVUlMwdExTMHRDaTB0TFMwdFFrVkhTVTRnUTBWU1ZFbEdTVU5CVkVVdExTMHRMUXBOU1VsQ1oycERRMEZUYVdkQmQwbENRV2RKVVVGMU5IUnNWbmhaTWxZeU1FZHpPRE5IWkdWNWRHcEJTMEpuWjNGb2EycFBVRkZSUkVGcVFXaE5VamgzQ2toUldVUldVVkZFUkVKYWNrMHpUWFJqYlRsMlpFTXhhbGxWUVhoT2VtczBUV3BWTUU1cVRURk5RalJZUkZSSk1rMVVTWGxPYWtGNlRVUlZlazVXYjFnS1JGUk5NazFVU1hsTmVrRjZUVlJCZWs1V2IzZEpWRVZtVFVJd1IwRXhWVVZCZDNkWFlYcE9la3hZU25aaU0xRjBXVEpHUVUxVVl6VlBSRWt4VGtSWmVncE9WRUphVFVKTlIwSjVjVWRUVFRRNVFXZEZSME5EY1VkVFRUUTVRWGRGU0VFd1NVRkNUbXN2YlhoNVRTdFRUbWxGU1hSUlJXdGpMMFF3ZUZoVWREUnpDa0Z2TTBKSVpXTnNWSEI2TWpONlIzVXlSRVV3TlVKd1dsVndPVTluZVdSMVNEWXdSbFZhY25SMFYzbG1OSEYxZHpkRldGcFRMemxCU1c1eGFsRnFRa0VLVFVFMFIwRXhWV1JFZDBWQ0wzZFJSVUYzU1VKb2FrRlFRbWRPVmtoU1RVSkJaamhGUWxSQlJFRlJTQzlOUWpCSFFURlZaRVJuVVZkQ1FsRmhielpOZFFwaGFUaDJRVEozTm5Cd1dEQlphRVprUVhCdVFpdFVRVXRDWjJkeGFHdHFUMUJSVVVSQlowNUpRVVJDUmtGcFFtNVZkSFZYWmtkb1ZDdHlhVTFqVEZSV0NrY3lXRmN2UlRCa2NsVTNhVVZZVVZoTWFWZFROMUY0V0hWQlNXaEJUazFyWTB4RFFrVnFURmsxT1hsQlZ6ZE9jbVV5VUhrMEwxaDJVM0JUVFdSaFRtZ0taWFUwYTNORGVYZ0tMUzB0TFMxRlRrUWdRMFZTVkVsR1NVTkJWRVV0TFMwdExRbz0KICAgIHNlcnZlcjogaHR0cHM6Ly8xMC4yMTMuMjU1LjMzOjY0NDMKICBuYW1lOiBleGFtcGxlCmNvbnRleHRzOgotIGNvbnRleHQ6CiAgICBjbHVzdGVyOiBleGFtcGxlCiAgICB1c2VyOiBleGFtcGxlLWFkbWluCiAgbmFtZTogZXhhbXBsZS1hZG1pbkBleGFtcGxlCmN1cnJlbnQtY29udGV4dDogZXhhbXBsZS1hZG1pbkBleGFtcGxlCmtpbmQ6IENvbmZpZwp1c2VyczoKLSBuYW1lOiBleGFtcGxlLWFkbWluCiAgdXNlcjoKICAgIGNsaWVudC1jZXJ0aWZpY2F0ZS1kYXRhOiBMUzB0TFMxQ1JVZEpUaUJEUlZKVVNVWkpRMEZVUlMwdExTMHRDazFKU1VKdWFrTkRRVlZQWjBGM1NVSkJaMGxSUjFwR1pGcFlMMXBXZFZVNGNqSlRORkZ1YXpKbGVrRkxRbWRuY1docmFrOVFVVkZFUVdwQmFrMVRSWGNLU0hkWlJGWlJVVVJFUW1oeVRUTk5kRmt5ZUhCYVZ6VXdURmRPYUZGRVJUTlBWR2Q1VGxSUk1rMTZWWGRJYUdOT1RXcFplRTFxU1RKTlJFMTNUbFJOTVFwWGFHTk9UV3BqZUUxcVNUSk5SRTE0VFVSTk1WZHFRVEJOVW1OM1JsRlpSRlpSVVV0RmR6VjZaVmhPTUZwWE1EWmlWMFo2WkVkV2VXTjZSVnBOUW1OSENrRXhWVVZCZUUxUllUTldhVnBZU25WYVdGSnNZM2t4YUZwSE1YQmlha0phVFVKTlIwSjVjVWRUVFRRNVFXZEZSME5EY1VkVFRUUTVRWGRGU0VFd1NVRUtRa2RWUWtSMk4yeFJSU3RZZDFoSmRHSlZjamhpZUVGQk5GVnBXQ3RuYzNBNWVtMUVkV0ppUVc5bVJHdzBOMVU0U0Zrd1dWZEJaR2xrTTFWMVpWQkhaUXBtVG5Nd01UWXdZVGxMUlhjMVV6ZEpkamRJZEc1d2VXcFRSRUpIVFVFMFIwRXhWV1JFZDBWQ0wzZFJSVUYzU1VoblJFRlVRbWRPVmtoVFZVVkVSRUZMQ2tKblozSkNaMFZHUWxGalJFRnFRV1pDWjA1V1NGTk5SVWRFUVZkblFsRnNXbU01ZEN0SlQwSkJlWGwxTlRKMGIwZDBXREpOTldSTWVFUkJTMEpuWjNFS2FHdHFUMUJSVVVSQlowNUtRVVJDUjBGcFJVRnNOVUZOVEZWS2RVcFlXa1JMVUc1TmQwaEpTME1yTjBSSVNFTlBZa3MwT0dZMFJHeDBiR2R0UlhWVlF3cEpVVVIzYWl0S1pHSklja0ZPWmtJeVVWWTNRWFJTYkRaQ1QwcHFTa013WjNORmIyUXpXR1UzVGxaQ1Z5dG5QVDBLTFMwdExTMUZUa1FnUTBWU1ZFbEdTVU5CVkVVdExTMHRMUW89CiAgICBjbGllbnQta2V5LWRhdGE6IExTMHRMUzFDUlVkSlRpQkZReUJRVWtsV1FWUkZJRXRGV1MwdExTMHRDazFJWTBOQlVVVkZTVU00ZW5OeVMzTmhhM1JDTWxwUVJpdElTVlp1VjNjNWVIUk9VRUl6TTB4MlRFZ3ZaRnA0TjNSMFdHdHZRVzlIUTBOeFIxTk5ORGtLUVhkRlNHOVZVVVJSWjBGRldsRkZUeTkxVmtGVU5XWkNZMmt4ZEZOMmVIWkZRVVJvVTBwbU5rTjViak5QV1U4MWRITkRhRGhQV0dwMFZIZGthbEpvV1FwQ01rb3paRk0xTkRoYU5UZ3llbFJZY2xKeU1HOVVSR3hNYzJrdmMyVXlaVzVCUFQwS0xTMHRMUzFGVGtRZ1JVTWdVRkpKVmtGVVJTQkxSVmt0TFMwdExRbz0K
  kind: Secret
  metadata:
    creationTimestamp: "2026-12-26T03:10:35Z"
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
            k:{"uid":"3d9561af-55ab-4562-91b4-fbcb42d590e6"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-26T03:10:35Z"
    name: example-kubeconfig
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta3
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 3d9561af-55ab-4562-91b4-fbcb42d590e6
    resourceVersion: "469"
    uid: 4f3b2419-601e-42ad-8506-9f406fe6753d
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJyVENDQVZPZ0F3SUJBZ0lRSjNOMTFHNDMzR21rdnl5T3c0YmVYVEFLQmdncWhrak9QUVFEQWpBaE1SOHcKSFFZRFZRUUREQlpyTTNNdGNtOXZkQzFqWVVBeE56azRNalUwTmpNMU1CNFhEVEkyTVRJeU5qQXpNRFV6TlZvWApEVE0yTVRJeU16QXpNVEF6TlZvd0t6RXBNQ2NHQTFVRUF3d2dhek56TFhKbGNYVmxjM1F0YUdWaFpHVnlMV05oClFERTNPVGd5TlRRMk16VXdXVEFUQmdjcWhrak9QUUlCQmdncWhrak9QUU1CQndOQ0FBU1FwSjlsYjFFbERkVEQKVDd5b2YzcXR3YWhnM1NjZ2pob2xCWk14ME5XdmY0T0p1cU9tOW05cjN2UGc0YzZHRmhpbXVOR0IwbEpRR0gwdQpvWU1IWlBDUm8yTXdZVEFPQmdOVkhROEJBZjhFQkFNQ0FZWXdEd1lEVlIwVEFRSC9CQVV3QXdFQi96QWRCZ05WCkhRNEVGZ1FVc3dhNVNLM2RTR2Z3eHBycVNjb2xWc0tXbnJZd0h3WURWUjBqQkJnd0ZvQVVHcU9qTG1vdkx3TnMKT3FhVjlHSVJYUUtad2Zrd0NnWUlLb1pJemowRUF3SURTQUF3UlFJaEFJdmRYRE9WR2NQeWszMFNkQjJHZ1gwVwo2L2JLWGozaDVkS2lUcm9rdzBWSUFpQVN2d2xNUlFvVlpUZ3dBUHB4NjUyQ3h4TGFibmpvV0pkNmJTcHcvQ1Q0CndBPT0KLS0tLS1FTkQgQ0VSVElGSUNBVEUtLS0tLQotLS0tLUJFR0lOIENFUlRJRklDQVRFLS0tLS0KTUlJQmdqQ0NBU2lnQXdJQkFnSVFBdTR0bFZ4WTJWMjBHczgzR2RleXRqQUtCZ2dxaGtqT1BRUURBakFoTVI4dwpIUVlEVlFRRERCWnJNM010Y205dmRDMWpZVUF4TnprNE1qVTBOak0xTUI0WERUSTJNVEl5TmpBek1EVXpOVm9YCkRUTTJNVEl5TXpBek1UQXpOVm93SVRFZk1CMEdBMVVFQXd3V2F6TnpMWEp2YjNRdFkyRkFNVGM1T0RJMU5EWXoKTlRCWk1CTUdCeXFHU000OUFnRUdDQ3FHU000OUF3RUhBMElBQk5rL214eU0rU05pRUl0UUVrYy9EMHhYVHQ0cwpBbzNCSGVjbFRwejIzekd1MkRFMDVCcFpVcDlPZ3lkdUg2MEZVWnJ0dFd5ZjRxdXc3RVhaUy85QUlucWpRakJBCk1BNEdBMVVkRHdFQi93UUVBd0lCaGpBUEJnTlZIUk1CQWY4RUJUQURBUUgvTUIwR0ExVWREZ1FXQkJRYW82TXUKYWk4dkEydzZwcFgwWWhGZEFwbkIrVEFLQmdncWhrak9QUVFEQWdOSUFEQkZBaUJuVXR1V2ZHaFQrcmlNY0xUVgpHMlhXL0UwZHJVN2lFWFFYTGlXUzdReFh1QUloQU5Na2NMQ0JFakxZNTl5QVc3TnJlMlB5NC9YdlNwU01kYU5oCmV1NGtzQ3l4Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUFkeXo5aURlRXFVNU42MHVIZktPZ3lSN29GY1JRZEMySmNGUnM3UVZxeWNvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFa0tTZlpXOVJKUTNVdzArOHFIOTZyY0dvWU4wbklJNGFKUVdUTWREVnIzK0RpYnFqcHZadgphOTd6NE9IT2hoWVlwcmpSZ2RKU1VCaDlMcUdEQjJUd2tRPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2026-12-26T03:10:35Z"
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
            k:{"uid":"3d9561af-55ab-4562-91b4-fbcb42d590e6"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-26T03:10:35Z"
    name: example-proxy
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta3
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 3d9561af-55ab-4562-91b4-fbcb42d590e6
    resourceVersion: "464"
    uid: e36fe237-6ca6-4f50-87b3-46ee317e6bf6
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJnakNDQVNpZ0F3SUJBZ0lRQXU0dGxWeFkyVjIwR3M4M0dkZXl0akFLQmdncWhrak9QUVFEQWpBaE1SOHcKSFFZRFZRUUREQlpyTTNNdGNtOXZkQzFqWVVBeE56azRNalUwTmpNMU1CNFhEVEkyTVRJeU5qQXpNRFV6TlZvWApEVE0yTVRJeU16QXpNVEF6TlZvd0lURWZNQjBHQTFVRUF3d1dhek56TFhKdmIzUXRZMkZBTVRjNU9ESTFORFl6Ck5UQlpNQk1HQnlxR1NNNDlBZ0VHQ0NxR1NNNDlBd0VIQTBJQUJOay9teHlNK1NOaUVJdFFFa2MvRDB4WFR0NHMKQW8zQkhlY2xUcHoyM3pHdTJERTA1QnBaVXA5T2d5ZHVINjBGVVpydHRXeWY0cXV3N0VYWlMvOUFJbnFqUWpCQQpNQTRHQTFVZER3RUIvd1FFQXdJQmhqQVBCZ05WSFJNQkFmOEVCVEFEQVFIL01CMEdBMVVkRGdRV0JCUWFvNk11CmFpOHZBMnc2cHBYMFloRmRBcG5CK1RBS0JnZ3Foa2pPUFFRREFnTklBREJGQWlCblV0dVdmR2hUK3JpTWNMVFYKRzJYVy9FMGRyVTdpRVhRWExpV1M3UXhYdUFJaEFOTWtjTENCRWpMWTU5eUFXN05yZTJQeTQvWHZTcFNNZGFOaApldTRrc0N5eAotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCg==
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUsrclF6WGRmUmRUMGt0YkVvYXBLT3l3bU1ITlkySWpOaWY3WEhBaGVKb1NvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFMlQrYkhJejVJMklRaTFBU1J6OFBURmRPM2l3Q2pjRWQ1eVZPblBiZk1hN1lNVFRrR2xsUwpuMDZESjI0ZnJRVlJtdTIxYkovaXE3RHNSZGxMLzBBaWVnPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2026-12-26T03:10:35Z"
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
            k:{"uid":"3d9561af-55ab-4562-91b4-fbcb42d590e6"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-26T03:10:35Z"
    name: example-root
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta3
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 3d9561af-55ab-4562-91b4-fbcb42d590e6
    resourceVersion: "459"
    uid: b3a9efdf-edec-46fc-8a93-82e39ea37184
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    tls.crt: LS0tLS1CRUdJTiBQVUJMSUMgS0VZLS0tLS0KTUZrd0V3WUhLb1pJemowQ0FRWUlLb1pJemowREFRY0RRZ0FFcEdGYzRtKzdrL0tuQWNHU1pISGhzeEJHSmhSUgorY3JZZHJTRlZoSGx2Rlp2cmdtVHgzNjlOMnBqaFpGVkFmVmNRVWhxYitaQVFCSVpRNmFHc0NsNkxRPT0KLS0tLS1FTkQgUFVCTElDIEtFWS0tLS0tCg==
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSU1kRDJ3NjloU3o2THRXS3lGNFQvcytjb2lGRG14VEg3RnZ5c1hrZDRiWFRvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFcEdGYzRtKzdrL0tuQWNHU1pISGhzeEJHSmhSUitjcllkclNGVmhIbHZGWnZyZ21UeDM2OQpOMnBqaFpGVkFmVmNRVWhxYitaQVFCSVpRNmFHc0NsNkxRPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2026-12-26T03:10:35Z"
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
            k:{"uid":"3d9561af-55ab-4562-91b4-fbcb42d590e6"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-26T03:10:35Z"
    name: example-sa
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta3
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 3d9561af-55ab-4562-91b4-fbcb42d590e6
    resourceVersion: "465"
    uid: f1b60bf9-2bfb-4424-9704-b2afcfe249ba
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    format: Y2xvdWQtY29uZmln
    value: IyMgdGVtcGxhdGU6IGppbmphCiNjbG91ZC1jb25maWcKd3JpdGVfZmlsZXM6CiAgLSBwYXRoOiAiL2V0Yy9yYW5jaGVyL2szcy9jb25maWcueWFtbCIKICAgIHBlcm1pc3Npb25zOiAiMDYwMCIKICAgIGNvbnRlbnQ6ICJhZ2VudC10b2tlbjogXCJhZTg0NTg2OTcwZDZhMTc4ODNjOTQ0Y2U4NmQzYzE0ZVwiXG5kaXNhYmxlLWNsb3VkLWNvbnRyb2xsZXI6IHRydWVcbmt1YmVsZXQtYXJnOlxuICAtIFwicHJvdmlkZXItaWQ9e3sgKCgoZHMubWV0YV9kYXRhfGRlZmF1bHQoe30pKS5wcm92aWRlcl9pZHxzdHJpbmd8dG9qc29uKVsxOi0xXXx0b2pzb24pWzE6LTFdIH19XCJcbnNlcnZlcjogXCJodHRwczovLzEwLjIxMy4yNTUuMzM6NjQ0M1wiXG50bHMtc2FuOlxuICAtIFwiMTAuMjEzLjI1NS4zM1wiXG50b2tlbjogXCJLMTA5Zjc0YTJmMjAyZGQ3YzM2ZmM3ZDFlOTg4ZDhiNWQ5MWYzNTI5NGQ4MWU2YmNhYmU3ZWZkMTg5YTgwODMwNzgxOjpzZXJ2ZXI6ZjM4MTUyMzE0MDM5ODNlYjg3OTE5NjBmZGM5MzBiMjRcIlxuIgogIC0gcGF0aDogIi9ldGMvc3lzdGVtZC9zeXN0ZW0vazNzLnNlcnZpY2UuZC8xMC1uby1yZWpvaW4uY29uZiIKICAgIGNvbnRlbnQ6IHwKICAgICAgW1NlcnZpY2VdCiAgICAgIEV4ZWNTdGFydFByZT0vYmluL3NoIC1jICchIHRlc3QgLWUgL3Zhci9saWIvcmFuY2hlci9rM3Mvc2VydmVyL2RiL2V0Y2QvdG9tYnN0b25lJwogIC0gcGF0aDogIi9ldGMvY2x1c3Rlci1hcGkvazNzL3ByZUszc0NvbW1hbmRzLzAwMCIKICAgIHBlcm1pc3Npb25zOiAiMDYwMCIKICAgIGNvbnRlbnQ6ICJyZWNvcmQoKSB7IGVjaG8gXCIkMVwiID4vdmFyL2xpYi9zaGFyZWQtc2hlbGw7IH0iCiAgLSBwYXRoOiAiL2V0Yy9jbHVzdGVyLWFwaS9rM3MvcHJlSzNzQ29tbWFuZHMvMDAxIgogICAgcGVybWlzc2lvbnM6ICIwNjAwIgogICAgY29udGVudDogIndvcmQ9c2hhcmVkIgogIC0gcGF0aDogIi9ldGMvY2x1c3Rlci1hcGkvazNzL3ByZUszc0NvbW1hbmRzLzAwMiIKICAgIHBlcm1pc3Npb25zOiAiMDYwMCIKICAgIGNvbnRlbnQ6ICJyZWNvcmQgXCIkd29yZFwiIgogIC0gcGF0aDogIi9ldGMvY2x1c3Rlci1hcGkvazNzL2Jvb3RzdHJhcC5zaCIKICAgIHBlcm1pc3Npb25zOiAiMDYwMCIKICAgIGVuY29kaW5nOiBneitiNjQKICAgIGNvbnRlbnQ6ICJINHNJQUFBQUFBQUMvNVJaYjNQYnRwTitUWDZLRGEzRXNXdUtralg1M1VVZXBlZkVhYzYvcEhiSGRwdWJTM3NhaEZ5SnFFaEFCVUFyU3VMdmZyTUErRWV5bkxSdkVoTUVGOERpMlgyZVhlMDlTajV5a2VnODNJT2YyUUkxTUhnNzBpQmtoaUJuWUhLdW9XUnB6Z1dPNGFPVVJodkZsbjJkZzBaMWkrb3JtNk13OE52cnErdnp5d3M0TzcwNWpjL09yOEk5dU1rUktvMXFYME1xeTVLSlRJT3FCSERock9vY2krSUl0QVNUTXdNcitzZmt1QWI4dEpUS0FCTVpySEpVYUVmRFBaaExLSmcyK3NSOXdEV3M4ald3b2dEQlN0Umc1MnJEbElFVk43bmQ3YlFmMnYrVUxIRFNHN3FIVzFTYVN6SHBIYnZuakJrMjZZMzhBMWVUM3BmQjQrVHd6ZzFvRklZTExDYUpxa1NTRnBVMnFHSzI1RW5qamxoWGFZcGE5MU5aTGdzMDZMNWtjOGJGSkxsbEtpbjR4eVF0WkpVbE9sVjhhWFN5UkJYVHJHUXgwbkZqcVY1UzNmSVVKNHVSRGo5QTFHdU9FTUhFK3gzK2dLOWZZWHQyYkcvREd6SE00RVJWUW5BeGQwTkdjZFNUNGNBOUZiemtadUluMjExTksxVk1jbU9XZXB3a2N6VDl4VWozdWV4TzJaeXZxOUlQcEd3NjR3Vk9RbzBHNGpqY2MvZWI1cGd1SU9PYWZTeHdjdjFxT0hnK2hEMS9yd1MwVk5MVnpaUXM3WVdiSEdHcDVDZU8rZ2lZdHM5NmlTbms3cUVNUDhBamlMRjJTc1pWZ3VLV0t5bEtGQ1p5YnVrLzlOcDY4OHY1eGZYTjZidDMwN2VqNituMTIvTmZwbWVYN3kvZVhaNmVqZU83Q0I1TndLZ0tPdzcyYmd2MzRCUXl1UktGWkpuRG9EWVcxdHJ3b29DVnJJck1RaFJtVWdIZW91cUhqMnJ3UTN3TGhwY29Ld012a2d4dkUxRVZSYk9HdTR5b252RjhNSWhDNzJxMmZub0FYOElBMDF4Q3RBR1hNZlFPby9ET3o1d3hYcmlwSFFEUUlHYjFFRnREOU5QcCtidlhaL1pUZVBIa09BendFemN3SkRONzhENW5obllPU0FlejdyZFhEY2hVc1Q0Q1ZzZTAvWWlMdEtneXpJNG9HaG5RV3BWQ0gzTW9zcTNkVkhyUyt6RU1VcVlSZXUwZWdZc3c4RUE5Z1BzYlJaRmhWbS9BaHJZejFyRlJhWHNXT0RrSkEzZmlBL3YzNFFFb05KVVM5Z2sxUzhPZ2lhajZ3MWdnRE54OU42NGc3MEo5REhqOVArYzM1QjA3SUZjQ2ZqbTkrVys0ZkgveCtncCt2ang3UFFia0prZmxVaVk2RUppVmhKS3Q0U01DbGt1ejltNlJLK0hjOGdIaXp4RDFqajFvMDV3TXg3RWJpbnJEcUFFSG5RZ2lNa3d4QnIwaHBFenNHN0k4NTdjb3dFam9IVWVOeVZGanNwU1pNem42bXlaemRtc1RMcFRFQUwxUjVHRGg4dGx5U2M2d1ozOTFlWEh6K3VKbTdQSTJ0MUJSQ0t4UXlMSTFMQkNYR3JqUklGY0NsWTF0c3RpSFYxSVlZZ3dDVEViM0trV0tSOWFNeFoxQ2kyN3ZMTGRrNHkvcytNdmY2eUFNeWtYR0ZjUkxpdTBoSmU0SW5qeUJsQmszKzhVTGUvSW5UMENWYm1UVENVS2FuSXM1T1lBODZuWmxKSFNjNDcxZ00zak1CVGV3VXR5Z0M1Q1NxWVZqTllSbHdWSkxuRnhRYmtnUmlGeGNzbkJ6TFpWQ0psSFg3ajZoeU9HRlFXWGhrdVpNek5INmpnTEZPOEltMHFtaVVGRG9IVUpaeHAyRGRza0ZKR2pTUkRHUjVxaUlWNUpVaWhtZjk5ZXNMRG9wTVVvTzM0NzBLMC9LeWVFSlpESU1na2N3VjdpRStDK3U0ZFg1OU9mejYrdnppemZUZjU5Zi9QdDArdHZwVlZLYm9PWElpV0VRQkIwL3RpOXR0bWFDbUZ5aEpxNEZTWGU3MHltdHdOand5aGg2VDJtQndHMktjUW43TzNmMTRUVCtYeFovSHNUUHAzOGM3bS90RVhKa0djUUNobVRySUFxRFRBcHNNbVl0VEI3d1o0ZEZlc09vY2RTSERnRzVkVnkwU1JJS0ZZYmVLOTc0cERkTWVsK2F5WHQ3aDhsZFBjV21PWi81ZkRielgwVmhFRHpNb1FQWWErQ3BnVG1OdEsyMndpRG9iMThaM0x1dm1wNWNrdDNJcmo5dXU2c21QK2N1UHV0eVcxcXBva05zSk5KUWhFRmd4Mk45UFhzSGNaeEtJVEExY1UxencyY1F4eVg3WkFkZ2VEeG9Vbk9qUjZJd3dFS2pkY2ZMTllVRkZqTjRjL0hydmdaTHpIQThzTVNxVDl6dTR4c1NsYVdOd3BlVlhyK1VueUJWVE9mOU1BajhSVmkySGYvUWJPTjRjQWVyT1NtWHZ5QTJNSVQ0RXVLZGU1bHhsd3B1V21ia1R0ZEtVYXh0TWdOdXgyb3RPTGFSUUFRQVVxQlhDWmtFbjNacVJ2TUswak01bWpUZllJbk9UdTdsdjQyN2dSY2QxTnFBSzRxK3ptMysrd0N4aGdkZVc1dGZOb0JKbVBKVDZyTXlBOXRPYWJtbzNnSm1YbGdFZm8vRE1MaHJZNDdnM0p4Tk8xcmF2YnBDY3FTUXUzWXgzTFVHV1JSYjk2YXJjcmZIU0x6Mm51cWNIVC83bDY1S3U1RURKdysrMUJNZVB3YWlrOG1ETnIvcnNkNncxcTVnVDA0cmJkay9JaXpBL1FVZTlxRmZveU92TEdMb2psc2Z0K2V3TnNmeHJvdTNYUGx3cmprZS9PZS9mSzZ4TWVOMFhoMzJGcmxNQUZQeml2VDFFVWhWNHpvTWdxN085Z1hpcE5ldHdPQ2VFcisrT2IyNm1WajkzV3NqRlhUK2R3L1RMWlpjcEY1NGVsOHgzVUdvTHp4ZEVWTFhreFp4WHJJeE9nY3BPckZKd1g3ck5ZQy9XMDUwcTRrdEFNNWtSZlR3MUQ0c1JocmkyRnMvMktIVGFJSVVtNFRaaEo2cVJPU0ZkWjN4eVRoRVZsc2ZVdFVBdGRNM3J5QTZiSlR5MzFpUVczN2VzRENtZktmWnVwYmpkdUdvMWRzMVpoY2pUN05iTG50NWZqRTlPNzhhLzlEYk1acmNMVWFhYnZXLzJqSW5aM3FxMTlwZzZZbW93MEp1UERWZEtuSXdPUFBhWXNXNE9RTE5LVkY3S3o0bms1U0dhdW5PVE55cU5LVWFRN25iUVlSOG8yR1Zrenl3dUxIOFk4djhmbE4wSzlQUTQvWjJHMUpzdCtuNkZYRXNaUHl4a0Rab3UwVjl5MzRxamYzWTloUm5vNldtK2xRcEt3cVhlQ3BTckN3MWRFRExVTFI1ZTJVTytZN0RTTGlmd09VU3hkVXJ4MllMSVZlNkZhOUxKWW1qYkNUWk5USHp4K1o2V2kzL3liRzVqdjErNHZpdmlxTzVmMjZmK095NVhMd3Nxby9vRksxUEl5UWpFOXZ5U09oZGdhYmZ6dWtVZW5YcnhQV3Eyc0ordDBIWFlFbFNoVm5Dc3BLTERhTk5zTnBCVTBBY3Q2L3JCZHVSQ0t5c2lCVmJRV0pkL0xsYi9oKy9lREpzZ0sxenVab1djdjU5Ui80cEt5Vlk0WllYTWw2eU9TcWl2dEVBNHVwQkRCbUtiVGNyY20wcE9VODI1dllMT2Urb0hLdUppTDZFaEZ1bU9MR0NiVzV3MHcvNURMcDA2enRBRWZ4UmI5TTM4dDYvZVgxejlXclMwUjFrVnFWUjNkSkkyVFJGWmZpTXA4emdaTXZjaTZqbkxFVGhqRzlWWVJhRjJ2Y1RIZDgyTXV3SWtFcGpQZ1BtaTByWDArRG1oQkN2S3FHYjRyWHVTYzVra1ZHMWFnQlo2anFJOVRtemhvRnN2THN5c3pucVVuRmhackRmOUZOL0YvZ0pVeUt1eC9wM1FXWEpBRm93YnVYZ0ZueFJJOS9zS3E2UXRWWDhmd3dhY2V4ZVdXL1k1NlhDSlZQWVVRT2IxV0lZZkxzYjV4S0ZiMTJZbFlSWkpWTERwZEFVUTl2dE5sdHo3R3EwdVJmaFJ2R2pZYW13VTJ5R0Z0ZTJnTExGcWw3cjFCVDlMSGsraUJjakhhZGM5eWx3V3M4R2JncVY5OS8rWWdkam9oSllORldsWVl2dnJCclo0dTdocE5FMEd1S3lleC9kckZISXVYWUJSRjczOWNlK2RwRkU4VzlqeVFHNnY2bnUyd0NpdGY2aHRIaTRFbk9GdXF0dWFuMWg4dzU4clF0KzJQKy9OeGUvd251YXM3L2x5RnBkcGV3bm9qMkJtR203eEJFUllacC9xNEt2cFRBM1VlaHhZZFI2TWd5RFNoaGVRRmZMTnJXMTk0WlI2d2ppd3JUUHZJRmRaM3ZFWkp2QmxCS1plMW5rYldOR0VkN1lyVW1kTHFvajNtdXFiK2ZKR1hRV0I5TVdJdmVYZFYxSGkxb1ErTW5ZWXMrbGx1RXowTFdhYjV6UWUvcTBXZWNIR0I0Y0VOUUx4Q1VNbi9teU83Z3ZPemNsclExWjV0bDdpY3hnQm14bUtJUFZLYStoK3c1cGo0SFZ2eUpRYnZmTkdCUSsxVzBIdlArcWsrMjZXU2NNeGhzbFp6MmIwbE1yaVhhMkhtbzkwNzJ4NXZQR1VZT3dDeFlTR2c0cTk1RXlHZ3kyaXpMUHFGM243OXBCeHUzNnFTeXRBcVM2eHQxYnlVVmxVRnZHbUV0MGdsaXR1U0NXdFBWbTl4NGZ3L0hnNEtEYlQyN1JSYnFUN296WWMzTnhJK3VGby9DYitIRHdHSVVXSEszbFRXdGNXMFBoSHZ5a1pBbENybXBCNjYvY0lVWnd3MW5CUDZQN3pjWC9yRVZmRTI3dG5EOGxGMFNYNDZiT2MxMk1qT3NGK2NPcDV0WlNYVExWakxrQm91ZURtT3paVm1RSFNVMUcvVmJyc3A5WkdsdytiTy9iWHljdUJYWnUvenZ6dThZMzBMbFMzQmpzY20vTGMxS2JEYUxyZHFVM2ZraHNPdFJXL2ZqR1R4TkQ5YXpvZ1pCeGIzZnZTcFVRcTltbVRHaVd6N2dhLzNnWEpZZmhac0FTbXFMdVQ0WmI4TnFxLy93UHhOMHkrLzhEQUFELy94NTdPbU5GSGdBQSIKcnVuY21kOgogIC0gWyJzaCIsICIvZXRjL2NsdXN0ZXItYXBpL2szcy9ib290c3RyYXAuc2giLCAic2VydmVyIiwgInYxLjM2LjMrazNzMSIsICIvdmFyL2xpYi9yYW5jaGVyL2szcyJdCg==
  kind: Secret
  metadata:
    creationTimestamp: "2026-12-26T03:11:34Z"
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
            k:{"uid":"995ff6d6-74b3-45d6-a838-9452580db3e0"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-26T03:11:34Z"
    name: example-sfgf7
    namespace: released
    ownerReferences:
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta3
      blockOwnerDeletion: true
      controller: true
      kind: KThreesConfig
      name: example-sfgf7
      uid: 995ff6d6-74b3-45d6-a838-9452580db3e0
    resourceVersion: "780"
    uid: b461b42f-2446-4919-839f-68d1354644bf
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    agent-token: YWU4NDU4Njk3MGQ2YTE3ODgzYzk0NGNlODZkM2MxNGU=
    value: ZjM4MTUyMzE0MDM5ODNlYjg3OTE5NjBmZGM5MzBiMjQ=
  kind: Secret
  metadata:
    creationTimestamp: "2026-12-26T03:10:35Z"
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
          f:labels:
            .: {}
            f:cluster.x-k8s.io/cluster-name: {}
            f:clusterctl.cluster.x-k8s.io/move: {}
            f:controlplane.cluster.x-k8s.io/k3s-managed: {}
          f:ownerReferences:
            .: {}
            k:{"uid":"3d9561af-55ab-4562-91b4-fbcb42d590e6"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-26T03:10:35Z"
    name: example-token
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta3
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 3d9561af-55ab-4562-91b4-fbcb42d590e6
    resourceVersion: "467"
    uid: 5755a613-cc83-47bf-b6b0-d8c0b06ca82b
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    format: Y2xvdWQtY29uZmln
    value: IyMgdGVtcGxhdGU6IGppbmphCiNjbG91ZC1jb25maWcKd3JpdGVfZmlsZXM6CiAgLSBwYXRoOiAiL2V0Yy9yYW5jaGVyL2szcy9jb25maWcueWFtbCIKICAgIHBlcm1pc3Npb25zOiAiMDYwMCIKICAgIGNvbnRlbnQ6ICJrdWJlbGV0LWFyZzpcbiAgLSBcInByb3ZpZGVyLWlkPXt7ICgoKGRzLm1ldGFfZGF0YXxkZWZhdWx0KHt9KSkucHJvdmlkZXJfaWR8c3RyaW5nfHRvanNvbilbMTotMV18dG9qc29uKVsxOi0xXSB9fVwiXG5ub2RlLXRhaW50OlxuICAtIFwibm9kZS5jbHVzdGVyLngtazhzLmlvL3VuaW5pdGlhbGl6ZWQ6Tm9TY2hlZHVsZVwiXG5zZXJ2ZXI6IFwiaHR0cHM6Ly8xMC4yMTMuMjU1LjMzOjY0NDNcIlxudG9rZW46IFwiSzEwOWY3NGEyZjIwMmRkN2MzNmZjN2QxZTk4OGQ4YjVkOTFmMzUyOTRkODFlNmJjYWJlN2VmZDE4OWE4MDgzMDc4MTo6bm9kZTphZTg0NTg2OTcwZDZhMTc4ODNjOTQ0Y2U4NmQzYzE0ZVwiXG4iCiAgLSBwYXRoOiAiL2V0Yy9jbHVzdGVyLWFwaS9rM3MvcHJlSzNzQ29tbWFuZHMvMDAwIgogICAgcGVybWlzc2lvbnM6ICIwNjAwIgogICAgY29udGVudDogInJlY29yZCgpIHsgZWNobyBcIiQxXCIgPi92YXIvbGliL3NoYXJlZC1zaGVsbDsgfSIKICAtIHBhdGg6ICIvZXRjL2NsdXN0ZXItYXBpL2szcy9wcmVLM3NDb21tYW5kcy8wMDEiCiAgICBwZXJtaXNzaW9uczogIjA2MDAiCiAgICBjb250ZW50OiAid29yZD1zaGFyZWQiCiAgLSBwYXRoOiAiL2V0Yy9jbHVzdGVyLWFwaS9rM3MvcHJlSzNzQ29tbWFuZHMvMDAyIgogICAgcGVybWlzc2lvbnM6ICIwNjAwIgogICAgY29udGVudDogInJlY29yZCBcIiR3b3JkXCIiCiAgLSBwYXRoOiAiL2V0Yy9jbHVzdGVyLWFwaS9rM3MvYm9vdHN0cmFwLnNoIgogICAgcGVybWlzc2lvbnM6ICIwNjAwIgogICAgZW5jb2Rpbmc6IGd6K2I2NAogICAgY29udGVudDogIkg0c0lBQUFBQUFBQy81UlpiM1BidHBOK1RYNktEYTNFc1d1S2tqWDUzVVVlcGVmRWFjNi9wSGJIZHB1YlMzc2FoRnlKcUVoQUJVQXJTdUx2ZnJNQStFZXluTFJ2RWhNRUY4RGkyWDJlWGUwOVNqNXlrZWc4M0lPZjJRSTFNSGc3MGlCa2hpQm5ZSEt1b1dScHpnV080YU9VUmh2RmxuMmRnMFoxaStvcm02TXc4TnZycSt2enl3czRPNzA1amMvT3I4STl1TWtSS28xcVgwTXF5NUtKVElPcUJIRGhyT29jaStJSXRBU1RNd01yK3Nma3VBYjh0SlRLQUJNWnJISlVhRWZEUFpoTEtKZzIrc1I5d0RXczhqV3dvZ0RCU3RSZzUyckRsSUVWTjduZDdiUWYyditVTEhEU0c3cUhXMVNhU3pIcEhidm5qQmsyNlkzOEExZVQzcGZCNCtUd3pnMW9GSVlMTENhSnFrU1NGcFUycUdLMjVFbmpqbGhYYVlwYTkxTlpMZ3MwNkw1a2M4YkZKTGxsS2luNHh5UXRaSlVsT2xWOGFYU3lSQlhUckdReDBuRmpxVjVTM2ZJVUo0dVJEajlBMUd1T0VNSEUreDMrZ0s5ZllYdDJiRy9ER3pITTRFUlZRbkF4ZDBOR2NkU1Q0Y0E5RmJ6a1p1SW4yMTFOSzFWTWNtT1dlcHdrY3pUOXhVajN1ZXhPMlp5dnE5SVBwR3c2NHdWT1FvMEc0ampjYy9lYjVwZ3VJT09hZlN4d2N2MXFPSGcraEQxL3J3UzBWTkxWelpRczdZV2JIR0dwNUNlTytnaVl0czk2aVNuazdxRU1QOEFqaUxGMlNzWlZndUtXS3lsS0ZDWnlidWsvOU5wNjg4djV4ZlhONmJ0MzA3ZWo2K24xMi9OZnBtZVg3eS9lWFo2ZWplTzdDQjVOd0tnS093NzJiZ3YzNEJReXVSS0ZaSm5Eb0RZVzF0cndvb0NWcklyTVFoUm1VZ0hlb3VxSGoycndRM3dMaHBjb0t3TXZrZ3h2RTFFVlJiT0d1NHlvbnZGOE1JaEM3MnEyZm5vQVg4SUEwMXhDdEFHWE1mUU9vL0RPejV3eFhyaXBIUURRSUdiMUVGdEQ5TlBwK2J2WFovWlRlUEhrT0F6d0V6Y3dKRE43OEQ1bmhuWU9TQWV6N3JkWERjaFVzVDRDVnNlMC9ZaUx0S2d5ekk0b0doblFXcFZDSDNNb3NxM2RWSHJTK3pFTVVxWVJldTBlZ1lzdzhFQTlnUHNiUlpGaFZtL0Focll6MXJGUmFYc1dPRGtKQTNmaUEvdjM0UUVvTkpVUzlnazFTOE9naWFqNncxZ2dETng5TjY0ZzcwSjlESGo5UCtjMzVCMDdJRmNDZmptOStXKzRmSC94K2dwK3ZqeDdQUWJrSmtmbFVpWTZFSmlWaEpLdDRTTUNsa3V6OW02UksrSGM4Z0hpenhEMWpqMW8wNXdNeDdFYmluckRxQUVIblFnaU1rd3hCcjBocEV6c0c3STg1N2Nvd0Vqb0hVZU55VkZqc3BTWk16bjZteVp6ZG1zVExwVEVBTDFSNUdEaDh0bHlTYzZ3WjM5MWVYSHordUptN1BJMnQxQlJDS3hReUxJMUxCQ1hHcmpSSUZjQ2xZMXRzdGlIVjFJWVlnd0NURWIzS2tXS1I5YU14WjFDaTI3dkxMZGs0eS9zK012ZjZ5QU15a1hHRmNSTGl1MGhKZTRJbmp5QmxCazMrOFVMZS9JblQwQ1ZibVRUQ1VLYW5JczVPWUE4Nm5abEpIU2M0NzFnTTNqTUJUZXdVdHlnQzVDU3FZVmpOWVJsd1ZKTG5GeFFia2dSaUZ4Y3NuQnpMWlZDSmxIWDdqNmh5T0dGUVdYaGt1Wk16Tkg2amdMRk84SW0wcW1pVUZEb0hVSlp4cDJEZHNrRkpHalNSREdSNXFpSVY1SlVpaG1mOTllc0xEb3BNVW9PMzQ3MEswL0t5ZUVKWkRJTWdrY3dWN2lFK0MrdTRkWDU5T2Z6Nit2eml6ZlRmNTlmL1B0MCt0dnBWVktib09YSWlXRVFCQjAvdGk5dHRtYUNtRnloSnE0RlNYZTcweW10d05qd3loaDZUMm1Cd0cyS2NRbjdPM2YxNFRUK1h4Wi9Ic1RQcDM4YzdtL3RFWEprR2NRQ2htVHJJQXFEVEFwc01tWXRUQjd3WjRkRmVzT29jZFNIRGdHNWRWeTBTUklLRlliZUs5NzRwRGRNZWwrYXlYdDdoOGxkUGNXbU9aLzVmRGJ6WDBWaEVEek1vUVBZYStDcGdUbU50SzIyd2lEb2IxOFozTHV2bXA1Y2t0M0lyajl1dTZzbVArY3VQdXR5VzFxcG9rTnNKTkpRaEVGZ3gyTjlQWHNIY1p4S0lUQTFjVTF6dzJjUXh5WDdaQWRnZUR4b1VuT2pSNkl3d0VLamRjZkxOWVVGRmpONGMvSHJ2Z1pMekhBOHNNU3FUOXp1NHhzU2xhV053cGVWWHIrVW55QlZUT2Y5TUFqOFJWaTJIZi9RYk9ONGNBZXJPU21YdnlBMk1JVDRFdUtkZTVseGx3cHVXbWJrVHRkS1VheHRNZ051eDJvdE9MYVJRQVFBVXFCWENaa0VuM1pxUnZNSzBqTTVtalRmWUluT1R1N2x2NDI3Z1JjZDFOcUFLNHErem0zKyt3Q3hoZ2RlVzV0Zk5vQkptUEpUNnJNeUE5dE9hYm1vM2dKbVhsZ0Vmby9ETUxoclk0N2czSnhOTzFyYXZicENjcVNRdTNZeDNMVUdXUlJiOTZhcmNyZkhTTHoybnVxY0hULzdsNjVLdTVFREp3KysxQk1lUHdhaWs4bUROci9yc2Q2dzFxNWdUMDRyYmRrL0lpekEvUVVlOXFGZm95T3ZMR0xvamxzZnQrZXdOc2Z4cm91M1hQbHdyamtlL09lL2ZLNnhNZU4wWGgzMkZybE1BRlB6aXZUMUVVaFY0em9NZ3E3TzlnWGlwTmV0d09DZUVyKytPYjI2bVZqOTNXc2pGWFQrZHcvVExaWmNwRjU0ZWw4eDNVR29MenhkRVZMWGt4WnhYckl4T2djcE9yRkp3WDdyTllDL1cwNTBxNGt0QU01a1JmVHcxRDRzUmhyaTJGcy8yS0hUYUlJVW00VFpoSjZxUk9TRmRaM3h5VGhFVmxzZlV0VUF0ZE0zcnlBNmJKVHkzMWlRVzM3ZXNEQ21mS2ZadXBiamR1R28xZHMxWmhjalQ3TmJMbnQ1ZmpFOU83OGEvOURiTVpyY0xVYWFidlcvMmpJblozcXExOXBnNlltb3cwSnVQRFZkS25Jd09QUGFZc1c0T1FMTktWRjdLejRuazVTR2F1bk9UTnlxTktVYVE3bmJRWVI4bzJHVmt6eXd1TEg4WTh2OGZsTjBLOVBRNC9aMkcxSnN0K242RlhFc1pQeXhrRFpvdTBWOXkzNHFqZjNZOWhSbm82V20rbFFwS3dxWGVDcFNyQ3cxZEVETFVMUjVlMlVPK1k3RFNMaWZ3T1VTeGRVcngyWUxJVmU2RmE5TEpZbWpiQ1RaTlRIengrWjZXaTMveWJHNWp2MSs0dml2aXFPNWYyNmYrT3k1WEx3c3FvL29GSzFQSXlRakU5dnlTT2hkZ2FiZnp1a1VlblhyeFBXcTJzSit0MEhYWUVsU2hWbkNzcEtMRGFOTnNOcEJVMEFjdDYvckJkdVJDS3lzaUJWYlFXSmQvTGxiL2grL2VESnNnSzF6dVpvV2N2NTlSLzRwS3lWWTRaWVhNbDZ5T1NxaXZ0RUE0dXBCREJtS2JUY3JjbTBwT1U4MjV2WUxPZStvSEt1SmlMNkVoRnVtT0xHQ2JXNXcwdy81RExwMDZ6dEFFZnhSYjlNMzh0Ni9lWDF6OVdyUzBSMWtWcVZSM2RKSTJUUkZaZmlNcDh6Z1pNdmNpNmpuTEVUaGpHOVZZUmFGMnZjVEhkODJNdXdJa0VwalBnUG1pMHJYMCtEbWhCQ3ZLcUdiNHJYdVNjNWtrVkcxYWdCWjZqcUk5VG16aG9Gc3ZMc3lzem5xVW5GaFpyRGY5Rk4vRi9nSlV5S3V4L3AzUVdYSkFGb3didVhnRm54Ukk5L3NLcTZRdFZYOGZ3d2FjZXhlV1cvWTU2WENKVlBZVVFPYjFXSVlmTHNiNXhLRmIxMllsWVJaSlZMRHBkQVVROXZ0Tmx0ejdHcTB1UmZoUnZHallhbXdVMnlHRnRlMmdMTEZxbDdyMUJUOUxIaytpQmNqSGFkYzl5bHdXczhHYmdxVjk5LytZZ2Rqb2hKWU5GV2xZWXZ2ckJyWjR1N2hwTkUwR3VLeWV4L2RyRkhJdVhZQlJGNzM5Y2UrZHBGRThXOWp5UUc2djZudTJ3Q2l0ZjZodEhpNEVuT0Z1cXR1YW4xaDh3NThyUXQrMlArL054ZS93bnVhczcvbHlGcGRwZXdub2oyQm1HbTd4QkVSWVpwL3E0S3ZwVEEzVWVoeFlkUjZNZ3lEU2hoZVFGZkxOclcxOTRaUjZ3aml3clRQdklGZFozdkVaSnZCbEJLWmUxbmtiV05HRWQ3WXJVbWRMcW9qM211cWIrZkpHWFFXQjlNV0l2ZVhkVjFIaTFvUStNbllZcytsbHVFejBMV2FiNXpRZS9xMFdlY0hHQjRjRU5RTHhDVU1uL215Tzdndk96Y2xyUTFaNXRsN2ljeGdCbXhtS0lQVkthK2grdzVwajRIVnZ5SlFidmZOR0JRKzFXMEh2UCtxaysyNldTY014aHNsWnoyYjBsTXJpWGEySG1vOTA3Mng1dlBHVVlPd0N4WVNHZzRxOTVFeUdneTJpekxQcUYzbjc5cEJ4dTM2cVN5dEFxUzZ4dDFieVVWbFVGdkdtRXQwZ2xpdHVTQ1d0UFZtOXg0ZncvSGc0S0RiVDI3UlJicVQ3b3pZYzNOeEkrdUZvL0NiK0hEd0dJVVdISzNsVFd0Y1cwUGhIdnlrWkFsQ3JtcEI2Ni9jSVVad3cxbkJQNlA3emNYL3JFVmZFMjd0bkQ4bEYwU1g0NmJPYzEyTWpPc0YrY09wNXRaU1hUTFZqTGtCb3VlRG1PelpWbVFIU1UxRy9WYnJzcDlaR2x3K2JPL2JYeWN1QlhadS96dnp1OFkzMExsUzNCanNjbS9MYzFLYkRhTHJkcVUzZmtoc090UlcvZmpHVHhORDlhem9nWkJ4YjNmdlNwVVFxOW1tVEdpV3o3Z2EvM2dYSllmaFpzQVNtcUx1VDRaYjhOcXEvL3dQeE4weSsvOERBQUQvL3g1N09tTkZIZ0FBIgpydW5jbWQ6CiAgLSBbInNoIiwgIi9ldGMvY2x1c3Rlci1hcGkvazNzL2Jvb3RzdHJhcC5zaCIsICJhZ2VudCIsICJ2MS4zNi4zK2szczEiLCAiL3Zhci9saWIvcmFuY2hlci9rM3MiXQo=
  kind: Secret
  metadata:
    creationTimestamp: "2026-12-26T03:10:54Z"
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
            k:{"uid":"164d105b-6231-498e-ae8d-2edcd6428ca8"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-26T03:10:54Z"
    name: example-workers-cr8n9-9t7pg
    namespace: released
    ownerReferences:
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta3
      blockOwnerDeletion: true
      controller: true
      kind: KThreesConfig
      name: example-workers-cr8n9-9t7pg
      uid: 164d105b-6231-498e-ae8d-2edcd6428ca8
    resourceVersion: "605"
    uid: 7e929bb3-6c51-4f54-81ce-13b5970f5b60
  type: cluster.x-k8s.io/secret
kind: List
metadata:
  resourceVersion: ""
