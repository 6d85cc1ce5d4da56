package nodetask

import (
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// NewRunner returns a Runner for the cluster of config and c, which must be an uncached client. It performs no I/O, and the Runner
// is safe for concurrent use.
func NewRunner(config *rest.Config, c client.Client) Runner {
	return &podRunner{config: config, client: c}
}

type podRunner struct {
	Runner
	config *rest.Config
	client client.Client
}
