package up

import (
	"context"
	"fmt"
	"os"
	"strings"

	"github.com/capk3s/capk3s/plugin/internal/output"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
)

// A creation that has failed can start over with different settings, once "down" has verified that no host has anything left of it. The
// files of that attempt are renamed, not deleted, because the cluster may have uploaded snapshots.

// recordRemoval lets the next "up" start over.
func (t *teardown) recordRemoval() error {
	b := t.blueprint
	if newest, err := t.files.NewestBackup(); err != nil || newest != b.File || !b.IsUnfinishedCreation() || b.WasRemoved() {
		return err
	}
	return output.CreateFile(files.RemovalRecordOf(b.File), []byte("The creation that wrote the backup of this name was removed. The next up starts over.\n"))
}

// startOverPhases returns nil unless the command replaces a removed creation.
func (r *run) startOverPhases() []phase {
	if r.removed == nil {
		return nil
	}
	return []phase{{"Rename the files of the removed attempt", changes, r.retireRemovedAttempt}}
}

// retireRemovedAttempt renames the kubeconfig before the backup, so that the command can be repeated after an interruption.
func (r *run) retireRemovedAttempt(context.Context) error {
	backup := r.removed.File
	for _, rename := range [][2]string{
		{r.files.KubeconfigFile(), strings.TrimSuffix(backup, files.BackupSuffix) + ".kubeconfig" + files.CanceledSuffix},
		{backup, backup + files.CanceledSuffix},
	} {
		if err := output.RenameFile(rename[0], rename[1]); err != nil && !os.IsNotExist(err) {
			return fmt.Errorf("renaming a file of the removed cluster: %w", err)
		}
	}
	r.progress.Say(r.name, "Starting over. The keys of the removed attempt are now in %s", backup+files.CanceledSuffix)
	return os.Remove(files.RemovalRecordOf(backup))
}
