// Package stall explains why "up" makes no progress, and decides whether waiting can help. It performs no I/O.
package stall

import (
	"fmt"
	"regexp"

	corev1 "k8s.io/api/core/v1"

	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
)

// Stage is what the command waits for.
type Stage int

// These are the stages, in the order of a creation.
const (
	Upload Stage = iota
	FirstServer
	API
	Providers
	// Cluster is any later wait, in which the cluster's own providers act.
	Cluster
)

// Evidence is the result of one examination. Text from hosts and Pods is untrusted, and may have secrets.
type Evidence struct {
	Stage Stage

	// Cluster is the cluster's name, and Endpoint is its HOST:PORT.
	Cluster, Endpoint string

	// HasKubeVIP and HasFlannel describe the servers' spec.
	HasKubeVIP, HasFlannel bool

	// IsAlone is true if no further Node can join before the stage ends.
	IsAlone bool

	Hosts []Host

	// Unexamined counts the awaited hosts that Hosts omits.
	Unexamined int

	// Route is nil unless a request from this computer to the API has failed.
	Route *Route

	Nodes  []corev1.Node
	Pods   []corev1.Pod
	Events []corev1.Event

	// HasAllPods is true if Pods has those of every namespace.
	HasAllPods bool

	// Logs maps NAMESPACE/NAME to the last lines of the container that [CrashedContainer] returns.
	Logs map[string][]string
}

// Host is what a login shows.
type Host struct {
	Name string

	// LoginError is empty if the Examination is set.
	LoginError string
	hostops.Examination
}

// Route is what is known of the way from this computer to the API.
type Route struct {
	// Error is that of the failed request, and Advice is the remedy that follows from it alone, or empty.
	Error, Advice string

	// Unconnected is true if the request got no connection. Proxied is true if it uses a proxy.
	Unconnected, Proxied bool

	// Server is the host that was examined, or empty if there is none. The other fields are set only with it.
	Server                      string
	ServerReady, ServesEndpoint bool

	// ToEndpoint and ToServer are the results of connections from this computer. The latter is to the API's port on the server.
	ToEndpoint, ToServer Connection
}

// Connection is the result of a TCP connection.
type Connection int

// These are the results. Unknown includes a name that cannot be resolved.
const (
	Unknown Connection = iota
	Connected
	Rejected
	Dropped
)

// Report is the judgment of one examination.
type Report struct {
	Activities []Activity
	Findings   []Finding
}

// Activity is work that is under way. It is progress unless it was seen before.
type Activity struct {
	Subject, Text string

	// IsTotal is true for an amount that shows activity only when it changes.
	IsTotal bool
}

// Finding is a fault, or a state that the command waits to end.
type Finding struct {
	// Subject is a host or the cluster. ID identifies the finding within the subject, from one examination to the next.
	Subject, ID string

	// State and Remedy are sentences without a final period. Quote is untrusted text that continues State. Only State is never empty.
	State, Quote, Remedy string

	// Final is true if the fault cannot heal by itself. InSpec is true if the remedy may need a different manifest.
	Final, InSpec bool

	// Attempts counts the failures of an operation that is retried. A final fault stops the command only after this number has grown,
	// because the last failure may be older than a correction. It is zero for a fault that is read from the current state.
	Attempts int
}

// Judge explains an examination. The causes precede their effects.
func Judge(e Evidence) Report {
	var r Report
	for _, h := range e.Hosts {
		r.judgeHost(h, e.Stage)
	}
	if e.Unexamined > 0 && e.Stage != Upload {
		state := fmt.Sprintf("Only %d of the %d awaited hosts were examined", len(e.Hosts), len(e.Hosts)+e.Unexamined)
		r.add(Finding{Subject: e.Cluster, ID: "unexamined", State: state})
	}
	if e.Route != nil {
		r.add(judgeRoute(e))
	}
	r.judgeNodes(e)
	r.judgePods(e)
	return r
}

func (r *Report) add(f Finding) { r.Findings = append(r.Findings, f) }

var variablePart = regexp.MustCompile(`[0-9a-f]{8,}|[0-9]+`)

// Gist returns an error message without the numbers that differ between attempts, such as times, ports and IDs.
func Gist(message string) string { return variablePart.ReplaceAllString(message, "") }

func megabytes(bytes int64) string { return fmt.Sprintf("%.1f MB", float64(bytes)/1e6) }
