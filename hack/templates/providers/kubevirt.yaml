about: |
  KubeVirt virtual machines in the management cluster, with disks created by the Containerized Data Importer. The
  infrastructure provider sets the provider IDs.
apiVersion: infrastructure.cluster.x-k8s.io/v1alpha1
cluster:
  kind: KubevirtCluster
  spec:
    controlPlaneServiceTemplate:
      spec:
        type: ${KUBEVIRT_SERVICE_TYPE:=ClusterIP} # With LoadBalancer, the endpoint can be reached from outside.
machine:
  kind: KubevirtMachineTemplate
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
                  storage: ${KUBEVIRT_CONTROL_PLANE_DISK_SIZE:=20Gi}
        template:
          spec:
            evictionStrategy: External # The infrastructure provider drains the Node first.
            domain:
              cpu:
                cores: ${KUBEVIRT_CONTROL_PLANE_CORES:=2}
              memory:
                guest: ${KUBEVIRT_CONTROL_PLANE_MEMORY_SIZE:=4Gi}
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
class:
  revisions: {machines: 2}
