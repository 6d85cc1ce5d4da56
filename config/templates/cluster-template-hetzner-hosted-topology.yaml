# A cluster that uses the ClusterClass in clusterclass-k3s-hetzner-hosted.yaml. Apply that file to the same namespace first.
#
# Each long expression below yields "|-", so that the variable in the next line is text even if it looks like 123, yes or a: b.
# It yields nothing if that variable is empty, or begins with a quote of its own. These are the variables:
#   HCLOUD_REGION: ${HCLOUD_REGION:=fsn1}
#   CONTROL_PLANE_ENDPOINT_HOST: ${CONTROL_PLANE_ENDPOINT_HOST}
#   HCLOUD_SSH_KEY: ${HCLOUD_SSH_KEY}
#   HCLOUD_WORKER_MACHINE_TYPE: ${HCLOUD_WORKER_MACHINE_TYPE:=cx33}
#   HCLOUD_IMAGE_NAME: ${HCLOUD_IMAGE_NAME:=ubuntu-24.04}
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
  topology:
    classRef:
      name: k3s-hetzner-hosted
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
    - name: controlPlaneEndpointHost
      value: ${CONTROL_PLANE_ENDPOINT_HOST/${CONTROL_PLANE_ENDPOINT_HOST:=-}/${_UNSET_/#${CONTROL_PLANE_ENDPOINT_HOST/${CONTROL_PLANE_ENDPOINT_HOST#["']}/}/|-}}
        ${CONTROL_PLANE_ENDPOINT_HOST}
    - name: region
      value: ${HCLOUD_REGION/${HCLOUD_REGION:=-}/${_UNSET_/#${HCLOUD_REGION/${HCLOUD_REGION#["']}/}/|-}}
        ${HCLOUD_REGION:=fsn1}
    - name: sshKey
      value: ${HCLOUD_SSH_KEY/${HCLOUD_SSH_KEY:=-}/${_UNSET_/#${HCLOUD_SSH_KEY/${HCLOUD_SSH_KEY#["']}/}/|-}}
        ${HCLOUD_SSH_KEY}
    - name: workerMachineType
      value: ${HCLOUD_WORKER_MACHINE_TYPE/${HCLOUD_WORKER_MACHINE_TYPE:=-}/${_UNSET_/#${HCLOUD_WORKER_MACHINE_TYPE/${HCLOUD_WORKER_MACHINE_TYPE#["']}/}/|-}}
        ${HCLOUD_WORKER_MACHINE_TYPE:=cx33}
    - name: imageName
      value: ${HCLOUD_IMAGE_NAME/${HCLOUD_IMAGE_NAME:=-}/${_UNSET_/#${HCLOUD_IMAGE_NAME/${HCLOUD_IMAGE_NAME#["']}/}/|-}}
        ${HCLOUD_IMAGE_NAME:=ubuntu-24.04}
---
# Hosted servers apply no manifests, and a HelmChart cannot be installed while all Nodes wait for the cloud controller manager.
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
  - kind: ConfigMap
    name: ${CLUSTER_NAME}-addons
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: ${CLUSTER_NAME}-addons
data:
  addons.yaml: |
    apiVersion: v1
    kind: ServiceAccount
    metadata: {name: hcloud-cloud-controller-manager, namespace: kube-system}
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRole
    metadata: {name: hcloud-cloud-controller-manager}
    rules:
    - {apiGroups: [""], resources: [nodes], verbs: [get, list, watch, patch, update, delete]}
    - {apiGroups: [""], resources: [nodes/status, services/status], verbs: [patch, update]}
    - {apiGroups: [""], resources: [configmaps, services], verbs: [get, list, watch]}
    - {apiGroups: [""], resources: [events], verbs: [create, patch, update]}
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRoleBinding
    metadata: {name: hcloud-cloud-controller-manager}
    roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: hcloud-cloud-controller-manager}
    subjects:
    - {kind: ServiceAccount, name: hcloud-cloud-controller-manager, namespace: kube-system}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: hcloud-cloud-controller-manager, namespace: kube-system}
    spec:
      strategy: {type: Recreate} # There is no leader election.
      selector:
        matchLabels: {app: hcloud-cloud-controller-manager}
      template:
        metadata:
          labels: {app: hcloud-cloud-controller-manager}
        spec:
          serviceAccountName: hcloud-cloud-controller-manager
          priorityClassName: system-cluster-critical
          dnsPolicy: Default # CoreDNS cannot start until a Node is initialized.
          tolerations:
          - {key: node.cloudprovider.kubernetes.io/uninitialized, operator: Exists}
          - {key: node.cluster.x-k8s.io/uninitialized, operator: Exists} # Cluster API removes it once the Node has a provider ID.
          containers:
          - name: manager
            image: docker.io/hetznercloud/hcloud-cloud-controller-manager:v1.35.0
            args: [--cloud-provider=hcloud, --allow-untagged-cloud, --leader-elect=false, --webhook-secure-port=0]
            env:
            - name: HCLOUD_TOKEN
              valueFrom: # The infrastructure provider copies this Secret to the workload cluster.
                secretKeyRef: {name: "${CLUSTER_NAME}-cloud", key: hcloud}
            resources:
              requests: {cpu: 100m, memory: 50Mi}
