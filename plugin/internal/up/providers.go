package up

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/config"
	"github.com/capk3s/capk3s/internal/existinghosts"
	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
	"github.com/capk3s/capk3s/plugin/internal/target"
)

// clusterAPIVersion is the version in go.mod.
const clusterAPIVersion = "v1.14.4"

const fieldOwner = client.FieldOwner("clusterctl-k3s")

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

// usesBuild reports whether the providers come from "make up".
func (r *run) usesBuild() bool {
	return r.build != "" && slices.Contains(r.blueprint.serverSpec().PreK3sCommands, hostops.ImportCommand)
}

func (r *run) archiveFor(h *host) string {
	return filepath.Join(r.build, existinghosts.BuildArchive(h.Architecture))
}

func (r *run) buildTag() (string, error) {
	tag, err := os.ReadFile(filepath.Join(r.build, existinghosts.BuildTag))
	return strings.TrimSpace(string(tag)), err
}

// checkToolsForRecovery returns an error if the snapshot's providers could not start on the first host, or be replaced.
func (r *run) checkToolsForRecovery(ctx context.Context, first *host) error {
	needsBuild := slices.Contains(r.blueprint.serverSpec().PreK3sCommands, hostops.ImportCommand)
	lacksProviders := r.source.content != nil && !r.source.content.HasProviders
	switch {
	case needsBuild && r.build == "" && !first.HasImage:
		return fmt.Errorf("the cluster's providers come from a checkout, and host %s lacks their image. Run make up there, and use its out/bin/clusterctl", first.name)
	case lacksProviders:
		return r.fetchManifests(ctx)
	case r.usesBuild():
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
	if err := h.copyFile(ctx, r.archiveFor(h), hostops.ImageFile(tag), announce); err != nil {
		return err
	}
	return h.shell().InstallImport(ctx)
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
		err = cmp.Or(err, r.applyIfChanged(ctx, &policy[i]))
	}
	return err
}

// applyIfChanged applies an object unless a dry run shows that it would stay as it is.
func (r *run) applyIfChanged(ctx context.Context, object *unstructured.Unstructured) error {
	current, result := object.DeepCopy(), object.DeepCopy()
	err := r.client.Get(ctx, client.ObjectKeyFromObject(object), current)
	if err == nil {
		err = r.client.Apply(ctx, client.ApplyConfigurationFromUnstructured(result), fieldOwner, client.ForceOwnership, client.DryRunAll)
		if err == nil && equality.Semantic.DeepEqual(current.Object["spec"], result.Object["spec"]) {
			return nil
		}
	}
	if client.IgnoreNotFound(err) != nil {
		return err
	}
	return r.client.Apply(ctx, client.ApplyConfigurationFromUnstructured(object), fieldOwner, client.ForceOwnership)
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
