package rotation

import (
	"cmp"
	"fmt"
	"slices"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/refusal"
	"github.com/capk3s/capk3s/pkg/token"
)

// wait sets the plan's message, unless it has one. It returns true.
func (p *planner) wait(format string, args ...any) bool {
	p.plan.Wait = cmp.Or(p.plan.Wait, fmt.Sprintf(format, args...))
	return true
}

// waitFor waits for the first obstacle that is not nil, and reports whether there is one.
func (p *planner) waitFor(obstacles ...*refusal.Error) bool {
	obstacle := cmp.Or(obstacles...)
	return obstacle != nil && p.wait("%s", obstacle.Message)
}

// waitForSecrets waits until the management cluster has the new token, and can commit it.
func (p *planner) waitForSecrets() bool {
	name := token.SecretName(p.Cluster)
	switch {
	case p.next == nil:
		return p.wait("The new tokens are lost: neither Secret %s nor Secret %s has them. "+
			"Follow https://github.com/capk3s/capk3s/blob/main/docs/token-rotation.md#recover-lost-tokens", name, token.SnapshotSecretName(p.Cluster))
	case p.Secrets.UserSupplied() && p.Record.Exclusive():
		return p.wait("Secret %s was replaced during the rotation, and the operator does not change a Secret that a user supplied. "+
			"Add the label %s to it", name, controlplanev1.ManagedLabel)
	}
	return false
}

// waitForNewServer waits until a server is ready after the rotation has lost all of them. The user may have to help, because the
// operator cannot find out which token the datastore needs.
func (p *planner) waitForNewServer() bool {
	return p.Record.Stranded && !slices.ContainsFunc(p.participants(), func(s Server) bool { return s.Err == nil }) &&
		p.wait("Waiting for a server to start with the new tokens, which were committed while no server was reachable. "+
			"If none starts, follow https://github.com/capk3s/capk3s/blob/main/docs/token-rotation.md#recover-from-the-loss-of-all-servers")
}

// waitForServers waits until every server that takes part is ready.
func (p *planner) waitForServers() bool {
	servers := p.participants()
	if i := slices.IndexFunc(servers, func(s Server) bool { return s.Err != nil }); i >= 0 {
		return p.waitForServer(servers[i])
	}
	return len(servers) == 0 && p.wait("Waiting for a server")
}

// waitForServer waits for a server that has an error. It returns true.
func (p *planner) waitForServer(server Server) bool {
	switch {
	case server.Unrecognized:
		return p.wait("Waiting for Machine %s to respond to a token check as K3s does: %v. The server is running, and the rotation cannot "+
			"determine which tokens it accepts. Check its K3s log and the authentication settings of kube-apiserver", server.Name, server.Err)
	case server.Dead && p.Record.in(reencrypting, restarting, committing):
		return p.wait("Waiting for K3s on Machine %s to be ready: %v. If the server cannot be repaired, delete its Machine", server.Name, server.Err)
	}
	return p.wait("Waiting for K3s on Machine %s to be ready: %v", server.Name, server.Err)
}

// waitForPreviousToken waits until every server accepts the tokens in the Secret, which a half-done manual rotation prevents. A
// server may also have the next tokens, if the record comes from a backup.
func (p *planner) waitForPreviousToken() bool {
	i := slices.IndexFunc(p.participants(), func(s Server) bool { return !s.UsesPrevious && !(p.Record.Active() && s.UsesNext) })
	return i >= 0 && p.wait("Waiting for Machine %s to accept the tokens in Secret %s. Correct the tokens in its K3s configuration, and restart K3s",
		p.participants()[i].Name, token.SecretName(p.Cluster))
}
