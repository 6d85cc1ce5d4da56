package hosts

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/apimachinery/pkg/util/validation"
	clusterctlv1 "sigs.k8s.io/cluster-api/cmd/clusterctl/api/v1alpha3"
	"sigs.k8s.io/controller-runtime/pkg/client"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/input"
	"github.com/capk3s/capk3s/internal/remote/clusterproxy"
	"github.com/capk3s/capk3s/internal/remote/sshauth"
	"github.com/capk3s/capk3s/internal/spec/crdschema"
)

type options struct{ namespace, pool, keyFile, knownHostsFile, proxyURL, secret string }

func (o options) secretName() string { return cmp.Or(o.secret, o.pool+"-ssh") }

func (o options) generate(ctx context.Context, arguments []string, stdin io.Reader) (*manifests, error) {
	switch {
	case o.pool == "":
		return nil, errors.New("--pool is missing: the flavor existing-hosts uses CLUSTER-servers and CLUSTER-workers")
	case o.keyFile == "" && o.secret == "":
		return nil, errors.New("--ssh-key is missing: name the private key, or an existing Secret with --secret")
	case len(arguments) == 0:
		return nil, errors.New("no host is given: add arguments such as pi1=admin@192.0.2.11")
	}
	result := &manifests{TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: "List"}}
	var names, addresses []string
	for i, argument := range arguments {
		host, err := o.parseHost(ctx, strings.TrimSpace(argument))
		if err != nil {
			return nil, fmt.Errorf("host %d is invalid: %w", i+1, err)
		}
		if slices.Contains(names, host.Name) || slices.Contains(addresses, host.Spec.Address) {
			return nil, fmt.Errorf("host %s has the name or the address of an earlier host", host.Name)
		}
		names = append(names, host.Name)
		addresses = append(addresses, host.Spec.Address)
		result.Items = append(result.Items, host)
	}
	if o.secret != "" {
		return result, nil
	}
	secret, err := o.newSecret(addresses, stdin)
	result.Items = slices.Insert(result.Items, 0, client.Object(secret))
	return result, err
}

var (
	hostArgument = regexp.MustCompile(`^(?:([^=@]+)=)?(?:([^:\s]+)@)?([^@]+)$`)
	separators   = regexp.MustCompile(`[^a-z0-9]+`)
)

func (o options) parseHost(ctx context.Context, argument string) (*infrav1.KThreesSSHHost, error) {
	parts := hostArgument.FindStringSubmatch(argument)
	if parts == nil {
		return nil, errors.New("write it as [NAME=][USER@]ADDRESS, without a password")
	}
	address, err := sshauth.HostPort(parts[3])
	if err != nil {
		return nil, err
	}
	name := cmp.Or(parts[1], strings.Trim(separators.ReplaceAllString(strings.TrimSuffix(address, ":22"), "-"), "-"))
	if len(validation.IsDNS1123Subdomain(name)) > 0 {
		return nil, errors.New("its name must consist of lower-case letters, digits, dashes and dots")
	}
	host := &infrav1.KThreesSSHHost{
		TypeMeta:   metav1.TypeMeta{APIVersion: infrav1.GroupVersion.String(), Kind: infrav1.HostKind},
		ObjectMeta: metav1.ObjectMeta{Namespace: o.namespace, Name: name},
		Spec:       infrav1.KThreesSSHHostSpec{Pool: o.pool, Address: address, User: parts[2], SecretName: o.secretName()},
	}
	return host, checkSchema(ctx, host)
}

func checkSchema(ctx context.Context, host *infrav1.KThreesSSHHost) error {
	validator, err := crdschema.For(host.GroupVersionKind())
	if err != nil {
		return err
	}
	fields, err := runtime.DefaultUnstructuredConverter.ToUnstructured(host)
	if err != nil {
		return err
	}
	if problems := validator.Validate(ctx, &unstructured.Unstructured{Object: fields}); len(problems) > 0 {
		return errors.New(problems[0].Detail)
	}
	return nil
}

func (o options) newSecret(addresses []string, stdin io.Reader) (*corev1.Secret, error) {
	key, err := input.Read(o.keyFile, stdin, input.MaxKeyFile)
	if err != nil {
		return nil, err
	}
	if _, err := sshauth.ParsePrivateKey(key); err != nil {
		return nil, fmt.Errorf("%s %w", input.DisplayName(o.keyFile), err)
	}
	knownHosts, err := o.selectKnownHosts(addresses, stdin)
	if err != nil {
		return nil, err
	}
	secret := &corev1.Secret{
		TypeMeta:   metav1.TypeMeta{APIVersion: "v1", Kind: "Secret"},
		ObjectMeta: metav1.ObjectMeta{Namespace: o.namespace, Name: o.secretName(), Labels: map[string]string{clusterctlv1.ClusterctlMoveLabel: ""}},
		Type:       infrav1.SecretType,
		Data:       map[string][]byte{infrav1.PrivateKeyKey: input.Text(key), infrav1.KnownHostsKey: knownHosts},
	}
	if o.proxyURL != "" {
		if _, err := clusterproxy.Parse([]byte(o.proxyURL)); err != nil {
			return nil, fmt.Errorf("--proxy-url is invalid: %w", err)
		}
		secret.Data[infrav1.ProxyURLKey] = []byte(o.proxyURL)
	}
	return secret, nil
}

// selectKnownHosts returns only the entries for the addresses, because the user's other hosts are private.
func (o options) selectKnownHosts(addresses []string, stdin io.Reader) ([]byte, error) {
	home, _ := os.UserHomeDir() // Without one, the next error names the missing file.
	content, err := input.Read(cmp.Or(o.knownHostsFile, filepath.Join(home, ".ssh", "known_hosts")), stdin, input.MaxManifests)
	if err != nil {
		return nil, err
	}
	lines := sets.New[string]()
	for _, address := range addresses {
		trust, err := sshauth.TrustFor(content, address)
		if err != nil {
			return nil, err
		}
		lines.Insert(trust.Lines()...)
	}
	return []byte(strings.Join(sets.List(lines), "\n") + "\n"), nil
}
