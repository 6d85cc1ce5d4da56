//go:build linux

package environment

import (
	"context"
	"errors"
	"fmt"
	"net/netip"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	corev1 "k8s.io/api/core/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/config"
	"sigs.k8s.io/controller-runtime/pkg/log/zap"
	"sigs.k8s.io/controller-runtime/pkg/metrics/server"

	"github.com/capk3s/capk3s/test/sandbox/cloud"
	"github.com/capk3s/capk3s/test/sandbox/cri"
)

// hostingControllers are the controllers of kube-controller-manager that only a management cluster with a node needs.
var hostingControllers = []string{
	"statefulset-controller", "endpointslice-controller", "disruption-controller", "pod-garbage-collector-controller",
	"persistentvolume-binder-controller", "persistentvolumeclaim-protection-controller", "persistentvolume-protection-controller",
}

// Hosting lets a management cluster run pods. It consists of one node with a real kubelet, containerd and runc, the real
// controllers for StatefulSets, Services and volumes, and the stand-ins of package [cloud].
type Hosting struct {
	// NodeName is the name of the Node.
	NodeName string
	// LogDir holds one file for each run of a container, also after its pod was deleted. A file's name begins with the pod's
	// namespace and name, separated by an underscore.
	LogDir string
	// RootOnly reports that pods run as user 0 whatever their spec says, because the environment maps only one user.
	RootOnly bool

	management *Management
	// index numbers the nodes of the environment. The node's addresses derive from it.
	index byte
	// cleanups undo the steps of the start, and run in reverse order.
	cleanups []func()

	imagesMu sync.Mutex
	// imported holds the names of the node's images, and unpacked their layers.
	imported []string
	unpacked []*cri.Layer
}

// StartHosting gives a running management cluster one node, so that it can run hosted control planes. It is idempotent and safe
// for concurrent use. The context bounds only the start; the node and its pods end with [Management.Stop].
func (m *Management) StartHosting(ctx context.Context) (*Hosting, error) {
	m.hostingMu.Lock()
	defer m.hostingMu.Unlock()
	if m.hosting != nil {
		return m.hosting, nil
	}
	if err := CheckPods(); err != nil {
		return nil, err
	}
	h := &Hosting{
		NodeName: m.options.Name + "-node", LogDir: filepath.Join(m.env.LogDir, m.options.Name, "pods"),
		management: m, index: byte(m.env.nodes.Add(1)), //nolint:gosec // An environment has far fewer than 255 nodes.
	}
	for _, step := range []struct {
		name string
		run  func(context.Context) error
	}{
		{"starting the controllers", h.startControllers},
		{"creating the network", h.createNetwork},
		{"writing the node's files", h.writeNodeFiles},
		{"collecting the logs of pods", h.collectLogs},
		{"starting the kubelet", h.startNode},
		{"importing the pause image", h.importPause},
		{"admitting pods", h.admitUsers},
		{"starting the scheduler, provisioner and load balancer", h.startCloud},
	} {
		if err := step.run(ctx); err != nil {
			h.stop()
			return nil, fmt.Errorf("adding a node to management cluster %s: %s: %w", m.options.Name, step.name, err)
		}
	}
	m.hosting = h
	return h, nil
}

// stopHosting ends the node and its pods, if there is one. Volumes keep their data.
func (m *Management) stopHosting() {
	m.hostingMu.Lock()
	defer m.hostingMu.Unlock()
	if m.hosting != nil {
		m.hosting.stop()
		m.hosting = nil
	}
}

func (h *Hosting) onStop(cleanup func()) { h.cleanups = append(h.cleanups, cleanup) }

func (h *Hosting) stop() {
	for _, cleanup := range slices.Backward(h.cleanups) {
		cleanup()
	}
}

// PodNetwork returns the network of the node's pods. The test can reach it, but machines and the operator cannot.
func (h *Hosting) PodNetwork() netip.Prefix {
	return netip.PrefixFrom(netip.AddrFrom4([4]byte{10, 244, h.index, 0}), 24)
}

// VolumeDir returns the directory of a bound claim's volume, as the calling process sees it.
func (h *Hosting) VolumeDir(ctx context.Context, namespace, claim string) (string, error) {
	object := &corev1.PersistentVolumeClaim{}
	if err := h.management.Client.Get(ctx, client.ObjectKey{Namespace: namespace, Name: claim}, object); err != nil {
		return "", fmt.Errorf("reading claim %s: %w", claim, err)
	}
	if object.Status.Phase != corev1.ClaimBound {
		return "", fmt.Errorf("claim %s is not bound: its phase is %s", claim, object.Status.Phase)
	}
	volume := &corev1.PersistentVolume{}
	if err := h.management.Client.Get(ctx, client.ObjectKey{Name: object.Spec.VolumeName}, volume); err != nil {
		return "", fmt.Errorf("reading the volume of claim %s: %w", claim, err)
	}
	if volume.Spec.Local == nil {
		return "", fmt.Errorf("the volume of claim %s is not a directory", claim)
	}
	return volume.Spec.Local.Path, nil
}

// volumesDir holds the volumes of all management clusters, as a cloud's region holds the disks of all its clusters.
func (w *Env) volumesDir() string { return filepath.Join(w.Dir, "volumes") }

func (h *Hosting) startControllers(ctx context.Context) error {
	m := h.management
	const name = "node-controller-manager"
	kubeconfig, err := m.writeKubeconfig(name, administrators)
	if err != nil {
		return err
	}
	process, err := m.start(ctx, name, "kube-controller-manager", nil, []string{
		"--kubeconfig=" + kubeconfig, "--leader-elect=false", "--secure-port=0", "--controllers=" + strings.Join(hostingControllers, ","),
		"--flex-volume-plugin-dir=" + m.path("volume-plugins"), // The default is a directory of the host.
	}, func(context.Context) error { return nil })
	if err != nil {
		return err
	}
	h.onStop(process.Kill)
	return nil
}

// startCloud runs the stand-ins in this process, because all management clusters share one pool of addresses.
func (h *Hosting) startCloud(ctx context.Context) error {
	m := h.management
	if err := m.Client.Create(ctx, cloud.DefaultStorageClass()); client.IgnoreAlreadyExists(err) != nil {
		return fmt.Errorf("creating the default StorageClass: %w", err)
	}
	file, err := os.Create(filepath.Join(m.env.LogDir, m.options.Name, "cloud.log"))
	if err != nil {
		return err
	}
	h.onStop(func() { _ = file.Close() })
	log := zap.New(zap.WriteTo(file))
	mgr, err := ctrl.NewManager(m.Config, ctrl.Options{
		Logger: log, Metrics: server.Options{BindAddress: "0"}, Controller: config.Controller{SkipNameValidation: new(true)},
	})
	if err != nil {
		return err
	}
	balancer := &cloud.LoadBalancer{Client: mgr.GetClient(), Pool: loadBalancerPool}
	err = errors.Join(
		balancer.SetupWithManager(mgr),
		(&cloud.Scheduler{Client: mgr.GetClient(), NodeName: h.NodeName}).SetupWithManager(mgr),
		(&cloud.Provisioner{Client: mgr.GetClient(), Dir: m.env.volumesDir()}).SetupWithManager(mgr),
	)
	if err != nil {
		return err
	}
	h.runUntilStop(ctx, func(ctx context.Context) {
		defer balancer.Close()
		if err := mgr.Start(ctx); err != nil {
			log.Error(err, "The manager failed")
		}
	})
	return nil
}

// runUntilStop runs a function in the background. Its context ends when the node stops, and not with the given one.
func (h *Hosting) runUntilStop(ctx context.Context, run func(context.Context)) {
	ctx, cancel := context.WithCancel(context.WithoutCancel(ctx))
	var running sync.WaitGroup
	running.Go(func() { run(ctx) })
	h.onStop(func() {
		cancel()
		running.Wait()
	})
}
