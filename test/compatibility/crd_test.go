package compatibility

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"sigs.k8s.io/yaml"

	"github.com/capk3s/capk3s/test/releases"
)

type (
	crd        = apiextensionsv1.CustomResourceDefinition
	crdVersion = apiextensionsv1.CustomResourceDefinitionVersion
)

func TestCRDs_AreCompatibleWithEachRelease(t *testing.T) {
	t.Parallel()
	current := readCRDs(t, root)
	forEachRelease(t, func(t *testing.T, release releases.Release) {
		assertAccepted(t, release, "crds", crdBreaks(readCRDs(t, sourceOf(t, release)), current))
	})
}

func readCRDs(t *testing.T, source string) []crd {
	t.Helper()
	files, err := filepath.Glob(filepath.Join(source, "config", "crd", "bases", "*.yaml"))
	require.NoError(t, err)
	require.NotEmpty(t, files)
	crds := make([]crd, len(files))
	for i, file := range files {
		content, err := os.ReadFile(file)
		require.NoError(t, err)
		require.NoError(t, yaml.Unmarshal(content, &crds[i]), file)
	}
	return crds
}

// findings collects breaks, each as "where: what".
type findings []string

func (f *findings) add(where, format string, args ...any) {
	*f = append(*f, where+": "+fmt.Sprintf(format, args...))
}

// crdBreaks returns the changes that could make the API server reject, alter or display differently an object that the
// released CRDs accept.
func crdBreaks(released, current []crd) []string {
	var f findings
	for _, old := range released {
		kind := old.Spec.Names.Kind
		i := slices.IndexFunc(current, func(c crd) bool { return c.Name == old.Name && c.Spec.Names.Kind == kind })
		if i < 0 {
			f.add(kind, "removed")
			continue
		}
		now := current[i].Spec
		f.same(kind, "scope", old.Spec.Scope, now.Scope)
		for _, name := range without(namesOf(old.Spec.Names), namesOf(now.Names)) {
			f.add(kind, "name or category %s removed", name)
		}
		for _, version := range old.Spec.Versions {
			j := slices.IndexFunc(now.Versions, func(v crdVersion) bool { return v.Name == version.Name && (v.Served || !version.Served) })
			if j < 0 {
				f.add(kind, "version %s is no longer served", version.Name)
				continue
			}
			f.compareVersions(kind+" "+version.Name, version, now.Versions[j])
		}
	}
	return f
}

func namesOf(names apiextensionsv1.CustomResourceDefinitionNames) []string {
	return slices.Concat(names.ShortNames, names.Categories, []string{names.Singular, names.ListKind})
}

func (f *findings) compareVersions(where string, old, now crdVersion) {
	f.same(where, "subresources", old.Subresources, now.Subresources)
	for _, field := range old.SelectableFields {
		if !slices.Contains(now.SelectableFields, field) {
			f.add(where, "selectable field %s removed", field.JSONPath)
		}
	}
	for _, column := range without(columnsOf(old), columnsOf(now)) {
		f.add(where, "printer column %s removed or changed", column)
	}
	f.compareSchemas(where+" ", *old.Schema.OpenAPIV3Schema, *now.Schema.OpenAPIV3Schema)
}

// columnsOf identifies a printer column by all that affects the output, because two columns can have the same name.
func columnsOf(version crdVersion) []string {
	var columns []string
	for _, c := range version.AdditionalPrinterColumns {
		columns = append(columns, fmt.Sprintf("%s (%s, %s, priority %d)", c.Name, c.JSONPath, c.Type, c.Priority))
	}
	return columns
}

func TestCRDBreaks_ReportsChangesOutsideTheSchema(t *testing.T) {
	t.Parallel()
	var released crd
	require.NoError(t, yaml.UnmarshalStrict([]byte(`
metadata: {name: things.example.com}
spec:
  names: {kind: Thing, shortNames: [th]}
  scope: Namespaced
  versions:
  - name: v1
    served: true
    schema: {openAPIV3Schema: {type: object}}
    subresources: {status: {}}
    selectableFields: [{jsonPath: .spec.a}]
    additionalPrinterColumns: [{name: A, type: string, jsonPath: .spec.a}]`), &released))
	for want, change := range map[string]func(*crd, *crdVersion){
		"Thing: removed":                                   func(c *crd, _ *crdVersion) { c.Name = "others.example.com" },
		"Thing: scope changed":                             func(c *crd, _ *crdVersion) { c.Spec.Scope = "Cluster" },
		"Thing: name or category th removed":               func(c *crd, _ *crdVersion) { c.Spec.Names.ShortNames = nil },
		"Thing: version v1 is no longer served":            func(_ *crd, v *crdVersion) { v.Served = false },
		"Thing v1: subresources changed":                   func(_ *crd, v *crdVersion) { v.Subresources = nil },
		"Thing v1: selectable field .spec.a removed":       func(_ *crd, v *crdVersion) { v.SelectableFields = nil },
		"Thing v1: printer column A":                       func(_ *crd, v *crdVersion) { v.AdditionalPrinterColumns[0].Name = "B" },
		"(.spec.a, string, priority 0) removed or changed": func(_ *crd, v *crdVersion) { v.AdditionalPrinterColumns[0].JSONPath = ".spec.b" },
		"Thing v1 : type changed":                          func(_ *crd, v *crdVersion) { v.Schema.OpenAPIV3Schema.Type = "string" },
	} {
		current := released.DeepCopy()
		change(current, &current.Spec.Versions[0])
		if breaks := crdBreaks([]crd{released}, []crd{*current}); assert.Len(t, breaks, 1, want) {
			assert.Contains(t, breaks[0], want)
		}
	}
	assert.Empty(t, crdBreaks([]crd{released}, []crd{released}))
}
