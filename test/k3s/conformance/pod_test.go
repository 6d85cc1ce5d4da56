//go:build conformance

package conformance

import (
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"net"
	"os"
	"path/filepath"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v2"
)

// advertisedPort is the port of the load balancers. It differs from the servers' own port.
const advertisedPort = 30443

// pod runs a server like the container of a restricted Pod: as process 1 and user 65532, without capabilities or
// /etc/passwd, and with a read-only root. The machine provides the network, and directories for the volumes.
type pod struct {
	*machine
	// data is mounted at /data, and server/db links to it.
	data string
	// address is the server's advertise-address.
	address string
	// mounts are additional arguments of bwrap.
	mounts []string
}

func newPod(t *testing.T, number int, data, address string) *pod {
	t.Helper()
	p := &pod{machine: newMachine(t, "pod", number), data: data, address: address}
	// The shell gives bwrap a file for the process ID of K3s.
	p.binary = "sh"
	p.emptyVolumes(t)
	return p
}

// emptyVolumes deletes everything except the data, like a replacement of the Pod.
func (p *pod) emptyVolumes(t *testing.T) {
	t.Helper()
	for _, dir := range []string{p.path("var", "lib", "rancher", "k3s"), p.path("etc", "rancher"), p.path("tmp"), p.path("config")} {
		require.NoError(t, os.RemoveAll(dir))
		require.NoError(t, os.MkdirAll(dir, 0o755))
	}
	require.NoError(t, os.Mkdir(p.server(), 0o755))
	require.NoError(t, os.Symlink("/data", p.server("db")))
}

// serve starts the server with the settings of a hosted control plane. Later settings override earlier ones.
func (p *pod) serve(t *testing.T, overrides ...settings) *process {
	t.Helper()
	config := settings{
		"egress-selector-mode": "cluster", "data-dir": "/var/lib/rancher/k3s", "write-kubeconfig": "/tmp/kubeconfig",
		"advertise-port": advertisedPort, "token": password,
	}
	for _, part := range append([]settings{serverDefaults}, overrides...) {
		maps.Copy(config, part)
	}
	raw, err := yaml.Marshal(config)
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(p.path("config", "config.yaml"), raw, 0o600))

	info := filepath.Join(t.TempDir(), "info")
	args := []string{
		"-c", `exec bwrap --info-fd 3 "$@" 3>"$0"`, info,
		"--unshare-user", "--uid", "65532", "--gid", "65532", "--cap-drop", "ALL", "--unshare-pid", "--as-pid-1",
		"--proc", "/proc", "--dev", "/dev", "--setenv", "HOME", "/tmp", "--unsetenv", "TMPDIR", "--chdir", "/",
		"--bind", p.path("var", "lib", "rancher", "k3s"), "/var/lib/rancher/k3s", "--bind", p.path("etc", "rancher"), "/etc/rancher",
		"--bind", p.path("tmp"), "/tmp", "--bind", p.data, "/data", "--ro-bind", p.path("config"), "/config",
	}
	// The emulator finds kube-apiserver beside itself, or in the environment.
	for _, path := range []string{"/usr", "/bin", "/lib", "/lib64", "/sys", filepath.Dir(binary), os.Getenv("K3S_KUBE_APISERVER")} {
		if path != "" {
			args = append(args, "--ro-bind-try", path, path)
		}
	}
	args = append(args, p.mounts...)
	args = append(args, "--remount-ro", "/", binary, "server", "--config", "/config/config.yaml", "--advertise-address", p.address, "--tls-san", p.address)
	server := p.start(t, args...)
	var sandbox struct {
		PID int `json:"child-pid"`
	}
	eventually(t, func() error {
		raw, _ := os.ReadFile(info)
		err := json.Unmarshal(raw, &sandbox)
		if err != nil && !server.running() {
			return stop{fmt.Errorf("bwrap failed:\n%s", server.output())}
		}
		return err
	})
	server.signal = func(signal os.Signal) error {
		if !server.running() {
			return os.ErrProcessDone
		}
		return syscall.Kill(sandbox.PID, signal.(syscall.Signal))
	}
	return server
}

// replace starts the server with empty volumes, and waits until it is ready.
func (p *pod) replace(t *testing.T, overrides ...settings) *process {
	t.Helper()
	p.emptyVolumes(t)
	server := p.serve(t, overrides...)
	server.waitUp(t)
	return server
}

// block removes the machine's route to an address or a network.
func (m *machine) block(t *testing.T, destination string) {
	t.Helper()
	require.NoError(t, runCommand("ip", "-n", m.name, "route", "add", "unreachable", destination))
}

// startLoadBalancer forwards connections from the address to the pods in turn, until the test ends. It accepts
// connections even if no pod runs.
func startLoadBalancer(t *testing.T, address string, pods ...*pod) {
	t.Helper()
	require.NoError(t, runCommand("ip", "address", "add", address+"/32", "dev", "br0"))
	listener, err := net.Listen("tcp", fmt.Sprintf("%s:%d", address, advertisedPort))
	require.NoError(t, err)
	t.Cleanup(func() {
		_ = listener.Close()
		require.NoError(t, runCommand("ip", "address", "delete", address+"/32", "dev", "br0"))
	})
	go func() {
		for turn := 0; ; turn++ {
			client, err := listener.Accept()
			if err != nil {
				return
			}
			go forward(client, pods, turn)
		}
	}()
}

// forward connects the client to the first pod that accepts, starting at the given turn.
func forward(client net.Conn, pods []*pod, turn int) {
	defer func() { _ = client.Close() }()
	for i := range pods {
		backend, err := net.Dial("tcp", pods[(turn+i)%len(pods)].ip+":6443")
		if err != nil {
			continue
		}
		go func() {
			_, _ = io.Copy(backend, client)
			_ = backend.Close()
		}()
		_, _ = io.Copy(client, backend)
		return
	}
}
