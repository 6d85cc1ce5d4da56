package controllers

import (
	"context"
	"testing"

	"github.com/stretchr/testify/assert"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/workload"
)

// proxyRecorder is a workload cluster that records the deletion of the etcd proxy.
type proxyRecorder struct {
	workload.Cluster
	deleted bool
}

func (c *proxyRecorder) DeleteEtcdProxy(context.Context) error {
	c.deleted = true
	return nil
}

// deletesEtcdProxy reports whether releasing a Machine deletes the etcd proxy.
func deletesEtcdProxy(t *testing.T, s *scope, released string) bool {
	t.Helper()
	cluster := &proxyRecorder{}
	s.remote = cluster
	deleteEtcdProxy(t.Context(), s, s.Machines[released])
	return cluster.deleted
}

func TestDeleteEtcdProxy_OnlyWithTheLastServerOfClusterAPIK3s(t *testing.T) {
	for name, tc := range map[string]struct {
		takenOver []string
		released  string
		want      bool
	}{
		"the last taken-over server is released": {takenOver: []string{"m0"}, released: "m0", want: true},
		"another taken-over server remains":      {takenOver: []string{"m0", "m1"}, released: "m0"},
		"a server of this operator is released":  {takenOver: []string{"m0"}, released: "m1"},
		"the cluster was not taken over":         {released: "m0"},
	} {
		t.Run(name, func(t *testing.T) {
			s := testScope(3)
			for _, config := range s.Configs {
				config.Annotations = map[string]string{bootstrapv1.BootstrapRoleAnnotation: bootstrapv1.RoleJoin}
			}
			for _, machine := range tc.takenOver {
				s.Configs[machine].Annotations = nil
			}
			assert.Equal(t, tc.want, deletesEtcdProxy(t, s, tc.released))
		})
	}
}
