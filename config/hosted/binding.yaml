apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: capi-k3s-hosted-control-plane
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: capi-k3s-hosted-control-plane
subjects:
- kind: ServiceAccount
  name: capi-k3s-control-plane-manager
  namespace: capi-k3s-control-plane-system
