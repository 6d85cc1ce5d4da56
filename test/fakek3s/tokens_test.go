package fakek3s_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/test/fakek3s"
	"github.com/capk3s/capk3s/test/k3scases"
)

func TestToken_OtherServersKeepThePreviousToken(t *testing.T) {
	f := newFixture(t)
	require.NoError(t, f.Join(fakek3s.Config{Name: "s2", Token: "abc"}))
	rotate := func(token string) int {
		return asServer.Do(t, "PUT", f.url+"/v1-k3s/token", `{"newToken":"`+token+`"}`).Code
	}
	require.Equal(t, 200, rotate("def"))
	f.Kill(f.Running()[0])

	assert.ErrorContains(t, f.ReplaceCAs(nil, false), "encrypted with different token")
	assert.Equal(t, 200, rotate("def"))
	assert.NoError(t, f.ReplaceCAs(nil, false))
}

func TestToken_RotationRevertsPendingCAs(t *testing.T) {
	f := newFixture(t)
	ca := k3scases.NewCA(t, "new", &f.root)
	require.NoError(t, f.ReplaceCAs(fakek3s.Files{"server-ca.crt": ca.Cert, "server-ca.key": ca.Key}, false))
	require.NotEmpty(t, f.WithPreviousCAs())
	require.Equal(t, 200, asServer.Do(t, "PUT", f.url+"/v1-k3s/token", `{"newToken":"abc"}`).Code)
	assert.Empty(t, f.WithPreviousCAs())
}
