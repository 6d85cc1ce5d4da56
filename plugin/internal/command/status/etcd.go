package status

import (
	"context"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/capk3s/capk3s/plugin/internal/output"
	"github.com/capk3s/capk3s/plugin/internal/target"
)

// database is read from the etcd members, because storing sizes in the status would cause constant writes.
type database struct {
	// Leader is the name of the leading member, or empty if that member did not respond.
	Leader string `json:"leader,omitempty"`

	// The sizes are those of the member that is closest to its quota. QuotaBytes is omitted if the quota is disabled.
	SizeBytes  int64 `json:"sizeBytes,omitempty"`
	InUseBytes int64 `json:"inUseBytes,omitempty"`
	QuotaBytes int64 `json:"quotaBytes,omitempty"`

	Alarms []string `json:"alarms,omitempty"`

	// Error says why no member could be read. The other fields are then empty.
	Error string `json:"error,omitempty"`
}

func readDatabase(ctx context.Context, s *target.Scope, now time.Time) *database {
	probes, err := s.ProbeMembers(s.WithProxy(ctx), now)
	if err != nil {
		return &database{Error: err.Error()}
	}
	fullest := probes.Fullest()
	d := &database{SizeBytes: fullest.Size, InUseBytes: fullest.InUse, QuotaBytes: max(fullest.Quota, 0), Alarms: probes.Alarms()}
	for _, name := range slices.Sorted(maps.Keys(probes)) {
		if probes[name].Leader {
			d.Leader = name
		}
		if d.SizeBytes == 0 {
			d.Error = fmt.Sprintf("probing member %s: %s", name, probes[name].Cause)
		}
	}
	return d
}

func (d *database) text(w io.Writer) {
	if d.Error != "" {
		output.Row(w, "etcd database:", "unknown: "+d.Error)
		return
	}
	size := mebibytes(d.SizeBytes)
	if d.QuotaBytes > 0 {
		size += fmt.Sprintf(" of %s (%d%%)", mebibytes(d.QuotaBytes), 100*d.SizeBytes/d.QuotaBytes)
	}
	output.Row(w, "etcd leader:", d.Leader)
	output.Row(w, "etcd database:", size+", "+mebibytes(d.InUseBytes)+" in use")
	if len(d.Alarms) > 0 {
		output.Row(w, "etcd alarms:", strings.Join(d.Alarms, ", "))
	}
}

func mebibytes(bytes int64) string { return fmt.Sprintf("%.0f MiB", float64(bytes)/(1<<20)) }
