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
      kubeletConfiguration:
        maxPods: "250"
        systemReserved: {cpu: 1}
        maxPod: 250
      kubeletArgs: [system-reserved=cpu=memory=200Mi]
    files:
    - path: /etc/rancher/k3s/config.yaml.d/labels.yaml
      content: "node-label+: [team=web/shop]"
