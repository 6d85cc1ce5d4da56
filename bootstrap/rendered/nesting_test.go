package rendered

import (
	"encoding/json"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// freeFormSpecs returns a spec for each free-form field, with the text in that field.
func freeFormSpecs(text string) map[string]*bootstrapv1.KThreesConfigSpec {
	// The API server stores only valid JSON, and encodes it again.
	var value map[string]any
	if json.Unmarshal([]byte(text), &value) != nil {
		value = map[string]any{"kind": "not JSON"}
	}
	stored, _ := json.Marshal(value)
	raw := apiextensionsv1.JSON{Raw: stored}
	return map[string]*bootstrapv1.KThreesConfigSpec{
		"agentConfig.kubeletConfiguration": {AgentConfig: bootstrapv1.AgentConfig{KubeletConfiguration: raw}},
		"agentConfig.registries":           {AgentConfig: bootstrapv1.AgentConfig{Registries: bootstrapv1.RegistriesSpec{Content: text}}},
		"serverConfig.extraConfig":         {ServerConfig: bootstrapv1.ServerConfig{ExtraConfig: bootstrapv1.ExtraConfig{"a": raw}}},
		"cloudConfig.additionalConfig":     {CloudConfig: bootstrapv1.CloudConfigSpec{AdditionalConfig: text}},
		"ignition.additionalConfig":        {Format: bootstrapv1.Ignition, Ignition: bootstrapv1.IgnitionSpec{AdditionalConfig: text}},
		"files[0]":                         {Files: []bootstrapv1.File{{Path: k3s.DropInDir + "/a.yaml", Content: text}}},
	}
}

// problemsOf validates and renders a spec, and asserts that this needs little memory.
func problemsOf(t *testing.T, field string, spec *bootstrapv1.KThreesConfigSpec) string {
	t.Helper()
	const version = "v1.36.3+k3s1"
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	var problems []string
	_, err := Check(spec, version)
	if err == nil {
		err, _ = CheckWithSecrets(t.Context(), nil, "", spec, version)
	}
	if err != nil {
		problems = append(problems, err.Error())
	}
	for _, problem := range k3s.CheckServer(spec, k3s.Endpoint{}, version) {
		problems = append(problems, problem.Message)
	}
	runtime.ReadMemStats(&after)
	assert.Less(t, (after.TotalAlloc-before.TotalAlloc)>>20, uint64(128), "MiB allocated for %s", field)
	return strings.Join(problems, "\n")
}

func TestCheck_RefusesTextThatWouldExhaustMemory(t *testing.T) {
	for name, text := range map[string]string{
		"nesting":       `{"a":` + strings.Repeat("[1,", 4000) + "1" + strings.Repeat("]", 4000) + "}",
		"aliases":       "a: &a " + strings.Repeat("x", 50_000) + "\nb: [" + strings.Repeat("*a,", 900) + "]",
		"a cycle":       "a: &a [*a]",
		"repeated keys": strings.Repeat("a: 1\n", 2000),
		"a long key":    "? " + strings.Repeat("x", 2000) + "\n: 1",
	} {
		for field, spec := range freeFormSpecs(text) {
			assert.Contains(t, problemsOf(t, field, spec), field, name)
		}
	}
}

func TestCheck_AcceptsNestingUpToTheLimit(t *testing.T) {
	for _, field := range []string{"agentConfig.kubeletConfiguration", "cloudConfig.additionalConfig"} {
		nested := func(depth int) string {
			return problemsOf(t, field, freeFormSpecs(strings.Repeat(`{"a":`, depth) + `"[\"["` + strings.Repeat("}", depth))[field])
		}
		assert.NotContains(t, nested(32), "nesting")
		assert.Contains(t, nested(33), field+" has more than 32 levels of nesting")
	}
}

func FuzzCheck_FreeFormText(f *testing.F) {
	for _, text := range []string{
		`{"maxPods":1,"a":[[{"b":null}]]}`, "a: &a [1]\nb: {<<: {c: *a}}", "node-label+: ['a={{ v1.region }}']\ncluster-cidr: 10.0.0.0/8",
		"mirrors: {a: {endpoint: [b]}}", `{"ignition":{"version":"3.4.0"},"storage":{"files":[{"path":"/a"}]}}`,
		"variant: fcos\nversion: 1.5.0\nstorage: {files: [{path: /a, contents: {inline: b}}]}",
	} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		for field, spec := range freeFormSpecs(text[:min(len(text), 8<<10)]) {
			problemsOf(t, field, spec)
		}
	})
}
