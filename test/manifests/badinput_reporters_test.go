package manifests

import (
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/tools/events"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/controllers/clustercache"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"
	"sigs.k8s.io/yaml"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	controlplanecontrollers "github.com/capk3s/capk3s/controlplane/controllers"
	"github.com/capk3s/capk3s/test/envtest"
	"github.com/capk3s/capk3s/test/envtest/computer"
)

// input is what a user supplies for a worker, or for a control plane.
type input struct {
	// spec is a KThreesConfigSpec in YAML.
	spec string

	// secret is the data of the Secret "content". If it is nil, the Secret does not exist.
	secret map[string]string

	// version is spec.version of the Machine. Nil means a valid version.
	version *string

	// busyBox gives the machine BusyBox's wget and no curl.
	busyBox bool
}

// agentTokenPlaceholder is replaced in a spec by the cluster's generated agent token.
const agentTokenPlaceholder = "AGENT-TOKEN"

// reporter applies an input, and returns the message from one place, such as a condition. It fails the test if there is none.
type reporter func(*testing.T, input) string

// The reasons are literals, so that renaming one in the API fails the test.
var (
	apiServer         = reporter(provokeRejection)
	invalidConfig     = configCondition("InvalidConfig")
	waitingForSecret  = configCondition("WaitingForSecret")
	waitingForVersion = configCondition("WaitingForVersion")
	settingsIgnored   = controlPlaneCondition("SettingsIgnored")
	largeData         = configWarning("LargeBootstrapData")
	machineLog        = reporter(provokeBootFailure)
)

func provokeRejection(t *testing.T, in input) string {
	config := &bootstrapv1.KThreesConfig{ObjectMeta: meta(env.Namespace(t)), Spec: parseSpec(t, in.spec)}
	err := env.Client.Create(t.Context(), config)
	require.Truef(t, apierrors.IsInvalid(err), "the KThreesConfig must be rejected as invalid: %v", err)
	return err.Error()
}

// configCondition reports through DataSecretAvailable and an event with the same reason and message. No data is created.
func configCondition(reason string) reporter {
	return func(t *testing.T, in input) string {
		config, data, recorded := reconcileWorker(t, in)
		condition := conditions.Get(config, bootstrapv1.DataSecretAvailableCondition)
		require.NotNil(t, condition)
		require.Equal(t, reason, condition.Reason, condition.Message)
		require.Equal(t, metav1.ConditionFalse, condition.Status)
		require.Contains(t, recorded, " "+reason+" "+condition.Message)
		require.Zero(t, len(data))
		err := env.Client.Get(t.Context(), client.ObjectKeyFromObject(config), &corev1.Secret{})
		require.Truef(t, apierrors.IsNotFound(err), "the data Secret must not exist: %v", err)
		return condition.Message
	}
}

// configWarning reports through a warning event. The data is created.
func configWarning(reason string) reporter {
	return func(t *testing.T, in input) string {
		_, data, recorded := reconcileWorker(t, in)
		require.NotEmpty(t, data, recorded)
		_, message, found := strings.Cut(recorded, "Warning "+reason+" ")
		require.True(t, found, recorded)
		message, _, _ = strings.Cut(message, "\n")
		return message
	}
}

// controlPlaneCondition reports through SpecValid. The Cluster has no infrastructure, so no Machine is created.
func controlPlaneCondition(reason string) reporter {
	return func(t *testing.T, in input) string {
		labelSandboxTemplateCRD(t)
		cluster := envtest.Cluster(env.Namespace(t), "example")
		env.Create(t, cluster)
		controlPlane := envtest.ControlPlane(cluster)
		controlPlane.Spec.KThreesConfigSpec = parseSpec(t, in.spec)
		controlPlane.Spec.MachineTemplate.Spec.InfrastructureRef.Kind = "SandboxMachineTemplate"
		env.Create(t, controlPlane)

		// The reconciler needs a manager for its setup. The manager is never started.
		mgr, err := ctrl.NewManager(env.Config, ctrl.Options{Scheme: env.Scheme, Metrics: metricsserver.Options{BindAddress: "0"}})
		require.NoError(t, err)
		reconciler := &controlplanecontrollers.Reconciler{
			Client: env.Client, APIReader: env.Client, ClusterCache: clustercache.NewFakeEmptyClusterCache(), Recorder: events.NewFakeRecorder(100),
		}
		require.NoError(t, reconciler.SetupWithManager(t.Context(), mgr, controller.Options{SkipNameValidation: new(true)}))
		for range 3 { // The first two passes only add the finalizer and the Paused condition.
			_, err := reconciler.Reconcile(t.Context(), ctrl.Request{NamespacedName: client.ObjectKeyFromObject(controlPlane)})
			require.NoError(t, err)
		}
		env.Refresh(t, controlPlane)
		condition := conditions.Get(controlPlane, controlplanev1.SpecValidCondition)
		require.NotNil(t, condition)
		require.Equal(t, reason, condition.Reason, condition.Message)
		return condition.Message
	}
}

// labelSandboxTemplateCRD adds the contract label, as kustomize does. The reconciler reads it to resolve the reference.
func labelSandboxTemplateCRD(t *testing.T) {
	t.Helper()
	env.Require(t)
	crd := &apiextensionsv1.CustomResourceDefinition{Name: "sandboxmachinetemplates.infrastructure.cluster.x-k8s.io"}
	label := client.RawPatch(types.MergePatchType, []byte(`{"metadata":{"labels":{"cluster.x-k8s.io/v1beta2":"v1beta1"}}}`))
	require.NoError(t, env.Client.Patch(t.Context(), crd, label))
}

// provokeBootFailure runs the worker's bootstrap data with cloud-init, and returns the line that reports the failure.
func provokeBootFailure(t *testing.T, in input) string {
	machine := computer.New(t)
	if in.busyBox {
		machine.Hide("curl")
		machine.Command("wget", `echo "wget: unrecognized option '$1'" >&2; exit 1`)
	}
	_, data, recorded := reconcileWorker(t, in)
	require.NotEmpty(t, data, recorded)
	log, _ := machine.Boot(data) // The log and the sentinel file show the result.
	require.False(t, machine.Exists(computer.Sentinel), log)
	_, message, found := strings.Cut(log, "k3s-bootstrap: FAILED: ")
	require.True(t, found, log)
	message, _, _ = strings.Cut(message, "\n")
	return message
}

// reconcileWorker runs the bootstrap provider for a worker of a new cluster. It returns the KThreesConfig, the bootstrap
// data or nil, and the events, one per line.
func reconcileWorker(t *testing.T, in input) (*bootstrapv1.KThreesConfig, []byte, string) {
	t.Helper()
	cluster := runningCluster(t)
	if in.secret != nil {
		env.Create(t, envtest.Secret(cluster, "content", in.secret, func(s *corev1.Secret) { s.Type = corev1.SecretTypeOpaque }))
	}
	tokens := envtest.Secret(cluster, cluster.Name+"-token", nil)
	env.Refresh(t, tokens)
	spec := parseSpec(t, strings.ReplaceAll(in.spec, agentTokenPlaceholder, string(tokens.Data["agent-token"])))

	recorder := events.NewFakeRecorder(100)
	config, data := bootstrapWithEvents(t, recorder, cluster, "worker", spec, func(machine *clusterv1.Machine) {
		machine.Spec.Version = ptr.Deref(in.version, envtest.Version)
	})
	var recorded strings.Builder
	for len(recorder.Events) > 0 {
		recorded.WriteString(<-recorder.Events + "\n")
	}
	return config, data, recorded.String()
}

func parseSpec(t *testing.T, text string) bootstrapv1.KThreesConfigSpec {
	t.Helper()
	var spec bootstrapv1.KThreesConfigSpec
	require.NoError(t, yaml.UnmarshalStrict([]byte(text), &spec))
	return spec
}

// incompressible returns the data of a Secret whose key "key" has size pseudorandom bytes.
func incompressible(size int) map[string]string {
	content := make([]byte, size)
	_, _ = rand.NewChaCha8([32]byte{}).Read(content) // It never fails.
	return map[string]string{"key": string(content)}
}
