// Package speccheck validates the effective configuration of servers and workers. The controllers report the result in the SpecValid
// condition and in events, and the plugin reports it before a change is applied.
package speccheck

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/collections"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/bootstrap/rendered"
	"github.com/capk3s/capk3s/internal/spec/clusternetwork"
	"github.com/capk3s/capk3s/internal/spec/encryption"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// Input is the spec to validate, and the state of the cluster that it applies to.
type Input struct {
	Spec    *bootstrapv1.KThreesConfigSpec
	Version string
	Cluster *clusterv1.Cluster

	// Replicas is the number of servers that use the spec, or zero if it is unknown.
	Replicas int32

	// TemplateKind is the kind of the servers' infrastructure template, or empty if it is unknown.
	TemplateKind string

	// Network holds the network settings that the servers inherited from the Cluster.
	Network clusternetwork.Network

	// Encryption is the cluster's default for secretsEncryption.
	Encryption encryption.Record

	// Restores is true if a restore is about to replace the servers. Its snapshot may be from before they encrypted their Secrets.
	Restores bool

	// Servers lists the servers that have joined the cluster, oldest first.
	Servers []Server

	// Tolerated is an earlier result of [Tolerated], for servers that may no longer exist.
	Tolerated []string

	// DropIns holds the content of the K3s drop-in files that come from Secrets. Validation skips such a file if its content is
	// missing from this map.
	DropIns DropIns
}

// Server is a server that has joined the cluster.
type Server struct {
	// Machine is the name of the server's Machine.
	Machine string
	Config  *bootstrapv1.KThreesConfig

	// Version is the K3s version that the server runs. Empty means the version of the spec.
	Version string
}

// JoinedServers returns the servers that have joined the cluster, oldest first. configs is keyed by Machine name.
//
// Machines without a nodeRef are excluded, because their settings may be wrong and prevent them from joining. If no Machine has a
// nodeRef, as after a clusterctl move, every Machine with a provider ID is included instead.
func JoinedServers(machines collections.Machines, configs map[string]*bootstrapv1.KThreesConfig) []Server {
	joined := machines.Filter(collections.HasNode())
	if len(joined) == 0 {
		joined = machines.Filter(func(machine *clusterv1.Machine) bool { return machine.Spec.ProviderID != "" })
	}
	var servers []Server
	for _, machine := range joined.SortedByCreationTimestamp() {
		if config := configs[machine.Name]; config != nil {
			server := Server{Machine: machine.Name, Config: config, Version: machine.Spec.Version}
			// In an in-place update, either version can be ahead of the other, and the newer one is not known to work yet.
			if info := machine.Status.NodeInfo; info != nil && info.KubeletVersion != "" && Downgrades(server.Version, info.KubeletVersion) {
				server.Version = info.KubeletVersion
			}
			servers = append(servers, server)
		}
	}
	return servers
}

// Check validates the servers' spec. If a running server already has the same invalid K3s setting, Check reports a warning
// instead of an error. The setting evidently works, and stricter validation in a new operator release must not block an existing
// cluster.
func Check(in Input) Result {
	var result Result
	var err error
	if result.Warnings, err = rendered.Check(in.Spec, in.Version); err != nil {
		return Result{Errors: []string{err.Error()}}
	}
	if err := rendered.CheckInfrastructure(in.Spec, in.Version, in.TemplateKind); err != nil {
		result.Errors = append(result.Errors, err.Error())
	}
	spec := in.effectiveSpec()
	for _, problem := range in.problems(spec, in.Version) {
		fatal := problem.Fatal && !in.tolerates(problem)
		result.add(problem.Message+in.inheritedHint(problem.Message, spec), fatal)
	}
	result.Warnings = append(result.Warnings, clusternetwork.Differences(clusternetwork.OfCluster(in.Cluster), spec)...)
	if DatastoreChanged(in) {
		result.Errors = append(result.Errors, DatastoreMessage)
	}
	if message, certain := in.conflict(); certain {
		result.Errors = append(result.Errors, message)
	} else if message != "" {
		result.Warnings = append(result.Warnings, message)
	}
	return result
}

func (in Input) problems(spec *bootstrapv1.KThreesConfigSpec, version string) []k3s.Problem {
	endpoint := k3s.EndpointOf(in.Cluster)
	problems := k3s.CheckServer(spec, endpoint, version)
	if in.Replicas > 1 {
		problems = append(problems, k3s.CheckShared(spec, endpoint, true)...)
	}
	return problems
}

// Tolerated returns a checksum of each problem that [Check] reports as a warning only because a server runs or ran with it.
func Tolerated(in Input) (checksums []string) {
	for _, problem := range in.problems(in.effectiveSpec(), in.Version) {
		if problem.Fatal && in.tolerates(problem) {
			checksums = append(checksums, checksum(problem))
		}
	}
	return checksums
}

func (in Input) tolerates(problem k3s.Problem) bool {
	return slices.Contains(in.Tolerated, checksum(problem)) ||
		slices.ContainsFunc(in.Servers, func(server Server) bool { return in.serverHasProblem(server, problem) })
}

// Conflict returns a message if the spec changes a setting that must be the same on all servers, which would prevent a new server
// from joining. Otherwise it returns "".
func Conflict(in Input) string {
	if message, certain := in.conflict(); certain {
		return message
	}
	return ""
}

// conflict returns a message if the spec changes a setting that must be the same on all servers. The message is empty if at least
// one existing server has the same values as the spec for all such settings.
//
// certain is true if the conflict is definite. It is false if the user's commands or files might override the setting.
func (in Input) conflict() (message string, certain bool) {
	spec := in.effectiveSpec()
	for _, server := range slices.Backward(in.Servers) {
		running := in.specOf(server)
		if in.Restores {
			running.ServerConfig.SecretsEncryption = new(encryption.OfServer(spec).Enabled)
		}
		key, found := k3s.ConflictingKey(running, spec)
		if !found {
			return "", false
		}
		// The operator cannot predict the effect of a command, or of a file whose content it cannot read.
		certain = !k3s.MaySetElsewhere(running, key.Name) && !k3s.MaySetElsewhere(spec, key.Name)
		consequence := "A new server cannot join, because this setting must be the same on all servers"
		if !certain {
			consequence = "A new server cannot join unless one of your commands or files makes this setting the same on all servers"
		}
		message = fmt.Sprintf("%s (%s) differs from the value on Machine %s. %s. "+
			"Change the setting back to the value that the Machine uses, either in its spec field or in a drop-in file in %s",
			key.Owner, key.Name, server.Machine, consequence, k3s.DropInDir)
	}
	return message, certain
}

// DatastoreMessage tells the user that a cluster cannot switch between embedded etcd and an external datastore. Report it if
// [DatastoreChanged] returns true.
const DatastoreMessage = "serverConfig.datastore (datastore-endpoint) differs from the running servers, but a cluster cannot switch between " +
	"the embedded etcd and an external datastore. Restore the previous setting"

// DatastoreChanged reports whether the spec would switch the cluster from embedded etcd to an external datastore, or the reverse.
// The oldest server determines which of the two the cluster uses now.
func DatastoreChanged(in Input) bool {
	return len(in.Servers) > 0 && k3s.UsesDatastore(in.specOf(in.Servers[0])) != k3s.UsesDatastore(in.effectiveSpec())
}

func (in Input) effectiveSpec() *bootstrapv1.KThreesConfigSpec {
	return clusternetwork.Apply(in.Network, in.Encryption.Apply(in.DropIns.Resolve(in.Spec)))
}

func (in Input) specOf(server Server) *bootstrapv1.KThreesConfigSpec {
	network, err := clusternetwork.OfConfig(server.Config)
	if err != nil {
		network = in.Network
	}
	return clusternetwork.Apply(network, in.DropIns.Resolve(&server.Config.Spec))
}

// serverHasProblem reports whether an existing server already runs with a validation problem that was found in the desired spec.
// It validates the server's own KThreesConfig in the server's own version, and looks for the same message.
func (in Input) serverHasProblem(server Server, problem k3s.Problem) bool {
	return hasProblem(in.problems(in.specOf(server), cmp.Or(server.Version, in.Version)), problem)
}

// inheritedHint returns a suffix for a validation message about clusterCidr or serviceCidr. The suffix tells the user that the
// value comes from the Cluster's spec.clusterNetwork. It is empty if the value was not inherited from there.
func (in Input) inheritedHint(message string, effective *bootstrapv1.KThreesConfigSpec) string {
	hint := ""
	own, applied := &in.Spec.ServerConfig, &effective.ServerConfig
	if len(own.ClusterCidr) < len(applied.ClusterCidr) && strings.Contains(message, "serverConfig.clusterCidr") {
		hint += ". clusterCidr comes from spec.clusterNetwork.pods of the Cluster"
	}
	if len(own.ServiceCidr) < len(applied.ServiceCidr) && strings.Contains(message, "serverConfig.serviceCidr") {
		hint += ". serviceCidr comes from spec.clusterNetwork.services of the Cluster"
	}
	return hint
}
