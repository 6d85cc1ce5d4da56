# This role is empty until hosted-control-plane-rbac.yaml is applied. That file then needs no binding, and no namespace.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: system-hosted
aggregationRule:
  clusterRoleSelectors:
  - matchLabels:
      controlplane.cluster.x-k8s.io/k3s-aggregate-to-manager: "true"
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: system-hosted
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: system-hosted
subjects:
- kind: ServiceAccount
  name: manager
  namespace: system
