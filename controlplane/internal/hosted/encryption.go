package hosted

import (
	"context"

	"sigs.k8s.io/yaml"

	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/internal/spec/encryption"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/token"
)

// readEncryption returns the record of the cluster's secrets encryption, or the choice for its first server. stored is the data of
// the config Secret, or nil.
func (r *Reconciler) readEncryption(ctx context.Context, s *scope, stored map[string][]byte) (encryption.Record, error) {
	setting := s.spec().ServerConfig.SecretsEncryption
	record, found := encryption.RecordOf(s.controlPlane)
	var config k3s.Config
	if !found && yaml.Unmarshal(stored["config.yaml"], &config) == nil && len(config) > 0 {
		record = encryption.NewRecord(config.Effective(encryption.Key) == "true", s.now)
		// Without an initialization record, the configuration may itself come from an assumption.
		record.Assumed = !record.Enabled && s.record.Time.IsZero() && !s.hasServed()
		found = true
	}
	switch {
	case found && s.hasServed():
		return record, nil
	case found:
		return record.Correct(setting, s.now), nil
	case !s.record.Time.IsZero():
		return encryption.Choose(setting, encryption.DataOfEarlierRelease, s.now), nil
	case s.state().Phase != initialization.NotStarted:
		return encryption.Choose(setting, encryption.UnknownData, s.now), nil
	case s.usesSQLite():
		return encryption.Choose(setting, encryption.NoData, s.now), nil
	}
	supplied, err := token.IsSupplied(ctx, r.keeper(s))
	if supplied {
		return encryption.Choose(setting, encryption.UnknownData, s.now), nil
	}
	return encryption.Choose(setting, encryption.NoData, s.now), err
}

// confirmEncryption fails if the choice for a new cluster is outdated, because a token was supplied while the operator was about to
// generate one.
func (r *Reconciler) confirmEncryption(ctx context.Context, s *scope, stored map[string][]byte) error {
	if !s.record.Time.IsZero() {
		return nil
	}
	current, err := r.readEncryption(ctx, s, stored)
	if err == nil && current.Enabled != s.encryption.Enabled {
		return errStale
	}
	return err
}

// hasServed reports whether a server has been ready with the cluster's data.
func (f *facts) hasServed() bool {
	return f.record.ClusterUID != "" || f.controlPlane.Status.Version != ""
}
