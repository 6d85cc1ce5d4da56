package hosted

import (
	"bytes"
	"context"
	"errors"
	"maps"
	"strings"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/credentials"
	"github.com/capk3s/capk3s/controlplane/internal/machines"
	"github.com/capk3s/capk3s/internal/hostedserver"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/clustersecret"
	"github.com/capk3s/capk3s/pkg/initialization"
	"github.com/capk3s/capk3s/pkg/refusal"
	"github.com/capk3s/capk3s/pkg/token"
)

var errUnreachable = errors.New("no server is ready, or the last request to the endpoint failed")

func (r *Reconciler) owner(s *scope) clustersecret.Owner {
	return clustersecret.Owner{
		Object: s.controlPlane, Kind: kind,
		ReadState: func(ctx context.Context, _ client.Reader, _ client.ObjectKey) (clustersecret.OwnerState, error) {
			live, err := r.readLive(ctx, s)
			if err != nil {
				return clustersecret.OwnerState{}, err
			}
			return clustersecret.OwnerState{Cluster: live.cluster, Object: live.controlPlane, Initialization: live.state()}, nil
		},
	}
}

func (r *Reconciler) keeper(s *scope) clustersecret.Keeper {
	return clustersecret.Keeper{
		Client: r.Client, APIReader: r.APIReader, Recorder: r.Recorder, Cluster: s.withEndpoint(), Owner: r.owner(s),
		Now: s.now, Initialized: s.state().Phase != initialization.NotStarted, Takeovers: &s.memory.takeovers,
	}
}

// reconcileCredentials reconciles the token, the CAs and the kubeconfig, and stores the result in the scope.
func (r *Reconciler) reconcileCredentials(ctx context.Context, s *scope) error {
	keeper := r.keeper(s)
	config, err := readOwnSecret(ctx, keeper, hostedserver.ConfigSecretName(s.cluster.Name))
	if err != nil {
		s.credentials = credentials.Result{TokenErr: err, CertificatesErr: err}
		return err
	}
	copied := token.FromCopy(config)
	s.credentials, err = credentials.Reconcile(ctx, credentials.Input{
		Keeper: keeper, Memory: &s.memory.credentials, Phase: s.state().Phase, Record: s.record,
		RotateCAsAfter: s.spec().Rollout.RotateCAsAfter.Time,
		// Without a record or a configuration, no server could ever start and verify the keys. Using them unverified is safe,
		// because the servers take their CAs from the datastore, and K3s refuses a wrong token.
		OnlySecretsLeft: len(s.record.Certificates) == 0 && !s.anyReady(),
		NeedsNewServer:  copied.Server == "",
		Reachable: func(context.Context) error {
			if !s.anyReady() || s.now.Before(s.memory.nextProbe) {
				return errUnreachable
			}
			return nil
		},
		TokenCopies: func(context.Context) ([]token.Token, error) { return []token.Token{copied}, nil },
		CACopies: func(ctx context.Context) (map[certs.Purpose]certs.KeyPair, error) {
			seed, err := readOwnSecret(ctx, keeper, hostedserver.SeedSecretName(s.cluster.Name))
			files := map[string][]byte{}
			for key, content := range seed {
				files[seedPath(key)] = content
			}
			return certs.FromSeedFiles(files), err
		},
		OldestWorker: func(ctx context.Context) (time.Time, error) {
			return (&machines.Group{Cluster: s.cluster}).OldestWorker(ctx, r.Client)
		},
	})
	// The servers keep their token while the token Secret is lost or wrong.
	if s.config.token = s.credentials.Token; s.config.token == nil && copied.Server != "" {
		s.config.token = &copied
	}
	if retry, found := s.memory.retries.All(s.now)[uploadOperation]; found && s.now.Before(retry.Next) {
		s.uploadFailure = uploadFailure(retry.Cause)
	}
	return err
}

// observe asks a server at the endpoint for the cluster's UID. It sends no request unless a Pod is ready.
func (s *scope) observe(ctx context.Context) {
	m := s.memory
	if !s.anyReady() {
		m.unreachableSince, m.nextProbe = time.Time{}, time.Time{}
		return
	}
	supervisor, err := m.credentials.Supervisor(s.withEndpoint(), s.credentials.Certificates, s.record, s.now)
	if err != nil || s.now.Before(m.nextProbe) {
		// Without CAs or an endpoint there is no client, which other conditions report.
		return
	}
	if s.servedUID, err = supervisor.ClusterUID(ctx); err == nil {
		m.unreachableSince = time.Time{}
		return
	}
	// The error stays out of the conditions, because its text can vary, and each new message causes a status write.
	ctrl.LoggerFrom(ctx).Info("Failed to reach a server at the control plane endpoint", "cause", err.Error())
	// A load balancer usually forwards to a Pod soon after it has become ready, so the delay starts short and grows.
	if m.unreachableSince.IsZero() {
		m.unreachableSince = s.now
	}
	m.nextProbe = s.now.Add(min(max(s.now.Sub(m.unreachableSince)/2, staleRetry), time.Minute))
}

// seedData returns the data of the seed Secret. Its keys are the files' paths, with underscores in place of the slashes.
func seedData(set *certs.Set) map[string][]byte {
	data := map[string][]byte{}
	for _, file := range set.SeedFiles() {
		data[strings.ReplaceAll(file.Path, "/", "_")] = file.Content
	}
	return data
}

func seedPath(key string) string { return strings.ReplaceAll(key, "_", "/") }

// readOwnSecret returns the data of a Secret that the controller wrote for this cluster, or nil if there is no such Secret.
func readOwnSecret(ctx context.Context, keeper clustersecret.Keeper, name string) (map[string][]byte, error) {
	secret, err := keeper.Get(ctx, name)
	if err != nil || !clustersecret.IsMarked(secret) || keeper.Check(secret) != nil {
		return nil, client.IgnoreNotFound(err)
	}
	return secret.Data, nil
}

// writeOwnSecret creates or updates one of the controller's Secrets. It never changes a Secret that a different client created.
func writeOwnSecret(ctx context.Context, keeper clustersecret.Keeper, name string, data map[string][]byte) error {
	secret, err := keeper.Get(ctx, name)
	if apierrors.IsNotFound(err) {
		secret, _, err = keeper.Create(ctx, name, data)
	}
	if err != nil {
		return err
	}
	if !clustersecret.IsMarked(secret) {
		return refusal.New(controlplanev1.ForeignSecretReason,
			"Secret %s was not created by the operator, which needs that name for the servers. Copy the Secret to a different name, then delete the original", name)
	}
	// If a different controller keeps claiming the Secret, EnsureMetadata returns both the Secret and an error. The data is still ours.
	if secret, err = keeper.EnsureMetadata(ctx, secret); secret == nil {
		return err
	}
	if maps.EqualFunc(secret.Data, data, bytes.Equal) {
		return nil
	}
	_, err = keeper.Replace(ctx, secret, data)
	return err
}
