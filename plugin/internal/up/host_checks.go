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

// purpose is what the command does with the hosts.
type purpose int

// These are the purposes that the checks distinguish.
const (
	// forResumption continues an unfinished creation or recovery, whose backup has the hosts' settings.
	forResumption purpose = iota
	forCreation
	forAddition
	forRecovery
)

// isNew reports whether a host has yet to get K3s. A recovery installs it again on all but the workers that it keeps.
func (p purpose) isNew(h *host, b *blueprint) bool {
	return h.report.Claim == "" || (p == forRecovery && !h.staysWorkerIn(b))
}

// hostChecks has the inputs of the checks that each host must pass by itself.
type hostChecks struct {
	purpose purpose
	hosts   hostSet
	// newest is the cluster's newest backup, or nil. It can differ from blueprint.
	blueprint, newest *blueprint
	source            providerSource
	progress          *progress
}

func (hc hostChecks) isNew(h *host) bool { return hc.purpose.isNew(h, hc.blueprint) }

// checkHosts reports the problems of all hosts at once.
func (hc hostChecks) checkHosts(ctx context.Context) error {
	b := hc.blueprint
	errs := errorsOnEach(hc.hosts, func(h *host) error {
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
	err := onEach(hc.hosts, func(h *host) error {
		if err := errs[slices.Index(hc.hosts, h)]; err != nil {
			return err
		}
		if err := hc.checkHost(h); err != nil {
			return err
		}
		if err := hc.checkArchitecture(h); err != nil {
			return err
		}
		if err := hc.checkAgainstSpec(ctx, h); err != nil {
			return err
		}
		if err := hc.checkResources(ctx, h); err != nil {
			return err
		}
		hc.progress.say(h.name, "Checked %s (%s)", h.spec.Address, h.Architecture)
		return nil
	})
	for i, h := range hc.hosts {
		for _, earlier := range hc.hosts[:i] {
			if name := h.report.HostName; name != "" && name == earlier.report.HostName {
				err = errors.Join(err, fmt.Errorf("host %s: it has the same host name as %s. Name each host once, and give each its own host name", h.name, earlier.name))
			}
		}
	}
	return err
}

func (hc hostChecks) checkHost(h *host) error {
	b := hc.blueprint
	// On a running cluster, a claim can be newer than the backup, and its host may not have the CA yet.
	mayBeNewer := hc.purpose != forCreation && hc.purpose != forRecovery && named(b.hosts, h.name) != nil && len(h.ServerCA) == 0
	isAttempt := h.hasAttemptOf(b) || (hc.newest != nil && h.hasAttemptOf(hc.newest))
	hasOwnDataAside := isAttempt && h.HasPrevious
	mayBeOwn := h.belongsTo(b) || h.isReleasedBy(b) || mayBeNewer || isAttempt
	switch {
	case h.report.Claim == "" && h.report.Failure != "" && !hasOwnDataAside:
		return errors.New(h.report.Failure)
	case h.report.Claim != "" && !mayBeOwn:
		return fmt.Errorf("it has the data of machine %s. To continue with that cluster, use its backup. To erase the host, see %s", h.owner(), freeHostProcedure)
	}
	_, err := h.objectIn(b, named(b.hosts, h.name))
	return cmp.Or(hc.checkMembership(h), err)
}

// checkAgainstSpec runs the checks of a host's bootstrap in advance, such as those of its ports and its disk. It skips a host that keeps
// its claim.
func (hc hostChecks) checkAgainstSpec(ctx context.Context, h *host) error {
	b := hc.blueprint
	spec := b.workerSpec
	if h.server {
		spec = b.serverSpec()
	}
	isUnused := h.report.Claim == ""
	isReplaced := hc.purpose == forRecovery && !h.staysWorkerIn(b)
	if spec == nil || !hc.isNew(h) {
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
		hc.progress.warn("host %s: %s", h.name, warning)
	}
	// The provider may have claimed the host and started K3s since the inspection.
	wasJustClaimed := isUnused && h.report.Claim != ""
	switch failure := h.report.Failure; {
	case failure == "" || wasJustClaimed:
	case mayPrepareHost(spec):
		hc.progress.say(h.name, "Warning: unless the spec's commands or files correct this, the bootstrap will fail: %s", failure)
	case !isUnused && strings.Contains(failure, "nearly full"):
		// The first host keeps its data, and has a check of its own.
		hc.progress.say(h.name, "Warning: unless erasing the host corrects this, the bootstrap will fail: %s", failure)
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

// checkMembership returns an error for a host of a different cluster, whose providers could claim it, and are root on it.
func (hc hostChecks) checkMembership(h *host) error {
	b := hc.blueprint
	own := []*blueprint{b}
	if hc.newest != nil && hc.newest.isSameCluster(b) {
		own = append(own, hc.newest)
	}
	isOwn := func(id string) bool { return slices.ContainsFunc(own, func(b *blueprint) bool { return b.id() == id }) }
	isAssigned := h.membership.ClusterID != ""
	hasOwnClaim := h.belongsTo(b) || h.isReleasedBy(b)
	switch {
	case hasOwnClaim, isAssigned && isOwn(h.membership.ClusterID):
		return nil
	case isAssigned:
		return foreignHostError(h.membership.ClusterName)
	}
	// v0.9.0 assigned no hosts, and recorded no keys.
	isListed := hc.purpose != forCreation && slices.ContainsFunc(b.hosts, func(object *infrav1.KThreesSSHHost) bool { return object.Spec.Address == h.spec.Address })
	for key, name := range h.authorized {
		if _, isRecorded := h.membership.Keys[key]; !isRecorded && !isOwn(idOf(key)) && !isListed {
			return foreignHostError(name)
		}
	}
	return nil
}

func foreignHostError(cluster string) error {
	return fmt.Errorf("it belongs to a different cluster, named %s. To free only this host, delete its KThreesSSHHost in that cluster, and run clusterctl k3s up %[1]s in "+
		"that cluster's directory. To erase that whole cluster instead, run clusterctl k3s down %[1]s there. If that directory is lost, delete the lines that end "+
		"with capk3s:%[1]s from the host's ~/.ssh/authorized_keys, and run on the host: sudo rm -rf %s", cluster, hostops.OwnDirectory)
}
