package up

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/pkg/initialization"
	"github.com/capk3s/capk3s/pkg/plugin/internal/backup"
	"github.com/capk3s/capk3s/pkg/plugin/internal/target"
)

// handOver restores the objects of an unfinished backup into the cluster. From then on, its own providers manage it.
func (r *run) handOver(ctx context.Context) error {
	b := r.blueprint
	return r.await(ctx, "Handing the cluster over to its own providers", func() error {
		cluster := &clusterv1.Cluster{}
		switch err := r.client.Get(ctx, client.ObjectKeyFromObject(b.cluster), cluster); {
		case apierrors.IsNotFound(err):
			return backup.Restore(ctx, r.client, b.file, b.objects)
		case err != nil || !metav1.HasAnnotation(cluster.ObjectMeta, recoveringAnnotation):
			return err
		}
		if err := backup.Restore(ctx, r.client, b.file, b.objects); err != nil {
			return err
		}
		return mergePatch(ctx, r.client, cluster, `{"metadata":{"annotations":{%q:null}},"spec":{"paused":null}}`, recoveringAnnotation)
	})
}

func mergePatch(ctx context.Context, c client.Client, object client.Object, format string, args ...any) error {
	return c.Patch(ctx, object, client.RawPatch(types.MergePatchType, fmt.Appendf(nil, format, args...)))
}

// liveCluster is the state of the cluster's objects.
type liveCluster struct {
	*target.Scope
	hosts       infrav1.KThreesSSHHostList
	machines    clusterv1.MachineList
	sshMachines infrav1.KThreesSSHMachineList
	deployments clusterv1.MachineDeploymentList
}

func readCluster(ctx context.Context, m *target.Management, name string) (_ *liveCluster, err error) {
	live := &liveCluster{}
	if live.Scope, err = m.Find(ctx, target.Reference{Kind: target.KindCluster, Name: name}); err != nil {
		return nil, err
	}
	namespace, own := client.InNamespace(live.Cluster.Namespace), client.MatchingLabels{clusterv1.ClusterNameLabel: name}
	return live, cmp.Or(m.List(ctx, &live.hosts, namespace), m.List(ctx, &live.machines, namespace, own), m.List(ctx, &live.sshMachines, namespace, own),
		m.List(ctx, &live.deployments, namespace, own))
}

// addHosts creates the objects of new hosts, and scales up to use them. It never scales down, and leaves spare hosts that the command
// line does not name.
func (r *run) addHosts(ctx context.Context) error {
	if !r.namesHosts() {
		return nil
	}
	var conflict error
	err := r.await(ctx, "Adding the hosts", func() error {
		live, err := readCluster(ctx, r.client, r.name)
		if err != nil {
			return err
		}
		var inUse map[string]int
		if inUse, conflict = r.countHosts(live.hosts.Items); conflict != nil {
			return nil //nolint:nilerr // A retry cannot resolve a conflict.
		}
		for _, h := range r.hosts {
			if err := r.addHost(ctx, h, live.hosts.Items); err != nil {
				return err
			}
		}
		return r.scaleUp(ctx, live, inUse)
	})
	return cmp.Or(err, conflict)
}

// countHosts returns the number of hosts in each pool that have a machine or are on the command line.
func (r *run) countHosts(existing []infrav1.KThreesSSHHost) (map[string]int, error) {
	b, inUse := r.blueprint, map[string]int{}
	for _, object := range existing {
		h := r.host(object.Name)
		alias := slices.IndexFunc(r.hosts, func(other *host) bool { return other != h && other.spec.Address == object.Spec.Address })
		wasServer := object.Spec.Pool == b.serverPool()
		switch {
		case alias >= 0:
			return nil, fmt.Errorf("host %s is already in the cluster as %s: use that name", r.hosts[alias].name, object.Name)
		case h != nil && (h.spec.Address != object.Spec.Address || h.server != wasServer):
			return nil, fmt.Errorf("host %s is already in pool %s with the address %s, which this command does not change", h.name, object.Spec.Pool, object.Spec.Address)
		case h != nil || object.Status.State == infrav1.HostClaimed:
			inUse[object.Spec.Pool]++
		}
	}
	for _, h := range r.hosts {
		if slices.ContainsFunc(existing, func(object infrav1.KThreesSSHHost) bool { return object.Name == h.name }) {
			continue
		}
		object, err := b.hostObject(h, nil)
		if err != nil {
			return nil, err
		}
		inUse[object.Spec.Pool]++
	}
	return inUse, nil
}

// addHost creates a host and its Secret. For an existing host, it only updates the host keys, which change with a reinstallation.
func (r *run) addHost(ctx context.Context, h *host, existing []infrav1.KThreesSSHHost) error {
	b := r.blueprint
	if i := slices.IndexFunc(existing, func(object infrav1.KThreesSSHHost) bool { return object.Name == h.name }); i >= 0 {
		secret := &corev1.Secret{}
		wanted := b.hostSecret(existing[i].Spec.SecretName, h)
		err := r.client.Get(ctx, client.ObjectKeyFromObject(wanted), secret)
		if apierrors.IsNotFound(err) {
			return r.client.Create(ctx, wanted)
		}
		isOwn := secret.Name == existing[i].Spec.Pool+"-ssh-"+h.name && secret.Data != nil
		if err != nil || !isOwn || bytes.Equal(secret.Data[infrav1.KnownHostsKey], h.trust.File()) {
			return err
		}
		secret.Data[infrav1.KnownHostsKey] = h.trust.File()
		return r.client.Update(ctx, secret)
	}
	object, err := b.hostObject(h, nil)
	if err != nil {
		return err
	}
	if err := r.client.Create(ctx, b.hostSecret(object.Spec.SecretName, h)); client.IgnoreAlreadyExists(err) != nil {
		return err
	}
	return r.client.Create(ctx, object)
}

func (r *run) scaleUp(ctx context.Context, live *liveCluster, inUse map[string]int) error {
	b := r.blueprint
	scale := func(object client.Object, current *int32, wanted int) error {
		if wanted <= int(ptr.Deref(current, 0)) {
			return nil
		}
		return mergePatch(ctx, r.client, object, `{"spec":{"replicas":%d}}`, wanted)
	}
	controlPlane := live.KThrees()
	err := scale(controlPlane, controlPlane.Spec.Replicas, serversFor(inUse[b.serverPool()]))
	for i := range live.deployments.Items {
		sharesPool := b.workerPool == b.serverPool()
		if d := &live.deployments.Items[i]; b.workers != nil && d.Name == b.workers.Name && !sharesPool {
			err = errors.Join(err, scale(d, d.Spec.Replicas, inUse[b.workerPool]))
		}
	}
	return err
}

func (r *run) awaitCluster(ctx context.Context) error {
	return r.await(ctx, "Waiting for all hosts to join", func() error {
		live, err := readCluster(ctx, r.client, r.name)
		if err != nil {
			return err
		}
		for i := range live.hosts.Items {
			if object := &live.hosts.Items[i]; r.host(object.Name) != nil && object.Status.State != "" {
				r.progress.say(object.Name, "%s", live.describe(object))
			}
		}
		return live.incomplete()
	})
}

// describe returns the progress of a host.
func (l *liveCluster) describe(host *infrav1.KThreesSSHHost) string {
	if conditions.IsFalse(host, clusterv1.ReadyCondition) {
		return conditions.GetMessage(host, clusterv1.ReadyCondition)
	}
	for i := range l.sshMachines.Items {
		machine := &l.sshMachines.Items[i]
		if machine.Name == host.Status.Machine && conditions.IsFalse(machine, clusterv1.ReadyCondition) {
			return conditions.GetMessage(machine, clusterv1.ReadyCondition)
		}
	}
	for _, machine := range l.machines.Items {
		if machine.Spec.InfrastructureRef.Name == host.Status.Machine && machine.Status.NodeRef.IsDefined() {
			return "Joined as Node " + machine.Status.NodeRef.Name
		}
	}
	if host.Status.Machine != "" {
		return "Waiting for its Node"
	}
	return "Available for a Machine"
}

// incomplete returns nil once all Machines are ready, and the operator has recorded the cluster.
func (l *liveCluster) incomplete() error {
	controlPlane := l.KThrees()
	if _, err := initialization.RecordOf(controlPlane); err != nil {
		return err
	}
	for _, condition := range []string{controlplanev1.SpecValidCondition, controlplanev1.TokenAvailableCondition, controlplanev1.CertificatesAvailableCondition} {
		if conditions.IsFalse(controlPlane, condition) {
			return fmt.Errorf("%s is false: %s", condition, conditions.GetMessage(controlPlane, condition))
		}
	}
	wanted := ptr.Deref(controlPlane.Spec.Replicas, 1)
	for _, deployment := range l.deployments.Items {
		wanted += ptr.Deref(deployment.Spec.Replicas, 0)
	}
	ready := 0
	for i := range l.machines.Items {
		if conditions.IsTrue(&l.machines.Items[i], clusterv1.MachineReadyCondition) {
			ready++
		}
	}
	allReady := ready >= int(wanted) && ptr.Deref(controlPlane.Status.ReadyReplicas, 0) >= ptr.Deref(controlPlane.Spec.Replicas, 1)
	if !l.isRecorded() || !allReady || !conditions.IsTrue(l.Cluster, clusterv1.ClusterAvailableCondition) {
		return errPending
	}
	return nil
}
