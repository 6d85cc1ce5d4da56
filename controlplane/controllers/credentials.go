package controllers

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/collections"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/controlplane/internal/credentials"
	"github.com/capk3s/capk3s/controlplane/internal/machines"
	"github.com/capk3s/capk3s/controlplane/internal/restore"
	"github.com/capk3s/capk3s/controlplane/internal/workload"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/internal/operation"
	"github.com/capk3s/capk3s/internal/operation/inplace"
	"github.com/capk3s/capk3s/internal/snapshot"
	"github.com/capk3s/capk3s/internal/text"
	"github.com/capk3s/capk3s/pkg/clustersecret"
	"github.com/capk3s/capk3s/pkg/refusal"
	"github.com/capk3s/capk3s/pkg/token"
)

// reconcileCredentials reconciles the token, the CAs and the kubeconfig, and stores the result in the scope.
func (r *Reconciler) reconcileCredentials(ctx context.Context, s *scope) (err error) {
	s.credentials, err = credentials.Reconcile(ctx, r.credentialsInput(s))
	return errors.Join(err, r.readTokenOrigin(ctx, s), r.recovery(s).Update(ctx, &s.credentials))
}

func (r *Reconciler) recovery(s *scope) *credentials.Recovery {
	spec := &s.ControlPlane.Spec
	settings := s.dropIns.ServerSettings(s.Cluster, &spec.KThreesConfigSpec).Canonical()
	encrypted, _ := s.encryption()
	bucket := snapshot.SettingsOf(s.ControlPlane).Bucket
	// A command on the servers can configure a bucket that only their snapshots reveal.
	listedInBucket := slices.ContainsFunc(s.snapshots, func(known snapshot.Snapshot) bool { return known.InBucket() })
	usesBucket := bucket != nil || settings.Effective("etcd-s3") == "true" || listedInBucket
	return &credentials.Recovery{
		Keeper: r.keeper(s), Record: s.record, External: usesBucket || !s.embeddedEtcd() || settings.HasDatastore(), Bucket: bucket,
		Version: spec.Version, InUse: s.hasServerWithNode(),
		Encrypted: encrypted.Enabled, EncryptionField: spec.KThreesConfigSpec.ServerConfig.SecretsEncryption,
	}
}

// hasServerWithNode reports whether a server has joined the cluster. A restored Machine has no Node until the cluster is reachable.
func (s *scope) hasServerWithNode() bool {
	return len(s.Active().Filter(collections.HasNode())) > 0
}

func (r *Reconciler) credentialsInput(s *scope) credentials.Input {
	in := credentials.Input{
		Keeper:           r.keeper(s),
		Memory:           &s.memory.Credentials,
		Phase:            s.state().Phase,
		Proxy:            s.proxy,
		Record:           s.record,
		Rotation:         s.rotation.record,
		NeedsNewServer:   s.needsNewServer(),
		RestoreRequested: s.requestedRestore() != nil,
		TokenCopies:      func(ctx context.Context) ([]token.Token, error) { return r.tokensInBootstrapData(ctx, s) },
		OldestWorker:     func(ctx context.Context) (time.Time, error) { return s.OldestWorker(ctx, r.Client) },
		Reachable: func(ctx context.Context) error {
			_, err := workload.HealthyClient(ctx, r.ClusterCache, client.ObjectKeyFromObject(s.Cluster))
			return err
		},
	}
	if rollout := &s.ControlPlane.Spec.Rollout; !rollout.RotateCAsAfter.IsZero() && s.canLoadCAs() &&
		(&plan{restoring: s.record.Restores()}).operations(s).MayStart(operation.CARotation) == nil {
		in.RotateCAsAfter = rollout.RotateCAsAfter.Time
	}
	if s.record.Restores() {
		in.SnapshotTokenHash = s.catalog().Resolve(s.record.Restore.Snapshot).TokenHash
	}
	// OnlySecretsLeft makes the operator use the CA Secrets without verification, so only a deliberate restore request may set
	// it. Ignore a request whose requestedAt is more than [restore.DiscardPeriod] before the creation of the KThreesControlPlane.
	// Such a request was probably left in a manifest by accident.
	if requested := s.requestedRestore(); requested != nil && s.ControlPlane.CreationTimestamp.Sub(requested.RequestedAt.Time) <= restore.DiscardPeriod {
		in.OnlySecretsLeft = len(s.Machines) == 0 && len(s.record.Certificates) == 0
	}
	return in
}

func (r *Reconciler) keeper(s *scope) clustersecret.Keeper {
	return clustersecret.Keeper{
		Client: r.Client, APIReader: r.APIReader, Recorder: r.Recorder, Cluster: s.Cluster, ControlPlane: s.ControlPlane,
		Now: s.now, Initialized: s.state().Phase != initialization.NotStarted, Takeovers: &s.memory.Takeovers,
	}
}

// tokensInBootstrapData returns the tokens that are copied into the servers' bootstrap data Secrets, oldest first. It reads from
// the API server, because the cache omits the data of these Secrets.
func (r *Reconciler) tokensInBootstrapData(ctx context.Context, s *scope) ([]token.Token, error) {
	var tokens []token.Token
	for _, machine := range s.Machines.SortedByCreationTimestamp() {
		name := ptr.Deref(machine.Spec.Bootstrap.DataSecretName, "")
		if name == "" {
			continue
		}
		secret := &corev1.Secret{}
		if err := r.APIReader.Get(ctx, client.ObjectKey{Namespace: s.Cluster.Namespace, Name: name}, secret); client.IgnoreNotFound(err) != nil {
			return nil, fmt.Errorf("reading bootstrap data Secret %s: %w", name, err)
		}
		tokens = append(tokens, token.FromCopy(secret.Data))
	}
	return tokens, nil
}

// credentialsReport returns the Report from which the token and certificate conditions are computed.
func (s *scope) credentialsReport() *credentials.Report {
	report := &credentials.Report{
		Result: s.credentials, Cluster: s.Cluster, Record: s.record, Now: s.now, EmbeddedEtcd: s.embeddedEtcd(),
		EndpointErr: endpointInCertificates(s), UploadErr: noRecentUploadFailure(s), Rotation: s.ControlPlane.Status.Token.Rotation,
		ServesPreviousCAs: s.workload.PreviousCAs, UnconfirmedCAs: s.unconfirmedCAs, MachineExpiry: s.expiryWarning(),
	}
	if drift := tokenOpensDatastore(s); drift != nil {
		report.TokenErr = drift
	}
	if previous := s.withPreviousCAs(); len(previous) > 0 {
		report.WithPreviousCAs = text.Machines(previous)
	}
	return report
}

// withPreviousCAs returns the Machines that a CA rotation still has to replace or restart. Their servers use the previous CAs,
// because they were started before the rotation stored the new CAs in K3s's datastore.
func (s *scope) withPreviousCAs() collections.Machines {
	return s.Machines.Filter(func(machine *clusterv1.Machine) bool { return slices.Contains(s.record.FormerCAs, machine.Name) })
}

// activeFingerprints returns the fingerprints of the CAs in the cluster's datastore.
func (s *scope) activeFingerprints() map[string]string {
	return credentials.ActiveFingerprints(s.credentials.Certificates, s.record, s.workload.CAHash)
}

// planCARotation continues a CA rotation after pkg/certs has written new CAs to the Secrets. It plans to upload the new CAs to
// K3s, which stores them in the datastore for new servers to use. The upload triggers a rollout, and the rotation ends when no
// server uses the previous CAs.
func planCARotation(s *scope, p *plan) {
	set := s.credentials.Certificates
	rotating := len(s.record.FormerCAs) > 0
	switch {
	case p.record != nil || set == nil || !s.workload.Ready || p.operations(s).MayContinue(operation.CARotation) != nil:
	case set.Rotates(s.record.Certificates):
		// Wait until the kubeconfig Secret is updated, because servers with the new CAs may reject the old kubeconfig. Also
		// verify the cluster's UID, so that the CAs are not uploaded to a different cluster.
		if !set.Renewing() && s.credentials.KubeconfigErr == nil && noRecentUploadFailure(s) == nil && servesRecordedCluster(s) {
			p.planCAUpload(s, s.draftRecord())
		}
	case rotating && initialization.ReinitAllowed(s.ControlPlane) && membersKnown(s) == nil && !servesRecordedCluster(s):
		// A new, empty cluster replaced the original one during a CA rotation. The user has set the k3s-allow-init annotation to
		// keep the new cluster. Its first server took the old CAs from its bootstrap data, and the earlier upload of the new CAs
		// was lost with the original datastore. So repeat the upload.
		record := s.draftRecord()
		record.ClusterUID = s.workload.ClusterUID
		p.planCAUpload(s, record)
	case !rotating || len(s.withPreviousCAs()) > 0:
	case len(s.staleCAs) > 0:
		// A server that joins while etcd has no quorum gets the CAs from the disk of an older server, so replace it too.
		p.record = s.draftRecord()
		p.record.FormerCAs = s.staleCAs
	case s.workload.PreviousCAs || s.workload.CAsErr != nil || s.awaitsCAConfirmation():
		p.requeue(slowPoll)
	default:
		p.record = s.draftRecord()
		p.record.FormerCAs = nil
		p.endsCARotation = true
	}
}

// planCAUpload plans to upload the CAs in the Secrets to K3s. It also marks all existing Machines as using the previous CAs, so
// that a rollout replaces or restarts them.
func (p *plan) planCAUpload(s *scope, record *initialization.Record) {
	record.Certificates = credentials.UploadedFingerprints(s.credentials.Certificates, s.record, s.workload.CAHash)
	record.FormerCAs = machines.Names(s.Machines)
	p.record = record
	p.uploadCAs = true
}

// canLoadCAs reports whether all servers can be replaced or restarted. A CA rotation ends only then, so it does not start otherwise.
func (s *scope) canLoadCAs() bool {
	if s.ControlPlane.Spec.Rollout.Strategy.ReplacesMachines() {
		return true
	}
	return s.inPlace.enabled && replacementBlocksUpdate(s) == nil
}

// caRotationDue reports whether the spec requests newer CAs than those in the Secrets.
func (s *scope) caRotationDue() bool {
	after, set := s.ControlPlane.Spec.Rollout.RotateCAsAfter.Time, s.credentials.Certificates
	return !after.After(s.now) && set != nil && set.CreatedBefore(after)
}

// noCAUploadPending fails until K3s' datastore has the CAs of a rotation, which a server loads when it restarts.
func noCAUploadPending(s *scope) *refusal.Error {
	if set := s.credentials.Certificates; set != nil && set.Rotates(s.record.Certificates) {
		return refusal.Wait(operation.WaitReason, "Waiting for the new CAs to be uploaded to K3s")
	}
	return nil
}

// hasLoadedCAs reports whether an update gives its server the new CAs, and the initialization record does not show that yet.
func (s *scope) hasLoadedCAs(update inplace.Record) bool {
	return update.LoadsCAs && slices.Contains(s.record.FormerCAs, update.Machine)
}

// planCAsLoaded records that a Machine no longer uses the previous CAs. Its entry stays, with a name that no Machine can have,
// because the rotation must last until [planCARotation] has checked the servers.
func (p *plan) planCAsLoaded(s *scope, machine string) {
	if p.record != nil {
		return
	}
	p.record = s.draftRecord()
	p.record.FormerCAs = slices.Clone(s.record.FormerCAs)
	p.record.FormerCAs[slices.Index(s.record.FormerCAs, machine)] = machine + "/restarted"
}
