package hostops

import (
	"context"
	_ "embed" // For the script.
	"encoding/base64"
	"strconv"
	"time"

	"k8s.io/client-go/util/cert"
)

//go:embed examine_data.sh
var examineDataFunctions string

// minFreeKiB is the space in which a new release of K3s can unpack its programs.
const minFreeKiB = 300 << 10

// DataDirectory is the state of a server's data directory.
type DataDirectory struct {
	// HasDatabase is true if the directory has the data of an etcd member. ServerCA is empty if it has no such CA.
	HasDatabase bool
	ServerCA    []byte

	// MissingMount is a path on the way to the database at which the host once had a disk, or should have one. It is empty if none is missing.
	MissingMount string

	// IsFull is true if the disk lacks the space or the inodes that K3s may need to start.
	IsFull bool

	// Now is the host's time. ValidFrom is the time from which all certificates that K3s has issued are valid, or zero without any.
	Now, ValidFrom time.Time
}

// ExamineData changes nothing. It examines the data directory of the host's claim, or without a claim, defaultDirectory.
func (s Shell) ExamineData(ctx context.Context, defaultDirectory string) (DataDirectory, error) {
	reported, err := s.call(ctx, examineDataFunctions, "examine_data", defaultDirectory)
	found := DataDirectory{
		HasDatabase:  reported.Has("database"),
		MissingMount: firstWords(printable(reported.Last("unmounted")), maxMessage),
	}
	found.ServerCA, _ = base64.StdEncoding.DecodeString(reported.Last("ca")) // A damaged file matches no cluster.
	if free, err := strconv.ParseInt(reported.Last("free"), 10, 64); err == nil {
		found.IsFull = free < minFreeKiB
	}
	if seconds, err := strconv.ParseInt(reported.Last("time"), 10, 64); err == nil {
		found.Now = time.Unix(seconds, 0)
	}
	for _, encoded := range reported["certificates"] {
		bundle, _ := base64.StdEncoding.DecodeString(encoded) // A damaged file has no certificate.
		if chain, err := cert.ParseCertsPEM(bundle); err == nil && !chain[0].IsCA && chain[0].NotBefore.After(found.ValidFrom) {
			found.ValidFrom = chain[0].NotBefore
		}
	}
	return found, err
}
