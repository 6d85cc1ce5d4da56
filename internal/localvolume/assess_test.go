package localvolume

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/existinghosts/claim"
)

const ordersPath = "/storage/pvc-1_shop_orders"

func idOf(digit string) string { return "k3s-ssh://" + strings.Repeat(digit, 32) }

// restored returns a cluster whose server m runs on host a, and the unused host b. The Node of the only volume no longer exists.
func restored() *Survey {
	s := &Survey{
		Cluster:  &clusterv1.Cluster{Namespace: "ns", Name: "c"},
		Replicas: 1,
		Machines: []clusterv1.Machine{{Name: "m", Labels: map[string]string{clusterv1.MachineControlPlaneLabel: ""}}},
		Nodes:    []corev1.Node{{Name: "a-111111", Spec: corev1.NodeSpec{ProviderID: idOf("1")}}},
		Hosts:    []infrav1.KThreesSSHHost{{Namespace: "ns", Name: "a"}, {Namespace: "ns", Name: "b"}},
		Volumes:  []Placement{{Name: "pvc-1", Claim: "shop/orders", Node: "renamed-000000", Path: ordersPath, Pinned: true}},
	}
	s.Machines[0].Spec.ProviderID = idOf("1")
	s.Machines[0].Status.NodeRef.Name = "a-111111"
	claim.Claim{ID: idOf("1"), Machine: "m", Phase: claim.Claimed}.SetOn(&s.Hosts[0])
	read(&s.Hosts[0], infrav1.HostClaimed)
	read(&s.Hosts[1], infrav1.HostAvailable)
	return s
}

// read sets the status of a successful login.
func read(host *infrav1.KThreesSSHHost, state infrav1.HostState, directories ...string) {
	host.Status = infrav1.KThreesSSHHostStatus{State: state, ObservedRevision: claim.Revision(host)}
	if len(directories) > 0 {
		host.Status.KeptVolumes = infrav1.KeptVolumes{Cluster: "ns/c", Directories: directories}
	}
}

func quarantine(host *infrav1.KThreesSSHHost) {
	host.Status = infrav1.KThreesSSHHostStatus{State: infrav1.HostQuarantined}
	conditions.Set(host, metav1.Condition{Type: clusterv1.ReadyCondition, Status: metav1.ConditionFalse, Reason: infrav1.UnreachableReason, Message: "No route"})
}

func TestAssess_ClassifiesAVolumeWithoutANode(t *testing.T) {
	release := func(s *Survey, policy claim.VolumePolicy, cluster string) {
		claim.Claim{ID: idOf("2")}.ReleaseWith(policy, cluster, time.Now()).SetOn(&s.Hosts[1])
	}
	keepOnA := func(s *Survey) { read(&s.Hosts[0], infrav1.HostClaimed, ordersPath) }
	keepOnB := func(s *Survey) { read(&s.Hosts[1], infrav1.HostAvailable, ordersPath) }
	const moves, yields = "moves", "yields"
	for name, tc := range map[string]struct {
		change func(*Survey)
		want   string
	}{
		"on no host":       {func(*Survey) {}, "lost"},
		"on a server":      {keepOnA, moves},
		"on a spare":       {keepOnB, yields},
		"on both hosts":    {func(s *Survey) { keepOnA(s); keepOnB(s) }, "away"},
		"with a Node":      {func(s *Survey) { s.Nodes = append(s.Nodes, corev1.Node{Name: "renamed-000000"}) }, ""},
		"with a Machine":   {func(s *Survey) { s.Machines[0].Status.NodeRef.Name = "renamed-000000" }, ""},
		"without a pin":    {func(s *Survey) { s.Volumes[0].Pinned = false }, ""},
		"a new host":       {func(s *Survey) { s.Hosts[1].Status.State = "" }, "waiting"},
		"a restored state": {func(s *Survey) { keepOnA(s); s.Hosts[0].UID = "new" }, "waiting"},
		"before the Node":  {func(s *Survey) { keepOnA(s); s.Nodes = nil }, "waiting"},
		"before a server":  {func(s *Survey) { keepOnB(s); s.Replicas = 3 }, "waiting"},
		"during a cleanup": {func(s *Survey) { release(s, claim.KeepVolumes, "c") }, "waiting"},
		"a dead host":      {func(s *Survey) { release(s, claim.KeepVolumes, "c"); quarantine(&s.Hosts[1]) }, "away"},
		"a dead stranger":  {func(s *Survey) { release(s, claim.KeepVolumes, "other"); quarantine(&s.Hosts[1]) }, "lost"},
		"with a deleted Node": {func(s *Survey) {
			keepOnA(s)
			s.Nodes = append(s.Nodes, corev1.Node{Name: "renamed-000000", DeletionTimestamp: new(metav1.Now())})
		}, moves},
		"with a discarded Machine": {func(s *Survey) {
			discarded := clusterv1.Machine{Name: "previous", Annotations: map[string]string{infrav1.KeepVolumesAnnotation: ""}}
			discarded.Spec.InfrastructureRef.Kind = infrav1.MachineKind
			discarded.Status.NodeRef.Name = "renamed-000000"
			s.Machines = append(s.Machines, discarded)
			release(s, claim.KeepVolumes, "c")
		}, "waiting"},
		"its own dead host": {func(s *Survey) {
			s.Volumes[0].Node = "b-000000"
			quarantine(&s.Hosts[1])
		}, "away"},
		"an unmounted disk": {func(s *Survey) {
			s.Hosts[1].Status.KeptVolumes = infrav1.KeptVolumes{Cluster: "ns/c", AwayDisk: "/mnt"}
		}, "away"},
		"a truncated list": {func(s *Survey) { s.Hosts[1].Status.KeptVolumes = infrav1.KeptVolumes{Cluster: "ns/c", Truncated: true} }, "away"},
		"kept for a different cluster": {func(s *Survey) {
			keepOnA(s)
			s.Hosts[0].Status.KeptVolumes.Cluster = "ns/other"
		}, "lost"},
		"nested on its own host": {func(s *Survey) {
			keepOnA(s)
			keepOnB(s)
			s.Volumes[0].Path += "/nested"
			s.Volumes[0].Node = "a-000000"
		}, moves},
		"a spare, and a server with volumes": {func(s *Survey) {
			keepOnB(s)
			s.Volumes = append(s.Volumes, Placement{Name: "pvc-2", Node: "a-111111", Path: "/new", Pinned: true})
		}, "away"},
		"a host of the workers, and a new worker": {func(s *Survey) {
			keepOnB(s)
			s.Hosts[1].Spec.Pool = "workers"
			s.Machines = append(s.Machines, clusterv1.Machine{Name: "w"})
			s.Machines[1].Spec.InfrastructureRef.Kind = infrav1.MachineKind
		}, "waiting"},
		"a spare, and a server whose host its successor would take again": {func(s *Survey) {
			keepOnB(s)
			read(&s.Hosts[0], infrav1.HostClaimed, "/storage/other")
			s.Volumes = append(s.Volumes, Placement{Name: "pvc-2", Path: "/storage/other"})
		}, "away"},
		"a spare, and a server that is the endpoint": {func(s *Survey) {
			keepOnB(s)
			s.Cluster.Spec.ControlPlaneEndpoint.Host = "192.0.2.1"
			s.Hosts[0].Spec.Address = "192.0.2.1"
		}, "away"},
	} {
		s := restored()
		tc.change(s)
		a := s.Assess()
		var got []string
		for class, applies := range map[string]bool{
			moves: len(a.Steps.Moves) > 0, yields: a.Steps.Yielding != "", "away": len(a.Away) > 0, "lost": len(a.Lost) > 0,
			"waiting": len(a.Waiting) > 0 && len(a.Steps.Moves) == 0 && a.Steps.Yielding == "",
		} {
			if applies {
				got = append(got, class)
			}
		}
		assert.Equal(t, tc.want, strings.Join(got, " "), name)
		assert.Empty(t, a.Unused, name)
	}
}

func TestAssess_NamesTheClaimOfALostVolumeAndTheNextStep(t *testing.T) {
	a := restored().Assess()
	require.Len(t, a.Problems(), 1)
	assert.Regexp(t, "claim shop/orders is lost.*kubectl delete persistentvolumeclaim orders -n shop", a.Problems()[0])
}

func TestAssess_ReturnsOnlyTheDirectoriesThatTheHostsNodeUses(t *testing.T) {
	s := restored()
	read(&s.Hosts[0], infrav1.HostClaimed, ordersPath, "/storage/newer")
	s.Volumes[0].Node = "a-111111"
	a := s.Assess()
	assert.Equal(t, Steps{InUse: map[string][]string{"a": {ordersPath}}}, a.Steps)
	require.Len(t, a.Unused, 1)
	assert.Equal(t, "a:/storage/newer", a.Unused[0].Host+":"+a.Unused[0].Path)

	s.Moving = &s.Volumes[0]
	s.Volumes = nil
	a = s.Assess()
	assert.Len(t, a.Waiting, 1)
	assert.Len(t, a.Unused, 1, "the directory of a volume that is being recreated is in use")
}

func TestAssess_KeepsTheYieldingServerOnlyWhileItsSuccessorExists(t *testing.T) {
	s := restored()
	s.Machines[0].Annotations = map[string]string{controlplanev1.YieldsToVolumesAnnotation: "b"}
	assert.Empty(t, s.Assess().Steps.Yielding)
	s.Machines = append(s.Machines, clusterv1.Machine{Name: "successor", Labels: s.Machines[0].Labels})
	assert.Equal(t, "m", s.Assess().Steps.Yielding)
}

func TestPlacementOf_IgnoresNamesThatAdviceCannotQuote(t *testing.T) {
	for name, valid := range map[string]bool{"orders": true, "orders; reboot": false} {
		_, isLocal := PlacementOf(&corev1.PersistentVolume{Name: "pvc-1", Annotations: map[string]string{NodeAnnotation: "n"}, Spec: corev1.PersistentVolumeSpec{
			Local:        &corev1.LocalVolumeSource{Path: ordersPath},
			ClaimRef:     &corev1.ObjectReference{Namespace: "shop", Name: name},
			NodeAffinity: &corev1.VolumeNodeAffinity{Required: &corev1.NodeSelector{}},
		}})
		assert.Equal(t, valid, isLocal, name)
	}
}

func TestAssess_ReportsAnEmptiedVolumeAsLost(t *testing.T) {
	s := restored()
	s.Volumes[0].Node = "a-111111"
	s.Volumes[0].Emptied = true
	lost := s.Assess().Lost
	require.Len(t, lost, 1)
	assert.Regexp(t, "claim shop/orders is lost.*kubectl annotate persistentvolume pvc-1 "+controlplanev1.VolumeEmptiedAnnotation+"-$", lost[0].Message)
}
