package nodetask

import (
	"bytes"
	"context"
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	_ "embed"
	"errors"
	"fmt"
	"io"
	"slices"
)

// KeyFile is the file with which a server proves its identity, relative to the K3s data directory. No worker has it.
const KeyFile = "server/tls/server-ca.key"

//go:embed prove.sh
var proveScript string

var (
	errNoKey = errors.New("the key of the server CA is not available, so the server cannot be authenticated. See the CertificatesAvailable condition")

	errNotAServer = errors.New("the host that responded did not prove that it has the key of the server CA, so nothing was sent to it. " +
		"Make sure that no other Node reports this server's addresses, and that " + KeyFile + " in the server's data directory matches the CA Secret")
)

// Key verifies that a host has a server CA's private key.
type Key struct {
	// digest is the key for the HMAC. It is a pointer, so that formatting or logging a Host does not reveal it.
	digest *[sha256.Size]byte
}

// NewKey returns the Key for the content of a [KeyFile]. White space is ignored, because editors and tools change line ends.
func NewKey(content []byte) Key {
	return Key{digest: new(sha256.Sum256(bytes.Join(bytes.Fields(content), nil)))}
}

// Format implements fmt.Formatter.
func (Key) Format(state fmt.State, _ rune) { fmt.Fprint(state, "[redacted]") }

// proof returns the line that prove.sh prints.
func (k Key) proof(challenge string) []byte {
	mac := hmac.New(sha256.New, k.digest[:])
	mac.Write([]byte(challenge))
	return fmt.Appendf(nil, "%x\n", mac.Sum(nil))
}

// sendTo is like [Shell.send], but a server must first prove in the same stream that it has one of the host's keys. Until then, it
// gets no byte of the request, and its output is not interpreted. A server's Keys must not be empty.
//
// K3s routes exec by the addresses that Nodes report, so a worker can receive a stream that is meant for a server. It cannot relay
// the challenge to a server, because that requires the permission to exec there.
func (s Shell) sendTo(ctx context.Context, host Host, r request, enter ...string) (response, error) {
	if host.Worker {
		return s.send(ctx, r, enter...)
	}
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	challenge := "capk3s-node-task-" + rand.Text()
	guarded := Shell(func(ctx context.Context, command []string, stdin io.Reader, stdout, stderr io.Writer) error {
		g := &gate{ctx: ctx, reject: cancel, stdin: stdin, stdout: stdout, proved: make(chan struct{})}
		for _, key := range host.Keys {
			g.proofs = append(g.proofs, key.proof(challenge))
		}
		return s(ctx, command, g, g, stderr)
	})
	prove := []string{"/bin/sh", "-c", proveScript, "prove", orDefault(host.DataDir) + "/" + KeyFile, challenge}
	result, err := guarded.send(ctx, r, slices.Concat(enter, prove)...)
	if errors.Is(context.Cause(ctx), errNotAServer) {
		return response{}, errNotAServer
	}
	return result, err
}

// gate is a command's standard input and output. It passes nothing in either direction until the output has begun with a proof.
type gate struct {
	ctx    context.Context
	reject context.CancelCauseFunc
	stdin  io.Reader
	stdout io.Writer

	// proofs lists the valid proofs, which have the same length. received is the output so far, up to that length.
	proofs   [][]byte
	received []byte
	proved   chan struct{}
}

func (g *gate) Read(p []byte) (int, error) {
	select {
	case <-g.proved:
		return g.stdin.Read(p)
	case <-g.ctx.Done():
		return 0, io.EOF
	}
}

func (g *gate) Write(p []byte) (int, error) {
	rest := p
	if missing := len(g.proofs[0]) - len(g.received); missing > 0 {
		n := min(missing, len(p))
		g.received, rest = append(g.received, p[:n]...), p[n:]
		switch {
		case slices.ContainsFunc(g.proofs, func(proof []byte) bool { return hmac.Equal(proof, g.received) }):
			close(g.proved)
		case n == missing || bytes.Contains(g.received, []byte("\n")):
			g.reject(errNotAServer)
		}
	}
	select {
	case <-g.proved:
		_, err := g.stdout.Write(rest)
		return len(p), err
	default:
		return len(p), nil
	}
}
