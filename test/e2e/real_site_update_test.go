//go:build e2e && docker

package e2e

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/test/environment"
	"github.com/capk3s/capk3s/test/quickstart"
)

const (
	virtualIPFile       = "/var/lib/rancher/k3s/agent/pod-manifests/kube-vip.yaml"
	leaseSetting        = `vip_leaseduration, value: "15"`
	changedLeaseSetting = `vip_leaseduration, value: "16"`

	auditPolicyFile = "/etc/audit-policy.yaml"
	auditLog        = "/var/log/k3s-audit.log"
)

// auditFlags keep anonymous requests possible, with which the tests probe the endpoint.
var auditFlags = []string{"audit-policy-file=" + auditPolicyFile, "audit-log-path=" + auditLog, "anonymous-auth=true"}

// auditPolicy logs the requests for one resource.
func auditPolicy(resource string) bootstrapv1.File {
	return bootstrapv1.File{
		Path:    auditPolicyFile,
		Content: "apiVersion: audit.k8s.io/v1\nkind: Policy\nrules: [{level: Metadata, resources: [{resources: [" + resource + "]}]}]\n",
	}
}

// siteChanges makes the same changes to a plain cluster or through a ClusterClass.
type siteChanges struct {
	// addFlag adds min-request-timeout=1801 to auditFlags. changePolicy audits PodTemplates instead of LimitRanges.
	addFlag, changePolicy func()
}

// testUpdates upgrades, reconfigures and restarts a site that has writers.
func (s *dockerSuite) testUpdates(t *testing.T, c *siteCluster, want *clusterSpec, changes siteChanges) {
	onServers := func(command string) {
		for _, server := range c.serverHosts() {
			c.runOn(server.Name(), command)
		}
	}
	s.upgradeScenario(t, c.dockerCluster, "upgrade", func() {
		c.updateUndisturbed(func() {
			c.version, want.Version = s.current, s.current
			c.runAsUser(readSection(c.t, "ssh.md", "Upgrade").sh[0], quickstart.SecondK3s, s.current)
			c.awaitSpec(*want)
		})
	})
	c.scenario(t, "a flag", func() {
		c.updateUndisturbed(changes.addFlag)
		onServers("journalctl --unit=k3s | grep 'Running kube-apiserver' | tail -n 1 | grep -q min-request-timeout=1801")
	})
	c.scenario(t, "a changed audit policy", func() {
		const audited = "k3s kubectl --cache-dir=/dev/shm/kubectl get podtemplates audited || true; grep -q podtemplates/audited " + auditLog
		onServers("! { " + audited + "; } || exit 1")
		c.updateUndisturbed(changes.changePolicy)
		onServers(audited)
	})
	c.scenario(t, "restart after the token Secret was deleted", func() {
		token := c.tokenSecret()
		c.updateUndisturbed(func() {
			require.NoError(c.t, c.at.Client.Delete(c.t.Context(), token))
			assert.Contains(c.t, c.runAsUser("clusterctl rollout restart my-cluster 2>&1"), "K3s will restart on each server")
		})
		assert.Equal(c.t, token.Data["value"], c.tokenSecret().Data["value"])
	})
}

// testOneHostSite changes a site of the ClusterClass, and then follows the procedures for one host.
func (s *dockerSuite) testOneHostSite(t *testing.T) {
	c, want := s.prepareSiteWithVolumes(t, "site-one", 3), clusterSpec{Servers: 1, Version: s.previous}
	c.version = s.previous
	c.addHosts("servers", 1)
	doc := readSection(t, "ssh.md", "Share a ClusterClass")
	c.runAsUser(doc.sh[0])
	class := getNamed(c.cluster, "k3s-existing-hosts", &clusterv1.ClusterClass{})
	patches := len(class.Spec.Patches)
	setAudit := func(operation, resource string, flags ...string) {
		const spec = "/spec/template/spec/kthreesConfigSpec"
		patch := fmt.Sprintf(`[{"op": %q, "path": "/spec/patches/%d", "value": {"name": "audit", "definitions": [{"selector": %s, "jsonPatches": [
			{"op": "add", "path": "%s/files/-", "value": %s}, {"op": "add", "path": "%[4]s/serverConfig/kubeAPIServerArg", "value": %[6]s},
			{"op": "add", "path": "%[4]s/agentConfig", "value": `+allowCgroupV1+`}]}]}}]`,
			operation, patches, toJSON(t, class.Spec.Patches[patches-1].Definitions[0].Selector), spec,
			toJSON(t, auditPolicy(resource)), toJSON(t, append(flags, auditFlags...)))
		c.runAsUser("kubectl patch clusterclass k3s-existing-hosts --type=json --patch='" + patch + "'")
	}
	changeClass := func(resource string) {
		generation := c.controlPlane().Generation
		setAudit("replace", resource, "min-request-timeout=1801")
		c.eventually("the change of the class in the control plane", func(context.Context) error {
			if c.controlPlane().Generation == generation {
				return errors.New("the generation is unchanged")
			}
			return nil
		})
	}
	setAudit("add", "limitranges")
	siteManifest := doc.yaml[0] + "    - {name: kubeVipImage, value: " + environment.VirtualIPImage + "}\n"
	c.runAsUser(saveAs("site.yaml", siteManifest)+"kubectl apply -f site.yaml", quickstart.FirstK3s, s.previous)
	c.awaitAvailable()
	c.controlPlaneName = get(c.cluster, &clusterv1.Cluster{}).Spec.ControlPlaneRef.Name
	c.awaitSpec(want)
	c.runWriters("pi1")

	s.testUpdates(t, c, &want, siteChanges{addFlag: func() { changeClass("limitranges") }, changePolicy: func() { changeClass("podtemplates") }})
	c.scenario(t, "CA rotation", c.requireCARotationInPlace)
	c.scenario(t, "a replacement has no host", func() {
		machines := c.machineUIDs()
		allow := readSection(c.t, "ssh.md", "Replace servers").sh[0]
		c.runAsUser(allow, "my-cluster-control-plane", c.controlPlaneName)
		// The earlier restart and rotation are recorded, so they replace nothing now.
		c.awaitSpec(want)
		assert.Contains(c.t, c.runAsUser("! clusterctl rollout restart my-cluster 2>&1"), "requires a free host, and pool site-one-servers has none")
		c.runAsUser(allow, "my-cluster-control-plane", c.controlPlaneName, "Replace", "Never")
		assert.Equal(c.t, machines, c.machineUIDs())
	})
	c.scenario(t, "growth to three hosts", func() {
		runs, writers := c.k3sRuns(), c.writers()
		c.addHosts("servers", 2, 3)
		c.patch(get(c.cluster, &clusterv1.Cluster{}), `{"spec":{"topology":{"controlPlane":{"replicas":3}}}}`)
		c.runAsUser(readSection(c.t, "existing-host-operations.md", "Grow from one host to three").sh[1])
		want.Servers = 3
		c.awaitSpec(want)
		assert.Subset(c.t, c.k3sRuns(), runs)
		assert.Equal(c.t, writers, c.writers())
	})
	c.scenario(t, "deletion", func() {
		c.remove()
		assert.Empty(c.t, c.runOn("host-1", "ls "+auditPolicyFile+" 2>/dev/null || true; rm "+auditLog))
		c.requirePristine("host-1")
	})
}

// testThreeHostSite changes a cluster of the plain flavor that has no spare host.
func (s *dockerSuite) testThreeHostSite(t *testing.T) {
	c, want := s.prepareSiteWithVolumes(t, "site-three", 4), clusterSpec{Servers: 3, Workers: 1, Version: s.previous}
	c.version = s.previous
	withWorkerUpdates(c.cluster)
	c.addDefaultInterface("host-1", "host-2", "host-3")
	c.addHosts("servers", 1, 2, 3)
	c.addHosts("workers", 4)
	withAudit := fmt.Sprintf("- {target: {kind: KThreesControlPlane}, patch: %q}\n", `[{"op": "add", "path": "/spec/kthreesConfigSpec/files/-", "value": `+
		toJSON(t, auditPolicy("limitranges"))+`}, `+
		`{"op": "add", "path": "/spec/kthreesConfigSpec/serverConfig/kubeAPIServerArg", "value": `+toJSON(t, auditFlags)+`}]`)
	c.createWith("ssh.md", withAudit, "count 3", "count 3 --worker-machine-count 1")
	c.awaitAvailable()
	c.awaitSpec(want)
	c.runWriters("pi1", "pi4")

	s.testUpdates(t, c, &want, siteChanges{
		addFlag: func() {
			flags := toJSON(t, append([]string{"min-request-timeout=1801"}, auditFlags...))
			c.patch(c.controlPlane(), `{"spec":{"kthreesConfigSpec":{"serverConfig":{"kubeAPIServerArg":`+flags+`}}}}`)
		},
		changePolicy: func() { c.editFile(auditPolicyFile, "limitranges", "podtemplates") },
	})
	c.scenario(t, "a broken kube-vip is rolled back", func() {
		c.patch(c.controlPlane(), `{"spec":{"rollout":{"strategy":{"inPlace":{"timeoutSeconds":120}}}}}`)
		c.editFile(virtualIPFile, "args: [manager]", "args: [no-such-command]")
		c.awaitUpdate(controlplanev1.RolledBackReason, "static Pod")
		for _, server := range c.serverHosts() {
			assert.Contains(c.t, c.runOn(server.Name(), "cat "+virtualIPFile), "args: [manager]")
		}
		c.editFile(virtualIPFile, "args: [no-such-command]", "args: [manager]")
		c.patch(c.controlPlane(), `{"spec":{"rollout":{"strategy":{"inPlace":{"timeoutSeconds":null}}}}}`)
		c.reconnect()
		c.awaitUpdated(c.version)
	})
	c.scenario(t, "kube-vip, a new Secret and snapshot settings", func() {
		c.runAsUser(`kubectl create secret generic registries-2 --from-literal=registries.yaml='configs: {registry.test: {auth: {username: a, password: second}}}'`)
		c.updateUndisturbed(func() {
			c.rollout("pause", c.name)
			c.editFile(virtualIPFile, leaseSetting, changedLeaseSetting)
			c.patch(c.controlPlane(), `{"spec":{"kthreesConfigSpec":{"serverConfig":{"etcdSnapshots":{"retention":7}},
				"agentConfig":{"registries":{"contentFrom":{"secret":{"name":"registries-2","key":"registries.yaml"}}}}}}}`)
			c.rollout("resume", c.name)
		})
		for _, server := range c.serverHosts() {
			files := c.runOn(server.Name(), "cat "+virtualIPFile+" /etc/rancher/k3s/registries.yaml; grep retention /etc/rancher/k3s/config.yaml")
			for _, text := range []string{changedLeaseSetting, `vip_interface, value: "eth0"`, "password: second", "etcd-snapshot-retention"} {
				assert.Contains(c.t, files, text)
			}
		}
		assert.Equal(c.t, "16", c.inWorkload("get lease plndr-cp-lock --namespace=kube-system --output=jsonpath={.spec.leaseDurationSeconds}"))
	})
	c.scenario(t, "CA rotation", c.requireCARotationInPlace)
}

// editFile replaces text in an entry of the control plane's files.
func (c *siteCluster) editFile(path, old, replacement string) {
	c.t.Helper()
	cp := c.controlPlane()
	patch, files := client.MergeFrom(cp.DeepCopy()), cp.Spec.KThreesConfigSpec.Files
	file := &files[slices.IndexFunc(files, func(file bootstrapv1.File) bool { return file.Path == path })]
	require.Contains(c.t, file.Content, old)
	file.Content = strings.Replace(file.Content, old, replacement, 1)
	require.NoError(c.t, c.at.Client.Patch(c.t.Context(), cp, patch))
}

func (c *siteCluster) requireCARotationInPlace() {
	c.t.Helper()
	previous := c.secret(c.name + "-ca").Data["tls.crt"]
	c.updateUndisturbed(func() { c.clusterctl("certificates", "rotate", c.name) })
	c.awaitReason(controlplanev1.CertificatesAvailableCondition, clusterv1.AvailableReason)
	stored := string(c.secret(c.name + "-ca").Data["tls.crt"])
	assert.NotEqual(c.t, string(previous), stored)
	for _, server := range c.serverHosts() {
		assert.Equal(c.t, strings.TrimSpace(stored), c.runOn(server.Name(), "curl -skf https://127.0.0.1:6443/cacerts"))
	}
}
