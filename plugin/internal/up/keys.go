package up

import (
	"context"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
	"github.com/capk3s/capk3s/plugin/internal/up/livecluster"
	"github.com/capk3s/capk3s/plugin/internal/up/members"
)

func (r *run) adoptKey(ctx context.Context) (err error) {
	r.replacesKey, err = r.keyStore().Adopt(ctx)
	return err
}

// adoptKeyAfterHandOver is for a resumed command, whose cluster may have received a new key since.
func (r *run) adoptKeyAfterHandOver(ctx context.Context) error {
	if !r.responds(ctx, k3s.EndpointOf(r.blueprint.Cluster)) || !files.Exists(r.files.KubeconfigFile()) {
		return nil
	}
	if err := r.connectWithKubeconfig(ctx); err != nil {
		return err
	}
	if live, err := livecluster.Read(ctx, r.client, r.name); err == nil && live.IsRecorded() && live.ComesFrom(r.blueprint) {
		return r.adoptKey(ctx)
	}
	return nil
}

func (r *run) openAuthorizations(ctx context.Context) (err error) {
	if r.authorizations == nil {
		r.authorizations, err = r.files.LoadAuthorizations(ctx, r.blueprint)
	}
	return err
}

// finishKeyReplacement revokes the previous key without waiting for the cluster's health, because that key may have leaked.
func (r *run) finishKeyReplacement(ctx context.Context) error {
	if !r.replacesKey {
		return nil
	}
	err := r.await(ctx, "Backing up the new SSH key", func() error {
		if err := r.keyStore().EndReplacement(ctx); err != nil {
			return err
		}
		return r.writeBackup(ctx)
	})
	if err != nil {
		return err
	}
	return r.revokeStaleKeys(ctx)
}

// revokeStaleKeys follows a backup, so the newest backup always has a key that works.
func (r *run) revokeStaleKeys(ctx context.Context) error {
	// A recovery from a different directory has not replaced the snapshot's objects yet.
	if metav1.HasAnnotation(r.live.Cluster.ObjectMeta, files.RecoveringAnnotation) {
		return nil
	}
	if err := r.openAuthorizations(ctx); err != nil {
		return err
	}
	return members.Revoker{
		Name: r.name, Written: r.written, Live: r.live, NamesHosts: r.namesHosts(),
		Authorizations: r.authorizations, Reservations: r.reservations, Access: r.access, Progress: r.progress,
	}.RevokeStaleKeys(ctx)
}
