package taskhost

import (
	"os"

	"github.com/stretchr/testify/require"
)

// HandOver is the line that [Host.RecordHandOvers] adds to Starts.
const HandOver = "hand-over"

// RecordHandOvers adds a line to Starts whenever a script searches the processes for kube-vip, which begins a handover of the virtual IP.
func (h *Host) RecordHandOvers() {
	h.t.Helper()
	h.Write("/test/bin/grep", "#!/bin/sh\n[ \"$2\" != kube-vip ] || echo "+HandOver+" >>"+Starts+"\nexec /bin/grep \"$@\"\n")
	require.NoError(h.t, os.Chmod(h.Path("/test/bin/grep"), 0o755))
}
