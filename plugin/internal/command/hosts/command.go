// Package hosts implements "hosts generate", which writes the manifests of existing hosts.
package hosts

import (
	"fmt"
	"io"
	"os"

	"github.com/spf13/cobra"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/capk3s/capk3s/plugin/internal/cli"
)

// GenerateCommand returns the command "generate".
func GenerateCommand(c *cli.Env) *cobra.Command {
	var o options
	cmd := &cobra.Command{
		Use:   "generate --pool POOL --ssh-key FILE [NAME=][USER@]ADDRESS...",
		Short: "Print the manifests for a pool of existing hosts",
		Long: `Print a KThreesSSHHost for each address, and for each a Secret with the private key and the host's keys from known_hosts. The
command contacts neither the hosts nor a cluster. It fails for a host that is not in known_hosts: log in to it once
with ssh, and check its fingerprint.

An address can be an alias. If ssh is installed, its configuration supplies the host name, the user, the port, HostKeyAlias
and the known_hosts files. The operator does not use ProxyJump; use --proxy-url instead.

Each Secret is named POOL-ssh-NAME, so adding a host does not affect the others. The default name of a host is its
address, and the default user is root.`,
		Example: `  # Add three hosts
  clusterctl k3s hosts generate --pool prod-servers --ssh-key id_ed25519 \
    pi1=admin@192.0.2.11 pi2=admin@192.0.2.12 pi3=admin@192.0.2.13 | kubectl apply -f -

  # Write a file for Git, without the Secret
  clusterctl k3s hosts generate --pool prod-workers --secret prod-ssh pi4=192.0.2.14 > hosts.yaml`,
		RunE: func(cmd *cobra.Command, addresses []string) error {
			o.namespace, o.warnings = c.Access.Namespace, cmd.ErrOrStderr()
			o.home, _ = os.UserHomeDir() // Without one, no host key is found.
			return c.Report(o.generate(cmd.Context(), addresses, cmd.InOrStdin()))
		},
	}
	cmd.Flags().StringVar(&o.pool, "pool", "", "The name of the pool.")
	cmd.Flags().StringVar(&o.keyFile, "ssh-key", "", "The file with the private key, which must have no passphrase.")
	cmd.Flags().StringVar(&o.knownHostsFile, "known-hosts", "", "The file with the hosts' keys. The default is the files that ssh reads.")
	cmd.Flags().StringVar(&o.proxyURL, "proxy-url", "", "The SOCKS5 or HTTP proxy through which the operator reaches the hosts.")
	cmd.Flags().StringVar(&o.secret, "secret", "", "The name of an existing Secret to use, instead of printing one.")
	for _, flag := range []string{"ssh-key", "known-hosts", "proxy-url"} {
		cmd.MarkFlagsMutuallyExclusive("secret", flag)
	}
	return cmd
}

// manifests is the output of the command.
type manifests struct {
	metav1.TypeMeta `json:",inline"`
	Items           []client.Object `json:"items"`
}

// Text implements [cli.TextPrinter].
func (m *manifests) Text(w io.Writer) error {
	for _, object := range m.Items {
		content, err := yaml.Marshal(object)
		if err != nil {
			return err
		}
		if _, err := fmt.Fprintf(w, "---\n%s", content); err != nil {
			return err
		}
	}
	return nil
}
