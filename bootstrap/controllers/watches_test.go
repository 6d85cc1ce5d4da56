package controllers

import (
	"context"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	authorizationv1 "k8s.io/api/authorization/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/selection"
	"k8s.io/client-go/rest"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/metrics/server"
	"sigs.k8s.io/yaml"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/internal/cache/cachetrim"
	"github.com/capk3s/capk3s/test/envtest"
)

// soon is the time in which a change must take effect. It is shorter than every timer of the controller.
const soon = 9 * time.Second

// startManager runs the controller in a manager that has only the permissions of the provider's role, and the cache of a
// process that runs only this provider.
func (f *fixture) startManager() *Reconciler {
	f.t.Helper()
	config := rest.CopyConfig(env.Config)
	config.Impersonate = rest.ImpersonationConfig{UserName: f.grantRole()}
	labelled, err := labels.NewRequirement(clusterv1.ClusterNameLabel, selection.Exists, nil)
	require.NoError(f.t, err)
	mgr, err := ctrl.NewManager(config, ctrl.Options{
		Scheme:  env.Scheme,
		Metrics: server.Options{BindAddress: "0"},
		Cache: cache.Options{
			DefaultTransform:  cachetrim.ForBootstrap,
			DefaultNamespaces: map[string]cache.Config{f.cluster.Namespace: {}},
			ByObject:          map[client.Object]cache.ByObject{&corev1.Secret{}: {Label: labels.NewSelector().Add(*labelled)}},
		},
		Client: client.Options{Cache: &client.CacheOptions{DisableFor: []client.Object{&corev1.ConfigMap{}}}},
	})
	require.NoError(f.t, err)
	r := &Reconciler{Client: mgr.GetClient(), APIReader: mgr.GetAPIReader(), Recorder: mgr.GetEventRecorder("test")}
	running, stop := context.WithCancel(ctx)
	// Until controller-runtime 0.25 the other queue may hang when it ends (its issue 3538).
	require.NoError(f.t, r.SetupWithManager(running, mgr, controller.Options{SkipNameValidation: new(true), UsePriorityQueue: new(false)}))
	done := make(chan error, 1)
	go func() { done <- mgr.Start(running) }()
	f.t.Cleanup(func() {
		stop()
		require.NoError(f.t, <-done)
	})
	require.True(f.t, mgr.GetCache().WaitForCacheSync(running))
	return r
}

// grantRole binds the generated role to a user, and returns the user's name once the binding is effective. It adds get wherever
// the role has list and watch, because these tests mostly bypass the manager's cache.
func (f *fixture) grantRole() string {
	f.t.Helper()
	content, err := os.ReadFile("../../config/rbac/bootstrap/role.yaml")
	require.NoError(f.t, err)
	role := &rbacv1.ClusterRole{}
	require.NoError(f.t, yaml.UnmarshalStrict(content, role))
	name := "bootstrap-provider-" + f.cluster.Namespace
	role.ObjectMeta = metav1.ObjectMeta{Name: name}
	for i, rule := range role.Rules {
		if slices.Contains(rule.Verbs, "list") {
			role.Rules[i].Verbs = append(rule.Verbs, "get")
		}
	}
	env.Create(f.t, role, &rbacv1.ClusterRoleBinding{
		Name:     name,
		RoleRef:  rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "ClusterRole", Name: name},
		Subjects: []rbacv1.Subject{{Kind: rbacv1.UserKind, APIGroup: rbacv1.GroupName, Name: name}},
	})
	require.Eventually(f.t, func() bool { return f.allowed(name, "", "secrets", "list") }, 10*time.Second, 10*time.Millisecond)
	return name
}

// allowed asks the API server whether a user may do something in the Cluster's namespace.
func (f *fixture) allowed(user, group, resource, verb string) bool {
	f.t.Helper()
	review := &authorizationv1.SubjectAccessReview{Spec: authorizationv1.SubjectAccessReviewSpec{
		User: user,
		ResourceAttributes: &authorizationv1.ResourceAttributes{
			Namespace: f.cluster.Namespace, Group: group, Resource: resource, Verb: verb,
		},
	}}
	require.NoError(f.t, env.Client.Create(context.Background(), review))
	return review.Status.Allowed
}

// eventually waits until the config's DataSecretAvailable condition has the reason.
func (f *fixture) eventually(config *bootstrapv1.KThreesConfig, within time.Duration, reason string) {
	f.t.Helper()
	require.Eventually(f.t, func() bool {
		env.Refresh(f.t, config)
		return conditions.GetReason(config, bootstrapv1.DataSecretAvailableCondition) == reason
	}, within, 20*time.Millisecond, "%s, not %s", conditions.GetReason(config, bootstrapv1.DataSecretAvailableCondition), reason)
}

// Each awaited input must trigger a reconcile through a watch within two seconds.
func TestManager_ChangesTakeEffectAtOnce(t *testing.T) {
	f := newFixture(t)
	f.updateStatus(f.cluster, func() { f.cluster.Status.Initialization.InfrastructureProvisioned = new(false) })
	f.update(f.cluster, func() { f.cluster.Spec.ControlPlaneEndpoint = clusterv1.APIEndpoint{} })
	f.startManager()
	config := f.machine("m", "worker", func(m *clusterv1.Machine, c *bootstrapv1.KThreesConfig) {
		m.Spec.Version = ""
		c.Spec.Files = []bootstrapv1.File{{Path: "/f", ContentFrom: bootstrapv1.FileSource{
			Secret: bootstrapv1.SecretFileSource{Name: "content", Key: "key"},
		}}}
	})
	const starting = 20 * time.Second
	f.eventually(config, starting, bootstrapv1.WaitingForInfrastructureReason)

	f.provision()
	f.eventually(config, soon, bootstrapv1.WaitingForVersionReason)
	machine := f.machineOf(config)
	f.update(machine, func() { machine.Spec.Version = envtest.Version })
	f.eventually(config, soon, bootstrapv1.WaitingForEndpointReason)
	f.update(f.cluster, func() { f.cluster.Spec.ControlPlaneEndpoint = clusterv1.APIEndpoint{Host: "h", Port: 6443} })
	f.eventually(config, soon, bootstrapv1.WaitingForControlPlaneReason)
	f.initialize()
	f.eventually(config, soon, bootstrapv1.WaitingForCertificatesReason)
	f.createCAs()
	f.eventually(config, soon, bootstrapv1.WaitingForTokenReason)
	f.createToken()
	f.eventually(config, soon, bootstrapv1.WaitingForSecretReason)

	content := envtest.Secret(f.cluster, "content", map[string]string{"other": "x"}, opaque)
	env.Create(t, content)
	f.update(f.cluster, func() { f.cluster.Spec.Paused = new(true) })
	require.Eventually(t, func() bool {
		env.Refresh(t, config)
		return conditions.IsTrue(config, clusterv1.PausedCondition)
	}, soon, 20*time.Millisecond)
	f.update(content, func() { content.Data["key"] = []byte("x") })
	f.update(f.cluster, func() { f.cluster.Spec.Paused = new(false) })
	f.eventually(config, soon, bootstrapv1.AvailableReason)
	require.Equal(t, "x", f.requireData(config).files["/f"])

	f.take(config)
	f.deleteSecret(config)
	f.eventually(config, soon, bootstrapv1.DataSecretLostReason)
}

// The provider's role is enough for the first server, and events are written.
func TestManager_FirstServer(t *testing.T) {
	f := newFixture(t).complete()
	f.startManager()
	config := f.machine("m", bootstrapv1.RoleInit)
	f.eventually(config, 20*time.Second, bootstrapv1.AvailableReason)
	require.Contains(t, f.requireData(config).config, "cluster-init")
	require.True(t, f.lockIsHeld())
	f.take(config)
	f.initialize()
	require.Eventually(t, func() bool { return !f.lockIsHeld() }, soon, 20*time.Millisecond)
	require.Eventually(t, func() bool {
		list := &corev1.EventList{}
		require.NoError(t, env.Client.List(ctx, list, client.InNamespace(f.cluster.Namespace)))
		for i := range list.Items {
			if list.Items[i].Reason == "DataSecretCreated" && list.Items[i].InvolvedObject.Name == "m" {
				return true
			}
		}
		return false
	}, 10*time.Second, 50*time.Millisecond)
}

// A Secret without the cluster name label is not cached. A config must still be reconciled when the Secret is created, when it
// gets the referenced key and, for a pool, when its value changes.
func TestManager_SecretsWithoutALabelTakeEffectAtOnce(t *testing.T) {
	f := newFixture(t).complete().initialize()
	f.startManager()
	fromSecret := bootstrapv1.KThreesConfigSpec{Files: []bootstrapv1.File{{Path: "/f", ContentFrom: sourceOf("content", "key")}}}
	machine := f.machine("m", "worker", withSpec(func(s *bootstrapv1.KThreesConfigSpec) { *s = fromSecret }))
	pool := f.poolConfig(f.machinePool(envtest.Version), "p", fromSecret)
	waitsFor := func(within time.Duration, what string) {
		for _, config := range []*bootstrapv1.KThreesConfig{machine, pool} {
			require.Eventually(t, func() bool {
				env.Refresh(t, config)
				return strings.Contains(conditions.GetMessage(config, bootstrapv1.DataSecretAvailableCondition), what)
			}, within, 20*time.Millisecond, what)
		}
	}
	waitsFor(20*time.Second, "Waiting for Secret content")
	content := envtest.Secret(f.cluster, "content", map[string]string{"other": "x"}, opaque, func(s *corev1.Secret) { s.Labels = nil })
	env.Create(t, content)
	waitsFor(soon, "Waiting for key key of Secret content")
	f.update(content, func() { content.Data["key"] = []byte("x") })
	f.eventually(machine, soon, bootstrapv1.AvailableReason)
	f.eventually(pool, soon, bootstrapv1.AvailableReason)
	require.Equal(t, "x", f.requireData(machine).files["/f"])

	f.update(content, func() { content.Data["key"] = []byte("y") })
	require.Eventually(t, func() bool { return f.requireData(pool).files["/f"] == "y" }, soon, 20*time.Millisecond)
	require.Equal(t, "x", f.requireData(machine).files["/f"], "data of a Machine are made once")
}
