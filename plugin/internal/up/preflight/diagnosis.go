package preflight

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
	"github.com/capk3s/capk3s/internal/text"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/plugin/internal/output"
	"github.com/capk3s/capk3s/plugin/internal/up/access"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
)

// QuorumRunbook says how to recover from the loss of etcd's quorum.
const QuorumRunbook = "https://github.com/capk3s/capk3s/blob/main/docs/disaster-recovery.md#recover-from-quorum-loss"

const silentEndpointGuide = "https://github.com/capk3s/capk3s/blob/main/docs/self-management.md#if-the-endpoint-is-silent"

// serverState is what a login reveals about a server. From stopped on, each state includes the previous one.
type serverState int

const (
	unreachable serverState = iota
	withoutData
	// reinstalled means that the host has no claim, but its data directory still has the cluster's database.
	reinstalled
	// unmounted means that the disk with the data directory is missing. A K3s that runs there does not have the cluster's data.
	unmounted
	stopped
	// running means that K3s runs, but its API is not ready.
	running
	ready
	reachesEndpoint
)

// Fault is why the endpoint is silent.
type Fault int

// These are the faults, from the least to the most severe.
const (
	networkFault Fault = iota
	missingEndpoint
	StoppedK3s
	unmountedDisk
	LostQuorum
	// serversAway means that no reachable server has data, but the others may have.
	serversAway
	// survivingDisk means that the servers need a recovery, but one still has its data directory.
	survivingDisk
	LostServers
)

// HasWorkingServer reports whether the API works on a server, so that the cluster needs no recovery.
func (f Fault) HasWorkingServer() bool { return f == networkFault || f == missingEndpoint }

// MayBeRepaired reports whether a reachable server can work again with its own data, after the step that the advice names.
func (f Fault) MayBeRepaired() bool { return f == StoppedK3s || f == unmountedDisk || f == LostQuorum }

// Diagnosis has a fault, and sentences that begin with the step that loses nothing.
type Diagnosis struct {
	Fault  Fault
	Advice string
}

// survey is the input of a diagnosis.
type survey struct {
	cluster  string
	endpoint k3s.Endpoint
	servers  map[serverState][]string

	// loginErrors has the cause for each unreachable server. snapshot is the newest copy of one, or "".
	loginErrors []string
	snapshot    string

	// dataDir is the servers' data directory. obstacles has the results of [obstacleOn].
	dataDir   string
	obstacles []string
}

// diagnose prefers the advice for an obstacle, because neither a start of K3s nor a reset of etcd would remove it.
func (s survey) diagnose() Diagnosis {
	found := s.judgeStates()
	if len(s.obstacles) > 0 && found.Fault != networkFault {
		found.Advice = strings.Join(s.obstacles, "\n")
	}
	return found
}

func (s survey) judgeStates() Diagnosis {
	names := func(states ...serverState) string {
		var all []string
		for _, state := range states {
			all = append(all, s.servers[state]...)
		}
		return strings.Join(all, ", ")
	}
	resetEtcd := "If most servers are lost for good, reset etcd on a remaining one, which keeps its data: " + QuorumRunbook
	recovery := "clusterctl k3s up " + output.ShellWords(s.cluster, "--snapshot", cmp.Or(s.snapshot, "SNAPSHOT"))
	switch {
	case names(reachesEndpoint) != "":
		return Diagnosis{networkFault, fmt.Sprintf("The cluster works: %s can reach the endpoint. Check the route, the VPN and the firewalls between this "+
			"computer and %s", names(reachesEndpoint), s.endpoint)}
	case names(ready) != "":
		return Diagnosis{missingEndpoint, fmt.Sprintf("The API works on %s, but nothing serves the endpoint %s. Check kube-vip or your load balancer. On a "+
			"server, run: sudo k3s kubectl get pods --namespace kube-system", names(ready), s.endpoint)}
	case names(unmounted) != "":
		return Diagnosis{Fault: unmountedDisk} // Each of these servers has an obstacle.
	case names(stopped) != "":
		const isStopped = "K3s is stopped on %s, and the data is there. On each, run: sudo systemctl enable --now k3s. %s"
		return Diagnosis{StoppedK3s, fmt.Sprintf(isStopped, names(stopped), resetEtcd)}
	case names(running) != "" && names(unreachable) != "":
		return Diagnosis{LostQuorum, fmt.Sprintf("K3s runs on %s, but etcd has no quorum. First restore the power or the network of %s. %s",
			names(running), names(unreachable), resetEtcd)}
	case names(running) != "":
		return Diagnosis{LostQuorum, fmt.Sprintf("K3s runs on %s, but its API is not ready: it is starting or failing, or etcd has no quorum. "+
			"For the cause, run there: sudo journalctl -u k3s. %s", names(running), resetEtcd)}
	case names(unreachable) != "":
		return Diagnosis{serversAway, fmt.Sprintf("These servers may still have the data, but cannot be checked. First check their power, and this computer's "+
			"network or VPN. See %s\n%s", silentEndpointGuide, strings.Join(s.loginErrors, "\n"))}
	case names(reinstalled) != "":
		const hasSurvived = "K3s is no longer installed on %s, but %s still has the cluster's data. Keep those files: a recovery sets them aside, and keeps " +
			"the volumes. Add all hosts with --servers and --workers to this command: %s"
		return Diagnosis{survivingDisk, fmt.Sprintf(hasSurvived, names(reinstalled), s.dataDir, recovery)}
	}
	const areLost = "The servers are lost: the cluster's data is no longer on %s. If a disk with %s has survived, first mount it again. " +
		"To recover the cluster, run: %s"
	return Diagnosis{LostServers, fmt.Sprintf(areLost, names(withoutData), s.dataDir, recovery)}
}

// obstacleOn returns the cause and the remedy if the host itself keeps a server from working, and otherwise "".
func obstacleOn(host string, state serverState, data hostops.DataDirectory) string {
	switch {
	case state == unmounted:
		const isAway = "The data of %s is away, because the disk for %s is not mounted. Stop K3s there if it runs, mount the disk, and run this command again. " +
			"If the disk is broken, see %s"
		return fmt.Sprintf(isAway, host, data.MissingMount, silentEndpointGuide)
	case state < stopped:
		return ""
	case data.ValidFrom.After(data.Now):
		const notYetValid = "K3s' certificates on %s are not yet valid: they begin at %s, and the host's clock shows %s. If that clock is behind, correct it. " +
			"If it was ahead earlier, renew the certificates: %s"
		return fmt.Sprintf(notYetValid, host, text.Time(data.ValidFrom), text.Time(data.Now), access.WrongClockProcedure)
	case data.IsFull && state < ready:
		const isFull = "The disk with K3s' data directory is full on %s. Free at least 1 GiB there, without deleting server/db or storage, " +
			"and run: sudo systemctl restart k3s"
		return fmt.Sprintf(isFull, host)
	}
	return ""
}

// Diagnose logs in to the servers of the command line and of the backup. newestSnapshot is the file to suggest for a recovery, or "".
func Diagnose(ctx context.Context, b *files.Blueprint, servers access.Hosts, logins *access.Client, newestSnapshot string) Diagnosis {
	s := survey{
		cluster: b.Cluster.Name, endpoint: k3s.EndpointOf(b.Cluster), servers: map[serverState][]string{}, snapshot: newestSnapshot,
		dataDir: b.ServerConfig().DataDir(),
	}
	away := func(name string, err error) {
		s.servers[unreachable] = append(s.servers[unreachable], name)
		s.loginErrors = append(s.loginErrors, fmt.Sprintf("host %s: %v", name, err))
	}
	servers = slices.Clone(servers)
	for _, object := range b.Hosts {
		isNamed := slices.ContainsFunc(servers, func(h *access.Host) bool { return h.Spec.Address == object.Spec.Address })
		if isNamed || object.Spec.Pool != b.ServerPool() {
			continue
		}
		h, err := logins.HostOf(b, object)
		if err != nil {
			away(object.Name, err)
			continue
		}
		defer h.Disconnect()
		servers = append(servers, h)
	}
	states := make([]serverState, len(servers))
	directories := make([]hostops.DataDirectory, len(servers))
	errs := access.ErrorsOnEach(servers, func(h *access.Host) (err error) {
		i := slices.Index(servers, h)
		if directories[i], err = h.Shell().ExamineData(ctx, s.dataDir); err == nil {
			states[i], err = stateOf(ctx, b, h, directories[i])
		}
		return err
	})
	for i, h := range servers {
		if errs[i] != nil {
			away(h.Name, errs[i])
			continue
		}
		s.servers[states[i]] = append(s.servers[states[i]], h.Name)
		if obstacle := obstacleOn(h.Name, states[i], directories[i]); obstacle != "" {
			s.obstacles = append(s.obstacles, obstacle)
		}
	}
	return s.diagnose()
}

func stateOf(ctx context.Context, b *files.Blueprint, h *access.Host, data hostops.DataDirectory) (serverState, error) {
	if err := h.Inspect(ctx); err != nil {
		return unreachable, err
	}
	if h.HasPrevious && len(h.Attempts) > 0 {
		return unreachable, errors.New("a recovery has set its data aside. Cancel that recovery from the directory in which it ran")
	}
	hasOwnData := b.SharesRoot(data.ServerCA) && (data.HasDatabase || k3s.UsesDatastore(b.ServerSpec()))
	// Without its disk, a host has no CA, so only its assignment shows that an unknown claim is not a newer one of this cluster.
	isOfOtherCluster := h.Report.Claim != "" && !h.BelongsTo(b) && h.Membership.ClusterID != "" && h.Membership.ClusterID != b.ID()
	switch {
	case isOfOtherCluster, h.HasAttempt():
		return withoutData, nil
	case data.MissingMount != "" && !hasOwnData:
		return unmounted, nil
	case h.Report.Claim == "" && hasOwnData && data.HasDatabase:
		return reinstalled, nil
	case !h.BelongsTo(b):
		return withoutData, nil
	}
	found, err := h.Shell().Diagnose(ctx, k3s.EndpointOf(b.Cluster).URL())
	switch {
	case err != nil:
		return unreachable, err
	case found.ReachesEndpoint:
		return reachesEndpoint, nil
	case found.IsReady:
		return ready, nil
	case !found.HasDatabase && !k3s.UsesDatastore(b.ServerSpec()):
		return withoutData, nil
	case found.IsRunning:
		return running, nil
	}
	return stopped, nil
}
