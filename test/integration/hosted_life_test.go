package integration

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	schedulingv1 "k8s.io/api/scheduling/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	utilnet "k8s.io/apimachinery/pkg/util/net"
	networkingv1ac "k8s.io/client-go/applyconfigurations/networking/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	clusterctlv1 "sigs.k8s.io/cluster-api/cmd/clusterctl/api/v1alpha3"
	"sigs.k8s.io/cluster-api/util/test/builder"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	controlplanecontrollers "github.com/capk3s/capk3s/controlplane/controllers"
	"github.com/capk3s/capk3s/test/envtest"
)

const firstServer, secondServer, thirdServer = hostedName + "-0", hostedName + "-1", hostedName + "-2"

func TestHosted_SurvivesAFaultAtEveryWrite(t *testing.T) {
	t.Parallel()
	inEveryLife(t, "crash points of hosted clusters tried", func(t *testing.T, faults *schedule, beginFaults func()) int {
		var change []func(*hostedManifest)
		if faults.shift%2 == 1 {
			change = append(change, withDatabase(2))
		}
		h := newHostedCluster(t, change...)
		h.schedule = faults
		beginFaults()
		h.settle("the initialization")
		require.Len(t, h.node.datastores, 1)
		h.rotateCAs()
		var kept []string
		if h.controlPlane().Spec.ServerConfig.HasDatastore() {
			kept = []string{"Secret " + h.awaitRecoverySecret(h.step).Name}
		}
		h.delete(h.cluster())
		h.awaitRemaining(h.step, kept...)
		return h.processes
	})
}

// rotateCAs requests new CAs, and waits until all servers have them.
func (h *hostedCluster) rotateCAs() {
	h.Helper()
	previous, now := maps.Clone(h.secrets), h.awaitNextSecond()
	h.rotating = true
	h.change(func(cp *controlplanev1.KThreesHostedControlPlane) { cp.Spec.Rollout.RotateCAsAfter = now })
	h.await("the CA rotation", h.step, func() error {
		for suffix := range caFiles {
			if slices.Equal(previous[h.name+suffix]["tls.key"], h.secrets[h.name+suffix]["tls.key"]) {
				return fmt.Errorf("Secret %s%s has the previous CA; conditions: %s", h.name, suffix, hostedSummary(h.controlPlane()))
			}
		}
		return h.settled()
	})
	h.rotating = false
}

func TestHosted_WritesNothingAtRestWithAllOptions(t *testing.T) {
	t.Parallel()
	h := newHostedCluster(t, func(m *hostedManifest) {
		m.Spec.Storage = controlplanev1.HostedStorageSpec{Size: "1024Mi", StorageClassName: "fast"}
		m.Spec.NodeSelector = map[string]string{"pool": "control-planes"}
		m.Spec.Service.Annotations = map[string]string{"balancer.test/internal": ""}
		m.Spec.Service.EndpointAnnotations = map[string]string{"dns.test/name": "api.invalid"}
		m.Spec.Resources.Requests = corev1.ResourceList{corev1.ResourceCPU: resource.MustParse("0.5"), corev1.ResourceMemory: resource.MustParse("1024Mi")}
		m.Spec.Resources.Limits = corev1.ResourceList{corev1.ResourceMemory: resource.MustParse("2e9")}
		m.Spec.Files = []controlplanev1.HostedFile{{Name: "audit.yaml", Content: "inline"}, fileFrom("config.yaml", "users", "value")}
	})
	priority := &schedulingv1.PriorityClass{Name: h.name}
	h.env.Create(t, priority, &corev1.Secret{ObjectMeta: h.metaOf("users"), StringData: map[string]string{"value": "referenced"}})
	h.podOptions = controlplanecontrollers.HostedPodOptions{
		ImageRepository: "mirror.invalid/k3s", ImagePullSecret: "mirror", PriorityClassName: priority.Name,
		ServiceAnnotations: []string{"balancer.test/*", "dns.test/name"},
		LoadBalancerPorts:  []utilnet.PortRange{{Base: int(h.node.endpoint.port), Size: 1}}, LoadBalancerClass: "balancer.test/class",
		NodeSelector: map[string]string{"isolated": "true"},
		DNSPeers: []*networkingv1ac.NetworkPolicyPeerApplyConfiguration{
			networkingv1ac.NetworkPolicyPeer().WithIPBlock(networkingv1ac.IPBlock().WithCIDR("192.0.2.53/32")),
		},
		Tolerations: []corev1.Toleration{
			{Key: "dedicated", Operator: corev1.TolerationOpEqual, Value: "control-planes", Effect: corev1.TaintEffectNoSchedule},
			{Key: "spot", Operator: corev1.TolerationOpExists, Effect: corev1.TaintEffectNoExecute},
		},
	}
	h.settle("the initialization")
	h.requireAtRest()

	server := h.node.running()[0]
	assert.Equal(t, []string{firstServer, firstServer}, h.node.started, "one Pod seeds, and one replaces it")
	assert.Nil(t, volumeAt(server.pod, "/seed"))
	assert.Equal(t, "inline", string(server.files["/config/files/audit.yaml"]))
	assert.Equal(t, "referenced", string(server.files["/config/files/config.yaml"]))
	assert.Equal(t, "mirror.invalid/k3s:v1.36.3-k3s1", server.pod.Spec.Containers[0].Image)
	assert.Equal(t, map[string]string{"pool": "control-planes", "isolated": "true"}, server.pod.Spec.NodeSelector)
	assert.Equal(t, new("balancer.test/class"), h.service().Spec.LoadBalancerClass)
	assert.Equal(t, "192.0.2.53/32", list(h.fixture, &networkingv1.NetworkPolicyList{}).Items[0].Spec.Egress[0].To[0].IPBlock.CIDR)

	unconfined := &corev1.Pod{ObjectMeta: h.metaOf("unconfined"), Spec: *server.pod.Spec.DeepCopy()}
	unconfined.Spec.SecurityContext = nil
	require.ErrorContains(t, h.env.Client.Create(background, unconfined, client.DryRunAll), `violates PodSecurity "restricted`)

	assert.Empty(t, h.restartsDuring(func() {
		h.podOptions = controlplanecontrollers.HostedPodOptions{ServiceAnnotations: []string{"*"}}
		h.process.die()
		h.stepFor(3, h.step)
	}), "different flags of the operator restart nothing")
	h.requireAtRest()

	// Each failed connection has a different source port, which must not reach the status.
	h.node.endpointDown = true
	h.stepNode()
	h.process.die()
	h.awaitReason(controlplanev1.AvailableCondition, controlplanev1.ConnectionDownReason)
	h.requireAtRest()
}

func fileFrom(name, secret, key string) controlplanev1.HostedFile {
	return controlplanev1.HostedFile{Name: name, ContentFrom: bootstrapv1.FileSource{Secret: bootstrapv1.SecretFileSource{Name: secret, Key: key}}}
}

func TestHosted_ScalesWithoutNeedlessRestarts(t *testing.T) {
	t.Parallel()
	h := runningHostedCluster(t, withDatabase(1))
	scale := func(replicas int32, services ...string) []string {
		t.Helper()
		restarts := h.restartsDuring(func() {
			h.scale(replicas)
			h.settle(fmt.Sprint(replicas, " servers"))
		})
		h.requireAtRest()
		addresses := map[string]string{}
		for _, service := range list(h.fixture, &corev1.ServiceList{}).Items {
			addresses[service.Name] = service.Status.LoadBalancer.Ingress[0].IP
		}
		require.ElementsMatch(t, append(services, hostedName), slices.Collect(maps.Keys(addresses)))
		for _, b := range h.node.running() {
			require.Equal(t, addresses[b.pod.Name], b.advertised(), "Pod %s advertises its own Service", b.pod.Name)
		}
		return restarts
	}
	assert.ElementsMatch(t, []string{firstServer, secondServer, thirdServer}, scale(3, firstServer, secondServer, thirdServer))

	now := h.awaitNextSecond()
	h.requireRollingRestart(func() {
		h.change(func(cp *controlplanev1.KThreesHostedControlPlane) { cp.Spec.Rollout.After = now })
	})

	assert.Empty(t, scale(2, firstServer, secondServer))
	assert.Empty(t, scale(1, firstServer))
	assert.Empty(t, scale(0, firstServer))
	assert.Equal(t, []string{firstServer}, scale(1, firstServer))
}

// requireRollingRestart checks that a change restarts every server once, and never two at the same time.
func (h *hostedCluster) requireRollingRestart(change func()) {
	h.Helper()
	var names []string
	for _, b := range h.node.running() {
		names = append(names, b.pod.Name)
	}
	before := len(h.node.started)
	h.minReady = len(names) - 1
	change()
	h.await("the restarts", h.step, func() error {
		if len(h.node.started) < before+len(names) {
			return fmt.Errorf("only %v have restarted", h.node.started[before:])
		}
		return h.settled()
	})
	h.minReady = 0
	require.ElementsMatch(h, names, h.node.started[before:])
}

// startManager replaces the operator's steps with a manager, whose cache receives the events of the given kinds late.
func (h *hostedCluster) startManager(lagged ...client.Object) {
	h.Helper()
	h.managed = true
	hosted, err := labels.Parse(controlplanev1.HostedLabel)
	require.NoError(h, err)
	h.fixture.startManager(managerSettings{hosted: true, options: func(o *ctrl.Options) {
		cachingSecrets(o)
		for _, kind := range controlplanecontrollers.HostedKinds() {
			o.Cache.ByObject[kind] = cache.ByObject{Label: hosted}
		}
		o.Cache.DefaultTransform, o.Cache.NewInformer = nil, lagging(o.Cache.NewInformer, lagged...)
	}})
}

func TestHosted_LaggingCacheCausesNoExtraRestart(t *testing.T) {
	t.Parallel()
	for i, kind := range []client.Object{&corev1.Pod{}, &controlplanev1.KThreesHostedControlPlane{}, &appsv1.StatefulSet{}, &corev1.Secret{}} {
		t.Run(fmt.Sprintf("%T", kind), func(t *testing.T) {
			skipUnlessThorough(t, i > 0)
			t.Parallel()
			h := newHostedCluster(t, withDatabase(2))
			h.startManager(kind)
			h.settle("the initialization")
			assert.ElementsMatch(t, []string{firstServer, firstServer, secondServer}, h.node.started)
			h.requireRollingRestart(h.changeSetting)
			h.requireRollingRestart(h.rotateCAs)
		})
	}
}

func TestHosted_WorkersJoinAndAreDeletedFirst(t *testing.T) {
	t.Parallel()
	h := newHostedCluster(t)
	h.startManager()
	shared, own := h.name+"-shared", h.name+"-own"
	h.addWorker(shared)
	machine := envtest.Machine(h.cluster(), own)
	infra := infraObject(builder.GenericInfrastructureMachineKind)
	infra.SetNamespace(h.name)
	infra.SetName(own)
	infra.SetLabels(machine.Labels)
	h.env.Create(t, infra, envtest.Config(machine), machine)
	h.await("the workers' Nodes", h.step, func() error {
		for _, machine := range list(h.fixture, &clusterv1.MachineList{}).Items {
			require.True(t, machine.Spec.Bootstrap.DataSecretName == nil || h.workersMayJoin(), "bootstrap data before the initialization")
			if !machine.Status.NodeRef.IsDefined() {
				return fmt.Errorf("Machine %s has no Node", machine.Name)
			}
		}
		return h.settled()
	})
	boot, err := parseBootstrapData(h.allSecrets()[own]["value"])
	require.NoError(t, err)
	require.Regexp(t, `^K10[0-9a-f]{64}::[a-z0-9]{6}\.[a-z0-9]{16}$`, boot.token)

	h.delete(h.controlPlane())
	h.awaitReason(controlplanev1.DeletingCondition, controlplanev1.WaitingForWorkersDeletionReason)
	require.Len(t, h.node.running(), 1)
	h.delete(h.cluster())
	h.awaitRemaining(h.step)
}

func TestHosted_BlocksAMoveUntilItIsAllowed(t *testing.T) {
	t.Parallel()
	h := runningHostedCluster(t)
	awaitBlocked := func(wanted bool) {
		t.Helper()
		h.await(fmt.Sprint("block-move to be ", wanted), h.step, func() error {
			if _, blocked := h.controlPlane().Annotations[clusterctlv1.BlockMoveAnnotation]; blocked != wanted {
				return errors.New("the annotation has not changed")
			}
			return nil
		})
	}
	awaitBlocked(true)
	h.setPaused(true)
	h.awaitReason(clusterv1.PausedCondition, clusterv1.PausedReason)
	h.annotate(controlplanev1.AllowMoveAnnotation)
	awaitBlocked(false)

	// clusterctl removes the finalizers in the source cluster, and leaves the rest to the garbage collector.
	moved := onlyKinds(h.backup(), "Cluster", builder.GenericInfrastructureClusterKind, controlplanev1.KThreesHostedControlPlaneKind, "Secret")
	for _, object := range moved {
		object := object.DeepCopy() // Patch overwrites it.
		// Delete first, because a controller can add its finalizer again until the deletion has begun.
		require.NoError(t, client.IgnoreNotFound(h.env.Client.Delete(background, object)))
		removeFinalizers := client.RawPatch("application/merge-patch+json", []byte(`{"metadata":{"finalizers":null}}`))
		require.NoError(t, client.IgnoreNotFound(h.env.Client.Patch(background, object, removeFinalizers)))
	}
	h.awaitRemaining(h.step, "PersistentVolumeClaim "+hostedClaim, "NetworkPolicy "+hostedName)

	h.awaitNextSecond()
	for _, object := range moved {
		h.restoreOne(velero(object))
	}
	// clusterctl restores the owner references.
	h.change(func(cp *controlplanev1.KThreesHostedControlPlane) {
		cp.OwnerReferences = []metav1.OwnerReference{*metav1.NewControllerRef(h.cluster(), clusterv1.GroupVersion.WithKind("Cluster"))}
	})
	h.awaitReason(clusterv1.PausedCondition, clusterv1.PausedReason)
	require.NotContains(t, h.controlPlane().Annotations, clusterctlv1.BlockMoveAnnotation, "the move can still be reversed")
	h.setPaused(false)
	awaitBlocked(true)
	require.NotContains(t, h.controlPlane().Annotations, controlplanev1.AllowMoveAnnotation)
	h.settle("the servers in the target cluster")
}
