//go:build linux

package environment

import (
	"context"
	"crypto/tls"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"

	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	utilversion "k8s.io/apimachinery/pkg/util/version"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/hack/checkout"
	"github.com/capk3s/capk3s/hack/release"
	"github.com/capk3s/capk3s/test/clusterapik3s"
	"github.com/capk3s/capk3s/test/releases"
)

// OperatorVersion is the version as which a management cluster installs the checkout.
const OperatorVersion = release.NextVersion

// NextOperatorVersion is the patch release after OperatorVersion. It is also built from the checkout, so that clusterctl has an
// upgrade to offer.
var NextOperatorVersion = func() string {
	current := utilversion.MustParseSemantic(OperatorVersion)
	return "v" + current.WithPatch(current.Patch()+1).String()
}()

const operatorImage = releases.Image

// operatorProviders are clusterctl's names for the two providers.
var operatorProviders = []string{"bootstrap-k3s", "control-plane-k3s"}

// The Deployments of the two providers.
var (
	bootstrapDeployment    = client.ObjectKey{Namespace: "capi-k3s-bootstrap-system", Name: "capi-k3s-bootstrap-controller-manager"}
	controlPlaneDeployment = client.ObjectKey{Namespace: "capi-k3s-control-plane-system", Name: "capi-k3s-control-plane-controller-manager"}
)

// The repositories of the operator and of cluster-api-k3s, called as on GitHub: a
// user of the latter puts one in place of the other.
const (
	operatorRepository      = "capk3s/capk3s"
	clusterAPIK3sRepository = "k3s-io/cluster-api-k3s"
)

// writeRepositories makes releases of the operator, and one of cluster-api-k3s, for
// clusterctl.
func (m *Management) writeRepositories() error {
	versions := []string{OperatorVersion, NextOperatorVersion}
	if released := m.options.Release; released != nil {
		versions = versions[:1]
		for _, provider := range operatorProviders {
			if err := os.CopyFS(m.path(filepath.Join(operatorRepository, provider, released.Version)), os.DirFS(released.FilesDir)); err != nil {
				return fmt.Errorf("copying the files of release %s: %w", released.Version, err)
			}
		}
	}
	if m.options.ClusterAPIK3s {
		// "clusterctl upgrade apply" takes the newest, and "clusterctl move" needs the same in the other management cluster.
		versions = versions[:1]
	}
	for _, version := range versions {
		files, err := release.Repository(release.Options{Version: version, Image: operatorImage})
		if err != nil {
			return err
		}
		for _, provider := range operatorProviders {
			if err := files.WriteTo(m.path(filepath.Join(operatorRepository, provider, version))); err != nil {
				return err
			}
		}
	}
	if !m.options.ClusterAPIK3s {
		return nil
	}
	repositories, err := m.clusterAPIK3sRepositories()
	if err != nil {
		return err
	}
	for provider, files := range repositories {
		if err := files.WriteTo(m.path(filepath.Join(clusterAPIK3sRepository, provider, clusterapik3s.Version))); err != nil {
			return err
		}
	}
	return nil
}

// StartOperator runs the operator as its Deployments, in the state that they are
// in now, ask for. Pods that run are ended first.
func (m *Management) StartOperator(ctx context.Context) error {
	for _, provider := range []struct {
		pod **Pod
		key client.ObjectKey
	}{{&m.Bootstrap, bootstrapDeployment}, {&m.ControlPlane, controlPlaneDeployment}} {
		if *provider.pod != nil {
			(*provider.pod).Stop()
		}
		if m.options.Turtles {
			provider.key.Namespace = strings.TrimPrefix(provider.key.Namespace, "capi-")
		}
		pod, err := m.startPod(ctx, provider.key, m.options.OperatorArgs)
		if err != nil {
			return err
		}
		*provider.pod = pod
	}
	return nil
}

// StartInfrastructure runs the provider for existing hosts, which clusterctl must have installed.
func (m *Management) StartInfrastructure(ctx context.Context) (err error) {
	m.Infrastructure, err = m.startPod(ctx, client.ObjectKey{Namespace: "capi-k3s-infrastructure-system", Name: "capi-k3s-infrastructure-controller-manager"}, nil)
	return err
}

// HostedVariable is the variable with which clusterctl sets the feature gate HostedControlPlane.
const HostedVariable = "EXP_K3S_HOSTED_CONTROL_PLANE"

// EnableHosted grants the operator the additional permissions that hosted control planes need. [Env.StartManagement] calls it if
// [HostedVariable] is true and it installs the checkout's operator. A test that upgrades to that operator must call it itself.
func (m *Management) EnableHosted(ctx context.Context) error {
	_, err := m.Kubectl(ctx, "apply", "--server-side", "-k", filepath.Join(checkout.Root(), "config/hosted"))
	return err
}

// Operator is the pods of the running providers.
func (m *Management) Operator() []*Pod {
	var pods []*Pod
	for _, pod := range []*Pod{m.Bootstrap, m.ControlPlane, m.Infrastructure} {
		if pod != nil {
			pods = append(pods, pod)
		}
	}
	return pods
}

// Metrics reads a pod's metrics as a monitoring system does: over TLS, with the
// token of a service account that may read them.
func (m *Management) Metrics(ctx context.Context, pod *Pod) ([]byte, error) {
	token, err := m.metricsToken(ctx)
	if err != nil {
		return nil, err
	}
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, fmt.Sprintf("https://%s:8443/metrics", pod.Address), nil)
	if err != nil {
		return nil, err
	}
	request.Header.Set("Authorization", "Bearer "+token)
	// The certificate is self-signed.
	transport := &http.Transport{TLSClientConfig: &tls.Config{InsecureSkipVerify: true}}
	defer transport.CloseIdleConnections()
	response, err := (&http.Client{Transport: transport}).Do(request)
	if err != nil {
		return nil, fmt.Errorf("reading the metrics of %s: %w", pod.Name, err)
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK {
		return nil, fmt.Errorf("reading the metrics of %s: %s", pod.Name, response.Status)
	}
	return io.ReadAll(response.Body)
}

// metricsToken is a token of a service account that may read metrics and
// nothing else.
func (m *Management) metricsToken(ctx context.Context) (string, error) {
	meta := metav1.ObjectMeta{Name: "metrics-reader"}
	account := &corev1.ServiceAccount{Namespace: metav1.NamespaceSystem, Name: meta.Name}
	for _, object := range []client.Object{
		account,
		&rbacv1.ClusterRole{ObjectMeta: meta, Rules: []rbacv1.PolicyRule{{NonResourceURLs: []string{"/metrics"}, Verbs: []string{"get"}}}},
		&rbacv1.ClusterRoleBinding{
			ObjectMeta: meta, RoleRef: rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "ClusterRole", Name: meta.Name},
			Subjects: []rbacv1.Subject{{Kind: rbacv1.ServiceAccountKind, Namespace: account.Namespace, Name: account.Name}},
		},
	} {
		if err := m.Client.Create(ctx, object); err != nil && !apierrors.IsAlreadyExists(err) {
			return "", fmt.Errorf("letting metrics be read: %w", err)
		}
	}
	return m.serviceAccountToken(ctx, account.Namespace, account.Name)
}

// startOperator runs the operator unless its processes are left to the caller.
func (m *Management) startOperator(ctx context.Context) error {
	if m.options.NoOperator || m.options.ClusterAPIK3s {
		return nil
	}
	return m.StartOperator(ctx)
}

// stopPods ends pods; those that never ran are nil.
func stopPods(pods ...*Pod) {
	for _, pod := range pods {
		if pod != nil {
			pod.Stop()
		}
	}
}
