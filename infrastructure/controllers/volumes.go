package controllers

import (
	"context"
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/existinghosts"
	"github.com/capk3s/capk3s/internal/existinghosts/claim"
	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
)

func keptVolumesOf(report hostops.Report) infrav1.KeptVolumes {
	kept := report.Volumes
	return infrav1.KeptVolumes{Cluster: kept.Cluster, Directories: kept.Directories, Truncated: kept.Truncated, AwayDisk: kept.AwayDisk}
}

// volumesRequested reports whether an annotation requests a change of the kept volumes.
func (s *hostScope) volumesRequested() bool {
	return metav1.HasAnnotation(s.host.ObjectMeta, infrav1.VolumesInUseAnnotation) || metav1.HasAnnotation(s.host.ObjectMeta, infrav1.EraseVolumesAnnotation)
}

// returnsVolumes reports whether the host's current claim uses directories that the host still lists as kept.
func (s *hostScope) returnsVolumes() bool {
	inUse, c := claim.VolumesInUseOf(s.host), claim.Of(s.host)
	isKept := func(directory string) bool { return slices.Contains(s.host.Status.KeptVolumes.Directories, directory) }
	return c.Phase == claim.Claimed && inUse.ID == c.ID && slices.ContainsFunc(inUse.Directories, isKept)
}

// erasesVolumes reports whether the host is unused, and keeps the volumes of the deleted Cluster that its annotation names.
func (s *hostScope) erasesVolumes() bool {
	deleted := s.host.Annotations[infrav1.EraseVolumesAnnotation]
	return deleted != "" && s.host.Status.State == infrav1.HostAvailable && existinghosts.KeepsVolumesFor(s.host, deleted)
}

// endVolumeRequests removes the annotations that are fulfilled or obsolete. The status must show the disk's current state.
func (s *hostScope) endVolumeRequests() {
	if !s.returnsVolumes() {
		delete(s.host.Annotations, infrav1.VolumesInUseAnnotation)
	}
	// The cleanup of a released claim can still keep volumes.
	mayKeep := claim.Of(s.host).Phase == claim.Released || existinghosts.KeepsVolumesFor(s.host, s.host.Annotations[infrav1.EraseVolumesAnnotation])
	if !mayKeep || s.host.Status.State == infrav1.HostClaimed {
		delete(s.host.Annotations, infrav1.EraseVolumesAnnotation)
	}
}

// giveUpKeptVolumes records on the hosts that no machine has that the volumes of a deleted Cluster are to be erased. The release of a
// claim does that for the other hosts.
func (p *Provider) giveUpKeptVolumes(ctx context.Context, s *machineScope) error {
	hosts := &infrav1.KThreesSSHHostList{}
	if err := p.Client.List(ctx, hosts, client.InNamespace(s.machine.Namespace)); err != nil {
		return fmt.Errorf("listing the KThreesSSHHosts: %w", err)
	}
	for i := range hosts.Items {
		host := &hosts.Items[i]
		c := claim.Of(host)
		willKeep := c.Volumes == claim.KeepVolumes && c.Cluster == s.clusterName()
		keeps := c.Phase != claim.Claimed && c.Volumes != claim.EraseVolumes && existinghosts.KeepsVolumesFor(host, s.clusterName())
		if host.Name == s.host.Name || (!keeps && !willKeep) {
			continue
		}
		err := p.patch(ctx, host, func() {
			metav1.SetMetaDataAnnotation(&host.ObjectMeta, infrav1.EraseVolumesAnnotation, s.clusterName())
		})
		if client.IgnoreNotFound(err) != nil {
			return err
		}
	}
	return nil
}
