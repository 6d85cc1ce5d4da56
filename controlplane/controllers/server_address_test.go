package controllers

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/tools/events"

	"github.com/capk3s/capk3s/pkg/k3s"
)

func TestSupervisorAddress_SelectsAnAddressThatBelongsToTheServer(t *testing.T) {
	for name, tc := range map[string]struct{ addresses, member, want string }{
		"internal and external":   {addresses: "ExternalIP=198.51.100.1 InternalIP=192.0.2.1", want: "192.0.2.1:6443"},
		"only external":           {addresses: "Hostname=a ExternalIP=198.51.100.1", want: "198.51.100.1:6443"},
		"only IPv6":               {addresses: "InternalIP=fe80::1 ExternalIP=2001:db8::1", want: "[2001:db8::1]:6443"},
		"the virtual IP is first": {addresses: "InternalIP=192.0.2.10 InternalIP=192.0.2.1", want: "192.0.2.1:6443"},
		"the endpoint is its own": {addresses: "InternalIP=192.0.2.10 InternalIP=2001:db8::1 ExternalIP=198.51.100.1", want: "192.0.2.10:6443"},
		"several networks":        {addresses: "InternalIP=2001:db8::1 InternalIP=192.0.2.1", member: "192.0.2.1", want: "192.0.2.1:6443"},
		"an unlisted member":      {addresses: "InternalIP=192.0.2.1", member: "192.0.2.2", want: "192.0.2.1:6443"},
		"no address":              {addresses: "Hostname=a"},
	} {
		node := &corev1.Node{}
		node.Annotations = map[string]string{k3s.EtcdNodeAddressAnnotation: tc.member}
		for pair := range strings.FieldsSeq(tc.addresses) {
			addressType, address, _ := strings.Cut(pair, "=")
			node.Status.Addresses = append(node.Status.Addresses, corev1.NodeAddress{Type: corev1.NodeAddressType(addressType), Address: address})
		}
		got, err := supervisorAddress(node, k3s.Config{}, k3s.Endpoint{Host: "192.0.2.10", Port: 6443})
		if tc.want == "" {
			assert.ErrorContains(t, err, "no IP address", name)
			continue
		}
		require.NoError(t, err, name)
		assert.Equal(t, tc.want, got.String(), name)
	}
}

func TestReadServerCAs_ReportsAServerThatCannotBeProbed(t *testing.T) {
	s := testScope(3)
	s.readServerCAs(t.Context(), "fingerprint")
	assert.EqualError(t, s.unconfirmedCAs, "probing Machine m0: the Node has no IP address")
	assert.True(t, s.awaitsCAConfirmation())

	s.now = s.now.Add(confirmationTimeout)
	s.readServerCAs(t.Context(), "fingerprint")
	assert.False(t, s.awaitsCAConfirmation(), "a tunnel that never works must not block the rotation forever")
	recorder := events.NewFakeRecorder(1)
	(&Reconciler{Recorder: recorder}).reportEndOfCARotation(s)
	assert.Contains(t, <-recorder.Events, "probing Machine m0: the Node has no IP address")
	assert.Zero(t, s.memory.unconfirmedSince, "the next rotation waits again")
}

func TestReportUnchecked_WarnsOnlyIfTheEgressModePreventsTheCheck(t *testing.T) {
	for mode, warnings := range map[string]int{"agent": 0, "pod": 1} {
		s, recorder := testScope(3), events.NewFakeRecorder(1)
		s.ControlPlane.Spec.KThreesConfigSpec.ServerConfig.EgressSelectorMode = mode
		(&Reconciler{Recorder: recorder}).reportUnchecked(s, "each server responds")
		assert.Len(t, recorder.Events, warnings, mode)
	}
}
