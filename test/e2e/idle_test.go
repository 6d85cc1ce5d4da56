//go:build e2e && fleet

package e2e

import (
	"context"
	"fmt"
	"maps"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// idle is how long the operator is observed.
const idle = 2 * time.Minute

// requireIdle watches the operator for two minutes while all clusters are settled. One of them is reconciled meanwhile,
// with nothing to do.
func (c *cluster) requireIdle() {
	c.t.Helper()
	c.awaitQuiet()

	from, keys, connections := time.Now(), c.metric("capk3s_keys_generated_total"), c.operatorConnections()
	c.awaitReconcile()
	opened := map[string]bool{}
	for end := from.Add(idle); time.Now().Before(end); time.Sleep(time.Second) {
		for connection := range c.operatorConnections() {
			if !connections[connection] {
				opened[connection] = true
			}
		}
	}
	assert.Empty(c.t, c.operatorRequests(from, "create", "update", "patch", "delete"), "write requests")
	assert.InDelta(c.t, keys, c.metric("capk3s_keys_generated_total"), 0, "keys")
	// A reconcile opens short-lived connections to the supervisor. A new one that stays open is a leak, or has replaced a watch's.
	c.eventually("the new connections are closed", func(context.Context) error {
		for connection := range c.operatorConnections() {
			if opened[connection] {
				return fmt.Errorf("connection %s is open", connection)
			}
		}
		return nil
	})
}

// awaitReconcile has the control plane reconciled without a reason, and waits until it was.
func (c *cluster) awaitReconcile() {
	c.t.Helper()
	reconciled := func() float64 {
		return c.metric(`controller_runtime_reconcile_total{controller="kthreescontrolplane"`)
	}
	before := reconciled()
	// Another value each time: a patch that changes nothing is no event.
	c.patch(c.controlPlane(), fmt.Sprintf(`{"metadata":{"annotations":{"test":%q}}}`, time.Now().Format(time.RFC3339Nano)))
	c.eventually("a reconcile", func(context.Context) error {
		if reconciled() == before {
			return fmt.Errorf("there was none")
		}
		return nil
	})
}

// operatorConnections are the operator's outgoing connections: local and remote address. Connections to its own
// metrics and probes aren't its doing.
func (c *cluster) operatorConnections() map[string]bool {
	c.t.Helper()
	connections := map[string]bool{}
	for _, pod := range c.at.Operator() {
		maps.Copy(connections, connectionsOf(c.t, pod.PID()))
	}
	return connections
}

func connectionsOf(t testing.TB, pid int) map[string]bool {
	t.Helper()
	inodes := map[string]bool{}
	links, err := os.ReadDir(fmt.Sprintf("/proc/%d/fd", pid))
	require.NoError(t, err)
	for _, link := range links {
		// A descriptor that was closed meanwhile has no target.
		target, _ := os.Readlink(fmt.Sprintf("/proc/%d/fd/%s", pid, link.Name()))
		if inode, ok := strings.CutPrefix(target, "socket:["); ok {
			inodes[strings.TrimSuffix(inode, "]")] = true
		}
	}
	connections := map[string]bool{}
	for _, table := range []string{"tcp", "tcp6"} {
		content, err := os.ReadFile(fmt.Sprintf("/proc/%d/net/%s", pid, table))
		require.NoError(t, err)
		for _, line := range strings.Split(string(content), "\n")[1:] {
			fields := strings.Fields(line)
			// 01 is an established connection; 6443 is the port of every API server and supervisor here.
			if len(fields) > 9 && fields[3] == "01" && inodes[fields[9]] && strings.HasSuffix(fields[2], fmt.Sprintf(":%04X", 6443)) {
				connections[fields[1]+">"+fields[2]] = true
			}
		}
	}
	return connections
}
