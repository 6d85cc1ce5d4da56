package isolation

import (
	"context"
	"errors"
	"io"
	"net/http"

	"golang.org/x/time/rate"
)

const (
	// MaxHeaderBytes is the limit for the header of a response.
	MaxHeaderBytes = 64 << 10

	// maxBytes limits a response, or one event of a watch. etcd stores no object above 1.5 MiB, and long lists are read in pages.
	maxBytes = 4 << 20

	// maxErrorBytes limits the response for a failed request, whose message may be logged.
	maxErrorBytes = 64 << 10

	// maxElements limits the JSON objects and array elements in a response. The size alone is not enough, because the three bytes
	// "{}," in a list of Nodes need 800 bytes of memory. A real Node has about 500 elements.
	maxElements = 50_000

	// freeBytes is the part of each response that is read without a delay.
	freeBytes = 128 << 10

	// eventBytes is added to the size of each event of a watch, because even a tiny event costs CPU time.
	eventBytes = 4 << 10

	// chunkBytes limits each read, so that it fits into the burst of every limiter.
	chunkBytes = 32 << 10
)

// ErrTooLarge is the error from reading a response that exceeds a limit.
var ErrTooLarge = errors.New("the response is larger than the operator accepts")

// largeResponses limits the bytes per second beyond freeBytes for all clusters together, because they share the CPU and the memory.
var largeResponses = rate.NewLimiter(16<<20, 4<<20)

// Body returns the body of a response from a workload cluster. Reading it fails with [ErrTooLarge] if the response, as JSON or
// text, would need too much memory.
func Body(ctx context.Context, response *http.Response) io.ReadCloser {
	b := &body{ReadCloser: response.Body, ctx: ctx, maxBytes: maxBytes, limiter: largeResponses}
	if response.StatusCode >= http.StatusMultipleChoices {
		b.maxBytes = maxErrorBytes
	}
	return b
}

// NewWatchLimiter returns the limiter for the watches of one cluster. It allows about two updates of a Node per second.
func NewWatchLimiter() *rate.Limiter { return rate.NewLimiter(32<<10, 2<<20) }

// WatchBody is like [Body] for a stream of JSON events. The limits apply to each event, and limiter slows the stream down.
func WatchBody(ctx context.Context, response *http.Response, limiter *rate.Limiter) io.ReadCloser {
	return &body{ReadCloser: response.Body, ctx: ctx, maxBytes: maxBytes, limiter: limiter, watch: true}
}

type body struct {
	io.ReadCloser
	ctx      context.Context
	limiter  *rate.Limiter
	maxBytes int
	watch    bool

	// bytes and elements count the content of the response or the current event.
	bytes, elements int

	// brackets holds the opening brackets that are not closed yet.
	brackets          []byte
	inString, escaped bool
}

func (b *body) Read(p []byte) (int, error) {
	n, err := b.ReadCloser.Read(p[:min(len(p), chunkBytes)])
	cost := n
	for _, c := range p[:n] {
		closed := b.count(c)
		if b.bytes > b.maxBytes || b.elements > maxElements {
			return 0, ErrTooLarge
		}
		if closed && b.watch {
			b.bytes, b.elements, cost = 0, 0, cost+eventBytes
		}
	}
	for ; cost > 0 && (b.watch || b.bytes > freeBytes); cost -= chunkBytes {
		if err := b.limiter.WaitN(b.ctx, min(cost, chunkBytes)); err != nil {
			return 0, err
		}
	}
	return n, err
}

// count counts one byte, and reports whether it ends a top-level object or array. The JSON need not be valid.
func (b *body) count(c byte) bool {
	b.bytes++
	switch depth := len(b.brackets); {
	case b.escaped:
		b.escaped = false
	case b.inString:
		b.escaped, b.inString = c == '\\', c != '"'
	case c == '"':
		b.inString = true
	case c == '{' || c == '[':
		b.elements++
		b.brackets = append(b.brackets, c)
	case depth == 0:
	case c == ',' && b.brackets[depth-1] == '[':
		b.elements++
	case c == '}' || c == ']':
		b.brackets = b.brackets[:depth-1]
		return depth == 1
	}
	return false
}
