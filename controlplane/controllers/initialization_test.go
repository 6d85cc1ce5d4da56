package controllers

import (
	"errors"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/events"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"sigs.k8s.io/cluster-api/util/conditions"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/workload"
	"github.com/capk3s/capk3s/pkg/initialization"
)

func TestState_SurvivesWhatABackupDrops(t *testing.T) {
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
		{name: "nothing"},
		{name: "a Machine without data", change: func(s *scope) { bare(s) }},
		{name: "annotation", change: func(s *scope) {
			setAnnotation(s, controlplanev1.InitializedAnnotation, "{}")
		}, want: true},
		{name: "broken annotation", change: func(s *scope) {
			setAnnotation(s, controlplanev1.InitializedAnnotation, "?")
		}, want: true},
		{name: "status", change: func(s *scope) { s.ControlPlane.Status.Initialization.ControlPlaneInitialized = ptr.To(true) }, want: true},
		{name: "Cluster's condition", change: func(s *scope) {
			s.Cluster.Status.Conditions = []metav1.Condition{{Type: clusterv1.ClusterControlPlaneInitializedCondition, Status: metav1.ConditionTrue}}
		}, want: true},
		{name: "a Machine's data Secret", change: func(s *scope) { bare(s).Spec.Bootstrap.DataSecretName = ptr.To("m0") }, want: true},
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

// A restore or a move drops every status, and a MachineHealthCheck then finds servers that never got a Node.
func TestDecide_KeepsEveryServerOfAClusterThatServedWhenNothingElseIsKnown(t *testing.T) {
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
		assert.Empty(t, p.release, "the hook stays")
		assert.Contains(t, joined(p), unreachableReason)
	}
}

func TestDecide_RecordsThatTheClusterServed(t *testing.T) {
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
	assert.False(t, s.initializedInStatus(), "a MachineHealthCheck would take the workers for ones that never came up")
	s.workload.Ready = true
	r.reportInitialized(s, &plan{})
	assert.True(t, s.initializedInStatus())

	s = testScope(3)
	useDatabase(s)
	loseStatus(s)
	r.reportInitialized(s, &plan{})
	assert.True(t, s.initializedInStatus(), "the next server joins a cluster of which none answers")
}

// The spec of a first server may have a mistake with which it never comes up.
func TestDecide_ReplacesTheFirstServerWhenTheSpecIsCorrected(t *testing.T) {
	s := newFirstServer(3)
	p := decide(s)
	assert.Nil(t, p.delete)
	require.Len(t, p.waiting, 1)
	assert.Contains(t, joined(p), "first server, Machine m0")

	s.ControlPlane.Spec.Version = "v1.35.1+k3s1"
	p = decide(s)
	require.NotNil(t, p.delete)
	require.NotNil(t, p.record)
	assert.True(t, p.record.Abandoned, "before it goes")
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

// Set in an outage and forgotten, the permission would destroy the cluster months later.
func TestDecide_TakesBackThePermissionToInitializeAgain(t *testing.T) {
	s := testScope(1)
	setAnnotation(s, controlplanev1.AllowInitAnnotation, "true")
	assert.True(t, decide(s).endReinit, "the cluster lives")
	s.workload.MembersErr = errors.New("down")
	assert.False(t, decide(s).endReinit, "the last server has just died, and the cache doesn't know yet")
	loseAPI(s)
	assert.False(t, decide(s).endReinit)
}

func TestDecide_LeavesAClusterAloneThatAnswersWithoutMachines(t *testing.T) {
	s := testScope(0)
	s.ControlPlane.Spec.Replicas = ptr.To[int32](1)
	s.liveFacts = &initialization.Facts{Cluster: s.Cluster, ControlPlane: s.ControlPlane, EndpointAnswers: true}
	setAnnotation(s, controlplanev1.AllowInitAnnotation, "true")
	p := decide(s)
	assert.Nil(t, p.create)
	assert.Contains(t, joined(p), "A K3s server responds at the control plane endpoint 10.0.0.1:6443")
	assert.NotZero(t, p.requeueAfter, "it may stop")
	assert.True(t, s.state().Phase != initialization.NotStarted, "no key is made")
}

func TestDecide_InitializesAClusterOnce(t *testing.T) {
	t.Run("first Machine without evidence", func(t *testing.T) {
		s := testScope(0)
		s.ControlPlane.Spec.Replicas = ptr.To(int32(3))
		p := decide(s)
		require.NotNil(t, p.create)
		assert.True(t, p.create.First)
	})
	t.Run("no Machines but evidence", func(t *testing.T) {
		s := testScope(0)
		s.ControlPlane.Spec.Replicas = ptr.To(int32(3))
		setAnnotation(s, controlplanev1.InitializedAnnotation, "{}")
		p := decide(s)
		assert.Nil(t, p.create)
		assert.Contains(t, joined(p), controlplanev1.AllowInitAnnotation)
	})
	t.Run("no Machines, evidence, and a user's word", func(t *testing.T) {
		s := testScope(0)
		s.ControlPlane.Spec.Replicas = ptr.To(int32(3))
		setAnnotation(s, controlplanev1.InitializedAnnotation, "{}")
		setAnnotation(s, controlplanev1.AllowInitAnnotation, "true")
		p := decide(s)
		require.NotNil(t, p.create)
		assert.True(t, p.create.First)
	})
	t.Run("no Machines, but the cluster lives on in its database", func(t *testing.T) {
		s := testScope(0)
		s.ControlPlane.Spec.Replicas = ptr.To(int32(3))
		setAnnotation(s, controlplanev1.InitializedAnnotation, "{}")
		useDatabase(s)
		assert.Nil(t, decide(s).create, "a server can't join before Cluster API calls the cluster initialized")
		conditions.Set(s.Cluster, metav1.Condition{Type: clusterv1.ClusterControlPlaneInitializedCondition, Status: metav1.ConditionTrue, Reason: "Test"})
		p := decide(s)
		require.NotNil(t, p.create)
		assert.False(t, p.create.First, "it joins")
	})
	t.Run("the order goes to the first Machine only", func(t *testing.T) {
		s := testScope(0)
		withoutData(addServer(s, "m0"))
		p := decide(s)
		require.NotNil(t, p.initialize)
		assert.Equal(t, "m0", p.initialize.Name)
	})
	t.Run("no order when the evidence names another Machine", func(t *testing.T) {
		s := testScope(0)
		withoutData(addServer(s, "m0"))
		setAnnotation(s, controlplanev1.InitializedAnnotation, `{"machine":"other"}`)
		assert.Nil(t, decide(s).initialize)
	})
	t.Run("the order is given again after a crash between evidence and order", func(t *testing.T) {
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
		"of two first Machines the one in the evidence initializes": {func(s *scope) {
			setAnnotation(s, controlplanev1.InitializedAnnotation, `{"machine":"m0"}`)
		}, "m0"},
		"of two first Machines none initializes when one has data": {func(s *scope) {
			s.Machines["m0"].Spec.Bootstrap.DataSecretName = ptr.To("m0")
		}, ""},
		"of two first Machines none initializes while one is going": {func(s *scope) {
			s.Machines["m0"].DeletionTimestamp = ptr.To(metav1.NewTime(testTime))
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
	t.Run("never with data already made", func(t *testing.T) {
		s := testScope(1)
		assert.Nil(t, decide(s).initialize)
	})
}

func TestDecide_InitializesAgainAfterTheFirstServerNeverCameUp(t *testing.T) {
	newLost := func() *scope {
		s := testScope(0)
		s.ControlPlane.Spec.Replicas = ptr.To(int32(3))
		setAnnotation(s, controlplanev1.InitializedAnnotation, `{"machine":"m0","abandoned":true}`)
		setAnnotation(s, controlplanev1.RemediationInProgressAnnotation, recordOf("m0", time.Minute, 0))
		return s
	}
	s := newLost()
	p := decide(s)
	require.NotNil(t, p.create)
	assert.True(t, p.create.First)

	machine := withoutData(addServer(s, "m1"))
	p = decide(s)
	require.NotNil(t, p.initialize, "the replacement gets the order")
	assert.Equal(t, "m1", p.initialize.Name)

	machine.Annotations[controlplanev1.RemediationForAnnotation] = recordOf("m0", time.Minute, 0)
	delete(s.Configs, "m1")
	assert.Nil(t, decide(s).initialize, "its KThreesConfig isn't seen yet")

	for name, change := range map[string]func(*scope){
		"it wasn't given up, so it may be missing from a backup": func(s *scope) {
			setAnnotation(s, controlplanev1.InitializedAnnotation, `{"machine":"m0"}`)
		},
		"it served once": func(s *scope) { s.ControlPlane.Status.Initialization.ControlPlaneInitialized = ptr.To(true) },
		"Cluster API saw it serve": func(s *scope) {
			conditions.Set(s.Cluster, metav1.Condition{Type: clusterv1.ClusterControlPlaneInitializedCondition, Status: metav1.ConditionTrue, Reason: "Test"})
		},
		"the endpoint answers": func(s *scope) {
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
