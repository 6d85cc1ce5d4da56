package plugin

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"

	"github.com/spf13/cobra"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/refusal"
	"github.com/capk3s/capk3s/pkg/token"
)

// verification is what came of verifying a token. Nothing of the token is in it.
type verification struct {
	Namespace string `json:"namespace"`
	Cluster   string `json:"cluster"`
	Secret    string `json:"secret"`
	CASecret  string `json:"caSecret"`
	Endpoint  string `json:"endpoint,omitempty"`

	// Valid reports whether machines can join with what the Secrets hold.
	Valid bool `json:"valid"`

	// Reason is acceptedReason, or says why the token isn't valid, as the conditions of the control plane do.
	Reason  string `json:"reason"`
	Message string `json:"message"`
}

func (v *verification) text(w io.Writer) error {
	_, err := fmt.Fprintf(w, "Cluster %s/%s: %s: %s.\n", v.Namespace, v.Cluster, v.Reason, v.Message)
	return err
}

func (c *command) verify() *cobra.Command {
	cmd := c.about("verify", "Check that the servers accept the token",
		`Check that the servers accept the server token and the agent token in the cluster's Secret, and
that their CA is the one in the CA's Secret. The control plane endpoint must be reachable from
here. The token is not sent to a server with a different CA.

Exit code: 0 if machines can join, 1 if they cannot, 2 if the check failed.`,
		func(ctx context.Context, s *subject) error {
			result, err := s.verification(ctx)
			if err != nil {
				return err
			}
			if err := c.print(result); err != nil {
				return err
			}
			if !result.Valid {
				return errNo
			}
			return nil
		})
	cmd.Example = `  # Check that new machines can join my-cluster
  clusterctl k3s token verify my-cluster

  # Print the result and its reason as JSON
  clusterctl k3s token verify my-cluster -o json`
	return cmd
}

// verification tells what the user must know of the token from what failed.
func (s *subject) verification(ctx context.Context) (*verification, error) {
	v := &verification{
		Namespace: s.cluster.Namespace, Cluster: s.cluster.Name,
		Secret: token.SecretName(s.cluster.Name), CASecret: certs.ServerCA.SecretName(s.cluster.Name),
	}
	if s.cluster.Spec.ControlPlaneEndpoint.IsValid() {
		v.Endpoint = k3s.EndpointOf(s.cluster).String()
	}
	err := s.verify(ctx)
	switch no := refusal.In(err); {
	case err == nil:
		v.Valid, v.Reason = true, acceptedReason
		v.Message = fmt.Sprintf("the servers at %s accept the token in Secret %s, and their CA is the one in Secret %s", v.Endpoint, v.Secret, v.CASecret)
	case no != nil:
		v.Reason, v.Message = no.Reason, no.Message
	default:
		return nil, fmt.Errorf("the token of Cluster %s/%s couldn't be verified: %w", v.Namespace, v.Cluster, err)
	}
	return v, nil
}

// Reasons besides those of the control plane's conditions.
const (
	acceptedReason = "Accepted"
	otherCAReason  = "OtherCA"
)

var errNoEndpoint = errors.New("the Cluster has no control plane endpoint yet (spec.controlPlaneEndpoint), so there is no server to ask")

// verify returns nil when machines can join with what the Secrets hold, a [*refusal.Error] when they can't, and any
// other error when it couldn't be found out.
func (s *subject) verify(ctx context.Context) error {
	key := client.ObjectKeyFromObject(s.cluster)
	stored, err := token.Stored(ctx, s.client, key)
	if err != nil {
		return s.orLost(err, controlplanev1.TokenLostReason, token.SecretName(s.cluster.Name))
	}
	ca, err := certs.LookupPair(ctx, s.client, key, certs.ServerCA)
	if err != nil {
		return s.orLost(err, controlplanev1.CertificatesLostReason, certs.ServerCA.SecretName(s.cluster.Name))
	}
	if !s.cluster.Spec.ControlPlaneEndpoint.IsValid() {
		return errNoEndpoint
	}
	// First, so that the token is sent to no other server.
	if err := s.verifyCA(ctx, ca.Cert); err != nil {
		return err
	}
	serverCAs, err := certs.LookupTrustedServerCAs(ctx, s.client, key)
	if err != nil {
		return err
	}
	return s.ask(ctx, serverCAs, stored)
}

// orLost says of a Secret that isn't there what it means; other errors stay as they are.
func (s *subject) orLost(err error, reason, secret string) error {
	if !apierrors.IsNotFound(err) {
		return err
	}
	return refusal.New(reason,
		"there is no Secret %s. The control plane makes it for a new cluster and puts a lost one back; why it hasn't is in the conditions that %s shows",
		secret, s.command("status"))
}

// verifyCA compares the CAs by what the tokens of joining machines name them with.
func (s *subject) verifyCA(ctx context.Context, bundle []byte) error {
	endpoint := k3s.EndpointOf(s.cluster)
	served, err := k3s.FetchCACerts(ctx, endpoint)
	if err != nil {
		return unreachable(endpoint, err)
	}
	wanted, err := k3s.CAHash(bundle)
	if err != nil {
		return err
	}
	if found, err := k3s.CAHash(served); err != nil || found != wanted {
		return refusal.New(otherCAReason,
			"the server at %s has another CA than the one in Secret %s, so it wasn't sent the token, and machines would refuse to join it. Either spec.controlPlaneEndpoint leads to another cluster, or the Secret holds an older CA: put the one that the servers use into it",
			endpoint, certs.ServerCA.SecretName(s.cluster.Name))
	}
	return nil
}

// ask asks the servers about what servers and what workers join with.
func (s *subject) ask(ctx context.Context, serverCAs []byte, stored *token.Token) error {
	endpoint := k3s.EndpointOf(s.cluster)
	servers, err := k3s.NewSupervisor(endpoint, serverCAs, tls.Certificate{})
	if err != nil {
		return err
	}
	defer servers.Close()
	for _, user := range token.Users {
		accepted, err := servers.AcceptsToken(ctx, user, stored.Of(user))
		if err != nil {
			return unreachable(endpoint, err)
		}
		if !accepted {
			return token.Refusal(s.cluster, user)
		}
	}
	// With an external datastore, servers do not join through the endpoint.
	if !k3s.UsesDatastore(&s.controlPlane.Spec.KThreesConfigSpec) && servers.LacksEndpointName(ctx) {
		return refusal.New(controlplanev1.EndpointNotInCertificatesReason, "%s", endpoint.MissingNameMessage())
	}
	return nil
}

func unreachable(endpoint k3s.Endpoint, err error) error {
	return fmt.Errorf("no server at %s could be asked; the control plane endpoint must be reachable from here, and K3s must run behind it: %w", endpoint, err)
}
