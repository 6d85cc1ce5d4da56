# A cluster that uses the ClusterClass in clusterclass-k3s-hetzner.yaml. Apply that file to the same namespace first.
#
# Each long expression below yields "|-", so that the variable in the next line is text even if it looks like 123, yes or a: b.
# It yields nothing if that variable is empty, or begins with a quote of its own. These are the variables:
#   HCLOUD_REGION: ${HCLOUD_REGION:=fsn1}
#   HCLOUD_SSH_KEY: ${HCLOUD_SSH_KEY}
#   HCLOUD_CONTROL_PLANE_MACHINE_TYPE: ${HCLOUD_CONTROL_PLANE_MACHINE_TYPE:=cx33}
#   HCLOUD_IMAGE_NAME: ${HCLOUD_IMAGE_NAME:=ubuntu-24.04}
#   HCLOUD_WORKER_MACHINE_TYPE: ${HCLOUD_WORKER_MACHINE_TYPE:=cx33}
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
      name: k3s-hetzner
    version: ${KUBERNETES_VERSION}
    controlPlane:
      replicas: ${CONTROL_PLANE_MACHINE_COUNT:=1}
    workers:
      machineDeployments:
      - class: worker
        name: md-0
        replicas: ${WORKER_MACHINE_COUNT:=0}
        failureDomain: ${HCLOUD_REGION/${HCLOUD_REGION:=-}/${_UNSET_/#${HCLOUD_REGION/${HCLOUD_REGION#["']}/}/|-}}
          ${HCLOUD_REGION:=fsn1}
    variables:
    - name: region
      value: ${HCLOUD_REGION/${HCLOUD_REGION:=-}/${_UNSET_/#${HCLOUD_REGION/${HCLOUD_REGION#["']}/}/|-}}
        ${HCLOUD_REGION:=fsn1}
    - name: sshKey
      value: ${HCLOUD_SSH_KEY/${HCLOUD_SSH_KEY:=-}/${_UNSET_/#${HCLOUD_SSH_KEY/${HCLOUD_SSH_KEY#["']}/}/|-}}
        ${HCLOUD_SSH_KEY}
    - name: controlPlaneMachineType
      value: ${HCLOUD_CONTROL_PLANE_MACHINE_TYPE/${HCLOUD_CONTROL_PLANE_MACHINE_TYPE:=-}/${_UNSET_/#${HCLOUD_CONTROL_PLANE_MACHINE_TYPE/${HCLOUD_CONTROL_PLANE_MACHINE_TYPE#["']}/}/|-}}
        ${HCLOUD_CONTROL_PLANE_MACHINE_TYPE:=cx33}
    - name: imageName
      value: ${HCLOUD_IMAGE_NAME/${HCLOUD_IMAGE_NAME:=-}/${_UNSET_/#${HCLOUD_IMAGE_NAME/${HCLOUD_IMAGE_NAME#["']}/}/|-}}
        ${HCLOUD_IMAGE_NAME:=ubuntu-24.04}
    - name: workerMachineType
      value: ${HCLOUD_WORKER_MACHINE_TYPE/${HCLOUD_WORKER_MACHINE_TYPE:=-}/${_UNSET_/#${HCLOUD_WORKER_MACHINE_TYPE/${HCLOUD_WORKER_MACHINE_TYPE#["']}/}/|-}}
        ${HCLOUD_WORKER_MACHINE_TYPE:=cx33}
