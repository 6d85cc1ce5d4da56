//go:build e2e && docker

package e2e

import (
	"context"
	"crypto/ed25519"
	"encoding/pem"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/crypto/ssh"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/client-go/util/cert"

	"github.com/capk3s/capk3s/test/environment"
	"github.com/capk3s/capk3s/test/remotemachine"
)

// documentedHosts are the addresses in docs/ssh.md.
const documentedHosts = "192.0.2.11:22 192.0.2.12:22 192.0.2.13:22"

// siteCluster is a cluster on existing hosts.
type siteCluster struct {
	*dockerCluster
	site *environment.Site
	// key is the private SSH key, and pristine lists the files of an unused host.
	key, pristine string
	hasKeySecret  bool
}

func (s *dockerSuite) prepareSite(t *testing.T, name string, hosts int) *siteCluster {
	t.Helper()
	public, private, err := ed25519.GenerateKey(nil)
	require.NoError(t, err)
	key, err := ssh.MarshalPrivateKey(private, "")
	require.NoError(t, err)
	authorized, err := ssh.NewPublicKey(public)
	require.NoError(t, err)
	site, err := s.engine.StartSite(t.Context(), hosts, string(ssh.MarshalAuthorizedKey(authorized)))
	t.Cleanup(func() { assert.NoError(t, site.Stop()) })
	require.NoError(t, err)
	s.startRemoteMachines(t, "e2e-"+name)

	c := &siteCluster{dockerCluster: s.prepare(t, name), site: site, key: string(pem.EncodeToMemory(key))}
	c.containerOf, c.pristine = map[string]string{}, c.inventory("host-1")
	for n := 1; n <= hosts; n++ {
		for _, address := range []string{"192.0.2.1%d:22", environment.BastionAddress + ":220%d"} {
			c.containerOf["remote-machine://"+fmt.Sprintf(address, n)] = fmt.Sprint("host-", n)
		}
	}
	return c
}

// startRemoteMachines runs the k0smotron in K0SMOTRON_DIR, or else the stand-in, until the test has deleted its cluster.
func (s *dockerSuite) startRemoteMachines(t *testing.T, namespace string) {
	t.Helper()
	at, dir, crds := s.user.At, os.Getenv("K0SMOTRON_DIR"), remotemachine.CRDs()
	var err error
	if dir != "" {
		crds, err = os.ReadFile(filepath.Join(dir, "crds.yaml"))
		require.NoError(t, err)
	}
	require.NoError(t, at.Apply(t.Context(), crds))
	s.user.Run(t, "kubectl wait --for=condition=Established crd --all")
	if dir == "" {
		log, err := os.OpenFile(s.engine.MachineLog("k0smotron"), os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o600)
		require.NoError(t, err)
		t.Cleanup(func() { assert.NoError(t, log.Close()) })
		ctx, cancel := context.WithCancel(context.Background())
		t.Cleanup(cancel)
		go remotemachine.Run(ctx, at, namespace, log)
		return
	}
	// The manager needs a certificate, although no webhook is registered.
	certificates := t.TempDir()
	chain, key, err := cert.GenerateSelfSignedCertKey("k0smotron", nil, nil)
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(filepath.Join(certificates, "tls.crt"), chain, 0o600))
	require.NoError(t, os.WriteFile(filepath.Join(certificates, "tls.key"), key, 0o600))

	// The manager has only its own role, and the role that docs/ssh.md adds.
	s.user.Run(t, "kubectl apply -f "+filepath.Join(dir, "rbac.yaml")+"\n"+readSection(t, "ssh.md", "Install the provider").sh[0])
	config, err := clientcmd.LoadFromFile(at.Kubeconfig)
	require.NoError(t, err)
	for _, user := range config.AuthInfos {
		user.Impersonate = "system:serviceaccount:k0smotron:k0smotron-controller-manager-infrastructure"
	}
	kubeconfig := filepath.Join(t.TempDir(), "kubeconfig")
	require.NoError(t, clientcmd.WriteToFile(*config, kubeconfig))
	s.runManager(t, kubeconfig, dir, "manager --enable-controller=infrastructure", "k0smotron", "--volume="+certificates+":/tmp/k8s-webhook-server/serving-certs")
}

// addHosts adds hosts to the pool "servers" or "workers", as docs/ssh.md describes.
func (c *siteCluster) addHosts(pool, addresses string) {
	c.t.Helper()
	doc := readSection(c.t, "ssh.md", "Add the hosts")
	commands := doc.sh[0]
	if c.hasKeySecret {
		_, commands, _ = strings.Cut(commands, "\n")
	}
	c.hasKeySecret = true
	c.runAsUser(saveAs("id_ed25519", c.key)+saveAs("host.yaml", doc.yaml[0])+commands, documentedHosts, addresses, "-servers", "-"+pool)
}

// createFromPage creates the cluster as docs/ssh.md describes. patch is merged into the control plane, as the user's edit of the file.
func (c *siteCluster) createFromPage(patch string, replacements ...string) {
	c.t.Helper()
	doc := readSection(c.t, "ssh.md", "Create the cluster")
	kustomization := fmt.Sprintf("resources: [my-cluster.yaml]\npatches: [{target: {kind: KThreesControlPlane}, patch: %q}]\n", "kind: Any\nmetadata: {name: any}\n"+patch)
	c.runAsUser("export KUBE_VIP_IMAGE="+environment.VirtualIPImage+"\n"+doc.sh[0]+
		saveAs("kustomization.yaml", kustomization)+"kubectl kustomize -o my-cluster.yaml\n"+doc.sh[1], append(replacements, "v1.36.3+k3s1", c.version)...)
}

// inventory lists the files, the additional addresses and the containers of a host. It omits sockets, and the files of systemd and logins.
func (c *siteCluster) inventory(host string) string {
	c.t.Helper()
	return c.runOn(host, `find /etc /usr/local /var /run /root /tmp ! -type d ! -type s | grep -Ev '^/(run|var/lib)/systemd/|^/run/motd|/log/journal/' | sort
ip -o -4 address | grep -v 'eth0.*/24 '; pgrep -l 'k3s|containerd' || true`)
}

func (c *siteCluster) requirePristine(hosts ...string) {
	c.t.Helper()
	for _, host := range hosts {
		assert.Empty(c.t, sets.List(sets.New(strings.Fields(c.inventory(host))...).SymmetricDifference(sets.New(strings.Fields(c.pristine)...))), host)
	}
}

// awaitRefusal waits until the provider's log shows that a host was refused for the given cause.
func (c *siteCluster) awaitRefusal(cause string) {
	c.t.Helper()
	c.eventually("the refusal of the host", func(context.Context) error {
		log, err := os.ReadFile(c.engine.MachineLog("k0smotron"))
		if err == nil && !strings.Contains(string(log), "the host is refused, because "+cause) {
			return fmt.Errorf("the provider's log does not say that %s", cause)
		}
		return err
	})
}
