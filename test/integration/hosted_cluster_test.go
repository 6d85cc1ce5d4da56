package integration

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/cluster-api/util/test/builder"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	controlplanecontrollers "github.com/capk3s/capk3s/controlplane/controllers"
	"github.com/capk3s/capk3s/test/envtest"
	"github.com/capk3s/capk3s/test/fakek3s"
)

const (
	// hostedName is the name of each hosted control plane. It differs from the name of its Cluster.
	hostedName  = "servers"
	hostedClaim = hostedName + "-data"

	// database is the endpoint of the external datastore. It is only a key in [hostingNode.datastores].
	database = "postgres://database.invalid/k3s"
)

// hostedKinds lists the kinds that only a hosted cluster has, each owner before its dependents.
var hostedKinds = []schema.GroupVersionKind{
	controlplanev1.GroupVersion.WithKind(controlplanev1.KThreesHostedControlPlaneKind),
	appsv1.SchemeGroupVersion.WithKind("StatefulSet"),
	corev1.SchemeGroupVersion.WithKind("Pod"),
	corev1.SchemeGroupVersion.WithKind("PersistentVolumeClaim"),
	corev1.SchemeGroupVersion.WithKind("Service"),
	networkingv1.SchemeGroupVersion.WithKind("NetworkPolicy"),
	policyv1.SchemeGroupVersion.WithKind("PodDisruptionBudget"),
}

// hostedCluster is a cluster with a KThreesHostedControlPlane. Each step runs one reconcile, syncs the node, and checks the
// invariants.
type hostedCluster struct {
	*fixture
	node *hostingNode

	podOptions controlplanecontrollers.HostedPodOptions
	schedule   *schedule
	process    *process
	processes  int
	reconciler *controlplanecontrollers.HostedReconciler

	// managed is true if the operator runs in a manager instead of in steps.
	managed bool

	// workers is the cluster that workers belong to. It is empty until the control plane has reported its initialization.
	workers struct {
		rootCA string
		uid    types.UID
	}

	// rotating allows the CA Secrets to change.
	rotating bool

	// minReady is the number of servers that must be ready after each step.
	minReady int
}

// hostedManifest holds the objects that a user writes for a hosted cluster.
type hostedManifest struct {
	*controlplanev1.KThreesHostedControlPlane
	cluster        *clusterv1.Cluster
	infrastructure *unstructured.Unstructured
}

// withDatabase selects the external datastore.
func withDatabase(replicas int32) func(*hostedManifest) {
	return func(m *hostedManifest) { m.Spec.Replicas, m.Spec.ServerConfig.Datastore.Endpoint = &replicas, database }
}

// newHostedCluster creates the objects of a cluster with one server on SQLite, in a namespace that enforces the Pod Security level
// restricted. It returns when Cluster API has made the Cluster the owner of the control plane.
func newHostedCluster(t testing.TB, change ...func(*hostedManifest)) *hostedCluster {
	t.Helper()
	requireCore(t)
	s := &fixture{TB: t, env: env, name: env.Namespace(t), moreKinds: hostedKinds, secrets: map[string]map[string][]byte{}}
	h := &hostedCluster{fixture: s, node: newHostingNode(s), schedule: &schedule{}}
	s.servers = &workload{id: s.name, k3s: fakek3s.New(fakek3s.Options{}), hosted: h.node.endpoint}
	all.add(s.servers)
	t.Cleanup(s.deleteObjects)
	t.Cleanup(s.requireNoSecretsLeaked)
	h.mergePatch(&corev1.Namespace{Name: s.name}, `{"metadata":{"labels":{"pod-security.kubernetes.io/enforce":"restricted"}}}`)

	m := &hostedManifest{
		KThreesHostedControlPlane: &controlplanev1.KThreesHostedControlPlane{ObjectMeta: s.metaOf(hostedName)},
		cluster:                   envtest.Cluster(s.name, s.name),
		infrastructure:            infraObject(builder.GenericInfrastructureClusterKind),
	}
	m.Spec.Version, m.Spec.ControlPlaneEndpoint = envtest.Version, clusterv1.APIEndpoint{Host: "127.0.0.1", Port: h.node.endpoint.port}
	m.cluster.Spec.ControlPlaneEndpoint = clusterv1.APIEndpoint{}
	m.cluster.Spec.ControlPlaneRef.Kind, m.cluster.Spec.ControlPlaneRef.Name = controlplanev1.KThreesHostedControlPlaneKind, hostedName
	m.infrastructure.SetNamespace(s.name)
	m.infrastructure.SetName(s.name)
	for _, f := range change {
		f(m)
	}
	env.Create(t, m.infrastructure, m.KThreesHostedControlPlane, m.cluster)
	h.awaitOwner()
	return h
}

// runningHostedCluster returns a hosted cluster that has settled.
func runningHostedCluster(t testing.TB, change ...func(*hostedManifest)) *hostedCluster {
	t.Helper()
	h := newHostedCluster(t, change...)
	h.settle("the initialization")
	return h
}

func (h *hostedCluster) awaitOwner() {
	h.Helper()
	h.await("the owner reference", func() {}, func() error {
		if len(h.controlPlane().OwnerReferences) == 0 {
			return errors.New("the control plane has no owner")
		}
		return nil
	})
}

func (h *hostedCluster) controlPlane() *controlplanev1.KThreesHostedControlPlane {
	h.Helper()
	cp := &controlplanev1.KThreesHostedControlPlane{ObjectMeta: h.metaOf(hostedName)}
	h.env.Refresh(h, cp)
	return cp
}

func (h *hostedCluster) cluster() *clusterv1.Cluster {
	h.Helper()
	cluster := &clusterv1.Cluster{ObjectMeta: h.meta()}
	h.env.Refresh(h, cluster)
	return cluster
}

func (h *hostedCluster) change(change func(*controlplanev1.KThreesHostedControlPlane)) {
	h.Helper()
	cp := h.controlPlane()
	before := cp.DeepCopy()
	change(cp)
	require.NoError(h, h.env.Client.Patch(background, cp, client.MergeFrom(before)))
}

func (h *hostedCluster) scale(replicas int32) {
	h.Helper()
	h.change(func(cp *controlplanev1.KThreesHostedControlPlane) { cp.Spec.Replicas = &replicas })
}

func (h *hostedCluster) annotate(key string) {
	h.Helper()
	h.change(func(cp *controlplanev1.KThreesHostedControlPlane) {
		metav1.SetMetaDataAnnotation(&cp.ObjectMeta, key, "true")
	})
}

// changeSetting changes the servers' configuration, which requires a restart.
func (h *hostedCluster) changeSetting() {
	h.Helper()
	h.change(func(cp *controlplanev1.KThreesHostedControlPlane) {
		cp.Spec.ServerConfig.TLSSan = append(cp.Spec.ServerConfig.TLSSan, fmt.Sprintf("name-%d.invalid", cp.Generation))
	})
}

func (h *hostedCluster) mergePatch(object client.Object, patch string) {
	h.Helper()
	require.NoError(h, h.env.Client.Patch(background, object, client.RawPatch(types.MergePatchType, []byte(patch))))
}

func (h *hostedCluster) delete(objects ...client.Object) {
	h.Helper()
	for _, object := range objects {
		require.NoError(h, h.env.Client.Delete(background, object, client.PropagationPolicy(metav1.DeletePropagationBackground)))
	}
}

func (h *hostedCluster) step() {
	h.Helper()
	if !h.managed {
		h.reconcile()
	}
	h.stepNode()
}

// reconcile runs one reconcile, in a new process if the last one has crashed. It expects errors, because writes may fail.
func (h *hostedCluster) reconcile() {
	h.Helper()
	if h.process == nil || h.process.crashed() {
		h.process = &process{schedule: h.schedule}
		h.processes++
		uncached, err := client.New(h.process.connect(), client.Options{Scheme: h.env.Scheme, Mapper: h.env.Client.RESTMapper()})
		require.NoError(h, err)
		h.reconciler = &controlplanecontrollers.HostedReconciler{
			Client: uncached, APIReader: uncached, Recorder: &recorder{sink: spoken}, PodOptions: h.podOptions, Clock: &h.clock,
		}
	}
	if _, err := h.reconciler.Reconcile(background, ctrl.Request{Namespace: h.name, Name: hostedName}); err != nil {
		spoken.add(err.Error())
	}
}

// stepNode is a step while the operator is down.
func (h *hostedCluster) stepNode() {
	h.Helper()
	secrets := h.allSecrets()
	h.node.sync(secrets)
	h.requireSameKeys(secrets)
	h.requireSameCluster()
	ready := slices.DeleteFunc(h.node.running(), func(b *sandbox) bool { return !b.ready })
	require.GreaterOrEqual(h, len(ready), h.minReady, "ready servers")
}

func (h *hostedCluster) allSecrets() map[string]map[string][]byte {
	h.Helper()
	secrets := map[string]map[string][]byte{}
	for _, secret := range list(h.fixture, &corev1.SecretList{}).Items {
		secrets[secret.Name] = secret.Data
	}
	return secrets
}

// requireSameKeys checks that the token Secret and the CA Secrets have the data with which they first appeared.
func (h *hostedCluster) requireSameKeys(secrets map[string]map[string][]byte) {
	h.Helper()
	for name, data := range secrets {
		_, rotates := caFiles[strings.TrimPrefix(name, h.name)]
		if first, seen := h.secrets[name]; seen && (!rotates || !h.rotating) {
			require.Truef(h, maps.EqualFunc(first, data, slices.Equal), "the data of Secret %s changed", name)
		} else if h.isKept(name) {
			h.secrets[name] = data
		}
	}
}

// requireSameCluster checks that no server that workers would trust serves a different cluster than theirs.
func (h *hostedCluster) requireSameCluster() {
	h.Helper()
	for _, b := range h.node.running() {
		rootCA, uid := b.server.rootCA(), b.server.store.read().uid
		if h.workers.uid == "" && b.ready && h.workersMayJoin() {
			h.workers.rootCA, h.workers.uid = rootCA, uid
		}
		if rootCA == h.workers.rootCA {
			require.Equalf(h, h.workers.uid, uid, "Pod %s serves a different cluster with the CAs that workers trust", b.pod.Name)
		}
	}
}

func (h *hostedCluster) workersMayJoin() bool {
	return slices.ContainsFunc(list(h.fixture, &controlplanev1.KThreesHostedControlPlaneList{}).Items, func(cp controlplanev1.KThreesHostedControlPlane) bool {
		return ptr.Deref(cp.Status.Initialization.ControlPlaneInitialized, false)
	})
}

// settle waits until the desired servers are ready with the CAs of the Secrets, and nothing is left to do.
func (h *hostedCluster) settle(what string) {
	h.Helper()
	h.await(what, h.step, h.settled)
}

func (h *hostedCluster) settled() error {
	cp, running := h.controlPlane(), h.node.running()
	replicas, available := *cp.Spec.Replicas, clusterv1.AvailableReason
	if replicas == 0 {
		available = controlplanev1.ScaledToZeroReason
	}
	for condition, reason := range map[string]string{
		controlplanev1.AvailableCondition:             available,
		controlplanev1.InitializedCondition:           controlplanev1.InitializedReason,
		controlplanev1.TokenAvailableCondition:        clusterv1.AvailableReason,
		controlplanev1.CertificatesAvailableCondition: clusterv1.AvailableReason,
		controlplanev1.SpecValidCondition:             controlplanev1.SpecValidReason,
		controlplanev1.ResourcesReadyCondition:        clusterv1.ReadyReason,
	} {
		if err := hasReason(cp, condition, reason); err != nil {
			return err
		}
	}
	if *cp.Status.Replicas != replicas || *cp.Status.ReadyReplicas != replicas || *cp.Status.UpToDateReplicas != replicas ||
		len(running) != int(replicas) || len(h.node.sandboxes) != int(replicas) {
		return fmt.Errorf("%d servers are running; conditions: %s", len(running), hostedSummary(cp))
	}
	for _, b := range running {
		for suffix, file := range caFiles {
			if secret := h.secrets[h.name+suffix]; !b.ready || len(secret) != 2 || !slices.Equal(secret["tls.key"], b.server.k3s.Files()[file+".key"]) {
				return fmt.Errorf("Pod %s is not ready with the only CA in Secret %s%s", b.pod.Name, h.name, suffix)
			}
		}
	}
	// The copy of the token is the last write of an initialization.
	return h.env.Client.Get(background, client.ObjectKey{Namespace: h.name, Name: h.name + "-snapshot-tokens"}, &corev1.Secret{})
}

func hasReason(cp *controlplanev1.KThreesHostedControlPlane, condition, reason string) error {
	if found := conditions.Get(cp, condition); found == nil || found.Reason != reason || found.ObservedGeneration != cp.Generation {
		return fmt.Errorf("%s does not have the reason %s; conditions: %s", condition, reason, hostedSummary(cp))
	}
	return nil
}

func hostedSummary(cp *controlplanev1.KThreesHostedControlPlane) string {
	return summary(&controlplanev1.KThreesControlPlane{Status: controlplanev1.KThreesControlPlaneStatus{Conditions: cp.Status.Conditions}})
}

// awaitReason waits until a condition has a reason, and returns its message.
func (h *hostedCluster) awaitReason(condition, reason string) string {
	h.Helper()
	h.await(condition+" with reason "+reason, h.step, func() error { return hasReason(h.controlPlane(), condition, reason) })
	return conditions.GetMessage(h.controlPlane(), condition)
}

// stepFor takes a number of steps, for a test that expects something not to happen.
func (h *hostedCluster) stepFor(steps int, step func()) {
	h.Helper()
	h.await(fmt.Sprint(steps, " steps"), step, func() error {
		if steps--; steps > 0 {
			return errors.New("steps are left")
		}
		return nil
	})
}

// awaitNextSecond waits until a timestamp with a resolution of one second is later than all previous ones, and returns it.
func (h *hostedCluster) awaitNextSecond() metav1.Time {
	next := time.Now().Truncate(time.Second).Add(time.Second)
	time.Sleep(time.Until(next))
	return metav1.NewTime(next)
}

// requireAtRest checks that further reconciles write nothing, not even in a new process.
func (h *hostedCluster) requireAtRest() {
	h.Helper()
	before := len(h.schedule.calls)
	h.step()
	h.process.die()
	h.step()
	require.Empty(h, h.schedule.calls[before:], "writes at rest")
}

// restartsDuring returns the names of the Pods that were started while a function ran.
func (h *hostedCluster) restartsDuring(run func()) []string {
	before := len(h.node.started)
	run()
	return h.node.started[before:]
}

// store returns the datastore of the running servers.
func (h *hostedCluster) store() *datastore { return h.node.running()[0].server.store }

// awaitRemaining waits until only the wanted objects are left, each given as its kind and name.
func (h *hostedCluster) awaitRemaining(step func(), wanted ...string) {
	h.Helper()
	h.await("the deletion", step, func() error {
		var left []string
		for _, object := range h.backup() {
			left = append(left, object.GetKind()+" "+object.GetName())
		}
		if !slices.Equal(left, wanted) {
			return fmt.Errorf("these objects are left: %v", left)
		}
		return nil
	})
}
