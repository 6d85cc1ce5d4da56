# A cluster that uses the ClusterClass in clusterclass-k3s-existing-hosts.yaml. Apply that file to the same namespace first.
#
# Each long expression below yields "|-", so that the variable in the next line is text even if it looks like 123, yes or a: b.
# It yields nothing if that variable is empty, or begins with a quote of its own. These are the variables:
#   CONTROL_PLANE_ENDPOINT_IP: ${CONTROL_PLANE_ENDPOINT_IP}
#   KUBE_VIP_IMAGE: ${KUBE_VIP_IMAGE:=ghcr.io/kube-vip/kube-vip:v1.2.3}
#   VIP_NETWORK_INTERFACE: ${VIP_NETWORK_INTERFACE:=""}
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
      name: k3s-existing-hosts
    version: ${KUBERNETES_VERSION}
    controlPlane:
      replicas: ${CONTROL_PLANE_MACHINE_COUNT:=1}
    workers:
      machineDeployments:
      - class: worker
        name: md-0
        replicas: ${WORKER_MACHINE_COUNT:=0}
    variables:
    - name: controlPlaneEndpointIP
      value: ${CONTROL_PLANE_ENDPOINT_IP/${CONTROL_PLANE_ENDPOINT_IP:=-}/${_UNSET_/#${CONTROL_PLANE_ENDPOINT_IP/${CONTROL_PLANE_ENDPOINT_IP#["']}/}/|-}}
        ${CONTROL_PLANE_ENDPOINT_IP}
    - name: kubeVipImage
      value: ${KUBE_VIP_IMAGE/${KUBE_VIP_IMAGE:=-}/${_UNSET_/#${KUBE_VIP_IMAGE/${KUBE_VIP_IMAGE#["']}/}/|-}}
        ${KUBE_VIP_IMAGE:=ghcr.io/kube-vip/kube-vip:v1.2.3}
    - name: vipNetworkInterface
      value: ${VIP_NETWORK_INTERFACE/${VIP_NETWORK_INTERFACE:=-}/${_UNSET_/#${VIP_NETWORK_INTERFACE/${VIP_NETWORK_INTERFACE#["']}/}/|-}}
        ${VIP_NETWORK_INTERFACE:=""}
    - name: virtualIP
      value: ${VIRTUAL_IP:=true}
    - name: controlPlaneMaxSurge
      value: ${CONTROL_PLANE_MAX_SURGE:=0}
