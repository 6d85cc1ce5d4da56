package compatibility

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/test/programs"
	"github.com/capk3s/capk3s/test/releases"
)

// root is the top of the working tree.
const root = "../.."

// forEachRelease runs a subtest for each release.
func forEachRelease(t *testing.T, test func(t *testing.T, release releases.Release)) {
	t.Helper()
	for _, release := range releases.All() {
		t.Run(release.Version, func(t *testing.T) { test(t, release) })
	}
}

// sourceOf returns the directory with the source of a release.
func sourceOf(t *testing.T, release releases.Release) string {
	t.Helper()
	dir, err := release.Source(t.Context())
	if errors.Is(err, releases.ErrNoHistory) {
		programs.Skip(t, err)
	}
	require.NoError(t, err)
	return dir
}

// assertAccepted fails unless the breaks are exactly those in the release's file of accepted differences for the topic.
// A missing file accepts nothing.
func assertAccepted(t *testing.T, release releases.Release, topic string, breaks []string) {
	t.Helper()
	file := filepath.Join("testdata", release.Version, "accepted-"+topic+".txt")
	content, err := os.ReadFile(file)
	if !errors.Is(err, fs.ErrNotExist) {
		require.NoError(t, err)
	}
	accepted, err := parseAccepted(string(content))
	require.NoError(t, err, file)
	if unexpected := without(breaks, accepted); len(unexpected) > 0 {
		t.Errorf("These changes can break users of %s:\n\n%s\n\nUndo them. If a change breaks nobody, or gives users a gain and has "+
			"an upgrade step in the changelog, add its line to test/compatibility/%s below a comment that says so.",
			release.Version, strings.Join(unexpected, "\n"), file)
	}
	if stale := without(accepted, breaks); len(stale) > 0 {
		t.Errorf("These differences no longer exist. Remove them from test/compatibility/%s:\n\n%s", file, strings.Join(stale, "\n"))
	}
}

// parseAccepted returns the entries of a file whose paragraphs each begin with a comment.
func parseAccepted(content string) ([]string, error) {
	var entries []string
	explained := false
	for line := range strings.SplitSeq(content, "\n") {
		switch {
		case line == "":
			explained = false
		case strings.HasPrefix(line, "#"):
			explained = true
		case !explained:
			return nil, errors.New("no comment gives the reason for: " + line)
		default:
			entries = append(entries, line)
		}
	}
	return entries, nil
}

// without returns the distinct items that are not excluded, sorted.
func without(items, excluded []string) []string {
	rest := slices.DeleteFunc(slices.Clone(items), func(item string) bool { return slices.Contains(excluded, item) })
	slices.Sort(rest)
	return slices.Compact(rest)
}

func TestParseAccepted_RequiresAReasonInEachParagraph(t *testing.T) {
	entries, err := parseAccepted("# Why.\na\nb\n\n# Why.\nc\n")
	require.NoError(t, err)
	assert.Equal(t, []string{"a", "b", "c"}, entries)

	_, err = parseAccepted("# Why.\na\n\nb\n")
	assert.EqualError(t, err, "no comment gives the reason for: b")
}
