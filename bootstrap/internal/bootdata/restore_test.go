package bootdata

import (
	"net/netip"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/test/envtest/computer"
)

const (
	dataDir = "/var/lib/rancher/k3s"

	// resets is the output of K3s at the end of a complete restore.
	resets = `mkdir -p /var/lib/rancher/k3s; echo "k3s $*" >>/root/calls; echo "Managed etcd cluster membership has been reset, restart"`
)

func TestPlan_RestoredServerStartsFromItsSnapshotOnly(t *testing.T) {
	m := testMachine(RestoredServer)
	m.Snapshot = "etcd-snapshot-a-1"
	m.CAFiles = []File{{Path: "/ca.key", Content: []byte("key")}}
	got := planOf(t, m)
	require.Nil(t, fileAt(got, "/ca.key"), "the snapshot has the CAs")
	require.Nil(t, fileAt(got, "/etc/cluster-api/k3s/90-join.yaml"))
	require.Equal(t, "[Service]\nExecStartPre=/bin/sh -c \"test ! -e /etc/cluster-api/k3s/restore.sh || exec sh /etc/cluster-api/k3s/restore.sh "+
		"/var/lib/rancher/k3s 'etcd-snapshot-a-1' https://cp:6443\"\n"+
		"ExecStartPre=/bin/sh -c 'TZ=UTC0 touch -ct 200001010000 /var/lib/rancher/k3s/server/cred/passwd'\n", contentOf(t, got, restorePath))
	for _, role := range []Role{FirstServer, JoiningServer, Worker} {
		require.Nil(t, fileAt(planOf(t, testMachine(role)), restorePath), role)
	}
}

func TestRestore_TakesWhatSnapshotsThereAre(t *testing.T) {
	t.Parallel()
	const reset = "k3s server --server= --log= --etcd-snapshot-dir= --cluster-reset --cluster-reset-restore-path="
	unpacked := dataDir + "/server/db/unpacked/snapshot"
	for name, tc := range map[string]struct {
		snapshot string
		k3s      string
		want     []string
	}{
		"in the bucket":       {"snapshot-1", resets, []string{"snapshot-1"}},
		"a file":              {"/root/snapshot", resets, []string{"/root/snapshot --etcd-s3=false"}},
		"an odd name":         {`/root/a'b "$HOME" %n`, resets, []string{`/root/a'b "$HOME" %n --etcd-s3=false`}},
		"a compressed file":   {"/root/snapshot.zip", resets, []string{unpacked + " --etcd-s3=false"}},
		"compressed, in S3":   {"s.zip", resets, []string{"s.zip"}},
		"which K3s can't use": {"s.zip", `case $* in *.zip) echo "k3s $*" >>/root/calls; exit 1;; esac; ` + resets, []string{"s.zip", unpacked + " --etcd-s3=false"}},
	} {
		t.Run(name, func(t *testing.T) {
			c, m := computer.New(t), testMachine(RestoredServer)
			m.Snapshot = tc.snapshot
			write(t, c, m)
			c.Command("k3s", tc.k3s)
			out, err := c.Run("sh", "-ec", `cd /root; echo data >snapshot; mkdir -p `+dataDir+`/server/db/snapshots
				python3 -m zipfile -c snapshot.zip snapshot; cp snapshot.zip `+dataDir+`/server/db/snapshots/s.zip`)
			require.NoError(t, err, out)
			out, err = restore(c, m)
			require.NoError(t, err, out)
			require.Equal(t, reset+strings.Join(tc.want, "\n"+reset)+"\n", c.Read("/root/calls"))
			require.False(t, c.Exists(dataDir+"/server/db/unpacked"))
		})
	}
}

func TestRestore_TriesTheTopLevelOnlyForTheClustersOwnFolder(t *testing.T) {
	t.Parallel()
	const onlyAtTopLevel = `case $* in *--etcd-s3-folder=) ;; *) echo "k3s $*" >>/root/calls; echo "The specified key does not exist"; exit 1;; esac; `
	for name, tc := range map[string]struct {
		ownFolder bool
		k3s       string
		attempts  int
		restored  bool
	}{
		"in the folder":               {true, resets, 1, true},
		"at the top level":            {true, onlyAtTopLevel + resets, 2, true},
		"the user has set the folder": {false, onlyAtTopLevel + resets, 1, false},
	} {
		t.Run(name, func(t *testing.T) {
			c, m := computer.New(t), testMachine(RestoredServer)
			m.Snapshot, m.OwnSnapshotFolder = "s", tc.ownFolder
			write(t, c, m)
			c.Command("k3s", tc.k3s)
			variables := regexp.MustCompile(`OWN_FOLDER=\S+`).FindAllString(c.Read(restorePath), 1)
			out, err := restore(c, m, variables...)
			require.Equal(t, tc.restored, err == nil, out)
			require.Equal(t, tc.attempts, strings.Count(c.Read("/root/calls"), "\n"))
		})
	}
}

// An interrupted K3s also exits with 0, and its leftovers would make the next start initialize an empty cluster.
func TestRestore_IsRepeatedUntilItIsComplete(t *testing.T) {
	t.Parallel()
	c, m := computer.New(t), testMachine(RestoredServer)
	m.Snapshot = "s"
	write(t, c, m)
	db := dataDir + "/server/db/"
	c.Command("k3s", "mkdir -p "+db+"etcd "+db+"etcd-old-1; touch "+db+"reset-flag; echo Shutdown")
	for range 2 {
		out, err := restore(c, m)
		require.Error(t, err, out)
		require.False(t, c.Exists(dataDir+"/restored"))
	}
	c.Command("k3s", "test ! -e "+db+"etcd; test ! -e "+db+"reset-flag; mkdir -p "+db+"etcd "+dataDir+"/server/tls-1; "+resets)
	for range 2 {
		out, err := restore(c, m)
		require.NoError(t, err, out)
		require.True(t, c.Exists(db+"etcd"))
		require.False(t, c.Exists(db+"etcd-old-1"))
		require.False(t, c.Exists(dataDir+"/server/tls-1"), "it holds keys")
		require.Equal(t, 1, strings.Count(c.Read("/root/calls"), "\n"), "the data are restored once")
	}
}

func TestRestore_WaitsWhileAnotherServerAnswers(t *testing.T) {
	t.Parallel()
	for _, program := range []string{"curl", "wget"} {
		c, m := computer.New(t), testMachine(RestoredServer)
		m.Snapshot = "s"
		write(t, c, m)
		c.Command("k3s", resets)
		c.Hide("curl")
		c.Command(program, `case $* in *https://cp:6443/ping) echo pong;; esac`)
		out, err := restore(c, m)
		require.Error(t, err)
		require.Contains(t, out, "a server answers at https://cp:6443")
		require.False(t, c.Exists("/root/calls"), "K3s wasn't started")

		c.Command(program, `echo >>/root/pings; test "$(wc -l </root/pings)" -ne 30 || echo pong`)
		out, err = restore(c, m)
		require.Error(t, err, "a load balancer led to this machine 29 times: "+out)

		c.Command(program, "exit 7")
		c.Command("sleep", `echo "$1" >>/root/waits`)
		c.Write("/etc/cluster-api/k3s/answered", "before a reboot", 0o600)
		out, err = restore(c, m)
		require.NoError(t, err, out)
		require.Equal(t, strings.Repeat("20\n", 30), c.Read("/root/waits"))
	}
}

func TestRestore_WaitsWhileAHeldServerResponds(t *testing.T) {
	t.Parallel()
	c, m := computer.New(t), testMachine(RestoredServer)
	m.Snapshot, m.Peers = "s", []netip.Addr{netip.MustParseAddr("192.0.2.1"), netip.MustParseAddr("2001:db8::2")}
	write(t, c, m)
	c.Command("k3s", resets)
	c.Command("curl", `case $* in *'https://[2001:db8::2]:6443/ping') echo pong;; esac`)
	out, err := restore(c, m)
	require.Error(t, err)
	require.Contains(t, out, "a server answers at https://[2001:db8::2]:6443")
	require.False(t, c.Exists("/root/calls"), "K3s was not started")
}

func TestRestore_WaitsForAStartingServerButNotForALoadBalancer(t *testing.T) {
	t.Parallel()
	for program, direct := range map[string]string{
		"curl": `case $* in *'--noproxy *'*) echo 'curl: (22) The requested URL returned error: 503' >&2;; esac`,
		"wget": `[ -n "$https_proxy" ] || echo 'HTTP request sent, awaiting response... 503 Service Unavailable' >&2`,
	} {
		c, m := computer.New(t), testMachine(RestoredServer)
		m.Snapshot, m.Peers = "s", []netip.Addr{netip.MustParseAddr("192.0.2.1")}
		write(t, c, m)
		c.Command("k3s", resets)
		c.Hide("curl")
		c.Command(program, direct)
		out, err := restore(c, m, "https_proxy=http://proxy:3128")
		require.Error(t, err, program)
		require.Contains(t, out, "a server answers at https://192.0.2.1:6443")
	}
}

// K3s' unit has the proxy as a command of the user's exported it; the spec names it without the password.
func TestRestore_KeepsTheProxyOfTheUnit(t *testing.T) {
	t.Parallel()
	c, m := computer.New(t), testMachine(RestoredServer)
	m.Snapshot = "s"
	m.Proxy.HTTPSProxy = "http://proxy:3128"
	m.Install.Environment = map[string]bootstrapv1.EnvironmentValue{"INSTALL_K3S_BIN_DIR": "/opt/k3s/bin"}
	write(t, c, m)
	c.Write("/opt/k3s/bin/k3s", "#!/bin/sh\necho \"$HTTPS_PROXY $https_proxy\" >/root/proxies\n"+resets+"\n", 0o755)
	const proxy = "http://user:password@proxy:3128"
	out, err := restore(c, m, "HTTPS_PROXY="+proxy, "https_proxy="+proxy)
	require.NoError(t, err, out)
	require.Equal(t, proxy+" "+proxy+"\n", c.Read("/root/proxies"))
}

// After the restore, the server joins the other servers if it loses its data.
func TestScript_ForgetsTheSnapshotOnceK3sRuns(t *testing.T) {
	t.Parallel()
	c, m := computer.New(t), testMachine(RestoredServer)
	m.Snapshot, m.PostCommands = "s", []string{"test ! -e /etc/cluster-api/k3s/restore.sh"}
	log, err := bootstrap(t, c, m)
	require.NoError(t, err, log)
	c.Command("k3s", resets)
	out, err := restore(c, m)
	require.NoError(t, err, out)
	require.False(t, c.Exists("/root/calls"))
}

func TestScript_RestoresNothingWithoutSystemd(t *testing.T) {
	t.Parallel()
	c, m := computer.New(t), testMachine(RestoredServer)
	c.Hide("systemctl")
	m.Snapshot = "s"
	log, err := bootstrap(t, c, m)
	require.Error(t, err)
	require.Contains(t, log, "FAILED: a snapshot can be restored only on a machine with systemd")
	require.False(t, c.Exists("/root/installed"), "K3s isn't there that could start")
}

// write prepares the machine up to the start of K3s.
func write(t *testing.T, c *computer.Computer, m Machine) {
	t.Helper()
	for _, file := range planOf(t, m).Files {
		c.Write(file.Path, string(file.Content), 0o600)
	}
}

// restore runs what systemd runs before K3s, with the variables of the unit.
func restore(c *computer.Computer, m Machine, variables ...string) (string, error) {
	at := "/etc/cluster-api/k3s/restore.sh"
	command := "test ! -e " + at + " || exec sh " + at + " " + dataDir + " " + quoted(m.Snapshot) + " " + m.Endpoint.URL()
	for _, peer := range m.Peers {
		command += " " + quoted(m.peerURL(peer))
	}
	return c.Run(slices.Concat([]string{"env"}, variables, []string{"sh", "-c", command})...)
}

func TestSystemdQuoted(t *testing.T) {
	require.Equal(t, `"a \"b\" \\ 100%% $$HOME 'c'"`, systemdQuoted(`a "b" \ 100% $HOME 'c'`))
	require.True(t, k3s.Config{"etcd-s3": true, "etcd-s3-bucket": "b"}.HasSnapshotBucket())
	require.False(t, k3s.Config{"etcd-s3": true, "etcd-s3-config-secret": "s"}.HasSnapshotBucket())
}

func TestRestore_UsesTheFormOfTheLogKeyInADropIn(t *testing.T) {
	t.Parallel()
	c, m := computer.New(t), testMachine(RestoredServer)
	m.Snapshot, m.Files = "s", []File{{Path: "/etc/rancher/k3s/config.yaml.d/log.yml", Content: []byte("l: /var/log/k3s\n")}}
	write(t, c, m)
	c.Command("k3s", resets)

	out, err := restore(c, m)

	require.NoError(t, err, out)
	require.Contains(t, c.Read("/root/calls"), "--server= -l= --etcd")
}
