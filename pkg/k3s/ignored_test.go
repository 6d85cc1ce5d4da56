package k3s

import (
	"cmp"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestWithoutIgnored_SuggestsTheClosestKnownName(t *testing.T) {
	for name, tc := range map[string]struct {
		config, kept Config
		version      string
		says         []string
	}{
		"all known": {
			config: Config{"snapshotter": "native", "disable": []string{"traefik"}},
			kept:   Config{"snapshotter": "native", "disable": []string{"traefik"}},
		},
		"a misspelled setting": {
			config: Config{"snapshoter": "native", "debug": true}, kept: Config{"debug": true},
			says: []string{"extraConfig: K3s has no setting snapshoter (did you mean snapshotter?)"},
		},
		"a setting that has a field": {
			config: Config{"node-labels": "a=b"}, kept: Config{},
			says: []string{"extraConfig: K3s has no setting node-labels (did you mean agentConfig.nodeLabels?)"},
		},
		"nothing like it": {
			config: Config{"turbo": true}, kept: Config{}, says: []string{"extraConfig: K3s has no setting turbo"},
		},
		"maybe a setting of a K3s that is newer than the table": {
			config: Config{"turbo": true}, kept: Config{"turbo": true}, version: "v1.38.0+k3s1",
		},
		"a setting of a newer K3s": {
			config: Config{"write-kubeconfig-name": "a"}, kept: Config{}, version: "v1.36.9+k3s1",
			says: []string{"extraConfig: K3s v1.36.9+k3s1 has no setting write-kubeconfig-name, which was added in v1.37.0+k3s1"},
		},
		"a field for a newer K3s": {
			config: Config{"etcd-s3-retention": int64(9)}, kept: Config{}, version: "v1.33.3+k3s1",
			says: []string{"serverConfig.etcdSnapshots.s3.retention: K3s v1.33.3+k3s1 has no setting etcd-s3-retention, which was added in v1.32.8+k3s1, v1.33.4+k3s1"},
		},
		"a setting of a later patch release": {
			config: Config{"helm-controller-arg": []string{"a=b"}}, kept: Config{}, version: "v1.35.6+k3s1",
			says: []string{
				"extraConfig: K3s v1.35.6+k3s1 has no setting helm-controller-arg, which was added in v1.33.13+k3s2, v1.34.10+k3s1, v1.35.7+k3s1, v1.36.3+k3s1",
			},
		},
		"a misspelled component": {
			config: Config{"disable": []string{"trafik, servicelb", "coredns"}}, kept: Config{"disable": []string{"servicelb", "coredns"}},
			says: []string{"disableComponents: K3s has no component trafik (did you mean traefik?)"},
		},
		"a manifest of the user's": {
			config: Config{"disable": []string{"traefik-config", "cni"}}, kept: Config{"disable": []string{"traefik-config", "cni"}},
		},
	} {
		t.Run(name, func(t *testing.T) {
			kept, ignored := tc.config.WithoutIgnored(cmp.Or(tc.version, "v1.36.3+k3s1"))
			require.Equal(t, tc.kept, kept)
			require.Equal(t, tc.says, ignored)
		})
	}
}

func TestKey_ExistsOnlyInReleasesThatAddedIt(t *testing.T) {
	restrictions, found := ServerKey("etcd-snapshot-restrictions")
	require.True(t, found)
	for version, want := range map[string]bool{
		"v1.33.99+k3s1": false, "v1.35.9+k3s1": false, "v1.35.10+k3s1": true, "v1.36.5+k3s2": false, "v1.36.7+k3s1": true,
		"v1.37.1+k3s1": false, "v1.37.2+k3s1": true, "v1.38.0+k3s1": true,
	} {
		require.Equal(t, want, restrictions.existsIn(version), version)
	}
}

func TestEditDistance(t *testing.T) {
	for pair, want := range map[[2]string]int{
		{"", ""}: 0, {"", "abc"}: 3, {"abc", "abc"}: 0, {"abc", "axc"}: 1, {"abc", "ac"}: 1, {"kitten", "sitting"}: 3,
	} {
		require.Equal(t, want, editDistance(pair[0], pair[1]), pair)
		require.Equal(t, want, editDistance(pair[1], pair[0]), pair)
	}
}
