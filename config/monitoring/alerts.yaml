apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: capk3s
spec:
  groups:
  - name: capk3s
    rules:
    # The alerts and the dashboard read only the recorded series, so that the timer of an alert survives a restart or a change of
    # leader. Each rule drops the labels of the Pod, restores the namespace if the scrape has renamed it, and bridges the time in
    # which no Pod exports the series. The rules of a group are evaluated in order.
    #
    # A control plane that disappears together with its shard was not deleted. It keeps its previous series for up to a day.
    - record: capk3s:control_plane_info
      expr: |
        max by (namespace, name, cluster_name, kind, version, shard) (label_replace(capk3s_control_plane_info, "namespace", "$1", "exported_namespace", "(.+)"))
        or on (namespace, name) (capk3s:control_plane_info unless on (shard) capk3s_shard_info and on (shard) last_over_time(capk3s_shard_info[1d]))
    - record: capk3s:control_plane_interrupted
      expr: |
        capk3s:control_plane_info unless on (shard) capk3s_shard_info
    # These rules repeat that expression instead of reading its result, because a scrape can end between two rules.
    - record: capk3s:control_plane_condition
      expr: |
        max by (namespace, name, cluster_name, kind, type, status, reason) (label_replace(capk3s_control_plane_condition, "namespace", "$1", "exported_namespace", "(.+)"))
        or (capk3s:control_plane_condition and on (namespace, name) (capk3s:control_plane_info unless on (shard) capk3s_shard_info))
    - record: capk3s:control_plane_replicas
      expr: |
        max by (namespace, name, cluster_name, kind, state) (label_replace(capk3s_control_plane_replicas, "namespace", "$1", "exported_namespace", "(.+)"))
        or (capk3s:control_plane_replicas and on (namespace, name) (capk3s:control_plane_info unless on (shard) capk3s_shard_info))
    - record: capk3s:token_rotation_phase
      expr: |
        max by (namespace, name, cluster_name, phase) (label_replace(capk3s_token_rotation_phase, "namespace", "$1", "exported_namespace", "(.+)"))
        or (capk3s:token_rotation_phase and on (namespace, name) (capk3s:control_plane_info unless on (shard) capk3s_shard_info))
    - record: capk3s:machine_waiting_for_consent
      expr: |
        max by (namespace, cluster_name, machine, claims) (label_replace(capk3s_machine_waiting_for_consent, "namespace", "$1", "exported_namespace", "(.+)"))
        or (capk3s:machine_waiting_for_consent and on (namespace, cluster_name) (capk3s:control_plane_info unless on (shard) capk3s_shard_info))
    # These values change slowly, and a new leader exports most of them only after it has reached the cluster.
    - record: capk3s:token_created_timestamp_seconds
      expr: |
        max by (namespace, name, cluster_name) (label_replace(last_over_time(capk3s_token_created_timestamp_seconds[5m]), "namespace", "$1", "exported_namespace", "(.+)"))
    - record: capk3s:machine_certificates_expiry_timestamp_seconds
      expr: |
        min by (namespace, cluster_name) (label_replace(last_over_time(capk3s_machine_certificates_expiry_timestamp_seconds[5m]), "namespace", "$1", "exported_namespace", "(.+)"))
    - record: capk3s:backup_outdated
      expr: |
        max by (namespace, name, cluster_name) (label_replace(last_over_time(capk3s_backup_outdated[5m]), "namespace", "$1", "exported_namespace", "(.+)"))
    - record: capk3s:last_snapshot_timestamp_seconds
      expr: |
        max by (namespace, name, cluster_name, storage) (label_replace(last_over_time(capk3s_last_snapshot_timestamp_seconds[5m]), "namespace", "$1", "exported_namespace", "(.+)"))
    - record: capk3s:etcd_database_size_bytes
      expr: |
        max by (namespace, name, cluster_name) (label_replace(last_over_time(capk3s_etcd_database_size_bytes[5m]), "namespace", "$1", "exported_namespace", "(.+)"))
    - record: capk3s:etcd_database_in_use_bytes
      expr: |
        max by (namespace, name, cluster_name) (label_replace(last_over_time(capk3s_etcd_database_in_use_bytes[5m]), "namespace", "$1", "exported_namespace", "(.+)"))
    - record: capk3s:etcd_database_quota_bytes
      expr: |
        max by (namespace, name, cluster_name) (label_replace(last_over_time(capk3s_etcd_database_quota_bytes[5m]), "namespace", "$1", "exported_namespace", "(.+)"))

    - alert: CAPK3sControlPlaneUnavailable
      expr: |
        max by (namespace, name, cluster_name) (capk3s:control_plane_condition{type="Available", status!="True", reason!="ScaledToZero"})
        and on (namespace, name, cluster_name) capk3s:control_plane_condition{type="Initialized", status="True"}
        unless on (namespace, name, cluster_name) capk3s:control_plane_condition{type="Deleting", status="True", reason!="WaitingForSuccessor"}
      for: 10m
      labels: {severity: critical}
      annotations:
        summary: The control plane of cluster {{ $labels.namespace }}/{{ $labels.cluster_name }} is not available.
        runbook_url: https://github.com/capk3s/capk3s/blob/main/docs/monitoring.md#capk3scontrolplaneunavailable
    - alert: CAPK3sEtcdQuorumAtRisk
      expr: |
        max by (namespace, name, cluster_name) (capk3s:control_plane_condition{type="EtcdClusterHealthy", status="False", reason!="EtcdAlarm"})
      for: 15m
      labels: {severity: critical}
      annotations:
        summary: An etcd member of cluster {{ $labels.namespace }}/{{ $labels.cluster_name }} is unhealthy. One more failure may cause the loss of quorum.
        runbook_url: https://github.com/capk3s/capk3s/blob/main/docs/monitoring.md#capk3setcdquorumatrisk
    - alert: CAPK3sEtcdAlmostFull
      expr: |
        capk3s:etcd_database_size_bytes / capk3s:etcd_database_quota_bytes >= 0.8
      labels: {severity: warning}
      annotations:
        summary: The etcd database of cluster {{ $labels.namespace }}/{{ $labels.cluster_name }} has reached 80% of its quota. At 100%, the cluster rejects all writes.
        runbook_url: https://github.com/capk3s/capk3s/blob/main/docs/monitoring.md#capk3setcdalmostfull
    # Unlike capk3s_etcd_alarm, the condition survives a restart of the operator while the servers are down.
    - alert: CAPK3sEtcdAlarm
      expr: |
        max by (namespace, name, cluster_name) (capk3s:control_plane_condition{type="EtcdClusterHealthy", status="False", reason="EtcdAlarm"})
      labels: {severity: critical}
      annotations:
        summary: The etcd of cluster {{ $labels.namespace }}/{{ $labels.cluster_name }} has an alarm, and rejects all writes.
        runbook_url: https://github.com/capk3s/capk3s/blob/main/docs/monitoring.md#capk3setcdalarm
    - alert: CAPK3sTokenUnavailable
      expr: |
        max by (namespace, name, cluster_name) (capk3s:control_plane_condition{type="TokenAvailable", status="False"})
      for: 5m
      labels: {severity: critical}
      annotations:
        summary: The token Secret of cluster {{ $labels.namespace }}/{{ $labels.cluster_name }} is missing or has no valid join token.
        runbook_url: https://github.com/capk3s/capk3s/blob/main/docs/monitoring.md#capk3stokenunavailable
    # The result omits the phase label, so that a change of phase does not reset the alert's timer.
    - alert: CAPK3sTokenRotationStuck
      expr: |
        max by (namespace, name, cluster_name) (capk3s:token_rotation_phase{phase=~"Preparing|Staging|Reencrypting|Restarting|Committing|Canceling"})
      for: 30m
      labels: {severity: critical}
      annotations:
        summary: The token rotation of cluster {{ $labels.namespace }}/{{ $labels.cluster_name }} has run for 30 minutes. No machine can join, and no server is remediated.
        runbook_url: https://github.com/capk3s/capk3s/blob/main/docs/monitoring.md#capk3stokenrotationstuck
    - alert: CAPK3sTokenRotationDelayed
      expr: |
        max by (namespace, name, cluster_name) (capk3s:token_rotation_phase{phase=~"Pending|CleaningUp"})
      for: 2h
      labels: {severity: warning}
      annotations:
        summary: The token rotation of cluster {{ $labels.namespace }}/{{ $labels.cluster_name }} has waited for two hours to start or to clean up.
        runbook_url: https://github.com/capk3s/capk3s/blob/main/docs/monitoring.md#capk3stokenrotationdelayed
    - alert: CAPK3sTokenRotationRefused
      expr: |
        max by (namespace, name, cluster_name) (capk3s:token_rotation_phase{phase="Refused"})
      for: 10m
      labels: {severity: warning}
      annotations:
        summary: The operator refuses to rotate the tokens of cluster {{ $labels.namespace }}/{{ $labels.cluster_name }}. The current tokens remain valid.
        runbook_url: https://github.com/capk3s/capk3s/blob/main/docs/monitoring.md#capk3stokenrotationrefused
    - alert: CAPK3sCertificatesUnavailable
      expr: |
        max by (namespace, name, cluster_name) (capk3s:control_plane_condition{type="CertificatesAvailable", status="False"})
      for: 5m
      labels: {severity: critical}
      annotations:
        summary: The certificate authorities or the kubeconfig of cluster {{ $labels.namespace }}/{{ $labels.cluster_name }} are missing or invalid.
        runbook_url: https://github.com/capk3s/capk3s/blob/main/docs/monitoring.md#capk3scertificatesunavailable
    - alert: CAPK3sCertificateAuthorityExpiresSoon
      expr: |
        max by (namespace, name, cluster_name) (capk3s:control_plane_condition{type="CertificatesAvailable", status="True", reason="CertificatesExpireSoon"})
      labels: {severity: warning}
      annotations:
        summary: A certificate authority or the kubeconfig of cluster {{ $labels.namespace }}/{{ $labels.cluster_name }} expires within 90 days.
        runbook_url: https://github.com/capk3s/capk3s/blob/main/docs/monitoring.md#capk3scertificateauthorityexpiressoon
    - alert: CAPK3sServerCertificatesExpireSoon
      expr: |
        capk3s:machine_certificates_expiry_timestamp_seconds - time() < 30 * 24 * 3600
        or
        max by (namespace, cluster_name) (capk3s:control_plane_condition{type="CertificatesAvailable", status="True", reason="MachineCertificatesExpireSoon"})
      labels: {severity: warning}
      annotations:
        summary: The certificates of a machine in cluster {{ $labels.namespace }}/{{ $labels.cluster_name }} expire within 30 days, unless K3s was restarted on it.
        runbook_url: https://github.com/capk3s/capk3s/blob/main/docs/monitoring.md#capk3sservercertificatesexpiresoon
    - alert: CAPK3sSnapshotOverdue
      expr: |
        max by (namespace, name, cluster_name) (capk3s:control_plane_condition{type="SnapshotsUpToDate", status="False"})
      for: 10m
      labels: {severity: warning}
      annotations:
        summary: The etcd snapshots of cluster {{ $labels.namespace }}/{{ $labels.cluster_name }} are overdue, or their settings are invalid.
        runbook_url: https://github.com/capk3s/capk3s/blob/main/docs/monitoring.md#capk3ssnapshotoverdue
    # The metric is absent until clusterctl k3s has recorded a backup, so users of a different tool get no alert.
    - alert: CAPK3sBackupOutdated
      expr: |
        capk3s:backup_outdated == 1
      for: 1h
      labels: {severity: warning}
      annotations:
        summary: The last backup of cluster {{ $labels.namespace }}/{{ $labels.cluster_name }} lacks its current token or CAs.
        runbook_url: https://github.com/capk3s/capk3s/blob/main/docs/monitoring.md#capk3sbackupoutdated
    - alert: CAPK3sRolloutStuck
      expr: |
        max by (namespace, name, cluster_name) (capk3s:control_plane_condition{type="RollingOut", status="True"})
        and on (namespace, name, cluster_name) changes(capk3s:control_plane_replicas{state="up_to_date"}[30m]) == 0
      for: 30m
      labels: {severity: warning}
      annotations:
        summary: The rollout of cluster {{ $labels.namespace }}/{{ $labels.cluster_name }} has not replaced or updated a server for an hour.
        runbook_url: https://github.com/capk3s/capk3s/blob/main/docs/monitoring.md#capk3srolloutstuck
    - alert: CAPK3sMachineWaitingForConsent
      expr: |
        capk3s:machine_waiting_for_consent == 1
      for: 10m
      labels: {severity: warning}
      annotations:
        summary: The deletion of Machine {{ $labels.machine }} of cluster {{ $labels.namespace }}/{{ $labels.cluster_name }} waits, because it would lose the local volumes of the claims {{ $labels.claims }}.
        description: >-
          To keep the volumes of a Machine whose deletion has not begun, update it in place, with the feature gate InPlaceUpdates. To accept their loss, run:
          kubectl annotate machine {{ $labels.machine }} -n {{ $labels.namespace }} controlplane.cluster.x-k8s.io/k3s-delete-local-volumes=true
        runbook_url: https://github.com/capk3s/capk3s/blob/main/docs/monitoring.md#capk3smachinewaitingforconsent
    # The result omits the reason label, so that a change of reason does not reset the alert's timer.
    - alert: CAPK3sInPlaceUpdateStopped
      expr: |
        max by (namespace, name, cluster_name) (capk3s:control_plane_condition{type="UpdatingInPlace", status!="True", reason!="NotUpdating"})
        unless on (namespace, name) capk3s:control_plane_condition{type="Deleting", status="True"}
      for: 5m
      labels: {severity: warning}
      annotations:
        summary: The in-place update of cluster {{ $labels.namespace }}/{{ $labels.cluster_name }} has failed, is blocked or is overdue.
        runbook_url: https://github.com/capk3s/capk3s/blob/main/docs/monitoring.md#capk3sinplaceupdatestopped
    - alert: CAPK3sHostedDataLost
      expr: |
        max by (namespace, name, cluster_name) (capk3s:control_plane_condition{kind="KThreesHostedControlPlane", type="Available", status="False", reason="DataLost"})
        unless on (namespace, name) capk3s:control_plane_condition{type="Deleting", status="True"}
      for: 1m
      labels: {severity: critical}
      annotations:
        summary: The volume or the database of hosted cluster {{ $labels.namespace }}/{{ $labels.cluster_name }} has lost its data. No server becomes ready until the data is restored.
        runbook_url: https://github.com/capk3s/capk3s/blob/main/docs/monitoring.md#capk3shosteddatalost
    - alert: CAPK3sHostedClaimDeleting
      expr: |
        max by (namespace, name, cluster_name) (capk3s:control_plane_condition{type="ResourcesReady", status="False", reason="ClaimDeleting"})
        unless on (namespace, name) capk3s:control_plane_condition{type="Deleting", status="True"}
      for: 1m
      labels: {severity: critical}
      annotations:
        summary: The claim of hosted cluster {{ $labels.namespace }}/{{ $labels.cluster_name }} is being deleted. Its data may be lost as soon as the Pod stops.
        runbook_url: https://github.com/capk3s/capk3s/blob/main/docs/monitoring.md#capk3shostedclaimdeleting
    - alert: CAPK3sHostedResourcesNotReady
      expr: |
        max by (namespace, name, cluster_name) (capk3s:control_plane_condition{type="ResourcesReady", status="False", reason!="ClaimDeleting"})
        unless on (namespace, name) capk3s:control_plane_condition{type="Deleting", status="True"}
      for: 15m
      labels: {severity: warning}
      annotations:
        summary: The Services, the claim or other objects of hosted cluster {{ $labels.namespace }}/{{ $labels.cluster_name }} do not match its spec.
        runbook_url: https://github.com/capk3s/capk3s/blob/main/docs/monitoring.md#capk3shostedresourcesnotready
    - alert: CAPK3sHostedServerNotReady
      expr: |
        max by (namespace, name, cluster_name) (capk3s:control_plane_replicas{kind="KThreesHostedControlPlane", state="ready"} > 0)
        < max by (namespace, name, cluster_name) (capk3s:control_plane_replicas{kind="KThreesHostedControlPlane", state="desired"})
      for: 30m
      labels: {severity: warning}
      annotations:
        summary: Only some of the servers of hosted cluster {{ $labels.namespace }}/{{ $labels.cluster_name }} are ready.
        runbook_url: https://github.com/capk3s/capk3s/blob/main/docs/monitoring.md#capk3shostedservernotready
    - alert: CAPK3sHostedNotReconciled
      expr: |
        max by (namespace, name, cluster_name) (capk3s:control_plane_info{kind="KThreesHostedControlPlane", cluster_name!=""})
        unless on (namespace, name) capk3s:control_plane_condition{kind="KThreesHostedControlPlane"}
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
    # This alert waits longer than CAPK3sOperatorDown, so that only one of the two fires.
    - alert: CAPK3sMetricsAbsent
      expr: |
        (absent(capk3s_shard_info) or max(capk3s:control_plane_interrupted))
        unless on () ALERTS{alertname="CAPK3sOperatorDown", alertstate="firing", job="control-plane-k3s"}
      for: 15m
      labels: {severity: critical}
      annotations:
        summary: The control plane provider or one of its shards exports no metrics about its clusters. Their alerts cannot detect new problems.
        runbook_url: https://github.com/capk3s/capk3s/blob/main/docs/monitoring.md#capk3smetricsabsent
