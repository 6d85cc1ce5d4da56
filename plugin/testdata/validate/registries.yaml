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
    agentConfig:
      registries:
        content: |
          mirrors: {"*": {endpoint: ["https://mirror.example"]}}
          configs: {"*": {auth: {username: puller, password: example}}}
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta4
kind: KThreesControlPlane
metadata:
  name: as-a-file
spec:
  replicas: 3
  version: v1.36.3+k3s1
  machineTemplate:
    spec:
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: example}
  kthreesConfigSpec:
    files:
    - path: /etc/rancher/k3s/registries.yaml
      content: |
        mirrors: {docker.io: {endpoint: "https://mirror.example"}}
