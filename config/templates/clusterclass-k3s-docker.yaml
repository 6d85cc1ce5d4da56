# Docker containers as machines, for tests only. The infrastructure provider sets the provider IDs.
# In a Cluster of this ClusterClass, set version, replicas, rollout.after and the workers' failure domains in spec.topology.
# Other per-cluster settings are ClusterClass variables. This file has no clusterctl variables.
apiVersion: cluster.x-k8s.io/v1beta2
kind: ClusterClass
metadata:
  name: k3s-docker
spec:
  infrastructure:
    templateRef:
      apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
      kind: DevClusterTemplate
      name: k3s-docker
  controlPlane:
    templateRef:
      apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      kind: KThreesControlPlaneTemplate
      name: k3s-docker
    machineInfrastructure:
      templateRef:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
        kind: DevMachineTemplate
        name: k3s-docker-control-plane
    healthCheck:
      checks: &checks
        nodeStartupTimeoutSeconds: 1800
        unhealthyNodeConditions:
        - {type: Ready, status: Unknown, timeoutSeconds: 300}
        - {type: Ready, status: "False", timeoutSeconds: 300}
  workers:
    machineDeployments:
    - class: worker
      bootstrap:
        templateRef:
          apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
          kind: KThreesConfigTemplate
          name: k3s-docker-worker
      infrastructure:
        templateRef:
          apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
          kind: DevMachineTemplate
          name: k3s-docker-worker
      healthCheck:
        checks: *checks
        remediation:
          triggerIf:
            unhealthyLessThanOrEqualTo: 50%
  variables:
  - name: nodeImage
    required: true
    schema:
      openAPIV3Schema:
        type: string
        default: kindest/node:v1.36.1
  - name: failureDomains
    required: false
    schema:
      openAPIV3Schema:
        type: array
        minItems: 1
        items:
          type: string
          minLength: 1
        description: The failure domains over which the servers are spread. With docker they are names only.
  - name: extraServerConfig
    required: false
    schema:
      openAPIV3Schema:
        type: object
        x-kubernetes-preserve-unknown-fields: true
        description: Further settings of the servers, keyed as in K3s' config.yaml.
  - name: extraAgentConfig
    required: false
    schema:
      openAPIV3Schema:
        type: object
        x-kubernetes-preserve-unknown-fields: true
        description: Further settings of all nodes, keyed as in K3s' config.yaml.
  - name: registries
    required: false
    schema:
      openAPIV3Schema:
        type: object
        description: The Secret with K3s' registries file, in the namespace of the Cluster.
        required: [secretName]
        properties:
          secretName:
            type: string
            minLength: 1
          key:
            type: string
            minLength: 1
            default: registries.yaml
  patches:
  - name: serverMachines
    definitions:
    - selector:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
        kind: DevMachineTemplate
        matchResources:
          controlPlane: true
      jsonPatches:
      - op: add
        path: /spec/template/spec/backend/docker/customImage
        valueFrom:
          variable: nodeImage
  - name: workerMachines
    definitions:
    - selector:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
        kind: DevMachineTemplate
        matchResources:
          machineDeploymentClass:
            names: [worker]
      jsonPatches:
      - op: add
        path: /spec/template/spec/backend/docker/customImage
        valueFrom:
          variable: nodeImage
  - name: failureDomains
    enabledIf: "{{ if .failureDomains }}true{{ end }}"
    definitions:
    - selector:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
        kind: DevClusterTemplate
        matchResources:
          infrastructureCluster: true
      jsonPatches:
      - op: add
        path: /spec/template/spec/backend/docker/failureDomains
        valueFrom:
          template: |
            {{- range .failureDomains }}
            - name: {{ . }}
              controlPlane: true
            {{- end }}
  # These two patches pass the Cluster's pod and service CIDRs to K3s.
  - name: clusterCidr
    enabledIf: "{{ if .builtin.cluster.network.pods }}true{{ end }}"
    definitions:
    - selector: &controlPlane
        apiVersion: controlplane.cluster.x-k8s.io/v1beta4
        kind: KThreesControlPlaneTemplate
        matchResources:
          controlPlane: true
      jsonPatches:
      - op: add
        path: /spec/template/spec/kthreesConfigSpec/serverConfig/clusterCidr
        valueFrom:
          variable: builtin.cluster.network.pods
  - name: serviceCidr
    enabledIf: "{{ if .builtin.cluster.network.services }}true{{ end }}"
    definitions:
    - selector: *controlPlane
      jsonPatches:
      - op: add
        path: /spec/template/spec/kthreesConfigSpec/serverConfig/serviceCidr
        valueFrom:
          variable: builtin.cluster.network.services
  - name: extraServerConfig
    enabledIf: "{{ if .extraServerConfig }}true{{ end }}"
    definitions:
    - selector: *controlPlane
      jsonPatches:
      - op: add
        path: /spec/template/spec/kthreesConfigSpec/serverConfig/extraConfig
        valueFrom:
          variable: extraServerConfig
  - name: extraAgentConfig
    enabledIf: "{{ if .extraAgentConfig }}true{{ end }}"
    definitions:
    - selector: *controlPlane
      jsonPatches:
      - op: add
        path: /spec/template/spec/kthreesConfigSpec/agentConfig/extraConfig
        valueFrom:
          variable: extraAgentConfig
    - selector: &worker
        apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
        kind: KThreesConfigTemplate
        matchResources:
          machineDeploymentClass:
            names: [worker]
      jsonPatches:
      - op: add
        path: /spec/template/spec/agentConfig/extraConfig
        valueFrom:
          variable: extraAgentConfig
  - name: registries
    enabledIf: "{{ if .registries }}true{{ end }}"
    definitions:
    - selector: *controlPlane
      jsonPatches:
      - op: add
        path: /spec/template/spec/kthreesConfigSpec/agentConfig/registries
        valueFrom:
          template: &registries |
            contentFrom:
              secret:
                name: {{ .registries.secretName }}
                key: {{ .registries.key }}
    - selector: *worker
      jsonPatches:
      - op: add
        path: /spec/template/spec/agentConfig/registries
        valueFrom:
          template: *registries
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: DevClusterTemplate
metadata:
  name: k3s-docker
spec:
  template:
    spec:
      backend:
        docker: {}
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta4
kind: KThreesControlPlaneTemplate
metadata:
  name: k3s-docker
spec:
  template:
    spec:
      kthreesConfigSpec:
        serverConfig:
          disableCloudController: true
          # The load balancer probes /healthz without authentication. Anonymous requests can read only health and version.
          kubeAPIServerArg: [anonymous-auth=true]
        agentConfig:
          # The kubelet sees the host's disk, and would evict all pods when it is nearly full. kind uses the same settings.
          kubeletConfiguration:
            imageGCHighThresholdPercent: 100
            evictionHard: {nodefs.available: "0%", nodefs.inodesFree: "0%", imagefs.available: "0%"}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: DevMachineTemplate
metadata:
  name: k3s-docker-control-plane
spec:
  template:
    spec:
      backend:
        docker:
          customImage: kindest/node:v1.36.1
          bootstrapTimeout: 20m # Allow time to download K3s.
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
kind: KThreesConfigTemplate
metadata:
  name: k3s-docker-worker
spec:
  template:
    spec:
      agentConfig:
        # The kubelet sees the host's disk, and would evict all pods when it is nearly full. kind uses the same settings.
        kubeletConfiguration:
          imageGCHighThresholdPercent: 100
          evictionHard: {nodefs.available: "0%", nodefs.inodesFree: "0%", imagefs.available: "0%"}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: DevMachineTemplate
metadata:
  name: k3s-docker-worker
spec:
  template:
    spec:
      backend:
        docker:
          customImage: kindest/node:v1.36.1
          bootstrapTimeout: 20m # Allow time to download K3s.
