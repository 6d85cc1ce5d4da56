package apiserver

import (
	"cmp"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"strconv"

	"github.com/capk3s/capk3s/test/k3s/internal/config"
	"github.com/capk3s/capk3s/test/k3s/internal/pki"
)

// egressConfig sends kube-apiserver's connections to kubelets, Pods and Services to the supervisor, as CONNECT requests.
// It follows genEgressSelectorConfig in K3s' pkg/daemons/control/deps/deps.go.
const egressConfig = `apiVersion: apiserver.k8s.io/v1beta1
kind: EgressSelectorConfiguration
egressSelections:
- name: cluster
  connection:
    proxyProtocol: HTTPConnect
    transport:
      tcp:
        url: %q
        tlsConfig: {caBundle: %q, clientCert: %q, clientKey: %q}
`

func egressConfigFile(cfg *config.Config) string {
	return filepath.Join(cfg.ServerDir(), "etc", "egress-selector-config.yaml")
}

func writeEgressConfig(cfg *config.Config, files pki.Files) error {
	control := &cfg.Server.Control
	supervisor := "https://" + net.JoinHostPort(cmp.Or(control.BindAddress, "127.0.0.1"), strconv.Itoa(control.SupervisorPort))
	cert, key := files.Leaf("client-supervisor")
	path := egressConfigFile(cfg)
	if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
		return err
	}
	return os.WriteFile(path, fmt.Appendf(nil, egressConfig, supervisor, files.ServerCA, cert, key), 0o600)
}
