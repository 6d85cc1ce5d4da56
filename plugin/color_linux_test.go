package plugin_test

import (
	"regexp"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

const escape = "\x1b"

var colorSequence = regexp.MustCompile(escape + `\[\d+m`)

// nameColors replaces the escape sequences of colors with their names, and removes those of the default color.
var nameColors = strings.NewReplacer(escape+"[31m", "<red>", escape+"[32m", "<green>", escape+"[33m", "<yellow>", escape+"[39m", "").Replace

func enableColor(t *testing.T) {
	t.Setenv("NO_COLOR", "")
	t.Setenv("TERM", "xterm")
}

func TestStatus_ColorsStatesWithoutMovingColumns(t *testing.T) {
	enableColor(t)
	f := newFixture(t)
	f.server(t, "server", map[string]metav1.ConditionStatus{
		clusterv1.ReadyCondition:           metav1.ConditionTrue,
		clusterv1.MachineUpToDateCondition: metav1.ConditionFalse,
	})
	for _, c := range []metav1.Condition{
		{Type: controlplanev1.AvailableCondition, Status: metav1.ConditionFalse, Reason: "Test", Message: "* first\n* second"},
		{Type: controlplanev1.RollingOutCondition, Status: metav1.ConditionTrue, Reason: "Test"},
		{Type: controlplanev1.RemediatingCondition, Status: metav1.ConditionFalse, Reason: "Test"},
		{Type: controlplanev1.RestoredCondition, Status: metav1.ConditionFalse, Reason: controlplanev1.RestoringReason},
	} {
		c.LastTransitionTime = ago(241 * time.Hour) // The age is printed in days, and so equal in both runs.
		f.setCondition(t, c)
	}
	colored, plain := f.runOnTerminal(t, nil, "status", "c").out, f.run(t, "status", "c").out
	for _, want := range []string{
		`server .* <green>True +<yellow>False +server-member +<yellow>Unknown\n`,
		`Available +<red>False`, `RollingOut +<yellow>True`, `Remediating +False`, `Restored +<yellow>False`,
	} {
		assert.Regexp(t, want, nameColors(colored))
	}
	_, plainTables, found := strings.Cut(plain, "\n\n")
	require.True(t, found, plain)
	assert.Contains(t, colorSequence.ReplaceAllString(colored, ""), plainTables)
}

func TestColor_IsUsedOnlyForTextOnATerminalThatAllowsIt(t *testing.T) {
	enableColor(t)
	f := newFixture(t)
	f.finishRollout(t)
	args := []string{"rollout", "status", "c", "--watch=false"}
	assert.Contains(t, nameColors(f.runOnTerminal(t, nil, args...).out), "<green>successfully rolled out")
	assert.NotContains(t, f.run(t, args...).out, escape, "no terminal")
	assert.NotContains(t, f.runOnTerminal(t, nil, append(args, "-o", "json")...).out, escape, "JSON")
	for name, value := range map[string]string{"NO_COLOR": "1", "TERM": "dumb"} {
		enableColor(t)
		t.Setenv(name, value)
		assert.NotContains(t, f.runOnTerminal(t, nil, args...).out, escape, name)
	}
}

func TestColor_MarksTheResultOfEachCommand(t *testing.T) {
	enableColor(t)
	f := newFixture(t)
	assert.Regexp(t, "/c: <red>(Token|Certificates)Lost: ", nameColors(f.runOnTerminal(t, nil, "token", "verify", "c").out))

	f.controlPlane.Generation++ // The condition must match the generation of the upcoming restore request.
	f.report(t, controlplanev1.RestoredReason, "is back")
	assert.Contains(t, nameColors(f.runOnTerminal(t, nil, "restore", "c", "--from", "s", "--yes").out), "/c: <green>is back\n")

	hosted := newHostedFixture(t)
	hosted.pod(t, "server", hosted.hosted.Name)
	assert.Regexp(t, `\nserver .* <\w+>(True|Unknown) `, nameColors(hosted.runOnTerminal(t, nil, "status", "c").out))

	rotating := newRotatableFixture(t)
	var operator sync.WaitGroup
	operator.Go(func() {
		if assert.Eventually(t, func() bool { return !rotating.rotationRequest(t).IsZero() }, time.Minute, 10*time.Millisecond) {
			rotating.reportRotation(t, controlplanev1.TokenRotationCompleted, "")
		}
	})
	assert.Contains(t, nameColors(rotating.runOnTerminal(t, nil, "token", "rotate", "c", "--yes").out), "<green>Completed: ")
	operator.Wait()

	fleet := newFleet(t, "a")
	fleet.startControllers(t)
	assert.Regexp(t, "(?s)/a: <yellow>Upgrading from .*/a: <green>UpToDate\n.* <green>UpToDate ",
		nameColors(fleet.runOnTerminal(t, nil, "upgrade", "a", "--version", newer).out))
}
