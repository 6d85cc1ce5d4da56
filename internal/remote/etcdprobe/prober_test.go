package etcdprobe_test

import (
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"net/url"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/internal/remote/clusterproxy"
	"github.com/capk3s/capk3s/internal/remote/etcdprobe"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/test/fakek3s"
	"github.com/capk3s/capk3s/test/faults"
)

// cluster has the servers a, b and c. The tests change c.
type cluster struct {
	*fakek3s.Cluster
	supervisor *k3s.Supervisor
	members    []k3s.Member

	// trusted and issuer name the CAs with which the prober verifies the members and authenticates.
	trusted, issuer string

	// tunnels replaces the response to CONNECT for ports of server c.
	tunnels map[string]http.HandlerFunc
}

func newCluster(t testing.TB) *cluster {
	t.Helper()
	c := &cluster{Cluster: fakek3s.New(fakek3s.Options{}), trusted: "etcd/server-ca", issuer: "etcd/server-ca", tunnels: map[string]http.HandlerFunc{}}
	require.NoError(t, c.Init(fakek3s.Config{Name: "a", Token: "token"}))
	require.NoError(t, c.Join(fakek3s.Config{Name: "b", Token: "token"}))
	require.NoError(t, c.Join(fakek3s.Config{Name: "c", Token: "token"}))
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	t.Cleanup(c.ServeThrough(listener, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if port, found := strings.CutPrefix(r.Host, fakek3s.Address("c")+":"); found && c.tunnels[port] != nil {
			c.tunnels[port](w, r)
			return
		}
		c.ServeHTTP(w, r)
	})))
	admin, err := certs.NewClientCertificate(c.pair("client-ca"), "test", []string{k3s.ServerOrganization, "system:masters"}, time.Hour, time.Now())
	require.NoError(t, err)
	endpoint := k3s.Endpoint{Host: "127.0.0.1", Port: int32(listener.Addr().(*net.TCPAddr).AddrPort().Port())}
	c.supervisor, err = k3s.NewSupervisor(endpoint, c.pair("server-ca").Cert, admin)
	require.NoError(t, err)
	c.members, err = c.supervisor.Members(t.Context())
	require.NoError(t, err)
	return c
}

func (c *cluster) pair(ca string) certs.KeyPair {
	return certs.KeyPair{Cert: c.Files()[ca+".crt"], Key: c.Files()[ca+".key"]}
}

func (c *cluster) prober(t testing.TB) *etcdprobe.Prober {
	t.Helper()
	certificate, err := certs.NewClientCertificate(c.pair(c.issuer), "test", nil, time.Hour, time.Now())
	require.NoError(t, err)
	return etcdprobe.New(c.supervisor, c.pair(c.trusted).Cert, certificate)
}

func hang(_ http.ResponseWriter, r *http.Request) { <-r.Context().Done() }

func respond(code int) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(code) }
}

// accept opens a tunnel, and closes it after serve has returned.
func accept(serve func(net.Conn)) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) {
		if conn, err := fakek3s.AcceptTunnel(w); err == nil {
			defer conn.Close()
			serve(conn)
		}
	}
}

func TestProbe_DistinguishesUnhealthyFromUnknown(t *testing.T) {
	clientPort := func(handler http.HandlerFunc) func(*cluster) {
		return func(c *cluster) { c.tunnels["2379"] = handler }
	}
	for name, tc := range map[string]struct {
		change func(*cluster)
		want   etcdprobe.State
	}{
		"healthy":                       {func(*cluster) {}, etcdprobe.Healthy},
		"killed":                        {func(c *cluster) { c.Kill("c") }, etcdprobe.Down},
		"cut off":                       {func(c *cluster) { c.CutOff("c") }, etcdprobe.CutOff},
		"frozen":                        {clientPort(accept(func(conn net.Conn) { _, _ = io.Copy(io.Discard, conn) })), etcdprobe.Down},
		"powered off":                   {func(c *cluster) { c.tunnels["2379"], c.tunnels["2380"] = hang, hang }, etcdprobe.Down},
		"its address was reassigned":    {func(c *cluster) { c.members[2].ID++ }, etcdprobe.Down},
		"a learner":                     {func(c *cluster) { c.members[2].IsLearner = true }, ""},
		"a firewall drops packets":      {clientPort(hang), etcdprobe.Unsupported},
		"a firewall rejects packets":    {clientPort(respond(http.StatusBadGateway)), etcdprobe.Unsupported},
		"tunnels are forbidden":         {clientPort(respond(http.StatusForbidden)), etcdprobe.Unsupported},
		"the stored CA is wrong":        {func(c *cluster) { c.trusted = "client-ca" }, etcdprobe.Unsupported},
		"a client URL with a host name": {func(c *cluster) { c.members[2].ClientURLs = []string{"https://c:2379"} }, etcdprobe.Unsupported},
		"a client URL on loopback":      {func(c *cluster) { c.members[2].ClientURLs = []string{"https://127.0.0.1:2379"} }, etcdprobe.Unsupported},
		"no URLs":                       {func(c *cluster) { c.members[2].ClientURLs, c.members[2].PeerURLs = nil, nil }, etcdprobe.Unsupported},
		"too many members":              {func(c *cluster) { c.members = slices.Repeat(c.members, 6) }, etcdprobe.Unsupported},
		"the certificate is rejected":   {func(c *cluster) { c.issuer = "client-ca" }, etcdprobe.Interrupted},
		"the tunnel is closed":          {clientPort(accept(func(net.Conn) {})), etcdprobe.Interrupted},
		"the first server is starting": {func(c *cluster) {
			var tried atomic.Bool
			c.tunnels["2379"] = func(w http.ResponseWriter, r *http.Request) {
				if tried.Swap(true) {
					c.ServeHTTP(w, r)
				} else {
					w.WriteHeader(http.StatusServiceUnavailable)
				}
			}
		}, etcdprobe.Healthy},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			c := newCluster(t)
			tc.change(c)
			result := c.prober(t).Probe(t.Context(), c.members, nil)[fakek3s.MemberName("c")]
			assert.Equal(t, tc.want, result.State, result.Cause)
		})
	}
}

func TestProbe_ReadsAFullDatabaseThroughASlowProxy(t *testing.T) {
	t.Parallel()
	c, link := newCluster(t), &faults.Link{}
	c.SetDatabaseSize(fakek3s.Quota)
	link.SetRoundTrip(700 * time.Millisecond)
	var connections atomic.Int64
	proxy := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		connections.Add(1)
		link.ServeHTTP(w, r)
	}))
	defer proxy.Close()

	results := c.prober(t).Probe(clusterproxy.With(t.Context(), func() (*url.URL, error) { return url.Parse(proxy.URL) }), c.members, nil)
	assert.EqualValues(t, 3, connections.Load())
	assert.Equal(t, 3, results.Count(etcdprobe.Healthy), results)
	assert.Equal(t, []string{"NOSPACE"}, results.Alarms())
	assert.Equal(t, 1.0, results.Fullest().Usage())
	assert.True(t, results[fakek3s.MemberName("a")].Leader)
	assert.False(t, results[fakek3s.MemberName("b")].Leader)
}

func TestDefaultQuota_UsesTheSettingsOnlyIfTheMemberReportsNone(t *testing.T) {
	for name, tc := range map[string]struct {
		reported, want int64
		args           []string
	}{
		"reported":   {reported: 7, want: 7, args: []string{"quota-backend-bytes=9"}},
		"no setting": {want: 2 << 30},
		"two values": {want: 9, args: []string{"quota-backend-bytes=8", "--quota-backend-bytes=9"}},
		"disabled":   {want: -1, args: []string{"quota-backend-bytes=-1"}},
	} {
		results := etcdprobe.Results{"a": {Size: 1, Quota: tc.reported}}
		results.DefaultQuota("a", func() k3s.Config { return k3s.Config{"etcd-arg": tc.args} })
		assert.Equal(t, tc.want, results.Fullest().Quota, name)
	}
}

func TestProbe_FindsAServerThatRunsOnlyEtcd(t *testing.T) {
	for name, tc := range map[string]struct {
		supervisor http.HandlerFunc
		etcdOnly   bool
		listens    bool
	}{
		"K3s listens":              {accept(func(net.Conn) {}), false, true},
		"nothing listens":          {respond(http.StatusBadGateway), true, false},
		"a firewall drops packets": {hang, false, false},
	} {
		c, member := newCluster(t), fakek3s.MemberName("c")
		c.tunnels["6443"] = tc.supervisor
		result := c.prober(t).Probe(t.Context(), c.members, map[string]string{member: fakek3s.Address("c") + ":6443"})[member]
		assert.Equal(t, tc.etcdOnly, result.EtcdOnly, name)
		assert.Equal(t, tc.etcdOnly, result.Failing(), name)
		assert.Equal(t, tc.listens, result.K3sListens, name)
	}
}

func TestProbe_ReadsWhichTokenOpensTheDatastore(t *testing.T) {
	c := newCluster(t)
	before := c.prober(t).Probe(t.Context(), c.members, nil)
	assert.False(t, before.LacksToken("token"))
	assert.True(t, before.LacksToken("rotated"))

	c.RotateToken("rotated")
	before[c.members[0].Name] = c.prober(t).Probe(t.Context(), c.members[:1], nil)[c.members[0].Name]
	assert.True(t, before.LacksToken("token"), "the latest probe decides")
	assert.False(t, before.LacksToken("rotated"))
}
