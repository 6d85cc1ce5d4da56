package up

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/internal/snapshot"
	"github.com/capk3s/capk3s/internal/spec/encryption"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/plugin/internal/etcdsnapshot"
	"github.com/capk3s/capk3s/plugin/internal/output"
	"github.com/capk3s/capk3s/plugin/internal/up/encrypt"
)

// copiedSnapshot is the name of the snapshots that "up" saves. A server keeps its newest, because the operator may count on it.
const copiedSnapshot = "capk3s-up"

// checkAPI returns an error at once unless the API of a complete cluster is usable. It needs no provider.
func (r *run) checkAPI(ctx context.Context) error {
	b := r.blueprint
	unfinished := r.unfinishedError(b)
	if b.unfinished() && !r.responds(ctx, k3s.EndpointOf(b.cluster)) {
		return unfinished
	}
	if err := r.checkEndpoint(ctx); err != nil {
		return err
	}
	if connected, err := r.connectUnlessPreview(ctx); !connected {
		return err
	}
	if b.unfinished() {
		if live, err := readCluster(ctx, r.client, r.name); err != nil || !live.isRecorded() || !live.comesFrom(b) {
			return unfinished
		}
		return nil
	}
	if err := r.client.Get(ctx, client.ObjectKey{Name: metav1.NamespaceSystem}, &corev1.Namespace{}); err != nil {
		if found := r.diagnose(ctx); !found.fault.hasWorkingServer() {
			return fmt.Errorf("the API of cluster %s has failed: %w. %s", r.name, err, found.advice)
		}
		return fmt.Errorf("the API of cluster %s has failed: %w", r.name, r.explainAPIError(err))
	}
	return nil
}

// comesFrom reports whether the objects are those of an unfinished backup, and not those of the snapshot or of the previous cluster.
func (l *liveCluster) comesFrom(b *blueprint) bool {
	if b.snapshot() == "" {
		return true
	}
	record, _ := initialization.RecordOf(l.KThrees()) // An invalid record is nil.
	return record != nil && record.Restore != nil && record.Restore.RequestedAt.Equal(&b.record.Restore.RequestedAt)
}

// isRecorded reports whether the operator has seen the cluster, and ended any restore.
func (l *liveCluster) isRecorded() bool {
	record, _ := initialization.RecordOf(l.KThrees()) // An invalid record is nil.
	return record != nil && record.ClusterUID != "" && !record.Restores()
}

// backUpAtOnce does not wait for the cluster, so that it can run from cron.
func (r *run) backUpAtOnce(ctx context.Context) error {
	r.progress.say(r.name, "Writing a backup")
	if err := r.writeBackup(ctx); err != nil {
		return err
	}
	r.warnOfRepairs(ctx, r.written, r.live)
	r.warnOfKeyReplacement(ctx)
	r.outcome = r.addSnapshot(ctx, r.written, r.live)
	return ctx.Err()
}

// finish writes the backup of the complete cluster, which ends an unfinished creation or recovery.
func (r *run) finish(ctx context.Context) error {
	if err := r.await(ctx, "Writing a backup", func() error { return r.writeBackup(ctx) }); err != nil {
		return err
	}
	r.warnOfKeyReplacement(ctx)
	done := r.addSnapshot(ctx, r.written, r.live)
	done.ready = true
	r.outcome = done
	return nil
}

func (r *run) writeBackup(ctx context.Context) error {
	live, err := readCluster(ctx, r.client, r.name)
	if err != nil {
		return err
	}
	if encrypt.IsUnfinished(live.KThrees()) {
		// A recovery would restore the pause, and a spec that differs from the servers.
		return fmt.Errorf("no backup was written, because the encryption of the Secrets is unfinished. To finish it, run: %s", r.commandWithHosts(r.blueprint))
	}
	file, err := r.nextBackup()
	if err != nil {
		return err
	}
	// The user deletes this Secret to request a new key. The hosts accept the previous one until then.
	keySecret := r.blueprint.find("Secret", r.blueprint.keySecretName())
	objects, warnings, err := r.vault.BackUp(ctx, live.Scope, file, *keySecret)
	if err != nil {
		return err
	}
	for _, warning := range warnings {
		r.progress.warn("%s", warning)
	}
	written, err := r.blueprintOf(file, objects)
	if err != nil {
		// Every later command would fail on that file.
		return errors.Join(err, os.Remove(file))
	}
	if spec := written.recordedSpec(); !encryption.Enabled(spec) && !k3s.UsesDatastore(spec) {
		r.progress.warn("the cluster does not encrypt its Secrets. %s To change that, see %s", snapshotsHaveKeys, encrypt.Manual)
	}
	r.written, r.live = written, live
	return nil
}

// warnOfRepairs names the command for each problem that a backup leaves as it is.
func (r *run) warnOfRepairs(ctx context.Context, b *blueprint, live *liveCluster) {
	r.warnOfProviders(ctx, b)
	for i := range live.machines.Items {
		if machine := &live.machines.Items[i]; !conditions.IsTrue(machine, clusterv1.MachineReadyCondition) {
			r.progress.warn("Machine %s is not ready. To find the cause, run: %s", machine.Name, live.Command("status"))
			return
		}
	}
}

// addSnapshot copies a snapshot beside a new backup. A failure is part of the result, because the keys are already saved.
func (r *run) addSnapshot(ctx context.Context, b *blueprint, live *liveCluster) *result {
	done := &result{
		Namespace: b.cluster.Namespace, Cluster: r.name, Kubeconfig: r.kubeconfigFile(), Backup: b.file,
		SnapshotsInBucket: snapshot.SettingsOf(b.controlPlane).Bucket != nil,
	}
	if k3s.UsesDatastore(b.serverSpec()) {
		done.SnapshotProblem = "the cluster has an external datastore, which needs its own backup"
		return done
	}
	if !b.hasVerifiedToken(ctx) {
		done.SnapshotProblem = "no recovery could use this backup, because its token is being rotated or is not verified. Keep your previous files, and run: " +
			live.Command("status")
		return done
	}
	var problems []string
	for _, machine := range live.serversByHealth() {
		err := r.copySnapshotFrom(ctx, b, machine.Spec.ProviderID)
		if err == nil {
			done.Snapshot = snapshotBeside(b.file)
			return done
		}
		problems = append(problems, fmt.Sprintf("server %s: %v", machine.Name, err))
	}
	cause := cmp.Or(strings.Join(problems, "; "), "no server has a host")
	done.SnapshotProblem = output.OneLine(cause) + ". To try again, run: clusterctl k3s up " + r.name
	return done
}

// serversByHealth returns the servers that have a host, the ready ones first.
func (l *liveCluster) serversByHealth() []*clusterv1.Machine {
	var ready, others []*clusterv1.Machine
	for i := range l.machines.Items {
		machine := &l.machines.Items[i]
		switch {
		case !isServer(machine) || machine.Spec.ProviderID == "":
		case conditions.IsTrue(machine, clusterv1.MachineReadyCondition):
			ready = append(ready, machine)
		default:
			others = append(others, machine)
		}
	}
	return slices.Concat(ready, others)
}

// copySnapshotFrom saves a snapshot on the server with a claim, and streams it into an encrypted file beside the backup.
func (r *run) copySnapshotFrom(ctx context.Context, b *blueprint, claim string) error {
	machine := b.machineWith(claim)
	if machine == nil || named(b.hosts, machine.Spec.Host) == nil {
		return errors.New("it has no KThreesSSHHost")
	}
	h := r.host(machine.Spec.Host)
	if h == nil {
		var err error
		if h, err = r.hostOf(b, named(b.hosts, machine.Spec.Host)); err != nil {
			return err
		}
		defer h.disconnect()
	}
	r.progress.say(h.name, "Saving and copying a snapshot")
	saved, err := h.shell().SaveSnapshot(ctx, claim, b.serverPort(), copiedSnapshot)
	if err != nil {
		return err
	}
	// The next snapshot removes a link that is left.
	defer func() { _ = h.shell().RemoveLink(ctx, saved) }()
	if saved.TokenHash != k3s.TokenHash(b.serverToken(ctx)) {
		return errors.New("it has a different token than the backup, which could not open its snapshot")
	}
	return r.writeEncrypted(ctx, snapshotBeside(b.file), func(to io.Writer) error { return h.download(ctx, saved.Link, to) })
}

// writeEncrypted creates a file only if it decrypts to a complete snapshot. No part of the snapshot reaches the disk in clear text.
func (s *session) writeEncrypted(ctx context.Context, name string, download func(io.Writer) error) error {
	return output.CreateFileWith(name, func(file *os.File) error {
		encrypted, err := s.vault.Encrypt(ctx, file)
		if err != nil {
			return err
		}
		if err := download(encrypted); err != nil {
			return err
		}
		if err := errors.Join(encrypted.Close(), file.Sync()); err != nil {
			return err
		}
		decrypted, to := io.Pipe()
		defer decrypted.Close()
		go func() { to.CloseWithError(s.vault.Decrypt(ctx, file.Name(), to, io.Discard)) }()
		if _, err := etcdsnapshot.Verify(decrypted); err != nil {
			return fmt.Errorf("the copy of the snapshot is incomplete: %w", err)
		}
		return nil
	})
}
