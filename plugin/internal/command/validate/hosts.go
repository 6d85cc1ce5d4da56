package validate

import (
	"context"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/crypto/ssh/knownhosts"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/existinghosts"
	"github.com/capk3s/capk3s/internal/nodetask/virtualip"
	"github.com/capk3s/capk3s/internal/remote/sshauth"
	"github.com/capk3s/capk3s/internal/remote/sshclient"
	"github.com/capk3s/capk3s/plugin/internal/manifest"
)

// hostIndex holds the KThreesSSHHosts of the input. Many of them can share a Secret, which is read only once.
type hostIndex struct {
	all      map[*manifest.Object]*infrav1.KThreesSSHHost
	byPool   map[string][]*manifest.Object
	bySecret map[string][]*infrav1.KThreesSSHHost
	secrets  map[*manifest.Object]*sshSecret

	// checked holds the first host with each address.
	checked map[hostLocation]*infrav1.KThreesSSHHost
}

// hostLocation identifies a computer. Sites can use the same private addresses, but then differ in one of the other fields.
type hostLocation struct{ directory, namespace, proxy, address string }

type sshSecret struct {
	corev1.Secret
	// found is nil if known_hosts is invalid.
	found *sshauth.Found
}

// newHostIndex skips malformed hosts, which the check of their schema reports.
func newHostIndex(objects []manifest.Object) *hostIndex {
	x := &hostIndex{
		all: map[*manifest.Object]*infrav1.KThreesSSHHost{}, byPool: map[string][]*manifest.Object{}, bySecret: map[string][]*infrav1.KThreesSSHHost{},
		secrets: map[*manifest.Object]*sshSecret{}, checked: map[hostLocation]*infrav1.KThreesSSHHost{},
	}
	for i := range objects {
		source, host := &objects[i], &infrav1.KThreesSSHHost{}
		if source.Kind != infrav1.HostKind {
			continue
		}
		if content, err := source.Decode(); err == nil && runtime.DefaultUnstructuredConverter.FromUnstructured(content.Object, host) == nil {
			x.all[source] = host
			x.byPool[host.Spec.Pool] = append(x.byPool[host.Spec.Pool], source)
			x.bySecret[host.Spec.SecretName] = append(x.bySecret[host.Spec.SecretName], host)
		}
	}
	return x
}

// checkHost checks a KThreesSSHHost's address, and that its Secret has a usable key and can vouch for the host.
func (o *object) checkHost(ctx context.Context) error {
	host := o.input.hosts.all[o.Object]
	if host == nil {
		return nil
	}
	address, err := sshauth.HostPort(host.Spec.Address)
	switch {
	case err != nil:
		o.report(invalid, "spec.address", err.Error())
		return nil
	case strings.Contains(host.Spec.User, ","):
		o.report(invalid, "spec.user", "the name contains a list. Give each host separately")
	}
	secret, err := o.readSSHSecret(ctx, host.Spec.SecretName)
	if err != nil {
		return err
	}
	proxy := ""
	if secret != nil {
		proxy = string(secret.Data[infrav1.ProxyURLKey])
		if _, problem := sshclient.NewTarget(&host.Spec, secret.forHost(address)); problem != nil {
			o.report(invalid, "spec", problem.Message)
		}
	}
	// Behind a proxy, localhost is the proxy's own host.
	dialsLocalhost := strings.HasPrefix(address, "localhost:") && secret != nil && proxy == ""
	if sshclient.IsLocal(address) || dialsLocalhost {
		o.report(invalid, "spec.address", "the operator refuses loopback and link-local addresses. Use an address that it can reach")
	}
	o.checkUniqueAddress(host, hostLocation{filepath.Dir(o.Source.File), host.Namespace, proxy, address}, secret != nil)
	return nil
}

func (o *object) checkUniqueAddress(host *infrav1.KThreesSSHHost, location hostLocation, proxyKnown bool) {
	first := o.input.hosts.checked[location]
	switch {
	case first == nil:
		o.input.hosts.checked[location] = host
	case first.Name == host.Name:
	case proxyKnown || first.Spec.SecretName == host.Spec.SecretName:
		o.report(invalid, "spec.address", "host "+first.Name+" has the same address. Remove one of them")
	default:
		o.report(warning, "spec.address", "host "+first.Name+" has the same address. Remove one of them, unless their Secrets have different proxies")
	}
}

// readSSHSecret returns nil if the input does not have the Secret.
func (o *object) readSSHSecret(ctx context.Context, name string) (*sshSecret, error) {
	hosts, source := o.input.hosts, o.input.find(o.Object, reference{Kind: "Secret", Name: name})
	if known := hosts.secrets[source]; known != nil {
		return known, nil
	}
	secret := &sshSecret{}
	if err := (&secretReader{object: o}).Get(ctx, client.ObjectKey{Name: name}, &secret.Secret); err != nil {
		return nil, client.IgnoreNotFound(err)
	}
	var names []string
	for _, host := range hosts.bySecret[name] {
		if address, err := sshauth.HostPort(host.Spec.Address); err == nil {
			names = append(names, knownhosts.Normalize(address))
		}
	}
	secret.found, _ = sshauth.Find(ctx, secret.Data[infrav1.KnownHostsKey], names) // The check of each host reports the error.
	hosts.secrets[source] = secret
	return secret, nil
}

// forHost returns the Secret with only the entries of known_hosts that concern a host.
func (s *sshSecret) forHost(address string) *corev1.Secret {
	if s.found == nil {
		return &s.Secret
	}
	reduced := s.Secret
	reduced.Data = maps.Clone(s.Data)
	delete(reduced.Data, infrav1.KnownHostsKey)
	if trust, err := s.found.Trust(address, knownhosts.Normalize(address)); err == nil {
		reduced.Data[infrav1.KnownHostsKey] = trust.File()
	}
	return &reduced
}

// checkEndpoint reports an endpoint that is the address of an existing host, unless that host is certain to be the only server.
func (o *object) checkEndpoint(spec *controlplanev1.KThreesControlPlaneSpec, u use) {
	ref := spec.MachineTemplate.Spec.InfrastructureRef
	source := o.input.find(o.Object, reference{Kind: ref.Kind, Name: ref.Name})
	if ref.Kind != infrav1.MachineTemplateKind || source == nil {
		return
	}
	template := &infrav1.KThreesSSHMachineTemplate{}
	if content, err := source.Decode(); err != nil || runtime.DefaultUnstructuredConverter.FromUnstructured(content.Object, template) != nil {
		return
	}
	endpoint, pool := u.cluster.Spec.ControlPlaneEndpoint.Host, template.Spec.Template.Spec.Pool
	servers := o.input.nearestOf(o.Object, o.Namespace, o.input.hosts.byPool[pool])
	workers := o.input.nearestOf(o.Object, o.Namespace, o.input.hosts.byPool[u.cluster.Name+"-workers"])
	for _, source := range slices.Concat(servers, workers) {
		host := o.input.hosts.all[source]
		isOnlyServer := host.Spec.Pool == pool && len(servers) == 1 && u.replicas <= 1
		if isOnlyServer || !existinghosts.HasAddress(host, endpoint) {
			continue
		}
		level := warning
		if virtualip.Configured(spec.KThreesConfigSpec.Files, spec.KThreesConfigSpec.PreK3sCommands) {
			level = invalid
		}
		o.report(level, "", fmt.Sprintf("the endpoint %s is the address of host %s, which would not be the only server. Use an unused address "+
			"for the virtual IP, or that of a load balancer", endpoint, host.Name))
	}
}
