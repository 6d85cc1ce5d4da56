//go:build linux

package timeline

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/internal/snapshot"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/test/environment"
)

const (
	taskDir   = "/var/lib/rancher/k3s/capk3s/task/"
	updateDir = "/var/lib/rancher/k3s/capk3s-update/"

	// recentSnapshot is longer than saving a snapshot takes, and shorter than the time between two snapshots of the benchmark.
	recentSnapshot = 20 * time.Second
)

// host is the container of a server. All clients except endpoint bypass the load balancer.
type host struct {
	*environment.Container
	api                  client.Client
	supervisor, endpoint *k3s.Supervisor
}

func (o *Observer) openHost(ctx context.Context, cluster *clusterv1.Cluster, name string) (*host, error) {
	container, err := o.at.Engine().Container(ctx, name)
	if err != nil {
		return nil, err
	}
	serverCAs, serverErr := certs.LookupTrustedServerCAs(ctx, o.cache, o.cluster)
	clientCA, clientErr := certs.LookupPair(ctx, o.cache, o.cluster, certs.ClientCA)
	workload, err := o.at.Workload(ctx, cluster.Namespace, cluster.Name)
	if err := errors.Join(serverErr, clientErr, err); err != nil {
		return nil, err
	}
	h, direct := &host{Container: container}, cluster.DeepCopy()
	direct.Spec.ControlPlaneEndpoint = clusterv1.APIEndpoint{Host: container.Address().String(), Port: 6443}
	if h.endpoint, err = certs.NewSupervisor(cluster, serverCAs, &clientCA, time.Now()); err != nil {
		return nil, err
	}
	if h.supervisor, err = certs.NewSupervisor(direct, serverCAs, &clientCA, time.Now()); err != nil {
		return nil, err
	}
	workload.Config.Host, workload.Config.Timeout = k3s.EndpointOf(direct).URL(), sampleTimeout
	if h.api, err = client.New(workload.Config, client.Options{}); err != nil {
		return nil, err
	}
	return h, nil
}

// find returns the name of a file on the host that matches a pattern, or "".
func (h *host) find(pattern string) string {
	if paths, _ := filepath.Glob(h.Path(pattern)); len(paths) > 0 {
		return filepath.Base(paths[0])
	}
	return ""
}

func (h *host) has(pattern string) bool { return h.find(pattern) != "" }

// inspect sets the fields that describe the host.
func (h *host) inspect(ctx context.Context, s *Server) {
	if s.Running = h.has("/etc"); !s.Running || s.Deleting {
		return
	}
	s.Booting, s.Bootstrapped = h.has("/run/cluster-api/capd.bootstrap.started"), h.has("/run/cluster-api/bootstrap-success.complete")
	s.Installing = h.has("/tmp/k3s-install.*") || h.has("/usr/local/bin/k3s")
	s.UpdatePhase, s.Unpacking = strings.TrimPrefix(h.find(updateDir+"phase.*"), "phase."), h.has(updateDir+"unpacking")
	if id, _ := os.ReadFile(h.Path(taskDir + "id")); !h.has(taskDir + "result") {
		s.Task = strings.TrimSpace(string(id))
	}
	s.Serving = s.Installing && h.supervisor.Ready(ctx) == nil
}

// inspectCluster sets the fields that this host's server knows about the whole cluster.
func (h *host) inspectCluster(ctx context.Context, s *State, machines []clusterv1.Machine) {
	ctx, cancel := context.WithTimeout(ctx, sampleTimeout)
	defer cancel()
	nodes := &corev1.NodeList{}
	members, err := h.supervisor.Members(ctx)
	if err != nil || h.api.List(ctx, nodes) != nil {
		return
	}
	for i := range machines {
		server, name := &s.Servers[i], machines[i].Name
		server.Member = slices.ContainsFunc(members, func(m k3s.Member) bool { return strings.HasPrefix(m.Name, name) })
		if j := slices.IndexFunc(nodes.Items, func(node corev1.Node) bool { return node.Name == name }); j >= 0 {
			node := &nodes.Items[j]
			voter, _ := k3s.Voter(node, time.Time{})
			server.HasNode, server.NodeReady, server.Voter = true, k3s.NodeReady(node) == metav1.ConditionTrue, voter == metav1.ConditionTrue
			server.RemovalRequested = node.Annotations[k3s.EtcdRemoveAnnotation] == "true"
		}
	}
	// The remaining requests cost the servers CPU time, and can explain only what would otherwise be the operator's time.
	if s.Forwards = true; s.Wait().Party != Operator {
		return
	}
	if pods := (&corev1.PodList{}); h.api.List(ctx, pods, client.MatchingFields{"status.phase": string(corev1.PodPending)}) == nil {
		s.StartsPod = slices.ContainsFunc(pods.Items, func(pod corev1.Pod) bool { return strings.HasPrefix(pod.Name, "capk3s-task-") })
	}
	if strings.Contains(s.Message, "snapshot to be saved") {
		listed, err := snapshot.List(ctx, h.api)
		s.SavesSnapshot = err == nil && (len(listed) == 0 || time.Since(listed[0].Created.Time) > recentSnapshot)
	}
	s.Forwards = h.endpoint.Ready(ctx) == nil
	h.endpoint.Close()
}
