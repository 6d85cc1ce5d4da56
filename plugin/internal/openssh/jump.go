package openssh

import (
	"context"
	"errors"
	"time"
)

// refusalLifetime is how long a jump host's refusal stands for the other logins through it. From OpenSSH 9.8 on, sshd adds five seconds
// to a source's penalty for each failed login, and drops its connections above 15 (PerSourcePenalties).
const refusalLifetime = 30 * time.Second

// jump is the result of the first login without prompts through one jump host.
type jump struct {
	// lock guards the following fields. That first login holds it.
	lock chan struct{}

	// isTried is true once a login has ended without a refusal of the jump host. A host that is down therefore delays the others only once.
	isTried bool

	// refusal is ssh's output for the last refusal.
	refusal   string
	refusedAt time.Time
}

func (c *Client) jumpFor(login Login) *jump {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	if c.jumps[login.Jump] == nil {
		c.jumps[login.Jump] = &jump{lock: make(chan struct{}, 1)}
	}
	return c.jumps[login.Jump]
}

// startSilently logs in without prompts. If the jump host has just refused such a login, it returns that error without a connection.
func (c *Client) startSilently(ctx context.Context, login Login, path string) (*master, error) {
	if login.Jump == "" {
		return c.start(ctx, login, path, nil)
	}
	j := c.jumpFor(login)
	if err := acquire(ctx, j.lock); err != nil {
		return nil, err
	}
	if j.isTried {
		<-j.lock
		return c.start(ctx, login, path, nil)
	}
	defer func() { <-j.lock }()
	if time.Since(j.refusedAt) < refusalLifetime {
		return nil, login.explain(j.refusal, false, false)
	}
	m, err := c.start(ctx, login, path, nil)
	if failed, isLogin := errors.AsType[*Error](err); isLogin && failed.jumpRefusal != "" {
		j.refusal = failed.jumpRefusal
		j.refusedAt = time.Now()
	} else {
		j.isTried = ctx.Err() == nil
	}
	return m, err
}
