package remotemachine

import (
	"context"
	"fmt"
	"net"
	"path"
	"strconv"
	"strings"
	"time"

	"golang.org/x/crypto/ssh"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"
)

type host struct {
	Address         string                      `json:"address"`
	Port            int                         `json:"port"`
	User            string                      `json:"user"`
	SSHKeyRef       corev1.LocalObjectReference `json:"sshKeyRef"`
	CleanUpCommands []string                    `json:"cleanUpCommands"`
}

func (h host) String() string { return net.JoinHostPort(h.Address, strconv.Itoa(h.Port)) }

// file has the only fields of write_files that k0smotron reads.
type file struct{ Path, Permissions, Content string }

func (p *provider) secretValue(ctx context.Context, name string) ([]byte, error) {
	secret := &corev1.Secret{}
	err := p.at.Client.Get(ctx, client.ObjectKey{Namespace: p.namespace, Name: name}, secret)
	return secret.Data["value"], err
}

func (p *provider) provision(ctx context.Context, h host, dataSecret string) error {
	data, err := p.secretValue(ctx, dataSecret)
	if err != nil {
		return err
	}
	var config struct {
		Files  []file `json:"write_files"`
		Runcmd []string
	}
	if err := yaml.Unmarshal(data, &config); err != nil {
		return err
	}
	return p.run(ctx, h, config.Files, append(config.Runcmd, "test -e /run/cluster-api/bootstrap-success.complete"))
}

// run uploads all files, and then runs the commands until one fails.
func (p *provider) run(ctx context.Context, h host, files []file, commands []string) error {
	key, err := p.secretValue(ctx, h.SSHKeyRef.Name)
	if err != nil {
		return err
	}
	signer, err := ssh.ParsePrivateKey(key)
	if err != nil {
		return err
	}
	conn, err := ssh.Dial("tcp", h.String(), &ssh.ClientConfig{
		User: h.User, Auth: []ssh.AuthMethod{ssh.PublicKeys(signer)}, Timeout: 10 * time.Second,
		HostKeyCallback: ssh.InsecureIgnoreHostKey(), //nolint:gosec // k0smotron verifies no host keys.
	})
	if err != nil {
		return err
	}
	defer conn.Close()
	for _, f := range files {
		upload := fmt.Sprintf("mkdir -p -m %[1]s %[2]q && touch %[3]q && chmod %[1]s %[3]q && cat >%[3]q", f.Permissions, path.Dir(f.Path), f.Path)
		if err := exec(conn, upload, f.Content); err != nil {
			return err
		}
	}
	for _, command := range commands {
		if err := exec(conn, command, ""); err != nil {
			return err
		}
	}
	return nil
}

func exec(conn *ssh.Client, command, stdin string) error {
	session, err := conn.NewSession()
	if err != nil {
		return err
	}
	defer session.Close()
	session.Stdin = strings.NewReader(stdin)
	if out, err := session.Output(command); err != nil {
		return fmt.Errorf("%s: %w: %s", command, err, out)
	}
	return nil
}
