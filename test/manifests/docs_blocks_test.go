package manifests

import (
	"fmt"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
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
	for i, line := range readLines(t, page) {
		language, isFence := strings.CutPrefix(strings.TrimSpace(line), "```")
		switch {
		case isFence && current == nil:
			current = &block{page: filepath.Base(page), language: language, line: i + 1}
		case isFence:
			blocks, current = append(blocks, *current), nil
		case current != nil:
			current.text += line + "\n"
		}
	}
	require.Nil(t, current, "%s has an unterminated code block", page)
	return blocks
}

var (
	link = regexp.MustCompile(`\]\(([^()\s]+)\)`)

	// notInAnchor matches the characters that GitHub omits from the anchor of a heading.
	notInAnchor = regexp.MustCompile(`[^\pL\pN _-]`)
)

func TestDocs_LinksResolve(t *testing.T) {
	followed := 0
	for _, page := range pages(t) {
		for _, line := range readLines(t, page) {
			for _, match := range link.FindAllStringSubmatch(line, -1) {
				if strings.Contains(match[1], "://") {
					continue
				}
				followed++
				target, anchor, _ := strings.Cut(match[1], "#")
				path := page
				if target != "" {
					path = filepath.Join(filepath.Dir(page), target)
				}
				if anchor == "" {
					_, err := filepath.EvalSymlinks(path)
					assert.NoErrorf(t, err, "%s links to %s", page, match[1])
					continue
				}
				assert.Containsf(t, anchorsOf(t, path), anchor, "%s links to %s", page, match[1])
			}
		}
	}
	require.Greater(t, followed, 50)
}

func anchorsOf(t *testing.T, page string) []string {
	t.Helper()
	var anchors []string
	for _, line := range readLines(t, page) {
		if heading := strings.TrimLeft(line, "#"); heading != line {
			text := notInAnchor.ReplaceAllString(strings.ToLower(strings.TrimSpace(heading)), "")
			anchors = append(anchors, strings.ReplaceAll(text, " ", "-"))
		}
	}
	return anchors
}
