package pki

import (
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"
)

// WriteKubeconfig writes the kubeconfig of a component. The CA, the certificate and the key are paths.
func WriteKubeconfig(path, url, ca, cert, key string) error {
	return clientcmd.WriteToFile(clientcmdapi.Config{
		Clusters:       map[string]*clientcmdapi.Cluster{"local": {Server: url, CertificateAuthority: ca}},
		AuthInfos:      map[string]*clientcmdapi.AuthInfo{"user": {ClientCertificate: cert, ClientKey: key}},
		Contexts:       map[string]*clientcmdapi.Context{"Default": {Cluster: "local", AuthInfo: "user", Namespace: "default"}},
		CurrentContext: "Default",
	}, path)
}
