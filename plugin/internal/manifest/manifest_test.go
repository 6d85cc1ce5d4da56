package manifest_test

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"github.com/capk3s/capk3s/internal/input"
	"github.com/capk3s/capk3s/plugin/internal/manifest"
)

func asYAML(name string) string {
	return "apiVersion: v1\nkind: Secret\nmetadata:\n  name: " + name + "\n"
}

func asJSON(name string) string {
	return `{"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "` + name + `"}}`
}

func readText(text string) (*manifest.Set, error) {
	return manifest.Read([]string{input.Stdin}, false, strings.NewReader(text))
}

func names(set *manifest.Set) (all []string) {
	for _, o := range set.Objects {
		all = append(all, o.Kind+"/"+o.Name)
	}
	return all
}

func TestRead_FindsEveryObject(t *testing.T) {
	two := asYAML("a") + "---\n" + asYAML("b")
	for name, text := range map[string]string{
		"documents":            two,
		"empty documents":      "%YAML 1.2\n---\n# comment\n--- # comment\nnull\n---\n" + two + "---",
		"end markers":          asYAML("a") + "...\n" + asYAML("b") + "...\n",
		"CR":                   strings.ReplaceAll(two, "\n", "\r"),
		"UTF-16":               "\xff\xfe" + strings.Join(strings.Split(two, ""), "\x00") + "\x00",
		"concatenated BOMs":    input.BOM + asYAML("a") + input.BOM + "---\n" + asYAML("b"),
		"JSON stream":          asJSON("a") + "\n" + asJSON("b"),
		"JSON, then YAML":      asJSON("a") + " # comment\n---\n" + asYAML("b"),
		"flow style":           "{apiVersion: v1, kind: Secret, metadata: {name: a}}\n--- " + asJSON("b"),
		"array":                "[" + asJSON("a") + "," + asJSON("b") + "]",
		"list in a list":       "apiVersion: v1\nkind: List\nitems:\n- " + asJSON("a") + "\n- {apiVersion: v1, kind: List, items: [" + asJSON("b") + "]}",
		"typed list and alias": "apiVersion: v1\nkind: SecretList\nitems:\n- &a {metadata: {name: a}}\n- {<<: *a, metadata: {name: b}}",
	} {
		set, err := readText(text)
		require.NoError(t, err, name)
		assert.Equal(t, []string{"Secret/a", "Secret/b"}, names(set), name)
	}
}

func TestRead_NamesTheLineAndQuotesNothing(t *testing.T) {
	const secret = "5ec2e7"
	first := asYAML("a") + "---\n" // Lines 1 to 5.
	second := first + asYAML("b")  // Lines 6 to 9.
	bomb := "a: &a [" + strings.Repeat(secret+",", 99) + "x]\nb: &b [" + strings.Repeat("*a,", 99) + "*a]\nc: [" + strings.Repeat("*b,", 99) + "*b]\n"
	for name, tc := range map[string]struct{ text, want string }{
		"tab":                {second + "\tdata: " + secret, "line 10: invalid YAML: found a tab"},
		"tab as indentation": {"a:\n\tb: " + secret, "line 2: invalid YAML: found character that cannot start any token. Indent with spaces"},
		"indentation":        {second + "  x: {}\n y: " + secret, "line 11: invalid YAML: did not find expected key"},
		"first line":         {"a: b: " + secret, "line 1: invalid YAML"},
		"text after a value": {first + "  a: b\nc: " + secret, "line 7: invalid YAML"},
		"unknown alias":      {second + "data: *" + secret, "line 10: invalid YAML: unknown alias"},
		"missing marker":     {second + asYAML(secret), "line 10: a top-level key is repeated"},
		"template":           {second + "data: {{ " + secret + " }}", "line 6: the YAML document cannot be converted"},
		"wrong tag":          {second + "data: !!int x" + secret, "line 6: the YAML document cannot be converted"},
		"plain text":         {first + "x" + secret, "line 6: not a Kubernetes object"},
		"no kind":            {first + "# comment\npassword: x" + secret, "line 7: not a Kubernetes object: apiVersion or kind is missing"},
		"JSON":               {first + "{\n\"a\": 1\n\"" + secret + "\": 2}", "line 8: invalid JSON"},
		"second JSON value":  {asJSON("a") + "\n{\n" + secret + "}", "line 3: invalid JSON"},
		"JSON with comment":  {"// " + secret + "\n{\n\"a\": 1}", "Remove the // comment"},
		"truncated JSON":     {"{\n\"a\": \"" + secret + "\",\n\n", "line 2: invalid JSON"},
		"Latin-1":            {second + "# \xf6" + secret, "line 10: the file is not UTF-8"},
		"gzip":               {"\x1f\x8b\x08" + secret, "line 1: the file is not UTF-8"},
		"alias bomb":         {second + bomb, "line 5: the document, once converted to JSON with its aliases expanded, exceeds"},
		"long aliases":       {"a: &a " + strings.Repeat(secret, 10_000) + "\nb: [" + strings.Repeat("*a,", 99) + "*a]", "with its aliases expanded, exceeds"},
		"escapes":            {"a: " + strings.Repeat("<", 1<<20), "converted to JSON with its aliases expanded, exceeds"},
		"recursive alias":    {"a: &a [*a]", "with its aliases expanded, exceeds"},
		"many values":        {"a: [" + strings.Repeat("1,", input.MaxValues) + "1]", "the document exceeds the limit"},
		"many documents":     {strings.Repeat("a\n---\n", input.MaxObjects+1), "exceeds the limit of 50000 objects"},
		"many bytes":         {strings.Repeat("#", input.MaxManifests+1), "larger than the limit of 16 MiB"},
	} {
		_, err := readText(tc.text)
		require.Error(t, err, name)
		assert.Contains(t, err.Error(), "standard input", name)
		assert.Contains(t, err.Error(), tc.want, name)
		assert.NotContains(t, err.Error(), secret, name)
		assert.NotContains(t, err.Error(), "\n", name)
	}
}

func TestReadRepository_ReportsItsOwnKindsInAnUnsupportedEncoding(t *testing.T) {
	directory := t.TempDir()
	withoutBOM := strings.Join(strings.Split("# comment\nkind: KThreesConfig\n", ""), "\x00") + "\x00"
	require.NoError(t, os.WriteFile(filepath.Join(directory, "a.yaml"), []byte(withoutBOM), 0o600))
	_, err := manifest.ReadRepository([]string{directory}, false, nil)
	assert.ErrorContains(t, err, "a.yaml, line 1: "+input.ErrEncoding.Error())
}

func TestRead_ReadsDirectoriesAsKubectl(t *testing.T) {
	t.Chdir(t.TempDir())
	require.NoError(t, os.MkdirAll(filepath.Join("d", "sub"), 0o700))
	for file, text := range map[string]string{
		"d/b.yml": asYAML("b"), "d/a.yaml": asYAML("a"), "d/c.json": asJSON("c"), "d/notes.txt": asYAML("t"), "d/sub/s.yaml": asYAML("s"), "x,y": asYAML("x"),
	} {
		require.NoError(t, os.WriteFile(file, []byte(text), 0o600))
	}
	notes, sub := manifest.Unread{Path: "d/notes.txt"}, manifest.Unread{Path: "d/sub", Directory: true}
	for name, tc := range map[string]struct {
		paths     []string
		recursive bool
		want      string
		unread    []manifest.Unread
	}{
		"directory":       {[]string{"d", "./d/a.yaml"}, false, "a b c", []manifest.Unread{notes, sub}},
		"recursive":       {[]string{"d"}, true, "a b c s", []manifest.Unread{notes}},
		"commas and glob": {[]string{"d/notes.txt,d/*.y*ml", "x,y"}, false, "t a b x", nil},
	} {
		set, err := manifest.Read(tc.paths, tc.recursive, nil)
		require.NoError(t, err, name)
		assert.Equal(t, tc.want, strings.ReplaceAll(strings.Join(names(set), " "), "Secret/", ""), name)
		assert.Equal(t, tc.unread, set.Unread, name)
	}
}

func TestRedact_KeepsTheChoicesThatContainTheRejectedValue(t *testing.T) {
	sent := &unstructured.Unstructured{Object: map[string]any{"spec": map[string]any{"backend": "wireguard", "other": "vxlan"}}}
	cause := fmt.Errorf("%w, because of wireguard", field.NotSupported(field.NewPath("spec"), "wireguard", []string{"vxlan", "wireguard-native"}))
	assert.EqualError(t, manifest.Redact(cause, sent), `spec: Unsupported value: supported values: "vxlan", "wireguard-native", because of [redacted]`)
}

func TestRedact_KeepsFieldsAndRulesButNoValues(t *testing.T) {
	spec := map[string]any{"short": "pw", "number": int64(987654), "list": []any{"first 5ec2e7 line\nsecond \"5ec2e7\" line"}}
	sent := &unstructured.Unstructured{Object: map[string]any{"kind": "Thing", "spec": spec}}
	path := field.NewPath("spec")
	for cause, want := range map[error]string{
		field.Invalid(path, "pw", "too short"):                   "spec: Invalid value: too short",
		field.Invalid(path, 987654, "must be odd"):               "spec: Invalid value: must be odd",
		field.Invalid(path, spec, "is immutable"):                "spec: Invalid value: is immutable",
		field.Duplicate(path, spec):                              "spec: Duplicate value",
		field.NotSupported(path, "pw", []string{"a"}):            `spec: Unsupported value: supported values: "a"`,
		field.Invalid(path, "pw", `must be a date-time: "pw"`):   "spec: Invalid value: must be a date-time: [redacted]",
		errors.New(`webhook: second "5ec2e7" line is forbidden`): "webhook: [redacted] is forbidden",
	} {
		err := manifest.Redact(cause, sent)
		assert.EqualError(t, err, want)
		assert.ErrorIs(t, err, cause)
	}
}
