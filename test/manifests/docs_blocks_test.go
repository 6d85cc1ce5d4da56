package manifests

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// block is a fenced code block in a Markdown page.
type block struct {
	page, language, text string
	line                 int
}

func (b block) String() string { return fmt.Sprintf("%s:%d", b.page, b.line) }

// pages returns the paths of all documentation pages.
func pages(t *testing.T) []string {
	t.Helper()
	var all []string
	for _, pattern := range []string{"*.md", "[a-z]*/*.md", "[a-z]*/*/*.md"} {
		paths, err := filepath.Glob(filepath.Join("../..", pattern))
		require.NoError(t, err)
		require.NotEmpty(t, paths, pattern)
		all = append(all, paths...)
	}
	return all
}

func blocksOf(t *testing.T, page string) []block {
	t.Helper()
	var blocks []block
	var current *block
	var indentation string // A block in a list is indented.
	for i, line := range readLines(t, page) {
		language, isFence := strings.CutPrefix(strings.TrimSpace(line), "```")
		switch {
		case isFence && current == nil:
			current = &block{page: filepath.Base(page), language: language, line: i + 1}
			indentation, _, _ = strings.Cut(line, "`")
		case isFence:
			blocks, current = append(blocks, *current), nil
		case current != nil:
			current.text += strings.TrimPrefix(line, indentation) + "\n"
		}
	}
	require.Nil(t, current, "%s has an unterminated code block", page)
	return blocks
}
