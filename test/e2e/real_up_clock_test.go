//go:build e2e && docker

package e2e

import (
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"encoding/pem"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/client-go/util/cert"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

const (
	wrongClockHeading = "Renew certificates that are not yet valid"
	wrongClockAnchor  = "up-troubleshooting.md#renew-certificates-that-are-not-yet-valid"

	inOperatorsNamespace = " --namespace capi-k3s-control-plane-system"
)

// testUpAfterWrongClock follows the manual after a server has run with a clock that was 370 days ahead. Containers share the computer's
// clock, so the test itself gives that date to the certificates that K3s, cert-manager and the operator would have renewed.
func (s *dockerSuite) testUpAfterWrongClock(t *testing.T) {
	c := &runbookCluster{upCluster: s.prepareUp(t, 1), want: clusterSpec{Servers: 1, Version: s.previous}}
	const up = "clusterctl k3s up lab --servers pi1"
	doc := steps(t, "up-troubleshooting.md", wrongClockHeading)
	c.scenario(t, "creation", func() {
		c.writeManifest(up, "", "")
		c.run(up + " -f lab.yaml")
		c.attach()
		c.mark("kept")
	})
	machines := c.machineUIDs()
	c.scenario(t, "up names the certificates of K3s", func() {
		c.postdateCluster()
		c.runOn("host-1", "systemctl start --no-block k3s")
		assert.Regexp(c.t, "certificates on pi1 are not yet valid.*"+wrongClockAnchor, c.run("! clusterctl k3s up lab"))
	})
	c.scenario(t, "up names the certificates of cert-manager", func() {
		c.runOn("host-1", doc[0])
		c.reboot("host-1")
		c.follow(doc[1] + "kubectl scale deployments --all --replicas=1" + inOperatorsNamespace)
		assert.Regexp(c.t, "the Certificate .* is not yet valid.*"+wrongClockAnchor, c.run("! "+up))
	})
	c.scenario(t, "the cluster works again", func() {
		c.follow(doc[2])
		assert.Contains(c.t, c.follow(doc[3]), clusterIsReady)
		c.reconnect()
		c.awaitSpec(c.want)
		c.follow("kubectl annotate clusters,kthreescontrolplanes --all --namespace $NAMESPACE example.com/webhooks=work\n" +
			"kubectl get secret lab-kubeconfig --namespace $NAMESPACE --output=jsonpath={.data.value} | base64 -d >operator.kubeconfig\n" +
			"kubectl --kubeconfig operator.kubeconfig get nodes")
		assert.Equal(c.t, machines, c.machineUIDs())
		assert.Equal(c.t, []string{"kept"}, c.marks())
	})
	c.scenario(t, "a repair waits for an APIService", c.repairBesideUnavailableAPI)
}

// postdateCluster replaces the certificates in the Secrets, stops K3s, and replaces those in its files.
func (c *runbookCluster) postdateCluster() {
	ctx, server := c.t.Context(), &c.servers()[0]
	authorities, host := c.authoritiesOf(server), c.hostOf(server)
	change := func(secret *corev1.Secret, edit func(data map[string][]byte)) {
		require.NoError(c.t, c.at.Client.Get(ctx, client.ObjectKeyFromObject(secret), secret))
		edit(secret.Data)
		require.NoError(c.t, c.at.Client.Update(ctx, secret))
	}
	postdateSelfSigned := func(data map[string][]byte) {
		own, err := tls.X509KeyPair(data[corev1.TLSCertKey], data[corev1.TLSPrivateKeyKey])
		require.NoError(c.t, err)
		data[corev1.TLSCertKey] = postdate(c.t, data[corev1.TLSCertKey], []tls.Certificate{own})
		data["ca.crt"] = data[corev1.TLSCertKey]
	}
	// The operator would renew its kubeconfig at once, because its clock is correct.
	c.follow("kubectl scale deployments --all --replicas=0" + inOperatorsNamespace + "; kubectl delete pods --all" + inOperatorsNamespace)

	const certificates = "kubectl get certificates --all-namespaces --selector=" + clusterv1.ProviderNameLabel
	for key := range strings.FieldsSeq(c.follow(certificates + ` --output=jsonpath='{range .items[*]}{.metadata.namespace}/{.spec.secretName} {end}'`)) {
		namespace, name, _ := strings.Cut(key, "/")
		change(&corev1.Secret{Namespace: namespace, Name: name}, postdateSelfSigned)
	}
	c.follow("while " + certificates + " --output=jsonpath={..status.notBefore} | grep -q $(date -u +%Y)-; do sleep 1; done")
	change(&corev1.Secret{Namespace: "cert-manager", Name: "cert-manager-webhook-ca"}, postdateSelfSigned)
	change(&corev1.Secret{Namespace: c.namespace, Name: "lab-kubeconfig"}, func(data map[string][]byte) {
		config, err := clientcmd.Load(data["value"])
		require.NoError(c.t, err)
		for _, user := range config.AuthInfos {
			user.ClientCertificateData = postdate(c.t, user.ClientCertificateData, authorities)
		}
		data["value"], err = clientcmd.Write(*config)
		require.NoError(c.t, err)
	})
	serving := &corev1.Secret{Namespace: "kube-system", Name: "k3s-serving"}
	change(serving, func(data map[string][]byte) {
		data[corev1.TLSCertKey] = postdate(c.t, data[corev1.TLSCertKey], authorities)
		// K3s compares only this annotation to detect a change.
		serving.Annotations["listener.cattle.io/fingerprint"] = "SHA1=POSTDATED"
	})

	c.runOn("host-1", "systemctl stop k3s")
	cached, err := json.Marshal(serving)
	require.NoError(c.t, err)
	require.NoError(c.t, os.WriteFile(host.Path(serverTLSDir+"/dynamic-cert.json"), cached, 0o600))
	for _, pattern := range []string{"*.crt", "etcd/*.crt", "kube-*/*.crt", "../../agent/*.crt"} {
		paths, err := filepath.Glob(filepath.Join(host.Path(serverTLSDir), pattern))
		require.NoError(c.t, err)
		for _, path := range paths {
			content, err := os.ReadFile(path)
			require.NoError(c.t, err)
			if chain, err := cert.ParseCertsPEM(content); err == nil && !chain[0].IsCA {
				require.NoError(c.t, os.WriteFile(path, postdate(c.t, content, authorities), 0o600))
			}
		}
	}
}

// postdate signs the first certificate of a bundle again, with dates that are 370 days later. One of the issuers must have signed it.
func postdate(t testing.TB, bundle []byte, issuers []tls.Certificate) []byte {
	t.Helper()
	first, rest := pem.Decode(bundle)
	require.NotNil(t, first)
	leaf, err := x509.ParseCertificate(first.Bytes)
	require.NoError(t, err)
	i := slices.IndexFunc(issuers, func(issuer tls.Certificate) bool {
		return issuer.Leaf.CheckSignature(leaf.SignatureAlgorithm, leaf.RawTBSCertificate, leaf.Signature) == nil
	})
	require.NotEqual(t, -1, i, "the issuer of %s is unknown", leaf.Subject)
	const ahead = 370 * 24 * time.Hour
	leaf.NotBefore = leaf.NotBefore.Add(ahead)
	leaf.NotAfter = leaf.NotAfter.Add(ahead)
	first.Bytes, err = x509.CreateCertificate(rand.Reader, leaf, issuers[i].Leaf, leaf.PublicKey, issuers[i].PrivateKey)
	require.NoError(t, err)
	return append(pem.EncodeToMemory(first), rest...)
}

// repairBesideUnavailableAPI follows the command's advice for an APIService whose Service has no Pod.
func (c *runbookCluster) repairBesideUnavailableAPI() {
	const api = `apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata: {name: v1beta1.metrics.k8s.io}
spec: {group: metrics.k8s.io, version: v1beta1, groupPriorityMinimum: 100, versionPriority: 100, service: {namespace: kube-system, name: metrics-server}}
`
	output := c.follow(saveAs("api.yaml", api) + `kubectl apply -f api.yaml
kubectl delete deployments --all --namespace capi-k3s-bootstrap-system
: >up.out; clusterctl k3s up lab --servers pi1 >up.out 2>&1 &
until grep -q "delete apiservice" up.out; do kill -0 $! || { cat up.out; exit 1; }; sleep 1; done
sed -n 's/.*If you do not need that API, run: //p' up.out | head -n 1 | sh -e
wait $! || true; cat up.out`)
	assert.Regexp(c.t, "(?s)APIServices: v1beta1.metrics.k8s.io is not available.*Reinstalling bootstrap-k3s.*"+clusterIsReady, output)
}
