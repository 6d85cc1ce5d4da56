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
)

// checkManifests lets clusterctl fetch every manifest that it will install. Only "init list-images" also fetches that of cert-manager,
// with the user's configuration and overrides. With --dry-run, a failure is a warning, because the user may only need the manifest.
func (r *run) checkManifests(ctx context.Context) error {
	err := r.providerSource().fetchManifests(ctx)
	if err != nil && r.dryRun && ctx.Err() == nil {
		r.progress.warn("without --dry-run, the command would fail: %v", err)
		return nil
	}
	return unchanged(err)
}

func (r *run) checkSpec(context.Context) error {
	return checkSpec(r.blueprint, len(r.workers) > 0, r.progress)
}

// checkHosts reports the problems of all hosts at once, with the way out that fits the mode.
func (r *run) checkHosts(ctx context.Context) error {
	err := r.hostChecks().checkHosts(ctx)
	switch {
	case err == nil:
		return nil
	case r.mode == resumedRecovery:
		err = fmt.Errorf("%w\n%s", err, adviceForLostHost(r.name))
	case !r.namesHosts():
		const advice = "If one is lost or was reinstalled, name all hosts of the cluster with --servers and --workers"
		err = fmt.Errorf("%w\nThese hosts come from %s. %s", err, r.blueprint.file, advice)
	}
	return fmt.Errorf("nothing was changed, because not all hosts can be used:\n%w", err)
}

// checkNetwork is for an existing cluster, which keeps its backend and its endpoint.
func (r *run) checkNetwork(ctx context.Context) error {
	_, err := r.networkChecks().examineNetwork(ctx)
	return err
}

func (r *run) diagnose(ctx context.Context) diagnosis {
	return diagnose(ctx, r.blueprint, r.hosts.servers(), r.access, r.files.newestSnapshot())
}

// adviceForLostHost names the ways out of an unfinished recovery that cannot reach one of its hosts.
func adviceForLostHost(cluster string) string {
	return fmt.Sprintf("If a host is lost, run %s, and recover with the other hosts. If the recovery was already handed over, end it with: clusterctl k3s up %s",
		cancelCommand(cluster), cluster)
}

// checkConflicts refuses hosts that contradict the objects of a complete cluster, before they get its SSH key.
func (r *run) checkConflicts(ctx context.Context) error {
	if connected, err := r.connectUnlessPreview(ctx); !connected {
		return err
	}
	if err := r.openCluster(ctx); err != nil {
		return err
	}
	var live *liveCluster
	err := r.await(ctx, "Reading the cluster", func() (err error) {
		live, err = readCluster(ctx, r.client, r.name)
		return err
	})
	if err != nil {
		return err
	}
	if err := r.hostAdder().conflictWith(live); err != nil {
		return err
	}
	return unchanged(onEach(r.hosts, func(h *host) error {
		hasMachine := slices.ContainsFunc(live.sshMachines.Items, func(m infrav1.KThreesSSHMachine) bool { return m.Spec.ProviderID == h.report.Claim })
		if h.report.Claim != "" && live.host(h.name) == nil && !hasMachine {
			return fmt.Errorf("it still has the data of machine %s, which the cluster no longer has. To erase the host, see %s", h.owner(), freeHostProcedure)
		}
		return nil
	}))
}

// checkSurroundings runs the checks of a new cluster that mostly wait, all at once. Only then does it record the hosts' addresses
// and Flannel's backend, because the checks read the blueprint.
func (r *run) checkSurroundings(ctx context.Context) error {
	var chosen networkChoices
	checkNetwork := func(ctx context.Context) (err error) {
		chosen, err = r.networkChecks().examineNetwork(ctx)
		return err
	}
	checks := []func(context.Context) error{checkNetwork, r.checkNoServerResponds, r.checkManifests}
	errs := make([]error, len(checks))
	var running sync.WaitGroup
	for i, check := range checks {
		running.Go(func() { errs[i] = check(ctx) })
	}
	running.Wait()
	r.endpointOwner = chosen.endpointOwner
	if current, _ := backendOf(r.blueprint); chosen.backend != "" && chosen.backend != current {
		errs = append(errs, r.blueprint.setServerConfig("flannelBackend", chosen.backend))
	}
	return errors.Join(append(errs, assignHosts(r.blueprint, r.hosts, r.namesHosts()))...)
}

// checkNoServerResponds returns an error if the endpoint belongs to a running cluster.
func (r *run) checkNoServerResponds(ctx context.Context) error {
	if endpoint := k3s.EndpointOf(r.blueprint.cluster); r.responds(ctx, endpoint) {
		return fmt.Errorf("nothing was changed, because a K3s server already responds at %s. Choose a different endpoint", endpoint)
	}
	return nil
}

// checkEndpoint returns an error with a diagnosis unless a server responds at the endpoint.
func (r *run) checkEndpoint(ctx context.Context) error {
	if endpoint := k3s.EndpointOf(r.blueprint.cluster); !r.responds(ctx, endpoint) {
		return fmt.Errorf("cluster %s does not respond at %s. %s", r.name, endpoint, r.diagnose(ctx).advice)
	}
	return nil
}

// checkAPI returns an error at once unless the API of a complete cluster is usable. It needs no provider.
func (r *run) checkAPI(ctx context.Context) error {
	b := r.blueprint
	unfinished := unfinishedError(b)
	if b.unfinished() && !r.responds(ctx, k3s.EndpointOf(b.cluster)) {
		return unfinished
	}
	if err := r.checkEndpoint(ctx); err != nil {
		return err
	}
	if connected, err := r.connectUnlessPreview(ctx); !connected {
		return err
	}
	if b.unfinished() {
		if live, err := readCluster(ctx, r.client, r.name); err != nil || !live.isRecorded() || !live.comesFrom(b) {
			return unfinished
		}
		return nil
	}
	if err := r.client.Get(ctx, client.ObjectKey{Name: metav1.NamespaceSystem}, &corev1.Namespace{}); err != nil {
		if found := r.diagnose(ctx); !found.fault.hasWorkingServer() {
			return fmt.Errorf("the API of cluster %s has failed: %w. %s", r.name, err, found.advice)
		}
		return fmt.Errorf("the API of cluster %s has failed: %w", r.name, r.access.explainAPIError(err))
	}
	return nil
}
