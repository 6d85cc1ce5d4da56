package plugin_test

import (
	"bytes"
	"context"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/capk3s/capk3s/plugin"
	"github.com/capk3s/capk3s/test/envtest"
)

func TestErrors_StateCauseAndAction(t *testing.T) {
	f := newFixture(t)
	kubeadm := envtest.Cluster(f.cluster.Namespace, "kubeadm", func(c *clusterv1.Cluster) {
		c.Spec.ControlPlaneRef.Kind = "KubeadmControlPlane"
	})
	orphan := envtest.ControlPlane(envtest.Cluster(f.cluster.Namespace, "orphan"))
	env.Create(t, kubeadm, orphan, envtest.Cluster(f.cluster.Namespace, "half"))
	cases := map[string]struct {
		args []string
		says []string
	}{
		"unknown Cluster":       {[]string{"status", "nobody"}, []string{"there is no Cluster nobody in namespace " + f.cluster.Namespace, "-n"}},
		"unknown control plane": {[]string{"status", "k3cp/nobody"}, []string{"there is no KThreesControlPlane nobody", "-n"}},
		"other control plane":   {[]string{"status", "kubeadm"}, []string{"Cluster " + f.cluster.Namespace + "/kubeadm", "KubeadmControlPlane"}},
		"half a cluster":        {[]string{"status", "half"}, []string{"KThreesControlPlane half-control-plane does not exist", "backup --restore"}},
		"token of nobody":       {[]string{"token", "verify", "nobody"}, []string{"there is no Cluster nobody in namespace " + f.cluster.Namespace, "-n"}},
		"other kind's token":    {[]string{"token", "verify", "kubeadm"}, []string{"Cluster " + f.cluster.Namespace + "/kubeadm", "KubeadmControlPlane"}},
		"no Cluster": {
			[]string{"status", "k3cp/orphan-control-plane"},
			[]string{"orphan-control-plane is not owned by a Cluster", "spec.controlPlaneRef"},
		},
		"a MachineDeployment":   {[]string{"status", "machinedeployment/w"}, []string{"is not a control plane", "rollout commands"}},
		"the Cluster's name":    {[]string{"rollout", "restart", "k3cp/c"}, []string{"use kthreescontrolplane/c-control-plane"}},
		"only a kind":           {[]string{"rollout", "restart", "md"}, []string{"machinedeployment/NAME"}},
		"no object":             {[]string{"rollout", "status"}, []string{"kthreescontrolplane/NAME"}},
		"status of nobody":      {[]string{"rollout", "status", "md/nobody"}, []string{"there is no MachineDeployment nobody"}},
		"no label matches":      {[]string{"rollout", "pause", "md", "-l", "a=b"}, []string{"no md", "a=b"}},
		"a name and labels":     {[]string{"upgrade", "c", "-l", "a=b", "--version", newer}, []string{"cannot be combined"}},
		"mistyped command":      {[]string{"stats", "c"}, []string{"use status"}},
		"unknown kind":          {[]string{"status", "pod/x"}, []string{`unknown kind "pod"`, "cluster/NAME"}},
		"no name in it":         {[]string{"status", "cluster/"}, []string{`"cluster/" is not a valid name`}},
		"no name":               {[]string{"status"}, []string{"expected exactly one"}},
		"a name and a backup":   {[]string{"backup", "c", "--restore", "c.age"}, []string{"--selector: remove c"}},
		"a name and --all":      {[]string{"restore", "c", "--all"}, []string{"--selector: remove c"}},
		"two names":             {[]string{"status", "a", "b"}, []string{"expected exactly one", "got 2"}},
		"unknown output":        {[]string{"status", "c", "-o", "yaml"}, []string{`"yaml"`, "-o json"}},
		"unknown command":       {[]string{"rollout", "undo", "c"}, []string{`"undo"`, "--help"}},
		"upgrade of all":        {[]string{"upgrade", "--version", newer}, []string{"--selector is missing", "env=staging"}},
		"upgrade of nobody":     {[]string{"upgrade", "-l", "a=b", "--version", newer}, []string{"no Cluster", "a=b", "-A"}},
		"upgrade to no release": {[]string{"upgrade", "-l", "a=b", "--version", "1.36"}, []string{`"1.36"`, "v1.36.5+k3s1"}},
		"timeout without wait":  {[]string{"rollout", "restart", "c", "--timeout", "1m"}, []string{"add --wait"}},
		"negative timeout":      {[]string{"restore", "c", "--timeout", "-1m"}, []string{"--timeout is negative"}},
		"dry run of a backup":   {[]string{"backup", "c", "--dry-run"}, []string{"only to --restore"}},
		"dry run of a list":     {[]string{"snapshots", "c", "--dry-run"}, []string{"add --save"}},
		"unknown context":       {[]string{"status", "c", "--kubeconfig-context", "nowhere"}, []string{"nowhere", "--kubeconfig-context"}},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			r := f.run(t, tc.args...)
			assert.Equal(t, 2, r.code)
			assert.Empty(t, r.out)
			for _, text := range tc.says {
				assert.Contains(t, r.err, text)
			}
		})
	}
}

func TestErrors_NameTheHostIfItIsNotAManagementCluster(t *testing.T) {
	// The fake API server has no Cluster API resources.
	kubeconfig := filepath.Join(t.TempDir(), "kubeconfig")
	require.NoError(t, os.WriteFile(kubeconfig, bareKubeconfig(t), 0o600))
	var out, errOut bytes.Buffer
	code := plugin.Run(context.Background(), []string{"status", "c", "--kubeconfig", kubeconfig}, &out, &errOut)
	assert.Equal(t, 2, code)
	assert.Contains(t, errOut.String(), "is not a management cluster for K3s")
	assert.Contains(t, errOut.String(), "clusterctl init")
	assert.Contains(t, errOut.String(), "clusterctl upgrade apply")
}
