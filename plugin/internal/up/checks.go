package up

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/plugin/internal/up/access"
	"github.com/capk3s/capk3s/plugin/internal/up/clusterspec"
	"github.com/capk3s/capk3s/plugin/internal/up/livecluster"
	"github.com/capk3s/capk3s/plugin/internal/up/podnet"
	"github.com/capk3s/capk3s/plugin/internal/up/preflight"
)

// checkManifests lets clusterctl fetch every manifest that it will install. Only "init list-images" also fetches that of cert-manager,
// with the user's configuration and overrides. With --dry-run, a failure is a warning, because the user may only need the manifest.
func (r *run) checkManifests(ctx context.Context) error {
	err := r.providerSource().FetchManifests(ctx)
	if err != nil && r.dryRun && ctx.Err() == nil {
		r.progress.Warn("without --dry-run, the command would fail: %v", err)
		return nil
	}
	return preflight.Unchanged(err)
}

func (r *run) checkSpec(context.Context) error {
	return preflight.CheckSpec(r.blueprint, len(r.workers) > 0, r.progress)
}

// Run reports the problems of all hosts at once, with the way out that fits the mode.
func (r *run) checkHosts(ctx context.Context) error {
	err := r.hostChecks().Run(ctx)
	switch {
	case err == nil:
		return nil
	case !r.namesHosts():
		const advice = "If one is lost or was reinstalled, name all hosts of the cluster with --servers and --workers"
		err = fmt.Errorf("%w\nThese hosts come from %s. %s", err, r.blueprint.File, advice)
	}
	return fmt.Errorf("nothing was changed, because not all hosts can be used:\n%w", err)
}

// checkNetwork is for an existing cluster, which keeps its backend and its endpoint.
func (r *run) checkNetwork(ctx context.Context) error {
	_, err := r.networkChecks().Run(ctx)
	return err
}

func (r *run) diagnose(ctx context.Context) preflight.Diagnosis {
	return preflight.Diagnose(ctx, r.blueprint, r.hosts.Servers(), r.access, r.files.NewestSnapshot())
}

// checkConflicts refuses hosts that contradict the objects of a complete cluster, before they get its SSH key.
func (r *run) checkConflicts(ctx context.Context) error {
	if connected, err := r.connectUnlessPreview(ctx); !connected {
		return err
	}
	if err := r.openCluster(ctx); err != nil {
		return err
	}
	var live *livecluster.State
	err := r.await(ctx, "Reading the cluster", func() (err error) {
		live, err = livecluster.Read(ctx, r.client, r.name)
		return err
	})
	if err != nil {
		return err
	}
	if err := r.hostAdder().ConflictWith(live); err != nil {
		return err
	}
	return preflight.Unchanged(access.OnEach(r.hosts, func(h *access.Host) error {
		hasMachine := slices.ContainsFunc(live.SSHMachines.Items, func(m infrav1.KThreesSSHMachine) bool { return m.Spec.ProviderID == h.Report.Claim })
		if h.Report.Claim != "" && live.Host(h.Name) == nil && !hasMachine {
			return fmt.Errorf("it still has the data of machine %s, which the cluster no longer has. To erase the host, see %s", h.Owner(), access.FreeHostProcedure)
		}
		return nil
	}))
}

// checkSurroundings runs the checks of a new cluster that mostly wait, all at once. Only then does it record the hosts' addresses
// and Flannel's backend, because the checks read the blueprint.
func (r *run) checkSurroundings(ctx context.Context) error {
	var chosen preflight.NetworkChoices
	checkNetwork := func(ctx context.Context) (err error) {
		chosen, err = r.networkChecks().Run(ctx)
		return err
	}
	checks := []func(context.Context) error{checkNetwork, r.checkNoServerResponds, r.checkManifests}
	errs := make([]error, len(checks))
	var running sync.WaitGroup
	for i, check := range checks {
		running.Go(func() { errs[i] = check(ctx) })
	}
	running.Wait()
	r.endpointOwner = chosen.EndpointOwner
	if current, _ := podnet.BackendOf(r.blueprint); chosen.Backend != "" && chosen.Backend != current {
		errs = append(errs, r.blueprint.SetServerConfig("flannelBackend", chosen.Backend))
	}
	return errors.Join(append(errs, clusterspec.AssignHosts(r.blueprint, r.hosts, r.namesHosts()))...)
}

// checkNoServerResponds returns an error if the endpoint belongs to a running cluster.
func (r *run) checkNoServerResponds(ctx context.Context) error {
	if endpoint := k3s.EndpointOf(r.blueprint.Cluster); r.responds(ctx, endpoint) {
		return fmt.Errorf("nothing was changed, because a K3s server already responds at %s. Choose a different endpoint", endpoint)
	}
	return nil
}

// checkEndpoint returns an error with a diagnosis unless a server responds at the endpoint.
func (r *run) checkEndpoint(ctx context.Context) error {
	if endpoint := k3s.EndpointOf(r.blueprint.Cluster); !r.responds(ctx, endpoint) {
		return fmt.Errorf("cluster %s does not respond at %s. %s", r.name, endpoint, r.diagnose(ctx).Advice)
	}
	return nil
}

// checkAPI returns an error at once unless the API of a complete cluster is usable. It needs no provider.
func (r *run) checkAPI(ctx context.Context) error {
	b := r.blueprint
	unfinished := unfinishedError(b)
	if b.Unfinished() && !r.responds(ctx, k3s.EndpointOf(b.Cluster)) {
		return unfinished
	}
	if err := r.checkEndpoint(ctx); err != nil {
		return err
	}
	if connected, err := r.connectUnlessPreview(ctx); !connected {
		return err
	}
	if b.Unfinished() {
		if live, err := livecluster.Read(ctx, r.client, r.name); err != nil || !live.IsRecorded() || !live.ComesFrom(b) {
			return unfinished
		}
		return nil
	}
	if err := r.client.Get(ctx, client.ObjectKey{Name: metav1.NamespaceSystem}, &corev1.Namespace{}); err != nil {
		if found := r.diagnose(ctx); !found.Fault.HasWorkingServer() {
			return fmt.Errorf("the API of cluster %s has failed: %w. %s", r.name, err, found.Advice)
		}
		return fmt.Errorf("the API of cluster %s has failed: %w", r.name, r.access.ExplainAPIError(err))
	}
	return nil
}
