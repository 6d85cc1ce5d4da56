package recovery

import (
	"fmt"
	"slices"
	"strings"

	"github.com/capk3s/capk3s/plugin/internal/up/preflight"
)

// Way is one way out of a [Refusal]. The printed advice is rendered from it, and the model follows it.
type Way int

// These are the ways out.
const (
	// RunAgain repeats the command once the hosts and their disks are back.
	RunAgain Way = iota
	// OmitLostHosts recovers with the other hosts.
	OmitLostHosts
	AddConsent
	// Resume runs the command with --snapshot.
	Resume
	Cancel
	// CancelWithoutLostHosts cancels with the other hosts.
	CancelWithoutLostHosts
	// StopServers stops a cluster that works, in order to discard its data.
	StopServers
	// FollowDiagnosis repairs the restored cluster, and repeats the command.
	FollowDiagnosis
)

// Refusal says why a command cannot continue, and how the user can.
type Refusal struct {
	// Cause has complete sentences, of which the first begins in lower case. It does not end with a period.
	Cause string

	// Hosts has the hosts that are away, if they are the cause.
	Hosts []string

	// Ways begins with the way that loses nothing.
	Ways []Way
}

const saveData = "https://github.com/capk3s/capk3s/blob/main/docs/restore.md#save-a-servers-data"

// text returns the cause, and a line for each way out.
func (r *Refusal) text(c commands) string {
	lines := []string{r.Cause + "."}
	for _, way := range r.Ways {
		lines = append(lines, way.text(c, r.Hosts))
	}
	return strings.Join(lines, "\n")
}

func (w Way) text(c commands, away []string) string {
	const omit = "If a host is lost for good, keep it off the network, and run: "
	switch w {
	case RunAgain:
		return "Bring the hosts and their disks back, and run the same command again. If a host was reinstalled, name all hosts with --servers and --workers."
	case OmitLostHosts:
		return fmt.Sprintf(omit+"clusterctl k3s up %s %s %s", c.cluster, c.without(away), c.inputs)
	case AddConsent:
		return "To give that data up, save what you need, as " + saveData + " describes, and add --erase-hosts."
	case Resume:
		return "To finish the recovery, run the command with --snapshot again."
	case Cancel:
		return "To return to the previous servers, run: " + CancelCommand(c.cluster)
	case CancelWithoutLostHosts:
		return omit + CancelCommand(c.cluster) + " " + c.without(away)
	case StopServers:
		return "To discard the data of the running servers, first stop K3s on all of them."
	default:
		return "When the cluster responds, run the same command again."
	}
}

// describeAway returns a line for each host.
func (s State) describeAway(names []string) string {
	var lines strings.Builder
	for _, h := range s.Hosts {
		switch {
		case !slices.Contains(names, h.Name):
		case h.Unreachable != "":
			fmt.Fprintf(&lines, "\nhost %s: %s", h.Name, strings.TrimSuffix(h.Unreachable, "."))
		default:
			fmt.Fprintf(&lines, "\nhost %s: the disk at %s is not mounted, and may still have its data. If you no longer use it, "+
				"delete any link to it, its lines in /etc/fstab and /var/lib/cluster-api-k3s/mounts, and /var/lib/cluster-api-k3s-volumes", h.Name, h.MissingDisk)
		}
	}
	return lines.String()
}

func (s State) hostsAreAway(away []string, ways ...Way) *Refusal {
	return &Refusal{Cause: "the recovery cannot continue, because not all hosts can be used:" + s.describeAway(away), Hosts: away, Ways: ways}
}

func unfinished() *Refusal {
	return &Refusal{Cause: "this directory has an unfinished recovery", Ways: []Way{Cancel, Resume}}
}

func hostsHaveChanged() *Refusal {
	return &Refusal{Cause: "the recovery has stopped, because the claims of its hosts have changed since it began", Ways: []Way{Cancel, Resume}}
}

func cancellationIsUnfinished(host string) *Refusal {
	return &Refusal{Cause: "nothing was changed, because a cancellation was interrupted on host " + host, Ways: []Way{Cancel}}
}

func previousClusterWorks(c Cluster) *Refusal {
	cause := "no server was restored, because a server responds at the endpoint again"
	if c.Works {
		cause = "no server was restored, because the previous cluster works again. " + c.Diagnosis
	}
	return &Refusal{Cause: cause, Ways: []Way{Cancel, StopServers}}
}

func needsNoRecovery(c Cluster) *Refusal {
	cause := "nothing was changed, because a server responds at the endpoint, and may have newer data than the snapshot. If etcd has lost its quorum, see " +
		preflight.QuorumRunbook + " instead"
	if c.Works {
		cause = "nothing was changed, because the cluster needs no recovery. " + c.Diagnosis
	}
	return &Refusal{Cause: cause, Ways: []Way{StopServers}}
}

func (s State) needsConsent(replaced []string) *Refusal {
	cause := "nothing was changed. "
	if s.Cluster.MayWork && len(s.Attempts) == 0 {
		cause = "nothing was changed, because the cluster may need no recovery. " + s.Cluster.Diagnosis + "\n"
	}
	cause += fmt.Sprintf("These hosts have data of the cluster that may be newer than the snapshot: %s. %s", strings.Join(replaced, ", "), erasedData)
	return &Refusal{Cause: cause, Ways: []Way{AddConsent}}
}

// erasedData says what --erase-hosts erases.
const erasedData = "The recovery erases their etcd databases, local snapshots, images and emptyDir volumes, and keeps their local volumes"

func (s State) restoredClusterIsSilent() *Refusal {
	cause := "the restored cluster does not respond at its endpoint. Check this computer's network, and K3s on " + s.attempt().FirstHost +
		" and on the servers that have joined it. Do not start K3s on a previous server. If etcd has lost its quorum, see " + preflight.QuorumRunbook
	away := s.awayMembers()
	if len(away) == 0 {
		return &Refusal{Cause: cause, Ways: []Way{FollowDiagnosis}}
	}
	return &Refusal{Cause: cause + s.describeAway(away), Hosts: away, Ways: []Way{RunAgain, OmitLostHosts}}
}

func tooLateToCancel() *Refusal {
	return &Refusal{Cause: "the recovery can no longer be canceled, because its providers erase the previous servers", Ways: []Way{Resume}}
}

func (s State) firstHostIsAway(away []string) *Refusal {
	cause := "the recovery was not canceled, because the restored server may be running on host " + strings.Join(away, ", ") +
		", which also has any previous data:" + s.describeAway(away)
	// Without a different server, there is no cluster to return to.
	withoutThem := OmitLostHosts
	if slices.ContainsFunc(s.Hosts, func(h Host) bool { return h.isMember() && h.Server && !slices.Contains(away, h.Name) }) {
		withoutThem = CancelWithoutLostHosts
	}
	return &Refusal{Cause: cause, Hosts: away, Ways: []Way{RunAgain, withoutThem}}
}

func previousDataIsMissing(hosts []string) *Refusal {
	const cause = "the recovery was not canceled, because the directory .capk3s-previous with the previous server's data is missing on host %s. " +
		"If it is on a disk that is not mounted, mount that disk, and cancel again"
	return &Refusal{Cause: fmt.Sprintf(cause, strings.Join(hosts, ", ")), Ways: []Way{Resume}}
}

func erasedByEarlierRelease(host string) *Refusal {
	return &Refusal{Cause: "the recovery cannot be canceled, because v0.9.0 has erased the previous server on host " + host, Ways: []Way{Resume}}
}
