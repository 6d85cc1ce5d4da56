//go:build linux

package timeline

import (
	"cmp"
	"slices"
	"strings"
	"time"
)

// restoreGracePeriod is the default of --restore-grace-period.
const restoreGracePeriod = time.Minute

// State is one sample of a cluster.
type State struct {
	// Elapsed is the time since the operation was requested.
	Elapsed time.Duration

	// Provisioned is true once the Cluster has its infrastructure, and Owned once it owns its control plane.
	Provisioned, Owned bool

	// Initialized is the state of the control plane, and ClusterInitialized is Cluster API's copy of it.
	Initialized, ClusterInitialized bool

	// Forwards is true if a new connection to the endpoint reaches a ready server.
	Forwards bool

	// SavesSnapshot is true from the operator's request for a snapshot until K3s lists it.
	SavesSnapshot bool

	// StartsPod is true while the Pod of a node task is pending.
	StartsPod bool

	// Message is the wait in the control plane's status. It labels the operator's intervals, and shows a request for a snapshot.
	Message string

	Servers []Server
}

// Server is a control plane Machine with its host and its Node.
type Server struct {
	// These fields are the steps of a creation in the management cluster.
	ConfigOwned, Rendered, HasData, InfraProvisioned, HasNodeRef, NodeHealthy bool

	// These fields describe the host. Installing becomes true when K3s' install script starts.
	Running, Booting, Installing, Serving, Bootstrapped bool

	// These fields are K3s' view of the server.
	HasNode, NodeReady, Voter, Member, RemovalRequested bool

	// These fields are the steps of a deletion. Drained is true while Cluster API waits for a pre-terminate hook.
	Deleting, Drained, Hooked, InfraDeleting bool

	// Task is the ID of the running node task, and UpdatePhase the phase of the host's in-place update. Either may be empty.
	Task, UpdatePhase string
	Unpacking         bool
}

// trial lasts from the start of an updated K3s until its host accepts the update.
var trial = Wait{K3s, "start the updated K3s"}

// Wait returns the step that delays the operation. If steps run in parallel, one of the operator takes precedence.
func (s *State) Wait() Wait {
	switch {
	case !s.Provisioned:
		return Wait{Infrastructure, "create the load balancer"}
	case !s.Owned:
		return Wait{ClusterAPI, "own the control plane"}
	case len(s.Servers) > 0 && s.Elapsed < restoreGracePeriod && !slices.ContainsFunc(s.Servers, func(server Server) bool { return !server.lost() }):
		return Wait{Safety, "restore grace period"}
	}
	var wait Wait
	for _, server := range s.Servers {
		if next := s.waitFor(server); wait == (Wait{}) || next.Party == Operator {
			wait = next
		}
	}
	switch {
	case wait != Wait{} && wait.Party != Operator:
		return wait
	case !s.Forwards && slices.ContainsFunc(s.Servers, func(server Server) bool { return server.Serving }):
		return Wait{Infrastructure, "forward to a ready server"}
	case wait != Wait{}:
		return wait
	case s.StartsPod:
		return Wait{K3s, "start the Pod of a node task"}
	case s.SavesSnapshot:
		return Wait{Safety, "save a snapshot"}
	}
	return Wait{Operator, strings.TrimSuffix("begin the next step: "+s.Message, ": ")}
}

func (s Server) lost() bool { return s.HasNodeRef && !s.Running }

// waitFor returns zero if nothing is pending for a server.
func (s *State) waitFor(server Server) Wait {
	switch {
	case server.Deleting:
		return server.deletion()
	case server.lost():
		return Wait{}
	}
	return cmp.Or(server.task(), server.boot(), s.registration(server))
}

func (s Server) deletion() Wait {
	switch {
	case s.InfraDeleting:
		return Wait{Infrastructure, "delete the host"}
	case !s.Hooked:
		return Wait{ClusterAPI, "delete the Machine"}
	case !s.Drained:
		return Wait{ClusterAPI, "drain the Node"}
	case !s.Member:
		return Wait{Operator, "remove the pre-terminate hook"}
	case s.RemovalRequested:
		return Wait{K3s, "remove the etcd member"}
	}
	return Wait{Operator, "request the removal of the etcd member"}
}

func (s Server) task() Wait {
	switch {
	case s.UpdatePhase == "trying-next":
		return trial
	case s.UpdatePhase == "exchanging-next":
		return Wait{K3s, "stop"}
	case s.Unpacking:
		return Wait{K3s, "unpack the new release"}
	case strings.HasPrefix(s.Task, "token-restart"):
		return Wait{K3s, "restart"}
	case s.Task != "":
		return Wait{Operator, "run the node task " + s.Task}
	}
	return Wait{}
}

func (s Server) boot() Wait {
	switch {
	case !s.ConfigOwned:
		return Wait{ClusterAPI, "own the KThreesConfig"}
	case !s.Rendered:
		return Wait{Operator, "render the bootstrap data"}
	case !s.HasData:
		return Wait{ClusterAPI, "pass the bootstrap data on"}
	case !s.Booting:
		return Wait{Infrastructure, "create the host"}
	case !s.Installing:
		return Wait{Operator, "prepare the installation"}
	case !s.Serving:
		return Wait{K3s, "install and start"}
	}
	return Wait{}
}

func (s *State) registration(server Server) Wait {
	switch {
	case !server.HasNode:
		return Wait{K3s, "register the Node"}
	case !s.Initialized:
		return Wait{Operator, "report the initialization"}
	case !server.NodeReady || !server.Voter:
		return Wait{K3s, "report a ready Node and etcd voter"}
	case !server.Bootstrapped:
		return Wait{Operator, "finish the bootstrap script"}
	case !s.ClusterInitialized:
		return Wait{ClusterAPI, "report the initialization"}
	case !server.InfraProvisioned:
		return Wait{Infrastructure, "set the provider ID"}
	case !server.HasNodeRef || !server.NodeHealthy:
		return Wait{ClusterAPI, "link the Machine to its Node"}
	}
	return Wait{}
}
