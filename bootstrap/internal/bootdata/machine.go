package bootdata

import (
	_ "embed"
	"errors"
	"net/netip"
	"regexp"
	"slices"
	"time"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/internal/spec/renewal"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// These are the paths of generated files on the machine.
const (
	// Dir is the directory for files that are needed only during the bootstrap. It is under /etc so that the bootstrap can resume
	// after a reboot, and so that Ignition can write to it before the system starts.
	Dir = "/etc/cluster-api/k3s"

	// scriptPath is the path of the bootstrap script, which installs and starts K3s.
	scriptPath = Dir + "/bootstrap.sh"

	// dropInPath is the path of a systemd drop-in that delays the K3s server until its data directory is mounted. The drop-in also
	// prevents a server that was removed from etcd from rejoining or initializing a new cluster.
	dropInPath = "/etc/systemd/system/k3s.service.d/10-no-rejoin.conf"

	// agentDropInPath is the path of a systemd drop-in that delays the K3s agent until its data directory is mounted.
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

// These are the roles that a machine can have.
const (
	// FirstServer is the role of the server that initializes the cluster.
	FirstServer Role = "first server"

	// RestoredServer is the role of the server that restores the cluster from an etcd snapshot.
	RestoredServer Role = "restored server"

	// JoiningServer is the role of a server that joins an existing cluster.
	JoiningServer Role = "joining server"

	// Worker is the role of a machine that joins the cluster as a K3s agent.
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

	// Peers lists the addresses of the other servers. A joining server tries them if the control plane endpoint is unreachable.
	// A restored server does not start while one of them responds.
	Peers []netip.Addr

	// Config holds the settings for the K3s config.yaml file.
	Config k3s.Config

	// Disabled lists the entries of the setting "disable", including those in drop-in files.
	Disabled []string

	// Registries is the content of the K3s registries.yaml file, or empty if there is none.
	Registries []byte

	// Kubelet holds KubeletConfiguration fields as JSON, or is empty if none are set.
	Kubelet []byte

	// SettingsFiles lists the files whose paths appear in config.yaml, such as the datastore's TLS certificates.
	SettingsFiles []File

	// Hardened is true if the machine follows the K3s CIS hardening guide.
	Hardened bool

	// Install configures how K3s is downloaded and installed.
	Install bootstrapv1.InstallSpec

	// Proxy configures the machine's HTTP proxies.
	Proxy bootstrapv1.ProxySpec

	// CAFiles lists the CA certificate and key files. They are written only to the first server. A restored server reads them from
	// the snapshot.
	CAFiles []File

	// ServerCA is the bundle of the server CA, with which a joining server verifies the cluster. It may be nil.
	ServerCA []byte

	// Snapshot is the etcd snapshot to restore if Role is RestoredServer. It is an object name in the S3 bucket or a local file
	// path.
	Snapshot string

	// OwnSnapshotFolder is true if the operator chose the folder in the bucket. Snapshot may then be at the bucket's top level.
	OwnSnapshotFolder bool

	// BackdatePasswords is true if a server backdates the K3s passwd file before each start. Set it for a cluster whose tokens were
	// rotated, where the datastore may hold a different agent token than the server's configuration. It has no effect on a worker.
	BackdatePasswords bool

	// PerMachineToken is true if the worker has its own token. It has no effect on a server.
	PerMachineToken bool

	// Files are the entries of spec.files, in order.
	Files []File

	// PreCommands run before K3s is installed. PostCommands run after K3s has started.
	PreCommands, PostCommands []string

	// IgnoreFailures is true if the bootstrap continues when one of the user's commands fails.
	IgnoreFailures bool

	// SharedShell is true if preK3sCommands and postK3sCommands run in the bootstrap script's own shell. Otherwise each command
	// runs in a subshell.
	SharedShell bool

	// ClusterAPIK3s is true if spec.compatibility is ClusterAPIK3s. Files, commands and config.yaml are then rendered the way the
	// cluster-api-k3s provider rendered them.
	ClusterAPIK3s bool

	// separateShell is true if the spec explicitly sets commandShell to Separate.
	separateShell bool

	// specFiles holds the original spec.files entries. specFiles[i] corresponds to Files[i].
	specFiles []bootstrapv1.File

	// PackInline is true if files that contain text from the spec may be compressed. Compression would hide placeholders such as
	// PROVIDER_ID from the infrastructure provider, so set this only for providers that do not replace placeholders. Files with a
	// known placeholder are never compressed.
	PackInline bool

	// PlainFiles disables the compression of individual files in a cloud-config.
	PlainFiles bool

	// DockerProvider is true if the bootstrap data is interpreted by the Cluster API Docker provider rather than by cloud-init or
	// Ignition.
	DockerProvider bool

	// VSphere is true if the machine receives its bootstrap data through vSphere's guestinfo.
	VSphere bool

	// AWS is true for an AWSMachine, whose image may copy the bootstrap data to a file that all users can read.
	AWS bool

	// ExistingHost is nil unless the bootstrap data runs over SSH, on a host that outlives its Machine.
	ExistingHost *Claim
}

// Claim identifies the Machine that uses an existing host. The UID distinguishes it from an earlier Machine of the same name.
type Claim struct {
	Namespace, Name, UID string

	// Kind is the kind of the infrastructure machine.
	Kind string

	// NotBefore is the earliest time that the host's clock may show. It may be zero.
	NotBefore time.Time
}

// Plan lists the files to write and the command to run to turn a machine into a K3s node.
type Plan struct {
	// Files lists the files to write, in order.
	Files []File

	// Command is the command that starts the bootstrap. It runs once, after all files have been written.
	Command []string
}

// Plan returns the files to write and the command to run on the machine. Errors describe what to fix in the spec, and never
// include file contents or setting values.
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

// ConfigYAML renders the K3s config.yaml. Each string value is passed through the text function first, so that the caller can
// escape it.
func (m Machine) ConfigYAML(text func(string) string) ([]byte, error) {
	config := m.Config.WithKeysOfDropIns(m.specFiles)
	if m.ClusterAPIK3s {
		// Use the same config.yaml layout as cluster-api-k3s, because the user's commands may edit the file with sed.
		return config.CompactYAMLFunc(text)
	}
	return config.YAMLFunc(text)
}

// generatedFiles returns the files that the operator generates, as opposed to the entries of spec.files.
func (m Machine) generatedFiles() ([]File, error) {
	config, err := m.ConfigYAML(func(value string) string { return value })
	if err != nil {
		return nil, err
	}
	files := append([]File{inline(SecretFile(k3s.ConfigPath, config))}, m.SettingsFiles...)
	agentFiles, err := m.AgentFiles()
	if err != nil {
		return nil, err
	}
	files = append(files, agentFiles...)
	if m.Hardened {
		files = append(files, m.hardeningFiles()...)
	}
	firstServerFiles, err := m.firstServerFiles()
	if err != nil {
		return nil, err
	}
	files = append(files, m.dropIn())
	files = append(files, firstServerFiles...)
	if m.Role == RestoredServer {
		files = append(files, m.restoreFiles()...)
	}
	if m.Role == FirstServer {
		files = append(files, m.CAFiles...)
	}
	files = append(files, m.renewFiles()...)
	files = append(files, m.removalFiles()...)
	files = append(files, m.virtualIPFiles()...)
	files = append(files, m.backdateFiles()...)
	files = append(files, m.trustFiles()...)
	files = append(files, m.joinFiles()...)
	files = append(files, m.etcdOnlyFiles()...)
	files = append(files, m.unlockFiles()...)
	if environment := m.environment(); environment != "" {
		files = append(files, inline(SecretFile(Dir+"/environment", []byte(environment))))
	}
	files = append(files, m.shellFiles()...)
	files = append(files, m.commandFiles(Dir+"/preK3sCommands", m.PreCommands)...)
	if m.VSphere {
		files = append(files, m.guestInfoFiles()...)
	}
	if m.AWS {
		files = append(files, SecretFile(Dir+"/preK3sCommands/aws", []byte(protectAWSCopy)))
	}
	files = append(files, m.snapshotDirFiles()...)
	files = append(files, m.uninstallFiles()...)
	files = append(files, m.commandFiles(Dir+"/postK3sCommands", m.PostCommands)...)
	return append(files, SecretFile(scriptPath, script)), nil
}

// dropIn returns the systemd drop-in of the machine's K3s service.
func (m Machine) dropIn() File {
	// Delay K3s until its data directory is mounted, because cloud-init may mount disks late in the boot. Otherwise K3s would start
	// with an empty data directory.
	unit := "[Unit]\nRequiresMountsFor=" + m.Config.DataDir() + "\nWants=" + renewal.Timer
	if m.Role == Worker {
		return File{Path: agentDropInPath, Content: []byte(unit + "\n")}
	}
	if m.hasEtcd() {
		unit += " " + removalWatch
	}
	noRejoin := "[Service]\nExecStartPre=/bin/sh -c '! test -e " + m.tombstone() + "'\n"
	return File{Path: dropInPath, Content: []byte(unit + "\n" + noRejoin)}
}

// protectAWSCopy protects the directory, because image-builder's datasource for AWS Secrets Manager can write the file again at a boot.
const protectAWSCopy = "[ ! -e /etc/cloud/cloud.cfg.d/99_kubeadm_bootstrap.cfg ] || chmod 700 /etc/cloud/cloud.cfg.d\n"
