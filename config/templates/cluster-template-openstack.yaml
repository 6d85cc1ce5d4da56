# OpenStack, behind an Octavia load balancer. The Secret <cluster>-cloud must contain clouds.yaml, and cacert if needed.
#
# Each long expression below yields "|-", so that the variable in the next line is text even if it looks like 123, yes or a: b.
# It yields nothing if that variable is empty, or begins with a quote of its own. These are the variables:
#   OPENSTACK_CLOUD: ${OPENSTACK_CLOUD}
#   OPENSTACK_EXTERNAL_NETWORK_ID: ${OPENSTACK_EXTERNAL_NETWORK_ID}
#   OPENSTACK_NODE_CIDR: ${OPENSTACK_NODE_CIDR:=10.6.0.0/24}
#   OPENSTACK_CONTROL_PLANE_MACHINE_FLAVOR: ${OPENSTACK_CONTROL_PLANE_MACHINE_FLAVOR}
#   OPENSTACK_IMAGE_NAME: ${OPENSTACK_IMAGE_NAME}
#   OPENSTACK_SSH_KEY_NAME: ${OPENSTACK_SSH_KEY_NAME:=""}
#   OPENSTACK_FAILURE_DOMAIN: ${OPENSTACK_FAILURE_DOMAIN:=nova}
#   OPENSTACK_WORKER_MACHINE_FLAVOR: ${OPENSTACK_WORKER_MACHINE_FLAVOR}
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: "${CLUSTER_NAME}"
  labels:
    addons: "${CLUSTER_NAME}" # The ClusterResourceSet selects this label.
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
    kind: OpenStackCluster
    name: "${CLUSTER_NAME}"
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: OpenStackCluster
metadata:
  name: "${CLUSTER_NAME}"
spec:
  identityRef:
    name: ${CLUSTER_NAME}-cloud
    cloudName: ${OPENSTACK_CLOUD/${OPENSTACK_CLOUD:=-}/${_UNSET_/#${OPENSTACK_CLOUD/${OPENSTACK_CLOUD#["']}/}/|-}}
      ${OPENSTACK_CLOUD}
  externalNetwork:
    id: ${OPENSTACK_EXTERNAL_NETWORK_ID/${OPENSTACK_EXTERNAL_NETWORK_ID:=-}/${_UNSET_/#${OPENSTACK_EXTERNAL_NETWORK_ID/${OPENSTACK_EXTERNAL_NETWORK_ID#["']}/}/|-}}
      ${OPENSTACK_EXTERNAL_NETWORK_ID}
  apiServerLoadBalancer:
    enabled: true
  managedSubnets:
  - cidr: ${OPENSTACK_NODE_CIDR/${OPENSTACK_NODE_CIDR:=-}/${_UNSET_/#${OPENSTACK_NODE_CIDR/${OPENSTACK_NODE_CIDR#["']}/}/|-}}
      ${OPENSTACK_NODE_CIDR:=10.6.0.0/24}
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
      remoteIPPrefix: ${OPENSTACK_NODE_CIDR/${OPENSTACK_NODE_CIDR:=-}/${_UNSET_/#${OPENSTACK_NODE_CIDR/${OPENSTACK_NODE_CIDR#["']}/}/|-}}
        ${OPENSTACK_NODE_CIDR:=10.6.0.0/24}
    - name: node-ports-udp
      direction: ingress
      etherType: IPv4
      protocol: udp
      portRangeMin: 30000
      portRangeMax: 32767
      remoteIPPrefix: ${OPENSTACK_NODE_CIDR/${OPENSTACK_NODE_CIDR:=-}/${_UNSET_/#${OPENSTACK_NODE_CIDR/${OPENSTACK_NODE_CIDR#["']}/}/|-}}
        ${OPENSTACK_NODE_CIDR:=10.6.0.0/24}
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
        kind: OpenStackMachineTemplate
        name: ${CLUSTER_NAME}-control-plane
  kthreesConfigSpec:
    serverConfig:
      clusterCidr: ["${POD_CIDR:=10.42.0.0/16}"]
      serviceCidr: ["${SERVICE_CIDR:=10.43.0.0/16}"]
      disableCloudController: true
      disableComponents: [servicelb, traefik] # The cloud provides load balancers. Traefik's would be left behind when the cluster is deleted.
    agentConfig:
      cloudProvider: external
      # Without these, the cloud controller manager looks for a server with the host's name, to which some images add a domain.
      nodeName: "{{ v1.local_hostname }}"
      providerID: "openstack:///{{ v1.instance_id }}"
    files:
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
              name: "${CLUSTER_NAME}"
            dnsPolicy: Default # The cluster's own DNS waits for the Nodes, which wait for this.
            nodeSelector:
              node-role.kubernetes.io/control-plane: "true"
            secret:
              create: false
              name: cloud-config
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: OpenStackMachineTemplate
metadata:
  name: ${CLUSTER_NAME}-control-plane
spec:
  template:
    spec:
      flavor: ${OPENSTACK_CONTROL_PLANE_MACHINE_FLAVOR/${OPENSTACK_CONTROL_PLANE_MACHINE_FLAVOR:=-}/${_UNSET_/#${OPENSTACK_CONTROL_PLANE_MACHINE_FLAVOR/${OPENSTACK_CONTROL_PLANE_MACHINE_FLAVOR#["']}/}/|-}}
        ${OPENSTACK_CONTROL_PLANE_MACHINE_FLAVOR}
      image:
        filter:
          name: ${OPENSTACK_IMAGE_NAME/${OPENSTACK_IMAGE_NAME:=-}/${_UNSET_/#${OPENSTACK_IMAGE_NAME/${OPENSTACK_IMAGE_NAME#["']}/}/|-}}
            ${OPENSTACK_IMAGE_NAME}
      sshKeyName: ${OPENSTACK_SSH_KEY_NAME/${OPENSTACK_SSH_KEY_NAME:=-}/${_UNSET_/#${OPENSTACK_SSH_KEY_NAME/${OPENSTACK_SSH_KEY_NAME#["']}/}/|-}}
        ${OPENSTACK_SSH_KEY_NAME:=""}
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
      failureDomain: ${OPENSTACK_FAILURE_DOMAIN/${OPENSTACK_FAILURE_DOMAIN:=-}/${_UNSET_/#${OPENSTACK_FAILURE_DOMAIN/${OPENSTACK_FAILURE_DOMAIN#["']}/}/|-}}
        ${OPENSTACK_FAILURE_DOMAIN:=nova}
      bootstrap:
        configRef:
          apiGroup: bootstrap.cluster.x-k8s.io
          kind: KThreesConfigTemplate
          name: ${CLUSTER_NAME}-md-0
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: OpenStackMachineTemplate
        name: ${CLUSTER_NAME}-md-0
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: OpenStackMachineTemplate
metadata:
  name: ${CLUSTER_NAME}-md-0
spec:
  template:
    spec:
      flavor: ${OPENSTACK_WORKER_MACHINE_FLAVOR/${OPENSTACK_WORKER_MACHINE_FLAVOR:=-}/${_UNSET_/#${OPENSTACK_WORKER_MACHINE_FLAVOR/${OPENSTACK_WORKER_MACHINE_FLAVOR#["']}/}/|-}}
        ${OPENSTACK_WORKER_MACHINE_FLAVOR}
      image:
        filter:
          name: ${OPENSTACK_IMAGE_NAME/${OPENSTACK_IMAGE_NAME:=-}/${_UNSET_/#${OPENSTACK_IMAGE_NAME/${OPENSTACK_IMAGE_NAME#["']}/}/|-}}
            ${OPENSTACK_IMAGE_NAME}
      sshKeyName: ${OPENSTACK_SSH_KEY_NAME/${OPENSTACK_SSH_KEY_NAME:=-}/${_UNSET_/#${OPENSTACK_SSH_KEY_NAME/${OPENSTACK_SSH_KEY_NAME#["']}/}/|-}}
        ${OPENSTACK_SSH_KEY_NAME:=""}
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
---
# Cluster API copies the cloud controller manager's credentials to the workload cluster, so they are in no machine's user data.
apiVersion: addons.cluster.x-k8s.io/v1beta2
kind: ClusterResourceSet
metadata:
  name: ${CLUSTER_NAME}-addons
spec:
  strategy: Reconcile
  clusterSelector:
    matchLabels:
      addons: "${CLUSTER_NAME}"
  resources:
  - kind: Secret
    name: ${CLUSTER_NAME}-addons
---
apiVersion: v1
kind: Secret
metadata:
  name: ${CLUSTER_NAME}-addons
type: addons.cluster.x-k8s.io/resource-set
stringData:
  addons.yaml: |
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
