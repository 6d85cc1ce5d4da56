# Amazon EC2, behind a network load balancer.
# In a Cluster of this ClusterClass, set version, replicas, rollout.after and the workers' failure domains in spec.topology.
# Other per-cluster settings are ClusterClass variables. This file has no clusterctl variables.
apiVersion: cluster.x-k8s.io/v1beta2
kind: ClusterClass
metadata:
  name: k3s-aws
spec:
  infrastructure:
    templateRef:
      apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
      kind: AWSClusterTemplate
      name: k3s-aws
  controlPlane:
    templateRef:
      apiVersion: controlplane.cluster.x-k8s.io/v1beta4
      kind: KThreesControlPlaneTemplate
      name: k3s-aws
    machineInfrastructure:
      templateRef:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
        kind: AWSMachineTemplate
        name: k3s-aws-control-plane-v2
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
          name: k3s-aws-worker
      infrastructure:
        templateRef:
          apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
          kind: AWSMachineTemplate
          name: k3s-aws-worker-v2
      healthCheck:
        checks: *checks
        remediation:
          triggerIf:
            unhealthyLessThanOrEqualTo: 50%
  variables:
  - name: region
    required: true
    schema:
      openAPIV3Schema:
        type: string
        example: eu-central-1
  - name: sshKeyName
    required: true
    schema:
      openAPIV3Schema:
        type: string
        default: ""
  - name: controlPlaneMachineType
    required: true
    schema:
      openAPIV3Schema:
        type: string
        default: t3.large
  - name: amiID
    required: true
    schema:
      openAPIV3Schema:
        type: string
        example: ami-0123456789abcdef0
  - name: skipSecretsManager
    required: true
    schema:
      openAPIV3Schema:
        type: boolean
        example: false
  - name: controlPlaneDiskGiB
    required: true
    schema:
      openAPIV3Schema:
        type: integer
        default: 40
  - name: workerMachineType
    required: true
    schema:
      openAPIV3Schema:
        type: string
        default: t3.large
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
        kind: AWSClusterTemplate
        matchResources:
          infrastructureCluster: true
      jsonPatches:
      - op: add
        path: /spec/template/spec/region
        valueFrom:
          variable: region
      - op: add
        path: /spec/template/spec/sshKeyName
        valueFrom:
          variable: sshKeyName
  - name: serverMachines
    definitions:
    - selector:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
        kind: AWSMachineTemplate
        matchResources:
          controlPlane: true
      jsonPatches:
      - op: add
        path: /spec/template/spec/instanceType
        valueFrom:
          variable: controlPlaneMachineType
      - op: add
        path: /spec/template/spec/sshKeyName
        valueFrom:
          variable: sshKeyName
      - op: add
        path: /spec/template/spec/ami/id
        valueFrom:
          variable: amiID
      - op: add
        path: /spec/template/spec/cloudInit/insecureSkipSecretsManager
        valueFrom:
          variable: skipSecretsManager
      - op: add
        path: /spec/template/spec/rootVolume/size
        valueFrom:
          variable: controlPlaneDiskGiB
  - name: workerMachines
    definitions:
    - selector:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
        kind: AWSMachineTemplate
        matchResources:
          machineDeploymentClass:
            names: [worker]
      jsonPatches:
      - op: add
        path: /spec/template/spec/instanceType
        valueFrom:
          variable: workerMachineType
      - op: add
        path: /spec/template/spec/sshKeyName
        valueFrom:
          variable: sshKeyName
      - op: add
        path: /spec/template/spec/ami/id
        valueFrom:
          variable: amiID
      - op: add
        path: /spec/template/spec/cloudInit/insecureSkipSecretsManager
        valueFrom:
          variable: skipSecretsManager
      - op: add
        path: /spec/template/spec/rootVolume/size
        valueFrom:
          variable: workerDiskGiB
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
kind: AWSClusterTemplate
metadata:
  name: k3s-aws
spec:
  template:
    spec:
      region: eu-central-1
      sshKeyName: ""
      controlPlaneLoadBalancer:
        loadBalancerType: nlb
        healthCheckProtocol: TCP # K3s rejects unauthenticated HTTPS health checks.
      network:
        cni:
          cniIngressRules: # Allow flannel, K3s' default CNI, instead of the provider's default CNI.
          - description: flannel VXLAN
            protocol: udp
            fromPort: 8472
            toPort: 8472
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta4
kind: KThreesControlPlaneTemplate
metadata:
  name: k3s-aws
spec:
  template:
    spec:
      kthreesConfigSpec:
        serverConfig:
          disableCloudController: true
          disableComponents: [servicelb] # The cloud provides load balancers.
        agentConfig:
          cloudProvider: external
          # The cloud controller manager looks up Nodes by their full DNS name, but many images set a short host name.
          # The expression also makes the bootstrap data a Jinja template. image-builder's datasource for Secrets Manager accepts nothing else.
          nodeName: "{{ ds.meta_data.local_hostname }}"
        files:
        # K3s installs the cloud controller manager. It sets the provider ids, and removes the taint from the Nodes.
        - path: /var/lib/rancher/k3s/server/manifests/cloud-controller-manager.yaml
          content: |
            apiVersion: helm.cattle.io/v1
            kind: HelmChart
            metadata:
              name: aws-cloud-controller-manager
              namespace: kube-system
            spec:
              repo: https://kubernetes.github.io/cloud-provider-aws
              chart: aws-cloud-controller-manager
              version: 0.0.11
              targetNamespace: kube-system
              bootstrap: true # It is installed in spite of the taint.
              valuesContent: |
                hostNetworking: true
                args: [--v=2, --cloud-provider=aws, --configure-cloud-routes=false]
                nodeSelector:
                  node-role.kubernetes.io/control-plane: "true"
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSMachineTemplate
metadata:
  name: k3s-aws-control-plane-v2
spec:
  template:
    spec:
      instanceType: t3.large
      iamInstanceProfile: control-plane.cluster-api-provider-aws.sigs.k8s.io
      sshKeyName: ""
      ami:
        id: ami-0123456789abcdef0 # The provider selects images by Kubernetes version, and has none for K3s versions.
      cloudInit:
        # AWS Secrets Manager needs the AWS CLI and image-builder's changes to cloud-init in the image. If true, the token and the CA keys
        # are in the user data, which ec2:DescribeInstanceAttribute reveals.
        insecureSkipSecretsManager: false
      uncompressedUserData: false
      instanceMetadataOptions: # These options block pods from reading the bootstrap data, which contains secrets.
        httpTokens: required
        httpPutResponseHopLimit: 1
      rootVolume:
        size: 40
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
kind: KThreesConfigTemplate
metadata:
  name: k3s-aws-worker
spec:
  template:
    spec:
      agentConfig:
        cloudProvider: external
        # The cloud controller manager looks up Nodes by their full DNS name, but many images set a short host name.
        # The expression also makes the bootstrap data a Jinja template. image-builder's datasource for Secrets Manager accepts nothing else.
        nodeName: "{{ ds.meta_data.local_hostname }}"
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSMachineTemplate
metadata:
  name: k3s-aws-worker-v2
spec:
  template:
    spec:
      instanceType: t3.large
      iamInstanceProfile: nodes.cluster-api-provider-aws.sigs.k8s.io
      sshKeyName: ""
      ami:
        id: ami-0123456789abcdef0 # The provider selects images by Kubernetes version, and has none for K3s versions.
      cloudInit:
        # AWS Secrets Manager needs the AWS CLI and image-builder's changes to cloud-init in the image. If true, the token and the CA keys
        # are in the user data, which ec2:DescribeInstanceAttribute reveals.
        insecureSkipSecretsManager: false
      uncompressedUserData: false
      instanceMetadataOptions: # These options block pods from reading the bootstrap data, which contains secrets.
        httpTokens: required
        httpPutResponseHopLimit: 1
      rootVolume:
        size: 40
