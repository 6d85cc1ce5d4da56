package envtest

import (
	"bytes"
	"encoding/json"
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// Store changes a custom resource in etcd, past the validation of its API: as one is stored that an older version of the API
// accepted. The resource is the plural with the group, as in the name of its CRD.
func (e *Env) Store(t testing.TB, group, plural string, obj client.Object, change func(spec map[string]any)) {
	t.Helper()
	key := []byte("/registry/" + group + "/" + plural + "/" + obj.GetNamespace() + "/" + obj.GetName())
	var found struct {
		KVs []struct {
			Value []byte `json:"value"`
		} `json:"kvs"`
	}
	e.askEtcd(t, "range", map[string][]byte{"key": key}, &found)
	require.Len(t, found.KVs, 1)
	stored := map[string]any{}
	require.NoError(t, json.Unmarshal(found.KVs[0].Value, &stored))
	change(stored["spec"].(map[string]any))
	value, err := json.Marshal(stored)
	require.NoError(t, err)
	e.askEtcd(t, "put", map[string][]byte{"key": key, "value": value}, &struct{}{})
	e.Refresh(t, obj)
}

func (e *Env) askEtcd(t testing.TB, method string, request map[string][]byte, answer any) {
	t.Helper()
	body, err := json.Marshal(request)
	require.NoError(t, err)
	address := e.envtest.ControlPlane.Etcd.URL.JoinPath("v3/kv", method).String()
	response, err := http.Post(address, "application/json", bytes.NewReader(body)) //nolint:noctx // a test's own etcd
	require.NoError(t, err)
	defer func() { _ = response.Body.Close() }()
	require.Equal(t, http.StatusOK, response.StatusCode)
	require.NoError(t, json.NewDecoder(response.Body).Decode(answer))
}
