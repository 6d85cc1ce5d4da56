# A cluster with a hosted control plane and one worker, as "make demo-hosted" creates it.
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: example
spec:
  controlPlaneRef:
    apiGroup: controlplane.cluster.x-k8s.io
    kind: KThreesHostedControlPlane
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
  annotations:
    # The infrastructure provider creates no load balancer, because the control plane's Service is the endpoint.
    cluster.x-k8s.io/managed-by: capk3s
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta4
kind: KThreesHostedControlPlane
metadata:
  name: example
spec:
  version: v1.36.5+k3s1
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
  replicas: 1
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
