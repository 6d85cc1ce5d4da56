package members

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/existinghosts"
	"github.com/capk3s/capk3s/internal/remote/sshauth"
	"github.com/capk3s/capk3s/plugin/internal/target"
	"github.com/capk3s/capk3s/plugin/internal/up/access"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
	"github.com/capk3s/capk3s/plugin/internal/up/livecluster"
	"github.com/capk3s/capk3s/plugin/internal/up/progress"
)

// replicasAnnotation is on a new KThreesSSHHost until its pool is scaled up. It has the replicas from before, so that an interrupted
// command scales up exactly once.
const replicasAnnotation = "infrastructure.cluster.x-k8s.io/k3s-previous-replicas"

const addressProcedure = "https://github.com/capk3s/capk3s/blob/main/docs/existing-host-operations.md#change-the-address-of-a-host"

// HostAdder adds the hosts of the command line to a cluster that manages itself.
type HostAdder struct {
	Name      string
	Blueprint *files.Blueprint
	Hosts     access.Hosts
	Client    *target.Management
	Progress  *progress.Printer
}

// Add creates the objects of new hosts, and scales up to use them. Hosts that the cluster already has change no replicas, so the
// command never undoes a scale-down.
func (a HostAdder) Add(ctx context.Context) error {
	var conflict error
	err := a.Progress.Await(ctx, a.Name, "Adding the hosts", func() error {
		live, err := livecluster.Read(ctx, a.Client, a.Name)
		if err != nil {
			return err
		}
		if conflict = a.ConflictWith(live); conflict != nil {
			return nil //nolint:nilerr // A retry cannot resolve a conflict.
		}
		for _, h := range a.Hosts {
			if err := a.addHost(ctx, h, live); err != nil {
				return err
			}
		}
		return a.scaleUp(ctx, live)
	})
	return cmp.Or(err, conflict)
}

// ConflictWith returns an error if a host on the command line contradicts the cluster's objects.
func (a HostAdder) ConflictWith(live *livecluster.State) error {
	for _, object := range live.Hosts.Items {
		h := a.Hosts.Find(object.Name)
		alias := slices.IndexFunc(a.Hosts, func(other *access.Host) bool { return other != h && other.Spec.Address == object.Spec.Address })
		wasServer := object.Spec.Pool == a.Blueprint.ServerPool()
		switch {
		case alias >= 0:
			return fmt.Errorf("host %s is already in the cluster as %s: use that name", a.Hosts[alias].Name, object.Name)
		case h == nil:
		case !object.DeletionTimestamp.IsZero():
			return fmt.Errorf("host %s is leaving the cluster. Omit it, or wait until its KThreesSSHHost is deleted", h.Name)
		case h.Spec.Address != object.Spec.Address || h.Server != wasServer:
			return fmt.Errorf("host %s is already in pool %s with the address %s, which this command does not change. See %s", h.Name, object.Spec.Pool,
				object.Spec.Address, addressProcedure)
		}
	}
	return nil
}

// addHost creates a host and its Secret, or updates that Secret.
func (a HostAdder) addHost(ctx context.Context, h *access.Host, live *livecluster.State) error {
	if existing := live.Host(h.Name); existing != nil {
		return a.writeHostSecret(ctx, h, existing)
	}
	object, err := h.ObjectIn(a.Blueprint, nil)
	if err != nil {
		return err
	}
	hasMoved, err := a.hasMoved(ctx, h, object)
	if err != nil {
		return err
	}
	if p := a.poolOf(live, object.Spec.Pool); p != nil && !hasMoved {
		object.Annotations = map[string]string{replicasAnnotation: strconv.Itoa(p.replicas)}
	}
	if err := a.writeHostSecret(ctx, h, object); err != nil {
		return err
	}
	if err := a.Client.Create(ctx, object); err != nil {
		return err
	}
	live.Hosts.Items = append(live.Hosts.Items, *object)
	return nil
}

// hasMoved reports whether a new object stands for a host that had a different address, as the Secret that it has left shows.
func (a HostAdder) hasMoved(ctx context.Context, h *access.Host, object *infrav1.KThreesSSHHost) (bool, error) {
	secret := &corev1.Secret{}
	if err := a.Client.Get(ctx, client.ObjectKey{Namespace: object.Namespace, Name: object.Spec.SecretName}, secret); err != nil {
		return false, client.IgnoreNotFound(err)
	}
	knownHosts := secret.Data[infrav1.KnownHostsKey]
	_, err := sshauth.TrustFor(knownHosts, h.Spec.Address)
	return err != nil && files.SharesHostKey(string(knownHosts), string(h.Trust.File())), nil
}

// writeHostSecret also updates the Secret that a deleted host has left. The host keys change with a reinstallation or a new address.
func (a HostAdder) writeHostSecret(ctx context.Context, h *access.Host, object *infrav1.KThreesSSHHost) error {
	secret, wanted := &corev1.Secret{}, a.Blueprint.HostSecret(object.Spec.SecretName, h.Trust.File())
	err := a.Client.Get(ctx, client.ObjectKeyFromObject(wanted), secret)
	if apierrors.IsNotFound(err) {
		return a.Client.Create(ctx, wanted)
	}
	if err != nil || secret.Name != files.HostSecretName(object) || secret.Data == nil {
		return err
	}
	before := secret.DeepCopy()
	secret.Data[infrav1.KnownHostsKey] = wanted.Data[infrav1.KnownHostsKey]
	if !h.KeepsKey {
		secret.Data[infrav1.PrivateKeyKey] = wanted.Data[infrav1.PrivateKeyKey]
		metav1.SetMetaDataAnnotation(&secret.ObjectMeta, existinghosts.AuthorizedAnnotation, "")
	}
	if !files.HasSameKey(before, secret) {
		// "kubectl apply" keeps a copy of the previous key there, which may be the user's own.
		delete(secret.Annotations, corev1.LastAppliedConfigAnnotation)
	}
	hasSameHostKeys := bytes.Equal(before.Data[infrav1.KnownHostsKey], secret.Data[infrav1.KnownHostsKey])
	if hasSameHostKeys && files.HasSameKey(before, secret) && len(before.Annotations) == len(secret.Annotations) {
		return nil
	}
	return a.Client.Update(ctx, secret)
}

// pool is the hosts of the control plane or of the workers' MachineDeployment.
type pool struct {
	owner      client.Object
	hasServers bool
	replicas   int

	// previous is the replicas from before the new hosts. earlier counts the other hosts, and namesSpare is true if the command line has
	// one of them that no Machine uses.
	previous, earlier int
	added             []*infrav1.KThreesSSHHost
	namesSpare        bool
}

// poolOf returns nil for a pool that the command does not scale.
func (a HostAdder) poolOf(live *livecluster.State, name string) *pool {
	b, p := a.Blueprint, &pool{}
	if name == b.ServerPool() {
		p.owner, p.hasServers = live.KThrees(), true
		p.replicas = int(ptr.Deref(live.KThrees().Spec.Replicas, 1))
	}
	for i := range live.Deployments.Items {
		if d := &live.Deployments.Items[i]; !p.hasServers && b.Workers != nil && d.Name == b.Workers.Name && name == b.WorkerPool {
			p.owner = d
			p.replicas = int(ptr.Deref(d.Spec.Replicas, 0))
		}
	}
	if p.owner == nil {
		return nil
	}
	p.previous = p.replicas
	for i := range live.Hosts.Items {
		object := &live.Hosts.Items[i]
		if object.Spec.Pool != name || !object.DeletionTimestamp.IsZero() {
			continue
		}
		if previous, err := strconv.Atoi(object.Annotations[replicasAnnotation]); err == nil {
			p.previous = min(p.previous, previous)
			p.added = append(p.added, object)
			continue
		}
		p.earlier++
		p.namesSpare = p.namesSpare || (a.Hosts.Find(object.Name) != nil && object.Status.State != infrav1.HostClaimed)
	}
	return p
}

// wanted returns the replicas that use the new hosts. Those first take the places of hosts that have left.
func (p *pool) wanted() int {
	if len(p.added) == 0 {
		return p.replicas
	}
	usable := min(p.previous, p.earlier) + len(p.added)
	if !p.hasServers {
		return max(p.replicas, usable)
	}
	// A single spare is left by an even number of hosts. A scale-down leaves at least two, which stay spares.
	if p.namesSpare && p.earlier == p.previous+1 {
		usable++
	}
	return max(p.replicas, files.ServersFor(usable))
}

func (a HostAdder) scaleUp(ctx context.Context, live *livecluster.State) (err error) {
	for _, name := range slices.Compact([]string{a.Blueprint.ServerPool(), a.Blueprint.WorkerPool}) {
		if p := a.poolOf(live, name); p != nil {
			err = errors.Join(err, a.scalePool(ctx, p))
		}
	}
	return err
}

func (a HostAdder) scalePool(ctx context.Context, p *pool) error {
	if wanted := p.wanted(); wanted != p.replicas {
		if err := livecluster.MergePatch(ctx, a.Client, p.owner, `{"spec":{"replicas":%d}}`, wanted); err != nil {
			return err
		}
	}
	for _, object := range p.added {
		if err := livecluster.MergePatch(ctx, a.Client, object, `{"metadata":{"annotations":{%q:null}}}`, replicasAnnotation); err != nil {
			return err
		}
	}
	return nil
}
