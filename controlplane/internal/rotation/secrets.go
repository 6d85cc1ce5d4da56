package rotation

import (
	"cmp"
	"context"

	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/clustersecret"
	"github.com/capk3s/capk3s/pkg/token"
)

// SyncInput is the input of [Sync].
type SyncInput struct {
	// Keeper reads and writes the cluster's Secrets.
	clustersecret.Keeper

	Record Record

	// ServerCA signs a token as verified. It is empty while the CAs are unavailable.
	ServerCA certs.KeyPair

	// Restoring is true until the server that restores a snapshot accepts requests.
	Restoring bool

	// RotatingCAs is true during a CA rotation.
	RotatingCAs bool
}

// Secrets holds the tokens that the management cluster stores.
type Secrets struct {
	// Secret is the token Secret. Its fields are nil if it could not be read.
	token.Secret

	// History maps hashes to the tokens in the token history. It is read only when a rotation or a restore needs it.
	History map[string]token.Token

	// Rotating is true if no machine may join with the shared tokens.
	Rotating bool

	// Err is set if the Secrets could not be read, or could not be made to match the record.
	Err error
}

// Sync makes the token Secret match the record: it generates the next token, commits it, discards it, or restores both tokens from
// the history. Without a rotation or a restore, it reads only from the cache and writes nothing.
func Sync(ctx context.Context, in SyncInput) Secrets {
	var s Secrets
	s.Err = s.sync(ctx, in)
	changesServers := in.Record.Exclusive() && in.Record.Phase != preparing
	hasTwoTokens := s.uncommitted() != nil || changesServers
	// The restored server needs a token, and the previous servers are gone.
	s.Rotating = !in.Restoring && hasTwoTokens
	return s
}

func (s *Secrets) sync(ctx context.Context, in SyncInput) error {
	r := in.Record
	key := client.ObjectKeyFromObject(in.Cluster)
	if !r.Active() && r.SwitchedFrom == "" && !(in.Restoring && r.Exists()) {
		if err := s.read(ctx, in.Client, key); err != nil || s.uncommitted() == nil {
			return err
		}
	}
	if err := s.read(ctx, in.APIReader, key); err != nil {
		return err
	}
	kept, err := token.ReadKept(ctx, key, in.APIReader)
	if s.History = kept.ByHash; err != nil || s.UserSupplied() {
		return err
	}
	unverified := in.Keeper
	unverified.Annotations = map[string]string{controlplanev1.TokenVerifiedAnnotation: ""}
	if r.Phase == preparing && s.Current != nil && !in.Restoring {
		return s.Prepare(ctx, unverified)
	}
	current, next, ends := s.wanted(in)
	switch {
	case current == nil:
		return nil
	case !ends:
		return s.Set(ctx, unverified, current, next)
	case len(in.ServerCA.Key) == 0:
		return nil
	}
	// Sign the token without a check, because the cluster may stay unreachable until a new server has joined with it.
	verified := in.Keeper
	verified.Annotations = map[string]string{controlplanev1.TokenVerifiedAnnotation: current.Signature(in.ServerCA)}
	return s.Set(ctx, verified, current, next)
}

func (s *Secrets) read(ctx context.Context, reader client.Reader, cluster client.ObjectKey) error {
	secret, err := token.ReadSecret(ctx, reader, cluster)
	if err == nil {
		s.Secret = *secret
	}
	return err
}

// wanted returns the tokens that the Secret must hold. current is nil if the Secret must be left alone. ends is true if writing
// these tokens commits or cancels the recorded rotation.
func (s *Secrets) wanted(in SyncInput) (current, next *token.Token, ends bool) {
	r := in.Record
	current, next = s.Current, s.Next
	recorded := next != nil && next.Hash() == r.Next
	// During a restore the user may choose the token, because the operator does not know the token of every snapshot.
	chosenByUser := in.Restoring && current != nil
	contradictsRecord := r.Exists() && current.Hash() != r.current()
	commitsNext := r.committed() && recorded
	lostDuringCleanup := r.Phase == cleaningUp && current == nil
	switch {
	case r.Exclusive() && !chosenByUser:
		current, next = s.find(r.Previous), s.find(r.Next)
	case r.Exclusive():
	case commitsNext || lostDuringCleanup:
		current = s.find(r.Next)
		next = nil
		ends = true
	case recorded:
		next = nil
		ends = true
	case in.RotatingCAs || contradictsRecord:
		// The Secret comes from a backup that was taken during an earlier rotation. In other cases, an unrecorded next token
		// means that the record was lost, and the planner resumes the rotation.
		next = nil
	}
	if target := s.find(cmp.Or(r.SwitchedTo, r.SwitchedFrom)); target != nil {
		// Keep the agent token, because booting workers have it. A server takes the agent token from its configuration.
		current = &token.Token{Server: target.Server, Agent: cmp.Or(current, s.find(r.SwitchedFrom), target).Agent}
	}
	return current, next, ends
}

// find returns the stored token with the given hash, or nil.
func (s *Secrets) find(hash string) *token.Token {
	kept, found := s.History[hash]
	// The history may lack the agent token of the current pair.
	incomplete := kept.Agent == "" && s.Current.Hash() == hash
	switch {
	case hash == "":
		return nil
	case s.Next.Hash() == hash:
		return s.Next
	case found && !incomplete:
		return &kept
	case s.Current.Hash() == hash:
		return s.Current
	}
	return nil
}

// uncommitted returns the next token in the Secret, or nil. Such keys in a Secret that a user supplied have no meaning.
func (s *Secrets) uncommitted() *token.Token {
	if s.UserSupplied() {
		return nil
	}
	return s.Next
}
