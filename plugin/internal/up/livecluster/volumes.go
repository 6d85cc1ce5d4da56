package livecluster

import (
	"context"
	"strings"

	"github.com/capk3s/capk3s/internal/localvolume"
)

// CheckVolumes returns an error while the operator returns a kept volume to its host's new Node. A volume that is lost or away does not
// count, because waiting cannot help it.
func (l *State) CheckVolumes(ctx context.Context) error {
	found, err := localvolume.Inspect(ctx, l.Client, l.Client, l.Cluster)
	if err != nil || len(found.Waiting) == 0 {
		return err
	}
	return &delay{Reason: "local volumes are being returned to their Pods", Cause: strings.Join(localvolume.Messages(found.Waiting), ". ")}
}
