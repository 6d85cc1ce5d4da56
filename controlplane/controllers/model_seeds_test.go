package controllers

import (
	"fmt"
	"math/rand/v2"
	"strconv"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const (
	defaultModelRuns = 1000

	// maxModelNumber limits the first seed and the number of runs, so that their sum fits into an int.
	maxModelNumber = 1_000_000_000
)

// seedRange selects seeds at a fixed distance.
type seedRange struct{ first, runs, stride int }

// String returns the environment variables that select the range again.
func (r seedRange) String() string {
	return fmt.Sprintf("MODEL_FIRST_SEED=%d MODEL_RUNS=%d MODEL_STRIDE=%d", r.first, r.runs, r.stride)
}

// parseSeeds reads the seeds from the environment. MODEL_RUNS is the number of clusters, and MODEL_FIRST_SEED is a number
// or "random". MODEL_STRIDE is the distance between the seeds, such as updatesInPlaceEvery. MODEL_SEED overrides them and selects
// one cluster. An empty variable counts as unset.
func parseSeeds(getenv func(string) string) (seedRange, error) {
	seeds := seedRange{runs: defaultModelRuns, stride: 1}
	var err error
	if text := getenv("MODEL_RUNS"); text != "" {
		if seeds.runs, err = strconv.Atoi(text); err != nil || seeds.runs < 1 || seeds.runs > maxModelNumber {
			return seedRange{}, fmt.Errorf("MODEL_RUNS must be a number from 1 to %d, not %q", maxModelNumber, text)
		}
	}
	if text := getenv("MODEL_STRIDE"); text != "" {
		if seeds.stride, err = strconv.Atoi(text); err != nil || seeds.stride < 1 || seeds.stride > maxModelNumber/seeds.runs {
			return seedRange{}, fmt.Errorf("MODEL_STRIDE must be a number from 1 to %d, not %q", maxModelNumber/seeds.runs, text)
		}
	}
	switch text := getenv("MODEL_FIRST_SEED"); text {
	case "":
	case "random":
		seeds.first = rand.IntN(maxModelNumber) //nolint:gosec // not a secret
	default:
		if seeds.first, err = strconv.Atoi(text); err != nil || seeds.first < 0 || seeds.first > maxModelNumber {
			return seedRange{}, fmt.Errorf(`MODEL_FIRST_SEED must be "random" or a number from 0 to %d, not %q`, maxModelNumber, text)
		}
	}
	if text := getenv("MODEL_SEED"); text != "" {
		if seeds.first, err = strconv.Atoi(text); err != nil || seeds.first < 0 || seeds.first >= 2*maxModelNumber {
			return seedRange{}, fmt.Errorf("MODEL_SEED must be a number from 0 to %d, not %q", 2*maxModelNumber-1, text)
		}
		seeds.runs = 1
	}
	return seeds, nil
}

func TestParseSeeds(t *testing.T) {
	for name, tc := range map[string]struct {
		first, runs, stride, seed string
		want                      seedRange
		err                       string
	}{
		"defaults":                {want: seedRange{0, 1000, 1}},
		"a range":                 {first: "7", runs: "20000", want: seedRange{7, 20000, 1}},
		"one seed of a range":     {first: "random", runs: "20000", seed: "42", want: seedRange{42, 1, 1}},
		"a stride":                {stride: "11", want: seedRange{0, 1000, 11}},
		"a stride too large":      {stride: "1000001", err: `MODEL_STRIDE must be a number from 1 to 1000000, not "1000001"`},
		"a misspelled first seed": {first: "Random", err: `MODEL_FIRST_SEED must be "random" or a number from 0 to 1000000000, not "Random"`},
		"a negative first seed":   {first: "-1", err: "MODEL_FIRST_SEED must be"},
		"a first seed too large":  {first: "9223372036854775807", err: "MODEL_FIRST_SEED must be"},
		"no runs":                 {runs: "0", err: `MODEL_RUNS must be a number from 1 to 1000000000, not "0"`},
		"runs with a separator":   {runs: "20,000", err: "MODEL_RUNS must be"},
		"too many runs":           {runs: "9223372036854775807", err: "MODEL_RUNS must be"},
		"a random single seed":    {seed: "random", err: "MODEL_SEED must be"},
		"a single seed too large": {seed: "9223372036854775807", err: "MODEL_SEED must be"},
	} {
		t.Run(name, func(t *testing.T) {
			variables := map[string]string{"MODEL_FIRST_SEED": tc.first, "MODEL_RUNS": tc.runs, "MODEL_STRIDE": tc.stride, "MODEL_SEED": tc.seed}
			got, err := parseSeeds(func(name string) string { return variables[name] })
			if tc.err != "" {
				require.ErrorContains(t, err, tc.err)
				return
			}
			require.NoError(t, err)
			assert.Equal(t, tc.want, got)
		})
	}
}

func TestParseSeeds_DrawsARandomFirstSeed(t *testing.T) {
	drawn := map[int]bool{}
	for range 3 {
		seeds, err := parseSeeds(func(name string) string { return map[string]string{"MODEL_FIRST_SEED": "random"}[name] })
		require.NoError(t, err)
		drawn[seeds.first] = true
	}
	assert.Greater(t, len(drawn), 1)
}
