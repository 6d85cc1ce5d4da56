package controllers

import (
	"slices"

	"github.com/prometheus/client_golang/prometheus"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/metrics"

	"github.com/capk3s/capk3s/internal/remote/etcdprobe"
)

var (
	etcdSize  = newEtcdGauge("capk3s_etcd_database_size_bytes", "Size of the database file of the etcd member that is closest to its quota.")
	etcdInUse = newEtcdGauge("capk3s_etcd_database_in_use_bytes", "Part of that member's database file that a defragmentation would keep.")
	etcdQuota = newEtcdGauge("capk3s_etcd_database_quota_bytes", "Quota of that member's database file. It is absent if the quota is disabled.")
	etcdAlarm = newEtcdGauge("capk3s_etcd_alarm", "Whether an etcd alarm is active.", "alarm")
)

func newEtcdGauge(name, help string, labels ...string) *prometheus.GaugeVec {
	gauge := prometheus.NewGaugeVec(prometheus.GaugeOpts{Name: name, Help: help}, append([]string{"namespace", "name", "cluster_name"}, labels...))
	metrics.Registry.MustRegister(gauge)
	return gauge
}

// updateEtcdMetrics keeps the previous values if no member is healthy, so that an alert continues when a full etcd stops K3s.
func updateEtcdMetrics(s *scope) {
	if s.probes.Count(etcdprobe.Healthy) == 0 {
		if s.etcd().Fallback() != "" {
			// The cluster works, but the values would never be updated.
			deleteEtcdMetrics(client.ObjectKeyFromObject(s.ControlPlane))
		}
		return
	}
	labels := []string{s.ControlPlane.Namespace, s.ControlPlane.Name, s.Cluster.Name}
	fullest := s.probes.Fullest()
	etcdSize.WithLabelValues(labels...).Set(float64(fullest.Size))
	etcdInUse.WithLabelValues(labels...).Set(float64(fullest.InUse))
	if fullest.Quota > 0 {
		etcdQuota.WithLabelValues(labels...).Set(float64(fullest.Quota))
	} else {
		etcdQuota.DeleteLabelValues(labels...)
	}
	for _, alarm := range etcdprobe.AlarmNames() {
		active := 0.0
		if slices.Contains(s.probes.Alarms(), alarm) {
			active = 1
		}
		etcdAlarm.WithLabelValues(append(labels, alarm)...).Set(active)
	}
}

func deleteEtcdMetrics(controlPlane client.ObjectKey) {
	for _, gauge := range []*prometheus.GaugeVec{etcdSize, etcdInUse, etcdQuota, etcdAlarm} {
		gauge.DeletePartialMatch(prometheus.Labels{"namespace": controlPlane.Namespace, "name": controlPlane.Name})
	}
}
