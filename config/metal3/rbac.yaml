# Before CAPM3 releases the host of a server, it reads the Machine's control plane. Its own role covers only
# KubeadmControlPlanes. The read is uncached, so it needs neither list nor watch.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: capi-k3s-metal3
rules:
- apiGroups: [controlplane.cluster.x-k8s.io]
  resources: [kthreescontrolplanes]
  verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: capi-k3s-metal3
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: capi-k3s-metal3
subjects:
- kind: ServiceAccount
  name: capm3-manager
  namespace: capm3-system
