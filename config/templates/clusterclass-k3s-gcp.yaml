# Google Compute Engine, behind a load balancer. There is no cloud controller manager: the provider ID comes from the
# instance data.
# In a Cluster of this ClusterClass, set version, replicas, rollout.after and the workers' failure domains in spec.topology.
# Other per-cluster settings are ClusterClass variables. This file has no clusterctl variables.
apiVersion: cluster.x-k8s.io/v1beta2
kind: ClusterClass
metadata:
  name: k3s-gcp
spec:
  infrastructure:
    templateRef:
      apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      kind: GCPClusterTemplate
      name: k3s-gcp
  controlPlane:
    templateRef:
      apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      kind: KThreesControlPlaneTemplate
      name: k3s-gcp
    machineInfrastructure:
      templateRef:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
        kind: GCPMachineTemplate
        name: k3s-gcp-control-plane-v2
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
          name: k3s-gcp-worker
      infrastructure:
        templateRef:
          apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
          kind: GCPMachineTemplate
          name: k3s-gcp-worker-v2
      healthCheck:
        checks: *checks
        remediation:
          triggerIf:
            unhealthyLessThanOrEqualTo: 50%
  variables:
  - name: project
    required: true
    schema:
      openAPIV3Schema:
        type: string
        example: project
  - name: region
    required: true
    schema:
      openAPIV3Schema:
        type: string
        example: europe-west3
  - name: networkName
    required: true
    schema:
      openAPIV3Schema:
        type: string
        default: default
  - name: controlPlaneMachineType
    required: true
    schema:
      openAPIV3Schema:
        type: string
        default: n2-standard-2
  - name: imageFamily
    required: true
    schema:
      openAPIV3Schema:
        type: string
        default: projects/ubuntu-os-cloud/global/images/family/ubuntu-2404-lts-amd64
  - name: controlPlaneDiskGB
    required: true
    schema:
      openAPIV3Schema:
        type: integer
        default: 40
  - name: publicIP
    required: true
    schema:
      openAPIV3Schema:
        type: boolean
        default: true
  - name: workerMachineType
    required: true
    schema:
      openAPIV3Schema:
        type: string
        default: n2-standard-2
  - name: workerDiskGB
    required: true
    schema:
      openAPIV3Schema:
        type: integer
        default: 40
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
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
        kind: GCPClusterTemplate
        matchResources:
          infrastructureCluster: true
      jsonPatches:
      - op: add
        path: /spec/template/spec/project
        valueFrom:
          variable: project
      - op: add
        path: /spec/template/spec/region
        valueFrom:
          variable: region
      - op: add
        path: /spec/template/spec/network/name
        valueFrom:
          variable: networkName
  - name: servers
    definitions:
    - selector:
        apiVersion: controlplane.cluster.x-k8s.io/v1beta4
        kind: KThreesControlPlaneTemplate
        matchResources:
          controlPlane: true
      jsonPatches:
      - op: add
        path: /spec/template/spec/kthreesConfigSpec/agentConfig/providerID
        valueFrom:
          template: |
            "gce://{{ .project }}/{{ "{{" }} v1.availability_zone }}/{{ "{{" }} v1.local_hostname }}"
  - name: serverMachines
    definitions:
    - selector:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
        kind: GCPMachineTemplate
        matchResources:
          controlPlane: true
      jsonPatches:
      - op: add
        path: /spec/template/spec/instanceType
        valueFrom:
          variable: controlPlaneMachineType
      - op: add
        path: /spec/template/spec/imageFamily
        valueFrom:
          variable: imageFamily
      - op: add
        path: /spec/template/spec/rootDeviceSize
        valueFrom:
          variable: controlPlaneDiskGB
      - op: add
        path: /spec/template/spec/publicIP
        valueFrom:
          variable: publicIP
  - name: workers
    definitions:
    - selector:
        apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
        kind: KThreesConfigTemplate
        matchResources:
          machineDeploymentClass:
            names: [worker]
      jsonPatches:
      - op: add
        path: /spec/template/spec/agentConfig/providerID
        valueFrom:
          template: |
            "gce://{{ .project }}/{{ "{{" }} v1.availability_zone }}/{{ "{{" }} v1.local_hostname }}"
  - name: workerMachines
    definitions:
    - selector:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
        kind: GCPMachineTemplate
        matchResources:
          machineDeploymentClass:
            names: [worker]
      jsonPatches:
      - op: add
        path: /spec/template/spec/instanceType
        valueFrom:
          variable: workerMachineType
      - op: add
        path: /spec/template/spec/imageFamily
        valueFrom:
          variable: imageFamily
      - op: add
        path: /spec/template/spec/rootDeviceSize
        valueFrom:
          variable: workerDiskGB
      - op: add
        path: /spec/template/spec/publicIP
        valueFrom:
          variable: publicIP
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
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: GCPClusterTemplate
metadata:
  name: k3s-gcp
spec:
  template:
    spec:
      project: "project"
      region: europe-west3
      network:
        name: default
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta4
kind: KThreesControlPlaneTemplate
metadata:
  name: k3s-gcp
spec:
  template:
    spec:
      kthreesConfigSpec:
        serverConfig:
          disableCloudController: true
          # The load balancer probes /readyz without authentication. Anonymous requests can read only health and version.
          kubeAPIServerArg: [anonymous-auth=true]
        agentConfig:
          nodeName: "{{ v1.local_hostname }}" # The full host name can be too long for a label.
          providerID: "gce://project/{{ v1.availability_zone }}/{{ v1.local_hostname }}"
        files:
        # The bootstrap data have secrets: pods can't read them from the metadata service with this.
        - path: /etc/systemd/system/k3s.service.d/metadata.conf
          content: |
            [Service]
            ExecStartPre=-/sbin/ip rule add pref 100 protocol kernel iif cni0 to 169.254.169.254 ipproto tcp dport 80 prohibit
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: GCPMachineTemplate
metadata:
  name: k3s-gcp-control-plane-v2
spec:
  template:
    spec:
      instanceType: n2-standard-2
      # The provider's default images are selected by Kubernetes version and do not include K3s.
      imageFamily: projects/ubuntu-os-cloud/global/images/family/ubuntu-2404-lts-amd64
      rootDeviceSize: 40
      rootDeviceType: pd-balanced # The provider's default is a hard disk, which is slow for etcd.
      serviceAccounts: # The default scope would let a machine use the whole API, which serves the bootstrap data of the others.
        email: default
        scopes: ["https://www.googleapis.com/auth/logging.write"]
      publicIP: true # Not needed if the network has Cloud NAT.
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
kind: KThreesConfigTemplate
metadata:
  name: k3s-gcp-worker
spec:
  template:
    spec:
      agentConfig:
        nodeName: "{{ v1.local_hostname }}" # The full host name can be too long for a label.
        providerID: "gce://project/{{ v1.availability_zone }}/{{ v1.local_hostname }}"
      files:
      # This rule blocks pods from reading the bootstrap data from the metadata service.
      - path: /etc/systemd/system/k3s-agent.service.d/metadata.conf
        content: |
          [Service]
          ExecStartPre=-/sbin/ip rule add pref 100 protocol kernel iif cni0 to 169.254.169.254 ipproto tcp dport 80 prohibit
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: GCPMachineTemplate
metadata:
  name: k3s-gcp-worker-v2
spec:
  template:
    spec:
      instanceType: n2-standard-2
      # The provider's default images are selected by Kubernetes version and do not include K3s.
      imageFamily: projects/ubuntu-os-cloud/global/images/family/ubuntu-2404-lts-amd64
      rootDeviceSize: 40
      rootDeviceType: pd-balanced # The provider's default is a hard disk, which is slow for etcd.
      serviceAccounts: # The default scope would let a machine use the whole API, which serves the bootstrap data of the others.
        email: default
        scopes: ["https://www.googleapis.com/auth/logging.write"]
      publicIP: true # Not needed if the network has Cloud NAT.
