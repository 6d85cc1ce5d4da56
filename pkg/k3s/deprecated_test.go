package k3s

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestDefaultDataDir_IsTheDataDirOfAnEmptyConfig(t *testing.T) {
	assert.Equal(t, Config{}.DataDir(), DefaultDataDir)
}
