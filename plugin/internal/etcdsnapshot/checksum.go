// Package etcdsnapshot downloads the etcd snapshots of K3s, and verifies and reads them without a running server.
package etcdsnapshot

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"io"
)

// ErrChecksum means that a file is truncated, was modified, or is not a snapshot.
var ErrChecksum = errors.New("its checksum is wrong")

// Verify reads an uncompressed snapshot to its end, and returns its size. It returns [ErrChecksum] unless the snapshot ends with the
// checksum of its content, as etcd writes it. Its memory does not depend on the size.
func Verify(snapshot io.Reader) (size int64, _ error) {
	hash := sha256.New()
	buffer := make([]byte, 0, 1<<20)
	for {
		n, err := snapshot.Read(buffer[len(buffer):cap(buffer)])
		size += int64(n)
		buffer = buffer[:len(buffer)+n]
		// The last bytes are held back, because they may be the checksum.
		end := max(0, len(buffer)-sha256.Size)
		hash.Write(buffer[:end])
		buffer = append(buffer[:0], buffer[end:]...)
		switch {
		case err == nil:
		case !errors.Is(err, io.EOF):
			return size, err
		case size <= sha256.Size || !bytes.Equal(hash.Sum(nil), buffer):
			return size, ErrChecksum
		default:
			return size, nil
		}
	}
}
