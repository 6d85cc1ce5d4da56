package etcdprobe

import (
	"context"
	"crypto/tls"
	"errors"
	"io"
	"net"
	"net/netip"
	"regexp"
	"sync/atomic"
	"time"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/status"

	"github.com/capk3s/capk3s/internal/remote/isolation"
)

// maxBytes limits all that a member sends after the TLS handshake. A real member sends less than 1 KiB.
const maxBytes = 32 << 10

var silent = Result{State: Down, Cause: "it does not respond"}

// query reads the state of a member through a tunnel. timeout limits each step.
func (p *Prober) query(ctx context.Context, tunnel net.Conn, id uint64, address netip.Addr, timeout time.Duration) Result {
	conn := tls.Client(tunnel, &tls.Config{
		MinVersion: tls.VersionTLS12, ServerName: address.String(), RootCAs: p.roots, NextProtos: []string{"h2"},
		Certificates: []tls.Certificate{p.certificate},
	})
	handshakeCtx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	err := conn.HandshakeContext(handshakeCtx)
	switch _, unverified := errors.AsType[*tls.CertificateVerificationError](err); {
	case unverified:
		return Result{State: Unsupported, Cause: "the member's certificate does not match the stored etcd CA"}
	case errors.Is(err, context.DeadlineExceeded):
		// The kernel accepts connections for a frozen process.
		return silent
	case err != nil:
		return interrupted
	}
	client, err := newClient(conn)
	if err != nil {
		return interrupted
	}
	defer client.Close()
	result := readHealth(ctx, client, id, timeout)
	if result.State == Healthy {
		result.CertificateExpiry = conn.ConnectionState().PeerCertificates[0].NotAfter
		result.TokenHashes = readTokenHashes(ctx, client, timeout)
	}
	return result
}

// bootstrapKey matches the key of K3s' encrypted bootstrap data, which ends with the hash of its token.
var bootstrapKey = regexp.MustCompile(`^/bootstrap/([0-9a-f]{12})$`)

// readTokenHashes returns nil if the request fails, or the response is incomplete or unexpected. It reads no values. The read need
// not be linearizable, because the member has just completed such a read.
func readTokenHashes(ctx context.Context, client *grpc.ClientConn, timeout time.Duration) (hashes []string) {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	response, err := etcdserverpb.NewKVClient(client).Range(ctx, &etcdserverpb.RangeRequest{
		Key: []byte("/bootstrap/"), RangeEnd: []byte("/bootstrap0"), KeysOnly: true, Serializable: true, Limit: 8,
	})
	if err != nil || response.More {
		return nil
	}
	for _, pair := range response.Kvs {
		match := bootstrapKey.FindSubmatch(pair.Key)
		if match == nil {
			return nil
		}
		hashes = append(hashes, string(match[1]))
	}
	return hashes
}

func readHealth(ctx context.Context, client *grpc.ClientConn, id uint64, timeout time.Duration) Result {
	statusCtx, cancelStatus := context.WithTimeout(ctx, timeout)
	defer cancelStatus()
	response, err := etcdserverpb.NewMaintenanceClient(client).Status(statusCtx, &etcdserverpb.StatusRequest{})
	switch {
	case status.Code(err) == codes.DeadlineExceeded:
		return silent
	case err != nil:
		return inconclusive(err)
	case response.Header.GetMemberId() != id:
		return Result{State: Down, Cause: "a different member has its address"}
	}

	// The status alone is not enough: a member still names its leader for up to ten seconds after it was cut off.
	err = rpctypes.ErrGRPCNoLeader
	if response.Leader != 0 {
		readCtx, cancelRead := context.WithTimeout(ctx, timeout)
		defer cancelRead()
		_, err = etcdserverpb.NewClusterClient(client).MemberList(readCtx, &etcdserverpb.MemberListRequest{Linearizable: true})
	}
	result := resultOf(response)
	switch {
	case err == nil:
		result.State, result.At = Healthy, time.Now()
	case lacksQuorum(err):
		result.State, result.Cause = CutOff, "it responds, but cannot reach a quorum of the members"
		result.Leader = false
	default:
		return inconclusive(err)
	}
	return result
}

func lacksQuorum(err error) bool {
	return status.Code(err) == codes.DeadlineExceeded || errors.Is(err, rpctypes.ErrGRPCNoLeader) || errors.Is(err, rpctypes.ErrGRPCTimeout)
}

// inconclusive returns the result for an error that does not show whether the member works.
func inconclusive(err error) Result {
	switch status.Code(err) {
	case codes.PermissionDenied, codes.Unauthenticated, codes.InvalidArgument, codes.Unimplemented:
		return Result{State: Unsupported, Cause: "the member rejects the request"}
	default:
		return interrupted
	}
}

// newClient returns a gRPC client that uses only conn. gRPC's own TLS is off, because conn is already encrypted and verified.
func newClient(conn *tls.Conn) (*grpc.ClientConn, error) {
	var used atomic.Bool
	dial := func(context.Context, string) (net.Conn, error) {
		if used.Swap(true) {
			return nil, net.ErrClosed
		}
		return limitedConn{Conn: conn, reader: io.LimitReader(conn, maxBytes)}, nil
	}
	return grpc.NewClient("passthrough:///etcd", grpc.WithContextDialer(dial), grpc.WithTransportCredentials(insecure.NewCredentials()),
		grpc.WithNoProxy(), grpc.WithDisableRetry(), grpc.WithDisableServiceConfig(),
		grpc.WithMaxHeaderListSize(isolation.MaxHeaderBytes), grpc.WithDefaultCallOptions(grpc.MaxCallRecvMsgSize(maxBytes)),
		// Two small requests need neither large buffers nor the pings that measure the bandwidth.
		grpc.WithReadBufferSize(0), grpc.WithWriteBufferSize(1<<10), grpc.WithStaticStreamWindowSize(64<<10))
}

type limitedConn struct {
	net.Conn
	reader io.Reader
}

// Read implements [io.Reader].
func (c limitedConn) Read(p []byte) (int, error) { return c.reader.Read(p) }
