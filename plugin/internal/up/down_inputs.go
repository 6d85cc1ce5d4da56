package up

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/plugin/internal/target"
	"github.com/capk3s/capk3s/plugin/internal/up/access"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
	"github.com/capk3s/capk3s/plugin/internal/up/livecluster"
)

// load finds the hosts in the backup, in the cluster, and in the record of authorizations, which also has those that have left.
func (t *teardown) load(ctx context.Context) error {
	newest, err := t.files.NewestBackup()
	file := cmp.Or(t.backupFile, newest)
	if err != nil || file == "" {
		return cmp.Or(err, errors.New("the cluster's backup is missing: run the command in its directory, or name it with --backup"))
	}
	if t.blueprint, err = t.readBackup(ctx, file); err != nil {
		return err
	}
	b := t.blueprint
	if b.ClusterKey() == nil {
		return fmt.Errorf("the cluster in %s was not created by clusterctl k3s up. Delete it in a management cluster; see "+manual, file)
	}
	if t.authorizations, err = t.files.LoadAuthorizations(ctx, b); err != nil {
		return err
	}
	if err := t.addLiveObjects(ctx); err != nil {
		return err
	}
	t.authorizations.AddHostsOf(b)
	return t.addHosts()
}

func (t *teardown) addHosts() error {
	b := t.blueprint
	for _, object := range b.OwnHosts() {
		h, err := t.access.HostOf(b, object)
		if err != nil {
			return fmt.Errorf("nothing was changed, because host %s cannot be used: %w", object.Name, err)
		}
		if t.authorizations.HasMoved(h.Name, h.Spec, h.Trust.File()) {
			continue
		}
		t.hosts = append(t.hosts, h)
		// The user can give up only a host that has an entry.
		if len(t.authorizations.KeysOn(h.Spec)) == 0 {
			t.authorizations.Add(h.Name, h.Spec, h.Trust.File(), b.PublicKey())
		}
	}
	for _, login := range t.authorizations.Logins() {
		h, err := t.access.HostFor(b, login)
		if err != nil {
			return fmt.Errorf("nothing was changed, because host %s in %s cannot be used: %w", login.Host, t.authorizations.File, err)
		}
		if i := slices.IndexFunc(t.hosts, func(known *access.Host) bool { return login.IsFor(known.Spec) }); i < 0 {
			t.hosts = append(t.hosts, h)
		}
	}
	return nil
}

// addLiveObjects adds the hosts, the claims and the SSH key that are newer than the backup, if the cluster is reachable.
func (t *teardown) addLiveObjects(ctx context.Context) error {
	b := t.blueprint
	ctx, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	if !b.SharesRoot(t.serverCA(ctx, k3s.EndpointOf(b.Cluster))) || !files.Exists(t.files.KubeconfigFile()) {
		t.progress.Say(t.name, "The cluster is not reachable, so only the hosts in its files are known")
		return nil
	}
	if err := t.files.CheckKubeconfigFile(b); err != nil {
		return err
	}
	m, err := t.connectToCluster(b.Cluster.Namespace)
	if err != nil {
		return err
	}
	clusters := &clusterv1.ClusterList{}
	if err := m.List(ctx, clusters); livecluster.IgnoreAbsent(err) != nil {
		t.progress.Warn("only the hosts in the cluster's files are known, because its API has failed: %v", err)
		return nil
	}
	var hasOwn bool
	for _, cluster := range clusters.Items {
		if key := client.ObjectKeyFromObject(&cluster); key == client.ObjectKeyFromObject(b.Cluster) {
			hasOwn = true
		} else {
			t.managed = append(t.managed, key.String())
		}
	}
	switch {
	case hasOwn:
		return t.addLiveHosts(ctx, m)
	case b.Unfinished():
		t.progress.Say(t.name, "The cluster does not manage itself yet, so only the hosts in its files are known")
	default:
		t.progress.Warn("the cluster no longer has its own Cluster, so only the hosts in its files are known. If you have moved that object, delete it in " +
			"its management cluster instead")
	}
	return nil
}

func (t *teardown) addLiveHosts(ctx context.Context, m *target.Management) error {
	b := t.blueprint
	live, err := livecluster.Read(ctx, m, t.name)
	if err != nil {
		t.progress.Warn("only the hosts in the cluster's files are known, because its objects could not be read")
		return nil //nolint:nilerr // The command must also remove a damaged cluster.
	}
	for i := range live.SSHMachines.Items {
		err = cmp.Or(err, b.Put(&live.SSHMachines.Items[i]))
	}
	if err = cmp.Or(err, b.Reload()); err != nil {
		return err
	}
	for i := range live.Hosts.Items {
		object, secret := &live.Hosts.Items[i], &corev1.Secret{}
		// Only the machines say which claims are the cluster's, because a different cluster may use the same pool.
		object.Annotations = nil
		if b.UsesPool(object.Spec.Pool) && m.Get(ctx, client.ObjectKey{Namespace: object.Namespace, Name: object.Spec.SecretName}, secret) == nil {
			err = cmp.Or(err, b.Put(object, secret))
			t.authorizations.Follow(object, secret.Data[infrav1.KnownHostsKey])
		}
	}
	return cmp.Or(err, b.Reload())
}
