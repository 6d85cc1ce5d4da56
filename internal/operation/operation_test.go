package operation

import (
	"maps"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestTable_RefersOnlyToEarlierRows(t *testing.T) {
	for i, row := range table {
		assert.Subset(t, Kinds()[:i], slices.Collect(maps.Keys(row.waitsFor)), row.kind)
		assert.Subset(t, Kinds()[:i], slices.Collect(maps.Keys(row.holdsBack)), row.kind)
	}
}

func TestTable_LetsOneOfTwoDueOperationsStart(t *testing.T) {
	for _, oneServer := range []bool{false, true} {
		for _, a := range Kinds() {
			for _, b := range Kinds() {
				c := Cluster{OneServer: oneServer, Progress: func(kind Kind) Progress { return StageIf(kind == a || kind == b, Due) }}
				assert.True(t, c.MayStart(a) == nil || c.MayStart(b) == nil, "%s and %s wait for each other", a, b)
			}
		}
	}
}

// The page is also the expected value of every pair, because it is written by hand.
func TestTable_MatchesTheArchitecturePage(t *testing.T) {
	names := map[Stage]string{Idle: "never", Due: "due", Running: "running", Overdue: "overdue", Critical: "critical"}
	page, err := os.ReadFile("../../docs/architecture.md")
	require.NoError(t, err)
	header := "| waits for →"
	for _, waiting := range Kinds() {
		header += " | " + string(waiting)
		line := "| **" + string(waiting) + "** |"
		for _, other := range Kinds() {
			switch rule := RuleFor(waiting, other); {
			case rule == Rule{}:
				line += " |"
			case rule.Stage == rule.OneServer:
				line += " " + names[rule.Stage] + " |"
			default:
				line += " " + names[rule.Stage] + " / " + names[rule.OneServer] + " |"
			}
		}
		assert.Contains(t, strings.Split(string(page), "\n"), line)
	}
	assert.Contains(t, strings.Split(string(page), "\n"), header+" |")
}
