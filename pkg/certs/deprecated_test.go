package certs

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestKeyPair_DeprecatedMethodsAreRedacted(t *testing.T) {
	pair := KeyPair{Cert: []byte("certificate"), Key: []byte("key")}
	assert.Equal(t, redacted, pair.GoString())
	assert.Equal(t, redacted, pair.MarshalLog())
	assert.Equal(t, redacted, pair.LogValue().String())
}
