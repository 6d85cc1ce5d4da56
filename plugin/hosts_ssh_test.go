package plugin_test

import (
	"context"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/crypto/ssh/knownhosts"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/plugin"
	"github.com/capk3s/capk3s/test/programs"
	"github.com/capk3s/capk3s/test/sshserver"
)

// useSSHHome sets HOME to a directory with the given files in .ssh, and returns the command line that generates hosts with its key.
func useSSHHome(t testing.TB, files map[string]string) []string {
	t.Helper()
	home := t.TempDir()
	t.Setenv("HOME", home)
	require.NoError(t, os.Mkdir(filepath.Join(home, ".ssh"), 0o700))
	files["key"] = sshserver.NewKey(t).PEM
	for name, content := range files {
		require.NoError(t, os.WriteFile(filepath.Join(home, ".ssh", name), []byte(strings.ReplaceAll(content, "$HOME", home)), 0o600))
	}
	return []string{"hosts", "generate", "--pool", "p", "--ssh-key", filepath.Join(home, ".ssh", "key")}
}

func TestHostsGenerate_ResolvesHostsAsSSHDoes(t *testing.T) {
	programs.Skip(t, programs.Installed("ssh"))
	key, other := sshserver.NewKey(t), sshserver.NewKey(t)
	command := useSSHHome(t, map[string]string{
		"config": `Host pi1
  HostName 192.0.2.11
  User admin
Host pi2
  HostName 192.0.2.12
  Port 2222
Host pi3
  HostName 192.0.2.13
  HostKeyAlias third
  UserKnownHostsFile $HOME/.ssh/site
  ProxyJump gateway
Host 198.51.100.*
  User shop
`,
		"known_hosts": knownhosts.HashHostname("192.0.2.11") + " " + key.Line + "192.0.2.12,192.0.2.14,198.51.100.* " + key.Line + "192.0.2.13,pi1 " + other.Line,
		"site":        "third " + key.Line,
	})
	var out, errOut strings.Builder
	arguments := append(command, "-o", "json", "pi1", "pi2", "pi3", "192.0.2.14", "198.51.100.1", "198.51.100.2", "root@198.51.100.3:23")
	require.Zero(t, plugin.Run(t.Context(), arguments, &out, &errOut), errOut.String())
	assert.Regexp(t, "host pi3 with ProxyJump .* --proxy-url", errOut.String())

	var list struct {
		Items []struct {
			Spec infrav1.KThreesSSHHostSpec
			Data map[string][]byte
		}
	}
	require.NoError(t, json.Unmarshal([]byte(out.String()), &list))
	var logins []string
	for i, secret := range list.Items[:len(list.Items)/2] {
		host := list.Items[len(list.Items)/2+i].Spec
		logins = append(logins, host.User+"@"+host.Address)
		assert.Equal(t, knownhosts.Normalize(host.Address)+" "+key.Line, string(secret.Data[infrav1.KnownHostsKey]))
	}
	assert.Equal(t, []string{
		"admin@192.0.2.11:22", "@192.0.2.12:2222", "@192.0.2.13:22", "@192.0.2.14:22", "shop@198.51.100.1:22", "shop@198.51.100.2:22", "root@198.51.100.3:23",
	}, logins)
}

func TestValidate_ReportsHostsThatCannotWork(t *testing.T) {
	t.Parallel()
	host := func(name, address string) string {
		return fmt.Sprintf("---\n{apiVersion: %s, kind: KThreesSSHHost, metadata: {name: %s}, spec: {pool: servers, address: %q, secretName: s}}\n",
			infrav1.GroupVersion, name, address)
	}
	cluster := func(replicas int) string {
		return fmt.Sprintf(`---
{apiVersion: cluster.x-k8s.io/v1beta2, kind: Cluster, metadata: {name: c},
 spec: {controlPlaneEndpoint: {host: "2001:DB8::1", port: 6443}, controlPlaneRef: {kind: KThreesControlPlane, name: c}}}
---
{apiVersion: %s, kind: KThreesSSHMachineTemplate, metadata: {name: c}, spec: {template: {spec: {pool: servers}}}}
---
{apiVersion: controlplane.cluster.x-k8s.io/v1beta4, kind: KThreesControlPlane, metadata: {name: c}, spec: {version: v1.36.5+k3s1, replicas: %d,
 kthreesConfigSpec: {files: [{path: /var/lib/rancher/k3s/agent/pod-manifests/kube-vip.yaml, content: "kind: Pod"}]},
 machineTemplate: {spec: {infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: KThreesSSHMachineTemplate, name: c}}}}}
`, infrav1.GroupVersion, replicas)
	}
	for manifests, want := range map[string]string{
		host("a", "192.0.2.1") + host("b", "192.0.2.1:22"): "host a has the same address",
		host("a", "127.0.0.1:2222"):                        "loopback",
		host("a", "192.0.2.1,192.0.2.2"):                   "must be HOST",
		host("a", "[2001:db8::1]:22") + cluster(3):         "is the address of host a",
		host("a", "[2001:db8::1]:22") + cluster(1):         "",
	} {
		var out strings.Builder
		code := plugin.Run(t.Context(), []string{"validate", "-f", writeManifests(t, manifests)}, &out, &out)
		assert.Equal(t, want != "", code != 0, out.String())
		assert.Contains(t, out.String(), want)
	}
}

// largePool returns the command line for a pool with three hashed keys for each host.
func largePool(t testing.TB, hosts int) []string {
	t.Helper()
	keys := []sshserver.Key{sshserver.NewKey(t), sshserver.NewKey(t), sshserver.NewKey(t)}
	var addresses []string
	var knownHosts strings.Builder
	for _, i := range rand.Perm(hosts) {
		addresses = append(addresses, fmt.Sprintf("10.0.%d.%d", i/250, i%250+1))
		for _, key := range keys {
			knownHosts.WriteString(knownhosts.HashHostname(addresses[len(addresses)-1]) + " " + key.Line)
		}
	}
	return append(useSSHHome(t, map[string]string{"known_hosts": knownHosts.String()}), addresses...)
}

func TestHostsGenerate_EndsAtASignal(t *testing.T) {
	ctx, interrupt := context.WithCancel(t.Context())
	interrupt()
	var out, errOut strings.Builder
	assert.NotZero(t, plugin.Run(ctx, largePool(t, 3), &out, &errOut))
	assert.Empty(t, out.String())
}

func BenchmarkHostsGenerate(b *testing.B) {
	for _, hosts := range []int{500, 5000} {
		b.Run(fmt.Sprint(hosts), func(b *testing.B) {
			arguments := largePool(b, hosts)
			for b.Loop() {
				var out, errOut strings.Builder
				require.Zero(b, plugin.Run(b.Context(), arguments, &out, &errOut), errOut.String())
			}
		})
	}
}
