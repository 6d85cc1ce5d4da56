about: |
  Existing hosts that the operator reaches over SSH, with a virtual IP from kube-vip. The hosts are KThreesSSHHosts in the pools
  <cluster>-servers and <cluster>-workers. Needs the infrastructure provider k3s, which is alpha.
apiVersion: infrastructure.cluster.x-k8s.io/v1alpha1
machine:
  kind: KThreesSSHMachineTemplate
  spec:
    pool: ${CLUSTER_NAME}-servers
  worker:
    pool: ${CLUSTER_NAME}-workers
virtualIP: true
existingHosts: true
