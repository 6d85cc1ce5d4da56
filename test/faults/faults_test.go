package faults

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

func TestRounds_AreReproducibleAndCoverEverything(t *testing.T) {
	assert.Equal(t, Rounds(1, 8), Rounds(1, 30)[:8])
	assert.NotEqual(t, Rounds(1, 8), Rounds(2, 8))
	var drawnOperations []Operation
	var drawnFaults []Fault
	var drawnMistakes []Mistake
	var sizes []int
	for i, round := range Rounds(1, 16) {
		assert.True(t, round.playable())
		assert.NotEqual(t, round.Fault == "", round.Mistake == "")
		drawnFaults = append(drawnFaults, round.Fault)
		if i < 10 {
			drawnOperations = append(drawnOperations, round.Operation)
			drawnMistakes = append(drawnMistakes, round.Mistake)
			sizes = append(sizes, round.Servers)
		}
	}
	assert.Subset(t, drawnOperations, operations)
	assert.Subset(t, drawnFaults, faults)
	assert.Subset(t, drawnMistakes, mistakes)
	assert.Subset(t, sizes, []int{1, 3})
}

// parse reads one sample for each 10 seconds. A voter is a letter, in upper case if it works. "!" means that K3s was stopped on
// server a, and "+" and "-" are the reported status.
func parse(text string) (h History) {
	for i, word := range strings.Fields(text) {
		sample := Sample{At: time.Unix(10*int64(i), 0), Voters: map[string]bool{}}
		for letter := range strings.SplitSeq(word, "") {
			switch name := strings.ToLower(letter); letter {
			case "!":
				sample.Stopped = []string{"a"}
			case "+":
				sample.Reported = metav1.ConditionTrue
			case "-":
				sample.Reported = metav1.ConditionFalse
			default:
				sample.Voters[name] = name != letter
			}
		}
		h = append(h, sample)
	}
	return h
}

func TestUnsafeSteps_BlamesOnlyStepsAfterTheEvidence(t *testing.T) {
	for history, unsafe := range map[string]int{
		"ABCD aBCD BCD":            0,
		"ABCD ABCd ABCd ABCd ABC":  0,
		"ABCD ABCd BCd":            0,
		"ABCD ABCd ABCd aBCd BCd":  1,
		"ABC ABc abc!":             0,
		"ABC ABc ABc ABc abc!":     1,
		"ABC ABc ABc ABc ABC aBC!": 0,
	} {
		assert.Len(t, parse(history).UnsafeSteps(), unsafe, history)
	}
}

func TestHistory_MeasuresTheLongestWrongStatus(t *testing.T) {
	history := parse("AB+ Ab+ AB+ Ab+ Ab+ Ab Ab- AB- AB+")
	assert.Equal(t, 20*time.Second, history.WronglyHealthy())
	assert.Equal(t, 10*time.Second, history.WronglyUnhealthy())
}
