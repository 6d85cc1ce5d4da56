package controllers

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/test/envtest"
)

func TestReconcile_ServersBackdatePasswordsOnlyAfterARotation(t *testing.T) {
	t.Parallel()
	f := newFixture(t).complete().initialize()
	render := func(name, role string) userData {
		config := f.machine(name, role)
		f.mustReconcile(config)
		return f.requireData(config)
	}
	backdates := func(data userData) bool { return strings.Contains(data.all(), "backdate-passwords.conf") }
	server, worker := render("s1", bootstrapv1.RoleJoin), render("w1", "worker")
	assert.False(t, backdates(server))

	current := k3s.TokenHash(serverToken)
	history := envtest.Secret(f.cluster, "c-snapshot-tokens", map[string]string{
		"current": current, current: serverToken, current + ".agent-token": agentToken,
	})
	env.Create(t, history)
	assert.Equal(t, server.raw, render("s2", bootstrapv1.RoleJoin).raw, "with one token in the history")

	f.update(history, func() { history.Data[k3s.TokenHash("previous")] = []byte("previous") })
	assert.True(t, backdates(render("s3", bootstrapv1.RoleJoin)))
	assert.Equal(t, worker.raw, render("w2", "worker").raw)
}
