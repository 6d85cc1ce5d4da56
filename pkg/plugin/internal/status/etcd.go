package status

import (
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/internal/operation"
	"github.com/capk3s/capk3s/internal/remote/etcdprobe"
	"github.com/capk3s/capk3s/internal/spec/speccheck"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/plugin/internal/output"
	"github.com/capk3s/capk3s/pkg/plugin/internal/target"
)

// database is read from the etcd members, because storing sizes in the status would cause constant writes.
type database struct {
	// Leader is the name of the leading member, or empty if that member did not respond.
	Leader string `json:"leader,omitempty"`

	// The sizes are those of the member that is closest to its quota. QuotaBytes is omitted if the quota is disabled.
	SizeBytes  int64 `json:"sizeBytes,omitempty"`
	InUseBytes int64 `json:"inUseBytes,omitempty"`
	QuotaBytes int64 `json:"quotaBytes,omitempty"`

	Alarms []string `json:"alarms,omitempty"`

	// Error says why no member could be read. The other fields are then empty.
	Error string `json:"error,omitempty"`
}

func readDatabase(ctx context.Context, s *target.Scope, now time.Time) *database {
	probes, err := probeMembers(s.WithProxy(ctx), s, now)
	if err != nil {
		return &database{Error: err.Error()}
	}
	fullest := probes.Fullest()
	d := &database{SizeBytes: fullest.Size, InUseBytes: fullest.InUse, QuotaBytes: max(fullest.Quota, 0), Alarms: probes.Alarms()}
	for _, name := range slices.Sorted(maps.Keys(probes)) {
		if probes[name].Leader {
			d.Leader = name
		}
		if d.SizeBytes == 0 {
			d.Error = fmt.Sprintf("probing member %s: %s", name, probes[name].Cause)
		}
	}
	return d
}

func probeMembers(ctx context.Context, s *target.Scope, now time.Time) (etcdprobe.Results, error) {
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
	probes := etcdprobe.New(supervisor, etcdCA.Cert, forEtcd).Probe(ctx, members)
	for name := range probes {
		probes.DefaultQuota(name, func() k3s.Config { return settings })
	}
	return probes, nil
}

func (d *database) text(w io.Writer) {
	if d.Error != "" {
		output.Row(w, "etcd database:", "unknown: "+d.Error)
		return
	}
	size := mebibytes(d.SizeBytes)
	if d.QuotaBytes > 0 {
		size += fmt.Sprintf(" of %s (%d%%)", mebibytes(d.QuotaBytes), 100*d.SizeBytes/d.QuotaBytes)
	}
	output.Row(w, "etcd leader:", d.Leader)
	output.Row(w, "etcd database:", size+", "+mebibytes(d.InUseBytes)+" in use")
	if len(d.Alarms) > 0 {
		output.Row(w, "etcd alarms:", strings.Join(d.Alarms, ", "))
	}
}

func mebibytes(bytes int64) string { return fmt.Sprintf("%.0f MiB", float64(bytes)/(1<<20)) }
