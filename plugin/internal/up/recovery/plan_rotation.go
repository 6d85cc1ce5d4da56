package recovery

import "time"

// Keys identifies the token of a backup, and has its requests to rotate the keys. A zero time requests nothing.
type Keys struct {
	Token                 string
	TokensAfter, CAsAfter time.Time
}

// RotateAgain returns the requests with which the restored cluster replaces the keys that were revoked since its snapshot. later has
// the keys of the newer backups.
//
// A token that was replaced without a request gets a new one. The CAs never do, because their rotation can replace Machines.
func RotateAgain(restored Keys, later []Keys, now time.Time) Keys {
	wanted := restored
	var isRevoked bool
	for _, keys := range later {
		wanted.TokensAfter = latest(wanted.TokensAfter, keys.TokensAfter)
		wanted.CAsAfter = latest(wanted.CAsAfter, keys.CAsAfter)
		isRevoked = isRevoked || keys.Token != restored.Token
	}
	isRequested := wanted.TokensAfter.After(restored.TokensAfter) && !wanted.TokensAfter.After(now)
	if isRevoked && !isRequested {
		wanted.TokensAfter = now
	}
	return wanted
}

func latest(a, b time.Time) time.Time {
	if b.After(a) {
		return b
	}
	return a
}
