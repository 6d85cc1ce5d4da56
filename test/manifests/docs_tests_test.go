package manifests

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// testedBehaviours is the only page that may name tests.
const testedBehaviours = "../../test/tested-behaviours.md"

var (
	// quoted matches a name in backticks. In a test name, "..." stands for the prefix of the previous test.
	quoted = regexp.MustCompile("`([^` ]+)`")

	testName = regexp.MustCompile(`^(Test[A-Z]\w*|\.\.\._\w+)$`)

	testFunc = regexp.MustCompile(`(?m)^func (Test\w+)\(t \*testing\.T\)`)
)

// Every test that the docs name must exist, in the directory that precedes the name.
func TestDocs_NameOnlyTestsThatExist(t *testing.T) {
	directories := directoriesOfTests(t)
	docs, err := filepath.Glob("../../docs/*.md")
	require.NoError(t, err)
	named := 0
	for _, doc := range append(docs, testedBehaviours) {
		for _, line := range readLines(t, doc) {
			for name, in := range testsNamedIn(line) {
				named++
				assert.Equalf(t, testedBehaviours, doc, "only this page may name %s", name)
				if len(in) == 0 {
					assert.NotEmptyf(t, directories[name], "%s, named in %s", name, filepath.Base(doc))
				}
				for _, directory := range in {
					assert.Containsf(t, directories[name], directory, "%s, named in %s", name, filepath.Base(doc))
				}
			}
		}
	}
	require.Greater(t, named, 100)
}

// Every table row must name a test, or explain why it has none.
func TestDocs_NameATestForEachRow(t *testing.T) {
	for _, heading := range []string{"feature", "behaviour", "fault", "bad input"} {
		rows, table := 0, ""
		for _, line := range readLines(t, testedBehaviours) {
			cells := strings.Split(line, "|")
			switch {
			case len(cells) < 3:
				table = ""
			case table == "":
				table = strings.Trim(line, "| ")
			case !strings.Contains(line, "---") && strings.Contains(table, heading):
				rows++
				exempt := strings.Contains(line, "does not apply")
				assert.True(t, len(testsNamedIn(line)) > 0 || exempt, line)
			}
		}
		require.Greaterf(t, rows, 10, heading)
	}
}

// testsNamedIn maps each test that a line names to the directories that precede it. A comma-separated list of directories
// applies to the same tests.
func testsNamedIn(line string) map[string][]string {
	tests := map[string][]string{}
	var directories []string
	prefix, end, wasDirectory := "", 0, false
	for _, at := range quoted.FindAllStringSubmatchIndex(line, -1) {
		name, gap := line[at[2]:at[3]], line[end:at[0]]
		end = at[1]
		if !testName.MatchString(name) {
			if !isDirectory(name) {
				wasDirectory = false
				continue
			}
			if !wasDirectory || gap != ", " {
				directories = nil
			}
			directories, wasDirectory = append(directories, name), true
			continue
		}
		wasDirectory = false
		if rest, short := strings.CutPrefix(name, "..."); short {
			name = prefix + rest
		}
		prefix, _, _ = strings.Cut(name, "_")
		tests[name] = directories
	}
	return tests
}

func isDirectory(name string) bool {
	info, err := os.Stat(filepath.Join("../..", name))
	return err == nil && info.IsDir()
}

// directoriesOfTests maps each test name in the repository to the directories that define it.
func directoriesOfTests(t *testing.T) map[string][]string {
	t.Helper()
	directories := map[string][]string{}
	for path, text := range testFiles(t) {
		for _, match := range testFunc.FindAllSubmatch(text, -1) {
			directories[string(match[1])] = append(directories[string(match[1])], filepath.Dir(path))
		}
	}
	return directories
}

// testFiles returns the contents of all test files, keyed by their paths relative to the repository root.
func testFiles(t *testing.T) map[string][]byte {
	t.Helper()
	files := map[string][]byte{}
	root := os.DirFS("../..")
	require.NoError(t, fs.WalkDir(root, ".", func(path string, _ fs.DirEntry, err error) error {
		if err != nil || !strings.HasSuffix(path, "_test.go") {
			return err
		}
		files[path], err = fs.ReadFile(root, path)
		return err
	}))
	return files
}

func readLines(t *testing.T, path string) []string {
	t.Helper()
	text, err := os.ReadFile(path)
	require.NoError(t, err)
	return strings.Split(string(text), "\n")
}
