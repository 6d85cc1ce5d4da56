package target

import (
	"context"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/internal/existinghosts"
	"github.com/capk3s/capk3s/plugin/internal/output"
)

// SSHKeySecretName returns the name of the Secret in which "up" stores a cluster's own SSH key.
func SSHKeySecretName(cluster string) string { return existinghosts.KeySecretName(cluster) }

// ManagesItself reports whether the workload cluster is the management cluster. It returns false if it cannot tell, for example if the
// user may not read Namespaces, so use it only for advice.
func (s *Scope) ManagesItself(ctx context.Context) bool {
	managesItself, _ := s.isManagementCluster(ctx)
	return managesItself
}

func (s *Scope) isManagementCluster(ctx context.Context) (bool, error) {
	record, _ := s.ControlPlane.Record() // An invalid record is nil.
	if record == nil || record.ClusterUID == "" {
		return false, nil
	}
	system := &corev1.Namespace{}
	err := s.Client.Read(ctx, "Namespace", client.ObjectKey{Name: metav1.NamespaceSystem}, system)
	return err == nil && system.UID == record.ClusterUID, err
}

// BackupCommand returns the command that creates a new backup of the cluster, for the end of a message, and the result of
// [Scope.ManagesItself]. Call it before an operation, which can interrupt the API of a cluster that manages itself.
func (s *Scope) BackupCommand(ctx context.Context) (command string, managesItself bool) {
	managesItself = s.ManagesItself(ctx)
	if managesItself && s.hasSSHKeyFromUp(ctx) {
		// "up" takes the kubeconfig and the namespace from its files.
		return output.ShellWords("clusterctl", "k3s", "up", s.Cluster.Name) + " (in the directory with the cluster's files)", true
	}
	return s.Command("backup"), managesItself
}

func (s *Scope) hasSSHKeyFromUp(ctx context.Context) bool {
	secret := &metav1.PartialObjectMetadata{APIVersion: "v1", Kind: "Secret"}
	return s.Client.Get(ctx, client.ObjectKey{Namespace: s.Cluster.Namespace, Name: SSHKeySecretName(s.Cluster.Name)}, secret) == nil
}
