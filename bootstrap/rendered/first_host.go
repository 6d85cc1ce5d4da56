package rendered

import (
	"context"
	"net/netip"

	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/bootstrap/internal/bootdata"
	"github.com/capk3s/capk3s/bootstrap/internal/existinghost"
	"github.com/capk3s/capk3s/bootstrap/internal/nodeconfig"
	"github.com/capk3s/capk3s/bootstrap/internal/userdata"
	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/spec/clusternetwork"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/clustersecret"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/token"
)

// ForFirstHost returns the bootstrap data of a KThreesSSHMachine that initializes a cluster, or that restores the snapshot in the
// config's annotation once none of the previous servers responds. It reads the keys and the spec's Secrets from reader.
//
// It is exported for the plugin, and is not a supported API.
func ForFirstHost(
	ctx context.Context, reader client.Reader, cluster *clusterv1.Cluster, config *bootstrapv1.KThreesConfig, version string, previous []netip.Addr,
) ([]byte, error) {
	key := client.ObjectKeyFromObject(cluster)
	node := &nodeconfig.Node{Role: bootdata.FirstServer, Version: version, Endpoint: k3s.EndpointOf(cluster), Peers: previous}
	snapshot := config.Annotations[bootstrapv1.RestoreSnapshotAnnotation]
	if snapshot != "" {
		node.Role = bootdata.RestoredServer
	}
	var err error
	if node.Certs, err = certs.Lookup(ctx, reader, key); err != nil {
		return nil, err
	}
	serverCA, _ := node.Certs.Pair(certs.ServerCA)
	if node.Token, err = token.Lookup(ctx, reader, key, serverCA); err != nil {
		return nil, err
	}
	history, err := token.ReadKept(ctx, key, reader)
	if err != nil {
		return nil, err
	}
	if node.Network, err = clusternetwork.OfConfig(config); err != nil {
		return nil, err
	}
	if node.Snapshots, err = k3s.SnapshotDefaultsOf(config); err != nil {
		return nil, err
	}
	node.Content, err = nodeconfig.ReadContent(&config.Spec, node.Role, func(name string) (*corev1.Secret, error) {
		return clustersecret.Read(ctx, client.ObjectKey{Namespace: key.Namespace, Name: name}, reader)
	})
	if err != nil {
		return nil, err
	}
	m, err := node.Assemble()
	if err != nil {
		return nil, err
	}
	m.Snapshot = snapshot
	m.BackdatePasswords = len(history.ByHash) > 1
	m.ExistingHost = &bootdata.Claim{Kind: infrav1.MachineKind, Namespace: key.Namespace, Name: config.Name, NotBefore: node.ValidFrom()}
	return userdata.Render(&config.Spec, m)
}

// HostChecks returns shell code with the checks that the bootstrap of a KThreesSSHMachine runs before it installs K3s, except that of
// the virtual IP.
//
// It is exported for the plugin, and is not a supported API.
func HostChecks(spec *bootstrapv1.KThreesConfigSpec, version string, server bool) (string, error) {
	role := bootdata.Worker
	if server {
		role = bootdata.JoiningServer
	}
	m, err := assemble(role, spec, version)
	if err != nil {
		return "", err
	}
	return existinghost.Checks(spec, m), nil
}
