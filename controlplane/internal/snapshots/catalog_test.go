package snapshots

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/collections"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/etcd"
	"github.com/capk3s/capk3s/controlplane/internal/machines"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/internal/snapshot"
	"github.com/capk3s/capk3s/pkg/token"
)

const (
	testVersion = "v1.36.3+k3s1"

	inBucket = "s3://b/"
	onDisk   = "file:///"
)

var testTime = time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)

// newCatalog returns the catalog of an initialized cluster without Machines, whose token is "secret".
func newCatalog(known ...snapshot.Snapshot) *Catalog {
	return &Catalog{
		Group: &machines.Group{
			Cluster: &clusterv1.Cluster{Namespace: "ns", Name: "c1"},
			ControlPlane: &controlplanev1.KThreesControlPlane{
				Namespace: "ns", Name: "cp",
				Spec: controlplanev1.KThreesControlPlaneSpec{Version: testVersion},
			},
			Machines: collections.New(),
		},
		Record: &initialization.Record{Served: true}, Now: testTime, Known: known, Token: &token.Token{Server: "secret"},
	}
}

func taken(name, location string, age time.Duration) snapshot.Snapshot {
	return snapshot.Snapshot{Name: name, Location: location + name, Created: metav1.NewTime(testTime.Add(-age))}
}

func names(all []snapshot.Snapshot) (names []string) {
	for _, s := range all {
		names = append(names, s.Name)
	}
	return names
}

// newRunningCluster returns a cluster with three day-old servers, and with the known snapshots "bucket", "disk" and "old".
func newRunningCluster() (*Catalog, *etcd.View) {
	old := taken("old", inBucket, 3*time.Hour)
	old.Version = "v1.35.1+k3s1"
	c := newCatalog(taken("bucket", inBucket, time.Hour), taken("disk", onDisk, 2*time.Hour), old)
	view := &etcd.View{Now: testTime, Machines: c.Machines, Nodes: map[string]*corev1.Node{}}
	for _, name := range []string{"m0", "m1", "m2"} {
		meta := metav1.ObjectMeta{Name: name, CreationTimestamp: metav1.NewTime(testTime.Add(-24 * time.Hour))}
		c.Machines.Insert(&clusterv1.Machine{ObjectMeta: meta, Status: clusterv1.MachineStatus{NodeRef: clusterv1.MachineNodeReference{Name: name}}})
		view.Nodes[name] = &corev1.Node{ObjectMeta: meta}
	}
	return c, view
}

func TestMerge_AddsTheVersionOfTheServerThatTookTheSnapshot(t *testing.T) {
	c, view := newRunningCluster()
	view.Nodes["m1"].Status.NodeInfo.KubeletVersion = testVersion
	fresh := taken("fresh", onDisk, time.Minute)
	fresh.Node = "m1"

	merged := c.Merge([]snapshot.Snapshot{taken("old", inBucket, 3*time.Hour), fresh}, view)
	require.Equal(t, []string{"fresh", "old"}, names(merged))
	assert.Equal(t, testVersion, merged[0].Version, "the version of a running server")
	assert.Equal(t, "v1.35.1+k3s1", merged[1].Version, "the recorded version of a replaced server")
}

func TestMerge_DropsUnlistedSnapshotsOlderThanAListedOne(t *testing.T) {
	c, view := newRunningCluster()
	c.Machines["m0"].CreationTimestamp = metav1.NewTime(testTime.Add(-time.Minute))
	assert.Equal(t, []string{"newer"}, names(c.Merge([]snapshot.Snapshot{taken("newer", inBucket, time.Minute)}, view)))
}

// A new server may not have listed the bucket yet.
func TestMerge_KeepsUnlistedSnapshotsInTheBucketWhileAServerIsNew(t *testing.T) {
	justNow := metav1.NewTime(testTime.Add(-time.Minute))
	for name, change := range map[string]func(*etcd.View){
		"a new Machine":            func(v *etcd.View) { v.Machines["m0"].CreationTimestamp = justNow },
		"a server with a new disk": func(v *etcd.View) { v.Nodes["m0"].CreationTimestamp = justNow },
		"a server without a Node":  func(v *etcd.View) { delete(v.Nodes, "m0") },
	} {
		t.Run(name, func(t *testing.T) {
			c, view := newRunningCluster()
			merge := func() []string {
				return names(c.Merge([]snapshot.Snapshot{taken("old", inBucket, 3*time.Hour), taken("fresh", onDisk, time.Minute)}, view))
			}
			assert.Equal(t, []string{"fresh", "old"}, merge())
			change(view)
			assert.Equal(t, []string{"fresh", "bucket", "old"}, merge())
		})
	}
}
