package controllers

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/lifecycle"
	"github.com/capk3s/capk3s/internal/backoff"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/pkg/certs"
)

// newRotation returns the scope of a control plane with three servers whose CAs were just replaced in the Secrets.
func newRotation(t *testing.T) *scope {
	t.Helper()
	in := newCertificatesInput(t)
	previous, err := certs.Reconcile(context.Background(), in)
	require.NoError(t, err)
	in.Initialized, in.Fingerprints = true, previous.Fingerprints()
	in.Now = testTime.Add(time.Hour)
	in.RotateBefore = testTime.Add(time.Minute)

	s := testScope(3)
	setRecord(t, s, &initialization.Record{Machine: "m0", Served: true, Certificates: previous.Fingerprints()})
	for range 2 {
		s.credentials.Certificates, err = certs.Reconcile(context.Background(), in)
		require.NoError(t, err)
	}
	require.NotEqual(t, previous.Fingerprints(), s.credentials.Certificates.Fingerprints())
	return s
}

// replaceServers replaces m0, m1 and m2 with new servers.
func replaceServers(s *scope) {
	for _, name := range []string{"m0", "m1", "m2"} {
		addServer(s, "new-"+name)
		removeMemberOf(s, name)
		delete(s.Machines, name)
		delete(s.workload.Nodes, name)
	}
}

func TestDecide_RotatesTheCAsStepByStep(t *testing.T) {
	s := newRotation(t)
	p := decide(s)
	require.True(t, p.uploadCAs, "the CAs are uploaded before a server is replaced")
	assert.Nil(t, p.create)
	assert.Equal(t, []string{"m0", "m1", "m2"}, p.record.FormerCAs)
	assert.Equal(t, s.credentials.Certificates.Fingerprints(), p.record.Certificates)
	assert.Equal(t, controlplanev1.CertificatesRotatingReason, s.credentialsReport().CertificatesCondition().Reason)
	setRecord(t, s, p.record)

	p = decide(s)
	assert.False(t, p.uploadCAs, "the CAs are uploaded only once")
	require.NotNil(t, p.create, "the servers are replaced after the upload")
	assert.Len(t, s.outdated(), 3)
	assert.Contains(t, s.credentialsReport().CertificatesCondition().Message, "Machines m0, m1, m2")

	replaceServers(s)
	s.workload.CAsErr = errNoConnection
	assert.Contains(t, s.credentialsReport().CertificatesCondition().Message, "Waiting for a reachable server", "an error is no reason for a restart")

	s.workload.PreviousCAs, s.workload.CAsErr = true, nil
	p = decide(s)
	assert.Empty(t, s.outdated())
	assert.Nil(t, p.record, "the rotation is incomplete while a new server serves the previous CAs")
	assert.Equal(t, slowPoll, p.requeueAfter)
	assert.Contains(t, s.credentialsReport().CertificatesCondition().Message, "Restart K3s")

	s.workload.PreviousCAs, s.staleCAs = false, []string{s.Machines.Oldest().Name}
	assert.Equal(t, s.staleCAs, decide(s).record.FormerCAs, "a server that the endpoint did not reach is replaced too")

	s.staleCAs, s.unconfirmedCAs = nil, errors.New("probing Machine m4: the Node has no IP address")
	s.memory.unconfirmedSince = s.now
	assert.Nil(t, decide(s).record, "the rotation is incomplete while a server is unchecked")
	assert.Contains(t, s.credentialsReport().CertificatesCondition().Message, "Machine m4: the Node has no IP address")

	s.unconfirmedCAs = nil
	p = decide(s)
	require.NotNil(t, p.record)
	assert.Empty(t, p.record.FormerCAs)
	setRecord(t, s, p.record)
	assert.Equal(t, clusterv1.AvailableReason, s.credentialsReport().CertificatesCondition().Reason)
	assert.Nil(t, decide(s).record)
}

func TestDecide_PostponesCAUploadWhileAPreconditionFails(t *testing.T) {
	for name, change := range map[string]func(*scope){
		"the cluster is unreachable":     loseAPI,
		"the kubeconfig was not updated": func(s *scope) { s.credentials.KubeconfigErr = errors.New("conflict") },
		"K3s recently rejected the CAs": func(s *scope) {
			s.retries = map[string]backoff.Retry{lifecycle.UploadOperation: {Next: s.now.Add(time.Minute), Cause: "no"}}
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := newRotation(t)
			change(s)
			p := decide(s)
			assert.False(t, p.uploadCAs)
			assert.Nil(t, p.record, "the record keeps the CAs that the servers use")
			assert.Empty(t, s.outdated())
		})
	}
}

func TestDecide_SendsNewCAsOnlyToTheRecordedOrAcceptedCluster(t *testing.T) {
	for name, tc := range map[string]struct {
		uid                  types.UID
		membersErr           error
		sentBefore, accepted bool
		sends                bool
	}{
		"the same cluster":                                        {uid: "a", sends: true},
		"a different cluster":                                     {uid: "b"},
		"the UID can't be read":                                   {},
		"the members can't be read":                               {membersErr: errors.New("down")},
		"a different cluster during the rollout":                  {uid: "b", sentBefore: true},
		"an accepted cluster during the rollout":                  {uid: "b", sentBefore: true, accepted: true, sends: true},
		"an accepted cluster with an unknown UID":                 {sentBefore: true, accepted: true, sends: true},
		"an unnecessary allow-init annotation during the rollout": {uid: "a", sentBefore: true, accepted: true},
		"an allow-init annotation while the members are unknown":  {membersErr: errors.New("down"), sentBefore: true, accepted: true},
	} {
		t.Run(name, func(t *testing.T) {
			s := newRotation(t)
			s.workload.ClusterUID = "a"
			recorded := *s.draftRecord()
			if tc.sentBefore {
				recorded = *decide(s).record
			}
			recorded.ClusterUID = "a"
			setRecord(t, s, &recorded)
			s.workload.ClusterUID, s.workload.MembersErr = tc.uid, tc.membersErr
			if tc.accepted {
				setAnnotation(s, controlplanev1.AllowInitAnnotation, "true")
			}
			p := decide(s)
			require.Equal(t, tc.sends, p.uploadCAs)
			if tc.sends {
				assert.Equal(t, tc.uid, p.record.ClusterUID)
				assert.Equal(t, tc.accepted, p.endReinit)
			}
		})
	}
}

// A restore keeps the state of a rotation. The previous servers may become reachable again, and the snapshot may contain the
// previous CAs, even if the rotation had completed.
func TestDecide_KeepsRotationStateDuringARestore(t *testing.T) {
	for name, uploaded := range map[string]bool{"the new CAs were not uploaded yet": false, "servers were being replaced": true} {
		t.Run(name, func(t *testing.T) {
			s := newRotation(t)
			if uploaded {
				setRecord(t, s, decide(s).record)
			}
			before := *s.draftRecord()
			loseAPI(s)
			s.unreachableSince = testTime.Add(-time.Hour)
			requestRestore(s, testTime)
			p := decide(s)
			require.NotNil(t, p.record)
			require.True(t, p.record.Restores())
			assert.Equal(t, before.Certificates, p.record.Certificates)
			assert.Equal(t, before.FormerCAs, p.record.FormerCAs)
		})
	}
}

func TestDecide_UploadsCAsAgainAfterRestoringAnOlderSnapshot(t *testing.T) {
	s := newRotation(t)
	restored := &initialization.Record{
		Machine: "m0", Served: true, Certificates: s.credentials.Certificates.Fingerprints(),
		Restore: &initialization.Restore{RequestedAt: metav1.NewTime(testTime), Snapshot: "s"},
	}
	setRecord(t, s, restored)
	assert.False(t, decide(s).uploadCAs, "the snapshot has the current CAs")

	s.workload.PreviousCAs = true
	p := decide(s)
	require.True(t, p.uploadCAs)
	assert.Equal(t, initialization.RestoreCompleted, p.record.Restore.Result)
	assert.Equal(t, []string{"m0", "m1", "m2"}, p.record.FormerCAs)

	s.retries = map[string]backoff.Retry{lifecycle.UploadOperation: {Next: s.now.Add(time.Minute), Cause: "no"}}
	p = decide(s)
	assert.Nil(t, p.record, "the restore does not complete until the upload succeeds")
	assert.Contains(t, waitMessages(p), "upload the new CAs to K3s: no")
}

// No server has the root CA's key, so only a backup can restore it. The user must be warned while a backup still exists.
func TestCertificatesCondition_ReportsMissingRootCA(t *testing.T) {
	in := newCertificatesInput(t)
	set, err := certs.Reconcile(context.Background(), in)
	require.NoError(t, err)
	s := testScope(1)
	setRecord(t, s, &initialization.Record{Machine: "m0", Served: true, Certificates: set.Fingerprints()})
	s.credentials.Certificates = set
	require.Empty(t, s.credentialsReport().CertificatesCondition().Message)

	root := &corev1.Secret{Namespace: in.Cluster.Namespace, Name: certs.Root.SecretName("c1")}
	require.NoError(t, env.Client.Delete(context.Background(), root))
	in.Initialized, in.Fingerprints = true, set.Fingerprints()
	s.credentials.Certificates, err = certs.Reconcile(context.Background(), in)
	require.NoError(t, err)
	require.Nil(t, decide(s).record, "the root CA remains recorded")
	require.Contains(t, s.credentialsReport().CertificatesCondition().Message, "Secret c1-root with the root CA is missing")
	require.Equal(t, metav1.ConditionTrue, s.credentialsReport().CertificatesCondition().Status)
}
