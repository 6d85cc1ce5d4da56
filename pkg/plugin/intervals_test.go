package plugin

import (
	"time"

	"github.com/capk3s/capk3s/pkg/plugin/internal/tokens"
)

// Each test of "token rotate" needs several polls, so a short interval saves most of their time.
func init() { tokens.RotationPollInterval = 20 * time.Millisecond }
