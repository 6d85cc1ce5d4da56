package envtest

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/test/programs"
)

// StartControllerManager runs a real kube-controller-manager with garbage collection, namespace deletion, StatefulSets and
// claim protection until the test ends. Tests that overlap share one process. It returns once the garbage collector has
// removed a probe object.
//
// The garbage collector acts on all namespaces, so do not call it in parallel with tests that use owners that do not exist.
func (e *Env) StartControllerManager(t testing.TB) {
	t.Helper()
	e.Require(t)
	program := programs.Require(t, "kube-controller-manager")
	m := &e.controllerManager
	err := m.acquire(program, e.KubeConfig)
	t.Cleanup(func() { m.release(t) })
	require.NoError(t, err, "starting kube-controller-manager")
	e.awaitGarbageCollection(t)
}

// controllerManager is a kube-controller-manager process that runs while it has users.
type controllerManager struct {
	mu    sync.Mutex
	users int
	dir   string
	cmd   *exec.Cmd
	guard *guard
}

func (m *controllerManager) acquire(program string, kubeconfig []byte) (err error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.users++; m.users > 1 {
		return nil
	}
	if m.dir, err = os.MkdirTemp("", "kube-controller-manager"); err != nil {
		return err
	}
	if err := os.WriteFile(filepath.Join(m.dir, "kubeconfig"), kubeconfig, 0o600); err != nil {
		return err
	}
	log, err := os.Create(filepath.Join(m.dir, "log"))
	if err != nil {
		return err
	}
	defer log.Close()
	cmd := exec.Command(program,
		"--kubeconfig="+filepath.Join(m.dir, "kubeconfig"),
		"--controllers=garbage-collector-controller,namespace-controller,statefulset-controller,persistentvolumeclaim-protection-controller",
		"--leader-elect=false",
		"--secure-port=0",
		"--kube-api-qps=1000", "--kube-api-burst=2000")
	cmd.Stdout, cmd.Stderr = log, log
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	if err := cmd.Start(); err != nil {
		return err
	}
	m.cmd = cmd
	m.guard, err = newGuard(cmd.Process.Pid)
	return err
}

func (m *controllerManager) release(t testing.TB) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if content, err := os.ReadFile(filepath.Join(m.dir, "log")); err == nil && t.Failed() {
		t.Logf("kube-controller-manager:\n%s", content[max(0, len(content)-8000):])
	}
	if m.users--; m.users > 0 {
		return
	}
	if m.cmd != nil {
		_ = m.cmd.Process.Kill()
		_ = m.cmd.Wait()
	}
	m.guard.release()
	m.cmd, m.guard = nil, nil
	require.NoError(t, os.RemoveAll(m.dir))
}

// awaitGarbageCollection waits until an object whose only owner doesn't exist disappears.
func (e *Env) awaitGarbageCollection(t testing.TB) {
	t.Helper()
	orphan := &corev1.ConfigMap{
		Namespace:    e.Namespace(t),
		GenerateName: "orphan-",
		OwnerReferences: []metav1.OwnerReference{{
			APIVersion: "v1", Kind: "ConfigMap", Name: "gone", UID: "00000000-0000-0000-0000-000000000000",
		}},
	}
	require.NoError(t, e.Client.Create(context.Background(), orphan))
	require.Eventually(t, func() bool {
		err := e.Client.Get(context.Background(), client.ObjectKeyFromObject(orphan), &corev1.ConfigMap{})
		return apierrors.IsNotFound(err)
	}, startTimeout, 200*time.Millisecond, "the garbage collector didn't start")
}
