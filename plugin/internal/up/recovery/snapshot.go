package recovery

import (
	"archive/zip"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"strconv"
	"strings"
	"time"

	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
	"github.com/capk3s/capk3s/plugin/internal/backupfile"
	"github.com/capk3s/capk3s/plugin/internal/etcdsnapshot"
	"github.com/capk3s/capk3s/plugin/internal/up/access"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
	"github.com/capk3s/capk3s/plugin/internal/up/stall"
)

// snapshotSource is the snapshot of a recovery.
type snapshotSource struct {
	// file is empty for a snapshot in the bucket.
	file      string
	encrypted bool

	// onHost is the path of the file's copy on the first host, or the name in the bucket.
	onHost string

	// database is an uncompressed and verified copy on this computer, once the snapshot has been opened.
	database string
	size     int64

	// content is nil until the snapshot has been read, and if this computer cannot download it.
	content *etcdsnapshot.Content
}

// FindSnapshot locates the snapshot of the options, if there is one.
func (r *Recovery) FindSnapshot() (err error) {
	r.source, err = findSnapshot(r.Snapshot)
	return err
}

func findSnapshot(name string) (snapshotSource, error) {
	switch {
	case name == "":
		return snapshotSource{}, nil
	case name == "latest":
		return snapshotSource{}, errors.New("--snapshot needs a name, because the backup does not list newer snapshots. Look it up in the bucket")
	case !files.Exists(name) && !strings.ContainsAny(name, `/\`) && !strings.HasSuffix(name, files.BackupSuffix):
		return snapshotSource{onHost: name}, nil
	}
	sum, err := files.Checksum(name)
	if err != nil {
		return snapshotSource{}, fmt.Errorf("reading the snapshot: %w", err)
	}
	source := snapshotSource{file: name, encrypted: isEncrypted(name), onHost: hostops.OwnDirectory + "/snapshot-" + sum[:16]}
	if archive, err := zip.OpenReader(name); err == nil {
		defer archive.Close()
		source.onHost += ".zip"
	}
	return source, nil
}

func isEncrypted(name string) bool {
	file, err := os.Open(name)
	if err != nil {
		return false
	}
	defer file.Close()
	head := make([]byte, 256)
	n, _ := io.ReadFull(file, head) // A short file is not encrypted.
	return backupfile.IsEncrypted(head[:n])
}

// savedAt returns the time in the name of a snapshot in the bucket, or the zero time.
func (s snapshotSource) savedAt() time.Time {
	name := strings.TrimSuffix(s.onHost, ".zip")
	if _, last, found := strings.CutLast(name, "-"); found {
		name = last
	}
	seconds, err := strconv.ParseInt(name, 10, 64)
	if err != nil {
		return time.Time{}
	}
	return time.Unix(seconds, 0)
}

// openSnapshotFile decrypts, unpacks and reads the file of --snapshot, unless that is done.
func (r *Recovery) openSnapshotFile(ctx context.Context) (err error) {
	file := r.source.file
	if r.source.content != nil {
		return nil
	}
	if r.source.encrypted {
		file, err = r.Files.TemporaryFile(func(to io.Writer) error { return r.Files.Vault.Decrypt(ctx, r.source.file, to, r.Progress) })
		if err != nil {
			return err
		}
	}
	if err := r.readSnapshot(file); err != nil {
		const incomplete = "%s is not a complete etcd snapshot: %w. Name a file such as %s-TIME%s, or copy the snapshot again"
		return fmt.Errorf(incomplete, r.source.file, err, r.Name, files.SnapshotSuffix)
	}
	return nil
}

func (r *Recovery) readSnapshot(name string) (err error) {
	if name, err = r.unpack(name); err != nil {
		return err
	}
	file, err := os.Open(name)
	if err != nil {
		return err
	}
	defer file.Close()
	if r.source.size, err = etcdsnapshot.Verify(file); err != nil {
		return err
	}
	r.source.database = name
	r.source.content, err = etcdsnapshot.Read(name)
	return err
}

// unpack returns the content of a compressed snapshot as a temporary file, and any other file as it is.
func (r *Recovery) unpack(name string) (string, error) {
	archive, err := zip.OpenReader(name)
	if err != nil {
		return name, nil //nolint:nilerr // The file is not compressed.
	}
	defer archive.Close()
	if len(archive.File) != 1 {
		return "", errors.New("the archive must contain exactly one file")
	}
	content, err := archive.File[0].Open()
	if err != nil {
		return "", err
	}
	defer content.Close()
	return r.Files.TemporaryFile(func(to io.Writer) error {
		_, err := io.Copy(to, content)
		return err
	})
}

// copySnapshot copies a local snapshot to the first host. K3s downloads one in the bucket itself.
func (r *Recovery) copySnapshot(ctx context.Context, h *access.Host) error {
	if r.source.file == "" {
		return nil
	}
	return r.Watch(ctx, stall.Upload, func(ctx context.Context) error {
		file := r.source.file
		if r.source.encrypted {
			if err := r.openSnapshotFile(ctx); err != nil {
				return err
			}
			file = r.source.database
		}
		return h.CopyFile(ctx, file, r.source.onHost, func() { r.Progress.Say(h.Name, "Copying the snapshot") })
	})
}
