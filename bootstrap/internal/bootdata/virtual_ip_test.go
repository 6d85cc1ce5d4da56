package bootdata

import (
	"testing"

	"github.com/stretchr/testify/assert"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/test/taskhost"
)

func TestPlan_OnlyServersWithKubeVIPHandOverAndPinTheirAddress(t *testing.T) {
	withKubeVIP := func(role Role) Machine {
		m := testMachine(role)
		m.specFiles = []bootstrapv1.File{{Path: "/var/lib/rancher/k3s/agent/pod-manifests/kube-vip.yaml"}}
		return m
	}
	for _, role := range []Role{FirstServer, JoiningServer, RestoredServer} {
		got := planOf(t, withKubeVIP(role))
		assert.Equal(t, "[Service]\nExecStop=-/bin/sh "+handOverPath+" /var/lib/rancher/k3s\n", contentOf(t, got, handOverDropInPath), role)
		assert.Equal(t, string(handOverScript), contentOf(t, got, handOverPath), role)
		assert.Equal(t, string(nodeIPScript), contentOf(t, got, nodeIPPath), role)
	}
	for _, m := range []Machine{withKubeVIP(Worker), testMachine(JoiningServer)} {
		assert.Nil(t, fileAt(planOf(t, m), handOverDropInPath), m.Role)
		assert.Nil(t, fileAt(planOf(t, m), nodeIPPath), m.Role)
	}
}

func TestHandOverScript_DoesNothingAfterK3sHasExited(t *testing.T) {
	t.Parallel()
	h := taskhost.New(t)
	h.RecordHandOvers()
	h.Write(handOverPath, string(handOverScript))
	h.Run("sh", handOverPath, taskhost.DataDir)
	assert.Empty(t, h.Read(taskhost.Starts))
	h.Run("env", "MAINPID=1", "sh", handOverPath, taskhost.DataDir)
	assert.Equal(t, taskhost.HandOver+"\n", h.Read(taskhost.Starts))
}
