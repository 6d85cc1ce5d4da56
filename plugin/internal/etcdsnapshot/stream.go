package etcdsnapshot

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"slices"
	"time"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials"

	"github.com/capk3s/capk3s/internal/remote/etcdprobe"
	"github.com/capk3s/capk3s/internal/remote/tunnel"
	"github.com/capk3s/capk3s/pkg/k3s"
)

const (
	// connectTimeout limits each tunnel, and the first request in it.
	connectTimeout = 15 * time.Second

	// idleTimeout limits the wait for each part of a snapshot. The whole transfer has no limit, because the link may be slow.
	idleTimeout = time.Minute

	// tunnelAttempts is for egress-selector-mode "pod", in which only the member's own server opens a tunnel to it. A load balancer can
	// select a different server for each connection.
	tunnelAttempts = 5

	// maxSize keeps an endless stream from filling the disk. etcd recommends a database of at most 8 GiB.
	maxSize = 32 << 30
)

// ErrOtherToken means that a server's data is not encrypted with the token of the backup.
var ErrOtherToken = errors.New("it has a different token than the backup, which could not open its snapshot")

// Streamer reads snapshots from etcd's members, through tunnels at the control plane endpoint. It stores nothing on a server.
type Streamer struct {
	Endpoint etcdprobe.Dialer

	// CAs is the PEM bundle of the etcd CA, which must have issued Certificate.
	CAs         []byte
	Certificate tls.Certificate
}

// Stream writes a member's snapshot, which ends with the checksum that a restore requires. It writes nothing unless the member reaches a
// quorum, and has bootstrap data for the [k3s.TokenHash].
func (s Streamer) Stream(ctx context.Context, member k3s.Member, tokenHash string, to io.Writer) error {
	address, err := clientAddress(member)
	if err != nil {
		return err
	}
	conn, err := s.openTunnel(ctx, address)
	if err != nil {
		return err
	}
	defer conn.Close()
	client, err := s.newClient(conn, address)
	if err != nil {
		return err
	}
	defer client.Close()
	if err := checkToken(ctx, client, tokenHash); err != nil {
		return err
	}
	return receive(ctx, etcdserverpb.NewMaintenanceClient(client), to)
}

// clientAddress skips a loopback address, which K3s' tunnel would treat as that of the server behind the endpoint.
func clientAddress(member k3s.Member) (string, error) {
	for _, clientURL := range member.ClientURLs {
		parsed, err := url.Parse(clientURL)
		if err != nil {
			continue
		}
		if ip := net.ParseIP(parsed.Hostname()); ip != nil && !ip.IsLoopback() {
			return parsed.Host, nil
		}
	}
	return "", errors.New("etcd lists no IP address for it")
}

func (s Streamer) openTunnel(ctx context.Context, address string) (conn net.Conn, err error) {
	ctx, cancel := context.WithTimeout(ctx, connectTimeout)
	defer cancel()
	for range tunnelAttempts {
		if conn, err = s.Endpoint.Dial(ctx); err != nil {
			return nil, err
		}
		conn, err = tunnel.Open(ctx, conn, "the control plane endpoint", address, http.Header{})
		if _, isRefused := errors.AsType[*tunnel.RefusedError](err); !isRefused {
			break
		}
	}
	return conn, err
}

// newClient returns a client that uses only conn, so that the snapshot comes from the member that was checked.
func (s Streamer) newClient(conn net.Conn, address string) (*grpc.ClientConn, error) {
	unused := make(chan net.Conn, 1)
	unused <- conn
	close(unused)
	dial := func(context.Context, string) (net.Conn, error) {
		if conn, isFirst := <-unused; isFirst {
			return conn, nil
		}
		return nil, net.ErrClosed
	}
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM(s.CAs)
	security := credentials.NewTLS(&tls.Config{MinVersion: tls.VersionTLS12, RootCAs: roots, Certificates: []tls.Certificate{s.Certificate}})
	return grpc.NewClient("passthrough:///"+address, grpc.WithContextDialer(dial), grpc.WithTransportCredentials(security), grpc.WithNoProxy())
}

// checkToken uses a linearizable read. A member that is cut off fails it, but would still send a snapshot of its stale data.
func checkToken(ctx context.Context, client *grpc.ClientConn, tokenHash string) error {
	ctx, cancel := context.WithTimeout(ctx, connectTimeout)
	defer cancel()
	key := bootstrapPrefix + tokenHash
	response, err := etcdserverpb.NewKVClient(client).Range(ctx, &etcdserverpb.RangeRequest{Key: []byte(key), RangeEnd: []byte(key + "\x00"), KeysOnly: true})
	if err != nil {
		return fmt.Errorf("reading from etcd: %w", err)
	}
	if !slices.ContainsFunc(response.Kvs, func(pair *mvccpb.KeyValue) bool { return string(pair.Key) == key }) {
		return ErrOtherToken
	}
	return nil
}

func receive(ctx context.Context, etcd etcdserverpb.MaintenanceClient, to io.Writer) error {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	idle := time.AfterFunc(idleTimeout, func() { cancel(fmt.Errorf("etcd has sent no data for %s", idleTimeout)) })
	defer idle.Stop()
	stream, err := etcd.Snapshot(ctx, &etcdserverpb.SnapshotRequest{})
	if err != nil {
		return fmt.Errorf("requesting the snapshot: %w", err)
	}
	for size := uint64(0); ; {
		part, err := stream.Recv()
		switch {
		case errors.Is(err, io.EOF):
			return nil
		case ctx.Err() != nil:
			return context.Cause(ctx)
		case err != nil:
			return fmt.Errorf("receiving the snapshot: %w", err)
		}
		if size += uint64(len(part.Blob)); max(size, part.RemainingBytes) > maxSize {
			return fmt.Errorf("its snapshot exceeds the limit of %d GiB", maxSize>>30)
		}
		if _, err := to.Write(part.Blob); err != nil {
			return err
		}
		if len(part.Blob) > 0 {
			idle.Reset(idleTimeout)
		}
	}
}
