//go:build e2e && docker

package e2e

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/capk3s/capk3s/test/environment"
)

// testVSphere runs the flavor vsphere with CAPV and vsphere-cpi, against a simulated vCenter whose guests are containers.
func (s *dockerSuite) testVSphere(t *testing.T) {
	requireInputs(t, environment.VSphereVariable, environment.KubeVIPVariable)
	vCenter := s.startVSphere(t)
	c, want := s.prepare(t, "vsphere"), clusterSpec{Servers: 3, Workers: 1, Version: s.current}
	c.variables = fmt.Sprintf("VSPHERE_SERVER=%s VSPHERE_TLS_THUMBPRINT=%s VSPHERE_TEMPLATE=%s CONTROL_PLANE_ENDPOINT_IP=%s KUBE_VIP_IMAGE=%s "+
		"VSPHERE_DATACENTER=DC0 VSPHERE_DATASTORE=LocalDS_0 VSPHERE_NETWORK='VM Network' VSPHERE_RESOURCE_POOL='*/Resources'",
		vCenter.Address, vCenter.Thumbprint, environment.VCenterTemplate, environment.InstanceAddress(50), environment.VirtualIPImage)
	requireVirtualMachines := func(want []string) {
		names, err := vCenter.VirtualMachines(c.t.Context(), c.name+"-*")
		require.NoError(c.t, err)
		assert.ElementsMatch(c.t, want, names)
	}
	c.scenario(t, "creation", func() {
		c.runAsUser(fmt.Sprintf("kubectl create secret generic my-cluster-cloud --from-literal=username=%q --from-literal=password=%q",
			environment.VCenterUser, environment.VCenterPassword))
		c.applyTemplate("vsphere", want, edit{"KThreesControlPlane", withoutMissingAddOns})
		c.awaitSpec(want)
		requireVirtualMachines(append(c.serverNames(), c.workerNames()...))
		for _, machine := range c.machines() {
			assert.Regexp(c.t, "^vsphere://", machine.Spec.ProviderID)
			assert.Contains(c.t, c.runOn(machine.Name, "cloud-init status --wait --long"), "DataSourceVMware")
		}
		c.mark("kept")
	})
	c.scenario(t, "restart after the token Secret was deleted", func() {
		token, previous := c.tokenSecret(), c.serverNames()
		require.NoError(c.t, c.at.Client.Delete(c.t.Context(), token))
		c.runAsUser("clusterctl rollout restart my-cluster; clusterctl rollout status my-cluster --timeout " + (2 * patience).String())
		c.reconnect()
		c.awaitSpec(want)
		assert.False(c.t, slices.ContainsFunc(c.serverNames(), func(name string) bool { return slices.Contains(previous, name) }))
		assert.Equal(c.t, token.Data["value"], c.tokenSecret().Data["value"])
		assert.Equal(c.t, c.controlPlane().UID, metav1.GetControllerOf(c.tokenSecret()).UID)
		assert.Equal(c.t, []string{"kept"}, c.marks())
		requireVirtualMachines(append(c.serverNames(), c.workerNames()...))
	})
	c.scenario(t, "deletion", func() {
		c.remove()
		requireVirtualMachines(nil)
	})
}

// startVSphere runs the simulator, its guests and the provider until the test has deleted its cluster. The provider has the feature
// gate with which it would require a KubeadmControlPlane.
func (s *dockerSuite) startVSphere(t *testing.T) *environment.VCenter {
	t.Helper()
	vCenter, err := s.engine.StartVCenter(t.Context())
	t.Cleanup(vCenter.Stop)
	require.NoError(t, err)
	ctx, cancel := context.WithCancel(context.WithoutCancel(t.Context()))
	ended := make(chan error)
	go func() {
		err := vCenter.RunGuests(ctx)
		if err != nil {
			t.Log("The guests have stopped:", err)
		}
		ended <- err
	}()
	t.Cleanup(func() {
		cancel()
		assert.NoError(t, <-ended)
	})

	// With that gate, the provider does not start without the CRD.
	module, err := exec.Command("go", "list", "-m", "-f", "{{.Dir}}", "sigs.k8s.io/cluster-api").Output()
	require.NoError(t, err)
	s.user.Run(t, "kubectl apply --server-side -f "+strings.TrimSpace(string(module))+
		"/controlplane/kubeadm/config/crd/bases/controlplane.cluster.x-k8s.io_kubeadmcontrolplanes.yaml")

	components := filepath.Join(os.Getenv(environment.VSphereVariable), "infrastructure-components.yaml")
	s.user.Run(t, "EXP_NODE_ANTI_AFFINITY=true VSPHERE_USERNAME= VSPHERE_PASSWORD= clusterctl generate yaml --from "+components+
		" | kubectl apply --server-side -f -\nkubectl wait --for=condition=Established crd --all")
	_, err = s.user.At.StartVSphereProvider(context.WithoutCancel(t.Context()))
	require.NoError(t, err)
	return vCenter
}
