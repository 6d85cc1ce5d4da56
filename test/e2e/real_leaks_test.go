//go:build e2e && docker

package e2e

import (
	"context"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	authenticationv1 "k8s.io/api/authentication/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	capicerts "sigs.k8s.io/cluster-api/util/certs"
	"sigs.k8s.io/cluster-api/util/kubeconfig"

	"github.com/capk3s/capk3s/hack/checkout"
	"github.com/capk3s/capk3s/pkg/k3s"
)

const (
	leaksPage         = "leaked-credentials.md"
	workerCertificate = "A worker's certificate"
)

// leakedCredentials maps each row of the page's table to a function that reports whether the cluster accepts that credential.
type leakedCredentials map[string]func() bool

// copyCredentials copies the current credentials of the cluster and of a worker.
func (c *dockerCluster) copyCredentials(worker *clusterv1.Machine) leakedCredentials {
	c.t.Helper()
	tokens, admin, clientCA := c.tokens(), c.workload.Config, c.secret(c.name+"-cca").Data
	withCertificate := func(certificate, key []byte) func() bool {
		// The CA's certificate is public, so a holder can always present the whole chain.
		chain := slices.Concat(certificate, []byte("\n"), clientCA[corev1.TLSCertKey])
		return c.authenticates(&rest.Config{Host: admin.Host, CAData: admin.CAData, CertData: chain, KeyData: key})
	}
	fromWorker := func(file string) []byte { return []byte(c.onHost(worker, "cat", "/var/lib/rancher/k3s/agent/"+file)) }

	caCertificate, err := capicerts.DecodeCertPEM(clientCA[corev1.TLSCertKey])
	require.NoError(c.t, err)
	caKey, err := capicerts.DecodePrivateKeyPEM(clientCA[corev1.TLSPrivateKeyKey])
	require.NoError(c.t, err)
	config, err := kubeconfig.New("signed", admin.Host, caCertificate, caKey)
	require.NoError(c.t, err)
	signed := config.AuthInfos["signed-admin"]

	return leakedCredentials{
		"The server token": c.acceptsToken(k3s.ServerUser, tokens.Server),
		"The agent token":  c.acceptsToken(k3s.NodeUser, tokens.Agent),
		workerCertificate:  withCertificate(fromWorker("client-kubelet.crt"), fromWorker("client-kubelet.key")),
		"A kubeconfig":     withCertificate(admin.CertData, admin.KeyData),
		"A certificate signed with the client CA's key": withCertificate(signed.ClientCertificateData, signed.ClientKeyData),
		"A service account token": c.authenticates(&rest.Config{
			Host: admin.Host, CAData: admin.CAData, BearerToken: c.inWorkload("create token default --duration=2h"),
		}),
	}
}

func (c *dockerCluster) authenticates(config *rest.Config) func() bool {
	return func() bool {
		// A dial function gives the client its own transport, so that no earlier connection is used again.
		config.Dial = (&net.Dialer{}).DialContext
		clientset, err := kubernetes.NewForConfig(config)
		require.NoError(c.t, err)
		_, err = clientset.AuthenticationV1().SelfSubjectReviews().Create(c.t.Context(), &authenticationv1.SelfSubjectReview{}, metav1.CreateOptions{})
		if !apierrors.IsUnauthorized(err) {
			require.NoError(c.t, err)
		}
		return err == nil
	}
}

func (c *dockerCluster) acceptsToken(user, password string) func() bool {
	return func() (accepted bool) {
		require.NoError(c.t, c.onServer(c.t.Context(), c.serverHosts()[0].Address(), func(s *k3s.Supervisor) (err error) {
			accepted, err = s.AcceptsToken(c.t.Context(), user, password)
			return err
		}))
		return accepted
	}
}

// requireRevokes runs a procedure, and checks that it revokes exactly the credentials that a column of the page's table lists. It
// returns the credentials from before the procedure.
func (c *dockerCluster) requireRevokes(column string, procedure func()) leakedCredentials {
	c.t.Helper()
	leaked := c.copyCredentials(c.firstWorker())
	for name, works := range leaked {
		require.True(c.t, works(), "%s, before the procedure", name)
	}
	procedure()
	results := map[string]bool{}
	for name, works := range leaked {
		results[name] = works()
	}
	assert.Equal(c.t, c.documentedResults(column), results, column)
	return leaked
}

// documentedResults returns whether each credential works, according to the column whose heading begins with the given text.
func (c *dockerCluster) documentedResults(column string) map[string]bool {
	page, err := os.ReadFile(filepath.Join(checkout.Root(), "docs", leaksPage))
	require.NoError(c.t, err)
	results, index := map[string]bool{}, -1
	for line := range strings.Lines(string(page)) {
		if pastTable := index >= 0 && !strings.HasPrefix(line, "|"); pastTable {
			break
		}
		cells := strings.Split(strings.Trim(line, "| \n"), " | ")
		if index < 0 {
			index = slices.IndexFunc(cells, func(cell string) bool { return strings.HasPrefix(cell, column) })
		} else if len(cells) > index {
			results[cells[0]] = cells[index] == "**works**"
		}
	}
	return results
}

// requireWorkerExpelled deletes a worker, whose certificate must stay valid until the client CA is replaced.
func (c *dockerCluster) requireWorkerExpelled(want clusterSpec) leakedCredentials {
	c.t.Helper()
	worker := c.firstWorker()
	authenticates := c.copyCredentials(worker)[workerCertificate]
	require.NoError(c.t, c.at.Client.Delete(c.t.Context(), worker))
	c.awaitMachineGone(worker.Name)
	c.awaitSpec(want)
	require.True(c.t, authenticates(), "the certificate of a deleted Node")

	servers := c.serverNames()
	leaked := c.requireRevokes("after a new client CA", func() {
		output := c.followPage(leaksPage, "Replace the client CA", servers[0])
		assert.Contains(c.t, output, "certificates saved to datastore")
		assert.Contains(c.t, output, "successfully rolled out")
		c.reconnect()
		c.awaitSpec(want)
	})
	assert.False(c.t, authenticates())
	assert.Equal(c.t, servers, c.serverNames())
	assert.Regexp(c.t, servers[0]+" +"+servers[0], c.followPage(leaksPage, "Expel a worker", servers[0]))
	return leaked
}

func (c *dockerCluster) firstWorker() *clusterv1.Machine {
	return getNamed(c.cluster, c.workerNames()[0], &clusterv1.Machine{})
}

// awaitClientCARotatable waits until a rotation would include the client CA, and returns its bundle. The operator assumes that a CA
// was created five minutes after the beginning of its validity.
func (c *dockerCluster) awaitClientCARotatable() []byte {
	c.t.Helper()
	bundle := c.secret(c.name + "-cca").Data[corev1.TLSCertKey]
	certificate, err := capicerts.DecodeCertPEM(bundle)
	require.NoError(c.t, err)
	c.eventually("a client CA that is old enough", func(context.Context) error {
		if age := time.Since(certificate.NotBefore); age < 5*time.Minute+time.Second {
			return fmt.Errorf("its age is %s", age)
		}
		return nil
	})
	return bundle
}
