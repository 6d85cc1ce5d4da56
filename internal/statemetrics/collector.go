// Package statemetrics exports the state of the control planes and the expiry of the machines' certificates, which the alerts and
// the dashboard in config/monitoring read.
//
// The series are computed from the cache at each scrape, and not in a reconcile. They therefore cover paused control planes, and
// end with their object. Their names differ from those of kube-state-metrics, because a second source of a series would double
// the sums of existing queries and fail their joins.
package statemetrics

import (
	"context"
	"errors"
	"path"
	"slices"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/spec/renewal"
)

var (
	shardInfo = prometheus.NewDesc("capk3s_shard_info",
		"1 while this process exports all control planes of its shard.", []string{"shard"}, nil)
	certificatesExpiry = prometheus.NewDesc("capk3s_machine_certificates_expiry_timestamp_seconds",
		"Earliest expiry of the certificates of a cluster's machines that do not renew them, as Unix time.", []string{"namespace", "cluster_name"}, nil)

	info          = controlPlaneDesc("capk3s_control_plane_info", "1 for each control plane.", "version", "shard")
	condition     = controlPlaneDesc("capk3s_control_plane_condition", "1 for each condition of a control plane.", "type", "status", "reason")
	replicas      = controlPlaneDesc("capk3s_control_plane_replicas", "Number of servers, by state: desired, current, ready or up_to_date.", "state")
	tokenCreated  = controlPlaneDesc("capk3s_token_created_timestamp_seconds", "Unix time at which the join tokens were created.")
	rotationPhase = controlPlaneDesc("capk3s_token_rotation_phase", "1 for the phase of the running or most recent token rotation.", "phase")
)

func controlPlaneDesc(name, help string, labels ...string) *prometheus.Desc {
	return prometheus.NewDesc(name, help, append([]string{"namespace", "name", "cluster_name", "kind"}, labels...), nil)
}

// Shard selects the objects that a process reconciles. The zero value selects all objects.
type Shard struct {
	// Namespace and WatchFilterValue are the values of --namespace and --watch-filter.
	Namespace, WatchFilterValue string
}

// label returns the value of the shard label, which is the same for all replicas of a shard.
func (s Shard) label() string { return path.Join(s.Namespace, s.WatchFilterValue) }

func (s Shard) listOptions() *client.ListOptions {
	options := &client.ListOptions{Namespace: s.Namespace, UnsafeDisableDeepCopy: new(true)}
	if s.WatchFilterValue != "" {
		client.MatchingLabels{clusterv1.WatchLabel: s.WatchFilterValue}.ApplyToList(options)
	}
	return options
}

// Collector is the [prometheus.Collector] of a shard's objects.
type Collector struct {
	// Reader is read at each scrape, so it must neither block nor send requests. [Exporter] ensures that.
	Reader client.Reader
	Shard  Shard
}

// Describe implements [prometheus.Collector].
func (Collector) Describe(out chan<- *prometheus.Desc) {
	for _, desc := range []*prometheus.Desc{shardInfo, certificatesExpiry, info, condition, replicas, tokenCreated, rotationPhase} {
		out <- desc
	}
}

// Collect implements [prometheus.Collector]. It fails the scrape if a list fails, because the rules take a control plane that is
// missing from a successful scrape for deleted.
func (c Collector) Collect(out chan<- prometheus.Metric) {
	ctx, options := context.Background(), c.Shard.listOptions()
	var (
		controlPlanes controlplanev1.KThreesControlPlaneList
		hosted        controlplanev1.KThreesHostedControlPlaneList
		configs       bootstrapv1.KThreesConfigList
	)
	err := errors.Join(c.Reader.List(ctx, &controlPlanes, options), c.Reader.List(ctx, &hosted, options), c.Reader.List(ctx, &configs, options))
	if err != nil {
		out <- prometheus.NewInvalidMetric(shardInfo, err)
		return
	}
	shard := c.Shard.label()
	series{out: out}.gauge(shardInfo, 1, shard)
	for i := range controlPlanes.Items {
		spec, status := &controlPlanes.Items[i].Spec, &controlPlanes.Items[i].Status
		s := seriesOf(&controlPlanes.Items[i], controlplanev1.KThreesControlPlaneKind, out)
		s.gauge(info, 1, spec.Version, shard)
		s.conditions(status.Conditions)
		s.replicas(spec.Replicas, status.Replicas, status.ReadyReplicas, status.UpToDateReplicas)
		s.token(&status.Token)
	}
	for i := range hosted.Items {
		spec, status := &hosted.Items[i].Spec, &hosted.Items[i].Status
		s := seriesOf(&hosted.Items[i], controlplanev1.KThreesHostedControlPlaneKind, out)
		s.gauge(info, 1, spec.Version, shard)
		s.conditions(status.Conditions)
		s.replicas(spec.Replicas, status.Replicas, status.ReadyReplicas, status.UpToDateReplicas)
	}
	for cluster, expiry := range earliestExpiries(configs.Items) {
		series{out: out}.gauge(certificatesExpiry, float64(expiry.Unix()), cluster.Namespace, cluster.Name)
	}
}

// earliestExpiries returns, for each Cluster, when the first certificates expire that no machine renews.
func earliestExpiries(configs []bootstrapv1.KThreesConfig) map[client.ObjectKey]time.Time {
	expiries := map[client.ObjectKey]time.Time{}
	for i := range configs {
		config := &configs[i]
		expiry, err := time.Parse(time.RFC3339, config.Annotations[clusterv1.MachineCertificatesExpiryDateAnnotation])
		if err != nil || config.Annotations[renewal.Annotation] == "true" {
			continue
		}
		cluster := client.ObjectKey{Namespace: config.Namespace, Name: config.Labels[clusterv1.ClusterNameLabel]}
		if earliest, found := expiries[cluster]; !found || expiry.Before(earliest) {
			expiries[cluster] = expiry
		}
	}
	return expiries
}

// series sends gauges whose first labels have the same values.
type series struct {
	out    chan<- prometheus.Metric
	labels []string
}

// seriesOf returns the series of a control plane. Their cluster_name is empty until a Cluster owns it.
func seriesOf(controlPlane metav1.Object, kind string, out chan<- prometheus.Metric) series {
	cluster := ""
	for _, owner := range controlPlane.GetOwnerReferences() {
		if owner.Kind == clusterv1.ClusterKind {
			cluster = owner.Name
		}
	}
	return series{out: out, labels: []string{controlPlane.GetNamespace(), controlPlane.GetName(), cluster, kind}}
}

// gauge omits a series whose labels are not valid UTF-8, so that one object cannot fail the scrape.
func (s series) gauge(desc *prometheus.Desc, value float64, labels ...string) {
	if metric, err := prometheus.NewConstMetric(desc, prometheus.GaugeValue, value, slices.Concat(s.labels, labels)...); err == nil {
		s.out <- metric
	}
}

// conditions exports only the first condition of each type. An older API version may have stored duplicates, which would fail the
// scrape. Messages are not exported, because their values are unbounded.
func (s series) conditions(conditions []metav1.Condition) {
	for i, c := range conditions {
		if !slices.ContainsFunc(conditions[:i], func(earlier metav1.Condition) bool { return earlier.Type == c.Type }) {
			s.gauge(condition, 1, c.Type, string(c.Status), c.Reason)
		}
	}
}

func (s series) replicas(desired, current, ready, upToDate *int32) {
	if desired != nil {
		s.gauge(replicas, float64(*desired), "desired")
	}
	s.gauge(replicas, float64(ptr.Deref(current, 0)), "current")
	s.gauge(replicas, float64(ptr.Deref(ready, 0)), "ready")
	s.gauge(replicas, float64(ptr.Deref(upToDate, 0)), "up_to_date")
}

func (s series) token(token *controlplanev1.TokenStatus) {
	if !token.CreatedAt.IsZero() {
		s.gauge(tokenCreated, float64(token.CreatedAt.Unix()))
	}
	if token.Rotation.Phase != "" {
		s.gauge(rotationPhase, 1, string(token.Rotation.Phase))
	}
}
