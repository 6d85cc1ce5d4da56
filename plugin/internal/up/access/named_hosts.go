package access

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"slices"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
	"github.com/capk3s/capk3s/internal/remote/sshclient"
	"github.com/capk3s/capk3s/pkg/refusal"
	"github.com/capk3s/capk3s/plugin/internal/command/hosts"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
)

// NamedHosts are the hosts of the command line, before [Client.Settle].
type NamedHosts struct {
	Hosts Hosts
	found map[*Host]hosts.Resolved
}

// HasDefaultUser reports whether a host was named without a user, which a backup then supplies.
func (n NamedHosts) HasDefaultUser() bool {
	return slices.ContainsFunc(n.Hosts, func(h *Host) bool { return n.found[h].HasDefaultUser })
}

// Resolve turns the command's arguments into hosts, without a login. knownHostsFile is empty for the files that ssh reads.
func (c *Client) Resolve(ctx context.Context, servers, workers []string, knownHostsFile string) (NamedHosts, error) {
	resolver := c.resolver()
	resolver.KnownHostsFile = knownHostsFile
	resolved, err := resolver.Resolve(ctx, slices.Concat(servers, workers))
	if err != nil {
		return NamedHosts{}, err
	}
	n := NamedHosts{found: map[*Host]hosts.Resolved{}}
	for i, next := range resolved {
		h := &Host{Name: next.Name, Server: i < len(servers), Spec: next.Spec, Trust: next.Trust, Destination: next.Destination, Dial: c.Dial}
		if next.NeedsAddress {
			c.useSSH(h, next.Login)
		} else {
			c.addUserLogin(h, next.Login)
		}
		n.found[h] = next
		n.Hosts = append(n.Hosts, h)
	}
	c.route.setNamedServers(n.Hosts.Servers())
	return n, nil
}

// Settle logs in to the hosts whose user, address or key only the host can settle, because the cluster's objects need them. recorded is
// the backup that has the default users, or nil.
func (c *Client) Settle(ctx context.Context, n NamedHosts, recorded *files.Blueprint, hasBackup bool) error {
	// Without a backup, each host needs the user's login. Its prompts then come before any other output.
	promptsFirst := !hasBackup && c.ssh != nil && c.ssh.HasTerminal()
	err := OnEach(n.Hosts, func(h *Host) error {
		return h.settleLogin(ctx, n.found[h], c.usersFor(h, n.found[h], recorded), promptsFirst)
	})
	if err == nil {
		// The servers are settled first, because they may forward the connections to a worker.
		check := func(h *Host) error { return h.checkOperatorsRoute(ctx, n.found[h].CertifiedName) }
		servers := n.Hosts.Servers()
		err = errors.Join(OnEach(servers, check), OnEach(n.Hosts[len(servers):], check))
	}
	if err = cmp.Or(err, n.Hosts.checkDistinctAddresses()); err != nil {
		return fmt.Errorf("nothing was changed, because not all hosts can be used:\n%w", err)
	}
	return nil
}

// settleLogin sets the user and the address of a host. It leaves a failed login to the check of the hosts, unless the address is unknown.
func (h *Host) settleLogin(ctx context.Context, found hosts.Resolved, users []string, logsIn bool) error {
	h.Spec.User = users[0]
	if h.userLogin == nil && h.Trust.HasAuthority() {
		// This process checks a certificate against the address. A failure recurs in the login.
		_ = h.pinCertifiedKey(ctx, found.CertifiedName)
	}
	needsLogin := len(users) > 1 || found.NeedsAddress || h.IsBehindJump() || (logsIn && h.userLogin != nil)
	if needsLogin {
		h.loginFailure = h.chooseUser(ctx, users)
	}
	if !found.NeedsAddress {
		return nil
	}
	if h.loginFailure != nil {
		return h.loginFailure
	}
	return h.readAddress(ctx)
}

// usersFor returns the values of spec.user to try. Root follows ssh's default, because it was the default of v0.9.0.
func (c *Client) usersFor(h *Host, found hosts.Resolved, b *files.Blueprint) []string {
	if !found.HasDefaultUser {
		return []string{h.Spec.User}
	}
	if b != nil {
		i := slices.IndexFunc(b.Hosts, func(object *infrav1.KThreesSSHHost) bool { return object.Spec.Address == h.Spec.Address })
		if i >= 0 {
			return []string{b.Hosts[i].Spec.User}
		}
		if object := files.Named(b.Hosts, h.Name); object != nil {
			return []string{object.Spec.User}
		}
	}
	if own := found.Login.User; c.ssh != nil && own != "" && own != "root" {
		return []string{own, ""}
	}
	return []string{""}
}

// chooseUser keeps the first user that can run commands as root. It tries all users without prompts first, so that a script whose
// login as root works is not asked for the password of a different user. After an error, the host has the last user.
func (h *Host) chooseUser(ctx context.Context, users []string) error {
	failures := make([]error, len(users))
	succeeded := h.tryUsers(ctx, users, failures, false)
	if !succeeded && h.userLogin != nil && h.userLogin.client.HasTerminal() {
		succeeded = h.tryUsers(ctx, users, failures, true)
	}
	if succeeded {
		return nil
	}
	last := len(users) - 1
	h.Spec.User = users[last]
	if last > 0 && failures[last] != nil && isRefusal(failures[0]) {
		return fmt.Errorf("the logins as %s and as root have failed. For a different user, write the host as USER@%s. %w", users[0], h.Destination, failures[0])
	}
	return failures[0]
}

// tryUsers updates the failure of each user that it tries. With prompts, it skips the failures that no prompt can remove.
func (h *Host) tryUsers(ctx context.Context, users []string, failures []error, prompts bool) (succeeded bool) {
	h.neverPrompts = !prompts
	defer func() { h.neverPrompts = false }()
	for i, user := range users {
		if earlier, isLogin := errors.AsType[*loginError](failures[i]); failures[i] == nil || (isLogin && earlier.needsUser) {
			h.Spec.User = user
			_, failures[i] = h.use(ctx, func(c *sshclient.Connection) (string, *refusal.Error) { return c.Run(":") })
		}
		_, isLogin := errors.AsType[*loginError](failures[i])
		switch {
		case failures[i] == nil:
			return true
		case isRefusal(failures[i]):
		case isLogin, prompts:
			// The host is unreachable for each user, or this user only lacks sudo, which is no reason to prompt for root.
			return false
		}
	}
	return false
}

// readAddress replaces a name that only ssh or a jump host resolves.
func (h *Host) readAddress(ctx context.Context) error {
	var found hostops.LoginAddresses
	_, err := h.use(ctx, func(c *sshclient.Connection) (_ string, refused *refusal.Error) {
		found, refused = hostops.ReadLoginAddresses(c)
		return "", refused
	})
	if err != nil {
		return err
	}
	address := chooseAddress(found)
	if address == "" {
		return fmt.Errorf("it has reported no IP address at which the other hosts can reach it. In the SSH configuration of %s, set HostName to that address",
			h.Destination)
	}
	h.Spec.Address = address
	h.Trust = h.Trust.At(address)
	return nil
}

// chooseAddress returns IP:PORT, or "" if no address is usable. A tunnel can end at a loopback address, and mDNS can return a
// link-local one. It prefers IPv4, as the lookup of a name does.
func chooseAddress(found hostops.LoginAddresses) string {
	candidates := []netip.Addr{found.Source, found.Accepted}
	if accepted := found.Accepted.Unmap(); accepted.Is4() {
		candidates = []netip.Addr{accepted, found.Source}
	}
	for _, address := range candidates {
		if address.IsGlobalUnicast() {
			return net.JoinHostPort(address.String(), cmp.Or(found.Port, "22"))
		}
	}
	return ""
}

// checkOperatorsRoute makes sure that a later login with the cluster's key can reach and verify a host to which only ssh has logged in.
func (h *Host) checkOperatorsRoute(ctx context.Context, certifiedName string) error {
	if h.userLogin == nil || h.loginFailure != nil {
		return nil
	}
	if h.IsBehindJump() {
		conn, err := h.dialOwnSSHPort(ctx)
		if err != nil {
			return err
		}
		_ = conn.Close()
	}
	if h.Trust.HasAuthority() {
		h.loginFailure = h.pinCertifiedKey(ctx, certifiedName)
	}
	return nil
}

// pinCertifiedKey pins the key in a host certificate that is valid for the name that ssh checks, but not for the operator's address.
func (h *Host) pinCertifiedKey(ctx context.Context, name string) error {
	target, err := h.target("")
	if err != nil {
		return err
	}
	presented, refused := target.ReadHostKey(ctx)
	if refused != nil {
		return errors.New(refused.Message)
	}
	h.Trust = h.Trust.PinCertified(presented, name)
	return nil
}

func (all Hosts) checkDistinctAddresses() error {
	names := map[string]string{}
	for _, h := range all {
		if earlier, isTaken := names[h.Spec.Address]; isTaken {
			return fmt.Errorf("the hosts %s and %s have the same address, %s", earlier, h.Name, h.Spec.Address)
		}
		names[h.Spec.Address] = h.Name
	}
	return nil
}
