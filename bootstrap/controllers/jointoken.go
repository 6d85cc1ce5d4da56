package controllers

import (
	"context"
	"errors"
	"slices"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/bootstrap/internal/bootdata"
	"github.com/capk3s/capk3s/bootstrap/internal/nodeconfig"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/token/joinsecret"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/clustersecret"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/refusal"
	"github.com/capk3s/capk3s/pkg/token"
)

// whyNoOwnToken returns why the owner cannot have its own token, or "" if it is a worker Machine and this provider runs the
// cluster's control plane.
func whyNoOwnToken(s *scope) string {
	switch {
	case s.owner.controlPlane:
		return "K3s servers can join only with the server token"
	case s.owner.kind == machinePoolKind:
		return "all instances of a MachinePool share the same bootstrap data"
	case !controlplanev1.IsK3sControlPlane(s.cluster.Spec.ControlPlaneRef):
		return "only a KThreesControlPlane or a KThreesHostedControlPlane creates such tokens, and Cluster " + s.cluster.Name + " has neither"
	case len(s.owner.GetName()) > joinsecret.MaxMachineName:
		return "the Machine's name is too long to name the token's Secret after it"
	}
	return ""
}

// joinTokenIsSupported rejects joinToken PerMachine if the owner cannot have its own token.
func joinTokenIsSupported(s *scope) *refusal.Error {
	cause := whyNoOwnToken(s)
	if s.config.Spec.JoinToken != bootstrapv1.PerMachineJoinToken || cause == "" {
		return nil
	}
	return invalid(errors.New("joinToken cannot be PerMachine, because " + cause + ". Remove the field, or set it to Shared"))
}

// serversRefuseOwnTokens reports whether the KThreesConfig of any server disables bootstrap tokens. Hosted servers have none.
func (r *Reconciler) serversRefuseOwnTokens(ctx context.Context, cluster *clusterv1.Cluster) (bool, error) {
	configs, err := r.serverConfigs(ctx, cluster)
	return slices.ContainsFunc(configs, func(config *bootstrapv1.KThreesConfig) bool { return !k3s.AcceptsBootstrapTokens(&config.Spec) }), err
}

// checkServersAcceptJoinToken rejects joinToken PerMachine if the worker could not join with its own token.
func (r *Reconciler) checkServersAcceptJoinToken(ctx context.Context, s *scope) error {
	if s.config.Spec.JoinToken != bootstrapv1.PerMachineJoinToken {
		return nil
	}
	refused, err := r.serversRefuseOwnTokens(ctx, s.cluster)
	if err != nil || !refused {
		return err
	}
	// No watch reports the replacement of the servers to a worker.
	return invalid(errors.New("joinToken cannot be PerMachine, because a server has enable-bootstrap-token-auth=false. " +
		"Remove the field, set it to Shared, or remove that flag from the control plane")).RetryIn(time.Minute)
}

// readToken reads the token that the node joins with: the Machine's own token if it has one, and otherwise the cluster's token.
// node.Certs must be set, unless a different provider runs the control plane.
func (r *Reconciler) readToken(ctx context.Context, s *scope, node *nodeconfig.Node) (err error) {
	if s.isForeignWorker() {
		return r.readForeignToken(ctx, s, node)
	}
	if !joinsecret.IsRequestedBy(s.config) {
		node.Token, err = r.readClusterToken(ctx, s, node)
		return err
	}
	own, err := r.readMachineToken(ctx, s, node.Certs)
	if err != nil {
		return err
	}
	// The worker does not need the cluster's token, so it does not wait if that token cannot be read.
	node.WithheldToken, _ = token.Stored(ctx, r.inputs(s), client.ObjectKeyFromObject(s.cluster))
	// The node gets the secret part, so that assembling it checks that the spec exposes no token. [assemble] then sets the K3s
	// token setting to s.joinToken, because a bootstrap token has a different full form.
	node.Token = &token.Token{Agent: own.Secret}
	s.joinToken, err = k3s.FullBootstrapToken(node.Certs.ServerCABundle(), own.Value())
	return err
}

// readClusterToken returns the token that the control plane has stored and verified. It never creates or changes the Secret.
func (r *Reconciler) readClusterToken(ctx context.Context, s *scope, node *nodeconfig.Node) (*token.Token, error) {
	cluster := client.ObjectKeyFromObject(s.cluster)
	serverCA, _ := node.Certs.Pair(certs.ServerCA)
	if node.Role == bootdata.RestoredServer {
		return token.LookupForRestore(ctx, r.APIReader, cluster, serverCA)
	}
	return token.Lookup(ctx, r.inputs(s), cluster, serverCA)
}

// readMachineToken returns the token in the Machine's join Secret. It does not depend on the cluster's token, which is
// unavailable during a rotation.
//
// Like [token.Lookup], it refuses a server CA that the control plane has not verified. A worker trusts any server that has the
// CA whose hash is in its token.
func (r *Reconciler) readMachineToken(ctx context.Context, s *scope, authorities *certs.Set) (joinsecret.Token, error) {
	machine := s.owner.machine()
	name := joinsecret.Name(machine.Name)
	secret, err := clustersecret.Read(ctx, client.ObjectKey{Namespace: machine.Namespace, Name: name}, r.inputs(s))
	if apierrors.IsNotFound(err) {
		return joinsecret.Token{}, refusal.Wait(bootstrapv1.WaitingForTokenReason,
			"Waiting for the control plane provider to create Secret %s. If this persists, see the %s condition of Machine %s",
			name, bootstrapv1.MachineJoinTokenReadyCondition, machine.Name)
	}
	if err != nil {
		return joinsecret.Token{}, err
	}
	own, err := joinsecret.Read(secret, machine)
	if err != nil {
		return joinsecret.Token{}, refusal.New(bootstrapv1.ForeignSecretReason, "Secret %s %v", name, err)
	}
	if secret.Annotations[bootstrapv1.JoinCAHashAnnotation] != authorities.CAHash() {
		return joinsecret.Token{}, refusal.Wait(bootstrapv1.WaitingForCertificatesReason,
			"Waiting for the control plane to verify the server CA in Secret %s. If this persists, see the control plane's "+
				"CertificatesAvailable condition", certs.ServerCA.SecretName(s.cluster.Name))
	}
	return own, nil
}
