# A cluster with three servers and two workers, on Cluster API's docker provider.
# For other providers, see https://github.com/capk3s/capk3s/blob/main/docs/templates.md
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
    kind: DevCluster
    name: example
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: DevCluster
metadata:
  name: example
spec:
  backend:
    docker: {}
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
        kind: DevMachineTemplate
        name: example
  kthreesConfigSpec:
    serverConfig:
      kubeAPIServerArg: [anonymous-auth=true] # The load balancer probes /healthz.
    agentConfig:
      kubeletConfiguration: # The kubelet sees the host's disk, which may be nearly full.
        imageGCHighThresholdPercent: 100
        evictionHard: {nodefs.available: "0%", nodefs.inodesFree: "0%", imagefs.available: "0%"}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: DevMachineTemplate
metadata:
  name: example
spec:
  template:
    spec:
      backend:
        docker:
          customImage: kindest/node:v1.36.1
          bootstrapTimeout: 20m # Allow time to download K3s.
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
        kind: DevMachineTemplate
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
        kubeletConfiguration: # The kubelet sees the host's disk, which may be nearly full.
          imageGCHighThresholdPercent: 100
          evictionHard: {nodefs.available: "0%", nodefs.inodesFree: "0%", imagefs.available: "0%"}
