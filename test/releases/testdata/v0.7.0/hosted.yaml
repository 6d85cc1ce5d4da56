apiVersion: v1
items:
- apiVersion: cluster.x-k8s.io/v1beta2
  kind: Cluster
  metadata:
    creationTimestamp: "2026-12-31T12:18:26Z"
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
      time: "2026-12-31T12:18:26Z"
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
      time: "2026-12-31T12:18:58Z"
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
      time: "2026-12-31T12:19:00Z"
    name: servers
    namespace: e2e-servers
    resourceVersion: "826"
    uid: 28e11b3e-45ca-444c-ba27-6d7503d27500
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
    - lastTransitionTime: "2026-12-31T12:19:00Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: Available
    - lastTransitionTime: "2026-12-31T12:19:00Z"
      message: ""
      observedGeneration: 2
      reason: ProbeSucceeded
      status: "True"
      type: RemoteConnectionProbe
    - lastTransitionTime: "2026-12-31T12:18:58Z"
      message: ""
      observedGeneration: 2
      reason: Ready
      status: "True"
      type: InfrastructureReady
    - lastTransitionTime: "2026-12-31T12:18:58Z"
      message: ""
      observedGeneration: 1
      reason: Initialized
      status: "True"
      type: ControlPlaneInitialized
    - lastTransitionTime: "2026-12-31T12:18:57Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: ControlPlaneAvailable
    - lastTransitionTime: "2026-12-31T12:18:34Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: WorkersAvailable
    - lastTransitionTime: "2026-12-31T12:18:28Z"
      message: ""
      observedGeneration: 2
      reason: NotRollingOut
      status: "False"
      type: RollingOut
    - lastTransitionTime: "2026-12-31T12:18:28Z"
      message: ""
      observedGeneration: 2
      reason: NotRemediating
      status: "False"
      type: Remediating
    - lastTransitionTime: "2026-12-31T12:18:28Z"
      message: ""
      observedGeneration: 2
      reason: NotScalingDown
      status: "False"
      type: ScalingDown
    - lastTransitionTime: "2026-12-31T12:18:31Z"
      message: ""
      observedGeneration: 2
      reason: NotScalingUp
      status: "False"
      type: ScalingUp
    - lastTransitionTime: "2026-12-31T12:18:28Z"
      message: ""
      observedGeneration: 2
      reason: NoReplicas
      status: "True"
      type: ControlPlaneMachinesReady
    - lastTransitionTime: "2026-12-31T12:18:28Z"
      message: ""
      observedGeneration: 2
      reason: NoReplicas
      status: "True"
      type: WorkerMachinesReady
    - lastTransitionTime: "2026-12-31T12:18:28Z"
      message: ""
      observedGeneration: 2
      reason: NoReplicas
      status: "True"
      type: ControlPlaneMachinesUpToDate
    - lastTransitionTime: "2026-12-31T12:18:28Z"
      message: ""
      observedGeneration: 2
      reason: NoReplicas
      status: "True"
      type: WorkerMachinesUpToDate
    - lastTransitionTime: "2026-12-31T12:18:27Z"
      message: ""
      observedGeneration: 2
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2026-12-31T12:18:28Z"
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
        - lastTransitionTime: "2026-12-31T12:18:58Z"
          status: "True"
          type: Ready
        - lastTransitionTime: "2026-12-31T12:18:58Z"
          status: "True"
          type: ControlPlaneInitialized
        - lastTransitionTime: "2026-12-31T12:18:58Z"
          status: "True"
          type: ControlPlaneReady
        - lastTransitionTime: "2026-12-31T12:18:58Z"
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
    creationTimestamp: "2026-12-31T12:18:26Z"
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
      time: "2026-12-31T12:18:26Z"
    - apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            .: {}
            f:cluster.x-k8s.io/cluster-name: {}
          f:ownerReferences:
            .: {}
            k:{"uid":"28e11b3e-45ca-444c-ba27-6d7503d27500"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2026-12-31T12:18:28Z"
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
      time: "2026-12-31T12:18:57Z"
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
      time: "2026-12-31T12:18:57Z"
    name: servers
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      name: servers
      uid: 28e11b3e-45ca-444c-ba27-6d7503d27500
    resourceVersion: "812"
    uid: e334e526-0629-43c8-bf46-430daab6c61e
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
      controlplane.cluster.x-k8s.io/k3s-initialized: '{"time":"2026-12-31T12:18:29Z","served":true,"clusterUID":"93cbd4a9-93a5-4dd2-894b-608b93c5dbc1","network":{"serviceCidr":["10.96.0.0/12"]},"certificates":{"ca":"00a92b3b50dcb9ca6022212a95e718753b1916493ad0bee4d8970b63aea6b232","ca-hash":"001774d91427492032ffdfdda3cb0726b71a95eb9df0bf549000ec97cd3cb675","cca":"ac2ec2b7b739cfa4f9a91e08dd0f3e30abd5a9f0724b28d9801608ef761f2333","etcd":"a4cb34f74bc6231620045262b4a3eec41f039299c8c2cf952874933259625a41","etcd-peer":"f36dae4325ce354e19c20771e6fde758a0f35f21e8e97eb4580545dd4546f8c7","proxy":"7467e46fd284b54bdbdc00c96a505d9920c43b49dcddb3f8f7b8151f20d19936","root":"a2cbdf9d46ffe5951f13bb966b3679133c8c714e15c55fcd83de87b9c2747e7d","sa":"cc520ec175cc71b0c75288efa50b933be3bd55d0b7407d6d841e2919f9e6abe9"}}'
      controlplane.cluster.x-k8s.io/k3s-records-revision: "1798719535"
    creationTimestamp: "2026-12-31T12:18:26Z"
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
      time: "2026-12-31T12:18:26Z"
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            .: {}
            f:cluster.x-k8s.io/cluster-name: {}
          f:ownerReferences:
            .: {}
            k:{"uid":"28e11b3e-45ca-444c-ba27-6d7503d27500"}: {}
      manager: cluster-api-core
      operation: Update
      time: "2026-12-31T12:18:28Z"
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
      time: "2026-12-31T12:18:56Z"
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
      time: "2026-12-31T12:18:57Z"
    name: servers
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      name: servers
      uid: 28e11b3e-45ca-444c-ba27-6d7503d27500
    resourceVersion: "814"
    uid: 39efdf06-7983-46cc-9630-1ee17fc7ca3e
  spec:
    controlPlaneEndpoint:
      host: 10.213.193.1
      port: 6443
    replicas: 1
    version: v1.36.3+k3s1
  status:
    availableReplicas: 1
    conditions:
    - lastTransitionTime: "2026-12-31T12:18:57Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: Available
    - lastTransitionTime: "2026-12-31T12:18:29Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: CertificatesAvailable
    - lastTransitionTime: "2026-12-31T12:18:57Z"
      message: ""
      observedGeneration: 2
      reason: Initialized
      status: "True"
      type: Initialized
    - lastTransitionTime: "2026-12-31T12:18:43Z"
      message: ""
      observedGeneration: 2
      reason: NotRollingOut
      status: "False"
      type: RollingOut
    - lastTransitionTime: "2026-12-31T12:18:29Z"
      message: ""
      observedGeneration: 2
      reason: NotScalingDown
      status: "False"
      type: ScalingDown
    - lastTransitionTime: "2026-12-31T12:18:30Z"
      message: ""
      observedGeneration: 2
      reason: NotScalingUp
      status: "False"
      type: ScalingUp
    - lastTransitionTime: "2026-12-31T12:18:29Z"
      message: ""
      observedGeneration: 2
      reason: Isolated
      status: "True"
      type: CertificatesIsolated
    - lastTransitionTime: "2026-12-31T12:18:30Z"
      message: ""
      observedGeneration: 2
      reason: Ready
      status: "True"
      type: ResourcesReady
    - lastTransitionTime: "2026-12-31T12:18:29Z"
      message: ""
      observedGeneration: 2
      reason: Valid
      status: "True"
      type: SpecValid
    - lastTransitionTime: "2026-12-31T12:18:29Z"
      message: ""
      observedGeneration: 2
      reason: Available
      status: "True"
      type: TokenAvailable
    - lastTransitionTime: "2026-12-31T12:18:28Z"
      message: ""
      observedGeneration: 2
      reason: NotPaused
      status: "False"
      type: Paused
    - lastTransitionTime: "2026-12-31T12:18:29Z"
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
    tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJwRENDQVV1Z0F3SUJBZ0lRYTYvK0kxQituTUpoL3JDWnhFYW1yREFLQmdncWhrak9QUVFEQWpBaE1SOHcKSFFZRFZRUUREQlpyTTNNdGNtOXZkQzFqWVVBeE56azROekU1TlRBNU1CNFhEVEkyTVRJek1URXlNVE15T1ZvWApEVE0yTVRJeU9ERXlNVGd5T1Zvd0l6RWhNQjhHQTFVRUF3d1lhek56TFhObGNuWmxjaTFqWVVBeE56azROekU1Ck5UQTVNRmt3RXdZSEtvWkl6ajBDQVFZSUtvWkl6ajBEQVFjRFFnQUVoNC9JSGsycS95QTRUNU1iQTVWbVZKYjgKVVJRd211dTNrbGZCMzZHVXhrLysvR21KRXEwb2NlOWhMOUU5RXJhYURKQ1M0cjdtSzVCSXcrdnlYTGl5VmFOagpNR0V3RGdZRFZSMFBBUUgvQkFRREFnR0dNQThHQTFVZEV3RUIvd1FGTUFNQkFmOHdIUVlEVlIwT0JCWUVGSzJwCjduKzdVRFFabFRpaHJ6UTRLZ3lwWUV5ZE1COEdBMVVkSXdRWU1CYUFGRUJDa0JVWExyQjh0QVpkZjQzNlFZS1oKSTk0Yk1Bb0dDQ3FHU000OUJBTUNBMGNBTUVRQ0lIWW5BN3d3UHRLQU5ocHBCRXFNeE1mK0hoZmZzeWQrSnpPcApsbE1vU05WQUFpQWsyRDVNYWNIUys5RUdNTUpQbG80QnFISk9OdTlHZmdlaW5VOE5GSTZEdnc9PQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCi0tLS0tQkVHSU4gQ0VSVElGSUNBVEUtLS0tLQpNSUlCaERDQ0FTcWdBd0lCQWdJUUk4WmorN0V5SnZYd0RQekF3aksrZGpBS0JnZ3Foa2pPUFFRREFqQWhNUjh3CkhRWURWUVFEREJack0zTXRjbTl2ZEMxallVQXhOems0TnpFNU5UQTVNQ0FYRFRJMk1USXpNVEV5TVRNeU9Wb1kKRHpJd05UWXhNakl6TVRJeE9ESTVXakFoTVI4d0hRWURWUVFEREJack0zTXRjbTl2ZEMxallVQXhOems0TnpFNQpOVEE1TUZrd0V3WUhLb1pJemowQ0FRWUlLb1pJemowREFRY0RRZ0FFTGZiaHpUQnk0Y1E3cW1PVVVMcEFqUGM1CmFjR0k5M1lNenpGMzJkOGtNQmViamQ4cjdNVG1BTk54TFoyZVZEMGFMVnRnVVFSY1NVdUFiUVVrMG1wSWpLTkMKTUVBd0RnWURWUjBQQVFIL0JBUURBZ0dHTUE4R0ExVWRFd0VCL3dRRk1BTUJBZjh3SFFZRFZSME9CQllFRkVCQwprQlVYTHJCOHRBWmRmNDM2UVlLWkk5NGJNQW9HQ0NxR1NNNDlCQU1DQTBnQU1FVUNJUUNzWWZjMGRzcVVMelROCllIYjhtMC8zRWhrWEkxTzBZWUxHUXJrWGc5ZFR5QUlnYXJXNGVsbVdUdmZDRDBucHVsOXZ6WHY5bENpWjljS2sKK3JobHMxWkZYeG89Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSU42S1NxMmRoRjBtME8vQ1pCWllhVE1ldC9vN2Ixbk00ZFVXbmg5S0syU3NvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFaDQvSUhrMnEveUE0VDVNYkE1Vm1WSmI4VVJRd211dTNrbGZCMzZHVXhrLysvR21KRXEwbwpjZTloTDlFOUVyYWFESkNTNHI3bUs1Qkl3K3Z5WExpeVZRPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2026-12-31T12:18:29Z"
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
            k:{"uid":"39efdf06-7983-46cc-9630-1ee17fc7ca3e"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-31T12:18:29Z"
    name: servers-ca
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesHostedControlPlane
      name: servers
      uid: 39efdf06-7983-46cc-9630-1ee17fc7ca3e
    resourceVersion: "673"
    uid: de431ab3-4888-494c-939b-38c272581646
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJwVENDQVV5Z0F3SUJBZ0lRWG94ekx6eE9KVHJyVE0rWGswd1RuREFLQmdncWhrak9QUVFEQWpBaU1TQXcKSGdZRFZRUUREQmRyTTNNdGNtOXZkQzFqWTJGQU1UYzVPRGN4T1RVd09UQWVGdzB5TmpFeU16RXhNakV6TWpsYQpGdzB6TmpFeU1qZ3hNakU0TWpsYU1DTXhJVEFmQmdOVkJBTU1HR3N6Y3kxamJHbGxiblF0WTJGQU1UYzVPRGN4Ck9UVXdPVEJaTUJNR0J5cUdTTTQ5QWdFR0NDcUdTTTQ5QXdFSEEwSUFCQlZtVXZ0L3U2Y1NFR1d1UVVxS284NVUKUkZxUyt5d3JaNG5KNEpxdUlvbW51T1dIYUM4K3FGV3Y2VFM1dW1STHpPWlAybXJJQ2graTU2R1dNc212djJxagpZekJoTUE0R0ExVWREd0VCL3dRRUF3SUJoakFQQmdOVkhSTUJBZjhFQlRBREFRSC9NQjBHQTFVZERnUVdCQlMrCnVvRFlyZzZKWVhMTTZNWm1UUVh2Rk5acFFEQWZCZ05WSFNNRUdEQVdnQlNkYm5FQ0dWU285Qm5KczFZQUpiRG0KUWU3bTNUQUtCZ2dxaGtqT1BRUURBZ05IQURCRUFpQm8zMkxGLzJVQ3RwekQzOC8xL2F3V25tYXRkZ01PQTQ4cwpMQ0lIRXRZRkNnSWdRWGRvNlloUTFZTnRPZUl1aDVOSUtrQnVTS1lpb0VVYmk1RDd2RjVoZnY4PQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCi0tLS0tQkVHSU4gQ0VSVElGSUNBVEUtLS0tLQpNSUlCaHpDQ0FTeWdBd0lCQWdJUUdySklxOVFQRlhsV3lCdGJaMDFTQURBS0JnZ3Foa2pPUFFRREFqQWlNU0F3CkhnWURWUVFEREJkck0zTXRjbTl2ZEMxalkyRkFNVGM1T0RjeE9UVXdPVEFnRncweU5qRXlNekV4TWpFek1qbGEKR0E4eU1EVTJNVEl5TXpFeU1UZ3lPVm93SWpFZ01CNEdBMVVFQXd3WGF6TnpMWEp2YjNRdFkyTmhRREUzT1RnMwpNVGsxTURrd1dUQVRCZ2NxaGtqT1BRSUJCZ2dxaGtqT1BRTUJCd05DQUFScVMwajR6cFB6OVcxSEdYb2tkb0J2ClBYRG9jdEEvWTdKa09rOFhxN1YvWmNjVmp4NjdwMXlPNVJnNlBCLzE2QUVZY3gyVWZBY0Mrc25IdmtrS1lCbUcKbzBJd1FEQU9CZ05WSFE4QkFmOEVCQU1DQVlZd0R3WURWUjBUQVFIL0JBVXdBd0VCL3pBZEJnTlZIUTRFRmdRVQpuVzV4QWhsVXFQUVp5Yk5XQUNXdzVrSHU1dDB3Q2dZSUtvWkl6ajBFQXdJRFNRQXdSZ0loQVA0SmNvS0hwMklyCnBkeU9KU3N4Mm1VZVh5L1dkY0NRejlieWhkT2I2SjlkQWlFQTYwR3cvUkdLR2RDVnY1NFR0Z09nbkMyNUNIUVQKdkhVTVVmMm9RNHliaTBFPQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCg==
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUticFNYNVhmOExNS2RVMENUbm5ZZ2dBRmQ2VjdFV2Q4ek5Dejh3MHpyVGlvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFRldaUyszKzdweElRWmE1QlNvcWp6bFJFV3BMN0xDdG5pY25nbXE0aWlhZTQ1WWRvTHo2bwpWYS9wTkxtNlpFdk01ay9hYXNnS0g2TG5vWll5eWErL2FnPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2026-12-31T12:18:29Z"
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
            k:{"uid":"39efdf06-7983-46cc-9630-1ee17fc7ca3e"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-31T12:18:29Z"
    name: servers-cca
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesHostedControlPlane
      name: servers
      uid: 39efdf06-7983-46cc-9630-1ee17fc7ca3e
    resourceVersion: "674"
    uid: f96f1264-88ff-487d-979b-61b1ccbad178
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJxVENDQVU2Z0F3SUJBZ0lRSjNHYzMxRzhNNzNTZmI4enVqVGpQakFLQmdncWhrak9QUVFEQWpBak1TRXcKSHdZRFZRUUREQmhyTTNNdGNtOXZkQzFsZEdOa1FERTNPVGczTVRrMU1Ea3dIaGNOTWpZeE1qTXhNVEl4TXpJNQpXaGNOTXpZeE1qSTRNVEl4T0RJNVdqQWtNU0l3SUFZRFZRUUREQmxsZEdOa0xYTmxjblpsY2kxallVQXhOems0Ck56RTVOVEE1TUZrd0V3WUhLb1pJemowQ0FRWUlLb1pJemowREFRY0RRZ0FFMllEVG0rYnB4ZjhwKzJrK1JJbjIKWnMzTkVSWEd0ay9wYTUrOEhwS21Odkh2OXRNOC9Nalc1SkhXQjFaWHBSTCtYV0ttN0tKNTIrWHByVHB4UXlXUQpUNk5qTUdFd0RnWURWUjBQQVFIL0JBUURBZ0dHTUE4R0ExVWRFd0VCL3dRRk1BTUJBZjh3SFFZRFZSME9CQllFCkZIRVlPaXJ2dXBsQmp2T2JIbXNjeVhQNG9WRDJNQjhHQTFVZEl3UVlNQmFBRkZkeENMYUsyQkhnU3Jsdk9CM3EKcU5PVFVJenJNQW9HQ0NxR1NNNDlCQU1DQTBrQU1FWUNJUUQ2NFRmSFZpdUV4MFA4RGFodDZCQm03MkZtUlpobwp2SGEvZGo2OEd6ZCswQUloQU16aEgycjRBcSs5U1pSaDVGbDFXakt1dWowMmdoTFp1SDhQZ1g1OGY1YWQKLS0tLS1FTkQgQ0VSVElGSUNBVEUtLS0tLQotLS0tLUJFR0lOIENFUlRJRklDQVRFLS0tLS0KTUlJQmlUQ0NBUzZnQXdJQkFnSVFRNm50ZWd0S2ZEd2wvRGtLamgzS2dUQUtCZ2dxaGtqT1BRUURBakFqTVNFdwpId1lEVlFRRERCaHJNM010Y205dmRDMWxkR05rUURFM09UZzNNVGsxTURrd0lCY05Nall4TWpNeE1USXhNekk1CldoZ1BNakExTmpFeU1qTXhNakU0TWpsYU1DTXhJVEFmQmdOVkJBTU1HR3N6Y3kxeWIyOTBMV1YwWTJSQU1UYzUKT0RjeE9UVXdPVEJaTUJNR0J5cUdTTTQ5QWdFR0NDcUdTTTQ5QXdFSEEwSUFCUEI2NXkzVWtGNWRpSGlTQ1UvbgpCaXZJTWpGZGh6dkFiOExaMmdPQkNTYVI1ZmlRT1V2L3QyK1ZqMHo3UzVjTDVDam9tNURZQzBoU3ZOSkNCbFV2CnhUS2pRakJBTUE0R0ExVWREd0VCL3dRRUF3SUJoakFQQmdOVkhSTUJBZjhFQlRBREFRSC9NQjBHQTFVZERnUVcKQkJSWGNRaTJpdGdSNEVxNWJ6Z2Q2cWpUazFDTTZ6QUtCZ2dxaGtqT1BRUURBZ05KQURCR0FpRUFnVzZ5QWZCbgoyZEd5Y3ZtMU5oZWZJQjlXeXlTOTVjWGgxUzNuSFZGV2kvQUNJUURZQjk4V2lISTZQRXhXTDRFVVB1VTRzYlB3CnhxVEN5ZzViR3RPL25nZHE2dz09Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSU02bit3aTNML0NWMFpzWDdocTN5K0c4Z25WZ2h6THFRN0dyRnVBK2FYM2dvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFMllEVG0rYnB4ZjhwKzJrK1JJbjJaczNORVJYR3RrL3BhNSs4SHBLbU52SHY5dE04L01qVwo1SkhXQjFaWHBSTCtYV0ttN0tKNTIrWHByVHB4UXlXUVR3PT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2026-12-31T12:18:29Z"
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
            k:{"uid":"39efdf06-7983-46cc-9630-1ee17fc7ca3e"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-31T12:18:29Z"
    name: servers-etcd
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesHostedControlPlane
      name: servers
      uid: 39efdf06-7983-46cc-9630-1ee17fc7ca3e
    resourceVersion: "675"
    uid: 313c3a3f-8352-4843-9d91-bc14131075dd
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJxekNDQVZHZ0F3SUJBZ0lRR2RudnQxR29XN3dPYnJlSFNnZFhsekFLQmdncWhrak9QUVFEQWpBb01TWXcKSkFZRFZRUUREQjFyTTNNdGNtOXZkQzFsZEdOa0xYQmxaWEpBTVRjNU9EY3hPVFV3T1RBZUZ3MHlOakV5TXpFeApNakV6TWpsYUZ3MHpOakV5TWpneE1qRTRNamxhTUNJeElEQWVCZ05WQkFNTUYyVjBZMlF0Y0dWbGNpMWpZVUF4Ck56azROekU1TlRBNU1Ga3dFd1lIS29aSXpqMENBUVlJS29aSXpqMERBUWNEUWdBRU9sZWVHQU0wVlEyRWlZczMKVFV6NTRPSVQxbjU3VHdvNktzRWFLVVJmOE5oVzlWRkdZS3Y3ZGtHTkRxclgzZXhpaTNrUlg3WHljV09aYWxENQpPeW1ESzZOak1HRXdEZ1lEVlIwUEFRSC9CQVFEQWdHR01BOEdBMVVkRXdFQi93UUZNQU1CQWY4d0hRWURWUjBPCkJCWUVGSmd6aG9RSGZpaE5MSnFMb0xCM0d2R1BsWk1JTUI4R0ExVWRJd1FZTUJhQUZNN0MraUF5ZDcyZ0hSdE8KQ1Q3WTRuWWhsK2FTTUFvR0NDcUdTTTQ5QkFNQ0EwZ0FNRVVDSURvMVJyemZuZGZIMFZma2g4dXMwZjJ0aThyaQoyRDlCRUFNTC9YOU53ekhwQWlFQW5yekxGUkxQK3BaM0ZreUpMTTFNQjJPZEFobVcvODBGbTVtU2w0a1FXQ0U9Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0KLS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJrVENDQVRpZ0F3SUJBZ0lRS200dEhCRkpuYzY4UVFPc2c0QlBaREFLQmdncWhrak9QUVFEQWpBb01TWXcKSkFZRFZRUUREQjFyTTNNdGNtOXZkQzFsZEdOa0xYQmxaWEpBTVRjNU9EY3hPVFV3T1RBZ0Z3MHlOakV5TXpFeApNakV6TWpsYUdBOHlNRFUyTVRJeU16RXlNVGd5T1Zvd0tERW1NQ1FHQTFVRUF3d2Rhek56TFhKdmIzUXRaWFJqClpDMXdaV1Z5UURFM09UZzNNVGsxTURrd1dUQVRCZ2NxaGtqT1BRSUJCZ2dxaGtqT1BRTUJCd05DQUFSTXNQbzcKb3ErQVBBdGdmVkpkV2lFdlVCbG9qVnFxaWJRd1NIZ0lRMnp0VElqL1ZseFRQSlF2eFVPUzZhR0RyL0hSUDhBcgpWMGdYd0xWTHVmMEdOR1RHbzBJd1FEQU9CZ05WSFE4QkFmOEVCQU1DQVlZd0R3WURWUjBUQVFIL0JBVXdBd0VCCi96QWRCZ05WSFE0RUZnUVV6c0w2SURKM3ZhQWRHMDRKUHRqaWRpR1g1cEl3Q2dZSUtvWkl6ajBFQXdJRFJ3QXcKUkFJZ0Fpc1pFQmNlZDhJVk93NCt4ZWhER3BIYTBWdXdpcjkwcUtsRTd3cHhXWVFDSUVTSUllbHlhMzAyaStLSAp5UDFLNWRla0VSM0tUeU9BN2draXhzQk9iN0VBCi0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSURoc0JSdGlieWl3NjdTTElKdmpnMWVwUHVhQzRtMHdHSFBYaU10Mm5RWWVvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFT2xlZUdBTTBWUTJFaVlzM1RVejU0T0lUMW41N1R3bzZLc0VhS1VSZjhOaFc5VkZHWUt2Nwpka0dORHFyWDNleGlpM2tSWDdYeWNXT1phbEQ1T3ltREt3PT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2026-12-31T12:18:29Z"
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
            k:{"uid":"39efdf06-7983-46cc-9630-1ee17fc7ca3e"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-31T12:18:29Z"
    name: servers-etcd-peer
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesHostedControlPlane
      name: servers
      uid: 39efdf06-7983-46cc-9630-1ee17fc7ca3e
    resourceVersion: "676"
    uid: 1e32ac2a-4015-4526-8128-139451ae44be
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    agent-token: YmMyMzFhM2E4YWI1NTFlMzllNTNlNGI2NjNlNjIwNjQ=
    config.yaml: YWR2ZXJ0aXNlLXBvcnQ6IDY0NDMKYWdlbnQtdG9rZW46ICJiYzIzMWEzYThhYjU1MWUzOWU1M2U0YjY2M2U2MjA2NCIKY2x1c3Rlci1jaWRyOgogIC0gIjEwLjQyLjAuMC8xNiIKZGF0YS1kaXI6ICIvdmFyL2xpYi9yYW5jaGVyL2szcyIKZGlzYWJsZS1hZ2VudDogdHJ1ZQpkaXNhYmxlLWNsb3VkLWNvbnRyb2xsZXI6IHRydWUKZWdyZXNzLXNlbGVjdG9yLW1vZGU6ICJjbHVzdGVyIgpzZXJ2aWNlLWNpZHI6CiAgLSAiMTAuOTYuMC4wLzEyIgp0bHMtc2FuOgogIC0gIjEwLjIxMy4xOTMuMSIKdG9rZW46ICI2NDg0YWUyMmY3M2I4ZjYxOWY0NmRjYzVmNTZhMDc0YSIKd3JpdGUta3ViZWNvbmZpZzogIi90bXAva3ViZWNvbmZpZyIK
    token: NjQ4NGFlMjJmNzNiOGY2MTlmNDZkY2M1ZjU2YTA3NGE=
  kind: Secret
  metadata:
    creationTimestamp: "2026-12-31T12:18:30Z"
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
      time: "2026-12-31T12:18:30Z"
    name: servers-hosted-config
    namespace: e2e-servers
    resourceVersion: "699"
    uid: a1f70f73-fb70-4536-a164-ee7ca871bee2
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    server_tls_client-ca.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJwVENDQVV5Z0F3SUJBZ0lRWG94ekx6eE9KVHJyVE0rWGswd1RuREFLQmdncWhrak9QUVFEQWpBaU1TQXcKSGdZRFZRUUREQmRyTTNNdGNtOXZkQzFqWTJGQU1UYzVPRGN4T1RVd09UQWVGdzB5TmpFeU16RXhNakV6TWpsYQpGdzB6TmpFeU1qZ3hNakU0TWpsYU1DTXhJVEFmQmdOVkJBTU1HR3N6Y3kxamJHbGxiblF0WTJGQU1UYzVPRGN4Ck9UVXdPVEJaTUJNR0J5cUdTTTQ5QWdFR0NDcUdTTTQ5QXdFSEEwSUFCQlZtVXZ0L3U2Y1NFR1d1UVVxS284NVUKUkZxUyt5d3JaNG5KNEpxdUlvbW51T1dIYUM4K3FGV3Y2VFM1dW1STHpPWlAybXJJQ2graTU2R1dNc212djJxagpZekJoTUE0R0ExVWREd0VCL3dRRUF3SUJoakFQQmdOVkhSTUJBZjhFQlRBREFRSC9NQjBHQTFVZERnUVdCQlMrCnVvRFlyZzZKWVhMTTZNWm1UUVh2Rk5acFFEQWZCZ05WSFNNRUdEQVdnQlNkYm5FQ0dWU285Qm5KczFZQUpiRG0KUWU3bTNUQUtCZ2dxaGtqT1BRUURBZ05IQURCRUFpQm8zMkxGLzJVQ3RwekQzOC8xL2F3V25tYXRkZ01PQTQ4cwpMQ0lIRXRZRkNnSWdRWGRvNlloUTFZTnRPZUl1aDVOSUtrQnVTS1lpb0VVYmk1RDd2RjVoZnY4PQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCi0tLS0tQkVHSU4gQ0VSVElGSUNBVEUtLS0tLQpNSUlCaHpDQ0FTeWdBd0lCQWdJUUdySklxOVFQRlhsV3lCdGJaMDFTQURBS0JnZ3Foa2pPUFFRREFqQWlNU0F3CkhnWURWUVFEREJkck0zTXRjbTl2ZEMxalkyRkFNVGM1T0RjeE9UVXdPVEFnRncweU5qRXlNekV4TWpFek1qbGEKR0E4eU1EVTJNVEl5TXpFeU1UZ3lPVm93SWpFZ01CNEdBMVVFQXd3WGF6TnpMWEp2YjNRdFkyTmhRREUzT1RnMwpNVGsxTURrd1dUQVRCZ2NxaGtqT1BRSUJCZ2dxaGtqT1BRTUJCd05DQUFScVMwajR6cFB6OVcxSEdYb2tkb0J2ClBYRG9jdEEvWTdKa09rOFhxN1YvWmNjVmp4NjdwMXlPNVJnNlBCLzE2QUVZY3gyVWZBY0Mrc25IdmtrS1lCbUcKbzBJd1FEQU9CZ05WSFE4QkFmOEVCQU1DQVlZd0R3WURWUjBUQVFIL0JBVXdBd0VCL3pBZEJnTlZIUTRFRmdRVQpuVzV4QWhsVXFQUVp5Yk5XQUNXdzVrSHU1dDB3Q2dZSUtvWkl6ajBFQXdJRFNRQXdSZ0loQVA0SmNvS0hwMklyCnBkeU9KU3N4Mm1VZVh5L1dkY0NRejlieWhkT2I2SjlkQWlFQTYwR3cvUkdLR2RDVnY1NFR0Z09nbkMyNUNIUVQKdkhVTVVmMm9RNHliaTBFPQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCg==
    server_tls_client-ca.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUticFNYNVhmOExNS2RVMENUbm5ZZ2dBRmQ2VjdFV2Q4ek5Dejh3MHpyVGlvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFRldaUyszKzdweElRWmE1QlNvcWp6bFJFV3BMN0xDdG5pY25nbXE0aWlhZTQ1WWRvTHo2bwpWYS9wTkxtNlpFdk01ay9hYXNnS0g2TG5vWll5eWErL2FnPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
    server_tls_etcd_peer-ca.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJxekNDQVZHZ0F3SUJBZ0lRR2RudnQxR29XN3dPYnJlSFNnZFhsekFLQmdncWhrak9QUVFEQWpBb01TWXcKSkFZRFZRUUREQjFyTTNNdGNtOXZkQzFsZEdOa0xYQmxaWEpBTVRjNU9EY3hPVFV3T1RBZUZ3MHlOakV5TXpFeApNakV6TWpsYUZ3MHpOakV5TWpneE1qRTRNamxhTUNJeElEQWVCZ05WQkFNTUYyVjBZMlF0Y0dWbGNpMWpZVUF4Ck56azROekU1TlRBNU1Ga3dFd1lIS29aSXpqMENBUVlJS29aSXpqMERBUWNEUWdBRU9sZWVHQU0wVlEyRWlZczMKVFV6NTRPSVQxbjU3VHdvNktzRWFLVVJmOE5oVzlWRkdZS3Y3ZGtHTkRxclgzZXhpaTNrUlg3WHljV09aYWxENQpPeW1ESzZOak1HRXdEZ1lEVlIwUEFRSC9CQVFEQWdHR01BOEdBMVVkRXdFQi93UUZNQU1CQWY4d0hRWURWUjBPCkJCWUVGSmd6aG9RSGZpaE5MSnFMb0xCM0d2R1BsWk1JTUI4R0ExVWRJd1FZTUJhQUZNN0MraUF5ZDcyZ0hSdE8KQ1Q3WTRuWWhsK2FTTUFvR0NDcUdTTTQ5QkFNQ0EwZ0FNRVVDSURvMVJyemZuZGZIMFZma2g4dXMwZjJ0aThyaQoyRDlCRUFNTC9YOU53ekhwQWlFQW5yekxGUkxQK3BaM0ZreUpMTTFNQjJPZEFobVcvODBGbTVtU2w0a1FXQ0U9Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0KLS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJrVENDQVRpZ0F3SUJBZ0lRS200dEhCRkpuYzY4UVFPc2c0QlBaREFLQmdncWhrak9QUVFEQWpBb01TWXcKSkFZRFZRUUREQjFyTTNNdGNtOXZkQzFsZEdOa0xYQmxaWEpBTVRjNU9EY3hPVFV3T1RBZ0Z3MHlOakV5TXpFeApNakV6TWpsYUdBOHlNRFUyTVRJeU16RXlNVGd5T1Zvd0tERW1NQ1FHQTFVRUF3d2Rhek56TFhKdmIzUXRaWFJqClpDMXdaV1Z5UURFM09UZzNNVGsxTURrd1dUQVRCZ2NxaGtqT1BRSUJCZ2dxaGtqT1BRTUJCd05DQUFSTXNQbzcKb3ErQVBBdGdmVkpkV2lFdlVCbG9qVnFxaWJRd1NIZ0lRMnp0VElqL1ZseFRQSlF2eFVPUzZhR0RyL0hSUDhBcgpWMGdYd0xWTHVmMEdOR1RHbzBJd1FEQU9CZ05WSFE4QkFmOEVCQU1DQVlZd0R3WURWUjBUQVFIL0JBVXdBd0VCCi96QWRCZ05WSFE0RUZnUVV6c0w2SURKM3ZhQWRHMDRKUHRqaWRpR1g1cEl3Q2dZSUtvWkl6ajBFQXdJRFJ3QXcKUkFJZ0Fpc1pFQmNlZDhJVk93NCt4ZWhER3BIYTBWdXdpcjkwcUtsRTd3cHhXWVFDSUVTSUllbHlhMzAyaStLSAp5UDFLNWRla0VSM0tUeU9BN2draXhzQk9iN0VBCi0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K
    server_tls_etcd_peer-ca.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSURoc0JSdGlieWl3NjdTTElKdmpnMWVwUHVhQzRtMHdHSFBYaU10Mm5RWWVvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFT2xlZUdBTTBWUTJFaVlzM1RVejU0T0lUMW41N1R3bzZLc0VhS1VSZjhOaFc5VkZHWUt2Nwpka0dORHFyWDNleGlpM2tSWDdYeWNXT1phbEQ1T3ltREt3PT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
    server_tls_etcd_server-ca.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJxVENDQVU2Z0F3SUJBZ0lRSjNHYzMxRzhNNzNTZmI4enVqVGpQakFLQmdncWhrak9QUVFEQWpBak1TRXcKSHdZRFZRUUREQmhyTTNNdGNtOXZkQzFsZEdOa1FERTNPVGczTVRrMU1Ea3dIaGNOTWpZeE1qTXhNVEl4TXpJNQpXaGNOTXpZeE1qSTRNVEl4T0RJNVdqQWtNU0l3SUFZRFZRUUREQmxsZEdOa0xYTmxjblpsY2kxallVQXhOems0Ck56RTVOVEE1TUZrd0V3WUhLb1pJemowQ0FRWUlLb1pJemowREFRY0RRZ0FFMllEVG0rYnB4ZjhwKzJrK1JJbjIKWnMzTkVSWEd0ay9wYTUrOEhwS21Odkh2OXRNOC9Nalc1SkhXQjFaWHBSTCtYV0ttN0tKNTIrWHByVHB4UXlXUQpUNk5qTUdFd0RnWURWUjBQQVFIL0JBUURBZ0dHTUE4R0ExVWRFd0VCL3dRRk1BTUJBZjh3SFFZRFZSME9CQllFCkZIRVlPaXJ2dXBsQmp2T2JIbXNjeVhQNG9WRDJNQjhHQTFVZEl3UVlNQmFBRkZkeENMYUsyQkhnU3Jsdk9CM3EKcU5PVFVJenJNQW9HQ0NxR1NNNDlCQU1DQTBrQU1FWUNJUUQ2NFRmSFZpdUV4MFA4RGFodDZCQm03MkZtUlpobwp2SGEvZGo2OEd6ZCswQUloQU16aEgycjRBcSs5U1pSaDVGbDFXakt1dWowMmdoTFp1SDhQZ1g1OGY1YWQKLS0tLS1FTkQgQ0VSVElGSUNBVEUtLS0tLQotLS0tLUJFR0lOIENFUlRJRklDQVRFLS0tLS0KTUlJQmlUQ0NBUzZnQXdJQkFnSVFRNm50ZWd0S2ZEd2wvRGtLamgzS2dUQUtCZ2dxaGtqT1BRUURBakFqTVNFdwpId1lEVlFRRERCaHJNM010Y205dmRDMWxkR05rUURFM09UZzNNVGsxTURrd0lCY05Nall4TWpNeE1USXhNekk1CldoZ1BNakExTmpFeU1qTXhNakU0TWpsYU1DTXhJVEFmQmdOVkJBTU1HR3N6Y3kxeWIyOTBMV1YwWTJSQU1UYzUKT0RjeE9UVXdPVEJaTUJNR0J5cUdTTTQ5QWdFR0NDcUdTTTQ5QXdFSEEwSUFCUEI2NXkzVWtGNWRpSGlTQ1UvbgpCaXZJTWpGZGh6dkFiOExaMmdPQkNTYVI1ZmlRT1V2L3QyK1ZqMHo3UzVjTDVDam9tNURZQzBoU3ZOSkNCbFV2CnhUS2pRakJBTUE0R0ExVWREd0VCL3dRRUF3SUJoakFQQmdOVkhSTUJBZjhFQlRBREFRSC9NQjBHQTFVZERnUVcKQkJSWGNRaTJpdGdSNEVxNWJ6Z2Q2cWpUazFDTTZ6QUtCZ2dxaGtqT1BRUURBZ05KQURCR0FpRUFnVzZ5QWZCbgoyZEd5Y3ZtMU5oZWZJQjlXeXlTOTVjWGgxUzNuSFZGV2kvQUNJUURZQjk4V2lISTZQRXhXTDRFVVB1VTRzYlB3CnhxVEN5ZzViR3RPL25nZHE2dz09Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K
    server_tls_etcd_server-ca.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSU02bit3aTNML0NWMFpzWDdocTN5K0c4Z25WZ2h6THFRN0dyRnVBK2FYM2dvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFMllEVG0rYnB4ZjhwKzJrK1JJbjJaczNORVJYR3RrL3BhNSs4SHBLbU52SHY5dE04L01qVwo1SkhXQjFaWHBSTCtYV0ttN0tKNTIrWHByVHB4UXlXUVR3PT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
    server_tls_request-header-ca.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJzRENDQVZhZ0F3SUJBZ0lRRU1uL2N1dTQxaitESzlhMVB3d1ZWREFLQmdncWhrak9QUVFEQWpBa01TSXcKSUFZRFZRUUREQmxyTTNNdGNtOXZkQzF3Y205NGVVQXhOems0TnpFNU5UQTVNQjRYRFRJMk1USXpNVEV5TVRNeQpPVm9YRFRNMk1USXlPREV5TVRneU9Wb3dLekVwTUNjR0ExVUVBd3dnYXpOekxYSmxjWFZsYzNRdGFHVmhaR1Z5CkxXTmhRREUzT1RnM01UazFNRGt3V1RBVEJnY3Foa2pPUFFJQkJnZ3Foa2pPUFFNQkJ3TkNBQVJieEtRcHA3bDgKRVBJK0lsa0JXWHN6LzdkbmNCUlpBUDNUUElQMFlVSmtEZVk0T0VJZTlwcm1nOStXdW8vK3VaKzBSenMwaTVoVwpURSs3Y29UdGFNY0hvMk13WVRBT0JnTlZIUThCQWY4RUJBTUNBWVl3RHdZRFZSMFRBUUgvQkFVd0F3RUIvekFkCkJnTlZIUTRFRmdRVWFGcFR4VzZITk1scC92R3FpZVgzRTRlWUxlMHdId1lEVlIwakJCZ3dGb0FVRDJmc2xQV2EKR0xOVlhiaFRtdVJVWVA1MlN2Y3dDZ1lJS29aSXpqMEVBd0lEU0FBd1JRSWhBTEhCVmg4YThNd3FXbWw5eVZadgoyMW9NMW53TlBvOEh6WW9UVmNtdXNHclFBaUJZQzNYL1YyWmJ0bllBSUp4VWRFYmhIU2Y2bEZkeS9qMldiQTdWCjN4c3dGdz09Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0KLS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJpVENDQVRDZ0F3SUJBZ0lRVEQ4TWxES1ROeXNsZEFPTUZWbXFhREFLQmdncWhrak9QUVFEQWpBa01TSXcKSUFZRFZRUUREQmxyTTNNdGNtOXZkQzF3Y205NGVVQXhOems0TnpFNU5UQTVNQ0FYRFRJMk1USXpNVEV5TVRNeQpPVm9ZRHpJd05UWXhNakl6TVRJeE9ESTVXakFrTVNJd0lBWURWUVFEREJsck0zTXRjbTl2ZEMxd2NtOTRlVUF4Ck56azROekU1TlRBNU1Ga3dFd1lIS29aSXpqMENBUVlJS29aSXpqMERBUWNEUWdBRWtxZTgwelEva0E3SlRYbFcKdXlWR1JjbE85cDZVcG5aZU1MR3lvVFVHL1RDNHZrcktQclY0amRUejlhZnpVT1cwT0lNc0FURjIrMlJKVTVWSwpSd1dRZnFOQ01FQXdEZ1lEVlIwUEFRSC9CQVFEQWdHR01BOEdBMVVkRXdFQi93UUZNQU1CQWY4d0hRWURWUjBPCkJCWUVGQTluN0pUMW1oaXpWVjI0VTVya1ZHRCtka3IzTUFvR0NDcUdTTTQ5QkFNQ0EwY0FNRVFDSUV3WWVNVDIKT04yeDFlS2lnbG10eStnMitWb2xqSTZTL3hGM1N3cWxxUWkrQWlCRzR1SmJQMmwrSDNIWWVMSDJkMVZoVW1adQpqZDM3WXZ6ejNSK0FudGVUNWc9PQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCg==
    server_tls_request-header-ca.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUUzaE01VW1oZzJtWDBPL2o3bkUyMk9TYklPR1Z5SThSZzVZeEZIV000bm5vQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFVzhTa0thZTVmQkR5UGlKWkFWbDdNLyszWjNBVVdRRDkwenlEOUdGQ1pBM21PRGhDSHZhYQo1b1BmbHJxUC9ybWZ0RWM3Tkl1WVZreFB1M0tFN1dqSEJ3PT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
    server_tls_server-ca.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJwRENDQVV1Z0F3SUJBZ0lRYTYvK0kxQituTUpoL3JDWnhFYW1yREFLQmdncWhrak9QUVFEQWpBaE1SOHcKSFFZRFZRUUREQlpyTTNNdGNtOXZkQzFqWVVBeE56azROekU1TlRBNU1CNFhEVEkyTVRJek1URXlNVE15T1ZvWApEVE0yTVRJeU9ERXlNVGd5T1Zvd0l6RWhNQjhHQTFVRUF3d1lhek56TFhObGNuWmxjaTFqWVVBeE56azROekU1Ck5UQTVNRmt3RXdZSEtvWkl6ajBDQVFZSUtvWkl6ajBEQVFjRFFnQUVoNC9JSGsycS95QTRUNU1iQTVWbVZKYjgKVVJRd211dTNrbGZCMzZHVXhrLysvR21KRXEwb2NlOWhMOUU5RXJhYURKQ1M0cjdtSzVCSXcrdnlYTGl5VmFOagpNR0V3RGdZRFZSMFBBUUgvQkFRREFnR0dNQThHQTFVZEV3RUIvd1FGTUFNQkFmOHdIUVlEVlIwT0JCWUVGSzJwCjduKzdVRFFabFRpaHJ6UTRLZ3lwWUV5ZE1COEdBMVVkSXdRWU1CYUFGRUJDa0JVWExyQjh0QVpkZjQzNlFZS1oKSTk0Yk1Bb0dDQ3FHU000OUJBTUNBMGNBTUVRQ0lIWW5BN3d3UHRLQU5ocHBCRXFNeE1mK0hoZmZzeWQrSnpPcApsbE1vU05WQUFpQWsyRDVNYWNIUys5RUdNTUpQbG80QnFISk9OdTlHZmdlaW5VOE5GSTZEdnc9PQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCi0tLS0tQkVHSU4gQ0VSVElGSUNBVEUtLS0tLQpNSUlCaERDQ0FTcWdBd0lCQWdJUUk4WmorN0V5SnZYd0RQekF3aksrZGpBS0JnZ3Foa2pPUFFRREFqQWhNUjh3CkhRWURWUVFEREJack0zTXRjbTl2ZEMxallVQXhOems0TnpFNU5UQTVNQ0FYRFRJMk1USXpNVEV5TVRNeU9Wb1kKRHpJd05UWXhNakl6TVRJeE9ESTVXakFoTVI4d0hRWURWUVFEREJack0zTXRjbTl2ZEMxallVQXhOems0TnpFNQpOVEE1TUZrd0V3WUhLb1pJemowQ0FRWUlLb1pJemowREFRY0RRZ0FFTGZiaHpUQnk0Y1E3cW1PVVVMcEFqUGM1CmFjR0k5M1lNenpGMzJkOGtNQmViamQ4cjdNVG1BTk54TFoyZVZEMGFMVnRnVVFSY1NVdUFiUVVrMG1wSWpLTkMKTUVBd0RnWURWUjBQQVFIL0JBUURBZ0dHTUE4R0ExVWRFd0VCL3dRRk1BTUJBZjh3SFFZRFZSME9CQllFRkVCQwprQlVYTHJCOHRBWmRmNDM2UVlLWkk5NGJNQW9HQ0NxR1NNNDlCQU1DQTBnQU1FVUNJUUNzWWZjMGRzcVVMelROCllIYjhtMC8zRWhrWEkxTzBZWUxHUXJrWGc5ZFR5QUlnYXJXNGVsbVdUdmZDRDBucHVsOXZ6WHY5bENpWjljS2sKK3JobHMxWkZYeG89Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K
    server_tls_server-ca.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSU42S1NxMmRoRjBtME8vQ1pCWllhVE1ldC9vN2Ixbk00ZFVXbmg5S0syU3NvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFaDQvSUhrMnEveUE0VDVNYkE1Vm1WSmI4VVJRd211dTNrbGZCMzZHVXhrLysvR21KRXEwbwpjZTloTDlFOUVyYWFESkNTNHI3bUs1Qkl3K3Z5WExpeVZRPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
    server_tls_service.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUs2cUY4R1MvTzQwbjk0Z1N6MTZPaDdzTnhxN1RMd0g2NU9JVU9ubW5UNmRvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFZy9vYXdVdVU5SCtsSWRxTDBnZmdIR21xOGRpOHJFNkt2ZnNUWFp2QkRQNFArRDA4TkJPSQpaci8zQko5R09qb2F5V1NDbDVyKzBkL2p5eHNRcWdybGhBPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2026-12-31T12:18:29Z"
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
      time: "2026-12-31T12:18:29Z"
    name: servers-hosted-seed
    namespace: e2e-servers
    resourceVersion: "684"
    uid: 80a8e131-5e52-407a-9fb9-6784e779e176
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    initialization: eyJ0aW1lIjoiMjAyNi0xMi0zMVQxMjoxODoyOVoiLCJzZXJ2ZWQiOnRydWUsImNsdXN0ZXJVSUQiOiI5M2NiZDRhOS05M2E1LTRkZDItODk0Yi02MDhiOTNjNWRiYzEiLCJuZXR3b3JrIjp7InNlcnZpY2VDaWRyIjpbIjEwLjk2LjAuMC8xMiJdfSwiY2VydGlmaWNhdGVzIjp7ImNhIjoiMDBhOTJiM2I1MGRjYjljYTYwMjIyMTJhOTVlNzE4NzUzYjE5MTY0OTNhZDBiZWU0ZDg5NzBiNjNhZWE2YjIzMiIsImNhLWhhc2giOiIwMDE3NzRkOTE0Mjc0OTIwMzJmZmRmZGRhM2NiMDcyNmI3MWE5NWViOWRmMGJmNTQ5MDAwZWM5N2NkM2NiNjc1IiwiY2NhIjoiYWMyZWMyYjdiNzM5Y2ZhNGY5YTkxZTA4ZGQwZjNlMzBhYmQ1YTlmMDcyNGIyOGQ5ODAxNjA4ZWY3NjFmMjMzMyIsImV0Y2QiOiJhNGNiMzRmNzRiYzYyMzE2MjAwNDUyNjJiNGEzZWVjNDFmMDM5Mjk5YzhjMmNmOTUyODc0OTMzMjU5NjI1YTQxIiwiZXRjZC1wZWVyIjoiZjM2ZGFlNDMyNWNlMzU0ZTE5YzIwNzcxZTZmZGU3NThhMGYzNWYyMWU4ZTk3ZWI0NTgwNTQ1ZGQ0NTQ2ZjhjNyIsInByb3h5IjoiNzQ2N2U0NmZkMjg0YjU0YmRiZGMwMGM5NmE1MDVkOTkyMGM0M2I0OWRjZGRiM2Y4ZjdiODE1MWYyMGQxOTkzNiIsInJvb3QiOiJhMmNiZGY5ZDQ2ZmZlNTk1MWYxM2JiOTY2YjM2NzkxMzNjOGM3MTRlMTVjNTVmY2Q4M2RlODdiOWMyNzQ3ZTdkIiwic2EiOiJjYzUyMGVjMTc1Y2M3MWIwYzc1Mjg4ZWZhNTBiOTMzYmUzYmQ1NWQwYjc0MDdkNmQ4NDFlMjkxOWY5ZTZhYmU5In19
    revision: MTc5ODcxOTUzNQ==
  kind: Secret
  metadata:
    creationTimestamp: "2026-12-31T12:18:29Z"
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
            k:{"uid":"39efdf06-7983-46cc-9630-1ee17fc7ca3e"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-31T12:18:57Z"
    name: servers-k3s-records
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesHostedControlPlane
      name: servers
      uid: 39efdf06-7983-46cc-9630-1ee17fc7ca3e
    resourceVersion: "810"
    uid: c494eaa9-5597-47ce-9f75-cf3a067ecb17
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    value: YXBpVmVyc2lvbjogdjEKY2x1c3RlcnM6Ci0gY2x1c3RlcjoKICAgIGNlcnRpZmljYXRlLWF1dGhvcml0eS1kYXRhOiBMUzB0TFMxQ1JVZEpUaUJEUlZKVVNVWkpRMEZVUlMwdExTMHRDazFKU1VKd1JFTkRRVlYxWjBGM1NVSkJaMGxSWVRZdkswa3hRaXR1VFVwb0wzSkRXbmhGWVcxeVJFRkxRbWRuY1docmFrOVFVVkZFUVdwQmFFMVNPSGNLU0ZGWlJGWlJVVVJFUWxweVRUTk5kR050T1haa1F6RnFXVlZCZUU1NmF6Uk9la1UxVGxSQk5VMUNORmhFVkVreVRWUkplazFVUlhsTlZFMTVUMVp2V0FwRVZFMHlUVlJKZVU5RVJYbE5WR2Q1VDFadmQwbDZSV2hOUWpoSFFURlZSVUYzZDFsaGVrNTZURmhPYkdOdVdteGphVEZxV1ZWQmVFNTZhelJPZWtVMUNrNVVRVFZOUm10M1JYZFpTRXR2V2tsNmFqQkRRVkZaU1V0dldrbDZhakJFUVZGalJGRm5RVVZvTkM5SlNHc3ljUzk1UVRSVU5VMWlRVFZXYlZaS1lqZ0tWVkpSZDIxMWRUTnJiR1pDTXpaSFZYaHJMeXN2UjIxS1JYRXdiMk5sT1doTU9VVTVSWEpoWVVSS1ExTTBjamR0U3pWQ1NYY3JkbmxZVEdsNVZtRk9hZ3BOUjBWM1JHZFpSRlpTTUZCQlVVZ3ZRa0ZSUkVGblIwZE5RVGhIUVRGVlpFVjNSVUl2ZDFGR1RVRk5Ra0ZtT0hkSVVWbEVWbEl3VDBKQ1dVVkdTekp3Q2pkdUt6ZFZSRkZhYkZScGFISjZVVFJMWjNsd1dVVjVaRTFDT0VkQk1WVmtTWGRSV1UxQ1lVRkdSVUpEYTBKVldFeHlRamgwUVZwa1pqUXpObEZaUzFvS1NUazBZazFCYjBkRFEzRkhVMDAwT1VKQlRVTkJNR05CVFVWUlEwbElXVzVCTjNkM1VIUkxRVTVvY0hCQ1JYRk5lRTFtSzBob1ptWnplV1FyU25wUGNBcHNiRTF2VTA1V1FVRnBRV3N5UkRWTllXTklVeXM1UlVkTlRVcFFiRzgwUW5GSVNrOU9kVGxIWm1kbGFXNVZPRTVHU1RaRWRuYzlQUW90TFMwdExVVk9SQ0JEUlZKVVNVWkpRMEZVUlMwdExTMHRDaTB0TFMwdFFrVkhTVTRnUTBWU1ZFbEdTVU5CVkVVdExTMHRMUXBOU1VsQ2FFUkRRMEZUY1dkQmQwbENRV2RKVVVrNFdtb3JOMFY1U25aWWQwUlFla0YzYWtzclpHcEJTMEpuWjNGb2EycFBVRkZSUkVGcVFXaE5VamgzQ2toUldVUldVVkZFUkVKYWNrMHpUWFJqYlRsMlpFTXhhbGxWUVhoT2VtczBUbnBGTlU1VVFUVk5RMEZZUkZSSk1rMVVTWHBOVkVWNVRWUk5lVTlXYjFrS1JIcEpkMDVVV1hoTmFrbDZUVlJKZUU5RVNUVlhha0ZvVFZJNGQwaFJXVVJXVVZGRVJFSmFjazB6VFhSamJUbDJaRU14YWxsVlFYaE9lbXMwVG5wRk5RcE9WRUUxVFVacmQwVjNXVWhMYjFwSmVtb3dRMEZSV1VsTGIxcEplbW93UkVGUlkwUlJaMEZGVEdaaWFIcFVRbmswWTFFM2NXMVBWVlZNY0VGcVVHTTFDbUZqUjBrNU0xbE5lbnBHTXpKa09HdE5RbVZpYW1RNGNqZE5WRzFCVGs1NFRGb3laVlpFTUdGTVZuUm5WVkZTWTFOVmRVRmlVVlZyTUcxd1NXcExUa01LVFVWQmQwUm5XVVJXVWpCUVFWRklMMEpCVVVSQlowZEhUVUU0UjBFeFZXUkZkMFZDTDNkUlJrMUJUVUpCWmpoM1NGRlpSRlpTTUU5Q1FsbEZSa1ZDUXdwclFsVllUSEpDT0hSQldtUm1ORE0yVVZsTFdrazVOR0pOUVc5SFEwTnhSMU5OTkRsQ1FVMURRVEJuUVUxRlZVTkpVVU56V1daak1HUnpjVlZNZWxST0NsbElZamh0TUM4elJXaHJXRWt4VHpCWldVeEhVWEpyV0djNVpGUjVRVWxuWVhKWE5HVnNiVmRVZG1aRFJEQnVjSFZzT1haNldIWTViRU5wV2psalMyc0tLM0pvYkhNeFdrWlllRzg5Q2kwdExTMHRSVTVFSUVORlVsUkpSa2xEUVZSRkxTMHRMUzBLCiAgICBzZXJ2ZXI6IGh0dHBzOi8vMTAuMjEzLjE5My4xOjY0NDMKICBuYW1lOiBzZXJ2ZXJzCmNvbnRleHRzOgotIGNvbnRleHQ6CiAgICBjbHVzdGVyOiBzZXJ2ZXJzCiAgICB1c2VyOiBzZXJ2ZXJzLWFkbWluCiAgbmFtZTogc2VydmVycy1hZG1pbkBzZXJ2ZXJzCmN1cnJlbnQtY29udGV4dDogc2VydmVycy1hZG1pbkBzZXJ2ZXJzCmtpbmQ6IENvbmZpZwp1c2VyczoKLSBuYW1lOiBzZXJ2ZXJzLWFkbWluCiAgdXNlcjoKICAgIGNsaWVudC1jZXJ0aWZpY2F0ZS1kYXRhOiBMUzB0TFMxQ1JVZEpUaUJEUlZKVVNVWkpRMEZVUlMwdExTMHRDazFKU1VKdWFrTkRRVlZQWjBGM1NVSkJaMGxSUzJWMlVVMVNRMnhXWTBRd2RWRnJObXRKYUVwWWVrRkxRbWRuY1docmFrOVFVVkZFUVdwQmFrMVRSWGNLU0hkWlJGWlJVVVJFUW1oeVRUTk5kRmt5ZUhCYVZ6VXdURmRPYUZGRVJUTlBWR2N6VFZSck1VMUVhM2RJYUdOT1RXcFplRTFxVFhoTlZFVjRUMFJKTlFwWGFHTk9UV3BqZUUxcVRYaE5WRWw0VDBSSk5WZHFRVEJOVW1OM1JsRlpSRlpSVVV0RmR6VjZaVmhPTUZwWE1EWmlWMFo2WkVkV2VXTjZSVnBOUW1OSENrRXhWVVZCZUUxUllUTldhVnBZU25WYVdGSnNZM2t4YUZwSE1YQmlha0phVFVKTlIwSjVjVWRUVFRRNVFXZEZSME5EY1VkVFRUUTVRWGRGU0VFd1NVRUtRbEI1Y0ZkS1V6Sm1lblEzZUdremMzWmhSbkJaVFRsYU9XNHhNVTFqWXlzeFoyOHJMMDAxUm01b2NsSkdZWGxhYURRd2QxWjFSa1JuVWtRNWJFTktiQXA0YUhsd2FraHBkRlpVYWxwb2VIVXdSM1ZSYzBzNU5tcFRSRUpIVFVFMFIwRXhWV1JFZDBWQ0wzZFJSVUYzU1VoblJFRlVRbWRPVmtoVFZVVkVSRUZMQ2tKblozSkNaMFZHUWxGalJFRnFRV1pDWjA1V1NGTk5SVWRFUVZkblFsTXJkVzlFV1hKbk5rcFpXRXhOTmsxYWJWUlJXSFpHVGxwd1VVUkJTMEpuWjNFS2FHdHFUMUJSVVVSQlowNUtRVVJDUjBGcFJVRnRhVVZ4ZVhobmFYRlhkbUZ0YXpCRlJFOUZVV2RJV0RoR00xVjFORlZVVFRobFdITlFaVXN3WWxoM1F3cEpVVU0wTWpBdmJ6aENaelJRZUZBeVNTdEtjaXMyUTBsUGNEbGpWMmxNVUdoa1VHcHRPVk01YzJoUVFVSkJQVDBLTFMwdExTMUZUa1FnUTBWU1ZFbEdTVU5CVkVVdExTMHRMUW90TFMwdExVSkZSMGxPSUVORlVsUkpSa2xEUVZSRkxTMHRMUzBLVFVsSlFuQlVRME5CVlhsblFYZEpRa0ZuU1ZGWWIzaDZUSHA0VDBwVWNuSlVUU3RZYXpCM1ZHNUVRVXRDWjJkeGFHdHFUMUJSVVVSQmFrRnBUVk5CZHdwSVoxbEVWbEZSUkVSQ1pISk5NMDEwWTIwNWRtUkRNV3BaTWtaQlRWUmpOVTlFWTNoUFZGVjNUMVJCWlVaM01IbE9ha1Y1VFhwRmVFMXFSWHBOYW14aENrWjNNSHBPYWtWNVRXcG5lRTFxUlRSTmFteGhUVU5OZUVsVVFXWkNaMDVXUWtGTlRVZEhjM3BqZVRGcVlrZHNiR0p1VVhSWk1rWkJUVlJqTlU5RVkzZ0tUMVJWZDA5VVFscE5RazFIUW5seFIxTk5ORGxCWjBWSFEwTnhSMU5OTkRsQmQwVklRVEJKUVVKQ1ZtMVZkblF2ZFRaalUwVkhWM1ZSVlhGTGJ6ZzFWUXBTUm5GVEszbDNjbG8wYmtvMFNuRjFTVzl0Ym5WUFYwaGhRemdyY1VaWGRqWlVVelYxYlZKTWVrOWFVREp0Y2tsRGFDdHBOVFpIVjAxemJYWjJNbkZxQ2xsNlFtaE5RVFJIUVRGVlpFUjNSVUl2ZDFGRlFYZEpRbWhxUVZCQ1owNVdTRkpOUWtGbU9FVkNWRUZFUVZGSUwwMUNNRWRCTVZWa1JHZFJWMEpDVXlzS2RXOUVXWEpuTmtwWldFeE5OazFhYlZSUldIWkdUbHB3VVVSQlprSm5UbFpJVTAxRlIwUkJWMmRDVTJSaWJrVkRSMVpUYnpsQ2JrcHpNVmxCU21KRWJRcFJaVGR0TTFSQlMwSm5aM0ZvYTJwUFVGRlJSRUZuVGtoQlJFSkZRV2xDYnpNeVRFWXZNbFZEZEhCNlJETTRMekV2WVhkWGJtMWhkR1JuVFU5Qk5EaHpDa3hEU1VoRmRGbEdRMmRKWjFGWVpHODJXV2hSTVZsT2RFOWxTWFZvTlU1SlMydENkVk5MV1dsdlJWVmlhVFZFTjNaR05XaG1kamc5Q2kwdExTMHRSVTVFSUVORlVsUkpSa2xEUVZSRkxTMHRMUzBLCiAgICBjbGllbnQta2V5LWRhdGE6IExTMHRMUzFDUlVkSlRpQkZReUJRVWtsV1FWUkZJRXRGV1MwdExTMHRDazFJWTBOQlVVVkZTVUZET1RONldYTjJPREI1Y2sxNVRFRkpjRUU0ZG0xQksyMXlhRVZhVjAxTFpYTXhZelJhUjJ0RE1EbHZRVzlIUTBOeFIxTk5ORGtLUVhkRlNHOVZVVVJSWjBGRkwwdHNXV3hNV2k5UE0zWkhUR1Y1T1c5WGJHZDZNVzR5WmxoVmVIaDZOMWREYWpjNGVtdFhaVWQwUlZaeVNtMUlhbFJDVndvMFZVOUNSVkF5VlVsdFdFZElTMjFOWlVzeFZrOU9iVWhITjFGaE5VTjNjak5uUFQwS0xTMHRMUzFGVGtRZ1JVTWdVRkpKVmtGVVJTQkxSVmt0TFMwdExRbz0K
  kind: Secret
  metadata:
    creationTimestamp: "2026-12-31T12:18:29Z"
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
            k:{"uid":"39efdf06-7983-46cc-9630-1ee17fc7ca3e"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-31T12:18:29Z"
    name: servers-kubeconfig
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesHostedControlPlane
      name: servers
      uid: 39efdf06-7983-46cc-9630-1ee17fc7ca3e
    resourceVersion: "696"
    uid: 1462f3fb-6814-4b7a-a0d2-b774cd6a9304
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJzRENDQVZhZ0F3SUJBZ0lRRU1uL2N1dTQxaitESzlhMVB3d1ZWREFLQmdncWhrak9QUVFEQWpBa01TSXcKSUFZRFZRUUREQmxyTTNNdGNtOXZkQzF3Y205NGVVQXhOems0TnpFNU5UQTVNQjRYRFRJMk1USXpNVEV5TVRNeQpPVm9YRFRNMk1USXlPREV5TVRneU9Wb3dLekVwTUNjR0ExVUVBd3dnYXpOekxYSmxjWFZsYzNRdGFHVmhaR1Z5CkxXTmhRREUzT1RnM01UazFNRGt3V1RBVEJnY3Foa2pPUFFJQkJnZ3Foa2pPUFFNQkJ3TkNBQVJieEtRcHA3bDgKRVBJK0lsa0JXWHN6LzdkbmNCUlpBUDNUUElQMFlVSmtEZVk0T0VJZTlwcm1nOStXdW8vK3VaKzBSenMwaTVoVwpURSs3Y29UdGFNY0hvMk13WVRBT0JnTlZIUThCQWY4RUJBTUNBWVl3RHdZRFZSMFRBUUgvQkFVd0F3RUIvekFkCkJnTlZIUTRFRmdRVWFGcFR4VzZITk1scC92R3FpZVgzRTRlWUxlMHdId1lEVlIwakJCZ3dGb0FVRDJmc2xQV2EKR0xOVlhiaFRtdVJVWVA1MlN2Y3dDZ1lJS29aSXpqMEVBd0lEU0FBd1JRSWhBTEhCVmg4YThNd3FXbWw5eVZadgoyMW9NMW53TlBvOEh6WW9UVmNtdXNHclFBaUJZQzNYL1YyWmJ0bllBSUp4VWRFYmhIU2Y2bEZkeS9qMldiQTdWCjN4c3dGdz09Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0KLS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJpVENDQVRDZ0F3SUJBZ0lRVEQ4TWxES1ROeXNsZEFPTUZWbXFhREFLQmdncWhrak9QUVFEQWpBa01TSXcKSUFZRFZRUUREQmxyTTNNdGNtOXZkQzF3Y205NGVVQXhOems0TnpFNU5UQTVNQ0FYRFRJMk1USXpNVEV5TVRNeQpPVm9ZRHpJd05UWXhNakl6TVRJeE9ESTVXakFrTVNJd0lBWURWUVFEREJsck0zTXRjbTl2ZEMxd2NtOTRlVUF4Ck56azROekU1TlRBNU1Ga3dFd1lIS29aSXpqMENBUVlJS29aSXpqMERBUWNEUWdBRWtxZTgwelEva0E3SlRYbFcKdXlWR1JjbE85cDZVcG5aZU1MR3lvVFVHL1RDNHZrcktQclY0amRUejlhZnpVT1cwT0lNc0FURjIrMlJKVTVWSwpSd1dRZnFOQ01FQXdEZ1lEVlIwUEFRSC9CQVFEQWdHR01BOEdBMVVkRXdFQi93UUZNQU1CQWY4d0hRWURWUjBPCkJCWUVGQTluN0pUMW1oaXpWVjI0VTVya1ZHRCtka3IzTUFvR0NDcUdTTTQ5QkFNQ0EwY0FNRVFDSUV3WWVNVDIKT04yeDFlS2lnbG10eStnMitWb2xqSTZTL3hGM1N3cWxxUWkrQWlCRzR1SmJQMmwrSDNIWWVMSDJkMVZoVW1adQpqZDM3WXZ6ejNSK0FudGVUNWc9PQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCg==
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUUzaE01VW1oZzJtWDBPL2o3bkUyMk9TYklPR1Z5SThSZzVZeEZIV000bm5vQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFVzhTa0thZTVmQkR5UGlKWkFWbDdNLyszWjNBVVdRRDkwenlEOUdGQ1pBM21PRGhDSHZhYQo1b1BmbHJxUC9ybWZ0RWM3Tkl1WVZreFB1M0tFN1dqSEJ3PT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2026-12-31T12:18:29Z"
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
            k:{"uid":"39efdf06-7983-46cc-9630-1ee17fc7ca3e"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-31T12:18:29Z"
    name: servers-proxy
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesHostedControlPlane
      name: servers
      uid: 39efdf06-7983-46cc-9630-1ee17fc7ca3e
    resourceVersion: "677"
    uid: 3dbdd330-bd5b-4cf8-a5e8-067e82bec7a2
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    cca.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJoekNDQVN5Z0F3SUJBZ0lRR3JKSXE5UVBGWGxXeUJ0YlowMVNBREFLQmdncWhrak9QUVFEQWpBaU1TQXcKSGdZRFZRUUREQmRyTTNNdGNtOXZkQzFqWTJGQU1UYzVPRGN4T1RVd09UQWdGdzB5TmpFeU16RXhNakV6TWpsYQpHQTh5TURVMk1USXlNekV5TVRneU9Wb3dJakVnTUI0R0ExVUVBd3dYYXpOekxYSnZiM1F0WTJOaFFERTNPVGczCk1UazFNRGt3V1RBVEJnY3Foa2pPUFFJQkJnZ3Foa2pPUFFNQkJ3TkNBQVJxUzBqNHpwUHo5VzFIR1hva2RvQnYKUFhEb2N0QS9ZN0prT2s4WHE3Vi9aY2NWang2N3AxeU81Umc2UEIvMTZBRVljeDJVZkFjQytzbkh2a2tLWUJtRwpvMEl3UURBT0JnTlZIUThCQWY4RUJBTUNBWVl3RHdZRFZSMFRBUUgvQkFVd0F3RUIvekFkQmdOVkhRNEVGZ1FVCm5XNXhBaGxVcVBRWnliTldBQ1d3NWtIdTV0MHdDZ1lJS29aSXpqMEVBd0lEU1FBd1JnSWhBUDRKY29LSHAySXIKcGR5T0pTc3gybVVlWHkvV2RjQ1F6OWJ5aGRPYjZKOWRBaUVBNjBHdy9SR0tHZENWdjU0VHRnT2duQzI1Q0hRVAp2SFVNVWYyb1E0eWJpMEU9Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K
    cca.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUlmZ2JVMUZqL2Z1Qm1BTzRPUEJWT0tOWkJxQjJJM3RGczlhR09EM0pocXNvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFYWt0SStNNlQ4L1Z0UnhsNkpIYUFiejF3NkhMUVAyT3laRHBQRjZ1MWYyWEhGWThldTZkYwpqdVVZT2p3ZjllZ0JHSE1kbEh3SEF2ckp4NzVKQ21BWmhnPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
    etcd-peer.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJrVENDQVRpZ0F3SUJBZ0lRS200dEhCRkpuYzY4UVFPc2c0QlBaREFLQmdncWhrak9QUVFEQWpBb01TWXcKSkFZRFZRUUREQjFyTTNNdGNtOXZkQzFsZEdOa0xYQmxaWEpBTVRjNU9EY3hPVFV3T1RBZ0Z3MHlOakV5TXpFeApNakV6TWpsYUdBOHlNRFUyTVRJeU16RXlNVGd5T1Zvd0tERW1NQ1FHQTFVRUF3d2Rhek56TFhKdmIzUXRaWFJqClpDMXdaV1Z5UURFM09UZzNNVGsxTURrd1dUQVRCZ2NxaGtqT1BRSUJCZ2dxaGtqT1BRTUJCd05DQUFSTXNQbzcKb3ErQVBBdGdmVkpkV2lFdlVCbG9qVnFxaWJRd1NIZ0lRMnp0VElqL1ZseFRQSlF2eFVPUzZhR0RyL0hSUDhBcgpWMGdYd0xWTHVmMEdOR1RHbzBJd1FEQU9CZ05WSFE4QkFmOEVCQU1DQVlZd0R3WURWUjBUQVFIL0JBVXdBd0VCCi96QWRCZ05WSFE0RUZnUVV6c0w2SURKM3ZhQWRHMDRKUHRqaWRpR1g1cEl3Q2dZSUtvWkl6ajBFQXdJRFJ3QXcKUkFJZ0Fpc1pFQmNlZDhJVk93NCt4ZWhER3BIYTBWdXdpcjkwcUtsRTd3cHhXWVFDSUVTSUllbHlhMzAyaStLSAp5UDFLNWRla0VSM0tUeU9BN2draXhzQk9iN0VBCi0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K
    etcd-peer.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUhxSzczL0k5dzhVUDE2TmZOUlJOck44NzhiWXhRaHA1c1h2RFo4YXIySVBvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFVExENk82S3ZnRHdMWUgxU1hWb2hMMUFaYUkxYXFvbTBNRWg0Q0VOczdVeUkvMVpjVXp5VQpMOFZEa3VtaGc2L3gwVC9BSzFkSUY4QzFTN245QmpSa3hnPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
    etcd.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJpVENDQVM2Z0F3SUJBZ0lRUTZudGVndEtmRHdsL0RrS2poM0tnVEFLQmdncWhrak9QUVFEQWpBak1TRXcKSHdZRFZRUUREQmhyTTNNdGNtOXZkQzFsZEdOa1FERTNPVGczTVRrMU1Ea3dJQmNOTWpZeE1qTXhNVEl4TXpJNQpXaGdQTWpBMU5qRXlNak14TWpFNE1qbGFNQ014SVRBZkJnTlZCQU1NR0dzemN5MXliMjkwTFdWMFkyUkFNVGM1Ck9EY3hPVFV3T1RCWk1CTUdCeXFHU000OUFnRUdDQ3FHU000OUF3RUhBMElBQlBCNjV5M1VrRjVkaUhpU0NVL24KQml2SU1qRmRoenZBYjhMWjJnT0JDU2FSNWZpUU9Vdi90MitWajB6N1M1Y0w1Q2pvbTVEWUMwaFN2TkpDQmxVdgp4VEtqUWpCQU1BNEdBMVVkRHdFQi93UUVBd0lCaGpBUEJnTlZIUk1CQWY4RUJUQURBUUgvTUIwR0ExVWREZ1FXCkJCUlhjUWkyaXRnUjRFcTViemdkNnFqVGsxQ002ekFLQmdncWhrak9QUVFEQWdOSkFEQkdBaUVBZ1c2eUFmQm4KMmRHeWN2bTFOaGVmSUI5V3l5Uzk1Y1hoMVMzbkhWRldpL0FDSVFEWUI5OFdpSEk2UEV4V0w0RVVQdVU0c2JQdwp4cVRDeWc1Ykd0Ty9uZ2RxNnc9PQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCg==
    etcd.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUIyTi9uR3FwSTRQamQ1cWZTOFdNTEVDUjkwMXVWNmlDclNLWHZnY1BjbUdvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFOEhybkxkU1FYbDJJZUpJSlQrY0dLOGd5TVYySE84QnZ3dG5hQTRFSkpwSGwrSkE1Uy8rMwpiNVdQVFB0TGx3dmtLT2lia05nTFNGSzgwa0lHVlMvRk1nPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
    proxy.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJpVENDQVRDZ0F3SUJBZ0lRVEQ4TWxES1ROeXNsZEFPTUZWbXFhREFLQmdncWhrak9QUVFEQWpBa01TSXcKSUFZRFZRUUREQmxyTTNNdGNtOXZkQzF3Y205NGVVQXhOems0TnpFNU5UQTVNQ0FYRFRJMk1USXpNVEV5TVRNeQpPVm9ZRHpJd05UWXhNakl6TVRJeE9ESTVXakFrTVNJd0lBWURWUVFEREJsck0zTXRjbTl2ZEMxd2NtOTRlVUF4Ck56azROekU1TlRBNU1Ga3dFd1lIS29aSXpqMENBUVlJS29aSXpqMERBUWNEUWdBRWtxZTgwelEva0E3SlRYbFcKdXlWR1JjbE85cDZVcG5aZU1MR3lvVFVHL1RDNHZrcktQclY0amRUejlhZnpVT1cwT0lNc0FURjIrMlJKVTVWSwpSd1dRZnFOQ01FQXdEZ1lEVlIwUEFRSC9CQVFEQWdHR01BOEdBMVVkRXdFQi93UUZNQU1CQWY4d0hRWURWUjBPCkJCWUVGQTluN0pUMW1oaXpWVjI0VTVya1ZHRCtka3IzTUFvR0NDcUdTTTQ5QkFNQ0EwY0FNRVFDSUV3WWVNVDIKT04yeDFlS2lnbG10eStnMitWb2xqSTZTL3hGM1N3cWxxUWkrQWlCRzR1SmJQMmwrSDNIWWVMSDJkMVZoVW1adQpqZDM3WXZ6ejNSK0FudGVUNWc9PQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCg==
    proxy.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUY3QmdYYTY4Mk9DUmw2blpLdG9rMlZYRXlmMXNGYU45ZjlkbmRLVTZ0YTJvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFa3FlODB6US9rQTdKVFhsV3V5VkdSY2xPOXA2VXBuWmVNTEd5b1RVRy9UQzR2a3JLUHJWNApqZFR6OWFmelVPVzBPSU1zQVRGMisyUkpVNVZLUndXUWZnPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
    tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJoRENDQVNxZ0F3SUJBZ0lRSThaais3RXlKdlh3RFB6QXdqSytkakFLQmdncWhrak9QUVFEQWpBaE1SOHcKSFFZRFZRUUREQlpyTTNNdGNtOXZkQzFqWVVBeE56azROekU1TlRBNU1DQVhEVEkyTVRJek1URXlNVE15T1ZvWQpEekl3TlRZeE1qSXpNVEl4T0RJNVdqQWhNUjh3SFFZRFZRUUREQlpyTTNNdGNtOXZkQzFqWVVBeE56azROekU1Ck5UQTVNRmt3RXdZSEtvWkl6ajBDQVFZSUtvWkl6ajBEQVFjRFFnQUVMZmJoelRCeTRjUTdxbU9VVUxwQWpQYzUKYWNHSTkzWU16ekYzMmQ4a01CZWJqZDhyN01UbUFOTnhMWjJlVkQwYUxWdGdVUVJjU1V1QWJRVWswbXBJaktOQwpNRUF3RGdZRFZSMFBBUUgvQkFRREFnR0dNQThHQTFVZEV3RUIvd1FGTUFNQkFmOHdIUVlEVlIwT0JCWUVGRUJDCmtCVVhMckI4dEFaZGY0MzZRWUtaSTk0Yk1Bb0dDQ3FHU000OUJBTUNBMGdBTUVVQ0lRQ3NZZmMwZHNxVUx6VE4KWUhiOG0wLzNFaGtYSTFPMFlZTEdRcmtYZzlkVHlBSWdhclc0ZWxtV1R2ZkNEMG5wdWw5dnpYdjlsQ2laOWNLaworcmhsczFaRlh4bz0KLS0tLS1FTkQgQ0VSVElGSUNBVEUtLS0tLQo=
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUMvS1hVUHZPcmtqMXl4R2xhd0tLcUkxeWVYbzRaenV4WWFFd1VialFuQmZvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFTGZiaHpUQnk0Y1E3cW1PVVVMcEFqUGM1YWNHSTkzWU16ekYzMmQ4a01CZWJqZDhyN01UbQpBTk54TFoyZVZEMGFMVnRnVVFSY1NVdUFiUVVrMG1wSWpBPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2026-12-31T12:18:29Z"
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
            k:{"uid":"39efdf06-7983-46cc-9630-1ee17fc7ca3e"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-31T12:18:29Z"
    name: servers-root
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesHostedControlPlane
      name: servers
      uid: 39efdf06-7983-46cc-9630-1ee17fc7ca3e
    resourceVersion: "672"
    uid: c273ccaa-7fb0-4c90-aae7-75d0b18cd2c2
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    tls.crt: LS0tLS1CRUdJTiBQVUJMSUMgS0VZLS0tLS0KTUZrd0V3WUhLb1pJemowQ0FRWUlLb1pJemowREFRY0RRZ0FFZy9vYXdVdVU5SCtsSWRxTDBnZmdIR21xOGRpOApyRTZLdmZzVFhadkJEUDRQK0QwOE5CT0laci8zQko5R09qb2F5V1NDbDVyKzBkL2p5eHNRcWdybGhBPT0KLS0tLS1FTkQgUFVCTElDIEtFWS0tLS0tCg==
    tls.key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUs2cUY4R1MvTzQwbjk0Z1N6MTZPaDdzTnhxN1RMd0g2NU9JVU9ubW5UNmRvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFZy9vYXdVdVU5SCtsSWRxTDBnZmdIR21xOGRpOHJFNkt2ZnNUWFp2QkRQNFArRDA4TkJPSQpaci8zQko5R09qb2F5V1NDbDVyKzBkL2p5eHNRcWdybGhBPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
  kind: Secret
  metadata:
    creationTimestamp: "2026-12-31T12:18:29Z"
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
            k:{"uid":"39efdf06-7983-46cc-9630-1ee17fc7ca3e"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-31T12:18:29Z"
    name: servers-sa
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesHostedControlPlane
      name: servers
      uid: 39efdf06-7983-46cc-9630-1ee17fc7ca3e
    resourceVersion: "678"
    uid: 76823a39-8a59-498a-941f-1f356db8dc41
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    89f913e4beaa: NjQ4NGFlMjJmNzNiOGY2MTlmNDZkY2M1ZjU2YTA3NGE=
    89f913e4beaa.agent-token: YmMyMzFhM2E4YWI1NTFlMzllNTNlNGI2NjNlNjIwNjQ=
    current: ODlmOTEzZTRiZWFh
  kind: Secret
  metadata:
    creationTimestamp: "2026-12-31T12:18:57Z"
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
          f:89f913e4beaa: {}
          f:89f913e4beaa.agent-token: {}
          f:current: {}
        f:metadata:
          f:labels:
            .: {}
            f:cluster.x-k8s.io/cluster-name: {}
            f:clusterctl.cluster.x-k8s.io/move: {}
            f:controlplane.cluster.x-k8s.io/k3s-managed: {}
          f:ownerReferences:
            .: {}
            k:{"uid":"39efdf06-7983-46cc-9630-1ee17fc7ca3e"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-31T12:18:57Z"
    name: servers-snapshot-tokens
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesHostedControlPlane
      name: servers
      uid: 39efdf06-7983-46cc-9630-1ee17fc7ca3e
    resourceVersion: "815"
    uid: 2a91ba98-0ede-401e-a4b6-0478fc9e1471
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  data:
    agent-token: YmMyMzFhM2E4YWI1NTFlMzllNTNlNGI2NjNlNjIwNjQ=
    value: NjQ4NGFlMjJmNzNiOGY2MTlmNDZkY2M1ZjU2YTA3NGE=
  kind: Secret
  metadata:
    annotations:
      controlplane.cluster.x-k8s.io/k3s-token-ca-hash: 001774d91427492032ffdfdda3cb0726b71a95eb9df0bf549000ec97cd3cb675
      controlplane.cluster.x-k8s.io/k3s-token-verified: 86af7a364b8fef36315c3b2c39e5ddd62dd34c9ea585ced3f0febf5d25b286c5
    creationTimestamp: "2026-12-31T12:18:29Z"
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
            k:{"uid":"39efdf06-7983-46cc-9630-1ee17fc7ca3e"}: {}
        f:type: {}
      manager: capk3s-manager
      operation: Update
      time: "2026-12-31T12:18:29Z"
    name: servers-token
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesHostedControlPlane
      name: servers
      uid: 39efdf06-7983-46cc-9630-1ee17fc7ca3e
    resourceVersion: "680"
    uid: dc7182d3-0c47-4309-b090-f1e8f73684c9
  type: cluster.x-k8s.io/secret
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations:
      pv.kubernetes.io/bind-completed: "yes"
      pv.kubernetes.io/bound-by-controller: "yes"
      volume.beta.kubernetes.io/storage-provisioner: sandbox.infrastructure.cluster.x-k8s.io/directory
      volume.kubernetes.io/storage-provisioner: sandbox.infrastructure.cluster.x-k8s.io/directory
    creationTimestamp: "2026-12-31T12:18:30Z"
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
      time: "2026-12-31T12:18:30Z"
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
      time: "2026-12-31T12:18:30Z"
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
      time: "2026-12-31T12:18:30Z"
    name: servers-data
    namespace: e2e-servers
    resourceVersion: "707"
    uid: 8f24c049-e9a5-43bf-b137-d4ff0201e0fe
  spec:
    accessModes:
    - ReadWriteOnce
    resources:
      requests:
        storage: 5Gi
    storageClassName: standard
    volumeMode: Filesystem
    volumeName: pvc-8f24c049-e9a5-43bf-b137-d4ff0201e0fe
  status:
    accessModes:
    - ReadWriteOnce
    capacity:
      storage: 5Gi
    phase: Bound
- apiVersion: v1
  kind: Service
  metadata:
    creationTimestamp: "2026-12-31T12:18:29Z"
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
            k:{"uid":"39efdf06-7983-46cc-9630-1ee17fc7ca3e"}: {}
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
      time: "2026-12-31T12:18:29Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:loadBalancer:
            f:ingress: {}
      manager: e2e.test
      operation: Update
      subresource: status
      time: "2026-12-31T12:18:29Z"
    name: servers
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesHostedControlPlane
      name: servers
      uid: 39efdf06-7983-46cc-9630-1ee17fc7ca3e
    resourceVersion: "689"
    uid: c86c4c0f-8f58-40d1-86fa-2529799b8a6a
  spec:
    allocateLoadBalancerNodePorts: true
    clusterIP: 10.96.93.236
    clusterIPs:
    - 10.96.93.236
    externalTrafficPolicy: Cluster
    internalTrafficPolicy: Cluster
    ipFamilies:
    - IPv4
    ipFamilyPolicy: SingleStack
    ports:
    - name: https
      nodePort: 31652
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
    creationTimestamp: "2026-12-31T12:18:29Z"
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
      time: "2026-12-31T12:18:29Z"
    name: servers
    namespace: e2e-servers
    resourceVersion: "685"
    uid: cae7cfbe-09ef-41f1-9aca-250e1adef9bb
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
    creationTimestamp: "2026-12-31T12:18:30Z"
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
            k:{"uid":"39efdf06-7983-46cc-9630-1ee17fc7ca3e"}: {}
        f:spec:
          f:maxUnavailable: {}
          f:selector: {}
          f:unhealthyPodEvictionPolicy: {}
      manager: capk3s-hosted
      operation: Apply
      time: "2026-12-31T12:18:30Z"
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
      time: "2026-12-31T12:18:55Z"
    name: servers
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesHostedControlPlane
      name: servers
      uid: 39efdf06-7983-46cc-9630-1ee17fc7ca3e
    resourceVersion: "806"
    uid: c84ac8c2-643b-4a55-912b-60efb539125a
  spec:
    maxUnavailable: 1
    selector:
      matchLabels:
        cluster.x-k8s.io/cluster-name: servers
        controlplane.cluster.x-k8s.io/k3s-hosted: servers
    unhealthyPodEvictionPolicy: AlwaysAllow
  status:
    conditions:
    - lastTransitionTime: "2026-12-31T12:18:55Z"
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
    creationTimestamp: "2026-12-31T12:18:30Z"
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
            k:{"uid":"39efdf06-7983-46cc-9630-1ee17fc7ca3e"}: {}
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
      time: "2026-12-31T12:18:43Z"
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
      time: "2026-12-31T12:18:43Z"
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
      time: "2026-12-31T12:18:55Z"
    name: servers
    namespace: e2e-servers
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      blockOwnerDeletion: true
      controller: true
      kind: KThreesHostedControlPlane
      name: servers
      uid: 39efdf06-7983-46cc-9630-1ee17fc7ca3e
    resourceVersion: "805"
    uid: 43c32d00-ecf3-464d-8e21-63ede8aff10f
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
          controlplane.cluster.x-k8s.io/k3s-revision: 93d7cb402b2cfeb0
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
            ADDRESSES lists one IP address for each Pod.\nset -- $ADDRESSES\nshift
            \"${POD_NAME##*-}\"\nexec /bin/k3s server --config /config/config.yaml
            --advertise-address \"$1\"\n"
          env:
          - name: POD_NAME
            valueFrom:
              fieldRef:
                apiVersion: v1
                fieldPath: metadata.name
          - name: ADDRESSES
            value: 10.213.193.1
          - name: CLUSTER_UID
            value: 93cbd4a9-93a5-4dd2-894b-608b93c5dbc1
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
    currentRevision: servers-6f8d9455bd
    observedGeneration: 2
    readyReplicas: 1
    replicas: 1
    updateRevision: servers-67ccb97ffb
    updatedReplicas: 1
kind: List
metadata:
  resourceVersion: ""
