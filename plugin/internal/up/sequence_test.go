package up

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"

	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
	"github.com/capk3s/capk3s/plugin/internal/up/livecluster"
	"github.com/capk3s/capk3s/test/tier"
)

var (
	firstSeed = flag.Uint64("sequences.first-seed", 7, "the seed of the first random sequence")
	sequences = flag.Uint64("sequences.runs", 3, "the number of random sequences")
)

const stepsPerSequence = 14

// Two users, each with a directory of their own, compete for four hosts. With an even seed, they also use the same endpoint. The test is not
// parallel, because the providers and the Nodes are not in a namespace.
func TestSequences_KeepTheDataTheBackupsAndTheHostsApart(t *testing.T) {
	tier.Extended(t)
	for seed := *firstSeed; seed < *firstSeed+*sequences; seed++ {
		t.Run(fmt.Sprint("seed-", seed), func(t *testing.T) {
			w := newWorld(t, rand.New(rand.NewPCG(seed, 0)), seed%2 == 0)
			for range stepsPerSequence {
				w.step(w.users[w.random.IntN(4)/3])
				w.checkInvariants()
			}
			w.finish()
		})
	}
}

// step takes one of the actions that make sense in the user's situation.
func (w *world) step(u *user) {
	type action struct {
		weight int
		run    func(*user)
	}
	actions := []action{{1, w.toggleNetwork}}
	switch {
	case u.unfinished != "":
		actions = append(actions, action{6, w.resume}, action{1, w.down})
		if strings.Contains(u.unfinished, "--snapshot") {
			actions = append(actions, action{6, w.cancel})
		}
	case len(u.backups()) == 0:
		actions = append(actions, action{8, w.create})
	case !w.works(u):
		actions = append(actions, action{6, w.recover}, action{1, w.addHosts}, action{1, w.backUp}, action{1, w.down})
	default:
		actions = append(actions, action{3, w.addHosts}, action{1, w.backUp}, action{2, w.rotateToken}, action{2, w.replaceKey}, action{3, w.retireHost},
			action{1, w.deleteProvider}, action{3, w.loseServers}, action{1, w.recover}, action{1, w.down})
	}
	var weighted []func(*user)
	for _, a := range actions {
		weighted = append(weighted, slices.Repeat([]func(*user){a.run}, a.weight)...)
	}
	weighted[w.random.IntN(len(weighted))](u)
}

// someHosts returns a random command line with at least one server.
func (w *world) someHosts() string {
	var names []string
	for _, i := range w.random.Perm(len(w.hosts))[:1+w.random.IntN(3)] {
		names = append(names, fmt.Sprint("pi", i+1))
	}
	if len(names) == 2 {
		return "--servers " + names[0] + " --workers " + names[1]
	}
	return "--servers " + strings.Join(names, ",")
}

// disturb runs "up", and may interrupt it, or run a second command while it waits at a random line of its output.
func (w *world) disturb(u *user, arguments string) {
	line, backups := w.random.IntN(24), len(u.backups())
	var meanwhile func() (interrupt bool)
	switch w.random.IntN(3) {
	case 0:
		meanwhile = func() bool { return true }
	case 1:
		// Commands collide before the first server responds, and most often on the same hosts.
		line /= 3
		rival, hosts := w.users[min(1, w.random.IntN(3))], w.someHosts()
		if _, own, found := strings.Cut(arguments, "lab.yaml --servers "); found && !strings.Contains(own, " ") && w.random.IntN(3) > 0 {
			names := strings.Split(own, ",")
			slices.Reverse(names)
			hosts = "--servers " + strings.Join(names, ",")
		}
		meanwhile = func() bool {
			if rival == u || (len(rival.backups()) == 0 && w.mayCreate(rival)) {
				w.attemptCreation(rival, "-f ./lab.yaml "+hosts)
			}
			return false
		}
	}
	_, err := w.up(u, arguments, line, meanwhile)
	if isNew := len(u.backups()) > backups || u.unfinished != ""; isNew && err != nil && u.newestBackup().Unfinished() {
		u.unfinished = arguments
	} else if err == nil {
		u.unfinished = ""
	}
}

func (w *world) attemptCreation(u *user, arguments string) {
	backups := len(u.backups())
	if _, err := w.up(u, arguments, 0, nil); err != nil && len(u.backups()) > backups {
		u.unfinished = arguments
	}
}

// mayCreate returns false while the endpoint's other cluster is silent, because no command can know of that one.
func (w *world) mayCreate(u *user) bool {
	other := w.other(u)
	return other.endpoint != u.endpoint || !other.hasRun || w.works(other)
}

func (w *world) create(u *user) {
	if w.mayCreate(u) {
		w.disturb(u, "-f ./lab.yaml "+w.someHosts())
	}
}

func (w *world) resume(u *user) { w.disturb(u, u.unfinished) }

func (w *world) addHosts(u *user) {
	role := []string{"--servers", "--workers"}[w.random.IntN(2)]
	w.disturb(u, fmt.Sprintf("%s pi%d", role, 1+w.random.IntN(len(w.hosts))))
}

func (w *world) backUp(u *user) { _, _ = w.up(u, "", 0, nil) }

func (w *world) cancel(u *user) {
	if _, err := w.up(u, "--cancel-recovery", 0, nil); err == nil {
		u.unfinished = ""
	}
}

// rotateToken also follows the advice of "token rotate".
func (w *world) rotateToken(u *user) {
	w.log("%s rotates the token", u)
	secret := &corev1.Secret{Namespace: u.namespace, Name: "lab-token"}
	require.NoError(w.t, livecluster.MergePatch(w.t.Context(), env.Client, secret, `{"stringData":{"value":"token-%d"}}`, w.random.Uint32()))
	u.verifyToken(secret)
	w.backUp(u)
}

func (w *world) replaceKey(u *user) {
	if env.Client.Get(w.t.Context(), u.key("lab-ssh-key"), &corev1.Secret{}) == nil {
		w.log("%s deletes the Secret with the SSH key", u)
		u.deleteSecret("lab-ssh-key")
	}
	w.disturb(u, u.allHosts())
}

func (w *world) deleteProvider(u *user) {
	component := []string{certManager, coreProvider}[w.random.IntN(2)]
	w.log("%s deletes the namespace of %s", u, component)
	require.NoError(w.t, w.clusterctl.deleteNamespace(w.t.Context(), component))
	// The model's own writes need Cluster API's webhook.
	for _, h := range w.hosts {
		h.reconnect()
	}
	output, err := w.up(u, u.allHosts(), 0, nil)
	require.NoError(w.t, err, output)
	installed, err := w.clusterctl.inventory(w.t.Context())
	require.NoError(w.t, err)
	require.Len(w.t, installed, 4, "Cluster API and the three K3s providers")
}

// retireHost deletes a spare or a worker, and acts as the provider, which may fail to reach that host.
func (w *world) retireHost(u *user) {
	for _, object := range u.liveHosts() {
		h, isWorker := w.host(object.Name), object.Spec.Pool == "lab-workers"
		if h.claim() != "" && !isWorker {
			continue
		}
		w.log("%s retires %s", u, h.name)
		if isWorker {
			replicas := u.replicas()
			u.scale(int(replicas[0]), max(0, int(replicas[1])-1))
		}
		if h.isReachable() && w.random.IntN(2) == 0 {
			w.erase(h)
			_, refused := hostops.Leave(h, u.publicKeyIn(object.Spec.SecretName))
			require.Nil(w.t, refused)
		}
		u.deleteHost(object.Name)
		u.deleteMachine("joined-" + object.Name)
		return
	}
}

// loseServers stops the servers, or reinstalls them.
func (w *world) loseServers(u *user) {
	reinstall := w.random.IntN(2) == 0
	w.log("%s loses the servers (reinstalled: %t)", u, reinstall)
	for _, h := range w.hosts {
		if w.ownerOf(h) == u && h.isServer() {
			h.Write("/test/state", "inactive\n")
			if reinstall {
				w.reinstall(h)
			}
		}
	}
}

func (w *world) recover(u *user) {
	snapshot := u.newestSnapshot()
	if snapshot == "" {
		return
	}
	arguments := "--snapshot " + snapshot
	if w.random.IntN(2) == 0 {
		arguments += " " + w.someHosts()
	}
	if w.random.IntN(3) > 0 {
		arguments += " --erase-hosts"
	}
	w.disturb(u, arguments)
}

func (w *world) toggleNetwork(*user) {
	h := w.hosts[w.random.IntN(len(w.hosts))]
	if !h.isReachable() {
		w.log("%s returns", h.name)
		h.reconnect()
		return
	}
	w.log("%s is unreachable over SSH", h.name)
	h.disconnect()
}

func (w *world) down(u *user) {
	if w.random.IntN(4) == 0 {
		w.log("%s declines down", u)
		_, err := u.executeWith(w.downCommand(u), "", "n\n", func(string) bool { return false })
		require.Error(w.t, err)
		return
	}
	_ = w.remove(u)
}

// remove runs "down", and follows its advice. It returns the command's error.
func (w *world) remove(u *user) error {
	w.log("%s runs down", u)
	w.consent(u)
	output, err := u.executeWith(w.downCommand(u), "", "y\n", func(string) bool { return false })
	w.log("  %v", err)
	for _, h := range w.hosts {
		if h.isReachable() || err == nil {
			require.Empty(w.t, w.keysOf(u, h), "a key stays on %s after down:\n%s", h.name, output)
			require.NotEqual(w.t, u, w.ownerOf(h), "data stays on %s after down:\n%s", h.name, output)
		}
	}
	if err != nil {
		require.NotContains(w.t, output, "rm -f")
		u.unfinished = ""
		return fmt.Errorf("%w: %s", err, output)
	}
	files, err := filepath.Glob(u.path("lab-????????-??????.*"))
	require.NoError(w.t, err)
	for _, file := range append(files, u.path("lab.kubeconfig")) {
		require.NoError(w.t, os.RemoveAll(file))
	}
	w.startOver(u)
	return nil
}

// finish requires that each recovery can end, that the newest files recover each cluster that works, and that "down"
// then leaves all hosts unused.
func (w *world) finish() {
	for _, h := range w.hosts {
		h.reconnect()
	}
	for _, u := range w.users {
		if strings.Contains(u.unfinished, "--snapshot") {
			if w.cancel(u); u.unfinished != "" {
				output, err := w.up(u, u.unfinished, 0, nil)
				require.NoError(w.t, err, "the recovery can be neither canceled nor finished:\n%s", output)
				u.unfinished = ""
			}
			w.checkInvariants()
		}
		if u.unfinished == "" && len(u.backups()) > 0 && w.works(u) {
			output, err := w.up(u, "", 0, nil)
			require.NoError(w.t, err, output)
			token := u.token()
			w.loseServers(u)
			recovery := "--snapshot " + u.newestSnapshot()
			output, err = w.up(u, recovery, 0, nil)
			w.checkInvariants()
			if err != nil {
				output, err = w.up(u, recovery+" --erase-hosts", 0, nil)
			}
			require.NoError(w.t, err, "the newest files cannot recover the cluster:\n%s", output)
			require.Equal(w.t, token, u.token())
			w.checkInvariants()
		}
		if len(u.backups()) > 0 {
			require.NoError(w.t, w.remove(u))
			w.checkInvariants()
		}
	}
	for _, h := range w.hosts {
		require.Equal(w.t, w.userKey.Line, h.Read(authorizedKeys), h.name)
		require.NoDirExists(w.t, h.Path(hostops.OwnDirectory), h.name)
	}
}
