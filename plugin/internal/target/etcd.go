package target

import (
	"context"
	"errors"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/internal/operation"
	"github.com/capk3s/capk3s/internal/remote/etcdprobe"
	"github.com/capk3s/capk3s/internal/spec/speccheck"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// ProbeMembers reads the state of each member of the embedded etcd. It needs the keys of the client CA and of the etcd CA.
func (s *Scope) ProbeMembers(ctx context.Context, now time.Time) (etcdprobe.Results, error) {
	set, err := certs.Lookup(ctx, s.Client, client.ObjectKeyFromObject(s.Cluster))
	if err != nil {
		return nil, err
	}
	const user = "clusterctl-k3s"
	etcdCA, _ := set.Pair(certs.EtcdCA)
	forEtcd, etcdErr := certs.NewClientCertificate(etcdCA, user, nil, time.Hour, now)
	// K3s opens a tunnel only for an administrator.
	forK3s, k3sErr := certs.NewClientCertificate(set.ClientCA(), user, []string{k3s.ServerOrganization, "system:masters"}, time.Hour, now)
	if err := errors.Join(etcdErr, k3sErr); err != nil {
		return nil, err
	}
	supervisor, err := k3s.NewSupervisor(k3s.EndpointOf(s.Cluster), set.TrustedServerCAs(), forK3s)
	if err != nil {
		return nil, err
	}
	defer supervisor.Close()
	members, err := supervisor.Members(ctx)
	if err != nil {
		return nil, err
	}
	settings := speccheck.DropIns{}.ServerSettings(s.Cluster, s.ControlPlane.ServerSpec())
	if !operation.ReachesEachServer(len(members), settings) {
		return nil, errors.New(etcdprobe.PodEgress)
	}
	probes := etcdprobe.New(supervisor, etcdCA.Cert, forEtcd).Probe(ctx, members, nil)
	for name := range probes {
		probes.DefaultQuota(name, func() k3s.Config { return settings })
	}
	return probes, nil
}
