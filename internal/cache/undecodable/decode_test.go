package undecodable

import (
	"testing"

	"github.com/stretchr/testify/assert"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

func TestDecode_RefusesAQuantityWithAHugeExponent(t *testing.T) {
	for quantity, valid := range map[string]bool{`"1e9"`: true, `"1e-0000003"`: true, `1000000000`: true, `"1e-999999999"`: false, `"1E999999999"`: false} {
		err := Decode([]byte(`{"spec":{"resources":{"limits":{"memory":`+quantity+`}}}}`), &controlplanev1.KThreesHostedControlPlane{})
		assert.Equal(t, valid, err == nil, "%s: %v", quantity, err)
	}
}
