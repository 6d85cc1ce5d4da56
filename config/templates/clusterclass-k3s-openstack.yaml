# OpenStack, behind an Octavia load balancer. The Secret <cluster>-cloud must contain clouds.yaml, and cacert if needed.
# In a Cluster of this ClusterClass, set version, replicas, rollout.after and the workers' failure domains in spec.topology.
# Other per-cluster settings are ClusterClass variables. This file has no clusterctl variables.
apiVersion: cluster.x-k8s.io/v1beta2
kind: ClusterClass
metadata:
  name: k3s-openstack
spec:
  infrastructure:
    templateRef:
      apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      kind: OpenStackClusterTemplate
      name: k3s-openstack-v2
  controlPlane:
    templateRef:
      apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      kind: KThreesControlPlaneTemplate
      name: k3s-openstack
    machineInfrastructure:
      templateRef:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
        kind: OpenStackMachineTemplate
        name: k3s-openstack-control-plane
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
          name: k3s-openstack-worker
      infrastructure:
        templateRef:
          apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
          kind: OpenStackMachineTemplate
          name: k3s-openstack-worker
      healthCheck:
        checks: *checks
        remediation:
          triggerIf:
            unhealthyLessThanOrEqualTo: 50%
  variables:
  - name: cloud
    required: true
    schema:
      openAPIV3Schema:
        type: string
        example: cloud
  - name: externalNetworkID
    required: true
    schema:
      openAPIV3Schema:
        type: string
        example: 00000000-0000-0000-0000-000000000000
  - name: nodeCIDR
    required: true
    schema:
      openAPIV3Schema:
        type: string
        default: 10.6.0.0/24
  - name: dnsNameserver
    required: true
    schema:
      openAPIV3Schema:
        type: string
        example: 192.0.2.53
  - name: controlPlaneMachineFlavor
    required: true
    schema:
      openAPIV3Schema:
        type: string
        example: m1.medium
  - name: imageName
    required: true
    schema:
      openAPIV3Schema:
        type: string
        example: ubuntu
  - name: sshKeyName
    required: true
    schema:
      openAPIV3Schema:
        type: string
        default: ""
  - name: workerMachineFlavor
    required: true
    schema:
      openAPIV3Schema:
        type: string
        example: m1.medium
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
        kind: OpenStackClusterTemplate
        matchResources:
          infrastructureCluster: true
      jsonPatches:
      - op: add
        path: /spec/template/spec/identityRef/name
        valueFrom:
          template: |
            {{ .builtin.cluster.name }}-cloud
      - op: add
        path: /spec/template/spec/identityRef/cloudName
        valueFrom:
          variable: cloud
      - op: add
        path: /spec/template/spec/externalNetwork/id
        valueFrom:
          variable: externalNetworkID
      - op: add
        path: /spec/template/spec/managedSubnets
        valueFrom:
          template: |
            - cidr: {{ ternary .nodeCIDR (toJson .nodeCIDR) (regexMatch `^["']` .nodeCIDR) }}
              dnsNameservers: ["{{ .dnsNameserver }}"]
      - op: add
        path: /spec/template/spec/managedSecurityGroups/controlPlaneNodesSecurityGroupRules
        valueFrom:
          template: |
            - name: node-ports-tcp
              direction: ingress
              etherType: IPv4
              protocol: tcp
              portRangeMin: 30000
              portRangeMax: 32767
              remoteIPPrefix: {{ ternary .nodeCIDR (toJson .nodeCIDR) (regexMatch `^["']` .nodeCIDR) }}
            - name: node-ports-udp
              direction: ingress
              etherType: IPv4
              protocol: udp
              portRangeMin: 30000
              portRangeMax: 32767
              remoteIPPrefix: {{ ternary .nodeCIDR (toJson .nodeCIDR) (regexMatch `^["']` .nodeCIDR) }}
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
            # The bootstrap data have secrets: pods can't read them from the metadata service with this.
            - path: /etc/systemd/system/k3s.service.d/metadata.conf
              content: |
                [Service]
                ExecStartPre=-/sbin/ip rule add pref 100 protocol kernel iif cni0 to 169.254.169.254 ipproto tcp dport 80 prohibit
            # K3s installs the cloud controller manager. It sets the provider ids, and removes the taint from the Nodes.
            - path: /var/lib/rancher/k3s/server/manifests/cloud-controller-manager.yaml
              content: |
                apiVersion: helm.cattle.io/v1
                kind: HelmChart
                metadata:
                  name: openstack-cloud-controller-manager
                  namespace: kube-system
                spec:
                  repo: https://kubernetes.github.io/cloud-provider-openstack
                  chart: openstack-cloud-controller-manager
                  version: 2.36.0
                  targetNamespace: kube-system
                  bootstrap: true # It is installed in spite of the taint.
                  valuesContent: |
                    cluster:
                      name: "{{ .builtin.cluster.name }}"
                    dnsPolicy: Default # The cluster's own DNS waits for the Nodes, which wait for this.
                    nodeSelector:
                      node-role.kubernetes.io/control-plane: "true"
                    secret:
                      create: false
                      name: cloud-config
  - name: serverMachines
    definitions:
    - selector:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
        kind: OpenStackMachineTemplate
        matchResources:
          controlPlane: true
      jsonPatches:
      - op: add
        path: /spec/template/spec/flavor
        valueFrom:
          variable: controlPlaneMachineFlavor
      - op: add
        path: /spec/template/spec/image/filter/name
        valueFrom:
          variable: imageName
      - op: add
        path: /spec/template/spec/sshKeyName
        valueFrom:
          variable: sshKeyName
  - name: workerMachines
    definitions:
    - selector:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
        kind: OpenStackMachineTemplate
        matchResources:
          machineDeploymentClass:
            names: [worker]
      jsonPatches:
      - op: add
        path: /spec/template/spec/flavor
        valueFrom:
          variable: workerMachineFlavor
      - op: add
        path: /spec/template/spec/image/filter/name
        valueFrom:
          variable: imageName
      - op: add
        path: /spec/template/spec/sshKeyName
        valueFrom:
          variable: sshKeyName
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
kind: OpenStackClusterTemplate
metadata:
  name: k3s-openstack-v2
spec:
  template:
    spec:
      identityRef:
        name: example-cloud
        cloudName: cloud
      externalNetwork:
        id: 00000000-0000-0000-0000-000000000000
      apiServerLoadBalancer:
        enabled: true
      managedSubnets:
      - cidr: 10.6.0.0/24
        dnsNameservers: ["192.0.2.53"]
      managedSecurityGroups:
        allNodesSecurityGroupRules: # Allow flannel, K3s' default CNI.
        - name: flannel
          description: flannel VXLAN
          direction: ingress
          etherType: IPv4
          protocol: udp
          portRangeMin: 8472
          portRangeMax: 8472
          remoteManagedGroups: [controlplane, worker]
        controlPlaneNodesSecurityGroupRules: # Octavia sends connections to the servers too. The provider opens these ports only on workers.
        - name: node-ports-tcp
          direction: ingress
          etherType: IPv4
          protocol: tcp
          portRangeMin: 30000
          portRangeMax: 32767
          remoteIPPrefix: 10.6.0.0/24
        - name: node-ports-udp
          direction: ingress
          etherType: IPv4
          protocol: udp
          portRangeMin: 30000
          portRangeMax: 32767
          remoteIPPrefix: 10.6.0.0/24
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta4
kind: KThreesControlPlaneTemplate
metadata:
  name: k3s-openstack
spec:
  template:
    spec:
      kthreesConfigSpec:
        serverConfig:
          disableCloudController: true
          disableComponents: [servicelb, traefik] # The cloud provides load balancers. Traefik's would be left behind when the cluster is deleted.
        agentConfig:
          cloudProvider: external
          # Without these, the cloud controller manager looks for a server with the host's name, to which some images add a domain.
          nodeName: "{{ v1.local_hostname }}"
          providerID: "openstack:///{{ v1.instance_id }}"
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: OpenStackMachineTemplate
metadata:
  name: k3s-openstack-control-plane
spec:
  template:
    spec:
      flavor: m1.medium
      image:
        filter:
          name: ubuntu
      sshKeyName: ""
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
kind: KThreesConfigTemplate
metadata:
  name: k3s-openstack-worker
spec:
  template:
    spec:
      agentConfig:
        cloudProvider: external
        # Without these, the cloud controller manager looks for a server with the host's name, to which some images add a domain.
        nodeName: "{{ v1.local_hostname }}"
        providerID: "openstack:///{{ v1.instance_id }}"
      files:
      # This rule blocks pods from reading the bootstrap data from the metadata service.
      - path: /etc/systemd/system/k3s-agent.service.d/metadata.conf
        content: |
          [Service]
          ExecStartPre=-/sbin/ip rule add pref 100 protocol kernel iif cni0 to 169.254.169.254 ipproto tcp dport 80 prohibit
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: OpenStackMachineTemplate
metadata:
  name: k3s-openstack-worker
spec:
  template:
    spec:
      flavor: m1.medium
      image:
        filter:
          name: ubuntu
      sshKeyName: ""
