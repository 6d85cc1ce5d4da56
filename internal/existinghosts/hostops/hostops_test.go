package hostops

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/capk3s/capk3s/test/taskhost"
)

func TestParseReport_RefusesAnIncompleteReport(t *testing.T) {
	const start = "Welcome!k3s-report: status 0\n"
	_, refused := ParseReport(start)
	assert.NotNil(t, refused)
	report, refused := ParseReport(start + "k3s-report: claim a\r\nk3s-report: name pi1\n")
	assert.Nil(t, refused)
	assert.Equal(t, Report{Claim: "a", HostName: "pi1"}, report)
}

func TestBeginAttempt_DoesNotWaitForARunningBootstrap(t *testing.T) {
	h := taskhost.NewUnused(t)
	h.Write("/run/cluster-api-k3s/pid", "")
	h.Run("flock", "--close", "/run/cluster-api-k3s", "timeout", "20", "sh", "-c", BeginAttempt("a"))
	assert.Equal(t, "a\n", h.Read("/var/lib/cluster-api-k3s-up/attempts"))
}
