about: |
  OpenStack, behind an Octavia load balancer. The Secret <cluster>-cloud must contain clouds.yaml, and cacert if needed.
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
cluster:
  kind: OpenStackCluster
  spec:
    identityRef:
      name: ${CLUSTER_NAME}-cloud
      cloudName: ${OPENSTACK_CLOUD}
    externalNetwork:
      id: ${OPENSTACK_EXTERNAL_NETWORK_ID}
    apiServerLoadBalancer:
      enabled: true
    managedSubnets:
    - cidr: ${OPENSTACK_NODE_CIDR:=10.6.0.0/24}
      dnsNameservers: ["${OPENSTACK_DNS_NAMESERVER}"]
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
        remoteIPPrefix: ${OPENSTACK_NODE_CIDR:=10.6.0.0/24}
      - name: node-ports-udp
        direction: ingress
        etherType: IPv4
        protocol: udp
        portRangeMin: 30000
        portRangeMax: 32767
        remoteIPPrefix: ${OPENSTACK_NODE_CIDR:=10.6.0.0/24}
machine:
  kind: OpenStackMachineTemplate
  spec:
    flavor: ${OPENSTACK_CONTROL_PLANE_MACHINE_FLAVOR}
    image:
      filter:
        name: ${OPENSTACK_IMAGE_NAME}
    sshKeyName: ${OPENSTACK_SSH_KEY_NAME:=""}
failureDomain: ${OPENSTACK_FAILURE_DOMAIN:=nova}
metadataService: true
serverConfig:
  disableComponents: [servicelb, traefik] # The cloud provides load balancers. Traefik's would be left behind when the cluster is deleted.
agentConfig:
  cloudProvider: external
  # Without these, the cloud controller manager looks for a server with the host's name, to which some images add a domain.
  nodeName: "{{ v1.local_hostname }}"
  providerID: "openstack:///{{ v1.instance_id }}"
cloudController:
  repo: https://kubernetes.github.io/cloud-provider-openstack
  chart: openstack-cloud-controller-manager
  version: 2.36.0
  values: |
    cluster:
      name: "${CLUSTER_NAME}"
    dnsPolicy: Default # The cluster's own DNS waits for the Nodes, which wait for this.
    nodeSelector:
      node-role.kubernetes.io/control-plane: "true"
    secret:
      create: false
      name: cloud-config
  secret: |
    apiVersion: v1
    kind: Secret
    metadata: {name: cloud-config, namespace: kube-system}
    type: Opaque
    data:
      clouds.yaml: "${OPENSTACK_CCM_CLOUDS_YAML_B64}"
    stringData:
      cloud.conf: |
        [Global]
        use-clouds = true
        clouds-file = /etc/config/clouds.yaml
        cloud = ${OPENSTACK_CLOUD}
        [LoadBalancer]
        floating-network-id = ${OPENSTACK_EXTERNAL_NETWORK_ID}
class:
  revisions: {cluster: 2}
examples:
  OPENSTACK_CLOUD: cloud
  OPENSTACK_EXTERNAL_NETWORK_ID: 00000000-0000-0000-0000-000000000000
  OPENSTACK_DNS_NAMESERVER: 192.0.2.53
  OPENSTACK_IMAGE_NAME: ubuntu
  OPENSTACK_CONTROL_PLANE_MACHINE_FLAVOR: m1.medium
  OPENSTACK_WORKER_MACHINE_FLAVOR: m1.medium
  OPENSTACK_CCM_CLOUDS_YAML_B64: Y2xvdWRz # clouds
