package manifests

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/plugin"
)

func requireValid(t *testing.T, files ...string) {
	t.Helper()
	var out strings.Builder
	assert.Zero(t, plugin.Run(t.Context(), append([]string{"validate", "-f"}, files...), &out, &out))
	assert.Regexp(t, `Objects: [1-9]\d*, errors: 0, warnings: 0,`, out.String())
}

func TestValidate_AcceptsTheTemplatesAndSamples(t *testing.T) {
	t.Parallel()
	requireValid(t, "../../docs/samples")
	templates, err := filepath.Glob(templatesFolder + "/cluster-template-*.yaml")
	require.NoError(t, err)
	require.NotEmpty(t, templates)
	for _, template := range templates {
		name := filepath.Base(template)
		t.Run(name, func(t *testing.T) {
			objects := generate(t, "default", name)
			if flavor, found := strings.CutSuffix(strings.TrimPrefix(name, "cluster-template-"), "-topology.yaml"); found {
				objects = append(objects, objectsIn(t, templatesFolder+"/clusterclass-k3s-"+flavor+".yaml")...)
			}
			file := filepath.Join(t.TempDir(), "cluster.json")
			var content strings.Builder
			for _, object := range objects {
				content.WriteString(toJSON(t, object) + "\n")
			}
			require.NoError(t, os.WriteFile(file, []byte(content.String()), 0o600))
			requireValid(t, file)
		})
	}
}
