package up

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	admissionv1 "k8s.io/api/admissionregistration/v1"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/watch"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/plugin/internal/target"
	"github.com/capk3s/capk3s/plugin/internal/up/livecluster"
	"github.com/capk3s/capk3s/plugin/internal/up/providers"
	"github.com/capk3s/capk3s/plugin/internal/up/uptest"
	"github.com/capk3s/capk3s/test/tier"
)

// upWith runs a command whose client has interceptors.
func (s *installedSite) upWith(arguments string, funcs interceptor.Funcs) (string, error) {
	systems := s.systems()
	systems.clusterctl = s.clusterctl.run
	connect := systems.connect
	systems.connect = func(access target.Access) (*target.Management, error) {
		m, err := connect(access)
		if err == nil {
			m.Client = interceptor.NewClient(withoutWatch{m.Client}, funcs)
		}
		return m, err
	}
	return s.execute((&run{systems: systems}).command, arguments, "", "")
}

type withoutWatch struct{ client.Client }

func (withoutWatch) Watch(context.Context, client.ObjectList, ...client.ListOption) (watch.Interface, error) {
	return nil, errors.ErrUnsupported
}

// probe returns a Deployment of clusterctl as the API server would store it.
func (s *installedSite) probe(component string, change func(*corev1.PodSpec)) (written, stored *appsv1.Deployment) {
	objects := s.clusterctl.objectsOf(component, "v1.0.0")
	written = objects[slices.IndexFunc(objects, func(o client.Object) bool { return o.GetNamespace() != "" })].(*appsv1.Deployment)
	written.Namespace = s.namespace
	change(&written.Spec.Template.Spec)
	stored = written.DeepCopy()
	require.NoError(s.t, env.Client.Create(s.t.Context(), stored, client.DryRunAll))
	return written, stored
}

func (s *installedSite) awaitPlacementPolicy(isActive func(*corev1.PodSpec) bool) {
	s.t.Helper()
	require.Eventually(s.t, func() bool {
		_, stored := s.probe(infrastructureProvider, func(*corev1.PodSpec) {})
		return isActive(&stored.Spec.Template.Spec)
	}, time.Minute, 20*time.Millisecond)
}

// hasMutatingPolicies reports whether the API server has the stable version of MutatingAdmissionPolicy, as it does from 1.36 on.
func hasMutatingPolicies(t *testing.T) bool {
	t.Helper()
	env.Require(t)
	err := env.Client.List(t.Context(), &admissionv1.MutatingAdmissionPolicyList{})
	if meta.IsNoMatchError(err) {
		return false
	}
	require.NoError(t, err)
	return true
}

func requireMutatingPolicies(t *testing.T) {
	t.Helper()
	if !hasMutatingPolicies(t) {
		tier.NeedsPinnedKubernetes(t, "MutatingAdmissionPolicy")
	}
}

const taintedServers = "  kthreesConfigSpec:\n    agentConfig: {nodeTaints: [dedicated=servers:NoExecute]}\n"

// The stand-in's "init" waits for cert-manager, as clusterctl does.
func TestUp_PlacesTheProvidersOnTaintedServersWithoutMutatingPolicies(t *testing.T) {
	tier.Extended(t)
	s := newInstalledSite(t, 3)
	if hasMutatingPolicies(t) {
		require.NoError(t, env.Client.DeleteAllOf(t.Context(), &admissionv1.MutatingAdmissionPolicy{}))
	}
	s.awaitPlacementPolicy(func(pod *corev1.PodSpec) bool { return pod.NodeSelector == nil })
	oldK3s := interceptor.Funcs{Get: func(ctx context.Context, c client.WithWatch, key client.ObjectKey, object client.Object, options ...client.GetOption) error {
		if object.GetObjectKind().GroupVersionKind().Kind == "MutatingAdmissionPolicy" {
			return &meta.NoKindMatchError{}
		}
		return c.Get(ctx, key, object, options...)
	}}
	s.clusterctl.runOnlyIf(func(d *appsv1.Deployment) bool {
		return slices.Contains(uptest.ToleratedKeys(d.Spec.Template.Spec.Tolerations), "dedicated")
	})
	requirePlaced := func(arguments string, lease []string) {
		t.Helper()
		output, err := s.upWith(arguments, oldK3s)
		require.NoError(t, err, output)
		for _, component := range append(slices.Clone(allProviders), certManager) {
			for n := range manifests[component].deployments {
				pod := s.deployment(component, n).Spec.Template.Spec
				assert.Equal(t, "true", pod.NodeSelector[serverLabel], component)
				assert.Contains(t, pod.Tolerations, leaveDeadHost, component)
				if slices.Contains(k3sProviders, component) {
					assert.Equal(t, lease, pod.Containers[0].Args[1:], component)
				} else {
					assert.Len(t, pod.Containers[0].Args, 1, component)
				}
			}
		}
	}
	requirePlaced(s.editManifest("  kthreesConfigSpec:\n", taintedServers)+"--servers pi1", []string{})
	requirePlaced("--servers pi2,pi3", shortLease)

	// A cluster of v0.9.0 looks the same.
	require.NoError(t, s.clusterctl.run(t.Context(), "upgrade", "apply", "--core=cluster-api:"+providers.ClusterAPIVersion, "--bootstrap=k3s:v0.10.0-dev"))
	assert.Contains(t, s.requireUp(""), "can run on a worker, which then controls all hosts. To correct that, run: clusterctl k3s up lab --servers")
	assert.Empty(t, s.deployment(coreProvider, 0).Spec.Template.Spec.NodeSelector)
	requirePlaced("--servers pi1", shortLease)
}

func TestPlacementPolicy_AddsTheSameSettingsAsUp(t *testing.T) {
	tier.Extended(t)
	requireMutatingPolicies(t)
	s := newInstalledSite(t, 3)
	s.create(s.editManifest("  kthreesConfigSpec:\n", taintedServers) + "--servers pi1,pi2,pi3")
	s.awaitPlacementPolicy(func(pod *corev1.PodSpec) bool {
		return slices.Contains(uptest.ToleratedKeys(pod.Tolerations), "dedicated") && len(pod.Containers[0].Args) > 1
	})
	p := providers.NewPlacement([]string{"dedicated"}, 3)
	for name, change := range map[string]func(*corev1.PodSpec){
		"the manifest": func(*corev1.PodSpec) {},
		"the user's settings": func(pod *corev1.PodSpec) {
			pod.Containers[0].Args = []string{leaseDurationFlag + "=2m"}
			pod.Tolerations = []corev1.Toleration{{Key: "dedicated", Effect: corev1.TaintEffectNoSchedule}, leaveDeadHost}
			pod.Tolerations[1].TolerationSeconds = new(int64(60))
		},
	} {
		for _, component := range []string{certManager, coreProvider, infrastructureProvider} {
			written, stored := s.probe(component, change)
			require.True(t, p.ApplyTo(written))
			want, got := written.Spec.Template.Spec, stored.Spec.Template.Spec
			assert.Equal(t, []any{want.NodeSelector, want.Tolerations, want.Containers[0].Args}, []any{got.NodeSelector, got.Tolerations, got.Containers[0].Args},
				"%s of %s", name, component)
		}
		_, other := s.probe("bootstrap-kubeadm", change)
		assert.Empty(t, other.Spec.Template.Spec.NodeSelector)
	}
}

func TestUp_LetsCoreDNSLeaveADeadHostWithTheProviders(t *testing.T) {
	tier.Extended(t)
	requireMutatingPolicies(t)
	s := newInstalledSite(t, 1)
	newPod := func(name string, labels map[string]string, options ...client.CreateOption) *corev1.Pod {
		pod := &corev1.Pod{Namespace: metav1.NamespaceSystem, Name: name, Labels: labels}
		pod.Spec.Containers = []corev1.Container{{Name: "coredns", Image: "coredns"}}
		require.NoError(t, env.Client.Create(t.Context(), pod, options...))
		return pod
	}
	leavesAtOnce := func(pod *corev1.Pod) bool {
		return slices.ContainsFunc(pod.Spec.Tolerations, func(t corev1.Toleration) bool { return t.Key == leaveDeadHost.Key && *t.TolerationSeconds == 0 })
	}
	running := newPod("running", nil)
	t.Cleanup(func() { _ = env.Client.Delete(context.Background(), running) })
	require.NoError(t, livecluster.MergePatch(t.Context(), env.Client, running, `{"metadata":{"labels":{"k8s-app":"kube-dns"}}}`))
	s.create("-f ./lab.yaml --servers pi1")
	env.Refresh(t, running)
	assert.True(t, leavesAtOnce(running))
	require.Eventually(t, func() bool { return leavesAtOnce(newPod("later", dnsLabels, client.DryRunAll)) }, time.Minute, 20*time.Millisecond)
	assert.False(t, leavesAtOnce(newPod("other", nil, client.DryRunAll)))
}

func TestInstallProviders_WritesNothingIfAllIsInPlace(t *testing.T) {
	tier.Extended(t)
	s := newInstalledSite(t, 1)
	s.create("-f ./lab.yaml --servers pi1")
	s.requireUp("--servers pi1")
	var written []string
	output, err := s.upWith("--servers pi1", interceptor.Funcs{
		Patch: func(ctx context.Context, c client.WithWatch, object client.Object, patch client.Patch, options ...client.PatchOption) error {
			// Every run records its backup.
			if data, _ := patch.Data(object); !strings.HasPrefix(string(data), `{"metadata":{"annotations":{"`+controlplanev1.BackupAnnotation+`":`) {
				written = append(written, object.GetName())
			}
			return c.Patch(ctx, object, patch, options...)
		},
		Apply: func(ctx context.Context, c client.WithWatch, object runtime.ApplyConfiguration, options ...client.ApplyOption) error {
			if (&client.ApplyOptions{}).ApplyOptions(options).DryRun == nil {
				written = append(written, fmt.Sprint(object))
			}
			return c.Apply(ctx, object, options...)
		},
	})
	require.NoError(t, err, output)
	assert.Empty(t, written)
	assert.Empty(t, s.clusterctl.takeCommands())
}
