// Package tokens implements "token verify" and "token rotate".
package tokens

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/spf13/cobra"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/plugin/internal/cli"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/operation"
	"github.com/capk3s/capk3s/internal/token/tokenprobe"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/refusal"
	"github.com/capk3s/capk3s/pkg/token"
	"github.com/capk3s/capk3s/plugin/internal/output"
	"github.com/capk3s/capk3s/plugin/internal/target"
)

// verification is the result of "token verify". It contains no part of the token.
type verification struct {
	Namespace string `json:"namespace"`
	Cluster   string `json:"cluster"`
	Secret    string `json:"secret"`
	CASecret  string `json:"caSecret"`
	Endpoint  string `json:"endpoint,omitempty"`

	// Valid reports whether machines can join with the token and the CA in the Secrets.
	Valid bool `json:"valid"`

	// Reason is "Accepted" if the check passed. Otherwise it is "OtherCA" or a control plane condition reason, such as
	// "TokenDrifted".
	Reason  string `json:"reason"`
	Message string `json:"message"`

	// RotationPhase is the phase of an unfinished token rotation, or empty if the control plane reports none.
	RotationPhase controlplanev1.TokenRotationPhase `json:"rotationPhase,omitempty"`
}

// Text implements [cli.TextPrinter].
func (v *verification) Text(w io.Writer) error {
	reason := output.PaletteFor(w).Paint(output.Outcome(v.Valid), v.Reason)
	_, err := fmt.Fprintf(w, "Cluster %s/%s: %s: %s.\n", v.Namespace, v.Cluster, reason, strings.TrimSuffix(v.Message, "."))
	return err
}

// VerifyCommand returns the command "verify".
func VerifyCommand(c *cli.Env) *cobra.Command {
	cmd := c.ControlPlaneCommand("verify", "Check that the servers accept the token",
		`Check that the servers accept the server token and the agent token in the Secret CLUSTER-token, and that their CA matches the
Secret CLUSTER-ca. The control plane endpoint must be reachable from this computer. The token is not sent to a server with a
different CA. If the members of the embedded etcd can be reached, the command also checks that the token opens the datastore.

The exit code is 0 if machines can join (reason Accepted). It is 2 if the check could not run, for example because no server
is reachable or you cannot read the Secrets. It is 1 for these reasons:

  TokenDrifted               The servers reject the token, or the datastore
                             is encrypted with a different one.
  TokenRotating              A token rotation keeps machines from joining.
                             The servers are not contacted.
  OtherCA                    The servers use a different CA.
  EndpointNotInCertificates  The servers' certificates lack the endpoint,
                             so no new server can join.
  TokenLost                  The token Secret does not exist.
  CertificatesLost           The CA Secret does not exist.
  TokenInvalid               The token Secret is empty or unusable.
  CertificatesInvalid        The CA Secret is empty or unusable.`,
		func(ctx context.Context, s *target.Scope) error {
			result, err := runChecks(ctx, s)
			if err != nil {
				return err
			}
			if err := c.Print(result); err != nil {
				return err
			}
			if !result.Valid {
				return cli.ErrNegativeResult
			}
			return nil
		})
	cmd.Example = `  # Check that new machines can join my-cluster
  clusterctl k3s token verify my-cluster

  # Print the result and its reason as JSON
  clusterctl k3s token verify my-cluster -o json`
	return cmd
}

// runChecks runs the "token verify" checks. A failed check, such as a rejected token, is reported in the result. An error is
// returned only if the checks could not be run.
func runChecks(ctx context.Context, s *target.Scope) (*verification, error) {
	v := &verification{
		Namespace: s.Cluster.Namespace, Cluster: s.Cluster.Name,
		Secret: token.SecretName(s.Cluster.Name), CASecret: certs.ServerCA.SecretName(s.Cluster.Name),
	}
	if s.Cluster.Spec.ControlPlaneEndpoint.IsValid() {
		v.Endpoint = k3s.EndpointOf(s.Cluster).String()
	}
	if phase := s.RotationPhase(); operation.RotationStage(phase) != operation.Idle {
		v.RotationPhase = phase
	}
	err := verify(ctx, s)
	switch refused := refusal.In(err); {
	case err == nil:
		v.Valid, v.Reason = true, acceptedReason
		v.Message = fmt.Sprintf("The servers at %s accept the token in Secret %s, and their CA matches Secret %s", v.Endpoint, v.Secret, v.CASecret)
		if v.RotationPhase != "" {
			v.Message += fmt.Sprintf(". A token rotation is in the phase %s", v.RotationPhase)
		}
	case refused != nil:
		v.Reason, v.Message = refused.Reason, refused.Message
	default:
		return nil, fmt.Errorf("cannot verify the token of Cluster %s/%s: %w", v.Namespace, v.Cluster, err)
	}
	return v, nil
}

// These reasons are specific to "token verify". Its other reasons are shared with the control plane's conditions.
const (
	acceptedReason = "Accepted"
	otherCAReason  = "OtherCA"
)

// verify returns nil if machines can join with the token and the CA in the Secrets, and a [*refusal.Error] if they cannot. Any other error
// means that the check could not be completed.
func verify(ctx context.Context, s *target.Scope) error {
	return withVerifiedTokens(ctx, s, func(servers *k3s.Supervisor) error {
		// Without the embedded etcd, new servers do not join through the endpoint.
		if s.Fields().EmbeddedEtcd && servers.LacksEndpointName(ctx) {
			return refusal.New(controlplanev1.EndpointNotInCertificatesReason, "%s", k3s.EndpointOf(s.Cluster).MissingNameMessage())
		}
		return nil
	})
}

// withVerifiedTokens calls check if the servers have the CA and accept the tokens in the Secrets. Otherwise it returns an error, as
// described for verify.
func withVerifiedTokens(ctx context.Context, s *target.Scope, check func(*k3s.Supervisor) error) error {
	key := client.ObjectKeyFromObject(s.Cluster)
	stored, err := token.Stored(ctx, s.Client, key)
	if err != nil {
		return lostIfNotFound(s, err, controlplanev1.TokenLostReason, token.SecretName(s.Cluster.Name))
	}
	if err := certs.CheckCopyUnused(ctx, s.Client, key); err != nil {
		return err
	}
	ca, err := certs.LookupPair(ctx, s.Client, key, certs.ServerCA)
	if err != nil {
		return lostIfNotFound(s, err, controlplanev1.CertificatesLostReason, certs.ServerCA.SecretName(s.Cluster.Name))
	}
	if err := verifyNotRotating(ctx, s); err != nil {
		return err
	}
	if !s.Cluster.Spec.ControlPlaneEndpoint.IsValid() {
		return target.ErrNoEndpoint
	}
	// Verify the CA first, so that the token is never sent to a server of a different cluster.
	if err := verifyCA(ctx, s, ca.Cert); err != nil {
		return err
	}
	serverCAs, err := certs.LookupTrustedServerCAs(ctx, s.Client, key)
	if err != nil {
		return err
	}
	servers, err := certs.NewSupervisor(s.Cluster, serverCAs, nil, time.Time{})
	if err != nil {
		return err
	}
	defer servers.Close()
	if err := verifyTokens(ctx, s, servers, stored); err != nil {
		return err
	}
	if err := verifyDatastore(ctx, s, stored); err != nil {
		return err
	}
	return check(servers)
}

// verifyNotRotating returns a [*refusal.Error] while a token rotation keeps machines from joining. Each server then accepts either
// the previous or the new tokens, so the result of a check would depend on which server the endpoint selects.
func verifyNotRotating(ctx context.Context, s *target.Scope) error {
	secret, err := s.TokenSecret(ctx)
	if err != nil {
		return err
	}
	// The status can be missing after a move, or outdated while the cluster is paused. The Secret then shows the rotation.
	state := "in progress"
	switch phase := s.RotationPhase(); {
	case operation.RotationStage(phase) == operation.Critical:
		state = "in the phase " + string(phase)
	case secret.Next == nil || secret.UserSupplied():
		return nil
	}
	return refusal.New(controlplanev1.TokenRotatingReason,
		"A token rotation is %s, so machines cannot join yet. The servers were not checked. To see the progress, run: %s", state, s.Command("status"))
}

// lostIfNotFound converts a NotFound error into a [*refusal.Error] with the given reason, which tells the user that the Secret is
// missing. Other errors are returned unchanged.
func lostIfNotFound(s *target.Scope, err error, reason, secret string) error {
	if !apierrors.IsNotFound(err) {
		return err
	}
	return refusal.New(reason,
		"Secret %s does not exist. The operator normally creates or restores it. To see why it has not, run: %s",
		secret, s.Command("status"))
}

// verifyCA returns an error if the hash of the server's CA differs from the hash of the given CA bundle. Joining machines make
// the same check, using the CA hash in their join token.
func verifyCA(ctx context.Context, s *target.Scope, bundle []byte) error {
	endpoint := k3s.EndpointOf(s.Cluster)
	served, err := k3s.FetchCACerts(ctx, endpoint)
	if err != nil {
		return checkFailed(endpoint, err)
	}
	wanted, err := k3s.CAHash(bundle)
	if err != nil {
		return err
	}
	if found, err := k3s.CAHash(served); err != nil || found != wanted {
		return refusal.New(otherCAReason,
			"The CA of the server at %s does not match Secret %s, so machines cannot join. The token was not sent. "+
				"Check that spec.controlPlaneEndpoint points to this cluster. If it does, back up the Secret, then replace its contents with the servers' CA",
			endpoint, certs.ServerCA.SecretName(s.Cluster.Name))
	}
	return nil
}

// verifyTokens checks that the servers accept the server token and the agent token.
func verifyTokens(ctx context.Context, s *target.Scope, servers *k3s.Supervisor, stored *token.Token) error {
	for _, user := range token.Users {
		accepted, err := servers.AcceptsToken(ctx, user, stored.Of(user))
		if err != nil {
			return checkFailed(k3s.EndpointOf(s.Cluster), err)
		}
		if !accepted {
			return token.Refusal(s.Cluster, user)
		}
	}
	return nil
}

// verifyDatastore returns an error if the embedded etcd is known to be encrypted with a different token. It passes if the members
// cannot be read, because the other checks need neither a tunnel nor the key of a CA.
func verifyDatastore(ctx context.Context, s *target.Scope, stored *token.Token) error {
	if !s.Fields().EmbeddedEtcd {
		return nil
	}
	if probes, err := s.ProbeMembers(ctx, time.Now()); err == nil && probes.LacksToken(stored.Server) {
		return tokenprobe.DatastoreDrift(token.SecretName(s.Cluster.Name))
	}
	return nil
}

// checkFailed explains an error of a request to the servers.
func checkFailed(endpoint k3s.Endpoint, err error) error {
	if _, responded := errors.AsType[*k3s.StatusError](err); responded {
		return fmt.Errorf("the server at %s sent an unexpected response. If it is starting, try again later. Otherwise check its K3s log: %w", endpoint, err)
	}
	return fmt.Errorf("no server responded at %s. "+
		"Check that the control plane endpoint is reachable from this computer and that K3s is running: %w", endpoint, err)
}
