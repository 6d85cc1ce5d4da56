//go:build e2e

package e2e

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/hack/checkout"
)

// section has the code blocks below a heading of the docs, by language.
type section struct{ sh, yaml []string }

func readSection(t testing.TB, page, heading string) section {
	t.Helper()
	s := readBlocks(t, page, heading)
	require.NotEmpty(t, s.sh, "%s: %s", page, heading)
	return s
}

// readBlocks is readSection for a section that may have no commands.
func readBlocks(t testing.TB, page, heading string) (s section) {
	t.Helper()
	content, err := os.ReadFile(filepath.Join(checkout.Root(), "docs", page))
	require.NoError(t, err)
	before, text, _ := strings.Cut(string(content), "## "+heading+"\n")
	text, _, _ = strings.Cut(text, "\n## ")
	if isSubsection := strings.HasSuffix(before, "#"); isSubsection {
		text, _, _ = strings.Cut(text, "\n### ")
	}
	for _, block := range regexp.MustCompile("(?s)```(sh|yaml)\n(.+?) *```").FindAllStringSubmatch(text, -1) {
		if block[1] == "sh" {
			s.sh = append(s.sh, block[2])
		} else {
			s.yaml = append(s.yaml, block[2])
		}
	}
	return s
}

// saveAs returns a shell command that writes a code block to a file.
func saveAs(name, block string) string { return "cat >" + name + " <<'FILE'\n" + block + "FILE\n" }
