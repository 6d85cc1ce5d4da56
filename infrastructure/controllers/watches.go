package controllers

import (
	"context"
	"errors"
	"fmt"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/handler"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/remote/isolation"
)

// relatedIndex finds the machines that depend on an object. Its values are the results of [related].
const relatedIndex = "k3s-ssh-related"

func related(kind, name string) string { return kind + "/" + name }

func relatedObjects(object client.Object) []string {
	machine := object.(*infrav1.KThreesSSHMachine)
	return append(relatedToReplacement(machine),
		related(clusterv1.ClusterKind, machine.Labels[clusterv1.ClusterNameLabel]),
		related("Machine", ownerName(machine)),
		related(infrav1.HostKind, machine.Spec.Host),
	)
}

// SetupWithManager adds the controllers.
func (p *Provider) SetupWithManager(ctx context.Context, mgr ctrl.Manager, options controller.Options) error {
	if err := mgr.GetFieldIndexer().IndexField(ctx, &infrav1.KThreesSSHMachine{}, relatedIndex, relatedObjects); err != nil {
		return fmt.Errorf("indexing the KThreesSSHMachines: %w", err)
	}
	err := errors.Join(mgr.GetFieldIndexer().IndexField(ctx, &infrav1.KThreesSSHHost{}, secretIndex, secretNameOf),
		mgr.GetFieldIndexer().IndexField(ctx, &infrav1.KThreesSSHHost{}, spareIndex, poolOfSpare))
	if err != nil {
		return fmt.Errorf("indexing the KThreesSSHHosts: %w", err)
	}
	if p.secrets, err = p.newSecretNames(mgr); err != nil {
		return err
	}
	complete := func(b *ctrl.Builder, r reconcileFunc) error {
		options, reconciler := isolation.Workers(mgr.GetLogger(), options, r)
		return b.WithOptions(options).Complete(reconciler)
	}
	hosts := ctrl.NewControllerManagedBy(mgr).For(&infrav1.KThreesSSHHost{}).
		Watches(&infrav1.KThreesSSHMachine{}, handler.EnqueueRequestsFromMapFunc(hostOfMachine)).
		WatchesRawSource(p.secrets.source(handler.EnqueueRequestsFromMapFunc(p.hostsOfSecret)))
	secrets := ctrl.NewControllerManagedBy(mgr).Named("sshsecret").
		Watches(&infrav1.KThreesSSHHost{}, handler.EnqueueRequestsFromMapFunc(secretOfHost)).
		WatchesRawSource(p.secrets.source(&handler.EnqueueRequestForObject{}))
	machines := ctrl.NewControllerManagedBy(mgr).For(&infrav1.KThreesSSHMachine{}).
		Watches(&infrav1.KThreesSSHHost{}, p.enqueueMachines(infrav1.HostKind)).
		Watches(&infrav1.KThreesSSHHost{}, handler.EnqueueRequestsFromMapFunc(p.singleServers)).
		Watches(&infrav1.KThreesSSHMachine{}, handler.EnqueueRequestsFromMapFunc(p.otherServers)).
		Watches(&clusterv1.Machine{}, p.enqueueMachines("Machine")).
		Watches(&clusterv1.Cluster{}, p.enqueueMachines(clusterv1.ClusterKind))
	return errors.Join(complete(hosts, p.reconcileHost), complete(machines, p.reconcileMachine), complete(secrets, p.reconcileSecret))
}

// reconcileFunc returns the delay until the next reconcile, or zero if a watch triggers it.
type reconcileFunc func(context.Context, client.ObjectKey) (time.Duration, error)

// Reconcile implements [reconcile.Reconciler]. Conflicts are normal, because every write has an optimistic lock.
func (f reconcileFunc) Reconcile(ctx context.Context, request ctrl.Request) (ctrl.Result, error) {
	after, err := f(ctx, request.NamespacedName)
	switch {
	case errors.Is(err, errStaleCache):
		return ctrl.Result{}, nil
	case apierrors.IsConflict(err):
		return ctrl.Result{RequeueAfter: time.Second}, nil
	case err != nil:
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	return ctrl.Result{RequeueAfter: after}, nil
}

func hostOfMachine(_ context.Context, object client.Object) []ctrl.Request {
	if host := object.(*infrav1.KThreesSSHMachine).Spec.Host; host != "" {
		return []ctrl.Request{{Namespace: object.GetNamespace(), Name: host}}
	}
	return nil
}

func (p *Provider) enqueueMachines(kind string) handler.EventHandler {
	return handler.EnqueueRequestsFromMapFunc(func(ctx context.Context, object client.Object) (requests []ctrl.Request) {
		machines, err := p.machinesOf(ctx, kind, object)
		if err != nil {
			ctrl.LoggerFrom(ctx).Error(err, "Failed to list the KThreesSSHMachines")
		}
		for i := range machines {
			requests = append(requests, ctrl.Request{NamespacedName: client.ObjectKeyFromObject(&machines[i])})
		}
		return requests
	})
}

// requestsFor returns the requests for the machines with a value of [relatedIndex].
func (p *Provider) requestsFor(ctx context.Context, kind, namespace, name string) (requests []ctrl.Request) {
	list := &infrav1.KThreesSSHMachineList{}
	if err := p.Client.List(ctx, list, client.InNamespace(namespace), client.MatchingFields{relatedIndex: related(kind, name)}); err != nil {
		ctrl.LoggerFrom(ctx).Error(err, "Failed to list the KThreesSSHMachines")
	}
	for i := range list.Items {
		requests = append(requests, ctrl.Request{NamespacedName: client.ObjectKeyFromObject(&list.Items[i])})
	}
	return requests
}

// machinesOf returns the machines that depend on an object. For a host, they include those that have no host yet.
func (p *Provider) machinesOf(ctx context.Context, kind string, object client.Object) (machines []infrav1.KThreesSSHMachine, _ error) {
	names := []string{object.GetName()}
	if kind == infrav1.HostKind {
		// In this order, a machine that gets its host between the two lists is not missed.
		names = []string{"", object.GetName()}
	}
	for _, name := range names {
		list := &infrav1.KThreesSSHMachineList{}
		if err := p.Client.List(ctx, list, client.InNamespace(object.GetNamespace()), client.MatchingFields{relatedIndex: related(kind, name)}); err != nil {
			return nil, err
		}
		machines = append(machines, list.Items...)
	}
	return machines, nil
}
