package up

import (
	"context"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/capk3s/capk3s/pkg/k3s"
)

func (r *run) adoptKey(ctx context.Context) (err error) {
	r.replacesKey, err = r.keyStore().adoptKey(ctx)
	return err
}

// adoptKeyAfterHandOver is for a resumed command, whose cluster may have received a new key since.
func (r *run) adoptKeyAfterHandOver(ctx context.Context) error {
	if !r.responds(ctx, k3s.EndpointOf(r.blueprint.cluster)) || !fileExists(r.files.kubeconfigFile()) {
		return nil
	}
	if err := r.connectWithKubeconfig(ctx); err != nil {
		return err
	}
	if live, err := readCluster(ctx, r.client, r.name); err == nil && live.isRecorded() && live.comesFrom(r.blueprint) {
		return r.adoptKey(ctx)
	}
	return nil
}

func (r *run) openAuthorizations(ctx context.Context) (err error) {
	if r.authorizations == nil {
		r.authorizations, err = r.files.loadAuthorizations(ctx, r.blueprint)
	}
	return err
}

// finishKeyReplacement revokes the previous key without waiting for the cluster's health, because that key may have leaked.
func (r *run) finishKeyReplacement(ctx context.Context) error {
	if !r.replacesKey {
		return nil
	}
	err := r.await(ctx, "Backing up the new SSH key", func() error {
		if err := r.keyStore().endReplacement(ctx); err != nil {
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
	if metav1.HasAnnotation(r.live.Cluster.ObjectMeta, recoveringAnnotation) {
		return nil
	}
	if err := r.openAuthorizations(ctx); err != nil {
		return err
	}
	return revoker{
		name: r.name, written: r.written, live: r.live, namesHosts: r.namesHosts(),
		authorizations: r.authorizations, reservations: r.reservations, access: r.access, progress: r.progress,
	}.revokeStaleKeys(ctx)
}
