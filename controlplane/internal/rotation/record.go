package rotation

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/operation"
)

// These are short names for the phases of a rotation. The API documents them.
const (
	pending      = controlplanev1.TokenRotationPending
	preparing    = controlplanev1.TokenRotationPreparing
	staging      = controlplanev1.TokenRotationStaging
	reencrypting = controlplanev1.TokenRotationReencrypting
	restarting   = controlplanev1.TokenRotationRestarting
	committing   = controlplanev1.TokenRotationCommitting
	cleaningUp   = controlplanev1.TokenRotationCleaningUp
	canceling    = controlplanev1.TokenRotationCanceling
	completed    = controlplanev1.TokenRotationCompleted
	canceled     = controlplanev1.TokenRotationCanceled
	refused      = controlplanev1.TokenRotationRefused
)

// Record is the durable state of the running or most recent rotation. The zero value means that the operator has never rotated the
// cluster's tokens. A Record identifies tokens only by the hashes of their server tokens.
type Record struct {
	// Serial increases with every change. It orders two copies of the record.
	Serial int64 `json:"serial"`

	// Phase is the current step or the result, and Since is the time of the record's last change.
	Phase controlplanev1.TokenRotationPhase `json:"phase"`
	Since metav1.Time                       `json:"since"`

	// RequestedAt is the value of spec.rollout.rotateTokensAfter that started the rotation.
	RequestedAt metav1.Time `json:"requestedAt,omitzero"`

	// Previous identifies the token that the rotation replaces.
	Previous          string      `json:"previous"`
	PreviousCreatedAt metav1.Time `json:"previousCreatedAt,omitzero"`

	// Next identifies the new token. It is empty until that token is stored.
	Next          string      `json:"next,omitempty"`
	NextCreatedAt metav1.Time `json:"nextCreatedAt,omitzero"`

	// ReencryptedFrom and ReencryptedUntil bound the time in which the servers may have labeled snapshots with the wrong token.
	ReencryptedFrom  metav1.Time `json:"reencryptedFrom,omitzero"`
	ReencryptedUntil metav1.Time `json:"reencryptedUntil,omitzero"`

	// Restarting is the name of the one server that may be restarting, or empty.
	Restarting string `json:"restarting,omitempty"`

	// Failures counts the failed node tasks. It is part of each task's ID, because a host runs an ID only once.
	Failures int `json:"failures,omitempty"`

	// Message describes the last failure, or why the rotation is ending early.
	Message string `json:"message,omitempty"`

	// Unsupported is true if the rotation is ending early because a server cannot take part.
	Unsupported bool `json:"unsupported,omitempty"`

	// Stranded is true if the new token was committed while no server was reachable, so the datastore may still need the previous one.
	Stranded bool `json:"stranded,omitempty"`

	// SwitchedTo identifies the token that the snapshot of a running restore needs. SwitchedFrom identifies the token to return to
	// if that restore is canceled.
	SwitchedTo   string `json:"switchedTo,omitempty"`
	SwitchedFrom string `json:"switchedFrom,omitempty"`
}

// Parse decodes the value of [controlplanev1.TokenRotationAnnotation]. It returns the zero Record if the value is empty or invalid.
func Parse(annotation string) Record {
	var record Record
	if annotation == "" || json.Unmarshal([]byte(annotation), &record) != nil {
		return Record{}
	}
	return record
}

// Compare orders two values of [controlplanev1.TokenRotationAnnotation]. It returns a positive number if a is newer than b.
func Compare(a, b string) int { return cmp.Compare(Parse(a).Serial, Parse(b).Serial) }

// Annotation encodes the record as the value of [controlplanev1.TokenRotationAnnotation].
func (r Record) Annotation() (string, error) {
	value, err := json.Marshal(r)
	if err != nil {
		return "", fmt.Errorf("encoding the token rotation record: %w", err)
	}
	return string(value), nil
}

func (r Record) in(phases ...controlplanev1.TokenRotationPhase) bool {
	return slices.Contains(phases, r.Phase)
}

// Exists reports whether the operator has ever started to rotate the cluster's tokens.
func (r Record) Exists() bool { return r.Phase != "" }

// Active reports whether a rotation has started and not ended.
func (r Record) Active() bool { return operation.RotationStage(r.Phase) >= operation.Running }

// Exclusive reports whether the set of servers and the CAs must not change.
func (r Record) Exclusive() bool { return operation.RotationStage(r.Phase) == operation.Critical }

// committed reports whether the new token has replaced the previous one.
func (r Record) committed() bool { return r.in(cleaningUp, completed) }

// current returns the hash of the token that the Secret is expected to hold.
func (r Record) current() string {
	if r.committed() {
		return r.Next
	}
	return r.Previous
}

// createdAt returns when the token with the given hash was created. An empty hash means the expected token. A token that the
// record does not date is as old as the cluster, so its age is never underestimated.
func (r Record) createdAt(hash string, clusterCreatedAt time.Time) time.Time {
	switch hash = cmp.Or(hash, r.current()); {
	case !r.Exists():
		return clusterCreatedAt
	case hash == r.Next && r.committed():
		return r.NextCreatedAt.Time
	case hash == r.Previous, r.PreviousCreatedAt.Time.Before(clusterCreatedAt):
		return r.PreviousCreatedAt.Time
	}
	return clusterCreatedAt
}

// MayMislabel reports whether a snapshot that was taken at the given time may be labeled with the wrong token.
func (r Record) MayMislabel(taken time.Time) bool {
	if r.ReencryptedFrom.IsZero() || taken.Before(r.ReencryptedFrom.Time) {
		return false
	}
	return r.ReencryptedUntil.IsZero() || !taken.After(r.ReencryptedUntil.Time)
}

// Restarts reports whether an outage of K3s is expected on the server that Restarting names.
func (r Record) Restarts(now time.Time) bool {
	return r.Restarting != "" && now.Sub(r.Since.Time) < maxErrorDelay
}
