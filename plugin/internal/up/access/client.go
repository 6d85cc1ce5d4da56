package access

import (
	"fmt"
	"io"
	"os"
	"slices"

	"golang.org/x/crypto/ssh"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/remote/sshauth"
	"github.com/capk3s/capk3s/internal/remote/sshclient"
	"github.com/capk3s/capk3s/plugin/internal/openssh"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
	"github.com/capk3s/capk3s/plugin/internal/up/progress"
)

// FreeHostProcedure says how to erase a host by hand.
const FreeHostProcedure = "https://github.com/capk3s/capk3s/blob/main/docs/ssh.md#free-a-host"

// Client is the way in which this computer reaches the hosts and the API of one cluster. Call [Client.LoadKeys] and [Client.StartSSH] first.
type Client struct {
	// Home is the user's directory, and KeyFile is the value of --ssh-key.
	Home, KeyFile string
	// Terminal returns the terminal for the prompts of ssh, or nil. Without this function, ssh makes no logins.
	Terminal func() *os.File
	// Dial is nil for the system's network.
	Dial     sshclient.DialFunc
	Files    *files.Directory
	Progress *progress.Printer

	keys userKeys
	// ssh is nil if this computer has no usable ssh.
	ssh   *openssh.Client
	route apiRoute
}

// LoadKeys reads the user's keys from ssh-agent and from --ssh-key.
func (c *Client) LoadKeys(stdin io.Reader) error { return c.keys.load(c.KeyFile, stdin) }

// Close ends the logins of ssh, and the connection to ssh-agent.
func (c *Client) Close() {
	if c.ssh != nil {
		c.ssh.Close()
	}
	c.keys.close()
}

// HostsOf returns the hosts of a backup, the servers first.
func (c *Client) HostsOf(b *files.Blueprint) ([]*Host, error) {
	c.AddServersToRoute(b) // A recovery can select a backup other than the newest.
	var servers, workers []*Host
	for _, object := range b.Hosts {
		h, err := c.HostOf(b, object)
		switch {
		case err != nil:
			return nil, fmt.Errorf("nothing was changed, because host %s cannot be used: %w", object.Name, err)
		case h.Server:
			servers = append(servers, h)
		default:
			workers = append(workers, h)
		}
	}
	return slices.Concat(servers, workers), nil
}

// HostOf returns a host that is verified with the key in a backup.
func (c *Client) HostOf(b *files.Blueprint, object *infrav1.KThreesSSHHost) (*Host, error) {
	h := &Host{Name: object.Name, Server: object.Spec.Pool == b.ServerPool(), Spec: object.Spec}
	h.Spec.NodeIPs = nil
	secret := object.Spec.SecretName
	return h, c.AddLogin(h, b, b.Data(secret, infrav1.KnownHostsKey), files.SignerOf(b.Data(secret, infrav1.PrivateKeyKey)))
}

// HostFor returns the host of an authorization, which the backup may lack.
func (c *Client) HostFor(b *files.Blueprint, entry files.Authorization) (*Host, error) {
	h := &Host{Name: entry.Host, Spec: entry.Spec()}
	return h, c.AddLogin(h, b, []byte(entry.KnownHosts), nil)
}

// AddLogin lets a host log in with its own key, which may be nil, and then with those of the cluster and of the user.
func (c *Client) AddLogin(h *Host, b *files.Blueprint, knownHosts []byte, own ssh.Signer) error {
	address, err := sshauth.HostPort(h.Spec.Address)
	if err == nil {
		h.Trust, err = sshauth.TrustFor(knownHosts, address)
	}
	if err != nil {
		return fmt.Errorf("it cannot be verified: %w", err)
	}
	h.Dial = c.Dial
	c.addUserLogin(h, c.knownLogin(h, address))
	h.Signers = files.Distinct(slices.Concat([]ssh.Signer{own}, b.ClusterKeys(), h.Signers)...)
	return nil
}
