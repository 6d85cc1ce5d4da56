apiVersion: v1
items:
- apiVersion: cluster.x-k8s.io/v1beta2
  kind: Cluster
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"cluster.x-k8s.io/v1beta2","kind":"Cluster","metadata":{"annotations":{},"name":"example","namespace":"released"},"spec":{"clusterNetwork":{"services":{"cidrBlocks":["10.96.0.0/12"]}},"controlPlaneRef":{"apiGroup":"controlplane.cluster.x-k8s.io","kind":"KThreesControlPlane","name":"example"},"infrastructureRef":{"apiGroup":"infrastructure.cluster.x-k8s.io","kind":"SandboxCluster","name":"example"}}}
    creationTimestamp: "2027-01-02T09:12:06Z"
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
      time: "2027-01-02T09:12:06Z"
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
      time: "2027-01-02T09:12:10Z"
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
      time: "2027-01-02T09:13:52Z"
    name: example
    namespace: released
    resourceVersion: "846"
    uid: ad195f32-13e7-4f94-b51c-feaeb42a91ac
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
    - lastTransitionTime: "2027-01-02T09:12:44Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: Available
    - lastTransitionTime: "2027-01-02T09:12:41Z"
      message: ""
      observedGeneration: 2
      reason: ProbeSucceeded
      status: "True"
      type: RemoteConnectionProbe
    - lastTransitionTime: "2027-01-02T09:12:09Z"
      message: ""
      observedGeneration: 2
      reason: EndpointOpen
      status: "True"
      type: InfrastructureReady
    - lastTransitionTime: "2027-01-02T09:12:31Z"
      message: ""
      observedGeneration: 2
      reason: Initialized
      status: "True"
      type: ControlPlaneInitialized
    - lastTransitionTime: "2027-01-02T09:12:31Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: ControlPlaneAvailable
    - lastTransitionTime: "2027-01-02T09:12:44Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: WorkersAvailable
    - lastTransitionTime: "2027-01-02T09:12:09Z"
      message: ""
      observedGeneration: 2
      reason: NotRollingOut
      status: "False"
      type: RollingOut
    - lastTransitionTime: "2027-01-02T09:12:09Z"
      message: ""
      observedGeneration: 2
      reason: NotRemediating
      status: "False"
      type: Remediating
    - lastTransitionTime: "2027-01-02T09:12:09Z"
      message: ""
      observedGeneration: 2
      reason: NotScalingDown
      status: "False"
      type: ScalingDown
    - lastTransitionTime: "2027-01-02T09:13:17Z"
      message: ""
      observedGeneration: 2
      reason: NotScalingUp
      status: "False"
      type: ScalingUp
    - lastTransitionTime: "2027-01-02T09:13:52Z"
      message: ""
      observedGeneration: 2
      reason: Ready
      status: "True"
      type: ControlPlaneMachinesReady
    - lastTransitionTime: "2027-01-02T09:12:42Z"
      message: ""
      observedGeneration: 2
      reason: Ready
      status: "True"
      type: WorkerMachinesReady
    - lastTransitionTime: "2027-01-02T09:12:09Z"
      message: ""
      observedGeneration: 2
      reason: UpToDate
      status: "True"
      type: ControlPlaneMachinesUpToDate
    - lastTransitionTime: "2027-01-02T09:12:09Z"
      message: ""
      observedGeneration: 2
      reason: UpToDate
      status: "True"
      type: WorkerMachinesUpToDate
    - lastTransitionTime: "2027-01-02T09:12:07Z"
      message: ""
      observedGeneration: 2
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-02T09:12:09Z"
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
        - lastTransitionTime: "2027-01-02T09:12:31Z"
          status: "True"
          type: Ready
        - lastTransitionTime: "2027-01-02T09:12:31Z"
          status: "True"
          type: ControlPlaneInitialized
        - lastTransitionTime: "2027-01-02T09:12:31Z"
          status: "True"
          type: ControlPlaneReady
        - lastTransitionTime: "2027-01-02T09:12:09Z"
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
    creationTimestamp: "2027-01-02T09:12:07Z"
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
      time: "2027-01-02T09:12:07Z"
    - apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            .: {}
            f:cluster.x-k8s.io/cluster-name: {}
          f:ownerReferences:
            .: {}
            k:{"uid":"ad195f32-13e7-4f94-b51c-feaeb42a91ac"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2027-01-02T09:12:09Z"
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
      time: "2027-01-02T09:12:09Z"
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
      time: "2027-01-02T09:12:09Z"
    name: example
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      name: example
      uid: ad195f32-13e7-4f94-b51c-feaeb42a91ac
    resourceVersion: "471"
    uid: 2e31c24c-0075-4924-9caa-7f0190a72244
  spec:
    controlPlaneEndpoint:
      host: 10.213.250.33
      port: 6443
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T09:12:09Z"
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
    creationTimestamp: "2027-01-02T09:12:07Z"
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
      time: "2027-01-02T09:12:07Z"
    - apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:ownerReferences:
            .: {}
            k:{"uid":"ad195f32-13e7-4f94-b51c-feaeb42a91ac"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2027-01-02T09:12:09Z"
    name: example
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      name: example
      uid: ad195f32-13e7-4f94-b51c-feaeb42a91ac
    resourceVersion: "474"
    uid: a2bfc3f9-f2d3-4199-8ca0-3fcef9a53d33
  spec:
    template: {}
- apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
  kind: KThreesConfigTemplate
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"bootstrap.cluster.x-k8s.io/v1beta4","kind":"KThreesConfigTemplate","metadata":{"annotations":{},"name":"example-workers","namespace":"released"},"spec":{"template":{"spec":{"agentConfig":{"providerID":"{{ ds.meta_data.provider_id }}"}}}}}
    creationTimestamp: "2027-01-02T09:12:07Z"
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
      time: "2027-01-02T09:12:07Z"
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:ownerReferences:
            .: {}
            k:{"uid":"ad195f32-13e7-4f94-b51c-feaeb42a91ac"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2027-01-02T09:12:09Z"
    name: example-workers
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      name: example
      uid: ad195f32-13e7-4f94-b51c-feaeb42a91ac
    resourceVersion: "477"
    uid: 03869ec3-12c1-4131-a7c7-06881b032e7c
  spec:
    template:
      spec:
        agentConfig:
          providerID: '{{ ds.meta_data.provider_id }}'
- apiVersion: controlplane.cluster.x-k8s.io/v1beta4
  kind: KThreesControlPlane
  metadata:
    annotations:
      controlplane.cluster.x-k8s.io/k3s-initialized: '{"time":"2027-01-02T09:12:12Z","firstTime":"2027-01-02T09:12:06Z","machine":"example-mbcrh","served":true,"clusterUID":"929498f2-7b2f-4e82-9a25-5c16abb865f3","network":{"serviceCidr":["10.96.0.0/12"]},"certificates":{"ca":"fff9ba09e8326f822c28b941b0eae12eb695886c4b1449a7570b3fdadb25fd2f","ca-hash":"d9d0f137c44853e2ac935e224f2c20698793a3563e030a8f3a60864a73ef9548","cca":"1b14c79f822b2fca987533421842c83f827bf3bf0c344f6287dfb39941d4c91d","etcd":"abb867987bd5dfd962893f2a82363e8ab07ea1ed263ea8fdfe07770ef32ffa27","etcd-peer":"0868561ca2073b7be0b7827fabb4e9ebd8ead4bf930a1d4e627cf3a52bc9df2c","proxy":"a262345419519943f255b3b80e7c110e735d170dac4d93153bfa2a0654a47c22","root":"9819c79ddfc4e7c9b28e368e5943b9084e6500bf5af5f73b47616b5b568cfe09","sa":"486730d6321b154d03d681dc8960d14cabdfa28c3a37962afc855b3a1af774da"}}'
      controlplane.cluster.x-k8s.io/k3s-records-revision: "1798881151"
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"controlplane.cluster.x-k8s.io/v1beta4","kind":"KThreesControlPlane","metadata":{"annotations":{},"name":"example","namespace":"released"},"spec":{"kthreesConfigSpec":{"agentConfig":{"providerID":"{{ ds.meta_data.provider_id }}"},"serverConfig":{"disableCloudController":true}},"machineTemplate":{"spec":{"infrastructureRef":{"apiGroup":"infrastructure.cluster.x-k8s.io","kind":"SandboxMachineTemplate","name":"example"}}},"replicas":3,"version":"v1.36.3+k3s1"}}
    creationTimestamp: "2027-01-02T09:12:07Z"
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
      time: "2027-01-02T09:12:07Z"
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            .: {}
            f:cluster.x-k8s.io/cluster-name: {}
          f:ownerReferences:
            .: {}
            k:{"uid":"ad195f32-13e7-4f94-b51c-feaeb42a91ac"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2027-01-02T09:12:09Z"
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
      time: "2027-01-02T09:12:31Z"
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
      time: "2027-01-02T09:13:52Z"
    name: example
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      name: example
      uid: ad195f32-13e7-4f94-b51c-feaeb42a91ac
    resourceVersion: "844"
    uid: 0cce0888-38ca-41a6-b615-25e02f3afc02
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
    - lastTransitionTime: "2027-01-02T09:12:31Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Available
    - lastTransitionTime: "2027-01-02T09:12:12Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: CertificatesAvailable
    - lastTransitionTime: "2027-01-02T09:12:31Z"
      message: ""
      observedGeneration: 1
      reason: Initialized
      status: "True"
      type: Initialized
    - lastTransitionTime: "2027-01-02T09:13:39Z"
      message: ""
      observedGeneration: 1
      reason: Healthy
      status: "True"
      type: EtcdClusterHealthy
    - lastTransitionTime: "2027-01-02T09:12:12Z"
      message: ""
      observedGeneration: 1
      reason: NotRollingOut
      status: "False"
      type: RollingOut
    - lastTransitionTime: "2027-01-02T09:12:12Z"
      message: ""
      observedGeneration: 1
      reason: NotRemediating
      status: "False"
      type: Remediating
    - lastTransitionTime: "2027-01-02T09:12:12Z"
      message: ""
      observedGeneration: 1
      reason: NotScalingDown
      status: "False"
      type: ScalingDown
    - lastTransitionTime: "2027-01-02T09:13:17Z"
      message: ""
      observedGeneration: 1
      reason: NotScalingUp
      status: "False"
      type: ScalingUp
    - lastTransitionTime: "2027-01-02T09:13:52Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: MachinesReady
    - lastTransitionTime: "2027-01-02T09:12:12Z"
      message: ""
      observedGeneration: 1
      reason: UpToDate
      status: "True"
      type: MachinesUpToDate
    - lastTransitionTime: "2027-01-02T09:12:12Z"
      message: ""
      observedGeneration: 1
      reason: Isolated
      status: "True"
      type: CertificatesIsolated
    - lastTransitionTime: "2027-01-02T09:12:31Z"
      message: Waiting for the first snapshot of the schedule "0 */12 * * *"
      observedGeneration: 1
      reason: SnapshotPending
      status: "True"
      type: SnapshotsUpToDate
    - lastTransitionTime: "2027-01-02T09:12:12Z"
      message: ""
      observedGeneration: 1
      reason: Valid
      status: "True"
      type: SpecValid
    - lastTransitionTime: "2027-01-02T09:12:12Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: TokenAvailable
    - lastTransitionTime: "2027-01-02T09:12:10Z"
      message: ""
      observedGeneration: 1
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-02T09:12:12Z"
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
      createdAt: "2027-01-02T09:12:06Z"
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
    creationTimestamp: "2027-01-02T09:12:07Z"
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
      time: "2027-01-02T09:12:07Z"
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
            k:{"uid":"ad195f32-13e7-4f94-b51c-feaeb42a91ac"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2027-01-02T09:12:09Z"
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
      time: "2027-01-02T09:12:43Z"
    name: example-workers
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      name: example
      uid: ad195f32-13e7-4f94-b51c-feaeb42a91ac
    resourceVersion: "674"
    uid: f3c448c0-f65b-4b63-90b5-83b076bbe1fb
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
    - lastTransitionTime: "2027-01-02T09:12:43Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Available
    - lastTransitionTime: "2027-01-02T09:12:09Z"
      message: ""
      observedGeneration: 1
      reason: NotRollingOut
      status: "False"
      type: RollingOut
    - lastTransitionTime: "2027-01-02T09:12:09Z"
      message: ""
      observedGeneration: 1
      reason: NotRemediating
      status: "False"
      type: Remediating
    - lastTransitionTime: "2027-01-02T09:12:09Z"
      message: ""
      observedGeneration: 1
      reason: NotScalingDown
      status: "False"
      type: ScalingDown
    - lastTransitionTime: "2027-01-02T09:12:29Z"
      message: ""
      observedGeneration: 1
      reason: NotScalingUp
      status: "False"
      type: ScalingUp
    - lastTransitionTime: "2027-01-02T09:12:42Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: MachinesReady
    - lastTransitionTime: "2027-01-02T09:12:09Z"
      message: ""
      observedGeneration: 1
      reason: UpToDate
      status: "True"
      type: MachinesUpToDate
    - lastTransitionTime: "2027-01-02T09:12:08Z"
      message: ""
      observedGeneration: 1
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-02T09:12:09Z"
      message: ""
      observedGeneration: 1
      reason: NotDeleting
      status: "False"
      type: Deleting
    deprecated:
      v1beta1:
        availableReplicas: 1
        conditions:
        - lastTransitionTime: "2027-01-02T09:12:42Z"
          status: "True"
          type: Ready
        - lastTransitionTime: "2027-01-02T09:12:42Z"
          status: "True"
          type: Available
        - lastTransitionTime: "2027-01-02T09:12:42Z"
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
    creationTimestamp: "2027-01-02T09:12:09Z"
    finalizers:
    - cluster.x-k8s.io/machineset
    generation: 1
    labels:
      cluster.x-k8s.io/cluster-name: example
      cluster.x-k8s.io/deployment-name: example-workers
      machine-template-hash: 3871607623-qhf55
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
            k:{"uid":"f3c448c0-f65b-4b63-90b5-83b076bbe1fb"}: {}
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
      time: "2027-01-02T09:12:09Z"
    - apiVersion: cluster.x-k8s.io/v1beta2
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:finalizers:
            .: {}
            v:"cluster.x-k8s.io/machineset": {}
      manager: cluster-api-core
      operation: Update
      time: "2027-01-02T09:12:09Z"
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
      time: "2027-01-02T09:12:42Z"
    name: example-workers-qhf55
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      blockOwnerDeletion: true
      controller: true
      kind: MachineDeployment
      name: example-workers
      uid: f3c448c0-f65b-4b63-90b5-83b076bbe1fb
    resourceVersion: "662"
    uid: d99bf9d0-156b-4b3d-b653-828e1bc83302
  spec:
    clusterName: example
    replicas: 1
    selector:
      matchLabels:
        cluster.x-k8s.io/cluster-name: example
        cluster.x-k8s.io/deployment-name: example-workers
        machine-template-hash: 3871607623-qhf55
    template:
      metadata:
        labels:
          cluster.x-k8s.io/cluster-name: example
          cluster.x-k8s.io/deployment-name: example-workers
          machine-template-hash: 3871607623-qhf55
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
    - lastTransitionTime: "2027-01-02T09:12:11Z"
      message: ""
      observedGeneration: 1
      reason: NotRemediating
      status: "False"
      type: Remediating
    - lastTransitionTime: "2027-01-02T09:12:11Z"
      message: ""
      observedGeneration: 1
      reason: NotScalingDown
      status: "False"
      type: ScalingDown
    - lastTransitionTime: "2027-01-02T09:12:28Z"
      message: ""
      observedGeneration: 1
      reason: NotScalingUp
      status: "False"
      type: ScalingUp
    - lastTransitionTime: "2027-01-02T09:12:42Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: MachinesReady
    - lastTransitionTime: "2027-01-02T09:12:11Z"
      message: ""
      observedGeneration: 1
      reason: UpToDate
      status: "True"
      type: MachinesUpToDate
    - lastTransitionTime: "2027-01-02T09:12:10Z"
      message: ""
      observedGeneration: 1
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-02T09:12:11Z"
      message: ""
      observedGeneration: 1
      reason: NotDeleting
      status: "False"
      type: Deleting
    deprecated:
      v1beta1:
        availableReplicas: 1
        conditions:
        - lastTransitionTime: "2027-01-02T09:12:42Z"
          status: "True"
          type: Ready
        - lastTransitionTime: "2027-01-02T09:12:28Z"
          status: "True"
          type: MachinesCreated
        - lastTransitionTime: "2027-01-02T09:12:32Z"
          status: "True"
          type: MachinesReady
        - lastTransitionTime: "2027-01-02T09:12:42Z"
          status: "True"
          type: Resized
        fullyLabeledReplicas: 1
        readyReplicas: 1
    observedGeneration: 1
    readyReplicas: 1
    replicas: 1
    selector: cluster.x-k8s.io/cluster-name=example,cluster.x-k8s.io/deployment-name=example-workers,machine-template-hash=3871607623-qhf55
    upToDateReplicas: 1
    versions:
    - replicas: 1
      version: v1.36.3+k3s1
- apiVersion: cluster.x-k8s.io/v1beta2
  kind: Machine
  metadata:
    annotations:
      controlplane.cluster.x-k8s.io/k3s-etcd-member: example-d5n5x-f84f7788
      pre-terminate.delete.hook.machine.cluster.x-k8s.io/k3s-etcd: ""
    creationTimestamp: "2027-01-02T09:12:42Z"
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
            k:{"uid":"0cce0888-38ca-41a6-b615-25e02f3afc02"}: {}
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
      time: "2027-01-02T09:13:00Z"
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
      time: "2027-01-02T09:12:46Z"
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
      time: "2027-01-02T09:13:16Z"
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
      time: "2027-01-02T09:13:16Z"
    name: example-d5n5x
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 0cce0888-38ca-41a6-b615-25e02f3afc02
    resourceVersion: "762"
    uid: 0e085647-92a6-4dae-b900-c3d83661782c
  spec:
    bootstrap:
      configRef:
        apiGroup: bootstrap.cluster.x-k8s.io
        kind: KThreesConfig
        name: example-d5n5x
      dataSecretName: example-d5n5x
    clusterName: example
    deletion:
      nodeDeletionTimeoutSeconds: 10
    infrastructureRef:
      apiGroup: infrastructure.cluster.x-k8s.io
      kind: SandboxMachine
      name: example-d5n5x
    providerID: sandbox:///released/example-d5n5x
    readinessGates:
    - conditionType: EtcdMemberHealthy
    version: v1.36.3+k3s1
  status:
    addresses:
    - address: 10.213.0.4
      type: InternalIP
    - address: example-d5n5x
      type: Hostname
    certificatesExpiryDate: "2028-01-02T09:12:44Z"
    conditions:
    - lastTransitionTime: "2027-01-02T09:13:16Z"
      message: ""
      observedGeneration: 3
      reason: Available
      status: "True"
      type: Available
    - lastTransitionTime: "2027-01-02T09:13:16Z"
      message: ""
      observedGeneration: 3
      reason: Ready
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T09:12:43Z"
      message: ""
      observedGeneration: 3
      reason: UpToDate
      status: "True"
      type: UpToDate
    - lastTransitionTime: "2027-01-02T09:12:44Z"
      message: ""
      observedGeneration: 3
      reason: InfoReported
      status: "True"
      type: BootstrapConfigReady
    - lastTransitionTime: "2027-01-02T09:12:45Z"
      message: ""
      observedGeneration: 3
      reason: MachineOn
      status: "True"
      type: InfrastructureReady
    - lastTransitionTime: "2027-01-02T09:13:14Z"
      message: ""
      observedGeneration: 3
      reason: NodeHealthy
      status: "True"
      type: NodeHealthy
    - lastTransitionTime: "2027-01-02T09:13:13Z"
      message: ""
      observedGeneration: 3
      reason: NodeReady
      status: "True"
      type: NodeReady
    - lastTransitionTime: "2027-01-02T09:13:16Z"
      message: ""
      observedGeneration: 3
      reason: Healthy
      status: "True"
      type: EtcdMemberHealthy
    - lastTransitionTime: "2027-01-02T09:12:44Z"
      message: ""
      observedGeneration: 3
      reason: NotUpdating
      status: "False"
      type: Updating
    - lastTransitionTime: "2027-01-02T09:12:43Z"
      message: ""
      observedGeneration: 3
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-02T09:12:44Z"
      message: ""
      observedGeneration: 3
      reason: NotDeleting
      status: "False"
      type: Deleting
    deprecated:
      v1beta1:
        conditions:
        - lastTransitionTime: "2027-01-02T09:12:45Z"
          status: "True"
          type: Ready
        - lastTransitionTime: "2027-01-02T09:12:46Z"
          status: "True"
          type: BootstrapReady
        - lastTransitionTime: "2027-01-02T09:12:46Z"
          reason: MachineOn
          status: "True"
          type: InfrastructureReady
        - lastTransitionTime: "2027-01-02T09:13:15Z"
          status: "True"
          type: NodeHealthy
    initialization:
      bootstrapDataSecretCreated: true
      infrastructureProvisioned: true
    lastUpdated: "2027-01-02T09:13:14Z"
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
    nodeRef:
      name: example-d5n5x
    observedGeneration: 3
    phase: Running
- apiVersion: cluster.x-k8s.io/v1beta2
  kind: Machine
  metadata:
    annotations:
      controlplane.cluster.x-k8s.io/k3s-etcd-member: example-mbcrh-676b4463
      pre-terminate.delete.hook.machine.cluster.x-k8s.io/k3s-etcd: ""
    creationTimestamp: "2027-01-02T09:12:12Z"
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
            k:{"uid":"0cce0888-38ca-41a6-b615-25e02f3afc02"}: {}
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
      time: "2027-01-02T09:12:31Z"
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
      time: "2027-01-02T09:12:16Z"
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
      time: "2027-01-02T09:12:31Z"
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
      time: "2027-01-02T09:12:41Z"
    name: example-mbcrh
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 0cce0888-38ca-41a6-b615-25e02f3afc02
    resourceVersion: "657"
    uid: 212ad7f6-b306-4061-961b-1da88ea888da
  spec:
    bootstrap:
      configRef:
        apiGroup: bootstrap.cluster.x-k8s.io
        kind: KThreesConfig
        name: example-mbcrh
      dataSecretName: example-mbcrh
    clusterName: example
    deletion:
      nodeDeletionTimeoutSeconds: 10
    infrastructureRef:
      apiGroup: infrastructure.cluster.x-k8s.io
      kind: SandboxMachine
      name: example-mbcrh
    providerID: sandbox:///released/example-mbcrh
    readinessGates:
    - conditionType: EtcdMemberHealthy
    version: v1.36.3+k3s1
  status:
    addresses:
    - address: 10.213.0.2
      type: InternalIP
    - address: example-mbcrh
      type: Hostname
    certificatesExpiryDate: "2028-01-02T09:12:14Z"
    conditions:
    - lastTransitionTime: "2027-01-02T09:12:41Z"
      message: ""
      observedGeneration: 3
      reason: Available
      status: "True"
      type: Available
    - lastTransitionTime: "2027-01-02T09:12:41Z"
      message: ""
      observedGeneration: 3
      reason: Ready
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T09:12:13Z"
      message: ""
      observedGeneration: 3
      reason: UpToDate
      status: "True"
      type: UpToDate
    - lastTransitionTime: "2027-01-02T09:12:14Z"
      message: ""
      observedGeneration: 3
      reason: InfoReported
      status: "True"
      type: BootstrapConfigReady
    - lastTransitionTime: "2027-01-02T09:12:15Z"
      message: ""
      observedGeneration: 3
      reason: MachineOn
      status: "True"
      type: InfrastructureReady
    - lastTransitionTime: "2027-01-02T09:12:41Z"
      message: ""
      observedGeneration: 3
      reason: NodeHealthy
      status: "True"
      type: NodeHealthy
    - lastTransitionTime: "2027-01-02T09:12:29Z"
      message: ""
      observedGeneration: 3
      reason: NodeReady
      status: "True"
      type: NodeReady
    - lastTransitionTime: "2027-01-02T09:12:31Z"
      message: ""
      observedGeneration: 3
      reason: Healthy
      status: "True"
      type: EtcdMemberHealthy
    - lastTransitionTime: "2027-01-02T09:12:14Z"
      message: ""
      observedGeneration: 3
      reason: NotUpdating
      status: "False"
      type: Updating
    - lastTransitionTime: "2027-01-02T09:12:13Z"
      message: ""
      observedGeneration: 3
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-02T09:12:14Z"
      message: ""
      observedGeneration: 3
      reason: NotDeleting
      status: "False"
      type: Deleting
    deprecated:
      v1beta1:
        conditions:
        - lastTransitionTime: "2027-01-02T09:12:15Z"
          status: "True"
          type: Ready
        - lastTransitionTime: "2027-01-02T09:12:16Z"
          status: "True"
          type: BootstrapReady
        - lastTransitionTime: "2027-01-02T09:12:16Z"
          reason: MachineOn
          status: "True"
          type: InfrastructureReady
        - lastTransitionTime: "2027-01-02T09:12:41Z"
          status: "True"
          type: NodeHealthy
    initialization:
      bootstrapDataSecretCreated: true
      infrastructureProvisioned: true
    lastUpdated: "2027-01-02T09:12:41Z"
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
    nodeRef:
      name: example-mbcrh
    observedGeneration: 3
    phase: Running
- apiVersion: cluster.x-k8s.io/v1beta2
  kind: Machine
  metadata:
    annotations:
      controlplane.cluster.x-k8s.io/k3s-etcd-member: example-vwk98-4144145c
      pre-terminate.delete.hook.machine.cluster.x-k8s.io/k3s-etcd: ""
    creationTimestamp: "2027-01-02T09:13:16Z"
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
            k:{"uid":"0cce0888-38ca-41a6-b615-25e02f3afc02"}: {}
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
      time: "2027-01-02T09:13:35Z"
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
      time: "2027-01-02T09:13:20Z"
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
      time: "2027-01-02T09:13:51Z"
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
      time: "2027-01-02T09:13:52Z"
    name: example-vwk98
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 0cce0888-38ca-41a6-b615-25e02f3afc02
    resourceVersion: "843"
    uid: 607e5470-fdd2-4d04-9cf5-03c78da52ac8
  spec:
    bootstrap:
      configRef:
        apiGroup: bootstrap.cluster.x-k8s.io
        kind: KThreesConfig
        name: example-vwk98
      dataSecretName: example-vwk98
    clusterName: example
    deletion:
      nodeDeletionTimeoutSeconds: 10
    infrastructureRef:
      apiGroup: infrastructure.cluster.x-k8s.io
      kind: SandboxMachine
      name: example-vwk98
    providerID: sandbox:///released/example-vwk98
    readinessGates:
    - conditionType: EtcdMemberHealthy
    version: v1.36.3+k3s1
  status:
    addresses:
    - address: 10.213.0.5
      type: InternalIP
    - address: example-vwk98
      type: Hostname
    certificatesExpiryDate: "2028-01-02T09:13:18Z"
    conditions:
    - lastTransitionTime: "2027-01-02T09:13:52Z"
      message: ""
      observedGeneration: 3
      reason: Available
      status: "True"
      type: Available
    - lastTransitionTime: "2027-01-02T09:13:52Z"
      message: ""
      observedGeneration: 3
      reason: Ready
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T09:13:17Z"
      message: ""
      observedGeneration: 3
      reason: UpToDate
      status: "True"
      type: UpToDate
    - lastTransitionTime: "2027-01-02T09:13:18Z"
      message: ""
      observedGeneration: 3
      reason: InfoReported
      status: "True"
      type: BootstrapConfigReady
    - lastTransitionTime: "2027-01-02T09:13:19Z"
      message: ""
      observedGeneration: 3
      reason: MachineOn
      status: "True"
      type: InfrastructureReady
    - lastTransitionTime: "2027-01-02T09:13:49Z"
      message: ""
      observedGeneration: 3
      reason: NodeHealthy
      status: "True"
      type: NodeHealthy
    - lastTransitionTime: "2027-01-02T09:13:49Z"
      message: ""
      observedGeneration: 3
      reason: NodeReady
      status: "True"
      type: NodeReady
    - lastTransitionTime: "2027-01-02T09:13:51Z"
      message: ""
      observedGeneration: 3
      reason: Healthy
      status: "True"
      type: EtcdMemberHealthy
    - lastTransitionTime: "2027-01-02T09:13:18Z"
      message: ""
      observedGeneration: 3
      reason: NotUpdating
      status: "False"
      type: Updating
    - lastTransitionTime: "2027-01-02T09:13:17Z"
      message: ""
      observedGeneration: 3
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-02T09:13:18Z"
      message: ""
      observedGeneration: 3
      reason: NotDeleting
      status: "False"
      type: Deleting
    deprecated:
      v1beta1:
        conditions:
        - lastTransitionTime: "2027-01-02T09:13:19Z"
          status: "True"
          type: Ready
        - lastTransitionTime: "2027-01-02T09:13:20Z"
          status: "True"
          type: BootstrapReady
        - lastTransitionTime: "2027-01-02T09:13:20Z"
          reason: MachineOn
          status: "True"
          type: InfrastructureReady
        - lastTransitionTime: "2027-01-02T09:13:50Z"
          status: "True"
          type: NodeHealthy
    initialization:
      bootstrapDataSecretCreated: true
      infrastructureProvisioned: true
    lastUpdated: "2027-01-02T09:13:49Z"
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
    nodeRef:
      name: example-vwk98
    observedGeneration: 3
    phase: Running
- apiVersion: cluster.x-k8s.io/v1beta2
  kind: Machine
  metadata:
    creationTimestamp: "2027-01-02T09:12:27Z"
    finalizers:
    - machine.cluster.x-k8s.io
    generation: 3
    labels:
      cluster.x-k8s.io/cluster-name: example
      cluster.x-k8s.io/deployment-name: example-workers
      cluster.x-k8s.io/set-name: example-workers-qhf55
      machine-template-hash: 3871607623-qhf55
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
            k:{"uid":"d99bf9d0-156b-4b3d-b653-828e1bc83302"}: {}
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
      time: "2027-01-02T09:12:27Z"
    - apiVersion: cluster.x-k8s.io/v1beta2
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:bootstrap:
            f:dataSecretName: {}
          f:providerID: {}
      manager: cluster-api-core
      operation: Update
      time: "2027-01-02T09:12:33Z"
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
      time: "2027-01-02T09:12:41Z"
    name: example-workers-qhf55-l54lp
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      blockOwnerDeletion: true
      controller: true
      kind: MachineSet
      name: example-workers-qhf55
      uid: d99bf9d0-156b-4b3d-b653-828e1bc83302
    resourceVersion: "656"
    uid: 322fbc8e-c454-4cbf-b21d-359433707ee0
  spec:
    bootstrap:
      configRef:
        apiGroup: bootstrap.cluster.x-k8s.io
        kind: KThreesConfig
        name: example-workers-qhf55-l54lp
      dataSecretName: example-workers-qhf55-l54lp
    clusterName: example
    deletion:
      nodeDeletionTimeoutSeconds: 10
    infrastructureRef:
      apiGroup: infrastructure.cluster.x-k8s.io
      kind: SandboxMachine
      name: example-workers-qhf55-l54lp
    providerID: sandbox:///released/example-workers-qhf55-l54lp
    version: v1.36.3+k3s1
  status:
    addresses:
    - address: 10.213.0.3
      type: InternalIP
    - address: example-workers-qhf55-l54lp
      type: Hostname
    conditions:
    - lastTransitionTime: "2027-01-02T09:12:41Z"
      message: ""
      observedGeneration: 3
      reason: Available
      status: "True"
      type: Available
    - lastTransitionTime: "2027-01-02T09:12:41Z"
      message: ""
      observedGeneration: 3
      reason: Ready
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T09:12:28Z"
      message: ""
      observedGeneration: 3
      reason: UpToDate
      status: "True"
      type: UpToDate
    - lastTransitionTime: "2027-01-02T09:12:32Z"
      message: ""
      observedGeneration: 3
      reason: InfoReported
      status: "True"
      type: BootstrapConfigReady
    - lastTransitionTime: "2027-01-02T09:12:32Z"
      message: ""
      observedGeneration: 3
      reason: MachineOn
      status: "True"
      type: InfrastructureReady
    - lastTransitionTime: "2027-01-02T09:12:41Z"
      message: ""
      observedGeneration: 3
      reason: NodeHealthy
      status: "True"
      type: NodeHealthy
    - lastTransitionTime: "2027-01-02T09:12:36Z"
      message: ""
      observedGeneration: 3
      reason: NodeReady
      status: "True"
      type: NodeReady
    - lastTransitionTime: "2027-01-02T09:12:28Z"
      message: ""
      observedGeneration: 3
      reason: NotUpdating
      status: "False"
      type: Updating
    - lastTransitionTime: "2027-01-02T09:12:27Z"
      message: ""
      observedGeneration: 3
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-02T09:12:28Z"
      message: ""
      observedGeneration: 3
      reason: NotDeleting
      status: "False"
      type: Deleting
    deprecated:
      v1beta1:
        conditions:
        - lastTransitionTime: "2027-01-02T09:12:32Z"
          status: "True"
          type: Ready
        - lastTransitionTime: "2027-01-02T09:12:33Z"
          status: "True"
          type: BootstrapReady
        - lastTransitionTime: "2027-01-02T09:12:33Z"
          reason: MachineOn
          status: "True"
          type: InfrastructureReady
        - lastTransitionTime: "2027-01-02T09:12:41Z"
          status: "True"
          type: NodeHealthy
    initialization:
      bootstrapDataSecretCreated: true
      infrastructureProvisioned: true
    lastUpdated: "2027-01-02T09:12:41Z"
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
    nodeRef:
      name: example-workers-qhf55-l54lp
    observedGeneration: 3
    phase: Running
- apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
  kind: SandboxMachine
  metadata:
    annotations:
      cluster.x-k8s.io/cloned-from-groupkind: SandboxMachineTemplate.infrastructure.cluster.x-k8s.io
      cluster.x-k8s.io/cloned-from-name: example
    creationTimestamp: "2027-01-02T09:12:42Z"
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
      time: "2027-01-02T09:12:42Z"
    - apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:ownerReferences:
            k:{"uid":"0e085647-92a6-4dae-b900-c3d83661782c"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2027-01-02T09:12:44Z"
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
      time: "2027-01-02T09:12:45Z"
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
      time: "2027-01-02T09:13:10Z"
    name: example-d5n5x
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      blockOwnerDeletion: true
      controller: true
      kind: Machine
      name: example-d5n5x
      uid: 0e085647-92a6-4dae-b900-c3d83661782c
    resourceVersion: "739"
    uid: 3610f878-bb04-43ee-8769-5f41e52ab73b
  spec:
    providerID: sandbox:///released/example-d5n5x
  status:
    addresses:
    - address: 10.213.0.4
      type: InternalIP
    - address: example-d5n5x
      type: Hostname
    conditions:
    - lastTransitionTime: "2027-01-02T09:12:45Z"
      message: ""
      observedGeneration: 2
      reason: MachineOn
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T09:13:10Z"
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
    creationTimestamp: "2027-01-02T09:12:12Z"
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
      time: "2027-01-02T09:12:12Z"
    - apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:ownerReferences:
            k:{"uid":"212ad7f6-b306-4061-961b-1da88ea888da"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2027-01-02T09:12:14Z"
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
      time: "2027-01-02T09:12:15Z"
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
      time: "2027-01-02T09:12:28Z"
    name: example-mbcrh
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      blockOwnerDeletion: true
      controller: true
      kind: Machine
      name: example-mbcrh
      uid: 212ad7f6-b306-4061-961b-1da88ea888da
    resourceVersion: "593"
    uid: 1f34f6ec-4812-4dee-85b6-55098ab73d32
  spec:
    providerID: sandbox:///released/example-mbcrh
  status:
    addresses:
    - address: 10.213.0.2
      type: InternalIP
    - address: example-mbcrh
      type: Hostname
    conditions:
    - lastTransitionTime: "2027-01-02T09:12:15Z"
      message: ""
      observedGeneration: 2
      reason: MachineOn
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T09:12:28Z"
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
    creationTimestamp: "2027-01-02T09:13:16Z"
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
      time: "2027-01-02T09:13:16Z"
    - apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:ownerReferences:
            k:{"uid":"607e5470-fdd2-4d04-9cf5-03c78da52ac8"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2027-01-02T09:13:18Z"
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
      time: "2027-01-02T09:13:19Z"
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
      time: "2027-01-02T09:13:45Z"
    name: example-vwk98
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      blockOwnerDeletion: true
      controller: true
      kind: Machine
      name: example-vwk98
      uid: 607e5470-fdd2-4d04-9cf5-03c78da52ac8
    resourceVersion: "827"
    uid: 81aca5ae-8c81-4cc5-9f66-6cd6e95085e1
  spec:
    providerID: sandbox:///released/example-vwk98
  status:
    addresses:
    - address: 10.213.0.5
      type: InternalIP
    - address: example-vwk98
      type: Hostname
    conditions:
    - lastTransitionTime: "2027-01-02T09:13:19Z"
      message: ""
      observedGeneration: 2
      reason: MachineOn
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T09:13:45Z"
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
    creationTimestamp: "2027-01-02T09:12:27Z"
    finalizers:
    - sandboxmachine.infrastructure.cluster.x-k8s.io
    generation: 2
    labels:
      cluster.x-k8s.io/cluster-name: example
      cluster.x-k8s.io/deployment-name: example-workers
      cluster.x-k8s.io/set-name: example-workers-qhf55
      machine-template-hash: 3871607623-qhf55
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
            k:{"uid":"322fbc8e-c454-4cbf-b21d-359433707ee0"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2027-01-02T09:12:28Z"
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
      time: "2027-01-02T09:12:32Z"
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
      time: "2027-01-02T09:12:39Z"
    name: example-workers-qhf55-l54lp
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      blockOwnerDeletion: true
      controller: true
      kind: Machine
      name: example-workers-qhf55-l54lp
      uid: 322fbc8e-c454-4cbf-b21d-359433707ee0
    resourceVersion: "648"
    uid: d80485f3-8dfe-4235-ab0a-1fb562fa6cad
  spec:
    providerID: sandbox:///released/example-workers-qhf55-l54lp
  status:
    addresses:
    - address: 10.213.0.3
      type: InternalIP
    - address: example-workers-qhf55-l54lp
      type: Hostname
    conditions:
    - lastTransitionTime: "2027-01-02T09:12:32Z"
      message: ""
      observedGeneration: 2
      reason: MachineOn
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T09:12:39Z"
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
      bootstrap.cluster.x-k8s.io/k3s-renews-certificates: "true"
      machine.cluster.x-k8s.io/certificates-expiry: "2028-01-02T09:12:44Z"
    creationTimestamp: "2027-01-02T09:12:42Z"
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
      time: "2027-01-02T09:12:42Z"
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:bootstrap.cluster.x-k8s.io/k3s-renews-certificates: {}
            f:machine.cluster.x-k8s.io/certificates-expiry: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-02T09:12:44Z"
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
      time: "2027-01-02T09:12:44Z"
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:ownerReferences:
            k:{"uid":"0e085647-92a6-4dae-b900-c3d83661782c"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2027-01-02T09:12:44Z"
    name: example-d5n5x
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      blockOwnerDeletion: true
      controller: true
      kind: Machine
      name: example-d5n5x
      uid: 0e085647-92a6-4dae-b900-c3d83661782c
    resourceVersion: "690"
    uid: 827839a8-10cc-42f8-a46f-d1309e3028b8
  spec:
    agentConfig:
      providerID: '{{ ds.meta_data.provider_id }}'
    serverConfig:
      disableCloudController: true
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T09:12:44Z"
      message: ""
      observedGeneration: 1
      reason: InfoReported
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T09:12:44Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: CertificatesAvailable
    - lastTransitionTime: "2027-01-02T09:12:44Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: DataSecretAvailable
    - lastTransitionTime: "2027-01-02T09:12:44Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: TokenAvailable
    - lastTransitionTime: "2027-01-02T09:12:44Z"
      message: ""
      observedGeneration: 1
      reason: NotPaused
      status: "False"
      type: Paused
    dataSecretName: example-d5n5x
    initialization:
      dataSecretCreated: true
    observedGeneration: 1
- apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
  kind: KThreesConfig
  metadata:
    annotations:
      bootstrap.cluster.x-k8s.io/k3s-bootstrap-role: init
      bootstrap.cluster.x-k8s.io/k3s-cluster-network: '{"serviceCidr":["10.96.0.0/12"]}'
      bootstrap.cluster.x-k8s.io/k3s-renews-certificates: "true"
      machine.cluster.x-k8s.io/certificates-expiry: "2028-01-02T09:12:14Z"
    creationTimestamp: "2027-01-02T09:12:12Z"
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
      time: "2027-01-02T09:12:12Z"
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:bootstrap.cluster.x-k8s.io/k3s-bootstrap-role: {}
            f:bootstrap.cluster.x-k8s.io/k3s-renews-certificates: {}
            f:machine.cluster.x-k8s.io/certificates-expiry: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-02T09:12:14Z"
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
      time: "2027-01-02T09:12:14Z"
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:ownerReferences:
            k:{"uid":"212ad7f6-b306-4061-961b-1da88ea888da"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2027-01-02T09:12:14Z"
    name: example-mbcrh
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      blockOwnerDeletion: true
      controller: true
      kind: Machine
      name: example-mbcrh
      uid: 212ad7f6-b306-4061-961b-1da88ea888da
    resourceVersion: "545"
    uid: a53bc1f7-a905-4544-ac06-a60286986933
  spec:
    agentConfig:
      providerID: '{{ ds.meta_data.provider_id }}'
    serverConfig:
      disableCloudController: true
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T09:12:14Z"
      message: ""
      observedGeneration: 1
      reason: InfoReported
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T09:12:14Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: CertificatesAvailable
    - lastTransitionTime: "2027-01-02T09:12:14Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: DataSecretAvailable
    - lastTransitionTime: "2027-01-02T09:12:14Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: TokenAvailable
    - lastTransitionTime: "2027-01-02T09:12:14Z"
      message: ""
      observedGeneration: 1
      reason: NotPaused
      status: "False"
      type: Paused
    dataSecretName: example-mbcrh
    initialization:
      dataSecretCreated: true
    observedGeneration: 1
- apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
  kind: KThreesConfig
  metadata:
    annotations:
      bootstrap.cluster.x-k8s.io/k3s-bootstrap-role: join
      bootstrap.cluster.x-k8s.io/k3s-cluster-network: '{"serviceCidr":["10.96.0.0/12"]}'
      bootstrap.cluster.x-k8s.io/k3s-renews-certificates: "true"
      machine.cluster.x-k8s.io/certificates-expiry: "2028-01-02T09:13:18Z"
    creationTimestamp: "2027-01-02T09:13:16Z"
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
      time: "2027-01-02T09:13:16Z"
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:bootstrap.cluster.x-k8s.io/k3s-renews-certificates: {}
            f:machine.cluster.x-k8s.io/certificates-expiry: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-02T09:13:18Z"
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
      time: "2027-01-02T09:13:18Z"
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:ownerReferences:
            k:{"uid":"607e5470-fdd2-4d04-9cf5-03c78da52ac8"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2027-01-02T09:13:18Z"
    name: example-vwk98
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      blockOwnerDeletion: true
      controller: true
      kind: Machine
      name: example-vwk98
      uid: 607e5470-fdd2-4d04-9cf5-03c78da52ac8
    resourceVersion: "779"
    uid: 7648f8f2-f2eb-4cce-8b2d-4ea7b4da96af
  spec:
    agentConfig:
      providerID: '{{ ds.meta_data.provider_id }}'
    serverConfig:
      disableCloudController: true
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T09:13:18Z"
      message: ""
      observedGeneration: 1
      reason: InfoReported
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T09:13:18Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: CertificatesAvailable
    - lastTransitionTime: "2027-01-02T09:13:18Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: DataSecretAvailable
    - lastTransitionTime: "2027-01-02T09:13:18Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: TokenAvailable
    - lastTransitionTime: "2027-01-02T09:13:18Z"
      message: ""
      observedGeneration: 1
      reason: NotPaused
      status: "False"
      type: Paused
    dataSecretName: example-vwk98
    initialization:
      dataSecretCreated: true
    observedGeneration: 1
- apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
  kind: KThreesConfig
  metadata:
    annotations:
      bootstrap.cluster.x-k8s.io/k3s-renews-certificates: "true"
      cluster.x-k8s.io/cloned-from-groupkind: KThreesConfigTemplate.bootstrap.cluster.x-k8s.io
      cluster.x-k8s.io/cloned-from-name: example-workers
      machine.cluster.x-k8s.io/certificates-expiry: "2028-01-02T09:12:32Z"
    creationTimestamp: "2027-01-02T09:12:27Z"
    generation: 1
    labels:
      cluster.x-k8s.io/cluster-name: example
      cluster.x-k8s.io/deployment-name: example-workers
      cluster.x-k8s.io/set-name: example-workers-qhf55
      machine-template-hash: 3871607623-qhf55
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
      time: "2027-01-02T09:12:27Z"
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:ownerReferences:
            k:{"uid":"322fbc8e-c454-4cbf-b21d-359433707ee0"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2027-01-02T09:12:28Z"
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:bootstrap.cluster.x-k8s.io/k3s-renews-certificates: {}
            f:machine.cluster.x-k8s.io/certificates-expiry: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-02T09:12:32Z"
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
      time: "2027-01-02T09:12:32Z"
    name: example-workers-qhf55-l54lp
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      blockOwnerDeletion: true
      controller: true
      kind: Machine
      name: example-workers-qhf55-l54lp
      uid: 322fbc8e-c454-4cbf-b21d-359433707ee0
    resourceVersion: "625"
    uid: ede10cd6-d54b-420a-908b-e201d8592bd3
  spec:
    agentConfig:
      providerID: '{{ ds.meta_data.provider_id }}'
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T09:12:32Z"
      message: ""
      observedGeneration: 1
      reason: InfoReported
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T09:12:32Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: CertificatesAvailable
    - lastTransitionTime: "2027-01-02T09:12:32Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: DataSecretAvailable
    - lastTransitionTime: "2027-01-02T09:12:32Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: TokenAvailable
    - lastTransitionTime: "2027-01-02T09:12:28Z"
      message: ""
      observedGeneration: 1
      reason: NotPaused
      status: "False"
      type: Paused
    dataSecretName: example-workers-qhf55-l54lp
    initialization:
      dataSecretCreated: true
    observedGeneration: 1
- apiVersion: v1
  data:
    tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJwVENDQVV1Z0F3SUJBZ0lRY25jdmVScTBoUUlMTS9WNjU0S00yakFLQmdncWhrak9QUVFEQWpBaE1SOHcKSFFZRFZRUUREQlpyTTNNdGNtOXZkQzFqWVVBeE56azRPRGd4TVRNeU1CNFhEVEkzTURFd01qQTVNRGN4TWxvWApEVE0yTVRJek1EQTVNVEl4TWxvd0l6RWhNQjhHQTFVRUF3d1lhek56TFhObGNuWmxjaTFqWVVBeE56azRPRGd4Ck1UTXlNRmt3RXdZSEtvWkl6ajBDQVFZSUtvWkl6ajBEQVFjRFFnQUU4YXRaYU1PdDZXSzZxek5ZbEg4NllJVTcKaWgrTnkrZXc5SFVuVmRrNlczZXlGdGdwTFZJc1UraEtTcFdQWE5NMjZQWDAzb21SK2JQeE1scDBIdlVJK0tOagpNR0V3RGdZRFZSMFBBUUgvQkFRREFnR0dNQThHQTFVZEV3RUIvd1FGTUFNQkFmOHdIUVlEVlIwT0JCWUVGRnRZCm1CanhOaFJSYjEzdldGRmhYQTQ3VEpJb01COEdBMVVkSXdRWU1CYUFGSm1LSklNQzJUS2t5RXlZcHJ3WHM5djMKMmtzaU1Bb0dDQ3FHU000OUJBTUNBMGdBTUVVQ0lRRGR2TEhoZloxb3owOWswWjh4YnJZbkRmQWs4K1dMVWRneApwYndveWFqVkJRSWdNNlVnSGNTZjB3NHZZVjU5R1lRRWFZZE1Ud1hqVW50YlJKSDgyY05TMkJrPQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCi0tLS0tQkVHSU4gQ0VSVElGSUNBVEUtLS0tLQpNSUlCZ3pDQ0FTcWdBd0lCQWdJUWFUVm1nYTlIVFU3Y0ZsQjBUemFjYWpBS0JnZ3Foa2pPUFFRREFqQWhNUjh3CkhRWURWUVFEREJack0zTXRjbTl2ZEMxallVQXhOems0T0RneE1UTXlNQ0FYRFRJM01ERXdNakE1TURjeE1sb1kKRHpJd05UWXhNakkxTURreE1qRXlXakFoTVI4d0hRWURWUVFEREJack0zTXRjbTl2ZEMxallVQXhOems0T0RneApNVE15TUZrd0V3WUhLb1pJemowQ0FRWUlLb1pJemowREFRY0RRZ0FFQ1VrL2pjSll0MUpydlBtOXNJMC84bm9wCnZPYWpwbmhNYTVaUEFjVS9nYVhlWkMwN1dEQkJWbU5mYzZkMjZvU0RKNGo4OXk2YnhSenRqa3V1azQxbzU2TkMKTUVBd0RnWURWUjBQQVFIL0JBUURBZ0dHTUE4R0ExVWRFd0VCL3dRRk1BTUJBZjh3SFFZRFZSME9CQllFRkptSwpKSU1DMlRLa3lFeVlwcndYczl2MzJrc2lNQW9HQ0NxR1NNNDlCQU1DQTBjQU1FUUNJRmxSZEhjcFBnakVObUgwClNIRzY3MnpyMDBiTFJaV2VCbFhWNlFZajdwa0ZBaUFTQ1ZuQy9pVUNxUWlLMU1WdEV6RStLbWlyRmsrU01HelkKc05JeVc2ejdadz09Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSU1ITTUzS0NXU2JTVGsxT05GNkNlZDVOQ0U3dU1JNS9nSkRJSFQ3MUxIQmlvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFOGF0WmFNT3Q2V0s2cXpOWWxIODZZSVU3aWgrTnkrZXc5SFVuVmRrNlczZXlGdGdwTFZJcwpVK2hLU3BXUFhOTTI2UFgwM29tUitiUHhNbHAwSHZVSStBPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-02T09:12:12Z"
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
            k:{"uid":"0cce0888-38ca-41a6-b615-25e02f3afc02"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-02T09:12:12Z"
    name: example-ca
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 0cce0888-38ca-41a6-b615-25e02f3afc02
    resourceVersion: "502"
    uid: 5c99c751-11e5-48cb-9b00-1aec36057822
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJwekNDQVV5Z0F3SUJBZ0lRTm9LMWR3a0ZvMGdNV3FwZENTK0F3VEFLQmdncWhrak9QUVFEQWpBaU1TQXcKSGdZRFZRUUREQmRyTTNNdGNtOXZkQzFqWTJGQU1UYzVPRGc0TVRFek1qQWVGdzB5TnpBeE1ESXdPVEEzTVRKYQpGdzB6TmpFeU16QXdPVEV5TVRKYU1DTXhJVEFmQmdOVkJBTU1HR3N6Y3kxamJHbGxiblF0WTJGQU1UYzVPRGc0Ck1URXpNakJaTUJNR0J5cUdTTTQ5QWdFR0NDcUdTTTQ5QXdFSEEwSUFCTEJYZEttWnluVEREb1k1VE8zVllzSXkKaU1CUnNzN2tSdmZqTlFxRjVCWDNqSlhNalhKeG9OaHhmYnhqaGFXOXRoL0tyYlBJeGxQdG1FenBseWZSWXNHagpZekJoTUE0R0ExVWREd0VCL3dRRUF3SUJoakFQQmdOVkhSTUJBZjhFQlRBREFRSC9NQjBHQTFVZERnUVdCQlNyCjBTN05SZUcxaHdPd3o4M3dtMVRGZFJMUTREQWZCZ05WSFNNRUdEQVdnQlM4ZEJxQ3BMclk2VmtCUGl3Q3VmRloKK2Z0VG5UQUtCZ2dxaGtqT1BRUURBZ05KQURCR0FpRUFoOVZTOGZpQ3laS0VtUGFzSHJWb0FTemo1VkJOLytZZApudlIzd2h1a1hhTUNJUUNJczFQRDZVbHBVclVGMEdtKy9oVWpNTTh5cDJkekxJV0x0V3E2NXdOTDJ3PT0KLS0tLS1FTkQgQ0VSVElGSUNBVEUtLS0tLQotLS0tLUJFR0lOIENFUlRJRklDQVRFLS0tLS0KTUlJQmh6Q0NBU3lnQXdJQkFnSVFDQVFyTEFETm43eXBOV1hxaWdWNjl6QUtCZ2dxaGtqT1BRUURBakFpTVNBdwpIZ1lEVlFRRERCZHJNM010Y205dmRDMWpZMkZBTVRjNU9EZzRNVEV6TWpBZ0Z3MHlOekF4TURJd09UQTNNVEphCkdBOHlNRFUyTVRJeU5UQTVNVEl4TWxvd0lqRWdNQjRHQTFVRUF3d1hhek56TFhKdmIzUXRZMk5oUURFM09UZzQKT0RFeE16SXdXVEFUQmdjcWhrak9QUUlCQmdncWhrak9QUU1CQndOQ0FBUmoxWjJwVFcxOGREdHBCeGpPUVlSdwpUQlNjMksrS00wckJscHZCYXVjWGRNM3RDbWtCM2loMHBlVzVXQzJ4WVF2cGZKTThJQUQxMVcrdEZmTFdnRTVyCm8wSXdRREFPQmdOVkhROEJBZjhFQkFNQ0FZWXdEd1lEVlIwVEFRSC9CQVV3QXdFQi96QWRCZ05WSFE0RUZnUVUKdkhRYWdxUzYyT2xaQVQ0c0FybnhXZm43VTUwd0NnWUlLb1pJemowRUF3SURTUUF3UmdJaEFOajZJRmhZd3NvVQpLL1pJeDZLcE9qWHBoQVdzL2RDM01ZUjBVemE2elRVRkFpRUEzM3NVcHhYdHp2aHdIcEdpbDRUK1B4U2R5ZVNxCi9QMFlVUXRPS0lFOFlBTT0KLS0tLS1FTkQgQ0VSVElGSUNBVEUtLS0tLQo=
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUFXN1daZzhhVGxNRlNhd3ozR2RMd0xQTkJCRHRSNUNHbVR1STgvLzJXTVhvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFc0ZkMHFabktkTU1PaGpsTTdkVml3aktJd0ZHeXp1Ukc5K00xQ29Ya0ZmZU1sY3lOY25HZwoySEY5dkdPRnBiMjJIOHF0czhqR1UrMllUT21YSjlGaXdRPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-02T09:12:12Z"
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
            k:{"uid":"0cce0888-38ca-41a6-b615-25e02f3afc02"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-02T09:12:12Z"
    name: example-cca
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 0cce0888-38ca-41a6-b615-25e02f3afc02
    resourceVersion: "503"
    uid: 74d08271-98cd-4a0b-90e4-6e059ba806cb
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    agent-token: ODE4ZjYwZWYxYTgxZWJjYTZkMmYyYWM1OTg0ZWFjNjc=
    format: Y2xvdWQtY29uZmln
    token: NTI3YmM3NGU1NDgyNmZlODY0MGFlZjFjYzA1MDQ5MTI=
    value: IyMgdGVtcGxhdGU6IGppbmphCiNjbG91ZC1jb25maWcKd3JpdGVfZmlsZXM6CiAgLSBwYXRoOiAiL2V0Yy9yYW5jaGVyL2szcy9jb25maWcueWFtbCIKICAgIHBlcm1pc3Npb25zOiAiMDYwMCIKICAgIGNvbnRlbnQ6ICJhZ2VudC10b2tlbjogXCI4MThmNjBlZjFhODFlYmNhNmQyZjJhYzU5ODRlYWM2N1wiXG5kaXNhYmxlLWNsb3VkLWNvbnRyb2xsZXI6IHRydWVcbmt1YmVsZXQtYXJnOlxuICAtIFwicHJvdmlkZXItaWQ9e3sgKCgoZHMubWV0YV9kYXRhfGRlZmF1bHQoe30pKS5wcm92aWRlcl9pZHxzdHJpbmd8dG9qc29uKVsxOi0xXXx0b2pzb24pWzE6LTFdIH19XCJcbnNlcnZlcjogXCJodHRwczovLzEwLjIxMy4yNTAuMzM6NjQ0M1wiXG5zZXJ2aWNlLWNpZHI6XG4gIC0gXCIxMC45Ni4wLjAvMTJcIlxudGxzLXNhbjpcbiAgLSBcIjEwLjIxMy4yNTAuMzNcIlxudG9rZW46IFwiSzEwZDlkMGYxMzdjNDQ4NTNlMmFjOTM1ZTIyNGYyYzIwNjk4NzkzYTM1NjNlMDMwYThmM2E2MDg2NGE3M2VmOTU0ODo6c2VydmVyOjUyN2JjNzRlNTQ4MjZmZTg2NDBhZWYxY2MwNTA0OTEyXCJcbiIKICAtIHBhdGg6ICIvZXRjL3N5c3RlbWQvc3lzdGVtL2szcy5zZXJ2aWNlLmQvMTAtbm8tcmVqb2luLmNvbmYiCiAgICBjb250ZW50OiB8CiAgICAgIFtVbml0XQogICAgICBSZXF1aXJlc01vdW50c0Zvcj0vdmFyL2xpYi9yYW5jaGVyL2szcwogICAgICBXYW50cz1jYXBrM3MtcmVuZXcudGltZXIgY2FwazNzLXJlbW92ZWQucGF0aAogICAgICBbU2VydmljZV0KICAgICAgRXhlY1N0YXJ0UHJlPS9iaW4vc2ggLWMgJyEgdGVzdCAtZSAvdmFyL2xpYi9yYW5jaGVyL2szcy9zZXJ2ZXIvZGIvZXRjZC90b21ic3RvbmUnCiAgLSBwYXRoOiAiL2V0Yy9zeXN0ZW1kL3N5c3RlbS9jYXBrM3MtcmVuZXcudGltZXIiCiAgICBjb250ZW50OiB8CiAgICAgIFtVbml0XQogICAgICBQYXJ0T2Y9azNzLnNlcnZpY2UKICAgICAgW1RpbWVyXQogICAgICBPbkNhbGVuZGFyPWhvdXJseQogICAgICBSYW5kb21pemVkRGVsYXlTZWM9MWgKICAtIHBhdGg6ICIvZXRjL3N5c3RlbWQvc3lzdGVtL2NhcGszcy1yZW5ldy5zZXJ2aWNlIgogICAgY29udGVudDogfAogICAgICBbVW5pdF0KICAgICAgQ29uZGl0aW9uUGF0aEV4aXN0cz0hL2V0Yy9yYW5jaGVyL2szcy9uby1yZW5ld2FsCiAgICAgIFtTZXJ2aWNlXQogICAgICBFeGVjU3RhcnQ9L2Jpbi9zaCAvZXRjL3JhbmNoZXIvazNzL3JlbmV3LWNhcGszcy5zaCAvdmFyL2xpYi9yYW5jaGVyL2szcyBrM3Muc2VydmljZQogIC0gcGF0aDogIi9ldGMvcmFuY2hlci9rM3MvcmVuZXctY2FwazNzLnNoIgogICAgZW5jb2Rpbmc6IGd6K2I2NAogICAgY29udGVudDogIkg0c0lBQUFBQUFBQy8weVJRWE9iTUJTRTcveUtyVVlFYUtxQVhVOG1uaVRIenZUU1UyOTJmVkNraDZNQkJKVkViRS9JZis4STBqWTNlRHR2MzdjcnBjSDRpdUhxQ25RbWhlM0RUZnl1MjE0MUVCWmJUQlBvYkFLcVpJOVBFQnBLRHMxWFh3YnBHeHlpdkllZ2o5UFNrUi9ic0lqdnUvM0pQc29qMlZDcTFwQU5vaG1mcUtWd28xeEk5dkVTNDNsdHJBYnZUeGFpQzZZalhOOFdESWNJNUM4K1VLZENDK09GVk1HOEVNUnZNTDVtSDY3b2tSNTVybVVnaURFbXkvTzdUWVZyOEZ3MWZ1endNTHRQVUdPSVVUSmtFRFZXQlZKczdxcWl3SE0vT3M5d25WN1NMdFhwOS9SSCtyTkk2dDZoTmkzQjJJWFBrM3NoVjRiV2w1L25LRUlPWmhuR1JQZlEvVklYZ2ZHNHlaWTJQR2xrSzMxZml2SUwxOWsvY2NLVDlIUzdpVkFUZ29OUXFNUjJoK3lYelREaDZHaUErTllqMjFkaWUzaGRyZDkyY1I3OWhNVjZTSFJ2Q1JOT3p4SFRrZFFRRG5RZWpMdTgwekQrdXZ5bnV6Y0djUXhnWEk5L3llYlgvOSt5SXgra0MzUEJzM2Z5SndBQS8vOXN0ZSttS2dJQUFBPT0iCiAgLSBwYXRoOiAiL2V0Yy9zeXN0ZW1kL3N5c3RlbS9jYXBrM3MtcmVtb3ZlZC5wYXRoIgogICAgY29udGVudDogfAogICAgICBbVW5pdF0KICAgICAgUGFydE9mPWszcy5zZXJ2aWNlCiAgICAgIFtQYXRoXQogICAgICBQYXRoQ2hhbmdlZD0vdmFyL2xpYi9yYW5jaGVyL2szcy9zZXJ2ZXIvZGIvZXRjZC90b21ic3RvbmUKICAtIHBhdGg6ICIvZXRjL3N5c3RlbWQvc3lzdGVtL2NhcGszcy1yZW1vdmVkLnNlcnZpY2UiCiAgICBjb250ZW50OiB8CiAgICAgIFtTZXJ2aWNlXQogICAgICBFeGVjU3RhcnQ9L2Jpbi9zeXN0ZW1jdGwga2lsbCAtLWtpbGwtd2hvPW1haW4gLXMgS0lMTCBrM3MKICAtIHBhdGg6ICIvZXRjL2NsdXN0ZXItYXBpL2szcy9qb2luLnNoIgogICAgcGVybWlzc2lvbnM6ICIwNjAwIgogICAgY29udGVudDogfAogICAgICAjIS9iaW4vc2gKICAgICAgIyBTZWxlY3RzIHRoZSBhZGRyZXNzIGF0IHdoaWNoIEszcyBqb2lucyB3aGVuIGl0IG5leHQgc3RhcnRzOiBqb2luLnNoIFBPTEwKICAgICAgIyBLM3MgZXhpdHMgaWYgaXQgY2Fubm90IGpvaW4sIGFuZCBpcyByZXN0YXJ0ZWQuIEVhY2ggYWRkcmVzcyBpcyB1c2VkIGZvciA2IHBvbGxzIG9mIGJvb3RzdHJhcC5zaCwgdGhlIGVuZHBvaW50IGZpcnN0IGFuZCBsYXN0LgogICAgICBwb2xsPSQxCiAgICAgIGZpbGU9L2V0Yy9yYW5jaGVyL2szcy9jb25maWcueWFtbC5kLzgwLXBlZXIueWFtbAogICAgICBzZXQgLS0gJycgJ2h0dHBzOi8vMTAuMjEzLjAuMjo2NDQzJwogICAgICBbICIkcG9sbCIgLWdlIDI5MCBdIHx8IHNoaWZ0ICQoKHBvbGwgLyA2ICUgJCMpKQogICAgICBbIC1uICIkMSIgXSB8fCBleGVjIHJtIC1mICIkZmlsZSIKICAgICAgbWtkaXIgLXAgIiR7ZmlsZSUvKn0iICYmIHByaW50ZiAnc2VydmVyOiAiJXMiXG4nICIkMSIgPiIkZmlsZS5uZXciICYmIG12ICIkZmlsZS5uZXciICIkZmlsZSIKICAtIHBhdGg6ICIvZXRjL2NsdXN0ZXItYXBpL2szcy9ib290c3RyYXAuc2giCiAgICBwZXJtaXNzaW9uczogIjA2MDAiCiAgICBlbmNvZGluZzogZ3orYjY0CiAgICBjb250ZW50OiAiSDRzSUFBQUFBQUFDLzVSWjdYTGJ0dEwrejZ2WUlQU0huRUtVck1uYk44cklPVDVOMnFNbWRUSjIyblNPbTJwZ0VoSlJrd0FEZ0haYzIvZCtCZ0EvUUpxMm16OGVrMWp1TGhhN3p6NExQWDBTblRFZXFUUTRFMEt2cE1qb0lweTZod3NxRlJOOEVlNjc1NFJvc2dobjFRT1RpL0I2c2hYdDNib1hpbkxOT00wV2tTeDVGR2VsMGxSaVVyRElMQ3N0U1lGVkdjZFVxWEVzOGlLam1yb3Z5WVl3dm9ndWlJd3lkaGJGbVNpVFNNV1NGVnBGQlpYWVNFWG5NNFViVGJWSmVjRml1amlmcWVBVVVOaHNBY0VDekNLVjhCbHVicUF2amNtR2NsMHAwVVRUaFN3NVozempYbW5KcUZwTUorNHBZem5UaTByWWVyVXFaYlpJdFM3VVBJbzJWSS9QWjJyTWhDL1NsVmRsWHIySXlXck5NbG85NVV3cHhqY0wrN0FtTEF0TzRRbGdXdThsWVRLaS9JSkp3WFBLTlhLN0dkKzNiSU53dlR3NitYajQ3dDNxN2V4a2RmSjIrV0gxK3Yybm8zZnZEMS9QOFMyQ0p3dlFzcVJlWEtyZEJoOE9QLzVuRVpxLzg2aFVNc3BFVERLVEhmTklGTnI4RXp5QldPUTU0UW5nQzlBc3A2TFVjQkFsOUNMaVpaWTFLbDNJVUMzeFlqSkJWVHpJMWU0SXJnTWFwd0pRNTBqbkVPNmhvRW9ta2xHcHJXVDlHYUR3WHdnT3R2ZGRpQzdCV28wRlZ5THpkK05FcHdqMlBiOE9EanJTTnpjMkJyVXhFM2pQbHMwSDg0NG1uak9BZmp4Y3ZudnplZzVHZVhpOVAzK0d3bjEwRzlDdlRNTzAxa1Y1MGxWVnFrWDRLb2lKb2hDMitvSHhvRXE1RVF3Wm9UeWhDVkFpczZ2djRKTHBGSnd5VDBtcEVMeDhHVGhQUitiZnZSRklxa3ZKelFOVkpHNnJvdjRBY3dvVEY2N0djUk45cUwySE43OHZQenIzeFNXM2V6a0YvRGVZemJydjRsUmNjc0RZdmJLeHJvTnZmQUdrVXdvbXlTR2NRa3o0am9ZekNodDJRVGxvQWVFK3FqWE9HbzI1U0p6RzJUL1VtSklMQ3VaMUxoSUs0YXpObktLb3orRFVWVkx0ZHhXYVNaQ2ZKMHdDTGt5eFRBMkFSUWkydHlFbTJra2ZIRmdYdHJkQjV1NU4xeHN1ZE1yNHhuaGlka1lTYzFSYWdPZGw0MDZjMHZoOEpjMXhTdXJjV2d0WmFUT3lqRU5FZFJ4Snd1T1VTZ056SmsvWGJETytJbm5tbFRxSzl0N08xQSt1QUZXMDl4SVNFVHlCamFRRjRDOU13US9MMVMvTGs1UGwwVStybjVkSFB4K3VmanM4am1vRnhwalpTQkQ2eU9PdlFrb1VFQTcwYXlHcE1zZ1B3aUFvNDBvVEhsTXcrQTg2SlJwMHloVGtKRTRacDVBSXF1b2ptVU80R3ppUENCT3dNK2pTNlNIK0w4Ri9UL0NMMWVlOW5aNkRrRktTQU9Zd0RVWW9TQVJ2eXJTQ0hqVWNSQThTd3ltcW9uUHFZYW5UNy9KTm1GWlYwbzdlUlRpTnd1dEc5T25UdmVqV1E1K3FXcXY2cTc1QkFWdkRhUSt3VlVva1RjWXFSZkQ1cFVrS0hveUgxNFBHa1RVTFpBNTQzVUgycjRXUVdxRmcxMVhvSEg0OU9aNjJ1dXlHK2tCVGNrVTFMSDg4Q2NxY3FIT1lmUDk5NEJUQmgwK3Y2Mzl4QVFkRGxpd2srSUFSalBvR1RqdnJnT21YR2srOEN1a0VxY0t5ZTBFczZBZXdkc2VEcVVrM2hJM0RjUUlvL1BEcHRTM1JPSUdva3pHSnVPU1pJSzdzMk5wdlhuRXBNNjl6VmVkazMySjFzbjRIR01lQ2N4cHJYSGV4NlhQQU9DZGY3UXVZN2s4YWJHMUlBUXBvcG1oUXBaSHRndk5uemZmN2sxdTQzRkFOK0F0Z0RWUEE3d0VQS1ZtenBqVlJIYWMrQ0h1eWZWanJiTGx6dnJhQ3M4eW01UGEyU1ZnRjl5eGJsWDdYTmFCV0NZQ3pDNlRKa2NibkZ1ZHJCMmppdW5YbG51a3pQaVRXZTFJTzdvZk1TZ3BNQVJkRDVxZDNsSjhhek9qR1VwWDVZSXdNR3d0M1ZVcjJuLytmS25QcndjaHhwM3A5YXd2MmJnMkx2RS9qSXlFS3B4Wk56WXJkcmpIVDAvNGRjTkVMcEZVL0hMUktmOHN0YkdhWTAyeGoybTdBcXB2am9TTytOU2tRK0J6eHR6ZkhKOHYzUjR2UUovMXdoMFdlZkR3OC9yaXczREZzMHh0VStrL04rdnk4Mng0cm0xVk9QRXBoZlFiYlBkbTFLQTJRNzlxSDg1a0NqQ3Zkbzd1TW9za3ZJeWg0dDZuWk5sYzFlRmx5NUJoY2piekdEQ0JENHZZTWlZVTZhTjBRb3IyYWxmV296SkJCWm50b1I4RWNBVElSSmxjMVlsckRxR0YzVlJEUFo2NG45Z0wzNytYUjZ2WHllUDRzSEhnYjNaN1BGTEtrdWxhVEVyVlNWMHJUM0FHbWg1YnVkYXg5eUt3L1U1cFVWSjJ0b2Erb3d0WDJleXNOR0hPQnp6SmhjOVlmemlvQXZUc0ZsZHhJdHhCbDAyNW90WDVMTkVHd0hjZ1lWNnI3bHB3ckh0WXl0U3FMZjd3UnBqQ0pOYnVnZ1BHWGtsRjlSMytUblJVaGV2TkZLdGo1RTczYXpXNHlzUm1oVjNQWVE2OU8vMFR3ZWVkQkVyalh5ZlExcTQ2OVBLTk9hTkh1T1hKamJ4Ukxta1FreVJrZnQzTHV1NExvZEJGSlNwS3J2eDEvNlUzT2RqaHV1TXNEdHF4Z1pOWXlNd1QzN0pTS1NyOFc3YnJPQU9OV3NqYmR2a0ZBU3AzQ1pTcEl6Z0FMMlBsTENXNTl2aDQ3eGpBMm1wZDhMZXcvbk9UMGRzY2Y5MFplNkwwZGs0SkZGOU9JaTRTcW11a1pCVS9kb2M3Tnd2eTJEZTgzdUd5Yk9wYmtzbDQwRnBFL0dlOGZiRGN6b2tyRjVTb1RtMGR5N1M5UlNrNHlaNThMWEpBTmxhYkx6U2FBeStIQzBRWmpuQWh5RnlwaUUzVUV4NW5ZVkF6RGNkZW1hMVpYRXkxcnJjamlwNS9lZkR6K1llR1ZteUV4TWtiVkZCK1RWVXlsWm1zV204bTVwK3dBaFU2Qk5lcE1KazNMc0ZjL1pnUnJyUmFTY2IyR25lWm02ZzlPdjlMWVZQeVcrb09iZVdFQ2JjTDJNTmV2L3BvQ1dTTnV4TE9ENXZlVGhycTVwVUJkOGJnNStFTFNna2phdHRydUREY0FUcElxTFNSdDBhbC9vcjNtUTBCeFVxaFV0QzNHYVVoQThPeks5QWJTTkFiSG01MGVOR0RjaEZrTjNReTVCUmZ5L2tjSlUrUXNNeHl0RG5zelVKV2NhVE5RMmZ5dnI4cXFXWE5vWHkwa1ZrcHR0amFWWU5SMUxtTWNRNTkzQ0dyampqbUVvUzFLcGR2b2pnZlh1a01pRkpKNjAzSXpwMW1ZVlZjcTF0azRpVjVNc05saXpOVFlsSElURENkZ3hxU0g1ZS9lVXB4VHlXbld6TVNhbkQ5aUV3WDM0YS9SM2x4VjROeFBXeC9wTTdGUlZkemFDYUd0WmFQbEd6blYvV01TM053RWJvS3BlWlVGTnJpcGJ5Rmc1OCtmam42RlQwWm1weGVlbWd6RzVFY3pzM05LRTJVTmZBZVhLWXZUaDI0VmFuck5OQm9nanZXdDdkVmlHcFJjc3d4OHpsemRCRlNSMGZJS0FjNTArOHlhOHZHY2ZUdFRQV1NKUlprbDFaQlRhYWFKS1pSR0x4Q3RhVjZZdWJRZERxcDNucFJZZzJjYWREdmczRFhxTHZkc1ZnS25YelVJU3hXTjJlbHpVRzVhYUhZZjd1NDJWcDdCZERRS1ZFWnBBZFBucnVpRzgrRGt6YnZsMGErL3I0NC8vSEwzaHJoejQxdWhWQ3g0THllOEJSVHVlbDk4T3lVZEllOTZkaEM3TEcvem9jdEhiUWZsWFhTcFAyZ1EzcEhRb1N1TG1pdjZoOTE4M3NSNTBza3lReHVySE91NytwZGcvRDdPMnF3MW1UR1FwTFBKcER0dlZ0U2h1Z2kvSHpqdTNWbkM3TDVpa1ZNb0M5dGRYRExsakplYXFwZkFOR3dFZFJPS3ZHSjhnenJYNE4rbXJoTTFNNlg3T2JvRis1UFJ5TCtUYnV2bWtqRE4rQVpNWCtxYTFLSTJoeDVQL1puTGZPK25nWTR1cHF5YU8zZHZma2NmbmpNZTR1dmpKUHIvQ1M0b2xmWng2Skx3eFFUYkJERHJiU1kzY1Ard2RrdGxpdnZWUGVLYnFWZ3ZQeDZSOWxWMzZ1SlNNcTBwYjh1cTdiMUNhYi81K2hmdW5kOEtIZlBiM2diTEpLdGZCNXZhcmFYUVBRbnRWb2Q5YWhzQWoybi90MFhiUHV0RnpKTCtBVldFOFFGR2VtcHhqbWpZVWlPTG1HaXJiaUxYYmRQZVVuZjN0cVZld3EyaHNYOEVsYlhhRVZUcjdMOGZvWHNDZHlkT1hjWmIzeXJMZGZOOXd1VDgxUzJLOXZvRVRIRC9McGt1ZWxYVHU2b0E0dlVxZDZIenZ3QUFBUC8vT3RicGowa2VBQUE9IgpydW5jbWQ6CiAgLSAic2ggL2V0Yy9jbHVzdGVyLWFwaS9rM3MvYm9vdHN0cmFwLnNoIHNlcnZlciB2MS4zNi4zK2szczEgL3Zhci9saWIvcmFuY2hlci9rM3MiCg==
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-02T09:12:44Z"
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
            k:{"uid":"827839a8-10cc-42f8-a46f-d1309e3028b8"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-02T09:12:44Z"
    name: example-d5n5x
    namespace: released
    ownerReferences:
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesConfig
      name: example-d5n5x
      uid: 827839a8-10cc-42f8-a46f-d1309e3028b8
    resourceVersion: "688"
    uid: b53ebb53-5409-4346-bd8e-3e8842c7f2da
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJxVENDQVU2Z0F3SUJBZ0lRRUJOV04vZTRIZVh0YTNicWtWcVFMakFLQmdncWhrak9QUVFEQWpBak1TRXcKSHdZRFZRUUREQmhyTTNNdGNtOXZkQzFsZEdOa1FERTNPVGc0T0RFeE16SXdIaGNOTWpjd01UQXlNRGt3TnpFeQpXaGNOTXpZeE1qTXdNRGt4TWpFeVdqQWtNU0l3SUFZRFZRUUREQmxsZEdOa0xYTmxjblpsY2kxallVQXhOems0Ck9EZ3hNVE15TUZrd0V3WUhLb1pJemowQ0FRWUlLb1pJemowREFRY0RRZ0FFOWRSK1ZsRkxVZElNaTNCdlZVUWgKUXBzSDNWUGc4dWZEUlNMeHlGeFFuek9RdWpLcldqdXFFTEhZTVBzZ3Q4WUJ6YnUxMjVuOW5TVStqK0E3N3dqZgpENk5qTUdFd0RnWURWUjBQQVFIL0JBUURBZ0dHTUE4R0ExVWRFd0VCL3dRRk1BTUJBZjh3SFFZRFZSME9CQllFCkZLN1RRUjkxNkFKNHZWNDU0ZTU3VGJOcjNyZkJNQjhHQTFVZEl3UVlNQmFBRko1MTAyWkhvbENtUHVpenNGeXgKdFIwU0VId0dNQW9HQ0NxR1NNNDlCQU1DQTBrQU1FWUNJUUN2RllTWCtEQmczdVAzYjhMaVh1OVhjYjFyMUwwcgovNERZMDRjT3JrRUlCQUloQU1qRCthWGhBU0VQT0l4S1NJTHpqOUNuMzBjSkVjM252SjdyZ1NSdHFYK20KLS0tLS1FTkQgQ0VSVElGSUNBVEUtLS0tLQotLS0tLUJFR0lOIENFUlRJRklDQVRFLS0tLS0KTUlJQmlEQ0NBUzZnQXdJQkFnSVFVVkYxa1NuSlp0WTR4dmJiYlJnUzVqQUtCZ2dxaGtqT1BRUURBakFqTVNFdwpId1lEVlFRRERCaHJNM010Y205dmRDMWxkR05rUURFM09UZzRPREV4TXpJd0lCY05NamN3TVRBeU1Ea3dOekV5CldoZ1BNakExTmpFeU1qVXdPVEV5TVRKYU1DTXhJVEFmQmdOVkJBTU1HR3N6Y3kxeWIyOTBMV1YwWTJSQU1UYzUKT0RnNE1URXpNakJaTUJNR0J5cUdTTTQ5QWdFR0NDcUdTTTQ5QXdFSEEwSUFCTzhqUVJ6b1k3dkdtRzhldnBHVgpEUFVCdmdyc2c5WndWb0pvYUFVdmhzSjNKUDU0aCs5M05VdmNKbTFEVDR2d2RnWDFXa29jcWhuNzFMNk9ZMGJzClU0K2pRakJBTUE0R0ExVWREd0VCL3dRRUF3SUJoakFQQmdOVkhSTUJBZjhFQlRBREFRSC9NQjBHQTFVZERnUVcKQkJTZWRkTm1SNkpRcGo3b3M3QmNzYlVkRWhCOEJqQUtCZ2dxaGtqT1BRUURBZ05JQURCRkFpRUFuWXZJTm9BTQpKa29iSEtJRmtkTm1yQzJZdm80dm5jd1lSOXp2c3NzQWxkd0NJRGUzYzBBTCtNVmwwd2djTXJ5U21jRFU3N3ozCkVkSjFVbWhMRWNMeFllMHYKLS0tLS1FTkQgQ0VSVElGSUNBVEUtLS0tLQo=
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUtJTXFIZFpsYi9HbklGcFV1K0M3dS9sK0dRSllYeU84NVpFclQ1YUtaVjZvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFOWRSK1ZsRkxVZElNaTNCdlZVUWhRcHNIM1ZQZzh1ZkRSU0x4eUZ4UW56T1F1aktyV2p1cQpFTEhZTVBzZ3Q4WUJ6YnUxMjVuOW5TVStqK0E3N3dqZkR3PT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-02T09:12:12Z"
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
            k:{"uid":"0cce0888-38ca-41a6-b615-25e02f3afc02"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-02T09:12:12Z"
    name: example-etcd
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 0cce0888-38ca-41a6-b615-25e02f3afc02
    resourceVersion: "504"
    uid: bd8579f5-d6b4-494b-83ff-9a300f2b88da
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJxekNDQVZHZ0F3SUJBZ0lRV1dRMC9xbXp5Q2Z5NUtRS2EzOEQ5REFLQmdncWhrak9QUVFEQWpBb01TWXcKSkFZRFZRUUREQjFyTTNNdGNtOXZkQzFsZEdOa0xYQmxaWEpBTVRjNU9EZzRNVEV6TWpBZUZ3MHlOekF4TURJdwpPVEEzTVRKYUZ3MHpOakV5TXpBd09URXlNVEphTUNJeElEQWVCZ05WQkFNTUYyVjBZMlF0Y0dWbGNpMWpZVUF4Ck56azRPRGd4TVRNeU1Ga3dFd1lIS29aSXpqMENBUVlJS29aSXpqMERBUWNEUWdBRSs5WEhPUjlhV2UxekRHZ1YKbjcxUThIbm1HUUtsbUdsOTlhU0o1TG5kYURYWlBuaFpRYUc4U3ZyNDYydndtajg1bjBJN0pDeGNmTnRYTEd4agpiRXVkZGFOak1HRXdEZ1lEVlIwUEFRSC9CQVFEQWdHR01BOEdBMVVkRXdFQi93UUZNQU1CQWY4d0hRWURWUjBPCkJCWUVGSXprM09GODJrWG5IVXdMSHQzMlZNWFNTNXZoTUI4R0ExVWRJd1FZTUJhQUZEcW9kSk8zcUt1RTlBNXgKRWczc2hycjVmWHM5TUFvR0NDcUdTTTQ5QkFNQ0EwZ0FNRVVDSUNsNkhQd29tUW9KR2thaGZFeUlHdjNYWlJjdQpqR3ViekZwcnh6S3ZiSUNsQWlFQS9JMzZmRWp0ODY1R2dNQm8vaSs1MXVrS2N2UWhPRDJjdXdEUklwRzRubE09Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0KLS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJrakNDQVRpZ0F3SUJBZ0lRQmFibExWSElOU3pudDAreTJQcmRUREFLQmdncWhrak9QUVFEQWpBb01TWXcKSkFZRFZRUUREQjFyTTNNdGNtOXZkQzFsZEdOa0xYQmxaWEpBTVRjNU9EZzRNVEV6TWpBZ0Z3MHlOekF4TURJdwpPVEEzTVRKYUdBOHlNRFUyTVRJeU5UQTVNVEl4TWxvd0tERW1NQ1FHQTFVRUF3d2Rhek56TFhKdmIzUXRaWFJqClpDMXdaV1Z5UURFM09UZzRPREV4TXpJd1dUQVRCZ2NxaGtqT1BRSUJCZ2dxaGtqT1BRTUJCd05DQUFRQmlGZEYKcW5lY3VYaEdlQVZTSDJNR29QRE9NcjYyN2puNStRYkFURFozZFk4N3dGUjYyRFZYY24ydVQwWlh5T1pxTklkTApRYkRwTXVWSW1tTW1SWDkzbzBJd1FEQU9CZ05WSFE4QkFmOEVCQU1DQVlZd0R3WURWUjBUQVFIL0JBVXdBd0VCCi96QWRCZ05WSFE0RUZnUVVPcWgwazdlb3E0VDBEbkVTRGV5R3V2bDllejB3Q2dZSUtvWkl6ajBFQXdJRFNBQXcKUlFJaEFNNUxib2xpRkhTVUZkUTUzSm5mSndLRFd5RWFmeFk3enlLMXlIVGc2MG0wQWlCblVLdDFjdy9vM1Z2QgpsRTR6SGdNQ3g3QWVwVW5saWxrTC9hb0dPdHI0WUE9PQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCg==
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUxZdW1ZL0I1Ky9YenB4cm9jK2sxcXdwZFdqQmdhdktrQVJFZ0pxeURZczJvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFKzlYSE9SOWFXZTF6REdnVm43MVE4SG5tR1FLbG1HbDk5YVNKNUxuZGFEWFpQbmhaUWFHOApTdnI0NjJ2d21qODVuMEk3SkN4Y2ZOdFhMR3hqYkV1ZGRRPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-02T09:12:12Z"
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
            k:{"uid":"0cce0888-38ca-41a6-b615-25e02f3afc02"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-02T09:12:12Z"
    name: example-etcd-peer
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 0cce0888-38ca-41a6-b615-25e02f3afc02
    resourceVersion: "506"
    uid: cf842535-9281-4a47-9a63-4860176d82e9
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    initialization: eyJ0aW1lIjoiMjAyNy0wMS0wMlQwOToxMjoxMloiLCJmaXJzdFRpbWUiOiIyMDI3LTAxLTAyVDA5OjEyOjA2WiIsIm1hY2hpbmUiOiJleGFtcGxlLW1iY3JoIiwic2VydmVkIjp0cnVlLCJjbHVzdGVyVUlEIjoiOTI5NDk4ZjItN2IyZi00ZTgyLTlhMjUtNWMxNmFiYjg2NWYzIiwibmV0d29yayI6eyJzZXJ2aWNlQ2lkciI6WyIxMC45Ni4wLjAvMTIiXX0sImNlcnRpZmljYXRlcyI6eyJjYSI6ImZmZjliYTA5ZTgzMjZmODIyYzI4Yjk0MWIwZWFlMTJlYjY5NTg4NmM0YjE0NDlhNzU3MGIzZmRhZGIyNWZkMmYiLCJjYS1oYXNoIjoiZDlkMGYxMzdjNDQ4NTNlMmFjOTM1ZTIyNGYyYzIwNjk4NzkzYTM1NjNlMDMwYThmM2E2MDg2NGE3M2VmOTU0OCIsImNjYSI6IjFiMTRjNzlmODIyYjJmY2E5ODc1MzM0MjE4NDJjODNmODI3YmYzYmYwYzM0NGY2Mjg3ZGZiMzk5NDFkNGM5MWQiLCJldGNkIjoiYWJiODY3OTg3YmQ1ZGZkOTYyODkzZjJhODIzNjNlOGFiMDdlYTFlZDI2M2VhOGZkZmUwNzc3MGVmMzJmZmEyNyIsImV0Y2QtcGVlciI6IjA4Njg1NjFjYTIwNzNiN2JlMGI3ODI3ZmFiYjRlOWViZDhlYWQ0YmY5MzBhMWQ0ZTYyN2NmM2E1MmJjOWRmMmMiLCJwcm94eSI6ImEyNjIzNDU0MTk1MTk5NDNmMjU1YjNiODBlN2MxMTBlNzM1ZDE3MGRhYzRkOTMxNTNiZmEyYTA2NTRhNDdjMjIiLCJyb290IjoiOTgxOWM3OWRkZmM0ZTdjOWIyOGUzNjhlNTk0M2I5MDg0ZTY1MDBiZjVhZjVmNzNiNDc2MTZiNWI1NjhjZmUwOSIsInNhIjoiNDg2NzMwZDYzMjFiMTU0ZDAzZDY4MWRjODk2MGQxNGNhYmRmYTI4YzNhMzc5NjJhZmM4NTViM2ExYWY3NzRkYSJ9fQ==
    revision: MTc5ODg4MTE1MQ==
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-02T09:12:13Z"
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
            k:{"uid":"0cce0888-38ca-41a6-b615-25e02f3afc02"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-02T09:12:31Z"
    name: example-k3s-records
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 0cce0888-38ca-41a6-b615-25e02f3afc02
    resourceVersion: "610"
    uid: 79478857-b7f2-4d0c-9d3b-c50363912907
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    value: YXBpVmVyc2lvbjogdjEKY2x1c3RlcnM6Ci0gY2x1c3RlcjoKICAgIGNlcnRpZmljYXRlLWF1dGhvcml0eS1kYXRhOiBMUzB0TFMxQ1JVZEpUaUJEUlZKVVNVWkpRMEZVUlMwdExTMHRDazFKU1VKd1ZFTkRRVlYxWjBGM1NVSkJaMGxSWTI1amRtVlNjVEJvVVVsTVRTOVdOalUwUzAweWFrRkxRbWRuY1docmFrOVFVVkZFUVdwQmFFMVNPSGNLU0ZGWlJGWlJVVVJFUWxweVRUTk5kR050T1haa1F6RnFXVlZCZUU1NmF6UlBSR2Q0VFZSTmVVMUNORmhFVkVrelRVUkZkMDFxUVRWTlJHTjRUV3h2V0FwRVZFMHlUVlJKZWsxRVFUVk5WRWw0VFd4dmQwbDZSV2hOUWpoSFFURlZSVUYzZDFsaGVrNTZURmhPYkdOdVdteGphVEZxV1ZWQmVFNTZhelJQUkdkNENrMVVUWGxOUm10M1JYZFpTRXR2V2tsNmFqQkRRVkZaU1V0dldrbDZhakJFUVZGalJGRm5RVVU0WVhSYVlVMVBkRFpYU3paeGVrNVpiRWc0TmxsSlZUY0thV2dyVG5rclpYYzVTRlZ1Vm1Sck5sY3paWGxHZEdkd1RGWkpjMVVyYUV0VGNGZFFXRTVOTWpaUVdEQXpiMjFTSzJKUWVFMXNjREJJZGxWSkswdE9hZ3BOUjBWM1JHZFpSRlpTTUZCQlVVZ3ZRa0ZSUkVGblIwZE5RVGhIUVRGVlpFVjNSVUl2ZDFGR1RVRk5Ra0ZtT0hkSVVWbEVWbEl3VDBKQ1dVVkdSblJaQ20xQ2FuaE9hRkpTWWpFemRsZEdSbWhZUVRRM1ZFcEpiMDFDT0VkQk1WVmtTWGRSV1UxQ1lVRkdTbTFMU2tsTlF6SlVTMnQ1UlhsWmNISjNXSE01ZGpNS01tdHphVTFCYjBkRFEzRkhVMDAwT1VKQlRVTkJNR2RCVFVWVlEwbFJSR1IyVEVob1psb3hiM293T1dzd1dqaDRZbkpaYmtSbVFXczRLMWRNVldSbmVBcHdZbmR2ZVdGcVZrSlJTV2ROTmxWblNHTlRaakIzTkhaWlZqVTVSMWxSUldGWlpFMVVkMWhxVlc1MFlsSktTRGd5WTA1VE1rSnJQUW90TFMwdExVVk9SQ0JEUlZKVVNVWkpRMEZVUlMwdExTMHRDaTB0TFMwdFFrVkhTVTRnUTBWU1ZFbEdTVU5CVkVVdExTMHRMUXBOU1VsQ1ozcERRMEZUY1dkQmQwbENRV2RKVVdGVVZtMW5ZVGxJVkZVM1kwWnNRakJVZW1GallXcEJTMEpuWjNGb2EycFBVRkZSUkVGcVFXaE5VamgzQ2toUldVUldVVkZFUkVKYWNrMHpUWFJqYlRsMlpFTXhhbGxWUVhoT2VtczBUMFJuZUUxVVRYbE5RMEZZUkZSSk0wMUVSWGROYWtFMVRVUmplRTFzYjFrS1JIcEpkMDVVV1hoTmFra3hUVVJyZUUxcVJYbFhha0ZvVFZJNGQwaFJXVVJXVVZGRVJFSmFjazB6VFhSamJUbDJaRU14YWxsVlFYaE9lbXMwVDBSbmVBcE5WRTE1VFVacmQwVjNXVWhMYjFwSmVtb3dRMEZSV1VsTGIxcEplbW93UkVGUlkwUlJaMEZGUTFWckwycGpTbGwwTVVweWRsQnRPWE5KTUM4NGJtOXdDblpQWVdwd2JtaE5ZVFZhVUVGalZTOW5ZVmhsV2tNd04xZEVRa0pXYlU1bVl6WmtNalp2VTBSS05HbzRPWGsyWW5oU2VuUnFhM1YxYXpReGJ6VTJUa01LVFVWQmQwUm5XVVJXVWpCUVFWRklMMEpCVVVSQlowZEhUVUU0UjBFeFZXUkZkMFZDTDNkUlJrMUJUVUpCWmpoM1NGRlpSRlpTTUU5Q1FsbEZSa3B0U3dwS1NVMURNbFJMYTNsRmVWbHdjbmRZY3psMk16SnJjMmxOUVc5SFEwTnhSMU5OTkRsQ1FVMURRVEJqUVUxRlVVTkpSbXhTWkVoamNGQm5ha1ZPYlVnd0NsTklSelkzTW5weU1EQmlURkphVjJWQ2JGaFdObEZaYWpkd2EwWkJhVUZUUTFadVF5OXBWVU54VVdsTE1VMVdkRVY2UlN0TGJXbHlSbXNyVTAxSGVsa0tjMDVKZVZjMmVqZGFkejA5Q2kwdExTMHRSVTVFSUVORlVsUkpSa2xEUVZSRkxTMHRMUzBLCiAgICBzZXJ2ZXI6IGh0dHBzOi8vMTAuMjEzLjI1MC4zMzo2NDQzCiAgbmFtZTogZXhhbXBsZQpjb250ZXh0czoKLSBjb250ZXh0OgogICAgY2x1c3RlcjogZXhhbXBsZQogICAgdXNlcjogZXhhbXBsZS1hZG1pbgogIG5hbWU6IGV4YW1wbGUtYWRtaW5AZXhhbXBsZQpjdXJyZW50LWNvbnRleHQ6IGV4YW1wbGUtYWRtaW5AZXhhbXBsZQpraW5kOiBDb25maWcKdXNlcnM6Ci0gbmFtZTogZXhhbXBsZS1hZG1pbgogIHVzZXI6CiAgICBjbGllbnQtY2VydGlmaWNhdGUtZGF0YTogTFMwdExTMUNSVWRKVGlCRFJWSlVTVVpKUTBGVVJTMHRMUzB0Q2sxSlNVSnVha05EUVZWUFowRjNTVUpCWjBsUldITjROVzVFVTFvM1FtZ3lOWGhFV0dWaVpGVmxWRUZMUW1kbmNXaHJhazlRVVZGRVFXcEJhazFUUlhjS1NIZFpSRlpSVVVSRVFtaHlUVE5OZEZreWVIQmFWelV3VEZkT2FGRkVSVE5QVkdjMFQwUkZlRTE2U1hkSWFHTk9UV3BqZDAxVVFYbE5SR2Q0VFdwRmVRcFhhR05PVFdwbmQwMVVRWGxOUkd0NFRXcEZlVmRxUVRCTlVtTjNSbEZaUkZaUlVVdEZkelY2WlZoT01GcFhNRFppVjBaNlpFZFdlV042UlZwTlFtTkhDa0V4VlVWQmVFMVJZVE5XYVZwWVNuVmFXRkpzWTNreGFGcEhNWEJpYWtKYVRVSk5SMEo1Y1VkVFRUUTVRV2RGUjBORGNVZFRUVFE1UVhkRlNFRXdTVUVLUWsxTlRWQkRUMnhvT0RKeFRqbEZabmRuTWs5TmJUbHhlbUpPVDFoT0t5dHRkREZSUVVGVmFtWnFiV2t5WWtoRmVrbDFlblZCUTBKYVFqbDNha0k1S3dwbldubEJZVXMzVWtkWFlsUk5WVGN4T0ZWUVVFMHdWMnBUUkVKSFRVRTBSMEV4VldSRWQwVkNMM2RSUlVGM1NVaG5SRUZVUW1kT1ZraFRWVVZFUkVGTENrSm5aM0pDWjBWR1FsRmpSRUZxUVdaQ1owNVdTRk5OUlVkRVFWZG5RbE55TUZNM1RsSmxSekZvZDA5M2VqZ3pkMjB4VkVaa1VreFJORVJCUzBKblozRUthR3RxVDFCUlVVUkJaMDVLUVVSQ1IwRnBSVUUzZFVKb1MzcFBRbTVQTlRWQmJuRTBMemhDYWsxS1ZUSkpibEZTWjJkQk1HUldRV2xPWTJZemNWVXdRd3BKVVVScFNDczViSFJyVEhKWlJXMUlZV1o2ZUdzNFpqaHRkbmRGUVhFd1MxcFdkRmxNVUhsdVFVOVpZMWhSUFQwS0xTMHRMUzFGVGtRZ1EwVlNWRWxHU1VOQlZFVXRMUzB0TFFvdExTMHRMVUpGUjBsT0lFTkZVbFJKUmtsRFFWUkZMUzB0TFMwS1RVbEpRbkI2UTBOQlZYbG5RWGRKUWtGblNWRk9iMHN4WkhkclJtOHdaMDFYY1hCa1ExTXJRWGRVUVV0Q1oyZHhhR3RxVDFCUlVVUkJha0ZwVFZOQmR3cElaMWxFVmxGUlJFUkNaSEpOTTAxMFkyMDVkbVJETVdwWk1rWkJUVlJqTlU5RVp6Uk5WRVY2VFdwQlpVWjNNSGxPZWtGNFRVUkpkMDlVUVROTlZFcGhDa1ozTUhwT2FrVjVUWHBCZDA5VVJYbE5WRXBoVFVOTmVFbFVRV1pDWjA1V1FrRk5UVWRIYzNwamVURnFZa2RzYkdKdVVYUlpNa1pCVFZSak5VOUVaelFLVFZSRmVrMXFRbHBOUWsxSFFubHhSMU5OTkRsQlowVkhRME54UjFOTk5EbEJkMFZJUVRCSlFVSk1RbGhrUzIxYWVXNVVSRVJ2V1RWVVR6TldXWE5KZVFwcFRVSlNjM00zYTFKMlptcE9VWEZHTlVKWU0ycEtXRTFxV0VwNGIwNW9lR1ppZUdwb1lWYzVkR2d2UzNKaVVFbDRiRkIwYlVWNmNHeDVabEpaYzBkcUNsbDZRbWhOUVRSSFFURlZaRVIzUlVJdmQxRkZRWGRKUW1ocVFWQkNaMDVXU0ZKTlFrRm1PRVZDVkVGRVFWRklMMDFDTUVkQk1WVmtSR2RSVjBKQ1UzSUtNRk0zVGxKbFJ6Rm9kMDkzZWpnemQyMHhWRVprVWt4Uk5FUkJaa0puVGxaSVUwMUZSMFJCVjJkQ1V6aGtRbkZEY0V4eVdUWldhMEpRYVhkRGRXWkdXZ29yWm5SVWJsUkJTMEpuWjNGb2EycFBVRkZSUkVGblRrcEJSRUpIUVdsRlFXZzVWbE00Wm1sRGVWcExSVzFRWVhOSWNsWnZRVk42YWpWV1FrNHZLMWxrQ201MlVqTjNhSFZyV0dGTlEwbFJRMGx6TVZCRU5sVnNjRlZ5VlVZd1IyMHJMMmhWYWsxTk9IbHdNbVI2VEVsWFRIUlhjVFkxZDA1TU1uYzlQUW90TFMwdExVVk9SQ0JEUlZKVVNVWkpRMEZVUlMwdExTMHRDZz09CiAgICBjbGllbnQta2V5LWRhdGE6IExTMHRMUzFDUlVkSlRpQkZReUJRVWtsV1FWUkZJRXRGV1MwdExTMHRDazFJWTBOQlVVVkZTVVoxWlhCNlpFVXdkblJXYzJwYU5GTTRVMnRPYmtGMWRIZFNNbk5vVGpZeVUwVk5UMVpvY1V0aVEzUnZRVzlIUTBOeFIxTk5ORGtLUVhkRlNHOVZVVVJSWjBGRmQzZDNPRWsyVjBoNllXOHpNRkl2UTBSWk5IbGlNbkpPY3pBMVl6TTNObUV6VmtGQlFsTk9LMDloVEZwelkxUk5hVGRQTkFwQlNVWnJTRE5EVFVnek5rSnVTVUp2Y25SRldscDBUWGhVZGxoNFVUZzRlbEpSUFQwS0xTMHRMUzFGVGtRZ1JVTWdVRkpKVmtGVVJTQkxSVmt0TFMwdExRbz0K
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-02T09:12:12Z"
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
            k:{"uid":"0cce0888-38ca-41a6-b615-25e02f3afc02"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-02T09:12:12Z"
    name: example-kubeconfig
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 0cce0888-38ca-41a6-b615-25e02f3afc02
    resourceVersion: "513"
    uid: abb19aea-6695-44eb-8b1c-eb8fcbaf45bd
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    agent-token: ODE4ZjYwZWYxYTgxZWJjYTZkMmYyYWM1OTg0ZWFjNjc=
    format: Y2xvdWQtY29uZmln
    token: NTI3YmM3NGU1NDgyNmZlODY0MGFlZjFjYzA1MDQ5MTI=
    value: IyMgdGVtcGxhdGU6IGppbmphCiNjbG91ZC1jb25maWcKd3JpdGVfZmlsZXM6CiAgLSBwYXRoOiAiL2V0Yy9yYW5jaGVyL2szcy9jb25maWcueWFtbCIKICAgIHBlcm1pc3Npb25zOiAiMDYwMCIKICAgIGNvbnRlbnQ6ICJhZ2VudC10b2tlbjogXCI4MThmNjBlZjFhODFlYmNhNmQyZjJhYzU5ODRlYWM2N1wiXG5jbHVzdGVyLWluaXQ6IHRydWVcbmRpc2FibGUtY2xvdWQtY29udHJvbGxlcjogdHJ1ZVxua3ViZWxldC1hcmc6XG4gIC0gXCJwcm92aWRlci1pZD17eyAoKChkcy5tZXRhX2RhdGF8ZGVmYXVsdCh7fSkpLnByb3ZpZGVyX2lkfHN0cmluZ3x0b2pzb24pWzE6LTFdfHRvanNvbilbMTotMV0gfX1cIlxuc2VydmljZS1jaWRyOlxuICAtIFwiMTAuOTYuMC4wLzEyXCJcbnRscy1zYW46XG4gIC0gXCIxMC4yMTMuMjUwLjMzXCJcbnRva2VuOiBcIksxMGQ5ZDBmMTM3YzQ0ODUzZTJhYzkzNWUyMjRmMmMyMDY5ODc5M2EzNTYzZTAzMGE4ZjNhNjA4NjRhNzNlZjk1NDg6OnNlcnZlcjo1MjdiYzc0ZTU0ODI2ZmU4NjQwYWVmMWNjMDUwNDkxMlwiXG4iCiAgLSBwYXRoOiAiL2V0Yy9zeXN0ZW1kL3N5c3RlbS9rM3Muc2VydmljZS5kLzEwLW5vLXJlam9pbi5jb25mIgogICAgY29udGVudDogfAogICAgICBbVW5pdF0KICAgICAgUmVxdWlyZXNNb3VudHNGb3I9L3Zhci9saWIvcmFuY2hlci9rM3MKICAgICAgV2FudHM9Y2FwazNzLXJlbmV3LnRpbWVyIGNhcGszcy1yZW1vdmVkLnBhdGgKICAgICAgW1NlcnZpY2VdCiAgICAgIEV4ZWNTdGFydFByZT0vYmluL3NoIC1jICchIHRlc3QgLWUgL3Zhci9saWIvcmFuY2hlci9rM3Mvc2VydmVyL2RiL2V0Y2QvdG9tYnN0b25lJwogIC0gcGF0aDogIi9ldGMvY2x1c3Rlci1hcGkvazNzLzkwLWpvaW4ueWFtbCIKICAgIHBlcm1pc3Npb25zOiAiMDYwMCIKICAgIGNvbnRlbnQ6IHwKICAgICAgc2VydmVyOiAiaHR0cHM6Ly8xMC4yMTMuMjUwLjMzOjY0NDMiCiAgLSBwYXRoOiAiL2V0Yy9jbHVzdGVyLWFwaS9rM3MvZmlyc3Quc2giCiAgICBwZXJtaXNzaW9uczogIjA2MDAiCiAgICBlbmNvZGluZzogZ3orYjY0CiAgICBjb250ZW50OiAiSDRzSUFBQUFBQUFDLzJ5UjNYTFRNQkNGNy8wVUIwK21UUUJWY2FFWEpFUGZnT0VCR3NnbzB0cGVJa3RCV2lka2tydzdZNmZsWitCU1IvdnR6em1iR0dWdGZaK0YwanIxSVU5bk9CV2oyaWYvY1RMTjVLQUNiclArbWludEtTMVFycVozcjFlemNxSlhsZDdkb3B5TTlZNlQvakJYM3lLSHU2UHBmRG5UT3c1TlVjZUVOVGlnd2ozZTRUMGVsbkN4NEJvMmRwMEpEbW9QMnllUFIrMW9yMFB2L1JMU1VpaEdWZVY2QzZWc0RJR3NLT0dPWWk5NGdGS2QrVEcrVWMxZnR1aVRMd3Z5bVlySmFSUThkeXlMTnk5WU5iL2cwSkJBZlljU1ZGQ2ZvYUJVaU1xMlpMZktVaEt1MlJxaHYzcldYTGdZQ1BlL3Q4UVpUYUxkMEdvWFExTmNocU9lOEFycUYrcU1HSDAxVHJ1TkpyRk9COU5SaVMrNHVjRUpUMzhXYzlLSjZqNlRHLzdQWi93VHp4S1haMjhXZVB3UGRvMnVOdXhSU2t0NFpqR3dNRDZSY2NlM0dFeVhsak02WTFzT2hFUHN2Y09HR2c0d0lVcExDY094QjVZV0xCbGJPdVlGSEhrU0d1YmowNVVjZmZrWkFBRC8vekFEdDhORkFnQUEiCiAgLSBwYXRoOiAiL3Zhci9saWIvcmFuY2hlci9rM3Mvc2VydmVyL3Rscy9zZXJ2ZXItY2EuY3J0IgogICAgZW5jb2Rpbmc6IGd6K2I2NAogICAgY29udGVudDogIkg0c0lBQUFBQUFBQy82VFNUYSt5UmhUQThUMmZvbnZUaUcrSWkyY3hiOENJaCtzZ0lNTU9VVUVRd1pmcklKKytlY3hOazZZMzdaTjJWcE96K0NmbjVQZjd6NGVaemIzZkNQTURibkdDQXZhZWFzQTViZ05DVVBpWkk4VXh5cm5JTHRuejRGLzFRdkFWRENOak5uVmhYQ0lYNS9tMXFNcVB0UkFVbGFnQTMxU2FJeVNOaEtBVUp6ZVl3Q09yRjg4OUdaVXlSSjNYVjlNUG1uY1F3QXZ3TktZQm53QmxDa28wQTVwMWNHNWlqUVl3aG9EM1FORU1BdjV6cUhqUENzQ21qVVloUTBySnRQZjZWZXlkczB0eXprNS9qV3Z2dWxVcHBxVGpOZ252UzUwZ0lmblhueUtSVVpFalpxYVBKSVdQaDdGMWpXdnZ5Yk5qR3BLSGMrMVVETHpYNEtBV1RuaUo5cFd4blJ4ZTFpTnZWeEcvaDRQQzNiVGJkZXpCMkZqSCtxU3AvY0Z1M2NHNTFaMW55QWV1VjJwZ00wVnpTU05mWHlQaERERVNGT1cyRGVpOXdwNHBob2RLV0lBQW82T3AzamZ6OVErTUpiT3NoOVJxWEhaZTRmdTcwZVM1dGF3aVJ0TjVzT1ROMXczMlhBa0pPRVhXc25hWEhNZzRjS3NYZThuMnB1TDc0am5SeHRYOUJLaXhDYm5hRzVndU1BS0M5QndCQ3drWGRQOWNPY1V4R1RXOXZxajB4T3gyTjNtaFIxU1pnKzBxM09lZDF1NVU4MHJMQ0F1ZWd4SG1Uclk1Nm1yNmxORnNZVXZCVXJtSFFNVmxlSG5zL0tWampqTnZNOGJWRCszTmlIbjA3N1QralYzZUU0STIxei9acFVGVTUrbkNDY0o1WnAyeEh2UnBsdjV2ZGdSOXgwNXF0T2ZLQzJRSEpSOEJyVG9vMld2N1ZmK1YrQyt6STJFMUxMT2xmSXlXdCtlNlh0eTVQalF2VGFzOVA5S3l2UlNRenBJMXlzSmhuc2FIaE9qekxjVTRxcjFqWnV6SFJyT2h5MmxwTGw3R3J2UDdSMWw5ZmxiVFVUTXpQS0lCUS8rZDNiSjJ0ZThvZlM4cFE4QUU0ZGJaM3p0WnU4NUw1dFdPcm0wYzI1aVArNXV1NzFaK3NqM2djeHdaUXBienRyTFFDVzFJZENIRFUwaXU0dVNPSUhxd25nM2MrblN6cXNFRzdGNXFkNCsvdGtZL1Q5U1BmNkwwUndBQUFQLy9DM0ZjbXNJRUFBQT0iCiAgLSBwYXRoOiAiL3Zhci9saWIvcmFuY2hlci9rM3Mvc2VydmVyL3Rscy9zZXJ2ZXItY2Eua2V5IgogICAgcGVybWlzc2lvbnM6ICIwNjAwIgogICAgY29udGVudDogfAogICAgICAtLS0tLUJFR0lOIEVDIFBSSVZBVEUgS0VZLS0tLS0KICAgICAgTUhjQ0FRRUVJTUhNNTNLQ1dTYlNUazFPTkY2Q2VkNU5DRTd1TUk1L2dKRElIVDcxTEhCaW9Bb0dDQ3FHU000OQogICAgICBBd0VIb1VRRFFnQUU4YXRaYU1PdDZXSzZxek5ZbEg4NllJVTdpaCtOeStldzlIVW5WZGs2VzNleUZ0Z3BMVklzCiAgICAgIFUraEtTcFdQWE5NMjZQWDAzb21SK2JQeE1scDBIdlVJK0E9PQogICAgICAtLS0tLUVORCBFQyBQUklWQVRFIEtFWS0tLS0tCiAgLSBwYXRoOiAiL3Zhci9saWIvcmFuY2hlci9rM3Mvc2VydmVyL3Rscy9jbGllbnQtY2EuY3J0IgogICAgZW5jb2Rpbmc6IGd6K2I2NAogICAgY29udGVudDogIkg0c0lBQUFBQUFBQy82VFNTNCtxU0JRQTREMi9ZdlptSW9qYTl1SXVUajNBYWl5d29CQndaMHRUaUM4VTJnSisvY1R1bTl6SnpHUm1NYldxbkp5Y25NZjMrL01oNmpML04weER5UnlHUWRLdnFNRVpRL1dBTWNTOUFzMFFLQ2I4cTJmbCt1aGNUY1dUVzUzamFBUmFnb2VVdXBYSEtsZ0xRYUNDQTQ5QUcwdVZrWTBRaEtEOHptM2U3cyt2anh4YlZUWnhnTXY5TENCcXlpVWRlQVVmampaN2Y0Q09FNllEQ1RhWGJ6dkQwZWJnVjdUbkEraEEwdjRaNUpoM1RFS0JsTDlCd0xuck5zTyt0NnAzOTNSNnY0ajJ6OFdONytwb3l4RjNVWDl6SXo1OUJVVmRqSC8rTlYyQ3lRQ3RVSnA3NTIxL2tZUmNzNWtNN0UzV3NONDRjQlEyemNzeGZCU1ZMMjdPREtWMjlaYnlLbjNycm43WkZlOWRWZTZTMTdZY2UvZjNOZXRPNi9aTWgvclVGMkhXdUpXUkRhamtNSFhCaW5PaUtScHJRWi9MTEN0WVAwZFloaHhCc2FCSUFnR3hISE5rZnVjcWtTQVUzUTB6ZXZIREQ5Y3FkYUNIaGEzUGxuVHljQ1dtNUhzSHk0aFRsMENpVUxUSTBRM1hxM3MyM3h6UitxRHhaK0ZzalZIUnlzdGZUNlQ4TnlESWhRT0Y4blVUTFlvRDdyY2VQYTkzemZLK3VVSTBWTE1OOHNlakxEY3VqOURXNWVjeDNYSE1CR2FOdFNieitGVEg5OWd4M2ZOb1hNWVY1NHUrbnVURGlpV3JOcm5OWjlwZlRmU1BIOFlYSmVxVHYvUDZMM3JsazE3MGl4NEdjVjhCOFM4dmZlMG42ZTJnTnZQWDRmL1RVLzlJejRWRnowazg0Wkwxdm9RWmw2empwNnRtRlZVY2ZkMlRndGJwYnZDSFZmcjJlTGVmOVB4U0VHb0hVazJOZ05DT0Qwd25FaVJTKzU4dE12U3JYWTZROWpGQVdGbmJTUzBUYTVHVHRrWmRGWWdzMUlaRTBYN2lqVHh1M3RHcGZxRGQ1ejdOdWQzaTh4SFpoOUtzUDVKWmdpZGRKaDUxOGNZWERJaGxKYVBXS1ZhSm9yTzdjVFdaRmdTQ0x5Vmk4YzBNT0lZczAwUm5aQk9hOGtrT1FhemhTWE9BL0R0M1NoMGxZdU94RkR0MWkrYVQ0TFFGT1czZ2Z1bVM0dklTejB5TlZjYTg2NVlObGZuMFRDSUJPbFNzQkwrYU02Zk1kSE9ORFcrOFpkM2NxNE1xclV0SW1uR09iWjZGWmp6czVvT01uU2MvMjI3aXVrdmI0VkhxWmUwZVRsTTVXbmRSM245RU4yTzhOck5ZdElISDZDSUQvbStjL2dnQUFQLy9kc1JQdDhvRUFBQT0iCiAgLSBwYXRoOiAiL3Zhci9saWIvcmFuY2hlci9rM3Mvc2VydmVyL3Rscy9jbGllbnQtY2Eua2V5IgogICAgcGVybWlzc2lvbnM6ICIwNjAwIgogICAgY29udGVudDogfAogICAgICAtLS0tLUJFR0lOIEVDIFBSSVZBVEUgS0VZLS0tLS0KICAgICAgTUhjQ0FRRUVJQVc3V1pnOGFUbE1GU2F3ejNHZEx3TFBOQkJEdFI1Q0dtVHVJOC8vMldNWG9Bb0dDQ3FHU000OQogICAgICBBd0VIb1VRRFFnQUVzRmQwcVpuS2RNTU9oamxNN2RWaXdqS0l3Rkd5enVSRzkrTTFDb1hrRmZlTWxjeU5jbkdnCiAgICAgIDJIRjl2R09GcGIyMkg4cXRzOGpHVSsyWVRPbVhKOUZpd1E9PQogICAgICAtLS0tLUVORCBFQyBQUklWQVRFIEtFWS0tLS0tCiAgLSBwYXRoOiAiL3Zhci9saWIvcmFuY2hlci9rM3Mvc2VydmVyL3Rscy9ldGNkL3NlcnZlci1jYS5jcnQiCiAgICBlbmNvZGluZzogZ3orYjY0CiAgICBjb250ZW50OiAiSDRzSUFBQUFBQUFDLzZ6U1M1T0NPQmNHNEQyLzR0dGJYelUwMk9yeWhBUUlFalRjRkhjTjJNSGdwUlVsd0srZjBwNUwxY3pVekdheVNwMDY5VmJsemZQLzUwSEVwZUgvYkJJbDFLRTJKT1ExMVJpbDZKcllOcVFmQWhSRklDZ25LTnlFYjN2TDIyL3ZuMlp4YmJJckR5UXNrUkRYdXBHck5lY1lKRWdXRTZWNUtzY1o1eGlqK3NaTWRpOVBpNjZ5aldQbGhnM0h4Rndsd2xwaDByT1JLcTh1UXlaTHhSSVlHRzVVT0pKQjJ6eUhZOTR6eVJURFRjOGtHVFlTR2haVFJlRzM4T01yTU5pR3gvSzhPNVlIUStZcDlPSFlXTm9LaTU0bGJHQk9vNGpLdmVWbFIwZXAyOEJ6K3VzZEF5OHhGMEFXVlRUSmprNlFWcFFkVE5SbEthODEvdDE2WnJZVzg4Y1hqdUtnSDV5ZW44Y1ZmOGpsYlNNZlZ4SjRPVnUzNGo3UDBWZzhqUGZwZVhHTzA0bWN3R3ltNUplR1AwTEpYS0t3eUhFVzZXdmczaHNDamtHNExvTzVDMFphRVVYUW0rSU9BNGJnYTY0OC90cGRJWlFUelZuT0VoNHRqQS93clM2enB0WitPa3VLOEdiZXZoQkRQd0ZVOFp5aFQzRDhxYUcvNzd6TDBUNnRINGV4ZFlaZXUwZDZURHpsTXJpNHRuMTFZMll0RURBYjlBWVl5VzNLN2M3SjQrMEVJMkUrMW1ZeER3N2J4MkpiRnNiTkNQU2I5bWJoWExmSzFhMGhGQUd0Z1VrOCtkeldFSlAxaXZiTG1BYWpYTmhuVXk5OVVwcm56cC9kUkJ6ZHI5dkpTWHRSSWlIK0s2OS9vM2ZBdGczeEgvVFN6REdhK096djdyblZkMFZSUkNLZS9oZjBLUHBiZW1MTkpCaWhKQU9UcVZvbFpHQ0ovOGxzMXRNRXZwQUlNd1NNdVc0N2xvTXhGTzhMUGRoa2V2NGVBVXZLNlpPZXhSSXlNb2wyRERFWERUL1ZneUMvZndNbzRvRk9BYTNta2tmakpaOTE3c21kNzd0dk45UHdPa1dkdUxWaXNWUFp4Yjk4UXRyVnJXLzY2NmxWVHhabW1IYWxmekp3WW5XcUVsdGowMXpLYTMyZUdjSEhLdGVMVmt1dGllUVNBUVBycFFUL01DUFBRbXNKNitjVHZPaEZqcUFFOEpNbVEvclBydUFiRGFGNFgxWGhLZnJ3K2JlY1hkb1pLdHNpclVpTjV1alB6WXVRQWtZT0hBaWM4NDZHRjJDYTMxd0tiMG1kcGdwUE4vczk3eTVXZHk1VkhpM0dybTFiT0ZiS3BuaHZsam9FRTVZZGRTVktkaHZpVTRuVDJXdzBOVkw1Um5xcUExSUdmYjdYdTMvZzlFc0FBQUQvLzF0RFEzWEtCQUFBIgogIC0gcGF0aDogIi92YXIvbGliL3JhbmNoZXIvazNzL3NlcnZlci90bHMvZXRjZC9zZXJ2ZXItY2Eua2V5IgogICAgcGVybWlzc2lvbnM6ICIwNjAwIgogICAgY29udGVudDogfAogICAgICAtLS0tLUJFR0lOIEVDIFBSSVZBVEUgS0VZLS0tLS0KICAgICAgTUhjQ0FRRUVJS0lNcUhkWmxiL0duSUZwVXUrQzd1L2wrR1FKWVh5Tzg1WkVyVDVhS1pWNm9Bb0dDQ3FHU000OQogICAgICBBd0VIb1VRRFFnQUU5ZFIrVmxGTFVkSU1pM0J2VlVRaFFwc0gzVlBnOHVmRFJTTHh5RnhRbnpPUXVqS3JXanVxCiAgICAgIEVMSFlNUHNndDhZQnpidTEyNW45blNVK2orQTc3d2pmRHc9PQogICAgICAtLS0tLUVORCBFQyBQUklWQVRFIEtFWS0tLS0tCiAgLSBwYXRoOiAiL3Zhci9saWIvcmFuY2hlci9rM3Mvc2VydmVyL3Rscy9ldGNkL3BlZXItY2EuY3J0IgogICAgZW5jb2Rpbmc6IGd6K2I2NAogICAgY29udGVudDogIkg0c0lBQUFBQUFBQy82elRTNCtxU0JzSDhEMmY0dDEzM29nZ1hoWm44ZFNGb3NTQ0xrVUVkZ2lLY20wOWFnR2ZmdExkSjJjV001blpUSzBxVDU1VS9xbjgvdi8vUElneTd2MFAwMjNBYlk0aG9GOVRUWENPYmlQR0VMSUNGRWRRY0hrNFNIMXlhOFlCbndmTGxXNXFMc21LZ0l1SzRuYXBTdjlkU2dJbGRHSVhLMjBOTVFtbEpBUk43OElVajZ4WnZYSThyWFBtVlpzSTFVbTBCaEZrbGsrS21Ram9LRW80MlVvZnZCRjZRYmpTL0FCTUVheFRXK21qVjlKQmpLRDhnQTZmTTRGNXp3bWNVT0dGQ0lTd2pWQ1BEZm5JV0ZobjEya1o3NkhYdkxHYSthVG9SU0FHWVZlS3F0aHh1NFNQcFk1Qnh2elhuWURNaUN5QXZxMGl4OSt1MHNOcE9oSldoRnE3bU1xbDB6Wk11blhENnRVcTNhMnRUWnVuSkVyZTIwc2lVN2JjdmU2enVmRlNUYm0wV3AwdjFyalB6dDRqMnJDKzFJNzBtZWVwVndwR0ZTbGlFbTcxZDVET0JJRWtVREFtWU1sZ3VzK3BvbWlpcEMxQUlEZ3ZsU08vZG4wTm9aamFmS3hNMzE0YVZkUTZlN1Z4SHFZUmltaTNzMTRYZ2I0ZjRFckdBcVZnazF1WHIzM3o1ajdwQ3F4ZW80WDU4M0svVytmbzUwcEF4ekMrc1oyWXJSQUlESG9CZ3U0eHgvWGNlVmRkSTdzMXE5TExtUTZjdmN3bzJXWlByV1RQNDJoLzNQdlJmUjA1cnVGS1ljTE4rWm1XaitYY1lvVkEzZVQ2WmsyZmxadTk1TVVuUnZaVVpNcy8yS3l0eFEvdGl4UDF5RitKL1J1L3FzUVlndXR2ZmlnOTFwdlE0ZDV1YkIvNjIyQzgzL1BnUCtSWC9DMC9Cc3RCa0wwaEFqNTRBVmdpNEwyb08rVVMyZ2dzUDcrZmdsSjVPbnJqSmxxL2pxWjhKTkcyMUJJOFZja2hIQ1NocGg4VU01L1FYb3hjSFFJSVVKSDlpc3pSbi9FRlFzckRBQkpkN2R6V2J1MHBlMFlYZG9KdzV4aUNkZS9FRi9lNXNTaGI2MDBlSVNDSm1jZkxoYkszYzRPRVVkWWF6MEJQb3NGUGJoN1BONW84a2cveERIblRpR1licmN4TzUwb1M4RDliNDhqbEp6WDZCU0dPRlZGZjVJSnZubnNGaWlKdE1rTCt2VHlqZGlIMy91MmlWNHRUZDVzRk9tbnBqcHdHOW56VnE5T29LMXo4YmhRRnhja09RR2xieVM4Z3JNMnhxNisyczl2YnViVE1kWHRlSzVjY0JwcWUrM2d4RHU1MGNJSmlyamM2WEZHN2R4L1RURTA2TTN3aHJhYXowU2tFN2hkdyt0aTM5Yld1TnBPMFkvN2pQb3ZoeHoveCtpTUFBUC8vSWNZODRkNEVBQUE9IgogIC0gcGF0aDogIi92YXIvbGliL3JhbmNoZXIvazNzL3NlcnZlci90bHMvZXRjZC9wZWVyLWNhLmtleSIKICAgIHBlcm1pc3Npb25zOiAiMDYwMCIKICAgIGNvbnRlbnQ6IHwKICAgICAgLS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCiAgICAgIE1IY0NBUUVFSUxZdW1ZL0I1Ky9YenB4cm9jK2sxcXdwZFdqQmdhdktrQVJFZ0pxeURZczJvQW9HQ0NxR1NNNDkKICAgICAgQXdFSG9VUURRZ0FFKzlYSE9SOWFXZTF6REdnVm43MVE4SG5tR1FLbG1HbDk5YVNKNUxuZGFEWFpQbmhaUWFHOAogICAgICBTdnI0NjJ2d21qODVuMEk3SkN4Y2ZOdFhMR3hqYkV1ZGRRPT0KICAgICAgLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQogIC0gcGF0aDogIi92YXIvbGliL3JhbmNoZXIvazNzL3NlcnZlci90bHMvcmVxdWVzdC1oZWFkZXItY2EuY3J0IgogICAgZW5jb2Rpbmc6IGd6K2I2NAogICAgY29udGVudDogIkg0c0lBQUFBQUFBQy82elR6WktxT0JnRzREMVhNWHRyU21qUXhzVXN2dndBRVFKRWc0STdHelg4cUdockcrVHFwN3BQMTVtYW1xazVtOGt5OVZYZXQ1SW52Mzh1UkgwVy80YnBRaktQWVpEMGE5ZmdqS0dieEJoV1d3V2FJVkJNcFBmOWliK3l6ZkZzN3VxSkRJYkxnMlFOaEVpcGE5VTJTU29FZ1FaYXZtVGFZRkNRbFJDRW9PTTd0L205UE0wZU8yenA4alJ6OWhuMDhkQTZDVkU5bC96SmtaTVR5V3hPcU9ZTlREZ3BlNE1mdTV4SS9zSWxHemlCQ1plczU4ZE9od085Y0Z6NllHVVV0RmJiSVI2aWZINHM4OVd4dE1WOTY2K3FqYjk2R3RFNnJnU2hkaUtWa3hEYTg0SHB0UVNKVlBsZGw2Ry9xbk9FZEl3QlJEaC8zS081MjdYR1MvckJHWDdXbytrQTBURE9sdXJabXVjUG05MUk4ekxMYTc2bFREOXFTNjV0NjdBZEpoT1VIcXZSKytrMWZOU2pMbUhHYkpjWEcyVjVxZW5JN29YclFrS0NWTHdLaEl2ZzRGSUVIRU5SYUtJTHNscVlFa1F3UnBCcDBCU05COWdaUDRZZDZpbVJwVFliRXVqZC9MUVFoeER1bTlqdnpja2VlYWFyZ3g4SE5BZ3A3WFdRUmJPZEc5NzJjNFAwMDRPem1yOHRnL3g5VlQ1ZDUwSTFWZ1VMdXcwYkdwT0NabVFwUUM4VXF5QXFkY3VYdHlwdE4zTjdweGZPWmpEZWc0L1I1YU5lSjRwRTNpU1pEMlhqVE5LUmhwckNlQ2RTWmxZaFBXOGlDc09kelVyTHVURi9XQStQRVh1Ukp0UFl1QzVHaldyb0g4YVhLeHFUZjFyN2xjTzZ3UmdrL3Vrd3BLL01GdkZoS3ZMVDhKcGh0akJaS3Y4UGh4aisxV0ZCQnFaaldmUzhZUlluYmM4YitseC9KL3dxd1BoYmd0ZHFxb3ZnKy80eGlKOXZRVUNVUkNpZ2JrcXY0NmdMR2tjMTUrdnFZbXlkZzMydTZDV1gxaGEvVFh2cVZtN292Vnpydy9vTWIwdmIyOHdtdmFVdXUrY09wdHNsZWNPdFhLNG5kTmVWL2lCeFlZeWNlM20veHBoVDBFUjlVVWwvV0JNRWxPOXpjRCsvMDQ1K3V0UEM0OEEvZmVwQWZNMG1Ca0lGOWZBNFArRDNvQmJ1L2p6eWxtdXpzcVpXemg5SnVPRFErUmhmL1NWM1psK29UUVdjWnBnSlBJNlNXaGhCcTlneW04eG4xZ2d2OXM5TGhxeWJ2eG1aVzNadDByQWJYNWl5cjRxcGpVTXpKNDl2TGkxSUpyRkl0MlhyVCszU1NMYVZYTnh2cTdHTUxtSWRpTWd2L292VW53RUFBUC8vUGVJQXE5c0VBQUE9IgogIC0gcGF0aDogIi92YXIvbGliL3JhbmNoZXIvazNzL3NlcnZlci90bHMvcmVxdWVzdC1oZWFkZXItY2Eua2V5IgogICAgcGVybWlzc2lvbnM6ICIwNjAwIgogICAgY29udGVudDogfAogICAgICAtLS0tLUJFR0lOIEVDIFBSSVZBVEUgS0VZLS0tLS0KICAgICAgTUhjQ0FRRUVJSURJTENRQkZCU2ZZWTRjYnZJYnZxLytybU5wSXY0WVlMSTFvUkNueUk5K29Bb0dDQ3FHU000OQogICAgICBBd0VIb1VRRFFnQUVDaWI3U3lmS0pOajdqQ0Fzb3Z1c3dDOC8xRW9NcE5KN3R5TEE0OXZWNGpHaENNTDR0VTF0CiAgICAgIDlYMnMrZVFUNVlmcTV1eXI0dnFEaVBYVjJHWU5SVDlPRXc9PQogICAgICAtLS0tLUVORCBFQyBQUklWQVRFIEtFWS0tLS0tCiAgLSBwYXRoOiAiL3Zhci9saWIvcmFuY2hlci9rM3Mvc2VydmVyL3Rscy9zZXJ2aWNlLmtleSIKICAgIHBlcm1pc3Npb25zOiAiMDYwMCIKICAgIGNvbnRlbnQ6IHwKICAgICAgLS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCiAgICAgIE1IY0NBUUVFSUNidUNJQ0tpQmsweUtqc1F3RFFqUFVFTkwxK0d1bjltaW9jZng2Znhzd2NvQW9HQ0NxR1NNNDkKICAgICAgQXdFSG9VUURRZ0FFZVA1cGIrTkQ4bVdlYnYxNDFSVlZSRmhNaUUvSkltRUEzSWxBR0h2Zm1UUWNSTVBsSmIwbQogICAgICBzOFY5N0tGbDkwY1luWmZnM1JTSzNpOTdsYkRSS0hUdHF3PT0KICAgICAgLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQogIC0gcGF0aDogIi9ldGMvc3lzdGVtZC9zeXN0ZW0vY2FwazNzLXJlbmV3LnRpbWVyIgogICAgY29udGVudDogfAogICAgICBbVW5pdF0KICAgICAgUGFydE9mPWszcy5zZXJ2aWNlCiAgICAgIFtUaW1lcl0KICAgICAgT25DYWxlbmRhcj1ob3VybHkKICAgICAgUmFuZG9taXplZERlbGF5U2VjPTFoCiAgLSBwYXRoOiAiL2V0Yy9zeXN0ZW1kL3N5c3RlbS9jYXBrM3MtcmVuZXcuc2VydmljZSIKICAgIGNvbnRlbnQ6IHwKICAgICAgW1VuaXRdCiAgICAgIENvbmRpdGlvblBhdGhFeGlzdHM9IS9ldGMvcmFuY2hlci9rM3Mvbm8tcmVuZXdhbAogICAgICBbU2VydmljZV0KICAgICAgRXhlY1N0YXJ0PS9iaW4vc2ggL2V0Yy9yYW5jaGVyL2szcy9yZW5ldy1jYXBrM3Muc2ggL3Zhci9saWIvcmFuY2hlci9rM3MgazNzLnNlcnZpY2UKICAtIHBhdGg6ICIvZXRjL3JhbmNoZXIvazNzL3JlbmV3LWNhcGszcy5zaCIKICAgIGVuY29kaW5nOiBneitiNjQKICAgIGNvbnRlbnQ6ICJINHNJQUFBQUFBQUMvMHlSUVhPYk1CU0U3L3lLclVZRWFLcUFYVThtbmlUSHp2VFNVMjkyZlZDa2g2TUJCSlZFYkUvSWYrOEkwalkzZUR0djM3Y3JwY0g0aXVIcUNuUW1oZTNEVGZ5dTIxNDFFQlpiVEJQb2JBS3FaSTlQRUJwS0RzMVhYd2JwR3h5aXZJZWdqOVBTa1IvYnNJanZ1LzNKUHNvajJWQ3ExcEFOb2htZnFLVndvMXhJOXZFUzQzbHRyQWJ2VHhhaUM2WWpYTjhXREljSTVDOCtVS2RDQytPRlZNRzhFTVJ2TUw1bUg2N29rUjU1cm1VZ2lERW15L083VFlWcjhGdzFmdXp3TUx0UFVHT0lVVEprRURWV0JWSnM3cXFpd0hNL09zOXduVjdTTHRYcDkvUkgrck5JNnQ2aE5pM0IySVhQazNzaFY0YldsNS9uS0VJT1pobkdSUGZRL1ZJWGdmRzR5WlkyUEdsa0szMWZpdklMMTlrL2NjS1Q5SFM3aVZBVGdvTlFxTVIyaCt5WHpURGg2R2lBK05ZajIxZGllM2hkcmQ5MmNSNzloTVY2U0hSdkNSTk96eEhUa2RRUURuUWVqTHU4MHpEK3V2eW51emNHY1F4Z1hJOS95ZWJYLzkreUl4K2tDM1BCczNmeUp3QUEvLzlzdGUrbUtnSUFBQT09IgogIC0gcGF0aDogIi9ldGMvc3lzdGVtZC9zeXN0ZW0vY2FwazNzLXJlbW92ZWQucGF0aCIKICAgIGNvbnRlbnQ6IHwKICAgICAgW1VuaXRdCiAgICAgIFBhcnRPZj1rM3Muc2VydmljZQogICAgICBbUGF0aF0KICAgICAgUGF0aENoYW5nZWQ9L3Zhci9saWIvcmFuY2hlci9rM3Mvc2VydmVyL2RiL2V0Y2QvdG9tYnN0b25lCiAgLSBwYXRoOiAiL2V0Yy9zeXN0ZW1kL3N5c3RlbS9jYXBrM3MtcmVtb3ZlZC5zZXJ2aWNlIgogICAgY29udGVudDogfAogICAgICBbU2VydmljZV0KICAgICAgRXhlY1N0YXJ0PS9iaW4vc3lzdGVtY3RsIGtpbGwgLS1raWxsLXdobz1tYWluIC1zIEtJTEwgazNzCiAgLSBwYXRoOiAiL2V0Yy9jbHVzdGVyLWFwaS9rM3MvYm9vdHN0cmFwLnNoIgogICAgcGVybWlzc2lvbnM6ICIwNjAwIgogICAgZW5jb2Rpbmc6IGd6K2I2NAogICAgY29udGVudDogIkg0c0lBQUFBQUFBQy81Ulo3WExidHRMK3o2dllJUFNIbkVLVXJNbmJOOHJJT1Q1TjJxTW1kVEoyMm5TT20ycGdFaEpSa3dBRGdIWmMyL2QrQmdBL1FKcTJtejhlazFqdUxoYTd6ejRMUFgwU25URWVxVFE0RTBLdnBNam9JcHk2aHdzcUZSTjhFZTY3NTRSb3NnaG4xUU9UaS9CNnNoWHQzYm9YaW5MTk9NMFdrU3g1RkdlbDBsUmlVckRJTENzdFNZRlZHY2RVcVhFczhpS2ptcm92eVlZd3ZvZ3VpSXd5ZGhiRm1TaVRTTVdTRlZwRkJaWFlTRVhuTTRVYlRiVkplY0ZpdWppZnFlQVVVTmhzQWNFQ3pDS1Y4Qmx1YnFBdmpjbUdjbDBwMFVUVGhTdzVaM3pqWG1uSnFGcE1KKzRwWXpuVGkwclllclVxWmJaSXRTN1VQSW8yVkkvUFoyck1oQy9TbFZkbFhyMkl5V3JOTWxvOTVVd3B4amNMKzdBbUxBdE80UWxnV3U4bFlUS2kvSUpKd1hQS05YSzdHZCszYklOd3ZUdzYrWGo0N3QzcTdleGtkZkoyK1dIMSt2Mm5vM2Z2RDEvUDhTMkNKd3ZRc3FSZVhLcmRCaDhPUC81bkVacS84NmhVTXNwRVRES1RIZk5JRk5yOEV6eUJXT1E1NFFuZ0M5QXNwNkxVY0JBbDlDTGlaWlkxS2wzSVVDM3hZakpCVlR6STFlNElyZ01hcHdKUTUwam5FTzZob0VvbWtsR3ByV1Q5R2FEd1h3Z090dmRkaUM3QldvMEZWeUx6ZCtORXB3ajJQYjhPRGpyU056YzJCclV4RTNqUGxzMEg4NDRtbmpPQWZqeGN2bnZ6ZWc1R2VYaTlQMytHd24xMEc5Q3ZUTU8wMWtWNTBsVlZxa1g0S29pSm9oQzIrb0h4b0VxNUVRd1pvVHloQ1ZBaXM2dnY0SkxwRkp3eVQwbXBFTHg4R1RoUFIrYmZ2UkZJcWt2SnpRTlZKRzZyb3Y0QWN3b1RGNjdHY1JOOXFMMkhONzh2UHpyM3hTVzNlemtGL0RlWXpicnY0bFJjY3NEWXZiS3hyb052ZkFHa1V3b215U0djUWt6NGpvWXpDaHQyUVRsb0FlRStxalhPR28yNVNKekcyVC9VbUpJTEN1WjFMaElLNGF6Tm5LS296K0RVVlZMdGR4V2FTWkNmSjB3Q0xreXhUQTJBUlFpMnR5RW0ya2tmSEZnWHRyZEI1dTVOMXhzdWRNcjR4bmhpZGtZU2MxUmFnT2RsNDA2YzB2aDhKYzF4U3VyY1dndFphVE95akVORWRSeEp3dU9VU2dOekprL1hiRE8rSW5ubWxUcUs5dDdPMUErdUFGVzA5eElTRVR5QmphUUY0QzlNd1EvTDFTL0xrNVBsMFUrcm41ZEhQeCt1ZmpzOGptb0Z4cGpaU0JENnlPT3ZRa29VRUE3MGF5R3BNc2dQd2lBbzQwb1RIbE13K0E4NkpScDB5aFRrSkU0WnA1QUlxdW9qbVVPNEd6aVBDQk93TStqUzZTSCtMOEYvVC9DTDFlZTluWjZEa0ZLU0FPWXdEVVlvU0FSdnlyU0NIalVjUkE4U3d5bXFvblBxWWFuVDcvSk5tRlpWMG83ZVJUaU53dXRHOU9uVHZlaldRNStxV3F2NnE3NUJBVnZEYVErd1ZVb2tUY1lxUmZENXBVa0tIb3lIMTRQR2tUVUxaQTU0M1VIMnI0V1FXcUZnMTFYb0hINDlPWjYydXV5RytrQlRja1UxTEg4OENjcWNxSE9ZZlA5OTRCVEJoMCt2NjM5eEFRZERsaXdrK0lBUmpQb0dUanZyZ09tWEdrKzhDdWtFcWNLeWUwRXM2QWV3ZHNlRHFVazNoSTNEY1FJby9QRHB0UzNST0lHb2t6R0p1T1NaSUs3czJOcHZYbkVwTTY5elZlZGszMkoxc240SEdNZUNjeHByWEhleDZYUEFPQ2RmN1F1WTdrOGFiRzFJQVFwb3BtaFFwWkh0Z3ZObnpmZjdrMXU0M0ZBTitBdGdEVlBBN3dFUEtWbXpwalZSSGFjK0NIdXlmVmpyYkxsenZyYUNzOHltNVBhMlNWZ0Y5eXhibFg3WE5hQldDWUN6QzZUSmtjYm5GdWRyQjJqaXVuWGxudWt6UGlUV2UxSU83b2ZNU2dwTUFSZEQ1cWQzbEo4YXpPakdVcFg1WUl3TUd3dDNWVXIybi8rZktuUHJ3Y2h4cDNwOWF3djJiZzJMdkUvakl5RUtweFpOellyZHJqSFQwLzRkY05FTHBGVS9ITFJLZjhzdGJHYVkwMnhqMm03QXFwdmpvU08rTlNrUStCenh0emZISjh2M1I0dlFKLzF3aDBXZWZEdzgvcml3M0RGczB4dFUray9OK3Z5ODJ4NHJtMVZPUEVwaGZRYmJQZG0xS0EyUTc5cUg4NWtDakN2ZG83dU1vc2t2SXloNHQ2blpObGMxZUZseTVCaGNqYnpHRENCRDR2WU1pWVU2YU4wUW9yMmFsZldvekpCQlpudG9SOEVjQVRJUkpsYzFZbHJEcUdGM1ZSRFBaNjRuOWdMMzcrWFI2dlh5ZVA0c0hIZ2IzWjdQRkxLa3VsYVRFclZTVjByVDNBR21oNWJ1ZGF4OXlLdy9VNXBVVkoydG9hK293dFgyZXlzTkdIT0J6ekpoYzlZZnppb0F2VHNGbGR4SXR4QmwwMjVvdFg1TE5FR3dIY2dZVjZyN2xwd3JIdFl5dFNxTGY3d1JwakNKTmJ1Z2dQR1hrbEY5UjMrVG5SVWhldk5GS3RqNUU3M2F6VzR5c1JtaFYzUFlRNjlPLzBUd2VlZEJFcmpYeWZRMXE0NjlQS05PYU5IdU9YSmpieFJMbWtRa3lSa2Z0M0x1dTRMb2RCRkpTcEtydngxLzZVM09kamh1dU1zRHRxeGdaTll5TXdUMzdKU0tTcjhXN2JyT0FPTldzamJkdmtGQVNwM0NaU3BJemdBTDJQbExDVzU5dmg0N3hqQTJtcGQ4TGV3L25PVDBkc2NmOTBaZTZMMGRrNEpGRjlPSWk0U3FtdWtaQlUvZG9jN053dnkyRGU4M3VHeWJPcGJrc2w0MEZwRS9HZThmYkRjem9rckY1U29UbTBkeTdTOVJTazR5WjU4TFhKQU5sYWJMelNhQXkrSEMwUVpqbkFoeUZ5cGlFM1VFeDVuWVZBekRjZGVtYTFaWEV5MXJyY2ppcDUvZWZEeitZZUdWbXlFeE1rYlZGQitUVlV5bFptc1dtOG01cCt3QWhVNkJOZXBNSmszTHNGYy9aZ1JyclJhU2NiMkduZVptNmc5T3Y5TFlWUHlXK29PYmVXRUNiY0wyTU5ldi9wb0NXU051eExPRDV2ZVRocnE1cFVCZDhiZzUrRUxTZ2tqYXR0cnVERGNBVHBJcUxTUnQwYWwvb3IzbVEwQnhVcWhVdEMzR2FVaEE4T3pLOUFiU05BYkhtNTBlTkdEY2hGa04zUXk1QlJmeS9rY0pVK1FzTXh5dERuc3pVSldjYVROUTJmeXZyOHFxV1hOb1h5MGtWa3B0dGphVllOUjFMbU1jUTU5M0NHcmpqam1Fb1MxS3Bkdm9qZ2ZYdWtNaUZKSjYwM0l6cDFtWVZWY3ExdGs0aVY1TXNObGl6TlRZbEhJVERDZGd4cVNINWUvZVVweFR5V25Xek1TYW5EOWlFd1gzNGEvUjNseFY0TnhQV3gvcE03RlJWZHphQ2FHdFphUGxHem5WL1dNUzNOd0Vib0twZVpVRk5yaXBieUZnNTgrZmpuNkZUMFptcHhlZW1nekc1RWN6czNOS0UyVU5mQWVYS1l2VGgyNFZhbnJOTkJvZ2p2V3Q3ZFZpR3BSY3N3eDh6bHpkQkZTUjBmSUtBYzUwKzh5YTh2R2NmVHRUUFdTSlJaa2wxWkJUYWFhSktaUkdMeEN0YVY2WXViUWREcXAzbnBSWWcyY2FkRHZnM0RYcUx2ZHNWZ0tuWHpVSVN4V04yZWx6VUc1YWFIWWY3dTQyVnA3QmREUUtWRVpwQWRQbnJ1aUc4K0RremJ2bDBhKy9yNDQvL0hMM2hyaHo0MXVoVkN4NEx5ZThCUlR1ZWw5OE95VWRJZTk2ZGhDN0xHL3pvY3RIYlFmbFhYU3BQMmdRM3BIUW9TdUxtaXY2aDkxODNzUjUwc2t5UXh1ckhPdTcrcGRnL0Q3TzJxdzFtVEdRcExQSnBEdHZWdFNodWdpL0h6anUzVm5DN0w1aWtWTW9DOXRkWERMbGpKZWFxcGZBTkd3RWRST0t2R0o4Z3pyWDROK21yaE0xTTZYN09ib0YrNVBSeUwrVGJ1dm1rakROK0FaTVgrcWExS0kyaHg1UC9abkxmTytuZ1k0dXBxeWFPM2R2ZmtjZm5qTWU0dXZqSlByL0NTNG9sZlp4NkpMd3hRVGJCRERyYlNZM2NQK3dka3RsaXZ2VlBlS2JxVmd2UHg2UjlsVjM2dUpTTXEwcGI4dXE3YjFDYWIvNStoZnVuZDhLSGZQYjNnYkxKS3RmQjV2YXJhWFFQUW50Vm9kOWFoc0FqMm4vdDBYYlB1dEZ6SkwrQVZXRThRRkdlbXB4am1qWVVpT0xtR2lyYmlMWGJkUGVVbmYzdHFWZXdxMmhzWDhFbGJYYUVWVHI3TDhmb1hzQ2R5ZE9YY1piM3lyTGRmTjl3dVQ4MVMySzl2b0VUSEQvTHBrdWVsWFR1Nm9BNHZVcWQ2SHp2d0FBQVAvL090YnBqMGtlQUFBPSIKcnVuY21kOgogIC0gInNoIC9ldGMvY2x1c3Rlci1hcGkvazNzL2Jvb3RzdHJhcC5zaCBzZXJ2ZXIgdjEuMzYuMytrM3MxIC92YXIvbGliL3JhbmNoZXIvazNzIgo=
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-02T09:12:14Z"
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
            k:{"uid":"a53bc1f7-a905-4544-ac06-a60286986933"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-02T09:12:14Z"
    name: example-mbcrh
    namespace: released
    ownerReferences:
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesConfig
      name: example-mbcrh
      uid: a53bc1f7-a905-4544-ac06-a60286986933
    resourceVersion: "543"
    uid: 08cce00c-df04-4615-81cd-a5ed3c607257
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJzVENDQVZhZ0F3SUJBZ0lRUHRlbU03SVpsbjBkaTVUSHpwdkRVakFLQmdncWhrak9QUVFEQWpBa01TSXcKSUFZRFZRUUREQmxyTTNNdGNtOXZkQzF3Y205NGVVQXhOems0T0RneE1UTXlNQjRYRFRJM01ERXdNakE1TURjeApNbG9YRFRNMk1USXpNREE1TVRJeE1sb3dLekVwTUNjR0ExVUVBd3dnYXpOekxYSmxjWFZsYzNRdGFHVmhaR1Z5CkxXTmhRREUzT1RnNE9ERXhNekl3V1RBVEJnY3Foa2pPUFFJQkJnZ3Foa2pPUFFNQkJ3TkNBQVFLSnZ0TEo4b2sKMlB1TUlDeWkrNnpBTHovVVNneWswbnUzSXNEajI5WGlNYUVJd3ZpMVRXMzFmYXo1NUJQbGgrcm03S3ZpK29PSQo5ZFhZWmcxRlAwNFRvMk13WVRBT0JnTlZIUThCQWY4RUJBTUNBWVl3RHdZRFZSMFRBUUgvQkFVd0F3RUIvekFkCkJnTlZIUTRFRmdRVVAzSXpPQXg4WG1SUWZLQXRaTkd4MDVlQkYwOHdId1lEVlIwakJCZ3dGb0FVTDlkOEtzZUoKRHg2ZjRWSmJTSFhyVmN5ODRwRXdDZ1lJS29aSXpqMEVBd0lEU1FBd1JnSWhBTGN3a01Tc2hQa1pKM2R3UjRaegpySHUrcHVpV09nRExGNU9KemNqNDVQK3dBaUVBL2RRUEkwaEtFblpMRUF6dEk5YzE0c0lHeld6ditJMlQwSXdDCnFSK2pnakU9Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0KLS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJpakNDQVRDZ0F3SUJBZ0lRS0U3STNRTmY2UVhtejdVQ0lSMElQVEFLQmdncWhrak9QUVFEQWpBa01TSXcKSUFZRFZRUUREQmxyTTNNdGNtOXZkQzF3Y205NGVVQXhOems0T0RneE1UTXlNQ0FYRFRJM01ERXdNakE1TURjeApNbG9ZRHpJd05UWXhNakkxTURreE1qRXlXakFrTVNJd0lBWURWUVFEREJsck0zTXRjbTl2ZEMxd2NtOTRlVUF4Ck56azRPRGd4TVRNeU1Ga3dFd1lIS29aSXpqMENBUVlJS29aSXpqMERBUWNEUWdBRThQRXEvTG9IajRnam5xVnAKYTRmM25oRXBYVDFhQ2I2eEU4aDhLRjJxaWZXbkFiUzNGWjk1eDFncGR5ZEE2YVNEYkNrVFNXNUVkb2NHelRDWQorNHRjdHFOQ01FQXdEZ1lEVlIwUEFRSC9CQVFEQWdHR01BOEdBMVVkRXdFQi93UUZNQU1CQWY4d0hRWURWUjBPCkJCWUVGQy9YZkNySGlROGVuK0ZTVzBoMTYxWE12T0tSTUFvR0NDcUdTTTQ5QkFNQ0EwZ0FNRVVDSVFDL0xPaVEKSGtnSVNVNUo5MStDUmV5cFVCMXNHWiswYUlxalBLby9wSWczcWdJZ1o0RVU0WE5zOEVZRFVUQ1FQYWNrRzYzYwpPYWhUUnRzVi9UTHBRV0hRTEdZPQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCg==
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUlESUxDUUJGQlNmWVk0Y2J2SWJ2cS8rcm1OcEl2NFlZTEkxb1JDbnlJOStvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFQ2liN1N5ZktKTmo3akNBc292dXN3QzgvMUVvTXBOSjd0eUxBNDl2VjRqR2hDTUw0dFUxdAo5WDJzK2VRVDVZZnE1dXlyNHZxRGlQWFYyR1lOUlQ5T0V3PT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-02T09:12:12Z"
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
            k:{"uid":"0cce0888-38ca-41a6-b615-25e02f3afc02"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-02T09:12:12Z"
    name: example-proxy
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 0cce0888-38ca-41a6-b615-25e02f3afc02
    resourceVersion: "507"
    uid: c97a13b5-3708-4586-b61f-3175d7efa3c5
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    cca.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJoekNDQVN5Z0F3SUJBZ0lRQ0FRckxBRE5uN3lwTldYcWlnVjY5ekFLQmdncWhrak9QUVFEQWpBaU1TQXcKSGdZRFZRUUREQmRyTTNNdGNtOXZkQzFqWTJGQU1UYzVPRGc0TVRFek1qQWdGdzB5TnpBeE1ESXdPVEEzTVRKYQpHQTh5TURVMk1USXlOVEE1TVRJeE1sb3dJakVnTUI0R0ExVUVBd3dYYXpOekxYSnZiM1F0WTJOaFFERTNPVGc0Ck9ERXhNekl3V1RBVEJnY3Foa2pPUFFJQkJnZ3Foa2pPUFFNQkJ3TkNBQVJqMVoycFRXMThkRHRwQnhqT1FZUncKVEJTYzJLK0tNMHJCbHB2QmF1Y1hkTTN0Q21rQjNpaDBwZVc1V0MyeFlRdnBmSk04SUFEMTFXK3RGZkxXZ0U1cgpvMEl3UURBT0JnTlZIUThCQWY4RUJBTUNBWVl3RHdZRFZSMFRBUUgvQkFVd0F3RUIvekFkQmdOVkhRNEVGZ1FVCnZIUWFncVM2Mk9sWkFUNHNBcm54V2ZuN1U1MHdDZ1lJS29aSXpqMEVBd0lEU1FBd1JnSWhBTmo2SUZoWXdzb1UKSy9aSXg2S3BPalhwaEFXcy9kQzNNWVIwVXphNnpUVUZBaUVBMzNzVXB4WHR6dmh3SHBHaWw0VCtQeFNkeWVTcQovUDBZVVF0T0tJRThZQU09Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K
    cca.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSU9adDZteXowMlBreEwxREppandsdXc4T1haWldoQ2hQb1pndWlrejJGekVvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFWTlXZHFVMXRmSFE3YVFjWXprR0VjRXdVbk5pdmlqTkt3WmFid1dybkYzVE43UXBwQWQ0bwpkS1hsdVZndHNXRUw2WHlUUENBQTlkVnZyUlh5MW9CT2F3PT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
    etcd-peer.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJrakNDQVRpZ0F3SUJBZ0lRQmFibExWSElOU3pudDAreTJQcmRUREFLQmdncWhrak9QUVFEQWpBb01TWXcKSkFZRFZRUUREQjFyTTNNdGNtOXZkQzFsZEdOa0xYQmxaWEpBTVRjNU9EZzRNVEV6TWpBZ0Z3MHlOekF4TURJdwpPVEEzTVRKYUdBOHlNRFUyTVRJeU5UQTVNVEl4TWxvd0tERW1NQ1FHQTFVRUF3d2Rhek56TFhKdmIzUXRaWFJqClpDMXdaV1Z5UURFM09UZzRPREV4TXpJd1dUQVRCZ2NxaGtqT1BRSUJCZ2dxaGtqT1BRTUJCd05DQUFRQmlGZEYKcW5lY3VYaEdlQVZTSDJNR29QRE9NcjYyN2puNStRYkFURFozZFk4N3dGUjYyRFZYY24ydVQwWlh5T1pxTklkTApRYkRwTXVWSW1tTW1SWDkzbzBJd1FEQU9CZ05WSFE4QkFmOEVCQU1DQVlZd0R3WURWUjBUQVFIL0JBVXdBd0VCCi96QWRCZ05WSFE0RUZnUVVPcWgwazdlb3E0VDBEbkVTRGV5R3V2bDllejB3Q2dZSUtvWkl6ajBFQXdJRFNBQXcKUlFJaEFNNUxib2xpRkhTVUZkUTUzSm5mSndLRFd5RWFmeFk3enlLMXlIVGc2MG0wQWlCblVLdDFjdy9vM1Z2QgpsRTR6SGdNQ3g3QWVwVW5saWxrTC9hb0dPdHI0WUE9PQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCg==
    etcd-peer.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSURaayt5K3VsZkZndDNDWVZYQWpoa0NkMnltYno1YTZxd2hHWklqZS9xR05vQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFQVloWFJhcDNuTGw0Um5nRlVoOWpCcUR3empLK3R1NDUrZmtHd0V3MmQzV1BPOEJVZXRnMQpWM0o5cms5R1Y4am1halNIUzBHdzZUTGxTSnBqSmtWL2R3PT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
    etcd.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJpRENDQVM2Z0F3SUJBZ0lRVVZGMWtTbkpadFk0eHZiYmJSZ1M1akFLQmdncWhrak9QUVFEQWpBak1TRXcKSHdZRFZRUUREQmhyTTNNdGNtOXZkQzFsZEdOa1FERTNPVGc0T0RFeE16SXdJQmNOTWpjd01UQXlNRGt3TnpFeQpXaGdQTWpBMU5qRXlNalV3T1RFeU1USmFNQ014SVRBZkJnTlZCQU1NR0dzemN5MXliMjkwTFdWMFkyUkFNVGM1Ck9EZzRNVEV6TWpCWk1CTUdCeXFHU000OUFnRUdDQ3FHU000OUF3RUhBMElBQk84alFSem9ZN3ZHbUc4ZXZwR1YKRFBVQnZncnNnOVp3Vm9Kb2FBVXZoc0ozSlA1NGgrOTNOVXZjSm0xRFQ0dndkZ1gxV2tvY3FobjcxTDZPWTBicwpVNCtqUWpCQU1BNEdBMVVkRHdFQi93UUVBd0lCaGpBUEJnTlZIUk1CQWY4RUJUQURBUUgvTUIwR0ExVWREZ1FXCkJCU2VkZE5tUjZKUXBqN29zN0Jjc2JVZEVoQjhCakFLQmdncWhrak9QUVFEQWdOSUFEQkZBaUVBbll2SU5vQU0KSmtvYkhLSUZrZE5tckMyWXZvNHZuY3dZUjl6dnNzc0FsZHdDSURlM2MwQUwrTVZsMHdnY01yeVNtY0RVNzd6MwpFZEoxVW1oTEVjTHhZZTB2Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K
    etcd.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUZYaWFJaUs0QmFnTjJvNm1PL004UFVOUUdqdWIvc0E2bmhkdGVoVkhUR2dvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFN3lOQkhPaGp1OGFZYng2K2taVU05UUcrQ3V5RDFuQldnbWhvQlMrR3duY2svbmlINzNjMQpTOXdtYlVOUGkvQjJCZlZhU2h5cUdmdlV2bzVqUnV4VGp3PT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
    proxy.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJpakNDQVRDZ0F3SUJBZ0lRS0U3STNRTmY2UVhtejdVQ0lSMElQVEFLQmdncWhrak9QUVFEQWpBa01TSXcKSUFZRFZRUUREQmxyTTNNdGNtOXZkQzF3Y205NGVVQXhOems0T0RneE1UTXlNQ0FYRFRJM01ERXdNakE1TURjeApNbG9ZRHpJd05UWXhNakkxTURreE1qRXlXakFrTVNJd0lBWURWUVFEREJsck0zTXRjbTl2ZEMxd2NtOTRlVUF4Ck56azRPRGd4TVRNeU1Ga3dFd1lIS29aSXpqMENBUVlJS29aSXpqMERBUWNEUWdBRThQRXEvTG9IajRnam5xVnAKYTRmM25oRXBYVDFhQ2I2eEU4aDhLRjJxaWZXbkFiUzNGWjk1eDFncGR5ZEE2YVNEYkNrVFNXNUVkb2NHelRDWQorNHRjdHFOQ01FQXdEZ1lEVlIwUEFRSC9CQVFEQWdHR01BOEdBMVVkRXdFQi93UUZNQU1CQWY4d0hRWURWUjBPCkJCWUVGQy9YZkNySGlROGVuK0ZTVzBoMTYxWE12T0tSTUFvR0NDcUdTTTQ5QkFNQ0EwZ0FNRVVDSVFDL0xPaVEKSGtnSVNVNUo5MStDUmV5cFVCMXNHWiswYUlxalBLby9wSWczcWdJZ1o0RVU0WE5zOEVZRFVUQ1FQYWNrRzYzYwpPYWhUUnRzVi9UTHBRV0hRTEdZPQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCg==
    proxy.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSU9YdEUxS0thZ2dLc1N4L3d5RkRPR0ZkMDg0UVN1ZjNPb0UwQWpBZUNiSDlvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFOFBFcS9Mb0hqNGdqbnFWcGE0ZjNuaEVwWFQxYUNiNnhFOGg4S0YycWlmV25BYlMzRlo5NQp4MWdwZHlkQTZhU0RiQ2tUU1c1RWRvY0d6VENZKzR0Y3RnPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
    tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJnekNDQVNxZ0F3SUJBZ0lRYVRWbWdhOUhUVTdjRmxCMFR6YWNhakFLQmdncWhrak9QUVFEQWpBaE1SOHcKSFFZRFZRUUREQlpyTTNNdGNtOXZkQzFqWVVBeE56azRPRGd4TVRNeU1DQVhEVEkzTURFd01qQTVNRGN4TWxvWQpEekl3TlRZeE1qSTFNRGt4TWpFeVdqQWhNUjh3SFFZRFZRUUREQlpyTTNNdGNtOXZkQzFqWVVBeE56azRPRGd4Ck1UTXlNRmt3RXdZSEtvWkl6ajBDQVFZSUtvWkl6ajBEQVFjRFFnQUVDVWsvamNKWXQxSnJ2UG05c0kwLzhub3AKdk9hanBuaE1hNVpQQWNVL2dhWGVaQzA3V0RCQlZtTmZjNmQyNm9TREo0ajg5eTZieFJ6dGprdXVrNDFvNTZOQwpNRUF3RGdZRFZSMFBBUUgvQkFRREFnR0dNQThHQTFVZEV3RUIvd1FGTUFNQkFmOHdIUVlEVlIwT0JCWUVGSm1LCkpJTUMyVEtreUV5WXByd1hzOXYzMmtzaU1Bb0dDQ3FHU000OUJBTUNBMGNBTUVRQ0lGbFJkSGNwUGdqRU5tSDAKU0hHNjcyenIwMGJMUlpXZUJsWFY2UVlqN3BrRkFpQVNDVm5DL2lVQ3FRaUsxTVZ0RXpFK0ttaXJGaytTTUd6WQpzTkl5VzZ6N1p3PT0KLS0tLS1FTkQgQ0VSVElGSUNBVEUtLS0tLQo=
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUtBR1NFNXZIWG5uS3llRzVIWktCUFNXNU45bWprQW5YcWhuZTMrMnZNMWZvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFQ1VrL2pjSll0MUpydlBtOXNJMC84bm9wdk9hanBuaE1hNVpQQWNVL2dhWGVaQzA3V0RCQgpWbU5mYzZkMjZvU0RKNGo4OXk2YnhSenRqa3V1azQxbzV3PT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-02T09:12:12Z"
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
            k:{"uid":"0cce0888-38ca-41a6-b615-25e02f3afc02"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-02T09:12:12Z"
    name: example-root
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 0cce0888-38ca-41a6-b615-25e02f3afc02
    resourceVersion: "501"
    uid: 0133ebe0-dd05-4b5a-b14f-ad55c5b5026b
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    tls.crt: LS0tLS1CRUdJTiBQVUJMSUMgS0VZLS0tLS0KTUZrd0V3WUhLb1pJemowQ0FRWUlLb1pJemowREFRY0RRZ0FFZVA1cGIrTkQ4bVdlYnYxNDFSVlZSRmhNaUUvSgpJbUVBM0lsQUdIdmZtVFFjUk1QbEpiMG1zOFY5N0tGbDkwY1luWmZnM1JTSzNpOTdsYkRSS0hUdHF3PT0KLS0tLS1FTkQgUFVCTElDIEtFWS0tLS0tCg==
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUNidUNJQ0tpQmsweUtqc1F3RFFqUFVFTkwxK0d1bjltaW9jZng2Znhzd2NvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFZVA1cGIrTkQ4bVdlYnYxNDFSVlZSRmhNaUUvSkltRUEzSWxBR0h2Zm1UUWNSTVBsSmIwbQpzOFY5N0tGbDkwY1luWmZnM1JTSzNpOTdsYkRSS0hUdHF3PT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-02T09:12:12Z"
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
            k:{"uid":"0cce0888-38ca-41a6-b615-25e02f3afc02"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-02T09:12:12Z"
    name: example-sa
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 0cce0888-38ca-41a6-b615-25e02f3afc02
    resourceVersion: "509"
    uid: a7952bd5-3e73-4e19-a8f4-8ac24841ee15
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    7dd5269a6f23: NTI3YmM3NGU1NDgyNmZlODY0MGFlZjFjYzA1MDQ5MTI=
    7dd5269a6f23.agent-token: ODE4ZjYwZWYxYTgxZWJjYTZkMmYyYWM1OTg0ZWFjNjc=
    current: N2RkNTI2OWE2ZjIz
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-02T09:12:32Z"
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
          f:7dd5269a6f23: {}
          f:7dd5269a6f23.agent-token: {}
          f:current: {}
        f:metadata:
          f:labels:
            .: {}
            f:cluster.x-k8s.io/cluster-name: {}
            f:clusterctl.cluster.x-k8s.io/move: {}
            f:controlplane.cluster.x-k8s.io/k3s-managed: {}
          f:ownerReferences:
            .: {}
            k:{"uid":"0cce0888-38ca-41a6-b615-25e02f3afc02"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-02T09:12:32Z"
    name: example-snapshot-tokens
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 0cce0888-38ca-41a6-b615-25e02f3afc02
    resourceVersion: "626"
    uid: 4bf09bb5-bdb0-4104-a986-e761e02affb5
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    agent-token: ODE4ZjYwZWYxYTgxZWJjYTZkMmYyYWM1OTg0ZWFjNjc=
    value: NTI3YmM3NGU1NDgyNmZlODY0MGFlZjFjYzA1MDQ5MTI=
  kind: Secret
  metadata:
    annotations:
      controlplane.cluster.x-k8s.io/k3s-token-ca-hash: d9d0f137c44853e2ac935e224f2c20698793a3563e030a8f3a60864a73ef9548
      controlplane.cluster.x-k8s.io/k3s-token-verified: 06971944c057ce212b59c29cea3cd92719924517540c988ea53bbf6102284d8a
    creationTimestamp: "2027-01-02T09:12:12Z"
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
            k:{"uid":"0cce0888-38ca-41a6-b615-25e02f3afc02"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-02T09:12:12Z"
    name: example-token
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 0cce0888-38ca-41a6-b615-25e02f3afc02
    resourceVersion: "511"
    uid: 7706eb47-90a0-4e66-b708-e17a66fc5260
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    agent-token: ODE4ZjYwZWYxYTgxZWJjYTZkMmYyYWM1OTg0ZWFjNjc=
    format: Y2xvdWQtY29uZmln
    token: NTI3YmM3NGU1NDgyNmZlODY0MGFlZjFjYzA1MDQ5MTI=
    value: IyMgdGVtcGxhdGU6IGppbmphCiNjbG91ZC1jb25maWcKd3JpdGVfZmlsZXM6CiAgLSBwYXRoOiAiL2V0Yy9yYW5jaGVyL2szcy9jb25maWcueWFtbCIKICAgIHBlcm1pc3Npb25zOiAiMDYwMCIKICAgIGNvbnRlbnQ6ICJhZ2VudC10b2tlbjogXCI4MThmNjBlZjFhODFlYmNhNmQyZjJhYzU5ODRlYWM2N1wiXG5kaXNhYmxlLWNsb3VkLWNvbnRyb2xsZXI6IHRydWVcbmt1YmVsZXQtYXJnOlxuICAtIFwicHJvdmlkZXItaWQ9e3sgKCgoZHMubWV0YV9kYXRhfGRlZmF1bHQoe30pKS5wcm92aWRlcl9pZHxzdHJpbmd8dG9qc29uKVsxOi0xXXx0b2pzb24pWzE6LTFdIH19XCJcbnNlcnZlcjogXCJodHRwczovLzEwLjIxMy4yNTAuMzM6NjQ0M1wiXG5zZXJ2aWNlLWNpZHI6XG4gIC0gXCIxMC45Ni4wLjAvMTJcIlxudGxzLXNhbjpcbiAgLSBcIjEwLjIxMy4yNTAuMzNcIlxudG9rZW46IFwiSzEwZDlkMGYxMzdjNDQ4NTNlMmFjOTM1ZTIyNGYyYzIwNjk4NzkzYTM1NjNlMDMwYThmM2E2MDg2NGE3M2VmOTU0ODo6c2VydmVyOjUyN2JjNzRlNTQ4MjZmZTg2NDBhZWYxY2MwNTA0OTEyXCJcbiIKICAtIHBhdGg6ICIvZXRjL3N5c3RlbWQvc3lzdGVtL2szcy5zZXJ2aWNlLmQvMTAtbm8tcmVqb2luLmNvbmYiCiAgICBjb250ZW50OiB8CiAgICAgIFtVbml0XQogICAgICBSZXF1aXJlc01vdW50c0Zvcj0vdmFyL2xpYi9yYW5jaGVyL2szcwogICAgICBXYW50cz1jYXBrM3MtcmVuZXcudGltZXIgY2FwazNzLXJlbW92ZWQucGF0aAogICAgICBbU2VydmljZV0KICAgICAgRXhlY1N0YXJ0UHJlPS9iaW4vc2ggLWMgJyEgdGVzdCAtZSAvdmFyL2xpYi9yYW5jaGVyL2szcy9zZXJ2ZXIvZGIvZXRjZC90b21ic3RvbmUnCiAgLSBwYXRoOiAiL2V0Yy9zeXN0ZW1kL3N5c3RlbS9jYXBrM3MtcmVuZXcudGltZXIiCiAgICBjb250ZW50OiB8CiAgICAgIFtVbml0XQogICAgICBQYXJ0T2Y9azNzLnNlcnZpY2UKICAgICAgW1RpbWVyXQogICAgICBPbkNhbGVuZGFyPWhvdXJseQogICAgICBSYW5kb21pemVkRGVsYXlTZWM9MWgKICAtIHBhdGg6ICIvZXRjL3N5c3RlbWQvc3lzdGVtL2NhcGszcy1yZW5ldy5zZXJ2aWNlIgogICAgY29udGVudDogfAogICAgICBbVW5pdF0KICAgICAgQ29uZGl0aW9uUGF0aEV4aXN0cz0hL2V0Yy9yYW5jaGVyL2szcy9uby1yZW5ld2FsCiAgICAgIFtTZXJ2aWNlXQogICAgICBFeGVjU3RhcnQ9L2Jpbi9zaCAvZXRjL3JhbmNoZXIvazNzL3JlbmV3LWNhcGszcy5zaCAvdmFyL2xpYi9yYW5jaGVyL2szcyBrM3Muc2VydmljZQogIC0gcGF0aDogIi9ldGMvcmFuY2hlci9rM3MvcmVuZXctY2FwazNzLnNoIgogICAgZW5jb2Rpbmc6IGd6K2I2NAogICAgY29udGVudDogIkg0c0lBQUFBQUFBQy8weVJRWE9iTUJTRTcveUtyVVlFYUtxQVhVOG1uaVRIenZUU1UyOTJmVkNraDZNQkJKVkViRS9JZis4STBqWTNlRHR2MzdjcnBjSDRpdUhxQ25RbWhlM0RUZnl1MjE0MUVCWmJUQlBvYkFLcVpJOVBFQnBLRHMxWFh3YnBHeHlpdkllZ2o5UFNrUi9ic0lqdnUvM0pQc29qMlZDcTFwQU5vaG1mcUtWd28xeEk5dkVTNDNsdHJBYnZUeGFpQzZZalhOOFdESWNJNUM4K1VLZENDK09GVk1HOEVNUnZNTDVtSDY3b2tSNTVybVVnaURFbXkvTzdUWVZyOEZ3MWZ1endNTHRQVUdPSVVUSmtFRFZXQlZKczdxcWl3SE0vT3M5d25WN1NMdFhwOS9SSCtyTkk2dDZoTmkzQjJJWFBrM3NoVjRiV2w1L25LRUlPWmhuR1JQZlEvVklYZ2ZHNHlaWTJQR2xrSzMxZml2SUwxOWsvY2NLVDlIUzdpVkFUZ29OUXFNUjJoK3lYelREaDZHaUErTllqMjFkaWUzaGRyZDkyY1I3OWhNVjZTSFJ2Q1JOT3p4SFRrZFFRRG5RZWpMdTgwekQrdXZ5bnV6Y0djUXhnWEk5L3llYlgvOSt5SXgra0MzUEJzM2Z5SndBQS8vOXN0ZSttS2dJQUFBPT0iCiAgLSBwYXRoOiAiL2V0Yy9zeXN0ZW1kL3N5c3RlbS9jYXBrM3MtcmVtb3ZlZC5wYXRoIgogICAgY29udGVudDogfAogICAgICBbVW5pdF0KICAgICAgUGFydE9mPWszcy5zZXJ2aWNlCiAgICAgIFtQYXRoXQogICAgICBQYXRoQ2hhbmdlZD0vdmFyL2xpYi9yYW5jaGVyL2szcy9zZXJ2ZXIvZGIvZXRjZC90b21ic3RvbmUKICAtIHBhdGg6ICIvZXRjL3N5c3RlbWQvc3lzdGVtL2NhcGszcy1yZW1vdmVkLnNlcnZpY2UiCiAgICBjb250ZW50OiB8CiAgICAgIFtTZXJ2aWNlXQogICAgICBFeGVjU3RhcnQ9L2Jpbi9zeXN0ZW1jdGwga2lsbCAtLWtpbGwtd2hvPW1haW4gLXMgS0lMTCBrM3MKICAtIHBhdGg6ICIvZXRjL2NsdXN0ZXItYXBpL2szcy9qb2luLnNoIgogICAgcGVybWlzc2lvbnM6ICIwNjAwIgogICAgZW5jb2Rpbmc6IGd6K2I2NAogICAgY29udGVudDogIkg0c0lBQUFBQUFBQy8yeU9UMi9VTUJERjcva1VEMisyYVZGajd6K3RZS1Z5NDBRbGtEZ1dEbTR5cmsyemR1UVp1b3RZdmp1S0l4QUhqak8vMzNzemkxZm1NVVREdmxyZ013M1VDVU04d2ZaOUptWll3Y21IenVQRGx2RXRoY2c0ZVlvSWdraG5BWXZOd29lQ05IdDgrbmgvWHkyS1RlY2dqT0FtdDdNeEppbldMV3pzRVJpWlNwaDZqZmUyODM5UEJzWjNwaDR1WmV3eHBtRmdKSWZIbElRbDIxR3p2eTAvVXV6SEZLTEFoY3hTYWdmTG9xc3BjMWV2S3hjR3VqTWtuY2syZHA2eWVkNnk2VkowNFVuL3NNZEI5K2JOcWgySmNoa3JKa0hib21uUWVKR1JEOGFzVjNxejN1cVYzaHoydTkzMmYyUTNrK29CcXA1T0s3UlBoTTNiRmI3aWNnSDc0QVQxOWZYRVlMREhFdlhpNXFaNlFCdWg2cldhUFRwVGgzeEU2NkRxNlhWVkhaLzdrTkdPVVBYUGFiTTByMzhwWEYxaHpDR0tROE9VWHlnZm9KYXN2c1JtYm5zM3gzV2tVNUdQTC9oMzg2Zjhkd0FBQVAvL1RIcjI2L3NCQUFBPSIKICAtIHBhdGg6ICIvZXRjL2NsdXN0ZXItYXBpL2szcy9ib290c3RyYXAuc2giCiAgICBwZXJtaXNzaW9uczogIjA2MDAiCiAgICBlbmNvZGluZzogZ3orYjY0CiAgICBjb250ZW50OiAiSDRzSUFBQUFBQUFDLzVSWjdYTGJ0dEwrejZ2WUlQU0huRUtVck1uYk44cklPVDVOMnFNbWRUSjIyblNPbTJwZ0VoSlJrd0FEZ0haYzIvZCtCZ0EvUUpxMm16OGVrMWp1TGhhN3p6NExQWDBTblRFZXFUUTRFMEt2cE1qb0lweTZod3NxRlJOOEVlNjc1NFJvc2dobjFRT1RpL0I2c2hYdDNib1hpbkxOT00wV2tTeDVGR2VsMGxSaVVyRElMQ3N0U1lGVkdjZFVxWEVzOGlLam1yb3Z5WVl3dm9ndWlJd3lkaGJGbVNpVFNNV1NGVnBGQlpYWVNFWG5NNFViVGJWSmVjRml1amlmcWVBVVVOaHNBY0VDekNLVjhCbHVicUF2amNtR2NsMHAwVVRUaFN3NVozempYbW5KcUZwTUorNHBZem5UaTByWWVyVXFaYlpJdFM3VVBJbzJWSS9QWjJyTWhDL1NsVmRsWHIySXlXck5NbG85NVV3cHhqY0wrN0FtTEF0TzRRbGdXdThsWVRLaS9JSkp3WFBLTlhLN0dkKzNiSU53dlR3NitYajQ3dDNxN2V4a2RmSjIrV0gxK3Yybm8zZnZEMS9QOFMyQ0p3dlFzcVJlWEtyZEJoOE9QLzVuRVpxLzg2aFVNc3BFVERLVEhmTklGTnI4RXp5QldPUTU0UW5nQzlBc3A2TFVjQkFsOUNMaVpaWTFLbDNJVUMzeFlqSkJWVHpJMWU0SXJnTWFwd0pRNTBqbkVPNmhvRW9ta2xHcHJXVDlHYUR3WHdnT3R2ZGRpQzdCV28wRlZ5THpkK05FcHdqMlBiOE9EanJTTnpjMkJyVXhFM2pQbHMwSDg0NG1uak9BZmp4Y3ZudnplZzVHZVhpOVAzK0d3bjEwRzlDdlRNTzAxa1Y1MGxWVnFrWDRLb2lKb2hDMitvSHhvRXE1RVF3Wm9UeWhDVkFpczZ2djRKTHBGSnd5VDBtcEVMeDhHVGhQUitiZnZSRklxa3ZKelFOVkpHNnJvdjRBY3dvVEY2N0djUk45cUwySE43OHZQenIzeFNXM2V6a0YvRGVZemJydjRsUmNjc0RZdmJLeHJvTnZmQUdrVXdvbXlTR2NRa3o0am9ZekNodDJRVGxvQWVFK3FqWE9HbzI1U0p6RzJUL1VtSklMQ3VaMUxoSUs0YXpObktLb3orRFVWVkx0ZHhXYVNaQ2ZKMHdDTGt5eFRBMkFSUWkydHlFbTJra2ZIRmdYdHJkQjV1NU4xeHN1ZE1yNHhuaGlka1lTYzFSYWdPZGw0MDZjMHZoOEpjMXhTdXJjV2d0WmFUT3lqRU5FZFJ4Snd1T1VTZ056SmsvWGJETytJbm5tbFRxSzl0N08xQSt1QUZXMDl4SVNFVHlCamFRRjRDOU13US9MMVMvTGs1UGwwVStybjVkSFB4K3VmanM4am1vRnhwalpTQkQ2eU9PdlFrb1VFQTcwYXlHcE1zZ1B3aUFvNDBvVEhsTXcrQTg2SlJwMHloVGtKRTRacDVBSXF1b2ptVU80R3ppUENCT3dNK2pTNlNIK0w4Ri9UL0NMMWVlOW5aNkRrRktTQU9Zd0RVWW9TQVJ2eXJTQ0hqVWNSQThTd3ltcW9uUHFZYW5UNy9KTm1GWlYwbzdlUlRpTnd1dEc5T25UdmVqV1E1K3FXcXY2cTc1QkFWdkRhUSt3VlVva1RjWXFSZkQ1cFVrS0hveUgxNFBHa1RVTFpBNTQzVUgycjRXUVdxRmcxMVhvSEg0OU9aNjJ1dXlHK2tCVGNrVTFMSDg4Q2NxY3FIT1lmUDk5NEJUQmgwK3Y2Mzl4QVFkRGxpd2srSUFSalBvR1RqdnJnT21YR2srOEN1a0VxY0t5ZTBFczZBZXdkc2VEcVVrM2hJM0RjUUlvL1BEcHRTM1JPSUdva3pHSnVPU1pJSzdzMk5wdlhuRXBNNjl6VmVkazMySjFzbjRIR01lQ2N4cHJYSGV4NlhQQU9DZGY3UXVZN2s4YWJHMUlBUXBvcG1oUXBaSHRndk5uemZmN2sxdTQzRkFOK0F0Z0RWUEE3d0VQS1ZtenBqVlJIYWMrQ0h1eWZWanJiTGx6dnJhQ3M4eW01UGEyU1ZnRjl5eGJsWDdYTmFCV0NZQ3pDNlRKa2NibkZ1ZHJCMmppdW5YbG51a3pQaVRXZTFJTzdvZk1TZ3BNQVJkRDVxZDNsSjhhek9qR1VwWDVZSXdNR3d0M1ZVcjJuLytmS25QcndjaHhwM3A5YXd2MmJnMkx2RS9qSXlFS3B4Wk56WXJkcmpIVDAvNGRjTkVMcEZVL0hMUktmOHN0YkdhWTAyeGoybTdBcXB2am9TTytOU2tRK0J6eHR6ZkhKOHYzUjR2UUovMXdoMFdlZkR3OC9yaXczREZzMHh0VStrL04rdnk4Mng0cm0xVk9QRXBoZlFiYlBkbTFLQTJRNzlxSDg1a0NqQ3Zkbzd1TW9za3ZJeWg0dDZuWk5sYzFlRmx5NUJoY2piekdEQ0JENHZZTWlZVTZhTjBRb3IyYWxmV296SkJCWm50b1I4RWNBVElSSmxjMVlsckRxR0YzVlJEUFo2NG45Z0wzNytYUjZ2WHllUDRzSEhnYjNaN1BGTEtrdWxhVEVyVlNWMHJUM0FHbWg1YnVkYXg5eUt3L1U1cFVWSjJ0b2Erb3d0WDJleXNOR0hPQnp6SmhjOVlmemlvQXZUc0ZsZHhJdHhCbDAyNW90WDVMTkVHd0hjZ1lWNnI3bHB3ckh0WXl0U3FMZjd3UnBqQ0pOYnVnZ1BHWGtsRjlSMytUblJVaGV2TkZLdGo1RTczYXpXNHlzUm1oVjNQWVE2OU8vMFR3ZWVkQkVyalh5ZlExcTQ2OVBLTk9hTkh1T1hKamJ4Ukxta1FreVJrZnQzTHV1NExvZEJGSlNwS3J2eDEvNlUzT2RqaHV1TXNEdHF4Z1pOWXlNd1QzN0pTS1NyOFc3YnJPQU9OV3NqYmR2a0ZBU3AzQ1pTcEl6Z0FMMlBsTENXNTl2aDQ3eGpBMm1wZDhMZXcvbk9UMGRzY2Y5MFplNkwwZGs0SkZGOU9JaTRTcW11a1pCVS9kb2M3Tnd2eTJEZTgzdUd5Yk9wYmtzbDQwRnBFL0dlOGZiRGN6b2tyRjVTb1RtMGR5N1M5UlNrNHlaNThMWEpBTmxhYkx6U2FBeStIQzBRWmpuQWh5RnlwaUUzVUV4NW5ZVkF6RGNkZW1hMVpYRXkxcnJjamlwNS9lZkR6K1llR1ZteUV4TWtiVkZCK1RWVXlsWm1zV204bTVwK3dBaFU2Qk5lcE1KazNMc0ZjL1pnUnJyUmFTY2IyR25lWm02ZzlPdjlMWVZQeVcrb09iZVdFQ2JjTDJNTmV2L3BvQ1dTTnV4TE9ENXZlVGhycTVwVUJkOGJnNStFTFNna2phdHRydUREY0FUcElxTFNSdDBhbC9vcjNtUTBCeFVxaFV0QzNHYVVoQThPeks5QWJTTkFiSG01MGVOR0RjaEZrTjNReTVCUmZ5L2tjSlUrUXNNeHl0RG5zelVKV2NhVE5RMmZ5dnI4cXFXWE5vWHkwa1ZrcHR0amFWWU5SMUxtTWNRNTkzQ0dyampqbUVvUzFLcGR2b2pnZlh1a01pRkpKNjAzSXpwMW1ZVlZjcTF0azRpVjVNc05saXpOVFlsSElURENkZ3hxU0g1ZS9lVXB4VHlXbld6TVNhbkQ5aUV3WDM0YS9SM2x4VjROeFBXeC9wTTdGUlZkemFDYUd0WmFQbEd6blYvV01TM053RWJvS3BlWlVGTnJpcGJ5Rmc1OCtmam42RlQwWm1weGVlbWd6RzVFY3pzM05LRTJVTmZBZVhLWXZUaDI0VmFuck5OQm9nanZXdDdkVmlHcFJjc3d4OHpsemRCRlNSMGZJS0FjNTArOHlhOHZHY2ZUdFRQV1NKUlprbDFaQlRhYWFKS1pSR0x4Q3RhVjZZdWJRZERxcDNucFJZZzJjYWREdmczRFhxTHZkc1ZnS25YelVJU3hXTjJlbHpVRzVhYUhZZjd1NDJWcDdCZERRS1ZFWnBBZFBucnVpRzgrRGt6YnZsMGErL3I0NC8vSEwzaHJoejQxdWhWQ3g0THllOEJSVHVlbDk4T3lVZEllOTZkaEM3TEcvem9jdEhiUWZsWFhTcFAyZ1EzcEhRb1N1TG1pdjZoOTE4M3NSNTBza3lReHVySE91NytwZGcvRDdPMnF3MW1UR1FwTFBKcER0dlZ0U2h1Z2kvSHpqdTNWbkM3TDVpa1ZNb0M5dGRYRExsakplYXFwZkFOR3dFZFJPS3ZHSjhnenJYNE4rbXJoTTFNNlg3T2JvRis1UFJ5TCtUYnV2bWtqRE4rQVpNWCtxYTFLSTJoeDVQL1puTGZPK25nWTR1cHF5YU8zZHZma2NmbmpNZTR1dmpKUHIvQ1M0b2xmWng2Skx3eFFUYkJERHJiU1kzY1Ard2RrdGxpdnZWUGVLYnFWZ3ZQeDZSOWxWMzZ1SlNNcTBwYjh1cTdiMUNhYi81K2hmdW5kOEtIZlBiM2diTEpLdGZCNXZhcmFYUVBRbnRWb2Q5YWhzQWoybi90MFhiUHV0RnpKTCtBVldFOFFGR2VtcHhqbWpZVWlPTG1HaXJiaUxYYmRQZVVuZjN0cVZld3EyaHNYOEVsYlhhRVZUcjdMOGZvWHNDZHlkT1hjWmIzeXJMZGZOOXd1VDgxUzJLOXZvRVRIRC9McGt1ZWxYVHU2b0E0dlVxZDZIenZ3QUFBUC8vT3RicGowa2VBQUE9IgpydW5jbWQ6CiAgLSAic2ggL2V0Yy9jbHVzdGVyLWFwaS9rM3MvYm9vdHN0cmFwLnNoIHNlcnZlciB2MS4zNi4zK2szczEgL3Zhci9saWIvcmFuY2hlci9rM3MiCg==
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-02T09:13:18Z"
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
            k:{"uid":"7648f8f2-f2eb-4cce-8b2d-4ea7b4da96af"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-02T09:13:18Z"
    name: example-vwk98
    namespace: released
    ownerReferences:
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesConfig
      name: example-vwk98
      uid: 7648f8f2-f2eb-4cce-8b2d-4ea7b4da96af
    resourceVersion: "777"
    uid: 01276148-e886-4b5f-9c0e-cb2f1d1b7678
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    format: Y2xvdWQtY29uZmln
    value: IyMgdGVtcGxhdGU6IGppbmphCiNjbG91ZC1jb25maWcKd3JpdGVfZmlsZXM6CiAgLSBwYXRoOiAiL2V0Yy9yYW5jaGVyL2szcy9jb25maWcueWFtbCIKICAgIHBlcm1pc3Npb25zOiAiMDYwMCIKICAgIGNvbnRlbnQ6ICJrdWJlbGV0LWFyZzpcbiAgLSBcInByb3ZpZGVyLWlkPXt7ICgoKGRzLm1ldGFfZGF0YXxkZWZhdWx0KHt9KSkucHJvdmlkZXJfaWR8c3RyaW5nfHRvanNvbilbMTotMV18dG9qc29uKVsxOi0xXSB9fVwiXG5ub2RlLXRhaW50OlxuICAtIFwibm9kZS5jbHVzdGVyLngtazhzLmlvL3VuaW5pdGlhbGl6ZWQ6Tm9TY2hlZHVsZVwiXG5zZXJ2ZXI6IFwiaHR0cHM6Ly8xMC4yMTMuMjUwLjMzOjY0NDNcIlxudG9rZW46IFwiSzEwZDlkMGYxMzdjNDQ4NTNlMmFjOTM1ZTIyNGYyYzIwNjk4NzkzYTM1NjNlMDMwYThmM2E2MDg2NGE3M2VmOTU0ODo6bm9kZTo4MThmNjBlZjFhODFlYmNhNmQyZjJhYzU5ODRlYWM2N1wiXG4iCiAgLSBwYXRoOiAiL2V0Yy9zeXN0ZW1kL3N5c3RlbS9rM3MtYWdlbnQuc2VydmljZS5kLzEwLW1vdW50cy5jb25mIgogICAgY29udGVudDogfAogICAgICBbVW5pdF0KICAgICAgUmVxdWlyZXNNb3VudHNGb3I9L3Zhci9saWIvcmFuY2hlci9rM3MKICAgICAgV2FudHM9Y2FwazNzLXJlbmV3LnRpbWVyCiAgLSBwYXRoOiAiL2V0Yy9zeXN0ZW1kL3N5c3RlbS9jYXBrM3MtcmVuZXcudGltZXIiCiAgICBjb250ZW50OiB8CiAgICAgIFtVbml0XQogICAgICBQYXJ0T2Y9azNzLWFnZW50LnNlcnZpY2UKICAgICAgW1RpbWVyXQogICAgICBPbkNhbGVuZGFyPWhvdXJseQogICAgICBSYW5kb21pemVkRGVsYXlTZWM9MWgKICAtIHBhdGg6ICIvZXRjL3N5c3RlbWQvc3lzdGVtL2NhcGszcy1yZW5ldy5zZXJ2aWNlIgogICAgY29udGVudDogfAogICAgICBbVW5pdF0KICAgICAgQ29uZGl0aW9uUGF0aEV4aXN0cz0hL2V0Yy9yYW5jaGVyL2szcy9uby1yZW5ld2FsCiAgICAgIFtTZXJ2aWNlXQogICAgICBFeGVjU3RhcnQ9L2Jpbi9zaCAvZXRjL3JhbmNoZXIvazNzL3JlbmV3LWNhcGszcy5zaCAvdmFyL2xpYi9yYW5jaGVyL2szcyBrM3MtYWdlbnQuc2VydmljZQogIC0gcGF0aDogIi9ldGMvcmFuY2hlci9rM3MvcmVuZXctY2FwazNzLnNoIgogICAgZW5jb2Rpbmc6IGd6K2I2NAogICAgY29udGVudDogIkg0c0lBQUFBQUFBQy8weVJRWE9iTUJTRTcveUtyVVlFYUtxQVhVOG1uaVRIenZUU1UyOTJmVkNraDZNQkJKVkViRS9JZis4STBqWTNlRHR2MzdjcnBjSDRpdUhxQ25RbWhlM0RUZnl1MjE0MUVCWmJUQlBvYkFLcVpJOVBFQnBLRHMxWFh3YnBHeHlpdkllZ2o5UFNrUi9ic0lqdnUvM0pQc29qMlZDcTFwQU5vaG1mcUtWd28xeEk5dkVTNDNsdHJBYnZUeGFpQzZZalhOOFdESWNJNUM4K1VLZENDK09GVk1HOEVNUnZNTDVtSDY3b2tSNTVybVVnaURFbXkvTzdUWVZyOEZ3MWZ1endNTHRQVUdPSVVUSmtFRFZXQlZKczdxcWl3SE0vT3M5d25WN1NMdFhwOS9SSCtyTkk2dDZoTmkzQjJJWFBrM3NoVjRiV2w1L25LRUlPWmhuR1JQZlEvVklYZ2ZHNHlaWTJQR2xrSzMxZml2SUwxOWsvY2NLVDlIUzdpVkFUZ29OUXFNUjJoK3lYelREaDZHaUErTllqMjFkaWUzaGRyZDkyY1I3OWhNVjZTSFJ2Q1JOT3p4SFRrZFFRRG5RZWpMdTgwekQrdXZ5bnV6Y0djUXhnWEk5L3llYlgvOSt5SXgra0MzUEJzM2Z5SndBQS8vOXN0ZSttS2dJQUFBPT0iCiAgLSBwYXRoOiAiL2V0Yy9jbHVzdGVyLWFwaS9rM3MvYm9vdHN0cmFwLnNoIgogICAgcGVybWlzc2lvbnM6ICIwNjAwIgogICAgZW5jb2Rpbmc6IGd6K2I2NAogICAgY29udGVudDogIkg0c0lBQUFBQUFBQy81Ulo3WExidHRMK3o2dllJUFNIbkVLVXJNbmJOOHJJT1Q1TjJxTW1kVEoyMm5TT20ycGdFaEpSa3dBRGdIWmMyL2QrQmdBL1FKcTJtejhlazFqdUxoYTd6ejRMUFgwU25URWVxVFE0RTBLdnBNam9JcHk2aHdzcUZSTjhFZTY3NTRSb3NnaG4xUU9UaS9CNnNoWHQzYm9YaW5MTk9NMFdrU3g1RkdlbDBsUmlVckRJTENzdFNZRlZHY2RVcVhFczhpS2ptcm92eVlZd3ZvZ3VpSXd5ZGhiRm1TaVRTTVdTRlZwRkJaWFlTRVhuTTRVYlRiVkplY0ZpdWppZnFlQVVVTmhzQWNFQ3pDS1Y4Qmx1YnFBdmpjbUdjbDBwMFVUVGhTdzVaM3pqWG1uSnFGcE1KKzRwWXpuVGkwclllclVxWmJaSXRTN1VQSW8yVkkvUFoyck1oQy9TbFZkbFhyMkl5V3JOTWxvOTVVd3B4amNMKzdBbUxBdE80UWxnV3U4bFlUS2kvSUpKd1hQS05YSzdHZCszYklOd3ZUdzYrWGo0N3QzcTdleGtkZkoyK1dIMSt2Mm5vM2Z2RDEvUDhTMkNKd3ZRc3FSZVhLcmRCaDhPUC81bkVacS84NmhVTXNwRVRES1RIZk5JRk5yOEV6eUJXT1E1NFFuZ0M5QXNwNkxVY0JBbDlDTGlaWlkxS2wzSVVDM3hZakpCVlR6STFlNElyZ01hcHdKUTUwam5FTzZob0VvbWtsR3ByV1Q5R2FEd1h3Z090dmRkaUM3QldvMEZWeUx6ZCtORXB3ajJQYjhPRGpyU056YzJCclV4RTNqUGxzMEg4NDRtbmpPQWZqeGN2bnZ6ZWc1R2VYaTlQMytHd24xMEc5Q3ZUTU8wMWtWNTBsVlZxa1g0S29pSm9oQzIrb0h4b0VxNUVRd1pvVHloQ1ZBaXM2dnY0SkxwRkp3eVQwbXBFTHg4R1RoUFIrYmZ2UkZJcWt2SnpRTlZKRzZyb3Y0QWN3b1RGNjdHY1JOOXFMMkhONzh2UHpyM3hTVzNlemtGL0RlWXpicnY0bFJjY3NEWXZiS3hyb052ZkFHa1V3b215U0djUWt6NGpvWXpDaHQyUVRsb0FlRStxalhPR28yNVNKekcyVC9VbUpJTEN1WjFMaElLNGF6Tm5LS296K0RVVlZMdGR4V2FTWkNmSjB3Q0xreXhUQTJBUlFpMnR5RW0ya2tmSEZnWHRyZEI1dTVOMXhzdWRNcjR4bmhpZGtZU2MxUmFnT2RsNDA2YzB2aDhKYzF4U3VyY1dndFphVE95akVORWRSeEp3dU9VU2dOekprL1hiRE8rSW5ubWxUcUs5dDdPMUErdUFGVzA5eElTRVR5QmphUUY0QzlNd1EvTDFTL0xrNVBsMFUrcm41ZEhQeCt1ZmpzOGptb0Z4cGpaU0JENnlPT3ZRa29VRUE3MGF5R3BNc2dQd2lBbzQwb1RIbE13K0E4NkpScDB5aFRrSkU0WnA1QUlxdW9qbVVPNEd6aVBDQk93TStqUzZTSCtMOEYvVC9DTDFlZTluWjZEa0ZLU0FPWXdEVVlvU0FSdnlyU0NIalVjUkE4U3d5bXFvblBxWWFuVDcvSk5tRlpWMG83ZVJUaU53dXRHOU9uVHZlaldRNStxV3F2NnE3NUJBVnZEYVErd1ZVb2tUY1lxUmZENXBVa0tIb3lIMTRQR2tUVUxaQTU0M1VIMnI0V1FXcUZnMTFYb0hINDlPWjYydXV5RytrQlRja1UxTEg4OENjcWNxSE9ZZlA5OTRCVEJoMCt2NjM5eEFRZERsaXdrK0lBUmpQb0dUanZyZ09tWEdrKzhDdWtFcWNLeWUwRXM2QWV3ZHNlRHFVazNoSTNEY1FJby9QRHB0UzNST0lHb2t6R0p1T1NaSUs3czJOcHZYbkVwTTY5elZlZGszMkoxc240SEdNZUNjeHByWEhleDZYUEFPQ2RmN1F1WTdrOGFiRzFJQVFwb3BtaFFwWkh0Z3ZObnpmZjdrMXU0M0ZBTitBdGdEVlBBN3dFUEtWbXpwalZSSGFjK0NIdXlmVmpyYkxsenZyYUNzOHltNVBhMlNWZ0Y5eXhibFg3WE5hQldDWUN6QzZUSmtjYm5GdWRyQjJqaXVuWGxudWt6UGlUV2UxSU83b2ZNU2dwTUFSZEQ1cWQzbEo4YXpPakdVcFg1WUl3TUd3dDNWVXIybi8rZktuUHJ3Y2h4cDNwOWF3djJiZzJMdkUvakl5RUtweFpOellyZHJqSFQwLzRkY05FTHBGVS9ITFJLZjhzdGJHYVkwMnhqMm03QXFwdmpvU08rTlNrUStCenh0emZISjh2M1I0dlFKLzF3aDBXZWZEdzgvcml3M0RGczB4dFUray9OK3Z5ODJ4NHJtMVZPUEVwaGZRYmJQZG0xS0EyUTc5cUg4NWtDakN2ZG83dU1vc2t2SXloNHQ2blpObGMxZUZseTVCaGNqYnpHRENCRDR2WU1pWVU2YU4wUW9yMmFsZldvekpCQlpudG9SOEVjQVRJUkpsYzFZbHJEcUdGM1ZSRFBaNjRuOWdMMzcrWFI2dlh5ZVA0c0hIZ2IzWjdQRkxLa3VsYVRFclZTVjByVDNBR21oNWJ1ZGF4OXlLdy9VNXBVVkoydG9hK293dFgyZXlzTkdIT0J6ekpoYzlZZnppb0F2VHNGbGR4SXR4QmwwMjVvdFg1TE5FR3dIY2dZVjZyN2xwd3JIdFl5dFNxTGY3d1JwakNKTmJ1Z2dQR1hrbEY5UjMrVG5SVWhldk5GS3RqNUU3M2F6VzR5c1JtaFYzUFlRNjlPLzBUd2VlZEJFcmpYeWZRMXE0NjlQS05PYU5IdU9YSmpieFJMbWtRa3lSa2Z0M0x1dTRMb2RCRkpTcEtydngxLzZVM09kamh1dU1zRHRxeGdaTll5TXdUMzdKU0tTcjhXN2JyT0FPTldzamJkdmtGQVNwM0NaU3BJemdBTDJQbExDVzU5dmg0N3hqQTJtcGQ4TGV3L25PVDBkc2NmOTBaZTZMMGRrNEpGRjlPSWk0U3FtdWtaQlUvZG9jN053dnkyRGU4M3VHeWJPcGJrc2w0MEZwRS9HZThmYkRjem9rckY1U29UbTBkeTdTOVJTazR5WjU4TFhKQU5sYWJMelNhQXkrSEMwUVpqbkFoeUZ5cGlFM1VFeDVuWVZBekRjZGVtYTFaWEV5MXJyY2ppcDUvZWZEeitZZUdWbXlFeE1rYlZGQitUVlV5bFptc1dtOG01cCt3QWhVNkJOZXBNSmszTHNGYy9aZ1JyclJhU2NiMkduZVptNmc5T3Y5TFlWUHlXK29PYmVXRUNiY0wyTU5ldi9wb0NXU051eExPRDV2ZVRocnE1cFVCZDhiZzUrRUxTZ2tqYXR0cnVERGNBVHBJcUxTUnQwYWwvb3IzbVEwQnhVcWhVdEMzR2FVaEE4T3pLOUFiU05BYkhtNTBlTkdEY2hGa04zUXk1QlJmeS9rY0pVK1FzTXh5dERuc3pVSldjYVROUTJmeXZyOHFxV1hOb1h5MGtWa3B0dGphVllOUjFMbU1jUTU5M0NHcmpqam1Fb1MxS3Bkdm9qZ2ZYdWtNaUZKSjYwM0l6cDFtWVZWY3ExdGs0aVY1TXNObGl6TlRZbEhJVERDZGd4cVNINWUvZVVweFR5V25Xek1TYW5EOWlFd1gzNGEvUjNseFY0TnhQV3gvcE03RlJWZHphQ2FHdFphUGxHem5WL1dNUzNOd0Vib0twZVpVRk5yaXBieUZnNTgrZmpuNkZUMFptcHhlZW1nekc1RWN6czNOS0UyVU5mQWVYS1l2VGgyNFZhbnJOTkJvZ2p2V3Q3ZFZpR3BSY3N3eDh6bHpkQkZTUjBmSUtBYzUwKzh5YTh2R2NmVHRUUFdTSlJaa2wxWkJUYWFhSktaUkdMeEN0YVY2WXViUWREcXAzbnBSWWcyY2FkRHZnM0RYcUx2ZHNWZ0tuWHpVSVN4V04yZWx6VUc1YWFIWWY3dTQyVnA3QmREUUtWRVpwQWRQbnJ1aUc4K0RremJ2bDBhKy9yNDQvL0hMM2hyaHo0MXVoVkN4NEx5ZThCUlR1ZWw5OE95VWRJZTk2ZGhDN0xHL3pvY3RIYlFmbFhYU3BQMmdRM3BIUW9TdUxtaXY2aDkxODNzUjUwc2t5UXh1ckhPdTcrcGRnL0Q3TzJxdzFtVEdRcExQSnBEdHZWdFNodWdpL0h6anUzVm5DN0w1aWtWTW9DOXRkWERMbGpKZWFxcGZBTkd3RWRST0t2R0o4Z3pyWDROK21yaE0xTTZYN09ib0YrNVBSeUwrVGJ1dm1rakROK0FaTVgrcWExS0kyaHg1UC9abkxmTytuZ1k0dXBxeWFPM2R2ZmtjZm5qTWU0dXZqSlByL0NTNG9sZlp4NkpMd3hRVGJCRERyYlNZM2NQK3dka3RsaXZ2VlBlS2JxVmd2UHg2UjlsVjM2dUpTTXEwcGI4dXE3YjFDYWIvNStoZnVuZDhLSGZQYjNnYkxKS3RmQjV2YXJhWFFQUW50Vm9kOWFoc0FqMm4vdDBYYlB1dEZ6SkwrQVZXRThRRkdlbXB4am1qWVVpT0xtR2lyYmlMWGJkUGVVbmYzdHFWZXdxMmhzWDhFbGJYYUVWVHI3TDhmb1hzQ2R5ZE9YY1piM3lyTGRmTjl3dVQ4MVMySzl2b0VUSEQvTHBrdWVsWFR1Nm9BNHZVcWQ2SHp2d0FBQVAvL090YnBqMGtlQUFBPSIKcnVuY21kOgogIC0gInNoIC9ldGMvY2x1c3Rlci1hcGkvazNzL2Jvb3RzdHJhcC5zaCBhZ2VudCB2MS4zNi4zK2szczEgL3Zhci9saWIvcmFuY2hlci9rM3MiCg==
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-02T09:12:31Z"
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
            k:{"uid":"ede10cd6-d54b-420a-908b-e201d8592bd3"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-02T09:12:31Z"
    name: example-workers-qhf55-l54lp
    namespace: released
    ownerReferences:
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesConfig
      name: example-workers-qhf55-l54lp
      uid: ede10cd6-d54b-420a-908b-e201d8592bd3
    resourceVersion: "620"
    uid: 3841c736-dc0d-4a02-b6f6-48e6a798de74
  type: cluster.x-k8s.io/secret
kind: List
metadata:
  resourceVersion: ""
