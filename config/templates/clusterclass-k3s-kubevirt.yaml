# KubeVirt virtual machines in the management cluster, with disks created by the Containerized Data Importer. The
# infrastructure provider sets the provider IDs.
# In a Cluster of this ClusterClass, set version, replicas, rollout.after and the workers' failure domains in spec.topology.
# Other per-cluster settings are ClusterClass variables. This file has no clusterctl variables.
apiVersion: cluster.x-k8s.io/v1beta2
kind: ClusterClass
metadata:
  name: k3s-kubevirt
spec:
  infrastructure:
    templateRef:
      apiVersion: infrastructure.cluster.x-k8s.io/v1alpha1
      kind: KubevirtClusterTemplate
      name: k3s-kubevirt
  controlPlane:
    templateRef:
      apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      kind: KThreesControlPlaneTemplate
      name: k3s-kubevirt
    machineInfrastructure:
      templateRef:
        apiVersion: infrastructure.cluster.x-k8s.io/v1alpha1
        kind: KubevirtMachineTemplate
        name: k3s-kubevirt-control-plane-v2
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
          name: k3s-kubevirt-worker
      infrastructure:
        templateRef:
          apiVersion: infrastructure.cluster.x-k8s.io/v1alpha1
          kind: KubevirtMachineTemplate
          name: k3s-kubevirt-worker-v2
      healthCheck:
        checks: *checks
        remediation:
          triggerIf:
            unhealthyLessThanOrEqualTo: 50%
  variables:
  - name: serviceType
    required: true
    schema:
      openAPIV3Schema:
        type: string
        default: ClusterIP
  - name: controlPlaneDiskSize
    required: true
    schema:
      openAPIV3Schema:
        type: string
        default: 20Gi
  - name: nodeVMImageTemplate
    required: true
    schema:
      openAPIV3Schema:
        type: string
        default: quay.io/containerdisks/ubuntu:24.04
  - name: controlPlaneCores
    required: true
    schema:
      openAPIV3Schema:
        type: integer
        default: 2
  - name: controlPlaneMemorySize
    required: true
    schema:
      openAPIV3Schema:
        type: string
        default: 4Gi
  - name: workerDiskSize
    required: true
    schema:
      openAPIV3Schema:
        type: string
        default: 20Gi
  - name: workerCores
    required: true
    schema:
      openAPIV3Schema:
        type: integer
        default: 2
  - name: workerMemorySize
    required: true
    schema:
      openAPIV3Schema:
        type: string
        default: 4Gi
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
  - name: infrastructure
    definitions:
    - selector:
        apiVersion: infrastructure.cluster.x-k8s.io/v1alpha1
        kind: KubevirtClusterTemplate
        matchResources:
          infrastructureCluster: true
      jsonPatches:
      - op: add
        path: /spec/template/spec/controlPlaneServiceTemplate/spec/type
        valueFrom:
          variable: serviceType
  - name: serverMachines
    definitions:
    - selector:
        apiVersion: infrastructure.cluster.x-k8s.io/v1alpha1
        kind: KubevirtMachineTemplate
        matchResources:
          controlPlane: true
      jsonPatches:
      - op: add
        path: /spec/template/spec/virtualMachineTemplate/spec/dataVolumeTemplates
        valueFrom:
          template: |
            - metadata:
                name: root
              spec:
                source:
                  registry:
                    url: "docker://{{ .nodeVMImageTemplate }}"
                storage:
                  accessModes: [ReadWriteOnce] # The importer has no default for some provisioners, such as local-path.
                  resources:
                    requests:
                      storage: {{ ternary .controlPlaneDiskSize (toJson .controlPlaneDiskSize) (regexMatch `^["']` .controlPlaneDiskSize) }}
      - op: add
        path: /spec/template/spec/virtualMachineTemplate/spec/template/spec/domain/cpu/cores
        valueFrom:
          variable: controlPlaneCores
      - op: add
        path: /spec/template/spec/virtualMachineTemplate/spec/template/spec/domain/memory/guest
        valueFrom:
          variable: controlPlaneMemorySize
  - name: workerMachines
    definitions:
    - selector:
        apiVersion: infrastructure.cluster.x-k8s.io/v1alpha1
        kind: KubevirtMachineTemplate
        matchResources:
          machineDeploymentClass:
            names: [worker]
      jsonPatches:
      - op: add
        path: /spec/template/spec/virtualMachineTemplate/spec/dataVolumeTemplates
        valueFrom:
          template: |
            - metadata:
                name: root
              spec:
                source:
                  registry:
                    url: "docker://{{ .nodeVMImageTemplate }}"
                storage:
                  accessModes: [ReadWriteOnce] # The importer has no default for some provisioners, such as local-path.
                  resources:
                    requests:
                      storage: {{ ternary .workerDiskSize (toJson .workerDiskSize) (regexMatch `^["']` .workerDiskSize) }}
      - op: add
        path: /spec/template/spec/virtualMachineTemplate/spec/template/spec/domain/cpu/cores
        valueFrom:
          variable: workerCores
      - op: add
        path: /spec/template/spec/virtualMachineTemplate/spec/template/spec/domain/memory/guest
        valueFrom:
          variable: workerMemorySize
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
apiVersion: infrastructure.cluster.x-k8s.io/v1alpha1
kind: KubevirtClusterTemplate
metadata:
  name: k3s-kubevirt
spec:
  template:
    spec:
      controlPlaneServiceTemplate:
        spec:
          type: ClusterIP # With LoadBalancer, the endpoint can be reached from outside.
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta4
kind: KThreesControlPlaneTemplate
metadata:
  name: k3s-kubevirt
spec:
  template:
    spec:
      kthreesConfigSpec:
        serverConfig:
          disableCloudController: true
        agentConfig: {}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1alpha1
kind: KubevirtMachineTemplate
metadata:
  name: k3s-kubevirt-control-plane-v2
spec:
  template:
    spec:
      virtualMachineTemplate:
        spec:
          runStrategy: Always
          dataVolumeTemplates:
          - metadata:
              name: root
            spec:
              source:
                registry:
                  url: "docker://quay.io/containerdisks/ubuntu:24.04"
              storage:
                accessModes: [ReadWriteOnce] # The importer has no default for some provisioners, such as local-path.
                resources:
                  requests:
                    storage: 20Gi
          template:
            spec:
              evictionStrategy: External # The infrastructure provider drains the Node first.
              domain:
                cpu:
                  cores: 2
                memory:
                  guest: 4Gi
                devices:
                  disks:
                  - name: root
                    disk:
                      bus: virtio
                  interfaces: # With a bridge, each machine has an address that the others can reach.
                  - name: default
                    bridge: {}
              networks:
              - name: default
                pod: {}
              volumes:
              - name: root
                dataVolume:
                  name: root
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
kind: KThreesConfigTemplate
metadata:
  name: k3s-kubevirt-worker
spec:
  template:
    spec:
      agentConfig: {}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1alpha1
kind: KubevirtMachineTemplate
metadata:
  name: k3s-kubevirt-worker-v2
spec:
  template:
    spec:
      virtualMachineTemplate:
        spec:
          runStrategy: Always
          dataVolumeTemplates:
          - metadata:
              name: root
            spec:
              source:
                registry:
                  url: "docker://quay.io/containerdisks/ubuntu:24.04"
              storage:
                accessModes: [ReadWriteOnce] # The importer has no default for some provisioners, such as local-path.
                resources:
                  requests:
                    storage: 20Gi
          template:
            spec:
              evictionStrategy: External # The infrastructure provider drains the Node first.
              domain:
                cpu:
                  cores: 2
                memory:
                  guest: 4Gi
                devices:
                  disks:
                  - name: root
                    disk:
                      bus: virtio
                  interfaces: # With a bridge, each machine has an address that the others can reach.
                  - name: default
                    bridge: {}
              networks:
              - name: default
                pod: {}
              volumes:
              - name: root
                dataVolume:
                  name: root
