//go:build e2e

package quickstart

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"
)

var containers = regexp.MustCompile(`\b(Docker|Dev)(Cluster|MachineTemplate)\b`)

// doInSandboxes is [User.Do], but changes example.yaml before the step applies it.
func (u *User) doInSandboxes(t *testing.T, step Step) {
	t.Helper()
	if before, apply, found := strings.Cut(step.Commands, "kubectl apply"); found {
		u.Run(t, before)
		useSandboxes(t, filepath.Join(u.directory, "example.yaml"))
		step.Commands = "kubectl apply" + apply
	}
	u.Do(t, step)
}

// useSandboxes puts the machines of the test environment in place of containers. Each tells its Node the provider ID, which
// the docker provider does itself.
func useSandboxes(t *testing.T, manifest string) {
	t.Helper()
	content, err := os.ReadFile(manifest)
	require.NoError(t, err)
	var documents []string
	for document := range strings.SplitSeq(containers.ReplaceAllString(string(content), "Sandbox$2"), "\n---\n") {
		object := map[string]any{}
		require.NoError(t, yaml.Unmarshal([]byte(document), &object))
		switch object["kind"] {
		case "SandboxCluster", "SandboxMachineTemplate":
			object["apiVersion"] = "infrastructure.cluster.x-k8s.io/v1beta1"
			object["spec"] = map[string]any{"template": map[string]any{}}
			if object["kind"] == "SandboxCluster" {
				delete(object, "spec")
			}
		case "KThreesControlPlane":
			tellProviderID(object, "spec", "kthreesConfigSpec", "agentConfig")
		case "KThreesConfigTemplate":
			tellProviderID(object, "spec", "template", "spec", "agentConfig")
		}
		text, err := yaml.Marshal(object)
		require.NoError(t, err)
		documents = append(documents, string(text))
	}
	require.NoError(t, os.WriteFile(manifest, []byte(strings.Join(documents, "---\n")), 0o600))
}

func tellProviderID(object map[string]any, path ...string) {
	for _, field := range path {
		inner, found := object[field].(map[string]any)
		if !found {
			inner = map[string]any{}
			object[field] = inner
		}
		object = inner
	}
	object["providerID"] = "{{ ds.meta_data.provider_id }}"
}
