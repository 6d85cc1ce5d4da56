package etcdprobe

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"sync"
	"time"

	"github.com/capk3s/capk3s/internal/remote/isolation"
	"github.com/capk3s/capk3s/internal/remote/tunnel"
	"github.com/capk3s/capk3s/pkg/k3s"
)

const (
	// maxVoters limits the connections that one cluster can cause. etcd recommends at most seven members.
	maxVoters = 15

	// attempts limits the connections for one member. A new connection can reach a different server behind the endpoint.
	attempts = 3

	// endpointTimeout limits the connection to the endpoint, including a proxy and the TLS handshake.
	endpointTimeout = 4 * time.Second

	// responseTime is how long a member may take for each step, in addition to the network's delay. kube-apiserver's own check of
	// etcd has the same limit.
	responseTime = 2 * time.Second

	// spread is how long the other probes may continue after the first healthy member has responded, whose result would get stale.
	spread = 7 * time.Second

	// totalTimeout limits all probes together.
	totalTimeout = 15 * time.Second
)

// Dialer opens an authenticated connection to any server behind the endpoint. [k3s.Supervisor] implements it.
type Dialer interface {
	Dial(ctx context.Context) (net.Conn, error)
}

// Prober probes the members of one cluster. It keeps no connection, and is safe for concurrent use.
type Prober struct {
	endpoint    Dialer
	roots       *x509.CertPool
	certificate tls.Certificate
}

// New returns a Prober that verifies the members with etcdCAs (PEM). The etcd CA must have issued the client certificate.
func New(endpoint Dialer, etcdCAs []byte, certificate tls.Certificate) *Prober {
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM(etcdCAs)
	return &Prober{endpoint: endpoint, roots: roots, certificate: certificate}
}

// Probe probes all voters concurrently. supervisors may be nil. It maps a member's name to the address and port on which its K3s
// should listen, for [Result.EtcdOnly] and [Result.K3sListens].
func (p *Prober) Probe(ctx context.Context, members []k3s.Member, supervisors map[string]string) Results {
	members = voters(members)
	if len(members) > maxVoters {
		return Skipped(members, "etcd has too many members")
	}
	defer isolation.Wait(ctx)()
	ctx, cancel := context.WithTimeout(ctx, totalTimeout)
	defer cancel()
	var (
		group   sync.WaitGroup
		mu      sync.Mutex
		cutoff  *time.Timer
		results = Results{}
	)
	for _, member := range members {
		group.Go(func() {
			var result Result
			err := isolation.Recover(ctx, func() error {
				result = p.probeServer(ctx, member, supervisors[member.Name])
				return nil
			})
			if err != nil {
				result = Result{State: Unsupported, Cause: err.Error()}
			}
			mu.Lock()
			defer mu.Unlock()
			results[member.Name] = result
			if cutoff == nil && result.State == Healthy {
				cutoff = time.AfterFunc(spread, cancel)
			}
		})
	}
	group.Wait()
	if cutoff != nil {
		cutoff.Stop()
	}
	return results
}

var interrupted = Result{State: Interrupted, Cause: "the connection through the control plane endpoint failed"}

var errNotDialed = errors.New("the address was not dialed")

// probeServer probes a member and, unless supervisor is empty, K3s' own port. Both run at once, so that the result stays fresh.
func (p *Prober) probeServer(ctx context.Context, member k3s.Member, supervisor string) Result {
	var check sync.WaitGroup
	dialErr := errNotDialed
	if address, err := netip.ParseAddrPort(supervisor); err == nil {
		check.Go(func() {
			_ = isolation.Recover(ctx, func() error { dialErr = p.dial(ctx, address); return nil }) // A panic is logged.
		})
	}
	result := p.probeWithRetries(ctx, member)
	check.Wait()
	// A timeout proves nothing, because a firewall may drop the packets.
	if dialFailed(dialErr) && result.State == Healthy {
		return Result{State: Down, EtcdOnly: true, Cause: "K3s is stopping, or runs only etcd"}
	}
	result.K3sListens = dialErr == nil
	return result
}

// dial returns nil if an address accepts a connection.
func (p *Prober) dial(ctx context.Context, address netip.AddrPort) error {
	conn, _, err := p.connect(ctx, address)
	if err == nil {
		_ = conn.Close()
	}
	return err
}

func dialFailed(err error) bool {
	refused, isRefused := errors.AsType[*tunnel.RefusedError](err)
	return isRefused && refused.Code == http.StatusBadGateway
}

func (p *Prober) probeWithRetries(ctx context.Context, member k3s.Member) Result {
	client, peer := addressesOf(member)
	if !client.IsValid() {
		return Result{State: Unsupported, Cause: "a server's IP address differs from the one with which it joined etcd"}
	}
	for range attempts {
		result := p.probe(ctx, member.ID, client, peer)
		if ctx.Err() != nil {
			// The member did not get its full time to respond.
			break
		}
		if result.State != Interrupted {
			return result
		}
	}
	return interrupted
}

func (p *Prober) probe(ctx context.Context, id uint64, client, peer netip.AddrPort) Result {
	conn, timeout, err := p.connect(ctx, client)
	if err == nil {
		defer conn.Close()
		return p.query(ctx, conn, id, client.Addr(), timeout)
	}
	if errors.Is(err, errUnreachable) {
		// A firewall may block the client port. It cannot block the peer port of a working member.
		if conn, _, err = p.connect(ctx, peer); err == nil {
			_ = conn.Close()
			return Result{State: Unsupported, Cause: "etcd's client port is not reachable between the servers"}
		}
	}
	refused, isRefused := errors.AsType[*tunnel.RefusedError](err)
	switch {
	case errors.Is(err, errUnreachable):
		return Result{State: Down, Cause: "it accepts no connections"}
	case isRefused && refused.Code != http.StatusServiceUnavailable:
		return Result{State: Unsupported, Cause: "the control plane endpoint refuses tunnels"}
	}
	return interrupted
}

var errUnreachable = errors.New("the server behind the endpoint cannot connect to the address")

// connect opens a tunnel to an address. It also returns the time limit for each step in that tunnel, which includes the measured
// delay to the endpoint, so that a distant member does not look dead.
func (p *Prober) connect(ctx context.Context, address netip.AddrPort) (_ net.Conn, timeout time.Duration, _ error) {
	start := time.Now()
	dialCtx, cancelDial := context.WithTimeout(ctx, endpointTimeout)
	defer cancelDial()
	conn, err := p.endpoint.Dial(dialCtx)
	if err != nil {
		return nil, 0, err
	}
	timeout = responseTime + time.Since(start)
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	conn, err = tunnel.Open(ctx, conn, "the control plane endpoint", address.String(), http.Header{})
	if dialFailed(err) || errors.Is(err, context.DeadlineExceeded) {
		return nil, 0, errors.Join(errUnreachable, err)
	}
	return conn, timeout, err
}

// addressesOf returns a member's client and peer address, or zero values if it has none with the same IP address. K3s' tunnel
// would treat a host name as the name of a Node, and a loopback address as its own.
func addressesOf(member k3s.Member) (client, peer netip.AddrPort) {
	if len(member.PeerURLs) > 0 {
		peer = addressOf(member.PeerURLs[0])
	}
	for _, clientURL := range member.ClientURLs {
		if client = addressOf(clientURL); client.Addr() == peer.Addr() {
			return client, peer
		}
	}
	return netip.AddrPort{}, netip.AddrPort{}
}

func addressOf(rawURL string) netip.AddrPort {
	parsed, err := url.Parse(rawURL)
	if err != nil {
		return netip.AddrPort{}
	}
	address, _ := netip.ParseAddrPort(parsed.Host)
	return address
}
