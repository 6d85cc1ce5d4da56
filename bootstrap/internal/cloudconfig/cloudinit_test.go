package cloudconfig

import (
	"encoding/base64"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/bootstrap/internal/bootdata"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/test/envtest/computer"
)

func TestBoot_SetsTheSentinelOnceK3sIsUp(t *testing.T) {
	t.Parallel()
	c := computer.New(t)
	c.Command("systemctl", `
echo "$*" >>/root/systemctl
test ! -e `+computer.Sentinel+` || echo "too early" >>/root/systemctl
test "$1" != is-active || test "$(grep -c is-active /root/systemctl)" -ge 3`)
	m := testMachine(bootdata.FirstServer)
	m.PreCommands = []string{"echo pre >>/root/order; export GREETING=hello; cd /root", "sleep 1; true"}
	m.PostCommands = []string{"cat systemctl >>/root/order", "echo \"$GREETING\" >>/root/order; test ! -e " + computer.Sentinel}
	log, err := c.Boot(render(t, m))
	require.NoError(t, err, log)
	require.Equal(t, "success\n", c.Read(computer.Sentinel), log)
	require.Equal(t, "v1.36.3+k3s1 true server\n", c.Read("/root/installed"))
	wantOrder := "pre\ndisable --now k3s\ndisable --now k3s-agent\nstart --no-block k3s\n" + strings.Repeat("is-active --quiet k3s\n", 3) + "hello\n"
	require.Equal(t, wantOrder, c.Read("/root/order"))
	require.Equal(t, "server: \"https://cp:6443\"\n", c.Read("/etc/rancher/k3s/config.yaml.d/90-join.yaml"))
	require.Contains(t, log, "k3s-bootstrap: this machine is a K3s server")
}

func TestBoot_WorkerStartsTheAgent(t *testing.T) {
	t.Parallel()
	c := computer.New(t)
	log, err := c.Boot(render(t, testMachine(bootdata.Worker)))
	require.NoError(t, err, log)
	require.Equal(t, "v1.36.3+k3s1 true agent\n", c.Read("/root/installed"))
	require.Equal(t, "disable --now k3s\ndisable --now k3s-agent\nstart --no-block k3s-agent\nis-active --quiet k3s-agent\n", c.Read("/root/systemctl"))
	require.False(t, c.Exists("/etc/rancher/k3s/config.yaml.d"))
	require.Equal(t, "success\n", c.Read(computer.Sentinel), log)
}

// Nothing is downloaded: the script comes with files, the binary and the images are in the machine's image.
func TestBoot_AirGappedWithAScriptThatFilesBring(t *testing.T) {
	t.Parallel()
	c, m := computer.New(t), testMachine(bootdata.Worker)
	packed, err := bootdata.Compress([]byte("echo \"$INSTALL_K3S_SKIP_DOWNLOAD $*\" >/root/installed\n"))
	require.NoError(t, err)
	script, err := bootdata.FromAPI(&bootstrapv1.File{
		Path: "/opt/install.sh", Content: base64.StdEncoding.EncodeToString(packed), Encoding: bootstrapv1.GzipBase64, Permissions: "0500",
	}, nil)
	require.NoError(t, err)
	m.Files, m.Install.AirGapped = []bootdata.File{script}, new(true)
	c.Hide("curl")
	c.Hide("wget")
	c.Command("k3s", "echo 'k3s version "+m.Version+" (abc)'")
	log, err := c.Boot(render(t, m))
	require.NoError(t, err, log)
	require.Equal(t, "true agent\n", c.Read("/root/installed"))
	require.True(t, c.Exists(computer.Sentinel), log)
}

// Appending keeps a file's mode, so that its content does not become readable.
func TestBoot_AppendsWithoutChangingWhoMayRead(t *testing.T) {
	t.Parallel()
	c, m := computer.New(t), testMachine(bootdata.Worker)
	c.Write("/etc/closed", "secret\n", 0o640)
	m.Files = []bootdata.File{
		{Path: "/etc/closed", Content: []byte("more of {{ v1.local_hostname }}\n"), Append: true, Rendered: true},
		{Path: "/opt/new/file", Content: []byte("x"), Append: true},
	}
	log, err := c.Boot(render(t, m))
	require.NoError(t, err, log)
	require.Equal(t, "secret\nmore of "+computer.Hostname+"\n", c.Read("/etc/closed"))
	require.Equal(t, "x", c.Read("/opt/new/file"))
	info, err := os.Stat(c.Path("/etc/closed"))
	require.NoError(t, err)
	require.Equal(t, os.FileMode(0o640), info.Mode().Perm())
}

// cloud-init writes files before it mounts disks. If a mount hid the CAs, the server would generate new ones.
func TestBoot_MountedDisksHideNoFile(t *testing.T) {
	t.Parallel()
	c, m := computer.New(t), testMachine(bootdata.FirstServer)
	c.Command("mount", "rm -rf /var/lib/rancher; mkdir /var/lib/rancher")
	m.CAFiles = []bootdata.File{bootdata.SecretFile("/var/lib/rancher/k3s/server/tls/server-ca.crt", []byte("CA"))}
	data, err := Render(m, "mounts: [[nfs:/data, /var/lib/rancher/]]")
	require.NoError(t, err)
	log, err := c.Boot(data)
	require.NoError(t, err, log)
	require.Contains(t, c.Read("/etc/fstab"), "/var/lib/rancher")
	require.Equal(t, "CA", c.Read("/var/lib/rancher/k3s/server/tls/server-ca.crt"))
	require.True(t, c.Exists(computer.Sentinel), log)
}

// cloud-init discards a document that it cannot render, and still reports success.
func TestBoot_SaysWhichInstanceDataAreMissing(t *testing.T) {
	t.Parallel()
	expressions := []string{
		"{{ ds.meta_data.no_such_thing }}", "{{ ds.no_such_group.no_such_thing }}", "{{ v1.no_such_thing.split('.')[0] }}",
		"{{ ds.meta_data.no_such_thing[:8] }}", "{{ ds.no.such.no_such_thing | lower }}",
	}
	c, m := computer.New(t), testMachine(bootdata.Worker)
	m.Config["node-label"] = expressions
	log, _ := c.Boot(render(t, m))
	_, failure, _ := strings.Cut(log, "k3s-bootstrap: FAILED: ")
	require.Contains(t, failure, "has an expression over instance data that this machine doesn't have: CI_MISSING_JINJA_VAR/no_such_thing\n")
	written := strings.ToLower(c.Read(k3s.ConfigPath))
	require.Equal(t, len(expressions), strings.Count(written, "ci_missing_jinja_var/no_such_thing"), written)
	require.False(t, c.Exists(computer.Sentinel))
	require.False(t, c.Exists("/root/installed"))
}

// cloud-init searches a rendered template for its marker of missing data. In compressed data, that includes the text of our script.
func TestBoot_OwnScriptIsNotMistakenForMissingInstanceData(t *testing.T) {
	t.Parallel()
	c, m := computer.New(t), testMachine(bootdata.Worker)
	m.Config["node-name"] = "{{ v1.local_hostname }}"
	data, err := RenderCompressed(m, "")
	require.NoError(t, err)
	log, err := c.Boot(data)
	require.NoError(t, err, log)
	require.NotContains(t, log, "Could not render")
	require.True(t, c.Exists(computer.Sentinel), log)
}

// The bootstrap resumes after a reboot, although cloud-init runs its data only once.
func TestBoot_GoesOnAfterAReboot(t *testing.T) {
	t.Parallel()
	c, m := computer.New(t), testMachine(bootdata.FirstServer)
	c.Write("/etc/cloud/cloud.cfg", strings.Replace(c.Read("/etc/cloud/cloud.cfg"), "scripts-user]", "scripts-per-boot, scripts-user]", 1), 0o644)
	m.Files = []bootdata.File{{Path: "/etc/more", Content: []byte("once\n"), Append: true}}
	const rebootOnce = "echo pre >>/root/order; [ -e /root/rebooted ] || { touch /root/rebooted; kill -9 -1; kill -9 $$; }"
	m.PreCommands = []string{"test ! -e " + computer.Sentinel, rebootOnce}
	m.PostCommands = []string{"echo post >>/root/order"}
	data := render(t, m)
	for boot, want := range []string{"pre\n", "pre\npre\npost\n", "pre\npre\npost\n", "pre\npre\npost\npre\npost\n"} {
		if boot == 3 { // a machine that was made from an image of the first
			c.Write("/var/lib/cloud/seed/nocloud/meta-data", "instance-id: another\n", 0o600)
		}
		require.NoError(t, os.RemoveAll(c.Path("/run")))
		require.NoError(t, os.Mkdir(c.Path("/run"), 0o755))
		log, _ := c.Boot(data)
		require.Equal(t, want, c.Read("/root/order"), log)
		require.Equal(t, boot >= 1, c.Exists(computer.Sentinel), log)
	}
	require.Equal(t, "once\nonce\n", c.Read("/etc/more"))
	require.Equal(t, strings.Repeat("v1.36.3+k3s1 true server\n", 2), c.Read("/root/installed"))
}

func TestBoot_CloudInitSeesTheFailure(t *testing.T) {
	t.Parallel()
	c, m := computer.New(t), testMachine(bootdata.FirstServer)
	m.PreCommands = []string{"exit 0"}
	log, _ := c.Boot(render(t, m))
	require.Contains(t, log, "FAILED: ended early, with status 0")
	require.Contains(t, log+c.Read("/var/log/cloud-init.log"), "Failed to run module scripts-user")
	require.False(t, c.Exists(computer.Sentinel))
}

func render(t *testing.T, m bootdata.Machine) []byte {
	t.Helper()
	data, err := Render(m, "")
	require.NoError(t, err)
	return data
}
