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
)

// Resolver finds hosts as ssh does, for a command that logs in to them itself.
type Resolver struct {
	// Home is the user's home directory. KnownHostsFile replaces the files that ssh reads, unless it is empty.
	Home, KnownHostsFile string
	Warnings             io.Writer
}

// Resolved is a host with the details of its login.
type Resolved struct {
	Name string

	// Spec has only the user and the address, which is an IP address and a port. A name may resolve only on the user's computer.
	Spec  infrav1.KThreesSSHHostSpec
	Trust *sshauth.Trust

	// KeyFiles lists the private keys that ssh would try. They need not exist.
	KeyFiles []string
}

// Resolve returns a host for each argument of the form [NAME=][USER@]ADDRESS. It fails unless known_hosts vouches for all of them.
func (r Resolver) Resolve(ctx context.Context, arguments []string) (resolved []Resolved, _ error) {
	o := options{pool: "any", home: r.Home, knownHostsFile: r.KnownHostsFile, warnings: r.Warnings}
	hosts, err := o.parseHosts(ctx, arguments)
	if err != nil {
		return nil, err
	}
	found, err := o.findKeys(ctx, hosts, strings.NewReader(""))
	if err != nil {
		return nil, err
	}
	for _, h := range hosts {
		if h.login.usesJump {
			fmt.Fprintf(r.Warnings, "Warning: ssh reaches host %s with ProxyJump or ProxyCommand, but this command connects directly.\n", h.object.Name)
		}
		address, err := lookUp(ctx, h.object.Spec.Address)
		if err != nil {
			return nil, fmt.Errorf("host %s is invalid: %w", h.object.Name, err)
		}
		if i := slices.IndexFunc(resolved, func(earlier Resolved) bool { return earlier.Spec.Address == address }); i >= 0 {
			return nil, fmt.Errorf("the hosts %s and %s have the same address", resolved[i].Name, h.object.Name)
		}
		trust, err := found[o.filesOf(h)].Trust(address, h.keyNames()...)
		if err != nil {
			return nil, fmt.Errorf("%w. If a different file has it, use --known-hosts", err)
		}
		resolved = append(resolved, Resolved{
			Name: h.object.Name, Spec: infrav1.KThreesSSHHostSpec{Address: address, User: h.object.Spec.User}, Trust: trust, KeyFiles: r.expand(h.login.keyFiles),
		})
	}
	return resolved, nil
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
