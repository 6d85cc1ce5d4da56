# A control plane with K3s settings, files and commands, and the Secrets that it reads.
# Their label makes clusterctl move include them. Replace the example hosts and credentials.
apiVersion: v1
kind: Secret
metadata:
  name: s3
  labels:
    clusterctl.cluster.x-k8s.io/move: ""
stringData:
  etcd-s3-access-key: example
  etcd-s3-secret-key: example
---
apiVersion: v1
kind: Secret
metadata:
  name: registries
  labels:
    clusterctl.cluster.x-k8s.io/move: ""
stringData:
  registries.yaml: |
    mirrors:
      docker.io:
        endpoint: ["https://mirror.example.org"]
---
apiVersion: v1
kind: Secret
metadata:
  name: authorities
  labels:
    clusterctl.cluster.x-k8s.io/move: ""
stringData:
  ca.crt: the certificate of a CA
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: settings
spec:
  controlPlaneRef:
    apiGroup: controlplane.cluster.x-k8s.io
    kind: KThreesControlPlane
    name: settings
  infrastructureRef:
    apiGroup: infrastructure.cluster.x-k8s.io
    kind: DevCluster
    name: settings
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: DevCluster
metadata:
  name: settings
spec:
  backend:
    docker: {}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: DevMachineTemplate
metadata:
  name: settings
spec:
  template:
    spec:
      backend:
        docker:
          customImage: kindest/node:v1.36.1
          bootstrapTimeout: 20m # Allow time to download K3s.
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta4
kind: KThreesControlPlane
metadata:
  name: settings
spec:
  replicas: 1
  version: v1.36.5+k3s1
  machineTemplate:
    metadata:
      labels:
        team: platform
    spec:
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: DevMachineTemplate
        name: settings
      deletion:
        nodeDrainTimeoutSeconds: 600
  kthreesConfigSpec:
    serverConfig:
      disableCloudController: true
      # Immutable, like every setting that K3s compares when a server joins.
      clusterCidr: [10.100.0.0/16]
      serviceCidr: [10.101.0.0/16]
      tlsSan: [api.example.org]
      disableComponents: [traefik, servicelb]
      kubeAPIServerArg: [event-ttl=2h, anonymous-auth=true]
      etcdSnapshots:
        schedule: "0 */6 * * *"
        retention: 8
        s3:
          bucket: snapshots
          secret:
            name: s3
      extraConfig: # any other key of K3s' config.yaml
        helm-controller-arg: [default-job-image=registry.example.org/klipper-helm:v1]
    agentConfig:
      nodeLabels:
      - example.org/zone=a
      kubeletConfiguration:
        maxPods: 200
      registries:
        contentFrom:
          secret:
            name: registries
            key: registries.yaml
      extraConfig:
        pause-image: registry.example.org/pause:3.10
    files:
    - path: /etc/ssl/certs/example.pem
      contentFrom:
        secret:
          name: authorities
          key: ca.crt
    preK3sCommands:
    - sysctl --system
  rollout:
    strategy:
      rollingUpdate:
        maxSurge: 1
  remediation:
    maxRetry: 3
  machineNaming:
    template: "{{ .cluster.name }}-cp-{{ .random }}"
