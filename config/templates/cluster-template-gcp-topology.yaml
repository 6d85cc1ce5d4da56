# A cluster that uses the ClusterClass in clusterclass-k3s-gcp.yaml. Apply that file to the same namespace first.
#
# Each long expression below yields "|-", so that the variable in the next line is text even if it looks like 123, yes or a: b.
# It yields nothing if that variable is empty, or begins with a quote of its own. These are the variables:
#   GCP_PROJECT: ${GCP_PROJECT}
#   GCP_REGION: ${GCP_REGION}
#   GCP_NETWORK_NAME: ${GCP_NETWORK_NAME:=default}
#   GCP_CONTROL_PLANE_MACHINE_TYPE: ${GCP_CONTROL_PLANE_MACHINE_TYPE:=n2-standard-2}
#   GCP_IMAGE_FAMILY: ${GCP_IMAGE_FAMILY:=projects/ubuntu-os-cloud/global/images/family/ubuntu-2404-lts-amd64}
#   GCP_WORKER_MACHINE_TYPE: ${GCP_WORKER_MACHINE_TYPE:=n2-standard-2}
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
      name: k3s-gcp
    version: ${KUBERNETES_VERSION}
    controlPlane:
      replicas: ${CONTROL_PLANE_MACHINE_COUNT:=1}
    workers:
      machineDeployments:
      - class: worker
        name: md-0
        replicas: ${WORKER_MACHINE_COUNT:=0}
    variables:
    - name: project
      value: ${GCP_PROJECT/${GCP_PROJECT:=-}/${_UNSET_/#${GCP_PROJECT/${GCP_PROJECT#["']}/}/|-}}
        ${GCP_PROJECT}
    - name: region
      value: ${GCP_REGION/${GCP_REGION:=-}/${_UNSET_/#${GCP_REGION/${GCP_REGION#["']}/}/|-}}
        ${GCP_REGION}
    - name: networkName
      value: ${GCP_NETWORK_NAME/${GCP_NETWORK_NAME:=-}/${_UNSET_/#${GCP_NETWORK_NAME/${GCP_NETWORK_NAME#["']}/}/|-}}
        ${GCP_NETWORK_NAME:=default}
    - name: controlPlaneMachineType
      value: ${GCP_CONTROL_PLANE_MACHINE_TYPE/${GCP_CONTROL_PLANE_MACHINE_TYPE:=-}/${_UNSET_/#${GCP_CONTROL_PLANE_MACHINE_TYPE/${GCP_CONTROL_PLANE_MACHINE_TYPE#["']}/}/|-}}
        ${GCP_CONTROL_PLANE_MACHINE_TYPE:=n2-standard-2}
    - name: imageFamily
      value: ${GCP_IMAGE_FAMILY/${GCP_IMAGE_FAMILY:=-}/${_UNSET_/#${GCP_IMAGE_FAMILY/${GCP_IMAGE_FAMILY#["']}/}/|-}}
        ${GCP_IMAGE_FAMILY:=projects/ubuntu-os-cloud/global/images/family/ubuntu-2404-lts-amd64}
    - name: controlPlaneDiskGB
      value: ${GCP_CONTROL_PLANE_DISK_GB:=40}
    - name: publicIP
      value: ${GCP_PUBLIC_IP:=true}
    - name: workerMachineType
      value: ${GCP_WORKER_MACHINE_TYPE/${GCP_WORKER_MACHINE_TYPE:=-}/${_UNSET_/#${GCP_WORKER_MACHINE_TYPE/${GCP_WORKER_MACHINE_TYPE#["']}/}/|-}}
        ${GCP_WORKER_MACHINE_TYPE:=n2-standard-2}
    - name: workerDiskGB
      value: ${GCP_WORKER_DISK_GB:=40}
