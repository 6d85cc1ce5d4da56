//go:build e2e && docker

package e2e

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/client-go/util/cert"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/capk3s/capk3s/hack/checkout"
	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/existinghosts/hostscript"
)

// testK0smotron creates a cluster of the removed flavor ssh with the real provider, follows docs/k0smotron.md, and migrates the cluster
// with a spare host.
func (s *dockerSuite) testK0smotron(t *testing.T) {
	s.startK0smotron(t)
	c, want := s.prepareSite(t, "k0smotron", 3), clusterSpec{Servers: 1, Workers: 1, Version: s.current}
	require.NoError(t, c.site.AddRoute(t.Context()))
	const documented = "192.0.2.11:22 192.0.2.12:22 192.0.2.13:22"
	doc := readSection(t, "k0smotron.md", "Add the hosts")
	c.runAsUser(saveAs("host.yaml", doc.yaml[0])+doc.sh[0], documented, "192.0.2.11:22")
	c.runAsUser(doc.sh[0], "kubectl create", "#", documented, "192.0.2.12:22", "-servers", "-workers")
	template := filepath.Join(checkout.Root(), "test", "e2e", "testdata", "cluster-template-ssh.yaml")
	generate := "CONTROL_PLANE_ENDPOINT_IP=192.0.2.10 CONTROL_PLANE_MAX_SURGE=1 clusterctl generate cluster my-cluster --from " + hostscript.Words(template) +
		" --kubernetes-version " + c.version + " --control-plane-machine-count 1 --worker-machine-count 1 >my-cluster.yaml\n"
	c.createBy(section{sh: []string{generate, "kubectl apply -f my-cluster.yaml\n"}}, "")
	c.awaitSpec(want)
	c.awaitMovable()
	c.mark("kept")

	c.scenario(t, "release without a cleanup", func() {
		// k0smotron copies the pool's address to the RemoteMachine, as it does after a lost reservation.
		worker := c.onlyWorker()
		c.runAsUser(`kubectl patch pooledremotemachine 192.0.2.12-22 --type=merge --patch='{"spec":{"machine":{"address":"192.0.2.11"}}}'
kubectl annotate remotemachine REMOTE example.com/reconcile=now
kubectl wait remotemachine REMOTE --for=jsonpath='{.spec.address}'=192.0.2.11`, "REMOTE", worker.Spec.InfrastructureRef.Name)
		c.releaseWorker("WrongHost")
		assert.Equal(c.t, "active", c.runOn("host-1", "systemctl is-active k3s"))

		// The pool's only host is still reserved.
		c.scale(1, 1)
		c.runAsUser(`until kubectl get remotemachine --selector=cluster.x-k8s.io/deployment-name --output=yaml | grep k0smotron.io/finalizer; do sleep 1; done`)
		c.releaseWorker("NoHost")
		c.followPage("k0smotron.md", "Recover from a failed cleanup", "host-2")
	})
	c.scenario(t, "migration", func() {
		c.addHosts("servers", 1, 3)
		c.addHosts("workers", 2)
		c.awaitHost(1, infrav1.UnknownClaimReason)
		doc := readSection(c.t, "k0smotron.md", "Migrate to existing-hosts")
		c.runAsUser(saveAs("servers.yaml", doc.yaml[0]) + strings.Join(doc.sh, ""))
		c.scale(1, 1)
		c.awaitSpec(want)
		c.awaitHost(1, clusterv1.ReadyReason)
		assert.Equal(c.t, "host-3", c.serverHosts()[0].Name())
		assert.Equal(c.t, []string{"kept"}, c.marks())
	})
}

// releaseWorker deletes the only worker, expects its deletion to be blocked, and follows docs/k0smotron.md.
func (c *siteCluster) releaseWorker(reason string) {
	c.t.Helper()
	name := c.onlyWorker().Name
	c.scale(1, 0)
	c.runAsUser(`kubectl wait machine ` + name + ` --timeout=5m --for=jsonpath='{.status.conditions[?(@.type=="HostReleaseBlocked")].reason}'=` + reason)
	c.followPage("k0smotron.md", "Release a Machine without a cleanup", name)
	c.awaitMachineGone(name)
}

// startK0smotron runs the provider in K0SMOTRON_DIR until the test has deleted its cluster.
func (s *dockerSuite) startK0smotron(t *testing.T) {
	t.Helper()
	at, dir := s.user.At, os.Getenv("K0SMOTRON_DIR")
	if dir == "" {
		lacksInput(t, "K0SMOTRON_DIR is not set")
	}
	s.user.Run(t, "kubectl apply --server-side -f "+filepath.Join(dir, "crds.yaml")+"; kubectl wait --for=condition=Established crd --all")

	// The manager needs a certificate, although no webhook is registered.
	certificates := t.TempDir()
	chain, key, err := cert.GenerateSelfSignedCertKey("k0smotron", nil, nil)
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(filepath.Join(certificates, "tls.crt"), chain, 0o600))
	require.NoError(t, os.WriteFile(filepath.Join(certificates, "tls.key"), key, 0o600))

	// The manager has only its own role, and the role that docs/k0smotron.md adds.
	s.user.Run(t, "kubectl apply -f "+filepath.Join(dir, "rbac.yaml")+"\n"+readSection(t, "k0smotron.md", "Install the provider").sh[0])
	config, err := clientcmd.LoadFromFile(at.Kubeconfig)
	require.NoError(t, err)
	for _, user := range config.AuthInfos {
		user.Impersonate = "system:serviceaccount:k0smotron:k0smotron-controller-manager-infrastructure"
	}
	kubeconfig := filepath.Join(t.TempDir(), "kubeconfig")
	require.NoError(t, clientcmd.WriteToFile(*config, kubeconfig))
	s.runManager(t, kubeconfig, dir, "manager --enable-controller=infrastructure", "k0smotron", "--volume="+certificates+":/tmp/k8s-webhook-server/serving-certs")
}
