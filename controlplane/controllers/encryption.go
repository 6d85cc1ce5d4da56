package controllers

import (
	"context"
	"regexp"
	"strconv"
	"time"

	"sigs.k8s.io/cluster-api/util/collections"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/snapshots"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/internal/snapshot"
	"github.com/capk3s/capk3s/internal/spec/encryption"
	"github.com/capk3s/capk3s/internal/spec/speccheck"
	"github.com/capk3s/capk3s/internal/text"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/refusal"
	"github.com/capk3s/capk3s/pkg/token"
)

// readTokenOrigin finds out whether a cluster that appears to be new may find data in its external datastore.
func (r *Reconciler) readTokenOrigin(ctx context.Context, s *scope) (err error) {
	if s.state().Phase != initialization.NotStarted || !k3s.UsesDatastore(s.resolvedSpec()) {
		return nil
	}
	if s.tokenSupplied, err = token.IsSupplied(ctx, r.keeper(s)); err != nil {
		// No server is created without a token.
		s.credentials.Token = nil
	}
	return err
}

// resolvedSpec returns spec.kthreesConfigSpec with the drop-in files from Secrets. Never store or log it.
func (s *scope) resolvedSpec() *bootstrapv1.KThreesConfigSpec {
	return s.dropIns.Resolve(&s.ControlPlane.Spec.KThreesConfigSpec)
}

// restoreIsPending reports whether a restore is requested or in progress.
func (s *scope) restoreIsPending() bool { return s.requestedRestore() != nil || s.record.Restores() }

// encryption returns the record of the cluster's secrets encryption. The servers' KThreesConfigs have priority over the annotation,
// because a user who encrypts a running cluster changes those.
//
// settled is false while the record is only the choice for a server that is created now. It must not be saved before then, because a
// control plane that was recreated from Git may still get its records from a backup.
func (s *scope) encryption() (record encryption.Record, settled bool) {
	record, found := encryption.RecordOf(s.ControlPlane)
	if enabled, known := s.serversEncrypt(found); known {
		if !found || enabled != record.Enabled {
			record = encryption.NewRecord(enabled, s.now)
			// A restore reveals nothing about other snapshots.
			record.EnabledLater = found && enabled && !s.record.Restores()
		}
		return record, true
	}
	spec := s.resolvedSpec()
	setting := encryption.Setting(spec)
	hasNeverServed := !s.record.Served && !s.record.Reinit
	enabledByDefault := record.Enabled && setting == nil && !record.Since.IsZero()
	switch {
	case !found:
		return encryption.Choose(setting, s.initialData(), s.now), false
	case enabledByDefault && s.tokenSupplied && hasNeverServed && len(s.Machines) == 0:
		// The token was replaced after the choice, so it may open existing data.
		return encryption.Choose(nil, encryption.UnknownData, s.now), true
	case !s.awaitsFirstServer() || record.Conflict(setting) == "":
		return record, true
	case !k3s.UsesDatastore(spec):
		// The first server is replaced together with its data.
		return encryption.NewRecord(*setting, s.now), true
	case hasNeverServed:
		return record.Correct(setting, s.now), true
	}
	return record, true
}

func (s *scope) awaitsFirstServer() bool {
	phase := s.state().Phase
	return phase == initialization.NotStarted || phase == initialization.Starting
}

// serversEncrypt returns the setting of the servers that hold the cluster's data. Without a record, any server counts.
func (s *scope) serversEncrypt(recorded bool) (enabled, known bool) {
	servers := s.Active()
	switch {
	case !recorded:
	case s.record.Restores() && s.record.Served:
		servers = servers.Filter(collections.Not(s.restoreState().PreviousMachines().Has))
	case s.record.Restores():
		// The restore can still be canceled.
		return false, false
	default:
		servers = servers.Filter(collections.HasNode())
	}
	for name := range servers {
		if config := s.Configs[name]; config != nil {
			spec := s.dropIns.Resolve(&config.Spec)
			if encryption.OfServer(spec).Enabled {
				return true, true
			}
			// A command, or a drop-in file whose Secret is missing, may enable it.
			known = known || !recorded || !k3s.MaySetElsewhere(spec, encryption.Key)
		}
	}
	return false, known
}

// initialData returns the data with which a cluster starts if neither a record nor a KThreesConfig shows its encryption.
func (s *scope) initialData() encryption.Data {
	everInitialized := s.parsed.Record != nil || s.parsed.Err != nil
	switch {
	case s.record.ClusterUID != "" || len(s.Machines) > 0:
		return encryption.DataOfEarlierRelease
	case s.restoreIsPending():
		return encryption.UnknownData
	case everInitialized:
		return encryption.DataOfEarlierRelease
	case s.state().Phase == initialization.NotStarted && !s.tokenSupplied:
		return encryption.NoData
	}
	return encryption.UnknownData
}

// encryptionStatus returns the value of status.secretsEncryption. It is nil while the CRD must accept either value of the field.
func (s *scope) encryptionStatus() *bool {
	record, settled := s.encryption()
	if !settled || (record.Assumed && !s.record.Served) {
		return nil
	}
	return &record.Enabled
}

// checkEncryption compares the spec with the record. Package speccheck compares it with running servers, and [snapshotFitsEncryption]
// with the snapshot of a restore.
func (s *scope) checkEncryption(in speccheck.Input) (result speccheck.Result) {
	spec := s.resolvedSpec()
	setting := encryption.Setting(spec)
	if warning := in.Encryption.Warning(setting); warning != "" {
		result.Warnings = []string{warning}
	}
	comparedElsewhere := len(in.Servers) > 0 || s.restoreIsPending()
	if conflict := in.Encryption.Conflict(setting); conflict != "" && !comparedElsewhere {
		result.Errors = []string{conflict}
	}
	return result
}

// encryptionFitsServers fails while the spec has a setting that is only for the snapshot of a restore. SpecValid accepts that setting,
// so a rejected restore would otherwise start a rollout.
func encryptionFitsServers(s *scope) *refusal.Error {
	if !s.restoreIsPending() {
		return nil
	}
	record, _ := s.encryption()
	if conflict := record.Conflict(encryption.Setting(s.resolvedSpec())); conflict != "" {
		return refusal.New(controlplanev1.SpecInvalidReason, "%s", conflict)
	}
	return nil
}

// snapshotFitsEncryption fails if the snapshot to restore is known to have a different setting than a new server would get. Otherwise
// the spec decides, and the restored server refuses an unencrypted snapshot by itself.
func snapshotFitsEncryption(s *scope) *refusal.Error {
	wanted := s.catalog().Requested()
	if s.record.Restores() && s.requestedRestore() == nil && (!s.record.Abandoned || wanted.Name == "") {
		wanted = s.catalog().Resolve(s.record.Restore.Snapshot)
	}
	record, settled := s.encryption()
	saved := savedAt(wanted)
	if !settled || record.Assumed || record.Since.IsZero() || saved.IsZero() {
		return nil
	}
	enabled := encryption.OfServer(record.Apply(s.resolvedSpec())).Enabled
	older := saved.Before(record.Since.Time)
	// A snapshot that the operator has not listed may be from after the backup that contains the record.
	certain := record.Enabled || !wanted.Created.IsZero()
	switch {
	case older && record.EnabledLater && enabled:
		return refusal.New(snapshots.IncompatibleReason, "Snapshot %s is from before %s, when the cluster's Secrets were encrypted, so it has no "+
			"encryption key. Choose a newer snapshot, or set serverConfig.secretsEncryption to false. See %s#restore-a-snapshot",
			wanted.Name, text.Time(record.Since.Time), encryption.Manual)
	case !older && certain && enabled != record.Enabled:
		return refusal.New(snapshots.IncompatibleReason, "Snapshot %s was saved with serverConfig.secretsEncryption: %t. Set that value",
			wanted.Name, record.Enabled)
	}
	return nil
}

// snapshotTimestamp matches the Unix time that K3s appends to the name of a snapshot.
var snapshotTimestamp = regexp.MustCompile(`-(\d{10})(\.zip)?$`)

// savedAt returns when a snapshot was saved, or zero if that is unknown. Only the newest snapshots of a lost cluster are listed.
func savedAt(wanted snapshot.Snapshot) time.Time {
	match := snapshotTimestamp.FindStringSubmatch(wanted.Name)
	if !wanted.Created.IsZero() || match == nil {
		return wanted.Created.Time
	}
	seconds, _ := strconv.ParseInt(match[1], 10, 64)
	return time.Unix(seconds, 0)
}
