package k3s

import (
	"context"
	"encoding/json"
	"net/http"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestSaveSnapshot_SendsTheExpectedRequest(t *testing.T) {
	var got map[string]any
	s := serve(t, func(w http.ResponseWriter, r *http.Request) {
		assert.Equal(t, http.MethodPost, r.Method)
		assert.Equal(t, "/db/snapshot", r.URL.Path)
		assert.NoError(t, json.NewDecoder(r.Body).Decode(&got))
		answer(t, http.StatusOK, `{"created":["before-s1-1797520811","before-s1-1797520811"]}`)(w, r)
	})
	name, err := s.SaveSnapshot(context.Background(), "before", &SnapshotBucket{Bucket: "b", Folder: "f", AccessKey: "key"})
	require.NoError(t, err)
	assert.Equal(t, "before-s1-1797520811", name)
	assert.Equal(t, map[string]any{
		"operation": "save", "name": []any{"before"}, "retention": 5.0,
		// K3s needs the timeout: it treats a missing value as zero.
		"s3": map[string]any{"bucket": "b", "folder": "f", "accessKey": "key", "retention": 5.0, "timeout": "5m0s"},
	}, got)
}

type observedTransport func(*http.Request) (*http.Response, error)

func (f observedTransport) RoundTrip(r *http.Request) (*http.Response, error) { return f(r) }

func TestSaveSnapshotWith_UsesTheDirectoryAndTheS3Timeout(t *testing.T) {
	var got snapshotRequest
	s := serve(t, func(w http.ResponseWriter, r *http.Request) {
		assert.NoError(t, json.NewDecoder(r.Body).Decode(&got))
		answer(t, http.StatusOK, `{"created":["a-s1-1","a-s1-1"]}`)(w, r)
	})
	var deadline time.Time
	transport := s.withCert.Transport
	s.withCert.Transport = observedTransport(func(r *http.Request) (*http.Response, error) {
		deadline, _ = r.Context().Deadline()
		return transport.RoundTrip(r)
	})
	_, err := s.SaveSnapshotWith(t.Context(), "a", SnapshotSettings{Dir: "/snapshots", Timeout: time.Hour, Bucket: &SnapshotBucket{Bucket: "b"}})
	require.NoError(t, err)
	assert.Equal(t, "/snapshots", got.Dir)
	assert.Equal(t, time.Hour, got.S3.Timeout.Duration)
	assert.Greater(t, time.Until(deadline), time.Hour)
}

func TestSaveSnapshot_SavesAgainWithoutPruningIfK3sPrunesTheNewSnapshot(t *testing.T) {
	var retentions []int
	s := serve(t, func(w http.ResponseWriter, r *http.Request) {
		var got snapshotRequest
		assert.NoError(t, json.NewDecoder(r.Body).Decode(&got))
		retentions = append(retentions, got.Retention)
		if got.Retention > 0 {
			answer(t, http.StatusOK, `{"created":["a-s1-1"],"deleted":["a-s1-1"]}`)(w, r)
			return
		}
		answer(t, http.StatusOK, `{"created":["a-s1-2"]}`)(w, r)
	})
	name, err := s.SaveSnapshot(t.Context(), "a", nil)
	require.NoError(t, err)
	assert.Equal(t, "a-s1-2", name)
	assert.Equal(t, []int{5, 0}, retentions)
}

// One server may be unable to reach the bucket while the others can.
func TestSaveSnapshot_UsesANewConnectionEachTime(t *testing.T) {
	var connections []string
	s := serve(t, func(w http.ResponseWriter, r *http.Request) {
		connections = append(connections, r.RemoteAddr)
		_, _ = w.Write([]byte(`{"created":["a-s1-1"]}`))
	})
	for range 2 {
		_, err := s.SaveSnapshot(context.Background(), "a", &SnapshotBucket{Bucket: "b"})
		require.Error(t, err)
	}
	require.NotEqual(t, connections[0], connections[1])
}

func TestSaveSnapshot_ReportsFailures(t *testing.T) {
	for _, tc := range []struct {
		name   string
		code   int
		body   string
		bucket *SnapshotBucket
		want   string
	}{
		{"another save is running", http.StatusInternalServerError, `{"message":"etcd-snapshot error ID 4711"}`, nil, "log on the server"},
		{"wrong bucket", http.StatusBadRequest, `{"kind":"Status","message":"bucket b does not exist"}`, &SnapshotBucket{Bucket: "b"}, "bucket b does not exist"},
		{"the bucket wasn't reached", http.StatusOK, `{"created":["a-s1-1"]}`, &SnapshotBucket{Bucket: "b"}, "upload to bucket b failed"},
		{"nothing saved", http.StatusOK, `{}`, nil, "no new snapshot"},
	} {
		t.Run(tc.name, func(t *testing.T) {
			s := serve(t, answer(t, tc.code, tc.body))
			_, err := s.SaveSnapshot(context.Background(), "a", tc.bucket)
			require.ErrorContains(t, err, tc.want)
			require.NotContains(t, err.Error(), "4711", "the text must not change with each try")
		})
	}
}

func TestTokenHash_MatchesK3s(t *testing.T) {
	assert.Equal(t, "ba7816bf8f01", TokenHash("abc"))
}
