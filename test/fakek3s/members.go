package fakek3s

import (
	"crypto/sha256"
	"encoding/binary"
	"net"
	"net/http"
	"slices"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

const (
	etcdLabel         = "node-role.kubernetes.io/etcd"
	nameAnnotation    = "etcd.k3s.cattle.io/node-name"
	addressAnnotation = "etcd.k3s.cattle.io/node-address"
	removeAnnotation  = "etcd.k3s.cattle.io/remove"
	removedAnnotation = "etcd.k3s.cattle.io/removed-node-name"
)

// member is a voting member of etcd.
type member struct {
	name, address string
}

func memberOf(node string) member { return member{MemberName(node), Address(node)} }

// MemberName returns the name of a server's etcd member: the node name and eight hex digits.
func MemberName(node string) string { return node + "-" + hexDigest(node)[:8] }

// Address returns the IP address that a server advertises. The fake does not listen on it.
func Address(node string) string {
	digest := sha256.Sum256([]byte(node))
	return net.IPv4(10, digest[0], digest[1], digest[2]).String()
}

// Members returns the names of the etcd members.
func (c *Cluster) Members() []string {
	c.mu.Lock()
	defer c.mu.Unlock()
	var names []string
	for _, m := range c.members {
		names = append(names, m.name)
	}
	return names
}

func (c *Cluster) isMember(s *server) bool { return slices.Contains(c.members, memberOf(s.name)) }

func (c *Cluster) hasQuorum() bool {
	running := 0
	for _, s := range c.servers {
		if c.isConnected(s) {
			running++
		}
	}
	return c.phase >= EtcdReady && 2*running > len(c.members)
}

// id uses all 64 bits, like a real ID, so a client that decodes it as float64 corrupts it.
func (m member) id() uint64 {
	digest := sha256.Sum256([]byte(m.name))
	return binary.BigEndian.Uint64(digest[:])
}

func (m member) info() *etcdserverpb.Member {
	url := "https://" + m.address + ":"
	return &etcdserverpb.Member{ID: m.id(), Name: m.name, PeerURLs: []string{url + etcdPeerPort}, ClientURLs: []string{url + etcdClientPort}}
}

// serveMembers needs a quorum, because K3s lists the members with a linearizable read.
func (c *Cluster) serveMembers(w http.ResponseWriter, r *http.Request, s *server) {
	if !c.reachesQuorum(s) {
		sendError(w, r, http.StatusInternalServerError, "failed to get etcd MemberList: context deadline exceeded")
		return
	}
	var infos []*etcdserverpb.Member
	for _, m := range c.members {
		infos = append(infos, m.info())
	}
	sendJSON(w, http.StatusOK, map[string][]*etcdserverpb.Member{"members": infos})
}

// MarkServerNode adds the labels, annotations and condition that K3s gives to the Node of a server.
func MarkServerNode(node *corev1.Node) {
	metav1.SetMetaDataLabel(&node.ObjectMeta, "node-role.kubernetes.io/control-plane", "true")
	metav1.SetMetaDataLabel(&node.ObjectMeta, etcdLabel, "true")
	metav1.SetMetaDataAnnotation(&node.ObjectMeta, nameAnnotation, MemberName(node.Name))
	metav1.SetMetaDataAnnotation(&node.ObjectMeta, addressAnnotation, Address(node.Name))
	node.Status.Conditions = append(node.Status.Conditions, corev1.NodeCondition{
		Type: "EtcdIsVoter", Status: corev1.ConditionTrue, LastHeartbeatTime: metav1.Now(),
		Reason: "MemberNotLearner", Message: "Node is a voting member of the etcd cluster",
	})
}

// ReconcileNode handles the remove annotation like pkg/etcd/member_controller.go, and reports whether it changed the Node.
// The caller writes the Node. The member must match by name and address, and the last member is never removed.
func (c *Cluster) ReconcileNode(node *corev1.Node) bool {
	target := member{node.Annotations[nameAnnotation], node.Annotations[addressAnnotation]}
	if _, isEtcd := node.Labels[etcdLabel]; !isEtcd || node.Annotations[removeAnnotation] != "true" || target.name == "" || target.address == "" {
		return false
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	delete(node.Annotations, removeAnnotation)
	if slices.Equal(c.members, []member{target}) {
		return true
	}
	// K3s also reports success for a member that it does not find.
	c.members = slices.DeleteFunc(c.members, func(m member) bool { return m == target })
	delete(node.Annotations, nameAnnotation)
	delete(node.Annotations, addressAnnotation)
	node.Annotations[removedAnnotation] = target.name
	return true
}
