package manifests

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// The documented rotation command must change only the token in the config.yaml that the operator renders.
func TestDocs_RotationCommandChangesOnlyTheToken(t *testing.T) {
	var command string
	for _, b := range blocksOf(t, "../../docs/join-token.md") {
		if strings.Contains(b.text, "sudo sed -i") {
			command = b.text
		}
	}
	require.NotEmpty(t, command)
	const newToken = "0123456789abcdef" // runShell sets TOKEN to this value.
	full := func(user, password string) string {
		return "K10" + strings.Repeat("0a", 32) + "::" + user + ":" + password
	}
	endpoint := k3s.Endpoint{Host: "example.org", Port: 6443}
	for name, render := range map[string]func(password string) (k3s.Config, error){
		"server": func(password string) (k3s.Config, error) {
			server := k3s.Server{Endpoint: endpoint, Token: full(k3s.ServerUser, password), AgentToken: "agents"}
			return k3s.ServerConfig(server, &bootstrapv1.KThreesConfigSpec{})
		},
		"worker": func(password string) (k3s.Config, error) {
			return k3s.AgentConfig(k3s.Agent{Endpoint: endpoint, Token: full(k3s.NodeUser, password)}, &bootstrapv1.KThreesConfigSpec{})
		},
	} {
		t.Run(name, func(t *testing.T) {
			directory := t.TempDir()
			path := filepath.Join(directory, "config.yaml")
			yaml := func(password string) string {
				config, err := render(password)
				require.NoError(t, err)
				text, err := config.YAML()
				require.NoError(t, err)
				return string(text)
			}
			require.NoError(t, os.WriteFile(path, []byte(yaml("old:token")), 0o600))
			here := strings.ReplaceAll(command, "/etc/rancher/k3s/config.yaml", path)
			runShell(t, "default", directory, `sudo() { "$@"; }; systemctl() { [ "$*" = "restart k3s" ]; }; `+"\n"+here)
			changed, err := os.ReadFile(path)
			require.NoError(t, err)
			require.Equal(t, yaml(newToken), string(changed))
		})
	}
}
