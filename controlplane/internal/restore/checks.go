package restore

import (
	"maps"
	"path"
	"slices"
	"strings"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/hostpool"
	"github.com/capk3s/capk3s/controlplane/internal/k0smotron"
	"github.com/capk3s/capk3s/controlplane/internal/snapshots"
	"github.com/capk3s/capk3s/controlplane/internal/workload"
	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// Checks holds the results of the checks that a restore shares with other changes. Each error is nil if its check has passed.
type Checks struct {
	// TokenExists passes for a token that could not be verified. TokenAvailable passes only if a machine may get the token now.
	TokenExists, TokenAvailable *refusal.Error

	// These checks apply to the creation of a server.
	CertificatesAvailable     *refusal.Error
	EndpointKnown             *refusal.Error
	InfrastructureProvisioned *refusal.Error
	TemplateExists            *refusal.Error
	SpecAccepted              *refusal.Error
	NoRecentCreateFailure     *refusal.Error
	TopologyVersionSettled    *refusal.Error
	SnapshotFitsEncryption    *refusal.Error

	// These checks apply to the deletion of working servers.
	SpecFitsServers   *refusal.Error
	BootstrapDataFits *refusal.Error

	// VolumeHolds has an error for each server whose local volumes must not be deleted, by the name of its Machine.
	VolumeHolds map[string]*refusal.Error

	// HostsReachable passes if the existing hosts of all working servers can be erased. Such a server would otherwise keep running
	// without a Machine. HostAvailable passes if a new server can get a host once all servers are deleted.
	HostsReachable, HostAvailable hostpool.Verdict

	// These checks apply to the cleanup.
	APIReachable          *refusal.Error
	NoRecentUploadFailure *refusal.Error
}

// failed returns the non-nil errors.
func failed(results ...*refusal.Error) (failures []*refusal.Error) {
	for _, result := range results {
		if result != nil {
			failures = append(failures, result)
		}
	}
	return failures
}

// checkStart returns the failed checks that prevent a restore from starting.
func (in *Input) checkStart() []*refusal.Error {
	c := &in.Checks
	return failed(
		c.TokenExists, c.CertificatesAvailable, c.EndpointKnown, c.InfrastructureProvisioned, c.TemplateExists, in.specRenders(),
		c.NoRecentCreateFailure, c.TopologyVersionSettled, in.Catalog.CheckRequest(), in.Catalog.CheckCAs(in.Certificates),
		in.tokenOpensSnapshot(), c.SnapshotFitsEncryption, in.snapshotSurvivesCleanup(),
	)
}

// checkVolumes returns the consent that is missing for the local volumes of the previous servers.
func (in *Input) checkVolumes() (holds []*refusal.Error) {
	for _, machine := range slices.Sorted(maps.Keys(in.Checks.VolumeHolds)) {
		holds = append(holds, in.Checks.VolumeHolds[machine])
	}
	return holds
}

// checkDiscard returns the failed checks that prevent a restore from deleting running servers.
func (in *Input) checkDiscard() []*refusal.Error {
	c := &in.Checks
	return append(in.checkStart(), failed(c.SpecFitsServers, in.snapshotOutlivesServers(), c.BootstrapDataFits)...)
}

// checkCreation returns the failed checks that prevent the creation of the restored server.
func (in *Input) checkCreation() []*refusal.Error {
	c := &in.Checks
	return failed(c.TokenAvailable, c.CertificatesAvailable, c.TemplateExists, c.NoRecentCreateFailure, in.tokenOpensSnapshot(), c.SnapshotFitsEncryption)
}

// checkSuccessor returns the failed checks that would prevent the creation of the final server after a trial. That server needs the
// snapshot's token, not the datastore's.
func (in *Input) checkSuccessor() []*refusal.Error {
	c := &in.Checks
	return failed(c.TokenExists, c.CertificatesAvailable, c.TemplateExists, in.specRenders(), c.BootstrapDataFits, c.SnapshotFitsEncryption)
}

// checkCleanup returns the failed checks that prevent the cleanup.
func (in *Input) checkCleanup() []*refusal.Error {
	c := &in.Checks
	return failed(c.APIReachable, in.Etcd.MembersKnown(), in.servedCAsKnown(), c.NoRecentUploadFailure)
}

// tokenOpensSnapshot returns an error if the snapshot to restore was encrypted with a token other than the cluster's.
//
// While all servers are down, the token in the Secret may be unverified. The catalog has such a token only once the restore has
// started, and the check passes without one. It must therefore run again before the restored server is created.
func (in *Input) tokenOpensSnapshot() *refusal.Error {
	if in.Requested == nil && in.Record.Restore != nil {
		return in.Catalog.CheckToken(in.Record.Restore.Snapshot)
	}
	return in.Catalog.CheckToken(in.ControlPlane.Spec.Restore.Snapshot)
}

// specRenders checks that bootstrap data can be rendered from the spec, before a restore creates its server.
func (in *Input) specRenders() *refusal.Error {
	switch {
	case in.Checks.SpecAccepted != nil:
		return in.Checks.SpecAccepted
	case in.SpecProblem != nil:
		return refusal.New(controlplanev1.SpecInvalidReason, "Cannot render bootstrap data from spec.kthreesConfigSpec: %v", in.SpecProblem)
	case in.VerifyErr != nil:
		// The spec could not be validated, or the snapshot could not be looked up in S3. The error may be transient.
		return refusal.New(UnverifiedReason, "The restore could not be verified: %v", in.VerifyErr)
	}
	return nil
}

// snapshotOutlivesServers checks that the requested snapshot will still be available after the servers are deleted. It fails
// unless the snapshot is in the S3 bucket and belongs to this cluster.
func (in *Input) snapshotOutlivesServers() *refusal.Error {
	if in.SpecProblem != nil || in.VerifyErr != nil {
		return in.Catalog.CheckOutlivesServers(nil)
	}
	return in.Catalog.CheckOutlivesServers(&in.Bucket)
}

// snapshotSurvivesCleanup fails for a file in the data directory of an existing host. The restored server can get only a host whose
// cleanup has deleted that directory.
func (in *Input) snapshotSurvivesCleanup() *refusal.Error {
	spec := &in.ControlPlane.Spec
	kind := spec.MachineTemplate.Spec.InfrastructureRef.Kind
	existingHosts := kind == infrav1.MachineTemplateKind || kind == k0smotron.Kind+"Template"
	if !existingHosts || !strings.HasPrefix(path.Clean(spec.Restore.Snapshot), in.DataDir+"/") || len(in.Machines) == 0 {
		return nil
	}
	return refusal.New(snapshots.UnavailableReason, "Snapshot %s is in %s, which the cleanup of a host deletes. Copy the file to a different "+
		"directory, and request the restore with that path. %s", spec.Restore.Snapshot, in.DataDir, saveFirst)
}

// servedCAsKnown returns an error if the CA bundle could not be fetched from the server that restored the snapshot.
func (in *Input) servedCAsKnown() *refusal.Error {
	if in.Workload.CAsErr == nil {
		return nil
	}
	return refusal.New(workload.UnreachableReason, "Failed to read the CAs of the restored server: %v", in.Workload.CAsErr)
}
