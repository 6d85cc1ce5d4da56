package plugin_test

import (
	"context"
	"os"
	"strconv"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/sys/unix"

	"github.com/capk3s/capk3s/pkg/plugin"
)

func TestBackup_InterruptedPromptRestoresTheTerminal(t *testing.T) {
	f := newFixture(t)
	f.createSecrets(t)
	terminal := newTerminal(t)
	echoes := func() bool {
		state, err := unix.IoctlGetTermios(int(terminal.Fd()), unix.TCGETS)
		return assert.NoError(t, err) && state.Lflag&unix.ECHO != 0
	}
	require.True(t, echoes())
	ctx, interrupt := context.WithCancel(context.Background())
	defer interrupt()
	code := make(chan int, 1)
	go func() {
		code <- plugin.Run(ctx, []string{"backup", "c", "--kubeconfig", f.kubeconfig, "-n", f.cluster.Namespace}, os.Stdout, os.Stderr)
	}()
	require.Eventually(t, func() bool { return !echoes() }, time.Minute, 10*time.Millisecond, "it asks for the passphrase")
	interrupt()
	select {
	case got := <-code:
		assert.Equal(t, 2, got)
		assert.True(t, echoes())
	case <-time.After(10 * time.Second):
		t.Fatal("the prompt waits on")
	}
}

// newTerminal replaces standard input with a pseudo-terminal for the duration of the test.
func newTerminal(t *testing.T) *os.File {
	t.Helper()
	keyboard, err := os.OpenFile("/dev/ptmx", os.O_RDWR, 0)
	require.NoError(t, err)
	require.NoError(t, unix.IoctlSetPointerInt(int(keyboard.Fd()), unix.TIOCSPTLCK, 0))
	number, err := unix.IoctlGetInt(int(keyboard.Fd()), unix.TIOCGPTN)
	require.NoError(t, err)
	terminal, err := os.OpenFile("/dev/pts/"+strconv.Itoa(number), os.O_RDWR|unix.O_NOCTTY, 0)
	require.NoError(t, err)
	before := os.Stdin
	os.Stdin = terminal
	t.Cleanup(func() {
		os.Stdin = before
		_ = keyboard.Close() // Closing the terminal ends the pending passphrase read.
		_ = terminal.Close()
	})
	return terminal
}
