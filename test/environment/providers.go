//go:build linux

package environment

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	appsv1 "k8s.io/api/apps/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/client-go/util/retry"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/capk3s/capk3s/hack/checkout"
	"github.com/capk3s/capk3s/hack/release"
	"github.com/capk3s/capk3s/test/clusterapik3s"
	"github.com/capk3s/capk3s/test/programs"
)

// run runs a test program to its end, as the management cluster's administrator.
func (m *Management) run(ctx context.Context, stdin []byte, name string, args ...string) ([]byte, error) {
	path, err := programs.Find(name)
	if err != nil {
		return nil, err
	}
	cmd := exec.CommandContext(ctx, path, args...)
	cmd.Stdin = bytes.NewReader(stdin)
	return m.output(cmd)
}

// output runs a command that finds the administrator's configurations where kubectl and clusterctl look for them.
func (m *Management) output(cmd *exec.Cmd) ([]byte, error) {
	cmd.Env = append(cmd.Environ(), "KUBECONFIG="+m.Kubeconfig, "HOME="+m.dir, "XDG_CONFIG_HOME="+m.path(".config"),
		"KUBECACHEDIR="+m.path("kubectl-cache"), "CLUSTERCTL_DISABLE_VERSIONCHECK=true")
	var stdout, stderr bytes.Buffer
	cmd.Stdout, cmd.Stderr = &stdout, &stderr
	if err := cmd.Run(); err != nil {
		return stdout.Bytes(), fmt.Errorf("%s: %w: %s", strings.Join(cmd.Args, " "), err, stderr.Bytes())
	}
	return stdout.Bytes(), nil
}

// Shell runs commands as the documentation has them, and returns what they print.
func (m *Management) Shell(ctx context.Context, commands string) (string, error) {
	folders := ""
	for _, name := range []string{"kubectl", "clusterctl"} {
		path, err := programs.Find(name)
		if err != nil {
			return "", err
		}
		folders += filepath.Dir(path) + ":"
	}
	cmd := exec.CommandContext(ctx, "sh", "-e", "-c", commands)
	cmd.Env = os.Environ()
	if engine := m.options.Docker; engine != nil {
		cmd.Env, folders = append(cmd.Env, engine.variables()...), folders+engine.binaries+":"
	}
	cmd.Env = append(cmd.Env, "PATH="+folders+os.Getenv("PATH"))
	out, err := m.output(cmd)
	return string(out), err
}

// Kubectl runs kubectl against the management cluster and returns what it prints.
func (m *Management) Kubectl(ctx context.Context, args ...string) (string, error) {
	out, err := m.run(ctx, nil, "kubectl", args...)
	return string(out), err
}

// Clusterctl runs clusterctl against the management cluster and returns what it prints.
func (m *Management) Clusterctl(ctx context.Context, args ...string) (string, error) {
	out, err := m.run(ctx, nil, "clusterctl", args...)
	return string(out), err
}

// Apply applies manifests, on behalf of a user.
func (m *Management) Apply(ctx context.Context, manifests []byte) error {
	_, err := m.run(ctx, manifests, "kubectl", "apply", "--server-side", "--force-conflicts", "-f", "-")
	return err
}

// install installs the components of Cluster API core and of the operator with
// clusterctl, and leads core's webhooks to the process that stands in for its
// Deployment.
func (m *Management) install(ctx context.Context) error {
	certManager, err := manifest("cert-manager/v*/crds.yaml")
	if err != nil {
		return err
	}
	if _, err := m.Kubectl(ctx, "apply", "--server-side", "-f", certManager); err != nil {
		return err
	}
	if err := m.options.Install(ctx, m); err != nil {
		return err
	}
	if m.options.ClusterAPIOperator != nil {
		return nil // That installation has its own variables, and has routed core's webhooks.
	}
	// clusterctl has passed the same variable to the operator.
	hosted, _ := strconv.ParseBool(os.Getenv(HostedVariable))
	if hosted && m.options.Release == nil && !m.options.ClusterAPIK3s {
		if err := m.EnableHosted(ctx); err != nil {
			return err
		}
	}
	// The API server may still write the status of what was just installed.
	return retry.RetryOnConflict(retry.DefaultRetry, func() error { return m.redirectWebhooks(ctx) })
}

// dockerRepository is the local repository of the docker provider.
const dockerRepository = "infrastructure-docker"

// installFromFiles has clusterctl take the components from a repository of local
// files.
func installFromFiles(ctx context.Context, m *Management) error {
	components, err := manifest("cluster-api/v*/core-components.yaml")
	if err != nil {
		return err
	}
	if dir := os.Getenv(capiVariable); dir != "" {
		components = filepath.Join(dir, filepath.Base(components))
	}
	if err := m.writeRepositories(); err != nil {
		return err
	}
	repository, k3s := operatorRepository, OperatorVersion
	if m.options.ClusterAPIK3s {
		repository, k3s = clusterAPIK3sRepository, clusterapik3s.Version
	}
	if m.options.Release != nil {
		k3s = m.options.Release.Version
	}
	// clusterctl requires a local repository to be in a directory with the provider's name.
	if err := os.Symlink(filepath.Dir(filepath.Dir(components)), m.path(dockerRepository)); err != nil {
		return err
	}
	if err := m.writeClusterctlConfig(components, repository); err != nil {
		return err
	}
	version := filepath.Base(filepath.Dir(components))
	if m.options.Turtles {
		return m.installLikeTurtles(ctx, version, k3s)
	}
	args := []string{"init", "--core=cluster-api:" + version, "--bootstrap=k3s:" + k3s, "--control-plane=k3s:" + k3s}
	if m.options.Docker != nil {
		args = append(args, "--infrastructure=docker:"+version)
	}
	_, err = m.Clusterctl(ctx, args...)
	return err
}

// writeClusterctlConfig says where the providers are: those called k3s in the given repository.
func (m *Management) writeClusterctlConfig(core, repository string) error {
	config, err := yaml.Marshal(map[string]any{
		"providers": []map[string]string{
			{"name": "cluster-api", "type": "CoreProvider", "url": core},
			{"name": "docker", "type": "InfrastructureProvider", "url": m.path(dockerRepository + "/latest/infrastructure-components-development.yaml")},
			{"name": "k3s", "type": "BootstrapProvider", "url": m.path(filepath.Join(repository, "bootstrap-k3s/latest", release.BootstrapComponents))},
			{"name": "k3s", "type": "ControlPlaneProvider", "url": m.path(filepath.Join(repository, "control-plane-k3s/latest", release.ControlPlaneComponents))},
		},
		"cert-manager": map[string]string{"externallyProvisioned": "true"},
	})
	if err != nil {
		return fmt.Errorf("encoding clusterctl's configuration: %w", err)
	}
	return writeFiles(m.path(".config/cluster-api"), map[string][]byte{"clusterctl.yaml": config})
}

// manifest finds the one file in the cache that matches the pattern.
func manifest(pattern string) (string, error) {
	cache, err := programs.CacheDir()
	if err != nil {
		return "", err
	}
	found, err := filepath.Glob(filepath.Join(cache, "manifests", pattern))
	if err != nil {
		return "", fmt.Errorf("looking for %s: %w", pattern, err)
	}
	if len(found) == 0 {
		return "", fmt.Errorf("%s is missing: run \"make test-binaries\"", pattern)
	}
	return found[len(found)-1], nil
}

// redirectWebhooks replaces the services of core's webhooks, of which there are
// none, by the address of the process. (An EndpointSlice can't do it: it may
// hold no loopback address.)
func (m *Management) redirectWebhooks(ctx context.Context) error {
	selector := client.MatchingLabels{clusterv1.ProviderNameLabel: "cluster-api"}
	mutating, validating := &admissionv1.MutatingWebhookConfigurationList{}, &admissionv1.ValidatingWebhookConfigurationList{}
	crds := &apiextensionsv1.CustomResourceDefinitionList{}
	for _, list := range []client.ObjectList{mutating, validating, crds} {
		if err := m.Client.List(ctx, list, selector); err != nil {
			return fmt.Errorf("listing webhooks: %w", err)
		}
	}
	var changed []client.Object
	for i := range mutating.Items {
		for j := range mutating.Items[i].Webhooks {
			m.redirect(&mutating.Items[i].Webhooks[j].ClientConfig)
		}
		changed = append(changed, &mutating.Items[i])
	}
	for i := range validating.Items {
		for j := range validating.Items[i].Webhooks {
			m.redirect(&validating.Items[i].Webhooks[j].ClientConfig)
		}
		changed = append(changed, &validating.Items[i])
	}
	for i := range crds.Items {
		conversion := crds.Items[i].Spec.Conversion
		if conversion == nil || conversion.Webhook == nil || conversion.Webhook.ClientConfig.Service == nil {
			continue
		}
		path := ptr.Deref(conversion.Webhook.ClientConfig.Service.Path, "")
		conversion.Webhook.ClientConfig = &apiextensionsv1.WebhookClientConfig{URL: m.webhookURL(path), CABundle: m.ca.pem}
		changed = append(changed, &crds.Items[i])
	}
	for _, obj := range changed {
		if err := m.Client.Update(ctx, obj); err != nil {
			return fmt.Errorf("redirecting the webhooks of %s: %w", obj.GetName(), err)
		}
	}
	return nil
}

func (m *Management) redirect(config *admissionv1.WebhookClientConfig) {
	if config.Service == nil {
		return
	}
	*config = admissionv1.WebhookClientConfig{URL: m.webhookURL(ptr.Deref(config.Service.Path, "")), CABundle: m.ca.pem}
}

func (m *Management) webhookURL(path string) *string {
	return new("https://" + net.JoinHostPort(m.options.Address, fmt.Sprint(m.webhookPort())) + path)
}

// webhookPort follows from the address, since core listens on all of them: 9443
// for the first management cluster, 9444 for the second.
func (m *Management) webhookPort() uint16 {
	address := net.ParseIP(m.options.Address).To4()
	return 9442 + uint16(address[3])
}

func (m *Management) startCore(ctx context.Context) error {
	kubeconfig, err := m.writeKubeconfig("cluster-api-core", administrators)
	if err != nil {
		return err
	}
	health := net.JoinHostPort(m.options.Address, "9440")
	m.Core, err = m.start(ctx, "cluster-api-core", "cluster-api-core",
		[]string{"POD_NAMESPACE=capi-system", "POD_NAME=capi-controller-manager", "POD_UID=00000000-0000-0000-0000-000000000000"},
		append([]string{
			"--kubeconfig=" + kubeconfig, "--leader-elect=false", "--feature-gates=ClusterTopology=true,MachinePool=true",
			fmt.Sprint("--webhook-port=", m.webhookPort()), "--webhook-cert-dir=" + m.path("webhook"),
			"--health-addr=" + health, "--diagnostics-address=" + net.JoinHostPort(m.options.Address, "8081"), "--insecure-diagnostics",
		}, m.options.CoreArgs...),
		func(ctx context.Context) error {
			return errors.Join(getOK(ctx, "http://"+health+"/readyz"), getOK(ctx, "http://"+health+"/healthz"))
		})
	return err
}

func (m *Management) startSandbox(ctx context.Context) error {
	if err := m.InstallSandboxKinds(ctx); err != nil {
		return err
	}
	kubeconfig, err := m.writeKubeconfig("sandbox-manager", administrators)
	if err != nil {
		return err
	}
	endpoints, err := m.endpoints()
	if err != nil {
		return err
	}
	health := net.JoinHostPort(m.options.Address, "9442")
	m.Sandbox, err = m.start(ctx, "sandbox-manager", "sandbox-manager", nil, []string{
		"--kubeconfig=" + kubeconfig, "--health-addr=" + health,
		"--dir=" + m.Host.Dir, "--log-dir=" + m.Host.LogDir, "--bin-dir=" + m.Host.BinDir, "--assets-dir=" + m.Host.AssetsDir,
		"--k3s-binary=" + m.Host.K3sBinary, "--k3s-versions=" + strings.Join(m.Host.Versions, ","),
		"--bridge=" + m.Host.Bridge, "--subnet=" + m.Host.Subnet.String(), "--endpoints=" + endpoints.String(),
		"--pods-dir=" + m.Host.PodsDir, "--restart-delay=" + m.Host.RestartDelay.String(),
	}, func(ctx context.Context) error { return getOK(ctx, "http://"+health+"/readyz") })
	return err
}

func (m *Management) startDockerProvider(ctx context.Context) error {
	key := client.ObjectKey{Namespace: "capd-system", Name: "capd-controller-manager"}
	deployment := &appsv1.Deployment{}
	err := m.Client.Get(ctx, key, deployment)
	if err != nil {
		return fmt.Errorf("reading Deployment %s: %w", key.Name, err)
	}
	if _, err := m.options.Docker.Docker(ctx, "tag", providerImage, deployment.Spec.Template.Spec.Containers[0].Image); err != nil {
		return err
	}
	m.DockerProvider, err = m.startPod(ctx, key, nil)
	return err
}

// endpoints returns the part of [Endpoints] that belongs to this management cluster. The parts must not overlap, because a moved
// cluster keeps its endpoint. The first management cluster is shared by many tests, so it has 32 addresses instead of 16.
func (m *Management) endpoints() (netip.Prefix, error) {
	first := Endpoints.Masked().Addr().As4()
	switch nth := net.ParseIP(m.options.Address).To4()[3]; {
	case nth == 1:
		return netip.PrefixFrom(netip.AddrFrom4(first), 27), nil
	case nth < 1 || nth > 31:
		return netip.Prefix{}, fmt.Errorf("an environment has endpoints for 31 management clusters, and none for the one at %s", m.options.Address)
	default:
		first[2], first[3] = first[2]+nth/16, nth%16*16
		return netip.PrefixFrom(netip.AddrFrom4(first), 28), nil
	}
}

// InstallSandboxKinds installs the sandbox provider's CRDs, without its controllers.
func (m *Management) InstallSandboxKinds(ctx context.Context) error {
	return m.applyFolder(ctx, "test/sandbox/config/crd")
}

// applyFolder applies a kustomize folder of this repository and waits until its
// CRDs are served.
func (m *Management) applyFolder(ctx context.Context, folder string) error {
	if _, err := m.Kubectl(ctx, "apply", "--server-side", "-k", filepath.Join(checkout.Root(), folder)); err != nil {
		return err
	}
	return m.awaitCRDs(ctx)
}

// awaitCRDs waits until all CRDs are served. kubectl's default of 30 seconds is too short while several API servers compile
// their validation rules at once.
func (m *Management) awaitCRDs(ctx context.Context) error {
	_, err := m.Kubectl(ctx, "wait", "--for=condition=Established", "crd", "--all", "--timeout=5m")
	return err
}
