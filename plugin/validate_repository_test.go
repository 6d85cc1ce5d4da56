package plugin_test

import (
	"os"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestValidate_AcceptsARepositoryButNoBrokenManifest(t *testing.T) {
	t.Parallel()
	valid := document("KThreesConfig", "")
	repository := func(extra string) string {
		files := fstest.MapFS{}
		for name, content := range map[string]string{
			"base/config.yaml":            valid,
			"base/kustomization.yaml":     "resources: [config.yaml]",
			"prod/kustomization.yml":      "patches: [{path: patches/a.yaml}, {path: b.json, target: {kind: KThreesConfig}}]\npatchesStrategicMerge: [c.yaml]",
			"prod/patches/a.yaml":         document("KThreesControlPlane", "replicas: 3"),
			"prod/b.json":                 `[{"op": "remove", "path": "/spec"}]`,
			"prod/c.yaml":                 document("KThreesConfig", "$patch: delete"),
			".github/workflows/ci.yml":    "on: push\njobs: {a: {steps: [{run: 'grep kind: KThreesConfig'}]}}",
			".devcontainer/settings.json": "{ // comment\n}}",
			"templates/cluster.yaml":      document("Cluster", "controlPlaneEndpoint: {port: '${PORT}'}"),
			"ansible/site.yaml":           "- hosts: all",
			"secrets/encrypted.yaml":      "\x00GITCRYPT\x00",
			"chart/Chart.yaml":            "apiVersion: v2\nname: a",
			"chart/templates/a.yaml":      "{{- if .Values.a }}\n" + valid + "\n{{- end }}",
			"chart/templates/b.yaml":      strings.Replace(valid, "name: a", `name: "{{ .Release.Name }}"`, 1),
			"extra.yaml":                  extra,
		} {
			files[name] = &fstest.MapFile{Data: []byte(content)}
		}
		root := t.TempDir()
		require.NoError(t, os.CopyFS(root, files))
		return root
	}
	root := repository("")
	r := runValidate(t, "-R", "-f", root)
	require.Zero(t, r.code, r.out+r.err)
	assert.Regexp(t, `(?s)not Kubernetes objects: 7\n.*Kustomize: 5\..*Objects: 1,`, r.out)
	assert.Zero(t, runValidate(t, "-f", root+"/prod/patches/a.yaml").code, "a pre-commit hook passes only the changed files")
	assert.Equal(t, 2, runValidate(t, "-f", root+"/base", root+"/ansible/site.yaml").code, "a named file must be a manifest")

	for _, broken := range []string{
		valid + "\n\tx", valid + "\x00", "kind: KThreesConfig", strings.Replace(valid, "kind:", "knid:", 1), "a: b\n---\n" + document("KThreesConfig", "a: b"),
	} {
		assert.NotZero(t, runValidate(t, "-R", "-f", repository(broken)).code, broken)
	}
}

func TestValidate_AcceptsAWholeNumberWithAFraction(t *testing.T) {
	t.Parallel()
	const machineTemplate = `{"spec": {"infrastructureRef": {"apiGroup": "a", "kind": "A", "name": "a"}}}`
	withReplicas := func(replicas string) string {
		return writeManifests(t, `{"apiVersion": "controlplane.cluster.x-k8s.io/v1beta4", "kind": "KThreesControlPlane", "metadata": {"name": "a"},
			"spec": {"replicas": `+replicas+`, "version": "`+newer+`", "machineTemplate": `+machineTemplate+`}}`)
	}
	requireFindings(t, withReplicas("3.0"))
	assert.Equal(t, 1, runValidate(t, "-f", withReplicas("3.5")).code)
}
