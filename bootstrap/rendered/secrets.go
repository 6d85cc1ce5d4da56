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
	"github.com/capk3s/capk3s/pkg/clustersecret"
)

// keyMaterialSize is the space that CheckWithSecrets reserves in the bootstrap data Secret for the CAs and the token.
const keyMaterialSize = 32 << 10

// CheckWithSecrets checks that the bootstrap data for a server that restores an etcd snapshot can be rendered, including the
// Secrets that the spec references. If it cannot, problem describes what the user must fix, without including any Secret data.
// err is non-nil only if a Secret could not be read.
func CheckWithSecrets(
	ctx context.Context, reader client.Reader, namespace string, spec *bootstrapv1.KThreesConfigSpec, version string,
) (problem, err error) {
	content, err := nodeconfig.ReadContent(spec, bootdata.RestoredServer, func(name string) (*corev1.Secret, error) {
		return clustersecret.Read(ctx, client.ObjectKey{Namespace: namespace, Name: name}, reader)
	})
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

// HoldsClusterKey reports whether the Secret's value under key may contain cluster credentials: a token, a CA key, a kubeconfig
// or bootstrap data. If key is empty, the check applies to the whole Secret. It returns false for the key tls.crt, because
// certificates are public.
func HoldsClusterKey(secret *corev1.Secret, key string) bool {
	return nodeconfig.HoldsClusterKey(secret, key)
}
