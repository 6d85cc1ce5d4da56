//go:build e2e && docker

package e2e

import (
	"context"
	"encoding/base64"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/test/environment"
)

// interruptedWorker stops the bootstrap of a worker once, and has a setting that cloud-init applies at each boot.
const interruptedWorker = `{template: {spec: {` +
	`postK3sCommands: ["test -e /etc/interrupted || { touch /etc/interrupted; sleep infinity; }"], ` +
	`cloudConfig: {additionalConfig: "bootcmd: [touch /run/bootcmd]"}}}}`

// testVSphere runs the flavor vsphere with CAPV and vsphere-cpi, against a simulated vCenter whose guests are containers.
func (s *dockerSuite) testVSphere(t *testing.T) {
	requireInputs(t, environment.VSphereVariable, environment.KubeVIPVariable)
	vCenter := s.startVSphere(t)
	c, want := s.prepare(t, "vsphere"), clusterSpec{Servers: 3, Workers: 1, Version: s.current}
	c.variables = fmt.Sprintf("VSPHERE_SERVER=%s VSPHERE_TLS_THUMBPRINT=%s VSPHERE_TEMPLATE=%s CONTROL_PLANE_ENDPOINT_IP=%s KUBE_VIP_IMAGE=%s "+
		"VSPHERE_DATACENTER=DC0 VSPHERE_DATASTORE=LocalDS_0 VSPHERE_NETWORK='VM Network' VSPHERE_RESOURCE_POOL='*/Resources'",
		vCenter.Address, vCenter.Thumbprint, environment.VCenterTemplate, environment.InstanceAddress(50), environment.VirtualIPImage)
	c.variables += " VSPHERE_CCM_USERNAME_B64=" + base64.StdEncoding.EncodeToString([]byte(environment.VCenterUser)) +
		" VSPHERE_CCM_PASSWORD_B64=" + base64.StdEncoding.EncodeToString([]byte(environment.VCenterPassword))
	requireVirtualMachines := func(want []string) {
		names, err := vCenter.VirtualMachines(c.t.Context(), c.name+"-*")
		require.NoError(c.t, err)
		assert.ElementsMatch(c.t, want, names)
	}
	c.scenario(t, "creation", func() {
		c.runAsUser(fmt.Sprintf("kubectl create secret generic my-cluster-cloud --from-literal=username=%q --from-literal=password=%q",
			environment.VCenterUser, environment.VCenterPassword))
		c.applyTemplate("vsphere", want, edit{"KThreesControlPlane", withoutMissingAddOns}, edit{"KThreesConfigTemplate", interruptedWorker})
		c.awaitSpec(want)
		requireVirtualMachines(append(c.serverNames(), c.workerNames()...))
		for _, machine := range c.machines() {
			assert.Regexp(c.t, "^vsphere://", machine.Spec.ProviderID)
			assert.Equal(c.t, clearedGuestInfo, c.guestUserData(machine.Name), machine.Name)
			assert.Empty(c.t, c.runOn(machine.Name, "grep -rlsF "+environment.VCenterPassword+" /etc /var/lib/cloud || true"), machine.Name)
		}
		credentials := &corev1.Secret{}
		require.NoError(c.t, c.workload.Client.Get(c.t.Context(), client.ObjectKey{Namespace: "kube-system", Name: "vsphere-credentials"}, credentials))
		assert.Equal(c.t, environment.VCenterPassword, string(credentials.Data[vCenter.Address+".password"]))
		c.mark("kept")
	})
	c.testGuestInfo(t, vCenter, want)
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

// testGuestInfo reboots guests without user data. The worker's bootstrap must be waiting in the command of interruptedWorker.
func (c *dockerCluster) testGuestInfo(t *testing.T, vCenter *environment.VCenter, want clusterSpec) {
	t.Helper()
	servers, worker := c.serverNames(), c.workerNames()[0]
	c.scenario(t, "a power cut during the bootstrap", func() {
		c.runOn(worker, "until [ -e /etc/interrupted ]; do sleep 0.2; done")
		c.rebootGuest(worker)
		c.runOn(worker, "test ! -s /var/lib/cloud/instance/user-data.txt; test -e /run/bootcmd")
	})
	c.scenario(t, "a power-off that restores the user data", func() {
		// The holder of the virtual IP would take the test's connection with it.
		server := servers[slices.IndexFunc(servers, func(name string) bool {
			return c.runOn(name, "ip -o address show to "+environment.InstanceAddress(50)) == ""
		})]
		c.runOn(server, awaitBootstrap+"; rm "+environment.GuestInfoOfGuest)
		require.Greater(c.t, len(c.guestUserData(server)), 1000)
		c.rebootGuest(server)
		assert.Equal(c.t, clearedGuestInfo, c.guestUserData(server))
	})
	c.scenario(t, "a machine of an earlier release", func() {
		c.runOn(worker, "rm /etc/systemd/system/k3s-agent.service.d/10-guestinfo.conf /etc/cloud/cloud.cfg.d/99-capk3s.cfg "+environment.GuestInfoOfGuest)
		require.Greater(c.t, len(c.guestUserData(worker)), 1000)
		c.runAsUser(vCenter.GovcFunction() + readSection(c.t, "templates.md", "Clear the user data of existing vSphere machines").sh[0])
		require.NoError(c.t, vCenter.UpdateGuestInfo(c.t.Context(), worker))
		assert.Empty(c.t, c.guestUserData(worker))

		c.rebootGuest(worker)
		c.awaitSpec(want)
		assert.Equal(c.t, servers, c.serverNames())
		assert.Equal(c.t, []string{worker}, c.workerNames())
		require.NoError(c.t, vCenter.UpdateGuestInfo(c.t.Context(), worker))
		assert.Empty(c.t, c.guestUserData(worker), "the provider must not write the value again")
	})
}

const (
	clearedGuestInfo = "---"
	awaitBootstrap   = "until [ -e /run/cluster-api/bootstrap-success.complete ]; do sleep 0.5; done"
)

// guestUserData returns the user data as a process in the guest can read it, or "" if there is none.
func (c *dockerCluster) guestUserData(name string) string {
	c.t.Helper()
	return c.runOn(name, "vmware-rpctool 'info-get guestinfo.metadata' >/dev/null; vmware-rpctool 'info-get guestinfo.userdata' 2>/dev/null || true")
}

// rebootGuest cuts the power of a guest, and waits until cloud-init has succeeded and K3s runs again.
func (c *dockerCluster) rebootGuest(name string) {
	c.t.Helper()
	guest, err := c.engine.Container(c.t.Context(), name)
	require.NoError(c.t, err)
	require.NoError(c.t, guest.Kill(c.t.Context()))
	require.NoError(c.t, guest.Start(c.t.Context()))
	assert.Contains(c.t, c.runOn(name, awaitBootstrap+"; cloud-init status --wait --long"), "DataSourceVMware")
	c.awaitK3sActive()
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
