package files_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/outdated"
	"github.com/capk3s/capk3s/internal/spec/renewal"
	"github.com/capk3s/capk3s/plugin/internal/up/clusterspec"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
	"github.com/capk3s/capk3s/plugin/internal/up/uptest"
)

// The operator would replace an outdated first server as soon as it has started.
func TestAddFirstServer_SeedsAnUpToDateServer(t *testing.T) {
	for role, snapshot := range map[string]string{bootstrapv1.RoleInit: "", bootstrapv1.RoleRestore: "/var/snapshot"} {
		t.Run(role, func(t *testing.T) {
			b := seededBlueprint(t, files.FirstServer{Host: "pi1", Snapshot: snapshot})
			machine := files.Named(b.Machines, b.Record.Machine)
			require.NotNil(t, machine)
			configs, err := files.DecodeAll[bootstrapv1.KThreesConfig](b.Objects)
			require.NoError(t, err)
			server := outdated.Server{
				Machine:        machine,
				Config:         files.Named(configs, machine.Spec.Bootstrap.ConfigRef.Name),
				Infrastructure: b.Find(infrav1.MachineKind, machine.Spec.InfrastructureRef.Name),
			}
			require.NotNil(t, server.Config)
			require.NotNil(t, server.Infrastructure)

			assert.Empty(t, outdated.Reasons(&b.ControlPlane.Spec, server, time.Now()))
			assert.Equal(t, b.Cluster.Namespace, machine.Namespace)
			assert.Equal(t, b.SSHMachines[0].Spec.ProviderID, machine.Spec.ProviderID)
			assert.Equal(t, role, server.Config.Annotations[bootstrapv1.BootstrapRoleAnnotation])
			assert.Equal(t, "true", server.Config.Annotations[renewal.Annotation])
			assert.Contains(t, server.Config.Annotations, clusterv1.MachineCertificatesExpiryDateAnnotation)
		})
	}
}

// seededBlueprint returns the objects of the flavor for existing hosts, with new keys and the given first server.
func seededBlueprint(t *testing.T, first files.FirstServer) *files.Blueprint {
	t.Helper()
	b := uptest.FlavorBlueprint(t, nil)
	require.NoError(t, clusterspec.Normalize(b.Objects, "ns"))
	require.NoError(t, b.Reload())
	require.NoError(t, b.ApplyDefaults(t.Context()))
	record, err := b.GenerateKeys(t.Context())
	require.NoError(t, err)
	require.NoError(t, b.AddFirstServer(t.Context(), first, record))
	return b
}
