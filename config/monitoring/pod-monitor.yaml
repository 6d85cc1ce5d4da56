# Scrapes the pods of both providers. Their metrics endpoints require an authorized token.
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: capk3s
spec:
  namespaceSelector:
    matchNames: [capi-k3s-bootstrap-system, capi-k3s-control-plane-system, capi-k3s-infrastructure-system]
  selector:
    matchExpressions:
    - {key: cluster.x-k8s.io/provider, operator: In, values: [bootstrap-k3s, control-plane-k3s, infrastructure-k3s]}
  jobLabel: cluster.x-k8s.io/provider
  podMetricsEndpoints:
  - port: metrics
    scheme: https
    honorLabels: true # Keep the labels that identify the control plane of a metric.
    tlsConfig:
      insecureSkipVerify: true # The metrics endpoint's certificate is self-signed.
    authorization:
      credentials: {name: capk3s-metrics-reader, key: token}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: capk3s-metrics-reader
---
apiVersion: v1
kind: Secret
metadata:
  name: capk3s-metrics-reader
  annotations:
    kubernetes.io/service-account.name: capk3s-metrics-reader
type: kubernetes.io/service-account-token
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: capk3s-metrics-reader
rules:
- nonResourceURLs: [/metrics]
  verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: capk3s-metrics-reader
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: capk3s-metrics-reader
subjects:
- kind: ServiceAccount
  name: capk3s-metrics-reader
  namespace: capi-k3s-control-plane-system
---
# Lets kube-state-metrics read the K3s kinds. Cluster API's configuration aggregates roles with this label.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: capk3s-kube-state-metrics
  labels:
    kube-state-metrics/aggregate-to-manager: "true"
rules:
- apiGroups: [bootstrap.cluster.x-k8s.io]
  resources: [kthreesconfigs]
  verbs: [list, watch]
- apiGroups: [controlplane.cluster.x-k8s.io]
  resources: [kthreescontrolplanes, kthreeshostedcontrolplanes]
  verbs: [list, watch]
