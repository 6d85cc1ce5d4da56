package token_test

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"log/slog"
	"testing"

	"github.com/stretchr/testify/require"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/refusal"
	"github.com/capk3s/capk3s/pkg/token"
	"github.com/capk3s/capk3s/test/envtest"
)

func TestToken_IsRedacted(t *testing.T) {
	secret := token.Token{Server: oldToken, Agent: agentToken}
	for _, verb := range []string{"%v", "%+v", "%#v", "%s", "%q", "%d", "%x", "%t"} {
		require.NotContains(t, fmt.Sprintf(verb, secret), secretPart, verb)
		require.NotContains(t, fmt.Sprintf(verb, &secret), secretPart, verb)
		require.NotContains(t, fmt.Sprintf(verb, []token.Token{secret}), secretPart, verb)
	}
	encoded, err := json.Marshal(map[string]any{"token": secret, "pointer": &secret})
	require.NoError(t, err)
	require.NotContains(t, string(encoded), secretPart)
	encoded, err = yaml.Marshal(secret)
	require.NoError(t, err)
	require.NotContains(t, string(encoded), secretPart)
	var log bytes.Buffer
	slog.New(slog.NewTextHandler(&log, nil)).Info("message", "token", secret, "pointer", &secret)
	require.NotContains(t, log.String(), secretPart)
}

func TestLookup(t *testing.T) {
	t.Parallel()
	ctx := context.Background()
	cluster := envtest.Cluster(env.Namespace(t), "c")
	key := client.ObjectKeyFromObject(cluster)
	reader, requests := envtest.Count(env.Client)

	_, err := token.Lookup(ctx, reader, key, serverCA)
	require.True(t, apierrors.IsNotFound(err))

	want := token.Token{Server: oldToken, Agent: agentToken}
	secret := envtest.Secret(cluster, token.SecretName("c"), map[string]string{"value": oldToken, "agent-token": agentToken})
	secret.Annotations = map[string]string{controlplanev1.TokenVerifiedAnnotation: want.Signature(serverCA)}
	env.Create(t, secret)
	got, err := token.Lookup(ctx, reader, key, serverCA)
	require.NoError(t, err)
	require.True(t, want == *got)

	secret.Data["value"] = []byte(oldToken + "\n" + newToken)
	require.NoError(t, env.Client.Update(ctx, secret))
	_, err = token.Lookup(ctx, reader, key, serverCA)
	var typed *refusal.Error
	require.ErrorAs(t, err, &typed)
	require.Equal(t, controlplanev1.TokenInvalidReason, typed.Reason)
	require.NotContains(t, err.Error(), secretPart)
	require.Empty(t, requests.Writes())
}

func TestSignature_DependsOnTokenAndKey(t *testing.T) {
	seen := map[string]bool{}
	for _, key := range []string{"a key", "another key"} {
		ca := certs.KeyPair{Key: []byte(key)}
		for _, of := range []token.Token{{Server: "ab"}, {Server: "ab", Agent: "c"}, {Server: "a", Agent: "bc"}} {
			signature := of.Signature(ca)
			require.Equal(t, signature, of.Signature(ca))
			require.False(t, seen[signature])
			seen[signature] = true
		}
	}
	require.Empty(t, token.Token{Server: "ab"}.Signature(certs.KeyPair{}), "anybody could make one without a key")
}

func TestCopy_RoundTrips(t *testing.T) {
	for _, of := range []token.Token{{Server: oldToken}, {Server: oldToken, Agent: agentToken}} {
		data := of.Copy()
		require.NotContains(t, data, "value", "where the bootstrap data are")
		require.True(t, of == token.FromCopy(data))
	}
	require.True(t, token.Token{} == token.FromCopy(map[string][]byte{"value": []byte("#cloud-config"), "format": []byte("cloud-config")}))
}

func TestFromPasswdFile(t *testing.T) {
	got, err := token.FromPasswdFile([]byte(`5ec2e7-agent,node,node,k3s:agent` + "\n" + `"5ec2e7-a,""b",server,server,k3s:server` + "\n"))
	require.NoError(t, err)
	require.True(t, token.Token{Server: `5ec2e7-a,"b`, Agent: agentToken} == *got)

	got, err = token.FromPasswdFile([]byte("x,node,node,k3s:agent\nx,server,server,k3s:server\n"))
	require.NoError(t, err)
	require.True(t, token.Token{Server: "x"} == *got, "one password for both is no agent token")

	for _, broken := range []string{"", "5ec2e7\n", `"5ec2e7`, "5ec2e7,node,node,k3s:agent\n"} {
		_, err = token.FromPasswdFile([]byte(broken))
		require.Error(t, err)
		require.NotContains(t, err.Error(), secretPart)
	}
}
