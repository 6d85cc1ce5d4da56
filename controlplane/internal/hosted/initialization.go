package hosted

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/credentials"
	"github.com/capk3s/capk3s/controlplane/internal/records"
	"github.com/capk3s/capk3s/internal/hosted/hostedserver"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/internal/spec/clusternetwork"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/clustersecret"
	"github.com/capk3s/capk3s/pkg/refusal"
	"github.com/capk3s/capk3s/pkg/token"
)

var errStale = errors.New("the cached control plane is outdated")

// restoredKeyAnnotation marks a Secret that a control plane without a record has adopted. It is set in the same write as the owner
// reference, which would otherwise hide that the keys are not new. It is removed once there is a record.
const restoredKeyAnnotation = "controlplane.cluster.x-k8s.io/k3s-restored-key"

// findRestoredKey returns the name of a Secret that the operator wrote for an earlier control plane, or "". The operator creates
// keys with the Cluster as an owner, and their copies only after the record. A Secret of a previous Cluster or with a different
// controller is about to be garbage collected.
func (f *facts) findRestoredKey(ctx context.Context, reader client.Reader) (string, error) {
	cluster := f.cluster.Name
	secrets, err := f.managedSecrets(ctx, reader, append(hostedserver.SecretNames(cluster), token.SecretName(cluster), certs.ServerCA.SecretName(cluster))...)
	for _, secret := range secrets {
		adopted := metav1.IsControlledBy(secret, f.controlPlane) || clustersecret.OwnedByCluster(secret, f.cluster)
		adoptedAfterRestore := adopted && secret.GetAnnotations()[restoredKeyAnnotation] != ""
		unowned := !adopted && metav1.GetControllerOf(secret) == nil && !clustersecret.OwnedByPreviousCluster(secret, f.cluster)
		if unowned || adoptedAfterRestore {
			return secret.GetName(), nil
		}
	}
	return "", err
}

// loadRecord repairs the initialization record from its backup. Unless the cluster is initialized, it then reads the facts again
// from the API server, because a stale cache could make an initialized cluster look new.
func (r *Reconciler) loadRecord(ctx context.Context, s *scope) error {
	s.records = &records.Store{Keeper: r.keeper(s), Written: &s.memory.RecordsRevision}
	if _, err := s.records.Load(ctx); err != nil {
		return err
	}
	if s.decodeRecord(); s.state().Phase == initialization.Served {
		return nil
	}
	live, err := r.readLive(ctx, s)
	if err != nil {
		return err
	}
	if live.controlPlane.ResourceVersion != s.controlPlane.ResourceVersion {
		return errStale
	}
	live.controlPlane = s.controlPlane
	live.decodeRecord()
	s.facts = *live
	return nil
}

// readLive reads the facts from the API server.
func (r *Reconciler) readLive(ctx context.Context, s *scope) (*facts, error) {
	live := &facts{cluster: &clusterv1.Cluster{}, controlPlane: &controlplanev1.KThreesHostedControlPlane{}}
	if err := r.APIReader.Get(ctx, client.ObjectKeyFromObject(s.cluster), live.cluster); err != nil {
		return nil, fmt.Errorf("reading Cluster %s from the API server: %w", s.cluster.Name, err)
	}
	if err := r.APIReader.Get(ctx, client.ObjectKeyFromObject(s.controlPlane), live.controlPlane); err != nil {
		return nil, fmt.Errorf("reading KThreesHostedControlPlane %s from the API server: %w", s.name(), err)
	}
	return live, live.read(ctx, r.APIReader, r.APIReader)
}

// state returns the initialization state. A hosted cluster is never in the phases Restoring and Lost.
func (f *facts) state() initialization.State {
	neverStarted := f.mayBeEmpty() && f.statefulSet == nil
	staysStopped := f.replicas() == 0 || neverStarted
	stopped := len(f.pods) == 0 && staysStopped
	servesNoData := f.dataLost() != nil || stopped
	switch evidence := f.evidence(); {
	case f.reinitAllowed() && servesNoData:
		return initialization.State{Phase: initialization.NotStarted}
	case evidence != "":
		return initialization.State{Phase: initialization.Served, Reason: evidence}
	case f.record.Time.IsZero():
		return initialization.State{Phase: initialization.NotStarted}
	}
	return initialization.State{Phase: initialization.Starting, Reason: "the first server is starting"}
}

func (f *facts) reinitAllowed() bool {
	return f.controlPlane.Annotations[controlplanev1.AllowInitAnnotation] == "true"
}

// evidence describes why workers may already trust the cluster's CAs, or returns "" if nothing suggests that.
func (f *facts) evidence() string {
	hasServerObjects := f.claim != nil || f.statefulSet != nil
	switch recorded := !f.record.Time.IsZero(); {
	case f.recordErr != nil:
		return f.recordErr.Error()
	case f.record.Served:
		return "according to annotation " + controlplanev1.InitializedAnnotation
	case recorded && f.record.Time.Before(&f.controlPlane.CreationTimestamp):
		// The original may have finished the initialization after the backup was taken.
		return "the control plane was restored or moved during its initialization"
	case f.record.Reinit:
		return ""
	case f.controlPlane.Status.Initialization.ControlPlaneInitialized != nil:
		return "the status reports an initialized control plane"
	case !recorded && hasServerObjects:
		return "the control plane's claim or StatefulSet exists"
	case !recorded && f.restoredKey != "":
		return "Secret " + f.restoredKey + " holds the keys of an earlier control plane"
	}
	// The Cluster's status and the workers are evidence in the same way as for a control plane with Machines.
	return initialization.Of(initialization.Facts{Cluster: f.cluster, ControlPlane: &controlplanev1.KThreesControlPlane{}, Machines: f.workers}).Reason
}

// mayBeEmpty reports whether the datastore is allowed to be empty, because no cluster is known to have been stored in it.
func (f *facts) mayBeEmpty() bool { return f.evidence() == "" && f.record.ClusterUID == "" }

// dataLost returns an error if the cluster's data is known to be missing.
func (f *facts) dataLost() *refusal.Error {
	var cause string
	switch refused := slices.IndexFunc(f.pods, server.refusedDatastore); {
	case f.mayBeEmpty() || f.anyReady():
		return nil
	case f.usesSQLite() && f.claim == nil && f.foreign == nil:
		cause = "PersistentVolumeClaim " + hostedserver.ClaimName(f.name()) + " is missing"
	case refused >= 0:
		cause = "Pod " + f.pods[refused].Name + " found the datastore empty, or found a different cluster in it"
	default:
		return nil
	}
	return dataLostError(cause)
}

func dataLostError(cause string) *refusal.Error {
	return refusal.New(controlplanev1.DataLostReason, "The cluster's data is lost: %s. No empty cluster is started, because its workers would stop "+
		"all Pods. Set spec.replicas to 0, restore the data from a backup, and scale up again. As a last resort, set spec.replicas to 0, "+
		"empty the datastore, and set the annotation %s=true to initialize a new cluster. "+
		"See https://github.com/capk3s/capk3s/blob/main/docs/hosted.md#lost-data", cause, controlplanev1.AllowInitAnnotation)
}

// network returns the network settings that the servers inherit from the Cluster. They are frozen by the first record.
func (f *facts) network() clusternetwork.Network {
	switch status := &f.controlPlane.Status; {
	case !f.record.Time.IsZero():
		return f.record.Network
	case status.Version != "":
		// The record was lost after a server had run.
		return status.InheritedNetwork
	}
	return clusternetwork.OfCluster(f.cluster)
}

// nextRecord returns the initialization record with the facts that this reconcile has observed.
func (s *scope) nextRecord() *initialization.Record {
	next := *s.record
	set := s.credentials.Certificates
	phase := s.state().Phase
	// The time must not precede the control plane's creation or the previous record, even if the operator's clock is behind.
	now := metav1.NewTime(slices.MaxFunc([]time.Time{s.now, s.controlPlane.CreationTimestamp.Time, next.Time.Add(time.Second)},
		time.Time.Compare).Truncate(time.Second))
	switch {
	case phase == initialization.NotStarted:
		if set != nil && s.credentials.Token != nil && s.foreign == nil && len(s.config.problems) == 0 {
			reinit := next.Reinit || s.evidence() != ""
			return &initialization.Record{Time: now, Reinit: reinit, Network: s.network(), Certificates: credentials.InitialFingerprints(set)}
		}
		return &next
	case phase == initialization.Served && next.ClusterUID == "" && s.statefulSet != nil:
		// The record was lost. Keep the guard that the servers already have.
		next.ClusterUID = types.UID(env(&s.statefulSet.Spec.Template.Spec, clusterUIDVariable))
	}
	// A Pod that still has the CAs mounted may have started an empty cluster with them, so its response proves nothing.
	mayServeEmptyCluster := !s.mayBeEmpty() && slices.ContainsFunc(s.pods, server.seeds)
	differentCluster := s.servedUID != cmp.Or(next.ClusterUID, s.servedUID)
	if s.servedUID == "" || differentCluster || mayServeEmptyCluster {
		return &next
	}
	if next.Time.IsZero() {
		next.Time = now
		next.Network = s.network()
	}
	seedingEnded := phase == initialization.Served || !s.templateSeeds()
	next.Served = !s.mayBeEmpty() && seedingEnded
	next.ClusterUID = s.servedUID
	next.Certificates = credentials.ActiveFingerprints(set, s.record, set.CAHash())
	return &next
}

// templateSeeds reports whether the StatefulSet would mount the CAs into a new Pod.
func (f *facts) templateSeeds() bool {
	return f.statefulSet != nil && env(&f.statefulSet.Spec.Template.Spec, seedVariable) == "true"
}
