package up

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	clusterctlv1 "sigs.k8s.io/cluster-api/cmd/clusterctl/api/v1alpha3"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/existinghosts"
	"github.com/capk3s/capk3s/plugin/internal/up/livecluster"
	"github.com/capk3s/capk3s/test/envtest"
	"github.com/capk3s/capk3s/test/tier"
)

// The test is not parallel, because each "up" replaces the policy.
func TestPolicy_RefusesOnlyTheDestructionOfTheOwnCluster(t *testing.T) {
	s := newSite(t, 1)
	s.up("-f ./lab.yaml --servers pi1")
	own := &clusterv1.Cluster{}
	require.NoError(t, env.Client.Get(t.Context(), s.key("lab"), own))
	controlPlane := s.controlPlane()
	require.NoError(t, livecluster.MergePatch(t.Context(), env.Client, controlPlane, `{"metadata":{"labels":{%q:"lab"}}}`, clusterv1.ClusterNameLabel))
	dryRun := client.NewDryRunClient(env.Client)
	require.Eventually(t, func() bool { return dryRun.Delete(t.Context(), own) != nil }, time.Minute, 20*time.Millisecond)

	namespace := func(name string) client.Object { return &corev1.Namespace{Name: name} }
	crd := func(name string) client.Object {
		return &apiextensionsv1.CustomResourceDefinition{Name: name}
	}
	for _, object := range []client.Object{own, controlPlane, namespace(s.namespace), crd("clusters.cluster.x-k8s.io")} {
		require.ErrorContains(t, dryRun.Delete(t.Context(), object), "clusterctl k3s down", object.GetName())
	}
	require.ErrorContains(t, dryRun.DeleteAllOf(t.Context(), own, client.InNamespace(s.namespace)), "clusterctl k3s down")
	const restore = `{"spec":{"restore":{"snapshot":"/srv/a","requestedAt":"2027-01-01T00:00:00Z"}}}`
	require.ErrorContains(t, livecluster.MergePatch(t.Context(), dryRun, controlPlane, restore), "clusterctl k3s up --snapshot")

	neighbor, namesake := envtest.Cluster(s.namespace, "shop"), envtest.Cluster(env.Namespace(t), "lab")
	env.Create(t, neighbor, namesake)
	other := envtest.ControlPlane(neighbor)
	env.Create(t, other)
	require.NoError(t, livecluster.MergePatch(t.Context(), dryRun, other, restore))
	require.NoError(t, livecluster.MergePatch(t.Context(), dryRun, controlPlane, `{"spec":{"replicas":3}}`))
	for _, moved := range []client.Object{own, controlPlane} {
		require.NoError(t, livecluster.MergePatch(t.Context(), env.Client, moved, `{"metadata":{"annotations":{%q:""}}}`, clusterctlv1.DeleteForMoveAnnotation))
	}
	for _, object := range []client.Object{own, controlPlane, neighbor, namesake, other, namespace(namesake.Namespace), crd("machinepools.cluster.x-k8s.io")} {
		assert.NoError(t, dryRun.Delete(t.Context(), object), object.GetName())
	}
}

// awaitVerdict waits until the policy refuses a request with a text, or allows it if the text is empty. The API server reads policies and
// their parameters from a cache.
func awaitVerdict(t *testing.T, refusal string, request func() error) {
	t.Helper()
	require.EventuallyWithT(t, func(c *assert.CollectT) {
		if refusal == "" {
			assert.NoError(c, request())
		} else {
			assert.ErrorContains(c, request(), refusal)
		}
	}, time.Minute, 20*time.Millisecond)
}

// dryRunAs returns a client that has all permissions under a different name.
func dryRunAs(t *testing.T, user string) client.Client {
	config := rest.CopyConfig(env.Config)
	config.Impersonate = rest.ImpersonationConfig{UserName: user, Groups: []string{"system:masters"}}
	c, err := client.New(config, client.Options{Scheme: env.Scheme})
	require.NoError(t, err)
	return client.NewDryRunClient(c)
}

func TestPolicy_RefusesTheDeletionOfTheProvidersNamespaces(t *testing.T) {
	tier.Extended(t)
	s := newInstalledSite(t, 1)
	s.create("-f ./lab.yaml --servers pi1")
	require.NoError(t, s.clusterctl.install(t.Context(), "bootstrap-kubeadm", "v1.0.0"))
	dryRun := client.NewDryRunClient(env.Client)
	namespace := func(component string) client.Object { return s.clusterctl.objectsOf(component, "")[0] }
	for _, provider := range allProviders {
		awaitVerdict(t, "To reinstall the provider", func() error { return dryRun.Delete(t.Context(), namespace(provider)) })
		require.NoError(t, dryRun.Delete(t.Context(), deploymentOf(provider, 0)), "an upgrade")
	}
	require.NoError(t, dryRun.Delete(t.Context(), namespace("bootstrap-kubeadm")))
	require.ErrorContains(t, dryRun.Delete(t.Context(), namespace(certManager)), "kubectl label namespace cert-manager")
	const removeLabel = `{"metadata":{"labels":{%q:null}}}`
	require.NoError(t, livecluster.MergePatch(t.Context(), env.Client, namespace(certManager), removeLabel, clusterctlv1.ClusterctlCoreLabel))
	require.NoError(t, dryRun.Delete(t.Context(), namespace(certManager)))
}

// addServer creates a server's Machine with a ready Node, and its KThreesSSHMachine.
func (s *site) addServer(cluster, name string) (*clusterv1.Machine, *infrav1.KThreesSSHMachine) {
	machine := envtest.Machine(envtest.Cluster(s.namespace, cluster), name, func(m *clusterv1.Machine) {
		m.Labels[clusterv1.MachineControlPlaneLabel] = ""
		m.Annotations = map[string]string{controlplanev1.PreTerminateHookAnnotation: ""}
		m.Finalizers = []string{clusterv1.MachineFinalizer}
		m.Spec.InfrastructureRef.Name = name
	})
	sshMachine := &infrav1.KThreesSSHMachine{
		Namespace: s.namespace, Name: name, Labels: machine.Labels, Spec: infrav1.KThreesSSHMachineSpec{Pool: "lab-servers"},
	}
	env.Create(s.t, machine, sshMachine)
	s.setCondition(machine, clusterv1.MachineNodeReadyCondition, metav1.ConditionTrue, "Ready")
	return machine, sshMachine
}

func (s *site) setCondition(object interface {
	client.Object
	conditions.Setter
}, kind string, status metav1.ConditionStatus, reason string,
) {
	conditions.Set(object, metav1.Condition{Type: kind, Status: status, Reason: reason, Message: "The cause"})
	require.NoError(s.t, env.Client.Status().Update(s.t.Context(), object))
}

func TestPolicy_RefusesTheDeletionOfAServerThatCannotBeReplaced(t *testing.T) {
	s := newSite(t, 1)
	s.up("-f ./lab.yaml --servers pi1")
	ctx, dryRun := t.Context(), client.NewDryRunClient(env.Client)
	server, sshMachine := s.addServer("lab", "only")
	other, _ := s.addServer("lab", "other")
	neighbor, neighbors := s.addServer("shop", "neighbor")
	s.setCondition(neighbors, existinghosts.ReplaceableCondition, metav1.ConditionFalse, existinghosts.NoSpareHostReason)
	verdict := func(status metav1.ConditionStatus, reason, refusal string) {
		t.Helper()
		s.setCondition(sshMachine, existinghosts.ReplaceableCondition, status, reason)
		awaitVerdict(t, refusal, func() error { return dryRun.Delete(ctx, server) })
	}
	verdict(metav1.ConditionFalse, existinghosts.EndpointAddressReason, "The cause. First change the endpoint")
	verdict(metav1.ConditionTrue, existinghosts.SpareHostReason, "")
	require.NoError(t, livecluster.MergePatch(ctx, env.Client, server, `{"metadata":{"annotations":null}}`))
	verdict(metav1.ConditionTrue, existinghosts.SpareHostReason, "has no etcd hook")
	verdict(metav1.ConditionTrue, existinghosts.OtherServersReason, "")
	verdict(metav1.ConditionFalse, existinghosts.NoSpareHostReason, "The cause. First add a host: clusterctl k3s up lab --servers HOST")
	require.ErrorContains(t, dryRun.DeleteAllOf(ctx, server, client.InNamespace(s.namespace)), "First add a host")

	require.NoError(t, dryRun.Delete(ctx, other))
	require.NoError(t, dryRun.Delete(ctx, neighbor))
	require.NoError(t, dryRunAs(t, "system:serviceaccount:capi-k3s-control-plane-system:capi-k3s-control-plane-manager").Delete(ctx, server))
	require.Error(t, dryRunAs(t, "system:serviceaccount:flux-system:kustomize-controller").Delete(ctx, server))
	stale := &metav1.PartialObjectMetadata{ObjectMeta: server.ObjectMeta}
	stale.SetGroupVersionKind(clusterv1.GroupVersion.WithKind("Machine"))
	require.NoError(t, livecluster.ForceDelete(ctx, env.Client, stale), "a recovery or a move")
}

func TestPolicy_KeepsTheWorkingServersWhileOneIsBeingDeleted(t *testing.T) {
	tier.Extended(t)
	s := newSite(t, 1)
	s.up("-f ./lab.yaml --servers pi1")
	ctx, dryRun := t.Context(), client.NewDryRunClient(env.Client)
	first, _ := s.addServer("lab", "first")
	second, _ := s.addServer("lab", "second")
	dead, _ := s.addServer("lab", "dead")
	s.setCondition(dead, clusterv1.MachineNodeReadyCondition, metav1.ConditionUnknown, "NodeStatusUnknown")
	worker := envtest.Machine(envtest.Cluster(s.namespace, "lab"), "worker")
	env.Create(t, worker)
	s.setCondition(worker, clusterv1.MachineNodeReadyCondition, metav1.ConditionTrue, "Ready")

	require.NoError(t, env.Client.Delete(ctx, first))
	awaitVerdict(t, "while Machine first is being deleted", func() error { return dryRun.Delete(ctx, second) })
	for _, machine := range []client.Object{first, dead, worker} {
		require.NoError(t, dryRun.Delete(ctx, machine), machine.GetName())
	}
	require.NoError(t, dryRunAs(t, "system:serviceaccount:capi-k3s-control-plane-system:capi-k3s-control-plane-manager").Delete(ctx, second))
	require.NoError(t, livecluster.MergePatch(ctx, env.Client, first, `{"metadata":{"finalizers":null}}`))
	awaitVerdict(t, "", func() error { return dryRun.Delete(ctx, second) })
}

func TestPolicy_RefusesTheServersLabelToAnAgent(t *testing.T) {
	tier.Extended(t)
	s := newSite(t, 1)
	s.up("-f ./lab.yaml --servers pi1")
	node := &corev1.Node{Name: s.namespace}
	env.Create(t, node)
	t.Cleanup(func() { _ = env.Client.Delete(context.Background(), node) })
	patchAs := func(user, metadata string) error {
		return dryRunAs(t, user).Status().Patch(t.Context(), node.DeepCopy(), client.RawPatch(types.MergePatchType, []byte(`{"metadata":`+metadata+`}`)))
	}
	const label = `{"labels":{"` + serverLabel + `":"true"}}`
	awaitVerdict(t, "A K3s agent cannot change that label", func() error { return patchAs("system:k3s-controller", label) })
	require.NoError(t, patchAs("system:k3s-controller", `{"annotations":{"flannel.alpha.coreos.com/public-ip":"192.0.2.12"}}`))
	require.NoError(t, patchAs("system:k3s-supervisor", label))
}
