apiVersion: v1
items:
- apiVersion: cluster.x-k8s.io/v1beta2
  kind: Cluster
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"cluster.x-k8s.io/v1beta2","kind":"Cluster","metadata":{"annotations":{},"name":"example","namespace":"released"},"spec":{"clusterNetwork":{"services":{"cidrBlocks":["10.96.0.0/12"]}},"controlPlaneRef":{"apiGroup":"controlplane.cluster.x-k8s.io","kind":"KThreesControlPlane","name":"example"},"infrastructureRef":{"apiGroup":"infrastructure.cluster.x-k8s.io","kind":"SandboxCluster","name":"example"}}}
    creationTimestamp: "2027-01-04T10:22:37Z"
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
      time: "2027-01-04T10:22:37Z"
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
      time: "2027-01-04T10:22:40Z"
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
      time: "2027-01-04T10:24:08Z"
    name: example
    namespace: released
    resourceVersion: "855"
    uid: a61a944e-423e-49a9-b171-5949557666f1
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
    - lastTransitionTime: "2027-01-04T10:23:14Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: Available
    - lastTransitionTime: "2027-01-04T10:23:11Z"
      message: ""
      observedGeneration: 2
      reason: ProbeSucceeded
      status: "True"
      type: RemoteConnectionProbe
    - lastTransitionTime: "2027-01-04T10:22:39Z"
      message: ""
      observedGeneration: 2
      reason: EndpointOpen
      status: "True"
      type: InfrastructureReady
    - lastTransitionTime: "2027-01-04T10:23:03Z"
      message: ""
      observedGeneration: 2
      reason: Initialized
      status: "True"
      type: ControlPlaneInitialized
    - lastTransitionTime: "2027-01-04T10:23:02Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: ControlPlaneAvailable
    - lastTransitionTime: "2027-01-04T10:23:14Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: WorkersAvailable
    - lastTransitionTime: "2027-01-04T10:22:40Z"
      message: ""
      observedGeneration: 2
      reason: NotRollingOut
      status: "False"
      type: RollingOut
    - lastTransitionTime: "2027-01-04T10:22:39Z"
      message: ""
      observedGeneration: 2
      reason: NotRemediating
      status: "False"
      type: Remediating
    - lastTransitionTime: "2027-01-04T10:22:40Z"
      message: ""
      observedGeneration: 2
      reason: NotScalingDown
      status: "False"
      type: ScalingDown
    - lastTransitionTime: "2027-01-04T10:23:41Z"
      message: ""
      observedGeneration: 2
      reason: NotScalingUp
      status: "False"
      type: ScalingUp
    - lastTransitionTime: "2027-01-04T10:24:08Z"
      message: ""
      observedGeneration: 2
      reason: Ready
      status: "True"
      type: ControlPlaneMachinesReady
    - lastTransitionTime: "2027-01-04T10:23:12Z"
      message: ""
      observedGeneration: 2
      reason: Ready
      status: "True"
      type: WorkerMachinesReady
    - lastTransitionTime: "2027-01-04T10:22:39Z"
      message: ""
      observedGeneration: 2
      reason: UpToDate
      status: "True"
      type: ControlPlaneMachinesUpToDate
    - lastTransitionTime: "2027-01-04T10:22:39Z"
      message: ""
      observedGeneration: 2
      reason: UpToDate
      status: "True"
      type: WorkerMachinesUpToDate
    - lastTransitionTime: "2027-01-04T10:22:38Z"
      message: ""
      observedGeneration: 2
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-04T10:22:39Z"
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
        version: v1.36.5+k3s1
    deprecated:
      v1beta1:
        conditions:
        - lastTransitionTime: "2027-01-04T10:23:03Z"
          status: "True"
          type: Ready
        - lastTransitionTime: "2027-01-04T10:23:03Z"
          status: "True"
          type: ControlPlaneInitialized
        - lastTransitionTime: "2027-01-04T10:23:03Z"
          status: "True"
          type: ControlPlaneReady
        - lastTransitionTime: "2027-01-04T10:22:40Z"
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
        version: v1.36.5+k3s1
- apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
  kind: SandboxCluster
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"infrastructure.cluster.x-k8s.io/v1beta1","kind":"SandboxCluster","metadata":{"annotations":{},"name":"example","namespace":"released"}}
    creationTimestamp: "2027-01-04T10:22:37Z"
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
      time: "2027-01-04T10:22:37Z"
    - apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            .: {}
            f:cluster.x-k8s.io/cluster-name: {}
          f:ownerReferences:
            .: {}
            k:{"uid":"a61a944e-423e-49a9-b171-5949557666f1"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2027-01-04T10:22:39Z"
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
      time: "2027-01-04T10:22:39Z"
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
      time: "2027-01-04T10:22:39Z"
    name: example
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      name: example
      uid: a61a944e-423e-49a9-b171-5949557666f1
    resourceVersion: "475"
    uid: 7b6a4493-ccd2-44c3-806b-95eac5bd0d04
  spec:
    controlPlaneEndpoint:
      host: 10.213.250.33
      port: 6443
  status:
    conditions:
    - lastTransitionTime: "2027-01-04T10:22:39Z"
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
    creationTimestamp: "2027-01-04T10:22:37Z"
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
      time: "2027-01-04T10:22:37Z"
    - apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:ownerReferences:
            .: {}
            k:{"uid":"a61a944e-423e-49a9-b171-5949557666f1"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2027-01-04T10:22:40Z"
    name: example
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      name: example
      uid: a61a944e-423e-49a9-b171-5949557666f1
    resourceVersion: "479"
    uid: 2e154552-08ba-4cfb-a19a-d92066bd407a
  spec:
    template: {}
- apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
  kind: KThreesConfigTemplate
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"bootstrap.cluster.x-k8s.io/v1beta4","kind":"KThreesConfigTemplate","metadata":{"annotations":{},"name":"example-workers","namespace":"released"},"spec":{"template":{"spec":{"agentConfig":{"providerID":"{{ ds.meta_data.provider_id }}"}}}}}
    creationTimestamp: "2027-01-04T10:22:37Z"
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
      time: "2027-01-04T10:22:37Z"
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:ownerReferences:
            .: {}
            k:{"uid":"a61a944e-423e-49a9-b171-5949557666f1"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2027-01-04T10:22:40Z"
    name: example-workers
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      name: example
      uid: a61a944e-423e-49a9-b171-5949557666f1
    resourceVersion: "481"
    uid: def11285-a5cc-41ae-85f0-2cb2f43a19f7
  spec:
    template:
      spec:
        agentConfig:
          providerID: '{{ ds.meta_data.provider_id }}'
- apiVersion: controlplane.cluster.x-k8s.io/v1beta4
  kind: KThreesControlPlane
  metadata:
    annotations:
      controlplane.cluster.x-k8s.io/k3s-initialized: '{"time":"2027-01-04T10:22:43Z","firstTime":"2027-01-04T10:22:37Z","machine":"example-ddkgs","served":true,"clusterUID":"3dcd6665-905b-435c-8329-e5bb37b57abe","network":{"serviceCidr":["10.96.0.0/12"]},"certificates":{"ca":"dca75bc85e0e58d35b5369dfc60fb1e1c32311475cd446562a74ca3b8790b99b","ca-hash":"c4412bca25f3d7de285ef9d393bbd34f2159c3b2d2b40868498082e8d8ef3377","cca":"f7a4a7072cb1712af6e4b9dfb0d39e175ba0cb6345c1eb1436b9092ab79ad913","etcd":"2060c15e4833b8e4eef4254d00acca6e8831c2acf546e96020162238fa585c61","etcd-peer":"210fc04d1720c85eb5841aaa5d8b298bc4a4cfb02b1c9adc8a1d79ca5add9f76","proxy":"36410688d9acc2548accc3ec30fb7e3e7c2573854b64ba53b28ddee10bc6f47a","root":"e66be1ee14cdd72b54d17494b061d51f3a9fcbeb055e7e67f52de204c45c6ae6","sa":"e25d4135e63ce7971663b6333a2e73e9f77d6cae4fb5aae28fad310432e559c4"}}'
      controlplane.cluster.x-k8s.io/k3s-records-revision: "1799058182"
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"controlplane.cluster.x-k8s.io/v1beta4","kind":"KThreesControlPlane","metadata":{"annotations":{},"name":"example","namespace":"released"},"spec":{"kthreesConfigSpec":{"agentConfig":{"providerID":"{{ ds.meta_data.provider_id }}"},"serverConfig":{"disableCloudController":true}},"machineTemplate":{"spec":{"infrastructureRef":{"apiGroup":"infrastructure.cluster.x-k8s.io","kind":"SandboxMachineTemplate","name":"example"}}},"replicas":3,"version":"v1.36.5+k3s1"}}
    creationTimestamp: "2027-01-04T10:22:37Z"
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
      time: "2027-01-04T10:22:37Z"
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            .: {}
            f:cluster.x-k8s.io/cluster-name: {}
          f:ownerReferences:
            .: {}
            k:{"uid":"a61a944e-423e-49a9-b171-5949557666f1"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2027-01-04T10:22:39Z"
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
      time: "2027-01-04T10:23:02Z"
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
            k:{"version":"v1.36.5+k3s1"}:
              .: {}
              f:replicas: {}
              f:version: {}
      manager: capk3s-manager
      operation: Update
      subresource: status
      time: "2027-01-04T10:24:08Z"
    name: example
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      name: example
      uid: a61a944e-423e-49a9-b171-5949557666f1
    resourceVersion: "853"
    uid: 9ce7ca4c-27af-432c-8171-dd0e832305a0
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
    version: v1.36.5+k3s1
  status:
    availableReplicas: 3
    conditions:
    - lastTransitionTime: "2027-01-04T10:23:02Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Available
    - lastTransitionTime: "2027-01-04T10:22:43Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: CertificatesAvailable
    - lastTransitionTime: "2027-01-04T10:23:02Z"
      message: ""
      observedGeneration: 1
      reason: Initialized
      status: "True"
      type: Initialized
    - lastTransitionTime: "2027-01-04T10:23:02Z"
      message: ""
      observedGeneration: 1
      reason: Healthy
      status: "True"
      type: EtcdClusterHealthy
    - lastTransitionTime: "2027-01-04T10:22:43Z"
      message: ""
      observedGeneration: 1
      reason: NotRollingOut
      status: "False"
      type: RollingOut
    - lastTransitionTime: "2027-01-04T10:22:43Z"
      message: ""
      observedGeneration: 1
      reason: NotRemediating
      status: "False"
      type: Remediating
    - lastTransitionTime: "2027-01-04T10:22:43Z"
      message: ""
      observedGeneration: 1
      reason: NotScalingDown
      status: "False"
      type: ScalingDown
    - lastTransitionTime: "2027-01-04T10:23:41Z"
      message: ""
      observedGeneration: 1
      reason: NotScalingUp
      status: "False"
      type: ScalingUp
    - lastTransitionTime: "2027-01-04T10:24:08Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: MachinesReady
    - lastTransitionTime: "2027-01-04T10:22:43Z"
      message: ""
      observedGeneration: 1
      reason: UpToDate
      status: "True"
      type: MachinesUpToDate
    - lastTransitionTime: "2027-01-04T10:22:43Z"
      message: ""
      observedGeneration: 1
      reason: Isolated
      status: "True"
      type: CertificatesIsolated
    - lastTransitionTime: "2027-01-04T10:23:02Z"
      message: Waiting for the first snapshot of the schedule "0 */12 * * *"
      observedGeneration: 1
      reason: SnapshotPending
      status: "True"
      type: SnapshotsUpToDate
    - lastTransitionTime: "2027-01-04T10:22:43Z"
      message: ""
      observedGeneration: 1
      reason: Valid
      status: "True"
      type: SpecValid
    - lastTransitionTime: "2027-01-04T10:22:43Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: TokenAvailable
    - lastTransitionTime: "2027-01-04T10:22:41Z"
      message: ""
      observedGeneration: 1
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-04T10:22:43Z"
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
      createdAt: "2027-01-04T10:22:37Z"
    upToDateReplicas: 3
    version: v1.36.5+k3s1
    versions:
    - replicas: 3
      version: v1.36.5+k3s1
- apiVersion: cluster.x-k8s.io/v1beta2
  kind: MachineDeployment
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"cluster.x-k8s.io/v1beta2","kind":"MachineDeployment","metadata":{"annotations":{},"name":"example-workers","namespace":"released"},"spec":{"clusterName":"example","replicas":1,"selector":{},"template":{"spec":{"bootstrap":{"configRef":{"apiGroup":"bootstrap.cluster.x-k8s.io","kind":"KThreesConfigTemplate","name":"example-workers"}},"clusterName":"example","infrastructureRef":{"apiGroup":"infrastructure.cluster.x-k8s.io","kind":"SandboxMachineTemplate","name":"example"},"version":"v1.36.5+k3s1"}}}}
      machinedeployment.clusters.x-k8s.io/revision: "1"
    creationTimestamp: "2027-01-04T10:22:37Z"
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
      time: "2027-01-04T10:22:37Z"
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
            k:{"uid":"a61a944e-423e-49a9-b171-5949557666f1"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2027-01-04T10:22:40Z"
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
            k:{"version":"v1.36.5+k3s1"}:
              .: {}
              f:replicas: {}
              f:version: {}
      manager: cluster-api-core
      operation: Update
      subresource: status
      time: "2027-01-04T10:23:14Z"
    name: example-workers
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      name: example
      uid: a61a944e-423e-49a9-b171-5949557666f1
    resourceVersion: "685"
    uid: 578d6f23-9bbe-4652-a6c8-4ccf40bd4b4f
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
        version: v1.36.5+k3s1
  status:
    availableReplicas: 1
    conditions:
    - lastTransitionTime: "2027-01-04T10:23:14Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Available
    - lastTransitionTime: "2027-01-04T10:22:40Z"
      message: ""
      observedGeneration: 1
      reason: NotRollingOut
      status: "False"
      type: RollingOut
    - lastTransitionTime: "2027-01-04T10:22:40Z"
      message: ""
      observedGeneration: 1
      reason: NotRemediating
      status: "False"
      type: Remediating
    - lastTransitionTime: "2027-01-04T10:22:40Z"
      message: ""
      observedGeneration: 1
      reason: NotScalingDown
      status: "False"
      type: ScalingDown
    - lastTransitionTime: "2027-01-04T10:22:59Z"
      message: ""
      observedGeneration: 1
      reason: NotScalingUp
      status: "False"
      type: ScalingUp
    - lastTransitionTime: "2027-01-04T10:23:13Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: MachinesReady
    - lastTransitionTime: "2027-01-04T10:22:40Z"
      message: ""
      observedGeneration: 1
      reason: UpToDate
      status: "True"
      type: MachinesUpToDate
    - lastTransitionTime: "2027-01-04T10:22:38Z"
      message: ""
      observedGeneration: 1
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-04T10:22:40Z"
      message: ""
      observedGeneration: 1
      reason: NotDeleting
      status: "False"
      type: Deleting
    deprecated:
      v1beta1:
        availableReplicas: 1
        conditions:
        - lastTransitionTime: "2027-01-04T10:23:13Z"
          status: "True"
          type: Ready
        - lastTransitionTime: "2027-01-04T10:23:13Z"
          status: "True"
          type: Available
        - lastTransitionTime: "2027-01-04T10:23:13Z"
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
      version: v1.36.5+k3s1
- apiVersion: cluster.x-k8s.io/v1beta2
  kind: MachineSet
  metadata:
    annotations:
      cluster.x-k8s.io/disable-machine-create: "false"
      machinedeployment.clusters.x-k8s.io/desired-replicas: "1"
      machinedeployment.clusters.x-k8s.io/max-replicas: "2"
      machinedeployment.clusters.x-k8s.io/revision: "1"
    creationTimestamp: "2027-01-04T10:22:40Z"
    finalizers:
    - cluster.x-k8s.io/machineset
    generation: 1
    labels:
      cluster.x-k8s.io/cluster-name: example
      cluster.x-k8s.io/deployment-name: example-workers
      machine-template-hash: 3555779609-n958j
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
            k:{"uid":"578d6f23-9bbe-4652-a6c8-4ccf40bd4b4f"}: {}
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
      time: "2027-01-04T10:22:40Z"
    - apiVersion: cluster.x-k8s.io/v1beta2
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:finalizers:
            .: {}
            v:"cluster.x-k8s.io/machineset": {}
      manager: cluster-api-core
      operation: Update
      time: "2027-01-04T10:22:40Z"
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
            k:{"version":"v1.36.5+k3s1"}:
              .: {}
              f:replicas: {}
              f:version: {}
      manager: cluster-api-core
      operation: Update
      subresource: status
      time: "2027-01-04T10:23:13Z"
    name: example-workers-n958j
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      blockOwnerDeletion: true
      controller: true
      kind: MachineDeployment
      name: example-workers
      uid: 578d6f23-9bbe-4652-a6c8-4ccf40bd4b4f
    resourceVersion: "672"
    uid: c8c097b3-78a3-4e04-9a34-783416e425ad
  spec:
    clusterName: example
    replicas: 1
    selector:
      matchLabels:
        cluster.x-k8s.io/cluster-name: example
        cluster.x-k8s.io/deployment-name: example-workers
        machine-template-hash: 3555779609-n958j
    template:
      metadata:
        labels:
          cluster.x-k8s.io/cluster-name: example
          cluster.x-k8s.io/deployment-name: example-workers
          machine-template-hash: 3555779609-n958j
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
        version: v1.36.5+k3s1
  status:
    availableReplicas: 1
    conditions:
    - lastTransitionTime: "2027-01-04T10:22:42Z"
      message: ""
      observedGeneration: 1
      reason: NotRemediating
      status: "False"
      type: Remediating
    - lastTransitionTime: "2027-01-04T10:22:42Z"
      message: ""
      observedGeneration: 1
      reason: NotScalingDown
      status: "False"
      type: ScalingDown
    - lastTransitionTime: "2027-01-04T10:22:59Z"
      message: ""
      observedGeneration: 1
      reason: NotScalingUp
      status: "False"
      type: ScalingUp
    - lastTransitionTime: "2027-01-04T10:23:12Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: MachinesReady
    - lastTransitionTime: "2027-01-04T10:22:42Z"
      message: ""
      observedGeneration: 1
      reason: UpToDate
      status: "True"
      type: MachinesUpToDate
    - lastTransitionTime: "2027-01-04T10:22:41Z"
      message: ""
      observedGeneration: 1
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-04T10:22:42Z"
      message: ""
      observedGeneration: 1
      reason: NotDeleting
      status: "False"
      type: Deleting
    deprecated:
      v1beta1:
        availableReplicas: 1
        conditions:
        - lastTransitionTime: "2027-01-04T10:23:12Z"
          status: "True"
          type: Ready
        - lastTransitionTime: "2027-01-04T10:22:59Z"
          status: "True"
          type: MachinesCreated
        - lastTransitionTime: "2027-01-04T10:23:04Z"
          status: "True"
          type: MachinesReady
        - lastTransitionTime: "2027-01-04T10:23:12Z"
          status: "True"
          type: Resized
        fullyLabeledReplicas: 1
        readyReplicas: 1
    observedGeneration: 1
    readyReplicas: 1
    replicas: 1
    selector: cluster.x-k8s.io/cluster-name=example,cluster.x-k8s.io/deployment-name=example-workers,machine-template-hash=3555779609-n958j
    upToDateReplicas: 1
    versions:
    - replicas: 1
      version: v1.36.5+k3s1
- apiVersion: cluster.x-k8s.io/v1beta2
  kind: Machine
  metadata:
    annotations:
      controlplane.cluster.x-k8s.io/k3s-etcd-member: example-ddkgs-db584cbb
      pre-terminate.delete.hook.machine.cluster.x-k8s.io/k3s-etcd: ""
    creationTimestamp: "2027-01-04T10:22:43Z"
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
            k:{"uid":"9ce7ca4c-27af-432c-8171-dd0e832305a0"}: {}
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
      time: "2027-01-04T10:23:02Z"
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
      time: "2027-01-04T10:22:47Z"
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
      time: "2027-01-04T10:23:02Z"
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
      time: "2027-01-04T10:23:12Z"
    name: example-ddkgs
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 9ce7ca4c-27af-432c-8171-dd0e832305a0
    resourceVersion: "668"
    uid: 9ad1167a-c749-4d2d-ad4c-2d61beb408ce
  spec:
    bootstrap:
      configRef:
        apiGroup: bootstrap.cluster.x-k8s.io
        kind: KThreesConfig
        name: example-ddkgs
      dataSecretName: example-ddkgs
    clusterName: example
    deletion:
      nodeDeletionTimeoutSeconds: 10
    infrastructureRef:
      apiGroup: infrastructure.cluster.x-k8s.io
      kind: SandboxMachine
      name: example-ddkgs
    providerID: sandbox:///released/example-ddkgs
    readinessGates:
    - conditionType: EtcdMemberHealthy
    version: v1.36.5+k3s1
  status:
    addresses:
    - address: 10.213.0.2
      type: InternalIP
    - address: example-ddkgs
      type: Hostname
    certificatesExpiryDate: "2028-01-04T10:22:45Z"
    conditions:
    - lastTransitionTime: "2027-01-04T10:23:11Z"
      message: ""
      observedGeneration: 3
      reason: Available
      status: "True"
      type: Available
    - lastTransitionTime: "2027-01-04T10:23:11Z"
      message: ""
      observedGeneration: 3
      reason: Ready
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T10:22:43Z"
      message: ""
      observedGeneration: 3
      reason: UpToDate
      status: "True"
      type: UpToDate
    - lastTransitionTime: "2027-01-04T10:22:45Z"
      message: ""
      observedGeneration: 3
      reason: InfoReported
      status: "True"
      type: BootstrapConfigReady
    - lastTransitionTime: "2027-01-04T10:22:46Z"
      message: ""
      observedGeneration: 3
      reason: MachineOn
      status: "True"
      type: InfrastructureReady
    - lastTransitionTime: "2027-01-04T10:23:11Z"
      message: ""
      observedGeneration: 3
      reason: NodeHealthy
      status: "True"
      type: NodeHealthy
    - lastTransitionTime: "2027-01-04T10:23:00Z"
      message: ""
      observedGeneration: 3
      reason: NodeReady
      status: "True"
      type: NodeReady
    - lastTransitionTime: "2027-01-04T10:23:02Z"
      message: ""
      observedGeneration: 3
      reason: Healthy
      status: "True"
      type: EtcdMemberHealthy
    - lastTransitionTime: "2027-01-04T10:22:45Z"
      message: ""
      observedGeneration: 3
      reason: NotUpdating
      status: "False"
      type: Updating
    - lastTransitionTime: "2027-01-04T10:22:44Z"
      message: ""
      observedGeneration: 3
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-04T10:22:45Z"
      message: ""
      observedGeneration: 3
      reason: NotDeleting
      status: "False"
      type: Deleting
    deprecated:
      v1beta1:
        conditions:
        - lastTransitionTime: "2027-01-04T10:22:46Z"
          status: "True"
          type: Ready
        - lastTransitionTime: "2027-01-04T10:22:47Z"
          status: "True"
          type: BootstrapReady
        - lastTransitionTime: "2027-01-04T10:22:47Z"
          reason: MachineOn
          status: "True"
          type: InfrastructureReady
        - lastTransitionTime: "2027-01-04T10:23:11Z"
          status: "True"
          type: NodeHealthy
    initialization:
      bootstrapDataSecretCreated: true
      infrastructureProvisioned: true
    lastUpdated: "2027-01-04T10:23:11Z"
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
    nodeRef:
      name: example-ddkgs
    observedGeneration: 3
    phase: Running
- apiVersion: cluster.x-k8s.io/v1beta2
  kind: Machine
  metadata:
    annotations:
      controlplane.cluster.x-k8s.io/k3s-etcd-member: example-kl2f2-83005976
      pre-terminate.delete.hook.machine.cluster.x-k8s.io/k3s-etcd: ""
    creationTimestamp: "2027-01-04T10:23:40Z"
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
            k:{"uid":"9ce7ca4c-27af-432c-8171-dd0e832305a0"}: {}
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
      time: "2027-01-04T10:23:46Z"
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
      time: "2027-01-04T10:23:44Z"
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
      time: "2027-01-04T10:24:07Z"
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
      time: "2027-01-04T10:24:08Z"
    name: example-kl2f2
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 9ce7ca4c-27af-432c-8171-dd0e832305a0
    resourceVersion: "852"
    uid: 247f7a32-fc13-4120-880b-a3b1c00dcfff
  spec:
    bootstrap:
      configRef:
        apiGroup: bootstrap.cluster.x-k8s.io
        kind: KThreesConfig
        name: example-kl2f2
      dataSecretName: example-kl2f2
    clusterName: example
    deletion:
      nodeDeletionTimeoutSeconds: 10
    infrastructureRef:
      apiGroup: infrastructure.cluster.x-k8s.io
      kind: SandboxMachine
      name: example-kl2f2
    providerID: sandbox:///released/example-kl2f2
    readinessGates:
    - conditionType: EtcdMemberHealthy
    version: v1.36.5+k3s1
  status:
    addresses:
    - address: 10.213.0.5
      type: InternalIP
    - address: example-kl2f2
      type: Hostname
    certificatesExpiryDate: "2028-01-04T10:23:42Z"
    conditions:
    - lastTransitionTime: "2027-01-04T10:24:08Z"
      message: ""
      observedGeneration: 3
      reason: Available
      status: "True"
      type: Available
    - lastTransitionTime: "2027-01-04T10:24:08Z"
      message: ""
      observedGeneration: 3
      reason: Ready
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T10:23:41Z"
      message: ""
      observedGeneration: 3
      reason: UpToDate
      status: "True"
      type: UpToDate
    - lastTransitionTime: "2027-01-04T10:23:42Z"
      message: ""
      observedGeneration: 3
      reason: InfoReported
      status: "True"
      type: BootstrapConfigReady
    - lastTransitionTime: "2027-01-04T10:23:43Z"
      message: ""
      observedGeneration: 3
      reason: MachineOn
      status: "True"
      type: InfrastructureReady
    - lastTransitionTime: "2027-01-04T10:24:06Z"
      message: ""
      observedGeneration: 3
      reason: NodeHealthy
      status: "True"
      type: NodeHealthy
    - lastTransitionTime: "2027-01-04T10:24:06Z"
      message: ""
      observedGeneration: 3
      reason: NodeReady
      status: "True"
      type: NodeReady
    - lastTransitionTime: "2027-01-04T10:24:07Z"
      message: ""
      observedGeneration: 3
      reason: Healthy
      status: "True"
      type: EtcdMemberHealthy
    - lastTransitionTime: "2027-01-04T10:23:42Z"
      message: ""
      observedGeneration: 3
      reason: NotUpdating
      status: "False"
      type: Updating
    - lastTransitionTime: "2027-01-04T10:23:41Z"
      message: ""
      observedGeneration: 3
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-04T10:23:42Z"
      message: ""
      observedGeneration: 3
      reason: NotDeleting
      status: "False"
      type: Deleting
    deprecated:
      v1beta1:
        conditions:
        - lastTransitionTime: "2027-01-04T10:23:43Z"
          status: "True"
          type: Ready
        - lastTransitionTime: "2027-01-04T10:23:44Z"
          status: "True"
          type: BootstrapReady
        - lastTransitionTime: "2027-01-04T10:23:44Z"
          reason: MachineOn
          status: "True"
          type: InfrastructureReady
        - lastTransitionTime: "2027-01-04T10:24:08Z"
          status: "True"
          type: NodeHealthy
    initialization:
      bootstrapDataSecretCreated: true
      infrastructureProvisioned: true
    lastUpdated: "2027-01-04T10:24:06Z"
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
    nodeRef:
      name: example-kl2f2
    observedGeneration: 3
    phase: Running
- apiVersion: cluster.x-k8s.io/v1beta2
  kind: Machine
  metadata:
    annotations:
      controlplane.cluster.x-k8s.io/k3s-etcd-member: example-lt4h4-abe03b98
      pre-terminate.delete.hook.machine.cluster.x-k8s.io/k3s-etcd: ""
    creationTimestamp: "2027-01-04T10:23:13Z"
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
            k:{"uid":"9ce7ca4c-27af-432c-8171-dd0e832305a0"}: {}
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
      time: "2027-01-04T10:23:31Z"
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
      time: "2027-01-04T10:23:17Z"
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
      time: "2027-01-04T10:23:40Z"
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
      time: "2027-01-04T10:23:41Z"
    name: example-lt4h4
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 9ce7ca4c-27af-432c-8171-dd0e832305a0
    resourceVersion: "775"
    uid: 34d32cc5-42db-415d-9927-902afd4226cc
  spec:
    bootstrap:
      configRef:
        apiGroup: bootstrap.cluster.x-k8s.io
        kind: KThreesConfig
        name: example-lt4h4
      dataSecretName: example-lt4h4
    clusterName: example
    deletion:
      nodeDeletionTimeoutSeconds: 10
    infrastructureRef:
      apiGroup: infrastructure.cluster.x-k8s.io
      kind: SandboxMachine
      name: example-lt4h4
    providerID: sandbox:///released/example-lt4h4
    readinessGates:
    - conditionType: EtcdMemberHealthy
    version: v1.36.5+k3s1
  status:
    addresses:
    - address: 10.213.0.4
      type: InternalIP
    - address: example-lt4h4
      type: Hostname
    certificatesExpiryDate: "2028-01-04T10:23:15Z"
    conditions:
    - lastTransitionTime: "2027-01-04T10:23:41Z"
      message: ""
      observedGeneration: 3
      reason: Available
      status: "True"
      type: Available
    - lastTransitionTime: "2027-01-04T10:23:41Z"
      message: ""
      observedGeneration: 3
      reason: Ready
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T10:23:14Z"
      message: ""
      observedGeneration: 3
      reason: UpToDate
      status: "True"
      type: UpToDate
    - lastTransitionTime: "2027-01-04T10:23:15Z"
      message: ""
      observedGeneration: 3
      reason: InfoReported
      status: "True"
      type: BootstrapConfigReady
    - lastTransitionTime: "2027-01-04T10:23:16Z"
      message: ""
      observedGeneration: 3
      reason: MachineOn
      status: "True"
      type: InfrastructureReady
    - lastTransitionTime: "2027-01-04T10:23:39Z"
      message: ""
      observedGeneration: 3
      reason: NodeHealthy
      status: "True"
      type: NodeHealthy
    - lastTransitionTime: "2027-01-04T10:23:39Z"
      message: ""
      observedGeneration: 3
      reason: NodeReady
      status: "True"
      type: NodeReady
    - lastTransitionTime: "2027-01-04T10:23:40Z"
      message: ""
      observedGeneration: 3
      reason: Healthy
      status: "True"
      type: EtcdMemberHealthy
    - lastTransitionTime: "2027-01-04T10:23:15Z"
      message: ""
      observedGeneration: 3
      reason: NotUpdating
      status: "False"
      type: Updating
    - lastTransitionTime: "2027-01-04T10:23:14Z"
      message: ""
      observedGeneration: 3
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-04T10:23:15Z"
      message: ""
      observedGeneration: 3
      reason: NotDeleting
      status: "False"
      type: Deleting
    deprecated:
      v1beta1:
        conditions:
        - lastTransitionTime: "2027-01-04T10:23:16Z"
          status: "True"
          type: Ready
        - lastTransitionTime: "2027-01-04T10:23:17Z"
          status: "True"
          type: BootstrapReady
        - lastTransitionTime: "2027-01-04T10:23:17Z"
          reason: MachineOn
          status: "True"
          type: InfrastructureReady
        - lastTransitionTime: "2027-01-04T10:23:40Z"
          status: "True"
          type: NodeHealthy
    initialization:
      bootstrapDataSecretCreated: true
      infrastructureProvisioned: true
    lastUpdated: "2027-01-04T10:23:39Z"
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
    nodeRef:
      name: example-lt4h4
    observedGeneration: 3
    phase: Running
- apiVersion: cluster.x-k8s.io/v1beta2
  kind: Machine
  metadata:
    creationTimestamp: "2027-01-04T10:22:58Z"
    finalizers:
    - machine.cluster.x-k8s.io
    generation: 3
    labels:
      cluster.x-k8s.io/cluster-name: example
      cluster.x-k8s.io/deployment-name: example-workers
      cluster.x-k8s.io/set-name: example-workers-n958j
      machine-template-hash: 3555779609-n958j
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
            k:{"uid":"c8c097b3-78a3-4e04-9a34-783416e425ad"}: {}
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
      time: "2027-01-04T10:22:58Z"
    - apiVersion: cluster.x-k8s.io/v1beta2
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:bootstrap:
            f:dataSecretName: {}
          f:providerID: {}
      manager: cluster-api-core
      operation: Update
      time: "2027-01-04T10:23:05Z"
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
      time: "2027-01-04T10:23:12Z"
    name: example-workers-n958j-g6h5q
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      blockOwnerDeletion: true
      controller: true
      kind: MachineSet
      name: example-workers-n958j
      uid: c8c097b3-78a3-4e04-9a34-783416e425ad
    resourceVersion: "667"
    uid: 25fe8e2d-008b-43b0-8d8a-54d04e8af7e8
  spec:
    bootstrap:
      configRef:
        apiGroup: bootstrap.cluster.x-k8s.io
        kind: KThreesConfig
        name: example-workers-n958j-g6h5q
      dataSecretName: example-workers-n958j-g6h5q
    clusterName: example
    deletion:
      nodeDeletionTimeoutSeconds: 10
    infrastructureRef:
      apiGroup: infrastructure.cluster.x-k8s.io
      kind: SandboxMachine
      name: example-workers-n958j-g6h5q
    providerID: sandbox:///released/example-workers-n958j-g6h5q
    version: v1.36.5+k3s1
  status:
    addresses:
    - address: 10.213.0.3
      type: InternalIP
    - address: example-workers-n958j-g6h5q
      type: Hostname
    conditions:
    - lastTransitionTime: "2027-01-04T10:23:11Z"
      message: ""
      observedGeneration: 3
      reason: Available
      status: "True"
      type: Available
    - lastTransitionTime: "2027-01-04T10:23:11Z"
      message: ""
      observedGeneration: 3
      reason: Ready
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T10:22:59Z"
      message: ""
      observedGeneration: 3
      reason: UpToDate
      status: "True"
      type: UpToDate
    - lastTransitionTime: "2027-01-04T10:23:03Z"
      message: ""
      observedGeneration: 3
      reason: InfoReported
      status: "True"
      type: BootstrapConfigReady
    - lastTransitionTime: "2027-01-04T10:23:04Z"
      message: ""
      observedGeneration: 3
      reason: MachineOn
      status: "True"
      type: InfrastructureReady
    - lastTransitionTime: "2027-01-04T10:23:11Z"
      message: ""
      observedGeneration: 3
      reason: NodeHealthy
      status: "True"
      type: NodeHealthy
    - lastTransitionTime: "2027-01-04T10:23:07Z"
      message: ""
      observedGeneration: 3
      reason: NodeReady
      status: "True"
      type: NodeReady
    - lastTransitionTime: "2027-01-04T10:22:59Z"
      message: ""
      observedGeneration: 3
      reason: NotUpdating
      status: "False"
      type: Updating
    - lastTransitionTime: "2027-01-04T10:22:58Z"
      message: ""
      observedGeneration: 3
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-04T10:22:59Z"
      message: ""
      observedGeneration: 3
      reason: NotDeleting
      status: "False"
      type: Deleting
    deprecated:
      v1beta1:
        conditions:
        - lastTransitionTime: "2027-01-04T10:23:04Z"
          status: "True"
          type: Ready
        - lastTransitionTime: "2027-01-04T10:23:05Z"
          status: "True"
          type: BootstrapReady
        - lastTransitionTime: "2027-01-04T10:23:05Z"
          reason: MachineOn
          status: "True"
          type: InfrastructureReady
        - lastTransitionTime: "2027-01-04T10:23:11Z"
          status: "True"
          type: NodeHealthy
    initialization:
      bootstrapDataSecretCreated: true
      infrastructureProvisioned: true
    lastUpdated: "2027-01-04T10:23:11Z"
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
    nodeRef:
      name: example-workers-n958j-g6h5q
    observedGeneration: 3
    phase: Running
- apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
  kind: SandboxMachine
  metadata:
    annotations:
      cluster.x-k8s.io/cloned-from-groupkind: SandboxMachineTemplate.infrastructure.cluster.x-k8s.io
      cluster.x-k8s.io/cloned-from-name: example
    creationTimestamp: "2027-01-04T10:22:43Z"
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
      time: "2027-01-04T10:22:43Z"
    - apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:ownerReferences:
            k:{"uid":"9ad1167a-c749-4d2d-ad4c-2d61beb408ce"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2027-01-04T10:22:45Z"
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
      time: "2027-01-04T10:22:46Z"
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
      time: "2027-01-04T10:22:59Z"
    name: example-ddkgs
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      blockOwnerDeletion: true
      controller: true
      kind: Machine
      name: example-ddkgs
      uid: 9ad1167a-c749-4d2d-ad4c-2d61beb408ce
    resourceVersion: "605"
    uid: acc7f198-861a-4535-a5e3-f5cc05e65c9d
  spec:
    providerID: sandbox:///released/example-ddkgs
  status:
    addresses:
    - address: 10.213.0.2
      type: InternalIP
    - address: example-ddkgs
      type: Hostname
    conditions:
    - lastTransitionTime: "2027-01-04T10:22:46Z"
      message: ""
      observedGeneration: 2
      reason: MachineOn
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T10:22:59Z"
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
    creationTimestamp: "2027-01-04T10:23:40Z"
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
      time: "2027-01-04T10:23:40Z"
    - apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:ownerReferences:
            k:{"uid":"247f7a32-fc13-4120-880b-a3b1c00dcfff"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2027-01-04T10:23:42Z"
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
      time: "2027-01-04T10:23:44Z"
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
      time: "2027-01-04T10:24:07Z"
    name: example-kl2f2
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      blockOwnerDeletion: true
      controller: true
      kind: Machine
      name: example-kl2f2
      uid: 247f7a32-fc13-4120-880b-a3b1c00dcfff
    resourceVersion: "850"
    uid: dd9ed571-50e8-4f33-8d01-c3a797d3e611
  spec:
    providerID: sandbox:///released/example-kl2f2
  status:
    addresses:
    - address: 10.213.0.5
      type: InternalIP
    - address: example-kl2f2
      type: Hostname
    conditions:
    - lastTransitionTime: "2027-01-04T10:23:43Z"
      message: ""
      observedGeneration: 2
      reason: MachineOn
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T10:24:07Z"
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
    creationTimestamp: "2027-01-04T10:23:13Z"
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
      time: "2027-01-04T10:23:13Z"
    - apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:ownerReferences:
            k:{"uid":"34d32cc5-42db-415d-9927-902afd4226cc"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2027-01-04T10:23:15Z"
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
      time: "2027-01-04T10:23:16Z"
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
      time: "2027-01-04T10:23:40Z"
    name: example-lt4h4
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      blockOwnerDeletion: true
      controller: true
      kind: Machine
      name: example-lt4h4
      uid: 34d32cc5-42db-415d-9927-902afd4226cc
    resourceVersion: "765"
    uid: 3730ea99-3a2d-451d-ac6e-e210c3ca301b
  spec:
    providerID: sandbox:///released/example-lt4h4
  status:
    addresses:
    - address: 10.213.0.4
      type: InternalIP
    - address: example-lt4h4
      type: Hostname
    conditions:
    - lastTransitionTime: "2027-01-04T10:23:16Z"
      message: ""
      observedGeneration: 2
      reason: MachineOn
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T10:23:40Z"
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
    creationTimestamp: "2027-01-04T10:22:58Z"
    finalizers:
    - sandboxmachine.infrastructure.cluster.x-k8s.io
    generation: 2
    labels:
      cluster.x-k8s.io/cluster-name: example
      cluster.x-k8s.io/deployment-name: example-workers
      cluster.x-k8s.io/set-name: example-workers-n958j
      machine-template-hash: 3555779609-n958j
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
            k:{"uid":"25fe8e2d-008b-43b0-8d8a-54d04e8af7e8"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2027-01-04T10:22:59Z"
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
      time: "2027-01-04T10:23:04Z"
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
      time: "2027-01-04T10:23:10Z"
    name: example-workers-n958j-g6h5q
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      blockOwnerDeletion: true
      controller: true
      kind: Machine
      name: example-workers-n958j-g6h5q
      uid: 25fe8e2d-008b-43b0-8d8a-54d04e8af7e8
    resourceVersion: "660"
    uid: 101ec5ef-5990-4724-a81c-92396c7e99d1
  spec:
    providerID: sandbox:///released/example-workers-n958j-g6h5q
  status:
    addresses:
    - address: 10.213.0.3
      type: InternalIP
    - address: example-workers-n958j-g6h5q
      type: Hostname
    conditions:
    - lastTransitionTime: "2027-01-04T10:23:04Z"
      message: ""
      observedGeneration: 2
      reason: MachineOn
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T10:23:10Z"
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
      bootstrap.cluster.x-k8s.io/k3s-bootstrap-role: init
      bootstrap.cluster.x-k8s.io/k3s-cluster-network: '{"serviceCidr":["10.96.0.0/12"]}'
      bootstrap.cluster.x-k8s.io/k3s-renews-certificates: "true"
      machine.cluster.x-k8s.io/certificates-expiry: "2028-01-04T10:22:45Z"
    creationTimestamp: "2027-01-04T10:22:43Z"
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
      time: "2027-01-04T10:22:43Z"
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
      time: "2027-01-04T10:22:45Z"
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
      time: "2027-01-04T10:22:45Z"
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:ownerReferences:
            k:{"uid":"9ad1167a-c749-4d2d-ad4c-2d61beb408ce"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2027-01-04T10:22:45Z"
    name: example-ddkgs
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      blockOwnerDeletion: true
      controller: true
      kind: Machine
      name: example-ddkgs
      uid: 9ad1167a-c749-4d2d-ad4c-2d61beb408ce
    resourceVersion: "549"
    uid: 9a64066e-ac14-4454-9aca-03f63df9c4f7
  spec:
    agentConfig:
      providerID: '{{ ds.meta_data.provider_id }}'
    serverConfig:
      disableCloudController: true
  status:
    conditions:
    - lastTransitionTime: "2027-01-04T10:22:45Z"
      message: ""
      observedGeneration: 1
      reason: InfoReported
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T10:22:45Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: CertificatesAvailable
    - lastTransitionTime: "2027-01-04T10:22:45Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: DataSecretAvailable
    - lastTransitionTime: "2027-01-04T10:22:45Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: TokenAvailable
    - lastTransitionTime: "2027-01-04T10:22:45Z"
      message: ""
      observedGeneration: 1
      reason: NotPaused
      status: "False"
      type: Paused
    dataSecretName: example-ddkgs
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
      machine.cluster.x-k8s.io/certificates-expiry: "2028-01-04T10:23:42Z"
    creationTimestamp: "2027-01-04T10:23:40Z"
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
      time: "2027-01-04T10:23:40Z"
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:bootstrap.cluster.x-k8s.io/k3s-renews-certificates: {}
            f:machine.cluster.x-k8s.io/certificates-expiry: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-04T10:23:42Z"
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
      time: "2027-01-04T10:23:42Z"
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:ownerReferences:
            k:{"uid":"247f7a32-fc13-4120-880b-a3b1c00dcfff"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2027-01-04T10:23:42Z"
    name: example-kl2f2
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      blockOwnerDeletion: true
      controller: true
      kind: Machine
      name: example-kl2f2
      uid: 247f7a32-fc13-4120-880b-a3b1c00dcfff
    resourceVersion: "793"
    uid: 14985916-3d60-44ce-908a-1b9bd921bfad
  spec:
    agentConfig:
      providerID: '{{ ds.meta_data.provider_id }}'
    serverConfig:
      disableCloudController: true
  status:
    conditions:
    - lastTransitionTime: "2027-01-04T10:23:42Z"
      message: ""
      observedGeneration: 1
      reason: InfoReported
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T10:23:42Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: CertificatesAvailable
    - lastTransitionTime: "2027-01-04T10:23:42Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: DataSecretAvailable
    - lastTransitionTime: "2027-01-04T10:23:42Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: TokenAvailable
    - lastTransitionTime: "2027-01-04T10:23:42Z"
      message: ""
      observedGeneration: 1
      reason: NotPaused
      status: "False"
      type: Paused
    dataSecretName: example-kl2f2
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
      machine.cluster.x-k8s.io/certificates-expiry: "2028-01-04T10:23:15Z"
    creationTimestamp: "2027-01-04T10:23:13Z"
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
      time: "2027-01-04T10:23:13Z"
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:bootstrap.cluster.x-k8s.io/k3s-renews-certificates: {}
            f:machine.cluster.x-k8s.io/certificates-expiry: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-04T10:23:15Z"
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
      time: "2027-01-04T10:23:15Z"
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:ownerReferences:
            k:{"uid":"34d32cc5-42db-415d-9927-902afd4226cc"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2027-01-04T10:23:15Z"
    name: example-lt4h4
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      blockOwnerDeletion: true
      controller: true
      kind: Machine
      name: example-lt4h4
      uid: 34d32cc5-42db-415d-9927-902afd4226cc
    resourceVersion: "703"
    uid: 96a33b5f-f07b-42b4-a3eb-c327c304c6e6
  spec:
    agentConfig:
      providerID: '{{ ds.meta_data.provider_id }}'
    serverConfig:
      disableCloudController: true
  status:
    conditions:
    - lastTransitionTime: "2027-01-04T10:23:15Z"
      message: ""
      observedGeneration: 1
      reason: InfoReported
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T10:23:15Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: CertificatesAvailable
    - lastTransitionTime: "2027-01-04T10:23:15Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: DataSecretAvailable
    - lastTransitionTime: "2027-01-04T10:23:15Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: TokenAvailable
    - lastTransitionTime: "2027-01-04T10:23:15Z"
      message: ""
      observedGeneration: 1
      reason: NotPaused
      status: "False"
      type: Paused
    dataSecretName: example-lt4h4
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
      machine.cluster.x-k8s.io/certificates-expiry: "2028-01-04T10:23:03Z"
    creationTimestamp: "2027-01-04T10:22:58Z"
    generation: 1
    labels:
      cluster.x-k8s.io/cluster-name: example
      cluster.x-k8s.io/deployment-name: example-workers
      cluster.x-k8s.io/set-name: example-workers-n958j
      machine-template-hash: 3555779609-n958j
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
      time: "2027-01-04T10:22:58Z"
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:ownerReferences:
            k:{"uid":"25fe8e2d-008b-43b0-8d8a-54d04e8af7e8"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2027-01-04T10:22:59Z"
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:bootstrap.cluster.x-k8s.io/k3s-renews-certificates: {}
            f:machine.cluster.x-k8s.io/certificates-expiry: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-04T10:23:03Z"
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
      time: "2027-01-04T10:23:03Z"
    name: example-workers-n958j-g6h5q
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      blockOwnerDeletion: true
      controller: true
      kind: Machine
      name: example-workers-n958j-g6h5q
      uid: 25fe8e2d-008b-43b0-8d8a-54d04e8af7e8
    resourceVersion: "634"
    uid: 2a4e7521-f121-4ab3-8a12-b451a1a51ba1
  spec:
    agentConfig:
      providerID: '{{ ds.meta_data.provider_id }}'
  status:
    conditions:
    - lastTransitionTime: "2027-01-04T10:23:03Z"
      message: ""
      observedGeneration: 1
      reason: InfoReported
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T10:23:03Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: CertificatesAvailable
    - lastTransitionTime: "2027-01-04T10:23:03Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: DataSecretAvailable
    - lastTransitionTime: "2027-01-04T10:23:03Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: TokenAvailable
    - lastTransitionTime: "2027-01-04T10:22:59Z"
      message: ""
      observedGeneration: 1
      reason: NotPaused
      status: "False"
      type: Paused
    dataSecretName: example-workers-n958j-g6h5q
    initialization:
      dataSecretCreated: true
    observedGeneration: 1
- apiVersion: v1
  data:
    tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJwVENDQVV1Z0F3SUJBZ0lRTUlXbEQyWTY2MC9lRW13UDg2cHFxVEFLQmdncWhrak9QUVFEQWpBaE1SOHcKSFFZRFZRUUREQlpyTTNNdGNtOXZkQzFqWVVBeE56azVNRFU0TVRZeU1CNFhEVEkzTURFd05ERXdNVGMwTWxvWApEVE0zTURFd01URXdNakkwTWxvd0l6RWhNQjhHQTFVRUF3d1lhek56TFhObGNuWmxjaTFqWVVBeE56azVNRFU0Ck1UWXlNRmt3RXdZSEtvWkl6ajBDQVFZSUtvWkl6ajBEQVFjRFFnQUVjTWk4cTZoaitwbkc4c1R2Z3NPczloR20KbnlNYTBZRFd4VUlmTzY1aU5pM1Fvci9TSXo2d0hZUWx1SHdXbWdmdmJsSXRSdXlkMmx2OHNEQjJyVGlzZDZOagpNR0V3RGdZRFZSMFBBUUgvQkFRREFnR0dNQThHQTFVZEV3RUIvd1FGTUFNQkFmOHdIUVlEVlIwT0JCWUVGRlAwClZBSUtIdEs1a0NxcXFSdzdaTGpXVHdMUk1COEdBMVVkSXdRWU1CYUFGR2tJbGh5T0t3Z1BySVJsRHp0elRUb2MKejVEbk1Bb0dDQ3FHU000OUJBTUNBMGdBTUVVQ0lDTTdUZHFLQlRYTUFxc2pGSjY5cGdRR0pPNkNDQ2VJMkxrZgpPeXJJUEhsRUFpRUExNzlIbFpRUTRUMmtlLzhtWHozY1NFUUF5RDlxcEh1Vk5nS2JoclBoc1JnPQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCi0tLS0tQkVHSU4gQ0VSVElGSUNBVEUtLS0tLQpNSUlCaERDQ0FTcWdBd0lCQWdJUVM3VE1YeDN6eVc2REsveHBWRGN0a2pBS0JnZ3Foa2pPUFFRREFqQWhNUjh3CkhRWURWUVFEREJack0zTXRjbTl2ZEMxallVQXhOems1TURVNE1UWXlNQ0FYRFRJM01ERXdOREV3TVRjME1sb1kKRHpJd05UWXhNakkzTVRBeU1qUXlXakFoTVI4d0hRWURWUVFEREJack0zTXRjbTl2ZEMxallVQXhOems1TURVNApNVFl5TUZrd0V3WUhLb1pJemowQ0FRWUlLb1pJemowREFRY0RRZ0FFSGkxS0dzU2JSbVRBSGZSci9sc1ZqeTNKCnBXREVOeXIrNzFBWGRBbXFTZkZKRjRhR25FdzFXL0NxbG1mbU16Rjl5dGFYN0hjdCtYZGN2Szh5akxPR2c2TkMKTUVBd0RnWURWUjBQQVFIL0JBUURBZ0dHTUE4R0ExVWRFd0VCL3dRRk1BTUJBZjh3SFFZRFZSME9CQllFRkdrSQpsaHlPS3dnUHJJUmxEenR6VFRvY3o1RG5NQW9HQ0NxR1NNNDlCQU1DQTBnQU1FVUNJSFQycUdRcGxXRmhYaUtlCkhlYWlTRFBLTUF1ejlEeU5mVUptMmNEK2laeDlBaUVBdGc2NktzbjNmMDZpbUszN1RuK1dMWCtEcUxJejBPK2EKWnVOckVNeC9aTGs9Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUpCeXVkQWFZT0hFMGREYVduWktxcHUyWVNlRlBWbVJZU3VsTlN2V1M1VXBvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFY01pOHE2aGorcG5HOHNUdmdzT3M5aEdtbnlNYTBZRFd4VUlmTzY1aU5pM1Fvci9TSXo2dwpIWVFsdUh3V21nZnZibEl0UnV5ZDJsdjhzREIyclRpc2R3PT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-04T10:22:42Z"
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
            k:{"uid":"9ce7ca4c-27af-432c-8171-dd0e832305a0"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-04T10:22:42Z"
    name: example-ca
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 9ce7ca4c-27af-432c-8171-dd0e832305a0
    resourceVersion: "504"
    uid: 19bd935a-2d34-40f9-87d8-7f8d56c0f2ab
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJwVENDQVV5Z0F3SUJBZ0lRUE1EQWV3Z0N2VDBISTdjbktJYUZyekFLQmdncWhrak9QUVFEQWpBaU1TQXcKSGdZRFZRUUREQmRyTTNNdGNtOXZkQzFqWTJGQU1UYzVPVEExT0RFMk1qQWVGdzB5TnpBeE1EUXhNREUzTkRKYQpGdzB6TnpBeE1ERXhNREl5TkRKYU1DTXhJVEFmQmdOVkJBTU1HR3N6Y3kxamJHbGxiblF0WTJGQU1UYzVPVEExCk9ERTJNakJaTUJNR0J5cUdTTTQ5QWdFR0NDcUdTTTQ5QXdFSEEwSUFCRTA5MzQvNTJ2U09ZbWMreTZsYVNBVW8KcUloTjZUSEZGSjB0NXlQSnh4L3NBUDNEcGlQR2t4Ympsd3BrSTZFalRlaFhFeGVwTTNIZUkrQTBRaDVsYy9pagpZekJoTUE0R0ExVWREd0VCL3dRRUF3SUJoakFQQmdOVkhSTUJBZjhFQlRBREFRSC9NQjBHQTFVZERnUVdCQlFoCkhtOVQzU0JSVExWRGVJNFdsMm1SYkwzbXh6QWZCZ05WSFNNRUdEQVdnQlQyZis3NG1EYlg3VHVWeFFHYThwTncKcXp5NGtUQUtCZ2dxaGtqT1BRUURBZ05IQURCRUFpQXY1TDgwNFFoY0VnRHdrWUtTcUZ3eFkrSzg2cUZWWTB3Ywp6YXg1c20rZ2RnSWdDT1BhY3RNSTdraUtQcmRYM1lRTUQ3Tjl6TVYzN3k1LzIyNGdmV0ZWb0xNPQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCi0tLS0tQkVHSU4gQ0VSVElGSUNBVEUtLS0tLQpNSUlCaGpDQ0FTeWdBd0lCQWdJUU5XMEYxelllTjZocnptcVFRN0tBWERBS0JnZ3Foa2pPUFFRREFqQWlNU0F3CkhnWURWUVFEREJkck0zTXRjbTl2ZEMxalkyRkFNVGM1T1RBMU9ERTJNakFnRncweU56QXhNRFF4TURFM05ESmEKR0E4eU1EVTJNVEl5TnpFd01qSTBNbG93SWpFZ01CNEdBMVVFQXd3WGF6TnpMWEp2YjNRdFkyTmhRREUzT1RrdwpOVGd4TmpJd1dUQVRCZ2NxaGtqT1BRSUJCZ2dxaGtqT1BRTUJCd05DQUFSV0tvV2NFN3BvZDdITTBwYVVQUTJlCmlwK092SjRPZWpMZ0QzY2xYcDhZVEdzOUJBanRUTUN6ZG1PcUppMnNsaStSTWJSMjM2dHFWOUg3cGJVa09FTWsKbzBJd1FEQU9CZ05WSFE4QkFmOEVCQU1DQVlZd0R3WURWUjBUQVFIL0JBVXdBd0VCL3pBZEJnTlZIUTRFRmdRVQo5bi91K0pnMjErMDdsY1VCbXZLVGNLczh1SkV3Q2dZSUtvWkl6ajBFQXdJRFNBQXdSUUlnWUhCR0hhMHNOQnRGCncyZTUvM2NpM2xTdGVYQjlqMnBqNzlMNzFteTFyUkVDSVFEdkhjM1VtR0Y1NEVyanFNT3ZxWVFVbis3MGNCRmoKMDg5dnJDWkw1c3dWb0E9PQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCg==
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUVyLytUc29NdjZaMHdyUXFxUTNVbUk5NzVvVzJoZkdXeDh4RlVSNUN3cFJvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFVFQzZmovbmE5STVpWno3THFWcElCU2lvaUUzcE1jVVVuUzNuSThuSEgrd0EvY09tSThhVApGdU9YQ21Ram9TTk42RmNURjZremNkNGo0RFJDSG1WeitBPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-04T10:22:42Z"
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
            k:{"uid":"9ce7ca4c-27af-432c-8171-dd0e832305a0"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-04T10:22:42Z"
    name: example-cca
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 9ce7ca4c-27af-432c-8171-dd0e832305a0
    resourceVersion: "505"
    uid: 24ee7012-1ae7-4d20-ac83-58016d451014
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    agent-token: M2Y3YjU2NGRjMDQ4YTQ1NDZmOTI5MTVmZDM0Yzg0MTQ=
    format: Y2xvdWQtY29uZmln
    token: ZGIzMTAxZDk2MmNlYTY4MGFiNDQ4YWRkMmM2NDRkNWQ=
    value: IyMgdGVtcGxhdGU6IGppbmphCiNjbG91ZC1jb25maWcKd3JpdGVfZmlsZXM6CiAgLSBwYXRoOiAiL2V0Yy9yYW5jaGVyL2szcy9jb25maWcueWFtbCIKICAgIHBlcm1pc3Npb25zOiAiMDYwMCIKICAgIGNvbnRlbnQ6ICJhZ2VudC10b2tlbjogXCIzZjdiNTY0ZGMwNDhhNDU0NmY5MjkxNWZkMzRjODQxNFwiXG5jbHVzdGVyLWluaXQ6IHRydWVcbmRpc2FibGUtY2xvdWQtY29udHJvbGxlcjogdHJ1ZVxua3ViZWxldC1hcmc6XG4gIC0gXCJwcm92aWRlci1pZD17eyAoKChkcy5tZXRhX2RhdGF8ZGVmYXVsdCh7fSkpLnByb3ZpZGVyX2lkfHN0cmluZ3x0b2pzb24pWzE6LTFdfHRvanNvbilbMTotMV0gfX1cIlxuc2VydmljZS1jaWRyOlxuICAtIFwiMTAuOTYuMC4wLzEyXCJcbnRscy1zYW46XG4gIC0gXCIxMC4yMTMuMjUwLjMzXCJcbnRva2VuOiBcIksxMGM0NDEyYmNhMjVmM2Q3ZGUyODVlZjlkMzkzYmJkMzRmMjE1OWMzYjJkMmI0MDg2ODQ5ODA4MmU4ZDhlZjMzNzc6OnNlcnZlcjpkYjMxMDFkOTYyY2VhNjgwYWI0NDhhZGQyYzY0NGQ1ZFwiXG4iCiAgLSBwYXRoOiAiL2V0Yy9zeXN0ZW1kL3N5c3RlbS9rM3Muc2VydmljZS5kLzEwLW5vLXJlam9pbi5jb25mIgogICAgY29udGVudDogfAogICAgICBbVW5pdF0KICAgICAgUmVxdWlyZXNNb3VudHNGb3I9L3Zhci9saWIvcmFuY2hlci9rM3MKICAgICAgV2FudHM9Y2FwazNzLXJlbmV3LnRpbWVyIGNhcGszcy1yZW1vdmVkLnBhdGgKICAgICAgW1NlcnZpY2VdCiAgICAgIEV4ZWNTdGFydFByZT0vYmluL3NoIC1jICchIHRlc3QgLWUgL3Zhci9saWIvcmFuY2hlci9rM3Mvc2VydmVyL2RiL2V0Y2QvdG9tYnN0b25lJwogIC0gcGF0aDogIi9ldGMvY2x1c3Rlci1hcGkvazNzLzkwLWpvaW4ueWFtbCIKICAgIHBlcm1pc3Npb25zOiAiMDYwMCIKICAgIGNvbnRlbnQ6IHwKICAgICAgc2VydmVyOiAiaHR0cHM6Ly8xMC4yMTMuMjUwLjMzOjY0NDMiCiAgLSBwYXRoOiAiL2V0Yy9jbHVzdGVyLWFwaS9rM3MvZmlyc3Quc2giCiAgICBwZXJtaXNzaW9uczogIjA2MDAiCiAgICBlbmNvZGluZzogZ3orYjY0CiAgICBjb250ZW50OiAiSDRzSUFBQUFBQUFDLzJ5UjNYSVNRUkNGNy9jcGpsdFVBdXBrSUpvTG9jd2JXRDVBVUdveTA4dTJ6UGJnL0lBSXZMdTFTK0pQbWNzNTAxL1g2WE1lUThncjYwdktGRmV4U0JwUGNLd0d0VVQvY1RSTzVLQUUxMGwvVFJSM0ZPZW9sK09iMTh0SlBkTExtZDVlb3g0Tjg0NmovakJWM3dMTHpjRjB2cDdvTGN1NmFrTEVDaXlZNFJidjhCNTNDN2hRY1FNYnVzNklnOXJCbHVoeHJ4M3R0QlR2RjhndFNUV29LalViS0dXRENObXNNbmNVU3NZZGxPck1qK0dOMmZUWlJZbStyc2ducWtiSFFmRGNjWjYvZWNabTB6UDJhOHBRMzZFeVpsQ2ZvYUNVQkdWYnNodGxLV1p1MkpwTS8reHN1SEpCQ0xkL1hPS0VkYVJ0djJvYlpGMmQrNk1lOEFycU4rcE1Odm9TbkhhUG1ySjFXa3hITmI3ZzZncEhQUHc5ekZGSGFrb2kxLytmVHZpdm5nWE9UOW5NY2Y4Q2RxbXVNZXhSNTVid3hJSVRqSTlrM0FHeGlMQ3MzNktQUHJlYzBCbmJzaEQyb1hnSEZzNXNQUDhrR0NTeVFSejZ3L2VjVzNCTzJOQWh6ZUhJVTZiZUN6NWQrQ0dqWHdFQUFQLy9aUS9GL2xFQ0FBQT0iCiAgLSBwYXRoOiAiL3Zhci9saWIvcmFuY2hlci9rM3Mvc2VydmVyL3Rscy9zZXJ2ZXItY2EuY3J0IgogICAgZW5jb2Rpbmc6IGd6K2I2NAogICAgY29udGVudDogIkg0c0lBQUFBQUFBQy82VFN6YTZxU0JRRjREbFAwWFBURVg4TzZxQUhtNm9DU3R4b1lTbmd6SVBLdjRxb0pUeDk1NWlUVGpwOWMvdW11MGFWTlZqSlh2bCsvM29tczduM0cyRys1QlluSU5rNzFaQno4eW9KZ2MwakFjVk5TTGhBSHBSMEdCbUczait5U3EybXhyV3VKYmhta3RScGtTOVhRbERJSVVWL3FqUkhSSFFyQktYbTdvWWp2TWZWN0hrZ2d6emF3TXZyaWcra216SEtxRVZ6SEZMSlIwaVo4aWhUS0dNZHkwdW9VWW52RUNWVG1QT3ZVUEdPcFdoT2JSaHNHQ2dWN1R1dlc0UmVHWjkzWlp6OXZWeDd0MXVGWWlweTNNdU9kN2xPUUVUOCswOUJ4RlFrd0dMTXByV1I1cjNyMlo0MjhwazB5MmFXMnBWMmJuR3ZSelI0YmZocGFYeGtYallTbDF0L3pUdERPWkVvSDQ0S3F1VDAvQ3o1M1grMGgySDVuRGJVSE41azFod01MOWZRWm9vbUVkMzYrZ3FFMHpkQlVFaHNHK0Y5d29FcFp2YVZzQkRRaE5OVXZUZno5YVZwUnN5eVZycTJCZTQ2ZC9laklIVmQrMnF5VytTQlZBdi9lNE1EVnlKQ2N3K1dYZkF5YlpldVNsWTM3cGUwdTNkU1htS3QrNkJuaEl0TlNHMnZjVHd6QVFub0NTRGJFRTV3SWcrMWE4b1FvVzV5YTI3TXJvbXc1MHVERUhMa3cwVngwcGJ0amErY2trSEdZRENaT2VWT2lMRWNGc2YrdEFxN1VieG1BbG82cTYvT1krc2w3bWQ2VzZXTm4veWh2Umt4ai82VDFyK3hTeWtoc0s3L1lyZWVTQXhmbzY0TkRPcjJYOWN0amU5Ri9uL1pFZmdSdTBpakhWZWVqRjZZOHhGS2FERVhiZkRkL2l2bHY4ek95UWF1M2F3Ly9VcUNjL0p2L2JMWjV1MW9ybDBEeXJ6MjFwc01JRHhBVmE5UDF0d2E3KzB6VTRPZ1QrcXlPbFhZV2JQMnZnOG5Ubnp2aFlmNDZVN2JmTEcwRThNakdqTDQ3K3pzZ21zL292UlRTWTRjMXJhNGxvR1ZocGw3MUp6alBsdlRsWXZ3NkdhMDlVNmJlVFdNYVMvYnZXWmZrdTZKWWJqTmVYVFNqYXh5UnhONTdnV0xzRWZyQmUvMFpXK3Y3UjdlamVHcnYxc1VQNlAwWndBQUFQLy9INURTR2NJRUFBQT0iCiAgLSBwYXRoOiAiL3Zhci9saWIvcmFuY2hlci9rM3Mvc2VydmVyL3Rscy9zZXJ2ZXItY2Eua2V5IgogICAgcGVybWlzc2lvbnM6ICIwNjAwIgogICAgY29udGVudDogfAogICAgICAtLS0tLUJFR0lOIEVDIFBSSVZBVEUgS0VZLS0tLS0KICAgICAgTUhjQ0FRRUVJSkJ5dWRBYVlPSEUwZERhV25aS3FwdTJZU2VGUFZtUllTdWxOU3ZXUzVVcG9Bb0dDQ3FHU000OQogICAgICBBd0VIb1VRRFFnQUVjTWk4cTZoaitwbkc4c1R2Z3NPczloR21ueU1hMFlEV3hVSWZPNjVpTmkzUW9yL1NJejZ3CiAgICAgIEhZUWx1SHdXbWdmdmJsSXRSdXlkMmx2OHNEQjJyVGlzZHc9PQogICAgICAtLS0tLUVORCBFQyBQUklWQVRFIEtFWS0tLS0tCiAgLSBwYXRoOiAiL3Zhci9saWIvcmFuY2hlci9rM3Mvc2VydmVyL3Rscy9jbGllbnQtY2EuY3J0IgogICAgZW5jb2Rpbmc6IGd6K2I2NAogICAgY29udGVudDogIkg0c0lBQUFBQUFBQy82VFNRYStpU0JBSDhEdWZZdTltSXdLS0hPWlFUVGZRYW9PdGpjcmNGSG1OQ0U5UWh3WSsvY2JuSkxQWjNld2VsaFA1cDFLcHJ2cjkvdm9ROFduNG0wczJnbnJVQlVHK1VvMVJpbXJodWhEM0VoUkZJQ2xmTXd5WmttNHI5SURhNmVlU0hyMzdBRXNrWlpOZmkyak5PWVlDTG13TFNndGtnbmVjWTR6T2QyYXlaMW81N2RtZEZJbmhBUlBwTkJJd2lUQXhXQUdacC9RK0hLQmptSGNNRXpQRWk2UG1LWDE0aDZSam1QYXZrTG1zb3dJK2tBeDNDQmp6L2NlUTlwUGk1SmZsNlpNLy85eGNlM2RIM3hsaVB1b2JmOHNzQnlUeFhmZm52eUlCNkJRUTBSM1RHaytOZGhzbFZUcnFaK1Z4Qy9GTmEyZ2V6a1RnZVF2OU9lM1hpNjRiUDJCdDR2cXk5cS9kcVNoVmZhVXpVb2dzUDVBdXE1a1paSFFFT3MrblpUcStGRm95b0p5QjVjTWtQbU5GMEZoeDhscG1Yc0Q2OVlSZ3d4Qjh6QWtTZ0lFSFk0YjBkNjNrZTRSNHJnV1ZJOHd0Mm9qVkRtZlUycGRHdFRtdHpLb2IzanNJdG96NEdQWVNDZU5qWkZzVlBoMXM4V1BYY2Y4NHIwT2xOVU52WGNWZlRpVERBREFpY0lGMnVwcnJGczlUSXJHNkpzdHQ0Nmt1R1MzbnM4YmJKYnBLdGVIWVRSL1ZTSjRsbFc2MFBxWlBSdTNyWmJtK253OW13aG0yUTJkZ085UHVwMlBEc09USDN0dmRWdXliOXNXSWhQanZ0UDZMWFY2NExteC9zUXYzdWpjWmtpeWM1ZmVoYWppM2wzREEvNStkL0VkMlBzeDdobU9EQ2RxSEExR3NvRG9yYjRvV1JETDBkVXNDU2gyT1F6aXNEb3YyWkw3WWhUbkh4SXpFVldtaGtGMVlVTFVYSUpCTWY0NUkwYTl4R1VJcWRBRTIrK1Z0bnhLN3ZwM3RnT24xTVY1ekk5TXU5U2hxRjFhVUZTdUp6YlE4MVBORStBOEhRZkVVekIzT1ZkUXNMc2Fqdkl3MjdMUXh6Tm16MlRtQlhaL2lhMFRZVmJ2cFZIRU0wWmNRUG44VEErWkNraWlzRXJ6YjZPTEZEVUdzNE1WeWdQTzcxaUtlNUxIbWZJNS9qQmJTbUl4MHUweGpWTFZMa1M0Zjh4OExvbHlaME9YdE94MEsvV1VaYndIVWhsT1pCTWdQanZvalJFOVBVMFkySFp2cHhTeTN6K3lBbk1Lb0M5dFoyWk9xbjl3M3hLVWN0MEZxeHBYdlRTMXlMeG9XdFUzQzQ4K1JyYWZJS3pSOTdyUjM5L3RxK2xDN0czejdOMDUvQkFBQS8vOHBVdk9keGdRQUFBPT0iCiAgLSBwYXRoOiAiL3Zhci9saWIvcmFuY2hlci9rM3Mvc2VydmVyL3Rscy9jbGllbnQtY2Eua2V5IgogICAgcGVybWlzc2lvbnM6ICIwNjAwIgogICAgY29udGVudDogfAogICAgICAtLS0tLUJFR0lOIEVDIFBSSVZBVEUgS0VZLS0tLS0KICAgICAgTUhjQ0FRRUVJRXIvK1Rzb012Nlowd3JRcXFRM1VtSTk3NW9XMmhmR1d4OHhGVVI1Q3dwUm9Bb0dDQ3FHU000OQogICAgICBBd0VIb1VRRFFnQUVUVDNmai9uYTlJNWlaejdMcVZwSUJTaW9pRTNwTWNVVW5TM25JOG5ISCt3QS9jT21JOGFUCiAgICAgIEZ1T1hDbVFqb1NOTjZGY1RGNmt6Y2Q0ajREUkNIbVZ6K0E9PQogICAgICAtLS0tLUVORCBFQyBQUklWQVRFIEtFWS0tLS0tCiAgLSBwYXRoOiAiL3Zhci9saWIvcmFuY2hlci9rM3Mvc2VydmVyL3Rscy9ldGNkL3NlcnZlci1jYS5jcnQiCiAgICBlbmNvZGluZzogZ3orYjY0CiAgICBjb250ZW50OiAiSDRzSUFBQUFBQUFDLzZ6U1NZLzZOaGdHOEhzK1JlK2ppckFNQTRjZVhzZE83QWwyY0JaQ2N2c1RCaE5uWVZnR0ovbjBGVXdYcWEzYVMzMnlYcjE2SkQvKy9mdzRpSGhNL09TUU1HWXVjeUFtejZuRkdVTm43RGlRekJVWWhrQXhTV3ZhajFDZ3VtVFdudVFvV0dBOUN3ZndrVkxuWTZXRHRaUVlOR2dlRVdOUmsrR05sQmlqNDRWUCthMW9sdmU5TTY3M25xZ2tKdE1ncm95SVZTYzBNL1JZQ0s0THcyT3dlUXlkR0dSdnBZL2g4QngyUElhZWE5bW5HaW9lTWNQZzkvRDZHYmphaXJwbzg3b294enBMSGdIVnE4VnhNdU54MW5PM01zUmsxRC9sYk5DMkF6Smp2OTB4eUFKTEJlUnNOeUtoc3hkdmxCWXZiT1hud1RXeFZxUGx0aTBjNGRDM1hPOU5JWDFWcDl0M2dkNzlVSForNFk2Ym1kMVcwK3ppaC9UNjFvNzg2MWY0OFZGdW04dW9YZWVwUlg4SXpUMWlzTXJ3SnJUWElPa0lnY1NnUEkvRHdvTnhzaWVHb0pHUkxnZU80TEF3VkQ1M0E0UXlZcm1DbEwyelNvY3kyRGpJKzVvbXVKNXY2T3Y4cmc0Y2ZRY3dJek9PZm9EcnA0ZkVXYVNuc1QwNXdzSU5DajJ4M3ZFT1owY1VjRGg1am5QMklqNWJJdUFPMkFvNFNSem0wdVpGaHZOZHNsak5ZdWQ4MjI3b3RjbnpFNTE4ZnZiaHpxTHpyR2pQZnJZMTl4NUtBdFVzcDFGMjdieEpwOXhMOVhLUE5zTTJEZTN5OVl1eU42L2tkSjlQKzJRdXFQbkZlbElpQXYrZDEzL1JPdzZPQTlHZjlBNkYzNWY0ZGx4TTBOUzIyOVRmbGR0Yi9EL1FZK2dmNmFrMTF6QVdtdlJjRngzSHJCZjQvUWQzZU1kaU9DQWxOZ2c0OTd6clVQVGpmamRaMnF0MFkyZVRFSGhjdkZwQkRPTUFrd25YS09lSWU2ai9yaDRVK2VNYndCQUtOZ09FWXA0Tng3UytKZXZzZGdtNVhJVFdpQlBLNm4zOVFiNmk3YTN2SzZPeTJXclhMTVRuK3VWYzcyL09WK1hmRDFFanFtYjZsbTdlOFpEcHRNcGdPUlRGZmIremRsMnFwVWJBWWZaVWdyK1prVWVoUnczcnh4Tm8rQ1JIVUF6NFFaTWorM3RYeWRSQ0tLcmJNZHpkczlpTGsxeWp1R1hMVWs3TWhNbFkvNlY1SlNoZ1JLQkVCcC9heGp0TW1aV3VMOTNZRUI5clVVZXYwYWV1RDhXd2RodDYyYVgxWnVvdEZGTVJ3cHJlNTRoZlBtWmg5dWF4UElta2JHbWpLbWF4TjRLaTh2TkkyKzNGZ1BvM1RyOEdBQUQvLzJmK25WL0tCQUFBIgogIC0gcGF0aDogIi92YXIvbGliL3JhbmNoZXIvazNzL3NlcnZlci90bHMvZXRjZC9zZXJ2ZXItY2Eua2V5IgogICAgcGVybWlzc2lvbnM6ICIwNjAwIgogICAgY29udGVudDogfAogICAgICAtLS0tLUJFR0lOIEVDIFBSSVZBVEUgS0VZLS0tLS0KICAgICAgTUhjQ0FRRUVJQWt5bTVQS0srd0F2dzNKNEZCaVBSNDU5emhmYjEzM1pPYjNaSzdaTnNmTW9Bb0dDQ3FHU000OQogICAgICBBd0VIb1VRRFFnQUVxMG1OVUg0K0cvV2MrSUxLWk9zVUwvOVhuY0NOQ0g3Wmpkd2NRS2dsV1hKTkJKS1JReEtjCiAgICAgIEYxbTQwbmszWXJLUkhzN24vS3N1UmVlaVhtci9uUFpXSFE9PQogICAgICAtLS0tLUVORCBFQyBQUklWQVRFIEtFWS0tLS0tCiAgLSBwYXRoOiAiL3Zhci9saWIvcmFuY2hlci9rM3Mvc2VydmVyL3Rscy9ldGNkL3BlZXItY2EuY3J0IgogICAgZW5jb2Rpbmc6IGd6K2I2NAogICAgY29udGVudDogIkg0c0lBQUFBQUFBQy82elR6NDZxU0JRRzhEMVBNZnZPUkJUdHhzVmRuUG9EbEZKZzBZakNEa0ZBUUJGRkMzajZpZDAzZHhZem1kbmNXbFcrbkZST0tyL3Z6OWRCMUdUT0g1aDZQak1ZQnA5K3BRcG5ETjBJeGhDWU9VaUdJR2NpTG82d1RsYW1NNXpLTW10MGV3L3V4b2MxeXZPMnFFcDNJd1NCRWhyK0dVcGxCU0VKaENBRVRXOWM0MTF5WGo1VFBLMVQwNm5zUGFxai9RcTRueXhjSDZZdW9UTmV3dEdRNnVDTTBITWllb1VUcWpsa0ZSdFNIYjlEMm5QQ2hsZkdNZXNaZ1NQS25RQUI1OFlzVU1PWjZCSXpxSlBUdEF5MzBDdk9XQzA0MmM2NUh3N2NxQ1NWb2JWdUlqYVdLZ1lSc3A5M0FpSWhJZ2M2c1ZXNGlVS0w5MnFkQ0dPdmZPSmJFYzlPd2ZyZWhjdnAyQ2M3dEpzOUtrUnNpUEgxYk9nWE1lUzJWV0E3aFpGcjJzT3hoMWpjZG9GemVMRFo0a041YXlmWWFwMlNtMVNTUENTQnAyNUFXQk1FZ2tCdW1oeDBFNmJibEVxS0psSVlIRGlDVEplVytKcDFGWVJDYW15MlRwL1laSDg4V3NGenhlNzNMa3lka2JyVy9aT2o3d2VZRkNGSE1SaG1rTnVoRlZybjFpbWlXNkFVcDJnU2Q0SnNEL2NuaDhiRXVEVS8rWHlKZ0dOUUsrQTB4RXdRZERKcWVON20vdmlXRm9PMXIrdnF1aS92bjVhaUc4SnNOTzlFTFphNVVYVjRBaXRnbzZrSFM4MFdXVVh6aGRyd3paM29zMnE3WHZaVGtNdExyYjIvZGNaYitKRG1oL0xGaVRya244VCtqMTlWWWd6KzZSZS9OY25hV3VDNnlJM1Z1OWd0ZUxTREZmbDkvUEovNVdlQ1BuQ3luWEdmRGM1SUpTK1p5dXRHcmdrOWN5eGUzMDlCeWpRZW5kSGVyNTRIVFhUUjNpdVZDRTlsdEFzR1Fham0rcFYwL0x4M1NpWjNQdmdvVDM2dXpORGY2M09FcElNQi9NWDVQcnNvSGZmV3pUbU9JdzBKdDZzZkxiMG00eldkMWJaTW02YVBnWC9NMHd5UFExQTk1bGw2RGM5Vy9MRTd2WFhQUW1pNi9hNU1qakc1TkY2MkxLdDYxMS9LUm1WU0VIQmZyYkdFL3FKR3Z5Q0VvU1R5aTV6L3pYTXJRVktrVEVaSXY0Zm4xTWpGTnRwQmw2ZjVNVzVteHJuYm1hdkxzcDJDNHowR1hlTDhWNk1vU0VZK0FhVGlDWlpEZXh2YVdNUDBtcDcxS25QYmRjcTA0SElhMXBwblVuUGhDekVrTGgzWFQvMUY4VU1yeS92Y2pieWhmTytWbFRkRVRwQU13VVI0ajJvcXUyTCt3SlBEU216UU1ZTWZQLzZEMTE4QkFBRC8vd2Nnekk3ZUJBQUEiCiAgLSBwYXRoOiAiL3Zhci9saWIvcmFuY2hlci9rM3Mvc2VydmVyL3Rscy9ldGNkL3BlZXItY2Eua2V5IgogICAgcGVybWlzc2lvbnM6ICIwNjAwIgogICAgY29udGVudDogfAogICAgICAtLS0tLUJFR0lOIEVDIFBSSVZBVEUgS0VZLS0tLS0KICAgICAgTUhjQ0FRRUVJSGU5YVNYUnp5ZlBDdkNDdVJzU2RmdGtKd29VQ3cvL2dWcmxaZ2xDMmlMeG9Bb0dDQ3FHU000OQogICAgICBBd0VIb1VRRFFnQUUvTDBBclFoM2FYMGxjUUZYU0NyaGEyaVZLc3RZOTF6eGNXQlcydWtCRExBYUNwbUY4blF5CiAgICAgIGdMSGhDTGRBek0zM3VOTHlhUXJXVk5idUkyNTcrcS9DSGc9PQogICAgICAtLS0tLUVORCBFQyBQUklWQVRFIEtFWS0tLS0tCiAgLSBwYXRoOiAiL3Zhci9saWIvcmFuY2hlci9rM3Mvc2VydmVyL3Rscy9yZXF1ZXN0LWhlYWRlci1jYS5jcnQiCiAgICBlbmNvZGluZzogZ3orYjY0CiAgICBjb250ZW50OiAiSDRzSUFBQUFBQUFDLzZ6VFM0K3JOaFFIOEQyZm92dFJOU1NRMTZLTDR3ZGdNblppY0hqdE1pUURBVEtFdkJ6NDlOWGtqbTVWdGVyZDFNdWpJLytQN04vNS9lc2c2akx4RzZhQllnN0RvT2l6YW5ERzBFVmhETkcyQU0wUUZFeEtmTjE5UXR5T2FUSS9qKzdWZ1BqYm80SWxLb3F1ckt2Vldrb0NGZFE4Wk5wZ2tKSklTa0pRYytZV3YrYkh4WDJIUnpvL0x1ejlCaDVpcUNlY2JHeXUwcDRqT3lHS1daeFFMUWpWWE9XbXdaczJJWW8vaTF4UnpTdG04cWJWeTRHZU9NNWRHRzBvYUYxc0J6RzhKWDZUSjFHVFcvSzZkYU15YzZQZWVJdEZLUW0xVnFyV1FoVVBVVEVkSzFDb3lML0haZWl2MFRsQ1dtQ0FjQWhrcHFMNTVHd0VzM0V6MzA3Ym1NcHpIRVF5M2xaT2RtZzlmdEQzbDBCdnhUVXNDcCsydU9IMStQUVN2SjVDbmdBVkI4Zk1QcHAyTUtxUmJmSnJ6RnYvVkxaanJsTUZLMVNJeUpOekJCOXppb0JqU0ZOTmRFcWl3RlFndlZjRUd3MmFvdGNCZHNhUFpwczZoZHdjOHpPdnQyNERFb2djZHczWG4rVzhUTkZvd3JYMzQ0SUtvVUk3TFd3KzloT3I2dFpIdzVjVlRFOWVVVjNtcnlPeFprbFphMXlrYk5sbWJLaE1DcHFSVUlJT0NsYUNtRTdtUjlkOXF6NTN0NzI5OUlWQ3h2b3ljODc1NjRSWmJNakxqL2N1L1hqeFZ1TU1EaFRLaXpNNHVuTlhUZWdmNy9MRnVWUjRFNDVQdDgvSWJQTjFiSXNqTTVJWFB3K3Y3Ui9HMHhVVjVKL1dmdVh3TUdBTUN2OTA2TzlVV3FXOU1EOWhhYzNlQmNuRDJZTDhIdzR4L0t2RGxBeE1DNVUrZU1Vc3JxRG5sZXpqNzRSZkJSaC9TM0JxVFhYcWZiOC9Cdm56THdqSW5NZ0NhRlNLMjc2MzkvbnFFcGxveG95SEY0eHFacC9SNG1oUmQ1TXRidGp4eXQwN2NaSWtITXIxOXJXSXgrOFdFakkzbzNpNjFPSFlOMmVpNlk3NzJXeHUxb2EvSWQ1eUtqQ25vRW54cExMK1lVMFNLRnlYdy94cm5YYjB5NTJXRGdmKzVWTjc4dG03TWhCS3FlTlp0NTA5clNhSERkT3JMckRaYkwxZUtOVTdkc2FoZFRIdTNKRGJpeWRxc3daT1U4d2tVWjJITStQUXgwdG9idFJYaHp4ZEJQZ3EzTXg4VEdFdXovZnRxSG4zSGFzdnZ3ejYxempoZWxpbkpUY1ZmWXU2dnN0YUFDUHJDM0dLdkJ6ZHhYM3ZYNkNnVy9RZnBQNE1BQUQvL3c4VUlrVGJCQUFBIgogIC0gcGF0aDogIi92YXIvbGliL3JhbmNoZXIvazNzL3NlcnZlci90bHMvcmVxdWVzdC1oZWFkZXItY2Eua2V5IgogICAgcGVybWlzc2lvbnM6ICIwNjAwIgogICAgY29udGVudDogfAogICAgICAtLS0tLUJFR0lOIEVDIFBSSVZBVEUgS0VZLS0tLS0KICAgICAgTUhjQ0FRRUVJTVNGTE1LTmNTKy9LMWpWKzVuRk93aU1aT0NyNlVyemx4cmI2S042TzBJY29Bb0dDQ3FHU000OQogICAgICBBd0VIb1VRRFFnQUVzMFVHVTFmT2EwZTlwZkd1cUZoRUsxa1ZVRm1veFdZcUJ6SXNML2tjR2piVW9JQ1JLQXBUCiAgICAgIEpOcWZrZjZVakZ3QkRZaGRHWDVhTTQ5ZU5ETFZqS0NhWVE9PQogICAgICAtLS0tLUVORCBFQyBQUklWQVRFIEtFWS0tLS0tCiAgLSBwYXRoOiAiL3Zhci9saWIvcmFuY2hlci9rM3Mvc2VydmVyL3Rscy9zZXJ2aWNlLmtleSIKICAgIHBlcm1pc3Npb25zOiAiMDYwMCIKICAgIGNvbnRlbnQ6IHwKICAgICAgLS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCiAgICAgIE1IY0NBUUVFSUZJMFoycW96TmtGamtGRVNiTFNyMFJzZGR1M3MzeDUvQnFvajBEc0xBM1JvQW9HQ0NxR1NNNDkKICAgICAgQXdFSG9VUURRZ0FFZFpkV2NNL0pLTndQcEJVaHFmUUFZak10bEpQeXJueTdGbXVKdkFjYTF0VS9PYzVWdXpEcwogICAgICBubThGWXFJQW1EUFNobHNGU1FneGo1YmR0YTFpQzluUDNBPT0KICAgICAgLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQogIC0gcGF0aDogIi9ldGMvc3lzdGVtZC9zeXN0ZW0vY2FwazNzLXJlbmV3LnRpbWVyIgogICAgY29udGVudDogfAogICAgICBbVW5pdF0KICAgICAgUGFydE9mPWszcy5zZXJ2aWNlCiAgICAgIFtUaW1lcl0KICAgICAgT25DYWxlbmRhcj1ob3VybHkKICAgICAgUmFuZG9taXplZERlbGF5U2VjPTFoCiAgLSBwYXRoOiAiL2V0Yy9zeXN0ZW1kL3N5c3RlbS9jYXBrM3MtcmVuZXcuc2VydmljZSIKICAgIGNvbnRlbnQ6IHwKICAgICAgW1VuaXRdCiAgICAgIENvbmRpdGlvblBhdGhFeGlzdHM9IS9ldGMvcmFuY2hlci9rM3Mvbm8tcmVuZXdhbAogICAgICBbU2VydmljZV0KICAgICAgRXhlY1N0YXJ0PS9iaW4vc2ggL2V0Yy9yYW5jaGVyL2szcy9yZW5ldy1jYXBrM3Muc2ggL3Zhci9saWIvcmFuY2hlci9rM3MgazNzLnNlcnZpY2UKICAtIHBhdGg6ICIvZXRjL3JhbmNoZXIvazNzL3JlbmV3LWNhcGszcy5zaCIKICAgIGVuY29kaW5nOiBneitiNjQKICAgIGNvbnRlbnQ6ICJINHNJQUFBQUFBQUMvMHlSUVhPYk1CU0U3L3lLclVZRWFLcUFYVThtbmlUSHp2VFNVMjkyZlZDa2g2TUJCSlZFYkUvSWYrOEkwalkzZUR0djM3Y3JwY0g0aXVIcUNuUW1oZTNEVGZ5dTIxNDFFQlpiVEJQb2JBS3FaSTlQRUJwS0RzMVhYd2JwR3h5aXZJZWdqOVBTa1IvYnNJanZ1LzNKUHNvajJWQ3ExcEFOb2htZnFLVndvMXhJOXZFUzQzbHRyQWJ2VHhhaUM2WWpYTjhXREljSTVDOCtVS2RDQytPRlZNRzhFTVJ2TUw1bUg2N29rUjU1cm1VZ2lERW15L083VFlWcjhGdzFmdXp3TUx0UFVHT0lVVEprRURWV0JWSnM3cXFpd0hNL09zOXduVjdTTHRYcDkvUkgrck5JNnQ2aE5pM0IySVhQazNzaFY0YldsNS9uS0VJT1pobkdSUGZRL1ZJWGdmRzR5WlkyUEdsa0szMWZpdklMMTlrL2NjS1Q5SFM3aVZBVGdvTlFxTVIyaCt5WHpURGg2R2lBK05ZajIxZGllM2hkcmQ5MmNSNzloTVY2U0hSdkNSTk96eEhUa2RRUURuUWVqTHU4MHpEK3V2eW51emNHY1F4Z1hJOS95ZWJYLzkreUl4K2tDM1BCczNmeUp3QUEvLzlzdGUrbUtnSUFBQT09IgogIC0gcGF0aDogIi9ldGMvc3lzdGVtZC9zeXN0ZW0vY2FwazNzLXJlbW92ZWQucGF0aCIKICAgIGNvbnRlbnQ6IHwKICAgICAgW1VuaXRdCiAgICAgIFBhcnRPZj1rM3Muc2VydmljZQogICAgICBbUGF0aF0KICAgICAgUGF0aENoYW5nZWQ9L3Zhci9saWIvcmFuY2hlci9rM3Mvc2VydmVyL2RiL2V0Y2QvdG9tYnN0b25lCiAgLSBwYXRoOiAiL2V0Yy9zeXN0ZW1kL3N5c3RlbS9jYXBrM3MtcmVtb3ZlZC5zZXJ2aWNlIgogICAgY29udGVudDogfAogICAgICBbU2VydmljZV0KICAgICAgRXhlY1N0YXJ0PS9iaW4vc3lzdGVtY3RsIGtpbGwgLS1raWxsLXdobz1tYWluIC1zIEtJTEwgazNzCiAgLSBwYXRoOiAiL2V0Yy9jbHVzdGVyLWFwaS9rM3MvYm9vdHN0cmFwLnNoIgogICAgcGVybWlzc2lvbnM6ICIwNjAwIgogICAgZW5jb2Rpbmc6IGd6K2I2NAogICAgY29udGVudDogIkg0c0lBQUFBQUFBQy81UlpiWFBidHBOL3owK3hRZWdIT2FVb1dkUHJSUms1NTJ2U25wclV5ZGhwMHprMzFjQWtKS0ltQVFZQTdiaTJ2L3QvOEVBU3BDbW5lZU14OGJDN1dPeis5cmZRMHlmeEJXV3h6SUlMenRWSzhKd3N3cW45dUNKQ1VzNFc0YUg5VHJIQ2kzRG1QcWhZaExlVG5mamczZzVJd2hSbEpGL0VvbUp4a2xkU0VSSGhrc1o2V2lxQnkwaFdTVUtrSENlOEtIT2lpTjJKTjVpeVJYeUZSWnpUaXpqSmVaWEdNaEcwVkRJdWlZajBxdmh5SnFOR1VxMVNYTkdFTEM1bk1qZ0hGRFpIUUxBQVBVa0VmSUs3Tytpdmp2Q0dNT1dFS0t6SVFsU01VYmF4UTBwUUloZlRpZjNLYVVIVndpMDJWcTBxa1M4eXBVbzVqK01OVWVQTG1SeFQ3aS9wcnBkVjRRWVN2RnJUbkxpdmdrcEoyV1poUHRhWTVzRTVQSUdJMUdkSnFZZ0p1NktDczRJd2hleHB4dHVtalJOdWx5ZG5INDdmdmwyOW1aMnR6dDRzMzY5ZXZmdDQ4dmJkOGF0NWRJL2d5UUtVcUlqbkYzZmE0UDN4aC85YmhQcnZQSzZraUhPZTRGeEh4enptcGRML0JFOGc0VVdCV1FyUkZTaGFFRjRwT0lwVGNoV3pLczhia2RabHFGN3hmREpCemgvNFpuOEV0d0ZKTWc2b2M2VnpDQTlRNElJSjUwUW9zN0xlQmlqOEh3Ukh1NGZXUmRkZ3RDYWNTWjc3cDdGTHB3Z09QYnVPampxcjcrNk1EMnBsMnZHZUxoTVBlb3lrbmpHQWZqcGV2bjM5YWc1YWVIaDdPSCtHd2tOMEg1QXZWTUcwbGtWWTJoVlZ5VVg0TWtpd0pCQzI4b0d5d0lYY0NJYVVFSmFTRkFnVytjMTNjRTFWQmxhWUo2U1NDRjY4Q0t5bEkvM3Z3UWdFVVpWZytvTkluTFJaVVcrSUdJR0pkVmRqdVBZKzFOYkQ2eitXSDZ6NS9KcVpzNXhEOUEvb3c5cDlTY2F2R1VTUkhUSytycDJ2YlFHVVlNYTRnaVREYkVOQVpRVDROU01DK0JyQ0tTZ080U0dxaGM0YW9RVlByZERadnhSYThKUjRNbWR0OEpSbGZRM25OcGxxMDUxM0prRnhtVklCVWFuelphb3hMRWF3dXdzSlZuYjEwWkV4WVhjWFJHRkhCcTJ4bW96NmFhTSt5VWh5dVJMNkJnV3hacXk1Y0x0cHJ1OGVZcUtTV0dDV1pFUm9aTk9odWFhYjhRMHVjaSs3VVh6d1ppWi90RGtuNDRNWGtQTGdDV3dFS1NINlRDWDh1Rno5dWp3N1c1Nzh2UHBsZWZMTDhlcjM0OU80RnFDVmFjT0QwQWNiZnhZeUxBRXpJRjlLUWFRR2UrQWFOQ21UQ3JPRWdJWjhVQmxXb0RJcW9jQkpSaG1CbEJQSjloUmsrSXJNSWR3UHJFV1ljdGdiTk9uOE9QcC9IUDB6aVo2dlBoM3M5UXlFak9BVUlnYlRZSVNDbExNbU14M2F5R0VuZWlnWVRwSHp6cmtIbjFhK2pTK3VxMU5GT25JWDRUUU9iNXVsVDU4ZXhQY2U0TGdFZFNubjlxQ0FydUc4aDlFeXc0S2tZNWtoK1BSQ0J5Y0x4c1B6UVdQSW1nYWlnR2pkQWZNdkpSZEtvbURmSnVVY2ZqczduYmF5eklINjJGSXhTUlFzZnpvTHFnTExTNWo4OEVOZ0JjSDdqNi9xZjZNU2pvWTBHUlR3TVNJWTlSV2NkK1loSXA5ckNQRXlvdU1rQjE5YmNTdm9PN0EyeDBPbVNkZUZqY0ZKQ2loOC8vR1ZTY2traGJnVE1TbS9aam5ITnUzbzJxOVhTU1Z5cjFpNWV6S2prVHhidjRVb1NqaGpKRkZSWGJpbTMwTVVGZmlMR1lEcDRhU0IwNFlIb0lEa2tnUXVqRXpobXo5cjloOU83dUY2UXhSRW55RlNNSVhvSFVSRFF0YTBxVVpFSlptUHU5N2FQb3gxanR5NVg1UEJlVzVDY25kWEI2eUVMZE5HcEY5b0hiZzFjalhZdWcxZzdZQzE0QVU4T0lVcHo4NDRYVmg4UUt4UEpDMjRQMUNxTWlJSVVBbU05NVZoWldwdVQvaTVSb3l1SjJWVkRIcEkwNjl3WDJiNDhQdi9rbFZoTEJoWnNsVFA3K3pBd2IybWpkc2s5bXp0MnhoT0RaYnFHWE5jcmFZbi9UdlFYbjBvZnRocFRuNUxKa3hjNkx0c2Zkb2V3SWliUjBNWGZLOERJUEJKNGUrdlQ4K1c3MDRXb2MveTRRRnRQUHR3ZlBwaFljaGkyQVkzeU96ZnF2VUplYmM0T3AwdUpyN0tXWDNLMnIzWk5hODBqTytiajh1WmhDaHlza2M5Zk5JM294ZGNVSWJGalE2MHVoNXlBUzdpUmNXUXBXbzEzbXJ4Z0RSYk85QnNGV3BuZFYySERtcjY5YWpDOXZyZHhqa0NSQlVJWXFBTlBKMm9ZWERPYjVjeld3Ujd2dnJmNWNucTFmSjAvaXdjR0kzdkwyY1NHZUpjaThtd1hNa2JxVWhoRWRLRFJ6dWNLQjhqNjIxU1lVZkg2UnI2Z2h5UXR2dk5hb2dpeHFPTG5Kc3c5UnN3aDVnUE81Mks2ZFV0SnBsSUc1cXRSN0hDQ0hZRGtVUk9kRitUTmNVRFZ5cFhWZm12RDBKbGhCTkZyd2hFMGVlS0V2VkFmaE9RamdHOS9pd2s3UDJGWHU3bmR6bmZqTkRMT1J5Z2wrZC9JZmkwOXlqck8rZ0U5NXE2YTY4dWlGMjBhTThjMjlZMlRnUkpZNXdXbEkzYmRYWmZpVlcyaUFYQjZjMC9sckQwdW1QVEFEZGs1UkZkWm1HczUzTGQ2UGIwVkpJSVAvM012TW9oaXRxVnRlcDJCQUd1VkFiWEdjY0ZoWWpEM3QrU00yUHo3ZGhTaExHV3ZHUnJidjVodUNEM2UzNUxOL0pjNzUwWWx6Uyttc2FNcDBUVzFFNExlR292ZGE0bjV2ZXRlNy9CWkZQRkk0R3Y2MG10RWZuZDcrSFJidE1IeW94ZnIzSysrVXFzL2MwcndYQnU5VE1lbFhoRGhDNXNzd2xFMVhEaUtBMHZkZ215anlaOEUzY1dqbk8rY1pUQ2t0V21VTHJuaDVhbU9uYjQ4ZWZYSDA1L1hIanBwbG1MU0pEcjFCTzhTb2hRZEUwVDNSMzNoQjJoMEFvd1NxM0t0S2tTNW5sSDkxaXQxbEpRcHRhdzE3dysvY25JRjVMb2pOK1JmekxkSUV5Z0RkZ2UzUHJaWDNNZW84VDJjS2FUL0dIU2NEVTdGY2dibGpRWFh3cFNZa0hhNnRwdDJnYkFTUkNwdUNBdE92VnZ0RmR2TUVpR1M1bnBuaFV6dUNEZ0pLVEFXWDREbkFGdStpbExsSzBjTktCY3Uxa092ZjdZQ2V2eS9xYVVTbnlSazdSMWU5TkJWWXdxM1VHWitLK2Z3MXh6T1hTdUZoS2RVQk90VFNab2NaMEhGMHZKNXgxRzJwaWpMMkhvaUVLcTFydmp3Ymx1VndpbElGNTdQQ0RVM09xMmd0Sk9QbVFLR1pkS2wreUtyYWxxV3o0RDRQSkdKaW9mcC9IelNhU2RsMUE1MWlEUnVOa3UwQjNYNCt1M1BTbmtONFpIWGhMQlNBNlNLRVhaUmpiUEJ0dmtvV0FieW10TnpZdEhWUGpKNGRlVG5HK2t1NTIyOFdnUlEwdjVScksydmZ1Q3U3dkFOa1kxWVRQd0NYZjE0d2JzL2ZYenlXL3dVYS9aNjdtcVpwa0ovb25tQkJnaHFUUUt4ckIwdE56R3R5SHFCZDRRVGZJbzZ3VU1HcUNrOVFQd3pXSWFWRXpSSEh3MjdsNFluR3VVdUVFUTVhcjlwazJXZXRhK21ja2VnQ1c4eWxOREJ5K2FSb0trMnNCR01HQ2xTRkVxaWJ5K3c0MTVxL2dhUE4yZzJ0N3BvVmI3VVBoQ1YwMXhvNGt2WmJyQmxiWURhYzRkN3U4MzRwL0JkRFFLWkU1SUNkUHZiVllQaDhEWjY3ZkxrOS8rV0oyKy8vWGhNM1BuMmRqQllNSlpMeHk4Q1JUdWV6dStuZk9Pa1BmR093aU9oaGo2Mk9pWEJWc3J1dkJWYjJoS2lHVzVRNDhnTlJudFhIT3p2M0gwcEJOZ21waTY4T3JiK2plbmJCdUlOWE5OVEF6RTUyd3k2VGF4anB5NDUvVHRvTEgxYUs2Yk1RUVQ4Rm9Sb1VPcG9LeFNSQnFQUXIzMGtwQlNOa0dIT2svcTN5QzA0empkL2Z0eHVnT0hrOUhJZjl4dWsrWWFVNDJmb0l0ZlY1L2lvT2xkUWF4SzlQVWNtTmtVOEg1bzZCK2dLdEhEWnoyZk93eDNOSTkxQnVNMC91OUpWQklpek9mUSsrUHpTV1FDUWMrM0lkMUEvdVBTRFdrcXQ0djdpbTA2ZGIwNCtjcHFYM1EzUWE0RlZZcXdOc0hhTXMrbDh1dTgvM2pmK2VuUmtzemRYVENrMWYzWTJHUnh2UXB0aVd3N3U4V290Z3F3aFBSL3F6UkZ0SjZNYU5xL0lrZE9IMkcvNXdieXNJSWRPVExnaVhicVNuTGJsdTRkK2ZCd08vSUYzR3ZLL0dmZ3ROV0dvRnBtZjN5RXRuanVnYU82N0xwK3NoYnJabjlLeGZ6bFBZb1ArbVNQTS8raG1peDZlZFA1TllGS3dGNjlzdTlGL3drQUFQLy8zYWQrVXBrZUFBQT0iCnJ1bmNtZDoKICAtICJzaCAvZXRjL2NsdXN0ZXItYXBpL2szcy9ib290c3RyYXAuc2ggc2VydmVyIHYxLjM2LjUrazNzMSAvdmFyL2xpYi9yYW5jaGVyL2szcyIK
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-04T10:22:45Z"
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
            k:{"uid":"9a64066e-ac14-4454-9aca-03f63df9c4f7"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-04T10:22:45Z"
    name: example-ddkgs
    namespace: released
    ownerReferences:
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesConfig
      name: example-ddkgs
      uid: 9a64066e-ac14-4454-9aca-03f63df9c4f7
    resourceVersion: "547"
    uid: f24586fb-7ef0-4b8b-9b39-5aa8ea71de17
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJxRENDQVU2Z0F3SUJBZ0lRSGxIeS9CT2d4VTRub1EvTzhEajRSekFLQmdncWhrak9QUVFEQWpBak1TRXcKSHdZRFZRUUREQmhyTTNNdGNtOXZkQzFsZEdOa1FERTNPVGt3TlRneE5qSXdIaGNOTWpjd01UQTBNVEF4TnpReQpXaGNOTXpjd01UQXhNVEF5TWpReVdqQWtNU0l3SUFZRFZRUUREQmxsZEdOa0xYTmxjblpsY2kxallVQXhOems1Ck1EVTRNVFl5TUZrd0V3WUhLb1pJemowQ0FRWUlLb1pJemowREFRY0RRZ0FFcTBtTlVINCtHL1djK0lMS1pPc1UKTC85WG5jQ05DSDdaamR3Y1FLZ2xXWEpOQkpLUlF4S2NGMW00MG5rM1lyS1JIczduL0tzdVJlZWlYbXIvblBaVwpIYU5qTUdFd0RnWURWUjBQQVFIL0JBUURBZ0dHTUE4R0ExVWRFd0VCL3dRRk1BTUJBZjh3SFFZRFZSME9CQllFCkZORWl5Q0xXemlPVkNCR3UzVURsNlZINTZ2Z2ZNQjhHQTFVZEl3UVlNQmFBRktXZlVDOFdvMTAyaEE4Rk9jajIKSkRiRFloQk9NQW9HQ0NxR1NNNDlCQU1DQTBnQU1FVUNJRkhtK1FSNmJVOEw0VENxdFhWSHNtWlpvSDJwcHlSYgpINlljbnFLWVh3dnlBaUVBazRaSFNZc3hHMnhnRnJrK3ZTVnpYV1IwaTV1SEk3R2lNSGRaM3lVNk5Idz0KLS0tLS1FTkQgQ0VSVElGSUNBVEUtLS0tLQotLS0tLUJFR0lOIENFUlRJRklDQVRFLS0tLS0KTUlJQmh6Q0NBUzZnQXdJQkFnSVFmY0t5aUR0aDgyQjMwMG5XS2JpWHRUQUtCZ2dxaGtqT1BRUURBakFqTVNFdwpId1lEVlFRRERCaHJNM010Y205dmRDMWxkR05rUURFM09Ua3dOVGd4TmpJd0lCY05NamN3TVRBME1UQXhOelF5CldoZ1BNakExTmpFeU1qY3hNREl5TkRKYU1DTXhJVEFmQmdOVkJBTU1HR3N6Y3kxeWIyOTBMV1YwWTJSQU1UYzUKT1RBMU9ERTJNakJaTUJNR0J5cUdTTTQ5QWdFR0NDcUdTTTQ5QXdFSEEwSUFCQlRNWXpoV2x0VVBZdHJSTVE4UgovTUVISWxkbGVFdVNYdHl5a3dnWTRMYm04TnBQK3FsZHRDdWtLdmZTbU5rbTM3V1ZKRHpZaldrWUE5emNjdmRiCmJ4V2pRakJBTUE0R0ExVWREd0VCL3dRRUF3SUJoakFQQmdOVkhSTUJBZjhFQlRBREFRSC9NQjBHQTFVZERnUVcKQkJTbG4xQXZGcU5kTm9RUEJUbkk5aVEydzJJUVRqQUtCZ2dxaGtqT1BRUURBZ05IQURCRUFpQndEb25tR2YzSQpXUHJ4MXdFS0RqTmxTNVNwamxmY3pQRm1IcmJXbFYzRzhnSWdTQkRqSHY2Qk1yZTRSWTdHSVpVU1FRbkhtZ2tJCkk3RUJTaXBoSG5YcndBZz0KLS0tLS1FTkQgQ0VSVElGSUNBVEUtLS0tLQo=
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUFreW01UEtLK3dBdnczSjRGQmlQUjQ1OXpoZmIxMzNaT2IzWks3Wk5zZk1vQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFcTBtTlVINCtHL1djK0lMS1pPc1VMLzlYbmNDTkNIN1pqZHdjUUtnbFdYSk5CSktSUXhLYwpGMW00MG5rM1lyS1JIczduL0tzdVJlZWlYbXIvblBaV0hRPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-04T10:22:42Z"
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
            k:{"uid":"9ce7ca4c-27af-432c-8171-dd0e832305a0"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-04T10:22:42Z"
    name: example-etcd
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 9ce7ca4c-27af-432c-8171-dd0e832305a0
    resourceVersion: "506"
    uid: 4e01d291-3c12-4366-bb8e-e82a3d21022e
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJyRENDQVZHZ0F3SUJBZ0lRYWhlQUtjSkdOeWlqamZvOExYQU9QVEFLQmdncWhrak9QUVFEQWpBb01TWXcKSkFZRFZRUUREQjFyTTNNdGNtOXZkQzFsZEdOa0xYQmxaWEpBTVRjNU9UQTFPREUyTWpBZUZ3MHlOekF4TURReApNREUzTkRKYUZ3MHpOekF4TURFeE1ESXlOREphTUNJeElEQWVCZ05WQkFNTUYyVjBZMlF0Y0dWbGNpMWpZVUF4Ck56azVNRFU0TVRZeU1Ga3dFd1lIS29aSXpqMENBUVlJS29aSXpqMERBUWNEUWdBRS9MMEFyUWgzYVgwbGNRRlgKU0NyaGEyaVZLc3RZOTF6eGNXQlcydWtCRExBYUNwbUY4blF5Z0xIaENMZEF6TTMzdU5MeWFRcldWTmJ1STI1NworcS9DSHFOak1HRXdEZ1lEVlIwUEFRSC9CQVFEQWdHR01BOEdBMVVkRXdFQi93UUZNQU1CQWY4d0hRWURWUjBPCkJCWUVGUFVOeGNMRFhlZUhWdkpJc3N0WWROekVPSHNTTUI4R0ExVWRJd1FZTUJhQUZHVmdMWUhZSG1xTmhaclYKaGlaL2F0UURVYnN2TUFvR0NDcUdTTTQ5QkFNQ0Ewa0FNRVlDSVFEQmlGbEF2cjRUeitkaHlIWGxsa3BYanNTSAo4RlFHbzNSaUVISWZPWmtidkFJaEFQMzBiSDBmNWZrRWc1MG9NUHNEODJrVUs5eDFBdzlubDM2K3RGK1l1d0c3Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0KLS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJrakNDQVRpZ0F3SUJBZ0lRS0RmcWxRQ2xoZ0ZKNlFXNU1aV0FKREFLQmdncWhrak9QUVFEQWpBb01TWXcKSkFZRFZRUUREQjFyTTNNdGNtOXZkQzFsZEdOa0xYQmxaWEpBTVRjNU9UQTFPREUyTWpBZ0Z3MHlOekF4TURReApNREUzTkRKYUdBOHlNRFUyTVRJeU56RXdNakkwTWxvd0tERW1NQ1FHQTFVRUF3d2Rhek56TFhKdmIzUXRaWFJqClpDMXdaV1Z5UURFM09Ua3dOVGd4TmpJd1dUQVRCZ2NxaGtqT1BRSUJCZ2dxaGtqT1BRTUJCd05DQUFUNW1zMm4KdE1SS29tYWFaM0JRT3RsdXFFcGN6cGQybEx3ZG9veGFBTTc0ZGZDenlWa3U0ZmRwWW1IYTdXaSt0dmhRMzhMNgovZWFEbm9SZjlqa2xXeG5qbzBJd1FEQU9CZ05WSFE4QkFmOEVCQU1DQVlZd0R3WURWUjBUQVFIL0JBVXdBd0VCCi96QWRCZ05WSFE0RUZnUVVaV0F0Z2RnZWFvMkZtdFdHSm45cTFBTlJ1eTh3Q2dZSUtvWkl6ajBFQXdJRFNBQXcKUlFJZ0FxcnlxYTNDRXBkbThrZk9xS2RJM1ZuaXlLM1JHRUc1VFFReWNPRXpLdjhDSVFENzNqanM0T1pSeWo2eApKUnlaTlZjeVYvUVJ1azF3dGg0dUMvYkpRUEJlZkE9PQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCg==
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUhlOWFTWFJ6eWZQQ3ZDQ3VSc1NkZnRrSndvVUN3Ly9nVnJsWmdsQzJpTHhvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFL0wwQXJRaDNhWDBsY1FGWFNDcmhhMmlWS3N0WTkxenhjV0JXMnVrQkRMQWFDcG1GOG5ReQpnTEhoQ0xkQXpNMzN1Tkx5YVFyV1ZOYnVJMjU3K3EvQ0hnPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-04T10:22:42Z"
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
            k:{"uid":"9ce7ca4c-27af-432c-8171-dd0e832305a0"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-04T10:22:42Z"
    name: example-etcd-peer
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 9ce7ca4c-27af-432c-8171-dd0e832305a0
    resourceVersion: "508"
    uid: e767bcf6-f689-45dd-84cb-0f4d21f0fa42
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    initialization: eyJ0aW1lIjoiMjAyNy0wMS0wNFQxMDoyMjo0M1oiLCJmaXJzdFRpbWUiOiIyMDI3LTAxLTA0VDEwOjIyOjM3WiIsIm1hY2hpbmUiOiJleGFtcGxlLWRka2dzIiwic2VydmVkIjp0cnVlLCJjbHVzdGVyVUlEIjoiM2RjZDY2NjUtOTA1Yi00MzVjLTgzMjktZTViYjM3YjU3YWJlIiwibmV0d29yayI6eyJzZXJ2aWNlQ2lkciI6WyIxMC45Ni4wLjAvMTIiXX0sImNlcnRpZmljYXRlcyI6eyJjYSI6ImRjYTc1YmM4NWUwZTU4ZDM1YjUzNjlkZmM2MGZiMWUxYzMyMzExNDc1Y2Q0NDY1NjJhNzRjYTNiODc5MGI5OWIiLCJjYS1oYXNoIjoiYzQ0MTJiY2EyNWYzZDdkZTI4NWVmOWQzOTNiYmQzNGYyMTU5YzNiMmQyYjQwODY4NDk4MDgyZThkOGVmMzM3NyIsImNjYSI6ImY3YTRhNzA3MmNiMTcxMmFmNmU0YjlkZmIwZDM5ZTE3NWJhMGNiNjM0NWMxZWIxNDM2YjkwOTJhYjc5YWQ5MTMiLCJldGNkIjoiMjA2MGMxNWU0ODMzYjhlNGVlZjQyNTRkMDBhY2NhNmU4ODMxYzJhY2Y1NDZlOTYwMjAxNjIyMzhmYTU4NWM2MSIsImV0Y2QtcGVlciI6IjIxMGZjMDRkMTcyMGM4NWViNTg0MWFhYTVkOGIyOThiYzRhNGNmYjAyYjFjOWFkYzhhMWQ3OWNhNWFkZDlmNzYiLCJwcm94eSI6IjM2NDEwNjg4ZDlhY2MyNTQ4YWNjYzNlYzMwZmI3ZTNlN2MyNTczODU0YjY0YmE1M2IyOGRkZWUxMGJjNmY0N2EiLCJyb290IjoiZTY2YmUxZWUxNGNkZDcyYjU0ZDE3NDk0YjA2MWQ1MWYzYTlmY2JlYjA1NWU3ZTY3ZjUyZGUyMDRjNDVjNmFlNiIsInNhIjoiZTI1ZDQxMzVlNjNjZTc5NzE2NjNiNjMzM2EyZTczZTlmNzdkNmNhZTRmYjVhYWUyOGZhZDMxMDQzMmU1NTljNCJ9fQ==
    revision: MTc5OTA1ODE4Mg==
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-04T10:22:43Z"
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
            k:{"uid":"9ce7ca4c-27af-432c-8171-dd0e832305a0"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-04T10:23:02Z"
    name: example-k3s-records
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 9ce7ca4c-27af-432c-8171-dd0e832305a0
    resourceVersion: "621"
    uid: cd5c2049-8ca9-44e5-8f2f-f22998cacacf
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    agent-token: M2Y3YjU2NGRjMDQ4YTQ1NDZmOTI5MTVmZDM0Yzg0MTQ=
    format: Y2xvdWQtY29uZmln
    token: ZGIzMTAxZDk2MmNlYTY4MGFiNDQ4YWRkMmM2NDRkNWQ=
    value: IyMgdGVtcGxhdGU6IGppbmphCiNjbG91ZC1jb25maWcKd3JpdGVfZmlsZXM6CiAgLSBwYXRoOiAiL2V0Yy9yYW5jaGVyL2szcy9jb25maWcueWFtbCIKICAgIHBlcm1pc3Npb25zOiAiMDYwMCIKICAgIGNvbnRlbnQ6ICJhZ2VudC10b2tlbjogXCIzZjdiNTY0ZGMwNDhhNDU0NmY5MjkxNWZkMzRjODQxNFwiXG5kaXNhYmxlLWNsb3VkLWNvbnRyb2xsZXI6IHRydWVcbmt1YmVsZXQtYXJnOlxuICAtIFwicHJvdmlkZXItaWQ9e3sgKCgoZHMubWV0YV9kYXRhfGRlZmF1bHQoe30pKS5wcm92aWRlcl9pZHxzdHJpbmd8dG9qc29uKVsxOi0xXXx0b2pzb24pWzE6LTFdIH19XCJcbnNlcnZlcjogXCJodHRwczovLzEwLjIxMy4yNTAuMzM6NjQ0M1wiXG5zZXJ2aWNlLWNpZHI6XG4gIC0gXCIxMC45Ni4wLjAvMTJcIlxudGxzLXNhbjpcbiAgLSBcIjEwLjIxMy4yNTAuMzNcIlxudG9rZW46IFwiSzEwYzQ0MTJiY2EyNWYzZDdkZTI4NWVmOWQzOTNiYmQzNGYyMTU5YzNiMmQyYjQwODY4NDk4MDgyZThkOGVmMzM3Nzo6c2VydmVyOmRiMzEwMWQ5NjJjZWE2ODBhYjQ0OGFkZDJjNjQ0ZDVkXCJcbiIKICAtIHBhdGg6ICIvZXRjL3N5c3RlbWQvc3lzdGVtL2szcy5zZXJ2aWNlLmQvMTAtbm8tcmVqb2luLmNvbmYiCiAgICBjb250ZW50OiB8CiAgICAgIFtVbml0XQogICAgICBSZXF1aXJlc01vdW50c0Zvcj0vdmFyL2xpYi9yYW5jaGVyL2szcwogICAgICBXYW50cz1jYXBrM3MtcmVuZXcudGltZXIgY2FwazNzLXJlbW92ZWQucGF0aAogICAgICBbU2VydmljZV0KICAgICAgRXhlY1N0YXJ0UHJlPS9iaW4vc2ggLWMgJyEgdGVzdCAtZSAvdmFyL2xpYi9yYW5jaGVyL2szcy9zZXJ2ZXIvZGIvZXRjZC90b21ic3RvbmUnCiAgLSBwYXRoOiAiL2V0Yy9zeXN0ZW1kL3N5c3RlbS9jYXBrM3MtcmVuZXcudGltZXIiCiAgICBjb250ZW50OiB8CiAgICAgIFtVbml0XQogICAgICBQYXJ0T2Y9azNzLnNlcnZpY2UKICAgICAgW1RpbWVyXQogICAgICBPbkNhbGVuZGFyPWhvdXJseQogICAgICBSYW5kb21pemVkRGVsYXlTZWM9MWgKICAtIHBhdGg6ICIvZXRjL3N5c3RlbWQvc3lzdGVtL2NhcGszcy1yZW5ldy5zZXJ2aWNlIgogICAgY29udGVudDogfAogICAgICBbVW5pdF0KICAgICAgQ29uZGl0aW9uUGF0aEV4aXN0cz0hL2V0Yy9yYW5jaGVyL2szcy9uby1yZW5ld2FsCiAgICAgIFtTZXJ2aWNlXQogICAgICBFeGVjU3RhcnQ9L2Jpbi9zaCAvZXRjL3JhbmNoZXIvazNzL3JlbmV3LWNhcGszcy5zaCAvdmFyL2xpYi9yYW5jaGVyL2szcyBrM3Muc2VydmljZQogIC0gcGF0aDogIi9ldGMvcmFuY2hlci9rM3MvcmVuZXctY2FwazNzLnNoIgogICAgZW5jb2Rpbmc6IGd6K2I2NAogICAgY29udGVudDogIkg0c0lBQUFBQUFBQy8weVJRWE9iTUJTRTcveUtyVVlFYUtxQVhVOG1uaVRIenZUU1UyOTJmVkNraDZNQkJKVkViRS9JZis4STBqWTNlRHR2MzdjcnBjSDRpdUhxQ25RbWhlM0RUZnl1MjE0MUVCWmJUQlBvYkFLcVpJOVBFQnBLRHMxWFh3YnBHeHlpdkllZ2o5UFNrUi9ic0lqdnUvM0pQc29qMlZDcTFwQU5vaG1mcUtWd28xeEk5dkVTNDNsdHJBYnZUeGFpQzZZalhOOFdESWNJNUM4K1VLZENDK09GVk1HOEVNUnZNTDVtSDY3b2tSNTVybVVnaURFbXkvTzdUWVZyOEZ3MWZ1endNTHRQVUdPSVVUSmtFRFZXQlZKczdxcWl3SE0vT3M5d25WN1NMdFhwOS9SSCtyTkk2dDZoTmkzQjJJWFBrM3NoVjRiV2w1L25LRUlPWmhuR1JQZlEvVklYZ2ZHNHlaWTJQR2xrSzMxZml2SUwxOWsvY2NLVDlIUzdpVkFUZ29OUXFNUjJoK3lYelREaDZHaUErTllqMjFkaWUzaGRyZDkyY1I3OWhNVjZTSFJ2Q1JOT3p4SFRrZFFRRG5RZWpMdTgwekQrdXZ5bnV6Y0djUXhnWEk5L3llYlgvOSt5SXgra0MzUEJzM2Z5SndBQS8vOXN0ZSttS2dJQUFBPT0iCiAgLSBwYXRoOiAiL2V0Yy9zeXN0ZW1kL3N5c3RlbS9jYXBrM3MtcmVtb3ZlZC5wYXRoIgogICAgY29udGVudDogfAogICAgICBbVW5pdF0KICAgICAgUGFydE9mPWszcy5zZXJ2aWNlCiAgICAgIFtQYXRoXQogICAgICBQYXRoQ2hhbmdlZD0vdmFyL2xpYi9yYW5jaGVyL2szcy9zZXJ2ZXIvZGIvZXRjZC90b21ic3RvbmUKICAtIHBhdGg6ICIvZXRjL3N5c3RlbWQvc3lzdGVtL2NhcGszcy1yZW1vdmVkLnNlcnZpY2UiCiAgICBjb250ZW50OiB8CiAgICAgIFtTZXJ2aWNlXQogICAgICBFeGVjU3RhcnQ9L2Jpbi9zeXN0ZW1jdGwga2lsbCAtLWtpbGwtd2hvPW1haW4gLXMgS0lMTCBrM3MKICAtIHBhdGg6ICIvdmFyL2xpYi9yYW5jaGVyL2szcy9zZXJ2ZXIvdGxzL3NlcnZlci1jYS5jcnQiCiAgICBlbmNvZGluZzogZ3orYjY0CiAgICBjb250ZW50OiAiSDRzSUFBQUFBQUFDLzZUU3phNnFTQlFGNERsUDBYUFRFWDhPNnFBSG02b0NTdHhvWVNuZ3pJUEt2NHFvSlR4OTU1aVRUanA5Yy91bXUwYVZOVmpKWHZsKy8zb21zN24zRzJHKzVCWW5JTms3MVpCejh5b0pnYzBqQWNWTlNMaEFIcFIwR0JtRzNqK3lTcTJteHJXdUpiaG1rdFJwa1M5WFFsRElJVVYvcWpSSFJIUXJCS1htN29ZanZNZlY3SGtnZ3p6YXdNdnJpZytrbXpIS3FFVnpIRkxKUjBpWjhpaFRLR01keTB1b1VZbnZFQ1ZUbVBPdlVQR09wV2hPYlJoc0dDZ1Y3VHV2VzRSZUdaOTNaWno5dlZ4N3QxdUZZaXB5M011T2Q3bE9RRVQ4KzA5QnhGUWt3R0xNcHJXUjVyM3IyWjQyOHBrMHkyYVcycFYyYm5HdlJ6UjRiZmhwYVh4a1hqWVNsMXQvelR0RE9aRW9INDRLcXVUMC9DejUzWCswaDJINW5EYlVITjVrMWh3TUw5ZlFab29tRWQzNitncUUwemRCVUVoc0crRjl3b0VwWnZhVnNCRFFoTk5VdlRmejlhVnBSc3l5VnJxMkJlNDZkL2VqSUhWZCsycXlXK1NCVkF2L2U0TURWeUpDY3crV1hmQXliWmV1U2xZMzdwZTB1M2RTWG1LdCs2Qm5oSXROU0cydmNUd3pBUW5vQ1NEYkVFNXdJZysxYThvUW9XNXlhMjdNcm9tdzUwdURFSExrdzBWeDBwYnRqYStja2tIR1lEQ1pPZVZPaUxFY0ZzZit0QXE3VWJ4bUFsbzZxNi9PWStzbDdtZDZXNldObi95aHZSa3hqLzZUMXIreFN5a2hzSzcvWXJlZVNBeGZvNjRORE9yMlg5Y3RqZTlGL24vWkVmZ1J1MGlqSFZlZWpGNlk4eEZLYURFWGJmRGQvaXZsdjh6T3lRYXUzYXcvL1VxQ2MvSnYvYkxaNXUxb3JsMER5cnoyMXBzTUlEeEFWYTlQMXR3YTcrMHpVNE9nVCtxeU9sWFlXYlAydmc4blRuenZoWWY0NlU3YmZMRzBFOE1qR2pMNDcrenNnbXMvb3ZSVFNZNGMxcmE0bG9HVmhwbDcxSnpqUGx2VGxZdnc2R2EwOVU2YmVUV01hUy9idldaZmt1NkpZYmpOZVhUU2pheHlSeE41N2dXTHNFZnJCZS8wWlcrdjdSN2VqZUdydjFzVVA2UDBad0FBQVAvL0g1RFNHY0lFQUFBPSIKICAtIHBhdGg6ICIvZXRjL2NsdXN0ZXItYXBpL2szcy9qb2luLnNoIgogICAgcGVybWlzc2lvbnM6ICIwNjAwIgogICAgZW5jb2Rpbmc6IGd6K2I2NAogICAgY29udGVudDogIkg0c0lBQUFBQUFBQy8yeU9UMi9VTUJERjcva1VEMisyYVZGajd6K3RZS1Z5NDBRbGtEZ1dEbTR5cmsyemR1UVp1b3RZdmp1S0l4QUhqak8vMzNzemkxZm1NVVREdmxyZ013M1VDVU04d2ZaOUptWll3Y21IenVQRGx2RXRoY2c0ZVlvSWdraG5BWXZOd29lQ05IdDgrbmgvWHkyS1RlY2dqT0FtdDdNeEppbldMV3pzRVJpWlNwaDZqZmUyODM5UEJzWjNwaDR1WmV3eHBtRmdKSWZIbElRbDIxR3p2eTAvVXV6SEZLTEFoY3hTYWdmTG9xc3BjMWV2S3hjR3VqTWtuY2syZHA2eWVkNnk2VkowNFVuL3NNZEI5K2JOcWgySmNoa3JKa0hib21uUWVKR1JEOGFzVjNxejN1cVYzaHoydTkzMmYyUTNrK29CcXA1T0s3UlBoTTNiRmI3aWNnSDc0QVQxOWZYRVlMREhFdlhpNXFaNlFCdWg2cldhUFRwVGgzeEU2NkRxNlhWVkhaLzdrTkdPVVBYUGFiTTByMzhwWEYxaHpDR0tROE9VWHlnZm9KYXN2c1JtYm5zM3gzV2tVNUdQTC9oMzg2Zjhkd0FBQVAvL1RIcjI2L3NCQUFBPSIKICAtIHBhdGg6ICIvZXRjL3N5c3RlbWQvc3lzdGVtL2szcy5zZXJ2aWNlLmQvOTktZXRjZC1vbmx5LmNvbmYiCiAgICBjb250ZW50OiB8CiAgICAgIFtTZXJ2aWNlXQogICAgICBFeGVjU3RhcnRQcmU9L2Jpbi9zaCAtYyAndGVzdCAhIC1lIC9ldGMvc3lzdGVtZC9zeXN0ZW0vazNzLnNlcnZpY2UuZC9ldGNkLW9ubHkuc2ggfHwgZXhlYyBzaCAvZXRjL3N5c3RlbWQvc3lzdGVtL2szcy5zZXJ2aWNlLmQvZXRjZC1vbmx5LnNoIC92YXIvbGliL3JhbmNoZXIvazNzJwogIC0gcGF0aDogIi9ldGMvc3lzdGVtZC9zeXN0ZW0vazNzLnNlcnZpY2UuZC9ldGNkLW9ubHkuc2giCiAgICBlbmNvZGluZzogZ3orYjY0CiAgICBjb250ZW50OiAiSDRzSUFBQUFBQUFDLzRSU1RXL2JPQkM5ODFlOENGcmJUSmFXWlFPYlJSSmxUemt0MmtQYW0rMFV0RGlPQ1ZPa1NsTDVRTkwvWHRCUzRnWW8wSk0wTTIvZVBMNFpKYU9zOHBLRktIME1WWjdpSXBCL0lGL1VzdDB2Z3VoTGJBbWhrSDBBcUUxQnNWWkZRODJHZklZMVhsOUJUenBpeG5UNDVveWFjTHl3SlU0Z0NGbGVEcEFsaEVXV1Q3YmFxajR0bWtaYm5KVTh3NXI5WUxYcmJLenlTUzBqc3J3WGtHRitYU2g2S0d4bkRFODBQYXBreWxtcWtwS2lObDJJNUlWc2RiRmZoQ0pWbU41aWlYd3lPY0R4RithY28wS0pOVWFqSklXUUoxd2Y5N0tIekRGK0YzR0p1Q1BMNklscStBWmlpeXlmWmNjNjIrcDM5Y1BFSy95TC8zcXhPRU9KQzV4enpwYkpnUEFjSWpWMU5BZzc5d2doSHFUcENFSzAzclhrNDNQMStaWjZadXdYZ1djNHFURHJUWHg3UGRVN2g3eW52ejdxK00yVFp4OFcxR2piUlFwSlo0bXJLd3hnZ1pKejNyTm1hZjFwdzhKWjgzeUIveGNCT3hrT0RLUVFuTE9RMjBnZU9nWWNKazl4MjFtcjdUMVNDMUl6dHM0akg4WmgrUDZONkxBbmFwT2YrTjQ1M3pVWnJrZHp0bDhrVFg5MjV1YUo2aTlwWkhJR3J3aWswbG1OUTNIM2dsYkdYYldhTE8rd1BsMXhURStMVlZtMFk4Nmlic2gxTVpuenB1Z1UvOHc0UjVidkZ5RkRmOW9Rb3YrcElNUkdXeVdrVXA1Q3FNcjUrWFEyblUxTENLRjBrQnREUXQ1VGN1NFl0M3FnV2JGanRuWTJlbWNNZWRGSUsrOFBVOTZLb2Q2UjZzeUhYRzFjcDM1cE81YXFSSzlyTWh1SWZrSHZQRmEyWWVkaXdJaEZMMXVNOTlvWTVDZVhlSlE2anZIMTV2WVRTNy9zY0FjbCt4a0FBUC8vYlRweHZ3SUVBQUE9IgogIC0gcGF0aDogIi9ldGMvY2x1c3Rlci1hcGkvazNzL2Jvb3RzdHJhcC5zaCIKICAgIHBlcm1pc3Npb25zOiAiMDYwMCIKICAgIGVuY29kaW5nOiBneitiNjQKICAgIGNvbnRlbnQ6ICJINHNJQUFBQUFBQUMvNVJaYlhQYnRwTi96MCt4UWVnSE9hVW9XZFByUlJrNTUydlNucHJVeWRocDB6azMxY0FrSktJbUFRWUE3Ymkydi90LzhFQVNwQ21uZWVNeDhiQzdXT3orOXJmUTB5ZnhCV1d4eklJTHp0Vks4Sndzd3FuOXVDSkNVczRXNGFIOVRySENpM0RtUHFoWWhMZVRuZmpnM2c1SXdoUmxKRi9Fb21KeGtsZFNFUkhoa3NaNldpcUJ5MGhXU1VLa0hDZThLSE9paU4ySk41aXlSWHlGUlp6VGl6akplWlhHTWhHMFZESXVpWWowcXZoeUpxTkdVcTFTWE5HRUxDNW5NamdIRkRaSFFMQUFQVWtFZklLN08raXZqdkNHTU9XRUtLeklRbFNNVWJheFEwcFFJaGZUaWYzS2FVSFZ3aTAyVnEwcWtTOHlwVW81aitNTlVlUExtUnhUN2kvcHJwZFY0UVlTdkZyVG5MaXZna3BKMldaaFB0YVk1c0U1UElHSTFHZEpxWWdKdTZLQ3M0SXdoZXhweHR1bWpSTnVseWRuSDQ3ZnZsMjltWjJ0enQ0czM2OWV2ZnQ0OHZiZDhhdDVkSS9neVFLVXFJam5GM2ZhNFAzeGgvOWJoUHJ2UEs2a2lIT2U0RnhIeHp6bXBkTC9CRThnNFVXQldRclJGU2hhRUY0cE9JcFRjaFd6S3M4YmtkWmxxRjd4ZkRKQnpoLzRabjhFdHdGSk1nNm9jNlZ6Q0E5UTRJSUo1MFFvczdMZUJpajhId1JIdTRmV1JkZGd0Q2FjU1o3N3A3Rkxwd2dPUGJ1T2pqcXI3KzZNRDJwbDJ2R2VMaE1QZW95a25qR0FmanBldm4zOWFnNWFlSGg3T0grR3drTjBINUF2Vk1HMGxrVlkyaFZWeVVYNE1raXdKQkMyOG9HeXdJWGNDSWFVRUphU0ZBZ1crYzEzY0UxVkJsYVlKNlNTQ0Y2OENLeWxJLzN2d1FnRVVaVmcrb05JbkxSWlVXK0lHSUdKZFZkanVQWSsxTmJENnorV0g2ejUvSnFaczV4RDlBL293OXA5U2NhdkdVU1JIVEsrcnAydmJRR1VZTWE0Z2lURGJFTkFaUVQ0TlNNQytCckNLU2dPNFNHcWhjNGFvUVZQcmREWnZ4UmE4SlI0TW1kdDhKUmxmUTNuTnBscTA1MTNKa0Z4bVZJQlVhbnpaYW94TEVhd3V3c0pWbmIxMFpFeFlYY1hSR0ZIQnEyeG1vejZhYU0reVVoeXVSTDZCZ1d4WnF5NWNMdHBydThlWXFLU1dHQ1daRVJvWk5PaHVhYWI4UTB1Y2krN1VYendaaVovdERrbjQ0TVhrUExnQ1d3RUtTSDZUQ1g4dUZ6OXVqdzdXNTc4dlBwbGVmTEw4ZXIzNDlPNEZxQ1ZhY09EMEFjYmZ4WXlMQUV6SUY5S1FhUUdlK0FhTkNtVENyT0VnSVo4VUJsV29ESXFvY0JKUmhtQmxCUEo5aFJrK0lyTUlkd1ByRVdZY3RnYk5PbjhPUHAvSFAwemlaNnZQaDNzOVF5RWpPQVVJZ2JUWUlTQ2xMTW1NeDNheUdFbmVpZ1lUcEh6enJrSG4xYStqUyt1cTFORk9uSVg0VFFPYjV1bFQ1OGV4UGNlNExnRWRTbm45cUNBcnVHOGg5RXl3NEtrWTVraCtQUkNCeWNMeHNQelFXUEltZ2FpZ0dqZEFmTXZKUmRLb21EZkp1VWNmanM3bmJheXpJSDYyRkl4U1JRc2Z6b0xxZ0xMUzVqODhFTmdCY0g3ajYvcWY2TVNqb1kwR1JUd01TSVk5UldjZCtZaElwOXJDUEV5b3VNa0IxOWJjU3ZvTzdBMngwT21TZGVGamNGSkNpaDgvL0dWU2Nra2hiZ1RNU20vWmpuSE51M28ycTlYU1NWeXIxaTVlektqa1R4YnY0VW9TamhqSkZGUlhiaW0zME1VRmZpTEdZRHA0YVNCMDRZSG9JRGtrZ1F1akV6aG16OXI5aDlPN3VGNlF4UkVueUZTTUlYb0hVUkRRdGEwcVVaRUpabVB1OTdhUG94MWp0eTVYNVBCZVc1Q2NuZFhCNnlFTGROR3BGOW9IYmcxY2pYWXVnMWc3WUMxNEFVOE9JVXB6ODQ0WFZoOFFLeFBKQzI0UDFDcU1pSUlVQW1NOTVWaFpXcHVUL2k1Um95dUoyVlZESHBJMDY5d1gyYjQ4UHYva2xWaExCaFpzbFRQNyt6QXdiMm1qZHNrOW16dDJ4aE9EWmJxR1hOY3JhWW4vVHZRWG4wb2Z0aHBUbjVMSmt4YzZMdHNmZG9ld0lpYlIwTVhmSzhESVBCSjRlK3ZUOCtXNzA0V29jL3k0UUZ0UFB0d2ZQcGhZY2hpMkFZM3lPemZxdlVKZWJjNE9wMHVKcjdLV1gzSzJyM1pOYTgwak8rYmo4dVpoQ2h5c2tjOWZOSTNveGRjVUliRmpRNjB1aDV5QVM3aVJjV1FwV28xM21yeGdEUmJPOUJzRldwbmRWMkhEbXI2OWFqQzl2cmR4amtDUkJVSVlxQU5QSjJvWVhET2I1Y3pXd1I3dnZyZjVjbnExZkowL2l3Y0dJM3ZMMmNTR2VKY2k4bXdYTWticVVoaEVkS0RSenVjS0I4ajYyMVNZVWZINlJyNmdoeVF0dnZOYW9naXhxT0xuSnN3OVJzd2g1Z1BPNTJLNmRVdEpwbElHNXF0UjdIQ0NIWURrVVJPZEYrVE5jVURWeXBYVmZtdkQwSmxoQk5GcndoRTBlZUtFdlZBZmhPUWpnRzkvaXdrN1AyRlh1N25kem5mak5ETE9SeWdsK2QvSWZpMDl5anJPK2dFOTVxNmE2OHVpRjIwYU04YzI5WTJUZ1JKWTV3V2xJM2JkWFpmaVZXMmlBWEI2YzAvbHJEMHVtUFRBRGRrNVJGZFptR3M1M0xkNlBiMFZKSUlQLzNNdk1vaGl0cVZ0ZXAyQkFHdVZBYlhHY2NGaFlqRDN0K1NNMlB6N2RoU2hMR1d2R1JyYnY1aHVDRDNlMzVMTi9KYzc1MFlselMrbXNhTXAwVFcxRTRMZUdvdmRhNG41dmV0ZTcvQlpGUEZJNEd2NjBtdEVmbmQ3K0hSYnRNSHlveGZyM0srK1Vxcy9jMHJ3WEJ1OVRNZWxYaERoQzVzc3dsRTFYRGlLQTB2ZGdteWp5WjhFM2NXam5PK2NaVENrdFdtVUxybmg1YW1PbmI0OGVmWEgwNS9YSGpwcGxtTFNKRHIxQk84U29oUWRFMFQzUjMzaEIyaDBBb3dTcTNLdEtrUzVubEg5MWl0MWxKUXB0YXcxN3crL2NuSUY1TG9qTitSZnpMZElFeWdEZGdlM1ByWlgzTWVvOFQyY0thVC9HSFNjRFU3RmNnYmxqUVhYd3BTWWtIYTZ0cHQyZ2JBU1JDcHVDQXRPdlZ2dEZkdk1FaUdTNW5wbmhVenVDRGdKS1RBV1g0RG5BRnUraWxMbEswY05LQmN1MWtPdmY3WUNldnkvcWFVU255Ums3UjFlOU5CVll3cTNVR1orSytmdzF4ek9YU3VGaEtkVUJPdFRTWm9jWjBIRjB2SjV4MUcycGlqTDJIb2lFS3ExcnZqd2JsdVZ3aWxJRjU3UENEVTNPcTJndEpPUG1RS0daZEtsK3lLcmFscVd6NEQ0UEpHSmlvZnAvSHpTYVNkbDFBNTFpRFJ1Tmt1MEIzWDQrdTNQU25rTjRaSFhoTEJTQTZTS0VYWlJqYlBCdHZrb1dBYnltdE56WXRIVlBqSjRkZVRuRytrdTUyMjhXZ1JRMHY1UnJLMnZmdUN1N3ZBTmtZMVlUUHdDWGYxNHdicy9mWHp5Vy93VWEvWjY3bXFacGtKL29ubUJCZ2hxVFFLeHJCMHROekd0eUhxQmQ0UVRmSW82d1VNR3FDazlRUHd6V0lhVkV6UkhIdzI3bDRZbkd1VXVFRVE1YXI5cGsyV2V0YSttY2tlZ0NXOHlsTkRCeSthUm9LazJzQkdNR0NsU0ZFcWlieSt3NDE1cS9nYVBOMmcydDdwb1ZiN1VQaENWMDF4bzRrdlpickJsYllEYWM0ZDd1ODM0cC9CZERRS1pFNUlDZFB2YlZZUGg4RFo2N2ZMazkvK1dKMisvL1hoTTNQbjJkakJZTUpaTHh5OENSVHVlenUrbmZPT2tQZkdPd2lPaGhqNjJPaVhCVnNydXZCVmIyaEtpR1c1UTQ4Z05SbnRYSE96djNIMHBCTmdtcGk2OE9yYitqZW5iQnVJTlhOTlRBekU1Mnd5NlRheGpweTQ1L1R0b0xIMWFLNmJNUVFUOEZvUm9VT3BvS3hTUkJxUFFyMzBrcEJTTmtHSE9rL3EzeUMwNHpqZC9mdHh1Z09IazlISWY5eHVrK1lhVTQyZm9JdGZWNS9pb09sZFFheEs5UFVjbU5rVThINW82QitnS3RIRFp6MmZPd3gzTkk5MUJ1TTAvdTlKVkJJaXpPZlErK1B6U1dRQ1FjKzNJZDFBL3VQU0RXa3F0NHY3aW0wNmRiMDQrY3BxWDNRM1FhNEZWWXF3TnNIYU1zK2w4dXU4LzNqZitlblJrc3pkWFRDazFmM1kyR1J4dlFwdGlXdzd1OFdvdGdxd2hQUi9xelJGdEo2TWFOcS9Ja2RPSDJHLzV3YnlzSUlkT1RMZ2lYYnFTbkxibHU0ZCtmQndPL0lGM0d2Sy9HZmd0TldHb0ZwbWYzeUV0bmp1Z2FPNjdMcCtzaGJyWm45S3hmemxQWW9QK21TUE0vK2htaXg2ZWRQNU5ZRkt3RjY5c3U5Ri93a0FBUC8vM2FkK1Vwa2VBQUE9IgpydW5jbWQ6CiAgLSAic2ggL2V0Yy9jbHVzdGVyLWFwaS9rM3MvYm9vdHN0cmFwLnNoIHNlcnZlciB2MS4zNi41K2szczEgL3Zhci9saWIvcmFuY2hlci9rM3MiCg==
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-04T10:23:42Z"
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
            k:{"uid":"14985916-3d60-44ce-908a-1b9bd921bfad"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-04T10:23:42Z"
    name: example-kl2f2
    namespace: released
    ownerReferences:
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesConfig
      name: example-kl2f2
      uid: 14985916-3d60-44ce-908a-1b9bd921bfad
    resourceVersion: "791"
    uid: 3184ec30-ca94-45d2-a838-39d1ec222b2f
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    value: YXBpVmVyc2lvbjogdjEKY2x1c3RlcnM6Ci0gY2x1c3RlcjoKICAgIGNlcnRpZmljYXRlLWF1dGhvcml0eS1kYXRhOiBMUzB0TFMxQ1JVZEpUaUJEUlZKVVNVWkpRMEZVUlMwdExTMHRDazFKU1VKd1ZFTkRRVlYxWjBGM1NVSkJaMGxSVFVsWGJFUXlXVFkyTUM5bFJXMTNVRGcyY0hGeFZFRkxRbWRuY1docmFrOVFVVkZFUVdwQmFFMVNPSGNLU0ZGWlJGWlJVVVJFUWxweVRUTk5kR050T1haa1F6RnFXVlZCZUU1NmF6Vk5SRlUwVFZSWmVVMUNORmhFVkVrelRVUkZkMDVFUlhkTlZHTXdUV3h2V0FwRVZFMHpUVVJGZDAxVVJYZE5ha2t3VFd4dmQwbDZSV2hOUWpoSFFURlZSVUYzZDFsaGVrNTZURmhPYkdOdVdteGphVEZxV1ZWQmVFNTZhelZOUkZVMENrMVVXWGxOUm10M1JYZFpTRXR2V2tsNmFqQkRRVkZaU1V0dldrbDZhakJFUVZGalJGRm5RVVZqVFdrNGNUWm9haXR3YmtjNGMxUjJaM05QY3psb1IyMEtibmxOWVRCWlJGZDRWVWxtVHpZMWFVNXBNMUZ2Y2k5VFNYbzJkMGhaVVd4MVNIZFhiV2RtZG1Kc1NYUlNkWGxrTW14Mk9ITkVRakp5VkdselpEWk9hZ3BOUjBWM1JHZFpSRlpTTUZCQlVVZ3ZRa0ZSUkVGblIwZE5RVGhIUVRGVlpFVjNSVUl2ZDFGR1RVRk5Ra0ZtT0hkSVVWbEVWbEl3VDBKQ1dVVkdSbEF3Q2xaQlNVdElkRXMxYTBOeGNYRlNkemRhVEdwWFZIZE1VazFDT0VkQk1WVmtTWGRSV1UxQ1lVRkdSMnRKYkdoNVQwdDNaMUJ5U1ZKc1JIcDBlbFJVYjJNS2VqVkViazFCYjBkRFEzRkhVMDAwT1VKQlRVTkJNR2RCVFVWVlEwbERUVGRVWkhGTFFsUllUVUZ4YzJwR1NqWTVjR2RSUjBwUE5rTkRRMlZKTWt4clpncFBlWEpKVUVoc1JVRnBSVUV4TnpsSWJGcFJVVFJVTW10bEx6aHRXSG96WTFORlVVRjVSRGx4Y0VoMVZrNW5TMkpvY2xCb2MxSm5QUW90TFMwdExVVk9SQ0JEUlZKVVNVWkpRMEZVUlMwdExTMHRDaTB0TFMwdFFrVkhTVTRnUTBWU1ZFbEdTVU5CVkVVdExTMHRMUXBOU1VsQ2FFUkRRMEZUY1dkQmQwbENRV2RKVVZNM1ZFMVllRE42ZVZjMlJFc3ZlSEJXUkdOMGEycEJTMEpuWjNGb2EycFBVRkZSUkVGcVFXaE5VamgzQ2toUldVUldVVkZFUkVKYWNrMHpUWFJqYlRsMlpFTXhhbGxWUVhoT2VtczFUVVJWTkUxVVdYbE5RMEZZUkZSSk0wMUVSWGRPUkVWM1RWUmpNRTFzYjFrS1JIcEpkMDVVV1hoTmFra3pUVlJCZVUxcVVYbFhha0ZvVFZJNGQwaFJXVVJXVVZGRVJFSmFjazB6VFhSamJUbDJaRU14YWxsVlFYaE9lbXMxVFVSVk5BcE5WRmw1VFVacmQwVjNXVWhMYjFwSmVtb3dRMEZSV1VsTGIxcEplbW93UkVGUlkwUlJaMEZGU0dreFMwZHpVMkpTYlZSQlNHWlNjaTlzYzFacWVUTktDbkJYUkVWT2VYSXJOekZCV0dSQmJYRlRaa1pLUmpSaFIyNUZkekZYTDBOeGJHMW1iVTE2UmpsNWRHRllOMGhqZEN0WVpHTjJTemg1YWt4UFIyYzJUa01LVFVWQmQwUm5XVVJXVWpCUVFWRklMMEpCVVVSQlowZEhUVUU0UjBFeFZXUkZkMFZDTDNkUlJrMUJUVUpCWmpoM1NGRlpSRlpTTUU5Q1FsbEZSa2RyU1Fwc2FIbFBTM2RuVUhKSlVteEVlblI2VkZSdlkzbzFSRzVOUVc5SFEwTnhSMU5OTkRsQ1FVMURRVEJuUVUxRlZVTkpTRlF5Y1VkUmNHeFhSbWhZYVV0bENraGxZV2xUUkZCTFRVRjFlamxFZVU1bVZVcHRNbU5FSzJsYWVEbEJhVVZCZEdjMk5rdHpiak5tTURacGJVc3pOMVJ1SzFkTVdDdEVjVXhKZWpCUEsyRUtXblZPY2tWTmVDOWFUR3M5Q2kwdExTMHRSVTVFSUVORlVsUkpSa2xEUVZSRkxTMHRMUzBLCiAgICBzZXJ2ZXI6IGh0dHBzOi8vMTAuMjEzLjI1MC4zMzo2NDQzCiAgbmFtZTogZXhhbXBsZQpjb250ZXh0czoKLSBjb250ZXh0OgogICAgY2x1c3RlcjogZXhhbXBsZQogICAgdXNlcjogZXhhbXBsZS1hZG1pbgogIG5hbWU6IGV4YW1wbGUtYWRtaW5AZXhhbXBsZQpjdXJyZW50LWNvbnRleHQ6IGV4YW1wbGUtYWRtaW5AZXhhbXBsZQpraW5kOiBDb25maWcKdXNlcnM6Ci0gbmFtZTogZXhhbXBsZS1hZG1pbgogIHVzZXI6CiAgICBjbGllbnQtY2VydGlmaWNhdGUtZGF0YTogTFMwdExTMUNSVWRKVGlCRFJWSlVTVVpKUTBGVVJTMHRMUzB0Q2sxSlNVSnVSRU5EUVZWUFowRjNTVUpCWjBsUldGb3dhSEJsUTJkbGVsTm1RMlk1VEc4MlpXNVlWRUZMUW1kbmNXaHJhazlRVVZGRVFXcEJhazFUUlhjS1NIZFpSRlpSVVVSRVFtaHlUVE5OZEZreWVIQmFWelV3VEZkT2FGRkVSVE5QVkd0M1RsUm5lRTVxU1hkSWFHTk9UV3BqZDAxVVFUQk5SR3Q1VFdwUmVRcFhhR05PVFdwbmQwMVVRVEJOVkVGNVRXcFJlVmRxUVRCTlVtTjNSbEZaUkZaUlVVdEZkelY2WlZoT01GcFhNRFppVjBaNlpFZFdlV042UlZwTlFtTkhDa0V4VlVWQmVFMVJZVE5XYVZwWVNuVmFXRkpzWTNreGFGcEhNWEJpYWtKYVRVSk5SMEo1Y1VkVFRUUTVRV2RGUjBORGNVZFRUVFE1UVhkRlNFRXdTVUVLUWxCc1ozZEhUVFJ1VUVWbVYwcGlMMGRSU1c1U2RHWmpSR2wxT0hkTUwwUXhUMFpyYVZaTVpWVnFZV0pQYldsMVFVd3pZbmRFY0VSVFpXODRVblpOUWdwd1lrcFlNbEp4YWtVMVoweFhTMGRDVTA1RlpGbGpkV3BUUkVKSFRVRTBSMEV4VldSRWQwVkNMM2RSUlVGM1NVaG5SRUZVUW1kT1ZraFRWVVZFUkVGTENrSm5aM0pDWjBWR1FsRmpSRUZxUVdaQ1owNVdTRk5OUlVkRVFWZG5RbEZvU0cwNVZETlRRbEpVVEZaRVpVazBWMnd5YlZKaVRETnRlSHBCUzBKblozRUthR3RxVDFCUlVVUkJaMDVJUVVSQ1JVRnBRa1pYYWtSblRFeDFaQzh2T1VreVoxbDVkbUp3V1VjMU1XeFZVa2RrWkZaaFZEQTViRlpQUTNwS2EwRkpad3BRTTBsamRrWkpXbU4yVXpCU1YycFVlV3RyZUhFNU5FVnpPRmh2VVZsR1QzQnpOSGxqZEROTVVqaFpQUW90TFMwdExVVk9SQ0JEUlZKVVNVWkpRMEZVUlMwdExTMHRDaTB0TFMwdFFrVkhTVTRnUTBWU1ZFbEdTVU5CVkVVdExTMHRMUXBOU1VsQ2NGUkRRMEZWZVdkQmQwbENRV2RKVVZCTlJFRmxkMmREZGxRd1NFazNZMjVMU1dGR2NucEJTMEpuWjNGb2EycFBVRkZSUkVGcVFXbE5VMEYzQ2tobldVUldVVkZFUkVKa2NrMHpUWFJqYlRsMlpFTXhhbGt5UmtGTlZHTTFUMVJCTVU5RVJUSk5ha0ZsUm5jd2VVNTZRWGhOUkZGNFRVUkZNMDVFU21FS1JuY3dlazU2UVhoTlJFVjRUVVJKZVU1RVNtRk5RMDE0U1ZSQlprSm5UbFpDUVUxTlIwZHplbU41TVdwaVIyeHNZbTVSZEZreVJrRk5WR00xVDFSQk1RcFBSRVV5VFdwQ1drMUNUVWRDZVhGSFUwMDBPVUZuUlVkRFEzRkhVMDAwT1VGM1JVaEJNRWxCUWtVd09UTTBMelV5ZGxOUFdXMWpLM2syYkdGVFFWVnZDbkZKYUU0MlZFaEdSa293ZERWNVVFcDRlQzl6UVZBelJIQnBVRWRyZUdKcWJIZHdhMGsyUldwVVpXaFlSWGhsY0UwelNHVkpLMEV3VVdnMWJHTXZhV29LV1hwQ2FFMUJORWRCTVZWa1JIZEZRaTkzVVVWQmQwbENhR3BCVUVKblRsWklVazFDUVdZNFJVSlVRVVJCVVVndlRVSXdSMEV4VldSRVoxRlhRa0pSYUFwSWJUbFVNMU5DVWxSTVZrUmxTVFJYYkRKdFVtSk1NMjE0ZWtGbVFtZE9Wa2hUVFVWSFJFRlhaMEpVTW1Zck56UnRSR0pZTjFSMVZuaFJSMkU0Y0U1M0NuRjZlVFJyVkVGTFFtZG5jV2hyYWs5UVVWRkVRV2RPU0VGRVFrVkJhVUYyTlV3NE1EUlJhR05GWjBSM2ExbExVM0ZHZDNoWkswczRObkZHVmxrd2QyTUtlbUY0TlhOdEsyZGtaMGxuUTA5UVlXTjBUVWszYTJsTFVISmtXRE5aVVUxRU4wNDVlazFXTXpkNU5TOHlNalJuWmxkR1ZtOU1UVDBLTFMwdExTMUZUa1FnUTBWU1ZFbEdTVU5CVkVVdExTMHRMUW89CiAgICBjbGllbnQta2V5LWRhdGE6IExTMHRMUzFDUlVkSlRpQkZReUJRVWtsV1FWUkZJRXRGV1MwdExTMHRDazFJWTBOQlVVVkZTVWR0Ym01Vk9FZHBjVkZWY1Uwd1lqQjFhR2RWUTFWbmVtMHhNRXMyVUdjNU1FcEZOWGRFYTJaa2EyZHZRVzlIUTBOeFIxTk5ORGtLUVhkRlNHOVZVVVJSWjBGRksxZEVRVmw2YVdNNFVqbFpiSFk0V2tGcFpFY3hPWGRQU3pkNlFYWTRVRlUwVjFOS1ZYUTFVMDV3Y3paaFN6UkJkbVIyUVFwUGEwNUtObXA0UnpoM1IyeHpiR1phUjNGTlZHMUJkRmx2V1VaSk1GSXhhSGwzUFQwS0xTMHRMUzFGVGtRZ1JVTWdVRkpKVmtGVVJTQkxSVmt0TFMwdExRbz0K
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-04T10:22:43Z"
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
            k:{"uid":"9ce7ca4c-27af-432c-8171-dd0e832305a0"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-04T10:22:43Z"
    name: example-kubeconfig
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 9ce7ca4c-27af-432c-8171-dd0e832305a0
    resourceVersion: "515"
    uid: ba029e21-00f1-4080-a290-4d0b731761de
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    agent-token: M2Y3YjU2NGRjMDQ4YTQ1NDZmOTI5MTVmZDM0Yzg0MTQ=
    format: Y2xvdWQtY29uZmln
    token: ZGIzMTAxZDk2MmNlYTY4MGFiNDQ4YWRkMmM2NDRkNWQ=
    value: IyMgdGVtcGxhdGU6IGppbmphCiNjbG91ZC1jb25maWcKd3JpdGVfZmlsZXM6CiAgLSBwYXRoOiAiL2V0Yy9yYW5jaGVyL2szcy9jb25maWcueWFtbCIKICAgIHBlcm1pc3Npb25zOiAiMDYwMCIKICAgIGNvbnRlbnQ6ICJhZ2VudC10b2tlbjogXCIzZjdiNTY0ZGMwNDhhNDU0NmY5MjkxNWZkMzRjODQxNFwiXG5kaXNhYmxlLWNsb3VkLWNvbnRyb2xsZXI6IHRydWVcbmt1YmVsZXQtYXJnOlxuICAtIFwicHJvdmlkZXItaWQ9e3sgKCgoZHMubWV0YV9kYXRhfGRlZmF1bHQoe30pKS5wcm92aWRlcl9pZHxzdHJpbmd8dG9qc29uKVsxOi0xXXx0b2pzb24pWzE6LTFdIH19XCJcbnNlcnZlcjogXCJodHRwczovLzEwLjIxMy4yNTAuMzM6NjQ0M1wiXG5zZXJ2aWNlLWNpZHI6XG4gIC0gXCIxMC45Ni4wLjAvMTJcIlxudGxzLXNhbjpcbiAgLSBcIjEwLjIxMy4yNTAuMzNcIlxudG9rZW46IFwiSzEwYzQ0MTJiY2EyNWYzZDdkZTI4NWVmOWQzOTNiYmQzNGYyMTU5YzNiMmQyYjQwODY4NDk4MDgyZThkOGVmMzM3Nzo6c2VydmVyOmRiMzEwMWQ5NjJjZWE2ODBhYjQ0OGFkZDJjNjQ0ZDVkXCJcbiIKICAtIHBhdGg6ICIvZXRjL3N5c3RlbWQvc3lzdGVtL2szcy5zZXJ2aWNlLmQvMTAtbm8tcmVqb2luLmNvbmYiCiAgICBjb250ZW50OiB8CiAgICAgIFtVbml0XQogICAgICBSZXF1aXJlc01vdW50c0Zvcj0vdmFyL2xpYi9yYW5jaGVyL2szcwogICAgICBXYW50cz1jYXBrM3MtcmVuZXcudGltZXIgY2FwazNzLXJlbW92ZWQucGF0aAogICAgICBbU2VydmljZV0KICAgICAgRXhlY1N0YXJ0UHJlPS9iaW4vc2ggLWMgJyEgdGVzdCAtZSAvdmFyL2xpYi9yYW5jaGVyL2szcy9zZXJ2ZXIvZGIvZXRjZC90b21ic3RvbmUnCiAgLSBwYXRoOiAiL2V0Yy9zeXN0ZW1kL3N5c3RlbS9jYXBrM3MtcmVuZXcudGltZXIiCiAgICBjb250ZW50OiB8CiAgICAgIFtVbml0XQogICAgICBQYXJ0T2Y9azNzLnNlcnZpY2UKICAgICAgW1RpbWVyXQogICAgICBPbkNhbGVuZGFyPWhvdXJseQogICAgICBSYW5kb21pemVkRGVsYXlTZWM9MWgKICAtIHBhdGg6ICIvZXRjL3N5c3RlbWQvc3lzdGVtL2NhcGszcy1yZW5ldy5zZXJ2aWNlIgogICAgY29udGVudDogfAogICAgICBbVW5pdF0KICAgICAgQ29uZGl0aW9uUGF0aEV4aXN0cz0hL2V0Yy9yYW5jaGVyL2szcy9uby1yZW5ld2FsCiAgICAgIFtTZXJ2aWNlXQogICAgICBFeGVjU3RhcnQ9L2Jpbi9zaCAvZXRjL3JhbmNoZXIvazNzL3JlbmV3LWNhcGszcy5zaCAvdmFyL2xpYi9yYW5jaGVyL2szcyBrM3Muc2VydmljZQogIC0gcGF0aDogIi9ldGMvcmFuY2hlci9rM3MvcmVuZXctY2FwazNzLnNoIgogICAgZW5jb2Rpbmc6IGd6K2I2NAogICAgY29udGVudDogIkg0c0lBQUFBQUFBQy8weVJRWE9iTUJTRTcveUtyVVlFYUtxQVhVOG1uaVRIenZUU1UyOTJmVkNraDZNQkJKVkViRS9JZis4STBqWTNlRHR2MzdjcnBjSDRpdUhxQ25RbWhlM0RUZnl1MjE0MUVCWmJUQlBvYkFLcVpJOVBFQnBLRHMxWFh3YnBHeHlpdkllZ2o5UFNrUi9ic0lqdnUvM0pQc29qMlZDcTFwQU5vaG1mcUtWd28xeEk5dkVTNDNsdHJBYnZUeGFpQzZZalhOOFdESWNJNUM4K1VLZENDK09GVk1HOEVNUnZNTDVtSDY3b2tSNTVybVVnaURFbXkvTzdUWVZyOEZ3MWZ1endNTHRQVUdPSVVUSmtFRFZXQlZKczdxcWl3SE0vT3M5d25WN1NMdFhwOS9SSCtyTkk2dDZoTmkzQjJJWFBrM3NoVjRiV2w1L25LRUlPWmhuR1JQZlEvVklYZ2ZHNHlaWTJQR2xrSzMxZml2SUwxOWsvY2NLVDlIUzdpVkFUZ29OUXFNUjJoK3lYelREaDZHaUErTllqMjFkaWUzaGRyZDkyY1I3OWhNVjZTSFJ2Q1JOT3p4SFRrZFFRRG5RZWpMdTgwekQrdXZ5bnV6Y0djUXhnWEk5L3llYlgvOSt5SXgra0MzUEJzM2Z5SndBQS8vOXN0ZSttS2dJQUFBPT0iCiAgLSBwYXRoOiAiL2V0Yy9zeXN0ZW1kL3N5c3RlbS9jYXBrM3MtcmVtb3ZlZC5wYXRoIgogICAgY29udGVudDogfAogICAgICBbVW5pdF0KICAgICAgUGFydE9mPWszcy5zZXJ2aWNlCiAgICAgIFtQYXRoXQogICAgICBQYXRoQ2hhbmdlZD0vdmFyL2xpYi9yYW5jaGVyL2szcy9zZXJ2ZXIvZGIvZXRjZC90b21ic3RvbmUKICAtIHBhdGg6ICIvZXRjL3N5c3RlbWQvc3lzdGVtL2NhcGszcy1yZW1vdmVkLnNlcnZpY2UiCiAgICBjb250ZW50OiB8CiAgICAgIFtTZXJ2aWNlXQogICAgICBFeGVjU3RhcnQ9L2Jpbi9zeXN0ZW1jdGwga2lsbCAtLWtpbGwtd2hvPW1haW4gLXMgS0lMTCBrM3MKICAtIHBhdGg6ICIvdmFyL2xpYi9yYW5jaGVyL2szcy9zZXJ2ZXIvdGxzL3NlcnZlci1jYS5jcnQiCiAgICBlbmNvZGluZzogZ3orYjY0CiAgICBjb250ZW50OiAiSDRzSUFBQUFBQUFDLzZUU3phNnFTQlFGNERsUDBYUFRFWDhPNnFBSG02b0NTdHhvWVNuZ3pJUEt2NHFvSlR4OTU1aVRUanA5Yy91bXUwYVZOVmpKWHZsKy8zb21zN24zRzJHKzVCWW5JTms3MVpCejh5b0pnYzBqQWNWTlNMaEFIcFIwR0JtRzNqK3lTcTJteHJXdUpiaG1rdFJwa1M5WFFsRElJVVYvcWpSSFJIUXJCS1htN29ZanZNZlY3SGtnZ3p6YXdNdnJpZytrbXpIS3FFVnpIRkxKUjBpWjhpaFRLR01keTB1b1VZbnZFQ1ZUbVBPdlVQR09wV2hPYlJoc0dDZ1Y3VHV2VzRSZUdaOTNaWno5dlZ4N3QxdUZZaXB5M011T2Q3bE9RRVQ4KzA5QnhGUWt3R0xNcHJXUjVyM3IyWjQyOHBrMHkyYVcycFYyYm5HdlJ6UjRiZmhwYVh4a1hqWVNsMXQvelR0RE9aRW9INDRLcXVUMC9DejUzWCswaDJINW5EYlVITjVrMWh3TUw5ZlFab29tRWQzNitncUUwemRCVUVoc0crRjl3b0VwWnZhVnNCRFFoTk5VdlRmejlhVnBSc3l5VnJxMkJlNDZkL2VqSUhWZCsycXlXK1NCVkF2L2U0TURWeUpDY3crV1hmQXliWmV1U2xZMzdwZTB1M2RTWG1LdCs2Qm5oSXROU0cydmNUd3pBUW5vQ1NEYkVFNXdJZysxYThvUW9XNXlhMjdNcm9tdzUwdURFSExrdzBWeDBwYnRqYStja2tIR1lEQ1pPZVZPaUxFY0ZzZit0QXE3VWJ4bUFsbzZxNi9PWStzbDdtZDZXNldObi95aHZSa3hqLzZUMXIreFN5a2hzSzcvWXJlZVNBeGZvNjRORE9yMlg5Y3RqZTlGL24vWkVmZ1J1MGlqSFZlZWpGNlk4eEZLYURFWGJmRGQvaXZsdjh6T3lRYXUzYXcvL1VxQ2MvSnYvYkxaNXUxb3JsMER5cnoyMXBzTUlEeEFWYTlQMXR3YTcrMHpVNE9nVCtxeU9sWFlXYlAydmc4blRuenZoWWY0NlU3YmZMRzBFOE1qR2pMNDcrenNnbXMvb3ZSVFNZNGMxcmE0bG9HVmhwbDcxSnpqUGx2VGxZdnc2R2EwOVU2YmVUV01hUy9idldaZmt1NkpZYmpOZVhUU2pheHlSeE41N2dXTHNFZnJCZS8wWlcrdjdSN2VqZUdydjFzVVA2UDBad0FBQVAvL0g1RFNHY0lFQUFBPSIKICAtIHBhdGg6ICIvZXRjL2NsdXN0ZXItYXBpL2szcy9qb2luLnNoIgogICAgcGVybWlzc2lvbnM6ICIwNjAwIgogICAgY29udGVudDogfAogICAgICAjIS9iaW4vc2gKICAgICAgIyBTZWxlY3RzIHRoZSBhZGRyZXNzIGF0IHdoaWNoIEszcyBqb2lucyB3aGVuIGl0IG5leHQgc3RhcnRzOiBqb2luLnNoIFBPTEwKICAgICAgIyBLM3MgZXhpdHMgaWYgaXQgY2Fubm90IGpvaW4sIGFuZCBpcyByZXN0YXJ0ZWQuIEVhY2ggYWRkcmVzcyBpcyB1c2VkIGZvciA2IHBvbGxzIG9mIGJvb3RzdHJhcC5zaCwgdGhlIGVuZHBvaW50IGZpcnN0IGFuZCBsYXN0LgogICAgICBwb2xsPSQxCiAgICAgIGZpbGU9L2V0Yy9yYW5jaGVyL2szcy9jb25maWcueWFtbC5kLzgwLXBlZXIueWFtbAogICAgICBzZXQgLS0gJycgJ2h0dHBzOi8vMTAuMjEzLjAuMjo2NDQzJwogICAgICBbICIkcG9sbCIgLWdlIDI5MCBdIHx8IHNoaWZ0ICQoKHBvbGwgLyA2ICUgJCMpKQogICAgICBbIC1uICIkMSIgXSB8fCBleGVjIHJtIC1mICIkZmlsZSIKICAgICAgbWtkaXIgLXAgIiR7ZmlsZSUvKn0iICYmIHByaW50ZiAnc2VydmVyOiAiJXMiXG4nICIkMSIgPiIkZmlsZS5uZXciICYmIG12ICIkZmlsZS5uZXciICIkZmlsZSIKICAtIHBhdGg6ICIvZXRjL3N5c3RlbWQvc3lzdGVtL2szcy5zZXJ2aWNlLmQvOTktZXRjZC1vbmx5LmNvbmYiCiAgICBjb250ZW50OiB8CiAgICAgIFtTZXJ2aWNlXQogICAgICBFeGVjU3RhcnRQcmU9L2Jpbi9zaCAtYyAndGVzdCAhIC1lIC9ldGMvc3lzdGVtZC9zeXN0ZW0vazNzLnNlcnZpY2UuZC9ldGNkLW9ubHkuc2ggfHwgZXhlYyBzaCAvZXRjL3N5c3RlbWQvc3lzdGVtL2szcy5zZXJ2aWNlLmQvZXRjZC1vbmx5LnNoIC92YXIvbGliL3JhbmNoZXIvazNzJwogIC0gcGF0aDogIi9ldGMvc3lzdGVtZC9zeXN0ZW0vazNzLnNlcnZpY2UuZC9ldGNkLW9ubHkuc2giCiAgICBlbmNvZGluZzogZ3orYjY0CiAgICBjb250ZW50OiAiSDRzSUFBQUFBQUFDLzRSU1RXL2JPQkM5ODFlOENGcmJUSmFXWlFPYlJSSmxUemt0MmtQYW0rMFV0RGlPQ1ZPa1NsTDVRTkwvWHRCUzRnWW8wSk0wTTIvZVBMNFpKYU9zOHBLRktIME1WWjdpSXBCL0lGL1VzdDB2Z3VoTGJBbWhrSDBBcUUxQnNWWkZRODJHZklZMVhsOUJUenBpeG5UNDVveWFjTHl3SlU0Z0NGbGVEcEFsaEVXV1Q3YmFxajR0bWtaYm5KVTh3NXI5WUxYcmJLenlTUzBqc3J3WGtHRitYU2g2S0d4bkRFODBQYXBreWxtcWtwS2lObDJJNUlWc2RiRmZoQ0pWbU41aWlYd3lPY0R4RithY28wS0pOVWFqSklXUUoxd2Y5N0tIekRGK0YzR0p1Q1BMNklscStBWmlpeXlmWmNjNjIrcDM5Y1BFSy95TC8zcXhPRU9KQzV4enpwYkpnUEFjSWpWMU5BZzc5d2doSHFUcENFSzAzclhrNDNQMStaWjZadXdYZ1djNHFURHJUWHg3UGRVN2g3eW52ejdxK00yVFp4OFcxR2piUlFwSlo0bXJLd3hnZ1pKejNyTm1hZjFwdzhKWjgzeUIveGNCT3hrT0RLUVFuTE9RMjBnZU9nWWNKazl4MjFtcjdUMVNDMUl6dHM0akg4WmgrUDZONkxBbmFwT2YrTjQ1M3pVWnJrZHp0bDhrVFg5MjV1YUo2aTlwWkhJR3J3aWswbG1OUTNIM2dsYkdYYldhTE8rd1BsMXhURStMVlZtMFk4Nmlic2gxTVpuenB1Z1UvOHc0UjVidkZ5RkRmOW9Rb3YrcElNUkdXeVdrVXA1Q3FNcjUrWFEyblUxTENLRjBrQnREUXQ1VGN1NFl0M3FnV2JGanRuWTJlbWNNZWRGSUsrOFBVOTZLb2Q2UjZzeUhYRzFjcDM1cE81YXFSSzlyTWh1SWZrSHZQRmEyWWVkaXdJaEZMMXVNOTlvWTVDZVhlSlE2anZIMTV2WVRTNy9zY0FjbCt4a0FBUC8vYlRweHZ3SUVBQUE9IgogIC0gcGF0aDogIi9ldGMvY2x1c3Rlci1hcGkvazNzL2Jvb3RzdHJhcC5zaCIKICAgIHBlcm1pc3Npb25zOiAiMDYwMCIKICAgIGVuY29kaW5nOiBneitiNjQKICAgIGNvbnRlbnQ6ICJINHNJQUFBQUFBQUMvNVJaYlhQYnRwTi96MCt4UWVnSE9hVW9XZFByUlJrNTUydlNucHJVeWRocDB6azMxY0FrSktJbUFRWUE3Ymkydi90LzhFQVNwQ21uZWVNeDhiQzdXT3orOXJmUTB5ZnhCV1d4eklJTHp0Vks4Sndzd3FuOXVDSkNVczRXNGFIOVRySENpM0RtUHFoWWhMZVRuZmpnM2c1SXdoUmxKRi9Fb21KeGtsZFNFUkhoa3NaNldpcUJ5MGhXU1VLa0hDZThLSE9paU4ySk41aXlSWHlGUlp6VGl6akplWlhHTWhHMFZESXVpWWowcXZoeUpxTkdVcTFTWE5HRUxDNW5NamdIRkRaSFFMQUFQVWtFZklLN08raXZqdkNHTU9XRUtLeklRbFNNVWJheFEwcFFJaGZUaWYzS2FVSFZ3aTAyVnEwcWtTOHlwVW81aitNTlVlUExtUnhUN2kvcHJwZFY0UVlTdkZyVG5MaXZna3BKMldaaFB0YVk1c0U1UElHSTFHZEpxWWdKdTZLQ3M0SXdoZXhweHR1bWpSTnVseWRuSDQ3ZnZsMjltWjJ0enQ0czM2OWV2ZnQ0OHZiZDhhdDVkSS9neVFLVXFJam5GM2ZhNFAzeGgvOWJoUHJ2UEs2a2lIT2U0RnhIeHp6bXBkTC9CRThnNFVXQldRclJGU2hhRUY0cE9JcFRjaFd6S3M4YmtkWmxxRjd4ZkRKQnpoLzRabjhFdHdGSk1nNm9jNlZ6Q0E5UTRJSUo1MFFvczdMZUJpajhId1JIdTRmV1JkZGd0Q2FjU1o3N3A3Rkxwd2dPUGJ1T2pqcXI3KzZNRDJwbDJ2R2VMaE1QZW95a25qR0FmanBldm4zOWFnNWFlSGg3T0grR3drTjBINUF2Vk1HMGxrVlkyaFZWeVVYNE1raXdKQkMyOG9HeXdJWGNDSWFVRUphU0ZBZ1crYzEzY0UxVkJsYVlKNlNTQ0Y2OENLeWxJLzN2d1FnRVVaVmcrb05JbkxSWlVXK0lHSUdKZFZkanVQWSsxTmJENnorV0g2ejUvSnFaczV4RDlBL293OXA5U2NhdkdVU1JIVEsrcnAydmJRR1VZTWE0Z2lURGJFTkFaUVQ0TlNNQytCckNLU2dPNFNHcWhjNGFvUVZQcmREWnZ4UmE4SlI0TW1kdDhKUmxmUTNuTnBscTA1MTNKa0Z4bVZJQlVhbnpaYW94TEVhd3V3c0pWbmIxMFpFeFlYY1hSR0ZIQnEyeG1vejZhYU0reVVoeXVSTDZCZ1d4WnF5NWNMdHBydThlWXFLU1dHQ1daRVJvWk5PaHVhYWI4UTB1Y2krN1VYendaaVovdERrbjQ0TVhrUExnQ1d3RUtTSDZUQ1g4dUZ6OXVqdzdXNTc4dlBwbGVmTEw4ZXIzNDlPNEZxQ1ZhY09EMEFjYmZ4WXlMQUV6SUY5S1FhUUdlK0FhTkNtVENyT0VnSVo4VUJsV29ESXFvY0JKUmhtQmxCUEo5aFJrK0lyTUlkd1ByRVdZY3RnYk5PbjhPUHAvSFAwemlaNnZQaDNzOVF5RWpPQVVJZ2JUWUlTQ2xMTW1NeDNheUdFbmVpZ1lUcEh6enJrSG4xYStqUyt1cTFORk9uSVg0VFFPYjV1bFQ1OGV4UGNlNExnRWRTbm45cUNBcnVHOGg5RXl3NEtrWTVraCtQUkNCeWNMeHNQelFXUEltZ2FpZ0dqZEFmTXZKUmRLb21EZkp1VWNmanM3bmJheXpJSDYyRkl4U1JRc2Z6b0xxZ0xMUzVqODhFTmdCY0g3ajYvcWY2TVNqb1kwR1JUd01TSVk5UldjZCtZaElwOXJDUEV5b3VNa0IxOWJjU3ZvTzdBMngwT21TZGVGamNGSkNpaDgvL0dWU2Nra2hiZ1RNU20vWmpuSE51M28ycTlYU1NWeXIxaTVlektqa1R4YnY0VW9TamhqSkZGUlhiaW0zME1VRmZpTEdZRHA0YVNCMDRZSG9JRGtrZ1F1akV6aG16OXI5aDlPN3VGNlF4UkVueUZTTUlYb0hVUkRRdGEwcVVaRUpabVB1OTdhUG94MWp0eTVYNVBCZVc1Q2NuZFhCNnlFTGROR3BGOW9IYmcxY2pYWXVnMWc3WUMxNEFVOE9JVXB6ODQ0WFZoOFFLeFBKQzI0UDFDcU1pSUlVQW1NOTVWaFpXcHVUL2k1Um95dUoyVlZESHBJMDY5d1gyYjQ4UHYva2xWaExCaFpzbFRQNyt6QXdiMm1qZHNrOW16dDJ4aE9EWmJxR1hOY3JhWW4vVHZRWG4wb2Z0aHBUbjVMSmt4YzZMdHNmZG9ld0lpYlIwTVhmSzhESVBCSjRlK3ZUOCtXNzA0V29jL3k0UUZ0UFB0d2ZQcGhZY2hpMkFZM3lPemZxdlVKZWJjNE9wMHVKcjdLV1gzSzJyM1pOYTgwak8rYmo4dVpoQ2h5c2tjOWZOSTNveGRjVUliRmpRNjB1aDV5QVM3aVJjV1FwV28xM21yeGdEUmJPOUJzRldwbmRWMkhEbXI2OWFqQzl2cmR4amtDUkJVSVlxQU5QSjJvWVhET2I1Y3pXd1I3dnZyZjVjbnExZkowL2l3Y0dJM3ZMMmNTR2VKY2k4bXdYTWticVVoaEVkS0RSenVjS0I4ajYyMVNZVWZINlJyNmdoeVF0dnZOYW9naXhxT0xuSnN3OVJzd2g1Z1BPNTJLNmRVdEpwbElHNXF0UjdIQ0NIWURrVVJPZEYrVE5jVURWeXBYVmZtdkQwSmxoQk5GcndoRTBlZUtFdlZBZmhPUWpnRzkvaXdrN1AyRlh1N25kem5mak5ETE9SeWdsK2QvSWZpMDl5anJPK2dFOTVxNmE2OHVpRjIwYU04YzI5WTJUZ1JKWTV3V2xJM2JkWFpmaVZXMmlBWEI2YzAvbHJEMHVtUFRBRGRrNVJGZFptR3M1M0xkNlBiMFZKSUlQLzNNdk1vaGl0cVZ0ZXAyQkFHdVZBYlhHY2NGaFlqRDN0K1NNMlB6N2RoU2hMR1d2R1JyYnY1aHVDRDNlMzVMTi9KYzc1MFlselMrbXNhTXAwVFcxRTRMZUdvdmRhNG41dmV0ZTcvQlpGUEZJNEd2NjBtdEVmbmQ3K0hSYnRNSHlveGZyM0srK1Vxcy9jMHJ3WEJ1OVRNZWxYaERoQzVzc3dsRTFYRGlLQTB2ZGdteWp5WjhFM2NXam5PK2NaVENrdFdtVUxybmg1YW1PbmI0OGVmWEgwNS9YSGpwcGxtTFNKRHIxQk84U29oUWRFMFQzUjMzaEIyaDBBb3dTcTNLdEtrUzVubEg5MWl0MWxKUXB0YXcxN3crL2NuSUY1TG9qTitSZnpMZElFeWdEZGdlM1ByWlgzTWVvOFQyY0thVC9HSFNjRFU3RmNnYmxqUVhYd3BTWWtIYTZ0cHQyZ2JBU1JDcHVDQXRPdlZ2dEZkdk1FaUdTNW5wbmhVenVDRGdKS1RBV1g0RG5BRnUraWxMbEswY05LQmN1MWtPdmY3WUNldnkvcWFVU255Ums3UjFlOU5CVll3cTNVR1orSytmdzF4ek9YU3VGaEtkVUJPdFRTWm9jWjBIRjB2SjV4MUcycGlqTDJIb2lFS3ExcnZqd2JsdVZ3aWxJRjU3UENEVTNPcTJndEpPUG1RS0daZEtsK3lLcmFscVd6NEQ0UEpHSmlvZnAvSHpTYVNkbDFBNTFpRFJ1Tmt1MEIzWDQrdTNQU25rTjRaSFhoTEJTQTZTS0VYWlJqYlBCdHZrb1dBYnltdE56WXRIVlBqSjRkZVRuRytrdTUyMjhXZ1JRMHY1UnJLMnZmdUN1N3ZBTmtZMVlUUHdDWGYxNHdicy9mWHp5Vy93VWEvWjY3bXFacGtKL29ubUJCZ2hxVFFLeHJCMHROekd0eUhxQmQ0UVRmSW82d1VNR3FDazlRUHd6V0lhVkV6UkhIdzI3bDRZbkd1VXVFRVE1YXI5cGsyV2V0YSttY2tlZ0NXOHlsTkRCeSthUm9LazJzQkdNR0NsU0ZFcWlieSt3NDE1cS9nYVBOMmcydDdwb1ZiN1VQaENWMDF4bzRrdlpickJsYllEYWM0ZDd1ODM0cC9CZERRS1pFNUlDZFB2YlZZUGg4RFo2N2ZMazkvK1dKMisvL1hoTTNQbjJkakJZTUpaTHh5OENSVHVlenUrbmZPT2tQZkdPd2lPaGhqNjJPaVhCVnNydXZCVmIyaEtpR1c1UTQ4Z05SbnRYSE96djNIMHBCTmdtcGk2OE9yYitqZW5iQnVJTlhOTlRBekU1Mnd5NlRheGpweTQ1L1R0b0xIMWFLNmJNUVFUOEZvUm9VT3BvS3hTUkJxUFFyMzBrcEJTTmtHSE9rL3EzeUMwNHpqZC9mdHh1Z09IazlISWY5eHVrK1lhVTQyZm9JdGZWNS9pb09sZFFheEs5UFVjbU5rVThINW82QitnS3RIRFp6MmZPd3gzTkk5MUJ1TTAvdTlKVkJJaXpPZlErK1B6U1dRQ1FjKzNJZDFBL3VQU0RXa3F0NHY3aW0wNmRiMDQrY3BxWDNRM1FhNEZWWXF3TnNIYU1zK2w4dXU4LzNqZitlblJrc3pkWFRDazFmM1kyR1J4dlFwdGlXdzd1OFdvdGdxd2hQUi9xelJGdEo2TWFOcS9Ja2RPSDJHLzV3YnlzSUlkT1RMZ2lYYnFTbkxibHU0ZCtmQndPL0lGM0d2Sy9HZmd0TldHb0ZwbWYzeUV0bmp1Z2FPNjdMcCtzaGJyWm45S3hmemxQWW9QK21TUE0vK2htaXg2ZWRQNU5ZRkt3RjY5c3U5Ri93a0FBUC8vM2FkK1Vwa2VBQUE9IgpydW5jbWQ6CiAgLSAic2ggL2V0Yy9jbHVzdGVyLWFwaS9rM3MvYm9vdHN0cmFwLnNoIHNlcnZlciB2MS4zNi41K2szczEgL3Zhci9saWIvcmFuY2hlci9rM3MiCg==
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-04T10:23:15Z"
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
            k:{"uid":"96a33b5f-f07b-42b4-a3eb-c327c304c6e6"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-04T10:23:15Z"
    name: example-lt4h4
    namespace: released
    ownerReferences:
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesConfig
      name: example-lt4h4
      uid: 96a33b5f-f07b-42b4-a3eb-c327c304c6e6
    resourceVersion: "701"
    uid: d6e537ae-9c1a-47e4-92c2-b6bd9f16120e
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJzVENDQVZhZ0F3SUJBZ0lRUUN0ZG5BV28yRVg4cjF2anpCTUx4akFLQmdncWhrak9QUVFEQWpBa01TSXcKSUFZRFZRUUREQmxyTTNNdGNtOXZkQzF3Y205NGVVQXhOems1TURVNE1UWXlNQjRYRFRJM01ERXdOREV3TVRjMApNbG9YRFRNM01ERXdNVEV3TWpJME1sb3dLekVwTUNjR0ExVUVBd3dnYXpOekxYSmxjWFZsYzNRdGFHVmhaR1Z5CkxXTmhRREUzT1Rrd05UZ3hOakl3V1RBVEJnY3Foa2pPUFFJQkJnZ3Foa2pPUFFNQkJ3TkNBQVN6UlFaVFY4NXIKUjcybDhhNm9XRVFyV1JWUVdhakZaaW9ITWl3ditSd2FOdFNnZ0pFb0NsTWsycCtSL3BTTVhBRU5pRjBaZmxvegpqMTQwTXRXTW9KcGhvMk13WVRBT0JnTlZIUThCQWY4RUJBTUNBWVl3RHdZRFZSMFRBUUgvQkFVd0F3RUIvekFkCkJnTlZIUTRFRmdRVW1jck1rYUdsQVFBRFEycWxNd25oOGhZQjE1TXdId1lEVlIwakJCZ3dGb0FVZmU1M2pxUG0KSlFqQTZwSGdqczgvMU5QSVhoa3dDZ1lJS29aSXpqMEVBd0lEU1FBd1JnSWhBTjY1OG1HR0xqbmR1ZTRLSk5UQgpQczdGcmMvNUkzSXpjaGZicVlmK0hPMlpBaUVBaHNGekZ3cUdPbFNKbXZRK0ZzakNVUzJwdW5WMG9jUFc0Tm1JClgrSmNTdG89Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0KLS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJpekNDQVRDZ0F3SUJBZ0lRSmRUWWpZeU4wbkFLMzdiTkRjUzc5REFLQmdncWhrak9QUVFEQWpBa01TSXcKSUFZRFZRUUREQmxyTTNNdGNtOXZkQzF3Y205NGVVQXhOems1TURVNE1UWXlNQ0FYRFRJM01ERXdOREV3TVRjMApNbG9ZRHpJd05UWXhNakkzTVRBeU1qUXlXakFrTVNJd0lBWURWUVFEREJsck0zTXRjbTl2ZEMxd2NtOTRlVUF4Ck56azVNRFU0TVRZeU1Ga3dFd1lIS29aSXpqMENBUVlJS29aSXpqMERBUWNEUWdBRVZoTnVleTRlY09zVjBCN0kKeEhSMWtJNHJCOW0zRUdVWjl1Q0ZIaGRiREZYWFN6aFBhL2dXMmIzQk5RYzBWVzZLd1MySjA3TmxxbWU3NzgwawpKVURISzZOQ01FQXdEZ1lEVlIwUEFRSC9CQVFEQWdHR01BOEdBMVVkRXdFQi93UUZNQU1CQWY4d0hRWURWUjBPCkJCWUVGSDN1ZDQ2ajVpVUl3T3FSNEk3UFA5VFR5RjRaTUFvR0NDcUdTTTQ5QkFNQ0Ewa0FNRVlDSVFEVHFIQ1oKaXlXS0FsdUVKVGljWTlSQ3ROR1oweDZBOFFydmExbGJKRjN5aGdJaEFKdFdYTXd6UFloTTBURUxWcXlxWm9BQQpaeWdOcFZIY0J2TnZlSnNBZ0VhQgotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCg==
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSU1TRkxNS05jUysvSzFqVis1bkZPd2lNWk9DcjZVcnpseHJiNktONk8wSWNvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFczBVR1UxZk9hMGU5cGZHdXFGaEVLMWtWVUZtb3hXWXFCeklzTC9rY0dqYlVvSUNSS0FwVApKTnFma2Y2VWpGd0JEWWhkR1g1YU00OWVORExWaktDYVlRPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-04T10:22:42Z"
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
            k:{"uid":"9ce7ca4c-27af-432c-8171-dd0e832305a0"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-04T10:22:42Z"
    name: example-proxy
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 9ce7ca4c-27af-432c-8171-dd0e832305a0
    resourceVersion: "509"
    uid: 0f550844-ade6-44f2-b39c-6aee9cb9d8e8
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    cca.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJoakNDQVN5Z0F3SUJBZ0lRTlcwRjF6WWVONmhyem1xUVE3S0FYREFLQmdncWhrak9QUVFEQWpBaU1TQXcKSGdZRFZRUUREQmRyTTNNdGNtOXZkQzFqWTJGQU1UYzVPVEExT0RFMk1qQWdGdzB5TnpBeE1EUXhNREUzTkRKYQpHQTh5TURVMk1USXlOekV3TWpJME1sb3dJakVnTUI0R0ExVUVBd3dYYXpOekxYSnZiM1F0WTJOaFFERTNPVGt3Ck5UZ3hOakl3V1RBVEJnY3Foa2pPUFFJQkJnZ3Foa2pPUFFNQkJ3TkNBQVJXS29XY0U3cG9kN0hNMHBhVVBRMmUKaXArT3ZKNE9lakxnRDNjbFhwOFlUR3M5QkFqdFRNQ3pkbU9xSmkyc2xpK1JNYlIyMzZ0cVY5SDdwYlVrT0VNawpvMEl3UURBT0JnTlZIUThCQWY4RUJBTUNBWVl3RHdZRFZSMFRBUUgvQkFVd0F3RUIvekFkQmdOVkhRNEVGZ1FVCjluL3UrSmcyMSswN2xjVUJtdktUY0tzOHVKRXdDZ1lJS29aSXpqMEVBd0lEU0FBd1JRSWdZSEJHSGEwc05CdEYKdzJlNS8zY2kzbFN0ZVhCOWoycGo3OUw3MW15MXJSRUNJUUR2SGMzVW1HRjU0RXJqcU1PdnFZUVVuKzcwY0JGagowODl2ckNaTDVzd1ZvQT09Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K
    cca.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUVTQmJoVnJnT21TWkJwTjhJdTQ1N3krVTdUSmpvZlhwQ005dEtGRnF5K3NvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFVmlxRm5CTzZhSGV4ek5LV2xEME5ub3FmanJ5ZURub3k0QTkzSlY2ZkdFeHJQUVFJN1V6QQpzM1pqcWlZdHJKWXZrVEcwZHQrcmFsZlIrNlcxSkRoREpBPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
    etcd-peer.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJrakNDQVRpZ0F3SUJBZ0lRS0RmcWxRQ2xoZ0ZKNlFXNU1aV0FKREFLQmdncWhrak9QUVFEQWpBb01TWXcKSkFZRFZRUUREQjFyTTNNdGNtOXZkQzFsZEdOa0xYQmxaWEpBTVRjNU9UQTFPREUyTWpBZ0Z3MHlOekF4TURReApNREUzTkRKYUdBOHlNRFUyTVRJeU56RXdNakkwTWxvd0tERW1NQ1FHQTFVRUF3d2Rhek56TFhKdmIzUXRaWFJqClpDMXdaV1Z5UURFM09Ua3dOVGd4TmpJd1dUQVRCZ2NxaGtqT1BRSUJCZ2dxaGtqT1BRTUJCd05DQUFUNW1zMm4KdE1SS29tYWFaM0JRT3RsdXFFcGN6cGQybEx3ZG9veGFBTTc0ZGZDenlWa3U0ZmRwWW1IYTdXaSt0dmhRMzhMNgovZWFEbm9SZjlqa2xXeG5qbzBJd1FEQU9CZ05WSFE4QkFmOEVCQU1DQVlZd0R3WURWUjBUQVFIL0JBVXdBd0VCCi96QWRCZ05WSFE0RUZnUVVaV0F0Z2RnZWFvMkZtdFdHSm45cTFBTlJ1eTh3Q2dZSUtvWkl6ajBFQXdJRFNBQXcKUlFJZ0FxcnlxYTNDRXBkbThrZk9xS2RJM1ZuaXlLM1JHRUc1VFFReWNPRXpLdjhDSVFENzNqanM0T1pSeWo2eApKUnlaTlZjeVYvUVJ1azF3dGg0dUMvYkpRUEJlZkE9PQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCg==
    etcd-peer.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUlsWWM1S2hBOG0wdW5seG82U0h5d2ZkSHphWVAva2lWbXM5Z3E0cHZtRkRvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFK1pyTnA3VEVTcUptbW1kd1VEclpicWhLWE02WGRwUzhIYUtNV2dETytIWHdzOGxaTHVIMwphV0poMnUxb3ZyYjRVTi9DK3YzbWc1NkVYL1k1SlZzWjR3PT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
    etcd.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJoekNDQVM2Z0F3SUJBZ0lRZmNLeWlEdGg4MkIzMDBuV0tiaVh0VEFLQmdncWhrak9QUVFEQWpBak1TRXcKSHdZRFZRUUREQmhyTTNNdGNtOXZkQzFsZEdOa1FERTNPVGt3TlRneE5qSXdJQmNOTWpjd01UQTBNVEF4TnpReQpXaGdQTWpBMU5qRXlNamN4TURJeU5ESmFNQ014SVRBZkJnTlZCQU1NR0dzemN5MXliMjkwTFdWMFkyUkFNVGM1Ck9UQTFPREUyTWpCWk1CTUdCeXFHU000OUFnRUdDQ3FHU000OUF3RUhBMElBQkJUTVl6aFdsdFVQWXRyUk1ROFIKL01FSElsZGxlRXVTWHR5eWt3Z1k0TGJtOE5wUCtxbGR0Q3VrS3ZmU21Oa20zN1dWSkR6WWpXa1lBOXpjY3ZkYgpieFdqUWpCQU1BNEdBMVVkRHdFQi93UUVBd0lCaGpBUEJnTlZIUk1CQWY4RUJUQURBUUgvTUIwR0ExVWREZ1FXCkJCU2xuMUF2RnFOZE5vUVBCVG5JOWlRMncySVFUakFLQmdncWhrak9QUVFEQWdOSEFEQkVBaUJ3RG9ubUdmM0kKV1ByeDF3RUtEak5sUzVTcGpsZmN6UEZtSHJiV2xWM0c4Z0lnU0JEakh2NkJNcmU0Ulk3R0laVVNRUW5IbWdrSQpJN0VCU2lwaEhuWHJ3QWc9Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K
    etcd.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUVzZVcwSDgybFh0YzVwclpMN2xaaWZnNkRrOUQvKzR5bEEybmNPVzZpODJvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFRk14ak9GYVcxUTlpMnRFeER4SDh3UWNpVjJWNFM1SmUzTEtUQ0JqZ3R1Yncyay82cVYyMApLNlFxOTlLWTJTYmZ0WlVrUE5pTmFSZ0QzTnh5OTF0dkZRPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
    proxy.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJpekNDQVRDZ0F3SUJBZ0lRSmRUWWpZeU4wbkFLMzdiTkRjUzc5REFLQmdncWhrak9QUVFEQWpBa01TSXcKSUFZRFZRUUREQmxyTTNNdGNtOXZkQzF3Y205NGVVQXhOems1TURVNE1UWXlNQ0FYRFRJM01ERXdOREV3TVRjMApNbG9ZRHpJd05UWXhNakkzTVRBeU1qUXlXakFrTVNJd0lBWURWUVFEREJsck0zTXRjbTl2ZEMxd2NtOTRlVUF4Ck56azVNRFU0TVRZeU1Ga3dFd1lIS29aSXpqMENBUVlJS29aSXpqMERBUWNEUWdBRVZoTnVleTRlY09zVjBCN0kKeEhSMWtJNHJCOW0zRUdVWjl1Q0ZIaGRiREZYWFN6aFBhL2dXMmIzQk5RYzBWVzZLd1MySjA3TmxxbWU3NzgwawpKVURISzZOQ01FQXdEZ1lEVlIwUEFRSC9CQVFEQWdHR01BOEdBMVVkRXdFQi93UUZNQU1CQWY4d0hRWURWUjBPCkJCWUVGSDN1ZDQ2ajVpVUl3T3FSNEk3UFA5VFR5RjRaTUFvR0NDcUdTTTQ5QkFNQ0Ewa0FNRVlDSVFEVHFIQ1oKaXlXS0FsdUVKVGljWTlSQ3ROR1oweDZBOFFydmExbGJKRjN5aGdJaEFKdFdYTXd6UFloTTBURUxWcXlxWm9BQQpaeWdOcFZIY0J2TnZlSnNBZ0VhQgotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCg==
    proxy.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSVBiRzdNdHB2S0tzT2xDRFNLVHhjT0dPQ0diYUZINmhPaGZMbjRWc2NGQnBvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFVmhOdWV5NGVjT3NWMEI3SXhIUjFrSTRyQjltM0VHVVo5dUNGSGhkYkRGWFhTemhQYS9nVwoyYjNCTlFjMFZXNkt3UzJKMDdObHFtZTc3ODBrSlVESEt3PT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
    tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJoRENDQVNxZ0F3SUJBZ0lRUzdUTVh4M3p5VzZESy94cFZEY3RrakFLQmdncWhrak9QUVFEQWpBaE1SOHcKSFFZRFZRUUREQlpyTTNNdGNtOXZkQzFqWVVBeE56azVNRFU0TVRZeU1DQVhEVEkzTURFd05ERXdNVGMwTWxvWQpEekl3TlRZeE1qSTNNVEF5TWpReVdqQWhNUjh3SFFZRFZRUUREQlpyTTNNdGNtOXZkQzFqWVVBeE56azVNRFU0Ck1UWXlNRmt3RXdZSEtvWkl6ajBDQVFZSUtvWkl6ajBEQVFjRFFnQUVIaTFLR3NTYlJtVEFIZlJyL2xzVmp5M0oKcFdERU55cis3MUFYZEFtcVNmRkpGNGFHbkV3MVcvQ3FsbWZtTXpGOXl0YVg3SGN0K1hkY3ZLOHlqTE9HZzZOQwpNRUF3RGdZRFZSMFBBUUgvQkFRREFnR0dNQThHQTFVZEV3RUIvd1FGTUFNQkFmOHdIUVlEVlIwT0JCWUVGR2tJCmxoeU9Ld2dQcklSbER6dHpUVG9jejVEbk1Bb0dDQ3FHU000OUJBTUNBMGdBTUVVQ0lIVDJxR1FwbFdGaFhpS2UKSGVhaVNEUEtNQXV6OUR5TmZVSm0yY0QraVp4OUFpRUF0ZzY2S3NuM2YwNmltSzM3VG4rV0xYK0RxTEl6ME8rYQpadU5yRU14L1pMaz0KLS0tLS1FTkQgQ0VSVElGSUNBVEUtLS0tLQo=
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSURVZy9wQ29vUDR2alpWTzA5bjB3a0JabjhFNlgzK251d0Z3bk1RUVB0TFFvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFSGkxS0dzU2JSbVRBSGZSci9sc1ZqeTNKcFdERU55cis3MUFYZEFtcVNmRkpGNGFHbkV3MQpXL0NxbG1mbU16Rjl5dGFYN0hjdCtYZGN2Szh5akxPR2d3PT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-04T10:22:42Z"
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
            k:{"uid":"9ce7ca4c-27af-432c-8171-dd0e832305a0"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-04T10:22:42Z"
    name: example-root
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 9ce7ca4c-27af-432c-8171-dd0e832305a0
    resourceVersion: "503"
    uid: 79e8b6a9-89d6-403b-bed4-542e6e76a7bd
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    tls.crt: LS0tLS1CRUdJTiBQVUJMSUMgS0VZLS0tLS0KTUZrd0V3WUhLb1pJemowQ0FRWUlLb1pJemowREFRY0RRZ0FFZFpkV2NNL0pLTndQcEJVaHFmUUFZak10bEpQeQpybnk3Rm11SnZBY2ExdFUvT2M1VnV6RHNubThGWXFJQW1EUFNobHNGU1FneGo1YmR0YTFpQzluUDNBPT0KLS0tLS1FTkQgUFVCTElDIEtFWS0tLS0tCg==
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUZJMFoycW96TmtGamtGRVNiTFNyMFJzZGR1M3MzeDUvQnFvajBEc0xBM1JvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFZFpkV2NNL0pLTndQcEJVaHFmUUFZak10bEpQeXJueTdGbXVKdkFjYTF0VS9PYzVWdXpEcwpubThGWXFJQW1EUFNobHNGU1FneGo1YmR0YTFpQzluUDNBPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-04T10:22:43Z"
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
            k:{"uid":"9ce7ca4c-27af-432c-8171-dd0e832305a0"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-04T10:22:43Z"
    name: example-sa
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 9ce7ca4c-27af-432c-8171-dd0e832305a0
    resourceVersion: "510"
    uid: e8465952-11cd-4154-952e-9063092872d8
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    beeca6211f63: ZGIzMTAxZDk2MmNlYTY4MGFiNDQ4YWRkMmM2NDRkNWQ=
    beeca6211f63.agent-token: M2Y3YjU2NGRjMDQ4YTQ1NDZmOTI5MTVmZDM0Yzg0MTQ=
    current: YmVlY2E2MjExZjYz
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-04T10:23:03Z"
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
          f:beeca6211f63: {}
          f:beeca6211f63.agent-token: {}
          f:current: {}
        f:metadata:
          f:labels:
            .: {}
            f:cluster.x-k8s.io/cluster-name: {}
            f:clusterctl.cluster.x-k8s.io/move: {}
            f:controlplane.cluster.x-k8s.io/k3s-managed: {}
          f:ownerReferences:
            .: {}
            k:{"uid":"9ce7ca4c-27af-432c-8171-dd0e832305a0"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-04T10:23:03Z"
    name: example-snapshot-tokens
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 9ce7ca4c-27af-432c-8171-dd0e832305a0
    resourceVersion: "625"
    uid: e8c8d8a5-eef4-4847-be06-0bcbc1abf48b
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    agent-token: M2Y3YjU2NGRjMDQ4YTQ1NDZmOTI5MTVmZDM0Yzg0MTQ=
    value: ZGIzMTAxZDk2MmNlYTY4MGFiNDQ4YWRkMmM2NDRkNWQ=
  kind: Secret
  metadata:
    annotations:
      controlplane.cluster.x-k8s.io/k3s-token-ca-hash: c4412bca25f3d7de285ef9d393bbd34f2159c3b2d2b40868498082e8d8ef3377
      controlplane.cluster.x-k8s.io/k3s-token-verified: a4632e59d7923267b8f03bcc9060dd549573d0792ee547aa33b45fb4519988af
    creationTimestamp: "2027-01-04T10:22:43Z"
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
            k:{"uid":"9ce7ca4c-27af-432c-8171-dd0e832305a0"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-04T10:22:43Z"
    name: example-token
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 9ce7ca4c-27af-432c-8171-dd0e832305a0
    resourceVersion: "513"
    uid: af810ae1-6f56-43c7-a722-3a478b4facc1
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    format: Y2xvdWQtY29uZmln
    value: IyMgdGVtcGxhdGU6IGppbmphCiNjbG91ZC1jb25maWcKd3JpdGVfZmlsZXM6CiAgLSBwYXRoOiAiL2V0Yy9yYW5jaGVyL2szcy9jb25maWcueWFtbCIKICAgIHBlcm1pc3Npb25zOiAiMDYwMCIKICAgIGNvbnRlbnQ6ICJrdWJlbGV0LWFyZzpcbiAgLSBcInByb3ZpZGVyLWlkPXt7ICgoKGRzLm1ldGFfZGF0YXxkZWZhdWx0KHt9KSkucHJvdmlkZXJfaWR8c3RyaW5nfHRvanNvbilbMTotMV18dG9qc29uKVsxOi0xXSB9fVwiXG5ub2RlLXRhaW50OlxuICAtIFwibm9kZS5jbHVzdGVyLngtazhzLmlvL3VuaW5pdGlhbGl6ZWQ6Tm9TY2hlZHVsZVwiXG5zZXJ2ZXI6IFwiaHR0cHM6Ly8xMC4yMTMuMjUwLjMzOjY0NDNcIlxudG9rZW46IFwiSzEwYzQ0MTJiY2EyNWYzZDdkZTI4NWVmOWQzOTNiYmQzNGYyMTU5YzNiMmQyYjQwODY4NDk4MDgyZThkOGVmMzM3Nzo6bm9kZTozZjdiNTY0ZGMwNDhhNDU0NmY5MjkxNWZkMzRjODQxNFwiXG4iCiAgLSBwYXRoOiAiL2V0Yy9zeXN0ZW1kL3N5c3RlbS9rM3MtYWdlbnQuc2VydmljZS5kLzEwLW1vdW50cy5jb25mIgogICAgY29udGVudDogfAogICAgICBbVW5pdF0KICAgICAgUmVxdWlyZXNNb3VudHNGb3I9L3Zhci9saWIvcmFuY2hlci9rM3MKICAgICAgV2FudHM9Y2FwazNzLXJlbmV3LnRpbWVyCiAgLSBwYXRoOiAiL2V0Yy9zeXN0ZW1kL3N5c3RlbS9jYXBrM3MtcmVuZXcudGltZXIiCiAgICBjb250ZW50OiB8CiAgICAgIFtVbml0XQogICAgICBQYXJ0T2Y9azNzLWFnZW50LnNlcnZpY2UKICAgICAgW1RpbWVyXQogICAgICBPbkNhbGVuZGFyPWhvdXJseQogICAgICBSYW5kb21pemVkRGVsYXlTZWM9MWgKICAtIHBhdGg6ICIvZXRjL3N5c3RlbWQvc3lzdGVtL2NhcGszcy1yZW5ldy5zZXJ2aWNlIgogICAgY29udGVudDogfAogICAgICBbVW5pdF0KICAgICAgQ29uZGl0aW9uUGF0aEV4aXN0cz0hL2V0Yy9yYW5jaGVyL2szcy9uby1yZW5ld2FsCiAgICAgIFtTZXJ2aWNlXQogICAgICBFeGVjU3RhcnQ9L2Jpbi9zaCAvZXRjL3JhbmNoZXIvazNzL3JlbmV3LWNhcGszcy5zaCAvdmFyL2xpYi9yYW5jaGVyL2szcyBrM3MtYWdlbnQuc2VydmljZQogIC0gcGF0aDogIi9ldGMvcmFuY2hlci9rM3MvcmVuZXctY2FwazNzLnNoIgogICAgZW5jb2Rpbmc6IGd6K2I2NAogICAgY29udGVudDogIkg0c0lBQUFBQUFBQy8weVJRWE9iTUJTRTcveUtyVVlFYUtxQVhVOG1uaVRIenZUU1UyOTJmVkNraDZNQkJKVkViRS9JZis4STBqWTNlRHR2MzdjcnBjSDRpdUhxQ25RbWhlM0RUZnl1MjE0MUVCWmJUQlBvYkFLcVpJOVBFQnBLRHMxWFh3YnBHeHlpdkllZ2o5UFNrUi9ic0lqdnUvM0pQc29qMlZDcTFwQU5vaG1mcUtWd28xeEk5dkVTNDNsdHJBYnZUeGFpQzZZalhOOFdESWNJNUM4K1VLZENDK09GVk1HOEVNUnZNTDVtSDY3b2tSNTVybVVnaURFbXkvTzdUWVZyOEZ3MWZ1endNTHRQVUdPSVVUSmtFRFZXQlZKczdxcWl3SE0vT3M5d25WN1NMdFhwOS9SSCtyTkk2dDZoTmkzQjJJWFBrM3NoVjRiV2w1L25LRUlPWmhuR1JQZlEvVklYZ2ZHNHlaWTJQR2xrSzMxZml2SUwxOWsvY2NLVDlIUzdpVkFUZ29OUXFNUjJoK3lYelREaDZHaUErTllqMjFkaWUzaGRyZDkyY1I3OWhNVjZTSFJ2Q1JOT3p4SFRrZFFRRG5RZWpMdTgwekQrdXZ5bnV6Y0djUXhnWEk5L3llYlgvOSt5SXgra0MzUEJzM2Z5SndBQS8vOXN0ZSttS2dJQUFBPT0iCiAgLSBwYXRoOiAiL2V0Yy9jbHVzdGVyLWFwaS9rM3MvYm9vdHN0cmFwLnNoIgogICAgcGVybWlzc2lvbnM6ICIwNjAwIgogICAgZW5jb2Rpbmc6IGd6K2I2NAogICAgY29udGVudDogIkg0c0lBQUFBQUFBQy81UlpiWFBidHBOL3owK3hRZWdIT2FVb1dkUHJSUms1NTJ2U25wclV5ZGhwMHprMzFjQWtKS0ltQVFZQTdiaTJ2L3QvOEVBU3BDbW5lZU14OGJDN1dPeis5cmZRMHlmeEJXV3h6SUlMenRWSzhKd3N3cW45dUNKQ1VzNFc0YUg5VHJIQ2kzRG1QcWhZaExlVG5mamczZzVJd2hSbEpGL0VvbUp4a2xkU0VSSGhrc1o2V2lxQnkwaFdTVUtrSENlOEtIT2lpTjJKTjVpeVJYeUZSWnpUaXpqSmVaWEdNaEcwVkRJdWlZajBxdmh5SnFOR1VxMVNYTkdFTEM1bk1qZ0hGRFpIUUxBQVBVa0VmSUs3Tytpdmp2Q0dNT1dFS0t6SVFsU01VYmF4UTBwUUloZlRpZjNLYVVIVndpMDJWcTBxa1M4eXBVbzVqK01OVWVQTG1SeFQ3aS9wcnBkVjRRWVN2RnJUbkxpdmdrcEoyV1poUHRhWTVzRTVQSUdJMUdkSnFZZ0p1NktDczRJd2hleHB4dHVtalJOdWx5ZG5INDdmdmwyOW1aMnR6dDRzMzY5ZXZmdDQ4dmJkOGF0NWRJL2d5UUtVcUlqbkYzZmE0UDN4aC85YmhQcnZQSzZraUhPZTRGeEh4enptcGRML0JFOGc0VVdCV1FyUkZTaGFFRjRwT0lwVGNoV3pLczhia2RabHFGN3hmREpCemgvNFpuOEV0d0ZKTWc2b2M2VnpDQTlRNElJSjUwUW9zN0xlQmlqOEh3Ukh1NGZXUmRkZ3RDYWNTWjc3cDdGTHB3Z09QYnVPampxcjcrNk1EMnBsMnZHZUxoTVBlb3lrbmpHQWZqcGV2bjM5YWc1YWVIaDdPSCtHd2tOMEg1QXZWTUcwbGtWWTJoVlZ5VVg0TWtpd0pCQzI4b0d5d0lYY0NJYVVFSmFTRkFnVytjMTNjRTFWQmxhWUo2U1NDRjY4Q0t5bEkvM3Z3UWdFVVpWZytvTkluTFJaVVcrSUdJR0pkVmRqdVBZKzFOYkQ2eitXSDZ6NS9KcVpzNXhEOUEvb3c5cDlTY2F2R1VTUkhUSytycDJ2YlFHVVlNYTRnaVREYkVOQVpRVDROU01DK0JyQ0tTZ080U0dxaGM0YW9RVlByZERadnhSYThKUjRNbWR0OEpSbGZRM25OcGxxMDUxM0prRnhtVklCVWFuelphb3hMRWF3dXdzSlZuYjEwWkV4WVhjWFJHRkhCcTJ4bW96NmFhTSt5VWh5dVJMNkJnV3hacXk1Y0x0cHJ1OGVZcUtTV0dDV1pFUm9aTk9odWFhYjhRMHVjaSs3VVh6d1ppWi90RGtuNDRNWGtQTGdDV3dFS1NINlRDWDh1Rno5dWp3N1c1Nzh2UHBsZWZMTDhlcjM0OU80RnFDVmFjT0QwQWNiZnhZeUxBRXpJRjlLUWFRR2UrQWFOQ21UQ3JPRWdJWjhVQmxXb0RJcW9jQkpSaG1CbEJQSjloUmsrSXJNSWR3UHJFV1ljdGdiTk9uOE9QcC9IUDB6aVo2dlBoM3M5UXlFak9BVUlnYlRZSVNDbExNbU14M2F5R0VuZWlnWVRwSHp6cmtIbjFhK2pTK3VxMU5GT25JWDRUUU9iNXVsVDU4ZXhQY2U0TGdFZFNubjlxQ0FydUc4aDlFeXc0S2tZNWtoK1BSQ0J5Y0x4c1B6UVdQSW1nYWlnR2pkQWZNdkpSZEtvbURmSnVVY2ZqczduYmF5eklINjJGSXhTUlFzZnpvTHFnTExTNWo4OEVOZ0JjSDdqNi9xZjZNU2pvWTBHUlR3TVNJWTlSV2NkK1loSXA5ckNQRXlvdU1rQjE5YmNTdm9PN0EyeDBPbVNkZUZqY0ZKQ2loOC8vR1ZTY2traGJnVE1TbS9aam5ITnUzbzJxOVhTU1Z5cjFpNWV6S2prVHhidjRVb1NqaGpKRkZSWGJpbTMwTVVGZmlMR1lEcDRhU0IwNFlIb0lEa2tnUXVqRXpobXo5cjloOU83dUY2UXhSRW55RlNNSVhvSFVSRFF0YTBxVVpFSlptUHU5N2FQb3gxanR5NVg1UEJlVzVDY25kWEI2eUVMZE5HcEY5b0hiZzFjalhZdWcxZzdZQzE0QVU4T0lVcHo4NDRYVmg4UUt4UEpDMjRQMUNxTWlJSVVBbU05NVZoWldwdVQvaTVSb3l1SjJWVkRIcEkwNjl3WDJiNDhQdi9rbFZoTEJoWnNsVFA3K3pBd2IybWpkc2s5bXp0MnhoT0RaYnFHWE5jcmFZbi9UdlFYbjBvZnRocFRuNUxKa3hjNkx0c2Zkb2V3SWliUjBNWGZLOERJUEJKNGUrdlQ4K1c3MDRXb2MveTRRRnRQUHR3ZlBwaFljaGkyQVkzeU96ZnF2VUplYmM0T3AwdUpyN0tXWDNLMnIzWk5hODBqTytiajh1WmhDaHlza2M5Zk5JM294ZGNVSWJGalE2MHVoNXlBUzdpUmNXUXBXbzEzbXJ4Z0RSYk85QnNGV3BuZFYySERtcjY5YWpDOXZyZHhqa0NSQlVJWXFBTlBKMm9ZWERPYjVjeld3Ujd2dnJmNWNucTFmSjAvaXdjR0kzdkwyY1NHZUpjaThtd1hNa2JxVWhoRWRLRFJ6dWNLQjhqNjIxU1lVZkg2UnI2Z2h5UXR2dk5hb2dpeHFPTG5Kc3c5UnN3aDVnUE81Mks2ZFV0SnBsSUc1cXRSN0hDQ0hZRGtVUk9kRitUTmNVRFZ5cFhWZm12RDBKbGhCTkZyd2hFMGVlS0V2VkFmaE9RamdHOS9pd2s3UDJGWHU3bmR6bmZqTkRMT1J5Z2wrZC9JZmkwOXlqck8rZ0U5NXE2YTY4dWlGMjBhTThjMjlZMlRnUkpZNXdXbEkzYmRYWmZpVlcyaUFYQjZjMC9sckQwdW1QVEFEZGs1UkZkWm1HczUzTGQ2UGIwVkpJSVAvM012TW9oaXRxVnRlcDJCQUd1VkFiWEdjY0ZoWWpEM3QrU00yUHo3ZGhTaExHV3ZHUnJidjVodUNEM2UzNUxOL0pjNzUwWWx6Uyttc2FNcDBUVzFFNExlR292ZGE0bjV2ZXRlNy9CWkZQRkk0R3Y2MG10RWZuZDcrSFJidE1IeW94ZnIzSysrVXFzL2MwcndYQnU5VE1lbFhoRGhDNXNzd2xFMVhEaUtBMHZkZ215anlaOEUzY1dqbk8rY1pUQ2t0V21VTHJuaDVhbU9uYjQ4ZWZYSDA1L1hIanBwbG1MU0pEcjFCTzhTb2hRZEUwVDNSMzNoQjJoMEFvd1NxM0t0S2tTNW5sSDkxaXQxbEpRcHRhdzE3dysvY25JRjVMb2pOK1JmekxkSUV5Z0RkZ2UzUHJaWDNNZW84VDJjS2FUL0dIU2NEVTdGY2dibGpRWFh3cFNZa0hhNnRwdDJnYkFTUkNwdUNBdE92VnZ0RmR2TUVpR1M1bnBuaFV6dUNEZ0pLVEFXWDREbkFGdStpbExsSzBjTktCY3Uxa092ZjdZQ2V2eS9xYVVTbnlSazdSMWU5TkJWWXdxM1VHWitLK2Z3MXh6T1hTdUZoS2RVQk90VFNab2NaMEhGMHZKNXgxRzJwaWpMMkhvaUVLcTFydmp3Ymx1VndpbElGNTdQQ0RVM09xMmd0Sk9QbVFLR1pkS2wreUtyYWxxV3o0RDRQSkdKaW9mcC9IelNhU2RsMUE1MWlEUnVOa3UwQjNYNCt1M1BTbmtONFpIWGhMQlNBNlNLRVhaUmpiUEJ0dmtvV0FieW10TnpZdEhWUGpKNGRlVG5HK2t1NTIyOFdnUlEwdjVScksydmZ1Q3U3dkFOa1kxWVRQd0NYZjE0d2JzL2ZYenlXL3dVYS9aNjdtcVpwa0ovb25tQkJnaHFUUUt4ckIwdE56R3R5SHFCZDRRVGZJbzZ3VU1HcUNrOVFQd3pXSWFWRXpSSEh3MjdsNFluR3VVdUVFUTVhcjlwazJXZXRhK21ja2VnQ1c4eWxOREJ5K2FSb0trMnNCR01HQ2xTRkVxaWJ5K3c0MTVxL2dhUE4yZzJ0N3BvVmI3VVBoQ1YwMXhvNGt2WmJyQmxiWURhYzRkN3U4MzRwL0JkRFFLWkU1SUNkUHZiVllQaDhEWjY3ZkxrOS8rV0oyKy8vWGhNM1BuMmRqQllNSlpMeHk4Q1JUdWV6dStuZk9Pa1BmR093aU9oaGo2Mk9pWEJWc3J1dkJWYjJoS2lHVzVRNDhnTlJudFhIT3p2M0gwcEJOZ21waTY4T3JiK2plbmJCdUlOWE5OVEF6RTUyd3k2VGF4anB5NDUvVHRvTEgxYUs2Yk1RUVQ4Rm9Sb1VPcG9LeFNSQnFQUXIzMGtwQlNOa0dIT2svcTN5QzA0empkL2Z0eHVnT0hrOUhJZjl4dWsrWWFVNDJmb0l0ZlY1L2lvT2xkUWF4SzlQVWNtTmtVOEg1bzZCK2dLdEhEWnoyZk93eDNOSTkxQnVNMC91OUpWQklpek9mUSsrUHpTV1FDUWMrM0lkMUEvdVBTRFdrcXQ0djdpbTA2ZGIwNCtjcHFYM1EzUWE0RlZZcXdOc0hhTXMrbDh1dTgvM2pmK2VuUmtzemRYVENrMWYzWTJHUnh2UXB0aVd3N3U4V290Z3F3aFBSL3F6UkZ0SjZNYU5xL0lrZE9IMkcvNXdieXNJSWRPVExnaVhicVNuTGJsdTRkK2ZCd08vSUYzR3ZLL0dmZ3ROV0dvRnBtZjN5RXRuanVnYU82N0xwK3NoYnJabjlLeGZ6bFBZb1ArbVNQTS8raG1peDZlZFA1TllGS3dGNjlzdTlGL3drQUFQLy8zYWQrVXBrZUFBQT0iCnJ1bmNtZDoKICAtICJzaCAvZXRjL2NsdXN0ZXItYXBpL2szcy9ib290c3RyYXAuc2ggYWdlbnQgdjEuMzYuNStrM3MxIC92YXIvbGliL3JhbmNoZXIvazNzIgo=
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-04T10:23:03Z"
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
            k:{"uid":"2a4e7521-f121-4ab3-8a12-b451a1a51ba1"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-04T10:23:03Z"
    name: example-workers-n958j-g6h5q
    namespace: released
    ownerReferences:
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesConfig
      name: example-workers-n958j-g6h5q
      uid: 2a4e7521-f121-4ab3-8a12-b451a1a51ba1
    resourceVersion: "632"
    uid: 842504a8-97ae-4cef-a30b-09c0a58f8404
  type: cluster.x-k8s.io/secret
kind: List
metadata:
  resourceVersion: ""
