package controllers

import (
	"context"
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
	"github.com/capk3s/capk3s/controlplane/internal/text"
	"github.com/capk3s/capk3s/controlplane/internal/workload"
	"github.com/capk3s/capk3s/pkg/clustersecret"
	"github.com/capk3s/capk3s/pkg/initialization"
	"github.com/capk3s/capk3s/pkg/token"
)

// reconcileCredentials reconciles the token, the CAs and the kubeconfig, and stores the result in the scope.
func (r *Reconciler) reconcileCredentials(ctx context.Context, s *scope) (err error) {
	if err := r.confirmNotStarted(ctx, s); err != nil {
		return err
	}
	s.credentials, err = credentials.Reconcile(ctx, r.credentialsInput(s))
	return err
}

func (r *Reconciler) credentialsInput(s *scope) credentials.Input {
	in := credentials.Input{
		Keeper:         r.keeper(s),
		Memory:         &s.memory.credentials,
		Phase:          s.state().Phase,
		Record:         s.record,
		RotateCAsAfter: s.ControlPlane.Spec.Rollout.RotateCAsAfter.Time,
		TokenCopies:    func(ctx context.Context) ([]token.Token, error) { return r.tokensInBootstrapData(ctx, s) },
		OldestWorker:   func(ctx context.Context) (time.Time, error) { return s.OldestWorker(ctx, r.Client) },
		Reachable: func(ctx context.Context) error {
			_, err := workload.HealthyClient(ctx, r.ClusterCache, client.ObjectKeyFromObject(s.Cluster))
			return err
		},
	}
	if s.record.Restores() {
		in.SnapshotTokenHash = s.catalog().Resolve(s.record.Restore.Snapshot).TokenHash
	}
	// An old restore request that was left in a manifest must not make the operator trust unverified Secrets.
	if requested := s.requestedRestore(); requested != nil && s.ControlPlane.CreationTimestamp.Sub(requested.RequestedAt.Time) <= discardPeriod {
		in.OnlySecretsLeft = len(s.Machines) == 0 && len(s.record.Certificates) == 0
	}
	return in
}

func (r *Reconciler) keeper(s *scope) clustersecret.Keeper {
	return clustersecret.Keeper{
		Client: r.Client, APIReader: r.APIReader, Recorder: r.Recorder, Cluster: s.Cluster, ControlPlane: s.ControlPlane,
		Now: s.now, Initialized: s.state().Phase != initialization.NotStarted, Takeovers: &s.memory.takeovers,
	}
}

// tokensInBootstrapData returns the token copies in the servers' bootstrap data Secrets, oldest first. The cache omits that data.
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

// credentialsReport returns the source of the token and certificate conditions.
func (s *scope) credentialsReport() *credentials.Report {
	report := &credentials.Report{
		Result: s.credentials, Cluster: s.Cluster, Record: s.record, Now: s.now, EmbeddedEtcd: s.embeddedEtcd(),
		EndpointErr: endpointInCertificates(s), UploadErr: noRecentUploadFailure(s),
	}
	if previous := s.withPreviousCAs(); len(previous) > 0 {
		report.WithPreviousCAs = text.Machines(previous)
	}
	return report
}

// withPreviousCAs returns the Machines that were started before the current CAs were uploaded to K3s.
func (s *scope) withPreviousCAs() collections.Machines {
	return s.Machines.Filter(func(machine *clusterv1.Machine) bool { return slices.Contains(s.record.FormerCAs, machine.Name) })
}

// activeFingerprints returns the fingerprints of the CAs in the cluster's datastore.
func (s *scope) activeFingerprints() map[string]string {
	return credentials.ActiveFingerprints(s.credentials.Certificates, s.record, s.workload.CAHash)
}

// planCARotation continues a CA rotation after pkg/certs has written new CAs to the Secrets. It uploads them to K3s, which starts a
// rollout, and ends the rotation when no server uses the previous CAs. New servers get the CAs from the datastore.
func planCARotation(s *scope, p *plan) {
	set, rotating := s.credentials.Certificates, len(s.record.FormerCAs) > 0
	switch {
	case p.record != nil || set == nil || !s.workload.Ready:
	case set.Rotates(s.record.Certificates):
		// New servers may reject the previous kubeconfig, and an upload to a different cluster would never reach the recorded one.
		if s.credentials.KubeconfigErr == nil && noRecentUploadFailure(s) == nil && servesRecordedCluster(s) {
			p.planCAUpload(s, s.draftRecord())
		}
	case rotating && initialization.ReinitAllowed(s.ControlPlane) && membersKnown(s) == nil && !servesRecordedCluster(s):
		// The user has accepted a different cluster during a rotation. It started with the CAs in its first server's bootstrap data.
		record := s.draftRecord()
		record.ClusterUID = s.workload.ClusterUID
		p.planCAUpload(s, record)
	case !rotating || len(s.withPreviousCAs()) > 0:
	case s.workload.PreviousCAs || s.workload.CAsErr != nil:
		p.requeue(slowPoll)
	default:
		p.record = s.draftRecord()
		p.record.FormerCAs = nil
	}
}

// planCAUpload plans to upload the CAs in the Secrets to K3s, and records all existing servers as using previous CAs.
func (p *plan) planCAUpload(s *scope, record *initialization.Record) {
	record.Certificates = credentials.UploadedFingerprints(s.credentials.Certificates, s.record, s.workload.CAHash)
	record.FormerCAs = machines.Names(s.Machines)
	p.record, p.uploadCAs = record, true
}
