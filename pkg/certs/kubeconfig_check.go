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

// NewKubeconfigReader returns a reader for Secrets with kubeconfigs, which gives a [*refusal.Error] in place of one that
// names files or programs. Whoever connects to a workload cluster reads its kubeconfig with it.
func NewKubeconfigReader(reader client.Reader) client.Reader { return kubeconfigReader{reader} }

type kubeconfigReader struct{ client.Reader }

// Get reads an object, and a Secret only if its kubeconfig may be used.
func (r kubeconfigReader) Get(ctx context.Context, key client.ObjectKey, obj client.Object, opts ...client.GetOption) error {
	if err := r.Reader.Get(ctx, key, obj, opts...); err != nil {
		return err
	}
	if secret, ok := obj.(*corev1.Secret); ok {
		return checkKubeconfig(secret)
	}
	return nil
}

// checkKubeconfig returns a [*refusal.Error] if the kubeconfig in a Secret names files or programs.
func checkKubeconfig(secret *corev1.Secret) error {
	config, err := clientcmd.Load(secret.Data[kubeconfigKey])
	if err != nil {
		return nil // Nobody can connect with it.
	}
	if field := localReference(config); field != "" {
		return refusal.New(controlplanev1.KubeconfigInvalidReason,
			"The kubeconfig in Secret %s is not used, because its field %s could read a file or run a command in the operator's Pod. "+
				"Embed the credentials instead: certificate-authority-data, plus either token or client-certificate-data and client-key-data",
			secret.Name, field)
	}
	return nil
}

// checkUsersKubeconfig checks one that the user gave Cluster API's type, and with it this control plane.
func checkUsersKubeconfig(secret *corev1.Secret) error {
	if _, err := clientcmd.Load(secret.Data[kubeconfigKey]); err != nil {
		return refusal.New(controlplanev1.ForeignSecretReason,
			"Secret %s has no valid kubeconfig in key %s, and was not created by this operator. Write a kubeconfig into that key, "+
				"or move the data to a Secret with a different name. The operator generates a kubeconfig if the Secret does not exist, "+
				"and does not manage the Secret if its type is not %s",
			secret.Name, kubeconfigKey, clusterv1.ClusterSecretType)
	}
	return checkKubeconfig(secret)
}

// localReference returns the first field of a kubeconfig that names a file or a program; empty if there is none. They
// are looked for where the kubeconfig is used: whoever may write a cluster's Secret could have the operator send its own
// ServiceAccount's token to a server of theirs.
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
