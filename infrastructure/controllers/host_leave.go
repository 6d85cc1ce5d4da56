package controllers

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/util/retry"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	clusterctlv1 "sigs.k8s.io/cluster-api/cmd/clusterctl/api/v1alpha3"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/existinghosts"
	"github.com/capk3s/capk3s/internal/existinghosts/claim"
	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
	"github.com/capk3s/capk3s/internal/remote/sshauth"
	"github.com/capk3s/capk3s/internal/remote/sshclient"
	"github.com/capk3s/capk3s/pkg/refusal"
)

const (
	// leavePatience is how long after the deletion an unreachable host is tried again. With the delay and the timeout of the last login,
	// the deletion ends within a minute.
	leavePatience = 15 * time.Second

	// leaveTimeout limits the connection to a deleted host that needs no cleanup.
	leaveTimeout = time.Minute
)

// departure is the result of the attempt to remove a cluster's key from a deleted host.
type departure struct {
	// user describes a different object for the same host, which still needs the key. It is empty if there is none.
	user string

	// disk is the host's state after any cleanup.
	disk    hostops.Report
	revoked bool
	failure *refusal.Error
}

// finishDeletion removes the finalizer of a deleted host that no machine holds. A host that "clusterctl k3s up" has authorized first
// loses the cluster's key. Other hosts get no connection.
func (p *Provider) finishDeletion(ctx context.Context, host *infrav1.KThreesSSHHost) (time.Duration, error) {
	// The cache may hide a pause or a move, or still have an object whose host has left.
	err := p.confirmCurrent(ctx, host, &infrav1.KThreesSSHHost{})
	if err != nil || !controllerutil.ContainsFinalizer(host, infrav1.Finalizer) {
		return 0, err
	}
	secret, err := p.readSecretToRevoke(ctx, host)
	if err != nil {
		return 0, err
	}
	if secret == nil {
		return 0, p.removeFinalizer(ctx, host)
	}
	operation := "leave " + string(host.UID)
	if delay := p.delay(operation); delay > 0 {
		return delay, nil
	}
	result, err := p.leave(ctx, host, secret)
	if err = cmp.Or(err, ctx.Err()); err != nil {
		return 0, err
	}
	unreachable := result.failure != nil && result.failure.Reason == infrav1.UnreachableReason
	if unreachable && time.Since(host.DeletionTimestamp.Time) < leavePatience {
		p.retries.AddWith(connectionRetry, operation, "", time.Now())
		return p.delay(operation), nil
	}
	p.retries.Forget(operation)
	p.recordDeparture(host, result)
	// A conflict must not cause a new attempt, which could no longer log in.
	return 0, retry.RetryOnConflict(retry.DefaultRetry, func() error {
		live := &infrav1.KThreesSSHHost{}
		if err := p.APIReader.Get(ctx, client.ObjectKeyFromObject(host), live); err != nil || live.UID != host.UID {
			return err
		}
		return p.removeFinalizer(ctx, live)
	})
}

// readSecretToRevoke returns the Secret of a deleted host if "up" has authorized its key, and otherwise nil. It also returns nil for a
// move, and in a deleted namespace, whose backup needs the key.
func (p *Provider) readSecretToRevoke(ctx context.Context, host *infrav1.KThreesSSHHost) (*corev1.Secret, error) {
	if metav1.HasAnnotation(host.ObjectMeta, clusterctlv1.DeleteForMoveAnnotation) {
		return nil, nil
	}
	namespace := &corev1.Namespace{}
	if err := p.APIReader.Get(ctx, client.ObjectKey{Name: host.Namespace}, namespace); err != nil || !namespace.DeletionTimestamp.IsZero() {
		return nil, err
	}
	secret, err := find(ctx, p.APIReader, host.Namespace, host.Spec.SecretName, &corev1.Secret{})
	if secret == nil || metav1.HasAnnotation(secret.ObjectMeta, existinghosts.AuthorizedAnnotation) {
		return secret, err
	}
	// v0.9.0 set no annotation.
	if own, err := p.isClusterKey(ctx, secret); !own {
		return nil, err
	}
	return secret, nil
}

// isClusterKey reports whether a Secret has the key that "up" has generated for a Cluster of its namespace.
func (p *Provider) isClusterKey(ctx context.Context, secret *corev1.Secret) (bool, error) {
	clusters := &clusterv1.ClusterList{}
	if err := p.Client.List(ctx, clusters, client.InNamespace(secret.Namespace), client.UnsafeDisableDeepCopy); err != nil {
		return false, err
	}
	for i := range clusters.Items {
		name := existinghosts.KeySecretName(clusters.Items[i].Name)
		// The cache of names saves a request for each ordinary cluster.
		cached, err := find(ctx, p.secrets, secret.Namespace, name, newSecretName())
		if err != nil {
			return false, err
		}
		if cached == nil {
			continue
		}
		own, err := find(ctx, p.APIReader, secret.Namespace, name, &corev1.Secret{})
		if err != nil {
			return false, err
		}
		if own != nil && bytes.Equal(own.Data[infrav1.PrivateKeyKey], secret.Data[infrav1.PrivateKeyKey]) {
			return true, nil
		}
	}
	return false, nil
}

// leave finishes a cleanup that is due, and then revokes the key, in one connection. It returns only errors of the API server.
//
// A failed cleanup does not keep the key, because no object is left that could retry it.
func (p *Provider) leave(ctx context.Context, host *infrav1.KThreesSSHHost, secret *corev1.Secret) (result departure, err error) {
	if result.failure, err = p.noClusterPaused(ctx, host.Namespace); result.failure != nil || err != nil {
		return result, err
	}
	recorded := claim.Of(host)
	timeout := leaveTimeout
	if recorded.Phase == claim.Released {
		timeout += cleanupTimeout
	} else if result.user, err = p.findUser(ctx, host, recorded.ID); result.user != "" || err != nil {
		return result, err
	}
	target, refused := sshclient.NewTarget(&host.Spec, secret)
	if refused != nil {
		return departure{failure: refused}, nil
	}
	target.Dial = p.dial
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	result.failure = target.Use(ctx, func(connection *sshclient.Connection) (failure *refusal.Error) {
		if result.disk, failure = finishCleanup(connection, host.Namespace, recorded); failure != nil {
			return failure
		}
		if result.user, err = p.findUser(ctx, host, cmp.Or(result.disk.Claim, recorded.ID)); result.user != "" || err != nil {
			return nil
		}
		result.revoked, failure = hostops.Leave(connection, hostops.KeyText(target.PublicKey()))
		return failure
	})
	return result, err
}

// noClusterPaused considers all Clusters of the namespace, because a spare host belongs to none of them.
func (p *Provider) noClusterPaused(ctx context.Context, namespace string) (*refusal.Error, error) {
	clusters := &clusterv1.ClusterList{}
	if err := p.APIReader.List(ctx, clusters, client.InNamespace(namespace)); err != nil {
		return nil, err
	}
	for i := range clusters.Items {
		if cluster := &clusters.Items[i]; ptr.Deref(cluster.Spec.Paused, false) {
			return refusal.New(clusterv1.PausedReason, "Cluster %s is paused", cluster.Name), nil
		}
	}
	return nil, nil
}

// finishCleanup runs the cleanup of a released claim for at most [cleanupTimeout], and returns the state of the disk. It only reads
// the disk for any other claim.
func finishCleanup(connection *sshclient.Connection, namespace string, recorded claim.Claim) (hostops.Report, *refusal.Error) {
	script := hostops.ReadMembership()
	if recorded.Phase == claim.Released {
		script = hostops.CleanupReleased(namespace, recorded)
	}
	// Each script waits on the host for the end of the job.
	for deadline := time.Now().Add(cleanupTimeout); ; script = hostops.Watch(recorded.ID, hostops.CleanupJob) {
		output, failure := connection.Run(script)
		if failure != nil {
			return hostops.Report{}, failure
		}
		if disk, failure := hostops.ParseReport(output); failure != nil || !disk.Running || time.Now().After(deadline) {
			return disk, failure
		}
	}
}

// findUser describes a different KThreesSSHHost for the same host, or the machine that has a claim. It returns "" if there is neither.
// id is empty if the host has no known claim.
func (p *Provider) findUser(ctx context.Context, host *infrav1.KThreesSSHHost, id string) (string, error) {
	hosts, machines := &infrav1.KThreesSSHHostList{}, &infrav1.KThreesSSHMachineList{}
	for _, list := range []client.ObjectList{hosts, machines} {
		if err := p.APIReader.List(ctx, list, client.InNamespace(host.Namespace)); err != nil {
			return "", fmt.Errorf("finding the users of host %s: %w", host.Name, err)
		}
	}
	for i := range hosts.Items {
		if other := &hosts.Items[i]; other.UID != host.UID && needsSameHost(other, host, id) {
			return infrav1.HostKind + " " + other.Name, nil
		}
	}
	for i := range machines.Items {
		if machine := &machines.Items[i]; id != "" && machine.Spec.ProviderID == id {
			return infrav1.MachineKind + " " + machine.Name, nil
		}
	}
	return "", nil
}

// needsSameHost reports whether other has the address or the claim of host, and may still log in. If two unused objects are deleted
// together, neither keeps the key for the other.
func needsSameHost(other, host *infrav1.KThreesSSHHost, id string) bool {
	otherID := claim.Of(other).ID
	if !other.DeletionTimestamp.IsZero() && otherID == "" {
		return false
	}
	address, _ := sshauth.HostPort(host.Spec.Address)
	otherAddress, _ := sshauth.HostPort(other.Spec.Address)
	sameAddress := address != "" && address == otherAddress
	sameClaim := id != "" && (otherID == id || other.Status.ProviderID == id)
	return sameAddress || sameClaim
}
