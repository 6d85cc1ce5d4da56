package workerupdate

import (
	"bytes"
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	runtimehooksv1 "sigs.k8s.io/cluster-api/api/runtime/hooks/v1alpha1"
	"sigs.k8s.io/cluster-api/util/collections"
	"sigs.k8s.io/controller-runtime/pkg/webhook"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/operation/inplace"
	"github.com/capk3s/capk3s/test/envtest"
)

type setRequest = runtimehooksv1.CanUpdateMachineSetRequest

// post sends a request to the registered hooks, and decodes the response.
func (f *fixture) post(path string, request, response runtime.Object) {
	f.Helper()
	server := webhook.NewServer(webhook.Options{})
	require.NoError(f, f.hooks.Register(f.Context(), server))
	body, err := json.Marshal(request)
	require.NoError(f, err)
	recorder := httptest.NewRecorder()
	server.WebhookMux().ServeHTTP(recorder,
		httptest.NewRequestWithContext(f.Context(), http.MethodPost, "/hooks.runtime.cluster.x-k8s.io/v1alpha1/"+path, bytes.NewReader(body)))
	require.NoError(f, json.Unmarshal(recorder.Body.Bytes(), response), recorder.Body.String())
}

func (f *fixture) setObjects(version string) (objects runtimehooksv1.CanUpdateMachineSetRequestObjects) {
	set := &objects.MachineSet
	set.Namespace, set.Name, set.Labels = f.cluster.Namespace, "set", f.machine.Labels
	set.Spec.ClusterName, set.Spec.Template.Spec = f.cluster.Name, f.machine.Spec
	set.Spec.Template.Spec.Version, set.Spec.Template.Spec.Bootstrap.ConfigRef.Kind = version, "KThreesConfigTemplate"
	objects.BootstrapConfigTemplate.Raw = []byte(`{"spec":{"template":{"spec":{}}}}`)
	return objects
}

func TestCanUpdateMachineSet_PatchesOnlyTheVersionOfItsOwnWorkers(t *testing.T) {
	const patched, replaced, retried = "patched", "replaced", "retried"
	for name, test := range map[string]struct {
		change func(*fixture, *setRequest)
		want   string
	}{
		"upgrade":         {func(*fixture, *setRequest) {}, patched},
		"same version":    {func(f *fixture, r *setRequest) { r.Desired = f.setObjects(oldVersion) }, replaced},
		"downgrade":       {func(f *fixture, r *setRequest) { r.Desired = f.setObjects("v1.35.1+k3s1") }, replaced},
		"invalid version": {func(f *fixture, r *setRequest) { r.Desired = f.setObjects("v1.36.3") }, replaced},
		"air-gapped": {func(_ *fixture, r *setRequest) {
			r.Current.BootstrapConfigTemplate.Raw = []byte(`{"spec":{"template":{"spec":{"install":{"airGapped":true}}}}}`)
		}, replaced},
		"from a different bootstrap provider": {func(_ *fixture, r *setRequest) {
			r.Current.MachineSet.Spec.Template.Spec.Bootstrap.ConfigRef.Kind = "KubeadmConfigTemplate"
		}, replaced},
		"to a different bootstrap provider": {func(_ *fixture, r *setRequest) {
			r.Desired.MachineSet.Spec.Template.Spec.Bootstrap.ConfigRef.Kind = "KubeadmConfigTemplate"
		}, replaced},
		"other control plane provider": {func(f *fixture, _ *setRequest) {
			f.update(f.cluster, func() { f.cluster.Spec.ControlPlaneRef.Kind = "KubeadmControlPlane" })
		}, replaced},
		"other namespace":    {func(f *fixture, _ *setRequest) { f.hooks.Namespace = "other" }, replaced},
		"other watch filter": {func(f *fixture, _ *setRequest) { f.hooks.WatchFilterValue = "other" }, replaced},
		"paused Cluster":     {func(f *fixture, _ *setRequest) { f.update(f.cluster, func() { f.cluster.Spec.Paused = new(true) }) }, retried},
		"missing Cluster":    {func(_ *fixture, r *setRequest) { r.Current.MachineSet.Spec.ClusterName = "missing" }, retried},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t)
			request := &setRequest{Current: f.setObjects(oldVersion), Desired: f.setObjects(newVersion)}
			test.change(f, request)
			response := &runtimehooksv1.CanUpdateMachineSetResponse{}

			f.post("canupdatemachineset/can-update-machine-set", request, response)

			want := &runtimehooksv1.CanUpdateMachineSetResponse{}
			switch want.Status = runtimehooksv1.ResponseStatusSuccess; test.want {
			case patched:
				want.MachineSetPatch.PatchType = runtimehooksv1.JSONMergePatchType
				want.MachineSetPatch.Patch = []byte(`{"spec":{"template":{"spec":{"version":"` + newVersion + `"}}}}`)
			case retried:
				want.Status, want.Message = runtimehooksv1.ResponseStatusFailure, response.Message
			}
			assert.Equal(t, want, response)
		})
	}
}

func TestCanUpdateMachines_TakesBackOnlyAnUpdateThatNoMachineHasCompleted(t *testing.T) {
	// worker returns a Machine of newVersion, whose status shows the running version. That is empty if it has no Node.
	worker := func(name, running string, phase inplace.Phase, failure string) *clusterv1.Machine {
		machine := envtest.Machine(envtest.Cluster("default", "c"), name)
		if machine.Spec.Version = newVersion; running != "" {
			machine.Status.NodeRef.Name, machine.Status.NodeInfo = name, &corev1.NodeSystemInfo{KubeletVersion: running}
		}
		record, err := inplace.Record{
			Machine: name, Phase: phase, Since: metav1.NewTime(start), From: oldVersion, Version: newVersion, Failure: inplace.Status{Reason: failure},
		}.Annotation()
		require.NoError(t, err)
		machine.Annotations = map[string]string{controlplanev1.InPlaceUpdateAnnotation: record}
		return machine
	}
	updated, joining := worker("updated", newVersion, "", ""), worker("joining", "", "", "")
	switching := worker("switching", oldVersion, inplace.Switching, "")
	rolledBack := worker("rolled-back", newVersion, inplace.Stopped, controlplanev1.RolledBackReason)
	for name, test := range map[string]struct {
		machines        collections.Machines
		desired         string
		after           time.Duration
		want, undecided bool
	}{
		"waiting":                      {machines: collections.FromMachines(worker("w", oldVersion, "", "")), desired: oldVersion, want: true},
		"rolled back, status is stale": {machines: collections.FromMachines(rolledBack), desired: oldVersion, want: true},
		"one has been updated":         {machines: collections.FromMachines(rolledBack, updated), desired: oldVersion},
		"verifying, status is stale":   {machines: collections.FromMachines(worker("w", oldVersion, inplace.Verifying, "")), desired: oldVersion},
		"rollback has failed": {
			machines: collections.FromMachines(worker("w", oldVersion, inplace.Stopped, controlplanev1.UpdateFailedReason)), desired: oldVersion,
		},
		"switching":                    {machines: collections.FromMachines(switching), desired: oldVersion, undecided: true},
		"switching is overdue":         {machines: collections.FromMachines(switching), desired: oldVersion, after: time.Hour},
		"upgrade while switching":      {machines: collections.FromMachines(switching), desired: laterVersion, want: true},
		"upgrade while one is joining": {machines: collections.FromMachines(joining, updated), desired: laterVersion, want: true},
		"upgrade before any joined":    {machines: collections.FromMachines(joining), desired: laterVersion},
	} {
		t.Run(name, func(t *testing.T) {
			possible, err := canUpdateMachines(test.machines, test.desired, start.Add(test.after))

			assert.Equal(t, test.want, possible)
			assert.Equal(t, test.undecided, err != nil, err)
		})
	}
}

func TestUpdateMachine_ActsOnNothingInTheRequest(t *testing.T) {
	f := newFixture(t)
	request, response := &runtimehooksv1.UpdateMachineRequest{}, &runtimehooksv1.UpdateMachineResponse{}
	request.Desired.Machine = *f.machine.DeepCopy()
	mark(&request.Desired.Machine, newVersion)
	before := f.machine.ResourceVersion

	f.post("updatemachine/update-machine", request, response)
	f.reconcile()

	assert.Positive(t, response.RetryAfterSeconds)
	assert.Equal(t, before, f.machine.ResourceVersion)
	assert.Zero(t, f.host.last)
}
