# A cluster that uses the ClusterClass in clusterclass-k3s-aws.yaml. Apply that file to the same namespace first.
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
  topology:
    classRef:
      name: k3s-aws
    version: ${KUBERNETES_VERSION}
    controlPlane:
      replicas: ${CONTROL_PLANE_MACHINE_COUNT:=1}
    workers:
      machineDeployments:
      - class: worker
        name: md-0
        replicas: ${WORKER_MACHINE_COUNT:=0}
    variables:
    - name: region
      value: ${AWS_REGION/${AWS_REGION:=-}/${_UNSET_/#${AWS_REGION/${AWS_REGION#["']}/}/|-}}
        ${AWS_REGION}
    - name: sshKeyName
      value: ${AWS_SSH_KEY_NAME/${AWS_SSH_KEY_NAME:=-}/${_UNSET_/#${AWS_SSH_KEY_NAME/${AWS_SSH_KEY_NAME#["']}/}/|-}}
        ${AWS_SSH_KEY_NAME:=""}
    - name: controlPlaneMachineType
      value: ${AWS_CONTROL_PLANE_MACHINE_TYPE/${AWS_CONTROL_PLANE_MACHINE_TYPE:=-}/${_UNSET_/#${AWS_CONTROL_PLANE_MACHINE_TYPE/${AWS_CONTROL_PLANE_MACHINE_TYPE#["']}/}/|-}}
        ${AWS_CONTROL_PLANE_MACHINE_TYPE:=t3.large}
    - name: amiID
      value: ${AWS_AMI_ID/${AWS_AMI_ID:=-}/${_UNSET_/#${AWS_AMI_ID/${AWS_AMI_ID#["']}/}/|-}}
        ${AWS_AMI_ID}
    - name: skipSecretsManager
      value: ${AWS_SKIP_SECRETS_MANAGER:=false}
    - name: controlPlaneDiskGiB
      value: ${AWS_CONTROL_PLANE_DISK_GIB:=40}
    - name: workerMachineType
      value: ${AWS_WORKER_MACHINE_TYPE/${AWS_WORKER_MACHINE_TYPE:=-}/${_UNSET_/#${AWS_WORKER_MACHINE_TYPE/${AWS_WORKER_MACHINE_TYPE#["']}/}/|-}}
        ${AWS_WORKER_MACHINE_TYPE:=t3.large}
    - name: workerDiskGiB
      value: ${AWS_WORKER_DISK_GIB:=40}
