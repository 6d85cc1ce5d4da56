package hosted

import (
	"context"
	"errors"
	"time"

	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/controlplane/internal/credentials"
	"github.com/capk3s/capk3s/controlplane/internal/lifecycle"
	"github.com/capk3s/capk3s/controlplane/internal/machines"
	"github.com/capk3s/capk3s/internal/backoff"
	"github.com/capk3s/capk3s/internal/hosted/hostedserver"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/clustersecret"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/token"
)

var errUnreachable = errors.New("no server is ready, or the last request to the endpoint failed")

func (r *Reconciler) owner(s *scope) clustersecret.Owner {
	return clustersecret.Owner{
		Object: s.controlPlane, Kind: kind, Supplied: s.spec().SuppliedSecrets,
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
	restored := ""
	if s.record.Time.IsZero() && s.restoredKey != "" {
		restored = "true"
	}
	return clustersecret.Keeper{
		Client: r.Client, APIReader: r.APIReader, Recorder: r.Recorder, Cluster: s.withEndpoint(), Owner: r.owner(s),
		Now: s.now, Initialized: s.state().Phase != initialization.NotStarted, Takeovers: &s.memory.Takeovers,
		Annotations: map[string]string{restoredKeyAnnotation: restored},
	}
}

// reconcileCredentials reconciles the token, the CAs and the kubeconfig, and stores the result in the scope.
// stored is the data of the config Secret, or nil.
func (r *Reconciler) reconcileCredentials(ctx context.Context, s *scope, stored map[string][]byte) (err error) {
	keeper := r.keeper(s)
	copied := token.FromCopy(stored)
	s.credentials, err = credentials.Reconcile(ctx, credentials.Input{
		Keeper: keeper, Memory: &s.memory.Credentials, Phase: s.state().Phase, Record: s.record,
		RotateCAsAfter: s.spec().Rollout.RotateCAsAfter.Time,
		// Without a record or a configuration, no server could ever start and verify the keys. Using them unverified is safe,
		// because the servers take their CAs from the datastore, and K3s refuses a wrong token.
		OnlySecretsLeft: len(s.record.Certificates) == 0 && !s.anyReady(),
		NeedsNewServer:  copied.Server == "",
		Reachable: func(context.Context) error {
			if !s.anyReady() || s.now.Before(s.nextProbe()) {
				return errUnreachable
			}
			return nil
		},
		TokenCopies: func(context.Context) ([]token.Token, error) { return []token.Token{copied}, nil },
		CACopies: func(ctx context.Context) (map[certs.Purpose]certs.KeyPair, error) {
			seed, err := readCopy(ctx, keeper, hostedserver.SeedSecretName(s.cluster.Name))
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
	if retry := s.memory.Retries.Get(lifecycle.UploadOperation); s.now.Before(retry.Next) {
		s.uploadFailure = uploadFailure(retry.Cause)
	}
	return errors.Join(err, r.recovery(s).Update(ctx, &s.credentials))
}

func (r *Reconciler) recovery(s *scope) *credentials.Recovery {
	return &credentials.Recovery{
		Keeper: r.keeper(s), Record: s.record, External: !s.usesSQLite(), Version: s.spec().Version, Encrypted: s.encryption.Enabled,
		InUse: s.anyReady(),
	}
}

func (s *scope) supervisor() (*k3s.Supervisor, error) {
	return s.memory.Credentials.Supervisor(s.withEndpoint(), s.credentials.Certificates, s.record, s.now)
}

// probeOperation identifies the requests to the endpoint in the memory's retries.
const probeOperation = "Endpoint/"

// probeBackoff starts short, because a load balancer usually forwards to a Pod soon after it has become ready.
var probeBackoff = backoff.Policy{First: time.Second, Limit: time.Minute, Factor: 1.5}

// nextProbe returns the earliest time of the next request to the endpoint, so that endpoints that time out do not delay other clusters.
func (s *scope) nextProbe() time.Time { return s.memory.Retries.Get(probeOperation).Next }

// observe asks a server at the endpoint for the cluster's UID. It sends no request unless a Pod is ready.
func (s *scope) observe(ctx context.Context) {
	if !s.anyReady() {
		s.memory.Retries.Forget(probeOperation)
		return
	}
	supervisor, err := s.supervisor()
	if err != nil || s.now.Before(s.nextProbe()) {
		// Without CAs or an endpoint there is no client, which other conditions report.
		return
	}
	if s.servedUID, err = supervisor.ClusterUID(ctx); err == nil {
		s.memory.Retries.Forget(probeOperation)
		return
	}
	// The error stays out of the conditions, because its text can vary, and each new message causes a status write.
	ctrl.LoggerFrom(ctx).Info("Failed to reach a server at the control plane endpoint", "cause", err.Error())
	s.memory.Retries.AddWith(probeBackoff, probeOperation, "", s.now)
}
