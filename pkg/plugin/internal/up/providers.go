package up

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	clusterctlv1 "sigs.k8s.io/cluster-api/cmd/clusterctl/api/v1alpha3"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/config"
	"github.com/capk3s/capk3s/internal/existinghosts"
	"github.com/capk3s/capk3s/pkg/plugin/internal/target"
)

// clusterAPIVersion is the version in go.mod.
const clusterAPIVersion = "v1.14.2"

// importCommand is the command of a bootstrap that imports the image from "make up".
const importCommand = "[ ! -e " + ownDirectory + "/import.sh ] || sh " + ownDirectory + "/import.sh"

// ownProviders are the flags of clusterctl for this project's providers. With the suffix -k3s, they are the providers' labels.
var ownProviders = []string{"bootstrap", "control-plane", "infrastructure"}

// besidePlugin returns a path relative to the directory of the running binary, or "" if it does not exist.
func besidePlugin(path ...string) string {
	binary, err := os.Executable()
	if err == nil {
		binary, err = filepath.EvalSymlinks(binary)
	}
	if found := filepath.Join(filepath.Dir(binary), filepath.Join(path...)); err == nil && fileExists(found) {
		return found
	}
	return ""
}

func findBuild() string {
	if besidePlugin("..", existinghosts.BuildDirectory, existinghosts.BuildTag) == "" {
		return ""
	}
	return besidePlugin("..", existinghosts.BuildDirectory)
}

func findClusterctl() (string, error) {
	return exec.LookPath(cmp.Or(besidePlugin("clusterctl"), "clusterctl"))
}

// runClusterctl shows clusterctl's output only in an error.
func runClusterctl(ctx context.Context, args ...string) error {
	binary, err := findClusterctl()
	if err != nil {
		return err
	}
	cmd := exec.CommandContext(ctx, binary, args...)
	cmd.Env = append(os.Environ(), "CLUSTERCTL_DISABLE_VERSIONCHECK=true")
	for _, gate := range existinghosts.SelfManagedGates {
		cmd.Env = append(cmd.Env, gate+"=true")
	}
	if printed, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("clusterctl %s failed: %w\n%s", args[0], err, bytes.TrimSpace(printed))
	}
	return nil
}

// usesBuild reports whether the providers come from "make up".
func (r *run) usesBuild() bool {
	return r.build != "" && slices.Contains(r.blueprint.serverSpec().PreK3sCommands, importCommand)
}

func (r *run) archiveFor(h *host) string {
	return filepath.Join(r.build, existinghosts.BuildArchive(h.architecture))
}

func (r *run) buildTag() (string, error) {
	tag, err := os.ReadFile(filepath.Join(r.build, existinghosts.BuildTag))
	return strings.TrimSpace(string(tag)), err
}

// checkTools returns an error if the providers could not be installed.
func (r *run) checkTools(ctx context.Context) error {
	if r.usesBuild() {
		return r.clusterctl(ctx, "version")
	}
	if !strings.HasPrefix(r.release, "v") || strings.Count(r.release, "-") > 1 {
		return errors.New("this plugin is not from a release, so its providers are not published. In the checkout, run: make up")
	}
	for _, flag := range ownProviders {
		if err := r.clusterctl(ctx, "generate", "provider", "--describe", "--"+flag+"=k3s:"+r.release); err != nil {
			return fmt.Errorf("%w\nAdd the K3s providers to clusterctl.yaml: https://github.com/capk3s/capk3s/blob/main/docs/installation.md", err)
		}
	}
	return nil
}

// checkToolsForRecovery returns an error if the snapshot's providers could not start on the first host, or be replaced.
func (r *run) checkToolsForRecovery(ctx context.Context, first *host) error {
	needsBuild := slices.Contains(r.blueprint.serverSpec().PreK3sCommands, importCommand)
	lacksProviders := r.source.content != nil && !r.source.content.HasProviders
	switch {
	case needsBuild && r.build == "" && !first.hasImage:
		return fmt.Errorf("the cluster's providers come from a checkout, and host %s lacks their image. Run make up there, and use its out/bin/clusterctl", first.name)
	case r.usesBuild() || lacksProviders:
		return r.checkTools(ctx)
	}
	return nil
}

func (r *run) provideImage(ctx context.Context, h *host) error {
	if !r.usesBuild() {
		return nil
	}
	tag, err := r.buildTag()
	if err != nil {
		return err
	}
	announce := func() { r.progress.say(h.name, "Copying the providers' image") }
	if err := h.copyFile(ctx, r.archiveFor(h), ownDirectory+"/images/"+tag+".tar.gz", announce); err != nil {
		return err
	}
	_, err = h.call(ctx, "install_import")
	return err
}

// installation is the state of the providers in the cluster.
type installation struct {
	// listed has the labels of the providers in clusterctl's inventory, to which it adds each provider last.
	listed      []string
	deployments []appsv1.Deployment
}

func (r *run) readInstallation(ctx context.Context) (found installation, _ error) {
	inventory := &metav1.PartialObjectMetadataList{}
	inventory.SetGroupVersionKind(clusterctlv1.GroupVersion.WithKind("ProviderList"))
	if err := r.client.List(ctx, inventory); err != nil && !meta.IsNoMatchError(err) {
		return found, err
	}
	for _, provider := range inventory.Items {
		found.listed = append(found.listed, provider.Name)
	}
	deployments := &appsv1.DeploymentList{}
	err := r.client.List(ctx, deployments, client.HasLabels{clusterctlv1.ClusterctlLabel})
	found.deployments = deployments.Items
	return found, err
}

// deployment returns nil if the provider has none.
func (i installation) deployment(provider string) *appsv1.Deployment {
	for n := range i.deployments {
		if d := &i.deployments[n]; d.Labels[clusterv1.ProviderNameLabel] == provider {
			return d
		}
	}
	return nil
}

// clusterctlCommands returns the commands that install the missing providers, and that bring those from an earlier "make up" to this
// build. own is the value of a provider's flag, and image is empty without a build.
func (i installation) clusterctlCommands(own, image string) (commands [][]string) {
	var missing, outdated []string
	if !slices.Contains(i.listed, "cluster-api") {
		missing = append(missing, "--core=cluster-api:"+clusterAPIVersion)
	}
	for _, flag := range ownProviders {
		// An interrupted upgrade leaves no Deployment.
		running := existinghosts.BuildImage + ":"
		if d := i.deployment(flag + "-k3s"); d != nil {
			running = d.Spec.Template.Spec.Containers[0].Image
		}
		switch {
		case !slices.Contains(i.listed, flag+"-k3s"):
			missing = append(missing, "--"+flag+"="+own)
		case image != "" && running != image && strings.HasPrefix(running, existinghosts.BuildImage+":"):
			outdated = append(outdated, "--"+flag+"="+own)
		}
	}
	if len(missing) > 0 {
		commands = append(commands, append([]string{"init"}, missing...))
	}
	if len(outdated) > 0 {
		commands = append(commands, append([]string{"upgrade", "apply"}, outdated...))
	}
	return commands
}

// missing returns the name of a provider that is not in the inventory, or "".
func (i installation) missing() string {
	for _, provider := range []string{"cluster-api", "bootstrap-k3s", target.ControlPlaneProvider, "infrastructure-k3s"} {
		if !slices.Contains(i.listed, provider) {
			return provider
		}
	}
	return ""
}

// unavailable returns the name of a Deployment with the prefix that has no ready Pod, or "".
func (i installation) unavailable(prefix string) string {
	for n := range i.deployments {
		if d := &i.deployments[n]; strings.HasPrefix(d.Name, prefix) && d.Status.AvailableReplicas == 0 {
			return d.Name
		}
	}
	return ""
}

func (r *run) awaitDeployments(ctx context.Context, state, prefix string) (found installation, err error) {
	err = r.await(ctx, state, func() (err error) {
		if found, err = r.readInstallation(ctx); err == nil && found.unavailable(prefix) != "" {
			return fmt.Errorf("the Deployment %s has no ready Pod", found.unavailable(prefix))
		}
		return err
	})
	return found, err
}

// installProviders installs cert-manager, Cluster API and the K3s providers with clusterctl.
func (r *run) installProviders(ctx context.Context) error {
	found, err := r.awaitDeployments(ctx, "Checking the providers", "cert-manager")
	if err != nil {
		return err
	}
	own, image, flags := "k3s:"+r.release, "", []string{"--kubeconfig=" + r.kubeconfigFile()}
	if r.usesBuild() {
		tag, err := r.buildTag()
		if err != nil {
			return err
		}
		own = "k3s:" + tag[:max(0, strings.LastIndex(tag, "-"))]
		image = existinghosts.BuildImage + ":" + tag
		flags = append(flags, "--config="+filepath.Join(r.build, existinghosts.BuildConfig))
	}
	for _, command := range found.clusterctlCommands(own, image) {
		state := "Installing cert-manager, Cluster API and the K3s providers"
		if command[0] == "upgrade" {
			state = "Upgrading the K3s providers to this build"
		}
		r.progress.say(r.name, "%s", state)
		if err := r.clusterctl(ctx, append(command, flags...)...); err != nil {
			return err
		}
	}
	if _, err := r.awaitDeployments(ctx, "Waiting for the providers", ""); err != nil {
		return err
	}
	return r.await(ctx, "Protecting the cluster from its own deletion", func() error { return r.applyPolicy(ctx) })
}

// applyPolicy applies the policy of a cluster that manages itself.
func (r *run) applyPolicy(ctx context.Context) error {
	namespace := r.blueprint.cluster.Namespace
	set, err := render(config.SelfManagementPolicy, map[string]string{"CLUSTER_NAME": r.name, "CLUSTER_NAMESPACE": namespace})
	if err != nil {
		return err
	}
	policy, err := decodeSet(set)
	for i := range policy {
		err = cmp.Or(err, r.client.Apply(ctx, client.ApplyConfigurationFromUnstructured(&policy[i]), client.FieldOwner("clusterctl-k3s"), client.ForceOwnership))
	}
	return err
}

// registerExtension lets Cluster API update a new cluster's workers in place. A recovered cluster keeps its own choice.
func (r *run) registerExtension(ctx context.Context) error {
	return r.await(ctx, "Enabling updates in place for the workers", func() error {
		found, err := r.readInstallation(ctx)
		provider := found.deployment(target.ControlPlaneProvider)
		if err != nil || provider == nil {
			return err
		}
		return client.IgnoreAlreadyExists(r.client.Create(ctx, existinghosts.NewExtension(provider.Namespace, r.blueprint.cluster.Namespace)))
	})
}
