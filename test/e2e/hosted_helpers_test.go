//go:build e2e

package e2e

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"maps"
	"net"
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/hosted/hostedserver"
	"github.com/capk3s/capk3s/test/environment"
	"github.com/capk3s/capk3s/test/programs"
	infrav1 "github.com/capk3s/capk3s/test/sandbox/api/v1beta1"
)

// hostedCluster is a cluster whose servers are Pods on the management cluster's node.
type hostedCluster struct {
	*cluster
	hosting *environment.Hosting
}

// withHostedOperator is an option of startManagement. The operator takes over at once after a restart, and lets a control plane
// request its load balancer's address.
func withHostedOperator(o *environment.ManagementOptions) {
	o.OperatorArgs = []string{"--leader-elect=false", "--hosted-service-annotations=" + environment.LoadBalancerAddressAnnotation}
}

// prepareHosted gives the management cluster a node, and creates a namespace that admits only restricted Pods.
func prepareHosted(t testing.TB, at *environment.Management, name string) *hostedCluster {
	t.Helper()
	programs.Require(t, "capk3s-manager")
	h := &hostedCluster{cluster: &cluster{t: t, namespace: "e2e-" + name, name: name, version: version, hosted: true, external: true}}
	h.requirePodBinaries()
	h.hostAt(at)
	namespace := &corev1.Namespace{Name: h.namespace}
	if !h.hosting.RootOnly {
		namespace.Labels = map[string]string{"pod-security.kubernetes.io/enforce": "restricted"}
	}
	h.create(t.Context(), namespace)
	return h
}

func (h *hostedCluster) hostAt(at *environment.Management) {
	h.t.Helper()
	hosting, err := at.StartHosting(h.t.Context())
	require.NoError(h.t, err)
	require.NoError(h.t, hosting.Publish(h.version))
	h.at, h.hosting = at, hosting
}

// start creates the cluster's objects. Unless an option changes it, the control plane's spec has only a version.
func (h *hostedCluster) start(workers int32, options ...func(*controlplanev1.KThreesHostedControlPlaneSpec)) *hostedCluster {
	h.t.Helper()
	for _, object := range h.objects(1, workers) {
		switch o := object.(type) {
		case *infrav1.SandboxCluster:
			o.Annotations = map[string]string{clusterv1.ManagedByAnnotation: controlplanev1.InfrastructureManager}
		case *clusterv1.Cluster:
			o.Spec.ControlPlaneRef.Kind = controlplanev1.KThreesHostedControlPlaneKind
		case *controlplanev1.KThreesControlPlane:
			hosted := &controlplanev1.KThreesHostedControlPlane{ObjectMeta: o.ObjectMeta}
			hosted.Spec.Version = h.version
			for _, option := range options {
				option(&hosted.Spec)
			}
			object = hosted
		}
		h.create(h.t.Context(), object)
	}
	h.t.Cleanup(h.remove)
	return h
}

// atAddress keeps the endpoint's address in a restore or a move, as a DNS name would.
func atAddress(n int) func(*controlplanev1.KThreesHostedControlPlaneSpec) {
	return func(spec *controlplanev1.KThreesHostedControlPlaneSpec) {
		spec.Service.EndpointAnnotations = map[string]string{environment.LoadBalancerAddressAnnotation: environment.LoadBalancerAddress(n)}
	}
}

// onDatabase creates the Secret for a database, and returns the option that makes the servers use it.
func (h *hostedCluster) onDatabase(database postgres) func(*controlplanev1.KThreesHostedControlPlaneSpec) {
	datastore := h.createDatabaseSecret(database.Datastore)
	return func(spec *controlplanev1.KThreesHostedControlPlaneSpec) { spec.ServerConfig.Datastore = datastore }
}

func (h *hostedCluster) controlPlane() *controlplanev1.KThreesHostedControlPlane {
	h.t.Helper()
	return getNamed(h.cluster, h.ownerName(), &controlplanev1.KThreesHostedControlPlane{})
}

func (h *hostedCluster) patchSpec(spec string) {
	h.t.Helper()
	h.patch(h.controlPlane(), `{"spec":`+spec+`}`)
}

func (h *hostedCluster) annotate(key string) {
	h.t.Helper()
	h.patch(h.controlPlane(), fmt.Sprintf(`{"metadata":{"annotations":{%q:"true"}}}`, key))
}

func (h *hostedCluster) scaleWorkers(workers int) {
	h.t.Helper()
	h.patch(h.machineDeployment(), fmt.Sprintf(`{"spec":{"replicas":%d}}`, workers))
}

// scaleServers uses the scale subresource. It waits only for a scale to 0.
func (h *hostedCluster) scaleServers(servers int) {
	h.t.Helper()
	h.kubectl("scale", "kthreeshostedcontrolplane", h.ownerName(), fmt.Sprint("--replicas=", servers))
	if servers == 0 {
		h.eventually("no Pods", func(context.Context) error {
			if pods := h.serverPods(); len(pods) > 0 {
				return fmt.Errorf("Pod %s exists", pods[0].Name)
			}
			return nil
		})
	}
}

func (h *hostedCluster) serverPods() []corev1.Pod {
	h.t.Helper()
	pods := &corev1.PodList{}
	require.NoError(h.t, h.at.Client.List(context.Background(), pods, client.InNamespace(h.namespace)))
	return pods.Items
}

func (h *hostedCluster) podUIDs() (uids []types.UID) {
	h.t.Helper()
	for _, pod := range h.serverPods() {
		uids = append(uids, pod.UID)
	}
	return uids
}

func podReady(pod *corev1.Pod) bool {
	return pod.DeletionTimestamp.IsZero() && slices.ContainsFunc(pod.Status.Conditions, func(c corev1.PodCondition) bool {
		return c.Type == corev1.PodReady && c.Status == corev1.ConditionTrue
	})
}

// awaitSettled waits until the status is current and reports nothing to do, the Pods are ready, and each worker has a ready Node.
func (h *hostedCluster) awaitSettled(servers, workers int) {
	h.t.Helper()
	h.eventually(fmt.Sprintf("%d servers and %d workers", servers, workers), func(ctx context.Context) error {
		cp, pods := h.controlPlane(), h.serverPods()
		for _, count := range []*int32{cp.Status.Replicas, cp.Status.AvailableReplicas, cp.Status.UpToDateReplicas} {
			if int(ptr.Deref(count, -1)) != servers || cp.Status.ObservedGeneration != cp.Generation || !conditions.IsTrue(cp, controlplanev1.AvailableCondition) ||
				conditions.GetReason(cp, controlplanev1.CertificatesAvailableCondition) != clusterv1.AvailableReason {
				return errors.New(hostedSummary(cp))
			}
		}
		if len(pods) != servers || slices.ContainsFunc(pods, func(pod corev1.Pod) bool { return !podReady(&pod) }) {
			return fmt.Errorf("%d Pods, which are not all ready", len(pods))
		}
		return h.checkWorkload(ctx, 0, workers)
	})
}

// awaitCondition waits for a reason of one of the control plane's conditions, and returns its message.
func (h *hostedCluster) awaitCondition(conditionType, reason string) (message string) {
	h.t.Helper()
	h.eventually(conditionType+" "+reason, func(context.Context) error {
		cp := h.controlPlane()
		if message = conditions.GetMessage(cp, conditionType); conditions.GetReason(cp, conditionType) != reason {
			return errors.New(hostedSummary(cp))
		}
		return nil
	})
	return message
}

// awaitHeartbeats waits until every worker has reached a server after the call.
func (h *hostedCluster) awaitHeartbeats() {
	h.t.Helper()
	since := time.Now()
	for _, machine := range h.machines() {
		h.awaitHeartbeatAfter(h.hostOf(&machine), since)
	}
}

// clusterUID returns the UID of the Namespace kube-system, which identifies the cluster's data.
func (h *hostedCluster) clusterUID() types.UID {
	h.t.Helper()
	namespace := &corev1.Namespace{}
	h.eventually("the cluster's UID", func(ctx context.Context) error {
		return h.workload.Client.Get(ctx, client.ObjectKey{Name: metav1.NamespaceSystem}, namespace)
	})
	return namespace.UID
}

// newConnection returns a client that shares no connection, so that a load balancer picks a server for it. host may be empty.
func (h *hostedCluster) newConnection(host string) (*kubernetes.Clientset, func()) {
	h.t.Helper()
	config := rest.CopyConfig(h.workload.Config)
	config.Dial = (&net.Dialer{}).DialContext
	if host != "" {
		config.Host, config.ServerName = "https://"+net.JoinHostPort(host, "6443"), "kubernetes"
	}
	httpClient, err := rest.HTTPClientFor(config)
	require.NoError(h.t, err)
	clientset, err := kubernetes.NewForConfigAndClient(config, httpClient)
	require.NoError(h.t, err)
	return clientset, httpClient.CloseIdleConnections
}

// keys returns the data of the token and the CAs.
func (h *hostedCluster) keys() map[string]map[string][]byte {
	h.t.Helper()
	keys := map[string]map[string][]byte{}
	for _, suffix := range []string{"token", "root", "ca", "cca", "etcd", "etcd-peer", "proxy", "sa"} {
		keys[h.name+"-"+suffix] = h.secret(h.name + "-" + suffix).Data
	}
	return keys
}

// awaitKeys waits until the Secrets exist and have the control plane as their only owner. Their data must never differ.
func (h *hostedCluster) awaitKeys(keys map[string]map[string][]byte) {
	h.t.Helper()
	h.eventually("the token and the CAs", func(ctx context.Context) error {
		for name, data := range keys {
			secret := &corev1.Secret{}
			if err := h.at.Client.Get(ctx, client.ObjectKey{Namespace: h.namespace, Name: name}, secret); err != nil {
				return err
			}
			require.Truef(h.t, maps.EqualFunc(data, secret.Data, bytes.Equal), "Secret %s has the same bytes", name)
			if len(secret.OwnerReferences) != 2 || !metav1.IsControlledBy(secret, h.controlPlane()) {
				return fmt.Errorf("owners of Secret %s: %v", name, secret.OwnerReferences)
			}
		}
		return nil
	})
}

func (h *hostedCluster) claimName() string { return hostedserver.ClaimName(h.ownerName()) }

func (h *hostedCluster) volumeDir() (dir string) {
	h.t.Helper()
	h.eventually("a bound claim", func(ctx context.Context) (err error) {
		dir, err = h.hosting.VolumeDir(ctx, h.namespace, h.claimName())
		return err
	})
	return dir
}

// copyFiles copies the content of a directory, with its owners.
func (h *hostedCluster) copyFiles(from, to string) {
	h.t.Helper()
	out, err := exec.Command("cp", "-a", from+"/.", to).CombinedOutput()
	require.NoError(h.t, err, string(out))
}

// createClaim creates the claim from the manifest in docs/hosted.md.
func (h *hostedCluster) createClaim() {
	h.t.Helper()
	manifest := strings.NewReplacer("cluster-name: my-cluster", "cluster-name: "+h.name, "my-cluster", h.ownerName(),
		"metadata:\n", "metadata:\n     namespace: "+h.namespace+"\n").Replace(readSection(h.t, "hosted.md", "Restore lost data").yaml[0])
	require.NoError(h.t, h.at.Apply(h.t.Context(), []byte(manifest)))
}

// requireNothingLeft deletes the Cluster, and checks that none of its objects and no volume remains.
func (h *hostedCluster) requireNothingLeft(volume string) {
	h.t.Helper()
	h.remove()
	assert.Empty(h.t, h.kubectl("get", "--output=name", "statefulsets,pods,services,pvc,networkpolicies,pdb,kthreeshostedcontrolplanes"))
	h.eventually("the Secrets and the volume to be deleted", func(context.Context) error {
		if _, err := os.Stat(volume); err == nil {
			return errors.New("the volume exists")
		}
		if left := h.kubectl("get", "--output=name", "secrets", "--selector="+clusterv1.ClusterNameLabel); left != "" {
			return errors.New(left)
		}
		return nil
	})
}

func hostedSummary(cp *controlplanev1.KThreesHostedControlPlane) string {
	return summary(&controlplanev1.KThreesControlPlane{Status: controlplanev1.KThreesControlPlaneStatus{Conditions: cp.Status.Conditions}})
}

func (h *hostedCluster) dump() {
	out, err := h.at.Kubectl(context.Background(), "get", "-n", h.namespace, "-o", "wide",
		"cluster,kthreeshostedcontrolplane,machine,statefulset,pod,service,pvc,events,"+h.infrastructureKinds())
	h.t.Logf("%s\n%v", out, err)
	out, err = h.at.Kubectl(context.Background(), "logs", "-n", h.namespace, "--selector="+controlplanev1.HostedLabel, "--prefix", "--tail=20")
	h.t.Logf("%s\n%v", out, err)
	h.t.Log(hostedSummary(h.controlPlane()))
}
