package controllers

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// listedFile matches a row in a package comment's list of files.
var listedFile = regexp.MustCompile(`(?m)^//\t(\w+\.go) +\S`)

func TestPackageComment_ListsEveryFile(t *testing.T) {
	for _, directory := range []string{".", "../internal/restore", "../internal/rotation"} {
		comment, err := os.ReadFile(filepath.Join(directory, "doc.go"))
		require.NoError(t, err)
		var listed []string
		for _, row := range listedFile.FindAllStringSubmatch(string(comment), -1) {
			listed = append(listed, row[1])
		}

		paths, err := filepath.Glob(filepath.Join(directory, "*.go"))
		require.NoError(t, err)
		var files []string
		for _, path := range paths {
			if name := filepath.Base(path); name != "doc.go" && !strings.HasSuffix(name, "_test.go") {
				files = append(files, name)
			}
		}
		assert.ElementsMatch(t, files, listed, "update the list of files in %s/doc.go", directory)
	}
}
