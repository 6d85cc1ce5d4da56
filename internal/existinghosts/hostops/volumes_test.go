package hostops

import (
	"os"
	"path"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/existinghosts/claim"
	"github.com/capk3s/capk3s/test/taskhost"
)

const (
	storageDir    = taskhost.DataDir + "/storage"
	knownVolume   = storageDir + "/pvc-1_default_known"
	unknownVolume = storageDir + "/pvc-2_default_un known"
	volumeMarker  = "/var/lib/cluster-api-k3s-volumes"
)

var labHost = &infrav1.KThreesSSHHost{Namespace: "ns"}

// newServerWithVolumes returns a server whose uninstall script deletes the data directory.
func newServerWithVolumes(t *testing.T) *sandbox {
	t.Helper()
	s := newServer(t)
	s.Write(knownVolume+"/file", "known")
	s.Write(unknownVolume+"/file", "unknown")
	return s
}

func (s *sandbox) claimFor(id, cluster string) Report {
	return s.report(Claim(labHost, claim.Claim{ID: id, Machine: "m", Cluster: cluster}, time.Now()))
}

// install gives the host a new claim of cluster lab, whose bootstrap has begun.
func (s *sandbox) install(id string) {
	s.t.Helper()
	require.Equal(s.t, id, s.claimFor(id, "lab").Claim)
	s.Write(claimState+"/settings", "bin=/var/bin\n")
}

func (s *sandbox) eraseClaim(id string) {
	s.t.Helper()
	s.Write("/run/cleanup", cleanup(id))
	s.Host.Run("sh", "/run/cleanup", "--force")
}

func (s *sandbox) inspect() Report { return s.report(Inspect(labHost, time.Now())) }

func TestKeepVolumes_KeepsThemUntilTheNextClaimUsesThem(t *testing.T) {
	t.Parallel()
	for _, shell := range taskhost.Shells {
		t.Run(shell, func(t *testing.T) {
			s := newServerWithVolumes(t)
			s.Shell = shell
			s.perform(KeepVolumes("previous", "ns/lab"), KeepVolumes("previous", "ns/lab"))
			const late = storageDir + "/pvc-3_default_late"
			s.Write(late+"/file", "late")
			s.erase()
			kept := map[string]string{knownVolume + "/file": "known", unknownVolume + "/file": "unknown", late + "/file": "late"}
			require.Equal(t, kept, s.Files(taskhost.DataDir))
			unused := s.inspect()
			assert.Empty(t, unused.Failure+unused.Claim)
			assert.Equal(t, KeptVolumes{Cluster: "ns/lab", Directories: []string{knownVolume, unknownVolume, late}}, unused.Volumes)

			refused := s.claimFor("stranger", "different")
			assert.Empty(t, refused.Claim)
			assert.Contains(t, refused.Failure, "keeps local volumes for cluster ns/lab")

			s.install("failed")
			s.Write(storageDir+"/pvc-4_default_new/file", "new")
			s.eraseClaim("failed")
			require.Equal(t, kept, s.Files(taskhost.DataDir))

			s.install("next")
			s.perform(ReturnVolumes("stale", []string{unknownVolume}), ReturnVolumes("next", []string{knownVolume, late}))
			s.eraseClaim("next")
			require.Equal(t, map[string]string{unknownVolume + "/file": "unknown"}, s.Files(taskhost.DataDir))

			s.perform(EraseKeptVolumes("ns/different"))
			assert.Equal(t, []string{unknownVolume}, s.inspect().Volumes.Directories)
			s.perform(EraseKeptVolumes("ns/lab"))
			assert.Empty(t, s.Files(taskhost.DataDir))
			assert.NoDirExists(t, s.Path(volumeMarker))
			assert.Equal(t, "stranger", s.claimFor("stranger", "different").Claim)
		})
	}
}

func TestKeepVolumes_KeepsAStaticVolumeInTheDataDirectory(t *testing.T) {
	s := newServer(t)
	const static = taskhost.DataDir + "/pv"
	kept := map[string]string{static + "/file": "data", static + "/db/file": "data"}
	for file, content := range kept {
		s.Write(file, content)
	}
	s.perform(KeepVolumes("previous", "ns/lab"))
	s.erase()
	assert.Equal(t, kept, s.Files(taskhost.DataDir))
	unused := s.inspect()
	assert.Empty(t, unused.Failure)
	assert.Equal(t, []string{static}, unused.Volumes.Directories)

	s.perform(EraseKeptVolumes("ns/lab"))
	assert.Empty(t, s.Files(taskhost.DataDir))
}

// The messages of a failed cleanup name the stored script, which an earlier release may have written.
func TestCleanup_ReplacesTheStoredScript(t *testing.T) {
	s := newServerWithVolumes(t)
	s.Write(claimState+"/cleanup.sh", "rm -rf "+taskhost.DataDir)
	s.Write("/etc/systemd/system/k3s-extra.service", "[Service]\n")
	s.Tool("systemd-run", `shift 3; "$@" &`)
	released := claim.Claim{ID: "previous"}.ReleaseWith(claim.KeepVolumes, "lab", time.Now())
	require.Contains(t, s.report(CleanupReleased("ns", released)).Failure, "cleanup.sh --force")

	s.Remove("/etc/systemd/system/k3s-extra.service")
	s.Host.Run("sh", claimState+"/cleanup.sh", "--force")
	assert.Contains(t, s.Files(taskhost.DataDir), knownVolume+"/file")
}

func TestKeepVolumes_LeavesNothingOnAHostWithoutVolumes(t *testing.T) {
	s := newServer(t)
	require.NoError(t, os.MkdirAll(s.Path(storageDir), 0o700))
	s.perform(KeepVolumes("previous", "ns/lab"))
	s.erase()
	assert.NoDirExists(t, s.Path(volumeMarker))
	assert.NoDirExists(t, s.Path(taskhost.DataDir))
}

func TestKeepVolumes_FindsALinkedAndAConfiguredDirectory(t *testing.T) {
	s := newServer(t)
	const nested, outside = taskhost.DataDir + "/my/volumes/pvc-2", "/var/data/pvc-3"
	s.Write(taskhost.Config, "default-local-storage-path: "+path.Dir(nested)+"/\n")
	s.Write("/etc/rancher/k3s/config.yaml.d/a.yaml", `"default-local-storage-path": "/var/data" # comment`)
	for _, directory := range []string{"/var/disk/pvc-1", nested, outside, "/var/data/photos"} {
		s.Write(directory+"/file", "data")
	}
	require.NoError(t, os.Symlink("/var/disk", s.Path(storageDir)))
	s.perform(KeepVolumes("previous", "ns/lab"))
	s.erase()
	unused := s.inspect()
	assert.Empty(t, unused.Failure)
	assert.Equal(t, []string{storageDir + "/pvc-1", nested, outside}, unused.Volumes.Directories)

	s.perform(EraseKeptVolumes("ns/lab"))
	assert.Empty(t, s.Files(taskhost.DataDir))
	assert.Len(t, s.Files("/var/data", "/var/disk"), 3, "a cleanup erases nothing outside the directories of K3s")
}

func TestKeepVolumes_TreatsAnUnmountedDiskAsAway(t *testing.T) {
	s := newServer(t)
	s.Write("/test/disk1/pvc-1/file", "data")
	s.Write("/etc/fstab", "/dev/sdb "+storageDir+"/ ext4 nofail 0 0\n")
	assert.Contains(t, s.report(KeepVolumes("previous", "ns/lab")).Failure, "the disk at "+storageDir+" is not mounted")

	unmounted := slices.Clone(s.Mounts)
	mounted := append(slices.Clone(s.Mounts), "--bind", s.Path("/test/disk1"), storageDir)
	s.Mounts = mounted
	s.perform(KeepVolumes("previous", "ns/lab"))
	s.erase()
	s.Mounts = unmounted
	away := s.claimFor("next", "lab")
	assert.Empty(t, away.Claim)
	assert.Equal(t, KeptVolumes{Cluster: "ns/lab", AwayDisk: storageDir}, away.Volumes)
	assert.Contains(t, s.report(EraseKeptVolumes("ns/lab")).Failure, "is not mounted")

	s.Mounts = mounted
	assert.Equal(t, []string{storageDir + "/pvc-1"}, s.claimFor("next", "lab").Volumes.Directories)
}

func TestKeepVolumes_AcceptsAReinstalledSystemOnlyWithoutAClaim(t *testing.T) {
	s := newServerWithVolumes(t)
	assert.Zero(t, s.report(KeepVolumes("", "ns/lab")).Volumes)
	s.Remove(claimState)
	assert.Len(t, s.report(KeepVolumes("", "ns/lab")).Volumes.Directories, 2)
	assert.Contains(t, s.report(KeepVolumes("", "ns/different")).Failure, "keeps local volumes for cluster ns/lab")

	const script = `for path in "$data/storage" "$data/storage/a" "$data/storage2" "$data/server"; do is_kept_volumes "$path" && echo yes || echo no; done`
	printed, _ := s.Run(prelude("none") + script)
	assert.Equal(t, []string{"yes", "yes", "no", "no"}, strings.Fields(printed))
}

func TestEndKeptVolumes_RestoresTheStateBeforeTheRecovery(t *testing.T) {
	s := newServerWithVolumes(t)
	before := s.server()
	s.perform(KeepVolumes("previous", "ns/lab"), EndKeptVolumes())
	assert.Equal(t, before, s.server())

	s.perform(KeepVolumes("previous", "ns/lab"))
	s.erase()
	s.install("next")
	s.perform(ReturnVolumes("next", []string{knownVolume}), KeepVolumes("next", "ns/lab"), KeepVolumes("next", "ns/lab"), EndKeptVolumes())
	assert.Equal(t, []string{unknownVolume}, s.report(EndKeptVolumes()).Volumes.Directories)
}
