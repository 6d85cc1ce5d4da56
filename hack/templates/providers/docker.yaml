about: Docker containers as machines, for tests only. The infrastructure provider sets the provider IDs.
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
cluster:
  kind: DevCluster
  spec:
    backend:
      docker: {}
machine:
  kind: DevMachineTemplate
  spec:
    backend:
      docker:
        customImage: ${DOCKER_NODE_IMAGE:=kindest/node:v1.36.1}
        bootstrapTimeout: 20m # Allow time to download K3s.
serverConfig:
  # The load balancer probes /healthz without authentication. Anonymous requests can read only health and version.
  kubeAPIServerArg: [anonymous-auth=true]
agentConfig:
  # The kubelet sees the host's disk, and would evict all pods when it is nearly full. kind uses the same settings.
  kubeletConfiguration:
    imageGCHighThresholdPercent: 100
    evictionHard: {nodefs.available: "0%", nodefs.inodesFree: "0%", imagefs.available: "0%"}
class:
  variables:
  - name: failureDomains
    required: false
    schema:
      openAPIV3Schema:
        type: array
        minItems: 1
        items:
          type: string
          minLength: 1
        description: The failure domains over which the servers are spread. With docker they are names only.
  patches:
  - name: failureDomains
    enabledIf: "{{ if .failureDomains }}true{{ end }}"
    definitions:
    - selector:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
        kind: DevClusterTemplate
        matchResources:
          infrastructureCluster: true
      jsonPatches:
      - op: add
        path: /spec/template/spec/backend/docker/failureDomains
        valueFrom:
          template: |
            {{- range .failureDomains }}
            - name: {{ . }}
              controlPlane: true
            {{- end }}
hosted:
  about: |
    Workers in Docker containers, and a server in a Pod of a kind management cluster, for tests only. Both are on Docker's network
    kind, so the workers reach the server through a node port. Each cluster needs a different port.
  cluster:
    annotations:
      cluster.x-k8s.io/managed-by: capk3s # The docker provider then creates no load balancer.
    spec:
      controlPlaneEndpoint: # The docker provider would default the port to 6443.
        host: "${MANAGEMENT_NODE_IP}"
        port: ${CONTROL_PLANE_NODE_PORT:=30443}
      backend:
        docker: {}
  controlPlane:
    controlPlaneEndpoint:
      host: "${MANAGEMENT_NODE_IP}"
      port: ${CONTROL_PLANE_NODE_PORT:=30443}
    service:
      type: NodePort
      nodePort: ${CONTROL_PLANE_NODE_PORT:=30443}
      advertiseAddresses: ["${MANAGEMENT_NODE_IP}"]
examples:
  MANAGEMENT_NODE_IP: 172.18.0.2
