package hostops

import (
	"context"
	"io"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/pkg/refusal"
	"github.com/capk3s/capk3s/test/sshserver"
	"github.com/capk3s/capk3s/test/taskhost"
)

const (
	authorizedKeys = "/var/home/.ssh/authorized_keys"
	image          = "/var/lib/cluster-api-k3s-up/images/tag.tar.gz"
	holderFile     = "/run/cluster-api-k3s-up/holder"
)

// sandbox is a [Login] to a host that has the providers' image and a key of its user.
type sandbox struct {
	*taskhost.Host
	t       *testing.T
	userKey string
}

func newSandbox(t *testing.T) *sandbox {
	s := &sandbox{Host: taskhost.NewUnused(t), t: t, userKey: newKey(t)}
	s.Mounts = []string{"--setenv", "HOME", "/var/home"}
	s.Write(authorizedKeys, s.userKey+" me\n")
	s.Write(image, "")
	return s
}

func newKey(t *testing.T) string { return KeyText(sshserver.NewKey(t).Signer.PublicKey()) }

func (s *sandbox) Run(script string) (string, *refusal.Error) {
	var output strings.Builder
	require.NoError(s.t, s.Exec(context.Background(), []string{"sh", "-s"}, strings.NewReader(script), &output, io.Discard))
	return output.String(), nil
}

func (s *sandbox) RunAsUser(script string) (string, *refusal.Error) { return s.Run(script) }

func (s *sandbox) report(script string) Report {
	printed, _ := s.Run(script)
	report, refused := ParseReport(printed)
	require.Nil(s.t, refused, printed)
	return report
}

// join assigns the host to a cluster, and returns the key that it has authorized.
func (s *sandbox) join(clusterID string) string {
	key := newKey(s.t)
	require.Empty(s.t, s.report(Reserve("token", "lab")).Failure)
	added, refused := Authorize(s, clusterID, "lab", key)
	require.Nil(s.t, refused)
	require.True(s.t, added)
	require.Empty(s.t, s.report(Assign("token", clusterID, "lab")).Failure)
	return key
}

func (s *sandbox) leave(key string) bool {
	removed, refused := Leave(s, key)
	require.Nil(s.t, refused)
	return removed
}

func TestReserve_AdmitsOneCommandUntilItEndsOrExpires(t *testing.T) {
	t.Parallel()
	s := newSandbox(t)
	assert.Empty(t, s.report(Reserve("a", "lab")).Failure)
	assert.Empty(t, s.report(Reserve("a", "lab")).Failure)
	s.report(EndReservation("b"))
	assert.Contains(t, s.report(Reserve("b", "shop")).Failure, "a different command is changing it for cluster lab")
	s.report(EndReservation("a"))
	assert.Empty(t, s.report(Reserve("b", "shop")).Failure)

	s.Write(holderFile, "b 1 shop\n")
	assert.Empty(t, s.report(Reserve("a", "lab")).Failure)
	assert.Contains(t, s.report(Assign("b", "id", "shop")).Failure, "its reservation has ended")
	assert.Empty(t, s.report(ReadMembership()).Membership)
}

func TestLeave_RemovesAllKeysAndFilesOfTheCluster(t *testing.T) {
	t.Parallel()
	s := newSandbox(t)
	previous, current := s.join("id"), s.join("id")
	assert.Equal(t, Membership{"id", "lab", map[string]string{previous: "id", current: "id"}}, s.report(ReadMembership()).Membership)
	assert.True(t, s.leave(current))
	assert.Equal(t, s.userKey+" me\n", s.Read(authorizedKeys))
	assert.NoDirExists(t, s.Path("/var/lib/cluster-api-k3s-up"))
	assert.False(t, s.leave(current))
}

func TestLeave_KeepsTheKeysAndFilesOfOthers(t *testing.T) {
	t.Parallel()
	s := newSandbox(t)
	abandoned := newKey(t)
	_, refused := Authorize(s, "abandoned", "lab", abandoned)
	require.Nil(t, refused)
	current := s.join("id")
	assert.False(t, s.leave(s.userKey))
	assert.True(t, s.leave(abandoned))
	assert.Equal(t, Membership{"id", "lab", map[string]string{current: "id"}}, s.report(ReadMembership()).Membership)
	assert.Equal(t, 2, strings.Count(s.Read(authorizedKeys), "\n"))
	assert.FileExists(t, s.Path(image))

	s.Write("/var/lib/cluster-api-k3s/machine", "a claim\n")
	assert.True(t, s.leave(current))
	assert.FileExists(t, s.Path(image))
}

func TestLeave_RevokesTheKeyOfV090(t *testing.T) {
	t.Parallel()
	s, key := newSandbox(t), newKey(t)
	s.Write(authorizedKeys, s.userKey+" me\nno-agent-forwarding,no-port-forwarding,no-pty,no-X11-forwarding "+key+" capk3s:lab\n")
	assert.True(t, s.leave(key))
	assert.Equal(t, s.userKey+" me\n", s.Read(authorizedKeys))
	assert.NoFileExists(t, s.Path(image))
}

func TestLeave_KeepsTheImageOfADifferentClusterOfV090(t *testing.T) {
	t.Parallel()
	s, other := newSandbox(t), newKey(t)
	s.Write(authorizedKeys, "no-pty "+other+" capk3s:shop\n# no-pty "+newKey(t)+" capk3s:disabled\n")
	assert.True(t, s.leave(s.join("id")))
	assert.FileExists(t, s.Path(image))
	authorized, refused := ReadAuthorized(s)
	require.Nil(t, refused)
	assert.Equal(t, map[string]string{other: "shop"}, authorized)
}
