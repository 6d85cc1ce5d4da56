package certs

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"maps"
	"net/url"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/clustersecret"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/refusal"
)

const (
	kubeconfigKey = "value"

	// kubeconfigLifetime matches the Cluster API default. The certificate is renewed after half of this time.
	kubeconfigLifetime = 365 * 24 * time.Hour

	adminCommonName   = "kubernetes-admin"
	adminOrganization = "system:masters"
)

// KubeconfigInput holds the arguments of [ReconcileKubeconfig].
type KubeconfigInput struct {
	// Keeper reads and writes the kubeconfig Secret. Its Cluster provides the cluster name and the endpoint.
	clustersecret.Keeper

	// Certificates are the cluster's CAs. The kubeconfig trusts the server CA, and the client CA signs its certificate.
	Certificates *Set

	// HasEndpointName reports whether the servers' serving certificates are valid for the host of the control plane endpoint. It
	// returns an error if no server is reachable. It is called when the endpoint has changed, or when the kubeconfig of an
	// initialized cluster is recreated.
	HasEndpointName func(ctx context.Context) (bool, error)

	// Proxy becomes the kubeconfig's proxy-url. If it is nil, an earlier Proxy is removed, and a proxy-url that the user added is kept.
	Proxy *url.URL

	// ProxyErr is set if the cluster needs a proxy whose URL is unavailable. No kubeconfig is then created, an existing one keeps its
	// proxy, and ReconcileKubeconfig returns this error.
	ProxyErr error

	// Cache avoids checking an unchanged kubeconfig again. It is optional.
	Cache *Cache
}

// endpointRetry is the delay before an unreachable new endpoint is probed again.
const endpointRetry = 30 * time.Second

// KubeconfigSecretName returns the name of the Secret with a cluster's kubeconfig.
func KubeconfigSecretName(cluster string) string { return cluster + "-kubeconfig" }

// ReconcileKubeconfig manages the Secret <cluster>-kubeconfig that the Cluster API contract requires. It creates the Secret once
// the Cluster has an endpoint. It renews the kubeconfig after half a year, or when the endpoint, the proxy or a CA changes.
//
// A user-supplied kubeconfig is never changed. The metadata of a user-supplied Secret is updated only if the Secret's type is
// cluster.x-k8s.io/secret.
//
// A [*refusal.Error] explains why the kubeconfig cannot be used or renewed.
func ReconcileKubeconfig(ctx context.Context, in KubeconfigInput) error {
	k := kubeconfig{in}
	if err := k.EffectiveOwner().CheckControlPlaneRef(k.Cluster); err != nil {
		return err
	}
	if !in.Cluster.Spec.ControlPlaneEndpoint.IsValid() {
		return nil
	}
	secret, err := k.Keeper.Get(ctx, k.name())
	if apierrors.IsNotFound(err) {
		return k.create(ctx)
	}
	if err != nil {
		return err
	}
	keep := k.Keeper.EnsureMetadata
	renew := clustersecret.IsMarked(secret)
	if !clustersecret.Owned(secret) {
		if !k.EffectiveOwner().Controls(secret) {
			return cmp.Or(checkKubeconfig(secret), k.ProxyErr, k.checkSuppliedProxy(secret))
		}
		// The Secret is from cluster-api-k3s, which did not set the Cluster API type.
		keep = k.Keeper.Adopt
		renew = true
	}
	kept, err := keep(ctx, secret)
	if err != nil {
		return err
	}
	if !renew {
		return cmp.Or(checkSuppliedKubeconfig(kept), k.ProxyErr, k.checkSuppliedProxy(kept))
	}
	return cmp.Or(k.renew(ctx, kept), k.ProxyErr)
}

type kubeconfig struct{ KubeconfigInput }

func (k *kubeconfig) name() string { return KubeconfigSecretName(k.Cluster.Name) }

func (k *kubeconfig) create(ctx context.Context) error {
	if k.ProxyErr != nil {
		return k.ProxyErr
	}
	serverName := ""
	if k.Keeper.Initialized {
		// serverName probes the servers. If their certificates are not valid for the endpoint's host, the kubeconfig needs a
		// tls-server-name. If no server is reachable, create the kubeconfig without that field, so that the cluster always gets a
		// kubeconfig. The probe is not repeated until the endpoint changes.
		serverName, _ = k.serverName(ctx)
	}
	data, err := k.generate(nil, serverName, k.wantedProxy(proxy{}))
	if err != nil {
		return err
	}
	_, _, err = k.Keeper.Create(ctx, k.name(), data)
	return err
}

// renew regenerates the kubeconfig in the Secret if it is outdated.
func (k *kubeconfig) renew(ctx context.Context, secret *corev1.Secret) error {
	current := proxy{managed: secret.Data[managedProxyKey] != nil}
	input := digestOf(secret.Data[kubeconfigKey], []byte(k3s.EndpointOf(k.Cluster).URL()), k.Certificates.ServerCABundle(), k.Certificates.ClientCA().Cert,
		fmt.Append(nil, current, k.wantedProxy(current)))
	if k.Cache != nil && k.Cache.kubeconfig.covers(input, k.Now) {
		return nil
	}
	why := "the previous kubeconfig could not be parsed"
	serverName := ""
	var renewal time.Time
	if config, err := clientcmd.Load(secret.Data[kubeconfigKey]); err == nil {
		why, renewal = k.outdated(config)
		serverName = currentCluster(config).TLSServerName
		current.url = currentCluster(config).ProxyURL
	}
	if why == "" && k.wantedProxy(current) != current {
		why = "the proxy changed"
	}
	if why == "" {
		if k.Cache != nil {
			k.Cache.kubeconfig = validUntil(input, k.Now, renewal)
		}
		return nil
	}
	if why == endpointChanged {
		var err error
		// If no server is reachable at the new endpoint, keep the kubeconfig with the old endpoint, which may still work.
		if serverName, err = k.serverName(ctx); err != nil {
			return err
		}
	}
	data, err := k.generate(secret.Data, serverName, k.wantedProxy(current))
	if err != nil {
		return err
	}
	after, err := k.Keeper.Replace(ctx, secret, data)
	if err != nil {
		return err
	}
	k.Recorder.Eventf(k.EffectiveOwner().Object, after, corev1.EventTypeNormal, "KubeconfigRenewed", "Renew",
		"Renewed the kubeconfig in Secret %s: %s", secret.Name, why)
	return nil
}

// serverName returns the tls-server-name to set in the kubeconfig, or "" if the servers' certificates are already valid for the
// endpoint's host. It returns an error if no server is reachable at the endpoint.
func (k *kubeconfig) serverName(ctx context.Context) (string, error) {
	has, err := k.HasEndpointName(ctx)
	if err != nil {
		return "", refusal.New(controlplanev1.KubeconfigInvalidReason,
			"Waiting for a server to respond at the new control plane endpoint %s. Until then, the kubeconfig in Secret %s keeps the previous endpoint",
			k3s.EndpointOf(k.Cluster), k.name()).RetryIn(endpointRetry)
	}
	if has {
		return "", nil
	}
	return k3s.ServerName, nil
}

const endpointChanged = "the endpoint changed"

// outdated returns why a kubeconfig must be regenerated, or "" if it is up to date. It also returns when the client
// certificate is due for renewal, or zero if that is unknown.
func (k *kubeconfig) outdated(config *clientcmdapi.Config) (why string, renewal time.Time) {
	current := config.Contexts[config.CurrentContext]
	if current == nil || config.Clusters[current.Cluster] == nil || config.AuthInfos[current.AuthInfo] == nil {
		return "the current context of the previous kubeconfig had no cluster or no user", renewal
	}
	cluster := config.Clusters[current.Cluster]
	user := config.AuthInfos[current.AuthInfo]
	certificate, err := parseCertificate(user.ClientCertificateData)
	if err != nil {
		return "the previous kubeconfig had no client certificate", renewal
	}
	clientCA, err := parseCertificate(k.Certificates.ClientCA().Cert)
	if err != nil {
		return "", renewal
	}
	renewal = certificate.NotBefore.Add(certificate.NotAfter.Sub(certificate.NotBefore) / 2)
	switch {
	case localReference(config) != "":
		return "the previous kubeconfig referred to a local file or a credential plugin", renewal
	case cluster.Server != k3s.EndpointOf(k.Cluster).URL():
		return endpointChanged, renewal
	case !bytes.Equal(cluster.CertificateAuthorityData, k.Certificates.ServerCABundle()):
		return "the server CA changed", renewal
	case certificate.CheckSignatureFrom(clientCA) != nil:
		return "the client CA changed", renewal
	case k.Now.Before(certificate.NotBefore):
		return "the previous client certificate was not yet valid, because a clock was ahead", renewal
	case !k.Now.Before(renewal):
		return "the previous client certificate had passed half of its lifetime", renewal
	case !slices.Contains(certificate.Subject.Organization, adminOrganization):
		return "the previous client certificate did not include the group system:masters", renewal
	}
	if _, err := (KeyPair{Cert: user.ClientCertificateData, Key: user.ClientKeyData}).TLS(); err != nil {
		return "the previous client key did not match the client certificate", renewal
	}
	return "", renewal
}

// generate returns a copy of a Secret's data with a new kubeconfig.
func (k *kubeconfig) generate(previous map[string][]byte, serverName string, via proxy) (map[string][]byte, error) {
	pair, err := newClientPair(k.Certificates.ClientCA(), adminCommonName, []string{adminOrganization}, kubeconfigLifetime, k.Now)
	if err != nil {
		return nil, err
	}
	cluster := k.Cluster.Name
	user := cluster + "-admin"
	context := user + "@" + cluster
	value, err := clientcmd.Write(clientcmdapi.Config{
		Clusters: map[string]*clientcmdapi.Cluster{
			cluster: {
				Server: k3s.EndpointOf(k.Cluster).URL(), TLSServerName: serverName, CertificateAuthorityData: k.Certificates.ServerCABundle(),
				ProxyURL: via.url,
			},
		},
		AuthInfos: map[string]*clientcmdapi.AuthInfo{
			user: {ClientCertificateData: pair.Cert, ClientKeyData: pair.Key},
		},
		Contexts:       map[string]*clientcmdapi.Context{context: {Cluster: cluster, AuthInfo: user}},
		CurrentContext: context,
	})
	if err != nil {
		return nil, fmt.Errorf("encoding the kubeconfig of cluster %s: %w", cluster, err)
	}
	data := map[string][]byte{}
	maps.Copy(data, previous)
	data[kubeconfigKey] = value
	data[managedProxyKey] = []byte("true")
	if !via.managed {
		delete(data, managedProxyKey)
	}
	return data, nil
}
