package hosts

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"net"
	"net/netip"
	"path/filepath"
	"slices"
	"strings"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/remote/sshauth"
	"github.com/capk3s/capk3s/plugin/internal/openssh"
	"github.com/capk3s/capk3s/plugin/internal/output"
)

// Resolver finds hosts as ssh does, for a command that logs in to them itself.
type Resolver struct {
	// Home is the user's home directory. KnownHostsFile replaces the files that ssh reads, unless it is empty.
	Home, KnownHostsFile string
	Warnings             io.Writer

	// UsesSSH is true if the command logs in with ssh, which follows a jump host, and resolves more names than this process.
	UsesSSH bool

	// Destinations maps the address of a known host to its [Resolved.Destination]. That replaces the address in an argument if only it
	// leads through a jump host.
	Destinations map[string]string
}

// Resolved is a host with the details of its login.
type Resolved struct {
	Name string

	// Spec has only the user and the address, which is an IP address and a port. A name may resolve only on the user's computer.
	Spec  infrav1.KThreesSSHHostSpec
	Trust *sshauth.Trust

	// NeedsAddress is true if only the host knows its IP address. Spec then has the address that ssh uses.
	NeedsAddress bool

	// HasDefaultUser is true if neither the argument nor the configuration names a user. Spec then has none.
	HasDefaultUser bool

	// Destination is HOST or HOST:PORT as the user would give it to ssh. CertifiedName is the name that ssh expects in a host certificate.
	Destination, CertifiedName string

	// Login has no host if ssh cannot be used, but always the private keys that ssh would try.
	Login openssh.Login
}

// Resolve returns a host for each argument of the form [NAME=][USER@]ADDRESS. It fails unless known_hosts vouches for all of them.
func (r Resolver) Resolve(ctx context.Context, arguments []string) (resolved []Resolved, _ error) {
	o := options{pool: "any", home: r.Home, knownHostsFile: r.KnownHostsFile, warnings: r.Warnings, resolver: &r}
	hosts, err := o.parseHosts(ctx, arguments)
	if err != nil {
		return nil, err
	}
	found, err := o.findKeys(ctx, hosts, strings.NewReader(""))
	if err != nil {
		return nil, err
	}
	for _, h := range hosts {
		if h.login.jump != "" && !r.UsesSSH {
			fmt.Fprintf(r.Warnings, "Warning: ssh reaches host %s with ProxyJump or ProxyCommand, but this command cannot use ssh here, and connects directly. "+
				"If that fails, run the command on the jump host.\n", h.object.Name)
		}
		next := Resolved{
			Name: h.object.Name, Spec: infrav1.KThreesSSHHostSpec{Address: h.object.Spec.Address, User: h.object.Spec.User},
			NeedsAddress: o.asksForAddress(h), HasDefaultUser: h.login.hasDefaultUser, Destination: h.destination.String(),
			CertifiedName: strings.ToLower(cmp.Or(h.login.keyAlias, h.login.hostName)), Login: r.loginOf(h.destination, h.login),
		}
		if err := r.lookUpAddress(ctx, &next); err != nil {
			return nil, fmt.Errorf("host %s is invalid: %w", next.Name, err)
		}
		hasSameAddress := func(earlier Resolved) bool { return earlier.Spec.Address == next.Spec.Address && !next.NeedsAddress }
		if i := slices.IndexFunc(resolved, hasSameAddress); i >= 0 {
			return nil, fmt.Errorf("the hosts %s and %s have the same address", resolved[i].Name, next.Name)
		}
		if next.Trust, err = found[o.filesOf(h)].Trust(next.Spec.Address, h.keyNames()...); err != nil {
			return nil, r.unknownKeyError(h)
		}
		resolved = append(resolved, next)
	}
	return resolved, nil
}

// asksForAddress reports whether the address of a host has a meaning only beyond its jump host.
func (o options) asksForAddress(h host) bool {
	address, err := netip.ParseAddr(h.login.hostName)
	isUsable := err == nil && address.IsGlobalUnicast()
	return o.resolver != nil && o.resolver.UsesSSH && h.login.jump != "" && !isUsable
}

// lookUpAddress leaves a name that this process cannot resolve to ssh, which also uses the system's other sources, such as mDNS.
func (r Resolver) lookUpAddress(ctx context.Context, h *Resolved) error {
	if h.NeedsAddress {
		return nil
	}
	address, err := lookUp(ctx, h.Spec.Address)
	switch {
	case err == nil:
		h.Spec.Address = address
	case ctx.Err() == nil && r.UsesSSH && h.Login.Host != "":
		h.NeedsAddress = true
	default:
		return err
	}
	return nil
}

// unknownKeyError has a command that records the key even if the configuration discards keys or has a different source for them.
func (r Resolver) unknownKeyError(h host) error {
	file := cmp.Or(r.KnownHostsFile, filepath.Join(r.Home, ".ssh", "known_hosts"))
	if strings.Contains(file, " ") {
		file = `"` + file + `"` // ssh would read a list.
	}
	words := []string{"ssh", "-S", "none", "-o", "StrictHostKeyChecking=ask", "-o", "UserKnownHostsFile=" + file}
	if h.login.hasKeyCommand {
		words = append(words, "-o", "KnownHostsCommand=none")
	}
	words = append(words, openssh.Login{Host: h.destination.host, User: h.destination.user, Port: h.destination.port}.Arguments()...)
	return fmt.Errorf("host %s: known_hosts has no valid key for %s, and the cluster needs that key to verify the host. If a different file has it, use "+
		"--known-hosts. Otherwise record it, and check its fingerprint: %s", h.object.Name, h.keyNames()[0], output.ShellWords(words...))
}

// useKnownJump applies [Resolver.Destinations] to a host that was given as HOST:PORT.
func (r Resolver) useKnownJump(ctx context.Context, config *sshConfig, h *host, given string) {
	known := r.Destinations[given]
	if known == "" || h.login.jump != "" || !r.UsesSSH {
		return
	}
	d := parseDestination(h.destination.user, known)
	if l, err := config.resolve(ctx, d); err == nil && l.jump != "" {
		h.destination, h.login = d, l
	}
}

func (d destination) String() string {
	if d.port == "" {
		return d.host
	}
	return net.JoinHostPort(d.host, d.port)
}

func (r Resolver) loginOf(d destination, l login) openssh.Login {
	if !l.isConfigured {
		return openssh.Login{ConfiguredKeys: r.DefaultKeyFiles()}
	}
	return openssh.Login{Host: d.host, Port: d.port, User: l.user, Jump: l.jump, ConfiguredKeys: r.expand(l.keyFiles)}
}

// LoginFor returns the login of ssh to a host of a cluster. configFile has the result of [openssh.Config]. Without an entry in
// [Resolver.Destinations], the host's name counts as an alias unless the configuration has no address or a different IP address for it.
func (r Resolver) LoginFor(ctx context.Context, configFile, name, user, hostPort string) (openssh.Login, error) {
	known := r.Destinations[hostPort]
	address := parseDestination(user, hostPort)
	d := parseDestination(user, cmp.Or(known, name))
	l, err := queryLogin(ctx, configFile, d)
	isDifferentIP := net.ParseIP(l.hostName) != nil && l.hostName != address.host
	isAlias := l.hostName != name && !isDifferentIP
	if err == nil && known == "" && !isAlias {
		d = address
		l, err = queryLogin(ctx, configFile, d)
	}
	login := r.loginOf(d, l)
	if l.jump == "" {
		// The cluster's address is current, and an alias may be gone.
		login.HostName, login.Port = address.host, address.port
	}
	return login, err
}

// lookUp replaces the name in HOST:PORT with an IP address, and prefers IPv4.
func lookUp(ctx context.Context, hostPort string) (string, error) {
	name, port, err := net.SplitHostPort(hostPort)
	if err != nil {
		return "", err
	}
	addresses, _ := net.DefaultResolver.LookupNetIP(ctx, "ip", name) // An error leaves no address.
	var chosen netip.Addr
	for _, address := range addresses {
		address = address.Unmap()
		if better := !chosen.IsValid() || address.BitLen() < chosen.BitLen(); better && address.IsGlobalUnicast() {
			chosen = address
		}
	}
	if !chosen.IsValid() {
		return "", cmp.Or(ctx.Err(), fmt.Errorf("%s does not resolve to an address that other hosts can reach. Write it as NAME=ADDRESS", name))
	}
	return net.JoinHostPort(chosen.String(), port), nil
}

// DefaultKeyFiles returns the private keys that ssh tries without a configuration.
func (r Resolver) DefaultKeyFiles() []string {
	return r.expand([]string{"~/.ssh/id_ed25519", "~/.ssh/id_ecdsa", "~/.ssh/id_rsa"})
}

// expand resolves a leading tilde. Without any file, it returns the defaults.
func (r Resolver) expand(files []string) (expanded []string) {
	if len(files) == 0 {
		return r.DefaultKeyFiles()
	}
	for _, file := range files {
		if relative, found := strings.CutPrefix(file, "~/"); found {
			file = filepath.Join(r.Home, relative)
		}
		expanded = append(expanded, file)
	}
	return expanded
}
