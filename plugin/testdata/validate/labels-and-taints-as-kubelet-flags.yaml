apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
kind: KThreesConfigTemplate
metadata:
  name: workers
spec:
  template:
    spec:
      agentConfig:
        nodeTaints: ["team=data:NoSchedule"]
        kubeletArgs: ["register-with-taints=gpu=true:NoSchedule"]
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
    agentConfig:
      kubeletArgs: ["node-labels=node-role.kubernetes.io/ingress=true"]
