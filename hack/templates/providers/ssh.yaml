about: |
  Deprecated: use the flavor existing-hosts.
  Existing hosts that k0smotron reaches over SSH, with a virtual IP from kube-vip. The hosts are PooledRemoteMachines in the pools
  <cluster>-servers and <cluster>-workers. The infrastructure provider sets the provider IDs. Needs k0smotron v2.1 or later.
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
cluster:
  kind: RemoteCluster
  spec:
    controlPlaneEndpoint:
      host: "${CONTROL_PLANE_ENDPOINT_IP}"
      port: 6443
machine:
  kind: RemoteMachineTemplate
  spec:
    pool: ${CLUSTER_NAME}-servers
  worker:
    pool: ${CLUSTER_NAME}-workers
virtualIP: true
existingHosts: true
