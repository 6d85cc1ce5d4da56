//go:build linux

package environment

import (
	"crypto/tls"
	"fmt"
	"net"
	"net/http"

	"github.com/capk3s/capk3s/test/sandbox/guest"
)

// The hosts from which a node downloads the install script and K3s.
const (
	installScriptHost = "get.k3s.io"
	binariesHost      = "github.com"
)

// registryHosts all serve the same images.
var registryHosts = []string{"registry-1.docker.io", "quay.io", "gcr.io", "registry.k8s.io"}

// downloadHosts resolve to the bridge in every node container. A missing image is then reported at once; a pull that hangs would
// delay a drain.
var downloadHosts = append([]string{installScriptHost, binariesHost}, registryHosts...)

// serveDownloads serves the downloadHosts on the bridge until the process ends, and returns the server's CA. If k3s is nil, it serves
// only the emulator's install script.
func serveDownloads(k3s *K3sReleases) (ca []byte, err error) {
	mux := http.NewServeMux()
	if k3s == nil {
		mux.HandleFunc("GET "+installScriptHost+"/{$}", func(w http.ResponseWriter, _ *http.Request) { _, _ = w.Write(guest.Script) })
	} else if err := k3s.serve(mux); err != nil {
		return nil, err
	}
	authority, err := newAuthority()
	if err != nil {
		return nil, err
	}
	gateway, config := Subnet.Addr().Next(), &tls.Config{}
	for _, host := range downloadHosts {
		pair, err := authority.servingPair(host, gateway.AsSlice())
		if err != nil {
			return nil, err
		}
		config.Certificates = append(config.Certificates, pair)
	}
	listener, err := tls.Listen("tcp", net.JoinHostPort(gateway.String(), "443"), config)
	if err != nil {
		return nil, fmt.Errorf("serving the nodes' downloads: %w", err)
	}
	go func() { _ = http.Serve(listener, mux) }()
	return authority.pem, nil
}
