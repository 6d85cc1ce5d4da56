package bootdata

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"os"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/internal/spec/renewal"
	"github.com/capk3s/capk3s/test/envtest/authority"
	"github.com/capk3s/capk3s/test/taskhost"
)

const serverCertificate = taskhost.DataDir + "/server/tls/serving-kube-apiserver.crt"

// writeCertificate writes a certificate that expires after some days, followed by its CA as in K3s. The file is a month old.
func writeCertificate(t *testing.T, h *taskhost.Host, path string, days int) {
	t.Helper()
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	require.NoError(t, err)
	certificate := func(days int) string { return string(authority.New(t, nil, key, time.Now().AddDate(0, 0, days)).Cert) }
	h.Write(path, certificate(days)+certificate(3000))
	require.NoError(t, os.Chtimes(h.Path(path), time.Time{}, time.Now().AddDate(0, -1, 0)))
}

// restarts runs the script after a shell command, and returns the units that it has restarted.
func restarts(h *taskhost.Host, prepare string) string {
	h.Write(renewal.ScriptPath, string(renewScript))
	h.Write("/test/bin/systemctl", "#!/bin/sh\nif [ $1 = restart ]; then printf $2; else [ -z \"$STOPPED\" ]; fi\n")
	return h.Run("sh", "-c", "cd "+taskhost.DataDir+"\n"+prepare+"\nsh "+renewal.ScriptPath+" "+taskhost.DataDir+" k3s")
}

func TestRenew_RestartsK3sOnlyShortlyBeforeTheExpiry(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		kubelet, server int
		prepare, want   string
	}{
		"too early":           {kubelet: 56, server: 56},
		"a server":            {kubelet: 34, server: 34, want: "k3s"},
		"a rebooted server":   {kubelet: 300, server: 34, want: "k3s"},
		"a worker":            {kubelet: 34, prepare: "rm -r server", want: "k3s"},
		"a rebooted worker":   {kubelet: 300, prepare: "rm -r server"},
		"a recent restart":    {prepare: "touch " + kubeletCertificate},
		"a stopped K3s":       {prepare: "export STOPPED=true"},
		"a running task":      {prepare: "mkdir -p capk3s/task"},
		"a request of a task": {prepare: "exec 8<.; flock 8"},
		"a finished task":     {prepare: "mkdir -p capk3s/task; touch capk3s/task/result", want: "k3s"},
	} {
		h := taskhost.New(t)
		writeCertificate(t, h, kubeletCertificate, tc.kubelet)
		for _, h.Shell = range taskhost.Shells {
			writeCertificate(t, h, serverCertificate, tc.server)
			assert.Equal(t, tc.want, restarts(h, tc.prepare), "%s with %s", name, h.Shell)
		}
	}
}

// In the middle of the period, each host is due with a probability of one half.
func TestRenew_IsDueAtDifferentTimesOnDifferentHosts(t *testing.T) {
	t.Parallel()
	h, results := taskhost.New(t), map[string]bool{}
	for i := 0; i < 50 && len(results) < 2; i++ {
		writeCertificate(t, h, kubeletCertificate, 45)
		results[restarts(h, "")] = true
	}
	assert.Equal(t, map[string]bool{"": true, "k3s": true}, results)
}
