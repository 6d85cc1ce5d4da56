apiVersion: v1
items:
- apiVersion: cluster.x-k8s.io/v1beta2
  kind: Cluster
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"cluster.x-k8s.io/v1beta2","kind":"Cluster","metadata":{"annotations":{},"name":"example","namespace":"released"},"spec":{"clusterNetwork":{"services":{"cidrBlocks":["10.96.0.0/12"]}},"controlPlaneRef":{"apiGroup":"controlplane.cluster.x-k8s.io","kind":"KThreesControlPlane","name":"example"},"infrastructureRef":{"apiGroup":"infrastructure.cluster.x-k8s.io","kind":"SandboxCluster","name":"example"}}}
    creationTimestamp: "2027-01-09T15:54:07Z"
    finalizers:
    - cluster.cluster.x-k8s.io
    generation: 2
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
      time: "2027-01-09T15:54:07Z"
    - apiVersion: cluster.x-k8s.io/v1beta2
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:finalizers:
            .: {}
            v:"cluster.cluster.x-k8s.io": {}
          f:labels:
            .: {}
            f:cluster.x-k8s.io/cluster-name: {}
        f:spec:
          f:controlPlaneEndpoint:
            .: {}
            f:host: {}
            f:port: {}
      manager: cluster-api-core
      operation: Update
      time: "2027-01-09T15:54:11Z"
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
      time: "2027-01-09T15:55:48Z"
    name: example
    namespace: released
    resourceVersion: "855"
    uid: 5e40b149-6ed9-46a8-8944-98ab5ae75fdd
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
    - lastTransitionTime: "2027-01-09T15:54:45Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: Available
    - lastTransitionTime: "2027-01-09T15:54:42Z"
      message: ""
      observedGeneration: 2
      reason: ProbeSucceeded
      status: "True"
      type: RemoteConnectionProbe
    - lastTransitionTime: "2027-01-09T15:54:10Z"
      message: ""
      observedGeneration: 2
      reason: EndpointOpen
      status: "True"
      type: InfrastructureReady
    - lastTransitionTime: "2027-01-09T15:54:35Z"
      message: ""
      observedGeneration: 2
      reason: Initialized
      status: "True"
      type: ControlPlaneInitialized
    - lastTransitionTime: "2027-01-09T15:54:34Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: ControlPlaneAvailable
    - lastTransitionTime: "2027-01-09T15:54:45Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: WorkersAvailable
    - lastTransitionTime: "2027-01-09T15:54:11Z"
      message: ""
      observedGeneration: 2
      reason: NotRollingOut
      status: "False"
      type: RollingOut
    - lastTransitionTime: "2027-01-09T15:54:10Z"
      message: ""
      observedGeneration: 2
      reason: NotRemediating
      status: "False"
      type: Remediating
    - lastTransitionTime: "2027-01-09T15:54:11Z"
      message: ""
      observedGeneration: 2
      reason: NotScalingDown
      status: "False"
      type: ScalingDown
    - lastTransitionTime: "2027-01-09T15:55:14Z"
      message: ""
      observedGeneration: 2
      reason: NotScalingUp
      status: "False"
      type: ScalingUp
    - lastTransitionTime: "2027-01-09T15:55:48Z"
      message: ""
      observedGeneration: 2
      reason: Ready
      status: "True"
      type: ControlPlaneMachinesReady
    - lastTransitionTime: "2027-01-09T15:54:43Z"
      message: ""
      observedGeneration: 2
      reason: Ready
      status: "True"
      type: WorkerMachinesReady
    - lastTransitionTime: "2027-01-09T15:54:10Z"
      message: ""
      observedGeneration: 2
      reason: UpToDate
      status: "True"
      type: ControlPlaneMachinesUpToDate
    - lastTransitionTime: "2027-01-09T15:54:10Z"
      message: ""
      observedGeneration: 2
      reason: UpToDate
      status: "True"
      type: WorkerMachinesUpToDate
    - lastTransitionTime: "2027-01-09T15:54:08Z"
      message: ""
      observedGeneration: 2
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-09T15:54:10Z"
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
        - lastTransitionTime: "2027-01-09T15:54:35Z"
          status: "True"
          type: Ready
        - lastTransitionTime: "2027-01-09T15:54:35Z"
          status: "True"
          type: ControlPlaneInitialized
        - lastTransitionTime: "2027-01-09T15:54:35Z"
          status: "True"
          type: ControlPlaneReady
        - lastTransitionTime: "2027-01-09T15:54:10Z"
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
    creationTimestamp: "2027-01-09T15:54:08Z"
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
      time: "2027-01-09T15:54:08Z"
    - apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            .: {}
            f:cluster.x-k8s.io/cluster-name: {}
          f:ownerReferences:
            .: {}
            k:{"uid":"5e40b149-6ed9-46a8-8944-98ab5ae75fdd"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2027-01-09T15:54:10Z"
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
      time: "2027-01-09T15:54:10Z"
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
      time: "2027-01-09T15:54:10Z"
    name: example
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      name: example
      uid: 5e40b149-6ed9-46a8-8944-98ab5ae75fdd
    resourceVersion: "471"
    uid: be14fc9e-0202-4369-8bba-7a1d49beb87d
  spec:
    controlPlaneEndpoint:
      host: 10.213.250.33
      port: 6443
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T15:54:10Z"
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
    creationTimestamp: "2027-01-09T15:54:08Z"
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
      time: "2027-01-09T15:54:08Z"
    - apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:ownerReferences:
            .: {}
            k:{"uid":"5e40b149-6ed9-46a8-8944-98ab5ae75fdd"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2027-01-09T15:54:11Z"
    name: example
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      name: example
      uid: 5e40b149-6ed9-46a8-8944-98ab5ae75fdd
    resourceVersion: "479"
    uid: 2ba6cf95-fa63-401a-870a-a8cb156c79ad
  spec:
    template: {}
- apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
  kind: KThreesConfigTemplate
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"bootstrap.cluster.x-k8s.io/v1beta4","kind":"KThreesConfigTemplate","metadata":{"annotations":{},"name":"example-workers","namespace":"released"},"spec":{"template":{"spec":{"agentConfig":{"providerID":"{{ ds.meta_data.provider_id }}"}}}}}
    creationTimestamp: "2027-01-09T15:54:09Z"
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
      time: "2027-01-09T15:54:09Z"
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:ownerReferences:
            .: {}
            k:{"uid":"5e40b149-6ed9-46a8-8944-98ab5ae75fdd"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2027-01-09T15:54:11Z"
    name: example-workers
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      name: example
      uid: 5e40b149-6ed9-46a8-8944-98ab5ae75fdd
    resourceVersion: "481"
    uid: d7f0d6b8-6cdb-45db-b0aa-50e623d0eb48
  spec:
    template:
      spec:
        agentConfig:
          providerID: '{{ ds.meta_data.provider_id }}'
- apiVersion: controlplane.cluster.x-k8s.io/v1beta4
  kind: KThreesControlPlane
  metadata:
    annotations:
      controlplane.cluster.x-k8s.io/k3s-initialized: '{"time":"2027-01-09T15:54:13Z","firstTime":"2027-01-09T15:54:07Z","machine":"example-wjrzx","served":true,"clusterUID":"a6d83759-867a-4447-bd35-aee75eda3f08","network":{"serviceCidr":["10.96.0.0/12"]},"certificates":{"ca":"3d596352f405f731a30fd89eeb1dabb5d8cc59fb7c93dc35e22825fcd579d22c","ca-hash":"0934f16594acd446d86db173381cab03910195d36dcb31e7e7f40b24a677f07e","cca":"3caf874ea201dd54971b9f906ef6ddfceffee0383c6416c75a4705ea3fc9fe4b","etcd":"d382c00039fe26a3b0196201fcefd6aeb77dd9ae68d11585e3c83650ce22366a","etcd-peer":"95385f5a91eafc3718f87a4c0ce762cd431e6524fd8a9bb55a168b8b5d15c140","proxy":"98b80c0b9448b8118cc2d5744ea869eafdd373d6404c44da61cb767110ec75df","root":"6f0ae0bfc745434087ff4fee327349df83730548f27ae3a491875b088bfa41e8","sa":"00c88bcb07c8c9845e6410bdbc5c5cc6a8b61038574c69fbf3c64d0fcd425bcd"}}'
      controlplane.cluster.x-k8s.io/k3s-records-revision: "1799510074"
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"controlplane.cluster.x-k8s.io/v1beta4","kind":"KThreesControlPlane","metadata":{"annotations":{},"name":"example","namespace":"released"},"spec":{"kthreesConfigSpec":{"agentConfig":{"providerID":"{{ ds.meta_data.provider_id }}"},"serverConfig":{"disableCloudController":true}},"machineTemplate":{"spec":{"infrastructureRef":{"apiGroup":"infrastructure.cluster.x-k8s.io","kind":"SandboxMachineTemplate","name":"example"}}},"replicas":3,"version":"v1.36.5+k3s1"}}
    creationTimestamp: "2027-01-09T15:54:08Z"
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
      time: "2027-01-09T15:54:08Z"
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            .: {}
            f:cluster.x-k8s.io/cluster-name: {}
          f:ownerReferences:
            .: {}
            k:{"uid":"5e40b149-6ed9-46a8-8944-98ab5ae75fdd"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2027-01-09T15:54:10Z"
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
      time: "2027-01-09T15:54:34Z"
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
      time: "2027-01-09T15:55:48Z"
    name: example
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      name: example
      uid: 5e40b149-6ed9-46a8-8944-98ab5ae75fdd
    resourceVersion: "853"
    uid: 550a0886-31c3-4665-a140-5eacbf7f24d9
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
    - lastTransitionTime: "2027-01-09T15:54:34Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Available
    - lastTransitionTime: "2027-01-09T15:54:13Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: CertificatesAvailable
    - lastTransitionTime: "2027-01-09T15:54:34Z"
      message: ""
      observedGeneration: 1
      reason: Initialized
      status: "True"
      type: Initialized
    - lastTransitionTime: "2027-01-09T15:54:34Z"
      message: ""
      observedGeneration: 1
      reason: Healthy
      status: "True"
      type: EtcdClusterHealthy
    - lastTransitionTime: "2027-01-09T15:54:13Z"
      message: ""
      observedGeneration: 1
      reason: NotRollingOut
      status: "False"
      type: RollingOut
    - lastTransitionTime: "2027-01-09T15:54:13Z"
      message: ""
      observedGeneration: 1
      reason: NotRemediating
      status: "False"
      type: Remediating
    - lastTransitionTime: "2027-01-09T15:54:13Z"
      message: ""
      observedGeneration: 1
      reason: NotScalingDown
      status: "False"
      type: ScalingDown
    - lastTransitionTime: "2027-01-09T15:55:14Z"
      message: ""
      observedGeneration: 1
      reason: NotScalingUp
      status: "False"
      type: ScalingUp
    - lastTransitionTime: "2027-01-09T15:55:48Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: MachinesReady
    - lastTransitionTime: "2027-01-09T15:54:13Z"
      message: ""
      observedGeneration: 1
      reason: UpToDate
      status: "True"
      type: MachinesUpToDate
    - lastTransitionTime: "2027-01-09T15:54:13Z"
      message: ""
      observedGeneration: 1
      reason: Isolated
      status: "True"
      type: CertificatesIsolated
    - lastTransitionTime: "2027-01-09T15:54:34Z"
      message: Waiting for the first snapshot of the schedule "0 */12 * * *"
      observedGeneration: 1
      reason: SnapshotPending
      status: "True"
      type: SnapshotsUpToDate
    - lastTransitionTime: "2027-01-09T15:54:13Z"
      message: ""
      observedGeneration: 1
      reason: Valid
      status: "True"
      type: SpecValid
    - lastTransitionTime: "2027-01-09T15:54:13Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: TokenAvailable
    - lastTransitionTime: "2027-01-09T15:54:11Z"
      message: ""
      observedGeneration: 1
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-09T15:54:13Z"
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
      createdAt: "2027-01-09T15:54:07Z"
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
    creationTimestamp: "2027-01-09T15:54:09Z"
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
      time: "2027-01-09T15:54:09Z"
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
            k:{"uid":"5e40b149-6ed9-46a8-8944-98ab5ae75fdd"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2027-01-09T15:54:11Z"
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
      time: "2027-01-09T15:54:44Z"
    name: example-workers
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      name: example
      uid: 5e40b149-6ed9-46a8-8944-98ab5ae75fdd
    resourceVersion: "682"
    uid: a964b474-8dbd-41c6-b970-10ff3767f6f8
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
    - lastTransitionTime: "2027-01-09T15:54:44Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: Available
    - lastTransitionTime: "2027-01-09T15:54:11Z"
      message: ""
      observedGeneration: 1
      reason: NotRollingOut
      status: "False"
      type: RollingOut
    - lastTransitionTime: "2027-01-09T15:54:11Z"
      message: ""
      observedGeneration: 1
      reason: NotRemediating
      status: "False"
      type: Remediating
    - lastTransitionTime: "2027-01-09T15:54:11Z"
      message: ""
      observedGeneration: 1
      reason: NotScalingDown
      status: "False"
      type: ScalingDown
    - lastTransitionTime: "2027-01-09T15:54:17Z"
      message: ""
      observedGeneration: 1
      reason: NotScalingUp
      status: "False"
      type: ScalingUp
    - lastTransitionTime: "2027-01-09T15:54:43Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: MachinesReady
    - lastTransitionTime: "2027-01-09T15:54:11Z"
      message: ""
      observedGeneration: 1
      reason: UpToDate
      status: "True"
      type: MachinesUpToDate
    - lastTransitionTime: "2027-01-09T15:54:10Z"
      message: ""
      observedGeneration: 1
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-09T15:54:11Z"
      message: ""
      observedGeneration: 1
      reason: NotDeleting
      status: "False"
      type: Deleting
    deprecated:
      v1beta1:
        availableReplicas: 1
        conditions:
        - lastTransitionTime: "2027-01-09T15:54:43Z"
          status: "True"
          type: Ready
        - lastTransitionTime: "2027-01-09T15:54:43Z"
          status: "True"
          type: Available
        - lastTransitionTime: "2027-01-09T15:54:43Z"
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
    creationTimestamp: "2027-01-09T15:54:11Z"
    finalizers:
    - cluster.x-k8s.io/machineset
    generation: 1
    labels:
      cluster.x-k8s.io/cluster-name: example
      cluster.x-k8s.io/deployment-name: example-workers
      machine-template-hash: 3555779609-qtf2g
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
            k:{"uid":"a964b474-8dbd-41c6-b970-10ff3767f6f8"}: {}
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
      time: "2027-01-09T15:54:11Z"
    - apiVersion: cluster.x-k8s.io/v1beta2
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:finalizers:
            .: {}
            v:"cluster.x-k8s.io/machineset": {}
      manager: cluster-api-core
      operation: Update
      time: "2027-01-09T15:54:11Z"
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
      time: "2027-01-09T15:54:43Z"
    name: example-workers-qtf2g
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      blockOwnerDeletion: true
      controller: true
      kind: MachineDeployment
      name: example-workers
      uid: a964b474-8dbd-41c6-b970-10ff3767f6f8
    resourceVersion: "668"
    uid: cdd023fa-d1f4-45e8-829d-56a66e3ea02e
  spec:
    clusterName: example
    replicas: 1
    selector:
      matchLabels:
        cluster.x-k8s.io/cluster-name: example
        cluster.x-k8s.io/deployment-name: example-workers
        machine-template-hash: 3555779609-qtf2g
    template:
      metadata:
        labels:
          cluster.x-k8s.io/cluster-name: example
          cluster.x-k8s.io/deployment-name: example-workers
          machine-template-hash: 3555779609-qtf2g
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
    - lastTransitionTime: "2027-01-09T15:54:13Z"
      message: ""
      observedGeneration: 1
      reason: NotRemediating
      status: "False"
      type: Remediating
    - lastTransitionTime: "2027-01-09T15:54:13Z"
      message: ""
      observedGeneration: 1
      reason: NotScalingDown
      status: "False"
      type: ScalingDown
    - lastTransitionTime: "2027-01-09T15:54:16Z"
      message: ""
      observedGeneration: 1
      reason: NotScalingUp
      status: "False"
      type: ScalingUp
    - lastTransitionTime: "2027-01-09T15:54:43Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: MachinesReady
    - lastTransitionTime: "2027-01-09T15:54:13Z"
      message: ""
      observedGeneration: 1
      reason: UpToDate
      status: "True"
      type: MachinesUpToDate
    - lastTransitionTime: "2027-01-09T15:54:12Z"
      message: ""
      observedGeneration: 1
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-09T15:54:13Z"
      message: ""
      observedGeneration: 1
      reason: NotDeleting
      status: "False"
      type: Deleting
    deprecated:
      v1beta1:
        availableReplicas: 1
        conditions:
        - lastTransitionTime: "2027-01-09T15:54:43Z"
          status: "True"
          type: Ready
        - lastTransitionTime: "2027-01-09T15:54:16Z"
          status: "True"
          type: MachinesCreated
        - lastTransitionTime: "2027-01-09T15:54:36Z"
          status: "True"
          type: MachinesReady
        - lastTransitionTime: "2027-01-09T15:54:43Z"
          status: "True"
          type: Resized
        fullyLabeledReplicas: 1
        readyReplicas: 1
    observedGeneration: 1
    readyReplicas: 1
    replicas: 1
    selector: cluster.x-k8s.io/cluster-name=example,cluster.x-k8s.io/deployment-name=example-workers,machine-template-hash=3555779609-qtf2g
    upToDateReplicas: 1
    versions:
    - replicas: 1
      version: v1.36.5+k3s1
- apiVersion: cluster.x-k8s.io/v1beta2
  kind: Machine
  metadata:
    annotations:
      controlplane.cluster.x-k8s.io/k3s-etcd-member: example-5mr4h-50373696
      pre-terminate.delete.hook.machine.cluster.x-k8s.io/k3s-etcd: ""
    creationTimestamp: "2027-01-09T15:54:43Z"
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
            k:{"uid":"550a0886-31c3-4665-a140-5eacbf7f24d9"}: {}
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
      time: "2027-01-09T15:55:01Z"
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
      time: "2027-01-09T15:54:47Z"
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
      time: "2027-01-09T15:55:13Z"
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
      time: "2027-01-09T15:55:14Z"
    name: example-5mr4h
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 550a0886-31c3-4665-a140-5eacbf7f24d9
    resourceVersion: "772"
    uid: cedd8cb9-2d53-4949-91b6-034ed3ef2242
  spec:
    bootstrap:
      configRef:
        apiGroup: bootstrap.cluster.x-k8s.io
        kind: KThreesConfig
        name: example-5mr4h
      dataSecretName: example-5mr4h
    clusterName: example
    deletion:
      nodeDeletionTimeoutSeconds: 10
    infrastructureRef:
      apiGroup: infrastructure.cluster.x-k8s.io
      kind: SandboxMachine
      name: example-5mr4h
    providerID: sandbox:///released/example-5mr4h
    readinessGates:
    - conditionType: EtcdMemberHealthy
    version: v1.36.5+k3s1
  status:
    addresses:
    - address: 10.213.0.4
      type: InternalIP
    - address: example-5mr4h
      type: Hostname
    certificatesExpiryDate: "2028-01-09T15:54:46Z"
    conditions:
    - lastTransitionTime: "2027-01-09T15:55:14Z"
      message: ""
      observedGeneration: 3
      reason: Available
      status: "True"
      type: Available
    - lastTransitionTime: "2027-01-09T15:55:14Z"
      message: ""
      observedGeneration: 3
      reason: Ready
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T15:54:44Z"
      message: ""
      observedGeneration: 3
      reason: UpToDate
      status: "True"
      type: UpToDate
    - lastTransitionTime: "2027-01-09T15:54:46Z"
      message: ""
      observedGeneration: 3
      reason: InfoReported
      status: "True"
      type: BootstrapConfigReady
    - lastTransitionTime: "2027-01-09T15:54:46Z"
      message: ""
      observedGeneration: 3
      reason: MachineOn
      status: "True"
      type: InfrastructureReady
    - lastTransitionTime: "2027-01-09T15:55:11Z"
      message: ""
      observedGeneration: 3
      reason: NodeHealthy
      status: "True"
      type: NodeHealthy
    - lastTransitionTime: "2027-01-09T15:55:11Z"
      message: ""
      observedGeneration: 3
      reason: NodeReady
      status: "True"
      type: NodeReady
    - lastTransitionTime: "2027-01-09T15:55:13Z"
      message: ""
      observedGeneration: 3
      reason: Healthy
      status: "True"
      type: EtcdMemberHealthy
    - lastTransitionTime: "2027-01-09T15:54:45Z"
      message: ""
      observedGeneration: 3
      reason: NotUpdating
      status: "False"
      type: Updating
    - lastTransitionTime: "2027-01-09T15:54:44Z"
      message: ""
      observedGeneration: 3
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-09T15:54:45Z"
      message: ""
      observedGeneration: 3
      reason: NotDeleting
      status: "False"
      type: Deleting
    deprecated:
      v1beta1:
        conditions:
        - lastTransitionTime: "2027-01-09T15:54:46Z"
          status: "True"
          type: Ready
        - lastTransitionTime: "2027-01-09T15:54:47Z"
          status: "True"
          type: BootstrapReady
        - lastTransitionTime: "2027-01-09T15:54:47Z"
          reason: MachineOn
          status: "True"
          type: InfrastructureReady
        - lastTransitionTime: "2027-01-09T15:55:12Z"
          status: "True"
          type: NodeHealthy
    initialization:
      bootstrapDataSecretCreated: true
      infrastructureProvisioned: true
    lastUpdated: "2027-01-09T15:55:11Z"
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
    nodeRef:
      name: example-5mr4h
    observedGeneration: 3
    phase: Running
- apiVersion: cluster.x-k8s.io/v1beta2
  kind: Machine
  metadata:
    annotations:
      controlplane.cluster.x-k8s.io/k3s-etcd-member: example-hqfbr-f5b9b950
      pre-terminate.delete.hook.machine.cluster.x-k8s.io/k3s-etcd: ""
    creationTimestamp: "2027-01-09T15:55:13Z"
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
            k:{"uid":"550a0886-31c3-4665-a140-5eacbf7f24d9"}: {}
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
      time: "2027-01-09T15:55:33Z"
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
      time: "2027-01-09T15:55:17Z"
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
      time: "2027-01-09T15:55:47Z"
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
      time: "2027-01-09T15:55:48Z"
    name: example-hqfbr
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 550a0886-31c3-4665-a140-5eacbf7f24d9
    resourceVersion: "852"
    uid: e1650c7c-928b-4dd4-b018-0af9b1e3564a
  spec:
    bootstrap:
      configRef:
        apiGroup: bootstrap.cluster.x-k8s.io
        kind: KThreesConfig
        name: example-hqfbr
      dataSecretName: example-hqfbr
    clusterName: example
    deletion:
      nodeDeletionTimeoutSeconds: 10
    infrastructureRef:
      apiGroup: infrastructure.cluster.x-k8s.io
      kind: SandboxMachine
      name: example-hqfbr
    providerID: sandbox:///released/example-hqfbr
    readinessGates:
    - conditionType: EtcdMemberHealthy
    version: v1.36.5+k3s1
  status:
    addresses:
    - address: 10.213.0.5
      type: InternalIP
    - address: example-hqfbr
      type: Hostname
    certificatesExpiryDate: "2028-01-09T15:55:16Z"
    conditions:
    - lastTransitionTime: "2027-01-09T15:55:48Z"
      message: ""
      observedGeneration: 3
      reason: Available
      status: "True"
      type: Available
    - lastTransitionTime: "2027-01-09T15:55:48Z"
      message: ""
      observedGeneration: 3
      reason: Ready
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T15:55:14Z"
      message: ""
      observedGeneration: 3
      reason: UpToDate
      status: "True"
      type: UpToDate
    - lastTransitionTime: "2027-01-09T15:55:16Z"
      message: ""
      observedGeneration: 3
      reason: InfoReported
      status: "True"
      type: BootstrapConfigReady
    - lastTransitionTime: "2027-01-09T15:55:17Z"
      message: ""
      observedGeneration: 3
      reason: MachineOn
      status: "True"
      type: InfrastructureReady
    - lastTransitionTime: "2027-01-09T15:55:45Z"
      message: ""
      observedGeneration: 3
      reason: NodeHealthy
      status: "True"
      type: NodeHealthy
    - lastTransitionTime: "2027-01-09T15:55:45Z"
      message: ""
      observedGeneration: 3
      reason: NodeReady
      status: "True"
      type: NodeReady
    - lastTransitionTime: "2027-01-09T15:55:47Z"
      message: ""
      observedGeneration: 3
      reason: Healthy
      status: "True"
      type: EtcdMemberHealthy
    - lastTransitionTime: "2027-01-09T15:55:15Z"
      message: ""
      observedGeneration: 3
      reason: NotUpdating
      status: "False"
      type: Updating
    - lastTransitionTime: "2027-01-09T15:55:14Z"
      message: ""
      observedGeneration: 3
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-09T15:55:15Z"
      message: ""
      observedGeneration: 3
      reason: NotDeleting
      status: "False"
      type: Deleting
    deprecated:
      v1beta1:
        conditions:
        - lastTransitionTime: "2027-01-09T15:55:16Z"
          status: "True"
          type: Ready
        - lastTransitionTime: "2027-01-09T15:55:17Z"
          status: "True"
          type: BootstrapReady
        - lastTransitionTime: "2027-01-09T15:55:17Z"
          reason: MachineOn
          status: "True"
          type: InfrastructureReady
        - lastTransitionTime: "2027-01-09T15:55:46Z"
          status: "True"
          type: NodeHealthy
    initialization:
      bootstrapDataSecretCreated: true
      infrastructureProvisioned: true
    lastUpdated: "2027-01-09T15:55:45Z"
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
    nodeRef:
      name: example-hqfbr
    observedGeneration: 3
    phase: Running
- apiVersion: cluster.x-k8s.io/v1beta2
  kind: Machine
  metadata:
    annotations:
      controlplane.cluster.x-k8s.io/k3s-etcd-member: example-wjrzx-dcfd6682
      pre-terminate.delete.hook.machine.cluster.x-k8s.io/k3s-etcd: ""
    creationTimestamp: "2027-01-09T15:54:13Z"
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
            k:{"uid":"550a0886-31c3-4665-a140-5eacbf7f24d9"}: {}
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
      time: "2027-01-09T15:54:34Z"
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
      time: "2027-01-09T15:54:19Z"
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
      time: "2027-01-09T15:54:35Z"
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
      time: "2027-01-09T15:54:42Z"
    name: example-wjrzx
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 550a0886-31c3-4665-a140-5eacbf7f24d9
    resourceVersion: "659"
    uid: 86b46d8d-25e6-4f66-82b9-26f42e88fc21
  spec:
    bootstrap:
      configRef:
        apiGroup: bootstrap.cluster.x-k8s.io
        kind: KThreesConfig
        name: example-wjrzx
      dataSecretName: example-wjrzx
    clusterName: example
    deletion:
      nodeDeletionTimeoutSeconds: 10
    infrastructureRef:
      apiGroup: infrastructure.cluster.x-k8s.io
      kind: SandboxMachine
      name: example-wjrzx
    providerID: sandbox:///released/example-wjrzx
    readinessGates:
    - conditionType: EtcdMemberHealthy
    version: v1.36.5+k3s1
  status:
    addresses:
    - address: 10.213.0.2
      type: InternalIP
    - address: example-wjrzx
      type: Hostname
    certificatesExpiryDate: "2028-01-09T15:54:17Z"
    conditions:
    - lastTransitionTime: "2027-01-09T15:54:42Z"
      message: ""
      observedGeneration: 3
      reason: Available
      status: "True"
      type: Available
    - lastTransitionTime: "2027-01-09T15:54:42Z"
      message: ""
      observedGeneration: 3
      reason: Ready
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T15:54:14Z"
      message: ""
      observedGeneration: 3
      reason: UpToDate
      status: "True"
      type: UpToDate
    - lastTransitionTime: "2027-01-09T15:54:17Z"
      message: ""
      observedGeneration: 3
      reason: InfoReported
      status: "True"
      type: BootstrapConfigReady
    - lastTransitionTime: "2027-01-09T15:54:19Z"
      message: ""
      observedGeneration: 3
      reason: MachineOn
      status: "True"
      type: InfrastructureReady
    - lastTransitionTime: "2027-01-09T15:54:42Z"
      message: ""
      observedGeneration: 3
      reason: NodeHealthy
      status: "True"
      type: NodeHealthy
    - lastTransitionTime: "2027-01-09T15:54:32Z"
      message: ""
      observedGeneration: 3
      reason: NodeReady
      status: "True"
      type: NodeReady
    - lastTransitionTime: "2027-01-09T15:54:35Z"
      message: ""
      observedGeneration: 3
      reason: Healthy
      status: "True"
      type: EtcdMemberHealthy
    - lastTransitionTime: "2027-01-09T15:54:15Z"
      message: ""
      observedGeneration: 3
      reason: NotUpdating
      status: "False"
      type: Updating
    - lastTransitionTime: "2027-01-09T15:54:14Z"
      message: ""
      observedGeneration: 3
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-09T15:54:15Z"
      message: ""
      observedGeneration: 3
      reason: NotDeleting
      status: "False"
      type: Deleting
    deprecated:
      v1beta1:
        conditions:
        - lastTransitionTime: "2027-01-09T15:54:18Z"
          status: "True"
          type: Ready
        - lastTransitionTime: "2027-01-09T15:54:19Z"
          status: "True"
          type: BootstrapReady
        - lastTransitionTime: "2027-01-09T15:54:19Z"
          reason: MachineOn
          status: "True"
          type: InfrastructureReady
        - lastTransitionTime: "2027-01-09T15:54:42Z"
          status: "True"
          type: NodeHealthy
    initialization:
      bootstrapDataSecretCreated: true
      infrastructureProvisioned: true
    lastUpdated: "2027-01-09T15:54:42Z"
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
    nodeRef:
      name: example-wjrzx
    observedGeneration: 3
    phase: Running
- apiVersion: cluster.x-k8s.io/v1beta2
  kind: Machine
  metadata:
    creationTimestamp: "2027-01-09T15:54:14Z"
    finalizers:
    - machine.cluster.x-k8s.io
    generation: 3
    labels:
      cluster.x-k8s.io/cluster-name: example
      cluster.x-k8s.io/deployment-name: example-workers
      cluster.x-k8s.io/set-name: example-workers-qtf2g
      machine-template-hash: 3555779609-qtf2g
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
            k:{"uid":"cdd023fa-d1f4-45e8-829d-56a66e3ea02e"}: {}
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
      time: "2027-01-09T15:54:14Z"
    - apiVersion: cluster.x-k8s.io/v1beta2
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:bootstrap:
            f:dataSecretName: {}
          f:providerID: {}
      manager: cluster-api-core
      operation: Update
      time: "2027-01-09T15:54:37Z"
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
      time: "2027-01-09T15:54:42Z"
    name: example-workers-qtf2g-lxpvr
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      blockOwnerDeletion: true
      controller: true
      kind: MachineSet
      name: example-workers-qtf2g
      uid: cdd023fa-d1f4-45e8-829d-56a66e3ea02e
    resourceVersion: "663"
    uid: 94b555fc-e8be-4590-a939-96798c4d7311
  spec:
    bootstrap:
      configRef:
        apiGroup: bootstrap.cluster.x-k8s.io
        kind: KThreesConfig
        name: example-workers-qtf2g-lxpvr
      dataSecretName: example-workers-qtf2g-lxpvr
    clusterName: example
    deletion:
      nodeDeletionTimeoutSeconds: 10
    infrastructureRef:
      apiGroup: infrastructure.cluster.x-k8s.io
      kind: SandboxMachine
      name: example-workers-qtf2g-lxpvr
    providerID: sandbox:///released/example-workers-qtf2g-lxpvr
    version: v1.36.5+k3s1
  status:
    addresses:
    - address: 10.213.0.3
      type: InternalIP
    - address: example-workers-qtf2g-lxpvr
      type: Hostname
    conditions:
    - lastTransitionTime: "2027-01-09T15:54:42Z"
      message: ""
      observedGeneration: 3
      reason: Available
      status: "True"
      type: Available
    - lastTransitionTime: "2027-01-09T15:54:42Z"
      message: ""
      observedGeneration: 3
      reason: Ready
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T15:54:16Z"
      message: ""
      observedGeneration: 3
      reason: UpToDate
      status: "True"
      type: UpToDate
    - lastTransitionTime: "2027-01-09T15:54:35Z"
      message: ""
      observedGeneration: 3
      reason: InfoReported
      status: "True"
      type: BootstrapConfigReady
    - lastTransitionTime: "2027-01-09T15:54:37Z"
      message: ""
      observedGeneration: 3
      reason: MachineOn
      status: "True"
      type: InfrastructureReady
    - lastTransitionTime: "2027-01-09T15:54:42Z"
      message: ""
      observedGeneration: 3
      reason: NodeHealthy
      status: "True"
      type: NodeHealthy
    - lastTransitionTime: "2027-01-09T15:54:41Z"
      message: ""
      observedGeneration: 3
      reason: NodeReady
      status: "True"
      type: NodeReady
    - lastTransitionTime: "2027-01-09T15:54:16Z"
      message: ""
      observedGeneration: 3
      reason: NotUpdating
      status: "False"
      type: Updating
    - lastTransitionTime: "2027-01-09T15:54:14Z"
      message: ""
      observedGeneration: 3
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-09T15:54:16Z"
      message: ""
      observedGeneration: 3
      reason: NotDeleting
      status: "False"
      type: Deleting
    deprecated:
      v1beta1:
        conditions:
        - lastTransitionTime: "2027-01-09T15:54:36Z"
          status: "True"
          type: Ready
        - lastTransitionTime: "2027-01-09T15:54:37Z"
          status: "True"
          type: BootstrapReady
        - lastTransitionTime: "2027-01-09T15:54:37Z"
          reason: MachineOn
          status: "True"
          type: InfrastructureReady
        - lastTransitionTime: "2027-01-09T15:54:42Z"
          status: "True"
          type: NodeHealthy
    initialization:
      bootstrapDataSecretCreated: true
      infrastructureProvisioned: true
    lastUpdated: "2027-01-09T15:54:42Z"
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
    nodeRef:
      name: example-workers-qtf2g-lxpvr
    observedGeneration: 3
    phase: Running
- apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
  kind: SandboxMachine
  metadata:
    annotations:
      cluster.x-k8s.io/cloned-from-groupkind: SandboxMachineTemplate.infrastructure.cluster.x-k8s.io
      cluster.x-k8s.io/cloned-from-name: example
    creationTimestamp: "2027-01-09T15:54:43Z"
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
      time: "2027-01-09T15:54:43Z"
    - apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:ownerReferences:
            k:{"uid":"cedd8cb9-2d53-4949-91b6-034ed3ef2242"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2027-01-09T15:54:45Z"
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
      time: "2027-01-09T15:54:47Z"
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
      time: "2027-01-09T15:55:12Z"
    name: example-5mr4h
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      blockOwnerDeletion: true
      controller: true
      kind: Machine
      name: example-5mr4h
      uid: cedd8cb9-2d53-4949-91b6-034ed3ef2242
    resourceVersion: "758"
    uid: a68f5188-573a-47cd-9159-7aa7f8c893e0
  spec:
    providerID: sandbox:///released/example-5mr4h
  status:
    addresses:
    - address: 10.213.0.4
      type: InternalIP
    - address: example-5mr4h
      type: Hostname
    conditions:
    - lastTransitionTime: "2027-01-09T15:54:46Z"
      message: ""
      observedGeneration: 2
      reason: MachineOn
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T15:55:12Z"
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
    creationTimestamp: "2027-01-09T15:55:13Z"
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
      time: "2027-01-09T15:55:13Z"
    - apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:ownerReferences:
            k:{"uid":"e1650c7c-928b-4dd4-b018-0af9b1e3564a"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2027-01-09T15:55:15Z"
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
      time: "2027-01-09T15:55:17Z"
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
      time: "2027-01-09T15:55:41Z"
    name: example-hqfbr
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      blockOwnerDeletion: true
      controller: true
      kind: Machine
      name: example-hqfbr
      uid: e1650c7c-928b-4dd4-b018-0af9b1e3564a
    resourceVersion: "838"
    uid: 1e5d5111-4c04-4070-b900-f7e3fb2e90d5
  spec:
    providerID: sandbox:///released/example-hqfbr
  status:
    addresses:
    - address: 10.213.0.5
      type: InternalIP
    - address: example-hqfbr
      type: Hostname
    conditions:
    - lastTransitionTime: "2027-01-09T15:55:17Z"
      message: ""
      observedGeneration: 2
      reason: MachineOn
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T15:55:41Z"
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
    creationTimestamp: "2027-01-09T15:54:13Z"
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
      time: "2027-01-09T15:54:13Z"
    - apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:ownerReferences:
            k:{"uid":"86b46d8d-25e6-4f66-82b9-26f42e88fc21"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2027-01-09T15:54:15Z"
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
      time: "2027-01-09T15:54:19Z"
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
      time: "2027-01-09T15:54:31Z"
    name: example-wjrzx
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      blockOwnerDeletion: true
      controller: true
      kind: Machine
      name: example-wjrzx
      uid: 86b46d8d-25e6-4f66-82b9-26f42e88fc21
    resourceVersion: "611"
    uid: 82b4b1b5-835d-4b0a-890e-a4812f33ca74
  spec:
    providerID: sandbox:///released/example-wjrzx
  status:
    addresses:
    - address: 10.213.0.2
      type: InternalIP
    - address: example-wjrzx
      type: Hostname
    conditions:
    - lastTransitionTime: "2027-01-09T15:54:19Z"
      message: ""
      observedGeneration: 2
      reason: MachineOn
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T15:54:31Z"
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
    creationTimestamp: "2027-01-09T15:54:14Z"
    finalizers:
    - sandboxmachine.infrastructure.cluster.x-k8s.io
    generation: 2
    labels:
      cluster.x-k8s.io/cluster-name: example
      cluster.x-k8s.io/deployment-name: example-workers
      cluster.x-k8s.io/set-name: example-workers-qtf2g
      machine-template-hash: 3555779609-qtf2g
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
            k:{"uid":"94b555fc-e8be-4590-a939-96798c4d7311"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2027-01-09T15:54:15Z"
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
      time: "2027-01-09T15:54:37Z"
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
      time: "2027-01-09T15:54:44Z"
    name: example-workers-qtf2g-lxpvr
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      blockOwnerDeletion: true
      controller: true
      kind: Machine
      name: example-workers-qtf2g-lxpvr
      uid: 94b555fc-e8be-4590-a939-96798c4d7311
    resourceVersion: "677"
    uid: 55d0584c-a971-41ae-8b3e-0b17db57d78a
  spec:
    providerID: sandbox:///released/example-workers-qtf2g-lxpvr
  status:
    addresses:
    - address: 10.213.0.3
      type: InternalIP
    - address: example-workers-qtf2g-lxpvr
      type: Hostname
    conditions:
    - lastTransitionTime: "2027-01-09T15:54:37Z"
      message: ""
      observedGeneration: 2
      reason: MachineOn
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T15:54:44Z"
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
      machine.cluster.x-k8s.io/certificates-expiry: "2028-01-09T15:54:46Z"
    creationTimestamp: "2027-01-09T15:54:43Z"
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
      time: "2027-01-09T15:54:43Z"
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:ownerReferences:
            k:{"uid":"cedd8cb9-2d53-4949-91b6-034ed3ef2242"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2027-01-09T15:54:45Z"
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:bootstrap.cluster.x-k8s.io/k3s-renews-certificates: {}
            f:machine.cluster.x-k8s.io/certificates-expiry: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-09T15:54:46Z"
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
      time: "2027-01-09T15:54:46Z"
    name: example-5mr4h
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      blockOwnerDeletion: true
      controller: true
      kind: Machine
      name: example-5mr4h
      uid: cedd8cb9-2d53-4949-91b6-034ed3ef2242
    resourceVersion: "701"
    uid: 97d341dd-9153-4557-bf11-c32291cb3e71
  spec:
    agentConfig:
      providerID: '{{ ds.meta_data.provider_id }}'
    serverConfig:
      disableCloudController: true
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T15:54:46Z"
      message: ""
      observedGeneration: 1
      reason: InfoReported
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T15:54:46Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: CertificatesAvailable
    - lastTransitionTime: "2027-01-09T15:54:46Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: DataSecretAvailable
    - lastTransitionTime: "2027-01-09T15:54:46Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: TokenAvailable
    - lastTransitionTime: "2027-01-09T15:54:45Z"
      message: ""
      observedGeneration: 1
      reason: NotPaused
      status: "False"
      type: Paused
    dataSecretName: example-5mr4h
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
      machine.cluster.x-k8s.io/certificates-expiry: "2028-01-09T15:55:16Z"
    creationTimestamp: "2027-01-09T15:55:13Z"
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
      time: "2027-01-09T15:55:13Z"
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:ownerReferences:
            k:{"uid":"e1650c7c-928b-4dd4-b018-0af9b1e3564a"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2027-01-09T15:55:15Z"
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:bootstrap.cluster.x-k8s.io/k3s-renews-certificates: {}
            f:machine.cluster.x-k8s.io/certificates-expiry: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-09T15:55:16Z"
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
      time: "2027-01-09T15:55:16Z"
    name: example-hqfbr
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      blockOwnerDeletion: true
      controller: true
      kind: Machine
      name: example-hqfbr
      uid: e1650c7c-928b-4dd4-b018-0af9b1e3564a
    resourceVersion: "790"
    uid: 1057a088-8aab-41f8-bdf8-d679f107d8aa
  spec:
    agentConfig:
      providerID: '{{ ds.meta_data.provider_id }}'
    serverConfig:
      disableCloudController: true
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T15:55:16Z"
      message: ""
      observedGeneration: 1
      reason: InfoReported
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T15:55:15Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: CertificatesAvailable
    - lastTransitionTime: "2027-01-09T15:55:16Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: DataSecretAvailable
    - lastTransitionTime: "2027-01-09T15:55:15Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: TokenAvailable
    - lastTransitionTime: "2027-01-09T15:55:15Z"
      message: ""
      observedGeneration: 1
      reason: NotPaused
      status: "False"
      type: Paused
    dataSecretName: example-hqfbr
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
      machine.cluster.x-k8s.io/certificates-expiry: "2028-01-09T15:54:17Z"
    creationTimestamp: "2027-01-09T15:54:13Z"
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
      time: "2027-01-09T15:54:13Z"
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:ownerReferences:
            k:{"uid":"86b46d8d-25e6-4f66-82b9-26f42e88fc21"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2027-01-09T15:54:15Z"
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
      time: "2027-01-09T15:54:17Z"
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
      time: "2027-01-09T15:54:18Z"
    name: example-wjrzx
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      blockOwnerDeletion: true
      controller: true
      kind: Machine
      name: example-wjrzx
      uid: 86b46d8d-25e6-4f66-82b9-26f42e88fc21
    resourceVersion: "580"
    uid: c2b60341-d147-44ed-9992-c2e86ecac807
  spec:
    agentConfig:
      providerID: '{{ ds.meta_data.provider_id }}'
    serverConfig:
      disableCloudController: true
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T15:54:17Z"
      message: ""
      observedGeneration: 1
      reason: InfoReported
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T15:54:17Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: CertificatesAvailable
    - lastTransitionTime: "2027-01-09T15:54:17Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: DataSecretAvailable
    - lastTransitionTime: "2027-01-09T15:54:17Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: TokenAvailable
    - lastTransitionTime: "2027-01-09T15:54:15Z"
      message: ""
      observedGeneration: 1
      reason: NotPaused
      status: "False"
      type: Paused
    dataSecretName: example-wjrzx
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
      machine.cluster.x-k8s.io/certificates-expiry: "2028-01-09T15:54:35Z"
    creationTimestamp: "2027-01-09T15:54:14Z"
    generation: 1
    labels:
      cluster.x-k8s.io/cluster-name: example
      cluster.x-k8s.io/deployment-name: example-workers
      cluster.x-k8s.io/set-name: example-workers-qtf2g
      machine-template-hash: 3555779609-qtf2g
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
      time: "2027-01-09T15:54:14Z"
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:ownerReferences:
            k:{"uid":"94b555fc-e8be-4590-a939-96798c4d7311"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2027-01-09T15:54:15Z"
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:bootstrap.cluster.x-k8s.io/k3s-renews-certificates: {}
            f:machine.cluster.x-k8s.io/certificates-expiry: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-09T15:54:35Z"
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
      time: "2027-01-09T15:54:35Z"
    name: example-workers-qtf2g-lxpvr
    namespace: released
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      blockOwnerDeletion: true
      controller: true
      kind: Machine
      name: example-workers-qtf2g-lxpvr
      uid: 94b555fc-e8be-4590-a939-96798c4d7311
    resourceVersion: "631"
    uid: 0509c27d-cb3a-46ac-a842-b9d581ed84cd
  spec:
    agentConfig:
      providerID: '{{ ds.meta_data.provider_id }}'
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T15:54:35Z"
      message: ""
      observedGeneration: 1
      reason: InfoReported
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T15:54:35Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: CertificatesAvailable
    - lastTransitionTime: "2027-01-09T15:54:35Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: DataSecretAvailable
    - lastTransitionTime: "2027-01-09T15:54:35Z"
      message: ""
      observedGeneration: 1
      reason: Available
      status: "True"
      type: TokenAvailable
    - lastTransitionTime: "2027-01-09T15:54:15Z"
      message: ""
      observedGeneration: 1
      reason: NotPaused
      status: "False"
      type: Paused
    dataSecretName: example-workers-qtf2g-lxpvr
    initialization:
      dataSecretCreated: true
    observedGeneration: 1
- apiVersion: v1
  data:
    agent-token: OTI5YTZjYTZlNjVhMWRiOTMyYzU4YWRmZmJlOGUzNTE=
    format: Y2xvdWQtY29uZmln
    token: NmMyNWMxOTEwMDQ4Njc3ZGIyMjEwOWFhNDViOWY5MDk=
    value: IyMgdGVtcGxhdGU6IGppbmphCiNjbG91ZC1jb25maWcKd3JpdGVfZmlsZXM6CiAgLSBwYXRoOiAiL2V0Yy9yYW5jaGVyL2szcy9jb25maWcueWFtbCIKICAgIHBlcm1pc3Npb25zOiAiMDYwMCIKICAgIGNvbnRlbnQ6ICJhZ2VudC10b2tlbjogXCI5MjlhNmNhNmU2NWExZGI5MzJjNThhZGZmYmU4ZTM1MVwiXG5kaXNhYmxlLWNsb3VkLWNvbnRyb2xsZXI6IHRydWVcbmt1YmVsZXQtYXJnOlxuICAtIFwicHJvdmlkZXItaWQ9e3sgKCgoZHMubWV0YV9kYXRhfGRlZmF1bHQoe30pKS5wcm92aWRlcl9pZHxzdHJpbmd8dG9qc29uKVsxOi0xXXx0b2pzb24pWzE6LTFdIH19XCJcbnNlcnZlcjogXCJodHRwczovLzEwLjIxMy4yNTAuMzM6NjQ0M1wiXG5zZXJ2aWNlLWNpZHI6XG4gIC0gXCIxMC45Ni4wLjAvMTJcIlxudGxzLXNhbjpcbiAgLSBcIjEwLjIxMy4yNTAuMzNcIlxudG9rZW46IFwiSzEwMDkzNGYxNjU5NGFjZDQ0NmQ4NmRiMTczMzgxY2FiMDM5MTAxOTVkMzZkY2IzMWU3ZTdmNDBiMjRhNjc3ZjA3ZTo6c2VydmVyOjZjMjVjMTkxMDA0ODY3N2RiMjIxMDlhYTQ1YjlmOTA5XCJcbiIKICAtIHBhdGg6ICIvZXRjL3N5c3RlbWQvc3lzdGVtL2szcy5zZXJ2aWNlLmQvMTAtbm8tcmVqb2luLmNvbmYiCiAgICBjb250ZW50OiB8CiAgICAgIFtVbml0XQogICAgICBSZXF1aXJlc01vdW50c0Zvcj0vdmFyL2xpYi9yYW5jaGVyL2szcwogICAgICBXYW50cz1jYXBrM3MtcmVuZXcudGltZXIgY2FwazNzLXJlbW92ZWQucGF0aAogICAgICBbU2VydmljZV0KICAgICAgRXhlY1N0YXJ0UHJlPS9iaW4vc2ggLWMgJyEgdGVzdCAtZSAvdmFyL2xpYi9yYW5jaGVyL2szcy9zZXJ2ZXIvZGIvZXRjZC90b21ic3RvbmUnCiAgLSBwYXRoOiAiL2V0Yy9zeXN0ZW1kL3N5c3RlbS9jYXBrM3MtcmVuZXcudGltZXIiCiAgICBjb250ZW50OiB8CiAgICAgIFtVbml0XQogICAgICBQYXJ0T2Y9azNzLnNlcnZpY2UKICAgICAgW1RpbWVyXQogICAgICBPbkNhbGVuZGFyPWhvdXJseQogICAgICBSYW5kb21pemVkRGVsYXlTZWM9MWgKICAtIHBhdGg6ICIvZXRjL3N5c3RlbWQvc3lzdGVtL2NhcGszcy1yZW5ldy5zZXJ2aWNlIgogICAgY29udGVudDogfAogICAgICBbVW5pdF0KICAgICAgQ29uZGl0aW9uUGF0aEV4aXN0cz0hL2V0Yy9yYW5jaGVyL2szcy9uby1yZW5ld2FsCiAgICAgIFtTZXJ2aWNlXQogICAgICBFeGVjU3RhcnQ9L2Jpbi9zaCAvZXRjL3JhbmNoZXIvazNzL3JlbmV3LWNhcGszcy5zaCAvdmFyL2xpYi9yYW5jaGVyL2szcyBrM3Muc2VydmljZQogIC0gcGF0aDogIi9ldGMvcmFuY2hlci9rM3MvcmVuZXctY2FwazNzLnNoIgogICAgZW5jb2Rpbmc6IGd6K2I2NAogICAgY29udGVudDogIkg0c0lBQUFBQUFBQy8weVJNVy9iTUJDRmQvK0tWNEtLcExxTVpOY0lZaVFaQzNUcDFNMnVCNFk4T1lRa1NpV3AyRWFVLzE1UWFodHY1QjN1M2ZmZUtRM0dWd3czTjZBektXd2ZiK083YWpwVlExaHNNWTZnc3drb0YzdDhndEJRc3ErLytpSklYK01RMjNzSXVxNFdqdnpRQkJ5dVpydVRmWkpIc3FGUWpTRWJSRDA4VTBQaFZybXcyTWROakdlVnNScThPMW1JTnBpV3NMekxHUTRSeUY5OG9GYUZCc1lMcVlKNUpZamZZSHpOcnJib2daNTRwbVVnaUNFNnk3TDdUWWtsZUtacVA3UjRuTlJIcUNGRUt5bFNpQXFySEFrMjkyV2U0NlVibkdkWUpwZWtUWFR5UGZtUi9Nd1hWZWRRbVlaZzdNem55YjJTSzBMamk4K1RGU0Y3TXhlam93Zm9ibzZMd0hpY1pITWFualRTbFg0b1JQR0Y2L1IvYzhTejlIUzNpVkFqZ29OUUtNVjJoL1NYVFRIaTZLaUgrTlloM1pkaWUzaGJyZDkzS1dZOVliSHVGN3F6aEJHbmw0anBTR29JQnpyM3hsMyswakQrTnYrVDNUdURPQVl3cm9kL1pOUDFQMUoyNUlOMFlRcDQwbDc4R1FCc3RlK21LZ0lBQUE9PSIKICAtIHBhdGg6ICIvZXRjL3N5c3RlbWQvc3lzdGVtL2NhcGszcy1yZW1vdmVkLnBhdGgiCiAgICBjb250ZW50OiB8CiAgICAgIFtVbml0XQogICAgICBQYXJ0T2Y9azNzLnNlcnZpY2UKICAgICAgW1BhdGhdCiAgICAgIFBhdGhDaGFuZ2VkPS92YXIvbGliL3JhbmNoZXIvazNzL3NlcnZlci9kYi9ldGNkL3RvbWJzdG9uZQogIC0gcGF0aDogIi9ldGMvc3lzdGVtZC9zeXN0ZW0vY2FwazNzLXJlbW92ZWQuc2VydmljZSIKICAgIGNvbnRlbnQ6IHwKICAgICAgW1NlcnZpY2VdCiAgICAgIEV4ZWNTdGFydD0vYmluL3N5c3RlbWN0bCBraWxsIC0ta2lsbC13aG89bWFpbiAtcyBLSUxMIGszcwogIC0gcGF0aDogIi92YXIvbGliL3JhbmNoZXIvazNzL3NlcnZlci90bHMvc2VydmVyLWNhLmNydCIKICAgIGVuY29kaW5nOiBneitiNjQKICAgIGNvbnRlbnQ6ICJINHNJQUFBQUFBQUMvNlRTelk2cVNCd0Y4RDFQTVhzekFSUVZGM2Z4cncreGhBSUxDaFIyZk5obEk5MkkzVzE1ZWZwSm04NGtrK25NM016VXFuSVdKNmxUdjk4L0Q2SWVDMy9ETkpac3pUQkkra2dOemhpNkVJd2gvVkNnR1FMRmhMVHY3V0tDOWVvbmd0TzJnK3cyandJQ1BsSnFPSjNiYUNjRWdSWk9QSGExc1JFNXlZUWdCQlZYUHVQdjljdnExbUM3elZPNGgrTjVIa3FxT1VsSGpwd0RrV3pHQ2RXUnBIWkl6bmR1OXdlRFNQNEl3NWJhb1JTZm9XWWpQWEhrZW1DbkZMVE95ekVjZzBQWTFhOUZWei8vdGR4NHRLL1BtdXA4NC9jRkcxc0xnOGpaMTUyQXFJbFFRTXZyejJxMEYvMmd6WDB6bUVuMm9UeXd1M2Rqd2VBYzIyaFIydVhrbE8xY3A2cDJXZGtOVlVlUGNUajdhVzdmUHVRNnozcEdYVE54Q0tqN05DSHBaWVk5YzdrSVc0TjdWQk9Wa3l5MmRpQTJKZ0pCUUhrZWg4Y1RHcW9wTXJWWWMrQUlubHo5MkN5MklvUnl1a2JEMlFpZHpUQzh2bW03U0NJdWwwZG5lNW03cFl5L05taVlGamxISmF5ajBzTmw5STVBelVQeHV1dWY5VUtKZG04c2JnZzQ5QjdHZzVkd1o0V0FZN0JxNEZSZ0J1Wjd6T215by9mSkxSaXBiMTlxWEZxVG1VcGN0Uy9YZGJ1Wkc4Y1BPMmpLY2dYUEtDdnBVaCsyVDhGUkhIdTNxRjdqUzcrME5xbTA3TFZTNWJpLzlLMi9xZkRORWo5K0dBOUdOQ1IvcC9WdjdFNmY3SkxoVDNaSmYzRDlSV29yZGhqOWVaaHNwb1hPNVA5bGgrRTdkcmxCUnFaRFdXc3U0YzVsYW9lRWp2dXY5bDhwLzNWMkEwelNDMnNxOVpRNXdWVFd6UklORVhlTVlGV1ZhK3MyYnNyaktnajMzTVorUm5NdDZjc3pQYzRhZlEyRGUyVUtrc3gzODVkbW5oRC81ZlBqdVQrMXJxOStpQTFPNGIremkwclArSTdTOTVJVWNKcGlKa2kxY2lKblppNTNreUtKRGVsSHcybHZxU0svc29aMFR3R1paa2pvekNtUnRvQ3BZdnVXUnRjMGF0NGNxNTRWcStnOGtXaTZtcjNjVG15THU1Mmh6MXQzMUozMW9kMS9vdlRIQUNLZUdRUENCQUFBIgogIC0gcGF0aDogIi9ldGMvY2x1c3Rlci1hcGkvazNzL2pvaW4uc2giCiAgICBwZXJtaXNzaW9uczogIjA2MDAiCiAgICBlbmNvZGluZzogZ3orYjY0CiAgICBjb250ZW50OiAiSDRzSUFBQUFBQUFDLzB5T1QyOFRNUkRGNy9zcEhzNm0yNkt1blQ5VkJKSEtqUk9WUU9KWU9ManJjVzI2c1ZlZW9RbWlmSGUwamtBOXpyemYrN040WXg1aU1oeWFCYjdTU0lNd0pCQ3NjNFdZWVFYSEVJZUFUMXZHanh3VDR4Z29JUW9TblFRc3RnanZxNlE1NE12bnU3dG1VV2s2UldGRVA3T0RUU2xMcGE1aGswTmtGS3BtY2hvZjdSRCtWMGJHVHlZSG53dDJtUEk0TXJMSFE4N0NVdXlrT1Z6WGpaVGNsR01TK0ZoWWF1eG9XWFF6ZTI3YmRlUGpTTGVHWkRERnBpRlFNVTliTmtOT1BqN3FYL1l3YW1mZXJmcUpxTlN6WVJMMFBib09YUkNaZUcvTWVxVTM2NjFlNmMxK2QzT3o3WnA3cUhZdVVPZ2ZDWnYzSzN6SHl3czRSQzlvTHk5bkRRWTdMTkV1cnE2YWUvUUpxbDJyTTBjbkdsQU82RDFVT3c5VXplSEp4WUorZ21wL3o1K2xlZnRINGVJQ1U0bEpQRHFtOGt4bEQ3Vms5UzExNTdRUFo3dE9kS3p3NFJtdlAvL0MvdzRBRDV6UVR1RUJBQUE9IgogIC0gcGF0aDogIi9ldGMvc3lzdGVtZC9zeXN0ZW0vazNzLnNlcnZpY2UuZC85OS1ldGNkLW9ubHkuY29uZiIKICAgIGNvbnRlbnQ6IHwKICAgICAgW1NlcnZpY2VdCiAgICAgIEV4ZWNTdGFydFByZT0vYmluL3NoIC1jICd0ZXN0ICEgLWUgL2V0Yy9zeXN0ZW1kL3N5c3RlbS9rM3Muc2VydmljZS5kL2V0Y2Qtb25seS5zaCB8fCBleGVjIHNoIC9ldGMvc3lzdGVtZC9zeXN0ZW0vazNzLnNlcnZpY2UuZC9ldGNkLW9ubHkuc2ggL3Zhci9saWIvcmFuY2hlci9rM3MnCiAgLSBwYXRoOiAiL2V0Yy9zeXN0ZW1kL3N5c3RlbS9rM3Muc2VydmljZS5kL2V0Y2Qtb25seS5zaCIKICAgIGVuY29kaW5nOiBneitiNjQKICAgIGNvbnRlbnQ6ICJINHNJQUFBQUFBQUMvNHhTVFcvak5oQzk4MWU4cUdwc2VVdlRzb0Z1c1lyUzA1Nks5cEQyWmpzR0xZNXR3aEtwSmFsc2drMytlMEhKam1PZ2g1N0ltWG56NXMxSFozVFl0TTYyNU1MTE9NTVA1bDk4b0tZS05mekJmZ2ZuVDdMdUNKeWZVV1dTemhNa2FaNndOM2JPM3p2WjlPbFhoRDBLWDUrcCtqdElGL0FLVHdyY1lKUjc4ZmdEclF5SGNqVmVQaGJyeVNwRGdlbEVySExSanM3TTB1Mjdoa3p3LzVkN2RPSHRXVkZBdXYzVGFybGFsOHRIckNkQ0ZQQUNCZlRlV0VjYmNzNDZYMDRuUXNTcXJqTitjMXo0amRLT3FsQ2Zaa0lCbkNOSnh4Lzc3UlZrQ2F1a0o2UTV0R0ZpSW80TG4rRUdCNUlLdk1KODBEbS9GNHFlaE9ucUdxL1lPMnJCdjJIMDA4MElSY0VtR1hheTloVC81R1hGM3BpU1FaWnB6bnhzenBkcHRJVW45MFJPVkxJOUxqd2ZRbXdKcnBCY0FkUldVS2lVYUtqWmtrdXd4dXNyNkZrSHpKajJHMXVydnEwbGJzQnBFTmhEbG5FM1NUcmVhYU1HTjI4YWJmQXB6eEtzMlJ1cmJHZENtWTRyR1pDa2c0Q3I1ckpJTTZCeXBxeWhNaW9SVmQzNVFJN0xWc2NCaVJoaGVvY2wwdkc0aCtObnpMTU1KWEtzY1hzYnBSRFNpQnZzUWZiSmM3SGZSUlFJQnpLTW5xbUNhOEIzU05KWmNvbXpuWDVYZjZwNGg5L3creUFXbjVEakN6NW5HVnQrWFBOd2FjZUZ4MThQTkRCbENXNUt6SWFCblR1bDZtQ1I5aGJ1THpYL283M1oxVElhYmJwQVBtcktjWGVIRTVnano3SnNZRTNpcXVNMnVUWDF5eGY4c2ZBNFNOOHprSUszMWtEdUFqbm80TkZYbnVLaE0wYWJQV0lLWWpKMjFpRTlsY1BwL1FYQjRralV4dG5oVzJkZDF5UzR2NTJ6NDhLWGx5bjB4eDd2bWdYZGtPMUNiT3ZNTmNHdnN5eERraDRYUHNGd2dPQjgrSlRnZkt1TjRsSXBSOTZYK2Z6emREYWRUWE53cnJTWDI1cTQzSk1KSCsxV24yaFc3T0t0ckFuTzFqVTUza2dqOTMyVmM5QlhCMUpkZmVXcmF0dXBEMm1YVUJucGRVWDFGbndZN1R1UGthMC8yT0J4eTRLVExVWkhYZGRJYndwOGx6cU04TS9YaHo5Wi9MSitnem43ZHdBeUhKeThRUVVBQUE9PSIKICAtIHBhdGg6ICIvZXRjL2NsdXN0ZXItYXBpL2szcy9ib290c3RyYXAuc2giCiAgICBwZXJtaXNzaW9uczogIjA2MDAiCiAgICBlbmNvZGluZzogZ3orYjY0CiAgICBjb250ZW50OiAiSDRzSUFBQUFBQUFDLzVSYWJYZmJ0cEwremw4eFJ1a1hPUmVpWkoxdXQ4cktXVytUZG4yYjYrVEU2VTNQT3FrT1RFSWlhaEpnQU5DTzR2aS83d0hBRjVDaW5PUkxJaEtEbWNFQWVPYVpvWC9ZaTY0WmoxUWFYQXVobDFKa2RCRk8zY010bFlvSnZnaFAzSE5DTkZtRXMrcUJ5VVY0UDltUGpoL2NDMFc1WnB4bWkwaVdQSXF6VW1rcU1TbFlaSWFWbHFUQXFveGpxdFE0Rm5tUlVVM2RUTEltakMraVd5S2pqRjFIY1NiS0pGS3haSVZXVVVFbE5sTFJ6VXpoUmxOdFV0NnltQzV1WmlxNEFoUTJTMEN3QUROSUpYeUFMMStnTDQzSm1uSmRLZEZFMDRVc09XZDg3VjVweWFoYVRDZnVLV001MDR0SzJIcTFMR1cyU0xVdTFEeUsxbFNQYjJacXpJUXYwcFZYWlY2OWlNbHl4VEphUGVWTUtjYlhDL3V3SWl3THJtQVBNSzNYa2pBWlVYN0xwT0E1NVJxNTFZeDNEZHNnM0o5ZlhMNDllL2x5K2Z2c2NubjUrL25yNWZOWDd5NWV2anA3UHNjUENQWVdvR1ZKdmJoVXF3MWVuNzM5MzBWby9wMUhwWkpSSm1LU21kTXhqMFNoelk5Z0QyS1I1NFFuZ0c5QnM1eUtVc05wbE5EYmlKZFoxcWgwSVVPMXhNK1RDYXJpUVRaSEk3Z1BhSndLUUowdG5VTjRqSUxxTUpHTVNtMGw2Mm1Bd3Y5R2NIcHc0a0owQjlacUxMZ1NtYjhhSnpwRmNPTDVkWHJha2Y3eXhjYWdObVlDNzlteTU4RzhvNG5uREtCZno4NWZ2bmcrQjZNOHZEK1pQMEhoQ1hvSTZDZW1ZVnJyb2p6cHFpclZJbndXeEVSUkNGdjl3SGhRSGJrUkRCbWhQS0VKVUNLenpUL2dqdWtVbkRKUFNha1FQSDBhT0U5SDV1ZnhDQ1RWcGVUbWdTb1N0N2Vpbm9BNWhZa0xWK080aVQ3VTNzT0xQOC9mT3ZmRkhiZHJ1UUw4R2N4aTNidzRGWGNjTUhhdmJLenI0QnRmQU1XRWM2RWhUZ2xmVTlBcEJYSEhxUVN4Z25BS1drQjRnbXFsczBacExoS25kUGFOU25PUlVFL25yRDA4UlZGdnc1VzdUTFhyVlhRbTVyMHk3OGVLZmFiVjREM2tOd21UZ0F0emk2WUcyU0lFQndlZ1JSbW56cWVEQTdpTEFjZndYL2J4dEZWeGNBQnF3K09uOEFBSEIwR1NBRnN0ckdGaC9wOGl1RmFMS1NoS2J4WW9QSXFKYnMyUHVvZTEwbVQrbDdsemZqQVVicGwyN2RObTdYRks0NXVsTk1kSFVoZURsWkRWYkphWmd3Y1IxWEVrQ1k5VEtnMnNtbnV4WXV2eGh1U1pCeTBvT3Y1OXBuNXhGMTVGeDA4aEVjRWVyQ1V0QUg5a0NnNS9PVi8rNi96eTh2eml0K1UvenkvK2ViYjg5OW1icStqRFlhM0VHRFRPQjZHUGR2NG9wRVFCNFVBL0ZaSXFrMjFBR05SbVhHbkNZd29tNTRCT2lRYWRNZ1U1aVZQR0tTU0NLbjZvSVNXM2RBN2hVZUM4SWt6czlPcnFEUDhmd1o4bitPZmxoK08raTVCU2tnRG1NQTFHS0VnRWI4Q2hBancxSEVvUGlNTXBxbUowNVNHNDArK091REFKc3FRZHZZdHdHb1gzamVnUFB4eEhEeDdtVlJnQm9UOEhCV3dGVjcwMG9WSWlhVEpXS1lJUFQ4Mzk0TUY0ZUR4b0hGbXhRT2FBVjc0Yy9WUUlxUlVLamh3dXpPR1B5emZUVnBkZFVCL2VTcTZvaHZOZkw0TXlKK29HSmovOUZEaEY4UHJkOC9vbkxzeUYyYlprZ2NpSHFXRFVOM0RWR1FkTVA5WW81dDJMVHBBcUJOMEpuVUUvZ0xVN0hqaE9ndkdRUkJBbmdNTFg3NTdiaXhrbkVIVk9UQ0x1ZUNhSXUzeHM1YWZNdUpTWmx5K3JmYkp2c2JwY3ZRU01ZOEU1alRXdWMrZjBSOEE0SjUvc0M1aWVUQnBFYjZnSUNtaW1hQkRldDdsMy9xU1pmeko1Z0xzMTFZQS9BdFl3QmZ3SzhKQ1NGV3NTSXRWeDZrTy9KOXRIMHM2U08vdHI3M0NXMlNONWNBQVY1QTRPTy96MXpuMEZjWTFlZy9mVkJIQit3RXFLSExaV1lSbEM1WnpKYlQ0czFpdFNEc3Uzak9xVVNncE1BUmQ5WTBUYnROOVRmbVVRb3h0SlZlYURFVElNTUR4U0tUbjU4VDlVbVZzUFJvNnYxZVA3KzNEOFlKanJMbzA5WC9zK2hsT0xwbWJFTHRlWTZXbi9CNWlvYnFzZkRscWx2K1V6OWx5WXZXeGoyaTdBcXB2am9RMStNQWNnOEhucHYxKzh1VHgvZGJFSS9VSUR0cGpyNWR1ek4yOFhscStHN2VFR2xYNnJXYjhtNktiSXltWjFKcjVLbTMzVzNOM1psU2dOakIvWmg1dVpBb3dyM2FNZVBwbWRNUUxYakJPNU1RZXR6b2hDUW5YaVpjbVJZNHNvYk5VRE1vVHgyQkJtcUlQVkRSMDZyaG5nb3diYjdhOG16aEVncGtGU0MyM2cyVVFOaWF6aWRqTnpTYkFYcS84NXYxZytQMzh6ZnhJT3ZJMGVibVlLV2U1ZXEwbUpXcXFOMGpSM0NPbkJvM3NkYXg4ajYybEtrNm9pWUN2b0s2cUF0SjF2cFFGakx2QjFKdXd4OVd2QUNqRzNpNjJTRytrV2sxUzZZN1IrU3pSQmNCRElHRmVxKzVhY0t4NjRNclVzaTI5ZUNGT1l4SnJkVXNENFk4bW8zdExmSE1pS0E3MzRLQlVjL29XZUhXVmZNckVlb1dkek9FYlBydjVDOE9Id1VlNTMzRG5jSzFadGUzbE5uZENpWFhQa3F1c29salNKU0pJelBtN2wzTHlDNkhRUlNVcVN6V2RIV0hvRnVxM0JHN0x5aUMwckdKbXh6TlRhUFR1bG90Sy9mblpjWjRCeEsxbWJidDhnSUtWTzRTNFZKR2VBQlJ6K3JRUzNQdCtQSFVVWUc4M25mQ1hzRDA1eStuRG9FL1dSRjNwdnhhYmpjVHVOdUVpb3FxbWRVZkNEMjlTNUdaZy90T0g5RHBkdEZzZVMzTldEeGlMeUMvQ1QwNE9tRkZXcHVGdG1ZdjJWcy9hM0tDVW5tYlBQQlM3SW1rcVQyR1lUd09Yd3hkRUdYcHdJY24wYnNZNDZndU5NckN0SzRjaHFreWlyRGtoTFV5dDIrTzYzRjIvZi9MTHdycHRoTFRKR1ZiTWdKc3VZU3MxV0xEWUZlay9aS1FxZEFtdlVtVXlhTEdFN1RLYWdhNjBXa25HOWdzT21BZmFlMDA4ME5qZCtYNzNucGtDWVFIdGdlM0RyMy82YTgxZ2psdXE0WXZhbnlRUTZRNEVwNjVxTkx5UXRpS1J0ZHUyV2JnUGdKS25TUXRJV25mbzcyc3MzQkJRbmhVcUZOdGtGcmlsVUdoSVFQTnVBNEVDYWlzb1JaYWNIRFJnM1lWWkREU2czNEVMZW41UXdSYTR6bXJSaGJ5cW9rak1Oak52ODFIVGtxaEp6YUYwdEpGWks3V2x0Ym9KUjF5bWpIU1dmZHhocDQ0N1poS0VsU3FYYjZJNEh4N3BWSVJTU2VrWHlnRks3cTdzU1NqdTR6UlJTb1RRd0JTVmZNZDJXZkJiQTFVYkZPaHNuMGM4VGJJSVhNOU5UNWFzbXpFN0FWRnlQeSs5cUxHUWJzT1NCU2s0elVGUnJ4dGVxYVI3czBvZUNYU2h2TERYdEZaejdsOFBQSjVsWXEycDMyc0tqUlF5ajVUdkoydTdxeXpRbVhHRlVFellMbi9DbGJuSEE0VisvWGZ3Qjc0ek1ZUzlVTmN1TXlhOHNvOEFwVFpRMU1JWnpOd1R1ZkZ1aW5wTTFCU0hOYy9mQW9BRktXdmVnTjR0cFVITE5NdkRaZU5WaHFFS2o1UVlCem5UN3pKcGI2bm43KzB6MUFDd1daWlpZT25qZEZCSTBNUTQyaW9Gb1RmTkNLK1RWSGRVN1QwcXN3TE1OdXEyZHRxMjZYdVZUa0ZUTGpTRytqSnNDVjdrS3BGbDNlSFJVLzRZbk1CMk5BcFZSV3NEMFIzZXJ0MitaU2FxWUZidnVtVC9jWVc3ZE1GVmkzZURjU2FZMTVidWE2NWN2WHA1Zi9QSG44czNyZjIzMzF6djk4Z3A4WThGN2g5QWJNSzNCZHNiM00rMFJhcHJiVGJkbTBlRjhabzFSUVpTNkV6SngxYkRYanJOZUh6VVgxZXRNbWV4cGNsdlQ0REVQTWRFUUZWSllSSWdjV2hoTGljaWpzbVFKbkxhNkhWMnk3YWIyWmMxVlRDNWtjbGxJc1pZa1YxdUZRVk0zZHlMWHI4VE1Zc01qUXprenhtODYrR0wvaVVzcEtkZG90R3R1VDM2ck1kZnY3Rm5xTUc2OFUvM1NmdytPNHFRL3dmV0tteFhoR0R3Tm96NmIyM1pWYVZIWXZwMWNkWnR5M1ZpYUZmZzluS05La2lkTGM0TTNvMTVYd1dqdGlRQzJsRWptY1A4QVQ0SUhQeldYdkxUSmRFbDFuUFQxUENiWDlkd0gvK1Rhbk5Ra3ltbCtUU1ZxR3hGYmV2emUvbUQ2dHYybXZTWmY3aWg0WEFMN1d6QnVIK3Q1T1BtNmQ5RWR5VHE3WFZWZkh4VzAzenVqYjlCaktGcVVYQnQ0Q1ovQkFxYndJWGpvYjRSclBqTSs2SmpPRkFJMFhKdWh4end3SlUxSEFGV2wxdkg0aG02R0IyS3A0WDJ3alNnc0FhdzNCWVVWWVBOUkF5YnVnOTNKVUNVdml1OG81RVV4WElNOFduS0x3cXU0ZStBeVRGVnRtZTR6Vlora08rYmVKWlAxQkRkbVhlcGZ2NGJyVzluQmJuVzloRTdLYVZRM0dYSFNZUUttZzFEeGdQNHk3R0hla1FXYnNTWjVEeENKMldUU3hZV3FpcXcrdmU1bWR6dVhWcldkYkNjQXlFcFRhWEorem5pcHFiTEJobHIwaHRKQ05ld0FkVDYvZm9mU1R1QU1hdnVFWWg5T0pxT1IveUcwWlRkM2hCbWlDNlpLNmRyVEFrd2RubE5uRW4yZHJNd2NWMm1WYnkyZ0xORDI5eGUveUJ0dVBYMEYwZjV6Z2d0S3BYMGMrbERrSTE1NzJwdVUvN2gybS9TTDNlcSs0cHRoTzk0NStSNXNIdVprOVFWcjZ6R2h0RitRK1o5ME8zK200cm9CQndkZ3V3dlZINlkwRjd5V1FqdE90aHZkNFpRRmhKYXo4NWoyLzdqRm9uRTlpRm5TMzZlcWxmQklyK0lLcXEvSSsycGtTU2ZhVjl2ZnNmZlY5Z3IzMVZONE1BMk85MEZsclhZRVFmTmx1dnQraEhhRWJ5dGEzVjZJMlo1ZUJTNDRSZDFNeGlRQ25ET2UwRUtuNXZOVVRqN1Z2L2NBbXlRRlpscExSZ3g5c0lTa0RiVDdvNDNlaGV0OE1XWUtpRmVSdUM4Qy96OEFIQTh0aHY0a0FBQT0iCnJ1bmNtZDoKICAtICJzaCAvZXRjL2NsdXN0ZXItYXBpL2szcy9ib290c3RyYXAuc2ggc2VydmVyIHYxLjM2LjUrazNzMSAvdmFyL2xpYi9yYW5jaGVyL2szcyIK
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-09T15:54:46Z"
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
            k:{"uid":"97d341dd-9153-4557-bf11-c32291cb3e71"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-09T15:54:46Z"
    name: example-5mr4h
    namespace: released
    ownerReferences:
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesConfig
      name: example-5mr4h
      uid: 97d341dd-9153-4557-bf11-c32291cb3e71
    resourceVersion: "696"
    uid: 7451bbe7-499f-4bff-80b1-588d34d51dcb
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJwRENDQVV1Z0F3SUJBZ0lRVDF4ajYrQ3c5eUJBaEpsQVZ2NU9MREFLQmdncWhrak9QUVFEQWpBaE1SOHcKSFFZRFZRUUREQlpyTTNNdGNtOXZkQzFqWVVBeE56azVOVEV3TURVek1CNFhEVEkzTURFd09URTFORGt4TTFvWApEVE0zTURFd05qRTFOVFF4TTFvd0l6RWhNQjhHQTFVRUF3d1lhek56TFhObGNuWmxjaTFqWVVBeE56azVOVEV3Ck1EVXpNRmt3RXdZSEtvWkl6ajBDQVFZSUtvWkl6ajBEQVFjRFFnQUVhcnliejE2b3F3L1dkcS9TVnVnR0ExbHQKNklBa1IxQjZhMWEraFZQODRiYlBWYWxxYmxFZVJOM3kvSnN1VEZZVm9JRTgvUzREQWd4MlNEVXAzQ0cvNzZOagpNR0V3RGdZRFZSMFBBUUgvQkFRREFnR0dNQThHQTFVZEV3RUIvd1FGTUFNQkFmOHdIUVlEVlIwT0JCWUVGQnFrCk40SHFxbnN3MVpTT01UN2U0SnA1OGFUUk1COEdBMVVkSXdRWU1CYUFGT2FHQ2FPdEJBZzVOUW5Qb2l3NmdRalcKNnZCQU1Bb0dDQ3FHU000OUJBTUNBMGNBTUVRQ0lBL3RSTUU3bEV4K3ZMekVLMXBjQ2EwKzNnUzhnV2FGY2pINQpldTFMZGFhOUFpQlZhRTd3WEpmTGVRZW84WmJuUnBvNzBIVVQwMUZnZ2F6V3BvaktIYkN2MFE9PQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCi0tLS0tQkVHSU4gQ0VSVElGSUNBVEUtLS0tLQpNSUlCaERDQ0FTcWdBd0lCQWdJUVNvWDhLNlUxZ0lYeks1TlNIMlp3VlRBS0JnZ3Foa2pPUFFRREFqQWhNUjh3CkhRWURWUVFEREJack0zTXRjbTl2ZEMxallVQXhOems1TlRFd01EVXpNQ0FYRFRJM01ERXdPVEUxTkRreE0xb1kKRHpJd05UY3dNVEF4TVRVMU5ERXpXakFoTVI4d0hRWURWUVFEREJack0zTXRjbTl2ZEMxallVQXhOems1TlRFdwpNRFV6TUZrd0V3WUhLb1pJemowQ0FRWUlLb1pJemowREFRY0RRZ0FFYXFBK1VwSWRiZ2ZWNEwyVGNkN0JxT000Ckw5YmFGMHZ6SGFlOUxOV00xQ0tWRVl3VEVtaUVlM2R3ck5MeGIvUURTNVA1bWQ1U0RLbXRCQWdNSzIwcm5LTkMKTUVBd0RnWURWUjBQQVFIL0JBUURBZ0dHTUE4R0ExVWRFd0VCL3dRRk1BTUJBZjh3SFFZRFZSME9CQllFRk9hRwpDYU90QkFnNU5RblBvaXc2Z1FqVzZ2QkFNQW9HQ0NxR1NNNDlCQU1DQTBnQU1FVUNJUURiOTRPNDMvN1ArWlNSClRLT3FoVzBnWllySWREbGZMRDJWQlF3VjRhQncwQUlnWkpzVU9yVU9kczQwYzNaOU9rK1RCMjkzbXZoSUpDbFAKd2tKOHp3bDB1dzg9Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUNNL0IvdHlMTXRqRENYT0NCRUptQXZ5c3Q4YVpWTTBUcmJvUkVTTGdTb3lvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFYXJ5YnoxNm9xdy9XZHEvU1Z1Z0dBMWx0NklBa1IxQjZhMWEraFZQODRiYlBWYWxxYmxFZQpSTjN5L0pzdVRGWVZvSUU4L1M0REFneDJTRFVwM0NHLzd3PT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-09T15:54:13Z"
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
            k:{"uid":"550a0886-31c3-4665-a140-5eacbf7f24d9"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-09T15:54:13Z"
    name: example-ca
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 550a0886-31c3-4665-a140-5eacbf7f24d9
    resourceVersion: "497"
    uid: 4ffe7e84-0333-4022-a780-2708db6c2902
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJwakNDQVV5Z0F3SUJBZ0lRR2pZYklwclowT2IycDZhRTU5N2ZqekFLQmdncWhrak9QUVFEQWpBaU1TQXcKSGdZRFZRUUREQmRyTTNNdGNtOXZkQzFqWTJGQU1UYzVPVFV4TURBMU16QWVGdzB5TnpBeE1Ea3hOVFE1TVROYQpGdzB6TnpBeE1EWXhOVFUwTVROYU1DTXhJVEFmQmdOVkJBTU1HR3N6Y3kxamJHbGxiblF0WTJGQU1UYzVPVFV4Ck1EQTFNekJaTUJNR0J5cUdTTTQ5QWdFR0NDcUdTTTQ5QXdFSEEwSUFCQXhxNGtvbDN3YTc4Ym9GVHdYNjdYNWYKR3N2OTcrYUJEczNKamlrcHo5eU9SMWVOS0FRZGtPSURySmVjdFJhTHA5d1VQWDdaM08rYVhCYm1TWkFHenZTagpZekJoTUE0R0ExVWREd0VCL3dRRUF3SUJoakFQQmdOVkhSTUJBZjhFQlRBREFRSC9NQjBHQTFVZERnUVdCQlIyClVLejMwdmR0SHVIb0NkNGIrcEp3UFdZTFp6QWZCZ05WSFNNRUdEQVdnQlRhU3dFYmJpbmVDVC9UbFY2S3JFbEIKRGF0TmJqQUtCZ2dxaGtqT1BRUURBZ05JQURCRkFpQkxJYk5BcDlvL0kwSkVNbXh5cjFDM0ZvUmpHNVJZekNpegppWGhXWW1waXB3SWhBSXYxSkVaYW5GSytaanBqMitHQTdOOEREMnIwNUl4V0xFT2NtaEhmQmNoWAotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCi0tLS0tQkVHSU4gQ0VSVElGSUNBVEUtLS0tLQpNSUlCaGpDQ0FTeWdBd0lCQWdJUVJhK0cyQ0dvOENQZHZ2c2hUM281WERBS0JnZ3Foa2pPUFFRREFqQWlNU0F3CkhnWURWUVFEREJkck0zTXRjbTl2ZEMxalkyRkFNVGM1T1RVeE1EQTFNekFnRncweU56QXhNRGt4TlRRNU1UTmEKR0E4eU1EVTNNREV3TVRFMU5UUXhNMW93SWpFZ01CNEdBMVVFQXd3WGF6TnpMWEp2YjNRdFkyTmhRREUzT1RrMQpNVEF3TlRNd1dUQVRCZ2NxaGtqT1BRSUJCZ2dxaGtqT1BRTUJCd05DQUFUYVd0a0t5QXdvcjgvRmg5dW5FTUxoCnAweVpiSUxwQzdySGNDaTNxS2J5SllKSzI3V0tEK0pmV0ttdGYwREV1TmQ5bm9TbzZjZXhiQjI1QmRnMG45TnoKbzBJd1FEQU9CZ05WSFE4QkFmOEVCQU1DQVlZd0R3WURWUjBUQVFIL0JBVXdBd0VCL3pBZEJnTlZIUTRFRmdRVQoya3NCRzI0cDNnay8wNVZlaXF4SlFRMnJUVzR3Q2dZSUtvWkl6ajBFQXdJRFNBQXdSUUloQUs3Mm84ZGVKOWJVCnkzbzNyOVBZQTRsVGpWZkFiMmFocFhrZ1Z6b2VrRUM1QWlBSWlONzRXdmJUOUREVi84aTQyc2N5aEhjMUJvQ2UKeGVWOS9jWEpsN1NTK0E9PQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCg==
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUM0MTN3SDFWOHdZYkhEcHRwU1hZWHhKSFNCWWJmTHduQUwyNVdvdDZCOGVvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFREdyaVNpWGZCcnZ4dWdWUEJmcnRmbDhheS8zdjVvRU96Y21PS1NuUDNJNUhWNDBvQkIyUQo0Z09zbDV5MUZvdW4zQlE5ZnRuYzc1cGNGdVpKa0FiTzlBPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-09T15:54:13Z"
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
            k:{"uid":"550a0886-31c3-4665-a140-5eacbf7f24d9"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-09T15:54:13Z"
    name: example-cca
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 550a0886-31c3-4665-a140-5eacbf7f24d9
    resourceVersion: "498"
    uid: b3fc6785-29fc-4b93-9286-2570a963f73e
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJxRENDQVU2Z0F3SUJBZ0lRWmc4TS8vcVhCSk5zektJRlNNdXFlakFLQmdncWhrak9QUVFEQWpBak1TRXcKSHdZRFZRUUREQmhyTTNNdGNtOXZkQzFsZEdOa1FERTNPVGsxTVRBd05UTXdIaGNOTWpjd01UQTVNVFUwT1RFegpXaGNOTXpjd01UQTJNVFUxTkRFeldqQWtNU0l3SUFZRFZRUUREQmxsZEdOa0xYTmxjblpsY2kxallVQXhOems1Ck5URXdNRFV6TUZrd0V3WUhLb1pJemowQ0FRWUlLb1pJemowREFRY0RRZ0FFaFJSTjcxcEZQclMvT1hxNUcwVEoKd0tGQzNXSGJGdXhMTzJzbUN0SFZVMXcraGt6YS8rV25ubGY3UVNaWSsrOWk4cEhBUWRQUXJsd1diNld1RjJiNQp4YU5qTUdFd0RnWURWUjBQQVFIL0JBUURBZ0dHTUE4R0ExVWRFd0VCL3dRRk1BTUJBZjh3SFFZRFZSME9CQllFCkZEZVB0RE8wMHduVUNUNmVXL2J1YlJscGlaMFJNQjhHQTFVZEl3UVlNQmFBRkRrV0NBOGVQSmJIS2UzM0sxTU8KSFQxczFxOUFNQW9HQ0NxR1NNNDlCQU1DQTBnQU1FVUNJUUMwejZhN0U5NVdPbXI1MmhRY0dwMjAvdmNkUk1EVwp2OTlCT0tveXoxbFZtUUlnV2tLUDZ3TkhVemRpOUh5VXhVMnRZT05xRjloNS80ZjRsT21VT2lJaC9acz0KLS0tLS1FTkQgQ0VSVElGSUNBVEUtLS0tLQotLS0tLUJFR0lOIENFUlRJRklDQVRFLS0tLS0KTUlJQmlEQ0NBUzZnQXdJQkFnSVFFQnRLL1pDa1grWFRYZUNGc2pXVXlUQUtCZ2dxaGtqT1BRUURBakFqTVNFdwpId1lEVlFRRERCaHJNM010Y205dmRDMWxkR05rUURFM09UazFNVEF3TlRNd0lCY05NamN3TVRBNU1UVTBPVEV6CldoZ1BNakExTnpBeE1ERXhOVFUwTVROYU1DTXhJVEFmQmdOVkJBTU1HR3N6Y3kxeWIyOTBMV1YwWTJSQU1UYzUKT1RVeE1EQTFNekJaTUJNR0J5cUdTTTQ5QWdFR0NDcUdTTTQ5QXdFSEEwSUFCSWhZY1JDTEg4cW5Cc3R3Y0lOcgo1MjZ4am1CaXQ0TlRRaStncmJPZVRHeXRmOTRxc1Bpb1dhTi81b2dBOWlvT1hmMEpCdnJWQjFQM2dIQ2VUQVV2ClpwcWpRakJBTUE0R0ExVWREd0VCL3dRRUF3SUJoakFQQmdOVkhSTUJBZjhFQlRBREFRSC9NQjBHQTFVZERnUVcKQkJRNUZnZ1BIanlXeHludDl5dFREaDA5Yk5hdlFEQUtCZ2dxaGtqT1BRUURBZ05JQURCRkFpQnl4NHM5enRNdAprKzJDSVpuc3lmMyt2aUZzMU1OUWNxMG90RG5remwyRCt3SWhBTTF6YlNwbGlKdDJNTzdaVFRQKy82L0puS3pWCmlHbGE1T281UzRjQXFLbjQKLS0tLS1FTkQgQ0VSVElGSUNBVEUtLS0tLQo=
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSU9wMGJKSVpXbmVFbmN2bG9ZVEJPZXZ6T3dRajRDRmNCRDlQY1FKN05VWlJvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFaFJSTjcxcEZQclMvT1hxNUcwVEp3S0ZDM1dIYkZ1eExPMnNtQ3RIVlUxdytoa3phLytXbgpubGY3UVNaWSsrOWk4cEhBUWRQUXJsd1diNld1RjJiNXhRPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-09T15:54:13Z"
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
            k:{"uid":"550a0886-31c3-4665-a140-5eacbf7f24d9"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-09T15:54:13Z"
    name: example-etcd
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 550a0886-31c3-4665-a140-5eacbf7f24d9
    resourceVersion: "499"
    uid: 1b33ea7e-8d15-4787-9622-ab49146d44c1
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJyRENDQVZHZ0F3SUJBZ0lRRElpWmtaemkrK2xHRzh2OGo0ZkU2akFLQmdncWhrak9QUVFEQWpBb01TWXcKSkFZRFZRUUREQjFyTTNNdGNtOXZkQzFsZEdOa0xYQmxaWEpBTVRjNU9UVXhNREExTXpBZUZ3MHlOekF4TURreApOVFE1TVROYUZ3MHpOekF4TURZeE5UVTBNVE5hTUNJeElEQWVCZ05WQkFNTUYyVjBZMlF0Y0dWbGNpMWpZVUF4Ck56azVOVEV3TURVek1Ga3dFd1lIS29aSXpqMENBUVlJS29aSXpqMERBUWNEUWdBRWdXS056WXpjOTJFU0JiM3MKdzcxVFpQU1FIRS93Skl2QzdYNkE4NU9LWmtNeVNjbmdFVmJ6cHJtNEovbmZsNHhWdnVKN0tQWXl1MTE2ZFBadQpPKzJDSmFOak1HRXdEZ1lEVlIwUEFRSC9CQVFEQWdHR01BOEdBMVVkRXdFQi93UUZNQU1CQWY4d0hRWURWUjBPCkJCWUVGRDlRMHQ1cm00UWg3NVkrNUVITG9OVmhhbitkTUI4R0ExVWRJd1FZTUJhQUZIYjBJZHV4ZTZGajhaSzgKSG9wdERzc3ZRTlFuTUFvR0NDcUdTTTQ5QkFNQ0Ewa0FNRVlDSVFES040SXdDQlpIKzNxTjVDMEhLSnI4RmgyTwp2U09rRm9wbjdnRHFGK0hqemdJaEFJMzZRVDZpRjM5QmJPQmh5RkNBSGFWYWFhc2lRRm1NWmd1NWxaa0crRE90Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0KLS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJrakNDQVRpZ0F3SUJBZ0lRTFpZeXZzWUtneFIrUHpYN3FiZGZzekFLQmdncWhrak9QUVFEQWpBb01TWXcKSkFZRFZRUUREQjFyTTNNdGNtOXZkQzFsZEdOa0xYQmxaWEpBTVRjNU9UVXhNREExTXpBZ0Z3MHlOekF4TURreApOVFE1TVROYUdBOHlNRFUzTURFd01URTFOVFF4TTFvd0tERW1NQ1FHQTFVRUF3d2Rhek56TFhKdmIzUXRaWFJqClpDMXdaV1Z5UURFM09UazFNVEF3TlRNd1dUQVRCZ2NxaGtqT1BRSUJCZ2dxaGtqT1BRTUJCd05DQUFUV0EvRWQKMnZCMmEzUXVtWVJqalFOQ2lJQ2lFNS94M1lzUkI1ZTEzNnJ4Y2t6aGhaQ0w2RDdkekFIM3F3OCtYNlV6MmRDVAoyTG1UWUlKbkRLRlczVERHbzBJd1FEQU9CZ05WSFE4QkFmOEVCQU1DQVlZd0R3WURWUjBUQVFIL0JBVXdBd0VCCi96QWRCZ05WSFE0RUZnUVVkdlFoMjdGN29XUHhrcndlaW0wT3l5OUExQ2N3Q2dZSUtvWkl6ajBFQXdJRFNBQXcKUlFJZ1o3cGNGcDgwVlVqSURWK2dxenUxRVo5QlpzYkhGL1lVUnZlSlBpbVhFRzRDSVFEMitDZlVqNkd5dEhueApBZ2psSk1QSTE3Z0R0TFQySC9VUEtVZnVDVmhsREE9PQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCg==
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUdGaUJxSmZCMEJYNm9aQmNuL0VaR3IwVmRneEZuMFNHWWtpREk0QklqQ3dvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFZ1dLTnpZemM5MkVTQmIzc3c3MVRaUFNRSEUvd0pJdkM3WDZBODVPS1prTXlTY25nRVZiegpwcm00Si9uZmw0eFZ2dUo3S1BZeXUxMTZkUFp1TysyQ0pRPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-09T15:54:13Z"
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
            k:{"uid":"550a0886-31c3-4665-a140-5eacbf7f24d9"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-09T15:54:13Z"
    name: example-etcd-peer
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 550a0886-31c3-4665-a140-5eacbf7f24d9
    resourceVersion: "500"
    uid: b7773dee-af1b-4ff1-b88d-ed5c54e75a9e
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    agent-token: OTI5YTZjYTZlNjVhMWRiOTMyYzU4YWRmZmJlOGUzNTE=
    format: Y2xvdWQtY29uZmln
    token: NmMyNWMxOTEwMDQ4Njc3ZGIyMjEwOWFhNDViOWY5MDk=
    value: IyMgdGVtcGxhdGU6IGppbmphCiNjbG91ZC1jb25maWcKd3JpdGVfZmlsZXM6CiAgLSBwYXRoOiAiL2V0Yy9yYW5jaGVyL2szcy9jb25maWcueWFtbCIKICAgIHBlcm1pc3Npb25zOiAiMDYwMCIKICAgIGNvbnRlbnQ6ICJhZ2VudC10b2tlbjogXCI5MjlhNmNhNmU2NWExZGI5MzJjNThhZGZmYmU4ZTM1MVwiXG5kaXNhYmxlLWNsb3VkLWNvbnRyb2xsZXI6IHRydWVcbmt1YmVsZXQtYXJnOlxuICAtIFwicHJvdmlkZXItaWQ9e3sgKCgoZHMubWV0YV9kYXRhfGRlZmF1bHQoe30pKS5wcm92aWRlcl9pZHxzdHJpbmd8dG9qc29uKVsxOi0xXXx0b2pzb24pWzE6LTFdIH19XCJcbnNlcnZlcjogXCJodHRwczovLzEwLjIxMy4yNTAuMzM6NjQ0M1wiXG5zZXJ2aWNlLWNpZHI6XG4gIC0gXCIxMC45Ni4wLjAvMTJcIlxudGxzLXNhbjpcbiAgLSBcIjEwLjIxMy4yNTAuMzNcIlxudG9rZW46IFwiSzEwMDkzNGYxNjU5NGFjZDQ0NmQ4NmRiMTczMzgxY2FiMDM5MTAxOTVkMzZkY2IzMWU3ZTdmNDBiMjRhNjc3ZjA3ZTo6c2VydmVyOjZjMjVjMTkxMDA0ODY3N2RiMjIxMDlhYTQ1YjlmOTA5XCJcbiIKICAtIHBhdGg6ICIvZXRjL3N5c3RlbWQvc3lzdGVtL2szcy5zZXJ2aWNlLmQvMTAtbm8tcmVqb2luLmNvbmYiCiAgICBjb250ZW50OiB8CiAgICAgIFtVbml0XQogICAgICBSZXF1aXJlc01vdW50c0Zvcj0vdmFyL2xpYi9yYW5jaGVyL2szcwogICAgICBXYW50cz1jYXBrM3MtcmVuZXcudGltZXIgY2FwazNzLXJlbW92ZWQucGF0aAogICAgICBbU2VydmljZV0KICAgICAgRXhlY1N0YXJ0UHJlPS9iaW4vc2ggLWMgJyEgdGVzdCAtZSAvdmFyL2xpYi9yYW5jaGVyL2szcy9zZXJ2ZXIvZGIvZXRjZC90b21ic3RvbmUnCiAgLSBwYXRoOiAiL2V0Yy9zeXN0ZW1kL3N5c3RlbS9jYXBrM3MtcmVuZXcudGltZXIiCiAgICBjb250ZW50OiB8CiAgICAgIFtVbml0XQogICAgICBQYXJ0T2Y9azNzLnNlcnZpY2UKICAgICAgW1RpbWVyXQogICAgICBPbkNhbGVuZGFyPWhvdXJseQogICAgICBSYW5kb21pemVkRGVsYXlTZWM9MWgKICAtIHBhdGg6ICIvZXRjL3N5c3RlbWQvc3lzdGVtL2NhcGszcy1yZW5ldy5zZXJ2aWNlIgogICAgY29udGVudDogfAogICAgICBbVW5pdF0KICAgICAgQ29uZGl0aW9uUGF0aEV4aXN0cz0hL2V0Yy9yYW5jaGVyL2szcy9uby1yZW5ld2FsCiAgICAgIFtTZXJ2aWNlXQogICAgICBFeGVjU3RhcnQ9L2Jpbi9zaCAvZXRjL3JhbmNoZXIvazNzL3JlbmV3LWNhcGszcy5zaCAvdmFyL2xpYi9yYW5jaGVyL2szcyBrM3Muc2VydmljZQogIC0gcGF0aDogIi9ldGMvcmFuY2hlci9rM3MvcmVuZXctY2FwazNzLnNoIgogICAgZW5jb2Rpbmc6IGd6K2I2NAogICAgY29udGVudDogIkg0c0lBQUFBQUFBQy8weVJNVy9iTUJDRmQvK0tWNEtLcExxTVpOY0lZaVFaQzNUcDFNMnVCNFk4T1lRa1NpV3AyRWFVLzE1UWFodHY1QjN1M2ZmZUtRM0dWd3czTjZBektXd2ZiK083YWpwVlExaHNNWTZnc3drb0YzdDhndEJRc3ErLytpSklYK01RMjNzSXVxNFdqdnpRQkJ5dVpydVRmWkpIc3FGUWpTRWJSRDA4VTBQaFZybXcyTWROakdlVnNScThPMW1JTnBpV3NMekxHUTRSeUY5OG9GYUZCc1lMcVlKNUpZamZZSHpOcnJib2daNTRwbVVnaUNFNnk3TDdUWWtsZUtacVA3UjRuTlJIcUNGRUt5bFNpQXFySEFrMjkyV2U0NlVibkdkWUpwZWtUWFR5UGZtUi9Nd1hWZWRRbVlaZzdNem55YjJTSzBMamk4K1RGU0Y3TXhlam93Zm9ibzZMd0hpY1pITWFualRTbFg0b1JQR0Y2L1IvYzhTejlIUzNpVkFqZ29OUUtNVjJoL1NYVFRIaTZLaUgrTlloM1pkaWUzaGJyZDkzS1dZOVliSHVGN3F6aEJHbmw0anBTR29JQnpyM3hsMyswakQrTnYrVDNUdURPQVl3cm9kL1pOUDFQMUoyNUlOMFlRcDQwbDc4R1FCc3RlK21LZ0lBQUE9PSIKICAtIHBhdGg6ICIvZXRjL3N5c3RlbWQvc3lzdGVtL2NhcGszcy1yZW1vdmVkLnBhdGgiCiAgICBjb250ZW50OiB8CiAgICAgIFtVbml0XQogICAgICBQYXJ0T2Y9azNzLnNlcnZpY2UKICAgICAgW1BhdGhdCiAgICAgIFBhdGhDaGFuZ2VkPS92YXIvbGliL3JhbmNoZXIvazNzL3NlcnZlci9kYi9ldGNkL3RvbWJzdG9uZQogIC0gcGF0aDogIi9ldGMvc3lzdGVtZC9zeXN0ZW0vY2FwazNzLXJlbW92ZWQuc2VydmljZSIKICAgIGNvbnRlbnQ6IHwKICAgICAgW1NlcnZpY2VdCiAgICAgIEV4ZWNTdGFydD0vYmluL3N5c3RlbWN0bCBraWxsIC0ta2lsbC13aG89bWFpbiAtcyBLSUxMIGszcwogIC0gcGF0aDogIi92YXIvbGliL3JhbmNoZXIvazNzL3NlcnZlci90bHMvc2VydmVyLWNhLmNydCIKICAgIGVuY29kaW5nOiBneitiNjQKICAgIGNvbnRlbnQ6ICJINHNJQUFBQUFBQUMvNlRTelk2cVNCd0Y4RDFQTVhzekFSUVZGM2Z4cncreGhBSUxDaFIyZk5obEk5MkkzVzE1ZWZwSm04NGtrK25NM016VXFuSVdKNmxUdjk4L0Q2SWVDMy9ETkpac3pUQkkra2dOemhpNkVJd2gvVkNnR1FMRmhMVHY3V0tDOWVvbmd0TzJnK3cyandJQ1BsSnFPSjNiYUNjRWdSWk9QSGExc1JFNXlZUWdCQlZYUHVQdjljdnExbUM3elZPNGgrTjVIa3FxT1VsSGpwd0RrV3pHQ2RXUnBIWkl6bmR1OXdlRFNQNEl3NWJhb1JTZm9XWWpQWEhrZW1DbkZMVE95ekVjZzBQWTFhOUZWei8vdGR4NHRLL1BtdXA4NC9jRkcxc0xnOGpaMTUyQXFJbFFRTXZyejJxMEYvMmd6WDB6bUVuMm9UeXd1M2Rqd2VBYzIyaFIydVhrbE8xY3A2cDJXZGtOVlVlUGNUajdhVzdmUHVRNnozcEdYVE54Q0tqN05DSHBaWVk5YzdrSVc0TjdWQk9Wa3l5MmRpQTJKZ0pCUUhrZWg4Y1RHcW9wTXJWWWMrQUlubHo5MkN5MklvUnl1a2JEMlFpZHpUQzh2bW03U0NJdWwwZG5lNW03cFl5L05taVlGamxISmF5ajBzTmw5STVBelVQeHV1dWY5VUtKZG04c2JnZzQ5QjdHZzVkd1o0V0FZN0JxNEZSZ0J1Wjd6T215by9mSkxSaXBiMTlxWEZxVG1VcGN0Uy9YZGJ1Wkc4Y1BPMmpLY2dYUEtDdnBVaCsyVDhGUkhIdTNxRjdqUzcrME5xbTA3TFZTNWJpLzlLMi9xZkRORWo5K0dBOUdOQ1IvcC9WdjdFNmY3SkxoVDNaSmYzRDlSV29yZGhqOWVaaHNwb1hPNVA5bGgrRTdkcmxCUnFaRFdXc3U0YzVsYW9lRWp2dXY5bDhwLzNWMkEwelNDMnNxOVpRNXdWVFd6UklORVhlTVlGV1ZhK3MyYnNyaktnajMzTVorUm5NdDZjc3pQYzRhZlEyRGUyVUtrc3gzODVkbW5oRC81ZlBqdVQrMXJxOStpQTFPNGIremkwclArSTdTOTVJVWNKcGlKa2kxY2lKblppNTNreUtKRGVsSHcybHZxU0svc29aMFR3R1paa2pvekNtUnRvQ3BZdnVXUnRjMGF0NGNxNTRWcStnOGtXaTZtcjNjVG15THU1Mmh6MXQzMUozMW9kMS9vdlRIQUNLZUdRUENCQUFBIgogIC0gcGF0aDogIi9ldGMvY2x1c3Rlci1hcGkvazNzL2pvaW4uc2giCiAgICBwZXJtaXNzaW9uczogIjA2MDAiCiAgICBlbmNvZGluZzogZ3orYjY0CiAgICBjb250ZW50OiAiSDRzSUFBQUFBQUFDLzJ5T1QyL1VNQkRGNy9rVUQyKzJhVkZqN3ordFlLVnk0MFFsa0RnV0RtNHlyazJ6ZHVRWnVvdFl2anVLSXhBSGpqTy8zM3N6aTFmbU1VVER2bHJnTXczVUNVTTh3Zlo5Sm1aWXdjbUh6dVBEbHZFdGhjZzRlWW9JZ2tobkFZdk53b2VDTkh0OCtuaC9YeTJLVGVjZ2pPQW10N014SmluV0xXenNFUmlaU3BoNmpmZTI4MzlQQnNaM3BoNHVaZXd4cG1GZ0pJZkhsSVFsMjFHenZ5MC9VdXpIRktMQWhjeFNhZ2ZMb3FzcGMxZXZLeGNHdWpNa25jazJkcDZ5ZWQ2eTZWSjA0VW4vc01kQjkrYk5xaDJKY2hrckprSGJvbW5RZUpHUkQ4YXNWM3F6M3VxVjNoejJ1OTMyZjJRM2srb0JxcDVPSzdSUGhNM2JGYjdpY2dINzRBVDE5ZlhFWUxESEV2WGk1cVo2UUJ1aDZyV2FQVHBUaDN4RTY2RHE2WFZWSFovN2tOR09VUFhQYWJNMHIzOHBYRjFoekNHS1E4T1VYeWdmb0phc3ZzUm1ibnMzeDNXa1U1R1BML2gzODZmODl3Qk1ldmJyK3dFQUFBPT0iCiAgLSBwYXRoOiAiL2V0Yy9zeXN0ZW1kL3N5c3RlbS9rM3Muc2VydmljZS5kLzk5LWV0Y2Qtb25seS5jb25mIgogICAgY29udGVudDogfAogICAgICBbU2VydmljZV0KICAgICAgRXhlY1N0YXJ0UHJlPS9iaW4vc2ggLWMgJ3Rlc3QgISAtZSAvZXRjL3N5c3RlbWQvc3lzdGVtL2szcy5zZXJ2aWNlLmQvZXRjZC1vbmx5LnNoIHx8IGV4ZWMgc2ggL2V0Yy9zeXN0ZW1kL3N5c3RlbS9rM3Muc2VydmljZS5kL2V0Y2Qtb25seS5zaCAvdmFyL2xpYi9yYW5jaGVyL2szcycKICAtIHBhdGg6ICIvZXRjL3N5c3RlbWQvc3lzdGVtL2szcy5zZXJ2aWNlLmQvZXRjZC1vbmx5LnNoIgogICAgZW5jb2Rpbmc6IGd6K2I2NAogICAgY29udGVudDogIkg0c0lBQUFBQUFBQy80eFNUVy9qTmhDOTgxZThxR3BzZVV2VHNvRnVzWXJTMDU2SzlwRDJaanNHTFk1dHdoS3BKYWxzZ2szK2UwSEpqbU9naDU3SW1Ybno1czFIWjNUWXRNNjI1TUxMT01NUDVsOThvS1lLTmZ6QmZnZm5UN0x1Q0p5ZlVXV1N6aE1rYVo2d04zYk8zenZaOU9sWGhEMEtYNStwK2p0SUYvQUtUd3JjWUpSNzhmZ0RyUXlIY2pWZVBoYnJ5U3BEZ2VsRXJITFJqczdNMHUyN2hrencvNWQ3ZE9IdFdWRkF1djNUYXJsYWw4dEhyQ2RDRlBBQ0JmVGVXRWNiY3M0NlgwNG5Rc1NxcmpOK2MxejRqZEtPcWxDZlprSUJuQ05KeHgvNzdSVmtDYXVrSjZRNXRHRmlJbzRMbitFR0I1SUt2TUo4MERtL0Y0cWVoT25xR3EvWU8yckJ2MkgwMDgwSVJjRW1HWGF5OWhULzVHWEYzcGlTUVpacHpueHN6cGRwdElVbjkwUk9WTEk5TGp3ZlFtd0pycEJjQWRSV1VLaVVhS2paa2t1d3h1c3I2RmtIekpqMkcxdXJ2cTBsYnNCcEVOaERsbkUzU1RyZWFhTUdOMjhhYmZBcHp4S3MyUnVyYkdkQ21ZNHJHWkNrZzRDcjVySklNNkJ5cHF5aE1pb1JWZDM1UUk3TFZzY0JpUmhoZW9jbDB2RzRoK05uekxNTUpYS3NjWHNicFJEU2lCdnNRZmJKYzdIZlJSUUlCektNbnFtQ2E4QjNTTkpaY29tem5YNVhmNnA0aDkvdyt5QVduNURqQ3o1bkdWdCtYUE53YWNlRngxOFBOREJsQ1c1S3pJYUJuVHVsNm1DUjloYnVMelgvbzczWjFUSWFiYnBBUG1yS2NYZUhFNWdqejdKc1lFM2lxdU0ydVRYMXl4ZjhzZkE0U044emtJSzMxa0R1QWpubzRORlhudUtoTTBhYlBXSUtZakoyMWlFOWxjUHAvUVhCNGtqVXh0bmhXMmRkMXlTNHY1Mno0OEtYbHluMHh4N3ZtZ1hka08xQ2JPdk1OY0d2c3l4RGtoNFhQc0Z3Z09COCtKVGdmS3VONGxJcFI5NlgrZnp6ZERhZFRYTndyclNYMjVxNDNKTUpIKzFXbjJoVzdPS3RyQW5PMWpVNTNrZ2o5MzJWYzlCWEIxSmRmZVdyYXR1cEQybVhVQm5wZFVYMUZud1k3VHVQa2EwLzJPQnh5NEtUTFVaSFhkZElid3A4bHpxTThNL1hoejlaL0xKK2d6bjdkd0F5SEp5OFFRVUFBQT09IgogIC0gcGF0aDogIi9ldGMvY2x1c3Rlci1hcGkvazNzL2Jvb3RzdHJhcC5zaCIKICAgIHBlcm1pc3Npb25zOiAiMDYwMCIKICAgIGVuY29kaW5nOiBneitiNjQKICAgIGNvbnRlbnQ6ICJINHNJQUFBQUFBQUMvNVJhYlhmYnRwTCt6bDh4UnVrWE9SZWlaSjF1dDhyS1dXK1RkbjJiNitURTZVM1BPcWtPVEVJaWFoSmdBTkNPNHZpLzd3SEFGNUNpbk9STEloS0RtY0VBZU9hWm9YL1lpNjRaajFRYVhBdWhsMUprZEJGTzNjTXRsWW9KdmdoUDNITkNORm1FcytxQnlVVjRQOW1QamgvY0MwVzVacHhtaTBpV1BJcXpVbWtxTVNsWVpJYVZscVRBcW94anF0UTRGbm1SVVUzZFRMSW1qQytpV3lLampGMUhjU2JLSkZLeFpJVldVVUVsTmxMUnpVemhSbE50VXQ2eW1DNXVaaXE0QWhRMlMwQ3dBRE5JSlh5QUwxK2dMNDNKbW5KZEtkRkUwNFVzT1dkODdWNXB5YWhhVENmdUtXTTUwNHRLMkhxMUxHVzJTTFV1MUR5SzFsU1BiMlpxeklRdjBwVlhaVjY5aU1seXhUSmFQZVZNS2NiWEMvdXdJaXdMcm1BUE1LM1hrakFaVVg3THBPQTU1UnE1MVl4M0Rkc2czSjlmWEw0OWUvbHkrZnZzY25uNSsvbnI1Zk5YN3k1ZXZqcDdQc2NQQ1BZV29HVkp2YmhVcXcxZW43MzkzMFZvL3AxSHBaSlJKbUtTbWRNeGowU2h6WTlnRDJLUjU0UW5nRzlCczV5S1VzTnBsTkRiaUpkWjFxaDBJVU8xeE0rVENhcmlRVFpISTdnUGFKd0tRSjB0blVONGpJTHFNSkdNU20wbDYybUF3djlHY0hwdzRrSjBCOVpxTExnU21iOGFKenBGY09MNWRYcmFrZjd5eGNhZ05tWUM3OW15NThHOG80bm5ES0Jmejg1ZnZuZytCNk04dkQrWlAwSGhDWG9JNkNlbVlWcnJvanpwcWlyVklud1d4RVJSQ0Z2OXdIaFFIYmtSREJtaFBLRUpVQ0t6elQvZ2p1a1VuREpQU2FrUVBIMGFPRTlINXVmeENDVFZwZVRtZ1NvU3Q3ZWlub0E1aFlrTFYrTzRpVDdVM3NPTFA4L2ZPdmZGSGJkcnVRTDhHY3hpM2J3NEZYY2NNSGF2Ykt6cjRCdGZBTVdFYzZFaFRnbGZVOUFwQlhISHFRU3hnbkFLV2tCNGdtcWxzMFpwTGhLbmRQYU5Tbk9SVUUvbnJEMDhSVkZ2dzVXN1RMWHJWWFFtNXIweTc4ZUtmYWJWNEQza053bVRnQXR6aTZZRzJTSUVCd2VnUlJtbnpxZURBN2lMQWNmd1gvYnh0RlZ4Y0FCcXcrT244QUFIQjBHU0FGc3RyR0ZoL3A4aXVGYUxLU2hLYnhZb1BJcUpiczJQdW9lMTBtVCtsN2x6ZmpBVWJwbDI3ZE5tN1hGSzQ1dWxOTWRIVWhlRGxaRFZiSmFaZ3djUjFYRWtDWTlUS2cyc21udXhZdXZ4aHVTWkJ5MG9PdjU5cG41eEYxNUZ4MDhoRWNFZXJDVXRBSDlrQ2c1L09WLys2L3p5OHZ6aXQrVS96eS8rZWJiODk5bWJxK2pEWWEzRUdEVE9CNkdQZHY0b3BFUUI0VUEvRlpJcWsyMUFHTlJtWEduQ1l3b201NEJPaVFhZE1nVTVpVlBHS1NTQ0tuNm9JU1czZEE3aFVlQzhJa3pzOU9ycURQOGZ3WjhuK09mbGgrTytpNUJTa2dEbU1BMUdLRWdFYjhDaEFqdzFIRW9QaU1NcHFtSjA1U0c0MCsrT3VEQUpzcVFkdll0d0dvWDNqZWdQUHh4SER4N21WUmdCb1Q4SEJXd0ZWNzAwb1ZJaWFUSldLWUlQVDgzOTRNRjRlRHhvSEZteFFPYUFWNzRjL1ZRSXFSVUtqaHd1ek9HUHl6ZlRWcGRkVUIvZVNxNm9odk5mTDRNeUorb0dKai85RkRoRjhQcmQ4L29uTHN5RjJiWmtnY2lIcVdEVU4zRFZHUWRNUDlZbzV0MkxUcEFxQk4wSm5VRS9nTFU3SGpoT2d2R1FSQkFuZ01MWDc1N2JpeGtuRUhWT1RDTHVlQ2FJdTN4czVhZk11SlNabHkrcmZiSnZzYnBjdlFTTVk4RTVqVFd1YytmMFI4QTRKNS9zQzVpZVRCcEViNmdJQ21pbWFCRGV0N2wzL3FTWmZ6SjVnTHMxMVlBL0F0WXdCZndLOEpDU0ZXc1NJdFZ4NmtPL0o5dEgwczZTTy90cjczQ1cyU041Y0FBVjVBNE9PL3oxem4wRmNZMWVnL2ZWQkhCK3dFcUtITFpXWVJsQzVaekpiVDRzMWl0U0RzdTNqT3FVU2dwTUFSZDlZMFRidE45VGZtVVFveHRKVmVhREVUSU1NRHhTS1RuNThUOVVtVnNQUm82djFlUDcrM0Q4WUpqckxvMDlYL3MraGxPTHBtYkVMdGVZNlduL0I1aW9icXNmRGxxbHYrVXo5bHlZdld4ajJpN0FxcHZqb1ExK01BY2c4SG5wdjErOHVUeC9kYkVJL1VJRHRwanI1ZHV6TjI4WGxxK0c3ZUVHbFg2cldiOG02S2JJeW1aMUpyNUttMzNXM04zWmxTZ05qQi9aaDV1WkFvd3IzYU1lUHBtZE1RTFhqQk81TVFldHpvaENRblhpWmNtUlk0c29iTlVETW9UeDJCQm1xSVBWRFIwNnJobmdvd2JiN2E4bXpoRWdwa0ZTQzIzZzJVUU5pYXppZGpOelNiQVhxLzg1djFnK1AzOHpmeElPdkkwZWJtWUtXZTVlcTBtSldxcU4walIzQ09uQm8zc2RheDhqNjJsS2s2b2lZQ3ZvSzZxQXRKMXZwUUZqTHZCMUp1d3g5V3ZBQ2pHM2k2MlNHK2tXazFTNlk3UitTelJCY0JESUdGZXErNWFjS3g2NE1yVXNpMjllQ0ZPWXhKcmRVc0Q0WThtbzN0TGZITWlLQTczNEtCVWMvb1dlSFdWZk1yRWVvV2R6T0ViUHJ2NUM4T0h3VWU1MzNEbmNLMVp0ZTNsTm5kQ2lYWFBrcXVzb2xqU0pTSkl6UG03bDNMeUM2SFFSU1VxU3pXZEhXSG9GdXEzQkc3THlpQzByR0pteHpOVGFQVHVsb3RLL2ZuWmNaNEJ4SzFtYmJ0OGdJS1ZPNFM0VkpHZUFCUnorclFTM1B0K1BIVVVZRzgzbmZDWHNEMDV5K25Eb0UvV1JGM3B2eGFiamNUdU51RWlvcXFtZFVmQ0QyOVM1R1pnL3RPSDlEcGR0RnNlUzNOV0R4aUx5Qy9DVDA0T21GRldwdUZ0bVl2MlZzL2EzS0NVbm1iUFBCUzdJbWtxVDJHWVR3T1h3eGRFR1hwd0ljbjBic1k0Nmd1Tk1yQ3RLNGNocWt5aXJEa2hMVXl0MitPNjNGMi9mL0xMd3JwdGhMVEpHVmJNZ0pzdVlTczFXTERZRmVrL1pLUXFkQW12VW1VeWFMR0U3VEthZ2E2MFdrbkc5Z3NPbUFmYWUwMDgwTmpkK1g3M25wa0NZUUh0Z2UzRHIzLzZhODFnamx1cTRZdmFueVFRNlE0RXA2NXFOTHlRdGlLUnRkdTJXYmdQZ0pLblNRdElXbmZvNzJzczNCQlFuaFVxRk50a0ZyaWxVR2hJUVBOdUE0RUNhaXNvUlphY0hEUmczWVZaRERTZzM0RUxlbjVRd1JhNHptclJoYnlxb2tqTU5qTnY4MUhUa3FoSnphRjB0SkZaSzdXbHRib0pSMXltakhTV2ZkeGhwNDQ3WmhLRWxTcVhiNkk0SHg3cFZJUlNTZWtYeWdGSzdxN3NTU2p1NHpSUlNvVFF3QlNWZk1kMldmQmJBMVViRk9oc24wYzhUYklJWE05TlQ1YXNtekU3QVZGeVB5KzlxTEdRYnNPU0JTazR6VUZScnh0ZXFhUjdzMG9lQ1hTaHZMRFh0Rlp6N2w4UFBKNWxZcTJwMzJzS2pSUXlqNVR2SjJ1N3F5elFtWEdGVUV6WUxuL0NsYm5IQTRWKy9YZndCNzR6TVlTOVVOY3VNeWE4c284QXBUWlExTUlaek53VHVmRnVpbnBNMUJTSE5jL2ZBb0FGS1d2ZWdONHRwVUhMTk12RFplTlZocUVLajVRWUJ6blQ3ekpwYjZubjcrMHoxQUN3V1paWllPbmpkRkJJME1RNDJpb0ZvVGZOQ0srVFZIZFU3VDBxc3dMTU51cTJkdHEyNlh1VlRrRlRMalNHK2pKc0NWN2tLcEZsM2VIUlUvNFluTUIyTkFwVlJXc0QwUjNlcnQyK1pTYXFZRmJ2dW1UL2NZVzdkTUZWaTNlRGNTYVkxNWJ1YTY1Y3ZYcDVmL1BIbjhzM3JmMjMzMXp2OThncDhZOEY3aDlBYk1LM0Jkc2IzTSswUmFwcmJUYmRtMGVGOFpvMVJRWlM2RXpKeDFiRFhqck5lSHpVWDFldE1tZXhwY2x2VDRERVBNZEVRRlZKWVJJZ2NXaGhMaWNpanNtUUpuTGE2SFYyeTdhYjJaYzFWVEM1a2NsbElzWllrVjF1RlFWTTNkeUxYcjhUTVlzTWpRemt6eG04NitHTC9pVXNwS2Rkb3RHdHVUMzZyTWRmdjdGbnFNRzY4VS8zU2Z3K080cVEvd2ZXS214WGhHRHdOb3o2YjIzWlZhVkhZdnAxY2RadHkzVmlhRmZnOW5LTktraWRMYzRNM28xNVh3V2p0aVFDMmxFam1jUDhBVDRJSFB6V1h2TFRKZEVsMW5QVDFQQ2JYOWR3SC8rVGFuTlFreW1sK1RTVnFHeEZiZXZ6ZS9tRDZ0djJtdlNaZjdpaDRYQUw3V3pCdUgrdDVPUG02ZDlFZHlUcTdYVlZmSHhXMDN6dWpiOUJqS0ZxVVhCdDRDWi9CQXFid0lYam9iNFJyUGpNKzZKak9GQUkwWEp1aHh6d3dKVTFIQUZXbDF2SDRobTZHQjJLcDRYMndqU2dzQWF3M0JZVVZZUE5SQXlidWc5M0pVQ1V2aXU4bzVFVXhYSU04V25LTHdxdTRlK0F5VEZWdG1lNHpWWitrTytiZUpaUDFCRGRtWGVwZnY0YnJXOW5CYm5XOWhFN0thVlEzR1hIU1lRS21nMUR4Z1A0eTdHSGVrUVdic1NaNUR4Q0oyV1RTeFlXcWlxdyt2ZTVtZHp1WFZyV2RiQ2NBeUVwVGFYSit6bmlwcWJMQmhscjBodEpDTmV3QWRUNi9mb2ZTVHVBTWF2dUVZaDlPSnFPUi95RzBaVGQzaEJtaUM2Wks2ZHJUQWt3ZG5sTm5FbjJkck13Y1YybVZieTJnTE5EMjl4ZS95QnR1UFgwRjBmNXpnZ3RLcFgwYytsRGtJMTU3MnB1VS83aDJtL1NMM2VxKzRwdGhPOTQ1K1I1c0h1Wms5UVZyNnpHaHRGK1ErWjkwTzMrbTRyb0JCd2RndXd2Vkg2WTBGN3lXUWp0T3RodmQ0WlFGaEphejg1ajIvN2pGb25FOWlGblMzNmVxbGZCSXIrSUtxcS9JKzJwa1NTZmFWOXZmc2ZmVjlncjMxVk40TUEyTzkwRmxyWFlFUWZObHV2dCtoSGFFYnl0YTNWNkkyWjVlQlM0NFJkMU14aVFDbkRPZTBFS241dk5VVGo3VnYvY0FteVFGWmxwTFJneDlzSVNrRGJUN280M2VoZXQ4TVdZS2lGZVJ1QzhDL3o4QUhBOHRodjRrQUFBPSIKcnVuY21kOgogIC0gInNoIC9ldGMvY2x1c3Rlci1hcGkvazNzL2Jvb3RzdHJhcC5zaCBzZXJ2ZXIgdjEuMzYuNStrM3MxIC92YXIvbGliL3JhbmNoZXIvazNzIgo=
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-09T15:55:16Z"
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
            k:{"uid":"1057a088-8aab-41f8-bdf8-d679f107d8aa"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-09T15:55:16Z"
    name: example-hqfbr
    namespace: released
    ownerReferences:
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesConfig
      name: example-hqfbr
      uid: 1057a088-8aab-41f8-bdf8-d679f107d8aa
    resourceVersion: "788"
    uid: 4b2aa710-b2b8-4f3f-8edb-b6e23970a1d6
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    initialization: eyJ0aW1lIjoiMjAyNy0wMS0wOVQxNTo1NDoxM1oiLCJmaXJzdFRpbWUiOiIyMDI3LTAxLTA5VDE1OjU0OjA3WiIsIm1hY2hpbmUiOiJleGFtcGxlLXdqcnp4Iiwic2VydmVkIjp0cnVlLCJjbHVzdGVyVUlEIjoiYTZkODM3NTktODY3YS00NDQ3LWJkMzUtYWVlNzVlZGEzZjA4IiwibmV0d29yayI6eyJzZXJ2aWNlQ2lkciI6WyIxMC45Ni4wLjAvMTIiXX0sImNlcnRpZmljYXRlcyI6eyJjYSI6IjNkNTk2MzUyZjQwNWY3MzFhMzBmZDg5ZWViMWRhYmI1ZDhjYzU5ZmI3YzkzZGMzNWUyMjgyNWZjZDU3OWQyMmMiLCJjYS1oYXNoIjoiMDkzNGYxNjU5NGFjZDQ0NmQ4NmRiMTczMzgxY2FiMDM5MTAxOTVkMzZkY2IzMWU3ZTdmNDBiMjRhNjc3ZjA3ZSIsImNjYSI6IjNjYWY4NzRlYTIwMWRkNTQ5NzFiOWY5MDZlZjZkZGZjZWZmZWUwMzgzYzY0MTZjNzVhNDcwNWVhM2ZjOWZlNGIiLCJldGNkIjoiZDM4MmMwMDAzOWZlMjZhM2IwMTk2MjAxZmNlZmQ2YWViNzdkZDlhZTY4ZDExNTg1ZTNjODM2NTBjZTIyMzY2YSIsImV0Y2QtcGVlciI6Ijk1Mzg1ZjVhOTFlYWZjMzcxOGY4N2E0YzBjZTc2MmNkNDMxZTY1MjRmZDhhOWJiNTVhMTY4YjhiNWQxNWMxNDAiLCJwcm94eSI6Ijk4YjgwYzBiOTQ0OGI4MTE4Y2MyZDU3NDRlYTg2OWVhZmRkMzczZDY0MDRjNDRkYTYxY2I3NjcxMTBlYzc1ZGYiLCJyb290IjoiNmYwYWUwYmZjNzQ1NDM0MDg3ZmY0ZmVlMzI3MzQ5ZGY4MzczMDU0OGYyN2FlM2E0OTE4NzViMDg4YmZhNDFlOCIsInNhIjoiMDBjODhiY2IwN2M4Yzk4NDVlNjQxMGJkYmM1YzVjYzZhOGI2MTAzODU3NGM2OWZiZjNjNjRkMGZjZDQyNWJjZCJ9fQ==
    revision: MTc5OTUxMDA3NA==
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-09T15:54:14Z"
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
            k:{"uid":"550a0886-31c3-4665-a140-5eacbf7f24d9"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-09T15:54:34Z"
    name: example-k3s-records
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 550a0886-31c3-4665-a140-5eacbf7f24d9
    resourceVersion: "617"
    uid: d661fd1b-ba20-4fec-9d46-890ac03d90a1
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    value: YXBpVmVyc2lvbjogdjEKY2x1c3RlcnM6Ci0gY2x1c3RlcjoKICAgIGNlcnRpZmljYXRlLWF1dGhvcml0eS1kYXRhOiBMUzB0TFMxQ1JVZEpUaUJEUlZKVVNVWkpRMEZVUlMwdExTMHRDazFKU1VKd1JFTkRRVlYxWjBGM1NVSkJaMGxSVkRGNGFqWXJRM2M1ZVVKQmFFcHNRVloyTlU5TVJFRkxRbWRuY1docmFrOVFVVkZFUVdwQmFFMVNPSGNLU0ZGWlJGWlJVVVJFUWxweVRUTk5kR050T1haa1F6RnFXVlZCZUU1NmF6Vk9WRVYzVFVSVmVrMUNORmhFVkVrelRVUkZkMDlVUlRGT1JHdDRUVEZ2V0FwRVZFMHpUVVJGZDA1cVJURk9WRkY0VFRGdmQwbDZSV2hOUWpoSFFURlZSVUYzZDFsaGVrNTZURmhPYkdOdVdteGphVEZxV1ZWQmVFNTZhelZPVkVWM0NrMUVWWHBOUm10M1JYZFpTRXR2V2tsNmFqQkRRVkZaU1V0dldrbDZhakJFUVZGalJGRm5RVVZoY25saWVqRTJiM0YzTDFka2NTOVRWblZuUjBFeGJIUUtOa2xCYTFJeFFqWmhNV0VyYUZaUU9EUmlZbEJXWVd4eFlteEZaVkpPTTNrdlNuTjFWRVpaVm05SlJUZ3ZVelJFUVdkNE1sTkVWWEF6UTBjdk56Wk9hZ3BOUjBWM1JHZFpSRlpTTUZCQlVVZ3ZRa0ZSUkVGblIwZE5RVGhIUVRGVlpFVjNSVUl2ZDFGR1RVRk5Ra0ZtT0hkSVVWbEVWbEl3VDBKQ1dVVkdRbkZyQ2s0MFNIRnhibk4zTVZwVFQwMVVOMlUwU25BMU9HRlVVazFDT0VkQk1WVmtTWGRSV1UxQ1lVRkdUMkZIUTJGUGRFSkJaelZPVVc1UWIybDNObWRSYWxjS05uWkNRVTFCYjBkRFEzRkhVMDAwT1VKQlRVTkJNR05CVFVWUlEwbEJMM1JTVFVVM2JFVjRLM1pNZWtWTE1YQmpRMkV3S3pOblV6aG5WMkZHWTJwSU5RcGxkVEZNWkdGaE9VRnBRbFpoUlRkM1dFcG1UR1ZSWlc4NFdtSnVVbkJ2TnpCSVZWUXdNVVpuWjJGNlYzQnZha3RJWWtOMk1GRTlQUW90TFMwdExVVk9SQ0JEUlZKVVNVWkpRMEZVUlMwdExTMHRDaTB0TFMwdFFrVkhTVTRnUTBWU1ZFbEdTVU5CVkVVdExTMHRMUXBOU1VsQ2FFUkRRMEZUY1dkQmQwbENRV2RKVVZOdldEaExObFV4WjBsWWVrczFUbE5JTWxwM1ZsUkJTMEpuWjNGb2EycFBVRkZSUkVGcVFXaE5VamgzQ2toUldVUldVVkZFUkVKYWNrMHpUWFJqYlRsMlpFTXhhbGxWUVhoT2VtczFUbFJGZDAxRVZYcE5RMEZZUkZSSk0wMUVSWGRQVkVVeFRrUnJlRTB4YjFrS1JIcEpkMDVVWTNkTlZFRjRUVlJWTVU1RVJYcFhha0ZvVFZJNGQwaFJXVVJXVVZGRVJFSmFjazB6VFhSamJUbDJaRU14YWxsVlFYaE9lbXMxVGxSRmR3cE5SRlY2VFVacmQwVjNXVWhMYjFwSmVtb3dRMEZSV1VsTGIxcEplbW93UkVGUlkwUlJaMEZGWVhGQksxVndTV1JpWjJaV05Fd3lWR05rTjBKeFQwMDBDa3c1WW1GR01IWjZTR0ZsT1V4T1YwMHhRMHRXUlZsM1ZFVnRhVVZsTTJSM2NrNU1lR0l2VVVSVE5WQTFiV1ExVTBSTGJYUkNRV2ROU3pJd2NtNUxUa01LVFVWQmQwUm5XVVJXVWpCUVFWRklMMEpCVVVSQlowZEhUVUU0UjBFeFZXUkZkMFZDTDNkUlJrMUJUVUpCWmpoM1NGRlpSRlpTTUU5Q1FsbEZSazloUndwRFlVOTBRa0ZuTlU1UmJsQnZhWGMyWjFGcVZ6WjJRa0ZOUVc5SFEwTnhSMU5OTkRsQ1FVMURRVEJuUVUxRlZVTkpVVVJpT1RSUE5ETXZOMUFyV2xOU0NsUkxUM0ZvVnpCbldsbHlTV1JFYkdaTVJESldRbEYzVmpSaFFuY3dRVWxuV2twelZVOXlWVTlrY3pRd1l6TmFPVTlySzFSQ01qa3piWFpvU1VwRGJGQUtkMnRLT0hwM2JEQjFkemc5Q2kwdExTMHRSVTVFSUVORlVsUkpSa2xEUVZSRkxTMHRMUzBLCiAgICBzZXJ2ZXI6IGh0dHBzOi8vMTAuMjEzLjI1MC4zMzo2NDQzCiAgbmFtZTogZXhhbXBsZQpjb250ZXh0czoKLSBjb250ZXh0OgogICAgY2x1c3RlcjogZXhhbXBsZQogICAgdXNlcjogZXhhbXBsZS1hZG1pbgogIG5hbWU6IGV4YW1wbGUtYWRtaW5AZXhhbXBsZQpjdXJyZW50LWNvbnRleHQ6IGV4YW1wbGUtYWRtaW5AZXhhbXBsZQpraW5kOiBDb25maWcKdXNlcnM6Ci0gbmFtZTogZXhhbXBsZS1hZG1pbgogIHVzZXI6CiAgICBjbGllbnQtY2VydGlmaWNhdGUtZGF0YTogTFMwdExTMUNSVWRKVGlCRFJWSlVTVVpKUTBGVVJTMHRMUzB0Q2sxSlNVSnVWRU5EUVZWUFowRjNTVUpCWjBsUlRqVkROMEpaTnpCRlZtMHpVMGwzTVVzdlJYaHlha0ZMUW1kbmNXaHJhazlRVVZGRVFXcEJhazFUUlhjS1NIZFpSRlpSVVVSRVFtaHlUVE5OZEZreWVIQmFWelV3VEZkT2FGRkVSVE5QVkdzeFRWUkJkMDVVVFhkSWFHTk9UV3BqZDAxVVFUVk5WRkV4VGtSRmVncFhhR05PVFdwbmQwMVVRVFZOVkZVeFRrUkZlbGRxUVRCTlVtTjNSbEZaUkZaUlVVdEZkelY2WlZoT01GcFhNRFppVjBaNlpFZFdlV042UlZwTlFtTkhDa0V4VlVWQmVFMVJZVE5XYVZwWVNuVmFXRkpzWTNreGFGcEhNWEJpYWtKYVRVSk5SMEo1Y1VkVFRUUTVRV2RGUjBORGNVZFRUVFE1UVhkRlNFRXdTVUVLUWtOWFYyaFJiR0ZKTTBsdGNscFNibUZMWmxsdFJsYzNVakpKU21wcWIwODRWVU0wTDNaTVNVTjBZa1ZhZVV4WlNUZHNWMDR6V1ZKNU5IcGpaelpJWmdvd1drNXJabE5ZY25KWFMyTkpVbU52Vkcxd1pWbENhV3BUUkVKSFRVRTBSMEV4VldSRWQwVkNMM2RSUlVGM1NVaG5SRUZVUW1kT1ZraFRWVVZFUkVGTENrSm5aM0pDWjBWR1FsRmpSRUZxUVdaQ1owNVdTRk5OUlVkRVFWZG5RbEl5VlV0Nk16QjJaSFJJZFVodlEyUTBZaXR3U25kUVYxbE1XbnBCUzBKblozRUthR3RxVDFCUlVVUkJaMDVKUVVSQ1JrRnBSVUZ1V1hwS1JXcGtkbTFRUXpKSVVDdExjR3hhVVZGTWJFZFBXbkJUT1hoc1RrWXJUVnB2V21aM1VESkZRd3BKU0cxamFYQkxRVGh4WVN0SmVIVjRVVmxIUldwVk5EaHNjbWxvV21kU2QyczVRVGhXVXpFdmVrbEtaUW90TFMwdExVVk9SQ0JEUlZKVVNVWkpRMEZVUlMwdExTMHRDaTB0TFMwdFFrVkhTVTRnUTBWU1ZFbEdTVU5CVkVVdExTMHRMUXBOU1VsQ2NHcERRMEZWZVdkQmQwbENRV2RKVVVkcVdXSkpjSEphTUU5aU1uQTJZVVUxT1RkbWFucEJTMEpuWjNGb2EycFBVRkZSUkVGcVFXbE5VMEYzQ2tobldVUldVVkZFUkVKa2NrMHpUWFJqYlRsMlpFTXhhbGt5UmtGTlZHTTFUMVJWZUUxRVFURk5la0ZsUm5jd2VVNTZRWGhOUkd0NFRsUlJOVTFVVG1FS1JuY3dlazU2UVhoTlJGbDRUbFJWTUUxVVRtRk5RMDE0U1ZSQlprSm5UbFpDUVUxTlIwZHplbU41TVdwaVIyeHNZbTVSZEZreVJrRk5WR00xVDFSVmVBcE5SRUV4VFhwQ1drMUNUVWRDZVhGSFUwMDBPVUZuUlVkRFEzRkhVMDAwT1VGM1JVaEJNRWxCUWtGNGNUUnJiMnd6ZDJFM09HSnZSbFIzV0RZM1dEVm1Da2R6ZGprM0syRkNSSE16U21wcGEzQjZPWGxQVWpGbFRrdEJVV1JyVDBsRWNrcGxZM1JTWVV4d09YZFZVRmczV2pOUEsyRllRbUp0VTFwQlIzcDJVMm9LV1hwQ2FFMUJORWRCTVZWa1JIZEZRaTkzVVVWQmQwbENhR3BCVUVKblRsWklVazFDUVdZNFJVSlVRVVJCVVVndlRVSXdSMEV4VldSRVoxRlhRa0pTTWdwVlMzb3pNSFprZEVoMVNHOURaRFJpSzNCS2QxQlhXVXhhZWtGbVFtZE9Wa2hUVFVWSFJFRlhaMEpVWVZOM1JXSmlhVzVsUTFRdlZHeFdOa3R5Uld4Q0NrUmhkRTVpYWtGTFFtZG5jV2hyYWs5UVVWRkVRV2RPU1VGRVFrWkJhVUpNU1dKT1FYQTVieTlKTUVwRlRXMTRlWEl4UXpOR2IxSnFSelZTV1hwRGFYb0thVmhvVjFsdGNHbHdkMGxvUVVsMk1VcEZXbUZ1UmtzcldtcHdhaklyUjBFM1RqaEVSREp5TURWSmVGZE1SVTlqYldoSVprSmphRmdLTFMwdExTMUZUa1FnUTBWU1ZFbEdTVU5CVkVVdExTMHRMUW89CiAgICBjbGllbnQta2V5LWRhdGE6IExTMHRMUzFDUlVkSlRpQkZReUJRVWtsV1FWUkZJRXRGV1MwdExTMHRDazFJWTBOQlVVVkZTVW80UW5rMFJXSmtVVmMzU1ZwRUx6Vk1iRGR2YjFaNVlVaFVlbWRrUTJOdk1uZG9NVVkwWlVKcU5tWnZRVzlIUTBOeFIxTk5ORGtLUVhkRlNHOVZVVVJSWjBGRlNscGhSa05XYjJwamFXRjBiRWRrYjNBNWFWbFdZblJJV1dkdFQwOW5OM2hSVEdvck9ITm5TekZ6VW01SmRHZHFkVlpaTXdwa2FFaE1hazU1Ukc5a0wxSnJNbEk1U21WMWRGbHdkMmhHZVdoUFlXdzFaMGRCUFQwS0xTMHRMUzFGVGtRZ1JVTWdVRkpKVmtGVVJTQkxSVmt0TFMwdExRbz0K
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-09T15:54:13Z"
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
            k:{"uid":"550a0886-31c3-4665-a140-5eacbf7f24d9"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-09T15:54:13Z"
    name: example-kubeconfig
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 550a0886-31c3-4665-a140-5eacbf7f24d9
    resourceVersion: "506"
    uid: 338d9247-3ddf-49eb-8e03-4dd0c88adb76
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJzVENDQVZhZ0F3SUJBZ0lRRW94TkN1dkpHS1ZrRCtGa1lSYjBVVEFLQmdncWhrak9QUVFEQWpBa01TSXcKSUFZRFZRUUREQmxyTTNNdGNtOXZkQzF3Y205NGVVQXhOems1TlRFd01EVXpNQjRYRFRJM01ERXdPVEUxTkRreApNMW9YRFRNM01ERXdOakUxTlRReE0xb3dLekVwTUNjR0ExVUVBd3dnYXpOekxYSmxjWFZsYzNRdGFHVmhaR1Z5CkxXTmhRREUzT1RrMU1UQXdOVE13V1RBVEJnY3Foa2pPUFFJQkJnZ3Foa2pPUFFNQkJ3TkNBQVFRUitwbzZGRjEKaE14Q1loV0xjRUhPRnVVcUg0OExZMG94OEt1cENzaGsvZ2pJQWNDVDl5T29DK0hIVzh1N1hkU21maUxzTENkZwpySkVyeW5GT1Z3MjJvMk13WVRBT0JnTlZIUThCQWY4RUJBTUNBWVl3RHdZRFZSMFRBUUgvQkFVd0F3RUIvekFkCkJnTlZIUTRFRmdRVUxlUTg4enZmQjVGWGluK1Rjc2Z2WWc4UGh6NHdId1lEVlIwakJCZ3dGb0FVRmpRT0xFTU0KL2duaUpTajVmZW5KcHR1RlFBRXdDZ1lJS29aSXpqMEVBd0lEU1FBd1JnSWhBTmdqVDJmdzVMVFE0TS82NHNPUwp5cTlsY0l1NGRrVjFOMEF6UXU3QUZoTDlBaUVBb0NHU0JmSDk1cmJTUHY0NXRyVVdaSncrVm1xNHlNZGVCMk02ClN2dXpMSjA9Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0KLS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJpekNDQVRDZ0F3SUJBZ0lRUjhFeENVR285ckVnYkVOaDd0SVhmekFLQmdncWhrak9QUVFEQWpBa01TSXcKSUFZRFZRUUREQmxyTTNNdGNtOXZkQzF3Y205NGVVQXhOems1TlRFd01EVXpNQ0FYRFRJM01ERXdPVEUxTkRreApNMW9ZRHpJd05UY3dNVEF4TVRVMU5ERXpXakFrTVNJd0lBWURWUVFEREJsck0zTXRjbTl2ZEMxd2NtOTRlVUF4Ck56azVOVEV3TURVek1Ga3dFd1lIS29aSXpqMENBUVlJS29aSXpqMERBUWNEUWdBRUl6OVhzTi96UVJUdGVKWngKWG1lUWd2ZUpIZEUzbFd0c1hoaWZrdmJQK3FJRCtuTnlDdEFWdXFvQStvbFMrOGlZMW51T3oxSmJGREdaS1NNWQpKN25xeGFOQ01FQXdEZ1lEVlIwUEFRSC9CQVFEQWdHR01BOEdBMVVkRXdFQi93UUZNQU1CQWY4d0hRWURWUjBPCkJCWUVGQlkwRGl4RERQNEo0aVVvK1gzcHlhYmJoVUFCTUFvR0NDcUdTTTQ5QkFNQ0Ewa0FNRVlDSVFDTWJUU0gKeXQxTmtCVzR4MDd6YmhhdlVRbGU0YU1QTFhiRFpEZ3Nqd0pieVFJaEFOMnFvRFhKN1Q0K0Z2VEJaTUFRUjJ2cQpIamJJNXJZM0cydThhK2lFSU56LwotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCg==
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUFDWWV4ellFYWFnQWFvaGt4dXZUdHNyNVAyTCswYWZGN1ZubDVreWpwdVpvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFRUVmcWFPaFJkWVRNUW1JVmkzQkJ6aGJsS2grUEMyTktNZkNycVFySVpQNEl5QUhBay9jagpxQXZoeDF2THUxM1VwbjRpN0N3bllLeVJLOHB4VGxjTnRnPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-09T15:54:13Z"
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
            k:{"uid":"550a0886-31c3-4665-a140-5eacbf7f24d9"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-09T15:54:13Z"
    name: example-proxy
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 550a0886-31c3-4665-a140-5eacbf7f24d9
    resourceVersion: "501"
    uid: 1b859fdd-6965-4432-8f5c-babc93caaf62
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    cca.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJoakNDQVN5Z0F3SUJBZ0lRUmErRzJDR284Q1BkdnZzaFQzbzVYREFLQmdncWhrak9QUVFEQWpBaU1TQXcKSGdZRFZRUUREQmRyTTNNdGNtOXZkQzFqWTJGQU1UYzVPVFV4TURBMU16QWdGdzB5TnpBeE1Ea3hOVFE1TVROYQpHQTh5TURVM01ERXdNVEUxTlRReE0xb3dJakVnTUI0R0ExVUVBd3dYYXpOekxYSnZiM1F0WTJOaFFERTNPVGsxCk1UQXdOVE13V1RBVEJnY3Foa2pPUFFJQkJnZ3Foa2pPUFFNQkJ3TkNBQVRhV3RrS3lBd29yOC9GaDl1bkVNTGgKcDB5WmJJTHBDN3JIY0NpM3FLYnlKWUpLMjdXS0QrSmZXS210ZjBERXVOZDlub1NvNmNleGJCMjVCZGcwbjlOegpvMEl3UURBT0JnTlZIUThCQWY4RUJBTUNBWVl3RHdZRFZSMFRBUUgvQkFVd0F3RUIvekFkQmdOVkhRNEVGZ1FVCjJrc0JHMjRwM2drLzA1VmVpcXhKUVEyclRXNHdDZ1lJS29aSXpqMEVBd0lEU0FBd1JRSWhBSzcybzhkZUo5YlUKeTNvM3I5UFlBNGxUalZmQWIyYWhwWGtnVnpvZWtFQzVBaUFJaU43NFd2YlQ5RERWLzhpNDJzY3loSGMxQm9DZQp4ZVY5L2NYSmw3U1MrQT09Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K
    cca.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUJhYk11Zi9hSDJMVmJkeUovaTcrUnE3TWkrMUJLblVmOTFLMEtBdXEycGpvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFMmxyWkNzZ01LSy9QeFlmYnB4REM0YWRNbVd5QzZRdTZ4M0FvdDZpbThpV0NTdHUxaWcvaQpYMWlwclg5QXhMalhmWjZFcU9uSHNXd2R1UVhZTkovVGN3PT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
    etcd-peer.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJrakNDQVRpZ0F3SUJBZ0lRTFpZeXZzWUtneFIrUHpYN3FiZGZzekFLQmdncWhrak9QUVFEQWpBb01TWXcKSkFZRFZRUUREQjFyTTNNdGNtOXZkQzFsZEdOa0xYQmxaWEpBTVRjNU9UVXhNREExTXpBZ0Z3MHlOekF4TURreApOVFE1TVROYUdBOHlNRFUzTURFd01URTFOVFF4TTFvd0tERW1NQ1FHQTFVRUF3d2Rhek56TFhKdmIzUXRaWFJqClpDMXdaV1Z5UURFM09UazFNVEF3TlRNd1dUQVRCZ2NxaGtqT1BRSUJCZ2dxaGtqT1BRTUJCd05DQUFUV0EvRWQKMnZCMmEzUXVtWVJqalFOQ2lJQ2lFNS94M1lzUkI1ZTEzNnJ4Y2t6aGhaQ0w2RDdkekFIM3F3OCtYNlV6MmRDVAoyTG1UWUlKbkRLRlczVERHbzBJd1FEQU9CZ05WSFE4QkFmOEVCQU1DQVlZd0R3WURWUjBUQVFIL0JBVXdBd0VCCi96QWRCZ05WSFE0RUZnUVVkdlFoMjdGN29XUHhrcndlaW0wT3l5OUExQ2N3Q2dZSUtvWkl6ajBFQXdJRFNBQXcKUlFJZ1o3cGNGcDgwVlVqSURWK2dxenUxRVo5QlpzYkhGL1lVUnZlSlBpbVhFRzRDSVFEMitDZlVqNkd5dEhueApBZ2psSk1QSTE3Z0R0TFQySC9VUEtVZnVDVmhsREE9PQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCg==
    etcd-peer.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSU55UzVPelZybTF2eGxwTWd0elRYczJUV1VCQkM4Q3p4aWNvZ3ppbEswYVpvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFMWdQeEhkcndkbXQwTHBtRVk0MERRb2lBb2hPZjhkMkxFUWVYdGQrcThYSk00WVdRaStnKwozY3dCOTZzUFBsK2xNOW5RazlpNWsyQ0Nad3loVnQwd3hnPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
    etcd.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJpRENDQVM2Z0F3SUJBZ0lRRUJ0Sy9aQ2tYK1hUWGVDRnNqV1V5VEFLQmdncWhrak9QUVFEQWpBak1TRXcKSHdZRFZRUUREQmhyTTNNdGNtOXZkQzFsZEdOa1FERTNPVGsxTVRBd05UTXdJQmNOTWpjd01UQTVNVFUwT1RFegpXaGdQTWpBMU56QXhNREV4TlRVME1UTmFNQ014SVRBZkJnTlZCQU1NR0dzemN5MXliMjkwTFdWMFkyUkFNVGM1Ck9UVXhNREExTXpCWk1CTUdCeXFHU000OUFnRUdDQ3FHU000OUF3RUhBMElBQkloWWNSQ0xIOHFuQnN0d2NJTnIKNTI2eGptQml0NE5UUWkrZ3JiT2VUR3l0Zjk0cXNQaW9XYU4vNW9nQTlpb09YZjBKQnZyVkIxUDNnSENlVEFVdgpacHFqUWpCQU1BNEdBMVVkRHdFQi93UUVBd0lCaGpBUEJnTlZIUk1CQWY4RUJUQURBUUgvTUIwR0ExVWREZ1FXCkJCUTVGZ2dQSGp5V3h5bnQ5eXRURGgwOWJOYXZRREFLQmdncWhrak9QUVFEQWdOSUFEQkZBaUJ5eDRzOXp0TXQKaysyQ0labnN5ZjMrdmlGczFNTlFjcTBvdERua3psMkQrd0loQU0xemJTcGxpSnQyTU83WlRUUCsvNi9Kbkt6VgppR2xhNU9vNVM0Y0FxS240Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K
    etcd.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUpWQnIwQ0ZvbEFGdHdpb0lhZUVJM1RSWE4rOVZoTG1OYjF2L0pqRmNMQzNvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFaUZoeEVJc2Z5cWNHeTNCd2cydm5ickdPWUdLM2cxTkNMNkN0czU1TWJLMS8zaXF3K0toWgpvMy9taUFEMktnNWQvUWtHK3RVSFUvZUFjSjVNQlM5bW1nPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
    proxy.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJpekNDQVRDZ0F3SUJBZ0lRUjhFeENVR285ckVnYkVOaDd0SVhmekFLQmdncWhrak9QUVFEQWpBa01TSXcKSUFZRFZRUUREQmxyTTNNdGNtOXZkQzF3Y205NGVVQXhOems1TlRFd01EVXpNQ0FYRFRJM01ERXdPVEUxTkRreApNMW9ZRHpJd05UY3dNVEF4TVRVMU5ERXpXakFrTVNJd0lBWURWUVFEREJsck0zTXRjbTl2ZEMxd2NtOTRlVUF4Ck56azVOVEV3TURVek1Ga3dFd1lIS29aSXpqMENBUVlJS29aSXpqMERBUWNEUWdBRUl6OVhzTi96UVJUdGVKWngKWG1lUWd2ZUpIZEUzbFd0c1hoaWZrdmJQK3FJRCtuTnlDdEFWdXFvQStvbFMrOGlZMW51T3oxSmJGREdaS1NNWQpKN25xeGFOQ01FQXdEZ1lEVlIwUEFRSC9CQVFEQWdHR01BOEdBMVVkRXdFQi93UUZNQU1CQWY4d0hRWURWUjBPCkJCWUVGQlkwRGl4RERQNEo0aVVvK1gzcHlhYmJoVUFCTUFvR0NDcUdTTTQ5QkFNQ0Ewa0FNRVlDSVFDTWJUU0gKeXQxTmtCVzR4MDd6YmhhdlVRbGU0YU1QTFhiRFpEZ3Nqd0pieVFJaEFOMnFvRFhKN1Q0K0Z2VEJaTUFRUjJ2cQpIamJJNXJZM0cydThhK2lFSU56LwotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCg==
    proxy.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUF2UXgrc0ZjSUhTa1I5clVsRTZ2ZHhFQlA0V2R3ZVkzc0tNcGgwVDJXSy9vQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFSXo5WHNOL3pRUlR0ZUpaeFhtZVFndmVKSGRFM2xXdHNYaGlma3ZiUCtxSUQrbk55Q3RBVgp1cW9BK29sUys4aVkxbnVPejFKYkZER1pLU01ZSjducXhRPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
    tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJoRENDQVNxZ0F3SUJBZ0lRU29YOEs2VTFnSVh6SzVOU0gyWndWVEFLQmdncWhrak9QUVFEQWpBaE1SOHcKSFFZRFZRUUREQlpyTTNNdGNtOXZkQzFqWVVBeE56azVOVEV3TURVek1DQVhEVEkzTURFd09URTFORGt4TTFvWQpEekl3TlRjd01UQXhNVFUxTkRFeldqQWhNUjh3SFFZRFZRUUREQlpyTTNNdGNtOXZkQzFqWVVBeE56azVOVEV3Ck1EVXpNRmt3RXdZSEtvWkl6ajBDQVFZSUtvWkl6ajBEQVFjRFFnQUVhcUErVXBJZGJnZlY0TDJUY2Q3QnFPTTQKTDliYUYwdnpIYWU5TE5XTTFDS1ZFWXdURW1pRWUzZHdyTkx4Yi9RRFM1UDVtZDVTREttdEJBZ01LMjBybktOQwpNRUF3RGdZRFZSMFBBUUgvQkFRREFnR0dNQThHQTFVZEV3RUIvd1FGTUFNQkFmOHdIUVlEVlIwT0JCWUVGT2FHCkNhT3RCQWc1TlFuUG9pdzZnUWpXNnZCQU1Bb0dDQ3FHU000OUJBTUNBMGdBTUVVQ0lRRGI5NE80My83UCtaU1IKVEtPcWhXMGdaWXJJZERsZkxEMlZCUXdWNGFCdzBBSWdaSnNVT3JVT2RzNDBjM1o5T2srVEIyOTNtdmhJSkNsUAp3a0o4endsMHV3OD0KLS0tLS1FTkQgQ0VSVElGSUNBVEUtLS0tLQo=
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUdkR3haOFgyTG00c2p1SGZGN1h6UGgycmZXQUU4UVhZVitNMi9La0JhQ2RvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFYXFBK1VwSWRiZ2ZWNEwyVGNkN0JxT000TDliYUYwdnpIYWU5TE5XTTFDS1ZFWXdURW1pRQplM2R3ck5MeGIvUURTNVA1bWQ1U0RLbXRCQWdNSzIwcm5BPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-09T15:54:13Z"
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
            k:{"uid":"550a0886-31c3-4665-a140-5eacbf7f24d9"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-09T15:54:13Z"
    name: example-root
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 550a0886-31c3-4665-a140-5eacbf7f24d9
    resourceVersion: "496"
    uid: 9701609a-74ed-4a55-bc8d-9a6c9ece0946
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    tls.crt: LS0tLS1CRUdJTiBQVUJMSUMgS0VZLS0tLS0KTUZrd0V3WUhLb1pJemowQ0FRWUlLb1pJemowREFRY0RRZ0FFcmpIQTRiNTI3V2hsSVN2VjNNZ1hBZVJScVRJVgpWQmFXQVFwMjY0NERjTmZwOTB2QmNLUyt5MlliSmluZitkS3BoN2Q4dnlFdzRhQnZPS0pDdExuQUJBPT0KLS0tLS1FTkQgUFVCTElDIEtFWS0tLS0tCg==
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUlpU1BqeUpTckUzOGJOc2d0NkRFeHpXQnlEMi9YdHRGWGxmQUZqVVl5MVJvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFcmpIQTRiNTI3V2hsSVN2VjNNZ1hBZVJScVRJVlZCYVdBUXAyNjQ0RGNOZnA5MHZCY0tTKwp5MlliSmluZitkS3BoN2Q4dnlFdzRhQnZPS0pDdExuQUJBPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-09T15:54:13Z"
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
            k:{"uid":"550a0886-31c3-4665-a140-5eacbf7f24d9"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-09T15:54:13Z"
    name: example-sa
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 550a0886-31c3-4665-a140-5eacbf7f24d9
    resourceVersion: "502"
    uid: af3dc6d9-c7cb-4af9-8638-005f57eeac1b
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    a105fc16b9b0: NmMyNWMxOTEwMDQ4Njc3ZGIyMjEwOWFhNDViOWY5MDk=
    a105fc16b9b0.agent-token: OTI5YTZjYTZlNjVhMWRiOTMyYzU4YWRmZmJlOGUzNTE=
    current: YTEwNWZjMTZiOWIw
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-09T15:54:35Z"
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
          f:a105fc16b9b0: {}
          f:a105fc16b9b0.agent-token: {}
          f:current: {}
        f:metadata:
          f:labels:
            .: {}
            f:cluster.x-k8s.io/cluster-name: {}
            f:clusterctl.cluster.x-k8s.io/move: {}
            f:controlplane.cluster.x-k8s.io/k3s-managed: {}
          f:ownerReferences:
            .: {}
            k:{"uid":"550a0886-31c3-4665-a140-5eacbf7f24d9"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-09T15:54:35Z"
    name: example-snapshot-tokens
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 550a0886-31c3-4665-a140-5eacbf7f24d9
    resourceVersion: "621"
    uid: 5daef118-38a1-403a-92fa-548a7a55c1c1
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    agent-token: OTI5YTZjYTZlNjVhMWRiOTMyYzU4YWRmZmJlOGUzNTE=
    value: NmMyNWMxOTEwMDQ4Njc3ZGIyMjEwOWFhNDViOWY5MDk=
  kind: Secret
  metadata:
    annotations:
      controlplane.cluster.x-k8s.io/k3s-token-ca-hash: 0934f16594acd446d86db173381cab03910195d36dcb31e7e7f40b24a677f07e
      controlplane.cluster.x-k8s.io/k3s-token-verified: 72476535bd0892d2925d2ae4bf51d0a096decede0fe8e03ed711065841ac4c32
    creationTimestamp: "2027-01-09T15:54:13Z"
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
            k:{"uid":"550a0886-31c3-4665-a140-5eacbf7f24d9"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-09T15:54:13Z"
    name: example-token
    namespace: released
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesControlPlane
      name: example
      uid: 550a0886-31c3-4665-a140-5eacbf7f24d9
    resourceVersion: "504"
    uid: 169b8dd0-10da-482c-9f01-85eea55c0cca
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    agent-token: OTI5YTZjYTZlNjVhMWRiOTMyYzU4YWRmZmJlOGUzNTE=
    format: Y2xvdWQtY29uZmln
    token: NmMyNWMxOTEwMDQ4Njc3ZGIyMjEwOWFhNDViOWY5MDk=
    value: IyMgdGVtcGxhdGU6IGppbmphCiNjbG91ZC1jb25maWcKd3JpdGVfZmlsZXM6CiAgLSBwYXRoOiAiL2V0Yy9yYW5jaGVyL2szcy9jb25maWcueWFtbCIKICAgIHBlcm1pc3Npb25zOiAiMDYwMCIKICAgIGNvbnRlbnQ6ICJhZ2VudC10b2tlbjogXCI5MjlhNmNhNmU2NWExZGI5MzJjNThhZGZmYmU4ZTM1MVwiXG5jbHVzdGVyLWluaXQ6IHRydWVcbmRpc2FibGUtY2xvdWQtY29udHJvbGxlcjogdHJ1ZVxua3ViZWxldC1hcmc6XG4gIC0gXCJwcm92aWRlci1pZD17eyAoKChkcy5tZXRhX2RhdGF8ZGVmYXVsdCh7fSkpLnByb3ZpZGVyX2lkfHN0cmluZ3x0b2pzb24pWzE6LTFdfHRvanNvbilbMTotMV0gfX1cIlxuc2VydmljZS1jaWRyOlxuICAtIFwiMTAuOTYuMC4wLzEyXCJcbnRscy1zYW46XG4gIC0gXCIxMC4yMTMuMjUwLjMzXCJcbnRva2VuOiBcIksxMDA5MzRmMTY1OTRhY2Q0NDZkODZkYjE3MzM4MWNhYjAzOTEwMTk1ZDM2ZGNiMzFlN2U3ZjQwYjI0YTY3N2YwN2U6OnNlcnZlcjo2YzI1YzE5MTAwNDg2NzdkYjIyMTA5YWE0NWI5ZjkwOVwiXG4iCiAgLSBwYXRoOiAiL2V0Yy9zeXN0ZW1kL3N5c3RlbS9rM3Muc2VydmljZS5kLzEwLW5vLXJlam9pbi5jb25mIgogICAgY29udGVudDogfAogICAgICBbVW5pdF0KICAgICAgUmVxdWlyZXNNb3VudHNGb3I9L3Zhci9saWIvcmFuY2hlci9rM3MKICAgICAgV2FudHM9Y2FwazNzLXJlbmV3LnRpbWVyIGNhcGszcy1yZW1vdmVkLnBhdGgKICAgICAgW1NlcnZpY2VdCiAgICAgIEV4ZWNTdGFydFByZT0vYmluL3NoIC1jICchIHRlc3QgLWUgL3Zhci9saWIvcmFuY2hlci9rM3Mvc2VydmVyL2RiL2V0Y2QvdG9tYnN0b25lJwogIC0gcGF0aDogIi9ldGMvY2x1c3Rlci1hcGkvazNzLzkwLWpvaW4ueWFtbCIKICAgIHBlcm1pc3Npb25zOiAiMDYwMCIKICAgIGNvbnRlbnQ6IHwKICAgICAgc2VydmVyOiAiaHR0cHM6Ly8xMC4yMTMuMjUwLjMzOjY0NDMiCiAgLSBwYXRoOiAiL2V0Yy9jbHVzdGVyLWFwaS9rM3MvZmlyc3Quc2giCiAgICBwZXJtaXNzaW9uczogIjA2MDAiCiAgICBlbmNvZGluZzogZ3orYjY0CiAgICBjb250ZW50OiAiSDRzSUFBQUFBQUFDLzJ5UjIzSWFQUkNFNy9jcCt0K2lNUHlKTEhEaWkwREZiNURLQTVpRWtxVlpkb0oyUkhTQUVPRGRVN3ZZT1ZSeXFkWjhVejNkVHlIa3RmVWxaWXJyV0NSTnBqaFZnMXFpZnorYUpISlFncHVrUHllS2U0b0wxS3ZKN2YrcmFUM1NxN25lM2FBZURmT09vMzQzVTE4Q3krM1JkTDZlNmgzTHBtcEN4Qm9zbU9NT2IvQVc5MHU0VUhFREc3ck9pSVBhdzVibzhhQWQ3YlVVNzVmSUxVazFxQ28xV3lobGd3alpyREozRkVyR1BaVHF6TGZoamZuc3hVV0p2cTdJSjZwR3AwSHczSEZldkhyQjVyTUxEaHZLVUYraE11WlFINkdnbEFSbFc3SmJaU2xtYnRpYVRIL3NiQmpqeWdVaDNQM3lpVE0ya1hiOXNsMlFUWFhwejNyRWYxQS9ZV2V5MGRmb3RIdlNsSzNUWWpxcThRbmpNVTU0L0gyWW80N1VsRVN1L3orZjhWZEJTMXllMDFuZzRSL1l0YnpHc0VlZFc4SXpDMDR3UHBKeFI4UWl3cko1alQ3ODNISkNaMnpMUWppRTRoMVlPTFB4L0oxZ2tNZ0djZWdQUDNCdXdUbGhTOGUwZ0NOUG1Yb3YrSERsKzVTcUh3TUFLSFNEaGxNQ0FBQT0iCiAgLSBwYXRoOiAiL3Zhci9saWIvcmFuY2hlci9rM3Mvc2VydmVyL3Rscy9zZXJ2ZXItY2EuY3J0IgogICAgZW5jb2Rpbmc6IGd6K2I2NAogICAgY29udGVudDogIkg0c0lBQUFBQUFBQy82VFN6WTZxU0J3RjhEMVBNWHN6QVJRVkYzZnhydyt4aEFJTENoUjJmTmhsSTkySTNXMTVlZnBKbTg0a2srbk0zTXpVcW5JV0o2bFR2OTgvRDZJZUMzL0ROSlpzelRCSStrZ056aGk2RUl3aC9WQ2dHUUxGaExUdjdXS0M5ZW9uZ3RPMmcrdzJqd0lDUGxKcU9KM2JhQ2NFZ1JaT1BIYTFzUkU1eVlRZ0JCVlhQdVB2OWN2cTFtQzd6Vk80aCtONUhrcXFPVWxIanB3RGtXekdDZFdScEhaSXpuZHU5d2VEU1A0SXc1YmFvUlNmb1dZalBYSGtlbUNuRkxUT3l6RWNnMFBZMWE5RlZ6Ly90ZHg0dEsvUG11cDg0L2NGRzFzTGc4aloxNTJBcUlsUVFNdnJ6MnEwRi8yZ3pYMHptRW4yb1R5d3UzZGp3ZUFjMjJoUjJ1WGtsTzFjcDZwMldka05WVWVQY1RqN2FXN2ZQdVE2ejNwR1hUTnhDS2o3TkNIcFpZWTljN2tJVzRON1ZCT1ZreXkyZGlBMkpnSkJRSGtlaDhjVEdxb3BNclZZYytBSW5sejkyQ3kySW9SeXVrYkQyUWlkelRDOHZtbTdTQ0l1bDBkbmU1bTdwWXkvTm1pWUZqbEhKYXlqMHNObDlJNUF6VVB4dXV1ZjlVS0pkbThzYmdnNDlCN0dnNWR3WjRXQVk3QnE0RlJnQnVaN3pPbXlvL2ZKTFJpcGIxOXFYRnFUbVVwY3RTL1hkYnVaRzhjUE8yaktjZ1hQS0N2cFVoKzJUOEZSSEh1M3FGN2pTNyswTnFtMDdMVlM1YmkvOUsyL3FmRE5FajkrR0E5R05DUi9wL1Z2N0U2ZjdKTGhUM1pKZjNEOVJXb3JkaGo5ZVpoc3BvWE81UDlsaCtFN2RybEJScVpEV1dzdTRjNWxhb2VFanZ1djlsOHAvM1YyQTB6U0Myc3E5WlE1d1ZUV3pSSU5FWGVNWUZXVmErczJic3JqS2dqMzNNWitSbk10NmNzelBjNGFmUTJEZTJVS2tzeDM4NWRtbmhELzVmUGp1VCsxcnE5K2lBMU80Yit6aTByUCtJN1M5NUlVY0pwaUpraTFjaUpuWmk1M2t5S0pEZWxIdzJsdnFTSy9zb1owVHdHWlpram96Q21SdG9DcFl2dVdSdGMwYXQ0Y3E1NFZxK2c4a1dpNm1yM2NUbXlMdTUyaHoxdDMxSjMxb2QxL292VEhBQ0tlR1FQQ0JBQUEiCiAgLSBwYXRoOiAiL3Zhci9saWIvcmFuY2hlci9rM3Mvc2VydmVyL3Rscy9zZXJ2ZXItY2Eua2V5IgogICAgcGVybWlzc2lvbnM6ICIwNjAwIgogICAgY29udGVudDogfAogICAgICAtLS0tLUJFR0lOIEVDIFBSSVZBVEUgS0VZLS0tLS0KICAgICAgTUhjQ0FRRUVJQ00vQi90eUxNdGpEQ1hPQ0JFSm1BdnlzdDhhWlZNMFRyYm9SRVNMZ1NveW9Bb0dDQ3FHU000OQogICAgICBBd0VIb1VRRFFnQUVhcnliejE2b3F3L1dkcS9TVnVnR0ExbHQ2SUFrUjFCNmExYStoVlA4NGJiUFZhbHFibEVlCiAgICAgIFJOM3kvSnN1VEZZVm9JRTgvUzREQWd4MlNEVXAzQ0cvN3c9PQogICAgICAtLS0tLUVORCBFQyBQUklWQVRFIEtFWS0tLS0tCiAgLSBwYXRoOiAiL3Zhci9saWIvcmFuY2hlci9rM3Mvc2VydmVyL3Rscy9jbGllbnQtY2EuY3J0IgogICAgZW5jb2Rpbmc6IGd6K2I2NAogICAgY29udGVudDogIkg0c0lBQUFBQUFBQy82VFNTNitxU0JBSDhEMmZZdlptSW9JZVpIRVgxUSt4d1VhUlZzQWREK1dsd2xHUERYejZpY2ViM01uTVpHWXhyTWcvbFVwMTFlLzMxNGVveGR6Zk1OMEt0bUFZQlAxT0ZjNFlhaXVNWWRmbklCbUNuSGxXRlNXc3ZSM1VkYUsxSHpHZG1jYXBHc0JCZWY1WjFOVjY0M2tFS2lpNUQxSlo1aEhaZXg0aEtMdHhuVC9TaS9uTThLU0t0QVZ3a2M3V1l0ZHhBaE0rd0hFaDFkNGRvT09rN2x6aHpiaHdZMlVoMWVFZFJwMHJkdW9yNUpoM1RNQUo1ZTRlQWVlV2RSL1NmbElsMXZtY1hMM0huNXNyNys3b3dCRzNVUDlwK1h4cVFrNHRqSC8rUzdvRWxRR0M3bk5hTjJkZHhzWThhUlpDaGg5R09Ec3AxdjFwR3FNWWtidHVWMlhkRG1hLzNrNk9yZ05lVnE4WnVkbkg5TEdOVjYwcGQ1dlFPT2pyVVJ5aTVPSWZ3QnFlZnFWRUF5bzRUQzJZN0RJaUtScExqNzZXV1ZTd2VUMWh1ZVVJVG5PS0JCRHdsbU9PMUhkdDdnVUliVFZsNXd5Nitzd2V5NjlsZzdOcE1tcHR1UW1pMVdGNDcyRHBjMm9SQ0hJa1lsL1NKQ212Unl6RzRyei9jRzcwakJRU1A5eWsrc3VKY3BjQlFRc28wWW9sTHJSbU0yYXFUZm1sNjI4VHJDK2FiV1hOdHRHQXkwRXB3eUtJTG0zWlNsWUFlMDVzZW9pdkMyZDBxTnBLRzFsZ3VITkN0SnM2WTEyd291djBVaXhQS0MxQzVac1JkY25mYWYwWHUrTEZ6di9GYmh1UExBMWJ6Unh2c3VmelhnaTltWVhrLzdQTC81R2RCZk9lazUzT0NaVmMwSWtydkk1UEdza3FtblAwZlVzS1VvYng0QTZyMEg0bStvdWRXM2lFNm10UlR4UXVRTHFDeTBDQVFIbjZjMFNHZm8zTEVaSXVCaEJ4OEtpZEhtUnptNDhYaGZsMXBYeFZLSzNhSHhLMmFyRnhXNmE0MUQrZHBMY2oyOUdNd0NFait4UTRsOGRKSmZUTHpjeHI0emNmNmJGTGtEWkRXYTVlVFhkUUdwVkpqOEQ2VzRnM2Z4TURqaUdLSkpFUjJXOVY4ZUtHWUNmaHhYS0E3RjA3cFl2YzJ5bGFmVWVXTm0zMXZCNnJzLzJ4L094c3o5TnVJcGhLbkVmTWFRNXNxTlNYWmVJRHlLM0hDbkFNclpsblI5dE1ka3F2Ti9yTjNFUXdQWXRxZjRKRWk0czJyUFA5MEJ4cmltZFFBaXRkWXhvOEUyRVNzaC9QeTZsMlQvdGltVTVRZzQ5S2Q5eWI0elMwejRidmorREhqMy9oOU1jQWRTN25vc1lFQUFBPSIKICAtIHBhdGg6ICIvdmFyL2xpYi9yYW5jaGVyL2szcy9zZXJ2ZXIvdGxzL2NsaWVudC1jYS5rZXkiCiAgICBwZXJtaXNzaW9uczogIjA2MDAiCiAgICBjb250ZW50OiB8CiAgICAgIC0tLS0tQkVHSU4gRUMgUFJJVkFURSBLRVktLS0tLQogICAgICBNSGNDQVFFRUlDNDEzd0gxVjh3WWJIRHB0cFNYWVh4SkhTQlliZkx3bkFMMjVXb3Q2Qjhlb0FvR0NDcUdTTTQ5CiAgICAgIEF3RUhvVVFEUWdBRURHcmlTaVhmQnJ2eHVnVlBCZnJ0Zmw4YXkvM3Y1b0VPemNtT0tTblAzSTVIVjQwb0JCMlEKICAgICAgNGdPc2w1eTFGb3VuM0JROWZ0bmM3NXBjRnVaSmtBYk85QT09CiAgICAgIC0tLS0tRU5EIEVDIFBSSVZBVEUgS0VZLS0tLS0KICAtIHBhdGg6ICIvdmFyL2xpYi9yYW5jaGVyL2szcy9zZXJ2ZXIvdGxzL2V0Y2Qvc2VydmVyLWNhLmNydCIKICAgIGVuY29kaW5nOiBneitiNjQKICAgIGNvbnRlbnQ6ICJINHNJQUFBQUFBQUMvNnpTU2EveU5oUUc0SDErUmZlb3lnRGhra1VYeDdHVEdLNmRHQndDN0NCQVJvWkFMaWI1OVJYY0RsSmI5ZHQ4WGxsSFI2L2sxOCt2cjRPSVQva3ZMcGxMNmxFWEpIbFBOVVlwYXJEclFqek9RRkVFR1JXYmJNSjB2Vm1oS2IvM00rb3QyRmR6S0dHR3NxekpxektNaE1CUVFza1dSR21CV3VPbEVCaWovTWFHckUxUHptUHZtdlhlNTVYQVpCakt5bVFTRkpkTUJYbktXWmtxSnNGbU1qWkNTWG90ZVEzNzk5QmlNalk1Sm4xU1FzVVdWRkg0TTd4K0IzNnVlSjJlTjNWYW1PVTZoaWZ2SzF2amtpaUc0NTU1bFNKcUhjd3VHOXFYaGd0aVRmKzRZeEFwRmhtUWZEN25IK2JWaTI0TFBWdzF0bS9JcWFabW5qdE1ncDMzOWZ3TXJmdkpiWU5sYktwQlh2VmJmWkNjei9YeFF5dzI2OEhBS1NiWEFNUStFcmRhSmJ0eDh1VlpPMXQ3Ym5uSmZLSnd0c2JMdVJHQkNIUUVBa1BtK3d3bVBwanhuaWlDZENVOEJnekJjYUlDOGQ0TkVWb1R6Y09IcU1XaFlhaHo3TXJ4SWRGM1g3dDVmUzAyeHB5aDd3Q3F4SnFoTFhpNFNseVlIS0xwTHBnZGhzT1p5VUl0a09iZGJCeGdjUEZkdC9FWGJPUWdZQzRZR1RBU3UxUzRSai9lZmhESFRzTFR6Ylp5a2ZwWHk5QWY2WDdPY0tJOUhBZUZzMHZYbS9YeUpHaVdWTE5vckhnUTkvdkNDYnI0R1Z2dE91U041K1MyUGpxTzZ2QVVod1hOOWMzOU4rMU5pWEQ4YjE0L29sZTg2QzMrcGtkUU85TTNiclVhck9UcTRIcjNNb2s3K1JQb1VmU2Y5TEtJbFdEeUhwNE1reWVYc2NFazN6S1hQYW1FSThyNEVnRmp2bi92MDg3c2RwWmpmQ1pMWTIzTmdjblUxa0laUHhrR2svVm93eER6VWZkZFBXVGtyMjhBUlFJd0tDQ2FyOU81K3hsTW1qTzZ0eXFsL0tiWjF2aFpubERSanJnVXhTQzc3Y0tEOUx2MjZJeWFlMVJja2kzWDdVc0dUbkVKVjBkamloNjNKVEtqWVJhNEJ3bnhROXRjbTFLVUNCaU0za3J3TnpQeUtqUXZJWG85SVppL3lSRWtBYjlvTW1SODcyWWkwUkFTdHBkbFVWQjJ5Yk03dDA3WFNwd2J6bzV2SHdML28vbU1VOERJZ3dKMXo5SGQ2VnZXYXRYQWN1bm1mTytPdzhHajhPNG00eUp0akV1THoxVmZXM2lnYUE3TTdIZUxhMTFNVzR1Rkh4c3BvNEUrMXFmbldiL1VDci9lMnVIRlhveFNhR2JuMGY5dytuMEErYUpkSXNvRUFBQT0iCiAgLSBwYXRoOiAiL3Zhci9saWIvcmFuY2hlci9rM3Mvc2VydmVyL3Rscy9ldGNkL3NlcnZlci1jYS5rZXkiCiAgICBwZXJtaXNzaW9uczogIjA2MDAiCiAgICBjb250ZW50OiB8CiAgICAgIC0tLS0tQkVHSU4gRUMgUFJJVkFURSBLRVktLS0tLQogICAgICBNSGNDQVFFRUlPcDBiSklaV25lRW5jdmxvWVRCT2V2ek93UWo0Q0ZjQkQ5UGNRSjdOVVpSb0FvR0NDcUdTTTQ5CiAgICAgIEF3RUhvVVFEUWdBRWhSUk43MXBGUHJTL09YcTVHMFRKd0tGQzNXSGJGdXhMTzJzbUN0SFZVMXcraGt6YS8rV24KICAgICAgbmxmN1FTWlkrKzlpOHBIQVFkUFFybHdXYjZXdUYyYjV4UT09CiAgICAgIC0tLS0tRU5EIEVDIFBSSVZBVEUgS0VZLS0tLS0KICAtIHBhdGg6ICIvdmFyL2xpYi9yYW5jaGVyL2szcy9zZXJ2ZXIvdGxzL2V0Y2QvcGVlci1jYS5jcnQiCiAgICBlbmNvZGluZzogZ3orYjY0CiAgICBjb250ZW50OiAiSDRzSUFBQUFBQUFDLzZ6VFNiT3FPQlFIOEQyZm92ZFVsd3dPdUhpTGt3R0lHREFhdU1KT1JhUGdjSjBJOHVtN3ZQZlY2MFYzZFc5ZVZxbC9uVXFkU3YzK2Y3NFBvZ0dMLzhCMExwblBNRWo2bFJxY01YUWpHRU1XS05BTWdXS0NzRU5SRjkzQk5JOUI0RFZlMWQvUllRVVJVdXE2cjZ0a0pnU0JDaTU4a1d0akFqbkpoQ0FFMlRmdThzZm1ORzVLYkIvTElLNm5TM1FzbGhQZ2NqTklaTnB5QWpidllPdHI2eFYzMEhKU3QwWXN4WURMZU9WcnEvc084emFXcWZYT09HWXRJN0JGS3M0UWNPNDdtWlU3NHJFSnN1UG1ZRmQ1Q3EwUmQvVWdsbFJ6a25iY3J6WFZlUmhkQ3RaVkZnYVJzNTkzQW1KRGhBS3FQcUs0eTd2TjJLRUx0SGJ2aGg3WnNwZ3RSRWg3ZXNJYVBGb093UnNrVVZIejEySnpWalJiZDUrM1UzL1NPKytPL1Racm5wTlJOTXRmVDlzZWxyUGlhU1NtZ3llcnVPSUIxVVRsSkp0Yk14QmhENEVnb0lLQWd4ZUFuWlpVVTlUVHd1ZkFFZXc4SFlxdjJjUkFLS2MrR1F2ck1iaWQrbUkvR3VUbWdJYlRTNXp0VjJlejVPajdBYVpGenRFSy9IQnRzZkxaYm9kKzVSV1JaNFNYendlNTN4c1Jpek9IUzREeE5WancvaGdCeDJEVndHbU9tU0JSM0djYW95STAzV3M4d0ZZWVRXNmV2M2NTbzFra3RYLzVQSThVdWZwbVdIV0s3WUc1UXlHSEI5OGRvM1dDOWk4ZlE3aktWcXZWL1NEOEV5L1VjM0FzNnNBa3ljUDQ0a1JqOGs5aS84ZXZyakFHZWZqRmIxcmtyK2FlUjZxZG03TnVPYnF1eTkyOSszMzgxTC95QzhCN2NaSzZuRkROSmJWaktWcHVYM1JFNklsajhmNStDbHFYcXk3dXBzdEpzM2JGbzFqT0s2UEF0aTQrc3BjZzFFMWtiWE1KT3BaY2YwaVFTRzErcnN6UTMrdHpoSFNNQWVRSDlHaHBPQTF5VnE1NG52SjVWWWtZSHhnKzBFR3ZkZlA3SEEyMnRqdTh0WnU2Mis4TFBCMlNVZGxCNkY2MVp5NkhhZWVVV0JyTzlDUnpOam1UeVA5d0pRa3VGdE9DUVBKdVRTaThOelg2QlNIUE5kRmY1T1EzejFTRHBzam9kVkIrRC9lcHIwUmFObUx2alB6UjVXUFcxamU5UFp5czVQVWFnNDAzR3F0ZmphS2dHVmtBYUdNdW1DcEdueHYvMDdPeXRHSWtNOVcxZTlxMEdLUGl2Zzc5WHA3T20rMWtkamd0YWRCL1UzUk12RXVyWWZCNmhPZldBRlVkSjN6RzdKRWlqNmwwd2w0Nmk5TGRFMmY3STRFZlAvNkQxMThEQUtCS3BLL2VCQUFBIgogIC0gcGF0aDogIi92YXIvbGliL3JhbmNoZXIvazNzL3NlcnZlci90bHMvZXRjZC9wZWVyLWNhLmtleSIKICAgIHBlcm1pc3Npb25zOiAiMDYwMCIKICAgIGNvbnRlbnQ6IHwKICAgICAgLS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCiAgICAgIE1IY0NBUUVFSUdGaUJxSmZCMEJYNm9aQmNuL0VaR3IwVmRneEZuMFNHWWtpREk0QklqQ3dvQW9HQ0NxR1NNNDkKICAgICAgQXdFSG9VUURRZ0FFZ1dLTnpZemM5MkVTQmIzc3c3MVRaUFNRSEUvd0pJdkM3WDZBODVPS1prTXlTY25nRVZiegogICAgICBwcm00Si9uZmw0eFZ2dUo3S1BZeXUxMTZkUFp1TysyQ0pRPT0KICAgICAgLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQogIC0gcGF0aDogIi92YXIvbGliL3JhbmNoZXIvazNzL3NlcnZlci90bHMvcmVxdWVzdC1oZWFkZXItY2EuY3J0IgogICAgZW5jb2Rpbmc6IGd6K2I2NAogICAgY29udGVudDogIkg0c0lBQUFBQUFBQy82elRUZE9xTmhRSDhEMmZvbnVtb3loZWNkSEZ5UXNRSk5GSVFIQW5xS0Q0eU9NYlFUNTk1L0hldVoxT083MmJabm5tVFA1bmt0LzUvZXNnNmpIeEc2WXJ4VnlHUWRGMzFlQ01vYnZDR0pKdENab2hLSm1rVFNmd3N3MjhlVklUMDYyelZUNk1GY3hSV1Y2cityUllTa25nQkRXUG1EWVlaQ1NSa2hCMHZ2RXhmeFFmczNhSExWMTh6T3g5REozbzY0bFFWSE1TOXh6WktWRnN6QW5WQzBVdFFlck80RmFURXNYZlJYR2lsbEN5NDFhajV6Mzk1TGp3d0lvcGFGMXVlOUdIYVhBdTB1UmNqT1ZqNnlYVnhrdGVScmdXbFNSMHZGQzF4UlZvb2JoZUsxQ29MSDZNeTlCZm8zT0V0TUFBVXE3TXorYWI2MXBHeFR1Y1ZldXdvUDdDZmNaWDMzYkNiTmgwenZ6NWllOVZQU2hQREFxc1pxOUZnMDNmWHp2UGFicUxQZzdIOEI3aVhXbmNBbnA3WGR4Rm9rZWpac1IxcG1DQlNwSDQwa0Z3Y0NnQ2ppSExOTkVaU1ZaREJkSWZJSWcxYUlvR1BleU03ODAyZFVzWmgzdnBPSDE3UUJNM1BWNU1WZHdQYlZZNnk2cTN0Zi85Z2hOQ3BYWWJpTjJUWElTVWMyTlFYbzVCZEpvYzlwZmc4L0YwSlZDTnk0ek5tdzNyVDBNS21wRklnbDZWckFKUm50VG9vQ2Voa2pZZmZMUHZpOGg0WFdmbmdqM3RYWjFZWWdpOWZFN0JyY0laSENrMDJJdlF3WjlOYm5tMGJPM0o0eGF2TjRFMms0K3IvZUs3UFJyeGIwYlVQdnN3R1A1aHZGMVJRZjVwN1ZjT2p6M0dvUEJQaHl1SGRqajJtdG1ObGprVjFmVEIwa1AvZnpqRThLOE9NOUl6TFZTaHVZS09xOWdTaFBickh3bS9DakQrbHVEV211ck0vL0grR09UUHZ5QWdDeUpMb0t5ZnBYY3g2T1ZLUGZiQnBqUFNqNzBzMjMzZzcrajR2SDdjMCtwNHFOdDhhVjRaTVMvaWhSK1FQSzhObU0wNU1wMWpabDJlaTk0S2NwZDRtM25FTXlPWVhxN2RWbUJPUVpQeVRXWDUzWm9rVUhvZUIrZHJuWGIweTUyV0xnZis1VlA3OHQyN01CREtxSXV5SVRsMmhDenR3RDdHalptT1AxL2JQSzlpUUJ3YUQrT3JGM0Y3OWtZOXJJSFRERE9KZWE0aTMzZzlMRkdqdGQwTnAzMWViZHRZbnZmMmxpL0ROQ2NiVXQ1UE9zaGY4c3ZnNk5xUU5KZ3EyM1JiaFRZYzVHclVYZzMvbExQSkxSdDdvNmV6TlkrVWlYN3dINlQrSEFCOGd4YS8yd1FBQUE9PSIKICAtIHBhdGg6ICIvdmFyL2xpYi9yYW5jaGVyL2szcy9zZXJ2ZXIvdGxzL3JlcXVlc3QtaGVhZGVyLWNhLmtleSIKICAgIHBlcm1pc3Npb25zOiAiMDYwMCIKICAgIGNvbnRlbnQ6IHwKICAgICAgLS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCiAgICAgIE1IY0NBUUVFSUFDWWV4ellFYWFnQWFvaGt4dXZUdHNyNVAyTCswYWZGN1ZubDVreWpwdVpvQW9HQ0NxR1NNNDkKICAgICAgQXdFSG9VUURRZ0FFRUVmcWFPaFJkWVRNUW1JVmkzQkJ6aGJsS2grUEMyTktNZkNycVFySVpQNEl5QUhBay9jagogICAgICBxQXZoeDF2THUxM1VwbjRpN0N3bllLeVJLOHB4VGxjTnRnPT0KICAgICAgLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQogIC0gcGF0aDogIi92YXIvbGliL3JhbmNoZXIvazNzL3NlcnZlci90bHMvc2VydmljZS5rZXkiCiAgICBwZXJtaXNzaW9uczogIjA2MDAiCiAgICBjb250ZW50OiB8CiAgICAgIC0tLS0tQkVHSU4gRUMgUFJJVkFURSBLRVktLS0tLQogICAgICBNSGNDQVFFRUlJaVNQanlKU3JFMzhiTnNndDZERXh6V0J5RDIvWHR0RlhsZkFGalVZeTFSb0FvR0NDcUdTTTQ5CiAgICAgIEF3RUhvVVFEUWdBRXJqSEE0YjUyN1dobElTdlYzTWdYQWVSUnFUSVZWQmFXQVFwMjY0NERjTmZwOTB2QmNLUysKICAgICAgeTJZYkppbmYrZEtwaDdkOHZ5RXc0YUJ2T0tKQ3RMbkFCQT09CiAgICAgIC0tLS0tRU5EIEVDIFBSSVZBVEUgS0VZLS0tLS0KICAtIHBhdGg6ICIvZXRjL3N5c3RlbWQvc3lzdGVtL2NhcGszcy1yZW5ldy50aW1lciIKICAgIGNvbnRlbnQ6IHwKICAgICAgW1VuaXRdCiAgICAgIFBhcnRPZj1rM3Muc2VydmljZQogICAgICBbVGltZXJdCiAgICAgIE9uQ2FsZW5kYXI9aG91cmx5CiAgICAgIFJhbmRvbWl6ZWREZWxheVNlYz0xaAogIC0gcGF0aDogIi9ldGMvc3lzdGVtZC9zeXN0ZW0vY2FwazNzLXJlbmV3LnNlcnZpY2UiCiAgICBjb250ZW50OiB8CiAgICAgIFtVbml0XQogICAgICBDb25kaXRpb25QYXRoRXhpc3RzPSEvZXRjL3JhbmNoZXIvazNzL25vLXJlbmV3YWwKICAgICAgW1NlcnZpY2VdCiAgICAgIEV4ZWNTdGFydD0vYmluL3NoIC9ldGMvcmFuY2hlci9rM3MvcmVuZXctY2FwazNzLnNoIC92YXIvbGliL3JhbmNoZXIvazNzIGszcy5zZXJ2aWNlCiAgLSBwYXRoOiAiL2V0Yy9yYW5jaGVyL2szcy9yZW5ldy1jYXBrM3Muc2giCiAgICBlbmNvZGluZzogZ3orYjY0CiAgICBjb250ZW50OiAiSDRzSUFBQUFBQUFDLzB5Uk1XL2JNQkNGZC8rS1Y0S0twTHFNWk5jSVlpUVpDM1RwMU0ydUI0WThPWVFrU2lXcDJFYVUvMTVRYWh0djVCM3UzZmZlS1EzR1Z3dzNONkF6S1d3ZmIrTzdhanBWUTFoc01ZNmdzd2tvRjN0OGd0QlFzcSsvK2lKSVgrTVEyM3NJdXE0V2p2elFCQnl1WnJ1VGZaSkhzcUZRalNFYlJEMDhVMFBoVnJtdzJNZE5qR2VWc1JxOE8xbUlOcGlXc0x6TEdRNFJ5Rjk4b0ZhRkJzWUxxWUo1SllqZllIek5ycmJvZ1o1NHBtVWdpQ0U2eTdMN1RZa2xlS1pxUDdSNG5OUkhxQ0ZFS3lsU2lBcXJIQWsyOTJXZTQ2VWJuR2RZSnBla1RYVHlQZm1SL013WFZlZFFtWVpnN016bnliMlNLMExqaTgrVEZTRjdNeGVqb3dmb2JvNkx3SGljWkhNYW5qVFNsWDRvUlBHRjYvUi9jOFN6OUhTM2lWQWpnb05RS01WMmgvU1hUVEhpNktpSCtOWWgzWmRpZTNoYnJkOTNLV1k5WWJIdUY3cXpoQkdubDRqcFNHb0lCenIzeGwzKzBqRCtOditUM1R1RE9BWXdyb2QvWk5QMVAxSjI1SU4wWVFwNDBsNzhHUUJzdGUrbUtnSUFBQT09IgogIC0gcGF0aDogIi9ldGMvc3lzdGVtZC9zeXN0ZW0vY2FwazNzLXJlbW92ZWQucGF0aCIKICAgIGNvbnRlbnQ6IHwKICAgICAgW1VuaXRdCiAgICAgIFBhcnRPZj1rM3Muc2VydmljZQogICAgICBbUGF0aF0KICAgICAgUGF0aENoYW5nZWQ9L3Zhci9saWIvcmFuY2hlci9rM3Mvc2VydmVyL2RiL2V0Y2QvdG9tYnN0b25lCiAgLSBwYXRoOiAiL2V0Yy9zeXN0ZW1kL3N5c3RlbS9jYXBrM3MtcmVtb3ZlZC5zZXJ2aWNlIgogICAgY29udGVudDogfAogICAgICBbU2VydmljZV0KICAgICAgRXhlY1N0YXJ0PS9iaW4vc3lzdGVtY3RsIGtpbGwgLS1raWxsLXdobz1tYWluIC1zIEtJTEwgazNzCiAgLSBwYXRoOiAiL2V0Yy9jbHVzdGVyLWFwaS9rM3MvYm9vdHN0cmFwLnNoIgogICAgcGVybWlzc2lvbnM6ICIwNjAwIgogICAgZW5jb2Rpbmc6IGd6K2I2NAogICAgY29udGVudDogIkg0c0lBQUFBQUFBQy81UmFiWGZidHBMK3psOHhSdWtYT1JlaVpKMXV0OHJLV1crVGRuMmI2K1RFNlUzUE9xa09URUlpYWhKZ0FOQ080dmkvN3dIQUY1Q2luT1JMSWhLRG1jRUFlT2Fab1gvWWk2NFpqMVFhWEF1aGwxSmtkQkZPM2NNdGxZb0p2Z2hQM0hOQ05GbUVzK3FCeVVWNFA5bVBqaC9jQzBXNVpweG1pMGlXUElxelVta3FNU2xZWklhVmxxVEFxb3hqcXRRNEZubVJVVTNkVExJbWpDK2lXeUtqakYxSGNTYktKRkt4WklWV1VVRWxObExSelV6aFJsTnRVdDZ5bUM1dVppcTRBaFEyUzBDd0FETklKWHlBTDErZ0w0M0ptbkpkS2RGRTA0VXNPV2Q4N1Y1cHlhaGFUQ2Z1S1dNNTA0dEsySHExTEdXMlNMVXUxRHlLMWxTUGIyWnF6SVF2MHBWWFpWNjlpTWx5eFRKYVBlVk1LY2JYQy91d0lpd0xybUFQTUszWGtqQVpVWDdMcE9BNTVScTUxWXgzRGRzZzNKOWZYTDQ5ZS9seStmdnNjbm41Ky9ucjVmTlg3eTVldmpwN1BzY1BDUFlXb0dWSnZiaFVxdzFlbjczOTMwVm8vcDFIcFpKUkptS1NtZE14ajBTaHpZOWdEMktSNTRRbmdHOUJzNXlLVXNOcGxORGJpSmRaMXFoMElVTzF4TStUQ2FyaVFUWkhJN2dQYUp3S1FKMHRuVU40aklMcU1KR01TbTBsNjJtQXd2OUdjSHB3NGtKMEI5WnFMTGdTbWI4YUp6cEZjT0w1ZFhyYWtmN3l4Y2FnTm1ZQzc5bXk1OEc4bzRubkRLQmZ6ODVmdm5nK0I2TTh2RCtaUDBIaENYb0k2Q2VtWVZycm9qenBxaXJWSW53V3hFUlJDRnY5d0hoUUhia1JEQm1oUEtFSlVDS3p6VC9nanVrVW5ESlBTYWtRUEgwYU9FOUg1dWZ4Q0NUVnBlVG1nU29TdDdlaW5vQTVoWWtMVitPNGlUN1Uzc09MUDgvZk92ZkZIYmRydVFMOEdjeGkzYnc0RlhjY01IYXZiS3pyNEJ0ZkFNV0VjNkVoVGdsZlU5QXBCWEhIcVFTeGduQUtXa0I0Z21xbHMwWnBMaEtuZFBhTlNuT1JVRS9uckQwOFJWRnZ3NVc3VExYclZYUW01cjB5NzhlS2ZhYlY0RDNrTndtVGdBdHppNllHMlNJRUJ3ZWdSUm1uenFlREE3aUxBY2Z3WC9ieHRGVnhjQUJxdytPbjhBQUhCMEdTQUZzdHJHRmgvcDhpdUZhTEtTaEtieFlvUElxSmJzMlB1b2UxMG1UK2w3bHpmakFVYnBsMjdkTm03WEZLNDV1bE5NZEhVaGVEbFpEVmJKYVpnd2NSMVhFa0NZOVRLZzJzbW51eFl1dnhodVNaQnkwb092NTlwbjV4RjE1RngwOGhFY0VlckNVdEFIOWtDZzUvT1YvKzYvenk4dnppdCtVL3p5LytlYmI4OTltYnErakRZYTNFR0RUT0I2R1BkdjRvcEVRQjRVQS9GWklxazIxQUdOUm1YR25DWXdvbTU0Qk9pUWFkTWdVNWlWUEdLU1NDS242b0lTVzNkQTdoVWVDOElrenM5T3JxRFA4ZndaOG4rT2ZsaCtPK2k1QlNrZ0RtTUExR0tFZ0ViOENoQWp3MUhFb1BpTU1wcW1KMDVTRzQwKytPdURBSnNxUWR2WXR3R29YM2plZ1BQeHhIRHg3bVZSZ0JvVDhIQld3RlY3MDBvVklpYVRKV0tZSVBUODM5NE1GNGVEeG9IRm14UU9hQVY3NGMvVlFJcVJVS2pod3V6T0dQeXpmVFZwZGRVQi9lU3E2b2h2TmZMNE15SitvR0pqLzlGRGhGOFByZDgvb25Mc3lGMmJaa2djaUhxV0RVTjNEVkdRZE1QOVlvNXQyTFRwQXFCTjBKblVFL2dMVTdIamhPZ3ZHUVJCQW5nTUxYNzU3Yml4a25FSFZPVENMdWVDYUl1M3hzNWFmTXVKU1pseStyZmJKdnNicGN2UVNNWThFNWpUV3VjK2YwUjhBNEo1L3NDNWllVEJwRWI2Z0lDbWltYUJEZXQ3bDMvcVNaZnpKNWdMczExWUEvQXRZd0Jmd0s4SkNTRldzU0l0Vng2a08vSjl0SDBzNlNPL3RyNzNDVzJTTjVjQUFWNUE0T08vejF6bjBGY1kxZWcvZlZCSEIrd0VxS0hMWldZUmxDNVp6SmJUNHMxaXRTRHN1M2pPcVVTZ3BNQVJkOVkwVGJ0TjlUZm1VUW94dEpWZWFERVRJTU1EeFNLVG41OFQ5VW1Wc1BSbzZ2MWVQNyszRDhZSmpyTG8wOVgvcytobE9McG1iRUx0ZVk2V24vQjVpb2Jxc2ZEbHFsditVejlseVl2V3hqMmk3QXFwdmpvUTErTUFjZzhIbnB2MSs4dVR4L2RiRUkvVUlEdHBqcjVkdXpOMjhYbHErRzdlRUdsWDZyV2I4bTZLYkl5bVoxSnI1S20zM1czTjNabFNnTmpCL1poNXVaQW93cjNhTWVQcG1kTVFMWGpCTzVNUWV0em9oQ1FuWGlaY21SWTRzb2JOVURNb1R4MkJCbXFJUFZEUjA2cmhuZ293YmI3YThtemhFZ3BrRlNDMjNnMlVRTmlhemlkak56U2JBWHEvODV2MWcrUDM4emZ4SU92STBlYm1ZS1dlNWVxMG1KV3FxTjBqUjNDT25CbzNzZGF4OGo2MmxLazZvaVlDdm9LNnFBdEoxdnBRRmpMdkIxSnV3eDlXdkFDakczaTYyU0cra1drMVM2WTdSK1N6UkJjQkRJR0ZlcSs1YWNLeDY0TXJVc2kyOWVDRk9ZeEpyZFVzRDRZOG1vM3RMZkhNaUtBNzM0S0JVYy9vV2VIV1ZmTXJFZW9XZHpPRWJQcnY1QzhPSHdVZTUzM0RuY0sxWnRlM2xObmRDaVhYUGtxdXNvbGpTSlNKSXpQbTdsM0x5QzZIUVJTVXFTeldkSFdIb0Z1cTNCRzdMeWlDMHJHSm14ek5UYVBUdWxvdEsvZm5aY1o0QnhLMW1iYnQ4Z0lLVk80UzRWSkdlQUJSeityUVMzUHQrUEhVVVlHODNuZkNYc0QwNXkrbkRvRS9XUkYzcHZ4YWJqY1R1TnVFaW9xcW1kVWZDRDI5UzVHWmcvdE9IOURwZHRGc2VTM05XRHhpTHlDL0NUMDRPbUZGV3B1RnRtWXYyVnMvYTNLQ1VubWJQUEJTN0lta3FUMkdZVHdPWHd4ZEVHWHB3SWNuMGJzWTQ2Z3VOTXJDdEs0Y2hxa3lpckRraExVeXQyK082M0YyL2YvTEx3cnB0aExUSkdWYk1nSnN1WVNzMVdMRFlGZWsvWktRcWRBbXZVbVV5YUxHRTdUS2FnYTYwV2tuRzlnc09tQWZhZTAwODBOamQrWDczbnBrQ1lRSHRnZTNEcjMvNmE4MWdqbHVxNFl2YW55UVE2UTRFcDY1cU5MeVF0aUtSdGR1MldiZ1BnSktuU1F0SVduZm83MnNzM0JCUW5oVXFGTnRrRnJpbFVHaElRUE51QTRFQ2Fpc29SWmFjSERSZzNZVlpERFNnMzRFTGVuNVF3UmE0em1yUmhieXFva2pNTmpOdjgxSFRrcWhKemFGMHRKRlpLN1dsdGJvSlIxeW1qSFNXZmR4aHA0NDdaaEtFbFNxWGI2STRIeDdwVklSU1Nla1h5Z0ZLN3E3c1NTanU0elJSU29UUXdCU1ZmTWQyV2ZCYkExVWJGT2hzbjBjOFRiSUlYTTlOVDVhc216RTdBVkZ5UHkrOXFMR1Fic09TQlNrNHpVRlJyeHRlcWFSN3Mwb2VDWFNodkxEWHRGWno3bDhQUEo1bFlxMnAzMnNLalJReWo1VHZKMnU3cXl6UW1YR0ZVRXpZTG4vQ2xibkhBNFYrL1hmd0I3NHpNWVM5VU5jdU15YThzbzhBcFRaUTFNSVp6TndUdWZGdWlucE0xQlNITmMvZkFvQUZLV3ZlZ040dHBVSExOTXZEWmVOVmhxRUtqNVFZQnpuVDd6SnBiNm5uNyswejFBQ3dXWlpaWU9uamRGQkkwTVE0MmlvRm9UZk5DSytUVkhkVTdUMHFzd0xNTnVxMmR0cTI2WHVWVGtGVExqU0crakpzQ1Y3a0twRmwzZUhSVS80WW5NQjJOQXBWUldzRDBSM2VydDIrWlNhcVlGYnZ1bVQvY1lXN2RNRlZpM2VEY1NhWTE1YnVhNjVjdlhwNWYvUEhuOHMzcmYyMzMxenY5OGdwOFk4RjdoOUFiTUszQmRzYjNNKzBSYXByYlRiZG0wZUY4Wm8xUlFaUzZFekp4MWJEWGpyTmVIelVYMWV0TW1leHBjbHZUNERFUE1kRVFGVkpZUklnY1doaExpY2lqc21RSm5MYTZIVjJ5N2FiMlpjMVZUQzVrY2xsSXNaWWtWMXVGUVZNM2R5TFhyOFRNWXNNalF6a3p4bTg2K0dML2lVc3BLZGRvdEd0dVQzNnJNZGZ2N0ZucU1HNjhVLzNTZncrTzRxUS93ZldLbXhYaEdEd05vejZiMjNaVmFWSFl2cDFjZFp0eTNWaWFGZmc5bktOS2tpZExjNE0zbzE1WHdXanRpUUMybEVqbWNQOEFUNElIUHpXWHZMVEpkRWwxblBUMVBDYlg5ZHdILytUYW5OUWt5bWwrVFNWcUd4RmJldnplL21ENnR2Mm12U1pmN2loNFhBTDdXekJ1SCt0NU9QbTZkOUVkeVRxN1hWVmZIeFcwM3p1amI5QmpLRnFVWEJ0NENaL0JBcWJ3SVhqb2I0UnJQak0rNkpqT0ZBSTBYSnVoeHp3d0pVMUhBRldsMXZINGhtNkdCMktwNFgyd2pTZ3NBYXczQllVVllQTlJBeWJ1ZzkzSlVDVXZpdThvNUVVeFhJTThXbktMd3F1NGUrQXlURlZ0bWU0elZaK2tPK2JlSlpQMUJEZG1YZXBmdjRiclc5bkJiblc5aEU3S2FWUTNHWEhTWVFLbWcxRHhnUDR5N0dIZWtRV2JzU1o1RHhDSjJXVFN4WVdxaXF3K3ZlNW1kenVYVnJXZGJDY0F5RXBUYVhKK3puaXBxYkxCaGxyMGh0SkNOZXdBZFQ2L2ZvZlNUdUFNYXZ1RVloOU9KcU9SL3lHMFpUZDNoQm1pQzZaSzZkclRBa3dkbmxObkVuMmRyTXdjVjJtVmJ5MmdMTkQyOXhlL3lCdHVQWDBGMGY1emdndEtwWDBjK2xEa0kxNTcycHVVLzdoMm0vU0wzZXErNHB0aE85NDUrUjVzSHVaazlRVnI2ekdodEYrUStaOTBPMyttNHJvQkJ3ZGd1d3ZWSDZZMEY3eVdRanRPdGh2ZDRaUUZoSmF6ODVqMi83akZvbkU5aUZuUzM2ZXFsZkJJcitJS3FxL0krMnBrU1NmYVY5dmZzZmZWOWdyMzFWTjRNQTJPOTBGbHJYWUVRZk5sdXZ0K2hIYUVieXRhM1Y2STJaNWVCUzQ0UmQxTXhpUUNuRE9lMEVLbjV2TlVUajdWdi9jQW15UUZabHBMUmd4OXNJU2tEYlQ3bzQzZWhldDhNV1lLaUZlUnVDOEMvejhBSEE4dGh2NGtBQUE9IgpydW5jbWQ6CiAgLSAic2ggL2V0Yy9jbHVzdGVyLWFwaS9rM3MvYm9vdHN0cmFwLnNoIHNlcnZlciB2MS4zNi41K2szczEgL3Zhci9saWIvcmFuY2hlci9rM3MiCg==
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-09T15:54:17Z"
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
            k:{"uid":"c2b60341-d147-44ed-9992-c2e86ecac807"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-09T15:54:17Z"
    name: example-wjrzx
    namespace: released
    ownerReferences:
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesConfig
      name: example-wjrzx
      uid: c2b60341-d147-44ed-9992-c2e86ecac807
    resourceVersion: "572"
    uid: 563b0f64-0de8-4fa5-a636-8d3884e7f0f9
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    format: Y2xvdWQtY29uZmln
    value: IyMgdGVtcGxhdGU6IGppbmphCiNjbG91ZC1jb25maWcKd3JpdGVfZmlsZXM6CiAgLSBwYXRoOiAiL2V0Yy9yYW5jaGVyL2szcy9jb25maWcueWFtbCIKICAgIHBlcm1pc3Npb25zOiAiMDYwMCIKICAgIGNvbnRlbnQ6ICJrdWJlbGV0LWFyZzpcbiAgLSBcInByb3ZpZGVyLWlkPXt7ICgoKGRzLm1ldGFfZGF0YXxkZWZhdWx0KHt9KSkucHJvdmlkZXJfaWR8c3RyaW5nfHRvanNvbilbMTotMV18dG9qc29uKVsxOi0xXSB9fVwiXG5ub2RlLXRhaW50OlxuICAtIFwibm9kZS5jbHVzdGVyLngtazhzLmlvL3VuaW5pdGlhbGl6ZWQ6Tm9TY2hlZHVsZVwiXG5zZXJ2ZXI6IFwiaHR0cHM6Ly8xMC4yMTMuMjUwLjMzOjY0NDNcIlxudG9rZW46IFwiSzEwMDkzNGYxNjU5NGFjZDQ0NmQ4NmRiMTczMzgxY2FiMDM5MTAxOTVkMzZkY2IzMWU3ZTdmNDBiMjRhNjc3ZjA3ZTo6bm9kZTo5MjlhNmNhNmU2NWExZGI5MzJjNThhZGZmYmU4ZTM1MVwiXG4iCiAgLSBwYXRoOiAiL2V0Yy9zeXN0ZW1kL3N5c3RlbS9rM3MtYWdlbnQuc2VydmljZS5kLzEwLW1vdW50cy5jb25mIgogICAgY29udGVudDogfAogICAgICBbVW5pdF0KICAgICAgUmVxdWlyZXNNb3VudHNGb3I9L3Zhci9saWIvcmFuY2hlci9rM3MKICAgICAgV2FudHM9Y2FwazNzLXJlbmV3LnRpbWVyCiAgLSBwYXRoOiAiL2V0Yy9zeXN0ZW1kL3N5c3RlbS9jYXBrM3MtcmVuZXcudGltZXIiCiAgICBjb250ZW50OiB8CiAgICAgIFtVbml0XQogICAgICBQYXJ0T2Y9azNzLWFnZW50LnNlcnZpY2UKICAgICAgW1RpbWVyXQogICAgICBPbkNhbGVuZGFyPWhvdXJseQogICAgICBSYW5kb21pemVkRGVsYXlTZWM9MWgKICAtIHBhdGg6ICIvZXRjL3N5c3RlbWQvc3lzdGVtL2NhcGszcy1yZW5ldy5zZXJ2aWNlIgogICAgY29udGVudDogfAogICAgICBbVW5pdF0KICAgICAgQ29uZGl0aW9uUGF0aEV4aXN0cz0hL2V0Yy9yYW5jaGVyL2szcy9uby1yZW5ld2FsCiAgICAgIFtTZXJ2aWNlXQogICAgICBFeGVjU3RhcnQ9L2Jpbi9zaCAvZXRjL3JhbmNoZXIvazNzL3JlbmV3LWNhcGszcy5zaCAvdmFyL2xpYi9yYW5jaGVyL2szcyBrM3MtYWdlbnQuc2VydmljZQogIC0gcGF0aDogIi9ldGMvcmFuY2hlci9rM3MvcmVuZXctY2FwazNzLnNoIgogICAgZW5jb2Rpbmc6IGd6K2I2NAogICAgY29udGVudDogIkg0c0lBQUFBQUFBQy8weVJNVy9iTUJDRmQvK0tWNEtLcExxTVpOY0lZaVFaQzNUcDFNMnVCNFk4T1lRa1NpV3AyRWFVLzE1UWFodHY1QjN1M2ZmZUtRM0dWd3czTjZBektXd2ZiK083YWpwVlExaHNNWTZnc3drb0YzdDhndEJRc3ErLytpSklYK01RMjNzSXVxNFdqdnpRQkJ5dVpydVRmWkpIc3FGUWpTRWJSRDA4VTBQaFZybXcyTWROakdlVnNScThPMW1JTnBpV3NMekxHUTRSeUY5OG9GYUZCc1lMcVlKNUpZamZZSHpOcnJib2daNTRwbVVnaUNFNnk3TDdUWWtsZUtacVA3UjRuTlJIcUNGRUt5bFNpQXFySEFrMjkyV2U0NlVibkdkWUpwZWtUWFR5UGZtUi9Nd1hWZWRRbVlaZzdNem55YjJTSzBMamk4K1RGU0Y3TXhlam93Zm9ibzZMd0hpY1pITWFualRTbFg0b1JQR0Y2L1IvYzhTejlIUzNpVkFqZ29OUUtNVjJoL1NYVFRIaTZLaUgrTlloM1pkaWUzaGJyZDkzS1dZOVliSHVGN3F6aEJHbmw0anBTR29JQnpyM3hsMyswakQrTnYrVDNUdURPQVl3cm9kL1pOUDFQMUoyNUlOMFlRcDQwbDc4R1FCc3RlK21LZ0lBQUE9PSIKICAtIHBhdGg6ICIvZXRjL2NsdXN0ZXItYXBpL2szcy9ib290c3RyYXAuc2giCiAgICBwZXJtaXNzaW9uczogIjA2MDAiCiAgICBlbmNvZGluZzogZ3orYjY0CiAgICBjb250ZW50OiAiSDRzSUFBQUFBQUFDLzVSYWJYZmJ0cEwremw4eFJ1a1hPUmVpWkoxdXQ4cktXVytUZG4yYjYrVEU2VTNQT3FrT1RFSWlhaEpnQU5DTzR2aS83d0hBRjVDaW5PUkxJaEtEbWNFQWVPYVpvWC9ZaTY0WmoxUWFYQXVobDFKa2RCRk8zY010bFlvSnZnaFAzSE5DTkZtRXMrcUJ5VVY0UDltUGpoL2NDMFc1WnB4bWkwaVdQSXF6VW1rcU1TbFlaSWFWbHFUQXFveGpxdFE0Rm5tUlVVM2RUTEltakMraVd5S2pqRjFIY1NiS0pGS3haSVZXVVVFbE5sTFJ6VXpoUmxOdFV0NnltQzV1WmlxNEFoUTJTMEN3QUROSUpYeUFMMStnTDQzSm1uSmRLZEZFMDRVc09XZDg3VjVweWFoYVRDZnVLV001MDR0SzJIcTFMR1cyU0xVdTFEeUsxbFNQYjJacXpJUXYwcFZYWlY2OWlNbHl4VEphUGVWTUtjYlhDL3V3SWl3THJtQVBNSzNYa2pBWlVYN0xwT0E1NVJxNTFZeDNEZHNnM0o5ZlhMNDllL2x5K2Z2c2NubjUrL25yNWZOWDd5NWV2anA3UHNjUENQWVdvR1ZKdmJoVXF3MWVuNzM5MzBWby9wMUhwWkpSSm1LU21kTXhqMFNoelk5Z0QyS1I1NFFuZ0c5QnM1eUtVc05wbE5EYmlKZFoxcWgwSVVPMXhNK1RDYXJpUVRaSEk3Z1BhSndLUUowdG5VTjRqSUxxTUpHTVNtMGw2Mm1Bd3Y5R2NIcHc0a0owQjlacUxMZ1NtYjhhSnpwRmNPTDVkWHJha2Y3eXhjYWdObVlDNzlteTU4RzhvNG5uREtCZno4NWZ2bmcrQjZNOHZEK1pQMEhoQ1hvSTZDZW1ZVnJyb2p6cHFpclZJbndXeEVSUkNGdjl3SGhRSGJrUkRCbWhQS0VKVUNLenpUL2dqdWtVbkRKUFNha1FQSDBhT0U5SDV1ZnhDQ1RWcGVUbWdTb1N0N2Vpbm9BNWhZa0xWK080aVQ3VTNzT0xQOC9mT3ZmRkhiZHJ1UUw4R2N4aTNidzRGWGNjTUhhdmJLenI0QnRmQU1XRWM2RWhUZ2xmVTlBcEJYSEhxUVN4Z25BS1drQjRnbXFsczBacExoS25kUGFOU25PUlVFL25yRDA4UlZGdnc1VzdUTFhyVlhRbTVyMHk3OGVLZmFiVjREM2tOd21UZ0F0emk2WUcyU0lFQndlZ1JSbW56cWVEQTdpTEFjZndYL2J4dEZWeGNBQnF3K09uOEFBSEIwR1NBRnN0ckdGaC9wOGl1RmFMS1NoS2J4WW9QSXFKYnMyUHVvZTEwbVQrbDdsemZqQVVicGwyN2RObTdYRks0NXVsTk1kSFVoZURsWkRWYkphWmd3Y1IxWEVrQ1k5VEtnMnNtbnV4WXV2eGh1U1pCeTBvT3Y1OXBuNXhGMTVGeDA4aEVjRWVyQ1V0QUg5a0NnNS9PVi8rNi96eTh2eml0K1UvenkvK2ViYjg5OW1icStqRFlhM0VHRFRPQjZHUGR2NG9wRVFCNFVBL0ZaSXFrMjFBR05SbVhHbkNZd29tNTRCT2lRYWRNZ1U1aVZQR0tTU0NLbjZvSVNXM2RBN2hVZUM4SWt6czlPcnFEUDhmd1o4bitPZmxoK08raTVCU2tnRG1NQTFHS0VnRWI4Q2hBancxSEVvUGlNTXBxbUowNVNHNDArK091REFKc3FRZHZZdHdHb1gzamVnUFB4eEhEeDdtVlJnQm9UOEhCV3dGVjcwMG9WSWlhVEpXS1lJUFQ4Mzk0TUY0ZUR4b0hGbXhRT2FBVjc0Yy9WUUlxUlVLamh3dXpPR1B5emZUVnBkZFVCL2VTcTZvaHZOZkw0TXlKK29HSmovOUZEaEY4UHJkOC9vbkxzeUYyYlprZ2NpSHFXRFVOM0RWR1FkTVA5WW81dDJMVHBBcUJOMEpuVUUvZ0xVN0hqaE9ndkdRUkJBbmdNTFg3NTdiaXhrbkVIVk9UQ0x1ZUNhSXUzeHM1YWZNdUpTWmx5K3JmYkp2c2JwY3ZRU01ZOEU1alRXdWMrZjBSOEE0SjUvc0M1aWVUQnBFYjZnSUNtaW1hQkRldDdsMy9xU1pmeko1Z0xzMTFZQS9BdFl3QmZ3SzhKQ1NGV3NTSXRWeDZrTy9KOXRIMHM2U08vdHI3M0NXMlNONWNBQVY1QTRPTy96MXpuMEZjWTFlZy9mVkJIQit3RXFLSExaV1lSbEM1WnpKYlQ0czFpdFNEc3Uzak9xVVNncE1BUmQ5WTBUYnROOVRmbVVRb3h0SlZlYURFVElNTUR4U0tUbjU4VDlVbVZzUFJvNnYxZVA3KzNEOFlKanJMbzA5WC9zK2hsT0xwbWJFTHRlWTZXbi9CNWlvYnFzZkRscWx2K1V6OWx5WXZXeGoyaTdBcXB2am9RMStNQWNnOEhucHYxKzh1VHgvZGJFSS9VSUR0cGpyNWR1ek4yOFhscStHN2VFR2xYNnJXYjhtNktiSXltWjFKcjVLbTMzVzNOM1psU2dOakIvWmg1dVpBb3dyM2FNZVBwbWRNUUxYakJPNU1RZXR6b2hDUW5YaVpjbVJZNHNvYk5VRE1vVHgyQkJtcUlQVkRSMDZyaG5nb3diYjdhOG16aEVncGtGU0MyM2cyVVFOaWF6aWRqTnpTYkFYcS84NXYxZytQMzh6ZnhJT3ZJMGVibVlLV2U1ZXEwbUpXcXFOMGpSM0NPbkJvM3NkYXg4ajYybEtrNm9pWUN2b0s2cUF0SjF2cFFGakx2QjFKdXd4OVd2QUNqRzNpNjJTRytrV2sxUzZZN1IrU3pSQmNCRElHRmVxKzVhY0t4NjRNclVzaTI5ZUNGT1l4SnJkVXNENFk4bW8zdExmSE1pS0E3MzRLQlVjL29XZUhXVmZNckVlb1dkek9FYlBydjVDOE9Id1VlNTMzRG5jSzFadGUzbE5uZENpWFhQa3F1c29salNKU0pJelBtN2wzTHlDNkhRUlNVcVN6V2RIV0hvRnVxM0JHN0x5aUMwckdKbXh6TlRhUFR1bG90Sy9mblpjWjRCeEsxbWJidDhnSUtWTzRTNFZKR2VBQlJ6K3JRUzNQdCtQSFVVWUc4M25mQ1hzRDA1eStuRG9FL1dSRjNwdnhhYmpjVHVOdUVpb3FxbWRVZkNEMjlTNUdaZy90T0g5RHBkdEZzZVMzTldEeGlMeUMvQ1QwNE9tRkZXcHVGdG1ZdjJWcy9hM0tDVW5tYlBQQlM3SW1rcVQyR1lUd09Yd3hkRUdYcHdJY24wYnNZNDZndU5NckN0SzRjaHFreWlyRGtoTFV5dDIrTzYzRjIvZi9MTHdycHRoTFRKR1ZiTWdKc3VZU3MxV0xEWUZlay9aS1FxZEFtdlVtVXlhTEdFN1RLYWdhNjBXa25HOWdzT21BZmFlMDA4ME5qZCtYNzNucGtDWVFIdGdlM0RyMy82YTgxZ2psdXE0WXZhbnlRUTZRNEVwNjVxTkx5UXRpS1J0ZHUyV2JnUGdKS25TUXRJV25mbzcyc3MzQkJRbmhVcUZOdGtGcmlsVUdoSVFQTnVBNEVDYWlzb1JaYWNIRFJnM1lWWkREU2czNEVMZW41UXdSYTR6bXJSaGJ5cW9rak1Oak52ODFIVGtxaEp6YUYwdEpGWks3V2x0Ym9KUjF5bWpIU1dmZHhocDQ0N1poS0VsU3FYYjZJNEh4N3BWSVJTU2VrWHlnRks3cTdzU1NqdTR6UlJTb1RRd0JTVmZNZDJXZkJiQTFVYkZPaHNuMGM4VGJJSVhNOU5UNWFzbXpFN0FWRnlQeSs5cUxHUWJzT1NCU2s0elVGUnJ4dGVxYVI3czBvZUNYU2h2TERYdEZaejdsOFBQSjVsWXEycDMyc0tqUlF5ajVUdkoydTdxeXpRbVhHRlVFellMbi9DbGJuSEE0VisvWGZ3Qjc0ek1ZUzlVTmN1TXlhOHNvOEFwVFpRMU1JWnpOd1R1ZkZ1aW5wTTFCU0hOYy9mQW9BRktXdmVnTjR0cFVITE5NdkRaZU5WaHFFS2o1UVlCem5UN3pKcGI2bm43KzB6MUFDd1daWlpZT25qZEZCSTBNUTQyaW9Gb1RmTkNLK1RWSGRVN1QwcXN3TE1OdXEyZHRxMjZYdVZUa0ZUTGpTRytqSnNDVjdrS3BGbDNlSFJVLzRZbk1CMk5BcFZSV3NEMFIzZXJ0MitaU2FxWUZidnVtVC9jWVc3ZE1GVmkzZURjU2FZMTVidWE2NWN2WHA1Zi9QSG44czNyZjIzMzF6djk4Z3A4WThGN2g5QWJNSzNCZHNiM00rMFJhcHJiVGJkbTBlRjhabzFSUVpTNkV6SngxYkRYanJOZUh6VVgxZXRNbWV4cGNsdlQ0REVQTWRFUUZWSllSSWdjV2hoTGljaWpzbVFKbkxhNkhWMnk3YWIyWmMxVlRDNWtjbGxJc1pZa1YxdUZRVk0zZHlMWHI4VE1Zc01qUXprenhtODYrR0wvaVVzcEtkZG90R3R1VDM2ck1kZnY3Rm5xTUc2OFUvM1NmdytPNHFRL3dmV0tteFhoR0R3Tm96NmIyM1pWYVZIWXZwMWNkWnR5M1ZpYUZmZzluS05La2lkTGM0TTNvMTVYd1dqdGlRQzJsRWptY1A4QVQ0SUhQeldYdkxUSmRFbDFuUFQxUENiWDlkd0gvK1Rhbk5Ra3ltbCtUU1ZxR3hGYmV2emUvbUQ2dHYybXZTWmY3aWg0WEFMN1d6QnVIK3Q1T1BtNmQ5RWR5VHE3WFZWZkh4VzAzenVqYjlCaktGcVVYQnQ0Q1ovQkFxYndJWGpvYjRSclBqTSs2SmpPRkFJMFhKdWh4end3SlUxSEFGV2wxdkg0aG02R0IyS3A0WDJ3alNnc0FhdzNCWVVWWVBOUkF5YnVnOTNKVUNVdml1OG81RVV4WElNOFduS0x3cXU0ZStBeVRGVnRtZTR6Vlora08rYmVKWlAxQkRkbVhlcGZ2NGJyVzluQmJuVzloRTdLYVZRM0dYSFNZUUttZzFEeGdQNHk3R0hla1FXYnNTWjVEeENKMldUU3hZV3FpcXcrdmU1bWR6dVhWcldkYkNjQXlFcFRhWEorem5pcHFiTEJobHIwaHRKQ05ld0FkVDYvZm9mU1R1QU1hdnVFWWg5T0pxT1IveUcwWlRkM2hCbWlDNlpLNmRyVEFrd2RubE5uRW4yZHJNd2NWMm1WYnkyZ0xORDI5eGUveUJ0dVBYMEYwZjV6Z2d0S3BYMGMrbERrSTE1NzJwdVUvN2gybS9TTDNlcSs0cHRoTzk0NStSNXNIdVprOVFWcjZ6R2h0RitRK1o5ME8zK200cm9CQndkZ3V3dlZINlkwRjd5V1FqdE90aHZkNFpRRmhKYXo4NWoyLzdqRm9uRTlpRm5TMzZlcWxmQklyK0lLcXEvSSsycGtTU2ZhVjl2ZnNmZlY5Z3IzMVZONE1BMk85MEZsclhZRVFmTmx1dnQraEhhRWJ5dGEzVjZJMlo1ZUJTNDRSZDFNeGlRQ25ET2UwRUtuNXZOVVRqN1Z2L2NBbXlRRlpscExSZ3g5c0lTa0RiVDdvNDNlaGV0OE1XWUtpRmVSdUM4Qy96OEFIQTh0aHY0a0FBQT0iCnJ1bmNtZDoKICAtICJzaCAvZXRjL2NsdXN0ZXItYXBpL2szcy9ib290c3RyYXAuc2ggYWdlbnQgdjEuMzYuNStrM3MxIC92YXIvbGliL3JhbmNoZXIvazNzIgo=
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-09T15:54:35Z"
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
            k:{"uid":"0509c27d-cb3a-46ac-a842-b9d581ed84cd"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-09T15:54:35Z"
    name: example-workers-qtf2g-lxpvr
    namespace: released
    ownerReferences:
    - apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesConfig
      name: example-workers-qtf2g-lxpvr
      uid: 0509c27d-cb3a-46ac-a842-b9d581ed84cd
    resourceVersion: "630"
    uid: 49fa283d-6bc8-4aa4-8a2c-8218e6896af2
  type: cluster.x-k8s.io/secret
kind: List
metadata:
  resourceVersion: ""
