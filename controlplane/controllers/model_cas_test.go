package controllers

import (
	"context"
	"encoding/pem"
	"errors"
	"maps"
	"slices"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"k8s.io/client-go/tools/events"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// modelCAs identifies a set of CAs. The zero value stands for none.
type modelCAs struct {
	// root is the last certificate in the server CA's bundle. The CA hash in a join token is computed from it.
	root string
	// fingerprints are those of the five CAs that a rotation replaces. The server CA is first.
	fingerprints [5]string
}

func casOf(set *certs.Set) modelCAs {
	var cas modelCAs
	for block, rest := pem.Decode(set.ServerCABundle()); block != nil; block, rest = pem.Decode(rest) {
		cas.root = string(block.Bytes)
	}
	fingerprints := set.Fingerprints()
	for i, purpose := range []certs.Purpose{certs.ServerCA, certs.ClientCA, certs.EtcdCA, certs.EtcdPeerCA, certs.RequestHeaderCA} {
		cas.fingerprints[i] = fingerprints[string(purpose)]
	}
	return cas
}

// modelPKI holds the CAs of a cluster. They are real, and pkg/certs rotates them in Secrets that are kept in memory.
type modelPKI struct {
	// serverCAs has the bundle of each server CA that has existed, by its fingerprint.
	serverCAs map[string][]byte

	// set is the result of the last certs.Reconcile, and inSecrets identifies it. Parsing keys is slow, so the result is
	// reused until the input or a Secret changes.
	set       *certs.Set
	inSecrets modelCAs
	input     certsInput

	// stored are the CAs in the cluster's datastore, and initial are those that the cluster was initialized with.
	stored, initial modelCAs

	// retired are the fingerprints of the CAs that the user has asked to replace.
	retired map[string]bool
}

// certsInput is the part of certs.Input that changes during a simulation.
type certsInput struct {
	record       string
	rotateBefore time.Time
	writes       int
}

// initialSecrets are the Secrets that pkg/certs generates for a new cluster. All simulated clusters start with them.
var initialSecrets = sync.OnceValue(func() map[string]*corev1.Secret {
	scheme := runtime.NewScheme()
	utilruntime.Must(errors.Join(corev1.AddToScheme(scheme), clusterv1.AddToScheme(scheme), controlplanev1.AddToScheme(scheme)))
	s := testScope(0)
	c := fake.NewClientBuilder().WithScheme(scheme).WithObjects(s.Cluster, s.ControlPlane).Build()
	r := &Reconciler{Client: c, APIReader: c, Recorder: &events.FakeRecorder{}}
	_, err := certs.Reconcile(context.Background(), certificatesInput(r, s))
	list := &corev1.SecretList{}
	utilruntime.Must(errors.Join(err, c.List(context.Background(), list)))
	secrets := map[string]*corev1.Secret{}
	for i := range list.Items {
		secrets[list.Items[i].Name] = &list.Items[i]
	}
	return secrets
})

// useRealCAs gives the cluster CAs that users may rotate. Other clusters have an empty set, which is faster to simulate.
func (m *model) useRealCAs() {
	m.pki = &modelPKI{serverCAs: map[string][]byte{}, retired: map[string]bool{}}
	maps.Copy(m.api.secrets, initialSecrets())
}

func (m *model) addCAFaults() {
	m.possibleFaults = append(m.possibleFaults, slices.Repeat([]func(*model){(*model).requestRotation}, 5)...)
	if !m.external {
		m.possibleFaults = append(m.possibleFaults, slices.Repeat([]func(*model){(*model).loseDataDuringRotation}, 2)...)
	}
}

// loseDataDuringRotation combines faults that would rarely coincide by chance.
func (m *model) loseDataDuringRotation() {
	m.requestRotation()
	m.injecting = false
	m.pause(m.within(3 * time.Minute))
	m.injecting = true
	if m.chance(2) {
		m.loseAllServers()
	} else {
		m.replaceDiskOfFirstServer()
	}
}

// requestRotation sets spec.rollout.rotateCAsAfter to a time in the near future.
func (m *model) requestRotation() {
	after := m.now.Add(time.Second + m.within(time.Minute))
	m.controlPlane.Spec.Rollout.RotateCAsAfter = metav1.NewTime(after)
	for _, fingerprint := range m.pki.inSecrets.fingerprints {
		m.pki.retired[fingerprint] = true
	}
	m.logf("the user asks for new CAs at %s", after.Sub(testTime))
	m.controller.wake()
}

// reconcileCAs runs pkg/certs on the Secrets and puts the result into the scope.
func (m *model) reconcileCAs(r *Reconciler, s *scope) {
	pki := m.pki
	if pki == nil {
		return
	}
	in := certificatesInput(r, s)
	input := certsInput{record: m.controlPlane.Annotations[controlplanev1.InitializedAnnotation], rotateBefore: in.RotateBefore, writes: m.api.caWrites}
	if pki.set == nil || input != pki.input {
		// Only the control plane writes the Secrets here, so the record must account for every key in them.
		in.Verify = func(context.Context, *certs.Set) error { return errors.New("the keys are not recorded") }
		set, err := certs.Reconcile(context.Background(), in)
		if err != nil {
			m.logf("pkg/certs returns: %v", err)
			m.fail(unusableCAs)
			return
		}
		pki.set, pki.inSecrets, pki.input = set, casOf(set), input
		pki.serverCAs[pki.inSecrets.fingerprints[0]] = set.ServerCABundle()
	}
	s.credentials.Certificates = pki.set
}

// ReplaceCAs is PUT /v1-k3s/cert/cacerts. K3s accepts CAs under the same root and writes them to the datastore; running
// servers keep theirs. The request can fail before or after that write.
func (w modelWorkload) ReplaceCAs(_ context.Context, uploaded k3s.Bootstrap) error {
	m, cas := w.m, w.m.pki.inSecrets
	if certs.CertificateOf(certs.FromServerBootstrap(uploaded)[certs.ServerCA].Cert, cas.fingerprints[0]) == nil {
		m.fail(unusableCAs)
	}
	if m.connected() && cas.root == m.pki.stored.root && !m.chance(8) {
		m.pki.stored = cas
		m.recordWrite("uploads the CAs to %s", m.uid)
		if !m.chance(8) {
			return nil
		}
	}
	m.logf("the request with the CAs fails")
	m.reached[rotationRetried] = true
	return errNoConnection
}

// loadCAs gives a server its CAs when K3s starts. A server that joins etcd downloads them through the endpoint, if the
// CA hash in its token matches. The server at the endpoint sends the datastore's CAs, or its own if etcd has no quorum.
func (m *model) loadCAs(s *modelServer) {
	if m.pki == nil || s.cas.root != "" || !m.runs(s) {
		return
	}
	if s.hasDatastore() {
		s.cas = m.pki.stored
		return
	}
	if m.external || s.role != joins {
		return
	}
	switch peer := m.endpoint(); {
	case peer == nil:
	case peer.cas.root != s.bootstrapCAs.root:
		m.fail(cannotJoin)
	case m.hasQuorum():
		s.cas = m.pki.stored
	default:
		s.cas = peer.cas
		m.logf("%s gets the CAs from the disk of %s", s.name, peer.name)
	}
}

// endpoint returns the server to which the load balancer sends a request, or nil if none is up.
func (m *model) endpoint() *modelServer {
	return m.anyOf(func(s *modelServer) bool { return m.responds(s) && s.cas.root != "" })
}

// restoreCAs puts the CAs of a snapshot into the datastore. Half of the snapshots predate every rotation.
func (m *model) restoreCAs() {
	if m.pki != nil && m.pki.stored != m.pki.initial && m.chance(2) {
		m.pki.stored = m.pki.initial
		m.reached[snapshotWithPreviousCAs] = true
		m.logf("the snapshot has the initial CAs")
	}
}

// CACerts is GET /cacerts, which needs no etcd quorum.
func (w modelWorkload) CACerts(context.Context) ([]byte, error) {
	m := w.m
	if m.now.Before(m.disconnectedUntil) || !slices.ContainsFunc(m.servers, m.responds) {
		return nil, errNoConnection
	}
	if m.pki == nil {
		return nil, nil
	}
	if server := m.endpoint(); server != nil && !(m.served && m.chance(50)) {
		return m.pki.serverCAs[server.cas.fingerprints[0]], nil
	}
	return nil, errNoConnection
}

// CABundle is GET /cacerts on one server.
func (v modelSupervisor) CABundle(context.Context) ([]byte, error) {
	if v.server == nil || !v.m.connected() || !v.m.responds(v.server) {
		return nil, errNoConnection
	}
	return v.m.pki.serverCAs[v.server.cas.fingerprints[0]], nil
}

// CAHash is computed from /cacerts. It is empty in a cluster without real CAs.
func (w modelWorkload) CAHash(ctx context.Context) (string, error) {
	bundle, err := w.CACerts(ctx)
	if err != nil || w.m.pki == nil {
		return "", err
	}
	return k3s.CAHash(bundle)
}

// checkEndOfRotation checks a record before it is written. Once it lists no server with previous CAs, their keys are deleted.
func (m *model) checkEndOfRotation(next *initialization.Record) {
	if len(m.record().FormerCAs) == 0 || len(next.FormerCAs) > 0 {
		return
	}
	m.reached[rotationCompleted] = true
	for _, s := range m.servers {
		if s.isActive() && m.runsAPIServer(s) && s.cas != m.pki.inSecrets {
			m.logf("%s uses previous CAs", s.name)
			m.fail(rotationEndsEarly)
		}
	}
}

// hasRequestedCAs reports whether every requested rotation is complete: the Secrets, the datastore and all servers have
// the same CAs, and the user has retired none of them.
func (m *model) hasRequestedCAs() bool {
	pki := m.pki
	if pki == nil {
		return true
	}
	return len(m.record().FormerCAs) == 0 && pki.stored == pki.inSecrets &&
		!slices.ContainsFunc(pki.stored.fingerprints[:], func(fingerprint string) bool { return pki.retired[fingerprint] }) &&
		!slices.ContainsFunc(m.servers, func(s *modelServer) bool { return s.isActive() && s.cas != pki.stored })
}
