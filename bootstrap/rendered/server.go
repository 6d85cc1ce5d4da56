package rendered

import (
	"context"
	"errors"
	"slices"

	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/bootstrap/internal/bootdata"
	"github.com/capk3s/capk3s/bootstrap/internal/nodeconfig"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// Server is the configuration of a server that needs no bootstrap data. It contains data from Secrets, so never log it.
type Server struct {
	// Config holds the settings of config.yaml. It has no token, and neither initializes nor joins an etcd cluster.
	Config k3s.Config

	// Files maps paths to the content of spec.files and of the files that Config references, such as the datastore's certificates.
	Files map[string][]byte
}

// ReadServer reads the Secrets that a spec references, each from the first reader that has it, and returns the server's
// configuration. The second result describes what the user must fix, and never includes Secret data. The third result is an error
// from reading a Secret.
func ReadServer(
	ctx context.Context, namespace string, spec *bootstrapv1.KThreesConfigSpec, endpoint k3s.Endpoint, readers ...client.Reader,
) (server *Server, problem, err error) {
	content, err := readContent(ctx, namespace, spec, readers...)
	if problem, found := errors.AsType[*nodeconfig.SpecError](err); found {
		return nil, problem, nil
	}
	if err != nil {
		return nil, nil, err
	}
	m, problem := (&nodeconfig.Node{Role: bootdata.JoiningServer, Endpoint: endpoint, Content: content}).Assemble()
	if problem != nil {
		return nil, problem, nil
	}
	delete(m.Config, "server")
	server = &Server{Config: m.Config, Files: map[string][]byte{}}
	for _, file := range slices.Concat(m.Files, m.SettingsFiles) {
		server.Files[file.Path] = file.Content
	}
	return server, nil, nil
}
