// Command crdgen adds validation rules that kubebuilder markers cannot express well to the generated CRDs: forbidden extraConfig
// keys, immutable settings and allowed version changes. It also derives API version v1beta3 from the current version.
//
// Usage: crdgen FOLDER
package main

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/yaml"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
)

func main() {
	if len(os.Args) != 2 {
		fmt.Fprintln(os.Stderr, "usage: crdgen FOLDER")
		os.Exit(2)
	}
	if err := run(os.Args[1]); err != nil {
		fmt.Fprintln(os.Stderr, "crdgen:", err)
		os.Exit(1)
	}
}

func run(directory string) error {
	paths, err := filepath.Glob(filepath.Join(directory, "*.yaml"))
	if err != nil {
		return err
	}
	if len(paths) == 0 {
		return fmt.Errorf("no CRD in %s", directory)
	}
	for _, path := range paths {
		if err := rewrite(path); err != nil {
			return fmt.Errorf("%s: %w", path, err)
		}
	}
	return nil
}

// rewrite adds the rules to the schemas of one CRD file. Everything else in it stays as it is.
func rewrite(path string) error {
	data, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	crd := map[string]any{}
	if err := yaml.Unmarshal(data, &crd); err != nil {
		return err
	}
	group, _, _ := unstructured.NestedString(crd, "spec", "group")
	kind, _, _ := unstructured.NestedString(crd, "spec", "names", "kind")
	versions, _, err := unstructured.NestedSlice(crd, "spec", "versions")
	if err != nil {
		return err
	}
	for _, version := range versions {
		err := editSchema(version.(map[string]any), func(schema *apiextensionsv1.JSONSchemaProps) error {
			requireDecodable("", schema)
			if version.(map[string]any)["storage"] != true {
				dropFieldDescriptions(schema)
			}
			return nil
		})
		if err != nil {
			return err
		}
	}
	// Only the storage version gets further rules. The API versions of cluster-api-k3s must keep accepting the same objects.
	index := slices.IndexFunc(versions, func(version any) bool { return version.(map[string]any)["storage"] == true })
	if index < 0 {
		return fmt.Errorf("kind %s has no storage version", kind)
	}
	storage := versions[index].(map[string]any)
	if err := editSchema(storage, func(schema *apiextensionsv1.JSONSchemaProps) error { return addRules(kind, schema) }); err != nil {
		return fmt.Errorf("kind %s: %w", kind, err)
	}
	// The hosted and the infrastructure kinds did not exist in v1beta3.
	if !isHosted(kind) && group != infrav1.GroupVersion.Group {
		previous, err := v1beta3Of(group, kind, storage)
		if err != nil {
			return fmt.Errorf("kind %s: %w", kind, err)
		}
		versions = slices.Insert(versions, index, any(previous))
	}
	if err := unstructured.SetNestedSlice(crd, versions, "spec", "versions"); err != nil {
		return err
	}
	if data, err = yaml.Marshal(crd); err != nil {
		return err
	}
	return os.WriteFile(path, append([]byte("---\n"), data...), 0o644)
}

// editSchema changes the schema of one version of a kind.
func editSchema(version map[string]any, edit func(*apiextensionsv1.JSONSchemaProps) error) error {
	raw, found, err := unstructured.NestedMap(version, "schema", "openAPIV3Schema")
	if err != nil || !found {
		return fmt.Errorf("no schema: %w", err)
	}
	schema := &apiextensionsv1.JSONSchemaProps{}
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(raw, schema); err != nil {
		return err
	}
	if err := edit(schema); err != nil {
		return err
	}
	if raw, err = runtime.DefaultUnstructuredConverter.ToUnstructured(schema); err != nil {
		return err
	}
	return unstructured.SetNestedMap(version, raw, "schema", "openAPIV3Schema")
}

// addRules adds the rules to the schema of the storage version.
func addRules(kind string, schema *apiextensionsv1.JSONSchemaProps) error {
	forbidKeys(schema)
	if isHosted(kind) {
		forbidMachineSettings(schema)
	}
	switch kind {
	case controlplanev1.KThreesControlPlaneKind:
		orderVersions(schema)
		return keepCriticalSettings(schema, machineServers)
	case controlplanev1.KThreesHostedControlPlaneKind:
		orderVersions(schema)
		keepHostedFields(schema)
		return keepCriticalSettings(schema, hostedServers)
	}
	return nil
}
