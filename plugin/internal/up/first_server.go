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

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/existinghosts/claim"
	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/plugin/internal/output"
	"github.com/capk3s/capk3s/plugin/internal/up/access"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
	"github.com/capk3s/capk3s/plugin/internal/up/preflight"
	"github.com/capk3s/capk3s/plugin/internal/up/stall"
)

// checkResumable returns an error if continuing could initialize a cluster for a second time.
func (r *run) checkResumable(ctx context.Context) error {
	b := r.blueprint
	endpoint := k3s.EndpointOf(b.Cluster)
	for _, listed := range b.Hosts {
		if h := r.hosts.Find(listed.Name); h == nil || !h.HasLoginOf(listed) {
			return missingHostError(b, listed)
		}
	}
	machine, first := r.hosts.First(r.blueprint)
	switch {
	case first == nil:
		return fmt.Errorf("%s has no first server: use a different backup", b.File)
	case first.Report.Claim == machine.Spec.ProviderID:
		return nil
	case r.responds(ctx, endpoint):
		return fmt.Errorf("a server responds at %s, but host %s is not the first server of %s. If the cluster is complete, back it up with: "+
			"clusterctl k3s up %s. Otherwise stop that server", endpoint, first.Name, b.File, r.name)
	case files.Exists(r.files.KubeconfigFile()), slices.ContainsFunc(r.hosts, func(h *access.Host) bool { return h.Report.Claim != "" }):
		return r.explainLostFirstServer(ctx, first)
	}
	return nil
}

func missingHostError(b *files.Blueprint, host *infrav1.KThreesSSHHost) error {
	return fmt.Errorf("%s belongs to an unfinished command with the host %s=%s@%s: add that host", b.File, host.Name, files.UserOf(host.Spec), host.Spec.Address)
}

func (r *run) explainLostFirstServer(ctx context.Context, first *access.Host) error {
	found := r.diagnose(ctx)
	if found.Fault == preflight.LostServers {
		found.Advice += fmt.Sprintf(". To create an empty cluster instead, run clusterctl k3s down %s, and then this command", r.name)
	}
	return fmt.Errorf("the cluster in %s has already run, and host %s no longer has its data. %s", r.blueprint.File, first.Name, found.Advice)
}

// startFirstServer claims and bootstraps the first host, as the infrastructure provider would.
func (r *run) startFirstServer(ctx context.Context) error {
	return r.watch(ctx, stall.FirstServer, func(ctx context.Context) error {
		return r.bootstrap(ctx, func() {}, "To start over with different settings, run: clusterctl k3s down "+r.name)
	})
}

// bootstrap calls meanwhile while it waits. wayOut ends the error of a failed bootstrap.
func (r *run) bootstrap(ctx context.Context, meanwhile func(), wayOut string) error {
	b := r.blueprint
	machine, first := r.hosts.First(r.blueprint)
	id, object := machine.Spec.ProviderID, files.Named(b.Hosts, first.Name)
	if first.Report.Claim == id && first.Report.Bootstrapped {
		return nil
	}
	return access.OnEach([]*access.Host{first}, func(h *access.Host) error {
		if err := h.Operate(ctx, hostops.Claim(object, claim.Claim{ID: id, Machine: machine.Name, Cluster: r.name}, time.Now())); err != nil {
			return err
		}
		if h.Report.Claim != id {
			return fmt.Errorf("it could not be claimed: %s. %s", cmp.Or(h.Report.Failure, "it has the data of machine "+h.Owner()), wayOut)
		}
		r.progress.Say(h.Name, "Installing K3s %s", b.ControlPlane.Spec.Version)
		// The connection can be from an earlier phase, and would then outlast ctx. The job continues without it.
		if connection := h.Connection; connection != nil {
			defer context.AfterFunc(ctx, connection.Close)()
		}
		if err := h.RunJob(ctx, id, hostops.BootstrapJob, hostops.Bootstrap(object, id, b.Data(machine.Name, files.DataKey), ""), meanwhile); err != nil {
			return err
		}
		if !h.Report.Bootstrapped {
			return fmt.Errorf("the bootstrap failed: %s. Correct the cause, and run the same command again. %s", cmp.Or(h.Report.Failure, "it was interrupted"), wayOut)
		}
		r.progress.Say(h.Name, "Started the first server")
		return nil
	})
}

// connectWithKubeconfig writes the kubeconfig unless it exists. It sends no request.
func (r *run) connectWithKubeconfig(ctx context.Context) (err error) {
	b, file := r.blueprint, r.files.KubeconfigFile()
	if !files.Exists(file) {
		content, err := b.Kubeconfig(ctx)
		if err == nil {
			err = output.CreateFile(file, content)
		}
		if err != nil {
			return fmt.Errorf("writing the kubeconfig: %w", err)
		}
	}
	if err := r.renewKubeconfig(ctx, b, time.Now(), files.IsInvalid); err != nil {
		return err
	}
	r.client, err = r.connectToCluster(b.Cluster.Namespace)
	return err
}

// connectUnlessPreview is for a check. With --dry-run, it does not write a missing kubeconfig.
func (r *run) connectUnlessPreview(ctx context.Context) (connected bool, _ error) {
	if r.dryRun && !files.Exists(r.files.KubeconfigFile()) {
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
	file := r.files.KubeconfigFile()
	err := r.watch(ctx, stall.API, func(ctx context.Context) error {
		return r.await(ctx, "Waiting for the API at "+k3s.EndpointOf(r.blueprint.Cluster).String(), func() error {
			return r.access.ExplainAPIError(r.client.Get(ctx, client.ObjectKey{Name: metav1.NamespaceSystem}, &corev1.Namespace{}))
		})
	})
	if err == nil && !r.dryRun {
		r.files.ReleaseEndpoint(r.blueprint)
	}
	if err == nil {
		r.progress.Say(r.name, "The API is reachable with %s", file)
	}
	return err
}
