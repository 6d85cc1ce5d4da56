package takeover

import (
	"context"
	"fmt"
	"strings"

	"k8s.io/apiextensions-apiserver/pkg/apihelpers"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/legacy/v1beta3"
	"github.com/capk3s/capk3s/plugin/internal/crdschema"
)

// crdNames are the names of the CRDs that the upgrade replaces.
var crdNames = []string{
	"kthreescontrolplanes.controlplane.cluster.x-k8s.io",
	"kthreescontrolplanetemplates.controlplane.cluster.x-k8s.io",
	"kthreesconfigs.bootstrap.cluster.x-k8s.io",
	"kthreesconfigtemplates.bootstrap.cluster.x-k8s.io",
}

// checkInstalledCRDs returns an error if the installed CRDs allow data that this operator cannot convert. After the upgrade, the API
// server would prune that data silently.
func checkInstalledCRDs(ctx context.Context, c client.Reader) error {
	var unknown []string
	for _, name := range crdNames {
		crd := &apiextensionsv1.CustomResourceDefinition{}
		err := c.Get(ctx, client.ObjectKey{Name: name}, crd)
		if apierrors.IsNotFound(err) {
			continue // Early releases of cluster-api-k3s have no KThreesControlPlaneTemplate.
		}
		if err != nil {
			return fmt.Errorf("reading the CRD %s to compare its schema: %w", name, err)
		}
		if servesForeignV1Beta3(crd) {
			return fmt.Errorf("cannot migrate from this cluster-api-k3s installation, because it serves %s in API version %s: %s",
				crd.Spec.Names.Kind, v1beta3.Version, v1beta3.ForeignAdvice)
		}
		found, err := crdschema.Unknown(crd)
		if err != nil {
			return err
		}
		unknown = append(unknown, found...)
	}
	if len(unknown) > 0 {
		return fmt.Errorf("the installed CRDs are newer than this release, and the upgrade would drop data that it does not know (%s): "+
			"keep the installed providers, and run this command again with a newer release of the plugin", strings.Join(unknown, "; "))
	}
	return nil
}

// servesForeignV1Beta3 reports whether a CRD serves the v1beta3 API of cluster-api-k3s, which is incompatible with this operator's API
// version of the same name.
//
// Objects of the two APIs can look identical, so the check relies on the list of versions. This operator's CRDs have v1beta3 either
// alone (v0.1.0) or together with the current API version. Any other list with v1beta3 comes from cluster-api-k3s.
func servesForeignV1Beta3(crd *apiextensionsv1.CustomResourceDefinition) bool {
	isOwn := len(crd.Spec.Versions) == 1 || apihelpers.HasServedCRDVersion(crd, controlplanev1.GroupVersion.Version)
	return !isOwn && apihelpers.HasServedCRDVersion(crd, v1beta3.Version)
}
