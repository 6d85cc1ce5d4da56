package credentials

import (
	"context"
	"errors"
	"fmt"

	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/token"
)

// CertificatesInput builds the input for [certs.Reconcile]. It requests a CA rotation only if RotateCAsAfter has passed and the
// cluster is running.
func (in *Input) CertificatesInput() certs.Input {
	input := certs.Input{
		Keeper:       in.Keeper,
		Fingerprints: in.Record.Certificates,
		Cache:        &in.Memory.parsed,
		Recover:      in.recoverCertificates,
		OldestWorker: in.OldestWorker,
		FormerInUse:  len(in.Record.FormerCAs) > 0,
		Unverifiable: in.OnlySecretsLeft,
		Verify:       in.Memory.verifications.Verify(in.Cluster.UID, in.Now, in.verifyCertificates),
		KeepsCopy:    true,
		VerifyCopy:   in.Memory.copyVerifications.Verify(in.Cluster.UID, in.Now, in.verifyCertificates),
	}
	if in.CACopies != nil {
		input.Recover = in.CACopies
		input.RecoversFrom = "a copy in the management cluster"
	}
	if in.Phase == initialization.Served && !in.RotateCAsAfter.After(in.Now) {
		input.RotateBefore = in.RotateCAsAfter
	}
	return input
}

// verifyCertificates checks with a running server that the cluster uses the given CAs.
func (in *Input) verifyCertificates(ctx context.Context, set *certs.Set) error {
	// Trust only the server CA itself. Its issuers may also have signed the CAs of other clusters, whose servers would then pass.
	serverCA := certs.CertificateOf(set.ServerCABundle(), set.Fingerprints()[string(certs.ServerCA)])
	supervisor, err := certs.NewSupervisor(in.Cluster, serverCA, new(set.ClientCA()), in.Now)
	if err != nil {
		return err
	}
	defer supervisor.Close()
	return set.VerifyWith(ctx, supervisor)
}

// recoverCertificates reads the CAs from a running server. It authenticates with a client certificate if the client CA is
// available, and otherwise with a token.
func (in *Input) recoverCertificates(ctx context.Context) (map[certs.Purpose]certs.KeyPair, error) {
	serverCA, err := in.fetchServerCA(ctx)
	if err != nil {
		return nil, err
	}
	// Do not authenticate with a client certificate during a CA rotation, because K3s would return the outdated CAs that the
	// server started with. With a token, K3s returns the current CAs from the datastore.
	if len(in.Record.FormerCAs) == 0 {
		if bootstrap, err := in.bootstrapByCertificate(ctx, serverCA); err == nil {
			return certs.FromServerBootstrap(bootstrap), nil
		}
	}
	bootstrap, err := in.bootstrapByToken(ctx, serverCA)
	if err != nil {
		return nil, err
	}
	return certs.FromServerBootstrap(bootstrap), nil
}

// fetchServerCA downloads the CA bundle from the endpoint and returns only the certificate with the expected fingerprint. The
// bundle is public, so an impostor could serve it together with a CA of its own.
func (in *Input) fetchServerCA(ctx context.Context) ([]byte, error) {
	fingerprint, err := in.expectedFingerprint(ctx)
	if err != nil {
		return nil, err
	}
	if !in.Cluster.Spec.ControlPlaneEndpoint.IsValid() {
		return nil, errors.New("the Cluster has no control plane endpoint yet")
	}
	bundle, err := k3s.FetchCACerts(ctx, k3s.EndpointOf(in.Cluster))
	if err != nil {
		return nil, err
	}
	serverCA := certs.CertificateOf(bundle, fingerprint)
	if serverCA == nil {
		return nil, errors.New("the server at the control plane endpoint does not use this cluster's CA")
	}
	return serverCA, nil
}

// expectedFingerprint returns the fingerprint of the CA that the servers must present. It normally comes from the initialization
// record annotation. A cluster that a different provider initialized has no recorded fingerprint, so the server CA Secret is used
// instead.
func (in *Input) expectedFingerprint(ctx context.Context) (string, error) {
	purpose := certs.ServerCA
	if len(in.Record.FormerCAs) > 0 {
		// During a CA rotation, a server may use either the old or the new server CA, so trust the root CA that signed both. This
		// is safe because no other cluster uses this root CA.
		purpose = certs.Root
	}
	if fingerprint := in.Record.Certificates[string(purpose)]; fingerprint != "" {
		return fingerprint, nil
	}
	stored, err := certs.LookupPair(ctx, in.Client, in.key(), certs.ServerCA)
	if err != nil {
		return "", fmt.Errorf("cannot verify the servers, because no fingerprint of the server CA is recorded: %w", err)
	}
	return certs.Fingerprint(stored.Cert)
}

func (in *Input) bootstrapByCertificate(ctx context.Context, serverCA []byte) (k3s.Bootstrap, error) {
	clientCA, err := certs.LookupPair(ctx, in.Client, in.key(), certs.ClientCA)
	if err != nil {
		return nil, err
	}
	supervisor, err := certs.NewSupervisor(in.Cluster, serverCA, &clientCA, in.Now)
	if err != nil {
		return nil, err
	}
	defer supervisor.Close()
	return supervisor.ServerBootstrap(ctx)
}

// bootstrapByToken downloads the K3s bootstrap files, which include the CAs, from a running server. It authenticates with the
// token from the token Secret. If that fails, it tries the tokens from [Input.tokenCandidates].
func (in *Input) bootstrapByToken(ctx context.Context, serverCA []byte) (k3s.Bootstrap, error) {
	supervisor, err := certs.NewSupervisor(in.Cluster, serverCA, nil, in.Now)
	if err != nil {
		return nil, err
	}
	defer supervisor.Close()
	candidates, err := in.tokenCandidates(ctx)
	if err != nil {
		return nil, err
	}
	if stored, err := token.Stored(ctx, in.Client, in.key()); err == nil {
		candidates = append([]token.Token{*stored}, candidates...)
	}
	lastErr := errors.New("no token is available to authenticate to the servers")
	for _, candidate := range candidates {
		if candidate.Server == "" {
			continue
		}
		bootstrap, err := supervisor.ServerBootstrapByToken(ctx, candidate.Server)
		if err == nil {
			return bootstrap, nil
		}
		lastErr = err
	}
	return nil, lastErr
}
