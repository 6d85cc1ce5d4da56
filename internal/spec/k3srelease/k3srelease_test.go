package k3srelease

import (
	"testing"

	"github.com/blang/semver/v4"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestWarnings(t *testing.T) {
	const (
		token, bundle, address = "worker's token", "key usage keyCertSign. It is broken. No node", "tlsSan"
		cgroups, gateway       = "cgroup v1", "Gateway API"
	)
	servers := func(settings map[string][]string) Nodes {
		return Nodes{Servers: true, Setting: func(name string) []string { return settings[name] }}
	}
	advertised := servers(map[string][]string{"advertise-address": {"192.0.2.1"}})
	defective := Nodes{Servers: true, CADefect: "It is broken"}
	for name, tc := range map[string]struct {
		nodes    Nodes
		from, to string
		want     []string
	}{
		"workers before the fix":      {Nodes{}, "v1.36.4+k3s1", "v1.36.4+k3s2", []string{token + ". K3s v1.36.5+k3s1 has the fix"}},
		"workers of 1.33":             {Nodes{}, "v1.33.13+k3s1", "v1.33.13+k3s1", []string{token + ". K3s v1.34.12+k3s1 has the fix"}},
		"workers with the fix":        {Nodes{}, "v1.36.4+k3s1", "v1.36.5+k3s1", nil},
		"a candidate with the fix":    {Nodes{}, "v1.36.4+k3s1", "v1.36.5-rc1+k3s1", nil},
		"workers that lose the fix":   {Nodes{}, "v1.34.12+k3s1", "v1.35.8+k3s1", []string{token, cgroups}},
		"workers with a single CA":    {Nodes{SingleCA: true}, "v1.36.3+k3s1", "v1.36.4+k3s1", nil},
		"a defective CA, old release": {defective, "v1.36.3+k3s1", "v1.36.4+k3s1", nil},
		"a defective CA, new release": {defective, "v1.36.4+k3s1", "v1.36.5+k3s1", []string{bundle}},
		"a defective CA, next minor":  {defective, "v1.35.8+k3s1", "v1.36.0+k3s1", nil},
		"a defective CA that works":   {defective, "v1.37.1+k3s1", "v1.38.0+k3s1", nil},
		"an advertised address":       {advertised, "v1.34.6+k3s1", "v1.34.10+k3s1", []string{"v1.34.11+k3s1 has the fix. Add serverConfig.advertiseAddress"}},
		"an advertised address, 1.33": {
			advertised,
			"v1.33.10+k3s1",
			"v1.33.13+k3s1",
			[]string{"that address. Add serverConfig.advertiseAddress to serverConfig." + address},
		},
		"an advertised address, fixed": {advertised, "v1.34.6+k3s1", "v1.34.11+k3s1", nil},
		"an address in tls-san": {
			servers(map[string][]string{"advertise-address": {"192.0.2.1"}, "tls-san": {"192.0.2.1"}}), "v1.34.6+k3s1", "v1.34.10+k3s1", nil,
		},
		"hosted servers":     {Nodes{Servers: true, Hosted: true}, "v1.34.12+k3s1", "v1.35.9+k3s1", nil},
		"the Gateway API":    {servers(nil), "v1.36.5+k3s1", "v1.37.2+k3s1", []string{gateway}},
		"its CRDs disabled":  {servers(map[string][]string{"disable": {"gateway-api-crd"}}), "v1.36.5+k3s1", "v1.37.2+k3s1", nil},
		"an earlier change":  {servers(nil), "v1.37.1+k3s1", "v1.37.2+k3s1", nil},
		"an unknown version": {Nodes{}, "", "", nil},
	} {
		t.Run(name, func(t *testing.T) {
			got := Warnings(tc.nodes, []string{tc.from}, tc.to, Problem, Advice, Change)
			require.Len(t, got, len(tc.want))
			for i, want := range tc.want {
				assert.Contains(t, got[i], want)
			}
		})
	}
}

func TestWarnings_HaveOnlyTheRequestedKinds(t *testing.T) {
	assert.Empty(t, Warnings(Nodes{}, nil, "v1.35.0+k3s1", Problem))
}

func TestFacts_AreComplete(t *testing.T) {
	for _, fact := range Facts {
		assert.NotEmpty(t, fact.Releases, fact.Effect)
		assert.NotEmpty(t, fact.Remedy, fact.Effect)
		assert.Equal(t, fact.Etcd == nil, fact.Kind != 0 && fact.Concerns != nil, fact.Effect)
		for _, r := range fact.Releases {
			for _, bound := range []string{r.From, r.Before} {
				_, err := semver.Parse(bound)
				assert.True(t, bound == "" || err == nil, "the bound %q of: %s", bound, fact.Effect)
			}
		}
	}
}
