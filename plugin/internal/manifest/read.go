// Package manifest reads Kubernetes objects from files, directories and the standard input, as kubectl -f does. Its errors name
// the file and the line, and never quote the content.
package manifest

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/capk3s/capk3s/internal/input"
)

// MaxFiles limits the number of files and directories that one call of [Read] visits.
const MaxFiles = 10_000

var (
	// extensions lists the file extensions that kubectl reads from a directory.
	extensions = []string{".json", ".yaml", ".yml"}

	errTooManyFiles = fmt.Errorf("the input exceeds the limit of %d files: pass only the manifests of this cluster", MaxFiles)
)

// Set holds the Kubernetes objects that [Read] found in the manifests, and the directory entries that it skipped.
type Set struct {
	// Objects holds the objects in the order in which they were read. A List object is replaced by its items.
	Objects []Object

	// Unread lists the directory entries that were skipped: subdirectories, and files that are not .json, .yaml or .yml. It does
	// not list hidden entries.
	Unread []Unread

	// Other counts the files with content that is not a Kubernetes object, and Kustomize the kustomizations and patches. Only
	// [ReadRepository] skips them.
	Other, Kustomize int

	// Optional holds the files that [ReadRepository] has found in directories, as opposed to those that the user has named.
	Optional sets.Set[string]
}

// Unread is a directory entry that was not read.
type Unread struct {
	Path      string
	Directory bool
}

// Read reads the objects at paths. A path is a file, a directory, [input.Stdin], a glob pattern, or several of these separated by
// commas. All files are checked against the size limits before the first one is parsed.
func Read(paths []string, recursive bool, stdin io.Reader) (*Set, error) {
	return read(paths, &reader{recursive: recursive, stdin: stdin})
}

func read(paths []string, r *reader) (*Set, error) {
	r.seen = map[string]bool{}
	r.optional = sets.New[string]()
	r.other = sets.New[string]()
	for _, path := range paths {
		for _, name := range expand(path) {
			if err := r.readPath(name); err != nil {
				return nil, err
			}
		}
	}
	return r.parse()
}

func (r *reader) parse() (*Set, error) {
	var ofKustomize sets.Set[string]
	if r.repository {
		ofKustomize = kustomizeFiles(maps.Keys(r.seen))
	}
	omitted := sets.New[string]()
	p := &parser{}
	for _, d := range r.documents {
		if ofKustomize.Has(absolute(d.start.File)) {
			// A patch is incomplete, but must be valid YAML.
			if _, _, err := yamlToJSON(d); err != nil && isOwnManifest(d.text, err) {
				return nil, err
			}
			omitted.Insert(d.start.File)
		} else if err := p.parse(d); err != nil && !r.skips(d.start.File, d.text, err) {
			return nil, err
		}
	}
	return &Set{Objects: p.objects, Unread: r.unread, Other: len(r.other), Kustomize: len(omitted), Optional: r.optional}, nil
}

// expand returns the file names that a path argument refers to. It splits the argument at commas and expands glob patterns. If a
// file with that exact name exists, it returns only that name.
func expand(path string) []string {
	if _, err := os.Stat(path); !errors.Is(err, fs.ErrNotExist) {
		return []string{path}
	}
	var names []string
	for part := range strings.SplitSeq(path, ",") {
		matches, _ := filepath.Glob(part) // A malformed pattern is reported as a missing file.
		if len(matches) == 0 {
			matches = []string{part}
		}
		names = append(names, matches...)
	}
	return names
}

type reader struct {
	recursive bool
	stdin     io.Reader

	// repository is true for [ReadRepository]. optional then holds the files that were found in directories, and other those of them
	// with content that was skipped.
	repository      bool
	optional, other sets.Set[string]

	seen      map[string]bool
	visited   int
	size      int64
	documents []document
	unread    []Unread
}

func (r *reader) readPath(path string) error {
	if r.visited++; r.visited > MaxFiles {
		return errTooManyFiles
	}
	if strings.HasPrefix(path, "https://") || strings.HasPrefix(path, "http://") {
		return errors.New("reading a URL is not supported: download the file, or pipe it to -f -")
	}
	if info, err := os.Stat(path); path != input.Stdin && err == nil && info.IsDir() {
		return r.readDirectory(path)
	}
	return r.readFile(path)
}

func (r *reader) readDirectory(path string) error {
	entries, err := r.list(path)
	if err != nil {
		return err
	}
	for _, entry := range entries {
		name := filepath.Join(path, entry.Name())
		switch {
		case entry.IsDir() && r.recursive && entry.Name() != ".git":
			err = r.readDirectory(name)
		case !entry.IsDir() && slices.Contains(extensions, filepath.Ext(name)):
			err = r.readEntry(name)
		case !strings.HasPrefix(entry.Name(), "."):
			r.unread = append(r.unread, Unread{Path: name, Directory: entry.IsDir()})
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// list returns the sorted entries of a directory. Unlike [os.ReadDir], it stops reading at [MaxFiles].
func (r *reader) list(path string) ([]fs.DirEntry, error) {
	directory, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer directory.Close()
	entries, err := directory.ReadDir(MaxFiles + 1)
	if err != nil && !errors.Is(err, io.EOF) {
		return nil, err
	}
	if r.visited += len(entries); r.visited > MaxFiles {
		return nil, errTooManyFiles
	}
	slices.SortFunc(entries, func(a, b fs.DirEntry) int { return strings.Compare(a.Name(), b.Name()) })
	return entries, nil
}

// readEntry reads a file that was found in a directory.
func (r *reader) readEntry(name string) error {
	switch {
	case !r.repository:
	case isHelmTemplate(name):
		r.other.Insert(name)
		return nil
	default:
		r.optional.Insert(name)
	}
	return r.readFile(name)
}

func (r *reader) readFile(name string) error {
	if r.seen[filepath.Clean(name)] {
		return nil
	}
	r.seen[filepath.Clean(name)] = true
	content, err := input.Read(name, r.stdin, input.MaxManifests-r.size)
	if tooLarge, found := errors.AsType[*input.TooLargeError](err); found {
		return fmt.Errorf("including %s, the input is larger than the limit of %d MiB: pass only the manifests of this cluster",
			tooLarge.Name, input.MaxManifests>>20)
	}
	if err != nil {
		return err
	}
	r.size += int64(len(content))
	text := input.Text(content)
	documents, err := appendDocuments(r.documents, input.DisplayName(name), text)
	if err != nil && r.skips(name, text, err) {
		return nil
	}
	r.documents = documents
	return err
}
