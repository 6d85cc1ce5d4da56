# A cluster that uses the ClusterClass in clusterclass-k3s-aws.yaml. Apply that file to the same namespace first.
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
      value: ${AWS_REGION}
    - name: sshKeyName
      value: ${AWS_SSH_KEY_NAME:=""}
    - name: controlPlaneMachineType
      value: ${AWS_CONTROL_PLANE_MACHINE_TYPE:=t3.large}
    - name: amiID
      value: ${AWS_AMI_ID}
    - name: skipSecretsManager
      value: ${AWS_SKIP_SECRETS_MANAGER:=true}
    - name: controlPlaneDiskGiB
      value: ${AWS_CONTROL_PLANE_DISK_GIB:=40}
    - name: workerMachineType
      value: ${AWS_WORKER_MACHINE_TYPE:=t3.large}
    - name: workerDiskGiB
      value: ${AWS_WORKER_DISK_GIB:=40}
