# A cluster that uses the ClusterClass in clusterclass-k3s-azure.yaml. Apply that file to the same namespace first.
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
      name: k3s-azure
    version: ${KUBERNETES_VERSION}
    controlPlane:
      replicas: ${CONTROL_PLANE_MACHINE_COUNT:=1}
    workers:
      machineDeployments:
      - class: worker
        name: md-0
        replicas: ${WORKER_MACHINE_COUNT:=0}
    variables:
    - name: subscriptionID
      value: ${AZURE_SUBSCRIPTION_ID}
    - name: location
      value: ${AZURE_LOCATION}
    - name: clusterIdentity
      value: ${AZURE_CLUSTER_IDENTITY:=cluster-identity}
    - name: controlPlaneMachineType
      value: ${AZURE_CONTROL_PLANE_MACHINE_TYPE:=Standard_D2s_v3}
    - name: imageOffer
      value: ${AZURE_IMAGE_OFFER:=ubuntu-24_04-lts}
    - name: imageSku
      value: ${AZURE_IMAGE_SKU:=server}
    - name: controlPlaneDiskGiB
      value: ${AZURE_CONTROL_PLANE_DISK_GIB:=64}
    - name: sshPublicKeyB64
      value: ${AZURE_SSH_PUBLIC_KEY_B64}
    - name: workerMachineType
      value: ${AZURE_WORKER_MACHINE_TYPE:=Standard_D2s_v3}
    - name: workerDiskGiB
      value: ${AZURE_WORKER_DISK_GIB:=64}
