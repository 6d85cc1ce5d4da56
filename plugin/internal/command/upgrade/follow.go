package upgrade

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/pkg/refusal"
	"github.com/capk3s/capk3s/plugin/internal/cli"
	"github.com/capk3s/capk3s/plugin/internal/target"
)

// upgradeCluster upgrades a cluster and waits until it is healthy.
func upgradeCluster(ctx context.Context, m *target.Management, follower *cli.Follower, c *clusterUpgrade, version string) {
	key := client.ObjectKey{Namespace: c.Namespace, Name: c.Cluster}
	started := c.State == upgradeRunning
	c.State, c.Message = upgradeRunning, "from "+c.From+" to "+version
	if c.Note != "" {
		c.Message += ". " + c.Note
	}
	c.show(follower, c.Message)
	upgraded := map[string]bool{}
	var gap statusGap
	// explain returns the text for a poll that has no current status.
	explain := func(cause string) string {
		restartsOwnAPI := c.backupCommand != "" && len(upgraded) > 0
		if restartsOwnAPI && gap.isExpected(time.Now()) {
			return "is waiting for the API and the providers, which pause while a server restarts"
		}
		return cause
	}
	err := follower.Follow(ctx, cli.Operation{Name: "upgrade", BackOff: true}, func(ctx context.Context) (bool, error) {
		var waitsFor, problem string
		s, steps, err := readUpgrade(ctx, m, key)
		if err == nil {
			// Change no version while the status may be outdated, because the checks and the order of the steps rely on it.
			problem = follower.Providers.Problem(ctx, s.Cluster)
		}
		if err == nil && problem == "" {
			waitsFor, err = continueUpgrade(ctx, s, steps, version, upgraded)
			if err == nil {
				c.showCounts(follower, steps, version)
			}
			if err == nil && waitsFor == "" {
				problem = follower.Providers.Confirm(ctx, s.Cluster)
			}
		}
		switch {
		case isTerminal(err):
			return false, err
		case ctx.Err() != nil:
			return false, nil // Keep the last wait message, which is more useful than the cancellation error.
		case err != nil:
			c.Message = err.Error()
			c.show(follower, explain(c.Message))
			return false, nil
		}
		c.ProviderProblem = problem
		if problem != "" {
			c.Message = problem
			c.show(follower, explain("is waiting. "+problem))
			return false, nil
		}
		gap = statusGap{}
		switch update := updateProgress(s); {
		case update == "" || waitsFor == "":
			c.Message = waitsFor
		default:
			c.Message = update
			c.show(follower, "in place. "+update)
		}
		return waitsFor == "", nil
	})
	switch {
	case err == nil:
		c.State = upgradeDone
		if c.backupCommand != "" {
			c.Advice = fmt.Sprintf("Create a new backup of Cluster %s, because older backup files have the previous version: %s", key, c.backupCommand)
		}
	case refusal.In(err) != nil:
		c.markRefused(refusal.In(err), started || len(upgraded) > 0)
	case isTerminal(err):
		c.State, c.Message = upgradeFailed, err.Error()
	case ctx.Err() == nil:
		c.State, c.Message = upgradeFailed, fmt.Sprintf("not healthy after %s: %s", follower.Timeout, c.Message)
	case len(upgraded) == 0:
		c.State = upgradePending
	}
}

// continueUpgrade advances a cluster's upgrade without blocking. It sets the version on the next objects to upgrade, and records
// them in the upgraded map so that each is changed only once. It returns a progress message, or "" if the whole cluster is
// upgraded and healthy.
func continueUpgrade(ctx context.Context, s *target.Scope, steps [][]*versionedObject, version string, upgraded map[string]bool) (string, error) {
	// Check again, because the cluster may have changed since the upgrade was planned.
	if err := checkUpgrade(ctx, s, steps, version, len(upgraded) > 0); err != nil {
		return "", err
	}
	if len(upgraded) == 0 {
		if _, err := checkSettings(ctx, s, steps, version); err != nil {
			return "", err
		}
	}
	for _, step := range steps {
		waitsFor := ""
		for _, v := range step {
			name := v.kind + " " + v.object.GetName()
			if !v.managed && *v.version != version {
				if upgraded[name] {
					return "", fmt.Errorf("%s: %w", name, errVersionReverted)
				}
				if err := v.setVersion(ctx, s.Client, version); err != nil {
					return "", err
				}
			}
			upgraded[name] = true
			waitsFor = cmp.Or(waitsFor, v.waitsFor(version))
		}
		if waitsFor != "" {
			return waitsFor, nil
		}
	}
	return "", nil
}
