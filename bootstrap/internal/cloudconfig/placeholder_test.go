package cloudconfig

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/bootstrap/internal/bootdata"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// machineOf returns a joining server with a spec. Each file from a Secret has the content secret.
func machineOf(t *testing.T, spec *bootstrapv1.KThreesConfigSpec, secret string) bootdata.Machine {
	t.Helper()
	m := bootdata.FromSpec(spec)
	m.Role, m.Version, m.Registries = bootdata.JoiningServer, "v1.36.3+k3s1", []byte(spec.AgentConfig.Registries.Content)
	var err error
	m.Config, err = k3s.ServerConfig(k3s.Server{Endpoint: k3s.Endpoint{Host: "cp", Port: 6443}, Token: "T"}, spec)
	require.NoError(t, err)
	for i := range spec.Files {
		file, err := bootdata.FromAPI(&spec.Files[i], []byte(secret))
		require.NoError(t, err)
		m.Files = append(m.Files, file)
	}
	return m
}

func specOf(t *testing.T, text string) *bootstrapv1.KThreesConfigSpec {
	t.Helper()
	spec := &bootstrapv1.KThreesConfigSpec{}
	require.NoError(t, yaml.UnmarshalStrict([]byte(text), spec), text)
	return spec
}

// The providers for Elemental, BYOH and k8s-proxmox decode runcmd into a list of strings.
func TestRender_RuncmdEntryIsOneString(t *testing.T) {
	m := testMachine(bootdata.Worker)
	const command = "sh /etc/cluster-api/k3s/bootstrap.sh agent v1.36.3+k3s1 /var/lib/rancher/k3s"
	assert.Equal(t, []string{command}, parse(t, m).RunCmd)
	m.DockerProvider = true
	assert.Equal(t, []string{"sh /etc/cluster-api/k3s/docker.sh " + command}, parse(t, m).RunCmd)
	assert.Equal(t, `sh 'a b' '$c'\''' ''`, bootdata.Plan{Command: []string{"sh", "a b", "$c'", ""}}.CommandLine())
}

func TestRender_PlaceholdersAreVisibleInLongTexts(t *testing.T) {
	long := strings.Repeat("long ", 500)
	fields := []string{
		`profile: cis, agentConfig: {providerID: "%s", kubeletArgs: ["%s"]}`,
		`files: [{path: /a, content: "%s\n%s\n"}]`,
		`files: [{path: /a, content: "🙂 %s\r\n%s"}]`,
		`preK3sCommands: ["echo %s %s"]`,
		`postK3sCommands: ["echo %s %s"]`,
		`install: {environment: {INSTALL_K3S_A: "%s %s"}}`,
		`agentConfig: {kubeletConfiguration: {providerID: "%s", a: "%s"}}`,
		`agentConfig: {registries: {content: "# %s %s"}}`,
		`cloudConfig: {additionalConfig: "bootcmd: ['echo %s %s']"}`,
	}
	modes := []string{"", `, serverConfig: {tlsSan: ["{{ v1.region }}"]}`, ", compatibility: ClusterAPIK3s"}
	for placeholder, known := range map[string]bool{
		"PROVIDER_ID": true, "[[[ .NodeIP ]]]": true, "{ provider_id }": false, "{{ .NodeIP }}": false,
		"{{ ds.meta_data.hostname }}": false, "{{ ds.meta_data.failuredomain }}": false,
	} {
		for _, field := range fields {
			for _, mode := range modes {
				spec := specOf(t, "{"+fmt.Sprintf(field, placeholder, long)+mode+"}")
				m := machineOf(t, spec, "")
				if strings.HasPrefix(placeholder, "{{ ds.") && strings.Contains(mode, "v1.region") && len(Notices(spec)) > 0 {
					continue // The field is never rendered, so the expression is escaped and reported.
				}
				m.PackInline = known
				data, err := Render(m, spec.CloudConfig.AdditionalConfig)
				require.NoError(t, err)
				assert.True(t, strings.Contains(string(data), placeholder), "%s in %s%s", placeholder, field, mode)
			}
		}
	}
}

func TestRender_PacksInlineTextOnlyForASizeLimit(t *testing.T) {
	m := testMachine(bootdata.Worker)
	content := []byte(strings.Repeat("a line\n", 1400))
	m.Files = []bootdata.File{{Path: "/a", Content: content, Rendered: true}}
	assert.Empty(t, parse(t, m).file("/a").Encoding)
	assert.Equal(t, "gz+b64", parse(t, m).file(bootdata.Dir+"/bootstrap.sh").Encoding)

	cloud := m
	cloud.PackInline = true
	assert.Equal(t, "gz+b64", parse(t, cloud).file("/a").Encoding)

	for i := range 60 {
		m.Files = append(m.Files, bootdata.File{Path: fmt.Sprintf("/%d", i), Content: content, Rendered: true})
	}
	assert.Equal(t, "gz+b64", parse(t, m).file("/a").Encoding, "the text would not fit into a Secret")
}
