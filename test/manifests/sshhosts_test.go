package manifests

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/controller-runtime/pkg/client"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
)

func TestSSHHost_RefusesMalformedValues(t *testing.T) {
	t.Parallel()
	for want, change := range map[string]func(*infrav1.KThreesSSHHost){
		"without a user":       func(host *infrav1.KThreesSSHHost) { host.Spec.Address = "root@pi1" },
		"spec.nodeIPs":         func(host *infrav1.KThreesSSHHost) { host.Spec.NodeIPs = []string{"192.0.2.1/24"} },
		"spec.nodeExternalIPs": func(host *infrav1.KThreesSSHHost) { host.Spec.NodeExternalIPs = []string{"pi1"} },
		"spec.flannelIface":    func(host *infrav1.KThreesSSHHost) { host.Spec.FlannelIface = "eth0\ntoken: a" },
		"56 characters":        func(host *infrav1.KThreesSSHHost) { host.Name = strings.Repeat("a", 57) },
	} {
		host := &infrav1.KThreesSSHHost{ObjectMeta: meta(env.Namespace(t)), Spec: infrav1.KThreesSSHHostSpec{Pool: "p", Address: "[2001:db8::1]:22", SecretName: "s"}}
		require.NoError(t, env.Client.Create(t.Context(), host.DeepCopy(), client.DryRunAll))
		change(host)
		assert.ErrorContains(t, env.Client.Create(t.Context(), host), want)
	}
}

func TestSSHMachine_GetsItsHostOnlyOnce(t *testing.T) {
	t.Parallel()
	machine := &infrav1.KThreesSSHMachine{ObjectMeta: meta(env.Namespace(t)), Spec: infrav1.KThreesSSHMachineSpec{Pool: "p"}}
	env.Create(t, machine)
	set := func(host, id string) error {
		machine.Spec.Host, machine.Spec.ProviderID = host, id
		return env.Client.Update(t.Context(), machine)
	}
	id := "k3s-ssh://" + strings.Repeat("0", 31)
	assert.ErrorContains(t, set("a", ""), "together")
	require.NoError(t, set("a", id+"0"))
	for _, err := range []error{set("b", id+"0"), set("a", id+"1"), set("", "")} {
		assert.ErrorContains(t, err, "cannot be changed")
	}
}
