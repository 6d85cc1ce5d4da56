//go:build linux

package environment

import (
	"crypto/tls"
	"fmt"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"syscall"
)

// releaseHosts are where clusterctl finds the files of releases, and which versions there are. It asks GitHub's API for what it
// doesn't find, and would wait for an answer.
var releaseHosts = []string{"github.com", "proxy.golang.org", "api.github.com"}

// ServeReleases stands in for GitHub: what is in the folder as OWNER/REPOSITORY/VERSION/FILE are the releases of the
// github.com that the environment has. It returns the variables by which programs trust it, for a shell. To be called
// once; it ends with the program.
func (w *Env) ServeReleases(folder string) (variables string, err error) {
	ca, err := newAuthority()
	if err != nil {
		return "", err
	}
	var certificates []tls.Certificate
	for _, host := range releaseHosts {
		pair, err := ca.servingPair(host, net.IPv4(127, 0, 0, 1))
		if err != nil {
			return "", err
		}
		certificates = append(certificates, pair)
	}
	dir := filepath.Join(w.Dir, "github")
	if err := writeFiles(dir, map[string][]byte{
		"ca.crt": ca.pem,
		"hosts":  []byte("127.0.0.1 localhost " + strings.Join(releaseHosts, " ") + "\n"),
	}); err != nil {
		return "", err
	}
	if err := syscall.Mount(filepath.Join(dir, "hosts"), "/etc/hosts", "", syscall.MS_BIND, ""); err != nil {
		return "", fmt.Errorf("naming the environment's GitHub: %w", err)
	}
	listener, err := tls.Listen("tcp", "127.0.0.1:443", &tls.Config{Certificates: certificates})
	if err != nil {
		return "", fmt.Errorf("starting the environment's GitHub: %w", err)
	}
	go func() { _ = http.Serve(listener, releasesHandler(folder)) }() // never returns
	trusted := filepath.Join(dir, "ca.crt")
	return "SSL_CERT_FILE=" + trusted + " CURL_CA_BUNDLE=" + trusted + " GOPROXY=https://proxy.golang.org", nil
}

func releasesHandler(folder string) http.Handler {
	mux := http.NewServeMux()
	mux.HandleFunc("GET /{owner}/{repository}/releases/download/{version}/{file}", func(w http.ResponseWriter, r *http.Request) {
		http.ServeFile(w, r, filepath.Join(folder, r.PathValue("owner"), r.PathValue("repository"), r.PathValue("version"), r.PathValue("file")))
	})
	mux.HandleFunc("GET /github.com/{owner}/{repository}/@v/list", func(w http.ResponseWriter, r *http.Request) {
		versions, err := os.ReadDir(filepath.Join(folder, r.PathValue("owner"), r.PathValue("repository")))
		if err != nil {
			http.NotFound(w, r)
			return
		}
		for _, version := range versions {
			fmt.Fprintln(w, version.Name())
		}
	})
	return mux
}
