package controllers

import (
	"strings"

	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/bootstrap/internal/bootdata"
	"github.com/capk3s/capk3s/internal/hosted/hostedserver"
	"github.com/capk3s/capk3s/internal/legacy"
	"github.com/capk3s/capk3s/internal/token/joinsecret"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/clustersecret"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/refusal"
	"github.com/capk3s/capk3s/pkg/token"
)

// invalid converts a validation error to a [*refusal.Error] with the reason InvalidConfig. It prepends "spec.", so the message of
// err must start with a field path.
func invalid(err error) *refusal.Error {
	return refusal.New(bootstrapv1.InvalidConfigReason, "spec.%v", err)
}

// checkPreconditions returns an error if the KThreesConfig's name is reserved, if its owner cannot use spec.joinToken, or if the
// cluster infrastructure, the K3s version or the control plane endpoint is not available yet.
func checkPreconditions(s *scope) error {
	for _, check := range []func(*scope) *refusal.Error{nameIsFree, joinTokenIsSupported, infrastructureIsProvisioned, versionIsKnown, endpointIsKnown} {
		if r := check(s); r != nil {
			return r
		}
	}
	return nil
}

// clusterSecretNames returns the names of the Secrets that the control plane manages for a cluster: the token, the CAs, the
// kubeconfig and the backup of the KThreesControlPlane's annotations.
func clusterSecretNames(cluster string) []string {
	return append(certs.SecretNames(cluster), certs.CopySecretName(cluster),
		token.SecretName(cluster), token.SnapshotSecretName(cluster), clustersecret.RecordsSecretName(cluster))
}

// nameIsFree rejects a KThreesConfig whose name ends in a suffix that control plane Secrets use, such as -token. The bootstrap
// data Secret is named after the config, so it could collide with a Secret of any current or future cluster in the namespace.
func nameIsFree(s *scope) *refusal.Error {
	reserved := clusterSecretNames("")
	if s.secret == nil {
		// Earlier releases accepted these suffixes, so a config that already has its Secret may keep it.
		reserved = append(append(reserved, joinsecret.Name("")), hostedserver.SecretNames("")...)
	}
	for _, suffix := range reserved {
		if strings.HasSuffix(s.config.Name, suffix) {
			return refusal.New(bootstrapv1.ForeignSecretReason, "The bootstrap data Secret cannot be named after this KThreesConfig: "+
				"names that end in %s are reserved for control plane Secrets. Use a different name for the KThreesConfig", suffix)
		}
	}
	return nil
}

func infrastructureIsProvisioned(s *scope) *refusal.Error {
	if ptr.Deref(s.cluster.Status.Initialization.InfrastructureProvisioned, false) {
		return nil
	}
	return refusal.Wait(bootstrapv1.WaitingForInfrastructureReason, "Waiting for the infrastructure of Cluster %s", s.cluster.Name)
}

func versionIsKnown(s *scope) *refusal.Error {
	field := "spec.version"
	if s.owner.kind == machinePoolKind {
		field = "spec.template.spec.version"
	}
	if s.owner.version == "" {
		return refusal.Wait(bootstrapv1.WaitingForVersionReason, "Waiting for %s of %s %s", field, s.owner.kind, s.owner.GetName())
	}
	if _, err := k3s.ParseVersion(s.owner.version); err != nil {
		return refusal.New(bootstrapv1.InvalidConfigReason, "Invalid %s of %s %s: %v", field, s.owner.kind, s.owner.GetName(), err)
	}
	return nil
}

func endpointIsKnown(s *scope) *refusal.Error {
	if s.cluster.Spec.ControlPlaneEndpoint.IsValid() {
		return nil
	}
	return refusal.Wait(bootstrapv1.WaitingForEndpointReason, "Waiting for spec.controlPlaneEndpoint of Cluster %s", s.cluster.Name)
}

// chooseRole decides whether the machine initializes, restores or joins the cluster, based on the KThreesConfig's role
// annotation. If the cluster is already initialized, the role "init" is ignored and the server joins. The roles "reinit" and
// "restore" always apply, because the user explicitly requested them.
func chooseRole(s *scope) (bootdata.Role, error) {
	initialized := conditions.IsTrue(s.cluster, clusterv1.ClusterControlPlaneInitializedCondition)
	assigned := legacy.BootstrapRole(s.config)
	switch {
	case s.owner.controlPlane && assigned == bootstrapv1.RoleReinit:
		return bootdata.FirstServer, nil
	case s.owner.controlPlane && assigned == bootstrapv1.RoleRestore:
		return bootdata.RestoredServer, nil
	case !s.owner.controlPlane && initialized:
		return bootdata.Worker, nil
	case s.owner.controlPlane && initialized:
		return bootdata.JoiningServer, nil
	case s.owner.controlPlane && assigned == bootstrapv1.RoleInit:
		return bootdata.FirstServer, nil
	}
	return "", refusal.Wait(bootstrapv1.WaitingForControlPlaneReason, "Waiting for the control plane of Cluster %s to be initialized", s.cluster.Name)
}

// noOtherFirstServer returns an error if another server already has bootstrap data or a Node. That server may have initialized
// the cluster before the Cluster's status shows it, and initializing again would create a second cluster.
func noOtherFirstServer(s *scope, servers []clusterv1.Machine) *refusal.Error {
	for i := range servers {
		other := &servers[i]
		if other.Name == s.owner.GetName() {
			continue
		}
		if other.Spec.Bootstrap.DataSecretName != nil || other.Status.NodeRef.IsDefined() {
			// Requeue explicitly, because changes to another server's Machine do not trigger a reconcile of this KThreesConfig.
			return refusal.Wait(bootstrapv1.WaitingForControlPlaneReason,
				"Waiting for the control plane of Cluster %s to be initialized: Machine %s may already be initializing it",
				s.cluster.Name, other.Name).RetryIn(lockRetry)
		}
	}
	return nil
}
