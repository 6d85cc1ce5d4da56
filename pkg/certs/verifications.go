package certs

import (
	"context"
	"maps"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/capk3s/capk3s/pkg/clustersecret"
)

// verifiedLifetime is how long a successful verification of changed keys is cached. That is long enough for the controller to
// save the new fingerprints, after which the keys need no verification.
const verifiedLifetime = 10 * time.Minute

// Verifications caches the results of a [VerifyFunc] per cluster. A success is cached for ten minutes, or until the keys change.
// An error is cached for 30 seconds, even if the keys change. The zero value is ready to use, and safe for concurrent use.
type Verifications struct {
	results clustersecret.Memory[types.UID, verification]
}

type verification struct {
	fingerprints map[string]string
	caHash       string
	err          error
}

// Verify adds caching to a function that checks a cluster's keys with a running server. The results are cached under the
// Cluster's UID. Assign the returned function to [Input.Verify].
func (v *Verifications) Verify(cluster types.UID, now time.Time, verify VerifyFunc) VerifyFunc {
	return func(ctx context.Context, set *Set) error {
		cached, ok := v.results.Get(cluster, now)
		sameCAs := maps.Equal(cached.fingerprints, set.fingerprints) && cached.caHash == set.CAHash()
		applies := cached.err != nil || sameCAs
		if ok && applies {
			return cached.err
		}
		err := verify(ctx, set)
		lifetime := verifiedLifetime
		if err != nil {
			lifetime = recoveryRetry
		}
		v.results.Set(cluster, verification{set.fingerprints, set.CAHash(), err}, now, lifetime)
		return err
	}
}
