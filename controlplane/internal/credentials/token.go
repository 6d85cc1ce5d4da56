package credentials

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/capk3s/capk3s/controlplane/internal/rotation"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/token"
)

// TokenServers is the subset of [k3s.Supervisor] methods that check and recover the token.
type TokenServers interface {
	AcceptsToken(ctx context.Context, user, token string) (bool, error)
	ServerBootstrap(ctx context.Context) (k3s.Bootstrap, error)
}

func (in *Input) tokenServers(set *certs.Set) (TokenServers, error) {
	if in.TokenServers != nil {
		return in.TokenServers, nil
	}
	return in.Memory.Supervisor(in.Cluster, set, in.Record, in.Now)
}

// ReconcileToken is the part of [Reconcile] that sets the token fields of r. It needs r.Certificates.
func (in *Input) ReconcileToken(ctx context.Context, r *Result) {
	input := in.tokenInput(r.Certificates)
	set := r.Certificates
	uploadPending := set != nil && set.Rotates(in.Record.Certificates)
	r.TokenSecrets = rotation.Sync(ctx, rotation.SyncInput{
		Keeper: in.Keeper, Record: in.Rotation, ServerCA: input.ServerCA, Restoring: in.Phase == initialization.Restoring,
		RotatingCAs: len(in.Record.FormerCAs) > 0 || uploadPending,
	})
	if err := r.TokenSecrets.Err; err != nil && !r.TokenSecrets.Rotating {
		// The Secret may hold a token that the record has already replaced.
		r.Token, r.TokenErr = nil, err
		return
	}
	input.Rotating = r.TokenSecrets.Rotating
	input.Secret = &r.TokenSecrets.Secret
	if !input.Unverifiable && in.NeedsNewServer {
		input.Unverifiable = in.Reachable(ctx) != nil
	}
	r.Token, r.TokenErr = token.Reconcile(ctx, input)
	mayHaveSnapshots := in.Phase == initialization.Served || in.Phase == initialization.Lost
	if r.Token != nil && mayHaveSnapshots {
		r.TokenErr = cmp.Or(r.TokenErr, token.KeepForSnapshots(ctx, in.Keeper, r.Token))
	}
}

// keepFirstToken adds a new cluster's token to the history before the first server gets it, because a tool can overwrite the token
// Secret at any time.
func (in *Input) keepFirstToken(ctx context.Context, r *Result) {
	isNew := in.Phase == initialization.NotStarted || in.Phase == initialization.Starting
	if r.Token != nil && isNew {
		r.TokenErr = cmp.Or(r.TokenErr, token.KeepForSnapshots(ctx, in.Keeper, r.Token))
	}
}

func (in *Input) tokenInput(set *certs.Set) token.Input {
	input := token.Input{
		Keeper:       in.Keeper,
		Unverifiable: in.Phase == initialization.Restoring,
		Starting:     in.Phase == initialization.Starting,
		Restoring:    in.RestoreRequested || in.Phase == initialization.Restoring,
		Checks:       &in.Memory.tokenChecks,
		Copies:       in.tokenCandidates,
		Recover:      func(ctx context.Context) (*token.Token, error) { return in.recoverToken(ctx, set) },
		CheckToken: func(ctx context.Context, user, candidate string) (bool, error) {
			return in.checkToken(ctx, set, user, candidate)
		},
	}
	if set != nil {
		input.ServerCA, _ = set.Pair(certs.ServerCA)
		input.ServerCAHash = set.CAHash()
	}
	return input
}

// tokenCandidates returns the tokens to try when the token Secret is lost, most likely first. They are read from the servers'
// bootstrap data and from the <cluster>-snapshot-tokens Secret.
func (in *Input) tokenCandidates(ctx context.Context) ([]token.Token, error) {
	copies, err := in.TokenCopies(ctx)
	if err != nil {
		return nil, err
	}
	kept, err := token.ReadKept(ctx, in.key(), in.Client, in.APIReader)
	if err != nil {
		return nil, fmt.Errorf("reading the snapshot tokens: %w", err)
	}
	if in.Phase != initialization.Restoring {
		return kept.Candidates(copies), nil
	}
	// A restore needs the token that the snapshot was encrypted with. Try the newest tokens first, and skip those that do not
	// match the token hash of the snapshot.
	slices.Reverse(copies)
	return slices.DeleteFunc(kept.Candidates(copies), func(t token.Token) bool {
		return in.SnapshotTokenHash != "" && k3s.TokenHash(t.Server) != in.SnapshotTokenHash
	}), nil
}

// checkToken reports whether the servers accept a token. It sends no request to a cluster that is known to be unreachable.
func (in *Input) checkToken(ctx context.Context, set *certs.Set, user, candidate string) (bool, error) {
	supervisor, err := in.tokenServers(set)
	if err != nil {
		return false, err
	}
	if err := in.Reachable(ctx); err != nil {
		return false, err
	}
	accepted, err := supervisor.AcceptsToken(ctx, user, candidate)
	if err != nil {
		ctrl.LoggerFrom(ctx).Info("Failed to verify the token with the servers", "cause", err.Error())
	}
	return accepted, err
}

// recoverToken reads the token from the password file of a running server. It returns nil if no server provides the file.
func (in *Input) recoverToken(ctx context.Context, set *certs.Set) (*token.Token, error) {
	supervisor, err := in.tokenServers(set)
	if err != nil {
		return nil, nil
	}
	bootstrap, err := supervisor.ServerBootstrap(ctx)
	if err != nil {
		ctrl.LoggerFrom(ctx).Info("Failed to recover the token from the servers", "cause", err.Error())
		return nil, nil
	}
	return token.FromPasswdFile(bootstrap["PasswdFile"].Content)
}
