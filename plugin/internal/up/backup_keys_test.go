package up

import (
	"context"
	"crypto/x509"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"filippo.io/age"
	"github.com/spf13/cobra"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/client-go/util/cert"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/plugin/internal/cli"
	"github.com/capk3s/capk3s/plugin/internal/command/certificates"
	"github.com/capk3s/capk3s/plugin/internal/target"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
	"github.com/capk3s/capk3s/test/tier"
)

// runCommand is like [site.execute], without --identity.
func (s *site) runCommand(command func(*cli.Env) *cobra.Command, access target.Access, arguments ...string) (string, error) {
	var output strings.Builder
	access.Namespace = s.namespace
	cmd := command(&cli.Env{Access: access, Out: &output, Now: time.Now})
	cmd.SilenceErrors = true
	cmd.SilenceUsage = true
	cmd.SetArgs(append([]string{"lab"}, arguments...))
	cmd.SetIn(strings.NewReader(""))
	cmd.SetErr(&output)
	err := cmd.ExecuteContext(s.t.Context())
	return output.String(), err
}

func (s *site) recipient() string {
	key, err := os.ReadFile(s.path("key.txt"))
	require.NoError(s.t, err)
	identity, err := age.ParseHybridIdentity(string(key))
	require.NoError(s.t, err)
	return identity.Recipient().String()
}

func (s *site) upWithPublicKey(arguments ...string) (string, error) {
	return s.runCommand(s.upCommand(), target.Access{}, append(arguments, "--recipient", s.recipient())...)
}

func TestUp_BacksUpWithOnlyAPublicKey(t *testing.T) {
	t.Parallel()
	s := newSite(t, 1)
	s.interrupt("-f ./lab.yaml --servers pi1", "Waiting for all hosts")
	s.actAsProviders()
	_, err := s.upWithPublicKey()
	require.ErrorContains(t, err, "may belong to an unfinished creation or recovery")
	require.Len(t, s.backups(), 1)

	// A backup without a snapshot does not stop the next one.
	s.up("--servers pi1 --keys-only")
	require.NoError(t, os.RemoveAll(s.path(".ssh")))
	s.hosts[0].Write("/test/snapshot", withChecksum("newer data"))
	output, err := s.upWithPublicKey()
	require.NoError(t, err, output)
	require.Len(t, s.backups(), 3)
	assert.Equal(t, withChecksum("newer data"), s.decrypt(files.SnapshotBeside(s.backups()[2])))
	assert.Equal(t, s.token(), s.newestBackup().ServerToken(t.Context()))

	_, err = s.upWithPublicKey("--snapshot", files.SnapshotBeside(s.backups()[2]))
	require.ErrorContains(t, err, "add --identity")
	s.deleteSecret("lab-ssh-key")
	_, err = s.upWithPublicKey()
	require.ErrorContains(t, err, "only the earlier backups have the cluster's SSH key")
	assert.Len(t, s.backups(), 3)
}

func (s *site) kubeconfigCertificate() *x509.Certificate {
	config, err := clientcmd.BuildConfigFromFlags("", s.path("lab.kubeconfig"))
	require.NoError(s.t, err)
	chain, err := cert.ParseCertsPEM(config.CertData)
	require.NoError(s.t, err)
	return chain[0]
}

func TestUp_RenewsTheKubeconfigAndKeepsTheUsersChanges(t *testing.T) {
	tier.Extended(t)
	t.Parallel()
	s := newSite(t, 1)
	s.up("-f ./lab.yaml --servers pi1")
	config, err := clientcmd.LoadFromFile(s.path("lab.kubeconfig"))
	require.NoError(t, err)
	config.Contexts[config.CurrentContext].Namespace = "applications"
	require.NoError(t, clientcmd.WriteToFile(*config, s.path("lab.kubeconfig")))
	issueDaysAgo := func(days int) *x509.Certificate {
		always := func(*x509.Certificate, time.Time) bool { return true }
		_, err := s.clusterFiles().RenewKubeconfig(t.Context(), s.newestBackup(), time.Now().AddDate(0, 0, -days), always)
		require.NoError(t, err)
		return s.kubeconfigCertificate()
	}
	nextYear := time.Now().AddDate(1, 0, 0)

	young := issueDaysAgo(170)
	s.up("")
	assert.True(t, young.Equal(s.kubeconfigCertificate()))

	issueDaysAgo(190)
	output, err := s.upWithPublicKey()
	require.NoError(t, err, output)
	assert.WithinDuration(t, nextYear, s.kubeconfigCertificate().NotAfter, 48*time.Hour)

	// An expired certificate is renewed before the first request.
	expired := issueDaysAgo(370)
	s.up("--dry-run")
	assert.True(t, expired.Equal(s.kubeconfigCertificate()))
	assert.Regexp(t, "(?s)Renewed the certificate.*Writing a backup", s.up(""))
	assert.WithinDuration(t, nextYear, s.kubeconfigCertificate().NotAfter, 48*time.Hour)
	config, err = clientcmd.LoadFromFile(s.path("lab.kubeconfig"))
	require.NoError(t, err)
	assert.Equal(t, "applications", config.Contexts[config.CurrentContext].Namespace)
}

// manageItself records the test's API server as the cluster.
func (s *site) manageItself() {
	system, controlPlane := &corev1.Namespace{}, s.controlPlane()
	require.NoError(s.t, env.Client.Get(s.t.Context(), client.ObjectKey{Name: metav1.NamespaceSystem}, system))
	record, err := initialization.RecordOf(controlPlane)
	require.NoError(s.t, err)
	record.ClusterUID = system.UID
	controlPlane.Annotations[controlplanev1.InitializedAnnotation], err = record.Annotation()
	require.NoError(s.t, err)
	require.NoError(s.t, env.Client.Update(s.t.Context(), controlPlane))
}

func TestCertificatesRotate_WritesTheBackupInTheClustersDirectory(t *testing.T) {
	tier.Extended(t)
	t.Parallel()
	s := newSite(t, 1)
	s.up("-f ./lab.yaml --servers pi1")
	s.manageItself()
	var backupsAtRollout []string
	rotate := func(in systems, arguments ...string) (string, error) {
		awaitRollout := func(context.Context, *cli.Env, *cli.Follower, *target.Management, ...target.Reference) error {
			backupsAtRollout = s.backups()
			return nil
		}
		return s.runCommand(func(c *cli.Env) *cobra.Command {
			return certificates.RotateCommand(c, awaitRollout, &rotationBackup{systems: in, env: c})
		}, target.Access{Kubeconfig: s.path("admin.conf")}, arguments...)
	}
	before, identity := s.backups(), "--identity="+s.path("key.txt")
	other, err := age.GenerateHybridIdentity()
	require.NoError(t, err)
	s.write("other.txt", other.String())

	_, err = rotate(systems{directory: t.TempDir()}, identity)
	require.ErrorContains(t, err, "this directory does not have the files")
	_, err = rotate(s.systems(), "--identity="+s.path("other.txt"))
	require.ErrorContains(t, err, "the backup after the rotation would fail")
	require.Zero(t, s.controlPlane().Spec.Rollout.RotateCAsAfter)

	output, err := rotate(s.systems())
	require.NoError(t, err, output)
	assert.Contains(t, output, "Create a new backup after the rollout", "a script without a key")
	require.Nil(t, backupsAtRollout)

	output, err = rotate(s.systems(), identity)
	require.NoError(t, err, output)
	assert.NotContains(t, output, "Create a new backup")
	assert.Equal(t, before, backupsAtRollout)
	require.Len(t, s.backups(), len(before)+1)
	assert.FileExists(t, files.SnapshotBeside(slices.Max(s.backups())))

	s.hosts[0].Remove("/test/snapshot")
	_, err = rotate(s.systems(), identity)
	require.ErrorContains(t, err, "the rotation is complete, but its backup has failed")
}
