package up

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/bootstrap/rendered"
	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
)

// checkHosts reports the problems of all hosts at once.
func (r *run) checkHosts(ctx context.Context) error {
	b := r.blueprint
	errs := errorsOnEach(r.hosts, func(h *host) error {
		if listed := named(b.hosts, h.name); listed != nil && listed.Spec.Address == h.spec.Address {
			h.spec.NodeIPs = listed.Spec.NodeIPs
			h.spec.FlannelIface = listed.Spec.FlannelIface
		}
		if err := h.inspect(ctx); err != nil {
			return err
		}
		return h.readAuthorized(ctx)
	})
	// The advice for one host's architecture names those of all hosts.
	err := onEach(r.hosts, func(h *host) error {
		if err := errs[slices.Index(r.hosts, h)]; err != nil {
			return err
		}
		if err := r.checkHost(h); err != nil {
			return err
		}
		if err := r.checkArchitecture(h); err != nil {
			return err
		}
		if err := r.checkAgainstSpec(ctx, h); err != nil {
			return err
		}
		if err := r.checkResources(ctx, h); err != nil {
			return err
		}
		r.progress.say(h.name, "Checked %s (%s)", h.spec.Address, h.Architecture)
		return nil
	})
	for i, h := range r.hosts {
		for _, earlier := range r.hosts[:i] {
			if name := h.report.HostName; name != "" && name == earlier.report.HostName {
				err = errors.Join(err, fmt.Errorf("host %s: it has the same host name as %s. Name each host once, and give each its own host name", h.name, earlier.name))
			}
		}
	}
	switch {
	case err != nil && r.mode == resumedRecovery:
		err = fmt.Errorf("%w\n%s", err, r.adviceForLostHost())
	case err != nil && !r.namesHosts():
		err = fmt.Errorf("%w\nThese hosts come from %s. If one is lost or was reinstalled, name all hosts of the cluster with --servers and --workers", err, b.file)
	}
	if err != nil {
		return fmt.Errorf("nothing was changed, because not all hosts can be used:\n%w", err)
	}
	return nil
}

// adviceForLostHost names the ways out of an unfinished recovery that cannot reach one of its hosts.
func (r *run) adviceForLostHost() string {
	return fmt.Sprintf("If a host is lost, run %s, and recover with the other hosts. If the recovery was already handed over, end it with: clusterctl k3s up %s",
		r.cancelCommand(), r.name)
}

func (r *run) checkHost(h *host) error {
	b := r.blueprint
	// On a running cluster, a claim can be newer than the backup, and its host may not have the CA yet.
	mayBeNewer := r.mode != creation && r.mode != recovery && named(b.hosts, h.name) != nil && len(h.ServerCA) == 0
	isAttempt := b.isAttemptOn(h) || (r.newest != nil && r.newest.isAttemptOn(h))
	hasOwnDataAside := isAttempt && h.HasPrevious
	mayBeOwn := h.belongsTo(b) || b.releases(h) || mayBeNewer || isAttempt
	switch {
	case h.report.Claim == "" && h.report.Failure != "" && !hasOwnDataAside:
		return errors.New(h.report.Failure)
	case h.report.Claim != "" && !mayBeOwn:
		return fmt.Errorf("it has the data of machine %s. To continue with that cluster, use its backup. To erase the host, see %s", h.owner(), freeHostProcedure)
	}
	_, err := b.hostObject(h, named(b.hosts, h.name))
	return cmp.Or(r.checkMembership(h), err)
}

// checkAgainstSpec runs the checks of a host's bootstrap in advance, such as those of its ports and its disk. It skips a host that keeps
// its claim.
func (r *run) checkAgainstSpec(ctx context.Context, h *host) error {
	b := r.blueprint
	spec := b.workerSpec
	if h.server {
		spec = b.serverSpec()
	}
	isUnused := h.report.Claim == ""
	isReplaced := r.mode == recovery && !b.keepsWorker(h)
	if spec == nil || !r.isNew(h) {
		return nil
	}
	if isReplaced {
		if err := h.perform(ctx, hostops.CheckFit(&infrav1.KThreesSSHHost{Spec: h.spec}, time.Now())); err != nil {
			return err
		}
	}
	checks, err := rendered.HostChecks(spec, b.controlPlane.Spec.Version, h.server)
	if err != nil {
		return err
	}
	if err := h.operate(ctx, hostops.Check(checks)); err != nil {
		return err
	}
	for _, warning := range h.report.Warnings {
		r.progress.warn("host %s: %s", h.name, warning)
	}
	// The provider may have claimed the host and started K3s since the inspection.
	wasJustClaimed := isUnused && h.report.Claim != ""
	switch failure := h.report.Failure; {
	case failure == "" || wasJustClaimed:
	case mayPrepareHost(spec):
		r.progress.say(h.name, "Warning: unless the spec's commands or files correct this, the bootstrap will fail: %s", failure)
	case !isUnused && strings.Contains(failure, "nearly full"):
		// The first host keeps its data, and has a check of its own.
		r.progress.say(h.name, "Warning: unless erasing the host corrects this, the bootstrap will fail: %s", failure)
	default:
		return errors.New(failure)
	}
	return nil
}

// mayPrepareHost reports whether a spec has commands other than those of the flavor and of "up", or files whose content is not in the spec.
func mayPrepareHost(spec *bootstrapv1.KThreesConfigSpec) bool {
	hasOwnCommand := slices.ContainsFunc(spec.PreK3sCommands, func(command string) bool {
		return command != hostops.ImportCommand && !strings.Contains(command, "/kube-vip.yaml")
	})
	hasFileFromSecret := slices.ContainsFunc(spec.Files, func(file bootstrapv1.File) bool { return file.ContentFrom.Secret.Name != "" })
	return hasOwnCommand || hasFileFromSecret
}

// checkConflicts refuses hosts that contradict the objects of a complete cluster, before they get its SSH key.
func (r *run) checkConflicts(ctx context.Context) error {
	if connected, err := r.connectUnlessPreview(ctx); !connected {
		return err
	}
	if err := r.openCluster(ctx); err != nil {
		return err
	}
	var live *liveCluster
	err := r.await(ctx, "Reading the cluster", func() (err error) {
		live, err = readCluster(ctx, r.client, r.name)
		return err
	})
	if err != nil {
		return err
	}
	if err := r.conflictWith(live); err != nil {
		return err
	}
	return unchanged(onEach(r.hosts, func(h *host) error {
		hasMachine := slices.ContainsFunc(live.sshMachines.Items, func(m infrav1.KThreesSSHMachine) bool { return m.Spec.ProviderID == h.report.Claim })
		if h.report.Claim != "" && live.host(h.name) == nil && !hasMachine {
			return fmt.Errorf("it still has the data of machine %s, which the cluster no longer has. To erase the host, see %s", h.owner(), freeHostProcedure)
		}
		return nil
	}))
}
