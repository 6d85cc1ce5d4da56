about: Amazon EC2, behind a network load balancer.
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
cluster:
  kind: AWSCluster
  spec:
    region: ${AWS_REGION}
    sshKeyName: ${AWS_SSH_KEY_NAME:=""}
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
machine:
  kind: AWSMachineTemplate
  spec:
    instanceType: ${AWS_CONTROL_PLANE_MACHINE_TYPE:=t3.large}
    iamInstanceProfile: control-plane.cluster-api-provider-aws.sigs.k8s.io
    sshKeyName: ${AWS_SSH_KEY_NAME:=""}
    ami:
      id: ${AWS_AMI_ID} # The provider selects images by Kubernetes version, and has none for K3s versions.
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
  worker:
    iamInstanceProfile: nodes.cluster-api-provider-aws.sigs.k8s.io
serverConfig:
  disableComponents: [servicelb] # The cloud provides load balancers.
agentConfig:
  cloudProvider: external
  # The cloud controller manager looks up Nodes by their full DNS name, but many images set a short host name.
  # The expression also makes the bootstrap data a Jinja template. image-builder's datasource for Secrets Manager accepts nothing else.
  nodeName: "{{ ds.meta_data.local_hostname }}"
cloudController:
  repo: https://kubernetes.github.io/cloud-provider-aws
  chart: aws-cloud-controller-manager
  version: 0.0.11
  values: |
    hostNetworking: true
    args: [--v=2, --cloud-provider=aws, --configure-cloud-routes=false]
    nodeSelector:
      node-role.kubernetes.io/control-plane: "true"
class:
  revisions: {machines: 2}
  withoutDefault: [AWS_SKIP_SECRETS_MANAGER]
examples:
  AWS_REGION: eu-central-1
  AWS_AMI_ID: ami-0123456789abcdef0
