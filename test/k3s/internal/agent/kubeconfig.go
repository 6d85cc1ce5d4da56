package agent

import "github.com/capk3s/capk3s/test/k3s/internal/pki"

// writeKubeconfigs writes the kubeconfigs of the node's components. They name the local port, which leads to the servers.
func (a *Agent) writeKubeconfigs() error {
	for name, certificate := range map[string]string{
		"kubelet": "client-kubelet", "kubeproxy": "client-kube-proxy", "k3scontroller": "client-k3s-controller",
	} {
		err := pki.WriteKubeconfig(a.path(name+".kubeconfig"), a.supervisor, a.path("server-ca.crt"), a.path(certificate+".crt"), a.path(certificate+".key"))
		if err != nil {
			return err
		}
	}
	return nil
}
