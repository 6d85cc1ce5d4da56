//go:build linux

package main

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/hack/checkout"
	"github.com/capk3s/capk3s/test/environment"
)

// sample is the manifest that the demo applies. It is an ordinary Cluster API manifest, except for the Sandbox infrastructure kinds.
const sample = "test/demo/cluster.yaml"

// name is the name of the sample's Cluster and control plane, and of their namespace.
const name = "example"

const workers = 2

// stepTimeout limits each step of the demo.
const stepTimeout = 15 * time.Minute

// demo holds the state of one demo run.
type demo struct {
	*report
	env  *environment.Env
	keep bool

	management *environment.Management
	workload   *environment.Workload
	machines   follower
	// digest is a short hash of the token when it was first read.
	digest string
}

// tour creates a cluster and shows some operations on it.
type tour func(*demo, context.Context) error

// run sets up a management cluster and runs the tour. It then deletes the tour's cluster, or keeps it running.
func (d *demo) run(ctx context.Context, steps tour) error {
	d.step("Setting up a management cluster")
	var err error
	d.management, err = d.env.StartManagement(ctx, environment.ManagementOptions{
		Progress: func(what string) { d.detail("%s", what) },
	})
	if err != nil {
		return err
	}
	defer d.management.Stop()
	if err := steps(d, ctx); err != nil {
		return err
	}
	if d.keep {
		return d.detach(ctx)
	}
	return d.delete(ctx)
}

// tourMachines creates, scales and restarts a control plane of Machines.
func (d *demo) tourMachines(ctx context.Context) error {
	if err := d.createCluster(ctx); err != nil {
		return err
	}
	if err := d.scale(ctx, 1); err != nil {
		return err
	}
	// Restart while there is only one server, because each replacement takes about a minute.
	if err := d.restart(ctx, 1); err != nil {
		return err
	}
	if err := d.scale(ctx, 3); err != nil {
		return err
	}
	return d.summary(ctx)
}

// apply creates the namespace, and applies a manifest of the checkout in it.
func (d *demo) apply(ctx context.Context, path string) error {
	if err := d.management.Client.Create(ctx, &corev1.Namespace{Name: name}); err != nil {
		return fmt.Errorf("creating the namespace: %w", err)
	}
	_, err := d.management.Kubectl(ctx, "apply", "--namespace="+name, "-f", filepath.Join(checkout.Root(), path))
	return err
}

// createCluster applies the manifests and waits for the whole cluster.
func (d *demo) createCluster(ctx context.Context) error {
	d.step("Applying %s: Cluster %s with 3 servers and %d workers", sample, name, workers)
	if err := d.apply(ctx, sample); err != nil {
		return err
	}
	if err := d.wait(ctx, "the cluster to be ready", goal{servers: 3}.reached); err != nil {
		return err
	}
	return d.checkToken(ctx)
}

func (d *demo) scale(ctx context.Context, servers int32) error {
	d.step("Scaling the control plane to replicas=%d", servers)
	controlPlane := &controlplanev1.KThreesControlPlane{}
	if err := d.get(ctx, controlPlane); err != nil {
		return err
	}
	before := controlPlane.DeepCopy()
	controlPlane.Spec.Replicas = &servers
	if err := d.management.Client.Patch(ctx, controlPlane, client.MergeFrom(before)); err != nil {
		return fmt.Errorf("scaling the control plane: %w", err)
	}
	if err := d.wait(ctx, "the control plane to be ready", goal{servers: servers}.reached); err != nil {
		return err
	}
	return d.checkToken(ctx)
}

// delete deletes the Cluster and waits until all of its objects and machines are deleted.
func (d *demo) delete(ctx context.Context) error {
	d.step("Deleting Cluster %s", name)
	cluster := &clusterv1.Cluster{Namespace: name, Name: name}
	if err := d.management.Client.Delete(ctx, cluster); err != nil {
		return fmt.Errorf("deleting the cluster: %w", err)
	}
	d.workload.Close()
	if err := d.wait(ctx, "the cluster to be deleted", clusterDeleted); err != nil {
		return err
	}
	d.step("Done: all objects and machines of the cluster were deleted")
	return nil
}

// clusterDeleted counts the cluster's remaining objects and machines in a message, or returns "" if none remain.
func clusterDeleted(ctx context.Context, d *demo) (string, error) {
	objects, err := d.management.Leftovers(ctx, name)
	if err != nil {
		return "", err
	}
	machines, err := d.management.Host.List()
	if err != nil {
		return "", err
	}
	if len(objects)+len(machines) > 0 {
		return fmt.Sprintf("%d objects and %d machines are left", len(objects), len(machines)), nil
	}
	return "", nil
}

// detach keeps the environment running in the background until ctx is cancelled.
func (d *demo) detach(ctx context.Context) error {
	d.step("The cluster keeps running. Run \"make demo-shell\" to open a shell, or \"make demo-down\" to stop the demo")
	if err := d.env.Detach(); err != nil {
		return err
	}
	<-ctx.Done()
	return nil
}

// wait prints Machine state changes until missing returns "". A non-empty result describes what the step is still waiting for.
func (d *demo) wait(ctx context.Context, what string, missing func(context.Context, *demo) (string, error)) error {
	d.detail("Waiting for %s", what)
	ctx, cancel := context.WithTimeout(ctx, stepTimeout)
	defer cancel()
	for {
		d.machines.poll(ctx, d)
		text, err := missing(ctx, d)
		if err == nil && text == "" {
			return nil
		}
		if err != nil {
			text = err.Error()
		}
		if d.silent() > 15*time.Second {
			d.detail("Still waiting for %s: %s", what, text)
		}
		select {
		case <-ctx.Done():
			return fmt.Errorf("waiting for %s: %s: %w", what, text, ctx.Err())
		case <-time.After(time.Second):
		}
	}
}

// get reads the sample's object of the same type as obj.
func (d *demo) get(ctx context.Context, obj client.Object) error {
	if err := d.management.Client.Get(ctx, client.ObjectKey{Namespace: name, Name: name}, obj); err != nil {
		return fmt.Errorf("reading %T %s: %w", obj, name, err)
	}
	return nil
}

// open connects to the workload cluster, unless it is already connected. It fails until the kubeconfig Secret exists.
func (d *demo) open(ctx context.Context) error {
	if d.workload != nil {
		return nil
	}
	workload, err := d.management.Workload(ctx, name, name)
	if apierrors.IsNotFound(err) {
		return errors.New("the kubeconfig Secret does not exist yet")
	}
	if err != nil {
		return err
	}
	d.workload = workload
	return nil
}
