package openssh

import (
	"encoding/pem"
	"fmt"
	"os"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/crypto/ssh"
)

// behindJump returns a computer whose hosts are behind a jump host. Each connection to it adds a line to the file "connections".
func behindJump(t *testing.T, config ...string) *computer {
	c := newComputer(t, nil)
	c.write("known", "jump "+c.hostKey.Line)
	c.write("proxy", "#!/bin/sh\necho >>$HOME/connections; exec ssh -F $HOME/.ssh/config -W $1 jump\n")
	c.configure(append(config, "Host pi*", "ProxyCommand $HOME/proxy %h:%p", jumpHost)...)
	return c
}

// runOnFive logs in to five hosts at once, and returns their errors and the number of connections to the jump host so far.
func (c *computer) runOnFive(client *Client) (errs [5]error, connections int) {
	var logins sync.WaitGroup
	for n := range errs {
		login := c.login()
		login.Host = fmt.Sprint("pi", n+1)
		login.Jump = "proxy"
		logins.Go(func() { errs[n] = c.run(client, login) })
	}
	logins.Wait()
	lines, err := os.ReadFile(c.path("connections"))
	require.NoError(c.t, err)
	return errs, strings.Count(string(lines), "\n")
}

// sshd drops the connections of a source after its fourth failed login.
func TestConnect_FailsOnlyOnceAtAJumpHostThatNeedsAPrompt(t *testing.T) {
	c := behindJump(t)
	private, err := ssh.ParseRawPrivateKey([]byte(c.userKey.PEM))
	require.NoError(t, err)
	block, err := ssh.MarshalPrivateKeyWithPassphrase(private, "", []byte("secret"))
	require.NoError(t, err)
	c.write("key", string(pem.EncodeToMemory(block)))
	c.write("askpass", "#!/bin/sh\necho secret\n")
	c.write("terminal", "")
	t.Setenv("SSH_ASKPASS", c.path("askpass"))
	t.Setenv("SSH_ASKPASS_REQUIRE", "force")
	client := c.client()
	errs, connections := c.runOnFive(client)
	assert.Equal(t, 1, connections)
	for n, err := range errs {
		assert.Regexp(t, fmt.Sprintf("The jump host .*Permission denied.* ssh admin@pi%d", n+1), failureOf(t, err).Message)
	}

	c.terminal = c.path("terminal")
	errs, connections = c.runOnFive(client)
	assert.Zero(t, errs)
	assert.Equal(t, 6, connections)
}

func TestConnect_DoesNotBlameTheJumpHostForADifferentHost(t *testing.T) {
	t.Parallel()
	for name, config := range map[string]string{"down": "Port " + closedPort(t), "a refusal": "", "a silent proxy": "ProxyCommand false"} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			c := behindJump(t, "Host pi9", config)
			client, first := c.client(), c.login()
			first.Host = "pi9"
			first.User = "unknown"
			first.Jump = "proxy"
			require.Error(t, c.run(client, first))
			errs, _ := c.runOnFive(client)
			assert.Zero(t, errs)
		})
	}
}
