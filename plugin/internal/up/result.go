package up

import (
	"bufio"
	"fmt"
	"io"
	"strings"

	"github.com/capk3s/capk3s/plugin/internal/command/backup"
	"github.com/capk3s/capk3s/plugin/internal/output"
	"github.com/capk3s/capk3s/plugin/internal/up/access"
	"github.com/capk3s/capk3s/plugin/internal/up/recovery"
)

// result is the output of "up".
type result struct {
	Namespace  string `json:"namespace"`
	Cluster    string `json:"cluster"`
	Kubeconfig string `json:"kubeconfig"`
	Backup     string `json:"backup"`

	backup.Data

	// SnapshotsInBucket is false if the scheduled etcd snapshots stay on the servers.
	SnapshotsInBucket bool `json:"snapshotsInBucket"`

	// Access is nil if kubectl reaches the API with the kubeconfig alone.
	Access *access.APIAccess `json:"access,omitempty"`

	// Findings is empty unless the command has recovered the cluster.
	recovery.Findings

	// ready is false if the command has not waited for the cluster.
	ready bool
}

// Text implements [cli.TextPrinter].
func (r *result) Text(to io.Writer) error {
	w := bufio.NewWriter(to)
	switch {
	case len(r.Problems) > 0:
		fmt.Fprintf(w, "Cluster %s is recovered, but is NOT complete:\n- %s\n\n", r.Cluster, strings.Join(r.Problems, "\n- "))
	case r.ready:
		fmt.Fprintf(w, "Cluster %s is ready, and manages itself.\n\n", r.Cluster)
	}
	if len(r.KeptDirectories) > 0 {
		fmt.Fprintf(w, "These directories are kept:\n- %s\n\n", strings.Join(r.KeptDirectories, "\n- "))
	}
	if r.Snapshot != "" {
		fmt.Fprintf(w, "Keep these files and their passphrase or key outside the cluster. Together, they are enough to recover it:\n"+
			"  %s           the token and the CAs\n  %s  the cluster's data, without its volumes\n", r.Backup, r.Snapshot)
	} else {
		fmt.Fprintf(w, "Keep %s and its passphrase or key outside the cluster. It has the token and the CAs.\n", r.Backup)
	}
	if r.Note != "" {
		fmt.Fprintln(w, r.Note)
	}
	if !r.ready {
		return w.Flush()
	}
	fmt.Fprintf(w, "Keep %s private: it grants full access.\n", r.Kubeconfig)
	fmt.Fprintf(w, "The cluster's objects and keys are in the namespace %s. Do not install applications there.\n", r.Namespace)
	if r.SnapshotsInBucket {
		fmt.Fprintln(w, "Snapshots are uploaded to the bucket.")
	} else {
		fmt.Fprintf(w, "Snapshots stay on the servers, and are lost with them. To back up newer data, run: clusterctl k3s up %s\n", r.Cluster)
	}
	kubectl := "kubectl --kubeconfig " + output.ShellWords(r.Kubeconfig) + " get nodes"
	switch access := r.Access; {
	case access == nil:
		fmt.Fprintf(w, "\nNext, run: %s\n", kubectl)
	case access.Tunnel != "":
		const throughTunnel = "\nThe API is behind a jump host. In a second terminal, keep this command running: %s\nNext, run: %s %s\n"
		fmt.Fprintf(w, throughTunnel, access.Tunnel, access.Environment, kubectl)
	default:
		const withoutProxy = "\nThis computer reaches the API without HTTPS_PROXY, so kubectl needs the endpoint in NO_PROXY.\nNext, run: %s %s\n"
		fmt.Fprintf(w, withoutProxy, access.Environment, kubectl)
	}
	return w.Flush()
}
