package monitoring

import (
	"encoding/json"
	"regexp"
	"slices"
	"strings"
	"testing"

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

// Each selector finds something, so that none has a wrong metric, label or condition.
func TestDashboard_QueriesFindWhatTheyAskFor(t *testing.T) {
	everything, onlyHosted := scrape(t, healthy(nil), healthy(nil)), scrape(t, healthy(hosted()), healthy(hosted()))
	notHosted := regexp.MustCompile(`EtcdClusterHealthy|SnapshotsUpToDate|_status_token_`)
	variables := strings.NewReplacer("$namespace", "default", "$cluster", "example")
	selectors := 0
	for _, panel := range panels(t) {
		for _, target := range panel.Targets {
			query, err := parser.NewParser(parser.Options{}).ParseExpr(variables.Replace(target.Expr))
			require.NoError(t, err, panel.Title)
			parser.Inspect(query, func(node parser.Node, _ []parser.Node) error {
				if selector, ok := node.(*parser.VectorSelector); ok {
					selectors++
					assert.NotEmpty(t, everything.query(t, selector.String()), "%s: %s", panel.Title, selector)
					if !notHosted.MatchString(selector.String()) {
						assert.NotEmpty(t, onlyHosted.query(t, selector.String()), "hosted: %s: %s", panel.Title, selector)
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
		found := scrape(t, is, is).query(t, all[i].Targets[0].Expr)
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
		found := scrape(t, is, is).query(t, all[i].Targets[0].Expr)
		require.Len(t, found, 1, reason)
		assert.Equal(t, want, int(found[0].F), reason)
	}
}
