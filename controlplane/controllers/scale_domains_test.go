package controllers

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
)

func TestDecide_SpreadsServersOverFailureDomains(t *testing.T) {
	domain := func(name string, servers bool) clusterv1.FailureDomain {
		return clusterv1.FailureDomain{Name: name, ControlPlane: new(servers)}
	}
	cases := []struct {
		name    string
		domains []clusterv1.FailureDomain
		servers []string
		change  func(*scope)
		want    []string
	}{
		{name: "no failure domains", servers: []string{""}, want: []string{""}},
		{name: "the first server", domains: []clusterv1.FailureDomain{domain("a", false), domain("b", true)}, want: []string{"b"}},
		{
			name:    "the emptiest domain",
			domains: []clusterv1.FailureDomain{domain("a", true), domain("b", true), domain("c", true)},
			servers: []string{"a", "c"},
			want:    []string{"b"},
		},
		{
			name:    "a worker-only domain is skipped",
			domains: []clusterv1.FailureDomain{domain("a", true), domain("b", false)},
			servers: []string{"a"},
			want:    []string{"a"},
		},
		{name: "a withdrawn domain is skipped", domains: []clusterv1.FailureDomain{domain("a", true)}, servers: []string{"gone"}, want: []string{"a"}},
		{
			name: "outdated servers don't count", domains: []clusterv1.FailureDomain{domain("a", true), domain("b", true)}, servers: []string{"a", "b", "b"},
			change: func(s *scope) {
				for _, name := range []string{"m1", "m2"} {
					s.Machines[name].Spec.Version = "v1.35.1+k3s1"
				}
			}, want: []string{"b"},
		},
	}
	for _, tc := range cases {
		t.Run(tc.name, func(t *testing.T) {
			s := testScope(len(tc.servers))
			s.ControlPlane.Spec.Replicas = new(int32(5))
			s.Cluster.Status.FailureDomains = tc.domains
			for i, name := range tc.servers {
				s.Machines[fmt.Sprintf("m%d", i)].Spec.FailureDomain = name
			}
			if tc.change != nil {
				tc.change(s)
			}
			p := decide(s)
			require.NotNil(t, p.create, waitMessages(p))
			assert.Contains(t, tc.want, p.create.FailureDomain)
		})
	}
}
