package recovery

import (
	"fmt"
	"slices"

	"github.com/capk3s/capk3s/plugin/internal/up/files"
)

// Request is the input of a new attempt, beside the [State].
type Request struct {
	// Workers has the claims of the workers that have a Machine in the snapshot's backup.
	Workers []string

	// EndpointHost is the server whose own address is the endpoint, or empty.
	EndpointHost string

	// Replicas is the number of servers in the backup. It is zero if the command line names the hosts, which then decide.
	Replicas int

	// EraseHosts is the user's consent to erase the previous servers.
	EraseHosts bool
}

// Decision is the plan of a new attempt.
type Decision struct {
	FirstHost string

	// Replaced has the hosts that get a new Machine, although they have data of the cluster.
	Replaced []string

	Replicas int
}

// Begin plans a new attempt, or returns a refusal.
func Begin(s State, r Request) (Decision, *Refusal) {
	replaced := s.hostsWhere(func(h Host) bool {
		staysWorker := !h.Server && slices.Contains(r.Workers, h.Claim)
		return h.isMember() && (h.Claim != "" || h.HasUnclaimedData) && !staysWorker
	})
	returning := s.hostsWhere(func(h Host) bool { return h.isMember() && h.Previous.IsReturning })
	switch away := s.awayMembers(); {
	case len(away) > 0:
		return Decision{}, s.hostsAreAway(away, RunAgain, OmitLostHosts)
	case len(returning) > 0:
		return Decision{}, cancellationIsUnfinished(returning[0])
	case s.Cluster.Responds || s.Cluster.Works:
		return Decision{}, needsNoRecovery(s.Cluster)
	case len(replaced) > 0 && !r.EraseHosts:
		return Decision{}, s.needsConsent(replaced)
	}
	d := Decision{FirstHost: s.chooseFirstHost(r), Replaced: replaced, Replicas: r.Replicas}
	if d.Replicas == 0 {
		d.Replicas = s.replicas(d.FirstHost)
	}
	return d, nil
}

func (s State) servers() []Host {
	return slices.DeleteFunc(slices.Clone(s.Hosts), func(h Host) bool { return h.Leaves || !h.Server })
}

// chooseFirstHost returns the server that restores the snapshot. The command must have a server.
func (s State) chooseFirstHost(r Request) string {
	servers := s.servers()
	replicas := r.Replicas
	if replicas == 0 {
		replicas = files.ServersFor(len(servers))
	}
	hasRoom := s.serversWithVolumes("") < replicas
	for _, isPreferred := range []func(Host) bool{
		// No other server could serve the endpoint.
		func(h Host) bool { return h.Name == r.EndpointHost },
		// Only the cleanup of an earlier attempt ends a bootstrap that may still restore the earlier snapshot.
		func(h Host) bool { return len(h.Attempts) > 0 },
		// An unused host leaves all previous servers as they are, but must not take the place of a host with volumes.
		func(h Host) bool { return h.Claim == "" && !h.HasUnclaimedData && hasRoom },
		func(h Host) bool { return h.HasVolumes && !hasRoom },
	} {
		if i := slices.IndexFunc(servers, isPreferred); i >= 0 {
			return servers[i].Name
		}
	}
	return servers[0].Name
}

// serversWithVolumes counts the hosts that have or may have volumes, and one more host in any case.
func (s State) serversWithVolumes(also string) (count int) {
	for _, h := range s.servers() {
		if h.HasVolumes || h.isAway() || h.Name == also {
			count++
		}
	}
	return count
}

// replicas returns an odd number of servers. It exceeds the number of hosts if a host with volumes would otherwise be a spare, on which
// no Pod can reach them.
func (s State) replicas(firstHost string) int {
	replicas := files.ServersFor(len(s.servers()))
	if s.serversWithVolumes(firstHost) > replicas {
		return replicas + 2
	}
	return replicas
}

// CanResume reports whether a command with the inputs of the newest attempt continues it. Otherwise the command begins a new attempt.
func CanResume(s State) bool {
	a, first := s.attempt(), s.firstHost()
	omitsHosts := len(s.omitted()) > 0
	hasStarted := first.isMember() && first.Claim == a.First
	if s.IsCommitted() {
		mayReturn := !omitsHosts && (hasStarted || len(s.newClaims()) > 0 || len(s.awayMembers()) > 0)
		return s.Cluster.Responds || mayReturn
	}
	switch {
	case first.Leaves, len(s.newClaims()) > 0:
		return false
	case a.RefusesVolumes && first.KeepsVolumes && !first.Bootstrapped:
		return false
	case hasStarted, first.isAway():
		return true
	}
	// The bootstrap data must know an omitted server that was not stopped.
	hasUnplannedData := slices.ContainsFunc(s.Hosts, func(h Host) bool { return h.isMember() && h.HasUnclaimedData && h.Recorded == "" })
	return !omitsHosts && !a.RefusesVolumes && !hasUnplannedData
}

// Identity is a host as the command line or a backup knows it. A host of the command line has at most one claim.
type Identity struct {
	Name, Address string
	Claims        []string
}

func (i Identity) sharesClaim(other Identity) bool {
	return slices.ContainsFunc(i.Claims, func(claim string) bool { return claim != "" && slices.Contains(other.Claims, claim) })
}

// Identify returns the name that each host has in the cluster: that of its claim, or else that of its address. A new host keeps the name
// that the user has typed.
func Identify(typed, known []Identity) ([]string, error) {
	names := make([]string, len(typed))
	for i, h := range typed {
		byClaim := slices.IndexFunc(known, h.sharesClaim)
		byAddress := slices.IndexFunc(known, func(k Identity) bool { return k.Address == h.Address && !slices.ContainsFunc(typed, k.sharesClaim) })
		switch {
		case byClaim >= 0:
			names[i] = known[byClaim].Name
		case byAddress >= 0:
			names[i] = known[byAddress].Name
		default:
			names[i] = h.Name
		}
		if other := slices.Index(names[:i], names[i]); other >= 0 {
			const clash = "the hosts at %s and %s would both be named %s, because the cluster knows one of them by that name. Write the other as NAME=ADDRESS"
			return nil, fmt.Errorf(clash, typed[other].Address, h.Address, names[i])
		}
	}
	return names, nil
}
