package node

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"time"

	"github.com/sirupsen/logrus"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/util/connrotation"

	"github.com/capk3s/capk3s/test/k3s/internal/config"
	"github.com/capk3s/capk3s/test/k3s/internal/version"
	"github.com/capk3s/capk3s/test/sandbox/release"
)

// The kubelet's defaults.
const (
	heartbeatInterval   = 10 * time.Second
	statusReportPeriod  = 5 * time.Minute
	leaseDuration       = 40
	requestTimeout      = 10 * time.Second
	registrationBackoff = time.Second
	apiQPS              = 50
	apiBurst            = 100
)

// brokenKubeletLifetime is how long the kubelet of a broken release runs. It is long enough for a health check to see a ready K3s.
const brokenKubeletLifetime = 3 * time.Second

// Kubelet registers a Node and keeps it alive.
type Kubelet struct {
	spec   *Spec
	kube   kubernetes.Interface
	dialer *connrotation.Dialer
	// broken is set if the release has a kubelet that exits before it reports anything.
	broken bool
	// reported is when the status was last written.
	reported time.Time
}

// NewKubelet prepares a kubelet that talks to kube-apiserver as rest says.
func NewKubelet(spec *Spec, cfg *rest.Config) (*Kubelet, error) {
	cfg = rest.CopyConfig(cfg)
	cfg.Timeout, cfg.QPS, cfg.Burst = requestTimeout, apiQPS, apiBurst
	// A server that is cut off leaves connections that never end; they are
	// dropped when a heartbeat fails.
	dialer := connrotation.NewDialer((&net.Dialer{Timeout: requestTimeout, KeepAlive: 15 * time.Second}).DialContext)
	cfg.Dial = dialer.DialContext
	kube, err := kubernetes.NewForConfig(cfg)
	if err != nil {
		return nil, fmt.Errorf("kubelet client: %w", err)
	}
	return &Kubelet{spec: spec, kube: kube, dialer: dialer}, nil
}

// Register creates the Node, or takes up the one that is there, and returns
// when that has worked. A real kubelet keeps running until the context ends.
func (k *Kubelet) Register(ctx context.Context) error {
	if version.Defect() == release.KubeletExits {
		// K3s does not wait for the kubelet before it notifies systemd, so an agent reports that it is ready first.
		time.AfterFunc(brokenKubeletLifetime, func() { requestShutdown(errors.New("kubelet exited: this release is broken")) })
		k.broken = true
		return nil
	}
	register := k.register
	if k.spec.realKubelet {
		if err := startRealKubelet(ctx, k.spec); err != nil {
			return err
		}
		register = k.completeNode
	} else if k.spec.hasAgent {
		if err := k.serveLogs(ctx); err != nil {
			return fmt.Errorf("kubelet exited: %w", err)
		}
	}
	for {
		err := register(ctx)
		if err == nil {
			logrus.Infof("Successfully registered node %s", k.spec.Name)
			return nil
		}
		logrus.Infof("Unable to register node %s with API server: %v", k.spec.Name, err)
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(registrationBackoff):
		}
	}
}

func (k *Kubelet) register(ctx context.Context) error {
	nodes := k.kube.CoreV1().Nodes()
	_, err := nodes.Create(ctx, k.spec.object(), metav1.CreateOptions{})
	switch {
	case err == nil:
	case apierrors.IsAlreadyExists(err):
		if err := k.patch(ctx, map[string]any{"metadata": map[string]any{"labels": k.spec.defaultLabels()}}); err != nil {
			return err
		}
		if err := k.reportStatus(ctx); err != nil {
			return err
		}
	default:
		return err
	}
	k.reported = time.Now()
	return k.annotate(ctx)
}

// annotate sets the annotations and the label that K3s' agent adds to the kubelet's Node.
func (k *Kubelet) annotate(ctx context.Context) error {
	labels := map[string]*string{config.ClusterEgressLabel: nil}
	if k.spec.ClusterEgress {
		labels[config.ClusterEgressLabel] = new("true")
	}
	return k.patch(ctx, map[string]any{"metadata": map[string]any{"annotations": k.spec.Annotations, "labels": labels}})
}

func (k *Kubelet) patch(ctx context.Context, change map[string]any, subresources ...string) error {
	raw, err := json.Marshal(change)
	if err != nil {
		return err
	}
	_, err = k.kube.CoreV1().Nodes().Patch(ctx, k.spec.Name, types.StrategicMergePatchType, raw, metav1.PatchOptions{}, subresources...)
	return err
}

// Run sends heartbeats until the context ends. A Node that was deleted isn't
// made again: a kubelet doesn't either. Run returns at once if a real kubelet sends the heartbeats.
func (k *Kubelet) Run(ctx context.Context) {
	if k.spec.realKubelet || k.broken {
		return
	}
	ticker := time.NewTicker(heartbeatInterval)
	defer ticker.Stop()
	for {
		if err := k.heartbeat(ctx); err != nil && ctx.Err() == nil {
			logrus.Errorf("Error updating node status of %s, will retry: %v", k.spec.Name, err)
			k.dialer.CloseAll()
		}
		select {
		case <-ctx.Done():
			return
		case <-ticker.C:
		}
	}
}

func (k *Kubelet) heartbeat(ctx context.Context) error {
	node, err := k.kube.CoreV1().Nodes().Get(ctx, k.spec.Name, metav1.GetOptions{ResourceVersion: "0"})
	if err != nil {
		return err
	}
	if err := k.renewLease(ctx, node); err != nil {
		return err
	}
	if err := k.finishPods(ctx); err != nil {
		return err
	}
	if isReady(node) && time.Since(k.reported) < statusReportPeriod {
		return nil
	}
	return k.reportStatus(ctx)
}

// finishPods confirms the end of the Node's pods that are being deleted, which
// are there until the kubelet does so. No container has to end before.
func (k *Kubelet) finishPods(ctx context.Context) error {
	pods, err := k.kube.CoreV1().Pods(metav1.NamespaceAll).List(ctx, metav1.ListOptions{
		FieldSelector: "spec.nodeName=" + k.spec.Name, ResourceVersion: "0",
	})
	if err != nil {
		return fmt.Errorf("listing the pods of node %s: %w", k.spec.Name, err)
	}
	for i := range pods.Items {
		pod := &pods.Items[i]
		if pod.DeletionTimestamp == nil {
			continue
		}
		options := metav1.NewDeleteOptions(0)
		options.Preconditions = metav1.NewUIDPreconditions(string(pod.UID))
		if err := k.kube.CoreV1().Pods(pod.Namespace).Delete(ctx, pod.Name, *options); err != nil && !apierrors.IsNotFound(err) {
			return fmt.Errorf("finishing pod %s/%s: %w", pod.Namespace, pod.Name, err)
		}
	}
	return nil
}

// reportStatus writes the conditions and what else the kubelet owns of the
// status; conditions of others stay.
func (k *Kubelet) reportStatus(ctx context.Context) error {
	node, err := k.kube.CoreV1().Nodes().Get(ctx, k.spec.Name, metav1.GetOptions{})
	if err != nil {
		return err
	}
	status := k.spec.status()
	for i := range status.Conditions {
		for _, old := range node.Status.Conditions {
			if old.Type == status.Conditions[i].Type && old.Status == status.Conditions[i].Status {
				status.Conditions[i].LastTransitionTime = old.LastTransitionTime
			}
		}
	}
	if err := k.patch(ctx, map[string]any{"status": status}, "status"); err != nil {
		return err
	}
	k.reported = time.Now()
	return nil
}

func isReady(node *corev1.Node) bool {
	for _, condition := range node.Status.Conditions {
		if condition.Type == corev1.NodeReady {
			return condition.Status == corev1.ConditionTrue
		}
	}
	return false
}

func (k *Kubelet) renewLease(ctx context.Context, node *corev1.Node) error {
	leases := k.kube.CoordinationV1().Leases(corev1.NamespaceNodeLease)
	now := metav1.NowMicro()
	lease, err := leases.Get(ctx, k.spec.Name, metav1.GetOptions{})
	if apierrors.IsNotFound(err) {
		seconds := int32(leaseDuration)
		_, err = leases.Create(ctx, &coordinationv1.Lease{
			ObjectMeta: metav1.ObjectMeta{
				Name: k.spec.Name, Namespace: corev1.NamespaceNodeLease,
				OwnerReferences: []metav1.OwnerReference{{APIVersion: "v1", Kind: "Node", Name: node.Name, UID: node.UID}},
			},
			Spec: coordinationv1.LeaseSpec{HolderIdentity: &k.spec.Name, LeaseDurationSeconds: &seconds, RenewTime: &now},
		}, metav1.CreateOptions{})
		return err
	}
	if err != nil {
		return err
	}
	lease.Spec.RenewTime = &now
	_, err = leases.Update(ctx, lease, metav1.UpdateOptions{})
	return err
}
