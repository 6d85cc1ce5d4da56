# Nutanix AHV, with a virtual IP from kube-vip. The Secret <cluster>-cloud must contain the credentials for Prism
# Central in the key credentials.
# In a Cluster of this ClusterClass, set version, replicas, rollout.after and the workers' failure domains in spec.topology.
# Other per-cluster settings are ClusterClass variables. This file has no clusterctl variables.
apiVersion: cluster.x-k8s.io/v1beta2
kind: ClusterClass
metadata:
  name: k3s-nutanix
spec:
  infrastructure:
    templateRef:
      apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      kind: NutanixClusterTemplate
      name: k3s-nutanix
  controlPlane:
    templateRef:
      apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      kind: KThreesControlPlaneTemplate
      name: k3s-nutanix
    machineInfrastructure:
      templateRef:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
        kind: NutanixMachineTemplate
        name: k3s-nutanix-control-plane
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
          name: k3s-nutanix-worker
      infrastructure:
        templateRef:
          apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
          kind: NutanixMachineTemplate
          name: k3s-nutanix-worker
      healthCheck:
        checks: *checks
        remediation:
          triggerIf:
            unhealthyLessThanOrEqualTo: 50%
  variables:
  - name: controlPlaneEndpointIP
    required: true
    schema:
      openAPIV3Schema:
        type: string
        example: 192.0.2.10
  - name: endpoint
    required: true
    schema:
      openAPIV3Schema:
        type: string
        example: prism.example.com
  - name: port
    required: true
    schema:
      openAPIV3Schema:
        type: integer
        default: 9440
  - name: insecure
    required: true
    schema:
      openAPIV3Schema:
        type: boolean
        default: false
  - name: kubeVipImage
    required: true
    schema:
      openAPIV3Schema:
        type: string
        default: ghcr.io/kube-vip/kube-vip:v1.2.3
  - name: vipNetworkInterface
    required: true
    schema:
      openAPIV3Schema:
        type: string
        default: ""
  - name: machineBootType
    required: true
    schema:
      openAPIV3Schema:
        type: string
        default: legacy
  - name: prismElementClusterName
    required: true
    schema:
      openAPIV3Schema:
        type: string
        example: pe
  - name: subnetName
    required: true
    schema:
      openAPIV3Schema:
        type: string
        example: net
  - name: machineTemplateImageName
    required: true
    schema:
      openAPIV3Schema:
        type: string
        example: ubuntu
  - name: controlPlaneVCPUs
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
  - name: controlPlaneDiskSize
    required: true
    schema:
      openAPIV3Schema:
        type: string
        default: 40Gi
  - name: workerVCPUs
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
  - name: workerDiskSize
    required: true
    schema:
      openAPIV3Schema:
        type: string
        default: 40Gi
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
        kind: NutanixClusterTemplate
        matchResources:
          infrastructureCluster: true
      jsonPatches:
      - op: add
        path: /spec/template/spec/controlPlaneEndpoint/host
        valueFrom:
          variable: controlPlaneEndpointIP
      - op: add
        path: /spec/template/spec/prismCentral/address
        valueFrom:
          variable: endpoint
      - op: add
        path: /spec/template/spec/prismCentral/port
        valueFrom:
          variable: port
      - op: add
        path: /spec/template/spec/prismCentral/insecure
        valueFrom:
          variable: insecure
      - op: add
        path: /spec/template/spec/prismCentral/credentialRef/name
        valueFrom:
          template: |
            {{ .builtin.cluster.name }}-cloud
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
            # The endpoint: a virtual address, which one of the servers has. The kubelet runs the pods in this folder.
            - path: /var/lib/rancher/k3s/agent/pod-manifests/kube-vip.yaml
              permissions: "0600"
              content: |
                apiVersion: v1
                kind: Pod
                metadata:
                  name: kube-vip
                  namespace: kube-system
                spec:
                  hostNetwork: true
                  hostAliases: # Where kube-vip looks for the API server.
                  - {ip: 127.0.0.1, hostnames: [kubernetes]}
                  priorityClassName: system-node-critical
                  tolerations:
                  - operator: Exists
                  containers:
                  - name: kube-vip
                    image: !!str {{ .kubeVipImage }}
                    args: [manager]
                    env:
                    - {name: cp_enable, value: "true"}
                    - {name: address, value: "{{ .controlPlaneEndpointIP }}"}
                    - {name: port, value: "6443"}
                    - {name: vip_arp, value: "true"}
                    - {name: vip_subnet, value: "32"}
                    - {name: vip_interface, value: !!str "{{ .vipNetworkInterface }}"} # Empty: the one of the default route.
                    - {name: vip_leaderelection, value: "true"}
                    - {name: vip_leaseduration, value: "15"}
                    - {name: vip_renewdeadline, value: "10"}
                    - {name: vip_retryperiod, value: "2"}
                    - {name: cp_namespace, value: kube-system}
                    securityContext:
                      seLinuxOptions: {type: spc_t} # With SELinux, an ordinary container cannot read the files of K3s.
                      capabilities:
                        drop: [ALL]
                        add: [NET_ADMIN, NET_RAW]
                    volumeMounts:
                    - name: kubeconfig
                      mountPath: /etc/kubernetes/admin.conf
                      readOnly: true
                    - name: certificates
                      mountPath: /var/lib/rancher/k3s/server/tls
                      readOnly: true
                  volumes:
                  - name: kubeconfig # It names the certificate's files, which kube-vip reloads after a renewal.
                    hostPath:
                      path: /var/lib/rancher/k3s/server/cred/admin.kubeconfig
                      type: File
                  - name: certificates
                    hostPath:
                      path: /var/lib/rancher/k3s/server/tls
                      type: Directory
            # K3s installs the cloud controller manager. It sets the provider ids, and removes the taint from the Nodes.
            - path: /var/lib/rancher/k3s/server/manifests/cloud-controller-manager.yaml
              content: |
                apiVersion: helm.cattle.io/v1
                kind: HelmChart
                metadata:
                  name: nutanix-cloud-provider
                  namespace: kube-system
                spec:
                  repo: https://nutanix.github.io/helm
                  chart: nutanix-cloud-provider
                  version: 0.6.2
                  targetNamespace: kube-system
                  bootstrap: true # It is installed in spite of the taint.
                  valuesContent: |
                    prismCentralEndPoint: !!str {{ .endpoint }}
                    prismCentralPort: {{ .port }}
                    prismCentralInsecure: {{ .insecure }}
                    ignoredNodeIPs: ["{{ .controlPlaneEndpointIP }}"] # The virtual IP moves between the servers.
                    createSecret: false
                    secretName: nutanix-creds
                    nodeSelector:
                      node-role.kubernetes.io/control-plane: "true"
  - name: serverMachines
    definitions:
    - selector:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
        kind: NutanixMachineTemplate
        matchResources:
          controlPlane: true
      jsonPatches:
      - op: add
        path: /spec/template/spec/providerID
        valueFrom:
          template: |
            nutanix://{{ .builtin.cluster.name }}
      - op: add
        path: /spec/template/spec/bootType
        valueFrom:
          variable: machineBootType
      - op: add
        path: /spec/template/spec/cluster/name
        valueFrom:
          variable: prismElementClusterName
      - op: add
        path: /spec/template/spec/subnet
        valueFrom:
          template: |
            - type: name
              name: {{ ternary .subnetName (toJson .subnetName) (regexMatch `^["']` .subnetName) }}
      - op: add
        path: /spec/template/spec/image/name
        valueFrom:
          variable: machineTemplateImageName
      - op: add
        path: /spec/template/spec/vcpuSockets
        valueFrom:
          variable: controlPlaneVCPUs
      - op: add
        path: /spec/template/spec/memorySize
        valueFrom:
          variable: controlPlaneMemorySize
      - op: add
        path: /spec/template/spec/systemDiskSize
        valueFrom:
          variable: controlPlaneDiskSize
  - name: workerMachines
    definitions:
    - selector:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
        kind: NutanixMachineTemplate
        matchResources:
          machineDeploymentClass:
            names: [worker]
      jsonPatches:
      - op: add
        path: /spec/template/spec/providerID
        valueFrom:
          template: |
            nutanix://{{ .builtin.cluster.name }}
      - op: add
        path: /spec/template/spec/bootType
        valueFrom:
          variable: machineBootType
      - op: add
        path: /spec/template/spec/cluster/name
        valueFrom:
          variable: prismElementClusterName
      - op: add
        path: /spec/template/spec/subnet
        valueFrom:
          template: |
            - type: name
              name: {{ ternary .subnetName (toJson .subnetName) (regexMatch `^["']` .subnetName) }}
      - op: add
        path: /spec/template/spec/image/name
        valueFrom:
          variable: machineTemplateImageName
      - op: add
        path: /spec/template/spec/vcpuSockets
        valueFrom:
          variable: workerVCPUs
      - op: add
        path: /spec/template/spec/memorySize
        valueFrom:
          variable: workerMemorySize
      - op: add
        path: /spec/template/spec/systemDiskSize
        valueFrom:
          variable: workerDiskSize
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
kind: NutanixClusterTemplate
metadata:
  name: k3s-nutanix
spec:
  template:
    spec:
      controlPlaneEndpoint:
        host: "192.0.2.10"
        port: 6443
      prismCentral:
        address: prism.example.com
        port: 9440
        insecure: false
        credentialRef:
          kind: Secret
          name: example-cloud
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta4
kind: KThreesControlPlaneTemplate
metadata:
  name: k3s-nutanix
spec:
  template:
    spec:
      kthreesConfigSpec:
        serverConfig:
          disableCloudController: true
        agentConfig:
          cloudProvider: external
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: NutanixMachineTemplate
metadata:
  name: k3s-nutanix-control-plane
spec:
  template:
    spec:
      providerID: nutanix://example # The provider replaces this value with the machine's ID.
      bootType: legacy
      cluster:
        type: name
        name: pe
      subnet:
      - type: name
        name: net
      image:
        type: name
        name: ubuntu
      vcpuSockets: 2
      vcpusPerSocket: 1
      memorySize: 4Gi
      systemDiskSize: 40Gi
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
kind: KThreesConfigTemplate
metadata:
  name: k3s-nutanix-worker
spec:
  template:
    spec:
      agentConfig:
        cloudProvider: external
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: NutanixMachineTemplate
metadata:
  name: k3s-nutanix-worker
spec:
  template:
    spec:
      providerID: nutanix://example # The provider replaces this value with the machine's ID.
      bootType: legacy
      cluster:
        type: name
        name: pe
      subnet:
      - type: name
        name: net
      image:
        type: name
        name: ubuntu
      vcpuSockets: 2
      vcpusPerSocket: 1
      memorySize: 4Gi
      systemDiskSize: 40Gi
