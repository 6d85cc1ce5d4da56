package up

import (
	"crypto/sha256"
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/internal/existinghosts/hostscript"
	"github.com/capk3s/capk3s/test/taskhost"
	"github.com/capk3s/capk3s/test/tier"
)

// enablement changes a link as systemctl does, which syncs nothing.
const enablement = `case $* in
*disable*) rm -f /etc/systemd/system/multi-user.target.wants/k3s.service ;;
*" enable "*) ln -sf ../k3s.service /etc/systemd/system/multi-user.target.wants/ ;;
*is-enabled*) exit 1 ;;
esac`

func TestHostOperations_FinishAfterLostWrites(t *testing.T) {
	tier.Extended(t)
	t.Parallel()
	image := imageFile("tag")
	call := func(h *taskhost.Host, words ...string) string {
		h.Tool("systemctl", enablement)
		printed := h.Run("sh", "-c", operations+hostscript.Words(words...)+"\nreport done")
		require.Contains(t, printed, "k3s-up: done")
		return printed
	}
	calling := func(words ...string) func(*taskhost.Host) { return func(h *taskhost.Host) { call(h, words...) } }
	for name, tc := range map[string]struct{ before, run func(*taskhost.Host) }{
		"copy the image": {run: func(h *taskhost.Host) {
			if call(h, "look_for", image) != "k3s-up: done\n" {
				h.Run("sh", "-c", "echo image | cat >"+image+".part")
				call(h, "accept", image, fmt.Sprintf("%x", sha256.Sum256([]byte("image\n"))))
			}
			call(h, "install_import")
		}},
		"stop K3s":         {before: calling("start_k3s", "own"), run: calling("stop_k3s", "own", "*")},
		"start K3s":        {run: calling("start_k3s", "own")},
		"give up a server": {run: calling("give_up", "own")},
		"end a recovery":   {run: calling("end_recovery", recoveryDropIn)},
	} {
		t.Run(name, func(t *testing.T) {
			h := taskhost.NewUnused(t)
			for path, content := range map[string]string{
				"/var/lib/cluster-api-k3s/machine":                  "own\n",
				"/var/lib/cluster-api-k3s/settings":                 "data=" + taskhost.DataDir + "\n",
				"/etc/cluster-api/k3s/done":                         "",
				"/etc/systemd/system/k3s.service":                   "[Service]\n",
				"/etc/systemd/system/multi-user.target.wants/other": "",
				recoveryDropIn: "node-taint+: []\n",
			} {
				h.Write(path, content)
			}
			if tc.before != nil {
				tc.before(h)
			}
			before := h.Files("/etc", "/var")
			cuts := h.LostWrites(func() { tc.run(h) }, "/etc", "/var")
			tc.run(h)
			require.NotEqual(t, before, h.Files("/etc", "/var"))
			for _, cut := range cuts {
				if !cut.IsLast {
					tc.run(cut.Host)
				}
				assert.Equal(t, h.Files("/etc", "/var"), cut.Files("/etc", "/var"), cut.Step)
			}
		})
	}
}
