//go:build e2e

package quickstart

import (
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	"github.com/capk3s/capk3s/hack/checkout"
	"github.com/capk3s/capk3s/test/environment"
	"github.com/capk3s/capk3s/test/programs"
)

// The published version and its image, which is in a registry of the test environment.
const (
	version = environment.OperatorVersion
	image   = registry + "/capk3s/capk3s"
)

// emulatedArchitecture is empty, or a further architecture of the image, whose operator then runs under qemu-user.
var emulatedArchitecture = os.Getenv("EMULATED_ARCHITECTURE")

// Release is a release that the test environment's GitHub and registry serve.
type Release struct {
	// repository is the Git repository that was released.
	repository string
	// signed has one line for each call of cosign.
	signed string
	// variables make the programs in a shell trust that GitHub.
	variables string
}

// Publish releases the checkout, and serves it until the test ends, with the release of Cluster API and any of cert-manager. Call it
// at most once.
func Publish(t *testing.T, env *environment.Env) *Release {
	t.Helper()
	releases := t.TempDir()
	startRegistry(t)
	repository := t.TempDir()
	signed := runWorkflow(t, repository, filepath.Join(releases, "capk3s/capk3s"))
	cache, err := programs.CacheDir()
	require.NoError(t, err)
	pinned := func(project string) string {
		versions, err := os.ReadDir(filepath.Join(cache, "manifests", project))
		require.NoError(t, err)
		return versions[len(versions)-1].Name()
	}
	core := pinned("cluster-api")
	serve(t, filepath.Join(cache, "manifests/cluster-api", core), filepath.Join(releases, "kubernetes-sigs/cluster-api"), core, earlierClusterAPI)
	if dir := os.Getenv(environment.CertManagerVariable); dir != "" {
		serve(t, dir, filepath.Join(releases, "cert-manager/cert-manager"), pinned("cert-manager"), earlierCertManager)
	}
	variables, err := env.ServeReleases(releases)
	require.NoError(t, err)
	return &Release{repository: repository, signed: signed, variables: variables}
}

// The "up" of v0.9.0 installs these versions. It gets the pinned files under their names.
const (
	earlierClusterAPI  = "v1.14.2"
	earlierCertManager = "v1.21.1"
)

// serve publishes the files in dir as the given versions of a repository.
func serve(t *testing.T, dir, repository string, versions ...string) {
	t.Helper()
	require.NoError(t, os.MkdirAll(repository, 0o755))
	for _, version := range versions {
		require.NoError(t, os.Symlink(dir, filepath.Join(repository, version)))
	}
}

// ghStandIn publishes the files where the environment's GitHub has them. cosignStandIn notes what it was asked to sign, which
// needs an identity that only the workflow has.
const (
	ghStandIn = `#!/bin/sh -e
[ "$1 $2" = "release create" ] && version=$3
git rev-parse --quiet --verify "refs/tags/$version"
mkdir -p "$RELEASES/$version"
for file; do [ ! -f "$file" ] || cp "$file" "$RELEASES/$version/"; done
`
	cosignStandIn = `#!/bin/sh -e
echo "$@" >>"$SIGNED"
case "$*" in *"--predicate - "*) jq --exit-status .buildDefinition.resolvedDependencies[0].digest.gitCommit ;; esac
`
)

// runWorkflow tags a copy of this repository and carries out the steps of the workflow there, for this machine's platform only. The
// files of the release go into the folder, the image into the registry. It returns what cosign was asked to sign.
func runWorkflow(t *testing.T, clone, folder string) string {
	t.Helper()
	standIns := t.TempDir()
	for name, script := range map[string]string{"gh": ghStandIn, "cosign": cosignStandIn} {
		require.NoError(t, os.WriteFile(filepath.Join(standIns, name), []byte(script), 0o755)) //nolint:gosec // it is run
	}
	signed := filepath.Join(standIns, "signed")
	platform := "linux/" + runtime.GOARCH
	platforms := platform
	if emulatedArchitecture != "" {
		platforms += ",linux/" + emulatedArchitecture
	}
	run := func(command string) {
		shell := exec.Command("bash", "-e", "-o", "pipefail", "-c", command)
		shell.Dir = clone
		shell.Env = append(os.Environ(), "PATH="+standIns+":"+os.Getenv("PATH"), "MAKEFLAGS=", "RELEASES="+folder, "SIGNED="+signed,
			"VERSION="+version, "IMAGE="+image, "BASE_IMAGE="+baseImage, "PLATFORMS="+platforms, "PLUGIN_PLATFORMS="+platform,
			"RELEASE_DIR="+filepath.Join(standIns, "release"))
		out, err := shell.CombinedOutput()
		require.NoErrorf(t, err, "%s\n%s", command, out)
		t.Logf("%s\n%s", command, out)
	}
	run("tar -C " + checkout.Root() + " --exclude=./.git --exclude=./out -c . | tar -x --no-same-owner && git init --quiet && git add . && " +
		"git -c user.name=test -c user.email=test@example.com commit --quiet --message=" + version + " && git tag " + version)

	content, err := os.ReadFile(filepath.Join(clone, ".github/workflows/release.yml"))
	require.NoError(t, err)
	var workflow struct {
		Jobs map[string]struct {
			Env   map[string]string
			Steps []struct{ Run string }
		}
	}
	require.NoError(t, yaml.Unmarshal(content, &workflow))
	require.Len(t, workflow.Jobs, 2, "the tests and the release")
	job := workflow.Jobs["release"]
	assert.Equal(t, map[string]string{"VERSION": "${{ github.ref_name }}"}, job.Env)
	for _, step := range job.Steps {
		if step.Run != "" {
			run(step.Run)
		}
	}
	log, err := os.ReadFile(signed)
	require.NoError(t, err)
	return strings.TrimSpace(string(log))
}
