package nodetask

import (
	"testing"

	"github.com/stretchr/testify/assert"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/k3s"
)

const version = "v1.36.3+k3s1"

func pinned(version string) controlplanev1.NodeTasksSpec {
	return controlplanev1.NodeTasksSpec{ImageDigests: &[]controlplanev1.ImageDigest{{Version: version, Digest: "sha256:ab"}}}
}

func TestImage_UsesTheRegistryOnlyForTheDefaultRepository(t *testing.T) {
	t.Parallel()
	registry := k3s.Config{"system-default-registry": "example.com:5000"}
	assert.Equal(t, "rancher/k3s-upgrade:v1.36.3-k3s1", Image(pinned("v1.36.2+k3s1"), nil, version))
	assert.Equal(t, "example.com:5000/rancher/k3s-upgrade:v1.36.3-k3s1@sha256:ab", Image(pinned(version), registry, version))
	assert.Equal(t, "example.org/task:v1.36.3-k3s1", Image(controlplanev1.NodeTasksSpec{ImageRepository: "example.org/task"}, registry, version))
}

func TestWaitForDigest_OnlyWhileNodesCanServeTheTag(t *testing.T) {
	t.Parallel()
	embedded, private := k3s.Config{"embedded-registry": true}, controlplanev1.NodeTasksSpec{ImageRepository: "example.com:5000/task"}
	for name, tc := range map[string]struct {
		spec       controlplanev1.NodeTasksSpec
		server     k3s.Config
		registries string
		waits      bool
	}{
		"no embedded registry":          {registries: "mirrors: {docker.io: }"},
		"mirrored":                      {server: embedded, registries: "mirrors: {docker.io: }", waits: true},
		"mirrored with an endpoint":     {spec: private, server: embedded, registries: "mirrors: {'example.com:5000': {endpoint: [x]}}", waits: true},
		"all registries are mirrored":   {spec: private, server: embedded, registries: "mirrors: {'*': }", waits: true},
		"unknown registries file":       {server: embedded, waits: true},
		"other registries are mirrored": {spec: private, server: embedded, registries: "mirrors: {docker.io: {endpoint: [x]}}"},
		"pinned":                        {spec: pinned(version), server: embedded},
		"a different version is pinned": {spec: pinned("v1.36.2+k3s1"), server: embedded, waits: true},
	} {
		message := WaitForDigest(tc.spec, tc.server, version, bootstrapv1.RegistriesSpec{Content: tc.registries})
		assert.Equal(t, tc.waits, message != "", name)
	}
}
