---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.23.0
  labels:
    cluster.x-k8s.io/v1beta1: v1beta1_v1beta2
    cluster.x-k8s.io/v1beta2: v1beta3_v1beta4
  name: kthreescontrolplanes.controlplane.cluster.x-k8s.io
spec:
  group: controlplane.cluster.x-k8s.io
  names:
    categories:
    - cluster-api
    kind: KThreesControlPlane
    listKind: KThreesControlPlaneList
    plural: kthreescontrolplanes
    shortNames:
    - k3cp
    singular: kthreescontrolplane
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - description: The control plane accepted requests
      jsonPath: .status.initialized
      name: Initialized
      type: boolean
    - description: Number of Machines
      jsonPath: .status.replicas
      name: Replicas
      type: integer
    - description: Number of ready servers
      jsonPath: .status.readyReplicas
      name: Ready
      type: integer
    - description: Desired K3s version
      jsonPath: .spec.version
      name: Version
      type: string
    - description: Time since creation
      jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1beta1
    schema:
      openAPIV3Schema:
        description: KThreesControlPlane is the control plane of a K3s cluster.
        properties:
          apiVersion:
            type: string
          kind:
            type: string
          metadata:
            type: object
          spec:
            properties:
              infrastructureTemplate:
                properties:
                  apiVersion:
                    type: string
                  fieldPath:
                    type: string
                  kind:
                    type: string
                  name:
                    type: string
                  namespace:
                    type: string
                  resourceVersion:
                    type: string
                  uid:
                    type: string
                type: object
                x-kubernetes-map-type: atomic
              kthreesConfigSpec:
                properties:
                  agentConfig:
                    properties:
                      airGapped:
                        type: boolean
                      kubeProxyArgs:
                        items:
                          type: string
                        type: array
                      kubeletArgs:
                        items:
                          type: string
                        type: array
                      nodeLabels:
                        items:
                          type: string
                        type: array
                      nodeName:
                        type: string
                      nodeTaints:
                        items:
                          type: string
                        type: array
                      privateRegistry:
                        type: string
                    type: object
                  files:
                    items:
                      properties:
                        content:
                          type: string
                        contentFrom:
                          properties:
                            secret:
                              properties:
                                key:
                                  type: string
                                name:
                                  type: string
                              required:
                              - key
                              - name
                              type: object
                          required:
                          - secret
                          type: object
                        encoding:
                          enum:
                          - base64
                          - gzip
                          - gzip+base64
                          type: string
                        owner:
                          type: string
                        path:
                          type: string
                        permissions:
                          type: string
                      required:
                      - path
                      type: object
                    type: array
                  postK3sCommands:
                    items:
                      type: string
                    type: array
                  preK3sCommands:
                    items:
                      type: string
                    type: array
                  serverConfig:
                    properties:
                      advertiseAddress:
                        type: string
                      advertisePort:
                        type: string
                      bindAddress:
                        type: string
                      clusterCidr:
                        type: string
                      clusterDNS:
                        type: string
                      clusterDomain:
                        type: string
                      disableComponents:
                        items:
                          type: string
                        type: array
                      disableExternalCloudProvider:
                        type: boolean
                      httpsListenPort:
                        type: string
                      kubeAPIServerArg:
                        items:
                          type: string
                        type: array
                      kubeControllerManagerArgs:
                        items:
                          type: string
                        type: array
                      kubeSchedulerArgs:
                        items:
                          type: string
                        type: array
                      serviceCidr:
                        type: string
                      tlsSan:
                        items:
                          type: string
                        type: array
                    type: object
                  version:
                    type: string
                type: object
              machineTemplate:
                properties:
                  metadata:
                    properties:
                      annotations:
                        additionalProperties:
                          type: string
                        type: object
                      labels:
                        additionalProperties:
                          type: string
                        type: object
                    type: object
                type: object
              nodeDrainTimeout:
                type: string
              remediationStrategy:
                properties:
                  maxRetry:
                    format: int32
                    maximum: 2147483647
                    minimum: -2147483648
                    type: integer
                  minHealthyPeriod:
                    type: string
                  retryPeriod:
                    type: string
                type: object
              replicas:
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              upgradeAfter:
                format: date-time
                type: string
              version:
                type: string
            required:
            - infrastructureTemplate
            - version
            type: object
          status:
            properties:
              conditions:
                items:
                  properties:
                    lastTransitionTime:
                      format: date-time
                      pattern: ^[0-9-]{10}T[0-9:]{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                      type: string
                    message:
                      type: string
                    reason:
                      type: string
                    severity:
                      type: string
                    status:
                      type: string
                    type:
                      type: string
                  required:
                  - lastTransitionTime
                  - status
                  - type
                  type: object
                type: array
              failureMessage:
                type: string
              failureReason:
                type: string
              initialized:
                type: boolean
              lastRemediation:
                properties:
                  machine:
                    type: string
                  retryCount:
                    format: int32
                    maximum: 2147483647
                    minimum: -2147483648
                    type: integer
                  timestamp:
                    format: date-time
                    pattern: ^[0-9-]{10}T[0-9:]{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                    type: string
                required:
                - machine
                - retryCount
                - timestamp
                type: object
              observedGeneration:
                format: int64
                type: integer
              ready:
                type: boolean
              readyReplicas:
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              replicas:
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              selector:
                type: string
              unavailableReplicas:
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              updatedReplicas:
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
            type: object
        type: object
    served: true
    storage: false
    subresources:
      scale:
        labelSelectorPath: .status.selector
        specReplicasPath: .spec.replicas
        statusReplicasPath: .status.replicas
      status: {}
  - additionalPrinterColumns:
    - description: The control plane accepted requests
      jsonPath: .status.initialized
      name: Initialized
      type: boolean
    - description: Number of Machines
      jsonPath: .status.replicas
      name: Replicas
      type: integer
    - description: Number of ready servers
      jsonPath: .status.readyReplicas
      name: Ready
      type: integer
    - description: Desired K3s version
      jsonPath: .spec.version
      name: Version
      type: string
    - description: Time since creation
      jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1beta2
    schema:
      openAPIV3Schema:
        description: KThreesControlPlane is the control plane of a K3s cluster.
        properties:
          apiVersion:
            type: string
          kind:
            type: string
          metadata:
            type: object
          spec:
            properties:
              kthreesConfigSpec:
                properties:
                  agentConfig:
                    properties:
                      airGapped:
                        type: boolean
                      airGappedInstallScriptPath:
                        type: string
                      kubeProxyArgs:
                        items:
                          type: string
                        type: array
                      kubeletArgs:
                        items:
                          type: string
                        type: array
                      nodeLabels:
                        items:
                          type: string
                        type: array
                      nodeName:
                        type: string
                      nodeTaints:
                        items:
                          type: string
                        type: array
                      privateRegistry:
                        type: string
                    type: object
                  files:
                    items:
                      properties:
                        content:
                          type: string
                        contentFrom:
                          properties:
                            secret:
                              properties:
                                key:
                                  type: string
                                name:
                                  type: string
                              required:
                              - key
                              - name
                              type: object
                          required:
                          - secret
                          type: object
                        encoding:
                          enum:
                          - base64
                          - gzip
                          - gzip+base64
                          type: string
                        owner:
                          type: string
                        path:
                          type: string
                        permissions:
                          type: string
                      required:
                      - path
                      type: object
                    type: array
                  postK3sCommands:
                    items:
                      type: string
                    type: array
                  preK3sCommands:
                    items:
                      type: string
                    type: array
                  serverConfig:
                    properties:
                      advertiseAddress:
                        type: string
                      advertisePort:
                        type: string
                      bindAddress:
                        type: string
                      cloudProviderName:
                        type: string
                      clusterCidr:
                        type: string
                      clusterDNS:
                        type: string
                      clusterDomain:
                        type: string
                      disableCloudController:
                        type: boolean
                      disableComponents:
                        items:
                          type: string
                        type: array
                      disableExternalCloudProvider:
                        type: boolean
                      etcdProxyImage:
                        type: string
                      httpsListenPort:
                        type: string
                      kubeAPIServerArg:
                        items:
                          type: string
                        type: array
                      kubeControllerManagerArgs:
                        items:
                          type: string
                        type: array
                      kubeSchedulerArgs:
                        items:
                          type: string
                        type: array
                      serviceCidr:
                        type: string
                      systemDefaultRegistry:
                        type: string
                      tlsSan:
                        items:
                          type: string
                        type: array
                    type: object
                  version:
                    type: string
                type: object
              machineTemplate:
                properties:
                  infrastructureRef:
                    properties:
                      apiVersion:
                        type: string
                      fieldPath:
                        type: string
                      kind:
                        type: string
                      name:
                        type: string
                      namespace:
                        type: string
                      resourceVersion:
                        type: string
                      uid:
                        type: string
                    type: object
                    x-kubernetes-map-type: atomic
                  metadata:
                    properties:
                      annotations:
                        additionalProperties:
                          type: string
                        type: object
                      labels:
                        additionalProperties:
                          type: string
                        type: object
                    type: object
                  nodeDeletionTimeout:
                    type: string
                  nodeDrainTimeout:
                    type: string
                  nodeVolumeDetachTimeout:
                    type: string
                  readinessGates:
                    items:
                      properties:
                        conditionType:
                          maxLength: 316
                          minLength: 1
                          pattern: ^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$
                          type: string
                        polarity:
                          enum:
                          - Positive
                          - Negative
                          type: string
                      required:
                      - conditionType
                      type: object
                    maxItems: 32
                    type: array
                    x-kubernetes-list-map-keys:
                    - conditionType
                    x-kubernetes-list-type: map
                  spec:
                    properties:
                      taints:
                        items:
                          properties:
                            effect:
                              enum:
                              - NoSchedule
                              - PreferNoSchedule
                              - NoExecute
                              type: string
                            key:
                              maxLength: 317
                              minLength: 1
                              pattern: ^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*\/)?([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]$
                              type: string
                            propagation:
                              enum:
                              - Always
                              - OnInitialization
                              type: string
                            value:
                              maxLength: 63
                              minLength: 1
                              pattern: ^(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?$
                              type: string
                          required:
                          - effect
                          - key
                          - propagation
                          type: object
                        maxItems: 64
                        type: array
                        x-kubernetes-list-map-keys:
                        - key
                        - effect
                        x-kubernetes-list-type: map
                    type: object
                  taints:
                    items:
                      properties:
                        effect:
                          enum:
                          - NoSchedule
                          - PreferNoSchedule
                          - NoExecute
                          type: string
                        key:
                          maxLength: 317
                          minLength: 1
                          pattern: ^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*\/)?([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]$
                          type: string
                        propagation:
                          enum:
                          - Always
                          - OnInitialization
                          type: string
                        value:
                          maxLength: 63
                          minLength: 1
                          pattern: ^(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?$
                          type: string
                      required:
                      - effect
                      - key
                      - propagation
                      type: object
                    maxItems: 64
                    type: array
                    x-kubernetes-list-map-keys:
                    - key
                    - effect
                    x-kubernetes-list-type: map
                required:
                - infrastructureRef
                type: object
              remediationStrategy:
                properties:
                  maxRetry:
                    format: int32
                    maximum: 2147483647
                    minimum: -2147483648
                    type: integer
                  minHealthyPeriod:
                    type: string
                  retryPeriod:
                    type: string
                type: object
              replicas:
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              rollout:
                properties:
                  after:
                    format: date-time
                    pattern: ^[0-9-]{10}T[0-9:]{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                    type: string
                type: object
              rolloutAfter:
                format: date-time
                type: string
              version:
                type: string
            required:
            - version
            type: object
          status:
            properties:
              conditions:
                items:
                  properties:
                    lastTransitionTime:
                      format: date-time
                      pattern: ^[0-9-]{10}T[0-9:]{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                      type: string
                    message:
                      type: string
                    reason:
                      type: string
                    severity:
                      type: string
                    status:
                      type: string
                    type:
                      type: string
                  required:
                  - lastTransitionTime
                  - status
                  - type
                  type: object
                type: array
              failureMessage:
                type: string
              failureReason:
                type: string
              initialized:
                type: boolean
              lastRemediation:
                properties:
                  machine:
                    type: string
                  retryCount:
                    format: int32
                    maximum: 2147483647
                    minimum: -2147483648
                    type: integer
                  timestamp:
                    format: date-time
                    pattern: ^[0-9-]{10}T[0-9:]{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                    type: string
                required:
                - machine
                - retryCount
                - timestamp
                type: object
              observedGeneration:
                format: int64
                type: integer
              ready:
                type: boolean
              readyReplicas:
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              replicas:
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              selector:
                type: string
              unavailableReplicas:
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              updatedReplicas:
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              v1beta2:
                properties:
                  availableReplicas:
                    format: int32
                    maximum: 2147483647
                    minimum: -2147483648
                    type: integer
                  conditions:
                    items:
                      properties:
                        lastTransitionTime:
                          format: date-time
                          pattern: ^[0-9-]{10}T[0-9:]{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                          type: string
                        message:
                          maxLength: 32768
                          type: string
                        observedGeneration:
                          format: int64
                          minimum: 0
                          type: integer
                        reason:
                          maxLength: 1024
                          minLength: 1
                          pattern: ^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$
                          type: string
                        status:
                          enum:
                          - "True"
                          - "False"
                          - Unknown
                          type: string
                        type:
                          maxLength: 316
                          pattern: ^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$
                          type: string
                      required:
                      - lastTransitionTime
                      - message
                      - reason
                      - status
                      - type
                      type: object
                    maxItems: 32
                    type: array
                    x-kubernetes-list-map-keys:
                    - type
                    x-kubernetes-list-type: map
                  readyReplicas:
                    format: int32
                    maximum: 2147483647
                    minimum: -2147483648
                    type: integer
                  upToDateReplicas:
                    format: int32
                    maximum: 2147483647
                    minimum: -2147483648
                    type: integer
                type: object
              version:
                type: string
            type: object
        type: object
    served: true
    storage: false
    subresources:
      scale:
        labelSelectorPath: .status.selector
        specReplicasPath: .spec.replicas
        statusReplicasPath: .status.replicas
      status: {}
  - additionalPrinterColumns:
    - description: Cluster
      jsonPath: .metadata.labels['cluster\.x-k8s\.io/cluster-name']
      name: Cluster
      type: string
    - description: The control plane is available
      jsonPath: .status.conditions[?(@.type=="Available")].status
      name: Available
      type: string
    - description: Desired number of Machines
      jsonPath: .spec.replicas
      name: Desired
      type: integer
    - description: Number of Machines
      jsonPath: .status.replicas
      name: Current
      type: integer
    - description: Number of ready Machines
      jsonPath: .status.readyReplicas
      name: Ready
      type: integer
    - description: Number of available Machines
      jsonPath: .status.availableReplicas
      name: Available
      type: integer
    - description: Number of Machines that match the spec
      jsonPath: .status.upToDateReplicas
      name: Up-to-date
      type: integer
    - description: Reconciliation paused
      jsonPath: .status.conditions[?(@.type=="Paused")].status
      name: Paused
      priority: 10
      type: string
    - description: The control plane accepted requests
      jsonPath: .status.initialization.controlPlaneInitialized
      name: Initialized
      type: boolean
    - description: Time since creation
      jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - description: Desired K3s version
      jsonPath: .spec.version
      name: Version
      type: string
    deprecated: true
    deprecationWarning: controlplane.cluster.x-k8s.io/v1beta3 KThreesControlPlane
      is deprecated; use v1beta4
    name: v1beta3
    schema:
      openAPIV3Schema:
        description: 'KThreesControlPlane in the API of v0.1.0. Deprecated: use v1beta4,
          which describes the fields.'
        properties:
          apiVersion:
            type: string
          kind:
            type: string
          metadata:
            type: object
          spec:
            properties:
              kthreesConfigSpec:
                properties:
                  agentConfig:
                    properties:
                      airGapped:
                        type: boolean
                        x-kubernetes-validations:
                        - message: cluster-api-k3s defines its own, incompatible v1beta3
                            API, which this operator cannot convert. Keep or reinstall
                            cluster-api-k3s; see https://github.com/capk3s/capk3s/blob/main/docs/coming-from-cluster-api-k3s.md#its-api-version-v1beta3
                          rule: "false"
                      airGappedInstallScriptPath:
                        type: string
                        x-kubernetes-validations:
                        - message: cluster-api-k3s defines its own, incompatible v1beta3
                            API, which this operator cannot convert. Keep or reinstall
                            cluster-api-k3s; see https://github.com/capk3s/capk3s/blob/main/docs/coming-from-cluster-api-k3s.md#its-api-version-v1beta3
                          rule: "false"
                      cloudProvider:
                        enum:
                        - external
                        type: string
                      dataDir:
                        maxLength: 256
                        minLength: 2
                        type: string
                        x-kubernetes-validations:
                        - message: dataDir must be an absolute path with no trailing
                            slash; directory names may contain only letters, digits,
                            dots, dashes and underscores
                          rule: self.matches('^(/[A-Za-z0-9_.-]+)+$')
                      extraConfig:
                        maxProperties: 100
                        properties:
                          advertise-address:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: advertise-address is a server setting that
                                keeps an agent from starting; use serverConfig.advertiseAddress
                                instead
                              rule: "false"
                          advertise-port:
                            type: integer
                            x-kubernetes-validations:
                            - message: advertise-port is a server setting that keeps
                                an agent from starting; use serverConfig.advertisePort
                                instead
                              rule: "false"
                          agent-token:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: 'remove agent-token: the workers'' token is
                                the key agent-token of the Secret CLUSTER-token'
                              rule: "false"
                          agent-token-file:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: 'remove agent-token-file: the workers'' token
                                is the key agent-token of the Secret CLUSTER-token'
                              rule: "false"
                          apiserver-bind-address:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: apiserver-bind-address is a server setting
                                that keeps an agent from starting; move it to serverConfig.extraConfig
                              rule: "false"
                          apiserver-port:
                            type: integer
                            x-kubernetes-validations:
                            - message: apiserver-port is a server setting that keeps
                                an agent from starting; move it to serverConfig.extraConfig
                              rule: "false"
                          c:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: 'remove config: the operator manages this setting'
                              rule: "false"
                          cluster-cidr:
                            items:
                              maxLength: 4096
                              type: string
                            maxItems: 256
                            type: array
                            x-kubernetes-validations:
                            - message: cluster-cidr is a server setting that keeps
                                an agent from starting; use serverConfig.clusterCidr
                                instead
                              rule: "false"
                          cluster-dns:
                            items:
                              maxLength: 4096
                              type: string
                            maxItems: 256
                            type: array
                            x-kubernetes-validations:
                            - message: cluster-dns is a server setting that keeps
                                an agent from starting; use serverConfig.clusterDNS
                                instead
                              rule: "false"
                          cluster-domain:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: cluster-domain is a server setting that keeps
                                an agent from starting; use serverConfig.clusterDomain
                                instead
                              rule: "false"
                          cluster-init:
                            type: boolean
                            x-kubernetes-validations:
                            - message: 'remove cluster-init: the operator decides
                                which machine initializes the cluster'
                              rule: "false"
                          cluster-reset:
                            type: boolean
                            x-kubernetes-validations:
                            - message: 'remove cluster-reset: it would remove all
                                other servers from etcd'
                              rule: "false"
                          cluster-reset-restore-path:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: 'remove cluster-reset-restore-path: it would
                                remove all other servers from etcd'
                              rule: "false"
                          config:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: 'remove config: the operator manages this setting'
                              rule: "false"
                          datastore-cafile:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: datastore-cafile is a server setting that keeps
                                an agent from starting; use serverConfig.datastore.tlsSecret
                                instead
                              rule: "false"
                          datastore-certfile:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: datastore-certfile is a server setting that
                                keeps an agent from starting; use serverConfig.datastore.tlsSecret
                                instead
                              rule: "false"
                          datastore-endpoint:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: datastore-endpoint is a server setting that
                                keeps an agent from starting; use serverConfig.datastore.endpoint
                                instead
                              rule: "false"
                          datastore-keyfile:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: datastore-keyfile is a server setting that
                                keeps an agent from starting; use serverConfig.datastore.tlsSecret
                                instead
                              rule: "false"
                          default-local-storage-path:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: default-local-storage-path is a server setting
                                that keeps an agent from starting; move it to serverConfig.extraConfig
                              rule: "false"
                          disable:
                            items:
                              maxLength: 4096
                              type: string
                            maxItems: 256
                            type: array
                            x-kubernetes-validations:
                            - message: disable is a server setting that keeps an agent
                                from starting; use serverConfig.disableComponents
                                instead
                              rule: "false"
                          disable-agent:
                            type: boolean
                            x-kubernetes-validations:
                            - message: 'remove disable-agent: the operator manages
                                this setting'
                              rule: "false"
                          disable-apiserver:
                            type: boolean
                            x-kubernetes-validations:
                            - message: 'remove disable-apiserver: the operator manages
                                this setting'
                              rule: "false"
                          disable-cloud-controller:
                            type: boolean
                            x-kubernetes-validations:
                            - message: disable-cloud-controller is a server setting
                                that keeps an agent from starting; use serverConfig.disableCloudController
                                instead
                              rule: "false"
                          disable-controller-manager:
                            type: boolean
                            x-kubernetes-validations:
                            - message: 'remove disable-controller-manager: the operator
                                manages this setting'
                              rule: "false"
                          disable-etcd:
                            type: boolean
                            x-kubernetes-validations:
                            - message: 'remove disable-etcd: the operator manages
                                this setting'
                              rule: "false"
                          disable-helm-controller:
                            type: boolean
                            x-kubernetes-validations:
                            - message: disable-helm-controller is a server setting
                                that keeps an agent from starting; use serverConfig.disableHelmController
                                instead
                              rule: "false"
                          disable-kube-proxy:
                            type: boolean
                            x-kubernetes-validations:
                            - message: disable-kube-proxy is a server setting that
                                keeps an agent from starting; use serverConfig.disableKubeProxy
                                instead
                              rule: "false"
                          disable-network-policy:
                            type: boolean
                            x-kubernetes-validations:
                            - message: disable-network-policy is a server setting
                                that keeps an agent from starting; use serverConfig.disableNetworkPolicy
                                instead
                              rule: "false"
                          disable-scheduler:
                            type: boolean
                            x-kubernetes-validations:
                            - message: disable-scheduler is a server setting that
                                keeps an agent from starting; move it to serverConfig.extraConfig
                              rule: "false"
                          egress-selector-mode:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: egress-selector-mode is a server setting that
                                keeps an agent from starting; use serverConfig.egressSelectorMode
                                instead
                              rule: "false"
                          embedded-registry:
                            type: boolean
                            x-kubernetes-validations:
                            - message: embedded-registry is a server setting that
                                keeps an agent from starting; use serverConfig.embeddedRegistry
                                instead
                              rule: "false"
                          etcd-arg:
                            items:
                              maxLength: 4096
                              type: string
                            maxItems: 256
                            type: array
                            x-kubernetes-validations:
                            - message: etcd-arg is a server setting that keeps an
                                agent from starting; use serverConfig.etcdArgs instead
                              rule: "false"
                          etcd-disable-snapshots:
                            type: boolean
                            x-kubernetes-validations:
                            - message: etcd-disable-snapshots is a server setting
                                that keeps an agent from starting; use serverConfig.etcdSnapshots.disabled
                                instead
                              rule: "false"
                          etcd-expose-metrics:
                            type: boolean
                            x-kubernetes-validations:
                            - message: etcd-expose-metrics is a server setting that
                                keeps an agent from starting; use serverConfig.etcdExposeMetrics
                                instead
                              rule: "false"
                          etcd-s3:
                            type: boolean
                            x-kubernetes-validations:
                            - message: etcd-s3 is a server setting that keeps an agent
                                from starting; use serverConfig.etcdSnapshots.s3 instead
                              rule: "false"
                          etcd-s3-access-key:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: etcd-s3-access-key is a server setting that
                                keeps an agent from starting; use serverConfig.etcdSnapshots.s3.secret
                                instead
                              rule: "false"
                          etcd-s3-bucket:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: etcd-s3-bucket is a server setting that keeps
                                an agent from starting; use serverConfig.etcdSnapshots.s3.bucket
                                instead
                              rule: "false"
                          etcd-s3-bucket-lookup-type:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: etcd-s3-bucket-lookup-type is a server setting
                                that keeps an agent from starting; use serverConfig.etcdSnapshots.s3.bucketLookupType
                                instead
                              rule: "false"
                          etcd-s3-config-secret:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: etcd-s3-config-secret is a server setting that
                                keeps an agent from starting; move it to serverConfig.extraConfig
                              rule: "false"
                          etcd-s3-endpoint:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: etcd-s3-endpoint is a server setting that keeps
                                an agent from starting; use serverConfig.etcdSnapshots.s3.endpoint
                                instead
                              rule: "false"
                          etcd-s3-endpoint-ca:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: etcd-s3-endpoint-ca is a server setting that
                                keeps an agent from starting; use serverConfig.etcdSnapshots.s3.secret
                                instead
                              rule: "false"
                          etcd-s3-folder:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: etcd-s3-folder is a server setting that keeps
                                an agent from starting; use serverConfig.etcdSnapshots.s3.folder
                                instead
                              rule: "false"
                          etcd-s3-insecure:
                            type: boolean
                            x-kubernetes-validations:
                            - message: etcd-s3-insecure is a server setting that keeps
                                an agent from starting; use serverConfig.etcdSnapshots.s3.insecure
                                instead
                              rule: "false"
                          etcd-s3-proxy:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: etcd-s3-proxy is a server setting that keeps
                                an agent from starting; use serverConfig.etcdSnapshots.s3.proxy
                                instead
                              rule: "false"
                          etcd-s3-region:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: etcd-s3-region is a server setting that keeps
                                an agent from starting; use serverConfig.etcdSnapshots.s3.region
                                instead
                              rule: "false"
                          etcd-s3-retention:
                            type: integer
                            x-kubernetes-validations:
                            - message: etcd-s3-retention is a server setting that
                                keeps an agent from starting; use serverConfig.etcdSnapshots.s3.retention
                                instead
                              rule: "false"
                          etcd-s3-secret-key:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: etcd-s3-secret-key is a server setting that
                                keeps an agent from starting; use serverConfig.etcdSnapshots.s3.secret
                                instead
                              rule: "false"
                          etcd-s3-session-token:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: etcd-s3-session-token is a server setting that
                                keeps an agent from starting; use serverConfig.etcdSnapshots.s3.secret
                                instead
                              rule: "false"
                          etcd-s3-skip-ssl-verify:
                            type: boolean
                            x-kubernetes-validations:
                            - message: etcd-s3-skip-ssl-verify is a server setting
                                that keeps an agent from starting; use serverConfig.etcdSnapshots.s3.skipSSLVerify
                                instead
                              rule: "false"
                          etcd-s3-timeout:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: etcd-s3-timeout is a server setting that keeps
                                an agent from starting; move it to serverConfig.extraConfig
                              rule: "false"
                          etcd-snapshot-compress:
                            type: boolean
                            x-kubernetes-validations:
                            - message: etcd-snapshot-compress is a server setting
                                that keeps an agent from starting; use serverConfig.etcdSnapshots.compress
                                instead
                              rule: "false"
                          etcd-snapshot-dir:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: etcd-snapshot-dir is a server setting that
                                keeps an agent from starting; use serverConfig.etcdSnapshots.dir
                                instead
                              rule: "false"
                          etcd-snapshot-name:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: etcd-snapshot-name is a server setting that
                                keeps an agent from starting; use serverConfig.etcdSnapshots.name
                                instead
                              rule: "false"
                          etcd-snapshot-reconcile-interval:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: etcd-snapshot-reconcile-interval is a server
                                setting that keeps an agent from starting; move it
                                to serverConfig.extraConfig
                              rule: "false"
                          etcd-snapshot-retention:
                            type: integer
                            x-kubernetes-validations:
                            - message: etcd-snapshot-retention is a server setting
                                that keeps an agent from starting; use serverConfig.etcdSnapshots.retention
                                instead
                              rule: "false"
                          etcd-snapshot-schedule-cron:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: etcd-snapshot-schedule-cron is a server setting
                                that keeps an agent from starting; use serverConfig.etcdSnapshots.schedule
                                instead
                              rule: "false"
                          flannel-backend:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: flannel-backend is a server setting that keeps
                                an agent from starting; use serverConfig.flannelBackend
                                instead
                              rule: "false"
                          flannel-external-ip:
                            type: boolean
                            x-kubernetes-validations:
                            - message: flannel-external-ip is a server setting that
                                keeps an agent from starting; use serverConfig.flannelExternalIP
                                instead
                              rule: "false"
                          flannel-ipv6-masq:
                            type: boolean
                            x-kubernetes-validations:
                            - message: flannel-ipv6-masq is a server setting that
                                keeps an agent from starting; use serverConfig.flannelIPv6Masq
                                instead
                              rule: "false"
                          helm-controller-arg:
                            items:
                              maxLength: 4096
                              type: string
                            maxItems: 256
                            type: array
                            x-kubernetes-validations:
                            - message: helm-controller-arg is a server setting that
                                keeps an agent from starting; move it to serverConfig.extraConfig
                              rule: "false"
                          helm-job-image:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: helm-job-image is a server setting that keeps
                                an agent from starting; move it to serverConfig.extraConfig
                              rule: "false"
                          https-listen-port:
                            type: integer
                            x-kubernetes-validations:
                            - message: https-listen-port is a server setting that
                                keeps an agent from starting; use serverConfig.httpsListenPort
                                instead
                              rule: "false"
                          kine-tls:
                            type: boolean
                            x-kubernetes-validations:
                            - message: kine-tls is a server setting that keeps an
                                agent from starting; move it to serverConfig.extraConfig
                              rule: "false"
                          kube-apiserver-arg:
                            items:
                              maxLength: 4096
                              type: string
                            maxItems: 256
                            type: array
                            x-kubernetes-validations:
                            - message: kube-apiserver-arg is a server setting that
                                keeps an agent from starting; use serverConfig.kubeAPIServerArg
                                instead
                              rule: "false"
                          kube-cloud-controller-arg:
                            items:
                              maxLength: 4096
                              type: string
                            maxItems: 256
                            type: array
                            x-kubernetes-validations:
                            - message: kube-cloud-controller-arg is a server setting
                                that keeps an agent from starting; move it to serverConfig.extraConfig
                              rule: "false"
                          kube-cloud-controller-manager-arg:
                            items:
                              maxLength: 4096
                              type: string
                            maxItems: 256
                            type: array
                            x-kubernetes-validations:
                            - message: kube-cloud-controller-manager-arg is a server
                                setting that keeps an agent from starting; move it
                                to serverConfig.extraConfig
                              rule: "false"
                          kube-controller-arg:
                            items:
                              maxLength: 4096
                              type: string
                            maxItems: 256
                            type: array
                            x-kubernetes-validations:
                            - message: kube-controller-arg is a server setting that
                                keeps an agent from starting; use serverConfig.kubeControllerManagerArgs
                                instead
                              rule: "false"
                          kube-controller-manager-arg:
                            items:
                              maxLength: 4096
                              type: string
                            maxItems: 256
                            type: array
                            x-kubernetes-validations:
                            - message: kube-controller-manager-arg is a server setting
                                that keeps an agent from starting; use serverConfig.kubeControllerManagerArgs
                                instead
                              rule: "false"
                          kube-proxy-arg:
                            items:
                              maxLength: 4096
                              type: string
                            maxItems: 256
                            type: array
                            x-kubernetes-validations:
                            - message: use agentConfig.kubeProxyArgs instead of kube-proxy-arg
                              rule: "false"
                          kube-scheduler-arg:
                            items:
                              maxLength: 4096
                              type: string
                            maxItems: 256
                            type: array
                            x-kubernetes-validations:
                            - message: kube-scheduler-arg is a server setting that
                                keeps an agent from starting; use serverConfig.kubeSchedulerArgs
                                instead
                              rule: "false"
                          kubelet-arg:
                            items:
                              maxLength: 4096
                              type: string
                            maxItems: 256
                            type: array
                            x-kubernetes-validations:
                            - message: use agentConfig.kubeletArgs instead of kubelet-arg
                              rule: "false"
                          node-label:
                            items:
                              maxLength: 4096
                              type: string
                            maxItems: 256
                            type: array
                            x-kubernetes-validations:
                            - message: use agentConfig.nodeLabels instead of node-label
                              rule: "false"
                          node-name:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: use agentConfig.nodeName instead of node-name
                              rule: "false"
                          node-taint:
                            items:
                              maxLength: 4096
                              type: string
                            maxItems: 256
                            type: array
                            x-kubernetes-validations:
                            - message: use agentConfig.nodeTaints instead of node-taint
                              rule: "false"
                          o:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: write-kubeconfig is a server setting that keeps
                                an agent from starting; move it to serverConfig.extraConfig
                              rule: "false"
                          private-registry:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: use agentConfig.privateRegistry instead of
                                private-registry
                              rule: "false"
                          rootless:
                            type: boolean
                            x-kubernetes-validations:
                            - message: 'remove rootless: the operator manages this
                                setting'
                              rule: "false"
                          s:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: 'remove server: machines join at the Cluster''s
                                spec.controlPlaneEndpoint'
                              rule: "false"
                          secrets-encryption:
                            type: boolean
                            x-kubernetes-validations:
                            - message: secrets-encryption is a server setting that
                                keeps an agent from starting; use serverConfig.secretsEncryption
                                instead
                              rule: "false"
                          secrets-encryption-provider:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: secrets-encryption-provider is a server setting
                                that keeps an agent from starting; use serverConfig.secretsEncryptionProvider
                                instead
                              rule: "false"
                          server:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: 'remove server: machines join at the Cluster''s
                                spec.controlPlaneEndpoint'
                              rule: "false"
                          service-cidr:
                            items:
                              maxLength: 4096
                              type: string
                            maxItems: 256
                            type: array
                            x-kubernetes-validations:
                            - message: service-cidr is a server setting that keeps
                                an agent from starting; use serverConfig.serviceCidr
                                instead
                              rule: "false"
                          service-node-port-range:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: service-node-port-range is a server setting
                                that keeps an agent from starting; use serverConfig.serviceNodePortRange
                                instead
                              rule: "false"
                          servicelb-namespace:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: servicelb-namespace is a server setting that
                                keeps an agent from starting; move it to serverConfig.extraConfig
                              rule: "false"
                          supervisor-metrics:
                            type: boolean
                            x-kubernetes-validations:
                            - message: supervisor-metrics is a server setting that
                                keeps an agent from starting; use serverConfig.supervisorMetrics
                                instead
                              rule: "false"
                          supervisor-port:
                            type: integer
                            x-kubernetes-validations:
                            - message: 'remove supervisor-port: the supervisor uses
                                the port of kube-apiserver, serverConfig.httpsListenPort'
                              rule: "false"
                          system-default-registry:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: system-default-registry is a server setting
                                that keeps an agent from starting; use serverConfig.systemDefaultRegistry
                                instead
                              rule: "false"
                          t:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: 'remove token: the token is in the Secret CLUSTER-token,
                                which you may create before the cluster'
                              rule: "false"
                          tls-san:
                            items:
                              maxLength: 4096
                              type: string
                            maxItems: 256
                            type: array
                            x-kubernetes-validations:
                            - message: tls-san is a server setting that keeps an agent
                                from starting; use serverConfig.tlsSan instead
                              rule: "false"
                          tls-san-security:
                            type: boolean
                            x-kubernetes-validations:
                            - message: tls-san-security is a server setting that keeps
                                an agent from starting; move it to serverConfig.extraConfig
                              rule: "false"
                          token:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: 'remove token: the token is in the Secret CLUSTER-token,
                                which you may create before the cluster'
                              rule: "false"
                          token-file:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: 'remove token-file: the token is in the Secret
                                CLUSTER-token, which you may create before the cluster'
                              rule: "false"
                          write-kubeconfig:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: write-kubeconfig is a server setting that keeps
                                an agent from starting; move it to serverConfig.extraConfig
                              rule: "false"
                          write-kubeconfig-group:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: write-kubeconfig-group is a server setting
                                that keeps an agent from starting; move it to serverConfig.extraConfig
                              rule: "false"
                          write-kubeconfig-mode:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: write-kubeconfig-mode is a server setting that
                                keeps an agent from starting; use serverConfig.writeKubeconfigMode
                                instead
                              rule: "false"
                        type: object
                        x-kubernetes-preserve-unknown-fields: true
                      flannelIface:
                        maxLength: 63
                        minLength: 1
                        type: string
                      kubeProxyArgs:
                        items:
                          maxLength: 4096
                          type: string
                        maxItems: 256
                        type: array
                        x-kubernetes-list-type: atomic
                      kubeletArgs:
                        items:
                          maxLength: 4096
                          type: string
                        maxItems: 256
                        type: array
                        x-kubernetes-list-type: atomic
                      kubeletConfiguration:
                        type: object
                        x-kubernetes-preserve-unknown-fields: true
                      nodeExternalIPs:
                        items:
                          maxLength: 253
                          type: string
                        maxItems: 2
                        minItems: 1
                        type: array
                        x-kubernetes-list-type: atomic
                        x-kubernetes-validations:
                        - message: each entry must be an IP address, a cloud-init
                            expression such as {{ ds.meta_data.public_ipv4 }}, or
                            a placeholder that the infrastructure provider replaces
                          rule: self.all(a, isIP(a) || a.matches('[{][{%]|[[]{3}|(^|[^{A-Z_$])[A-Z]+_[A-Z]'))
                      nodeIPs:
                        items:
                          maxLength: 253
                          type: string
                        maxItems: 2
                        minItems: 1
                        type: array
                        x-kubernetes-list-type: atomic
                        x-kubernetes-validations:
                        - message: each entry must be an IP address, a cloud-init
                            expression such as {{ ds.meta_data.local_ipv4 }}, or a
                            placeholder that the infrastructure provider replaces
                          rule: self.all(a, isIP(a) || a.matches('[{][{%]|[[]{3}|(^|[^{A-Z_$])[A-Z]+_[A-Z]'))
                      nodeLabels:
                        items:
                          maxLength: 512
                          type: string
                        maxItems: 100
                        type: array
                        x-kubernetes-list-type: atomic
                        x-kubernetes-validations:
                        - message: each entry must be key=value in Kubernetes label
                            syntax; the value may be empty
                          rule: self.all(l, l.contains('{{') || l.contains('{%') ||
                            l.contains('[[[') || l.matches('^(([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?=([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?)(,([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?=([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?)*$'))
                        - message: the kubelet cannot set this kubernetes.io or k8s.io
                            label, because the prefix is reserved; use your own prefix.
                            To set a node-restriction.kubernetes.io label, add it
                            to the Machine template's metadata, and Cluster API will
                            copy it to the Node
                          rule: '!self.exists(l, l.split(''='')[0].matches(''^([^/]*[.])?(kubernetes|k8s)[.]io/'')
                            && !l.startsWith(''node-role.kubernetes.io/'') && !l.split(''='')[0].matches(''^([^/]*[.])?(kubelet|node)[.]kubernetes[.]io/'')
                            && !(l.split(''='')[0] in [''kubernetes.io/hostname'',
                            ''kubernetes.io/arch'', ''kubernetes.io/os'', ''beta.kubernetes.io/arch'',
                            ''beta.kubernetes.io/os'', ''beta.kubernetes.io/instance-type'',
                            ''topology.kubernetes.io/zone'', ''topology.kubernetes.io/region'',
                            ''failure-domain.beta.kubernetes.io/zone'', ''failure-domain.beta.kubernetes.io/region'']))'
                        - message: the kubelet cannot set node-role.kubernetes.io
                            labels; add them to the Machine template's metadata instead,
                            and Cluster API will copy them to the Node
                          rule: '!self.exists(l, l.startsWith(''node-role.kubernetes.io/''))'
                      nodeName:
                        maxLength: 253
                        minLength: 1
                        type: string
                      nodeTaints:
                        items:
                          maxLength: 512
                          type: string
                        maxItems: 100
                        type: array
                        x-kubernetes-list-type: atomic
                        x-kubernetes-validations:
                        - message: each entry must be key=value:effect or key:effect,
                            with the effect NoSchedule, PreferNoSchedule or NoExecute
                          rule: self.all(t, t.contains('{{') || t.contains('{%') ||
                            t.contains('[[[') || t.matches('^(([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?(=([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?)?:(NoSchedule|PreferNoSchedule|NoExecute))(,([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?(=([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?)?:(NoSchedule|PreferNoSchedule|NoExecute))*$'))
                      privateRegistry:
                        maxLength: 512
                        minLength: 1
                        type: string
                      protectKernelDefaults:
                        type: boolean
                      providerID:
                        maxLength: 512
                        minLength: 1
                        type: string
                      registries:
                        properties:
                          content:
                            maxLength: 10240
                            minLength: 1
                            type: string
                          contentFrom:
                            properties:
                              secret:
                                properties:
                                  key:
                                    maxLength: 253
                                    minLength: 1
                                    type: string
                                  name:
                                    maxLength: 253
                                    minLength: 1
                                    type: string
                                required:
                                - key
                                - name
                                type: object
                            required:
                            - secret
                            type: object
                        type: object
                        x-kubernetes-validations:
                        - message: exactly one of content and contentFrom must be
                            set
                          rule: has(self.content) != has(self.contentFrom)
                      selinux:
                        type: boolean
                      withNodeID:
                        type: boolean
                    type: object
                    x-kubernetes-validations:
                    - message: set either providerID or provider-id in kubeletArgs,
                        not both
                      rule: '!has(self.providerID) || !has(self.kubeletArgs) || !self.kubeletArgs.exists(a,
                        a.startsWith(''provider-id=''))'
                    - message: set either cloudProvider or cloud-provider in kubeletArgs,
                        not both
                      rule: '!has(self.cloudProvider) || !has(self.kubeletArgs) ||
                        !self.kubeletArgs.exists(a, a.startsWith(''cloud-provider=''))'
                  cloudConfig:
                    minProperties: 1
                    properties:
                      additionalConfig:
                        maxLength: 65536
                        minLength: 1
                        type: string
                    type: object
                  commandFailurePolicy:
                    enum:
                    - Fail
                    - Ignore
                    type: string
                  commandShell:
                    enum:
                    - Separate
                    - Shared
                    type: string
                  compatibility:
                    enum:
                    - None
                    - ClusterAPIK3s
                    type: string
                  compression:
                    enum:
                    - gzip
                    type: string
                  files:
                    items:
                      properties:
                        append:
                          type: boolean
                        content:
                          maxLength: 10240
                          minLength: 1
                          type: string
                        contentFrom:
                          properties:
                            secret:
                              properties:
                                key:
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                name:
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                              required:
                              - key
                              - name
                              type: object
                          required:
                          - secret
                          type: object
                        encoding:
                          enum:
                          - base64
                          - gzip
                          - gzip+base64
                          type: string
                        owner:
                          maxLength: 256
                          minLength: 1
                          type: string
                        path:
                          maxLength: 512
                          minLength: 1
                          type: string
                          x-kubernetes-validations:
                          - message: path must be absolute
                            rule: self.startsWith('/')
                          - message: path must not contain //, /./ or /../, or end
                              with a slash
                            rule: '!self.endsWith(''/'') && !self.contains(''//'')
                              && !(self + ''/'').contains(''/./'') && !(self + ''/'').contains(''/../'')'
                          - message: path must not be /etc/rancher/k3s/config.yaml,
                              because the operator writes this file; put K3s settings
                              in serverConfig or agentConfig instead
                            rule: self != '/etc/rancher/k3s/config.yaml'
                        permissions:
                          maxLength: 5
                          minLength: 3
                          pattern: ^[0-7]{3,5}$
                          type: string
                      required:
                      - path
                      type: object
                      x-kubernetes-validations:
                      - message: content and contentFrom are mutually exclusive
                        rule: '!(has(self.content) && has(self.contentFrom))'
                      - message: encoding gzip cannot be used with inline content;
                          use encoding gzip+base64
                        rule: '!has(self.content) || !has(self.encoding) || self.encoding
                          != ''gzip'''
                    maxItems: 200
                    type: array
                    x-kubernetes-list-map-keys:
                    - path
                    x-kubernetes-list-type: map
                  format:
                    enum:
                    - cloud-config
                    - ignition
                    type: string
                  ignition:
                    minProperties: 1
                    properties:
                      additionalConfig:
                        maxLength: 65536
                        minLength: 1
                        type: string
                    type: object
                  install:
                    minProperties: 1
                    properties:
                      airGapped:
                        type: boolean
                      artifactURL:
                        maxLength: 2048
                        minLength: 8
                        pattern: ^https?://[^\s]+$
                        type: string
                        x-kubernetes-validations:
                        - message: artifactURL must end with /download, because older
                            K3s install scripts can only download from such a URL
                          rule: self.endsWith('/download')
                      caFile:
                        maxLength: 512
                        minLength: 2
                        pattern: ^(/[A-Za-z0-9_.-]+)+$
                        type: string
                      environment:
                        additionalProperties:
                          maxLength: 512
                          type: string
                        maxProperties: 20
                        minProperties: 1
                        type: object
                        x-kubernetes-validations:
                        - message: environment keys must start with INSTALL_K3S_;
                            put other K3s settings in serverConfig or agentConfig
                          rule: self.all(k, k.matches('^INSTALL_K3S_[A-Z0-9_]+$'))
                        - message: environment must not set INSTALL_K3S_VERSION or
                            INSTALL_K3S_{CHANNEL,COMMIT,PR,EXEC,NAME,TYPE,SKIP_START,SKIP_ENABLE,SKIP_DOWNLOAD,ARTIFACT_URL},
                            because the operator manages these variables; use airGapped
                            and artifactURL to control downloads
                          rule: '!self.exists(k, k in [''INSTALL_K3S_VERSION'', ''INSTALL_K3S_CHANNEL'',
                            ''INSTALL_K3S_COMMIT'', ''INSTALL_K3S_PR'', ''INSTALL_K3S_EXEC'',
                            ''INSTALL_K3S_NAME'', ''INSTALL_K3S_TYPE'', ''INSTALL_K3S_SKIP_START'',
                            ''INSTALL_K3S_SKIP_ENABLE'', ''INSTALL_K3S_SKIP_DOWNLOAD'',
                            ''INSTALL_K3S_ARTIFACT_URL''])'
                      scriptPath:
                        maxLength: 512
                        minLength: 2
                        pattern: ^(/[A-Za-z0-9_.-]+)+$
                        type: string
                      scriptSHA256:
                        maxLength: 64
                        minLength: 64
                        pattern: ^[0-9a-f]{64}$
                        type: string
                      scriptURL:
                        maxLength: 2048
                        minLength: 8
                        pattern: ^https?://[^\s]+$
                        type: string
                    type: object
                    x-kubernetes-validations:
                    - message: scriptURL and scriptPath are mutually exclusive
                      rule: '!has(self.scriptURL) || !has(self.scriptPath)'
                    - message: scriptURL and artifactURL cannot be set when airGapped
                        is true; use scriptPath for a local install script
                      rule: '!has(self.airGapped) || !self.airGapped || !(has(self.scriptURL)
                        || has(self.artifactURL))'
                  joinToken:
                    enum:
                    - Shared
                    - PerMachine
                    type: string
                  postK3sCommands:
                    items:
                      maxLength: 10240
                      minLength: 1
                      type: string
                    maxItems: 1000
                    type: array
                    x-kubernetes-list-type: atomic
                  preK3sCommands:
                    items:
                      maxLength: 10240
                      minLength: 1
                      type: string
                    maxItems: 1000
                    type: array
                    x-kubernetes-list-type: atomic
                  profile:
                    enum:
                    - cis
                    type: string
                  proxy:
                    minProperties: 1
                    properties:
                      httpProxy:
                        maxLength: 2048
                        minLength: 1
                        type: string
                      httpsProxy:
                        maxLength: 2048
                        minLength: 1
                        type: string
                      noProxy:
                        items:
                          maxLength: 253
                          minLength: 1
                          pattern: ^[^\s,]+$
                          type: string
                        maxItems: 100
                        type: array
                        x-kubernetes-list-type: set
                    type: object
                  serverConfig:
                    properties:
                      advertiseAddress:
                        maxLength: 253
                        minLength: 2
                        type: string
                        x-kubernetes-validations:
                        - message: advertiseAddress must be an IP address, a cloud-init
                            expression such as {{ ds.meta_data.local_ipv4 }}, or a
                            placeholder that the infrastructure provider replaces
                          rule: isIP(self) || self.matches('[{][{%]|[[]{3}|(^|[^{A-Z_$])[A-Z]+_[A-Z]')
                      advertisePort:
                        format: int32
                        maximum: 65535
                        minimum: 1
                        type: integer
                      bindAddress:
                        maxLength: 253
                        minLength: 2
                        type: string
                        x-kubernetes-validations:
                        - message: bindAddress must be an IP address such as 0.0.0.0,
                            a cloud-init expression such as {{ ds.meta_data.local_ipv4
                            }}, or a placeholder that the infrastructure provider
                            replaces
                          rule: isIP(self) || self.matches('[{][{%]|[[]{3}|(^|[^{A-Z_$])[A-Z]+_[A-Z]')
                      cloudProviderName:
                        type: string
                        x-kubernetes-validations:
                        - message: cluster-api-k3s defines its own, incompatible v1beta3
                            API, which this operator cannot convert. Keep or reinstall
                            cluster-api-k3s; see https://github.com/capk3s/capk3s/blob/main/docs/coming-from-cluster-api-k3s.md#its-api-version-v1beta3
                          rule: "false"
                      clusterCidr:
                        items:
                          maxLength: 49
                          type: string
                        maxItems: 2
                        minItems: 1
                        type: array
                        x-kubernetes-list-type: atomic
                        x-kubernetes-validations:
                        - message: each entry must be a CIDR, for example 10.42.0.0/16
                          rule: self.all(c, isCIDR(c))
                        - message: must contain at most one IPv4 CIDR and one IPv6
                            CIDR
                          rule: self.size() < 2 || !self.all(c, isCIDR(c)) || cidr(self[0]).ip().family()
                            != cidr(self[1]).ip().family()
                      clusterDNS:
                        items:
                          maxLength: 45
                          type: string
                        maxItems: 2
                        minItems: 1
                        type: array
                        x-kubernetes-list-type: atomic
                        x-kubernetes-validations:
                        - message: each entry must be an IP address, for example 10.43.0.10
                          rule: self.all(a, isIP(a))
                      clusterDomain:
                        maxLength: 253
                        minLength: 1
                        type: string
                      datastore:
                        properties:
                          endpoint:
                            maxLength: 4096
                            minLength: 1
                            type: string
                          endpointFrom:
                            properties:
                              secret:
                                properties:
                                  key:
                                    maxLength: 253
                                    minLength: 1
                                    type: string
                                  name:
                                    maxLength: 253
                                    minLength: 1
                                    type: string
                                required:
                                - key
                                - name
                                type: object
                            required:
                            - secret
                            type: object
                          tlsSecret:
                            properties:
                              name:
                                maxLength: 253
                                minLength: 1
                                type: string
                            required:
                            - name
                            type: object
                        type: object
                        x-kubernetes-validations:
                        - message: exactly one of endpoint and endpointFrom must be
                            set
                          rule: has(self.endpoint) != has(self.endpointFrom)
                      disableCloudController:
                        type: boolean
                      disableComponents:
                        items:
                          maxLength: 63
                          minLength: 1
                          type: string
                        maxItems: 20
                        type: array
                        x-kubernetes-list-type: set
                      disableHelmController:
                        type: boolean
                      disableKubeProxy:
                        type: boolean
                      disableNetworkPolicy:
                        type: boolean
                      egressSelectorMode:
                        enum:
                        - agent
                        - cluster
                        - pod
                        - disabled
                        type: string
                      embeddedRegistry:
                        type: boolean
                      etcdArgs:
                        items:
                          maxLength: 4096
                          type: string
                        maxItems: 256
                        type: array
                        x-kubernetes-list-type: atomic
                      etcdExposeMetrics:
                        type: boolean
                      etcdProxyImage:
                        type: string
                        x-kubernetes-validations:
                        - message: cluster-api-k3s defines its own, incompatible v1beta3
                            API, which this operator cannot convert. Keep or reinstall
                            cluster-api-k3s; see https://github.com/capk3s/capk3s/blob/main/docs/coming-from-cluster-api-k3s.md#its-api-version-v1beta3
                          rule: "false"
                      etcdSnapshots:
                        minProperties: 1
                        properties:
                          compress:
                            type: boolean
                          dir:
                            maxLength: 512
                            minLength: 1
                            type: string
                          disabled:
                            type: boolean
                          name:
                            maxLength: 128
                            minLength: 1
                            type: string
                          retention:
                            format: int32
                            maximum: 10000
                            minimum: 1
                            type: integer
                          s3:
                            properties:
                              bucket:
                                maxLength: 253
                                minLength: 1
                                type: string
                              bucketLookupType:
                                enum:
                                - auto
                                - dns
                                - path
                                type: string
                              endpoint:
                                maxLength: 512
                                minLength: 1
                                type: string
                              folder:
                                maxLength: 512
                                minLength: 1
                                type: string
                              insecure:
                                type: boolean
                              proxy:
                                maxLength: 2048
                                minLength: 1
                                type: string
                              region:
                                maxLength: 128
                                minLength: 1
                                type: string
                              retention:
                                format: int32
                                maximum: 10000
                                minimum: 1
                                type: integer
                              secret:
                                properties:
                                  name:
                                    maxLength: 253
                                    minLength: 1
                                    type: string
                                required:
                                - name
                                type: object
                              skipSSLVerify:
                                type: boolean
                            required:
                            - bucket
                            type: object
                          schedule:
                            maxLength: 128
                            minLength: 1
                            type: string
                        type: object
                      extraConfig:
                        maxProperties: 100
                        properties:
                          advertise-address:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: use serverConfig.advertiseAddress instead of
                                advertise-address
                              rule: "false"
                          advertise-port:
                            type: integer
                            x-kubernetes-validations:
                            - message: use serverConfig.advertisePort instead of advertise-port
                              rule: "false"
                          agent-token:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: 'remove agent-token: the workers'' token is
                                the key agent-token of the Secret CLUSTER-token'
                              rule: "false"
                          agent-token-file:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: 'remove agent-token-file: the workers'' token
                                is the key agent-token of the Secret CLUSTER-token'
                              rule: "false"
                          bind-address:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: use serverConfig.bindAddress instead of bind-address
                              rule: "false"
                          c:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: 'remove config: the operator manages this setting'
                              rule: "false"
                          cluster-cidr:
                            items:
                              maxLength: 4096
                              type: string
                            maxItems: 256
                            type: array
                            x-kubernetes-validations:
                            - message: use serverConfig.clusterCidr instead of cluster-cidr
                              rule: "false"
                          cluster-dns:
                            items:
                              maxLength: 4096
                              type: string
                            maxItems: 256
                            type: array
                            x-kubernetes-validations:
                            - message: use serverConfig.clusterDNS instead of cluster-dns
                              rule: "false"
                          cluster-domain:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: use serverConfig.clusterDomain instead of cluster-domain
                              rule: "false"
                          cluster-init:
                            type: boolean
                            x-kubernetes-validations:
                            - message: 'remove cluster-init: the operator decides
                                which machine initializes the cluster'
                              rule: "false"
                          cluster-reset:
                            type: boolean
                            x-kubernetes-validations:
                            - message: 'remove cluster-reset: it would remove all
                                other servers from etcd'
                              rule: "false"
                          cluster-reset-restore-path:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: 'remove cluster-reset-restore-path: it would
                                remove all other servers from etcd'
                              rule: "false"
                          config:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: 'remove config: the operator manages this setting'
                              rule: "false"
                          datastore-endpoint:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: datastore-endpoint must not be empty; remove
                                it to use the embedded etcd
                              rule: self != ''
                          disable:
                            items:
                              maxLength: 4096
                              type: string
                            maxItems: 256
                            type: array
                            x-kubernetes-validations:
                            - message: use serverConfig.disableComponents instead
                                of disable
                              rule: "false"
                          disable-agent:
                            type: boolean
                            x-kubernetes-validations:
                            - message: 'remove disable-agent: the operator manages
                                this setting'
                              rule: "false"
                          disable-apiserver:
                            type: boolean
                            x-kubernetes-validations:
                            - message: 'remove disable-apiserver: the operator manages
                                this setting'
                              rule: "false"
                          disable-apiserver-lb:
                            type: boolean
                            x-kubernetes-validations:
                            - message: disable-apiserver-lb is an agent setting; move
                                it to agentConfig.extraConfig
                              rule: "false"
                          disable-cloud-controller:
                            type: boolean
                            x-kubernetes-validations:
                            - message: use serverConfig.disableCloudController instead
                                of disable-cloud-controller
                              rule: "false"
                          disable-controller-manager:
                            type: boolean
                            x-kubernetes-validations:
                            - message: 'remove disable-controller-manager: the operator
                                manages this setting'
                              rule: "false"
                          disable-etcd:
                            type: boolean
                            x-kubernetes-validations:
                            - message: 'remove disable-etcd: the operator manages
                                this setting'
                              rule: "false"
                          disable-helm-controller:
                            type: boolean
                            x-kubernetes-validations:
                            - message: use serverConfig.disableHelmController instead
                                of disable-helm-controller
                              rule: "false"
                          disable-kube-proxy:
                            type: boolean
                            x-kubernetes-validations:
                            - message: use serverConfig.disableKubeProxy instead of
                                disable-kube-proxy
                              rule: "false"
                          disable-network-policy:
                            type: boolean
                            x-kubernetes-validations:
                            - message: use serverConfig.disableNetworkPolicy instead
                                of disable-network-policy
                              rule: "false"
                          egress-selector-mode:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: use serverConfig.egressSelectorMode instead
                                of egress-selector-mode
                              rule: "false"
                          embedded-registry:
                            type: boolean
                            x-kubernetes-validations:
                            - message: use serverConfig.embeddedRegistry instead of
                                embedded-registry
                              rule: "false"
                          etcd-arg:
                            items:
                              maxLength: 4096
                              type: string
                            maxItems: 256
                            type: array
                            x-kubernetes-validations:
                            - message: use serverConfig.etcdArgs instead of etcd-arg
                              rule: "false"
                          flannel-backend:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: use serverConfig.flannelBackend instead of
                                flannel-backend
                              rule: "false"
                          flannel-external-ip:
                            type: boolean
                            x-kubernetes-validations:
                            - message: use serverConfig.flannelExternalIP instead
                                of flannel-external-ip
                              rule: "false"
                          flannel-ipv6-masq:
                            type: boolean
                            x-kubernetes-validations:
                            - message: use serverConfig.flannelIPv6Masq instead of
                                flannel-ipv6-masq
                              rule: "false"
                          https-listen-port:
                            type: integer
                            x-kubernetes-validations:
                            - message: use serverConfig.httpsListenPort instead of
                                https-listen-port
                              rule: "false"
                          kube-apiserver-arg:
                            items:
                              maxLength: 4096
                              type: string
                            maxItems: 256
                            type: array
                            x-kubernetes-validations:
                            - message: use serverConfig.kubeAPIServerArg instead of
                                kube-apiserver-arg
                              rule: "false"
                          kube-controller-arg:
                            items:
                              maxLength: 4096
                              type: string
                            maxItems: 256
                            type: array
                            x-kubernetes-validations:
                            - message: use serverConfig.kubeControllerManagerArgs
                                instead of kube-controller-arg
                              rule: "false"
                          kube-controller-manager-arg:
                            items:
                              maxLength: 4096
                              type: string
                            maxItems: 256
                            type: array
                            x-kubernetes-validations:
                            - message: use serverConfig.kubeControllerManagerArgs
                                instead of kube-controller-manager-arg
                              rule: "false"
                          kube-proxy-arg:
                            items:
                              maxLength: 4096
                              type: string
                            maxItems: 256
                            type: array
                            x-kubernetes-validations:
                            - message: use agentConfig.kubeProxyArgs instead of kube-proxy-arg
                              rule: "false"
                          kube-scheduler-arg:
                            items:
                              maxLength: 4096
                              type: string
                            maxItems: 256
                            type: array
                            x-kubernetes-validations:
                            - message: use serverConfig.kubeSchedulerArgs instead
                                of kube-scheduler-arg
                              rule: "false"
                          kubelet-arg:
                            items:
                              maxLength: 4096
                              type: string
                            maxItems: 256
                            type: array
                            x-kubernetes-validations:
                            - message: use agentConfig.kubeletArgs instead of kubelet-arg
                              rule: "false"
                          node-label:
                            items:
                              maxLength: 4096
                              type: string
                            maxItems: 256
                            type: array
                            x-kubernetes-validations:
                            - message: use agentConfig.nodeLabels instead of node-label
                              rule: "false"
                          node-name:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: use agentConfig.nodeName instead of node-name
                              rule: "false"
                          node-taint:
                            items:
                              maxLength: 4096
                              type: string
                            maxItems: 256
                            type: array
                            x-kubernetes-validations:
                            - message: use agentConfig.nodeTaints instead of node-taint
                              rule: "false"
                          private-registry:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: use agentConfig.privateRegistry instead of
                                private-registry
                              rule: "false"
                          rootless:
                            type: boolean
                            x-kubernetes-validations:
                            - message: 'remove rootless: the operator manages this
                                setting'
                              rule: "false"
                          s:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: 'remove server: machines join at the Cluster''s
                                spec.controlPlaneEndpoint'
                              rule: "false"
                          secrets-encryption:
                            type: boolean
                            x-kubernetes-validations:
                            - message: use serverConfig.secretsEncryption instead
                                of secrets-encryption
                              rule: "false"
                          secrets-encryption-provider:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: use serverConfig.secretsEncryptionProvider
                                instead of secrets-encryption-provider
                              rule: "false"
                          server:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: 'remove server: machines join at the Cluster''s
                                spec.controlPlaneEndpoint'
                              rule: "false"
                          service-cidr:
                            items:
                              maxLength: 4096
                              type: string
                            maxItems: 256
                            type: array
                            x-kubernetes-validations:
                            - message: use serverConfig.serviceCidr instead of service-cidr
                              rule: "false"
                          supervisor-metrics:
                            type: boolean
                            x-kubernetes-validations:
                            - message: use serverConfig.supervisorMetrics instead
                                of supervisor-metrics
                              rule: "false"
                          supervisor-port:
                            type: integer
                            x-kubernetes-validations:
                            - message: 'remove supervisor-port: the supervisor uses
                                the port of kube-apiserver, serverConfig.httpsListenPort'
                              rule: "false"
                          system-default-registry:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: use serverConfig.systemDefaultRegistry instead
                                of system-default-registry
                              rule: "false"
                          t:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: 'remove token: the token is in the Secret CLUSTER-token,
                                which you may create before the cluster'
                              rule: "false"
                          tls-san:
                            items:
                              maxLength: 4096
                              type: string
                            maxItems: 256
                            type: array
                            x-kubernetes-validations:
                            - message: use serverConfig.tlsSan instead of tls-san
                              rule: "false"
                          token:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: 'remove token: the token is in the Secret CLUSTER-token,
                                which you may create before the cluster'
                              rule: "false"
                          token-file:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: 'remove token-file: the token is in the Secret
                                CLUSTER-token, which you may create before the cluster'
                              rule: "false"
                        type: object
                        x-kubernetes-preserve-unknown-fields: true
                      flannelBackend:
                        enum:
                        - none
                        - vxlan
                        - host-gw
                        - wireguard-native
                        type: string
                      flannelExternalIP:
                        type: boolean
                      flannelIPv6Masq:
                        type: boolean
                      httpsListenPort:
                        format: int32
                        maximum: 65535
                        minimum: 1
                        type: integer
                      kubeAPIServerArg:
                        items:
                          maxLength: 4096
                          type: string
                        maxItems: 256
                        type: array
                        x-kubernetes-list-type: atomic
                      kubeControllerManagerArgs:
                        items:
                          maxLength: 4096
                          type: string
                        maxItems: 256
                        type: array
                        x-kubernetes-list-type: atomic
                      kubeSchedulerArgs:
                        items:
                          maxLength: 4096
                          type: string
                        maxItems: 256
                        type: array
                        x-kubernetes-list-type: atomic
                      secretsEncryption:
                        type: boolean
                      secretsEncryptionProvider:
                        enum:
                        - aescbc
                        - secretbox
                        type: string
                      serviceCidr:
                        items:
                          maxLength: 49
                          type: string
                        maxItems: 2
                        minItems: 1
                        type: array
                        x-kubernetes-list-type: atomic
                        x-kubernetes-validations:
                        - message: each entry must be a CIDR, for example 10.43.0.0/16
                          rule: self.all(c, isCIDR(c))
                        - message: must contain at most one IPv4 CIDR and one IPv6
                            CIDR
                          rule: self.size() < 2 || !self.all(c, isCIDR(c)) || cidr(self[0]).ip().family()
                            != cidr(self[1]).ip().family()
                      serviceNodePortRange:
                        maxLength: 11
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: must be a range of ports, for example 30000-32767
                          rule: self.matches('^[0-9]{1,5}([-+][0-9]{1,5})?$')
                      supervisorMetrics:
                        type: boolean
                      systemDefaultRegistry:
                        maxLength: 512
                        minLength: 1
                        type: string
                      tlsSan:
                        items:
                          maxLength: 253
                          minLength: 1
                          type: string
                        maxItems: 100
                        type: array
                        x-kubernetes-list-type: set
                      writeKubeconfigMode:
                        maxLength: 4
                        minLength: 3
                        pattern: ^[0-7]{3,4}$
                        type: string
                    type: object
                    x-kubernetes-validations:
                    - message: clusterCidr and serviceCidr must have the same IP families
                        in the same order
                      rule: '!has(self.clusterCidr) || !has(self.serviceCidr) || !self.clusterCidr.all(c,
                        isCIDR(c)) || !self.serviceCidr.all(c, isCIDR(c)) || self.clusterCidr.map(c,
                        cidr(c).ip().family()) == self.serviceCidr.map(c, cidr(c).ip().family())'
                    - message: clusterCidr and serviceCidr must not overlap
                      rule: '!has(self.clusterCidr) || !has(self.serviceCidr) || !self.clusterCidr.all(c,
                        isCIDR(c)) || !self.serviceCidr.all(c, isCIDR(c)) || !self.clusterCidr.exists(p,
                        self.serviceCidr.exists(s, cidr(p).containsCIDR(s) || cidr(s).containsCIDR(p)))'
                    - message: clusterDNS must be within serviceCidr, unless disableComponents
                        includes coredns
                      rule: '!has(self.clusterDNS) || !has(self.serviceCidr) || !self.clusterDNS.all(a,
                        isIP(a)) || !self.serviceCidr.all(c, isCIDR(c)) || has(self.disableComponents)
                        && self.disableComponents.exists(d, d.contains(''coredns''))
                        || self.clusterDNS.all(a, self.serviceCidr.exists(c, cidr(c).containsIP(a)))'
                    - message: etcdArgs, etcdSnapshots and etcdExposeMetrics apply
                        only to the embedded etcd and cannot be set with datastore
                      rule: '!has(self.datastore) || !(has(self.etcdArgs) || has(self.etcdSnapshots)
                        || has(self.etcdExposeMetrics))'
                  version:
                    type: string
                    x-kubernetes-validations:
                    - message: cluster-api-k3s defines its own, incompatible v1beta3
                        API, which this operator cannot convert. Keep or reinstall
                        cluster-api-k3s; see https://github.com/capk3s/capk3s/blob/main/docs/coming-from-cluster-api-k3s.md#its-api-version-v1beta3
                      rule: "false"
                type: object
                x-kubernetes-validations:
                - message: compression can only be set when format is cloud-config
                  rule: '!has(self.compression) || !has(self.format) || self.format
                    == ''cloud-config'''
                - message: cloudConfig can only be set when format is cloud-config
                  rule: '!has(self.cloudConfig) || !has(self.format) || self.format
                    == ''cloud-config'''
                - message: ignition can only be set when format is ignition
                  rule: '!has(self.ignition) || has(self.format) && self.format ==
                    ''ignition'''
              machineNaming:
                properties:
                  template:
                    maxLength: 512
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: must contain {{ .random }}, so that Machine names are
                        unique
                      rule: self.matches('\\{\\{-?\\s*\\.random\\s*-?\\}\\}')
                  validation:
                    enum:
                    - Strict
                    - Relaxed
                    type: string
                type: object
              machineTemplate:
                properties:
                  metadata:
                    minProperties: 1
                    properties:
                      annotations:
                        additionalProperties:
                          type: string
                        type: object
                      labels:
                        additionalProperties:
                          type: string
                        type: object
                    type: object
                  spec:
                    properties:
                      deletion:
                        properties:
                          nodeDeletionTimeoutSeconds:
                            format: int32
                            maximum: 2147483647
                            minimum: 0
                            type: integer
                          nodeDrainTimeoutSeconds:
                            format: int32
                            maximum: 2147483647
                            minimum: 0
                            type: integer
                          nodeVolumeDetachTimeoutSeconds:
                            format: int32
                            maximum: 2147483647
                            minimum: 0
                            type: integer
                        type: object
                      infrastructureRef:
                        properties:
                          apiGroup:
                            maxLength: 253
                            minLength: 1
                            pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                            type: string
                          kind:
                            maxLength: 63
                            minLength: 1
                            pattern: ^[a-zA-Z]([-a-zA-Z0-9]*[a-zA-Z0-9])?$
                            type: string
                          name:
                            maxLength: 253
                            minLength: 1
                            pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                            type: string
                        required:
                        - apiGroup
                        - kind
                        - name
                        type: object
                      readinessGates:
                        items:
                          properties:
                            conditionType:
                              maxLength: 316
                              minLength: 1
                              pattern: ^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$
                              type: string
                            polarity:
                              enum:
                              - Positive
                              - Negative
                              type: string
                          required:
                          - conditionType
                          type: object
                        maxItems: 32
                        type: array
                        x-kubernetes-list-map-keys:
                        - conditionType
                        x-kubernetes-list-type: map
                      taints:
                        items:
                          properties:
                            effect:
                              enum:
                              - NoSchedule
                              - PreferNoSchedule
                              - NoExecute
                              type: string
                            key:
                              maxLength: 317
                              minLength: 1
                              pattern: ^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*\/)?([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]$
                              type: string
                            propagation:
                              enum:
                              - Always
                              - OnInitialization
                              type: string
                            value:
                              maxLength: 63
                              minLength: 1
                              pattern: ^(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?$
                              type: string
                          required:
                          - effect
                          - key
                          - propagation
                          type: object
                        maxItems: 64
                        type: array
                        x-kubernetes-list-map-keys:
                        - key
                        - effect
                        x-kubernetes-list-type: map
                    required:
                    - infrastructureRef
                    type: object
                required:
                - spec
                type: object
              nodeTasks:
                minProperties: 1
                properties:
                  imageDigests:
                    items:
                      properties:
                        digest:
                          maxLength: 71
                          minLength: 71
                          pattern: ^sha256:[0-9a-f]{64}$
                          type: string
                        version:
                          maxLength: 64
                          minLength: 1
                          pattern: ^v[0-9]+\.[0-9]+\.[0-9]+(-[0-9A-Za-z.]+)?\+k3s[0-9]+$
                          type: string
                      required:
                      - digest
                      - version
                      type: object
                    maxItems: 32
                    minItems: 1
                    type: array
                    x-kubernetes-list-map-keys:
                    - version
                    x-kubernetes-list-type: map
                  imageRepository:
                    maxLength: 255
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: imageRepository must be an image name without a tag
                        or digest, for example registry.example.com/rancher/k3s-upgrade
                      rule: self.matches('^([A-Za-z0-9.-]+(:[0-9]+)?/)?[a-z0-9][a-z0-9._/-]*$')
                type: object
              proxyURLFrom:
                properties:
                  secret:
                    properties:
                      key:
                        maxLength: 253
                        minLength: 1
                        type: string
                      name:
                        maxLength: 253
                        minLength: 1
                        type: string
                    required:
                    - key
                    - name
                    type: object
                required:
                - secret
                type: object
              remediation:
                properties:
                  maxRetry:
                    format: int32
                    maximum: 2147483647
                    minimum: 0
                    type: integer
                  minHealthyPeriodSeconds:
                    format: int32
                    maximum: 2147483647
                    minimum: 0
                    type: integer
                  retryPeriodSeconds:
                    format: int32
                    maximum: 2147483647
                    minimum: 0
                    type: integer
                type: object
              remediationStrategy:
                type: object
                x-kubernetes-preserve-unknown-fields: true
                x-kubernetes-validations:
                - message: cluster-api-k3s defines its own, incompatible v1beta3 API,
                    which this operator cannot convert. Keep or reinstall cluster-api-k3s;
                    see https://github.com/capk3s/capk3s/blob/main/docs/coming-from-cluster-api-k3s.md#its-api-version-v1beta3
                  rule: "false"
              replicas:
                default: 1
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
                x-kubernetes-validations:
                - message: replicas must be 1 or more; to remove all servers, delete
                    the Cluster, which also deletes its data
                  rule: self >= 1
              restore:
                properties:
                  discardCurrentData:
                    type: boolean
                  ignoreTokenHash:
                    type: boolean
                  requestedAt:
                    format: date-time
                    pattern: ^[0-9-]{10}T[0-9:]{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                    type: string
                  snapshot:
                    maxLength: 512
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: snapshot must be an absolute file path, or the name
                        of an S3 snapshot without the folder; set the S3 folder in
                        etcdSnapshots.s3.folder
                      rule: self.startsWith('/') || !self.contains('/')
                required:
                - requestedAt
                - snapshot
                type: object
              rollout:
                properties:
                  after:
                    format: date-time
                    pattern: ^[0-9-]{10}T[0-9:]{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                    type: string
                  before:
                    properties:
                      certificatesExpiryDays:
                        format: int32
                        maximum: 2147483647
                        minimum: 7
                        type: integer
                      validation:
                        enum:
                        - Strict
                        - Relaxed
                        type: string
                    type: object
                  rotateCAsAfter:
                    format: date-time
                    pattern: ^[0-9-]{10}T[0-9:]{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                    type: string
                  rotateTokensAfter:
                    format: date-time
                    pattern: ^[0-9-]{10}T[0-9:]{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                    type: string
                  snapshotPolicy:
                    enum:
                    - MinorUpgrade
                    - Always
                    - Never
                    type: string
                  strategy:
                    properties:
                      inPlace:
                        minProperties: 1
                        properties:
                          databaseRewind:
                            enum:
                            - Never
                            - IfRequired
                            type: string
                          fallback:
                            enum:
                            - Never
                            - Replace
                            type: string
                          timeoutSeconds:
                            format: int32
                            maximum: 3600
                            minimum: 60
                            type: integer
                        type: object
                      rollingUpdate:
                        properties:
                          maxSurge:
                            anyOf:
                            - type: integer
                            - type: string
                            x-kubernetes-int-or-string: true
                            x-kubernetes-validations:
                            - message: maxSurge must be the number 0 or 1
                              rule: self == 0 || self == 1
                        type: object
                      type:
                        enum:
                        - RollingUpdate
                        - InPlace
                        type: string
                    type: object
                    x-kubernetes-validations:
                    - fieldPath: .inPlace
                      message: inPlace can only be set when type is InPlace
                      rule: '!has(self.inPlace) || has(self.type) && self.type ==
                        ''InPlace'''
                type: object
              suppliedSecrets:
                items:
                  enum:
                  - Token
                  - CertificateAuthorities
                  type: string
                maxItems: 2
                minItems: 1
                type: array
                x-kubernetes-list-type: set
              version:
                maxLength: 64
                minLength: 1
                type: string
                x-kubernetes-validations:
                - message: version must be a K3s release with a leading v and the
                    +k3s suffix, for example v1.36.5+k3s1
                  rule: self.matches('^v(0|[1-9][0-9]{0,2})([.](0|[1-9][0-9]{0,2})){2}(-rc[0-9]{1,2})?[+]k3s[1-9][0-9]{0,2}$')
            required:
            - machineTemplate
            - version
            type: object
            x-kubernetes-validations:
            - fieldPath: .replicas
              message: replicas must be odd with the embedded etcd, because an even
                number adds no fault tolerance; use 1, 3 or 5, or set kthreesConfigSpec.serverConfig.datastore
              optionalOldSelf: true
              rule: '!has(self.replicas) || self.replicas % 2 == 1 || self.?kthreesConfigSpec.?serverConfig.?datastore.hasValue()
                || self.?kthreesConfigSpec.?serverConfig.?extraConfig.?datastore__dash__endpoint.hasValue()
                || oldSelf.?replicas.orValue(1) == self.replicas || has(self.kthreesConfigSpec)
                && has(self.kthreesConfigSpec.files) && self.kthreesConfigSpec.files.exists(f,
                f.path.startsWith(''/etc/rancher/k3s/config.yaml.d/'') && (!has(f.content)
                || has(f.encoding) || f.content.contains(''datastore-endpoint'')))'
            - message: a control plane cannot switch between the embedded etcd and
                an external datastore; create a new cluster and migrate the workloads
              rule: (self.?kthreesConfigSpec.?serverConfig.?datastore.hasValue() ||
                self.?kthreesConfigSpec.?serverConfig.?extraConfig.?datastore__dash__endpoint.hasValue())
                == (oldSelf.?kthreesConfigSpec.?serverConfig.?datastore.hasValue()
                || oldSelf.?kthreesConfigSpec.?serverConfig.?extraConfig.?datastore__dash__endpoint.hasValue())
                || has(self.kthreesConfigSpec) && has(self.kthreesConfigSpec.files)
                && self.kthreesConfigSpec.files.exists(f, f.path.startsWith('/etc/rancher/k3s/config.yaml.d/')
                && (!has(f.content) || has(f.encoding) || f.content.contains('datastore-endpoint')))
                || has(oldSelf.kthreesConfigSpec) && has(oldSelf.kthreesConfigSpec.files)
                && oldSelf.kthreesConfigSpec.files.exists(f, f.path.startsWith('/etc/rancher/k3s/config.yaml.d/')
                && (!has(f.content) || has(f.encoding) || f.content.contains('datastore-endpoint')))
            - fieldPath: .restore
              message: restore is supported only with the embedded etcd; restore an
                external datastore with its own tools
              rule: '!has(self.restore) || !(self.?kthreesConfigSpec.?serverConfig.?datastore.hasValue()
                || self.?kthreesConfigSpec.?serverConfig.?extraConfig.?datastore__dash__endpoint.hasValue())'
            - message: maxSurge 0 requires at least 3 replicas, because a rollout
                then deletes each server before creating its replacement; to run fewer
                replicas, set rollout.strategy.rollingUpdate.maxSurge to 1
              rule: self.?rollout.?strategy.?rollingUpdate.?maxSurge.orValue(1) !=
                0 || self.?replicas.orValue(1) >= 3 || self.?rollout.?strategy.?type.orValue('RollingUpdate')
                == 'InPlace'
            - message: nodeName must be unique per machine; omit it, or use an expression
                such as {{ ds.meta_data.local_hostname }}
              optionalOldSelf: true
              rule: '!has(self.kthreesConfigSpec) || !has(self.kthreesConfigSpec.agentConfig)
                || !has(self.kthreesConfigSpec.agentConfig.nodeName) || self.kthreesConfigSpec.agentConfig.nodeName.matches(''[{][{%]|[[]{3}|(^|[^{A-Z_$])[A-Z]+_[A-Z]'')
                || oldSelf.?kthreesConfigSpec.?agentConfig.?nodeName.orValue("") ==
                self.kthreesConfigSpec.agentConfig.nodeName'
            - fieldPath: .kthreesConfigSpec.joinToken
              message: joinToken cannot be PerMachine, because servers join with the
                server token; set it on the workers' KThreesConfigTemplate
              rule: self.?kthreesConfigSpec.?joinToken.orValue('Shared') != 'PerMachine'
          status:
            default:
              observedGeneration: -1
            minProperties: 1
            properties:
              availableReplicas:
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              conditions:
                items:
                  properties:
                    lastTransitionTime:
                      format: date-time
                      pattern: ^[0-9-]{10}T[0-9:]{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                      type: string
                    message:
                      maxLength: 32768
                      type: string
                    observedGeneration:
                      format: int64
                      minimum: 0
                      type: integer
                    reason:
                      maxLength: 1024
                      minLength: 1
                      pattern: ^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$
                      type: string
                    status:
                      enum:
                      - "True"
                      - "False"
                      - Unknown
                      type: string
                    type:
                      maxLength: 316
                      pattern: ^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$
                      type: string
                  required:
                  - lastTransitionTime
                  - message
                  - reason
                  - status
                  - type
                  type: object
                maxItems: 32
                type: array
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
              deprecated:
                type: object
                x-kubernetes-preserve-unknown-fields: true
                x-kubernetes-validations:
                - message: cluster-api-k3s defines its own, incompatible v1beta3 API,
                    which this operator cannot convert. Keep or reinstall cluster-api-k3s;
                    see https://github.com/capk3s/capk3s/blob/main/docs/coming-from-cluster-api-k3s.md#its-api-version-v1beta3
                  rule: "false"
              inheritedNetwork:
                minProperties: 1
                properties:
                  clusterCidr:
                    items:
                      maxLength: 49
                      type: string
                    maxItems: 100
                    type: array
                    x-kubernetes-list-type: atomic
                  clusterDomain:
                    maxLength: 253
                    minLength: 1
                    type: string
                  serviceCidr:
                    items:
                      maxLength: 49
                      type: string
                    maxItems: 100
                    type: array
                    x-kubernetes-list-type: atomic
                type: object
              initialization:
                minProperties: 1
                properties:
                  controlPlaneInitialized:
                    type: boolean
                type: object
              lastRemediation:
                minProperties: 1
                properties:
                  machine:
                    maxLength: 253
                    minLength: 1
                    type: string
                  retryCount:
                    format: int32
                    maximum: 2147483647
                    minimum: 0
                    type: integer
                  time:
                    format: date-time
                    pattern: ^[0-9-]{10}T[0-9:]{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                    type: string
                  timestamp:
                    type: string
                    x-kubernetes-validations:
                    - message: cluster-api-k3s defines its own, incompatible v1beta3
                        API, which this operator cannot convert. Keep or reinstall
                        cluster-api-k3s; see https://github.com/capk3s/capk3s/blob/main/docs/coming-from-cluster-api-k3s.md#its-api-version-v1beta3
                      rule: "false"
                required:
                - machine
                - retryCount
                - time
                type: object
              observedGeneration:
                format: int64
                minimum: -1
                type: integer
              readyReplicas:
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              replicas:
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              secretsEncryption:
                type: boolean
              selector:
                maxLength: 4096
                minLength: 1
                type: string
              token:
                minProperties: 1
                properties:
                  createdAt:
                    format: date-time
                    pattern: ^[0-9-]{10}T[0-9:]{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                    type: string
                  rotation:
                    minProperties: 1
                    properties:
                      message:
                        maxLength: 10240
                        minLength: 1
                        type: string
                      phase:
                        enum:
                        - Pending
                        - Preparing
                        - Staging
                        - Reencrypting
                        - Restarting
                        - Committing
                        - CleaningUp
                        - Canceling
                        - Completed
                        - Canceled
                        - Refused
                        type: string
                      requestedAt:
                        format: date-time
                        pattern: ^[0-9-]{10}T[0-9:]{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                        type: string
                    required:
                    - phase
                    type: object
                type: object
              upToDateReplicas:
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              version:
                maxLength: 256
                minLength: 1
                type: string
              versions:
                items:
                  properties:
                    replicas:
                      format: int32
                      maximum: 2147483647
                      minimum: 1
                      type: integer
                    version:
                      maxLength: 256
                      minLength: 1
                      type: string
                  required:
                  - version
                  type: object
                maxItems: 100
                minItems: 1
                type: array
                x-kubernetes-list-map-keys:
                - version
                x-kubernetes-list-type: map
            type: object
        required:
        - spec
        type: object
        x-kubernetes-validations:
        - fieldPath: .spec.version
          message: version cannot be downgraded, because K3s cannot read data that
            a newer version wrote. Use the current version or a newer one
          rule: 'self.spec.version == oldSelf.spec.version || ![oldSelf.spec.version,
            self.spec.version].all(v, v.matches(''^v[0-9]{1,3}[.][0-9]{1,3}[.][0-9]{1,3}(-rc[0-9]{1,3})?[+]k3s[0-9]{1,3}$''))
            || !(has(self.status) && has(self.status.initialization) && self.status.initialization.controlPlaneInitialized
            == true) || [oldSelf.spec.version, self.spec.version].map(v, ((((int(v.split(''.'')[0].substring(1))
            * 1000 + int(v.split(''.'')[1])) * 1000 + int(v.split(''.'')[2].split(''+'')[0].split(''-'')[0]))
            * 1000 + (v.contains(''-rc'') ? int(v.split(''-rc'')[1].split(''+'')[0])
            : 999)) * 1000 + int(v.split(''+k3s'')[1]))).isSorted() || has(self.status)
            && has(self.status.versions) && self.status.versions.size() > 0 && self.status.versions.all(s,
            [s.version, self.spec.version].all(v, v.matches(''^v[0-9]{1,3}[.][0-9]{1,3}[.][0-9]{1,3}(-rc[0-9]{1,3})?[+]k3s[0-9]{1,3}$''))
            && [s.version, self.spec.version].map(v, ((((int(v.split(''.'')[0].substring(1))
            * 1000 + int(v.split(''.'')[1])) * 1000 + int(v.split(''.'')[2].split(''+'')[0].split(''-'')[0]))
            * 1000 + (v.contains(''-rc'') ? int(v.split(''-rc'')[1].split(''+'')[0])
            : 999)) * 1000 + int(v.split(''+k3s'')[1]))).isSorted())'
        - fieldPath: .spec.version
          message: version can only be upgraded by one minor version at a time. Upgrade
            to the next minor version first, and wait until all servers run it
          rule: 'self.spec.version == oldSelf.spec.version || ![oldSelf.spec.version,
            self.spec.version].all(v, v.matches(''^v[0-9]{1,3}[.][0-9]{1,3}[.][0-9]{1,3}(-rc[0-9]{1,3})?[+]k3s[0-9]{1,3}$''))
            || !(has(self.status) && has(self.status.initialization) && self.status.initialization.controlPlaneInitialized
            == true) || [has(self.status) && has(self.status.version) ? self.status.version
            : oldSelf.spec.version].all(v, int(self.spec.version.split(''.'')[0].substring(1))
            == int(v.split(''.'')[0].substring(1)) && int(self.spec.version.split(''.'')[1])
            <= int(v.split(''.'')[1]) + 1)'
        - fieldPath: .spec.kthreesConfigSpec.serverConfig.clusterCidr
          message: serverConfig.clusterCidr is immutable, because K3s requires the
            same value on all servers. Restore the previous value, or create a new
            cluster
          rule: '(self.?spec.?kthreesConfigSpec.?serverConfig.?clusterCidr.hasValue()
            ? self.spec.kthreesConfigSpec.serverConfig.clusterCidr : (self.?status.?inheritedNetwork.?clusterCidr.hasValue()
            ? self.status.inheritedNetwork.clusterCidr : [''10.42.0.0/16''])) == (oldSelf.?spec.?kthreesConfigSpec.?serverConfig.?clusterCidr.hasValue()
            ? oldSelf.spec.kthreesConfigSpec.serverConfig.clusterCidr : (self.?status.?inheritedNetwork.?clusterCidr.hasValue()
            ? self.status.inheritedNetwork.clusterCidr : [''10.42.0.0/16''])) || self.?spec.?kthreesConfigSpec.?files.hasValue()
            && self.spec.kthreesConfigSpec.files.exists(f, f.path.startsWith(''/etc/rancher/k3s/config.yaml.d/''))
            || oldSelf.?spec.?kthreesConfigSpec.?files.hasValue() && oldSelf.spec.kthreesConfigSpec.files.exists(f,
            f.path.startsWith(''/etc/rancher/k3s/config.yaml.d/'')) || self.?status.?conditions.hasValue()
            && self.status.conditions.exists(c, c.type == ''SpecValid'' && c.reason
            == ''Invalid'')'
        - fieldPath: .spec.kthreesConfigSpec.serverConfig.clusterDNS
          message: serverConfig.clusterDNS is immutable, because K3s requires the
            same value on all servers. Restore the previous value, or create a new
            cluster
          rule: '(self.?spec.?kthreesConfigSpec.?serverConfig.?clusterDNS.hasValue()
            ? self.spec.kthreesConfigSpec.serverConfig.clusterDNS : [''10.43.0.10''])
            == (oldSelf.?spec.?kthreesConfigSpec.?serverConfig.?clusterDNS.hasValue()
            ? oldSelf.spec.kthreesConfigSpec.serverConfig.clusterDNS : [''10.43.0.10''])
            || self.?spec.?kthreesConfigSpec.?files.hasValue() && self.spec.kthreesConfigSpec.files.exists(f,
            f.path.startsWith(''/etc/rancher/k3s/config.yaml.d/'')) || oldSelf.?spec.?kthreesConfigSpec.?files.hasValue()
            && oldSelf.spec.kthreesConfigSpec.files.exists(f, f.path.startsWith(''/etc/rancher/k3s/config.yaml.d/''))
            || self.?status.?conditions.hasValue() && self.status.conditions.exists(c,
            c.type == ''SpecValid'' && c.reason == ''Invalid'') || self.?spec.?kthreesConfigSpec.?serverConfig.?clusterDNS.hasValue()
            != oldSelf.?spec.?kthreesConfigSpec.?serverConfig.?clusterDNS.hasValue()
            && (self.?spec.?kthreesConfigSpec.?serverConfig.?serviceCidr.hasValue()
            ? self.spec.kthreesConfigSpec.serverConfig.serviceCidr != [''10.43.0.0/16'']
            : self.?status.?inheritedNetwork.?serviceCidr.hasValue())'
        - fieldPath: .spec.kthreesConfigSpec.serverConfig.clusterDomain
          message: serverConfig.clusterDomain is immutable, because K3s requires the
            same value on all servers. Restore the previous value, or create a new
            cluster
          rule: '(self.?spec.?kthreesConfigSpec.?serverConfig.?clusterDomain.hasValue()
            ? self.spec.kthreesConfigSpec.serverConfig.clusterDomain : (self.?status.?inheritedNetwork.?clusterDomain.hasValue()
            ? self.status.inheritedNetwork.clusterDomain : ''cluster.local'')) ==
            (oldSelf.?spec.?kthreesConfigSpec.?serverConfig.?clusterDomain.hasValue()
            ? oldSelf.spec.kthreesConfigSpec.serverConfig.clusterDomain : (self.?status.?inheritedNetwork.?clusterDomain.hasValue()
            ? self.status.inheritedNetwork.clusterDomain : ''cluster.local'')) ||
            self.?spec.?kthreesConfigSpec.?files.hasValue() && self.spec.kthreesConfigSpec.files.exists(f,
            f.path.startsWith(''/etc/rancher/k3s/config.yaml.d/'')) || oldSelf.?spec.?kthreesConfigSpec.?files.hasValue()
            && oldSelf.spec.kthreesConfigSpec.files.exists(f, f.path.startsWith(''/etc/rancher/k3s/config.yaml.d/''))
            || self.?status.?conditions.hasValue() && self.status.conditions.exists(c,
            c.type == ''SpecValid'' && c.reason == ''Invalid'')'
        - fieldPath: .spec.kthreesConfigSpec.serverConfig.disableCloudController
          message: serverConfig.disableCloudController is immutable, because K3s requires
            the same value on all servers. Restore the previous value, or create a
            new cluster
          rule: '(self.?spec.?kthreesConfigSpec.?serverConfig.?disableCloudController.hasValue()
            ? self.spec.kthreesConfigSpec.serverConfig.disableCloudController : true)
            == (oldSelf.?spec.?kthreesConfigSpec.?serverConfig.?disableCloudController.hasValue()
            ? oldSelf.spec.kthreesConfigSpec.serverConfig.disableCloudController :
            true) || self.?spec.?kthreesConfigSpec.?files.hasValue() && self.spec.kthreesConfigSpec.files.exists(f,
            f.path.startsWith(''/etc/rancher/k3s/config.yaml.d/'')) || oldSelf.?spec.?kthreesConfigSpec.?files.hasValue()
            && oldSelf.spec.kthreesConfigSpec.files.exists(f, f.path.startsWith(''/etc/rancher/k3s/config.yaml.d/''))
            || self.?status.?conditions.hasValue() && self.status.conditions.exists(c,
            c.type == ''SpecValid'' && c.reason == ''Invalid'')'
        - fieldPath: .spec.kthreesConfigSpec.serverConfig.disableHelmController
          message: serverConfig.disableHelmController is immutable, because K3s requires
            the same value on all servers. Restore the previous value, or create a
            new cluster
          rule: '(self.?spec.?kthreesConfigSpec.?serverConfig.?disableHelmController.hasValue()
            ? self.spec.kthreesConfigSpec.serverConfig.disableHelmController : false)
            == (oldSelf.?spec.?kthreesConfigSpec.?serverConfig.?disableHelmController.hasValue()
            ? oldSelf.spec.kthreesConfigSpec.serverConfig.disableHelmController :
            false) || self.?spec.?kthreesConfigSpec.?files.hasValue() && self.spec.kthreesConfigSpec.files.exists(f,
            f.path.startsWith(''/etc/rancher/k3s/config.yaml.d/'')) || oldSelf.?spec.?kthreesConfigSpec.?files.hasValue()
            && oldSelf.spec.kthreesConfigSpec.files.exists(f, f.path.startsWith(''/etc/rancher/k3s/config.yaml.d/''))
            || self.?status.?conditions.hasValue() && self.status.conditions.exists(c,
            c.type == ''SpecValid'' && c.reason == ''Invalid'')'
        - fieldPath: .spec.kthreesConfigSpec.serverConfig.disableNetworkPolicy
          message: serverConfig.disableNetworkPolicy is immutable, because K3s requires
            the same value on all servers. Restore the previous value, or create a
            new cluster
          rule: '(self.?spec.?kthreesConfigSpec.?serverConfig.?disableNetworkPolicy.hasValue()
            ? self.spec.kthreesConfigSpec.serverConfig.disableNetworkPolicy : false)
            == (oldSelf.?spec.?kthreesConfigSpec.?serverConfig.?disableNetworkPolicy.hasValue()
            ? oldSelf.spec.kthreesConfigSpec.serverConfig.disableNetworkPolicy : false)
            || self.?spec.?kthreesConfigSpec.?files.hasValue() && self.spec.kthreesConfigSpec.files.exists(f,
            f.path.startsWith(''/etc/rancher/k3s/config.yaml.d/'')) || oldSelf.?spec.?kthreesConfigSpec.?files.hasValue()
            && oldSelf.spec.kthreesConfigSpec.files.exists(f, f.path.startsWith(''/etc/rancher/k3s/config.yaml.d/''))
            || self.?status.?conditions.hasValue() && self.status.conditions.exists(c,
            c.type == ''SpecValid'' && c.reason == ''Invalid'')'
        - fieldPath: .spec.kthreesConfigSpec.serverConfig.egressSelectorMode
          message: serverConfig.egressSelectorMode is immutable, because K3s requires
            the same value on all servers. Restore the previous value, or create a
            new cluster
          rule: '(self.?spec.?kthreesConfigSpec.?serverConfig.?egressSelectorMode.hasValue()
            ? self.spec.kthreesConfigSpec.serverConfig.egressSelectorMode : ''agent'')
            == (oldSelf.?spec.?kthreesConfigSpec.?serverConfig.?egressSelectorMode.hasValue()
            ? oldSelf.spec.kthreesConfigSpec.serverConfig.egressSelectorMode : ''agent'')
            || self.?spec.?kthreesConfigSpec.?files.hasValue() && self.spec.kthreesConfigSpec.files.exists(f,
            f.path.startsWith(''/etc/rancher/k3s/config.yaml.d/'')) || oldSelf.?spec.?kthreesConfigSpec.?files.hasValue()
            && oldSelf.spec.kthreesConfigSpec.files.exists(f, f.path.startsWith(''/etc/rancher/k3s/config.yaml.d/''))
            || self.?status.?conditions.hasValue() && self.status.conditions.exists(c,
            c.type == ''SpecValid'' && c.reason == ''Invalid'')'
        - fieldPath: .spec.kthreesConfigSpec.serverConfig.embeddedRegistry
          message: serverConfig.embeddedRegistry is immutable, because K3s requires
            the same value on all servers. Restore the previous value, or create a
            new cluster
          rule: '(self.?spec.?kthreesConfigSpec.?serverConfig.?embeddedRegistry.hasValue()
            ? self.spec.kthreesConfigSpec.serverConfig.embeddedRegistry : false) ==
            (oldSelf.?spec.?kthreesConfigSpec.?serverConfig.?embeddedRegistry.hasValue()
            ? oldSelf.spec.kthreesConfigSpec.serverConfig.embeddedRegistry : false)
            || self.?spec.?kthreesConfigSpec.?files.hasValue() && self.spec.kthreesConfigSpec.files.exists(f,
            f.path.startsWith(''/etc/rancher/k3s/config.yaml.d/'')) || oldSelf.?spec.?kthreesConfigSpec.?files.hasValue()
            && oldSelf.spec.kthreesConfigSpec.files.exists(f, f.path.startsWith(''/etc/rancher/k3s/config.yaml.d/''))
            || self.?status.?conditions.hasValue() && self.status.conditions.exists(c,
            c.type == ''SpecValid'' && c.reason == ''Invalid'')'
        - fieldPath: .spec.kthreesConfigSpec.serverConfig.flannelBackend
          message: serverConfig.flannelBackend is immutable, because K3s requires
            the same value on all servers. Restore the previous value, or create a
            new cluster
          rule: '(self.?spec.?kthreesConfigSpec.?serverConfig.?flannelBackend.hasValue()
            ? self.spec.kthreesConfigSpec.serverConfig.flannelBackend : ''vxlan'')
            == (oldSelf.?spec.?kthreesConfigSpec.?serverConfig.?flannelBackend.hasValue()
            ? oldSelf.spec.kthreesConfigSpec.serverConfig.flannelBackend : ''vxlan'')
            || self.?spec.?kthreesConfigSpec.?files.hasValue() && self.spec.kthreesConfigSpec.files.exists(f,
            f.path.startsWith(''/etc/rancher/k3s/config.yaml.d/'')) || oldSelf.?spec.?kthreesConfigSpec.?files.hasValue()
            && oldSelf.spec.kthreesConfigSpec.files.exists(f, f.path.startsWith(''/etc/rancher/k3s/config.yaml.d/''))
            || self.?status.?conditions.hasValue() && self.status.conditions.exists(c,
            c.type == ''SpecValid'' && c.reason == ''Invalid'')'
        - fieldPath: .spec.kthreesConfigSpec.serverConfig.flannelExternalIP
          message: serverConfig.flannelExternalIP is immutable, because K3s requires
            the same value on all servers. Restore the previous value, or create a
            new cluster
          rule: '(self.?spec.?kthreesConfigSpec.?serverConfig.?flannelExternalIP.hasValue()
            ? self.spec.kthreesConfigSpec.serverConfig.flannelExternalIP : false)
            == (oldSelf.?spec.?kthreesConfigSpec.?serverConfig.?flannelExternalIP.hasValue()
            ? oldSelf.spec.kthreesConfigSpec.serverConfig.flannelExternalIP : false)
            || self.?spec.?kthreesConfigSpec.?files.hasValue() && self.spec.kthreesConfigSpec.files.exists(f,
            f.path.startsWith(''/etc/rancher/k3s/config.yaml.d/'')) || oldSelf.?spec.?kthreesConfigSpec.?files.hasValue()
            && oldSelf.spec.kthreesConfigSpec.files.exists(f, f.path.startsWith(''/etc/rancher/k3s/config.yaml.d/''))
            || self.?status.?conditions.hasValue() && self.status.conditions.exists(c,
            c.type == ''SpecValid'' && c.reason == ''Invalid'')'
        - fieldPath: .spec.kthreesConfigSpec.serverConfig.flannelIPv6Masq
          message: serverConfig.flannelIPv6Masq is immutable, because K3s requires
            the same value on all servers. Restore the previous value, or create a
            new cluster
          rule: '(self.?spec.?kthreesConfigSpec.?serverConfig.?flannelIPv6Masq.hasValue()
            ? self.spec.kthreesConfigSpec.serverConfig.flannelIPv6Masq : false) ==
            (oldSelf.?spec.?kthreesConfigSpec.?serverConfig.?flannelIPv6Masq.hasValue()
            ? oldSelf.spec.kthreesConfigSpec.serverConfig.flannelIPv6Masq : false)
            || self.?spec.?kthreesConfigSpec.?files.hasValue() && self.spec.kthreesConfigSpec.files.exists(f,
            f.path.startsWith(''/etc/rancher/k3s/config.yaml.d/'')) || oldSelf.?spec.?kthreesConfigSpec.?files.hasValue()
            && oldSelf.spec.kthreesConfigSpec.files.exists(f, f.path.startsWith(''/etc/rancher/k3s/config.yaml.d/''))
            || self.?status.?conditions.hasValue() && self.status.conditions.exists(c,
            c.type == ''SpecValid'' && c.reason == ''Invalid'')'
        - fieldPath: .spec.kthreesConfigSpec.serverConfig.secretsEncryption
          message: serverConfig.secretsEncryption is immutable, because K3s requires
            the same value on all servers. Restore the previous value, or create a
            new cluster
          rule: '(self.?spec.?kthreesConfigSpec.?serverConfig.?secretsEncryption.hasValue()
            ? self.spec.kthreesConfigSpec.serverConfig.secretsEncryption : (self.?spec.?kthreesConfigSpec.?profile.hasValue()
            || (self.?status.?secretsEncryption.hasValue() && self.status.secretsEncryption)))
            == (oldSelf.?spec.?kthreesConfigSpec.?serverConfig.?secretsEncryption.hasValue()
            ? oldSelf.spec.kthreesConfigSpec.serverConfig.secretsEncryption : (oldSelf.?spec.?kthreesConfigSpec.?profile.hasValue()
            || (self.?status.?secretsEncryption.hasValue() && self.status.secretsEncryption)))
            || self.?spec.?kthreesConfigSpec.?files.hasValue() && self.spec.kthreesConfigSpec.files.exists(f,
            f.path.startsWith(''/etc/rancher/k3s/config.yaml.d/'')) || oldSelf.?spec.?kthreesConfigSpec.?files.hasValue()
            && oldSelf.spec.kthreesConfigSpec.files.exists(f, f.path.startsWith(''/etc/rancher/k3s/config.yaml.d/''))
            || self.?status.?conditions.hasValue() && self.status.conditions.exists(c,
            c.type == ''SpecValid'' && c.reason == ''Invalid'') || !self.?status.?secretsEncryption.hasValue()
            && !(self.?spec.?kthreesConfigSpec.?serverConfig.?secretsEncryption.hasValue()
            && oldSelf.?spec.?kthreesConfigSpec.?serverConfig.?secretsEncryption.hasValue())
            || self.?spec.?restore.hasValue()'
        - fieldPath: .spec.kthreesConfigSpec.serverConfig.secretsEncryptionProvider
          message: serverConfig.secretsEncryptionProvider is immutable, because K3s
            requires the same value on all servers. Restore the previous value, or
            create a new cluster
          rule: '(self.?spec.?kthreesConfigSpec.?serverConfig.?secretsEncryptionProvider.hasValue()
            ? self.spec.kthreesConfigSpec.serverConfig.secretsEncryptionProvider :
            ''aescbc'') == (oldSelf.?spec.?kthreesConfigSpec.?serverConfig.?secretsEncryptionProvider.hasValue()
            ? oldSelf.spec.kthreesConfigSpec.serverConfig.secretsEncryptionProvider
            : ''aescbc'') || self.?spec.?kthreesConfigSpec.?files.hasValue() && self.spec.kthreesConfigSpec.files.exists(f,
            f.path.startsWith(''/etc/rancher/k3s/config.yaml.d/'')) || oldSelf.?spec.?kthreesConfigSpec.?files.hasValue()
            && oldSelf.spec.kthreesConfigSpec.files.exists(f, f.path.startsWith(''/etc/rancher/k3s/config.yaml.d/''))
            || self.?status.?conditions.hasValue() && self.status.conditions.exists(c,
            c.type == ''SpecValid'' && c.reason == ''Invalid'')'
        - fieldPath: .spec.kthreesConfigSpec.serverConfig.serviceCidr
          message: serverConfig.serviceCidr is immutable, because K3s requires the
            same value on all servers. Restore the previous value, or create a new
            cluster
          rule: '(self.?spec.?kthreesConfigSpec.?serverConfig.?serviceCidr.hasValue()
            ? self.spec.kthreesConfigSpec.serverConfig.serviceCidr : (self.?status.?inheritedNetwork.?serviceCidr.hasValue()
            ? self.status.inheritedNetwork.serviceCidr : [''10.43.0.0/16''])) == (oldSelf.?spec.?kthreesConfigSpec.?serverConfig.?serviceCidr.hasValue()
            ? oldSelf.spec.kthreesConfigSpec.serverConfig.serviceCidr : (self.?status.?inheritedNetwork.?serviceCidr.hasValue()
            ? self.status.inheritedNetwork.serviceCidr : [''10.43.0.0/16''])) || self.?spec.?kthreesConfigSpec.?files.hasValue()
            && self.spec.kthreesConfigSpec.files.exists(f, f.path.startsWith(''/etc/rancher/k3s/config.yaml.d/''))
            || oldSelf.?spec.?kthreesConfigSpec.?files.hasValue() && oldSelf.spec.kthreesConfigSpec.files.exists(f,
            f.path.startsWith(''/etc/rancher/k3s/config.yaml.d/'')) || self.?status.?conditions.hasValue()
            && self.status.conditions.exists(c, c.type == ''SpecValid'' && c.reason
            == ''Invalid'')'
        - fieldPath: .spec.kthreesConfigSpec.serverConfig.supervisorMetrics
          message: serverConfig.supervisorMetrics is immutable, because K3s requires
            the same value on all servers. Restore the previous value, or create a
            new cluster
          rule: '(self.?spec.?kthreesConfigSpec.?serverConfig.?supervisorMetrics.hasValue()
            ? self.spec.kthreesConfigSpec.serverConfig.supervisorMetrics : false)
            == (oldSelf.?spec.?kthreesConfigSpec.?serverConfig.?supervisorMetrics.hasValue()
            ? oldSelf.spec.kthreesConfigSpec.serverConfig.supervisorMetrics : false)
            || self.?spec.?kthreesConfigSpec.?files.hasValue() && self.spec.kthreesConfigSpec.files.exists(f,
            f.path.startsWith(''/etc/rancher/k3s/config.yaml.d/'')) || oldSelf.?spec.?kthreesConfigSpec.?files.hasValue()
            && oldSelf.spec.kthreesConfigSpec.files.exists(f, f.path.startsWith(''/etc/rancher/k3s/config.yaml.d/''))
            || self.?status.?conditions.hasValue() && self.status.conditions.exists(c,
            c.type == ''SpecValid'' && c.reason == ''Invalid'')'
    served: true
    storage: false
    subresources:
      scale:
        labelSelectorPath: .status.selector
        specReplicasPath: .spec.replicas
        statusReplicasPath: .status.replicas
      status: {}
  - additionalPrinterColumns:
    - description: Cluster
      jsonPath: .metadata.labels['cluster\.x-k8s\.io/cluster-name']
      name: Cluster
      type: string
    - description: The control plane is available
      jsonPath: .status.conditions[?(@.type=="Available")].status
      name: Available
      type: string
    - description: Desired number of Machines
      jsonPath: .spec.replicas
      name: Desired
      type: integer
    - description: Number of Machines
      jsonPath: .status.replicas
      name: Current
      type: integer
    - description: Number of ready Machines
      jsonPath: .status.readyReplicas
      name: Ready
      type: integer
    - description: Number of available Machines
      jsonPath: .status.availableReplicas
      name: Available
      type: integer
    - description: Number of Machines that match the spec
      jsonPath: .status.upToDateReplicas
      name: Up-to-date
      type: integer
    - description: Reconciliation paused
      jsonPath: .status.conditions[?(@.type=="Paused")].status
      name: Paused
      priority: 10
      type: string
    - description: The control plane accepted requests
      jsonPath: .status.initialization.controlPlaneInitialized
      name: Initialized
      type: boolean
    - description: Time since creation
      jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - description: Desired K3s version
      jsonPath: .spec.version
      name: Version
      type: string
    name: v1beta4
    schema:
      openAPIV3Schema:
        description: KThreesControlPlane is the control plane of a K3s cluster.
        properties:
          apiVersion:
            description: |-
              APIVersion defines the versioned schema of this representation of an object.
              Servers should convert recognized schemas to the latest internal value, and
              may reject unrecognized values.
              More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#resources
            type: string
          kind:
            description: |-
              Kind is a string value representing the REST resource this object represents.
              Servers may infer this from the endpoint the client submits requests to.
              Cannot be updated.
              In CamelCase.
              More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds
            type: string
          metadata:
            type: object
          spec:
            description: spec is the desired state of the control plane.
            properties:
              kthreesConfigSpec:
                description: kthreesConfigSpec is the configuration of the servers.
                properties:
                  agentConfig:
                    description: agentConfig configures the K3s agent, which runs
                      on servers and workers.
                    properties:
                      cloudProvider:
                        description: |-
                          cloudProvider sets the kubelet's cloud-provider flag. Set it to "external" if the cluster runs a cloud controller manager,
                          and omit it otherwise. With "external", each Node keeps the taint node.cloudprovider.kubernetes.io/uninitialized until the
                          cloud controller manager has initialized it.
                        enum:
                        - external
                        type: string
                      dataDir:
                        description: dataDir is the directory in which K3s stores
                          its state (data-dir). Defaults to /var/lib/rancher/k3s.
                        maxLength: 256
                        minLength: 2
                        type: string
                        x-kubernetes-validations:
                        - message: dataDir must be an absolute path with no trailing
                            slash; directory names may contain only letters, digits,
                            dots, dashes and underscores
                          rule: self.matches('^(/[A-Za-z0-9_.-]+)+$')
                      extraConfig:
                        description: |-
                          extraConfig holds K3s agent settings that have no dedicated field. The map keys are the setting names from the K3s
                          config.yaml.
                        maxProperties: 100
                        properties:
                          advertise-address:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: advertise-address is a server setting that
                                keeps an agent from starting; use serverConfig.advertiseAddress
                                instead
                              rule: "false"
                          advertise-port:
                            type: integer
                            x-kubernetes-validations:
                            - message: advertise-port is a server setting that keeps
                                an agent from starting; use serverConfig.advertisePort
                                instead
                              rule: "false"
                          agent-token:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: 'remove agent-token: the workers'' token is
                                the key agent-token of the Secret CLUSTER-token'
                              rule: "false"
                          agent-token-file:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: 'remove agent-token-file: the workers'' token
                                is the key agent-token of the Secret CLUSTER-token'
                              rule: "false"
                          apiserver-bind-address:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: apiserver-bind-address is a server setting
                                that keeps an agent from starting; move it to serverConfig.extraConfig
                              rule: "false"
                          apiserver-port:
                            type: integer
                            x-kubernetes-validations:
                            - message: apiserver-port is a server setting that keeps
                                an agent from starting; move it to serverConfig.extraConfig
                              rule: "false"
                          c:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: 'remove config: the operator manages this setting'
                              rule: "false"
                          cluster-cidr:
                            items:
                              maxLength: 4096
                              type: string
                            maxItems: 256
                            type: array
                            x-kubernetes-validations:
                            - message: cluster-cidr is a server setting that keeps
                                an agent from starting; use serverConfig.clusterCidr
                                instead
                              rule: "false"
                          cluster-dns:
                            items:
                              maxLength: 4096
                              type: string
                            maxItems: 256
                            type: array
                            x-kubernetes-validations:
                            - message: cluster-dns is a server setting that keeps
                                an agent from starting; use serverConfig.clusterDNS
                                instead
                              rule: "false"
                          cluster-domain:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: cluster-domain is a server setting that keeps
                                an agent from starting; use serverConfig.clusterDomain
                                instead
                              rule: "false"
                          cluster-init:
                            type: boolean
                            x-kubernetes-validations:
                            - message: 'remove cluster-init: the operator decides
                                which machine initializes the cluster'
                              rule: "false"
                          cluster-reset:
                            type: boolean
                            x-kubernetes-validations:
                            - message: 'remove cluster-reset: it would remove all
                                other servers from etcd'
                              rule: "false"
                          cluster-reset-restore-path:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: 'remove cluster-reset-restore-path: it would
                                remove all other servers from etcd'
                              rule: "false"
                          config:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: 'remove config: the operator manages this setting'
                              rule: "false"
                          datastore-cafile:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: datastore-cafile is a server setting that keeps
                                an agent from starting; use serverConfig.datastore.tlsSecret
                                instead
                              rule: "false"
                          datastore-certfile:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: datastore-certfile is a server setting that
                                keeps an agent from starting; use serverConfig.datastore.tlsSecret
                                instead
                              rule: "false"
                          datastore-endpoint:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: datastore-endpoint is a server setting that
                                keeps an agent from starting; use serverConfig.datastore.endpoint
                                instead
                              rule: "false"
                          datastore-keyfile:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: datastore-keyfile is a server setting that
                                keeps an agent from starting; use serverConfig.datastore.tlsSecret
                                instead
                              rule: "false"
                          default-local-storage-path:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: default-local-storage-path is a server setting
                                that keeps an agent from starting; move it to serverConfig.extraConfig
                              rule: "false"
                          disable:
                            items:
                              maxLength: 4096
                              type: string
                            maxItems: 256
                            type: array
                            x-kubernetes-validations:
                            - message: disable is a server setting that keeps an agent
                                from starting; use serverConfig.disableComponents
                                instead
                              rule: "false"
                          disable-agent:
                            type: boolean
                            x-kubernetes-validations:
                            - message: 'remove disable-agent: the operator manages
                                this setting'
                              rule: "false"
                          disable-apiserver:
                            type: boolean
                            x-kubernetes-validations:
                            - message: 'remove disable-apiserver: the operator manages
                                this setting'
                              rule: "false"
                          disable-cloud-controller:
                            type: boolean
                            x-kubernetes-validations:
                            - message: disable-cloud-controller is a server setting
                                that keeps an agent from starting; use serverConfig.disableCloudController
                                instead
                              rule: "false"
                          disable-controller-manager:
                            type: boolean
                            x-kubernetes-validations:
                            - message: 'remove disable-controller-manager: the operator
                                manages this setting'
                              rule: "false"
                          disable-etcd:
                            type: boolean
                            x-kubernetes-validations:
                            - message: 'remove disable-etcd: the operator manages
                                this setting'
                              rule: "false"
                          disable-helm-controller:
                            type: boolean
                            x-kubernetes-validations:
                            - message: disable-helm-controller is a server setting
                                that keeps an agent from starting; use serverConfig.disableHelmController
                                instead
                              rule: "false"
                          disable-kube-proxy:
                            type: boolean
                            x-kubernetes-validations:
                            - message: disable-kube-proxy is a server setting that
                                keeps an agent from starting; use serverConfig.disableKubeProxy
                                instead
                              rule: "false"
                          disable-network-policy:
                            type: boolean
                            x-kubernetes-validations:
                            - message: disable-network-policy is a server setting
                                that keeps an agent from starting; use serverConfig.disableNetworkPolicy
                                instead
                              rule: "false"
                          disable-scheduler:
                            type: boolean
                            x-kubernetes-validations:
                            - message: disable-scheduler is a server setting that
                                keeps an agent from starting; move it to serverConfig.extraConfig
                              rule: "false"
                          egress-selector-mode:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: egress-selector-mode is a server setting that
                                keeps an agent from starting; use serverConfig.egressSelectorMode
                                instead
                              rule: "false"
                          embedded-registry:
                            type: boolean
                            x-kubernetes-validations:
                            - message: embedded-registry is a server setting that
                                keeps an agent from starting; use serverConfig.embeddedRegistry
                                instead
                              rule: "false"
                          etcd-arg:
                            items:
                              maxLength: 4096
                              type: string
                            maxItems: 256
                            type: array
                            x-kubernetes-validations:
                            - message: etcd-arg is a server setting that keeps an
                                agent from starting; use serverConfig.etcdArgs instead
                              rule: "false"
                          etcd-disable-snapshots:
                            type: boolean
                            x-kubernetes-validations:
                            - message: etcd-disable-snapshots is a server setting
                                that keeps an agent from starting; use serverConfig.etcdSnapshots.disabled
                                instead
                              rule: "false"
                          etcd-expose-metrics:
                            type: boolean
                            x-kubernetes-validations:
                            - message: etcd-expose-metrics is a server setting that
                                keeps an agent from starting; use serverConfig.etcdExposeMetrics
                                instead
                              rule: "false"
                          etcd-s3:
                            type: boolean
                            x-kubernetes-validations:
                            - message: etcd-s3 is a server setting that keeps an agent
                                from starting; use serverConfig.etcdSnapshots.s3 instead
                              rule: "false"
                          etcd-s3-access-key:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: etcd-s3-access-key is a server setting that
                                keeps an agent from starting; use serverConfig.etcdSnapshots.s3.secret
                                instead
                              rule: "false"
                          etcd-s3-bucket:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: etcd-s3-bucket is a server setting that keeps
                                an agent from starting; use serverConfig.etcdSnapshots.s3.bucket
                                instead
                              rule: "false"
                          etcd-s3-bucket-lookup-type:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: etcd-s3-bucket-lookup-type is a server setting
                                that keeps an agent from starting; use serverConfig.etcdSnapshots.s3.bucketLookupType
                                instead
                              rule: "false"
                          etcd-s3-config-secret:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: etcd-s3-config-secret is a server setting that
                                keeps an agent from starting; move it to serverConfig.extraConfig
                              rule: "false"
                          etcd-s3-endpoint:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: etcd-s3-endpoint is a server setting that keeps
                                an agent from starting; use serverConfig.etcdSnapshots.s3.endpoint
                                instead
                              rule: "false"
                          etcd-s3-endpoint-ca:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: etcd-s3-endpoint-ca is a server setting that
                                keeps an agent from starting; use serverConfig.etcdSnapshots.s3.secret
                                instead
                              rule: "false"
                          etcd-s3-folder:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: etcd-s3-folder is a server setting that keeps
                                an agent from starting; use serverConfig.etcdSnapshots.s3.folder
                                instead
                              rule: "false"
                          etcd-s3-insecure:
                            type: boolean
                            x-kubernetes-validations:
                            - message: etcd-s3-insecure is a server setting that keeps
                                an agent from starting; use serverConfig.etcdSnapshots.s3.insecure
                                instead
                              rule: "false"
                          etcd-s3-proxy:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: etcd-s3-proxy is a server setting that keeps
                                an agent from starting; use serverConfig.etcdSnapshots.s3.proxy
                                instead
                              rule: "false"
                          etcd-s3-region:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: etcd-s3-region is a server setting that keeps
                                an agent from starting; use serverConfig.etcdSnapshots.s3.region
                                instead
                              rule: "false"
                          etcd-s3-retention:
                            type: integer
                            x-kubernetes-validations:
                            - message: etcd-s3-retention is a server setting that
                                keeps an agent from starting; use serverConfig.etcdSnapshots.s3.retention
                                instead
                              rule: "false"
                          etcd-s3-secret-key:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: etcd-s3-secret-key is a server setting that
                                keeps an agent from starting; use serverConfig.etcdSnapshots.s3.secret
                                instead
                              rule: "false"
                          etcd-s3-session-token:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: etcd-s3-session-token is a server setting that
                                keeps an agent from starting; use serverConfig.etcdSnapshots.s3.secret
                                instead
                              rule: "false"
                          etcd-s3-skip-ssl-verify:
                            type: boolean
                            x-kubernetes-validations:
                            - message: etcd-s3-skip-ssl-verify is a server setting
                                that keeps an agent from starting; use serverConfig.etcdSnapshots.s3.skipSSLVerify
                                instead
                              rule: "false"
                          etcd-s3-timeout:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: etcd-s3-timeout is a server setting that keeps
                                an agent from starting; move it to serverConfig.extraConfig
                              rule: "false"
                          etcd-snapshot-compress:
                            type: boolean
                            x-kubernetes-validations:
                            - message: etcd-snapshot-compress is a server setting
                                that keeps an agent from starting; use serverConfig.etcdSnapshots.compress
                                instead
                              rule: "false"
                          etcd-snapshot-dir:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: etcd-snapshot-dir is a server setting that
                                keeps an agent from starting; use serverConfig.etcdSnapshots.dir
                                instead
                              rule: "false"
                          etcd-snapshot-name:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: etcd-snapshot-name is a server setting that
                                keeps an agent from starting; use serverConfig.etcdSnapshots.name
                                instead
                              rule: "false"
                          etcd-snapshot-reconcile-interval:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: etcd-snapshot-reconcile-interval is a server
                                setting that keeps an agent from starting; move it
                                to serverConfig.extraConfig
                              rule: "false"
                          etcd-snapshot-restrictions:
                            items:
                              maxLength: 4096
                              type: string
                            maxItems: 256
                            type: array
                            x-kubernetes-validations:
                            - message: etcd-snapshot-restrictions is a server setting
                                that keeps an agent from starting; move it to serverConfig.extraConfig
                              rule: "false"
                          etcd-snapshot-retention:
                            type: integer
                            x-kubernetes-validations:
                            - message: etcd-snapshot-retention is a server setting
                                that keeps an agent from starting; use serverConfig.etcdSnapshots.retention
                                instead
                              rule: "false"
                          etcd-snapshot-schedule-cron:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: etcd-snapshot-schedule-cron is a server setting
                                that keeps an agent from starting; use serverConfig.etcdSnapshots.schedule
                                instead
                              rule: "false"
                          flannel-backend:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: flannel-backend is a server setting that keeps
                                an agent from starting; use serverConfig.flannelBackend
                                instead
                              rule: "false"
                          flannel-external-ip:
                            type: boolean
                            x-kubernetes-validations:
                            - message: flannel-external-ip is a server setting that
                                keeps an agent from starting; use serverConfig.flannelExternalIP
                                instead
                              rule: "false"
                          flannel-ipv6-masq:
                            type: boolean
                            x-kubernetes-validations:
                            - message: flannel-ipv6-masq is a server setting that
                                keeps an agent from starting; use serverConfig.flannelIPv6Masq
                                instead
                              rule: "false"
                          helm-controller-arg:
                            items:
                              maxLength: 4096
                              type: string
                            maxItems: 256
                            type: array
                            x-kubernetes-validations:
                            - message: helm-controller-arg is a server setting that
                                keeps an agent from starting; move it to serverConfig.extraConfig
                              rule: "false"
                          helm-job-image:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: helm-job-image is a server setting that keeps
                                an agent from starting; move it to serverConfig.extraConfig
                              rule: "false"
                          https-listen-port:
                            type: integer
                            x-kubernetes-validations:
                            - message: https-listen-port is a server setting that
                                keeps an agent from starting; use serverConfig.httpsListenPort
                                instead
                              rule: "false"
                          kine-tls:
                            type: boolean
                            x-kubernetes-validations:
                            - message: kine-tls is a server setting that keeps an
                                agent from starting; move it to serverConfig.extraConfig
                              rule: "false"
                          kube-apiserver-arg:
                            items:
                              maxLength: 4096
                              type: string
                            maxItems: 256
                            type: array
                            x-kubernetes-validations:
                            - message: kube-apiserver-arg is a server setting that
                                keeps an agent from starting; use serverConfig.kubeAPIServerArg
                                instead
                              rule: "false"
                          kube-cloud-controller-arg:
                            items:
                              maxLength: 4096
                              type: string
                            maxItems: 256
                            type: array
                            x-kubernetes-validations:
                            - message: kube-cloud-controller-arg is a server setting
                                that keeps an agent from starting; move it to serverConfig.extraConfig
                              rule: "false"
                          kube-cloud-controller-manager-arg:
                            items:
                              maxLength: 4096
                              type: string
                            maxItems: 256
                            type: array
                            x-kubernetes-validations:
                            - message: kube-cloud-controller-manager-arg is a server
                                setting that keeps an agent from starting; move it
                                to serverConfig.extraConfig
                              rule: "false"
                          kube-controller-arg:
                            items:
                              maxLength: 4096
                              type: string
                            maxItems: 256
                            type: array
                            x-kubernetes-validations:
                            - message: kube-controller-arg is a server setting that
                                keeps an agent from starting; use serverConfig.kubeControllerManagerArgs
                                instead
                              rule: "false"
                          kube-controller-manager-arg:
                            items:
                              maxLength: 4096
                              type: string
                            maxItems: 256
                            type: array
                            x-kubernetes-validations:
                            - message: kube-controller-manager-arg is a server setting
                                that keeps an agent from starting; use serverConfig.kubeControllerManagerArgs
                                instead
                              rule: "false"
                          kube-proxy-arg:
                            items:
                              maxLength: 4096
                              type: string
                            maxItems: 256
                            type: array
                            x-kubernetes-validations:
                            - message: use agentConfig.kubeProxyArgs instead of kube-proxy-arg
                              rule: "false"
                          kube-scheduler-arg:
                            items:
                              maxLength: 4096
                              type: string
                            maxItems: 256
                            type: array
                            x-kubernetes-validations:
                            - message: kube-scheduler-arg is a server setting that
                                keeps an agent from starting; use serverConfig.kubeSchedulerArgs
                                instead
                              rule: "false"
                          kubelet-arg:
                            items:
                              maxLength: 4096
                              type: string
                            maxItems: 256
                            type: array
                            x-kubernetes-validations:
                            - message: use agentConfig.kubeletArgs instead of kubelet-arg
                              rule: "false"
                          node-label:
                            items:
                              maxLength: 4096
                              type: string
                            maxItems: 256
                            type: array
                            x-kubernetes-validations:
                            - message: use agentConfig.nodeLabels instead of node-label
                              rule: "false"
                          node-name:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: use agentConfig.nodeName instead of node-name
                              rule: "false"
                          node-taint:
                            items:
                              maxLength: 4096
                              type: string
                            maxItems: 256
                            type: array
                            x-kubernetes-validations:
                            - message: use agentConfig.nodeTaints instead of node-taint
                              rule: "false"
                          o:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: write-kubeconfig is a server setting that keeps
                                an agent from starting; move it to serverConfig.extraConfig
                              rule: "false"
                          private-registry:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: use agentConfig.privateRegistry instead of
                                private-registry
                              rule: "false"
                          rootless:
                            type: boolean
                            x-kubernetes-validations:
                            - message: 'remove rootless: the operator manages this
                                setting'
                              rule: "false"
                          s:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: 'remove server: machines join at the Cluster''s
                                spec.controlPlaneEndpoint'
                              rule: "false"
                          secrets-encryption:
                            type: boolean
                            x-kubernetes-validations:
                            - message: secrets-encryption is a server setting that
                                keeps an agent from starting; use serverConfig.secretsEncryption
                                instead
                              rule: "false"
                          secrets-encryption-provider:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: secrets-encryption-provider is a server setting
                                that keeps an agent from starting; use serverConfig.secretsEncryptionProvider
                                instead
                              rule: "false"
                          server:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: 'remove server: machines join at the Cluster''s
                                spec.controlPlaneEndpoint'
                              rule: "false"
                          service-cidr:
                            items:
                              maxLength: 4096
                              type: string
                            maxItems: 256
                            type: array
                            x-kubernetes-validations:
                            - message: service-cidr is a server setting that keeps
                                an agent from starting; use serverConfig.serviceCidr
                                instead
                              rule: "false"
                          service-node-port-range:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: service-node-port-range is a server setting
                                that keeps an agent from starting; use serverConfig.serviceNodePortRange
                                instead
                              rule: "false"
                          servicelb-namespace:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: servicelb-namespace is a server setting that
                                keeps an agent from starting; move it to serverConfig.extraConfig
                              rule: "false"
                          supervisor-metrics:
                            type: boolean
                            x-kubernetes-validations:
                            - message: supervisor-metrics is a server setting that
                                keeps an agent from starting; use serverConfig.supervisorMetrics
                                instead
                              rule: "false"
                          supervisor-port:
                            type: integer
                            x-kubernetes-validations:
                            - message: 'remove supervisor-port: the supervisor uses
                                the port of kube-apiserver, serverConfig.httpsListenPort'
                              rule: "false"
                          system-default-registry:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: system-default-registry is a server setting
                                that keeps an agent from starting; use serverConfig.systemDefaultRegistry
                                instead
                              rule: "false"
                          t:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: 'remove token: the token is in the Secret CLUSTER-token,
                                which you may create before the cluster'
                              rule: "false"
                          tls-san:
                            items:
                              maxLength: 4096
                              type: string
                            maxItems: 256
                            type: array
                            x-kubernetes-validations:
                            - message: tls-san is a server setting that keeps an agent
                                from starting; use serverConfig.tlsSan instead
                              rule: "false"
                          tls-san-security:
                            type: boolean
                            x-kubernetes-validations:
                            - message: tls-san-security is a server setting that keeps
                                an agent from starting; move it to serverConfig.extraConfig
                              rule: "false"
                          token:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: 'remove token: the token is in the Secret CLUSTER-token,
                                which you may create before the cluster'
                              rule: "false"
                          token-file:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: 'remove token-file: the token is in the Secret
                                CLUSTER-token, which you may create before the cluster'
                              rule: "false"
                          write-kubeconfig:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: write-kubeconfig is a server setting that keeps
                                an agent from starting; move it to serverConfig.extraConfig
                              rule: "false"
                          write-kubeconfig-group:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: write-kubeconfig-group is a server setting
                                that keeps an agent from starting; move it to serverConfig.extraConfig
                              rule: "false"
                          write-kubeconfig-mode:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: write-kubeconfig-mode is a server setting that
                                keeps an agent from starting; use serverConfig.writeKubeconfigMode
                                instead
                              rule: "false"
                          write-kubeconfig-name:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: write-kubeconfig-name is a server setting that
                                keeps an agent from starting; move it to serverConfig.extraConfig
                              rule: "false"
                        type: object
                        x-kubernetes-preserve-unknown-fields: true
                      flannelIface:
                        description: flannelIface is the network interface for pod
                          traffic (flannel-iface).
                        maxLength: 63
                        minLength: 1
                        type: string
                      kubeProxyArgs:
                        description: kubeProxyArgs lists additional kube-proxy flags,
                          each as name=value (kube-proxy-arg).
                        items:
                          maxLength: 4096
                          type: string
                        maxItems: 256
                        type: array
                        x-kubernetes-list-type: atomic
                      kubeletArgs:
                        description: kubeletArgs lists additional kubelet flags, each
                          as name=value (kubelet-arg).
                        items:
                          maxLength: 4096
                          type: string
                        maxItems: 256
                        type: array
                        x-kubernetes-list-type: atomic
                      kubeletConfiguration:
                        description: |-
                          kubeletConfiguration holds KubeletConfiguration fields, such as maxPods. They are written to a file in the kubelet's drop-in
                          directory.
                        type: object
                        x-kubernetes-preserve-unknown-fields: true
                      nodeExternalIPs:
                        description: |-
                          nodeExternalIPs lists the Node's external IP addresses, one per IP family (node-external-ip). On a server, the first address
                          is advertised unless advertiseAddress is set. The addresses appear in the Node's status only if the K3s cloud controller
                          is enabled.
                        items:
                          maxLength: 253
                          type: string
                        maxItems: 2
                        minItems: 1
                        type: array
                        x-kubernetes-list-type: atomic
                        x-kubernetes-validations:
                        - message: each entry must be an IP address, a cloud-init
                            expression such as {{ ds.meta_data.public_ipv4 }}, or
                            a placeholder that the infrastructure provider replaces
                          rule: self.all(a, isIP(a) || a.matches('[{][{%]|[[]{3}|(^|[^{A-Z_$])[A-Z]+_[A-Z]'))
                      nodeIPs:
                        description: |-
                          nodeIPs lists the Node's IP addresses, one per IP family (node-ip). An entry can be a cloud-init expression such as
                          {{ ds.meta_data.local_ipv4 }}. In a dual-stack cluster without a cloud controller, set both the IPv4 and the IPv6 address.
                        items:
                          maxLength: 253
                          type: string
                        maxItems: 2
                        minItems: 1
                        type: array
                        x-kubernetes-list-type: atomic
                        x-kubernetes-validations:
                        - message: each entry must be an IP address, a cloud-init
                            expression such as {{ ds.meta_data.local_ipv4 }}, or a
                            placeholder that the infrastructure provider replaces
                          rule: self.all(a, isIP(a) || a.matches('[{][{%]|[[]{3}|(^|[^{A-Z_$])[A-Z]+_[A-Z]'))
                      nodeLabels:
                        description: nodeLabels lists the labels that the Node registers
                          with, each as key=value (node-label).
                        items:
                          maxLength: 512
                          type: string
                        maxItems: 100
                        type: array
                        x-kubernetes-list-type: atomic
                        x-kubernetes-validations:
                        - message: each entry must be key=value in Kubernetes label
                            syntax; the value may be empty
                          rule: self.all(l, l.contains('{{') || l.contains('{%') ||
                            l.contains('[[[') || l.matches('^(([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?=([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?)(,([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?=([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?)*$'))
                        - message: the kubelet cannot set this kubernetes.io or k8s.io
                            label, because the prefix is reserved; use your own prefix.
                            To set a node-restriction.kubernetes.io label, add it
                            to the Machine template's metadata, and Cluster API will
                            copy it to the Node
                          rule: '!self.exists(l, l.split(''='')[0].matches(''^([^/]*[.])?(kubernetes|k8s)[.]io/'')
                            && !l.startsWith(''node-role.kubernetes.io/'') && !l.split(''='')[0].matches(''^([^/]*[.])?(kubelet|node)[.]kubernetes[.]io/'')
                            && !(l.split(''='')[0] in [''kubernetes.io/hostname'',
                            ''kubernetes.io/arch'', ''kubernetes.io/os'', ''beta.kubernetes.io/arch'',
                            ''beta.kubernetes.io/os'', ''beta.kubernetes.io/instance-type'',
                            ''topology.kubernetes.io/zone'', ''topology.kubernetes.io/region'',
                            ''failure-domain.beta.kubernetes.io/zone'', ''failure-domain.beta.kubernetes.io/region'']))'
                        - message: the kubelet cannot set node-role.kubernetes.io
                            labels; add them to the Machine template's metadata instead,
                            and Cluster API will copy them to the Node
                          rule: '!self.exists(l, l.startsWith(''node-role.kubernetes.io/''))'
                      nodeName:
                        description: |-
                          nodeName is the name of the Node (node-name). Defaults to the host name. If several machines use this spec, the value must
                          resolve to a different name on each. Use a cloud-init expression such as {{ ds.meta_data.local_hostname }}, or a placeholder
                          that the infrastructure provider replaces.
                        maxLength: 253
                        minLength: 1
                        type: string
                      nodeTaints:
                        description: nodeTaints lists the taints that the Node registers
                          with, each as key=value:effect (node-taint).
                        items:
                          maxLength: 512
                          type: string
                        maxItems: 100
                        type: array
                        x-kubernetes-list-type: atomic
                        x-kubernetes-validations:
                        - message: each entry must be key=value:effect or key:effect,
                            with the effect NoSchedule, PreferNoSchedule or NoExecute
                          rule: self.all(t, t.contains('{{') || t.contains('{%') ||
                            t.contains('[[[') || t.matches('^(([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?(=([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?)?:(NoSchedule|PreferNoSchedule|NoExecute))(,([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?(=([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?)?:(NoSchedule|PreferNoSchedule|NoExecute))*$'))
                      privateRegistry:
                        description: |-
                          privateRegistry is the path of the registries file on the machine (private-registry).
                          Defaults to /etc/rancher/k3s/registries.yaml.
                        maxLength: 512
                        minLength: 1
                        type: string
                      protectKernelDefaults:
                        description: protectKernelDefaults makes the kubelet fail
                          if kernel parameters differ from its expected values (protect-kernel-defaults).
                        type: boolean
                      providerID:
                        description: |-
                          providerID is the Node's provider ID (kubelet flag provider-id), for example
                          aws:///{{ v1.availability_zone }}/{{ v1.instance_id }}. Set it only if neither a cloud controller manager nor the
                          infrastructure provider sets the ID.
                        maxLength: 512
                        minLength: 1
                        type: string
                      registries:
                        description: registries provides the K3s registries.yaml file,
                          which configures container registry mirrors and credentials.
                        properties:
                          content:
                            description: |-
                              content is the inline content of registries.yaml. It is visible to anyone who can read the KThreesConfig, so use contentFrom
                              if the file contains passwords.
                            maxLength: 10240
                            minLength: 1
                            type: string
                          contentFrom:
                            description: contentFrom references a Secret that holds
                              the content.
                            properties:
                              secret:
                                description: secret selects the Secret key that holds
                                  the content.
                                properties:
                                  key:
                                    description: key is the key to read from the Secret's
                                      data.
                                    maxLength: 253
                                    minLength: 1
                                    type: string
                                  name:
                                    description: |-
                                      name is the name of the Secret. It must not be a Secret that holds a cluster's join token, CA keys, kubeconfig or bootstrap
                                      data.
                                    maxLength: 253
                                    minLength: 1
                                    type: string
                                required:
                                - key
                                - name
                                type: object
                            required:
                            - secret
                            type: object
                        type: object
                        x-kubernetes-validations:
                        - message: exactly one of content and contentFrom must be
                            set
                          rule: has(self.content) != has(self.contentFrom)
                      selinux:
                        description: selinux enables SELinux in containerd (selinux).
                          The K3s SELinux policy must be installed on the machine.
                        type: boolean
                      withNodeID:
                        description: withNodeID appends a unique ID to the Node name
                          (with-node-id). Use it if hosts may have the same name.
                        type: boolean
                    type: object
                    x-kubernetes-validations:
                    - message: set either providerID or provider-id in kubeletArgs,
                        not both
                      rule: '!has(self.providerID) || !has(self.kubeletArgs) || !self.kubeletArgs.exists(a,
                        a.startsWith(''provider-id=''))'
                    - message: set either cloudProvider or cloud-provider in kubeletArgs,
                        not both
                      rule: '!has(self.cloudProvider) || !has(self.kubeletArgs) ||
                        !self.kubeletArgs.exists(a, a.startsWith(''cloud-provider=''))'
                  cloudConfig:
                    description: cloudConfig holds the settings that apply when format
                      is cloud-config.
                    minProperties: 1
                    properties:
                      additionalConfig:
                        description: |-
                          additionalConfig is a cloud-config in YAML that is merged into the generated cloud-config. Use it for keys such as users,
                          ntp, mounts or packages. It must not contain write_files or runcmd; use files, preK3sCommands and postK3sCommands instead.
                        maxLength: 65536
                        minLength: 1
                        type: string
                    type: object
                  commandFailurePolicy:
                    description: |-
                      commandFailurePolicy specifies what happens when a command in preK3sCommands or postK3sCommands fails. Fail stops the
                      bootstrap, and Ignore logs the failure and continues. Defaults to Fail. Conversion from v1beta1 or v1beta2 sets Ignore.

                      Ignore also runs each command with "set -a", which exports every shell variable that the command sets. Later commands can
                      therefore read those variables.
                    enum:
                    - Fail
                    - Ignore
                    type: string
                  commandShell:
                    description: |-
                      commandShell specifies whether the commands in preK3sCommands and postK3sCommands share a shell. With Separate, each command
                      runs in a new shell, and inherits only exported variables and the working directory. With Shared, all commands run in one
                      shell, so they share functions, shell options and variables; "set -e" has no effect there. Defaults to Separate (Shared in
                      v1beta3).
                    enum:
                    - Separate
                    - Shared
                    type: string
                  compatibility:
                    description: |-
                      compatibility selects whether files and commands behave as they do in the older cluster-api-k3s provider. With ClusterAPIK3s,
                      they are rendered as Jinja templates, text files end with a newline, and all commands run as one script. Defaults to None.

                      Conversion from v1beta1 or v1beta2 sets ClusterAPIK3s if the object has files or commands. Changing this field does not
                      trigger a rollout.
                    enum:
                    - None
                    - ClusterAPIK3s
                    type: string
                  compression:
                    description: |-
                      compression compresses the whole bootstrap data. Use it on clouds with a low user data size limit. The infrastructure
                      provider must pass binary data through unchanged.
                    enum:
                    - gzip
                    type: string
                  files:
                    description: files are written to the machine before K3s is installed.
                    items:
                      description: |-
                        File defines a file to write to the machine. The content is written exactly as given, with no newline added, unless
                        spec.compatibility is ClusterAPIK3s.
                      properties:
                        append:
                          description: append specifies whether the content is added
                            to an existing file instead of replacing it.
                          type: boolean
                        content:
                          description: |-
                            content is the inline content of the file. cloud-init instance data expressions, such as {{ ds.meta_data.hostname }}, are
                            replaced with their values on the machine. Other text in braces is left unchanged. If encoding is set, no expressions are
                            replaced.
                          maxLength: 10240
                          minLength: 1
                          type: string
                        contentFrom:
                          description: |-
                            contentFrom references a Secret that holds the file's content. cloud-init instance data expressions in that content are
                            replaced only if spec.compatibility is ClusterAPIK3s.
                          properties:
                            secret:
                              description: secret selects the Secret key that holds
                                the content.
                              properties:
                                key:
                                  description: key is the key to read from the Secret's
                                    data.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                name:
                                  description: |-
                                    name is the name of the Secret. It must not be a Secret that holds a cluster's join token, CA keys, kubeconfig or bootstrap
                                    data.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                              required:
                              - key
                              - name
                              type: object
                          required:
                          - secret
                          type: object
                        encoding:
                          description: encoding is the encoding of content, or of
                            the value that contentFrom references. If omitted, the
                            content is not decoded.
                          enum:
                          - base64
                          - gzip
                          - gzip+base64
                          type: string
                        owner:
                          description: owner is the owner of the file as user:group,
                            each a name or a numeric ID. Defaults to root:root.
                          maxLength: 256
                          minLength: 1
                          type: string
                        path:
                          description: path is the absolute path of the file. It must
                            be unique among all files.
                          maxLength: 512
                          minLength: 1
                          type: string
                          x-kubernetes-validations:
                          - message: path must be absolute
                            rule: self.startsWith('/')
                          - message: path must not contain //, /./ or /../, or end
                              with a slash
                            rule: '!self.endsWith(''/'') && !self.contains(''//'')
                              && !(self + ''/'').contains(''/./'') && !(self + ''/'').contains(''/../'')'
                          - message: path must not be /etc/rancher/k3s/config.yaml,
                              because the operator writes this file; put K3s settings
                              in serverConfig or agentConfig instead
                            rule: self != '/etc/rancher/k3s/config.yaml'
                        permissions:
                          description: |-
                            permissions is the file mode in octal notation, for example "0640". Defaults to "0644" if content is set, and to "0600" if
                            contentFrom is set.
                          maxLength: 5
                          minLength: 3
                          pattern: ^[0-7]{3,5}$
                          type: string
                      required:
                      - path
                      type: object
                      x-kubernetes-validations:
                      - message: content and contentFrom are mutually exclusive
                        rule: '!(has(self.content) && has(self.contentFrom))'
                      - message: encoding gzip cannot be used with inline content;
                          use encoding gzip+base64
                        rule: '!has(self.content) || !has(self.encoding) || self.encoding
                          != ''gzip'''
                    maxItems: 200
                    type: array
                    x-kubernetes-list-type: atomic
                    x-kubernetes-validations:
                    - message: no two files may have the same path
                      rule: self.all(file, self.exists_one(other, other.path == file.path))
                  format:
                    description: format is the format of the bootstrap data. Defaults
                      to cloud-config.
                    enum:
                    - cloud-config
                    - ignition
                    type: string
                  ignition:
                    description: ignition holds the settings that apply when format
                      is ignition.
                    minProperties: 1
                    properties:
                      additionalConfig:
                        description: |-
                          additionalConfig is merged with the generated Ignition config, for example to add disks, users, kernel arguments or units. It
                          must be an Ignition config (JSON, version 3.0.0 to 3.4.0) or a Butane config (up to fcos 1.5.0 or flatcar 1.1.0). To write
                          files, use spec.files.
                        maxLength: 65536
                        minLength: 1
                        type: string
                    type: object
                  install:
                    description: install configures how K3s is downloaded and installed.
                    minProperties: 1
                    properties:
                      airGapped:
                        description: |-
                          airGapped installs K3s without downloading anything. The install script and the K3s binary must be part of the machine image,
                          or be provided in spec.files. The binary must match the Machine's version. The script is read from scriptPath, which defaults
                          to /opt/install.sh.
                        type: boolean
                      artifactURL:
                        description: |-
                          artifactURL is the URL of a mirror of the K3s releases. The binary is downloaded from artifactURL/VERSION/k3s. Defaults to
                          https://github.com/k3s-io/k3s/releases/download.
                        maxLength: 2048
                        minLength: 8
                        pattern: ^https?://[^\s]+$
                        type: string
                        x-kubernetes-validations:
                        - message: artifactURL must end with /download, because older
                            K3s install scripts can only download from such a URL
                          rule: self.endsWith('/download')
                      caFile:
                        description: |-
                          caFile is the path of a CA bundle that is used instead of the system CAs to verify downloads. It requires curl or GNU wget on
                          the machine; BusyBox wget does not support it.
                        maxLength: 512
                        minLength: 2
                        pattern: ^(/[A-Za-z0-9_.-]+)+$
                        type: string
                      environment:
                        additionalProperties:
                          description: EnvironmentValue is the value of an environment
                            variable.
                          maxLength: 512
                          type: string
                        description: environment holds additional environment variables
                          for the install script, for example INSTALL_K3S_SKIP_SELINUX_RPM.
                        maxProperties: 20
                        minProperties: 1
                        type: object
                        x-kubernetes-validations:
                        - message: environment keys must start with INSTALL_K3S_;
                            put other K3s settings in serverConfig or agentConfig
                          rule: self.all(k, k.matches('^INSTALL_K3S_[A-Z0-9_]+$'))
                        - message: environment must not set INSTALL_K3S_VERSION or
                            INSTALL_K3S_{CHANNEL,COMMIT,PR,EXEC,NAME,TYPE,SKIP_START,SKIP_ENABLE,SKIP_DOWNLOAD,ARTIFACT_URL},
                            because the operator manages these variables; use airGapped
                            and artifactURL to control downloads
                          rule: '!self.exists(k, k in [''INSTALL_K3S_VERSION'', ''INSTALL_K3S_CHANNEL'',
                            ''INSTALL_K3S_COMMIT'', ''INSTALL_K3S_PR'', ''INSTALL_K3S_EXEC'',
                            ''INSTALL_K3S_NAME'', ''INSTALL_K3S_TYPE'', ''INSTALL_K3S_SKIP_START'',
                            ''INSTALL_K3S_SKIP_ENABLE'', ''INSTALL_K3S_SKIP_DOWNLOAD'',
                            ''INSTALL_K3S_ARTIFACT_URL''])'
                      scriptPath:
                        description: |-
                          scriptPath is the path of an install script on the machine. The script must be part of the machine image or be listed in
                          spec.files.
                        maxLength: 512
                        minLength: 2
                        pattern: ^(/[A-Za-z0-9_.-]+)+$
                        type: string
                      scriptSHA256:
                        description: |-
                          scriptSHA256 is the expected SHA-256 checksum of the install script, in hexadecimal. The script is not run if its checksum
                          differs. The K3s binary is verified separately, by the install script.
                        maxLength: 64
                        minLength: 64
                        pattern: ^[0-9a-f]{64}$
                        type: string
                      scriptURL:
                        description: scriptURL is the URL of the install script. Defaults
                          to https://get.k3s.io, whose content changes over time.
                        maxLength: 2048
                        minLength: 8
                        pattern: ^https?://[^\s]+$
                        type: string
                    type: object
                    x-kubernetes-validations:
                    - message: scriptURL and scriptPath are mutually exclusive
                      rule: '!has(self.scriptURL) || !has(self.scriptPath)'
                    - message: scriptURL and artifactURL cannot be set when airGapped
                        is true; use scriptPath for a local install script
                      rule: '!has(self.airGapped) || !self.airGapped || !(has(self.scriptURL)
                        || has(self.artifactURL))'
                  joinToken:
                    description: |-
                      joinToken selects a worker's token. Shared is the cluster's agent token. PerMachine is a token that is revoked when the Node
                      has joined; servers, MachinePools and workers of other control plane providers cannot use it. Defaults to PerMachine for a
                      new worker Machine that can use it and is not on an existing host, and otherwise to Shared.
                      See https://github.com/capk3s/capk3s/blob/main/docs/worker-tokens.md
                    enum:
                    - Shared
                    - PerMachine
                    type: string
                  postK3sCommands:
                    description: postK3sCommands run in order after K3s has started.
                      The bootstrap is complete when they have succeeded.
                    items:
                      maxLength: 10240
                      minLength: 1
                      type: string
                    maxItems: 1000
                    type: array
                    x-kubernetes-list-type: atomic
                  preK3sCommands:
                    description: preK3sCommands run in order before K3s is installed;
                      a command that fails stops the bootstrap.
                    items:
                      maxLength: 10240
                      minLength: 1
                      type: string
                    maxItems: 1000
                    type: array
                    x-kubernetes-list-type: atomic
                  profile:
                    description: |-
                      profile selects a predefined set of settings. The "cis" profile applies the settings from the K3s CIS hardening guide (see
                      https://github.com/capk3s/capk3s/blob/main/docs/SECURITY.md#hardening). Values that are set in the spec override the profile.
                    enum:
                    - cis
                    type: string
                  proxy:
                    description: proxy configures the machine's HTTP proxies.
                    minProperties: 1
                    properties:
                      httpProxy:
                        description: httpProxy is the URL of the proxy for HTTP requests.
                        maxLength: 2048
                        minLength: 1
                        type: string
                      httpsProxy:
                        description: httpsProxy is the URL of the proxy for HTTPS
                          requests.
                        maxLength: 2048
                        minLength: 1
                        type: string
                      noProxy:
                        description: |-
                          noProxy lists the hosts, domains and CIDRs that bypass the proxy. It always includes the control plane endpoint, localhost,
                          10.0.0.0/8, 172.16.0.0/12, 192.168.0.0/16 and fc00::/7, and K3s adds the pod and Service CIDRs. Add the node network if it is
                          outside these ranges, because servers cannot join etcd through a proxy.
                        items:
                          maxLength: 253
                          minLength: 1
                          pattern: ^[^\s,]+$
                          type: string
                        maxItems: 100
                        type: array
                        x-kubernetes-list-type: set
                    type: object
                  serverConfig:
                    description: serverConfig configures the K3s server; it is ignored
                      on workers.
                    properties:
                      advertiseAddress:
                        description: advertiseAddress is the address kube-apiserver
                          advertises (advertise-address).
                        maxLength: 253
                        minLength: 2
                        type: string
                        x-kubernetes-validations:
                        - message: advertiseAddress must be an IP address, a cloud-init
                            expression such as {{ ds.meta_data.local_ipv4 }}, or a
                            placeholder that the infrastructure provider replaces
                          rule: isIP(self) || self.matches('[{][{%]|[[]{3}|(^|[^{A-Z_$])[A-Z]+_[A-Z]')
                      advertisePort:
                        description: advertisePort is the port kube-apiserver advertises
                          (advertise-port). Defaults to httpsListenPort.
                        format: int32
                        maximum: 65535
                        minimum: 1
                        type: integer
                      bindAddress:
                        description: bindAddress is the address K3s listens on (bind-address).
                          Defaults to 0.0.0.0.
                        maxLength: 253
                        minLength: 2
                        type: string
                        x-kubernetes-validations:
                        - message: bindAddress must be an IP address such as 0.0.0.0,
                            a cloud-init expression such as {{ ds.meta_data.local_ipv4
                            }}, or a placeholder that the infrastructure provider
                            replaces
                          rule: isIP(self) || self.matches('[{][{%]|[[]{3}|(^|[^{A-Z_$])[A-Z]+_[A-Z]')
                      clusterCidr:
                        description: |-
                          clusterCidr lists the pod CIDRs, one per IP family (cluster-cidr). Immutable. Defaults to the Cluster's
                          spec.clusterNetwork.pods at the time of cluster creation. If neither is set, 10.42.0.0/16 is used.
                        items:
                          maxLength: 49
                          type: string
                        maxItems: 2
                        minItems: 1
                        type: array
                        x-kubernetes-list-type: atomic
                        x-kubernetes-validations:
                        - message: each entry must be a CIDR, for example 10.42.0.0/16
                          rule: self.all(c, isCIDR(c))
                        - message: must contain at most one IPv4 CIDR and one IPv6
                            CIDR
                          rule: self.size() < 2 || !self.all(c, isCIDR(c)) || cidr(self[0]).ip().family()
                            != cidr(self[1]).ip().family()
                      clusterDNS:
                        description: |-
                          clusterDNS lists the IP addresses of the cluster DNS Service (cluster-dns). They must be within serviceCidr. Immutable.
                          Defaults to the tenth address of each Service CIDR.
                        items:
                          maxLength: 45
                          type: string
                        maxItems: 2
                        minItems: 1
                        type: array
                        x-kubernetes-list-type: atomic
                        x-kubernetes-validations:
                        - message: each entry must be an IP address, for example 10.43.0.10
                          rule: self.all(a, isIP(a))
                      clusterDomain:
                        description: |-
                          clusterDomain is the DNS domain of the cluster (cluster-domain). Immutable. Defaults to the Cluster's
                          spec.clusterNetwork.serviceDomain at the time of cluster creation. If neither is set, cluster.local is used.
                        maxLength: 253
                        minLength: 1
                        type: string
                      datastore:
                        description: |-
                          datastore configures an external datastore instead of the embedded etcd. An existing cluster cannot switch between the two.

                          Back up the cluster's token and CA Secrets. They are deleted with the Cluster, and the data in the datastore cannot be used
                          without them.
                        properties:
                          endpoint:
                            description: |-
                              endpoint is the datastore's connection string, for example postgres://k3s@db.example.com:5432/k3s (datastore-endpoint). If
                              the connection string needs a password, use endpointFrom instead.
                            maxLength: 4096
                            minLength: 1
                            type: string
                          endpointFrom:
                            description: |-
                              endpointFrom references a Secret that holds the datastore's connection string. Use it instead of endpoint if the connection
                              string contains a password.
                            properties:
                              secret:
                                description: secret selects the Secret key that holds
                                  the content.
                                properties:
                                  key:
                                    description: key is the key to read from the Secret's
                                      data.
                                    maxLength: 253
                                    minLength: 1
                                    type: string
                                  name:
                                    description: |-
                                      name is the name of the Secret. It must not be a Secret that holds a cluster's join token, CA keys, kubeconfig or bootstrap
                                      data.
                                    maxLength: 253
                                    minLength: 1
                                    type: string
                                required:
                                - key
                                - name
                                type: object
                            required:
                            - secret
                            type: object
                          tlsSecret:
                            description: |-
                              tlsSecret references a Secret with the TLS files for the datastore connection. The Secret holds a CA certificate in ca.crt
                              (datastore-cafile), a client certificate in tls.crt and tls.key (datastore-certfile, datastore-keyfile), or both.
                            properties:
                              name:
                                description: name is the name of the Secret.
                                maxLength: 253
                                minLength: 1
                                type: string
                            required:
                            - name
                            type: object
                        type: object
                        x-kubernetes-validations:
                        - message: exactly one of endpoint and endpointFrom must be
                            set
                          rule: has(self.endpoint) != has(self.endpointFrom)
                      disableCloudController:
                        description: |-
                          disableCloudController disables the built-in cloud controller of K3s (disable-cloud-controller). Immutable. Defaults to true,
                          because that controller sets provider IDs that no infrastructure provider recognizes.
                        type: boolean
                      disableComponents:
                        description: disableComponents lists the packaged components
                          that K3s should not deploy, for example traefik (disable).
                        items:
                          maxLength: 63
                          minLength: 1
                          type: string
                        maxItems: 20
                        type: array
                        x-kubernetes-list-type: atomic
                      disableHelmController:
                        description: disableHelmController disables the built-in Helm
                          controller (disable-helm-controller). Immutable.
                        type: boolean
                      disableKubeProxy:
                        description: disableKubeProxy disables kube-proxy (disable-kube-proxy).
                        type: boolean
                      disableNetworkPolicy:
                        description: disableNetworkPolicy disables the built-in network
                          policy controller (disable-network-policy). Immutable.
                        type: boolean
                      egressSelectorMode:
                        description: egressSelectorMode selects how kube-apiserver
                          reaches nodes and pods (egress-selector-mode). Immutable.
                          Defaults to agent.
                        enum:
                        - agent
                        - cluster
                        - pod
                        - disabled
                        type: string
                      embeddedRegistry:
                        description: embeddedRegistry enables the registry mirror
                          that shares images between nodes (embedded-registry). Immutable.
                        type: boolean
                      etcdArgs:
                        description: etcdArgs lists additional flags for the embedded
                          etcd, each as name=value (etcd-arg).
                        items:
                          maxLength: 4096
                          type: string
                        maxItems: 256
                        type: array
                        x-kubernetes-list-type: atomic
                      etcdExposeMetrics:
                        description: etcdExposeMetrics makes the etcd metrics endpoint
                          reachable from other machines (etcd-expose-metrics).
                        type: boolean
                      etcdSnapshots:
                        description: etcdSnapshots configures the schedule and storage
                          of snapshots of the embedded etcd.
                        minProperties: 1
                        properties:
                          compress:
                            description: compress enables compression of snapshots
                              (etcd-snapshot-compress).
                            type: boolean
                          dir:
                            description: dir is the directory of the snapshots on
                              the machine (etcd-snapshot-dir).
                            maxLength: 512
                            minLength: 1
                            type: string
                          disabled:
                            description: disabled turns off scheduled snapshots (etcd-disable-snapshots).
                            type: boolean
                          name:
                            description: name is the prefix of snapshot names (etcd-snapshot-name).
                              Defaults to etcd-snapshot.
                            maxLength: 128
                            minLength: 1
                            type: string
                          retention:
                            description: retention is the number of snapshots to keep
                              (etcd-snapshot-retention). Defaults to 5.
                            format: int32
                            maximum: 10000
                            minimum: 1
                            type: integer
                          s3:
                            description: s3 configures an S3 bucket to upload snapshots
                              to (etcd-s3). The snapshots are also kept on the server.
                            properties:
                              bucket:
                                description: bucket is the name of the bucket (etcd-s3-bucket).
                                maxLength: 253
                                minLength: 1
                                type: string
                              bucketLookupType:
                                description: bucketLookupType selects how the bucket
                                  is addressed (etcd-s3-bucket-lookup-type). Defaults
                                  to auto.
                                enum:
                                - auto
                                - dns
                                - path
                                type: string
                              endpoint:
                                description: endpoint is the S3 service, as host or
                                  host:port (etcd-s3-endpoint). Defaults to s3.amazonaws.com.
                                maxLength: 512
                                minLength: 1
                                type: string
                              folder:
                                description: |-
                                  folder is the folder in the bucket where snapshots are stored (etcd-s3-folder). Defaults to the cluster's own folder,
                                  <namespace>/<cluster>-<random suffix>. Two clusters in one folder prune each other's snapshots.
                                maxLength: 512
                                minLength: 1
                                type: string
                              insecure:
                                description: insecure connects to S3 over HTTP, without
                                  TLS (etcd-s3-insecure).
                                type: boolean
                              proxy:
                                description: proxy is the proxy server for S3 requests
                                  (etcd-s3-proxy).
                                maxLength: 2048
                                minLength: 1
                                type: string
                              region:
                                description: region is the bucket's region (etcd-s3-region).
                                  Defaults to us-east-1.
                                maxLength: 128
                                minLength: 1
                                type: string
                              retention:
                                description: |-
                                  retention is the total number of snapshots to keep in the bucket, across all servers (etcd-s3-retention). Without folder,
                                  it defaults to five for each server, and to at least 15 and etcdSnapshots.retention. With folder, it defaults to
                                  etcdSnapshots.retention, except in K3s v1.33.4-v1.33.9, v1.34.0-v1.34.5 and v1.35.0-v1.35.2, where it defaults to 5.

                                  If you add this field beside folder and its value equals etcdSnapshots.retention, no rollout starts. Existing servers that run one of the
                                  listed K3s versions then continue to keep 5 snapshots until you roll them out manually. The SnapshotsUpToDate condition
                                  reports when a manual rollout is needed.
                                format: int32
                                maximum: 10000
                                minimum: 1
                                type: integer
                              secret:
                                description: |-
                                  secret references a Secret with the S3 credentials. The supported Secret keys are etcd-s3-access-key, etcd-s3-secret-key,
                                  etcd-s3-session-token and etcd-s3-endpoint-ca (PEM). If omitted, K3s uses the machine's credentials, such as an IAM role.
                                properties:
                                  name:
                                    description: name is the name of the Secret.
                                    maxLength: 253
                                    minLength: 1
                                    type: string
                                required:
                                - name
                                type: object
                              skipSSLVerify:
                                description: skipSSLVerify disables verification of
                                  the S3 server certificate (etcd-s3-skip-ssl-verify).
                                type: boolean
                            required:
                            - bucket
                            type: object
                          schedule:
                            description: schedule is a cron expression with five fields
                              (etcd-snapshot-schedule-cron). Defaults to "0 */12 *
                              * *".
                            maxLength: 128
                            minLength: 1
                            type: string
                        type: object
                      extraConfig:
                        description: |-
                          extraConfig holds K3s server settings that have no dedicated field. The map keys are the setting names from the K3s
                          config.yaml.
                        maxProperties: 100
                        properties:
                          advertise-address:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: use serverConfig.advertiseAddress instead of
                                advertise-address
                              rule: "false"
                          advertise-port:
                            type: integer
                            x-kubernetes-validations:
                            - message: use serverConfig.advertisePort instead of advertise-port
                              rule: "false"
                          agent-token:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: 'remove agent-token: the workers'' token is
                                the key agent-token of the Secret CLUSTER-token'
                              rule: "false"
                          agent-token-file:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: 'remove agent-token-file: the workers'' token
                                is the key agent-token of the Secret CLUSTER-token'
                              rule: "false"
                          bind-address:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: use serverConfig.bindAddress instead of bind-address
                              rule: "false"
                          c:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: 'remove config: the operator manages this setting'
                              rule: "false"
                          cluster-cidr:
                            items:
                              maxLength: 4096
                              type: string
                            maxItems: 256
                            type: array
                            x-kubernetes-validations:
                            - message: use serverConfig.clusterCidr instead of cluster-cidr
                              rule: "false"
                          cluster-dns:
                            items:
                              maxLength: 4096
                              type: string
                            maxItems: 256
                            type: array
                            x-kubernetes-validations:
                            - message: use serverConfig.clusterDNS instead of cluster-dns
                              rule: "false"
                          cluster-domain:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: use serverConfig.clusterDomain instead of cluster-domain
                              rule: "false"
                          cluster-init:
                            type: boolean
                            x-kubernetes-validations:
                            - message: 'remove cluster-init: the operator decides
                                which machine initializes the cluster'
                              rule: "false"
                          cluster-reset:
                            type: boolean
                            x-kubernetes-validations:
                            - message: 'remove cluster-reset: it would remove all
                                other servers from etcd'
                              rule: "false"
                          cluster-reset-restore-path:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: 'remove cluster-reset-restore-path: it would
                                remove all other servers from etcd'
                              rule: "false"
                          config:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: 'remove config: the operator manages this setting'
                              rule: "false"
                          datastore-endpoint:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: datastore-endpoint must not be empty; remove
                                it to use the embedded etcd
                              rule: self != ''
                          disable:
                            items:
                              maxLength: 4096
                              type: string
                            maxItems: 256
                            type: array
                            x-kubernetes-validations:
                            - message: use serverConfig.disableComponents instead
                                of disable
                              rule: "false"
                          disable-agent:
                            type: boolean
                            x-kubernetes-validations:
                            - message: 'remove disable-agent: the operator manages
                                this setting'
                              rule: "false"
                          disable-apiserver:
                            type: boolean
                            x-kubernetes-validations:
                            - message: 'remove disable-apiserver: the operator manages
                                this setting'
                              rule: "false"
                          disable-apiserver-lb:
                            type: boolean
                            x-kubernetes-validations:
                            - message: disable-apiserver-lb is an agent setting; move
                                it to agentConfig.extraConfig
                              rule: "false"
                          disable-cloud-controller:
                            type: boolean
                            x-kubernetes-validations:
                            - message: use serverConfig.disableCloudController instead
                                of disable-cloud-controller
                              rule: "false"
                          disable-controller-manager:
                            type: boolean
                            x-kubernetes-validations:
                            - message: 'remove disable-controller-manager: the operator
                                manages this setting'
                              rule: "false"
                          disable-etcd:
                            type: boolean
                            x-kubernetes-validations:
                            - message: 'remove disable-etcd: the operator manages
                                this setting'
                              rule: "false"
                          disable-helm-controller:
                            type: boolean
                            x-kubernetes-validations:
                            - message: use serverConfig.disableHelmController instead
                                of disable-helm-controller
                              rule: "false"
                          disable-kube-proxy:
                            type: boolean
                            x-kubernetes-validations:
                            - message: use serverConfig.disableKubeProxy instead of
                                disable-kube-proxy
                              rule: "false"
                          disable-network-policy:
                            type: boolean
                            x-kubernetes-validations:
                            - message: use serverConfig.disableNetworkPolicy instead
                                of disable-network-policy
                              rule: "false"
                          egress-selector-mode:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: use serverConfig.egressSelectorMode instead
                                of egress-selector-mode
                              rule: "false"
                          embedded-registry:
                            type: boolean
                            x-kubernetes-validations:
                            - message: use serverConfig.embeddedRegistry instead of
                                embedded-registry
                              rule: "false"
                          etcd-arg:
                            items:
                              maxLength: 4096
                              type: string
                            maxItems: 256
                            type: array
                            x-kubernetes-validations:
                            - message: use serverConfig.etcdArgs instead of etcd-arg
                              rule: "false"
                          flannel-backend:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: use serverConfig.flannelBackend instead of
                                flannel-backend
                              rule: "false"
                          flannel-external-ip:
                            type: boolean
                            x-kubernetes-validations:
                            - message: use serverConfig.flannelExternalIP instead
                                of flannel-external-ip
                              rule: "false"
                          flannel-ipv6-masq:
                            type: boolean
                            x-kubernetes-validations:
                            - message: use serverConfig.flannelIPv6Masq instead of
                                flannel-ipv6-masq
                              rule: "false"
                          https-listen-port:
                            type: integer
                            x-kubernetes-validations:
                            - message: use serverConfig.httpsListenPort instead of
                                https-listen-port
                              rule: "false"
                          kube-apiserver-arg:
                            items:
                              maxLength: 4096
                              type: string
                            maxItems: 256
                            type: array
                            x-kubernetes-validations:
                            - message: use serverConfig.kubeAPIServerArg instead of
                                kube-apiserver-arg
                              rule: "false"
                          kube-controller-arg:
                            items:
                              maxLength: 4096
                              type: string
                            maxItems: 256
                            type: array
                            x-kubernetes-validations:
                            - message: use serverConfig.kubeControllerManagerArgs
                                instead of kube-controller-arg
                              rule: "false"
                          kube-controller-manager-arg:
                            items:
                              maxLength: 4096
                              type: string
                            maxItems: 256
                            type: array
                            x-kubernetes-validations:
                            - message: use serverConfig.kubeControllerManagerArgs
                                instead of kube-controller-manager-arg
                              rule: "false"
                          kube-proxy-arg:
                            items:
                              maxLength: 4096
                              type: string
                            maxItems: 256
                            type: array
                            x-kubernetes-validations:
                            - message: use agentConfig.kubeProxyArgs instead of kube-proxy-arg
                              rule: "false"
                          kube-scheduler-arg:
                            items:
                              maxLength: 4096
                              type: string
                            maxItems: 256
                            type: array
                            x-kubernetes-validations:
                            - message: use serverConfig.kubeSchedulerArgs instead
                                of kube-scheduler-arg
                              rule: "false"
                          kubelet-arg:
                            items:
                              maxLength: 4096
                              type: string
                            maxItems: 256
                            type: array
                            x-kubernetes-validations:
                            - message: use agentConfig.kubeletArgs instead of kubelet-arg
                              rule: "false"
                          node-label:
                            items:
                              maxLength: 4096
                              type: string
                            maxItems: 256
                            type: array
                            x-kubernetes-validations:
                            - message: use agentConfig.nodeLabels instead of node-label
                              rule: "false"
                          node-name:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: use agentConfig.nodeName instead of node-name
                              rule: "false"
                          node-taint:
                            items:
                              maxLength: 4096
                              type: string
                            maxItems: 256
                            type: array
                            x-kubernetes-validations:
                            - message: use agentConfig.nodeTaints instead of node-taint
                              rule: "false"
                          private-registry:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: use agentConfig.privateRegistry instead of
                                private-registry
                              rule: "false"
                          rootless:
                            type: boolean
                            x-kubernetes-validations:
                            - message: 'remove rootless: the operator manages this
                                setting'
                              rule: "false"
                          s:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: 'remove server: machines join at the Cluster''s
                                spec.controlPlaneEndpoint'
                              rule: "false"
                          secrets-encryption:
                            type: boolean
                            x-kubernetes-validations:
                            - message: use serverConfig.secretsEncryption instead
                                of secrets-encryption
                              rule: "false"
                          secrets-encryption-provider:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: use serverConfig.secretsEncryptionProvider
                                instead of secrets-encryption-provider
                              rule: "false"
                          server:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: 'remove server: machines join at the Cluster''s
                                spec.controlPlaneEndpoint'
                              rule: "false"
                          service-cidr:
                            items:
                              maxLength: 4096
                              type: string
                            maxItems: 256
                            type: array
                            x-kubernetes-validations:
                            - message: use serverConfig.serviceCidr instead of service-cidr
                              rule: "false"
                          supervisor-metrics:
                            type: boolean
                            x-kubernetes-validations:
                            - message: use serverConfig.supervisorMetrics instead
                                of supervisor-metrics
                              rule: "false"
                          supervisor-port:
                            type: integer
                            x-kubernetes-validations:
                            - message: 'remove supervisor-port: the supervisor uses
                                the port of kube-apiserver, serverConfig.httpsListenPort'
                              rule: "false"
                          system-default-registry:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: use serverConfig.systemDefaultRegistry instead
                                of system-default-registry
                              rule: "false"
                          t:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: 'remove token: the token is in the Secret CLUSTER-token,
                                which you may create before the cluster'
                              rule: "false"
                          tls-san:
                            items:
                              maxLength: 4096
                              type: string
                            maxItems: 256
                            type: array
                            x-kubernetes-validations:
                            - message: use serverConfig.tlsSan instead of tls-san
                              rule: "false"
                          token:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: 'remove token: the token is in the Secret CLUSTER-token,
                                which you may create before the cluster'
                              rule: "false"
                          token-file:
                            maxLength: 4096
                            type: string
                            x-kubernetes-validations:
                            - message: 'remove token-file: the token is in the Secret
                                CLUSTER-token, which you may create before the cluster'
                              rule: "false"
                        type: object
                        x-kubernetes-preserve-unknown-fields: true
                      flannelBackend:
                        description: flannelBackend selects the network backend (flannel-backend).
                          Immutable. Defaults to vxlan.
                        enum:
                        - none
                        - vxlan
                        - host-gw
                        - wireguard-native
                        type: string
                      flannelExternalIP:
                        description: flannelExternalIP makes Flannel use the nodes'
                          external IP addresses for pod traffic (flannel-external-ip).
                          Immutable.
                        type: boolean
                      flannelIPv6Masq:
                        description: flannelIPv6Masq enables masquerading for IPv6
                          pod traffic (flannel-ipv6-masq). Immutable.
                        type: boolean
                      httpsListenPort:
                        description: httpsListenPort is the port of the supervisor
                          and the kube-apiserver (https-listen-port). Defaults to
                          6443.
                        format: int32
                        maximum: 65535
                        minimum: 1
                        type: integer
                      kubeAPIServerArg:
                        description: kubeAPIServerArg lists additional kube-apiserver
                          flags, each as name=value (kube-apiserver-arg).
                        items:
                          maxLength: 4096
                          type: string
                        maxItems: 256
                        type: array
                        x-kubernetes-list-type: atomic
                      kubeControllerManagerArgs:
                        description: kubeControllerManagerArgs lists additional kube-controller-manager
                          flags, each as name=value (kube-controller-manager-arg).
                        items:
                          maxLength: 4096
                          type: string
                        maxItems: 256
                        type: array
                        x-kubernetes-list-type: atomic
                      kubeSchedulerArgs:
                        description: kubeSchedulerArgs lists additional kube-scheduler
                          flags, each as name=value (kube-scheduler-arg).
                        items:
                          maxLength: 4096
                          type: string
                        maxItems: 256
                        type: array
                        x-kubernetes-list-type: atomic
                      secretsEncryption:
                        description: |-
                          secretsEncryption encrypts Secrets at rest (secrets-encryption). Immutable. In a control plane, it defaults to true for a new
                          cluster, and then to the recorded value.
                        type: boolean
                      secretsEncryptionProvider:
                        description: secretsEncryptionProvider selects the cipher
                          (secrets-encryption-provider). Immutable. Defaults to aescbc.
                        enum:
                        - aescbc
                        - secretbox
                        type: string
                      serviceCidr:
                        description: |-
                          serviceCidr lists the Service CIDRs, one per IP family (service-cidr). Immutable. Defaults to the Cluster's
                          spec.clusterNetwork.services at the time of cluster creation. If neither is set, 10.43.0.0/16 is used.
                        items:
                          maxLength: 49
                          type: string
                        maxItems: 2
                        minItems: 1
                        type: array
                        x-kubernetes-list-type: atomic
                        x-kubernetes-validations:
                        - message: each entry must be a CIDR, for example 10.43.0.0/16
                          rule: self.all(c, isCIDR(c))
                        - message: must contain at most one IPv4 CIDR and one IPv6
                            CIDR
                          rule: self.size() < 2 || !self.all(c, isCIDR(c)) || cidr(self[0]).ip().family()
                            != cidr(self[1]).ip().family()
                      serviceNodePortRange:
                        description: |-
                          serviceNodePortRange is the port range for NodePort Services (service-node-port-range), as FIRST-LAST, FIRST+OFFSET or a single
                          port. Defaults to 30000-32767.
                        maxLength: 11
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: must be a range of ports, for example 30000-32767
                          rule: self.matches('^[0-9]{1,5}([-+][0-9]{1,5})?$')
                      supervisorMetrics:
                        description: supervisorMetrics exposes the metrics of the
                          K3s supervisor (supervisor-metrics). Immutable.
                        type: boolean
                      systemDefaultRegistry:
                        description: systemDefaultRegistry is the container registry
                          from which K3s pulls its system images (system-default-registry).
                        maxLength: 512
                        minLength: 1
                        type: string
                      tlsSan:
                        description: |-
                          tlsSan lists additional host names and IP addresses for the server certificate (tls-san). The control plane endpoint is always
                          included.
                        items:
                          maxLength: 253
                          minLength: 1
                          type: string
                        maxItems: 100
                        type: array
                        x-kubernetes-list-type: atomic
                      writeKubeconfigMode:
                        description: writeKubeconfigMode is the mode of the kubeconfig
                          on the machine (write-kubeconfig-mode). Defaults to "0600".
                        maxLength: 4
                        minLength: 3
                        pattern: ^[0-7]{3,4}$
                        type: string
                    type: object
                    x-kubernetes-validations:
                    - message: clusterCidr and serviceCidr must have the same IP families
                        in the same order
                      rule: '!has(self.clusterCidr) || !has(self.serviceCidr) || !self.clusterCidr.all(c,
                        isCIDR(c)) || !self.serviceCidr.all(c, isCIDR(c)) || self.clusterCidr.map(c,
                        cidr(c).ip().family()) == self.serviceCidr.map(c, cidr(c).ip().family())'
                    - message: clusterCidr and serviceCidr must not overlap
                      rule: '!has(self.clusterCidr) || !has(self.serviceCidr) || !self.clusterCidr.all(c,
                        isCIDR(c)) || !self.serviceCidr.all(c, isCIDR(c)) || !self.clusterCidr.exists(p,
                        self.serviceCidr.exists(s, cidr(p).containsCIDR(s) || cidr(s).containsCIDR(p)))'
                    - message: clusterDNS must be within serviceCidr, unless disableComponents
                        includes coredns
                      rule: '!has(self.clusterDNS) || !has(self.serviceCidr) || !self.clusterDNS.all(a,
                        isIP(a)) || !self.serviceCidr.all(c, isCIDR(c)) || has(self.disableComponents)
                        && self.disableComponents.exists(d, d.contains(''coredns''))
                        || self.clusterDNS.all(a, self.serviceCidr.exists(c, cidr(c).containsIP(a)))'
                    - message: etcdArgs, etcdSnapshots and etcdExposeMetrics apply
                        only to the embedded etcd and cannot be set with datastore
                      rule: '!has(self.datastore) || !(has(self.etcdArgs) || has(self.etcdSnapshots)
                        || has(self.etcdExposeMetrics))'
                type: object
                x-kubernetes-validations:
                - message: compression can only be set when format is cloud-config
                  rule: '!has(self.compression) || !has(self.format) || self.format
                    == ''cloud-config'''
                - message: cloudConfig can only be set when format is cloud-config
                  rule: '!has(self.cloudConfig) || !has(self.format) || self.format
                    == ''cloud-config'''
                - message: ignition can only be set when format is ignition
                  rule: '!has(self.ignition) || has(self.format) && self.format ==
                    ''ignition'''
              machineNaming:
                description: machineNaming controls how Machines are named.
                properties:
                  template:
                    description: |-
                      template is the template for Machine names. It can use {{ .cluster.name }} and {{ .kthreesControlPlane.name }}, and must
                      contain {{ .random }}. Defaults to {{ .kthreesControlPlane.name }}-{{ .random }}. Names are truncated to 63 characters.
                    maxLength: 512
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: must contain {{ .random }}, so that Machine names are
                        unique
                      rule: self.matches('\\{\\{-?\\s*\\.random\\s*-?\\}\\}')
                  validation:
                    description: |-
                      validation selects how strictly the template field is validated. Relaxed allows any Go template action except "range",
                      "template" and "block"; rendering errors are then reported in the SpecValid condition. Defaults to Strict. Conversion from
                      v1beta3 sets Relaxed if the template would fail strict validation.
                    enum:
                    - Strict
                    - Relaxed
                    type: string
                type: object
                x-kubernetes-validations:
                - fieldPath: .template
                  message: template must produce valid host names. Use only lower-case
                    letters, digits, dots, dashes, {{ .cluster.name }}, {{ .kthreesControlPlane.name
                    }} and {{ .random }}. Each dot-separated part must start and end
                    with a letter, digit or variable
                  rule: '!has(self.template) || has(self.validation) && self.validation
                    == ''Relaxed'' || self.template.matches(''^([a-z0-9.-]|[{]{2}
                    ?[.](cluster[.]name|kthreesControlPlane[.]name|random) ?[}]{2})+$'')
                    && !self.template.matches(''^[.-]|[.-]$|[.][.-]|-[.]'')'
              machineTemplate:
                description: machineTemplate describes the control plane Machines.
                properties:
                  metadata:
                    description: metadata is propagated to the Machines and to their
                      bootstrap and infrastructure objects.
                    minProperties: 1
                    properties:
                      annotations:
                        additionalProperties:
                          type: string
                        description: |-
                          annotations is an unstructured key value map stored with a resource that may be
                          set by external tools to store and retrieve arbitrary metadata. They are not
                          queryable and should be preserved when modifying objects.
                          More info: http://kubernetes.io/docs/user-guide/annotations
                        type: object
                      labels:
                        additionalProperties:
                          type: string
                        description: |-
                          labels is a map of string keys and values that can be used to organize and categorize
                          (scope and select) objects. May match selectors of replication controllers
                          and services.
                          More info: http://kubernetes.io/docs/user-guide/labels
                        type: object
                    type: object
                  spec:
                    description: spec is the desired state of the Machines.
                    properties:
                      deletion:
                        description: deletion sets the timeouts for deleting a Machine.
                        properties:
                          nodeDeletionTimeoutSeconds:
                            description: nodeDeletionTimeoutSeconds is the maximum
                              time to retry deleting the Node. 0 means no limit.
                            format: int32
                            maximum: 2147483647
                            minimum: 0
                            type: integer
                          nodeDrainTimeoutSeconds:
                            description: nodeDrainTimeoutSeconds is the maximum time
                              to drain the Node. 0 means no limit.
                            format: int32
                            maximum: 2147483647
                            minimum: 0
                            type: integer
                          nodeVolumeDetachTimeoutSeconds:
                            description: nodeVolumeDetachTimeoutSeconds is the maximum
                              time to wait for the Node's volumes to detach. 0 means
                              no limit.
                            format: int32
                            maximum: 2147483647
                            minimum: 0
                            type: integer
                        type: object
                      infrastructureRef:
                        description: infrastructureRef references the infrastructure
                          machine template.
                        properties:
                          apiGroup:
                            description: |-
                              apiGroup is the group of the resource being referenced.
                              apiGroup must be fully qualified domain name.
                              The corresponding version for this reference will be looked up from the contract
                              labels of the corresponding CRD of the resource being referenced.
                            maxLength: 253
                            minLength: 1
                            pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                            type: string
                          kind:
                            description: |-
                              kind of the resource being referenced.
                              kind must consist of alphanumeric characters or '-', start with an alphabetic character, and end with an alphanumeric character.
                            maxLength: 63
                            minLength: 1
                            pattern: ^[a-zA-Z]([-a-zA-Z0-9]*[a-zA-Z0-9])?$
                            type: string
                          name:
                            description: |-
                              name of the resource being referenced.
                              name must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character.
                            maxLength: 253
                            minLength: 1
                            pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                            type: string
                        required:
                        - apiGroup
                        - kind
                        - name
                        type: object
                      readinessGates:
                        description: readinessGates lists additional conditions that
                          must be true for a Machine to be ready.
                        items:
                          description: MachineReadinessGate contains the type of a
                            Machine condition to be used as a readiness gate.
                          properties:
                            conditionType:
                              description: |-
                                conditionType refers to a condition with matching type in the Machine's condition list.
                                If the conditions doesn't exist, it will be treated as unknown.
                                Note: Both Cluster API conditions or conditions added by 3rd party controllers can be used as readiness gates.
                              maxLength: 316
                              minLength: 1
                              pattern: ^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$
                              type: string
                            polarity:
                              description: |-
                                polarity of the conditionType specified in this readinessGate.
                                Valid values are Positive, Negative and omitted.
                                When omitted, the default behaviour will be Positive.
                                A positive polarity means that the condition should report a true status under normal conditions.
                                A negative polarity means that the condition should report a false status under normal conditions.
                              enum:
                              - Positive
                              - Negative
                              type: string
                          required:
                          - conditionType
                          type: object
                        maxItems: 32
                        type: array
                        x-kubernetes-list-map-keys:
                        - conditionType
                        x-kubernetes-list-type: map
                      taints:
                        description: |-
                          taints lists the taints that Cluster API propagates to the Nodes. The Cluster API feature gate MachineTaintPropagation must
                          be enabled.
                        items:
                          description: MachineTaint defines a taint equivalent to
                            corev1.Taint, but additionally having a propagation field.
                          properties:
                            effect:
                              description: effect is the effect for the taint. Valid
                                values are NoSchedule, PreferNoSchedule and NoExecute.
                              enum:
                              - NoSchedule
                              - PreferNoSchedule
                              - NoExecute
                              type: string
                            key:
                              description: |-
                                key is the taint key to be applied to a node.
                                Must be a valid qualified name of maximum size 63 characters
                                with an optional subdomain prefix of maximum size 253 characters,
                                separated by a `/`.
                              maxLength: 317
                              minLength: 1
                              pattern: ^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*\/)?([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]$
                              type: string
                            propagation:
                              description: |-
                                propagation defines how this taint should be propagated to nodes.
                                Valid values are 'Always' and 'OnInitialization'.
                                Always: The taint will be continuously reconciled. If it is not set for a node, it will be added during reconciliation.
                                OnInitialization: The taint will be added during node initialization. If it gets removed from the node later on it will not get added again.
                              enum:
                              - Always
                              - OnInitialization
                              type: string
                            value:
                              description: |-
                                value is the taint value corresponding to the taint key.
                                It must be a valid label value of maximum size 63 characters.
                              maxLength: 63
                              minLength: 1
                              pattern: ^(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?$
                              type: string
                          required:
                          - effect
                          - key
                          - propagation
                          type: object
                        maxItems: 64
                        type: array
                        x-kubernetes-list-map-keys:
                        - key
                        - effect
                        x-kubernetes-list-type: map
                    required:
                    - infrastructureRef
                    type: object
                required:
                - spec
                type: object
              nodeTasks:
                description: nodeTasks configures the Pods that change running servers,
                  for a token rotation or an in-place update.
                minProperties: 1
                properties:
                  imageDigests:
                    description: |-
                      imageDigests pins the Pods' image for each listed K3s version. While K3s' embedded registry may serve the image, a token
                      rotation or an in-place update begins only if its version is listed. A change of this list replaces no Machine.
                    items:
                      description: ImageDigest is the digest of an image for one K3s
                        version.
                      properties:
                        digest:
                          description: 'digest is the digest of the image or of its
                            multi-platform index: "sha256:" and 64 hexadecimal digits.'
                          maxLength: 71
                          minLength: 71
                          pattern: ^sha256:[0-9a-f]{64}$
                          type: string
                        version:
                          description: version is a K3s version, such as v1.36.5+k3s1.
                          maxLength: 64
                          minLength: 1
                          pattern: ^v[0-9]+\.[0-9]+\.[0-9]+(-[0-9A-Za-z.]+)?\+k3s[0-9]+$
                          type: string
                      required:
                      - digest
                      - version
                      type: object
                    maxItems: 32
                    minItems: 1
                    type: array
                    x-kubernetes-list-map-keys:
                    - version
                    x-kubernetes-list-type: map
                  imageRepository:
                    description: |-
                      imageRepository is the Pods' image without a tag. The tag is the server's K3s version, or the target version of an in-place
                      update, with "-" in place of "+". Defaults to rancher/k3s-upgrade, prefixed with the K3s setting system-default-registry if
                      that is set.
                    maxLength: 255
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: imageRepository must be an image name without a tag
                        or digest, for example registry.example.com/rancher/k3s-upgrade
                      rule: self.matches('^([A-Za-z0-9.-]+(:[0-9]+)?/)?[a-z0-9][a-z0-9._/-]*$')
                type: object
              proxyURLFrom:
                description: |-
                  proxyURLFrom references the URL of the proxy through which the management cluster reaches the control plane endpoint, such as
                  socks5://bastion.example.com:1080. It becomes the proxy-url of the kubeconfig. Machines never use it, and a change replaces none.
                properties:
                  secret:
                    description: secret selects the Secret key that holds the content.
                    properties:
                      key:
                        description: key is the key to read from the Secret's data.
                        maxLength: 253
                        minLength: 1
                        type: string
                      name:
                        description: |-
                          name is the name of the Secret. It must not be a Secret that holds a cluster's join token, CA keys, kubeconfig or bootstrap
                          data.
                        maxLength: 253
                        minLength: 1
                        type: string
                    required:
                    - key
                    - name
                    type: object
                required:
                - secret
                type: object
              remediation:
                description: remediation controls how unhealthy Machines are replaced.
                properties:
                  maxRetry:
                    description: maxRetry is the maximum number of retries when a
                      replacement Machine also fails. Defaults to no limit.
                    format: int32
                    maximum: 2147483647
                    minimum: 0
                    type: integer
                  minHealthyPeriodSeconds:
                    description: |-
                      minHealthyPeriodSeconds is how long a replacement Machine must stay healthy before the remediation retry count is reset.
                      Defaults to one hour.
                    format: int32
                    maximum: 2147483647
                    minimum: 0
                    type: integer
                  retryPeriodSeconds:
                    description: retryPeriodSeconds is the minimum time between two
                      remediation retries. Defaults to 0.
                    format: int32
                    maximum: 2147483647
                    minimum: 0
                    type: integer
                type: object
              replicas:
                default: 1
                description: replicas is the number of servers. With the embedded
                  etcd it must be odd. Defaults to 1.
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
                x-kubernetes-validations:
                - message: replicas must be 1 or more; to remove all servers, delete
                    the Cluster, which also deletes its data
                  rule: self >= 1
              restore:
                description: restore requests a one-time restore of the cluster's
                  data from an etcd snapshot. All servers are replaced.
                properties:
                  discardCurrentData:
                    description: |-
                      discardCurrentData allows a restore while the control plane is still reachable. The running servers will be deleted first,
                      and all data written since the snapshot will be lost. Unless this field is true, a request to restore a reachable control
                      plane is rejected.
                    type: boolean
                  ignoreTokenHash:
                    description: |-
                      ignoreTokenHash skips the check that the snapshot was taken with the cluster's current join token. The check uses a token
                      hash that K3s stores with each snapshot. It can fail wrongly after a token rotation, because a server keeps storing the old
                      hash until it is restarted. The restore itself always uses the current token.
                    type: boolean
                  requestedAt:
                    description: |-
                      requestedAt is a timestamp that identifies the restore request. The operator handles each request only once, so spec.restore
                      can safely stay in place afterwards. To request another restore, set a later time.
                    format: date-time
                    pattern: ^[0-9-]{10}T[0-9:]{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                    type: string
                  snapshot:
                    description: |-
                      snapshot identifies the etcd snapshot to restore. Use the name of a snapshot in the S3 bucket that
                      kthreesConfigSpec.serverConfig.etcdSnapshots.s3 configures, or "latest" for the newest snapshot of the cluster's data
                      there. To restore from a file, use its absolute path on the new server that is created for the restore.
                    maxLength: 512
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: snapshot must be an absolute file path, or the name
                        of an S3 snapshot without the folder; set the S3 folder in
                        etcdSnapshots.s3.folder
                      rule: self.startsWith('/') || !self.contains('/')
                required:
                - requestedAt
                - snapshot
                type: object
              rollout:
                description: rollout controls when and how Machines are replaced or
                  updated in place.
                properties:
                  after:
                    description: |-
                      after schedules a rollout. Once this time has passed, all Machines that were created before it are replaced. The
                      InPlace strategy restarts K3s on them instead, unless its fallback is Replace.
                    format: date-time
                    pattern: ^[0-9-]{10}T[0-9:]{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                    type: string
                  before:
                    description: before triggers a rollout before the Machines' certificates
                      expire.
                    properties:
                      certificatesExpiryDays:
                        description: |-
                          certificatesExpiryDays triggers the replacement of a Machine this many days before its certificates expire. The certificates
                          expire one year after the Machine was created, and K3s renews them only at startup. The maximum is 300, unless the validation
                          field is Relaxed. The InPlace strategy restarts K3s instead, and treats values above 90 as 90.
                        format: int32
                        maximum: 2147483647
                        minimum: 7
                        type: integer
                      validation:
                        description: |-
                          validation selects how strictly certificatesExpiryDays is validated. Strict, the default, allows at most 300 days. Relaxed
                          allows more, but treats 365 or more as 300, because every new Machine would otherwise be replaced immediately. Conversion
                          from v1beta3 sets Relaxed if certificatesExpiryDays is above 300.
                        enum:
                        - Strict
                        - Relaxed
                        type: string
                    type: object
                    x-kubernetes-validations:
                    - fieldPath: .certificatesExpiryDays
                      message: certificatesExpiryDays must be less than or equal to
                        300; certificates are valid for one year, so a higher value
                        would replace servers too often
                      rule: '!has(self.certificatesExpiryDays) || self.certificatesExpiryDays
                        <= 300 || has(self.validation) && self.validation == ''Relaxed'''
                  rotateCAsAfter:
                    description: |-
                      rotateCAsAfter schedules a CA rotation. Once this time has passed, all CAs that were created before it are replaced, and then
                      the servers are rolled out. The join token and existing nodes keep working. The new CAs do not share a root CA, even if the
                      old ones did.
                    format: date-time
                    pattern: ^[0-9-]{10}T[0-9:]{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                    type: string
                  rotateTokensAfter:
                    description: |-
                      rotateTokensAfter schedules a token rotation. Once this time has passed, the server and agent tokens are replaced if they were
                      created before it. K3s restarts on each server, and no Machine is replaced. The feature gate TokenRotation must be enabled.
                    format: date-time
                    pattern: ^[0-9-]{10}T[0-9:]{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                    type: string
                  snapshotPolicy:
                    description: |-
                      snapshotPolicy specifies when an etcd snapshot must be taken before a rollout starts: MinorUpgrade, Always or Never.
                      MinorUpgrade, the default, takes a snapshot if the rollout changes the minor version of K3s or etcd, and before
                      every in-place update.
                    enum:
                    - MinorUpgrade
                    - Always
                    - Never
                    type: string
                  strategy:
                    description: strategy selects whether Machines are replaced or
                      updated in place.
                    properties:
                      inPlace:
                        description: inPlace holds the parameters of the InPlace strategy.
                        minProperties: 1
                        properties:
                          databaseRewind:
                            description: |-
                              databaseRewind selects whether the rollback of a single server may also rewind its embedded etcd. With IfRequired, the host
                              copies the database while K3s is stopped, and uses the copy if the previous K3s version cannot start on the newer data. The
                              cluster then loses all writes since K3s stopped; the newer database is kept on the host. With Never, which applies if the
                              field is omitted, no copy is made. The field has no effect with several servers or an external datastore.
                            enum:
                            - Never
                            - IfRequired
                            type: string
                          fallback:
                            description: |-
                              fallback selects what happens to a change that cannot be made in place, such as a new infrastructure template. With Never,
                              which applies if the field is omitted, the rollout waits. With Replace, the Machines are replaced as in a RollingUpdate.
                            enum:
                            - Never
                            - Replace
                            type: string
                          timeoutSeconds:
                            description: |-
                              timeoutSeconds is how long K3s may take to become healthy after each start, before the host rolls the update back. If the
                              field is omitted, the limit is 300 seconds.
                            format: int32
                            maximum: 3600
                            minimum: 60
                            type: integer
                        type: object
                      rollingUpdate:
                        description: rollingUpdate holds the parameters of the RollingUpdate
                          strategy. They also apply to the fallback of the InPlace
                          strategy.
                        properties:
                          maxSurge:
                            anyOf:
                            - type: integer
                            - type: string
                            description: |-
                              maxSurge is the number of extra Machines that can be created during a rollout. It must be 0 or 1, and 1 is the default. With
                              0, each Machine is deleted before its replacement is created, which requires at least three replicas. With fewer, the fallback of
                              the InPlace strategy uses 1.
                            x-kubernetes-int-or-string: true
                            x-kubernetes-validations:
                            - message: maxSurge must be the number 0 or 1
                              rule: self == 0 || self == 1
                        type: object
                      type:
                        description: |-
                          type is the type of rollout strategy. Defaults to RollingUpdate. InPlace requires the feature gate InPlaceUpdates in this
                          provider's manager.
                        enum:
                        - RollingUpdate
                        - InPlace
                        type: string
                    type: object
                    x-kubernetes-validations:
                    - fieldPath: .inPlace
                      message: inPlace can only be set when type is InPlace
                      rule: '!has(self.inPlace) || has(self.type) && self.type ==
                        ''InPlace'''
                type: object
              suppliedSecrets:
                description: |-
                  suppliedSecrets lists the keys whose Secrets you supply, for example with cert-manager or External Secrets. The operator waits
                  for those Secrets, and never generates them.
                items:
                  description: SuppliedSecret identifies keys that the user supplies
                    instead of the operator.
                  enum:
                  - Token
                  - CertificateAuthorities
                  type: string
                maxItems: 2
                minItems: 1
                type: array
                x-kubernetes-list-type: set
              version:
                description: |-
                  version is the K3s version of the servers, for example v1.36.5+k3s1. Upgrades cannot skip a minor version, counted from the
                  lowest version that any server runs. Downgrades are not supported.
                maxLength: 64
                minLength: 1
                type: string
                x-kubernetes-validations:
                - message: version must be a K3s release with a leading v and the
                    +k3s suffix, for example v1.36.5+k3s1
                  rule: self.matches('^v(0|[1-9][0-9]{0,2})([.](0|[1-9][0-9]{0,2})){2}(-rc[0-9]{1,2})?[+]k3s[1-9][0-9]{0,2}$')
            required:
            - machineTemplate
            - version
            type: object
            x-kubernetes-validations:
            - fieldPath: .replicas
              message: replicas must be odd with the embedded etcd, because an even
                number adds no fault tolerance; use 1, 3 or 5, or set kthreesConfigSpec.serverConfig.datastore
              optionalOldSelf: true
              rule: '!has(self.replicas) || self.replicas % 2 == 1 || self.?kthreesConfigSpec.?serverConfig.?datastore.hasValue()
                || self.?kthreesConfigSpec.?serverConfig.?extraConfig.?datastore__dash__endpoint.hasValue()
                || oldSelf.?replicas.orValue(1) == self.replicas || has(self.kthreesConfigSpec)
                && has(self.kthreesConfigSpec.files) && self.kthreesConfigSpec.files.exists(f,
                f.path.startsWith(''/etc/rancher/k3s/config.yaml.d/'') && (!has(f.content)
                || has(f.encoding) || f.content.contains(''datastore-endpoint'')))'
            - message: a control plane cannot switch between the embedded etcd and
                an external datastore; create a new cluster and migrate the workloads
              rule: (self.?kthreesConfigSpec.?serverConfig.?datastore.hasValue() ||
                self.?kthreesConfigSpec.?serverConfig.?extraConfig.?datastore__dash__endpoint.hasValue())
                == (oldSelf.?kthreesConfigSpec.?serverConfig.?datastore.hasValue()
                || oldSelf.?kthreesConfigSpec.?serverConfig.?extraConfig.?datastore__dash__endpoint.hasValue())
                || has(self.kthreesConfigSpec) && has(self.kthreesConfigSpec.files)
                && self.kthreesConfigSpec.files.exists(f, f.path.startsWith('/etc/rancher/k3s/config.yaml.d/')
                && (!has(f.content) || has(f.encoding) || f.content.contains('datastore-endpoint')))
                || has(oldSelf.kthreesConfigSpec) && has(oldSelf.kthreesConfigSpec.files)
                && oldSelf.kthreesConfigSpec.files.exists(f, f.path.startsWith('/etc/rancher/k3s/config.yaml.d/')
                && (!has(f.content) || has(f.encoding) || f.content.contains('datastore-endpoint')))
            - fieldPath: .restore
              message: restore is supported only with the embedded etcd; restore an
                external datastore with its own tools
              rule: '!has(self.restore) || !(self.?kthreesConfigSpec.?serverConfig.?datastore.hasValue()
                || self.?kthreesConfigSpec.?serverConfig.?extraConfig.?datastore__dash__endpoint.hasValue())'
            - message: maxSurge 0 requires at least 3 replicas, because a rollout
                then deletes each server before creating its replacement; to run fewer
                replicas, set rollout.strategy.rollingUpdate.maxSurge to 1
              rule: self.?rollout.?strategy.?rollingUpdate.?maxSurge.orValue(1) !=
                0 || self.?replicas.orValue(1) >= 3 || self.?rollout.?strategy.?type.orValue('RollingUpdate')
                == 'InPlace'
            - message: nodeName must be unique per machine; omit it, or use an expression
                such as {{ ds.meta_data.local_hostname }}
              optionalOldSelf: true
              rule: '!has(self.kthreesConfigSpec) || !has(self.kthreesConfigSpec.agentConfig)
                || !has(self.kthreesConfigSpec.agentConfig.nodeName) || self.kthreesConfigSpec.agentConfig.nodeName.matches(''[{][{%]|[[]{3}|(^|[^{A-Z_$])[A-Z]+_[A-Z]'')
                || oldSelf.?kthreesConfigSpec.?agentConfig.?nodeName.orValue("") ==
                self.kthreesConfigSpec.agentConfig.nodeName'
            - fieldPath: .kthreesConfigSpec.joinToken
              message: joinToken cannot be PerMachine, because servers join with the
                server token; set it on the workers' KThreesConfigTemplate
              rule: self.?kthreesConfigSpec.?joinToken.orValue('Shared') != 'PerMachine'
          status:
            default:
              observedGeneration: -1
            description: status is the observed state of the control plane.
            minProperties: 1
            properties:
              availableReplicas:
                description: availableReplicas is the number of Machines whose Available
                  condition is true.
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              conditions:
                description: conditions represent the observations of the control
                  plane's current state.
                items:
                  description: Condition contains details for one aspect of the current
                    state of this API Resource.
                  properties:
                    lastTransitionTime:
                      description: |-
                        lastTransitionTime is the last time the condition transitioned from one status to another.
                        This should be when the underlying condition changed.  If that is not known, then using the time when the API field changed is acceptable.
                      format: date-time
                      pattern: ^[0-9-]{10}T[0-9:]{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                      type: string
                    message:
                      description: |-
                        message is a human readable message indicating details about the transition.
                        This may be an empty string.
                      maxLength: 32768
                      type: string
                    observedGeneration:
                      description: |-
                        observedGeneration represents the .metadata.generation that the condition was set based upon.
                        For instance, if .metadata.generation is currently 12, but the .status.conditions[x].observedGeneration is 9, the condition is out of date
                        with respect to the current state of the instance.
                      format: int64
                      minimum: 0
                      type: integer
                    reason:
                      description: |-
                        reason contains a programmatic identifier indicating the reason for the condition's last transition.
                        Producers of specific condition types may define expected values and meanings for this field,
                        and whether the values are considered a guaranteed API.
                        The value should be a CamelCase string.
                        This field may not be empty.
                      maxLength: 1024
                      minLength: 1
                      pattern: ^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$
                      type: string
                    status:
                      description: status of the condition, one of True, False, Unknown.
                      enum:
                      - "True"
                      - "False"
                      - Unknown
                      type: string
                    type:
                      description: type of condition in CamelCase or in foo.example.com/CamelCase.
                      maxLength: 316
                      pattern: ^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$
                      type: string
                  required:
                  - lastTransitionTime
                  - message
                  - reason
                  - status
                  - type
                  type: object
                maxItems: 32
                type: array
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
              inheritedNetwork:
                description: |-
                  inheritedNetwork is a copy of the Cluster's spec.clusterNetwork values, taken when the cluster was created. They are the
                  defaults for network settings that kthreesConfigSpec leaves unset. The field is empty for clusters that were created by
                  cluster-api-k3s, or by this provider up to v0.6.0.
                minProperties: 1
                properties:
                  clusterCidr:
                    description: clusterCidr lists the pod CIDRs, copied from the
                      Cluster's spec.clusterNetwork.pods.cidrBlocks.
                    items:
                      maxLength: 49
                      type: string
                    maxItems: 100
                    type: array
                    x-kubernetes-list-type: atomic
                  clusterDomain:
                    description: clusterDomain is the cluster's DNS domain, copied
                      from the Cluster's spec.clusterNetwork.serviceDomain.
                    maxLength: 253
                    minLength: 1
                    type: string
                  serviceCidr:
                    description: serviceCidr lists the Service CIDRs, copied from
                      the Cluster's spec.clusterNetwork.services.cidrBlocks.
                    items:
                      maxLength: 49
                      type: string
                    maxItems: 100
                    type: array
                    x-kubernetes-list-type: atomic
                type: object
              initialization:
                description: initialization reports the progress of the initial provisioning
                  to Cluster API.
                minProperties: 1
                properties:
                  controlPlaneInitialized:
                    description: controlPlaneInitialized is true once the control
                      plane has accepted requests. It is never reset.
                    type: boolean
                type: object
              lastRemediation:
                description: lastRemediation describes the most recent remediation
                  of an unhealthy Machine.
                minProperties: 1
                properties:
                  machine:
                    description: machine is the name of the Machine that was replaced.
                    maxLength: 253
                    minLength: 1
                    type: string
                  retryCount:
                    description: |-
                      retryCount is the number of consecutive remediation retries. It is reset when a replacement Machine stays healthy for the
                      minimum healthy period.
                    format: int32
                    maximum: 2147483647
                    minimum: 0
                    type: integer
                  time:
                    description: time is the time when the unhealthy Machine was remediated.
                    format: date-time
                    pattern: ^[0-9-]{10}T[0-9:]{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                    type: string
                required:
                - machine
                - retryCount
                - time
                type: object
              observedGeneration:
                description: |-
                  observedGeneration is the latest generation that was reconciled successfully, or found to be stalled. It is -1 before the
                  first reconcile, and unset while a pause delays a change.
                format: int64
                minimum: -1
                type: integer
              readyReplicas:
                description: readyReplicas is the number of Machines whose Ready condition
                  is true.
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              replicas:
                description: replicas is the number of Machines.
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              secretsEncryption:
                description: |-
                  secretsEncryption is true if the cluster's Secrets are encrypted at rest. It is the default of the field in serverConfig, and
                  is unset until it is known.
                type: boolean
              selector:
                description: selector is the label selector for the control plane
                  Machines, in the string form that the scale subresource requires.
                maxLength: 4096
                minLength: 1
                type: string
              token:
                description: token reports the age of the join tokens and the progress
                  of their rotation.
                minProperties: 1
                properties:
                  createdAt:
                    description: |-
                      createdAt is when the operator generated the current tokens in a rotation. For all other tokens, it is the time when the
                      cluster was created.
                    format: date-time
                    pattern: ^[0-9-]{10}T[0-9:]{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                    type: string
                  rotation:
                    description: rotation describes the requested, running or most
                      recent token rotation.
                    minProperties: 1
                    properties:
                      message:
                        description: message says what the rotation is waiting for,
                          or why it did not complete.
                        maxLength: 10240
                        minLength: 1
                        type: string
                      phase:
                        description: phase is the current step or the result of the
                          rotation.
                        enum:
                        - Pending
                        - Preparing
                        - Staging
                        - Reencrypting
                        - Restarting
                        - Committing
                        - CleaningUp
                        - Canceling
                        - Completed
                        - Canceled
                        - Refused
                        type: string
                      requestedAt:
                        description: requestedAt is the value of spec.rollout.rotateTokensAfter
                          that requested the rotation.
                        format: date-time
                        pattern: ^[0-9-]{10}T[0-9:]{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                        type: string
                    required:
                    - phase
                    type: object
                type: object
              upToDateReplicas:
                description: upToDateReplicas is the number of Machines whose UpToDate
                  condition is true.
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              version:
                description: version is the lowest K3s version that any server runs.
                maxLength: 256
                minLength: 1
                type: string
              versions:
                description: versions lists the K3s versions that the servers run,
                  lowest first.
                items:
                  description: StatusVersion groups version-related status information.
                  properties:
                    replicas:
                      description: replicas is the number of replicas at this version.
                      format: int32
                      maximum: 2147483647
                      minimum: 1
                      type: integer
                    version:
                      description: version is the Kubernetes version.
                      maxLength: 256
                      minLength: 1
                      type: string
                  required:
                  - version
                  type: object
                maxItems: 100
                minItems: 1
                type: array
                x-kubernetes-list-map-keys:
                - version
                x-kubernetes-list-type: map
            type: object
        required:
        - spec
        type: object
        x-kubernetes-validations:
        - fieldPath: .spec.version
          message: version cannot be downgraded, because K3s cannot read data that
            a newer version wrote. Use the current version or a newer one
          rule: 'self.spec.version == oldSelf.spec.version || ![oldSelf.spec.version,
            self.spec.version].all(v, v.matches(''^v[0-9]{1,3}[.][0-9]{1,3}[.][0-9]{1,3}(-rc[0-9]{1,3})?[+]k3s[0-9]{1,3}$''))
            || !(has(self.status) && has(self.status.initialization) && self.status.initialization.controlPlaneInitialized
            == true) || [oldSelf.spec.version, self.spec.version].map(v, ((((int(v.split(''.'')[0].substring(1))
            * 1000 + int(v.split(''.'')[1])) * 1000 + int(v.split(''.'')[2].split(''+'')[0].split(''-'')[0]))
            * 1000 + (v.contains(''-rc'') ? int(v.split(''-rc'')[1].split(''+'')[0])
            : 999)) * 1000 + int(v.split(''+k3s'')[1]))).isSorted() || has(self.status)
            && has(self.status.versions) && self.status.versions.size() > 0 && self.status.versions.all(s,
            [s.version, self.spec.version].all(v, v.matches(''^v[0-9]{1,3}[.][0-9]{1,3}[.][0-9]{1,3}(-rc[0-9]{1,3})?[+]k3s[0-9]{1,3}$''))
            && [s.version, self.spec.version].map(v, ((((int(v.split(''.'')[0].substring(1))
            * 1000 + int(v.split(''.'')[1])) * 1000 + int(v.split(''.'')[2].split(''+'')[0].split(''-'')[0]))
            * 1000 + (v.contains(''-rc'') ? int(v.split(''-rc'')[1].split(''+'')[0])
            : 999)) * 1000 + int(v.split(''+k3s'')[1]))).isSorted())'
        - fieldPath: .spec.version
          message: version can only be upgraded by one minor version at a time. Upgrade
            to the next minor version first, and wait until all servers run it
          rule: 'self.spec.version == oldSelf.spec.version || ![oldSelf.spec.version,
            self.spec.version].all(v, v.matches(''^v[0-9]{1,3}[.][0-9]{1,3}[.][0-9]{1,3}(-rc[0-9]{1,3})?[+]k3s[0-9]{1,3}$''))
            || !(has(self.status) && has(self.status.initialization) && self.status.initialization.controlPlaneInitialized
            == true) || [has(self.status) && has(self.status.version) ? self.status.version
            : oldSelf.spec.version].all(v, int(self.spec.version.split(''.'')[0].substring(1))
            == int(v.split(''.'')[0].substring(1)) && int(self.spec.version.split(''.'')[1])
            <= int(v.split(''.'')[1]) + 1)'
        - fieldPath: .spec.kthreesConfigSpec.serverConfig.clusterCidr
          message: serverConfig.clusterCidr is immutable, because K3s requires the
            same value on all servers. Restore the previous value, or create a new
            cluster
          rule: '(self.?spec.?kthreesConfigSpec.?serverConfig.?clusterCidr.hasValue()
            ? self.spec.kthreesConfigSpec.serverConfig.clusterCidr : (self.?status.?inheritedNetwork.?clusterCidr.hasValue()
            ? self.status.inheritedNetwork.clusterCidr : [''10.42.0.0/16''])) == (oldSelf.?spec.?kthreesConfigSpec.?serverConfig.?clusterCidr.hasValue()
            ? oldSelf.spec.kthreesConfigSpec.serverConfig.clusterCidr : (self.?status.?inheritedNetwork.?clusterCidr.hasValue()
            ? self.status.inheritedNetwork.clusterCidr : [''10.42.0.0/16''])) || self.?spec.?kthreesConfigSpec.?files.hasValue()
            && self.spec.kthreesConfigSpec.files.exists(f, f.path.startsWith(''/etc/rancher/k3s/config.yaml.d/''))
            || oldSelf.?spec.?kthreesConfigSpec.?files.hasValue() && oldSelf.spec.kthreesConfigSpec.files.exists(f,
            f.path.startsWith(''/etc/rancher/k3s/config.yaml.d/'')) || self.?status.?conditions.hasValue()
            && self.status.conditions.exists(c, c.type == ''SpecValid'' && c.reason
            == ''Invalid'')'
        - fieldPath: .spec.kthreesConfigSpec.serverConfig.clusterDNS
          message: serverConfig.clusterDNS is immutable, because K3s requires the
            same value on all servers. Restore the previous value, or create a new
            cluster
          rule: '(self.?spec.?kthreesConfigSpec.?serverConfig.?clusterDNS.hasValue()
            ? self.spec.kthreesConfigSpec.serverConfig.clusterDNS : [''10.43.0.10''])
            == (oldSelf.?spec.?kthreesConfigSpec.?serverConfig.?clusterDNS.hasValue()
            ? oldSelf.spec.kthreesConfigSpec.serverConfig.clusterDNS : [''10.43.0.10''])
            || self.?spec.?kthreesConfigSpec.?files.hasValue() && self.spec.kthreesConfigSpec.files.exists(f,
            f.path.startsWith(''/etc/rancher/k3s/config.yaml.d/'')) || oldSelf.?spec.?kthreesConfigSpec.?files.hasValue()
            && oldSelf.spec.kthreesConfigSpec.files.exists(f, f.path.startsWith(''/etc/rancher/k3s/config.yaml.d/''))
            || self.?status.?conditions.hasValue() && self.status.conditions.exists(c,
            c.type == ''SpecValid'' && c.reason == ''Invalid'') || self.?spec.?kthreesConfigSpec.?serverConfig.?clusterDNS.hasValue()
            != oldSelf.?spec.?kthreesConfigSpec.?serverConfig.?clusterDNS.hasValue()
            && (self.?spec.?kthreesConfigSpec.?serverConfig.?serviceCidr.hasValue()
            ? self.spec.kthreesConfigSpec.serverConfig.serviceCidr != [''10.43.0.0/16'']
            : self.?status.?inheritedNetwork.?serviceCidr.hasValue())'
        - fieldPath: .spec.kthreesConfigSpec.serverConfig.clusterDomain
          message: serverConfig.clusterDomain is immutable, because K3s requires the
            same value on all servers. Restore the previous value, or create a new
            cluster
          rule: '(self.?spec.?kthreesConfigSpec.?serverConfig.?clusterDomain.hasValue()
            ? self.spec.kthreesConfigSpec.serverConfig.clusterDomain : (self.?status.?inheritedNetwork.?clusterDomain.hasValue()
            ? self.status.inheritedNetwork.clusterDomain : ''cluster.local'')) ==
            (oldSelf.?spec.?kthreesConfigSpec.?serverConfig.?clusterDomain.hasValue()
            ? oldSelf.spec.kthreesConfigSpec.serverConfig.clusterDomain : (self.?status.?inheritedNetwork.?clusterDomain.hasValue()
            ? self.status.inheritedNetwork.clusterDomain : ''cluster.local'')) ||
            self.?spec.?kthreesConfigSpec.?files.hasValue() && self.spec.kthreesConfigSpec.files.exists(f,
            f.path.startsWith(''/etc/rancher/k3s/config.yaml.d/'')) || oldSelf.?spec.?kthreesConfigSpec.?files.hasValue()
            && oldSelf.spec.kthreesConfigSpec.files.exists(f, f.path.startsWith(''/etc/rancher/k3s/config.yaml.d/''))
            || self.?status.?conditions.hasValue() && self.status.conditions.exists(c,
            c.type == ''SpecValid'' && c.reason == ''Invalid'')'
        - fieldPath: .spec.kthreesConfigSpec.serverConfig.disableCloudController
          message: serverConfig.disableCloudController is immutable, because K3s requires
            the same value on all servers. Restore the previous value, or create a
            new cluster
          rule: '(self.?spec.?kthreesConfigSpec.?serverConfig.?disableCloudController.hasValue()
            ? self.spec.kthreesConfigSpec.serverConfig.disableCloudController : true)
            == (oldSelf.?spec.?kthreesConfigSpec.?serverConfig.?disableCloudController.hasValue()
            ? oldSelf.spec.kthreesConfigSpec.serverConfig.disableCloudController :
            true) || self.?spec.?kthreesConfigSpec.?files.hasValue() && self.spec.kthreesConfigSpec.files.exists(f,
            f.path.startsWith(''/etc/rancher/k3s/config.yaml.d/'')) || oldSelf.?spec.?kthreesConfigSpec.?files.hasValue()
            && oldSelf.spec.kthreesConfigSpec.files.exists(f, f.path.startsWith(''/etc/rancher/k3s/config.yaml.d/''))
            || self.?status.?conditions.hasValue() && self.status.conditions.exists(c,
            c.type == ''SpecValid'' && c.reason == ''Invalid'')'
        - fieldPath: .spec.kthreesConfigSpec.serverConfig.disableHelmController
          message: serverConfig.disableHelmController is immutable, because K3s requires
            the same value on all servers. Restore the previous value, or create a
            new cluster
          rule: '(self.?spec.?kthreesConfigSpec.?serverConfig.?disableHelmController.hasValue()
            ? self.spec.kthreesConfigSpec.serverConfig.disableHelmController : false)
            == (oldSelf.?spec.?kthreesConfigSpec.?serverConfig.?disableHelmController.hasValue()
            ? oldSelf.spec.kthreesConfigSpec.serverConfig.disableHelmController :
            false) || self.?spec.?kthreesConfigSpec.?files.hasValue() && self.spec.kthreesConfigSpec.files.exists(f,
            f.path.startsWith(''/etc/rancher/k3s/config.yaml.d/'')) || oldSelf.?spec.?kthreesConfigSpec.?files.hasValue()
            && oldSelf.spec.kthreesConfigSpec.files.exists(f, f.path.startsWith(''/etc/rancher/k3s/config.yaml.d/''))
            || self.?status.?conditions.hasValue() && self.status.conditions.exists(c,
            c.type == ''SpecValid'' && c.reason == ''Invalid'')'
        - fieldPath: .spec.kthreesConfigSpec.serverConfig.disableNetworkPolicy
          message: serverConfig.disableNetworkPolicy is immutable, because K3s requires
            the same value on all servers. Restore the previous value, or create a
            new cluster
          rule: '(self.?spec.?kthreesConfigSpec.?serverConfig.?disableNetworkPolicy.hasValue()
            ? self.spec.kthreesConfigSpec.serverConfig.disableNetworkPolicy : false)
            == (oldSelf.?spec.?kthreesConfigSpec.?serverConfig.?disableNetworkPolicy.hasValue()
            ? oldSelf.spec.kthreesConfigSpec.serverConfig.disableNetworkPolicy : false)
            || self.?spec.?kthreesConfigSpec.?files.hasValue() && self.spec.kthreesConfigSpec.files.exists(f,
            f.path.startsWith(''/etc/rancher/k3s/config.yaml.d/'')) || oldSelf.?spec.?kthreesConfigSpec.?files.hasValue()
            && oldSelf.spec.kthreesConfigSpec.files.exists(f, f.path.startsWith(''/etc/rancher/k3s/config.yaml.d/''))
            || self.?status.?conditions.hasValue() && self.status.conditions.exists(c,
            c.type == ''SpecValid'' && c.reason == ''Invalid'')'
        - fieldPath: .spec.kthreesConfigSpec.serverConfig.egressSelectorMode
          message: serverConfig.egressSelectorMode is immutable, because K3s requires
            the same value on all servers. Restore the previous value, or create a
            new cluster
          rule: '(self.?spec.?kthreesConfigSpec.?serverConfig.?egressSelectorMode.hasValue()
            ? self.spec.kthreesConfigSpec.serverConfig.egressSelectorMode : ''agent'')
            == (oldSelf.?spec.?kthreesConfigSpec.?serverConfig.?egressSelectorMode.hasValue()
            ? oldSelf.spec.kthreesConfigSpec.serverConfig.egressSelectorMode : ''agent'')
            || self.?spec.?kthreesConfigSpec.?files.hasValue() && self.spec.kthreesConfigSpec.files.exists(f,
            f.path.startsWith(''/etc/rancher/k3s/config.yaml.d/'')) || oldSelf.?spec.?kthreesConfigSpec.?files.hasValue()
            && oldSelf.spec.kthreesConfigSpec.files.exists(f, f.path.startsWith(''/etc/rancher/k3s/config.yaml.d/''))
            || self.?status.?conditions.hasValue() && self.status.conditions.exists(c,
            c.type == ''SpecValid'' && c.reason == ''Invalid'')'
        - fieldPath: .spec.kthreesConfigSpec.serverConfig.embeddedRegistry
          message: serverConfig.embeddedRegistry is immutable, because K3s requires
            the same value on all servers. Restore the previous value, or create a
            new cluster
          rule: '(self.?spec.?kthreesConfigSpec.?serverConfig.?embeddedRegistry.hasValue()
            ? self.spec.kthreesConfigSpec.serverConfig.embeddedRegistry : false) ==
            (oldSelf.?spec.?kthreesConfigSpec.?serverConfig.?embeddedRegistry.hasValue()
            ? oldSelf.spec.kthreesConfigSpec.serverConfig.embeddedRegistry : false)
            || self.?spec.?kthreesConfigSpec.?files.hasValue() && self.spec.kthreesConfigSpec.files.exists(f,
            f.path.startsWith(''/etc/rancher/k3s/config.yaml.d/'')) || oldSelf.?spec.?kthreesConfigSpec.?files.hasValue()
            && oldSelf.spec.kthreesConfigSpec.files.exists(f, f.path.startsWith(''/etc/rancher/k3s/config.yaml.d/''))
            || self.?status.?conditions.hasValue() && self.status.conditions.exists(c,
            c.type == ''SpecValid'' && c.reason == ''Invalid'')'
        - fieldPath: .spec.kthreesConfigSpec.serverConfig.flannelBackend
          message: serverConfig.flannelBackend is immutable, because K3s requires
            the same value on all servers. Restore the previous value, or create a
            new cluster
          rule: '(self.?spec.?kthreesConfigSpec.?serverConfig.?flannelBackend.hasValue()
            ? self.spec.kthreesConfigSpec.serverConfig.flannelBackend : ''vxlan'')
            == (oldSelf.?spec.?kthreesConfigSpec.?serverConfig.?flannelBackend.hasValue()
            ? oldSelf.spec.kthreesConfigSpec.serverConfig.flannelBackend : ''vxlan'')
            || self.?spec.?kthreesConfigSpec.?files.hasValue() && self.spec.kthreesConfigSpec.files.exists(f,
            f.path.startsWith(''/etc/rancher/k3s/config.yaml.d/'')) || oldSelf.?spec.?kthreesConfigSpec.?files.hasValue()
            && oldSelf.spec.kthreesConfigSpec.files.exists(f, f.path.startsWith(''/etc/rancher/k3s/config.yaml.d/''))
            || self.?status.?conditions.hasValue() && self.status.conditions.exists(c,
            c.type == ''SpecValid'' && c.reason == ''Invalid'')'
        - fieldPath: .spec.kthreesConfigSpec.serverConfig.flannelExternalIP
          message: serverConfig.flannelExternalIP is immutable, because K3s requires
            the same value on all servers. Restore the previous value, or create a
            new cluster
          rule: '(self.?spec.?kthreesConfigSpec.?serverConfig.?flannelExternalIP.hasValue()
            ? self.spec.kthreesConfigSpec.serverConfig.flannelExternalIP : false)
            == (oldSelf.?spec.?kthreesConfigSpec.?serverConfig.?flannelExternalIP.hasValue()
            ? oldSelf.spec.kthreesConfigSpec.serverConfig.flannelExternalIP : false)
            || self.?spec.?kthreesConfigSpec.?files.hasValue() && self.spec.kthreesConfigSpec.files.exists(f,
            f.path.startsWith(''/etc/rancher/k3s/config.yaml.d/'')) || oldSelf.?spec.?kthreesConfigSpec.?files.hasValue()
            && oldSelf.spec.kthreesConfigSpec.files.exists(f, f.path.startsWith(''/etc/rancher/k3s/config.yaml.d/''))
            || self.?status.?conditions.hasValue() && self.status.conditions.exists(c,
            c.type == ''SpecValid'' && c.reason == ''Invalid'')'
        - fieldPath: .spec.kthreesConfigSpec.serverConfig.flannelIPv6Masq
          message: serverConfig.flannelIPv6Masq is immutable, because K3s requires
            the same value on all servers. Restore the previous value, or create a
            new cluster
          rule: '(self.?spec.?kthreesConfigSpec.?serverConfig.?flannelIPv6Masq.hasValue()
            ? self.spec.kthreesConfigSpec.serverConfig.flannelIPv6Masq : false) ==
            (oldSelf.?spec.?kthreesConfigSpec.?serverConfig.?flannelIPv6Masq.hasValue()
            ? oldSelf.spec.kthreesConfigSpec.serverConfig.flannelIPv6Masq : false)
            || self.?spec.?kthreesConfigSpec.?files.hasValue() && self.spec.kthreesConfigSpec.files.exists(f,
            f.path.startsWith(''/etc/rancher/k3s/config.yaml.d/'')) || oldSelf.?spec.?kthreesConfigSpec.?files.hasValue()
            && oldSelf.spec.kthreesConfigSpec.files.exists(f, f.path.startsWith(''/etc/rancher/k3s/config.yaml.d/''))
            || self.?status.?conditions.hasValue() && self.status.conditions.exists(c,
            c.type == ''SpecValid'' && c.reason == ''Invalid'')'
        - fieldPath: .spec.kthreesConfigSpec.serverConfig.secretsEncryption
          message: serverConfig.secretsEncryption is immutable, because K3s requires
            the same value on all servers. Restore the previous value, or create a
            new cluster
          rule: '(self.?spec.?kthreesConfigSpec.?serverConfig.?secretsEncryption.hasValue()
            ? self.spec.kthreesConfigSpec.serverConfig.secretsEncryption : (self.?spec.?kthreesConfigSpec.?profile.hasValue()
            || (self.?status.?secretsEncryption.hasValue() && self.status.secretsEncryption)))
            == (oldSelf.?spec.?kthreesConfigSpec.?serverConfig.?secretsEncryption.hasValue()
            ? oldSelf.spec.kthreesConfigSpec.serverConfig.secretsEncryption : (oldSelf.?spec.?kthreesConfigSpec.?profile.hasValue()
            || (self.?status.?secretsEncryption.hasValue() && self.status.secretsEncryption)))
            || self.?spec.?kthreesConfigSpec.?files.hasValue() && self.spec.kthreesConfigSpec.files.exists(f,
            f.path.startsWith(''/etc/rancher/k3s/config.yaml.d/'')) || oldSelf.?spec.?kthreesConfigSpec.?files.hasValue()
            && oldSelf.spec.kthreesConfigSpec.files.exists(f, f.path.startsWith(''/etc/rancher/k3s/config.yaml.d/''))
            || self.?status.?conditions.hasValue() && self.status.conditions.exists(c,
            c.type == ''SpecValid'' && c.reason == ''Invalid'') || !self.?status.?secretsEncryption.hasValue()
            && !(self.?spec.?kthreesConfigSpec.?serverConfig.?secretsEncryption.hasValue()
            && oldSelf.?spec.?kthreesConfigSpec.?serverConfig.?secretsEncryption.hasValue())
            || self.?spec.?restore.hasValue()'
        - fieldPath: .spec.kthreesConfigSpec.serverConfig.secretsEncryptionProvider
          message: serverConfig.secretsEncryptionProvider is immutable, because K3s
            requires the same value on all servers. Restore the previous value, or
            create a new cluster
          rule: '(self.?spec.?kthreesConfigSpec.?serverConfig.?secretsEncryptionProvider.hasValue()
            ? self.spec.kthreesConfigSpec.serverConfig.secretsEncryptionProvider :
            ''aescbc'') == (oldSelf.?spec.?kthreesConfigSpec.?serverConfig.?secretsEncryptionProvider.hasValue()
            ? oldSelf.spec.kthreesConfigSpec.serverConfig.secretsEncryptionProvider
            : ''aescbc'') || self.?spec.?kthreesConfigSpec.?files.hasValue() && self.spec.kthreesConfigSpec.files.exists(f,
            f.path.startsWith(''/etc/rancher/k3s/config.yaml.d/'')) || oldSelf.?spec.?kthreesConfigSpec.?files.hasValue()
            && oldSelf.spec.kthreesConfigSpec.files.exists(f, f.path.startsWith(''/etc/rancher/k3s/config.yaml.d/''))
            || self.?status.?conditions.hasValue() && self.status.conditions.exists(c,
            c.type == ''SpecValid'' && c.reason == ''Invalid'')'
        - fieldPath: .spec.kthreesConfigSpec.serverConfig.serviceCidr
          message: serverConfig.serviceCidr is immutable, because K3s requires the
            same value on all servers. Restore the previous value, or create a new
            cluster
          rule: '(self.?spec.?kthreesConfigSpec.?serverConfig.?serviceCidr.hasValue()
            ? self.spec.kthreesConfigSpec.serverConfig.serviceCidr : (self.?status.?inheritedNetwork.?serviceCidr.hasValue()
            ? self.status.inheritedNetwork.serviceCidr : [''10.43.0.0/16''])) == (oldSelf.?spec.?kthreesConfigSpec.?serverConfig.?serviceCidr.hasValue()
            ? oldSelf.spec.kthreesConfigSpec.serverConfig.serviceCidr : (self.?status.?inheritedNetwork.?serviceCidr.hasValue()
            ? self.status.inheritedNetwork.serviceCidr : [''10.43.0.0/16''])) || self.?spec.?kthreesConfigSpec.?files.hasValue()
            && self.spec.kthreesConfigSpec.files.exists(f, f.path.startsWith(''/etc/rancher/k3s/config.yaml.d/''))
            || oldSelf.?spec.?kthreesConfigSpec.?files.hasValue() && oldSelf.spec.kthreesConfigSpec.files.exists(f,
            f.path.startsWith(''/etc/rancher/k3s/config.yaml.d/'')) || self.?status.?conditions.hasValue()
            && self.status.conditions.exists(c, c.type == ''SpecValid'' && c.reason
            == ''Invalid'')'
        - fieldPath: .spec.kthreesConfigSpec.serverConfig.supervisorMetrics
          message: serverConfig.supervisorMetrics is immutable, because K3s requires
            the same value on all servers. Restore the previous value, or create a
            new cluster
          rule: '(self.?spec.?kthreesConfigSpec.?serverConfig.?supervisorMetrics.hasValue()
            ? self.spec.kthreesConfigSpec.serverConfig.supervisorMetrics : false)
            == (oldSelf.?spec.?kthreesConfigSpec.?serverConfig.?supervisorMetrics.hasValue()
            ? oldSelf.spec.kthreesConfigSpec.serverConfig.supervisorMetrics : false)
            || self.?spec.?kthreesConfigSpec.?files.hasValue() && self.spec.kthreesConfigSpec.files.exists(f,
            f.path.startsWith(''/etc/rancher/k3s/config.yaml.d/'')) || oldSelf.?spec.?kthreesConfigSpec.?files.hasValue()
            && oldSelf.spec.kthreesConfigSpec.files.exists(f, f.path.startsWith(''/etc/rancher/k3s/config.yaml.d/''))
            || self.?status.?conditions.hasValue() && self.status.conditions.exists(c,
            c.type == ''SpecValid'' && c.reason == ''Invalid'')'
    served: true
    storage: true
    subresources:
      scale:
        labelSelectorPath: .status.selector
        specReplicasPath: .spec.replicas
        statusReplicasPath: .status.replicas
      status: {}
