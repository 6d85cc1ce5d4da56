//go:build linux

package environment

import (
	"context"
	"crypto/x509/pkix"
	"fmt"
	"net"
	"os/exec"
	"path/filepath"

	"github.com/capk3s/capk3s/test/programs"
)

// MariaDBBinary is the server in Debian's package mariadb-server.
const MariaDBBinary = "mariadbd"

// Datastore is a database on the environment's bridge that accepts only TLS connections.
type Datastore struct {
	// Endpoint is the connection string for K3s, with any password.
	Endpoint string

	// TLSFiles are the keys of the Secret that datastore.tlsSecret names.
	TLSFiles map[string][]byte
}

// StartMariaDB runs a MariaDB until ctx ends. Its user has a password, and permissions only for one database.
func (e *Engine) StartMariaDB(ctx context.Context) (Datastore, error) {
	path, err := exec.LookPath(MariaDBBinary)
	if err != nil {
		return Datastore{}, err
	}
	dir, ca, err := e.prepareDatastore("mariadb")
	if err != nil {
		return Datastore{}, err
	}
	common := []string{"--no-defaults", "--user=root", "--datadir=" + dir + "/data"}
	if out, err := exec.CommandContext(ctx, "mariadb-install-db", append(common, "--skip-test-db")...).CombinedOutput(); err != nil {
		return Datastore{}, fmt.Errorf("initializing MariaDB: %w: %s", err, out)
	}
	const user = "CREATE DATABASE k3s;\nGRANT ALL ON k3s.* TO k3s IDENTIFIED BY 's3cr3t-of-db' REQUIRE SSL;\n"
	if err := writeFiles(dir, map[string][]byte{"init.sql": []byte(user)}); err != nil {
		return Datastore{}, err
	}
	host := Subnet.Addr().Next().String()
	address := net.JoinHostPort(host, "3306")
	store := Datastore{Endpoint: "mysql://k3s:s3cr3t-of-db@tcp(" + address + ")/k3s", TLSFiles: map[string][]byte{"ca.crt": ca.pem}}
	return store, e.runDatastore(ctx, "mariadb", path, address, append(common,
		"--bind-address="+host, "--socket="+dir+"/socket", "--pid-file="+dir+"/pid", "--init-file="+dir+"/init.sql", "--skip-name-resolve",
		"--ssl-cert="+dir+"/tls.crt", "--ssl-key="+dir+"/tls.key", "--innodb-flush-log-at-trx-commit=0"))
}

// StartExternalEtcd runs an etcd until ctx ends. It requires a client certificate.
func (e *Engine) StartExternalEtcd(ctx context.Context) (Datastore, error) {
	path, err := programs.Find("etcd")
	if err != nil {
		return Datastore{}, err
	}
	dir, ca, err := e.prepareDatastore("external-etcd")
	if err != nil {
		return Datastore{}, err
	}
	certificate, key, err := ca.issue(pkix.Name{CommonName: "k3s"})
	if err != nil {
		return Datastore{}, err
	}
	address := net.JoinHostPort(Subnet.Addr().Next().String(), "2379")
	store := Datastore{Endpoint: "https://" + address, TLSFiles: map[string][]byte{"ca.crt": ca.pem, "tls.crt": certificate, "tls.key": key}}
	return store, e.runDatastore(ctx, "external-etcd", path, address, []string{
		"--data-dir=" + dir + "/data", "--log-level=warn", "--unsafe-no-fsync",
		"--listen-client-urls=" + store.Endpoint, "--advertise-client-urls=" + store.Endpoint, "--enable-grpc-gateway=false",
		"--cert-file=" + dir + "/tls.crt", "--key-file=" + dir + "/tls.key", "--client-cert-auth", "--trusted-ca-file=" + dir + "/ca.crt",
	})
}

// prepareDatastore returns a directory with ca.crt, and with a serving certificate in tls.crt and tls.key.
func (e *Engine) prepareDatastore(name string) (string, *authority, error) {
	ca, err := newAuthority()
	if err != nil {
		return "", nil, err
	}
	dir := filepath.Join(e.data, name)
	if err := ca.writeServing(dir, name, Subnet.Addr().Next().AsSlice()); err != nil {
		return "", nil, err
	}
	return dir, ca, writeFiles(dir, map[string][]byte{"ca.crt": ca.pem})
}

func (e *Engine) runDatastore(ctx context.Context, name, path, address string, args []string) error {
	process := &Process{Name: name, LogPath: filepath.Join(e.env.LogDir, name+".log"), path: path, args: args, ready: listensOn(address)}
	context.AfterFunc(ctx, process.Stop)
	return process.launch(ctx)
}
