package up

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"time"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	"github.com/capk3s/capk3s/internal/snapshot"
	"github.com/capk3s/capk3s/internal/spec/encryption"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/plugin/internal/command/backup"
	"github.com/capk3s/capk3s/plugin/internal/etcdsnapshot"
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
	return r.completeBackup(ctx, false)
}

// finish writes the backup of the complete cluster, which ends an unfinished creation or recovery.
func (r *run) finish(ctx context.Context) error {
	if err := r.await(ctx, "Writing a backup", func() error { return r.writeBackup(ctx) }); err != nil {
		return err
	}
	return r.completeBackup(ctx, true)
}

// completeBackup adds the data to the keys, and sets the outcome. Missing data fails the command only at its end, because the following
// phases revoke SSH keys that may have leaked.
func (r *run) completeBackup(ctx context.Context, isReady bool) error {
	b := r.written
	r.keyStore().WarnOfKeyReplacement(ctx, b)
	data := r.saved.AddData(ctx, r.keysOnly, func(ctx context.Context, tokenHash string) (backup.Data, error) {
		return r.saved.CopySnapshot(ctx, files.SnapshotBeside(b.File), r.snapshotCopier().servers(b, r.live, tokenHash))
	})
	r.printBackupWarnings()
	r.outcome = &result{
		Namespace: b.Cluster.Namespace, Cluster: b.Cluster.Name, Kubeconfig: r.files.KubeconfigFile(), Backup: b.File, Data: data,
		SnapshotsInBucket: snapshot.SettingsOf(b.ControlPlane).Bucket != nil, ready: isReady,
	}
	// A certificate from a clock that is ahead would not be valid yet.
	now := slices.MinFunc([]time.Time{time.Now(), r.client.Now()}, time.Time.Compare)
	return cmp.Or(ctx.Err(), r.renewKubeconfig(ctx, b, now, files.IsPastHalfLife))
}

// renewKubeconfig gives NAME.kubeconfig a new certificate from a backup's CA, if the present one is due.
func (r *run) renewKubeconfig(ctx context.Context, b *files.Blueprint, now time.Time, isDue files.RenewalRule) error {
	if r.dryRun {
		return nil
	}
	renewed, err := r.files.RenewKubeconfig(ctx, b, now, isDue)
	if renewed {
		r.progress.Say(r.name, "Renewed the certificate in %s", r.files.KubeconfigFile())
	}
	return err
}

// printBackupWarnings prints each warning of the last backup once.
func (r *run) printBackupWarnings() {
	for _, warning := range r.saved.Warnings {
		r.progress.Warn("%s", warning)
	}
	r.saved.Warnings = nil
}

// writeBackup writes only the keys and the objects.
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
	if r.saved, err = r.vault.SaveKeys(ctx, live.Scope, file, *keySecret); err != nil {
		return err
	}
	r.printBackupWarnings()
	written, err := r.files.BlueprintOf(file, r.saved.Objects)
	if err != nil {
		// Every later command would fail on that file.
		return errors.Join(err, os.Remove(file))
	}
	if spec := written.RecordedSpec(); !encryption.Enabled(spec) && !k3s.UsesDatastore(spec) {
		r.progress.Warn("the cluster does not encrypt its Secrets. %s To change that, see %s", clusterspec.SnapshotsHaveKeys, encrypt.Manual)
	}
	r.written, r.live = written, live
	if err := r.files.MarkFinished(file); err != nil {
		r.progress.Warn("the next backup may need the key for decryption: %v", err)
	}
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

// snapshotCopier downloads snapshots over SSH, which also works behind a jump host, and leaves the newest on the server.
type snapshotCopier struct {
	// hosts are those of the command, whose logins are reused.
	hosts    access.Hosts
	access   *access.Client
	progress *progress.Printer
}

// servers returns the sources of a backup's snapshot, the ready ones first.
func (c snapshotCopier) servers(b *files.Blueprint, live *livecluster.State, tokenHash string) (servers []backup.Server) {
	for _, machine := range live.ServersByHealth() {
		download := func(ctx context.Context, to io.Writer) error {
			return c.download(ctx, b, machine.Spec.ProviderID, tokenHash, to)
		}
		servers = append(servers, backup.Server{Name: machine.Name, Download: download})
	}
	return servers
}

// download saves a snapshot on the server with a claim, and streams it.
func (c snapshotCopier) download(ctx context.Context, b *files.Blueprint, claim, tokenHash string, to io.Writer) error {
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
	if saved.TokenHash != tokenHash {
		return etcdsnapshot.ErrOtherToken
	}
	return h.Download(ctx, saved.Link, to)
}
