# Bare metal with Metal3, with a virtual IP from kube-vip. Nodes are named after their BareMetalHosts. The
# infrastructure provider finds them by a label, and sets the provider IDs.
# Apply metal3-rbac.yaml of the same release first: without it, CAPM3 v1.14 cannot delete a server.
#
# Each long expression below yields "|-", so that the variable in the next line is text even if it looks like 123, yes or a: b.
# It yields nothing if that variable is empty, or begins with a quote of its own. These are the variables:
#   POD_CIDR: ${POD_CIDR:=10.42.0.0/16}
#   SERVICE_CIDR: ${SERVICE_CIDR:=10.43.0.0/16}
#   IMAGE_URL: ${IMAGE_URL}
#   IMAGE_CHECKSUM: ${IMAGE_CHECKSUM}
#   IMAGE_CHECKSUM_TYPE: ${IMAGE_CHECKSUM_TYPE:=sha256}
#   IMAGE_FORMAT: ${IMAGE_FORMAT:=qcow2}
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: "${CLUSTER_NAME}"
spec:
  clusterNetwork:
    pods:
      cidrBlocks:
      - ${POD_CIDR/${POD_CIDR:=-}/${_UNSET_/#${POD_CIDR/${POD_CIDR#["']}/}/|-}}
        ${POD_CIDR:=10.42.0.0/16}
    services:
      cidrBlocks:
      - ${SERVICE_CIDR/${SERVICE_CIDR:=-}/${_UNSET_/#${SERVICE_CIDR/${SERVICE_CIDR#["']}/}/|-}}
        ${SERVICE_CIDR:=10.43.0.0/16}
  controlPlaneRef:
    apiGroup: controlplane.cluster.x-k8s.io
    kind: KThreesControlPlane
    name: ${CLUSTER_NAME}-control-plane
  infrastructureRef:
    apiGroup: infrastructure.cluster.x-k8s.io
    kind: Metal3Cluster
    name: "${CLUSTER_NAME}"
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: Metal3Cluster
metadata:
  name: "${CLUSTER_NAME}"
spec:
  controlPlaneEndpoint:
    host: "${CONTROL_PLANE_ENDPOINT_IP}"
    port: 6443
  cloudProviderEnabled: false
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
        kind: Metal3MachineTemplate
        name: ${CLUSTER_NAME}-control-plane
  kthreesConfigSpec:
    serverConfig:
      clusterCidr:
      - ${POD_CIDR/${POD_CIDR:=-}/${_UNSET_/#${POD_CIDR/${POD_CIDR#["']}/}/|-}}
        ${POD_CIDR:=10.42.0.0/16}
      serviceCidr:
      - ${SERVICE_CIDR/${SERVICE_CIDR:=-}/${_UNSET_/#${SERVICE_CIDR/${SERVICE_CIDR#["']}/}/|-}}
        ${SERVICE_CIDR:=10.43.0.0/16}
      disableCloudController: true
    agentConfig:
      nodeLabels: ["metal3.io/uuid={{ ds.meta_data.uuid }}"]
    files:
    # The endpoint: a virtual address, which one of the servers has. The kubelet runs the pods in this folder.
    - path: /var/lib/rancher/k3s/agent/pod-manifests/kube-vip.yaml
      permissions: "0600"
      content: |
        apiVersion: v1
        kind: Pod
        metadata:
          name: kube-vip
          namespace: kube-system
        spec:
          hostNetwork: true
          hostAliases: # Where kube-vip looks for the API server.
          - {ip: 127.0.0.1, hostnames: [kubernetes]}
          priorityClassName: system-node-critical
          tolerations:
          - operator: Exists
          containers:
          - name: kube-vip
            image: !!str ${KUBE_VIP_IMAGE:=ghcr.io/kube-vip/kube-vip:v1.2.3}
            args: [manager]
            env:
            - {name: cp_enable, value: "true"}
            - {name: address, value: "${CONTROL_PLANE_ENDPOINT_IP}"}
            - {name: port, value: "6443"}
            - {name: vip_arp, value: "true"}
            - {name: vip_subnet, value: "32"}
            - {name: vip_interface, value: !!str ${VIP_NETWORK_INTERFACE:=""}} # Empty: the one of the default route.
            - {name: vip_leaderelection, value: "true"}
            - {name: vip_leaseduration, value: "15"}
            - {name: vip_renewdeadline, value: "10"}
            - {name: vip_retryperiod, value: "2"}
            - {name: cp_namespace, value: kube-system}
            securityContext:
              seLinuxOptions: {type: spc_t} # With SELinux, an ordinary container cannot read the files of K3s.
              capabilities:
                drop: [ALL]
                add: [NET_ADMIN, NET_RAW]
            volumeMounts:
            - name: kubeconfig
              mountPath: /etc/kubernetes/admin.conf
              readOnly: true
            - name: certificates
              mountPath: /var/lib/rancher/k3s/server/tls
              readOnly: true
          volumes:
          - name: kubeconfig # It names the certificate's files, which kube-vip reloads after a renewal.
            hostPath:
              path: /var/lib/rancher/k3s/server/cred/admin.kubeconfig
              type: File
          - name: certificates
            hostPath:
              path: /var/lib/rancher/k3s/server/tls
              type: Directory
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: Metal3MachineTemplate
metadata:
  name: ${CLUSTER_NAME}-control-plane
spec:
  template:
    spec:
      image:
        url: ${IMAGE_URL/${IMAGE_URL:=-}/${_UNSET_/#${IMAGE_URL/${IMAGE_URL#["']}/}/|-}}
          ${IMAGE_URL}
        checksum: ${IMAGE_CHECKSUM/${IMAGE_CHECKSUM:=-}/${_UNSET_/#${IMAGE_CHECKSUM/${IMAGE_CHECKSUM#["']}/}/|-}} # This is the checksum itself, or the URL of a checksum file.
          ${IMAGE_CHECKSUM}
        checksumType: ${IMAGE_CHECKSUM_TYPE/${IMAGE_CHECKSUM_TYPE:=-}/${_UNSET_/#${IMAGE_CHECKSUM_TYPE/${IMAGE_CHECKSUM_TYPE#["']}/}/|-}}
          ${IMAGE_CHECKSUM_TYPE:=sha256}
        diskFormat: ${IMAGE_FORMAT/${IMAGE_FORMAT:=-}/${_UNSET_/#${IMAGE_FORMAT/${IMAGE_FORMAT#["']}/}/|-}}
          ${IMAGE_FORMAT:=qcow2}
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
      bootstrap:
        configRef:
          apiGroup: bootstrap.cluster.x-k8s.io
          kind: KThreesConfigTemplate
          name: ${CLUSTER_NAME}-md-0
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: Metal3MachineTemplate
        name: ${CLUSTER_NAME}-md-0
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: Metal3MachineTemplate
metadata:
  name: ${CLUSTER_NAME}-md-0
spec:
  template:
    spec:
      image:
        url: ${IMAGE_URL/${IMAGE_URL:=-}/${_UNSET_/#${IMAGE_URL/${IMAGE_URL#["']}/}/|-}}
          ${IMAGE_URL}
        checksum: ${IMAGE_CHECKSUM/${IMAGE_CHECKSUM:=-}/${_UNSET_/#${IMAGE_CHECKSUM/${IMAGE_CHECKSUM#["']}/}/|-}} # This is the checksum itself, or the URL of a checksum file.
          ${IMAGE_CHECKSUM}
        checksumType: ${IMAGE_CHECKSUM_TYPE/${IMAGE_CHECKSUM_TYPE:=-}/${_UNSET_/#${IMAGE_CHECKSUM_TYPE/${IMAGE_CHECKSUM_TYPE#["']}/}/|-}}
          ${IMAGE_CHECKSUM_TYPE:=sha256}
        diskFormat: ${IMAGE_FORMAT/${IMAGE_FORMAT:=-}/${_UNSET_/#${IMAGE_FORMAT/${IMAGE_FORMAT#["']}/}/|-}}
          ${IMAGE_FORMAT:=qcow2}
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
kind: KThreesConfigTemplate
metadata:
  name: ${CLUSTER_NAME}-md-0
spec:
  template:
    spec:
      agentConfig:
        nodeLabels: ["metal3.io/uuid={{ ds.meta_data.uuid }}"]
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
    nodeStartupTimeoutSeconds: 0
    unhealthyNodeConditions:
    - {type: Ready, status: Unknown, timeoutSeconds: 1800}
    - {type: Ready, status: "False", timeoutSeconds: 1800}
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
    nodeStartupTimeoutSeconds: 0
    unhealthyNodeConditions:
    - {type: Ready, status: Unknown, timeoutSeconds: 1800}
    - {type: Ready, status: "False", timeoutSeconds: 1800}
  remediation:
    triggerIf:
      unhealthyLessThanOrEqualTo: 50%
