# A cluster that uses the ClusterClass in clusterclass-k3s-openstack.yaml. Apply that file to the same namespace first.
#
# Each long expression below yields "|-", so that the variable in the next line is text even if it looks like 123, yes or a: b.
# It yields nothing if that variable is empty, or begins with a quote of its own. These are the variables:
#   OPENSTACK_FAILURE_DOMAIN: ${OPENSTACK_FAILURE_DOMAIN:=nova}
#   OPENSTACK_CLOUD: ${OPENSTACK_CLOUD}
#   OPENSTACK_EXTERNAL_NETWORK_ID: ${OPENSTACK_EXTERNAL_NETWORK_ID}
#   OPENSTACK_NODE_CIDR: ${OPENSTACK_NODE_CIDR:=10.6.0.0/24}
#   OPENSTACK_DNS_NAMESERVER: ${OPENSTACK_DNS_NAMESERVER}
#   OPENSTACK_CONTROL_PLANE_MACHINE_FLAVOR: ${OPENSTACK_CONTROL_PLANE_MACHINE_FLAVOR}
#   OPENSTACK_IMAGE_NAME: ${OPENSTACK_IMAGE_NAME}
#   OPENSTACK_SSH_KEY_NAME: ${OPENSTACK_SSH_KEY_NAME:=""}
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
  topology:
    classRef:
      name: k3s-openstack
    version: ${KUBERNETES_VERSION}
    controlPlane:
      replicas: ${CONTROL_PLANE_MACHINE_COUNT:=1}
    workers:
      machineDeployments:
      - class: worker
        name: md-0
        replicas: ${WORKER_MACHINE_COUNT:=0}
        failureDomain: ${OPENSTACK_FAILURE_DOMAIN/${OPENSTACK_FAILURE_DOMAIN:=-}/${_UNSET_/#${OPENSTACK_FAILURE_DOMAIN/${OPENSTACK_FAILURE_DOMAIN#["']}/}/|-}}
          ${OPENSTACK_FAILURE_DOMAIN:=nova}
    variables:
    - name: cloud
      value: ${OPENSTACK_CLOUD/${OPENSTACK_CLOUD:=-}/${_UNSET_/#${OPENSTACK_CLOUD/${OPENSTACK_CLOUD#["']}/}/|-}}
        ${OPENSTACK_CLOUD}
    - name: externalNetworkID
      value: ${OPENSTACK_EXTERNAL_NETWORK_ID/${OPENSTACK_EXTERNAL_NETWORK_ID:=-}/${_UNSET_/#${OPENSTACK_EXTERNAL_NETWORK_ID/${OPENSTACK_EXTERNAL_NETWORK_ID#["']}/}/|-}}
        ${OPENSTACK_EXTERNAL_NETWORK_ID}
    - name: nodeCIDR
      value: ${OPENSTACK_NODE_CIDR/${OPENSTACK_NODE_CIDR:=-}/${_UNSET_/#${OPENSTACK_NODE_CIDR/${OPENSTACK_NODE_CIDR#["']}/}/|-}}
        ${OPENSTACK_NODE_CIDR:=10.6.0.0/24}
    - name: dnsNameserver
      value: ${OPENSTACK_DNS_NAMESERVER/${OPENSTACK_DNS_NAMESERVER:=-}/${_UNSET_/#${OPENSTACK_DNS_NAMESERVER/${OPENSTACK_DNS_NAMESERVER#["']}/}/|-}}
        ${OPENSTACK_DNS_NAMESERVER}
    - name: controlPlaneMachineFlavor
      value: ${OPENSTACK_CONTROL_PLANE_MACHINE_FLAVOR/${OPENSTACK_CONTROL_PLANE_MACHINE_FLAVOR:=-}/${_UNSET_/#${OPENSTACK_CONTROL_PLANE_MACHINE_FLAVOR/${OPENSTACK_CONTROL_PLANE_MACHINE_FLAVOR#["']}/}/|-}}
        ${OPENSTACK_CONTROL_PLANE_MACHINE_FLAVOR}
    - name: imageName
      value: ${OPENSTACK_IMAGE_NAME/${OPENSTACK_IMAGE_NAME:=-}/${_UNSET_/#${OPENSTACK_IMAGE_NAME/${OPENSTACK_IMAGE_NAME#["']}/}/|-}}
        ${OPENSTACK_IMAGE_NAME}
    - name: sshKeyName
      value: ${OPENSTACK_SSH_KEY_NAME/${OPENSTACK_SSH_KEY_NAME:=-}/${_UNSET_/#${OPENSTACK_SSH_KEY_NAME/${OPENSTACK_SSH_KEY_NAME#["']}/}/|-}}
        ${OPENSTACK_SSH_KEY_NAME:=""}
    - name: workerMachineFlavor
      value: ${OPENSTACK_WORKER_MACHINE_FLAVOR/${OPENSTACK_WORKER_MACHINE_FLAVOR:=-}/${_UNSET_/#${OPENSTACK_WORKER_MACHINE_FLAVOR/${OPENSTACK_WORKER_MACHINE_FLAVOR#["']}/}/|-}}
        ${OPENSTACK_WORKER_MACHINE_FLAVOR}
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
