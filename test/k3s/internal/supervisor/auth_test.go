package supervisor

import (
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/test/k3s/internal/passwd"
)

func TestHasRole_TreatsAWrongPasswordAsAnonymousIfKubeAPIServerAllowsThat(t *testing.T) {
	path := filepath.Join(t.TempDir(), "passwd")
	require.NoError(t, os.WriteFile(path, []byte("abc,server,server,k3s:server\n"), 0o600))
	passwords, err := passwd.Read(path)
	require.NoError(t, err)
	for name, tc := range map[string]struct {
		// api is kube-apiserver's status for a request without credentials, or zero if it has not started.
		api, want int
	}{
		"kube-apiserver has not started": {0, http.StatusUnauthorized},
		"anonymous-auth=false":           {http.StatusUnauthorized, http.StatusUnauthorized},
		"anonymous-auth=true":            {http.StatusForbidden, http.StatusForbidden},
	} {
		t.Run(name, func(t *testing.T) {
			s := &Supervisor{passwords: passwords}
			if tc.api != 0 {
				api := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(tc.api) }))
				t.Cleanup(api.Close)
				target, err := url.Parse(api.URL)
				require.NoError(t, err)
				s.proxy.Store(&apiProxy{target: target, anonymous: &httputil.ReverseProxy{Transport: api.Client().Transport}})
			}
			for password, want := range map[string]int{"abc": http.StatusOK, "wrong": tc.want} {
				request, response := httptest.NewRequest(http.MethodGet, prefix+"/token", http.NoBody), httptest.NewRecorder()
				request.SetBasicAuth(passwd.UserServer, password)
				s.hasRole(anyone(ping), passwd.GroupServer)(response, request)
				assert.Equal(t, want, response.Code, password)
			}
		})
	}
}
