package rotation

import (
	"context"
	"net/netip"
	"slices"
	"sync"

	"github.com/capk3s/capk3s/controlplane/internal/workload"
	"github.com/capk3s/capk3s/internal/nodetask"
	"github.com/capk3s/capk3s/internal/remote/isolation"
	"github.com/capk3s/capk3s/internal/token/tokenprobe"
	"github.com/capk3s/capk3s/pkg/token"
)

// Server is a K3s server of the cluster.
type Server struct {
	// Name is the name of the server's Machine.
	Name string

	// Address is the address of the server's supervisor. It is invalid if the server has no Node.
	Address netip.AddrPort
	Host    nodetask.Host

	// Leaving is true if the server is being deleted and takes no further part in the rotation.
	Leaving bool

	// Err says why the server is not ready, or is nil. The caller sets it from the Node, and [Observe] from the server itself.
	Err error

	// Dead is true if the server's Node shows that it has been down for longer than a restart takes. Only then may a message advise
	// deleting its Machine.
	Dead bool

	// Unrecognized is true if Err is a response to a token check that shows neither an accepted nor a rejected token.
	Unrecognized bool

	// UsesPrevious is true if the server accepts the previous tokens, which is checked only until the datastore is changed. UsesNext
	// is true if it accepts only the new ones. Both are false if the tokens were not checked.
	UsesPrevious, UsesNext bool
}

// Observe checks with each server whether it is ready, and which tokens it accepts. A Node's conditions are not enough, because
// they stay unchanged for most of a restart. Until the datastore is changed, each server must also reject a wrong token.
//
// It checks tokens only if the next decision depends on them, because K3s hashes each token with scrypt.
func Observe(ctx context.Context, cluster workload.Cluster, servers []Server, record Record, secrets *Secrets, results Results) {
	i := slices.IndexFunc(servers, func(s Server) bool { return record.Phase == restarting && s.Name == record.Restarting && !s.Leaving })
	if i < 0 {
		observe(ctx, cluster, servers, record, secrets, needsTokens(servers, record, results))
		return
	}
	observe(ctx, cluster, servers[i:i+1], record, secrets, true)
	others := slices.Concat(servers[:i], servers[i+1:])
	observe(ctx, cluster, others, record, secrets, servers[i].UsesNext)
	copy(servers, slices.Insert(others, i, servers[i]))
}

// needsTokens reports whether the decision in a record's phase depends on the tokens that the servers accept.
func needsTokens(servers []Server, record Record, results Results) bool {
	switch record.Phase {
	case preparing, cleaningUp:
		return false
	case staging:
		return !slices.ContainsFunc(servers, func(s Server) bool {
			return !s.Leaving && !results.Succeeded(taskStep(s, nodetask.Task{ID: record.stepID("stage")}))
		})
	case reencrypting:
		return !results.Succeeded(Step{ID: record.stepID("reencrypt")})
	}
	return true
}

func observe(ctx context.Context, cluster workload.Cluster, servers []Server, record Record, secrets *Secrets, withTokens bool) {
	previous, next := secrets.Current, (*token.Token)(nil)
	if record.Active() {
		previous, next = secrets.find(record.Previous), secrets.find(record.Next)
	}
	Probe(ctx, cluster, servers, func(server *Server, client workload.Server) (err error) {
		if err := client.Ready(ctx); err != nil || !withTokens {
			// kube-apiserver responds with status 500 until it is ready.
			server.Unrecognized = tokenprobe.IsUnrecognized(err) && !isServerError(err)
			return err
		}
		defer func() { server.Unrecognized = tokenprobe.IsUnrecognized(err) }()
		if record.Active() && record.Phase != staging {
			server.UsesNext, err = acceptsOnly(ctx, client, next, previous)
			return err
		}
		if server.UsesPrevious, err = acceptsOnly(ctx, client, previous, nil); err == nil && !server.UsesPrevious {
			server.UsesNext, err = acceptsOnly(ctx, client, next, previous)
		}
		if err != nil {
			return err
		}
		return tokenprobe.CheckRejection(ctx, client)
	})
}

// Probe calls probe concurrently for each server that has no error, and stores the result in the server's Err.
func Probe(ctx context.Context, cluster workload.Cluster, servers []Server, probe func(*Server, workload.Server) error) {
	var group sync.WaitGroup
	for i := range servers {
		if server := &servers[i]; server.Err == nil {
			client, err := cluster.Server(server.Address)
			if server.Err = err; err == nil {
				group.Go(func() {
					defer client.Close()
					server.Err = isolation.Recover(ctx, func() error { return probe(server, client) })
				})
			}
		}
	}
	group.Wait()
}

// acceptsOnly reports whether a server accepts both tokens of wanted, and rejects those of replaced that differ. It returns false if
// wanted is nil. replaced may be nil. The first response that contradicts this ends the checks.
func acceptsOnly(ctx context.Context, client workload.Server, wanted, replaced *token.Token) (bool, error) {
	if wanted == nil {
		return false, nil
	}
	for _, user := range token.Users {
		// K3s logs each rejected token as an error. The replaced token comes first, because a server that has not restarted accepts it,
		// which ends the checks. A restarted server must reject it, so that error is unavoidable.
		if replaced != nil && replaced.Of(user) != wanted.Of(user) {
			if accepted, err := client.AcceptsToken(ctx, user, replaced.Of(user)); err != nil || accepted {
				return false, err
			}
		}
		if accepted, err := client.AcceptsToken(ctx, user, wanted.Of(user)); err != nil || !accepted {
			return false, err
		}
	}
	return true, nil
}
