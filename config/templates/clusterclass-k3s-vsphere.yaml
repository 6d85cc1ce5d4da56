# vSphere, with a virtual IP from kube-vip. The Secret <cluster>-cloud must contain username and password.
# Needs CAPV v1.16 or later.
# In a Cluster of this ClusterClass, set version, replicas, rollout.after and the workers' failure domains in spec.topology.
# Other per-cluster settings are ClusterClass variables. This file has no clusterctl variables.
apiVersion: cluster.x-k8s.io/v1beta2
kind: ClusterClass
metadata:
  name: k3s-vsphere
spec:
  infrastructure:
    templateRef:
      apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
      kind: VSphereClusterTemplate
      name: k3s-vsphere-v2
  controlPlane:
    templateRef:
      apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      kind: KThreesControlPlaneTemplate
      name: k3s-vsphere
    machineInfrastructure:
      templateRef:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
        kind: VSphereMachineTemplate
        name: k3s-vsphere-control-plane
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
          name: k3s-vsphere-worker
      infrastructure:
        templateRef:
          apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
          kind: VSphereMachineTemplate
          name: k3s-vsphere-worker
      healthCheck:
        checks: *checks
        remediation:
          triggerIf:
            unhealthyLessThanOrEqualTo: 50%
  variables:
  - name: server
    required: true
    schema:
      openAPIV3Schema:
        type: string
        example: vcenter.example.com
  - name: tlsThumbprint
    required: true
    schema:
      openAPIV3Schema:
        type: string
        example: AA:BB:CC:DD:EE:FF:00:11:22:33:44:55:66:77:88:99:AA:BB:CC:DD
  - name: controlPlaneEndpointIP
    required: true
    schema:
      openAPIV3Schema:
        type: string
        example: 192.0.2.10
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
  - name: datacenter
    required: true
    schema:
      openAPIV3Schema:
        type: string
        example: dc
  - name: datastore
    required: true
    schema:
      openAPIV3Schema:
        type: string
        example: store
  - name: folder
    required: true
    schema:
      openAPIV3Schema:
        type: string
        default: ""
  - name: resourcePool
    required: true
    schema:
      openAPIV3Schema:
        type: string
        default: ""
  - name: template
    required: true
    schema:
      openAPIV3Schema:
        type: string
        example: ubuntu
  - name: cloneMode
    required: true
    schema:
      openAPIV3Schema:
        type: string
        default: linkedClone
  - name: controlPlaneCPUs
    required: true
    schema:
      openAPIV3Schema:
        type: integer
        default: 2
  - name: controlPlaneMemoryMiB
    required: true
    schema:
      openAPIV3Schema:
        type: integer
        default: 4096
  - name: controlPlaneDiskGiB
    required: true
    schema:
      openAPIV3Schema:
        type: integer
        default: 40
  - name: network
    required: true
    schema:
      openAPIV3Schema:
        type: string
        example: net
  - name: workerCPUs
    required: true
    schema:
      openAPIV3Schema:
        type: integer
        default: 2
  - name: workerMemoryMiB
    required: true
    schema:
      openAPIV3Schema:
        type: integer
        default: 4096
  - name: workerDiskGiB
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
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
        kind: VSphereClusterTemplate
        matchResources:
          infrastructureCluster: true
      jsonPatches:
      - op: add
        path: /spec/template/spec/server
        valueFrom:
          variable: server
      - op: add
        path: /spec/template/spec/thumbprint
        valueFrom:
          variable: tlsThumbprint
      - op: add
        path: /spec/template/spec/identityRef/name
        valueFrom:
          template: |
            {{ .builtin.cluster.name }}-cloud
      - op: add
        path: /spec/template/spec/controlPlaneEndpoint/host
        valueFrom:
          variable: controlPlaneEndpointIP
  - name: infrastructure-omit-empty-tlsThumbprint
    enabledIf: "{{ if not .tlsThumbprint }}true{{ end }}"
    definitions:
    - selector:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
        kind: VSphereClusterTemplate
        matchResources:
          infrastructureCluster: true
      jsonPatches:
      - op: remove
        path: /spec/template/spec/thumbprint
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
                  name: vsphere-cpi
                  namespace: kube-system
                spec:
                  repo: https://kubernetes.github.io/cloud-provider-vsphere
                  chart: vsphere-cpi
                  version: 1.36.0
                  targetNamespace: kube-system
                  bootstrap: true # It is installed in spite of the taint.
                  valuesContent: |
                    daemonset:
                      nodeSelector:
                        node-role.kubernetes.io/control-plane: "true"
                ---
                apiVersion: v1
                kind: ConfigMap
                metadata:
                  name: cloud-config
                  namespace: kube-system
                data:
                  vsphere.conf: |
                    global:
                      port: 443
                      thumbprint: "{{ .tlsThumbprint }}"
                      secretName: vsphere-credentials
                      secretNamespace: kube-system
                    vcenter:
                      "{{ .server }}":
                        server: "{{ .server }}"
                        datacenters: ["{{ .datacenter }}"]
                    nodes: # One of the servers has the endpoint's address, too, which isn't that of its Node.
                      excludeInternalNetworkSubnetCidr: {{ .controlPlaneEndpointIP }}/32
                      excludeExternalNetworkSubnetCidr: {{ .controlPlaneEndpointIP }}/32
  - name: serverMachines
    definitions:
    - selector:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
        kind: VSphereMachineTemplate
        matchResources:
          controlPlane: true
      jsonPatches:
      - op: add
        path: /spec/template/spec/server
        valueFrom:
          variable: server
      - op: add
        path: /spec/template/spec/thumbprint
        valueFrom:
          variable: tlsThumbprint
      - op: add
        path: /spec/template/spec/datacenter
        valueFrom:
          variable: datacenter
      - op: add
        path: /spec/template/spec/datastore
        valueFrom:
          variable: datastore
      - op: add
        path: /spec/template/spec/folder
        valueFrom:
          variable: folder
      - op: add
        path: /spec/template/spec/resourcePool
        valueFrom:
          variable: resourcePool
      - op: add
        path: /spec/template/spec/template
        valueFrom:
          variable: template
      - op: add
        path: /spec/template/spec/cloneMode
        valueFrom:
          variable: cloneMode
      - op: add
        path: /spec/template/spec/numCPUs
        valueFrom:
          variable: controlPlaneCPUs
      - op: add
        path: /spec/template/spec/memoryMiB
        valueFrom:
          variable: controlPlaneMemoryMiB
      - op: add
        path: /spec/template/spec/diskGiB
        valueFrom:
          variable: controlPlaneDiskGiB
      - op: add
        path: /spec/template/spec/network/devices
        valueFrom:
          template: |
            - networkName: {{ ternary .network (toJson .network) (regexMatch `^["']` .network) }}
              dhcp4: true
  - name: serverMachines-omit-empty-tlsThumbprint
    enabledIf: "{{ if not .tlsThumbprint }}true{{ end }}"
    definitions:
    - selector:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
        kind: VSphereMachineTemplate
        matchResources:
          controlPlane: true
      jsonPatches:
      - op: remove
        path: /spec/template/spec/thumbprint
  - name: serverMachines-omit-empty-folder
    enabledIf: "{{ if not .folder }}true{{ end }}"
    definitions:
    - selector:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
        kind: VSphereMachineTemplate
        matchResources:
          controlPlane: true
      jsonPatches:
      - op: remove
        path: /spec/template/spec/folder
  - name: serverMachines-omit-empty-resourcePool
    enabledIf: "{{ if not .resourcePool }}true{{ end }}"
    definitions:
    - selector:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
        kind: VSphereMachineTemplate
        matchResources:
          controlPlane: true
      jsonPatches:
      - op: remove
        path: /spec/template/spec/resourcePool
  - name: workerMachines
    definitions:
    - selector:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
        kind: VSphereMachineTemplate
        matchResources:
          machineDeploymentClass:
            names: [worker]
      jsonPatches:
      - op: add
        path: /spec/template/spec/server
        valueFrom:
          variable: server
      - op: add
        path: /spec/template/spec/thumbprint
        valueFrom:
          variable: tlsThumbprint
      - op: add
        path: /spec/template/spec/datacenter
        valueFrom:
          variable: datacenter
      - op: add
        path: /spec/template/spec/datastore
        valueFrom:
          variable: datastore
      - op: add
        path: /spec/template/spec/folder
        valueFrom:
          variable: folder
      - op: add
        path: /spec/template/spec/resourcePool
        valueFrom:
          variable: resourcePool
      - op: add
        path: /spec/template/spec/template
        valueFrom:
          variable: template
      - op: add
        path: /spec/template/spec/cloneMode
        valueFrom:
          variable: cloneMode
      - op: add
        path: /spec/template/spec/numCPUs
        valueFrom:
          variable: workerCPUs
      - op: add
        path: /spec/template/spec/memoryMiB
        valueFrom:
          variable: workerMemoryMiB
      - op: add
        path: /spec/template/spec/diskGiB
        valueFrom:
          variable: workerDiskGiB
      - op: add
        path: /spec/template/spec/network/devices
        valueFrom:
          template: |
            - networkName: {{ ternary .network (toJson .network) (regexMatch `^["']` .network) }}
              dhcp4: true
  - name: workerMachines-omit-empty-tlsThumbprint
    enabledIf: "{{ if not .tlsThumbprint }}true{{ end }}"
    definitions:
    - selector:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
        kind: VSphereMachineTemplate
        matchResources:
          machineDeploymentClass:
            names: [worker]
      jsonPatches:
      - op: remove
        path: /spec/template/spec/thumbprint
  - name: workerMachines-omit-empty-folder
    enabledIf: "{{ if not .folder }}true{{ end }}"
    definitions:
    - selector:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
        kind: VSphereMachineTemplate
        matchResources:
          machineDeploymentClass:
            names: [worker]
      jsonPatches:
      - op: remove
        path: /spec/template/spec/folder
  - name: workerMachines-omit-empty-resourcePool
    enabledIf: "{{ if not .resourcePool }}true{{ end }}"
    definitions:
    - selector:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
        kind: VSphereMachineTemplate
        matchResources:
          machineDeploymentClass:
            names: [worker]
      jsonPatches:
      - op: remove
        path: /spec/template/spec/resourcePool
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
kind: VSphereClusterTemplate
metadata:
  name: k3s-vsphere-v2
spec:
  template:
    spec:
      server: "vcenter.example.com"
      thumbprint: AA:BB:CC:DD:EE:FF:00:11:22:33:44:55:66:77:88:99:AA:BB:CC:DD
      identityRef:
        kind: Secret
        name: example-cloud
      disableClusterModule: true # With the feature gate NodeAntiAffinity, the provider would require a KubeadmControlPlane.
      controlPlaneEndpoint:
        host: "192.0.2.10"
        port: 6443
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta4
kind: KThreesControlPlaneTemplate
metadata:
  name: k3s-vsphere
spec:
  template:
    spec:
      kthreesConfigSpec:
        serverConfig:
          disableCloudController: true
        agentConfig:
          cloudProvider: external
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: VSphereMachineTemplate
metadata:
  name: k3s-vsphere-control-plane
spec:
  template:
    spec:
      server: "vcenter.example.com"
      thumbprint: AA:BB:CC:DD:EE:FF:00:11:22:33:44:55:66:77:88:99:AA:BB:CC:DD
      datacenter: "dc"
      datastore: store
      template: ubuntu
      cloneMode: linkedClone # A linkedClone ignores diskGiB.
      numCPUs: 2
      memoryMiB: 4096
      diskGiB: 40
      network:
        devices:
        - networkName: net
          dhcp4: true
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
kind: KThreesConfigTemplate
metadata:
  name: k3s-vsphere-worker
spec:
  template:
    spec:
      agentConfig:
        cloudProvider: external
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: VSphereMachineTemplate
metadata:
  name: k3s-vsphere-worker
spec:
  template:
    spec:
      server: "vcenter.example.com"
      thumbprint: AA:BB:CC:DD:EE:FF:00:11:22:33:44:55:66:77:88:99:AA:BB:CC:DD
      datacenter: "dc"
      datastore: store
      template: ubuntu
      cloneMode: linkedClone # A linkedClone ignores diskGiB.
      numCPUs: 2
      memoryMiB: 4096
      diskGiB: 40
      network:
        devices:
        - networkName: net
          dhcp4: true
