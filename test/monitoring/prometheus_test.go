package monitoring

import (
	"log/slog"
	"math"
	"slices"
	"testing"
	"time"

	monitoringv1 "github.com/prometheus-operator/prometheus-operator/pkg/apis/monitoring/v1"
	"github.com/prometheus/common/model"
	"github.com/prometheus/prometheus/model/labels"
	"github.com/prometheus/prometheus/model/rulefmt"
	"github.com/prometheus/prometheus/model/value"
	"github.com/prometheus/prometheus/promql"
	"github.com/prometheus/prometheus/promql/parser"
	"github.com/prometheus/prometheus/storage"
	"github.com/prometheus/prometheus/util/annotations"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"
)

const (
	// history is long enough for every alert to fire.
	history = 2 * time.Hour

	// interval is the time between two scrapes, and between two evaluations of the rules.
	interval = time.Minute
)

var engine = promql.NewEngine(promql.EngineOpts{MaxSamples: 1_000_000, Timeout: time.Minute})

// server stores series and evaluates the rules with Prometheus' query engine. It stands in for Prometheus' storage and rule
// manager, whose packages have many more dependencies.
type server struct {
	// series holds the stored series by metric name and labels.
	series map[string]map[string]*promql.Series
	// written holds the series that each scrape or rule wrote last time.
	written map[string][]*promql.Series
	// activeSince holds the start of the timer of each pending or firing alert, by its labels.
	activeSince map[string]time.Time
	// fired holds the firing alerts, in the order of their rules.
	fired []labels.Labels
}

// since is a state that began some time ago, and lasted until the next state.
type since struct {
	ago   time.Duration
	state state
}

// scrape returns a server that has scraped a state once.
func scrape(t *testing.T, s state) *server {
	t.Helper()
	return replay(t, since{0, s})
}

// replay returns a server that has scraped the states, from the oldest to the current one.
func replay(t *testing.T, states ...since) *server {
	t.Helper()
	s := &server{series: map[string]map[string]*promql.Series{}, written: map[string][]*promql.Series{}}
	all := rules(t)
	var scraped promql.Vector
	for at := now.Add(-states[0].ago); !at.After(now); at = at.Add(interval) {
		for ; len(states) > 0 && states[0].ago >= now.Sub(at); states = states[1:] {
			scraped = nil
			for _, sample := range samplesOf(t, states[0].state) {
				scraped = append(scraped, promql.Sample{Metric: labels.FromStrings(sample.labels...).WithoutEmpty(), F: sample.value})
			}
		}
		s.write(t, "scrape", scraped, at)
		s.evaluate(t, all, at)
	}
	return s
}

// evaluate evaluates the rules in order.
func (s *server) evaluate(t *testing.T, rules []rulefmt.Rule, at time.Time) {
	t.Helper()
	previous := s.activeSince
	s.activeSince, s.fired = map[string]time.Time{}, nil
	for _, rule := range rules {
		result := s.queryAt(t, rule.Expr, at)
		for i := range result {
			builder := labels.NewBuilder(result[i].Metric).Set(model.MetricNameLabel, rule.Record)
			if rule.Alert != "" {
				alert := builder.Set(labels.AlertName, rule.Alert).Labels()
				start, wasActive := previous[alert.String()]
				if !wasActive {
					start = at
				}
				s.activeSince[alert.String()] = start
				builder.Set(model.MetricNameLabel, "ALERTS").Set("alertstate", "pending")
				if at.Sub(start) >= time.Duration(rule.For) {
					builder.Set("alertstate", "firing")
					s.fired = append(s.fired, alert)
				}
			}
			result[i].Metric = builder.Labels()
		}
		s.write(t, rule.Record+rule.Alert, result, at)
	}
}

// write stores samples, and marks those series as stale that the same source wrote only last time.
func (s *server) write(t *testing.T, source string, samples promql.Vector, at time.Time) {
	t.Helper()
	require.False(t, samples.ContainsSameLabelset(), "%s has duplicate series", source)
	var written []*promql.Series
	for _, sample := range samples {
		name, key := sample.Metric.Get(model.MetricNameLabel), string(sample.Metric.Bytes(nil))
		if s.series[name] == nil {
			s.series[name] = map[string]*promql.Series{}
		}
		if s.series[name][key] == nil {
			s.series[name][key] = &promql.Series{Metric: sample.Metric}
		}
		series := s.series[name][key]
		series.Floats = append(series.Floats, promql.FPoint{T: at.UnixMilli(), F: sample.F})
		written = append(written, series)
	}
	for _, series := range s.written[source] {
		if series.Floats[len(series.Floats)-1].T < at.UnixMilli() {
			series.Floats = append(series.Floats, promql.FPoint{T: at.UnixMilli(), F: math.Float64frombits(value.StaleNaN)})
		}
	}
	s.written[source] = written
}

// firing returns the name of each firing alert.
func (s *server) firing() []string {
	var names []string
	for _, alert := range s.fired {
		names = append(names, alert.Get(labels.AlertName))
	}
	return names
}

// firingOf returns the labels of each firing alert with a name.
func (s *server) firingOf(name string) []labels.Labels {
	return slices.DeleteFunc(slices.Clone(s.fired), func(alert labels.Labels) bool { return alert.Get(labels.AlertName) != name })
}

// query evaluates an expression now.
func (s *server) query(t *testing.T, expression string) promql.Vector {
	t.Helper()
	return s.queryAt(t, expression, now)
}

func (s *server) queryAt(t *testing.T, expression string, at time.Time) promql.Vector {
	t.Helper()
	stored := &storage.MockQueryable{MockQuerier: &storage.MockQuerier{SelectMockFunction: s.selectSeries}}
	query, err := engine.NewInstantQuery(t.Context(), stored, nil, expression, at)
	require.NoError(t, err, expression)
	defer query.Close()
	vector, err := query.Exec(t.Context()).Vector()
	require.NoError(t, err, expression)
	return vector
}

func (s *server) selectSeries(_ bool, _ *storage.SelectHints, matchers ...*labels.Matcher) storage.SeriesSet {
	byName := matchers[slices.IndexFunc(matchers, func(m *labels.Matcher) bool { return m.Name == model.MetricNameLabel })]
	found := &selection{}
	for name, all := range s.series {
		if !byName.Matches(name) {
			continue
		}
		for _, series := range all {
			if labels.Selector(matchers).Matches(series.Metric) {
				found.series = append(found.series, promql.NewStorageSeries(*series))
			}
		}
	}
	return found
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

// rules are the rules as Prometheus reads them, which also checks their expressions and templates.
func rules(t *testing.T) []rulefmt.Rule {
	t.Helper()
	resource := monitoringv1.PrometheusRule{}
	require.NoError(t, yaml.UnmarshalStrict(read(t, "config/monitoring/alerts.yaml"), &resource))
	spec, err := yaml.Marshal(resource.Spec)
	require.NoError(t, err)
	groups, errs := rulefmt.Parse(spec, false, model.UTF8Validation, parser.NewParser(parser.Options{}), slog.New(slog.DiscardHandler))
	require.Empty(t, errs)
	require.Len(t, groups.Groups, 1, "only the rules of one group are evaluated in order")
	return groups.Groups[0].Rules
}
