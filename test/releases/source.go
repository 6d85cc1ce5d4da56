package releases

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"github.com/capk3s/capk3s/hack/checkout"
	"github.com/capk3s/capk3s/test/programs"
)

// ErrNoHistory means that the checkout lacks a released commit, as a shallow clone or a source archive does.
// Pass it to [programs.Skip] in a test that plain "go test" runs.
var ErrNoHistory = errors.New("the Git history is incomplete")

// Source returns a directory with the source of the release. The first call unpacks it from Git history into the cache.
// Callers share the directory and must not change it.
func (r Release) Source(ctx context.Context) (string, error) {
	return r.cached("source", func(dir string) error { return r.unpack(ctx, checkout.Root(), dir) })
}

// unpack writes the released commit of a repository into an existing directory.
func (r Release) unpack(ctx context.Context, repository, dir string) error {
	if _, err := run(ctx, repository, nil, "git", "cat-file", "-e", r.Commit+"^{commit}"); err != nil {
		return fmt.Errorf(`%w: commit %s of release %s is missing. Use a full clone, run "git fetch --unshallow", `+
			`or set "fetch-depth: 0" for actions/checkout: %w`, ErrNoHistory, r.Commit, r.Version, err)
	}
	archive, err := run(ctx, repository, nil, "git", "archive", "--format=tar", r.Commit)
	if err != nil {
		return err
	}
	_, err = run(ctx, dir, archive, "tar", "-x", "-f", "-")
	return err
}

// cached returns the release's directory of the given name in the cache. If it is missing, fill populates a temporary
// directory, which is then renamed, so concurrent or interrupted runs never see a partial result.
func (r Release) cached(name string, fill func(dir string) error) (string, error) {
	cache, err := programs.CacheDir()
	if err != nil {
		return "", err
	}
	dir := filepath.Join(cache, "releases", r.Version+"-"+r.Commit[:12], name)
	if _, err := os.Stat(dir); err == nil {
		return dir, nil
	}
	if err := os.MkdirAll(filepath.Dir(dir), 0o755); err != nil {
		return "", fmt.Errorf("creating the cache of release %s: %w", r.Version, err)
	}
	temporary, err := os.MkdirTemp(filepath.Dir(dir), "."+name+"-")
	if err != nil {
		return "", fmt.Errorf("creating the cache of release %s: %w", r.Version, err)
	}
	defer os.RemoveAll(temporary)
	if err := fill(temporary); err != nil {
		return "", err
	}
	if err := os.Rename(temporary, dir); err != nil && !errors.Is(err, os.ErrExist) {
		return "", fmt.Errorf("caching release %s: %w", r.Version, err)
	}
	return dir, nil
}

// run runs a command in a directory and returns its standard output.
func run(ctx context.Context, dir string, stdin []byte, name string, args ...string) ([]byte, error) {
	cmd := exec.CommandContext(ctx, name, args...)
	var stderr bytes.Buffer
	cmd.Dir, cmd.Stdin, cmd.Stderr = dir, bytes.NewReader(stdin), &stderr
	out, err := cmd.Output()
	if err != nil {
		return nil, fmt.Errorf("%s: %w: %s", strings.Join(cmd.Args, " "), err, bytes.TrimSpace(stderr.Bytes()))
	}
	return out, nil
}
