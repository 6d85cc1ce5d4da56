package fakek3s

import (
	"context"
	"crypto/sha256"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"fmt"
	"net"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials"
)

const (
	etcdClientPort = "2379"
	etcdPeerPort   = "2380"

	// Quota is etcd's default limit for its database.
	Quota = 2 << 30

	// emptySize is the size of a new cluster's database.
	emptySize = 4 << 20
)

// SetDatabaseSize sets the size that all members report. From [Quota] on, they also report the alarm NOSPACE.
func (c *Cluster) SetDatabaseSize(bytes int64) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.databaseSize = bytes
}

// serveEtcd serves a member's client port on a connection, in the background.
func (c *Cluster) serveEtcd(conn net.Conn, target *server) {
	config, err := target.etcdTLS()
	if err != nil {
		_ = conn.Close()
		return
	}
	etcd, api := grpc.NewServer(grpc.Creds(credentials.NewTLS(config))), &etcdAPI{cluster: c, server: target}
	etcdserverpb.RegisterMaintenanceServer(etcd, api)
	etcdserverpb.RegisterClusterServer(etcd, api)
	etcdserverpb.RegisterKVServer(etcd, api)
	_ = etcd.Serve(&oneConnection{conn: conn})
}

// newEtcdTLS follows genETCDCerts in pkg/daemons/control/deps.
func (s *server) newEtcdTLS() (*tls.Config, error) {
	ca, err := tls.X509KeyPair(s.files[etcdCA+".crt"], s.files[etcdCA+".key"])
	if err != nil {
		return nil, fmt.Errorf("loading the etcd CA: %w", err)
	}
	serving, err := issue(&ca, &x509.Certificate{
		Subject: pkix.Name{CommonName: "etcd-server"}, IPAddresses: []net.IP{net.ParseIP(Address(s.name))},
		NotBefore: ca.Leaf.NotBefore, NotAfter: s.started.AddDate(1, 0, 0),
		KeyUsage: x509.KeyUsageDigitalSignature, ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth, x509.ExtKeyUsageClientAuth},
	})
	if err != nil {
		return nil, err
	}
	clients := x509.NewCertPool()
	clients.AppendCertsFromPEM(s.files[etcdCA+".crt"])
	return &tls.Config{
		MinVersion: tls.VersionTLS12, Certificates: []tls.Certificate{*serving}, ClientCAs: clients, ClientAuth: tls.RequireAndVerifyClientCert,
	}, nil
}

// etcdAPI is the gRPC API of one member.
type etcdAPI struct {
	etcdserverpb.UnimplementedMaintenanceServer
	etcdserverpb.UnimplementedClusterServer
	etcdserverpb.UnimplementedKVServer
	cluster *Cluster
	server  *server
}

// Status follows etcd 3.6. The oldest connected member is the leader.
func (a *etcdAPI) Status(context.Context, *etcdserverpb.StatusRequest) (*etcdserverpb.StatusResponse, error) {
	c, id := a.cluster, memberOf(a.server.name).id()
	c.mu.Lock()
	defer c.mu.Unlock()
	status := &etcdserverpb.StatusResponse{
		Header: &etcdserverpb.ResponseHeader{MemberId: id}, DbSize: c.databaseSize, DbSizeInUse: c.databaseSize, DbSizeQuota: Quota,
	}
	if c.reachesQuorum(a.server) {
		status.Leader = memberOf(c.answering().name).id()
	} else {
		status.Errors = append(status.Errors, "etcdserver: no leader")
	}
	if c.databaseSize >= Quota {
		status.Errors = append(status.Errors, (&etcdserverpb.AlarmMember{MemberID: id, Alarm: etcdserverpb.AlarmType_NOSPACE}).String())
	}
	return status, nil
}

// MemberList blocks a linearizable request without a quorum.
func (a *etcdAPI) MemberList(ctx context.Context, request *etcdserverpb.MemberListRequest) (*etcdserverpb.MemberListResponse, error) {
	c, list := a.cluster, &etcdserverpb.MemberListResponse{}
	c.mu.Lock()
	blocks := request.Linearizable && !c.reachesQuorum(a.server)
	for _, m := range c.members {
		list.Members = append(list.Members, m.info())
	}
	c.mu.Unlock()
	if blocks {
		<-ctx.Done()
		return nil, ctx.Err()
	}
	return list, nil
}

// Snapshot sends a text that names the member, and then its checksum. Like etcd, it needs no quorum.
func (a *etcdAPI) Snapshot(_ *etcdserverpb.SnapshotRequest, stream etcdserverpb.Maintenance_SnapshotServer) error {
	database := []byte("the database of " + a.server.name)
	checksum := sha256.Sum256(database)
	if err := stream.Send(&etcdserverpb.SnapshotResponse{Blob: database}); err != nil {
		return err
	}
	return stream.Send(&etcdserverpb.SnapshotResponse{Blob: checksum[:]})
}

// Range has only the key of the bootstrap data, without its value. It follows storageKey in pkg/cluster/encrypt.go.
func (a *etcdAPI) Range(_ context.Context, request *etcdserverpb.RangeRequest) (*etcdserverpb.RangeResponse, error) {
	a.cluster.mu.Lock()
	defer a.cluster.mu.Unlock()
	if !request.Serializable && !a.cluster.reachesQuorum(a.server) {
		return nil, rpctypes.ErrGRPCTimeout
	}
	key, response := "/bootstrap/"+hexDigest(a.cluster.stored.passwords.server)[:12], &etcdserverpb.RangeResponse{}
	if string(request.Key) <= key && key < string(request.RangeEnd) {
		response.Kvs = []*mvccpb.KeyValue{{Key: []byte(key)}}
	}
	return response, nil
}
