apiVersion: v1
items:
- apiVersion: cluster.x-k8s.io/v1beta2
  kind: Cluster
  metadata:
    creationTimestamp: "2027-01-04T10:25:38Z"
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
      time: "2027-01-04T10:25:38Z"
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
      time: "2027-01-04T10:25:57Z"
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
      time: "2027-01-04T10:25:59Z"
    name: servers
    namespace: e2e-servers
    resourceVersion: "787"
    uid: b4ac1009-6782-4156-ab42-dde3a7fa4a1b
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
    - lastTransitionTime: "2027-01-04T10:25:59Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: Available
    - lastTransitionTime: "2027-01-04T10:25:59Z"
      message: ""
      observedGeneration: 2
      reason: ProbeSucceeded
      status: "True"
      type: RemoteConnectionProbe
    - lastTransitionTime: "2027-01-04T10:25:57Z"
      message: ""
      observedGeneration: 2
      reason: Ready
      status: "True"
      type: InfrastructureReady
    - lastTransitionTime: "2027-01-04T10:25:57Z"
      message: ""
      observedGeneration: 1
      reason: Initialized
      status: "True"
      type: ControlPlaneInitialized
    - lastTransitionTime: "2027-01-04T10:25:56Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: ControlPlaneAvailable
    - lastTransitionTime: "2027-01-04T10:25:44Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: WorkersAvailable
    - lastTransitionTime: "2027-01-04T10:25:40Z"
      message: ""
      observedGeneration: 2
      reason: NotRollingOut
      status: "False"
      type: RollingOut
    - lastTransitionTime: "2027-01-04T10:25:40Z"
      message: ""
      observedGeneration: 2
      reason: NotRemediating
      status: "False"
      type: Remediating
    - lastTransitionTime: "2027-01-04T10:25:40Z"
      message: ""
      observedGeneration: 2
      reason: NotScalingDown
      status: "False"
      type: ScalingDown
    - lastTransitionTime: "2027-01-04T10:25:42Z"
      message: ""
      observedGeneration: 2
      reason: NotScalingUp
      status: "False"
      type: ScalingUp
    - lastTransitionTime: "2027-01-04T10:25:40Z"
      message: ""
      observedGeneration: 2
      reason: NoReplicas
      status: "True"
      type: ControlPlaneMachinesReady
    - lastTransitionTime: "2027-01-04T10:25:40Z"
      message: ""
      observedGeneration: 2
      reason: NoReplicas
      status: "True"
      type: WorkerMachinesReady
    - lastTransitionTime: "2027-01-04T10:25:40Z"
      message: ""
      observedGeneration: 2
      reason: NoReplicas
      status: "True"
      type: ControlPlaneMachinesUpToDate
    - lastTransitionTime: "2027-01-04T10:25:40Z"
      message: ""
      observedGeneration: 2
      reason: NoReplicas
      status: "True"
      type: WorkerMachinesUpToDate
    - lastTransitionTime: "2027-01-04T10:25:39Z"
      message: ""
      observedGeneration: 2
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-04T10:25:40Z"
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
        - lastTransitionTime: "2027-01-04T10:25:57Z"
          status: "True"
          type: Ready
        - lastTransitionTime: "2027-01-04T10:25:57Z"
          status: "True"
          type: ControlPlaneInitialized
        - lastTransitionTime: "2027-01-04T10:25:57Z"
          status: "True"
          type: ControlPlaneReady
        - lastTransitionTime: "2027-01-04T10:25:57Z"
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
    creationTimestamp: "2027-01-04T10:25:38Z"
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
      time: "2027-01-04T10:25:38Z"
    - apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            .: {}
            f:cluster.x-k8s.io/cluster-name: {}
          f:ownerReferences:
            .: {}
            k:{"uid":"b4ac1009-6782-4156-ab42-dde3a7fa4a1b"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2027-01-04T10:25:40Z"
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
      time: "2027-01-04T10:25:56Z"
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
      time: "2027-01-04T10:25:56Z"
    name: servers
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      name: servers
      uid: b4ac1009-6782-4156-ab42-dde3a7fa4a1b
    resourceVersion: "770"
    uid: 90216ff6-04af-462c-9b11-4793296e6ce0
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
      controlplane.cluster.x-k8s.io/k3s-initialized: '{"time":"2027-01-04T10:25:40Z","served":true,"clusterUID":"856cdf86-a176-4092-a8ca-8e65fd7e359d","network":{"serviceCidr":["10.96.0.0/12"]},"certificates":{"ca":"433532107e4dedf60ba12f76dbf4f03f6f35ccba67427d7af0973cd0b446c317","ca-hash":"aba418c6afde9b1e3d7020caa3ed1a7389df534759927459bd4228dcb514e8a9","cca":"bcb674ae786c5aa5804c90005c83e6c12863df2fc1a06a8e63ba06f47b9710fa","etcd":"f60d266bbdd5f38b0039e6cd41ec10897dda6a9c3b109653f736afd20cd22842","etcd-peer":"139c4b5a1d8d6c1627ea48964e81f862d59ec990362732fa1833dfdbaf9f8352","proxy":"cf5e5f50f6e8bd63dcaf8d7da5c19f19d0e212f65b078eda380545d56ef208f4","root":"092006be23c91ae7a3dc6364446c82b600af27853f2ee28c6cd7baea12df8dfb","sa":"05a2c3823d81a04f326735b66f3f838e8d1da1f6e63ed2e56c12d1fe6068dbc7"}}'
      controlplane.cluster.x-k8s.io/k3s-records-revision: "1799058356"
    creationTimestamp: "2027-01-04T10:25:38Z"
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
      time: "2027-01-04T10:25:38Z"
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            .: {}
            f:cluster.x-k8s.io/cluster-name: {}
          f:ownerReferences:
            .: {}
            k:{"uid":"b4ac1009-6782-4156-ab42-dde3a7fa4a1b"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2027-01-04T10:25:40Z"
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
      time: "2027-01-04T10:25:56Z"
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
      time: "2027-01-04T10:25:56Z"
    name: servers
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      name: servers
      uid: b4ac1009-6782-4156-ab42-dde3a7fa4a1b
    resourceVersion: "772"
    uid: ce5516ce-4f10-43ea-b2be-6de8e6476dc8
  spec:
    controlPlaneEndpoint:
      host: 10.213.193.1
      port: 6443
    replicas: 1
    version: v1.36.3+k3s1
  status:
    availableReplicas: 1
    conditions:
    - lastTransitionTime: "2027-01-04T10:25:56Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: Available
    - lastTransitionTime: "2027-01-04T10:25:40Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: CertificatesAvailable
    - lastTransitionTime: "2027-01-04T10:25:56Z"
      message: ""
      observedGeneration: 2
      reason: Initialized
      status: "True"
      type: Initialized
    - lastTransitionTime: "2027-01-04T10:25:49Z"
      message: ""
      observedGeneration: 2
      reason: NotRollingOut
      status: "False"
      type: RollingOut
    - lastTransitionTime: "2027-01-04T10:25:40Z"
      message: ""
      observedGeneration: 2
      reason: NotScalingDown
      status: "False"
      type: ScalingDown
    - lastTransitionTime: "2027-01-04T10:25:41Z"
      message: ""
      observedGeneration: 2
      reason: NotScalingUp
      status: "False"
      type: ScalingUp
    - lastTransitionTime: "2027-01-04T10:25:40Z"
      message: ""
      observedGeneration: 2
      reason: Isolated
      status: "True"
      type: CertificatesIsolated
    - lastTransitionTime: "2027-01-04T10:25:41Z"
      message: ""
      observedGeneration: 2
      reason: Ready
      status: "True"
      type: ResourcesReady
    - lastTransitionTime: "2027-01-04T10:25:40Z"
      message: ""
      observedGeneration: 2
      reason: Valid
      status: "True"
      type: SpecValid
    - lastTransitionTime: "2027-01-04T10:25:40Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: TokenAvailable
    - lastTransitionTime: "2027-01-04T10:25:40Z"
      message: ""
      observedGeneration: 2
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2027-01-04T10:25:40Z"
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
    tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJwVENDQVV1Z0F3SUJBZ0lRSUQ2UC9TVEdxRHpsUzk0SnZqdU1GREFLQmdncWhrak9QUVFEQWpBaE1SOHcKSFFZRFZRUUREQlpyTTNNdGNtOXZkQzFqWVVBeE56azVNRFU0TXpRd01CNFhEVEkzTURFd05ERXdNakEwTUZvWApEVE0zTURFd01URXdNalUwTUZvd0l6RWhNQjhHQTFVRUF3d1lhek56TFhObGNuWmxjaTFqWVVBeE56azVNRFU0Ck16UXdNRmt3RXdZSEtvWkl6ajBDQVFZSUtvWkl6ajBEQVFjRFFnQUVJaU5xVnlhT0lzaXQ5bmFTOHpkcUVOb2IKc0NLSVl0MGplQXA5MkladHNweGhZQWI5eW9Bc0k1VU1yRVNkV1pLdWIvMVM5R1BtSS8zNE45aVVobjBOQUtOagpNR0V3RGdZRFZSMFBBUUgvQkFRREFnR0dNQThHQTFVZEV3RUIvd1FGTUFNQkFmOHdIUVlEVlIwT0JCWUVGSWhOCkduemZVVjhqTTJ1djRVQ3I0blE2Y3hCZU1COEdBMVVkSXdRWU1CYUFGTktWKy91NklMUkIrb0tWd3UzVVhTR2wKVU81bk1Bb0dDQ3FHU000OUJBTUNBMGdBTUVVQ0lCRlFtK2JEYzMwQlBBNXYrWEM1b3lLazEzRHp4MTVzSVFLZwpJalNkTWFJcEFpRUF4aDdvWmZ0YldRZk9wV0ltMFh2cFA3OTFRRURGVENxdXFxbnZ6NlYwNTRrPQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCi0tLS0tQkVHSU4gQ0VSVElGSUNBVEUtLS0tLQpNSUlCaFRDQ0FTcWdBd0lCQWdJUVZGWmM3NEtKZHlST1RzQkhBSUdUeERBS0JnZ3Foa2pPUFFRREFqQWhNUjh3CkhRWURWUVFEREJack0zTXRjbTl2ZEMxallVQXhOems1TURVNE16UXdNQ0FYRFRJM01ERXdOREV3TWpBME1Gb1kKRHpJd05UWXhNakkzTVRBeU5UUXdXakFoTVI4d0hRWURWUVFEREJack0zTXRjbTl2ZEMxallVQXhOems1TURVNApNelF3TUZrd0V3WUhLb1pJemowQ0FRWUlLb1pJemowREFRY0RRZ0FFU2FHVTZ0TVJNS2hkSm4zTmVyb2UyM25iCnV2Q3JOTC9RZi9iWXlzMldVbEd5MFh1U213VXNZR05aeDVMR09LYmxwTHM4VnNLVkpxaGNuZFhoaGdYTEdLTkMKTUVBd0RnWURWUjBQQVFIL0JBUURBZ0dHTUE4R0ExVWRFd0VCL3dRRk1BTUJBZjh3SFFZRFZSME9CQllFRk5LVgorL3U2SUxSQitvS1Z3dTNVWFNHbFVPNW5NQW9HQ0NxR1NNNDlCQU1DQTBrQU1FWUNJUUREK3ZKRFFxOWw5M3ZmCkx5dHRUT2R6OU45UzVwSExaZXd6b0lWYVdBTDFvZ0loQU4rdnpPUTdON0FDOFV3elV6SjRQTEY3VEJFMFFnc0YKYkh3U3YxcWZiVERjCi0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUtVNUh6WWZnYUhlRzNxeGo2NG1KSUpsVFlQQ0N6KzMrQTgvVEZYYklQYnhvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFSWlOcVZ5YU9Jc2l0OW5hUzh6ZHFFTm9ic0NLSVl0MGplQXA5MkladHNweGhZQWI5eW9BcwpJNVVNckVTZFdaS3ViLzFTOUdQbUkvMzROOWlVaG4wTkFBPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-04T10:25:40Z"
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
            k:{"uid":"ce5516ce-4f10-43ea-b2be-6de8e6476dc8"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-04T10:25:40Z"
    name: servers-ca
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesHostedControlPlane
      name: servers
      uid: ce5516ce-4f10-43ea-b2be-6de8e6476dc8
    resourceVersion: "621"
    uid: 30392c29-7b12-4a93-a88b-190a2f6fce96
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJwakNDQVV5Z0F3SUJBZ0lRQ2VnRDNvcUtaQytRc1hkNUExWUk2akFLQmdncWhrak9QUVFEQWpBaU1TQXcKSGdZRFZRUUREQmRyTTNNdGNtOXZkQzFqWTJGQU1UYzVPVEExT0RNME1EQWVGdzB5TnpBeE1EUXhNREl3TkRCYQpGdzB6TnpBeE1ERXhNREkxTkRCYU1DTXhJVEFmQmdOVkJBTU1HR3N6Y3kxamJHbGxiblF0WTJGQU1UYzVPVEExCk9ETTBNREJaTUJNR0J5cUdTTTQ5QWdFR0NDcUdTTTQ5QXdFSEEwSUFCSEtySHd0LzNVOXZWUnVLSlBkMUozOEsKbFdQcXMzbXoxc3FXcHJuU3lDSUtoQ2Jvdy96T1YvNjNlbjk3RlQ3cmlYY0ZpUDU2VDdwdHljUDhNQU0yOFBHagpZekJoTUE0R0ExVWREd0VCL3dRRUF3SUJoakFQQmdOVkhSTUJBZjhFQlRBREFRSC9NQjBHQTFVZERnUVdCQlFUCm1YTUk0SWFFR2tZMGtnajk1MlEvcytnSFN6QWZCZ05WSFNNRUdEQVdnQlF3UkFsZUZWUndDSWk3cVJWQ0hpcWwKNC8vajVEQUtCZ2dxaGtqT1BRUURBZ05JQURCRkFpQjQ4MGRsM2w2cjBScnJOSUdSWkRteXFyeWtzelJPSGNqbgpKNURHNVVtLy9BSWhBUDBJUDdkWDZGME91Q09POFFUV2V5eXJxQVJhT1M1WFlqYlhtM3BidFFTaQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCi0tLS0tQkVHSU4gQ0VSVElGSUNBVEUtLS0tLQpNSUlCaFRDQ0FTeWdBd0lCQWdJUVRjd3EwbGJkdkVVWFpNRC84dFc0RWpBS0JnZ3Foa2pPUFFRREFqQWlNU0F3CkhnWURWUVFEREJkck0zTXRjbTl2ZEMxalkyRkFNVGM1T1RBMU9ETTBNREFnRncweU56QXhNRFF4TURJd05EQmEKR0E4eU1EVTJNVEl5TnpFd01qVTBNRm93SWpFZ01CNEdBMVVFQXd3WGF6TnpMWEp2YjNRdFkyTmhRREUzT1RrdwpOVGd6TkRBd1dUQVRCZ2NxaGtqT1BRSUJCZ2dxaGtqT1BRTUJCd05DQUFUeW50TFlCdXp2T3VkQ3lCUXVEN1haCnZ3NDMzS3QrcE9FcytGdW8vWVJnb0xGRTlFOHN5SThNU3JQY3MrVTdMOWpNeHFwK2FsdGFFWGpJR0Q2b0htbGkKbzBJd1FEQU9CZ05WSFE4QkFmOEVCQU1DQVlZd0R3WURWUjBUQVFIL0JBVXdBd0VCL3pBZEJnTlZIUTRFRmdRVQpNRVFKWGhWVWNBaUl1NmtWUWg0cXBlUC80K1F3Q2dZSUtvWkl6ajBFQXdJRFJ3QXdSQUlnQ1dneTFnZlRDTFluCnZzTml4WFRGZXRNNnNnL0hrZnZtLzB0b3BnOUdSWFVDSUdheEV5Z2t6Wk5Hb3NBNzQvamV3TjcwQ2dzM0h0QmIKY1piWlhNcy9NejYxCi0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSU9ETm1DemhoVHFrNU9ZazEzVFMwY0xZOThHOUNUZmJFSENrMjlNdnBjcFRvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFY3FzZkMzL2RUMjlWRzRvazkzVW5md3FWWStxemViUFd5cGFtdWRMSUlncUVKdWpEL001WAovcmQ2ZjNzVlB1dUpkd1dJL25wUHVtM0p3L3d3QXpidzhRPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-04T10:25:40Z"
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
            k:{"uid":"ce5516ce-4f10-43ea-b2be-6de8e6476dc8"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-04T10:25:40Z"
    name: servers-cca
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesHostedControlPlane
      name: servers
      uid: ce5516ce-4f10-43ea-b2be-6de8e6476dc8
    resourceVersion: "622"
    uid: e57d435c-b99e-4248-a40d-4815496d9f87
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJxRENDQVU2Z0F3SUJBZ0lRV3RBcGJMSGsrbVB1a25MOW12UXV1akFLQmdncWhrak9QUVFEQWpBak1TRXcKSHdZRFZRUUREQmhyTTNNdGNtOXZkQzFsZEdOa1FERTNPVGt3TlRnek5EQXdIaGNOTWpjd01UQTBNVEF5TURRdwpXaGNOTXpjd01UQXhNVEF5TlRRd1dqQWtNU0l3SUFZRFZRUUREQmxsZEdOa0xYTmxjblpsY2kxallVQXhOems1Ck1EVTRNelF3TUZrd0V3WUhLb1pJemowQ0FRWUlLb1pJemowREFRY0RRZ0FFeXBoaVpSbGVPekJZWmpMWWdOeFQKVEgwZlRkL1ViaGVsN2pEdU1wZWJyVUYzYWZBN0lneTFTc1VLZ21iTWtUQ0haNmd5MlZtRUlkOWNkVmtqbjBVTgppcU5qTUdFd0RnWURWUjBQQVFIL0JBUURBZ0dHTUE4R0ExVWRFd0VCL3dRRk1BTUJBZjh3SFFZRFZSME9CQllFCkZFWFd2cUFTVlVXeDdacmp0TURmM2lKcUVwK0JNQjhHQTFVZEl3UVlNQmFBRkd2d0NnNTZFZ093MTVIMDdicE8KT2hUR3dvU3BNQW9HQ0NxR1NNNDlCQU1DQTBnQU1FVUNJUURWSkZjS3UzSzVDcjlVRjBBT1B4czFrQWdSQ2hTTAppUGpDL21adHNPSGJtQUlnUTZlZGNPRmMxZlJoczVoUzNtRER6bWJTTENkUUxFNDhBQzZCKzVtNjFDYz0KLS0tLS1FTkQgQ0VSVElGSUNBVEUtLS0tLQotLS0tLUJFR0lOIENFUlRJRklDQVRFLS0tLS0KTUlJQmlEQ0NBUzZnQXdJQkFnSVFDdHo5OTFUN3hTZjdMRUtpK3V3Y3pUQUtCZ2dxaGtqT1BRUURBakFqTVNFdwpId1lEVlFRRERCaHJNM010Y205dmRDMWxkR05rUURFM09Ua3dOVGd6TkRBd0lCY05NamN3TVRBME1UQXlNRFF3CldoZ1BNakExTmpFeU1qY3hNREkxTkRCYU1DTXhJVEFmQmdOVkJBTU1HR3N6Y3kxeWIyOTBMV1YwWTJSQU1UYzUKT1RBMU9ETTBNREJaTUJNR0J5cUdTTTQ5QWdFR0NDcUdTTTQ5QXdFSEEwSUFCTjhPNEVVSTc0K2tLbjhhQXFiZQpRNHp4OFA4M1NNb0dGdHY1SEFlVTJUc3VjM0FjQmNpbTl4dmZiYjZMcTlhL3UwdHc3Ym9kYit1ZzRwRzNZdm8yCkZScWpRakJBTUE0R0ExVWREd0VCL3dRRUF3SUJoakFQQmdOVkhSTUJBZjhFQlRBREFRSC9NQjBHQTFVZERnUVcKQkJScjhBb09laElEc05lUjlPMjZUam9VeHNLRXFUQUtCZ2dxaGtqT1BRUURBZ05JQURCRkFpRUFyNzBEMjdVUwpNWlNiZnFITFVrdCtGRjJMM2pjM2pBUXNFaVJhK2xYbzVHWUNJQlVMcGViQXJkS0NPNG5UajNyOTBDT0JwczFDClgrYkV0WWltMzZaV1FxTk8KLS0tLS1FTkQgQ0VSVElGSUNBVEUtLS0tLQo=
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUdCTkVON3R5UVVaT2VCc0t1bWZOVE16QUxNd0tjSWhJd0RqVjNlSFJCN1JvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFeXBoaVpSbGVPekJZWmpMWWdOeFRUSDBmVGQvVWJoZWw3akR1TXBlYnJVRjNhZkE3SWd5MQpTc1VLZ21iTWtUQ0haNmd5MlZtRUlkOWNkVmtqbjBVTmlnPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-04T10:25:40Z"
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
            k:{"uid":"ce5516ce-4f10-43ea-b2be-6de8e6476dc8"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-04T10:25:40Z"
    name: servers-etcd
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesHostedControlPlane
      name: servers
      uid: ce5516ce-4f10-43ea-b2be-6de8e6476dc8
    resourceVersion: "623"
    uid: a12290ca-d26f-4d83-b179-e6bd0e309d1f
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJxekNDQVZHZ0F3SUJBZ0lRTlcydExiSEpuOUZObTltZ1UxRFJhakFLQmdncWhrak9QUVFEQWpBb01TWXcKSkFZRFZRUUREQjFyTTNNdGNtOXZkQzFsZEdOa0xYQmxaWEpBTVRjNU9UQTFPRE0wTURBZUZ3MHlOekF4TURReApNREl3TkRCYUZ3MHpOekF4TURFeE1ESTFOREJhTUNJeElEQWVCZ05WQkFNTUYyVjBZMlF0Y0dWbGNpMWpZVUF4Ck56azVNRFU0TXpRd01Ga3dFd1lIS29aSXpqMENBUVlJS29aSXpqMERBUWNEUWdBRUIzcm5pR0JjTTMycjlhNTUKMUh3RkJEMXRqWmxycFcwbWxWdERMS3pWdi85ZGRjcm00RmVVNlJDRnRsMjJhZVdPSm9hbmR5Nm5VeWdmcGVIdwpGbzZvcUtOak1HRXdEZ1lEVlIwUEFRSC9CQVFEQWdHR01BOEdBMVVkRXdFQi93UUZNQU1CQWY4d0hRWURWUjBPCkJCWUVGQUxBUm9yTklaTUNlNzVXMWdFMldjY0dqelBGTUI4R0ExVWRJd1FZTUJhQUZEUzgxSlg5dERHeENEckYKRG1XRjNzeGtUZFN1TUFvR0NDcUdTTTQ5QkFNQ0EwZ0FNRVVDSVFEalZOWUE2VlN2ZlVtNU5vQTNucEVuM2U5agppVUhRaEJGcit5TTNHbEhROXdJZ1U0b2RraEVXVDNLZ29HbG5zdkp3TWl6VkZCRlFwNUFEVFNPT1BNUjAvSWc9Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0KLS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJrVENDQVRlZ0F3SUJBZ0lQS2FvTFBBaml5eUtUNWJ0Wmx0b0ZNQW9HQ0NxR1NNNDlCQU1DTUNneEpqQWsKQmdOVkJBTU1IV3N6Y3kxeWIyOTBMV1YwWTJRdGNHVmxja0F4TnprNU1EVTRNelF3TUNBWERUSTNNREV3TkRFdwpNakEwTUZvWUR6SXdOVFl4TWpJM01UQXlOVFF3V2pBb01TWXdKQVlEVlFRRERCMXJNM010Y205dmRDMWxkR05rCkxYQmxaWEpBTVRjNU9UQTFPRE0wTURCWk1CTUdCeXFHU000OUFnRUdDQ3FHU000OUF3RUhBMElBQkx6YUpnaEEKL0N0SWM2NnlabGJYOW00VndPZXJVSE55bVQ0QVduNWhDbEJDWndPZ0NKTDkvYTZjQmg4aERIL3JJZzZreENCcQo1bmdnbzVVTXYxMUlvUldqUWpCQU1BNEdBMVVkRHdFQi93UUVBd0lCaGpBUEJnTlZIUk1CQWY4RUJUQURBUUgvCk1CMEdBMVVkRGdRV0JCUTB2TlNWL2JReHNRZzZ4UTVsaGQ3TVpFM1VyakFLQmdncWhrak9QUVFEQWdOSUFEQkYKQWlFQXNNWVZKcWI5RUQ4anlrb1lMZjlDa3JzbXByYzkzeDdIM2sxczQzRXErUVFDSUdkYitTTWpjTVMvZEY3eQovOXZnSkxNTk1henJNNnpLclR0TDBPNmJ6TEJECi0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUhpSmJnMHA0VnBKb0dXQkw1RW1EQW1aVnJYeTNTN1lWZlFScFFMSDlEaFpvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFQjNybmlHQmNNMzJyOWE1NTFId0ZCRDF0alpscnBXMG1sVnRETEt6VnYvOWRkY3JtNEZlVQo2UkNGdGwyMmFlV09Kb2FuZHk2blV5Z2ZwZUh3Rm82b3FBPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-04T10:25:40Z"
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
            k:{"uid":"ce5516ce-4f10-43ea-b2be-6de8e6476dc8"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-04T10:25:40Z"
    name: servers-etcd-peer
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesHostedControlPlane
      name: servers
      uid: ce5516ce-4f10-43ea-b2be-6de8e6476dc8
    resourceVersion: "624"
    uid: 04c5780b-4a3f-47bc-bdc2-623fb255e777
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    agent-token: MTA2MzZmZWE5MTFhMDRhY2QxMjM5ZGJkMzgwZTE1YzI=
    config.yaml: YWR2ZXJ0aXNlLXBvcnQ6IDY0NDMKYWdlbnQtdG9rZW46ICIxMDYzNmZlYTkxMWEwNGFjZDEyMzlkYmQzODBlMTVjMiIKY2x1c3Rlci1jaWRyOgogIC0gIjEwLjQyLjAuMC8xNiIKZGF0YS1kaXI6ICIvdmFyL2xpYi9yYW5jaGVyL2szcyIKZGlzYWJsZS1hZ2VudDogdHJ1ZQpkaXNhYmxlLWNsb3VkLWNvbnRyb2xsZXI6IHRydWUKZWdyZXNzLXNlbGVjdG9yLW1vZGU6ICJjbHVzdGVyIgpzZXJ2aWNlLWNpZHI6CiAgLSAiMTAuOTYuMC4wLzEyIgp0bHMtc2FuOgogIC0gIjEwLjIxMy4xOTMuMSIKdG9rZW46ICIxYTg1NzcyNTU0ODA0OWNkYmNlY2MzZGVmMDIxNzBhMCIKd3JpdGUta3ViZWNvbmZpZzogIi90bXAva3ViZWNvbmZpZyIK
    token: MWE4NTc3MjU1NDgwNDljZGJjZWNjM2RlZjAyMTcwYTA=
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-04T10:25:41Z"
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
      time: "2027-01-04T10:25:41Z"
    name: servers-hosted-config
    namespace: e2e-servers
    resourceVersion: "642"
    uid: bbdc6192-e43e-4779-8968-819e4395803e
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    server_tls_client-ca.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJwakNDQVV5Z0F3SUJBZ0lRQ2VnRDNvcUtaQytRc1hkNUExWUk2akFLQmdncWhrak9QUVFEQWpBaU1TQXcKSGdZRFZRUUREQmRyTTNNdGNtOXZkQzFqWTJGQU1UYzVPVEExT0RNME1EQWVGdzB5TnpBeE1EUXhNREl3TkRCYQpGdzB6TnpBeE1ERXhNREkxTkRCYU1DTXhJVEFmQmdOVkJBTU1HR3N6Y3kxamJHbGxiblF0WTJGQU1UYzVPVEExCk9ETTBNREJaTUJNR0J5cUdTTTQ5QWdFR0NDcUdTTTQ5QXdFSEEwSUFCSEtySHd0LzNVOXZWUnVLSlBkMUozOEsKbFdQcXMzbXoxc3FXcHJuU3lDSUtoQ2Jvdy96T1YvNjNlbjk3RlQ3cmlYY0ZpUDU2VDdwdHljUDhNQU0yOFBHagpZekJoTUE0R0ExVWREd0VCL3dRRUF3SUJoakFQQmdOVkhSTUJBZjhFQlRBREFRSC9NQjBHQTFVZERnUVdCQlFUCm1YTUk0SWFFR2tZMGtnajk1MlEvcytnSFN6QWZCZ05WSFNNRUdEQVdnQlF3UkFsZUZWUndDSWk3cVJWQ0hpcWwKNC8vajVEQUtCZ2dxaGtqT1BRUURBZ05JQURCRkFpQjQ4MGRsM2w2cjBScnJOSUdSWkRteXFyeWtzelJPSGNqbgpKNURHNVVtLy9BSWhBUDBJUDdkWDZGME91Q09POFFUV2V5eXJxQVJhT1M1WFlqYlhtM3BidFFTaQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCi0tLS0tQkVHSU4gQ0VSVElGSUNBVEUtLS0tLQpNSUlCaFRDQ0FTeWdBd0lCQWdJUVRjd3EwbGJkdkVVWFpNRC84dFc0RWpBS0JnZ3Foa2pPUFFRREFqQWlNU0F3CkhnWURWUVFEREJkck0zTXRjbTl2ZEMxalkyRkFNVGM1T1RBMU9ETTBNREFnRncweU56QXhNRFF4TURJd05EQmEKR0E4eU1EVTJNVEl5TnpFd01qVTBNRm93SWpFZ01CNEdBMVVFQXd3WGF6TnpMWEp2YjNRdFkyTmhRREUzT1RrdwpOVGd6TkRBd1dUQVRCZ2NxaGtqT1BRSUJCZ2dxaGtqT1BRTUJCd05DQUFUeW50TFlCdXp2T3VkQ3lCUXVEN1haCnZ3NDMzS3QrcE9FcytGdW8vWVJnb0xGRTlFOHN5SThNU3JQY3MrVTdMOWpNeHFwK2FsdGFFWGpJR0Q2b0htbGkKbzBJd1FEQU9CZ05WSFE4QkFmOEVCQU1DQVlZd0R3WURWUjBUQVFIL0JBVXdBd0VCL3pBZEJnTlZIUTRFRmdRVQpNRVFKWGhWVWNBaUl1NmtWUWg0cXBlUC80K1F3Q2dZSUtvWkl6ajBFQXdJRFJ3QXdSQUlnQ1dneTFnZlRDTFluCnZzTml4WFRGZXRNNnNnL0hrZnZtLzB0b3BnOUdSWFVDSUdheEV5Z2t6Wk5Hb3NBNzQvamV3TjcwQ2dzM0h0QmIKY1piWlhNcy9NejYxCi0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K
    server_tls_client-ca.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSU9ETm1DemhoVHFrNU9ZazEzVFMwY0xZOThHOUNUZmJFSENrMjlNdnBjcFRvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFY3FzZkMzL2RUMjlWRzRvazkzVW5md3FWWStxemViUFd5cGFtdWRMSUlncUVKdWpEL001WAovcmQ2ZjNzVlB1dUpkd1dJL25wUHVtM0p3L3d3QXpidzhRPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
    server_tls_etcd_peer-ca.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJxekNDQVZHZ0F3SUJBZ0lRTlcydExiSEpuOUZObTltZ1UxRFJhakFLQmdncWhrak9QUVFEQWpBb01TWXcKSkFZRFZRUUREQjFyTTNNdGNtOXZkQzFsZEdOa0xYQmxaWEpBTVRjNU9UQTFPRE0wTURBZUZ3MHlOekF4TURReApNREl3TkRCYUZ3MHpOekF4TURFeE1ESTFOREJhTUNJeElEQWVCZ05WQkFNTUYyVjBZMlF0Y0dWbGNpMWpZVUF4Ck56azVNRFU0TXpRd01Ga3dFd1lIS29aSXpqMENBUVlJS29aSXpqMERBUWNEUWdBRUIzcm5pR0JjTTMycjlhNTUKMUh3RkJEMXRqWmxycFcwbWxWdERMS3pWdi85ZGRjcm00RmVVNlJDRnRsMjJhZVdPSm9hbmR5Nm5VeWdmcGVIdwpGbzZvcUtOak1HRXdEZ1lEVlIwUEFRSC9CQVFEQWdHR01BOEdBMVVkRXdFQi93UUZNQU1CQWY4d0hRWURWUjBPCkJCWUVGQUxBUm9yTklaTUNlNzVXMWdFMldjY0dqelBGTUI4R0ExVWRJd1FZTUJhQUZEUzgxSlg5dERHeENEckYKRG1XRjNzeGtUZFN1TUFvR0NDcUdTTTQ5QkFNQ0EwZ0FNRVVDSVFEalZOWUE2VlN2ZlVtNU5vQTNucEVuM2U5agppVUhRaEJGcit5TTNHbEhROXdJZ1U0b2RraEVXVDNLZ29HbG5zdkp3TWl6VkZCRlFwNUFEVFNPT1BNUjAvSWc9Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0KLS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJrVENDQVRlZ0F3SUJBZ0lQS2FvTFBBaml5eUtUNWJ0Wmx0b0ZNQW9HQ0NxR1NNNDlCQU1DTUNneEpqQWsKQmdOVkJBTU1IV3N6Y3kxeWIyOTBMV1YwWTJRdGNHVmxja0F4TnprNU1EVTRNelF3TUNBWERUSTNNREV3TkRFdwpNakEwTUZvWUR6SXdOVFl4TWpJM01UQXlOVFF3V2pBb01TWXdKQVlEVlFRRERCMXJNM010Y205dmRDMWxkR05rCkxYQmxaWEpBTVRjNU9UQTFPRE0wTURCWk1CTUdCeXFHU000OUFnRUdDQ3FHU000OUF3RUhBMElBQkx6YUpnaEEKL0N0SWM2NnlabGJYOW00VndPZXJVSE55bVQ0QVduNWhDbEJDWndPZ0NKTDkvYTZjQmg4aERIL3JJZzZreENCcQo1bmdnbzVVTXYxMUlvUldqUWpCQU1BNEdBMVVkRHdFQi93UUVBd0lCaGpBUEJnTlZIUk1CQWY4RUJUQURBUUgvCk1CMEdBMVVkRGdRV0JCUTB2TlNWL2JReHNRZzZ4UTVsaGQ3TVpFM1VyakFLQmdncWhrak9QUVFEQWdOSUFEQkYKQWlFQXNNWVZKcWI5RUQ4anlrb1lMZjlDa3JzbXByYzkzeDdIM2sxczQzRXErUVFDSUdkYitTTWpjTVMvZEY3eQovOXZnSkxNTk1henJNNnpLclR0TDBPNmJ6TEJECi0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K
    server_tls_etcd_peer-ca.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUhpSmJnMHA0VnBKb0dXQkw1RW1EQW1aVnJYeTNTN1lWZlFScFFMSDlEaFpvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFQjNybmlHQmNNMzJyOWE1NTFId0ZCRDF0alpscnBXMG1sVnRETEt6VnYvOWRkY3JtNEZlVQo2UkNGdGwyMmFlV09Kb2FuZHk2blV5Z2ZwZUh3Rm82b3FBPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
    server_tls_etcd_server-ca.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJxRENDQVU2Z0F3SUJBZ0lRV3RBcGJMSGsrbVB1a25MOW12UXV1akFLQmdncWhrak9QUVFEQWpBak1TRXcKSHdZRFZRUUREQmhyTTNNdGNtOXZkQzFsZEdOa1FERTNPVGt3TlRnek5EQXdIaGNOTWpjd01UQTBNVEF5TURRdwpXaGNOTXpjd01UQXhNVEF5TlRRd1dqQWtNU0l3SUFZRFZRUUREQmxsZEdOa0xYTmxjblpsY2kxallVQXhOems1Ck1EVTRNelF3TUZrd0V3WUhLb1pJemowQ0FRWUlLb1pJemowREFRY0RRZ0FFeXBoaVpSbGVPekJZWmpMWWdOeFQKVEgwZlRkL1ViaGVsN2pEdU1wZWJyVUYzYWZBN0lneTFTc1VLZ21iTWtUQ0haNmd5MlZtRUlkOWNkVmtqbjBVTgppcU5qTUdFd0RnWURWUjBQQVFIL0JBUURBZ0dHTUE4R0ExVWRFd0VCL3dRRk1BTUJBZjh3SFFZRFZSME9CQllFCkZFWFd2cUFTVlVXeDdacmp0TURmM2lKcUVwK0JNQjhHQTFVZEl3UVlNQmFBRkd2d0NnNTZFZ093MTVIMDdicE8KT2hUR3dvU3BNQW9HQ0NxR1NNNDlCQU1DQTBnQU1FVUNJUURWSkZjS3UzSzVDcjlVRjBBT1B4czFrQWdSQ2hTTAppUGpDL21adHNPSGJtQUlnUTZlZGNPRmMxZlJoczVoUzNtRER6bWJTTENkUUxFNDhBQzZCKzVtNjFDYz0KLS0tLS1FTkQgQ0VSVElGSUNBVEUtLS0tLQotLS0tLUJFR0lOIENFUlRJRklDQVRFLS0tLS0KTUlJQmlEQ0NBUzZnQXdJQkFnSVFDdHo5OTFUN3hTZjdMRUtpK3V3Y3pUQUtCZ2dxaGtqT1BRUURBakFqTVNFdwpId1lEVlFRRERCaHJNM010Y205dmRDMWxkR05rUURFM09Ua3dOVGd6TkRBd0lCY05NamN3TVRBME1UQXlNRFF3CldoZ1BNakExTmpFeU1qY3hNREkxTkRCYU1DTXhJVEFmQmdOVkJBTU1HR3N6Y3kxeWIyOTBMV1YwWTJSQU1UYzUKT1RBMU9ETTBNREJaTUJNR0J5cUdTTTQ5QWdFR0NDcUdTTTQ5QXdFSEEwSUFCTjhPNEVVSTc0K2tLbjhhQXFiZQpRNHp4OFA4M1NNb0dGdHY1SEFlVTJUc3VjM0FjQmNpbTl4dmZiYjZMcTlhL3UwdHc3Ym9kYit1ZzRwRzNZdm8yCkZScWpRakJBTUE0R0ExVWREd0VCL3dRRUF3SUJoakFQQmdOVkhSTUJBZjhFQlRBREFRSC9NQjBHQTFVZERnUVcKQkJScjhBb09laElEc05lUjlPMjZUam9VeHNLRXFUQUtCZ2dxaGtqT1BRUURBZ05JQURCRkFpRUFyNzBEMjdVUwpNWlNiZnFITFVrdCtGRjJMM2pjM2pBUXNFaVJhK2xYbzVHWUNJQlVMcGViQXJkS0NPNG5UajNyOTBDT0JwczFDClgrYkV0WWltMzZaV1FxTk8KLS0tLS1FTkQgQ0VSVElGSUNBVEUtLS0tLQo=
    server_tls_etcd_server-ca.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUdCTkVON3R5UVVaT2VCc0t1bWZOVE16QUxNd0tjSWhJd0RqVjNlSFJCN1JvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFeXBoaVpSbGVPekJZWmpMWWdOeFRUSDBmVGQvVWJoZWw3akR1TXBlYnJVRjNhZkE3SWd5MQpTc1VLZ21iTWtUQ0haNmd5MlZtRUlkOWNkVmtqbjBVTmlnPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
    server_tls_request-header-ca.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJzRENDQVZhZ0F3SUJBZ0lRUGxWSXFDNFo2Z1MvU2RpemROZ3RhakFLQmdncWhrak9QUVFEQWpBa01TSXcKSUFZRFZRUUREQmxyTTNNdGNtOXZkQzF3Y205NGVVQXhOems1TURVNE16UXdNQjRYRFRJM01ERXdOREV3TWpBMApNRm9YRFRNM01ERXdNVEV3TWpVME1Gb3dLekVwTUNjR0ExVUVBd3dnYXpOekxYSmxjWFZsYzNRdGFHVmhaR1Z5CkxXTmhRREUzT1Rrd05UZ3pOREF3V1RBVEJnY3Foa2pPUFFJQkJnZ3Foa2pPUFFNQkJ3TkNBQVMraEVHMjNGOC8KRXJERGxzTzZQb2QvMGp3ZVExSnIreUpSZ3VrMzE4ZlgySjUxajZsWkRJU1pBWFJ4WG5qelk0RW4ySXJ4aGdoKwpEYlVqaDc4Y1dVaEhvMk13WVRBT0JnTlZIUThCQWY4RUJBTUNBWVl3RHdZRFZSMFRBUUgvQkFVd0F3RUIvekFkCkJnTlZIUTRFRmdRVU16N1lhMVBJNVJJdGNBVjBLc3dLNFNjQUVXb3dId1lEVlIwakJCZ3dGb0FVK1NPaWJpcUoKQVhYZ1BHRHhrcFV2dDNuYmQ1a3dDZ1lJS29aSXpqMEVBd0lEU0FBd1JRSWdMMWNycW1HdGZ3Sm1JMEJjMkd5TgozWlRFV0xEZ201Q2g0cmk4Y2VxazZEY0NJUUNSSjkxb0crK0dNM3BGZnpucWl4VjFPNURobGNLOXJhQTVkTDc3CmpXVGZwQT09Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0KLS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJpekNDQVRDZ0F3SUJBZ0lRSUFmRU9LaVB3c1cyRC9mV2duYnlDVEFLQmdncWhrak9QUVFEQWpBa01TSXcKSUFZRFZRUUREQmxyTTNNdGNtOXZkQzF3Y205NGVVQXhOems1TURVNE16UXdNQ0FYRFRJM01ERXdOREV3TWpBMApNRm9ZRHpJd05UWXhNakkzTVRBeU5UUXdXakFrTVNJd0lBWURWUVFEREJsck0zTXRjbTl2ZEMxd2NtOTRlVUF4Ck56azVNRFU0TXpRd01Ga3dFd1lIS29aSXpqMENBUVlJS29aSXpqMERBUWNEUWdBRVRsajZrQnRFSGdoOWozNXYKWkJZUEQxbGI0allXOVhPSVNPWXpodDBtajJDQW0zTW5xQ25wY3FydzNnd28zNHNYUmExb09ENmlFbSt0cG01QQpnNUVwbzZOQ01FQXdEZ1lEVlIwUEFRSC9CQVFEQWdHR01BOEdBMVVkRXdFQi93UUZNQU1CQWY4d0hRWURWUjBPCkJCWUVGUGtqb200cWlRRjE0RHhnOFpLVkw3ZDUyM2VaTUFvR0NDcUdTTTQ5QkFNQ0Ewa0FNRVlDSVFDWHUrVUIKZmNscW56Qi9jaFVGbXh1ejljNVZQWERabVltOW5NUWI1TEF0d0FJaEFQdTcvaWd4TTU3cFZWNVV3ZjJ2RCt6UApZeHhCZWpVaSt0Q0w0UndQa1FHKwotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCg==
    server_tls_request-header-ca.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSU4zT2ZLOGVseWVGK3ZVUEhsNXNSSDZmcHRwMzArbzF3eGtvRVBhMEl2RHdvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFdm9SQnR0eGZQeEt3dzViRHVqNkhmOUk4SGtOU2Evc2lVWUxwTjlmSDE5aWVkWStwV1F5RQptUUYwY1Y1NDgyT0JKOWlLOFlZSWZnMjFJNGUvSEZsSVJ3PT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
    server_tls_server-ca.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJwVENDQVV1Z0F3SUJBZ0lRSUQ2UC9TVEdxRHpsUzk0SnZqdU1GREFLQmdncWhrak9QUVFEQWpBaE1SOHcKSFFZRFZRUUREQlpyTTNNdGNtOXZkQzFqWVVBeE56azVNRFU0TXpRd01CNFhEVEkzTURFd05ERXdNakEwTUZvWApEVE0zTURFd01URXdNalUwTUZvd0l6RWhNQjhHQTFVRUF3d1lhek56TFhObGNuWmxjaTFqWVVBeE56azVNRFU0Ck16UXdNRmt3RXdZSEtvWkl6ajBDQVFZSUtvWkl6ajBEQVFjRFFnQUVJaU5xVnlhT0lzaXQ5bmFTOHpkcUVOb2IKc0NLSVl0MGplQXA5MkladHNweGhZQWI5eW9Bc0k1VU1yRVNkV1pLdWIvMVM5R1BtSS8zNE45aVVobjBOQUtOagpNR0V3RGdZRFZSMFBBUUgvQkFRREFnR0dNQThHQTFVZEV3RUIvd1FGTUFNQkFmOHdIUVlEVlIwT0JCWUVGSWhOCkduemZVVjhqTTJ1djRVQ3I0blE2Y3hCZU1COEdBMVVkSXdRWU1CYUFGTktWKy91NklMUkIrb0tWd3UzVVhTR2wKVU81bk1Bb0dDQ3FHU000OUJBTUNBMGdBTUVVQ0lCRlFtK2JEYzMwQlBBNXYrWEM1b3lLazEzRHp4MTVzSVFLZwpJalNkTWFJcEFpRUF4aDdvWmZ0YldRZk9wV0ltMFh2cFA3OTFRRURGVENxdXFxbnZ6NlYwNTRrPQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCi0tLS0tQkVHSU4gQ0VSVElGSUNBVEUtLS0tLQpNSUlCaFRDQ0FTcWdBd0lCQWdJUVZGWmM3NEtKZHlST1RzQkhBSUdUeERBS0JnZ3Foa2pPUFFRREFqQWhNUjh3CkhRWURWUVFEREJack0zTXRjbTl2ZEMxallVQXhOems1TURVNE16UXdNQ0FYRFRJM01ERXdOREV3TWpBME1Gb1kKRHpJd05UWXhNakkzTVRBeU5UUXdXakFoTVI4d0hRWURWUVFEREJack0zTXRjbTl2ZEMxallVQXhOems1TURVNApNelF3TUZrd0V3WUhLb1pJemowQ0FRWUlLb1pJemowREFRY0RRZ0FFU2FHVTZ0TVJNS2hkSm4zTmVyb2UyM25iCnV2Q3JOTC9RZi9iWXlzMldVbEd5MFh1U213VXNZR05aeDVMR09LYmxwTHM4VnNLVkpxaGNuZFhoaGdYTEdLTkMKTUVBd0RnWURWUjBQQVFIL0JBUURBZ0dHTUE4R0ExVWRFd0VCL3dRRk1BTUJBZjh3SFFZRFZSME9CQllFRk5LVgorL3U2SUxSQitvS1Z3dTNVWFNHbFVPNW5NQW9HQ0NxR1NNNDlCQU1DQTBrQU1FWUNJUUREK3ZKRFFxOWw5M3ZmCkx5dHRUT2R6OU45UzVwSExaZXd6b0lWYVdBTDFvZ0loQU4rdnpPUTdON0FDOFV3elV6SjRQTEY3VEJFMFFnc0YKYkh3U3YxcWZiVERjCi0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K
    server_tls_server-ca.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUtVNUh6WWZnYUhlRzNxeGo2NG1KSUpsVFlQQ0N6KzMrQTgvVEZYYklQYnhvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFSWlOcVZ5YU9Jc2l0OW5hUzh6ZHFFTm9ic0NLSVl0MGplQXA5MkladHNweGhZQWI5eW9BcwpJNVVNckVTZFdaS3ViLzFTOUdQbUkvMzROOWlVaG4wTkFBPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
    server_tls_service.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUVSMUxsWlJ3MXlOZEM1Ynp0SWZPenlXKzN4Nkpnc202QUtvOTBGamx3aDlvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFWjdjTVpQUTFwZmVXWVdtK0JYRkQxeitYQ01teGY4SFdSUkJ3L3RzOWpHczIrS2h5Q3labAptSTJ5RzFQUUdIMG50K04xSFVJbklEWTcyQm9sbTJaQU93PT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-04T10:25:40Z"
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
      time: "2027-01-04T10:25:40Z"
    name: servers-hosted-seed
    namespace: e2e-servers
    resourceVersion: "632"
    uid: 627a0fcc-2544-455c-a426-10f067d6a901
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    initialization: eyJ0aW1lIjoiMjAyNy0wMS0wNFQxMDoyNTo0MFoiLCJzZXJ2ZWQiOnRydWUsImNsdXN0ZXJVSUQiOiI4NTZjZGY4Ni1hMTc2LTQwOTItYThjYS04ZTY1ZmQ3ZTM1OWQiLCJuZXR3b3JrIjp7InNlcnZpY2VDaWRyIjpbIjEwLjk2LjAuMC8xMiJdfSwiY2VydGlmaWNhdGVzIjp7ImNhIjoiNDMzNTMyMTA3ZTRkZWRmNjBiYTEyZjc2ZGJmNGYwM2Y2ZjM1Y2NiYTY3NDI3ZDdhZjA5NzNjZDBiNDQ2YzMxNyIsImNhLWhhc2giOiJhYmE0MThjNmFmZGU5YjFlM2Q3MDIwY2FhM2VkMWE3Mzg5ZGY1MzQ3NTk5Mjc0NTliZDQyMjhkY2I1MTRlOGE5IiwiY2NhIjoiYmNiNjc0YWU3ODZjNWFhNTgwNGM5MDAwNWM4M2U2YzEyODYzZGYyZmMxYTA2YThlNjNiYTA2ZjQ3Yjk3MTBmYSIsImV0Y2QiOiJmNjBkMjY2YmJkZDVmMzhiMDAzOWU2Y2Q0MWVjMTA4OTdkZGE2YTljM2IxMDk2NTNmNzM2YWZkMjBjZDIyODQyIiwiZXRjZC1wZWVyIjoiMTM5YzRiNWExZDhkNmMxNjI3ZWE0ODk2NGU4MWY4NjJkNTllYzk5MDM2MjczMmZhMTgzM2RmZGJhZjlmODM1MiIsInByb3h5IjoiY2Y1ZTVmNTBmNmU4YmQ2M2RjYWY4ZDdkYTVjMTlmMTlkMGUyMTJmNjViMDc4ZWRhMzgwNTQ1ZDU2ZWYyMDhmNCIsInJvb3QiOiIwOTIwMDZiZTIzYzkxYWU3YTNkYzYzNjQ0NDZjODJiNjAwYWYyNzg1M2YyZWUyOGM2Y2Q3YmFlYTEyZGY4ZGZiIiwic2EiOiIwNWEyYzM4MjNkODFhMDRmMzI2NzM1YjY2ZjNmODM4ZThkMWRhMWY2ZTYzZWQyZTU2YzEyZDFmZTYwNjhkYmM3In19
    revision: MTc5OTA1ODM1Ng==
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-04T10:25:40Z"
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
            k:{"uid":"ce5516ce-4f10-43ea-b2be-6de8e6476dc8"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-04T10:25:56Z"
    name: servers-k3s-records
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesHostedControlPlane
      name: servers
      uid: ce5516ce-4f10-43ea-b2be-6de8e6476dc8
    resourceVersion: "768"
    uid: 0be132c0-4442-4336-937b-2d9436945bdc
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    value: YXBpVmVyc2lvbjogdjEKY2x1c3RlcnM6Ci0gY2x1c3RlcjoKICAgIGNlcnRpZmljYXRlLWF1dGhvcml0eS1kYXRhOiBMUzB0TFMxQ1JVZEpUaUJEUlZKVVNVWkpRMEZVUlMwdExTMHRDazFKU1VKd1ZFTkRRVlYxWjBGM1NVSkJaMGxSU1VRMlVDOVRWRWR4Ukhwc1V6azBTblpxZFUxR1JFRkxRbWRuY1docmFrOVFVVkZFUVdwQmFFMVNPSGNLU0ZGWlJGWlJVVVJFUWxweVRUTk5kR050T1haa1F6RnFXVlZCZUU1NmF6Vk5SRlUwVFhwUmQwMUNORmhFVkVrelRVUkZkMDVFUlhkTmFrRXdUVVp2V0FwRVZFMHpUVVJGZDAxVVJYZE5hbFV3VFVadmQwbDZSV2hOUWpoSFFURlZSVUYzZDFsaGVrNTZURmhPYkdOdVdteGphVEZxV1ZWQmVFNTZhelZOUkZVMENrMTZVWGROUm10M1JYZFpTRXR2V2tsNmFqQkRRVkZaU1V0dldrbDZhakJFUVZGalJGRm5RVVZKYVU1eFZubGhUMGx6YVhRNWJtRlRPSHBrY1VWT2IySUtjME5MU1ZsME1HcGxRWEE1TWtsYWRITndlR2haUVdJNWVXOUJjMGsxVlUxeVJWTmtWMXBMZFdJdk1WTTVSMUJ0U1M4ek5FNDVhVlZvYmpCT1FVdE9hZ3BOUjBWM1JHZFpSRlpTTUZCQlVVZ3ZRa0ZSUkVGblIwZE5RVGhIUVRGVlpFVjNSVUl2ZDFGR1RVRk5Ra0ZtT0hkSVVWbEVWbEl3VDBKQ1dVVkdTV2hPQ2tkdWVtWlZWamhxVFRKMWRqUlZRM0kwYmxFMlkzaENaVTFDT0VkQk1WVmtTWGRSV1UxQ1lVRkdUa3RXS3k5MU5rbE1Va0lyYjB0V2QzVXpWVmhUUjJ3S1ZVODFiazFCYjBkRFEzRkhVMDAwT1VKQlRVTkJNR2RCVFVWVlEwbENSbEZ0SzJKRVl6TXdRbEJCTlhZcldFTTFiM2xMYXpFelJIcDRNVFZ6U1ZGTFp3cEphbE5rVFdGSmNFRnBSVUY0YURkdldtWjBZbGRSWms5d1YwbHRNRmgyY0ZBM09URlJSVVJHVkVOeGRYRnhiblo2TmxZd05UUnJQUW90TFMwdExVVk9SQ0JEUlZKVVNVWkpRMEZVUlMwdExTMHRDaTB0TFMwdFFrVkhTVTRnUTBWU1ZFbEdTVU5CVkVVdExTMHRMUXBOU1VsQ2FGUkRRMEZUY1dkQmQwbENRV2RKVVZaR1dtTTNORXRLWkhsU1QxUnpRa2hCU1VkVWVFUkJTMEpuWjNGb2EycFBVRkZSUkVGcVFXaE5VamgzQ2toUldVUldVVkZFUkVKYWNrMHpUWFJqYlRsMlpFTXhhbGxWUVhoT2VtczFUVVJWTkUxNlVYZE5RMEZZUkZSSk0wMUVSWGRPUkVWM1RXcEJNRTFHYjFrS1JIcEpkMDVVV1hoTmFra3pUVlJCZVU1VVVYZFhha0ZvVFZJNGQwaFJXVVJXVVZGRVJFSmFjazB6VFhSamJUbDJaRU14YWxsVlFYaE9lbXMxVFVSVk5BcE5lbEYzVFVacmQwVjNXVWhMYjFwSmVtb3dRMEZSV1VsTGIxcEplbW93UkVGUlkwUlJaMEZGVTJGSFZUWjBUVkpOUzJoa1NtNHpUbVZ5YjJVeU0yNWlDblYyUTNKT1RDOVJaaTlpV1hsek1sZFZiRWQ1TUZoMVUyMTNWWE5aUjA1YWVEVk1SMDlMWW14d1RITTRWbk5MVmtweGFHTnVaRmhvYUdkWVRFZExUa01LVFVWQmQwUm5XVVJXVWpCUVFWRklMMEpCVVVSQlowZEhUVUU0UjBFeFZXUkZkMFZDTDNkUlJrMUJUVUpCWmpoM1NGRlpSRlpTTUU5Q1FsbEZSazVMVmdvckwzVTJTVXhTUWl0dlMxWjNkVE5WV0ZOSGJGVlBOVzVOUVc5SFEwTnhSMU5OTkRsQ1FVMURRVEJyUVUxRldVTkpVVVJFSzNaS1JGRnhPV3c1TTNabUNreDVkSFJVVDJSNk9VNDVVelZ3U0V4YVpYZDZiMGxXWVZkQlRERnZaMGxvUVU0cmRucFBVVGRPTjBGRE9GVjNlbFY2U2pSUVRFWTNWRUpGTUZGbmMwWUtZa2gzVTNZeGNXWmlWRVJqQ2kwdExTMHRSVTVFSUVORlVsUkpSa2xEUVZSRkxTMHRMUzBLCiAgICBzZXJ2ZXI6IGh0dHBzOi8vMTAuMjEzLjE5My4xOjY0NDMKICBuYW1lOiBzZXJ2ZXJzCmNvbnRleHRzOgotIGNvbnRleHQ6CiAgICBjbHVzdGVyOiBzZXJ2ZXJzCiAgICB1c2VyOiBzZXJ2ZXJzLWFkbWluCiAgbmFtZTogc2VydmVycy1hZG1pbkBzZXJ2ZXJzCmN1cnJlbnQtY29udGV4dDogc2VydmVycy1hZG1pbkBzZXJ2ZXJzCmtpbmQ6IENvbmZpZwp1c2VyczoKLSBuYW1lOiBzZXJ2ZXJzLWFkbWluCiAgdXNlcjoKICAgIGNsaWVudC1jZXJ0aWZpY2F0ZS1kYXRhOiBMUzB0TFMxQ1JVZEpUaUJEUlZKVVNVWkpRMEZVUlMwdExTMHRDazFKU1VKdVJFTkRRVlZQWjBGM1NVSkJaMGxSWVVwWE4xRlZRMUkxVWtWSWFHSjZMMGRUWmxCS1ZFRkxRbWRuY1docmFrOVFVVkZFUVdwQmFrMVRSWGNLU0hkWlJGWlJVVVJFUW1oeVRUTk5kRmt5ZUhCYVZ6VXdURmRPYUZGRVJUTlBWR3QzVGxSbmVrNUVRWGRJYUdOT1RXcGpkMDFVUVRCTlJHdDVUbFJSZUFwWGFHTk9UV3BuZDAxVVFUQk5WRUY1VGxSUmVGZHFRVEJOVW1OM1JsRlpSRlpSVVV0RmR6VjZaVmhPTUZwWE1EWmlWMFo2WkVkV2VXTjZSVnBOUW1OSENrRXhWVVZCZUUxUllUTldhVnBZU25WYVdGSnNZM2t4YUZwSE1YQmlha0phVFVKTlIwSjVjVWRUVFRRNVFXZEZSME5EY1VkVFRUUTVRWGRGU0VFd1NVRUtRazl4WWxrck0weHpiRWhDUjNweU5IWXhhbGN5Y2tOTFEyODFiazV3VUhCTlJ6QnNVeTl4Vm1OTFNXaElOVGt6VVV4Q1oycEtUbXhIYTFCMVpYUlBhd3BpWTJFeU1rNDRObkJzVjBka2JXUmhlREZSYm1OUGVXcFRSRUpIVFVFMFIwRXhWV1JFZDBWQ0wzZFJSVUYzU1VoblJFRlVRbWRPVmtoVFZVVkVSRUZMQ2tKblozSkNaMFZHUWxGalJFRnFRV1pDWjA1V1NGTk5SVWRFUVZkblFsRlViVmhOU1RSSllVVkhhMWt3YTJkcU9UVXlVUzl6SzJkSVUzcEJTMEpuWjNFS2FHdHFUMUJSVVVSQlowNUlRVVJDUlVGcFFUSmpZM05zVVdjdlpuSllUVWhQWm5SQ1JHNWpUM0k0YlhoNFEyeGhlaXRuTTFZd2JWQXhSR2RXVVhkSlp3cFJWVWhOVEVaMlFpdDJNMlV4WkdsUGF5ODNRbUZWUjFGT1ZIaHRkbTVsV0VsQmRrRTJkak0zYVhoTlBRb3RMUzB0TFVWT1JDQkRSVkpVU1VaSlEwRlVSUzB0TFMwdENpMHRMUzB0UWtWSFNVNGdRMFZTVkVsR1NVTkJWRVV0TFMwdExRcE5TVWxDY0dwRFEwRlZlV2RCZDBsQ1FXZEpVVU5sWjBRemIzRkxXa01yVVhOWVpEVkJNVmxKTm1wQlMwSm5aM0ZvYTJwUFVGRlJSRUZxUVdsTlUwRjNDa2huV1VSV1VWRkVSRUprY2swelRYUmpiVGwyWkVNeGFsa3lSa0ZOVkdNMVQxUkJNVTlFVFRCTlJFRmxSbmN3ZVU1NlFYaE5SRkY0VFVSSmQwNUVRbUVLUm5jd2VrNTZRWGhOUkVWNFRVUkpNVTVFUW1GTlEwMTRTVlJCWmtKblRsWkNRVTFOUjBkemVtTjVNV3BpUjJ4c1ltNVJkRmt5UmtGTlZHTTFUMVJCTVFwUFJFMHdUVVJDV2sxQ1RVZENlWEZIVTAwME9VRm5SVWREUTNGSFUwMDBPVUYzUlVoQk1FbEJRa2hMY2toM2RDOHpWVGwyVmxKMVMwcFFaREZLTXpoTENteFhVSEZ6TTIxNk1YTnhWM0J5YmxONVEwbExhRU5pYjNjdmVrOVdMell6Wlc0NU4wWlVOM0pwV0dOR2FWQTFObFEzY0hSNVkxQTRUVUZOTWpoUVIyb0tXWHBDYUUxQk5FZEJNVlZrUkhkRlFpOTNVVVZCZDBsQ2FHcEJVRUpuVGxaSVVrMUNRV1k0UlVKVVFVUkJVVWd2VFVJd1IwRXhWV1JFWjFGWFFrSlJWQXB0V0UxSk5FbGhSVWRyV1RCcloybzVOVEpSTDNNclowaFRla0ZtUW1kT1ZraFRUVVZIUkVGWFowSlJkMUpCYkdWR1ZsSjNRMGxwTjNGU1ZrTklhWEZzQ2pRdkwybzFSRUZMUW1kbmNXaHJhazlRVVZGRVFXZE9TVUZFUWtaQmFVSTBPREJrYkROc05uSXdVbkp5VGtsSFVscEViWGx4Y25scmMzcFNUMGhqYW00S1NqVkVSelZWYlM4dlFVbG9RVkF3U1ZBM1pGZzJSakJQZFVOUFR6aFJWRmRsZVhseWNVRlNZVTlUTlZoWmFtSlliVE53WW5SUlUya0tMUzB0TFMxRlRrUWdRMFZTVkVsR1NVTkJWRVV0TFMwdExRbz0KICAgIGNsaWVudC1rZXktZGF0YTogTFMwdExTMUNSVWRKVGlCRlF5QlFVa2xXUVZSRklFdEZXUzB0TFMwdENrMUlZME5CVVVWRlNVcFNUVkpIY0RVeldUSjBVbTFhVHpJelNGRlJjSGRJVW5OU00zSkpTWEZyUWxoalExSnhTR1ppU0hGdlFXOUhRME54UjFOTk5Ea0tRWGRGU0c5VlVVUlJaMEZGTm5CMGFqZGpkWGxWWTBWaVQzWnBMMWRPWW1GelNXOUxhbTFqTW1zcmEzZGlVMVpNSzNCV2QyOXBSV1p1TTJSQmMwZERUUXByTWxWaFVTczFOakEyVW5SNGNtSlpNM3B4YlZaWldqSmFNWEpJVmtOa2R6ZEJQVDBLTFMwdExTMUZUa1FnUlVNZ1VGSkpWa0ZVUlNCTFJWa3RMUzB0TFFvPQo=
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-04T10:25:41Z"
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
            k:{"uid":"ce5516ce-4f10-43ea-b2be-6de8e6476dc8"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-04T10:25:41Z"
    name: servers-kubeconfig
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesHostedControlPlane
      name: servers
      uid: ce5516ce-4f10-43ea-b2be-6de8e6476dc8
    resourceVersion: "641"
    uid: 40f6785f-8e17-4d0a-b161-567bdd6f3c0f
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJzRENDQVZhZ0F3SUJBZ0lRUGxWSXFDNFo2Z1MvU2RpemROZ3RhakFLQmdncWhrak9QUVFEQWpBa01TSXcKSUFZRFZRUUREQmxyTTNNdGNtOXZkQzF3Y205NGVVQXhOems1TURVNE16UXdNQjRYRFRJM01ERXdOREV3TWpBMApNRm9YRFRNM01ERXdNVEV3TWpVME1Gb3dLekVwTUNjR0ExVUVBd3dnYXpOekxYSmxjWFZsYzNRdGFHVmhaR1Z5CkxXTmhRREUzT1Rrd05UZ3pOREF3V1RBVEJnY3Foa2pPUFFJQkJnZ3Foa2pPUFFNQkJ3TkNBQVMraEVHMjNGOC8KRXJERGxzTzZQb2QvMGp3ZVExSnIreUpSZ3VrMzE4ZlgySjUxajZsWkRJU1pBWFJ4WG5qelk0RW4ySXJ4aGdoKwpEYlVqaDc4Y1dVaEhvMk13WVRBT0JnTlZIUThCQWY4RUJBTUNBWVl3RHdZRFZSMFRBUUgvQkFVd0F3RUIvekFkCkJnTlZIUTRFRmdRVU16N1lhMVBJNVJJdGNBVjBLc3dLNFNjQUVXb3dId1lEVlIwakJCZ3dGb0FVK1NPaWJpcUoKQVhYZ1BHRHhrcFV2dDNuYmQ1a3dDZ1lJS29aSXpqMEVBd0lEU0FBd1JRSWdMMWNycW1HdGZ3Sm1JMEJjMkd5TgozWlRFV0xEZ201Q2g0cmk4Y2VxazZEY0NJUUNSSjkxb0crK0dNM3BGZnpucWl4VjFPNURobGNLOXJhQTVkTDc3CmpXVGZwQT09Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0KLS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJpekNDQVRDZ0F3SUJBZ0lRSUFmRU9LaVB3c1cyRC9mV2duYnlDVEFLQmdncWhrak9QUVFEQWpBa01TSXcKSUFZRFZRUUREQmxyTTNNdGNtOXZkQzF3Y205NGVVQXhOems1TURVNE16UXdNQ0FYRFRJM01ERXdOREV3TWpBMApNRm9ZRHpJd05UWXhNakkzTVRBeU5UUXdXakFrTVNJd0lBWURWUVFEREJsck0zTXRjbTl2ZEMxd2NtOTRlVUF4Ck56azVNRFU0TXpRd01Ga3dFd1lIS29aSXpqMENBUVlJS29aSXpqMERBUWNEUWdBRVRsajZrQnRFSGdoOWozNXYKWkJZUEQxbGI0allXOVhPSVNPWXpodDBtajJDQW0zTW5xQ25wY3FydzNnd28zNHNYUmExb09ENmlFbSt0cG01QQpnNUVwbzZOQ01FQXdEZ1lEVlIwUEFRSC9CQVFEQWdHR01BOEdBMVVkRXdFQi93UUZNQU1CQWY4d0hRWURWUjBPCkJCWUVGUGtqb200cWlRRjE0RHhnOFpLVkw3ZDUyM2VaTUFvR0NDcUdTTTQ5QkFNQ0Ewa0FNRVlDSVFDWHUrVUIKZmNscW56Qi9jaFVGbXh1ejljNVZQWERabVltOW5NUWI1TEF0d0FJaEFQdTcvaWd4TTU3cFZWNVV3ZjJ2RCt6UApZeHhCZWpVaSt0Q0w0UndQa1FHKwotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCg==
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSU4zT2ZLOGVseWVGK3ZVUEhsNXNSSDZmcHRwMzArbzF3eGtvRVBhMEl2RHdvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFdm9SQnR0eGZQeEt3dzViRHVqNkhmOUk4SGtOU2Evc2lVWUxwTjlmSDE5aWVkWStwV1F5RQptUUYwY1Y1NDgyT0JKOWlLOFlZSWZnMjFJNGUvSEZsSVJ3PT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-04T10:25:40Z"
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
            k:{"uid":"ce5516ce-4f10-43ea-b2be-6de8e6476dc8"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-04T10:25:40Z"
    name: servers-proxy
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesHostedControlPlane
      name: servers
      uid: ce5516ce-4f10-43ea-b2be-6de8e6476dc8
    resourceVersion: "625"
    uid: 6b583936-e410-48f0-9057-6fbf13d57318
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    cca.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJoVENDQVN5Z0F3SUJBZ0lRVGN3cTBsYmR2RVVYWk1ELzh0VzRFakFLQmdncWhrak9QUVFEQWpBaU1TQXcKSGdZRFZRUUREQmRyTTNNdGNtOXZkQzFqWTJGQU1UYzVPVEExT0RNME1EQWdGdzB5TnpBeE1EUXhNREl3TkRCYQpHQTh5TURVMk1USXlOekV3TWpVME1Gb3dJakVnTUI0R0ExVUVBd3dYYXpOekxYSnZiM1F0WTJOaFFERTNPVGt3Ck5UZ3pOREF3V1RBVEJnY3Foa2pPUFFJQkJnZ3Foa2pPUFFNQkJ3TkNBQVR5bnRMWUJ1enZPdWRDeUJRdUQ3WFoKdnc0MzNLdCtwT0VzK0Z1by9ZUmdvTEZFOUU4c3lJOE1TclBjcytVN0w5ak14cXArYWx0YUVYaklHRDZvSG1saQpvMEl3UURBT0JnTlZIUThCQWY4RUJBTUNBWVl3RHdZRFZSMFRBUUgvQkFVd0F3RUIvekFkQmdOVkhRNEVGZ1FVCk1FUUpYaFZVY0FpSXU2a1ZRaDRxcGVQLzQrUXdDZ1lJS29aSXpqMEVBd0lEUndBd1JBSWdDV2d5MWdmVENMWW4KdnNOaXhYVEZldE02c2cvSGtmdm0vMHRvcGc5R1JYVUNJR2F4RXlna3paTkdvc0E3NC9qZXdONzBDZ3MzSHRCYgpjWmJaWE1zL016NjEKLS0tLS1FTkQgQ0VSVElGSUNBVEUtLS0tLQo=
    cca.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUNtRGVYUGQza2szUmUrZGJibk0ybzhNT1h2U0RrR3I5U1VPMmc1TGsvZEhvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFOHA3UzJBYnM3enJuUXNnVUxnKzEyYjhPTjl5cmZxVGhMUGhicVAyRVlLQ3hSUFJQTE1pUApERXF6M0xQbE95L1l6TWFxZm1wYldoRjR5QmcrcUI1cFlnPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
    etcd-peer.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJrVENDQVRlZ0F3SUJBZ0lQS2FvTFBBaml5eUtUNWJ0Wmx0b0ZNQW9HQ0NxR1NNNDlCQU1DTUNneEpqQWsKQmdOVkJBTU1IV3N6Y3kxeWIyOTBMV1YwWTJRdGNHVmxja0F4TnprNU1EVTRNelF3TUNBWERUSTNNREV3TkRFdwpNakEwTUZvWUR6SXdOVFl4TWpJM01UQXlOVFF3V2pBb01TWXdKQVlEVlFRRERCMXJNM010Y205dmRDMWxkR05rCkxYQmxaWEpBTVRjNU9UQTFPRE0wTURCWk1CTUdCeXFHU000OUFnRUdDQ3FHU000OUF3RUhBMElBQkx6YUpnaEEKL0N0SWM2NnlabGJYOW00VndPZXJVSE55bVQ0QVduNWhDbEJDWndPZ0NKTDkvYTZjQmg4aERIL3JJZzZreENCcQo1bmdnbzVVTXYxMUlvUldqUWpCQU1BNEdBMVVkRHdFQi93UUVBd0lCaGpBUEJnTlZIUk1CQWY4RUJUQURBUUgvCk1CMEdBMVVkRGdRV0JCUTB2TlNWL2JReHNRZzZ4UTVsaGQ3TVpFM1VyakFLQmdncWhrak9QUVFEQWdOSUFEQkYKQWlFQXNNWVZKcWI5RUQ4anlrb1lMZjlDa3JzbXByYzkzeDdIM2sxczQzRXErUVFDSUdkYitTTWpjTVMvZEY3eQovOXZnSkxNTk1henJNNnpLclR0TDBPNmJ6TEJECi0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K
    etcd-peer.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUcvUEZCa2lmd2QyT3BpWEVORE4wNTNXM3JFRHI4WUVsNU9kMGFFOVFlaWxvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFdk5vbUNFRDhLMGh6cnJKbVZ0ZjJiaFhBNTZ0UWMzS1pQZ0JhZm1FS1VFSm5BNkFJa3YzOQpycHdHSHlFTWYrc2lEcVRFSUdybWVDQ2psUXkvWFVpaEZRPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
    etcd.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJpRENDQVM2Z0F3SUJBZ0lRQ3R6OTkxVDd4U2Y3TEVLaSt1d2N6VEFLQmdncWhrak9QUVFEQWpBak1TRXcKSHdZRFZRUUREQmhyTTNNdGNtOXZkQzFsZEdOa1FERTNPVGt3TlRnek5EQXdJQmNOTWpjd01UQTBNVEF5TURRdwpXaGdQTWpBMU5qRXlNamN4TURJMU5EQmFNQ014SVRBZkJnTlZCQU1NR0dzemN5MXliMjkwTFdWMFkyUkFNVGM1Ck9UQTFPRE0wTURCWk1CTUdCeXFHU000OUFnRUdDQ3FHU000OUF3RUhBMElBQk44TzRFVUk3NCtrS244YUFxYmUKUTR6eDhQODNTTW9HRnR2NUhBZVUyVHN1YzNBY0JjaW05eHZmYmI2THE5YS91MHR3N2JvZGIrdWc0cEczWXZvMgpGUnFqUWpCQU1BNEdBMVVkRHdFQi93UUVBd0lCaGpBUEJnTlZIUk1CQWY4RUJUQURBUUgvTUIwR0ExVWREZ1FXCkJCUnI4QW9PZWhJRHNOZVI5TzI2VGpvVXhzS0VxVEFLQmdncWhrak9QUVFEQWdOSUFEQkZBaUVBcjcwRDI3VVMKTVpTYmZxSExVa3QrRkYyTDNqYzNqQVFzRWlSYStsWG81R1lDSUJVTHBlYkFyZEtDTzRuVGozcjkwQ09CcHMxQwpYK2JFdFlpbTM2WldRcU5PCi0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K
    etcd.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSU1xemd5RmdVbUpySVg1T3ZNcE8yYmI5RVQ1aTAwQk1hekVoMndzK0RKNjdvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFM3c3Z1JRanZqNlFxZnhvQ3B0NURqUEh3L3pkSXlnWVcyL2tjQjVUWk95NXpjQndGeUtiMwpHOTl0dm91cjFyKzdTM0R0dWgxdjY2RGlrYmRpK2pZVkdnPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
    proxy.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJpekNDQVRDZ0F3SUJBZ0lRSUFmRU9LaVB3c1cyRC9mV2duYnlDVEFLQmdncWhrak9QUVFEQWpBa01TSXcKSUFZRFZRUUREQmxyTTNNdGNtOXZkQzF3Y205NGVVQXhOems1TURVNE16UXdNQ0FYRFRJM01ERXdOREV3TWpBMApNRm9ZRHpJd05UWXhNakkzTVRBeU5UUXdXakFrTVNJd0lBWURWUVFEREJsck0zTXRjbTl2ZEMxd2NtOTRlVUF4Ck56azVNRFU0TXpRd01Ga3dFd1lIS29aSXpqMENBUVlJS29aSXpqMERBUWNEUWdBRVRsajZrQnRFSGdoOWozNXYKWkJZUEQxbGI0allXOVhPSVNPWXpodDBtajJDQW0zTW5xQ25wY3FydzNnd28zNHNYUmExb09ENmlFbSt0cG01QQpnNUVwbzZOQ01FQXdEZ1lEVlIwUEFRSC9CQVFEQWdHR01BOEdBMVVkRXdFQi93UUZNQU1CQWY4d0hRWURWUjBPCkJCWUVGUGtqb200cWlRRjE0RHhnOFpLVkw3ZDUyM2VaTUFvR0NDcUdTTTQ5QkFNQ0Ewa0FNRVlDSVFDWHUrVUIKZmNscW56Qi9jaFVGbXh1ejljNVZQWERabVltOW5NUWI1TEF0d0FJaEFQdTcvaWd4TTU3cFZWNVV3ZjJ2RCt6UApZeHhCZWpVaSt0Q0w0UndQa1FHKwotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCg==
    proxy.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUk5L3lXUWJ4a3NyTHBYaGFuWDJ2MUdBbFp0U2ZBMDcxTE9PUTVERThvajdvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFVGxqNmtCdEVIZ2g5ajM1dlpCWVBEMWxiNGpZVzlYT0lTT1l6aHQwbWoyQ0FtM01ucUNucApjcXJ3M2d3bzM0c1hSYTFvT0Q2aUVtK3RwbTVBZzVFcG93PT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
    tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJoVENDQVNxZ0F3SUJBZ0lRVkZaYzc0S0pkeVJPVHNCSEFJR1R4REFLQmdncWhrak9QUVFEQWpBaE1SOHcKSFFZRFZRUUREQlpyTTNNdGNtOXZkQzFqWVVBeE56azVNRFU0TXpRd01DQVhEVEkzTURFd05ERXdNakEwTUZvWQpEekl3TlRZeE1qSTNNVEF5TlRRd1dqQWhNUjh3SFFZRFZRUUREQlpyTTNNdGNtOXZkQzFqWVVBeE56azVNRFU0Ck16UXdNRmt3RXdZSEtvWkl6ajBDQVFZSUtvWkl6ajBEQVFjRFFnQUVTYUdVNnRNUk1LaGRKbjNOZXJvZTIzbmIKdXZDck5ML1FmL2JZeXMyV1VsR3kwWHVTbXdVc1lHTlp4NUxHT0tibHBMczhWc0tWSnFoY25kWGhoZ1hMR0tOQwpNRUF3RGdZRFZSMFBBUUgvQkFRREFnR0dNQThHQTFVZEV3RUIvd1FGTUFNQkFmOHdIUVlEVlIwT0JCWUVGTktWCisvdTZJTFJCK29LVnd1M1VYU0dsVU81bk1Bb0dDQ3FHU000OUJBTUNBMGtBTUVZQ0lRREQrdkpEUXE5bDkzdmYKTHl0dFRPZHo5TjlTNXBITFpld3pvSVZhV0FMMW9nSWhBTit2ek9RN043QUM4VXd6VXpKNFBMRjdUQkUwUWdzRgpiSHdTdjFxZmJURGMKLS0tLS1FTkQgQ0VSVElGSUNBVEUtLS0tLQo=
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUQ4TVVnbVd0YnVITGxJM3JMUXZqaGZBaGYvMjk1VUVXL01NcnhwUThmZVJvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFU2FHVTZ0TVJNS2hkSm4zTmVyb2UyM25idXZDck5ML1FmL2JZeXMyV1VsR3kwWHVTbXdVcwpZR05aeDVMR09LYmxwTHM4VnNLVkpxaGNuZFhoaGdYTEdBPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-04T10:25:40Z"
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
            k:{"uid":"ce5516ce-4f10-43ea-b2be-6de8e6476dc8"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-04T10:25:40Z"
    name: servers-root
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesHostedControlPlane
      name: servers
      uid: ce5516ce-4f10-43ea-b2be-6de8e6476dc8
    resourceVersion: "620"
    uid: 51b85c57-2ab9-4a4d-b2b9-4860415c04e9
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    tls.crt: LS0tLS1CRUdJTiBQVUJMSUMgS0VZLS0tLS0KTUZrd0V3WUhLb1pJemowQ0FRWUlLb1pJemowREFRY0RRZ0FFWjdjTVpQUTFwZmVXWVdtK0JYRkQxeitYQ01teApmOEhXUlJCdy90czlqR3MyK0toeUN5WmxtSTJ5RzFQUUdIMG50K04xSFVJbklEWTcyQm9sbTJaQU93PT0KLS0tLS1FTkQgUFVCTElDIEtFWS0tLS0tCg==
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUVSMUxsWlJ3MXlOZEM1Ynp0SWZPenlXKzN4Nkpnc202QUtvOTBGamx3aDlvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFWjdjTVpQUTFwZmVXWVdtK0JYRkQxeitYQ01teGY4SFdSUkJ3L3RzOWpHczIrS2h5Q3labAptSTJ5RzFQUUdIMG50K04xSFVJbklEWTcyQm9sbTJaQU93PT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-04T10:25:40Z"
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
            k:{"uid":"ce5516ce-4f10-43ea-b2be-6de8e6476dc8"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-04T10:25:40Z"
    name: servers-sa
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesHostedControlPlane
      name: servers
      uid: ce5516ce-4f10-43ea-b2be-6de8e6476dc8
    resourceVersion: "626"
    uid: 5a1df4a0-3111-4e7c-a6a2-900596ecd9f7
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    5335333afca6: MWE4NTc3MjU1NDgwNDljZGJjZWNjM2RlZjAyMTcwYTA=
    5335333afca6.agent-token: MTA2MzZmZWE5MTFhMDRhY2QxMjM5ZGJkMzgwZTE1YzI=
    current: NTMzNTMzM2FmY2E2
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-04T10:25:56Z"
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
          f:5335333afca6: {}
          f:5335333afca6.agent-token: {}
          f:current: {}
        f:metadata:
          f:labels:
            .: {}
            f:cluster.x-k8s.io/cluster-name: {}
            f:clusterctl.cluster.x-k8s.io/move: {}
            f:controlplane.cluster.x-k8s.io/k3s-managed: {}
          f:ownerReferences:
            .: {}
            k:{"uid":"ce5516ce-4f10-43ea-b2be-6de8e6476dc8"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-04T10:25:56Z"
    name: servers-snapshot-tokens
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesHostedControlPlane
      name: servers
      uid: ce5516ce-4f10-43ea-b2be-6de8e6476dc8
    resourceVersion: "773"
    uid: aa5bc597-4dbe-4ae2-90f0-4b505b4119e5
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    agent-token: MTA2MzZmZWE5MTFhMDRhY2QxMjM5ZGJkMzgwZTE1YzI=
    value: MWE4NTc3MjU1NDgwNDljZGJjZWNjM2RlZjAyMTcwYTA=
  kind: Secret
  metadata:
    annotations:
      controlplane.cluster.x-k8s.io/k3s-token-ca-hash: aba418c6afde9b1e3d7020caa3ed1a7389df534759927459bd4228dcb514e8a9
      controlplane.cluster.x-k8s.io/k3s-token-verified: e36e6f31c336637038923d8d9aeda3b39c6a7b7f47857ce0bb0c4611869c947a
    creationTimestamp: "2027-01-04T10:25:40Z"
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
            k:{"uid":"ce5516ce-4f10-43ea-b2be-6de8e6476dc8"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2027-01-04T10:25:40Z"
    name: servers-token
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesHostedControlPlane
      name: servers
      uid: ce5516ce-4f10-43ea-b2be-6de8e6476dc8
    resourceVersion: "628"
    uid: 549b41ac-98de-4d6c-afe4-4cb1ce71b9bd
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations:
      pv.kubernetes.io/bind-completed: "yes"
      pv.kubernetes.io/bound-by-controller: "yes"
      volume.beta.kubernetes.io/storage-provisioner: sandbox.infrastructure.cluster.x-k8s.io/directory
      volume.kubernetes.io/storage-provisioner: sandbox.infrastructure.cluster.x-k8s.io/directory
    creationTimestamp: "2027-01-04T10:25:41Z"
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
      time: "2027-01-04T10:25:41Z"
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
      time: "2027-01-04T10:25:41Z"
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
      time: "2027-01-04T10:25:41Z"
    name: servers-data
    namespace: e2e-servers
    resourceVersion: "653"
    uid: 4bec70bd-6025-4f03-9821-7831d359b612
  spec:
    accessModes:
    - ReadWriteOnce
    resources:
      requests:
        storage: 5Gi
    storageClassName: standard
    volumeMode: Filesystem
    volumeName: pvc-4bec70bd-6025-4f03-9821-7831d359b612
  status:
    accessModes:
    - ReadWriteOnce
    capacity:
      storage: 5Gi
    phase: Bound
- apiVersion: v1
  kind: Service
  metadata:
    creationTimestamp: "2027-01-04T10:25:40Z"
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
            k:{"uid":"ce5516ce-4f10-43ea-b2be-6de8e6476dc8"}: {}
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
      time: "2027-01-04T10:25:40Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:loadBalancer:
            f:ingress: {}
      manager: e2e.test
      operation: Update
      subresource: status
      time: "2027-01-04T10:25:40Z"
    name: servers
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesHostedControlPlane
      name: servers
      uid: ce5516ce-4f10-43ea-b2be-6de8e6476dc8
    resourceVersion: "638"
    uid: af2a9f31-d6e2-48cd-b229-7707d341aef2
  spec:
    allocateLoadBalancerNodePorts: true
    clusterIP: 10.96.221.160
    clusterIPs:
    - 10.96.221.160
    externalTrafficPolicy: Cluster
    internalTrafficPolicy: Cluster
    ipFamilies:
    - IPv4
    ipFamilyPolicy: SingleStack
    ports:
    - name: https
      nodePort: 31710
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
    creationTimestamp: "2027-01-04T10:25:40Z"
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
      time: "2027-01-04T10:25:40Z"
    name: servers
    namespace: e2e-servers
    resourceVersion: "633"
    uid: 319dc85f-61b2-4eb4-9512-49ffe7fdf1b3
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
    creationTimestamp: "2027-01-04T10:25:41Z"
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
            k:{"uid":"ce5516ce-4f10-43ea-b2be-6de8e6476dc8"}: {}
        f:spec:
          f:maxUnavailable: {}
          f:selector: {}
          f:unhealthyPodEvictionPolicy: {}
      manager: capk3s-hosted
      operation: Apply
      time: "2027-01-04T10:25:41Z"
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
      time: "2027-01-04T10:25:56Z"
    name: servers
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesHostedControlPlane
      name: servers
      uid: ce5516ce-4f10-43ea-b2be-6de8e6476dc8
    resourceVersion: "765"
    uid: 2682850f-fa01-43de-8ada-e45265bfe758
  spec:
    maxUnavailable: 1
    selector:
      matchLabels:
        cluster.x-k8s.io/cluster-name: servers
        controlplane.cluster.x-k8s.io/k3s-hosted: servers
    unhealthyPodEvictionPolicy: AlwaysAllow
  status:
    conditions:
    - lastTransitionTime: "2027-01-04T10:25:56Z"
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
    creationTimestamp: "2027-01-04T10:25:41Z"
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
            k:{"uid":"ce5516ce-4f10-43ea-b2be-6de8e6476dc8"}: {}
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
      time: "2027-01-04T10:25:48Z"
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
      time: "2027-01-04T10:25:48Z"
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
      time: "2027-01-04T10:25:56Z"
    name: servers
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesHostedControlPlane
      name: servers
      uid: ce5516ce-4f10-43ea-b2be-6de8e6476dc8
    resourceVersion: "766"
    uid: 65481929-8e2e-44fc-aa24-1d19da393d6a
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
          controlplane.cluster.x-k8s.io/k3s-revision: 058d7e7d55bb863d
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
            value: 856cdf86-a176-4092-a8ca-8e65fd7e359d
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
    currentRevision: servers-b479bb569
    observedGeneration: 2
    readyReplicas: 1
    replicas: 1
    updateRevision: servers-84d4f79fb8
    updatedReplicas: 1
kind: List
metadata:
  resourceVersion: ""
