package controllers

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"sync"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/client-go/tools/events"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/labels"
	"sigs.k8s.io/cluster-api/util/paused"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/bootstrap/internal/bootdata"
	"github.com/capk3s/capk3s/bootstrap/internal/nodeconfig"
	"github.com/capk3s/capk3s/bootstrap/internal/userdata"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// Reconciler generates the bootstrap data of KThreesConfigs.
type Reconciler struct {
	// Client reads from a cache that holds only Secrets with the cluster name label. The operator's cache also omits
	// the content of Secrets, which is then read with APIReader. A complete cache or an uncached client works too.
	Client client.Client

	// APIReader reads directly from the API server, bypassing the cache.
	APIReader client.Reader

	// Recorder records Kubernetes events for KThreesConfigs.
	Recorder events.EventRecorder

	// WatchFilterValue limits reconciliation to objects whose cluster.x-k8s.io/watch-filter label has this value. If it is empty, all
	// objects are reconciled.
	WatchFilterValue string

	// initLocksReleased tracks the KThreesConfigs for which the init lock has already been released. It maps each config's
	// ObjectKey to its UID.
	initLocksReleased sync.Map

	// poolChecks maps the ObjectKey of a MachinePool's KThreesConfig to its last [poolCheck].
	poolChecks sync.Map

	recentSecrets recentSecrets
	unlabelled    unlabelledSecrets
}

// +kubebuilder:rbac:groups=bootstrap.cluster.x-k8s.io,resources=kthreesconfigs,verbs=get;list;watch;patch
// +kubebuilder:rbac:groups=bootstrap.cluster.x-k8s.io,resources=kthreesconfigs/status,verbs=patch
// +kubebuilder:rbac:groups=bootstrap.cluster.x-k8s.io,resources=kthreesconfigs/finalizers,verbs=update
// +kubebuilder:rbac:groups=bootstrap.cluster.x-k8s.io,resources=kthreesconfigtemplates,verbs=get;list;patch
// +kubebuilder:rbac:groups=cluster.x-k8s.io,resources=clusters,verbs=list;watch
// +kubebuilder:rbac:groups=cluster.x-k8s.io,resources=machines;machinepools,verbs=get;list;watch
// The OwnerReferencesPermissionEnforcement admission plugin requires the delete permission to change a Secret's owners.
// +kubebuilder:rbac:groups="",resources=secrets,verbs=get;list;watch;create;patch;delete
// +kubebuilder:rbac:groups="",resources=configmaps,verbs=get;create;delete
// +kubebuilder:rbac:groups=events.k8s.io,resources=events,verbs=create;patch
// +kubebuilder:rbac:groups=apiextensions.k8s.io,resources=customresourcedefinitions,verbs=get;list;watch
// +kubebuilder:rbac:groups=apiextensions.k8s.io,resources=customresourcedefinitions;customresourcedefinitions/status,verbs=patch,resourceNames=kthreesconfigs.bootstrap.cluster.x-k8s.io;kthreesconfigtemplates.bootstrap.cluster.x-k8s.io

// Reconcile generates the bootstrap data of a KThreesConfig as soon as all inputs exist. A Machine's data is generated once. A
// MachinePool's data is rendered again when the inputs change, because the pool can start a machine at any time.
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

// read fetches the KThreesConfig, its Machine or MachinePool, and its Cluster. It returns nil if there is nothing to reconcile,
// for example because one of these objects is missing or the KThreesConfig is being deleted.
func (r *Reconciler) read(ctx context.Context, key client.ObjectKey) (*scope, error) {
	config := &bootstrapv1.KThreesConfig{}
	if err := r.Client.Get(ctx, key, config); err != nil {
		if apierrors.IsNotFound(err) {
			r.initLocksReleased.Delete(key)
			r.poolChecks.Delete(key)
		}
		return nil, client.IgnoreNotFound(err)
	}
	// Check the watch filter label again. Events from Machines, Clusters and Secrets bypass the KThreesConfig predicate.
	filteredOut := r.WatchFilterValue != "" && !labels.HasWatchLabel(config, r.WatchFilterValue)
	if !config.DeletionTimestamp.IsZero() || filteredOut {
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
	return &scope{config: config, owner: owner, cluster: cluster, inputVersions: map[string]string{}}, nil
}

// reconcile generates the bootstrap data, unless the Machine already has it. If the data is not available, it returns a
// [*refusal.Error] that explains why.
func (r *Reconciler) reconcile(ctx context.Context, s *scope) error {
	name := cmp.Or(s.owner.dataSecretName, s.config.Name)
	if err := r.readDataSecret(ctx, s, name); err != nil {
		return err
	}
	if s.dataIsFinal() {
		return r.keepData(ctx, s, name)
	}
	if s.secret != nil && !isDataSecretOf(s.secret, s.config, s.cluster.Name) {
		return foreignSecretRefusal(s.secret)
	}
	if s.secret != nil && s.owner.kind == machinePoolKind {
		// A MachinePool keeps using its existing data until new data can be rendered.
		setDataSecret(s.config, name)
	}
	if err := checkPreconditions(s); err != nil {
		return err
	}
	return r.generateData(ctx, s)
}

// keepData reconciles a KThreesConfig whose Machine already has bootstrap data, without changing that data. It repairs the
// config's status and the Secret's owner reference, which can be lost in a clusterctl move or a restore from backup.
func (r *Reconciler) keepData(ctx context.Context, s *scope, name string) error {
	setDataSecret(s.config, name)
	if err := r.releaseInitLock(ctx, s); err != nil {
		return err
	}
	if s.secret == nil && !s.owner.joined {
		return refusal.New(bootstrapv1.DataSecretLostReason, "The bootstrap data Secret %s was deleted, and a Machine's bootstrap data "+
			"is generated only once. Delete the Machine so that it is replaced", name)
	}
	if s.secret == nil || name != s.config.Name {
		return nil
	}
	if !isDataSecretOf(s.secret, s.config, s.cluster.Name) {
		return foreignSecretRefusal(s.secret)
	}
	return r.patchSecret(ctx, s, withOwner(s.secret, s.config))
}

// generateData renders the bootstrap data and writes it to the Secret.
func (r *Reconciler) generateData(ctx context.Context, s *scope) error {
	role, err := chooseRole(s)
	if err != nil {
		return err
	}
	if r.poolIsUnchanged(ctx, s) {
		return nil
	}
	if err := r.checkServersAcceptJoinToken(ctx, s); err != nil {
		return err
	}
	if err := r.recordDefaultJoinToken(ctx, s); err != nil {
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
	if err := r.completeDataSecret(ctx, s); err != nil {
		return err
	}
	if s.owner.kind == machinePoolKind && poolIsCurrent(s, node, content) {
		if err := r.writeDataSecret(ctx, s, node, s.secret.Data); err != nil {
			return err
		}
		r.rememberPool(s)
		return nil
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
	reason, verb := "DataSecretCreated", "Created"
	if s.secret != nil {
		reason, verb = "DataSecretUpdated", "Updated"
	}
	if err := r.writeDataSecret(ctx, s, node, content); err != nil {
		return err
	}
	setDataSecret(s.config, s.config.Name)
	r.warnAboutSettings(ctx, s, node)
	size := len(content[valueKey])
	if warning := sizeWarning(size); warning != "" && s.owner.mayLimitSize() {
		r.event(s.config, corev1.EventTypeWarning, "LargeBootstrapData", "%s", warning)
	}
	r.event(s.config, corev1.EventTypeNormal, reason, "%s Secret %s with the bootstrap data of a %s (%d bytes)", verb, s.config.Name, role, size)
	return nil
}

// secretData returns the Data of the bootstrap data Secret: the rendered bootstrap data, its format and, for a server, a copy of
// the cluster token. The result is deterministic.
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
	return content, checkFitsSecret(content)
}

// confirmUnused returns errStaleCache if the Machine already uses bootstrap data, which must not be overwritten. It bypasses the
// cache, which may not show the Machine's dataSecretName yet.
func (r *Reconciler) confirmUnused(ctx context.Context, s *scope) error {
	live, err := readOwner(ctx, r.APIReader, s.owner.kind, client.ObjectKeyFromObject(s.owner), s.config.Name)
	if err != nil {
		return err
	}
	if live == nil || live.dataSecretName != "" {
		return errStaleCache
	}
	return nil
}

// errStaleCache means that the cached Machine, MachinePool or bootstrap data Secret differs from the stored object.
var errStaleCache = errors.New("the cache is stale")
