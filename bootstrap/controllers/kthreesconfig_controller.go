package controllers

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/client-go/tools/events"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/bootstrap/kubeadm/pkg/locking"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/cluster-api/util/labels"
	"sigs.k8s.io/cluster-api/util/paused"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/bootstrap/internal/bootdata"
	"github.com/capk3s/capk3s/bootstrap/internal/nodeconfig"
	"github.com/capk3s/capk3s/bootstrap/internal/userdata"
	"github.com/capk3s/capk3s/internal/legacy"
	"github.com/capk3s/capk3s/pkg/clustersecret"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// lockRetry is how soon a server that must not initialize the cluster yet looks again. The lock is a ConfigMap, which
// isn't watched, and is contended only while a first server comes up.
const lockRetry = 10 * time.Second

// Reconciler makes the bootstrap data of KThreesConfigs.
type Reconciler struct {
	// Client reads from a cache that holds Secrets with a cluster's label only.
	Client client.Client

	// APIReader reads without a cache.
	APIReader client.Reader

	// Recorder writes events.
	Recorder events.EventRecorder

	// WatchFilterValue is the value of the label cluster.x-k8s.io/watch-filter of the objects that are reconciled.
	// Empty: all objects.
	WatchFilterValue string

	// initLocksReleased has, by name, the UIDs of the KThreesConfigs whose machine has released the lock to initialize its
	// cluster.
	initLocksReleased sync.Map

	unlabelled unlabelledSecrets
}

// +kubebuilder:rbac:groups=bootstrap.cluster.x-k8s.io,resources=kthreesconfigs,verbs=get;list;watch;patch
// +kubebuilder:rbac:groups=bootstrap.cluster.x-k8s.io,resources=kthreesconfigs/status,verbs=patch
// +kubebuilder:rbac:groups=bootstrap.cluster.x-k8s.io,resources=kthreesconfigs/finalizers,verbs=update
// +kubebuilder:rbac:groups=bootstrap.cluster.x-k8s.io,resources=kthreesconfigtemplates,verbs=get;list;patch
// +kubebuilder:rbac:groups=cluster.x-k8s.io,resources=clusters,verbs=list;watch
// +kubebuilder:rbac:groups=cluster.x-k8s.io,resources=machines;machinepools,verbs=get;list;watch
// Changing the owners of a Secret takes the right to delete it where OwnerReferencesPermissionEnforcement is on.
// +kubebuilder:rbac:groups="",resources=secrets,verbs=get;list;watch;create;patch;delete
// +kubebuilder:rbac:groups="",resources=configmaps,verbs=get;create;delete
// +kubebuilder:rbac:groups=events.k8s.io,resources=events,verbs=create;patch
// +kubebuilder:rbac:groups=apiextensions.k8s.io,resources=customresourcedefinitions,verbs=get;list;watch
// +kubebuilder:rbac:groups=apiextensions.k8s.io,resources=customresourcedefinitions;customresourcedefinitions/status,verbs=patch,resourceNames=kthreesconfigs.bootstrap.cluster.x-k8s.io;kthreesconfigtemplates.bootstrap.cluster.x-k8s.io

// Reconcile makes the bootstrap data of one KThreesConfig as soon as everything that they need is there. Those of a
// Machine are made once; those of a MachinePool, whose next machine may boot at any time, are rendered again when their inputs change.
func (r *Reconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	s, err := r.read(ctx, req.NamespacedName)
	if err != nil || s == nil {
		return ctrl.Result{}, err
	}
	original := s.config.DeepCopy()
	if isPaused, again, err := paused.EnsurePausedCondition(ctx, r.Client, s.cluster, s.config); err != nil || isPaused || again {
		return ctrl.Result{}, err
	}
	err = r.reconcile(ctx, s)
	return r.report(ctx, s, original, err)
}

// read returns nil while the config isn't part of a cluster, when it is being deleted, and when another instance of the
// operator is responsible for it: events of other objects don't tell.
func (r *Reconciler) read(ctx context.Context, key client.ObjectKey) (*scope, error) {
	config := &bootstrapv1.KThreesConfig{}
	if err := r.Client.Get(ctx, key, config); err != nil {
		if apierrors.IsNotFound(err) {
			r.initLocksReleased.Delete(key)
		}
		return nil, client.IgnoreNotFound(err)
	}
	if !config.DeletionTimestamp.IsZero() || r.WatchFilterValue != "" && !labels.HasWatchLabel(config, r.WatchFilterValue) {
		return nil, nil
	}
	owner, err := findOwner(ctx, r.Client, config)
	if err != nil || owner == nil || !owner.GetDeletionTimestamp().IsZero() {
		return nil, err
	}
	cluster := &clusterv1.Cluster{}
	clusterKey := client.ObjectKey{Namespace: config.Namespace, Name: owner.cluster}
	if err := r.Client.Get(ctx, clusterKey, cluster); err != nil {
		if apierrors.IsNotFound(err) {
			return nil, nil
		}
		return nil, fmt.Errorf("reading Cluster %s: %w", owner.cluster, err)
	}
	return &scope{config: config, owner: owner, cluster: cluster}, nil
}

// reconcile returns a [*refusal.Error] while there are no bootstrap data.
func (r *Reconciler) reconcile(ctx context.Context, s *scope) error {
	name := cmp.Or(s.owner.dataSecretName, s.config.Name)
	// The cache knows only Secrets with a cluster's label.
	secret, err := clustersecret.Read(ctx, client.ObjectKey{Namespace: s.config.Namespace, Name: name}, r.Client, r.APIReader)
	if client.IgnoreNotFound(err) != nil {
		return err
	}
	s.secret = secret
	if s.settled() {
		return r.keep(ctx, s, name)
	}
	if secret != nil && !isOurs(secret, s.config, s.cluster.Name) {
		return foreign(secret)
	}
	if secret != nil && s.owner.kind == machinePoolKind {
		// The pool goes on with these as long as there are no newer ones.
		setDataSecret(s.config, name)
	}
	if err := mayRender(s); err != nil {
		return err
	}
	return r.provide(ctx, s)
}

// keep leaves bootstrap data as they are, tells the status of them, which a move or a restore loses, and repairs who
// owns them.
func (r *Reconciler) keep(ctx context.Context, s *scope, name string) error {
	setDataSecret(s.config, name)
	if err := r.releaseInitLock(ctx, s); err != nil {
		return err
	}
	if s.secret == nil && !s.owner.joined {
		return refusal.New(bootstrapv1.DataSecretLostReason, "Secret %s with the bootstrap data is gone, and bootstrap data of a Machine are "+
			"made only once. Delete the Machine, so that a new one takes its place", name)
	}
	if s.secret == nil || name != s.config.Name {
		return nil
	}
	if !isOurs(s.secret, s.config, s.cluster.Name) {
		return foreign(s.secret)
	}
	return r.patchSecret(ctx, s, owned(s.secret, s.config))
}

// provide makes the bootstrap data.
func (r *Reconciler) provide(ctx context.Context, s *scope) error {
	role, err := chooseRole(s)
	if err != nil {
		return err
	}
	node, err := r.readNode(ctx, s, role)
	if err != nil {
		return err
	}
	content, err := secretData(s, node)
	if err != nil {
		return err
	}
	if s.owner.kind == machinePoolKind && poolIsCurrent(s, node, content) {
		return r.writeDataSecret(ctx, s, node, s.secret.Data)
	}
	if err := r.confirmUnused(ctx, s); err != nil {
		return err
	}
	if role == bootdata.FirstServer {
		if err := r.takeInitLock(ctx, s); err != nil {
			return err
		}
	}
	if err := r.annotateExpiry(ctx, s); err != nil {
		return err
	}
	written := "DataSecretCreated"
	if s.secret != nil {
		written = "DataSecretUpdated"
	}
	if err := r.writeDataSecret(ctx, s, node, content); err != nil {
		return err
	}
	setDataSecret(s.config, s.config.Name)
	r.warnAboutSettings(s, node)
	size := len(content[valueKey])
	if warning := sizeWarning(size); warning != "" && !s.owner.onDocker() {
		r.event(s.config, corev1.EventTypeWarning, "LargeBootstrapData", "%s", warning)
	}
	r.event(s.config, corev1.EventTypeNormal, written, "Secret %s holds the bootstrap data of a %s, %d bytes",
		s.config.Name, role, size)
	return nil
}

// secretData returns the content of the Secret with the bootstrap data of a machine of that role: the data, their
// format, and, for a server, a copy of the token it joins with. The same inputs give the same bytes.
func secretData(s *scope, node *nodeconfig.Node) (map[string][]byte, error) {
	machine, err := assemble(s, node)
	if err != nil {
		return nil, err
	}
	data, err := userdata.Render(&s.config.Spec, machine)
	if err != nil {
		return nil, invalid(err)
	}
	content := map[string][]byte{valueKey: data, formatKey: []byte(formatOf(&s.config.Spec))}
	if node.Role != bootdata.Worker {
		maps.Copy(content, node.Token.Copy())
	}
	return content, fitsSecret(content)
}

// confirmUnused asks the API server whether the owner uses bootstrap data that the cache doesn't know of yet.
func (r *Reconciler) confirmUnused(ctx context.Context, s *scope) error {
	live, err := readOwner(ctx, r.APIReader, s.owner.kind, client.ObjectKeyFromObject(s.owner), s.config.Name)
	if err != nil {
		return err
	}
	if live == nil || live.dataSecretName != "" {
		return errStale
	}
	return nil
}

var errStale = errors.New("the owner has changed in the meantime")

// takeInitLock guards the initialization of a cluster once more; the role to initialize it was assigned to one machine
// only.
func (r *Reconciler) takeInitLock(ctx context.Context, s *scope) error {
	servers := &clusterv1.MachineList{}
	err := r.Client.List(ctx, servers, client.InNamespace(s.config.Namespace),
		client.MatchingLabels{clusterv1.ClusterNameLabel: s.cluster.Name}, client.HasLabels{clusterv1.MachineControlPlaneLabel})
	if err != nil {
		return fmt.Errorf("listing the servers of Cluster %s: %w", s.cluster.Name, err)
	}
	if r := noOtherFirstServer(s, servers.Items); r != nil {
		return r
	}
	if locking.NewControlPlaneInitMutex(r.Client).Lock(ctx, s.cluster, s.owner.machine()) {
		return nil
	}
	return refusal.Wait(bootstrapv1.WaitingForInitLockReason, "Another machine holds the lock to initialize Cluster %s: ConfigMap %s-lock",
		s.cluster.Name, s.cluster.Name).RetryIn(lockRetry)
}

// releaseInitLock is for the machine that initialized the cluster, once the cluster is there. A server without a role was
// made by cluster-api-k3s, which may leave its lock. ConfigMaps aren't cached, so the API server is asked only once.
func (r *Reconciler) releaseInitLock(ctx context.Context, s *scope) error {
	if !s.owner.controlPlane || legacy.BootstrapRole(s.config) == bootstrapv1.RoleJoin ||
		!conditions.IsTrue(s.cluster, clusterv1.ClusterControlPlaneInitializedCondition) {
		return nil
	}
	key := client.ObjectKeyFromObject(s.config)
	if uid, _ := r.initLocksReleased.Load(key); uid == s.config.UID {
		return nil
	}
	if !locking.NewControlPlaneInitMutex(r.Client).Unlock(ctx, s.cluster) {
		return fmt.Errorf("releasing the lock to initialize Cluster %s", s.cluster.Name)
	}
	r.initLocksReleased.Store(key, s.config.UID)
	return nil
}
