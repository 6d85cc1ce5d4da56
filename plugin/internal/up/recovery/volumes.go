package recovery

import (
	"context"
	"path"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/existinghosts/claim"
	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
	"github.com/capk3s/capk3s/internal/localvolume"
	"github.com/capk3s/capk3s/plugin/internal/up/access"
	"github.com/capk3s/capk3s/plugin/internal/up/livecluster"
)

// The operator gives the servers' volumes to their new Nodes. A worker keeps its Node, so the recovery only compares its directories with
// the snapshot's volumes.

// startWorker records the worker's directories first, because the kubelet creates a missing one for its Pod.
func (r *Recovery) startWorker(ctx context.Context, h *access.Host) error {
	if err := r.compareVolumes(ctx, h); err != nil && ctx.Err() == nil {
		r.Progress.Warn("the volumes on host %s were not compared with the snapshot, so one that was deleted since then starts empty: %v", h.Name, err)
	}
	return r.startK3s(ctx, h)
}

// compareVolumes marks each volume whose directory was deleted after the snapshot. The host keeps the others, so that the operator names
// those that the snapshot does not know.
func (r *Recovery) compareVolumes(ctx context.Context, h *access.Host) error {
	all := &corev1.PersistentVolumeList{}
	if err := r.client.List(ctx, all); err != nil {
		return err
	}
	directories := map[*corev1.PersistentVolume]string{}
	storage := []string{r.blueprint.ConfigOf(false).DataDir() + "/storage"}
	for i := range all.Items {
		placement, isLocal := localvolume.PlacementOf(&all.Items[i])
		if isLocal && placement.Node == claim.NodeName(h.Name, h.Report.Claim) && strings.HasPrefix(path.Base(placement.Path), "pvc-") {
			directories[&all.Items[i]] = placement.Path
			storage = append(storage, path.Dir(placement.Path))
		}
	}
	slices.Sort(storage)
	if err := h.Perform(ctx, hostops.KeepVolumes(h.Report.Claim, r.blueprint.QualifiedName(), slices.Compact(storage)...)); err != nil {
		return err
	}
	for volume, directory := range directories {
		if present := h.Report.Volumes; present.Truncated || slices.Contains(present.Directories, directory) {
			continue
		}
		if err := livecluster.MergePatch(ctx, r.client, volume, `{"metadata":{"annotations":{%q:""}}}`, controlplanev1.VolumeEmptiedAnnotation); err != nil {
			return err
		}
	}
	return nil
}
