package k3s

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestCompare_OrdersReleases(t *testing.T) {
	ascending := []string{
		"",
		"latest",
		"v1.36.3",
		"v1.33.9+k3s1",
		"v1.36.3-alpha1+k3s1",
		"v1.36.3-rc2+k3s1",
		"v1.36.3-rc10+k3s1",
		"v1.36.3-rc10+k3s2",
		"v1.36.3+k3s1",
		"v1.36.3+k3s2",
		"v1.36.3+k3s10",
		"v1.36.10+k3s1",
		"v2.0.0+k3s1",
	}
	for i, a := range ascending {
		for j, b := range ascending {
			order := Compare(a, b)
			switch {
			case i < j:
				require.Negative(t, order, "%s before %s", a, b)
			case i > j:
				require.Positive(t, order, "%s after %s", a, b)
			default:
				require.Zero(t, order, a)
			}
		}
	}
}

func TestParseVersion_RejectsInvalidVersions(t *testing.T) {
	for _, s := range []string{
		"", "v1.36.3", "1.36.3+k3s1", "v1.36+k3s1", "v1.36.3+rke2r1", "v1.36.3+k3s", "v1.36.3+k3s1 ", "v1.36.3-k3s1",
		"v01.36.3+k3s1", "v1.36.3+k3s99999999999999999999", "latest", "v1.36.3+k3s1; reboot",
	} {
		_, err := ParseVersion(s)
		require.Error(t, err, s)
	}
}

func TestUpgradeThrough_NamesTheReleaseThatPreparesEtcd(t *testing.T) {
	for _, tc := range []struct{ from, to, through string }{
		{"v1.33.6+k3s1", "v1.34.3+k3s1", "v1.33.7+k3s3"},
		{"v1.33.7+k3s1", "v1.34.3+k3s1", "v1.33.7+k3s3"},
		{"v1.33.7+k3s3", "v1.34.3+k3s1", ""},
		{"v1.33.9+k3s1", "v1.34.3+k3s1", ""},
		{"v1.32.9+k3s1", "v1.34.3+k3s1", "v1.33.7+k3s3"},
		{"v1.33.6+k3s1", "v1.34.0-rc1+k3s1", "v1.33.7+k3s3"},
		{"v1.33.6+k3s1", "v1.33.7+k3s1", ""},
		{"v1.33.6+k3s1", "v1.33.8+k3s1", ""},
		{"v1.33.6+k3s1", "v1.33.9+k3s1", "v1.33.7+k3s3"},
		{"v1.33.6+k3s1", "v1.33.13+k3s1", "v1.33.7+k3s3"},
		{"v1.32.9+k3s1", "v1.33.13+k3s1", "v1.33.7+k3s3"},
		{"v1.33.7+k3s3", "v1.33.13+k3s1", ""},
		{"v1.34.1+k3s1", "v1.35.1+k3s1", ""},
		{"v1.35.1+k3s1", "v1.36.0+k3s1", ""},
		{"v1.36.1+k3s2", "v1.37.0+k3s1", "v1.36.2+k3s1"},
		{"v1.36.2+k3s1", "v1.37.0+k3s1", ""},
		{"v1.37.0+k3s1", "v1.38.0+k3s1", ""},
		{"v1.31.9+k3s1", "v1.32.1+k3s1", ""},
		{"", "v1.34.3+k3s1", ""},
	} {
		_, through := UpgradeThrough([]string{tc.from}, tc.to)
		require.Equal(t, tc.through, through, "%s to %s", tc.from, tc.to)
	}
}

func TestUpgradeThrough_LooksAtAllServers(t *testing.T) {
	from, through := UpgradeThrough([]string{"v1.33.6+k3s1", "v1.33.7+k3s3"}, "v1.34.3+k3s1")
	require.Equal(t, []string{"v1.33.6+k3s1", "v1.33.7+k3s3"}, []string{from, through})
	_, through = UpgradeThrough([]string{"v1.33.6+k3s1", "v1.34.1+k3s1"}, "v1.34.3+k3s1")
	require.Empty(t, through, "one has gone the way already")
	_, through = UpgradeThrough([]string{"v1.33.6+k3s1", "v1.33.13+k3s1"}, "v1.34.3+k3s1")
	require.Empty(t, through, "a server with etcd 3.6 has joined within 1.33")
	_, through = UpgradeThrough([]string{"v1.33.6+k3s1", "v1.33.8+k3s1"}, "v1.33.13+k3s1")
	require.Equal(t, "v1.33.8+k3s1", through, "the advice must not be a downgrade")
	_, through = UpgradeThrough([]string{"v1.33.6+k3s1", "v1.33.10+k3s1"}, "v1.33.10+k3s1")
	require.Empty(t, through, "a rollout that has begun can be finished")
}
