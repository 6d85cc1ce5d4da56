package hostops

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/test/taskhost"
	"github.com/capk3s/capk3s/test/tier"
)

// enablement changes a link as systemctl does, which syncs nothing.
const enablement = `case $* in
*disable*) rm -f /etc/systemd/system/multi-user.target.wants/k3s.service ;;
*" enable "*) ln -sf ../k3s.service /etc/systemd/system/multi-user.target.wants/ ;;
*is-enabled*) exit 1 ;;
esac`

func TestShell_FinishesAfterLostWrites(t *testing.T) {
	tier.Extended(t)
	t.Parallel()
	const dropIn = "/etc/rancher/k3s/config.yaml.d/zz-recovery.yaml"
	ctx, image := t.Context(), ImageFile("tag")
	start := func(h *taskhost.Host) error { return shellOf(h).StartK3s(ctx, "own") }
	for name, tc := range map[string]struct{ before, run func(*taskhost.Host) error }{
		"copy the image": {run: func(h *taskhost.Host) error {
			isMissing, err := shellOf(h).PrepareUpload(ctx, image)
			if isMissing {
				h.Run("sh", "-c", "echo image | cat >"+PartialFile(image))
				err = shellOf(h).AcceptUpload(ctx, image, fmt.Sprintf("%x", sha256.Sum256([]byte("image\n"))))
			}
			return errors.Join(err, shellOf(h).InstallImport(ctx))
		}},
		"stop K3s":       {before: start, run: func(h *taskhost.Host) error { return shellOf(h).StopK3s(ctx, "own", "*") }},
		"start K3s":      {run: start},
		"stop a server":  {before: start, run: func(h *taskhost.Host) error { return shellOf(h).StopServer(ctx, "own", "recovery") }},
		"end a recovery": {run: func(h *taskhost.Host) error { return shellOf(h).EndRecovery(ctx, dropIn) }},
	} {
		t.Run(name, func(t *testing.T) {
			must := func(operation func(*taskhost.Host) error, h *taskhost.Host) {
				h.Tool("systemctl", enablement)
				require.NoError(t, operation(h))
			}
			h := taskhost.NewUnused(t)
			for path, content := range map[string]string{
				"/var/lib/cluster-api-k3s/machine":                  "own\n",
				"/var/lib/cluster-api-k3s/settings":                 "data=" + taskhost.DataDir + "\n",
				"/etc/cluster-api/k3s/done":                         "",
				"/etc/systemd/system/k3s.service":                   "[Service]\n",
				"/etc/systemd/system/multi-user.target.wants/other": "",
				dropIn: "node-taint+: []\n",
			} {
				h.Write(path, content)
			}
			if tc.before != nil {
				must(tc.before, h)
			}
			before := h.Files("/etc", "/var")
			cuts := h.LostWrites(func() { must(tc.run, h) }, "/etc", "/var")
			must(tc.run, h)
			require.NotEqual(t, before, h.Files("/etc", "/var"))
			for _, cut := range cuts {
				if !cut.IsLast {
					must(tc.run, cut.Host)
				}
				assert.Equal(t, h.Files("/etc", "/var"), cut.Files("/etc", "/var"), cut.Step)
			}
		})
	}
}
