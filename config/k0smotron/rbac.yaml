# Before k0smotron's infrastructure provider sets the provider ID of a Node, it reads the Cluster's control plane and its CRD from
# its cache. Its own role allows neither.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: capi-k3s-k0smotron
rules:
- apiGroups: [controlplane.cluster.x-k8s.io]
  resources: [kthreescontrolplanes, kthreeshostedcontrolplanes]
  verbs: [get, list, watch]
- apiGroups: [apiextensions.k8s.io]
  resources: [customresourcedefinitions]
  verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: capi-k3s-k0smotron
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: capi-k3s-k0smotron
subjects:
- kind: ServiceAccount
  name: k0smotron-controller-manager-infrastructure
  namespace: k0smotron
