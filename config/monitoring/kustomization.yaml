# Monitoring resources for an existing Prometheus Operator installation.
# See https://github.com/capk3s/capk3s/blob/main/docs/monitoring.md.
namespace: capi-k3s-control-plane-system

resources:
- alerts.yaml
- pod-monitor.yaml

generatorOptions:
  disableNameSuffixHash: true

configMapGenerator:
- name: capk3s-kube-state-metrics
  files: [capk3s.yaml=kube-state-metrics.yaml]
  options:
    labels: {kube-state-metrics/custom-resource: "true"}
- name: capk3s-dashboard
  files: [capk3s.json=dashboard.json]
  options:
    labels: {grafana_dashboard: "1"}
