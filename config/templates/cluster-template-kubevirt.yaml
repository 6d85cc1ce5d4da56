# KubeVirt virtual machines in the management cluster, with disks created by the Containerized Data Importer. The
# infrastructure provider sets the provider IDs.
#
# Each long expression below yields "|-", so that the variable in the next line is text even if it looks like 123, yes or a: b.
# It yields nothing if that variable is empty, or begins with a quote of its own. These are the variables:
#   KUBEVIRT_SERVICE_TYPE: ${KUBEVIRT_SERVICE_TYPE:=ClusterIP}
#   KUBEVIRT_CONTROL_PLANE_DISK_SIZE: ${KUBEVIRT_CONTROL_PLANE_DISK_SIZE:=20Gi}
#   KUBEVIRT_CONTROL_PLANE_MEMORY_SIZE: ${KUBEVIRT_CONTROL_PLANE_MEMORY_SIZE:=4Gi}
#   KUBEVIRT_WORKER_DISK_SIZE: ${KUBEVIRT_WORKER_DISK_SIZE:=20Gi}
#   KUBEVIRT_WORKER_MEMORY_SIZE: ${KUBEVIRT_WORKER_MEMORY_SIZE:=4Gi}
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
  controlPlaneRef:
    apiGroup: controlplane.cluster.x-k8s.io
    kind: KThreesControlPlane
    name: ${CLUSTER_NAME}-control-plane
  infrastructureRef:
    apiGroup: infrastructure.cluster.x-k8s.io
    kind: KubevirtCluster
    name: "${CLUSTER_NAME}"
---
apiVersion: infrastructure.cluster.x-k8s.io/v1alpha1
kind: KubevirtCluster
metadata:
  name: "${CLUSTER_NAME}"
spec:
  controlPlaneServiceTemplate:
    spec:
      type: ${KUBEVIRT_SERVICE_TYPE/${KUBEVIRT_SERVICE_TYPE:=-}/${_UNSET_/#${KUBEVIRT_SERVICE_TYPE/${KUBEVIRT_SERVICE_TYPE#["']}/}/|-}} # With LoadBalancer, the endpoint can be reached from outside.
        ${KUBEVIRT_SERVICE_TYPE:=ClusterIP}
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
        kind: KubevirtMachineTemplate
        name: ${CLUSTER_NAME}-control-plane
  kthreesConfigSpec:
    serverConfig:
      clusterCidr: ["${POD_CIDR:=10.42.0.0/16}"]
      serviceCidr: ["${SERVICE_CIDR:=10.43.0.0/16}"]
      disableCloudController: true
---
apiVersion: infrastructure.cluster.x-k8s.io/v1alpha1
kind: KubevirtMachineTemplate
metadata:
  name: ${CLUSTER_NAME}-control-plane
spec:
  template:
    spec:
      virtualMachineTemplate:
        spec:
          runStrategy: Always
          dataVolumeTemplates:
          - metadata:
              name: root
            spec:
              source:
                registry:
                  url: "docker://${NODE_VM_IMAGE_TEMPLATE:=quay.io/containerdisks/ubuntu:24.04}"
              storage:
                accessModes: [ReadWriteOnce] # The importer has no default for some provisioners, such as local-path.
                resources:
                  requests:
                    storage: ${KUBEVIRT_CONTROL_PLANE_DISK_SIZE/${KUBEVIRT_CONTROL_PLANE_DISK_SIZE:=-}/${_UNSET_/#${KUBEVIRT_CONTROL_PLANE_DISK_SIZE/${KUBEVIRT_CONTROL_PLANE_DISK_SIZE#["']}/}/|-}}
                      ${KUBEVIRT_CONTROL_PLANE_DISK_SIZE:=20Gi}
          template:
            spec:
              evictionStrategy: External # The infrastructure provider drains the Node first.
              domain:
                cpu:
                  cores: ${KUBEVIRT_CONTROL_PLANE_CORES:=2}
                memory:
                  guest: ${KUBEVIRT_CONTROL_PLANE_MEMORY_SIZE/${KUBEVIRT_CONTROL_PLANE_MEMORY_SIZE:=-}/${_UNSET_/#${KUBEVIRT_CONTROL_PLANE_MEMORY_SIZE/${KUBEVIRT_CONTROL_PLANE_MEMORY_SIZE#["']}/}/|-}}
                    ${KUBEVIRT_CONTROL_PLANE_MEMORY_SIZE:=4Gi}
                devices:
                  disks:
                  - name: root
                    disk:
                      bus: virtio
                  interfaces: # With a bridge, each machine has an address that the others can reach.
                  - name: default
                    bridge: {}
              networks:
              - name: default
                pod: {}
              volumes:
              - name: root
                dataVolume:
                  name: root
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
        kind: KubevirtMachineTemplate
        name: ${CLUSTER_NAME}-md-0
---
apiVersion: infrastructure.cluster.x-k8s.io/v1alpha1
kind: KubevirtMachineTemplate
metadata:
  name: ${CLUSTER_NAME}-md-0
spec:
  template:
    spec:
      virtualMachineTemplate:
        spec:
          runStrategy: Always
          dataVolumeTemplates:
          - metadata:
              name: root
            spec:
              source:
                registry:
                  url: "docker://${NODE_VM_IMAGE_TEMPLATE:=quay.io/containerdisks/ubuntu:24.04}"
              storage:
                accessModes: [ReadWriteOnce] # The importer has no default for some provisioners, such as local-path.
                resources:
                  requests:
                    storage: ${KUBEVIRT_WORKER_DISK_SIZE/${KUBEVIRT_WORKER_DISK_SIZE:=-}/${_UNSET_/#${KUBEVIRT_WORKER_DISK_SIZE/${KUBEVIRT_WORKER_DISK_SIZE#["']}/}/|-}}
                      ${KUBEVIRT_WORKER_DISK_SIZE:=20Gi}
          template:
            spec:
              evictionStrategy: External # The infrastructure provider drains the Node first.
              domain:
                cpu:
                  cores: ${KUBEVIRT_WORKER_CORES:=2}
                memory:
                  guest: ${KUBEVIRT_WORKER_MEMORY_SIZE/${KUBEVIRT_WORKER_MEMORY_SIZE:=-}/${_UNSET_/#${KUBEVIRT_WORKER_MEMORY_SIZE/${KUBEVIRT_WORKER_MEMORY_SIZE#["']}/}/|-}}
                    ${KUBEVIRT_WORKER_MEMORY_SIZE:=4Gi}
                devices:
                  disks:
                  - name: root
                    disk:
                      bus: virtio
                  interfaces: # With a bridge, each machine has an address that the others can reach.
                  - name: default
                    bridge: {}
              networks:
              - name: default
                pod: {}
              volumes:
              - name: root
                dataVolume:
                  name: root
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta4
kind: KThreesConfigTemplate
metadata:
  name: ${CLUSTER_NAME}-md-0
spec:
  template: {}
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
