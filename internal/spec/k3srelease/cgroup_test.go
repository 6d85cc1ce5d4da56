package k3srelease

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
)

func TestBeginsToNeedCgroupV2_UnlessTheSpecAllowsV1(t *testing.T) {
	for text, want := range map[string]bool{
		`{}`: true,
		`agentConfig: {kubeletConfiguration: {failCgroupV1: true}}`:  true,
		`agentConfig: {kubeletConfiguration: {failCgroupV1: false}}`: false,
		`agentConfig: {kubeletArgs: [fail-cgroupv1=false]}`:          false,
		`files: [{path: /a, content: '{"failCgroupV1": false}'}]`:    false,
	} {
		spec := &bootstrapv1.KThreesConfigSpec{}
		require.NoError(t, yaml.UnmarshalStrict([]byte(text), spec))
		assert.Equal(t, want, BeginsToNeedCgroupV2("v1.34.12+k3s1", "v1.35.9+k3s1", spec), text)
	}
	assert.False(t, BeginsToNeedCgroupV2("v1.35.9+k3s1", "v1.36.5+k3s1", nil))
	assert.False(t, BeginsToNeedCgroupV2("v1.33.13+k3s1", "v1.34.12+k3s1", nil))
}
