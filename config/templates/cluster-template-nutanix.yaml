# Nutanix AHV, with a virtual IP from kube-vip. The Secret <cluster>-cloud must contain the credentials for Prism
# Central in the key credentials.
#
# Each long expression below yields "|-", so that the variable in the next line is text even if it looks like 123, yes or a: b.
# It yields nothing if that variable is empty, or begins with a quote of its own. These are the variables:
#   NUTANIX_ENDPOINT: ${NUTANIX_ENDPOINT}
#   NUTANIX_MACHINE_BOOT_TYPE: ${NUTANIX_MACHINE_BOOT_TYPE:=legacy}
#   NUTANIX_PRISM_ELEMENT_CLUSTER_NAME: ${NUTANIX_PRISM_ELEMENT_CLUSTER_NAME}
#   NUTANIX_SUBNET_NAME: ${NUTANIX_SUBNET_NAME}
#   NUTANIX_MACHINE_TEMPLATE_IMAGE_NAME: ${NUTANIX_MACHINE_TEMPLATE_IMAGE_NAME}
#   NUTANIX_CONTROL_PLANE_MEMORY_SIZE: ${NUTANIX_CONTROL_PLANE_MEMORY_SIZE:=4Gi}
#   NUTANIX_CONTROL_PLANE_DISK_SIZE: ${NUTANIX_CONTROL_PLANE_DISK_SIZE:=40Gi}
#   NUTANIX_WORKER_MEMORY_SIZE: ${NUTANIX_WORKER_MEMORY_SIZE:=4Gi}
#   NUTANIX_WORKER_DISK_SIZE: ${NUTANIX_WORKER_DISK_SIZE:=40Gi}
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
  controlPlaneRef:
    apiGroup: controlplane.cluster.x-k8s.io
    kind: KThreesControlPlane
    name: ${CLUSTER_NAME}-control-plane
  infrastructureRef:
    apiGroup: infrastructure.cluster.x-k8s.io
    kind: NutanixCluster
    name: "${CLUSTER_NAME}"
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: NutanixCluster
metadata:
  name: "${CLUSTER_NAME}"
spec:
  controlPlaneEndpoint:
    host: "${CONTROL_PLANE_ENDPOINT_IP}"
    port: 6443
  prismCentral:
    address: ${NUTANIX_ENDPOINT/${NUTANIX_ENDPOINT:=-}/${_UNSET_/#${NUTANIX_ENDPOINT/${NUTANIX_ENDPOINT#["']}/}/|-}}
      ${NUTANIX_ENDPOINT}
    port: ${NUTANIX_PORT:=9440}
    insecure: ${NUTANIX_INSECURE:=false}
    credentialRef:
      kind: Secret
      name: ${CLUSTER_NAME}-cloud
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
        kind: NutanixMachineTemplate
        name: ${CLUSTER_NAME}-control-plane
  kthreesConfigSpec:
    serverConfig:
      clusterCidr: ["${POD_CIDR:=10.42.0.0/16}"]
      serviceCidr: ["${SERVICE_CIDR:=10.43.0.0/16}"]
      disableCloudController: true
    agentConfig:
      cloudProvider: external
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
    # K3s installs the cloud controller manager. It sets the provider ids, and removes the taint from the Nodes.
    - path: /var/lib/rancher/k3s/server/manifests/cloud-controller-manager.yaml
      content: |
        apiVersion: helm.cattle.io/v1
        kind: HelmChart
        metadata:
          name: nutanix-cloud-provider
          namespace: kube-system
        spec:
          repo: https://nutanix.github.io/helm
          chart: nutanix-cloud-provider
          version: 0.6.2
          targetNamespace: kube-system
          bootstrap: true # It is installed in spite of the taint.
          valuesContent: |
            prismCentralEndPoint: !!str ${NUTANIX_ENDPOINT}
            prismCentralPort: ${NUTANIX_PORT:=9440}
            prismCentralInsecure: ${NUTANIX_INSECURE:=false}
            ignoredNodeIPs: ["${CONTROL_PLANE_ENDPOINT_IP}"] # The virtual IP moves between the servers.
            createSecret: false
            secretName: nutanix-creds
            nodeSelector:
              node-role.kubernetes.io/control-plane: "true"
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: NutanixMachineTemplate
metadata:
  name: ${CLUSTER_NAME}-control-plane
spec:
  template:
    spec:
      providerID: nutanix://${CLUSTER_NAME} # The provider replaces this value with the machine's ID.
      bootType: ${NUTANIX_MACHINE_BOOT_TYPE/${NUTANIX_MACHINE_BOOT_TYPE:=-}/${_UNSET_/#${NUTANIX_MACHINE_BOOT_TYPE/${NUTANIX_MACHINE_BOOT_TYPE#["']}/}/|-}}
        ${NUTANIX_MACHINE_BOOT_TYPE:=legacy}
      cluster:
        type: name
        name: ${NUTANIX_PRISM_ELEMENT_CLUSTER_NAME/${NUTANIX_PRISM_ELEMENT_CLUSTER_NAME:=-}/${_UNSET_/#${NUTANIX_PRISM_ELEMENT_CLUSTER_NAME/${NUTANIX_PRISM_ELEMENT_CLUSTER_NAME#["']}/}/|-}}
          ${NUTANIX_PRISM_ELEMENT_CLUSTER_NAME}
      subnet:
      - type: name
        name: ${NUTANIX_SUBNET_NAME/${NUTANIX_SUBNET_NAME:=-}/${_UNSET_/#${NUTANIX_SUBNET_NAME/${NUTANIX_SUBNET_NAME#["']}/}/|-}}
          ${NUTANIX_SUBNET_NAME}
      image:
        type: name
        name: ${NUTANIX_MACHINE_TEMPLATE_IMAGE_NAME/${NUTANIX_MACHINE_TEMPLATE_IMAGE_NAME:=-}/${_UNSET_/#${NUTANIX_MACHINE_TEMPLATE_IMAGE_NAME/${NUTANIX_MACHINE_TEMPLATE_IMAGE_NAME#["']}/}/|-}}
          ${NUTANIX_MACHINE_TEMPLATE_IMAGE_NAME}
      vcpuSockets: ${NUTANIX_CONTROL_PLANE_VCPUS:=2}
      vcpusPerSocket: 1
      memorySize: ${NUTANIX_CONTROL_PLANE_MEMORY_SIZE/${NUTANIX_CONTROL_PLANE_MEMORY_SIZE:=-}/${_UNSET_/#${NUTANIX_CONTROL_PLANE_MEMORY_SIZE/${NUTANIX_CONTROL_PLANE_MEMORY_SIZE#["']}/}/|-}}
        ${NUTANIX_CONTROL_PLANE_MEMORY_SIZE:=4Gi}
      systemDiskSize: ${NUTANIX_CONTROL_PLANE_DISK_SIZE/${NUTANIX_CONTROL_PLANE_DISK_SIZE:=-}/${_UNSET_/#${NUTANIX_CONTROL_PLANE_DISK_SIZE/${NUTANIX_CONTROL_PLANE_DISK_SIZE#["']}/}/|-}}
        ${NUTANIX_CONTROL_PLANE_DISK_SIZE:=40Gi}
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
        kind: NutanixMachineTemplate
        name: ${CLUSTER_NAME}-md-0
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: NutanixMachineTemplate
metadata:
  name: ${CLUSTER_NAME}-md-0
spec:
  template:
    spec:
      providerID: nutanix://${CLUSTER_NAME} # The provider replaces this value with the machine's ID.
      bootType: ${NUTANIX_MACHINE_BOOT_TYPE/${NUTANIX_MACHINE_BOOT_TYPE:=-}/${_UNSET_/#${NUTANIX_MACHINE_BOOT_TYPE/${NUTANIX_MACHINE_BOOT_TYPE#["']}/}/|-}}
        ${NUTANIX_MACHINE_BOOT_TYPE:=legacy}
      cluster:
        type: name
        name: ${NUTANIX_PRISM_ELEMENT_CLUSTER_NAME/${NUTANIX_PRISM_ELEMENT_CLUSTER_NAME:=-}/${_UNSET_/#${NUTANIX_PRISM_ELEMENT_CLUSTER_NAME/${NUTANIX_PRISM_ELEMENT_CLUSTER_NAME#["']}/}/|-}}
          ${NUTANIX_PRISM_ELEMENT_CLUSTER_NAME}
      subnet:
      - type: name
        name: ${NUTANIX_SUBNET_NAME/${NUTANIX_SUBNET_NAME:=-}/${_UNSET_/#${NUTANIX_SUBNET_NAME/${NUTANIX_SUBNET_NAME#["']}/}/|-}}
          ${NUTANIX_SUBNET_NAME}
      image:
        type: name
        name: ${NUTANIX_MACHINE_TEMPLATE_IMAGE_NAME/${NUTANIX_MACHINE_TEMPLATE_IMAGE_NAME:=-}/${_UNSET_/#${NUTANIX_MACHINE_TEMPLATE_IMAGE_NAME/${NUTANIX_MACHINE_TEMPLATE_IMAGE_NAME#["']}/}/|-}}
          ${NUTANIX_MACHINE_TEMPLATE_IMAGE_NAME}
      vcpuSockets: ${NUTANIX_WORKER_VCPUS:=2}
      vcpusPerSocket: 1
      memorySize: ${NUTANIX_WORKER_MEMORY_SIZE/${NUTANIX_WORKER_MEMORY_SIZE:=-}/${_UNSET_/#${NUTANIX_WORKER_MEMORY_SIZE/${NUTANIX_WORKER_MEMORY_SIZE#["']}/}/|-}}
        ${NUTANIX_WORKER_MEMORY_SIZE:=4Gi}
      systemDiskSize: ${NUTANIX_WORKER_DISK_SIZE/${NUTANIX_WORKER_DISK_SIZE:=-}/${_UNSET_/#${NUTANIX_WORKER_DISK_SIZE/${NUTANIX_WORKER_DISK_SIZE#["']}/}/|-}}
        ${NUTANIX_WORKER_DISK_SIZE:=40Gi}
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
kind: KThreesConfigTemplate
metadata:
  name: ${CLUSTER_NAME}-md-0
spec:
  template:
    spec:
      agentConfig:
        cloudProvider: external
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
    nodeStartupTimeoutSeconds: 1800
    unhealthyNodeConditions:
    - {type: Ready, status: Unknown, timeoutSeconds: 300}
    - {type: Ready, status: "False", timeoutSeconds: 300}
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
    nodeStartupTimeoutSeconds: 1800
    unhealthyNodeConditions:
    - {type: Ready, status: Unknown, timeoutSeconds: 300}
    - {type: Ready, status: "False", timeoutSeconds: 300}
  remediation:
    triggerIf:
      unhealthyLessThanOrEqualTo: 50%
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
    metadata: {name: nutanix-creds, namespace: kube-system}
    type: Opaque
    data:
      credentials: "${NUTANIX_CCM_CREDENTIALS_B64}"
