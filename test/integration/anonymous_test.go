package integration

import (
	"testing"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

func TestToken_IsRecognizedAsRejectedWithAnonymousAuthOnAndOff(t *testing.T) {
	t.Parallel()
	for name, args := range map[string][]string{"on": {anonymousAuth}, "off": nil} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newFixture(t)
			s.change(func(cp *controlplanev1.KThreesControlPlane) {
				cp.Spec.KThreesConfigSpec.ServerConfig.KubeAPIServerArg = args
			})
			s.startManager(managerSettings{})
			s.awaitSettled(1, 0)
			s.remember()

			for _, key := range []string{"value", "agent-token"} {
				s.setTokenKey(key, "mistyped")
				s.awaitReason(controlplanev1.TokenAvailableCondition, controlplanev1.TokenDriftedReason)
				s.setTokenKey(key, string(s.secrets[s.name+"-token"][key]))
				s.awaitSettled(1, 0)
			}
			s.requireSecretsKept()
		})
	}
}
