//go:build linux

package environment

import (
	"context"
	"crypto/x509/pkix"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"strconv"

	"github.com/capk3s/capk3s/test/programs"
)

// S3Bucket is the bucket that each object store has.
const S3Bucket = "snapshots"

// S3 is an object store that machines and pods can reach. What it has is in
// memory: it is gone after Stop and Kill, but not after SIGSTOP and SIGCONT.
type S3 struct {
	*Process
	// Endpoint is its address and port.
	Endpoint string
	// AccessKey and SecretKey are those of its only user.
	AccessKey, SecretKey string
	// CA is the private CA of its certificate, in PEM; empty if it speaks plain HTTP.
	CA []byte

	credentials string
}

// StartS3 starts an object store on a port of the environment's bridge.
func (w *Env) StartS3(ctx context.Context, port int, secure bool) (*S3, error) {
	path, err := programs.Find("s3-server")
	if err != nil {
		return nil, err
	}
	name := "s3-" + strconv.Itoa(port)
	dir := filepath.Join(w.Dir, name)
	address := Subnet.Addr().Next().String()
	store := &S3{Endpoint: net.JoinHostPort(address, strconv.Itoa(port)), credentials: filepath.Join(dir, "credentials")}
	files := map[string][]byte{}
	args := []string{"--listen=" + store.Endpoint, "--buckets=" + S3Bucket, "--credentials=" + store.credentials}
	if secure {
		ca, err := newAuthority()
		if err != nil {
			return nil, err
		}
		store.CA = ca.pem
		if files["tls.crt"], files["tls.key"], err = ca.issue(pkix.Name{CommonName: name}, net.ParseIP(address)); err != nil {
			return nil, err
		}
		args = append(args, "--tls-cert-file="+filepath.Join(dir, "tls.crt"), "--tls-private-key-file="+filepath.Join(dir, "tls.key"))
	}
	if err := writeFiles(dir, files); err != nil {
		return nil, err
	}
	if err := store.SetKeys("first-access", "first-secret"); err != nil {
		return nil, err
	}
	store.Process = &Process{
		Name: name, LogPath: filepath.Join(w.LogDir, name+".log"), path: path, args: args,
		ready: listensOn(store.Endpoint),
	}
	return store, store.launch(ctx)
}

// SetKeys replaces the user at once; the old keys are refused from then on.
func (s *S3) SetKeys(access, secret string) error {
	if err := os.WriteFile(s.credentials, []byte(access+":"+secret+"\n"), 0o600); err != nil {
		return fmt.Errorf("writing the keys of %s: %w", s.credentials, err)
	}
	s.AccessKey, s.SecretKey = access, secret
	return nil
}
