package k3s

import (
	"context"
	"encoding/json"
	"net/http"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestReplaceCAs_SendsTheExpectedRequest(t *testing.T) {
	got := Bootstrap{}
	s := serve(t, func(w http.ResponseWriter, r *http.Request) {
		assert.Equal(t, http.MethodPut, r.Method)
		assert.Equal(t, "/v1-k3s/cert/cacerts", r.URL.Path)
		assert.Equal(t, "application/json", r.Header.Get("Content-Type"), "K3s takes the body of a form away")
		assert.NoError(t, json.NewDecoder(r.Body).Decode(&got))
		w.WriteHeader(http.StatusNoContent)
	})
	require.NoError(t, s.ReplaceCAs(context.Background(), Bootstrap{"ServerCA": {Content: []byte("new")}}))
	assert.Equal(t, Bootstrap{"ServerCA": {Content: []byte("new")}}, got)
}

func TestReplaceCAs_ReturnsErrorWhenK3sRejectsTheCAs(t *testing.T) {
	s := serve(t, answer(t, http.StatusInternalServerError, `{"message":"certificate error ID 4711"}`))
	err := s.ReplaceCAs(context.Background(), Bootstrap{"ServerCAKey": {Content: []byte("secret")}})
	require.ErrorContains(t, err, "PUT /v1-k3s/cert/cacerts: the K3s supervisor returned 500")
	require.NotContains(t, err.Error(), "4711", "the text must not change with each try")
}
