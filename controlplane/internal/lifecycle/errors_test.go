package lifecycle

import (
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"sigs.k8s.io/cluster-api/util/conditions"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

func TestReportError_ShowsOnlyARepeatedErrorAndUpdatesItRarely(t *testing.T) {
	memory, controlPlane := &Memory{}, &controlplanev1.KThreesControlPlane{}
	for _, step := range []struct {
		second int64
		err    error
		shown  string
	}{
		{0, errors.New("a"), ""},
		{14, errors.New("b"), ""},
		{15, errors.New("c"), "c"},
		{74, errors.New("d"), "c"},
		{75, errors.New("e"), "e"},
		{76, nil, ""},
		{500, errors.New("f"), ""},
	} {
		memory.ReportError(controlPlane, step.err, time.Unix(step.second, 0))
		_, shown, _ := strings.Cut(conditions.GetMessage(controlPlane, controlplanev1.ReconciledCondition), ": ")
		assert.Equal(t, step.shown, shown, "second %d", step.second)
	}
}
