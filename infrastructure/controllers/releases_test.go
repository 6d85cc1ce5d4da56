package controllers

import (
	"flag"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/existinghosts/claim"
	"github.com/capk3s/capk3s/test/releases"
)

var captureRelease = flag.String("capture", "", "The release whose claimed host in test/releases/testdata is replaced, for example v0.8.0.")

// TestCaptureFixtures is a step of "make release-fixtures".
func TestCaptureFixtures(t *testing.T) {
	release, found := releases.Get(*captureRelease)
	if !found || !release.HasInfrastructure() {
		t.Skip(`"make release-fixtures" runs it for a release with the infrastructure provider`)
	}
	changed, err := exec.CommandContext(t.Context(), "git", "diff", "--name-only", release.Commit, "--",
		":/infrastructure", ":/internal/existinghosts/hostscript", ":/!*_test.go").Output()
	require.NoError(t, err)
	require.Empty(t, string(changed), "the checkout must have the infrastructure provider of the release")

	f := newFixture(t).start()
	d := f.addDisk(t, "a")
	host, machine := f.provision("a")
	stored := func(kind string, object client.Object) *unstructured.Unstructured {
		u := &unstructured.Unstructured{}
		u.SetGroupVersionKind(infrav1.GroupVersion.WithKind(kind))
		require.NoError(t, env.Client.Get(t.Context(), client.ObjectKeyFromObject(object), u))
		return u
	}
	content, err := yaml.Marshal(releases.Claim{
		Host: stored(infrav1.HostKind, host), Machine: stored(infrav1.MachineKind, machine), Files: d.Files("/etc/cluster-api", "/var"),
	})
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(filepath.Join(release.FixturesDir(), releases.ClaimFile), content, 0o600))
}

func TestProvider_KeepsAndCleansTheHostOfEachRelease(t *testing.T) {
	t.Parallel()
	for _, release := range releases.All() {
		if !release.HasInfrastructure() {
			continue
		}
		t.Run(release.Version, func(t *testing.T) {
			fixtures, err := release.Fixtures()
			require.NoError(t, err)
			saved, savedMachine := &infrav1.KThreesSSHHost{}, &infrav1.KThreesSSHMachine{}
			require.NoError(t, runtime.DefaultUnstructuredConverter.FromUnstructuredWithValidation(fixtures.Claim.Host.Object, saved, true))
			require.NoError(t, runtime.DefaultUnstructuredConverter.FromUnstructuredWithValidation(fixtures.Claim.Machine.Object, savedMachine, true))
			assert.True(t, claim.Verified(saved), "an operator upgrade must not connect to a host at rest")

			f := newFixture(t)
			d := f.addDisk(t, saved.Name)
			unused := d.Files("/etc", "/var")
			for path, content := range fixtures.Claim.Files {
				d.Write(path, content)
			}
			claimed := d.Files("/etc", "/var")
			host, machine := f.addHost(saved.Name), f.restoreMachine(savedMachine)
			f.patch(host, func() { host.Annotations = saved.Annotations })
			f.start().awaitState(host, infrav1.HostClaimed)
			f.await(machine, clusterv1.ReadyReason)
			assert.Equal(t, claim.Of(saved), claim.Of(host))
			assert.Equal(t, claimed, d.Files("/etc", "/var"))

			f.deleteMachine(machine)
			f.awaitState(host, infrav1.HostAvailable)
			assert.Equal(t, unused, d.Files("/etc", "/var"))
		})
	}
}
