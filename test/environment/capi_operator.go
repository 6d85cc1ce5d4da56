//go:build linux

package environment

import (
	"context"
	"encoding/json"
	"fmt"
	"net"
	"net/netip"
	"os"
	"path/filepath"
	"strconv"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	utilwait "k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// ClusterAPIOperator configures an installation by the real Cluster API Operator.
type ClusterAPIOperator struct {
	// Variables are those of [Env.ServeReleases], whose folder must have the result of [WriteCoreRelease].
	Variables []string
	// Providers are the manifests of the K3s providers, with their namespaces.
	Providers []byte
}

// coreRepository is Cluster API's repository on GitHub.
const coreRepository = "kubernetes-sigs/cluster-api"

// coreProvider is the manifest that installs Cluster API. Its argument is the version.
const coreProvider = `apiVersion: v1
kind: Namespace
metadata: {name: capi-system}
---
apiVersion: operator.cluster.x-k8s.io/v1alpha2
kind: CoreProvider
metadata: {name: cluster-api, namespace: capi-system}
spec:
  version: %[1]s
  fetchConfig:
    url: https://github.com/` + coreRepository + `/releases/%[1]s/core-components.yaml
`

// capiOperatorWebhookPort is unused on all addresses, because the webhook listens on all. Only one Operator can run at a time.
const capiOperatorWebhookPort = 9400

// WriteCoreRelease adds Cluster API's release to the folder of [Env.ServeReleases].
func WriteCoreRelease(folder string) error {
	core, err := manifest("cluster-api/v*")
	if err != nil {
		return err
	}
	return os.CopyFS(filepath.Join(folder, coreRepository, filepath.Base(core)), os.DirFS(core))
}

// installWithClusterAPIOperator starts the Cluster API Operator, and waits until it has installed Cluster API and the K3s providers.
func installWithClusterAPIOperator(ctx context.Context, m *Management) error {
	if err := m.startClusterAPIOperator(ctx); err != nil {
		return err
	}
	core, err := manifest("cluster-api/v*")
	if err != nil {
		return err
	}
	if err := m.ApplyProviders(ctx, fmt.Appendf(nil, coreProvider, filepath.Base(core))); err != nil {
		return err
	}
	// The Operator applies the components repeatedly, so core's webhooks must keep their Service.
	key := client.ObjectKey{Namespace: "capi-system", Name: "capi-controller-manager"}
	certificate, err := m.serveProcessWebhook(ctx, key, m.webhookPort())
	if err != nil {
		return err
	}
	m.options.CoreArgs = append(m.options.CoreArgs, "--webhook-cert-dir="+certificate)
	// The other providers wait for this condition, and the environment has no Deployment controller.
	_, err = m.Kubectl(ctx, "patch", "deployment", key.Name, "--namespace="+key.Namespace, "--subresource=status",
		`--patch={"status":{"conditions":[{"type":"Available","status":"True"}]}}`)
	if err != nil {
		return err
	}
	return m.ApplyProviders(ctx, m.options.ClusterAPIOperator.Providers)
}

// startClusterAPIOperator applies the Operator's manifests, and runs it as a process, which can reach the environment's GitHub.
func (m *Management) startClusterAPIOperator(ctx context.Context) error {
	components, err := manifest("capi-operator/v*/operator-components.yaml")
	if err != nil {
		return err
	}
	if _, err := m.Kubectl(ctx, "apply", "--server-side", "-f", components); err != nil {
		return err
	}
	if err := m.awaitCRDs(ctx); err != nil {
		return err
	}
	key := client.ObjectKey{Namespace: "capi-operator-system", Name: "capi-operator-controller-manager"}
	certificate, err := m.serveProcessWebhook(ctx, key, capiOperatorWebhookPort)
	if err != nil {
		return err
	}
	kubeconfig, err := m.writeKubeconfig("capi-operator", administrators)
	if err != nil {
		return err
	}
	port := strconv.Itoa(capiOperatorWebhookPort)
	variables := append([]string{"HOME=" + m.dir, "XDG_CONFIG_HOME=" + m.path(".config")}, m.options.ClusterAPIOperator.Variables...)
	m.capiOperator, err = m.start(ctx, "capi-operator", "capi-operator", variables, []string{
		"--kubeconfig=" + kubeconfig, "--webhook-port=" + port, "--webhook-cert-dir=" + certificate,
		"--health-addr=0", "--diagnostics-address=0", "--profiler-address=",
	}, listensOn(net.JoinHostPort(m.options.Address, port)))
	return err
}

// serveProcessWebhook is [Management.serveWebhook] for a Deployment that runs as a process at the management cluster's address.
func (m *Management) serveProcessWebhook(ctx context.Context, key client.ObjectKey, port uint16) (string, error) {
	deployment := &appsv1.Deployment{}
	if err := m.Client.Get(ctx, key, deployment); err != nil {
		return "", fmt.Errorf("reading Deployment %s: %w", key.Name, err)
	}
	return m.serveWebhook(ctx, netip.AddrPortFrom(netip.MustParseAddr(m.options.Address), port), deployment)
}

// ApplyProviders applies manifests for the Cluster API Operator, and waits until it has installed the version of each provider.
func (m *Management) ApplyProviders(ctx context.Context, manifests []byte) error {
	if err := m.Apply(ctx, manifests); err != nil {
		return err
	}
	var pending error
	err := utilwait.PollUntilContextTimeout(ctx, time.Second, 3*startPatience, true, func(context.Context) (bool, error) {
		pending = m.checkProviders(ctx)
		return pending == nil, nil
	})
	if err != nil {
		return fmt.Errorf("waiting for the Cluster API Operator: %w", pending)
	}
	return nil
}

// checkProviders returns an error with the status of a provider whose spec is not installed yet.
func (m *Management) checkProviders(ctx context.Context) error {
	out, err := m.Kubectl(ctx, "get", "coreproviders,bootstrapproviders,controlplaneproviders,infrastructureproviders", "--all-namespaces", "--output=json")
	if err != nil {
		return err
	}
	var providers struct {
		Items []struct {
			Kind     string
			Metadata metav1.ObjectMeta
			Spec     struct{ Version string }
			Status   struct {
				InstalledVersion   string
				ObservedGeneration int64
				Conditions         []metav1.Condition
			}
		}
	}
	if err := json.Unmarshal([]byte(out), &providers); err != nil {
		return fmt.Errorf("decoding the providers: %w", err)
	}
	for _, p := range providers.Items {
		if p.Status.InstalledVersion != p.Spec.Version || p.Status.ObservedGeneration != p.Metadata.Generation {
			return fmt.Errorf("%s %s is not installed: %+v", p.Kind, p.Spec.Version, p.Status)
		}
	}
	return nil
}
