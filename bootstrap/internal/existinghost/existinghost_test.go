package existinghost

import (
	"bytes"
	"io/fs"
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/bootstrap/internal/bootdata"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/test/taskhost"
)

const (
	state    = "/var/lib/cluster-api-k3s"
	sentinel = "/run/cluster-api/bootstrap-success.complete"
)

// installScript leaves files that a real K3s leaves. As in K3s, its uninstall script keeps the node password and the drop-ins.
const installScript = `echo installed >>/test/starts
mkdir -p /etc/rancher/node /var/lib/rancher/k3s/server
touch /etc/systemd/system/k3s.service /etc/rancher/node/password /var/lib/rancher/k3s/server/token /run/k3s-restore.log
echo 'rm -rf /etc/systemd/system/k3s.service /etc/rancher/k3s "$K3S_DATA_DIR" "$0"' >/test/bin/k3s-uninstall.sh`

type host struct {
	*taskhost.Host
	t *testing.T
}

func newHost(t *testing.T) host {
	t.Helper()
	h := host{taskhost.NewUnused(t), t}
	h.Write("/test/install.sh", installScript)
	return h
}

func machine(uid string) bootdata.Machine {
	m := bootdata.Machine{
		Role: bootdata.JoiningServer, Version: "v1.36.3+k3s1", Endpoint: k3s.Endpoint{Host: "192.0.2.10", Port: 6443},
		Config: k3s.Config{"token": "hunter2"}, ExistingHost: &bootdata.Claim{Namespace: "default", Name: "m", UID: uid},
	}
	if err := yaml.Unmarshal([]byte("{scriptPath: /test/install.sh, environment: {INSTALL_K3S_BIN_DIR: /test/bin}}"), &m.Install); err != nil {
		panic(err)
	}
	return m
}

// sh returns the output of a command if it fails, and otherwise "".
func (h host) sh(command string) string {
	var out bytes.Buffer
	err := h.Exec(h.t.Context(), []string{"sh", "-c", command}, nil, &out, &out)
	assert.NotContains(h.t, command+out.String(), "hunter2", "the provider logs commands and their output")
	if err == nil {
		return ""
	}
	return out.String() + err.Error()
}

// provision runs bootstrap data with only the fields that k0smotron reads.
func (h host) provision(m bootdata.Machine) string {
	h.t.Helper()
	data, err := Render(&bootstrapv1.KThreesConfigSpec{}, m)
	require.NoError(h.t, err)
	var config struct {
		Files  []struct{ Path, Permissions, Content string } `json:"write_files"`
		Runcmd []string
	}
	require.NoError(h.t, yaml.UnmarshalStrict(data, &config))
	for _, file := range config.Files {
		h.Write(file.Path, file.Content)
	}
	require.Len(h.t, config.Runcmd, 1)
	return h.sh(config.Runcmd[0])
}

func (h host) cleanUp(flag string) string { return h.sh("sh " + state + "/cleanup.sh " + flag) }

func (h host) files() map[string]string { return h.Files("/etc", "/var", "/run") }

func TestRender_BootstrapsCleansAndReusesAHost(t *testing.T) {
	t.Parallel()
	const awkward, binary = "/etc/it's $(a) file", "\x00\xff'\n\n"
	zipped, err := bootdata.Compress([]byte("unpacked"))
	require.NoError(t, err)
	for _, shell := range taskhost.Shells {
		h := newHost(t)
		h.Shell = shell
		h.Write("/etc/hosts", "own\n")
		before := h.files()
		for _, uid := range []string{"first", "second"} {
			m := machine(uid)
			m.Files = []bootdata.File{
				{Path: awkward, Content: []byte(binary), Permissions: "0640", Owner: "0:0"},
				{Path: "/etc/zipped", Content: zipped, Gzipped: true},
				{Path: "/etc/hosts", Content: []byte("a\n"), Append: true},
				{Path: "/etc/hosts", Content: []byte("b\n"), Append: true},
			}
			require.Empty(t, h.provision(m), shell)
			assert.Subset(t, h.files(), map[string]string{awkward: binary, "/etc/zipped": "unpacked", "/etc/hosts": "own\na\nb\n", sentinel: "success\n"})
			assert.Contains(t, h.Read(k3s.ConfigPath+".d/zz-machine.yaml"), "k0smotron.io/machine-name=m")
			for path, mode := range map[string]fs.FileMode{awkward: 0o640, k3s.ConfigPath: 0o600, state: 0o700} {
				info, err := os.Stat(h.Path(path))
				require.NoError(t, err)
				assert.Equal(t, mode, info.Mode().Perm(), path)
			}
			for path, content := range h.Files(state, "/run") {
				assert.NotContains(t, content, "hunter2", path)
			}
			require.Empty(t, h.cleanUp(""), shell)
			require.Equal(t, before, h.files(), shell)
		}
		assert.Equal(t, "installed\ninstalled\n", h.Read(taskhost.Starts))
	}
}

func TestRender_LeavesAHostWithK3sUnchanged(t *testing.T) {
	t.Parallel()
	for _, path := range []string{
		k3s.ConfigPath, "/etc/rancher/node/password", "/var/lib/rancher/k3s/server/token", "/var/data/photo", "/var/lib/kubelet/config.yaml",
		"/etc/systemd/system/k3s-own.service", "/etc/init.d/k3s", bootdata.Dir + "/done",
	} {
		h, m := newHost(t), machine("a")
		m.Config["data-dir"] = "/var/data"
		h.Write(path, "theirs")
		before := h.files()
		assert.Contains(t, h.provision(m), "refused, because it has the file "+path)
		assert.NotEmpty(t, h.cleanUp(""))
		assert.Equal(t, before, h.files())
	}
}

func TestRender_RefusesTheHostOfADifferentMachine(t *testing.T) {
	t.Parallel()
	h := newHost(t)
	require.Empty(t, h.provision(machine("a")))
	before := h.files()
	before[state+"/refused"] = "default/m (b)\n"

	assert.Contains(t, h.provision(machine("b")), "it has the data of Machine default/m (a)")
	for range 2 {
		assert.Contains(t, h.cleanUp(""), "nothing was removed")
	}
	assert.Equal(t, before, h.files())

	require.Empty(t, h.cleanUp("--force"))
	assert.Empty(t, h.provision(machine("b")))
}

func TestRender_ResumesWithoutRepeatingFinishedSteps(t *testing.T) {
	t.Parallel()
	h, m := newHost(t), machine("a")
	m.Files = []bootdata.File{{Path: "/etc/list", Content: []byte("once"), Append: true}}
	m.PostCommands = []string{"echo hunter2; rm /test/ready"}
	assert.Contains(t, h.provision(m), "bootstrap.log")
	assert.NoFileExists(t, h.Path(sentinel))
	h.Write("/test/ready", "")
	h.Write(k3s.ConfigPath, "edited")
	for range 2 {
		require.Empty(t, h.provision(m))
		assert.Subset(t, h.files(), map[string]string{"/etc/list": "once", k3s.ConfigPath: "edited", sentinel: "success\n"})
		h.Remove(sentinel)
	}
	assert.Equal(t, "installed\n", h.Read(taskhost.Starts))
}

func TestRender_DerivesTheProviderIDFromThePoolAddress(t *testing.T) {
	t.Parallel()
	h := newHost(t)
	h.Write("/etc/pool-address", "10.0.0.5\n")
	assert.Contains(t, h.provision(machine("a")), "/etc/pool-address is invalid")
	h.Write("/etc/pool-address", "\ufeff10.0.0.5:2201\r\n")
	require.Empty(t, h.provision(machine("a")))
	assert.YAMLEq(t, `kubelet-arg+: ["provider-id=remote-machine://10.0.0.5:2201"]`, h.Read(k3s.ConfigPath+".d/zz-provider-id.yaml"))
}

func TestCleanup_KeepsTheClaimIfK3sRemains(t *testing.T) {
	t.Parallel()
	h := newHost(t)
	require.Empty(t, h.provision(machine("a")))
	h.Remove("/test/bin/k3s-uninstall.sh")
	assert.Contains(t, h.cleanUp(""), "K3s was not uninstalled")
	assert.Contains(t, h.provision(machine("b")), "refused")
}

func TestCleanup_KeepsLaterEdits(t *testing.T) {
	t.Parallel()
	h, m := newHost(t), machine("a")
	h.Write("/etc/hosts", "own")
	m.Files = []bootdata.File{{Path: "/etc/hosts", Content: []byte("ours")}}
	require.Empty(t, h.provision(m))
	h.Write("/etc/hosts", "edited")
	require.Empty(t, h.cleanUp(""))
	assert.Equal(t, "edited", h.Read("/etc/hosts"))
}

func TestCleanup_RemovesOnlyAVirtualIP(t *testing.T) {
	t.Parallel()
	const other, endpoint = "2: eth0    inet 192.0.2.100/24 scope global eth0\n", "2: eth0    inet 192.0.2.10/32 scope global eth0\n"
	for own, want := range map[string]string{other: "address del 192.0.2.10/32 dev eth0\n", endpoint: endpoint + other} {
		h := newHost(t)
		h.Write("/test/addresses", own)
		require.Empty(t, h.provision(machine("a")))
		h.Write("/test/addresses", endpoint+other)
		require.Empty(t, h.cleanUp(""))
		assert.Equal(t, want, h.Read("/test/addresses"))
	}
}
