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
      dataDir: /srv/k3s
    files:
    - path: /var/lib/rancher/k3s/server/manifests/kube-vip.yaml
      content: |
        kind: DaemonSet
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta4
kind: KThreesHostedControlPlane
metadata:
  name: example
spec:
  version: v1.36.3+k3s1
  serverConfig:
    kubeAPIServerArg:
    - audit-policy-file=/etc/rancher/k3s/audit.yaml
    - audit-log-path=/var/log/k3s/audit.log
  files:
  - name: audit.yaml
    content: |
      apiVersion: audit.k8s.io/v1
      kind: Policy
      rules: [{level: Metadata}]
