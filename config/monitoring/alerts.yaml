apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: capk3s
spec:
  groups:
  - name: capk3s
    rules:
    # A selector on __name__ matches the metrics of both control plane kinds.
    - alert: CAPK3sControlPlaneUnavailable
      expr: |
        sum by (namespace, name, cluster_name) ({__name__=~"capi_kthrees(hosted)?controlplane_status_condition", type="Available", status="True", reason!="ScaledToZero"}) == 0
        and on (namespace, name, cluster_name) {__name__=~"capi_kthrees(hosted)?controlplane_status_condition", type="Initialized", status="True"} == 1
        unless on (namespace, name, cluster_name) {__name__=~"capi_kthrees(hosted)?controlplane_status_condition", type="Deleting", status="True", reason!="WaitingForSuccessor"} == 1
      for: 10m
      labels: {severity: critical}
      annotations:
        summary: The control plane of cluster {{ $labels.namespace }}/{{ $labels.cluster_name }} is not available.
        runbook_url: https://github.com/capk3s/capk3s/blob/main/docs/monitoring.md#capk3scontrolplaneunavailable
    - alert: CAPK3sEtcdQuorumAtRisk
      expr: |
        sum by (namespace, name, cluster_name) (capi_kthreescontrolplane_status_condition{type="EtcdClusterHealthy", status="False", reason!="EtcdAlarm"}) == 1
      for: 15m
      labels: {severity: critical}
      annotations:
        summary: An etcd member of cluster {{ $labels.namespace }}/{{ $labels.cluster_name }} is unhealthy. One more failure may cause the loss of quorum.
        runbook_url: https://github.com/capk3s/capk3s/blob/main/docs/monitoring.md#capk3setcdquorumatrisk
    - alert: CAPK3sEtcdAlmostFull
      expr: |
        max by (namespace, name, cluster_name) (capk3s_etcd_database_size_bytes / capk3s_etcd_database_quota_bytes) >= 0.8
      labels: {severity: warning}
      annotations:
        summary: The etcd database of cluster {{ $labels.namespace }}/{{ $labels.cluster_name }} has reached 80% of its quota. At 100%, the cluster rejects all writes.
        runbook_url: https://github.com/capk3s/capk3s/blob/main/docs/monitoring.md#capk3setcdalmostfull
    # Unlike the operator's metric, the condition survives a restart of the operator while the servers are down.
    - alert: CAPK3sEtcdAlarm
      expr: |
        sum by (namespace, name, cluster_name) (capi_kthreescontrolplane_status_condition{type="EtcdClusterHealthy", status="False", reason="EtcdAlarm"}) == 1
      labels: {severity: critical}
      annotations:
        summary: The etcd of cluster {{ $labels.namespace }}/{{ $labels.cluster_name }} has an alarm, and rejects all writes.
        runbook_url: https://github.com/capk3s/capk3s/blob/main/docs/monitoring.md#capk3setcdalarm
    - alert: CAPK3sTokenUnavailable
      expr: |
        sum by (namespace, name, cluster_name) ({__name__=~"capi_kthrees(hosted)?controlplane_status_condition", type="TokenAvailable", status="False"}) == 1
      for: 5m
      labels: {severity: critical}
      annotations:
        summary: No machine can join cluster {{ $labels.namespace }}/{{ $labels.cluster_name }}, because it has no valid join token.
        runbook_url: https://github.com/capk3s/capk3s/blob/main/docs/monitoring.md#capk3stokenunavailable
    # The sum omits the phase label, so that a change of phase does not reset the alert's timer.
    - alert: CAPK3sTokenRotationStuck
      expr: |
        sum by (namespace, name, cluster_name) (capi_kthreescontrolplane_status_token_rotation_phase{phase=~"Preparing|Staging|Reencrypting|Restarting|Committing|Canceling"}) > 0
      for: 30m
      labels: {severity: critical}
      annotations:
        summary: The token rotation of cluster {{ $labels.namespace }}/{{ $labels.cluster_name }} has run for 30 minutes. No machine can join, and no server is remediated.
        runbook_url: https://github.com/capk3s/capk3s/blob/main/docs/monitoring.md#capk3stokenrotationstuck
    - alert: CAPK3sTokenRotationDelayed
      expr: |
        sum by (namespace, name, cluster_name) (capi_kthreescontrolplane_status_token_rotation_phase{phase=~"Pending|CleaningUp"}) > 0
      for: 2h
      labels: {severity: warning}
      annotations:
        summary: The token rotation of cluster {{ $labels.namespace }}/{{ $labels.cluster_name }} has waited for two hours to start or to clean up.
        runbook_url: https://github.com/capk3s/capk3s/blob/main/docs/monitoring.md#capk3stokenrotationdelayed
    - alert: CAPK3sTokenRotationRefused
      expr: |
        sum by (namespace, name, cluster_name) (capi_kthreescontrolplane_status_token_rotation_phase{phase="Refused"}) > 0
      for: 10m
      labels: {severity: warning}
      annotations:
        summary: The operator refuses to rotate the tokens of cluster {{ $labels.namespace }}/{{ $labels.cluster_name }}. The current tokens remain valid.
        runbook_url: https://github.com/capk3s/capk3s/blob/main/docs/monitoring.md#capk3stokenrotationrefused
    - alert: CAPK3sCertificatesUnavailable
      expr: |
        sum by (namespace, name, cluster_name) ({__name__=~"capi_kthrees(hosted)?controlplane_status_condition", type="CertificatesAvailable", status="False"}) == 1
      for: 5m
      labels: {severity: critical}
      annotations:
        summary: The certificate authorities or the kubeconfig of cluster {{ $labels.namespace }}/{{ $labels.cluster_name }} are missing or invalid.
        runbook_url: https://github.com/capk3s/capk3s/blob/main/docs/monitoring.md#capk3scertificatesunavailable
    - alert: CAPK3sCertificateAuthorityExpiresSoon
      expr: |
        sum by (namespace, name, cluster_name) ({__name__=~"capi_kthrees(hosted)?controlplane_status_condition", type="CertificatesAvailable", status="True", reason="CertificatesExpireSoon"}) == 1
      labels: {severity: warning}
      annotations:
        summary: A certificate authority or the kubeconfig of cluster {{ $labels.namespace }}/{{ $labels.cluster_name }} expires within 90 days.
        runbook_url: https://github.com/capk3s/capk3s/blob/main/docs/monitoring.md#capk3scertificateauthorityexpiressoon
    - alert: CAPK3sServerCertificatesExpireSoon
      expr: |
        min by (namespace, cluster_name) (capi_kthreesconfig_annotation_certificates_expiry{renews!="true"}) - time() < 30 * 24 * 3600
        or
        sum by (namespace, cluster_name) (capi_kthreescontrolplane_status_condition{type="CertificatesAvailable", status="True", reason="MachineCertificatesExpireSoon"}) == 1
      labels: {severity: warning}
      annotations:
        summary: The certificates of a machine in cluster {{ $labels.namespace }}/{{ $labels.cluster_name }} expire within 30 days, unless K3s was restarted on it.
        runbook_url: https://github.com/capk3s/capk3s/blob/main/docs/monitoring.md#capk3sservercertificatesexpiresoon
    - alert: CAPK3sSnapshotOverdue
      expr: |
        sum by (namespace, name, cluster_name) (capi_kthreescontrolplane_status_condition{type="SnapshotsUpToDate", status="False"}) == 1
      for: 10m
      labels: {severity: warning}
      annotations:
        summary: The etcd snapshots of cluster {{ $labels.namespace }}/{{ $labels.cluster_name }} are overdue, or their settings are invalid.
        runbook_url: https://github.com/capk3s/capk3s/blob/main/docs/monitoring.md#capk3ssnapshotoverdue
    # The metric is absent until clusterctl k3s has recorded a backup, so users of a different tool get no alert.
    - alert: CAPK3sBackupOutdated
      expr: |
        max by (namespace, name, cluster_name) (capk3s_backup_outdated) == 1
      for: 1h
      labels: {severity: warning}
      annotations:
        summary: The last backup of cluster {{ $labels.namespace }}/{{ $labels.cluster_name }} lacks its current token or CAs.
        runbook_url: https://github.com/capk3s/capk3s/blob/main/docs/monitoring.md#capk3sbackupoutdated
    - alert: CAPK3sRolloutStuck
      expr: |
        sum by (namespace, name, cluster_name) ({__name__=~"capi_kthrees(hosted)?controlplane_status_condition", type="RollingOut", status="True"}) == 1
        and on (namespace, name, cluster_name) changes({__name__=~"capi_kthrees(hosted)?controlplane_status_replicas_uptodate"}[30m]) == 0
      for: 30m
      labels: {severity: warning}
      annotations:
        summary: The rollout of cluster {{ $labels.namespace }}/{{ $labels.cluster_name }} has not replaced or updated a server for an hour.
        runbook_url: https://github.com/capk3s/capk3s/blob/main/docs/monitoring.md#capk3srolloutstuck
    - alert: CAPK3sMachineWaitingForConsent
      expr: |
        max by (namespace, cluster_name, machine, claims) (capk3s_machine_waiting_for_consent) == 1
      for: 10m
      labels: {severity: warning}
      annotations:
        summary: The deletion of Machine {{ $labels.machine }} of cluster {{ $labels.namespace }}/{{ $labels.cluster_name }} waits, because it would lose the local volumes of the claims {{ $labels.claims }}.
        description: >-
          To keep the volumes of a Machine whose deletion has not begun, update it in place, with the feature gate InPlaceUpdates. To accept their loss, run:
          kubectl annotate machine {{ $labels.machine }} -n {{ $labels.namespace }} controlplane.cluster.x-k8s.io/k3s-delete-local-volumes=true
        runbook_url: https://github.com/capk3s/capk3s/blob/main/docs/monitoring.md#capk3smachinewaitingforconsent
    # The sum omits the reason label, so that a change of reason does not reset the alert's timer.
    - alert: CAPK3sInPlaceUpdateStopped
      expr: |
        sum by (namespace, name, cluster_name) (capi_kthreescontrolplane_status_condition{type="UpdatingInPlace", status!="True", reason!="NotUpdating"}) > 0
        unless on (namespace, name) capi_kthreescontrolplane_status_condition{type="Deleting", status="True"} == 1
      for: 5m
      labels: {severity: warning}
      annotations:
        summary: The in-place update of cluster {{ $labels.namespace }}/{{ $labels.cluster_name }} has failed, is blocked or is overdue.
        runbook_url: https://github.com/capk3s/capk3s/blob/main/docs/monitoring.md#capk3sinplaceupdatestopped
    - alert: CAPK3sHostedDataLost
      expr: |
        sum by (namespace, name, cluster_name) (capi_kthreeshostedcontrolplane_status_condition{type="Available", status="False", reason="DataLost"}) > 0
        unless on (namespace, name) capi_kthreeshostedcontrolplane_status_condition{type="Deleting", status="True"} == 1
      for: 1m
      labels: {severity: critical}
      annotations:
        summary: The volume or the database of hosted cluster {{ $labels.namespace }}/{{ $labels.cluster_name }} has lost its data. No server becomes ready until the data is restored.
        runbook_url: https://github.com/capk3s/capk3s/blob/main/docs/monitoring.md#capk3shosteddatalost
    - alert: CAPK3sHostedClaimDeleting
      expr: |
        sum by (namespace, name, cluster_name) (capi_kthreeshostedcontrolplane_status_condition{type="ResourcesReady", status="False", reason="ClaimDeleting"}) > 0
        unless on (namespace, name) capi_kthreeshostedcontrolplane_status_condition{type="Deleting", status="True"} == 1
      for: 1m
      labels: {severity: critical}
      annotations:
        summary: The claim of hosted cluster {{ $labels.namespace }}/{{ $labels.cluster_name }} is being deleted. Its data may be lost as soon as the Pod stops.
        runbook_url: https://github.com/capk3s/capk3s/blob/main/docs/monitoring.md#capk3shostedclaimdeleting
    - alert: CAPK3sHostedResourcesNotReady
      expr: |
        sum by (namespace, name, cluster_name) (capi_kthreeshostedcontrolplane_status_condition{type="ResourcesReady", status="False", reason!="ClaimDeleting"}) > 0
        unless on (namespace, name) capi_kthreeshostedcontrolplane_status_condition{type="Deleting", status="True"} == 1
      for: 15m
      labels: {severity: warning}
      annotations:
        summary: The Services, the claim or other objects of hosted cluster {{ $labels.namespace }}/{{ $labels.cluster_name }} do not match its spec.
        runbook_url: https://github.com/capk3s/capk3s/blob/main/docs/monitoring.md#capk3shostedresourcesnotready
    - alert: CAPK3sHostedServerNotReady
      expr: |
        sum by (namespace, name, cluster_name) (capi_kthreeshostedcontrolplane_status_replicas_ready > 0)
        < sum by (namespace, name, cluster_name) (capi_kthreeshostedcontrolplane_spec_replicas)
      for: 30m
      labels: {severity: warning}
      annotations:
        summary: Only some of the servers of hosted cluster {{ $labels.namespace }}/{{ $labels.cluster_name }} are ready.
        runbook_url: https://github.com/capk3s/capk3s/blob/main/docs/monitoring.md#capk3shostedservernotready
    - alert: CAPK3sHostedNotReconciled
      expr: |
        sum by (namespace, name, cluster_name) (capi_kthreeshostedcontrolplane_info{cluster_name!=""})
        unless on (namespace, name) capi_kthreeshostedcontrolplane_status_condition
      for: 15m
      labels: {severity: warning}
      annotations:
        summary: The hosted control plane of cluster {{ $labels.namespace }}/{{ $labels.cluster_name }} has no status. The feature gate HostedControlPlane or its role is probably missing.
        runbook_url: https://github.com/capk3s/capk3s/blob/main/docs/monitoring.md#capk3shostednotreconciled
    - alert: CAPK3sOperatorDown
      expr: |
        up{job=~"bootstrap-k3s|control-plane-k3s|infrastructure-k3s"} == 0
        or absent(up{job="bootstrap-k3s"})
        or absent(up{job="control-plane-k3s"})
      for: 10m
      labels: {severity: critical}
      annotations:
        summary: The provider {{ $labels.job }} is not running. Existing clusters keep running, but no machine is created, replaced or remediated.
        runbook_url: https://github.com/capk3s/capk3s/blob/main/docs/monitoring.md#capk3soperatordown
