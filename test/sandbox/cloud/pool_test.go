package cloud

import (
	"net/netip"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestPool_ReusesAnAddressOnlyOnRequest(t *testing.T) {
	pool := NewPool(netip.MustParsePrefix("10.0.0.0/29"), netip.MustParseAddr("10.0.0.5"))
	acquire := func(requested, want string) {
		t.Helper()
		address, err := pool.acquire(requested)
		require.NoError(t, err)
		require.Equal(t, want, address.String())
	}
	acquire("10.0.0.6", "10.0.0.6")
	acquire("", "10.0.0.5")
	pool.release(netip.MustParseAddr("10.0.0.5"))
	acquire("", "10.0.0.7")
	acquire("10.0.0.5", "10.0.0.5")

	_, err := pool.acquire("10.0.0.5")
	require.EqualError(t, err, "address 10.0.0.5 belongs to a different Service")
	_, err = pool.acquire("")
	require.EqualError(t, err, "address 10.0.0.8 is not in the pool 10.0.0.0/29")
}
