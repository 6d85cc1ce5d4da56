package main

import (
	"context"
	"net/http"
	"time"

	"k8s.io/apimachinery/pkg/runtime/schema"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
)

// provider is a control plane provider with its bootstrap provider, and what its servers are like.
type provider struct {
	name string
	// kind is that of the control plane, config that of its machines' bootstrap; controller is the name of the control plane's
	// controller.
	kind, config schema.GroupVersionKind
	controller   string
	// version is the one that clusters are created with, and upgrade the next.
	version, upgrade string
	programs         []program
	// reconnect is how long it waits before it tries again to connect to a cluster.
	reconnect time.Duration

	// boot starts the server of a Machine.
	boot func(context.Context, *fleet, *workload, *clusterv1.Machine) error
	// endpoint sets up the servers of a new cluster in front of its Kubernetes API, and returns their handler.
	endpoint func(w *workload, api http.Handler) http.Handler
	// nodeWritten is what its servers do when somebody has changed or deleted a Node.
	nodeWritten func(ctx context.Context, w *workload, node string)
}

// program is a manager as it is released.
type program struct {
	name, file string
	args       []string
}
