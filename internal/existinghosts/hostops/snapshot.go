package hostops

import (
	"context"
	_ "embed" // For the script.
)

//go:embed snapshot.sh
var snapshotFunctions string

// Snapshot is an etcd snapshot on a server's disk.
type Snapshot struct {
	// Link is the path from which to download it.
	Link string

	// TokenHash identifies the server token that opens it.
	TokenHash string
}

// SaveSnapshot saves a snapshot through the K3s at a local port, and deletes the earlier ones of that name. It fails unless the host has the
// claim. It also removes the links of earlier calls that are older than an hour.
func (s Shell) SaveSnapshot(ctx context.Context, id, port, name string) (Snapshot, error) {
	reported, err := s.call(ctx, snapshotFunctions, "save_snapshot", id, port, name)
	return Snapshot{Link: reported.Last("path"), TokenHash: reported.Last("token-hash")}, err
}

// RemoveLink removes the link to a snapshot, and keeps the snapshot.
func (s Shell) RemoveLink(ctx context.Context, snapshot Snapshot) error {
	return s.run(ctx, snapshotFunctions, "remove_file", snapshot.Link)
}
