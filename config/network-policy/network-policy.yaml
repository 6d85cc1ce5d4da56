# Optional policies that keep other Pods away from the providers' webhook port.
# See https://github.com/capk3s/capk3s/blob/main/docs/SECURITY.md#any-pod-of-the-management-cluster
#
# API_SERVER_CIDR must contain the source addresses with which the API servers reach Pods. Otherwise objects cannot be converted.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: capi-k3s-bootstrap-manager
  namespace: capi-k3s-bootstrap-system
spec:
  podSelector:
    matchLabels:
      cluster.x-k8s.io/provider: bootstrap-k3s
  policyTypes: [Ingress]
  ingress:
  - ports: [{port: healthz}, {port: metrics}] # The metrics endpoint authenticates its clients.
  - ports: [{port: webhook}]
    from:
    - ipBlock:
        cidr: ${API_SERVER_CIDR}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: capi-k3s-control-plane-manager
  namespace: capi-k3s-control-plane-system
spec:
  podSelector:
    matchLabels:
      cluster.x-k8s.io/provider: control-plane-k3s
  policyTypes: [Ingress]
  ingress:
  - ports: [{port: healthz}, {port: metrics}] # The metrics endpoint authenticates its clients.
  - ports: [{port: webhook}]
    from:
    - ipBlock:
        cidr: ${API_SERVER_CIDR}
    - namespaceSelector: # Cluster API calls the hooks for in-place updates.
        matchLabels:
          cluster.x-k8s.io/provider: cluster-api
      podSelector:
        matchLabels:
          cluster.x-k8s.io/provider: cluster-api
