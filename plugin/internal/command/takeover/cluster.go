package takeover

import (
	"context"
	"fmt"
	"strings"
	"time"

	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/outdated"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/token"
	"github.com/capk3s/capk3s/plugin/internal/target"
)

// planCluster predicts what this operator would do with a cluster that cluster-api-k3s manages today. The cluster's objects are
// converted in memory only.
func planCluster(ctx context.Context, s *target.Scope, now time.Time) (*clusterTakeover, error) {
	s.ControlPlane = target.NewControlPlane(target.KindControlPlane)
	if err := s.GetConverted(ctx, s.Cluster.Spec.ControlPlaneRef, s.KThrees()); err != nil {
		return nil, err
	}
	machines, err := s.Machines(ctx, client.MatchingLabels{})
	if err != nil {
		return nil, err
	}
	result := &clusterTakeover{
		Namespace: s.Cluster.Namespace, Cluster: s.Cluster.Name, ControlPlane: s.KThrees().Name, Version: s.KThrees().Spec.Version,
		Paused: annotations.IsPaused(s.Cluster, s.KThrees()), Replaced: []string{}, Findings: []finding{},
	}
	result.applyTopology(s.Cluster, &s.KThrees().Spec)
	for i := range machines {
		machine := &machines[i]
		if _, server := machine.Labels[clusterv1.MachineControlPlaneLabel]; !server {
			result.Workers++
			continue
		}
		if !machine.DeletionTimestamp.IsZero() {
			result.addFinding("Machine "+machine.Name, "the Machine is being deleted", "would remove the Machine's etcd member and then finish deleting the Machine")
			continue
		}
		result.Servers++
		server, err := s.ReadServer(ctx, machine)
		if err != nil {
			return nil, err
		}
		result.findOutdated(&s.KThrees().Spec, server, now)
	}
	if desired := int(ptr.Deref(s.KThrees().Spec.Replicas, 1)); desired != result.Servers {
		mismatch := fmt.Sprintf("the control plane has %d servers, but spec.replicas is %d", result.Servers, desired)
		result.addFinding("KThreesControlPlane "+s.KThrees().Name, mismatch, "would scale the control plane to match spec.replicas")
	}
	findUnsafeUpgrade(s, machines, result)
	if err := findInSpecs(ctx, s, result); err != nil {
		return nil, err
	}
	findWrongSecrets(ctx, s, result, now)
	if err := findServerTokenOnWorkers(ctx, s, result); err != nil {
		return nil, err
	}
	return result, nil
}

// findServerTokenOnWorkers adds a finding for each group of workers that would still get the server token. cluster-api-k3s creates no
// agent token, so a Secret that cannot be read is assumed to have none.
func findServerTokenOnWorkers(ctx context.Context, s *target.Scope, result *clusterTakeover) error {
	if stored, err := token.Stored(ctx, s.Client, client.ObjectKeyFromObject(s.Cluster)); err == nil && stored.Agent != "" {
		return nil
	}
	workers, err := s.SharedTokenWorkers(ctx)
	for _, about := range workers {
		result.addFinding(about, "its workers use a shared token, and the cluster has no agent token",
			"would give new workers the server token, which can read the CA keys, until you add an agent token ("+target.AgentTokenProcedure+")")
	}
	return err
}

// findOutdated adds a finding if a server needs a rollout. The strategy can be InPlace only if the cluster was already taken over.
func (t *clusterTakeover) findOutdated(spec *controlplanev1.KThreesControlPlaneSpec, server outdated.Server, now time.Time) {
	about, reasons := "Machine "+server.Machine.Name, strings.Join(outdated.Reasons(spec, server, now), ", ")
	switch strategy := &spec.Rollout.Strategy; {
	case reasons == "":
	case strategy.Type == controlplanev1.InPlace && outdated.Compare(spec, server, now).InPlace():
		t.addFinding(about, reasons, "would update the Machine in place, which restarts K3s")
	case !strategy.ReplacesMachines():
		t.addFinding(about, reasons, "would update no server until you revert the change or set spec.rollout.strategy.inPlace.fallback to Replace")
	default:
		t.Replaced = append(t.Replaced, server.Machine.Name)
		t.addFinding(about, reasons, "would replace the Machine because it is out of date. Newer releases of cluster-api-k3s would also replace it")
	}
}

// findUnsafeUpgrade adds a finding if spec.version requests an upgrade that is unsafe for etcd. The operator would block that
// upgrade.
func findUnsafeUpgrade(s *target.Scope, machines []clusterv1.Machine, result *clusterTakeover) {
	if k3s.UsesDatastore(&s.KThrees().Spec.KThreesConfigSpec) {
		return
	}
	var running []string
	for i := range machines {
		machine := &machines[i]
		if _, server := machine.Labels[clusterv1.MachineControlPlaneLabel]; !server {
			continue
		}
		if info := machine.Status.NodeInfo; info != nil && info.KubeletVersion != "" {
			running = append(running, info.KubeletVersion)
		} else {
			running = append(running, machine.Spec.Version)
		}
	}
	if from, through := k3s.UpgradeThrough(running, s.KThrees().Spec.Version); through != "" {
		result.addFinding("KThreesControlPlane "+s.KThrees().Name,
			fmt.Sprintf("upgrading directly from %s to %s is unsafe for etcd", from, s.KThrees().Spec.Version),
			"would not add or replace servers until you set spec.version to "+through)
	}
}

func (t *clusterTakeover) addFinding(about, problem, action string) {
	t.Findings = append(t.Findings, finding{About: about, Problem: problem, Action: action})
}

// findWrongSecrets compares the token Secret and the etcd CA Secret with the values that the servers use, and adds each mismatch
// to result.Findings. If one of these Secrets is missing, cluster-api-k3s recreates it with a newly generated value, while the
// running servers keep the original value.
func findWrongSecrets(ctx context.Context, s *target.Scope, result *clusterTakeover, now time.Time) {
	used, etcdCA, err := usedByServers(ctx, s, now)
	if err != nil {
		result.addFinding("Secrets", "cannot compare the Secrets with the servers: "+err.Error(),
			"would verify the token and CA Secrets against the servers before using them to bootstrap a machine")
		return
	}
	key := client.ObjectKeyFromObject(s.Cluster)
	if stored, err := token.Stored(ctx, s.Client, key); err != nil || stored.Server != used.Server {
		result.addFinding("Secret "+token.SecretName(s.Cluster.Name), "the Secret does not contain the token that the servers use",
			"would copy the token from the servers into the Secret")
	}
	stored, err := certs.LookupPair(ctx, s.Client, key, certs.EtcdCA)
	if fingerprint, _ := certs.Fingerprint(stored.Cert); err != nil || fingerprint != etcdCA {
		result.addFinding("Secret "+certs.EtcdCA.SecretName(s.Cluster.Name), "the Secret does not contain the CA that the servers use",
			"would copy the etcd CA from the servers into the Secret")
	}
}

// usedByServers returns the join token and the etcd CA fingerprint that the running servers use. It reads them from the bootstrap
// data that K3s sends to joining servers, over a connection that is verified with the cluster's CA Secret.
func usedByServers(ctx context.Context, s *target.Scope, now time.Time) (*token.Token, string, error) {
	servers, err := s.Supervisor(ctx, now)
	if err != nil {
		return nil, "", err
	}
	defer servers.Close()
	bootstrap, err := servers.ServerBootstrap(ctx)
	if err != nil {
		return nil, "", err
	}
	used, err := token.FromPasswdFile(bootstrap["PasswdFile"].Content)
	if err != nil {
		return nil, "", err
	}
	fingerprint, err := certs.Fingerprint(certs.FromServerBootstrap(bootstrap)[certs.EtcdCA].Cert)
	return used, fingerprint, err
}
