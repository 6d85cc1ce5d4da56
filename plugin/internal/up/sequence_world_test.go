package up

import (
	"context"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	clusterctlv1 "sigs.k8s.io/cluster-api/cmd/clusterctl/api/v1alpha3"
	"sigs.k8s.io/controller-runtime/pkg/client"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/existinghosts/claim"
	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/refusal"
	"github.com/capk3s/capk3s/plugin/internal/cli"
	"github.com/capk3s/capk3s/plugin/internal/etcdsnapshot"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
	"github.com/capk3s/capk3s/plugin/internal/up/livecluster"
	"github.com/capk3s/capk3s/test/taskhost"
)

// world is the model of the random sequences. The hosts run the real scripts. The model adds what K3s and the providers would do.
type world struct {
	*network
	t          *testing.T
	random     *rand.Rand
	clusterctl *clusterctlStandIn
	users      []*user
	hosts      []*worldHost

	// volumes maps the content of each volume that must still exist to its host.
	volumes map[string]*worldHost
}

// user has a directory, and at most one cluster, which has a namespace of its own.
type user struct {
	*site
	name, endpoint string

	// unfinished has the arguments of a creation or recovery that has written its backup, and failed.
	unfinished string

	// hasRun is true once the cluster's API was reachable. keys has all SSH keys that its backups or its Secret ever had.
	hasRun bool
	keys   []string
}

func (u *user) String() string { return u.name }

type worldHost struct {
	*taskhost.Host
	w             *world
	name, address string

	// route is the address of its SSH server.
	route string
}

const modelSystemctl = `#!/bin/sh
case $* in
"is-active k3s") cat /test/state ;;
stop\ k3s) echo inactive >/test/state ;;
start*\ k3s | *enable\ --now*\ k3s) echo active >/test/state ;;
esac
`

func newWorld(t *testing.T, random *rand.Rand, sharesEndpoint bool) *world {
	first := newSite(t, 4)
	w := &world{network: first.network, t: t, random: random, clusterctl: first.withClusterctl(), volumes: map[string]*worldHost{}}
	w.users = []*user{{site: first, name: "A", endpoint: "192.0.2.10"}, {site: first.copy(), name: "B", endpoint: "192.0.2.10"}}
	second := w.users[1]
	second.namespace = env.Namespace(t)
	if !sharesEndpoint {
		second.endpoint = "192.0.2.20"
		second.editManifest("192.0.2.10", second.endpoint)
		require.NoError(t, os.Rename(second.path("edited.yaml"), second.path("lab.yaml")))
	}
	for i, sandbox := range first.hosts {
		h := &worldHost{Host: sandbox, w: w, name: fmt.Sprint("pi", i+1), address: fmt.Sprintf("192.0.2.1%d:22", i+1)}
		route, _ := w.routes.Load(h.address)
		h.route = route.(string)
		h.Write("/test/bin/systemctl", modelSystemctl)
		w.hosts = append(w.hosts, h)
	}
	return w
}

func (w *world) log(format string, args ...any) {
	w.t.Helper()
	w.t.Logf(format, args...)
}

func (w *world) other(u *user) *user { return w.users[1-slices.Index(w.users, u)] }

func (w *world) host(name string) *worldHost {
	return w.hosts[slices.IndexFunc(w.hosts, func(h *worldHost) bool { return h.name == name })]
}

// startOver prepares the user's next cluster.
func (w *world) startOver(u *user) {
	u.namespace = env.Namespace(w.t)
	u.unfinished, u.hasRun, u.keys = "", false, nil
	if !w.other(u).hasRun && len(w.other(u).backups()) == 0 {
		require.NoError(w.t, w.clusterctl.uninstall(w.t.Context()))
	}
}

func (h *worldHost) read(path string) string {
	content, _ := os.ReadFile(h.Path(path)) // A missing file is empty.
	return strings.TrimSpace(string(content))
}

func (h *worldHost) claim() string { return h.read(claimFile) }

func (h *worldHost) isServer() bool { return h.read(databaseFile) != "" }

func (h *worldHost) isReachable() bool {
	_, found := h.w.routes.Load(h.address)
	return found
}

func (h *worldHost) disconnect() { h.w.routes.Delete(h.address) }

func (h *worldHost) reconnect() { h.w.routes.Store(h.address, h.route) }

// Run implements [hostops.Login].
func (h *worldHost) Run(script string) (string, *refusal.Error) {
	var output strings.Builder
	require.NoError(h.w.t, h.Exec(h.w.t.Context(), []string{"sh", "-s"}, strings.NewReader(script), &output, io.Discard))
	return output.String(), nil
}

// RunAsUser implements [hostops.Login].
func (h *worldHost) RunAsUser(script string) (string, *refusal.Error) { return h.Run(script) }

// ownerOf returns the user whose cluster has claimed a host, or nil.
func (w *world) ownerOf(h *worldHost) *user {
	for _, u := range w.users {
		if h.claim() != "" && strings.HasPrefix(h.read("/var/lib/cluster-api-k3s/owner"), u.namespace+"/") {
			return u
		}
	}
	return nil
}

// runningServer returns a server of the user's cluster whose K3s runs, or nil.
func (w *world) runningServer(u *user) *worldHost {
	for _, h := range w.hosts {
		if w.ownerOf(h) == u && h.isServer() && h.read("/test/state") == "active" {
			return h
		}
	}
	return nil
}

func (w *world) works(u *user) bool { return w.runningServer(u) != nil }

func (w *world) systems(u *user) systems {
	s := u.systems()
	s.clusterctl = w.clusterctl.run
	s.serverCA = func(_ context.Context, endpoint k3s.Endpoint) []byte {
		for _, owner := range w.users {
			if h := w.runningServer(owner); h != nil && owner.endpoint == endpoint.Host {
				return []byte(h.read(serverCAFile))
			}
		}
		return nil
	}
	return s
}

func (w *world) downCommand(u *user) func(*cli.Env) *cobra.Command {
	return (&teardown{systems: w.systems(u)}).command
}

// up calls meanwhile, which may be nil, at a line of the command's output. It interrupts a command that waits for the user.
func (w *world) up(u *user, arguments string, line int, meanwhile func() (interrupt bool)) (string, error) {
	w.log("%s runs up %s", u, strings.ReplaceAll(arguments, u.directory, "."))
	var printed, waits int
	output, err := u.executeWith((&run{systems: w.systems(u)}).command, arguments, "", func(text string) bool {
		w.react(u, text)
		if strings.Contains(text, "Waiting for all hosts to join: ") {
			waits++
		}
		require.NotContains(w.t, text, "The last attempt failed")
		if printed++; printed == line+1 && meanwhile != nil {
			w.log("  disturbed at: %s", strings.TrimSpace(text))
			return meanwhile()
		}
		return waits > 2
	})
	w.log("  %.200v", err)
	w.observe(u)
	if err == nil && strings.Contains(output, "enough to recover it") {
		w.checkNewestFiles(u)
	}
	return output, err
}

// react does what K3s and the providers would have done when the command prints a text.
func (w *world) react(u *user, text string) {
	switch {
	case strings.Contains(text, "Started the first server"), strings.Contains(text, "Waiting for the API"):
		w.observe(u)
	case strings.Contains(text, "The API is reachable"):
		u.hasRun = true
	case strings.Contains(text, "Deleting the stale objects"):
		w.registerNodes(u)
	case strings.Contains(text, "Waiting for all hosts"):
		w.actAsProviders(u)
	case strings.Contains(text, "Writing a backup"):
		for _, h := range w.hosts {
			if w.ownerOf(h) == u && h.isServer() {
				h.Write("/test/snapshot", u.snapshot())
				h.Write(taskhost.DataDir+"/server/token", u.token()+"\n")
			}
		}
	}
}

// observe notes the cluster's keys, and gives each started host a volume. A restored server takes its CA from the snapshot.
func (w *world) observe(u *user) {
	if len(u.backups()) == 0 {
		return
	}
	b, stored := u.newestBackup(), &corev1.Secret{}
	u.keys = append(u.keys, b.PublicKey())
	if env.Client.Get(w.t.Context(), u.key("lab-ssh-key"), stored) == nil {
		u.keys = append(u.keys, files.PublicKeyOf(stored.Data[infrav1.PrivateKeyKey]))
	}
	for _, h := range w.hosts {
		if w.ownerOf(h) != u || !files.Exists(h.Path("/etc/cluster-api/k3s/done")) {
			continue
		}
		if h.read(serverCAFile) == "" {
			h.Write(serverCAFile, string(b.ServerCA()))
		}
		// A cancellation may erase the restored server.
		if h.read(volumeFile) == "" && h.read(hostops.OwnDirectory+"/attempts") == "" {
			content := fmt.Sprintf("%s %s", u.namespace, h.claim())
			h.Write(volumeFile, content)
			w.volumes[content] = h
		}
	}
}

// consent allows the loss of all volumes that the user's cluster has now. Only "down" has it.
func (w *world) consent(u *user) {
	for content := range w.volumes {
		if strings.HasPrefix(content, u.namespace+" ") {
			delete(w.volumes, content)
		}
	}
}

func (w *world) erase(h *worldHost) {
	delete(w.volumes, h.read(volumeFile))
	if id := h.claim(); id != "" {
		_, _ = h.Run(hostops.Cleanup(id))
		require.Empty(w.t, h.claim())
	}
}

func (w *world) reinstall(h *worldHost) {
	w.erase(h)
	h.Host.Run("rm", "-rf", hostops.OwnDirectory, "/var/lib/cluster-api-k3s-volumes", taskhost.DataDir)
	h.Write(authorizedKeys, w.userKey.Line)
}

func (w *world) registerNodes(u *user) {
	for _, h := range w.hosts {
		if w.ownerOf(h) != u {
			continue
		}
		node := &corev1.Node{Name: claim.NodeName(h.name, h.claim()), Spec: corev1.NodeSpec{ProviderID: h.claim()}}
		if h.read(files.RecoveryDropIn) != "" {
			node.Spec.Taints = []corev1.Taint{{Key: files.RecoveryTaint, Effect: corev1.TaintEffectNoSchedule}}
		}
		require.NoError(w.t, client.IgnoreAlreadyExists(env.Client.Create(w.t.Context(), node)))
	}
}

// actAsProviders cleans the released hosts, and joins the hosts that get a Machine. The provider's own key must log in for that.
func (w *world) actAsProviders(u *user) {
	for _, object := range u.liveHosts() {
		if h, recorded := w.host(object.Name), claim.Of(&object); h.isReachable() && recorded.Phase == claim.Released && recorded.ID == h.claim() {
			_, _ = h.Run(hostops.CleanupReleased(u.namespace, recorded))
			require.Empty(w.t, h.claim())
		}
	}
	u.actAsProviders()
	for _, object := range u.liveHosts() {
		h := w.host(object.Name)
		if object.Status.State != infrav1.HostClaimed || h.claim() != "" || !h.isReachable() || !w.accepts(h, u.publicKeyIn(object.Spec.SecretName)) {
			continue
		}
		u.join(slices.Index(w.hosts, h)+1, u.secret("lab-ca")[corev1.TLSCertKey])
		h.Write(claimFile, fmt.Sprintf("k3s-ssh://%016x%016x\n", w.random.Uint64(), 0))
		h.Write("/var/lib/cluster-api-k3s/owner", u.namespace+"/"+object.Status.Machine+"\n")
		h.Write("/etc/cluster-api/k3s/done", "")
		h.Write("/test/state", "active\n")
		if object.Spec.Pool == "lab-workers" {
			h.Remove(databaseFile)
			u.deleteMachine(object.Status.Machine)
			u.createWorker(object.Status.Machine, h.name, h.claim())
		} else {
			h.Write(databaseFile, h.claim())
		}
	}
	u.actAsProviders()
	for _, h := range w.hosts {
		if w.ownerOf(h) == u {
			_, _ = h.Run(hostops.ReturnVolumes(h.claim(), []string{filepath.Dir(volumeFile)}))
		}
	}
}

func (w *world) accepts(h *worldHost, key string) bool {
	return strings.Contains(h.read(authorizedKeys), key)
}

func (w *world) keysOf(u *user, h *worldHost) []string {
	return slices.DeleteFunc(slices.Clone(u.keys), func(key string) bool { return !w.accepts(h, key) })
}

// checkInvariants holds after each step, also after an interruption.
func (w *world) checkInvariants() {
	for content, h := range w.volumes {
		require.True(w.t, w.users[0].hasContent(slices.Index(w.hosts, h)+1, content), "the volume of %s was erased without consent", h.name)
	}
	a, b := w.users[0], w.users[1]
	require.False(w.t, a.endpoint == b.endpoint && w.works(a) && w.works(b), "two clusters run at one endpoint")
	for _, u := range w.users {
		other := w.other(u)
		for _, file := range u.backups() {
			require.Equal(w.t, u.newestBackup().ID(), u.readBackup(file).ID(), "%s has two sets of keys", u)
		}
		for _, h := range w.hosts {
			if owner := w.ownerOf(h); owner == u {
				require.Empty(w.t, w.keysOf(other, h), "%s has data of %s, and a key of %s", h.name, u, other)
				isKnown := h.read(serverCAFile) == "" || u.newestBackup().HasServerCA([]byte(h.read(serverCAFile)))
				require.True(w.t, isKnown, "the newest backup of %s lacks the CA of %s", u, h.name)
			}
			isShared := u.hasRun && other.hasRun && len(w.keysOf(u, h)) > 0 && len(w.keysOf(other, h)) > 0
			require.False(w.t, isShared, "two clusters share %s", h.name)
		}
	}
}

// checkNewestFiles requires that the newest backup has the running cluster's token, and opens its snapshot. Each of its keys must log in.
func (w *world) checkNewestFiles(u *user) {
	b := u.newestBackup()
	require.Equal(w.t, u.token(), b.ServerToken(w.t.Context()))
	directory := u.clusterFiles()
	defer directory.Close()
	snapshot, err := directory.TemporaryFile(func(to io.Writer) error {
		return directory.Vault.Decrypt(w.t.Context(), files.SnapshotBeside(b.File), to, io.Discard)
	})
	require.NoError(w.t, err)
	content, err := etcdsnapshot.Read(snapshot)
	require.NoError(w.t, err)
	require.NotNil(w.t, content.Open(u.token()), "the newest backup's token does not open its snapshot")
	for _, object := range b.Hosts {
		h, key := w.host(object.Name), files.PublicKeyOf(b.Data(object.Spec.SecretName, infrav1.PrivateKeyKey))
		require.True(w.t, w.ownerOf(h) != u || w.accepts(h, key), "the key in the newest backup does not log in to %s", h.name)
	}
}

func (u *user) newestSnapshot() string { return u.clusterFiles().NewestSnapshot() }

func (u *user) liveHosts() []infrav1.KThreesSSHHost {
	hosts := &infrav1.KThreesSSHHostList{}
	require.NoError(u.t, env.Client.List(u.t.Context(), hosts, client.InNamespace(u.namespace)))
	return hosts.Items
}

// allHosts returns the command line with the hosts of the running cluster.
func (u *user) allHosts() (arguments string) {
	for _, object := range u.liveHosts() {
		arguments += fmt.Sprintf(" --%s %s", strings.TrimPrefix(object.Spec.Pool, "lab-"), object.Name)
	}
	return strings.TrimSpace(arguments)
}

func (u *user) deleteMachine(name string) {
	machine := &clusterv1.Machine{Namespace: u.namespace, Name: name}
	err := livecluster.MergePatch(u.t.Context(), env.Client, machine, `{"metadata":{"annotations":{%q:""}}}`, clusterctlv1.DeleteForMoveAnnotation)
	if err == nil {
		err = env.Client.Delete(u.t.Context(), machine)
	}
	require.NoError(u.t, client.IgnoreNotFound(err))
	require.NoError(u.t, client.IgnoreNotFound(env.Client.Delete(u.t.Context(), &infrav1.KThreesSSHMachine{Namespace: u.namespace, Name: name})))
}
