package backup

import (
	"context"
	"errors"
	"fmt"
	"io"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/internal/snapshot"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/plugin/internal/etcdsnapshot"
	"github.com/capk3s/capk3s/plugin/internal/target"
)

const (
	// SnapshotSuffix is appended to the name of a backup for its snapshot, so that a pattern such as my-cluster-*.age matches only backups.
	SnapshotSuffix = ".snapshot"

	// bucketPrefix begins the names of the snapshots in a bucket. K3s prunes by prefix, so they displace no other snapshot.
	bucketPrefix = "capk3s-backup"
)

// saveThroughEndpoint is the [SaveSnapshot] for any provider, because it needs only the control plane endpoint.
func (b *Saved) saveThroughEndpoint(ctx context.Context, tokenHash string) (Data, error) {
	s := b.scope
	if !s.Cluster.Spec.ControlPlaneEndpoint.IsValid() {
		return Data{}, target.ErrNoEndpoint
	}
	supervisor, streamer, err := connect(ctx, s)
	if err != nil {
		return Data{}, err
	}
	defer supervisor.Close()
	if err := checkSameCluster(ctx, s, supervisor); err != nil {
		return Data{}, err
	}
	settings, err := snapshot.ReadSettings(ctx, s.Client, s.KThrees())
	if err != nil {
		return Data{}, err
	}
	if settings.Bucket != nil {
		name, err := supervisor.SaveSnapshotWith(ctx, bucketPrefix, settings)
		if err == nil && VerifiedTokenHash(ctx, s) != tokenHash {
			err = errors.New("a token rotation has begun meanwhile, so this backup might not open the snapshot")
		}
		return Data{SnapshotURL: settings.Bucket.Location(name)}, err
	}
	members, err := supervisor.Members(ctx)
	if err != nil {
		return Data{}, fmt.Errorf("listing etcd's members: %w", err)
	}
	var servers []Server
	for _, member := range members {
		if member.Started() && !member.IsLearner {
			download := func(ctx context.Context, to io.Writer) error { return streamer.Stream(ctx, member, tokenHash, to) }
			servers = append(servers, Server{Name: member.Name, Download: download})
		}
	}
	return b.CopySnapshot(ctx, b.File+SnapshotSuffix, servers)
}

// connect sends no request to the servers. The caller must close the supervisor.
func connect(ctx context.Context, s *target.Scope) (*k3s.Supervisor, *etcdsnapshot.Streamer, error) {
	set, err := certs.Lookup(ctx, s.Client, client.ObjectKeyFromObject(s.Cluster))
	if err != nil {
		return nil, nil, err
	}
	const user = "clusterctl-k3s"
	now := s.Client.Now()
	etcdCA, _ := set.Pair(certs.EtcdCA)
	forEtcd, etcdErr := certs.NewClientCertificate(etcdCA, user, nil, time.Hour, now)
	// K3s opens a tunnel only for an administrator.
	forK3s, k3sErr := certs.NewClientCertificate(set.ClientCA(), user, []string{k3s.ServerOrganization, "system:masters"}, time.Hour, now)
	if err := errors.Join(etcdErr, k3sErr); err != nil {
		return nil, nil, err
	}
	supervisor, err := k3s.NewSupervisor(k3s.EndpointOf(s.Cluster), set.TrustedServerCAs(), forK3s)
	return supervisor, &etcdsnapshot.Streamer{Endpoint: supervisor, CAs: etcdCA.Cert, Certificate: forEtcd}, err
}

// checkSameCluster returns an error if the datastore was emptied. Snapshots of the empty cluster would displace those with the data.
func checkSameCluster(ctx context.Context, s *target.Scope, supervisor *k3s.Supervisor) error {
	record, err := s.ControlPlane.Record()
	if err != nil || record == nil || record.ClusterUID == "" {
		return err
	}
	switch uid, err := supervisor.ClusterUID(ctx); {
	case err != nil:
		return fmt.Errorf("contacting the servers: %w", err)
	case uid != record.ClusterUID:
		return errors.New("the endpoint serves a different or an emptied cluster, because the UID of Namespace kube-system has changed. For details, run: " +
			s.Command("status"))
	}
	return nil
}
