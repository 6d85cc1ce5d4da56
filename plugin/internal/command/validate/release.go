package validate

import (
	"context"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/internal/spec/k3srelease"
	"github.com/capk3s/capk3s/internal/spec/speccheck"
	"github.com/capk3s/capk3s/pkg/certs"
)

// reportRelease warns of the known faults of the nodes' K3s version, which may be empty.
func (o *object) reportRelease(nodes k3srelease.Nodes, version string) {
	for _, message := range k3srelease.Warnings(nodes, nil, version, k3srelease.Problem, k3srelease.Advice) {
		o.report(warning, "", message)
	}
}

// serverCA returns the server CA that the input supplies for a Cluster. Without one, the operator generates the CA.
func (o *object) serverCA(ctx context.Context, u use) speccheck.ServerCA {
	ca := speccheck.ServerCA{Cluster: u.cluster.Name}
	name, secret := certs.ServerCA.SecretName(u.cluster.Name), &corev1.Secret{}
	if o.input.find(o.Object, reference{Kind: "Secret", Name: name}) == nil {
		return ca
	}
	if err := (&secretReader{object: o}).Get(ctx, client.ObjectKey{Name: name}, secret); err == nil {
		ca.Bundle = secret.Data[corev1.TLSCertKey]
	}
	return ca
}
