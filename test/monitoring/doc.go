// Package monitoring tests config/monitoring and the health check of docs/gitops.md with the code of the programs that
// read them: kube-state-metrics, Prometheus, and the language of Argo CD.
package monitoring
