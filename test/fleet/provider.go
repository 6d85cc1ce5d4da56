package main

import (
	"context"
	"crypto/tls"
	"net/http"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// The indexes of a provider's two processes.
const (
	bootstrapProcess = iota
	controlPlaneProcess
)

// provider describes a control plane provider with its bootstrap provider, and how to simulate its clusters.
type provider struct {
	name, version string
	// kind is the kind of the control plane, and configTemplate the kind of the workers' bootstrap template.
	kind, configTemplate schema.GroupVersionKind
	// spec holds the provider's own fields of the control plane spec, as JSON.
	spec string
	// healthConditions must be true on a healthy control plane.
	healthConditions []string
	programs         [2]program

	// workloadCRDs are the CRDs that a workload cluster has. They are installed in the management cluster, whose discovery
	// documents the workload clusters serve.
	workloadCRDs []*apiextensionsv1.CustomResourceDefinition
	// milestones match the requests that show that each process has connected to a cluster and inspected it.
	milestones   []func(*http.Request) bool
	newSimulator func(context.Context, *workloads) (simulator, error)
	// objects returns the objects that a Machine adds to its workload cluster, including its Node.
	objects func(*clusterv1.Machine, secrets) []client.Object
	// routines are the periodic Node updates of an idle cluster.
	routines []routine
	// personalize returns the replacements for the provider's own per-cluster values. It is called for each copy of the
	// template, after the copy's keys were replaced.
	personalize func(t *template, name string, copied secrets) replacements
}

// program is the binary of a process, with the name of its main controller.
type program struct {
	name, file, controller string
	args                   []string
}

// simulator returns the endpoint of a new cluster, given the cluster's Kubernetes API.
type simulator func(cluster *workload, api http.Handler) endpoint

// endpoint simulates the servers of a cluster.
type endpoint interface {
	http.Handler
	// Certificate returns the serving certificate, or an error if no server has started.
	Certificate(*tls.ClientHelloInfo) (*tls.Certificate, error)
	// startServer starts a server with the cluster's credentials. It does nothing if that server is running.
	startServer(name string, credentials secrets) error
	// followNodes does what the servers do when a Node is changed or deleted.
	followNodes(*workload)
}

// secrets holds the data of a cluster's Secrets, keyed by the name without the cluster's name, such as "-ca".
type secrets map[string]map[string][]byte
