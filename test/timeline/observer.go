//go:build linux

package timeline

import (
	"context"
	"errors"
	"slices"
	"strings"
	"sync"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/test/environment"
)

const (
	sampleInterval = 250 * time.Millisecond

	// sampleTimeout limits the requests to servers, which may be stopping.
	sampleTimeout = 2 * time.Second
)

var devMachine = schema.GroupVersionKind{Group: "infrastructure.cluster.x-k8s.io", Version: "v1beta2", Kind: "DevMachine"}

// Observer samples a cluster that has its own namespace and no workers. It contacts each server directly.
type Observer struct {
	at      *environment.Management
	cache   cache.Cache
	cluster client.ObjectKey
	hosts   map[string]*host
}

// NewObserver returns an observer that works until ctx ends. The Cluster need not exist yet.
func NewObserver(ctx context.Context, at *environment.Management, cluster client.ObjectKey) (*Observer, error) {
	objects, err := cache.New(at.Config, cache.Options{Scheme: at.Client.Scheme(), DefaultNamespaces: map[string]cache.Config{cluster.Namespace: {}}})
	if err != nil {
		return nil, err
	}
	go func() { _ = objects.Start(ctx) }() // It fails only if it is started twice.
	objects.WaitForCacheSync(ctx)
	return &Observer{at: at, cache: objects, cluster: cluster, hosts: map[string]*host{}}, ctx.Err()
}

// Record returns the timeline from now until done returns true. After an error, the timeline is incomplete.
func (o *Observer) Record(ctx context.Context, done func(*controlplanev1.KThreesControlPlane, []clusterv1.Machine) bool) (t Timeline, err error) {
	start, ticks := time.Now(), time.Tick(sampleInterval)
	for ctx.Err() == nil {
		cluster, controlPlanes, machines := &clusterv1.Cluster{}, &controlplanev1.KThreesControlPlaneList{}, &clusterv1.MachineList{}
		if err := errors.Join(o.cache.Get(ctx, o.cluster, cluster), o.cache.List(ctx, controlPlanes), o.cache.List(ctx, machines)); err != nil {
			return t, err
		}
		if len(controlPlanes.Items) != 1 {
			return t, errors.New("the namespace must have one control plane")
		}
		if done(&controlPlanes.Items[0], machines.Items) {
			return t, nil
		}
		slices.SortFunc(machines.Items, func(a, b clusterv1.Machine) int { return a.CreationTimestamp.Compare(b.CreationTimestamp.Time) })
		state := o.sample(ctx, cluster, &controlPlanes.Items[0], machines.Items)
		state.Elapsed = time.Since(start)
		<-ticks
		t.Add(state.Wait(), time.Since(start)-t.Total())
	}
	return t, ctx.Err()
}

// sample treats an object or a server that cannot be read as missing.
func (o *Observer) sample(
	ctx context.Context, cluster *clusterv1.Cluster, controlPlane *controlplanev1.KThreesControlPlane, machines []clusterv1.Machine,
) *State {
	s := &State{
		Provisioned: ptr.Deref(cluster.Status.Initialization.InfrastructureProvisioned, false), Owned: len(controlPlane.OwnerReferences) > 0,
		Initialized:        conditions.IsTrue(controlPlane, controlplanev1.InitializedCondition),
		ClusterInitialized: conditions.IsTrue(cluster, clusterv1.ClusterControlPlaneInitializedCondition),
		Message:            message(controlPlane), Servers: make([]Server, len(machines)),
	}
	limited, cancel := context.WithTimeout(ctx, sampleTimeout)
	defer cancel()
	var probes sync.WaitGroup
	for i := range machines {
		name, server := machines[i].Name, &s.Servers[i]
		if *server = o.describe(ctx, &machines[i]); server.HasData && o.hosts[name] == nil {
			o.hosts[name], _ = o.openHost(ctx, cluster, name)
		}
		if h := o.hosts[name]; h != nil {
			probes.Go(func() { h.inspect(limited, server) })
		}
	}
	probes.Wait()
	if i := slices.IndexFunc(s.Servers, func(server Server) bool { return server.Serving && !server.Deleting }); i >= 0 {
		o.hosts[machines[i].Name].inspectCluster(ctx, s, machines)
	}
	return s
}

func (o *Observer) describe(ctx context.Context, machine *clusterv1.Machine) Server {
	config, infra := &bootstrapv1.KThreesConfig{}, &unstructured.Unstructured{}
	infra.SetGroupVersionKind(devMachine)
	_ = o.cache.Get(ctx, client.ObjectKey{Namespace: machine.Namespace, Name: machine.Spec.Bootstrap.ConfigRef.Name}, config)
	_ = o.cache.Get(ctx, client.ObjectKey{Namespace: machine.Namespace, Name: machine.Spec.InfrastructureRef.Name}, infra)
	provisioned, _, _ := unstructured.NestedBool(infra.Object, "status", "initialization", "provisioned")
	return Server{
		ConfigOwned: metav1.IsControlledBy(config, machine), Rendered: config.Status.DataSecretName != "",
		HasData: machine.Spec.Bootstrap.DataSecretName != nil, InfraProvisioned: provisioned,
		HasNodeRef: machine.Status.NodeRef.IsDefined(), NodeHealthy: conditions.IsTrue(machine, clusterv1.MachineNodeHealthyCondition),
		Deleting: !machine.DeletionTimestamp.IsZero(), InfraDeleting: infra.GetDeletionTimestamp() != nil,
		Hooked:  metav1.HasAnnotation(machine.ObjectMeta, controlplanev1.PreTerminateHookAnnotation),
		Drained: conditions.GetReason(machine, clusterv1.MachineDeletingCondition) == clusterv1.MachineDeletingWaitingForPreTerminateHookReason,
		// The member counts as present, and its removal as requested, while etcd elects a leader and no server can be read.
		Member: true, RemovalRequested: true,
	}
}

// message returns the last line of the status of the running operation.
func message(controlPlane *controlplanev1.KThreesControlPlane) string {
	text := controlPlane.Status.Token.Rotation.Message
	for _, name := range []string{
		controlplanev1.RestoredCondition, controlplanev1.UpdatingInPlaceCondition, clusterv1.ScalingDownCondition, clusterv1.ScalingUpCondition,
		clusterv1.RollingOutCondition,
	} {
		if text == "" {
			text = conditions.GetMessage(controlPlane, name)
		}
	}
	return text[strings.LastIndexByte(text, '\n')+1:]
}
