package up

import (
	"fmt"
	"io"
	"net"
	"os"
	"strings"
	"syscall"

	"github.com/spf13/cobra"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
	"github.com/capk3s/capk3s/plugin/internal/command/backup"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
	"github.com/capk3s/capk3s/plugin/internal/up/livecluster"
)

// dial connects to an address in the site's network.
func (s *site) dial(address string) (net.Conn, error) {
	if local, found := s.routes.Load(address); found {
		return net.Dial("tcp", local.(string))
	}
	if host, _, _ := net.SplitHostPort(address); s.isReachable(host) {
		return nil, syscall.ECONNREFUSED
	}
	return nil, syscall.EHOSTUNREACH
}

// disconnect makes a host unreachable until the returned function is called.
func (s *site) disconnect(n int) (reconnect func()) {
	address := fmt.Sprintf("192.0.2.1%d:22", n)
	route, _ := s.routes.LoadAndDelete(address)
	return func() { s.routes.Store(address, route) }
}

// move gives a host the address 192.0.2.2N.
func (s *site) move(n int) {
	route, _ := s.routes.LoadAndDelete(fmt.Sprintf("192.0.2.1%d:22", n))
	s.routes.Store(fmt.Sprintf("192.0.2.2%d:22", n), route)
}

// removeRecords leaves the directory and the hosts as v0.9.0 did.
func (s *site) removeRecords() {
	require.NoError(s.t, os.Remove(s.path("lab.authorizations")))
	for _, h := range s.hosts {
		h.Remove(hostops.OwnDirectory + "/cluster")
		h.Remove(hostops.OwnDirectory + "/keys")
	}
}

// clusterKeysOn returns the keys that a host accepts beside the user's.
func (s *site) clusterKeysOn(n int) (keys []string) {
	for line := range strings.Lines(s.hosts[n-1].Read(authorizedKeys)) {
		if fields := strings.Fields(line); line != s.userKey.Line {
			keys = append(keys, strings.Join(fields[len(fields)-3:len(fields)-1], " "))
		}
	}
	return keys
}

func (s *site) publicKeyIn(secret string) string {
	return files.PublicKeyOf(s.secret(secret)[infrav1.PrivateKeyKey])
}

func (s *site) deleteSecret(name string) {
	require.NoError(s.t, env.Client.Delete(s.t.Context(), &corev1.Secret{Namespace: s.namespace, Name: name}))
}

// deleteHost deletes a host's object, as the provider does if it cannot reach the host.
func (s *site) deleteHost(name string) {
	require.NoError(s.t, env.Client.Delete(s.t.Context(), &infrav1.KThreesSSHHost{Namespace: s.namespace, Name: name}))
}

// replicas returns the numbers of servers and workers.
func (s *site) replicas() [2]int32 {
	workers := &clusterv1.MachineDeployment{}
	require.NoError(s.t, env.Client.Get(s.t.Context(), s.key("lab-md-0"), workers))
	return [2]int32{*s.controlPlane().Spec.Replicas, *workers.Spec.Replicas}
}

func (s *site) scale(servers, workers int) {
	deployment := &clusterv1.MachineDeployment{Namespace: s.namespace, Name: "lab-md-0"}
	require.NoError(s.t, livecluster.MergePatch(s.t.Context(), env.Client, s.controlPlane(), `{"spec":{"replicas":%d}}`, servers))
	require.NoError(s.t, livecluster.MergePatch(s.t.Context(), env.Client, deployment, `{"spec":{"replicas":%d}}`, workers))
}

// clusterFiles returns the directory that reads and writes the site's backups.
func (s *site) clusterFiles() *files.Directory {
	own, cmd := &files.Directory{Name: "lab", Path: s.directory, Vault: &backup.Vault{}}, &cobra.Command{}
	own.Vault.AddFlags(cmd)
	require.NoError(s.t, cmd.Flags().Set("identity", s.path("key.txt")))
	require.NoError(s.t, own.Vault.Load(nil))
	return own
}

func (s *site) readBackup(file string) *files.Blueprint {
	b, err := s.clusterFiles().ReadBackup(s.t.Context(), file, io.Discard)
	require.NoError(s.t, err)
	return b
}

func (s *site) newestBackup() *files.Blueprint { return s.readBackup(s.backups()[len(s.backups())-1]) }
