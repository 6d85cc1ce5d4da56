package controllers

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/controllers/external"
	"sigs.k8s.io/cluster-api/util/collections"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/records"
	"github.com/capk3s/capk3s/internal/speccheck"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/initialization"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/snapshot"
	"github.com/capk3s/capk3s/pkg/token"
)

// scope is what one reconcile knows. It is filled before anything is decided.
type scope struct {
	now          time.Time
	grace        gracePeriods
	cluster      *clusterv1.Cluster
	controlPlane *controlplanev1.KThreesControlPlane

	// machines are the Machines of this control plane, those that are being deleted among them. foreign are control
	// plane Machines of the cluster that another controller has.
	machines, foreign collections.Machines

	// configs and infraMachines are what the Machines refer to, by the Machine's name; a missing object is absent.
	configs       map[string]*bootstrapv1.KThreesConfig
	infraMachines map[string]*unstructured.Unstructured

	// dropIns has the content of the K3s drop-in files that come from Secrets.
	dropIns speccheck.DropIns

	// datastoreChanged reports that the spec and the running servers disagree about using an external datastore.
	datastoreChanged bool

	// template is the template of the infrastructure machines; nil when it doesn't exist.
	template *unstructured.Unstructured

	// infraErr says why an object of the infrastructure provider can't be read.
	infraErr error

	// liveFacts are what speaks for an initialization of the cluster, read without a cache; nil when nobody had to ask.
	liveFacts *initialization.Facts

	// records saves the records, which are read from the annotations of controlPlane. It is nil until loadRecords.
	records *records.Store

	// retries are what was refused a short time ago.
	retries map[string]try

	certificates    *certs.Set
	certificatesErr error
	token           *token.Token
	tokenErr        error
	kubeconfigErr   error

	// kubeconfigExpiry is when the kubeconfig expires; zero if there is none.
	kubeconfigExpiry time.Time

	// snapshots are those on record, or else as K3s has just listed them, newest first.
	snapshots []snapshot.Snapshot

	// tokenHashes identify the server tokens that the cluster has had; nil if they are unknown.
	tokenHashes []string

	restore  restoreFacts
	workload workload
}

// readScope reads the objects of the management cluster.
func (r *Reconciler) readScope(ctx context.Context, cluster *clusterv1.Cluster, controlPlane *controlplanev1.KThreesControlPlane) (*scope, error) {
	s := &scope{
		now:           r.now(),
		grace:         r.gracePeriods(),
		cluster:       cluster,
		controlPlane:  controlPlane,
		configs:       map[string]*bootstrapv1.KThreesConfig{},
		infraMachines: map[string]*unstructured.Unstructured{},
	}
	all, err := listMachines(ctx, r.Client, cluster)
	if err != nil {
		return nil, err
	}
	s.machines, s.foreign = splitMachines(all, controlPlane)
	for name, machine := range s.machines {
		if err := r.readConfig(ctx, s, name, machine); err != nil {
			return nil, err
		}
		infra, err := r.readInfraObject(ctx, machine.Spec.InfrastructureRef, machine.Namespace)
		if infra != nil {
			s.infraMachines[name] = infra
		}
		s.infraErr = errors.Join(s.infraErr, err)
	}
	if err := r.readDropIns(ctx, s); err != nil {
		return nil, err
	}
	s.template, err = r.readInfraObject(ctx, controlPlane.Spec.MachineTemplate.Spec.InfrastructureRef, controlPlane.Namespace)
	s.infraErr = errors.Join(s.infraErr, err)
	s.retries = r.retries.of(controlPlane.UID, s.now)
	return s, nil
}

// listMachines lists the control plane Machines of the cluster, whoever has them.
func listMachines(ctx context.Context, reader client.Reader, cluster *clusterv1.Cluster) (collections.Machines, error) {
	machines, err := collections.GetFilteredMachinesForCluster(ctx, reader, cluster, collections.ControlPlaneMachines(cluster.Name))
	if err != nil {
		return nil, fmt.Errorf("listing the control plane Machines of Cluster %s: %w", cluster.Name, err)
	}
	return machines, nil
}

// splitMachines separates the Machines of the control plane from those of another controller. A control plane that is being
// deleted adopts none.
func splitMachines(all collections.Machines, controlPlane *controlplanev1.KThreesControlPlane) (ours, foreign collections.Machines) {
	free := hasNoOtherController(controlPlane)
	ours, foreign = all.Filter(free), all.Filter(collections.Not(free))
	if !controlPlane.DeletionTimestamp.IsZero() {
		ours = ours.Filter(hasControlPlaneLabel(controlPlane))
	}
	return ours, foreign
}

// readConfig reads the KThreesConfig of a Machine. One that was adopted may have none, but bootstrap data that the user wrote.
func (r *Reconciler) readConfig(ctx context.Context, s *scope, name string, machine *clusterv1.Machine) error {
	ref := machine.Spec.Bootstrap.ConfigRef
	if !ref.IsDefined() {
		return nil
	}
	config := &bootstrapv1.KThreesConfig{}
	switch err := r.Client.Get(ctx, client.ObjectKey{Namespace: machine.Namespace, Name: ref.Name}, config); {
	case err == nil:
		s.configs[name] = config
	case !apierrors.IsNotFound(err):
		return fmt.Errorf("reading KThreesConfig %s: %w", ref.Name, err)
	}
	return nil
}

// readInfraObject reads an object of the infrastructure provider; nil when it doesn't exist. Without the right to watch
// its kind the cache never answers, and only the API server says why.
func (r *Reconciler) readInfraObject(ctx context.Context, ref clusterv1.ContractVersionedObjectReference, namespace string) (*unstructured.Unstructured, error) {
	cached, cancel := context.WithTimeout(ctx, time.Second)
	defer cancel()
	object, err := external.GetObjectFromContractVersionedRef(cached, r.Client, ref, namespace)
	if err != nil && cached.Err() != nil {
		object, err = external.GetObjectFromContractVersionedRef(ctx, r.APIReader, ref, namespace)
	}
	if apierrors.IsNotFound(err) {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("reading %s %s: %w", ref.Kind, ref.Name, err)
	}
	if object.GetNamespace() != namespace {
		// What is in no namespace belongs to others, too, and gets no labels of a cluster.
		return nil, nil
	}
	return object, nil
}

// replicas is the desired number of servers. 0, which only cluster-api-k3s allowed, asks for no change.
func (s *scope) replicas() int {
	replicas := int(ptr.Deref(s.controlPlane.Spec.Replicas, 1))
	if replicas <= 0 {
		return len(s.active())
	}
	return replicas
}

// active are the Machines that are not being deleted.
func (s *scope) active() collections.Machines {
	return s.machines.Filter(collections.ActiveMachines)
}

// deleting are the Machines that are being deleted.
func (s *scope) deleting() collections.Machines {
	return s.machines.Filter(collections.HasDeletionTimestamp)
}

// sortedNames are the names of Machines in an order that doesn't change: they become conditions.
func sortedNames(machines collections.Machines) []string {
	return slices.Sorted(maps.Keys(machines))
}

// embeddedEtcd reports whether the servers run etcd themselves. The CRD cannot refuse a change that is in a drop-in file, and
// such a change must not switch off the protection of the running etcd.
func (s *scope) embeddedEtcd() bool {
	embedded := !k3s.UsesDatastore(&s.controlPlane.Spec.KThreesConfigSpec)
	if s.datastoreChanged {
		return !embedded
	}
	return embedded
}
