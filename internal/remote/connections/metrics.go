package connections

import (
	"errors"
	"fmt"

	"github.com/prometheus/client_golang/prometheus"
	"sigs.k8s.io/controller-runtime/pkg/client"
	ctrlmetrics "sigs.k8s.io/controller-runtime/pkg/metrics"
)

// The values of the status label.
const (
	probeSucceeded = "success"
	probeFailed    = "error"
)

// metrics are the collectors of Cluster API's cluster cache.
type metrics struct {
	connected, healthy *prometheus.GaugeVec
	probes             *prometheus.CounterVec
}

// registerMetrics returns the collectors that package clustercache registers when it is imported. The registry returns an existing
// collector only for an identical name, help text and set of labels.
func registerMetrics() (metrics, error) {
	const name, namespace = "cluster_name", "cluster_namespace"
	connected, connectedErr := register(prometheus.NewGaugeVec(prometheus.GaugeOpts{
		Name: "capi_cluster_cache_connection_up", Help: "Whether the connection to the cluster is up.",
	}, []string{name, namespace}))
	healthy, healthyErr := register(prometheus.NewGaugeVec(prometheus.GaugeOpts{
		Name: "capi_cluster_cache_healthcheck", Help: "Result of the last clustercache healthcheck for a cluster.",
	}, []string{name, namespace}))
	probes, probesErr := register(prometheus.NewCounterVec(prometheus.CounterOpts{
		Name: "capi_cluster_cache_healthchecks_total", Help: "Results of all clustercache healthchecks.",
	}, []string{name, namespace, "status"}))
	return metrics{connected: connected, healthy: healthy, probes: probes}, errors.Join(connectedErr, healthyErr, probesErr)
}

func register[C prometheus.Collector](collector C) (C, error) {
	err := ctrlmetrics.Registry.Register(collector)
	if registered, ok := errors.AsType[prometheus.AlreadyRegisteredError](err); ok {
		if existing, ok := registered.ExistingCollector.(C); ok {
			return existing, nil
		}
	}
	if err != nil {
		return collector, fmt.Errorf("registering the connection metrics: %w", err)
	}
	return collector, nil
}

func (m metrics) recordConnection(cluster client.ObjectKey, connected bool) {
	value := 0.0
	if connected {
		value = 1
	}
	m.connected.WithLabelValues(cluster.Name, cluster.Namespace).Set(value)
}

func (m metrics) recordProbe(cluster client.ObjectKey, succeeded bool) {
	value, status := 0.0, probeFailed
	if succeeded {
		value, status = 1, probeSucceeded
	}
	m.healthy.WithLabelValues(cluster.Name, cluster.Namespace).Set(value)
	m.probes.WithLabelValues(cluster.Name, cluster.Namespace, status).Inc()
}

func (m metrics) delete(cluster client.ObjectKey) {
	m.connected.DeleteLabelValues(cluster.Name, cluster.Namespace)
	m.healthy.DeleteLabelValues(cluster.Name, cluster.Namespace)
	m.probes.DeleteLabelValues(cluster.Name, cluster.Namespace, probeSucceeded)
	m.probes.DeleteLabelValues(cluster.Name, cluster.Namespace, probeFailed)
}
