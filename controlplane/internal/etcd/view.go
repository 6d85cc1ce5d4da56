// Package etcd matches Machines with their Nodes and etcd members, judges their health, and decides whether etcd keeps its
// quorum without one of them. It performs no I/O.
package etcd

import (
	"cmp"
	"maps"
	"net/url"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/collections"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/remote/etcdprobe"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// View holds a cluster's control plane Machines, server Nodes and etcd members, as observed at one point in time.
type View struct {
	Now time.Time

	// External is true if the servers use an external datastore and therefore have no etcd members.
	External bool

	// Initialized is true if the control plane has ever accepted requests.
	Initialized bool

	// Machines are the control plane Machines, including those that are being deleted.
	Machines collections.Machines

	// InfraMachines are keyed by Machine name. It may be nil.
	InfraMachines map[string]*unstructured.Unstructured

	// Nodes are the server Nodes by name. NodesErr is set if they could not be listed.
	Nodes    map[string]*corev1.Node
	NodesErr error

	// Members is the etcd member list. MembersErr is set if it could not be read.
	Members    []k3s.Member
	MembersErr error

	// Probes holds the health that was read from the members. A member without a conclusive result is judged by its Node.
	Probes etcdprobe.Results

	// InterruptedSince is the time since which every reconcile had an interrupted probe, or zero.
	InterruptedSince time.Time

	// Restarting has the names of the Machines on which the operator is restarting K3s. It affects only messages.
	Restarting []string

	// LeaseHolder is the host name of the server that removes etcd members, or empty if it is unknown.
	LeaseHolder string
}

// NodeOf returns the Node of a Machine, or nil.
func (v *View) NodeOf(machine *clusterv1.Machine) *corev1.Node {
	if machine.Status.NodeRef.IsDefined() {
		return v.Nodes[machine.Status.NodeRef.Name]
	}
	// Without a nodeRef, find the Node by provider ID or through the etcd member. A Machine never gets a nodeRef if its Node has
	// the wrong provider ID, but its server can still be an etcd voter.
	member := cmp.Or(v.memberNamedAfter(machine), v.memberAt(v.addressesOf(machine)))
	for _, node := range v.Nodes {
		sameProviderID := machine.Spec.ProviderID != "" && node.Spec.ProviderID == machine.Spec.ProviderID
		sameMember := member != nil && member.Started() && k3s.EtcdMemberName(node) == member.Name
		if sameProviderID || sameMember {
			return node
		}
	}
	return nil
}

// PresumedNodeOf is like [View.NodeOf], but also accepts a Node with the Machine's name or address that belongs to no other Machine.
// That finds a Node without a provider ID even if there is no etcd member. Use it only for messages.
func (v *View) PresumedNodeOf(machine *clusterv1.Machine) *corev1.Node {
	if node := v.NodeOf(machine); node != nil {
		return node
	}
	addresses := v.addressesOf(machine)
	for _, name := range slices.Sorted(maps.Keys(v.Nodes)) {
		node := v.Nodes[name]
		sameAddress := slices.ContainsFunc(node.Status.Addresses, func(a corev1.NodeAddress) bool { return slices.Contains(addresses, a.Address) })
		taken := len(v.Machines.Filter(func(other *clusterv1.Machine) bool { return v.NodeOf(other) == node })) > 0
		if !taken && (name == machine.Name || sameAddress) {
			return node
		}
	}
	return nil
}

// Member returns the etcd member with the given name, or nil.
func (v *View) Member(name string) *k3s.Member {
	return v.findMember(func(m *k3s.Member) bool { return name != "" && m.Name == name })
}

// MemberOf returns the etcd member of a Machine, or nil. It matches by the member name on the Node, then by the name
// recorded on the Machine, then by the Machine's own name, then by address.
func (v *View) MemberOf(machine *clusterv1.Machine) *k3s.Member {
	node := v.NodeOf(machine)
	if node != nil {
		if member := v.Member(k3s.EtcdMemberName(node)); member != nil {
			return member
		}
	}
	if member := cmp.Or(v.Member(machine.Annotations[controlplanev1.EtcdMemberAnnotation]), v.memberNamedAfter(machine)); member != nil {
		return member
	}
	addresses := v.addressesOf(machine)
	if node != nil {
		addresses = append(addresses, node.Annotations[k3s.EtcdNodeAddressAnnotation])
	}
	member := v.memberAt(addresses)
	if member == nil || !member.Started() {
		return member
	}
	// Do not match by address if the member belongs to a different Node, because the address may have been reassigned.
	for _, other := range v.Nodes {
		if other != node && k3s.EtcdMemberName(other) == member.Name {
			return nil
		}
	}
	return member
}

// PresumedMemberOf is like [View.MemberOf], but guesses the etcd member if none matches the Machine. The guess is needed because
// some infrastructure providers do not report the address that etcd uses.
func (v *View) PresumedMemberOf(machine *clusterv1.Machine) *k3s.Member {
	if member := v.MemberOf(machine); member != nil {
		return member
	}
	if !v.mayHaveJoined(machine) {
		return nil
	}
	// The member of an unmatched Machine looks like an orphan, which has neither a Machine nor a Node. A learner is not attributed to
	// this Machine while a different server may be joining.
	othersJoining := v.Machines.Filter(collections.ActiveMachines, v.mayHaveJoined).Difference(collections.FromMachines(machine))
	if len(othersJoining) > 0 {
		return v.OrphanedVoter()
	}
	return cmp.Or(v.OrphanedVoter(), v.OrphanedLearner())
}

// memberNamedAfter returns the member whose server has a Machine's name as its Node name, or nil. Most infrastructure providers choose
// that name, and some report no address until K3s is up.
func (v *View) memberNamedAfter(machine *clusterv1.Machine) *k3s.Member {
	return v.findMember(func(m *k3s.Member) bool { return NodeNameOf(m) == machine.Name })
}

// NodeNameOf returns the name of a member's Node, even if that Node does not exist yet, or "" if the member has not started. Member
// names have the form <node name>-<8 hex digits>.
func NodeNameOf(member *k3s.Member) string {
	if name, _, found := strings.CutLast(member.Name, "-"); found {
		return name
	}
	return ""
}

// mayHaveJoined reports whether a Machine has bootstrap data but was never matched to a Node or a member. Its server may have joined
// etcd nevertheless.
func (v *View) mayHaveJoined(machine *clusterv1.Machine) bool {
	return machine.Spec.Bootstrap.DataSecretName != nil && !machine.Status.NodeRef.IsDefined() && v.MemberNameOf(machine) == ""
}

// MemberNameOf returns the name of a Machine's etcd member, even after the member was removed, or "" if it is unknown.
func (v *View) MemberNameOf(machine *clusterv1.Machine) string {
	if member := v.MemberOf(machine); member != nil && member.Started() {
		return member.Name
	}
	if node := v.NodeOf(machine); node != nil && k3s.EtcdMemberName(node) != "" {
		return k3s.EtcdMemberName(node)
	}
	return machine.Annotations[controlplanev1.EtcdMemberAnnotation]
}

// HoldsLease reports whether a Machine's server holds K3s's etcd Lease, which makes it the server that removes etcd members.
func (v *View) HoldsLease(machine *clusterv1.Machine) bool {
	node := v.NodeOf(machine)
	if node == nil {
		return false
	}
	// The Lease holder is a host name. The Node name is that host name in lower case, and some clouds append a domain to it.
	host, _, _ := strings.Cut(node.Name, ".")
	// The Node of an existing host has a name of its own.
	reported := slices.Contains(machine.Status.Addresses, clusterv1.MachineAddress{Type: clusterv1.MachineHostName, Address: v.LeaseHolder})
	return reported || strings.EqualFold(node.Name, v.LeaseHolder) || strings.EqualFold(host, v.LeaseHolder)
}

// PeerHost returns the host of a member's first peer URL, by which K3s identifies the member, or "".
func PeerHost(member *k3s.Member) string {
	if len(member.PeerURLs) == 0 {
		return ""
	}
	peer, err := url.Parse(member.PeerURLs[0])
	if err != nil {
		return ""
	}
	return peer.Hostname()
}

// memberAt returns the member at one of the addresses, or nil. It also finds a member that has not started and has no name.
func (v *View) memberAt(addresses []string) *k3s.Member {
	return v.findMember(func(m *k3s.Member) bool {
		host := PeerHost(m)
		return host != "" && slices.Contains(addresses, host)
	})
}

func (v *View) findMember(matches func(*k3s.Member) bool) *k3s.Member {
	for i := range v.Members {
		if matches(&v.Members[i]) {
			return &v.Members[i]
		}
	}
	return nil
}

// addressesOf returns a Machine's addresses of every type, because some providers report private addresses as external. Cluster
// API copies them from the infrastructure machine only once that is provisioned, which may need a running K3s.
func (v *View) addressesOf(machine *clusterv1.Machine) []string {
	var addresses []string
	for _, address := range machine.Status.Addresses {
		addresses = append(addresses, address.Address)
	}
	infra := v.InfraMachines[machine.Name]
	if len(addresses) > 0 || infra == nil {
		return addresses
	}
	reported, _, _ := unstructured.NestedSlice(infra.Object, "status", "addresses")
	for _, entry := range reported {
		fields, _ := entry.(map[string]any)
		if address, ok := fields["address"].(string); ok {
			addresses = append(addresses, address)
		}
	}
	return addresses
}
