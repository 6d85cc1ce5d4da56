package controllers

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/go-logr/logr"
	"github.com/go-logr/logr/funcr"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/events"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/machines"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/refusal"
	"github.com/capk3s/capk3s/test/envtest"
)

// An unhealthy control plane must never be reported as healthy.
func TestComputeConditions_ReflectTheClusterState(t *testing.T) {
	const (
		yes, no, unknown = metav1.ConditionTrue, metav1.ConditionFalse, metav1.ConditionUnknown
		available, etcd  = controlplanev1.AvailableCondition, controlplanev1.EtcdClusterHealthyCondition
	)
	cases := []struct {
		name    string
		change  func(*scope)
		want    map[string]metav1.ConditionStatus
		message string
	}{
		{name: "healthy", want: map[string]metav1.ConditionStatus{
			available: yes, etcd: yes, controlplanev1.InitializedCondition: yes,
			controlplanev1.TokenAvailableCondition: yes, controlplanev1.CertificatesAvailableCondition: yes,
			controlplanev1.RollingOutCondition: no, controlplanev1.ScalingUpCondition: no, controlplanev1.ScalingDownCondition: no,
			controlplanev1.RemediatingCondition: no, controlplanev1.DeletingCondition: no,
		}},
		{name: "no server is ready", change: func(s *scope) {
			for name := range s.workload.Nodes {
				setNode(s, name, corev1.NodeReady, corev1.ConditionFalse)
			}
		}, want: map[string]metav1.ConditionStatus{available: no}, message: "No server has a ready Node"},
		{name: "one server is down: etcd isn't healthy but has its quorum", change: func(s *scope) {
			setNode(s, "m0", corev1.NodeReady, corev1.ConditionUnknown)
		}, want: map[string]metav1.ConditionStatus{available: yes, etcd: no}, message: "m0"},
		{name: "a server started with an empty datastore", change: func(s *scope) {
			setAnnotation(s, controlplanev1.InitializedAnnotation, `{"served":true,"clusterUID":"a"}`)
			s.workload.ClusterUID = "b"
		}, want: map[string]metav1.ConditionStatus{available: no, etcd: yes}, message: "serves a different cluster"},
		{name: "two servers are down", change: func(s *scope) {
			setNode(s, "m0", corev1.NodeReady, corev1.ConditionUnknown)
			setNode(s, "m1", corev1.NodeReady, corev1.ConditionUnknown)
		}, want: map[string]metav1.ConditionStatus{available: no, etcd: no}, message: "1 healthy voters of 3, but its quorum needs 2"},
		{name: "unreachable", change: func(s *scope) {
			s.workload.Ready = false
			s.ControlPlane.Status.Initialization.ControlPlaneInitialized = new(true)
			s.workload.NodesErr, s.workload.MembersErr = errors.New("down"), errors.New("down")
		}, want: map[string]metav1.ConditionStatus{available: unknown, etcd: unknown, controlplanev1.InitializedCondition: yes}, message: "down"},
		{
			name: "not started", change: func(s *scope) { *s = *newFirstServer(3) },
			want: map[string]metav1.ConditionStatus{available: no, controlplanev1.InitializedCondition: no},
		},
		{name: "token lost", change: func(s *scope) {
			s.credentials.Token, s.credentials.TokenErr = nil, refusal.New(controlplanev1.TokenLostReason, "gone")
		}, want: map[string]metav1.ConditionStatus{available: no, controlplanev1.TokenAvailableCondition: no}, message: "gone"},
		{name: "token not readable", change: func(s *scope) {
			s.credentials.Token, s.credentials.TokenErr = nil, errors.New("etcdserver: request timed out")
		}, want: map[string]metav1.ConditionStatus{controlplanev1.TokenAvailableCondition: unknown}},
		{name: "certificates lost", change: func(s *scope) {
			s.credentials.Certificates, s.credentials.CertificatesErr = nil, refusal.New(controlplanev1.CertificatesLostReason, "c1-cca is gone")
		}, want: map[string]metav1.ConditionStatus{available: no, controlplanev1.CertificatesAvailableCondition: no}, message: "c1-cca is gone"},
		{
			name:    "orphan member",
			change:  func(s *scope) { s.workload.Members = append(s.workload.Members, k3s.Member{Name: "ghost-1"}) },
			want:    map[string]metav1.ConditionStatus{etcd: no},
			message: "ghost-1 has no Machine. Restore the Machine from a backup to keep this server. To remove the server instead, delete its Node",
		},
		{name: "only orphans, after a restore of the management cluster", change: func(s *scope) {
			for _, machine := range s.Machines.SortedByCreationTimestamp() {
				delete(s.Machines, machine.Name)
				machine.Name = "previous-" + machine.Name
				machine.Status.NodeRef = clusterv1.MachineNodeReference{}
				machine.Spec.ProviderID = "gone://" + machine.Name
				machine.Annotations[controlplanev1.EtcdMemberAnnotation] = memberOf(machine.Name)
				s.Machines.Insert(machine)
			}
		}, want: map[string]metav1.ConditionStatus{etcd: no}, message: "Do not delete the Node"},
		{name: "scaling up", change: func(s *scope) {
			s.ControlPlane.Spec.Replicas = new(int32(5))
		}, want: map[string]metav1.ConditionStatus{controlplanev1.ScalingUpCondition: yes}, message: "from 3 to 5"},
		{name: "scaling down", change: func(s *scope) {
			s.ControlPlane.Spec.Replicas = new(int32(1))
		}, want: map[string]metav1.ConditionStatus{controlplanev1.ScalingDownCondition: yes}, message: "from 3 to 1"},
		{name: "outdated", change: func(s *scope) {
			s.ControlPlane.Spec.Version = "v1.36.3+k3s2"
		}, want: map[string]metav1.ConditionStatus{controlplanev1.RollingOutCondition: yes}, message: "v1.36.3+k3s2 required"},
		{name: "a rollout is blocked", change: func(s *scope) {
			s.ControlPlane.Spec.Version = "v1.36.3+k3s2"
			setNode(s, "m1", corev1.NodeReady, corev1.ConditionFalse)
		}, want: map[string]metav1.ConditionStatus{controlplanev1.RollingOutCondition: yes}, message: "Node m1 of Machine m1 to become ready"},
	}
	for _, tc := range cases {
		t.Run(tc.name, func(t *testing.T) {
			s := testScope(3)
			if tc.change != nil {
				tc.change(s)
			}
			p := decide(s)
			got := map[string]metav1.Condition{}
			text := ""
			for _, c := range computeConditions(s, &p) {
				require.NotEmpty(t, c.Reason, c.Type)
				got[c.Type] = c
				text += c.Message + "\n"
			}
			for conditionType, status := range tc.want {
				assert.Equal(t, status, got[conditionType].Status, "%s: %s", conditionType, got[conditionType].Message)
			}
			assert.Contains(t, text, tc.message)
			for _, always := range []string{
				controlplanev1.AvailableCondition, controlplanev1.InitializedCondition, controlplanev1.TokenAvailableCondition,
				controlplanev1.CertificatesAvailableCondition, controlplanev1.EtcdClusterHealthyCondition,
				controlplanev1.SnapshotsUpToDateCondition, controlplanev1.MachinesReadyCondition, controlplanev1.MachinesUpToDateCondition,
				controlplanev1.RollingOutCondition, controlplanev1.ScalingUpCondition, controlplanev1.ScalingDownCondition,
				controlplanev1.RemediatingCondition, controlplanev1.DeletingCondition,
			} {
				assert.Contains(t, got, always)
			}
		})
	}
}

func TestScalingDownCondition_CountsReplicasOnlyIfThereAreTooMany(t *testing.T) {
	for replicas, want := range map[int32]string{
		1: "Scaling down from 3 to 1 replicas\n* Deleting Machine m0",
		3: "Deleting Machine m0",
		5: "Deleting Machine m0",
	} {
		s := testScope(3)
		s.ControlPlane.Spec.Replicas = new(replicas)
		markDeleting(s, "m0")

		got := scalingDownCondition(s, &plan{})

		assert.Equal(t, metav1.ConditionTrue, got.Status, "%d replicas", replicas)
		assert.Equal(t, want, got.Message, "%d replicas", replicas)
	}
}

func TestComputeConditions_KeepLastStatusDuringGracePeriod(t *testing.T) {
	s := testScope(3)
	report := func() metav1.ConditionStatus {
		p := decide(s)
		for _, c := range computeConditions(s, &p) {
			s.setCondition(s.ControlPlane, c)
		}
		s.setCondition(s.Machines["m0"], machineConditions(s, &plan{}, s.Machines["m0"])[1])
		available := conditions.Get(s.ControlPlane, controlplanev1.AvailableCondition).Status
		assert.Equal(t, available, conditions.Get(s.ControlPlane, controlplanev1.EtcdClusterHealthyCondition).Status)
		assert.Equal(t, available, conditions.Get(s.Machines["m0"], controlplanev1.MachineEtcdMemberHealthyCondition).Status)
		return available
	}
	require.Equal(t, metav1.ConditionTrue, report())
	s.workload.MembersErr, s.unreachableSince = errors.New("no answer in time"), s.now
	assert.Equal(t, metav1.ConditionTrue, report(), "a single failed request changes nothing")
	s.now = s.now.Add(DefaultRemoteConditionsGracePeriod)
	assert.Equal(t, metav1.ConditionUnknown, report())
}

// A joining server is not a failure, even if it has no Node or no vote yet.
func TestComputeConditions_StayTrueWhileAServerJoins(t *testing.T) {
	for name, change := range map[string]func(s *scope){
		"the server has no Node": func(s *scope) { neverJoined(s, "m1") },
		"the member is a learner": func(s *scope) {
			s.workload.Members[1].IsLearner = true
			setNode(s, "m1", corev1.NodeReady, corev1.ConditionFalse)
		},
		"the member votes, but K3s has not reported it yet": func(s *scope) {
			s.workload.Nodes["m1"].Status.Conditions = s.workload.Nodes["m1"].Status.Conditions[:1]
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := testScope(2)
			s.ControlPlane.Spec.Replicas = new(int32(3))
			s.workload.Nodes["m1"].CreationTimestamp = metav1.NewTime(testTime.Add(-time.Minute))
			change(s)
			p := decide(s)
			assert.Equal(t, metav1.ConditionTrue, availableCondition(s).Status, availableCondition(s).Message)
			assert.Equal(t, metav1.ConditionTrue, etcdCondition(s).Status, etcdCondition(s).Message)
			recorder := events.NewFakeRecorder(10)
			(&Reconciler{Recorder: recorder}).reportWaits(context.Background(), s, &p)
			assert.Empty(t, recorder.Events)
		})
	}
}

// An expiry is reported 90 days ahead, which leaves time for a rotation.
func TestCertificatesCondition_ReportsCertificatesThatExpireSoon(t *testing.T) {
	t.Parallel()
	certificates := newCertificates(t)
	untilCAs := certificates.Expiring(testTime.AddDate(100, 0, 0))[certs.ServerCA].Sub(testTime)
	for name, tc := range map[string]struct {
		later      time.Duration
		kubeconfig time.Duration
		want       []string
	}{
		"nothing expires soon":                  {later: 0, kubeconfig: 365 * 24 * time.Hour},
		"CAs in 91 days":                        {later: untilCAs - 91*24*time.Hour},
		"CAs in 89 days":                        {later: untilCAs - 89*24*time.Hour, want: []string{"c1-ca", "c1-cca", "c1-etcd", "c1-etcd-peer", "c1-proxy"}},
		"a user-supplied kubeconfig in 89 days": {kubeconfig: 89 * 24 * time.Hour, want: []string{"c1-kubeconfig"}},
		"a user-supplied kubeconfig in 91 days": {kubeconfig: 91 * 24 * time.Hour},
	} {
		t.Run(name, func(t *testing.T) {
			s := testScope(1)
			s.credentials.Certificates, s.now = certificates, s.now.Add(tc.later)
			if tc.kubeconfig > 0 {
				s.credentials.KubeconfigExpiry = s.now.Add(tc.kubeconfig)
			}
			recorder := events.NewFakeRecorder(10)
			r := &Reconciler{Recorder: recorder}
			for range 2 {
				r.reportCredentials(s)
				conditions.Set(s.ControlPlane, s.credentialsReport().CertificatesCondition())
			}
			condition := conditions.Get(s.ControlPlane, controlplanev1.CertificatesAvailableCondition)
			require.Equal(t, metav1.ConditionTrue, condition.Status)
			if len(tc.want) == 0 {
				require.Equal(t, clusterv1.AvailableReason, condition.Reason)
				require.Empty(t, recorder.Events)
				return
			}
			require.Equal(t, controlplanev1.CertificatesExpireSoonReason, condition.Reason)
			require.Equal(t, len(tc.want), strings.Count(condition.Message, "* "))
			for _, secret := range tc.want {
				require.Contains(t, condition.Message, "Secret "+secret+": a certificate expires on ")
			}
			require.Len(t, recorder.Events, 1, "the event is emitted once")
		})
	}
}

func TestReportCredentials_EmitsOneEventPerProblem(t *testing.T) {
	recorder := events.NewFakeRecorder(10)
	r := &Reconciler{Recorder: recorder}
	s := testScope(1)
	for _, step := range []struct {
		name                               string
		tokenErr, certificatesErr, kubeErr error
		want                               []string
	}{
		{name: "no errors"},
		{name: "token lost", tokenErr: refusal.New(controlplanev1.TokenLostReason, "create it"), want: []string{"TokenLost create it"}},
		{name: "token still lost", tokenErr: refusal.New(controlplanev1.TokenLostReason, "create it")},
		{name: "transient token error", tokenErr: errors.New("time-out")},
		{
			name: "token invalid and certificates lost", tokenErr: refusal.New(controlplanev1.TokenInvalidReason, "correct it"),
			certificatesErr: refusal.New(controlplanev1.CertificatesLostReason, "restore them"),
			want:            []string{"TokenInvalid correct it", "CertificatesLost restore them"},
		},
		{name: "foreign kubeconfig Secret", kubeErr: refusal.New(controlplanev1.ForeignSecretReason, "rename it"), want: []string{"ForeignSecret rename it"}},
		{name: "transient kubeconfig error", kubeErr: errors.New("conflict")},
	} {
		s.credentials.TokenErr, s.credentials.CertificatesErr, s.credentials.KubeconfigErr = step.tokenErr, step.certificatesErr, step.kubeErr
		r.reportCredentials(s)
		for _, condition := range computeConditions(s, &plan{}) {
			conditions.Set(s.ControlPlane, condition)
		}
		require.Len(t, recorder.Events, len(step.want), step.name)
		for _, want := range step.want {
			require.Equal(t, "Warning "+want, <-recorder.Events, step.name)
		}
	}
}

// Reconciles are frequent, and each event is a write to the API server.
func TestReportWaits_EmitsEventsOnlyForNewFailures(t *testing.T) {
	recorder := events.NewFakeRecorder(10)
	r := &Reconciler{Recorder: recorder}
	s := testScope(2)
	s.ControlPlane.Spec.Replicas = new(int32(3))
	for _, step := range []struct {
		name     string
		failures []string
		want     []string
	}{
		{name: "first failure", failures: []string{"m1 is down"}, want: []string{"m1 is down"}},
		{name: "same failure", failures: []string{"m1 is down"}},
		{name: "additional failure", failures: []string{"m0 is down", "m1 is down"}, want: []string{"m0 is down"}},
		{name: "one failure resolved", failures: []string{"m0 is down"}},
		{name: "no failure"},
		{name: "failure recurs", failures: []string{"m0 is down"}, want: []string{"m0 is down"}},
	} {
		p := &plan{}
		for _, message := range step.failures {
			p.waitFor(scaleUp, refusal.New(machines.ServerNotReadyReason, "%s", message))
		}
		r.reportWaits(context.Background(), s, p)
		for _, condition := range computeConditions(s, p) {
			conditions.Set(s.ControlPlane, condition)
		}
		require.Len(t, recorder.Events, len(step.want), step.name)
		for _, want := range step.want {
			require.Contains(t, <-recorder.Events, "ControlPlaneUnhealthy Scaling up is blocked: "+want, step.name)
		}
	}
}

// Waiting for a Machine's deletion is normal, so it is logged once at high verbosity and emits no event.
func TestReportWaits_LogsExpectedWaitOnceWithoutAnEvent(t *testing.T) {
	var lines []string
	ctx := logr.NewContext(context.Background(), funcr.New(func(_, line string) { lines = append(lines, line) }, funcr.Options{Verbosity: 4}))
	recorder := events.NewFakeRecorder(10)
	s := testScope(2)
	s.ControlPlane.Spec.Replicas = new(int32(3))
	markDeleting(s, "m1")
	for range 2 {
		p := &plan{}
		p.waitFor(scaleUp, noOtherDeletion(s))
		(&Reconciler{Recorder: recorder}).reportWaits(ctx, s, p)
		for _, condition := range computeConditions(s, p) {
			conditions.Set(s.ControlPlane, condition)
		}
	}
	require.Len(t, lines, 1)
	require.Contains(t, lines[0], machines.DeletingReason)
	require.Empty(t, recorder.Events)
}

// newCertificates generates the CAs of a new cluster.
func newCertificates(t *testing.T) *certs.Set {
	t.Helper()
	set, err := certs.Reconcile(context.Background(), newCertificatesInput(t))
	require.NoError(t, err)
	return set
}

func newCertificatesInput(t *testing.T) certs.Input {
	t.Helper()
	cluster := envtest.Cluster(env.Namespace(t), "c1")
	controlPlane := envtest.ControlPlane(cluster)
	env.Create(t, cluster, controlPlane)
	return certs.Input{
		Client: env.Client, APIReader: env.Client, Recorder: events.NewFakeRecorder(10), Cluster: cluster, ControlPlane: controlPlane,
		Now: testTime,
	}
}

func TestMachineConditions_NameTheProblem(t *testing.T) {
	cases := []struct {
		name     string
		change   func(*scope)
		upToDate metav1.ConditionStatus
		member   metav1.ConditionStatus
		message  string
	}{
		{name: "healthy", upToDate: metav1.ConditionTrue, member: metav1.ConditionTrue},
		{name: "the kubelet runs a different version", change: func(s *scope) {
			s.Machines["m0"].Status.NodeInfo.KubeletVersion = "v1.36.2+k3s1"
		}, upToDate: metav1.ConditionFalse, member: metav1.ConditionTrue, message: "v1.36.2+k3s1"},
		{
			name: "no member", change: func(s *scope) { removeMemberOf(s, "m0") },
			upToDate: metav1.ConditionTrue, member: metav1.ConditionFalse, message: "no etcd member",
		},
		{
			name: "learner", change: func(s *scope) { s.workload.Members[0].IsLearner = true },
			upToDate: metav1.ConditionTrue, member: metav1.ConditionFalse, message: "learner",
		},
		{name: "stale heartbeat", change: func(s *scope) {
			addServer(s, "m1")
			s.workload.Nodes["m0"].Status.Conditions[1].LastHeartbeatTime = metav1.NewTime(testTime.Add(-8 * 60e9))
		}, upToDate: metav1.ConditionTrue, member: metav1.ConditionUnknown, message: "heartbeat"},
		{
			name: "unreachable", change: func(s *scope) { s.workload.MembersErr = errors.New("down") },
			upToDate: metav1.ConditionTrue, member: metav1.ConditionUnknown, message: "down",
		},
	}
	for _, tc := range cases {
		t.Run(tc.name, func(t *testing.T) {
			s := testScope(1)
			if tc.change != nil {
				tc.change(s)
			}
			got := machineConditions(s, &plan{}, s.Machines["m0"])
			require.Len(t, got, 2)
			assert.Equal(t, tc.upToDate, got[0].Status)
			assert.Equal(t, tc.member, got[1].Status)
			assert.Contains(t, got[0].Message+got[1].Message, tc.message)
		})
	}
}
