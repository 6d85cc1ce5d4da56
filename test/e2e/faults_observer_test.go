//go:build e2e && docker

package e2e

import (
	"bytes"
	"context"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"io"
	"maps"
	"os"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/test/faults"
)

// etcdObserver samples the true state of a cluster. It connects straight to each member, and shares no code with the operator's probes.
type etcdObserver struct {
	t           testing.TB
	cluster     *dockerCluster
	credentials credentials.TransportCredentials

	operatorDown atomic.Bool

	// Only sample uses these fields. journals holds how much of each server's log was read.
	voters   []string
	journals map[string]int64
	lastLine string

	mu           sync.Mutex
	members      map[string]*grpc.ClientConn
	samples      faults.History
	excusedUntil time.Time
}

// observeEtcd samples a settled cluster until the running test ends.
func (c *dockerCluster) observeEtcd() *etcdObserver {
	c.t.Helper()
	ca, err := certs.LookupPair(c.t.Context(), c.at.Client, client.ObjectKey{Namespace: c.namespace, Name: c.name}, certs.EtcdCA)
	require.NoError(c.t, err)
	certificate, err := certs.NewClientCertificate(ca, "observer", nil, 24*time.Hour, time.Now())
	require.NoError(c.t, err)
	config := &tls.Config{MinVersion: tls.VersionTLS12, RootCAs: x509.NewCertPool(), Certificates: []tls.Certificate{certificate}}
	config.RootCAs.AppendCertsFromPEM(ca.Cert)

	o := &etcdObserver{t: c.t, cluster: c, credentials: credentials.NewTLS(config), journals: map[string]int64{}, members: map[string]*grpc.ClientConn{}}
	c.awaitMovable()
	for _, server := range c.servers() {
		o.addVoter(server.Status.NodeRef.Name, c.hostOf(&server).Address().String()+":2379")
	}
	o.sample(o.t.Context())
	var sampler sync.WaitGroup
	sampler.Go(func() { wait.UntilWithContext(o.t.Context(), o.sample, time.Second) })
	c.t.Cleanup(func() {
		sampler.Wait()
		for _, conn := range o.members {
			assert.NoError(o.t, conn.Close())
		}
	})
	return o
}

func (o *etcdObserver) addVoter(server, address string) {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.voters = append(o.voters, server)
	if o.members[server] == nil {
		conn, err := grpc.NewClient(address, grpc.WithTransportCredentials(o.credentials), grpc.WithNoProxy())
		assert.NoError(o.t, err)
		o.members[server] = conn
	}
}

func (o *etcdObserver) member(server string) *grpc.ClientConn {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.members[server]
}

// memberView is what one member reports. members is nil if it has no quorum.
type memberView struct {
	members []*etcdserverpb.Member
	alarm   bool
}

func (o *etcdObserver) read(ctx context.Context, server string) (view memberView) {
	ctx, cancel := context.WithTimeout(ctx, 2*time.Second)
	defer cancel()
	conn := o.member(server)
	conn.ResetConnectBackoff()
	if list, err := etcdserverpb.NewClusterClient(conn).MemberList(ctx, &etcdserverpb.MemberListRequest{Linearizable: true}); err == nil {
		status, _ := etcdserverpb.NewMaintenanceClient(conn).Status(ctx, &etcdserverpb.StatusRequest{})
		view = memberView{members: list.Members, alarm: strings.Contains(strings.Join(status.GetErrors(), " "), "alarm:")}
	}
	return view
}

func (o *etcdObserver) sample(ctx context.Context) {
	sample := faults.Sample{At: time.Now(), Voters: map[string]bool{}}
	status := o.readStatus(ctx, &sample)
	asked, views := o.voters, make([]memberView, len(o.voters))
	var reads sync.WaitGroup
	for i, server := range asked {
		reads.Go(func() { views[i] = o.read(ctx, server) })
	}
	reads.Wait()
	if ctx.Err() != nil {
		return
	}
	if i := slices.IndexFunc(views, func(view memberView) bool { return view.members != nil }); i >= 0 {
		sample.Alarm = views[i].alarm
		o.voters = nil
		for _, member := range views[i].members {
			if !member.IsLearner && len(member.ClientURLs) > 0 {
				node, _, _ := strings.CutLast(member.Name, "-")
				o.addVoter(node, strings.TrimPrefix(member.ClientURLs[0], "https://"))
			}
		}
	}
	for _, server := range o.voters {
		// etcd promotes only a member that works.
		i := slices.Index(asked, server)
		sample.Voters[server] = i < 0 || views[i].members != nil
		if o.wasStopped(server) {
			sample.Stopped = append(sample.Stopped, server)
		}
	}
	o.record(sample, status)
}

// readStatus adds the reported health to a sample, and returns it as text.
func (o *etcdObserver) readStatus(ctx context.Context, sample *faults.Sample) string {
	c, controlPlane := o.cluster, &controlplanev1.KThreesControlPlane{}
	if o.operatorDown.Load() || c.at.Client.Get(ctx, client.ObjectKey{Namespace: c.namespace, Name: c.ownerName()}, controlPlane) != nil {
		return "none"
	}
	condition := conditions.Get(controlPlane, controlplanev1.EtcdClusterHealthyCondition)
	// A server that runs only etcd, or has lost its member, is a problem although all members work.
	if !strings.Contains(condition.Message, "runs only etcd") && !strings.Contains(condition.Message, "no etcd member") {
		sample.Reported = condition.Status
	}
	return fmt.Sprintf("%s %.250q", condition.Status, condition.Message)
}

// wasStopped reports whether the new lines of a server's journal show a request to stop K3s. A crash has no such line.
func (o *etcdObserver) wasStopped(server string) bool {
	journal, err := os.Open(o.cluster.engine.MachineLog(o.cluster.containerOfNode(server)))
	if !assert.NoError(o.t, err) {
		return false
	}
	defer journal.Close()
	offset, known := o.journals[server]
	lines, err := io.ReadAll(io.NewSectionReader(journal, offset, 1<<40))
	assert.NoError(o.t, err)
	o.journals[server] += int64(len(lines))
	return known && bytes.Contains(lines, []byte("Stopping k3s.service"))
}

// record stores a sample, and logs it if it differs from the previous one.
func (o *etcdObserver) record(sample faults.Sample, status string) {
	o.mu.Lock()
	defer o.mu.Unlock()
	if sample.At.Before(o.excusedUntil) {
		sample.Stopped = nil
	}
	o.samples = append(o.samples, sample)
	line := fmt.Sprintf("voters %v, failing %v, stopped %v, alarm %t; status %s",
		slices.Sorted(maps.Keys(sample.Voters)), sample.Failing(), sample.Stopped, sample.Alarm, status)
	if line != o.lastLine {
		o.t.Log(sample.At.Format(time.TimeOnly), strings.ReplaceAll(line, o.cluster.ownerName()+"-", ""))
		o.lastLine = line
	}
}

// excuseStops must be called just before the test itself stops K3s.
func (o *etcdObserver) excuseStops() {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.excusedUntil = time.Now().Add(10 * time.Second)
}

func (o *etcdObserver) history() faults.History {
	o.mu.Lock()
	defer o.mu.Unlock()
	return slices.Clip(o.samples)
}

func (o *etcdObserver) latest() faults.Sample {
	history := o.history()
	return history[len(history)-1]
}
