package agent

import (
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"
)

// writeKubeconfigs writes the kubeconfigs of the node's components. They name the local port, which leads to the servers.
func (a *Agent) writeKubeconfigs() error {
	for name, certificate := range map[string]string{
		"kubelet": "client-kubelet", "kubeproxy": "client-kube-proxy", "k3scontroller": "client-k3s-controller",
	} {
		err := clientcmd.WriteToFile(clientcmdapi.Config{
			Clusters: map[string]*clientcmdapi.Cluster{"local": {Server: a.supervisor, CertificateAuthority: a.path("server-ca.crt")}},
			AuthInfos: map[string]*clientcmdapi.AuthInfo{
				"user": {ClientCertificate: a.path(certificate + ".crt"), ClientKey: a.path(certificate + ".key")},
			},
			Contexts:       map[string]*clientcmdapi.Context{"Default": {Cluster: "local", AuthInfo: "user", Namespace: "default"}},
			CurrentContext: "Default",
		}, a.path(name+".kubeconfig"))
		if err != nil {
			return err
		}
	}
	return nil
}
