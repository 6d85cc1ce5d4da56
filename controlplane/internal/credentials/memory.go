package credentials

import (
	"crypto/sha256"
	"errors"
	"slices"
	"time"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/internal/remote/etcdprobe"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/token"
)

// Memory caches one cluster's verification results and supervisor client, so that an idle reconcile generates no key and
// parses no certificate. The zero value is ready to use. It is not safe for concurrent use.
type Memory struct {
	tokenChecks       token.Checks
	verifications     certs.Verifications
	copyVerifications certs.Verifications
	parsed            certs.Cache

	supervisor *k3s.Supervisor
	// identity is a hash of the endpoint and the CAs that the cached supervisor client uses, in order to detect when they change.
	identity [sha256.Size]byte
	renewal  time.Time

	// prober uses the supervisor client and the etcd CA with the hash etcdCA. It is nil until it is needed.
	prober *etcdprobe.Prober
	etcdCA [sha256.Size]byte
}

// Supervisor returns the cluster's supervisor client, which the caller must not close. It replaces the client if the endpoint
// or the CAs have changed, or if the client certificate has reached half of its lifetime.
func (m *Memory) Supervisor(cluster *clusterv1.Cluster, set *certs.Set, record *initialization.Record, now time.Time) (*k3s.Supervisor, error) {
	if set == nil {
		return nil, errors.New("the cluster's CAs are not available")
	}
	serverCAs := trustedServerCAs(set, record)
	clientCA := set.ClientCA()
	identity := sha256.Sum256(slices.Concat([]byte(k3s.EndpointOf(cluster).String()), serverCAs, clientCA.Cert))
	if m.supervisor != nil && m.identity == identity && now.Before(m.renewal) {
		return m.supervisor, nil
	}
	supervisor, err := certs.NewSupervisor(cluster, serverCAs, &clientCA, now)
	if err != nil {
		return nil, err
	}
	m.Close()
	m.prober = nil
	m.supervisor = supervisor
	m.identity = identity
	m.renewal = now.Add(certs.SupervisorCertificateTTL / 2)
	return supervisor, nil
}

// EtcdProber returns the prober for the cluster's etcd members. It is replaced with the supervisor client, and with the etcd CA.
func (m *Memory) EtcdProber(cluster *clusterv1.Cluster, set *certs.Set, record *initialization.Record, now time.Time) (*etcdprobe.Prober, error) {
	supervisor, err := m.Supervisor(cluster, set, record, now)
	if err != nil {
		return nil, err
	}
	ca, _ := set.Pair(certs.EtcdCA)
	if hash := sha256.Sum256(ca.Cert); m.prober == nil || m.etcdCA != hash {
		certificate, err := certs.NewClientCertificate(ca, "capk3s-controlplane", nil, certs.SupervisorCertificateTTL, now)
		if err != nil {
			return nil, errors.New("the key of the etcd CA is not available")
		}
		m.prober = etcdprobe.New(supervisor, ca.Cert, certificate)
		m.etcdCA = hash
	}
	return m.prober, nil
}

// Close closes the idle connections of the supervisor client.
func (m *Memory) Close() {
	if m.supervisor != nil {
		m.supervisor.Close()
	}
}

// trustedServerCAs returns the CA bundle for verifying the cluster's servers. During a restore or a rotation, a server may still
// use the previous server CA. The bundle then includes the root CA, which signed both the previous and the current one.
func trustedServerCAs(set *certs.Set, record *initialization.Record) []byte {
	if record.Restores() || len(record.FormerCAs) > 0 {
		return set.ServerCABundle()
	}
	return set.TrustedServerCAs()
}
