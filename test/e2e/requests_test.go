//go:build e2e

package e2e

import (
	"bufio"
	"bytes"
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/stretchr/testify/require"
)

// settle is the time after which a cluster at rest has nothing left to do.
const settle = 30 * time.Second

// awaitQuiet waits until the operator has written nothing for a while.
func (c *cluster) awaitQuiet() {
	c.t.Helper()
	c.eventually("the operator to come to rest", func(context.Context) error {
		if writes := c.operatorRequests(time.Now().Add(-settle), "create", "update", "patch", "delete"); len(writes) > 0 {
			return fmt.Errorf("it still writes: %v", writes)
		}
		return nil
	})
}

// operatorRequests reads the audit log for the operator's requests since a time, as "verb resource/name". The lease of
// the active manager, which is renewed all the time, and what a reader of the metrics causes don't count.
func (c *cluster) operatorRequests(since time.Time, verbs ...string) []string {
	c.t.Helper()
	log, err := c.at.ReadAuditLog()
	require.NoError(c.t, err)
	users := map[string]bool{}
	for _, pod := range c.at.Operator() {
		users[pod.User] = true
	}
	var requests []string
	for _, request := range log {
		if users[request.User.Username] && request.Received.After(since) && slices.Contains(verbs, request.Verb) &&
			!slices.Contains([]string{"leases", "tokenreviews", "subjectaccessreviews"}, request.Object.Resource) {
			requests = append(requests, request.Verb+" "+request.Object.Resource+"/"+request.Object.Name)
		}
	}
	return requests
}

// metric reads one of the control plane provider's metrics, or with the begin of its labels some of its series: their
// sum; 0 when it has no value yet.
func (c *cluster) metric(name string) float64 {
	c.t.Helper()
	metrics, err := c.at.Metrics(context.Background(), c.at.ControlPlane)
	require.NoError(c.t, err)
	sum, found := 0.0, false
	lines := bufio.NewScanner(bytes.NewReader(metrics))
	for lines.Scan() {
		series, value, ok := strings.Cut(lines.Text(), " ")
		if !ok || (series != name && !strings.HasPrefix(series, name+"{") && !strings.HasPrefix(series, name+",")) {
			continue
		}
		number, err := strconv.ParseFloat(value, 64)
		require.NoError(c.t, err)
		sum, found = sum+number, true
	}
	require.Truef(c.t, found, "the operator has a metric %s", name)
	return sum
}
