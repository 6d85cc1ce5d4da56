package speccheck

import (
	"context"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/bootstrap/rendered"
	"github.com/capk3s/capk3s/pkg/clustersecret"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// DropIns holds the current content of drop-in files that come from Secrets, by Secret name and key.
type DropIns map[bootstrapv1.SecretFileSource][]byte

// ReadDropIns reads the content of the specs' drop-in files that come from Secrets, trying each reader in order. A missing Secret
// is skipped, because the bootstrap controller reports it.
func ReadDropIns(ctx context.Context, namespace string, specs []*bootstrapv1.KThreesConfigSpec, readers ...client.Reader) (DropIns, error) {
	return readFiles(ctx, namespace, specs, k3s.IsDropIn, readers...)
}

// ReadAllFiles is like [ReadDropIns], but also reads the files of the components. That is too costly for every reconcile.
func ReadAllFiles(ctx context.Context, namespace string, spec *bootstrapv1.KThreesConfigSpec, reader client.Reader) (DropIns, error) {
	return readFiles(ctx, namespace, []*bootstrapv1.KThreesConfigSpec{spec}, func(string) bool { return true }, reader)
}

func readFiles(
	ctx context.Context, namespace string, specs []*bootstrapv1.KThreesConfigSpec, wanted func(path string) bool, readers ...client.Reader,
) (DropIns, error) {
	dropIns := DropIns{}
	for _, spec := range specs {
		for i := range spec.Files {
			source := spec.Files[i].ContentFrom.Secret
			if _, read := dropIns[source]; read || source.Name == "" || !wanted(spec.Files[i].Path) {
				continue
			}
			dropIns[source] = nil
			secret, err := clustersecret.Read(ctx, client.ObjectKey{Namespace: namespace, Name: source.Name}, readers...)
			switch {
			case apierrors.IsNotFound(err):
			case err != nil:
				return nil, err
			case !rendered.HoldsClusterKey(secret, source.Key):
				dropIns[source] = secret.Data[source.Key]
			}
		}
	}
	return dropIns, nil
}

// Resolve returns a shallow copy of the spec with the content of Secret-backed drop-in files filled in, so that package k3s can merge
// them. The copy contains secrets: never store or log it.
func (d DropIns) Resolve(spec *bootstrapv1.KThreesConfigSpec) *bootstrapv1.KThreesConfigSpec {
	if len(d) == 0 {
		return spec
	}
	resolved := *spec
	resolved.Files = slices.Clone(spec.Files)
	for i := range resolved.Files {
		if file := &resolved.Files[i]; file.ContentFrom.Secret.Name != "" {
			file.Content = string(d[file.ContentFrom.Secret])
		}
	}
	return &resolved
}

// ServerSettings returns the K3s settings of a server with the given spec, including its drop-in files. A file whose content comes
// from a Secret is ignored unless d has it. An invalid spec yields only the settings in those files.
func (d DropIns) ServerSettings(cluster *clusterv1.Cluster, spec *bootstrapv1.KThreesConfigSpec) k3s.Config {
	spec = d.Resolve(spec)
	config, err := k3s.ServerConfig(k3s.Server{Endpoint: k3s.EndpointOf(cluster)}, spec)
	if err != nil {
		config = k3s.Config{}
	}
	return config.WithDropIns(spec)
}
