apiVersion: v1
items:
- apiVersion: cluster.x-k8s.io/v1beta2
  kind: Cluster
  metadata:
    creationTimestamp: "2026-12-27T14:49:42Z"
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
      manager: rel-e2e.test
      operation: Update
      time: "2026-12-27T14:49:42Z"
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
      time: "2026-12-27T14:50:03Z"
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
      time: "2026-12-27T14:50:05Z"
    name: servers
    namespace: e2e-servers
    resourceVersion: "775"
    uid: 1b73aa95-63c8-442b-b4ab-d91ddc0c41c1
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
    - lastTransitionTime: "2026-12-27T14:50:05Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: Available
    - lastTransitionTime: "2026-12-27T14:50:05Z"
      message: ""
      observedGeneration: 2
      reason: ProbeSucceeded
      status: "True"
      type: RemoteConnectionProbe
    - lastTransitionTime: "2026-12-27T14:50:03Z"
      message: ""
      observedGeneration: 2
      reason: Ready
      status: "True"
      type: InfrastructureReady
    - lastTransitionTime: "2026-12-27T14:50:03Z"
      message: ""
      observedGeneration: 1
      reason: Initialized
      status: "True"
      type: ControlPlaneInitialized
    - lastTransitionTime: "2026-12-27T14:50:02Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: ControlPlaneAvailable
    - lastTransitionTime: "2026-12-27T14:49:48Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: WorkersAvailable
    - lastTransitionTime: "2026-12-27T14:49:44Z"
      message: ""
      observedGeneration: 2
      reason: NotRollingOut
      status: "False"
      type: RollingOut
    - lastTransitionTime: "2026-12-27T14:49:44Z"
      message: ""
      observedGeneration: 2
      reason: NotRemediating
      status: "False"
      type: Remediating
    - lastTransitionTime: "2026-12-27T14:49:44Z"
      message: ""
      observedGeneration: 2
      reason: NotScalingDown
      status: "False"
      type: ScalingDown
    - lastTransitionTime: "2026-12-27T14:49:46Z"
      message: ""
      observedGeneration: 2
      reason: NotScalingUp
      status: "False"
      type: ScalingUp
    - lastTransitionTime: "2026-12-27T14:49:44Z"
      message: ""
      observedGeneration: 2
      reason: NoReplicas
      status: "True"
      type: ControlPlaneMachinesReady
    - lastTransitionTime: "2026-12-27T14:49:44Z"
      message: ""
      observedGeneration: 2
      reason: NoReplicas
      status: "True"
      type: WorkerMachinesReady
    - lastTransitionTime: "2026-12-27T14:49:44Z"
      message: ""
      observedGeneration: 2
      reason: NoReplicas
      status: "True"
      type: ControlPlaneMachinesUpToDate
    - lastTransitionTime: "2026-12-27T14:49:44Z"
      message: ""
      observedGeneration: 2
      reason: NoReplicas
      status: "True"
      type: WorkerMachinesUpToDate
    - lastTransitionTime: "2026-12-27T14:49:43Z"
      message: ""
      observedGeneration: 2
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2026-12-27T14:49:44Z"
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
        - lastTransitionTime: "2026-12-27T14:50:03Z"
          status: "True"
          type: Ready
        - lastTransitionTime: "2026-12-27T14:50:03Z"
          status: "True"
          type: ControlPlaneInitialized
        - lastTransitionTime: "2026-12-27T14:50:03Z"
          status: "True"
          type: ControlPlaneReady
        - lastTransitionTime: "2026-12-27T14:50:03Z"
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
    creationTimestamp: "2026-12-27T14:49:42Z"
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
      manager: rel-e2e.test
      operation: Update
      time: "2026-12-27T14:49:42Z"
    - apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            .: {}
            f:cluster.x-k8s.io/cluster-name: {}
          f:ownerReferences:
            .: {}
            k:{"uid":"1b73aa95-63c8-442b-b4ab-d91ddc0c41c1"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2026-12-27T14:49:44Z"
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
      time: "2026-12-27T14:50:02Z"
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
      time: "2026-12-27T14:50:02Z"
    name: servers
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      name: servers
      uid: 1b73aa95-63c8-442b-b4ab-d91ddc0c41c1
    resourceVersion: "758"
    uid: 1e4a5632-09f7-4944-9562-eff9bfc28085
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
        the addresses. See docs/hosted.md, then set the annotation controlplane.cluster.x-k8s.io/k3s-allow-move=true
      controlplane.cluster.x-k8s.io/k3s-initialized: '{"time":"2026-12-27T14:49:44Z","served":true,"clusterUID":"b66c0a34-842c-4f67-b89e-1b2841a6eff0","network":{"serviceCidr":["10.96.0.0/12"]},"certificates":{"ca":"b07110253daea5554bdc8b32c9cfee0727c9982662e167888f3db4b07593335e","ca-hash":"26f7793f09d78e86823489bf80bb1b69f1cc12a0aad09e4cb4780589ff6b2674","cca":"4df5950a7f753f54df2dbbac5d7d662b2ff508fe5e5b3ec39a219e8a5a125f07","etcd":"473ca7a416c95dc2ed08f0c1d602516e9a0fb6d795f571c0a3d790ef33e41b91","etcd-peer":"d3b25ee92424dde184c709d1f9efb43f944ba77a6de6caafc45f9099ec57efba","proxy":"3bd3e1ab88786f77a844e4dd729eae44d49660a01cbeca7fcc82c09ac1357e52","root":"2ab53213d3c8901a76794ab5ff3bf8b9ab13407ba0c8ce1d8edde883f280f2d6","sa":"55d187b0659e9bce4b994c230499a8d5d6527b241093f4be23d7c54fc359aae1"}}'
      controlplane.cluster.x-k8s.io/k3s-records-revision: "1798383002"
    creationTimestamp: "2026-12-27T14:49:42Z"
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
      manager: rel-e2e.test
      operation: Update
      time: "2026-12-27T14:49:42Z"
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            .: {}
            f:cluster.x-k8s.io/cluster-name: {}
          f:ownerReferences:
            .: {}
            k:{"uid":"1b73aa95-63c8-442b-b4ab-d91ddc0c41c1"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2026-12-27T14:49:44Z"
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
      time: "2026-12-27T14:50:02Z"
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
      time: "2026-12-27T14:50:02Z"
    name: servers
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      name: servers
      uid: 1b73aa95-63c8-442b-b4ab-d91ddc0c41c1
    resourceVersion: "760"
    uid: 4b2049e4-bbbf-4be9-bd48-e9155f68277b
  spec:
    controlPlaneEndpoint:
      host: 10.213.193.1
      port: 6443
    replicas: 1
    version: v1.36.3+k3s1
  status:
    availableReplicas: 1
    conditions:
    - lastTransitionTime: "2026-12-27T14:50:02Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: Available
    - lastTransitionTime: "2026-12-27T14:49:44Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: CertificatesAvailable
    - lastTransitionTime: "2026-12-27T14:50:02Z"
      message: ""
      observedGeneration: 2
      reason: Initialized
      status: "True"
      type: Initialized
    - lastTransitionTime: "2026-12-27T14:49:54Z"
      message: ""
      observedGeneration: 2
      reason: NotRollingOut
      status: "False"
      type: RollingOut
    - lastTransitionTime: "2026-12-27T14:49:44Z"
      message: ""
      observedGeneration: 2
      reason: NotScalingDown
      status: "False"
      type: ScalingDown
    - lastTransitionTime: "2026-12-27T14:49:45Z"
      message: ""
      observedGeneration: 2
      reason: NotScalingUp
      status: "False"
      type: ScalingUp
    - lastTransitionTime: "2026-12-27T14:49:44Z"
      message: ""
      observedGeneration: 2
      reason: Isolated
      status: "True"
      type: CertificatesIsolated
    - lastTransitionTime: "2026-12-27T14:49:45Z"
      message: ""
      observedGeneration: 2
      reason: Ready
      status: "True"
      type: ResourcesReady
    - lastTransitionTime: "2026-12-27T14:49:44Z"
      message: ""
      observedGeneration: 2
      reason: Valid
      status: "True"
      type: SpecValid
    - lastTransitionTime: "2026-12-27T14:49:44Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: TokenAvailable
    - lastTransitionTime: "2026-12-27T14:49:44Z"
      message: ""
      observedGeneration: 2
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2026-12-27T14:49:44Z"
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
    tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJwVENDQVV1Z0F3SUJBZ0lRSUlwYjhQeWRBcUx2cWRSMjZ5NU1IREFLQmdncWhrak9QUVFEQWpBaE1SOHcKSFFZRFZRUUREQlpyTTNNdGNtOXZkQzFqWVVBeE56azRNemd5T1RnME1CNFhEVEkyTVRJeU56RTBORFEwTkZvWApEVE0yTVRJeU5ERTBORGswTkZvd0l6RWhNQjhHQTFVRUF3d1lhek56TFhObGNuWmxjaTFqWVVBeE56azRNemd5Ck9UZzBNRmt3RXdZSEtvWkl6ajBDQVFZSUtvWkl6ajBEQVFjRFFnQUVodUVSY2FDcXR0WFR3ZUF5YTZVQUlLbVQKTGNZMU5obGUzY0tRWDE0THpJL2NBOVJsN2JaeU83c2RtRTI5bnFUSTFaOGI5cVl5OE96U0R0VVEzVTRnUDZOagpNR0V3RGdZRFZSMFBBUUgvQkFRREFnR0dNQThHQTFVZEV3RUIvd1FGTUFNQkFmOHdIUVlEVlIwT0JCWUVGQzlrCldsYWk3dGk5a1diekZkMmZ1Wk5zSTZpRE1COEdBMVVkSXdRWU1CYUFGTlVOZDdRRU1JTFlhRERBUXVrY3diT0IKTDkvL01Bb0dDQ3FHU000OUJBTUNBMGdBTUVVQ0lRQ0pvajYvVDFONkZVR2VaeXdORFBPWUVySFNMaVRodnVXTApEcFZLVDNsQlZRSWdRK2taOThZTzRSNGM2dVdYWVlsZkcwbGhveE1SWUplWG1PcDkvVHBmK3JZPQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCi0tLS0tQkVHSU4gQ0VSVElGSUNBVEUtLS0tLQpNSUlCaFRDQ0FTcWdBd0lCQWdJUUl0Y3AyMUJ5WU8yUU9xdnBhR050b2pBS0JnZ3Foa2pPUFFRREFqQWhNUjh3CkhRWURWUVFEREJack0zTXRjbTl2ZEMxallVQXhOems0TXpneU9UZzBNQ0FYRFRJMk1USXlOekUwTkRRME5Gb1kKRHpJd05UWXhNakU1TVRRME9UUTBXakFoTVI4d0hRWURWUVFEREJack0zTXRjbTl2ZEMxallVQXhOems0TXpneQpPVGcwTUZrd0V3WUhLb1pJemowQ0FRWUlLb1pJemowREFRY0RRZ0FFdS95NU1tNktoZW8vSmt5eWlSQVZPOGQwCmlPek1jZXRDYkQxcHVXMlgyUEowZHc5bFI0TUIvTndGcWltYVE3NG0wWnFZNndab1JickRHSmwyZVIreTlxTkMKTUVBd0RnWURWUjBQQVFIL0JBUURBZ0dHTUE4R0ExVWRFd0VCL3dRRk1BTUJBZjh3SFFZRFZSME9CQllFRk5VTgpkN1FFTUlMWWFEREFRdWtjd2JPQkw5Ly9NQW9HQ0NxR1NNNDlCQU1DQTBrQU1FWUNJUURsNVhmMjFPZ212eFVOCmRkMFpaeE9lR040Wm4zbWpsU1JkdkNwT1NYZDNPd0loQU5vRnRJMVJSSk5SSHExdUhrZWQvK0xjdTdKczVUbVYKODU4ZWtDR1BvUEExCi0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUk4ZGZKRWZJSTNTbmZFdGV5enZUaGNBdGNGMmduV0Z1MnVBUGU1RXNqUGVvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFaHVFUmNhQ3F0dFhUd2VBeWE2VUFJS21UTGNZMU5obGUzY0tRWDE0THpJL2NBOVJsN2JaeQpPN3NkbUUyOW5xVEkxWjhiOXFZeThPelNEdFVRM1U0Z1B3PT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2026-12-27T14:49:44Z"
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
            k:{"uid":"4b2049e4-bbbf-4be9-bd48-e9155f68277b"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-27T14:49:44Z"
    name: servers-ca
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesHostedControlPlane
      name: servers
      uid: 4b2049e4-bbbf-4be9-bd48-e9155f68277b
    resourceVersion: "610"
    uid: 950ee1d5-8e42-4f9d-a824-7ea11355921f
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJwakNDQVV5Z0F3SUJBZ0lRU0FkVXJlMjZMY0FNUUlNZ0RPbHp4REFLQmdncWhrak9QUVFEQWpBaU1TQXcKSGdZRFZRUUREQmRyTTNNdGNtOXZkQzFqWTJGQU1UYzVPRE00TWprNE5EQWVGdzB5TmpFeU1qY3hORFEwTkRSYQpGdzB6TmpFeU1qUXhORFE1TkRSYU1DTXhJVEFmQmdOVkJBTU1HR3N6Y3kxamJHbGxiblF0WTJGQU1UYzVPRE00Ck1qazROREJaTUJNR0J5cUdTTTQ5QWdFR0NDcUdTTTQ5QXdFSEEwSUFCSWh6dlphT0prTW5RUjIrN3p5OGJ4UisKQkRPQ2dvYkJTWUUybERMcmVFdW1zUjBOcjBtMm11eWNQSmxpTjQ5T28wQ2UvT2xMU1BFUjcyNWplS0hKSHptagpZekJoTUE0R0ExVWREd0VCL3dRRUF3SUJoakFQQmdOVkhSTUJBZjhFQlRBREFRSC9NQjBHQTFVZERnUVdCQlErCk1OWk84U0wxMHhnSHErMUdxTTltUE1hUjJqQWZCZ05WSFNNRUdEQVdnQlMvWVRSbUFpRlRwaDJRclVKaU5MOFcKZ0l4UFF6QUtCZ2dxaGtqT1BRUURBZ05JQURCRkFpQVdOWGRCazdnYVU3dko5YnNtVXBYVVZPWCtTVHoramI5OAo5UjdCbmd3dWZnSWhBS003cHdvL0R1RFRJb0d1bi9SN25sTFNtcFg5TWZMb0lNVlNldUc5M0FtNwotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCi0tLS0tQkVHSU4gQ0VSVElGSUNBVEUtLS0tLQpNSUlCaGpDQ0FTeWdBd0lCQWdJUWZCaTVvM2Njb01HeHU4SWhXemgzUGpBS0JnZ3Foa2pPUFFRREFqQWlNU0F3CkhnWURWUVFEREJkck0zTXRjbTl2ZEMxalkyRkFNVGM1T0RNNE1qazROREFnRncweU5qRXlNamN4TkRRME5EUmEKR0E4eU1EVTJNVEl4T1RFME5EazBORm93SWpFZ01CNEdBMVVFQXd3WGF6TnpMWEp2YjNRdFkyTmhRREUzT1RnegpPREk1T0RRd1dUQVRCZ2NxaGtqT1BRSUJCZ2dxaGtqT1BRTUJCd05DQUFUM2tJRDFUM3hzcG9TUVkrMVAzbzZPClQxelZaeGg0VU4xK01VOUxhcVQvcUtLK3AyS2tXcHhDbDJOZnYwbnlWaWR2VGRZcU1jTjE1UzA2QkcwNW8wZk8KbzBJd1FEQU9CZ05WSFE4QkFmOEVCQU1DQVlZd0R3WURWUjBUQVFIL0JBVXdBd0VCL3pBZEJnTlZIUTRFRmdRVQp2MkUwWmdJaFU2WWRrSzFDWWpTL0ZvQ01UME13Q2dZSUtvWkl6ajBFQXdJRFNBQXdSUUlnY014K01kclFyMm96CkM2Wk1XcmxXQWoyaVdHOE02anVnNUVURkxCM1ZlNDRDSVFDdE5CNEhySHpoak5FUC82VFNvYWhhb1J0TXJlbk4KT3ZrQXROaWtMSllPSWc9PQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCg==
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUE3ZUxrbXh5MExJejFjOGZRd1BBY2JldERVSC9pVzZLZEhoMEo3UEhZSTBvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFaUhPOWxvNG1ReWRCSGI3dlBMeHZGSDRFTTRLQ2hzRkpnVGFVTXV0NFM2YXhIUTJ2U2JhYQo3Snc4bVdJM2owNmpRSjc4NlV0SThSSHZibU40b2NrZk9RPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2026-12-27T14:49:44Z"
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
            k:{"uid":"4b2049e4-bbbf-4be9-bd48-e9155f68277b"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-27T14:49:44Z"
    name: servers-cca
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesHostedControlPlane
      name: servers
      uid: 4b2049e4-bbbf-4be9-bd48-e9155f68277b
    resourceVersion: "611"
    uid: f40142ad-45e0-40a5-9ca0-8b856ccbac92
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJxRENDQVU2Z0F3SUJBZ0lRQWxhcHFJeEhPM1hyMTk1d3ZnSUFHakFLQmdncWhrak9QUVFEQWpBak1TRXcKSHdZRFZRUUREQmhyTTNNdGNtOXZkQzFsZEdOa1FERTNPVGd6T0RJNU9EUXdIaGNOTWpZeE1qSTNNVFEwTkRRMApXaGNOTXpZeE1qSTBNVFEwT1RRMFdqQWtNU0l3SUFZRFZRUUREQmxsZEdOa0xYTmxjblpsY2kxallVQXhOems0Ck16Z3lPVGcwTUZrd0V3WUhLb1pJemowQ0FRWUlLb1pJemowREFRY0RRZ0FFaVpTYjJIUGRBd3dZck9HaVk2UFYKYWhQUDFJSjF5ZkVjNnlJMUNKSmxWNFB2UElmMnhiVkUwdGNRQnJzczIzbHJYOVJzS0t1dUJ3RGhoVUVlUjhFVApTcU5qTUdFd0RnWURWUjBQQVFIL0JBUURBZ0dHTUE4R0ExVWRFd0VCL3dRRk1BTUJBZjh3SFFZRFZSME9CQllFCkZJMDRLQzB6eVhhUm4vckRtR3RFbVpMZnd0SDBNQjhHQTFVZEl3UVlNQmFBRk5kUFNZSVRER0Q0eXNvWGdzZjEKdnNocFlLNzFNQW9HQ0NxR1NNNDlCQU1DQTBnQU1FVUNJUUN3SWhRWWlTOUoxc0EvNXhuRkluM21Qei9mNUlGdQovaC9nT2pRYWp4blk4Z0lnWnBzSkZMQmJrNWlDRHNjWFppdEtzcm1oRHErMGlPaWtOR2haS1VSQ3Rzcz0KLS0tLS1FTkQgQ0VSVElGSUNBVEUtLS0tLQotLS0tLUJFR0lOIENFUlRJRklDQVRFLS0tLS0KTUlJQmh6Q0NBUzZnQXdJQkFnSVFNbWNDY05oSllHSnJ4YzV5YSt4SFVEQUtCZ2dxaGtqT1BRUURBakFqTVNFdwpId1lEVlFRRERCaHJNM010Y205dmRDMWxkR05rUURFM09UZ3pPREk1T0RRd0lCY05Nall4TWpJM01UUTBORFEwCldoZ1BNakExTmpFeU1Ua3hORFE1TkRSYU1DTXhJVEFmQmdOVkJBTU1HR3N6Y3kxeWIyOTBMV1YwWTJSQU1UYzUKT0RNNE1qazROREJaTUJNR0J5cUdTTTQ5QWdFR0NDcUdTTTQ5QXdFSEEwSUFCQzFKNXo1VC92U3hwK09ZMUdROApHRDgreE5YUVFZVXBZS2NwWnRRcEFWcmZJSUtadGVkZ3U5WTA5Qko3c1RQVVhLNUpvNEQ3TUVCbmliWFNKU05pCmd4Q2pRakJBTUE0R0ExVWREd0VCL3dRRUF3SUJoakFQQmdOVkhSTUJBZjhFQlRBREFRSC9NQjBHQTFVZERnUVcKQkJUWFQwbUNFd3hnK01yS0Y0TEg5YjdJYVdDdTlUQUtCZ2dxaGtqT1BRUURBZ05IQURCRUFpQmlmSEZLSVhlagpFNEJpcVB3eFdEZnRLd3lKN2FBNUZBWkRwV1p0MUwwSVdnSWdaeHV0ZUNrVkY0UUFseEdkczZHMDhNSloyVUhTClR2NXByeVhabWVCeTNyVT0KLS0tLS1FTkQgQ0VSVElGSUNBVEUtLS0tLQo=
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUQ0ZEVIWk1yaHlWaFkzMDR0bmI1TGsraEVkOWpZY0tMZktnOUE2elp3VXBvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFaVpTYjJIUGRBd3dZck9HaVk2UFZhaFBQMUlKMXlmRWM2eUkxQ0pKbFY0UHZQSWYyeGJWRQowdGNRQnJzczIzbHJYOVJzS0t1dUJ3RGhoVUVlUjhFVFNnPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2026-12-27T14:49:44Z"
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
            k:{"uid":"4b2049e4-bbbf-4be9-bd48-e9155f68277b"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-27T14:49:44Z"
    name: servers-etcd
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesHostedControlPlane
      name: servers
      uid: 4b2049e4-bbbf-4be9-bd48-e9155f68277b
    resourceVersion: "612"
    uid: 2f934e5f-00ac-4768-ad3a-6d88f97b3d3b
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJxekNDQVZHZ0F3SUJBZ0lRRklkRlNKYmJZbmVvSUZuZTRObUZzekFLQmdncWhrak9QUVFEQWpBb01TWXcKSkFZRFZRUUREQjFyTTNNdGNtOXZkQzFsZEdOa0xYQmxaWEpBTVRjNU9ETTRNams0TkRBZUZ3MHlOakV5TWpjeApORFEwTkRSYUZ3MHpOakV5TWpReE5EUTVORFJhTUNJeElEQWVCZ05WQkFNTUYyVjBZMlF0Y0dWbGNpMWpZVUF4Ck56azRNemd5T1RnME1Ga3dFd1lIS29aSXpqMENBUVlJS29aSXpqMERBUWNEUWdBRUoySDU2OFRDTlNZYm41eFQKU3I5S1U5RmJVdXBFenplQ3Ricm9WOW0wVHpONkphMzdManpjaVZyMmk1anZsaEp3RHRhYUNneE5OelhmMk1RMwpFRUxGOTZOak1HRXdEZ1lEVlIwUEFRSC9CQVFEQWdHR01BOEdBMVVkRXdFQi93UUZNQU1CQWY4d0hRWURWUjBPCkJCWUVGQml2alZ6NnhXV1MwSEk0d2Y4M1lGVVphTkdiTUI4R0ExVWRJd1FZTUJhQUZQbUhhdzNubEdkblExeEMKdnhjbm42endNMnhvTUFvR0NDcUdTTTQ5QkFNQ0EwZ0FNRVVDSVFEU25qTFNGQTBDcTliNDhFU1p3YjRZc1lRbgo0MWk4YkhIYjBaVlJpV1J4cGdJZ1A0ekxMZHQxbEJmelBPSndSV2M4K25OMHVJeGo2R25pT1hNUUJjMmx2cFk9Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0KLS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJrekNDQVRpZ0F3SUJBZ0lRS2t5N2FvcE1CVk9ySzhIVURRNnpxakFLQmdncWhrak9QUVFEQWpBb01TWXcKSkFZRFZRUUREQjFyTTNNdGNtOXZkQzFsZEdOa0xYQmxaWEpBTVRjNU9ETTRNams0TkRBZ0Z3MHlOakV5TWpjeApORFEwTkRSYUdBOHlNRFUyTVRJeE9URTBORGswTkZvd0tERW1NQ1FHQTFVRUF3d2Rhek56TFhKdmIzUXRaWFJqClpDMXdaV1Z5UURFM09UZ3pPREk1T0RRd1dUQVRCZ2NxaGtqT1BRSUJCZ2dxaGtqT1BRTUJCd05DQUFRN2xLbmQKM1djQlprNU9EL2dEeTd3MmNQaEpLREtYYUl2dlBZbEFOcjk4VzI3MFFWbmxOZllvR3lVbVF4c1JZRFdoMnE4Ygo0OVNxbW9KRDdCUGw4enMxbzBJd1FEQU9CZ05WSFE4QkFmOEVCQU1DQVlZd0R3WURWUjBUQVFIL0JBVXdBd0VCCi96QWRCZ05WSFE0RUZnUVUrWWRyRGVlVVoyZERYRUsvRnllZnJQQXpiR2d3Q2dZSUtvWkl6ajBFQXdJRFNRQXcKUmdJaEFKeEhVR2dHc04xMzh3aU5pUDMzQ2FjNEt4N3o4Y2FUcFNyQTg1UmRQdk9KQWlFQTRMZ3E3MmRXT3ZyYwpQV3ZsS1J4Y1RMb0xxYi83TW56T0tzb0dEYkhKNHJzPQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCg==
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUdDV0dGUEZ2eU1VTGU2ZXlNZnhFRHRtU2xtM2U5NHpXcW5sMFdXeU5UYzhvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFSjJINTY4VENOU1libjV4VFNyOUtVOUZiVXVwRXp6ZUN0YnJvVjltMFR6TjZKYTM3TGp6YwppVnIyaTVqdmxoSndEdGFhQ2d4Tk56WGYyTVEzRUVMRjl3PT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2026-12-27T14:49:44Z"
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
            k:{"uid":"4b2049e4-bbbf-4be9-bd48-e9155f68277b"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-27T14:49:44Z"
    name: servers-etcd-peer
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesHostedControlPlane
      name: servers
      uid: 4b2049e4-bbbf-4be9-bd48-e9155f68277b
    resourceVersion: "613"
    uid: b73d2a9f-44c8-4080-97bf-30393bc8335c
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    agent-token: MDhjNDYzNjczMDFkY2Q0NGE0MDY0NzgxMDAwMjU0NDU=
    config.yaml: YWR2ZXJ0aXNlLXBvcnQ6IDY0NDMKYWdlbnQtdG9rZW46ICIwOGM0NjM2NzMwMWRjZDQ0YTQwNjQ3ODEwMDAyNTQ0NSIKY2x1c3Rlci1jaWRyOgogIC0gIjEwLjQyLjAuMC8xNiIKZGF0YS1kaXI6ICIvdmFyL2xpYi9yYW5jaGVyL2szcyIKZGlzYWJsZS1hZ2VudDogdHJ1ZQpkaXNhYmxlLWNsb3VkLWNvbnRyb2xsZXI6IHRydWUKZWdyZXNzLXNlbGVjdG9yLW1vZGU6ICJjbHVzdGVyIgpzZXJ2aWNlLWNpZHI6CiAgLSAiMTAuOTYuMC4wLzEyIgp0bHMtc2FuOgogIC0gIjEwLjIxMy4xOTMuMSIKdG9rZW46ICJhMDUxNzEyYjBlNjI2ZGU4YTkxMzRhOGM1OTEyOGQ3ZSIKd3JpdGUta3ViZWNvbmZpZzogIi90bXAva3ViZWNvbmZpZyIK
    token: YTA1MTcxMmIwZTYyNmRlOGE5MTM0YThjNTkxMjhkN2U=
  kind: Secret
  metadata:
    creationTimestamp: "2026-12-27T14:49:45Z"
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
          f:ownerReferences:
            .: {}
            k:{"uid":"4b2049e4-bbbf-4be9-bd48-e9155f68277b"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-27T14:49:45Z"
    name: servers-hosted-config
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesHostedControlPlane
      name: servers
      uid: 4b2049e4-bbbf-4be9-bd48-e9155f68277b
    resourceVersion: "635"
    uid: 6ce59024-bd69-49d4-b70e-746dfad15863
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    server_tls_client-ca.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJwakNDQVV5Z0F3SUJBZ0lRU0FkVXJlMjZMY0FNUUlNZ0RPbHp4REFLQmdncWhrak9QUVFEQWpBaU1TQXcKSGdZRFZRUUREQmRyTTNNdGNtOXZkQzFqWTJGQU1UYzVPRE00TWprNE5EQWVGdzB5TmpFeU1qY3hORFEwTkRSYQpGdzB6TmpFeU1qUXhORFE1TkRSYU1DTXhJVEFmQmdOVkJBTU1HR3N6Y3kxamJHbGxiblF0WTJGQU1UYzVPRE00Ck1qazROREJaTUJNR0J5cUdTTTQ5QWdFR0NDcUdTTTQ5QXdFSEEwSUFCSWh6dlphT0prTW5RUjIrN3p5OGJ4UisKQkRPQ2dvYkJTWUUybERMcmVFdW1zUjBOcjBtMm11eWNQSmxpTjQ5T28wQ2UvT2xMU1BFUjcyNWplS0hKSHptagpZekJoTUE0R0ExVWREd0VCL3dRRUF3SUJoakFQQmdOVkhSTUJBZjhFQlRBREFRSC9NQjBHQTFVZERnUVdCQlErCk1OWk84U0wxMHhnSHErMUdxTTltUE1hUjJqQWZCZ05WSFNNRUdEQVdnQlMvWVRSbUFpRlRwaDJRclVKaU5MOFcKZ0l4UFF6QUtCZ2dxaGtqT1BRUURBZ05JQURCRkFpQVdOWGRCazdnYVU3dko5YnNtVXBYVVZPWCtTVHoramI5OAo5UjdCbmd3dWZnSWhBS003cHdvL0R1RFRJb0d1bi9SN25sTFNtcFg5TWZMb0lNVlNldUc5M0FtNwotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCi0tLS0tQkVHSU4gQ0VSVElGSUNBVEUtLS0tLQpNSUlCaGpDQ0FTeWdBd0lCQWdJUWZCaTVvM2Njb01HeHU4SWhXemgzUGpBS0JnZ3Foa2pPUFFRREFqQWlNU0F3CkhnWURWUVFEREJkck0zTXRjbTl2ZEMxalkyRkFNVGM1T0RNNE1qazROREFnRncweU5qRXlNamN4TkRRME5EUmEKR0E4eU1EVTJNVEl4T1RFME5EazBORm93SWpFZ01CNEdBMVVFQXd3WGF6TnpMWEp2YjNRdFkyTmhRREUzT1RnegpPREk1T0RRd1dUQVRCZ2NxaGtqT1BRSUJCZ2dxaGtqT1BRTUJCd05DQUFUM2tJRDFUM3hzcG9TUVkrMVAzbzZPClQxelZaeGg0VU4xK01VOUxhcVQvcUtLK3AyS2tXcHhDbDJOZnYwbnlWaWR2VGRZcU1jTjE1UzA2QkcwNW8wZk8KbzBJd1FEQU9CZ05WSFE4QkFmOEVCQU1DQVlZd0R3WURWUjBUQVFIL0JBVXdBd0VCL3pBZEJnTlZIUTRFRmdRVQp2MkUwWmdJaFU2WWRrSzFDWWpTL0ZvQ01UME13Q2dZSUtvWkl6ajBFQXdJRFNBQXdSUUlnY014K01kclFyMm96CkM2Wk1XcmxXQWoyaVdHOE02anVnNUVURkxCM1ZlNDRDSVFDdE5CNEhySHpoak5FUC82VFNvYWhhb1J0TXJlbk4KT3ZrQXROaWtMSllPSWc9PQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCg==
    server_tls_client-ca.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUE3ZUxrbXh5MExJejFjOGZRd1BBY2JldERVSC9pVzZLZEhoMEo3UEhZSTBvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFaUhPOWxvNG1ReWRCSGI3dlBMeHZGSDRFTTRLQ2hzRkpnVGFVTXV0NFM2YXhIUTJ2U2JhYQo3Snc4bVdJM2owNmpRSjc4NlV0SThSSHZibU40b2NrZk9RPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
    server_tls_etcd_peer-ca.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJxekNDQVZHZ0F3SUJBZ0lRRklkRlNKYmJZbmVvSUZuZTRObUZzekFLQmdncWhrak9QUVFEQWpBb01TWXcKSkFZRFZRUUREQjFyTTNNdGNtOXZkQzFsZEdOa0xYQmxaWEpBTVRjNU9ETTRNams0TkRBZUZ3MHlOakV5TWpjeApORFEwTkRSYUZ3MHpOakV5TWpReE5EUTVORFJhTUNJeElEQWVCZ05WQkFNTUYyVjBZMlF0Y0dWbGNpMWpZVUF4Ck56azRNemd5T1RnME1Ga3dFd1lIS29aSXpqMENBUVlJS29aSXpqMERBUWNEUWdBRUoySDU2OFRDTlNZYm41eFQKU3I5S1U5RmJVdXBFenplQ3Ricm9WOW0wVHpONkphMzdManpjaVZyMmk1anZsaEp3RHRhYUNneE5OelhmMk1RMwpFRUxGOTZOak1HRXdEZ1lEVlIwUEFRSC9CQVFEQWdHR01BOEdBMVVkRXdFQi93UUZNQU1CQWY4d0hRWURWUjBPCkJCWUVGQml2alZ6NnhXV1MwSEk0d2Y4M1lGVVphTkdiTUI4R0ExVWRJd1FZTUJhQUZQbUhhdzNubEdkblExeEMKdnhjbm42endNMnhvTUFvR0NDcUdTTTQ5QkFNQ0EwZ0FNRVVDSVFEU25qTFNGQTBDcTliNDhFU1p3YjRZc1lRbgo0MWk4YkhIYjBaVlJpV1J4cGdJZ1A0ekxMZHQxbEJmelBPSndSV2M4K25OMHVJeGo2R25pT1hNUUJjMmx2cFk9Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0KLS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJrekNDQVRpZ0F3SUJBZ0lRS2t5N2FvcE1CVk9ySzhIVURRNnpxakFLQmdncWhrak9QUVFEQWpBb01TWXcKSkFZRFZRUUREQjFyTTNNdGNtOXZkQzFsZEdOa0xYQmxaWEpBTVRjNU9ETTRNams0TkRBZ0Z3MHlOakV5TWpjeApORFEwTkRSYUdBOHlNRFUyTVRJeE9URTBORGswTkZvd0tERW1NQ1FHQTFVRUF3d2Rhek56TFhKdmIzUXRaWFJqClpDMXdaV1Z5UURFM09UZ3pPREk1T0RRd1dUQVRCZ2NxaGtqT1BRSUJCZ2dxaGtqT1BRTUJCd05DQUFRN2xLbmQKM1djQlprNU9EL2dEeTd3MmNQaEpLREtYYUl2dlBZbEFOcjk4VzI3MFFWbmxOZllvR3lVbVF4c1JZRFdoMnE4Ygo0OVNxbW9KRDdCUGw4enMxbzBJd1FEQU9CZ05WSFE4QkFmOEVCQU1DQVlZd0R3WURWUjBUQVFIL0JBVXdBd0VCCi96QWRCZ05WSFE0RUZnUVUrWWRyRGVlVVoyZERYRUsvRnllZnJQQXpiR2d3Q2dZSUtvWkl6ajBFQXdJRFNRQXcKUmdJaEFKeEhVR2dHc04xMzh3aU5pUDMzQ2FjNEt4N3o4Y2FUcFNyQTg1UmRQdk9KQWlFQTRMZ3E3MmRXT3ZyYwpQV3ZsS1J4Y1RMb0xxYi83TW56T0tzb0dEYkhKNHJzPQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCg==
    server_tls_etcd_peer-ca.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUdDV0dGUEZ2eU1VTGU2ZXlNZnhFRHRtU2xtM2U5NHpXcW5sMFdXeU5UYzhvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFSjJINTY4VENOU1libjV4VFNyOUtVOUZiVXVwRXp6ZUN0YnJvVjltMFR6TjZKYTM3TGp6YwppVnIyaTVqdmxoSndEdGFhQ2d4Tk56WGYyTVEzRUVMRjl3PT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
    server_tls_etcd_server-ca.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJxRENDQVU2Z0F3SUJBZ0lRQWxhcHFJeEhPM1hyMTk1d3ZnSUFHakFLQmdncWhrak9QUVFEQWpBak1TRXcKSHdZRFZRUUREQmhyTTNNdGNtOXZkQzFsZEdOa1FERTNPVGd6T0RJNU9EUXdIaGNOTWpZeE1qSTNNVFEwTkRRMApXaGNOTXpZeE1qSTBNVFEwT1RRMFdqQWtNU0l3SUFZRFZRUUREQmxsZEdOa0xYTmxjblpsY2kxallVQXhOems0Ck16Z3lPVGcwTUZrd0V3WUhLb1pJemowQ0FRWUlLb1pJemowREFRY0RRZ0FFaVpTYjJIUGRBd3dZck9HaVk2UFYKYWhQUDFJSjF5ZkVjNnlJMUNKSmxWNFB2UElmMnhiVkUwdGNRQnJzczIzbHJYOVJzS0t1dUJ3RGhoVUVlUjhFVApTcU5qTUdFd0RnWURWUjBQQVFIL0JBUURBZ0dHTUE4R0ExVWRFd0VCL3dRRk1BTUJBZjh3SFFZRFZSME9CQllFCkZJMDRLQzB6eVhhUm4vckRtR3RFbVpMZnd0SDBNQjhHQTFVZEl3UVlNQmFBRk5kUFNZSVRER0Q0eXNvWGdzZjEKdnNocFlLNzFNQW9HQ0NxR1NNNDlCQU1DQTBnQU1FVUNJUUN3SWhRWWlTOUoxc0EvNXhuRkluM21Qei9mNUlGdQovaC9nT2pRYWp4blk4Z0lnWnBzSkZMQmJrNWlDRHNjWFppdEtzcm1oRHErMGlPaWtOR2haS1VSQ3Rzcz0KLS0tLS1FTkQgQ0VSVElGSUNBVEUtLS0tLQotLS0tLUJFR0lOIENFUlRJRklDQVRFLS0tLS0KTUlJQmh6Q0NBUzZnQXdJQkFnSVFNbWNDY05oSllHSnJ4YzV5YSt4SFVEQUtCZ2dxaGtqT1BRUURBakFqTVNFdwpId1lEVlFRRERCaHJNM010Y205dmRDMWxkR05rUURFM09UZ3pPREk1T0RRd0lCY05Nall4TWpJM01UUTBORFEwCldoZ1BNakExTmpFeU1Ua3hORFE1TkRSYU1DTXhJVEFmQmdOVkJBTU1HR3N6Y3kxeWIyOTBMV1YwWTJSQU1UYzUKT0RNNE1qazROREJaTUJNR0J5cUdTTTQ5QWdFR0NDcUdTTTQ5QXdFSEEwSUFCQzFKNXo1VC92U3hwK09ZMUdROApHRDgreE5YUVFZVXBZS2NwWnRRcEFWcmZJSUtadGVkZ3U5WTA5Qko3c1RQVVhLNUpvNEQ3TUVCbmliWFNKU05pCmd4Q2pRakJBTUE0R0ExVWREd0VCL3dRRUF3SUJoakFQQmdOVkhSTUJBZjhFQlRBREFRSC9NQjBHQTFVZERnUVcKQkJUWFQwbUNFd3hnK01yS0Y0TEg5YjdJYVdDdTlUQUtCZ2dxaGtqT1BRUURBZ05IQURCRUFpQmlmSEZLSVhlagpFNEJpcVB3eFdEZnRLd3lKN2FBNUZBWkRwV1p0MUwwSVdnSWdaeHV0ZUNrVkY0UUFseEdkczZHMDhNSloyVUhTClR2NXByeVhabWVCeTNyVT0KLS0tLS1FTkQgQ0VSVElGSUNBVEUtLS0tLQo=
    server_tls_etcd_server-ca.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUQ0ZEVIWk1yaHlWaFkzMDR0bmI1TGsraEVkOWpZY0tMZktnOUE2elp3VXBvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFaVpTYjJIUGRBd3dZck9HaVk2UFZhaFBQMUlKMXlmRWM2eUkxQ0pKbFY0UHZQSWYyeGJWRQowdGNRQnJzczIzbHJYOVJzS0t1dUJ3RGhoVUVlUjhFVFNnPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
    server_tls_request-header-ca.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJzRENDQVZhZ0F3SUJBZ0lRYlMvMFg5d2J6WDlXbytPRVJFaFhkakFLQmdncWhrak9QUVFEQWpBa01TSXcKSUFZRFZRUUREQmxyTTNNdGNtOXZkQzF3Y205NGVVQXhOems0TXpneU9UZzBNQjRYRFRJMk1USXlOekUwTkRRMApORm9YRFRNMk1USXlOREUwTkRrME5Gb3dLekVwTUNjR0ExVUVBd3dnYXpOekxYSmxjWFZsYzNRdGFHVmhaR1Z5CkxXTmhRREUzT1Rnek9ESTVPRFF3V1RBVEJnY3Foa2pPUFFJQkJnZ3Foa2pPUFFNQkJ3TkNBQVJka3Nja0NGUnMKdllzVmpWZEdIcHArL0k5aWwwL2ZzQlk1bHZNTlMvSFFmbVNlcllLbStqRm9QZEhJVElpTm9sK3hhYk0veUJIcQo0Kyt3a0l1V3NxT3dvMk13WVRBT0JnTlZIUThCQWY4RUJBTUNBWVl3RHdZRFZSMFRBUUgvQkFVd0F3RUIvekFkCkJnTlZIUTRFRmdRVXNBdmRqVUlWWmYxT0lTclg4T05UekNnb3Bwb3dId1lEVlIwakJCZ3dGb0FVZzY3YnBSdjkKZGk3SnBrS2lkZlVveDRJUVFuTXdDZ1lJS29aSXpqMEVBd0lEU0FBd1JRSWhBT1dlNFBYVzZ4VVUyd0MzekhvSQpUUk56SlduRnFKck5vWEVzeGNya00yV2tBaUE2MnBFUnJQalF6U1ZpVVpVR1FWSXF0ekFFTGJuMlF3TlFDVnVwCll0SENCQT09Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0KLS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJpakNDQVRDZ0F3SUJBZ0lRYkJlZzAvdk1YOEpMdzVTYkVWK1N3VEFLQmdncWhrak9QUVFEQWpBa01TSXcKSUFZRFZRUUREQmxyTTNNdGNtOXZkQzF3Y205NGVVQXhOems0TXpneU9UZzBNQ0FYRFRJMk1USXlOekUwTkRRMApORm9ZRHpJd05UWXhNakU1TVRRME9UUTBXakFrTVNJd0lBWURWUVFEREJsck0zTXRjbTl2ZEMxd2NtOTRlVUF4Ck56azRNemd5T1RnME1Ga3dFd1lIS29aSXpqMENBUVlJS29aSXpqMERBUWNEUWdBRXBuRzgyZzVzM0haUU8yR1UKZ2hsSlRUSFk3Yzh0NTFlL3cyUk1kY2FrWUJGb2oxMFVxVnVZUGk1ZFRDaC9XbktxYlovN1lpalhHNlNvQ2VuSAozRW1VT3FOQ01FQXdEZ1lEVlIwUEFRSC9CQVFEQWdHR01BOEdBMVVkRXdFQi93UUZNQU1CQWY4d0hRWURWUjBPCkJCWUVGSU91MjZVYi9YWXV5YVpDb25YMUtNZUNFRUp6TUFvR0NDcUdTTTQ5QkFNQ0EwZ0FNRVVDSUdFeWpnTXMKNWF1cE4xbmxUSTZxeHlnOTdjZHBNVXI2OHd6eWVETzZyZjJxQWlFQTNkMkFzejgzL2JvaC9BRlFjaDJoRFA1Vgp3QXBZcUN6ajZ4QVkwYlJJM0k0PQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCg==
    server_tls_request-header-ca.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUo5U3g4RUk4cy95cWJaZ0xRYTJXK1VBSlkrT0xrb1dqUk81S2I4QWpBcVFvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFWFpMSEpBaFViTDJMRlkxWFJoNmFmdnlQWXBkUDM3QVdPWmJ6RFV2eDBINWtucTJDcHZveAphRDNSeUV5SWphSmZzV216UDhnUjZ1UHZzSkNMbHJLanNBPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
    server_tls_server-ca.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJwVENDQVV1Z0F3SUJBZ0lRSUlwYjhQeWRBcUx2cWRSMjZ5NU1IREFLQmdncWhrak9QUVFEQWpBaE1SOHcKSFFZRFZRUUREQlpyTTNNdGNtOXZkQzFqWVVBeE56azRNemd5T1RnME1CNFhEVEkyTVRJeU56RTBORFEwTkZvWApEVE0yTVRJeU5ERTBORGswTkZvd0l6RWhNQjhHQTFVRUF3d1lhek56TFhObGNuWmxjaTFqWVVBeE56azRNemd5Ck9UZzBNRmt3RXdZSEtvWkl6ajBDQVFZSUtvWkl6ajBEQVFjRFFnQUVodUVSY2FDcXR0WFR3ZUF5YTZVQUlLbVQKTGNZMU5obGUzY0tRWDE0THpJL2NBOVJsN2JaeU83c2RtRTI5bnFUSTFaOGI5cVl5OE96U0R0VVEzVTRnUDZOagpNR0V3RGdZRFZSMFBBUUgvQkFRREFnR0dNQThHQTFVZEV3RUIvd1FGTUFNQkFmOHdIUVlEVlIwT0JCWUVGQzlrCldsYWk3dGk5a1diekZkMmZ1Wk5zSTZpRE1COEdBMVVkSXdRWU1CYUFGTlVOZDdRRU1JTFlhRERBUXVrY3diT0IKTDkvL01Bb0dDQ3FHU000OUJBTUNBMGdBTUVVQ0lRQ0pvajYvVDFONkZVR2VaeXdORFBPWUVySFNMaVRodnVXTApEcFZLVDNsQlZRSWdRK2taOThZTzRSNGM2dVdYWVlsZkcwbGhveE1SWUplWG1PcDkvVHBmK3JZPQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCi0tLS0tQkVHSU4gQ0VSVElGSUNBVEUtLS0tLQpNSUlCaFRDQ0FTcWdBd0lCQWdJUUl0Y3AyMUJ5WU8yUU9xdnBhR050b2pBS0JnZ3Foa2pPUFFRREFqQWhNUjh3CkhRWURWUVFEREJack0zTXRjbTl2ZEMxallVQXhOems0TXpneU9UZzBNQ0FYRFRJMk1USXlOekUwTkRRME5Gb1kKRHpJd05UWXhNakU1TVRRME9UUTBXakFoTVI4d0hRWURWUVFEREJack0zTXRjbTl2ZEMxallVQXhOems0TXpneQpPVGcwTUZrd0V3WUhLb1pJemowQ0FRWUlLb1pJemowREFRY0RRZ0FFdS95NU1tNktoZW8vSmt5eWlSQVZPOGQwCmlPek1jZXRDYkQxcHVXMlgyUEowZHc5bFI0TUIvTndGcWltYVE3NG0wWnFZNndab1JickRHSmwyZVIreTlxTkMKTUVBd0RnWURWUjBQQVFIL0JBUURBZ0dHTUE4R0ExVWRFd0VCL3dRRk1BTUJBZjh3SFFZRFZSME9CQllFRk5VTgpkN1FFTUlMWWFEREFRdWtjd2JPQkw5Ly9NQW9HQ0NxR1NNNDlCQU1DQTBrQU1FWUNJUURsNVhmMjFPZ212eFVOCmRkMFpaeE9lR040Wm4zbWpsU1JkdkNwT1NYZDNPd0loQU5vRnRJMVJSSk5SSHExdUhrZWQvK0xjdTdKczVUbVYKODU4ZWtDR1BvUEExCi0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K
    server_tls_server-ca.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUk4ZGZKRWZJSTNTbmZFdGV5enZUaGNBdGNGMmduV0Z1MnVBUGU1RXNqUGVvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFaHVFUmNhQ3F0dFhUd2VBeWE2VUFJS21UTGNZMU5obGUzY0tRWDE0THpJL2NBOVJsN2JaeQpPN3NkbUUyOW5xVEkxWjhiOXFZeThPelNEdFVRM1U0Z1B3PT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
    server_tls_service.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUVhUEVLUDk2WDFqb2k4OUl6L202anBrbFhUZlVHZ0lUMGRoei9nSG0zYmVvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFSm1mdXhka3JJNzBkZncvVWUvYzFDdGMrNG80bEpvQ21uWXJvWG0xMklXZTRWeWw5S2xDWgozN3F4TkRYSjdCNiswK05XdjMzdmhYUlVML3VhZWtZZXV3PT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2026-12-27T14:49:44Z"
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
          f:ownerReferences:
            .: {}
            k:{"uid":"4b2049e4-bbbf-4be9-bd48-e9155f68277b"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-27T14:49:44Z"
    name: servers-hosted-seed
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesHostedControlPlane
      name: servers
      uid: 4b2049e4-bbbf-4be9-bd48-e9155f68277b
    resourceVersion: "621"
    uid: 99e51505-ef3c-478c-bd45-dea2df040ee6
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    initialization: eyJ0aW1lIjoiMjAyNi0xMi0yN1QxNDo0OTo0NFoiLCJzZXJ2ZWQiOnRydWUsImNsdXN0ZXJVSUQiOiJiNjZjMGEzNC04NDJjLTRmNjctYjg5ZS0xYjI4NDFhNmVmZjAiLCJuZXR3b3JrIjp7InNlcnZpY2VDaWRyIjpbIjEwLjk2LjAuMC8xMiJdfSwiY2VydGlmaWNhdGVzIjp7ImNhIjoiYjA3MTEwMjUzZGFlYTU1NTRiZGM4YjMyYzljZmVlMDcyN2M5OTgyNjYyZTE2Nzg4OGYzZGI0YjA3NTkzMzM1ZSIsImNhLWhhc2giOiIyNmY3NzkzZjA5ZDc4ZTg2ODIzNDg5YmY4MGJiMWI2OWYxY2MxMmEwYWFkMDllNGNiNDc4MDU4OWZmNmIyNjc0IiwiY2NhIjoiNGRmNTk1MGE3Zjc1M2Y1NGRmMmRiYmFjNWQ3ZDY2MmIyZmY1MDhmZTVlNWIzZWMzOWEyMTllOGE1YTEyNWYwNyIsImV0Y2QiOiI0NzNjYTdhNDE2Yzk1ZGMyZWQwOGYwYzFkNjAyNTE2ZTlhMGZiNmQ3OTVmNTcxYzBhM2Q3OTBlZjMzZTQxYjkxIiwiZXRjZC1wZWVyIjoiZDNiMjVlZTkyNDI0ZGRlMTg0YzcwOWQxZjllZmI0M2Y5NDRiYTc3YTZkZTZjYWFmYzQ1ZjkwOTllYzU3ZWZiYSIsInByb3h5IjoiM2JkM2UxYWI4ODc4NmY3N2E4NDRlNGRkNzI5ZWFlNDRkNDk2NjBhMDFjYmVjYTdmY2M4MmMwOWFjMTM1N2U1MiIsInJvb3QiOiIyYWI1MzIxM2QzYzg5MDFhNzY3OTRhYjVmZjNiZjhiOWFiMTM0MDdiYTBjOGNlMWQ4ZWRkZTg4M2YyODBmMmQ2Iiwic2EiOiI1NWQxODdiMDY1OWU5YmNlNGI5OTRjMjMwNDk5YThkNWQ2NTI3YjI0MTA5M2Y0YmUyM2Q3YzU0ZmMzNTlhYWUxIn19
    revision: MTc5ODM4MzAwMg==
  kind: Secret
  metadata:
    creationTimestamp: "2026-12-27T14:49:44Z"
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
            k:{"uid":"4b2049e4-bbbf-4be9-bd48-e9155f68277b"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-27T14:50:02Z"
    name: servers-k3s-records
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesHostedControlPlane
      name: servers
      uid: 4b2049e4-bbbf-4be9-bd48-e9155f68277b
    resourceVersion: "756"
    uid: b2d08733-5f34-4974-8e8b-61dbc8eb9c95
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    value: YXBpVmVyc2lvbjogdjEKY2x1c3RlcnM6Ci0gY2x1c3RlcjoKICAgIGNlcnRpZmljYXRlLWF1dGhvcml0eS1kYXRhOiBMUzB0TFMxQ1JVZEpUaUJEUlZKVVNVWkpRMEZVUlMwdExTMHRDazFKU1VKd1ZFTkRRVlYxWjBGM1NVSkJaMGxSU1Vsd1lqaFFlV1JCY1V4MmNXUlNNalo1TlUxSVJFRkxRbWRuY1docmFrOVFVVkZFUVdwQmFFMVNPSGNLU0ZGWlJGWlJVVVJFUWxweVRUTk5kR050T1haa1F6RnFXVlZCZUU1NmF6Uk5lbWQ1VDFSbk1FMUNORmhFVkVreVRWUkplVTU2UlRCT1JGRXdUa1p2V0FwRVZFMHlUVlJKZVU1RVJUQk9SR3N3VGtadmQwbDZSV2hOUWpoSFFURlZSVUYzZDFsaGVrNTZURmhPYkdOdVdteGphVEZxV1ZWQmVFNTZhelJOZW1kNUNrOVVaekJOUm10M1JYZFpTRXR2V2tsNmFqQkRRVkZaU1V0dldrbDZhakJFUVZGalJGRm5RVVZvZFVWU1kyRkRjWFIwV0ZSM1pVRjVZVFpWUVVsTGJWUUtUR05aTVU1b2JHVXpZMHRSV0RFMFRIcEpMMk5CT1ZKc04ySmFlVTgzYzJSdFJUSTVibkZVU1RGYU9HSTVjVmw1T0U5NlUwUjBWVkV6VlRSblVEWk9hZ3BOUjBWM1JHZFpSRlpTTUZCQlVVZ3ZRa0ZSUkVGblIwZE5RVGhIUVRGVlpFVjNSVUl2ZDFGR1RVRk5Ra0ZtT0hkSVVWbEVWbEl3VDBKQ1dVVkdRemxyQ2xkc1lXazNkR2s1YTFkaWVrWmtNbVoxV2s1elNUWnBSRTFDT0VkQk1WVmtTWGRSV1UxQ1lVRkdUbFZPWkRkUlJVMUpURmxoUkVSQlVYVnJZM2RpVDBJS1REa3ZMMDFCYjBkRFEzRkhVMDAwT1VKQlRVTkJNR2RCVFVWVlEwbFJRMHB2YWpZdlZERk9Oa1pWUjJWYWVYZE9SRkJQV1VWeVNGTk1hVlJvZG5WWFRBcEVjRlpMVkROc1FsWlJTV2RSSzJ0YU9UaFpUelJTTkdNMmRWZFlXVmxzWmtjd2JHaHZlRTFTV1VwbFdHMVBjRGt2VkhCbUszSlpQUW90TFMwdExVVk9SQ0JEUlZKVVNVWkpRMEZVUlMwdExTMHRDaTB0TFMwdFFrVkhTVTRnUTBWU1ZFbEdTVU5CVkVVdExTMHRMUXBOU1VsQ2FGUkRRMEZUY1dkQmQwbENRV2RKVVVsMFkzQXlNVUo1V1U4eVVVOXhkbkJoUjA1MGIycEJTMEpuWjNGb2EycFBVRkZSUkVGcVFXaE5VamgzQ2toUldVUldVVkZFUkVKYWNrMHpUWFJqYlRsMlpFTXhhbGxWUVhoT2VtczBUWHBuZVU5VVp6Qk5RMEZZUkZSSk1rMVVTWGxPZWtVd1RrUlJNRTVHYjFrS1JIcEpkMDVVV1hoTmFrVTFUVlJSTUU5VVVUQlhha0ZvVFZJNGQwaFJXVVJXVVZGRVJFSmFjazB6VFhSamJUbDJaRU14YWxsVlFYaE9lbXMwVFhwbmVRcFBWR2N3VFVacmQwVjNXVWhMYjFwSmVtb3dRMEZSV1VsTGIxcEplbW93UkVGUlkwUlJaMEZGZFM5NU5VMXROa3RvWlc4dlNtdDVlV2xTUVZaUE9HUXdDbWxQZWsxalpYUkRZa1F4Y0hWWE1sZ3lVRW93WkhjNWJGSTBUVUl2VG5kR2NXbHRZVkUzTkcwd1duRlpObmRhYjFKaWNrUkhTbXd5WlZJcmVUbHhUa01LVFVWQmQwUm5XVVJXVWpCUVFWRklMMEpCVVVSQlowZEhUVUU0UjBFeFZXUkZkMFZDTDNkUlJrMUJUVUpCWmpoM1NGRlpSRlpTTUU5Q1FsbEZSazVWVGdwa04xRkZUVWxNV1dGRVJFRlJkV3RqZDJKUFFrdzVMeTlOUVc5SFEwTnhSMU5OTkRsQ1FVMURRVEJyUVUxRldVTkpVVVJzTlZobU1qRlBaMjEyZUZWT0NtUmtNRnBhZUU5bFIwNDBXbTR6Yldwc1UxSmtka053VDFOWVpETlBkMGxvUVU1dlJuUkpNVkpTU2s1U1NIRXhkVWhyWldRdksweGpkVGRLY3pWVWJWWUtPRFU0Wld0RFIxQnZVRUV4Q2kwdExTMHRSVTVFSUVORlVsUkpSa2xEUVZSRkxTMHRMUzBLCiAgICBzZXJ2ZXI6IGh0dHBzOi8vMTAuMjEzLjE5My4xOjY0NDMKICBuYW1lOiBzZXJ2ZXJzCmNvbnRleHRzOgotIGNvbnRleHQ6CiAgICBjbHVzdGVyOiBzZXJ2ZXJzCiAgICB1c2VyOiBzZXJ2ZXJzLWFkbWluCiAgbmFtZTogc2VydmVycy1hZG1pbkBzZXJ2ZXJzCmN1cnJlbnQtY29udGV4dDogc2VydmVycy1hZG1pbkBzZXJ2ZXJzCmtpbmQ6IENvbmZpZwp1c2VyczoKLSBuYW1lOiBzZXJ2ZXJzLWFkbWluCiAgdXNlcjoKICAgIGNsaWVudC1jZXJ0aWZpY2F0ZS1kYXRhOiBMUzB0TFMxQ1JVZEpUaUJEUlZKVVNVWkpRMEZVUlMwdExTMHRDazFKU1VKdWFrTkRRVlZQWjBGM1NVSkJaMGxSWkdWcVJGZE1jSHBDZWtSb2NGVkpkRzFvTlVabmVrRkxRbWRuY1docmFrOVFVVkZFUVdwQmFrMVRSWGNLU0hkWlJGWlJVVVJFUW1oeVRUTk5kRmt5ZUhCYVZ6VXdURmRPYUZGRVJUTlBWR2Q2VDBSSk5VOUVVWGRJYUdOT1RXcFplRTFxU1ROTlZFMHdUMVJSTUFwWGFHTk9UV3BqZUUxcVNUTk5WRkV3VDFSUk1GZHFRVEJOVW1OM1JsRlpSRlpSVVV0RmR6VjZaVmhPTUZwWE1EWmlWMFo2WkVkV2VXTjZSVnBOUW1OSENrRXhWVVZCZUUxUllUTldhVnBZU25WYVdGSnNZM2t4YUZwSE1YQmlha0phVFVKTlIwSjVjVWRUVFRRNVFXZEZSME5EY1VkVFRUUTVRWGRGU0VFd1NVRUtRazltVlZnd2RGQkxRMmRZUkRSTGFHdEpia1JuVms1YWRsTnlkbGxyWlcxQ09VUlVOUzgwUmxwaVdIVlZiMHgyWjFkNGJqQkhSbVJZWm1jM2FuWm1Ud3BtTUZwSVFUaEpOMjU0YVN0WlRGRXZZMWxMVFVKS0sycFRSRUpIVFVFMFIwRXhWV1JFZDBWQ0wzZFJSVUYzU1VoblJFRlVRbWRPVmtoVFZVVkVSRUZMQ2tKblozSkNaMFZHUWxGalJFRnFRV1pDWjA1V1NGTk5SVWRFUVZkblFsRXJUVTVhVHpoVFRERXdlR2RJY1NzeFIzRk5PVzFRVFdGU01tcEJTMEpuWjNFS2FHdHFUMUJSVVVSQlowNUtRVVJDUjBGcFJVRTRjbmszYWs1eWIzZ3pSVTkxVFdaNWJtcG5jMFFyYTFCVFZrMHZhWE16UkRkWlRVNTNSMUo1UlZWSlF3cEpVVU5QYjFCNUwwZEZXblF5TkRacFozUklkR0pPTW5GME1HdzViM0JEYVdGdmFsbFZkaTlEU2lzdlJsSkJQVDBLTFMwdExTMUZUa1FnUTBWU1ZFbEdTVU5CVkVVdExTMHRMUW90TFMwdExVSkZSMGxPSUVORlVsUkpSa2xEUVZSRkxTMHRMUzBLVFVsSlFuQnFRME5CVlhsblFYZEpRa0ZuU1ZGVFFXUlZjbVV5Tmt4alFVMVJTVTFuUkU5c2VuaEVRVXRDWjJkeGFHdHFUMUJSVVVSQmFrRnBUVk5CZHdwSVoxbEVWbEZSUkVSQ1pISk5NMDEwWTIwNWRtUkRNV3BaTWtaQlRWUmpOVTlFVFRSTmFtczBUa1JCWlVaM01IbE9ha1Y1VFdwamVFNUVVVEJPUkZKaENrWjNNSHBPYWtWNVRXcFJlRTVFVVRWT1JGSmhUVU5OZUVsVVFXWkNaMDVXUWtGTlRVZEhjM3BqZVRGcVlrZHNiR0p1VVhSWk1rWkJUVlJqTlU5RVRUUUtUV3ByTkU1RVFscE5RazFIUW5seFIxTk5ORGxCWjBWSFEwTnhSMU5OTkRsQmQwVklRVEJKUVVKSmFIcDJXbUZQU210TmJsRlNNaXMzZW5rNFluaFNLd3BDUkU5RFoyOWlRbE5aUlRKc1JFeHlaVVYxYlhOU01FNXlNRzB5YlhWNVkxQktiR2xPTkRsUGJ6QkRaUzlQYkV4VFVFVlNOekkxYW1WTFNFcEllbTFxQ2xsNlFtaE5RVFJIUVRGVlpFUjNSVUl2ZDFGRlFYZEpRbWhxUVZCQ1owNVdTRkpOUWtGbU9FVkNWRUZFUVZGSUwwMUNNRWRCTVZWa1JHZFJWMEpDVVNzS1RVNWFUemhUVERFd2VHZEljU3N4UjNGTk9XMVFUV0ZTTW1wQlprSm5UbFpJVTAxRlIwUkJWMmRDVXk5WlZGSnRRV2xHVkhCb01sRnlWVXBwVGt3NFZ3cG5TWGhRVVhwQlMwSm5aM0ZvYTJwUFVGRlJSRUZuVGtsQlJFSkdRV2xCVjA1WVpFSnJOMmRoVlRkMlNqbGljMjFWY0ZoVlZrOVlLMU5VZWl0cVlqazRDamxTTjBKdVozZDFabWRKYUVGTFRUZHdkMjh2UkhWRVZFbHZSM1Z1TDFJM2JteE1VMjF3V0RsTlpreHZTVTFXVTJWMVJ6a3pRVzAzQ2kwdExTMHRSVTVFSUVORlVsUkpSa2xEUVZSRkxTMHRMUzBLCiAgICBjbGllbnQta2V5LWRhdGE6IExTMHRMUzFDUlVkSlRpQkZReUJRVWtsV1FWUkZJRXRGV1MwdExTMHRDazFJWTBOQlVVVkZTVUpGZUU4dmJWcFlLelJEYzFoT1FXeEZlSGswU1Zsak1Ya3dVVWQ0TVVKc1VrNUtRVmxFY1VsMlN6SnZRVzlIUTBOeFIxTk5ORGtLUVhkRlNHOVZVVVJSWjBGRk5UbFNabE13T0c5TFFtTlFaM0ZIVVdsalQwSlZNVzA1UzNVNWFWSTJXVWd3VGxCdUwyZFdiSFJsTlZObmRTdENZa2RtVVFwWlZqRmtLMFIxVHprNE5TOVNhMk5FZDJwMVprZE1OV2QwUkRsNFoyOTNSVzUzUFQwS0xTMHRMUzFGVGtRZ1JVTWdVRkpKVmtGVVJTQkxSVmt0TFMwdExRbz0K
  kind: Secret
  metadata:
    creationTimestamp: "2026-12-27T14:49:45Z"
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
            k:{"uid":"4b2049e4-bbbf-4be9-bd48-e9155f68277b"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-27T14:49:45Z"
    name: servers-kubeconfig
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesHostedControlPlane
      name: servers
      uid: 4b2049e4-bbbf-4be9-bd48-e9155f68277b
    resourceVersion: "630"
    uid: 1b890968-a573-448d-ac4f-7bce23e57357
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJzRENDQVZhZ0F3SUJBZ0lRYlMvMFg5d2J6WDlXbytPRVJFaFhkakFLQmdncWhrak9QUVFEQWpBa01TSXcKSUFZRFZRUUREQmxyTTNNdGNtOXZkQzF3Y205NGVVQXhOems0TXpneU9UZzBNQjRYRFRJMk1USXlOekUwTkRRMApORm9YRFRNMk1USXlOREUwTkRrME5Gb3dLekVwTUNjR0ExVUVBd3dnYXpOekxYSmxjWFZsYzNRdGFHVmhaR1Z5CkxXTmhRREUzT1Rnek9ESTVPRFF3V1RBVEJnY3Foa2pPUFFJQkJnZ3Foa2pPUFFNQkJ3TkNBQVJka3Nja0NGUnMKdllzVmpWZEdIcHArL0k5aWwwL2ZzQlk1bHZNTlMvSFFmbVNlcllLbStqRm9QZEhJVElpTm9sK3hhYk0veUJIcQo0Kyt3a0l1V3NxT3dvMk13WVRBT0JnTlZIUThCQWY4RUJBTUNBWVl3RHdZRFZSMFRBUUgvQkFVd0F3RUIvekFkCkJnTlZIUTRFRmdRVXNBdmRqVUlWWmYxT0lTclg4T05UekNnb3Bwb3dId1lEVlIwakJCZ3dGb0FVZzY3YnBSdjkKZGk3SnBrS2lkZlVveDRJUVFuTXdDZ1lJS29aSXpqMEVBd0lEU0FBd1JRSWhBT1dlNFBYVzZ4VVUyd0MzekhvSQpUUk56SlduRnFKck5vWEVzeGNya00yV2tBaUE2MnBFUnJQalF6U1ZpVVpVR1FWSXF0ekFFTGJuMlF3TlFDVnVwCll0SENCQT09Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0KLS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJpakNDQVRDZ0F3SUJBZ0lRYkJlZzAvdk1YOEpMdzVTYkVWK1N3VEFLQmdncWhrak9QUVFEQWpBa01TSXcKSUFZRFZRUUREQmxyTTNNdGNtOXZkQzF3Y205NGVVQXhOems0TXpneU9UZzBNQ0FYRFRJMk1USXlOekUwTkRRMApORm9ZRHpJd05UWXhNakU1TVRRME9UUTBXakFrTVNJd0lBWURWUVFEREJsck0zTXRjbTl2ZEMxd2NtOTRlVUF4Ck56azRNemd5T1RnME1Ga3dFd1lIS29aSXpqMENBUVlJS29aSXpqMERBUWNEUWdBRXBuRzgyZzVzM0haUU8yR1UKZ2hsSlRUSFk3Yzh0NTFlL3cyUk1kY2FrWUJGb2oxMFVxVnVZUGk1ZFRDaC9XbktxYlovN1lpalhHNlNvQ2VuSAozRW1VT3FOQ01FQXdEZ1lEVlIwUEFRSC9CQVFEQWdHR01BOEdBMVVkRXdFQi93UUZNQU1CQWY4d0hRWURWUjBPCkJCWUVGSU91MjZVYi9YWXV5YVpDb25YMUtNZUNFRUp6TUFvR0NDcUdTTTQ5QkFNQ0EwZ0FNRVVDSUdFeWpnTXMKNWF1cE4xbmxUSTZxeHlnOTdjZHBNVXI2OHd6eWVETzZyZjJxQWlFQTNkMkFzejgzL2JvaC9BRlFjaDJoRFA1Vgp3QXBZcUN6ajZ4QVkwYlJJM0k0PQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCg==
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUo5U3g4RUk4cy95cWJaZ0xRYTJXK1VBSlkrT0xrb1dqUk81S2I4QWpBcVFvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFWFpMSEpBaFViTDJMRlkxWFJoNmFmdnlQWXBkUDM3QVdPWmJ6RFV2eDBINWtucTJDcHZveAphRDNSeUV5SWphSmZzV216UDhnUjZ1UHZzSkNMbHJLanNBPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2026-12-27T14:49:44Z"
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
            k:{"uid":"4b2049e4-bbbf-4be9-bd48-e9155f68277b"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-27T14:49:44Z"
    name: servers-proxy
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesHostedControlPlane
      name: servers
      uid: 4b2049e4-bbbf-4be9-bd48-e9155f68277b
    resourceVersion: "614"
    uid: 5e23d397-aaeb-464e-9fbf-acd3b6bd970c
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    cca.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJoakNDQVN5Z0F3SUJBZ0lRZkJpNW8zY2NvTUd4dThJaFd6aDNQakFLQmdncWhrak9QUVFEQWpBaU1TQXcKSGdZRFZRUUREQmRyTTNNdGNtOXZkQzFqWTJGQU1UYzVPRE00TWprNE5EQWdGdzB5TmpFeU1qY3hORFEwTkRSYQpHQTh5TURVMk1USXhPVEUwTkRrME5Gb3dJakVnTUI0R0ExVUVBd3dYYXpOekxYSnZiM1F0WTJOaFFERTNPVGd6Ck9ESTVPRFF3V1RBVEJnY3Foa2pPUFFJQkJnZ3Foa2pPUFFNQkJ3TkNBQVQza0lEMVQzeHNwb1NRWSsxUDNvNk8KVDF6Vlp4aDRVTjErTVU5TGFxVC9xS0srcDJLa1dweENsMk5mdjBueVZpZHZUZFlxTWNOMTVTMDZCRzA1bzBmTwpvMEl3UURBT0JnTlZIUThCQWY4RUJBTUNBWVl3RHdZRFZSMFRBUUgvQkFVd0F3RUIvekFkQmdOVkhRNEVGZ1FVCnYyRTBaZ0loVTZZZGtLMUNZalMvRm9DTVQwTXdDZ1lJS29aSXpqMEVBd0lEU0FBd1JRSWdjTXgrTWRyUXIyb3oKQzZaTVdybFdBajJpV0c4TTZqdWc1RVRGTEIzVmU0NENJUUN0TkI0SHJIemhqTkVQLzZUU29haGFvUnRNcmVuTgpPdmtBdE5pa0xKWU9JZz09Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K
    cca.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUM4ZmkwaDlSRTJ6NEpHN1FBamZzeStHWFhvV0pyZmhBQ3ZZTzhhOTB0Y2xvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFOTVDQTlVOThiS2FFa0dQdFQ5Nk9qazljMVdjWWVGRGRmakZQUzJxay82aWl2cWRpcEZxYwpRcGRqWDc5SjhsWW5iMDNXS2pIRGRlVXRPZ1J0T2FOSHpnPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
    etcd-peer.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJrekNDQVRpZ0F3SUJBZ0lRS2t5N2FvcE1CVk9ySzhIVURRNnpxakFLQmdncWhrak9QUVFEQWpBb01TWXcKSkFZRFZRUUREQjFyTTNNdGNtOXZkQzFsZEdOa0xYQmxaWEpBTVRjNU9ETTRNams0TkRBZ0Z3MHlOakV5TWpjeApORFEwTkRSYUdBOHlNRFUyTVRJeE9URTBORGswTkZvd0tERW1NQ1FHQTFVRUF3d2Rhek56TFhKdmIzUXRaWFJqClpDMXdaV1Z5UURFM09UZ3pPREk1T0RRd1dUQVRCZ2NxaGtqT1BRSUJCZ2dxaGtqT1BRTUJCd05DQUFRN2xLbmQKM1djQlprNU9EL2dEeTd3MmNQaEpLREtYYUl2dlBZbEFOcjk4VzI3MFFWbmxOZllvR3lVbVF4c1JZRFdoMnE4Ygo0OVNxbW9KRDdCUGw4enMxbzBJd1FEQU9CZ05WSFE4QkFmOEVCQU1DQVlZd0R3WURWUjBUQVFIL0JBVXdBd0VCCi96QWRCZ05WSFE0RUZnUVUrWWRyRGVlVVoyZERYRUsvRnllZnJQQXpiR2d3Q2dZSUtvWkl6ajBFQXdJRFNRQXcKUmdJaEFKeEhVR2dHc04xMzh3aU5pUDMzQ2FjNEt4N3o4Y2FUcFNyQTg1UmRQdk9KQWlFQTRMZ3E3MmRXT3ZyYwpQV3ZsS1J4Y1RMb0xxYi83TW56T0tzb0dEYkhKNHJzPQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCg==
    etcd-peer.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSURTMDA1Z09SaitlaFd6YVRzdjhaSzhER21sV0JnNnQ4UTBLOTJBOUkzVHBvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFTzVTcDNkMW5BV1pPVGcvNEE4dThObkQ0U1NneWwyaUw3ejJKUURhL2ZGdHU5RUZaNVRYMgpLQnNsSmtNYkVXQTFvZHF2RytQVXFwcUNRK3dUNWZNN05RPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
    etcd.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJoekNDQVM2Z0F3SUJBZ0lRTW1jQ2NOaEpZR0pyeGM1eWEreEhVREFLQmdncWhrak9QUVFEQWpBak1TRXcKSHdZRFZRUUREQmhyTTNNdGNtOXZkQzFsZEdOa1FERTNPVGd6T0RJNU9EUXdJQmNOTWpZeE1qSTNNVFEwTkRRMApXaGdQTWpBMU5qRXlNVGt4TkRRNU5EUmFNQ014SVRBZkJnTlZCQU1NR0dzemN5MXliMjkwTFdWMFkyUkFNVGM1Ck9ETTRNams0TkRCWk1CTUdCeXFHU000OUFnRUdDQ3FHU000OUF3RUhBMElBQkMxSjV6NVQvdlN4cCtPWTFHUTgKR0Q4K3hOWFFRWVVwWUtjcFp0UXBBVnJmSUlLWnRlZGd1OVkwOUJKN3NUUFVYSzVKbzREN01FQm5pYlhTSlNOaQpneENqUWpCQU1BNEdBMVVkRHdFQi93UUVBd0lCaGpBUEJnTlZIUk1CQWY4RUJUQURBUUgvTUIwR0ExVWREZ1FXCkJCVFhUMG1DRXd4ZytNcktGNExIOWI3SWFXQ3U5VEFLQmdncWhrak9QUVFEQWdOSEFEQkVBaUJpZkhGS0lYZWoKRTRCaXFQd3hXRGZ0S3d5SjdhQTVGQVpEcFdadDFMMElXZ0lnWnh1dGVDa1ZGNFFBbHhHZHM2RzA4TUpaMlVIUwpUdjVwcnlYWm1lQnkzclU9Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K
    etcd.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSVBKdWVNaXI4SnJJczJidVI0NmVWNGhVaTRiYnpOMm9zdVltV3dxcEYxL3hvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFTFVublBsUCs5TEduNDVqVVpEd1lQejdFMWRCQmhTbGdweWxtMUNrQld0OGdncG0xNTJDNwoxalQwRW51eE05UmNya21qZ1Bzd1FHZUp0ZElsSTJLREVBPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
    proxy.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJpakNDQVRDZ0F3SUJBZ0lRYkJlZzAvdk1YOEpMdzVTYkVWK1N3VEFLQmdncWhrak9QUVFEQWpBa01TSXcKSUFZRFZRUUREQmxyTTNNdGNtOXZkQzF3Y205NGVVQXhOems0TXpneU9UZzBNQ0FYRFRJMk1USXlOekUwTkRRMApORm9ZRHpJd05UWXhNakU1TVRRME9UUTBXakFrTVNJd0lBWURWUVFEREJsck0zTXRjbTl2ZEMxd2NtOTRlVUF4Ck56azRNemd5T1RnME1Ga3dFd1lIS29aSXpqMENBUVlJS29aSXpqMERBUWNEUWdBRXBuRzgyZzVzM0haUU8yR1UKZ2hsSlRUSFk3Yzh0NTFlL3cyUk1kY2FrWUJGb2oxMFVxVnVZUGk1ZFRDaC9XbktxYlovN1lpalhHNlNvQ2VuSAozRW1VT3FOQ01FQXdEZ1lEVlIwUEFRSC9CQVFEQWdHR01BOEdBMVVkRXdFQi93UUZNQU1CQWY4d0hRWURWUjBPCkJCWUVGSU91MjZVYi9YWXV5YVpDb25YMUtNZUNFRUp6TUFvR0NDcUdTTTQ5QkFNQ0EwZ0FNRVVDSUdFeWpnTXMKNWF1cE4xbmxUSTZxeHlnOTdjZHBNVXI2OHd6eWVETzZyZjJxQWlFQTNkMkFzejgzL2JvaC9BRlFjaDJoRFA1Vgp3QXBZcUN6ajZ4QVkwYlJJM0k0PQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCg==
    proxy.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUYzdktJVjR2U2lQZHJZeU5EVEhSZzNsd2E1enQ1cGE5Wm9FeUFWVGlYYjFvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFcG5HODJnNXMzSFpRTzJHVWdobEpUVEhZN2M4dDUxZS93MlJNZGNha1lCRm9qMTBVcVZ1WQpQaTVkVENoL1duS3FiWi83WWlqWEc2U29DZW5IM0VtVU9nPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
    tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJoVENDQVNxZ0F3SUJBZ0lRSXRjcDIxQnlZTzJRT3F2cGFHTnRvakFLQmdncWhrak9QUVFEQWpBaE1SOHcKSFFZRFZRUUREQlpyTTNNdGNtOXZkQzFqWVVBeE56azRNemd5T1RnME1DQVhEVEkyTVRJeU56RTBORFEwTkZvWQpEekl3TlRZeE1qRTVNVFEwT1RRMFdqQWhNUjh3SFFZRFZRUUREQlpyTTNNdGNtOXZkQzFqWVVBeE56azRNemd5Ck9UZzBNRmt3RXdZSEtvWkl6ajBDQVFZSUtvWkl6ajBEQVFjRFFnQUV1L3k1TW02S2hlby9Ka3l5aVJBVk84ZDAKaU96TWNldENiRDFwdVcyWDJQSjBkdzlsUjRNQi9Od0ZxaW1hUTc0bTBacVk2d1pvUmJyREdKbDJlUit5OXFOQwpNRUF3RGdZRFZSMFBBUUgvQkFRREFnR0dNQThHQTFVZEV3RUIvd1FGTUFNQkFmOHdIUVlEVlIwT0JCWUVGTlVOCmQ3UUVNSUxZYUREQVF1a2N3Yk9CTDkvL01Bb0dDQ3FHU000OUJBTUNBMGtBTUVZQ0lRRGw1WGYyMU9nbXZ4VU4KZGQwWlp4T2VHTjRabjNtamxTUmR2Q3BPU1hkM093SWhBTm9GdEkxUlJKTlJIcTF1SGtlZC8rTGN1N0pzNVRtVgo4NThla0NHUG9QQTEKLS0tLS1FTkQgQ0VSVElGSUNBVEUtLS0tLQo=
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUZCT1BKczdYbmZKSDRhdWFPZmc0U2JCQ2RiVDAyZEtKRndDZHhoNW15ZlZvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFdS95NU1tNktoZW8vSmt5eWlSQVZPOGQwaU96TWNldENiRDFwdVcyWDJQSjBkdzlsUjRNQgovTndGcWltYVE3NG0wWnFZNndab1JickRHSmwyZVIreTlnPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2026-12-27T14:49:44Z"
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
            k:{"uid":"4b2049e4-bbbf-4be9-bd48-e9155f68277b"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-27T14:49:44Z"
    name: servers-root
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesHostedControlPlane
      name: servers
      uid: 4b2049e4-bbbf-4be9-bd48-e9155f68277b
    resourceVersion: "609"
    uid: 637037dc-fe8e-43d9-8368-ccd2cd4f7c61
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    tls.crt: LS0tLS1CRUdJTiBQVUJMSUMgS0VZLS0tLS0KTUZrd0V3WUhLb1pJemowQ0FRWUlLb1pJemowREFRY0RRZ0FFSm1mdXhka3JJNzBkZncvVWUvYzFDdGMrNG80bApKb0Ntbllyb1htMTJJV2U0VnlsOUtsQ1ozN3F4TkRYSjdCNiswK05XdjMzdmhYUlVML3VhZWtZZXV3PT0KLS0tLS1FTkQgUFVCTElDIEtFWS0tLS0tCg==
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUVhUEVLUDk2WDFqb2k4OUl6L202anBrbFhUZlVHZ0lUMGRoei9nSG0zYmVvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFSm1mdXhka3JJNzBkZncvVWUvYzFDdGMrNG80bEpvQ21uWXJvWG0xMklXZTRWeWw5S2xDWgozN3F4TkRYSjdCNiswK05XdjMzdmhYUlVML3VhZWtZZXV3PT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2026-12-27T14:49:44Z"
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
            k:{"uid":"4b2049e4-bbbf-4be9-bd48-e9155f68277b"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-27T14:49:44Z"
    name: servers-sa
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesHostedControlPlane
      name: servers
      uid: 4b2049e4-bbbf-4be9-bd48-e9155f68277b
    resourceVersion: "615"
    uid: d933e961-b46d-45b3-bb40-7fbd2fb20b8c
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    a45096fc9588: YTA1MTcxMmIwZTYyNmRlOGE5MTM0YThjNTkxMjhkN2U=
    a45096fc9588.agent-token: MDhjNDYzNjczMDFkY2Q0NGE0MDY0NzgxMDAwMjU0NDU=
    current: YTQ1MDk2ZmM5NTg4
  kind: Secret
  metadata:
    creationTimestamp: "2026-12-27T14:50:02Z"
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
          f:a45096fc9588: {}
          f:a45096fc9588.agent-token: {}
          f:current: {}
        f:metadata:
          f:labels:
            .: {}
            f:cluster.x-k8s.io/cluster-name: {}
            f:clusterctl.cluster.x-k8s.io/move: {}
            f:controlplane.cluster.x-k8s.io/k3s-managed: {}
          f:ownerReferences:
            .: {}
            k:{"uid":"4b2049e4-bbbf-4be9-bd48-e9155f68277b"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-27T14:50:02Z"
    name: servers-snapshot-tokens
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesHostedControlPlane
      name: servers
      uid: 4b2049e4-bbbf-4be9-bd48-e9155f68277b
    resourceVersion: "761"
    uid: bf20c4b1-bcf7-4b34-ba3e-26c60c99b35a
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    agent-token: MDhjNDYzNjczMDFkY2Q0NGE0MDY0NzgxMDAwMjU0NDU=
    value: YTA1MTcxMmIwZTYyNmRlOGE5MTM0YThjNTkxMjhkN2U=
  kind: Secret
  metadata:
    annotations:
      controlplane.cluster.x-k8s.io/k3s-token-ca-hash: 26f7793f09d78e86823489bf80bb1b69f1cc12a0aad09e4cb4780589ff6b2674
      controlplane.cluster.x-k8s.io/k3s-token-verified: 21e20f262a481473cedbdb70b597103cbe401083228bb5493c9c19619f38f79a
    creationTimestamp: "2026-12-27T14:49:44Z"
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
            k:{"uid":"4b2049e4-bbbf-4be9-bd48-e9155f68277b"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-27T14:49:44Z"
    name: servers-token
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesHostedControlPlane
      name: servers
      uid: 4b2049e4-bbbf-4be9-bd48-e9155f68277b
    resourceVersion: "617"
    uid: 9da5970c-b936-4e79-b159-259505cb4678
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations:
      pv.kubernetes.io/bind-completed: "yes"
      pv.kubernetes.io/bound-by-controller: "yes"
      volume.beta.kubernetes.io/storage-provisioner: sandbox.infrastructure.cluster.x-k8s.io/directory
      volume.kubernetes.io/storage-provisioner: sandbox.infrastructure.cluster.x-k8s.io/directory
    creationTimestamp: "2026-12-27T14:49:45Z"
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
      time: "2026-12-27T14:49:45Z"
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
      time: "2026-12-27T14:49:45Z"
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
      time: "2026-12-27T14:49:45Z"
    name: servers-data
    namespace: e2e-servers
    resourceVersion: "656"
    uid: eb70c6fc-89cc-4417-bbc6-1d0d029d1d15
  spec:
    accessModes:
    - ReadWriteOnce
    resources:
      requests:
        storage: 5Gi
    storageClassName: standard
    volumeMode: Filesystem
    volumeName: pvc-eb70c6fc-89cc-4417-bbc6-1d0d029d1d15
  status:
    accessModes:
    - ReadWriteOnce
    capacity:
      storage: 5Gi
    phase: Bound
- apiVersion: v1
  kind: Service
  metadata:
    creationTimestamp: "2026-12-27T14:49:44Z"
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
            k:{"uid":"4b2049e4-bbbf-4be9-bd48-e9155f68277b"}: {}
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
      time: "2026-12-27T14:49:44Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:loadBalancer:
            f:ingress: {}
      manager: rel-e2e.test
      operation: Update
      subresource: status
      time: "2026-12-27T14:49:44Z"
    name: servers
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesHostedControlPlane
      name: servers
      uid: 4b2049e4-bbbf-4be9-bd48-e9155f68277b
    resourceVersion: "627"
    uid: f5ab99f6-9b60-496f-b757-ced9521d75f8
  spec:
    allocateLoadBalancerNodePorts: true
    clusterIP: 10.96.96.133
    clusterIPs:
    - 10.96.96.133
    externalTrafficPolicy: Cluster
    internalTrafficPolicy: Cluster
    ipFamilies:
    - IPv4
    ipFamilyPolicy: SingleStack
    ports:
    - name: https
      nodePort: 30255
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
    creationTimestamp: "2026-12-27T14:49:44Z"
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
          f:ownerReferences:
            k:{"uid":"4b2049e4-bbbf-4be9-bd48-e9155f68277b"}: {}
        f:spec:
          f:egress: {}
          f:ingress: {}
          f:podSelector: {}
          f:policyTypes: {}
      manager: capk3s-hosted
      operation: Apply
      time: "2026-12-27T14:49:44Z"
    name: servers
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesHostedControlPlane
      name: servers
      uid: 4b2049e4-bbbf-4be9-bd48-e9155f68277b
    resourceVersion: "622"
    uid: 6f89a744-c780-41b2-9659-5d7016e93a85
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
    creationTimestamp: "2026-12-27T14:49:45Z"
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
            k:{"uid":"4b2049e4-bbbf-4be9-bd48-e9155f68277b"}: {}
        f:spec:
          f:maxUnavailable: {}
          f:selector: {}
          f:unhealthyPodEvictionPolicy: {}
      manager: capk3s-hosted
      operation: Apply
      time: "2026-12-27T14:49:45Z"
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
      time: "2026-12-27T14:50:02Z"
    name: servers
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesHostedControlPlane
      name: servers
      uid: 4b2049e4-bbbf-4be9-bd48-e9155f68277b
    resourceVersion: "752"
    uid: bc268019-a606-49ab-bd2e-a48f2e81d97d
  spec:
    maxUnavailable: 1
    selector:
      matchLabels:
        cluster.x-k8s.io/cluster-name: servers
        controlplane.cluster.x-k8s.io/k3s-hosted: servers
    unhealthyPodEvictionPolicy: AlwaysAllow
  status:
    conditions:
    - lastTransitionTime: "2026-12-27T14:50:02Z"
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
    creationTimestamp: "2026-12-27T14:49:45Z"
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
            k:{"uid":"4b2049e4-bbbf-4be9-bd48-e9155f68277b"}: {}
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
      time: "2026-12-27T14:49:54Z"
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
      time: "2026-12-27T14:49:54Z"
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
      time: "2026-12-27T14:50:02Z"
    name: servers
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesHostedControlPlane
      name: servers
      uid: 4b2049e4-bbbf-4be9-bd48-e9155f68277b
    resourceVersion: "754"
    uid: 33c7d896-e5f6-42e6-9dbe-3dd4e6324a65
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
          controlplane.cluster.x-k8s.io/k3s-revision: cd8eab8be7ac95c2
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
            1\nfi\n# shellcheck disable=SC2086 # ADDRESSES lists one IP address for
            each Pod.\nset -- $ADDRESSES\nshift \"${POD_NAME##*-}\"\nexec /bin/k3s
            server --config /config/config.yaml --advertise-address \"$1\"\n"
          env:
          - name: POD_NAME
            valueFrom:
              fieldRef:
                apiVersion: v1
                fieldPath: metadata.name
          - name: ADDRESSES
            value: 10.213.193.1
          - name: CLUSTER_UID
            value: b66c0a34-842c-4f67-b89e-1b2841a6eff0
          - name: HOME
            value: /tmp
          - name: SEED
            value: "false"
          - name: SERVER_VERSION
            value: v1.36.3+k3s1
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
    currentRevision: servers-7c7b4d64fd
    observedGeneration: 2
    readyReplicas: 1
    replicas: 1
    updateRevision: servers-5959c96775
    updatedReplicas: 1
kind: List
metadata:
  resourceVersion: ""
