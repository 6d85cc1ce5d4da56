package target

import (
	"context"
	"errors"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	appsv1 "k8s.io/api/apps/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/test/providers"
)

// installed is a provider as the API server shows it. Its times are on the API server's clock.
type installed struct {
	deployment *appsv1.Deployment
	listed     bool

	// lease is empty if the provider has no Lease.
	lease           client.ObjectKey
	holder          string
	period, expires time.Duration

	// The Lease is renewed once in each period from acquired until stopped, which may be zero.
	acquired, stopped time.Time

	// skew is the error of the provider's clock.
	skew time.Duration
}

func (p *installed) addFlags(flags ...string) {
	manager := &p.deployment.Spec.Template.Spec.Containers[0]
	manager.Args = append(manager.Args, flags...)
}

// installation is a client for a management cluster in which clusterctl has installed all providers.
type installation struct {
	client.Client
	core, bootstrap, controlPlane, infrastructure *installed
	shards                                        []*installed

	// skew is the API server's time minus the user's.
	skew              time.Duration
	listErr, leaseErr error
	requests          int
}

func newInstallation(t *testing.T) *installation {
	t.Helper()
	i := &installation{}
	running := func(name, lease string, period, expires time.Duration) *installed {
		d := providers.Deployment(t, name)
		d.Status = appsv1.DeploymentStatus{ObservedGeneration: 1, ReadyReplicas: 1}
		return &installed{
			deployment: d, listed: true, lease: client.ObjectKey{Namespace: d.Namespace, Name: lease}, holder: d.Name + "-abc_123",
			period: period, expires: expires, acquired: time.Now().Add(-24 * time.Hour),
		}
	}
	i.core = running("cluster-api", "controller-leader-election-capi", 2*time.Second, 15*time.Second)
	i.bootstrap = running("bootstrap-k3s", "capk3s-bootstrap", 3*time.Second, time.Minute)
	i.controlPlane = running("control-plane-k3s", "capk3s-control-plane", 3*time.Second, time.Minute)
	i.infrastructure = running("infrastructure-k3s", "capk3s-infrastructure", 3*time.Second, time.Minute)
	return i
}

func (i *installation) all() []*installed {
	return slices.Concat([]*installed{i.core, i.bootstrap, i.controlPlane, i.infrastructure}, i.shards)
}

func (i *installation) ago(d time.Duration) time.Time { return time.Now().Add(i.skew - d) }

func (i *installation) management() *Management {
	m := &Management{Client: i, clock: &serverClock{}, flags: []string{"--kubeconfig", "file"}}
	m.clock.offset.Store(int64(i.skew))
	return m
}

// addStoppedShard adds a copy of the control plane provider, as docs/sharding.md does.
func (i *installation) addStoppedShard(flags ...string) {
	shard := *i.controlPlane
	shard.deployment = shard.deployment.DeepCopy()
	shard.lease.Name, shard.stopped = "capk3s-control-plane-b", i.ago(time.Hour)
	shard.addFlags(append(flags, "--leader-election-id="+shard.lease.Name)...)
	i.shards = append(i.shards, &shard)
}

func (i *installation) List(_ context.Context, list client.ObjectList, _ ...client.ListOption) error {
	i.requests++
	for n, p := range i.all() {
		switch list := list.(type) {
		case *appsv1.DeploymentList:
			if p.deployment != nil {
				list.Items = append(list.Items, *p.deployment)
			}
		case *metav1.PartialObjectMetadataList:
			if names := []string{"cluster-api", "bootstrap-k3s", "control-plane-k3s", "infrastructure-k3s"}; p.listed && n < len(names) {
				list.Items = append(list.Items, metav1.PartialObjectMetadata{Namespace: p.lease.Namespace, Name: names[n]})
			}
		}
	}
	return i.listErr
}

func (i *installation) Get(_ context.Context, key client.ObjectKey, object client.Object, _ ...client.GetOption) error {
	i.requests++
	n := slices.IndexFunc(i.all(), func(p *installed) bool { return p.lease == key })
	if n < 0 {
		return apierrors.NewNotFound(coordinationv1.Resource("leases"), key.Name)
	}
	p, last := i.all()[n], i.ago(0)
	if !p.stopped.IsZero() && p.stopped.Before(last) {
		last = p.stopped
	}
	renewed := p.acquired.Add(last.Sub(p.acquired).Truncate(p.period))
	lease := object.(*coordinationv1.Lease)
	lease.ManagedFields = []metav1.ManagedFieldsEntry{{Time: &metav1.Time{Time: renewed.Truncate(time.Second)}}}
	lease.Spec = coordinationv1.LeaseSpec{
		HolderIdentity: &p.holder, LeaseDurationSeconds: new(int32(p.expires.Seconds())),
		AcquireTime: &metav1.MicroTime{Time: p.acquired.Add(p.skew)}, RenewTime: &metav1.MicroTime{Time: renewed.Add(p.skew)},
	}
	return i.leaseErr
}

var errForbidden = apierrors.NewForbidden(coordinationv1.Resource("leases"), "", errors.New("no role"))

func TestProviderProblem_ReportsOnlyProvidersThatDoNotWriteTheStatus(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		change func(*installation, *clusterv1.Cluster)
		want   string
	}{
		"healthy": {change: func(*installation, *clusterv1.Cluster) {}},
		"dead host, whose Pods are still ready and whose Leases are still valid": {func(i *installation, _ *clusterv1.Cluster) {
			for _, p := range i.all() {
				p.stopped = i.ago(18 * time.Second)
			}
		}, "The status may be outdated, because provider control-plane-k3s has not renewed its Lease since 1999-12-31T23:59:42Z. " +
			"Also not running: cluster-api, bootstrap-k3s, infrastructure-k3s. " +
			"Check its Pod and the Pod's Node: kubectl get pods -n capi-k3s-control-plane-system -o wide --kubeconfig file"},
		"late renewal": {change: func(i *installation, _ *clusterv1.Cluster) { i.controlPlane.stopped = i.ago(9 * time.Second) }},
		"no ready Pod": {func(i *installation, _ *clusterv1.Cluster) {
			i.core.stopped, i.core.deployment.Status.ReadyReplicas = i.ago(time.Minute), 0
		}, "provider cluster-api has no ready Pod"},
		"Pod that has never started": {func(i *installation, _ *clusterv1.Cluster) {
			i.core.lease.Name, i.core.deployment.Status.ReadyReplicas = "", 0
		}, "provider cluster-api has no ready Pod"},
		"released Lease": {
			func(i *installation, _ *clusterv1.Cluster) { i.bootstrap.holder = "" },
			"provider bootstrap-k3s does not hold its Lease capi-k3s-bootstrap-system/capk3s-bootstrap",
		},
		"scaled to zero": {func(i *installation, _ *clusterv1.Cluster) {
			i.bootstrap.holder, i.bootstrap.deployment.Spec.Replicas = "", new(int32(0))
		}, "is scaled to zero. To start it, run: kubectl scale deployment capi-k3s-bootstrap-controller-manager -n capi-k3s-bootstrap-system --replicas=1"},
		"deleted Deployment": {func(i *installation, _ *clusterv1.Cluster) {
			i.infrastructure.deployment, i.infrastructure.holder = nil, ""
		}, "provider infrastructure-k3s has no Deployment in namespace capi-k3s-infrastructure-system"},
		"deleted capi-system":     {func(i *installation, _ *clusterv1.Cluster) { i.core = &installed{} }, "provider cluster-api is not installed"},
		"provider that is unused": {change: func(i *installation, _ *clusterv1.Cluster) { i.infrastructure = &installed{} }},
		"provider of different infrastructure": {change: func(i *installation, cluster *clusterv1.Cluster) {
			i.infrastructure.holder, cluster.Spec.InfrastructureRef.Kind = "", "DockerCluster"
		}},
		"no clusterctl, and Cluster API outside": {change: func(i *installation, _ *clusterv1.Cluster) {
			i.core, i.controlPlane.listed = &installed{}, false
		}},
		"process outside with the Lease": {change: func(i *installation, _ *clusterv1.Cluster) { i.core.deployment, i.controlPlane.deployment = nil, nil }},
		"process outside without a Lease": {change: func(i *installation, _ *clusterv1.Cluster) {
			i.core.lease.Name, i.core.deployment.Status = "", appsv1.DeploymentStatus{}
			i.bootstrap.lease.Name, i.bootstrap.deployment.Spec.Replicas = "", new(int32(0))
		}},
		"no leader election": {change: func(i *installation, _ *clusterv1.Cluster) {
			i.controlPlane.addFlags("--leader-elect=false")
			i.controlPlane.holder = ""
		}},
		"longer retry period": {change: func(i *installation, _ *clusterv1.Cluster) {
			i.controlPlane.addFlags("--leader-elect-retry-period", "30s")
			i.controlPlane.stopped = i.ago(40 * time.Second)
		}},
		"Deployments are forbidden": {change: func(i *installation, _ *clusterv1.Cluster) { i.core.holder, i.listErr = "", errForbidden }},
		"Leases are forbidden":      {change: func(i *installation, _ *clusterv1.Cluster) { i.core.holder, i.leaseErr = "", errForbidden }},
		"failed request": {
			func(i *installation, _ *clusterv1.Cluster) { i.leaseErr = errors.New("timeout") },
			"the providers cannot be checked: reading Lease capi-k3s-control-plane-system/capk3s-control-plane: timeout",
		},
		"user's clock is ahead":      {change: func(i *installation, _ *clusterv1.Cluster) { i.skew = -time.Hour }},
		"provider's clock is behind": {change: func(i *installation, _ *clusterv1.Cluster) { i.core.skew = -time.Hour }},
		"stopped, with wrong clocks": {func(i *installation, _ *clusterv1.Cluster) {
			i.skew, i.core.skew = time.Hour, time.Hour
			i.core.stopped = i.ago(time.Minute)
		}, "provider cluster-api has not renewed its Lease"},
		"new leader": {
			func(i *installation, _ *clusterv1.Cluster) { i.controlPlane.acquired = i.ago(4 * time.Second) },
			"provider control-plane-k3s has just started. Allow it 20s to update the status.",
		},
		"new leader, and a newer cluster": {change: func(i *installation, cluster *clusterv1.Cluster) {
			i.controlPlane.acquired, cluster.CreationTimestamp.Time = i.ago(4*time.Second), i.ago(2*time.Second)
		}},
		"shard with a different label":   {change: func(i *installation, _ *clusterv1.Cluster) { i.addStoppedShard("--watch-filter=b") }},
		"shard of a different namespace": {change: func(i *installation, _ *clusterv1.Cluster) { i.addStoppedShard("--namespace", "other") }},
		"shard of the cluster": {func(i *installation, cluster *clusterv1.Cluster) {
			i.addStoppedShard("--watch-filter=b")
			cluster.Labels = map[string]string{clusterv1.WatchLabel: "b"}
		}, "provider control-plane-k3s has not renewed its Lease"},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				i, cluster := newInstallation(t), &clusterv1.Cluster{}
				cluster.Spec.InfrastructureRef = clusterv1.ContractVersionedObjectReference{Kind: "KThreesSSHCluster", Name: "c"}
				c.change(i, cluster)
				problem := i.management().ProviderProblem(t.Context(), cluster)
				assert.Equal(t, c.want == "", problem == "", problem)
				assert.Contains(t, problem, c.want)
			})
		})
	}
}

func TestConfirm_RequiresARenewalAfterTheReading(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		change  func(*installation)
		want    string
		longest time.Duration
	}{
		"healthy":             {change: func(*installation) {}, longest: 4 * time.Second},
		"host has just died":  {func(i *installation) { i.controlPlane.stopped = i.ago(0) }, "has not renewed its Lease", 17 * time.Second},
		"Pods have just come": {func(i *installation) { i.controlPlane.acquired = i.ago(4 * time.Second) }, "has just started", 0},
		"forbidden":           {change: func(i *installation) { i.leaseErr = errForbidden }},
		"no leader election": {change: func(i *installation) {
			for _, p := range i.all() {
				p.addFlags("--leader-elect=false")
			}
		}},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				i, start := newInstallation(t), time.Now()
				c.change(i)
				problem := i.management().WatchProviders().Confirm(t.Context())
				assert.Equal(t, c.want == "", problem == "", problem)
				assert.Contains(t, problem, c.want)
				assert.LessOrEqual(t, time.Since(start), c.longest)
			})
		})
	}
}

func TestConfirm_DoesNotConfirmAfterItsContextOrThePermissionEnds(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		i := newInstallation(t)
		watch := i.management().WatchProviders()
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		assert.Contains(t, watch.Confirm(ctx), "have not renewed their Leases")

		i.leaseErr = errForbidden
		assert.Contains(t, watch.Confirm(t.Context()), "cannot be checked")
	})
}

func TestConfirmSince_SharesOneWaitAmongClusters(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		i, read := newInstallation(t), time.Now()
		watch := i.management().WatchProviders()
		for range 500 {
			assert.Empty(t, watch.ConfirmSince(t.Context(), read, &clusterv1.Cluster{}))
		}
		assert.Less(t, i.requests, 40)
		assert.LessOrEqual(t, time.Since(read), 4*time.Second)
	})
}

func TestProblem_TrustsObservedRenewalsIfAPIServersDisagreeAboutTheTime(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		m := newInstallation(t).management()
		m.clock.offset.Store(int64(time.Hour))
		watch := m.WatchProviders()
		assert.NotEmpty(t, watch.Problem(t.Context()))
		time.Sleep(readingLifetime)
		assert.Empty(t, watch.Problem(t.Context()))
	})
}

func TestProviderOf_ReadsTheFlagsOfOtherInstallers(t *testing.T) {
	t.Parallel()
	p := newInstallation(t).controlPlane
	p.addFlags("--leader-elect=false", "--enable-leader-election", "--leader-election-id=leases/k3s")
	read, electsLeader := providerOf(p.deployment)
	assert.True(t, electsLeader)
	assert.Equal(t, client.ObjectKey{Namespace: "leases", Name: "k3s"}, read.lease)
}
