apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  name: example
spec:
  clusterName: example
  selector: {}
  template:
    spec:
      clusterName: example
      version: v1.36.5+k3s1
      bootstrap:
        configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KThreesConfigTemplate, name: example}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: RemoteMachineTemplate, name: example}
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
kind: KThreesConfigTemplate
metadata:
  name: example
spec:
  template:
    spec:
      agentConfig:
        nodeName: "{{ ds.meta_data.hostname }}"
