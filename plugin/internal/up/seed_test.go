package up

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
)

// The operator would replace an outdated first server as soon as it has started.
func TestAddFirstServer_SeedsAnUpToDateServer(t *testing.T) {
	for role, snapshot := range map[string]string{bootstrapv1.RoleInit: "", bootstrapv1.RoleRestore: "/var/snapshot"} {
		t.Run(role, func(t *testing.T) {
			b := seededBlueprint(t, firstServer{host: "pi1", snapshot: snapshot})
			machine := named(b.machines, b.record.Machine)
			require.NotNil(t, machine)
			configs, err := decodeAll[bootstrapv1.KThreesConfig](b.objects)
			require.NoError(t, err)
			server := outdated.Server{
				Machine:        machine,
				Config:         named(configs, machine.Spec.Bootstrap.ConfigRef.Name),
				Infrastructure: b.find(infrav1.MachineKind, machine.Spec.InfrastructureRef.Name),
			}
			require.NotNil(t, server.Config)
			require.NotNil(t, server.Infrastructure)

			assert.Empty(t, outdated.Reasons(&b.controlPlane.Spec, server, time.Now()))
			assert.Equal(t, b.cluster.Namespace, machine.Namespace)
			assert.Equal(t, b.sshMachines[0].Spec.ProviderID, machine.Spec.ProviderID)
			assert.Equal(t, role, server.Config.Annotations[bootstrapv1.BootstrapRoleAnnotation])
			assert.Equal(t, "true", server.Config.Annotations[renewal.Annotation])
			assert.Contains(t, server.Config.Annotations, clusterv1.MachineCertificatesExpiryDateAnnotation)
		})
	}
}

// seededBlueprint returns the objects of the flavor for existing hosts, with new keys and the given first server.
func seededBlueprint(t *testing.T, first firstServer) *blueprint {
	t.Helper()
	b := flavorBlueprint(t, nil)
	require.NoError(t, normalize(b.objects, "ns"))
	require.NoError(t, b.reload())
	require.NoError(t, b.applyDefaults(t.Context()))
	record, err := b.generateKeys(t.Context())
	require.NoError(t, err)
	require.NoError(t, b.addFirstServer(t.Context(), first, record))
	return b
}
