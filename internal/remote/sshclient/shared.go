package sshclient

import (
	"context"
	"errors"
	"io"
	"sync"
	"sync/atomic"

	"golang.org/x/crypto/ssh"
)

// Attach is like [Target.Connect], for a client that has already verified the host and logged in. Others may use that client too, so
// closing the connection ends only its own commands.
func (t *Target) Attach(ctx context.Context, client *ssh.Client) *Connection {
	ctx, cancel := context.WithCancel(ctx)
	c := &Connection{target: t, remaining: &atomic.Int64{}, cancel: cancel}
	c.remaining.Store(maxReceivedByUser)
	c.run = func(command string, stdin io.Reader, stdout, stderr io.Writer) error {
		if ctx.Err() != nil {
			return errNoSession
		}
		output := &gate{connection: c}
		defer output.close()
		ended := make(chan error, 1)
		go func() { ended <- runSession(ctx, client, command, stdin, output.to(stdout), output.to(stderr)) }()
		select {
		case err := <-ended:
			return err
		case <-ctx.Done():
			// A session waits for the host to confirm its end, which a dead host never does.
			return ctx.Err()
		}
	}
	return c
}

// gate limits the output of a command, and discards it once the caller has returned.
type gate struct {
	connection *Connection

	mutex    sync.Mutex
	isClosed bool
}

func (g *gate) close() {
	g.mutex.Lock()
	defer g.mutex.Unlock()
	g.isClosed = true
}

func (g *gate) to(writer io.Writer) io.Writer { return gatedWriter{g, writer} }

type gatedWriter struct {
	gate   *gate
	writer io.Writer
}

// Write implements [io.Writer].
func (w gatedWriter) Write(p []byte) (int, error) {
	g := w.gate
	g.mutex.Lock()
	defer g.mutex.Unlock()
	if g.isClosed {
		return len(p), nil
	}
	if g.connection.remaining.Add(-int64(len(p))) < 0 {
		g.connection.Close()
		return 0, errors.New("the host has sent too much output")
	}
	return w.writer.Write(p)
}
