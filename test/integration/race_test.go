package integration

import (
	"context"
	"fmt"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	bootstrapcontrollers "github.com/capk3s/capk3s/bootstrap/controllers"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/clustersecret"
	"github.com/capk3s/capk3s/pkg/token"
	"github.com/capk3s/capk3s/test/envtest"
	"github.com/capk3s/capk3s/test/totals"
)

// crowd is how many KThreesConfigs of one cluster are reconciled at once.
const crowd = 50

// There is one token, and one set of CAs, whoever was first, and every machine gets them: among many configs, an
// operator that doesn't know yet that it leads no more, and a user.
func TestRaces(t *testing.T) {
	t.Parallel()
	var races, users atomic.Int64
	t.Run("races", func(t *testing.T) {
		t.Run("many configs while the token is made", func(t *testing.T) {
			t.Parallel()
			s := newRace(t, crowd)
			configs := list(s, &bootstrapv1.KThreesConfigList{}).Items
			s.pause(false)
			s.awaitSecrets(1)
			var all sync.WaitGroup
			for _, config := range configs {
				all.Go(func() { s.reconcileConfig(client.ObjectKeyFromObject(&config)) })
			}
			all.Go(s.keepAsAFormerLeader)
			all.Wait()
			s.requireOneToken(crowd, false)
			races.Add(1)
		})
		for i := range 3 * thoroughness(t) {
			secrets := len(keptSuffixes) - 1 - i%3
			t.Run(fmt.Sprintf("a user makes the token when %d other Secrets are there, %d", secrets, i), func(t *testing.T) {
				t.Parallel()
				s := newRace(t, 1)
				s.pause(false)
				var other sync.WaitGroup
				other.Go(s.keepAsAFormerLeader)
				s.awaitSecrets(secrets)
				won := s.createToken()
				other.Wait()
				s.requireOneToken(1, won)
				races.Add(1)
				if won {
					users.Add(1)
				}
			})
		}
	})
	totals.Print("races run", "%d, of which a user won %d", races.Load(), users.Load())
}

// The races above end either way. Here a competitor acts exactly before or after the operator's request that creates the
// token, so each order occurs in every run.
func TestRaces_InEachOrder(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		// before and after are the competitor's steps. They report whether the user's token was stored.
		before, after func(*fixture) bool
		wantStatus    int
		wantUser      bool
	}{
		"the user is first":            {before: (*fixture).createToken, wantStatus: http.StatusConflict, wantUser: true},
		"the operator is first":        {after: (*fixture).createToken, wantStatus: http.StatusCreated},
		"the previous leader is first": {before: func(s *fixture) bool { s.keepAsAFormerLeader(); return false }, wantStatus: http.StatusConflict},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newFixture(t)
			s.addWorker(s.name + "-w0")
			gate := newCreateGate(t.Context(), token.SecretName(s.name))
			s.startManager(managerSettings{wrap: gate.wrap})

			gate.awaitRequest(t)
			byUser := tc.before != nil && tc.before(s)
			require.Equal(t, tc.wantStatus, gate.open(), "the response to the operator's request")
			byUser = byUser || tc.after != nil && tc.after(s)

			require.Equal(t, tc.wantUser, byUser)
			s.requireOneToken(1, byUser)
		})
	}
}

// newRace is a paused cluster with workers that wait for it.
func newRace(t *testing.T, workers int) *fixture {
	t.Helper()
	s := newManagedFixture(t, func(c *clusterv1.Cluster) { c.Spec.Paused = new(true) })
	for i := range workers {
		s.addWorker(fmt.Sprintf("%s-w%d", s.name, i))
	}
	return s
}

// awaitSecrets waits for so many Secrets of the cluster's control plane, which makes the token last.
func (s *fixture) awaitSecrets(n int) {
	s.Helper()
	require.Eventually(s, func() bool { return len(s.readSecrets()) >= n }, patience, time.Millisecond)
}

// reconcileConfig reconciles a config some times, besides the operators that do.
func (s *fixture) reconcileConfig(key client.ObjectKey) {
	r := &bootstrapcontrollers.Reconciler{Client: s.env.Client, APIReader: s.env.Client, Recorder: &recorder{sink: spoken}}
	for range 3 {
		if _, err := r.Reconcile(background, ctrl.Request{NamespacedName: key}); err != nil {
			spoken.add(err.Error())
		}
	}
}

// keepAsAFormerLeader looks after the Secrets until all of them are there, besides the operator that does.
func (s *fixture) keepAsAFormerLeader() {
	ctx, recorder := background, &recorder{sink: spoken}
	cluster := &clusterv1.Cluster{ObjectMeta: s.meta()}
	s.env.Refresh(s, cluster)
	keeper := clustersecret.Keeper{
		Client: s.env.Client, APIReader: s.env.Client, Recorder: recorder, Cluster: cluster, ControlPlane: s.controlPlane(), Now: time.Now(),
	}
	for len(s.readSecrets()) < len(keptSuffixes) {
		certificates, err := certs.Reconcile(ctx, certs.Input{
			Keeper:  keeper,
			Recover: func(context.Context) (map[certs.Purpose]certs.KeyPair, error) { return nil, nil },
		})
		if err != nil {
			spoken.add(err.Error())
		}
		in := token.Input{Keeper: keeper}
		if certificates != nil {
			in.ServerCA, _ = certificates.Pair(certs.ServerCA)
		}
		_, err = token.Reconcile(ctx, in)
		if err != nil {
			spoken.add(err.Error())
		}
	}
}

// createToken creates the token's Secret as a user does, and returns whether the user was first.
func (s *fixture) createToken() bool {
	s.Helper()
	cluster := &clusterv1.Cluster{ObjectMeta: s.meta()}
	err := s.env.Client.Create(background, envtest.Secret(cluster, token.SecretName(s.name), map[string]string{"value": usersToken}))
	if apierrors.IsAlreadyExists(err) {
		return false
	}
	require.NoError(s, err)
	return true
}

const usersToken = "a-users-token-0123456789"

// requireOneToken waits for the cluster, and checks that its token was made once, by the user or by an operator.
func (s *fixture) requireOneToken(workers int, byUser bool) {
	s.Helper()
	s.awaitSettled(1, workers)
	s.remember()
	s.requireSecretsKept()
	made := strings.Count(spoken.read(), "Created the join token in Secret "+token.SecretName(s.name))
	secret := &corev1.Secret{ObjectMeta: s.metaOf(token.SecretName(s.name))}
	s.env.Refresh(s, secret)
	if byUser {
		require.Zero(s, made, "tokens that an operator made")
		require.True(s, string(secret.Data["value"]) == usersToken)
		return
	}
	require.Equal(s, 1, made, "tokens that the operators made")
}
