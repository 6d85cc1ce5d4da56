package plugin_test

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

// addInPlace adds a healthy cluster with the strategy InPlace, and returns a fixture for it.
func (f *fleet) addInPlace(t *testing.T, name string) *fixture {
	t.Helper()
	m := f.add(t, name, older)
	member := &fixture{kubeconfig: f.kubeconfig, cluster: m.cluster, controlPlane: m.controlPlane}
	member.changeControlPlane(t, inPlace)
	return member
}

func TestUpgrade_DryRunChecksAnInPlaceCluster(t *testing.T) {
	t.Parallel()
	type controlPlane = controlplanev1.KThreesControlPlane
	airGapped := func(cp *controlPlane) { cp.Spec.KThreesConfigSpec.Install.AirGapped = new(true) }
	upgraded := func(cp *controlPlane) { cp.Spec.Version = newer }
	const yes, no = metav1.ConditionTrue, metav1.ConditionFalse
	for name, tc := range map[string]struct {
		change     func(*controlPlane)
		reason     string
		rollingOut metav1.ConditionStatus
		row        string
	}{
		"one server": {inPlace, "NotUpdating", no, "Pending +The server is updated in place. The Kubernetes API is unavailable"},
		"three servers": {
			func(cp *controlPlane) { cp.Spec.Replicas = new(int32(3)) },
			"NotUpdating",
			no,
			"Pending +The servers are updated in place, one at a time\n",
		},
		"air-gapped": {
			airGapped,
			"NotUpdating",
			no,
			"Refused +servers with install.airGapped cannot be upgraded in place. A replacement erases .*fallback",
		},
		"air-gapped with fallback": {func(cp *controlPlane) { airGapped(cp); withFallback(cp) }, "NotUpdating", no, "Pending +-\n"},
		"a change is blocked":      {inPlace, "ReplacementRequired", yes, "Refused +ReplacementRequired: because of"},
		"an earlier rollback":      {inPlace, "RolledBack", yes, "Pending +The server is updated"},
		"refused by the host":      {upgraded, "UpdateRefused", yes, "Upgrading +UpdateRefused: because of"},
	} {
		t.Run(name, func(t *testing.T) {
			c := newFleet(t).addInPlace(t, "c1")
			c.changeControlPlane(t, tc.change)
			c.reportUpdate(t, tc.reason, tc.rollingOut)
			r := c.run(t, "upgrade", "c1", "--version", newer, "--dry-run")
			assert.Regexp(t, tc.row, r.out)
			assert.Equal(t, map[bool]int{true: 1}[strings.HasPrefix(tc.row, "Refused")], r.code, r.err)
		})
	}
}

func TestUpgrade_FailsAsSoonAsAnInPlaceRolloutStops(t *testing.T) {
	t.Parallel()
	for _, reason := range stopReasons {
		t.Run(reason, func(t *testing.T) {
			t.Parallel()
			f := newFleet(t)
			c1 := f.addInPlace(t, "c1")
			f.addInPlace(t, "c2")
			args := []string{"upgrade", "c1", "c2", "--version", newer, "--timeout", "20s"}
			done := make(chan ran, 1)
			go func() { done <- f.run(t, args...) }()
			require.Eventually(t, func() bool { return f.versions(t, "c1")[0] == newer }, 20*time.Second, 50*time.Millisecond)
			c1.reportUpdate(t, reason, metav1.ConditionTrue)
			first := <-done
			for _, r := range []ran{first, f.run(t, args...)} {
				assert.Equal(t, 1, r.code, r.err)
				assert.Regexp(t, "c1 .* Failed +"+reason+": because of "+reason+"\n.*c2 .* Pending", r.out)
			}
			assert.Equal(t, []string{newer, older}, f.versions(t, "c1"))
			assert.Equal(t, []string{older, older}, f.versions(t, "c2"))
		})
	}
}

// After UpdateFailed, the Machine has the new version, and the other conditions stay healthy during their grace period.
func TestUpgrade_DoesNotCountAFailedUpdateAsUpToDate(t *testing.T) {
	t.Parallel()
	f := newFleet(t)
	m := f.add(t, "c1", newer)
	c := &fixture{kubeconfig: f.kubeconfig, cluster: m.cluster, controlPlane: m.controlPlane}
	for reason, state := range map[string]string{controlplanev1.UpdateFailedReason: "Failed", controlplanev1.NotUpdatingReason: "UpToDate"} {
		c.reportUpdate(t, reason, metav1.ConditionFalse)
		result, _ := runJSON[upgrade](t, c, "upgrade", "c1", "--version", newer)
		assert.Equal(t, map[string]string{"c1": state}, result.states(), reason)
	}
}

func TestUpgrade_PrintsTheProgressOfAnInPlaceUpdate(t *testing.T) {
	t.Parallel()
	for reason, says := range map[string]string{
		controlplanev1.UpdatingReason:      "c1: Upgrading in place. because of Updating\n",
		controlplanev1.UpdateRefusedReason: "c1: Upgrading in place. UpdateRefused: because of",
	} {
		t.Run(reason, func(t *testing.T) {
			t.Parallel()
			f := newFleet(t)
			c := f.addInPlace(t, "c1")
			c.changeControlPlane(t, func(cp *controlplanev1.KThreesControlPlane) { cp.Spec.Version = newer })
			// The only server is unavailable while K3s restarts.
			c.setCondition(t, metav1.Condition{Type: controlplanev1.AvailableCondition, Status: metav1.ConditionFalse, Reason: "Test"})
			c.reportUpdate(t, reason, metav1.ConditionTrue)
			finish := func(context.CancelFunc) {
				c.reportUpdate(t, controlplanev1.NotUpdatingReason, metav1.ConditionTrue)
				f.startControllers(t)
			}
			r := f.runWatched(t, says, finish, "upgrade", "c1", "--version", newer, "--timeout", "20s")
			assert.Zero(t, r.code, r.err)
			assert.Equal(t, 1, strings.Count(r.err, says), r.err)
			assert.Regexp(t, `(?s)c1: Upgrading the servers: 0 of 1 on .*c1: Upgrading the servers: 1 of 1 on `, r.err)
			assert.Equal(t, []string{newer, newer}, f.versions(t, "c1"))
		})
	}
}
