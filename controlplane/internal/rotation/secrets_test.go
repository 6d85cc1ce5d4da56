package rotation

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/token"
)

// newSyncInput returns the input for a cluster whose history has all test tokens. The token Secret holds the given tokens, or is
// missing if current is nil.
func newSyncInput(t *testing.T, record Record, current, uncommitted *token.Token) SyncInput {
	t.Helper()
	c := fake.NewClientBuilder().Build()
	in := SyncInput{
		Record: record, ServerCA: certs.KeyPair{Key: []byte("key")},
		Client: c, APIReader: c, Initialized: true,
		Cluster:      &clusterv1.Cluster{Namespace: "ns", Name: "c1"},
		ControlPlane: &controlplanev1.KThreesControlPlane{Namespace: "ns", Name: "cp", UID: "uid"},
	}
	for _, kept := range []*token.Token{older, next, previous} {
		require.NoError(t, token.KeepForSnapshots(t.Context(), in.Keeper, kept))
	}
	if current != nil {
		require.NoError(t, (&token.Secret{}).Set(t.Context(), in.Keeper, current, uncommitted))
	}
	return in
}

func TestSync_MakesTheSecretMatchTheRecord(t *testing.T) {
	type pair = [2]*token.Token
	switched := func(from, to *token.Token) func(*SyncInput) {
		return func(in *SyncInput) {
			in.Record.SwitchedFrom, in.Record.SwitchedTo, in.Restoring = from.Hash(), to.Hash(), to != nil
		}
	}
	oldServer := &token.Token{Server: previous.Server, Agent: next.Agent}
	for name, tc := range map[string]struct {
		phase            controlplanev1.TokenRotationPhase
		change           func(*SyncInput)
		before, after    pair
		rotating, signed bool
	}{
		"no rotation":                     {phase: pending, before: pair{previous}, after: pair{previous}},
		"no rotation and no Secret":       {phase: pending},
		"already prepared":                {phase: preparing, before: pair{previous, next}, after: pair{previous, next}, rotating: true},
		"the Secret was lost":             {phase: restarting, after: pair{previous, next}, rotating: true},
		"the Secret was reverted":         {phase: restarting, before: pair{older}, after: pair{previous, next}, rotating: true},
		"commit":                          {phase: cleaningUp, before: pair{previous, next}, after: pair{next}, signed: true},
		"lost before the commit":          {phase: cleaningUp, after: pair{next}, signed: true},
		"changed after the commit":        {phase: cleaningUp, before: pair{older}, after: pair{older}},
		"from a backup of this rotation":  {phase: completed, before: pair{previous, next}, after: pair{next}, signed: true},
		"from a backup of an earlier one": {phase: completed, before: pair{older, previous}, after: pair{older}},
		"cancel":                          {phase: canceled, before: pair{previous, next}, after: pair{previous}, signed: true},
		"the record was lost":             {phase: pending, before: pair{previous, next}, after: pair{previous, next}, rotating: true},
		"the commit waits for the CAs": {
			phase: cleaningUp, change: func(in *SyncInput) { in.ServerCA = certs.KeyPair{} },
			before: pair{previous, next}, after: pair{previous, next}, rotating: true,
		},
		"a restore of an old snapshot": {phase: completed, change: switched(next, previous), before: pair{next}, after: pair{oldServer}},
		"that restore was canceled":    {phase: completed, change: switched(next, nil), before: pair{oldServer}, after: pair{next}},
		"the user chose the token for a restore": {
			phase: restarting, change: func(in *SyncInput) { in.Restoring = true }, before: pair{older, next}, after: pair{older, next},
		},
	} {
		t.Run(name, func(t *testing.T) {
			in := newSyncInput(t, recordIn(tc.phase), tc.before[0], tc.before[1])
			if tc.change != nil {
				tc.change(&in)
			}
			secrets, key := Sync(t.Context(), in), client.ObjectKeyFromObject(in.Cluster)
			require.NoError(t, secrets.Err)
			assert.Equal(t, tc.rotating, secrets.Rotating)

			stored, err := token.ReadSecret(t.Context(), in.Client, key)
			require.NoError(t, err)
			assert.Equal(t, tc.after, pair{stored.Current, stored.Next})
			assert.Equal(t, tc.after, pair{secrets.Current, secrets.Next})
			_, err = token.Lookup(t.Context(), in.Client, key, in.ServerCA)
			assert.Equal(t, tc.signed, err == nil, "%v", err)
		})
	}
}

func TestSync_BypassesTheCacheOnlyDuringARotation(t *testing.T) {
	in := newSyncInput(t, recordIn(completed), next, nil)
	live := in.APIReader
	in.APIReader = nil
	assert.Equal(t, next, Sync(t.Context(), in).Current)

	in = newSyncInput(t, recordIn(cleaningUp), previous, next)
	in.APIReader = live
	secrets := Sync(t.Context(), in)
	require.NoError(t, secrets.Err)
	assert.Nil(t, secrets.Next)
	stale, err := token.ReadSecret(t.Context(), in.Client, client.ObjectKeyFromObject(in.Cluster))
	require.NoError(t, err)
	assert.NotNil(t, stale.Next, "the stale Secret was not committed a second time")
}

func TestSync_LeavesTheSecretOfAUserUnchanged(t *testing.T) {
	in := newSyncInput(t, recordIn(restarting), nil, nil)
	secret := &corev1.Secret{Namespace: "ns", Name: "c1-token", Data: map[string][]byte{"value": []byte(older.Server)}}
	require.NoError(t, in.Client.Create(t.Context(), secret))
	secrets := Sync(t.Context(), in)
	require.NoError(t, secrets.Err)
	assert.Equal(t, older.Server, secrets.Current.Server)

	users := func(in *Input) { in.Secrets = &secrets }
	runPlans(t, map[string]planCase{
		"before a rotation": {in: inputIn(pending, users), phase: refused, message: controlplanev1.ManagedLabel},
		"while staging":     {in: inputIn(staging, users), phase: canceling},
		"while restarting":  {in: inputIn(restarting, users), phase: restarting, message: controlplanev1.ManagedLabel},
	})
}
