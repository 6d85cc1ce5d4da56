package etcd

import (
	"testing"

	"github.com/stretchr/testify/assert"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
)

func TestHoldsLease_MatchesTheHostName(t *testing.T) {
	for name, tc := range map[string]struct {
		node, hostName string
		want           bool
	}{
		"in lower case":    {node: "pi1", want: true},
		"with a domain":    {node: "pi1.internal", want: true},
		"an existing host": {node: "a-3fa2c9", hostName: "Pi1", want: true},
		"a different host": {node: "pi1-3fa2c9", hostName: "Pi2"},
	} {
		view := View{LeaseHolder: "Pi1", Nodes: map[string]*corev1.Node{tc.node: {ObjectMeta: metav1.ObjectMeta{Name: tc.node}}}}
		machine := &clusterv1.Machine{Status: clusterv1.MachineStatus{
			NodeRef:   clusterv1.MachineNodeReference{Name: tc.node},
			Addresses: clusterv1.MachineAddresses{{Type: clusterv1.MachineHostName, Address: tc.hostName}},
		}}
		assert.Equal(t, tc.want, view.HoldsLease(machine), name)
	}
}
