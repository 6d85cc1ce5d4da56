---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.23.0
  labels:
    cluster.x-k8s.io/v1beta2: v1alpha1
    clusterctl.cluster.x-k8s.io/move: ""
  name: kthreessshhosts.infrastructure.cluster.x-k8s.io
spec:
  group: infrastructure.cluster.x-k8s.io
  names:
    categories:
    - cluster-api
    kind: KThreesSSHHost
    listKind: KThreesSSHHostList
    plural: kthreessshhosts
    singular: kthreessshhost
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.pool
      name: Pool
      type: string
    - jsonPath: .spec.address
      name: Address
      type: string
    - jsonPath: .status.state
      name: State
      type: string
    - jsonPath: .status.machine
      name: Machine
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].reason
      name: Reason
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: KThreesSSHHost is an existing Linux host, which runs one Machine
          at a time.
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
            description: spec is the desired state.
            properties:
              address:
                description: 'address is the host name or IP address for SSH, optionally
                  with a port: 192.0.2.11, pi1.example.com:2222 or [2001:db8::11]:22.'
                maxLength: 260
                type: string
                x-kubernetes-validations:
                - message: must be HOST, HOST:PORT or [IPv6]:PORT, without a user
                  rule: isIP(self) || self.matches('^([A-Za-z0-9_.-]+|[[][0-9A-Fa-f:.]+[]])(:[0-9]{1,5})?$')
              flannelIface:
                description: flannelIface is the interface for the traffic between
                  Pods.
                maxLength: 15
                pattern: ^[A-Za-z0-9_.-]+$
                type: string
              nodeExternalIPs:
                description: nodeExternalIPs are the Node's external addresses.
                items:
                  maxLength: 45
                  type: string
                maxItems: 2
                type: array
                x-kubernetes-list-type: atomic
                x-kubernetes-validations:
                - message: each entry must be an IP address
                  rule: self.all(a, isIP(a))
              nodeIPs:
                description: |-
                  nodeIPs are the Node's internal addresses, which the host must have. By default, K3s uses the address in the subnet of the control
                  plane endpoint, or else that of the default route.
                items:
                  maxLength: 45
                  type: string
                maxItems: 2
                type: array
                x-kubernetes-list-type: atomic
                x-kubernetes-validations:
                - message: each entry must be an IP address
                  rule: self.all(a, isIP(a))
              pool:
                description: pool is the name by which machines in this namespace
                  select the host.
                maxLength: 253
                minLength: 1
                pattern: ^([a-z0-9][-a-z0-9.]*)?[a-z0-9]$
                type: string
              secretName:
                description: |-
                  secretName names a Secret of type infrastructure.cluster.x-k8s.io/k3s-ssh, with the keys ssh-privatekey, known_hosts and
                  optionally proxy-url.
                maxLength: 253
                minLength: 1
                pattern: ^([a-z0-9][-a-z0-9.]*)?[a-z0-9]$
                type: string
              user:
                description: user is the account for SSH. The default is root. Any
                  other user needs sudo without a password.
                maxLength: 256
                minLength: 1
                type: string
            required:
            - address
            - pool
            - secretName
            type: object
          status:
            default:
              observedGeneration: -1
            description: status is the observed state.
            properties:
              addresses:
                description: addresses are the addresses that the host had when it
                  was claimed.
                items:
                  description: MachineAddress contains information for the node's
                    address.
                  properties:
                    address:
                      description: address is the machine address.
                      maxLength: 256
                      minLength: 1
                      type: string
                    type:
                      description: type is the machine address type, one of Hostname,
                        ExternalIP, InternalIP, ExternalDNS or InternalDNS.
                      enum:
                      - Hostname
                      - ExternalIP
                      - InternalIP
                      - ExternalDNS
                      - InternalDNS
                      type: string
                  required:
                  - address
                  - type
                  type: object
                maxItems: 32
                type: array
                x-kubernetes-list-type: atomic
              conditions:
                description: conditions has the condition Ready, and Paused while
                  a pause delays a check.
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
              keptVolumes:
                description: keptVolumes are the local volumes that the host has kept
                  through a restore, and that no machine uses again yet.
                properties:
                  awayDisk:
                    description: awayDisk is the mount point of a disk with volumes
                      that is not mounted. Those volumes are not listed.
                    maxLength: 512
                    type: string
                  cluster:
                    description: cluster is the namespace and the name of the only
                      Cluster that can use the host, joined by a slash.
                    maxLength: 512
                    type: string
                  directories:
                    description: directories are the paths of the volumes on the host.
                    items:
                      maxLength: 512
                      type: string
                    maxItems: 256
                    type: array
                    x-kubernetes-list-type: atomic
                  truncated:
                    description: truncated is true if the host has more directories
                      than are listed.
                    type: boolean
                type: object
              machine:
                description: machine is the name of the KThreesSSHMachine that has
                  the host.
                maxLength: 253
                type: string
              observedGeneration:
                description: |-
                  observedGeneration is the generation that the Ready condition describes. It is -1 before the first check, and unset while a
                  pause delays a check.
                format: int64
                minimum: -1
                type: integer
              observedRevision:
                description: observedRevision identifies the object, spec and claim
                  for which the host was last read. Its format may change.
                maxLength: 64
                type: string
              providerID:
                description: providerID is the claim on the host's disk.
                maxLength: 512
                type: string
              state:
                description: state says whether a machine can use the host.
                enum:
                - Available
                - Claimed
                - Cleaning
                - Quarantined
                - Unavailable
                type: string
            type: object
        required:
        - spec
        type: object
        x-kubernetes-validations:
        - message: the name must have at most 56 characters, because it is part of
            a Node's name
          rule: self.metadata.name.size() <= 56
    served: true
    storage: true
    subresources:
      status: {}
