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

// repositoryURL is the prefix that turns a path in the repository into a URL.
const repositoryURL = "https://github.com/capk3s/capk3s/blob/main/"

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
				assertResolves(t, page, path, anchor)
			}
		}
	}
	require.Greater(t, followed, 50)
}

// Users read messages, help, API descriptions and alerts without a checkout.
func TestMessages_CiteTheManualByURLsThatResolve(t *testing.T) {
	citation := regexp.MustCompile(`(` + regexp.QuoteMeta(repositoryURL) + `)?(docs/[\w/-]+\.md)(?:#([\w-]+))?`)
	followed := 0
	for _, directory := range []string{".github/ISSUE_TEMPLATE", "bootstrap", "config", "controlplane", "internal", "pkg", "plugin"} {
		require.NoError(t, filepath.WalkDir("../../"+directory, func(path string, entry fs.DirEntry, err error) error {
			if err != nil || entry.IsDir() || strings.HasSuffix(path, "_test.go") || strings.HasSuffix(path, ".md") {
				return err
			}
			for _, line := range readLines(t, path) {
				for _, match := range citation.FindAllStringSubmatch(line, -1) {
					followed++
					// The comments of API fields are checked in the generated CRDs.
					if !strings.HasPrefix(strings.TrimSpace(line), "//") {
						assert.NotEmptyf(t, match[1], "%s must cite %s with the prefix %s", path, match[2], repositoryURL)
					}
					assertResolves(t, path, "../../"+match[2], match[3])
				}
			}
			return nil
		}))
	}
	require.Greater(t, followed, 40)
}

func TestAlerts_LinkToTheirOwnSections(t *testing.T) {
	type rule struct {
		Alert, Record string
		Annotations   map[string]string
	}
	groups := readYAML[struct {
		Spec struct{ Groups []struct{ Rules []rule } }
	}](t, "../../config/monitoring/alerts.yaml").Spec.Groups
	require.NotEmpty(t, groups)
	for _, group := range groups {
		require.NotEmpty(t, group.Rules)
		for _, r := range group.Rules {
			if r.Record == "" {
				assert.Equal(t, repositoryURL+"docs/monitoring.md#"+strings.ToLower(r.Alert), r.Annotations["runbook_url"])
			}
		}
	}
}

// Installed releases keep citing these pages and sections. Add a target here when the code stops citing it.
func TestDocs_KeepTheTargetsThatReleasesCite(t *testing.T) {
	for _, target := range []string{
		"bootstrap.md", "certificates.md#separate-cas-that-share-a-root", "coming-from-cluster-api-k3s.md",
		"deletion.md#delete-all-servers", "disaster-recovery.md", "hosted.md#back-up-and-restore", "hosted.md#limits",
		"join-token.md", "monitoring.md#alerts", "node-tasks.md#manual-recovery", "token-rotation.md#recover-lost-tokens",
		"token-rotation.md#recover-from-the-loss-of-all-servers", "worker-tokens.md",
	} {
		page, anchor, _ := strings.Cut(target, "#")
		assertResolves(t, "a release", "../../docs/"+page, anchor)
	}
}

// assertResolves checks that path exists and, unless anchor is empty, has that heading. source names the origin of the link.
func assertResolves(t *testing.T, source, path, anchor string) {
	t.Helper()
	_, err := os.Stat(path)
	if assert.NoErrorf(t, err, "linked from %s", source) && anchor != "" {
		assert.Containsf(t, anchorsOf(t, path), anchor, "%s, linked from %s", path, source)
	}
}

func anchorsOf(t *testing.T, page string) []string {
	t.Helper()
	var anchors []string
	inBlock := false
	for _, line := range readLines(t, page) {
		if strings.HasPrefix(strings.TrimSpace(line), "```") {
			inBlock = !inBlock
		}
		if heading := strings.TrimLeft(line, "#"); heading != line && !inBlock {
			text := notInAnchor.ReplaceAllString(strings.ToLower(strings.TrimSpace(heading)), "")
			anchors = append(anchors, strings.ReplaceAll(text, " ", "-"))
		}
	}
	return anchors
}

func readLines(t *testing.T, path string) []string {
	t.Helper()
	text, err := os.ReadFile(path)
	require.NoError(t, err)
	return strings.Split(string(text), "\n")
}
