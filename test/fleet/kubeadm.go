package main

import (
	"context"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"errors"
	"fmt"
	"net"
	"net/http"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/go-logr/logr"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	cloudv1 "sigs.k8s.io/cluster-api/test/infrastructure/inmemory/pkg/cloud/api/v1alpha1"
	inmemoryruntime "sigs.k8s.io/cluster-api/test/infrastructure/inmemory/pkg/runtime"
	inmemoryapi "sigs.k8s.io/cluster-api/test/infrastructure/inmemory/pkg/server/api"
	inmemoryetcd "sigs.k8s.io/cluster-api/test/infrastructure/inmemory/pkg/server/etcd"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

const (
	kubeadmBootstrapProgram = "kubeadm-bootstrap-manager"

	// apiServerName is a name in the serving certificate of every API server.
	apiServerName = "kubernetes"
)

var kubeadmProvider = provider{
	name: "kubeadm", version: "v1.36.3",
	kind:           schema.GroupVersionKind{Group: "controlplane.cluster.x-k8s.io", Version: "v1beta2", Kind: "KubeadmControlPlane"},
	configTemplate: schema.GroupVersionKind{Group: "bootstrap.cluster.x-k8s.io", Version: "v1beta2", Kind: "KubeadmConfigTemplate"},
	// ECDSA is the key type of K3s. The default, RSA, would cost kubeadm more CPU and make large fleets slow to seed.
	spec:             `{"kubeadmConfigSpec":{"clusterConfiguration":{"encryptionAlgorithm":"ECDSA-P256"}}}`,
	healthConditions: []string{"Available", "EtcdClusterHealthy", "ControlPlaneComponentsHealthy", "CertificatesAvailable"},
	programs: [2]program{
		bootstrapProcess:    {name: "kubeadm-bootstrap", file: kubeadmBootstrapProgram, controller: "kubeadmconfig"},
		controlPlaneProcess: {name: "kubeadm-control-plane", file: "kubeadm-control-plane-manager", controller: "kubeadmcontrolplane"},
	},
	milestones: []func(*http.Request) bool{
		func(r *http.Request) bool { return strings.HasPrefix(r.UserAgent(), kubeadmBootstrapProgram) },
		func(r *http.Request) bool { return r.URL.Path == "/etcdserverpb.Cluster/MemberList" },
		// KubeadmControlPlane reads this DaemonSet only when it has nothing else to do.
		func(r *http.Request) bool { return strings.HasSuffix(r.URL.Path, "/daemonsets/kube-proxy") },
	},
	newSimulator: newKubeadmSimulator,
	objects:      kubeadmObjects,
	routines:     []routine{kubeletHeartbeat},
	personalize:  personalizeKubeadm,
}

// kubeadmEndpoint simulates the API server and etcd. KubeadmControlPlane reaches etcd through a port forward, and Cluster
// API's in-memory provider serves both of these.
type kubeadmEndpoint struct {
	api, portForward, etcd http.Handler
	// members holds the Pods from which the in-memory etcd derives its members.
	members inmemoryruntime.Client

	mu sync.Mutex
	// certificates are keyed by server name. A client that sends no known name gets the API server's certificate.
	certificates map[string]*tls.Certificate
}

func newKubeadmSimulator(ctx context.Context, w *workloads) (simulator, error) {
	memory := inmemoryruntime.NewManager(clientgoscheme.Scheme)
	if err := memory.Start(ctx); err != nil {
		return nil, fmt.Errorf("starting the in-memory provider: %w", err)
	}
	clusterAt := func(address string) (string, error) {
		cluster, err := w.at(address)
		if err != nil {
			return "", err
		}
		return cluster.name, nil
	}
	portForward := inmemoryapi.NewAPIServerHandler(memory, logr.Discard(), clusterAt)
	etcd := inmemoryetcd.NewEtcdServerHandler(memory, logr.Discard(), clusterAt)
	return func(cluster *workload, api http.Handler) endpoint {
		memory.AddResourceGroup(cluster.name)
		return &kubeadmEndpoint{
			api: api, portForward: portForward, etcd: etcd,
			members: memory.GetResourceGroup(cluster.name).GetClient(), certificates: map[string]*tls.Certificate{},
		}
	}, nil
}

func (e *kubeadmEndpoint) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	switch {
	case strings.HasPrefix(r.Header.Get("Content-Type"), "application/grpc"):
		e.etcd.ServeHTTP(w, r)
	case strings.HasSuffix(r.URL.Path, "/portforward"):
		e.portForward.ServeHTTP(w, r)
	default:
		e.api.ServeHTTP(w, r)
	}
}

func (e *kubeadmEndpoint) Certificate(hello *tls.ClientHelloInfo) (*tls.Certificate, error) {
	e.mu.Lock()
	defer e.mu.Unlock()
	for _, name := range []string{hello.ServerName, apiServerName} {
		if certificate := e.certificates[name]; certificate != nil {
			return certificate, nil
		}
	}
	return nil, errors.New("no server is running")
}

func (e *kubeadmEndpoint) startServer(name string, credentials secrets) (err error) {
	e.mu.Lock()
	defer e.mu.Unlock()
	member := staticPod("etcd", name)
	if e.certificates[member.Name] != nil {
		return nil
	}
	member.Annotations[cloudv1.EtcdClusterIDAnnotationName] = "1"
	member.Annotations[cloudv1.EtcdMemberIDAnnotationName] = strconv.Itoa(len(e.certificates) + 1)
	if len(e.certificates) == 0 {
		member.Annotations[cloudv1.EtcdLeaderFromAnnotationName] = time.Now().Format(time.RFC3339)
		if e.certificates[apiServerName], err = servingCertificate(apiServerName, credentials["-ca"]); err != nil {
			return err
		}
	}
	if err := e.members.Create(context.Background(), member); err != nil {
		return fmt.Errorf("adding etcd member %s: %w", name, err)
	}
	e.certificates[member.Name], err = servingCertificate(member.Name, credentials["-etcd"])
	return err
}

// followNodes deletes the static Pods of deleted Nodes.
func (*kubeadmEndpoint) followNodes(cluster *workload) {
	kind := corev1.SchemeGroupVersion.WithKind("Pod")
	pods, _ := cluster.store.list(everything(kind))
	for _, pod := range pods {
		if _, err := cluster.store.get(objectID{kind: nodeKind, name: pod.(*corev1.Pod).Spec.NodeName}); err != nil {
			_, _ = cluster.store.delete(objectID{kind, pod.GetNamespace(), pod.GetName()}) // It was just listed.
		}
	}
}

// servingCertificate issues a certificate for a name and 127.0.0.1, given the data of a CA's Secret.
func servingCertificate(name string, ca map[string][]byte) (*tls.Certificate, error) {
	issuer, err := tls.X509KeyPair(ca[corev1.TLSCertKey], ca[corev1.TLSPrivateKeyKey])
	if err != nil {
		return nil, fmt.Errorf("reading the CA for %s: %w", name, err)
	}
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return nil, fmt.Errorf("generating a key for %s: %w", name, err)
	}
	der, err := x509.CreateCertificate(rand.Reader, &x509.Certificate{
		Subject:   pkix.Name{CommonName: "kube-apiserver"},
		NotBefore: time.Now().Add(-time.Minute), NotAfter: time.Now().AddDate(1, 0, 0),
		IPAddresses: []net.IP{net.IPv4(127, 0, 0, 1)}, DNSNames: []string{name},
		ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth},
	}, issuer.Leaf, key.Public(), issuer.PrivateKey)
	if err != nil {
		return nil, fmt.Errorf("signing the certificate of %s: %w", name, err)
	}
	return &tls.Certificate{Certificate: [][]byte{der}, PrivateKey: key}, nil
}

var bootstrapToken = regexp.MustCompile(`"token":"([a-z0-9]{6}\.[a-z0-9]{16})"`)

// personalizeKubeadm gives a copy its own bootstrap tokens.
func personalizeKubeadm(t *template, _ string, _ secrets) replacements {
	var r replacements
	for _, object := range t.resources {
		for _, match := range bootstrapToken.FindAllStringSubmatch(object.value, -1) {
			r = append(r, match[1], randomHex(3)+"."+randomHex(8))
		}
	}
	return r
}

// kubeadmObjects returns a Machine's Node and, for a server, the objects that KubeadmControlPlane inspects.
func kubeadmObjects(machine *clusterv1.Machine, _ secrets) []client.Object {
	node := newNode(machine)
	var objects []client.Object
	if util.IsControlPlaneMachine(machine) {
		node.Labels[controlPlaneLabel], node.Labels[corev1.LabelNodeExcludeBalancers] = "", ""
		node.Spec.Taints = []corev1.Taint{{Key: controlPlaneLabel, Effect: corev1.TaintEffectNoSchedule}}
		objects = addons(machine.Spec.Version)
		for _, component := range []string{"etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler"} {
			objects = append(objects, staticPod(component, machine.Name))
		}
	}
	return append(objects, withManagedFields(node, "kubelet"))
}

func staticPod(component, node string) *corev1.Pod {
	return &corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: metav1.NamespaceSystem, Name: component + "-" + node,
			Labels:      map[string]string{"component": component, "tier": "control-plane"},
			Annotations: map[string]string{corev1.MirrorPodAnnotationKey: component},
		},
		Spec: corev1.PodSpec{NodeName: node},
		Status: corev1.PodStatus{
			Phase:      corev1.PodRunning,
			Conditions: []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue}},
		},
	}
}

// addons returns the objects that kubeadm installs and KubeadmControlPlane keeps up to date.
func addons(version string) []client.Object {
	meta := func(name string) metav1.ObjectMeta {
		return metav1.ObjectMeta{Namespace: metav1.NamespaceSystem, Name: name}
	}
	pod := func(name, image string) corev1.PodTemplateSpec {
		return corev1.PodTemplateSpec{Spec: corev1.PodSpec{Containers: []corev1.Container{{Name: name, Image: image}}}}
	}
	return []client.Object{
		&corev1.ConfigMap{ObjectMeta: meta("kubeadm-config"), Data: map[string]string{"ClusterConfiguration": ""}},
		&corev1.ConfigMap{ObjectMeta: meta("coredns"), Data: map[string]string{"Corefile": ""}},
		&appsv1.DaemonSet{ObjectMeta: meta("kube-proxy"), Spec: appsv1.DaemonSetSpec{Template: pod("kube-proxy", "registry.k8s.io/kube-proxy:"+version)}},
		&appsv1.Deployment{ObjectMeta: meta("coredns"), Spec: appsv1.DeploymentSpec{Template: pod("coredns", "registry.k8s.io/coredns/coredns:v1.12.1")}},
	}
}
