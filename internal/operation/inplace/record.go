package inplace

import (
	"cmp"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/nodetask"
	"github.com/capk3s/capk3s/internal/operation"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// Phase is a step of an update. The package comment describes each one.
type Phase string

// These are the phases, in order.
const (
	Staging    Phase = "Staging"
	Switching  Phase = "Switching"
	Verifying  Phase = "Verifying"
	Committing Phase = "Committing"
	CleaningUp Phase = "CleaningUp"
	Stopped    Phase = "Stopped"
)

const (
	// defaultTimeout applies if the spec does not limit the time for a start of K3s.
	defaultTimeout = 5 * time.Minute

	// hostStarts is how often a host starts K3s at most: with the new files, with the previous files, and with the rewound database.
	hostStarts = 3

	// hostOverhead is the time that a host may need besides those starts, mainly to stop K3s.
	hostOverhead = 3 * time.Minute
)

// Record is the durable state of an update. The zero value means that there is none.
type Record struct {
	// ID identifies one attempt, also on the host.
	ID      string `json:"id"`
	Machine string `json:"machine"`

	// Since is when the update entered its phase.
	Phase Phase       `json:"phase"`
	Since metav1.Time `json:"since"`

	// Target is the [Digest] of the spec that requested the update.
	Target string `json:"target"`

	// From is the K3s version before the update, and Version is the version afterwards. They may be equal.
	From    string `json:"from"`
	Version string `json:"version"`

	// Settings is nil if the settings do not change. It is recorded because the spec can change while the host applies it.
	Settings *Settings `json:"settings,omitempty"`

	// RestartedAfter is when the update began, if the user has requested a restart or a CA rotation. Otherwise it is zero.
	RestartedAfter metav1.Time `json:"restartedAfter,omitzero"`

	// LoadsCAs is true if K3s gets the CAs of a rotation when it restarts.
	LoadsCAs bool `json:"loadsCAs,omitempty"`

	// TimeoutSeconds limits each start of K3s. Zero selects the default.
	TimeoutSeconds int32 `json:"timeoutSeconds,omitempty"`

	// Rewind is true if a rollback may rewind the database.
	Rewind bool `json:"rewind,omitempty"`

	// CertificatesExpiry is when a server's certificates expire after the update, or zero if that is unknown.
	CertificatesExpiry metav1.Time `json:"certificatesExpiry,omitzero"`

	// Failure is set once the update has failed. A retry keeps it until the host has staged the files.
	Failure Status `json:"failure,omitzero"`

	// Refusals counts the attempts in a row that failed before K3s was stopped.
	Refusals int `json:"refusals,omitempty"`
}

// LastStart returns when a Machine was created or, if that is later, when K3s was last restarted on it at the user's request.
func LastStart(machine *clusterv1.Machine) time.Time {
	restarted, err := time.Parse(time.RFC3339, machine.Annotations[controlplanev1.RestartedAfterAnnotation])
	if err == nil && restarted.After(machine.CreationTimestamp.Time) {
		return restarted
	}
	return machine.CreationTimestamp.Time
}

// Digest returns a short hash of everything in a spec that can change the result of an update.
func Digest(spec *controlplanev1.KThreesControlPlaneSpec) string {
	hash := sha256.New()
	tasks := controlplanev1.NodeTasksSpec{ImageRepository: spec.NodeTasks.ImageRepository}
	if digest := nodetask.Digest(spec.NodeTasks, spec.Version); digest != "" {
		tasks.ImageDigests = &[]controlplanev1.ImageDigest{{Digest: digest}}
	}
	// Encoding fails only for invalid raw JSON, which the API server does not store.
	_ = json.NewEncoder(hash).Encode(controlplanev1.KThreesControlPlaneSpec{
		Version: spec.Version, KThreesConfigSpec: spec.KThreesConfigSpec, NodeTasks: tasks,
		Rollout: controlplanev1.RolloutSpec{Before: spec.Rollout.Before, Strategy: controlplanev1.RolloutStrategy{InPlace: spec.Rollout.Strategy.InPlace}},
	})
	return fmt.Sprintf("%.4x", hash.Sum(nil))
}

// Parse decodes a record. It returns the zero value if the annotation is empty or invalid.
func Parse(annotation string) Record {
	var r Record
	if annotation == "" || json.Unmarshal([]byte(annotation), &r) != nil ||
		!slices.Contains([]Phase{Staging, Switching, Verifying, Committing, CleaningUp, Stopped}, r.Phase) {
		return Record{}
	}
	return r
}

// Annotation encodes the record. It returns "" for the zero value.
func (r Record) Annotation() (string, error) {
	if r.Phase == "" {
		return "", nil
	}
	data, err := json.Marshal(r)
	if err != nil {
		return "", fmt.Errorf("encoding the in-place update of Machine %s: %w", r.Machine, err)
	}
	return string(data), nil
}

// Active reports whether the update still has work to do on the host.
func (r Record) Active() bool { return r.Phase != "" && r.Phase != Stopped }

// Started reports whether the host may have stopped K3s, and the result is not written to the Machine yet.
func (r Record) Started() bool {
	return r.Phase == Switching || r.Phase == Verifying || r.Phase == Committing
}

// Exclusive reports whether no other server may be disrupted. That ends when the update is overdue, so that a failed server can
// be replaced.
func (r Record) Exclusive(now time.Time) bool { return r.Started() && now.Before(r.Deadline()) }

// Restarts reports whether an outage of K3s is expected: the update has not failed, and the time for one start has not passed.
func (r Record) Restarts(now time.Time) bool {
	mayBeDown := r.Phase == Switching || r.Phase == Verifying
	return mayBeDown && r.Failure == Status{} && now.Before(r.Since.Add(r.timeout()))
}

// Progress returns how far the update has come, for the operations that may have to wait for it.
func (r Record) Progress(now time.Time) operation.Progress {
	progress := operation.Progress{Stage: operation.Running}
	switch {
	case !r.Active():
		return operation.Progress{}
	case r.Exclusive(now):
		progress.Stage = operation.Critical
	case r.Started():
		progress.Stage = operation.Overdue
	}
	progress.Wait = refusal.Wait(operation.WaitReason, "Waiting for the in-place update of Machine %s to finish", r.Machine)
	return progress
}

// Deadline returns when a started update is overdue in its phase.
func (r Record) Deadline() time.Time { return r.Since.Add(hostStarts*r.timeout() + hostOverhead) }

func (r Record) timeout() time.Duration {
	return cmp.Or(time.Duration(r.TimeoutSeconds)*time.Second, defaultTimeout)
}

// Describe names the change, such as "K3s v1.36.3+k3s1 with the new settings".
func (r Record) Describe() string { return r.describe(r.Version, "new") }

func (r Record) describePrevious() string { return r.describe(r.From, "previous") }

func (r Record) describe(version, settings string) string {
	if r.Settings == nil {
		return "K3s " + version
	}
	return "K3s " + version + " with the " + settings + " settings"
}
