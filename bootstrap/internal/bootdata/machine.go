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
	// Dir holds the files that only the bootstrap needs. It survives a reboot, so the bootstrap can resume, and Ignition can write to
	// it before the system starts.
	Dir = "/etc/cluster-api/k3s"

	// scriptPath is the path of the bootstrap script, which installs and starts K3s.
	scriptPath = Dir + "/bootstrap.sh"

	// dropInPath is a systemd drop-in that makes a server wait for its data directory. It also keeps a server that was removed from
	// etcd from rejoining or initializing a new cluster.
	dropInPath = "/etc/systemd/system/k3s.service.d/10-no-rejoin.conf"

	// agentDropInPath is a systemd drop-in that makes a worker wait until its data directory is mounted.
	agentDropInPath = "/etc/systemd/system/k3s-agent.service.d/10-mounts.conf"

	joinedPath = k3s.ConfigPath + ".d/90-join.yaml"
)

//go:embed bootstrap.sh
var scriptSource []byte

var script = compact(scriptSource)

// plainPath matches absolute paths that need no quoting for systemd, a shell or K3s.
var plainPath = regexp.MustCompile(`^(/[A-Za-z0-9_.-]+)+$`)

// Role is the role of a machine in its cluster.
type Role string

// Roles of a machine.
const (
	// FirstServer initializes the cluster.
	FirstServer Role = "first server"

	// RestoredServer restores the cluster from an etcd snapshot.
	RestoredServer Role = "restored server"

	// JoiningServer joins the servers of a cluster.
	JoiningServer Role = "joining server"

	// Worker joins a cluster as an agent.
	Worker Role = "worker"
)

// Machine holds all settings, files and commands that turn a machine into a K3s node.
type Machine struct {
	// Role selects whether the machine runs a K3s server or agent, and how it joins.
	Role Role

	// Version is the K3s version, in the format that [k3s.ParseVersion] accepts.
	Version string

	// Endpoint is the control plane endpoint.
	Endpoint k3s.Endpoint

	// Peers are the addresses of other servers. A joining server tries them if Endpoint is unreachable.
	Peers []netip.Addr

	// Config is K3s' config.yaml.
	Config k3s.Config

	// Registries is K3s' registries file; empty if there is none.
	Registries []byte

	// Kubelet has fields of a KubeletConfiguration as JSON; empty if there are none.
	Kubelet []byte

	// SettingsFiles are the files that settings in Config refer to.
	SettingsFiles []File

	// Hardened is true if the machine follows the K3s CIS hardening guide.
	Hardened bool

	// Install configures how K3s is downloaded and installed.
	Install bootstrapv1.InstallSpec

	// Proxy configures the machine's HTTP proxies.
	Proxy bootstrapv1.ProxySpec

	// CAFiles are the certificate authorities that a first or restored server starts with.
	CAFiles []File

	// Snapshot is the snapshot that a restored server starts from: an object name in its S3 bucket, or the path of a local file.
	Snapshot string

	// Files are the entries of spec.files, in order.
	Files []File

	// PreCommands run before K3s is installed. PostCommands run after K3s has started.
	PreCommands, PostCommands []string

	// IgnoreFailures continues the bootstrap when one of the user's commands fails.
	IgnoreFailures bool

	// SharedShell runs the commands in the shell of the bootstrap script, instead of a subshell for each.
	SharedShell bool

	// ClusterAPIK3s renders files, commands and config.yaml as cluster-api-k3s does.
	ClusterAPIK3s bool

	// separateShell is true if the spec explicitly sets commandShell to Separate.
	separateShell bool

	// specFiles are the sources of Files, in the same order.
	specFiles []bootstrapv1.File

	// PackInline allows compressing inline content that has no known placeholder. It is set for clouds that limit the size of user
	// data and whose infrastructure provider replaces no placeholders.
	PackInline bool

	// PlainFiles disables the compression of individual files in a cloud-config.
	PlainFiles bool

	// DockerProvider is true if Cluster API's Docker provider runs the data, instead of cloud-init or Ignition.
	DockerProvider bool
}

// Plan lists the files to write and the command to run to turn a machine into a K3s node.
type Plan struct {
	// Files are written in this order.
	Files []File

	// Command runs once, after the files were written.
	Command []string
}

// Plan returns the machine's files and command. An error says what to change in the spec, and never quotes content or settings.
func (m Machine) Plan() (Plan, error) {
	if _, err := k3s.ParseVersion(m.Version); err != nil {
		return Plan{}, err
	}
	if !plainPath.MatchString(m.Config.DataDir()) {
		return Plan{}, errors.New("agentConfig.dataDir must be an absolute path of letters, digits, dots, dashes and underscores")
	}
	own, err := m.generatedFiles()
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

// command returns the K3s subcommand for the machine's role.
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

// generatedFiles returns the files that the operator generates, as opposed to the entries of spec.files.
func (m Machine) generatedFiles() ([]File, error) {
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
	// K3s must wait for its data disk, or it would start with an empty directory. cloud-init's mounts can appear late in the boot.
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
