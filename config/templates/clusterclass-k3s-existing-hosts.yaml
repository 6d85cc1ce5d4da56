# Existing hosts that the operator reaches over SSH, with a virtual IP from kube-vip. The hosts are KThreesSSHHosts in the pools
# <cluster>-servers and <cluster>-workers. Needs the infrastructure provider k3s, which is alpha.
# In a Cluster of this ClusterClass, set version, replicas, rollout.after and the workers' failure domains in spec.topology.
# Other per-cluster settings are ClusterClass variables. This file has no clusterctl variables.
apiVersion: cluster.x-k8s.io/v1beta2
kind: ClusterClass
metadata:
  name: k3s-existing-hosts
spec:
  infrastructure:
    templateRef:
      apiVersion: infrastructure.cluster.x-k8s.io/v1alpha1
      kind: KThreesSSHClusterTemplate
      name: k3s-existing-hosts
  controlPlane:
    templateRef:
      apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      kind: KThreesControlPlaneTemplate
      name: k3s-existing-hosts
    machineInfrastructure:
      templateRef:
        apiVersion: infrastructure.cluster.x-k8s.io/v1alpha1
        kind: KThreesSSHMachineTemplate
        name: k3s-existing-hosts-control-plane
  workers:
    machineDeployments:
    - class: worker
      bootstrap:
        templateRef:
          apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
          kind: KThreesConfigTemplate
          name: k3s-existing-hosts-worker
      infrastructure:
        templateRef:
          apiVersion: infrastructure.cluster.x-k8s.io/v1alpha1
          kind: KThreesSSHMachineTemplate
          name: k3s-existing-hosts-worker
      rollout:
        strategy:
          type: RollingUpdate
          rollingUpdate: {maxSurge: 0, maxUnavailable: 1}
  variables:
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
  - name: virtualIP
    required: true
    schema:
      openAPIV3Schema:
        type: boolean
        default: true
  - name: controlPlaneMaxSurge
    required: true
    schema:
      openAPIV3Schema:
        type: integer
        default: 0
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
        kind: KThreesSSHClusterTemplate
        matchResources:
          infrastructureCluster: true
      jsonPatches:
      - op: add
        path: /spec/template/spec/controlPlaneEndpoint/host
        valueFrom:
          variable: controlPlaneEndpointIP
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
                    - {name: vip_interface, value: "{{ .vipNetworkInterface }}"} # Empty: the one of the default route.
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
      - op: add
        path: /spec/template/spec/kthreesConfigSpec/preK3sCommands
        valueFrom:
          template: |
            # Unless VIP_NETWORK_INTERFACE is set, kube-vip uses the host's interface in the endpoint's subnet.
            - >-
              [ ! -e /var/lib/rancher/k3s/agent/pod-manifests/kube-vip.yaml ] || sed -i '/vip_interface/s/""/"'"$ENDPOINT_INTERFACE"'"/' /var/lib/rancher/k3s/agent/pod-manifests/kube-vip.yaml
            # kube-vip must not manage the host's own address, because it would remove it.
            - >-
              if [ "{{ .virtualIP }}" = false ] || ip -o address show | grep -qF " {{ .controlPlaneEndpointIP }}/"; then rm -f /var/lib/rancher/k3s/agent/pod-manifests/kube-vip.yaml; fi
      - op: add
        path: /spec/template/spec/rollout/strategy/rollingUpdate/maxSurge
        valueFrom:
          variable: controlPlaneMaxSurge
  - name: serverMachines
    definitions:
    - selector:
        apiVersion: infrastructure.cluster.x-k8s.io/v1alpha1
        kind: KThreesSSHMachineTemplate
        matchResources:
          controlPlane: true
      jsonPatches:
      - op: add
        path: /spec/template/spec/pool
        valueFrom:
          template: |
            {{ .builtin.cluster.name }}-servers
  - name: workerMachines
    definitions:
    - selector:
        apiVersion: infrastructure.cluster.x-k8s.io/v1alpha1
        kind: KThreesSSHMachineTemplate
        matchResources:
          machineDeploymentClass:
            names: [worker]
      jsonPatches:
      - op: add
        path: /spec/template/spec/pool
        valueFrom:
          template: |
            {{ .builtin.cluster.name }}-workers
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
kind: KThreesSSHClusterTemplate
metadata:
  name: k3s-existing-hosts
spec:
  template:
    spec:
      controlPlaneEndpoint:
        host: "192.0.2.10"
        port: 6443
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta4
kind: KThreesControlPlaneTemplate
metadata:
  name: k3s-existing-hosts
spec:
  template:
    spec:
      kthreesConfigSpec:
        serverConfig:
          disableCloudController: true
        preK3sCommands:
        # Unless VIP_NETWORK_INTERFACE is set, kube-vip uses the host's interface in the endpoint's subnet.
        - >-
          [ ! -e /var/lib/rancher/k3s/agent/pod-manifests/kube-vip.yaml ] || sed -i '/vip_interface/s/""/"'"$ENDPOINT_INTERFACE"'"/' /var/lib/rancher/k3s/agent/pod-manifests/kube-vip.yaml
        # kube-vip must not manage the host's own address, because it would remove it.
        - >-
          if [ "true" = false ] || ip -o address show | grep -qF " 192.0.2.10/"; then rm -f /var/lib/rancher/k3s/agent/pod-manifests/kube-vip.yaml; fi
        agentConfig: {}
      rollout:
        strategy:
          type: InPlace
          rollingUpdate:
            maxSurge: 0 # For replacements. With 1, or fewer than three servers, they need a spare host.
---
apiVersion: infrastructure.cluster.x-k8s.io/v1alpha1
kind: KThreesSSHMachineTemplate
metadata:
  name: k3s-existing-hosts-control-plane
spec:
  template:
    spec:
      pool: example-servers
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
kind: KThreesConfigTemplate
metadata:
  name: k3s-existing-hosts-worker
spec:
  template:
    spec:
      agentConfig: {}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1alpha1
kind: KThreesSSHMachineTemplate
metadata:
  name: k3s-existing-hosts-worker
spec:
  template:
    spec:
      pool: example-workers
