package up

import (
	"archive/zip"
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/snapshot"
	"github.com/capk3s/capk3s/pkg/token"
)

// snapshotSource is the snapshot of a recovery.
type snapshotSource struct {
	// file is empty for a snapshot in the bucket.
	file string

	// onHost is the path of the file's copy on the first host, or the name in the bucket.
	onHost string
}

func findSnapshot(name string) (snapshotSource, error) {
	switch {
	case name == "":
		return snapshotSource{}, nil
	case name == "latest":
		return snapshotSource{}, errors.New("--snapshot needs a name, because the backup does not list newer snapshots. Look it up in the bucket")
	case !fileExists(name) && !strings.ContainsAny(name, `/\`):
		return snapshotSource{onHost: name}, nil
	}
	sum, err := checksum(name)
	if err != nil {
		return snapshotSource{}, fmt.Errorf("reading the snapshot: %w", err)
	}
	source := snapshotSource{file: name, onHost: ownDirectory + "/snapshot-" + sum[:16]}
	if archive, err := zip.OpenReader(name); err == nil {
		defer archive.Close()
		source.onHost += ".zip"
	}
	return source, nil
}

// check returns an error if the snapshot is known not to work with the backup.
func (s snapshotSource) check(ctx context.Context, b *blueprint) error {
	tokens, err := token.Stored(ctx, b.store(), client.ObjectKeyFromObject(b.cluster))
	if err != nil {
		return err
	}
	hash := k3s.TokenHash(tokens.Server)
	wrongToken := fmt.Errorf("the snapshot was not saved with the token in %s. Use a snapshot and a backup of the same cluster, with no token rotation between them", b.file)
	if s.file != "" {
		switch found, err := s.hasKey("/bootstrap/" + hash); {
		case err != nil:
			return fmt.Errorf("%s is not a complete etcd snapshot: %w", s.file, err)
		case !found:
			return wrongToken
		}
		return nil
	}
	if snapshot.SettingsOf(b.controlPlane).Bucket == nil {
		return fmt.Errorf("there is no file %s, and the cluster has no bucket", s.onHost)
	}
	recorded, _ := snapshot.RecordOf(b.controlPlane) // The snapshot is usually newer than the record.
	if known := snapshot.Find(recorded, s.onHost); known != nil && known.TokenHash != "" && known.TokenHash != hash {
		return wrongToken
	}
	return nil
}

func (s snapshotSource) hasKey(key string) (bool, error) {
	if !strings.HasSuffix(s.onHost, ".zip") {
		file, err := os.Open(s.file)
		if err != nil {
			return false, err
		}
		defer file.Close()
		return scanDatabase(file, []byte(key))
	}
	archive, err := zip.OpenReader(s.file)
	if err != nil {
		return false, err
	}
	defer archive.Close()
	if len(archive.File) != 1 {
		return false, errors.New("the archive must contain exactly one file")
	}
	content, err := archive.File[0].Open()
	if err != nil {
		return false, err
	}
	defer content.Close()
	return scanDatabase(content, []byte(key))
}

// scanDatabase reports whether a snapshot contains a text. It fails unless the snapshot ends with the checksum of its content, as etcd
// writes it.
func scanDatabase(content io.Reader, wanted []byte) (found bool, _ error) {
	hash := sha256.New()
	// The end of each part is kept, because it may be the checksum or the start of the text.
	kept := max(sha256.Size, len(wanted))
	buffer := make([]byte, 0, 1<<20)
	for {
		n, err := io.ReadFull(content, buffer[len(buffer):cap(buffer)])
		buffer = buffer[:len(buffer)+n]
		found = found || bytes.Contains(buffer, wanted)
		if errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) {
			break
		}
		if err != nil {
			return false, err
		}
		hash.Write(buffer[:len(buffer)-kept])
		buffer = append(buffer[:0], buffer[len(buffer)-kept:]...)
	}
	end := max(0, len(buffer)-sha256.Size)
	hash.Write(buffer[:end])
	if !bytes.Equal(hash.Sum(nil), buffer[end:]) {
		return false, errors.New("its checksum is wrong. Copy it again")
	}
	return found, nil
}
