package hostops

import (
	"maps"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/existinghosts/claim"
	"github.com/capk3s/capk3s/test/taskhost"
	"github.com/capk3s/capk3s/test/tier"
)

// after returns the same login to a host whose power was cut.
func (s *sandbox) after(cut taskhost.Cut) *sandbox {
	cut.Mounts = s.Mounts
	return &sandbox{Host: cut.Host, t: s.t, userKey: s.userKey}
}

func (s *sandbox) perform(scripts ...string) {
	s.t.Helper()
	for _, script := range scripts {
		require.Empty(s.t, s.report(script).Failure)
	}
}

func (s *sandbox) enter(key string) {
	s.t.Helper()
	s.perform(Reserve("token", "lab"))
	_, refused := Authorize(s, "id", "lab", key)
	require.Nil(s.t, refused)
	s.perform(Assign("token", "id", "lab"))
}

func TestAuthorize_KeepsTheUsersKeyAndRecordsItsOwnAfterLostWrites(t *testing.T) {
	tier.Extended(t)
	t.Parallel()
	s, key := newSandbox(t), newKey(t)
	cuts := s.LostWrites(func() { s.enter(key) }, "/var")
	require.Greater(t, len(cuts), 5)
	s.enter(key)
	for _, cut := range cuts {
		resumed := s.after(cut)
		authorized := resumed.Read(authorizedKeys)
		assert.True(t, strings.HasPrefix(authorized, s.userKey+" me\n"), cut.Step)
		if strings.Contains(authorized, key) {
			assert.Contains(t, resumed.report(ReadMembership()).Membership.Keys, key, cut.Step)
		}
		if !cut.IsLast {
			resumed.enter(key)
		}
		assert.Subset(t, strings.Split(resumed.Read(authorizedKeys), "\n"), strings.Split(s.Read(authorizedKeys), "\n"), cut.Step)
		assert.Equal(t, s.report(ReadMembership()).Membership, resumed.report(ReadMembership()).Membership, cut.Step)

		resumed.leave(key)
		assert.Equal(t, s.userKey+" me", strings.Trim(resumed.Read(authorizedKeys), "\n\x00"), cut.Step)
	}
}

func TestLeave_KeepsTheUsersKeyAndRevokesItsOwnAfterLostWrites(t *testing.T) {
	tier.Extended(t)
	t.Parallel()
	s := newSandbox(t)
	key := s.join("id")
	cuts := s.LostWrites(func() { s.leave(key) }, "/var")
	require.Greater(t, len(cuts), 5)
	for _, cut := range cuts {
		resumed := s.after(cut)
		assert.Contains(t, resumed.Read(authorizedKeys), s.userKey+" me\n", cut.Step)
		if !cut.IsLast {
			_, refused := LeaveCluster(resumed, "id", key)
			require.Nil(t, refused)
		}
		assert.Equal(t, map[string]string{authorizedKeys: s.userKey + " me\n"}, resumed.Files("/var"), cut.Step)
	}
}

const (
	claimState = "/var/lib/cluster-api-k3s"
	database   = taskhost.DataDir + "/server/db/etcd/member/snap/db"
)

// newServer returns a host with the data of the claim "previous".
func newServer(t *testing.T) *sandbox {
	t.Helper()
	tier.Extended(t)
	t.Parallel()
	s := newSandbox(t)
	s.perform(Claim(&infrav1.KThreesSSHHost{}, claim.Claim{ID: "previous", Machine: "m"}, time.Now()))
	for path, content := range map[string]string{
		claimState + "/settings":                      "bin=/var/bin\n",
		"/var/bin/k3s":                                "binary\n",
		"/var/bin/k3s-uninstall.sh":                   `rm -rf /etc/systemd/system/k3s.service /etc/rancher/k3s "$K3S_DATA_DIR" /var/bin/k3s "$0"`,
		"/etc/systemd/system/k3s.service":             "[Service]\n",
		"/etc/rancher/k3s/config.yaml.d/zz-host.yaml": "node-name: a\n",
		taskhost.Config:                               "token: secret\n",
		taskhost.DataDir + "/server/token":            "secret\n",
		taskhost.DataDir + "/agent/server-ca.crt":     "CA\n",
		database: "data\n",
	} {
		s.Write(path, content)
	}
	s.Mounts = append(s.Mounts, "--cap-add", "CAP_SYS_ADMIN")
	return s
}

// erase runs the cleanup of the claim "previous", without a job.
func (s *sandbox) erase() {
	s.t.Helper()
	s.Write("/run/cleanup", cleanup("previous"))
	s.Host.Run("sh", "/run/cleanup", "--force")
}

func (s *sandbox) setAside() {
	s.t.Helper()
	s.perform(BeginAttempt("next"), SetAside("previous", "default/lab"))
	s.erase()
}

// cancel takes the steps of "up --cancel-recovery".
func (s *sandbox) cancel() {
	s.t.Helper()
	files := s.Files("/var")
	has := func(name string) bool { return files["/var/lib/cluster-api-k3s-up/"+name] != "" }
	if has("previous/moved") && !has("previous/restoring") {
		s.erase()
	}
	if has("attempts") {
		s.perform(RestorePrevious())
	}
	s.perform(EndKeptVolumes())
}

// server returns the host's files, without temporary ones and those that a cleanup writes into its claim.
func (s *sandbox) server() map[string]string {
	files := s.Files("/etc", "/var")
	maps.DeleteFunc(files, func(path, _ string) bool {
		return strings.HasSuffix(path, ".new") || path == claimState+"/links" || path == claimState+"/uninstall.log"
	})
	return files
}

func TestSetAside_CanBeCanceledAfterLostWrites(t *testing.T) {
	s := newServer(t)
	cuts := s.LostWrites(s.setAside, "/etc", "/var")
	require.Greater(t, len(cuts), 20)
	for _, cut := range cuts {
		canceled := s.after(cut)
		canceled.cancel()
		assert.Equal(t, s.server(), canceled.server(), cut.Step)
	}
}

func TestRestorePrevious_FinishesAfterLostWrites(t *testing.T) {
	s := newServer(t)
	before := s.server()
	s.setAside()
	cuts := s.LostWrites(s.cancel, "/etc", "/var")
	require.Greater(t, len(cuts), 10)
	for _, cut := range cuts {
		resumed := s.after(cut)
		if !cut.IsLast {
			resumed.cancel()
		}
		assert.Equal(t, before, resumed.server(), cut.Step)
	}
}
