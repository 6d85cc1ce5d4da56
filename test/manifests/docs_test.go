package manifests

import (
	"bytes"
	"go/ast"
	"go/parser"
	"go/token"
	"io"
	"os"
	"path/filepath"
	"reflect"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/yaml"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/k3s"
)

func TestDocs_NameEveryConditionAndReason(t *testing.T) {
	doc, err := os.ReadFile("../../docs/conditions.md")
	require.NoError(t, err)
	for _, directory := range []string{"bootstrap", "controlplane"} {
		names := constantsOf(t, filepath.Join("../..", directory, "api/v1beta4/conditions.go"))
		require.NotEmpty(t, names)
		for _, name := range names {
			assert.Containsf(t, string(doc), "`"+name+"`", "of %s", directory)
		}
	}
}

func TestDocs_ExplainEveryLabelAndAnnotation(t *testing.T) {
	doc, err := os.ReadFile("../../docs/labels.md")
	require.NoError(t, err)
	explained := 0
	for _, file := range []string{"bootstrap/api/v1beta4/annotations.go", "controlplane/api/v1beta4/metadata.go"} {
		for _, name := range constantsOf(t, filepath.Join("../..", file)) {
			if strings.Contains(name, "/") {
				explained++
				assert.Containsf(t, string(doc), name+"`", "of %s", file)
			}
		}
	}
	require.Greater(t, explained, 10)
}

// The security page must list every setting of the cis profile.
func TestDocs_ListEveryCISProfileSetting(t *testing.T) {
	doc, err := os.ReadFile("../../docs/SECURITY.md")
	require.NoError(t, err)
	kernel, err := os.ReadFile("../../bootstrap/internal/bootdata/hardening/sysctl.conf")
	require.NoError(t, err)
	set := strings.Fields(string(kernel))

	plain, err := k3s.ServerConfig(k3s.Server{}, &bootstrapv1.KThreesConfigSpec{})
	require.NoError(t, err)
	hardened, err := k3s.ServerConfig(k3s.Server{}, &bootstrapv1.KThreesConfigSpec{Profile: bootstrapv1.ProfileCIS})
	require.NoError(t, err)
	for key, value := range hardened {
		if reflect.DeepEqual(value, plain[key]) {
			continue
		}
		set = append(set, key)
		for _, flag := range hardened.Strings(key) {
			name, _, _ := strings.Cut(flag, "=")
			set = append(set, name)
		}
	}
	require.Greater(t, len(set), 15)
	for _, name := range set {
		assert.Contains(t, string(doc), "`"+name)
	}
}

// constantsOf returns the values of the constants in a file. For a reference to a constant of a different package, it
// derives the value from the name. For a concatenation, it uses the last operand.
func constantsOf(t *testing.T, path string) []string {
	t.Helper()
	file, err := parser.ParseFile(token.NewFileSet(), path, nil, 0)
	require.NoError(t, err)
	var values []string
	ast.Inspect(file, func(node ast.Node) bool {
		spec, ok := node.(*ast.ValueSpec)
		if !ok {
			return true
		}
		constant := spec.Values[0]
		if sum, ok := constant.(*ast.BinaryExpr); ok {
			constant = sum.Y
		}
		switch value := constant.(type) {
		case *ast.BasicLit:
			text, err := strconv.Unquote(value.Value)
			require.NoError(t, err)
			values = append(values, text)
		case *ast.SelectorExpr:
			name := strings.TrimPrefix(value.Sel.Name, "Machine")
			if strings.HasPrefix(value.Sel.Name, "Machines") {
				name = value.Sel.Name
			}
			values = append(values, strings.TrimSuffix(strings.TrimSuffix(name, "Condition"), "Reason"))
		}
		return true
	})
	return values
}

// The API server must accept the samples with strict field validation.
func TestSamples_AreAcceptedByTheAPIServer(t *testing.T) {
	t.Parallel()
	env.Require(t)
	paths, err := filepath.Glob("../../docs/samples/*.yaml")
	require.NoError(t, err)
	require.NotEmpty(t, paths)
	for _, path := range paths {
		t.Run(filepath.Base(path), func(t *testing.T) {
			namespace := env.Namespace(t)
			objs := objectsIn(t, path)
			for _, obj := range objs {
				obj.SetNamespace(namespace)
				assert.NotContains(t, obj.GetKind(), "Sandbox", "users do not have the kinds of the test infrastructure")
			}
			requireAccepted(t, namespace, objs)
		})
	}
}

func objectsIn(t *testing.T, path string) []*unstructured.Unstructured {
	t.Helper()
	data, err := os.ReadFile(path)
	require.NoError(t, err)
	return decode(t, data)
}

func decode(t *testing.T, data []byte) []*unstructured.Unstructured {
	t.Helper()
	decoder := yaml.NewYAMLOrJSONDecoder(bytes.NewReader(data), 4096)
	var objs []*unstructured.Unstructured
	for {
		obj := &unstructured.Unstructured{}
		err := decoder.Decode(obj)
		if err == io.EOF {
			return objs
		}
		require.NoError(t, err)
		objs = append(objs, obj)
	}
}
