package controllers

import (
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/clustersecret"
)

// modelAPI is the API server of the simulated management cluster. It panics on a request that it does not model, so a new kind of
// write in the controller cannot pass the simulation unnoticed.
type modelAPI struct {
	client.Client
	m *model

	secrets map[string]*corev1.Secret
	// caWrites counts the writes of CA Secrets.
	caWrites int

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
	case *clusterv1.Cluster:
		a.m.cluster.DeepCopyInto(o)
	case *controlplanev1.KThreesControlPlane:
		a.m.controlPlane.DeepCopyInto(o)
	default:
		panic(fmt.Sprintf("the model cannot get a %T", object))
	}
	return nil
}

func (a *modelAPI) List(_ context.Context, list client.ObjectList, _ ...client.ListOption) error {
	machineList := list.(*clusterv1.MachineList)
	for _, s := range a.m.servers {
		if s.machine != nil {
			machineList.Items = append(machineList.Items, *s.machine.DeepCopy())
		}
	}
	return nil
}

func (a *modelAPI) Create(_ context.Context, object client.Object, _ ...client.CreateOption) error {
	switch o := object.(type) {
	case *corev1.Secret:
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

// Apply creates a Machine.
func (a *modelAPI) Apply(_ context.Context, object runtime.ApplyConfiguration, _ ...client.ApplyOption) error {
	m, machine := a.m, &clusterv1.Machine{}
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(object.(runtime.Unstructured).UnstructuredContent(), machine); err != nil {
		return err
	}
	if machine.Kind != "Machine" || m.server(machine.Name) != nil && m.server(machine.Name).machine != nil {
		panic("the model cannot update " + machine.Kind + " " + machine.Name)
	}
	machine.CreationTimestamp, machine.Spec.FailureDomain = metav1.NewTime(m.now), m.place(machine.Spec.FailureDomain)
	if machine.Annotations == nil {
		machine.Annotations = map[string]string{}
	}
	server := &modelServer{name: machine.Name, machine: machine, config: a.newConfig, defect: m.brokenVersions[machine.Spec.Version]}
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

func (a *modelAPI) Patch(_ context.Context, object client.Object, _ client.Patch, _ ...client.PatchOption) error {
	switch o := object.(type) {
	case *corev1.Secret:
		a.writeSecret(o)
	case *controlplanev1.KThreesControlPlane:
		a.m.writeAnnotations(o)
	case *bootstrapv1.KThreesConfig:
		a.m.server(o.Name).config = o.DeepCopy()
		a.m.recordWrite("assigns the role %s to Machine %s", o.Annotations[bootstrapv1.BootstrapRoleAnnotation], o.Name)
	case *clusterv1.Machine:
		// The scope shares its Machines with the model, so the change is already there.
		a.m.recordWrite("removes the hook from Machine %s", o.Name)
	default:
		panic(fmt.Sprintf("the model cannot patch a %T", object))
	}
	return nil
}

func (a *modelAPI) writeSecret(secret *corev1.Secret) {
	a.secrets[secret.Name] = secret.DeepCopy()
	if secret.Name == clustersecret.RecordsSecretName(a.m.cluster.Name) {
		a.m.noteEndedRestore()
		return
	}
	a.caWrites++
	a.m.recordWrite("writes Secret %s", secret.Name)
}

// modelDeleter deletes the Machines of a simulated cluster, and checks that the controller was allowed to.
type modelDeleter struct{ m *model }

func (d modelDeleter) Delete(_ context.Context, object client.Object, _ ...client.DeleteOption) (client.Object, error) {
	m, p := d.m, &d.m.controller.plan
	server, verb := m.server(object.GetName()), "deletes"
	switch {
	case slices.Contains(p.discard, server.machine):
		verb = "discards"
	case p.remediate != nil:
		verb = "remediates"
		m.checkDeletion(server)
	default:
		m.checkSpreadAfterScaleDown(server)
		m.checkDeletion(server)
	}
	m.startDeletion(server)
	m.recordWrite("%s Machine %s", verb, server.name)
	return object, nil
}
