package plugin_test

import (
	"bytes"
	"context"
	"encoding/json"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	authorizationv1 "k8s.io/api/authorization/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/client-go/tools/events"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/test/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/clustersecret"
	"github.com/capk3s/capk3s/pkg/token"
	"github.com/capk3s/capk3s/plugin"
	"github.com/capk3s/capk3s/test/envtest"
)

var env *envtest.Env

func TestMain(m *testing.M) {
	envtest.Main(m, &env, envtest.WithCRDs(builder.GenericInfrastructureMachineCRD.DeepCopy(), hostCRD(), remoteMachineCRD()))
}

// hostCRD defines Metal3's BareMetalHost, with Metal3's provider label.
func hostCRD() *apiextensionsv1.CustomResourceDefinition {
	crd := builder.GenericInfrastructureMachineCRD.DeepCopy()
	crd.Name, crd.Labels = "baremetalhosts.metal3.io", map[string]string{clusterv1.ProviderNameLabel: "infrastructure-metal3"}
	crd.Spec.Group = "metal3.io"
	crd.Spec.Names = apiextensionsv1.CustomResourceDefinitionNames{
		Kind: "BareMetalHost", ListKind: "BareMetalHostList", Plural: "baremetalhosts", Singular: "baremetalhost",
	}
	crd.Spec.Versions[0].Name = "v1alpha1"
	return crd
}

// remoteMachineCRD defines k0smotron's RemoteMachine.
func remoteMachineCRD() *apiextensionsv1.CustomResourceDefinition {
	crd := builder.GenericInfrastructureMachineCRD.DeepCopy()
	crd.Name, crd.Labels = "remotemachines."+crd.Spec.Group, map[string]string{clusterv1.ProviderNameLabel: "k0sproject-k0smotron"}
	crd.Spec.Names = apiextensionsv1.CustomResourceDefinitionNames{Kind: "RemoteMachine", Plural: "remotemachines"}
	return crd
}

// fixture is a Cluster c with its control plane, token and certificates.
type fixture struct {
	kubeconfig   string
	cluster      *clusterv1.Cluster
	controlPlane *controlplanev1.KThreesControlPlane
	certificates *certs.Set
	token        *token.Token
}

func newFixture(t *testing.T, change ...func(*clusterv1.Cluster)) *fixture {
	t.Helper()
	// Some commands connect to the endpoint, so it must not be the address of a different computer.
	closedPort := func(c *clusterv1.Cluster) {
		c.Spec.ControlPlaneEndpoint = clusterv1.APIEndpoint{Host: "localhost", Port: 1}
	}
	change = append([]func(*clusterv1.Cluster){closedPort}, change...)
	f := &fixture{cluster: envtest.Cluster(env.Namespace(t), "c", change...), kubeconfig: filepath.Join(t.TempDir(), "kubeconfig")}
	require.NoError(t, os.WriteFile(f.kubeconfig, env.KubeConfig, 0o600))
	env.Create(t, f.cluster)
	f.controlPlane = envtest.ControlPlane(f.cluster)
	env.Create(t, f.controlPlane)
	return f
}

// createSecrets creates the cluster's Secrets as the control plane controller does.
func (f *fixture) createSecrets(t *testing.T) {
	t.Helper()
	ctx := context.Background()
	keeper := clustersecret.Keeper{
		Client: env.Client, APIReader: env.Client, Recorder: events.NewFakeRecorder(100), Cluster: f.cluster, ControlPlane: f.controlPlane, Now: time.Now(),
	}
	var err error
	f.certificates, err = certs.Reconcile(ctx, certs.Input{Keeper: keeper})
	require.NoError(t, err)
	serverCA, _ := f.certificates.Pair(certs.ServerCA)
	f.token, err = token.Reconcile(ctx, token.Input{Keeper: keeper, ServerCA: serverCA})
	require.NoError(t, err)
	require.NoError(t, certs.ReconcileKubeconfig(ctx, certs.KubeconfigInput{Keeper: keeper, Certificates: f.certificates}))
}

// change changes a Secret of the cluster.
func (f *fixture) change(t *testing.T, name string, mutate func(*corev1.Secret)) {
	t.Helper()
	secret := envtest.Secret(f.cluster, name, nil)
	env.Refresh(t, secret)
	mutate(secret)
	require.NoError(t, env.Client.Update(context.Background(), secret))
}

// remove deletes a Secret of the cluster.
func (f *fixture) remove(t *testing.T, name string) {
	t.Helper()
	require.NoError(t, env.Client.Delete(context.Background(), envtest.Secret(f.cluster, name, nil)))
}

// ran is the exit code and output of one plugin run.
type ran struct {
	code     int
	out, err string
}

// run runs the plugin in the cluster's namespace, and fails the test if the output contains Secret data.
func (f *fixture) run(t *testing.T, args ...string) ran {
	t.Helper()
	var out, errOut bytes.Buffer
	args = append(args, "--kubeconfig", f.kubeconfig, "-n", f.cluster.Namespace)
	r := ran{code: plugin.Run(context.Background(), args, &out, &errOut)}
	r.out, r.err = out.String(), errOut.String()
	f.requireNoSecrets(t, r.out+r.err)
	return r
}

// runJSON runs the plugin with -o json and decodes what it prints.
func runJSON[T any](t *testing.T, f *fixture, args ...string) (result T, r ran) {
	t.Helper()
	r = f.run(t, append(args, "-o", "json")...)
	require.NoErrorf(t, json.Unmarshal([]byte(r.out), &result), "%+v", r)
	return result, r
}

// requireNoSecrets fails the test if printed contains a line of any Secret in the namespace.
func (f *fixture) requireNoSecrets(t *testing.T, printed string) {
	t.Helper()
	list := &corev1.SecretList{}
	require.NoError(t, env.Client.List(context.Background(), list, client.InNamespace(f.cluster.Namespace)))
	for _, secret := range list.Items {
		for key, value := range secret.Data {
			for line := range bytes.SplitSeq(value, []byte("\n")) {
				// Shorter lines are YAML and PEM keywords.
				if len(line) >= 30 {
					require.NotContainsf(t, printed, string(line), "a line of %s in Secret %s is printed", key, secret.Name)
				}
			}
		}
	}
}

// server creates a control plane Machine with the given conditions.
func (f *fixture) server(t *testing.T, name string, statuses map[string]metav1.ConditionStatus) *clusterv1.Machine {
	t.Helper()
	machine := envtest.Machine(f.cluster, name, envtest.OfControlPlane(f.controlPlane), func(m *clusterv1.Machine) {
		m.Annotations = map[string]string{controlplanev1.EtcdMemberAnnotation: name + "-member"}
	})
	env.Create(t, machine)
	machine.Status.NodeRef.Name = name + "-node"
	machine.Status.NodeInfo = &corev1.NodeSystemInfo{KubeletVersion: envtest.Version}
	for conditionType, status := range statuses {
		machine.Status.Conditions = append(machine.Status.Conditions, metav1.Condition{
			Type: conditionType, Status: status, Reason: "Test", Message: "because of " + conditionType, LastTransitionTime: metav1.Now(),
		})
	}
	require.NoError(t, env.Client.Status().Update(context.Background(), machine))
	return machine
}

// watched is an output buffer that calls a function when a given text is printed.
type watched struct {
	bytes.Buffer
	text string
	then func()
}

func (w *watched) Write(p []byte) (int, error) {
	if bytes.Contains(p, []byte(w.text)) {
		w.then()
	}
	return w.Buffer.Write(p)
}

// runWatched is like run, but calls a function when text is printed. The function can interrupt the plugin.
func (f *fixture) runWatched(t *testing.T, text string, then func(interrupt context.CancelFunc), args ...string) ran {
	t.Helper()
	ctx, interrupt := context.WithTimeout(context.Background(), time.Minute)
	defer interrupt()
	out, errOut := &bytes.Buffer{}, &watched{text: text, then: func() { then(interrupt) }}
	r := ran{code: plugin.Run(ctx, append(args, "--kubeconfig", f.kubeconfig, "-n", f.cluster.Namespace), out, errOut)}
	r.out, r.err = out.String(), errOut.String()
	f.requireNoSecrets(t, r.out+r.err)
	return r
}

// limited returns a copy of the fixture whose user has only the given permissions in the namespace.
func (f *fixture) limited(t *testing.T, rules ...rbacv1.PolicyRule) *fixture {
	t.Helper()
	const user = "limited"
	named := metav1.ObjectMeta{Namespace: f.cluster.Namespace, Name: user}
	env.Create(t, &rbacv1.Role{ObjectMeta: named, Rules: rules}, &rbacv1.RoleBinding{
		ObjectMeta: named, RoleRef: rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "Role", Name: user},
		Subjects: []rbacv1.Subject{{APIGroup: rbacv1.GroupName, Kind: rbacv1.UserKind, Name: user}},
	})
	require.Eventually(t, func() bool {
		last := rules[len(rules)-1]
		request := &authorizationv1.ResourceAttributes{
			Namespace: f.cluster.Namespace, Group: last.APIGroups[0], Resource: last.Resources[0], Verb: last.Verbs[0],
		}
		review := &authorizationv1.SubjectAccessReview{Spec: authorizationv1.SubjectAccessReviewSpec{User: user, ResourceAttributes: request}}
		return assert.NoError(t, env.Client.Create(context.Background(), review)) && review.Status.Allowed
	}, time.Minute, 10*time.Millisecond)
	config, err := clientcmd.Load(env.KubeConfig)
	require.NoError(t, err)
	for _, access := range config.AuthInfos {
		access.Impersonate = user
	}
	other := *f
	other.kubeconfig = filepath.Join(t.TempDir(), "kubeconfig")
	require.NoError(t, clientcmd.WriteToFile(*config, other.kubeconfig))
	return &other
}
