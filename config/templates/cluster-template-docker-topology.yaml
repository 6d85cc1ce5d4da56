# A cluster that uses the ClusterClass in clusterclass-k3s-docker.yaml. Apply that file to the same namespace first.
#
# Each long expression below yields "|-", so that the variable in the next line is text even if it looks like 123, yes or a: b.
# It yields nothing if that variable is empty, or begins with a quote of its own. These are the variables:
#   DOCKER_NODE_IMAGE: ${DOCKER_NODE_IMAGE:=kindest/node:v1.36.1}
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
  topology:
    classRef:
      name: k3s-docker
    version: ${KUBERNETES_VERSION}
    controlPlane:
      replicas: ${CONTROL_PLANE_MACHINE_COUNT:=1}
    workers:
      machineDeployments:
      - class: worker
        name: md-0
        replicas: ${WORKER_MACHINE_COUNT:=0}
    variables:
    - name: nodeImage
      value: ${DOCKER_NODE_IMAGE/${DOCKER_NODE_IMAGE:=-}/${_UNSET_/#${DOCKER_NODE_IMAGE/${DOCKER_NODE_IMAGE#["']}/}/|-}}
        ${DOCKER_NODE_IMAGE:=kindest/node:v1.36.1}
