package preflight

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/plugin/internal/output"
	"github.com/capk3s/capk3s/plugin/internal/up/access"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
)

// QuorumRunbook says how to recover from the loss of etcd's quorum.
const QuorumRunbook = "https://github.com/capk3s/capk3s/blob/main/docs/disaster-recovery.md#recover-from-quorum-loss"

const silentEndpointGuide = "https://github.com/capk3s/capk3s/blob/main/docs/self-management.md#if-the-endpoint-is-silent"

// serverState is what a login reveals about a server. Each state includes the previous one.
type serverState int

const (
	unreachable serverState = iota
	withoutData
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
	LostQuorum
	// serversAway means that no reachable server has data, but the others may have.
	serversAway
	LostServers
)

// HasWorkingServer reports whether the API works on a server, so that the cluster needs no recovery.
func (f Fault) HasWorkingServer() bool { return f == networkFault || f == missingEndpoint }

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
}

func (s survey) diagnose() Diagnosis {
	names := func(states ...serverState) string {
		var all []string
		for _, state := range states {
			all = append(all, s.servers[state]...)
		}
		return strings.Join(all, ", ")
	}
	resetEtcd := "If most servers are lost for good, reset etcd on a remaining one, which keeps its data: " + QuorumRunbook
	switch {
	case names(reachesEndpoint) != "":
		return Diagnosis{networkFault, fmt.Sprintf("The cluster works: %s can reach the endpoint. Check the route, the VPN and the firewalls between this "+
			"computer and %s", names(reachesEndpoint), s.endpoint)}
	case names(ready) != "":
		return Diagnosis{missingEndpoint, fmt.Sprintf("The API works on %s, but nothing serves the endpoint %s. Check kube-vip or your load balancer. On a "+
			"server, run: sudo k3s kubectl get pods --namespace kube-system", names(ready), s.endpoint)}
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
	}
	return Diagnosis{LostServers, fmt.Sprintf("The servers are lost: the cluster's data is no longer on %s. To recover the cluster, run: clusterctl k3s up %s",
		names(withoutData), output.ShellWords(s.cluster, "--snapshot", cmp.Or(s.snapshot, "SNAPSHOT")))}
}

// Diagnose logs in to the servers of the command line and of the backup. newestSnapshot is the file to suggest for a recovery, or "".
func Diagnose(ctx context.Context, b *files.Blueprint, servers access.Hosts, logins *access.Client, newestSnapshot string) Diagnosis {
	s := survey{cluster: b.Cluster.Name, endpoint: k3s.EndpointOf(b.Cluster), servers: map[serverState][]string{}, snapshot: newestSnapshot}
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
	errs := access.ErrorsOnEach(servers, func(h *access.Host) (err error) {
		states[slices.Index(servers, h)], err = stateOf(ctx, b, h)
		return err
	})
	for i, h := range servers {
		if errs[i] != nil {
			away(h.Name, errs[i])
			continue
		}
		s.servers[states[i]] = append(s.servers[states[i]], h.Name)
	}
	return s.diagnose()
}

func stateOf(ctx context.Context, b *files.Blueprint, h *access.Host) (serverState, error) {
	if err := h.Inspect(ctx); err != nil {
		return unreachable, err
	}
	if h.HasPrevious && len(h.Attempts) > 0 {
		return unreachable, errors.New("a recovery has set its data aside. Cancel that recovery from the directory in which it ran")
	}
	if !h.BelongsTo(b) || h.HasAttempt() {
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
