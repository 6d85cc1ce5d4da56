package monitoring

import (
	"encoding/json"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/grafana/grafana-foundation-sdk/go/cog"
	"github.com/grafana/grafana-foundation-sdk/go/cog/variants"
	"github.com/grafana/grafana-foundation-sdk/go/dashboard"
	"github.com/grafana/grafana-foundation-sdk/go/prometheus"
	"github.com/grafana/grafana-foundation-sdk/go/stat"
	"github.com/grafana/grafana-foundation-sdk/go/statetimeline"
	"github.com/grafana/grafana-foundation-sdk/go/table"
	"github.com/grafana/grafana-foundation-sdk/go/timeseries"
	"github.com/prometheus/prometheus/promql/parser"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

func TestDashboard_HasTheFieldsThatGrafanaKnows(t *testing.T) {
	known := cog.NewRuntime()
	known.RegisterDataqueryVariant(prometheus.VariantConfig())
	for _, panel := range []variants.PanelcfgConfig{
		stat.VariantConfig(), statetimeline.VariantConfig(), table.VariantConfig(), timeseries.VariantConfig(),
	} {
		known.RegisterPanelcfgVariant(panel)
	}
	// What it returns is a list of errors, which may be empty, but is never nil.
	//nolint:staticcheck // Its successor reads a newer schema, which older Grafana versions don't import.
	err := (&dashboard.Dashboard{}).UnmarshalJSONStrict(read(t, "config/monitoring/dashboard.json"))
	require.EqualError(t, err, "")
}

// panel is what the tests read of one.
type panel struct {
	Type, Title string
	Targets     []struct{ Expr string }
	FieldConfig struct {
		Defaults struct {
			Color      struct{ Mode string }
			Thresholds struct{ Steps []any }
		}
	}
}

func panels(t *testing.T) []panel {
	t.Helper()
	var content struct{ Panels []panel }
	require.NoError(t, json.Unmarshal(read(t, "config/monitoring/dashboard.json"), &content))
	return content.Panels
}

var variables = strings.NewReplacer("$namespace", "default", "$cluster", "example")

// Each selector finds something, so that none has a wrong metric, label or condition.
func TestDashboard_QueriesFindWhatTheyAskFor(t *testing.T) {
	// A condition has a series only for its current status, so both states are needed.
	unhealthy := func(s *state) {
		for i := range s.controlPlane.Status.Conditions {
			c := &s.controlPlane.Status.Conditions[i]
			c.Status = map[metav1.ConditionStatus]metav1.ConditionStatus{"True": "False", "False": "True"}[c.Status]
		}
	}
	machines := []*server{scrape(t, healthy(nil)), scrape(t, healthy(unhealthy))}
	pods := []*server{scrape(t, healthy(hosted())), scrape(t, healthy(hosted(unhealthy)))}
	found := func(servers []*server, selector string) bool {
		return slices.ContainsFunc(servers, func(s *server) bool { return len(s.query(t, selector)) > 0 })
	}
	notHosted := regexp.MustCompile(`EtcdClusterHealthy|SnapshotsUpToDate|capk3s:token_`)
	selectors := 0
	for _, panel := range panels(t) {
		for _, target := range panel.Targets {
			query, err := parser.NewParser(parser.Options{}).ParseExpr(variables.Replace(target.Expr))
			require.NoError(t, err, panel.Title)
			parser.Inspect(query, func(node parser.Node, _ []parser.Node) error {
				if selector, ok := node.(*parser.VectorSelector); ok {
					selectors++
					assert.True(t, found(machines, selector.String()), "%s: %s", panel.Title, selector)
					if !notHosted.MatchString(selector.String()) {
						assert.True(t, found(pods, selector.String()), "hosted: %s: %s", panel.Title, selector)
					}
				}
				return nil
			})
		}
	}
	assert.Greater(t, selectors, 15)
}

// Grafana shows a number in red from 80 on, where a panel doesn't say which colors it has.
func TestDashboard_NumbersAreRedOnlyWhereItSaysSo(t *testing.T) {
	for _, panel := range panels(t) {
		if defaults := panel.FieldConfig.Defaults; panel.Type == "stat" && defaults.Color.Mode != "fixed" {
			assert.NotEmpty(t, defaults.Thresholds.Steps, panel.Title)
		}
	}
}

func TestDashboard_CountsSnapshotsThatAreKnownToBeOverdue(t *testing.T) {
	all := panels(t)
	i := slices.IndexFunc(all, func(p panel) bool { return p.Title == "Snapshots overdue" })
	require.GreaterOrEqual(t, i, 0)
	for _, tt := range []struct {
		status metav1.ConditionStatus
		reason string
		want   int
	}{
		{metav1.ConditionTrue, clusterv1.UpToDateReason, 0},
		{metav1.ConditionUnknown, controlplanev1.ConnectionDownReason, 0},
		{metav1.ConditionFalse, controlplanev1.SnapshotOverdueReason, 1},
	} {
		is := healthy(condition(controlplanev1.SnapshotsUpToDateCondition, tt.status, tt.reason))
		found := scrape(t, is).query(t, all[i].Targets[0].Expr)
		require.Len(t, found, 1, tt.reason)
		assert.Equal(t, tt.want, int(found[0].F), tt.reason)
	}
}

func TestDashboard_DoesNotCountAStoppedHostedClusterAsUnavailable(t *testing.T) {
	all := panels(t)
	i := slices.IndexFunc(all, func(p panel) bool { return p.Title == "Unavailable" })
	require.GreaterOrEqual(t, i, 0)
	for reason, want := range map[string]int{controlplanev1.ScaledToZeroReason: 0, controlplanev1.DataLostReason: 1} {
		is := healthy(hosted(unavailable(reason)))
		found := scrape(t, is).query(t, all[i].Targets[0].Expr)
		require.Len(t, found, 1, reason)
		assert.Equal(t, want, int(found[0].F), reason)
	}
}

func TestDashboard_ShowsTheSameValuesWithEverySetup(t *testing.T) {
	plain := healthy(rollingOut(1))
	crowded := plain.ledBy("first", "second")
	crowded.honorLabels, crowded.kubeStateMetrics = false, true
	want, got := scrape(t, plain), replay(t, since{5 * time.Minute, crowded}, since{time.Minute, crowded.ledBy()})
	for _, panel := range panels(t) {
		for _, target := range panel.Targets {
			if query := variables.Replace(target.Expr); !strings.Contains(query, "job=~") {
				assert.NotEmpty(t, want.query(t, query), panel.Title)
				assert.ElementsMatch(t, want.query(t, query), got.query(t, query), panel.Title)
			}
		}
	}
}

// The panel shows the conditions of its first query in green if they are true, and in orange otherwise.
func TestDashboard_ShowsNoActivityAsHealth(t *testing.T) {
	all := panels(t)
	i := slices.IndexFunc(all, func(p panel) bool { return p.Title == "Conditions" })
	require.GreaterOrEqual(t, i, 0)
	const health, activity = 0, 1
	for conditionType, target := range map[string]int{
		controlplanev1.AvailableCondition: health, controlplanev1.SpecValidCondition: health,
		controlplanev1.RollingOutCondition: activity, controlplanev1.UpdatingInPlaceCondition: activity, controlplanev1.WaitingForConsentCondition: activity,
		"Reconciling": activity, "Stalled": activity,
	} {
		for status, want := range map[metav1.ConditionStatus]float64{metav1.ConditionTrue: 1, metav1.ConditionFalse: 0, metav1.ConditionUnknown: 0} {
			server := scrape(t, healthy(withCondition(conditionType, status)))
			got := map[int]float64{}
			for j, query := range all[i].Targets {
				for _, row := range server.query(t, variables.Replace(query.Expr)) {
					if row.Metric.Get("type") == conditionType {
						got[j] = row.F
					}
				}
			}
			assert.Equal(t, map[int]float64{target: want}, got, "%s=%s", conditionType, status)
		}
	}
}
