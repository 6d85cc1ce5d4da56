package plugin_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/test/envtest"
	"github.com/capk3s/capk3s/test/programs"
	"github.com/capk3s/capk3s/test/tier"
)

// The commands of docs/backup.md run with the real clusterctl and age-keygen.
func TestBackup_DocumentedScheduleRunsTwiceAndRestoresTheNewest(t *testing.T) {
	tier.Extended(t)
	t.Parallel()
	b, _ := newRunningBackupFixture(t)
	b.own = []client.Object{b.cluster, b.controlPlane, envtest.Secret(b.cluster, "credentials", map[string]string{"key": "first"})}
	env.Create(t, b.own[2])
	page, err := os.ReadFile("../docs/backup.md")
	require.NoError(t, err)
	_, section, _ := strings.Cut(string(page), "## Schedule backups\n")
	blocks := regexp.MustCompile("(?s)```(?:sh|text)\n(.+?)```").FindAllStringSubmatch(section, 4)
	require.Len(t, blocks, 4)
	generateKeys, script, crontab, restore := blocks[0][1], blocks[1][1], blocks[2][1], blocks[3][1]
	_, job, found := strings.Cut(crontab, "* * * ")
	require.True(t, found)
	require.NotContains(t, job, "%", "cron would end the command there")

	directory, path := t.TempDir(), os.Getenv("PATH")
	for _, program := range []string{
		programs.Require(t, "clusterctl"),
		programs.Build(t, "clusterctl-k3s", "../pkg/plugin/cmd/clusterctl-k3s"),
		programs.Build(t, "age-keygen", "filippo.io/age/cmd/age-keygen"),
	} {
		path = filepath.Dir(program) + ":" + path
	}
	local := strings.NewReplacer("/srv/k3s-backups", directory, "management.kubeconfig", b.kubeconfig, "backup my-cluster", "backup c -n "+b.cluster.Namespace)
	shell := func(commands string) {
		cmd := exec.Command("sh", "-ec", local.Replace(commands))
		cmd.Dir = directory
		cmd.Env = []string{"PATH=" + path, "HOME=" + directory, "CLUSTERCTL_DISABLE_VERSIONCHECK=true"}
		out, err := cmd.CombinedOutput()
		require.NoError(t, err, "%s\n%s", commands, out)
	}
	shell(generateKeys)
	require.NoError(t, os.WriteFile(filepath.Join(directory, "backup.sh"), []byte(local.Replace(script)), 0o600))

	shell(job)
	firstRun := time.Now().Unix()
	b.change(t, "credentials", func(secret *corev1.Secret) { secret.Data["key"] = []byte("changed") })
	require.Eventually(t, func() bool { return time.Now().Unix() > firstRun }, time.Minute, 10*time.Millisecond, "the file names have seconds")
	shell(job)
	files, err := os.ReadDir(filepath.Join(directory, "backups"))
	require.NoError(t, err)
	assert.Len(t, files, 4, "two backups and their snapshots")

	b.lose(t)
	shell("KUBECONFIG=management.kubeconfig " + strings.TrimSpace(restore) + " --yes")
	restored := envtest.Secret(b.cluster, "credentials", nil)
	env.Refresh(t, restored)
	assert.Equal(t, "changed", string(restored.Data["key"]))
	env.Refresh(t, b.controlPlane)
}
