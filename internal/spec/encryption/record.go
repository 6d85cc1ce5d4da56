package encryption

import (
	"encoding/json"
	"fmt"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

// Manual is the page that messages about the setting cite.
const Manual = "https://github.com/capk3s/capk3s/blob/main/docs/secrets-encryption.md"

// Record is the value of [controlplanev1.SecretsEncryptionAnnotation]. The zero value is a cluster without encryption.
type Record struct {
	// Enabled is true if the cluster's Secrets are encrypted.
	Enabled bool `json:"enabled"`

	// Since is when that value was recorded, or zero if a user wrote the record.
	Since metav1.Time `json:"since,omitzero"`

	// EnabledLater is true if the cluster ran without encryption before Since.
	EnabledLater bool `json:"enabledLater,omitempty"`

	// Assumed is true if encryption was left off because the cluster may have started from existing data.
	Assumed bool `json:"assumed,omitempty"`
}

// NewRecord returns the record of a value that is chosen or observed now.
func NewRecord(enabled bool, now time.Time) Record {
	return Record{Enabled: enabled, Since: metav1.NewTime(now.Truncate(time.Second))}
}

// RecordOf returns the record of a control plane of any kind. found is false if the annotation is missing or invalid.
func RecordOf(controlPlane metav1.Object) (record Record, found bool) {
	if json.Unmarshal([]byte(controlPlane.GetAnnotations()[controlplanev1.SecretsEncryptionAnnotation]), &record) != nil {
		return Record{}, false
	}
	return record, true
}

// ApplyRecord is [Record.Apply] with the record of a control plane of any kind.
func ApplyRecord(controlPlane metav1.Object, spec *bootstrapv1.KThreesConfigSpec) *bootstrapv1.KThreesConfigSpec {
	record, _ := RecordOf(controlPlane)
	return record.Apply(spec)
}

// Annotation encodes the record.
func (r Record) Annotation() string {
	// Marshaling these fields cannot fail.
	value, _ := json.Marshal(r)
	return string(value)
}

// Apply returns the spec, or a shallow copy with the field set to true if the cluster is encrypted and the spec has no [Setting].
func (r Record) Apply(spec *bootstrapv1.KThreesConfigSpec) *bootstrapv1.KThreesConfigSpec {
	if !r.Enabled || Setting(spec) != nil {
		return spec
	}
	applied := *spec
	applied.ServerConfig.SecretsEncryption = new(true)
	return &applied
}

// Data describes the data with which a cluster without a record starts.
type Data int

const (
	// DataOfEarlierRelease was written by servers that encrypted only if the spec said so.
	DataOfEarlierRelease Data = iota

	// NoData means that the first server starts with an empty datastore.
	NoData

	// UnknownData is a snapshot or a datastore that the operator has never seen in use.
	UnknownData
)

// Choose returns the first record of a cluster, given the spec's [Setting].
func Choose(setting *bool, data Data, now time.Time) Record {
	if setting != nil {
		return NewRecord(*setting, now)
	}
	record := NewRecord(data == NoData, now)
	record.Assumed = data == UnknownData
	return record
}

// Correct returns the record after a change of the spec's [Setting], for a datastore that outlives its servers and that no server has
// served yet. A server may already have stored its keys there, so only an assumption can be corrected to true.
func (r Record) Correct(setting *bool, now time.Time) Record {
	correctable := r.Enabled || r.Assumed
	if correctable && r.contradicts(setting) {
		return NewRecord(*setting, now)
	}
	return r
}

func (r Record) contradicts(setting *bool) bool { return setting != nil && *setting != r.Enabled }

// Conflict returns a message if the spec's [Setting] contradicts the record, or "".
func (r Record) Conflict(setting *bool) string {
	if !r.contradicts(setting) {
		return ""
	}
	return fmt.Sprintf("serverConfig.secretsEncryption (%s) is %t, but the cluster's data was written with %t. A server with a different value "+
		"cannot read or keep the Secrets. Set it to %[3]t. See %s#correct-the-record", Key, *setting, r.Enabled, Manual)
}

// Warning returns a message while encryption is off by assumption and the spec has no [Setting], or "".
func (r Record) Warning(setting *bool) string {
	if !r.Assumed || setting != nil {
		return ""
	}
	return "Secrets are not encrypted, because the cluster may start from existing data whose setting is unknown. If that data is encrypted, the " +
		"server cannot start: set serverConfig.secretsEncryption to true. Otherwise, even if the datastore was empty, set it to false to clear " +
		"this warning. See " + Manual + "#existing-data"
}
