package recovery

import (
	"context"
	"errors"
	"fmt"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/operation"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/plugin/internal/target"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
	"github.com/capk3s/capk3s/plugin/internal/up/livecluster"
	"github.com/capk3s/capk3s/plugin/internal/up/progress"
	"github.com/capk3s/capk3s/plugin/internal/up/stall"
)

// These are the steps of a recovery that use the restored cluster's API.

func (r *Recovery) open(ctx context.Context) (err error) {
	if r.client, err = r.Connect(ctx); err != nil {
		return err
	}
	if !r.state.isManaged() {
		if err := r.Watch(ctx, stall.API, r.bypassUsersWebhooks); err != nil {
			return err
		}
	}
	return r.OpenCluster(ctx)
}

func (r *Recovery) install(ctx context.Context) error { return r.Install(ctx) }

// handingOver is the line after which the manual says that a recovery cannot be canceled.
const handingOver = "Handing the cluster over to its own providers"

func (r *Recovery) commit(context.Context) error {
	if err := commitRecord(r.blueprint.File); err != nil {
		return err
	}
	r.state.Attempts[0].Phase = Committed
	if !r.state.Cluster.IsHandedOver {
		r.Progress.Say(r.Name, handingOver)
	}
	return nil
}

// handOver leaves the omitted hosts out of the objects, so that the providers do not wait for them.
func (r *Recovery) handOver(ctx context.Context) error {
	omitted := r.state.omitted()
	if err := errors.Join(dropHosts(r.blueprint, omitted, r.state.replicas(r.state.attempt().FirstHost)), keepReleasedVolumes(r.blueprint)); err != nil {
		return err
	}
	if len(omitted) > 0 {
		err := r.await(ctx, handingOver, func() error {
			cluster := &clusterv1.Cluster{}
			err := r.client.Get(ctx, client.ObjectKeyFromObject(r.blueprint.Cluster), cluster)
			// Once the providers run, they add Nodes that the backup does not know.
			if err != nil || !metav1.HasAnnotation(cluster.ObjectMeta, files.RecoveringAnnotation) {
				return client.IgnoreNotFound(err)
			}
			return r.staleObjects().deleteStaleNodes(ctx)
		})
		if err != nil {
			return err
		}
	}
	return r.HandOver(ctx)
}

// awaitLive waits until pending returns "" for the cluster's objects.
func (r *Recovery) awaitLive(ctx context.Context, state string, pending func(*livecluster.State) (string, error)) error {
	return r.Watch(ctx, stall.Cluster, func(ctx context.Context) error {
		return r.await(ctx, state, func() error {
			reason, err := r.readLive(ctx, pending)
			if reason != "" {
				return progress.PendingError(reason)
			}
			return err
		})
	})
}

func (r *Recovery) readLive(ctx context.Context, read func(*livecluster.State) (string, error)) (string, error) {
	live, err := livecluster.Read(ctx, r.client, r.Name)
	if err != nil {
		return "", err
	}
	return read(live)
}

// awaitOperator returns once a backup would no longer be that of an unfinished recovery.
func (r *Recovery) awaitOperator(ctx context.Context) error {
	if r.state.Cluster.IsHandedOver {
		return nil
	}
	return r.awaitLive(ctx, "Waiting for all hosts to join", func(live *livecluster.State) (string, error) {
		if !live.IsRecorded() {
			return "the operator has not reported the restored server yet", nil
		}
		return "", nil
	})
}

func (r *Recovery) addHosts(ctx context.Context) error { return r.AddHosts(ctx) }

// awaitHosts does not wait for a server that has no host.
func (r *Recovery) awaitHosts(ctx context.Context) error {
	servers := r.Present().Servers()
	live, err := livecluster.Read(ctx, r.client, r.Name)
	if err != nil || replicasOf(live) <= len(servers) {
		return r.AwaitCluster(ctx)
	}
	return r.awaitLive(ctx, "Waiting for all hosts to join", func(live *livecluster.State) (string, error) {
		var waiting string
		for _, h := range r.Present() {
			state, isSettled := live.Describe(h.Name)
			if state != "" {
				r.Progress.Say(h.Name, "%s", state)
			}
			if !isSettled || (h.Server && live.Host(h.Name) != nil && live.Host(h.Name).Status.Machine == "") {
				waiting = "host " + h.Name + " has not joined yet"
			}
		}
		if waiting != "" {
			return waiting, nil
		}
		return "", live.CheckVolumes(ctx)
	})
}

func replicasOf(live *livecluster.State) int { return int(ptr.Deref(live.KThrees().Spec.Replicas, 1)) }

// awaitRotations does not wait while a server lacks its host, because the operator starts no rotation then.
func (r *Recovery) awaitRotations(ctx context.Context) error {
	var waits bool
	pending := func(live *livecluster.State) (string, error) {
		rotation, isRefused, err := r.pendingRotation(ctx, live)
		if isRefused || replicasOf(live) > len(r.Present().Servers()) {
			return "", err
		}
		waits = waits || rotation != ""
		return rotation, err
	}
	if rotation, err := r.readLive(ctx, pending); rotation == "" && err == nil {
		return nil
	}
	if err := r.awaitLive(ctx, "Waiting for the rotation", pending); err != nil || !waits {
		return err
	}
	return r.AwaitCluster(ctx)
}

// pendingRotation describes a requested rotation of the token or the CAs that has not finished, or returns "".
func (r *Recovery) pendingRotation(ctx context.Context, live *livecluster.State) (rotation string, isRefused bool, _ error) {
	controlPlane, now := live.KThrees(), time.Now()
	rollout, token := controlPlane.Spec.Rollout, controlPlane.Status.Token
	if operation.RotationDue(rollout.RotateTokensAfter.Time, token.CreatedAt.Time, now) || target.IsRunning(token.Rotation.Phase) {
		return livecluster.WithCause("the token is not rotated yet", token.Rotation.Message), token.Rotation.Phase == controlplanev1.TokenRotationRefused, nil
	}
	if rollout.RotateCAsAfter.IsZero() || rollout.RotateCAsAfter.After(now) {
		return "", false, nil
	}
	authorities, err := certs.Lookup(ctx, r.client, client.ObjectKeyFromObject(live.Cluster))
	if err != nil {
		return "", false, fmt.Errorf("reading the CAs: %w", err)
	}
	reason := conditions.GetReason(controlPlane, controlplanev1.CertificatesAvailableCondition)
	if !authorities.CreatedBefore(rollout.RotateCAsAfter.Time) && reason != controlplanev1.CertificatesRotatingReason {
		return "", false, nil
	}
	message := conditions.GetMessage(controlPlane, controlplanev1.CertificatesAvailableCondition)
	return livecluster.WithCause("the CAs are not rotated yet", message), reason == controlplanev1.CertificatesRotationRefusedReason, nil
}
