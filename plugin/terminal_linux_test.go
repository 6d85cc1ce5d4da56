package plugin_test

import (
	"bufio"
	"context"
	"io"
	"os"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/sys/unix"

	"github.com/capk3s/capk3s/plugin"
)

// The tests in this file are not parallel, because they replace the standard input.

// newTerminal replaces standard input with a pseudo-terminal for the duration of the test. user is the side of its keyboard and screen.
func newTerminal(t *testing.T) (terminal, user *os.File) {
	t.Helper()
	user, err := os.OpenFile("/dev/ptmx", os.O_RDWR, 0)
	require.NoError(t, err)
	require.NoError(t, unix.IoctlSetPointerInt(int(user.Fd()), unix.TIOCSPTLCK, 0))
	number, err := unix.IoctlGetInt(int(user.Fd()), unix.TIOCGPTN)
	require.NoError(t, err)
	terminal, err = os.OpenFile("/dev/pts/"+strconv.Itoa(number), os.O_RDWR|unix.O_NOCTTY, 0)
	require.NoError(t, err)
	before := os.Stdin
	os.Stdin = terminal
	t.Cleanup(func() {
		os.Stdin = before
		_ = user.Close() // Closing the terminal ends a pending read.
		_ = terminal.Close()
	})
	return terminal, user
}

// runOnTerminal runs the plugin with all its streams on a terminal, and returns the screen as ran.out. At a confirmation prompt, it
// types the result of answer.
func (f *fixture) runOnTerminal(t *testing.T, answer func() string, args ...string) (r ran) {
	t.Helper()
	terminal, user := newTerminal(t)
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	code := make(chan int, 1)
	go func() {
		code <- plugin.Run(ctx, append(args, "--kubeconfig", f.kubeconfig, "-n", f.cluster.Namespace), terminal, terminal)
		_, err := terminal.Write([]byte{0}) // This marks the end of the output.
		assert.NoError(t, err)
	}()
	screen, printed := bufio.NewReader(user), &strings.Builder{}
	for {
		next, err := screen.ReadByte()
		require.NoError(t, err)
		if next == 0 {
			return ran{code: <-code, out: strings.ReplaceAll(printed.String(), "\r\n", "\n")}
		}
		printed.WriteByte(next)
		if strings.HasSuffix(printed.String(), "[y/N] ") {
			require.NotNil(t, answer, "unexpected prompt: %s", printed)
			_, err := io.WriteString(user, answer()+"\n")
			require.NoError(t, err)
		}
	}
}

func TestCertificatesRotate_PromptsOnATerminal(t *testing.T) {
	f := newFixture(t)
	f.createSecrets(t)
	rotate := func(answer func() string, flags ...string) (_ ran, requested bool) {
		r := f.runOnTerminal(t, answer, append([]string{"certificates", "rotate", "c"}, flags...)...)
		env.Refresh(t, f.controlPlane)
		return r, !f.controlPlane.Spec.Rollout.RotateCAsAfter.IsZero()
	}

	r, requested := rotate(func() string { return "n" })
	assert.Equal(t, 2, r.code)
	assert.Contains(t, r.out, "rotates the certificate authorities of Cluster "+f.cluster.Namespace+"/c.\nThen the servers will be replaced")
	assert.False(t, requested)

	r, requested = rotate(func() string {
		require.Zero(t, f.run(t, "rollout", "pause", "c").code)
		return "y"
	})
	assert.Contains(t, r.out, "is paused", "the checks are repeated after the prompt")
	assert.False(t, requested)
	r, _ = rotate(nil)
	assert.Contains(t, r.out, "is paused", "a refusal precedes the prompt")
	require.Zero(t, f.run(t, "rollout", "resume", "c").code)

	r, _ = rotate(nil, "--dry-run")
	assert.Zero(t, r.code, r.out)
	r, requested = rotate(func() string { return "y" })
	assert.Zero(t, r.code, r.out)
	assert.True(t, requested)
	r, _ = rotate(nil, "--yes")
	assert.Zero(t, r.code, r.out)
}

func TestCertificatesRotate_DoesNotPromptIfAStreamIsRedirected(t *testing.T) {
	f := newFixture(t)
	f.createSecrets(t)
	terminal, user := newTerminal(t)
	rotate := func(out, errOut io.Writer) int {
		_, err := io.WriteString(user, "n\n")
		require.NoError(t, err)
		return plugin.Run(t.Context(), []string{"certificates", "rotate", "c", "--kubeconfig", f.kubeconfig, "-n", f.cluster.Namespace}, out, errOut)
	}
	assert.Zero(t, rotate(io.Discard, terminal), "standard output")
	assert.Zero(t, rotate(terminal, io.Discard), "standard error")
	answer(t, "n\n")
	assert.Zero(t, rotate(terminal, terminal), "standard input")
}
