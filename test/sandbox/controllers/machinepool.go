//go:build linux

package controllers

import (
	"cmp"
	"context"
	"crypto/sha256"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kerrors "k8s.io/apimachinery/pkg/util/errors"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/cluster-api/util/labels/format"
	"sigs.k8s.io/cluster-api/util/patch"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"
	"sigs.k8s.io/controller-runtime/pkg/handler"

	infrav1 "github.com/capk3s/capk3s/test/sandbox/api/v1beta1"
)

// MachinePool reconciles SandboxMachinePools. Their machines are SandboxMachines, for each of which Cluster API makes a
// Machine. When the bootstrap data change, they are replaced one after the other, as clouds do with a launch template.
type MachinePool struct {
	Client client.Client
	// APIReader counts the machines past the cache, so that none is made twice.
	APIReader client.Reader
}

// SetupWithManager registers the controller; it sees changes of MachinePools and of the machines.
func (r *MachinePool) SetupWithManager(mgr ctrl.Manager) error {
	gvk := infrav1.GroupVersion.WithKind("SandboxMachinePool")
	return ctrl.NewControllerManagedBy(mgr).For(&infrav1.SandboxMachinePool{}).
		Watches(&clusterv1.MachinePool{}, handler.EnqueueRequestsFromMapFunc(util.MachinePoolToInfrastructureMapFunc(context.Background(), gvk))).
		Watches(&infrav1.SandboxMachine{}, handler.EnqueueRequestForOwner(mgr.GetScheme(), mgr.GetRESTMapper(), &infrav1.SandboxMachinePool{})).
		Complete(r)
}

// Reconcile makes and removes machines until there are as many as the MachinePool has replicas.
func (r *MachinePool) Reconcile(ctx context.Context, req ctrl.Request) (_ ctrl.Result, reterr error) {
	infra := &infrav1.SandboxMachinePool{}
	if err := r.Client.Get(ctx, req.NamespacedName, infra); err != nil {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	owner, err := util.GetOwnerMachinePool(ctx, r.Client, infra.ObjectMeta)
	if err != nil || owner == nil {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	cluster, err := util.GetClusterByName(ctx, r.Client, infra.Namespace, owner.Spec.ClusterName)
	if err != nil || annotations.IsPaused(cluster, infra) {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	helper, err := patch.NewHelper(infra, r.Client)
	if err != nil {
		return ctrl.Result{}, err
	}
	defer func() {
		reterr = kerrors.NewAggregate([]error{reterr, helper.Patch(ctx, infra)})
	}()
	data, err := r.dataDigest(ctx, owner)
	if err != nil {
		return ctrl.Result{}, err
	}
	machines, err := r.machines(ctx, owner, data)
	if err != nil {
		return ctrl.Result{}, err
	}
	if !infra.DeletionTimestamp.IsZero() {
		if len(machines) == 0 {
			controllerutil.RemoveFinalizer(infra, infrav1.MachinePoolFinalizer)
		}
		return ctrl.Result{}, r.retire(ctx, machines)
	}
	if controllerutil.AddFinalizer(infra, infrav1.MachinePoolFinalizer) {
		return ctrl.Result{}, nil // written before anything is made, which brings the pool back here
	}
	report(infra, machines)
	if data == "" {
		return ctrl.Result{}, nil
	}
	// Secrets aren't watched.
	return ctrl.Result{RequeueAfter: aliveInterval}, r.resize(ctx, infra, owner, machines, data)
}

// dataDigest is empty as long as there are no bootstrap data.
func (r *MachinePool) dataDigest(ctx context.Context, owner *clusterv1.MachinePool) (string, error) {
	name := ptr.Deref(owner.Spec.Template.Spec.Bootstrap.DataSecretName, "")
	if name == "" {
		return "", nil
	}
	secret := &corev1.Secret{}
	if err := r.APIReader.Get(ctx, client.ObjectKey{Namespace: owner.Namespace, Name: name}, secret); err != nil {
		return "", client.IgnoreNotFound(err)
	}
	return fmt.Sprintf("%x", sha256.Sum256(secret.Data["value"])), nil
}

// poolMachine is a machine of a pool with the Machine that Cluster API made for it, if it did.
type poolMachine struct {
	*infrav1.SandboxMachine
	machine *clusterv1.Machine
	// outdated says that it was made for other bootstrap data.
	outdated bool
}

func (m poolMachine) deleting() bool {
	return !m.DeletionTimestamp.IsZero() || m.machine != nil && !m.machine.DeletionTimestamp.IsZero()
}

// marked reports whether somebody, such as the cluster autoscaler, wants this machine to be the next that goes.
func (m poolMachine) marked() bool {
	if m.machine == nil {
		return false
	}
	_, ok := m.machine.Annotations[clusterv1.DeleteMachineAnnotation]
	return ok
}

// machines are those of the pool, in the order in which they would go.
func (r *MachinePool) machines(ctx context.Context, owner *clusterv1.MachinePool, data string) ([]poolMachine, error) {
	selector := client.MatchingLabels(labelsOf(owner))
	infras, machines := &infrav1.SandboxMachineList{}, &clusterv1.MachineList{}
	for _, list := range []client.ObjectList{infras, machines} {
		if err := r.APIReader.List(ctx, list, client.InNamespace(owner.Namespace), selector); err != nil {
			return nil, fmt.Errorf("listing the machines of MachinePool %s: %w", owner.Name, err)
		}
	}
	byName := map[string]*clusterv1.Machine{}
	for i := range machines.Items {
		byName[machines.Items[i].Spec.InfrastructureRef.Name] = &machines.Items[i]
	}
	var all []poolMachine
	for i := range infras.Items {
		infra := &infras.Items[i]
		all = append(all, poolMachine{infra, byName[infra.Name], infra.Annotations[infrav1.DataAnnotation] != data})
	}
	rank := func(m poolMachine) int {
		switch {
		case m.marked():
			return 0
		case m.outdated:
			return 1
		}
		return 2
	}
	slices.SortFunc(all, func(a, b poolMachine) int { return cmp.Or(rank(a)-rank(b), cmp.Compare(a.Name, b.Name)) })
	return all, nil
}

func labelsOf(owner *clusterv1.MachinePool) map[string]string {
	return map[string]string{
		clusterv1.ClusterNameLabel:     owner.Spec.ClusterName,
		clusterv1.MachinePoolNameLabel: format.MustFormatValue(owner.Name),
	}
}

func report(infra *infrav1.SandboxMachinePool, machines []poolMachine) {
	infra.Spec.ProviderIDList = nil
	replicas := int32(0)
	for _, m := range machines {
		if m.deleting() {
			continue
		}
		replicas++
		if m.Spec.ProviderID != "" {
			infra.Spec.ProviderIDList = append(infra.Spec.ProviderIDList, m.Spec.ProviderID)
		}
	}
	slices.Sort(infra.Spec.ProviderIDList)
	infra.Status = infrav1.SandboxMachinePoolStatus{
		Initialization: infrav1.Initialization{Provisioned: new(true)}, Ready: new(true),
		Replicas: new(replicas), InfrastructureMachineKind: "SandboxMachine",
	}
}

// resize makes what is missing, removes what is too much, or else an outdated machine once all others run.
func (r *MachinePool) resize(ctx context.Context, infra *infrav1.SandboxMachinePool, owner *clusterv1.MachinePool, machines []poolMachine, data string) error {
	staying := slices.DeleteFunc(slices.Clone(machines), poolMachine.deleting)
	surplus := len(staying) - int(ptr.Deref(owner.Spec.Replicas, 1))
	if surplus > 0 {
		return r.retire(ctx, staying[:surplus])
	}
	if surplus < 0 {
		return r.create(ctx, infra, owner, data, -surplus)
	}
	booting := func(m poolMachine) bool {
		return !conditions.IsTrue(m.SandboxMachine, infrav1.BootstrapSucceededCondition)
	}
	outdated := slices.IndexFunc(staying, func(m poolMachine) bool { return m.outdated })
	if outdated < 0 || len(staying) < len(machines) || slices.ContainsFunc(staying, booting) {
		return nil
	}
	return r.retire(ctx, staying[outdated:outdated+1])
}

func (r *MachinePool) create(ctx context.Context, infra *infrav1.SandboxMachinePool, owner *clusterv1.MachinePool, data string, count int) error {
	machine := infrav1.SandboxMachine{
		Namespace: infra.Namespace, GenerateName: infra.Name + "-", Labels: labelsOf(owner),
		Annotations: map[string]string{infrav1.DataAnnotation: data},
		// Not its controller, which the Machine becomes.
		OwnerReferences: []metav1.OwnerReference{{
			APIVersion: infrav1.GroupVersion.String(), Kind: "SandboxMachinePool", Name: infra.Name, UID: infra.UID,
		}},
		Spec: infra.Spec.Template,
	}
	for range count {
		if err := r.Client.Create(ctx, machine.DeepCopy()); err != nil {
			return fmt.Errorf("creating a machine of SandboxMachinePool %s: %w", infra.Name, err)
		}
	}
	return nil
}

// retire deletes the Machines, which drains them and takes their SandboxMachines along.
func (r *MachinePool) retire(ctx context.Context, machines []poolMachine) error {
	for _, m := range machines {
		var object client.Object = m.SandboxMachine
		if m.machine != nil {
			object = m.machine
		}
		if err := client.IgnoreNotFound(r.Client.Delete(ctx, object)); err != nil {
			return fmt.Errorf("deleting machine %s: %w", m.Name, err)
		}
	}
	return nil
}
