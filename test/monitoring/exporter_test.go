package monitoring

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

var etcdAlarm = condition(controlplanev1.EtcdClusterHealthyCondition, metav1.ConditionFalse, controlplanev1.EtcdAlarmReason)

// emptyShard is a state in which only a shard without objects exports metrics.
func emptyShard(shard string) state {
	return healthy(func(s *state) { s.shard, s.empty = shard, true })
}

func TestAlerts_OneFiresIfTheMetricsAreAbsent(t *testing.T) {
	silent := healthy(nil).ledBy()
	down := healthy(func(s *state) { s.up["control-plane-k3s"] = 0 }).ledBy()
	gone := healthy(func(s *state) { delete(s.up, "control-plane-k3s") }).ledBy()
	inShardA := healthy(func(s *state) { s.shard = "a" })
	var crashLoop []since
	for ago := time.Hour; ago > 0; ago -= 6 * time.Minute {
		crashLoop = append(crashLoop, since{ago, silent}, since{ago - time.Minute, down})
	}
	const absent, operatorDown = "CAPK3sMetricsAbsent", "CAPK3sOperatorDown"
	for name, tt := range map[string]struct {
		states []since
		want   []string
	}{
		"there is no cluster":             {states: []since{{time.Hour, emptyShard("")}}},
		"the operator never exports them": {states: []since{{time.Hour, silent}}, want: []string{absent}},
		"no replica leads":                {states: []since{{time.Hour, healthy(nil)}, {15 * time.Minute, silent}}, want: []string{absent}},
		"the operator keeps crashing":     {states: crashLoop, want: []string{absent}},
		"the scrape fails":                {states: []since{{time.Hour, healthy(nil)}, {15 * time.Minute, down}}, want: []string{operatorDown}},
		"the operator has no Pod":         {states: []since{{time.Hour, gone}}, want: []string{operatorDown}},
		"a shard has no Pod":              {states: []since{{time.Hour, inShardA}, {15 * time.Minute, emptyShard("b")}}, want: []string{absent}},
		"a cluster is in no shard":        {states: []since{{time.Hour, healthy(nil)}, {15 * time.Minute, emptyShard("a")}}, want: []string{absent}},
		"shards replace the operator":     {states: []since{{time.Hour, healthy(nil)}, {40 * time.Minute, gone}, {35 * time.Minute, inShardA}}},
		"an emptied shard is removed":     {states: []since{{time.Hour, inShardA}, {40 * time.Minute, emptyShard("a")}, {35 * time.Minute, emptyShard("b")}}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			assert.Equal(t, tt.want, replay(t, tt.states...).firing())
		})
	}
}

func TestAlerts_FollowTheLastExportedState(t *testing.T) {
	alarm, firing := healthy(etcdAlarm), []string{"CAPK3sEtcdAlarm"}
	withKubeStateMetrics, inShardB := alarm, alarm
	withKubeStateMetrics.kubeStateMetrics = true
	inShardB.shard = "b"
	for name, tt := range map[string]struct {
		states []since
		want   []string
	}{
		"two Pods export it":              {states: []since{{0, alarm.ledBy("first", "second")}}, want: firing},
		"kube-state-metrics also runs":    {states: []since{{0, withKubeStateMetrics}}, want: firing},
		"it has moved to another shard":   {states: []since{{time.Minute, alarm}, {0, inShardB}}, want: firing},
		"its shard is silent":             {states: []since{{15 * time.Minute, alarm}, {14 * time.Minute, emptyShard("b")}}, want: firing},
		"it was repaired":                 {states: []since{{time.Minute, alarm}, {0, healthy(nil)}}},
		"it was repaired before a gap":    {states: []since{{2 * time.Minute, alarm}, {time.Minute, healthy(nil)}, {0, alarm.ledBy()}}},
		"it was repaired during a gap":    {states: []since{{2 * time.Minute, alarm}, {time.Minute, alarm.ledBy()}, {0, healthy(nil).ledBy("second")}}},
		"it was deleted":                  {states: []since{{time.Minute, alarm}, {0, emptyShard("")}}},
		"it was deleted before a gap":     {states: []since{{2 * time.Minute, alarm}, {time.Minute, emptyShard("")}, {0, alarm.ledBy()}}},
		"it was deleted during a gap":     {states: []since{{2 * time.Minute, alarm}, {time.Minute, alarm.ledBy()}, {0, emptyShard("").ledBy("second")}}},
		"its shard was removed a day ago": {states: []since{{24*time.Hour + time.Minute, alarm}, {24 * time.Hour, emptyShard("b")}}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			assert.Equal(t, tt.want, replay(t, tt.states...).firing())
		})
	}
}

// These are the metrics of kube-state-metrics in the manual of v0.10.0. The operator must not add a series to any of them.
func TestKubeStateMetrics_RemainsTheOnlySourceOfItsMetrics(t *testing.T) {
	shared := []string{
		"info", "spec_replicas", "status_replicas", "status_replicas_available", "status_replicas_ready", "status_replicas_uptodate",
		`status_condition{type="Available", status="True"}`, `status_condition_last_transition_time{type="Available"}`,
	}
	withKubeStateMetrics := func(s *state) {
		s.kubeStateMetrics = true
		s.controlPlane.Status.Conditions[0].LastTransitionTime = metav1.NewTime(now)
		s.config.Status.Conditions = s.controlPlane.Status.Conditions[:1]
	}
	machines, pods := scrape(t, healthy(withKubeStateMetrics)), scrape(t, healthy(hosted(withKubeStateMetrics)))
	for _, metric := range shared {
		assert.Len(t, machines.query(t, "capi_kthreescontrolplane_"+metric), 1, metric)
		assert.Len(t, pods.query(t, "capi_kthreeshostedcontrolplane_"+metric), 1, metric)
	}
	for _, query := range []string{
		"capi_kthreescontrolplane_status_token_created", `capi_kthreescontrolplane_status_token_rotation_phase{phase="Completed"}`,
		"capi_kthreesconfig_annotation_certificates_expiry", `capi_kthreesconfig_status_condition{status="True"}`,
		`{__name__=~"capi_kthrees(hosted)?controlplane_status_condition", type="Available", status="True"}`,
	} {
		assert.Len(t, machines.query(t, query), 1, query)
	}
}
