package rotation

import "cmp"

// Restore describes a snapshot restore as the plan of the same reconcile leaves it. The zero value means that there is none.
type Restore struct {
	// Blocks is true while a requested or running restore prevents all other changes.
	Blocks bool

	// Started is true from the decision to restore until the restored server accepts requests. Served is true from then until the
	// restore is complete.
	Started, Served bool

	// HasServer is true if the restored server's Machine exists, so that its token can no longer change.
	HasServer bool

	// TokenHash is the snapshot's label, or empty if it is unknown or the user has overridden it.
	TokenHash string
}

// SwitchesToken reports whether a restore selects the snapshot's token from the token history by itself. That requires a cluster
// that the operator has rotated, because a manual rotation leaves snapshots with wrong labels.
func (r *Request) SwitchesToken() bool { return r.Record.Exists() && !r.Secrets.UserSupplied() }

// planRestore records which token the Secret must hold for a restore, and ends a rotation whose servers the restore has replaced.
// It returns true if the rotation must wait. The rotation is only suspended until the restored server is ready, because the
// restore is canceled if the previous servers come back first.
func (p *planner) planRestore() (blocks bool) {
	r := &p.Record
	restore := p.Restore
	current := p.Secrets.Current.Hash()
	needsSwitch := r.SwitchedFrom != "" || restore.TokenHash != current
	switch {
	case restore.Served:
		r.SwitchedTo, r.SwitchedFrom = "", ""
		if r.Active() {
			r.Next = cmp.Or(r.Next, p.Secrets.uncommitted().Hash())
			p.enter(canceled, "The rotation ended early, because the cluster was restored from a snapshot")
		}
	case restore.Started && restore.HasServer:
	case restore.Started && p.SwitchesToken() && restore.TokenHash != "" && needsSwitch:
		r.SwitchedTo, r.SwitchedFrom = restore.TokenHash, cmp.Or(r.SwitchedFrom, current, r.current())
	case r.SwitchedTo != "":
		r.SwitchedTo = ""
	case r.SwitchedFrom != "" && p.Secrets.Err == nil:
		// Sync has returned to the token that the cluster had before the restore.
		r.SwitchedFrom = ""
	}
	return restore.Blocks && p.wait("Waiting for the restore to finish")
}
