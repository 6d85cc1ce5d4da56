package token_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/pkg/token"
)

func TestIsSupplied_NoticesATokenThatReplacedTheGeneratedOne(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	_, err := f.reconcile()
	require.NoError(t, err)
	supplied, err := token.IsSupplied(t.Context(), f.Keeper)
	require.NoError(t, err)
	require.False(t, supplied)

	secret := f.read(t)
	secret.Data["value"] = []byte(oldToken)
	require.NoError(t, env.Client.Update(t.Context(), secret))
	supplied, err = token.IsSupplied(t.Context(), f.Keeper)
	require.NoError(t, err)
	require.True(t, supplied)
}
