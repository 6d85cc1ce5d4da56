package isolation

import (
	"context"
	"io"
	"net/http"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func response(status int, body string) *http.Response {
	return &http.Response{StatusCode: status, Body: io.NopCloser(strings.NewReader(body))}
}

func TestBody_LimitsBytesAndElements(t *testing.T) {
	for name, tc := range map[string]struct {
		status int
		body   string
		want   error
	}{
		"the largest text":     {http.StatusOK, strings.Repeat("x", maxBytes), nil},
		"one more byte":        {http.StatusOK, strings.Repeat("x", maxBytes+1), ErrTooLarge},
		"a long error":         {http.StatusForbidden, strings.Repeat("x", maxErrorBytes+1), ErrTooLarge},
		"empty items":          {http.StatusOK, `{"items":[` + strings.Repeat("null,", maxElements), ErrTooLarge},
		"deep nesting":         {http.StatusOK, strings.Repeat(`{"":`, maxElements+1), ErrTooLarge},
		"brackets in a string": {http.StatusOK, `["\\", "\"` + strings.Repeat("{[,", maxElements) + `"]`, nil},
		"many keys":            {http.StatusOK, `[{` + strings.Repeat(`"a":1,`, maxElements) + `}]`, nil},
	} {
		_, err := io.Copy(io.Discard, Body(t.Context(), response(tc.status, tc.body)))
		assert.Equal(t, tc.want, err, name)
	}
}

func TestWatchBody_LimitsEachEventAndTheirRate(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		read := func(events string) (time.Duration, error) {
			start := time.Now()
			_, err := io.Copy(io.Discard, WatchBody(t.Context(), response(http.StatusOK, events), NewWatchLimiter()))
			return time.Since(start), err
		}
		event := func(size int) string { return `{"a":"` + strings.Repeat("x", size) + `"}` }

		took, err := read(strings.Repeat(event(10<<10), 100))
		require.NoError(t, err)
		assert.Zero(t, took, "the events of a real cluster are not delayed")
		took, err = read(strings.Repeat("{}", 10_000))
		require.NoError(t, err)
		assert.Greater(t, took, 15*time.Minute)
		_, err = read(strings.Repeat(event(maxBytes/2), 3))
		require.NoError(t, err)
		_, err = read(event(maxBytes))
		assert.ErrorIs(t, err, ErrTooLarge)
	})
}

func TestRecover_ReturnsAnErrorWithoutTheValue(t *testing.T) {
	assert.Equal(t, ErrPanic, Recover(t.Context(), func() error { panic("a secret") }))
	assert.Equal(t, context.Canceled, Recover(t.Context(), func() error { return context.Canceled }))
}
