package hosted

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/credentials"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/refusal"
	"github.com/capk3s/capk3s/pkg/token"
)

// maxPodAge is when a server is restarted to renew its certificates, which K3s issues for a year at each start.
const maxPodAge = 300 * 24 * time.Hour

// plan lists the changes of one reconcile, in the order in which they are made.
type plan struct {
	// uploadCAs is true if K3s must store the new CAs of a rotation.
	uploadCAs bool

	// record is the initialization record to save. endReinit removes the annotation that allows a new initialization.
	record    *initialization.Record
	endReinit bool

	// seed is the data of the seed Secret. It is nil unless the CA Secrets are known to match the datastore.
	seed map[string][]byte

	// servers is nil if the servers cannot be configured, which blocked then explains. They can still be scaled down.
	servers *servers
	blocked *refusal.Error

	// outdated lists the Pods that need a restart, and restart is the one to delete now, or nil.
	outdated []server
	restart  *server
}

// servers is the desired state of the StatefulSet.
type servers struct {
	replicas   int32
	addresses  []string
	clusterUID types.UID

	// seed is the data of the seed Secret if the Pod must mount it, and otherwise nil.
	seed map[string][]byte

	// restrictedNodes is true if the administrator's node selector applies.
	restrictedNodes bool

	// revision identifies everything that a Pod is created with, except its address and the administrator's options.
	revision string
}

// decide returns the changes that the scope calls for.
func decide(s *scope) plan {
	p := plan{record: s.nextRecord()}
	set := s.credentials.Certificates
	phase := s.state().Phase
	started := phase != initialization.NotStarted || !p.record.Time.Equal(&s.record.Time)
	serving := p.record.Served && s.servedUID != "" && s.servedUID == p.record.ClusterUID
	startsNow := started && phase == initialization.NotStarted
	hasCluster := serving || startsNow
	p.endReinit = s.reinitAllowed() && hasCluster

	// Wait for the kubeconfig, because servers with the new CAs may reject the previous one.
	if serving && set.Rotates(p.record.Certificates) && !set.Renewing() && s.credentials.KubeconfigErr == nil && s.uploadFailure == nil {
		p.uploadCAs = true
		p.record.FormerCAs = names(s.pods)
		p.record.Certificates = credentials.UploadedFingerprints(set, s.record, "")
	}
	if set != nil && started && maps.Equal(keyFingerprints(set.Fingerprints()), keyFingerprints(p.record.Certificates)) {
		p.seed = seedData(set)
	}

	seeds := p.record.ClusterUID == "" && phase != initialization.Served
	addresses, noAddress := s.addresses()
	if p.blocked = cmp.Or(s.foreign, s.config.invalid(), s.claimDeleting(), s.lacksCredentials(&p, started, seeds), noAddress); p.blocked != nil {
		return p
	}
	if !s.spec().ControlPlaneEndpoint.IsValid() {
		p.blocked = waitingForAddress(s.name())
		return p
	}
	p.servers = &servers{addresses: addresses, clusterUID: p.record.ClusterUID, restrictedNodes: s.config.restrictedNodes}
	if seeds {
		p.servers.seed = p.seed
	}
	p.servers.revision = s.revision(p.servers, p.record)
	p.planRollout(s, phase == initialization.Served || p.record.Served)
	if serving && !p.uploadCAs && len(p.outdated) == 0 && !slices.ContainsFunc(s.pods, server.deleting) {
		p.record.FormerCAs = nil
	}
	return p
}

func (c *serverConfig) invalid() *refusal.Error {
	if len(c.problems) == 0 {
		return nil
	}
	return refusal.New(controlplanev1.SpecInvalidReason, "The spec is invalid. See the %s condition", controlplanev1.SpecValidCondition)
}

// claimDeleting fails if a restart would complete the deletion of the claim.
func (f *facts) claimDeleting() *refusal.Error {
	holdsData := func(pod server) bool {
		acceptsDatastore := pod.ready() || !pod.refusedDatastore()
		return pod.Spec.NodeName != "" && !pod.deleting() && !pod.seeds() && acceptsDatastore
	}
	if f.claim == nil || f.claim.DeletionTimestamp.IsZero() || !slices.ContainsFunc(f.pods, holdsData) {
		return nil
	}
	return refusal.New(controlplanev1.ClaimDeletingReason, "PersistentVolumeClaim %s is being deleted, so the cluster's data will be lost with the "+
		"server's Pod. The operator does not restart it. Set the reclaim policy of PersistentVolume %s to Retain now, "+
		"then follow https://github.com/capk3s/capk3s/blob/main/docs/hosted.md#lost-data",
		f.claim.Name, f.claim.Spec.VolumeName)
}

// lacksCredentials fails if the servers need a token or CAs that are not available. Only the seeding server needs the CAs. But
// running servers are left alone until a lost record has their fingerprints again, which are part of the revision.
func (s *scope) lacksCredentials(p *plan, started, seeds bool) *refusal.Error {
	running := slices.ContainsFunc(s.pods, func(pod server) bool { return pod.ready() && !pod.seeds() })
	seedAvailable := !seeds || p.seed != nil
	keepsRevision := len(p.record.Certificates) > 0 || !running
	if started && s.config.token != nil && seedAvailable && keepsRevision {
		return nil
	}
	return refusal.Wait(controlplanev1.WaitingForCredentialsReason, "Waiting for the token and the CAs. See the %s and %s conditions",
		controlplanev1.TokenAvailableCondition, controlplanev1.CertificatesAvailableCondition)
}

// planRollout sets the number of replicas, and selects the Pod to restart.
func (p *plan) planRollout(s *scope, initialized bool) {
	want := p.servers
	replicas := s.replicas()
	for _, pod := range s.pods {
		if pod.ordinal < replicas && !pod.deleting() && s.isOutdated(pod, want) {
			p.outdated = append(p.outdated, pod)
		}
	}
	switch {
	case !initialized:
		replicas = min(replicas, 1)
	case len(p.outdated) > 0:
		// New servers wait, for example until the first server has given up the endpoint's address.
		replicas = min(replicas, max(s.currentReplicas(), 1))
	}
	want.replicas = int32(replicas) //nolint:gosec // At most maxReplicas.
	if !s.templateIs(want) {
		// A Pod that was deleted now would be created again from the previous template.
		return
	}
	// A Pod that is not ready serves no requests, and one that has the CAs mounted must not survive the seeding.
	if i := slices.IndexFunc(p.outdated, func(pod server) bool { return !pod.ready() || pod.seeds() }); i >= 0 {
		p.restart = &p.outdated[i]
	} else if len(p.outdated) > 0 && allReady(s.pods, replicas) {
		p.restart = &p.outdated[len(p.outdated)-1]
	}
}

func (s *scope) isOutdated(pod server, want *servers) bool {
	after := s.spec().Rollout.After
	changed := pod.Annotations[controlplanev1.RevisionAnnotation] != want.revision || pod.address() != want.addresses[pod.ordinal]
	restartRequested := !after.After(s.now) && pod.CreationTimestamp.Before(&after)
	tooOld := s.now.Sub(pod.CreationTimestamp.Time) > maxPodAge
	return changed || restartRequested || tooOld
}

func allReady(pods []server, replicas int) bool {
	return len(pods) == replicas && !slices.ContainsFunc(pods, func(pod server) bool { return !pod.ready() })
}

// currentReplicas returns the StatefulSet's number of replicas, or the number of Pods if it is missing.
func (f *facts) currentReplicas() int {
	if f.statefulSet == nil {
		return len(f.pods)
	}
	return int(ptr.Deref(f.statefulSet.Spec.Replicas, 1))
}

// templateIs reports whether the StatefulSet controller has seen the desired template.
func (f *facts) templateIs(want *servers) bool {
	set := f.statefulSet
	return set != nil && set.Status.ObservedGeneration == set.Generation &&
		set.Spec.Template.Annotations[controlplanev1.RevisionAnnotation] == want.revision &&
		env(&set.Spec.Template.Spec, addressesVariable) == strings.Join(want.addresses, " ")
}

// revision returns a hash of the inputs of a Pod. It covers the inputs rather than the Pod, so that a new operator version restarts
// nothing. Do not change it for existing inputs. The token keeps a reader of the hash from testing guessed passwords.
func (s *scope) revision(want *servers, record *initialization.Record) string {
	inputs := struct {
		Version      string
		Config       k3s.Config
		Files, Token map[string][]byte
		Port         int32
		CAs          map[string]string
		ClusterUID   types.UID
		Seeds        bool
		Resources    controlplanev1.HostedResources
		NodeSelector map[string]string `json:",omitempty"`
	}{
		s.spec().Version, s.config.Config.Canonical(), s.config.Files, s.config.token.Copy(), s.advertisePort(), keyFingerprints(record.Certificates),
		want.clusterUID, want.seed != nil, s.spec().Resources, s.spec().NodeSelector,
	}
	encoded, _ := json.Marshal(inputs) // Strings, numbers and quantities can always be encoded.
	sum := sha256.Sum256(encoded)
	return hex.EncodeToString(sum[:8])
}

// keyFingerprints returns the fingerprints of the key pairs that the servers have.
func keyFingerprints(all map[string]string) map[string]string {
	keys := maps.Clone(all)
	delete(keys, string(certs.Root))
	delete(keys, certs.CAHashKey)
	return keys
}

func names(pods []server) []string {
	list := make([]string, len(pods))
	for i, pod := range pods {
		list[i] = pod.Name
	}
	return list
}

// requeueAfter returns when to reconcile again if no watch event arrives.
func (s *scope) requeueAfter() time.Duration {
	// A change of the token on the servers, or of a referenced Secret without the cluster name label, causes no watch event.
	rollout := s.spec().Rollout
	delays := []time.Duration{token.CheckInterval, rollout.After.Sub(s.now), rollout.RotateCAsAfter.Sub(s.now), s.nextProbe().Sub(s.now)}
	for _, refused := range s.credentials.Refusals() {
		delays = append(delays, refused.RetryAfter)
	}
	awaitsInfrastructure := s.servedUID != "" && !infrastructureProvisioned(s.cluster)
	if s.foreign != nil || len(s.config.problems) > 0 || s.uploadFailure != nil || awaitsInfrastructure {
		delays = append(delays, poll)
	}
	return slices.Min(slices.DeleteFunc(delays, func(delay time.Duration) bool { return delay <= 0 }))
}
