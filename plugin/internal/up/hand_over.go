package up

import (
	"context"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/plugin/internal/command/backup"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
	"github.com/capk3s/capk3s/plugin/internal/up/livecluster"
)

// handOver restores the objects of an unfinished backup into the cluster. From then on, its own providers manage it.
func (r *run) handOver(ctx context.Context) error {
	b := r.blueprint
	return r.await(ctx, "Handing the cluster over to its own providers", func() error {
		cluster := &clusterv1.Cluster{}
		switch err := r.client.Get(ctx, client.ObjectKeyFromObject(b.Cluster), cluster); {
		case apierrors.IsNotFound(err):
			return backup.Restore(ctx, r.client, b.File, b.Objects)
		case err != nil || !metav1.HasAnnotation(cluster.ObjectMeta, files.RecoveringAnnotation):
			return err
		}
		if err := backup.Restore(ctx, r.client, b.File, b.Objects); err != nil {
			return err
		}
		return livecluster.MergePatch(ctx, r.client, cluster, `{"metadata":{"annotations":{%q:null}},"spec":{"paused":null}}`, files.RecoveringAnnotation)
	})
}
