package stall

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
)

// The texts are those of K3s 469d009fb, Kubernetes 1.36 and containerd 2.3.
const (
	logTime     = `time="2027-01-04T10:00:00Z" `
	unknownFlag = logTime + `level=error msg="Shutdown request received: \"apiserver exited: unknown flag: --no-such-flag\""`
	noServer    = logTime + `level=fatal msg="Error: preparing server: failed to get CA certs: Get \"https://192.0.2.10:6443/cacerts\": dial tcp: i/o timeout"`
	noKeys      = logTime + `level=fatal msg="Error: preparing server: failed to bootstrap cluster data: failed to reconcile with local datastore: ` +
		`no bootstrap data found in datastore - check server token value and verify datastore integrity"`
	noIndex = logTime + `level=fatal msg="Error: preparing server: failed to bootstrap cluster data: failed to reconcile with local datastore: ` +
		`failed to create temporary datastore client: failed to read consistent index"`
	noPlugin = "container runtime network not ready: NetworkReady=false reason:NetworkPluginNotReady " +
		"message:Network plugin returns error: cni plugin not initialized"
	tainted  = "0/1 nodes are available: 1 node(s) had untolerated taint(s). no new claims to deallocate, preemption: 0/1 nodes are available."
	notFound = `rpc error: code = NotFound desc = failed to pull and unpack image "r/i:1": failed to resolve reference "r/i:1": r/i:1: not found`
)

// verdict is a text that a report must have, and whether any finding is final. An empty text requires that there is no finding.
type verdict struct {
	text  string
	final bool
}

func check(t *testing.T, e Evidence, want verdict) {
	t.Helper()
	findings, text := Judge(e).Findings, ""
	for _, f := range findings {
		text += fmt.Sprintf("%s: %s. %s\n", f.State, f.Quote, f.Remedy)
	}
	if want.text == "" {
		assert.Empty(t, text)
	}
	assert.Contains(t, text, want.text)
	assert.Equal(t, want.final, slices.ContainsFunc(findings, func(f Finding) bool { return f.Final }), text)
}

type facts = hostops.Examination

func examined(found facts) Host { return Host{Examination: found} }

func exiting(lines ...string) Host {
	return examined(facts{Service: "k3s", State: "activating", Restarts: 9, Exits: slices.Repeat(lines, 3)})
}

func with[T Host | Route | corev1.Pod | corev1.Node | Evidence](value T, change func(*T)) T {
	change(&value)
	return value
}

func TestJudge_ExplainsAHost(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		host Host
		want verdict
	}{
		"unknown flag": {exiting(unknownFlag), verdict{"after 9 restarts: apiserver exited: unknown flag: --no-such-flag. Correct", true}},
		"invalid value": {
			exiting(logTime + `level=fatal msg="Error: invalid cluster-cidr x: invalid CIDR address: x"`),
			verdict{": invalid cluster-cidr x", true},
		},
		"no memory cgroup":  {exiting(logTime + `level=fatal msg="Error: failed to find memory cgroup (v2)"`), verdict{"kernel settings", true}},
		"unreachable peer":  {exiting(noServer), verdict{`last exited with: preparing server: failed to get CA certs: Get "https://192.0.2.10:6443/cacerts"`, false}},
		"alternating exits": {exiting(noServer, unknownFlag), verdict{"last exited with: apiserver exited", false}},
		"klog":              {exiting("F0104 10:00:00.000000    1 hooks.go:204] hook failed"), verdict{"with: hook failed. ", false}},
		"first exits":       {with(exiting(unknownFlag), func(h *Host) { h.Restarts = 2 }), verdict{"unknown flag", false}},
		"corrected":         {with(exiting(unknownFlag), func(h *Host) { h.State = "active" }), verdict{"is active, after 9 restarts", false}},
		"OpenRC":            {with(exiting(unknownFlag), func(h *Host) { h.State, h.OpenRC = "started", true }), verdict{"keeps exiting", true}},
		"OpenRC's log":      {examined(facts{Service: "k3s-agent", OpenRC: true}), verdict{"/var/log/k3s-agent.log", false}},
		"a failed first start": {
			with(exiting(noKeys), func(h *Host) { h.FirstExit = unknownFlag }),
			verdict{"before it stored the cluster's keys: apiserver exited: unknown flag: --no-such-flag. Correct the cause, and erase", true},
		},
		"an interrupted first start": {with(exiting(noKeys), func(h *Host) { h.FirstExit = noKeys }), verdict{"the cluster's keys: . Correct", true}},
		"an etcd without a commit":   {with(exiting(noIndex), func(h *Host) { h.FirstExit = noIndex }), verdict{"the cluster's keys: . Correct", true}},
		"a server that has worked":   {with(exiting(noKeys), func(h *Host) { h.Bootstrapped = true }), verdict{"last exited with: preparing server", false}},
		"waits for its turn": {
			examined(facts{
				Service: "k3s", State: "activating",
				LastError: logTime + `level=info msg="Waiting for other members to finish joining etcd cluster: too many learner members"`,
			}),
			verdict{"The last error of K3s is: Waiting for other members", false},
		},
		"no bootstrap": {Host{}, verdict{"has not reported a step", false}},
		"user's command": {
			examined(facts{Steps: []string{"k3s-bootstrap: running preK3sCommands/001"}}),
			verdict{"a command of the spec: Running preK3sCommands/001", false},
		},
		"slow script": {
			examined(facts{Steps: []string{"k3s-bootstrap: running preK3sCommands/001"}, HasScriptFile: true}),
			verdict{"step: Downloading K3s' install script", false},
		},
		"no DNS": {
			examined(facts{Steps: []string{"curl: (6)", "k3s-bootstrap: cannot download the install script", "k3s-bootstrap: attempt 1 of"}}),
			verdict{"cannot download the install script: the name cannot be resolved", false},
		},
		"no such version": {
			examined(facts{Steps: []string{"[INFO]  Downloading", "[ERROR]  Download failed", "k3s-bootstrap: attempt 1 of"}}),
			verdict{"version exists", false},
		},
		"failed":   {examined(facts{Steps: []string{"k3s-bootstrap: FAILED"}}), verdict{"The bootstrap has failed", false}},
		"no login": {Host{LoginError: "Failed to connect"}, verdict{"cannot be examined: Failed to connect", false}},
	} {
		t.Run(name, func(t *testing.T) { check(t, Evidence{Stage: FirstServer, Hosts: []Host{tc.host}}, tc.want) })
	}
}

func TestJudge_ReportsActivity(t *testing.T) {
	t.Parallel()
	pulling := pod("capi-system", "manager")
	for want, e := range map[string]Evidence{
		"Copied 2.5 MB so far":            {Stage: Upload, Hosts: []Host{examined(facts{Uploaded: 2_500_000})}},
		"Downloading K3s: 31.0 MB so far": {Stage: FirstServer, Hosts: []Host{examined(facts{Steps: []string{"[INFO]  Downloading"}, Downloaded: 31e6})}},
		"Waiting for K3s to become ready": {
			Stage: FirstServer,
			Hosts: []Host{examined(facts{Steps: []string{"[INFO]  Downloading", "k3s-bootstrap: waiting for k3s"}})},
		},
		"Pulling or importing images: 1.0 MB so far": {Stage: Providers, Hosts: []Host{examined(facts{Bootstrapped: true, Images: 1e6})}},
		"Pulling the image r/i:1":                    {Stage: Providers, Pods: []corev1.Pod{pulling}, Events: events(pulling, `Pulling image "r/i:1"`)},
	} {
		if activities := Judge(e).Activities; assert.Len(t, activities, 1, want) {
			assert.Equal(t, want, activities[0].Text)
		}
	}
}

func TestJudge_ExplainsWhyThisComputerCannotUseTheAPI(t *testing.T) {
	t.Parallel()
	blocked := Route{Error: "failed", Unconnected: true, Server: "pi1", ServerReady: true, ServesEndpoint: true, ToEndpoint: Rejected, ToServer: Rejected}
	for name, tc := range map[string]struct {
		change func(*Route)
		want   verdict
	}{
		"rejected":          {func(*Route) {}, verdict{"a firewall or a route blocks this computer: its connections are rejected", true}},
		"dropped":           {func(r *Route) { r.ToEndpoint, r.ToServer = Dropped, Dropped }, verdict{"time out", true}},
		"only the endpoint": {func(r *Route) { r.ToServer = Connected }, verdict{"Check its route", false}},
		"unresolved name":   {func(r *Route) { r.ToEndpoint = Unknown }, verdict{"request fails: failed", false}},
		"proxy":             {func(r *Route) { r.Proxied = true }, verdict{"HTTPS_PROXY", false}},
		"expired":           {func(r *Route) { r.Unconnected, r.Advice = false, "Move it" }, verdict{"Move it", false}},
		"no endpoint": {
			func(r *Route) { r.ServesEndpoint = false },
			verdict{"nothing serves the endpoint 192.0.2.10:6443: . Check that the load balancer", false},
		},
		"not ready": {func(r *Route) { r.ServerReady = false }, verdict{"K3s is not ready on pi1", false}},
		"no server": {func(r *Route) { r.Server = "" }, verdict{"no server can be examined", false}},
	} {
		t.Run(name, func(t *testing.T) {
			check(t, Evidence{Stage: API, Endpoint: "192.0.2.10:6443", Route: new(with(blocked, tc.change))}, tc.want)
		})
	}
}

func node(notReady string, taints ...string) corev1.Node {
	n := corev1.Node{Name: "pi1"}
	n.Status.Conditions = []corev1.NodeCondition{{Type: corev1.NodeReady, Status: corev1.ConditionTrue}}
	if notReady != "" {
		n.Status.Conditions[0].Status, n.Status.Conditions[0].Message = corev1.ConditionFalse, notReady
	}
	for _, key := range taints {
		n.Spec.Taints = append(n.Spec.Taints, corev1.Taint{Key: key})
	}
	return n
}

// pod returns a Pod of a Deployment. In the namespace capi-system, it belongs to Cluster API.
func pod(namespace, name string) corev1.Pod {
	labels := map[string]string{"pod-template-hash": "1"}
	p := corev1.Pod{Namespace: namespace, Name: name, GenerateName: name + "-1-", Labels: labels}
	if namespace == "capi-system" {
		p.Labels["cluster.x-k8s.io/provider"] = "cluster-api"
	}
	return p
}

func waiting(p corev1.Pod, reason string) corev1.Pod {
	state := corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: reason}}
	p.Status.ContainerStatuses = []corev1.ContainerStatus{{Name: "c", Image: "r/i:1", State: state}}
	return p
}

func events(p corev1.Pod, messages ...string) (list []corev1.Event) {
	for _, message := range messages {
		event := corev1.Event{InvolvedObject: corev1.ObjectReference{Namespace: p.Namespace, Name: p.Name}, Message: message}
		if strings.HasPrefix(message, "Failed") {
			event.Type = corev1.EventTypeWarning
		}
		list = append(list, event)
	}
	return list
}

func TestJudge_ExplainsNodesAndPods(t *testing.T) {
	t.Parallel()
	manager, kubeVIP := pod("capi-system", "manager"), pod("kube-system", "kube-vip-pi1")
	installing := func(n corev1.Node, pods ...corev1.Pod) Evidence {
		return Evidence{Stage: Providers, IsAlone: true, HasAllPods: true, Nodes: []corev1.Node{n}, Pods: pods}
	}
	pull := func(p corev1.Pod, cause string) Evidence {
		e := installing(node(""), waiting(p, "ImagePullBackOff"))
		e.Events = events(p, `Pulling image "r/i:1"`, `Failed to pull image "r/i:1": `+cause)
		return e
	}
	crash := func(reason string, log ...string) Evidence {
		e := installing(node(""), waiting(manager, "CrashLoopBackOff"))
		e.Pods[0].Status.ContainerStatuses[0].LastTerminationState.Terminated = &corev1.ContainerStateTerminated{ExitCode: 1, Reason: reason}
		e.Logs = map[string][]string{"capi-system/manager": log}
		return e
	}
	pending := func(message string) corev1.Pod {
		return with(manager, func(p *corev1.Pod) {
			p.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodScheduled, Status: corev1.ConditionFalse, Message: message}}
		})
	}
	replacement := with(manager, func(p *corev1.Pod) {
		p.CreationTimestamp = metav1.NewTime(time.Unix(1, 0))
		p.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue}}
	})
	onHost := func(p *corev1.Pod) { p.Spec.HostNetwork = true }
	withoutEndpoint := func(e *Evidence) { e.Stage, e.Route = API, &Route{Server: "pi1", ServerReady: true} }
	for name, tc := range map[string]struct {
		evidence Evidence
		want     verdict
	}{
		"absent image":       {pull(manager, notFound), verdict{"Pod capi-system/manager cannot pull its image: Failed to pull", true}},
		"other architecture": {pull(manager, `failed to pull and unpack image "r/i:1": no match for platform in manifest: not found`), verdict{"architecture", true}},
		"absent layer":       {pull(manager, "failed to copy: content at https://r/v2/i/blobs/1 not found: not found"), verdict{"cannot pull", false}},
		"rate limit":         {pull(manager, "unexpected status from HEAD request to https://r: 429 Too Many Requests"), verdict{"limits the rate", false}},
		"no registry":        {pull(manager, "failed to do request: dial tcp: lookup r: no such host"), verdict{"DNS", false}},
		"unneeded Pod":       {pull(pod("kube-system", "traefik"), notFound), verdict{"traefik cannot pull", false}},
		"user's Pod":         {pull(pod("shop", "web"), notFound), verdict{}},
		"later stage":        {with(pull(manager, notFound), func(e *Evidence) { e.Stage = Cluster }), verdict{"cannot pull", false}},
		"kube-vip":           {with(pull(kubeVIP, notFound), withoutEndpoint), verdict{"The Pod of kube-vip must start first", true}},
		"unneeded kube-vip":  {pull(kubeVIP, notFound), verdict{"cannot pull", false}},
		"invalid image":      {installing(node(""), waiting(manager, "InvalidImageName")), verdict{"invalid image name", true}},
		"exec format":        {crash("Error", "exec /manager: exec format error"), verdict{"different architecture", true}},
		"crash":              {crash("Error", "starting", "Error: no DNS", "bye"), verdict{"status 1, after 0 restarts: Error: no DNS", false}},
		"out of memory":      {crash("OOMKilled"), verdict{"out of memory", false}},
		"sandbox": {
			with(installing(node(""), waiting(manager, "ContainerCreating")), func(e *Evidence) {
				e.Events = events(manager, "Failed to create pod sandbox: no pause")
			}),
			verdict{"Failed to create pod sandbox: no pause", false},
		},
		"taint": {
			installing(node("", "dedicated"), pending(tainted)),
			verdict{"scheduled: 0/1 nodes are available: 1 node(s) had untolerated taint(s). Compare", true},
		},
		"taint in 1.31": {
			installing(node("", "a.b/c"), pending("0/1 nodes are available: 1 node(s) had untolerated taint {a.b/c: }. preemption: none")),
			verdict{"Compare", true},
		},
		"temporary taint":  {installing(node("", "node.cilium.io/agent-not-ready"), pending(tainted)), verdict{"cannot be scheduled", false}},
		"more Nodes later": {with(installing(node(""), pending(tainted)), func(e *Evidence) { e.IsAlone = false }), verdict{"cannot be scheduled", false}},
		"replaced Pod":     {installing(node(""), pending(tainted), replacement), verdict{}},
		"no memory": {
			installing(node(""), pending("0/2 nodes are available: 1 Insufficient memory, 1 node(s) had untolerated taint(s).")),
			verdict{"larger host", false},
		},
		"no plugin": {installing(node(noPlugin), with(kubeVIP, onHost)), verdict{"Node pi1 has no network plugin", true}},
		"plugin's Helm job": {
			installing(node(noPlugin), with(pod("kube-system", "helm-install-cilium"), onHost)), verdict{"Node pi1 is not ready: container runtime network", false},
		},
		"Flannel starts": {with(installing(node(noPlugin)), func(e *Evidence) { e.HasFlannel = true }), verdict{"is not ready", false}},
		"unknown Pods":   {with(installing(node(noPlugin)), func(e *Evidence) { e.HasAllPods = false }), verdict{"is not ready", false}},
		"many Nodes":     {Evidence{Nodes: slices.Repeat([]corev1.Node{node("stopped")}, 100)}, verdict{"95 more Nodes", false}},
	} {
		t.Run(name, func(t *testing.T) { check(t, tc.evidence, tc.want) })
	}
}
