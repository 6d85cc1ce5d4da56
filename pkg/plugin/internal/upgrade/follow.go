package upgrade

import (
	"cmp"
	"context"
	"fmt"

	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/pkg/plugin/internal/cli"
	"github.com/capk3s/capk3s/pkg/plugin/internal/target"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// upgradeCluster upgrades a cluster and waits until it is healthy.
func upgradeCluster(ctx context.Context, m *target.Management, providers *target.ProviderWatch, c *clusterUpgrade, o upgradeOptions, report func(*clusterUpgrade)) {
	defer func() { report(c) }()
	key := client.ObjectKey{Namespace: c.Namespace, Name: c.Cluster}
	started := c.State == upgradeRunning
	c.State, c.Message = upgradeRunning, "from "+c.From+" to "+o.version
	if c.Note != "" {
		c.Message += ". " + c.Note
	}
	report(c)
	limited, cancel := context.WithTimeout(ctx, o.timeout)
	defer cancel()
	upgraded := map[string]bool{}
	// The polling slows down over time, because an upgrade takes minutes to hours.
	backoff := wait.Backoff{Duration: cli.PollInterval, Factor: 1.5, Steps: 10, Cap: 15 * cli.PollInterval}
	err := backoff.DelayFunc().Until(limited, true, true, func(ctx context.Context) (bool, error) {
		var waitsFor, problem string
		s, steps, err := readUpgrade(ctx, m, key)
		if err == nil {
			// Change no version while the status may be outdated, because the checks and the order of the steps rely on it.
			problem = providers.Problem(ctx, s.Cluster)
		}
		if err == nil && problem == "" {
			waitsFor, err = continueUpgrade(ctx, s, steps, o.version, upgraded)
			if err == nil && waitsFor == "" {
				problem = providers.Confirm(ctx, s.Cluster)
			}
		}
		switch {
		case isTerminal(err):
			return false, err
		case ctx.Err() != nil:
			return false, nil // Keep the last wait message, which is more useful than the cancellation error.
		case err != nil:
			if c.Message != err.Error() {
				c.Message = err.Error()
				report(c)
			}
			return false, nil
		}
		c.ProviderProblem = problem
		switch update := updateProgress(s); {
		case problem != "":
			if c.Message != problem {
				c.Message = problem
				line := *c
				line.Message = "is waiting. " + problem
				report(&line)
			}
			return false, nil
		case update == "" || waitsFor == "":
			c.Message = waitsFor
		case update != c.Message:
			c.Message = update
			// The progress line appends the message to the state, which is Upgrading.
			line := *c
			line.Message = "in place. " + update
			report(&line)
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
		c.State, c.Message = upgradeFailed, fmt.Sprintf("not healthy after %s: %s", o.timeout, c.Message)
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
