package hostops

import (
	"context"
	_ "embed" // For the script.
	"strconv"
)

//go:embed recovery.sh
var recoveryFunctions string

// RestoreObstacles lists the reasons why a host cannot restore a snapshot beside its previous data. It is empty if the host can.
type RestoreObstacles struct {
	MissingTools, FullDirectories []string
}

// CheckRestoreHost checks the tools that a restore needs, and the free space of its directories. It changes nothing.
func (s Shell) CheckRestoreHost(ctx context.Context, kibibytes int64) (RestoreObstacles, error) {
	reported, err := s.call(ctx, recoveryFunctions, "check_restore_host", strconv.FormatInt(kibibytes, 10))
	return RestoreObstacles{MissingTools: reported["missing"], FullDirectories: reported["full"]}, err
}

// HasRestoreFailed reports whether K3s has ended its latest attempt to restore a snapshot with an error.
func (s Shell) HasRestoreFailed(ctx context.Context) (bool, error) {
	reported, err := s.call(ctx, recoveryFunctions, "check_restore")
	return reported.Has("failed"), err
}

// GiveUp records that a restored server has replaced the server with the claim. [Description.GivenUp] returns that record.
func (s Shell) GiveUp(ctx context.Context, id string) error {
	return s.run(ctx, recoveryFunctions, "give_up", id)
}

// EndRecovery removes a recovery's drop-in file and its uploaded snapshots.
func (s Shell) EndRecovery(ctx context.Context, recoveryDropIn string) error {
	return s.run(ctx, recoveryFunctions, "end_recovery", recoveryDropIn)
}
