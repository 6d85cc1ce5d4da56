apiVersion: v1
items:
- apiVersion: cluster.x-k8s.io/v1beta2
  kind: Cluster
  metadata:
    creationTimestamp: "2027-01-09T16:07:08Z"
    finalizers:
    - cluster.cluster.x-k8s.io
    generation: 2
    labels:
      cluster.x-k8s.io/cluster-name: servers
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
      time: "2027-01-09T16:07:08Z"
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
      time: "2027-01-09T16:07:34Z"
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
      time: "2027-01-09T16:07:36Z"
    name: servers
    namespace: e2e-servers
    resourceVersion: "824"
    uid: c9c92987-2d05-47a0-9b8c-6abfdea45c34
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
    - lastTransitionTime: "2027-01-09T16:07:36Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: Available
    - lastTransitionTime: "2027-01-09T16:07:36Z"
      message: ""
      observedGeneration: 2
      reason: ProbeSucceeded
      status: "True"
      type: RemoteConnectionProbe
    - lastTransitionTime: "2027-01-09T16:07:34Z"
      message: ""
      observedGeneration: 2
      reason: Ready
      status: "True"
      type: InfrastructureReady
    - lastTransitionTime: "2027-01-09T16:07:34Z"
      message: ""
      observedGeneration: 1
      reason: Initialized
      status: "True"
      type: ControlPlaneInitialized
    - lastTransitionTime: "2027-01-09T16:07:33Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: ControlPlaneAvailable
    - lastTransitionTime: "2027-01-09T16:07:15Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: WorkersAvailable
    - lastTransitionTime: "2027-01-09T16:07:12Z"
      message: ""
      observedGeneration: 2
      reason: NotRollingOut
      status: "False"
      type: RollingOut
    - lastTransitionTime: "2027-01-09T16:07:11Z"
      message: ""
      observedGeneration: 2
      reason: NotRemediating
      status: "False"
      type: Remediating
    - lastTransitionTime: "2027-01-09T16:07:12Z"
      message: ""
      observedGeneration: 2
      reason: NotScalingDown
      status: "False"
      type: ScalingDown
    - lastTransitionTime: "2027-01-09T16:07:17Z"
      message: ""
      observedGeneration: 2
      reason: NotScalingUp
      status: "False"
      type: ScalingUp
    - lastTransitionTime: "2027-01-09T16:07:11Z"
      message: ""
      observedGeneration: 2
      reason: NoReplicas
      status: "True"
      type: ControlPlaneMachinesReady
    - lastTransitionTime: "2027-01-09T16:07:11Z"
      message: ""
      observedGeneration: 2
      reason: NoReplicas
      status: "True"
      type: WorkerMachinesReady
    - lastTransitionTime: "2027-01-09T16:07:11Z"
      message: ""
      observedGeneration: 2
      reason: NoReplicas
      status: "True"
      type: ControlPlaneMachinesUpToDate
    - lastTransitionTime: "2027-01-09T16:07:11Z"
      message: ""
      observedGeneration: 2
      reason: NoReplicas
      status: "True"
      type: WorkerMachinesUpToDate
    - lastTransitionTime: "2027-01-09T16:07:09Z"
      message: ""
      observedGeneration: 2
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-09T16:07:11Z"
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
        - lastTransitionTime: "2027-01-09T16:07:34Z"
          status: "True"
          type: Ready
        - lastTransitionTime: "2027-01-09T16:07:34Z"
          status: "True"
          type: ControlPlaneInitialized
        - lastTransitionTime: "2027-01-09T16:07:34Z"
          status: "True"
          type: ControlPlaneReady
        - lastTransitionTime: "2027-01-09T16:07:34Z"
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
    creationTimestamp: "2027-01-09T16:07:08Z"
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
      time: "2027-01-09T16:07:08Z"
    - apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            .: {}
            f:cluster.x-k8s.io/cluster-name: {}
          f:ownerReferences:
            .: {}
            k:{"uid":"c9c92987-2d05-47a0-9b8c-6abfdea45c34"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2027-01-09T16:07:11Z"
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
      time: "2027-01-09T16:07:33Z"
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
      time: "2027-01-09T16:07:33Z"
    name: servers
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      name: servers
      uid: c9c92987-2d05-47a0-9b8c-6abfdea45c34
    resourceVersion: "808"
    uid: b4af2dd5-7372-4641-830b-79f92d406c35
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
      controlplane.cluster.x-k8s.io/k3s-initialized: '{"time":"2027-01-09T16:07:11Z","served":true,"clusterUID":"2b786d29-af44-4e14-9e5d-ccc14b3c5507","network":{"serviceCidr":["10.96.0.0/12"]},"certificates":{"ca":"7d6e3ce742be805c0f27e705d1318f293d6f343d82bdf858f1e3df5663fc4d97","ca-hash":"5fc954f1ce92813f24bfde2e5b2d939b666f7c4f5d5d6f9231bb6f30aea7d003","cca":"8cb1e6d480912b02eb13b8b94775a1b01b923b973042b1a0f4745d31d30dd591","etcd":"52af7834ac5924e0d88b16ab55cc79746694da143923abbcd96e0144ad7590c2","etcd-peer":"45cc00b2152a6ffc3e1508d556cd76b7cf8828a75ae0dc0daf731343228ead36","proxy":"aba69d35cd0da24bbeb6fa841b3c5a5f1ed262cb9eb9c13be876de9c4c7fad84","root":"3cabe199ef54ef0169624fb7213347a9d6a4b41555b10d6f76b598cd9e21d5c0","sa":"9c9599545a83b8f848cbefba73f92603735dcb4b9bb6533d470362e89401f8ba"}}'
      controlplane.cluster.x-k8s.io/k3s-records-revision: "1799510853"
    creationTimestamp: "2027-01-09T16:07:08Z"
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
      time: "2027-01-09T16:07:08Z"
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            .: {}
            f:cluster.x-k8s.io/cluster-name: {}
          f:ownerReferences:
            .: {}
            k:{"uid":"c9c92987-2d05-47a0-9b8c-6abfdea45c34"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2027-01-09T16:07:11Z"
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
      time: "2027-01-09T16:07:33Z"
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
      time: "2027-01-09T16:07:33Z"
    name: servers
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      name: servers
      uid: c9c92987-2d05-47a0-9b8c-6abfdea45c34
    resourceVersion: "810"
    uid: 24be5d59-f4e5-4fa4-b8a0-9071edb893e5
  spec:
    controlPlaneEndpoint:
      host: 10.213.193.1
      port: 6443
    replicas: 1
    version: v1.36.3+k3s1
  status:
    availableReplicas: 1
    conditions:
    - lastTransitionTime: "2027-01-09T16:07:33Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: Available
    - lastTransitionTime: "2027-01-09T16:07:13Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: CertificatesAvailable
    - lastTransitionTime: "2027-01-09T16:07:33Z"
      message: ""
      observedGeneration: 2
      reason: Initialized
      status: "True"
      type: Initialized
    - lastTransitionTime: "2027-01-09T16:07:25Z"
      message: ""
      observedGeneration: 2
      reason: NotRollingOut
      status: "False"
      type: RollingOut
    - lastTransitionTime: "2027-01-09T16:07:13Z"
      message: ""
      observedGeneration: 2
      reason: NotScalingDown
      status: "False"
      type: ScalingDown
    - lastTransitionTime: "2027-01-09T16:07:16Z"
      message: ""
      observedGeneration: 2
      reason: NotScalingUp
      status: "False"
      type: ScalingUp
    - lastTransitionTime: "2027-01-09T16:07:13Z"
      message: ""
      observedGeneration: 2
      reason: Isolated
      status: "True"
      type: CertificatesIsolated
    - lastTransitionTime: "2027-01-09T16:07:15Z"
      message: ""
      observedGeneration: 2
      reason: Ready
      status: "True"
      type: ResourcesReady
    - lastTransitionTime: "2027-01-09T16:07:13Z"
      message: ""
      observedGeneration: 2
      reason: Valid
      status: "True"
      type: SpecValid
    - lastTransitionTime: "2027-01-09T16:07:13Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: TokenAvailable
    - lastTransitionTime: "2027-01-09T16:07:11Z"
      message: ""
      observedGeneration: 2
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-09T16:07:13Z"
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
    tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJwVENDQVV1Z0F3SUJBZ0lRQ0pDdTdGWUliTEVsZUhlNWpHcVU4akFLQmdncWhrak9QUVFEQWpBaE1SOHcKSFFZRFZRUUREQlpyTTNNdGNtOXZkQzFqWVVBeE56azVOVEV3T0RNeE1CNFhEVEkzTURFd09URTJNREl4TVZvWApEVE0zTURFd05qRTJNRGN4TVZvd0l6RWhNQjhHQTFVRUF3d1lhek56TFhObGNuWmxjaTFqWVVBeE56azVOVEV3Ck9ETXhNRmt3RXdZSEtvWkl6ajBDQVFZSUtvWkl6ajBEQVFjRFFnQUVzTW1YZ0UrSHFFRDBMVTBkd2ErVFRnRnUKeTJNQ2VPMkhSM0J4dWk1M2hyL2ZlSkttTHBnQmFkYTBNenhGNzIvVS9MYk03b1pjSTZwekt6dUxFZUQ4aEtOagpNR0V3RGdZRFZSMFBBUUgvQkFRREFnR0dNQThHQTFVZEV3RUIvd1FGTUFNQkFmOHdIUVlEVlIwT0JCWUVGSiswCkNjZDBQZGxnQlZ1QU03NjRjVWl5Uzhlak1COEdBMVVkSXdRWU1CYUFGQkphckQ5VFlnNGVUWFlZUmpLNkpIekEKWnlvSE1Bb0dDQ3FHU000OUJBTUNBMGdBTUVVQ0lRQ0ZPOGY3Ynl6WXN4dWQ2WkdlbDM1V1JoVFdHbkVEL0hudwo0REQzQVVjZUNRSWdYNlRPWmlhRDNFdEFyM1NwZVdGU0NOeERkYjVsdlJKTkM1RzVmYnQ1ZFQwPQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCi0tLS0tQkVHSU4gQ0VSVElGSUNBVEUtLS0tLQpNSUlCaERDQ0FTcWdBd0lCQWdJUVZHd284WEErL1h5ZitRK0JWelpYYlRBS0JnZ3Foa2pPUFFRREFqQWhNUjh3CkhRWURWUVFEREJack0zTXRjbTl2ZEMxallVQXhOems1TlRFd09ETXhNQ0FYRFRJM01ERXdPVEUyTURJeE1Wb1kKRHpJd05UY3dNVEF4TVRZd056RXhXakFoTVI4d0hRWURWUVFEREJack0zTXRjbTl2ZEMxallVQXhOems1TlRFdwpPRE14TUZrd0V3WUhLb1pJemowQ0FRWUlLb1pJemowREFRY0RRZ0FFNmMxcGU1dU1GeUQ1STY4bURnTnQwNFFOCmVxblR0ajh3RkhPcU9IQmdSR0VSOVJ1RDQ5K3RHVTc4MXF4TUtEMjVDSmZCUFZpNVlkckFFN0haVElINk5xTkMKTUVBd0RnWURWUjBQQVFIL0JBUURBZ0dHTUE4R0ExVWRFd0VCL3dRRk1BTUJBZjh3SFFZRFZSME9CQllFRkJKYQpyRDlUWWc0ZVRYWVlSaks2Skh6QVp5b0hNQW9HQ0NxR1NNNDlCQU1DQTBnQU1FVUNJRVVUV0Z3aGVEZGdBYXE5CmZjQWp1Q2V2L3dwZUJGbENHT2Zwam5kUkpBdlJBaUVBalg5TUQ5Uk96ZklXeDJ0eTVDV2pXWVk1Lys4bGhoL0oKZndNWDRNNGt2VWM9Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUhrdzRoODREOVBUck92OWlVdTRZczBvb0YrNUVkT2tNN052MThBNVl2U3RvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFc01tWGdFK0hxRUQwTFUwZHdhK1RUZ0Z1eTJNQ2VPMkhSM0J4dWk1M2hyL2ZlSkttTHBnQgphZGEwTXp4RjcyL1UvTGJNN29aY0k2cHpLenVMRWVEOGhBPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-09T16:07:12Z"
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
            k:{"uid":"24be5d59-f4e5-4fa4-b8a0-9071edb893e5"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-09T16:07:12Z"
    name: servers-ca
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesHostedControlPlane
      name: servers
      uid: 24be5d59-f4e5-4fa4-b8a0-9071edb893e5
    resourceVersion: "656"
    uid: 4b9b7394-fc24-4325-8426-e857adcfb656
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJwVENDQVV5Z0F3SUJBZ0lRYXZOaTZVSWZxeW40bGllTGJxYk1GekFLQmdncWhrak9QUVFEQWpBaU1TQXcKSGdZRFZRUUREQmRyTTNNdGNtOXZkQzFqWTJGQU1UYzVPVFV4TURnek1UQWVGdzB5TnpBeE1Ea3hOakF5TVRGYQpGdzB6TnpBeE1EWXhOakEzTVRGYU1DTXhJVEFmQmdOVkJBTU1HR3N6Y3kxamJHbGxiblF0WTJGQU1UYzVPVFV4Ck1EZ3pNVEJaTUJNR0J5cUdTTTQ5QWdFR0NDcUdTTTQ5QXdFSEEwSUFCQzJFL0JZLzBvNTdBMHFwSElkOE9zTUcKRlpZbnEvYTd6bzJ1by8yWFZmVDVMb3NqdUlNYUxNVGFCWDNra05wWVluWVU5Zm44UmRUcVlHYWVVY2R2QSsyagpZekJoTUE0R0ExVWREd0VCL3dRRUF3SUJoakFQQmdOVkhSTUJBZjhFQlRBREFRSC9NQjBHQTFVZERnUVdCQlNJCndiR1ZVR3M3V21XL3p0RDRmYlFIWi9YSXhEQWZCZ05WSFNNRUdEQVdnQlROSk1kVXo4NnBkMjlsbzhIZnQ5QS8KUmYyWlpqQUtCZ2dxaGtqT1BRUURBZ05IQURCRUFpQStZN2k0QlU5UTB2T3FGb2lxTVg2T1JYaGpyczRDRlZsVwpKci9hUFlTaEdBSWdUQ01rY0pKZTB4bFBJaDNwb21nVXZHbHlheUJRWE9LM1hSZ0xkS1M0cWxnPQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCi0tLS0tQkVHSU4gQ0VSVElGSUNBVEUtLS0tLQpNSUlCaHpDQ0FTeWdBd0lCQWdJUU5VbjhLNVgyZ3dLeXJnWXd2V0hDS0RBS0JnZ3Foa2pPUFFRREFqQWlNU0F3CkhnWURWUVFEREJkck0zTXRjbTl2ZEMxalkyRkFNVGM1T1RVeE1EZ3pNVEFnRncweU56QXhNRGt4TmpBeU1URmEKR0E4eU1EVTNNREV3TVRFMk1EY3hNVm93SWpFZ01CNEdBMVVFQXd3WGF6TnpMWEp2YjNRdFkyTmhRREUzT1RrMQpNVEE0TXpFd1dUQVRCZ2NxaGtqT1BRSUJCZ2dxaGtqT1BRTUJCd05DQUFUOFlNYllxRlFUNUtOMDNVaGtqVVF3CkVqRjIvZ01BZGxhSURGK3Y1bzgxN21JWWdLT2RHaXdvOGRvRjBFZUsyV25LaEM2emxPMmhFa3pxMGJQbTJjM2MKbzBJd1FEQU9CZ05WSFE4QkFmOEVCQU1DQVlZd0R3WURWUjBUQVFIL0JBVXdBd0VCL3pBZEJnTlZIUTRFRmdRVQp6U1RIVk0vT3FYZHZaYVBCMzdmUVAwWDltV1l3Q2dZSUtvWkl6ajBFQXdJRFNRQXdSZ0loQUxFb211N2g4enZGClV5QzljbTg0VG5UTkRsV0huVHNYUkhWTU11M09Xam1qQWlFQXl6YXFYeUhHL0Uwa0lyWUtvY0U5M0hzVEd4S0sKb01zN1NrOHd6Nm5nck5VPQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCg==
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUsyMnJncHBNaE5FTUZtZzJUaVpYZ09sTHYzZ0RVSE9xeVA0SUZVc25LSVZvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFTFlUOEZqL1NqbnNEU3FrY2gzdzZ3d1lWbGllcjlydk9qYTZqL1pkVjlQa3VpeU80Z3hvcwp4Tm9GZmVTUTJsaGlkaFQxK2Z4RjFPcGdacDVSeDI4RDdRPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-09T16:07:12Z"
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
            k:{"uid":"24be5d59-f4e5-4fa4-b8a0-9071edb893e5"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-09T16:07:12Z"
    name: servers-cca
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesHostedControlPlane
      name: servers
      uid: 24be5d59-f4e5-4fa4-b8a0-9071edb893e5
    resourceVersion: "657"
    uid: 90efc201-ebb5-4c97-999b-0102e1d2f8f9
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJxRENDQVU2Z0F3SUJBZ0lRV0VKUlN5MVVnRVNzRzRFejQ2V29tREFLQmdncWhrak9QUVFEQWpBak1TRXcKSHdZRFZRUUREQmhyTTNNdGNtOXZkQzFsZEdOa1FERTNPVGsxTVRBNE16RXdIaGNOTWpjd01UQTVNVFl3TWpFeApXaGNOTXpjd01UQTJNVFl3TnpFeFdqQWtNU0l3SUFZRFZRUUREQmxsZEdOa0xYTmxjblpsY2kxallVQXhOems1Ck5URXdPRE14TUZrd0V3WUhLb1pJemowQ0FRWUlLb1pJemowREFRY0RRZ0FFUjJDUkdKYkxNVXI2bzRmVDUxSEcKejRXb1BjTThIV2hLWlM3NHhqYVpZR3VMOUhCL2FydS9HeWsyYTM2dFJ5WFgraXpTVkFZUkFWenB2MEJVdDFwWgpKNk5qTUdFd0RnWURWUjBQQVFIL0JBUURBZ0dHTUE4R0ExVWRFd0VCL3dRRk1BTUJBZjh3SFFZRFZSME9CQllFCkZCdTJzdnhCU1VSUkdqcjNQV1JHTTJGemFnakhNQjhHQTFVZEl3UVlNQmFBRkJyTHlEVUxZdmNUcWhKSGpRa2kKTkZKOGRnejFNQW9HQ0NxR1NNNDlCQU1DQTBnQU1FVUNJQS8venZLa0VpWHUzb3g2K2wyMUZFak4yT1J2eXRwcgpVZnFiM0RSUFpRTGpBaUVBdmRlMUk0WjZBUi9WbWcyOUJzSG1vNWNzczkvN1V2OXQ1cnE1ZGdDUG1kaz0KLS0tLS1FTkQgQ0VSVElGSUNBVEUtLS0tLQotLS0tLUJFR0lOIENFUlRJRklDQVRFLS0tLS0KTUlJQmlEQ0NBUzZnQXdJQkFnSVFWSEtYZEp2alEzM2c0ZVlmZTNUY0FqQUtCZ2dxaGtqT1BRUURBakFqTVNFdwpId1lEVlFRRERCaHJNM010Y205dmRDMWxkR05rUURFM09UazFNVEE0TXpFd0lCY05NamN3TVRBNU1UWXdNakV4CldoZ1BNakExTnpBeE1ERXhOakEzTVRGYU1DTXhJVEFmQmdOVkJBTU1HR3N6Y3kxeWIyOTBMV1YwWTJSQU1UYzUKT1RVeE1EZ3pNVEJaTUJNR0J5cUdTTTQ5QWdFR0NDcUdTTTQ5QXdFSEEwSUFCRzBOT2hVUUJmUGtJbmtGaTJlNgpOaDM3ajkyQnNCQlA1YjFWS3lnVzl2MWE0L3pFbGtZbVFDMmdpeHloMWJsc0JveWhGY3pNQTNleUpOeDkxU3VnClY1V2pRakJBTUE0R0ExVWREd0VCL3dRRUF3SUJoakFQQmdOVkhSTUJBZjhFQlRBREFRSC9NQjBHQTFVZERnUVcKQkJRYXk4ZzFDMkwzRTZvU1I0MEpJalJTZkhZTTlUQUtCZ2dxaGtqT1BRUURBZ05JQURCRkFpQWFNaXlxNHVMaApLZlR1OE42c2xGU2pSQi8vN2lSWU95b1Zya1FxRmZNbFhRSWhBTW4xZDJEZnYwL082RFllMExJYlFCZXdKMjRPCnVLNnZXRStsTFY3cVJHNEYKLS0tLS1FTkQgQ0VSVElGSUNBVEUtLS0tLQo=
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUd5VHZRVDdJN3R6REtuUkdBRnZHdlN5cUR4MWx6dUk4R2V2bWpFVktyNUJvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFUjJDUkdKYkxNVXI2bzRmVDUxSEd6NFdvUGNNOEhXaEtaUzc0eGphWllHdUw5SEIvYXJ1LwpHeWsyYTM2dFJ5WFgraXpTVkFZUkFWenB2MEJVdDFwWkp3PT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-09T16:07:12Z"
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
            k:{"uid":"24be5d59-f4e5-4fa4-b8a0-9071edb893e5"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-09T16:07:12Z"
    name: servers-etcd
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesHostedControlPlane
      name: servers
      uid: 24be5d59-f4e5-4fa4-b8a0-9071edb893e5
    resourceVersion: "658"
    uid: 4d69fcc4-5c0a-40b5-aa57-c938c12bf986
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJxakNDQVZHZ0F3SUJBZ0lRUHZSTVlHU3pVN2ZxWmltQjZJRFdJREFLQmdncWhrak9QUVFEQWpBb01TWXcKSkFZRFZRUUREQjFyTTNNdGNtOXZkQzFsZEdOa0xYQmxaWEpBTVRjNU9UVXhNRGd6TVRBZUZ3MHlOekF4TURreApOakF5TVRGYUZ3MHpOekF4TURZeE5qQTNNVEZhTUNJeElEQWVCZ05WQkFNTUYyVjBZMlF0Y0dWbGNpMWpZVUF4Ck56azVOVEV3T0RNeE1Ga3dFd1lIS29aSXpqMENBUVlJS29aSXpqMERBUWNEUWdBRTJSMEViaWprajFpNXdzVHAKdlJ3cHUyVjhGZnZaaDdxamJFWWRXUnJ5YzlMbHFML2x4TjNMK0tSVFdEeWNscmtqWVA2dHdreFBKUGRsNEs3SApwcDFZL2FOak1HRXdEZ1lEVlIwUEFRSC9CQVFEQWdHR01BOEdBMVVkRXdFQi93UUZNQU1CQWY4d0hRWURWUjBPCkJCWUVGS09zS1VMYUFrRWI1UFN2MzNqNmoyRWpjRzZETUI4R0ExVWRJd1FZTUJhQUZHUEtnUk55SUF1Y3hSaW0KSXU4dm9nSlVmUHFETUFvR0NDcUdTTTQ5QkFNQ0EwY0FNRVFDSUViUXpVOUhmZ2pGVFpoejY3UzdaY1lZWFZPZgpGQktZSXVIMVRyREpKUC9pQWlBVHhTKzgxYy9MRm5yNW85T04zMVIreURkRDlJVTFEbXErbVdrWU1RbytzQT09Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0KLS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJrakNDQVRpZ0F3SUJBZ0lRSUVTT3Y4MGdaWDl4VVpKYXBURmdFREFLQmdncWhrak9QUVFEQWpBb01TWXcKSkFZRFZRUUREQjFyTTNNdGNtOXZkQzFsZEdOa0xYQmxaWEpBTVRjNU9UVXhNRGd6TVRBZ0Z3MHlOekF4TURreApOakF5TVRGYUdBOHlNRFUzTURFd01URTJNRGN4TVZvd0tERW1NQ1FHQTFVRUF3d2Rhek56TFhKdmIzUXRaWFJqClpDMXdaV1Z5UURFM09UazFNVEE0TXpFd1dUQVRCZ2NxaGtqT1BRSUJCZ2dxaGtqT1BRTUJCd05DQUFRQ0Y1MjIKZnRjdzByeVBFRlQxNWVvUGp6UDZ6L25SQ3g5NkpyazNtL2tic0lQWEhWODhpT2tqMTNOcFNWNlJhWEwzM3BGOApsb0gzUVBxM21uamN4b1BBbzBJd1FEQU9CZ05WSFE4QkFmOEVCQU1DQVlZd0R3WURWUjBUQVFIL0JBVXdBd0VCCi96QWRCZ05WSFE0RUZnUVVZOHFCRTNJZ0M1ekZHS1lpN3kraUFsUjgrb013Q2dZSUtvWkl6ajBFQXdJRFNBQXcKUlFJZ0dYczIzTTdyRXRxTVFUVWNqK3Y5d0NQcEtwMTVFMW8vRENsUWhoTEFzZzRDSVFDK0RpY2Uxd0o1YytCMQpNMFB1Z29HdUVSNFpaT0cvQmU4WDNrSFZaNHk0cnc9PQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCg==
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSURnQWx0cDBHTGZsSkpCZGRvWFFXNWhlYm1nVDVUS24yNHg1K0V5QWFmMWVvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFMlIwRWJpamtqMWk1d3NUcHZSd3B1MlY4RmZ2Wmg3cWpiRVlkV1JyeWM5TGxxTC9seE4zTAorS1JUV0R5Y2xya2pZUDZ0d2t4UEpQZGw0SzdIcHAxWS9RPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-09T16:07:12Z"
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
            k:{"uid":"24be5d59-f4e5-4fa4-b8a0-9071edb893e5"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-09T16:07:12Z"
    name: servers-etcd-peer
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesHostedControlPlane
      name: servers
      uid: 24be5d59-f4e5-4fa4-b8a0-9071edb893e5
    resourceVersion: "659"
    uid: 77fee789-0b63-448e-af7e-2c9fff7a267c
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    agent-token: MjIwMmVlMzU3ZjgxNjY0ZWExNjFhYjFiZGQyOWQzZWU=
    config.yaml: YWR2ZXJ0aXNlLXBvcnQ6IDY0NDMKYWdlbnQtdG9rZW46ICIyMjAyZWUzNTdmODE2NjRlYTE2MWFiMWJkZDI5ZDNlZSIKY2x1c3Rlci1jaWRyOgogIC0gIjEwLjQyLjAuMC8xNiIKZGF0YS1kaXI6ICIvdmFyL2xpYi9yYW5jaGVyL2szcyIKZGlzYWJsZS1hZ2VudDogdHJ1ZQpkaXNhYmxlLWNsb3VkLWNvbnRyb2xsZXI6IHRydWUKZWdyZXNzLXNlbGVjdG9yLW1vZGU6ICJjbHVzdGVyIgpzZXJ2aWNlLWNpZHI6CiAgLSAiMTAuOTYuMC4wLzEyIgp0bHMtc2FuOgogIC0gIjEwLjIxMy4xOTMuMSIKdG9rZW46ICIyMTJlYmE0Yjg5MzAwZDY4NmEwZWEwNjZjNzhjZmMzOCIKd3JpdGUta3ViZWNvbmZpZzogIi90bXAva3ViZWNvbmZpZyIK
    token: MjEyZWJhNGI4OTMwMGQ2ODZhMGVhMDY2Yzc4Y2ZjMzg=
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-09T16:07:14Z"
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
      time: "2027-01-09T16:07:14Z"
    name: servers-hosted-config
    namespace: e2e-servers
    resourceVersion: "689"
    uid: 1f7441c5-2627-421d-a6cd-4209a538f3f9
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    server_tls_client-ca.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJwVENDQVV5Z0F3SUJBZ0lRYXZOaTZVSWZxeW40bGllTGJxYk1GekFLQmdncWhrak9QUVFEQWpBaU1TQXcKSGdZRFZRUUREQmRyTTNNdGNtOXZkQzFqWTJGQU1UYzVPVFV4TURnek1UQWVGdzB5TnpBeE1Ea3hOakF5TVRGYQpGdzB6TnpBeE1EWXhOakEzTVRGYU1DTXhJVEFmQmdOVkJBTU1HR3N6Y3kxamJHbGxiblF0WTJGQU1UYzVPVFV4Ck1EZ3pNVEJaTUJNR0J5cUdTTTQ5QWdFR0NDcUdTTTQ5QXdFSEEwSUFCQzJFL0JZLzBvNTdBMHFwSElkOE9zTUcKRlpZbnEvYTd6bzJ1by8yWFZmVDVMb3NqdUlNYUxNVGFCWDNra05wWVluWVU5Zm44UmRUcVlHYWVVY2R2QSsyagpZekJoTUE0R0ExVWREd0VCL3dRRUF3SUJoakFQQmdOVkhSTUJBZjhFQlRBREFRSC9NQjBHQTFVZERnUVdCQlNJCndiR1ZVR3M3V21XL3p0RDRmYlFIWi9YSXhEQWZCZ05WSFNNRUdEQVdnQlROSk1kVXo4NnBkMjlsbzhIZnQ5QS8KUmYyWlpqQUtCZ2dxaGtqT1BRUURBZ05IQURCRUFpQStZN2k0QlU5UTB2T3FGb2lxTVg2T1JYaGpyczRDRlZsVwpKci9hUFlTaEdBSWdUQ01rY0pKZTB4bFBJaDNwb21nVXZHbHlheUJRWE9LM1hSZ0xkS1M0cWxnPQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCi0tLS0tQkVHSU4gQ0VSVElGSUNBVEUtLS0tLQpNSUlCaHpDQ0FTeWdBd0lCQWdJUU5VbjhLNVgyZ3dLeXJnWXd2V0hDS0RBS0JnZ3Foa2pPUFFRREFqQWlNU0F3CkhnWURWUVFEREJkck0zTXRjbTl2ZEMxalkyRkFNVGM1T1RVeE1EZ3pNVEFnRncweU56QXhNRGt4TmpBeU1URmEKR0E4eU1EVTNNREV3TVRFMk1EY3hNVm93SWpFZ01CNEdBMVVFQXd3WGF6TnpMWEp2YjNRdFkyTmhRREUzT1RrMQpNVEE0TXpFd1dUQVRCZ2NxaGtqT1BRSUJCZ2dxaGtqT1BRTUJCd05DQUFUOFlNYllxRlFUNUtOMDNVaGtqVVF3CkVqRjIvZ01BZGxhSURGK3Y1bzgxN21JWWdLT2RHaXdvOGRvRjBFZUsyV25LaEM2emxPMmhFa3pxMGJQbTJjM2MKbzBJd1FEQU9CZ05WSFE4QkFmOEVCQU1DQVlZd0R3WURWUjBUQVFIL0JBVXdBd0VCL3pBZEJnTlZIUTRFRmdRVQp6U1RIVk0vT3FYZHZaYVBCMzdmUVAwWDltV1l3Q2dZSUtvWkl6ajBFQXdJRFNRQXdSZ0loQUxFb211N2g4enZGClV5QzljbTg0VG5UTkRsV0huVHNYUkhWTU11M09Xam1qQWlFQXl6YXFYeUhHL0Uwa0lyWUtvY0U5M0hzVEd4S0sKb01zN1NrOHd6Nm5nck5VPQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCg==
    server_tls_client-ca.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUsyMnJncHBNaE5FTUZtZzJUaVpYZ09sTHYzZ0RVSE9xeVA0SUZVc25LSVZvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFTFlUOEZqL1NqbnNEU3FrY2gzdzZ3d1lWbGllcjlydk9qYTZqL1pkVjlQa3VpeU80Z3hvcwp4Tm9GZmVTUTJsaGlkaFQxK2Z4RjFPcGdacDVSeDI4RDdRPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
    server_tls_etcd_peer-ca.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJxakNDQVZHZ0F3SUJBZ0lRUHZSTVlHU3pVN2ZxWmltQjZJRFdJREFLQmdncWhrak9QUVFEQWpBb01TWXcKSkFZRFZRUUREQjFyTTNNdGNtOXZkQzFsZEdOa0xYQmxaWEpBTVRjNU9UVXhNRGd6TVRBZUZ3MHlOekF4TURreApOakF5TVRGYUZ3MHpOekF4TURZeE5qQTNNVEZhTUNJeElEQWVCZ05WQkFNTUYyVjBZMlF0Y0dWbGNpMWpZVUF4Ck56azVOVEV3T0RNeE1Ga3dFd1lIS29aSXpqMENBUVlJS29aSXpqMERBUWNEUWdBRTJSMEViaWprajFpNXdzVHAKdlJ3cHUyVjhGZnZaaDdxamJFWWRXUnJ5YzlMbHFML2x4TjNMK0tSVFdEeWNscmtqWVA2dHdreFBKUGRsNEs3SApwcDFZL2FOak1HRXdEZ1lEVlIwUEFRSC9CQVFEQWdHR01BOEdBMVVkRXdFQi93UUZNQU1CQWY4d0hRWURWUjBPCkJCWUVGS09zS1VMYUFrRWI1UFN2MzNqNmoyRWpjRzZETUI4R0ExVWRJd1FZTUJhQUZHUEtnUk55SUF1Y3hSaW0KSXU4dm9nSlVmUHFETUFvR0NDcUdTTTQ5QkFNQ0EwY0FNRVFDSUViUXpVOUhmZ2pGVFpoejY3UzdaY1lZWFZPZgpGQktZSXVIMVRyREpKUC9pQWlBVHhTKzgxYy9MRm5yNW85T04zMVIreURkRDlJVTFEbXErbVdrWU1RbytzQT09Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0KLS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJrakNDQVRpZ0F3SUJBZ0lRSUVTT3Y4MGdaWDl4VVpKYXBURmdFREFLQmdncWhrak9QUVFEQWpBb01TWXcKSkFZRFZRUUREQjFyTTNNdGNtOXZkQzFsZEdOa0xYQmxaWEpBTVRjNU9UVXhNRGd6TVRBZ0Z3MHlOekF4TURreApOakF5TVRGYUdBOHlNRFUzTURFd01URTJNRGN4TVZvd0tERW1NQ1FHQTFVRUF3d2Rhek56TFhKdmIzUXRaWFJqClpDMXdaV1Z5UURFM09UazFNVEE0TXpFd1dUQVRCZ2NxaGtqT1BRSUJCZ2dxaGtqT1BRTUJCd05DQUFRQ0Y1MjIKZnRjdzByeVBFRlQxNWVvUGp6UDZ6L25SQ3g5NkpyazNtL2tic0lQWEhWODhpT2tqMTNOcFNWNlJhWEwzM3BGOApsb0gzUVBxM21uamN4b1BBbzBJd1FEQU9CZ05WSFE4QkFmOEVCQU1DQVlZd0R3WURWUjBUQVFIL0JBVXdBd0VCCi96QWRCZ05WSFE0RUZnUVVZOHFCRTNJZ0M1ekZHS1lpN3kraUFsUjgrb013Q2dZSUtvWkl6ajBFQXdJRFNBQXcKUlFJZ0dYczIzTTdyRXRxTVFUVWNqK3Y5d0NQcEtwMTVFMW8vRENsUWhoTEFzZzRDSVFDK0RpY2Uxd0o1YytCMQpNMFB1Z29HdUVSNFpaT0cvQmU4WDNrSFZaNHk0cnc9PQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCg==
    server_tls_etcd_peer-ca.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSURnQWx0cDBHTGZsSkpCZGRvWFFXNWhlYm1nVDVUS24yNHg1K0V5QWFmMWVvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFMlIwRWJpamtqMWk1d3NUcHZSd3B1MlY4RmZ2Wmg3cWpiRVlkV1JyeWM5TGxxTC9seE4zTAorS1JUV0R5Y2xya2pZUDZ0d2t4UEpQZGw0SzdIcHAxWS9RPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
    server_tls_etcd_server-ca.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJxRENDQVU2Z0F3SUJBZ0lRV0VKUlN5MVVnRVNzRzRFejQ2V29tREFLQmdncWhrak9QUVFEQWpBak1TRXcKSHdZRFZRUUREQmhyTTNNdGNtOXZkQzFsZEdOa1FERTNPVGsxTVRBNE16RXdIaGNOTWpjd01UQTVNVFl3TWpFeApXaGNOTXpjd01UQTJNVFl3TnpFeFdqQWtNU0l3SUFZRFZRUUREQmxsZEdOa0xYTmxjblpsY2kxallVQXhOems1Ck5URXdPRE14TUZrd0V3WUhLb1pJemowQ0FRWUlLb1pJemowREFRY0RRZ0FFUjJDUkdKYkxNVXI2bzRmVDUxSEcKejRXb1BjTThIV2hLWlM3NHhqYVpZR3VMOUhCL2FydS9HeWsyYTM2dFJ5WFgraXpTVkFZUkFWenB2MEJVdDFwWgpKNk5qTUdFd0RnWURWUjBQQVFIL0JBUURBZ0dHTUE4R0ExVWRFd0VCL3dRRk1BTUJBZjh3SFFZRFZSME9CQllFCkZCdTJzdnhCU1VSUkdqcjNQV1JHTTJGemFnakhNQjhHQTFVZEl3UVlNQmFBRkJyTHlEVUxZdmNUcWhKSGpRa2kKTkZKOGRnejFNQW9HQ0NxR1NNNDlCQU1DQTBnQU1FVUNJQS8venZLa0VpWHUzb3g2K2wyMUZFak4yT1J2eXRwcgpVZnFiM0RSUFpRTGpBaUVBdmRlMUk0WjZBUi9WbWcyOUJzSG1vNWNzczkvN1V2OXQ1cnE1ZGdDUG1kaz0KLS0tLS1FTkQgQ0VSVElGSUNBVEUtLS0tLQotLS0tLUJFR0lOIENFUlRJRklDQVRFLS0tLS0KTUlJQmlEQ0NBUzZnQXdJQkFnSVFWSEtYZEp2alEzM2c0ZVlmZTNUY0FqQUtCZ2dxaGtqT1BRUURBakFqTVNFdwpId1lEVlFRRERCaHJNM010Y205dmRDMWxkR05rUURFM09UazFNVEE0TXpFd0lCY05NamN3TVRBNU1UWXdNakV4CldoZ1BNakExTnpBeE1ERXhOakEzTVRGYU1DTXhJVEFmQmdOVkJBTU1HR3N6Y3kxeWIyOTBMV1YwWTJSQU1UYzUKT1RVeE1EZ3pNVEJaTUJNR0J5cUdTTTQ5QWdFR0NDcUdTTTQ5QXdFSEEwSUFCRzBOT2hVUUJmUGtJbmtGaTJlNgpOaDM3ajkyQnNCQlA1YjFWS3lnVzl2MWE0L3pFbGtZbVFDMmdpeHloMWJsc0JveWhGY3pNQTNleUpOeDkxU3VnClY1V2pRakJBTUE0R0ExVWREd0VCL3dRRUF3SUJoakFQQmdOVkhSTUJBZjhFQlRBREFRSC9NQjBHQTFVZERnUVcKQkJRYXk4ZzFDMkwzRTZvU1I0MEpJalJTZkhZTTlUQUtCZ2dxaGtqT1BRUURBZ05JQURCRkFpQWFNaXlxNHVMaApLZlR1OE42c2xGU2pSQi8vN2lSWU95b1Zya1FxRmZNbFhRSWhBTW4xZDJEZnYwL082RFllMExJYlFCZXdKMjRPCnVLNnZXRStsTFY3cVJHNEYKLS0tLS1FTkQgQ0VSVElGSUNBVEUtLS0tLQo=
    server_tls_etcd_server-ca.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUd5VHZRVDdJN3R6REtuUkdBRnZHdlN5cUR4MWx6dUk4R2V2bWpFVktyNUJvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFUjJDUkdKYkxNVXI2bzRmVDUxSEd6NFdvUGNNOEhXaEtaUzc0eGphWllHdUw5SEIvYXJ1LwpHeWsyYTM2dFJ5WFgraXpTVkFZUkFWenB2MEJVdDFwWkp3PT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
    server_tls_request-header-ca.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJzRENDQVZhZ0F3SUJBZ0lRUmxpeU5ibEVHZEZrcjR3RXI4ZXFLekFLQmdncWhrak9QUVFEQWpBa01TSXcKSUFZRFZRUUREQmxyTTNNdGNtOXZkQzF3Y205NGVVQXhOems1TlRFd09ETXhNQjRYRFRJM01ERXdPVEUyTURJeApNVm9YRFRNM01ERXdOakUyTURjeE1Wb3dLekVwTUNjR0ExVUVBd3dnYXpOekxYSmxjWFZsYzNRdGFHVmhaR1Z5CkxXTmhRREUzT1RrMU1UQTRNekV3V1RBVEJnY3Foa2pPUFFJQkJnZ3Foa2pPUFFNQkJ3TkNBQVNLeVo2dzdhaXAKb0N5SjFneGt6cUNrQ1BCbDl3ZmRyZ0IxYTZ5dktFaFFLYm12S3RjNzFoQzBrQkZMWU5PTXBCQkRleTJmQ0tuMQpxcHFyZlZaUEh2VnhvMk13WVRBT0JnTlZIUThCQWY4RUJBTUNBWVl3RHdZRFZSMFRBUUgvQkFVd0F3RUIvekFkCkJnTlZIUTRFRmdRVUJRK3ZieDUwRnFSZmo3V01tcTlSR1lmU3dUQXdId1lEVlIwakJCZ3dGb0FVVmVTWUNYSVcKZ1FzSmZ0UytnNXN1cnkzUUl5Y3dDZ1lJS29aSXpqMEVBd0lEU0FBd1JRSWdDWGQ3b1VtTUhCdGRtOTRBbU0xdgo5L2crczFJdEVhZjFYZmxUT3FPS3ZlRUNJUUMrd0JrdytCQkY3MWw2YXlnRXRmUHcxdGdZYUwvd3VQbEZqY2s1CmVyeWFmZz09Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0KLS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJpakNDQVRDZ0F3SUJBZ0lRZU02MHJFYzhWSnQ4VDFuWS9NenBLREFLQmdncWhrak9QUVFEQWpBa01TSXcKSUFZRFZRUUREQmxyTTNNdGNtOXZkQzF3Y205NGVVQXhOems1TlRFd09ETXhNQ0FYRFRJM01ERXdPVEUyTURJeApNVm9ZRHpJd05UY3dNVEF4TVRZd056RXhXakFrTVNJd0lBWURWUVFEREJsck0zTXRjbTl2ZEMxd2NtOTRlVUF4Ck56azVOVEV3T0RNeE1Ga3dFd1lIS29aSXpqMENBUVlJS29aSXpqMERBUWNEUWdBRUNVZkZTSkdHTStlQVFDRXkKSzRxSEZwYm9CNm9iNmZhTmx1T0RnSjhjZ3hRZHBQeHNCQ2JCbXRTYmFaWHZQU1VqNG1OeHp4MC8wR3Q4SWNCegpHc2h2bWFOQ01FQXdEZ1lEVlIwUEFRSC9CQVFEQWdHR01BOEdBMVVkRXdFQi93UUZNQU1CQWY4d0hRWURWUjBPCkJCWUVGRlhrbUFseUZvRUxDWDdVdm9PYkxxOHQwQ01uTUFvR0NDcUdTTTQ5QkFNQ0EwZ0FNRVVDSVFENERZMGMKM0FZSWlMMmhhUkFhaGxzeUlzNkROdlVsRGhPT2xvTmUzZGpGV2dJZ1AwV1hXYk5KQllVdXgvaEVCVlBWaWFrNgpVU2hWQjdWQk5XcGRuOHpUR0ZvPQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCg==
    server_tls_request-header-ca.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUhURWNLK3VxL0dSSmNXTUd6aTV6eDM3T0JtOGRmRkxzSVNlNStrSGhveldvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFaXNtZXNPMm9xYUFzaWRZTVpNNmdwQWp3WmZjSDNhNEFkV3VzcnloSVVDbTVyeXJYTzlZUQp0SkFSUzJEVGpLUVFRM3N0bndpcDlhcWFxMzFXVHg3MWNRPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
    server_tls_server-ca.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJwVENDQVV1Z0F3SUJBZ0lRQ0pDdTdGWUliTEVsZUhlNWpHcVU4akFLQmdncWhrak9QUVFEQWpBaE1SOHcKSFFZRFZRUUREQlpyTTNNdGNtOXZkQzFqWVVBeE56azVOVEV3T0RNeE1CNFhEVEkzTURFd09URTJNREl4TVZvWApEVE0zTURFd05qRTJNRGN4TVZvd0l6RWhNQjhHQTFVRUF3d1lhek56TFhObGNuWmxjaTFqWVVBeE56azVOVEV3Ck9ETXhNRmt3RXdZSEtvWkl6ajBDQVFZSUtvWkl6ajBEQVFjRFFnQUVzTW1YZ0UrSHFFRDBMVTBkd2ErVFRnRnUKeTJNQ2VPMkhSM0J4dWk1M2hyL2ZlSkttTHBnQmFkYTBNenhGNzIvVS9MYk03b1pjSTZwekt6dUxFZUQ4aEtOagpNR0V3RGdZRFZSMFBBUUgvQkFRREFnR0dNQThHQTFVZEV3RUIvd1FGTUFNQkFmOHdIUVlEVlIwT0JCWUVGSiswCkNjZDBQZGxnQlZ1QU03NjRjVWl5Uzhlak1COEdBMVVkSXdRWU1CYUFGQkphckQ5VFlnNGVUWFlZUmpLNkpIekEKWnlvSE1Bb0dDQ3FHU000OUJBTUNBMGdBTUVVQ0lRQ0ZPOGY3Ynl6WXN4dWQ2WkdlbDM1V1JoVFdHbkVEL0hudwo0REQzQVVjZUNRSWdYNlRPWmlhRDNFdEFyM1NwZVdGU0NOeERkYjVsdlJKTkM1RzVmYnQ1ZFQwPQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCi0tLS0tQkVHSU4gQ0VSVElGSUNBVEUtLS0tLQpNSUlCaERDQ0FTcWdBd0lCQWdJUVZHd284WEErL1h5ZitRK0JWelpYYlRBS0JnZ3Foa2pPUFFRREFqQWhNUjh3CkhRWURWUVFEREJack0zTXRjbTl2ZEMxallVQXhOems1TlRFd09ETXhNQ0FYRFRJM01ERXdPVEUyTURJeE1Wb1kKRHpJd05UY3dNVEF4TVRZd056RXhXakFoTVI4d0hRWURWUVFEREJack0zTXRjbTl2ZEMxallVQXhOems1TlRFdwpPRE14TUZrd0V3WUhLb1pJemowQ0FRWUlLb1pJemowREFRY0RRZ0FFNmMxcGU1dU1GeUQ1STY4bURnTnQwNFFOCmVxblR0ajh3RkhPcU9IQmdSR0VSOVJ1RDQ5K3RHVTc4MXF4TUtEMjVDSmZCUFZpNVlkckFFN0haVElINk5xTkMKTUVBd0RnWURWUjBQQVFIL0JBUURBZ0dHTUE4R0ExVWRFd0VCL3dRRk1BTUJBZjh3SFFZRFZSME9CQllFRkJKYQpyRDlUWWc0ZVRYWVlSaks2Skh6QVp5b0hNQW9HQ0NxR1NNNDlCQU1DQTBnQU1FVUNJRVVUV0Z3aGVEZGdBYXE5CmZjQWp1Q2V2L3dwZUJGbENHT2Zwam5kUkpBdlJBaUVBalg5TUQ5Uk96ZklXeDJ0eTVDV2pXWVk1Lys4bGhoL0oKZndNWDRNNGt2VWM9Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K
    server_tls_server-ca.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUhrdzRoODREOVBUck92OWlVdTRZczBvb0YrNUVkT2tNN052MThBNVl2U3RvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFc01tWGdFK0hxRUQwTFUwZHdhK1RUZ0Z1eTJNQ2VPMkhSM0J4dWk1M2hyL2ZlSkttTHBnQgphZGEwTXp4RjcyL1UvTGJNN29aY0k2cHpLenVMRWVEOGhBPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
    server_tls_service.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUdGcEF2S2hqOTNiQ2tTY1o5R3hDeE9KOUk5SWRyNWdnMHFYVHcyelZ5L3NvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFWC9aNlh5NW4vOTdSNmlmTVFyNmtMV1FOQ01QbnJrQ0hwd1d4QjNOWThPMkRFY2ZTOUovUgpWU2I0eEVkS1FkNzNuRkNsOGhnU3NRVCtjN1Zja1Z3VkhRPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-09T16:07:13Z"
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
      time: "2027-01-09T16:07:13Z"
    name: servers-hosted-seed
    namespace: e2e-servers
    resourceVersion: "672"
    uid: b70ae26f-80a9-42fb-9776-4b4c76ad3787
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    initialization: eyJ0aW1lIjoiMjAyNy0wMS0wOVQxNjowNzoxMVoiLCJzZXJ2ZWQiOnRydWUsImNsdXN0ZXJVSUQiOiIyYjc4NmQyOS1hZjQ0LTRlMTQtOWU1ZC1jY2MxNGIzYzU1MDciLCJuZXR3b3JrIjp7InNlcnZpY2VDaWRyIjpbIjEwLjk2LjAuMC8xMiJdfSwiY2VydGlmaWNhdGVzIjp7ImNhIjoiN2Q2ZTNjZTc0MmJlODA1YzBmMjdlNzA1ZDEzMThmMjkzZDZmMzQzZDgyYmRmODU4ZjFlM2RmNTY2M2ZjNGQ5NyIsImNhLWhhc2giOiI1ZmM5NTRmMWNlOTI4MTNmMjRiZmRlMmU1YjJkOTM5YjY2NmY3YzRmNWQ1ZDZmOTIzMWJiNmYzMGFlYTdkMDAzIiwiY2NhIjoiOGNiMWU2ZDQ4MDkxMmIwMmViMTNiOGI5NDc3NWExYjAxYjkyM2I5NzMwNDJiMWEwZjQ3NDVkMzFkMzBkZDU5MSIsImV0Y2QiOiI1MmFmNzgzNGFjNTkyNGUwZDg4YjE2YWI1NWNjNzk3NDY2OTRkYTE0MzkyM2FiYmNkOTZlMDE0NGFkNzU5MGMyIiwiZXRjZC1wZWVyIjoiNDVjYzAwYjIxNTJhNmZmYzNlMTUwOGQ1NTZjZDc2YjdjZjg4MjhhNzVhZTBkYzBkYWY3MzEzNDMyMjhlYWQzNiIsInByb3h5IjoiYWJhNjlkMzVjZDBkYTI0YmJlYjZmYTg0MWIzYzVhNWYxZWQyNjJjYjllYjljMTNiZTg3NmRlOWM0YzdmYWQ4NCIsInJvb3QiOiIzY2FiZTE5OWVmNTRlZjAxNjk2MjRmYjcyMTMzNDdhOWQ2YTRiNDE1NTViMTBkNmY3NmI1OThjZDllMjFkNWMwIiwic2EiOiI5Yzk1OTk1NDVhODNiOGY4NDhjYmVmYmE3M2Y5MjYwMzczNWRjYjRiOWJiNjUzM2Q0NzAzNjJlODk0MDFmOGJhIn19
    revision: MTc5OTUxMDg1Mw==
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-09T16:07:13Z"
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
            k:{"uid":"24be5d59-f4e5-4fa4-b8a0-9071edb893e5"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-09T16:07:33Z"
    name: servers-k3s-records
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesHostedControlPlane
      name: servers
      uid: 24be5d59-f4e5-4fa4-b8a0-9071edb893e5
    resourceVersion: "806"
    uid: 6d331072-2d91-4f31-8d0b-97fefe7694de
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    value: YXBpVmVyc2lvbjogdjEKY2x1c3RlcnM6Ci0gY2x1c3RlcjoKICAgIGNlcnRpZmljYXRlLWF1dGhvcml0eS1kYXRhOiBMUzB0TFMxQ1JVZEpUaUJEUlZKVVNVWkpRMEZVUlMwdExTMHRDazFKU1VKd1ZFTkRRVlYxWjBGM1NVSkJaMGxSUTBwRGRUZEdXVWxpVEVWc1pVaGxOV3BIY1ZVNGFrRkxRbWRuY1docmFrOVFVVkZFUVdwQmFFMVNPSGNLU0ZGWlJGWlJVVVJFUWxweVRUTk5kR050T1haa1F6RnFXVlZCZUU1NmF6Vk9WRVYzVDBSTmVFMUNORmhFVkVrelRVUkZkMDlVUlRKTlJFbDRUVlp2V0FwRVZFMHpUVVJGZDA1cVJUSk5SR040VFZadmQwbDZSV2hOUWpoSFFURlZSVUYzZDFsaGVrNTZURmhPYkdOdVdteGphVEZxV1ZWQmVFNTZhelZPVkVWM0NrOUVUWGhOUm10M1JYZFpTRXR2V2tsNmFqQkRRVkZaU1V0dldrbDZhakJFUVZGalJGRm5RVVZ6VFcxWVowVXJTSEZGUkRCTVZUQmtkMkVyVkZSblJuVUtlVEpOUTJWUE1raFNNMEo0ZFdrMU0yaHlMMlpsU2t0dFRIQm5RbUZrWVRCTmVuaEdOekl2VlM5TVlrMDNiMXBqU1Rad2VrdDZkVXhGWlVRNGFFdE9hZ3BOUjBWM1JHZFpSRlpTTUZCQlVVZ3ZRa0ZSUkVGblIwZE5RVGhIUVRGVlpFVjNSVUl2ZDFGR1RVRk5Ra0ZtT0hkSVVWbEVWbEl3VDBKQ1dVVkdTaXN3Q2tOalpEQlFaR3huUWxaMVFVMDNOalJqVldsNVV6aGxhazFDT0VkQk1WVmtTWGRSV1UxQ1lVRkdRa3BoY2tRNVZGbG5OR1ZVV0ZsWlVtcExOa3BJZWtFS1dubHZTRTFCYjBkRFEzRkhVMDAwT1VKQlRVTkJNR2RCVFVWVlEwbFJRMFpQT0dZM1lubDZXWE40ZFdRMldrZGxiRE0xVjFKb1ZGZEhia1ZFTDBodWR3bzBSRVF6UVZWalpVTlJTV2RZTmxSUFdtbGhSRE5GZEVGeU0xTndaVmRHVTBOT2VFUmtZalZzZGxKS1RrTTFSelZtWW5RMVpGUXdQUW90TFMwdExVVk9SQ0JEUlZKVVNVWkpRMEZVUlMwdExTMHRDaTB0TFMwdFFrVkhTVTRnUTBWU1ZFbEdTVU5CVkVVdExTMHRMUXBOU1VsQ2FFUkRRMEZUY1dkQmQwbENRV2RKVVZaSGQyODRXRUVyTDFoNVppdFJLMEpXZWxwWVlsUkJTMEpuWjNGb2EycFBVRkZSUkVGcVFXaE5VamgzQ2toUldVUldVVkZFUkVKYWNrMHpUWFJqYlRsMlpFTXhhbGxWUVhoT2VtczFUbFJGZDA5RVRYaE5RMEZZUkZSSk0wMUVSWGRQVkVVeVRVUkplRTFXYjFrS1JIcEpkMDVVWTNkTlZFRjRUVlJaZDA1NlJYaFhha0ZvVFZJNGQwaFJXVVJXVVZGRVJFSmFjazB6VFhSamJUbDJaRU14YWxsVlFYaE9lbXMxVGxSRmR3cFBSRTE0VFVacmQwVjNXVWhMYjFwSmVtb3dRMEZSV1VsTGIxcEplbW93UkVGUlkwUlJaMEZGTm1NeGNHVTFkVTFHZVVRMVNUWTRiVVJuVG5Rd05GRk9DbVZ4YmxSMGFqaDNSa2hQY1U5SVFtZFNSMFZTT1ZKMVJEUTVLM1JIVlRjNE1YRjRUVXRFTWpWRFNtWkNVRlpwTlZsa2NrRkZOMGhhVkVsSU5rNXhUa01LVFVWQmQwUm5XVVJXVWpCUVFWRklMMEpCVVVSQlowZEhUVUU0UjBFeFZXUkZkMFZDTDNkUlJrMUJUVUpCWmpoM1NGRlpSRlpTTUU5Q1FsbEZSa0pLWVFweVJEbFVXV2MwWlZSWVdWbFNha3MyU2toNlFWcDViMGhOUVc5SFEwTnhSMU5OTkRsQ1FVMURRVEJuUVUxRlZVTkpSVlZVVjBaM2FHVkVaR2RCWVhFNUNtWmpRV3AxUTJWMkwzZHdaVUpHYkVOSFQyWndhbTVrVWtwQmRsSkJhVVZCYWxnNVRVUTVVazk2WmtsWGVESjBlVFZEVjJwWFdWazFMeXM0Ykdob0wwb0tabmROV0RSTk5HdDJWV005Q2kwdExTMHRSVTVFSUVORlVsUkpSa2xEUVZSRkxTMHRMUzBLCiAgICBzZXJ2ZXI6IGh0dHBzOi8vMTAuMjEzLjE5My4xOjY0NDMKICBuYW1lOiBzZXJ2ZXJzCmNvbnRleHRzOgotIGNvbnRleHQ6CiAgICBjbHVzdGVyOiBzZXJ2ZXJzCiAgICB1c2VyOiBzZXJ2ZXJzLWFkbWluCiAgbmFtZTogc2VydmVycy1hZG1pbkBzZXJ2ZXJzCmN1cnJlbnQtY29udGV4dDogc2VydmVycy1hZG1pbkBzZXJ2ZXJzCmtpbmQ6IENvbmZpZwp1c2VyczoKLSBuYW1lOiBzZXJ2ZXJzLWFkbWluCiAgdXNlcjoKICAgIGNsaWVudC1jZXJ0aWZpY2F0ZS1kYXRhOiBMUzB0TFMxQ1JVZEpUaUJEUlZKVVNVWkpRMEZVUlMwdExTMHRDazFKU1VKdVZFTkRRVlZQWjBGM1NVSkJaMGxSWVhZeVZYTXZiR2hEUnpCUWNqWmljMUIwTDFwTGFrRkxRbWRuY1docmFrOVFVVkZFUVdwQmFrMVRSWGNLU0hkWlJGWlJVVVJFUW1oeVRUTk5kRmt5ZUhCYVZ6VXdURmRPYUZGRVJUTlBWR3N4VFZSQk5FMTZSWGRJYUdOT1RXcGpkMDFVUVRWTlZGVjNUbnBGZWdwWGFHTk9UV3BuZDAxVVFUVk5WRmwzVG5wRmVsZHFRVEJOVW1OM1JsRlpSRlpSVVV0RmR6VjZaVmhPTUZwWE1EWmlWMFo2WkVkV2VXTjZSVnBOUW1OSENrRXhWVVZCZUUxUllUTldhVnBZU25WYVdGSnNZM2t4YUZwSE1YQmlha0phVFVKTlIwSjVjVWRUVFRRNVFXZEZSME5EY1VkVFRUUTVRWGRGU0VFd1NVRUtRazl4UVVOb1RqTjZPVE5hVW5wT2NYUlBURVEwTVU1RVp6bG1ZelI1ZWxaSWFGUnlNRkpHYzBKMlUwTk9NM1JqUTJwYWVXMXhRa2QxVURFdmVVMDFZUXBYU0VObVExTnlZVk0wTmt4RmNVOXRRVU0yUkZvM1YycFRSRUpIVFVFMFIwRXhWV1JFZDBWQ0wzZFJSVUYzU1VoblJFRlVRbWRPVmtoVFZVVkVSRUZMQ2tKblozSkNaMFZHUWxGalJFRnFRV1pDWjA1V1NGTk5SVWRFUVZkblFsTkpkMkpIVmxWSGN6ZFhiVmN2ZW5SRU5HWmlVVWhhTDFoSmVFUkJTMEpuWjNFS2FHdHFUMUJSVVVSQlowNUpRVVJDUmtGcFJVRjVkSFJaV2tOc2N5OUpRM0pJVEdoYWVVeGpUblppVm5wcWN5OWxRbTQ1T0ZsSFRESjRaVkJKYXpWblF3cEpSRGc0VVROUVMxRk5SVXBKU1VwS04zTnFVVFJYTVdwUVQwRmtRM0JTWlZONlZ6QXlZamx4UVd0bmF3b3RMUzB0TFVWT1JDQkRSVkpVU1VaSlEwRlVSUzB0TFMwdENpMHRMUzB0UWtWSFNVNGdRMFZTVkVsR1NVTkJWRVV0TFMwdExRcE5TVWxDY0ZSRFEwRlZlV2RCZDBsQ1FXZEpVV0YyVG1rMlZVbG1jWGx1Tkd4cFpVeGljV0pOUm5wQlMwSm5aM0ZvYTJwUFVGRlJSRUZxUVdsTlUwRjNDa2huV1VSV1VWRkVSRUprY2swelRYUmpiVGwyWkVNeGFsa3lSa0ZOVkdNMVQxUlZlRTFFWjNwTlZFRmxSbmN3ZVU1NlFYaE5SR3Q0VG1wQmVVMVVSbUVLUm5jd2VrNTZRWGhOUkZsNFRtcEJNMDFVUm1GTlEwMTRTVlJCWmtKblRsWkNRVTFOUjBkemVtTjVNV3BpUjJ4c1ltNVJkRmt5UmtGTlZHTTFUMVJWZUFwTlJHZDZUVlJDV2sxQ1RVZENlWEZIVTAwME9VRm5SVWREUTNGSFUwMDBPVUYzUlVoQk1FbEJRa015UlM5Q1dTOHdielUzUVRCeGNFaEpaRGhQYzAxSENrWmFXVzV4TDJFM2VtOHlkVzh2TWxoV1psUTFURzl6YW5WSlRXRk1UVlJoUWxnemEydE9jRmxaYmxsVk9XWnVPRkprVkhGWlIyRmxWV05rZGtFck1tb0tXWHBDYUUxQk5FZEJNVlZrUkhkRlFpOTNVVVZCZDBsQ2FHcEJVRUpuVGxaSVVrMUNRV1k0UlVKVVFVUkJVVWd2VFVJd1IwRXhWV1JFWjFGWFFrSlRTUXAzWWtkV1ZVZHpOMWR0Vnk5NmRFUTBabUpSU0ZvdldFbDRSRUZtUW1kT1ZraFRUVVZIUkVGWFowSlVUa3BOWkZWNk9EWndaREk1Ykc4NFNHWjBPVUV2Q2xKbU1scGFha0ZMUW1kbmNXaHJhazlRVVZGRVFXZE9TRUZFUWtWQmFVRXJXVGRwTkVKVk9WRXdkazl4Um05cGNVMVlOazlTV0docWNuTTBRMFpXYkZjS1NuSXZZVkJaVTJoSFFVbG5WRU5OYTJOS1NtVXdlR3hRU1dnemNHOXRaMVYyUjJ4NVlYbENVVmhQU3pOWVVtZE1aRXRUTkhGc1p6MEtMUzB0TFMxRlRrUWdRMFZTVkVsR1NVTkJWRVV0TFMwdExRbz0KICAgIGNsaWVudC1rZXktZGF0YTogTFMwdExTMUNSVWRKVGlCRlF5QlFVa2xXUVZSRklFdEZXUzB0TFMwdENrMUlZME5CVVVWRlNVUk5NamhFZFZsd1UzTnZPV0pTVVZsYU5VbERPQ3N3VlRsYWIwcFVhRVIyV0U5U09WbEZOSGN2U2xadlFXOUhRME54UjFOTk5Ea0tRWGRGU0c5VlVVUlJaMEZGTm05QlMwVXpabEF6Wkd4SVRUSnhNRFJ6VUdwVk1FOUVNVGw2YWt4T1ZXVkdUM1pTUlZkM1J6bEpTVE5sTVhkTFRtNUxZUXB2UldFMEwxZ3ZTWHBzY0ZsalNqaEtTM1J3VEdwdmMxTnZObGxCVEc5T2JuUlJQVDBLTFMwdExTMUZUa1FnUlVNZ1VGSkpWa0ZVUlNCTFJWa3RMUzB0TFFvPQo=
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-09T16:07:14Z"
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
            k:{"uid":"24be5d59-f4e5-4fa4-b8a0-9071edb893e5"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-09T16:07:14Z"
    name: servers-kubeconfig
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesHostedControlPlane
      name: servers
      uid: 24be5d59-f4e5-4fa4-b8a0-9071edb893e5
    resourceVersion: "687"
    uid: 28cb0da8-fed8-4d65-96fc-fe54f2c99dec
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJzRENDQVZhZ0F3SUJBZ0lRUmxpeU5ibEVHZEZrcjR3RXI4ZXFLekFLQmdncWhrak9QUVFEQWpBa01TSXcKSUFZRFZRUUREQmxyTTNNdGNtOXZkQzF3Y205NGVVQXhOems1TlRFd09ETXhNQjRYRFRJM01ERXdPVEUyTURJeApNVm9YRFRNM01ERXdOakUyTURjeE1Wb3dLekVwTUNjR0ExVUVBd3dnYXpOekxYSmxjWFZsYzNRdGFHVmhaR1Z5CkxXTmhRREUzT1RrMU1UQTRNekV3V1RBVEJnY3Foa2pPUFFJQkJnZ3Foa2pPUFFNQkJ3TkNBQVNLeVo2dzdhaXAKb0N5SjFneGt6cUNrQ1BCbDl3ZmRyZ0IxYTZ5dktFaFFLYm12S3RjNzFoQzBrQkZMWU5PTXBCQkRleTJmQ0tuMQpxcHFyZlZaUEh2VnhvMk13WVRBT0JnTlZIUThCQWY4RUJBTUNBWVl3RHdZRFZSMFRBUUgvQkFVd0F3RUIvekFkCkJnTlZIUTRFRmdRVUJRK3ZieDUwRnFSZmo3V01tcTlSR1lmU3dUQXdId1lEVlIwakJCZ3dGb0FVVmVTWUNYSVcKZ1FzSmZ0UytnNXN1cnkzUUl5Y3dDZ1lJS29aSXpqMEVBd0lEU0FBd1JRSWdDWGQ3b1VtTUhCdGRtOTRBbU0xdgo5L2crczFJdEVhZjFYZmxUT3FPS3ZlRUNJUUMrd0JrdytCQkY3MWw2YXlnRXRmUHcxdGdZYUwvd3VQbEZqY2s1CmVyeWFmZz09Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0KLS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJpakNDQVRDZ0F3SUJBZ0lRZU02MHJFYzhWSnQ4VDFuWS9NenBLREFLQmdncWhrak9QUVFEQWpBa01TSXcKSUFZRFZRUUREQmxyTTNNdGNtOXZkQzF3Y205NGVVQXhOems1TlRFd09ETXhNQ0FYRFRJM01ERXdPVEUyTURJeApNVm9ZRHpJd05UY3dNVEF4TVRZd056RXhXakFrTVNJd0lBWURWUVFEREJsck0zTXRjbTl2ZEMxd2NtOTRlVUF4Ck56azVOVEV3T0RNeE1Ga3dFd1lIS29aSXpqMENBUVlJS29aSXpqMERBUWNEUWdBRUNVZkZTSkdHTStlQVFDRXkKSzRxSEZwYm9CNm9iNmZhTmx1T0RnSjhjZ3hRZHBQeHNCQ2JCbXRTYmFaWHZQU1VqNG1OeHp4MC8wR3Q4SWNCegpHc2h2bWFOQ01FQXdEZ1lEVlIwUEFRSC9CQVFEQWdHR01BOEdBMVVkRXdFQi93UUZNQU1CQWY4d0hRWURWUjBPCkJCWUVGRlhrbUFseUZvRUxDWDdVdm9PYkxxOHQwQ01uTUFvR0NDcUdTTTQ5QkFNQ0EwZ0FNRVVDSVFENERZMGMKM0FZSWlMMmhhUkFhaGxzeUlzNkROdlVsRGhPT2xvTmUzZGpGV2dJZ1AwV1hXYk5KQllVdXgvaEVCVlBWaWFrNgpVU2hWQjdWQk5XcGRuOHpUR0ZvPQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCg==
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUhURWNLK3VxL0dSSmNXTUd6aTV6eDM3T0JtOGRmRkxzSVNlNStrSGhveldvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFaXNtZXNPMm9xYUFzaWRZTVpNNmdwQWp3WmZjSDNhNEFkV3VzcnloSVVDbTVyeXJYTzlZUQp0SkFSUzJEVGpLUVFRM3N0bndpcDlhcWFxMzFXVHg3MWNRPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-09T16:07:12Z"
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
            k:{"uid":"24be5d59-f4e5-4fa4-b8a0-9071edb893e5"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-09T16:07:12Z"
    name: servers-proxy
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesHostedControlPlane
      name: servers
      uid: 24be5d59-f4e5-4fa4-b8a0-9071edb893e5
    resourceVersion: "661"
    uid: f9c47a6c-f998-4a9b-a594-5f057ee2b951
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    cca.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJoekNDQVN5Z0F3SUJBZ0lRTlVuOEs1WDJnd0t5cmdZd3ZXSENLREFLQmdncWhrak9QUVFEQWpBaU1TQXcKSGdZRFZRUUREQmRyTTNNdGNtOXZkQzFqWTJGQU1UYzVPVFV4TURnek1UQWdGdzB5TnpBeE1Ea3hOakF5TVRGYQpHQTh5TURVM01ERXdNVEUyTURjeE1Wb3dJakVnTUI0R0ExVUVBd3dYYXpOekxYSnZiM1F0WTJOaFFERTNPVGsxCk1UQTRNekV3V1RBVEJnY3Foa2pPUFFJQkJnZ3Foa2pPUFFNQkJ3TkNBQVQ4WU1iWXFGUVQ1S04wM1Voa2pVUXcKRWpGMi9nTUFkbGFJREYrdjVvODE3bUlZZ0tPZEdpd284ZG9GMEVlSzJXbktoQzZ6bE8yaEVrenEwYlBtMmMzYwpvMEl3UURBT0JnTlZIUThCQWY4RUJBTUNBWVl3RHdZRFZSMFRBUUgvQkFVd0F3RUIvekFkQmdOVkhRNEVGZ1FVCnpTVEhWTS9PcVhkdlphUEIzN2ZRUDBYOW1XWXdDZ1lJS29aSXpqMEVBd0lEU1FBd1JnSWhBTEVvbXU3aDh6dkYKVXlDOWNtODRUblRORGxXSG5Uc1hSSFZNTXUzT1dqbWpBaUVBeXphcVh5SEcvRTBrSXJZS29jRTkzSHNUR3hLSwpvTXM3U2s4d3o2bmdyTlU9Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K
    cca.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUVkL3BhRm8xZ29PaVFzc1Q5eEd5K1FWVXRaWEVrekk3L3ZBaEZCeWJHVHhvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFL0dERzJLaFVFK1NqZE4xSVpJMUVNQkl4ZHY0REFIWldpQXhmcithUE5lNWlHSUNqblJvcwpLUEhhQmRCSGl0bHB5b1F1czVUdG9SSk02dEd6NXRuTjNBPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
    etcd-peer.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJrakNDQVRpZ0F3SUJBZ0lRSUVTT3Y4MGdaWDl4VVpKYXBURmdFREFLQmdncWhrak9QUVFEQWpBb01TWXcKSkFZRFZRUUREQjFyTTNNdGNtOXZkQzFsZEdOa0xYQmxaWEpBTVRjNU9UVXhNRGd6TVRBZ0Z3MHlOekF4TURreApOakF5TVRGYUdBOHlNRFUzTURFd01URTJNRGN4TVZvd0tERW1NQ1FHQTFVRUF3d2Rhek56TFhKdmIzUXRaWFJqClpDMXdaV1Z5UURFM09UazFNVEE0TXpFd1dUQVRCZ2NxaGtqT1BRSUJCZ2dxaGtqT1BRTUJCd05DQUFRQ0Y1MjIKZnRjdzByeVBFRlQxNWVvUGp6UDZ6L25SQ3g5NkpyazNtL2tic0lQWEhWODhpT2tqMTNOcFNWNlJhWEwzM3BGOApsb0gzUVBxM21uamN4b1BBbzBJd1FEQU9CZ05WSFE4QkFmOEVCQU1DQVlZd0R3WURWUjBUQVFIL0JBVXdBd0VCCi96QWRCZ05WSFE0RUZnUVVZOHFCRTNJZ0M1ekZHS1lpN3kraUFsUjgrb013Q2dZSUtvWkl6ajBFQXdJRFNBQXcKUlFJZ0dYczIzTTdyRXRxTVFUVWNqK3Y5d0NQcEtwMTVFMW8vRENsUWhoTEFzZzRDSVFDK0RpY2Uxd0o1YytCMQpNMFB1Z29HdUVSNFpaT0cvQmU4WDNrSFZaNHk0cnc9PQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCg==
    etcd-peer.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUtRUnlKNzZIWm9vcDY3MEkzdFdKMjRBcUdiS1Z2OGJIUEdxbk13S2dxdzJvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFQWhlZHRuN1hNTks4anhCVTllWHFENDh6K3MvNTBRc2ZlaWE1TjV2NUc3Q0QxeDFmUElqcApJOWR6YVVsZWtXbHk5OTZSZkphQjkwRDZ0NXA0M01hRHdBPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
    etcd.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJpRENDQVM2Z0F3SUJBZ0lRVkhLWGRKdmpRMzNnNGVZZmUzVGNBakFLQmdncWhrak9QUVFEQWpBak1TRXcKSHdZRFZRUUREQmhyTTNNdGNtOXZkQzFsZEdOa1FERTNPVGsxTVRBNE16RXdJQmNOTWpjd01UQTVNVFl3TWpFeApXaGdQTWpBMU56QXhNREV4TmpBM01URmFNQ014SVRBZkJnTlZCQU1NR0dzemN5MXliMjkwTFdWMFkyUkFNVGM1Ck9UVXhNRGd6TVRCWk1CTUdCeXFHU000OUFnRUdDQ3FHU000OUF3RUhBMElBQkcwTk9oVVFCZlBrSW5rRmkyZTYKTmgzN2o5MkJzQkJQNWIxVkt5Z1c5djFhNC96RWxrWW1RQzJnaXh5aDFibHNCb3loRmN6TUEzZXlKTng5MVN1ZwpWNVdqUWpCQU1BNEdBMVVkRHdFQi93UUVBd0lCaGpBUEJnTlZIUk1CQWY4RUJUQURBUUgvTUIwR0ExVWREZ1FXCkJCUWF5OGcxQzJMM0U2b1NSNDBKSWpSU2ZIWU05VEFLQmdncWhrak9QUVFEQWdOSUFEQkZBaUFhTWl5cTR1TGgKS2ZUdThONnNsRlNqUkIvLzdpUllPeW9WcmtRcUZmTWxYUUloQU1uMWQyRGZ2MC9PNkRZZTBMSWJRQmV3SjI0Twp1SzZ2V0UrbExWN3FSRzRGCi0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K
    etcd.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUtSZ1p5N01hWWtHbGhxVWVUTHFwakEzMC9JTWpRSGR1S09Gem9TN1JOelBvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFYlEwNkZSQUY4K1FpZVFXTFo3bzJIZnVQM1lHd0VFL2x2VlVyS0JiMi9WcmovTVNXUmlaQQpMYUNMSEtIVnVXd0dqS0VWek13RGQ3SWszSDNWSzZCWGxRPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
    proxy.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJpakNDQVRDZ0F3SUJBZ0lRZU02MHJFYzhWSnQ4VDFuWS9NenBLREFLQmdncWhrak9QUVFEQWpBa01TSXcKSUFZRFZRUUREQmxyTTNNdGNtOXZkQzF3Y205NGVVQXhOems1TlRFd09ETXhNQ0FYRFRJM01ERXdPVEUyTURJeApNVm9ZRHpJd05UY3dNVEF4TVRZd056RXhXakFrTVNJd0lBWURWUVFEREJsck0zTXRjbTl2ZEMxd2NtOTRlVUF4Ck56azVOVEV3T0RNeE1Ga3dFd1lIS29aSXpqMENBUVlJS29aSXpqMERBUWNEUWdBRUNVZkZTSkdHTStlQVFDRXkKSzRxSEZwYm9CNm9iNmZhTmx1T0RnSjhjZ3hRZHBQeHNCQ2JCbXRTYmFaWHZQU1VqNG1OeHp4MC8wR3Q4SWNCegpHc2h2bWFOQ01FQXdEZ1lEVlIwUEFRSC9CQVFEQWdHR01BOEdBMVVkRXdFQi93UUZNQU1CQWY4d0hRWURWUjBPCkJCWUVGRlhrbUFseUZvRUxDWDdVdm9PYkxxOHQwQ01uTUFvR0NDcUdTTTQ5QkFNQ0EwZ0FNRVVDSVFENERZMGMKM0FZSWlMMmhhUkFhaGxzeUlzNkROdlVsRGhPT2xvTmUzZGpGV2dJZ1AwV1hXYk5KQllVdXgvaEVCVlBWaWFrNgpVU2hWQjdWQk5XcGRuOHpUR0ZvPQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCg==
    proxy.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUJXb3lIR0Eyem15TWlJSGVkSzNIQzFwcjVZbkhsZUp2c0tRbjRteEtWVCtvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFQ1VmRlNKR0dNK2VBUUNFeUs0cUhGcGJvQjZvYjZmYU5sdU9EZ0o4Y2d4UWRwUHhzQkNiQgptdFNiYVpYdlBTVWo0bU54engwLzBHdDhJY0J6R3Nodm1RPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
    tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJoRENDQVNxZ0F3SUJBZ0lRVkd3bzhYQSsvWHlmK1ErQlZ6WlhiVEFLQmdncWhrak9QUVFEQWpBaE1SOHcKSFFZRFZRUUREQlpyTTNNdGNtOXZkQzFqWVVBeE56azVOVEV3T0RNeE1DQVhEVEkzTURFd09URTJNREl4TVZvWQpEekl3TlRjd01UQXhNVFl3TnpFeFdqQWhNUjh3SFFZRFZRUUREQlpyTTNNdGNtOXZkQzFqWVVBeE56azVOVEV3Ck9ETXhNRmt3RXdZSEtvWkl6ajBDQVFZSUtvWkl6ajBEQVFjRFFnQUU2YzFwZTV1TUZ5RDVJNjhtRGdOdDA0UU4KZXFuVHRqOHdGSE9xT0hCZ1JHRVI5UnVENDkrdEdVNzgxcXhNS0QyNUNKZkJQVmk1WWRyQUU3SFpUSUg2TnFOQwpNRUF3RGdZRFZSMFBBUUgvQkFRREFnR0dNQThHQTFVZEV3RUIvd1FGTUFNQkFmOHdIUVlEVlIwT0JCWUVGQkphCnJEOVRZZzRlVFhZWVJqSzZKSHpBWnlvSE1Bb0dDQ3FHU000OUJBTUNBMGdBTUVVQ0lFVVRXRndoZURkZ0FhcTkKZmNBanVDZXYvd3BlQkZsQ0dPZnBqbmRSSkF2UkFpRUFqWDlNRDlST3pmSVd4MnR5NUNXaldZWTUvKzhsaGgvSgpmd01YNE00a3ZVYz0KLS0tLS1FTkQgQ0VSVElGSUNBVEUtLS0tLQo=
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSU1nQWlHM1dTUUN3NW1DUmhLVjYzTE9zbnE1QXVqdG0yT0UvRENCNzBPM3pvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFNmMxcGU1dU1GeUQ1STY4bURnTnQwNFFOZXFuVHRqOHdGSE9xT0hCZ1JHRVI5UnVENDkrdApHVTc4MXF4TUtEMjVDSmZCUFZpNVlkckFFN0haVElINk5nPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-09T16:07:12Z"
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
            k:{"uid":"24be5d59-f4e5-4fa4-b8a0-9071edb893e5"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-09T16:07:12Z"
    name: servers-root
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesHostedControlPlane
      name: servers
      uid: 24be5d59-f4e5-4fa4-b8a0-9071edb893e5
    resourceVersion: "655"
    uid: ca8e705f-b687-406b-85d3-e124e1199aae
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    tls.crt: LS0tLS1CRUdJTiBQVUJMSUMgS0VZLS0tLS0KTUZrd0V3WUhLb1pJemowQ0FRWUlLb1pJemowREFRY0RRZ0FFWC9aNlh5NW4vOTdSNmlmTVFyNmtMV1FOQ01Qbgpya0NIcHdXeEIzTlk4TzJERWNmUzlKL1JWU2I0eEVkS1FkNzNuRkNsOGhnU3NRVCtjN1Zja1Z3VkhRPT0KLS0tLS1FTkQgUFVCTElDIEtFWS0tLS0tCg==
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUdGcEF2S2hqOTNiQ2tTY1o5R3hDeE9KOUk5SWRyNWdnMHFYVHcyelZ5L3NvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFWC9aNlh5NW4vOTdSNmlmTVFyNmtMV1FOQ01QbnJrQ0hwd1d4QjNOWThPMkRFY2ZTOUovUgpWU2I0eEVkS1FkNzNuRkNsOGhnU3NRVCtjN1Zja1Z3VkhRPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-09T16:07:12Z"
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
            k:{"uid":"24be5d59-f4e5-4fa4-b8a0-9071edb893e5"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-09T16:07:12Z"
    name: servers-sa
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesHostedControlPlane
      name: servers
      uid: 24be5d59-f4e5-4fa4-b8a0-9071edb893e5
    resourceVersion: "662"
    uid: 7f1cef2d-edc7-494e-a505-866853ff67f2
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    a164a0a979da: MjEyZWJhNGI4OTMwMGQ2ODZhMGVhMDY2Yzc4Y2ZjMzg=
    a164a0a979da.agent-token: MjIwMmVlMzU3ZjgxNjY0ZWExNjFhYjFiZGQyOWQzZWU=
    current: YTE2NGEwYTk3OWRh
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-09T16:07:33Z"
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
          f:a164a0a979da: {}
          f:a164a0a979da.agent-token: {}
          f:current: {}
        f:metadata:
          f:labels:
            .: {}
            f:cluster.x-k8s.io/cluster-name: {}
            f:clusterctl.cluster.x-k8s.io/move: {}
            f:controlplane.cluster.x-k8s.io/k3s-managed: {}
          f:ownerReferences:
            .: {}
            k:{"uid":"24be5d59-f4e5-4fa4-b8a0-9071edb893e5"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-09T16:07:33Z"
    name: servers-snapshot-tokens
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesHostedControlPlane
      name: servers
      uid: 24be5d59-f4e5-4fa4-b8a0-9071edb893e5
    resourceVersion: "811"
    uid: 70fc1bbd-7880-4704-96a2-225f9d3ed619
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    agent-token: MjIwMmVlMzU3ZjgxNjY0ZWExNjFhYjFiZGQyOWQzZWU=
    value: MjEyZWJhNGI4OTMwMGQ2ODZhMGVhMDY2Yzc4Y2ZjMzg=
  kind: Secret
  metadata:
    annotations:
      controlplane.cluster.x-k8s.io/k3s-token-ca-hash: 5fc954f1ce92813f24bfde2e5b2d939b666f7c4f5d5d6f9231bb6f30aea7d003
      controlplane.cluster.x-k8s.io/k3s-token-verified: ead68716c25b6aa0e6393ef29f4f14f8660283f3afc4833f8e3c11a8f373742e
    creationTimestamp: "2027-01-09T16:07:13Z"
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
            k:{"uid":"24be5d59-f4e5-4fa4-b8a0-9071edb893e5"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-09T16:07:13Z"
    name: servers-token
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesHostedControlPlane
      name: servers
      uid: 24be5d59-f4e5-4fa4-b8a0-9071edb893e5
    resourceVersion: "667"
    uid: deb69e54-aa90-427d-9ecf-d2c8cd6f41c9
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations:
      pv.kubernetes.io/bind-completed: "yes"
      pv.kubernetes.io/bound-by-controller: "yes"
      volume.beta.kubernetes.io/storage-provisioner: sandbox.infrastructure.cluster.x-k8s.io/directory
      volume.kubernetes.io/storage-provisioner: sandbox.infrastructure.cluster.x-k8s.io/directory
    creationTimestamp: "2027-01-09T16:07:14Z"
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
      time: "2027-01-09T16:07:14Z"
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
      time: "2027-01-09T16:07:15Z"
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
      time: "2027-01-09T16:07:15Z"
    name: servers-data
    namespace: e2e-servers
    resourceVersion: "702"
    uid: 661b8415-ab50-4a6a-90d4-0d4155a7b2df
  spec:
    accessModes:
    - ReadWriteOnce
    resources:
      requests:
        storage: 5Gi
    storageClassName: standard
    volumeMode: Filesystem
    volumeName: pvc-661b8415-ab50-4a6a-90d4-0d4155a7b2df
  status:
    accessModes:
    - ReadWriteOnce
    capacity:
      storage: 5Gi
    phase: Bound
- apiVersion: v1
  kind: Service
  metadata:
    creationTimestamp: "2027-01-09T16:07:13Z"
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
            k:{"uid":"24be5d59-f4e5-4fa4-b8a0-9071edb893e5"}: {}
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
      time: "2027-01-09T16:07:13Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:loadBalancer:
            f:ingress: {}
      manager: e2e.test
      operation: Update
      subresource: status
      time: "2027-01-09T16:07:13Z"
    name: servers
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesHostedControlPlane
      name: servers
      uid: 24be5d59-f4e5-4fa4-b8a0-9071edb893e5
    resourceVersion: "677"
    uid: fd617880-1867-4705-a81a-8cee56e98bb1
  spec:
    allocateLoadBalancerNodePorts: true
    clusterIP: 10.96.252.16
    clusterIPs:
    - 10.96.252.16
    externalTrafficPolicy: Cluster
    internalTrafficPolicy: Cluster
    ipFamilies:
    - IPv4
    ipFamilyPolicy: SingleStack
    ports:
    - name: https
      nodePort: 31134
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
    creationTimestamp: "2027-01-09T16:07:13Z"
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
      time: "2027-01-09T16:07:13Z"
    name: servers
    namespace: e2e-servers
    resourceVersion: "673"
    uid: cc3c3789-baef-4493-a713-3ec15629894d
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
    creationTimestamp: "2027-01-09T16:07:15Z"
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
            k:{"uid":"24be5d59-f4e5-4fa4-b8a0-9071edb893e5"}: {}
        f:spec:
          f:maxUnavailable: {}
          f:selector: {}
          f:unhealthyPodEvictionPolicy: {}
      manager: capk3s-hosted
      operation: Apply
      time: "2027-01-09T16:07:15Z"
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
      time: "2027-01-09T16:07:33Z"
    name: servers
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesHostedControlPlane
      name: servers
      uid: 24be5d59-f4e5-4fa4-b8a0-9071edb893e5
    resourceVersion: "802"
    uid: 7303d1e8-b581-4e15-8e6a-db1cbf608a11
  spec:
    maxUnavailable: 1
    selector:
      matchLabels:
        cluster.x-k8s.io/cluster-name: servers
        controlplane.cluster.x-k8s.io/k3s-hosted: servers
    unhealthyPodEvictionPolicy: AlwaysAllow
  status:
    conditions:
    - lastTransitionTime: "2027-01-09T16:07:33Z"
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
    creationTimestamp: "2027-01-09T16:07:15Z"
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
            k:{"uid":"24be5d59-f4e5-4fa4-b8a0-9071edb893e5"}: {}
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
      time: "2027-01-09T16:07:25Z"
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
      time: "2027-01-09T16:07:24Z"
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
      time: "2027-01-09T16:07:33Z"
    name: servers
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesHostedControlPlane
      name: servers
      uid: 24be5d59-f4e5-4fa4-b8a0-9071edb893e5
    resourceVersion: "801"
    uid: ef7d781f-6a2d-4a03-832b-eea0db0b6846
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
          controlplane.cluster.x-k8s.io/k3s-revision: 9b7c4aed0a135cd7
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
            ADDRESSES lists one IP address for each Pod.\nset -- $ADDRESSES\n# Some
            releases omit the advertised address from the certificate that workers
            verify. K3s adds these names to those in config.yaml.\nnames=$(IFS=, &&
            echo \"$*\")\nshift \"${POD_NAME##*-}\"\nexec /bin/k3s server --config
            /config/config.yaml --advertise-address \"$1\" --tls-san \"$names\"\n"
          env:
          - name: POD_NAME
            valueFrom:
              fieldRef:
                apiVersion: v1
                fieldPath: metadata.name
          - name: ADDRESSES
            value: 10.213.193.1
          - name: CLUSTER_UID
            value: 2b786d29-af44-4e14-9e5d-ccc14b3c5507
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
    currentRevision: servers-848cd7ddc8
    observedGeneration: 2
    readyReplicas: 1
    replicas: 1
    updateRevision: servers-58957484b5
    updatedReplicas: 1
kind: List
metadata:
  resourceVersion: ""
