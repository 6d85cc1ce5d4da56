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
	"github.com/capk3s/capk3s/internal/existinghosts"
	"github.com/capk3s/capk3s/internal/existinghosts/claim"
	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/plugin/internal/output"
)

// firstHost returns the server whose own address is the endpoint, which no other server could serve, or else the preferred one.
func (r *run) firstHost(preferred *host) *host {
	for _, h := range r.hosts {
		if h.server && existinghosts.HasAddress(named(r.blueprint.hosts, h.name), r.blueprint.cluster.Spec.ControlPlaneEndpoint.Host) {
			return h
		}
	}
	return preferred
}

// first returns the first machine of an unfinished backup, and its host. That is nil if the command line lacks it.
func (r *run) first() (*infrav1.KThreesSSHMachine, *host) {
	machine := named(r.blueprint.sshMachines, r.blueprint.record.Machine)
	if machine == nil {
		return &infrav1.KThreesSSHMachine{}, nil
	}
	return machine, r.host(machine.Spec.Host)
}

// checkResumable returns an error if continuing could initialize a cluster for a second time.
func (r *run) checkResumable(ctx context.Context) error {
	b := r.blueprint
	endpoint := k3s.EndpointOf(b.cluster)
	startOver := fmt.Sprintf("To recover it, add --snapshot. To create an empty cluster, run clusterctl k3s down %s, and move the files %[1]s-*.age and %[1]s.kubeconfig away", r.name)
	if !b.unfinished() {
		if !r.responds(ctx, endpoint) {
			return fmt.Errorf("the cluster in %s does not respond at %s. %s", b.file, endpoint, startOver)
		}
		return nil
	}
	for _, listed := range b.hosts {
		if h := r.host(listed.Name); h == nil || h.spec.Address != listed.Spec.Address {
			return fmt.Errorf("%s belongs to an unfinished command with the host %s=%s: add that host", b.file, listed.Name, listed.Spec.Address)
		}
	}
	machine, first := r.first()
	switch {
	case first == nil:
		return fmt.Errorf("%s has no first server: use a different backup", b.file)
	case first.report.Claim == machine.Spec.ProviderID:
		return nil
	case r.responds(ctx, endpoint):
		return fmt.Errorf("a server responds at %s, but host %s is not the first server of %s. If the cluster is complete, create a backup, and move "+
			"that file away. Otherwise stop that server", endpoint, first.name, b.file)
	case b.snapshot() != "":
		return nil
	case fileExists(r.kubeconfigFile()), slices.ContainsFunc(r.hosts, func(h *host) bool { return h.report.Claim != "" }):
		return fmt.Errorf("the cluster in %s has already run, and host %s no longer has its data. %s", b.file, first.name, startOver)
	}
	return nil
}

// prepareHosts gives each host the cluster's SSH key and the providers' image.
func (r *run) prepareHosts(ctx context.Context) error {
	return onEach(r.hosts, func(h *host) error {
		if err := r.authorize(ctx, h); err != nil {
			return err
		}
		return r.provideImage(ctx, h)
	})
}

func (r *run) authorize(ctx context.Context, h *host) error {
	b := r.blueprint
	reported, err := h.callAsUser(ctx, "authorize", b.publicKey(), "capk3s:"+r.name)
	if err != nil {
		return err
	}
	if reported["changed"] != nil {
		r.progress.say(h.name, "Added the cluster's own SSH key to ~%s/.ssh/authorized_keys", cmp.Or(h.spec.User, "root"))
	}
	// The server may read a different file.
	connection, err := h.login(ctx, "the cluster's key "+b.publicKey(), b.clusterKey())
	if err == nil {
		connection.Close()
	}
	return err
}

// startFirstServer claims and bootstraps the first host, as the infrastructure provider would.
func (r *run) startFirstServer(ctx context.Context) error {
	b := r.blueprint
	if !b.unfinished() {
		return nil
	}
	machine, h := r.first()
	id := machine.Spec.ProviderID
	if h.report.Claim == id && h.report.Bootstrapped {
		return nil
	}
	if b.snapshot() != "" && h.report.Claim != id {
		if err := r.clearTheWay(ctx, h); err != nil {
			return err
		}
	}
	if err := r.bootstrap(ctx, machine, h); err != nil {
		return fmt.Errorf("host %s: %w", h.name, err)
	}
	r.progress.say(h.name, "Started the first server")
	return nil
}

func (r *run) bootstrap(ctx context.Context, machine *infrav1.KThreesSSHMachine, h *host) error {
	b := r.blueprint
	id, object := machine.Spec.ProviderID, named(b.hosts, h.name)
	if err := h.operate(ctx, hostops.Claim(object, claim.Claim{ID: id, Machine: machine.Name}, time.Now())); err != nil {
		return err
	}
	if h.report.Claim != id {
		return fmt.Errorf("it could not be claimed: %s", cmp.Or(h.report.Failure, "it has the data of machine "+h.owner()))
	}
	r.progress.say(h.name, "Installing K3s %s", b.controlPlane.Spec.Version)
	start := hostops.Bootstrap(object, id, b.data(machine.Name, dataKey), "")
	if err := h.runJob(ctx, id, hostops.BootstrapJob, start, func() { r.reportFailedRestore(ctx, h) }); err != nil {
		return err
	}
	if !h.report.Bootstrapped {
		return fmt.Errorf("the bootstrap failed: %s. Correct the cause, and run the same command again. To start over with different settings, "+
			"run: clusterctl k3s down %s", cmp.Or(h.report.Failure, "it was interrupted"), r.name)
	}
	return nil
}

// openCluster writes the kubeconfig unless it exists, and waits until it works.
func (r *run) openCluster(ctx context.Context) (err error) {
	if r.client != nil {
		return nil
	}
	b, file := r.blueprint, r.kubeconfigFile()
	if !fileExists(file) {
		content, err := b.kubeconfig(ctx)
		if err == nil {
			err = output.CreateFile(file, content)
		}
		if err != nil {
			return fmt.Errorf("writing the kubeconfig: %w", err)
		}
	}
	if r.client, err = r.connectToCluster(b.cluster.Namespace); err != nil {
		return err
	}
	err = r.await(ctx, "Waiting for the API at "+k3s.EndpointOf(b.cluster).String(), func() error {
		if err := r.client.Get(ctx, client.ObjectKey{Name: metav1.NamespaceSystem}, &corev1.Namespace{}); err != nil {
			return fmt.Errorf("%w. If %s has expired, move it away", err, file)
		}
		return nil
	})
	if err == nil {
		r.progress.say(r.name, "The API is reachable with %s", file)
	}
	return err
}
