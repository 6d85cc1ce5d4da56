package controllers

import (
	"context"
	"fmt"
	"net/netip"
	"path"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/bootstrap/internal/bootdata"
	"github.com/capk3s/capk3s/internal/clusternetwork"
	"github.com/capk3s/capk3s/internal/speccheck"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/refusal"
	"github.com/capk3s/capk3s/pkg/token"
)

// inputs are the secrets that bootstrap data are made from.
type inputs struct {
	token   *token.Token
	certs   *certs.Set
	content *content

	// peers are the addresses of the other servers; only a joining server has them.
	peers []netip.Addr
}

// readInputs returns a [*refusal.Error] as long as one of them is missing.
func (r *Reconciler) readInputs(ctx context.Context, s *scope, role bootdata.Role) (*inputs, error) {
	in := &inputs{}
	key := client.ObjectKeyFromObject(s.cluster)
	var err error
	if in.certs, err = certs.Lookup(ctx, r.Client, key); err != nil {
		return nil, missing(s.config, err, bootstrapv1.CertificatesAvailableCondition, bootstrapv1.WaitingForCertificatesReason,
			"Waiting for the certificate authorities of Cluster "+s.cluster.Name)
	}
	setFound(s.config, bootstrapv1.CertificatesAvailableCondition)
	serverCA, _ := in.certs.Pair(certs.ServerCA)
	if in.token, err = token.Lookup(ctx, r.Client, key, serverCA); err != nil {
		return nil, missing(s.config, err, bootstrapv1.TokenAvailableCondition, bootstrapv1.WaitingForTokenReason,
			"Waiting for the token of Cluster "+s.cluster.Name)
	}
	setFound(s.config, bootstrapv1.TokenAvailableCondition)
	if role == bootdata.JoiningServer {
		if in.peers, err = r.readPeers(ctx, s); err != nil {
			return nil, err
		}
	}
	in.content, err = r.readContent(ctx, s.config, role)
	return in, err
}

// missing turns the absence of a Secret into a refusal, and says in a condition of its own why there is none to use.
func missing(config *bootstrapv1.KThreesConfig, err error, condition, reason, message string) error {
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

// machine puts together what a machine of that role gets. A worker gets neither the servers' token, unless the cluster
// knows no other, nor a key; only a first or restored server gets the certificate authorities.
func (in *inputs) machine(s *scope, role bootdata.Role) (bootdata.Machine, error) {
	endpoint := k3s.EndpointOf(s.cluster)
	m := bootdata.FromSpec(&s.config.Spec)
	m.Role, m.Version, m.Endpoint, m.Peers = role, s.owner.version, endpoint, in.peers
	m.Registries, m.SettingsFiles, m.Files = in.content.registries, in.content.settingsFiles, in.content.files
	m.DockerProvider = s.owner.onDocker()
	m.PlainFiles, m.PackInline = m.DockerProvider, s.owner.onLimitedCloud()
	if err := in.refuseVisibleToken(&s.config.Spec); err != nil {
		return m, invalid(err)
	}
	user := k3s.ServerUser
	if role == bootdata.Worker {
		user = k3s.NodeUser
	}
	full, err := k3s.FullToken(in.certs.ServerCABundle(), user, in.token.Of(user))
	if err != nil {
		return m, fmt.Errorf("making the token of a %s: %w", role, err)
	}
	spec, err := in.effectiveSpec(s)
	if err != nil {
		return m, err
	}
	if role == bootdata.Worker {
		m.Config, err = k3s.AgentConfig(agentOf(s, full), spec)
	} else {
		m.Config, err = k3s.ServerConfig(k3s.Server{
			Init: role == bootdata.FirstServer, Endpoint: endpoint, Token: full, AgentToken: in.token.Agent, Secret: in.content.settings,
		}, spec)
	}
	if err != nil {
		return m, invalid(err)
	}
	if role == bootdata.RestoredServer {
		if m.Snapshot, err = snapshotOf(s.config, m.Config); err != nil {
			return m, err
		}
	}
	if role == bootdata.FirstServer || role == bootdata.RestoredServer {
		for _, file := range in.certs.SeedFiles() {
			m.CAFiles = append(m.CAFiles, bootdata.File{
				Path:        path.Join(m.Config.DataDir(), file.Path),
				Permissions: fmt.Sprintf("%04o", file.Mode),
				Content:     file.Content,
			})
		}
	}
	return m, nil
}

// effectiveSpec returns the spec with the network that the server inherits and the content of drop-in files from Secrets.
func (in *inputs) effectiveSpec(s *scope) (*bootstrapv1.KThreesConfigSpec, error) {
	network, err := clusternetwork.OfConfig(s.config)
	if err != nil {
		return nil, refusal.New(bootstrapv1.InvalidConfigReason, "%v. Delete the Machine, so that it is replaced", err)
	}
	return clusternetwork.Apply(network, in.content.dropIns.Resolve(&s.config.Spec)), nil
}

func agentOf(s *scope, token string) k3s.Agent {
	return k3s.Agent{Endpoint: k3s.EndpointOf(s.cluster), Token: token, Taints: speccheck.WorkerTaints()}
}

// snapshotOf returns what a restored server starts from. K3s reads a bucket only with settings of the machine itself.
func snapshotOf(config *bootstrapv1.KThreesConfig, settings k3s.Config) (string, error) {
	snapshot := config.Annotations[bootstrapv1.RestoreSnapshotAnnotation]
	switch {
	case snapshot == "":
		return "", refusal.New(bootstrapv1.InvalidConfigReason, "the annotation %s is missing, which names the snapshot", bootstrapv1.RestoreSnapshotAnnotation)
	case !path.IsAbs(snapshot) && !settings.HasSnapshotBucket():
		return "", refusal.New(bootstrapv1.InvalidConfigReason, "snapshot %s is in no bucket that the machine knows: set "+
			"spec.serverConfig.etcdSnapshots.s3, or name a file by its absolute path", snapshot)
	}
	return snapshot, nil
}
