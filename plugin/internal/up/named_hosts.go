package up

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
)

// resolveHosts turns the command's arguments into hosts. It logs in to those whose user, address or key only the host can settle,
// because the cluster's objects need them.
func (r *run) resolveHosts(ctx context.Context) error {
	resolver := r.resolver()
	resolver.KnownHostsFile = r.knownHosts
	resolved, err := resolver.Resolve(ctx, slices.Concat(r.servers, r.workers))
	if err != nil {
		return err
	}
	found := map[*host]hosts.Resolved{}
	for i, next := range resolved {
		h := &host{name: next.Name, server: i < len(r.servers), spec: next.Spec, trust: next.Trust, destination: next.Destination, dial: r.dial}
		if next.NeedsAddress {
			r.useSSH(h, next.Login)
		} else {
			r.addUserLogin(h, next.Login)
		}
		found[h] = next
		r.hosts = append(r.hosts, h)
	}
	r.route.setNamedServers(r.namedServers())
	newest, err := r.newestBackup()
	backup := cmp.Or(newest, r.backupFile)
	if err == nil && backup != "" && slices.ContainsFunc(resolved, func(next hosts.Resolved) bool { return next.HasDefaultUser }) {
		r.firstBackup, err = r.readBackup(ctx, backup)
	}
	if err != nil {
		return err
	}
	// Without a backup, each host needs the user's login. Its prompts then come before any other output.
	promptsFirst := backup == "" && r.ssh != nil && r.ssh.HasTerminal()
	err = onEach(r.hosts, func(h *host) error { return r.settleLogin(ctx, h, found[h], promptsFirst) })
	if err == nil {
		// The servers are settled first, because they may forward the connections to a worker.
		check := func(h *host) error { return h.checkOperatorsRoute(ctx, found[h].CertifiedName) }
		err = errors.Join(onEach(r.hosts[:len(r.servers)], check), onEach(r.hosts[len(r.servers):], check))
	}
	if err = cmp.Or(err, r.checkDistinctAddresses()); err != nil {
		return fmt.Errorf("nothing was changed, because not all hosts can be used:\n%w", err)
	}
	return nil
}

// settleLogin sets the user and the address of a host. It leaves a failed login to the check of the hosts, unless the address is unknown.
func (r *run) settleLogin(ctx context.Context, h *host, found hosts.Resolved, logsIn bool) error {
	users := r.usersFor(h, found)
	h.spec.User = users[0]
	if h.userLogin == nil && h.trust.HasAuthority() {
		// This process checks a certificate against the address. A failure recurs in the login.
		_ = h.pinCertifiedKey(ctx, found.CertifiedName)
	}
	needsLogin := len(users) > 1 || found.NeedsAddress || h.isBehindJump() || (logsIn && h.userLogin != nil)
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
func (r *run) usersFor(h *host, found hosts.Resolved) []string {
	if !found.HasDefaultUser {
		return []string{h.spec.User}
	}
	if b := r.firstBackup; b != nil {
		i := slices.IndexFunc(b.hosts, func(object *infrav1.KThreesSSHHost) bool { return object.Spec.Address == h.spec.Address })
		if i >= 0 {
			return []string{b.hosts[i].Spec.User}
		}
		if object := named(b.hosts, h.name); object != nil {
			return []string{object.Spec.User}
		}
	}
	if own := found.Login.User; r.ssh != nil && own != "" && own != "root" {
		return []string{own, ""}
	}
	return []string{""}
}

// chooseUser keeps the first user that can run commands as root. It tries all users without prompts first, so that a script whose
// login as root works is not asked for the password of a different user. After an error, the host has the last user.
func (h *host) chooseUser(ctx context.Context, users []string) error {
	failures := make([]error, len(users))
	succeeded := h.tryUsers(ctx, users, failures, false)
	if !succeeded && h.userLogin != nil && h.userLogin.client.HasTerminal() {
		succeeded = h.tryUsers(ctx, users, failures, true)
	}
	if succeeded {
		return nil
	}
	last := len(users) - 1
	h.spec.User = users[last]
	if last > 0 && failures[last] != nil && isRefusal(failures[0]) {
		return fmt.Errorf("the logins as %s and as root have failed. For a different user, write the host as USER@%s. %w", users[0], h.destination, failures[0])
	}
	return failures[0]
}

// tryUsers updates the failure of each user that it tries. With prompts, it skips the failures that no prompt can remove.
func (h *host) tryUsers(ctx context.Context, users []string, failures []error, prompts bool) (succeeded bool) {
	h.neverPrompts = !prompts
	defer func() { h.neverPrompts = false }()
	for i, user := range users {
		if earlier, isLogin := errors.AsType[*loginError](failures[i]); failures[i] == nil || (isLogin && earlier.needsUser) {
			h.spec.User = user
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
func (h *host) readAddress(ctx context.Context) error {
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
			h.destination)
	}
	h.spec.Address = address
	h.trust = h.trust.At(address)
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
func (h *host) checkOperatorsRoute(ctx context.Context, certifiedName string) error {
	if h.userLogin == nil || h.loginFailure != nil {
		return nil
	}
	if h.isBehindJump() {
		conn, err := h.dialOwnSSHPort(ctx)
		if err != nil {
			return err
		}
		_ = conn.Close()
	}
	if h.trust.HasAuthority() {
		h.loginFailure = h.pinCertifiedKey(ctx, certifiedName)
	}
	return nil
}

// pinCertifiedKey pins the key in a host certificate that is valid for the name that ssh checks, but not for the operator's address.
func (h *host) pinCertifiedKey(ctx context.Context, name string) error {
	target, err := h.target("")
	if err != nil {
		return err
	}
	presented, refused := target.ReadHostKey(ctx)
	if refused != nil {
		return errors.New(refused.Message)
	}
	h.trust = h.trust.PinCertified(presented, name)
	return nil
}

func (r *run) checkDistinctAddresses() error {
	names := map[string]string{}
	for _, h := range r.hosts {
		if earlier, isTaken := names[h.spec.Address]; isTaken {
			return fmt.Errorf("the hosts %s and %s have the same address, %s", earlier, h.name, h.spec.Address)
		}
		names[h.spec.Address] = h.name
	}
	return nil
}
