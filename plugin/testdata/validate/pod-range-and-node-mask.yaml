apiVersion: controlplane.cluster.x-k8s.io/v1beta4
kind: KThreesControlPlane
metadata:
  name: example
spec:
  replicas: 1
  version: v1.36.3+k3s1
  machineTemplate:
    spec:
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: SandboxMachineTemplate, name: example}
  kthreesConfigSpec:
    serverConfig:
      clusterCidr: ["fd00::/32"]
      serviceCidr: ["fd01::/112"]
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta4
kind: KThreesControlPlane
metadata:
  name: example
spec:
  replicas: 1
  version: v1.36.3+k3s1
  machineTemplate:
    spec:
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: SandboxMachineTemplate, name: example}
  kthreesConfigSpec:
    serverConfig:
      clusterCidr: [10.50.0.0/16, "fd00:10::/96"]
      serviceCidr: [10.51.0.0/16, "fd00:11::/112"]
    agentConfig:
      nodeIPs: [192.0.2.21, "2001:db8::21"]
