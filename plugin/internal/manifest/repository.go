package manifest

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"io"
	"iter"
	"os"
	"path/filepath"
	"regexp"
	"slices"

	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/capk3s/capk3s/internal/input"
)

// ReadRepository is like [Read], but accepts the other contents of a Git repository. It omits the files of Kustomize. In a directory, it
// also omits the documents that are not Kubernetes objects, unless they are broken manifests of this project's kinds.
func ReadRepository(paths []string, recursive bool, stdin io.Reader) (*Set, error) {
	return read(paths, &reader{recursive: recursive, stdin: stdin, repository: true})
}

// notAnObjectError is the error for valid YAML or JSON that is not a Kubernetes object.
type notAnObjectError struct {
	error
	encoded []byte
}

// limitError is the error for an input that is too large as a whole.
type limitError struct{ error }

var (
	ownKind   = regexp.MustCompile(`(?im)^[^#\n]*\bkind\W{1,9}kthrees`)
	ownHeader = regexp.MustCompile(`(?i)kthrees|(bootstrap|controlplane)\.cluster\.x-k8s\.io`)
)

// skips reports whether an error in a document or a whole file is ignored, and records the file if so.
func (r *reader) skips(file string, text []byte, err error) bool {
	if _, limit := errors.AsType[limitError](err); limit || !r.optional.Has(file) {
		return false
	}
	if isOwnManifest(text, err) {
		return false
	}
	r.other.Insert(file)
	return true
}

func isOwnManifest(text []byte, err error) bool {
	// A valid document can mention the kinds in other places, as a workflow or a Helm chart's values do.
	if valid, found := errors.AsType[notAnObjectError](err); found {
		var header struct{ APIVersion, Kind json.RawMessage }
		if json.Unmarshal(valid.encoded, &header) == nil {
			return ownHeader.Match(header.APIVersion) || ownHeader.Match(header.Kind)
		}
	}
	// Ignore zero bytes, so that a manifest in an unsupported encoding is reported instead of skipped.
	return ownKind.Match(bytes.ReplaceAll(text, []byte{0}, nil))
}

func isHelmTemplate(file string) bool {
	return slices.ContainsFunc(ancestors(file), func(directory string) bool {
		return filepath.Base(directory) == "templates" && exists(filepath.Join(directory, "..", "Chart.yaml"))
	})
}

// ancestors returns the absolute paths of the directories above a file, up to the root of its repository.
func ancestors(file string) (directories []string) {
	for directory := absolute(file); directory != filepath.Dir(directory); {
		directory = filepath.Dir(directory)
		directories = append(directories, directory)
		if exists(filepath.Join(directory, ".git")) {
			break
		}
	}
	return directories
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}

func absolute(path string) string {
	full, _ := filepath.Abs(path) // It fails only without a working directory.
	return cmp.Or(full, path)
}

var kustomizationNames = []string{"kustomization.yaml", "kustomization.yml", "Kustomization"}

// kustomizeFiles returns the absolute paths of the kustomizations above the given files, and of their patches. It also reads
// kustomizations that are not in the input, because a pre-commit hook passes only the changed files.
func kustomizeFiles(files iter.Seq[string]) sets.Set[string] {
	directories := sets.New[string]()
	for file := range files {
		if file != input.Stdin {
			directories.Insert(ancestors(file)...)
		}
	}
	found := sets.New[string]()
	for directory := range directories {
		for _, name := range kustomizationNames {
			for _, file := range append(patchesOf(filepath.Join(directory, name)), name) {
				found.Insert(filepath.Join(directory, file))
			}
		}
	}
	return found
}

// patchesOf returns nil if the kustomization is missing or invalid.
func patchesOf(file string) (paths []string) {
	content, err := input.Read(file, nil, MaxDocument)
	if err != nil {
		return nil
	}
	documents, err := appendDocuments(nil, file, input.Text(content))
	if err != nil || len(documents) == 0 {
		return nil
	}
	encoded, _, err := yamlToJSON(documents[0])
	var kustomization struct{ Patches, PatchesStrategicMerge, PatchesJSON6902 []json.RawMessage }
	if err != nil || json.Unmarshal(encoded, &kustomization) != nil {
		return nil
	}
	for _, entry := range slices.Concat(kustomization.Patches, kustomization.PatchesStrategicMerge, kustomization.PatchesJSON6902) {
		var patch struct{ Path string }
		if json.Unmarshal(entry, &patch) == nil || json.Unmarshal(entry, &patch.Path) == nil {
			paths = append(paths, patch.Path)
		}
	}
	return paths
}
