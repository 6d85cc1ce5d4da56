package controllers

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/credentials"
	"github.com/capk3s/capk3s/controlplane/internal/machines"
	"github.com/capk3s/capk3s/controlplane/internal/rotation"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/internal/snapshot"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/refusal"
	"github.com/capk3s/capk3s/pkg/token"
)

// modelTokens is the state of a cluster whose tokens are real. The controller's code keeps them in the Secrets of [modelAPI].
type modelTokens struct {
	// stored are the bootstrap keys in the datastore.
	stored bootstrapKeys

	// known lists the server tokens in the order of their creation. The history calls a token by its number, because it is random.
	known []string
	// retired is how many of the known tokens the user has asked to replace.
	retired int

	// bucket has the snapshots of the cluster, oldest first.
	bucket []modelSnapshot

	workers []*modelWorker

	// anonymousAuth reports whether kube-apiserver allows anonymous requests. K3s then rejects a token with 403 instead of 401.
	anonymousAuth bool

	// knowsOnly401 reports whether the operator treats a 403 as an unknown response, as v0.6.1 does.
	knowsOnly401 bool

	// gateOff reports whether the operator runs without the feature gate.
	gateOff bool

	// interruptions are the points at which the next requests to rotate the token fail.
	interruptions []putStep

	// record is the rotation's record as the controller last wrote it.
	record rotation.Record
	// stranded reports whether the last rotation had to commit its tokens while no server was reachable.
	stranded bool
}

// number returns the position of a server token in the order of creation, counted from 1.
func (t *modelTokens) number(serverToken string) int {
	if !slices.Contains(t.known, serverToken) {
		t.known = append(t.known, serverToken)
	}
	return slices.Index(t.known, serverToken) + 1
}

// openers describes the tokens that open the datastore.
func (t *modelTokens) openers() string {
	numbers := make([]int, len(t.stored))
	for i, key := range t.stored {
		numbers[i] = t.number(key.token)
	}
	return fmt.Sprint("token ", numbers)
}

// useRealTokens gives the cluster tokens that users may rotate, and a bucket for its snapshots. Other clusters have one fixed token,
// which is faster to simulate.
func (m *model) useRealTokens() {
	m.useRealCAs()
	m.tokens = &modelTokens{}
	m.cluster.CreationTimestamp = metav1.NewTime(m.now)
	if !m.external {
		m.controlPlane.Spec.KThreesConfigSpec.ServerConfig.EtcdSnapshots.S3.Bucket = "snapshots"
	}
}

// useTokenOfOlderProvider creates the token Secret as cluster-api-k3s does, without an agent token.
func (m *model) useTokenOfOlderProvider() {
	m.logf("the cluster has no agent token")
	name := token.SecretName(m.cluster.Name)
	m.api.secrets[name] = &corev1.Secret{
		Namespace: m.cluster.Namespace, Name: name, ResourceVersion: "1",
		Type: clusterv1.ClusterSecretType, Data: map[string][]byte{"value": []byte("0123456789abcdef0123456789abcdef")},
	}
	m.noteTokens(m.api.secrets[name])
}

// noteTokens numbers the tokens in the token Secret, and describes them.
func (m *model) noteTokens(secret *corev1.Secret) string {
	description := "token " + strconv.Itoa(m.tokens.number(string(secret.Data["value"])))
	if next := secret.Data["next-value"]; next != nil {
		description += ", next token " + strconv.Itoa(m.tokens.number(string(next)))
	}
	if secret.Annotations[controlplanev1.TokenVerifiedAnnotation] != "" {
		description += ", verified"
	}
	return description
}

// noteRotationRecord logs a change of the rotation's record.
func (m *model) noteRotationRecord(annotation string) {
	t, next := m.tokens, rotation.Parse(annotation)
	if t == nil || next.Serial == t.record.Serial {
		return
	}
	m.logf("the token rotation is in phase %s; restarting %q, switched for a restore %t. %s", next.Phase, next.Restarting, next.SwitchedTo != "", next.Message)
	previous := t.record.Phase
	if t.record = next; next.Phase == previous {
		return
	}
	switch next.Phase {
	case controlplanev1.TokenRotationPreparing:
		t.stranded = false
	case controlplanev1.TokenRotationCleaningUp:
		t.stranded = !slices.ContainsFunc(m.servers, func(s *modelServer) bool { return s.isActive() && s.hasDatastore() }) && next.Stranded
		m.noteIf(t.stranded, rotationLostAllServers)
	case controlplanev1.TokenRotationCompleted:
		m.reached[tokensRotated] = true
		m.noteIf(m.external, tokensRotatedOnDatastore)
		m.checkCompletedRotation()
	case controlplanev1.TokenRotationCanceled:
		m.reached[tokenRotationCanceled] = true
	case controlplanev1.TokenRotationRefused:
		m.reached[tokenRotationRefused] = true
	default:
	}
}

// reconcileToken runs the controller's code for the token Secrets, and puts the result into the scope.
func (m *model) reconcileToken(ctx context.Context, r *Reconciler, s *scope) {
	if m.tokens == nil {
		return
	}
	m.noteIf(m.tokens.record.Exclusive() && m.pki.retired[m.pki.inSecrets.fingerprints[0]], caRotationWaitedForTokens)
	in, last := r.credentialsInput(s), &m.controller.lastToken
	input := tokenInput{
		record: m.controlPlane.Annotations[controlplanev1.InitializedAnnotation], rotation: in.Rotation.Serial, phase: in.Phase,
		set: s.credentials.Certificates, writes: m.api.versions, needsNewServer: in.NeedsNewServer,
	}
	if input == last.input && m.now.Before(last.expiry) {
		s.credentials = last.result
		return
	}
	in.Reachable = modelWorkload{m}.Ready
	in.TokenServers = modelSupervisor{m, m.anyOf(func(s *modelServer) bool { return m.responds(s) && s.isReady() })}
	in.ReconcileToken(ctx, &s.credentials)
	switch result := &s.credentials; {
	case result.TokenSecrets.Err != nil || result.TokenErr != nil && refusal.In(result.TokenErr) == nil:
		m.controller.wake()
	case (result.TokenErr == nil || result.Rotating()) && !m.now.Before(m.api.cacheSyncsAt):
		*last = tokenResult{input: input, result: *result, expiry: m.now.Add(token.CheckInterval)}
	}
}

// tokenResult is the last successful result of the token's reconcile. That reconcile verifies certificates, which is slow, so the
// result is reused until the input changes or the token is due for a check.
type tokenResult struct {
	input  tokenInput
	result credentials.Result
	expiry time.Time
}

type tokenInput struct {
	record         string
	rotation       int64
	phase          initialization.Phase
	set            *certs.Set
	writes         int
	needsNewServer bool
}

// stepTokens runs the starts of K3s and the node tasks. It precedes the rest of [model.stepK3s].
func (m *model) stepTokens() {
	if m.tokens == nil {
		return
	}
	for _, s := range m.servers {
		m.stepTask(s)
		m.startProcess(s)
	}
}

// lookupToken returns the tokens that the bootstrap provider would put into bootstrap data, or nil if it would wait.
func (m *model) lookupToken(role serverRole) *token.Token {
	if m.pki.set == nil {
		return nil
	}
	serverCA, _ := m.pki.set.Pair(certs.ServerCA)
	lookup, reader := token.Lookup, client.Reader(modelCache{m.api})
	if role == restores {
		lookup, reader = token.LookupForRestore, m.api
	}
	tokens, _ := lookup(context.Background(), reader, client.ObjectKeyFromObject(m.cluster), serverCA)
	return tokens
}

// renderTokens puts the tokens into a server's bootstrap data, and reports whether they were available.
func (m *model) renderTokens(s *modelServer, role serverRole) bool {
	if m.tokens == nil {
		return true
	}
	tokens := m.lookupToken(role)
	if tokens == nil {
		return false
	}
	history, _ := token.ReadKept(context.Background(), client.ObjectKeyFromObject(m.cluster), modelCache{m.api})
	s.tokens = serverTokens{configured: *tokens, backdates: role == restores || len(history.ByHash) > 1}
	m.api.secrets[s.name] = &corev1.Secret{Data: tokens.Copy()}
	m.logf("the bootstrap data of %s has token %d", s.name, m.tokens.number(tokens.Server))
	if role == joins {
		m.checkRendered(k3s.ServerUser, tokens.Server)
	}
	return true
}

// modelWorker is a worker that joins with the shared token. A worker that has joined no longer needs it, and is not modeled further.
type modelWorker struct {
	machine *clusterv1.Machine
	config  *bootstrapv1.KThreesConfig

	// password is empty until the bootstrap data is rendered.
	password            string
	renderedAt, bootsAt time.Time
}

func (m *model) addWorker() {
	meta := metav1.ObjectMeta{
		Namespace: m.cluster.Namespace, Name: fmt.Sprintf("worker-%d", len(m.history)), CreationTimestamp: metav1.NewTime(m.now),
		Labels: map[string]string{clusterv1.ClusterNameLabel: m.cluster.Name},
	}
	w := &modelWorker{machine: &clusterv1.Machine{ObjectMeta: meta}, config: &bootstrapv1.KThreesConfig{ObjectMeta: meta}}
	w.machine.Spec.Bootstrap.ConfigRef = clusterv1.ContractVersionedObjectReference{
		APIGroup: bootstrapv1.GroupVersion.Group, Kind: bootstrapv1.KThreesConfigKind, Name: meta.Name,
	}
	m.tokens.workers = append(m.tokens.workers, w)
	m.logf("the user adds %s", meta.Name)
}

// stepWorker renders a worker's bootstrap data or tries to join, and reports whether the worker is done.
func (m *model) stepWorker(w *modelWorker) bool {
	if w.password == "" {
		if tokens := m.lookupToken(joins); tokens != nil && !m.initializedAt.IsZero() {
			w.password, w.renderedAt, w.bootsAt = tokens.Of(k3s.NodeUser), m.now, m.now.Add(time.Minute+m.within(10*time.Minute))
			w.machine.Spec.Bootstrap.DataSecretName = new(w.machine.Name)
			w.config.Annotations = map[string]string{
				clusterv1.MachineCertificatesExpiryDateAnnotation: m.now.Add(k3s.CertificateLifetime).Format(time.RFC3339),
			}
			m.logf("the bootstrap data of %s has token %d", w.machine.Name, m.tokens.number(tokens.Server))
			m.checkRendered(k3s.NodeUser, w.password)
		} else if m.tokens.record.Exclusive() {
			m.reached[workerWaitedForRotation] = true
		}
		return false
	}
	if m.now.Before(w.bootsAt) || !m.connected() {
		return false
	}
	switch peer := m.anyOf(func(s *modelServer) bool { return m.responds(s) && s.isReady() }); {
	case peer == nil:
		return false
	case peer.tokens.process.accepted.accepts(k3s.NodeUser, w.password):
		m.logf("%s joins", w.machine.Name)
	case m.now.Sub(w.renderedAt) >= machines.WorkerJoinTimeout || m.tokens.stranded:
		m.logf("the user deletes %s, which could not join in time", w.machine.Name)
	default:
		m.logf("%s rejects the token of %s", peer.name, w.machine.Name)
		m.fail(wrongJoinToken)
	}
	return true
}

// modelSnapshot is a snapshot in the bucket, with the part of its content that matters for a restore.
type modelSnapshot struct {
	snapshot.Snapshot
	keys bootstrapKeys
	cas  modelCAs
}

// saveToBucket saves a snapshot on any server, which labels it with the token in its memory. It returns "" if no server is ready.
func (m *model) saveToBucket(name string) string {
	s := m.anyOf(func(s *modelServer) bool { return m.runsAPIServer(s) && s.isReady() })
	if s == nil || !m.hasQuorum() {
		return ""
	}
	t, label := m.tokens, s.tokens.process.token
	name = fmt.Sprintf("%s-%s-%d", name, s.name, m.now.Unix())
	t.bucket = append(t.bucket, modelSnapshot{
		keys: t.stored, cas: m.pki.stored,
		Name: name, Location: snapshot.SettingsOf(m.controlPlane).Bucket.Location(name), Created: metav1.NewTime(m.now), TokenHash: k3s.TokenHash(label),
	})
	m.snapshots = append(m.snapshots, t.bucket[len(t.bucket)-1].Snapshot)
	m.logf("K3s saves snapshot %s, which opens with %s and is labeled with token %d", name, t.openers(), t.number(label))
	if !t.stored.opensWith(label) {
		m.reached[snapshotMislabeled] = true
	}
	m.controller.wake()
	return name
}

func (m *model) inBucket(name string) *modelSnapshot {
	if i := slices.IndexFunc(m.tokens.bucket, func(s modelSnapshot) bool { return s.Name == name }); i >= 0 {
		return &m.tokens.bucket[i]
	}
	return nil
}

// restoreKeys puts the keys and the CAs of the requested snapshot into the datastore. The server's token must open them.
func (m *model) restoreKeys(s *modelServer) {
	t, restored := m.tokens, m.inBucket(s.config.Annotations[bootstrapv1.RestoreSnapshotAnnotation])
	stored, opens := restored.keys.open(s.tokens.configured.Server)
	if !opens {
		m.fail(snapshotNotOpened)
		return
	}
	if !t.stored.opensWith(s.tokens.configured.Server) {
		m.reached[snapshotWithPreviousToken] = true
	}
	t.stored, s.tokens.localKeys, m.pki.stored = restored.keys, restored.keys, restored.cas
	m.launch(s, s.tokens.configured, stored)
}

// heldTokens returns the server tokens of which the management cluster has a copy outside the bootstrap data.
func (m *model) heldTokens() []string {
	var held []string
	for _, name := range []string{token.SecretName(m.cluster.Name), token.SnapshotSecretName(m.cluster.Name)} {
		if secret := m.api.secrets[name]; secret != nil {
			for value := range maps.Values(secret.Data) {
				held = append(held, string(value))
			}
		}
	}
	return held
}
