---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.23.0
  labels:
    cluster.x-k8s.io/v1beta2: v1beta4
  name: kthreeshostedcontrolplanes.controlplane.cluster.x-k8s.io
spec:
  group: controlplane.cluster.x-k8s.io
  names:
    categories:
    - cluster-api
    kind: KThreesHostedControlPlane
    listKind: KThreesHostedControlPlaneList
    plural: kthreeshostedcontrolplanes
    shortNames:
    - k3hcp
    singular: kthreeshostedcontrolplane
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - description: Cluster
      jsonPath: .metadata.labels['cluster\.x-k8s\.io/cluster-name']
      name: Cluster
      type: string
    - description: The control plane is available
      jsonPath: .status.conditions[?(@.type=="Available")].status
      name: Available
      type: string
    - description: Desired number of servers
      jsonPath: .spec.replicas
      name: Desired
      type: integer
    - description: Number of Pods
      jsonPath: .status.replicas
      name: Current
      type: integer
    - description: Number of ready Pods
      jsonPath: .status.readyReplicas
      name: Ready
      type: integer
    - description: Number of Pods that need no restart
      jsonPath: .status.upToDateReplicas
      name: Up-to-date
      type: integer
    - description: Host of the control plane endpoint
      jsonPath: .spec.controlPlaneEndpoint.host
      name: Endpoint
      priority: 10
      type: string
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
        description: |-
          KThreesHostedControlPlane is the control plane of a K3s cluster whose servers are Pods of the management cluster. The feature
          gate HostedControlPlane must be enabled.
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
              controlPlaneEndpoint:
                description: |-
                  controlPlaneEndpoint is the address at which workers and the management cluster reach the servers. Its port is also the
                  Services' port. The operator sets an unset host to the Service's address, and an unset port to 6443.
                  Prefer a DNS name, because a restored or moved
                  Service may get a different address. It is immutable once the control plane is initialized.
                minProperties: 1
                properties:
                  host:
                    description: host is the hostname on which the API server is serving.
                    maxLength: 512
                    minLength: 1
                    type: string
                  port:
                    description: port is the port on which the API server is serving.
                    format: int32
                    maximum: 65535
                    minimum: 1
                    type: integer
                type: object
                x-kubernetes-validations:
                - message: controlPlaneEndpoint needs a port; set it, or remove the
                    field to use the Service's address and port 6443
                  rule: has(self.port)
              files:
                description: files lists files that the servers can read in /config/files,
                  such as an audit policy.
                items:
                  description: HostedFile is a read-only file in the servers' directory
                    /config/files. A change of its content restarts the servers.
                  properties:
                    content:
                      description: content is the content of the file.
                      maxLength: 65536
                      minLength: 1
                      type: string
                    contentFrom:
                      description: contentFrom references a Secret that holds the
                        file's content. The operator copies the value, and never mounts
                        the Secret.
                      properties:
                        secret:
                          description: secret selects the Secret key that holds the
                            content.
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
                    name:
                      description: name is the name of the file.
                      maxLength: 128
                      minLength: 1
                      type: string
                      x-kubernetes-validations:
                      - message: name must be a file name without a directory, for
                          example audit.yaml; the file appears in /config/files
                        rule: self.matches('^[A-Za-z0-9][A-Za-z0-9._-]*$')
                  required:
                  - name
                  type: object
                  x-kubernetes-validations:
                  - message: exactly one of content and contentFrom must be set
                    rule: has(self.content) != has(self.contentFrom)
                maxItems: 32
                minItems: 1
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
              nodeSelector:
                additionalProperties:
                  type: string
                description: nodeSelector restricts the servers to the management
                  cluster's Nodes that have these labels.
                maxProperties: 32
                type: object
              replicas:
                default: 1
                description: |-
                  replicas is the number of servers. More than one needs serverConfig.datastore. 0 stops the servers and keeps their data.
                  Defaults to 1.
                format: int32
                maximum: 9
                minimum: 0
                type: integer
              resources:
                description: resources sets the compute resources of each server.
                  If it is unset, a server requests 100m of CPU and 512Mi of memory.
                minProperties: 1
                properties:
                  limits:
                    additionalProperties:
                      anyOf:
                      - type: integer
                      - type: string
                      pattern: ^[+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?0*[0-9]{1,5})?$
                      x-kubernetes-int-or-string: true
                    description: limits sets the highest amounts of cpu, memory and
                      ephemeral-storage that the server may use.
                    type: object
                    x-kubernetes-validations:
                    - message: a server can have limits only for cpu, memory and ephemeral-storage;
                        remove the other resources
                      rule: self.size() == ['cpu', 'memory', 'ephemeral-storage'].filter(r,
                        r in self).size()
                  requests:
                    additionalProperties:
                      anyOf:
                      - type: integer
                      - type: string
                      pattern: ^[+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?0*[0-9]{1,5})?$
                      x-kubernetes-int-or-string: true
                    description: requests sets the amounts of cpu, memory and ephemeral-storage
                      that are reserved for the server.
                    type: object
                    x-kubernetes-validations:
                    - message: a server can request only cpu, memory and ephemeral-storage;
                        remove the other resources
                      rule: self.size() == ['cpu', 'memory', 'ephemeral-storage'].filter(r,
                        r in self).size()
                type: object
              rollout:
                description: rollout schedules restarts and CA rotations.
                properties:
                  after:
                    description: after schedules a restart. Once this time has passed,
                      all Pods that were created before it are replaced, one at a
                      time.
                    format: date-time
                    pattern: ^[0-9-]{10}T[0-9:]{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                    type: string
                  rotateCAsAfter:
                    description: |-
                      rotateCAsAfter schedules a CA rotation. Once this time has passed, all CAs that were created before it are replaced, and then
                      the servers are restarted. The join token and existing nodes keep working.
                    format: date-time
                    pattern: ^[0-9-]{10}T[0-9:]{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                    type: string
                type: object
              serverConfig:
                description: |-
                  serverConfig configures K3s. The settings for the embedded etcd, the embedded registry, and the listen and advertise
                  addresses do not apply to hosted servers, and are rejected. egressSelectorMode is always cluster.
                properties:
                  advertiseAddress:
                    description: advertiseAddress is the address kube-apiserver advertises
                      (advertise-address).
                    maxLength: 253
                    minLength: 2
                    type: string
                    x-kubernetes-validations:
                    - message: advertiseAddress must be an IP address, a cloud-init
                        expression such as {{ ds.meta_data.local_ipv4 }}, or a placeholder
                        that the infrastructure provider replaces
                      rule: isIP(self) || self.matches('[{][{%]|[[]{3}|(^|[^{A-Z_$])[A-Z]+_[A-Z]')
                    - message: use service.advertiseAddresses instead of advertiseAddress
                      rule: "false"
                  advertisePort:
                    description: advertisePort is the port kube-apiserver advertises
                      (advertise-port). Defaults to httpsListenPort.
                    format: int32
                    maximum: 65535
                    minimum: 1
                    type: integer
                    x-kubernetes-validations:
                    - message: use controlPlaneEndpoint.port or service.nodePort instead
                        of advertisePort
                      rule: "false"
                  bindAddress:
                    description: bindAddress is the address K3s listens on (bind-address).
                      Defaults to 0.0.0.0.
                    maxLength: 253
                    minLength: 2
                    type: string
                    x-kubernetes-validations:
                    - message: bindAddress must be an IP address such as 0.0.0.0,
                        a cloud-init expression such as {{ ds.meta_data.local_ipv4
                        }}, or a placeholder that the infrastructure provider replaces
                      rule: isIP(self) || self.matches('[{][{%]|[[]{3}|(^|[^{A-Z_$])[A-Z]+_[A-Z]')
                    - message: 'remove bindAddress: hosted servers always listen on
                        port 6443; set the Services'' port in controlPlaneEndpoint'
                      rule: "false"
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
                    - message: must contain at most one IPv4 CIDR and one IPv6 CIDR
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
                    - message: exactly one of endpoint and endpointFrom must be set
                      rule: has(self.endpoint) != has(self.endpointFrom)
                    - message: endpoint must begin with postgres://, mysql://, or
                        https:// for etcd; to use SQLite, remove serverConfig.datastore
                      rule: '!has(self.endpoint) || self.endpoint.matches(''^(postgres|postgresql|mysql|http|https)://.'')'
                  disableCloudController:
                    description: |-
                      disableCloudController disables the built-in cloud controller of K3s (disable-cloud-controller). Immutable. Defaults to true,
                      because that controller sets provider IDs that no infrastructure provider recognizes.
                    type: boolean
                  disableComponents:
                    description: disableComponents lists the packaged components that
                      K3s should not deploy, for example traefik (disable).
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
                    description: egressSelectorMode selects how kube-apiserver reaches
                      nodes and pods (egress-selector-mode). Immutable. Defaults to
                      agent.
                    enum:
                    - agent
                    - cluster
                    - pod
                    - disabled
                    type: string
                    x-kubernetes-validations:
                    - message: 'remove egressSelectorMode: hosted servers reach Nodes
                        and Pods only through the tunnels of the mode cluster'
                      rule: self == 'cluster'
                  embeddedRegistry:
                    description: embeddedRegistry enables the registry mirror that
                      shares images between nodes (embedded-registry). Immutable.
                    type: boolean
                    x-kubernetes-validations:
                    - message: 'remove embeddedRegistry: K3s does not start the registry
                        on a server without an agent'
                      rule: '!self'
                  etcdArgs:
                    description: etcdArgs lists additional flags for the embedded
                      etcd, each as name=value (etcd-arg).
                    items:
                      maxLength: 4096
                      type: string
                    maxItems: 256
                    type: array
                    x-kubernetes-list-type: atomic
                    x-kubernetes-validations:
                    - message: 'remove etcdArgs: hosted servers have no embedded etcd;
                        back up the volume or the external datastore instead'
                      rule: "false"
                  etcdExposeMetrics:
                    description: etcdExposeMetrics makes the etcd metrics endpoint
                      reachable from other machines (etcd-expose-metrics).
                    type: boolean
                    x-kubernetes-validations:
                    - message: 'remove etcdExposeMetrics: hosted servers have no embedded
                        etcd; back up the volume or the external datastore instead'
                      rule: "false"
                  etcdSnapshots:
                    description: etcdSnapshots configures the schedule and storage
                      of snapshots of the embedded etcd.
                    minProperties: 1
                    properties:
                      compress:
                        description: compress enables compression of snapshots (etcd-snapshot-compress).
                        type: boolean
                      dir:
                        description: dir is the directory of the snapshots on the
                          machine (etcd-snapshot-dir).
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
                            description: bucketLookupType selects how the bucket is
                              addressed (etcd-s3-bucket-lookup-type). Defaults to
                              auto.
                            enum:
                            - auto
                            - dns
                            - path
                            type: string
                          endpoint:
                            description: endpoint is the S3 service, as host or host:port
                              (etcd-s3-endpoint). Defaults to s3.amazonaws.com.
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
                            description: skipSSLVerify disables verification of the
                              S3 server certificate (etcd-s3-skip-ssl-verify).
                            type: boolean
                        required:
                        - bucket
                        type: object
                      schedule:
                        description: schedule is a cron expression with five fields
                          (etcd-snapshot-schedule-cron). Defaults to "0 */12 * * *".
                        maxLength: 128
                        minLength: 1
                        type: string
                    type: object
                    x-kubernetes-validations:
                    - message: 'remove etcdSnapshots: hosted servers have no embedded
                        etcd; back up the volume or the external datastore instead'
                      rule: "false"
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
                        - message: use service.advertiseAddresses instead of advertiseAddress
                          rule: "false"
                      advertise-port:
                        type: integer
                        x-kubernetes-validations:
                        - message: use controlPlaneEndpoint.port or service.nodePort
                            instead of advertisePort
                          rule: "false"
                      agent-token:
                        maxLength: 4096
                        type: string
                        x-kubernetes-validations:
                        - message: 'remove agent-token: the workers'' token is the
                            key agent-token of the Secret CLUSTER-token'
                          rule: "false"
                      agent-token-file:
                        maxLength: 4096
                        type: string
                        x-kubernetes-validations:
                        - message: 'remove agent-token-file: the workers'' token is
                            the key agent-token of the Secret CLUSTER-token'
                          rule: "false"
                      apiserver-bind-address:
                        maxLength: 4096
                        type: string
                        x-kubernetes-validations:
                        - message: 'remove apiserver-bind-address: hosted servers
                            always listen on port 6443; set the Services'' port in
                            controlPlaneEndpoint'
                          rule: "false"
                      apiserver-port:
                        type: integer
                        x-kubernetes-validations:
                        - message: 'remove apiserver-port: hosted servers always listen
                            on port 6443; set the Services'' port in controlPlaneEndpoint'
                          rule: "false"
                      bind-address:
                        maxLength: 4096
                        type: string
                        x-kubernetes-validations:
                        - message: 'remove bindAddress: hosted servers always listen
                            on port 6443; set the Services'' port in controlPlaneEndpoint'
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
                        - message: 'remove cluster-init: the operator decides which
                            machine initializes the cluster'
                          rule: "false"
                      cluster-reset:
                        type: boolean
                        x-kubernetes-validations:
                        - message: 'remove cluster-reset: it would remove all other
                            servers from etcd'
                          rule: "false"
                      cluster-reset-restore-path:
                        maxLength: 4096
                        type: string
                        x-kubernetes-validations:
                        - message: 'remove cluster-reset-restore-path: it would remove
                            all other servers from etcd'
                          rule: "false"
                      config:
                        maxLength: 4096
                        type: string
                        x-kubernetes-validations:
                        - message: 'remove config: the operator manages this setting'
                          rule: "false"
                      d:
                        maxLength: 4096
                        type: string
                        x-kubernetes-validations:
                        - message: 'remove data-dir: the operator manages the files
                            of the servers'' Pods'
                          rule: "false"
                      data-dir:
                        maxLength: 4096
                        type: string
                        x-kubernetes-validations:
                        - message: 'remove data-dir: the operator manages the files
                            of the servers'' Pods'
                          rule: "false"
                      datastore-cafile:
                        maxLength: 4096
                        type: string
                        x-kubernetes-validations:
                        - message: use serverConfig.datastore.tlsSecret instead of
                            datastore-cafile
                          rule: "false"
                      datastore-certfile:
                        maxLength: 4096
                        type: string
                        x-kubernetes-validations:
                        - message: use serverConfig.datastore.tlsSecret instead of
                            datastore-certfile
                          rule: "false"
                      datastore-endpoint:
                        maxLength: 4096
                        type: string
                        x-kubernetes-validations:
                        - message: use serverConfig.datastore.endpoint instead of
                            datastore-endpoint
                          rule: "false"
                      datastore-keyfile:
                        maxLength: 4096
                        type: string
                        x-kubernetes-validations:
                        - message: use serverConfig.datastore.tlsSecret instead of
                            datastore-keyfile
                          rule: "false"
                      disable:
                        items:
                          maxLength: 4096
                          type: string
                        maxItems: 256
                        type: array
                        x-kubernetes-validations:
                        - message: use serverConfig.disableComponents instead of disable
                          rule: "false"
                      disable-agent:
                        type: boolean
                        x-kubernetes-validations:
                        - message: 'remove disable-agent: the operator manages this
                            setting'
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
                        - message: 'remove disable-etcd: the operator manages this
                            setting'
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
                        - message: use serverConfig.disableKubeProxy instead of disable-kube-proxy
                          rule: "false"
                      disable-network-policy:
                        type: boolean
                        x-kubernetes-validations:
                        - message: use serverConfig.disableNetworkPolicy instead of
                            disable-network-policy
                          rule: "false"
                      egress-selector-mode:
                        maxLength: 4096
                        type: string
                        x-kubernetes-validations:
                        - message: 'remove egressSelectorMode: hosted servers reach
                            Nodes and Pods only through the tunnels of the mode cluster'
                          rule: "false"
                      embedded-registry:
                        type: boolean
                        x-kubernetes-validations:
                        - message: 'remove embeddedRegistry: K3s does not start the
                            registry on a server without an agent'
                          rule: "false"
                      etcd-arg:
                        items:
                          maxLength: 4096
                          type: string
                        maxItems: 256
                        type: array
                        x-kubernetes-validations:
                        - message: 'remove etcd-arg: hosted servers have no embedded
                            etcd; back up the volume or the external datastore instead'
                          rule: "false"
                      etcd-disable-snapshots:
                        type: boolean
                        x-kubernetes-validations:
                        - message: 'remove etcd-disable-snapshots: hosted servers
                            have no embedded etcd; back up the volume or the external
                            datastore instead'
                          rule: "false"
                      etcd-expose-metrics:
                        type: boolean
                        x-kubernetes-validations:
                        - message: 'remove etcd-expose-metrics: hosted servers have
                            no embedded etcd; back up the volume or the external datastore
                            instead'
                          rule: "false"
                      etcd-s3:
                        type: boolean
                        x-kubernetes-validations:
                        - message: 'remove etcd-s3: hosted servers have no embedded
                            etcd; back up the volume or the external datastore instead'
                          rule: "false"
                      etcd-s3-access-key:
                        maxLength: 4096
                        type: string
                        x-kubernetes-validations:
                        - message: 'remove etcd-s3-access-key: hosted servers have
                            no embedded etcd; back up the volume or the external datastore
                            instead'
                          rule: "false"
                      etcd-s3-bucket:
                        maxLength: 4096
                        type: string
                        x-kubernetes-validations:
                        - message: 'remove etcd-s3-bucket: hosted servers have no
                            embedded etcd; back up the volume or the external datastore
                            instead'
                          rule: "false"
                      etcd-s3-bucket-lookup-type:
                        maxLength: 4096
                        type: string
                        x-kubernetes-validations:
                        - message: 'remove etcd-s3-bucket-lookup-type: hosted servers
                            have no embedded etcd; back up the volume or the external
                            datastore instead'
                          rule: "false"
                      etcd-s3-config-secret:
                        maxLength: 4096
                        type: string
                        x-kubernetes-validations:
                        - message: 'remove etcd-s3-config-secret: hosted servers have
                            no embedded etcd; back up the volume or the external datastore
                            instead'
                          rule: "false"
                      etcd-s3-endpoint:
                        maxLength: 4096
                        type: string
                        x-kubernetes-validations:
                        - message: 'remove etcd-s3-endpoint: hosted servers have no
                            embedded etcd; back up the volume or the external datastore
                            instead'
                          rule: "false"
                      etcd-s3-endpoint-ca:
                        maxLength: 4096
                        type: string
                        x-kubernetes-validations:
                        - message: 'remove etcd-s3-endpoint-ca: hosted servers have
                            no embedded etcd; back up the volume or the external datastore
                            instead'
                          rule: "false"
                      etcd-s3-folder:
                        maxLength: 4096
                        type: string
                        x-kubernetes-validations:
                        - message: 'remove etcd-s3-folder: hosted servers have no
                            embedded etcd; back up the volume or the external datastore
                            instead'
                          rule: "false"
                      etcd-s3-insecure:
                        type: boolean
                        x-kubernetes-validations:
                        - message: 'remove etcd-s3-insecure: hosted servers have no
                            embedded etcd; back up the volume or the external datastore
                            instead'
                          rule: "false"
                      etcd-s3-proxy:
                        maxLength: 4096
                        type: string
                        x-kubernetes-validations:
                        - message: 'remove etcd-s3-proxy: hosted servers have no embedded
                            etcd; back up the volume or the external datastore instead'
                          rule: "false"
                      etcd-s3-region:
                        maxLength: 4096
                        type: string
                        x-kubernetes-validations:
                        - message: 'remove etcd-s3-region: hosted servers have no
                            embedded etcd; back up the volume or the external datastore
                            instead'
                          rule: "false"
                      etcd-s3-retention:
                        type: integer
                        x-kubernetes-validations:
                        - message: 'remove etcd-s3-retention: hosted servers have
                            no embedded etcd; back up the volume or the external datastore
                            instead'
                          rule: "false"
                      etcd-s3-secret-key:
                        maxLength: 4096
                        type: string
                        x-kubernetes-validations:
                        - message: 'remove etcd-s3-secret-key: hosted servers have
                            no embedded etcd; back up the volume or the external datastore
                            instead'
                          rule: "false"
                      etcd-s3-session-token:
                        maxLength: 4096
                        type: string
                        x-kubernetes-validations:
                        - message: 'remove etcd-s3-session-token: hosted servers have
                            no embedded etcd; back up the volume or the external datastore
                            instead'
                          rule: "false"
                      etcd-s3-skip-ssl-verify:
                        type: boolean
                        x-kubernetes-validations:
                        - message: 'remove etcd-s3-skip-ssl-verify: hosted servers
                            have no embedded etcd; back up the volume or the external
                            datastore instead'
                          rule: "false"
                      etcd-s3-timeout:
                        maxLength: 4096
                        type: string
                        x-kubernetes-validations:
                        - message: 'remove etcd-s3-timeout: hosted servers have no
                            embedded etcd; back up the volume or the external datastore
                            instead'
                          rule: "false"
                      etcd-snapshot-compress:
                        type: boolean
                        x-kubernetes-validations:
                        - message: 'remove etcd-snapshot-compress: hosted servers
                            have no embedded etcd; back up the volume or the external
                            datastore instead'
                          rule: "false"
                      etcd-snapshot-dir:
                        maxLength: 4096
                        type: string
                        x-kubernetes-validations:
                        - message: 'remove etcd-snapshot-dir: hosted servers have
                            no embedded etcd; back up the volume or the external datastore
                            instead'
                          rule: "false"
                      etcd-snapshot-name:
                        maxLength: 4096
                        type: string
                        x-kubernetes-validations:
                        - message: 'remove etcd-snapshot-name: hosted servers have
                            no embedded etcd; back up the volume or the external datastore
                            instead'
                          rule: "false"
                      etcd-snapshot-reconcile-interval:
                        maxLength: 4096
                        type: string
                        x-kubernetes-validations:
                        - message: 'remove etcd-snapshot-reconcile-interval: hosted
                            servers have no embedded etcd; back up the volume or the
                            external datastore instead'
                          rule: "false"
                      etcd-snapshot-restrictions:
                        items:
                          maxLength: 4096
                          type: string
                        maxItems: 256
                        type: array
                        x-kubernetes-validations:
                        - message: 'remove etcd-snapshot-restrictions: hosted servers
                            have no embedded etcd; back up the volume or the external
                            datastore instead'
                          rule: "false"
                      etcd-snapshot-retention:
                        type: integer
                        x-kubernetes-validations:
                        - message: 'remove etcd-snapshot-retention: hosted servers
                            have no embedded etcd; back up the volume or the external
                            datastore instead'
                          rule: "false"
                      etcd-snapshot-schedule-cron:
                        maxLength: 4096
                        type: string
                        x-kubernetes-validations:
                        - message: 'remove etcd-snapshot-schedule-cron: hosted servers
                            have no embedded etcd; back up the volume or the external
                            datastore instead'
                          rule: "false"
                      flannel-backend:
                        maxLength: 4096
                        type: string
                        x-kubernetes-validations:
                        - message: use serverConfig.flannelBackend instead of flannel-backend
                          rule: "false"
                      flannel-external-ip:
                        type: boolean
                        x-kubernetes-validations:
                        - message: use serverConfig.flannelExternalIP instead of flannel-external-ip
                          rule: "false"
                      flannel-iface:
                        maxLength: 4096
                        type: string
                        x-kubernetes-validations:
                        - message: 'remove flannel-iface: hosted servers run no agent;
                            set it in the workers'' KThreesConfigTemplate'
                          rule: "false"
                      flannel-ipv6-masq:
                        type: boolean
                        x-kubernetes-validations:
                        - message: use serverConfig.flannelIPv6Masq instead of flannel-ipv6-masq
                          rule: "false"
                      https-listen-port:
                        type: integer
                        x-kubernetes-validations:
                        - message: 'remove httpsListenPort: hosted servers always
                            listen on port 6443; set the Services'' port in controlPlaneEndpoint'
                          rule: "false"
                      i:
                        items:
                          maxLength: 4096
                          type: string
                        maxItems: 256
                        type: array
                        x-kubernetes-validations:
                        - message: 'remove node-ip: hosted servers run no agent; set
                            it in the workers'' KThreesConfigTemplate'
                          rule: "false"
                      kube-apiserver-arg:
                        items:
                          maxLength: 4096
                          type: string
                        maxItems: 256
                        type: array
                        x-kubernetes-validations:
                        - message: use serverConfig.kubeAPIServerArg instead of kube-apiserver-arg
                          rule: "false"
                      kube-controller-arg:
                        items:
                          maxLength: 4096
                          type: string
                        maxItems: 256
                        type: array
                        x-kubernetes-validations:
                        - message: use serverConfig.kubeControllerManagerArgs instead
                            of kube-controller-arg
                          rule: "false"
                      kube-controller-manager-arg:
                        items:
                          maxLength: 4096
                          type: string
                        maxItems: 256
                        type: array
                        x-kubernetes-validations:
                        - message: use serverConfig.kubeControllerManagerArgs instead
                            of kube-controller-manager-arg
                          rule: "false"
                      kube-proxy-arg:
                        items:
                          maxLength: 4096
                          type: string
                        maxItems: 256
                        type: array
                        x-kubernetes-validations:
                        - message: 'remove kube-proxy-arg: hosted servers run no agent;
                            set it in the workers'' KThreesConfigTemplate'
                          rule: "false"
                      kube-scheduler-arg:
                        items:
                          maxLength: 4096
                          type: string
                        maxItems: 256
                        type: array
                        x-kubernetes-validations:
                        - message: use serverConfig.kubeSchedulerArgs instead of kube-scheduler-arg
                          rule: "false"
                      kubelet-arg:
                        items:
                          maxLength: 4096
                          type: string
                        maxItems: 256
                        type: array
                        x-kubernetes-validations:
                        - message: 'remove kubelet-arg: hosted servers run no agent;
                            set it in the workers'' KThreesConfigTemplate'
                          rule: "false"
                      node-external-ip:
                        items:
                          maxLength: 4096
                          type: string
                        maxItems: 256
                        type: array
                        x-kubernetes-validations:
                        - message: 'remove node-external-ip: hosted servers run no
                            agent; set it in the workers'' KThreesConfigTemplate'
                          rule: "false"
                      node-ip:
                        items:
                          maxLength: 4096
                          type: string
                        maxItems: 256
                        type: array
                        x-kubernetes-validations:
                        - message: 'remove node-ip: hosted servers run no agent; set
                            it in the workers'' KThreesConfigTemplate'
                          rule: "false"
                      node-label:
                        items:
                          maxLength: 4096
                          type: string
                        maxItems: 256
                        type: array
                        x-kubernetes-validations:
                        - message: 'remove node-label: hosted servers run no agent;
                            set it in the workers'' KThreesConfigTemplate'
                          rule: "false"
                      node-name:
                        maxLength: 4096
                        type: string
                        x-kubernetes-validations:
                        - message: 'remove node-name: hosted servers run no agent;
                            set it in the workers'' KThreesConfigTemplate'
                          rule: "false"
                      node-taint:
                        items:
                          maxLength: 4096
                          type: string
                        maxItems: 256
                        type: array
                        x-kubernetes-validations:
                        - message: 'remove node-taint: hosted servers run no agent;
                            set it in the workers'' KThreesConfigTemplate'
                          rule: "false"
                      o:
                        maxLength: 4096
                        type: string
                        x-kubernetes-validations:
                        - message: 'remove write-kubeconfig: the operator manages
                            the files of the servers'' Pods'
                          rule: "false"
                      private-registry:
                        maxLength: 4096
                        type: string
                        x-kubernetes-validations:
                        - message: 'remove private-registry: hosted servers run no
                            agent; set it in the workers'' KThreesConfigTemplate'
                          rule: "false"
                      protect-kernel-defaults:
                        type: boolean
                        x-kubernetes-validations:
                        - message: 'remove protect-kernel-defaults: hosted servers
                            run no agent; set it in the workers'' KThreesConfigTemplate'
                          rule: "false"
                      rootless:
                        type: boolean
                        x-kubernetes-validations:
                        - message: 'remove rootless: the operator manages this setting'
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
                        - message: use serverConfig.secretsEncryption instead of secrets-encryption
                          rule: "false"
                      secrets-encryption-provider:
                        maxLength: 4096
                        type: string
                        x-kubernetes-validations:
                        - message: use serverConfig.secretsEncryptionProvider instead
                            of secrets-encryption-provider
                          rule: "false"
                      selinux:
                        type: boolean
                        x-kubernetes-validations:
                        - message: 'remove selinux: hosted servers run no agent; set
                            it in the workers'' KThreesConfigTemplate'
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
                        - message: use serverConfig.supervisorMetrics instead of supervisor-metrics
                          rule: "false"
                      supervisor-port:
                        type: integer
                        x-kubernetes-validations:
                        - message: 'remove supervisor-port: hosted servers always
                            listen on port 6443; set the Services'' port in controlPlaneEndpoint'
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
                      with-node-id:
                        type: boolean
                        x-kubernetes-validations:
                        - message: 'remove with-node-id: hosted servers run no agent;
                            set it in the workers'' KThreesConfigTemplate'
                          rule: "false"
                      write-kubeconfig:
                        maxLength: 4096
                        type: string
                        x-kubernetes-validations:
                        - message: 'remove write-kubeconfig: the operator manages
                            the files of the servers'' Pods'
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
                    description: flannelExternalIP makes Flannel use the nodes' external
                      IP addresses for pod traffic (flannel-external-ip). Immutable.
                    type: boolean
                  flannelIPv6Masq:
                    description: flannelIPv6Masq enables masquerading for IPv6 pod
                      traffic (flannel-ipv6-masq). Immutable.
                    type: boolean
                  httpsListenPort:
                    description: httpsListenPort is the port of the supervisor and
                      the kube-apiserver (https-listen-port). Defaults to 6443.
                    format: int32
                    maximum: 65535
                    minimum: 1
                    type: integer
                    x-kubernetes-validations:
                    - message: 'remove httpsListenPort: hosted servers always listen
                        on port 6443; set the Services'' port in controlPlaneEndpoint'
                      rule: "false"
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
                    description: secretsEncryptionProvider selects the cipher (secrets-encryption-provider).
                      Immutable. Defaults to aescbc.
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
                    - message: must contain at most one IPv4 CIDR and one IPv6 CIDR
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
                    description: supervisorMetrics exposes the metrics of the K3s
                      supervisor (supervisor-metrics). Immutable.
                    type: boolean
                  systemDefaultRegistry:
                    description: systemDefaultRegistry is the container registry from
                      which K3s pulls its system images (system-default-registry).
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
                    && self.disableComponents.exists(d, d.contains(''coredns'')) ||
                    self.clusterDNS.all(a, self.serviceCidr.exists(c, cidr(c).containsIP(a)))'
                - message: etcdArgs, etcdSnapshots and etcdExposeMetrics apply only
                    to the embedded etcd and cannot be set with datastore
                  rule: '!has(self.datastore) || !(has(self.etcdArgs) || has(self.etcdSnapshots)
                    || has(self.etcdExposeMetrics))'
              service:
                description: service configures the Services through which workers
                  reach the servers.
                minProperties: 1
                properties:
                  advertiseAddresses:
                    description: |-
                      advertiseAddresses lists the IP address at which workers reach each server, in the order of the Pods. Set it if the load
                      balancers report only host names, or are behind NAT. Defaults to the addresses of the Services.
                    items:
                      maxLength: 45
                      type: string
                    maxItems: 9
                    minItems: 1
                    type: array
                    x-kubernetes-list-type: atomic
                    x-kubernetes-validations:
                    - message: each entry must be an IP address that workers can reach,
                        because kube-apiserver cannot advertise a host name or a loopback
                        address; put a name in controlPlaneEndpoint instead
                      rule: self.all(a, isIP(a) && ip(a).isGlobalUnicast())
                    - message: each server needs a different address, because a worker
                        opens one tunnel per address; remove the duplicates
                      rule: self.all(a, self.exists_one(b, a == b))
                  annotations:
                    additionalProperties:
                      type: string
                    description: annotations are set on all Services. The operator's
                      flag --hosted-service-annotations must allow each key.
                    maxProperties: 32
                    type: object
                  endpointAnnotations:
                    additionalProperties:
                      type: string
                    description: |-
                      endpointAnnotations are set only on the endpoint's Service, for example to request an address or a DNS record. The
                      operator's flag --hosted-service-annotations must allow each key.
                    maxProperties: 32
                    type: object
                  nodePort:
                    description: |-
                      nodePort is the port on the management cluster's Nodes if type is NodePort. It is immutable once the control plane is
                      initialized.
                    format: int32
                    maximum: 65535
                    minimum: 1
                    type: integer
                  type:
                    description: |-
                      type is the type of the Services. ClusterIP works only for workers inside the management cluster's network, such as KubeVirt
                      virtual machines. It is immutable once the control plane is initialized. Defaults to LoadBalancer.
                    enum:
                    - LoadBalancer
                    - NodePort
                    - ClusterIP
                    type: string
                type: object
                x-kubernetes-validations:
                - message: type NodePort needs a fixed address; set nodePort, and
                    set advertiseAddresses to an IP address at which workers reach
                    that port
                  rule: self.?type.orValue('LoadBalancer') != 'NodePort' || has(self.nodePort)
                    && has(self.advertiseAddresses)
                - fieldPath: .nodePort
                  message: nodePort can only be set when type is NodePort
                  rule: '!has(self.nodePort) || self.?type.orValue(''LoadBalancer'')
                    == ''NodePort'''
              storage:
                description: storage configures the PersistentVolumeClaim for the
                  SQLite database. It cannot be set with serverConfig.datastore.
                minProperties: 1
                properties:
                  size:
                    description: size is the size of the claim. It can only grow,
                      and only if the StorageClass allows volume expansion. Defaults
                      to 5Gi.
                    maxLength: 16
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: size must be a whole number of Mi, Gi or Ti, for example
                        5Gi
                      rule: self.matches('^[1-9][0-9]{0,5}(Mi|Gi|Ti)$')
                  storageClassName:
                    description: |-
                      storageClassName names a StorageClass with block storage, because SQLite is not safe on a network file system. It is
                      immutable once a server has been ready. Defaults to the management cluster's default StorageClass.
                    maxLength: 253
                    minLength: 1
                    type: string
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
            - version
            type: object
            x-kubernetes-validations:
            - fieldPath: .replicas
              message: several servers cannot share a SQLite database; set replicas
                to 1, or create the control plane with serverConfig.datastore
              rule: self.?replicas.orValue(1) <= 1 || self.?serverConfig.?datastore.hasValue()
            - fieldPath: .replicas
              message: several servers each need their own IP address on the same
                port, which NodePort cannot provide; set replicas to 1, or use service.type
                LoadBalancer
              rule: self.?replicas.orValue(1) <= 1 || self.?service.?type.orValue('LoadBalancer')
                != 'NodePort'
            - fieldPath: .service.advertiseAddresses
              message: advertiseAddresses needs one address for each server; add addresses,
                or lower replicas
              rule: '!has(self.service) || !has(self.service.advertiseAddresses) ||
                self.service.advertiseAddresses.size() >= self.?replicas.orValue(1)'
            - message: a control plane cannot switch between SQLite and an external
                datastore; create a new cluster and migrate the workloads
              rule: self.?serverConfig.?datastore.hasValue() == oldSelf.?serverConfig.?datastore.hasValue()
            - fieldPath: .storage
              message: storage holds a SQLite database, which is not used with serverConfig.datastore;
                remove one of the two
              rule: '!has(self.storage) || !self.?serverConfig.?datastore.hasValue()'
            - fieldPath: .controlPlaneEndpoint
              message: without a host, the endpoint is a Node's address and service.nodePort;
                set a host, or remove controlPlaneEndpoint
              rule: '!has(self.controlPlaneEndpoint) || has(self.controlPlaneEndpoint.host)
                || !self.?service.?nodePort.hasValue() || self.controlPlaneEndpoint.?port
                == self.?service.?nodePort'
          status:
            default:
              observedGeneration: -1
            description: status is the observed state of the control plane.
            minProperties: 1
            properties:
              availableReplicas:
                description: availableReplicas is the number of ready Pods while the
                  cluster is reachable at its endpoint, and otherwise 0.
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
              externalManagedControlPlane:
                description: externalManagedControlPlane is always true. It tells
                  Cluster API that the servers have no Machines and no Nodes.
                type: boolean
              inheritedNetwork:
                description: |-
                  inheritedNetwork is a copy of the Cluster's spec.clusterNetwork values, taken when the cluster was created. They apply to the
                  network settings that serverConfig leaves unset.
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
              observedGeneration:
                description: |-
                  observedGeneration is the latest generation that was reconciled successfully, or found to be stalled. It is -1 before the
                  first reconcile, and unset while a pause delays a change.
                format: int64
                minimum: -1
                type: integer
              readyReplicas:
                description: readyReplicas is the number of ready Pods.
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              replicas:
                description: replicas is the number of Pods.
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              secretsEncryption:
                description: |-
                  secretsEncryption is true if the cluster's Secrets are encrypted at rest. It is the default of the field in serverConfig, and
                  is unset until a server has been ready.
                type: boolean
              selector:
                description: selector is the label selector for the servers' Pods,
                  in the string form that the scale subresource requires.
                maxLength: 4096
                minLength: 1
                type: string
              upToDateReplicas:
                description: upToDateReplicas is the number of Pods that need no restart.
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              version:
                description: version is the lowest K3s version in versions.
                maxLength: 256
                minLength: 1
                type: string
              versions:
                description: versions lists the K3s versions that the servers run,
                  lowest first. It keeps its value while no server is ready.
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
        - message: metadata.name also names a Service and a StatefulSet; use at most
            52 lower-case letters, digits and hyphens, beginning with a letter
          rule: self.metadata.name.size() <= 52 && self.metadata.name.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$')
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
        - fieldPath: .spec.controlPlaneEndpoint
          message: controlPlaneEndpoint is immutable, because workers are configured
            with the endpoint. Restore the previous value, or create a new cluster
          rule: '!self.?status.?initialization.?controlPlaneInitialized.hasValue()
            || !has(self.spec.controlPlaneEndpoint) || !has(oldSelf.spec.controlPlaneEndpoint)
            || self.spec.controlPlaneEndpoint == oldSelf.spec.controlPlaneEndpoint
            || (self.?spec.?controlPlaneEndpoint.?port.hasValue() ? self.spec.controlPlaneEndpoint.port
            : 0) == (oldSelf.?spec.?controlPlaneEndpoint.?port.hasValue() ? oldSelf.spec.controlPlaneEndpoint.port
            : 0) && !(has(self.spec.controlPlaneEndpoint.host) && has(oldSelf.spec.controlPlaneEndpoint.host))'
        - fieldPath: .spec.service.type
          message: service.type is immutable, because workers are configured with
            the endpoint. Restore the previous value, or create a new cluster
          rule: '!self.?status.?initialization.?controlPlaneInitialized.hasValue()
            || (self.?spec.?service.?type.hasValue() ? self.spec.service.type : ''LoadBalancer'')
            == (oldSelf.?spec.?service.?type.hasValue() ? oldSelf.spec.service.type
            : ''LoadBalancer'')'
        - fieldPath: .spec.service.nodePort
          message: service.nodePort is immutable, because workers are configured with
            the endpoint. Restore the previous value, or create a new cluster
          rule: '!self.?status.?initialization.?controlPlaneInitialized.hasValue()
            || (self.?spec.?service.?nodePort.hasValue() ? self.spec.service.nodePort
            : 0) == (oldSelf.?spec.?service.?nodePort.hasValue() ? oldSelf.spec.service.nodePort
            : 0)'
        - fieldPath: .spec.storage.storageClassName
          message: storage.storageClassName is immutable, because it applies only
            when the claim is created. Restore the previous value
          rule: '!self.?status.?version.hasValue() || (self.?spec.?storage.?storageClassName.hasValue()
            ? self.spec.storage.storageClassName : '''') == (oldSelf.?spec.?storage.?storageClassName.hasValue()
            ? oldSelf.spec.storage.storageClassName : '''')'
        - fieldPath: .spec.storage.size
          message: storage.size cannot be lowered, because a claim cannot shrink.
            Restore the previous size, or use a larger one
          rule: '!self.?status.?version.hasValue() || !isQuantity((self.?spec.?storage.?size.hasValue()
            ? self.spec.storage.size : ''5Gi'')) || !quantity((self.?spec.?storage.?size.hasValue()
            ? self.spec.storage.size : ''5Gi'')).isLessThan(quantity((oldSelf.?spec.?storage.?size.hasValue()
            ? oldSelf.spec.storage.size : ''5Gi'')))'
        - fieldPath: .spec.serverConfig.clusterCidr
          message: serverConfig.clusterCidr is immutable, because K3s requires the
            same value on all servers. Restore the previous value, or create a new
            cluster
          rule: '(self.?spec.?serverConfig.?clusterCidr.hasValue() ? self.spec.serverConfig.clusterCidr
            : (self.?status.?inheritedNetwork.?clusterCidr.hasValue() ? self.status.inheritedNetwork.clusterCidr
            : [''10.42.0.0/16''])) == (oldSelf.?spec.?serverConfig.?clusterCidr.hasValue()
            ? oldSelf.spec.serverConfig.clusterCidr : (self.?status.?inheritedNetwork.?clusterCidr.hasValue()
            ? self.status.inheritedNetwork.clusterCidr : [''10.42.0.0/16''])) || !self.?status.?version.hasValue()'
        - fieldPath: .spec.serverConfig.clusterDNS
          message: serverConfig.clusterDNS is immutable, because K3s requires the
            same value on all servers. Restore the previous value, or create a new
            cluster
          rule: '(self.?spec.?serverConfig.?clusterDNS.hasValue() ? self.spec.serverConfig.clusterDNS
            : [''10.43.0.10'']) == (oldSelf.?spec.?serverConfig.?clusterDNS.hasValue()
            ? oldSelf.spec.serverConfig.clusterDNS : [''10.43.0.10'']) || !self.?status.?version.hasValue()
            || self.?spec.?serverConfig.?clusterDNS.hasValue() != oldSelf.?spec.?serverConfig.?clusterDNS.hasValue()
            && (self.?spec.?serverConfig.?serviceCidr.hasValue() ? self.spec.serverConfig.serviceCidr
            != [''10.43.0.0/16''] : self.?status.?inheritedNetwork.?serviceCidr.hasValue())'
        - fieldPath: .spec.serverConfig.clusterDomain
          message: serverConfig.clusterDomain is immutable, because K3s requires the
            same value on all servers. Restore the previous value, or create a new
            cluster
          rule: '(self.?spec.?serverConfig.?clusterDomain.hasValue() ? self.spec.serverConfig.clusterDomain
            : (self.?status.?inheritedNetwork.?clusterDomain.hasValue() ? self.status.inheritedNetwork.clusterDomain
            : ''cluster.local'')) == (oldSelf.?spec.?serverConfig.?clusterDomain.hasValue()
            ? oldSelf.spec.serverConfig.clusterDomain : (self.?status.?inheritedNetwork.?clusterDomain.hasValue()
            ? self.status.inheritedNetwork.clusterDomain : ''cluster.local'')) ||
            !self.?status.?version.hasValue()'
        - fieldPath: .spec.serverConfig.disableCloudController
          message: serverConfig.disableCloudController is immutable, because K3s requires
            the same value on all servers. Restore the previous value, or create a
            new cluster
          rule: '(self.?spec.?serverConfig.?disableCloudController.hasValue() ? self.spec.serverConfig.disableCloudController
            : true) == (oldSelf.?spec.?serverConfig.?disableCloudController.hasValue()
            ? oldSelf.spec.serverConfig.disableCloudController : true) || !self.?status.?version.hasValue()'
        - fieldPath: .spec.serverConfig.disableHelmController
          message: serverConfig.disableHelmController is immutable, because K3s requires
            the same value on all servers. Restore the previous value, or create a
            new cluster
          rule: '(self.?spec.?serverConfig.?disableHelmController.hasValue() ? self.spec.serverConfig.disableHelmController
            : false) == (oldSelf.?spec.?serverConfig.?disableHelmController.hasValue()
            ? oldSelf.spec.serverConfig.disableHelmController : false) || !self.?status.?version.hasValue()'
        - fieldPath: .spec.serverConfig.disableNetworkPolicy
          message: serverConfig.disableNetworkPolicy is immutable, because K3s requires
            the same value on all servers. Restore the previous value, or create a
            new cluster
          rule: '(self.?spec.?serverConfig.?disableNetworkPolicy.hasValue() ? self.spec.serverConfig.disableNetworkPolicy
            : false) == (oldSelf.?spec.?serverConfig.?disableNetworkPolicy.hasValue()
            ? oldSelf.spec.serverConfig.disableNetworkPolicy : false) || !self.?status.?version.hasValue()'
        - fieldPath: .spec.serverConfig.egressSelectorMode
          message: serverConfig.egressSelectorMode is immutable, because K3s requires
            the same value on all servers. Restore the previous value, or create a
            new cluster
          rule: '(self.?spec.?serverConfig.?egressSelectorMode.hasValue() ? self.spec.serverConfig.egressSelectorMode
            : ''cluster'') == (oldSelf.?spec.?serverConfig.?egressSelectorMode.hasValue()
            ? oldSelf.spec.serverConfig.egressSelectorMode : ''cluster'') || !self.?status.?version.hasValue()'
        - fieldPath: .spec.serverConfig.embeddedRegistry
          message: serverConfig.embeddedRegistry is immutable, because K3s requires
            the same value on all servers. Restore the previous value, or create a
            new cluster
          rule: '(self.?spec.?serverConfig.?embeddedRegistry.hasValue() ? self.spec.serverConfig.embeddedRegistry
            : false) == (oldSelf.?spec.?serverConfig.?embeddedRegistry.hasValue()
            ? oldSelf.spec.serverConfig.embeddedRegistry : false) || !self.?status.?version.hasValue()'
        - fieldPath: .spec.serverConfig.flannelBackend
          message: serverConfig.flannelBackend is immutable, because K3s requires
            the same value on all servers. Restore the previous value, or create a
            new cluster
          rule: '(self.?spec.?serverConfig.?flannelBackend.hasValue() ? self.spec.serverConfig.flannelBackend
            : ''vxlan'') == (oldSelf.?spec.?serverConfig.?flannelBackend.hasValue()
            ? oldSelf.spec.serverConfig.flannelBackend : ''vxlan'') || !self.?status.?version.hasValue()'
        - fieldPath: .spec.serverConfig.flannelExternalIP
          message: serverConfig.flannelExternalIP is immutable, because K3s requires
            the same value on all servers. Restore the previous value, or create a
            new cluster
          rule: '(self.?spec.?serverConfig.?flannelExternalIP.hasValue() ? self.spec.serverConfig.flannelExternalIP
            : false) == (oldSelf.?spec.?serverConfig.?flannelExternalIP.hasValue()
            ? oldSelf.spec.serverConfig.flannelExternalIP : false) || !self.?status.?version.hasValue()'
        - fieldPath: .spec.serverConfig.flannelIPv6Masq
          message: serverConfig.flannelIPv6Masq is immutable, because K3s requires
            the same value on all servers. Restore the previous value, or create a
            new cluster
          rule: '(self.?spec.?serverConfig.?flannelIPv6Masq.hasValue() ? self.spec.serverConfig.flannelIPv6Masq
            : false) == (oldSelf.?spec.?serverConfig.?flannelIPv6Masq.hasValue() ?
            oldSelf.spec.serverConfig.flannelIPv6Masq : false) || !self.?status.?version.hasValue()'
        - fieldPath: .spec.serverConfig.secretsEncryption
          message: serverConfig.secretsEncryption is immutable, because K3s requires
            the same value on all servers. Restore the previous value, or create a
            new cluster
          rule: '(self.?spec.?serverConfig.?secretsEncryption.hasValue() ? self.spec.serverConfig.secretsEncryption
            : (self.?status.?secretsEncryption.hasValue() && self.status.secretsEncryption))
            == (oldSelf.?spec.?serverConfig.?secretsEncryption.hasValue() ? oldSelf.spec.serverConfig.secretsEncryption
            : (self.?status.?secretsEncryption.hasValue() && self.status.secretsEncryption))
            || !self.?status.?version.hasValue() || !self.?status.?secretsEncryption.hasValue()
            && !(self.?spec.?serverConfig.?secretsEncryption.hasValue() && oldSelf.?spec.?serverConfig.?secretsEncryption.hasValue())'
        - fieldPath: .spec.serverConfig.secretsEncryptionProvider
          message: serverConfig.secretsEncryptionProvider is immutable, because K3s
            requires the same value on all servers. Restore the previous value, or
            create a new cluster
          rule: '(self.?spec.?serverConfig.?secretsEncryptionProvider.hasValue() ?
            self.spec.serverConfig.secretsEncryptionProvider : ''aescbc'') == (oldSelf.?spec.?serverConfig.?secretsEncryptionProvider.hasValue()
            ? oldSelf.spec.serverConfig.secretsEncryptionProvider : ''aescbc'') ||
            !self.?status.?version.hasValue()'
        - fieldPath: .spec.serverConfig.serviceCidr
          message: serverConfig.serviceCidr is immutable, because K3s requires the
            same value on all servers. Restore the previous value, or create a new
            cluster
          rule: '(self.?spec.?serverConfig.?serviceCidr.hasValue() ? self.spec.serverConfig.serviceCidr
            : (self.?status.?inheritedNetwork.?serviceCidr.hasValue() ? self.status.inheritedNetwork.serviceCidr
            : [''10.43.0.0/16''])) == (oldSelf.?spec.?serverConfig.?serviceCidr.hasValue()
            ? oldSelf.spec.serverConfig.serviceCidr : (self.?status.?inheritedNetwork.?serviceCidr.hasValue()
            ? self.status.inheritedNetwork.serviceCidr : [''10.43.0.0/16''])) || !self.?status.?version.hasValue()'
        - fieldPath: .spec.serverConfig.supervisorMetrics
          message: serverConfig.supervisorMetrics is immutable, because K3s requires
            the same value on all servers. Restore the previous value, or create a
            new cluster
          rule: '(self.?spec.?serverConfig.?supervisorMetrics.hasValue() ? self.spec.serverConfig.supervisorMetrics
            : false) == (oldSelf.?spec.?serverConfig.?supervisorMetrics.hasValue()
            ? oldSelf.spec.serverConfig.supervisorMetrics : false) || !self.?status.?version.hasValue()'
    served: true
    storage: true
    subresources:
      scale:
        labelSelectorPath: .status.selector
        specReplicasPath: .spec.replicas
        statusReplicasPath: .status.replicas
      status: {}
