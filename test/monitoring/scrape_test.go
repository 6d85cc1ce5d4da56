package monitoring

import (
	"context"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/common/model"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/kube-state-metrics/v2/pkg/customresourcestate"
	"k8s.io/kube-state-metrics/v2/pkg/metric"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/metrics"
	"sigs.k8s.io/yaml"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	_ "github.com/capk3s/capk3s/controlplane/controllers" // registers its metrics
	"github.com/capk3s/capk3s/internal/statemetrics"
)

// sample is a value with the names and values of its labels, one after the other.
type sample struct {
	labels []string
	value  float64
}

// samplesOf returns the result of one scrape of all targets.
func samplesOf(t *testing.T, s state) []sample {
	t.Helper()
	var samples []sample
	for job, up := range s.up {
		samples = append(samples, sample{[]string{model.MetricNameLabel, "up", "job", job}, up})
	}
	for _, pod := range s.leaders {
		for _, exported := range slices.Concat(collectedSamples(t, s), operatorSamples(s)) {
			if i := slices.Index(exported.labels, "namespace"); i >= 0 && !s.honorLabels {
				exported.labels[i] = "exported_namespace"
				exported.labels = append(exported.labels, "namespace", "capi-k3s-control-plane-system")
			}
			samples = append(samples, sample{append(exported.labels, "job", "control-plane-k3s", "pod", pod), exported.value})
		}
	}
	if s.kubeStateMetrics {
		samples = slices.Concat(samples, stateSamples(t, s.object()), stateSamples(t, s.config))
	}
	return samples
}

// collectedSamples are what the operator's collector makes of the objects.
func collectedSamples(t *testing.T, s state) []sample {
	t.Helper()
	registry := prometheus.NewRegistry()
	registry.MustRegister(statemetrics.Collector{Reader: cached{state: s}, Shard: statemetrics.Shard{WatchFilterValue: s.shard}})
	families, err := registry.Gather()
	require.NoError(t, err)
	var samples []sample
	for _, family := range families {
		for _, m := range family.GetMetric() {
			names := []string{model.MetricNameLabel, family.GetName()}
			for _, label := range m.GetLabel() {
				names = append(names, label.GetName(), label.GetValue())
			}
			samples = append(samples, sample{names, m.GetGauge().GetValue()})
		}
	}
	return samples
}

// cached lists the objects of a state.
type cached struct {
	client.Reader
	state
}

func (c cached) List(_ context.Context, list client.ObjectList, _ ...client.ListOption) error {
	if c.empty {
		return nil
	}
	switch list := list.(type) {
	case *controlplanev1.KThreesControlPlaneList:
		if c.hosted == nil {
			list.Items = append(list.Items, *c.controlPlane)
		}
	case *controlplanev1.KThreesHostedControlPlaneList:
		if c.hosted != nil {
			list.Items = append(list.Items, *c.hosted)
		}
	case *bootstrapv1.KThreesConfigList:
		list.Items = append(list.Items, *c.config)
	}
	return nil
}

// stateSamples are what kube-state-metrics makes of an object.
func stateSamples(t *testing.T, obj client.Object) []sample {
	t.Helper()
	config := customresourcestate.Metrics{}
	require.NoError(t, yaml.Unmarshal(read(t, "config/monitoring/kube-state-metrics.yaml"), &config))
	content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(obj)
	require.NoError(t, err)
	var samples []sample
	for _, resource := range config.Spec.Resources {
		if schema.GroupVersionKind(resource.GroupVersionKind) != obj.GetObjectKind().GroupVersionKind() {
			continue
		}
		for i := range resource.Metrics { // as when kube-state-metrics reads its file
			each := &resource.Metrics[i].Each
			each.Type = metric.Type(strings.ToLower(string(each.Type)))
		}
		factory, err := customresourcestate.NewCustomResourceMetrics(resource)
		require.NoError(t, err)
		for _, family := range factory.MetricFamilyGenerators() {
			for _, m := range family.Generate(&unstructured.Unstructured{Object: content}).Metrics {
				names := []string{model.MetricNameLabel, family.Name}
				for i, key := range m.LabelKeys {
					names = append(names, key, m.LabelValues[i])
				}
				samples = append(samples, sample{names, m.Value})
			}
		}
	}
	require.NotEmpty(t, samples, "kube-state-metrics reads no %s", obj.GetObjectKind().GroupVersionKind())
	return samples
}

// description is what a registered metric says of itself, and has no other way to be asked for.
var description = regexp.MustCompile(`^Desc{fqName: "(\w+)".* variableLabels: {([\w,]*)}}$`)

// absent is the value of an operator's metric that has no series.
const absent = -1

// operatorSamples has one series of each metric that the controllers set. It is about the control plane if it has those labels.
func operatorSamples(s state) []sample {
	about := map[string]string{"namespace": "default", "name": "servers", "cluster_name": "example"}
	descriptions := make(chan *prometheus.Desc)
	go func() {
		defer close(descriptions)
		metrics.Registry.(*prometheus.Registry).Describe(descriptions)
	}()
	var samples []sample
	for d := range descriptions {
		match := description.FindStringSubmatch(d.String())
		if match == nil || s.values[match[1]] == absent {
			continue
		}
		if s.empty && strings.Contains(match[2], "cluster_name") {
			continue
		}
		names := []string{model.MetricNameLabel, match[1]}
		for _, label := range strings.FieldsFunc(match[2], func(r rune) bool { return r == ',' }) {
			value, known := about[label]
			if !known {
				value = "any"
			}
			names = append(names, label, value)
		}
		value, isSet := s.values[match[1]]
		if !isSet {
			value = 1
		}
		samples = append(samples, sample{names, value})
	}
	return samples
}

// read returns a file of the repository.
func read(t *testing.T, path string) []byte {
	t.Helper()
	content, err := os.ReadFile(filepath.Join("../..", path))
	require.NoError(t, err)
	return content
}
