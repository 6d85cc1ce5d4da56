# Proxmox VE, with a virtual IP from kube-vip. The Secret <cluster>-cloud must contain url, token and secret. There is no
# cloud controller manager: the provider ID comes from the instance data. Needs CAPMOX v0.8 or later.
# In a Cluster of this ClusterClass, set version, replicas, rollout.after and the workers' failure domains in spec.topology.
# Other per-cluster settings are ClusterClass variables. This file has no clusterctl variables.
apiVersion: cluster.x-k8s.io/v1beta2
kind: ClusterClass
metadata:
  name: k3s-proxmox
spec:
  infrastructure:
    templateRef:
      apiVersion: infrastructure.cluster.x-k8s.io/v1alpha2
      kind: ProxmoxClusterTemplate
      name: k3s-proxmox-v2
  controlPlane:
    templateRef:
      apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      kind: KThreesControlPlaneTemplate
      name: k3s-proxmox
    machineInfrastructure:
      templateRef:
        apiVersion: infrastructure.cluster.x-k8s.io/v1alpha2
        kind: ProxmoxMachineTemplate
        name: k3s-proxmox-control-plane-v2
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
          name: k3s-proxmox-worker
      infrastructure:
        templateRef:
          apiVersion: infrastructure.cluster.x-k8s.io/v1alpha2
          kind: ProxmoxMachineTemplate
          name: k3s-proxmox-worker-v2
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
  - name: allowedNodes
    required: true
    schema:
      openAPIV3Schema:
        type: array
        items: {type: string}
        default: []
  - name: nodeIPRange
    required: true
    schema:
      openAPIV3Schema:
        type: string
        example: 192.0.2.20-192.0.2.40
  - name: ipPrefix
    required: true
    schema:
      openAPIV3Schema:
        type: integer
        default: 24
  - name: gateway
    required: true
    schema:
      openAPIV3Schema:
        type: string
        example: 192.0.2.1
  - name: dnsServer
    required: true
    schema:
      openAPIV3Schema:
        type: string
        example: 192.0.2.53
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
  - name: sourcenode
    required: true
    schema:
      openAPIV3Schema:
        type: string
        example: pve
  - name: templateVMID
    required: true
    schema:
      openAPIV3Schema:
        type: integer
        example: 100
  - name: controlPlaneCores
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
  - name: bootVolumeDevice
    required: true
    schema:
      openAPIV3Schema:
        type: string
        default: scsi0
  - name: controlPlaneDiskGB
    required: true
    schema:
      openAPIV3Schema:
        type: integer
        default: 40
  - name: bridge
    required: true
    schema:
      openAPIV3Schema:
        type: string
        default: vmbr0
  - name: workerCores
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
        apiVersion: infrastructure.cluster.x-k8s.io/v1alpha2
        kind: ProxmoxClusterTemplate
        matchResources:
          infrastructureCluster: true
      jsonPatches:
      - op: add
        path: /spec/template/spec/credentialsRef/name
        valueFrom:
          template: |
            {{ .builtin.cluster.name }}-cloud
      - op: add
        path: /spec/template/spec/controlPlaneEndpoint/host
        valueFrom:
          variable: controlPlaneEndpointIP
      - op: add
        path: /spec/template/spec/allowedNodes
        valueFrom:
          variable: allowedNodes
      - op: add
        path: /spec/template/spec/ipv4Config/addresses
        valueFrom:
          template: |
            ["{{ .nodeIPRange }}"]
      - op: add
        path: /spec/template/spec/ipv4Config/prefix
        valueFrom:
          variable: ipPrefix
      - op: add
        path: /spec/template/spec/ipv4Config/gateway
        valueFrom:
          variable: gateway
      - op: add
        path: /spec/template/spec/dnsServers
        valueFrom:
          template: |
            ["{{ .dnsServer }}"]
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
  - name: serverMachines
    definitions:
    - selector:
        apiVersion: infrastructure.cluster.x-k8s.io/v1alpha2
        kind: ProxmoxMachineTemplate
        matchResources:
          controlPlane: true
      jsonPatches:
      - op: add
        path: /spec/template/spec/sourceNode
        valueFrom:
          variable: sourcenode
      - op: add
        path: /spec/template/spec/templateID
        valueFrom:
          variable: templateVMID
      - op: add
        path: /spec/template/spec/numCores
        valueFrom:
          variable: controlPlaneCores
      - op: add
        path: /spec/template/spec/memoryMiB
        valueFrom:
          variable: controlPlaneMemoryMiB
      - op: add
        path: /spec/template/spec/disks/bootVolume/disk
        valueFrom:
          variable: bootVolumeDevice
      - op: add
        path: /spec/template/spec/disks/bootVolume/sizeGb
        valueFrom:
          variable: controlPlaneDiskGB
      - op: add
        path: /spec/template/spec/network/networkDevices
        valueFrom:
          template: |
            - name: net0
              bridge: {{ ternary .bridge (toJson .bridge) (regexMatch `^["']` .bridge) }}
              model: virtio
              defaultIPv4: true
              defaultIPv6: true
  - name: workerMachines
    definitions:
    - selector:
        apiVersion: infrastructure.cluster.x-k8s.io/v1alpha2
        kind: ProxmoxMachineTemplate
        matchResources:
          machineDeploymentClass:
            names: [worker]
      jsonPatches:
      - op: add
        path: /spec/template/spec/sourceNode
        valueFrom:
          variable: sourcenode
      - op: add
        path: /spec/template/spec/templateID
        valueFrom:
          variable: templateVMID
      - op: add
        path: /spec/template/spec/numCores
        valueFrom:
          variable: workerCores
      - op: add
        path: /spec/template/spec/memoryMiB
        valueFrom:
          variable: workerMemoryMiB
      - op: add
        path: /spec/template/spec/disks/bootVolume/disk
        valueFrom:
          variable: bootVolumeDevice
      - op: add
        path: /spec/template/spec/disks/bootVolume/sizeGb
        valueFrom:
          variable: workerDiskGB
      - op: add
        path: /spec/template/spec/network/networkDevices
        valueFrom:
          template: |
            - name: net0
              bridge: {{ ternary .bridge (toJson .bridge) (regexMatch `^["']` .bridge) }}
              model: virtio
              defaultIPv4: true
              defaultIPv6: true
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
apiVersion: infrastructure.cluster.x-k8s.io/v1alpha2
kind: ProxmoxClusterTemplate
metadata:
  name: k3s-proxmox-v2
spec:
  template:
    spec:
      credentialsRef:
        name: example-cloud
      controlPlaneEndpoint:
        host: "192.0.2.10"
        port: 6443
      allowedNodes: []
      ipv4Config:
        addresses: ["192.0.2.20-192.0.2.40"]
        prefix: 24
        gateway: 192.0.2.1
      dnsServers: ["192.0.2.53"]
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta4
kind: KThreesControlPlaneTemplate
metadata:
  name: k3s-proxmox
spec:
  template:
    spec:
      kthreesConfigSpec:
        serverConfig:
          disableCloudController: true
        agentConfig:
          providerID: "proxmox://{{ ds.meta_data.instance_id }}"
---
apiVersion: infrastructure.cluster.x-k8s.io/v1alpha2
kind: ProxmoxMachineTemplate
metadata:
  name: k3s-proxmox-control-plane-v2
spec:
  template:
    spec:
      sourceNode: pve
      templateID: 100
      full: true
      tags: [capk3s] # The provider starts a clone only after it has changed something in it.
      checks:
        skipCloudInitStatus: true # A mere warning from cloud-init would fail the Machine. The health check replaces one without a Node.
      numSockets: 1
      numCores: 2
      memoryMiB: 4096
      disks:
        bootVolume:
          disk: scsi0
          sizeGb: 40
      network:
        networkDevices:
        - name: net0
          bridge: vmbr0
          model: virtio
          defaultIPv4: true
          defaultIPv6: true
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
kind: KThreesConfigTemplate
metadata:
  name: k3s-proxmox-worker
spec:
  template:
    spec:
      agentConfig:
        providerID: "proxmox://{{ ds.meta_data.instance_id }}"
---
apiVersion: infrastructure.cluster.x-k8s.io/v1alpha2
kind: ProxmoxMachineTemplate
metadata:
  name: k3s-proxmox-worker-v2
spec:
  template:
    spec:
      sourceNode: pve
      templateID: 100
      full: true
      tags: [capk3s] # The provider starts a clone only after it has changed something in it.
      checks:
        skipCloudInitStatus: true # A mere warning from cloud-init would fail the Machine. The health check replaces one without a Node.
      numSockets: 1
      numCores: 2
      memoryMiB: 4096
      disks:
        bootVolume:
          disk: scsi0
          sizeGb: 40
      network:
        networkDevices:
        - name: net0
          bridge: vmbr0
          model: virtio
          defaultIPv4: true
          defaultIPv6: true
