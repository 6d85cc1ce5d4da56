package preflight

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
	"github.com/capk3s/capk3s/plugin/internal/up/access"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
	"github.com/capk3s/capk3s/plugin/internal/up/progress"
	"github.com/capk3s/capk3s/plugin/internal/up/providers"
)

// Purpose is what the command does with the hosts.
type Purpose int

// These are the purposes that the checks distinguish.
const (
	// ForResumption continues an unfinished creation or recovery, whose backup has the hosts' settings.
	ForResumption Purpose = iota
	ForCreation
	ForAddition
	ForRecovery
)

// isNew reports whether a host has yet to get K3s. A recovery installs it again on all but the workers that it keeps.
func (p Purpose) isNew(h *access.Host, b *files.Blueprint) bool {
	return h.Report.Claim == "" || (p == ForRecovery && !h.StaysWorkerIn(b))
}

// HostChecks has the inputs of the checks that each host must pass by itself.
type HostChecks struct {
	Purpose Purpose
	Hosts   access.Hosts
	// Newest is the cluster's newest backup, or nil. It can differ from Blueprint.
	Blueprint, Newest *files.Blueprint
	Source            providers.Source
	Progress          *progress.Printer
}

func (hc HostChecks) isNew(h *access.Host) bool { return hc.Purpose.isNew(h, hc.Blueprint) }

// Run reports the problems of all hosts at once.
func (hc HostChecks) Run(ctx context.Context) error {
	b := hc.Blueprint
	errs := access.ErrorsOnEach(hc.Hosts, func(h *access.Host) error {
		if listed := files.Named(b.Hosts, h.Name); listed != nil && listed.Spec.Address == h.Spec.Address {
			h.Spec.NodeIPs = listed.Spec.NodeIPs
			h.Spec.FlannelIface = listed.Spec.FlannelIface
		}
		if err := h.Inspect(ctx); err != nil {
			return err
		}
		return h.ReadAuthorized(ctx)
	})
	// The advice for one host's architecture names those of all hosts.
	err := access.OnEach(hc.Hosts, func(h *access.Host) error {
		if err := errs[slices.Index(hc.Hosts, h)]; err != nil {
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
		hc.Progress.Say(h.Name, "Checked %s (%s)", h.Spec.Address, h.Architecture)
		return nil
	})
	for i, h := range hc.Hosts {
		for _, earlier := range hc.Hosts[:i] {
			if name := h.Report.HostName; name != "" && name == earlier.Report.HostName {
				err = errors.Join(err, fmt.Errorf("host %s: it has the same host name as %s. Name each host once, and give each its own host name", h.Name, earlier.Name))
			}
		}
	}
	return err
}

func (hc HostChecks) checkHost(h *access.Host) error {
	b := hc.Blueprint
	// On a running cluster, a claim can be newer than the backup, and its host may not have the CA yet.
	mayBeNewer := hc.Purpose != ForCreation && hc.Purpose != ForRecovery && files.Named(b.Hosts, h.Name) != nil && len(h.ServerCA) == 0
	isAttempt := h.HasAttemptOf(b) || (hc.Newest != nil && h.HasAttemptOf(hc.Newest))
	hasOwnDataAside := isAttempt && h.HasPrevious
	isRecovery := hc.Purpose == ForRecovery || b.Snapshot() != ""
	hasSurvivingDisk := hc.Purpose != ForCreation && h.HasUnclaimedDataOf(b)
	mayBeOwn := h.BelongsTo(b) || h.IsReleasedBy(b) || mayBeNewer || isAttempt
	switch {
	case h.Report.Claim == "" && h.Report.Volumes.Cluster != "" && h.Report.Volumes.Cluster != b.QualifiedName():
		const keepsVolumes = "it keeps local volumes for cluster %s. Use the host for that cluster, or delete these directories: %s"
		return fmt.Errorf(keepsVolumes, h.Report.Volumes.Cluster, strings.Join(h.Report.Volumes.Directories, ", "))
	case hasSurvivingDisk && !isRecovery:
		const hasSurvived = "it has no claim, but its disk still has data of this cluster, which may include the only copy of its volumes. " +
			"Save what you need, and then free the host: %s"
		return fmt.Errorf(hasSurvived, access.FreeHostProcedure)
	case h.Report.Claim == "" && h.Report.Failure != "" && !hasOwnDataAside && !hasSurvivingDisk:
		return errors.New(h.Report.Failure)
	case h.Report.Claim != "" && !mayBeOwn:
		const hasData = "it has the data of machine %s. To continue with that cluster, use its backup. To erase the host, see %s"
		return fmt.Errorf(hasData, h.Owner(), access.FreeHostProcedure)
	}
	_, err := h.ObjectIn(b, files.Named(b.Hosts, h.Name))
	return cmp.Or(hc.CheckMembership(h), err)
}

// checkAgainstSpec runs the checks of a host's bootstrap in advance, such as those of its ports and its disk. It skips a host that keeps
// its claim.
func (hc HostChecks) checkAgainstSpec(ctx context.Context, h *access.Host) error {
	b := hc.Blueprint
	spec := b.WorkerSpec
	if h.Server {
		spec = b.ServerSpec()
	}
	isUnused := h.Report.Claim == ""
	isReplaced := hc.Purpose == ForRecovery && !h.StaysWorkerIn(b)
	if spec == nil || !hc.isNew(h) {
		return nil
	}
	if isReplaced {
		if err := h.Perform(ctx, hostops.CheckFit(&infrav1.KThreesSSHHost{Spec: h.Spec}, time.Now())); err != nil {
			return err
		}
	}
	checks, err := rendered.HostChecks(spec, b.ControlPlane.Spec.Version, h.Server)
	if err != nil {
		return err
	}
	if err := h.Operate(ctx, hostops.Check(checks)); err != nil {
		return err
	}
	for _, warning := range h.Report.Warnings {
		hc.Progress.Warn("host %s: %s", h.Name, warning)
	}
	// The provider may have claimed the host and started K3s since the inspection.
	wasJustClaimed := isUnused && h.Report.Claim != ""
	switch failure := h.Report.Failure; {
	case failure == "" || wasJustClaimed:
	case mayPrepareHost(spec):
		hc.Progress.Say(h.Name, "Warning: unless the spec's commands or files correct this, the bootstrap will fail: %s", failure)
	case !isUnused && strings.Contains(failure, "nearly full"):
		// The first host keeps its data, and has a check of its own.
		hc.Progress.Say(h.Name, "Warning: unless erasing the host corrects this, the bootstrap will fail: %s", failure)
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

// CheckMembership returns an error for a host of a different cluster, whose providers could claim it, and are root on it.
func (hc HostChecks) CheckMembership(h *access.Host) error {
	b := hc.Blueprint
	own := []*files.Blueprint{b}
	if hc.Newest != nil && hc.Newest.IsSameCluster(b) {
		own = append(own, hc.Newest)
	}
	isOwn := func(id string) bool {
		return slices.ContainsFunc(own, func(b *files.Blueprint) bool { return b.ID() == id })
	}
	isAssigned := h.Membership.ClusterID != ""
	hasOwnClaim := h.BelongsTo(b) || h.IsReleasedBy(b)
	switch {
	case hasOwnClaim, isAssigned && isOwn(h.Membership.ClusterID):
		return nil
	case isAssigned:
		return foreignHostError(h.Membership.ClusterName)
	}
	// v0.9.0 assigned no hosts, and recorded no keys.
	hasAddress := func(object *infrav1.KThreesSSHHost) bool { return object.Spec.Address == h.Spec.Address }
	isListed := hc.Purpose != ForCreation && slices.ContainsFunc(b.Hosts, hasAddress)
	for key, name := range h.Authorized {
		if _, isRecorded := h.Membership.Keys[key]; !isRecorded && !isOwn(files.IDOf(key)) && !isListed {
			return foreignHostError(name)
		}
	}
	return nil
}

func foreignHostError(cluster string) error {
	const format = "it belongs to a different cluster, named %s. To free only this host, delete its KThreesSSHHost in that cluster, " +
		"and run clusterctl k3s up %[1]s in that cluster's directory. To erase that whole cluster instead, run clusterctl k3s down %[1]s there. " +
		"If that directory is lost, delete the lines that end " +
		"with capk3s:%[1]s from the host's ~/.ssh/authorized_keys, and run on the host: sudo rm -rf %s"
	return fmt.Errorf(format, cluster, hostops.OwnDirectory)
}
