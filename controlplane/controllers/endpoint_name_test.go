package controllers

import (
	"testing"

	"github.com/stretchr/testify/assert"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

func TestDecide_ReplacesNoServerWhileCertificatesLackTheEndpoint(t *testing.T) {
	for _, surge := range []int32{0, 1} {
		s := testScope(3)
		s.ControlPlane.Spec.Version = "v1.36.4+k3s1"
		s.ControlPlane.Spec.Rollout.Strategy.RollingUpdate.MaxSurge = new(intstr.FromInt32(surge))
		s.workload.LacksEndpointName = true
		p := decide(s)
		assert.Nil(t, p.create)
		assert.Nil(t, p.delete)
		assert.Contains(t, waitMessages(p), "add 10.0.0.1 to spec.kthreesConfigSpec.serverConfig.tlsSan")
		c := s.credentialsReport().CertificatesCondition()
		assert.Equal(t, metav1.ConditionFalse, c.Status)
		assert.Equal(t, controlplanev1.EndpointNotInCertificatesReason, c.Reason)
	}
}
