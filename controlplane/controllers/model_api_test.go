package controllers

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/etcd"
	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/pkg/clustersecret"
	"github.com/capk3s/capk3s/pkg/token"
)

// modelAPI is the API server of the simulated management cluster. It panics on a request that it does not model, so a new kind of
// write in the controller cannot pass the simulation unnoticed.
type modelAPI struct {
	client.Client
	m *model

	secrets map[string]*corev1.Secret
	// caWrites counts the writes of CA Secrets.
	caWrites int
	// versions counts the resource versions of Secrets.
	versions int

	// cached has the Secrets with tokens as a lagging cache shows them until cacheSyncsAt. A nil entry is a missing Secret.
	cached       map[string]*corev1.Secret
	cacheSyncsAt time.Time

	// newConfig is the KThreesConfig that was created for the next Machine.
	newConfig *bootstrapv1.KThreesConfig
}

func (a *modelAPI) Get(_ context.Context, key client.ObjectKey, object client.Object, _ ...client.GetOption) error {
	switch o := object.(type) {
	case *corev1.Secret:
		secret, found := a.secrets[key.Name]
		if !found {
			return apierrors.NewNotFound(corev1.Resource("secrets"), key.Name)
		}
		secret.DeepCopyInto(o)
	case *bootstrapv1.KThreesConfig:
		i := slices.IndexFunc(a.m.tokens.workers, func(w *modelWorker) bool { return w.config.Name == key.Name })
		a.m.tokens.workers[i].config.DeepCopyInto(o)
	case *clusterv1.Cluster:
		a.m.cluster.DeepCopyInto(o)
	case *controlplanev1.KThreesControlPlane:
		a.m.controlPlane.DeepCopyInto(o)
	default:
		panic(fmt.Sprintf("the model cannot get a %T", object))
	}
	return nil
}

func (a *modelAPI) List(_ context.Context, list client.ObjectList, options ...client.ListOption) error {
	machineList := list.(*clusterv1.MachineList)
	for _, s := range a.m.servers {
		if s.machine != nil {
			machineList.Items = append(machineList.Items, *s.machine.DeepCopy())
		}
	}
	if a.m.tokens == nil {
		return nil
	}
	selector := (&client.ListOptions{}).ApplyOptions(options).LabelSelector
	for _, w := range a.m.tokens.workers {
		if selector.Matches(labels.Set(w.machine.Labels)) {
			machineList.Items = append(machineList.Items, *w.machine.DeepCopy())
		}
	}
	return nil
}

func (a *modelAPI) Create(_ context.Context, object client.Object, _ ...client.CreateOption) error {
	switch o := object.(type) {
	case *corev1.Secret:
		if a.secrets[o.Name] != nil {
			return apierrors.NewAlreadyExists(corev1.Resource("secrets"), o.Name)
		}
		a.writeSecret(o)
	case *bootstrapv1.KThreesConfig:
		a.newConfig = o.DeepCopy()
	case *unstructured.Unstructured:
		// The infrastructure machine has no effect until its Machine exists.
	default:
		panic(fmt.Sprintf("the model cannot create a %T", object))
	}
	return nil
}

// Apply creates a Machine, or stores the result of an in-place update in it.
func (a *modelAPI) Apply(_ context.Context, object runtime.ApplyConfiguration, _ ...client.ApplyOption) error {
	m, machine := a.m, &clusterv1.Machine{}
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(object.(runtime.Unstructured).UnstructuredContent(), machine); err != nil {
		return err
	}
	switch machine.Kind {
	case "Machine":
	case bootstrapv1.KThreesConfigKind, "SandboxMachine":
		// These objects get only the template's annotations, which have no effect on them.
		return nil
	default:
		panic("the model cannot apply a " + machine.Kind)
	}
	if s := m.server(machine.Name); s != nil && s.machine != nil {
		return m.applyUpdate(s, machine, object.(runtime.Unstructured))
	}
	m.checkCreation()
	m.checkDisruption(nil)
	machine.CreationTimestamp, machine.Spec.FailureDomain = metav1.NewTime(m.now), m.place(machine.Spec.FailureDomain)
	if machine.Annotations == nil {
		machine.Annotations = map[string]string{}
	}
	if m.onExistingHosts() {
		machine.Spec.InfrastructureRef.Kind = infrav1.MachineKind
	}
	server := &modelServer{name: machine.Name, machine: machine, config: a.newConfig, defect: m.brokenVersions[machine.Spec.Version]}
	server.createdUnchecked = !m.connected()
	m.installBuild(server)
	if server.defect == "" && m.unreliable && m.chance(8) {
		server.defect = m.anyDefect()
	}
	m.servers = append(m.servers, server)
	if server.defect != "" {
		m.logf("%s %s", server.name, server.defect)
	}
	m.recordWrite("creates Machine %s with version %s in failure domain %q", server.name, machine.Spec.Version, machine.Spec.FailureDomain)
	return nil
}

func (a *modelAPI) Patch(_ context.Context, object client.Object, patch client.Patch, _ ...client.PatchOption) error {
	switch o := object.(type) {
	case *corev1.Secret:
		// Every patch of a Secret uses an optimistic lock.
		switch stored := a.secrets[o.Name]; {
		case stored == nil:
			return apierrors.NewNotFound(corev1.Resource("secrets"), o.Name)
		case stored.ResourceVersion != o.ResourceVersion:
			return apierrors.NewConflict(corev1.Resource("secrets"), o.Name, errors.New("the object has been modified"))
		}
		a.writeSecret(o)
	case *controlplanev1.KThreesControlPlane:
		a.m.writeAnnotations(o)
	case *bootstrapv1.KThreesConfig:
		a.m.patchConfig(o)
	case *clusterv1.Machine:
		if data, _ := patch.Data(o); a.m.volumes != nil {
			// The scope shares its Machines with the model, so the change is already there.
			a.m.recordWrite("patches Machine %s: %s", o.Name, data)
			break
		}
		// The model has no drain, and does not store this change.
		if etcd.HasHook(o) {
			a.m.recordWrite("excludes Machine %s from the drain", o.Name)
			break
		}
		// The scope shares its Machines with the model, so the change is already there.
		a.m.recordWrite("removes the hook from Machine %s", o.Name)
	default:
		panic(fmt.Sprintf("the model cannot patch a %T", object))
	}
	return nil
}

func (a *modelAPI) store(secret *corev1.Secret) {
	a.versions++
	secret.ResourceVersion = "v" + strconv.Itoa(a.versions)
	a.secrets[secret.Name] = secret.DeepCopy()
}

// writeSecret stores a Secret that the controller writes.
func (a *modelAPI) writeSecret(secret *corev1.Secret) {
	m, previous := a.m, a.secrets[secret.Name]
	a.store(secret)
	switch secret.Name {
	case clustersecret.RecordsSecretName(m.cluster.Name):
		m.noteEndedRestore()
		if m.runsTasks() {
			m.recordWrite("backs up its records")
		}
	case token.SecretName(m.cluster.Name):
		a.mayLag(secret.Name, previous)
		m.recordWrite("writes the token Secret: %s", m.noteTokens(secret))
	case token.SnapshotSecretName(m.cluster.Name):
		a.mayLag(secret.Name, previous)
		m.recordWrite("writes the token history")
	default:
		a.caWrites++
		m.recordWrite("writes Secret %s", secret.Name)
	}
}

// mayLag lets the cache of an unreliable cluster miss a write until after the next reconcile.
func (a *modelAPI) mayLag(name string, previous *corev1.Secret) {
	m := a.m
	if !m.now.Before(a.cacheSyncsAt) {
		if !m.unreliable || !m.chance(4) {
			return
		}
		a.cached, a.cacheSyncsAt = map[string]*corev1.Secret{}, m.now.Add(2*modelStep)
		m.logf("the cache lags")
	}
	if _, lags := a.cached[name]; !lags {
		a.cached[name] = previous
	}
}

// modelCache is the manager's client, which reads from the cache.
type modelCache struct{ *modelAPI }

func (c modelCache) Get(ctx context.Context, key client.ObjectKey, object client.Object, _ ...client.GetOption) error {
	secret, isSecret := object.(*corev1.Secret)
	cached, lags := c.cached[key.Name]
	if !isSecret || !lags || !c.m.now.Before(c.cacheSyncsAt) {
		return c.modelAPI.Get(ctx, key, object)
	}
	// The watch event that is still to come starts another reconcile.
	c.m.controller.wake()
	if cached == nil {
		return apierrors.NewNotFound(corev1.Resource("secrets"), key.Name)
	}
	cached.DeepCopyInto(secret)
	return nil
}

// modelDeleter deletes the Machines of a simulated cluster, and checks that the controller was allowed to.
type modelDeleter struct{ m *model }

func (d modelDeleter) Delete(_ context.Context, object client.Object, _ ...client.DeleteOption) (client.Object, error) {
	m, p := d.m, &d.m.controller.plan
	server, verb := m.server(object.GetName()), "deletes"
	switch {
	case slices.Contains(p.discard, server.machine):
		verb = "discards"
		m.checkConsentToRestore(server)
	case slices.Contains(p.deleteAgain, server.machine):
		verb = "deletes the retired"
	case p.remediate != nil:
		verb = "remediates"
		m.checkRemediation(server)
		m.checkDisruption(server)
		m.checkDeletion(server)
	default:
		m.checkConsent(server)
		m.checkRolloutDeletion(server)
		m.checkDisruption(nil)
		m.checkSpreadAfterScaleDown(server)
		m.checkDeletion(server)
	}
	m.startDeletion(server)
	m.recordWrite("%s Machine %s", verb, server.name)
	return object, nil
}
