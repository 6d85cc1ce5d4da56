package status

import (
	"context"
	"fmt"
	"io"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/duration"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/backuprecord"
	"github.com/capk3s/capk3s/internal/snapshot"
	"github.com/capk3s/capk3s/internal/snapshotbucket"
	"github.com/capk3s/capk3s/plugin/internal/output"
	"github.com/capk3s/capk3s/plugin/internal/target"
)

// backupStatus says whether the cluster could be recovered after the loss of its servers and of its management cluster. It relies on
// records, and cannot check that the files still exist.
type backupStatus struct {
	// Recoverable is Unknown if that depends on a backup by a different tool, or if the keys cannot be read. Message gives the cause
	// and the next step, unless Recoverable is True.
	Recoverable metav1.ConditionStatus `json:"recoverable"`
	Message     string                 `json:"message,omitempty"`

	// KeysSavedAt is the time of the last backup. It is omitted if none is recorded.
	KeysSavedAt metav1.Time `json:"keysSavedAt,omitzero"`

	// These fields compare the last backup with the cluster. They are omitted without a backup, or if the keys cannot be read.
	HasCurrentToken *bool `json:"hasCurrentToken,omitempty"`
	HasCurrentCAs   *bool `json:"hasCurrentCAs,omitempty"`

	// DataSavedAt is the time of the newest snapshot that is off the servers, in a bucket or in a file. It is omitted if none is known.
	DataSavedAt metav1.Time `json:"dataSavedAt,omitzero"`

	// separateData names the place of data that no snapshot contains. It is empty for embedded etcd.
	separateData string
}

// backupFacts is the input of [judgeBackup].
type backupFacts struct {
	record backuprecord.Record

	// current has the cluster's keys. It is nil if they cannot be read.
	current *backuprecord.Keys

	// snapshots are sorted newest first.
	snapshots    []snapshot.Snapshot
	separateData string

	// command creates a backup.
	command string
}

func readBackup(ctx context.Context, s *target.Scope) *backupStatus {
	cp := s.Fields()
	facts := backupFacts{record: backuprecord.Of(cp.Object)}
	facts.command, _ = s.BackupCommand(ctx)
	if keys, err := backuprecord.ReadKeys(ctx, s.Client, client.ObjectKeyFromObject(s.Cluster)); err == nil {
		facts.current = &keys
	}
	switch {
	case cp.ExternalDatastore:
		facts.separateData = "the external datastore"
	case cp.RunsPods:
		facts.separateData = "the volume of PersistentVolumeClaim " + cp.Claim
	default:
		facts.snapshots, _ = snapshot.RecordOf(s.KThrees()) // An invalid record has no snapshots.
	}
	return judgeBackup(facts)
}

func judgeBackup(f backupFacts) *backupStatus {
	b := &backupStatus{KeysSavedAt: f.record.KeysSavedAt, DataSavedAt: f.record.DataSavedAt, separateData: f.separateData}
	inBucket := snapshot.Find(f.snapshots, controlplanev1.LatestSnapshot)
	if inBucket != nil && inBucket.Created.After(b.DataSavedAt.Time) && !snapshotbucket.IsMisdated(inBucket.Created.Time, time.Now()) {
		b.DataSavedAt = inBucket.Created
	}
	if f.current != nil && !b.KeysSavedAt.IsZero() {
		b.HasCurrentToken = new(f.record.Keys.Token == f.current.Token)
		b.HasCurrentCAs = new(f.record.Keys.CAs == f.current.CAs)
	}
	conclude := func(recoverable metav1.ConditionStatus, message string) *backupStatus {
		b.Recoverable, b.Message = recoverable, message
		return b
	}
	switch {
	case b.KeysSavedAt.IsZero():
		return conclude(metav1.ConditionUnknown, "No backup is recorded. Unless you use a different tool, run: "+f.command)
	case b.missingKeys() != "":
		return conclude(metav1.ConditionFalse, "The last backup lacks the current "+b.missingKeys()+". Run: "+f.command)
	case f.separateData == "" && b.DataSavedAt.IsZero():
		return conclude(metav1.ConditionFalse, "The data would be lost with the servers. Run: "+f.command)
	case f.current == nil:
		return conclude(metav1.ConditionUnknown, "The token and the CAs cannot be read, so the last backup was not compared with them")
	case f.separateData != "":
		return conclude(metav1.ConditionUnknown, "The data needs its own backup, because it is in "+f.separateData)
	}
	return conclude(metav1.ConditionTrue, "")
}

// missingKeys names the current keys that the last backup is known to lack, or returns "".
func (b *backupStatus) missingKeys() string {
	var missing []string
	if b.HasCurrentToken != nil && !*b.HasCurrentToken {
		missing = append(missing, "token")
	}
	if b.HasCurrentCAs != nil && !*b.HasCurrentCAs {
		missing = append(missing, "CAs")
	}
	return strings.Join(missing, " and ")
}

func (b *backupStatus) text(w io.Writer, palette output.Palette, now time.Time) {
	keys := "none recorded"
	if !b.KeysSavedAt.IsZero() {
		keys = ageText(b.KeysSavedAt, now)
	}
	if b.HasCurrentToken != nil && b.missingKeys() == "" {
		keys += ", with the current token and CAs"
	}
	fmt.Fprintf(w, "Last backup:\t%s\n", keys)
	switch {
	case b.separateData != "":
	case b.DataSavedAt.IsZero():
		fmt.Fprint(w, "Data backup:\tno snapshot is known to be off the servers\n")
	default:
		fmt.Fprintf(w, "Data backup:\t%s, a snapshot off the servers\n", ageText(b.DataSavedAt, now))
	}
	verdict := map[metav1.ConditionStatus]string{metav1.ConditionTrue: "yes", metav1.ConditionFalse: "no", metav1.ConditionUnknown: "unknown"}[b.Recoverable]
	verdict = palette.Paint(healthCell(b.Recoverable).Color, verdict)
	if b.Message == "" {
		fmt.Fprintf(w, "Recoverable:\t%s, without the files in volumes\n", verdict)
		return
	}
	fmt.Fprintf(w, "Recoverable:\t%s. %s\n", verdict, b.Message)
}

// ageText gives no age for a time in the future, which comes from a wrong clock.
func ageText(t metav1.Time, now time.Time) string {
	if t.After(now.Add(time.Minute)) {
		return "in the future (" + output.TimeText(t) + ")"
	}
	return fmt.Sprintf("%s ago (%s)", duration.HumanDuration(max(now.Sub(t.Time), 0)), output.TimeText(t))
}
