package controllers

import (
	"context"
	"errors"
	"path"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/bootstrap/internal/bootdata"
	"github.com/capk3s/capk3s/bootstrap/internal/nodeconfig"
	"github.com/capk3s/capk3s/bootstrap/internal/userdata"
	"github.com/capk3s/capk3s/internal/existinghosts"
	"github.com/capk3s/capk3s/internal/spec/clusternetwork"
	"github.com/capk3s/capk3s/internal/spec/speccheck"
	"github.com/capk3s/capk3s/internal/token/joinsecret"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/refusal"
	"github.com/capk3s/capk3s/pkg/token"
)

// readNode reads the inputs for rendering the bootstrap data: the CAs, the token, the referenced Secrets and the network
// settings. It returns a [*refusal.Error] if an input is missing or invalid.
func (r *Reconciler) readNode(ctx context.Context, s *scope, role bootdata.Role) (*nodeconfig.Node, error) {
	node := &nodeconfig.Node{Role: role, Version: s.owner.version, Endpoint: k3s.EndpointOf(s.cluster), WorkerTaints: speccheck.WorkerTaints()}
	key := client.ObjectKeyFromObject(s.cluster)
	var err error
	if !s.isForeignWorker() {
		lookup := certs.Lookup
		if role == bootdata.FirstServer {
			lookup = certs.LookupForFirstServer
		}
		if node.Certs, err = lookup(ctx, r.inputs(s), key); err != nil {
			return nil, setUnavailable(s.config, err, bootstrapv1.CertificatesAvailableCondition, bootstrapv1.WaitingForCertificatesReason,
				"Waiting for the certificate authorities of Cluster "+s.cluster.Name)
		}
	}
	setAvailableCondition(s.config, bootstrapv1.CertificatesAvailableCondition)
	if err := r.readToken(ctx, s, node); err != nil {
		return nil, setUnavailable(s.config, err, bootstrapv1.TokenAvailableCondition, bootstrapv1.WaitingForTokenReason,
			"Waiting for the token of Cluster "+s.cluster.Name)
	}
	setAvailableCondition(s.config, bootstrapv1.TokenAvailableCondition)
	if role != bootdata.Worker {
		history, err := token.ReadKept(ctx, key, r.inputs(s))
		if err != nil {
			return nil, err
		}
		s.tokenWasRotated = len(history.ByHash) > 1
	}
	// A silent endpoint does not show that the previous servers are down, so a restored server checks each of them.
	checksPeers := role == bootdata.RestoredServer && s.config.Annotations[bootstrapv1.RestoreDiscardsAnnotation] != "true"
	if role == bootdata.JoiningServer || checksPeers {
		if node.Peers, err = r.readPeers(ctx, s); err != nil {
			return nil, err
		}
	}
	if node.Content, err = nodeconfig.ReadContent(&s.config.Spec, role, r.secretGetter(ctx, s)); err != nil {
		return nil, specRefusal(err)
	}
	if node.Network, err = clusternetwork.OfConfig(s.config); err != nil {
		return nil, refusal.New(bootstrapv1.InvalidConfigReason, "Cannot read the cluster network settings: %v. Delete the Machine so that it is replaced", err)
	}
	if node.Snapshots, err = k3s.SnapshotDefaultsOf(s.config); err != nil {
		return nil, refusal.New(bootstrapv1.InvalidConfigReason, "Cannot read the snapshot defaults: %v. Delete the Machine so that it is replaced", err)
	}
	return node, nil
}

// secretGetter returns a function that reads the Secrets that a KThreesConfig references.
func (r *Reconciler) secretGetter(ctx context.Context, s *scope) nodeconfig.SecretGetter {
	return func(name string) (*corev1.Secret, error) {
		secret, err := r.readReferencedSecret(ctx, r.inputs(s), s.config, name)
		if err == nil {
			// The reader has not recorded the version if the Secret is not in the cache.
			s.inputVersions[name] = secret.ResourceVersion
		}
		return secret, err
	}
}

// setUnavailable handles an error from looking up the token or the CAs. If err is NotFound or a [*refusal.Error], it sets the
// given condition to False and returns a [*refusal.Error]. Other errors are returned unchanged.
func setUnavailable(config *bootstrapv1.KThreesConfig, err error, condition, reason, message string) error {
	refused := refusal.In(err)
	if apierrors.IsNotFound(err) {
		refused = refusal.Wait(reason, "%s", message)
	}
	if refused == nil {
		return err
	}
	setCondition(config, condition, metav1.ConditionFalse, refused.Reason, refused.Message)
	return refused
}

// specRefusal converts a [*nodeconfig.SpecError] to a [*refusal.Error], so that the problem is reported in a condition. Other
// errors are returned unchanged.
func specRefusal(err error) error {
	problem, found := errors.AsType[*nodeconfig.SpecError](err)
	switch {
	case !found:
		return err
	case problem.Missing != "":
		return refusal.Wait(bootstrapv1.WaitingForSecretReason, "Waiting for %s, referenced by spec.%s", problem.Missing, problem.Field)
	}
	return invalid(problem)
}

// assemble returns the settings and files from which the node's bootstrap data is rendered.
func assemble(s *scope, node *nodeconfig.Node) (bootdata.Machine, error) {
	m, err := node.Assemble()
	if err != nil {
		return m, specRefusal(err)
	}
	if s.joinToken != "" {
		m.Config["token"] = s.joinToken
	}
	m.PerMachineToken = joinsecret.IsRequestedBy(s.config)
	m.BackdatePasswords = s.tokenWasRotated
	m.DockerProvider = s.owner.onDocker()
	m.VSphere = s.owner.infrastructure == "VSphereMachine"
	m.AWS = s.owner.infrastructure == "AWSMachine"
	// Disable file compression for the Docker provider, which cannot decompress files. On a cloud that limits the user data size,
	// extend compression to files that contain text from the spec.
	m.PlainFiles = m.DockerProvider
	m.PackInline = userdata.LimitOf(s.owner.infrastructure).Bytes > 0
	if existinghosts.IsMachineKind(s.owner.infrastructure) {
		m.ExistingHost = &bootdata.Claim{Namespace: s.owner.GetNamespace(), Name: s.owner.GetName(), UID: string(s.owner.GetUID())}
		m.ExistingHost.Kind = s.owner.infrastructure
		m.ExistingHost.NotBefore = node.ValidFrom()
	}
	if node.Role == bootdata.RestoredServer {
		// The bootstrap data names the etcd snapshot that this server restores before K3s starts.
		m.Snapshot, err = snapshotOf(s.config, m.Config)
	}
	return m, err
}

// snapshotOf returns the etcd snapshot that the server should restore. It returns an error if the snapshot is not a local file
// and the server has no S3 bucket configured, because K3s would be unable to download it.
func snapshotOf(config *bootstrapv1.KThreesConfig, settings k3s.Config) (string, error) {
	snapshot := config.Annotations[bootstrapv1.RestoreSnapshotAnnotation]
	switch {
	case snapshot == "":
		return "", refusal.New(bootstrapv1.InvalidConfigReason, "Cannot determine which snapshot to restore: the annotation %s is missing",
			bootstrapv1.RestoreSnapshotAnnotation)
	case !path.IsAbs(snapshot) && !settings.HasSnapshotBucket():
		return "", refusal.New(bootstrapv1.InvalidConfigReason, "Snapshot %s cannot be downloaded because no S3 bucket is configured. Set "+
			"spec.serverConfig.etcdSnapshots.s3, or specify a local file by its absolute path", snapshot)
	}
	return snapshot, nil
}
