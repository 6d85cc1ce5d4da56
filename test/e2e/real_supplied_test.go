//go:build e2e && docker

package e2e

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/test/environment"
)

const externalSecretsVariable = "EXTERNAL_SECRETS_DIR"

// suppliers has a CA issuer whose root signs all CAs, and a store with the tokens.
const suppliers = `apiVersion: cert-manager.io/v1
kind: Issuer
metadata: {name: self-signed}
spec: {selfSigned: {}}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata: {name: company}
spec: {secretName: company, commonName: company, isCA: true, duration: 175200h, issuerRef: {name: self-signed}}
---
apiVersion: cert-manager.io/v1
kind: Issuer
metadata: {name: my-issuer}
spec: {ca: {secretName: company}}
---
apiVersion: external-secrets.io/v1
kind: SecretStore
metadata: {name: my-store}
spec:
  provider:
    fake:
      data:
      - {key: my-cluster/server-token, value: 5f1d0c7a9e3b48d2a6c4e8f0b1d3957c}
      - {key: my-cluster/agent-token, value: 0e7b3a9c5d1f42e8b6a4c2d0f9e7135b}
`

var suppliedPurposes = []string{"ca", "cca", "etcd", "etcd-peer", "proxy", "sa"}

// testSuppliedKeys lets the real cert-manager and External Secrets write a cluster's Secrets after the operator has seen the cluster.
func (s *dockerSuite) testSuppliedKeys(t *testing.T) {
	if os.Getenv(environment.CertManagerVariable) == "" || os.Getenv(externalSecretsVariable) == "" {
		lacksInput(t, environment.CertManagerVariable+" or "+externalSecretsVariable+" is not set")
	}
	crds := filepath.Join(os.Getenv(externalSecretsVariable), "crds.yaml")
	s.user.Run(t, "kubectl apply --server-side -f "+crds+"; kubectl wait --for=condition=Established crd --all")
	t.Run("declared", s.testDeclaredKeys)
	t.Run("late", s.testLateKeys)
}

func (s *dockerSuite) testDeclaredKeys(t *testing.T) {
	c, want := s.prepareSuppliers(t, "declared"), clusterSpec{Servers: 1, Workers: 1, Version: s.current}
	c.applyTemplate("docker", want, edit{"KThreesControlPlane", "{suppliedSecrets: [Token, CertificateAuthorities]}"})
	c.awaitReason(controlplanev1.TokenAvailableCondition, controlplanev1.WaitingForSuppliedSecretReason)
	c.awaitReason(controlplanev1.CertificatesAvailableCondition, controlplanev1.WaitingForSuppliedSecretReason)
	assert.NotContains(t, c.runAsUser("kubectl get secrets --output=name"), "secret/"+c.name+"-")

	c.applySuppliedSecrets()
	c.awaitSpec(want)
	assert.Equal(t, corev1.SecretTypeTLS, c.secret(c.name+"-ca").Type)
	assert.Equal(t, corev1.SecretTypeOpaque, c.tokenSecret().Type)
	assert.Equal(t, "ExternalSecret", metav1.GetControllerOf(c.tokenSecret()).Kind)
	onServer := c.runOn(c.serverNames()[0], "cat /var/lib/rancher/k3s/server/tls/server-ca.crt")
	assert.Equal(t, string(c.secret(c.name + "-ca").Data[corev1.TLSCertKey]), onServer+"\n")
	c.clusterctl("token", "verify", c.name)
	assert.True(t, conditions.IsTrue(c.controlPlane(), controlplanev1.CertificatesIsolatedCondition))

	c.scenario(t, "both tools replace their keys", func() {
		c.runAsUser(`kubectl delete secrets my-cluster-ca my-cluster-cca
kubectl patch secretstore my-store --type=json --patch='[{"op":"replace","path":"/spec/provider/fake/data/0/value","value":"9c2e4a6b8d0f41e3a5c7b9d1f3e5079a"}]'
kubectl annotate externalsecret my-cluster-token force-sync=now`)
		want.Servers, want.Workers = 3, 2
		c.requireGrowsWithPreviousKeys(want)
	})
}

func (s *dockerSuite) testLateKeys(t *testing.T) {
	c, want := s.prepareSuppliers(t, "late"), clusterSpec{Servers: 1, Workers: 1, Version: s.current}
	c.applyTemplate("docker", want)
	c.runAsUser(`until kubectl get secrets --selector=bootstrap.cluster.x-k8s.io/k3s-data --output=name | grep -q .; do sleep 0.2; done`)
	generated := map[string]map[string][]byte{c.name + "-token": c.tokenSecret().Data}
	var names []string
	for _, purpose := range suppliedPurposes {
		name := c.name + "-" + purpose
		names = append(names, name)
		generated[name] = c.secret(name).Data
	}
	c.applySuppliedSecrets()
	// External Secrets leaves a Secret that has a different controller alone, but kubectl does not.
	c.runAsUser(`kubectl patch secret my-cluster-token --patch='{"stringData":{"value":"7a5c3e1b9d0f48c6a4e2b0d8f6c4e213"}}'`)
	c.requireGrowsWithPreviousKeys(want)

	c.runAsUser("kubectl delete certificates,externalsecrets --all")
	c.followPage("certificates.md", "Secrets that differ from the servers", "", "secret my-cluster-ca", "secret "+strings.Join(names, " "))
	c.followPage("join-token.md", "A token that the servers reject", "")
	c.awaitSpec(want)
	c.requireConsistent(generated)
}

// requireGrowsWithPreviousKeys checks that Machines join, and that the cluster is available, while the Secrets have the wrong keys.
func (c *dockerCluster) requireGrowsWithPreviousKeys(want clusterSpec) {
	c.t.Helper()
	c.awaitReason(controlplanev1.CertificatesAvailableCondition, controlplanev1.CertificatesMismatchReason)
	c.awaitReason(controlplanev1.TokenAvailableCondition, controlplanev1.TokenDriftedReason)
	c.scale(int32(want.Servers), int32(want.Workers))
	c.runAsUser(`timeout 600 sh -c 'until [ $(kubectl get machines --no-headers | grep -c Running) = COUNT ]; do sleep 1; done'
kubectl wait machines --all --for=condition=Ready --timeout=5m
kubectl wait cluster my-cluster --for=condition=Available --timeout=5m`, "COUNT", toJSON(c.t, want.Servers+want.Workers))
	controlPlane := c.controlPlane()
	require.True(c.t, conditions.IsTrue(controlPlane, clusterv1.AvailableCondition), summary(controlPlane))
	assert.Contains(c.t, conditions.GetMessage(controlPlane, controlplanev1.CertificatesAvailableCondition), c.name+"-ca-copy")
	assert.Contains(c.t, conditions.GetMessage(controlPlane, controlplanev1.TokenAvailableCondition), c.name+"-snapshot-tokens")
	c.t.Log(summary(controlPlane))
}

// prepareSuppliers runs both controllers for the namespace of a new cluster.
func (s *dockerSuite) prepareSuppliers(t *testing.T, name string) *dockerCluster {
	t.Helper()
	c := s.prepare(t, name)
	s.runManager(t, c.at.Kubeconfig, os.Getenv(environment.CertManagerVariable),
		"controller --kubeconfig=/kubeconfig --leader-elect=false --namespace="+c.namespace, "cert-manager-"+name, "--init=false")
	s.runManager(t, c.at.Kubeconfig, os.Getenv(externalSecretsVariable), "external-secrets --namespace="+c.namespace, "external-secrets-"+name, "--init=false")
	c.runAsUser(saveAs("suppliers.yaml", suppliers) + `kubectl apply -f suppliers.yaml
kubectl wait issuer/my-issuer secretstore/my-store --for=condition=Ready --timeout=3m`)
	return c
}

// applySuppliedSecrets applies the manual's ExternalSecret, and its Certificate for each key pair.
func (c *dockerCluster) applySuppliedSecrets() {
	c.t.Helper()
	manifests := []string{readBlocks(c.t, "join-token.md", "Token from External Secrets").yaml[0]}
	certificate := readBlocks(c.t, "certificates.md", "CAs from cert-manager").yaml[0]
	for _, purpose := range suppliedPurposes {
		manifests = append(manifests, strings.ReplaceAll(certificate, "my-cluster-ca", "my-cluster-"+purpose))
	}
	c.runAsUser(saveAs("supplied.yaml", strings.Join(manifests, "---\n")) + `kubectl apply -f supplied.yaml
kubectl wait certificates --all --for=condition=Ready --timeout=3m`)
}
