package up

import (
	"flag"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/capk3s/capk3s/hack/checkout"
	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
	"github.com/capk3s/capk3s/plugin/internal/up/clusterspec"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
	"github.com/capk3s/capk3s/test/releases"
	"github.com/capk3s/capk3s/test/snapshotfile"
	"github.com/capk3s/capk3s/test/taskhost"
	"github.com/capk3s/capk3s/test/tier"
)

var capture = flag.String("capture", "", "write the fixtures of this release from the checkout")

const (
	releasedCreation = "-f ./lab.yaml --servers pi1"
	releasedRecovery = "--servers pi1 --erase-hosts --snapshot ./snapshot"
)

// stored has the files of the user's computer and of one host, by path. Their keys are throw-away test keys.
type stored struct {
	Namespace string            `json:"namespace"`
	Computer  map[string][]byte `json:"computer"`
	Host      map[string]string `json:"host"`
}

func fixtureFile(version, state string) string {
	return filepath.Join(checkout.Root(), "test/releases/testdata", version, "up-"+state+".yaml")
}

func TestCaptureFixtures(t *testing.T) {
	if *capture == "" {
		t.Skip("make release-fixtures runs this")
	}
	for state, reach := range map[string]func(*site){
		"creating": func(s *site) { _, _ = s.upUntil(releasedCreation, "Started the first server") },
		"stopping": func(s *site) { s.loseCluster("Stopping K3s") },
		"restored": func(s *site) { s.loseCluster("Deleting the stale objects") },
	} {
		s := newSite(t, 1)
		reach(s)
		files := stored{Namespace: s.namespace, Computer: map[string][]byte{}, Host: s.hosts[0].Files("/etc", "/var", "/test/bin/k3s-uninstall.sh")}
		for _, pattern := range []string{"lab-*", "lab.kubeconfig", "key.txt", "snapshot"} {
			found, err := filepath.Glob(s.path(pattern))
			require.NoError(t, err)
			for _, file := range found {
				files.Computer[filepath.Base(file)], err = os.ReadFile(file)
				require.NoError(t, err)
			}
		}
		// These files are binary, and the stand-in for K3s does not read them.
		for path := range files.Host {
			if strings.HasPrefix(path, hostops.OwnDirectory+"/snapshot-") || strings.Contains(path, "/db/snapshots/") {
				delete(files.Host, path)
			}
		}
		content, err := yaml.Marshal(files)
		require.NoError(t, err)
		require.NoError(t, os.WriteFile(fixtureFile(*capture, state), content, 0o644))
	}
}

// loseCluster creates a cluster, and interrupts its recovery.
func (s *site) loseCluster(stopAt string) {
	s.up(releasedCreation)
	s.hosts[0].Write(taskhost.DataDir+"/storage/pvc-1/file", "the only copy")
	files := map[string][]byte{"ServerCA": s.secret("lab-ca")[corev1.TLSCertKey], "ClientCA": s.secret("lab-cca")[corev1.TLSCertKey]}
	if strings.Contains(s.hosts[0].Read(taskhost.Config), "secrets-encryption") {
		files["EncryptionConfig"] = []byte("{}")
	}
	bootstrap := snapshotfile.Bootstrap(s.t, string(s.secret("lab-token")["value"]), files)
	s.write("snapshot", snapshotfile.Save(s.t, true, bootstrap, snapshotfile.Node(s.t, "pi1", clusterspec.DefaultVersion, true)))
	s.running.Store(false)
	_, err := s.upUntil(releasedRecovery, stopAt)
	require.ErrorContains(s.t, err, "interrupted")
}

func readFixture(t *testing.T, version, state string) (files stored) {
	content, err := os.ReadFile(fixtureFile(version, state))
	require.NoError(t, err)
	require.NoError(t, yaml.Unmarshal(content, &files))
	return files
}

// releasedSite returns a site with the files that a release has left.
func releasedSite(t *testing.T, version, state string) *site {
	files := readFixture(t, version, state)
	s := newSite(t, 1)
	s.namespace = files.Namespace
	require.NoError(t, client.IgnoreAlreadyExists(env.Client.Create(t.Context(), &corev1.Namespace{Name: s.namespace})))
	for name, content := range files.Computer {
		s.write(name, string(content))
	}
	for path, content := range files.Host {
		s.hosts[0].Write(path, content)
	}
	s.hosts[0].Write(authorizedKeys, files.Host[authorizedKeys]+s.userKey.Line)
	s.hosts[0].Write("/test/bin/k3s", k3sStandIn)
	require.NoError(t, os.Chmod(s.hosts[0].Path("/test/bin/k3s"), 0o755))
	// The release's stand-in for the installer did not write the files of a first start.
	s.hosts[0].Run("sh", "-c", "mkdir -p "+taskhost.DataDir+"/server; "+writeToken)
	if _, hasDatabase := files.Host[databaseFile]; !hasDatabase && state == "stopping" {
		s.hosts[0].Write(databaseFile, "the data")
	}
	return s
}

// The test registers Nodes, so it is not parallel.
func TestUp_ContinuesTheCommandsOfEachRelease(t *testing.T) {
	tier.Extended(t)
	for _, release := range releases.All() {
		if !release.AtLeast("v0.9.0") {
			continue
		}
		t.Run(release.Version+" creating", func(t *testing.T) {
			s := releasedSite(t, release.Version, "creating")
			claim := s.hosts[0].Read(claimFile)
			output := s.up(releasedCreation)
			assert.Contains(t, output, "enough to recover it")
			assert.Equal(t, claim, s.hosts[0].Read(claimFile))
			assert.Contains(t, s.hosts[0].Read(taskhost.Config), s.token())
		})
		for _, state := range []string{"stopping", "restored"} {
			t.Run(release.Version+" "+state, func(t *testing.T) {
				s := releasedSite(t, release.Version, state)
				s.running.Store(state == "restored")
				output := s.interrupt(releasedRecovery, "Deleting the stale objects")
				assert.Equal(t, state == "stopping", strings.Contains(output, "Installing K3s"), output)
				if state == "stopping" {
					assert.True(t, s.hasContent(1, "the only copy"))
				} else if release.Version == "v0.9.0" {
					assert.Contains(t, s.refuse("--cancel-recovery"), "v0.9.0 has erased the previous server")
				}
				s.addNode("pi1", s.hosts[0], corev1.Taint{Key: files.RecoveryTaint, Effect: corev1.TaintEffectNoSchedule})
				assert.Contains(t, s.up(releasedRecovery), "is ready, and manages itself")
				if release.Version != "v0.9.0" || state == "stopping" {
					assert.Equal(t, "the only copy", s.hosts[0].Read(volumeFile))
				}
			})
			if release.Version == "v0.9.0" && state == "restored" {
				continue
			}
			t.Run(release.Version+" "+state+" canceled", func(t *testing.T) {
				s := releasedSite(t, release.Version, state)
				s.running.Store(false)
				assert.Contains(t, s.up("--cancel-recovery"), "previous data on pi1.")
				assert.Equal(t, "the only copy", s.hosts[0].Read(volumeFile))
			})
		}
	}
}

func TestUp_KeepsTheVolumesThatV0100HasSetAsideInANewAttempt(t *testing.T) {
	tier.Extended(t)
	t.Parallel()
	for _, wasHandedOver := range []bool{false, true} {
		s := releasedSite(t, "v0.10.0", "restored")
		h := s.hosts[0]
		if wasHandedOver {
			h.Remove(hostops.OwnDirectory + "/attempts")
			h.Remove(files.RecoveryDropIn)
		}
		s.running.Store(false)
		s.interrupt(releasedRecovery+" --version v1.36.6+k3s1", "Installing K3s")
		assert.Equal(t, "the only copy", h.Read(volumeFile), wasHandedOver)
	}
}
