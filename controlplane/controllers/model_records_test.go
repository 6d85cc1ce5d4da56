package controllers

import (
	"maps"
	"slices"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/initialization"
)

// modelRecords tracks the user's changes to the annotations of the control plane.
type modelRecords struct {
	// exports are all sets of annotations that the user could have exported into a manifest.
	exports []map[string]string

	// manifest has the annotations of a replacement that no reconcile has seen yet; otherwise nil. Until then the model's
	// control plane keeps its records, because the invariants read them.
	manifest map[string]string

	// replacedOften is set by the first replacement. More follow at random after the control plane's writes, as with Argo CD.
	replacedOften bool

	// ended are the restore requests that were completed or refused.
	ended []initialization.Restore
}

// replaceObject simulates kubectl replace with the current spec. The manifest comes from Git and has no records, or was exported
// earlier.
func (m *model) replaceObject() {
	r := &m.records
	r.replacedOften, r.manifest = true, map[string]string{}
	m.controller.wake()
	completed := slices.ContainsFunc(r.ended, func(restore initialization.Restore) bool { return restore.Result == initialization.RestoreCompleted })
	if len(r.exports) == 0 || m.chance(2) {
		m.logf("the user replaces the control plane with a manifest without annotations")
		if completed {
			m.reached[replacedAfterRestore] = true
		}
		return
	}
	i := m.random.IntN(len(r.exports))
	maps.Copy(r.manifest, r.exports[i])
	m.logf("the user replaces the control plane with export %d of %d", i+1, len(r.exports))
	exported := recordOrEmpty(controlPlaneWith(r.manifest))
	if completed && (exported.Restore == nil || exported.Restores()) {
		m.reached[revertedAfterRestore] = true
	}
}

func controlPlaneWith(annotations map[string]string) *controlplanev1.KThreesControlPlane {
	controlPlane := &controlplanev1.KThreesControlPlane{}
	controlPlane.Annotations = annotations
	return controlPlane
}

// storedAnnotations returns the annotations that a reconcile reads, which are those of a replacement if there was one.
func (m *model) storedAnnotations() map[string]string {
	manifest := m.records.manifest
	if manifest == nil {
		return m.controlPlane.Annotations
	}
	// The user's own annotations are in the manifest for as long as the user wants them.
	for _, key := range []string{controlplanev1.AllowInitAnnotation, controlplanev1.RetryInPlaceUpdateAnnotation} {
		delete(manifest, key)
		if value, set := m.controlPlane.Annotations[key]; set {
			manifest[key] = value
		}
	}
	m.records.manifest = nil
	return manifest
}

// writeAnnotations checks and stores the annotations that the controller writes.
func (m *model) writeAnnotations(written *controlplanev1.KThreesControlPlane) {
	next := recordOrEmpty(written)
	m.checkEndOfRotation(&next)
	m.checkRestoreNotRepeated(&next)
	m.controlPlane.Annotations = maps.Clone(written.Annotations)
	m.noteRotationRecord(written.Annotations[controlplanev1.TokenRotationAnnotation])
	m.noteUpdateRecord(written.Annotations[controlplanev1.InPlaceUpdateAnnotation])
	m.records.exports = append(m.records.exports, maps.Clone(written.Annotations))
	m.recordWrite("records: first Machine %q, served %t, abandoned %t, cluster %q, previous CAs on %v, remediation %s",
		next.Machine, next.Served, next.Abandoned, next.ClusterUID, next.FormerCAs, written.Annotations[controlplanev1.RemediationInProgressAnnotation])
}

// noteEndedRestore is called after each write of the records Secret. A restore has ended once the Secret has its result.
func (m *model) noteEndedRestore() {
	if restore := m.record().Restore; restore != nil && restore.Result != "" && !slices.Contains(m.records.ended, *restore) {
		m.records.ended = append(m.records.ended, *restore)
		// Few clusters are restored, so a replacement would rarely follow by chance.
		if m.chance(3) {
			m.replaceObject()
		}
	}
}

// checkRestoreNotRepeated checks a record before it is written: a request that has ended is never started or refused again.
func (m *model) checkRestoreNotRepeated(next *initialization.Record) {
	for _, ended := range m.records.ended {
		if next.Restore != nil && next.Restore.RequestedAt.Equal(&ended.RequestedAt) && next.Restore.Result != ended.Result {
			m.fail(restoreRepeated)
		}
	}
}

func recordOrEmpty(controlPlane *controlplanev1.KThreesControlPlane) initialization.Record {
	if record := initialization.Parse(controlPlane).Record; record != nil {
		return *record
	}
	return initialization.Record{}
}
