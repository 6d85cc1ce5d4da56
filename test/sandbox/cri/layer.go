package cri

import (
	"archive/tar"
	"crypto/sha256"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strings"
)

// Entry is a member of a layer. It is a directory if its name ends with a slash, and otherwise a link or a file.
type Entry struct {
	Name string
	// Link is the target of a symbolic link.
	Link string
	// Content is the content of a file, unless Source is set.
	Content []byte
	// Source is the path of a file that is read whenever the layer is written, so that a large binary is never held in memory.
	Source string
}

// Layer is an uncompressed layer of an image.
type Layer struct {
	entries []Entry
	digest  string
	size    int64
}

// NewLayer returns the layer with the given entries. It reads their sources to compute the digest.
func NewLayer(entries ...Entry) (*Layer, error) {
	layer, hash := &Layer{entries: entries}, sha256.New()
	var size byteCounter
	if err := layer.Write(io.MultiWriter(hash, &size)); err != nil {
		return nil, err
	}
	layer.digest, layer.size = fmt.Sprintf("sha256:%x", hash.Sum(nil)), int64(size)
	return layer, nil
}

// BusyBoxLayer returns a root file system with the given static BusyBox, and a link for each of its commands.
func BusyBoxLayer(busybox string) (*Layer, error) {
	commands, err := exec.Command(busybox, "--list-full").Output()
	if err != nil {
		return nil, fmt.Errorf("listing the commands of BusyBox: %w", err)
	}
	entries := []Entry{
		{Name: "bin/"},
		{Name: "sbin/"},
		{Name: "usr/"},
		{Name: "usr/bin/"},
		{Name: "usr/sbin/"},
		{Name: "etc/"},
		{Name: "tmp/"},
		{Name: "etc/passwd", Content: []byte("root:x:0:0:root:/root:/bin/sh\n")},
		{Name: "etc/group", Content: []byte("root:x:0:\n")},
		{Name: "bin/busybox", Source: busybox},
	}
	for name := range strings.FieldsSeq(string(commands)) {
		if name != "bin/busybox" {
			entries = append(entries, Entry{Name: name, Link: "/bin/busybox"})
		}
	}
	return NewLayer(entries...)
}

// Digest returns the layer's digest, such as "sha256:0123".
func (l *Layer) Digest() string { return l.digest }

// Size returns the number of bytes that [Layer.Write] writes.
func (l *Layer) Size() int64 { return l.size }

// Write writes the layer as a tar archive.
func (l *Layer) Write(w io.Writer) error {
	archive := tar.NewWriter(w)
	for _, entry := range l.entries {
		if err := entry.write(archive); err != nil {
			return fmt.Errorf("archiving %s: %w", entry.Name, err)
		}
	}
	return archive.Close()
}

func (e Entry) write(archive *tar.Writer) error {
	header := &tar.Header{Name: e.Name, Linkname: e.Link, Size: int64(len(e.Content)), Mode: 0o755}
	if e.Link != "" {
		header.Typeflag = tar.TypeSymlink
	}
	if e.Source == "" {
		if err := archive.WriteHeader(header); err != nil {
			return err
		}
		_, err := archive.Write(e.Content)
		return err
	}
	file, err := os.Open(e.Source)
	if err != nil {
		return err
	}
	defer file.Close()
	info, err := file.Stat()
	if err != nil {
		return err
	}
	header.Size = info.Size()
	if err := archive.WriteHeader(header); err != nil {
		return err
	}
	_, err = io.Copy(archive, file)
	return err
}

// byteCounter is a writer that only counts.
type byteCounter int64

// Write implements [io.Writer].
func (c *byteCounter) Write(data []byte) (int, error) {
	*c += byteCounter(len(data))
	return len(data), nil
}
