package monitor

import (
	"context"
	"encoding/json"
	"errors"
	"net"
	"slices"
	"strconv"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/internal/remote/tunnel"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/plugin/internal/target"
	"github.com/capk3s/capk3s/plugin/internal/up/access"
	"github.com/capk3s/capk3s/plugin/internal/up/livecluster"
	"github.com/capk3s/capk3s/plugin/internal/up/progress"
	"github.com/capk3s/capk3s/plugin/internal/up/stall"
)

const (
	// maxExamined limits the awaited hosts of one examination, and maxServers the servers that it tries in addition.
	maxExamined = 5
	maxServers  = 3

	// These limit what is read from the API.
	maxObjects   = 500
	maxCrashLogs = 3

	// examineTimeout limits a login with all its operations, and probeTimeout a request or a connection from this computer.
	examineTimeout = 90 * time.Second
	probeTimeout   = 10 * time.Second
)

// examiner gathers the evidence of a stall. It runs beside a phase, so it has copies of all that a phase changes.
type examiner struct {
	// known has the fields that do not change within a stage.
	known stall.Evidence

	// hosts has second logins to the command's hosts, and servers has those to the servers that may run the API.
	hosts, servers []*access.Host

	// client is nil until the API is awaited.
	client     *target.Management
	endpoint   k3s.Endpoint
	serverPort string

	progress *progress.Printer
	dial     func(context.Context, *access.Host, string) (net.Conn, error)
	advise   func(error) string

	// copied has the hosts whose upload has ended.
	copied []string
}

// examine changes nothing. Its logins end with it.
func (x *examiner) examine(ctx context.Context) stall.Evidence {
	ctx, cancel := context.WithTimeout(ctx, examineTimeout)
	defer cancel()
	defer func() {
		for _, h := range slices.Concat(x.hosts, x.servers) {
			h.Disconnect()
		}
	}()
	e := x.known
	switch {
	case e.Stage == stall.Upload:
		x.examineUploads(ctx, &e)
		return e
	case e.Stage == stall.FirstServer || x.client == nil:
		examineHosts(ctx, &e, x.servers)
		return e
	}
	awaited, err := x.readFromHere(ctx, &e)
	if len(awaited) == 0 {
		awaited = x.servers
	}
	examineHosts(ctx, &e, awaited)
	server := x.workingServer(e)
	if err != nil {
		server = x.examineRoute(ctx, &e, err)
	}
	if server != nil {
		readCrashLogs(ctx, &e, server)
	}
	return e
}

// examineUploads does nothing before a copy has begun, because the phase may still prompt for a passphrase.
func (x *examiner) examineUploads(ctx context.Context, e *stall.Evidence) {
	examineHosts(ctx, e, slices.DeleteFunc(slices.Clone(x.hosts), func(h *access.Host) bool {
		return !x.progress.IsCopying(h.Name) || slices.Contains(x.copied, h.Name)
	}))
	for _, h := range e.Hosts {
		if h.LoginError == "" && h.Uploaded == 0 {
			x.copied = append(x.copied, h.Name)
		}
	}
}

// workingServer returns a server whose login has not failed in this examination, or nil.
func (x *examiner) workingServer(e stall.Evidence) *access.Host {
	if i := slices.IndexFunc(x.servers, func(h *access.Host) bool { return !hasFailedLogin(e, h) }); i >= 0 {
		return x.servers[i]
	}
	return nil
}

func hasFailedLogin(e stall.Evidence, h *access.Host) bool {
	return slices.ContainsFunc(e.Hosts, func(found stall.Host) bool { return found.Name == h.Name && found.LoginError != "" })
}

func examineHosts(ctx context.Context, e *stall.Evidence, hosts []*access.Host) {
	e.Unexamined = max(0, len(hosts)-maxExamined)
	hosts = hosts[:len(hosts)-e.Unexamined]
	e.Hosts = make([]stall.Host, len(hosts))
	access.ErrorsOnEach(hosts, func(h *access.Host) error {
		e.Hosts[slices.Index(hosts, h)] = examineHost(ctx, h)
		return nil
	})
}

func examineHost(ctx context.Context, h *access.Host) stall.Host {
	found, err := h.Shell().Examine(ctx)
	if err != nil {
		return stall.Host{Name: h.Name, LoginError: err.Error()}
	}
	return stall.Host{Name: h.Name, Examination: found}
}

// readFromHere reads the API with the command's client, and returns the hosts that have yet to join.
func (x *examiner) readFromHere(ctx context.Context, e *stall.Evidence) ([]*access.Host, error) {
	type result struct {
		evidence stall.Evidence
		awaited  []*access.Host
		err      error
	}
	// The requests outlast a phase that ends, because client-go prints a warning about a canceled one.
	done := make(chan result, 1)
	go func(found result) {
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), 3*probeTimeout)
		defer cancel()
		if found.err = x.readObjects(ctx, &found.evidence); found.err == nil && found.evidence.Stage >= stall.Providers {
			found.awaited = x.readAwaited(ctx, &found.evidence)
		}
		done <- found
	}(result{evidence: *e})
	select {
	case found := <-done:
		*e = found.evidence
		return found.awaited, found.err
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

func (x *examiner) readObjects(ctx context.Context, e *stall.Evidence) error {
	nodes := &corev1.NodeList{}
	if err := x.client.List(ctx, nodes, client.Limit(maxObjects)); err != nil {
		return err
	}
	e.Nodes = nodes.Items
	// A new cluster has few Pods, and its network plugin can be in any namespace.
	selections := []client.ListOption{client.InNamespace(metav1.NamespaceAll)}
	if !e.IsAlone {
		selections = []client.ListOption{
			client.InNamespace(metav1.NamespaceSystem), client.InNamespace(stall.CertManagerNamespace), client.HasLabels{clusterv1.ProviderNameLabel},
		}
	}
	for _, selection := range selections {
		pods := &corev1.PodList{}
		if err := x.client.List(ctx, pods, selection, client.Limit(maxObjects)); err != nil {
			return err
		}
		e.Pods = append(e.Pods, pods.Items...)
		e.HasAllPods = e.IsAlone && pods.Continue == ""
	}
	for _, pod := range stall.Unstarted(e.Pods) {
		events := &corev1.EventList{}
		ofPod := client.MatchingFields{"involvedObject.name": pod.Name}
		if err := x.client.List(ctx, events, client.InNamespace(pod.Namespace), ofPod, client.Limit(maxObjects)); err != nil {
			return err
		}
		e.Events = append(e.Events, events.Items...)
	}
	return nil
}

// readAwaited returns the hosts that have yet to join, beginning with those that have a Machine. There are none before the handover.
func (x *examiner) readAwaited(ctx context.Context, e *stall.Evidence) []*access.Host {
	live, err := livecluster.Read(ctx, x.client, e.Cluster)
	if err != nil {
		return nil
	}
	e.IsAlone = false // A resumed creation has already handed the cluster over.
	var claimed, waiting []*access.Host
	for _, h := range x.hosts {
		switch _, isSettled := live.Describe(h.Name); {
		case isSettled || e.Stage != stall.Cluster:
		case live.Host(h.Name).Status.Machine != "":
			claimed = append(claimed, h)
		default:
			waiting = append(waiting, h)
		}
	}
	return append(claimed, waiting...)
}

// examineRoute finds out why a request from this computer has failed. It returns a server whose own API works, or nil.
func (x *examiner) examineRoute(ctx context.Context, e *stall.Evidence, failure error) *access.Host {
	route := &stall.Route{Error: failure.Error(), Advice: x.advise(failure), Unconnected: access.IsUnconnected(failure)}
	e.Route = route
	isForwarded := slices.ContainsFunc(x.servers, (*access.Host).IsBehindJump)
	route.Proxied = tunnel.ProxyFor(e.Endpoint) != nil && !isForwarded && !access.IsUnauthenticated(failure)
	for _, h := range x.servers {
		if hasFailedLogin(*e, h) {
			continue
		}
		found, err := h.Shell().Diagnose(ctx, x.endpoint.URL())
		if err != nil {
			continue
		}
		route.Server, route.ServerReady, route.ServesEndpoint = h.Name, found.IsReady, found.ReachesEndpoint
		if !route.ServerReady {
			continue
		}
		if route.ServesEndpoint {
			route.ToEndpoint = x.probe(ctx, h, e.Endpoint)
			route.ToServer = x.probe(ctx, h, net.JoinHostPort(withoutPort(h.Spec.Address), x.serverPort))
		}
		readThroughServer(ctx, e, h)
		return h
	}
	return nil
}

func withoutPort(address string) string {
	if name, _, err := net.SplitHostPort(address); err == nil {
		return name
	}
	return strings.Trim(address, "[]")
}

func (x *examiner) probe(ctx context.Context, h *access.Host, address string) stall.Connection {
	limited, cancel := context.WithTimeout(ctx, probeTimeout)
	defer cancel()
	conn, err := x.dial(limited, h, address)
	_, isUnresolved := errors.AsType[*net.DNSError](err)
	switch {
	case err == nil:
		_ = conn.Close()
		return stall.Connected
	case ctx.Err() != nil || isUnresolved:
		return stall.Unknown
	case limited.Err() != nil:
		return stall.Dropped
	case access.IsRejection(err):
		return stall.Rejected
	}
	return stall.Unknown
}

// readThroughServer reads the objects that the endpoint depends on. It omits a list that cannot be read.
func readThroughServer(ctx context.Context, e *stall.Evidence, server *access.Host) {
	e.Nodes = readList[corev1.Node](ctx, server, "nodes?")
	e.Pods = readList[corev1.Pod](ctx, server, "namespaces/kube-system/pods?")
	e.Events = readList[corev1.Event](ctx, server, "namespaces/kube-system/events?fieldSelector=involvedObject.kind%3DPod&")
	e.HasAllPods = false
}

// readList takes a path below /api/v1 that ends with the separator of a parameter.
func readList[Item corev1.Node | corev1.Pod | corev1.Event](ctx context.Context, server *access.Host, path string) []Item {
	var list struct {
		Items []Item `json:"items"`
	}
	encoded, err := server.Shell().ReadList(ctx, "/api/v1/"+path+"limit="+strconv.Itoa(maxObjects))
	if err != nil || json.Unmarshal(encoded, &list) != nil {
		return nil
	}
	return list.Items
}

// readCrashLogs uses a server, so that it also works while this computer cannot reach the API.
func readCrashLogs(ctx context.Context, e *stall.Evidence, server *access.Host) {
	e.Logs = map[string][]string{}
	for _, pod := range stall.Unstarted(e.Pods) {
		container, isRunning := stall.CrashedContainer(pod)
		if container == "" || len(e.Logs) == maxCrashLogs {
			continue
		}
		lines, err := server.Shell().ReadLog(ctx, pod.Namespace, pod.Name, container, isRunning)
		if err != nil {
			return
		}
		e.Logs[pod.Namespace+"/"+pod.Name] = lines
	}
}
