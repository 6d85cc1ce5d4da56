package controllers

import (
	"context"
	"errors"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/workload"
	"github.com/capk3s/capk3s/internal/snapshot"
	"github.com/capk3s/capk3s/pkg/k3s"
)

var errNoConnection = errors.New("no connection")

// modelWorkload is the simulated workload cluster, as the controller reaches it. It implements [workload.Cluster] and
// [workload.Supervisor].
type modelWorkload struct{ m *model }

// reach fails if the API is unreachable, or the connection ends at a server that is cut off.
func (w modelWorkload) reach() error {
	if !w.m.connected() || w.m.hasStaleCache() {
		return errNoConnection
	}
	return nil
}

// request is like reach, but also fails at random.
func (w modelWorkload) request() error {
	if !w.m.connected() || w.m.chance(50) {
		return errNoConnection
	}
	return nil
}

func (w modelWorkload) Connected(context.Context) bool { return w.m.controller.connected }

func (w modelWorkload) Supervisor() (workload.Supervisor, error) { return w, nil }

func (w modelWorkload) Ready(context.Context) error { return w.reach() }

func (w modelWorkload) HasNode(context.Context) error { return w.reach() }

func (modelWorkload) LacksEndpointName(context.Context) bool { return false }

func (w modelWorkload) ClusterUID(context.Context) (types.UID, error) { return w.m.uid, w.request() }

// DeleteEtcdProxy finds no proxy, because no simulated cluster was created by cluster-api-k3s.
func (w modelWorkload) DeleteEtcdProxy(context.Context) error { return w.reach() }

func (w modelWorkload) EtcdLeaseHolder(context.Context) (string, error) {
	if err := w.request(); err != nil {
		return "", err
	}
	return w.m.leaseHolder.name, nil
}

func (w modelWorkload) Members(context.Context) ([]k3s.Member, error) {
	if err := w.request(); err != nil {
		return nil, err
	}
	var members []k3s.Member
	for _, s := range w.m.servers {
		if !s.isMember() {
			continue
		}
		member := k3s.Member{PeerURLs: []string{"https://" + s.address() + ":2380"}, IsLearner: s.membership == learner}
		if s.defect != neverStarts {
			member.Name = s.memberName()
		}
		members = append(members, member)
	}
	return members, nil
}

func (w modelWorkload) ServerNodes(context.Context) ([]corev1.Node, error) {
	if !w.m.controller.connected {
		return nil, errNoConnection
	}
	return nodeObjects(w.m.controller.nodes), nil
}

func (w modelWorkload) AllNodes(context.Context) ([]corev1.Node, error) {
	if err := w.reach(); err != nil {
		return nil, err
	}
	return nodeObjects(w.m.nodes()), nil
}

func (w modelWorkload) CreateNode(_ context.Context, node *corev1.Node) error {
	if err := w.reach(); err != nil {
		return err
	}
	w.m.placeholder = &modelNode{name: node.Name, placeholder: true}
	w.m.placeholder.annotate(node)
	w.m.recordWrite("creates a placeholder Node for member %s", w.m.placeholder.member)
	return nil
}

func (w modelWorkload) PatchNode(_ context.Context, _, after *corev1.Node) error {
	if err := w.reach(); err != nil {
		return err
	}
	server := w.m.server(after.Name)
	if server.node.annotate(after); !server.node.removeMember {
		w.m.recordWrite("cancels the removal of the member of %s", server.name)
		return nil
	}
	w.m.checkRemoval(server)
	w.m.checkNoMemberFailing(server)
	w.m.checkDisruption(server)
	w.m.recordWrite("requests the removal of the member of %s", server.name)
	return nil
}

func (w modelWorkload) DeleteNode(_ context.Context, node *corev1.Node) error {
	if err := w.reach(); err != nil {
		return err
	}
	if placeholder := w.m.placeholder; placeholder != nil && placeholder.name == node.Name {
		placeholder.deleting = true
	} else if server := w.m.server(node.Name); server != nil && server.node != nil {
		server.node.deleting = true
	}
	return nil
}

func (w modelWorkload) Snapshots(context.Context, *controlplanev1.KThreesControlPlane) ([]snapshot.Snapshot, error) {
	return slices.Clone(w.m.snapshots), w.reach()
}

// NewestSnapshot searches the bucket, which is reachable without the servers.
func (w modelWorkload) NewestSnapshot(_ context.Context, search snapshot.Search) (*snapshot.Snapshot, error) {
	listed := snapshot.WithTokens(slices.DeleteFunc(slices.Clone(w.m.snapshots), search.Skip), search.TokenHashes)
	slices.SortFunc(listed, snapshot.NewestFirst)
	return snapshot.Find(listed, controlplanev1.LatestSnapshot), nil
}

// SaveSnapshotWith keeps only the new snapshot unless the cluster has a bucket, because older ones have no effect on a rollout.
func (w modelWorkload) SaveSnapshotWith(_ context.Context, name string, _ k3s.SnapshotSettings) (string, error) {
	return w.m.saveSnapshotOn(nil, name)
}

func (v modelSupervisor) SaveSnapshotWith(_ context.Context, name string, _ k3s.SnapshotSettings) (string, error) {
	return v.m.saveSnapshotOn(v.server, name)
}

// saveSnapshotOn saves a snapshot on the given server, or on any if it is nil.
func (m *model) saveSnapshotOn(server *modelServer, name string) (string, error) {
	m.acting.Lock()
	defer m.acting.Unlock()
	if !m.connected() || m.chance(4) {
		return "", errors.New("the snapshot failed")
	}
	if m.tokens != nil {
		return m.saveToBucket(name), nil
	}
	if server == nil {
		server = m.anyOf(m.isServing)
	}
	if server == nil {
		return "", errNoConnection
	}
	name = fmt.Sprintf("%s-%s-%d", name, server.name, m.now.Unix())
	m.snapshots = []snapshot.Snapshot{{Name: name, Node: server.name, Location: "file:///" + name, Created: metav1.NewTime(m.now)}}
	m.logf("K3s saves snapshot %s", name)
	m.controller.wake()
	return name, nil
}

func (modelWorkload) FindSnapshot(context.Context, k3s.SnapshotBucket, string) (string, bool, error) {
	panic("no simulated user discards running servers")
}

// nodes returns the Nodes of the workload cluster.
func (m *model) nodes() []modelNode {
	var nodes []modelNode
	for _, s := range m.servers {
		if s.node != nil {
			nodes = append(nodes, *s.node)
		}
	}
	if m.placeholder != nil {
		nodes = append(nodes, *m.placeholder)
	}
	return nodes
}

// annotate copies the annotations that K3s acts on from an object that the controller has written.
func (n *modelNode) annotate(node *corev1.Node) {
	n.member, n.removeMember = node.Annotations[k3s.EtcdNodeNameAnnotation], node.Annotations[k3s.EtcdRemoveAnnotation] == "true"
}

func nodeObjects(nodes []modelNode) []corev1.Node {
	objects := make([]corev1.Node, len(nodes))
	for i := range nodes {
		nodes[i].writeTo(&objects[i])
	}
	return objects
}

func (n *modelNode) writeTo(node *corev1.Node) {
	node.Name, node.Spec.ProviderID = n.name, "sandbox:///"+n.name
	node.CreationTimestamp = metav1.NewTime(n.created)
	node.Status.NodeInfo.KubeletVersion = n.version
	node.Labels, node.Annotations = map[string]string{k3s.ControlPlaneLabel: "true"}, map[string]string{}
	for _, c := range []struct {
		conditionType corev1.NodeConditionType
		modelCondition
	}{{corev1.NodeReady, n.ready}, {k3s.EtcdIsVoterCondition, n.isVoter}} {
		if c.status != "" {
			node.Status.Conditions = append(node.Status.Conditions, corev1.NodeCondition{
				Type: c.conditionType, Status: c.status, LastTransitionTime: metav1.NewTime(c.since), LastHeartbeatTime: metav1.NewTime(c.heartbeat),
			})
		}
	}
	if n.address.IsValid() {
		node.Status.Addresses = []corev1.NodeAddress{{Type: corev1.NodeInternalIP, Address: n.address.String()}}
	}
	if n.placeholder {
		node.Labels[controlplanev1.PlaceholderNodeLabel] = ""
	}
	if n.deleting {
		node.DeletionTimestamp = new(metav1.NewTime(n.kubeletSeen))
	}
	if n.member != "" {
		node.Annotations[k3s.EtcdNodeNameAnnotation] = n.member
	}
	if n.removedMember != "" {
		node.Annotations[k3s.EtcdRemovedNodeNameAnnotation] = n.removedMember
	}
	if n.removeMember {
		node.Annotations[k3s.EtcdRemoveAnnotation] = "true"
	}
}
