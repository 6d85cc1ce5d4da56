//go:build e2e

package quickstart

import (
	"context"
	"errors"
	"fmt"
	"runtime"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/test/environment"
)

// InstallFunc is the type of the field Install of [environment.ManagementOptions].
type InstallFunc = func(context.Context, *environment.Management) error

// Install replaces the first of the [Steps]: it installs the providers, the plugins and the template from the release. start must
// start a management cluster with the given function, and return when its processes are ready.
func (u *User) Install(t *testing.T, start func(InstallFunc)) {
	t.Helper()
	u.installWith(t, stepsOf(t, "installation.md")[0], start)
	for _, plugin := range []string{"clusterctl-k3s", "clusterctl-rollout"} {
		u.Run(t, "curl -fsSL "+Downloads+"/"+plugin+"-linux-"+runtime.GOARCH+".tar.gz | tar -xz")
	}
	u.DownloadTemplates(t, "cluster-template-docker.yaml")
}

// DownloadTemplates saves files of the release where a checkout has them.
func (u *User) DownloadTemplates(t *testing.T, names ...string) {
	t.Helper()
	for _, name := range names {
		u.Run(t, "curl -fsSLO --create-dirs --output-dir config/templates "+Downloads+"/"+name)
	}
}

// installWith configures clusterctl, runs a step that installs the providers, and returns its output.
//
// That step waits for the providers' Deployments, and the cluster has no kubelet. So the step runs in the background while
// the environment starts the processes that stand in for the pods. Only then are the Deployments reported as available.
func (u *User) installWith(t *testing.T, step Step, start func(InstallFunc)) (printed string) {
	t.Helper()
	result := make(chan error, 1)
	start(func(ctx context.Context, at *environment.Management) error {
		u.Use(t, at)
		// The test environment replaces cert-manager.
		u.Run(t, `echo 'cert-manager: {externallyProvisioned: "true"}' >>`+configFile)
		go func() {
			var err error
			printed, err = u.try(t, step.Commands)
			result <- err
		}()
		// clusterctl adds a provider to its inventory after it has created all of the provider's objects.
		return wait.PollUntilContextTimeout(ctx, 200*time.Millisecond, patience, false, func(ctx context.Context) (bool, error) {
			if len(result) > 0 {
				return false, fmt.Errorf("clusterctl init ended before the providers were available: %w\n%s", <-result, printed)
			}
			inventory, err := at.Kubectl(ctx, "get", "providers.clusterctl.cluster.x-k8s.io", "--all-namespaces", "--output=name")
			return err == nil && len(strings.Fields(inventory)) == strings.Count(step.output, "Installing provider="), nil
		})
	})
	require.Empty(t, result, "clusterctl init must wait for the providers")
	require.NoError(t, u.reportProvidersAvailable(t))
	err := <-result
	t.Logf("%s\n%s", step.Commands, printed)
	require.NoError(t, err)
	require.Truef(t, step.printed(printed), "the page says that this prints\n%s", step.output)
	return printed
}

// reportProvidersAvailable sets the condition that the Deployment controller sets when the pods are ready.
func (u *User) reportProvidersAvailable(t *testing.T) error {
	deployments := &appsv1.DeploymentList{}
	err := u.At.Client.List(t.Context(), deployments, client.HasLabels{clusterv1.ProviderNameLabel})
	for _, deployment := range deployments.Items {
		deployment.Status.Conditions = []appsv1.DeploymentCondition{{Type: appsv1.DeploymentAvailable, Status: corev1.ConditionTrue}}
		err = errors.Join(err, u.At.Client.Status().Update(t.Context(), &deployment))
	}
	return err
}

const configFile = "$XDG_CONFIG_HOME/cluster-api/clusterctl.yaml"

// Use selects a management cluster, and writes clusterctl's configuration as its page has it.
func (u *User) Use(t *testing.T, at *environment.Management) {
	t.Helper()
	u.At = at
	for _, block := range blocksOf(t, "installation.md") {
		if strings.HasPrefix(block[2], "providers:") {
			u.Run(t, "mkdir -p $XDG_CONFIG_HOME/cluster-api; cat >"+configFile+" <<'END'\n"+block[2]+"END\n")
			return
		}
	}
	require.Fail(t, "installation.md has no configuration")
}
