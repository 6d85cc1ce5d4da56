package plugin_test

import (
	"context"
	"os"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/sys/unix"

	"github.com/capk3s/capk3s/plugin"
)

func TestBackup_InterruptedPromptRestoresTheTerminal(t *testing.T) {
	f := newFixture(t)
	f.createSecrets(t)
	terminal, _ := newTerminal(t)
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
