//go:build linux

package machine_test

import (
	"testing"

	"github.com/capk3s/capk3s/test/sandbox/systemdcases"
)

func TestServiceManager_BehavesLikeSystemd(t *testing.T) {
	m := boot(t.Context(), t, newHost(t), "systemd", userData)
	systemdcases.Run(t, func(script string) (string, error) { return m.Exec(t.Context(), "sh", "-c", script) })
}
