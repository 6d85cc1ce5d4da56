package output

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
)

// CreateFile writes a new file that only the current user can read. If the file exists, the error is [fs.ErrExist]. The file gets its
// name only when it is complete and on the disk, so an interruption leaves no partial file of that name.
func CreateFile(name string, content []byte) error {
	return CreateFileWith(name, func(file *os.File) error {
		_, err := file.Write(content)
		return err
	})
}

// CreateFileWith is like [CreateFile], for content that a function writes. It leaves no file if that function fails.
func CreateFileWith(name string, write func(*os.File) error) error {
	if _, err := os.Lstat(name); err == nil {
		return &fs.PathError{Op: "create", Path: name, Err: fs.ErrExist}
	}
	return writeAside(name, write, func(from, to string) error {
		// Unlike a rename, a link never replaces a file. Some file systems have no links.
		err := os.Link(from, to)
		if err != nil && !errors.Is(err, fs.ErrExist) {
			return os.Rename(from, to)
		}
		return err
	})
}

// ReplaceFile is like [CreateFile], but replaces an existing file. After an interruption, the file has the previous or the new content.
func ReplaceFile(name string, content []byte) error {
	return writeAside(name, func(file *os.File) error {
		_, err := file.Write(content)
		return err
	}, os.Rename)
}

// writeAside writes a temporary file, and calls publish to give it its name.
func writeAside(name string, write func(*os.File) error, publish func(from, to string) error) error {
	file, err := os.CreateTemp(filepath.Dir(name), ".incomplete-")
	if err != nil {
		return err
	}
	defer os.Remove(file.Name())
	if err := errors.Join(write(file), file.Sync(), file.Close()); err != nil {
		return err
	}
	if err := publish(file.Name(), name); err != nil {
		return err
	}
	syncDirectoryOf(name)
	return nil
}

// RenameFile is like [os.Rename] within one directory. The new name is on the disk when it returns.
func RenameFile(from, to string) error {
	if err := os.Rename(from, to); err != nil {
		return err
	}
	syncDirectoryOf(to)
	return nil
}

// syncDirectoryOf ignores errors, because not every system can sync a directory.
func syncDirectoryOf(name string) {
	if directory, err := os.Open(filepath.Dir(name)); err == nil {
		defer directory.Close()
		_ = directory.Sync()
	}
}
