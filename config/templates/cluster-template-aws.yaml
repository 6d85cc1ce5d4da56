# Amazon EC2, behind a network load balancer.
#
# Each long expression below yields "|-", so that the variable in the next line is text even if it looks like 123, yes or a: b.
# It yields nothing if that variable is empty, or begins with a quote of its own. These are the variables:
#   AWS_REGION: ${AWS_REGION}
#   AWS_SSH_KEY_NAME: ${AWS_SSH_KEY_NAME:=""}
#   AWS_CONTROL_PLANE_MACHINE_TYPE: ${AWS_CONTROL_PLANE_MACHINE_TYPE:=t3.large}
#   AWS_AMI_ID: ${AWS_AMI_ID}
#   AWS_WORKER_MACHINE_TYPE: ${AWS_WORKER_MACHINE_TYPE:=t3.large}
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: "${CLUSTER_NAME}"
spec:
  clusterNetwork:
    pods:
      cidrBlocks: ["${POD_CIDR:=10.42.0.0/16}"]
    services:
      cidrBlocks: ["${SERVICE_CIDR:=10.43.0.0/16}"]
  controlPlaneRef:
    apiGroup: controlplane.cluster.x-k8s.io
    kind: KThreesControlPlane
    name: ${CLUSTER_NAME}-control-plane
  infrastructureRef:
    apiGroup: infrastructure.cluster.x-k8s.io
    kind: AWSCluster
    name: "${CLUSTER_NAME}"
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSCluster
metadata:
  name: "${CLUSTER_NAME}"
spec:
  region: ${AWS_REGION/${AWS_REGION:=-}/${_UNSET_/#${AWS_REGION/${AWS_REGION#["']}/}/|-}}
    ${AWS_REGION}
  sshKeyName: ${AWS_SSH_KEY_NAME/${AWS_SSH_KEY_NAME:=-}/${_UNSET_/#${AWS_SSH_KEY_NAME/${AWS_SSH_KEY_NAME#["']}/}/|-}}
    ${AWS_SSH_KEY_NAME:=""}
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
kind: KThreesControlPlane
metadata:
  name: ${CLUSTER_NAME}-control-plane
spec:
  replicas: ${CONTROL_PLANE_MACHINE_COUNT:=1}
  version: ${KUBERNETES_VERSION}
  machineTemplate:
    spec:
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: AWSMachineTemplate
        name: ${CLUSTER_NAME}-control-plane
  kthreesConfigSpec:
    serverConfig:
      clusterCidr: ["${POD_CIDR:=10.42.0.0/16}"]
      serviceCidr: ["${SERVICE_CIDR:=10.43.0.0/16}"]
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
  name: ${CLUSTER_NAME}-control-plane
spec:
  template:
    spec:
      instanceType: ${AWS_CONTROL_PLANE_MACHINE_TYPE/${AWS_CONTROL_PLANE_MACHINE_TYPE:=-}/${_UNSET_/#${AWS_CONTROL_PLANE_MACHINE_TYPE/${AWS_CONTROL_PLANE_MACHINE_TYPE#["']}/}/|-}}
        ${AWS_CONTROL_PLANE_MACHINE_TYPE:=t3.large}
      iamInstanceProfile: control-plane.cluster-api-provider-aws.sigs.k8s.io
      sshKeyName: ${AWS_SSH_KEY_NAME/${AWS_SSH_KEY_NAME:=-}/${_UNSET_/#${AWS_SSH_KEY_NAME/${AWS_SSH_KEY_NAME#["']}/}/|-}}
        ${AWS_SSH_KEY_NAME:=""}
      ami:
        id: ${AWS_AMI_ID/${AWS_AMI_ID:=-}/${_UNSET_/#${AWS_AMI_ID/${AWS_AMI_ID#["']}/}/|-}} # The provider selects images by Kubernetes version, and has none for K3s versions.
          ${AWS_AMI_ID}
      cloudInit:
        # AWS Secrets Manager needs the AWS CLI and image-builder's changes to cloud-init in the image. If true, the token and the CA keys
        # are in the user data, which ec2:DescribeInstanceAttribute reveals.
        insecureSkipSecretsManager: ${AWS_SKIP_SECRETS_MANAGER:=false}
      uncompressedUserData: false
      instanceMetadataOptions: # These options block pods from reading the bootstrap data, which contains secrets.
        httpTokens: required
        httpPutResponseHopLimit: 1
      rootVolume:
        size: ${AWS_CONTROL_PLANE_DISK_GIB:=40}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  name: ${CLUSTER_NAME}-md-0
spec:
  clusterName: "${CLUSTER_NAME}"
  replicas: ${WORKER_MACHINE_COUNT:=0}
  selector: {}
  template:
    spec:
      clusterName: "${CLUSTER_NAME}"
      version: ${KUBERNETES_VERSION}
      bootstrap:
        configRef:
          apiGroup: bootstrap.cluster.x-k8s.io
          kind: KThreesConfigTemplate
          name: ${CLUSTER_NAME}-md-0
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: AWSMachineTemplate
        name: ${CLUSTER_NAME}-md-0
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSMachineTemplate
metadata:
  name: ${CLUSTER_NAME}-md-0
spec:
  template:
    spec:
      instanceType: ${AWS_WORKER_MACHINE_TYPE/${AWS_WORKER_MACHINE_TYPE:=-}/${_UNSET_/#${AWS_WORKER_MACHINE_TYPE/${AWS_WORKER_MACHINE_TYPE#["']}/}/|-}}
        ${AWS_WORKER_MACHINE_TYPE:=t3.large}
      iamInstanceProfile: nodes.cluster-api-provider-aws.sigs.k8s.io
      sshKeyName: ${AWS_SSH_KEY_NAME/${AWS_SSH_KEY_NAME:=-}/${_UNSET_/#${AWS_SSH_KEY_NAME/${AWS_SSH_KEY_NAME#["']}/}/|-}}
        ${AWS_SSH_KEY_NAME:=""}
      ami:
        id: ${AWS_AMI_ID/${AWS_AMI_ID:=-}/${_UNSET_/#${AWS_AMI_ID/${AWS_AMI_ID#["']}/}/|-}} # The provider selects images by Kubernetes version, and has none for K3s versions.
          ${AWS_AMI_ID}
      cloudInit:
        # AWS Secrets Manager needs the AWS CLI and image-builder's changes to cloud-init in the image. If true, the token and the CA keys
        # are in the user data, which ec2:DescribeInstanceAttribute reveals.
        insecureSkipSecretsManager: ${AWS_SKIP_SECRETS_MANAGER:=false}
      uncompressedUserData: false
      instanceMetadataOptions: # These options block pods from reading the bootstrap data, which contains secrets.
        httpTokens: required
        httpPutResponseHopLimit: 1
      rootVolume:
        size: ${AWS_WORKER_DISK_GIB:=40}
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
kind: KThreesConfigTemplate
metadata:
  name: ${CLUSTER_NAME}-md-0
spec:
  template:
    spec:
      agentConfig:
        cloudProvider: external
        # The cloud controller manager looks up Nodes by their full DNS name, but many images set a short host name.
        # The expression also makes the bootstrap data a Jinja template. image-builder's datasource for Secrets Manager accepts nothing else.
        nodeName: "{{ ds.meta_data.local_hostname }}"
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineHealthCheck
metadata:
  name: ${CLUSTER_NAME}-control-plane
spec:
  clusterName: "${CLUSTER_NAME}"
  selector:
    matchLabels:
      cluster.x-k8s.io/control-plane: ""
  checks:
    nodeStartupTimeoutSeconds: 1800
    unhealthyNodeConditions:
    - {type: Ready, status: Unknown, timeoutSeconds: 300}
    - {type: Ready, status: "False", timeoutSeconds: 300}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineHealthCheck
metadata:
  name: ${CLUSTER_NAME}-md-0
spec:
  clusterName: "${CLUSTER_NAME}"
  selector:
    matchLabels:
      cluster.x-k8s.io/deployment-name: ${CLUSTER_NAME}-md-0
  checks:
    nodeStartupTimeoutSeconds: 1800
    unhealthyNodeConditions:
    - {type: Ready, status: Unknown, timeoutSeconds: 300}
    - {type: Ready, status: "False", timeoutSeconds: 300}
  remediation:
    triggerIf:
      unhealthyLessThanOrEqualTo: 50%
