//go:build e2e

package e2e

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/test/environment"
	"github.com/capk3s/capk3s/test/programs"
	infrav1 "github.com/capk3s/capk3s/test/sandbox/api/v1beta1"
	"github.com/capk3s/capk3s/test/sandbox/machine"
)

// webServers are two pods with the security settings of a hosted K3s server, behind a load balancer. Each serves its name. The
// first also counts in two files of the volume, which differ by at most one in a crash-consistent copy. The large file between
// them makes them drift apart in any other copy.
const webServers = `apiVersion: v1
kind: Secret
metadata: {namespace: %[1]s, name: web}
stringData:
  start: |
    set -eu
    echo "started as $(id -u)"
    echo "$HOSTNAME" >/tmp/index.html
    if [ "$HOSTNAME" = web-0 ] && [ ! -e /data/first ]; then
      touch /data/first
      head -c 50000000 /dev/zero >/data/padding
      while :; do echo >>/data/first; echo >>/data/second; usleep 5000; done &
    fi
    touch /tmp/ready
    exec httpd -f -p 8080 -h /tmp
---
apiVersion: v1
kind: Service
metadata: {namespace: %[1]s, name: web}
spec:
  type: LoadBalancer
  selector: {app: web}
  ports: [{name: http, port: 80, targetPort: 8080}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {namespace: %[1]s, name: web}
spec:
  replicas: 2
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 1
      securityContext: {runAsNonRoot: true, runAsUser: 65532, runAsGroup: 65532, fsGroup: 65532, seccompProfile: {type: RuntimeDefault}}
      containers:
      - name: web
        image: rancher/k3s:v1.36.3-k3s1
        command: [sh, /config/start]
        securityContext: {readOnlyRootFilesystem: true, allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
        readinessProbe: {exec: {command: [test, -e, /tmp/ready]}, periodSeconds: 1, timeoutSeconds: 10, failureThreshold: 1}
        volumeMounts: [{name: config, mountPath: /config}, {name: data, mountPath: /data}, {name: tmp, mountPath: /tmp}]
      volumes:
      - {name: config, secret: {secretName: web, defaultMode: 0440}}
      - {name: data, persistentVolumeClaim: {claimName: data}}
      - {name: tmp, emptyDir: {}}
`

const webClaim = `apiVersion: v1
kind: PersistentVolumeClaim
metadata: {namespace: %s, name: data}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
`

// unmanagedWorker is a machine without K3s, in a cluster whose SandboxCluster is managed by the test.
const unmanagedWorker = `apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: SandboxCluster
metadata: {namespace: %[1]s, name: web, annotations: {cluster.x-k8s.io/managed-by: test}}
spec: {controlPlaneEndpoint: {host: %[2]s, port: 80}}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {namespace: %[1]s, name: web}
spec: {infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: SandboxCluster, name: web}}
---
apiVersion: v1
kind: Secret
metadata: {namespace: %[1]s, name: worker}
stringData: {value: "#cloud-config\nruncmd: [[busybox, httpd, -f, -p, '8080', -h, /etc]]\n"}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: SandboxMachine
metadata: {namespace: %[1]s, name: worker}
spec: {}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata: {namespace: %[1]s, name: worker}
spec:
  clusterName: web
  bootstrap: {dataSecretName: worker}
  infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: SandboxMachine, name: worker}
`

// hostedWeb runs webServers in a management cluster with a node.
type hostedWeb struct {
	*cluster
	hosting *environment.Hosting
}

// TestHosting_RunsAStatefulSetAndRestoresItsVolume tests the management cluster's node and its stand-ins, without K3s.
func TestHosting_RunsAStatefulSetAndRestoresItsVolume(t *testing.T) {
	parallel(t, 2)
	programs.Skip(t, environment.CheckPods())
	w := &hostedWeb{cluster: &cluster{t: t, namespace: "e2e-hosting", name: "web"}}
	w.hostAt(startManagement(t, 30, "hosting-lost"))
	w.create(t.Context(), &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: w.namespace}})

	w.apply(webServers)
	w.awaitUnschedulable(`0/1 nodes are available: persistentvolumeclaim "data" not found.`)
	w.apply(webClaim)
	w.awaitAnswers("web-0", "web-1")
	w.checkContainer()
	w.checkRoutes()
	w.checkEndpointChanges()

	address := w.address()
	require.NoError(t, os.WriteFile(filepath.Join(w.volumeDir(), "marker"), nil, 0o600))
	w.runVelero("Backup", "with-data", "snapshotVolumes: true")
	w.runVelero("Backup", "without-data", "snapshotVolumes: false")
	w.checkDeletion()
	lost := w.at

	w.hostAt(startManagement(t, 31, "hosting-new", func(o *environment.ManagementOptions) { o.NoOperator = true }))
	w.runVelero("Restore", "with-data", "backupName: with-data")
	w.awaitAnswers("web-0", "web-1")
	assert.NotEqual(t, address, w.address(), "a restored Service gets a new address")
	assert.FileExists(t, filepath.Join(w.volumeDir(), "marker"))
	first, second := w.fileSize("first"), w.fileSize("second")
	assert.Positive(t, second)
	assert.Contains(t, []int64{second, second + 1}, first, "the snapshot is crash-consistent")

	w.at.Stop()
	w.hostAt(lost)
	w.runVelero("Restore", "without-data", "backupName: without-data")
	w.awaitAnswers("web-0", "web-1")
	assert.NoFileExists(t, filepath.Join(w.volumeDir(), "marker"), "without a snapshot, the claim gets an empty volume")
}

func (w *hostedWeb) hostAt(at *environment.Management) {
	w.t.Helper()
	hosting, err := at.StartHosting(w.t.Context())
	require.NoError(w.t, err)
	require.NoError(w.t, hosting.Publish("v1.35.7+k3s1"))
	require.NoError(w.t, hosting.Publish(version))
	w.at, w.hosting = at, hosting
}

// apply applies a manifest whose first argument is the namespace.
func (w *hostedWeb) apply(manifest string, args ...any) {
	w.t.Helper()
	require.NoError(w.t, w.at.Apply(w.t.Context(), fmt.Appendf(nil, manifest, append([]any{w.namespace}, args...)...)))
}

// runVelero runs a Backup or Restore of the namespace. field is one more field of its spec.
func (w *hostedWeb) runVelero(kind, name, field string) {
	w.t.Helper()
	const manifest = "{apiVersion: velero.io/v1, kind: %s, metadata: {namespace: velero, name: %%s}, spec: {includedNamespaces: [%s], %s}}"
	// The method velero takes the object's name from the cluster's namespace.
	named := &cluster{t: w.t, at: w.at, namespace: name, name: w.name}
	named.velero(w.at, kind, "---\n"+fmt.Sprintf(manifest, kind, w.namespace, field))
}

func (w *hostedWeb) kubectl(args ...string) string {
	w.t.Helper()
	out, err := w.at.Kubectl(w.t.Context(), append([]string{"--namespace=" + w.namespace}, args...)...)
	require.NoError(w.t, err)
	return out
}

// address returns the load balancer's address, or "" if it has none.
func (w *hostedWeb) address() string {
	w.t.Helper()
	for _, ingress := range get(w.cluster, &corev1.Service{}).Status.LoadBalancer.Ingress {
		return ingress.IP
	}
	return ""
}

func (w *hostedWeb) volumeDir() string {
	w.t.Helper()
	dir, err := w.hosting.VolumeDir(w.t.Context(), w.namespace, "data")
	require.NoError(w.t, err)
	return dir
}

func (w *hostedWeb) fileSize(name string) int64 {
	w.t.Helper()
	info, err := os.Stat(filepath.Join(w.volumeDir(), name))
	require.NoError(w.t, err)
	return info.Size()
}

// fetchPage returns the body of a page, over a new connection.
func fetchPage(ctx context.Context, url string) (string, error) {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
	if err != nil {
		return "", err
	}
	request.Close = true
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return "", err
	}
	defer response.Body.Close()
	body, err := io.ReadAll(response.Body)
	return strings.TrimSpace(string(body)), err
}

// awaitAnswers waits until two consecutive connections to the load balancer reach the given pods, which must be sorted.
func (w *hostedWeb) awaitAnswers(first, second string) {
	w.t.Helper()
	w.eventually("answers from "+first+" and "+second, func(ctx context.Context) error {
		address := w.address()
		if address == "" {
			return errors.New("the Service has no address")
		}
		one, oneErr := fetchPage(ctx, "http://"+address)
		other, otherErr := fetchPage(ctx, "http://"+address)
		if min(one, other) != first || max(one, other) != second {
			return errors.Join(fmt.Errorf("answers from %q and %q", one, other), oneErr, otherErr)
		}
		return nil
	})
}

func (w *hostedWeb) awaitUnschedulable(message string) {
	w.t.Helper()
	w.eventually("an unschedulable pod", func(ctx context.Context) error {
		pod := &corev1.Pod{}
		if err := w.at.Client.Get(ctx, client.ObjectKey{Namespace: w.namespace, Name: "web-0"}, pod); err != nil {
			return err
		}
		if !slices.ContainsFunc(pod.Status.Conditions, func(c corev1.PodCondition) bool {
			return c.Reason == corev1.PodReasonUnschedulable && strings.HasPrefix(c.Message, message)
		}) {
			return fmt.Errorf("conditions: %v", pod.Status.Conditions)
		}
		return nil
	})
}

// checkContainer checks the user and the contents of the image.
func (w *hostedWeb) checkContainer() {
	w.t.Helper()
	user := "65532"
	if w.hosting.RootOnly {
		user = "0"
	}
	assert.Equal(w.t, "started as "+user+"\n", w.kubectl("logs", "web-0"))
	out := w.kubectl("exec", "web-0", "--", "sh", "-ec", "cat /usr/local/share/k3s/version; k3s --version; which kubectl kube-apiserver")
	assert.Contains(w.t, out, version+"\nk3s version "+version)
}

// checkRoutes boots a worker, and checks who can connect to whom.
func (w *hostedWeb) checkRoutes() {
	w.t.Helper()
	ctx, balancer := w.t.Context(), "http://"+w.address()
	worker := w.bootWorker()
	workerURL := fmt.Sprintf("http://%s:8080/hostname", worker.Address())
	w.eventually("the worker's web server", func(ctx context.Context) error {
		_, err := fetchPage(ctx, workerURL)
		return err
	})
	podIP := netip.MustParseAddr(getNamed(w.cluster, "web-0", &corev1.Pod{}).Status.PodIP)
	assert.True(w.t, w.hosting.PodNetwork().Contains(podIP))

	_, err := worker.Exec(ctx, "wget", "-qO-", balancer)
	assert.NoError(w.t, err, "from a worker to the load balancer")
	_, err = worker.Exec(ctx, "wget", "-O-", "--tries=1", "--timeout=2", fmt.Sprintf("http://%s:8080", podIP))
	assert.ErrorContains(w.t, err, "timed out", "from a worker to a pod")
	operator := strconv.Itoa(w.at.ControlPlane.PID())
	assert.NoError(w.t, exec.CommandContext(ctx, "nsenter", "--net", "--target", operator, "wget", "-qO-", balancer).Run(), "from the operator")

	_, err = w.at.Kubectl(ctx, "--namespace="+w.namespace, "exec", "web-0", "--", "wget", "-qO-", workerURL)
	assert.ErrorContains(w.t, err, "Network is unreachable", "from a pod to a worker")
	// PostgreSQL listens on this address, too.
	listener, err := net.Listen("tcp", net.JoinHostPort(w.at.Host.Gateway().String(), "0"))
	require.NoError(w.t, err)
	database := &httptest.Server{Listener: listener, Config: &http.Server{Handler: http.HandlerFunc( //nolint:gosec // a test server
		func(response http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(response, "database") })}}
	database.Start()
	defer database.Close()
	assert.Equal(w.t, "database", w.kubectl("exec", "web-0", "--", "wget", "-qO-", database.URL))

	infra := get(w.cluster, &infrav1.SandboxCluster{})
	assert.Empty(w.t, infra.Finalizers, "the sandbox provider ignores the SandboxCluster")
	assert.Empty(w.t, infra.Status.Conditions)
	require.NoError(w.t, w.at.Client.Delete(ctx, get(w.cluster, &clusterv1.Cluster{})))
	w.awaitGone()
	assert.False(w.t, worker.Running())
}

func (w *hostedWeb) bootWorker() (worker *machine.Machine) {
	w.t.Helper()
	w.apply(unmanagedWorker, w.address())
	w.kubectl("patch", "sandboxcluster/web", "--subresource=status", "--type=merge", `--patch={"status":{"initialization":{"provisioned":true}}}`)
	w.eventually("a worker", func(context.Context) (err error) {
		worker, err = w.at.Host.Open(w.namespace, "worker")
		return err
	})
	return worker
}

// checkEndpointChanges changes the readiness of a pod and the Service, and reverts the changes.
func (w *hostedWeb) checkEndpointChanges() {
	w.t.Helper()
	w.kubectl("exec", "web-1", "--", "rm", "/tmp/ready")
	w.awaitAnswers("web-0", "web-0")
	w.patch(get(w.cluster, &corev1.Service{}), `{"spec":{"publishNotReadyAddresses":true}}`)
	w.awaitAnswers("web-0", "web-1")

	requested := environment.LoadBalancerAddress(254)
	w.patch(get(w.cluster, &corev1.Service{}),
		fmt.Sprintf(`{"spec":{"loadBalancerIP":%q,"selector":{"statefulset.kubernetes.io/pod-name":"web-1"}}}`, requested))
	w.awaitAnswers("web-1", "web-1")
	assert.Equal(w.t, requested, w.address())
	w.patch(get(w.cluster, &corev1.Service{}), `{"spec":{"loadBalancerIP":null,"selector":{"statefulset.kubernetes.io/pod-name":null}}}`)
	w.awaitAnswers("web-0", "web-1")
}

// checkDeletion deletes everything in the namespace. The volume and the load balancer must disappear, and the logs must stay.
func (w *hostedWeb) checkDeletion() {
	w.t.Helper()
	address, volume := w.address(), w.volumeDir()
	w.kubectl("delete", "pvc/data", "pod/web-0", "--wait=false")
	w.awaitUnschedulable(`0/1 nodes are available: persistentvolumeclaim "data" is being deleted.`)
	assert.DirExists(w.t, volume, "the second pod still uses the claim")

	w.kubectl("delete", "statefulset/web", "service/web", "secret/web", "--cascade=foreground")
	w.eventually("the volume's deletion", func(ctx context.Context) error {
		volumes := &corev1.PersistentVolumeList{}
		if err := w.at.Client.List(ctx, volumes); err != nil || len(volumes.Items) > 0 {
			return errors.Join(errors.New("the volume exists"), err)
		}
		return nil
	})
	assert.NoDirExists(w.t, volume)
	_, err := fetchPage(w.t.Context(), "http://"+address)
	assert.ErrorContains(w.t, err, "connection refused")

	logs := currentLogs(w.t, filepath.Join(w.hosting.LogDir, w.namespace+"_web-0_*"))
	require.Len(w.t, logs, 1)
	log, err := os.ReadFile(logs[0])
	require.NoError(w.t, err)
	assert.Contains(w.t, string(log), "started as")
}
