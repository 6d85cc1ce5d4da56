# Azure, behind a public load balancer.
# In a Cluster of this ClusterClass, set version, replicas, rollout.after and the workers' failure domains in spec.topology.
# Other per-cluster settings are ClusterClass variables. This file has no clusterctl variables.
apiVersion: cluster.x-k8s.io/v1beta2
kind: ClusterClass
metadata:
  name: k3s-azure
spec:
  infrastructure:
    templateRef:
      apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      kind: AzureClusterTemplate
      name: k3s-azure-v2
    naming:
      template: "{{ .cluster.name }}"
  controlPlane:
    templateRef:
      apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      kind: KThreesControlPlaneTemplate
      name: k3s-azure
    machineInfrastructure:
      templateRef:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
        kind: AzureMachineTemplate
        name: k3s-azure-control-plane-v2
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
          name: k3s-azure-worker
      infrastructure:
        templateRef:
          apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
          kind: AzureMachineTemplate
          name: k3s-azure-worker-v2
      healthCheck:
        checks: *checks
        remediation:
          triggerIf:
            unhealthyLessThanOrEqualTo: 50%
  variables:
  - name: subscriptionID
    required: true
    schema:
      openAPIV3Schema:
        type: string
        example: 00000000-0000-0000-0000-000000000000
  - name: location
    required: true
    schema:
      openAPIV3Schema:
        type: string
        example: westeurope
  - name: clusterIdentity
    required: true
    schema:
      openAPIV3Schema:
        type: string
        default: cluster-identity
  - name: controlPlaneMachineType
    required: true
    schema:
      openAPIV3Schema:
        type: string
        default: Standard_D2s_v3
  - name: imageOffer
    required: true
    schema:
      openAPIV3Schema:
        type: string
        default: ubuntu-24_04-lts
  - name: imageSku
    required: true
    schema:
      openAPIV3Schema:
        type: string
        default: server
  - name: controlPlaneDiskGiB
    required: true
    schema:
      openAPIV3Schema:
        type: integer
        default: 64
  - name: sshPublicKeyB64
    required: true
    schema:
      openAPIV3Schema:
        type: string
        example: c3NoLWVkMjU1MTkgQUFBQUMzTnphQzFsWkRJMU5URTVBQUFBSUJuNTJJZjFsTy9KRzZRYmE4UVYyeW9BcXUrSkJRdzhnSGdYZ0FFREZwcW4=
  - name: workerMachineType
    required: true
    schema:
      openAPIV3Schema:
        type: string
        default: Standard_D2s_v3
  - name: workerDiskGiB
    required: true
    schema:
      openAPIV3Schema:
        type: integer
        default: 64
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
        kind: AzureClusterTemplate
        matchResources:
          infrastructureCluster: true
      jsonPatches:
      - op: add
        path: /spec/template/spec/subscriptionID
        valueFrom:
          variable: subscriptionID
      - op: add
        path: /spec/template/spec/location
        valueFrom:
          variable: location
      - op: add
        path: /spec/template/spec/identityRef/name
        valueFrom:
          variable: clusterIdentity
  - name: servers
    definitions:
    - selector:
        apiVersion: controlplane.cluster.x-k8s.io/v1beta4
        kind: KThreesControlPlaneTemplate
        matchResources:
          controlPlane: true
      jsonPatches:
      - op: add
        path: /spec/template/spec/kthreesConfigSpec/files
        valueFrom:
          template: |
            # K3s installs the cloud controller manager. It sets the provider ids, and removes the taint from the Nodes.
            - path: /var/lib/rancher/k3s/server/manifests/cloud-controller-manager.yaml
              content: |
                apiVersion: helm.cattle.io/v1
                kind: HelmChart
                metadata:
                  name: cloud-provider-azure
                  namespace: kube-system
                spec:
                  repo: https://raw.githubusercontent.com/kubernetes-sigs/cloud-provider-azure/master/helm/repo
                  chart: cloud-provider-azure
                  version: 1.36.0
                  targetNamespace: kube-system
                  bootstrap: true # It is installed in spite of the taint.
                  valuesContent: |
                    infra:
                      clusterName: "{{ .builtin.cluster.name }}"
                    # Without imageTag, this chart has no image for Kubernetes 1.37 and later.
                    cloudNodeManager:
                      imageTag: v1.36.0
                    cloudControllerManager:
                      imageTag: v1.36.0
                      allocateNodeCidrs: "false" # K3s gives the Nodes their pod ranges, and flannel has the routes.
                      configureCloudRoutes: "false"
                      cloudConfig: "" # Without a file, and with reloading, it reads the Secret.
                      cloudConfigSecretName: azure-cloud-provider
                      enableDynamicReloading: "true"
                      nodeSelector:
                        node-role.kubernetes.io/control-plane: "true"
  - name: serverMachines
    definitions:
    - selector:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
        kind: AzureMachineTemplate
        matchResources:
          controlPlane: true
      jsonPatches:
      - op: add
        path: /spec/template/spec/vmSize
        valueFrom:
          variable: controlPlaneMachineType
      - op: add
        path: /spec/template/spec/image/marketplace/offer
        valueFrom:
          variable: imageOffer
      - op: add
        path: /spec/template/spec/image/marketplace/sku
        valueFrom:
          variable: imageSku
      - op: add
        path: /spec/template/spec/osDisk/diskSizeGB
        valueFrom:
          variable: controlPlaneDiskGiB
      - op: add
        path: /spec/template/spec/sshPublicKey
        valueFrom:
          variable: sshPublicKeyB64
  - name: workerMachines
    definitions:
    - selector:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
        kind: AzureMachineTemplate
        matchResources:
          machineDeploymentClass:
            names: [worker]
      jsonPatches:
      - op: add
        path: /spec/template/spec/vmSize
        valueFrom:
          variable: workerMachineType
      - op: add
        path: /spec/template/spec/image/marketplace/offer
        valueFrom:
          variable: imageOffer
      - op: add
        path: /spec/template/spec/image/marketplace/sku
        valueFrom:
          variable: imageSku
      - op: add
        path: /spec/template/spec/osDisk/diskSizeGB
        valueFrom:
          variable: workerDiskGiB
      - op: add
        path: /spec/template/spec/sshPublicKey
        valueFrom:
          variable: sshPublicKeyB64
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
kind: AzureClusterTemplate
metadata:
  name: k3s-azure-v2
spec:
  template:
    spec:
      subscriptionID: 00000000-0000-0000-0000-000000000000
      location: westeurope
      identityRef:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
        kind: AzureClusterIdentity
        name: cluster-identity
      networkSpec:
        subnets:
        - name: control-plane
          role: control-plane
        - name: node
          role: node
          natGateway:
            name: node-natgateway # Without a name, each update of the topology would try to clear the generated one.
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta4
kind: KThreesControlPlaneTemplate
metadata:
  name: k3s-azure
spec:
  template:
    spec:
      kthreesConfigSpec:
        serverConfig:
          disableCloudController: true
          disableComponents: [servicelb] # The cloud provides load balancers.
          # The load balancer probes /readyz without authentication. Anonymous requests can read only health and version.
          kubeAPIServerArg: [anonymous-auth=true]
        agentConfig:
          cloudProvider: external
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureMachineTemplate
metadata:
  name: k3s-azure-control-plane-v2
spec:
  template:
    spec:
      vmSize: Standard_D2s_v3
      image: # The provider's default images are selected by Kubernetes version and do not include K3s.
        marketplace:
          publisher: Canonical
          offer: ubuntu-24_04-lts
          sku: server
          version: latest
      osDisk:
        osType: Linux
        diskSizeGB: 64
      sshPublicKey: c3NoLWVkMjU1MTkgQUFBQUMzTnphQzFsWkRJMU5URTVBQUFBSUJuNTJJZjFsTy9KRzZRYmE4UVYyeW9BcXUrSkJRdzhnSGdYZ0FFREZwcW4= # If empty, the provider generates a new key on every ClusterClass reconcile.
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
kind: KThreesConfigTemplate
metadata:
  name: k3s-azure-worker
spec:
  template:
    spec:
      agentConfig:
        cloudProvider: external
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureMachineTemplate
metadata:
  name: k3s-azure-worker-v2
spec:
  template:
    spec:
      vmSize: Standard_D2s_v3
      image: # The provider's default images are selected by Kubernetes version and do not include K3s.
        marketplace:
          publisher: Canonical
          offer: ubuntu-24_04-lts
          sku: server
          version: latest
      osDisk:
        osType: Linux
        diskSizeGB: 64
      sshPublicKey: c3NoLWVkMjU1MTkgQUFBQUMzTnphQzFsWkRJMU5URTVBQUFBSUJuNTJJZjFsTy9KRzZRYmE4UVYyeW9BcXUrSkJRdzhnSGdYZ0FFREZwcW4= # If empty, the provider generates a new key on every ClusterClass reconcile.
