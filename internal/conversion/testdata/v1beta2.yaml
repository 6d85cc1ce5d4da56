# Objects of living clusters, as cluster-api-k3s v0.3.1 served them.
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KThreesControlPlane
metadata:
  finalizers:
  - kthrees.controlplane.cluster.x-k8s.io
  labels:
    cluster.x-k8s.io/cluster-name: single
  name: single-control-plane
  namespace: single
spec:
  kthreesConfigSpec:
    agentConfig:
      kubeletArgs:
      - provider-id={{ ds.meta_data.provider_id }}
    serverConfig:
      cloudProviderName: external
      disableCloudController: true
  machineTemplate:
    infrastructureRef:
      apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      kind: SandboxMachineTemplate
      name: single-machine
      namespace: single
    metadata: {}
  replicas: 1
  version: v1.33.5+k3s1
status:
  conditions:
  - lastTransitionTime: '2026-12-17T14:53:05Z'
    status: 'True'
    type: Ready
  - lastTransitionTime: '2026-12-17T14:53:05Z'
    status: 'True'
    type: Available
  - lastTransitionTime: '2026-12-17T14:52:03Z'
    status: 'True'
    type: CertificatesAvailable
  - lastTransitionTime: '2026-12-17T14:53:05Z'
    status: 'True'
    type: ControlPlaneComponentsHealthy
  - lastTransitionTime: '2026-12-17T14:53:05Z'
    message: 'Following machines are reporting unknown etcd member status: single-control-plane-fx85m'
    reason: EtcdClusterUnknown
    status: Unknown
    type: EtcdClusterHealthyCondition
  - lastTransitionTime: '2026-12-17T14:52:19Z'
    status: 'True'
    type: MachinesReady
  - lastTransitionTime: '2026-12-17T14:52:30Z'
    status: 'True'
    type: Resized
  - lastTransitionTime: '2026-12-17T14:52:03Z'
    status: 'True'
    type: TokenAvailable
  initialized: true
  observedGeneration: 1
  ready: true
  readyReplicas: 1
  replicas: 1
  selector: cluster.x-k8s.io/cluster-name=single,cluster.x-k8s.io/control-plane
  updatedReplicas: 1
  version: v1.33.5+k3s1
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KThreesConfig
metadata:
  labels:
    cluster.x-k8s.io/cluster-name: single
    cluster.x-k8s.io/control-plane: ''
    cluster.x-k8s.io/control-plane-name: ''
  name: single-control-plane-kbgzt
  namespace: single
spec:
  agentConfig:
    kubeletArgs:
    - provider-id={{ ds.meta_data.provider_id }}
  serverConfig:
    cloudProviderName: external
    disableCloudController: true
  version: v1.33.5+k3s1
status:
  conditions:
  - lastTransitionTime: '2026-12-17T14:52:06Z'
    status: 'True'
    type: Ready
  - lastTransitionTime: '2026-12-17T14:52:05Z'
    status: 'True'
    type: CertificatesAvailable
  - lastTransitionTime: '2026-12-17T14:52:06Z'
    status: 'True'
    type: DataSecretAvailable
  dataSecretName: single-control-plane-kbgzt
  observedGeneration: 2
  ready: true
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KThreesControlPlane
metadata:
  finalizers:
  - kthrees.controlplane.cluster.x-k8s.io
  labels:
    cluster.x-k8s.io/cluster-name: old
  name: old-control-plane
  namespace: old
spec:
  kthreesConfigSpec:
    agentConfig:
      kubeletArgs:
      - provider-id={{ ds.meta_data.provider_id }}
    serverConfig:
      cloudProviderName: ''
      disableCloudController: false
      disableExternalCloudProvider: true
      httpsListenPort: '6443'
  machineTemplate:
    infrastructureRef:
      apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      kind: SandboxMachineTemplate
      name: old-machine
      namespace: old
    metadata: {}
    nodeDrainTimeout: 1m30s
  replicas: 1
  rolloutAfter: '2020-01-01T00:00:00Z'
  version: v1.33.5+k3s1
status:
  conditions:
  - lastTransitionTime: '2026-12-17T14:53:18Z'
    status: 'True'
    type: Ready
  - lastTransitionTime: '2026-12-17T14:53:18Z'
    status: 'True'
    type: Available
  - lastTransitionTime: '2026-12-17T14:52:03Z'
    status: 'True'
    type: CertificatesAvailable
  - lastTransitionTime: '2026-12-17T14:53:14Z'
    status: 'True'
    type: ControlPlaneComponentsHealthy
  - lastTransitionTime: '2026-12-17T14:53:15Z'
    message: 'Following machines are reporting unknown etcd member status: old-control-plane-hxjvz'
    reason: EtcdClusterUnknown
    status: Unknown
    type: EtcdClusterHealthyCondition
  - lastTransitionTime: '2026-12-17T14:52:20Z'
    status: 'True'
    type: MachinesReady
  - lastTransitionTime: '2026-12-17T14:52:20Z'
    status: 'True'
    type: Resized
  - lastTransitionTime: '2026-12-17T14:52:03Z'
    status: 'True'
    type: TokenAvailable
  initialized: true
  observedGeneration: 1
  ready: true
  readyReplicas: 1
  replicas: 1
  selector: cluster.x-k8s.io/cluster-name=old,cluster.x-k8s.io/control-plane
  updatedReplicas: 1
  version: v1.33.5+k3s1
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KThreesConfig
metadata:
  labels:
    cluster.x-k8s.io/cluster-name: old
    cluster.x-k8s.io/control-plane: ''
    cluster.x-k8s.io/control-plane-name: ''
  name: old-control-plane-rqlsq
  namespace: old
spec:
  agentConfig:
    kubeletArgs:
    - provider-id={{ ds.meta_data.provider_id }}
  serverConfig:
    cloudProviderName: ''
    disableCloudController: false
    disableExternalCloudProvider: true
    httpsListenPort: '6443'
  version: v1.33.5+k3s1
status:
  conditions:
  - lastTransitionTime: '2026-12-17T14:52:06Z'
    status: 'True'
    type: Ready
  - lastTransitionTime: '2026-12-17T14:52:06Z'
    status: 'True'
    type: CertificatesAvailable
  - lastTransitionTime: '2026-12-17T14:52:06Z'
    status: 'True'
    type: DataSecretAvailable
  dataSecretName: old-control-plane-rqlsq
  observedGeneration: 2
  ready: true
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KThreesConfig
metadata:
  annotations:
    cluster.x-k8s.io/cloned-from-groupkind: KThreesConfigTemplate.bootstrap.cluster.x-k8s.io
    cluster.x-k8s.io/cloned-from-name: old-md-0
  labels:
    cluster.x-k8s.io/cluster-name: old
    cluster.x-k8s.io/deployment-name: old-md-0
    cluster.x-k8s.io/set-name: old-md-0-wl6g6
    machine-template-hash: 3400153676-wl6g6
  name: old-md-0-wl6g6-zczcz
  namespace: old
spec:
  agentConfig:
    kubeletArgs:
    - provider-id={{ ds.meta_data.provider_id }}
  serverConfig:
    cloudProviderName: external
    disableCloudController: true
  version: v1.33.5+k3s1
status:
  conditions:
  - lastTransitionTime: '2026-12-17T14:53:28Z'
    status: 'True'
    type: Ready
  - lastTransitionTime: '2026-12-17T14:53:28Z'
    status: 'True'
    type: DataSecretAvailable
  dataSecretName: old-md-0-wl6g6-zczcz
  observedGeneration: 2
  ready: true
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KThreesConfigTemplate
metadata:
  name: old-md-0
  namespace: old
spec:
  template:
    spec:
      agentConfig:
        kubeletArgs:
        - provider-id={{ ds.meta_data.provider_id }}
      serverConfig:
        cloudProviderName: external
        disableCloudController: true
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KThreesControlPlane
metadata:
  annotations:
    example.com/owner: blue
  finalizers:
  - kthrees.controlplane.cluster.x-k8s.io
  labels:
    cluster.x-k8s.io/cluster-name: full
    team: blue
  name: full-control-plane
  namespace: full
spec:
  kthreesConfigSpec:
    agentConfig:
      airGappedInstallScriptPath: /opt/other.sh
      kubeProxyArgs:
      - v=2
      kubeletArgs:
      - provider-id={{ ds.meta_data.provider_id }}
      - max-pods=50
      nodeLabels:
      - example.com/disk=ssd
      nodeTaints:
      - node-role.kubernetes.io/control-plane=:NoSchedule
      privateRegistry: /etc/rancher/k3s/registries.yaml
    files:
    - contentFrom:
        secret:
          key: registries.yaml
          name: full-files
      owner: root:root
      path: /etc/rancher/k3s/registries.yaml
      permissions: '0600'
    - content: 'Welcome to {{ ds.meta_data.local_hostname }}

        '
      path: /etc/motd
    - content: aGVsbG8K
      encoding: base64
      path: /etc/example/encoded
      permissions: '0644'
    - content: 'disable-network-policy: true

        etcd-expose-metrics: true

        '
      path: /etc/rancher/k3s/config.yaml.d/10-extra.yaml
    postK3sCommands:
    - echo after > /var/log/after
    preK3sCommands:
    - echo before > /var/log/before
    - 'false'
    - export EXAMPLE=1
    serverConfig:
      bindAddress: 0.0.0.0
      cloudProviderName: external
      clusterCidr: 10.42.0.0/16
      clusterDNS: 10.43.0.10
      clusterDomain: cluster.local
      disableCloudController: true
      disableComponents:
      - traefik
      - servicelb
      etcdProxyImage: registry.example.com/socat:1.8.0.0
      httpsListenPort: '6443'
      kubeAPIServerArg:
      - audit-log-maxage=30
      kubeControllerManagerArgs:
      - node-monitor-period=4s
      kubeSchedulerArgs:
      - v=2
      serviceCidr: 10.43.0.0/16
      systemDefaultRegistry: registry.example.com
      tlsSan:
      - full.example.com
      - 192.0.2.10
  machineTemplate:
    infrastructureRef:
      apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      kind: SandboxMachineTemplate
      name: full-machine
      namespace: full
    metadata:
      annotations:
        example.com/note: a server
      labels:
        example.com/role: server
    nodeDeletionTimeout: 10s
    nodeDrainTimeout: 5m0s
    nodeVolumeDetachTimeout: 1m30s
  remediationStrategy:
    maxRetry: 3
    minHealthyPeriod: 2h0m0s
    retryPeriod: 2m0s
  replicas: 1
  rolloutAfter: '2020-01-01T00:00:00Z'
  version: v1.33.5+k3s1
status:
  conditions:
  - lastTransitionTime: '2026-12-17T14:53:11Z'
    status: 'True'
    type: Ready
  - lastTransitionTime: '2026-12-17T14:53:11Z'
    status: 'True'
    type: Available
  - lastTransitionTime: '2026-12-17T14:52:07Z'
    status: 'True'
    type: CertificatesAvailable
  - lastTransitionTime: '2026-12-17T14:53:15Z'
    status: 'True'
    type: ControlPlaneComponentsHealthy
  - lastTransitionTime: '2026-12-17T14:53:15Z'
    message: 'Following machines are reporting unknown etcd member status: full-control-plane-45jhm'
    reason: EtcdClusterUnknown
    status: Unknown
    type: EtcdClusterHealthyCondition
  - lastTransitionTime: '2026-12-17T14:52:30Z'
    status: 'True'
    type: MachinesReady
  - lastTransitionTime: '2026-12-17T14:52:30Z'
    status: 'True'
    type: Resized
  - lastTransitionTime: '2026-12-17T14:52:07Z'
    status: 'True'
    type: TokenAvailable
  initialized: true
  observedGeneration: 1
  ready: true
  readyReplicas: 1
  replicas: 1
  selector: cluster.x-k8s.io/cluster-name=full,cluster.x-k8s.io/control-plane
  updatedReplicas: 1
  version: v1.33.5+k3s1
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KThreesConfig
metadata:
  annotations:
    example.com/note: a server
  labels:
    cluster.x-k8s.io/cluster-name: full
    cluster.x-k8s.io/control-plane: ''
    cluster.x-k8s.io/control-plane-name: ''
    example.com/role: server
  name: full-control-plane-v58zs
  namespace: full
spec:
  agentConfig:
    airGappedInstallScriptPath: /opt/other.sh
    kubeProxyArgs:
    - v=2
    kubeletArgs:
    - provider-id={{ ds.meta_data.provider_id }}
    - max-pods=50
    nodeLabels:
    - example.com/disk=ssd
    nodeTaints:
    - node-role.kubernetes.io/control-plane=:NoSchedule
    privateRegistry: /etc/rancher/k3s/registries.yaml
  files:
  - contentFrom:
      secret:
        key: registries.yaml
        name: full-files
    owner: root:root
    path: /etc/rancher/k3s/registries.yaml
    permissions: '0600'
  - content: 'Welcome to {{ ds.meta_data.local_hostname }}

      '
    path: /etc/motd
  - content: aGVsbG8K
    encoding: base64
    path: /etc/example/encoded
    permissions: '0644'
  - content: 'disable-network-policy: true

      etcd-expose-metrics: true

      '
    path: /etc/rancher/k3s/config.yaml.d/10-extra.yaml
  postK3sCommands:
  - echo after > /var/log/after
  preK3sCommands:
  - echo before > /var/log/before
  - 'false'
  - export EXAMPLE=1
  serverConfig:
    bindAddress: 0.0.0.0
    cloudProviderName: external
    clusterCidr: 10.42.0.0/16
    clusterDNS: 10.43.0.10
    clusterDomain: cluster.local
    disableCloudController: true
    disableComponents:
    - traefik
    - servicelb
    etcdProxyImage: registry.example.com/socat:1.8.0.0
    httpsListenPort: '6443'
    kubeAPIServerArg:
    - audit-log-maxage=30
    kubeControllerManagerArgs:
    - node-monitor-period=4s
    kubeSchedulerArgs:
    - v=2
    serviceCidr: 10.43.0.0/16
    systemDefaultRegistry: registry.example.com
    tlsSan:
    - full.example.com
    - 192.0.2.10
  version: v1.33.5+k3s1
status:
  conditions:
  - lastTransitionTime: '2026-12-17T14:52:10Z'
    status: 'True'
    type: Ready
  - lastTransitionTime: '2026-12-17T14:52:10Z'
    status: 'True'
    type: CertificatesAvailable
  - lastTransitionTime: '2026-12-17T14:52:10Z'
    status: 'True'
    type: DataSecretAvailable
  dataSecretName: full-control-plane-v58zs
  observedGeneration: 2
  ready: true
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KThreesConfig
metadata:
  annotations:
    cluster.x-k8s.io/cloned-from-groupkind: KThreesConfigTemplate.bootstrap.cluster.x-k8s.io
    cluster.x-k8s.io/cloned-from-name: full-md-0
  labels:
    cluster.x-k8s.io/cluster-name: full
    cluster.x-k8s.io/deployment-name: full-md-0
    cluster.x-k8s.io/set-name: full-md-0-cj56j
    machine-template-hash: 270324102-cj56j
  name: full-md-0-cj56j-tchpp
  namespace: full
spec:
  agentConfig:
    kubeletArgs:
    - provider-id={{ ds.meta_data.provider_id }}
    nodeLabels:
    - example.com/disk=hdd
    nodeTaints:
    - example.com/only=this:PreferNoSchedule
  files:
  - content: 'a worker

      '
    path: /etc/motd
  postK3sCommands:
  - echo after > /var/log/after
  preK3sCommands:
  - echo before > /var/log/before
  serverConfig:
    cloudProviderName: ''
    disableCloudController: true
  version: v1.33.5+k3s1
status:
  conditions:
  - lastTransitionTime: '2026-12-17T14:53:44Z'
    status: 'True'
    type: Ready
  - lastTransitionTime: '2026-12-17T14:53:44Z'
    status: 'True'
    type: DataSecretAvailable
  dataSecretName: full-md-0-cj56j-tchpp
  observedGeneration: 2
  ready: true
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KThreesConfigTemplate
metadata:
  name: full-md-0
  namespace: full
spec:
  template:
    spec:
      agentConfig:
        kubeletArgs:
        - provider-id={{ ds.meta_data.provider_id }}
        nodeLabels:
        - example.com/disk=hdd
        nodeTaints:
        - example.com/only=this:PreferNoSchedule
      files:
      - content: 'a worker

          '
        path: /etc/motd
      postK3sCommands:
      - echo after > /var/log/after
      preK3sCommands:
      - echo before > /var/log/before
      serverConfig:
        cloudProviderName: ''
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KThreesControlPlane
metadata:
  annotations:
    cluster.x-k8s.io/cloned-from-groupkind: KThreesControlPlaneTemplate.controlplane.cluster.x-k8s.io
    cluster.x-k8s.io/cloned-from-name: k3s-control-plane
  finalizers:
  - kthrees.controlplane.cluster.x-k8s.io
  labels:
    cluster.x-k8s.io/cluster-name: class
    topology.cluster.x-k8s.io/owned: ''
  name: class-xl6hx
  namespace: class
spec:
  kthreesConfigSpec:
    agentConfig:
      kubeletArgs:
      - provider-id={{ ds.meta_data.provider_id }}
    serverConfig:
      cloudProviderName: external
      disableCloudController: true
      disableComponents:
      - traefik
      tlsSan:
      - class.example.com
  machineTemplate:
    infrastructureRef:
      apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      kind: SandboxMachineTemplate
      name: class-82wkq
      namespace: class
    metadata:
      labels:
        cluster.x-k8s.io/cluster-name: class
        topology.cluster.x-k8s.io/owned: ''
    nodeDrainTimeout: 10s
  replicas: 1
  version: v1.33.5+k3s1
status:
  conditions:
  - lastTransitionTime: '2026-12-17T14:53:25Z'
    status: 'True'
    type: Ready
  - lastTransitionTime: '2026-12-17T14:53:25Z'
    status: 'True'
    type: Available
  - lastTransitionTime: '2026-12-17T14:52:19Z'
    status: 'True'
    type: CertificatesAvailable
  - lastTransitionTime: '2026-12-17T14:53:29Z'
    status: 'True'
    type: ControlPlaneComponentsHealthy
  - lastTransitionTime: '2026-12-17T14:53:29Z'
    message: 'Following machines are reporting unknown etcd member status: class-xl6hx-tbvsk'
    reason: EtcdClusterUnknown
    status: Unknown
    type: EtcdClusterHealthyCondition
  - lastTransitionTime: '2026-12-17T14:52:38Z'
    status: 'True'
    type: MachinesReady
  - lastTransitionTime: '2026-12-17T14:52:38Z'
    status: 'True'
    type: Resized
  - lastTransitionTime: '2026-12-17T14:52:19Z'
    status: 'True'
    type: TokenAvailable
  initialized: true
  observedGeneration: 1
  ready: true
  readyReplicas: 1
  replicas: 1
  selector: cluster.x-k8s.io/cluster-name=class,cluster.x-k8s.io/control-plane
  updatedReplicas: 1
  version: v1.33.5+k3s1
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KThreesConfig
metadata:
  annotations:
    cluster.x-k8s.io/cloned-from-groupkind: KThreesConfigTemplate.bootstrap.cluster.x-k8s.io
    cluster.x-k8s.io/cloned-from-name: class-md-0-lxtv4
  labels:
    cluster.x-k8s.io/cluster-name: class
    cluster.x-k8s.io/deployment-name: class-md-0-x5zzf
    cluster.x-k8s.io/set-name: class-md-0-x5zzf-rd2t4
    machine-template-hash: 3719806261-rd2t4
    topology.cluster.x-k8s.io/deployment-name: md-0
    topology.cluster.x-k8s.io/owned: ''
  name: class-md-0-x5zzf-rd2t4-trs9l
  namespace: class
spec:
  agentConfig:
    kubeletArgs:
    - provider-id={{ ds.meta_data.provider_id }}
  serverConfig:
    cloudProviderName: external
    disableCloudController: true
  version: v1.33.5+k3s1
status:
  conditions:
  - lastTransitionTime: '2026-12-17T14:54:06Z'
    status: 'True'
    type: Ready
  - lastTransitionTime: '2026-12-17T14:54:06Z'
    status: 'True'
    type: DataSecretAvailable
  dataSecretName: class-md-0-x5zzf-rd2t4-trs9l
  observedGeneration: 2
  ready: true
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KThreesConfig
metadata:
  labels:
    cluster.x-k8s.io/cluster-name: class
    cluster.x-k8s.io/control-plane: ''
    cluster.x-k8s.io/control-plane-name: ''
    topology.cluster.x-k8s.io/owned: ''
  name: class-xl6hx-sj66t
  namespace: class
spec:
  agentConfig:
    kubeletArgs:
    - provider-id={{ ds.meta_data.provider_id }}
  serverConfig:
    cloudProviderName: external
    disableCloudController: true
    disableComponents:
    - traefik
    tlsSan:
    - class.example.com
  version: v1.33.5+k3s1
status:
  conditions:
  - lastTransitionTime: '2026-12-17T14:52:22Z'
    status: 'True'
    type: Ready
  - lastTransitionTime: '2026-12-17T14:52:22Z'
    status: 'True'
    type: CertificatesAvailable
  - lastTransitionTime: '2026-12-17T14:52:22Z'
    status: 'True'
    type: DataSecretAvailable
  dataSecretName: class-xl6hx-sj66t
  observedGeneration: 2
  ready: true
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KThreesConfigTemplate
metadata:
  annotations:
    cluster.x-k8s.io/cloned-from-groupkind: KThreesConfigTemplate.bootstrap.cluster.x-k8s.io
    cluster.x-k8s.io/cloned-from-name: k3s-worker
  labels:
    cluster.x-k8s.io/cluster-name: class
    topology.cluster.x-k8s.io/deployment-name: md-0
    topology.cluster.x-k8s.io/owned: ''
  name: class-md-0-lxtv4
  namespace: class
spec:
  template:
    spec:
      agentConfig:
        kubeletArgs:
        - provider-id={{ ds.meta_data.provider_id }}
      serverConfig: {}
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KThreesConfigTemplate
metadata:
  name: k3s-worker
  namespace: class
spec:
  template:
    spec:
      agentConfig:
        kubeletArgs:
        - provider-id={{ ds.meta_data.provider_id }}
      serverConfig: {}
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KThreesControlPlaneTemplate
metadata:
  name: k3s-control-plane
  namespace: class
spec:
  template:
    spec:
      kthreesConfigSpec:
        agentConfig:
          kubeletArgs:
          - provider-id={{ ds.meta_data.provider_id }}
        serverConfig:
          disableComponents:
          - traefik
      machineTemplate:
        infrastructureRef:
          apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
          kind: SandboxMachineTemplate
          name: k3s-machine
        nodeDrainTimeout: 10s
