package main

import (
	"crypto"
	"crypto/tls"
	"net/http/httptest"
	"os"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clientdiscovery "k8s.io/client-go/discovery"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/util/cert"
	"k8s.io/client-go/util/keyutil"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/test/programs"
)

// startTestFleet starts a K3s fleet. FLEET_OPERATOR may name a different binary of the operator.
func startTestFleet(t *testing.T, o options) *fleet {
	t.Helper()
	programs.Require(t, "etcd")
	programs.Require(t, "kube-apiserver")
	o.gogc, o.logs, o.operator = 50, t.TempDir(), os.Getenv("FLEET_OPERATOR")
	f, err := startFleet(t.Context(), k3sProvider, o)
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, f.stop()) })
	return f
}

func serveAPI(t *testing.T, api kubernetesAPI) *rest.Config {
	t.Helper()
	server := httptest.NewServer(api)
	t.Cleanup(server.Close)
	return &rest.Config{Host: server.URL, QPS: -1}
}

func TestDiscovery_ServesBuiltInAndK3sGroupsInBothFormats(t *testing.T) {
	config := serveAPI(t, kubernetesAPI{discovery: startTestFleet(t, options{}).workloads.discovery})
	for _, legacy := range []bool{false, true} {
		c := clientdiscovery.NewDiscoveryClientForConfigOrDie(config)
		c.UseLegacyDiscovery = legacy
		_, aggregated, _, err := c.GroupsAndMaybeResources()
		require.NoError(t, err)
		require.Equal(t, legacy, aggregated == nil)

		lists, err := c.ServerPreferredResources()
		require.NoError(t, err)
		var resources []string
		for _, list := range lists {
			require.NotContains(t, list.GroupVersion, "cluster.x-k8s.io")
			for _, resource := range list.APIResources {
				resources = append(resources, resource.Name)
			}
		}
		require.Greater(t, len(resources), 60)
		require.Subset(t, resources, []string{"nodes", "flowschemas", "etcdsnapshotfiles", "helmcharts"})
	}
}

func TestKubernetesAPI_AppliesLabelSelectorsToListsAndWatches(t *testing.T) {
	for _, contentType := range []string{runtime.ContentTypeJSON, runtime.ContentTypeProtobuf} {
		t.Run(contentType, func(t *testing.T) {
			s := newStore()
			require.NoError(t, s.create(&corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "server", Labels: map[string]string{controlPlaneLabel: "true"}}}))
			require.NoError(t, s.create(&corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "worker"}}))
			kinds := map[schema.GroupVersionResource]schema.GroupVersionKind{corev1.SchemeGroupVersion.WithResource("nodes"): nodeKind}
			config := serveAPI(t, kubernetesAPI{discovery: &discovery{kinds: kinds}, store: s})
			config.ContentType = contentType
			nodes := kubernetes.NewForConfigOrDie(config).CoreV1().Nodes()

			list, err := nodes.List(t.Context(), metav1.ListOptions{LabelSelector: controlPlaneLabel})
			require.NoError(t, err)
			require.Len(t, list.Items, 1)

			w, err := nodes.Watch(t.Context(), metav1.ListOptions{LabelSelector: controlPlaneLabel, TimeoutSeconds: new(int64(1))})
			require.NoError(t, err)
			for _, name := range []string{"worker", "server"} {
				_, err := s.update(objectID{kind: nodeKind, name: name}, func(node client.Object) (client.Object, error) { return node, nil })
				require.NoError(t, err)
			}
			var events []string
			for event := range w.ResultChan() {
				events = append(events, string(event.Type)+" "+event.Object.(*corev1.Node).Name)
			}
			require.Equal(t, []string{"ADDED server", "MODIFIED server"}, events)
		})
	}
}

func TestPersonalize_GivesEachCopyItsOwnTokenAndKeys(t *testing.T) {
	key, err := keyutil.MakeEllipticPrivateKeyPEM()
	require.NoError(t, err)
	signer, err := keyutil.ParsePrivateKeyPEM(key)
	require.NoError(t, err)
	ca, err := cert.NewSelfSignedCACert(cert.Config{CommonName: "ca", NotBefore: time.Now()}, signer.(crypto.Signer))
	require.NoError(t, err)
	bundle, err := cert.EncodeCertificates(ca)
	require.NoError(t, err)
	original := &template{secrets: secrets{
		"-ca":       {corev1.TLSCertKey: bundle, corev1.TLSPrivateKeyKey: key},
		tokenSecret: {serverTokenKey: []byte(randomHex(16)), agentTokenKey: []byte(randomHex(16))},
	}}
	// recorded returns the values that the operator derives from the credentials and stores in annotations.
	recorded := func(credentials secrets) []string {
		pair, tokens := keyPairOf(credentials, certs.ServerCA), tokenOf(credentials)
		_, err := tls.X509KeyPair(pair.Cert, pair.Key)
		require.NoError(t, err)
		fingerprint, err := certs.Fingerprint(pair.Cert)
		require.NoError(t, err)
		return []string{fingerprint, tokens.Signature(pair), k3s.TokenHash(tokens.Server), tokens.Agent}
	}

	seen := recorded(original.secrets)
	for i := 1; i <= 2; i++ {
		credentials, replacer, err := original.personalize(k3sProvider, &workload{name: clusterName(i), port: i})
		require.NoError(t, err)
		for j, value := range recorded(credentials) {
			require.NotContains(t, seen, value)
			require.Equal(t, value, replacer.Replace(seen[j]))
			seen = append(seen, value)
		}
	}
}
