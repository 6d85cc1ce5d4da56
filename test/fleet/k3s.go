package main

import (
	"context"
	"crypto/rand"
	"encoding/hex"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/snapshot"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/token"
	"github.com/capk3s/capk3s/test/fakek3s"
)

const (
	operatorProgram = "capk3s-manager"

	// snapshotsPerServer is K3s' default retention.
	snapshotsPerServer = 5

	// K3s sets snapshotsListedAnnotation on a server's Node whenever it has compared its snapshot files with their objects,
	// which it does every snapshotsListedInterval.
	snapshotsListedAnnotation = "etcd.k3s.cattle.io/local-snapshots-timestamp"
	snapshotsListedInterval   = 10 * time.Minute

	storageNodeLabel = "etcd.k3s.cattle.io/snapshot-storage-node"

	// The name suffix and the keys of the token Secret.
	tokenSecret, serverTokenKey, agentTokenKey = "-token", "value", "agent-token"
)

var k3sProvider = provider{
	name: "K3s", version: "v1.36.3+k3s1",
	kind:           controlplanev1.GroupVersion.WithKind(controlplanev1.KThreesControlPlaneKind),
	configTemplate: bootstrapv1.GroupVersion.WithKind("KThreesConfigTemplate"),
	spec:           `{}`,
	healthConditions: []string{
		controlplanev1.AvailableCondition, controlplanev1.EtcdClusterHealthyCondition,
		controlplanev1.TokenAvailableCondition, controlplanev1.CertificatesAvailableCondition,
	},
	programs: [2]program{
		bootstrapProcess:    {name: "k3s-bootstrap", file: operatorProgram, controller: "kthreesconfig", args: []string{"--controllers=bootstrap"}},
		controlPlaneProcess: {name: "k3s-control-plane", file: operatorProgram, controller: "kthreescontrolplane", args: []string{"--controllers=controlplane"}},
	},
	workloadCRDs: []*apiextensionsv1.CustomResourceDefinition{
		schemalessCRD(snapshot.Kind, apiextensionsv1.ClusterScoped),
		schemalessCRD(snapshot.Kind.GroupVersion().WithKind("Addon"), apiextensionsv1.NamespaceScoped),
		schemalessCRD(schema.GroupVersionKind{Group: "helm.cattle.io", Version: "v1", Kind: "HelmChart"}, apiextensionsv1.NamespaceScoped),
		schemalessCRD(schema.GroupVersionKind{Group: "helm.cattle.io", Version: "v1", Kind: "HelmChartConfig"}, apiextensionsv1.NamespaceScoped),
	},
	milestones: []func(*http.Request) bool{
		func(r *http.Request) bool { return r.URL.Path == "/db/info" },
		func(r *http.Request) bool { return r.Method == http.MethodConnect },
		func(r *http.Request) bool { return r.URL.Path == "/api/v1/nodes" },
		func(r *http.Request) bool { return strings.HasSuffix(r.URL.Path, "/etcdsnapshotfiles") },
	},
	newSimulator: func(context.Context, *workloads) (simulator, error) {
		return func(_ *workload, api http.Handler) endpoint {
			return k3sEndpoint{fakek3s.New(fakek3s.Options{API: api})}
		}, nil
	},
	objects: k3sObjects,
	routines: []routine{
		kubeletHeartbeat,
		// The etcd leader renews the EtcdIsVoter condition in a separate write.
		{interval: heartbeatInterval, onlyServers: true, change: func(node *corev1.Node) { renewConditions(node, true) }},
		{interval: snapshotsListedInterval, onlyServers: true, change: markSnapshotsListed},
	},
	personalize: personalizeK3s,
}

func schemalessCRD(kind schema.GroupVersionKind, scope apiextensionsv1.ResourceScope) *apiextensionsv1.CustomResourceDefinition {
	plural := strings.ToLower(kind.Kind) + "s"
	return &apiextensionsv1.CustomResourceDefinition{
		ObjectMeta: metav1.ObjectMeta{Name: plural + "." + kind.Group},
		Spec: apiextensionsv1.CustomResourceDefinitionSpec{
			Group: kind.Group, Scope: scope, Names: apiextensionsv1.CustomResourceDefinitionNames{Kind: kind.Kind, Plural: plural},
			Versions: []apiextensionsv1.CustomResourceDefinitionVersion{{
				Name: kind.Version, Served: true, Storage: true,
				Schema: &apiextensionsv1.CustomResourceValidation{OpenAPIV3Schema: &apiextensionsv1.JSONSchemaProps{Type: "object"}},
			}},
		},
	}
}

type k3sEndpoint struct{ *fakek3s.Cluster }

func (e k3sEndpoint) startServer(name string, credentials secrets) error {
	files := fakek3s.Files{"service.key": credentials[certs.ServiceAccount.SecretName("")][corev1.TLSPrivateKeyKey]}
	for purpose, file := range map[certs.Purpose]string{
		certs.ServerCA: "server-ca", certs.ClientCA: "client-ca", certs.RequestHeaderCA: "request-header-ca",
		certs.EtcdCA: "etcd/server-ca", certs.EtcdPeerCA: "etcd/peer-ca",
	} {
		pair := keyPairOf(credentials, purpose)
		files[file+".crt"], files[file+".key"] = pair.Cert, pair.Key
	}
	tokens := tokenOf(credentials)
	config := fakek3s.Config{Name: name, Token: tokens.Server, AgentToken: tokens.Agent, Files: files}
	switch running := e.Running(); {
	case len(running) == 0:
		return e.Init(config)
	case slices.Contains(running, name):
		return nil
	}
	return e.Join(config)
}

func (e k3sEndpoint) followNodes(cluster *workload) {
	for _, name := range e.Running() {
		switch node, err := cluster.store.get(objectID{kind: nodeKind, name: name}); {
		case err != nil:
			e.Kill(name)
			files, _ := cluster.store.list(everything(snapshot.Kind))
			for _, file := range files {
				if file.GetLabels()[storageNodeLabel] == name {
					_, _ = cluster.store.delete(objectID{kind: snapshot.Kind, name: file.GetName()}) // It was just listed.
				}
			}
		case node.GetAnnotations()[k3s.EtcdRemoveAnnotation] != "":
			// The fake must not be called while the store is locked, because requests take their locks in the opposite order.
			changed := node.(*corev1.Node).DeepCopy()
			e.ReconcileNode(changed)
			cluster.changeNode(name, func(node *corev1.Node) { node.Annotations = changed.Annotations })
		}
	}
}

func keyPairOf(credentials secrets, purpose certs.Purpose) certs.KeyPair {
	data := credentials[purpose.SecretName("")]
	return certs.KeyPair{Cert: data[corev1.TLSCertKey], Key: data[corev1.TLSPrivateKeyKey]}
}

func tokenOf(credentials secrets) token.Token {
	return token.Token{Server: string(credentials[tokenSecret][serverTokenKey]), Agent: string(credentials[tokenSecret][agentTokenKey])}
}

// personalizeK3s gives a copy its own token, and the etcd member names and addresses that fakek3s derives from node names.
func personalizeK3s(t *template, name string, copied secrets) replacements {
	before, after := tokenOf(t.secrets), token.Token{Server: randomHex(16), Agent: randomHex(16)}
	r := replacements{
		before.Server, after.Server, before.Agent, after.Agent,
		k3s.TokenHash(before.Server), k3s.TokenHash(after.Server),
		before.Signature(keyPairOf(t.secrets, certs.ServerCA)), after.Signature(keyPairOf(copied, certs.ServerCA)),
	}
	for _, server := range t.servers {
		renamed := renamed(server, name)
		r = append(r, fakek3s.MemberName(server), fakek3s.MemberName(renamed), fakek3s.Address(server), fakek3s.Address(renamed))
	}
	return r
}

func randomHex(bytes int) string {
	random := make([]byte, bytes)
	_, _ = rand.Read(random) // rand.Read never fails.
	return hex.EncodeToString(random)
}

// k3sObjects returns a Machine's Node and, for a server, its snapshots.
func k3sObjects(machine *clusterv1.Machine, credentials secrets) []client.Object {
	node := newNode(machine)
	args := `["agent","--server","https://10.0.0.1:6443","--token","********"`
	var objects []client.Object
	if util.IsControlPlaneMachine(machine) {
		args = `["server","--cluster-init","true","--token","********","--agent-token","********","--tls-san","10.0.0.1",` +
			`"--cluster-cidr","10.42.0.0/16","--service-cidr","10.43.0.0/16","--disable-cloud-controller","true"`
		fakek3s.MarkServerNode(node)
		markSnapshotsListed(node)
		for i := range snapshotsPerServer {
			objects = append(objects, snapshotFile(node.Name, time.Now().Add(time.Duration(i)*time.Second), tokenOf(credentials)))
		}
	}
	node.Labels[corev1.LabelInstanceTypeStable], node.Labels[corev1.LabelInstanceType] = "k3s", "k3s"
	node.Finalizers = []string{"wrangler.cattle.io/node", "wrangler.cattle.io/managed-etcd-controller"}
	maps.Copy(node.Annotations, map[string]string{
		"k3s.io/hostname":         node.Name,
		"k3s.io/internal-ip":      fakek3s.Address(node.Name),
		"k3s.io/node-args":        args + `,"--node-name","` + node.Name + `","--kubelet-arg","provider-id=` + node.Spec.ProviderID + `"]`,
		"k3s.io/node-config-hash": rand.Text() + rand.Text() + "====",
		"k3s.io/node-env":         `{"K3S_DATA_DIR":"/var/lib/rancher/k3s/data/` + randomHex(32) + `"}`,
	})
	return append(objects, withManagedFields(node, "k3s"))
}

func markSnapshotsListed(node *corev1.Node) {
	node.Annotations[snapshotsListedAnnotation] = time.Now().Format(time.RFC3339)
}

// snapshotFile returns the ETCDSnapshotFile of a scheduled snapshot on a server's disk.
func snapshotFile(node string, created time.Time, tokens token.Token) client.Object {
	name := fmt.Sprintf("etcd-snapshot-%s-%d", node, created.Unix())
	file := &unstructured.Unstructured{Object: map[string]any{
		"spec":   map[string]any{"snapshotName": name, "nodeName": node, "location": "file:///var/lib/rancher/k3s/server/db/snapshots/" + name},
		"status": map[string]any{"readyToUse": true, "size": "12582944", "creationTime": created.UTC().Format(time.RFC3339)},
	}}
	file.SetGroupVersionKind(snapshot.Kind)
	file.SetName("local-" + name + "-" + randomHex(3))
	file.SetLabels(map[string]string{storageNodeLabel: node})
	file.SetAnnotations(map[string]string{k3s.SnapshotTokenHashAnnotation: k3s.TokenHash(tokens.Server)})
	return withManagedFields(file, "k3s")
}
