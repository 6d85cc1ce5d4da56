apiVersion: controlplane.cluster.x-k8s.io/v1beta4
kind: KThreesControlPlane
metadata:
  name: example
spec:
  replicas: 3
  version: v1.36.3+k3s1
  machineTemplate:
    spec:
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: example}
  kthreesConfigSpec:
    serverConfig:
      kubeAPIServerArg: [anonymous-auth=true, authentication-config=/etc/rancher/k3s/auth.yaml]
    files:
    - path: /etc/rancher/k3s/auth.yaml
      content: |
        apiVersion: apiserver.config.k8s.io/v1
        kind: AuthenticationConfiguration
        anonymous: {enabled: true, conditions: [{path: /healthz}]}
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta4
kind: KThreesControlPlane
metadata:
  name: hardened
spec:
  replicas: 3
  version: v1.36.3+k3s1
  machineTemplate:
    spec:
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: example}
  kthreesConfigSpec:
    profile: cis
    serverConfig:
      kubeAPIServerArg: [authentication-config=/etc/rancher/k3s/auth.yaml]
    files:
    - path: /etc/rancher/k3s/auth.yaml
      content: |
        apiVersion: apiserver.config.k8s.io/v1
        kind: AuthenticationConfiguration
        jwt: []
