package up

import (
	"cmp"
	"context"
	"crypto/x509"
	"errors"
	"fmt"
	"net"
	"net/url"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/plugin/internal/output"
)

const quorumRunbook = "https://github.com/capk3s/capk3s/blob/main/docs/disaster-recovery.md#recover-from-quorum-loss"

// serverState is what a login reveals about a server. Each state includes the previous one.
type serverState int

const (
	unreachable serverState = iota
	withoutData
	stopped
	// running means that K3s runs, but its API is not ready.
	running
	ready
	reachesEndpoint
)

// fault is why the endpoint is silent.
type fault int

const (
	networkFault fault = iota
	missingEndpoint
	stoppedK3s
	lostQuorum
	// serversAway means that no reachable server has data, but the others may have.
	serversAway
	lostServers
)

func (f fault) hasWorkingServer() bool { return f == networkFault || f == missingEndpoint }

// diagnosis has a fault, and sentences that begin with the step that loses nothing.
type diagnosis struct {
	fault  fault
	advice string
}

// survey is the input of a diagnosis.
type survey struct {
	cluster  string
	endpoint k3s.Endpoint
	servers  map[serverState][]string

	// loginErrors has the cause for each unreachable server. snapshot is the newest copy of one, or "".
	loginErrors []string
	snapshot    string
}

func (s survey) diagnose() diagnosis {
	names := func(states ...serverState) string {
		var all []string
		for _, state := range states {
			all = append(all, s.servers[state]...)
		}
		return strings.Join(all, ", ")
	}
	resetEtcd := "If most servers are lost for good, reset etcd on a remaining one, which keeps its data: " + quorumRunbook
	switch {
	case names(reachesEndpoint) != "":
		return diagnosis{networkFault, fmt.Sprintf("The cluster works: %s can reach the endpoint. Check the route, the VPN and the firewalls between this "+
			"computer and %s", names(reachesEndpoint), s.endpoint)}
	case names(ready) != "":
		return diagnosis{missingEndpoint, fmt.Sprintf("The API works on %s, but nothing serves the endpoint %s. Check kube-vip or your load balancer. On a "+
			"server, run: sudo k3s kubectl get pods --namespace kube-system", names(ready), s.endpoint)}
	case names(stopped) != "":
		return diagnosis{stoppedK3s, fmt.Sprintf("K3s is stopped on %s, and the data is there. On each, run: sudo systemctl enable --now k3s. %s", names(stopped), resetEtcd)}
	case names(running) != "" && names(unreachable) != "":
		return diagnosis{lostQuorum, fmt.Sprintf("K3s runs on %s, but etcd has no quorum. First restore the power or the network of %s. %s",
			names(running), names(unreachable), resetEtcd)}
	case names(running) != "":
		return diagnosis{lostQuorum, fmt.Sprintf("K3s runs on %s, but its API is not ready: it is starting or failing, or etcd has no quorum. "+
			"For the cause, run there: sudo journalctl -u k3s. %s", names(running), resetEtcd)}
	case names(unreachable) != "":
		return diagnosis{serversAway, fmt.Sprintf("These servers may still have the data, but cannot be checked. First check their power, and this computer's "+
			"network or VPN. See %s#if-the-endpoint-is-silent\n%s", manual, strings.Join(s.loginErrors, "\n"))}
	}
	return diagnosis{lostServers, fmt.Sprintf("The servers are lost: the cluster's data is no longer on %s. To recover the cluster, run: clusterctl k3s up %s",
		names(withoutData), output.ShellWords(s.cluster, "--snapshot", cmp.Or(s.snapshot, "SNAPSHOT")))}
}

// explainAPIError adds the remedy to the error of a request with the cluster's kubeconfig, if one is known. It returns nil for nil.
func (s *session) explainAPIError(err error) error {
	if advice := s.adviceForAPIError(err); advice != "" {
		return fmt.Errorf("%w. %s", err, advice)
	}
	return err
}

func (s *session) adviceForAPIError(err error) string {
	invalid, isInvalid := errors.AsType[x509.CertificateInvalidError](err)
	switch {
	case err == nil:
		return ""
	case isUnauthenticated(err):
		return fmt.Sprintf("If %s has expired, move it away", s.kubeconfigFile())
	case isInvalid && invalid.Reason == x509.Expired:
		return "Check the clocks of this computer and of the servers. If they are correct, restart K3s, which renews its certificate"
	case errors.As(err, new(x509.UnknownAuthorityError)):
		return "Check that no other cluster, device or proxy responds at the endpoint"
	case strings.Contains(err.Error(), "proxyconnect"):
		return "This computer uses a proxy. Add the endpoint's host to NO_PROXY, or unset HTTPS_PROXY"
	case isUnconnected(err):
		return "Check that the firewalls allow this port, and that kube-vip or your load balancer serves the endpoint"
	}
	return ""
}

// isUnauthenticated reports whether a server has refused the kubeconfig's certificate, with a status or in the TLS handshake.
func isUnauthenticated(err error) bool {
	alert, isNetwork := errors.AsType[*net.OpError](err)
	return apierrors.IsUnauthorized(err) || (isNetwork && alert.Op == "remote error" && strings.Contains(alert.Error(), "certificate"))
}

// isUnconnected reports whether a request has failed without any response.
func isUnconnected(err error) bool {
	failed, isNetwork := errors.AsType[*net.OpError](err)
	request, isRequest := errors.AsType[*url.Error](err)
	return isRejection(err) || (isNetwork && failed.Op == "dial") || (isRequest && request.Timeout())
}

// checkEndpoint returns an error with a diagnosis unless a server responds at the endpoint.
func (r *run) checkEndpoint(ctx context.Context) error {
	if endpoint := k3s.EndpointOf(r.blueprint.cluster); !r.responds(ctx, endpoint) {
		return fmt.Errorf("cluster %s does not respond at %s. %s", r.name, endpoint, r.diagnose(ctx).advice)
	}
	return nil
}

// diagnose logs in to the servers of the command line and of the backup.
func (r *run) diagnose(ctx context.Context) diagnosis {
	b := r.blueprint
	s := survey{cluster: r.name, endpoint: k3s.EndpointOf(b.cluster), servers: map[serverState][]string{}, snapshot: r.newestSnapshot()}
	away := func(name string, err error) {
		s.servers[unreachable] = append(s.servers[unreachable], name)
		s.loginErrors = append(s.loginErrors, fmt.Sprintf("host %s: %v", name, err))
	}
	servers := r.namedServers()
	for _, object := range b.hosts {
		isNamed := slices.ContainsFunc(servers, func(h *host) bool { return h.spec.Address == object.Spec.Address })
		if isNamed || object.Spec.Pool != b.serverPool() {
			continue
		}
		h, err := r.hostOf(b, object)
		if err != nil {
			away(object.Name, err)
			continue
		}
		defer h.disconnect()
		servers = append(servers, h)
	}
	states := make([]serverState, len(servers))
	errs := errorsOnEach(servers, func(h *host) (err error) {
		states[slices.Index(servers, h)], err = r.stateOf(ctx, h)
		return err
	})
	for i, h := range servers {
		if errs[i] != nil {
			away(h.name, errs[i])
			continue
		}
		s.servers[states[i]] = append(s.servers[states[i]], h.name)
	}
	return s.diagnose()
}

func (r *run) stateOf(ctx context.Context, h *host) (serverState, error) {
	b := r.blueprint
	if err := h.inspect(ctx); err != nil {
		return unreachable, err
	}
	if h.HasPrevious && len(h.Attempts) > 0 {
		return unreachable, errors.New("a recovery has set its data aside. Cancel that recovery from the directory in which it ran")
	}
	if !h.belongsTo(b) || h.hasAttempt() {
		return withoutData, nil
	}
	found, err := h.shell().Diagnose(ctx, k3s.EndpointOf(b.cluster).URL())
	switch {
	case err != nil:
		return unreachable, err
	case found.ReachesEndpoint:
		return reachesEndpoint, nil
	case found.IsReady:
		return ready, nil
	case !found.HasDatabase && !k3s.UsesDatastore(b.serverSpec()):
		return withoutData, nil
	case found.IsRunning:
		return running, nil
	}
	return stopped, nil
}
