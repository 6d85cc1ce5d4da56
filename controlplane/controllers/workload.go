package controllers

import (
	"context"
	"errors"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/internal/legacy"
	"github.com/capk3s/capk3s/pkg/initialization"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// firstAnswerTimeout bounds the question whether the first server serves, which is asked often.
const firstAnswerTimeout = time.Second

// workload is what was seen of the workload cluster. A dead cluster is normal: errors are kept here and become
// conditions.
type workload struct {
	// ready reports whether a kube-apiserver answered that it is ready.
	ready bool

	// clusterUID is that of the Namespace kube-system; empty when it isn't known.
	clusterUID types.UID

	// nodes are the Nodes of servers by name; nodesErr says why they could not be listed.
	nodes    map[string]*corev1.Node
	nodesErr error

	// placeholder is a Node in the place of a lost one; see planEtcdOrphans.
	placeholder *corev1.Node

	// members are etcd's members; membersErr says why they could not be listed.
	members    []k3s.Member
	membersErr error

	// answers reports whether a K3s server answers, and connected whether the cluster cache still has a connection to one.
	// Both are found out when a restore is asked for. formerAnswer reports during one that servers of before answer.
	answers, connected, formerAnswer bool

	// formerWorkers are Nodes that came back with a snapshot and have no Machine any more.
	formerWorkers []*corev1.Node

	// formerCAs reports that the server which answers uses other CAs than those in the Secrets, and formerCAsErr why that isn't
	// known; see readFormerCAs.
	formerCAs    bool
	formerCAsErr error

	// caHash is the servers' CA hash. It is read only while the record lacks it.
	caHash string

	// silent is since when the cluster doesn't answer all that it is asked; zero if it does.
	silent time.Time

	// lacksEndpointName reports that the servers' certificates lack the endpoint's name. Only with embedded etcd do servers need it.
	lacksEndpointName bool

	// etcdLeaseHolder is the host whose K3s removes members from etcd; empty when that isn't known.
	etcdLeaseHolder string

	// snapshotsListed reports that K3s has listed the snapshots, and savingSnapshot that one is being saved.
	snapshotsListed, savingSnapshot bool
}

// errNoServerYet says that there is nothing to ask.
var errNoServerYet = errors.New("no server was started yet")

// readWorkload reads the workload cluster. Before its first answer it is asked directly: the cluster cache may still
// hold the Nodes of a deleted cluster of this name. Afterwards only the cluster cache finds out whether there is a
// connection: thousands of clusters may be offline, and a question to one that swallows packets holds up the others.
func (r *Reconciler) readWorkload(ctx context.Context, s *scope) {
	w, record := &s.workload, s.record()
	if s.cluster.Spec.ControlPlaneEndpoint.IsValid() && len(s.machines) > 0 && !record.GaveUp(s.machines[record.Machine]) {
		r.askWorkload(ctx, s)
	} else {
		w.nodesErr, w.membersErr = errNoServerYet, errNoServerYet
	}
	if w.nodesErr == nil && membersKnown(s) == "" {
		r.silentSince.Delete(s.cluster.UID)
		return
	}
	since, _ := r.silentSince.LoadOrStore(s.cluster.UID, s.now)
	w.silent, _ = since.(time.Time)
}

func (r *Reconciler) askWorkload(ctx context.Context, s *scope) {
	w := &s.workload
	supervisor, supervisorErr := r.supervisors.get(s)
	if state := s.state(); state.Phase == initialization.Starting || state.Phase == initialization.Restoring {
		err := supervisorErr
		if err == nil {
			// Many endpoints swallow packets until there is a server behind them.
			soon, cancel := context.WithTimeout(ctx, firstAnswerTimeout)
			defer cancel()
			if state.Phase == initialization.Restoring {
				err = askRestored(soon, s, supervisor)
			} else {
				err = supervisor.HasNode(soon)
			}
		}
		if err != nil {
			err = bootingError(state, s.now.Sub(s.record().Time.Time), err)
			w.nodesErr, w.membersErr = err, err
			return
		}
		w.ready = true
	}
	if w.nodesErr = r.listNodes(ctx, s.cluster, w); w.nodesErr != nil && !w.ready {
		w.membersErr = w.nodesErr
		return
	}
	w.ready = true
	readFormerCAs(ctx, s)
	readCAHash(ctx, s, supervisor)
	if !s.embeddedEtcd() {
		if supervisorErr == nil {
			readClusterUID(ctx, s, supervisor)
		}
		return
	}
	if w.membersErr = supervisorErr; w.membersErr == nil {
		w.members, w.membersErr = supervisor.Members(ctx)
		w.lacksEndpointName = s.embeddedEtcd() && w.membersErr == nil && supervisor.LacksEndpointName(ctx)
	}
	readClusterUID(ctx, s, supervisor)
	r.readEtcdLeaseHolder(ctx, s)
	r.readSnapshots(ctx, s)
	if record := s.record(); record.Restores() && w.nodesErr == nil {
		w.formerWorkers, w.nodesErr = r.listFormerWorkers(ctx, s)
	}
}

// bootingError says that the first server doesn't answer yet. Why it doesn't is of interest only when it takes too long.
func bootingError(state initialization.State, since time.Duration, cause error) error {
	if since < joinTime {
		return errors.New(bootingMessage(state))
	}
	return fmt.Errorf("%s, and doesn't answer yet: %w", bootingMessage(state), cause)
}

// workloadClient reads from the cache of the workload cluster. An error means that there is no connection.
func (r *Reconciler) workloadClient(ctx context.Context, cluster *clusterv1.Cluster) (client.Client, error) {
	key := client.ObjectKeyFromObject(cluster)
	if r.ClusterCache.GetHealthCheckingState(ctx, key).ConsecutiveFailures > 0 {
		return nil, errors.New("the last health probe of the workload cluster failed")
	}
	return r.ClusterCache.GetClient(ctx, key)
}

func (r *Reconciler) listNodes(ctx context.Context, cluster *clusterv1.Cluster, w *workload) error {
	workloadClient, err := r.workloadClient(ctx, cluster)
	if err != nil {
		return err
	}
	if err := r.watchNodes(ctx, cluster); err != nil {
		return err
	}
	// The cache has no other Nodes.
	servers := &corev1.NodeList{}
	if err := workloadClient.List(ctx, servers, client.HasLabels{k3s.ControlPlaneLabel}); err != nil {
		return fmt.Errorf("listing the Nodes of Cluster %s: %w", cluster.Name, err)
	}
	w.nodes = make(map[string]*corev1.Node, len(servers.Items))
	for i := range servers.Items {
		node := &servers.Items[i]
		if legacy.IsPlaceholderNode(node) {
			w.placeholder = node
			continue
		}
		w.nodes[node.Name] = node
	}
	return nil
}

// lastKnown reports whether the workload cluster has been silent for so short that conditions keep what they say.
func (s *scope) lastKnown() bool {
	return !s.workload.silent.IsZero() && s.now.Sub(s.workload.silent) < s.grace.remoteConditions
}
