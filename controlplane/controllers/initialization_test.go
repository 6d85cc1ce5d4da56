package controllers

import (
	"errors"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/events"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"sigs.k8s.io/cluster-api/util/conditions"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/workload"
	"github.com/capk3s/capk3s/internal/initialization"
)

func TestState_DetectsInitializationFromAnyEvidence(t *testing.T) {
	bare := func(s *scope) *clusterv1.Machine {
		machine := addServer(s, "m0")
		machine.Spec.Bootstrap.DataSecretName, machine.Spec.ProviderID = nil, ""
		machine.Status = clusterv1.MachineStatus{}
		return machine
	}
	cases := []struct {
		name   string
		change func(*scope)
		want   bool
	}{
		{name: "no evidence"},
		{name: "a Machine without bootstrap data", change: func(s *scope) { bare(s) }},
		{name: "annotation", change: func(s *scope) {
			setAnnotation(s, controlplanev1.InitializedAnnotation, "{}")
		}, want: true},
		{name: "malformed annotation", change: func(s *scope) {
			setAnnotation(s, controlplanev1.InitializedAnnotation, "?")
		}, want: true},
		{name: "status", change: func(s *scope) { s.ControlPlane.Status.Initialization.ControlPlaneInitialized = new(true) }, want: true},
		{name: "Cluster's condition", change: func(s *scope) {
			s.Cluster.Status.Conditions = []metav1.Condition{{Type: clusterv1.ClusterControlPlaneInitializedCondition, Status: metav1.ConditionTrue}}
		}, want: true},
		{name: "a Machine's data Secret", change: func(s *scope) { bare(s).Spec.Bootstrap.DataSecretName = new("m0") }, want: true},
		{name: "a Machine's provider id", change: func(s *scope) { bare(s).Spec.ProviderID = "sandbox:///m0" }, want: true},
		{name: "a Machine's Node", change: func(s *scope) { bare(s).Status.NodeRef.Name = "m0" }, want: true},
	}
	for _, tc := range cases {
		t.Run(tc.name, func(t *testing.T) {
			s := testScope(0)
			if tc.change != nil {
				tc.change(s)
			}
			assert.Equal(t, tc.want, s.state().Phase != initialization.NotStarted)
		})
	}
}

// A restore or a move drops every status, so a MachineHealthCheck then treats the servers as if they never had a Node.
func TestDecide_KeepsAllServersOfUnreachableClusterAfterStatusLoss(t *testing.T) {
	for _, servers := range []int{1, 3} {
		s := testScope(servers)
		loseStatus(s)
		for name := range s.Machines {
			markUnhealthy(s, name)
		}
		p := decide(s)
		assert.Nil(t, p.remediate)
		assert.Nil(t, p.create)
		assert.Nil(t, p.initialize)
		require.NotNil(t, p.refused)

		markDeleting(s, "m0")
		p = decide(s)
		assert.Empty(t, p.release, "the hook is kept")
		assert.Contains(t, waitMessages(p), workload.UnreachableReason)
	}
}

func TestDecide_RecordsThatTheClusterIsInitialized(t *testing.T) {
	s := newFirstServer(1)
	assert.Nil(t, decide(s).record)
	s.workload = workload.Observation{Ready: true, NodesErr: errors.New("no connection yet")}
	p := decide(s)
	require.NotNil(t, p.record)
	assert.True(t, p.record.Served)
	assert.Equal(t, "m0", p.record.Machine)
	(&Reconciler{Recorder: events.NewFakeRecorder(1)}).reportInitialized(s, &p)
	assert.True(t, s.initializedInStatus())
}

func TestReportInitialized_RestoresTheStatusWhenTheClusterIsReached(t *testing.T) {
	r := &Reconciler{Recorder: events.NewFakeRecorder(2)}
	s := testScope(3)
	loseStatus(s)
	r.reportInitialized(s, &plan{})
	assert.False(t, s.initializedInStatus(), "a MachineHealthCheck would treat the workers as if they had never started")
	s.workload.Ready = true
	r.reportInitialized(s, &plan{})
	assert.True(t, s.initializedInStatus())

	s = testScope(3)
	useDatabase(s)
	loseStatus(s)
	r.reportInitialized(s, &plan{})
	assert.True(t, s.initializedInStatus(), "with an external datastore, a new server can join while no server responds")
}

// A mistake in the spec may prevent the first server from ever starting.
func TestDecide_ReplacesTheFirstServerWhenTheSpecIsCorrected(t *testing.T) {
	s := newFirstServer(3)
	p := decide(s)
	assert.Nil(t, p.delete)
	require.Len(t, p.waiting, 1)
	assert.Contains(t, waitMessages(p), "first server, Machine m0")

	s.ControlPlane.Spec.Version = "v1.35.1+k3s1"
	p = decide(s)
	require.NotNil(t, p.delete)
	require.NotNil(t, p.record)
	assert.True(t, p.record.Abandoned, "the server is recorded as abandoned before it is deleted")
	setRecord(t, s, p.record)

	markDeleting(s, "m0")
	p = decide(s)
	assert.Len(t, p.release, 1)
	assert.Nil(t, p.create, "one first server at a time")

	delete(s.Machines, "m0")
	p = decide(s)
	require.NotNil(t, p.create)
	assert.True(t, p.create.First)
}

func setRecord(t *testing.T, s *scope, r *initialization.Record) {
	t.Helper()
	value, err := r.Annotation()
	require.NoError(t, err)
	setAnnotation(s, controlplanev1.InitializedAnnotation, value)
}

// If the annotation were set during an outage and forgotten, it could destroy the cluster months later.
func TestDecide_RemovesAllowInitAnnotationFromRunningCluster(t *testing.T) {
	s := testScope(1)
	setAnnotation(s, controlplanev1.AllowInitAnnotation, "true")
	assert.True(t, decide(s).endReinit, "the cluster is running")
	s.workload.MembersErr = errors.New("down")
	assert.False(t, decide(s).endReinit, "the last server has just died, and the cache is stale")
	loseAPI(s)
	assert.False(t, decide(s).endReinit)
}

func TestDecide_DoesNotInitializeWhileTheEndpointResponds(t *testing.T) {
	s := testScope(0)
	s.ControlPlane.Spec.Replicas = new(int32(1))
	s.liveFacts = &initialization.Facts{Cluster: s.Cluster, ControlPlane: s.ControlPlane, EndpointAnswers: true}
	setAnnotation(s, controlplanev1.AllowInitAnnotation, "true")
	p := decide(s)
	assert.Nil(t, p.create)
	assert.Contains(t, waitMessages(p), "A K3s server responds at the control plane endpoint 10.0.0.1:6443")
	assert.NotZero(t, p.requeueAfter, "the server may stop responding")
	assert.True(t, s.state().Phase != initialization.NotStarted, "no key is generated")
}

func TestDecide_InitializesAClusterOnce(t *testing.T) {
	t.Run("a new cluster gets a first Machine", func(t *testing.T) {
		s := testScope(0)
		s.ControlPlane.Spec.Replicas = new(int32(3))
		p := decide(s)
		require.NotNil(t, p.create)
		assert.True(t, p.create.First)
	})
	t.Run("a record without Machines blocks initialization", func(t *testing.T) {
		s := testScope(0)
		s.ControlPlane.Spec.Replicas = new(int32(3))
		setAnnotation(s, controlplanev1.InitializedAnnotation, "{}")
		p := decide(s)
		assert.Nil(t, p.create)
		assert.Contains(t, waitMessages(p), controlplanev1.AllowInitAnnotation)
	})
	t.Run("allow-init overrides a record without Machines", func(t *testing.T) {
		s := testScope(0)
		s.ControlPlane.Spec.Replicas = new(int32(3))
		setAnnotation(s, controlplanev1.InitializedAnnotation, "{}")
		setAnnotation(s, controlplanev1.AllowInitAnnotation, "true")
		p := decide(s)
		require.NotNil(t, p.create)
		assert.True(t, p.create.First)
	})
	t.Run("no Machines, but an external datastore has the data", func(t *testing.T) {
		s := testScope(0)
		s.ControlPlane.Spec.Replicas = new(int32(3))
		setAnnotation(s, controlplanev1.InitializedAnnotation, "{}")
		useDatabase(s)
		assert.Nil(t, decide(s).create, "a server cannot join until Cluster API reports the cluster as initialized")
		conditions.Set(s.Cluster, metav1.Condition{Type: clusterv1.ClusterControlPlaneInitializedCondition, Status: metav1.ConditionTrue, Reason: "Test"})
		p := decide(s)
		require.NotNil(t, p.create)
		assert.False(t, p.create.First, "the new server joins")
	})
	t.Run("the first Machine gets the init role", func(t *testing.T) {
		s := testScope(0)
		withoutData(addServer(s, "m0"))
		p := decide(s)
		require.NotNil(t, p.initialize)
		assert.Equal(t, "m0", p.initialize.Name)
	})
	t.Run("no init role when the record names a different Machine", func(t *testing.T) {
		s := testScope(0)
		withoutData(addServer(s, "m0"))
		setAnnotation(s, controlplanev1.InitializedAnnotation, `{"machine":"other"}`)
		assert.Nil(t, decide(s).initialize)
	})
	t.Run("the init role is assigned after a crash that followed the record", func(t *testing.T) {
		s := testScope(0)
		withoutData(addServer(s, "m0"))
		setAnnotation(s, controlplanev1.InitializedAnnotation, `{"machine":"m0"}`)
		assert.NotNil(t, decide(s).initialize)
	})
	for name, tc := range map[string]struct {
		change func(s *scope)
		want   string
	}{
		"of two first Machines the older one initializes": {func(*scope) {}, "m1"},
		"of two first Machines the recorded one initializes": {func(s *scope) {
			setAnnotation(s, controlplanev1.InitializedAnnotation, `{"machine":"m0"}`)
		}, "m0"},
		"of two first Machines none initializes when one has bootstrap data": {func(s *scope) {
			s.Machines["m0"].Spec.Bootstrap.DataSecretName = new("m0")
		}, ""},
		"of two first Machines none initializes while one is being deleted": {func(s *scope) {
			s.Machines["m0"].DeletionTimestamp = new(metav1.NewTime(testTime))
		}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			s := testScope(0)
			for i, name := range []string{"m0", "m1"} {
				withoutData(addServer(s, name)).CreationTimestamp = metav1.NewTime(testTime.Add(time.Duration(-i) * time.Minute))
			}
			tc.change(s)
			found := decide(s).initialize
			if tc.want == "" {
				require.Nil(t, found)
				return
			}
			require.NotNil(t, found)
			require.Equal(t, tc.want, found.Name)
		})
	}
	t.Run("no init role after the bootstrap data is rendered", func(t *testing.T) {
		s := testScope(1)
		assert.Nil(t, decide(s).initialize)
	})
}

func TestDecide_InitializesAgainAfterTheFirstServerNeverStarted(t *testing.T) {
	newLost := func() *scope {
		s := testScope(0)
		s.ControlPlane.Spec.Replicas = new(int32(3))
		setAnnotation(s, controlplanev1.InitializedAnnotation, `{"machine":"m0","abandoned":true}`)
		setAnnotation(s, controlplanev1.RemediationInProgressAnnotation, remediationRecord("m0", time.Minute, 0))
		return s
	}
	s := newLost()
	p := decide(s)
	require.NotNil(t, p.create)
	assert.True(t, p.create.First)

	machine := withoutData(addServer(s, "m1"))
	p = decide(s)
	require.NotNil(t, p.initialize, "the replacement gets the init role")
	assert.Equal(t, "m1", p.initialize.Name)

	machine.Annotations[controlplanev1.RemediationForAnnotation] = remediationRecord("m0", time.Minute, 0)
	delete(s.Configs, "m1")
	assert.Nil(t, decide(s).initialize, "the KThreesConfig is not cached yet")

	for name, change := range map[string]func(*scope){
		"the server was not abandoned, so it may be missing from a backup": func(s *scope) {
			setAnnotation(s, controlplanev1.InitializedAnnotation, `{"machine":"m0"}`)
		},
		"the control plane's status is initialized": func(s *scope) { s.ControlPlane.Status.Initialization.ControlPlaneInitialized = new(true) },
		"the Cluster's condition is initialized": func(s *scope) {
			conditions.Set(s.Cluster, metav1.Condition{Type: clusterv1.ClusterControlPlaneInitializedCondition, Status: metav1.ConditionTrue, Reason: "Test"})
		},
		"the endpoint responds": func(s *scope) {
			s.liveFacts = &initialization.Facts{Cluster: s.Cluster, ControlPlane: s.ControlPlane, EndpointAnswers: true}
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := newLost()
			change(s)
			assert.Nil(t, decide(s).create)
		})
	}
}
