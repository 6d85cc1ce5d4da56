package hosts

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"github.com/capk3s/capk3s/plugin/internal/openssh"
	"github.com/capk3s/capk3s/plugin/internal/output"
)

// destination is a host as the user has named it. user and port are empty unless the argument has them.
type destination struct{ user, host, port string }

// parseDestination splits HOST or HOST:PORT.
func parseDestination(user, address string) destination {
	host, port, err := net.SplitHostPort(address)
	if err != nil {
		host = strings.Trim(address, "[]")
	}
	return destination{user: user, host: host, port: port}
}

// login is the way in which ssh would reach a destination.
type login struct {
	user, hostName, port, keyAlias string
	knownHostsFiles, keyFiles      []string

	// jump is the first host of ProxyJump, or the ProxyCommand. It is empty for a direct connection.
	jump string

	// hasKeyCommand is true with KnownHostsCommand.
	hasKeyCommand bool

	// isConfigured is false if ssh could not be used. hasDefaultUser is true if neither the destination nor the configuration names a user.
	isConfigured, hasDefaultUser bool
}

// sshConfig resolves destinations with "ssh -G", which connects to no host.
type sshConfig struct {
	// keepsDefaultUser selects ssh's default user instead of root.
	keepsDefaultUser bool

	// file includes the configuration files of ssh. It is empty if ssh cannot be used.
	file string

	// markedFile is like file, and makes markedUser the default. It is empty unless keepsDefaultUser is true.
	markedFile string
}

// markedUser reveals that a configuration names no user.
const markedUser = "no.configured.user"

// load prepares the configuration in a temporary directory. After an error, or without ssh, [sshConfig.resolve] returns the defaults.
func (c *sshConfig) load(ctx context.Context, home, directory string) error {
	if _, err := exec.LookPath("ssh"); err != nil {
		return nil //nolint:nilerr // A user without ssh has no configuration for it.
	}
	file := filepath.Join(directory, "config")
	content := openssh.Config(home) + "Host *\nUser root\n"
	if c.keepsDefaultUser {
		content = openssh.Config(home)
		c.markedFile = filepath.Join(directory, "marked")
		if err := os.WriteFile(c.markedFile, []byte(content+"Host *\nUser "+markedUser+"\n"), 0o600); err != nil {
			return err
		}
	}
	if err := os.WriteFile(file, []byte(content), 0o600); err != nil {
		return err
	}
	if err := exec.CommandContext(ctx, "ssh", "-F", file, "-GT", "host.invalid").Run(); err != nil {
		return fmt.Errorf("ssh -G failed: %w. Check ~/.ssh/config", err)
	}
	c.file = file
	return nil
}

// resolve returns the login to a destination. It is safe for concurrent use.
func (c *sshConfig) resolve(ctx context.Context, d destination) (login, error) {
	if c.file == "" {
		return login{user: cmp.Or(d.user, "root"), hostName: d.host, port: cmp.Or(d.port, "22"), hasDefaultUser: d.user == ""}, nil
	}
	l, err := queryLogin(ctx, c.file, d)
	if err == nil && c.markedFile != "" && d.user == "" {
		var marked login
		marked, err = queryLogin(ctx, c.markedFile, d)
		l.hasDefaultUser = marked.user == markedUser
	}
	return l, err
}

func queryLogin(ctx context.Context, file string, d destination) (l login, _ error) {
	l.isConfigured = true
	arguments := []string{"-F", file, "-GT"}
	if d.user != "" {
		arguments = append(arguments, "-l", d.user)
	}
	if d.port != "" {
		arguments = append(arguments, "-p", d.port)
	}
	printed, err := exec.CommandContext(ctx, "ssh", append(arguments, "--", d.host)...).Output()
	if exit, found := errors.AsType[*exec.ExitError](err); found {
		err = errors.New(output.OneLine(string(exit.Stderr)))
	}
	if err != nil {
		return l, cmp.Or(ctx.Err(), fmt.Errorf("ssh -G failed: %w", err))
	}
	for line := range strings.Lines(string(printed)) {
		switch key, value, _ := strings.Cut(strings.TrimSpace(line), " "); key {
		case "user":
			l.user = value
		case "hostname":
			l.hostName = value
		case "port":
			l.port = value
		case "hostkeyalias":
			l.keyAlias = strings.ToLower(value)
		case "userknownhostsfile", "globalknownhostsfile":
			l.knownHostsFiles = append(l.knownHostsFiles, strings.Fields(value)...)
		case "identityfile":
			l.keyFiles = append(l.keyFiles, value)
		case "proxyjump", "proxycommand":
			if value != "none" {
				l.jump, _, _ = strings.Cut(value, ",")
			}
		case "knownhostscommand":
			l.hasKeyCommand = true
		}
	}
	return l, nil
}
