package plugin

import (
	"time"

	"github.com/capk3s/capk3s/plugin/internal/cli"
)

// Each test of a command that waits needs several polls, so a short interval saves most of their time.
func init() { cli.PollInterval = 20 * time.Millisecond }
