package monitoring

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/common/model"
	"github.com/prometheus/prometheus/model/labels"
	"github.com/prometheus/prometheus/promql"
	"github.com/prometheus/prometheus/storage"
	"github.com/prometheus/prometheus/util/annotations"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/kube-state-metrics/v2/pkg/customresourcestate"
	"k8s.io/kube-state-metrics/v2/pkg/metric"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/metrics"
	"sigs.k8s.io/yaml"

	_ "github.com/capk3s/capk3s/controlplane/controllers" // registers its metrics
)

// history is how long everything was scraped before now, once a minute.
const history = 2 * time.Hour

// sample is a value with the names and values of its labels, one after the other.
type sample struct {
	labels []string
	value  float64
}

// scrape returns the series of a state, and until ten minutes ago of the one before it.
func scrape(t *testing.T, was, is state) seriesSet {
	t.Helper()
	before, after := samplesOf(t, was), samplesOf(t, is)
	scraped := map[string]*promql.Series{}
	for at := now.Add(-history); !at.After(now); at = at.Add(time.Minute) {
		current := after
		if now.Sub(at) > 10*time.Minute {
			current = before
		}
		for _, s := range current {
			key := strings.Join(s.labels, " ")
			if scraped[key] == nil {
				scraped[key] = &promql.Series{Metric: labels.FromStrings(s.labels...)}
			}
			scraped[key].Floats = append(scraped[key].Floats, promql.FPoint{T: at.UnixMilli(), F: s.value})
		}
	}
	var series seriesSet
	for _, s := range scraped {
		series = append(series, promql.NewStorageSeries(*s))
	}
	return series
}

func samplesOf(t *testing.T, s state) []sample {
	t.Helper()
	samples := append(stateSamples(t, s.object()), stateSamples(t, s.config)...)
	for job, up := range s.up {
		samples = append(samples, sample{[]string{model.MetricNameLabel, "up", "job", job}, up})
		samples = append(samples, operatorSamples(job, s.values)...)
	}
	return samples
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

// operatorSamples has one of each metric that the operator registers, about the control plane where it is about one.
func operatorSamples(job string, values map[string]float64) []sample {
	about := map[string]string{"namespace": "default", "name": "servers", "cluster_name": "example"}
	descriptions := make(chan *prometheus.Desc)
	go func() {
		defer close(descriptions)
		metrics.Registry.(*prometheus.Registry).Describe(descriptions)
	}()
	var samples []sample
	for d := range descriptions {
		match := description.FindStringSubmatch(d.String())
		if match == nil || values[match[1]] == absent {
			continue
		}
		names := []string{model.MetricNameLabel, match[1], "job", job}
		for _, label := range strings.FieldsFunc(match[2], func(r rune) bool { return r == ',' }) {
			value, known := about[label]
			if !known {
				value = "any"
			}
			names = append(names, label, value)
		}
		value, isSet := values[match[1]]
		if !isSet {
			value = 1
		}
		samples = append(samples, sample{names, value})
	}
	return samples
}

// seriesSet is what Prometheus has stored.
type seriesSet []storage.Series

// query evaluates an expression as Prometheus does.
func (s seriesSet) query(t *testing.T, expression string) promql.Vector {
	t.Helper()
	stored := &storage.MockQueryable{MockQuerier: &storage.MockQuerier{
		SelectMockFunction: func(_ bool, _ *storage.SelectHints, matchers ...*labels.Matcher) storage.SeriesSet {
			found := &selection{}
			for _, series := range s {
				if matches(series.Labels(), matchers) {
					found.series = append(found.series, series)
				}
			}
			return found
		},
	}}
	engine := promql.NewEngine(promql.EngineOpts{MaxSamples: 1_000_000, Timeout: time.Minute})
	query, err := engine.NewInstantQuery(t.Context(), stored, nil, expression, now)
	require.NoError(t, err, expression)
	defer query.Close()
	vector, err := query.Exec(t.Context()).Vector()
	require.NoError(t, err, expression)
	return vector
}

func matches(of labels.Labels, matchers []*labels.Matcher) bool {
	for _, m := range matchers {
		if !m.Matches(of.Get(m.Name)) {
			return false
		}
	}
	return true
}

// selection iterates over the series that a selector finds.
type selection struct {
	series []storage.Series
	next   int
}

func (s *selection) Next() bool                        { s.next++; return s.next <= len(s.series) }
func (s *selection) At() storage.Series                { return s.series[s.next-1] }
func (s *selection) Err() error                        { return nil }
func (s *selection) Warnings() annotations.Annotations { return nil }

// read returns a file of the repository.
func read(t *testing.T, path string) []byte {
	t.Helper()
	content, err := os.ReadFile(filepath.Join("../..", path))
	require.NoError(t, err)
	return content
}
