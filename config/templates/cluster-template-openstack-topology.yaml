# A cluster that uses the ClusterClass in clusterclass-k3s-openstack.yaml. Apply that file to the same namespace first.
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: ${CLUSTER_NAME}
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
        failureDomain: ${OPENSTACK_FAILURE_DOMAIN:=nova}
    variables:
    - name: cloud
      value: ${OPENSTACK_CLOUD}
    - name: externalNetworkID
      value: ${OPENSTACK_EXTERNAL_NETWORK_ID}
    - name: nodeCIDR
      value: ${OPENSTACK_NODE_CIDR:=10.6.0.0/24}
    - name: dnsNameserver
      value: ${OPENSTACK_DNS_NAMESERVER}
    - name: controlPlaneMachineFlavor
      value: ${OPENSTACK_CONTROL_PLANE_MACHINE_FLAVOR}
    - name: imageName
      value: ${OPENSTACK_IMAGE_NAME}
    - name: sshKeyName
      value: ${OPENSTACK_SSH_KEY_NAME:=""}
    - name: workerMachineFlavor
      value: ${OPENSTACK_WORKER_MACHINE_FLAVOR}
