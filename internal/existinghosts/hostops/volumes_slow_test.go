//go:build e2e

package hostops

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/test/taskhost"
)

func TestKeepVolumes_LosesNoVolumeAfterLostWrites(t *testing.T) {
	s := newServerWithVolumes(t)
	release := func(s *sandbox) {
		s.perform(KeepVolumes("previous", "ns/lab"))
		s.erase()
	}
	cuts := s.LostWrites(func() { release(s) }, "/etc", "/var")
	require.Greater(t, len(cuts), 10)
	for _, cut := range cuts {
		resumed := s.after(cut)
		release(resumed)
		assert.Equal(t, map[string]string{knownVolume + "/file": "known", unknownVolume + "/file": "unknown"}, resumed.Files(taskhost.DataDir), cut.Step)
		assert.Equal(t, []string{knownVolume, unknownVolume}, resumed.inspect().Volumes.Directories, cut.Step)
	}
}
