package taskhost

import (
	_ "embed"
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// These are paths on the Host of NewNode.
const (
	// Binary is the k3s binary. It is below /var, as on Fedora CoreOS, so that PowerCuts includes it.
	Binary = "/var/usrlocal/bin/k3s"
	// Image is the file that stands for /opt/k3s of the task Pod's image.
	Image = "/test/image"
	// Database has a line with the etcd version of the data, and then a line with the version of each K3s that has opened it.
	Database = DataDir + "/server/db/etcd/data"
	// Hook is a script that runs before each call of systemctl for K3s, with the same arguments. If it exits, so does systemctl.
	Hook = "/test/hook"
	// Volatile makes findmnt report a tmpfs as such. Otherwise it reports ext4, because the host's directories may be on a tmpfs.
	Volatile = "/test/volatile"
	// LastWords holds the lines that K3s logs when it exits because of a defect.
	LastWords = "/test/last-words"
	// Log is the journal of K3s. Each line begins with the Uptime at which it was written.
	Log = "/test/k3s.log"
	// Uptime holds the seconds since the boot. Each "sleep 1" adds 10 seconds.
	Uptime = "/test/uptime"
)

// NodeName is the name of the Node of NewNode.
const NodeName = "node-1"

var (
	//go:embed node_systemctl.sh
	nodeSystemctl string
	//go:embed node_k3s.sh
	nodeK3s string
)

// Release describes a k3s binary.
type Release struct {
	Version string
	// Etcd is the minor version of etcd. A server raises the version of its data to it, and exits if that version is higher.
	Etcd int
	// Defect is empty, or one of the defects in node_k3s.sh. The line "defect: NAME" in config.yaml has the same effect.
	Defect string
}

// String returns the content of the binary. It has no "#!" line, because the tasks refuse wrapper scripts. The C library's execvp
// runs such a file with /bin/sh.
func (r Release) String() string {
	return fmt.Sprintf("version=%s etcd=%d defect=%s\n. /test/k3s.sh\n", r.Version, r.Etcd, r.Defect)
}

// NewNode returns a host on which a release runs in the given role, "server" or "agent". Unlike the K3s of New, it has versions and an
// API, but no tokens. Starts lists the version of each start and the first line of config.yaml.
func NewNode(t *testing.T, role string, release Release) *Host {
	t.Helper()
	h := New(t)
	h.create = func() *Host {
		next := NewNode(t, role, release)
		next.Write(Image, h.Read(Image))
		next.Write("/run/k3s.state", "")
		return next
	}
	unit := "k3s.service"
	h.Remove("/etc/systemd/system")
	h.Remove(DataDir)
	if role == "server" {
		h.Write(Database, fmt.Sprintf("%d\n%s\n", release.Etcd, release.Version))
		for _, file := range []string{"cred/admin.kubeconfig", "cred/passwd", "tls/server-ca.crt", "db/snapshots/first"} {
			h.Write(DataDir+"/server/"+file, release.Version+"\n")
		}
	} else {
		unit = "k3s-agent.service"
	}
	require.NoError(t, os.Rename(h.Path("/test/bin/systemctl"), h.Path("/test/bin/systemctl.base")))
	h.Remove("/test/bin/sleep")
	for path, content := range map[string]string{
		Binary:                release.String(),
		"/test/bin/systemctl": strings.NewReplacer("@UNIT@", unit, "@ROLE@", role).Replace(nodeSystemctl),
		"/test/bin/sleep":     "#!/bin/sh\n[ $1 != 1 ] || { IFS=. read -r now _ <" + Uptime + "; echo $((now + 10)).00 >" + Uptime + "; }\n",
		"/test/bin/date":      "#!/bin/sh\ncut -d . -f 1 " + Uptime + "\n",
		"/test/bin/journalctl": "#!/bin/sh\nsince=0; for option; do [ $option = ${option#--since=@} ] || since=${option#*@}; done\n" +
			"while read -r at line; do [ $at -lt $since ] || printf '%s\\n' \"$line\"; done <" + Log + "\n",
		"/test/bin/fallocate": "#!/bin/sh\necho $2 >$3\n",
		"/test/bin/findmnt": "#!/bin/sh\n[ ! -e " + Volatile + " ] || exec /usr/bin/findmnt \"$@\"\n" +
			"/usr/bin/findmnt \"$@\" | sed 's/^tmpfs/ext4/'\n",
	} {
		h.Write(path, content)
		require.NoError(t, os.Chmod(h.Path(path), 0o755))
	}
	for path, content := range map[string]string{
		Config:                                "setting: previous\n",
		DataDir + "/agent/kubelet.kubeconfig": "",
		"/etc/systemd/system/" + unit:         "[Service]\nType=notify\nExecStart=" + Binary + " " + role + "\n",
		Properties + "ExecStart":              "{ path=" + Binary + " ; argv[]=" + Binary + " " + role + " --token secret ; ignore_errors=no }\n",
		Uptime:                                "100.00\n",
		DataDir + "/data/" + release.Version + "/bin/k3s": "complete\n",
		Hook:             "",
		LastWords:        "",
		Log:              "",
		"/test/k3s.sh":   nodeK3s,
		"/run/k3s.state": "wanted=true active=active pid=1 started=1\n",
		"/run/k3s.node":  "reported=" + release.Version + " ready=True heartbeat=1 renewed=1 readyz=true\n",
	} {
		h.Write(path, content)
	}
	h.Mounts = []string{"--bind", h.Path(Uptime), "/proc/uptime", "--ro-bind-try", h.Path(Image), "/opt/k3s"}
	return h
}

// Break gives a version a defect that does not depend on the files of the host.
func (h *Host) Break(version, defect string) { h.Write("/test/defect-"+version, defect+"\n") }
