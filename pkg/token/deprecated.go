package token

import (
	"context"
	"crypto/sha256"
	"log/slog"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/capk3s/capk3s/internal/legacy"
	"github.com/capk3s/capk3s/pkg/clustersecret"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// GoString returns a placeholder instead of the token.
//
// Deprecated: Use [Token.String]. [Token.Format] redacts every verb.
func (Token) GoString() string { return redacted }

// MarshalLog returns a placeholder for logr.
//
// Deprecated: Pass the Token to the logger. It is redacted without this method.
func (Token) MarshalLog() any { return redacted }

// LogValue returns a placeholder for log/slog.
//
// Deprecated: Pass the Token to the logger. It is redacted without this method.
func (Token) LogValue() slog.Value { return slog.StringValue(redacted) }

// Verdict is the result of checking a token with the servers.
//
// Deprecated: Use the results of a [CheckFunc].
type Verdict int

// The values of [Verdict].
//
// Deprecated: Use the results of a [CheckFunc].
const (
	// Unreachable means that no server could be reached.
	Unreachable Verdict = iota

	// Accepted means that a server accepted the token.
	Accepted

	// Refused means that a server rejected the token.
	Refused
)

// JudgeFunc checks the token of a user, [k3s.ServerUser] or [k3s.NodeUser], with the servers.
//
// Deprecated: Use [CheckFunc].
type JudgeFunc func(ctx context.Context, user, token string) (Verdict, error)

// Ask checks a user's token with the servers. It returns an error if and only if the verdict is Unreachable.
//
// Deprecated: Use [k3s.Supervisor.AcceptsToken].
func Ask(ctx context.Context, servers *k3s.Supervisor, user, token string) (Verdict, error) {
	accepted, err := servers.AcceptsToken(ctx, user, token)
	switch {
	case err != nil:
		return Unreachable, err
	case accepted:
		return Accepted, nil
	}
	return Refused, nil
}

// verdictLifetime is how long [Verdicts] caches an accepted token.
const verdictLifetime = 10 * time.Minute

// Verdicts is a cache that avoids repeating a token check with the servers. It keeps a digest of each accepted token for ten
// minutes, and never stores the token itself. The zero value is ready to use, and safe for concurrent use.
//
// Deprecated: Use [Checks].
type Verdicts struct {
	accepted clustersecret.Memory[verdictKey, [sha256.Size]byte]
}

type verdictKey struct {
	cluster types.UID
	user    string
}

// Judge wraps a [JudgeFunc] with the cache. The wrapped function tests whether the servers accept a token. It is not called if
// the servers recently accepted the same token for the same cluster and user.
func (v *Verdicts) Judge(cluster types.UID, now func() time.Time, judge JudgeFunc) JudgeFunc {
	return func(ctx context.Context, user, token string) (Verdict, error) {
		key := verdictKey{cluster, user}
		sum := sha256.Sum256([]byte(token))
		if known, ok := v.accepted.Get(key, now()); ok && known == sum {
			return Accepted, nil
		}
		verdict, err := judge(ctx, user, token)
		if err == nil && verdict == Accepted {
			v.accepted.Set(key, sum, now(), verdictLifetime)
		}
		return verdict, err
	}
}

// Digest returns a slow, salted digest of a token, which includes the salt. The salt must be random and at least 16 bytes
// long. A call takes about 0.1 s and 32 MiB.
//
// Deprecated: The operator no longer stores digests. Use [Token.Signature].
func Digest(token string, salt []byte) string { return legacy.TokenDigest(token, salt) }

// Verify reports whether digest is a [Digest] of token.
//
// Deprecated: The operator no longer stores digests. Use [Token.Signature].
func Verify(digest, token string) bool { return legacy.MatchesTokenDigest(digest, token) }

// FromBootstrapData returns the token that a machine's bootstrap data writes into K3s' config.yaml. The data is a
// cloud-config, plain or gzipped, or an Ignition config. Server is empty for a worker with an agent token. Errors never quote
// the data.
//
// Deprecated: Use [FromCopy] with the data of the Secret.
func FromBootstrapData(data []byte) (*Token, error) {
	server, agent, err := legacy.TokensIn(data)
	if err != nil {
		return nil, err
	}
	return &Token{Server: server, Agent: agent}, nil
}
