package bootdata

import (
	_ "embed"
	"errors"
	"net/netip"
	"path"
	"regexp"
	"slices"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// Paths on the machine.
const (
	// Dir has the files that only the bootstrap needs. It outlives a reboot, after which the bootstrap goes on, and Ignition can
	// write there before the system runs.
	Dir = "/etc/cluster-api/k3s"

	// scriptPath is the script that makes a K3s node of a machine.
	scriptPath = Dir + "/bootstrap.sh"

	// dropInPath keeps a server that was removed from etcd from joining again, or from initializing another cluster.
	dropInPath = "/etc/systemd/system/k3s.service.d/10-no-rejoin.conf"

	// agentDropInPath is the same for workers, which only wait for their disks.
	agentDropInPath = "/etc/systemd/system/k3s-agent.service.d/10-mounts.conf"

	joinedPath = k3s.ConfigPath + ".d/90-join.yaml"
)

//go:embed bootstrap.sh
var scriptSource []byte

var script = compact(scriptSource)

// plainPath are paths that mean the same to systemd, to a shell and to K3s, without quotes.
var plainPath = regexp.MustCompile(`^(/[A-Za-z0-9_.-]+)+$`)

// Role is what a machine becomes.
type Role string

// Roles of a machine.
const (
	// FirstServer initializes the cluster.
	FirstServer Role = "first server"

	// RestoredServer starts the cluster again from a snapshot.
	RestoredServer Role = "restored server"

	// JoiningServer joins the servers of a cluster.
	JoiningServer Role = "joining server"

	// Worker joins a cluster as an agent.
	Worker Role = "worker"
)

// Machine is everything that makes a K3s node of a machine.
type Machine struct {
	// Role of the machine.
	Role Role

	// Version of K3s, as [k3s.ParseVersion] takes it.
	Version string

	// Endpoint of the control plane.
	Endpoint k3s.Endpoint

	// Peers are addresses of other servers, at which a joining server joins if Endpoint fails.
	Peers []netip.Addr

	// Config is K3s' config.yaml.
	Config k3s.Config

	// Registries is K3s' registries file; empty if there is none.
	Registries []byte

	// Kubelet has fields of a KubeletConfiguration as JSON; empty if there are none.
	Kubelet []byte

	// SettingsFiles are files that settings name.
	SettingsFiles []File

	// Hardened reports whether the machine follows K3s' guide to the CIS benchmark.
	Hardened bool

	// Install says where K3s comes from.
	Install bootstrapv1.InstallSpec

	// Proxy names the machine's proxies.
	Proxy bootstrapv1.ProxySpec

	// CAFiles are the certificate authorities that a first or restored server starts with.
	CAFiles []File

	// Snapshot is what a restored server starts from: the name of an object in the bucket of its settings, or the path
	// of a file.
	Snapshot string

	// Files of the user, in order.
	Files []File

	// PreCommands run before K3s is installed, PostCommands once it runs.
	PreCommands, PostCommands []string

	// IgnoreFailures goes on after a command of the user's that fails.
	IgnoreFailures bool

	// SharedShell runs the commands in the shell of the bootstrap script, instead of a subshell for each.
	SharedShell bool

	// ClusterAPIK3s gives files, commands and config.yaml the form and the meaning that they have under cluster-api-k3s.
	ClusterAPIK3s bool

	// separateShell says that the spec asks for a subshell for each command explicitly.
	separateShell bool

	// specFiles are the sources of Files, in the same order.
	specFiles []bootstrapv1.File

	// PackInline allows compressing what the user wrote inline, unless it has a known placeholder. It is for clouds with a
	// size limit whose infrastructure provider replaces no text in the data.
	PackInline bool

	// PlainFiles says that nobody would unpack the files of a cloud-config, so that they aren't compressed.
	PlainFiles bool

	// DockerProvider says that Cluster API's docker provider runs the data, instead of cloud-init or Ignition.
	DockerProvider bool
}

// Plan is what makes a K3s node of a machine, in terms of files and one command line.
type Plan struct {
	// Files are written in this order.
	Files []File

	// Command runs once, after the files were written.
	Command []string
}

// Plan says what to do. An error tells the user what to change in the spec; it quotes neither contents nor settings.
func (m Machine) Plan() (Plan, error) {
	if _, err := k3s.ParseVersion(m.Version); err != nil {
		return Plan{}, err
	}
	if !plainPath.MatchString(m.Config.DataDir()) {
		return Plan{}, errors.New("agentConfig.dataDir must be an absolute path of letters, digits, dots, dashes and underscores")
	}
	own, err := m.ownFiles()
	if err != nil {
		return Plan{}, err
	}
	if err := checkPaths(m.Files, own); err != nil {
		return Plan{}, err
	}
	plan := Plan{
		Files:   slices.Concat(m.userFiles(), own),
		Command: []string{"sh", scriptPath, m.command(), m.Version, m.Config.DataDir()},
	}
	if m.DockerProvider {
		plan = plan.forDockerProvider()
	}
	return plan, nil
}

// command is the K3s command of the role.
func (m Machine) command() string {
	if m.Role == Worker {
		return "agent"
	}
	return "server"
}

// ConfigYAML returns config.yaml, with each string replaced by the result of text.
func (m Machine) ConfigYAML(text func(string) string) ([]byte, error) {
	if m.ClusterAPIK3s {
		// Commands may edit the file with sed.
		return m.Config.CompactYAMLFunc(text)
	}
	return m.Config.YAMLFunc(text)
}

// ownFiles are the files that the operator writes.
func (m Machine) ownFiles() ([]File, error) {
	config, err := m.ConfigYAML(func(value string) string { return value })
	if err != nil {
		return nil, err
	}
	files := append([]File{inline(SecretFile(k3s.ConfigPath, config))}, m.SettingsFiles...)
	if len(m.Registries) > 0 {
		file, err := registriesFile(m.Config, m.Registries)
		if err != nil {
			return nil, err
		}
		files = append(files, inline(file))
	}
	if len(m.Kubelet) > 0 {
		file, err := kubeletFile(m.Config, m.Kubelet)
		if err != nil {
			return nil, err
		}
		files = append(files, inline(file))
	}
	if m.Hardened {
		files = append(files, m.hardeningFiles()...)
	}
	// Without its disk, K3s would begin anew on another one. systemd mounts those of cloud-init when it likes.
	afterMounts := "[Unit]\nRequiresMountsFor=" + m.Config.DataDir() + "\n"
	if m.Role == Worker {
		files = append(files, File{Path: agentDropInPath, Content: []byte(afterMounts)})
	} else {
		files = append(files, File{Path: dropInPath, Content: []byte(afterMounts + noRejoin(m.Config.DataDir()))})
	}
	if m.Role == FirstServer {
		join, err := k3s.Config{"server": m.Endpoint.URL()}.YAML()
		if err != nil {
			return nil, err
		}
		if !m.Config.HasDatastore() {
			files = append(files, SecretFile(Dir+"/90-join.yaml", join))
		}
	}
	if m.Role == RestoredServer {
		files = append(files, m.restoreFiles()...)
	}
	if m.Role == FirstServer || m.Role == RestoredServer {
		files = append(files, m.CAFiles...)
	}
	files = append(files, m.joinFiles()...)
	if environment := m.environment(); environment != "" {
		files = append(files, inline(SecretFile(Dir+"/environment", []byte(environment))))
	}
	files = append(files, m.shellFiles()...)
	files = append(files, m.commandFiles(Dir+"/preK3sCommands", m.PreCommands)...)
	files = append(files, m.snapshotDirFiles()...)
	files = append(files, m.commandFiles(Dir+"/postK3sCommands", m.PostCommands)...)
	return append(files, SecretFile(scriptPath, script)), nil
}

func noRejoin(dataDir string) string {
	return "[Service]\nExecStartPre=/bin/sh -c '! test -e " + path.Join(dataDir, "server/db/etcd/tombstone") + "'\n"
}
