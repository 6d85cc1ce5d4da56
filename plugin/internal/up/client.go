package up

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
)

// freeHostProcedure says how to erase a host by hand.
const freeHostProcedure = "https://github.com/capk3s/capk3s/blob/main/docs/ssh.md#free-a-host"

// accessClient is the way in which this computer reaches the hosts and the API of one cluster. Call [accessClient.loadKeys] and [accessClient.startSSH] first.
type accessClient struct {
	// home is the user's directory, and keyFile is the value of --ssh-key.
	home, keyFile string
	// terminal returns the terminal for the prompts of ssh, or nil. Without this function, ssh makes no logins.
	terminal func() *os.File
	// dial is nil for the system's network.
	dial     sshclient.DialFunc
	files    *directory
	progress *progress

	keys userKeys
	// ssh is nil if this computer has no usable ssh.
	ssh   *openssh.Client
	route apiRoute
}

// loadKeys reads the user's keys from ssh-agent and from --ssh-key.
func (c *accessClient) loadKeys(stdin io.Reader) error { return c.keys.load(c.keyFile, stdin) }

// close ends the logins of ssh, and the connection to ssh-agent.
func (c *accessClient) close() {
	if c.ssh != nil {
		c.ssh.Close()
	}
	c.keys.close()
}

// hostsOf returns the hosts of a backup, the servers first.
func (c *accessClient) hostsOf(b *blueprint) ([]*host, error) {
	c.addServersToRoute(b) // A recovery can select a backup other than the newest.
	var servers, workers []*host
	for _, object := range b.hosts {
		h, err := c.hostOf(b, object)
		switch {
		case err != nil:
			return nil, fmt.Errorf("nothing was changed, because host %s cannot be used: %w", object.Name, err)
		case h.server:
			servers = append(servers, h)
		default:
			workers = append(workers, h)
		}
	}
	return slices.Concat(servers, workers), nil
}

// hostOf returns a host that is verified with the key in a backup.
func (c *accessClient) hostOf(b *blueprint, object *infrav1.KThreesSSHHost) (*host, error) {
	h := &host{name: object.Name, server: object.Spec.Pool == b.serverPool(), spec: object.Spec}
	h.spec.NodeIPs = nil
	secret := object.Spec.SecretName
	return h, c.addLogin(h, b, b.data(secret, infrav1.KnownHostsKey), signerOf(b.data(secret, infrav1.PrivateKeyKey)))
}

// hostFor returns the host of an authorization, which the backup may lack.
func (c *accessClient) hostFor(b *blueprint, entry authorization) (*host, error) {
	h := &host{name: entry.Host, spec: entry.spec()}
	return h, c.addLogin(h, b, []byte(entry.KnownHosts), nil)
}

// addLogin lets a host log in with its own key, which may be nil, and then with those of the cluster and of the user.
func (c *accessClient) addLogin(h *host, b *blueprint, knownHosts []byte, own ssh.Signer) error {
	address, err := sshauth.HostPort(h.spec.Address)
	if err == nil {
		h.trust, err = sshauth.TrustFor(knownHosts, address)
	}
	if err != nil {
		return fmt.Errorf("it cannot be verified: %w", err)
	}
	h.dial = c.dial
	c.addUserLogin(h, c.knownLogin(h, address))
	h.signers = distinct(slices.Concat([]ssh.Signer{own}, b.clusterKeys(), h.signers)...)
	return nil
}
