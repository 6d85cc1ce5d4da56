package plugin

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
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/outdated"
	"github.com/capk3s/capk3s/pkg/token"
)

// planTakeover predicts what this operator would do with a cluster that cluster-api-k3s manages today. The cluster's objects are
// converted in memory only.
func (s *clusterScope) planTakeover(ctx context.Context, now time.Time) (*clusterTakeover, error) {
	s.controlPlane = newControlPlane(kindControlPlane)
	if err := s.getConverted(ctx, s.cluster.Spec.ControlPlaneRef, s.kThrees()); err != nil {
		return nil, err
	}
	machines, err := s.machines(ctx, client.MatchingLabels{})
	if err != nil {
		return nil, err
	}
	result := &clusterTakeover{
		Namespace: s.cluster.Namespace, Cluster: s.cluster.Name, ControlPlane: s.kThrees().Name, Version: s.kThrees().Spec.Version,
		Paused: annotations.IsPaused(s.cluster, s.kThrees()), Replaced: []string{}, Findings: []finding{},
	}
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
		server, err := s.readServer(ctx, machine)
		if err != nil {
			return nil, err
		}
		result.findOutdated(&s.kThrees().Spec, server, now)
	}
	if desired := int(ptr.Deref(s.kThrees().Spec.Replicas, 1)); desired != result.Servers {
		result.addFinding("KThreesControlPlane "+s.kThrees().Name, fmt.Sprintf("the control plane has %d servers, but spec.replicas is %d", result.Servers, desired), "would scale the control plane to match spec.replicas")
	}
	s.findUnsafeUpgrade(machines, result)
	if err := s.findInSpecs(ctx, result); err != nil {
		return nil, err
	}
	s.findWrongSecrets(ctx, result, now)
	return result, nil
}

// findOutdated adds a finding if a server needs a rollout. The strategy can be InPlace only if the cluster was already taken over.
func (t *clusterTakeover) findOutdated(spec *controlplanev1.KThreesControlPlaneSpec, server outdated.Server, now time.Time) {
	about, reasons := "Machine "+server.Machine.Name, strings.Join(outdated.Reasons(spec, server, now), ", ")
	switch strategy := &spec.Rollout.Strategy; {
	case reasons == "":
	case strategy.Type == controlplanev1.InPlace && outdated.Compare(spec, server, now).InPlace():
		t.addFinding(about, reasons, "would update the Machine in place, which restarts K3s")
	case !strategy.ReplacesMachines():
		t.addFinding(about, reasons, "would update no server until you revert the change or "+allowReplacement)
	default:
		t.Replaced = append(t.Replaced, server.Machine.Name)
		t.addFinding(about, reasons, "would replace the Machine because it is out of date. Newer releases of cluster-api-k3s would also replace it")
	}
}

// findUnsafeUpgrade adds a finding if spec.version requests an upgrade that is unsafe for etcd. The operator would block that
// upgrade.
func (s *clusterScope) findUnsafeUpgrade(machines []clusterv1.Machine, result *clusterTakeover) {
	if k3s.UsesDatastore(&s.kThrees().Spec.KThreesConfigSpec) {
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
	if from, through := k3s.UpgradeThrough(running, s.kThrees().Spec.Version); through != "" {
		result.addFinding("KThreesControlPlane "+s.kThrees().Name,
			fmt.Sprintf("upgrading directly from %s to %s is unsafe for etcd", from, s.kThrees().Spec.Version),
			"would not add or replace servers until you set spec.version to "+through)
	}
}

func (t *clusterTakeover) addFinding(about, problem, action string) {
	t.Findings = append(t.Findings, finding{About: about, Problem: problem, Action: action})
}

// findWrongSecrets compares the token Secret and the etcd CA Secret with the values that the servers use, and adds each mismatch
// to result.Findings. If one of these Secrets is missing, cluster-api-k3s recreates it with a newly generated value, while the
// running servers keep the original value.
func (s *clusterScope) findWrongSecrets(ctx context.Context, result *clusterTakeover, now time.Time) {
	used, etcdCA, err := s.usedByServers(ctx, now)
	if err != nil {
		result.addFinding("Secrets", "cannot compare the Secrets with the servers: "+err.Error(), "would verify the token and CA Secrets against the servers before using them to bootstrap a machine")
		return
	}
	key := client.ObjectKeyFromObject(s.cluster)
	if stored, err := token.Stored(ctx, s.client, key); err != nil || stored.Server != used.Server {
		result.addFinding("Secret "+token.SecretName(s.cluster.Name), "the Secret does not contain the token that the servers use", "would copy the token from the servers into the Secret")
	}
	stored, err := certs.LookupPair(ctx, s.client, key, certs.EtcdCA)
	if fingerprint, _ := certs.Fingerprint(stored.Cert); err != nil || fingerprint != etcdCA {
		result.addFinding("Secret "+certs.EtcdCA.SecretName(s.cluster.Name), "the Secret does not contain the CA that the servers use", "would copy the etcd CA from the servers into the Secret")
	}
}

// usedByServers returns the join token and the etcd CA fingerprint that the running servers use. It reads them from the bootstrap
// data that K3s sends to joining servers, over a connection that is verified with the cluster's CA Secret.
func (s *clusterScope) usedByServers(ctx context.Context, now time.Time) (*token.Token, string, error) {
	servers, err := s.supervisor(ctx, now)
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
