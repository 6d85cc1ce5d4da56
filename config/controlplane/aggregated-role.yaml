# Kubernetes fills this role with the rules of the ClusterRoles that it selects, so those need no binding and no namespace.
# The provider's own role is bound directly, so the provider never waits for the aggregation.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: system-aggregated-manager
aggregationRule:
  clusterRoleSelectors:
  - matchLabels:
      k3s.controlplane.cluster.x-k8s.io/aggregate-to-manager: "true"
  # Infrastructure providers use this label to grant the kubeadm provider access to their kinds. That provider's own role has the
  # label too, and grants more than this provider needs.
  - matchLabels:
      kubeadm.controlplane.cluster.x-k8s.io/aggregate-to-manager: "true"
    matchExpressions:
    - {key: cluster.x-k8s.io/provider, operator: NotIn, values: [control-plane-kubeadm]}
  # The label of hosted-control-plane-rbac.yaml, which users apply before they upgrade the provider.
  - matchLabels:
      controlplane.cluster.x-k8s.io/k3s-aggregate-to-manager: "true"
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: system-aggregated-manager
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: system-aggregated-manager
subjects:
- kind: ServiceAccount
  name: manager
  namespace: system
