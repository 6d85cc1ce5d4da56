package plugin_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/plugin"
	"github.com/capk3s/capk3s/test/sshserver"
)

func TestHostsGenerate_PrintsValidManifestsOrNothing(t *testing.T) {
	t.Parallel()
	key := sshserver.NewKey(t)
	knownHosts := writeManifests(t, "192.0.2.11 "+key.Line+"private.example "+key.Line+"[2001:db8::1]:23 "+key.Line)
	generate := func(arguments string) ran {
		var out, errOut strings.Builder
		arguments = strings.Replace(arguments, "KEY", "--known-hosts "+knownHosts+" --ssh-key "+writeManifests(t, key.PEM), 1)
		code := plugin.Run(t.Context(), strings.Fields("hosts generate --kubeconfig /missing --pool p "+arguments), &out, &errOut)
		return ran{code: code, out: out.String(), err: errOut.String()}
	}
	r := generate("KEY pi1=admin@192.0.2.11 [2001:db8::1]:23")
	require.Zero(t, r.code, r.err)
	assert.Regexp(t, `(?s)kind: Secret.*name: pi1.*user: admin.*name: 2001-db8-1-23`, r.out)
	assert.Empty(t, requireFindings(t, writeManifests(t, r.out)))
	assert.Contains(t, r.out, "name: p-ssh-pi1\n", "each host has its own Secret, which a different command does not replace")
	requireFindings(t, writeManifests(t, strings.Replace(r.out, "192.0.2.11", "private.example", 1)), "Error .*no valid key for private.example")
	assert.Contains(t, requireFindings(t, writeManifests(t, generate("--secret own pi9").out)), "Secret own")

	for arguments, want := range map[string]string{
		"KEY 192.0.2.11 192.0.2.12":             "no valid key for 192.0.2.12",
		"KEY a=192.0.2.11 b=192.0.2.11:22":      "earlier host",
		"KEY a=me@192.0.2.11,b=me@192.0.2.12":   "is a list",
		"KEY 127.0.0.1:2222":                    "loopback",
		"KEY pi_1=192.0.2.11":                   "its name",
		"KEY root:hunter2@192.0.2.11":           "without a password",
		"KEY --proxy-url hunter2 192.0.2.11":    "--proxy-url",
		"KEY " + strings.Repeat("a", 57) + "=a": "56 characters",
		"192.0.2.11":                            "--ssh-key",
	} {
		r := generate(arguments)
		assert.Contains(t, r.err, want)
		assert.NotContains(t, r.err, "hunter2")
		assert.Empty(t, r.out)
	}
}
