//go:build linux

package environment

import (
	"bytes"
	"context"
	_ "embed"
	"errors"
	"fmt"
	"io/fs"
	"net/netip"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/rand"

	"github.com/capk3s/capk3s/test/programs"
)

// DockerNetwork is the network that the docker provider uses for all containers. Here it is the environment's bridge.
const DockerNetwork = "kind"

// containers is the part of Subnet from which Docker assigns addresses.
var containers = netip.MustParsePrefix("10.213.128.0/24")

//go:embed docker/runc.sh
var runcWrapper []byte

// containerdConfig turns off the plugins that would create directories on the host.
const containerdConfig = `version = 2
disabled_plugins = ["io.containerd.grpc.v1.cri", "io.containerd.internal.v1.opt"]
`

// Engine is a Docker Engine that belongs to the environment. It shares no socket, configuration or data with a daemon
// of the host, and its containers end with the environment.
type Engine struct {
	env *Env
	// k3s is nil if the nodes run the emulator.
	k3s *K3sReleases
	// binaries contains dockerd, containerd, runc and the client.
	binaries string
	// dir contains sockets and configuration, data contains images and containers.
	dir, data string
	// cgroup is the parent of all containers. It is relative, so they stay within the limits of the caller.
	cgroup string
	// downloadCA is the CA of the hosts from which the nodes download.
	downloadCA []byte

	containerd, daemon *Process
	stopLogs           context.CancelFunc
}

// StartDocker starts an engine with the images that the docker provider needs. It requires root. Call it at most once.
// The nodes install the given releases of K3s, or the emulator if k3s is nil.
func (w *Env) StartDocker(ctx context.Context, k3s *K3sReleases) (*Engine, error) {
	binaries, err := dockerFile("engine")
	if err != nil {
		return nil, err
	}
	e := &Engine{env: w, k3s: k3s, binaries: binaries, dir: filepath.Join(w.Dir, "docker"), cgroup: "capk3s-" + rand.String(8)}
	for _, step := range []func(context.Context) error{e.prepare, e.startContainerd, e.startDaemon, e.createNetwork, e.followLogs, e.buildImages} {
		if err := step(ctx); err != nil {
			return nil, errors.Join(fmt.Errorf("starting Docker Engine: %w", err), e.Stop())
		}
	}
	return e, nil
}

// dockerFile returns the path of a file that test/binaries/debian.sh built.
func dockerFile(name string) (string, error) {
	cache, err := programs.CacheDir()
	if err != nil {
		return "", err
	}
	path := filepath.Join(cache, "docker", name)
	if _, err := os.Stat(path); err != nil {
		return "", fmt.Errorf(`%s is not in the cache: run "make test-docker"`, path)
	}
	return path, nil
}

func (e *Engine) path(name string) string { return filepath.Join(e.dir, name) }

func (e *Engine) socket() string { return e.path("docker.sock") }

// variables select this engine's binaries and socket, whatever the caller's variables and Docker contexts say.
func (e *Engine) variables() []string {
	return []string{
		"PATH=" + e.binaries + ":" + os.Getenv("PATH"), "DOCKER_HOST=unix://" + e.socket(), "DOCKER_CONFIG=" + e.path("client"),
		"DOCKER_CONTEXT=", "DOCKER_TLS=", "DOCKER_TLS_VERIFY=", "DOCKER_API_VERSION=", "DOCKER_BUILDKIT=0", "DOCKER_DEFAULT_PLATFORM=",
	}
}

func (e *Engine) prepare(context.Context) (err error) {
	// Without a key path, dockerd would write /etc/docker/key.json.
	daemonConfig := fmt.Sprintf(`{"deprecated-key-path": %q}`, e.path("key.json"))
	if err := writeFiles(e.dir, map[string][]byte{"daemon.json": []byte(daemonConfig), "containerd.toml": []byte(containerdConfig)}); err != nil {
		return err
	}
	if err := os.WriteFile(e.path("runc.sh"), runcWrapper, 0o700); err != nil { //nolint:gosec // It is executed.
		return fmt.Errorf("writing the wrapper of runc: %w", err)
	}
	parent := e.dir
	if e.k3s != nil {
		parent = "/var/tmp" // Real nodes are too large for memory, and an in-place update refuses a tmpfs.
	}
	if e.data, err = os.MkdirTemp(parent, "capk3s-docker-"); err != nil {
		return fmt.Errorf("creating the data directory: %w", err)
	}
	return nil
}

func (e *Engine) startContainerd(ctx context.Context) error {
	socket := e.path("containerd.sock")
	e.containerd = e.process("containerd", func(context.Context) error {
		_, err := os.Stat(socket)
		return err
	}, "--config="+e.path("containerd.toml"), "--address="+socket, "--root="+filepath.Join(e.data, "containerd"), "--state="+e.path("containerd"))
	return e.containerd.launch(ctx)
}

func (e *Engine) startDaemon(ctx context.Context) error {
	e.daemon = e.process("dockerd", func(ctx context.Context) error {
		_, err := e.Docker(ctx, "version")
		return err
	},
		"--config-file="+e.path("daemon.json"), "--host=unix://"+e.socket(), "--containerd="+e.path("containerd.sock"),
		"--data-root="+filepath.Join(e.data, "docker"), "--exec-root="+e.path("exec"), "--pidfile="+e.path("docker.pid"),
		"--bridge=none", "--iptables=false", "--ip6tables=false", "--exec-opt=native.cgroupdriver=cgroupfs", "--cgroup-parent="+e.cgroup,
		"--add-runtime=restricted="+e.path("runc.sh"), "--default-runtime=restricted")
	return e.daemon.launch(ctx)
}

func (e *Engine) process(name string, ready func(context.Context) error, args ...string) *Process {
	return &Process{
		Name: name, LogPath: filepath.Join(e.env.LogDir, "docker", name+".log"),
		path: filepath.Join(e.binaries, name), args: args, env: e.variables(), ready: ready,
	}
}

func (e *Engine) createNetwork(ctx context.Context) error {
	_, err := e.Docker(ctx, "network", "create", "--opt=com.docker.network.bridge.name="+Bridge,
		"--subnet="+Subnet.String(), "--gateway="+Subnet.Addr().Next().String(), "--ip-range="+containers.String(), DockerNetwork)
	return err
}

func (e *Engine) command(ctx context.Context, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, filepath.Join(e.binaries, "docker"), args...)
	cmd.Env = append(os.Environ(), e.variables()...)
	return cmd
}

// Docker runs the docker client and returns its standard output, without surrounding white space.
func (e *Engine) Docker(ctx context.Context, args ...string) (string, error) {
	var stderr bytes.Buffer
	cmd := e.command(ctx, args...)
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if err != nil {
		err = fmt.Errorf("docker %s: %w: %s", strings.Join(args, " "), err, stderr.Bytes())
	}
	return strings.TrimSpace(string(out)), err
}

// Stop removes all containers, stops the engine, and deletes its data and control groups.
func (e *Engine) Stop() error {
	var errs []error
	if e.stopLogs != nil {
		e.stopLogs()
	}
	if e.daemon != nil && e.daemon.Running() {
		errs = append(errs, e.removeContainers(context.Background()))
		e.daemon.Stop()
	}
	if e.containerd != nil {
		e.containerd.Stop()
	}
	return errors.Join(append(errs, os.RemoveAll(e.data), removeCgroups(e.cgroup))...)
}

func (e *Engine) removeContainers(ctx context.Context) error {
	ids, err := e.Docker(ctx, "ps", "--all", "--quiet")
	if err != nil || ids == "" {
		return err
	}
	_, err = e.Docker(ctx, append([]string{"rm", "--force", "--volumes"}, strings.Fields(ids)...)...)
	return err
}

// removeCgroups removes the control groups with the given name from all hierarchies, with their children. They
// would outlive the environment, because no namespace owns them.
func removeCgroups(name string) error {
	var dirs []string
	// The callback returns no error: other control groups may disappear during the walk.
	_ = filepath.WalkDir("/sys/fs/cgroup", func(path string, entry fs.DirEntry, err error) error {
		if err == nil && entry.IsDir() && strings.Contains(path+"/", "/"+name+"/") {
			dirs = append(dirs, path)
		}
		return nil
	})
	for _, dir := range slices.Backward(dirs) {
		if err := os.Remove(dir); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return fmt.Errorf("removing a control group: %w", err)
		}
	}
	return nil
}
