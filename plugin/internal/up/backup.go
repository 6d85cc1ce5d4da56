package up

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	"github.com/capk3s/capk3s/internal/snapshot"
	"github.com/capk3s/capk3s/internal/spec/encryption"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/plugin/internal/output"
	"github.com/capk3s/capk3s/plugin/internal/up/access"
	"github.com/capk3s/capk3s/plugin/internal/up/clusterspec"
	"github.com/capk3s/capk3s/plugin/internal/up/encrypt"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
	"github.com/capk3s/capk3s/plugin/internal/up/livecluster"
	"github.com/capk3s/capk3s/plugin/internal/up/progress"
)

// copiedSnapshot is the name of the snapshots that "up" saves. A server keeps its newest, because the operator may count on it.
const copiedSnapshot = "capk3s-up"

// backUpAtOnce does not wait for the cluster, so that it can run from cron.
func (r *run) backUpAtOnce(ctx context.Context) error {
	r.progress.Say(r.name, "Writing a backup")
	if err := r.writeBackup(ctx); err != nil {
		return err
	}
	r.installer().WarnOfProviders(ctx, r.written)
	warnOfUnreadyMachine(r.live, r.progress)
	r.keyStore().WarnOfKeyReplacement(ctx, r.written)
	r.outcome = r.snapshotCopier().addSnapshot(ctx, r.written, r.live)
	return ctx.Err()
}

// finish writes the backup of the complete cluster, which ends an unfinished creation or recovery.
func (r *run) finish(ctx context.Context) error {
	if err := r.await(ctx, "Writing a backup", func() error { return r.writeBackup(ctx) }); err != nil {
		return err
	}
	r.keyStore().WarnOfKeyReplacement(ctx, r.written)
	done := r.snapshotCopier().addSnapshot(ctx, r.written, r.live)
	done.ready = true
	r.outcome = done
	return nil
}

func (r *run) writeBackup(ctx context.Context) error {
	live, err := livecluster.Read(ctx, r.client, r.name)
	if err != nil {
		return err
	}
	if encrypt.IsUnfinished(live.KThrees()) {
		// A recovery would restore the pause, and a spec that differs from the servers.
		return fmt.Errorf("no backup was written, because the encryption of the Secrets is unfinished. To finish it, run: %s", r.blueprint.CommandWithHosts())
	}
	file, err := r.files.NextBackup()
	if err != nil {
		return err
	}
	// The user deletes this Secret to request a new key. The hosts accept the previous one until then.
	keySecret := r.blueprint.Find("Secret", r.blueprint.KeySecretName())
	objects, warnings, err := r.vault.BackUp(ctx, live.Scope, file, *keySecret)
	if err != nil {
		return err
	}
	for _, warning := range warnings {
		r.progress.Warn("%s", warning)
	}
	written, err := r.files.BlueprintOf(file, objects)
	if err != nil {
		// Every later command would fail on that file.
		return errors.Join(err, os.Remove(file))
	}
	if spec := written.RecordedSpec(); !encryption.Enabled(spec) && !k3s.UsesDatastore(spec) {
		r.progress.Warn("the cluster does not encrypt its Secrets. %s To change that, see %s", clusterspec.SnapshotsHaveKeys, encrypt.Manual)
	}
	r.written, r.live = written, live
	return nil
}

// warnOfUnreadyMachine names the first Machine that is not ready, which a backup leaves as it is.
func warnOfUnreadyMachine(live *livecluster.State, p *progress.Printer) {
	for i := range live.Machines.Items {
		if machine := &live.Machines.Items[i]; !conditions.IsTrue(machine, clusterv1.MachineReadyCondition) {
			p.Warn("Machine %s is not ready. To find the cause, run: %s", machine.Name, live.Command("status"))
			return
		}
	}
}

// snapshotCopier copies a snapshot from a server into the cluster's directory.
type snapshotCopier struct {
	// hosts are those of the command, whose logins are reused.
	hosts    access.Hosts
	files    *files.Directory
	access   *access.Client
	progress *progress.Printer
}

// addSnapshot copies a snapshot beside a new backup. A failure is part of the result, because the keys are already saved.
func (c snapshotCopier) addSnapshot(ctx context.Context, b *files.Blueprint, live *livecluster.State) *result {
	done := &result{
		Namespace: b.Cluster.Namespace, Cluster: b.Cluster.Name, Kubeconfig: c.files.KubeconfigFile(), Backup: b.File,
		SnapshotsInBucket: snapshot.SettingsOf(b.ControlPlane).Bucket != nil,
	}
	if k3s.UsesDatastore(b.ServerSpec()) {
		done.SnapshotProblem = "the cluster has an external datastore, which needs its own backup"
		return done
	}
	if !b.HasVerifiedToken(ctx) {
		done.SnapshotProblem = "no recovery could use this backup, because its token is being rotated or is not verified. Keep your previous files, and run: " +
			live.Command("status")
		return done
	}
	var problems []string
	for _, machine := range live.ServersByHealth() {
		err := c.copySnapshotFrom(ctx, b, machine.Spec.ProviderID)
		if err == nil {
			done.Snapshot = files.SnapshotBeside(b.File)
			return done
		}
		problems = append(problems, fmt.Sprintf("server %s: %v", machine.Name, err))
	}
	cause := cmp.Or(strings.Join(problems, "; "), "no server has a host")
	done.SnapshotProblem = output.OneLine(cause) + ". To try again, run: clusterctl k3s up " + b.Cluster.Name
	return done
}

// copySnapshotFrom saves a snapshot on the server with a claim, and streams it into an encrypted file beside the backup.
func (c snapshotCopier) copySnapshotFrom(ctx context.Context, b *files.Blueprint, claim string) error {
	machine := b.MachineWith(claim)
	if machine == nil || files.Named(b.Hosts, machine.Spec.Host) == nil {
		return errors.New("it has no KThreesSSHHost")
	}
	h := c.hosts.Find(machine.Spec.Host)
	if h == nil {
		var err error
		if h, err = c.access.HostOf(b, files.Named(b.Hosts, machine.Spec.Host)); err != nil {
			return err
		}
		defer h.Disconnect()
	}
	c.progress.Say(h.Name, "Saving and copying a snapshot")
	saved, err := h.Shell().SaveSnapshot(ctx, claim, b.ServerPort(), copiedSnapshot)
	if err != nil {
		return err
	}
	// The next snapshot removes a link that is left.
	defer func() { _ = h.Shell().RemoveLink(ctx, saved) }()
	if saved.TokenHash != k3s.TokenHash(b.ServerToken(ctx)) {
		return errors.New("it has a different token than the backup, which could not open its snapshot")
	}
	return c.files.WriteEncrypted(ctx, files.SnapshotBeside(b.File), func(to io.Writer) error { return h.Download(ctx, saved.Link, to) })
}
