package up

import (
	"context"
	"errors"
	"fmt"
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	admissionv1 "k8s.io/api/admissionregistration/v1"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	clusterctlv1 "sigs.k8s.io/cluster-api/cmd/clusterctl/api/v1alpha3"
	"sigs.k8s.io/controller-runtime/pkg/client"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/existinghosts"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
	"github.com/capk3s/capk3s/plugin/internal/up/livecluster"
	"github.com/capk3s/capk3s/plugin/internal/up/providers"
	"github.com/capk3s/capk3s/test/taskhost"
	"github.com/capk3s/capk3s/test/tier"
)

// The tests in this file are not parallel, because they use clusterctlStandIn.

const (
	firstBuild, olderBuild, newerBuild = "v0.10.0-dev-20270102000000.b", "v0.10.0-dev-20270101000000.c", "v0.10.0-dev-20270103000000.a"

	upgradeToBuild = "upgrade apply --bootstrap=k3s:v0.10.0-dev --control-plane=k3s:v0.10.0-dev --infrastructure=k3s:v0.10.0-dev"
)

// installedSite is a site whose commands install the providers.
type installedSite struct {
	*site
	clusterctl *clusterctlStandIn
}

func newInstalledSite(t *testing.T, hosts int) *installedSite {
	t.Helper()
	s := &installedSite{site: newSite(t, hosts)}
	s.clusterctl = s.withClusterctl()
	s.makeUp(firstBuild)
	return s
}

func (s *installedSite) makeUp(tag string) { s.write("build/"+existinghosts.BuildTag, tag+"\n") }

func (s *installedSite) tryUp(arguments string) (string, error) {
	systems := s.systems()
	systems.clusterctl = s.clusterctl.run
	s.clusterctl.takeCommands()
	return s.execute((&run{systems: systems}).command, arguments, "", "")
}

// requireUp returns the output of an "up" that must run exactly the given commands of clusterctl.
func (s *installedSite) requireUp(arguments string, commands ...string) string {
	s.t.Helper()
	output, err := s.tryUp(arguments)
	require.NoError(s.t, err, output)
	require.Equal(s.t, commands, s.clusterctl.takeCommands(), output)
	return output
}

func (s *installedSite) requireRefusal(arguments, message string) {
	s.t.Helper()
	output, err := s.tryUp(arguments)
	require.ErrorContains(s.t, err, message, output)
	require.Empty(s.t, s.clusterctl.takeCommands())
}

func (s *installedSite) create(arguments string) {
	s.t.Helper()
	const k3sFlags = " --bootstrap=k3s:v0.10.0-dev --control-plane=k3s:v0.10.0-dev --infrastructure=k3s:v0.10.0-dev"
	s.requireUp(arguments, "init --core=cluster-api:"+providers.ClusterAPIVersion+k3sFlags)
}

func (s *installedSite) deployment(component string, n int) *appsv1.Deployment {
	s.t.Helper()
	d := deploymentOf(component, n)
	env.Refresh(s.t, d)
	return d
}

func (s *installedSite) requireBuild(tag string) {
	s.t.Helper()
	for _, provider := range k3sProviders {
		d := s.deployment(provider, 0)
		require.Equal(s.t, existinghosts.BuildImage+":"+tag, d.Spec.Template.Spec.Containers[0].Image, provider)
		require.Positive(s.t, d.Status.AvailableReplicas, provider)
	}
}

func (s *installedSite) delete(object client.Object) {
	require.NoError(s.t, env.Client.Delete(s.t.Context(), object))
}

// The user has run "git pull" and "make up". The manual's commands for a backup and for a new worker name no existing host.
func TestUp_UpgradesTheProvidersOnlyIfEveryServerHasTheImage(t *testing.T) {
	s := newInstalledSite(t, 3)
	s.create("-f ./lab.yaml --servers pi1,pi2")
	s.makeUp(newerBuild)
	s.requireUp("")
	assert.Contains(t, s.requireUp("--workers pi3"), "run: clusterctl k3s up lab --servers pi1=root@192.0.2.11,pi2=root@192.0.2.12\n")
	assert.Contains(t, s.requireUp("--servers pi1"), "not upgraded, because host pi2 lacks the image", "the spare")
	s.requireBuild(firstBuild)

	route, _ := s.routes.LoadAndDelete("192.0.2.11:22")
	output, err := s.tryUp("--servers pi2")
	require.ErrorContains(t, err, "data is NOT backed up", "the only server is unreachable")
	assert.Contains(t, output, "host pi1 could not be checked")
	assert.Empty(t, s.clusterctl.takeCommands())
	s.routes.Store("192.0.2.11:22", route)
	require.NoError(t, os.Remove(s.hosts[0].Path(taskhost.DataDir+"/agent/images/capk3s-"+newerBuild+".tar.gz")))
	assert.Contains(t, s.requireUp("--servers pi2"), "host pi1 lacks the image", "a copy that K3s has not imported")

	assert.Contains(t, s.requireUp("--servers pi1", upgradeToBuild), "Upgrading the K3s providers")
	s.requireBuild(newerBuild)
}

func TestUp_NeverDowngradesTheProviders(t *testing.T) {
	tier.Extended(t)
	s := newInstalledSite(t, 2)
	s.makeUp("v0.9.0-dev-ffffffffffff")
	_, err := s.tryUp("-f ./lab.yaml --servers pi1")
	require.NoError(t, err)
	s.makeUp(firstBuild)
	s.requireUp("--servers pi1", upgradeToBuild)

	s.makeUp(olderBuild)
	assert.Contains(t, s.requireUp("--servers pi1,pi2"), "newer than this one. They keep it, and cannot run on pi2.")
	s.delete(deploymentOf(infrastructureProvider, 0))
	s.requireRefusal("--servers pi1", "Update the checkout")

	// The user has upgraded to a release. Its providers are repaired with that release.
	for _, provider := range k3sProviders {
		require.NoError(t, s.clusterctl.install(t.Context(), provider, "v0.10.0"))
	}
	s.makeUp(newerBuild)
	s.requireUp("--servers pi1,pi2")
	require.NoError(t, s.clusterctl.deleteNamespace(t.Context(), infrastructureProvider))
	s.delete(deploymentOf("bootstrap-k3s", 0))
	s.requireUp("--servers pi1,pi2", "init --bootstrap=- --control-plane=- --infrastructure=k3s:v0.10.0", "upgrade apply --bootstrap=k3s:v0.10.0")
}

func TestUp_RecoversOnlyWithABuildThatIsNoDowngrade(t *testing.T) {
	tier.Extended(t)
	s := newInstalledSite(t, 2)
	s.create("-f ./lab.yaml --servers pi1")
	s.write("snapshot", s.snapshot())
	s.running.Store(false)
	s.routes.Delete("192.0.2.11:22")
	const recovery = "--servers pi2 --snapshot ./snapshot"
	s.makeUp(olderBuild)
	s.interrupt(recovery, "Deleting the stale")
	node := s.addNode("pi2", s.hosts[1], corev1.Taint{Key: files.RecoveryTaint, Effect: corev1.TaintEffectNoSchedule})
	t.Cleanup(func() { _ = env.Client.Delete(context.Background(), node) })
	s.requireRefusal(recovery, "host pi2 lacks that image. Update the checkout")
	s.makeUp(newerBuild)
	s.requireUp(recovery, upgradeToBuild)
}

func TestUp_ReinstallsWhatIsMissingWithoutTheKubeadmProviders(t *testing.T) {
	tier.Extended(t)
	s := newInstalledSite(t, 1)
	s.create("-f ./lab.yaml --servers pi1")
	const onlyCertManager, newerCore = "init --bootstrap=- --control-plane=-", "upgrade apply --core=cluster-api:v1.15.1"
	ctx := t.Context()
	repair := func(damage error, warning string, commands ...string) {
		t.Helper()
		require.NoError(t, damage)
		assert.Contains(t, s.requireUp(""), warning+" is not installed completely. To install it, run: clusterctl k3s up lab --servers pi1=")
		assert.NotContains(t, s.requireUp("--servers pi1", commands...), "Warning")
	}
	onlyCore := "init --core=cluster-api:" + providers.ClusterAPIVersion + " --bootstrap=- --control-plane=-"
	repair(s.clusterctl.deleteNamespace(ctx, coreProvider), "provider cluster-api", onlyCore)
	require.NoError(t, s.clusterctl.install(ctx, coreProvider, "v1.15.1"))
	repair(env.Client.Delete(ctx, deploymentOf(coreProvider, 0)), "provider cluster-api", newerCore)
	repair(s.clusterctl.deleteNamespace(ctx, certManager), "cert-manager", onlyCertManager)
	repair(env.Client.Delete(ctx, deploymentOf(certManager, 0)), "cert-manager", newerCore)
	webhooks := &admissionv1.ValidatingWebhookConfiguration{Name: certManagerWebhook}
	repair(errors.Join(s.clusterctl.deleteNamespace(ctx, certManager), env.Client.Delete(ctx, webhooks)), "cert-manager", onlyCertManager, newerCore)

	inventory, err := s.clusterctl.inventory(ctx)
	require.NoError(t, err)
	assert.Len(t, inventory, len(allProviders))
	assert.NotContains(t, s.requireUp(""), "Warning")
}

func TestUp_FinishesAnUpgradeThatWasInterruptedAtAnyWrite(t *testing.T) {
	tier.Extended(t)
	s := newInstalledSite(t, 1)
	s.create("-f ./lab.yaml --servers pi1")
	for writes := 0; ; writes++ {
		tag := fmt.Sprintf("v0.10.0-dev-202702010000%02d.a", writes)
		s.makeUp(tag)
		s.clusterctl.interruptAfter(writes)
		if _, err := s.tryUp("--servers pi1"); !errors.Is(err, errKilled) {
			require.NoError(t, err)
			require.Greater(t, writes, 10)
			return
		}
		systems := s.systems()
		systems.clusterctl = s.clusterctl.run
		output, _ := s.execute((&run{systems: systems}).command, "--servers pi1", "", "Protecting")
		require.Contains(t, output, "Protecting")
		s.requireBuild(tag)
		env.Refresh(t, &admissionv1.ValidatingWebhookConfiguration{Name: manifests["control-plane-k3s"].webhooks})
	}
}

func TestUp_ReinstallsAProviderOnlyWithAnImageThatTheServersHave(t *testing.T) {
	tier.Extended(t)
	s := newInstalledSite(t, 2)
	s.create("-f ./lab.yaml --servers pi1,pi2")
	require.NoError(t, s.clusterctl.deleteNamespace(t.Context(), infrastructureProvider))
	s.makeUp(newerBuild)
	s.requireRefusal("--servers pi1", "must be reinstalled, but host pi2 lacks the image")

	// An unreachable server counts only while its Node is ready.
	s.routes.Delete("192.0.2.12:22")
	host := &infrav1.KThreesSSHHost{}
	require.NoError(t, env.Client.Get(t.Context(), s.key("pi2"), host))
	host.Status.ProviderID = "k3s-ssh://" + s.namespace
	require.NoError(t, env.Client.Status().Update(t.Context(), host))
	node := &corev1.Node{
		Name: s.namespace, Labels: map[string]string{serverLabel: "true"}, Spec: corev1.NodeSpec{ProviderID: host.Status.ProviderID},
		Status: corev1.NodeStatus{Conditions: []corev1.NodeCondition{{Type: corev1.NodeReady, Status: corev1.ConditionTrue}}},
	}
	env.Create(t, node)
	t.Cleanup(func() { _ = env.Client.Delete(context.Background(), node) })
	s.requireRefusal("--servers pi1", "host pi2 could not be checked")
	s.delete(node)
	s.requireUp("--servers pi1", "init --bootstrap=- --control-plane=- --infrastructure=k3s:v0.10.0-dev",
		"upgrade apply --bootstrap=k3s:v0.10.0-dev --control-plane=k3s:v0.10.0-dev")
	s.requireBuild(newerBuild)
}

func TestUp_NeitherReinstallsNorPatchesTheUsersCertManager(t *testing.T) {
	tier.Extended(t)
	s := newInstalledSite(t, 1)
	s.create("-f ./lab.yaml --servers pi1")
	ctx, objects := t.Context(), s.clusterctl.objectsOf(certManager, "")
	for _, object := range objects[1:] {
		require.NoError(t, livecluster.MergePatch(ctx, env.Client, object, `{"metadata":{"annotations":{%q:"cert-manager"}}}`, helmAnnotation))
	}
	controller := deploymentOf(certManager, 1)
	require.NoError(t, livecluster.MergePatch(ctx, env.Client, controller, `{"spec":{"template":{"spec":{"nodeSelector":null,"tolerations":null}}}}`))
	require.Empty(t, controller.Spec.Template.Spec.NodeSelector)
	assert.NotContains(t, s.requireUp(""), "Warning")

	s.makeUp(newerBuild)
	s.requireRefusal("--servers pi1", "kubectl label customresourcedefinitions,deployments,namespaces,validatingwebhookconfigurations --all-namespaces")
	for _, object := range objects {
		require.NoError(t, livecluster.MergePatch(ctx, env.Client, object, `{"metadata":{"annotations":null,"labels":{%q:null,%q:null}}}`,
			clusterctlv1.ClusterctlLabel, clusterctlv1.ClusterctlCoreLabel))
	}
	generation := s.deployment(certManager, 1).Generation
	s.requireUp("--servers pi1", upgradeToBuild)
	assert.Equal(t, generation, s.deployment(certManager, 1).Generation)

	require.NoError(t, s.clusterctl.deleteNamespace(ctx, certManager))
	assert.Contains(t, s.requireUp("--servers pi1"), "Warning: cert-manager is not running")
	require.NoError(t, s.clusterctl.deleteNamespace(ctx, coreProvider))
	s.requireRefusal("--servers pi1", "Install it again")
}
