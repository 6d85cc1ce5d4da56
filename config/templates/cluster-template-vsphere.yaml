# vSphere, with a virtual IP from kube-vip. The Secret <cluster>-cloud must contain username and password.
# Needs CAPV v1.16 or later.
#
# Each long expression below yields "|-", so that the variable in the next line is text even if it looks like 123, yes or a: b.
# It yields nothing if that variable is empty, or begins with a quote of its own. These are the variables:
#   VSPHERE_TLS_THUMBPRINT: ${VSPHERE_TLS_THUMBPRINT}
#   VSPHERE_DATASTORE: ${VSPHERE_DATASTORE}
#   VSPHERE_FOLDER: ${VSPHERE_FOLDER:=./vm}
#   VSPHERE_RESOURCE_POOL: ${VSPHERE_RESOURCE_POOL:="*/Resources"}
#   VSPHERE_TEMPLATE: ${VSPHERE_TEMPLATE}
#   VSPHERE_CLONE_MODE: ${VSPHERE_CLONE_MODE:=fullClone}
#   VSPHERE_NETWORK: ${VSPHERE_NETWORK}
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
    kind: VSphereCluster
    name: "${CLUSTER_NAME}"
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: VSphereCluster
metadata:
  name: "${CLUSTER_NAME}"
spec:
  server: "${VSPHERE_SERVER}"
  thumbprint: ${VSPHERE_TLS_THUMBPRINT/${VSPHERE_TLS_THUMBPRINT:=-}/${_UNSET_/#${VSPHERE_TLS_THUMBPRINT/${VSPHERE_TLS_THUMBPRINT#["']}/}/|-}}
    ${VSPHERE_TLS_THUMBPRINT}
  identityRef:
    kind: Secret
    name: ${CLUSTER_NAME}-cloud
  disableClusterModule: true # With the feature gate NodeAntiAffinity, the provider would require a KubeadmControlPlane.
  controlPlaneEndpoint:
    host: "${CONTROL_PLANE_ENDPOINT_IP}"
    port: 6443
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
        kind: VSphereMachineTemplate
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
          name: vsphere-cpi
          namespace: kube-system
        spec:
          repo: https://kubernetes.github.io/cloud-provider-vsphere
          chart: vsphere-cpi
          version: 1.36.0
          targetNamespace: kube-system
          bootstrap: true # It is installed in spite of the taint.
          valuesContent: |
            daemonset:
              nodeSelector:
                node-role.kubernetes.io/control-plane: "true"
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata:
          name: cloud-config
          namespace: kube-system
        data:
          vsphere.conf: |
            global:
              port: 443
              thumbprint: "${VSPHERE_TLS_THUMBPRINT}"
              secretName: vsphere-credentials
              secretNamespace: kube-system
            vcenter:
              "${VSPHERE_SERVER}":
                server: "${VSPHERE_SERVER}"
                datacenters: ["${VSPHERE_DATACENTER}"]
            nodes: # One of the servers has the endpoint's address, too, which isn't that of its Node.
              excludeInternalNetworkSubnetCidr: ${CONTROL_PLANE_ENDPOINT_IP}/32
              excludeExternalNetworkSubnetCidr: ${CONTROL_PLANE_ENDPOINT_IP}/32
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: VSphereMachineTemplate
metadata:
  name: ${CLUSTER_NAME}-control-plane
spec:
  template:
    spec:
      server: "${VSPHERE_SERVER}"
      thumbprint: ${VSPHERE_TLS_THUMBPRINT/${VSPHERE_TLS_THUMBPRINT:=-}/${_UNSET_/#${VSPHERE_TLS_THUMBPRINT/${VSPHERE_TLS_THUMBPRINT#["']}/}/|-}}
        ${VSPHERE_TLS_THUMBPRINT}
      datacenter: "${VSPHERE_DATACENTER}"
      datastore: ${VSPHERE_DATASTORE/${VSPHERE_DATASTORE:=-}/${_UNSET_/#${VSPHERE_DATASTORE/${VSPHERE_DATASTORE#["']}/}/|-}}
        ${VSPHERE_DATASTORE}
      folder: ${VSPHERE_FOLDER/${VSPHERE_FOLDER:=-}/${_UNSET_/#${VSPHERE_FOLDER/${VSPHERE_FOLDER#["']}/}/|-}} # The defaults of folder and resourcePool match the provider's own.
        ${VSPHERE_FOLDER:=./vm}
      resourcePool: ${VSPHERE_RESOURCE_POOL/${VSPHERE_RESOURCE_POOL:=-}/${_UNSET_/#${VSPHERE_RESOURCE_POOL/${VSPHERE_RESOURCE_POOL#["']}/}/|-}}
        ${VSPHERE_RESOURCE_POOL:="*/Resources"}
      template: ${VSPHERE_TEMPLATE/${VSPHERE_TEMPLATE:=-}/${_UNSET_/#${VSPHERE_TEMPLATE/${VSPHERE_TEMPLATE#["']}/}/|-}}
        ${VSPHERE_TEMPLATE}
      cloneMode: ${VSPHERE_CLONE_MODE/${VSPHERE_CLONE_MODE:=-}/${_UNSET_/#${VSPHERE_CLONE_MODE/${VSPHERE_CLONE_MODE#["']}/}/|-}} # A linkedClone ignores diskGiB.
        ${VSPHERE_CLONE_MODE:=fullClone}
      numCPUs: ${VSPHERE_CONTROL_PLANE_CPUS:=2}
      memoryMiB: ${VSPHERE_CONTROL_PLANE_MEMORY_MIB:=4096}
      diskGiB: ${VSPHERE_CONTROL_PLANE_DISK_GIB:=40}
      network:
        devices:
        - networkName: ${VSPHERE_NETWORK/${VSPHERE_NETWORK:=-}/${_UNSET_/#${VSPHERE_NETWORK/${VSPHERE_NETWORK#["']}/}/|-}}
            ${VSPHERE_NETWORK}
          dhcp4: true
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
        kind: VSphereMachineTemplate
        name: ${CLUSTER_NAME}-md-0
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: VSphereMachineTemplate
metadata:
  name: ${CLUSTER_NAME}-md-0
spec:
  template:
    spec:
      server: "${VSPHERE_SERVER}"
      thumbprint: ${VSPHERE_TLS_THUMBPRINT/${VSPHERE_TLS_THUMBPRINT:=-}/${_UNSET_/#${VSPHERE_TLS_THUMBPRINT/${VSPHERE_TLS_THUMBPRINT#["']}/}/|-}}
        ${VSPHERE_TLS_THUMBPRINT}
      datacenter: "${VSPHERE_DATACENTER}"
      datastore: ${VSPHERE_DATASTORE/${VSPHERE_DATASTORE:=-}/${_UNSET_/#${VSPHERE_DATASTORE/${VSPHERE_DATASTORE#["']}/}/|-}}
        ${VSPHERE_DATASTORE}
      folder: ${VSPHERE_FOLDER/${VSPHERE_FOLDER:=-}/${_UNSET_/#${VSPHERE_FOLDER/${VSPHERE_FOLDER#["']}/}/|-}} # The defaults of folder and resourcePool match the provider's own.
        ${VSPHERE_FOLDER:=./vm}
      resourcePool: ${VSPHERE_RESOURCE_POOL/${VSPHERE_RESOURCE_POOL:=-}/${_UNSET_/#${VSPHERE_RESOURCE_POOL/${VSPHERE_RESOURCE_POOL#["']}/}/|-}}
        ${VSPHERE_RESOURCE_POOL:="*/Resources"}
      template: ${VSPHERE_TEMPLATE/${VSPHERE_TEMPLATE:=-}/${_UNSET_/#${VSPHERE_TEMPLATE/${VSPHERE_TEMPLATE#["']}/}/|-}}
        ${VSPHERE_TEMPLATE}
      cloneMode: ${VSPHERE_CLONE_MODE/${VSPHERE_CLONE_MODE:=-}/${_UNSET_/#${VSPHERE_CLONE_MODE/${VSPHERE_CLONE_MODE#["']}/}/|-}} # A linkedClone ignores diskGiB.
        ${VSPHERE_CLONE_MODE:=fullClone}
      numCPUs: ${VSPHERE_WORKER_CPUS:=2}
      memoryMiB: ${VSPHERE_WORKER_MEMORY_MIB:=4096}
      diskGiB: ${VSPHERE_WORKER_DISK_GIB:=40}
      network:
        devices:
        - networkName: ${VSPHERE_NETWORK/${VSPHERE_NETWORK:=-}/${_UNSET_/#${VSPHERE_NETWORK/${VSPHERE_NETWORK#["']}/}/|-}}
            ${VSPHERE_NETWORK}
          dhcp4: true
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
    metadata: {name: vsphere-credentials, namespace: kube-system}
    type: Opaque
    data:
      "${VSPHERE_SERVER}.username": "${VSPHERE_CCM_USERNAME_B64}"
      "${VSPHERE_SERVER}.password": "${VSPHERE_CCM_PASSWORD_B64}"
