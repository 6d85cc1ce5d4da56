//go:build e2e && docker

package e2e

import (
	"context"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/existinghosts"
)

const (
	serverLabel   = "node-role.kubernetes.io/control-plane"
	mayBeOutdated = "may be outdated"

	// deadHostWorker is the worker of the group up-dead-host.
	deadHostWorker = "pi5"
)

// testUpWithDeadHost switches off the host that runs the providers. By then, the cluster has three tainted servers, a spare and a
// worker. It begins with one server, which is enough for the policies and the repairs.
func (s *dockerSuite) testUpWithDeadHost(t *testing.T) {
	c := &runbookCluster{upCluster: s.prepareUp(t, 5), want: clusterSpec{Servers: 1, Workers: 1, Version: s.previous}}
	const up = "clusterctl k3s up lab --servers pi1 --workers " + deadHostWorker
	c.stage(t, "creation", func() {
		c.writeManifest(up+" --endpoint 192.0.2.10", "", "")
		c.run("mv lab.yaml untainted.yaml\n" + saveAs("kustomization.yaml", "resources: [untainted.yaml]\npatches:\n"+
			kustomizePatch("KThreesControlPlane", "spec: {kthreesConfigSpec: {agentConfig: {nodeTaints: [example.com/dedicated=servers:NoSchedule]}}}")) +
			"kubectl kustomize >lab.yaml")
		assert.NotContains(c.t, c.run(up+" -f lab.yaml"), "Warning: the Deployment")
		c.attach()
		c.awaitSpec(c.want)
		c.mark("kept")
		c.requireProvidersOnServers()
	})
	c.attempt(t, "the worker cannot label itself", func() {
		// kubectl would first read the status, which the agent may not.
		const patch = `cd /var/lib/rancher/k3s/agent; curl -sS --cacert server-ca.crt --cert client-%[1]s.crt --key client-%[1]s.key --request PATCH ` +
			`--header Content-Type:application/merge-patch+json --data '{"metadata":{"labels":{%q:"true"}}}' https://192.0.2.10:6443/api/v1/nodes/%s/status?dryRun=All`
		for user, refusal := range map[string]string{"kubelet": "not allowed to modify labels", "k3s-controller": "cannot change that label"} {
			assert.Contains(c.t, c.runOn(containerNamed(deadHostWorker), fmt.Sprintf(patch, user, serverLabel, c.onlyWorker().Status.NodeRef.Name)), refusal)
		}
	})
	c.attempt(t, "the policy keeps the namespaces", func() {
		namespaces := []string{"capi-system", "capi-k3s-bootstrap-system", "capi-k3s-control-plane-system", "capi-k3s-infrastructure-system", "cert-manager"}
		for _, namespace := range namespaces {
			assert.Contains(c.t, c.run("! kubectl delete namespace --dry-run=server "+namespace), "manages itself")
		}
	})
	c.stage(t, "the policy keeps the only server without a spare", c.keepOnlyServer)
	c.stage(t, "up reinstalls Cluster API and cert-manager", c.repairProviders)
	c.stage(t, "a spare replaces the only server", func() {
		c.run("clusterctl k3s up lab --servers pi2")
		server := c.servers()[0]
		c.awaitReplaceable(&server, existinghosts.SpareHostReason)
		c.runAsUser("kubectl delete machine --wait=false " + server.Name)
		c.eventually("the deletion of the only server", func(ctx context.Context) error {
			if err := c.at.Client.Get(ctx, client.ObjectKeyFromObject(&server), &server); err != nil {
				return client.IgnoreNotFound(err)
			}
			return fmt.Errorf("its state is: %s", conditions.GetMessage(&server, clusterv1.MachineDeletingCondition))
		})
		c.awaitReconnected()
		c.requireProvidersOnServers()
	})
	c.stage(t, "growth to three servers and a spare", func() {
		c.run("clusterctl k3s up lab --servers pi1,pi2,pi3,pi4")
		c.want.Servers = 3
		c.awaitSpec(c.want)
		c.requireProvidersOnServers()
	})
	c.stage(t, "the providers' host dies, and the spare replaces it", c.replaceProvidersHost)
	c.stage(t, "the providers' host dies during a token rotation", func() {
		previous := c.tokens()
		c.requestRotation()
		c.await("the first restart", 200*time.Millisecond, func(ctx context.Context) error {
			return c.checkControlPlane(ctx, func(cp *controlplanev1.KThreesControlPlane) bool {
				return strings.Contains(cp.Annotations[controlplanev1.TokenRotationAnnotation], `"restarting"`)
			})
		})
		c.interruptProviders()
		c.eventually("the end of the rotation", func(ctx context.Context) error {
			return c.checkControlPlane(ctx, func(cp *controlplanev1.KThreesControlPlane) bool {
				return cp.Status.Token.Rotation.Phase == controlplanev1.TokenRotationCompleted
			})
		})
		c.awaitSpec(c.want)
		c.requireRotated(previous)
		c.follow("clusterctl k3s token verify lab")
	})
	c.stage(t, "the providers' host dies during an upgrade", func() {
		if s.previous == s.current {
			lacksInput(c.t, "K3S_DIR has only one release")
		}
		token := c.tokens()
		c.version, c.want.Version = s.current, s.current
		c.run("(clusterctl k3s upgrade lab --version " + s.current + ` && echo exit 0 || echo "exit $?") >upgrade.log 2>&1 &`)
		c.eventually("the first update", func(ctx context.Context) error {
			return c.checkControlPlane(ctx, func(cp *controlplanev1.KThreesControlPlane) bool {
				return cp.Annotations[controlplanev1.InPlaceUpdateAnnotation] != ""
			})
		})
		c.interruptProviders()
		require.Contains(c.t, c.follow("until grep -q ^exit upgrade.log; do sleep 1; done; cat upgrade.log"), "exit 0")
		c.awaitReconnected()
		assert.Equal(c.t, token, c.tokens())
		c.follow("clusterctl k3s token verify lab")
	})
	c.stage(t, "deleting all servers keeps the providers running", func() {
		output := c.runAsUser("! kubectl delete machines --selector=cluster.x-k8s.io/control-plane --wait=false")
		assert.Equal(c.t, 2, strings.Count(output, "is being deleted"), output)
		c.awaitReconnected()
	})
	requireNoRequestForbidden(t, s.engine)
}

// checkControlPlane does not fail the test while the API is unreachable.
func (c *runbookCluster) checkControlPlane(ctx context.Context, reached func(*controlplanev1.KThreesControlPlane) bool) error {
	controlPlane := &controlplanev1.KThreesControlPlane{}
	if err := c.at.Client.Get(ctx, client.ObjectKey{Namespace: c.namespace, Name: c.controlPlaneName}, controlPlane); err != nil || reached(controlPlane) {
		return err
	}
	return fmt.Errorf("the control plane has the status %+v", controlPlane.Status)
}

// awaitReconnected waits for the wanted cluster after the endpoint may have moved.
func (c *runbookCluster) awaitReconnected() {
	c.t.Helper()
	c.follow("clusterctl rollout status lab --timeout " + patience.String())
	c.reconnect()
	c.awaitSpec(c.want)
	assert.Equal(c.t, []string{"kept"}, c.marks())
}

// componentPods returns the Pods of cert-manager and the providers, without those that are being deleted.
func (c *runbookCluster) componentPods() []corev1.Pod {
	c.t.Helper()
	pods := &corev1.PodList{}
	require.NoError(c.t, c.at.Client.List(c.t.Context(), pods))
	return slices.DeleteFunc(pods.Items, func(pod corev1.Pod) bool {
		isComponent := strings.HasPrefix(pod.Namespace, "capi-") || pod.Namespace == "cert-manager"
		return !isComponent || !pod.DeletionTimestamp.IsZero()
	})
}

func hostOfNode(node string) string { return strings.Split(node, "-")[0] }

func (c *runbookCluster) requireProvidersOnServers() {
	c.t.Helper()
	pods := c.componentPods()
	require.Len(c.t, pods, 7)
	for _, pod := range pods {
		assert.Equal(c.t, "true", pod.Spec.NodeSelector[serverLabel], pod.Name)
		assert.NotEqual(c.t, deadHostWorker, hostOfNode(pod.Spec.NodeName), pod.Name)
	}
}

// switchOffProviders switches off the host of the control plane provider, and returns its name and its Machine.
func (c *runbookCluster) switchOffProviders() (host string, machine *clusterv1.Machine) {
	c.t.Helper()
	c.t.Log(c.run("kubectl get pods --all-namespaces --output=wide; kubectl get leases --namespace=kube-system"))
	pods := c.componentPods()
	host = hostOfNode(pods[slices.IndexFunc(pods, func(pod corev1.Pod) bool { return pod.Namespace == "capi-k3s-control-plane-system" })].Spec.NodeName)
	machine = getNamed(c.cluster, getNamed(c.cluster, host, &infrav1.KThreesSSHHost{}).Status.Machine, &clusterv1.Machine{})
	c.docker("kill", containerNamed(host))
	return host, machine
}

func (c *runbookCluster) logTime(start time.Time, format string, args ...any) {
	c.t.Helper()
	load, _ := os.ReadFile("/proc/loadavg")
	c.t.Logf("Measured: %.0f s %s, at load %.5s", time.Since(start).Seconds(), fmt.Sprintf(format, args...), load)
}

// awaitTrueConditions waits until both Cluster API and the control plane provider report a dead server. It uses kubectl, because the
// test's own connection may have led to that server.
func (c *runbookCluster) awaitTrueConditions(machine *clusterv1.Machine) {
	c.t.Helper()
	c.eventually("true conditions", func(context.Context) error {
		statuses := c.run(fmt.Sprintf(`kubectl get machine %s --namespace %s --request-timeout=3s `+
			`--output=jsonpath='{range .status.conditions[*]}{.type}={.status} {end}' || true`,
			machine.Name, c.namespace))
		for _, condition := range []string{clusterv1.MachineNodeReadyCondition, controlplanev1.MachineEtcdMemberHealthyCondition} {
			if !strings.Contains(statuses, " "+condition+"=") || strings.Contains(statuses, " "+condition+"=True") {
				return fmt.Errorf("the Machine has: %s", statuses)
			}
		}
		return nil
	})
}

func (c *runbookCluster) replaceProvidersHost() {
	token := c.tokens()
	// CoreDNS shares the fate of the providers, as in a cluster without taints.
	providersNode := c.componentPods()[0].Spec.NodeName
	const tolerateDedicated = `{"spec":{"template":{"spec":{"tolerations":[{"key":"example.com/dedicated","operator":"Exists"}]}}}}`
	c.run(fmt.Sprintf(`kubectl patch deployment coredns --namespace=kube-system --patch='`+tolerateDedicated+`'
kubectl cordon --selector=kubernetes.io/hostname!=%[1]s; kubectl rollout restart deployment coredns --namespace=kube-system
kubectl rollout status deployment coredns --namespace=kube-system --timeout=5m; kubectl uncordon --selector=kubernetes.io/hostname!=%[1]s`, providersNode))
	host, machine := c.switchOffProviders()
	start := time.Now()

	// Both commands must time out, because nothing replaces the server yet.
	c.run(`timeout 300 sh -c 'until kubectl get --raw /readyz --request-timeout=2s; do sleep 1; done'
(clusterctl rollout status lab --timeout 150s && echo exit 0 || echo "exit $?") >rollout.log 2>&1 &
(timeout 150 clusterctl k3s up lab --workers ` + deadHostWorker + ` && echo exit 0 || echo "exit $?") >up.log 2>&1 &`)
	c.logTime(start, "until the endpoint responds")
	c.eventually("the warning of status", func(context.Context) error {
		if output := c.run("timeout 10 clusterctl k3s status lab || true"); !strings.Contains(output, mayBeOutdated) {
			return fmt.Errorf("the command has printed: %s", output)
		}
		return nil
	})
	c.logTime(start, "until status warns")
	c.awaitTrueConditions(machine)
	c.logTime(start, "until the conditions are true")
	c.run(`timeout 300 sh -c 'until grep -q ^exit up.log && grep -q ^exit rollout.log; do sleep 1; done'`)
	for log, success := range map[string]string{"up.log": clusterIsReady, "rollout.log": rolledOut} {
		output := c.run("cat " + log)
		c.t.Log(output)
		assert.NotContains(c.t, output, success)
		assert.NotContains(c.t, output, "exit 0")
	}
	assert.NotContains(c.t, c.run("clusterctl k3s status lab || true"), mayBeOutdated)

	c.runAsUser("kubectl annotate machine " + machine.Name + " " + controlplanev1.DeleteLocalVolumesAnnotation + "=true; " +
		"kubectl delete machine --wait=false " + machine.Name)
	start = time.Now()
	c.reconnect()
	c.awaitSpec(c.want)
	c.logTime(start, "from the deletion until three healthy servers")
	c.requireProvidersOnServers()
	assert.Equal(c.t, token, c.tokens())

	// The host returns, is cleaned, and becomes the spare.
	c.reboot(containerNamed(host))
}

// interruptProviders switches off the providers' host until they run on a different one, and then starts it again.
func (c *runbookCluster) interruptProviders() {
	c.t.Helper()
	host, machine := c.switchOffProviders()
	start := time.Now()
	c.awaitTrueConditions(machine)
	c.logTime(start, "until the conditions are true")
	c.reboot(containerNamed(host))
	c.reconnect()
}

func (c *runbookCluster) repairProviders() {
	c.run(`kubectl delete validatingadmissionpolicybinding k3s-self-management
until kubectl delete namespace capi-system cert-manager --wait=false; do sleep 1; done
kubectl wait --for=delete namespace capi-system cert-manager --timeout=5m`)
	assert.Contains(c.t, c.run("clusterctl k3s up lab"), "cluster-api is not installed completely")
	assert.Contains(c.t, c.run("clusterctl k3s up lab --workers "+deadHostWorker), clusterIsReady)
	c.requireProvidersOnServers()

	c.run("kubectl delete deployment cert-manager-cainjector --namespace=cert-manager; kubectl delete deployments --all --namespace=capi-k3s-bootstrap-system")
	assert.Contains(c.t, c.run("clusterctl k3s up lab --workers "+deadHostWorker), "Reinstalling cert-manager, bootstrap-k3s")
	c.requireProvidersOnServers()
	assert.NotContains(c.t, c.run("kubectl get providers,crds --all-namespaces --output=name"), "kubeadm")
	assert.Contains(c.t, c.run("! kubectl delete namespace --dry-run=server capi-system"), "manages itself")
	c.awaitSpec(c.want)
}

func (c *upCluster) awaitReplaceable(server *clusterv1.Machine, reason string) {
	c.t.Helper()
	c.runAsUser(fmt.Sprintf(`kubectl wait kthreessshmachine %s --timeout=5m --for=jsonpath='{.status.conditions[?(@.type=="Replaceable")].reason}'=%s`,
		server.Spec.InfrastructureRef.Name, reason))
}

// keepOnlyServer also undoes a deletion that v0.9.0 has allowed.
func (c *runbookCluster) keepOnlyServer() {
	server := c.servers()[0]
	c.awaitReplaceable(&server, existinghosts.NoSpareHostReason)
	assert.Contains(c.t, c.runAsUser("! kubectl delete machine --dry-run=server "+server.Name), "First add a host")

	container := c.containerOf(&server)
	runs := c.k3sRunsOn(container)
	c.run("MACHINE=" + server.Name + " NAMESPACE=" + c.namespace + `
kubectl delete validatingadmissionpolicybinding k3s-self-management-replacement
until kubectl delete machine $MACHINE --namespace $NAMESPACE --wait=false; do sleep 1; done
until [ "$(kubectl get machines --namespace $NAMESPACE --selector=cluster.x-k8s.io/control-plane --output=name | wc -l)" = 2 ]; do sleep 1; done
` + readSection(c.t, "self-managed-providers.md", "Undo the deletion of the only server").sh[0])
	c.awaitReconnected()
	assert.Equal(c.t, server.Spec.ProviderID, c.servers()[0].Spec.ProviderID)
	assert.Equal(c.t, runs, c.k3sRunsOn(container))
}
