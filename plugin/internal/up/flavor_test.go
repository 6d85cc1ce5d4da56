package up

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestUp_UsesOrNamesEachVariableOfTheFlavor(t *testing.T) {
	s := newSite(t, 3)
	t.Setenv(endpointVariable, "192.0.2.20\r")
	t.Setenv(versionVariable, "v1.35.9+k3s1")
	t.Setenv(virtualIPVariable, "False")
	t.Setenv("WORKER_MACHINE_COUNT", "2")
	output := s.up("--dry-run --servers pi1,pi2,pi3")
	wanted := []string{"host: 192.0.2.20\n", "version: v1.35.9+k3s1\n", `[ "false" = false ]`, "replicas: 3\n", "the variable WORKER_MACHINE_COUNT is ignored"}
	for _, want := range wanted {
		assert.Contains(t, output, want)
	}
	assert.Equal(t, 1, strings.Count(output, "is ignored"))

	output = s.up("--dry-run --servers pi1 --endpoint 192.0.2.10")
	assert.Contains(t, output, "host: 192.0.2.10\n")
	assert.Contains(t, output, "the variable CONTROL_PLANE_ENDPOINT_IP is ignored")
	assert.Contains(t, s.refuse(s.editManifest(`"true" = false`, `"False" = false`)+"--servers pi1"), "VIRTUAL_IP=False, which counts as true")
	assert.Contains(t, s.refuse("--dry-run"), "--servers is missing")

	t.Setenv(virtualIPVariable, "maybe")
	assert.Contains(t, s.refuse("--servers pi1"), "the variable VIRTUAL_IP must be true or false")
	t.Setenv(virtualIPVariable, "true")
	assert.Contains(t, s.refuse("--servers pi1 --endpoint api.example"), "kube-vip needs an IP address")
	t.Setenv(versionVariable, "v1.35.9")
	assert.Contains(t, s.refuse("--servers pi1"), "the variable KUBERNETES_VERSION is invalid")
}
