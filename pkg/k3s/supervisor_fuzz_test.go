package k3s

import (
	"io"
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/capk3s/capk3s/internal/remote/isolation"
)

// fixedResponse is a transport that gives the same response to every request.
type fixedResponse struct {
	status int
	body   string
}

func (r fixedResponse) RoundTrip(*http.Request) (*http.Response, error) {
	return &http.Response{StatusCode: r.status, Body: io.NopCloser(strings.NewReader(r.body))}, nil
}

// supervisorReads calls each method that decodes a response, and returns the errors by method.
func supervisorReads(t *testing.T, response fixedResponse) map[string]error {
	c, ctx, errs := &http.Client{Transport: response}, t.Context(), map[string]error{}
	s := &Supervisor{endpoint: Endpoint{Host: "server.invalid", Port: 6443}, withCert: c, anonymous: c}
	errs["HasNode"] = s.HasNode(ctx)
	_, errs["ClusterUID"] = s.ClusterUID(ctx)
	_, errs["Members"] = s.Members(ctx)
	_, errs["ServerBootstrap"] = s.ServerBootstrap(ctx)
	_, errs["SaveSnapshot"] = s.SaveSnapshot(ctx, "name", nil)
	_, _, errs["FindSnapshot"] = s.FindSnapshot(ctx, SnapshotBucket{}, "name")
	_, _ = CAHash([]byte(response.body))
	return errs
}

func TestSupervisor_RejectsResponsesThatNeedTooMuchMemory(t *testing.T) {
	members := func(n int) fixedResponse {
		return fixedResponse{http.StatusOK, `{"members":[` + strings.Repeat("{},", n) + `{}]}`}
	}
	for method, err := range supervisorReads(t, members(1<<20)) {
		assert.ErrorIs(t, err, isolation.ErrTooLarge, method)
	}
	assert.ErrorContains(t, supervisorReads(t, members(maxMembers))["Members"], "more than 100")
}

func FuzzSupervisor_Response(f *testing.F) {
	for _, seed := range []string{
		"", "null", "[]", `{"members":[null,{"ID":-1}]}`, `{"items":[null]}`, `{"items":[{"status":{"size":"1e-999999999"}}]}`, `{"created":[]}`,
		`{"ServerCA":{"Content":"!"}}`, `{"PasswdFile":null}`, `{"message":1}`, "-----BEGIN CERTIFICATE-----\nAA==\n-----END CERTIFICATE-----\n",
	} {
		f.Add(seed, true)
		f.Add(seed, false)
	}
	f.Fuzz(func(t *testing.T, body string, succeeds bool) {
		for method, err := range supervisorReads(t, fixedResponse{map[bool]int{true: http.StatusOK, false: http.StatusBadRequest}[succeeds], body}) {
			assert.True(t, err != nil || succeeds, method)
		}
	})
}
