package certs

import (
	"context"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// NewKubeconfigReader wraps reader so that Get returns a [*refusal.Error] for a kubeconfig Secret that refers to local files or
// credential plugins. All code that connects to a workload cluster must read the kubeconfig through this reader.
func NewKubeconfigReader(reader client.Reader) client.Reader { return kubeconfigReader{reader} }

type kubeconfigReader struct{ client.Reader }

// Get reads an object. For a Secret, it also checks that the kubeconfig is safe to use.
func (r kubeconfigReader) Get(ctx context.Context, key client.ObjectKey, obj client.Object, opts ...client.GetOption) error {
	if err := r.Reader.Get(ctx, key, obj, opts...); err != nil {
		return err
	}
	if secret, ok := obj.(*corev1.Secret); ok {
		return checkKubeconfig(secret)
	}
	return nil
}

// checkKubeconfig returns a [*refusal.Error] if the kubeconfig in a Secret refers to local files or credential plugins.
func checkKubeconfig(secret *corev1.Secret) error {
	config, err := clientcmd.Load(secret.Data[kubeconfigKey])
	if err != nil {
		return nil // An unparsable kubeconfig is harmless, because no client can use it.
	}
	if field := localReference(config); field != "" {
		return refusal.New(controlplanev1.KubeconfigInvalidReason,
			"The kubeconfig in Secret %s is not used, because its field %s could read a file or run a command in the operator's Pod. "+
				"Embed the credentials instead: certificate-authority-data, plus either token or client-certificate-data and client-key-data",
			secret.Name, field)
	}
	return nil
}

// checkSuppliedKubeconfig validates a user-supplied kubeconfig in a Secret that has the Cluster API type.
func checkSuppliedKubeconfig(secret *corev1.Secret) error {
	if _, err := clientcmd.Load(secret.Data[kubeconfigKey]); err != nil {
		return refusal.New(controlplanev1.ForeignSecretReason,
			"Secret %s has no valid kubeconfig in data.%s. The operator did not create this Secret and will not overwrite its data. "+
				"Either store a valid kubeconfig there, or back up and delete the Secret so that the operator generates a kubeconfig. "+
				"To manage the Secret yourself and skip this check, recreate it with a type other than %s",
			secret.Name, kubeconfigKey, clusterv1.ClusterSecretType)
	}
	return checkKubeconfig(secret)
}

// localReference returns the first kubeconfig field that refers to a local file or a credential plugin, or "". Such fields are
// resolved in the operator's Pod, so a user who can write the Secret could make the operator send its ServiceAccount token to
// any server.
func localReference(config *clientcmdapi.Config) string {
	for _, name := range slices.Sorted(maps.Keys(config.Clusters)) {
		if config.Clusters[name].CertificateAuthority != "" {
			return "certificate-authority"
		}
	}
	for _, name := range slices.Sorted(maps.Keys(config.AuthInfos)) {
		switch user := config.AuthInfos[name]; {
		case user.TokenFile != "":
			return "tokenFile"
		case user.ClientCertificate != "":
			return "client-certificate"
		case user.ClientKey != "":
			return "client-key"
		case user.Exec != nil:
			return "exec"
		case user.AuthProvider != nil:
			return "auth-provider"
		}
	}
	return ""
}
