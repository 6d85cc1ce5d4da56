package up

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/internal/existinghosts/claim"
	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/plugin/internal/output"
	"github.com/capk3s/capk3s/plugin/internal/up/stall"
)

// checkResumable returns an error if continuing could initialize a cluster for a second time.
func (r *run) checkResumable(ctx context.Context) error {
	b := r.blueprint
	endpoint := k3s.EndpointOf(b.cluster)
	for _, listed := range b.hosts {
		h := r.hosts.find(listed.Name)
		hasSameLogin := h != nil && h.spec.Address == listed.Spec.Address && userOf(h.spec) == userOf(listed.Spec)
		if !hasSameLogin {
			err := fmt.Errorf("%s belongs to an unfinished command with the host %s=%s@%s: add that host", b.file, listed.Name, userOf(listed.Spec), listed.Spec.Address)
			if r.mode == resumedRecovery {
				return fmt.Errorf("%w. %s", err, adviceForLostHost(r.name))
			}
			return err
		}
	}
	machine, first := r.hosts.first(r.blueprint)
	switch {
	case first == nil:
		return fmt.Errorf("%s has no first server: use a different backup", b.file)
	case first.report.Claim == machine.Spec.ProviderID:
		return nil
	case r.responds(ctx, endpoint):
		keep := "If the cluster is complete, back it up with: clusterctl k3s up " + r.name
		if b.snapshot() != "" {
			keep = "If it is a previous server, keep it with: " + cancelCommand(r.name) + ". " + keep
		}
		return fmt.Errorf("a server responds at %s, but host %s is not the first server of %s. %s. Otherwise stop that server", endpoint, first.name, b.file, keep)
	case b.snapshot() != "":
		if found := r.diagnose(ctx); found.fault.hasWorkingServer() {
			return fmt.Errorf("nothing was changed, because the previous cluster works again. %s. To keep it, run: %s", found.advice, cancelCommand(r.name))
		}
		return nil
	case fileExists(r.files.kubeconfigFile()), slices.ContainsFunc(r.hosts, func(h *host) bool { return h.report.Claim != "" }):
		return r.explainLostFirstServer(ctx, first)
	}
	return nil
}

func (r *run) explainLostFirstServer(ctx context.Context, first *host) error {
	found := r.diagnose(ctx)
	if found.fault == lostServers {
		found.advice += fmt.Sprintf(". To create an empty cluster instead, run clusterctl k3s down %s, and then this command", r.name)
	}
	return fmt.Errorf("the cluster in %s has already run, and host %s no longer has its data. %s", r.blueprint.file, first.name, found.advice)
}

// startFirstServer claims and bootstraps the first host, as the infrastructure provider would.
func (r *run) startFirstServer(ctx context.Context) error {
	return r.watch(ctx, stall.FirstServer, func(ctx context.Context) error {
		return r.bootstrap(ctx, func() {}, "To start over with different settings, run: clusterctl k3s down "+r.name)
	})
}

// startRestoredServer is like startFirstServer, for a server that restores the snapshot.
func (r *run) startRestoredServer(ctx context.Context) error {
	if err := r.connectWithKubeconfig(ctx); err != nil {
		return err
	}
	_, h := r.hosts.first(r.blueprint)
	meanwhile := func() {
		// The bootstrap would repeat a failed restore silently for 15 minutes. The caller's next poll reports a lost connection.
		if hasFailed, _ := h.shell().HasRestoreFailed(ctx); hasFailed {
			r.progress.say(h.name, "The restore failed, and the host keeps trying. Its /run/k3s-restore.log has the cause. Interrupt the command, and run it with "+
				"a different snapshot, or return to the previous servers with: %s", cancelCommand(r.name))
			return
		}
		_ = r.bypassOnFirstServer(ctx) // The next phase repeats this until it succeeds.
	}
	return r.watch(ctx, stall.FirstServer, func(ctx context.Context) error {
		return r.bootstrap(ctx, meanwhile, "The previous data is not erased. To return to it, run: "+cancelCommand(r.name))
	})
}

// bootstrap calls meanwhile while it waits. wayOut ends the error of a failed bootstrap.
func (r *run) bootstrap(ctx context.Context, meanwhile func(), wayOut string) error {
	b := r.blueprint
	machine, first := r.hosts.first(r.blueprint)
	id, object := machine.Spec.ProviderID, named(b.hosts, first.name)
	if first.report.Claim == id && first.report.Bootstrapped {
		return nil
	}
	return onEach([]*host{first}, func(h *host) error {
		if err := h.operate(ctx, hostops.Claim(object, claim.Claim{ID: id, Machine: machine.Name}, time.Now())); err != nil {
			return err
		}
		if h.report.Claim != id {
			return fmt.Errorf("it could not be claimed: %s. %s", cmp.Or(h.report.Failure, "it has the data of machine "+h.owner()), wayOut)
		}
		r.progress.say(h.name, "Installing K3s %s", b.controlPlane.Spec.Version)
		// The connection can be from an earlier phase, and would then outlast ctx. The job continues without it.
		if connection := h.connection; connection != nil {
			defer context.AfterFunc(ctx, connection.Close)()
		}
		if err := h.runJob(ctx, id, hostops.BootstrapJob, hostops.Bootstrap(object, id, b.data(machine.Name, dataKey), ""), meanwhile); err != nil {
			return err
		}
		if !h.report.Bootstrapped {
			return fmt.Errorf("the bootstrap failed: %s. Correct the cause, and run the same command again. %s", cmp.Or(h.report.Failure, "it was interrupted"), wayOut)
		}
		r.progress.say(h.name, "Started the first server")
		return nil
	})
}

// connectWithKubeconfig writes the kubeconfig unless it exists. It sends no request.
func (r *run) connectWithKubeconfig(ctx context.Context) (err error) {
	b, file := r.blueprint, r.files.kubeconfigFile()
	if !fileExists(file) {
		content, err := b.kubeconfig(ctx)
		if err == nil {
			err = output.CreateFile(file, content)
		}
		if err != nil {
			return fmt.Errorf("writing the kubeconfig: %w", err)
		}
	}
	r.client, err = r.connectToCluster(b.cluster.Namespace)
	return err
}

// connectUnlessPreview is for a check. With --dry-run, it does not write a missing kubeconfig.
func (r *run) connectUnlessPreview(ctx context.Context) (connected bool, _ error) {
	if r.dryRun && !fileExists(r.files.kubeconfigFile()) {
		return false, nil
	}
	err := r.connectWithKubeconfig(ctx)
	return err == nil, err
}

// openCluster waits until the kubeconfig works.
func (r *run) openCluster(ctx context.Context) error {
	if err := r.connectWithKubeconfig(ctx); err != nil {
		return err
	}
	file := r.files.kubeconfigFile()
	err := r.watch(ctx, stall.API, func(ctx context.Context) error {
		return r.await(ctx, "Waiting for the API at "+k3s.EndpointOf(r.blueprint.cluster).String(), func() error {
			return r.access.explainAPIError(r.client.Get(ctx, client.ObjectKey{Name: metav1.NamespaceSystem}, &corev1.Namespace{}))
		})
	})
	if err == nil && !r.dryRun {
		r.files.releaseEndpoint(r.blueprint)
	}
	if err == nil {
		r.progress.say(r.name, "The API is reachable with %s", file)
	}
	return err
}
