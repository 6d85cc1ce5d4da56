package nodeconfig

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/token"
)

// SecretGetter returns a Secret from the namespace of the spec, or a NotFound error.
type SecretGetter func(name string) (*corev1.Secret, error)

// value returns the Secret value that source references, or nil if source is not set.
func (get SecretGetter) value(source bootstrapv1.FileSource, field string) ([]byte, error) {
	name, key := source.Secret.Name, source.Secret.Key
	if name == "" {
		return nil, nil
	}
	field += ".secret"
	secret, err := get.secret(name, key, field)
	if err != nil {
		return nil, err
	}
	value, found := secret.Data[key]
	if !found {
		return nil, missing(field, "key "+key+" of Secret "+name)
	}
	return value, nil
}

// secret fetches the named Secret. It returns an error if the given data key may hold cluster credentials, which must not be
// copied to a node. Pass an empty data key to check the whole Secret.
func (get SecretGetter) secret(name, key, field string) (*corev1.Secret, error) {
	secret, err := get(name)
	switch {
	case apierrors.IsNotFound(err):
		return nil, missing(field, "Secret "+name)
	case err != nil:
		return nil, err
	case HoldsClusterKey(secret, key):
		return nil, invalid("%s: Secret %s contains cluster credentials and cannot be copied to a machine. "+
			"Reference a different Secret, or reference only the public certificate (key %s)", field, name, corev1.TLSCertKey)
	}
	return secret, nil
}

// HoldsClusterKey reports whether the given data key of a Secret may hold cluster credentials, such as a token, a kubeconfig, an SSH key or
// bootstrap data. Pass an empty data key to check the whole Secret. The result is always false for tls.crt, because certificates
// are public.
func HoldsClusterKey(secret *corev1.Secret, key string) bool {
	cluster := secret.Labels[clusterv1.ClusterNameLabel]
	names := append(certs.SecretNames(cluster), token.SecretName(cluster), token.SnapshotSecretName(cluster))
	protected := secret.Type == clusterv1.ClusterSecretType || secret.Type == infrav1.SecretType || slices.Contains(names, secret.Name)
	return protected && key != corev1.TLSCertKey
}

// fullTokenPrefix matches the start of a K3s token in the secure format, which includes the CA hash.
var fullTokenPrefix = regexp.MustCompile(`K10[0-9a-f]{64}::`)

// checkTokenNotExposed returns an error if a join token appears in a field that ends up on the Node object, where anyone who can
// read Nodes would see it.
func checkTokenNotExposed(agent *bootstrapv1.AgentConfig, tokens *token.Token) error {
	hasToken := func(text string) bool {
		return fullTokenPrefix.MatchString(text) ||
			slices.ContainsFunc([]string{tokens.Server, tokens.Agent}, func(t string) bool { return t != "" && strings.Contains(text, t) })
	}
	for _, visible := range []struct {
		field  string
		values []string
	}{
		{"nodeName", []string{agent.NodeName}},
		{"providerID", []string{agent.ProviderID}},
		{"nodeLabels[%d]", agent.NodeLabels},
		{"nodeTaints[%d]", agent.NodeTaints},
		{"kubeletArgs[%d]", agent.KubeletArgs},
	} {
		if i := slices.IndexFunc(visible.values, hasToken); i >= 0 {
			return invalid("agentConfig.%s appears to contain a join token, which would be visible on the Node. Remove it, and treat "+
				"the token as leaked if others have seen it", strings.Replace(visible.field, "%d", strconv.Itoa(i), 1))
		}
	}
	return nil
}
