package integration

import (
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/controllers/clustercache"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

// One operator reconciles all clusters here, so the test does not run in parallel. It compares the order of events, not
// durations.
func TestHangingClusters_DoNotDelayOthers(t *testing.T) {
	const workers = 3
	healthy, few, many := newFixture(t), newFixtures(t, workers-1), newFixtures(t, workers+1)
	cache := runManager(t, managerSettings{workers: workers})
	for _, s := range slices.Concat(few, many, []*fixture{healthy}) {
		s.awaitSettled(1, 0)
		s.await("a healthy connection", func() {}, func() error {
			_, err := cache.GetClient(background, s.key())
			if err == nil && probeFailed(cache, s) {
				return errors.New("the last probe failed")
			}
			return err
		})
	}

	// While a worker is free, a change does not wait for any timeout.
	healthy.freeze(few, len(few))
	healthy.label("few")
	healthy.awaitLabel("few")
	for _, s := range few {
		require.Zero(t, s.servers.endpoint.abandoned.Load(), "requests that timed out before the change was applied")
	}
	awaitFailedProbes(cache, few)

	// If all workers are blocked at once, each hanging cluster holds a worker for one timeout at most.
	healthy.freeze(many, workers)
	healthy.label("many")
	healthy.awaitLabel("many")
	for _, s := range many {
		require.LessOrEqual(t, s.servers.endpoint.abandoned.Load(), int64(1), "requests that timed out before the change was applied")
	}
	awaitFailedProbes(cache, many)

	// From the first failed probe on, they hold no worker at all. The first change flushes reconciles that began earlier.
	for _, s := range many {
		s.label("flushed")
		s.awaitLabel("flushed")
		before := s.servers.endpoint.held.Load()
		s.label("unreachable")
		s.awaitLabel("unreachable")
		require.Equal(t, before, s.servers.endpoint.held.Load(), "requests to a cluster whose probe has failed")
		_, err := cache.GetClient(background, s.key())
		require.NoError(t, err, "the operator must stop before the cluster cache drops the connection")
	}
}

func newFixtures(t *testing.T, n int) []*fixture {
	t.Helper()
	fixtures := make([]*fixture, n)
	for i := range fixtures {
		fixtures[i] = newFixture(t)
	}
	return fixtures
}

// freeze makes the endpoints of clusters hang, triggers their reconciles, and waits until so many of those are blocked.
func (s *fixture) freeze(clusters []*fixture, blocked int) {
	s.Helper()
	for _, c := range clusters {
		c.servers.endpoint.frozen.Store(true)
		c.label("frozen")
	}
	s.await("blocked reconciles", func() {}, func() error {
		var held int64
		for _, c := range clusters {
			held += c.servers.endpoint.held.Load()
		}
		if held < int64(blocked) {
			return fmt.Errorf("%d of %d", held, blocked)
		}
		return nil
	})
}

func probeFailed(cache clustercache.ClusterCache, s *fixture) bool {
	return cache.GetHealthCheckingState(background, s.key()).ConsecutiveFailures > 0
}

func awaitFailedProbes(cache clustercache.ClusterCache, clusters []*fixture) {
	for _, s := range clusters {
		require.Eventually(s, func() bool { return probeFailed(cache, s) }, patience, pause, "no health probe failed")
	}
}

// label changes a label of the Machine template.
func (s *fixture) label(value string) {
	s.Helper()
	s.change(func(cp *controlplanev1.KThreesControlPlane) {
		cp.Spec.MachineTemplate.ObjectMeta.Labels = map[string]string{"change": value}
	})
}

// awaitLabel waits until the cluster's only Machine has the label.
func (s *fixture) awaitLabel(value string) {
	s.Helper()
	s.await("label "+value, func() {}, func() error {
		if got := list(s, &clusterv1.MachineList{}).Items[0].Labels["change"]; got != value {
			return fmt.Errorf("the label is %q", got)
		}
		return nil
	})
}

// freezer is an endpoint that can hang: it then accepts requests and never responds.
type freezer struct {
	next   http.Handler
	frozen atomic.Bool

	// held counts the supervisor requests that arrived while it was frozen, and abandoned those that the client gave up.
	// Only reconciles send such requests; the cluster caches use the Kubernetes API.
	held, abandoned atomic.Int64
}

func (f *freezer) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if !f.frozen.Load() {
		f.next.ServeHTTP(w, r)
		return
	}
	if strings.HasPrefix(r.URL.Path, "/db/") || strings.HasPrefix(r.URL.Path, "/v1-k3s/") {
		f.held.Add(1)
		defer f.abandoned.Add(1)
	}
	<-r.Context().Done()
}
