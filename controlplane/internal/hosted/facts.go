package hosted

import (
	"context"
	"errors"
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	policyv1 "k8s.io/api/policy/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/collections"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/hosted/hostedserver"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// Kinds returns the kinds of the objects that run the servers. All such objects have [controlplanev1.HostedLabel].
func Kinds() []client.Object {
	return []client.Object{
		&appsv1.StatefulSet{}, &corev1.Pod{}, &corev1.Service{}, &corev1.PersistentVolumeClaim{}, &networkingv1.NetworkPolicy{},
		&policyv1.PodDisruptionBudget{},
	}
}

// facts holds the objects of one control plane, except its Secrets. An object is nil if it is missing or foreign.
type facts struct {
	cluster      *clusterv1.Cluster
	controlPlane *controlplanev1.KThreesHostedControlPlane

	// record is the initialization record. It is empty if the annotation is missing, or is invalid, which recordErr then says.
	record    *initialization.Record
	recordErr error

	// workers holds the cluster's Machines. They are read only until the record shows that the cluster is initialized.
	workers collections.Machines

	// restoredKey names a Secret with keys that the operator generated for an earlier control plane, or is empty. It is read only
	// while there is no record.
	restoredKey string

	statefulSet *appsv1.StatefulSet
	claim       *corev1.PersistentVolumeClaim
	policy      *networkingv1.NetworkPolicy
	budget      *policyv1.PodDisruptionBudget

	// services is keyed by name. pods is sorted by ordinal.
	services map[string]*corev1.Service
	pods     []server

	// foreign is set if an object with a name that the control plane needs lacks its labels.
	foreign *refusal.Error
}

func (f *facts) spec() *controlplanev1.KThreesHostedControlPlaneSpec { return &f.controlPlane.Spec }
func (f *facts) name() string                                        { return f.controlPlane.Name }
func (f *facts) replicas() int                                       { return int(ptr.Deref(f.spec().Replicas, 1)) }

func (f *facts) usesSQLite() bool { return !f.spec().ServerConfig.HasDatastore() }

// serverName returns the name of a server's Pod, and of its own Service.
func (f *facts) serverName(ordinal int) string { return fmt.Sprintf("%s-%d", f.name(), ordinal) }

func (f *facts) labels() map[string]string {
	return map[string]string{clusterv1.ClusterNameLabel: f.cluster.Name, controlplanev1.HostedLabel: f.name()}
}

// read reads all objects other than the Cluster and the control plane from reader, and confirms with apiReader that an object that
// the control plane needs is missing.
func (f *facts) read(ctx context.Context, reader, apiReader client.Reader) (err error) {
	*f = facts{cluster: f.cluster, controlPlane: f.controlPlane, services: map[string]*corev1.Service{}}
	if f.decodeRecord(); !f.record.Served {
		if f.workers, err = collections.GetFilteredMachinesForCluster(ctx, reader, f.cluster); err != nil {
			return fmt.Errorf("listing the Machines of Cluster %s: %w", f.cluster.Name, err)
		}
	}
	if f.record.Time.IsZero() {
		if f.restoredKey, err = f.findRestoredKey(ctx, reader); err != nil {
			return err
		}
	}
	if f.pods, err = f.listPods(ctx, reader); err != nil {
		return err
	}
	services := &corev1.ServiceList{}
	if err := reader.List(ctx, services, client.InNamespace(f.cluster.Namespace), client.MatchingLabels(f.labels())); err != nil {
		return fmt.Errorf("listing the Services of KThreesHostedControlPlane %s: %w", f.name(), err)
	}
	for i := range services.Items {
		f.services[services.Items[i].Name] = &services.Items[i]
	}

	g := &getter{facts: f, readers: slices.Compact([]client.Reader{reader, apiReader})}
	f.statefulSet = get[appsv1.StatefulSet](ctx, g, "StatefulSet", f.name())
	f.policy = get[networkingv1.NetworkPolicy](ctx, g, "NetworkPolicy", f.name())
	f.budget = get[policyv1.PodDisruptionBudget](ctx, g, "PodDisruptionBudget", f.name())
	if f.usesSQLite() {
		f.claim = get[corev1.PersistentVolumeClaim](ctx, g, "PersistentVolumeClaim", hostedserver.ClaimName(f.name()))
	}
	for _, name := range f.serviceNames() {
		if service := get[corev1.Service](ctx, g, "Service", name); service != nil {
			f.services[name] = service
		}
	}
	return g.err
}

func (f *facts) decodeRecord() {
	if f.record, f.recordErr = initialization.Decode(f.controlPlane); f.record == nil {
		f.record = &initialization.Record{}
	}
}

// listPods returns the StatefulSet's Pods, sorted by ordinal.
func (f *facts) listPods(ctx context.Context, reader client.Reader) ([]server, error) {
	list := &corev1.PodList{}
	if err := reader.List(ctx, list, client.InNamespace(f.cluster.Namespace), client.MatchingLabels(f.labels())); err != nil {
		return nil, fmt.Errorf("listing the Pods of KThreesHostedControlPlane %s: %w", f.name(), err)
	}
	var pods []server
	for ordinal := range maxReplicas {
		if i := slices.IndexFunc(list.Items, func(pod corev1.Pod) bool { return pod.Name == f.serverName(ordinal) }); i >= 0 {
			pods = append(pods, server{Pod: &list.Items[i], ordinal: ordinal})
		}
	}
	return pods, nil
}

// getter reads objects from the first reader that has them, and collects the errors.
type getter struct {
	*facts
	readers []client.Reader
	err     error
}

// get returns one of the control plane's objects, or nil. An object without the control plane's labels is noted as foreign and
// never used. Otherwise a spec's author could choose a name that mounts the claim of a different application.
func get[T any, O interface {
	*T
	client.Object
}](ctx context.Context, g *getter, kind, name string) O {
	for _, reader := range g.readers {
		object := O(new(T))
		switch err := reader.Get(ctx, client.ObjectKey{Namespace: g.cluster.Namespace, Name: name}, object); {
		case apierrors.IsNotFound(err):
		case err != nil:
			g.err = errors.Join(g.err, fmt.Errorf("reading %s %s: %w", kind, name, err))
			return nil
		case labels.SelectorFromSet(g.labels()).Matches(labels.Set(object.GetLabels())):
			return object
		default:
			g.foreign = refusal.New(controlplanev1.ForeignObjectReason, "%s %s exists, but does not belong to this control plane, so it is not used. "+
				"If it does belong to it, add the labels %s. Otherwise give the control plane a different name", kind, name, labels.Set(g.labels()))
			return nil
		}
	}
	return nil
}
