package recovery

import (
	"context"
	"errors"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/token"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
)

// tokenFor returns the server token in a backup that opens the snapshot, which may be a previous one. It returns "" if there is none.
// If the snapshot could not be read, it uses the label that the backup has recorded for it, and otherwise assumes the current token.
func (s snapshotSource) tokenFor(ctx context.Context, b *files.Blueprint) string {
	candidates := []string{b.ServerToken(ctx)}
	store, cluster := b.Store(), client.ObjectKeyFromObject(b.Cluster)
	// The operator never changes a Secret that a user has supplied.
	if secret, err := token.ReadSecret(ctx, store, cluster); err == nil && !secret.UserSupplied() {
		previous, _ := token.ForSnapshots(ctx, store, cluster) // Without a history, only the current token counts.
		for _, t := range previous {
			if !slices.Contains(candidates, t.Server) {
				candidates = append(candidates, t.Server)
			}
		}
	}
	for _, candidate := range candidates {
		if s.opensWith(b, candidate) {
			return candidate
		}
	}
	return ""
}

// adoptKeys gives the blueprint the snapshot's server token, and the requests that revoke it and the snapshot's CAs again.
func (r *Recovery) adoptKeys(ctx context.Context) error {
	b := r.blueprint
	restored := keysOf(ctx, b)
	server := r.source.tokenFor(ctx, b)
	later := []Keys{restored}
	restored.Token = k3s.TokenHash(server)
	newest := b
	if established := r.history.established; established != nil && files.WrittenAt(established.File).After(files.WrittenAt(b.File)) {
		newest = established
		later = append(later, keysOf(ctx, established))
	}
	wanted := RotateAgain(restored, slices.Concat(later, r.keysSinceBackups(ctx, restored)), time.Now().Truncate(time.Second))
	hasNewCAs := !newest.HasCA(certs.ServerCA, b.ServerCA()) || !newest.HasCA(certs.ClientCA, b.Data(certs.ClientCA.SecretName(r.Name), corev1.TLSCertKey))
	if hasNewCAs && !wanted.CAsAfter.After(restored.CAsAfter) {
		r.Progress.Warn("the snapshot brings back CAs that were replaced before %s. If they have leaked, replace them again after the recovery", newest.File)
	}
	return errors.Join(
		r.request("rotateTokensAfter", "token", restored.TokensAfter, wanted.TokensAfter),
		r.request("rotateCAsAfter", "CAs", restored.CAsAfter, wanted.CAsAfter),
		useTokens(ctx, b, server, newest),
	)
}

func keysOf(ctx context.Context, b *files.Blueprint) Keys {
	rollout := b.ControlPlane.Spec.Rollout
	return Keys{Token: k3s.TokenHash(b.ServerToken(ctx)), TokensAfter: rollout.RotateTokensAfter.Time, CAsAfter: rollout.RotateCAsAfter.Time}
}

// keysSinceBackups returns the token of the previous servers, in case no backup has followed its rotation. An earlier attempt may have
// seen it on a host that no longer shows it.
func (r *Recovery) keysSinceBackups(ctx context.Context, restored Keys) (later []Keys) {
	for _, attempt := range r.history.attempts {
		if keys := keysOf(ctx, attempt); keys.Token == restored.Token {
			later = append(later, keys)
		}
	}
	var onServers []string
	for _, h := range r.hosts {
		if host := r.state.host(h.Name); host.HasDatabase && (host.IsOwn || host.HasUnclaimedData) && !host.runsAttempt() && h.seen.TokenHash != "" {
			onServers = append(onServers, h.seen.TokenHash)
		}
	}
	// A server that has missed an earlier rotation has a different token too.
	if len(onServers) > 0 && !slices.Contains(onServers, restored.Token) {
		later = append(later, Keys{Token: onServers[0]})
	}
	return later
}

// request sets a field of spec.rollout, unless it has the wanted time.
func (r *Recovery) request(field, keys string, current, wanted time.Time) error {
	if wanted.Equal(current) {
		return nil
	}
	if !wanted.After(time.Now()) {
		r.Progress.Say(r.Name, "The snapshot is older than a rotation of the %s, so the recovered cluster repeats that rotation", keys)
	}
	return unstructured.SetNestedField(r.blueprint.ControlPlaneFields(), wanted.UTC().Format(time.RFC3339), "spec", "rollout", field)
}

// useTokens stores a server token with the newest agent token, which the workers have. A server takes the agent token from its
// configuration, so a revoked one stays revoked.
func useTokens(ctx context.Context, b *files.Blueprint, server string, newest *files.Blueprint) error {
	store, cluster := b.Store(), client.ObjectKeyFromObject(b.Cluster)
	secret, err := token.ReadSecret(ctx, store, cluster)
	if err != nil || secret.Current == nil || secret.UserSupplied() {
		return errors.Join(err, b.Reload())
	}
	wanted := token.Token{Server: server, Agent: secret.Current.Agent}
	if current, err := token.Stored(ctx, newest.Store(), client.ObjectKeyFromObject(newest.Cluster)); err == nil && current.Agent != "" {
		wanted.Agent = current.Agent
	}
	if wanted == *secret.Current {
		return b.Reload()
	}
	serverCA, err := certs.LookupPair(ctx, store, cluster, certs.ServerCA)
	if err != nil {
		return err
	}
	keeper := b.Keeper(store)
	keeper.Annotations = map[string]string{controlplanev1.TokenVerifiedAnnotation: wanted.Signature(serverCA)}
	if err := secret.Set(ctx, keeper, &wanted, nil); err != nil {
		return err
	}
	return b.PutSecretsOf(ctx, store)
}
