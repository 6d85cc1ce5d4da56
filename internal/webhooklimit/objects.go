package webhooklimit

import (
	"bytes"
	"context"
	"encoding/json/jsontext"
	"errors"
	"io"
	"net/http"

	"golang.org/x/sync/semaphore"
)

const (
	// maxWeight limits the objects that are being decoded, each and together. Decoding can take 200 times the size in memory. By
	// default, etcd stores no object above 1.5 MiB.
	maxWeight = 1600 << 10

	// Text weighs a quarter of its size, and each element of an object or array adds elementWeight.
	textDivisor   = 4
	elementWeight = 5

	maxObject = textDivisor * maxWeight
)

var errLargeObject = errors.New("an object is too large to decode")

var decoding = semaphore.NewWeighted(maxWeight)

// Admit waits until there is memory to decode a JSON object. Call done when the decoded value is no longer needed.
func Admit(ctx context.Context, object []byte) (done func(), err error) {
	elements := bytes.Count(object, []byte("{")) + bytes.Count(object, []byte("[")) + bytes.Count(object, []byte(","))
	weight := int64(min(len(object), len(object)/textDivisor+elements*elementWeight))
	if weight > maxWeight {
		return nil, errLargeObject
	}
	if err := decoding.Acquire(ctx, weight); err != nil {
		return nil, err
	}
	return func() { decoding.Release(weight) }, nil
}

// OneObject applies [Admit] to the requests of a handler that decodes its whole body at once.
func OneObject(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		object, err := io.ReadAll(http.MaxBytesReader(w, r.Body, maxObject))
		var done func()
		if err == nil {
			done, err = Admit(r.Context(), object)
		}
		if err != nil {
			http.Error(w, "The request is too large or incomplete", http.StatusRequestEntityTooLarge)
			return
		}
		defer done()
		r.Body = io.NopCloser(bytes.NewReader(object))
		next.ServeHTTP(w, r)
	})
}

// NewDecoder returns a decoder that fails rather than buffer a value that [Admit] would refuse. It accepts duplicate names, because
// detecting them needs memory for each name.
func NewDecoder(body io.Reader) *jsontext.Decoder {
	r := &readAhead{body: body}
	r.decoder = jsontext.NewDecoder(r, jsontext.AllowDuplicateNames(true), jsontext.AllowInvalidUTF8(true))
	return r.decoder
}

type readAhead struct {
	body    io.Reader
	decoder *jsontext.Decoder
	read    int64
}

func (r *readAhead) Read(p []byte) (int, error) {
	if r.read-r.decoder.InputOffset() > maxObject {
		return 0, errLargeObject
	}
	n, err := r.body.Read(p)
	r.read += int64(n)
	return n, err
}
