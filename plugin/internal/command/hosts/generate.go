package hosts

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"regexp"
	"strings"

	"golang.org/x/sync/errgroup"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/apimachinery/pkg/util/validation"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/remote/sshauth"
	"github.com/capk3s/capk3s/internal/remote/sshclient"
	"github.com/capk3s/capk3s/plugin/internal/crdschema"
)

type options struct {
	namespace, pool, keyFile, knownHostsFile, proxyURL, secret string

	// home is the user's home directory. warnings receives one line for each warning.
	home     string
	warnings io.Writer

	// resolver is nil for "hosts generate", which logs in to no host.
	resolver *Resolver
}

// host is an argument of the command.
type host struct {
	object      *infrav1.KThreesSSHHost
	destination destination
	login       login
}

func (o options) generate(ctx context.Context, arguments []string, stdin io.Reader) (*manifests, error) {
	switch {
	case o.pool == "":
		return nil, errors.New("--pool is missing: the flavor existing-hosts uses CLUSTER-servers and CLUSTER-workers")
	case o.keyFile == "" && o.secret == "":
		return nil, errors.New("--ssh-key is missing: name the private key, or an existing Secret with --secret")
	case len(arguments) == 0:
		return nil, errors.New("no host is given: add arguments such as pi1=admin@192.0.2.11")
	}
	hosts, err := o.parseHosts(ctx, arguments)
	if err != nil {
		return nil, err
	}
	result := &manifests{APIVersion: "v1", Kind: "List"}
	if o.secret == "" {
		if result.Items, err = o.newSecrets(ctx, hosts, stdin); err != nil {
			return nil, err
		}
	}
	warned := o.proxyURL != "" || o.secret != ""
	for _, h := range hosts {
		result.Items = append(result.Items, h.object)
		if h.login.jump != "" && !warned {
			warned = true
			fmt.Fprintf(o.warnings, "Warning: ssh reaches host %s with ProxyJump or ProxyCommand, which the operator does not use. Unless it can "+
				"connect directly, run a SOCKS5 or HTTP proxy on the jump host, and add --proxy-url.\n", h.object.Name)
		}
	}
	return result, nil
}

// parallelQueries limits the "ssh -G" processes that run at once.
const parallelQueries = 16

func (o options) parseHosts(ctx context.Context, arguments []string) ([]host, error) {
	config := sshConfig{keepsDefaultUser: o.resolver != nil}
	directory, err := os.MkdirTemp("", "hosts")
	if err == nil {
		defer os.RemoveAll(directory)
		err = config.load(ctx, o.home, directory)
	}
	if err != nil && ctx.Err() == nil {
		fmt.Fprintf(o.warnings, "Warning: the SSH configuration is ignored: %v.\n", err)
	}
	hosts := make([]host, len(arguments))
	errs := make([]error, len(arguments))
	var queries errgroup.Group
	queries.SetLimit(parallelQueries)
	for i, argument := range arguments {
		queries.Go(func() error {
			hosts[i], errs[i] = o.parseHost(ctx, &config, strings.TrimSpace(argument))
			return nil
		})
	}
	_ = queries.Wait() // The errors are in errs, so that the first invalid argument is reported.
	names, addresses := sets.New[string](), sets.New[string]()
	for i, h := range hosts {
		err := errs[i]
		if err == nil {
			err = checkSchema(ctx, h.object)
		}
		switch {
		case ctx.Err() != nil:
			return nil, ctx.Err()
		case err != nil:
			return nil, fmt.Errorf("host %d is invalid: %w", i+1, err)
		case names.Has(h.object.Name) || addresses.Has(h.object.Spec.Address):
			return nil, fmt.Errorf("host %s has the name or the address of an earlier host", h.object.Name)
		}
		names.Insert(h.object.Name)
		if !o.asksForAddress(h) {
			addresses.Insert(h.object.Spec.Address)
		}
	}
	return hosts, nil
}

var (
	hostArgument = regexp.MustCompile(`^(?:([^=@]+)=)?(?:([^:\s]+)@)?([^@]+)$`)
	separators   = regexp.MustCompile(`[^a-z0-9]+`)
)

func (o options) parseHost(ctx context.Context, config *sshConfig, argument string) (h host, _ error) {
	parts := hostArgument.FindStringSubmatch(argument)
	switch {
	case strings.Contains(argument, ","):
		return h, errors.New("it is a list. Separate the hosts with spaces")
	case parts == nil:
		return h, errors.New("write it as [NAME=][USER@]ADDRESS, without a password")
	}
	given, err := sshauth.HostPort(parts[3])
	if err != nil {
		return h, err
	}
	name := cmp.Or(parts[1], strings.Trim(separators.ReplaceAllString(strings.TrimSuffix(given, ":22"), "-"), "-"))
	if len(validation.IsDNS1123Subdomain(name)) > 0 {
		return h, errors.New("its name must consist of lower-case letters, digits, dashes and dots")
	}
	h.destination = parseDestination(parts[2], parts[3])
	if h.login, err = config.resolve(ctx, h.destination); err != nil {
		return h, err
	}
	if o.resolver != nil {
		o.resolver.useKnownJump(ctx, config, &h, given)
	}
	spec := infrav1.KThreesSSHHostSpec{Pool: o.pool, User: h.destination.user, SecretName: cmp.Or(o.secret, o.pool+"-ssh-"+name)}
	if h.login.user != "root" && !h.login.hasDefaultUser {
		spec.User = h.login.user
	}
	if spec.Address, err = sshauth.HostPort(net.JoinHostPort(h.login.hostName, h.login.port)); err != nil {
		return h, fmt.Errorf("its HostName in the SSH configuration is not supported: %w", err)
	}
	if sshclient.IsLocal(spec.Address) && !o.asksForAddress(h) {
		return h, fmt.Errorf("%s is a loopback or link-local address. Use an address that the operator can reach", spec.Address)
	}
	h.object = &infrav1.KThreesSSHHost{
		APIVersion: infrav1.GroupVersion.String(), Kind: infrav1.HostKind,
		Namespace: o.namespace, Name: name,
		Spec: spec,
	}
	return h, nil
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
