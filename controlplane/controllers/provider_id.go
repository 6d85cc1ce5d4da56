package controllers

import (
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/capk3s/capk3s/controlplane/internal/machines"
	"github.com/capk3s/capk3s/internal/text"
	"github.com/capk3s/capk3s/pkg/refusal"
)

const (
	providerIDManual = "https://github.com/capk3s/capk3s/blob/main/docs/troubleshooting.md#a-node-lacks-its-provider-id"

	// maxProviderID is Cluster API's limit for a provider ID. A Node's has none.
	maxProviderID = 512
)

// providerIDMatches fails if a server has registered a Node that Cluster API cannot match to its Machine. It passes while the Machine
// has no provider ID, because some infrastructure providers set both IDs only after the Node has registered.
func providerIDMatches(s *scope, machine *clusterv1.Machine) *refusal.Error {
	want := machine.Spec.ProviderID
	if want == "" || machine.Status.NodeRef.IsDefined() || !machine.DeletionTimestamp.IsZero() {
		return nil
	}
	switch node := s.etcd().PresumedNodeOf(machine); {
	case node == nil || node.Spec.ProviderID == want:
		return nil
	case node.Spec.ProviderID == "":
		return refusal.New(machines.ServerNotReadyReason, "Node %s has registered without the provider ID %s, so Cluster API cannot match it to Machine %s. "+
			"If this persists, check that a cloud controller manager is running, or set agentConfig.providerID. See %s",
			node.Name, want, machine.Name, providerIDManual)
	default:
		return refusal.New(machines.ServerNotReadyReason, "Node %s has registered with the provider ID %q instead of %s, so Cluster API cannot match it to "+
			"Machine %s. Correct agentConfig.providerID or the cloud controller that set the ID, and replace the Machine. See %s",
			node.Name, text.Truncate(node.Spec.ProviderID, maxProviderID), want, machine.Name, providerIDManual)
	}
}
