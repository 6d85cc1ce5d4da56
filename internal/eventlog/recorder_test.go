package eventlog_test

import (
	"strings"
	"testing"

	"github.com/go-logr/logr/funcr"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/tools/events"

	"github.com/capk3s/capk3s/internal/eventlog"
)

func TestRecorder_TruncatesNotesToTheAPILimit(t *testing.T) {
	var logged string
	recorded, note := events.NewFakeRecorder(1), strings.Repeat("ä", 600)
	recorder := eventlog.Recorder(recorded, funcr.New(func(_, args string) { logged = args }, funcr.Options{}))
	recorder.Eventf(&corev1.Secret{}, nil, corev1.EventTypeNormal, "Long", "Wait", "%s", note)
	require.Equal(t, "Normal Long "+strings.Repeat("ä", 510)+"...", <-recorded.Events)
	require.Contains(t, logged, note)
}

func TestRecorder_LogsEachEvent(t *testing.T) {
	var lines []string
	log := funcr.New(func(_, args string) { lines = append(lines, args) }, funcr.Options{})
	recorded := events.NewFakeRecorder(2)
	recorder := eventlog.Recorder(recorded, log)
	secret := &corev1.Secret{Namespace: "ns", Name: "s"}
	recorder.Eventf(secret, nil, corev1.EventTypeNormal, "Created", "Create", "created %d", 1)
	recorder.Eventf(secret, nil, corev1.EventTypeWarning, "Lost", "Wait", "lost")
	require.Len(t, recorded.Events, 2)
	require.Equal(t, []string{
		`"level"=0 "msg"="created 1" "reason"="Created" "object"={"name"="s" "namespace"="ns"}`,
		`"level"=0 "msg"="lost" "reason"="Lost" "object"={"name"="s" "namespace"="ns"} "warning"=true`,
	}, lines)
}
