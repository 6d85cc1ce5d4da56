package snapshotbucket

import (
	"encoding/base64"
	"encoding/pem"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/pkg/k3s"
)

func TestDownload_DistinguishesAMissingSnapshotFromAnUnusableBucket(t *testing.T) {
	t.Parallel()
	server := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path != "/bucket/folder/there" {
			w.WriteHeader(http.StatusNotFound)
			fmt.Fprint(w, "<Error><Code>NoSuchKey</Code></Error>")
			return
		}
		w.Header().Set("Last-Modified", "Mon, 04 Jan 2027 10:00:00 GMT")
		fmt.Fprint(w, "content")
	}))
	defer server.Close()
	bucket := k3s.SnapshotBucket{
		Endpoint: server.Listener.Addr().String(), Region: "us-east-1", Bucket: "bucket", Folder: "folder", AccessKey: "a", SecretKey: "b", Proxy: "none",
		EndpointCA: base64.StdEncoding.EncodeToString(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw})),
	}
	var content strings.Builder
	require.NoError(t, Download(t.Context(), bucket, "there", &content))
	assert.Equal(t, "content", content.String())
	require.ErrorIs(t, Download(t.Context(), bucket, "missing", io.Discard), ErrNotInBucket)

	bucket.EndpointCA = ""
	require.ErrorContains(t, Download(t.Context(), bucket, "missing", io.Discard), "certificate")
	bucket.AccessKey = ""
	require.ErrorContains(t, Download(t.Context(), bucket, "there", io.Discard), "only the servers have credentials")
}
