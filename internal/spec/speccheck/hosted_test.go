package speccheck

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/spec/clusternetwork"
)

func TestHostedCheck_ComparesPathsWithThePod(t *testing.T) {
	for args, want := range map[string]struct{ errors, warnings int }{
		"audit-policy-file=/config/files/audit.yaml audit-log-path=-":  {},
		"audit-log-path=/var/log/a --audit-log-path=/tmp/a":            {},
		"oidc-ca-file=/var/lib/rancher/k3s/server/tls/server-ca.crt":   {},
		"audit-policy-file=/etc/kubernetes/audit.yaml":                 {errors: 1},
		"audit-policy-file=audit.yaml":                                 {errors: 1},
		"authentication-config=/config/files/missing.yaml":             {errors: 1},
		"audit-log-path=/config/files/a.log":                           {errors: 1},
		"encryption-provider-config=/injected/by/a/webhook.yaml":       {warnings: 1},
		"authorization-webhook-config-file=/config/files/missing.yaml": {warnings: 1},
	} {
		spec := &controlplanev1.KThreesHostedControlPlaneSpec{}
		spec.Files = []controlplanev1.HostedFile{{Name: "audit.yaml", Content: "{apiVersion: audit.k8s.io/v1, kind: Policy}"}}
		spec.ServerConfig.KubeAPIServerArg = strings.Fields(args)
		result := Hosted{Spec: HostedSpec(spec, clusternetwork.Network{}), Version: "v1.36.3+k3s1"}.Check(nil)
		assert.Len(t, result.Errors, want.errors, args)
		assert.Len(t, result.Warnings, want.warnings, args)
	}
}
