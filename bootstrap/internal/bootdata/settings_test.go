package bootdata

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/pkg/k3s"
)

func TestPlan_RegistriesFile(t *testing.T) {
	const content = `# ours
mirrors:
  "*": {endpoint: [https://mirror.example.com], rewrite: {"^(.*)$": "proxy/$1"}}
configs:
  mirror.example.com: {auth: {username: u, password: p}, tls: {ca_file: /etc/ssl/m.pem, insecure_skip_verify: false}}
`
	file, err := registriesFile(k3s.Config{}, []byte(content))
	require.NoError(t, err)
	require.Equal(t, File{Path: "/etc/rancher/k3s/registries.yaml", Permissions: "0600", Content: []byte(content)}, file)

	file, err = registriesFile(k3s.Config{"private-registry": "/etc/r.yaml"}, []byte("# nothing\n"))
	require.NoError(t, err)
	require.Equal(t, "/etc/r.yaml", file.Path)
}

// The file is written where K3s looks for it, or not at all.
func TestPlan_RegistriesFile_RejectsInvalidPath(t *testing.T) {
	for _, at := range []string{"registries.yaml", "/etc/a b.yaml", "{{ v1.region }}", "/etc/", k3s.ConfigPath} {
		_, err := registriesFile(k3s.Config{"private-registry": at}, []byte("mirrors: {}"))
		require.ErrorContains(t, err, "agentConfig.privateRegistry must be an absolute path", at)
	}
}

func TestPlan_RegistriesFile_RefusesWhatK3sCannotRead(t *testing.T) {
	for name, tt := range map[string]struct{ content, want string }{
		"not YAML":     {"mirrors:\n  a: [hunter2\n", "line"},
		"another form": {"mirrors:\n  a: hunter2\n", "line 2 is not valid in a K3s registries file"},
	} {
		t.Run(name, func(t *testing.T) {
			_, err := registriesFile(k3s.Config{}, []byte(tt.content))
			require.ErrorContains(t, err, tt.want)
			require.NotContains(t, err.Error(), "hunter2")
		})
	}
}

func TestPlan_RegistriesFile_WarnsAboutKeysThatK3sSkips(t *testing.T) {
	for content, line := range map[string]string{
		"mirrors:\n  a:\n    endpoints: [hunter2]\n":                 "line 3",
		"mirror.example.com:\n  auth: {password: hunter2}\n":         "line 1",
		"configs:\n  a:\n    tls: {}\n    endpoint: [hunter2]\n":     "line 4",
		"mirrors:\n  a: {endpoint: [b]}\n  a: {endpoint: [hunter2]}": "line 3",
	} {
		_, err := registriesFile(k3s.Config{}, []byte(content))
		require.NoError(t, err)
		warnings := SkippedRegistryKeys([]byte(content))
		require.Len(t, warnings, 1)
		require.Contains(t, warnings[0], line+" has an unknown or repeated key")
		require.NotContains(t, warnings[0], "hunter2")
	}
	require.Empty(t, SkippedRegistryKeys([]byte("auths: {a: {username: u}}\nconfigs: {a: {tls: {insecure_skip_verify: yes}}}")))
}

func TestKubeletFile(t *testing.T) {
	file, err := kubeletFile(k3s.Config{}, []byte(`{"maxPods":200,"evictionHard":{"memory.available":"5%"}}`))
	require.NoError(t, err)
	require.Equal(t, "/var/lib/rancher/k3s/agent/etc/kubelet.conf.d/50-kubelet-configuration.conf", file.Path)
	require.JSONEq(t, `{"apiVersion":"kubelet.config.k8s.io/v1beta1","kind":"KubeletConfiguration","maxPods":200,
		"evictionHard":{"memory.available":"5%"}}`, string(file.Content))

	file, err = kubeletFile(k3s.Config{"data-dir": "/data"}, []byte(`{"kind":"KubeletConfiguration"}`))
	require.NoError(t, err)
	require.Equal(t, "/data/agent/etc/kubelet.conf.d/50-kubelet-configuration.conf", file.Path)

	for raw, want := range map[string]string{
		`null`:                " must be an object",
		`{"kind":"Kubelet"}`:  ".kind must be KubeletConfiguration or omitted",
		`{"apiVersion":"v1"}`: ".apiVersion must be kubelet.config.k8s.io/v1beta1 or omitted",
		`[]`:                  " must be an object",
	} {
		_, err := kubeletFile(k3s.Config{}, []byte(raw))
		require.ErrorContains(t, err, "agentConfig.kubeletConfiguration"+want)
	}
}
