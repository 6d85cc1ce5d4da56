package clusterapik3s

import (
	"bytes"
	_ "embed"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"sigs.k8s.io/yaml"

	"github.com/capk3s/capk3s/hack/checkout"
	"github.com/capk3s/capk3s/hack/release"
)

// Version is that of the provider.
const Version = "v0.6.0"

// metadata is the provider's list of release series.
const metadata = `apiVersion: clusterctl.cluster.x-k8s.io/v1alpha3
kind: Metadata
releaseSeries:
- {major: 0, minor: 6, contract: v1beta1}
`

// componentFiles are the names of the two providers' files in a release.
var componentFiles = map[string]string{"bootstrap": release.BootstrapComponents, "control-plane": release.ControlPlaneComponents}

//go:embed components.yaml
var components string

// Repositories are what clusterctl installs the two providers from, by their names in its inventory.
func Repositories() (map[string]release.Files, error) {
	repositories := map[string]release.Files{}
	for provider, file := range componentFiles {
		group := strings.ReplaceAll(provider, "-", "") + ".cluster.x-k8s.io"
		var manifests bytes.Buffer
		manifests.WriteString(strings.ReplaceAll(components, "PROVIDER", provider))
		crds, err := CRDs(group)
		if err != nil {
			return nil, err
		}
		for _, crd := range crds {
			manifest, err := yaml.Marshal(crd)
			if err != nil {
				return nil, fmt.Errorf("encoding %s: %w", crd.Name, err)
			}
			fmt.Fprintf(&manifests, "---\n%s", manifest)
		}
		repositories[provider+"-k3s"] = release.Files{file: manifests.Bytes(), release.MetadataFile: []byte(metadata)}
	}
	return repositories, nil
}

// ReadRepositories is like [Repositories], but reads the files of a real release from a directory.
func ReadRepositories(dir string) (map[string]release.Files, error) {
	repositories := map[string]release.Files{}
	for provider, file := range componentFiles {
		files := release.Files{}
		for _, name := range []string{file, release.MetadataFile} {
			content, err := os.ReadFile(filepath.Join(dir, name))
			if err != nil {
				return nil, fmt.Errorf("reading a release of cluster-api-k3s: %w", err)
			}
			files[name] = content
		}
		repositories[provider+"-k3s"] = files
	}
	return repositories, nil
}

// CRDs are the provider's in an API group: the operator's own, but with the older versions alone.
func CRDs(group string) ([]*apiextensionsv1.CustomResourceDefinition, error) {
	files, err := filepath.Glob(filepath.Join(checkout.Root(), "config", "crd", "bases", group+"_*.yaml"))
	if err != nil || len(files) == 0 {
		return nil, fmt.Errorf("looking for the CRDs of %s: %d found: %w", group, len(files), err)
	}
	var crds []*apiextensionsv1.CustomResourceDefinition
	for _, file := range files {
		content, err := os.ReadFile(file)
		if err != nil {
			return nil, fmt.Errorf("reading a CRD: %w", err)
		}
		crd := &apiextensionsv1.CustomResourceDefinition{}
		if err := yaml.UnmarshalStrict(content, crd); err != nil {
			return nil, fmt.Errorf("decoding %s: %w", file, err)
		}
		// The hosted kinds have none of the older versions, because cluster-api-k3s does not have them.
		if before := asBefore(crd); len(before.Spec.Versions) > 0 {
			crds = append(crds, before)
		}
	}
	return crds, nil
}

// asBefore makes one of the operator's CRDs what it was under cluster-api-k3s.
func asBefore(crd *apiextensionsv1.CustomResourceDefinition) *apiextensionsv1.CustomResourceDefinition {
	provider := strings.Replace(strings.TrimSuffix(crd.Spec.Group, ".cluster.x-k8s.io"), "controlplane", "control-plane", 1)
	var versions []apiextensionsv1.CustomResourceDefinitionVersion
	var names []string
	for _, version := range crd.Spec.Versions {
		if version.Name == "v1beta1" || version.Name == "v1beta2" {
			version.Served, version.Storage = true, version.Name == "v1beta2"
			versions, names = append(versions, version), append(names, version.Name)
		}
	}
	crd.Spec.Versions = versions
	namespace := "capi-k3s-" + provider + "-system"
	crd.Annotations = map[string]string{"cert-manager.io/inject-ca-from": namespace + "/capi-k3s-" + provider + "-serving-cert"}
	crd.Labels = map[string]string{
		"clusterctl.cluster.x-k8s.io": "",
		"cluster.x-k8s.io/provider":   provider + "-k3s",
		"cluster.x-k8s.io/v1beta1":    strings.Join(names, "_"),
	}
	crd.Spec.Conversion = nil
	if len(versions) > 1 {
		crd.Spec.Conversion = &apiextensionsv1.CustomResourceConversion{
			Strategy: apiextensionsv1.WebhookConverter,
			Webhook: &apiextensionsv1.WebhookConversion{
				ConversionReviewVersions: names,
				ClientConfig: &apiextensionsv1.WebhookClientConfig{Service: &apiextensionsv1.ServiceReference{
					Namespace: namespace, Name: "capi-k3s-" + provider + "-webhook-service", Path: new("/convert"),
				}},
			},
		}
	}
	return crd
}
