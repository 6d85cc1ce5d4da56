package hostops

import (
	"context"
	_ "embed" // For the script.
	"strconv"
)

//go:embed recovery.sh
var recoveryFunctions string

// Observation is the state of a host from which a recovery plans its next step.
type Observation struct {
	Description

	// Claim is empty if the host has none. IsAdopted is true if it is from [AdoptData].
	Claim                   string
	IsAdopted, Bootstrapped bool

	// HasDatabase is true if the host has the data of an etcd member. TokenHash is empty unless it has a server token.
	HasDatabase bool
	TokenHash   string

	// StoppedBy is the argument of [Shell.StopServer]. GivenUp is the claim of a server that a recovery of v0.10.0 has replaced. Both
	// are empty if K3s can start.
	StoppedBy, GivenUp string

	// IsReturning is true after an interrupted [RestorePrevious]. LacksPrevious is true if data that was set aside is missing, and
	// HidesVolumes until [RevealVolumes].
	IsReturning, LacksPrevious, HidesVolumes bool

	HasVolumes, KeepsVolumes bool

	// MissingDisk is the mount point of a disk with the database or with volumes that is not mounted, or empty.
	MissingDisk string
}

// Observe is like [Shell.Describe], and reports more. dataDir applies to a host without a claim.
func (s Shell) Observe(ctx context.Context, recoveryDropIn, dataDir string) (Observation, error) {
	functions := describeFunctions + examineDataFunctions + volumes + previous + recoveryFunctions
	reported, err := s.call(ctx, functions, "observe", recoveryDropIn, dataDir)
	return Observation{
		Description:   descriptionOf(reported),
		Claim:         reported.Last("claim"),
		IsAdopted:     reported.Has("adopted"),
		Bootstrapped:  reported.Has("bootstrapped"),
		HasDatabase:   reported.Has("database"),
		TokenHash:     reported.Last("token-hash"),
		StoppedBy:     reported.Last("stopped"),
		GivenUp:       reported.Last("given-up"),
		IsReturning:   reported.Has("returning"),
		LacksPrevious: reported.Has("missing"),
		HidesVolumes:  reported.Has("hidden-volumes"),
		HasVolumes:    reported.Has("volume") || reported.Has("hidden-volumes"),
		KeepsVolumes:  reported.Has("kept-volumes"),
		MissingDisk:   firstWords(printable(reported.Last("unmounted")), maxMessage),
	}, err
}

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

// DisownData reverses [AdoptData]. It does nothing on a host with an ordinary claim.
func (s Shell) DisownData(ctx context.Context) error {
	return s.run(ctx, recoveryFunctions, "disown_data")
}

// EndRecovery removes a recovery's drop-in file and its uploaded snapshots.
func (s Shell) EndRecovery(ctx context.Context, recoveryDropIn string) error {
	return s.run(ctx, recoveryFunctions, "end_recovery", recoveryDropIn)
}
