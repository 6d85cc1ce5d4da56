about: |
  Existing hosts that the operator reaches over SSH, with a virtual IP from kube-vip. The hosts are KThreesSSHHosts in the pools
  <cluster>-servers and <cluster>-workers. Needs the infrastructure provider k3s, which is alpha.
apiVersion: infrastructure.cluster.x-k8s.io/v1alpha1
cluster:
  kind: KThreesSSHCluster
  template:
    controlPlaneEndpoint:
      host: "${CONTROL_PLANE_ENDPOINT_IP}"
      port: 6443
machine:
  kind: KThreesSSHMachineTemplate
  spec:
    pool: ${CLUSTER_NAME}-servers
  worker:
    pool: ${CLUSTER_NAME}-workers
virtualIP: true
existingHosts: true
examples:
  CONTROL_PLANE_ENDPOINT_IP: 192.0.2.10
