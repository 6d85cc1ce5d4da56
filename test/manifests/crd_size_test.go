package manifests

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	apivalidation "k8s.io/apimachinery/pkg/api/validation"
)

// Client-side apply, the default of kubectl and Argo CD, stores an object's JSON in an annotation. A tenth of that limit is
// reserved, because installers and users add labels, annotations and CA bundles to a CRD.
func TestCRD_FitsClientSideApply(t *testing.T) {
	t.Parallel()
	const limit = apivalidation.TotalAnnotationSizeLimitB
	for _, provider := range providers {
		checked := 0
		for _, obj := range components(t, provider.file, nil) {
			if obj.GetKind() != "CustomResourceDefinition" {
				continue
			}
			checked++
			applied, err := obj.MarshalJSON()
			require.NoError(t, err)
			t.Logf("%s: %d bytes, %d%% of the limit", obj.GetName(), len(applied), 100*len(applied)/limit)
			assert.LessOrEqual(t, len(applied), limit*9/10, "%s is too large. Shorten its descriptions or rules", obj.GetName())
		}
		assert.Equal(t, provider.crds, checked, provider.file)
	}
}
