package files

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"

	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/plugin/internal/output"
)

// A command with only a public key cannot read the backups. It uses the unencrypted files of the directory instead.

// finishedFile has the name of the newest backup that was written of the running cluster.
func (d *Directory) finishedFile() string { return filepath.Join(d.Path, "."+d.Name+".finished") }

// MarkFinished records that a backup is not that of an unfinished creation or recovery.
func (d *Directory) MarkFinished(backup string) error {
	if err := output.ReplaceFile(d.finishedFile(), []byte(filepath.Base(backup))); err != nil {
		return fmt.Errorf("writing %s: %w", d.finishedFile(), err)
	}
	return nil
}

// PossiblyUnfinished returns the newest backup if it may be the state of an unfinished creation or recovery, and otherwise "". A newer
// backup would hide that state.
func (d *Directory) PossiblyUnfinished() (string, error) {
	newest, err := d.NewestBackup()
	if err != nil || newest == "" || Exists(SnapshotBeside(newest)) {
		return "", err
	}
	finished, _ := os.ReadFile(d.finishedFile()) // Without the file, no backup is known to be finished.
	// The user may have moved the later backups away.
	if filepath.Base(newest) <= string(finished) {
		return "", nil
	}
	return newest, nil
}

// AuthorizedHosts returns a blueprint that has only the hosts in NAME.authorizations and their host keys, for a route to the API. Each
// host counts as a server, because a worker can forward a connection too.
func (d *Directory) AuthorizedHosts() *Blueprint {
	b := &Blueprint{Cluster: &clusterv1.Cluster{Name: d.Name}, serverTemplate: &infrav1.KThreesSSHMachineTemplate{}}
	a := &Authorizations{File: d.authorizationsFile()}
	_ = a.read() // LoadAuthorizations reports the error.
	// The entries of earlier clusters come first.
	for _, entry := range slices.Backward(a.others) {
		if entry.State != authorized || Named(b.Hosts, entry.Host) != nil {
			continue
		}
		host := &infrav1.KThreesSSHHost{Name: entry.Host, Spec: entry.Spec()}
		host.Spec.SecretName = entry.Host
		b.Hosts = append(b.Hosts, host)
		b.Secrets = append(b.Secrets, &corev1.Secret{Name: entry.Host, Data: map[string][]byte{infrav1.KnownHostsKey: []byte(entry.KnownHosts)}})
	}
	return b
}
