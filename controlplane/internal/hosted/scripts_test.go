package hosted

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/internal/hosted/hostedserver"
	"github.com/capk3s/capk3s/test/programs"
)

// container is a directory that stands for a server's file system.
type container string

func newContainer(t *testing.T) container {
	t.Helper()
	c := container(t.TempDir())
	c.write(t, "/bin/k3s", "#!/bin/sh\necho \"$@\"; find -L server -type f\n")
	for _, file := range []string{"/dev/termination-log", hostedserver.DataDir + "/server/tls/previous.key", kubeconfigPath} {
		c.write(t, file, "")
	}
	return c
}

func (c container) write(t *testing.T, path, content string) {
	t.Helper()
	require.NoError(t, os.MkdirAll(filepath.Dir(string(c)+path), 0o700))
	require.NoError(t, os.WriteFile(string(c)+path, []byte(content), 0o700))
}

// run returns the script's output, its termination message, and whether it succeeded.
func (c container) run(t *testing.T, script string, env ...string) (out, message string, ok bool) {
	t.Helper()
	var moves []string
	for _, path := range []string{hostedserver.DataDir, "/data", "/seed", "/bin/k3s", "/dev/termination-log", kubeconfigPath} {
		moves = append(moves, path, string(c)+path)
	}
	cmd := exec.CommandContext(t.Context(), "sh", "-c", strings.NewReplacer(moves...).Replace(script))
	cmd.Env = append(os.Environ(), append(env, "HOME="+string(c))...)
	output, runErr := cmd.CombinedOutput()
	log, err := os.ReadFile(string(c) + "/dev/termination-log")
	require.NoError(t, err)
	return string(output), strings.TrimSpace(string(log)), runErr == nil
}

func TestStartScript_GivesK3sKeysOnlyWhenItSeeds(t *testing.T) {
	const started = "server --config /config/config.yaml --advertise-address fd00::2 --tls-san 10.0.0.1,fd00::2,10.0.0.3\n"
	for name, tc := range map[string]struct {
		files map[string]string
		seed  bool
		// want is K3s' arguments and files, or empty if K3s must not start.
		want string
	}{
		"seeding an empty volume": {
			map[string]string{"/data/lost+found/x": "", "/seed/server/tls/ca.key": "k"},
			true,
			started + "server/tls/ca.key\nserver/db/lost+found/x\n",
		},
		"a database":                {map[string]string{"/data/state.db": "data"}, false, started + "server/db/state.db\n"},
		"a leftover seed":           {map[string]string{"/seed/server/tls/ca.key": "k"}, false, started},
		"an external datastore":     {nil, false, started},
		"an empty volume":           {map[string]string{"/data/lost+found/x": ""}, false, ""},
		"an empty database":         {map[string]string{"/data/state.db": ""}, false, ""},
		"only the write-ahead file": {map[string]string{"/data/state.db-wal": "data"}, false, ""},
	} {
		t.Run(name, func(t *testing.T) {
			c := newContainer(t)
			for path, content := range tc.files {
				c.write(t, path, content)
			}
			// The second run is a restart of the container, which keeps its volumes.
			for range 2 {
				out, message, ok := c.run(t, startScript, fmt.Sprint("SEED=", tc.seed), "POD_NAME=a-7-1", "ADDRESSES=10.0.0.1 fd00::2 10.0.0.3")
				require.Equal(t, tc.want != "", ok, out)
				if ok {
					assert.ElementsMatch(t, strings.Split(tc.want, "\n"), strings.Split(out, "\n"))
				} else {
					assert.Equal(t, "DataLost", message)
				}
			}
		})
	}
}

// The probes run the real kubectl, because they match its error messages.
func TestProbes_StopAServerOnlyForADifferentCluster(t *testing.T) {
	path := "PATH=" + filepath.Dir(programs.Require(t, "kubectl")) + ":" + os.Getenv("PATH")
	const (
		namespace = `{"kind":"Namespace","apiVersion":"v1","metadata":{"name":"kube-system","uid":%q}}`
		status    = `{"kind":"Status","apiVersion":"v1","status":"Failure","message":%q,"reason":%q,"code":%d}`
	)
	for name, tc := range map[string]struct {
		uid         string
		code        int
		body        string
		ready, live bool
	}{
		"the recorded cluster":   {"ours", 200, fmt.Sprintf(namespace, "ours"), true, true},
		"a different cluster":    {"ours", 200, fmt.Sprintf(namespace, "not-ours"), false, false},
		"seeding":                {"", 200, fmt.Sprintf(namespace, "any"), true, true},
		"an emptied datastore":   {"ours", 404, fmt.Sprintf(status, `namespaces "kube-system" not found`, "NotFound", 404), false, false},
		"routes not yet served":  {"ours", 404, "404 page not found", false, true},
		"a datastore outage":     {"ours", 500, fmt.Sprintf(status, "rpc error: code = Unknown desc = connection refused", "", 500), false, true},
		"a response without UID": {"ours", 200, "ok", false, true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				if r.URL.Path != "/readyz" {
					w.Header().Set("Content-Type", "application/json")
					w.WriteHeader(tc.code)
					_, _ = w.Write([]byte(tc.body))
				}
			}))
			defer server.Close()
			c := newContainer(t)
			c.write(t, kubeconfigPath, fmt.Sprintf("{current-context: c, contexts: [{name: c, context: {cluster: c}}], "+
				"clusters: [{name: c, cluster: {server: %q}}]}", server.URL))
			out, _, ready := c.run(t, readyScript, path, "CLUSTER_UID="+tc.uid)
			assert.Equal(t, tc.ready, ready, out)
			out, message, live := c.run(t, liveScript, path, "CLUSTER_UID="+tc.uid)
			assert.Equal(t, tc.live, live, out)
			assert.Equal(t, tc.live, message != "DataLost")
		})
	}
}

// Kubernetes expands $(NAME) and $$ in commands.
func TestScripts_SurviveTheKubeletsExpansion(t *testing.T) {
	for _, script := range []string{startScript, readyScript, liveScript} {
		assert.NotRegexp(t, `\$\$|\$\([A-Z_]+\)`, script)
	}
}

func TestStartScript_WritesTheManifestsOfDisabledComponents(t *testing.T) {
	s := running(t, 1)
	s.spec().ServerConfig.DisableComponents = []string{"traefik,metrics-server", "$(own)"}
	s.replan(t)

	out, _, ok := newContainer(t).run(t, startScript, "SEED=false", "POD_NAME=a-0", "ADDRESSES=10.0.0.1",
		"UNINSTALL="+env(&s.statefulSet.Spec.Template.Spec, uninstallVariable))

	require.True(t, ok, out)
	assert.Subset(t, strings.Split(out, "\n"), []string{"server/manifests/traefik.yaml", "server/manifests/metrics-server/metrics-apiservice.yaml"})
	assert.NotContains(t, out, "own")
}
