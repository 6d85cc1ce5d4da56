package up

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/existinghosts"
	"github.com/capk3s/capk3s/test/taskhost"
	"github.com/capk3s/capk3s/test/tier"
)

func TestUp_ResumesAfterEachStepWithTheSameKeys(t *testing.T) {
	tier.Extended(t)
	t.Parallel()
	s := newSite(t, 2)
	const arguments = "-f ./lab.yaml --servers pi1 --workers pi2"
	for _, step := range []string{
		"Checked", "Wrote the cluster's keys", "Added the cluster's own SSH key", "Copying", "Installing K3s", "Started the first server",
		"Installing cert-manager", "Protecting", "Handing", "Adding the hosts", "Waiting for all hosts", "Writing a backup",
	} {
		output, err := s.upUntil(arguments, step)
		require.ErrorContains(t, err, "interrupted", "%s\n%s", step, output)
		require.LessOrEqual(t, len(s.backups()), 1, step)
	}
	output := s.up(arguments)
	assert.True(t, strings.HasSuffix(output, "lab.kubeconfig get nodes\n"), output)
	assert.Len(t, s.backups(), 2)

	first := s.hosts[0]
	assert.Equal(t, "installed\n", first.Read(taskhost.Starts))
	assert.Equal(t, string(s.secret("lab-ca")[corev1.TLSCertKey]), first.Read(serverCAFile))
	assert.Contains(t, first.Read(taskhost.Config), "secrets-encryption: true")
	assert.Contains(t, first.Read(taskhost.Config), string(s.secret("lab-token")["value"]))
	assert.NotContains(t, output, string(s.secret("lab-token")["value"]))
	assert.Equal(t, "the image", first.Read(taskhost.DataDir+"/agent/images/capk3s-v0.9.0-dev-1.tar.gz"))
	machines := &infrav1.KThreesSSHMachineList{}
	require.NoError(t, env.Client.List(t.Context(), machines, client.InNamespace(s.namespace)))
	require.Len(t, machines.Items, 1)
	assert.Equal(t, machines.Items[0].Spec.ProviderID+"\n", first.Read(claimFile))
	for _, h := range s.hosts {
		assert.Equal(t, 2, strings.Count(h.Read(authorizedKeys), "\n"))
	}
	assert.Equal(t, s.secret("lab-ssh-key")[infrav1.PrivateKeyKey], s.secret("lab-workers-ssh-pi2")[infrav1.PrivateKeyKey])
	assert.NotEqual(t, s.userKey.PEM, string(s.secret("lab-ssh-key")[infrav1.PrivateKeyKey]))
}

func TestUp_ImportsANewerBuildOnAHostWhoseBootstrapIsUnfinished(t *testing.T) {
	tier.Extended(t)
	t.Parallel()
	s := newSite(t, 1)
	const arguments = "-f ./lab.yaml --servers pi1"
	systemctl := s.hosts[0].Read("/test/bin/systemctl")
	s.hosts[0].Write("/test/bin/systemctl", "#!/bin/sh\n[ \"$1\" != start ]\n")
	_, err := s.upUntil(arguments, "")
	require.ErrorContains(t, err, "could not be started")

	s.hosts[0].Write("/test/bin/systemctl", systemctl)
	s.write("build/"+existinghosts.BuildTag, "v0.9.0-dev-2\n")
	s.up(arguments)
	assert.FileExists(t, s.hosts[0].Path(taskhost.DataDir+"/agent/images/capk3s-v0.9.0-dev-2.tar.gz"))
}

func TestUp_ChecksEverythingBeforeAnyChange(t *testing.T) {
	t.Parallel()
	s := newSite(t, 4)
	s.hosts[1].Write("/etc/systemd/system/k3s.service", "")
	s.join(3, nil)
	s.routes.Delete("192.0.2.14:22")
	refusal := s.refuse("--endpoint 192.0.2.10 --servers pi1,pi2,pi3 --workers pi4")
	for _, cause := range []string{"pi2: the host is refused", "pi3: it has the data of machine default/other", "pi4: Failed to connect"} {
		assert.Contains(t, refusal, cause)
	}
	s.write("deployment.yaml", "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: shop}")
	for arguments, cause := range map[string]string{
		"":                                     "--servers is missing",
		"--servers pi1,pi2":                    "--endpoint must be",
		"--servers pi1 --workers a=pi1":        "the address of an earlier host",
		"--servers pi1 --version 1.36":         "--version is invalid",
		"--servers pi1 --erase-hosts":          "only to a recovery",
		"--servers pi1 --snapshot a":           "needs the cluster's backup",
		"--cancel-recovery":                    "no unfinished recovery",
		"--servers pi1 -f ./deployment.yaml":   "does not describe the cluster",
		"--servers pi1 --ssh-key ./admin.conf": "omit --ssh-key",
	} {
		assert.Contains(t, s.refuse(arguments), cause)
	}
	s.write("lab.kubeconfig", "mine")
	assert.Contains(t, s.refuse("--servers pi1"), "lab.kubeconfig exists")
}

func TestUp_RunsTheChecksOfTheSpecInAdvance(t *testing.T) {
	t.Parallel()
	s := newSite(t, 2)
	s.hosts[1].Write("/test/bin/df", "#!/bin/sh\necho disk 1000 999 1 100% /\n")
	require.NoError(t, os.Chmod(s.hosts[1].Path("/test/bin/df"), 0o755))
	assert.Contains(t, s.refuse("-f ./lab.yaml --servers pi1 --workers pi2"), "host pi2: the disk of /var/lib/rancher/k3s is nearly full")

	manifest, err := os.ReadFile(s.path("lab.yaml"))
	require.NoError(t, err)
	s.write("own.yaml", strings.Replace(string(manifest), "preK3sCommands:\n", "preK3sCommands:\n    - mount /var/lib/rancher\n", 1))
	assert.Contains(t, s.up("-f ./own.yaml --servers pi2 --dry-run"), "pi2: Warning: unless the spec's commands")
}

func TestUp_DryRunPrintsAManifestThatItAccepts(t *testing.T) {
	t.Parallel()
	s := newSite(t, 1)
	before := s.hostFiles()
	manifestOf := func(arguments string) string {
		output := s.up("--servers pi1 --dry-run " + arguments)
		return output[strings.Index(output, "---"):]
	}
	printed := manifestOf("")
	assert.Contains(t, printed, "host: 192.0.2.11")
	assert.Contains(t, printed, "secretsEncryption: true")
	s.write("printed.yaml", printed)
	assert.Equal(t, printed, manifestOf("-f ./printed.yaml"))
	assert.Equal(t, before, s.hostFiles())
	assert.Empty(t, s.backups())
}

func TestUp_DryRunListsThePhasesOfEachMode(t *testing.T) {
	tier.Extended(t)
	t.Parallel()
	s := newSite(t, 2)
	const creation, recovery = "-f ./lab.yaml --servers pi1", "--snapshot ./snapshot --erase-hosts"
	preview := func(arguments, description string, erasing int) {
		t.Helper()
		hosts, files := s.hostFiles(), s.files()
		output := s.up(arguments + " --dry-run")
		assert.Contains(t, output, "would "+description+":\n  1. ")
		assert.Equal(t, erasing, strings.Count(output, "(ERASES DATA)"), output)
		assert.Equal(t, hosts, s.hostFiles())
		assert.Equal(t, files, s.files())
	}
	preview(creation, "create the cluster", 0)
	s.interrupt(creation, "Installing K3s")
	preview(creation, "resume the creation of the cluster", 0)
	s.up(creation)
	require.NoError(t, os.Remove(s.path("lab.kubeconfig")))
	preview("--workers pi2", "add hosts to the cluster, and update its providers", 0)
	preview("", "back up the cluster", 0)
	s.write("snapshot", s.snapshot())
	s.running.Store(false)
	preview(recovery, "recover the cluster", 3)
	s.interrupt(recovery, "Installing K3s")
	preview(recovery, "resume the recovery of the cluster", 3)
	preview("--cancel-recovery", "cancel the recovery of the cluster", 1)
}

func TestUp_WarnsWhileTheClusterDoesNotEncryptItsSecrets(t *testing.T) {
	tier.Extended(t)
	t.Parallel()
	s := newSite(t, 1)
	output := s.up(s.editManifest("    serverConfig:\n", "    serverConfig:\n      secretsEncryption: false\n") + "--servers pi1")
	assert.Contains(t, output, "Warning: the manifest turns secrets encryption off")
	assert.Contains(t, s.up(""), "as secret as its keys")
	assert.Contains(t, s.refuse("--yes"), "needs all servers")
	_, err := s.upUntil("--servers pi1 --yes", "")
	assert.ErrorContains(t, err, "the control plane's spec turns that off")
}

func TestUp_NeverInitializesAClusterTwice(t *testing.T) {
	t.Parallel()
	s := newSite(t, 1)
	const arguments = "-f ./lab.yaml --servers pi1"
	s.up(arguments)
	s.hosts[0].Run("sh", "/var/lib/cluster-api-k3s/cleanup.sh", "--force")
	assert.Contains(t, s.refuse(arguments), "The servers are lost")
	require.NoError(t, os.Remove(s.backups()[1]))
	assert.Contains(t, s.refuse(arguments), "has already run")
}
