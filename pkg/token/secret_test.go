package token_test

import (
	"context"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/token"
)

const bom = "\ufeff"

// createCAs gives the cluster real CAs, and returns the start of its full-form tokens.
func (f *fixture) createCAs(t *testing.T) string {
	t.Helper()
	set, err := certs.Reconcile(context.Background(), certs.Input{Keeper: f.Keeper})
	require.NoError(t, err)
	f.ServerCA, _ = set.Pair(certs.ServerCA)
	hash, err := k3s.CAHash(f.ServerCA.Cert)
	require.NoError(t, err)
	return "K10" + hash + "::"
}

// readAll returns the results of Reconcile, Lookup and Stored.
func (f *fixture) readAll() (tokens [3]*token.Token, errs [3]error) {
	ctx, key := context.Background(), client.ObjectKeyFromObject(f.Cluster)
	tokens[0], errs[0] = f.reconcile()
	tokens[1], errs[1] = token.Lookup(ctx, env.Client, key, f.ServerCA)
	tokens[2], errs[2] = token.Stored(ctx, env.Client, key)
	return tokens, errs
}

func (f *fixture) requireAllRead(t *testing.T, want token.Token) {
	t.Helper()
	tokens, errs := f.readAll()
	for i := range tokens {
		require.NoError(t, errs[i])
		require.Equal(t, []string{want.Server, want.Agent}, []string{tokens[i].Server, tokens[i].Agent})
	}
}

func (f *fixture) write(t *testing.T, server, agent string) {
	t.Helper()
	secret := f.read(t)
	secret.Data = map[string][]byte{"value": []byte(server), "agent-token": []byte(agent)}
	require.NoError(t, env.Client.Update(context.Background(), secret))
}

func TestReconcile_AcceptsTokensAsUsersCopyThem(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	full := f.createCAs(t)
	want := token.Token{Server: oldToken + ":with::colons", Agent: agentToken}
	f.create(t, map[string]string{"value": want.Server, "agent-token": want.Agent})
	f.requireAllRead(t, want)
	f.Initialized = true // No server is reachable, so only the recorded signature lets the token pass.
	for name, form := range map[string]func(user, password string) string{
		"newline":            func(_, p string) string { return p + "\n" },
		"spaces and CRLF":    func(_, p string) string { return "\r\n " + p + " \r\n" },
		"BOM and CRLF":       func(_, p string) string { return bom + p + "\r\n" },
		"BOM":                func(_, p string) string { return bom + p },
		"UTF-16":             func(_, p string) string { return "\xfe\xff\x00" + strings.Join(strings.Split(p, ""), "\x00") },
		"K3s' token file":    func(u, p string) string { return full + u + ":" + p + "\n" },
		"BOM and full form":  func(u, p string) string { return bom + full + u + ":" + p },
		"linked token files": func(_, p string) string { return full + "server:" + p },
		"full form, no hash": func(u, p string) string { return "K10::" + u + ":" + p },
	} {
		t.Run(name, func(t *testing.T) {
			server := form(k3s.ServerUser, want.Server)
			f.write(t, server, form(k3s.NodeUser, want.Agent))
			f.requireAllRead(t, want)
			require.Equal(t, server, string(f.read(t).Data["value"]), "the Secret is not rewritten")
		})
	}
}

func TestReconcile_ChecksTheCAHashOfAFullToken(t *testing.T) {
	t.Parallel()
	f, other := newFixture(t), newFixture(t)
	foreign, want := other.createCAs(t), token.Token{Server: oldToken, Agent: agentToken}
	requireRefused := func(says string) {
		t.Helper()
		_, errs := f.readAll()
		for _, err := range errs {
			require.Error(t, err)
			f.requireNoSecretsLeaked(t, err)
		}
		f.requireReason(t, errs[0], controlplanev1.TokenInvalidReason)
		require.ErrorContains(t, errs[0], says)
		require.ErrorContains(t, errs[2], says)
	}

	f.ServerCA = certs.KeyPair{}
	f.create(t, map[string]string{"value": foreign + "server:" + oldToken})
	_, errs := f.readAll()
	f.requireReason(t, errs[0], controlplanev1.TokenUnverifiedReason)
	require.NoError(t, errs[2], "without a CA, the token can still recover it")

	own := f.createCAs(t)
	requireRefused("key value: the CA hash in the token")
	f.write(t, own+"node:"+oldToken, agentToken)
	requireRefused("is an agent token")
	f.write(t, own+"server:"+oldToken, own+"node:"+agentToken)
	f.requireAllRead(t, want)
	f.write(t, own+"server:"+oldToken, foreign+"node:"+agentToken)
	requireRefused("key agent-token: the CA hash in the token")

	// Rotate the server CA to a different root.
	f.write(t, own+"server:"+oldToken, own+"node:"+agentToken)
	ca := &corev1.Secret{}
	require.NoError(t, env.Client.Get(context.Background(), client.ObjectKey{Namespace: f.Cluster.Namespace, Name: "c-ca"}, ca))
	ca.Data[corev1.TLSCertKey], ca.Data[corev1.TLSPrivateKeyKey] = other.ServerCA.Cert, other.ServerCA.Key
	require.NoError(t, env.Client.Update(context.Background(), ca))
	f.ServerCA, f.Initialized, f.accepted = other.ServerCA, true, &want
	f.requireAllRead(t, want)
	f.requireAllRead(t, want)
}

// Releases made a leading byte order mark a part of the password.
func TestReconcile_ReadsALeadingBOMAsTheClusterDoes(t *testing.T) {
	t.Parallel()
	literal, cleaned := token.Token{Server: bom + oldToken}, token.Token{Server: oldToken}
	for name, tc := range map[string]struct {
		initialized, restoring bool
		signed, kept, accepted *token.Token
		want                   token.Token
	}{
		"a new cluster":                      {want: cleaned},
		"a release signed the literal value": {signed: &literal, want: literal},
		"the servers use the literal value":  {initialized: true, accepted: &literal, want: literal},
		"the servers use the cleaned value":  {initialized: true, accepted: &cleaned, want: cleaned},
		"a restore with a copy of the token": {initialized: true, restoring: true, kept: &cleaned, want: cleaned},
		"a restore without any record":       {initialized: true, restoring: true, want: literal},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t)
			f.createCAs(t)
			f.Initialized, f.Unverifiable, f.accepted = tc.initialized, tc.restoring, tc.accepted
			f.create(t, map[string]string{"value": literal.Server}, func(s *corev1.Secret) {
				if tc.signed != nil {
					s.Annotations = map[string]string{controlplanev1.TokenVerifiedAnnotation: tc.signed.Signature(f.ServerCA)}
				}
			})
			if tc.kept != nil {
				require.NoError(t, token.KeepForSnapshots(context.Background(), f.Keeper, tc.kept))
			}
			f.requireAllRead(t, tc.want)
		})
	}
}
