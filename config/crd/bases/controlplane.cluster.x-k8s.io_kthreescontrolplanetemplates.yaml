---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.21.0
  labels:
    cluster.x-k8s.io/v1beta1: v1beta2
    cluster.x-k8s.io/v1beta2: v1beta3_v1beta4
  name: kthreescontrolplanetemplates.controlplane.cluster.x-k8s.io
spec:
  group: controlplane.cluster.x-k8s.io
  names:
    categories:
    - cluster-api
    kind: KThreesControlPlaneTemplate
    listKind: KThreesControlPlaneTemplateList
    plural: kthreescontrolplanetemplates
    shortNames:
    - k3cpt
    singular: kthreescontrolplanetemplate
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - description: Time since creation
      jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1beta2
    schema:
      openAPIV3Schema:
        description: KThreesControlPlaneTemplate is a template for the control planes
          of a ClusterClass.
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
            description: spec is the desired state of the KThreesControlPlaneTemplate.
            properties:
              template:
                description: template is the KThreesControlPlane to be made from this
                  template.
                properties:
                  metadata:
                    description: 'metadata was never in use: the API server drops
                      what is in it.'
                    type: object
                  spec:
                    description: spec of the KThreesControlPlanes made from this template.
                    properties:
                      kthreesConfigSpec:
                        description: kthreesConfigSpec is the configuration of the
                          servers.
                        properties:
                          agentConfig:
                            description: agentConfig configures the node part of K3s.
                            properties:
                              airGapped:
                                description: 'airGapped says that nothing is downloaded:
                                  install script and K3s are on the machine already.'
                                type: boolean
                              airGappedInstallScriptPath:
                                description: airGappedInstallScriptPath is the path
                                  of the install script, if airGapped is true. Defaults
                                  to /opt/install.sh.
                                type: string
                              kubeProxyArgs:
                                description: kubeProxyArgs are flags of kube-proxy
                                  as name=value (kube-proxy-arg).
                                items:
                                  type: string
                                type: array
                              kubeletArgs:
                                description: kubeletArgs are flags of the kubelet
                                  as name=value (kubelet-arg).
                                items:
                                  type: string
                                type: array
                              nodeLabels:
                                description: nodeLabels are labels of the Node at
                                  registration (node-label).
                                items:
                                  type: string
                                type: array
                              nodeName:
                                description: nodeName is the name of the Node (node-name).
                                type: string
                              nodeTaints:
                                description: nodeTaints are taints of the Node at
                                  registration (node-taint).
                                items:
                                  type: string
                                type: array
                              privateRegistry:
                                description: privateRegistry is the path of the registries
                                  file on the machine (private-registry).
                                type: string
                            type: object
                          files:
                            description: files are written to the machine before K3s
                              is installed.
                            items:
                              description: File is a file that is written to the machine.
                              properties:
                                content:
                                  description: content of the file.
                                  type: string
                                contentFrom:
                                  description: contentFrom names a source of the content.
                                  properties:
                                    secret:
                                      description: secret whose value is the content.
                                      properties:
                                        key:
                                          description: key of the Secret's data.
                                          type: string
                                        name:
                                          description: name of the Secret.
                                          type: string
                                      required:
                                      - key
                                      - name
                                      type: object
                                  required:
                                  - secret
                                  type: object
                                encoding:
                                  description: encoding of the content.
                                  enum:
                                  - base64
                                  - gzip
                                  - gzip+base64
                                  type: string
                                owner:
                                  description: owner of the file as user:group.
                                  type: string
                                path:
                                  description: path of the file.
                                  type: string
                                permissions:
                                  description: permissions of the file in octal notation.
                                  type: string
                              required:
                              - path
                              type: object
                            type: array
                          postK3sCommands:
                            description: postK3sCommands run once K3s was started.
                              One that fails stops nothing.
                            items:
                              type: string
                            type: array
                          preK3sCommands:
                            description: preK3sCommands run before K3s is installed.
                              One that fails stops nothing.
                            items:
                              type: string
                            type: array
                          serverConfig:
                            description: serverConfig configures the K3s server.
                            properties:
                              advertiseAddress:
                                description: advertiseAddress is the address kube-apiserver
                                  advertises (advertise-address).
                                type: string
                              advertisePort:
                                description: advertisePort is the port kube-apiserver
                                  advertises (advertise-port).
                                type: string
                              bindAddress:
                                description: bindAddress is the address K3s listens
                                  on (bind-address).
                                type: string
                              cloudProviderName:
                                description: cloudProviderName is the cloud provider
                                  of the kubelet, on workers too. Defaults to external;
                                  an empty one is none.
                                type: string
                              clusterCidr:
                                description: clusterCidr are the CIDRs of pods, separated
                                  by commas (cluster-cidr).
                                type: string
                              clusterDNS:
                                description: clusterDNS are the addresses of the DNS
                                  Service, separated by commas (cluster-dns).
                                type: string
                              clusterDomain:
                                description: clusterDomain is the DNS domain of the
                                  cluster (cluster-domain).
                                type: string
                              disableCloudController:
                                description: disableCloudController switches off K3s'
                                  own cloud controller (disable-cloud-controller).
                                  Defaults to true.
                                type: boolean
                              disableComponents:
                                description: disableComponents are packaged components
                                  that are not deployed (disable).
                                items:
                                  type: string
                                type: array
                              disableExternalCloudProvider:
                                description: |-
                                  disableExternalCloudProvider lets K3s' own cloud controller run, in place of an external one. It has an effect in
                                  v1beta1 only.
                                type: boolean
                              etcdProxyImage:
                                description: etcdProxyImage is the image of a proxy
                                  that isn't deployed any more.
                                type: string
                              httpsListenPort:
                                description: httpsListenPort is the port of the kube-apiserver
                                  (https-listen-port).
                                type: string
                              kubeAPIServerArg:
                                description: kubeAPIServerArg are flags of kube-apiserver
                                  as name=value (kube-apiserver-arg).
                                items:
                                  type: string
                                type: array
                              kubeControllerManagerArgs:
                                description: kubeControllerManagerArgs are flags of
                                  kube-controller-manager as name=value (kube-controller-manager-arg).
                                items:
                                  type: string
                                type: array
                              kubeSchedulerArgs:
                                description: kubeSchedulerArgs are flags of kube-scheduler
                                  as name=value (kube-scheduler-arg).
                                items:
                                  type: string
                                type: array
                              serviceCidr:
                                description: serviceCidr are the CIDRs of Services,
                                  separated by commas (service-cidr).
                                type: string
                              systemDefaultRegistry:
                                description: systemDefaultRegistry is the registry
                                  of all system images (system-default-registry).
                                type: string
                              tlsSan:
                                description: tlsSan are further names and addresses
                                  of the server's certificate (tls-san).
                                items:
                                  type: string
                                type: array
                            type: object
                          version:
                            description: 'version of K3s. The Machine''s version decides:
                              this field has no effect.'
                            type: string
                        type: object
                      machineTemplate:
                        description: machineTemplate says how the servers' Machines
                          are made.
                        properties:
                          infrastructureRef:
                            description: infrastructureRef names the template of the
                              infrastructure machines.
                            properties:
                              apiVersion:
                                description: API version of the referent.
                                type: string
                              fieldPath:
                                description: |-
                                  If referring to a piece of an object instead of an entire object, this string
                                  should contain a valid JSON/Go field access statement, such as desiredState.manifest.containers[2].
                                  For example, if the object reference is to a container within a pod, this would take on a value like:
                                  "spec.containers{name}" (where "name" refers to the name of the container that triggered
                                  the event) or if no container name is specified "spec.containers[2]" (container with
                                  index 2 in this pod). This syntax is chosen only to have some well-defined way of
                                  referencing a part of an object.
                                type: string
                              kind:
                                description: |-
                                  Kind of the referent.
                                  More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds
                                type: string
                              name:
                                description: |-
                                  Name of the referent.
                                  More info: https://kubernetes.io/docs/concepts/overview/working-with-objects/names/#names
                                type: string
                              namespace:
                                description: |-
                                  Namespace of the referent.
                                  More info: https://kubernetes.io/docs/concepts/overview/working-with-objects/namespaces/
                                type: string
                              resourceVersion:
                                description: |-
                                  Specific resourceVersion to which this reference is made, if any.
                                  More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#concurrency-control-and-consistency
                                type: string
                              uid:
                                description: |-
                                  UID of the referent.
                                  More info: https://kubernetes.io/docs/concepts/overview/working-with-objects/names/#uids
                                type: string
                            type: object
                            x-kubernetes-map-type: atomic
                          metadata:
                            description: metadata is kept on the Machines.
                            properties:
                              annotations:
                                additionalProperties:
                                  type: string
                                description: annotations of the objects.
                                type: object
                              labels:
                                additionalProperties:
                                  type: string
                                description: labels of the objects.
                                type: object
                            type: object
                          nodeDeletionTimeout:
                            description: nodeDeletionTimeout is the time for deleting
                              a Node, for example 10s.
                            type: string
                          nodeDrainTimeout:
                            description: nodeDrainTimeout is the time for draining
                              a Node, for example 5m0s.
                            type: string
                          nodeVolumeDetachTimeout:
                            description: nodeVolumeDetachTimeout is the time for detaching
                              a Node's volumes, for example 5m0s.
                            type: string
                        required:
                        - infrastructureRef
                        type: object
                      remediationStrategy:
                        description: remediationStrategy says how unhealthy Machines
                          are replaced.
                        properties:
                          maxRetry:
                            description: maxRetry is how often the replacement of
                              one Machine is tried again. Defaults to no limit.
                            format: int32
                            type: integer
                          minHealthyPeriod:
                            description: minHealthyPeriod is the time a replacement
                              must be healthy before a new failure starts a new count.
                              Defaults to 1h.
                            type: string
                          retryPeriod:
                            description: retryPeriod is the time between two tries,
                              for example 2m0s.
                            type: string
                        type: object
                      rolloutAfter:
                        description: rolloutAfter replaces the Machines that were
                          created before this time, once it has come.
                        format: date-time
                        type: string
                    type: object
                required:
                - spec
                type: object
            required:
            - template
            type: object
        type: object
    served: true
    storage: false
    subresources: {}
  - additionalPrinterColumns:
    - description: Name of the ClusterClass owning this template
      jsonPath: .metadata.ownerReferences[?(@.kind=="ClusterClass")].name
      name: ClusterClass
      type: string
    - description: Time since creation
      jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    deprecated: true
    deprecationWarning: controlplane.cluster.x-k8s.io/v1beta3 KThreesControlPlaneTemplate
      is deprecated; use v1beta4
    name: v1beta3
    schema:
      openAPIV3Schema:
        description: 'KThreesControlPlaneTemplate in the API of v0.1.0. Deprecated:
          use v1beta4, which describes the fields.'
        properties:
          apiVersion:
            type: string
          kind:
            type: string
          metadata:
            type: object
          spec:
            properties:
              template:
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
                      kthreesConfigSpec:
                        properties:
                          agentConfig:
                            properties:
                              airGapped:
                                type: boolean
                                x-kubernetes-validations:
                                - message: cluster-api-k3s has a different API version
                                    v1beta3, which this operator cannot convert. Keep
                                    or reinstall cluster-api-k3s; see docs/coming-from-cluster-api-k3s.md
                                  rule: "false"
                              airGappedInstallScriptPath:
                                type: string
                                x-kubernetes-validations:
                                - message: cluster-api-k3s has a different API version
                                    v1beta3, which this operator cannot convert. Keep
                                    or reinstall cluster-api-k3s; see docs/coming-from-cluster-api-k3s.md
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
                                - message: must be an absolute path of letters, digits,
                                    dots, dashes and underscores, without a slash
                                    at the end
                                  rule: self.matches('^(/[A-Za-z0-9_.-]+)+$')
                              extraConfig:
                                maxProperties: 100
                                properties:
                                  advertise-address:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove advertise-address: an agent
                                        doesn''t start with it; for servers write
                                        serverConfig.advertiseAddress'
                                      rule: "false"
                                  advertise-port:
                                    type: integer
                                    x-kubernetes-validations:
                                    - message: 'remove advertise-port: an agent doesn''t
                                        start with it; for servers write serverConfig.advertisePort'
                                      rule: "false"
                                  agent-token:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove agent-token: the workers''
                                        token is the key agent-token of the Secret
                                        CLUSTER-token'
                                      rule: "false"
                                  agent-token-file:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove agent-token-file: the workers''
                                        token is the key agent-token of the Secret
                                        CLUSTER-token'
                                      rule: "false"
                                  apiserver-bind-address:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove apiserver-bind-address: an
                                        agent doesn''t start with it; for servers
                                        write it into serverConfig.extraConfig'
                                      rule: "false"
                                  apiserver-port:
                                    type: integer
                                    x-kubernetes-validations:
                                    - message: 'remove apiserver-port: an agent doesn''t
                                        start with it; for servers write it into serverConfig.extraConfig'
                                      rule: "false"
                                  c:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove config: the operator decides
                                        it'
                                      rule: "false"
                                  cluster-cidr:
                                    items:
                                      maxLength: 4096
                                      type: string
                                    maxItems: 256
                                    type: array
                                    x-kubernetes-validations:
                                    - message: 'remove cluster-cidr: an agent doesn''t
                                        start with it; for servers write serverConfig.clusterCidr'
                                      rule: "false"
                                  cluster-dns:
                                    items:
                                      maxLength: 4096
                                      type: string
                                    maxItems: 256
                                    type: array
                                    x-kubernetes-validations:
                                    - message: 'remove cluster-dns: an agent doesn''t
                                        start with it; for servers write serverConfig.clusterDNS'
                                      rule: "false"
                                  cluster-domain:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove cluster-domain: an agent doesn''t
                                        start with it; for servers write serverConfig.clusterDomain'
                                      rule: "false"
                                  cluster-init:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: 'remove cluster-init: the operator
                                        decides which machine initializes the cluster'
                                      rule: "false"
                                  cluster-reset:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: 'remove cluster-reset: it would make
                                        a server forget the others'
                                      rule: "false"
                                  cluster-reset-restore-path:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove cluster-reset-restore-path:
                                        it would make a server forget the others'
                                      rule: "false"
                                  config:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove config: the operator decides
                                        it'
                                      rule: "false"
                                  datastore-cafile:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove datastore-cafile: an agent
                                        doesn''t start with it; for servers write
                                        serverConfig.datastore.tlsSecret'
                                      rule: "false"
                                  datastore-certfile:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove datastore-certfile: an agent
                                        doesn''t start with it; for servers write
                                        serverConfig.datastore.tlsSecret'
                                      rule: "false"
                                  datastore-endpoint:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove datastore-endpoint: an agent
                                        doesn''t start with it; for servers write
                                        serverConfig.datastore.endpoint'
                                      rule: "false"
                                  datastore-keyfile:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove datastore-keyfile: an agent
                                        doesn''t start with it; for servers write
                                        serverConfig.datastore.tlsSecret'
                                      rule: "false"
                                  default-local-storage-path:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove default-local-storage-path:
                                        an agent doesn''t start with it; for servers
                                        write it into serverConfig.extraConfig'
                                      rule: "false"
                                  disable:
                                    items:
                                      maxLength: 4096
                                      type: string
                                    maxItems: 256
                                    type: array
                                    x-kubernetes-validations:
                                    - message: 'remove disable: an agent doesn''t
                                        start with it; for servers write serverConfig.disableComponents'
                                      rule: "false"
                                  disable-agent:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: 'remove disable-agent: the operator
                                        decides it'
                                      rule: "false"
                                  disable-apiserver:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: 'remove disable-apiserver: the operator
                                        decides it'
                                      rule: "false"
                                  disable-cloud-controller:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: 'remove disable-cloud-controller: an
                                        agent doesn''t start with it; for servers
                                        write serverConfig.disableCloudController'
                                      rule: "false"
                                  disable-controller-manager:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: 'remove disable-controller-manager:
                                        the operator decides it'
                                      rule: "false"
                                  disable-etcd:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: 'remove disable-etcd: the operator
                                        decides it'
                                      rule: "false"
                                  disable-helm-controller:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: 'remove disable-helm-controller: an
                                        agent doesn''t start with it; for servers
                                        write serverConfig.disableHelmController'
                                      rule: "false"
                                  disable-kube-proxy:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: 'remove disable-kube-proxy: an agent
                                        doesn''t start with it; for servers write
                                        serverConfig.disableKubeProxy'
                                      rule: "false"
                                  disable-network-policy:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: 'remove disable-network-policy: an
                                        agent doesn''t start with it; for servers
                                        write serverConfig.disableNetworkPolicy'
                                      rule: "false"
                                  disable-scheduler:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: 'remove disable-scheduler: an agent
                                        doesn''t start with it; for servers write
                                        it into serverConfig.extraConfig'
                                      rule: "false"
                                  egress-selector-mode:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove egress-selector-mode: an agent
                                        doesn''t start with it; for servers write
                                        serverConfig.egressSelectorMode'
                                      rule: "false"
                                  embedded-registry:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: 'remove embedded-registry: an agent
                                        doesn''t start with it; for servers write
                                        serverConfig.embeddedRegistry'
                                      rule: "false"
                                  etcd-arg:
                                    items:
                                      maxLength: 4096
                                      type: string
                                    maxItems: 256
                                    type: array
                                    x-kubernetes-validations:
                                    - message: 'remove etcd-arg: an agent doesn''t
                                        start with it; for servers write serverConfig.etcdArgs'
                                      rule: "false"
                                  etcd-disable-snapshots:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: 'remove etcd-disable-snapshots: an
                                        agent doesn''t start with it; for servers
                                        write serverConfig.etcdSnapshots.disabled'
                                      rule: "false"
                                  etcd-expose-metrics:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: 'remove etcd-expose-metrics: an agent
                                        doesn''t start with it; for servers write
                                        serverConfig.etcdExposeMetrics'
                                      rule: "false"
                                  etcd-s3:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: 'remove etcd-s3: an agent doesn''t
                                        start with it; for servers write serverConfig.etcdSnapshots.s3'
                                      rule: "false"
                                  etcd-s3-access-key:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove etcd-s3-access-key: an agent
                                        doesn''t start with it; for servers write
                                        serverConfig.etcdSnapshots.s3.secret'
                                      rule: "false"
                                  etcd-s3-bucket:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove etcd-s3-bucket: an agent doesn''t
                                        start with it; for servers write serverConfig.etcdSnapshots.s3.bucket'
                                      rule: "false"
                                  etcd-s3-bucket-lookup-type:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove etcd-s3-bucket-lookup-type:
                                        an agent doesn''t start with it; for servers
                                        write serverConfig.etcdSnapshots.s3.bucketLookupType'
                                      rule: "false"
                                  etcd-s3-config-secret:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove etcd-s3-config-secret: an agent
                                        doesn''t start with it; for servers write
                                        it into serverConfig.extraConfig'
                                      rule: "false"
                                  etcd-s3-endpoint:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove etcd-s3-endpoint: an agent
                                        doesn''t start with it; for servers write
                                        serverConfig.etcdSnapshots.s3.endpoint'
                                      rule: "false"
                                  etcd-s3-endpoint-ca:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove etcd-s3-endpoint-ca: an agent
                                        doesn''t start with it; for servers write
                                        serverConfig.etcdSnapshots.s3.secret'
                                      rule: "false"
                                  etcd-s3-folder:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove etcd-s3-folder: an agent doesn''t
                                        start with it; for servers write serverConfig.etcdSnapshots.s3.folder'
                                      rule: "false"
                                  etcd-s3-insecure:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: 'remove etcd-s3-insecure: an agent
                                        doesn''t start with it; for servers write
                                        serverConfig.etcdSnapshots.s3.insecure'
                                      rule: "false"
                                  etcd-s3-proxy:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove etcd-s3-proxy: an agent doesn''t
                                        start with it; for servers write serverConfig.etcdSnapshots.s3.proxy'
                                      rule: "false"
                                  etcd-s3-region:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove etcd-s3-region: an agent doesn''t
                                        start with it; for servers write serverConfig.etcdSnapshots.s3.region'
                                      rule: "false"
                                  etcd-s3-retention:
                                    type: integer
                                    x-kubernetes-validations:
                                    - message: 'remove etcd-s3-retention: an agent
                                        doesn''t start with it; for servers write
                                        serverConfig.etcdSnapshots.s3.retention'
                                      rule: "false"
                                  etcd-s3-secret-key:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove etcd-s3-secret-key: an agent
                                        doesn''t start with it; for servers write
                                        serverConfig.etcdSnapshots.s3.secret'
                                      rule: "false"
                                  etcd-s3-session-token:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove etcd-s3-session-token: an agent
                                        doesn''t start with it; for servers write
                                        serverConfig.etcdSnapshots.s3.secret'
                                      rule: "false"
                                  etcd-s3-skip-ssl-verify:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: 'remove etcd-s3-skip-ssl-verify: an
                                        agent doesn''t start with it; for servers
                                        write serverConfig.etcdSnapshots.s3.skipSSLVerify'
                                      rule: "false"
                                  etcd-s3-timeout:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove etcd-s3-timeout: an agent doesn''t
                                        start with it; for servers write it into serverConfig.extraConfig'
                                      rule: "false"
                                  etcd-snapshot-compress:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: 'remove etcd-snapshot-compress: an
                                        agent doesn''t start with it; for servers
                                        write serverConfig.etcdSnapshots.compress'
                                      rule: "false"
                                  etcd-snapshot-dir:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove etcd-snapshot-dir: an agent
                                        doesn''t start with it; for servers write
                                        serverConfig.etcdSnapshots.dir'
                                      rule: "false"
                                  etcd-snapshot-name:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove etcd-snapshot-name: an agent
                                        doesn''t start with it; for servers write
                                        serverConfig.etcdSnapshots.name'
                                      rule: "false"
                                  etcd-snapshot-reconcile-interval:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove etcd-snapshot-reconcile-interval:
                                        an agent doesn''t start with it; for servers
                                        write it into serverConfig.extraConfig'
                                      rule: "false"
                                  etcd-snapshot-retention:
                                    type: integer
                                    x-kubernetes-validations:
                                    - message: 'remove etcd-snapshot-retention: an
                                        agent doesn''t start with it; for servers
                                        write serverConfig.etcdSnapshots.retention'
                                      rule: "false"
                                  etcd-snapshot-schedule-cron:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove etcd-snapshot-schedule-cron:
                                        an agent doesn''t start with it; for servers
                                        write serverConfig.etcdSnapshots.schedule'
                                      rule: "false"
                                  flannel-backend:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove flannel-backend: an agent doesn''t
                                        start with it; for servers write serverConfig.flannelBackend'
                                      rule: "false"
                                  flannel-external-ip:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: 'remove flannel-external-ip: an agent
                                        doesn''t start with it; for servers write
                                        serverConfig.flannelExternalIP'
                                      rule: "false"
                                  flannel-ipv6-masq:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: 'remove flannel-ipv6-masq: an agent
                                        doesn''t start with it; for servers write
                                        serverConfig.flannelIPv6Masq'
                                      rule: "false"
                                  helm-controller-arg:
                                    items:
                                      maxLength: 4096
                                      type: string
                                    maxItems: 256
                                    type: array
                                    x-kubernetes-validations:
                                    - message: 'remove helm-controller-arg: an agent
                                        doesn''t start with it; for servers write
                                        it into serverConfig.extraConfig'
                                      rule: "false"
                                  helm-job-image:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove helm-job-image: an agent doesn''t
                                        start with it; for servers write it into serverConfig.extraConfig'
                                      rule: "false"
                                  https-listen-port:
                                    type: integer
                                    x-kubernetes-validations:
                                    - message: 'remove https-listen-port: an agent
                                        doesn''t start with it; for servers write
                                        serverConfig.httpsListenPort'
                                      rule: "false"
                                  kine-tls:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: 'remove kine-tls: an agent doesn''t
                                        start with it; for servers write it into serverConfig.extraConfig'
                                      rule: "false"
                                  kube-apiserver-arg:
                                    items:
                                      maxLength: 4096
                                      type: string
                                    maxItems: 256
                                    type: array
                                    x-kubernetes-validations:
                                    - message: 'remove kube-apiserver-arg: an agent
                                        doesn''t start with it; for servers write
                                        serverConfig.kubeAPIServerArg'
                                      rule: "false"
                                  kube-cloud-controller-arg:
                                    items:
                                      maxLength: 4096
                                      type: string
                                    maxItems: 256
                                    type: array
                                    x-kubernetes-validations:
                                    - message: 'remove kube-cloud-controller-arg:
                                        an agent doesn''t start with it; for servers
                                        write it into serverConfig.extraConfig'
                                      rule: "false"
                                  kube-cloud-controller-manager-arg:
                                    items:
                                      maxLength: 4096
                                      type: string
                                    maxItems: 256
                                    type: array
                                    x-kubernetes-validations:
                                    - message: 'remove kube-cloud-controller-manager-arg:
                                        an agent doesn''t start with it; for servers
                                        write it into serverConfig.extraConfig'
                                      rule: "false"
                                  kube-controller-arg:
                                    items:
                                      maxLength: 4096
                                      type: string
                                    maxItems: 256
                                    type: array
                                    x-kubernetes-validations:
                                    - message: 'remove kube-controller-arg: an agent
                                        doesn''t start with it; for servers write
                                        serverConfig.kubeControllerManagerArgs'
                                      rule: "false"
                                  kube-controller-manager-arg:
                                    items:
                                      maxLength: 4096
                                      type: string
                                    maxItems: 256
                                    type: array
                                    x-kubernetes-validations:
                                    - message: 'remove kube-controller-manager-arg:
                                        an agent doesn''t start with it; for servers
                                        write serverConfig.kubeControllerManagerArgs'
                                      rule: "false"
                                  kube-proxy-arg:
                                    items:
                                      maxLength: 4096
                                      type: string
                                    maxItems: 256
                                    type: array
                                    x-kubernetes-validations:
                                    - message: write agentConfig.kubeProxyArgs instead
                                        of kube-proxy-arg
                                      rule: "false"
                                  kube-scheduler-arg:
                                    items:
                                      maxLength: 4096
                                      type: string
                                    maxItems: 256
                                    type: array
                                    x-kubernetes-validations:
                                    - message: 'remove kube-scheduler-arg: an agent
                                        doesn''t start with it; for servers write
                                        serverConfig.kubeSchedulerArgs'
                                      rule: "false"
                                  kubelet-arg:
                                    items:
                                      maxLength: 4096
                                      type: string
                                    maxItems: 256
                                    type: array
                                    x-kubernetes-validations:
                                    - message: write agentConfig.kubeletArgs instead
                                        of kubelet-arg
                                      rule: "false"
                                  node-label:
                                    items:
                                      maxLength: 4096
                                      type: string
                                    maxItems: 256
                                    type: array
                                    x-kubernetes-validations:
                                    - message: write agentConfig.nodeLabels instead
                                        of node-label
                                      rule: "false"
                                  node-name:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: write agentConfig.nodeName instead
                                        of node-name
                                      rule: "false"
                                  node-taint:
                                    items:
                                      maxLength: 4096
                                      type: string
                                    maxItems: 256
                                    type: array
                                    x-kubernetes-validations:
                                    - message: write agentConfig.nodeTaints instead
                                        of node-taint
                                      rule: "false"
                                  o:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove write-kubeconfig: an agent
                                        doesn''t start with it; for servers write
                                        it into serverConfig.extraConfig'
                                      rule: "false"
                                  private-registry:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: write agentConfig.privateRegistry instead
                                        of private-registry
                                      rule: "false"
                                  rootless:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: 'remove rootless: the operator decides
                                        it'
                                      rule: "false"
                                  s:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove server: machines join at the
                                        Cluster''s spec.controlPlaneEndpoint'
                                      rule: "false"
                                  secrets-encryption:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: 'remove secrets-encryption: an agent
                                        doesn''t start with it; for servers write
                                        serverConfig.secretsEncryption'
                                      rule: "false"
                                  secrets-encryption-provider:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove secrets-encryption-provider:
                                        an agent doesn''t start with it; for servers
                                        write serverConfig.secretsEncryptionProvider'
                                      rule: "false"
                                  server:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove server: machines join at the
                                        Cluster''s spec.controlPlaneEndpoint'
                                      rule: "false"
                                  service-cidr:
                                    items:
                                      maxLength: 4096
                                      type: string
                                    maxItems: 256
                                    type: array
                                    x-kubernetes-validations:
                                    - message: 'remove service-cidr: an agent doesn''t
                                        start with it; for servers write serverConfig.serviceCidr'
                                      rule: "false"
                                  service-node-port-range:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove service-node-port-range: an
                                        agent doesn''t start with it; for servers
                                        write serverConfig.serviceNodePortRange'
                                      rule: "false"
                                  servicelb-namespace:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove servicelb-namespace: an agent
                                        doesn''t start with it; for servers write
                                        it into serverConfig.extraConfig'
                                      rule: "false"
                                  supervisor-metrics:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: 'remove supervisor-metrics: an agent
                                        doesn''t start with it; for servers write
                                        serverConfig.supervisorMetrics'
                                      rule: "false"
                                  supervisor-port:
                                    type: integer
                                    x-kubernetes-validations:
                                    - message: 'remove supervisor-port: it is that
                                        of the kube-apiserver, serverConfig.httpsListenPort'
                                      rule: "false"
                                  system-default-registry:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove system-default-registry: an
                                        agent doesn''t start with it; for servers
                                        write serverConfig.systemDefaultRegistry'
                                      rule: "false"
                                  t:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove token: the token is in the
                                        Secret CLUSTER-token, which you may create
                                        before the cluster'
                                      rule: "false"
                                  tls-san:
                                    items:
                                      maxLength: 4096
                                      type: string
                                    maxItems: 256
                                    type: array
                                    x-kubernetes-validations:
                                    - message: 'remove tls-san: an agent doesn''t
                                        start with it; for servers write serverConfig.tlsSan'
                                      rule: "false"
                                  tls-san-security:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: 'remove tls-san-security: an agent
                                        doesn''t start with it; for servers write
                                        it into serverConfig.extraConfig'
                                      rule: "false"
                                  token:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove token: the token is in the
                                        Secret CLUSTER-token, which you may create
                                        before the cluster'
                                      rule: "false"
                                  token-file:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove token-file: the token is in
                                        the Secret CLUSTER-token, which you may create
                                        before the cluster'
                                      rule: "false"
                                  write-kubeconfig:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove write-kubeconfig: an agent
                                        doesn''t start with it; for servers write
                                        it into serverConfig.extraConfig'
                                      rule: "false"
                                  write-kubeconfig-group:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove write-kubeconfig-group: an
                                        agent doesn''t start with it; for servers
                                        write it into serverConfig.extraConfig'
                                      rule: "false"
                                  write-kubeconfig-mode:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove write-kubeconfig-mode: an agent
                                        doesn''t start with it; for servers write
                                        serverConfig.writeKubeconfigMode'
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
                                - message: each entry must be an IP address, an expression
                                    such as {{ ds.meta_data.public_ipv4 }}, or a placeholder
                                    of the infrastructure provider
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
                                - message: each entry must be an IP address, an expression
                                    such as {{ ds.meta_data.local_ipv4 }}, or a placeholder
                                    of the infrastructure provider
                                  rule: self.all(a, isIP(a) || a.matches('[{][{%]|[[]{3}|(^|[^{A-Z_$])[A-Z]+_[A-Z]'))
                              nodeLabels:
                                items:
                                  maxLength: 512
                                  type: string
                                maxItems: 100
                                type: array
                                x-kubernetes-list-type: atomic
                                x-kubernetes-validations:
                                - message: each entry must be key=value, as Kubernetes
                                    writes labels; the value may be empty
                                  rule: self.all(l, l.contains('{{') || l.contains('{%')
                                    || l.contains('[[[') || l.matches('^(([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?=([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?)(,([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?=([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?)*$'))
                                - message: 'a kubelet doesn''t start with labels of
                                    kubernetes.io and k8s.io that aren''t its own:
                                    use a prefix of yours, or, for node-restriction.kubernetes.io,
                                    put the label on the Machine, in the metadata
                                    of the machine template, and Cluster API keeps
                                    it on the Node'
                                  rule: '!self.exists(l, l.split(''='')[0].matches(''^([^/]*[.])?(kubernetes|k8s)[.]io/'')
                                    && !l.startsWith(''node-role.kubernetes.io/'')
                                    && !l.split(''='')[0].matches(''^([^/]*[.])?(kubelet|node)[.]kubernetes[.]io/'')
                                    && !(l.split(''='')[0] in [''kubernetes.io/hostname'',
                                    ''kubernetes.io/arch'', ''kubernetes.io/os'',
                                    ''beta.kubernetes.io/arch'', ''beta.kubernetes.io/os'',
                                    ''beta.kubernetes.io/instance-type'', ''topology.kubernetes.io/zone'',
                                    ''topology.kubernetes.io/region'', ''failure-domain.beta.kubernetes.io/zone'',
                                    ''failure-domain.beta.kubernetes.io/region'']))'
                                - message: 'a kubelet may not give itself a role:
                                    put the node-role.kubernetes.io label on the Machine,
                                    in the metadata of the machine template, and Cluster
                                    API keeps it on the Node'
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
                                - message: each entry must be key=value:effect or
                                    key:effect, with the effect NoSchedule, PreferNoSchedule
                                    or NoExecute
                                  rule: self.all(t, t.contains('{{') || t.contains('{%')
                                    || t.contains('[[[') || t.matches('^(([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?(=([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?)?:(NoSchedule|PreferNoSchedule|NoExecute))(,([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?(=([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?)?:(NoSchedule|PreferNoSchedule|NoExecute))*$'))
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
                                - message: set either content or contentFrom
                                  rule: has(self.content) != has(self.contentFrom)
                              selinux:
                                type: boolean
                              withNodeID:
                                type: boolean
                            type: object
                            x-kubernetes-validations:
                            - message: set either providerID or provider-id in kubeletArgs,
                                not both
                              rule: '!has(self.providerID) || !has(self.kubeletArgs)
                                || !self.kubeletArgs.exists(a, a.startsWith(''provider-id=''))'
                            - message: set either cloudProvider or cloud-provider
                                in kubeletArgs, not both
                              rule: '!has(self.cloudProvider) || !has(self.kubeletArgs)
                                || !self.kubeletArgs.exists(a, a.startsWith(''cloud-provider=''))'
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
                                  - message: 'path must be absolute: start it with
                                      a slash'
                                    rule: self.startsWith('/')
                                  - message: path must be that of a file, without
                                      //, /./, /../ or a slash at the end
                                    rule: '!self.endsWith(''/'') && !self.contains(''//'')
                                      && !(self + ''/'').contains(''/./'') && !(self
                                      + ''/'').contains(''/../'')'
                                  - message: 'the operator writes this file: put settings
                                      into serverConfig, agentConfig or their extraConfig'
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
                              - message: set either content or contentFrom, not both
                                rule: '!(has(self.content) && has(self.contentFrom))'
                              - message: inline content can't hold raw gzip bytes;
                                  use encoding gzip+base64
                                rule: '!has(self.content) || !has(self.encoding) ||
                                  self.encoding != ''gzip'''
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
                                - message: 'must end with /download: older install
                                    scripts add that part themselves'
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
                                - message: 'must be variables of the install script,
                                    INSTALL_K3S_...: K3s'' own settings belong in
                                    serverConfig and agentConfig'
                                  rule: self.all(k, k.matches('^INSTALL_K3S_[A-Z0-9_]+$'))
                                - message: 'the operator decides version, command,
                                    name and start of K3s, and airGapped and artifactURL
                                    what is downloaded: remove INSTALL_K3S_VERSION,
                                    _CHANNEL, _COMMIT, _PR, _EXEC, _NAME, _TYPE, _SKIP_START,
                                    _SKIP_ENABLE, _SKIP_DOWNLOAD and _ARTIFACT_URL'
                                  rule: '!self.exists(k, k in [''INSTALL_K3S_VERSION'',
                                    ''INSTALL_K3S_CHANNEL'', ''INSTALL_K3S_COMMIT'',
                                    ''INSTALL_K3S_PR'', ''INSTALL_K3S_EXEC'', ''INSTALL_K3S_NAME'',
                                    ''INSTALL_K3S_TYPE'', ''INSTALL_K3S_SKIP_START'',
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
                            - message: set either scriptURL or scriptPath, not both
                              rule: '!has(self.scriptURL) || !has(self.scriptPath)'
                            - message: 'airGapped downloads nothing: remove scriptURL
                                and artifactURL, and name the script as scriptPath'
                              rule: '!has(self.airGapped) || !self.airGapped || !(has(self.scriptURL)
                                || has(self.artifactURL))'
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
                                - message: must be an IP address, an expression such
                                    as {{ ds.meta_data.local_ipv4 }}, or a placeholder
                                    of the infrastructure provider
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
                                - message: must be an IP address, for example 0.0.0.0,
                                    an expression such as {{ ds.meta_data.local_ipv4
                                    }}, or a placeholder of the infrastructure provider
                                  rule: isIP(self) || self.matches('[{][{%]|[[]{3}|(^|[^{A-Z_$])[A-Z]+_[A-Z]')
                              cloudProviderName:
                                type: string
                                x-kubernetes-validations:
                                - message: cluster-api-k3s has a different API version
                                    v1beta3, which this operator cannot convert. Keep
                                    or reinstall cluster-api-k3s; see docs/coming-from-cluster-api-k3s.md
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
                                - message: each entry must be a CIDR, for example
                                    10.42.0.0/16
                                  rule: self.all(c, isCIDR(c))
                                - message: 'two entries must be of different IP families:
                                    one of IPv4 and one of IPv6'
                                  rule: self.size() < 2 || !self.all(c, isCIDR(c))
                                    || cidr(self[0]).ip().family() != cidr(self[1]).ip().family()
                              clusterDNS:
                                items:
                                  maxLength: 45
                                  type: string
                                maxItems: 2
                                minItems: 1
                                type: array
                                x-kubernetes-list-type: atomic
                                x-kubernetes-validations:
                                - message: each entry must be an IP address, for example
                                    10.43.0.10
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
                                - message: set either endpoint or endpointFrom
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
                                - message: cluster-api-k3s has a different API version
                                    v1beta3, which this operator cannot convert. Keep
                                    or reinstall cluster-api-k3s; see docs/coming-from-cluster-api-k3s.md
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
                                    - message: write serverConfig.advertiseAddress
                                        instead of advertise-address
                                      rule: "false"
                                  advertise-port:
                                    type: integer
                                    x-kubernetes-validations:
                                    - message: write serverConfig.advertisePort instead
                                        of advertise-port
                                      rule: "false"
                                  agent-token:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove agent-token: the workers''
                                        token is the key agent-token of the Secret
                                        CLUSTER-token'
                                      rule: "false"
                                  agent-token-file:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove agent-token-file: the workers''
                                        token is the key agent-token of the Secret
                                        CLUSTER-token'
                                      rule: "false"
                                  bind-address:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: write serverConfig.bindAddress instead
                                        of bind-address
                                      rule: "false"
                                  c:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove config: the operator decides
                                        it'
                                      rule: "false"
                                  cluster-cidr:
                                    items:
                                      maxLength: 4096
                                      type: string
                                    maxItems: 256
                                    type: array
                                    x-kubernetes-validations:
                                    - message: write serverConfig.clusterCidr instead
                                        of cluster-cidr
                                      rule: "false"
                                  cluster-dns:
                                    items:
                                      maxLength: 4096
                                      type: string
                                    maxItems: 256
                                    type: array
                                    x-kubernetes-validations:
                                    - message: write serverConfig.clusterDNS instead
                                        of cluster-dns
                                      rule: "false"
                                  cluster-domain:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: write serverConfig.clusterDomain instead
                                        of cluster-domain
                                      rule: "false"
                                  cluster-init:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: 'remove cluster-init: the operator
                                        decides which machine initializes the cluster'
                                      rule: "false"
                                  cluster-reset:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: 'remove cluster-reset: it would make
                                        a server forget the others'
                                      rule: "false"
                                  cluster-reset-restore-path:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove cluster-reset-restore-path:
                                        it would make a server forget the others'
                                      rule: "false"
                                  config:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove config: the operator decides
                                        it'
                                      rule: "false"
                                  datastore-endpoint:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove datastore-endpoint, or name
                                        a datastore: an empty one is none, and the
                                        servers use the embedded etcd'
                                      rule: self != ''
                                  disable:
                                    items:
                                      maxLength: 4096
                                      type: string
                                    maxItems: 256
                                    type: array
                                    x-kubernetes-validations:
                                    - message: write serverConfig.disableComponents
                                        instead of disable
                                      rule: "false"
                                  disable-agent:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: 'remove disable-agent: the operator
                                        decides it'
                                      rule: "false"
                                  disable-apiserver:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: 'remove disable-apiserver: the operator
                                        decides it'
                                      rule: "false"
                                  disable-apiserver-lb:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: 'write disable-apiserver-lb into agentConfig.extraConfig:
                                        a server doesn''t know it'
                                      rule: "false"
                                  disable-cloud-controller:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: write serverConfig.disableCloudController
                                        instead of disable-cloud-controller
                                      rule: "false"
                                  disable-controller-manager:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: 'remove disable-controller-manager:
                                        the operator decides it'
                                      rule: "false"
                                  disable-etcd:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: 'remove disable-etcd: the operator
                                        decides it'
                                      rule: "false"
                                  disable-helm-controller:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: write serverConfig.disableHelmController
                                        instead of disable-helm-controller
                                      rule: "false"
                                  disable-kube-proxy:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: write serverConfig.disableKubeProxy
                                        instead of disable-kube-proxy
                                      rule: "false"
                                  disable-network-policy:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: write serverConfig.disableNetworkPolicy
                                        instead of disable-network-policy
                                      rule: "false"
                                  egress-selector-mode:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: write serverConfig.egressSelectorMode
                                        instead of egress-selector-mode
                                      rule: "false"
                                  embedded-registry:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: write serverConfig.embeddedRegistry
                                        instead of embedded-registry
                                      rule: "false"
                                  etcd-arg:
                                    items:
                                      maxLength: 4096
                                      type: string
                                    maxItems: 256
                                    type: array
                                    x-kubernetes-validations:
                                    - message: write serverConfig.etcdArgs instead
                                        of etcd-arg
                                      rule: "false"
                                  flannel-backend:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: write serverConfig.flannelBackend instead
                                        of flannel-backend
                                      rule: "false"
                                  flannel-external-ip:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: write serverConfig.flannelExternalIP
                                        instead of flannel-external-ip
                                      rule: "false"
                                  flannel-ipv6-masq:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: write serverConfig.flannelIPv6Masq
                                        instead of flannel-ipv6-masq
                                      rule: "false"
                                  https-listen-port:
                                    type: integer
                                    x-kubernetes-validations:
                                    - message: write serverConfig.httpsListenPort
                                        instead of https-listen-port
                                      rule: "false"
                                  kube-apiserver-arg:
                                    items:
                                      maxLength: 4096
                                      type: string
                                    maxItems: 256
                                    type: array
                                    x-kubernetes-validations:
                                    - message: write serverConfig.kubeAPIServerArg
                                        instead of kube-apiserver-arg
                                      rule: "false"
                                  kube-controller-arg:
                                    items:
                                      maxLength: 4096
                                      type: string
                                    maxItems: 256
                                    type: array
                                    x-kubernetes-validations:
                                    - message: write serverConfig.kubeControllerManagerArgs
                                        instead of kube-controller-arg
                                      rule: "false"
                                  kube-controller-manager-arg:
                                    items:
                                      maxLength: 4096
                                      type: string
                                    maxItems: 256
                                    type: array
                                    x-kubernetes-validations:
                                    - message: write serverConfig.kubeControllerManagerArgs
                                        instead of kube-controller-manager-arg
                                      rule: "false"
                                  kube-proxy-arg:
                                    items:
                                      maxLength: 4096
                                      type: string
                                    maxItems: 256
                                    type: array
                                    x-kubernetes-validations:
                                    - message: write agentConfig.kubeProxyArgs instead
                                        of kube-proxy-arg
                                      rule: "false"
                                  kube-scheduler-arg:
                                    items:
                                      maxLength: 4096
                                      type: string
                                    maxItems: 256
                                    type: array
                                    x-kubernetes-validations:
                                    - message: write serverConfig.kubeSchedulerArgs
                                        instead of kube-scheduler-arg
                                      rule: "false"
                                  kubelet-arg:
                                    items:
                                      maxLength: 4096
                                      type: string
                                    maxItems: 256
                                    type: array
                                    x-kubernetes-validations:
                                    - message: write agentConfig.kubeletArgs instead
                                        of kubelet-arg
                                      rule: "false"
                                  node-label:
                                    items:
                                      maxLength: 4096
                                      type: string
                                    maxItems: 256
                                    type: array
                                    x-kubernetes-validations:
                                    - message: write agentConfig.nodeLabels instead
                                        of node-label
                                      rule: "false"
                                  node-name:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: write agentConfig.nodeName instead
                                        of node-name
                                      rule: "false"
                                  node-taint:
                                    items:
                                      maxLength: 4096
                                      type: string
                                    maxItems: 256
                                    type: array
                                    x-kubernetes-validations:
                                    - message: write agentConfig.nodeTaints instead
                                        of node-taint
                                      rule: "false"
                                  private-registry:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: write agentConfig.privateRegistry instead
                                        of private-registry
                                      rule: "false"
                                  rootless:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: 'remove rootless: the operator decides
                                        it'
                                      rule: "false"
                                  s:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove server: machines join at the
                                        Cluster''s spec.controlPlaneEndpoint'
                                      rule: "false"
                                  secrets-encryption:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: write serverConfig.secretsEncryption
                                        instead of secrets-encryption
                                      rule: "false"
                                  secrets-encryption-provider:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: write serverConfig.secretsEncryptionProvider
                                        instead of secrets-encryption-provider
                                      rule: "false"
                                  server:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove server: machines join at the
                                        Cluster''s spec.controlPlaneEndpoint'
                                      rule: "false"
                                  service-cidr:
                                    items:
                                      maxLength: 4096
                                      type: string
                                    maxItems: 256
                                    type: array
                                    x-kubernetes-validations:
                                    - message: write serverConfig.serviceCidr instead
                                        of service-cidr
                                      rule: "false"
                                  supervisor-metrics:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: write serverConfig.supervisorMetrics
                                        instead of supervisor-metrics
                                      rule: "false"
                                  supervisor-port:
                                    type: integer
                                    x-kubernetes-validations:
                                    - message: 'remove supervisor-port: it is that
                                        of the kube-apiserver, serverConfig.httpsListenPort'
                                      rule: "false"
                                  system-default-registry:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: write serverConfig.systemDefaultRegistry
                                        instead of system-default-registry
                                      rule: "false"
                                  t:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove token: the token is in the
                                        Secret CLUSTER-token, which you may create
                                        before the cluster'
                                      rule: "false"
                                  tls-san:
                                    items:
                                      maxLength: 4096
                                      type: string
                                    maxItems: 256
                                    type: array
                                    x-kubernetes-validations:
                                    - message: write serverConfig.tlsSan instead of
                                        tls-san
                                      rule: "false"
                                  token:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove token: the token is in the
                                        Secret CLUSTER-token, which you may create
                                        before the cluster'
                                      rule: "false"
                                  token-file:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove token-file: the token is in
                                        the Secret CLUSTER-token, which you may create
                                        before the cluster'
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
                                - message: each entry must be a CIDR, for example
                                    10.43.0.0/16
                                  rule: self.all(c, isCIDR(c))
                                - message: 'two entries must be of different IP families:
                                    one of IPv4 and one of IPv6'
                                  rule: self.size() < 2 || !self.all(c, isCIDR(c))
                                    || cidr(self[0]).ip().family() != cidr(self[1]).ip().family()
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
                            - message: 'clusterCidr and serviceCidr must have the
                                same IP families in the same order: set both for dual-stack'
                              rule: '!has(self.clusterCidr) || !has(self.serviceCidr)
                                || !self.clusterCidr.all(c, isCIDR(c)) || !self.serviceCidr.all(c,
                                isCIDR(c)) || self.clusterCidr.map(c, cidr(c).ip().family())
                                == self.serviceCidr.map(c, cidr(c).ip().family())'
                            - message: clusterCidr and serviceCidr must not overlap
                              rule: '!has(self.clusterCidr) || !has(self.serviceCidr)
                                || !self.clusterCidr.all(c, isCIDR(c)) || !self.serviceCidr.all(c,
                                isCIDR(c)) || !self.clusterCidr.exists(p, self.serviceCidr.exists(s,
                                cidr(p).containsCIDR(s) || cidr(s).containsCIDR(p)))'
                            - message: clusterDNS must be within serviceCidr, unless
                                disableComponents has coredns
                              rule: '!has(self.clusterDNS) || !has(self.serviceCidr)
                                || !self.clusterDNS.all(a, isIP(a)) || !self.serviceCidr.all(c,
                                isCIDR(c)) || has(self.disableComponents) && self.disableComponents.exists(d,
                                d.contains(''coredns'')) || self.clusterDNS.all(a,
                                self.serviceCidr.exists(c, cidr(c).containsIP(a)))'
                            - message: 'etcdArgs, etcdSnapshots and etcdExposeMetrics
                                are about the embedded etcd: remove them, or datastore'
                              rule: '!has(self.datastore) || !(has(self.etcdArgs)
                                || has(self.etcdSnapshots) || has(self.etcdExposeMetrics))'
                          version:
                            type: string
                            x-kubernetes-validations:
                            - message: cluster-api-k3s has a different API version
                                v1beta3, which this operator cannot convert. Keep
                                or reinstall cluster-api-k3s; see docs/coming-from-cluster-api-k3s.md
                              rule: "false"
                        type: object
                        x-kubernetes-validations:
                        - message: 'compression is for the format cloud-config: remove
                            it'
                          rule: '!has(self.compression) || !has(self.format) || self.format
                            == ''cloud-config'''
                        - message: 'cloudConfig is for the format cloud-config: remove
                            it'
                          rule: '!has(self.cloudConfig) || !has(self.format) || self.format
                            == ''cloud-config'''
                        - message: 'ignition is for the format ignition: set format
                            to it, or remove ignition'
                          rule: '!has(self.ignition) || has(self.format) && self.format
                            == ''ignition'''
                      machineNaming:
                        properties:
                          template:
                            maxLength: 512
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: must contain {{ .random }}, or two Machines
                                would get one name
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
                                    minimum: 0
                                    type: integer
                                  nodeDrainTimeoutSeconds:
                                    format: int32
                                    minimum: 0
                                    type: integer
                                  nodeVolumeDetachTimeoutSeconds:
                                    format: int32
                                    minimum: 0
                                    type: integer
                                type: object
                              infrastructureRef:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                                x-kubernetes-validations:
                                - message: cluster-api-k3s has a different API version
                                    v1beta3, which this operator cannot convert. Keep
                                    or reinstall cluster-api-k3s; see docs/coming-from-cluster-api-k3s.md
                                  rule: "false"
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
                            type: object
                        type: object
                      remediation:
                        properties:
                          maxRetry:
                            format: int32
                            minimum: 0
                            type: integer
                          minHealthyPeriodSeconds:
                            format: int32
                            minimum: 0
                            type: integer
                          retryPeriodSeconds:
                            format: int32
                            minimum: 0
                            type: integer
                        type: object
                      remediationStrategy:
                        type: object
                        x-kubernetes-preserve-unknown-fields: true
                        x-kubernetes-validations:
                        - message: cluster-api-k3s has a different API version v1beta3,
                            which this operator cannot convert. Keep or reinstall
                            cluster-api-k3s; see docs/coming-from-cluster-api-k3s.md
                          rule: "false"
                      rollout:
                        properties:
                          after:
                            format: date-time
                            type: string
                          before:
                            properties:
                              certificatesExpiryDays:
                                format: int32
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
                            type: string
                          snapshotPolicy:
                            enum:
                            - MinorUpgrade
                            - Always
                            - Never
                            type: string
                          strategy:
                            properties:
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
                                type: string
                            type: object
                        type: object
                    type: object
                    x-kubernetes-validations:
                    - message: 'every machine needs a name of its own: leave nodeName
                        out, or write an expression such as {{ ds.meta_data.local_hostname
                        }}'
                      rule: '!has(self.kthreesConfigSpec) || !has(self.kthreesConfigSpec.agentConfig)
                        || !has(self.kthreesConfigSpec.agentConfig.nodeName) || self.kthreesConfigSpec.agentConfig.nodeName.matches(''[{][{%]|[[]{3}|(^|[^{A-Z_$])[A-Z]+_[A-Z]'')'
                type: object
            required:
            - template
            type: object
        type: object
    served: true
    storage: false
    subresources: {}
  - additionalPrinterColumns:
    - description: Name of the ClusterClass owning this template
      jsonPath: .metadata.ownerReferences[?(@.kind=="ClusterClass")].name
      name: ClusterClass
      type: string
    - description: Time since creation
      jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1beta4
    schema:
      openAPIV3Schema:
        description: KThreesControlPlaneTemplate is a template for the control planes
          of a ClusterClass.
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
            description: spec is the desired state of the KThreesControlPlaneTemplate.
            properties:
              template:
                description: template is the KThreesControlPlane to be made from this
                  template.
                properties:
                  metadata:
                    description: metadata is copied to the KThreesControlPlanes made
                      from this template.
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
                    description: spec is the spec of the KThreesControlPlanes made
                      from this template.
                    properties:
                      kthreesConfigSpec:
                        description: kthreesConfigSpec is the configuration of the
                          servers.
                        properties:
                          agentConfig:
                            description: agentConfig configures the node part of K3s,
                              on servers and workers alike.
                            properties:
                              cloudProvider:
                                description: |-
                                  cloudProvider is external if a cloud controller manager initializes the Nodes (cloud-provider of the kubelet):
                                  until it did, they are tainted node.cloudprovider.kubernetes.io/uninitialized. Leave it out if there is none.
                                enum:
                                - external
                                type: string
                              dataDir:
                                description: dataDir is the directory of K3s' state
                                  (data-dir). Defaults to /var/lib/rancher/k3s.
                                maxLength: 256
                                minLength: 2
                                type: string
                                x-kubernetes-validations:
                                - message: must be an absolute path of letters, digits,
                                    dots, dashes and underscores, without a slash
                                    at the end
                                  rule: self.matches('^(/[A-Za-z0-9_.-]+)+$')
                              extraConfig:
                                description: extraConfig holds any other setting that
                                  a K3s agent knows, keyed as in config.yaml.
                                maxProperties: 100
                                properties:
                                  advertise-address:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove advertise-address: an agent
                                        doesn''t start with it; for servers write
                                        serverConfig.advertiseAddress'
                                      rule: "false"
                                  advertise-port:
                                    type: integer
                                    x-kubernetes-validations:
                                    - message: 'remove advertise-port: an agent doesn''t
                                        start with it; for servers write serverConfig.advertisePort'
                                      rule: "false"
                                  agent-token:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove agent-token: the workers''
                                        token is the key agent-token of the Secret
                                        CLUSTER-token'
                                      rule: "false"
                                  agent-token-file:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove agent-token-file: the workers''
                                        token is the key agent-token of the Secret
                                        CLUSTER-token'
                                      rule: "false"
                                  apiserver-bind-address:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove apiserver-bind-address: an
                                        agent doesn''t start with it; for servers
                                        write it into serverConfig.extraConfig'
                                      rule: "false"
                                  apiserver-port:
                                    type: integer
                                    x-kubernetes-validations:
                                    - message: 'remove apiserver-port: an agent doesn''t
                                        start with it; for servers write it into serverConfig.extraConfig'
                                      rule: "false"
                                  c:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove config: the operator decides
                                        it'
                                      rule: "false"
                                  cluster-cidr:
                                    items:
                                      maxLength: 4096
                                      type: string
                                    maxItems: 256
                                    type: array
                                    x-kubernetes-validations:
                                    - message: 'remove cluster-cidr: an agent doesn''t
                                        start with it; for servers write serverConfig.clusterCidr'
                                      rule: "false"
                                  cluster-dns:
                                    items:
                                      maxLength: 4096
                                      type: string
                                    maxItems: 256
                                    type: array
                                    x-kubernetes-validations:
                                    - message: 'remove cluster-dns: an agent doesn''t
                                        start with it; for servers write serverConfig.clusterDNS'
                                      rule: "false"
                                  cluster-domain:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove cluster-domain: an agent doesn''t
                                        start with it; for servers write serverConfig.clusterDomain'
                                      rule: "false"
                                  cluster-init:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: 'remove cluster-init: the operator
                                        decides which machine initializes the cluster'
                                      rule: "false"
                                  cluster-reset:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: 'remove cluster-reset: it would make
                                        a server forget the others'
                                      rule: "false"
                                  cluster-reset-restore-path:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove cluster-reset-restore-path:
                                        it would make a server forget the others'
                                      rule: "false"
                                  config:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove config: the operator decides
                                        it'
                                      rule: "false"
                                  datastore-cafile:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove datastore-cafile: an agent
                                        doesn''t start with it; for servers write
                                        serverConfig.datastore.tlsSecret'
                                      rule: "false"
                                  datastore-certfile:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove datastore-certfile: an agent
                                        doesn''t start with it; for servers write
                                        serverConfig.datastore.tlsSecret'
                                      rule: "false"
                                  datastore-endpoint:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove datastore-endpoint: an agent
                                        doesn''t start with it; for servers write
                                        serverConfig.datastore.endpoint'
                                      rule: "false"
                                  datastore-keyfile:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove datastore-keyfile: an agent
                                        doesn''t start with it; for servers write
                                        serverConfig.datastore.tlsSecret'
                                      rule: "false"
                                  default-local-storage-path:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove default-local-storage-path:
                                        an agent doesn''t start with it; for servers
                                        write it into serverConfig.extraConfig'
                                      rule: "false"
                                  disable:
                                    items:
                                      maxLength: 4096
                                      type: string
                                    maxItems: 256
                                    type: array
                                    x-kubernetes-validations:
                                    - message: 'remove disable: an agent doesn''t
                                        start with it; for servers write serverConfig.disableComponents'
                                      rule: "false"
                                  disable-agent:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: 'remove disable-agent: the operator
                                        decides it'
                                      rule: "false"
                                  disable-apiserver:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: 'remove disable-apiserver: the operator
                                        decides it'
                                      rule: "false"
                                  disable-cloud-controller:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: 'remove disable-cloud-controller: an
                                        agent doesn''t start with it; for servers
                                        write serverConfig.disableCloudController'
                                      rule: "false"
                                  disable-controller-manager:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: 'remove disable-controller-manager:
                                        the operator decides it'
                                      rule: "false"
                                  disable-etcd:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: 'remove disable-etcd: the operator
                                        decides it'
                                      rule: "false"
                                  disable-helm-controller:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: 'remove disable-helm-controller: an
                                        agent doesn''t start with it; for servers
                                        write serverConfig.disableHelmController'
                                      rule: "false"
                                  disable-kube-proxy:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: 'remove disable-kube-proxy: an agent
                                        doesn''t start with it; for servers write
                                        serverConfig.disableKubeProxy'
                                      rule: "false"
                                  disable-network-policy:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: 'remove disable-network-policy: an
                                        agent doesn''t start with it; for servers
                                        write serverConfig.disableNetworkPolicy'
                                      rule: "false"
                                  disable-scheduler:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: 'remove disable-scheduler: an agent
                                        doesn''t start with it; for servers write
                                        it into serverConfig.extraConfig'
                                      rule: "false"
                                  egress-selector-mode:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove egress-selector-mode: an agent
                                        doesn''t start with it; for servers write
                                        serverConfig.egressSelectorMode'
                                      rule: "false"
                                  embedded-registry:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: 'remove embedded-registry: an agent
                                        doesn''t start with it; for servers write
                                        serverConfig.embeddedRegistry'
                                      rule: "false"
                                  etcd-arg:
                                    items:
                                      maxLength: 4096
                                      type: string
                                    maxItems: 256
                                    type: array
                                    x-kubernetes-validations:
                                    - message: 'remove etcd-arg: an agent doesn''t
                                        start with it; for servers write serverConfig.etcdArgs'
                                      rule: "false"
                                  etcd-disable-snapshots:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: 'remove etcd-disable-snapshots: an
                                        agent doesn''t start with it; for servers
                                        write serverConfig.etcdSnapshots.disabled'
                                      rule: "false"
                                  etcd-expose-metrics:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: 'remove etcd-expose-metrics: an agent
                                        doesn''t start with it; for servers write
                                        serverConfig.etcdExposeMetrics'
                                      rule: "false"
                                  etcd-s3:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: 'remove etcd-s3: an agent doesn''t
                                        start with it; for servers write serverConfig.etcdSnapshots.s3'
                                      rule: "false"
                                  etcd-s3-access-key:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove etcd-s3-access-key: an agent
                                        doesn''t start with it; for servers write
                                        serverConfig.etcdSnapshots.s3.secret'
                                      rule: "false"
                                  etcd-s3-bucket:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove etcd-s3-bucket: an agent doesn''t
                                        start with it; for servers write serverConfig.etcdSnapshots.s3.bucket'
                                      rule: "false"
                                  etcd-s3-bucket-lookup-type:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove etcd-s3-bucket-lookup-type:
                                        an agent doesn''t start with it; for servers
                                        write serverConfig.etcdSnapshots.s3.bucketLookupType'
                                      rule: "false"
                                  etcd-s3-config-secret:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove etcd-s3-config-secret: an agent
                                        doesn''t start with it; for servers write
                                        it into serverConfig.extraConfig'
                                      rule: "false"
                                  etcd-s3-endpoint:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove etcd-s3-endpoint: an agent
                                        doesn''t start with it; for servers write
                                        serverConfig.etcdSnapshots.s3.endpoint'
                                      rule: "false"
                                  etcd-s3-endpoint-ca:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove etcd-s3-endpoint-ca: an agent
                                        doesn''t start with it; for servers write
                                        serverConfig.etcdSnapshots.s3.secret'
                                      rule: "false"
                                  etcd-s3-folder:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove etcd-s3-folder: an agent doesn''t
                                        start with it; for servers write serverConfig.etcdSnapshots.s3.folder'
                                      rule: "false"
                                  etcd-s3-insecure:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: 'remove etcd-s3-insecure: an agent
                                        doesn''t start with it; for servers write
                                        serverConfig.etcdSnapshots.s3.insecure'
                                      rule: "false"
                                  etcd-s3-proxy:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove etcd-s3-proxy: an agent doesn''t
                                        start with it; for servers write serverConfig.etcdSnapshots.s3.proxy'
                                      rule: "false"
                                  etcd-s3-region:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove etcd-s3-region: an agent doesn''t
                                        start with it; for servers write serverConfig.etcdSnapshots.s3.region'
                                      rule: "false"
                                  etcd-s3-retention:
                                    type: integer
                                    x-kubernetes-validations:
                                    - message: 'remove etcd-s3-retention: an agent
                                        doesn''t start with it; for servers write
                                        serverConfig.etcdSnapshots.s3.retention'
                                      rule: "false"
                                  etcd-s3-secret-key:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove etcd-s3-secret-key: an agent
                                        doesn''t start with it; for servers write
                                        serverConfig.etcdSnapshots.s3.secret'
                                      rule: "false"
                                  etcd-s3-session-token:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove etcd-s3-session-token: an agent
                                        doesn''t start with it; for servers write
                                        serverConfig.etcdSnapshots.s3.secret'
                                      rule: "false"
                                  etcd-s3-skip-ssl-verify:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: 'remove etcd-s3-skip-ssl-verify: an
                                        agent doesn''t start with it; for servers
                                        write serverConfig.etcdSnapshots.s3.skipSSLVerify'
                                      rule: "false"
                                  etcd-s3-timeout:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove etcd-s3-timeout: an agent doesn''t
                                        start with it; for servers write it into serverConfig.extraConfig'
                                      rule: "false"
                                  etcd-snapshot-compress:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: 'remove etcd-snapshot-compress: an
                                        agent doesn''t start with it; for servers
                                        write serverConfig.etcdSnapshots.compress'
                                      rule: "false"
                                  etcd-snapshot-dir:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove etcd-snapshot-dir: an agent
                                        doesn''t start with it; for servers write
                                        serverConfig.etcdSnapshots.dir'
                                      rule: "false"
                                  etcd-snapshot-name:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove etcd-snapshot-name: an agent
                                        doesn''t start with it; for servers write
                                        serverConfig.etcdSnapshots.name'
                                      rule: "false"
                                  etcd-snapshot-reconcile-interval:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove etcd-snapshot-reconcile-interval:
                                        an agent doesn''t start with it; for servers
                                        write it into serverConfig.extraConfig'
                                      rule: "false"
                                  etcd-snapshot-restrictions:
                                    items:
                                      maxLength: 4096
                                      type: string
                                    maxItems: 256
                                    type: array
                                    x-kubernetes-validations:
                                    - message: 'remove etcd-snapshot-restrictions:
                                        an agent doesn''t start with it; for servers
                                        write it into serverConfig.extraConfig'
                                      rule: "false"
                                  etcd-snapshot-retention:
                                    type: integer
                                    x-kubernetes-validations:
                                    - message: 'remove etcd-snapshot-retention: an
                                        agent doesn''t start with it; for servers
                                        write serverConfig.etcdSnapshots.retention'
                                      rule: "false"
                                  etcd-snapshot-schedule-cron:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove etcd-snapshot-schedule-cron:
                                        an agent doesn''t start with it; for servers
                                        write serverConfig.etcdSnapshots.schedule'
                                      rule: "false"
                                  flannel-backend:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove flannel-backend: an agent doesn''t
                                        start with it; for servers write serverConfig.flannelBackend'
                                      rule: "false"
                                  flannel-external-ip:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: 'remove flannel-external-ip: an agent
                                        doesn''t start with it; for servers write
                                        serverConfig.flannelExternalIP'
                                      rule: "false"
                                  flannel-ipv6-masq:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: 'remove flannel-ipv6-masq: an agent
                                        doesn''t start with it; for servers write
                                        serverConfig.flannelIPv6Masq'
                                      rule: "false"
                                  helm-controller-arg:
                                    items:
                                      maxLength: 4096
                                      type: string
                                    maxItems: 256
                                    type: array
                                    x-kubernetes-validations:
                                    - message: 'remove helm-controller-arg: an agent
                                        doesn''t start with it; for servers write
                                        it into serverConfig.extraConfig'
                                      rule: "false"
                                  helm-job-image:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove helm-job-image: an agent doesn''t
                                        start with it; for servers write it into serverConfig.extraConfig'
                                      rule: "false"
                                  https-listen-port:
                                    type: integer
                                    x-kubernetes-validations:
                                    - message: 'remove https-listen-port: an agent
                                        doesn''t start with it; for servers write
                                        serverConfig.httpsListenPort'
                                      rule: "false"
                                  kine-tls:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: 'remove kine-tls: an agent doesn''t
                                        start with it; for servers write it into serverConfig.extraConfig'
                                      rule: "false"
                                  kube-apiserver-arg:
                                    items:
                                      maxLength: 4096
                                      type: string
                                    maxItems: 256
                                    type: array
                                    x-kubernetes-validations:
                                    - message: 'remove kube-apiserver-arg: an agent
                                        doesn''t start with it; for servers write
                                        serverConfig.kubeAPIServerArg'
                                      rule: "false"
                                  kube-cloud-controller-arg:
                                    items:
                                      maxLength: 4096
                                      type: string
                                    maxItems: 256
                                    type: array
                                    x-kubernetes-validations:
                                    - message: 'remove kube-cloud-controller-arg:
                                        an agent doesn''t start with it; for servers
                                        write it into serverConfig.extraConfig'
                                      rule: "false"
                                  kube-cloud-controller-manager-arg:
                                    items:
                                      maxLength: 4096
                                      type: string
                                    maxItems: 256
                                    type: array
                                    x-kubernetes-validations:
                                    - message: 'remove kube-cloud-controller-manager-arg:
                                        an agent doesn''t start with it; for servers
                                        write it into serverConfig.extraConfig'
                                      rule: "false"
                                  kube-controller-arg:
                                    items:
                                      maxLength: 4096
                                      type: string
                                    maxItems: 256
                                    type: array
                                    x-kubernetes-validations:
                                    - message: 'remove kube-controller-arg: an agent
                                        doesn''t start with it; for servers write
                                        serverConfig.kubeControllerManagerArgs'
                                      rule: "false"
                                  kube-controller-manager-arg:
                                    items:
                                      maxLength: 4096
                                      type: string
                                    maxItems: 256
                                    type: array
                                    x-kubernetes-validations:
                                    - message: 'remove kube-controller-manager-arg:
                                        an agent doesn''t start with it; for servers
                                        write serverConfig.kubeControllerManagerArgs'
                                      rule: "false"
                                  kube-proxy-arg:
                                    items:
                                      maxLength: 4096
                                      type: string
                                    maxItems: 256
                                    type: array
                                    x-kubernetes-validations:
                                    - message: write agentConfig.kubeProxyArgs instead
                                        of kube-proxy-arg
                                      rule: "false"
                                  kube-scheduler-arg:
                                    items:
                                      maxLength: 4096
                                      type: string
                                    maxItems: 256
                                    type: array
                                    x-kubernetes-validations:
                                    - message: 'remove kube-scheduler-arg: an agent
                                        doesn''t start with it; for servers write
                                        serverConfig.kubeSchedulerArgs'
                                      rule: "false"
                                  kubelet-arg:
                                    items:
                                      maxLength: 4096
                                      type: string
                                    maxItems: 256
                                    type: array
                                    x-kubernetes-validations:
                                    - message: write agentConfig.kubeletArgs instead
                                        of kubelet-arg
                                      rule: "false"
                                  node-label:
                                    items:
                                      maxLength: 4096
                                      type: string
                                    maxItems: 256
                                    type: array
                                    x-kubernetes-validations:
                                    - message: write agentConfig.nodeLabels instead
                                        of node-label
                                      rule: "false"
                                  node-name:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: write agentConfig.nodeName instead
                                        of node-name
                                      rule: "false"
                                  node-taint:
                                    items:
                                      maxLength: 4096
                                      type: string
                                    maxItems: 256
                                    type: array
                                    x-kubernetes-validations:
                                    - message: write agentConfig.nodeTaints instead
                                        of node-taint
                                      rule: "false"
                                  o:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove write-kubeconfig: an agent
                                        doesn''t start with it; for servers write
                                        it into serverConfig.extraConfig'
                                      rule: "false"
                                  private-registry:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: write agentConfig.privateRegistry instead
                                        of private-registry
                                      rule: "false"
                                  rootless:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: 'remove rootless: the operator decides
                                        it'
                                      rule: "false"
                                  s:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove server: machines join at the
                                        Cluster''s spec.controlPlaneEndpoint'
                                      rule: "false"
                                  secrets-encryption:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: 'remove secrets-encryption: an agent
                                        doesn''t start with it; for servers write
                                        serverConfig.secretsEncryption'
                                      rule: "false"
                                  secrets-encryption-provider:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove secrets-encryption-provider:
                                        an agent doesn''t start with it; for servers
                                        write serverConfig.secretsEncryptionProvider'
                                      rule: "false"
                                  server:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove server: machines join at the
                                        Cluster''s spec.controlPlaneEndpoint'
                                      rule: "false"
                                  service-cidr:
                                    items:
                                      maxLength: 4096
                                      type: string
                                    maxItems: 256
                                    type: array
                                    x-kubernetes-validations:
                                    - message: 'remove service-cidr: an agent doesn''t
                                        start with it; for servers write serverConfig.serviceCidr'
                                      rule: "false"
                                  service-node-port-range:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove service-node-port-range: an
                                        agent doesn''t start with it; for servers
                                        write serverConfig.serviceNodePortRange'
                                      rule: "false"
                                  servicelb-namespace:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove servicelb-namespace: an agent
                                        doesn''t start with it; for servers write
                                        it into serverConfig.extraConfig'
                                      rule: "false"
                                  supervisor-metrics:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: 'remove supervisor-metrics: an agent
                                        doesn''t start with it; for servers write
                                        serverConfig.supervisorMetrics'
                                      rule: "false"
                                  supervisor-port:
                                    type: integer
                                    x-kubernetes-validations:
                                    - message: 'remove supervisor-port: it is that
                                        of the kube-apiserver, serverConfig.httpsListenPort'
                                      rule: "false"
                                  system-default-registry:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove system-default-registry: an
                                        agent doesn''t start with it; for servers
                                        write serverConfig.systemDefaultRegistry'
                                      rule: "false"
                                  t:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove token: the token is in the
                                        Secret CLUSTER-token, which you may create
                                        before the cluster'
                                      rule: "false"
                                  tls-san:
                                    items:
                                      maxLength: 4096
                                      type: string
                                    maxItems: 256
                                    type: array
                                    x-kubernetes-validations:
                                    - message: 'remove tls-san: an agent doesn''t
                                        start with it; for servers write serverConfig.tlsSan'
                                      rule: "false"
                                  tls-san-security:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: 'remove tls-san-security: an agent
                                        doesn''t start with it; for servers write
                                        it into serverConfig.extraConfig'
                                      rule: "false"
                                  token:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove token: the token is in the
                                        Secret CLUSTER-token, which you may create
                                        before the cluster'
                                      rule: "false"
                                  token-file:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove token-file: the token is in
                                        the Secret CLUSTER-token, which you may create
                                        before the cluster'
                                      rule: "false"
                                  write-kubeconfig:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove write-kubeconfig: an agent
                                        doesn''t start with it; for servers write
                                        it into serverConfig.extraConfig'
                                      rule: "false"
                                  write-kubeconfig-group:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove write-kubeconfig-group: an
                                        agent doesn''t start with it; for servers
                                        write it into serverConfig.extraConfig'
                                      rule: "false"
                                  write-kubeconfig-mode:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove write-kubeconfig-mode: an agent
                                        doesn''t start with it; for servers write
                                        serverConfig.writeKubeconfigMode'
                                      rule: "false"
                                  write-kubeconfig-name:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove write-kubeconfig-name: an agent
                                        doesn''t start with it; for servers write
                                        it into serverConfig.extraConfig'
                                      rule: "false"
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                              flannelIface:
                                description: flannelIface is the network interface
                                  of pod traffic (flannel-iface).
                                maxLength: 63
                                minLength: 1
                                type: string
                              kubeProxyArgs:
                                description: kubeProxyArgs are flags of kube-proxy
                                  as name=value (kube-proxy-arg).
                                items:
                                  maxLength: 4096
                                  type: string
                                maxItems: 256
                                type: array
                                x-kubernetes-list-type: atomic
                              kubeletArgs:
                                description: kubeletArgs are flags of the kubelet
                                  as name=value (kubelet-arg).
                                items:
                                  maxLength: 4096
                                  type: string
                                maxItems: 256
                                type: array
                                x-kubernetes-list-type: atomic
                              kubeletConfiguration:
                                description: |-
                                  kubeletConfiguration has fields of a KubeletConfiguration, such as maxPods. It becomes a file in the kubelet's
                                  drop-in directory.
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                              nodeExternalIPs:
                                description: |-
                                  nodeExternalIPs are the addresses at which the Node is reached from outside, one per IP family
                                  (node-external-ip). The first one becomes a server's advertised address, unless advertiseAddress is set. The Node lists
                                  them only if K3s' cloud controller is enabled.
                                items:
                                  maxLength: 253
                                  type: string
                                maxItems: 2
                                minItems: 1
                                type: array
                                x-kubernetes-list-type: atomic
                                x-kubernetes-validations:
                                - message: each entry must be an IP address, an expression
                                    such as {{ ds.meta_data.public_ipv4 }}, or a placeholder
                                    of the infrastructure provider
                                  rule: self.all(a, isIP(a) || a.matches('[{][{%]|[[]{3}|(^|[^{A-Z_$])[A-Z]+_[A-Z]'))
                              nodeIPs:
                                description: |-
                                  nodeIPs are the addresses of the Node, one per IP family (node-ip). An expression over the instance data, such
                                  as {{ ds.meta_data.local_ipv4 }}, is rendered on the machine. A dual-stack cluster without a cloud controller needs both.
                                items:
                                  maxLength: 253
                                  type: string
                                maxItems: 2
                                minItems: 1
                                type: array
                                x-kubernetes-list-type: atomic
                                x-kubernetes-validations:
                                - message: each entry must be an IP address, an expression
                                    such as {{ ds.meta_data.local_ipv4 }}, or a placeholder
                                    of the infrastructure provider
                                  rule: self.all(a, isIP(a) || a.matches('[{][{%]|[[]{3}|(^|[^{A-Z_$])[A-Z]+_[A-Z]'))
                              nodeLabels:
                                description: nodeLabels are labels of the Node at
                                  registration as key=value (node-label).
                                items:
                                  maxLength: 512
                                  type: string
                                maxItems: 100
                                type: array
                                x-kubernetes-list-type: atomic
                                x-kubernetes-validations:
                                - message: each entry must be key=value, as Kubernetes
                                    writes labels; the value may be empty
                                  rule: self.all(l, l.contains('{{') || l.contains('{%')
                                    || l.contains('[[[') || l.matches('^(([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?=([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?)(,([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?=([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?)*$'))
                                - message: 'a kubelet doesn''t start with labels of
                                    kubernetes.io and k8s.io that aren''t its own:
                                    use a prefix of yours, or, for node-restriction.kubernetes.io,
                                    put the label on the Machine, in the metadata
                                    of the machine template, and Cluster API keeps
                                    it on the Node'
                                  rule: '!self.exists(l, l.split(''='')[0].matches(''^([^/]*[.])?(kubernetes|k8s)[.]io/'')
                                    && !l.startsWith(''node-role.kubernetes.io/'')
                                    && !l.split(''='')[0].matches(''^([^/]*[.])?(kubelet|node)[.]kubernetes[.]io/'')
                                    && !(l.split(''='')[0] in [''kubernetes.io/hostname'',
                                    ''kubernetes.io/arch'', ''kubernetes.io/os'',
                                    ''beta.kubernetes.io/arch'', ''beta.kubernetes.io/os'',
                                    ''beta.kubernetes.io/instance-type'', ''topology.kubernetes.io/zone'',
                                    ''topology.kubernetes.io/region'', ''failure-domain.beta.kubernetes.io/zone'',
                                    ''failure-domain.beta.kubernetes.io/region'']))'
                                - message: 'a kubelet may not give itself a role:
                                    put the node-role.kubernetes.io label on the Machine,
                                    in the metadata of the machine template, and Cluster
                                    API keeps it on the Node'
                                  rule: '!self.exists(l, l.startsWith(''node-role.kubernetes.io/''))'
                              nodeName:
                                description: |-
                                  nodeName is the name of the Node (node-name). Defaults to the host's name. Where several machines are made
                                  from it, it must contain an expression over the instance data, for example {{ ds.meta_data.local_hostname }}, or a
                                  placeholder of the infrastructure provider.
                                maxLength: 253
                                minLength: 1
                                type: string
                              nodeTaints:
                                description: nodeTaints are taints of the Node at
                                  registration as key=value:effect (node-taint).
                                items:
                                  maxLength: 512
                                  type: string
                                maxItems: 100
                                type: array
                                x-kubernetes-list-type: atomic
                                x-kubernetes-validations:
                                - message: each entry must be key=value:effect or
                                    key:effect, with the effect NoSchedule, PreferNoSchedule
                                    or NoExecute
                                  rule: self.all(t, t.contains('{{') || t.contains('{%')
                                    || t.contains('[[[') || t.matches('^(([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?(=([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?)?:(NoSchedule|PreferNoSchedule|NoExecute))(,([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?(=([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?)?:(NoSchedule|PreferNoSchedule|NoExecute))*$'))
                              privateRegistry:
                                description: |-
                                  privateRegistry is the path of the registries file on the machine (private-registry).
                                  Defaults to /etc/rancher/k3s/registries.yaml.
                                maxLength: 512
                                minLength: 1
                                type: string
                              protectKernelDefaults:
                                description: |-
                                  protectKernelDefaults lets the kubelet start only if the kernel's settings are those that it wants
                                  (protect-kernel-defaults).
                                type: boolean
                              providerID:
                                description: |-
                                  providerID is the Node's provider id (provider-id of the kubelet), where neither a cloud provider nor the
                                  infrastructure provider sets it: an expression such as aws:///{{ v1.availability_zone }}/{{ v1.instance_id }}.
                                maxLength: 512
                                minLength: 1
                                type: string
                              registries:
                                description: registries is the content of K3s' registries
                                  file.
                                properties:
                                  content:
                                    description: 'content in YAML. Whoever may read
                                      the KThreesConfig can read it: passwords belong
                                      in contentFrom.'
                                    maxLength: 10240
                                    minLength: 1
                                    type: string
                                  contentFrom:
                                    description: contentFrom names a source of the
                                      content.
                                    properties:
                                      secret:
                                        description: secret whose value is the content.
                                        properties:
                                          key:
                                            description: key of the Secret's data.
                                            maxLength: 253
                                            minLength: 1
                                            type: string
                                          name:
                                            description: name of the Secret. Tokens,
                                              CA keys, kubeconfigs and bootstrap data
                                              of clusters are refused.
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
                                - message: set either content or contentFrom
                                  rule: has(self.content) != has(self.contentFrom)
                              selinux:
                                description: selinux labels containers (selinux).
                                  The machine must have K3s' policy.
                                type: boolean
                              withNodeID:
                                description: withNodeID adds an id of the machine
                                  to the Node's name (with-node-id), for hosts that
                                  may share a name.
                                type: boolean
                            type: object
                            x-kubernetes-validations:
                            - message: set either providerID or provider-id in kubeletArgs,
                                not both
                              rule: '!has(self.providerID) || !has(self.kubeletArgs)
                                || !self.kubeletArgs.exists(a, a.startsWith(''provider-id=''))'
                            - message: set either cloudProvider or cloud-provider
                                in kubeletArgs, not both
                              rule: '!has(self.cloudProvider) || !has(self.kubeletArgs)
                                || !self.kubeletArgs.exists(a, a.startsWith(''cloud-provider=''))'
                          cloudConfig:
                            description: cloudConfig holds the settings for format
                              cloud-config.
                            minProperties: 1
                            properties:
                              additionalConfig:
                                description: |-
                                  additionalConfig is a cloud-config, in YAML, whose keys are added to the operator's: users, ntp, disk_setup,
                                  fs_setup, mounts, bootcmd, packages. Instead of write_files and runcmd, write files, preK3sCommands and
                                  postK3sCommands.
                                maxLength: 65536
                                minLength: 1
                                type: string
                            type: object
                          commandFailurePolicy:
                            description: |-
                              commandFailurePolicy says what happens when a command of preK3sCommands or postK3sCommands fails. Fail, the
                              default, stops the bootstrap. Ignore logs the failure and goes on; variables that a command sets then also persist
                              without export. It is set for objects that are written in the API versions v1beta1 and v1beta2.
                            enum:
                            - Fail
                            - Ignore
                            type: string
                          commandShell:
                            description: |-
                              commandShell says whether preK3sCommands and postK3sCommands share a shell. With Separate, the default, later commands
                              get only the exported variables and the working directory of a command. With Shared they also get its functions, options
                              and other variables, and set -e has no effect. The default in API version v1beta3 is Shared.
                            enum:
                            - Separate
                            - Shared
                            type: string
                          compatibility:
                            description: |-
                              compatibility ClusterAPIK3s gives files and commands the meaning that they have under cluster-api-k3s: they are Jinja
                              templates, text files end with a newline, and the commands are lines of one script. It is set for objects with files or
                              commands that are written in the API versions v1beta1 and v1beta2. Changing it replaces no Machine. Defaults to None.
                            enum:
                            - None
                            - ClusterAPIK3s
                            type: string
                          compression:
                            description: |-
                              compression of the bootstrap data as a whole, for clouds with a low limit. The infrastructure provider must
                              pass bytes on as they are.
                            enum:
                            - gzip
                            type: string
                          files:
                            description: files are written to the machine before K3s
                              is installed.
                            items:
                              description: File is a file that is written to the machine.
                                Its content arrives byte for byte, unless compatibility
                                is ClusterAPIK3s.
                              properties:
                                append:
                                  description: append specifies whether the content
                                    is added to an existing file instead of replacing
                                    it.
                                  type: boolean
                                content:
                                  description: |-
                                    content of the file. Expressions over cloud-init's instance data, such as
                                    {{ ds.meta_data.hostname }}, are rendered on the machine unless encoding is set; every other brace
                                    arrives as typed.
                                  maxLength: 10240
                                  minLength: 1
                                  type: string
                                contentFrom:
                                  description: contentFrom names a source of the content.
                                    It is not rendered, unless compatibility is ClusterAPIK3s.
                                  properties:
                                    secret:
                                      description: secret whose value is the content.
                                      properties:
                                        key:
                                          description: key of the Secret's data.
                                          maxLength: 253
                                          minLength: 1
                                          type: string
                                        name:
                                          description: name of the Secret. Tokens,
                                            CA keys, kubeconfigs and bootstrap data
                                            of clusters are refused.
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
                                  description: 'encoding of content, or of the value
                                    that contentFrom names. Omitted: the content is
                                    the file.'
                                  enum:
                                  - base64
                                  - gzip
                                  - gzip+base64
                                  type: string
                                owner:
                                  description: owner of the file as user:group, each
                                    a name or a number, for example root:root, which
                                    is the default.
                                  maxLength: 256
                                  minLength: 1
                                  type: string
                                path:
                                  description: path is the absolute path of the file;
                                    no two files have the same.
                                  maxLength: 512
                                  minLength: 1
                                  type: string
                                  x-kubernetes-validations:
                                  - message: 'path must be absolute: start it with
                                      a slash'
                                    rule: self.startsWith('/')
                                  - message: path must be that of a file, without
                                      //, /./, /../ or a slash at the end
                                    rule: '!self.endsWith(''/'') && !self.contains(''//'')
                                      && !(self + ''/'').contains(''/./'') && !(self
                                      + ''/'').contains(''/../'')'
                                  - message: 'the operator writes this file: put settings
                                      into serverConfig, agentConfig or their extraConfig'
                                    rule: self != '/etc/rancher/k3s/config.yaml'
                                permissions:
                                  description: |-
                                    permissions of the file in octal notation, for example "0640". Defaults to "0644" for content and "0600"
                                    for contentFrom.
                                  maxLength: 5
                                  minLength: 3
                                  pattern: ^[0-7]{3,5}$
                                  type: string
                              required:
                              - path
                              type: object
                              x-kubernetes-validations:
                              - message: set either content or contentFrom, not both
                                rule: '!(has(self.content) && has(self.contentFrom))'
                              - message: inline content can't hold raw gzip bytes;
                                  use encoding gzip+base64
                                rule: '!has(self.content) || !has(self.encoding) ||
                                  self.encoding != ''gzip'''
                            maxItems: 200
                            type: array
                            x-kubernetes-list-type: atomic
                            x-kubernetes-validations:
                            - message: no two files may have the same path
                              rule: self.all(file, self.exists_one(other, other.path
                                == file.path))
                          format:
                            description: format of the bootstrap data. Defaults to
                              cloud-config.
                            enum:
                            - cloud-config
                            - ignition
                            type: string
                          ignition:
                            description: ignition holds the settings for format ignition.
                            minProperties: 1
                            properties:
                              additionalConfig:
                                description: |-
                                  additionalConfig is an Ignition config, in JSON and of version 3.0.0 to 3.4.0, or a Butane config, of fcos up to
                                  1.5.0 or flatcar up to 1.1.0, that the operator's is merged into: disks, users, kernel arguments, further units.
                                  Files belong in files.
                                maxLength: 65536
                                minLength: 1
                                type: string
                            type: object
                          install:
                            description: install says where K3s comes from.
                            minProperties: 1
                            properties:
                              airGapped:
                                description: |-
                                  airGapped says that nothing is downloaded: the install script (scriptPath, by default /opt/install.sh) and a K3s
                                  binary of the Machine's version are on the machine already, in its image or by files.
                                type: boolean
                              artifactURL:
                                description: |-
                                  artifactURL is that of a mirror of K3s' releases: the binary of a version is at artifactURL/VERSION/k3s.
                                  Defaults to https://github.com/k3s-io/k3s/releases/download.
                                maxLength: 2048
                                minLength: 8
                                pattern: ^https?://[^\s]+$
                                type: string
                                x-kubernetes-validations:
                                - message: 'must end with /download: older install
                                    scripts add that part themselves'
                                  rule: self.endsWith('/download')
                              caFile:
                                description: |-
                                  caFile is the path of a file with the certificate authorities that downloads trust, in place of the system's. The
                                  machine needs curl for it, or GNU's wget: BusyBox's has no option for it.
                                maxLength: 512
                                minLength: 2
                                pattern: ^(/[A-Za-z0-9_.-]+)+$
                                type: string
                              environment:
                                additionalProperties:
                                  description: EnvironmentValue is the value of an
                                    environment variable.
                                  maxLength: 512
                                  type: string
                                description: environment has further variables of
                                  the install script, for example INSTALL_K3S_SKIP_SELINUX_RPM.
                                maxProperties: 20
                                minProperties: 1
                                type: object
                                x-kubernetes-validations:
                                - message: 'must be variables of the install script,
                                    INSTALL_K3S_...: K3s'' own settings belong in
                                    serverConfig and agentConfig'
                                  rule: self.all(k, k.matches('^INSTALL_K3S_[A-Z0-9_]+$'))
                                - message: 'the operator decides version, command,
                                    name and start of K3s, and airGapped and artifactURL
                                    what is downloaded: remove INSTALL_K3S_VERSION,
                                    _CHANNEL, _COMMIT, _PR, _EXEC, _NAME, _TYPE, _SKIP_START,
                                    _SKIP_ENABLE, _SKIP_DOWNLOAD and _ARTIFACT_URL'
                                  rule: '!self.exists(k, k in [''INSTALL_K3S_VERSION'',
                                    ''INSTALL_K3S_CHANNEL'', ''INSTALL_K3S_COMMIT'',
                                    ''INSTALL_K3S_PR'', ''INSTALL_K3S_EXEC'', ''INSTALL_K3S_NAME'',
                                    ''INSTALL_K3S_TYPE'', ''INSTALL_K3S_SKIP_START'',
                                    ''INSTALL_K3S_SKIP_ENABLE'', ''INSTALL_K3S_SKIP_DOWNLOAD'',
                                    ''INSTALL_K3S_ARTIFACT_URL''])'
                              scriptPath:
                                description: scriptPath is the path of an install
                                  script that is on the machine already, in its image
                                  or by files.
                                maxLength: 512
                                minLength: 2
                                pattern: ^(/[A-Za-z0-9_.-]+)+$
                                type: string
                              scriptSHA256:
                                description: |-
                                  scriptSHA256 is the checksum of the install script, as 64 hexadecimal digits. A script with another one isn't
                                  run. The script itself checks the binary that it downloads.
                                maxLength: 64
                                minLength: 64
                                pattern: ^[0-9a-f]{64}$
                                type: string
                              scriptURL:
                                description: scriptURL is where the install script
                                  is downloaded from. Defaults to https://get.k3s.io,
                                  whose script changes.
                                maxLength: 2048
                                minLength: 8
                                pattern: ^https?://[^\s]+$
                                type: string
                            type: object
                            x-kubernetes-validations:
                            - message: set either scriptURL or scriptPath, not both
                              rule: '!has(self.scriptURL) || !has(self.scriptPath)'
                            - message: 'airGapped downloads nothing: remove scriptURL
                                and artifactURL, and name the script as scriptPath'
                              rule: '!has(self.airGapped) || !self.airGapped || !(has(self.scriptURL)
                                || has(self.artifactURL))'
                          postK3sCommands:
                            description: postK3sCommands run in order once K3s runs;
                              the machine counts as bootstrapped after they succeeded.
                            items:
                              maxLength: 10240
                              minLength: 1
                              type: string
                            maxItems: 1000
                            type: array
                            x-kubernetes-list-type: atomic
                          preK3sCommands:
                            description: preK3sCommands run in order before K3s is
                              installed; a command that fails stops the bootstrap.
                            items:
                              maxLength: 10240
                              minLength: 1
                              type: string
                            maxItems: 1000
                            type: array
                            x-kubernetes-list-type: atomic
                          profile:
                            description: |-
                              profile cis hardens the node as K3s' guide to the CIS benchmark says; docs/bootstrap.md lists what it sets. What
                              the spec says itself takes precedence over the profile.
                            enum:
                            - cis
                            type: string
                          proxy:
                            description: proxy names the machine's proxies.
                            minProperties: 1
                            properties:
                              httpProxy:
                                description: httpProxy is the proxy of http requests,
                                  as a URL.
                                maxLength: 2048
                                minLength: 1
                                type: string
                              httpsProxy:
                                description: httpsProxy is the proxy of https requests,
                                  as a URL.
                                maxLength: 2048
                                minLength: 1
                                type: string
                              noProxy:
                                description: |-
                                  noProxy are the hosts, domains and CIDRs that are reached without a proxy. The control plane endpoint, the
                                  machine itself and the private ranges 10.0.0.0/8, 172.16.0.0/12, 192.168.0.0/16 and fc00::/7 are always among
                                  them; K3s adds its pods and Services. List the network of the nodes if it is another one: a server that reaches
                                  the others' etcd through the proxy doesn't join them.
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
                            description: serverConfig configures the K3s server; it
                              is ignored on workers.
                            properties:
                              advertiseAddress:
                                description: advertiseAddress is the address kube-apiserver
                                  advertises (advertise-address).
                                maxLength: 253
                                minLength: 2
                                type: string
                                x-kubernetes-validations:
                                - message: must be an IP address, an expression such
                                    as {{ ds.meta_data.local_ipv4 }}, or a placeholder
                                    of the infrastructure provider
                                  rule: isIP(self) || self.matches('[{][{%]|[[]{3}|(^|[^{A-Z_$])[A-Z]+_[A-Z]')
                              advertisePort:
                                description: advertisePort is the port kube-apiserver
                                  advertises (advertise-port). Defaults to httpsListenPort.
                                format: int32
                                maximum: 65535
                                minimum: 1
                                type: integer
                              bindAddress:
                                description: bindAddress is the address K3s listens
                                  on (bind-address). Defaults to 0.0.0.0.
                                maxLength: 253
                                minLength: 2
                                type: string
                                x-kubernetes-validations:
                                - message: must be an IP address, for example 0.0.0.0,
                                    an expression such as {{ ds.meta_data.local_ipv4
                                    }}, or a placeholder of the infrastructure provider
                                  rule: isIP(self) || self.matches('[{][{%]|[[]{3}|(^|[^{A-Z_$])[A-Z]+_[A-Z]')
                              clusterCidr:
                                description: |-
                                  clusterCidr are the CIDRs of pods, one per IP family (cluster-cidr). Immutable. Defaults to the Cluster's
                                  spec.clusterNetwork.pods at the time of its creation, or else to 10.42.0.0/16.
                                items:
                                  maxLength: 49
                                  type: string
                                maxItems: 2
                                minItems: 1
                                type: array
                                x-kubernetes-list-type: atomic
                                x-kubernetes-validations:
                                - message: each entry must be a CIDR, for example
                                    10.42.0.0/16
                                  rule: self.all(c, isCIDR(c))
                                - message: 'two entries must be of different IP families:
                                    one of IPv4 and one of IPv6'
                                  rule: self.size() < 2 || !self.all(c, isCIDR(c))
                                    || cidr(self[0]).ip().family() != cidr(self[1]).ip().family()
                              clusterDNS:
                                description: |-
                                  clusterDNS are the addresses of the DNS Service, within serviceCidr (cluster-dns). Immutable. Defaults to the tenth
                                  address of each serviceCidr.
                                items:
                                  maxLength: 45
                                  type: string
                                maxItems: 2
                                minItems: 1
                                type: array
                                x-kubernetes-list-type: atomic
                                x-kubernetes-validations:
                                - message: each entry must be an IP address, for example
                                    10.43.0.10
                                  rule: self.all(a, isIP(a))
                              clusterDomain:
                                description: |-
                                  clusterDomain is the DNS domain of the cluster (cluster-domain). Immutable. Defaults to the Cluster's
                                  spec.clusterNetwork.serviceDomain at the time of its creation, or else to cluster.local.
                                maxLength: 253
                                minLength: 1
                                type: string
                              datastore:
                                description: |-
                                  datastore is one outside of the cluster, in place of the embedded etcd. A cluster can't change between the two.
                                  Its data can be used only with the cluster's token and certificate authorities, which are deleted with the
                                  Cluster: keep a copy of their Secrets.
                                properties:
                                  endpoint:
                                    description: |-
                                      endpoint is the data source name without a password, for example postgres://k3s@db.example.com:5432/k3s
                                      (datastore-endpoint).
                                    maxLength: 4096
                                    minLength: 1
                                    type: string
                                  endpointFrom:
                                    description: endpointFrom names where the data
                                      source name is, if it has a password.
                                    properties:
                                      secret:
                                        description: secret whose value is the content.
                                        properties:
                                          key:
                                            description: key of the Secret's data.
                                            maxLength: 253
                                            minLength: 1
                                            type: string
                                          name:
                                            description: name of the Secret. Tokens,
                                              CA keys, kubeconfigs and bootstrap data
                                              of clusters are refused.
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
                                      tlsSecret has the certificates for the connection: ca.crt (datastore-cafile), and tls.crt with tls.key
                                      (datastore-certfile, datastore-keyfile).
                                    properties:
                                      name:
                                        description: name of the Secret.
                                        maxLength: 253
                                        minLength: 1
                                        type: string
                                    required:
                                    - name
                                    type: object
                                type: object
                                x-kubernetes-validations:
                                - message: set either endpoint or endpointFrom
                                  rule: has(self.endpoint) != has(self.endpointFrom)
                              disableCloudController:
                                description: |-
                                  disableCloudController switches off K3s' own cloud controller (disable-cloud-controller). Immutable.
                                  Defaults to true: K3s' controller sets a provider id that no infrastructure provider knows.
                                type: boolean
                              disableComponents:
                                description: disableComponents are packaged components
                                  that are not deployed (disable).
                                items:
                                  maxLength: 63
                                  minLength: 1
                                  type: string
                                maxItems: 20
                                type: array
                                x-kubernetes-list-type: atomic
                              disableHelmController:
                                description: disableHelmController switches off K3s'
                                  Helm controller (disable-helm-controller). Immutable.
                                type: boolean
                              disableKubeProxy:
                                description: disableKubeProxy switches off kube-proxy
                                  (disable-kube-proxy).
                                type: boolean
                              disableNetworkPolicy:
                                description: disableNetworkPolicy switches off K3s'
                                  network policy controller (disable-network-policy).
                                  Immutable.
                                type: boolean
                              egressSelectorMode:
                                description: |-
                                  egressSelectorMode says how kube-apiserver reaches nodes and pods (egress-selector-mode). Immutable.
                                  Defaults to agent.
                                enum:
                                - agent
                                - cluster
                                - pod
                                - disabled
                                type: string
                              embeddedRegistry:
                                description: embeddedRegistry serves images from node
                                  to node (embedded-registry). Immutable.
                                type: boolean
                              etcdArgs:
                                description: etcdArgs are flags of the embedded etcd
                                  as name=value (etcd-arg).
                                items:
                                  maxLength: 4096
                                  type: string
                                maxItems: 256
                                type: array
                                x-kubernetes-list-type: atomic
                              etcdExposeMetrics:
                                description: etcdExposeMetrics serves etcd's metrics
                                  to other machines (etcd-expose-metrics).
                                type: boolean
                              etcdSnapshots:
                                description: etcdSnapshots says when snapshots are
                                  taken of the embedded etcd, and where they go.
                                minProperties: 1
                                properties:
                                  compress:
                                    description: compress compresses snapshots (etcd-snapshot-compress).
                                    type: boolean
                                  dir:
                                    description: dir is the directory of the snapshots
                                      on the machine (etcd-snapshot-dir).
                                    maxLength: 512
                                    minLength: 1
                                    type: string
                                  disabled:
                                    description: disabled switches scheduled snapshots
                                      off (etcd-disable-snapshots).
                                    type: boolean
                                  name:
                                    description: name that those of the snapshots
                                      begin with (etcd-snapshot-name). Defaults to
                                      etcd-snapshot.
                                    maxLength: 128
                                    minLength: 1
                                    type: string
                                  retention:
                                    description: retention is how many snapshots are
                                      kept (etcd-snapshot-retention). Defaults to
                                      5.
                                    format: int32
                                    maximum: 10000
                                    minimum: 1
                                    type: integer
                                  s3:
                                    description: s3 stores snapshots in a bucket as
                                      well (etcd-s3).
                                    properties:
                                      bucket:
                                        description: bucket is the name of the bucket
                                          (etcd-s3-bucket).
                                        maxLength: 253
                                        minLength: 1
                                        type: string
                                      bucketLookupType:
                                        description: bucketLookupType says how the
                                          bucket is addressed (etcd-s3-bucket-lookup-type).
                                          Defaults to auto.
                                        enum:
                                        - auto
                                        - dns
                                        - path
                                        type: string
                                      endpoint:
                                        description: endpoint of the service, as host
                                          or host:port (etcd-s3-endpoint). Defaults
                                          to s3.amazonaws.com.
                                        maxLength: 512
                                        minLength: 1
                                        type: string
                                      folder:
                                        description: folder in the bucket (etcd-s3-folder).
                                        maxLength: 512
                                        minLength: 1
                                        type: string
                                      insecure:
                                        description: insecure connects to the service
                                          over HTTP, without TLS (etcd-s3-insecure).
                                        type: boolean
                                      proxy:
                                        description: proxy of the requests to the
                                          service (etcd-s3-proxy).
                                        maxLength: 2048
                                        minLength: 1
                                        type: string
                                      region:
                                        description: region of the bucket (etcd-s3-region).
                                          Defaults to us-east-1.
                                        maxLength: 128
                                        minLength: 1
                                        type: string
                                      retention:
                                        description: |-
                                          retention is how many snapshots are kept in the bucket, those of all servers together (etcd-s3-retention). Defaults to
                                          etcdSnapshots.retention, but to 5 in the K3s releases from August 2025 to early March 2026. On those releases, setting
                                          it to the value of etcdSnapshots.retention starts no rollout: the condition SnapshotsUpToDate asks for a restart.
                                        format: int32
                                        maximum: 10000
                                        minimum: 1
                                        type: integer
                                      secret:
                                        description: |-
                                          secret has what the service asks for, by the names of K3s' settings: etcd-s3-access-key, etcd-s3-secret-key,
                                          etcd-s3-session-token and etcd-s3-endpoint-ca, the last as PEM. Without it, K3s uses the machine's own rights.
                                        properties:
                                          name:
                                            description: name of the Secret.
                                            maxLength: 253
                                            minLength: 1
                                            type: string
                                        required:
                                        - name
                                        type: object
                                      skipSSLVerify:
                                        description: skipSSLVerify trusts any certificate
                                          of the service (etcd-s3-skip-ssl-verify).
                                        type: boolean
                                    required:
                                    - bucket
                                    type: object
                                  schedule:
                                    description: schedule is a cron expression with
                                      five fields (etcd-snapshot-schedule-cron). Defaults
                                      to "0 */12 * * *".
                                    maxLength: 128
                                    minLength: 1
                                    type: string
                                type: object
                              extraConfig:
                                description: extraConfig holds any other setting of
                                  a K3s server, keyed as in config.yaml.
                                maxProperties: 100
                                properties:
                                  advertise-address:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: write serverConfig.advertiseAddress
                                        instead of advertise-address
                                      rule: "false"
                                  advertise-port:
                                    type: integer
                                    x-kubernetes-validations:
                                    - message: write serverConfig.advertisePort instead
                                        of advertise-port
                                      rule: "false"
                                  agent-token:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove agent-token: the workers''
                                        token is the key agent-token of the Secret
                                        CLUSTER-token'
                                      rule: "false"
                                  agent-token-file:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove agent-token-file: the workers''
                                        token is the key agent-token of the Secret
                                        CLUSTER-token'
                                      rule: "false"
                                  bind-address:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: write serverConfig.bindAddress instead
                                        of bind-address
                                      rule: "false"
                                  c:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove config: the operator decides
                                        it'
                                      rule: "false"
                                  cluster-cidr:
                                    items:
                                      maxLength: 4096
                                      type: string
                                    maxItems: 256
                                    type: array
                                    x-kubernetes-validations:
                                    - message: write serverConfig.clusterCidr instead
                                        of cluster-cidr
                                      rule: "false"
                                  cluster-dns:
                                    items:
                                      maxLength: 4096
                                      type: string
                                    maxItems: 256
                                    type: array
                                    x-kubernetes-validations:
                                    - message: write serverConfig.clusterDNS instead
                                        of cluster-dns
                                      rule: "false"
                                  cluster-domain:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: write serverConfig.clusterDomain instead
                                        of cluster-domain
                                      rule: "false"
                                  cluster-init:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: 'remove cluster-init: the operator
                                        decides which machine initializes the cluster'
                                      rule: "false"
                                  cluster-reset:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: 'remove cluster-reset: it would make
                                        a server forget the others'
                                      rule: "false"
                                  cluster-reset-restore-path:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove cluster-reset-restore-path:
                                        it would make a server forget the others'
                                      rule: "false"
                                  config:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove config: the operator decides
                                        it'
                                      rule: "false"
                                  datastore-endpoint:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove datastore-endpoint, or name
                                        a datastore: an empty one is none, and the
                                        servers use the embedded etcd'
                                      rule: self != ''
                                  disable:
                                    items:
                                      maxLength: 4096
                                      type: string
                                    maxItems: 256
                                    type: array
                                    x-kubernetes-validations:
                                    - message: write serverConfig.disableComponents
                                        instead of disable
                                      rule: "false"
                                  disable-agent:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: 'remove disable-agent: the operator
                                        decides it'
                                      rule: "false"
                                  disable-apiserver:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: 'remove disable-apiserver: the operator
                                        decides it'
                                      rule: "false"
                                  disable-apiserver-lb:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: 'write disable-apiserver-lb into agentConfig.extraConfig:
                                        a server doesn''t know it'
                                      rule: "false"
                                  disable-cloud-controller:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: write serverConfig.disableCloudController
                                        instead of disable-cloud-controller
                                      rule: "false"
                                  disable-controller-manager:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: 'remove disable-controller-manager:
                                        the operator decides it'
                                      rule: "false"
                                  disable-etcd:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: 'remove disable-etcd: the operator
                                        decides it'
                                      rule: "false"
                                  disable-helm-controller:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: write serverConfig.disableHelmController
                                        instead of disable-helm-controller
                                      rule: "false"
                                  disable-kube-proxy:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: write serverConfig.disableKubeProxy
                                        instead of disable-kube-proxy
                                      rule: "false"
                                  disable-network-policy:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: write serverConfig.disableNetworkPolicy
                                        instead of disable-network-policy
                                      rule: "false"
                                  egress-selector-mode:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: write serverConfig.egressSelectorMode
                                        instead of egress-selector-mode
                                      rule: "false"
                                  embedded-registry:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: write serverConfig.embeddedRegistry
                                        instead of embedded-registry
                                      rule: "false"
                                  etcd-arg:
                                    items:
                                      maxLength: 4096
                                      type: string
                                    maxItems: 256
                                    type: array
                                    x-kubernetes-validations:
                                    - message: write serverConfig.etcdArgs instead
                                        of etcd-arg
                                      rule: "false"
                                  flannel-backend:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: write serverConfig.flannelBackend instead
                                        of flannel-backend
                                      rule: "false"
                                  flannel-external-ip:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: write serverConfig.flannelExternalIP
                                        instead of flannel-external-ip
                                      rule: "false"
                                  flannel-ipv6-masq:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: write serverConfig.flannelIPv6Masq
                                        instead of flannel-ipv6-masq
                                      rule: "false"
                                  https-listen-port:
                                    type: integer
                                    x-kubernetes-validations:
                                    - message: write serverConfig.httpsListenPort
                                        instead of https-listen-port
                                      rule: "false"
                                  kube-apiserver-arg:
                                    items:
                                      maxLength: 4096
                                      type: string
                                    maxItems: 256
                                    type: array
                                    x-kubernetes-validations:
                                    - message: write serverConfig.kubeAPIServerArg
                                        instead of kube-apiserver-arg
                                      rule: "false"
                                  kube-controller-arg:
                                    items:
                                      maxLength: 4096
                                      type: string
                                    maxItems: 256
                                    type: array
                                    x-kubernetes-validations:
                                    - message: write serverConfig.kubeControllerManagerArgs
                                        instead of kube-controller-arg
                                      rule: "false"
                                  kube-controller-manager-arg:
                                    items:
                                      maxLength: 4096
                                      type: string
                                    maxItems: 256
                                    type: array
                                    x-kubernetes-validations:
                                    - message: write serverConfig.kubeControllerManagerArgs
                                        instead of kube-controller-manager-arg
                                      rule: "false"
                                  kube-proxy-arg:
                                    items:
                                      maxLength: 4096
                                      type: string
                                    maxItems: 256
                                    type: array
                                    x-kubernetes-validations:
                                    - message: write agentConfig.kubeProxyArgs instead
                                        of kube-proxy-arg
                                      rule: "false"
                                  kube-scheduler-arg:
                                    items:
                                      maxLength: 4096
                                      type: string
                                    maxItems: 256
                                    type: array
                                    x-kubernetes-validations:
                                    - message: write serverConfig.kubeSchedulerArgs
                                        instead of kube-scheduler-arg
                                      rule: "false"
                                  kubelet-arg:
                                    items:
                                      maxLength: 4096
                                      type: string
                                    maxItems: 256
                                    type: array
                                    x-kubernetes-validations:
                                    - message: write agentConfig.kubeletArgs instead
                                        of kubelet-arg
                                      rule: "false"
                                  node-label:
                                    items:
                                      maxLength: 4096
                                      type: string
                                    maxItems: 256
                                    type: array
                                    x-kubernetes-validations:
                                    - message: write agentConfig.nodeLabels instead
                                        of node-label
                                      rule: "false"
                                  node-name:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: write agentConfig.nodeName instead
                                        of node-name
                                      rule: "false"
                                  node-taint:
                                    items:
                                      maxLength: 4096
                                      type: string
                                    maxItems: 256
                                    type: array
                                    x-kubernetes-validations:
                                    - message: write agentConfig.nodeTaints instead
                                        of node-taint
                                      rule: "false"
                                  private-registry:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: write agentConfig.privateRegistry instead
                                        of private-registry
                                      rule: "false"
                                  rootless:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: 'remove rootless: the operator decides
                                        it'
                                      rule: "false"
                                  s:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove server: machines join at the
                                        Cluster''s spec.controlPlaneEndpoint'
                                      rule: "false"
                                  secrets-encryption:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: write serverConfig.secretsEncryption
                                        instead of secrets-encryption
                                      rule: "false"
                                  secrets-encryption-provider:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: write serverConfig.secretsEncryptionProvider
                                        instead of secrets-encryption-provider
                                      rule: "false"
                                  server:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove server: machines join at the
                                        Cluster''s spec.controlPlaneEndpoint'
                                      rule: "false"
                                  service-cidr:
                                    items:
                                      maxLength: 4096
                                      type: string
                                    maxItems: 256
                                    type: array
                                    x-kubernetes-validations:
                                    - message: write serverConfig.serviceCidr instead
                                        of service-cidr
                                      rule: "false"
                                  supervisor-metrics:
                                    type: boolean
                                    x-kubernetes-validations:
                                    - message: write serverConfig.supervisorMetrics
                                        instead of supervisor-metrics
                                      rule: "false"
                                  supervisor-port:
                                    type: integer
                                    x-kubernetes-validations:
                                    - message: 'remove supervisor-port: it is that
                                        of the kube-apiserver, serverConfig.httpsListenPort'
                                      rule: "false"
                                  system-default-registry:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: write serverConfig.systemDefaultRegistry
                                        instead of system-default-registry
                                      rule: "false"
                                  t:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove token: the token is in the
                                        Secret CLUSTER-token, which you may create
                                        before the cluster'
                                      rule: "false"
                                  tls-san:
                                    items:
                                      maxLength: 4096
                                      type: string
                                    maxItems: 256
                                    type: array
                                    x-kubernetes-validations:
                                    - message: write serverConfig.tlsSan instead of
                                        tls-san
                                      rule: "false"
                                  token:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove token: the token is in the
                                        Secret CLUSTER-token, which you may create
                                        before the cluster'
                                      rule: "false"
                                  token-file:
                                    maxLength: 4096
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'remove token-file: the token is in
                                        the Secret CLUSTER-token, which you may create
                                        before the cluster'
                                      rule: "false"
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                              flannelBackend:
                                description: flannelBackend selects the network backend
                                  (flannel-backend). Immutable. Defaults to vxlan.
                                enum:
                                - none
                                - vxlan
                                - host-gw
                                - wireguard-native
                                type: string
                              flannelExternalIP:
                                description: flannelExternalIP uses the nodes' external
                                  addresses for pod traffic (flannel-external-ip).
                                  Immutable.
                                type: boolean
                              flannelIPv6Masq:
                                description: flannelIPv6Masq masquerades IPv6 traffic
                                  of pods (flannel-ipv6-masq). Immutable.
                                type: boolean
                              httpsListenPort:
                                description: httpsListenPort is the port of the supervisor
                                  and the kube-apiserver (https-listen-port). Defaults
                                  to 6443.
                                format: int32
                                maximum: 65535
                                minimum: 1
                                type: integer
                              kubeAPIServerArg:
                                description: kubeAPIServerArg are flags of kube-apiserver
                                  as name=value (kube-apiserver-arg).
                                items:
                                  maxLength: 4096
                                  type: string
                                maxItems: 256
                                type: array
                                x-kubernetes-list-type: atomic
                              kubeControllerManagerArgs:
                                description: |-
                                  kubeControllerManagerArgs are flags of kube-controller-manager as name=value
                                  (kube-controller-manager-arg).
                                items:
                                  maxLength: 4096
                                  type: string
                                maxItems: 256
                                type: array
                                x-kubernetes-list-type: atomic
                              kubeSchedulerArgs:
                                description: kubeSchedulerArgs are flags of kube-scheduler
                                  as name=value (kube-scheduler-arg).
                                items:
                                  maxLength: 4096
                                  type: string
                                maxItems: 256
                                type: array
                                x-kubernetes-list-type: atomic
                              secretsEncryption:
                                description: secretsEncryption encrypts Secrets at
                                  rest (secrets-encryption). Immutable.
                                type: boolean
                              secretsEncryptionProvider:
                                description: secretsEncryptionProvider selects the
                                  cipher (secrets-encryption-provider). Immutable.
                                  Defaults to aescbc.
                                enum:
                                - aescbc
                                - secretbox
                                type: string
                              serviceCidr:
                                description: |-
                                  serviceCidr are the CIDRs of Services, one per IP family (service-cidr). Immutable. Defaults to the Cluster's
                                  spec.clusterNetwork.services at the time of its creation, or else to 10.43.0.0/16.
                                items:
                                  maxLength: 49
                                  type: string
                                maxItems: 2
                                minItems: 1
                                type: array
                                x-kubernetes-list-type: atomic
                                x-kubernetes-validations:
                                - message: each entry must be a CIDR, for example
                                    10.43.0.0/16
                                  rule: self.all(c, isCIDR(c))
                                - message: 'two entries must be of different IP families:
                                    one of IPv4 and one of IPv6'
                                  rule: self.size() < 2 || !self.all(c, isCIDR(c))
                                    || cidr(self[0]).ip().family() != cidr(self[1]).ip().family()
                              serviceNodePortRange:
                                description: |-
                                  serviceNodePortRange are the ports of Services of type NodePort (service-node-port-range), as FIRST-LAST, as
                                  FIRST+OFFSET or as one port. Defaults to 30000-32767.
                                maxLength: 11
                                minLength: 1
                                type: string
                                x-kubernetes-validations:
                                - message: must be a range of ports, for example 30000-32767
                                  rule: self.matches('^[0-9]{1,5}([-+][0-9]{1,5})?$')
                              supervisorMetrics:
                                description: supervisorMetrics serves K3s' own metrics
                                  (supervisor-metrics). Immutable.
                                type: boolean
                              systemDefaultRegistry:
                                description: systemDefaultRegistry is the registry
                                  of all system images (system-default-registry).
                                maxLength: 512
                                minLength: 1
                                type: string
                              tlsSan:
                                description: |-
                                  tlsSan are further names and addresses of the server's certificate (tls-san). The control plane endpoint
                                  is always among them.
                                items:
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                                maxItems: 100
                                type: array
                                x-kubernetes-list-type: atomic
                              writeKubeconfigMode:
                                description: writeKubeconfigMode is the mode of the
                                  kubeconfig on the machine (write-kubeconfig-mode).
                                  Defaults to "0600".
                                maxLength: 4
                                minLength: 3
                                pattern: ^[0-7]{3,4}$
                                type: string
                            type: object
                            x-kubernetes-validations:
                            - message: 'clusterCidr and serviceCidr must have the
                                same IP families in the same order: set both for dual-stack'
                              rule: '!has(self.clusterCidr) || !has(self.serviceCidr)
                                || !self.clusterCidr.all(c, isCIDR(c)) || !self.serviceCidr.all(c,
                                isCIDR(c)) || self.clusterCidr.map(c, cidr(c).ip().family())
                                == self.serviceCidr.map(c, cidr(c).ip().family())'
                            - message: clusterCidr and serviceCidr must not overlap
                              rule: '!has(self.clusterCidr) || !has(self.serviceCidr)
                                || !self.clusterCidr.all(c, isCIDR(c)) || !self.serviceCidr.all(c,
                                isCIDR(c)) || !self.clusterCidr.exists(p, self.serviceCidr.exists(s,
                                cidr(p).containsCIDR(s) || cidr(s).containsCIDR(p)))'
                            - message: clusterDNS must be within serviceCidr, unless
                                disableComponents has coredns
                              rule: '!has(self.clusterDNS) || !has(self.serviceCidr)
                                || !self.clusterDNS.all(a, isIP(a)) || !self.serviceCidr.all(c,
                                isCIDR(c)) || has(self.disableComponents) && self.disableComponents.exists(d,
                                d.contains(''coredns'')) || self.clusterDNS.all(a,
                                self.serviceCidr.exists(c, cidr(c).containsIP(a)))'
                            - message: 'etcdArgs, etcdSnapshots and etcdExposeMetrics
                                are about the embedded etcd: remove them, or datastore'
                              rule: '!has(self.datastore) || !(has(self.etcdArgs)
                                || has(self.etcdSnapshots) || has(self.etcdExposeMetrics))'
                        type: object
                        x-kubernetes-validations:
                        - message: 'compression is for the format cloud-config: remove
                            it'
                          rule: '!has(self.compression) || !has(self.format) || self.format
                            == ''cloud-config'''
                        - message: 'cloudConfig is for the format cloud-config: remove
                            it'
                          rule: '!has(self.cloudConfig) || !has(self.format) || self.format
                            == ''cloud-config'''
                        - message: 'ignition is for the format ignition: set format
                            to it, or remove ignition'
                          rule: '!has(self.ignition) || has(self.format) && self.format
                            == ''ignition'''
                      machineNaming:
                        description: machineNaming says how Machines are named.
                        properties:
                          template:
                            description: |-
                              template of the names, in which {{ .cluster.name }}, {{ .kthreesControlPlane.name }} and {{ .random }} are
                              replaced. It must contain {{ .random }}. Defaults to {{ .kthreesControlPlane.name }}-{{ .random }}. Names are
                              cut to 63 characters.
                            maxLength: 512
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: must contain {{ .random }}, or two Machines
                                would get one name
                              rule: self.matches('\\{\\{-?\\s*\\.random\\s*-?\\}\\}')
                          validation:
                            description: |-
                              validation Relaxed allows a Go template with any action except range, template and block. The condition SpecValid
                              reports a template that fails. It is set for objects of API version v1beta3 that need it.
                            enum:
                            - Strict
                            - Relaxed
                            type: string
                        type: object
                        x-kubernetes-validations:
                        - fieldPath: .template
                          message: 'must make host names: write lower-case letters,
                            digits, dots and dashes, besides the variables {{ .cluster.name
                            }}, {{ .kthreesControlPlane.name }} and {{ .random }},
                            with no dot or dash at the beginning, at the end, or beside
                            a dot'
                          rule: '!has(self.template) || has(self.validation) && self.validation
                            == ''Relaxed'' || self.template.matches(''^([a-z0-9.-]|[{]{2}
                            ?[.](cluster[.]name|kthreesControlPlane[.]name|random)
                            ?[}]{2})+$'') && !self.template.matches(''^[.-]|[.-]$|[.][.-]|-[.]'')'
                      machineTemplate:
                        description: machineTemplate says how the servers' Machines
                          are made.
                        properties:
                          metadata:
                            description: metadata is kept on the Machines and on their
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
                            description: spec is used for the Machines.
                            properties:
                              deletion:
                                description: deletion says how long the steps of a
                                  Machine's deletion may take.
                                properties:
                                  nodeDeletionTimeoutSeconds:
                                    description: nodeDeletionTimeoutSeconds is the
                                      time for deleting the Node.
                                    format: int32
                                    minimum: 0
                                    type: integer
                                  nodeDrainTimeoutSeconds:
                                    description: nodeDrainTimeoutSeconds is the time
                                      for draining the Node.
                                    format: int32
                                    minimum: 0
                                    type: integer
                                  nodeVolumeDetachTimeoutSeconds:
                                    description: nodeVolumeDetachTimeoutSeconds is
                                      the time for detaching the Node's volumes.
                                    format: int32
                                    minimum: 0
                                    type: integer
                                type: object
                              readinessGates:
                                description: readinessGates are further conditions
                                  that a Machine must have to be ready.
                                items:
                                  description: MachineReadinessGate contains the type
                                    of a Machine condition to be used as a readiness
                                    gate.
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
                                description: taints are kept on the Nodes by Cluster
                                  API; they need its feature gate MachineTaintPropagation.
                                items:
                                  description: MachineTaint defines a taint equivalent
                                    to corev1.Taint, but additionally having a propagation
                                    field.
                                  properties:
                                    effect:
                                      description: effect is the effect for the taint.
                                        Valid values are NoSchedule, PreferNoSchedule
                                        and NoExecute.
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
                            type: object
                        type: object
                      remediation:
                        description: remediation says how unhealthy Machines are replaced.
                        properties:
                          maxRetry:
                            description: maxRetry is how often the replacement of
                              one Machine is tried again. Defaults to no limit.
                            format: int32
                            minimum: 0
                            type: integer
                          minHealthyPeriodSeconds:
                            description: |-
                              minHealthyPeriodSeconds is the time a replacement must be healthy before a new failure starts a new
                              count. Defaults to one hour.
                            format: int32
                            minimum: 0
                            type: integer
                          retryPeriodSeconds:
                            description: retryPeriodSeconds is the time between two
                              tries. Defaults to 0.
                            format: int32
                            minimum: 0
                            type: integer
                        type: object
                      rollout:
                        description: rollout says when and how Machines are replaced.
                        properties:
                          after:
                            description: after replaces the Machines that were created
                              before this time, once it has come.
                            format: date-time
                            type: string
                          before:
                            description: before asks for replacement ahead of an event.
                            properties:
                              certificatesExpiryDays:
                                description: |-
                                  certificatesExpiryDays replaces a Machine this many days before its certificates expire, a year after it was
                                  created. K3s renews them only when it starts. At most 300, unless validation is Relaxed.
                                format: int32
                                minimum: 7
                                type: integer
                              validation:
                                description: |-
                                  validation Relaxed allows certificatesExpiryDays above 300. From 365 on, 300 is used instead, because every new Machine
                                  would be due at once. It is set for objects of API version v1beta3 that need it.
                                enum:
                                - Strict
                                - Relaxed
                                type: string
                            type: object
                            x-kubernetes-validations:
                            - fieldPath: .certificatesExpiryDays
                              message: must be less than or equal to 300, or servers
                                would be replaced too often
                              rule: '!has(self.certificatesExpiryDays) || self.certificatesExpiryDays
                                <= 300 || has(self.validation) && self.validation
                                == ''Relaxed'''
                          rotateCAsAfter:
                            description: |-
                              rotateCAsAfter replaces the certificate authorities that were created before this time, once it has come, and then
                              all servers, one at a time. The join token stays valid, and so do joined machines. CAs that share a root are separated.
                            format: date-time
                            type: string
                          snapshotPolicy:
                            description: |-
                              snapshotPolicy says before which rollouts a snapshot of the embedded etcd is taken: MinorUpgrade, the default, for
                              those that change the minor version of K3s or of etcd, Always, or Never. A rollout waits until the snapshot was saved.
                            enum:
                            - MinorUpgrade
                            - Always
                            - Never
                            type: string
                          strategy:
                            description: strategy says how Machines are replaced.
                            properties:
                              rollingUpdate:
                                description: rollingUpdate is the configuration of
                                  RollingUpdate.
                                properties:
                                  maxSurge:
                                    anyOf:
                                    - type: integer
                                    - type: string
                                    description: |-
                                      maxSurge is how many Machines there may be above replicas: 1, the default, or 0. With 0 a Machine is
                                      deleted before its replacement is created, which needs three or more replicas.
                                    x-kubernetes-int-or-string: true
                                    x-kubernetes-validations:
                                    - message: maxSurge must be the number 0 or 1
                                      rule: self == 0 || self == 1
                                type: object
                              type:
                                description: type of the rollout. Defaults to RollingUpdate.
                                enum:
                                - RollingUpdate
                                type: string
                            type: object
                        type: object
                    type: object
                    x-kubernetes-validations:
                    - message: 'every machine needs a name of its own: leave nodeName
                        out, or write an expression such as {{ ds.meta_data.local_hostname
                        }}'
                      rule: '!has(self.kthreesConfigSpec) || !has(self.kthreesConfigSpec.agentConfig)
                        || !has(self.kthreesConfigSpec.agentConfig.nodeName) || self.kthreesConfigSpec.agentConfig.nodeName.matches(''[{][{%]|[[]{3}|(^|[^{A-Z_$])[A-Z]+_[A-Z]'')'
                type: object
            required:
            - template
            type: object
        type: object
    served: true
    storage: true
    subresources: {}
