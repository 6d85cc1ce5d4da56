# The optional kube-state-metrics configuration for K3s control planes. It follows Cluster API's own configuration, so the
# metrics of both can be joined. The alerts and the dashboard do not use it.
kind: CustomResourceStateMetrics
spec:
  resources:
  - groupVersionKind: {group: controlplane.cluster.x-k8s.io, version: v1beta4, kind: KThreesControlPlane}
    metricNamePrefix: capi_kthreescontrolplane
    labelsFromPath:
      namespace: [metadata, namespace]
      name: [metadata, name]
      uid: [metadata, uid]
      cluster_name: [metadata, ownerReferences, "[kind=Cluster]", name]
    metrics:
    - name: info
      help: Information about a kthreescontrolplane.
      each:
        type: Info
        info:
          labelsFromPath:
            version: [spec, version]
    - name: spec_replicas
      help: The number of desired machines for a kthreescontrolplane.
      each:
        type: Gauge
        gauge: {path: [spec, replicas]}
    - name: status_replicas
      help: The number of replicas per kthreescontrolplane.
      each:
        type: Gauge
        gauge: {path: [status, replicas], nilIsZero: true}
    - name: status_replicas_available
      help: The number of available replicas per kthreescontrolplane.
      each:
        type: Gauge
        gauge: {path: [status, availableReplicas], nilIsZero: true}
    - name: status_replicas_ready
      help: The number of ready replicas per kthreescontrolplane.
      each:
        type: Gauge
        gauge: {path: [status, readyReplicas], nilIsZero: true}
    - name: status_replicas_uptodate
      help: The number of up-to-date replicas per kthreescontrolplane.
      each:
        type: Gauge
        gauge: {path: [status, upToDateReplicas], nilIsZero: true}
    - name: status_condition
      help: The condition of a kthreescontrolplane.
      each:
        type: StateSet
        stateSet:
          path: [status, conditions]
          valueFrom: [status]
          labelName: status
          list: ["True", "False", Unknown]
          labelsFromPath:
            type: [type]
            reason: [reason]
    - name: status_condition_last_transition_time
      help: The last transition time of a kthreescontrolplane's condition.
      each:
        type: Gauge
        gauge:
          path: [status, conditions]
          valueFrom: [lastTransitionTime]
          labelsFromPath:
            type: [type]
            status: [status]
    - name: status_token_created
      help: The creation time of a kthreescontrolplane's join tokens, as a Unix timestamp.
      errorLogV: 4 # The field is missing until the first reconcile, so do not log its absence.
      each:
        type: Gauge
        gauge: {path: [status, token, createdAt]}
    - name: status_token_rotation_phase
      help: The phase of a kthreescontrolplane's requested, running or most recent token rotation.
      errorLogV: 4 # The field is missing until a rotation is requested, so do not log its absence.
      each:
        type: StateSet
        stateSet:
          path: [status, token, rotation, phase]
          labelName: phase
          list: [Pending, Preparing, Staging, Reencrypting, Restarting, Committing, CleaningUp, Canceling, Completed, Canceled, Refused]
  - groupVersionKind: {group: controlplane.cluster.x-k8s.io, version: v1beta4, kind: KThreesHostedControlPlane}
    metricNamePrefix: capi_kthreeshostedcontrolplane
    labelsFromPath:
      namespace: [metadata, namespace]
      name: [metadata, name]
      uid: [metadata, uid]
      cluster_name: [metadata, ownerReferences, "[kind=Cluster]", name]
    metrics:
    - name: info
      help: Information about a kthreeshostedcontrolplane.
      each:
        type: Info
        info:
          labelsFromPath:
            version: [spec, version]
    - name: spec_replicas
      help: The number of desired servers for a kthreeshostedcontrolplane.
      each:
        type: Gauge
        gauge: {path: [spec, replicas]}
    - name: status_replicas
      help: The number of replicas per kthreeshostedcontrolplane.
      each:
        type: Gauge
        gauge: {path: [status, replicas], nilIsZero: true}
    - name: status_replicas_available
      help: The number of available replicas per kthreeshostedcontrolplane.
      each:
        type: Gauge
        gauge: {path: [status, availableReplicas], nilIsZero: true}
    - name: status_replicas_ready
      help: The number of ready replicas per kthreeshostedcontrolplane.
      each:
        type: Gauge
        gauge: {path: [status, readyReplicas], nilIsZero: true}
    - name: status_replicas_uptodate
      help: The number of up-to-date replicas per kthreeshostedcontrolplane.
      each:
        type: Gauge
        gauge: {path: [status, upToDateReplicas], nilIsZero: true}
    - name: status_condition
      help: The condition of a kthreeshostedcontrolplane.
      errorLogV: 4 # The status is missing while the feature gate is off, so do not log its absence.
      each:
        type: StateSet
        stateSet:
          path: [status, conditions]
          valueFrom: [status]
          labelName: status
          list: ["True", "False", Unknown]
          labelsFromPath:
            type: [type]
            reason: [reason]
    - name: status_condition_last_transition_time
      help: The last transition time of a kthreeshostedcontrolplane's condition.
      errorLogV: 4 # The status is missing while the feature gate is off, so do not log its absence.
      each:
        type: Gauge
        gauge:
          path: [status, conditions]
          valueFrom: [lastTransitionTime]
          labelsFromPath:
            type: [type]
            status: [status]
  - groupVersionKind: {group: bootstrap.cluster.x-k8s.io, version: v1beta4, kind: KThreesConfig}
    metricNamePrefix: capi_kthreesconfig
    labelsFromPath:
      namespace: [metadata, namespace]
      name: [metadata, name]
      uid: [metadata, uid]
      cluster_name: [metadata, labels, cluster.x-k8s.io/cluster-name]
    metrics:
    - name: annotation_certificates_expiry
      help: The last known expiry time of a machine's certificates, as a Unix timestamp.
      labelsFromPath:
        renews: [metadata, annotations, bootstrap.cluster.x-k8s.io/k3s-renews-certificates]
      errorLogV: 4 # Some KThreesConfigs do not have this annotation, so do not log its absence.
      each:
        type: Gauge
        gauge: {path: [metadata, annotations, machine.cluster.x-k8s.io/certificates-expiry]}
    - name: status_condition
      help: The condition of a kthreesconfig.
      each:
        type: StateSet
        stateSet:
          path: [status, conditions]
          valueFrom: [status]
          labelName: status
          list: ["True", "False", Unknown]
          labelsFromPath:
            type: [type]
            reason: [reason]
