package main

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/hack/checkout"
	"github.com/capk3s/capk3s/hack/release"
	"github.com/capk3s/capk3s/test/releases"
)

// copyable matches the parts of a page that a user copies: code blocks, inline code and URLs.
var copyable = regexp.MustCompile("(?s)```.*?```|`[^`]+`|https://\\S+")

func TestPages_InstallNoOutdatedVersion(t *testing.T) {
	pages, err := pagesIn(checkout.Root())
	require.NoError(t, err)
	require.Greater(t, len(pages), 1)
	clusterAPI, err := requiredClusterAPI(checkout.Root())
	require.NoError(t, err)
	for _, page := range pages {
		content, err := os.ReadFile(page)
		require.NoError(t, err)
		generated := strings.Split(withClusterAPIVersion(withOperatorVersion(string(content), release.NextVersion), clusterAPI), "\n")
		for i, line := range strings.Split(string(content), "\n") {
			assert.Equal(t, generated[i], line, `%s:%d is outdated. Run "make generate"`, page, i+1)
		}

		// A version that remains after the next release's generation is in a form that operatorVersions lacks.
		remaining := strings.Join(copyable.FindAllString(withOperatorVersion(string(content), "NEXT"), -1), "\n")
		for _, named := range append(releases.All(), releases.Release{Version: release.NextVersion}) {
			assert.Empty(t, regexp.MustCompile(`.*`+regexp.QuoteMeta(named.Version)+`\b.*`).FindAllString(remaining, -1),
				"%s names a version that is never updated. Use releases/latest, or add the form to operatorVersions", page)
		}
	}
}

func TestWithOperatorVersion_KeepsOtherVersions(t *testing.T) {
	const page = `clusterctl init --core cluster-api:v1.14.2 --bootstrap k3s:OURS --control-plane k3s:OURS
clusterctl init --bootstrap=k3s:v0.3.1 # cluster-api-k3s
image: rancher/k3s:v1.36.3-k3s1
https://github.com/k3s-io/k3s/releases/download/v1.36.3%2Bk3s1
https://github.com/capk3s/capk3s/releases/download/OURS/metadata.yaml
https://github.com/capk3s/capk3s/releases/OURS/bootstrap-components.yaml
version: v1.14.2
This affects CAs that v0.6.0 generated.
`
	assert.Equal(t, strings.ReplaceAll(page, "OURS", "v1.0.0"), withOperatorVersion(strings.ReplaceAll(page, "OURS", "v0.6.0"), "v1.0.0"))
}

func TestWithClusterAPIVersion_KeepsOtherVersions(t *testing.T) {
	const page = `clusterctl init --core cluster-api:CAPI --bootstrap k3s:v1.0.0 --infrastructure docker:CAPI
Installing provider="cluster-api" version="CAPI"
curl -o overrides/cluster-api/CAPI/file https://github.com/kubernetes-sigs/cluster-api/releases/download/CAPI/file
overrides/cert-manager/v1.21.3/cert-manager.yaml
Measured with Cluster API v1.14.2.
`
	assert.Equal(t, strings.ReplaceAll(page, "CAPI", "v1.15.0"), withClusterAPIVersion(strings.ReplaceAll(page, "CAPI", "v1.14.2"), "v1.15.0"))
}
