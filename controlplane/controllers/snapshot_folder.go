package controllers

import (
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/operation/inplace"
	"github.com/capk3s/capk3s/internal/snapshot"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// lacksSnapshotFolder reports whether the cluster needs its own folder in the bucket, and none is recorded.
func (s *scope) lacksSnapshotFolder() bool {
	return s.ControlPlane.Annotations[controlplanev1.SnapshotFolderAnnotation] == "" &&
		k3s.NeedsSnapshotFolder(s.dropIns.Resolve(&s.ControlPlane.Spec.KThreesConfigSpec))
}

// findSnapshotFolder gives a cluster that has run its own folder, in memory. [saveRecords] stores it.
func (s *scope) findSnapshotFolder() {
	if !s.lacksSnapshotFolder() {
		return
	}
	// The servers have the folder if both copies of the record were lost.
	for _, machine := range s.Machines.SortedByCreationTimestamp() {
		if config := s.Configs[machine.Name]; config != nil {
			defaults, _ := k3s.SnapshotDefaultsOf(config)
			snapshot.SetFolder(s.ControlPlane, defaults.Folder)
		}
	}
	snapshot.SetFolder(s.ControlPlane, snapshot.DerivedFolder(client.ObjectKeyFromObject(s.Cluster), s.record))
}

// chooseSnapshotFolder gives a new cluster its own folder, in memory. It waits for the first Machine, because a control plane that was
// recreated from Git may still get its records from a backup.
func (s *scope) chooseSnapshotFolder(p *plan) {
	if p.create != nil && s.lacksSnapshotFolder() {
		snapshot.SetFolder(s.ControlPlane, snapshot.NewFolder(client.ObjectKeyFromObject(s.Cluster)))
	}
}

// snapshotDefaults returns the folder and the retention for a server that is created or updated now.
func (s *scope) snapshotDefaults() k3s.SnapshotDefaults {
	return snapshot.DefaultsOf(s.ControlPlane, s.dropIns.Resolve(&s.ControlPlane.Spec.KThreesConfigSpec), s.Configs)
}

// updateSnapshotDefaults adds the current defaults to an in-place update if its server has different ones.
func (s *scope) updateSnapshotDefaults(update *inplace.Record) {
	config := s.Configs[update.Machine]
	if config == nil {
		return
	}
	desired := s.snapshotDefaults()
	if current, _ := k3s.SnapshotDefaultsOf(config); current == desired {
		return
	}
	if update.Settings == nil {
		update.Settings = &inplace.Settings{ServerConfig: config.Spec.ServerConfig, AgentConfig: config.Spec.AgentConfig}
	}
	update.Settings.SnapshotDefaults = &desired
}
