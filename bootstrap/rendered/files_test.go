package rendered

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/k3s"
)

const (
	podFile      = "/var/lib/rancher/k3s/agent/pod-manifests/vip.yaml"
	manifestFile = "/var/lib/rancher/k3s/server/manifests/a.yaml"
	dropInFile   = "/etc/rancher/k3s/config.yaml.d/a.yaml"
)

func TestCompare_RestartsOnlyForFilesThatK3sReads(t *testing.T) {
	file := func(path, fields string) string { return "files: [{path: " + path + ", " + fields + "}]\n" }
	const (
		flag       = "serverConfig: {kubeAPIServerArg: [audit-policy-file=/etc/policy]}"
		registries = `agentConfig: {registries: {content: "configs: {a: {tls: {ca_file: /etc/ca}}}"}}`
		command    = "preK3sCommands: [rm " + podFile + "]"
	)
	for name, tc := range map[string]struct {
		rest, current, desired string
		restarts               bool
	}{
		"a new manifest":                  {"", "", file(manifestFile, "content: b"), true},
		"a removed manifest":              {"", file(manifestFile, "content: a"), "", true},
		"a manifest from a Secret":        {"", "", file(manifestFile, "contentFrom: {secret: {name: s, key: k}}"), true},
		"a file that a flag names":        {flag, file("/etc/policy", "content: a"), file("/etc/policy", "content: b"), true},
		"a file that the registries name": {registries, file("/etc/ca", "content: a"), file("/etc/ca", "content: b"), true},
		"a Pod that a command edits":      {command, file(podFile, "content: a"), file(podFile, "content: b"), true},
		"a new Pod that a command edits":  {command, "", file(podFile, "content: b"), false},
		"an unrelated file":               {flag, file("/etc/motd", "content: a"), file("/etc/motd", "content: b"), false},
		"a different data directory":      {"agentConfig: {dataDir: /data}", "", file(manifestFile, "content: b"), false},
		"a drop-in with a label":          {"", "", file(dropInFile, `content: "node-label: [a=b]"`), false},
		"a drop-in from a Secret":         {"", "", file(dropInFile, "contentFrom: {secret: {name: s, key: k}}"), false},
		"a different mode":                {"", file(manifestFile, "content: a"), file(manifestFile, `content: a, permissions: "0600"`), false},
		"appended content":                {"", "", file(manifestFile, "content: a, append: true"), false},
		"too much content":                {"", "", file(manifestFile, "content: "+strings.Repeat("a", maxChangedContent+1)), false},
	} {
		want := Difference{Replace: []string{"files"}}
		if tc.restarts {
			want = Difference{Restart: []string{"files"}}
		}
		assert.Equal(t, want, Compare(yamlSpec(t, tc.current+tc.rest), yamlSpec(t, tc.desired+tc.rest), version), name)
	}
}

// The first result is always config.yaml.
func TestUpdateChanges_KeepsWhatACommandDidToAStaticPod(t *testing.T) {
	const pod = "kind: Pod\nmetadata: {name: vip, namespace: kube-system}\nimage: v1\ninterface: none\n"
	edit := func(replacements ...string) string { return strings.NewReplacer(replacements...).Replace(pod) }
	spec := func(content string) *bootstrapv1.KThreesConfigSpec {
		return &bootstrapv1.KThreesConfigSpec{Files: []bootstrapv1.File{{Path: podFile, Content: content}}, PreK3sCommands: []string{"edit " + podFile}}
	}
	for name, tc := range map[string]struct{ host, desired, want, err string }{
		"an unedited file":          {host: pod, desired: edit("v1", "v2"), want: edit("v1", "v2")},
		"an edited line":            {host: edit("none", "eth1"), desired: edit("v1", "v2"), want: edit("v1", "v2", "none", "eth1")},
		"a second attempt":          {host: edit("v1", "v2", "none", "eth1"), desired: edit("v1", "v2"), want: edit("v1", "v2", "none", "eth1")},
		"an added line, again":      {host: edit("none", "eth1") + "c: d\n", desired: pod + "c: d\n", want: edit("none", "eth1") + "c: d\n"},
		"the user's new line":       {host: pod + "a: b\n", desired: pod + "c: d\n", err: "conflicts with the new content"},
		"a removed file":            {desired: edit("v1", "v2")},
		"a change of that line":     {host: edit("none", "eth1"), desired: edit("none", "eth2"), err: "conflicts with the new content"},
		"content that is not a Pod": {host: pod, desired: "kind: Secret", err: "is not the manifest of a Pod"},
	} {
		t.Run(name, func(t *testing.T) {
			update := Update{Current: spec(pod), Desired: spec(tc.desired)}
			require.Equal(t, []string{podFile}, update.Paths())
			host := map[string][]byte{k3s.ConfigPath: []byte("token: t\n")}
			if tc.host != "" {
				host[podFile] = []byte(tc.host)
			}
			files, err := update.Changes(t.Context(), fake.NewClientBuilder().Build(), host)
			switch {
			case tc.err != "":
				require.ErrorContains(t, err, tc.err)
				assert.NotContains(t, err.Error(), "eth1")
			case tc.want == "":
				require.NoError(t, err)
				assert.Empty(t, files[1:])
			default:
				require.NoError(t, err)
				assert.Equal(t, []File{{Path: podFile, Content: []byte(tc.want), Mode: 0o644, Pod: "kube-system/vip"}}, files[1:])
			}
		})
	}
}

func TestUpdateChanges_ReadsOnlyTheNewSecretOfAFile(t *testing.T) {
	reader := fake.NewClientBuilder().WithObjects(&corev1.Secret{
		Namespace: "ns", Name: "new", Data: map[string][]byte{"k": []byte("next")},
	}).Build()
	spec := func(secret string) *bootstrapv1.KThreesConfigSpec {
		return yamlSpec(t, `files: [{path: `+manifestFile+`, permissions: "0600", contentFrom: {secret: {name: `+secret+`, key: k}}}]`)
	}
	update := Update{Namespace: "ns", Current: spec("deleted"), Desired: spec("new")}
	files, err := update.Changes(t.Context(), reader, map[string][]byte{k3s.ConfigPath: []byte("token: t\n")})
	require.NoError(t, err)
	assert.Equal(t, []File{{Path: manifestFile, Content: []byte("next"), Mode: 0o600}}, files[1:])
}
