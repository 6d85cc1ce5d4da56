package rendered

import (
	"context"
	"errors"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/bootstrap/internal/bootdata"
	"github.com/capk3s/capk3s/bootstrap/internal/nodeconfig"
	"github.com/capk3s/capk3s/bootstrap/internal/userdata"
)

// keyMaterialSize is the space that CheckWithSecrets reserves in the bootstrap data Secret for the CAs and the token.
const keyMaterialSize = 32 << 10

// CheckWithSecrets reads the Secrets that the spec references, and verifies that bootstrap data can be rendered for a server that
// restores an etcd snapshot. The first result describes what the user must fix, and never includes Secret data. The second result
// is an error from reading a Secret.
func CheckWithSecrets(
	ctx context.Context, reader client.Reader, namespace string, spec *bootstrapv1.KThreesConfigSpec, version string,
) (problem, err error) {
	content, err := readContent(ctx, namespace, spec, reader)
	if problem, found := errors.AsType[*nodeconfig.SpecError](err); found {
		return problem, nil
	}
	if err != nil {
		return nil, err
	}
	return checkRestoredServer(spec, &nodeconfig.Node{Role: bootdata.RestoredServer, Version: version, Content: content}), nil
}

func checkRestoredServer(spec *bootstrapv1.KThreesConfigSpec, node *nodeconfig.Node) error {
	m, err := node.Assemble()
	if err != nil {
		return err
	}
	data, err := userdata.Render(spec, m)
	if err == nil && len(data) > corev1.MaxSecretSize-keyMaterialSize {
		return fmt.Errorf("files: %d bytes of bootstrap data do not fit into a Secret. Download large files with a command instead", len(data))
	}
	return err
}

// HoldsClusterKey reports whether the given data key of a Secret may hold cluster credentials, such as a token, a kubeconfig or
// bootstrap data. Pass an empty data key to check the whole Secret. The result is always false for tls.crt, because certificates
// are public.
func HoldsClusterKey(secret *corev1.Secret, key string) bool {
	return nodeconfig.HoldsClusterKey(secret, key)
}
