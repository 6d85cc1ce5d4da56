package cli

import (
	"context"

	"github.com/spf13/cobra"

	"github.com/capk3s/capk3s/plugin/internal/target"
)

// BackupAfterRotation writes the backup that follows a rotation of a cluster's keys. The plugin provides it, because commands do not
// import "up".
type BackupAfterRotation interface {
	// AddFlags adds the flags that select the backup's key.
	AddFlags(*cobra.Command)

	// Prepare reads or prompts for that key, so call it before the rotation. write is nil if the command must ask for a backup instead.
	Prepare(context.Context, *cobra.Command, *target.Scope) (write func(context.Context) error, _ error)
}
