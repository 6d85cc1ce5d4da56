package openssh

import (
	"os"
	"os/exec"
	"os/user"
	"slices"
	"strings"
)

// Login is a destination of ssh. Settings that are empty come from the user's configuration.
type Login struct {
	// Host is the name that the user would give to ssh.
	Host, User, Port string

	// HostName replaces the configured address, and KeyAlias the name that a host certificate must have.
	HostName, KeyAlias string

	// KeyFile is a private key that is tried first.
	KeyFile string

	// KnownHosts is a known_hosts file with the only keys and authorities that can vouch for the host.
	KnownHosts string

	// ConfiguredKeys lists the identity files of the user's configuration. They need not exist.
	ConfiguredKeys []string

	// Jump is the first host of ProxyJump, or the ProxyCommand. It is empty for a direct connection.
	Jump string

	// MayPrompt allows prompts on the terminal, if there is one.
	MayPrompt bool
}

// Arguments returns the arguments with which the user can repeat the login. The destination is the last one.
func (l Login) Arguments() (arguments []string) {
	if l.KeyFile != "" {
		arguments = append(arguments, "-i", l.KeyFile)
	}
	if l.HostName != "" {
		arguments = append(arguments, "-o", "HostName="+l.HostName)
	}
	if l.Port != "" {
		arguments = append(arguments, "-p", l.Port)
	}
	return append(arguments, l.destination())
}

func (l Login) destination() string {
	if l.User == "" {
		return l.Host
	}
	return l.User + "@" + l.Host
}

// arguments ends the command line of a master.
func (l Login) arguments() []string {
	arguments := l.Arguments()
	arguments = slices.Insert(arguments, len(arguments)-1, "--")
	if l.KeyAlias != "" {
		arguments = append([]string{"-o", "HostKeyAlias=" + l.KeyAlias}, arguments...)
	}
	return arguments
}

// hasSecurityKey reports whether one of the configured keys is on a FIDO device.
func (l Login) hasSecurityKey() bool {
	return slices.ContainsFunc(l.ConfiguredKeys, func(file string) bool {
		public, _ := os.ReadFile(strings.TrimSuffix(file, ".pub") + ".pub") // Most of the default files do not exist.
		return strings.HasPrefix(string(public), "sk-")
	})
}

// fixedOptions replace the settings that would weaken the check of the host key, give the host access to this computer, or detach
// the process from the command.
var fixedOptions = []string{
	"StrictHostKeyChecking=yes", "GlobalKnownHostsFile=/dev/null", "VerifyHostKeyDNS=no", "NoHostAuthenticationForLocalhost=no",
	"CheckHostIP=no", "UpdateHostKeys=no",
	"ClearAllForwardings=yes", "ForwardAgent=no", "ForwardX11=no", "Tunnel=no", "PermitLocalCommand=no",
	"ControlMaster=yes", "ControlPersist=no", "RequestTTY=no", "LogLevel=INFO", "ServerAliveInterval=15", "ServerAliveCountMax=4",
}

// newerOptions are like fixedOptions, but an ssh that lacks one refuses it. IgnoreUnknown would replace the user's own list.
var newerOptions = []string{
	"KnownHostsCommand=none", "GSSAPIKeyExchange=no", "GSSAPIDelegateCredentials=no", "RemoteCommand=none", "ForkAfterAuthentication=no",
	"ChannelTimeout=none",
}

func (c *Client) findSupportedOptions() []string {
	return slices.DeleteFunc(slices.Clone(newerOptions), func(option string) bool {
		return exec.Command(c.binary, "-F", os.DevNull, "-o", option, "-G", "host.invalid").Run() != nil
	})
}

// keysInHome returns the arguments for the keys below HOME if that is not the account's directory, in which ssh looks for them.
func (c *Client) keysInHome(l Login) (arguments []string) {
	if account, err := user.Current(); err == nil && account.HomeDir == c.home {
		return nil
	}
	for _, file := range l.ConfiguredKeys {
		if _, err := os.Stat(file); err == nil && l.KeyFile == "" {
			arguments = append(arguments, "-i", file)
		}
	}
	return arguments
}
