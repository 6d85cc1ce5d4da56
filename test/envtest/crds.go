package envtest

import (
	"encoding/pem"
	"fmt"
	"net/http/httptest"
	"path/filepath"
	"slices"
	"strings"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	clusterctlv1 "sigs.k8s.io/cluster-api/cmd/clusterctl/api/v1alpha3"
	"sigs.k8s.io/controller-runtime/pkg/envtest"

	"github.com/capk3s/capk3s/hack/checkout"
	"github.com/capk3s/capk3s/internal/conversion"
)

// contractLabel is what Cluster API's kustomization adds to its CRDs: contract version and API version.
const contractLabel, contractVersion = "cluster.x-k8s.io/v1beta2", "v1beta2"

// customResources reads the CRDs of this project, of Cluster API core and those that the options ask for.
func customResources(o options) ([]*apiextensionsv1.CustomResourceDefinition, error) {
	capi, err := moduleDir("sigs.k8s.io/cluster-api")
	if err != nil {
		return nil, err
	}
	dirs := append([]string{
		filepath.Join(checkout.Root(), "config", "crd", "bases"),
		filepath.Join(capi, "core", "config", "crd", "bases"),
	}, o.crdDirs...)
	for _, dir := range o.capiDirs {
		dirs = append(dirs, filepath.Join(capi, dir))
	}
	read := envtest.CRDInstallOptions{Paths: dirs, ErrorIfPathMissing: true}
	if err := envtest.ReadCRDFiles(&read); err != nil {
		return nil, fmt.Errorf("reading the custom resource definitions: %w", err)
	}
	read.CRDs = slices.DeleteFunc(read.CRDs, func(crd *apiextensionsv1.CustomResourceDefinition) bool {
		return slices.ContainsFunc(o.crds, func(other *apiextensionsv1.CustomResourceDefinition) bool { return other.Name == crd.Name })
	})
	read.CRDs = append(read.CRDs, o.crds...)
	for _, crd := range read.CRDs {
		prepare(crd)
		if o.onlyStorageVersions {
			crd.Spec.Versions = slices.DeleteFunc(crd.Spec.Versions, func(v apiextensionsv1.CustomResourceDefinitionVersion) bool { return !v.Storage })
		}
	}
	return read.CRDs, nil
}

// serveConversion serves the conversion of this project's kinds, and tells their CRDs where.
func serveConversion(crds []*apiextensionsv1.CustomResourceDefinition) *httptest.Server {
	server := httptest.NewTLSServer(conversion.Webhook())
	for _, crd := range crds {
		if !strings.HasPrefix(crd.Spec.Names.Kind, "KThrees") {
			continue
		}
		crd.Spec.Conversion = &apiextensionsv1.CustomResourceConversion{
			Strategy: apiextensionsv1.WebhookConverter,
			Webhook: &apiextensionsv1.WebhookConversion{
				ConversionReviewVersions: []string{"v1"},
				ClientConfig: &apiextensionsv1.WebhookClientConfig{
					URL:      new(server.URL + conversion.Path),
					CABundle: pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw}),
				},
			},
		}
	}
	return server
}

// prepare takes away the conversion webhook, which no test serves, and adds the labels of Cluster API's contract and of clusterctl.
func prepare(crd *apiextensionsv1.CustomResourceDefinition) {
	crd.Spec.Conversion = nil
	if !strings.HasSuffix(crd.Spec.Group, "cluster.x-k8s.io") {
		return
	}
	if crd.Labels == nil {
		crd.Labels = map[string]string{}
	}
	if crd.Labels[contractLabel] == "" {
		crd.Labels[contractLabel] = contractVersion
	}
	crd.Labels[clusterctlv1.ClusterctlLabel] = ""
}
