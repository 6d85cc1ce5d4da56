package controllers

import (
	"testing"

	"github.com/stretchr/testify/assert"
	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
)

func TestDecide_ExternalDatastoreKeepsWorkingServerWhileAnotherIsDown(t *testing.T) {
	for name, tc := range map[string]struct {
		change func(*scope)
		want   string
	}{
		"all others are ready":              {change: func(*scope) {}, want: "m0"},
		"another server is dead":            {change: func(s *scope) { kill(s, "m1") }, want: "m1"},
		"the last replacement never joined": {change: func(s *scope) { neverJoined(s, "m2"); markUnhealthy(s, "m2") }, want: "m2"},
		"another server has just gone down": {change: func(s *scope) { setNode(s, "m1", corev1.NodeReady, corev1.ConditionUnknown) }},
	} {
		t.Run(name, func(t *testing.T) {
			s := testScope(3)
			markUnhealthy(s, "m0").Annotations[clusterv1.RemediateMachineAnnotation] = ""
			tc.change(s)
			useDatabase(s)
			deleted := ""
			if p := decide(s); p.delete != nil {
				deleted = p.delete.Name
			}
			assert.Equal(t, tc.want, deleted)
		})
	}
}
