package recovery

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"strings"

	"sigs.k8s.io/yaml"

	"github.com/capk3s/capk3s/plugin/internal/output"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
)

// Phase is the progress of an attempt, as its record stores it.
type Phase string

const (
	// Restoring means that the attempt can be canceled. It is the phase of an attempt without a record.
	Restoring Phase = "Restoring"

	// Committed means that the restored server is the cluster, and that the previous servers must never start again.
	Committed Phase = "Committed"
)

// record is the content of NAME-TIME.recovery, which lies beside the unfinished backup of an attempt. It has no secret.
type record struct {
	Phase Phase `json:"phase"`
}

func recordOf(backup string) string {
	return strings.TrimSuffix(backup, files.BackupSuffix) + ".recovery"
}

func readPhase(backup string) (Phase, error) {
	file := recordOf(backup)
	content, err := os.ReadFile(file)
	if errors.Is(err, fs.ErrNotExist) {
		return Restoring, nil
	}
	var stored record
	if err == nil {
		err = yaml.Unmarshal(content, &stored)
	}
	if err == nil && stored.Phase != Committed {
		err = errors.New("its phase is unknown to this release")
	}
	if err != nil {
		return "", fmt.Errorf("%s cannot be read: %w. If it is damaged, move it away. The command then takes the phase from the hosts", file, err)
	}
	return stored.Phase, nil
}

// commitRecord is durable when it returns.
func commitRecord(backup string) error {
	content, _ := yaml.Marshal(record{Phase: Committed}) // A string can always be encoded.
	if err := output.ReplaceFile(recordOf(backup), content); err != nil {
		return fmt.Errorf("recording the recovery's phase: %w", err)
	}
	return nil
}
