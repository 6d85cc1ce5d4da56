package main

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"

	"github.com/capk3s/capk3s/hack/release"
)

// operatorVersions match the operator's version where a page installs, downloads or verifies it. The two groups are the text
// before and after the version. A version of K3s does not match, because it has a suffix.
var operatorVersions = []*regexp.Regexp{
	between(`k3s:`, `\s`),
	between(`capk3s/releases/(?:download/)?`, `/`),
	between(`release\.yml@refs/tags/`, `\s`),
	between(`-k3s" version="`, `(?:-dev)?"`),
	between(`\n *version=`, `\s`),
	between(`version: `, `\s+fetchConfig:\s+(?:url|oci): \S+/capk3s/`),
}

// between matches a version from v0.6.0 on. Lower ones belong to cluster-api-k3s, which has the same name in clusterctl.
func between(before, after string) *regexp.Regexp {
	return regexp.MustCompile(`(` + before + `)v(?:0\.(?:[6-9]|\d\d+)|[1-9]\d*\.\d+)\.\d+(` + after + `)`)
}

// withOperatorVersion returns a page whose commands use the given version of the operator.
func withOperatorVersion(page, version string) string {
	for _, pattern := range operatorVersions {
		page = pattern.ReplaceAllString(page, "${1}"+version+"${2}")
	}
	return page
}

// pagesIn returns the paths of the pages in a checkout that may name the operator's version.
func pagesIn(root string) ([]string, error) {
	pages, err := filepath.Glob(filepath.Join(root, "docs", "*.md"))
	if err != nil {
		return nil, fmt.Errorf("listing the pages: %w", err)
	}
	return append(pages, filepath.Join(root, "README.md"), filepath.Join(root, "hack", "release", "README.md")), nil
}

// writeCommandVersions writes [release.NextVersion] and the version of Cluster API into the commands of every page.
func writeCommandVersions() error {
	clusterAPI, err := requiredClusterAPI(".")
	if err != nil {
		return err
	}
	pages, err := pagesIn(".")
	if err != nil {
		return err
	}
	for _, page := range pages {
		content, err := os.ReadFile(page)
		if err != nil {
			return fmt.Errorf("reading a page: %w", err)
		}
		changed := withClusterAPIVersion(withOperatorVersion(string(content), release.NextVersion), clusterAPI)
		if changed != string(content) {
			if err := os.WriteFile(page, []byte(changed), 0o644); err != nil {
				return fmt.Errorf("writing the versions: %w", err)
			}
		}
	}
	return nil
}
