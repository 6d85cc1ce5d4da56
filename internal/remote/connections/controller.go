package connections

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"strings"
	"time"
	"unicode"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/controllers/clustercache"
	"sigs.k8s.io/cluster-api/util/labels"
	"sigs.k8s.io/cluster-api/util/secret"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// clusterState is the state of one Cluster. Only that Cluster's reconcile changes it, so the reconcile reads it without a lock.
type clusterState struct {
	key client.ObjectKey
	uid types.UID

	// connection is nil while the cluster is disconnected.
	connection *connection
	health     clustercache.HealthCheckingState

	// lacksDatastore is true if the connection's server was cut off from its datastore at the last probe. The connection still counts
	// as healthy, because the servers are reachable.
	lacksDatastore bool

	// due is the time of the next probe or attempt to connect.
	due time.Time

	// loggedFailure identifies the last failure to connect that was logged. It is empty after a success.
	loggedFailure string
}

// reconcile connects to a Cluster or probes it, whichever is due.
func (c *Cache) reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	cluster := &clusterv1.Cluster{}
	err := c.reader.Get(ctx, req.NamespacedName, cluster, client.UnsafeDisableDeepCopy)
	if client.IgnoreNotFound(err) != nil {
		return ctrl.Result{}, fmt.Errorf("reading Cluster %s: %w", req.Name, err)
	}
	selected := err == nil && c.selects(cluster)
	c.mu.RLock()
	state := c.clusters[req.NamespacedName]
	c.mu.RUnlock()
	if state != nil && (!selected || state.uid != cluster.UID) {
		c.remove(ctx, state)
		state = nil
	}
	if state == nil {
		if !selected || !ptr.Deref(cluster.Status.Initialization.InfrastructureProvisioned, false) {
			return ctrl.Result{}, nil
		}
		state = &clusterState{key: req.NamespacedName, uid: cluster.UID}
		c.mu.Lock()
		c.clusters[state.key] = state
		c.mu.Unlock()
	}

	if !time.Now().Before(state.due) {
		previous, before := state.connection, state.health
		lackedDatastore := state.lacksDatastore
		if previous == nil {
			c.connect(ctx, state)
		} else {
			c.probe(ctx, state)
		}
		recovered := before.ConsecutiveFailures > 0 && state.health.ConsecutiveFailures == 0
		changed := state.connection != previous || state.lacksDatastore != lackedDatastore
		c.notify(cluster, changed || recovered, before.LastProbeTime, state.health)
	}
	return ctrl.Result{RequeueAfter: max(time.Until(state.due), time.Millisecond)}, nil
}

func (c *Cache) selects(cluster *clusterv1.Cluster) bool {
	return (c.options.WatchFilterValue == "" || labels.HasWatchLabel(cluster, c.options.WatchFilterValue)) &&
		(c.options.ClusterFilter == nil || c.options.ClusterFilter(cluster))
}

// connect opens a connection with the current kubeconfig. If that fails, an existing connection and its health are unchanged.
func (c *Cache) connect(ctx context.Context, state *clusterState) {
	log, previous := ctrl.LoggerFrom(ctx), state.connection
	conn, err := c.connector.connect(ctx, state.key)
	switch {
	case err == nil:
		c.use(state, conn)
		if previous == nil {
			log.Info("Connected")
			return
		}
		log.Info("Connected with the changed kubeconfig")
	case previous == nil:
		c.record(state, nil, err)
		if state.isNewFailure(err) {
			log.Info("Failed to connect. Retrying periodically", "cause", err.Error())
		}
	case state.isNewFailure(err):
		log.Info("Failed to connect with the changed kubeconfig. Keeping the previous connection and retrying periodically", "cause", err.Error())
	}
}

// use makes conn the cluster's connection.
func (c *Cache) use(state *clusterState, conn *connection) {
	if previous := state.connection; previous != nil {
		// Running reconciles still use the previous connection, so give their requests time to finish.
		time.AfterFunc(c.options.RequestTimeout, previous.close)
	}
	state.loggedFailure = ""
	state.lacksDatastore = false
	c.record(state, conn, nil)
}

// reconnect replaces a connection if the endpoint routes a new one to a server that works. It ends before the next probe is due.
func (c *Cache) reconnect(ctx context.Context, state *clusterState, cause error) {
	ctx, cancel := context.WithTimeout(ctx, 2*c.options.ProbeTimeout)
	defer cancel()
	for attempt := 0; attempt < reconnectAttempts && ctx.Err() == nil; attempt++ {
		conn, err := c.connector.connect(ctx, state.key)
		if err != nil {
			continue
		}
		if conn.probe(ctx, c.options.ProbeTimeout) == nil {
			c.use(state, conn)
			ctrl.LoggerFrom(ctx).Info("Reconnected to a working server", "cause", cause.Error())
			return
		}
		conn.close()
	}
}

// isNewFailure reports whether err differs from the error of the previous call. It ignores digits, because network errors contain
// ephemeral ports and certificate errors contain the current time.
func (s *clusterState) isNewFailure(err error) bool {
	previous := s.loggedFailure
	s.loggedFailure = strings.Join(strings.FieldsFunc(err.Error(), unicode.IsDigit), "")
	return s.loggedFailure != previous
}

// probe checks a connection. It closes a connection that is dead or unauthorized, and replaces one whose kubeconfig has changed or
// whose server does not work.
func (c *Cache) probe(ctx context.Context, state *clusterState) {
	conn := state.connection
	err := conn.probe(ctx, c.options.ProbeTimeout)
	c.metrics.recordProbe(state.key, err == nil)
	if state.lacksDatastore = errors.Is(err, errNoDatastore); state.lacksDatastore {
		err = nil
	}
	unauthorized := apierrors.IsUnauthorized(err)
	if unauthorized || err != nil && state.health.ConsecutiveFailures+1 >= maxFailures {
		c.record(state, nil, err)
		conn.close()
		if unauthorized {
			// The Secret may already hold valid credentials.
			state.due = time.Now()
		}
		ctrl.LoggerFrom(ctx).Info("Disconnected after a failed health probe", "failures", state.health.ConsecutiveFailures, "cause", err.Error())
		return
	}
	c.record(state, conn, err)
	if err != nil {
		ctrl.LoggerFrom(ctx).V(4).Info("A health probe failed", "failures", state.health.ConsecutiveFailures, "cause", err.Error())
	}
	requestTimedOut := conn.timedOut.Swap(false)
	switch {
	case c.kubeconfigChanged(ctx, state):
		c.connect(ctx, state)
	case state.lacksDatastore:
		c.reconnect(ctx, state, errNoDatastore)
	case errors.Is(err, context.DeadlineExceeded), state.health.ConsecutiveFailures > 1:
		c.reconnect(ctx, state, err)
	case requestTimedOut:
		c.reconnect(ctx, state, errRequestTimedOut)
	}
}

// kubeconfigChanged reports whether the Secret holds a different kubeconfig than the connection uses. It returns false if the
// Secret is missing or unreadable.
func (c *Cache) kubeconfigChanged(ctx context.Context, state *clusterState) bool {
	current := &corev1.Secret{}
	if err := c.options.Secrets.Get(ctx, kubeconfigKey(state.key), current, client.UnsafeDisableDeepCopy); err != nil {
		return false
	}
	conn := state.connection
	if current.ResourceVersion != conn.secretVersion && sha256.Sum256(current.Data[secret.KubeconfigDataName]) != conn.kubeconfigHash {
		return true
	}
	conn.secretVersion = current.ResourceVersion
	return false
}

// record stores the result of a probe or an attempt to connect, and schedules the next one. A nil conn means disconnected.
func (c *Cache) record(state *clusterState, conn *connection, err error) {
	now := time.Now()
	switch {
	case conn == nil:
		state.due = now.Add(c.options.RetryInterval)
	case err != nil:
		state.due = now.Add(cmp.Or(c.options.ProbeInterval, probeInterval))
	default:
		// Round down to a fifth of the interval, so that probes run in batches. Waking an idle process for each probe costs CPU.
		interval := cmp.Or(c.options.ProbeInterval, healthyProbeInterval)
		state.due = now.Add(interval - now.Sub(now.Truncate(interval/5)))
	}
	c.metrics.recordConnection(state.key, conn != nil)

	c.mu.Lock()
	defer c.mu.Unlock()
	state.connection, state.health.LastProbeTime = conn, now
	if err != nil {
		state.health.ConsecutiveFailures++
	} else {
		state.health.LastProbeSuccessTime, state.health.ConsecutiveFailures = now, 0
	}
}

// remove closes a Cluster's connection and deletes its state and metrics.
func (c *Cache) remove(ctx context.Context, state *clusterState) {
	c.metrics.delete(state.key)
	c.mu.Lock()
	delete(c.clusters, state.key)
	c.mu.Unlock()
	if state.connection != nil {
		state.connection.close()
		ctrl.LoggerFrom(ctx).Info("Disconnected, because the Cluster was deleted or no longer matches the filters")
	}
}
