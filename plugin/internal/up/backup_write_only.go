package up

import (
	"context"
	"errors"
	"fmt"

	"github.com/capk3s/capk3s/plugin/internal/command/backup"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
	"github.com/capk3s/capk3s/plugin/internal/up/livecluster"
)

// loadFromCluster is [run.load] for a command that has only public keys. It takes the objects from the cluster instead of a backup.
func (r *run) loadFromCluster(ctx context.Context) error {
	readsBackup := r.snapshot != "" || r.backupFile != "" || r.cancelRecovery
	if r.namesHosts() || readsBackup || r.yes {
		return errors.New("with only a public key, the command can only write a backup. For anything else it must read its files: add --identity")
	}
	withKey := fmt.Sprintf("clusterctl k3s up %s with --identity, or with the passphrase", r.name)
	switch unfinished, err := r.files.PossiblyUnfinished(); {
	case err != nil:
		return err
	case unfinished != "":
		return fmt.Errorf("no backup was written, because %s may belong to an unfinished creation or recovery. To check that, run %s", unfinished, withKey)
	case !files.Exists(r.files.KubeconfigFile()):
		return fmt.Errorf("no backup was written, because %s is missing. Use the cluster's directory. To write that file again, run %s",
			r.files.KubeconfigFile(), withKey)
	}
	r.access.AddServersToRoute(r.files.AuthorizedHosts())
	b, err := r.readRunningCluster(ctx)
	switch {
	case err != nil:
		return fmt.Errorf("no backup was written, because cluster %s cannot be read: %w. For a diagnosis, run %s", r.name, err, withKey)
	case b.ClusterKey() == nil:
		return fmt.Errorf("no backup was written, because Secret %s is missing, and only the earlier backups have the cluster's SSH key. Run %s",
			b.KeySecretName(), withKey)
	}
	r.mode = backupOnly
	r.blueprint = b
	r.warnOfNamespace()
	return nil
}

func (r *run) readRunningCluster(ctx context.Context) (*files.Blueprint, error) {
	// Without --namespace, the client finds the cluster as in the other commands.
	client, err := r.connectToCluster(r.namespace)
	if err != nil {
		return nil, err
	}
	live, err := livecluster.Read(ctx, client, r.name)
	if err != nil {
		return nil, err
	}
	objects, err := backup.ObjectsOf(ctx, live.Scope)
	if err != nil {
		return nil, err
	}
	return r.files.BlueprintOf("the cluster's state", objects)
}
