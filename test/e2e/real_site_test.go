//go:build e2e && docker

package e2e

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/util/sets"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/test/environment"
	"github.com/capk3s/capk3s/test/quickstart"
	"github.com/capk3s/capk3s/test/sshserver"
)

// siteCluster is a cluster on existing hosts. The KThreesSSHHost piN is the container host-N.
type siteCluster struct {
	*dockerCluster
	site *environment.Site
	// pristine lists the files of an unused host.
	pristine string
	// proxy is the URL through which the provider reaches the hosts, or empty.
	proxy string
}

func (s *dockerSuite) prepareSite(t *testing.T, name string, hosts int) *siteCluster {
	t.Helper()
	site, files := s.startSite(t, hosts)
	installInfrastructure(t, s.user)
	c := &siteCluster{dockerCluster: s.prepare(t, name), site: site}
	c.existingHosts = true
	c.pristine = c.inventory("host-1")
	c.runAsUser(files)
	return c
}

// startSite starts the hosts until the test ends. files are commands that save a user's known_hosts and id_ed25519.
func (s *dockerSuite) startSite(t *testing.T, hosts int) (site *environment.Site, files string) {
	t.Helper()
	key := sshserver.NewKey(t)
	site, err := s.engine.StartSite(t.Context(), hosts, key.Line)
	t.Cleanup(func() { assert.NoError(t, site.Stop()) })
	require.NoError(t, err)
	// The hosts also have ECDSA keys, which Go prefers.
	knownHosts, err := s.engine.Docker(t.Context(), "exec", "gateway", "sh", "-ec", fmt.Sprintf("ssh-keyscan -H -t ed25519 $(seq -f 192.0.2.1%%g %d)", hosts))
	require.NoError(t, err)
	return site, saveAs("known_hosts", knownHosts+"\n") + saveAs("id_ed25519", key.PEM)
}

// installInfrastructure adds the provider for existing hosts from the release's files, unless it is running.
func installInfrastructure(t *testing.T, user *quickstart.User) {
	t.Helper()
	if user.At.Infrastructure == nil {
		user.Run(t, readSection(t, "ssh.md", "Install from a release").sh[0])
		user.DownloadTemplates(t, "cluster-template-existing-hosts.yaml", "clusterclass-k3s-existing-hosts.yaml")
		require.NoError(t, user.At.StartInfrastructure(context.WithoutCancel(t.Context())))
	}
}

// addHosts adds hosts to the pool "servers" or "workers", as docs/ssh.md describes.
func (c *siteCluster) addHosts(pool string, hosts ...int) {
	c.t.Helper()
	arguments := "--known-hosts=known_hosts --proxy-url=" + c.proxy
	for _, n := range hosts {
		arguments += fmt.Sprintf(" pi%d=admin@192.0.2.1%[1]d", n)
	}
	commands := readSection(c.t, "ssh.md", "Add the hosts").sh[0]
	c.runAsUser(commands, "pi1=admin@192.0.2.11 pi2=admin@192.0.2.12 pi3=admin@192.0.2.13", arguments, "-servers", "-"+pool)
}

// createFrom creates the cluster as a page describes, with the strategy RollingUpdate. patch is merged into the control plane, as the
// user's edit of the file.
func (c *siteCluster) createFrom(page, patch string, replacements ...string) {
	c.t.Helper()
	rollingUpdate := kustomizePatch("KThreesControlPlane", "spec: {rollout: {strategy: {type: RollingUpdate, inPlace: null}}}")
	c.createWith(page, rollingUpdate+kustomizePatch("KThreesControlPlane", patch), replacements...)
}

// createWith creates the cluster as a page describes. patches are results of [kustomizePatch].
func (c *siteCluster) createWith(page, patches string, replacements ...string) {
	c.t.Helper()
	c.createBy(readSection(c.t, page, "Create the cluster"), patches, replacements...)
}

// createBy runs two blocks of commands. The first writes my-cluster.yaml, and the second applies the patched file.
func (c *siteCluster) createBy(doc section, patches string, replacements ...string) {
	c.t.Helper()
	patches += kustomizePatch("KThreesControlPlane", "spec: {kthreesConfigSpec: {agentConfig: "+allowCgroupV1+"}}") +
		kustomizePatch("KThreesConfigTemplate", "spec: {template: {spec: {agentConfig: "+allowCgroupV1+"}}}")
	kustomization := saveAs("kustomization.yaml", "resources: [my-cluster.yaml]\npatches:\n"+patches)
	c.runAsUser("export KUBE_VIP_IMAGE="+environment.VirtualIPImage+"\n"+doc.sh[0]+kustomization+
		"kubectl kustomize -o my-cluster.yaml\n"+doc.sh[1], append(replacements, quickstart.FirstK3s, c.version, quickstart.SecondK3s, c.version)...)
}

// allowCgroupV1 is an agentConfig for hosts that share the cgroups of the computer that runs the tests.
const allowCgroupV1 = `{"kubeletConfiguration": {"failCgroupV1": false}}`

func kustomizePatch(kind, patch string) string {
	return fmt.Sprintf("- {target: {kind: %s}, patch: %q}\n", kind, "kind: Any\nmetadata: {name: any}\n"+patch)
}

// awaitAvailable runs the manual's commands that wait for the Cluster and list its Nodes.
func (c *siteCluster) awaitAvailable() {
	c.t.Helper()
	doc := readSection(c.t, "ssh.md", "Create the cluster")
	c.runAsUser(doc.sh[2] + doc.sh[3])
}

// inventory lists the files, the additional addresses and the containers of a host. It omits sockets, and the files of systemd and logins.
func (c *siteCluster) inventory(host string) string {
	c.t.Helper()
	const volatile = `^/(run|var/lib)/(systemd|sudo)/|^/run/motd|/log/journal/`
	return c.runOn(host, `find /etc /usr/local /var /run /root /tmp ! -type d ! -type s | grep -Ev '`+volatile+`' | sort
ip -o -4 address | grep -v 'eth0.*/24 '; pgrep -l 'k3s|containerd' || true`)
}

func (c *siteCluster) requirePristine(hosts ...string) {
	c.t.Helper()
	for _, host := range hosts {
		assert.Empty(c.t, sets.List(sets.New(strings.Fields(c.inventory(host))...).SymmetricDifference(sets.New(strings.Fields(c.pristine)...))), host)
	}
}

// awaitHost waits until a host has a reason, and returns its message.
func (c *siteCluster) awaitHost(n int, reason string) string {
	c.t.Helper()
	var host *infrav1.KThreesSSHHost
	c.eventually(fmt.Sprintf("the reason %s of host %d", reason, n), func(context.Context) error {
		host = getNamed(c.cluster, fmt.Sprint("pi", n), &infrav1.KThreesSSHHost{})
		if conditions.GetReason(host, clusterv1.ReadyCondition) != reason {
			return fmt.Errorf("its status is %+v", host.Status)
		}
		return nil
	})
	return conditions.GetMessage(host, clusterv1.ReadyCondition)
}

// holdsEndpoint reports whether a container has the virtual IP.
func (c *siteCluster) holdsEndpoint(server host) bool {
	return c.runOn(server.Name(), "ip -o address show to 192.0.2.10") != ""
}

// reboot restarts a host with the given flags of "docker restart". It restores the default route, which the container loses.
func (c *siteCluster) reboot(host string, flags ...string) {
	c.t.Helper()
	c.docker(append([]string{"restart", host}, flags...)...)
	c.runOn(host, "ip route replace default via 192.0.2.2")
}
