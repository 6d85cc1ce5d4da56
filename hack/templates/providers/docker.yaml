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
