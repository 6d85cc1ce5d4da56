//go:build e2e

package quickstart

import (
	"context"
	"regexp"
	"runtime"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/test/environment"
)

// testDeploy runs the quick start's "make deploy" in a clean clone, and then the commands that it prints.
func testDeploy(t *testing.T, release *Release) {
	u := release.NewUserWithClone(t)
	images := map[string]string{}
	deploy := Steps(t)[0]
	printed := u.installWith(t, deploy, func(install InstallFunc) {
		management, err := here.StartManagement(t.Context(), environment.ManagementOptions{
			Name: "deploy", Address: environment.ManagementAddress(2), Images: images,
			Install: func(ctx context.Context, at *environment.Management) error {
				require.NoError(t, install(ctx, at))
				deployed := u.deployedImage(t)
				images[deployed] = pull(t, version+"-dev", deployed, runtime.GOARCH)
				return nil
			},
		})
		require.NoError(t, err)
		t.Cleanup(management.Stop)
	})
	assert.True(t, strings.HasPrefix(printed, "Deploying to context environment at "+u.At.Config.Host), printed)

	_, end, _ := strings.Cut(printed, "\nDeployed ")
	commands := regexp.MustCompile(`(?m)^  .*\n`).FindAllString(end, -1)
	require.NotEmpty(t, commands)
	u.prelude += commands[0]
	u.doInSandboxes(t, Step{Commands: strings.Join(commands, "")})
	u.Run(t, "kubectl wait cluster example --for=condition=Available --timeout=10m && clusterctl k3s status example")
	u.Run(t, `test -z "$(git status --porcelain)"`)

	first := u.deployedImage(t)
	u.Run(t, `echo 'func init() { println("changed code") }' >>main.go`)
	result := make(chan error, 1)
	go func() {
		var err error
		printed, err = u.try(t, deploy.Commands)
		result <- err
	}()
	// clusterctl waits for the Deployments that it has recreated.
	require.Eventually(t, func() bool { return u.reportProvidersAvailable(t) == nil && len(result) > 0 }, patience, time.Second)
	require.NoError(t, <-result, printed)
	second := u.deployedImage(t)
	require.NotEqual(t, first, second)
	images[second] = pull(t, version+"-dev", second, runtime.GOARCH)
	require.NoError(t, u.At.StartOperator(t.Context()))
	u.Run(t, "grep 'changed code' "+u.At.ControlPlane.LogPath+" && kubectl delete cluster example --timeout=10m")
}

func (u *User) deployedImage(t *testing.T) string {
	t.Helper()
	deployed, err := u.At.Kubectl(t.Context(), "get", "deployments", "--namespace=capi-k3s-control-plane-system", "--output=jsonpath={..image}")
	require.NoError(t, err)
	return deployed
}
