package bootdata

import (
	"fmt"
	"path"
	"slices"
	"strings"
)

// sentinelDir holds the file that signals a successful bootstrap to Cluster API. Only the bootstrap script may write there.
const sentinelDir = "/run/cluster-api"

// checkPaths returns an error if a file in spec.files would overwrite a generated file, is in a directory reserved for the
// bootstrap, or has the path of a directory. One bad path would break the whole bootstrap, because cloud-init stops writing files
// after the first failure.
func checkPaths(files, own []File) error {
	taken := map[string]bool{joinedPath: true}
	directories := map[string]string{}
	for _, file := range own {
		taken[file.Path] = true
		addDirectories(directories, file.Path)
	}
	for _, file := range files {
		addDirectories(directories, path.Clean(file.Path))
	}
	for i, file := range files {
		at := path.Clean(file.Path)
		switch {
		case taken[at]:
			return fmt.Errorf("files[%d].path: %s is written by the operator. Remove this entry", i, file.Path)
		case isBelow(at, Dir), isBelow(at, sentinelDir):
			return fmt.Errorf("files[%d].path: %s is in a directory that is reserved for the operator. Use a different path", i, file.Path)
		case !isValidPath(at):
			return fmt.Errorf("files[%d].path: a path element is longer than 255 bytes or contains a NUL byte", i)
		case directories[at] != "":
			return fmt.Errorf("files[%d].path: %s is a parent directory of %s, so it cannot also be a file. Use a different path", i, file.Path, directories[at])
		}
	}
	return nil
}

// addDirectories records all parent directories of a file path. The map's keys are directories, and each value is the path of a
// file inside that directory.
func addDirectories(directories map[string]string, file string) {
	for dir := path.Dir(file); dir != "/" && dir != "."; dir = path.Dir(dir) {
		directories[dir] = file
	}
}

// isValidPath reports whether every element of a path is a valid Linux file name.
func isValidPath(file string) bool {
	const longest = 255
	return !strings.Contains(file, "\x00") &&
		!slices.ContainsFunc(strings.Split(file, "/"), func(name string) bool { return len(name) > longest })
}

func isBelow(file, dir string) bool {
	return strings.HasPrefix(file, dir+"/")
}
