package up

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/plugin/internal/target"
	"github.com/capk3s/capk3s/plugin/internal/up/clusterspec"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
	"github.com/capk3s/capk3s/plugin/internal/up/preflight"
	"github.com/capk3s/capk3s/plugin/internal/up/recovery"
)

// mode is what one call of "up" does. It follows from the flags and the cluster's newest backup.
type mode int

const (
	creation mode = iota
	resumedCreation
	// hostAddition also repairs and upgrades the providers.
	hostAddition
	backupOnly
	newRecovery
	resumedRecovery
	// recoveryEnd finishes a recovery that is past its point of no return, without waiting for its hosts.
	recoveryEnd
	cancellation
)

// recovers reports whether the command restores a snapshot.
func (m mode) recovers() bool { return m == newRecovery || m == resumedRecovery }

// startsServer reports whether the command bootstraps the first server itself.
func (m mode) startsServer() bool { return m == creation || m == resumedCreation || m.recovers() }

// purpose returns the distinction that the checks make.
func (m mode) purpose() preflight.Purpose {
	switch m {
	case creation:
		return preflight.ForCreation
	case hostAddition:
		return preflight.ForAddition
	case newRecovery:
		return preflight.ForRecovery
	default:
		return preflight.ForResumption
	}
}

// load selects the mode, and reads the objects that it works with. A recovery selects its backup later, from the snapshot.
func (r *run) load(ctx context.Context) (err error) {
	if r.eraseHosts && r.snapshot == "" {
		return errors.New("--erase-hosts applies only to a recovery with --snapshot")
	}
	if r.vault.IsWriteOnly() {
		return r.loadFromCluster(ctx)
	}
	if r.namesHosts() && len(r.servers) == 0 && (r.snapshot != "" || r.cancelRecovery) {
		return errors.New("--servers is missing: name all hosts of the cluster, or none to use those of the backup")
	}
	if err := r.recovery.FindSnapshot(); err != nil {
		return err
	}
	if r.newest == nil {
		if r.newest, err = r.readNewest(ctx); err != nil {
			return err
		}
	}
	mayCreate := len(r.servers) > 0 && r.snapshot == "" && r.backupFile == ""
	if mayCreate && r.newest != nil && r.newest.WasRemoved() {
		r.removed = r.newest
		r.newest = nil
	}
	if r.mode, err = r.selectMode(ctx); err != nil || r.mode.recovers() {
		return err
	}
	b := r.newest
	switch {
	case r.mode == recoveryEnd, r.mode == cancellation:
		return r.observe(ctx, b)
	case r.mode == backupOnly && r.yes:
		return fmt.Errorf("--yes encrypts the Secrets, which needs all servers. Run: %s --yes", b.CommandWithHosts())
	case r.mode == creation:
		b, err = r.request().ReadManifest(ctx)
	case !b.Unfinished() && r.backupFile != "" && r.backupFile != b.File:
		b, err = r.readBackup(ctx, r.backupFile)
	}
	if err != nil {
		return err
	}
	return r.use(b)
}

func (r *run) selectMode(ctx context.Context) (mode, error) {
	b := r.newest
	isRecovering := b != nil && b.Snapshot() != ""
	switch {
	case r.cancelRecovery && !isRecovering:
		return 0, fmt.Errorf("this directory has no unfinished recovery of cluster %s. A recovery that has finished cannot be canceled", r.name)
	case r.cancelRecovery:
		return cancellation, nil
	case r.snapshot != "":
		return r.selectRecoveryMode(ctx)
	case isRecovering && r.namesHosts():
		return 0, unfinishedError(b)
	case isRecovering:
		return recoveryEnd, nil
	case b == nil && len(r.servers) == 0:
		const noBackup = "this directory has no backup of cluster %s. For an existing cluster, run the command in its directory. For a new cluster, " +
			"--servers is missing: name the hosts, such as --servers admin@192.0.2.11"
		return 0, fmt.Errorf(noBackup, r.name)
	case b == nil:
		return creation, nil
	case b.Unfinished() && r.namesHosts():
		return resumedCreation, nil
	}
	return r.modeOfCompleteCluster(), nil
}

// unfinishedError says how to continue the command that has written a backup.
func unfinishedError(b *files.Blueprint) error {
	if b.Snapshot() == "" {
		return fmt.Errorf("%s belongs to an unfinished creation. To finish it, run: %s", b.File, b.CommandWithHosts())
	}
	return fmt.Errorf("%s belongs to an unfinished recovery. To return to the previous servers, run: %s. To finish the recovery, run the command "+
		"with --snapshot again", b.File, recovery.CancelCommand(b.Cluster.Name))
}

func (r *run) modeOfCompleteCluster() mode {
	if r.namesHosts() {
		return hostAddition
	}
	return backupOnly
}

// use makes the command work with a manifest or a backup. It returns an error if the command line contradicts that backup.
func (r *run) use(b *files.Blueprint) (err error) {
	r.blueprint = b
	r.warnOfNamespace()
	if err := r.files.CheckKubeconfigFile(cmp.Or(r.removed, b)); err != nil || r.mode == creation {
		return err
	}
	recovers := r.mode.recovers()
	endpoint := k3s.EndpointOf(b.Cluster)
	switch hasOtherEndpoint := r.endpoint != "" && !clusterspec.NamesEndpoint(r.endpoint, endpoint); {
	case r.mode == resumedCreation && b.WasRemoved():
		return fmt.Errorf("the creation in %s was removed, and cannot be resumed. To start over, use --servers without --backup", b.File)
	case hasOtherEndpoint && r.mode == resumedCreation:
		return fmt.Errorf("the unfinished creation in %s has the endpoint %s. To continue it, remove --endpoint. To erase it and start over, run "+
			"clusterctl k3s down %s, and then this command", b.File, endpoint.Host, r.name)
	case hasOtherEndpoint:
		return fmt.Errorf("the cluster in %s has the endpoint %s, which cannot change: remove --endpoint", b.File, endpoint.Host)
	case !recovers && b.ClusterKey() == nil:
		return fmt.Errorf("the cluster in %s was not created by this command, so it can only be recovered, with --snapshot", b.File)
	}
	r.progress.Say(r.name, "Continuing from %s", b.File)
	ignoresVersion := r.version != "" && !recovers
	comparesWithCluster := r.mode == hostAddition || r.mode == backupOnly
	if (r.manifest != "" || ignoresVersion) && !comparesWithCluster {
		r.progress.Say(r.name, "The cluster keeps its settings, because --filename and --version apply only to a new cluster")
	}
	if !r.namesHosts() && r.mode != backupOnly {
		if r.hosts, err = r.access.HostsOf(b); err != nil {
			return err
		}
	}
	keys := b.ClusterKeys()
	if r.newest != nil && r.newest.IsSameCluster(b) {
		keys = slices.Concat(r.newest.ClusterKeys(), keys[:min(1, len(keys))])
	}
	for _, h := range r.hosts {
		h.Signers = files.Distinct(slices.Concat(keys, h.Signers)...)
	}
	return nil
}

const moveProcedure = "https://github.com/capk3s/capk3s/blob/main/docs/up-namespace.md#move-a-cluster-out-of-default"

// warnOfNamespace reports keys that are beside the user's applications, unless the command line has chosen that.
func (r *run) warnOfNamespace() {
	const risk = "in the namespace default, where any application that may read Secrets becomes root on all hosts"
	switch {
	case r.blueprint.Cluster.Namespace != metav1.NamespaceDefault, r.namespace != "":
	case r.mode == creation:
		r.progress.Warn("the manifest stores the cluster's keys %s. Change its namespace to %s", risk, target.OwnNamespace)
	case r.mode == hostAddition, r.mode == backupOnly:
		r.progress.Warn("the cluster's keys are %s. To move them, see %s", risk, moveProcedure)
	}
}
