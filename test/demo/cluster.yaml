# The cluster of "make demo": three servers and two workers on the test infrastructure.
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: example
spec:
  controlPlaneRef:
    apiGroup: controlplane.cluster.x-k8s.io
    kind: KThreesControlPlane
    name: example
  infrastructureRef:
    apiGroup: infrastructure.cluster.x-k8s.io
    kind: SandboxCluster
    name: example
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: SandboxCluster
metadata:
  name: example
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta4
kind: KThreesControlPlane
metadata:
  name: example
spec:
  replicas: 3
  version: v1.36.5+k3s1
  machineTemplate:
    spec:
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: SandboxMachineTemplate
        name: example
  kthreesConfigSpec:
    serverConfig:
      disableCloudController: true
    agentConfig:
      providerID: "{{ ds.meta_data.provider_id }}"
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: SandboxMachineTemplate
metadata:
  name: example
spec:
  template: {}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  name: example-workers
spec:
  clusterName: example
  replicas: 2
  selector: {}
  template:
    spec:
      clusterName: example
      version: v1.36.5+k3s1
      bootstrap:
        configRef:
          apiGroup: bootstrap.cluster.x-k8s.io
          kind: KThreesConfigTemplate
          name: example-workers
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: SandboxMachineTemplate
        name: example
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
kind: KThreesConfigTemplate
metadata:
  name: example-workers
spec:
  template:
    spec:
      agentConfig:
        providerID: "{{ ds.meta_data.provider_id }}"
