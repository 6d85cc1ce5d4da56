package volumehold

import (
	"context"
	"errors"
	"net"
	"net/http"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/controllers/clustercache"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/controlplane/internal/workload"
	"github.com/capk3s/capk3s/internal/localvolume"
)

const (
	// listInterval is the time between two lists of a cluster's volumes. A watch would cost much of the memory of each connection.
	listInterval = 30 * time.Second

	// retryInterval replaces listInterval until a failure has become an outage.
	retryInterval = 5 * time.Second

	// maxRecordAge is how long before the first failure a list counts as current. It leaves time for a busy work queue.
	maxRecordAge = 2 * listInterval

	// outageDelay is how long the lists must fail before the records replace them. One failed request must not release a disk.
	outageDelay = 45 * time.Second

	// requestTimeout limits the reads from a workload cluster, which hang while etcd has no quorum.
	requestTimeout = 15 * time.Second
)

// Workload has the reads that the controller sends to a workload cluster. [workload.Remote] implements it.
type Workload interface {
	LocalVolumes(ctx context.Context) ([]localvolume.Volume, error)
	AllNodes(ctx context.Context) ([]corev1.Node, error)
	ClusterUID(ctx context.Context) (types.UID, error)
}

// observation is the result of reading the workload cluster. The zero value changes no record, and releases no Machine.
type observation struct {
	// claims is nil unless this reconcile has listed the volumes.
	claims localvolume.Claims

	// nodes is valid if nodesListed is true. The Nodes are listed only if a decision needs them.
	nodes       []corev1.Node
	nodesListed bool

	// differentCluster is true if the endpoint no longer serves the recorded cluster. It is read together with the Nodes.
	differentCluster bool

	// responds is true if the workload cluster has responded, even with an error.
	responds bool

	// useRecords is true during an outage at whose beginning the records were current.
	useRecords bool
}

// history is what the controller remembers of a cluster's lists. Losing it only causes waits.
type history struct {
	cluster types.UID

	// listed is when the volumes were last listed and recorded, or zero if the records may have missed a change.
	listed time.Time

	// unreachableSince is the time of the first failed list of the current outage, or zero.
	unreachableSince time.Time
}

func (h *history) untilNextList(now time.Time) time.Duration {
	switch {
	case !h.unreachableSince.IsZero() && now.Sub(h.unreachableSince) < outageDelay:
		return retryInterval
	case now.Sub(h.listed) < listInterval:
		return listInterval - now.Sub(h.listed)
	}
	return listInterval
}

// observe lists the volumes if that is due, or if the deletion of a Machine depends on them.
func (r *Reconciler) observe(ctx context.Context, cluster *clusterv1.Cluster, f *facts, h *history) observation {
	now := r.now()
	remote, err := r.connect(ctx, cluster)
	unreachable := err != nil
	if err == nil {
		recent := h.unreachableSince.IsZero() && now.Sub(h.listed) < listInterval
		if recent && !slices.ContainsFunc(f.machines, awaitsRelease) {
			return observation{responds: true}
		}
		var o observation
		if o, err = list(ctx, remote, f); err == nil {
			h.listed = now
			h.unreachableSince = time.Time{}
			return o
		}
		unreachable = isOutage(err)
	}
	if !unreachable {
		ctrl.LoggerFrom(ctx).Info("Failed to list the local volumes", "cause", err.Error())
		*h = history{cluster: h.cluster}
		return observation{responds: true}
	}
	if h.unreachableSince.IsZero() {
		h.unreachableSince = now
	}
	lasts := now.Sub(h.unreachableSince) >= outageDelay
	if h.unreachableSince.Sub(h.listed) <= maxRecordAge {
		// A connection is closed only after several failed probes.
		return observation{useRecords: lasts || errors.Is(err, clustercache.ErrClusterNotConnected)}
	}
	// This process has not seen the outage begin. It may only not have connected yet.
	return observation{useRecords: lasts && slices.ContainsFunc(f.machines, f.confirmsRecords)}
}

func (r *Reconciler) connect(ctx context.Context, cluster *clusterv1.Cluster) (Workload, error) {
	if r.Connect != nil {
		return r.Connect(ctx, cluster)
	}
	key := client.ObjectKeyFromObject(cluster)
	if _, err := r.ClusterCache.GetClient(ctx, key); err != nil {
		return nil, err
	}
	if _, err := workload.HealthyClient(ctx, r.ClusterCache, key); err != nil {
		return nil, err
	}
	return &workload.Remote{Cluster: cluster, Cache: r.ClusterCache}, nil
}

func list(ctx context.Context, remote Workload, f *facts) (observation, error) {
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	volumes, err := remote.LocalVolumes(ctx)
	if err != nil {
		return observation{}, err
	}
	o := observation{claims: localvolume.ClaimsByNode(volumes), responds: true}
	if o.nodesListed = slices.ContainsFunc(f.machines, o.needsNode); !o.nodesListed {
		return o, nil
	}
	if o.nodes, err = remote.AllNodes(ctx); err != nil || f.clusterUID == "" {
		return o, err
	}
	uid, err := remote.ClusterUID(ctx)
	o.differentCluster = uid != f.clusterUID
	return o, err
}

// needsNode reports whether the Node of a Machine must be found by its provider ID, or whether its absence would matter.
func (o *observation) needsNode(machine *clusterv1.Machine) bool {
	recorded := localvolume.Recorded(machine) != ""
	if !machine.Status.NodeRef.IsDefined() {
		return machine.Spec.ProviderID != "" && (recorded || len(o.claims) > 0)
	}
	if o.claims[machine.Status.NodeRef.Name] == "" {
		return recorded
	}
	return awaitsRelease(machine)
}

// evidence returns what the observation shows about one Machine.
func (o *observation) evidence(machine *clusterv1.Machine) localvolume.Evidence {
	name := machine.Status.NodeRef.Name
	i := slices.IndexFunc(o.nodes, func(node corev1.Node) bool {
		if name != "" {
			return node.Name == name
		}
		return machine.Spec.ProviderID != "" && node.Spec.ProviderID == machine.Spec.ProviderID
	})
	if i >= 0 {
		name = o.nodes[i].Name
	}
	return localvolume.Evidence{Listed: o.claims[name], Complete: o.claims != nil || o.useRecords, NodeMissing: o.nodesListed && i < 0}
}

// isOutage distinguishes a cluster that cannot respond from one that refuses the request, or whose response is not understood.
func isOutage(err error) bool {
	if status, ok := errors.AsType[*apierrors.StatusError](err); ok {
		return status.Status().Code >= http.StatusInternalServerError
	}
	_, isNetworkError := errors.AsType[net.Error](err)
	return isNetworkError || errors.Is(err, clustercache.ErrClusterNotConnected)
}
