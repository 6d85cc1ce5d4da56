---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.23.0
  name: sandboxmachinepools.infrastructure.cluster.x-k8s.io
spec:
  group: infrastructure.cluster.x-k8s.io
  names:
    categories:
    - cluster-api
    kind: SandboxMachinePool
    listKind: SandboxMachinePoolList
    plural: sandboxmachinepools
    singular: sandboxmachinepool
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .metadata.labels['cluster\.x-k8s\.io/cluster-name']
      name: Cluster
      type: string
    - jsonPath: .status.replicas
      name: Replicas
      type: integer
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1beta1
    schema:
      openAPIV3Schema:
        description: SandboxMachinePool makes SandboxMachines for a MachinePool.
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
            description: SandboxMachinePoolSpec is what the machines of a pool are
              to be.
            properties:
              providerIDList:
                description: 'providerIDList is set by the provider: the ids of the
                  machines.'
                items:
                  maxLength: 512
                  minLength: 1
                  type: string
                maxItems: 10000
                type: array
                x-kubernetes-list-type: atomic
              template:
                description: template of the machines.
                properties:
                  preinstalledVersion:
                    description: |-
                      preinstalledVersion is the K3s version that the machine's image brings
                      along, with the install script as /opt/install.sh. Default: none, K3s is
                      "downloaded".
                    maxLength: 256
                    minLength: 1
                    type: string
                  providerID:
                    description: 'providerID is set by the provider: sandbox:///<namespace>/<name>.'
                    maxLength: 512
                    minLength: 1
                    type: string
                type: object
            type: object
          status:
            description: SandboxMachinePoolStatus is what a pool is.
            minProperties: 1
            properties:
              infrastructureMachineKind:
                description: infrastructureMachineKind says that each machine of the
                  pool is an object of its own.
                maxLength: 63
                minLength: 1
                type: string
              initialization:
                description: initialization tells Cluster API how far the infrastructure
                  is.
                minProperties: 1
                properties:
                  provisioned:
                    description: provisioned is true once the infrastructure is there.
                    type: boolean
                type: object
              ready:
                description: ready is what Cluster API v1.14 reads in the place of
                  initialization.
                type: boolean
              replicas:
                description: replicas is the number of machines.
                format: int32
                type: integer
            type: object
        type: object
    served: true
    storage: true
    subresources:
      status: {}
