// Package status implements "status".
package status

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/spf13/cobra"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/localvolume"
	"github.com/capk3s/capk3s/internal/spec/encryption"
	"github.com/capk3s/capk3s/plugin/internal/cli"
	"github.com/capk3s/capk3s/plugin/internal/output"
	"github.com/capk3s/capk3s/plugin/internal/target"
)

const unencryptedWarning = "This cluster manages itself and does not encrypt Secrets, so its snapshots are as secret as its keys. To enable encryption, see " +
	"https://github.com/capk3s/capk3s/blob/main/docs/SECURITY.md#encrypt-the-secrets-of-an-existing-cluster"

// status is the result of "status": a summary of a control plane.
type status struct {
	Namespace    string             `json:"namespace"`
	Cluster      string             `json:"cluster"`
	ControlPlane string             `json:"controlPlane"`
	Version      string             `json:"version"`
	Paused       bool               `json:"paused"`
	Deleting     bool               `json:"deleting"`
	Replicas     target.Replicas    `json:"replicas"`
	Servers      []server           `json:"servers"`
	Etcd         etcd               `json:"etcd"`
	Secrets      []secretStatus     `json:"secrets"`
	Conditions   []metav1.Condition `json:"conditions"`

	// Kind is the kind of the control plane.
	Kind string `json:"kind"`

	// Hosted is set only for a hosted control plane. Servers is then empty, and Etcd has no members.
	Hosted *hostedStatus `json:"hosted,omitempty"`

	// Workers has the cluster's other Machines. It is omitted if there are none.
	Workers []worker `json:"workers,omitempty"`

	// Hosts has the existing hosts of the cluster's Machines, and the unclaimed hosts of its pools. It is omitted for other providers.
	Hosts []host `json:"hosts,omitempty"`

	// Backup is omitted while the cluster is being created.
	Backup *backupStatus `json:"backup,omitempty"`

	// Volumes is omitted if each local volume has its Node and no host keeps a directory, or if the control plane is not available.
	Volumes volumes `json:"volumes,omitzero"`

	// RolloutStopped says why an in-place rollout needs the user's attention. It is omitted otherwise.
	RolloutStopped string `json:"rolloutStopped,omitempty"`

	// ProviderProblem says why the status may be outdated. It is omitted if the providers are running, or cannot be checked.
	ProviderProblem string `json:"providerProblem,omitempty"`

	// Warnings lists the risks that no condition reports, beginning with ProviderProblem. It is omitted if there are none.
	Warnings []string `json:"warnings,omitempty"`

	// Token is the control plane's status.token: the creation time of the join tokens, and their running or most recent rotation.
	Token controlplanev1.TokenStatus `json:"token,omitzero"`

	// RotateTokensAfter is the time of a token rotation that is scheduled for the future. It is omitted if there is none.
	RotateTokensAfter metav1.Time `json:"rotateTokensAfter,omitzero"`

	now time.Time
}

// server summarizes a control plane Machine. The status of a condition that the Machine lacks is Unknown.
type server struct {
	Machine string `json:"machine"`
	Node    string `json:"node,omitempty"`

	// Version is the Node's kubelet version, or empty if the Machine has no Node yet.
	Version  string                 `json:"version,omitempty"`
	Ready    metav1.ConditionStatus `json:"ready"`
	UpToDate metav1.ConditionStatus `json:"upToDate"`
	Deleting bool                   `json:"deleting"`

	// The etcd member fields are empty if the cluster uses an external datastore.
	Member        string                 `json:"etcdMember,omitempty"`
	MemberHealthy metav1.ConditionStatus `json:"etcdMemberHealthy,omitempty"`
	MemberMessage string                 `json:"etcdMemberMessage,omitempty"`
}

// etcd summarizes the health of the embedded etcd cluster.
type etcd struct {
	External bool                   `json:"externalDatastore"`
	Healthy  metav1.ConditionStatus `json:"healthy"`
	Message  string                 `json:"message,omitempty"`

	// Members is the number of servers that have a known etcd member name.
	Members        int `json:"members"`
	HealthyMembers int `json:"healthyMembers"`

	// Database is omitted until a server has an etcd member.
	Database *database `json:"database,omitempty"`
}

// Command returns the command "status".
func Command(c *cli.Env) *cobra.Command {
	cmd := c.ControlPlaneCommand("status", "Show the nodes, etcd, the last backup and the Secrets",
		`Show the servers and their etcd members, the age of the join tokens and their rotation, the token and certificate Secrets,
and the conditions of the control plane. For each Secret, the command prints the controlling owner and the expiry date, but
never the data.

The line "Recoverable" says whether the last backup has the current token and certificate authorities, and whether a snapshot is
off the servers (in JSON: "backup"). It relies on the record that "backup" and "up" write, and does not check that the files
still exist. Backups by other tools are not recorded.

Workers are counted, and listed if they are not ready (in JSON, all are under "workers"). On existing hosts, the command also
lists the cluster's hosts and spares (in JSON: "hosts"). A host is ready only if its Machine is.

While the control plane is available, the command names each claim whose local volume has no Node, with the next step, and the
directories that hosts have kept through a restore and that no volume uses (in JSON: "volumes").

If Cluster API or a K3s provider is not running, the servers' health and the conditions may be outdated. The first line is
then a warning with the cause (in JSON: "providerProblem"), and the exit code is still 0.

The leader, size, quota and alarms of etcd are read from its members (in JSON: "etcd.database"). That needs the CA Secrets and a
route to the control plane endpoint. Without them, the command prints the cause and still shows everything else.

If an in-place rollout has stopped, the reason is printed above the tables (in JSON: "rolloutStopped"). So is a warning
if the cluster manages itself and does not encrypt Secrets, because its snapshots then contain its keys, if new workers would
get the server token, or if the providers need cert-manager and it is missing (in JSON: "warnings").

For a hosted control plane, the command shows the datastore and the Pods instead of Machines and etcd (in JSON: "hosted"). It
also reports lost data, and a control plane that the operator does not reconcile.

With -o json, the Secrets are listed under "secrets".`,
		func(ctx context.Context, s *target.Scope) error { return c.Report(readStatus(ctx, s, c.Now())) })
	cmd.Example = `  clusterctl k3s status my-cluster -n my-namespace
  clusterctl k3s status kthreescontrolplane/my-cluster-control-plane -o json`
	return cmd
}

func readStatus(ctx context.Context, s *target.Scope, now time.Time) (*status, error) {
	secrets, err := readSecrets(ctx, s)
	if err != nil {
		return nil, err
	}
	cp := s.Fields()
	result := &status{
		Namespace: s.Cluster.Namespace, Cluster: s.Cluster.Name, Kind: cp.Kind.Name, ControlPlane: cp.Meta.Name, Version: *cp.Version,
		Paused: annotations.IsPaused(s.Cluster, cp.Object), Deleting: !cp.Meta.DeletionTimestamp.IsZero(),
		Replicas: cp.Replicas, Secrets: secrets, Conditions: append([]metav1.Condition{}, cp.Object.GetConditions()...),
		RolloutStopped: target.DescribeCondition(s.StoppedRollout()), now: now,
		ProviderProblem: s.Client.ProviderProblem(ctx, s.Cluster),
	}
	machines, pods, err := s.Servers(ctx)
	if err != nil {
		return nil, err
	}
	// A retired server has left etcd. The condition WaitingForConsent names it.
	machines = slices.DeleteFunc(machines, func(machine clusterv1.Machine) bool { return localvolume.IsRetired(&machine) })
	result.Servers, result.Hosted = serversOf(machines, cp.ExternalDatastore), hostedStatusOf(cp, pods)
	result.Etcd, result.Token = etcdOf(cp.Object, result.Servers, cp.ExternalDatastore), cp.Token
	if result.Etcd.Members > 0 && s.Cluster.Spec.ControlPlaneEndpoint.IsValid() {
		result.Etcd.Database = readDatabase(ctx, s, now)
	}
	if !conditions.IsFalse(cp.Object, controlplanev1.InitializedCondition) {
		result.Backup = readBackup(ctx, s)
	}
	if conditions.IsTrue(cp.Object, controlplanev1.AvailableCondition) {
		result.Volumes = readVolumes(ctx, s)
	}
	if cp.RotateTokensAfter.After(now) {
		result.RotateTokensAfter = cp.RotateTokensAfter
	}
	if result.ProviderProblem != "" {
		result.Warnings = append(result.Warnings, result.ProviderProblem)
	}
	result.Warnings = append(result.Warnings, serverTokenWarnings(ctx, s)...)
	if lacksCertManager(ctx, s.Client) {
		result.Warnings = append(result.Warnings, certManagerWarning)
	}
	if !encryption.Enabled(s.ControlPlane.ServerSpec()) && s.ManagesItself(ctx) {
		result.Warnings = append(result.Warnings, unencryptedWarning)
	}
	// Permissions that were granted for an earlier release may not include these objects.
	if err := result.readNodes(ctx, s); err != nil && !target.LacksPermission(err) {
		result.Warnings = append(result.Warnings, "The workers or the hosts are not shown: "+output.OneLine(err.Error()))
	}
	return result, nil
}

// readNodes adds the workers and the existing hosts.
func (s *status) readNodes(ctx context.Context, scope *target.Scope) error {
	machines, err := scope.Machines(ctx, &client.ListOptions{})
	if err != nil {
		return err
	}
	s.Workers = workersOf(machines)
	s.Hosts, err = readHosts(ctx, scope, machines, s.ProviderProblem != "")
	return err
}

// serversOf summarizes the control plane Machines, oldest first.
func serversOf(machines []clusterv1.Machine, external bool) []server {
	slices.SortFunc(machines, func(a, b clusterv1.Machine) int {
		return cmp.Or(a.CreationTimestamp.Compare(b.CreationTimestamp.Time), cmp.Compare(a.Name, b.Name))
	})
	servers := make([]server, 0, len(machines))
	for i := range machines {
		machine := &machines[i]
		s := server{
			Machine: machine.Name, Node: machine.Status.NodeRef.Name, Deleting: !machine.DeletionTimestamp.IsZero(),
			Ready:    statusOf(machine, clusterv1.ReadyCondition),
			UpToDate: statusOf(machine, controlplanev1.MachineUpToDateCondition),
		}
		if machine.Status.NodeInfo != nil {
			s.Version = machine.Status.NodeInfo.KubeletVersion
		}
		if !external {
			s.Member = machine.Annotations[controlplanev1.EtcdMemberAnnotation]
			s.MemberHealthy = statusOf(machine, controlplanev1.MachineEtcdMemberHealthyCondition)
			s.MemberMessage = conditions.GetMessage(machine, controlplanev1.MachineEtcdMemberHealthyCondition)
		}
		servers = append(servers, s)
	}
	return servers
}

func etcdOf(controlPlane conditions.Getter, servers []server, external bool) etcd {
	e := etcd{
		External: external,
		Healthy:  statusOf(controlPlane, controlplanev1.EtcdClusterHealthyCondition),
		Message:  conditions.GetMessage(controlPlane, controlplanev1.EtcdClusterHealthyCondition),
	}
	for _, s := range servers {
		if s.Member != "" {
			e.Members++
		}
		if s.MemberHealthy == metav1.ConditionTrue {
			e.HealthyMembers++
		}
	}
	return e
}

func statusOf(obj conditions.Getter, conditionType string) metav1.ConditionStatus {
	if condition := conditions.Get(obj, conditionType); condition != nil {
		return condition.Status
	}
	return metav1.ConditionUnknown
}
