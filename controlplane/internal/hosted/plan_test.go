package hosted

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/collections"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/internal/spec/speccheck"
	"github.com/capk3s/capk3s/pkg/token"
)

var (
	now     = time.Date(2026, time.December, 1, 12, 0, 0, 0, time.UTC)
	created = metav1.NewTime(now.Add(-time.Hour))
)

// running returns the scope of an initialized cluster at rest. One server uses SQLite.
func running(t *testing.T, replicas int32) *scope {
	t.Helper()
	s := &scope{
		now:     now,
		cluster: &clusterv1.Cluster{Name: "a"},
		controlPlane: &controlplanev1.KThreesHostedControlPlane{
			Name: "a", CreationTimestamp: created, Annotations: map[string]string{},
		},
		record:   &initialization.Record{Time: created, Served: true, ClusterUID: "uid", Certificates: map[string]string{"ca": "fingerprint"}},
		services: map[string]*corev1.Service{},
	}
	s.spec().Version, s.spec().Replicas, s.spec().ControlPlaneEndpoint = "v1.36.3+k3s1", &replicas, clusterv1.APIEndpoint{Host: "a.example.com", Port: 6443}
	if s.claim = (&corev1.PersistentVolumeClaim{}); replicas > 1 {
		s.claim, s.spec().ServerConfig.Datastore.Endpoint = nil, "postgres://db.example.com/a"
	}
	s.provideAddresses()
	s.replan(t)
	for ordinal := range int(replicas) {
		s.pods = append(s.pods, s.newPod(ordinal))
	}
	return s
}

func (s *scope) provideAddresses() {
	for i, name := range s.serviceNames() {
		s.services[name] = &corev1.Service{
			Spec:   corev1.ServiceSpec{Type: corev1.ServiceTypeLoadBalancer},
			Status: corev1.ServiceStatus{LoadBalancer: corev1.LoadBalancerStatus{Ingress: []corev1.LoadBalancerIngress{{IP: "192.0.2." + string(rune('0'+i))}}}},
		}
	}
}

// replan applies the StatefulSet that the scope calls for, and returns the plan that follows it.
func (s *scope) replan(t *testing.T) plan {
	t.Helper()
	require.NoError(t, (&Reconciler{}).readConfig(t.Context(), s, nil))
	s.config.token = &token.Token{Server: "server", Agent: "agent"}
	if p := decide(s); p.servers != nil {
		encoded, err := json.Marshal(s.desiredStatefulSet(p.servers, &PodOptions{}))
		require.NoError(t, err)
		s.statefulSet = &appsv1.StatefulSet{}
		require.NoError(t, json.Unmarshal(encoded, s.statefulSet))
	}
	return decide(s)
}

func (s *scope) newPod(ordinal int) server {
	template := s.statefulSet.Spec.Template.DeepCopy()
	template.Name, template.CreationTimestamp, template.Spec.NodeName = s.serverName(ordinal), created, "node"
	ready := []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue}}
	return server{&corev1.Pod{ObjectMeta: template.ObjectMeta, Spec: template.Spec, Status: corev1.PodStatus{Conditions: ready}}, ordinal}
}

func (s *scope) stop(ordinal int, message string) {
	s.pods[ordinal].Status = corev1.PodStatus{ContainerStatuses: []corev1.ContainerStatus{{
		Name: containerName, LastTerminationState: corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{ExitCode: 1, Message: message}},
	}}}
}

func TestDecide_RestartsOneServerAtATime(t *testing.T) {
	upgrade := func(s *scope) { s.spec().Version = "v1.36.4+k3s1" }
	for name, tc := range map[string]struct {
		replicas int32
		change   func(*scope)
		restart  string
		scale    int32
		blocked  string
	}{
		"at rest":                            {3, func(*scope) {}, "", 3, ""},
		"a new version":                      {3, upgrade, "a-2", 3, ""},
		"a new setting":                      {3, func(s *scope) { s.spec().ServerConfig.TLSSan = []string{"b.example.com"} }, "a-2", 3, ""},
		"a new file":                         {1, func(s *scope) { s.spec().Files = []controlplanev1.HostedFile{{Name: "f", Content: "x"}} }, "a-0", 1, ""},
		"new CAs":                            {3, func(s *scope) { s.record.Certificates["ca"] = "new" }, "a-2", 3, ""},
		"a due restart":                      {1, func(s *scope) { s.spec().Rollout.After = metav1.NewTime(now) }, "a-0", 1, ""},
		"a future restart":                   {1, func(s *scope) { s.spec().Rollout.After = metav1.NewTime(now.Add(time.Second)) }, "", 1, ""},
		"old certificates":                   {1, func(s *scope) { s.now = now.Add(maxPodAge) }, "a-0", 1, ""},
		"a new address":                      {3, func(s *scope) { s.services["a-1"].Status.LoadBalancer.Ingress[0].IP = "192.0.2.99" }, "a-1", 3, ""},
		"a larger claim":                     {1, func(s *scope) { s.spec().Storage.Size = "6Gi" }, "", 1, ""},
		"a fourth server":                    {3, func(s *scope) { *s.spec().Replicas = 4; s.provideAddresses() }, "", 4, ""},
		"the last server keeps its address":  {3, func(s *scope) { *s.spec().Replicas, s.pods = 1, s.pods[:1] }, "", 1, ""},
		"an unready server goes first":       {3, func(s *scope) { upgrade(s); s.stop(0, "") }, "a-0", 3, ""},
		"a missing server stops the rollout": {3, func(s *scope) { upgrade(s); s.pods = s.pods[:2] }, "", 3, ""},
		"a failing new server stops the rollout": {3, func(s *scope) {
			upgrade(s)
			s.replan(t)
			s.pods[2] = s.newPod(2)
			s.stop(2, "")
		}, "", 3, ""},
		"the first server gets its own address before a scale-up": {1, func(s *scope) {
			s.spec().ServerConfig.Datastore.Endpoint = "postgres://db.example.com/a"
			s.replan(t)
			s.pods[0], *s.spec().Replicas = s.newPod(0), 3
			s.provideAddresses()
		}, "a-0", 1, ""},
		"a claim that is being deleted": {1, func(s *scope) {
			upgrade(s)
			s.stop(0, "")
			s.claim.DeletionTimestamp = &created
		}, "", 1, controlplanev1.ClaimDeletingReason},
		"oversized files": {1, func(s *scope) {
			s.spec().Files = []controlplanev1.HostedFile{{Name: "f", Content: strings.Repeat("x", speccheck.MaxHostedFiles+1)}}
		}, "", 1, controlplanev1.SpecInvalidReason},
		"a downgrade":            {1, func(s *scope) { s.spec().Version = "v1.36.2+k3s1" }, "", 1, controlplanev1.SpecInvalidReason},
		"a skipped minor":        {1, func(s *scope) { s.spec().Version = "v1.38.0+k3s1" }, "", 1, controlplanev1.SpecInvalidReason},
		"a datastore in the Pod": {3, func(s *scope) { s.spec().ServerConfig.Datastore.Endpoint = "sqlite:///tmp/x" }, "", 3, controlplanev1.SpecInvalidReason},
		"a different endpoint": {
			1,
			func(s *scope) { s.cluster.Spec.ControlPlaneEndpoint = clusterv1.APIEndpoint{Host: "b", Port: 6443} },
			"",
			1,
			controlplanev1.SpecInvalidReason,
		},
		"a lost record": {1, func(s *scope) { s.record = &initialization.Record{} }, "", 1, controlplanev1.WaitingForCredentialsReason},
	} {
		t.Run(name, func(t *testing.T) {
			s := running(t, tc.replicas)
			tc.change(s)
			p, restart, blocked := s.replan(t), "", ""
			if p.restart != nil {
				restart = p.restart.Name
			}
			if p.blocked != nil {
				blocked = p.blocked.Reason
			}
			assert.Equal(t, tc.restart, restart)
			assert.Equal(t, tc.blocked, blocked)
			assert.Equal(t, tc.scale, *s.statefulSet.Spec.Replicas)
		})
	}
}

func TestDecide_RestartsNothingUntilTheStatefulSetControllerHasTheTemplate(t *testing.T) {
	s := running(t, 1)
	s.spec().Version = "v1.36.4+k3s1"
	assert.Nil(t, decide(s).restart)
	require.NotNil(t, s.replan(t).restart)
	s.statefulSet.Generation++
	assert.Nil(t, decide(s).restart)
}

// A different hash would restart the servers of every hosted cluster in an operator upgrade.
func TestRevision_IsStable(t *testing.T) {
	assert.Equal(t, "ebed5f2a447cfc7d", running(t, 1).replan(t).servers.revision)
	assert.Equal(t, "6620f989106c42b8", running(t, 3).replan(t).servers.revision)
}

func TestState_AllowsNewKeysOnlyWithoutEvidenceOfACluster(t *testing.T) {
	allowInit := func(s *scope) { s.controlPlane.Annotations[controlplanev1.AllowInitAnnotation] = "true" }
	// forget leaves a control plane that looks new.
	forget := func(s *scope) { s.record, s.claim, s.statefulSet, s.pods = &initialization.Record{}, nil, nil, nil }
	for name, tc := range map[string]struct {
		change func(*scope)
		phase  initialization.Phase
		lost   bool
	}{
		"new":                    {forget, initialization.NotStarted, false},
		"seeding":                {func(s *scope) { forget(s); s.record.Time = created }, initialization.Starting, false},
		"restored while seeding": {func(s *scope) { forget(s); s.record.Time = metav1.NewTime(created.Add(-time.Second)) }, initialization.Served, true},
		"only a claim":           {func(s *scope) { forget(s); s.claim = &corev1.PersistentVolumeClaim{} }, initialization.Served, false},
		"only a StatefulSet":     {func(s *scope) { forget(s); s.statefulSet = &appsv1.StatefulSet{} }, initialization.Served, true},
		"only an invalid record": {func(s *scope) { forget(s); s.recordErr = assert.AnError }, initialization.Served, true},
		"only the status": {
			func(s *scope) { forget(s); s.controlPlane.Status.Initialization.ControlPlaneInitialized = new(true) },
			initialization.Served,
			true,
		},
		"only the Cluster's status": {func(s *scope) { forget(s); s.cluster.Status.Initialization.ControlPlaneInitialized = new(true) }, initialization.Served, true},
		"only a bootstrapped worker": {func(s *scope) {
			forget(s)
			s.workers = collections.FromMachines(&clusterv1.Machine{Spec: clusterv1.MachineSpec{Bootstrap: clusterv1.Bootstrap{DataSecretName: new("w")}}})
		}, initialization.Served, true},
		"a crash":                         {func(s *scope) { s.stop(0, "") }, initialization.Served, false},
		"an empty volume":                 {func(s *scope) { s.stop(0, "DataLost\n") }, initialization.Served, true},
		"allowed after a loss":            {func(s *scope) { allowInit(s); s.stop(0, "DataLost\n") }, initialization.NotStarted, true},
		"allowed while stopped":           {func(s *scope) { allowInit(s); s.pods, *s.spec().Replicas = nil, 0 }, initialization.NotStarted, false},
		"allowed while healthy":           {allowInit, initialization.Served, false},
		"allowed during a crash":          {func(s *scope) { allowInit(s); s.stop(0, "") }, initialization.Served, false},
		"allowed while a Pod is replaced": {func(s *scope) { allowInit(s); s.pods = nil }, initialization.Served, false},
	} {
		t.Run(name, func(t *testing.T) {
			s := running(t, 1)
			tc.change(s)
			assert.Equal(t, tc.phase, s.state().Phase)
			assert.Equal(t, tc.lost, s.dataLost() != nil)
		})
	}
}

func TestStall_WaitsForAMissingClaim(t *testing.T) {
	s := running(t, 1)
	s.controlPlane.Status.Conditions = []metav1.Condition{{Type: controlplanev1.AvailableCondition, Reason: controlplanev1.DataLostReason}}
	require.NotNil(t, s.stall(), "the claim has no data")
	s.claim = nil
	assert.Nil(t, s.stall())
}

func TestDecide_KeepsTheGuardIfTheRecordIsLost(t *testing.T) {
	s := running(t, 3)
	s.record = &initialization.Record{}
	for ordinal := range s.pods {
		s.stop(ordinal, "DataLost")
	}
	p := s.replan(t)
	assert.EqualValues(t, "uid", p.servers.clusterUID)
	assert.Nil(t, p.servers.seed)
}

func TestReportServers_CountsAVersionOnlyOnceAServerIsReadyWithIt(t *testing.T) {
	s := running(t, 3)
	report := func() []clusterv1.StatusVersion {
		p := s.replan(t)
		s.reportServers(&p)
		return slices.Clone(s.controlPlane.Status.Versions)
	}
	s.spec().Version = "v1.36.4+k3s1"
	before := report()
	s.pods[2] = s.newPod(2)
	upgraded := []clusterv1.StatusVersion{{Version: "v1.36.3+k3s1", Replicas: 2}, {Version: "v1.36.4+k3s1", Replicas: 1}}
	assert.Equal(t, upgraded, report())
	s.stop(2, "")
	assert.Equal(t, before, report())
	s.pods = nil
	assert.Equal(t, before, report(), "the versions outlast a scale to 0")
}
