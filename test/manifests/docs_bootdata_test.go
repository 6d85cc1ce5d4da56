package manifests

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/events"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/bootstrap/controllers"
	"github.com/capk3s/capk3s/internal/token/joinsecret"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/clustersecret"
	"github.com/capk3s/capk3s/pkg/token"
	"github.com/capk3s/capk3s/test/envtest"
)

// The bootstrap provider validates content that the API server cannot, such as K3s' registries file. Every documented
// configuration must render, unless it references a Secret that the page does not show.
func TestDocs_ConfigsBecomeBootstrapData(t *testing.T) {
	t.Parallel()
	env.Require(t)
	rendered := 0
	for _, page := range pages(t) {
		for _, b := range blocksOf(t, page) {
			if b.language != "yaml" || strings.HasPrefix(b.text, "providers:") {
				continue
			}
			t.Run(b.String(), func(t *testing.T) {
				cluster := runningCluster(t)
				for _, obj := range objectsOf(t, b.text) {
					var config *bootstrapv1.KThreesConfig
					switch obj.GetKind() {
					case "Secret":
						obj.SetNamespace(cluster.Namespace)
						env.Create(t, obj)
						continue
					case "KThreesControlPlane":
						config, _ = bootstrap(t, cluster, "server", configAt(t, obj, "spec", "kthreesConfigSpec"), func(machine *clusterv1.Machine) {
							machine.Labels[clusterv1.MachineControlPlaneLabel] = ""
						})
					case "KThreesConfigTemplate":
						config, _ = bootstrap(t, cluster, "worker", configAt(t, obj, "spec", "template", "spec"))
					default:
						continue
					}
					available := conditions.Get(config, bootstrapv1.DataSecretAvailableCondition)
					require.NotNil(t, available)
					assert.Contains(t, []string{bootstrapv1.AvailableReason, bootstrapv1.WaitingForSecretReason}, available.Reason, available.Message)
					if available.Status == metav1.ConditionTrue {
						rendered++
					}
				}
			})
		}
	}
	require.Greater(t, rendered, 3)
}

// bootstrap runs the bootstrap provider for a new Machine. It returns the KThreesConfig and the bootstrap data, which is
// nil if the provider created none.
func bootstrap(
	t *testing.T, cluster *clusterv1.Cluster, name string, spec bootstrapv1.KThreesConfigSpec, change ...func(*clusterv1.Machine),
) (*bootstrapv1.KThreesConfig, []byte) {
	t.Helper()
	return bootstrapWithEvents(t, events.NewFakeRecorder(100), cluster, name, spec, change...)
}

// bootstrapWithEvents is bootstrap with a recorder for the provider's events.
func bootstrapWithEvents(t *testing.T, recorder events.EventRecorder, cluster *clusterv1.Cluster, name string,
	spec bootstrapv1.KThreesConfigSpec, change ...func(*clusterv1.Machine),
) (*bootstrapv1.KThreesConfig, []byte) {
	t.Helper()
	machine := envtest.Machine(cluster, name, change...)
	env.Create(t, machine)
	config := envtest.Config(machine, func(config *bootstrapv1.KThreesConfig) { config.Spec = spec })
	env.Create(t, config)
	if spec.JoinToken != bootstrapv1.SharedJoinToken && !util.IsControlPlaneMachine(machine) {
		createJoinSecret(t, cluster, machine)
	}
	reconciler := &controllers.Reconciler{Client: env.Client, APIReader: env.Client, Recorder: recorder}
	for range 2 { // The first pass only sets the Paused condition.
		_, err := reconciler.Reconcile(context.Background(), ctrl.Request{NamespacedName: client.ObjectKeyFromObject(config)})
		require.NoError(t, err)
	}
	env.Refresh(t, config)
	if config.Status.DataSecretName == "" {
		return config, nil
	}
	secret := &corev1.Secret{Namespace: config.Namespace, Name: config.Status.DataSecretName}
	env.Refresh(t, secret)
	return config, secret.Data["value"]
}

// createJoinSecret creates the Secret with a Machine's own token, as the control plane provider would.
func createJoinSecret(t *testing.T, cluster *clusterv1.Cluster, machine *clusterv1.Machine) {
	t.Helper()
	authorities, err := certs.Lookup(t.Context(), env.Client, client.ObjectKeyFromObject(cluster))
	require.NoError(t, err)
	secret, err := joinsecret.Generate(machine)
	require.NoError(t, err)
	metav1.SetMetaDataAnnotation(&secret.ObjectMeta, bootstrapv1.JoinCAHashAnnotation, authorities.CAHash())
	env.Create(t, secret)
}

// runningCluster creates an initialized Cluster with a token and CAs, so that Machines get bootstrap data.
func runningCluster(t *testing.T) *clusterv1.Cluster {
	t.Helper()
	ctx := context.Background()
	cluster := envtest.Cluster(env.Namespace(t), "example")
	env.Create(t, cluster)
	controlPlane := envtest.ControlPlane(cluster)
	env.Create(t, controlPlane)
	keeper := clustersecret.Keeper{
		Client: env.Client, APIReader: env.Client, Recorder: events.NewFakeRecorder(100), Cluster: cluster, ControlPlane: controlPlane, Now: time.Now(),
	}
	certificates, err := certs.Reconcile(ctx, certs.Input{Keeper: keeper})
	require.NoError(t, err)
	serverCA, _ := certificates.Pair(certs.ServerCA)
	_, err = token.Reconcile(ctx, token.Input{Keeper: keeper, ServerCA: serverCA})
	require.NoError(t, err)

	before := cluster.DeepCopy()
	cluster.Status.Initialization.InfrastructureProvisioned = new(true)
	conditions.Set(cluster, metav1.Condition{
		Type: clusterv1.ClusterControlPlaneInitializedCondition, Status: metav1.ConditionTrue, Reason: "Initialized",
	})
	require.NoError(t, env.Client.Status().Patch(ctx, cluster, client.MergeFrom(before)))
	return cluster
}
