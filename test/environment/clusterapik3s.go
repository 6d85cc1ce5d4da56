//go:build linux

package environment

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/hack/release"
	"github.com/capk3s/capk3s/test/clusterapik3s"
)

func (m *Management) clusterAPIK3sRepositories() (map[string]release.Files, error) {
	if dir := m.options.ClusterAPIK3sDir; dir != "" {
		return clusterapik3s.ReadRepositories(dir)
	}
	return clusterapik3s.Repositories()
}

// StartClusterAPIK3s runs the two providers of the real cluster-api-k3s, with their own arguments, roles and webhooks. They have no
// probes, so their webhooks may not be ready when it returns. [Management.StartOperator] stops them.
func (m *Management) StartClusterAPIK3s(ctx context.Context) (err error) {
	if m.Bootstrap, err = m.startClusterAPIK3sPod(ctx, bootstrapDeployment, "bootstrap"); err != nil {
		return err
	}
	m.ControlPlane, err = m.startClusterAPIK3sPod(ctx, controlPlaneDeployment, "controlplane")
	return err
}

func (m *Management) startClusterAPIK3sPod(ctx context.Context, key client.ObjectKey, binary string) (*Pod, error) {
	deployment := &appsv1.Deployment{}
	if err := m.Client.Get(ctx, key, deployment); err != nil {
		return nil, fmt.Errorf("reading Deployment %s: %w", key.Name, err)
	}
	// The binary has no flag for the webhook's certificate, and reads it from a fixed path below TMPDIR.
	tmp := m.path("tmp-" + binary)
	if err := os.MkdirAll(filepath.Join(tmp, "k8s-webhook-server"), 0o755); err != nil {
		return nil, err
	}
	if err := os.Symlink(m.webhookFolder(key.Namespace), filepath.Join(tmp, "k8s-webhook-server", "serving-certs")); err != nil {
		return nil, err
	}
	spec := &deployment.Spec.Template.Spec
	container := &spec.Containers[0]
	container.Env = append(container.Env, corev1.EnvVar{Name: "TMPDIR", Value: tmp})
	// The API server sets this default only in Pods.
	spec.ServiceAccountName = "default"
	if err := m.Client.Update(ctx, deployment); err != nil {
		return nil, fmt.Errorf("updating Deployment %s: %w", key.Name, err)
	}
	m.options.Images = map[string]string{container.Image: filepath.Join(m.options.ClusterAPIK3sDir, binary)}
	pod, err := m.newPod(ctx, key, nil)
	if err != nil {
		return nil, fmt.Errorf("running Deployment %s: %w", key.Name, err)
	}
	pod.Name = "cluster-api-k3s-" + binary
	pod.args = slices.DeleteFunc(pod.args, func(arg string) bool { return strings.HasPrefix(arg, "--webhook-cert-dir=") })
	return pod, m.launch(ctx, pod.Process)
}
