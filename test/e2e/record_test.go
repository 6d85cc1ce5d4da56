//go:build e2e

package e2e

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/test/environment"
)

var runStarted = time.Now()

// currentLogs returns the files that match a pattern, except those that earlier runs have left in the directory CAPK3S_LOGS.
func currentLogs(t require.TestingT, pattern string) []string {
	files, err := filepath.Glob(pattern)
	require.NoError(t, err)
	return slices.DeleteFunc(files, func(file string) bool {
		info, err := os.Stat(file)
		require.NoError(t, err)
		return info.ModTime().Before(runStarted)
	})
}

// etcdEvents are what happened to the cluster's etcd, in the order of time: what all servers that it ever had recorded
// or, since real K3s records nothing, what was seen from outside.
func (c *cluster) etcdEvents() []environment.EtcdEvent {
	c.t.Helper()
	if c.history != nil {
		return c.history.Events(c.t.Context())
	}
	files := currentLogs(c.t, filepath.Join(c.at.Host.LogDir, c.namespace+"_*", "k3s", "etcd-members.jsonl"))
	require.NotEmpty(c.t, files)
	var events []environment.EtcdEvent
	for _, file := range files {
		content, err := os.ReadFile(file)
		require.NoError(c.t, err)
		lines := bufio.NewScanner(bytes.NewReader(content))
		for lines.Scan() {
			var event environment.EtcdEvent
			require.NoError(c.t, json.Unmarshal(lines.Bytes(), &event))
			events = append(events, event)
		}
	}
	slices.SortFunc(events, func(a, b environment.EtcdEvent) int { return a.Time.Compare(b.Time) })
	return events
}

// requireQuorumAllAlong checks that no server saw the quorum lost while it was a voter, but for the Machines that a
// test took off the network or froze itself. A learner has no part in the quorum, and sees none until it reaches the
// voters.
func (c *cluster) requireQuorumAllAlong(taken ...string) {
	c.t.Helper()
	removed := map[string]bool{}
	changes := 0
	events := c.etcdEvents()
	for i, event := range events {
		switch event.Event {
		case environment.EtcdRemoved:
			removed[event.Target] = true
			changes++
		case environment.EtcdLearnerAdded, environment.EtcdPromoted:
			changes++
		case environment.EtcdUnanswered:
			assert.Truef(c.t, c.inOutage(event.Time), "no server listed etcd's members from %s on", event.Time)
		case "quorum-lost":
			wasTaken := slices.ContainsFunc(taken, func(name string) bool { return strings.HasPrefix(event.Member, name+"-") })
			isVoter := slices.Contains(event.Voters, event.Member)
			if removed[event.Member] || wasTaken || !isVoter || c.inOutage(event.Time) && restarted(events[i:]) {
				continue
			}
			assert.Failf(c.t, "quorum lost", "of member %s at %s", event.Member, event.Time)
		}
	}
	c.t.Logf("%d changes of etcd's members", changes)
	require.NotZero(c.t, changes)
}

// inOutage reports whether the test took a server away shortly before.
func (c *cluster) inOutage(at time.Time) bool {
	return slices.ContainsFunc(c.outages, func(began time.Time) bool { return at.After(began) && at.Sub(began) < 2*time.Minute })
}

// restarted reports whether a member lost the quorum, in the first event, because the K3s of another voter restarted itself.
// K3s does so when it can't renew a lease for ten seconds. Etcd takes up to that long to elect a leader after one died.
func restarted(events []environment.EtcdEvent) bool {
	lost := events[0]
	for _, event := range events[1:] {
		switch {
		case event.Event == "start" && event.Member != lost.Member && slices.Contains(lost.Voters, event.Member):
			return true
		case event.Event == "quorum" && event.Member == lost.Member:
			return false
		}
	}
	return false
}

// requireOneMemberAtATime checks that etcd was never changed while a learner was on its way: added, promoted and
// removed one after the other.
func (c *cluster) requireOneMemberAtATime(events []environment.EtcdEvent) {
	c.t.Helper()
	learner, changes := uint64(0), 0
	for _, event := range events {
		switch event.Event {
		case environment.EtcdLearnerAdded:
			assert.Zerof(c.t, learner, "%s joined at %s while another one was a learner", event.Target, event.Time)
			require.NotZero(c.t, event.TargetID)
			learner = event.TargetID
		case environment.EtcdPromoted, environment.EtcdLearnerEvicted:
			assert.Equalf(c.t, learner, event.TargetID, "%s of %s at %s", event.Event, event.Target, event.Time)
			learner = 0
		case environment.EtcdRemoved:
			assert.Zerof(c.t, learner, "%s left at %s while there was a learner", event.Target, event.Time)
		default:
			continue
		}
		changes++
	}
	require.NotZero(c.t, changes)
	assert.Zero(c.t, learner, "every learner was promoted")
}

// requireNothingLeft checks that the namespace holds nothing of the cluster, and that none of its machines runs.
func (c *cluster) requireNothingLeft() {
	c.t.Helper()
	c.awaitNoObjects()
	machines, err := c.at.Host.List()
	require.NoError(c.t, err)
	for _, machine := range machines {
		assert.NotEqual(c.t, c.namespace, machine.Namespace(), "machine %s is still there", machine.Name())
	}
	assert.Empty(c.t, c.processes())
}

// awaitNoObjects waits for the garbage collector, which deletes some objects only after the Cluster.
func (c *cluster) awaitNoObjects() {
	c.t.Helper()
	c.eventually("nothing is left", func(context.Context) error {
		if left := c.objectsLeft(); len(left) > 0 {
			return fmt.Errorf("there are %v", left)
		}
		return nil
	})
}

// objectsLeft names what the namespace holds of the cluster.
func (c *cluster) objectsLeft() []string {
	c.t.Helper()
	out, err := c.at.Kubectl(c.t.Context(), "get", "-n", c.namespace, "-o", "name", "--ignore-not-found",
		"secrets,configmaps,clusters.cluster.x-k8s.io,machines,machinesets,machinedeployments,kthreescontrolplanes,kthreesconfigs,"+
			"kthreesconfigtemplates,"+c.infrastructureKinds())
	require.NoError(c.t, err)
	var left []string
	for name := range strings.FieldsSeq(out) {
		// Kubernetes' own.
		if name != "configmap/kube-root-ca.crt" {
			left = append(left, name)
		}
	}
	return left
}

// processes are the command lines of processes that belong to a machine of the cluster.
func (c *cluster) processes() []string {
	c.t.Helper()
	files, err := filepath.Glob("/proc/[0-9]*/cmdline")
	require.NoError(c.t, err)
	var found []string
	for _, file := range files {
		// A process that ended meanwhile has no command line.
		content, _ := os.ReadFile(file)
		if bytes.Contains(content, []byte(c.namespace+"_")) {
			found = append(found, strings.ReplaceAll(string(content), "\x00", " "))
		}
	}
	return found
}
