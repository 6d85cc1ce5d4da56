package up

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	reviewv1 "k8s.io/api/admission/v1"
	admissionv1 "k8s.io/api/admissionregistration/v1"
	appsv1 "k8s.io/api/apps/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	clusterctlv1 "sigs.k8s.io/cluster-api/cmd/clusterctl/api/v1alpha3"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/internal/existinghosts"
	"github.com/capk3s/capk3s/plugin/internal/up/livecluster"
	"github.com/capk3s/capk3s/plugin/internal/up/progress"
)

// clusterctlStandIn follows Init and ApplyUpgrade in Cluster API's cmd/clusterctl/client, for the inventory, the Deployments and the webhook
// configurations. It also acts as the Deployment controller, and as Cluster API's webhook, which fails while that has no Pod.
//
// The providers have no leader election, so that no command waits for a Lease.
//
// Its objects are not in the test's namespace. A test that uses it needs its own API server, or must not be parallel.
type clusterctlStandIn struct {
	t       *testing.T
	client  client.Client
	webhook *httptest.Server

	// buildTag returns the tag that a version with the suffix -dev installs.
	buildTag func() string

	mutex    sync.Mutex
	commands []string
	canRun   func(*appsv1.Deployment) bool

	// writesLeft is the number of writes until a command fails as if it were killed. It is negative for no limit.
	writesLeft int
}

// withClusterctl returns a stand-in for the site's build. Set its method run as [systems.clusterctl].
func (s *site) withClusterctl() *clusterctlStandIn {
	return newClusterctl(s.t, env.Client, func() string {
		tag, _ := os.ReadFile(s.path("build/" + existinghosts.BuildTag))
		return strings.TrimSpace(string(tag))
	})
}

// newClusterctl returns a stand-in that removes its objects when the test ends.
func newClusterctl(t *testing.T, c client.Client, buildTag func() string) *clusterctlStandIn {
	t.Helper()
	f := &clusterctlStandIn{t: t, client: c, buildTag: buildTag, writesLeft: -1}
	f.webhook = httptest.NewTLSServer(http.HandlerFunc(f.admit))
	inventoryCRD := standInCRD(clusterctlv1.GroupVersion.Group, clusterctlv1.GroupVersion.Version, "Provider")
	require.NoError(t, client.IgnoreAlreadyExists(c.Create(t.Context(), inventoryCRD)))
	for c.List(t.Context(), inventoryList()) != nil {
		require.NoError(t, progress.Pause(t.Context()))
	}
	var controller sync.WaitGroup
	controller.Go(func() {
		for progress.Pause(t.Context()) == nil {
			f.updateStatuses(t.Context())
		}
	})
	t.Cleanup(func() {
		controller.Wait()
		assert.NoError(t, f.uninstall(context.Background()))
		f.webhook.Close()
	})
	return f
}

// inventory maps the installed providers to their versions.
func (f *clusterctlStandIn) inventory(ctx context.Context) (map[string]string, error) {
	list, versions := inventoryList(), map[string]string{}
	err := f.client.List(ctx, list)
	for _, entry := range list.Items {
		versions[entry.GetName()] = entry.Object["version"].(string)
	}
	return versions, err
}

// takeCommands returns the calls of init and upgrade since the previous call, without the flags for files.
func (f *clusterctlStandIn) takeCommands() (commands []string) {
	f.mutex.Lock()
	defer f.mutex.Unlock()
	commands, f.commands = f.commands, nil
	return commands
}

// interruptAfter fails the command that has made a number of further writes.
func (f *clusterctlStandIn) interruptAfter(writes int) {
	f.mutex.Lock()
	defer f.mutex.Unlock()
	f.writesLeft = writes
}

// runOnlyIf decides which Deployments have a ready Pod. With nil, all do.
func (f *clusterctlStandIn) runOnlyIf(canRun func(*appsv1.Deployment) bool) {
	f.mutex.Lock()
	defer f.mutex.Unlock()
	f.canRun = canRun
}

func (f *clusterctlStandIn) run(ctx context.Context, args ...string) error {
	if (args[0] != "init" && args[0] != "upgrade") || args[1] == "list-images" {
		return nil
	}
	args = slices.DeleteFunc(slices.Clone(args), func(arg string) bool {
		return strings.HasPrefix(arg, "--kubeconfig=") || strings.HasPrefix(arg, "--config=")
	})
	f.mutex.Lock()
	f.commands = append(f.commands, strings.Join(args, " "))
	f.mutex.Unlock()
	listed, err := f.inventory(ctx)
	if err != nil {
		return err
	}
	flags := map[string]string{}
	for _, arg := range args {
		if flag, value, found := strings.Cut(strings.TrimPrefix(arg, "--"), "="); found {
			flags[flag] = value
		}
	}
	if args[0] == "upgrade" {
		return f.upgrade(ctx, listed, requestedProviders(flags))
	}
	if listed[coreProvider] == "" {
		defaults := map[string]string{"core": "cluster-api:v1.99.0", "bootstrap": "kubeadm:v1.99.0", "control-plane": "kubeadm:v1.99.0"}
		maps.Copy(defaults, flags)
		flags = defaults
	}
	return f.init(ctx, listed, requestedProviders(flags))
}

type requestedProvider struct{ name, version string }

// requestedProviders returns them in clusterctl's order.
func requestedProviders(flags map[string]string) (providers []requestedProvider) {
	for _, flag := range []string{"core", "bootstrap", "control-plane", "infrastructure"} {
		if name, version, found := strings.Cut(flags[flag], ":"); found {
			providers = append(providers, requestedProvider{strings.TrimPrefix(flag+"-"+name, "core-"), version})
		}
	}
	return providers
}

func (f *clusterctlStandIn) init(ctx context.Context, listed map[string]string, providers []requestedProvider) (err error) {
	providers = slices.DeleteFunc(providers, func(p requestedProvider) bool { return listed[p.name] == p.version })
	if i := slices.IndexFunc(providers, func(p requestedProvider) bool { return listed[p.name] != "" }); i >= 0 {
		return fmt.Errorf("there is already an instance of the %q provider", providers[i].name)
	}
	if !f.acceptsCertificates(ctx) {
		err = f.installCertManager(ctx)
	}
	for _, p := range providers {
		if err == nil {
			err = f.install(ctx, p.name, p.version)
		}
	}
	return err
}

func (f *clusterctlStandIn) upgrade(ctx context.Context, listed map[string]string, providers []requestedProvider) error {
	var steps []func() error
	if labeled, all := f.countCertManager(ctx); labeled > 0 && labeled < all {
		steps = append(steps, func() error { return f.installCertManager(ctx) })
	}
	for _, p := range providers {
		if listed[p.name] == "" || listed[coreProvider] == "" {
			return fmt.Errorf("unable to perform upgrade: the provider %s or the core provider is not part of the management cluster", p.name)
		}
		steps = append(steps, func() error {
			return f.write(func() error {
				return client.IgnoreNotFound(livecluster.MergePatch(ctx, f.client, deploymentOf(p.name, 0), `{"spec":{"replicas":0}}`))
			})
		})
	}
	for _, p := range providers {
		for _, object := range f.objectsOf(p.name, p.version)[1:] {
			steps = append(steps, func() error {
				return f.write(func() error { return client.IgnoreNotFound(f.client.Delete(ctx, object)) })
			})
		}
		steps = append(steps, func() error { return f.install(ctx, p.name, p.version) })
	}
	for _, step := range steps {
		if err := step(); err != nil {
			return err
		}
	}
	return nil
}

// acceptsCertificates is clusterctl's only test of cert-manager. It also passes if the webhook has no configuration.
func (f *clusterctlStandIn) acceptsCertificates(ctx context.Context) bool {
	if f.client.Get(ctx, client.ObjectKeyFromObject(certificateCRD()), certificateCRD()) != nil {
		return false
	}
	err := f.client.Get(ctx, client.ObjectKey{Name: certManagerWebhook}, &admissionv1.ValidatingWebhookConfiguration{})
	return apierrors.IsNotFound(err) || f.hasPod(ctx, deploymentOf(certManager, 2))
}

func (f *clusterctlStandIn) countCertManager(ctx context.Context) (labeled, all int) {
	objects := f.objectsOf(certManager, "")
	for _, object := range objects {
		found := object.DeepCopyObject().(client.Object)
		found.SetLabels(nil)
		if f.client.Get(ctx, client.ObjectKeyFromObject(object), found) == nil && found.GetLabels()[clusterctlv1.ClusterctlCoreLabel] == certManager {
			labeled++
		}
	}
	return labeled, len(objects)
}

func (f *clusterctlStandIn) installCertManager(ctx context.Context) error {
	err := f.put(ctx, f.objectsOf(certManager, "")...)
	for err == nil && !f.acceptsCertificates(ctx) {
		err = progress.Pause(ctx)
	}
	return err
}

func (f *clusterctlStandIn) install(ctx context.Context, provider, version string) error {
	return f.put(ctx, append(f.objectsOf(provider, version), inventoryEntry(provider, version))...)
}

// put creates or replaces objects.
func (f *clusterctlStandIn) put(ctx context.Context, objects ...client.Object) error {
	for _, object := range objects {
		err := f.write(func() error {
			for {
				current := object.DeepCopyObject().(client.Object)
				if err := f.client.Get(ctx, client.ObjectKeyFromObject(object), current); apierrors.IsNotFound(err) {
					return f.client.Create(ctx, object)
				}
				object.SetResourceVersion(current.GetResourceVersion())
				if err := f.client.Update(ctx, object); !apierrors.IsConflict(err) {
					return err
				}
			}
		})
		if err != nil {
			return err
		}
	}
	return nil
}

var errKilled = errors.New("clusterctl was killed")

func (f *clusterctlStandIn) write(do func() error) error {
	f.mutex.Lock()
	f.writesLeft--
	killed := f.writesLeft == -1
	f.mutex.Unlock()
	if killed {
		return errKilled
	}
	return do()
}

func (f *clusterctlStandIn) hasPod(ctx context.Context, d *appsv1.Deployment) bool {
	return f.client.Get(ctx, client.ObjectKeyFromObject(d), d) == nil && d.Status.AvailableReplicas > 0
}

func (f *clusterctlStandIn) admit(w http.ResponseWriter, request *http.Request) {
	var review reviewv1.AdmissionReview
	// The API server may still have the configuration of a test that has ended.
	isDown := f.t.Context().Err() == nil && !f.hasPod(request.Context(), deploymentOf(coreProvider, 0))
	if json.NewDecoder(request.Body).Decode(&review) != nil || isDown {
		http.Error(w, "no endpoints available for service capi-webhook-service", http.StatusServiceUnavailable)
		return
	}
	review.Response = &reviewv1.AdmissionResponse{UID: review.Request.UID, Allowed: true}
	_ = json.NewEncoder(w).Encode(review) // The API server reports a missing response.
}

// updateStatuses ignores errors, because it is called again.
func (f *clusterctlStandIn) updateStatuses(ctx context.Context) {
	f.mutex.Lock()
	canRun := f.canRun
	f.mutex.Unlock()
	list := &appsv1.DeploymentList{}
	_ = f.client.List(ctx, list)
	for i := range list.Items {
		d := &list.Items[i]
		ready := *d.Spec.Replicas
		if canRun != nil && !canRun(d) {
			ready = 0
		}
		if d.Status.ObservedGeneration != d.Generation || d.Status.AvailableReplicas != ready {
			d.Status = appsv1.DeploymentStatus{
				ObservedGeneration: d.Generation, Replicas: *d.Spec.Replicas, UpdatedReplicas: *d.Spec.Replicas, ReadyReplicas: ready, AvailableReplicas: ready,
			}
			_ = f.client.Status().Update(ctx, d)
		}
	}
}

// deleteNamespace deletes what the namespace controller would. The component's cluster-scoped objects remain.
func (f *clusterctlStandIn) deleteNamespace(ctx context.Context, component string) error {
	namespace := client.InNamespace(manifests[component].namespace)
	return errors.Join(f.client.DeleteAllOf(ctx, &appsv1.Deployment{}, namespace), f.client.DeleteAllOf(ctx, inventoryEntry(component, ""), namespace))
}

// uninstall removes all components, as the loss of the cluster does. It keeps their empty namespaces.
func (f *clusterctlStandIn) uninstall(ctx context.Context) (err error) {
	for component, m := range manifests {
		err = errors.Join(err, f.deleteNamespace(ctx, component))
		if m.webhooks != "" {
			config := &admissionv1.ValidatingWebhookConfiguration{Name: m.webhooks}
			err = errors.Join(err, client.IgnoreNotFound(f.client.Delete(ctx, config)))
		}
	}
	for err == nil && !apierrors.IsNotFound(f.client.Delete(ctx, certificateCRD())) {
		err = progress.Pause(ctx)
	}
	return err
}
