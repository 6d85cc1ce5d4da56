package controllers

import (
	"context"
	"testing"

	"github.com/go-logr/logr"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/tools/events"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/controllers/clustercache"
	capicontrollerutil "sigs.k8s.io/cluster-api/util/controller"
	"sigs.k8s.io/cluster-api/util/test/builder"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/machines"
	"github.com/capk3s/capk3s/test/envtest"
)

var env *envtest.Env

func TestMain(m *testing.M) {
	ctrl.SetLogger(logr.Discard())
	envtest.Main(m, &env, envtest.WithOnlyStorageVersions(), envtest.WithCRDs(
		withContract(builder.GenericInfrastructureMachineCRD),
		withContract(builder.GenericInfrastructureMachineTemplateCRD),
	))
}

func withContract(crd *apiextensionsv1.CustomResourceDefinition) *apiextensionsv1.CustomResourceDefinition {
	crd = crd.DeepCopy()
	metav1.SetMetaDataLabel(&crd.ObjectMeta, "cluster.x-k8s.io/v1beta2", crd.Spec.Versions[0].Name)
	return crd
}

// fixture holds a Cluster, its control plane and a reconciler. There is no workload cluster.
type fixture struct {
	*Reconciler
	counter      *envtest.Counter
	cluster      *clusterv1.Cluster
	controlPlane *controlplanev1.KThreesControlPlane
}

// newFixture creates a Cluster with provisioned infrastructure and an unreachable endpoint, an infrastructure template and a
// control plane.
func newFixture(t *testing.T, change ...func(*controlplanev1.KThreesControlPlane)) *fixture {
	t.Helper()
	ctx := context.Background()
	namespace := env.Namespace(t)
	cluster := envtest.Cluster(namespace, "c1", func(c *clusterv1.Cluster) {
		c.Spec.ControlPlaneEndpoint = clusterv1.APIEndpoint{Host: "127.0.0.1", Port: 1}
	})
	env.Create(t, cluster)
	before := cluster.DeepCopy()
	cluster.Status.Initialization.InfrastructureProvisioned = new(true)
	require.NoError(t, env.Client.Status().Patch(ctx, cluster, client.MergeFrom(before)))

	template := builder.InfrastructureMachineTemplate(namespace, "t1").Build()
	env.Create(t, template)

	controlPlane := envtest.ControlPlane(cluster, append([]func(*controlplanev1.KThreesControlPlane){func(cp *controlplanev1.KThreesControlPlane) {
		cp.Finalizers = []string{controlplanev1.Finalizer}
		cp.OwnerReferences = []metav1.OwnerReference{{
			APIVersion: clusterv1.GroupVersion.String(), Kind: "Cluster", Name: cluster.Name, UID: cluster.UID,
		}}
		cp.Spec.MachineTemplate.Spec.InfrastructureRef = clusterv1.ContractVersionedObjectReference{
			APIGroup: builder.InfrastructureGroupVersion.Group, Kind: builder.GenericInfrastructureMachineTemplateKind, Name: "t1",
		}
	}}, change...)...)
	env.Create(t, controlPlane)

	counting, counter := envtest.Count(env.Client)
	f := &fixture{
		counter: counter, cluster: cluster, controlPlane: controlPlane,
		Reconciler: &Reconciler{
			Client:         counting,
			APIReader:      env.Client,
			ClusterCache:   clustercache.NewFakeEmptyClusterCache(),
			Recorder:       events.NewFakeRecorder(1000),
			controller:     capicontrollerutil.NewFakeController(),
			machineDeleter: capicontrollerutil.NewClientWithDeleteResponseFromClient(env.Client),
		},
	}
	// The first pass only sets the Paused condition.
	f.run(t, 1)
	return f
}

// run reconciles the given number of times, then reads the control plane again.
func (f *fixture) run(t *testing.T, times int) {
	t.Helper()
	for range times {
		_, err := f.Reconcile(context.Background(), ctrl.Request{NamespacedName: client.ObjectKeyFromObject(f.controlPlane)})
		require.NoError(t, err)
	}
	require.NoError(t, client.IgnoreNotFound(env.Client.Get(context.Background(), client.ObjectKeyFromObject(f.controlPlane), f.controlPlane)))
}

// listMachines returns all Machines in the fixture's namespace.
func (f *fixture) listMachines(t *testing.T) []clusterv1.Machine {
	t.Helper()
	list := &clusterv1.MachineList{}
	require.NoError(t, env.Client.List(context.Background(), list, client.InNamespace(f.cluster.Namespace)))
	return list.Items
}

// infraMachine returns the infrastructure machine with the given name.
func (f *fixture) infraMachine(t *testing.T, name string) *unstructured.Unstructured {
	t.Helper()
	infra := &unstructured.Unstructured{}
	infra.SetAPIVersion(builder.InfrastructureGroupVersion.String())
	infra.SetKind(builder.GenericInfrastructureMachineKind)
	require.NoError(t, env.Client.Get(context.Background(), client.ObjectKey{Namespace: f.cluster.Namespace, Name: name}, infra))
	return infra
}

// tokenValue returns the token from the cluster's token Secret.
func (f *fixture) tokenValue(t *testing.T) string {
	t.Helper()
	secret := &corev1.Secret{}
	require.NoError(t, env.Client.Get(context.Background(), client.ObjectKey{Namespace: f.cluster.Namespace, Name: f.cluster.Name + "-token"}, secret))
	require.NotEmpty(t, secret.Data["value"])
	return string(secret.Data["value"])
}

// pendingRemediation returns the remediation that is recorded on the control plane, or nil.
func (f *fixture) pendingRemediation() *machines.Remediation {
	return (&machines.Group{ControlPlane: f.controlPlane}).PendingRemediation()
}

// ownerReference returns the reference that the control plane sets on objects that no Machine has claimed yet.
func (f *fixture) ownerReference() metav1.OwnerReference {
	return metav1.OwnerReference{
		APIVersion: controlplanev1.GroupVersion.String(), Kind: controlplanev1.KThreesControlPlaneKind, Name: f.controlPlane.Name, UID: f.controlPlane.UID,
	}
}
