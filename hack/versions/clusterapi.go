package main

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
)

// clusterAPIVersions matches the version of Cluster API or its docker provider where a page installs or downloads it. The group is
// the text before the version.
var clusterAPIVersions = regexp.MustCompile(
	`((?:--core cluster-api|--infrastructure docker):|provider="(?:cluster-api|infrastructure-docker)" version="|` +
		`/cluster-api/(?:releases/download/)?)v1\.\d+\.\d+`)

// requiredClusterAPI returns the version of Cluster API in a checkout's go.mod.
func requiredClusterAPI(root string) (string, error) {
	content, err := os.ReadFile(filepath.Join(root, "go.mod"))
	if err != nil {
		return "", fmt.Errorf("reading the version of Cluster API: %w", err)
	}
	match := regexp.MustCompile(`\tsigs\.k8s\.io/cluster-api (\S+)`).FindSubmatch(content)
	if match == nil {
		return "", fmt.Errorf("go.mod in %s does not require Cluster API", root)
	}
	return string(match[1]), nil
}

// withClusterAPIVersion returns a page whose commands use the given version of Cluster API.
func withClusterAPIVersion(page, version string) string {
	return clusterAPIVersions.ReplaceAllString(page, "${1}"+version)
}
