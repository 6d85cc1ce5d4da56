package nodetask

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"

	"github.com/capk3s/capk3s/test/taskhost"
)

const (
	keyPath    = taskhost.DataDir + "/" + KeyFile
	keyContent = "-----BEGIN EC PRIVATE KEY-----\nc2VydmVyIGtleQ==\n-----END EC PRIVATE KEY-----\n"
)

// tap records the streams of a Shell.
type tap struct{ stdin, stdout bytes.Buffer }

// route sends the cluster's exec requests to a sandboxed host.
func (c *cluster) route(h *taskhost.Host) *tap {
	seen := &tap{}
	c.shell = func(*corev1.Pod) Shell {
		return func(ctx context.Context, command []string, stdin io.Reader, stdout, stderr io.Writer) error {
			return h.Exec(ctx, command[len(enterHost):], io.TeeReader(stdin, &seen.stdin), io.MultiWriter(&seen.stdout, stdout), stderr)
		}
	}
	return seen
}

func TestRunner_RunsATaskOnAServerThatHasEitherKey(t *testing.T) {
	t.Parallel()
	rotating := host
	rotating.Keys = []Key{NewKey([]byte("the next key")), NewKey([]byte(keyContent))}
	for _, shell := range taskhost.Shells {
		c, h := newCluster(t), taskhost.New(t)
		h.Shell = shell
		h.Write(keyPath, strings.ReplaceAll(keyContent, "\n", "\r\n"))
		seen := c.route(h)
		status, err := c.Run(t.Context(), rotating, copyTask("a"))
		require.NoError(t, err, shell)
		assert.Equal(t, Status{State: Succeeded}, status)
		assert.Equal(t, secret, h.Read("/test/copy"))
		assert.NotContains(t, seen.stdout.String(), "c2VydmVy")
	}
}

func TestRunner_SendsNothingToAHostWithoutTheKey(t *testing.T) {
	t.Parallel()
	for name, content := range map[string]string{"no key": "", "the key of a different cluster": strings.ToUpper(keyContent)} {
		// The first request tests exec, and reaches the real server. The address is taken over afterwards.
		c, worker := newCluster(t), taskhost.New(t)
		if content != "" {
			worker.Write(keyPath, content)
		}
		for call, request := range map[string]func() error{
			"Run":    func() error { _, err := c.run(); return err },
			"Status": func() error { _, err := c.Status(t.Context(), host, "a"); return err },
			"Read":   func() error { _, _, err := c.Read(t.Context(), host, taskhost.Config); return err },
			"Clean":  func() error { _, err := c.Clean(t.Context(), host); return err },
		} {
			server := c.shell
			c.mustRun()
			seen := c.route(worker)
			assert.ErrorIs(t, request(), errNotAServer, "%s with %s", call, name)
			assert.Zero(t, seen.stdin.Len(), "%s with %s", call, name)
			c.shell = server
		}
	}
}

func TestRunner_RejectsAReplayedProof(t *testing.T) {
	t.Parallel()
	c, h := newCluster(t), taskhost.New(t)
	h.Write(keyPath, keyContent)
	seen := c.route(h)
	c.mustRun()
	seen.stdout.Reset()
	require.Equal(t, Status{State: Succeeded}, c.mustRun())
	c.shell = func(*corev1.Pod) Shell { return respond(t, seen.stdout.Bytes()) }
	_, err := c.run()
	assert.ErrorIs(t, err, errNotAServer)
}

func TestRunner_NeedsAKeyUnlessTheHostIsAWorker(t *testing.T) {
	t.Parallel()
	c, unknown := newCluster(t), Host{Node: host.Node, Image: host.Image}
	c.route(taskhost.New(t))
	_, err := c.Run(t.Context(), unknown, Task{ID: "a"})
	require.ErrorIs(t, err, errNoKey)
	assert.Empty(t, c.pods())

	unknown.Worker = true
	status, err := c.Run(t.Context(), unknown, Task{ID: "a"})
	require.NoError(t, err)
	assert.Equal(t, Status{State: Succeeded}, status)
}

func TestHost_FormatsWithoutItsKeys(t *testing.T) {
	t.Parallel()
	encoded, err := json.Marshal(host.Keys)
	require.NoError(t, err)
	assert.JSONEq(t, `[{}]`, string(encoded))
	assert.Contains(t, fmt.Sprintf("%+v", host), "Keys:[[redacted]]")
}

// respond returns a Shell that prints output, and fails the test if it can read any input afterwards.
func respond(t *testing.T, output []byte) Shell {
	return func(ctx context.Context, _ []string, stdin io.Reader, stdout, stderr io.Writer) error {
		_, _ = stderr.Write(output)
		_, _ = stdout.Write(output)
		if ctx.Err() != nil {
			n, _ := stdin.Read(make([]byte, 1))
			assert.Zero(t, n)
		}
		return nil
	}
}

// A server's output is believed only after a proof, which the fuzzer cannot guess. A worker's output must not cause a panic.
func FuzzShell_Output(f *testing.F) {
	for _, seed := range []string{
		"", "\n", report("Succeeded"), report("Failed"), report("Error "), report("file =dGV4dA==", "file -", "Succeeded 00"),
		report("file =", "Succeeded"), report("\xff", "Running \xff"), strings.Repeat("0", 64) + "\n" + report("Succeeded"),
		strings.Repeat(report("Running"), 1000),
	} {
		f.Add([]byte(seed))
	}
	f.Fuzz(func(t *testing.T, output []byte) {
		paths := []string{"/a", "/b"}
		request, err := readRequest(paths)
		require.NoError(t, err)
		_, err = respond(t, output).sendTo(t.Context(), host, request)
		require.Error(t, err)

		if result, err := respond(t, output).sendTo(t.Context(), Host{Worker: true}, request); err == nil {
			assert.Contains(t, []State{Absent, Pending, Running, Succeeded, Failed}, result.State)
			files, _ := result.files(paths)
			assert.LessOrEqual(t, len(files), len(paths))
		}
	})
}
