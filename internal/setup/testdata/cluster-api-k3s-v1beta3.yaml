# Objects in the unreleased v1beta3 of cluster-api-k3s, written from its Go types (see ForeignFields in internal/legacy/v1beta3) and
# the defaults of its webhooks. Each but the last has a field that only that version has.
apiVersion: controlplane.cluster.x-k8s.io/v1beta3
kind: KThreesControlPlane
metadata: {name: control-plane}
spec:
  replicas: 3
  version: v1.33.5+k3s1
  machineTemplate: {spec: {infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DevMachineTemplate, name: a}}}
  remediationStrategy: {maxRetry: 1, retryPeriod: 0s}
  kthreesConfigSpec:
    agentConfig: {airGapped: true, airGappedInstallScriptPath: /opt/install.sh}
    serverConfig: {cloudProviderName: external, disableCloudController: true, etcdProxyImage: socat}
status:
  lastRemediation: {machine: a, retryCount: 0, timestamp: "2026-01-01T00:00:00Z"}
  deprecated: {v1beta1: {readyReplicas: 3, updatedReplicas: 3, unavailableReplicas: 0}}
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta3
kind: KThreesControlPlaneTemplate
metadata: {name: class}
spec:
  template:
    spec:
      machineTemplate: {spec: {infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DevMachineTemplate, name: a}}}
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta3
kind: KThreesConfig
metadata: {name: only-types}
spec:
  serverConfig: {httpsListenPort: "6443", advertisePort: "6443", clusterCidr: 10.42.0.0/16, serviceCidr: 10.43.0.0/16, clusterDNS: 10.43.0.10}
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta3
kind: KThreesConfig
metadata: {name: only-version}
spec: {version: v1.33.5+k3s1}
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta3
kind: KThreesConfig
metadata: {name: only-status}
spec: {preK3sCommands: [a]}
status:
  deprecated: {v1beta1: {conditions: [{type: Ready, status: "True", lastTransitionTime: "2026-01-01T00:00:00Z"}]}}
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta3
kind: KThreesConfigTemplate
metadata: {name: workers}
spec:
  template:
    spec: {preK3sCommands: [a]}
