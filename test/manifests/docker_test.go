package manifests

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/yaml"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
)

// Cluster API's docker provider carries out a cloud-config itself, and of a file that is compressed and in base64 it
// undoes only the latter. It also needs a mark, or it runs the data again after a move.
func TestTemplates_DockerMachinesGetPlainFilesAndTheProvidersMark(t *testing.T) {
	t.Parallel()
	cluster := runningCluster(t)
	for kind, unpacks := range map[string]bool{"DockerMachine": false, "DevMachine": false, "VSphereMachine": true} {
		_, data := bootstrap(t, cluster, strings.ToLower(kind), bootstrapv1.KThreesConfigSpec{}, func(machine *clusterv1.Machine) {
			machine.Spec.InfrastructureRef.Kind = kind
		})
		var document struct {
			Files []struct{ Path, Encoding string } `json:"write_files"`
		}
		require.NoError(t, yaml.Unmarshal(data, &document))
		require.NotEmpty(t, document.Files)
		packed := false
		for _, file := range document.Files {
			packed = packed || strings.HasPrefix(file.Encoding, "gz")
		}
		assert.Equal(t, unpacks, packed, kind)
		assert.Equal(t, !unpacks, strings.Contains(string(data), "/run/cluster-api/capd.bootstrap.started"), kind)
	}
}
