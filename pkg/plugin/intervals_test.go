package plugin

import "time"

// Each test of "token rotate" needs several polls, so a short interval saves most of their time.
func init() { rotationPollInterval = 20 * time.Millisecond }
