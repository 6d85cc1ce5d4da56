package plugin_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/capk3s/capk3s/test/envtest/authority"
)

const (
	tokenWarning  = "K3s v1.36.4\\+k3s1 lets anyone .* K3s v1.36.5\\+k3s1 has the fix"
	bundleWarning = "K3s v1.36.5\\+k3s1 is expected to reject .* Secret a-ca does not chain to a root"
)

func TestValidate_WarnsOfTheFaultsOfARelease(t *testing.T) {
	t.Parallel()
	secret := fmt.Sprintf("apiVersion: v1\nkind: Secret\nmetadata: {name: a-ca}\nstringData: {tls.crt: %q}", authority.WithoutRoot(t).Cert)
	cluster := func(version, settings string, more ...string) string {
		return writeManifests(t, append(more,
			document("Cluster", "controlPlaneRef: {kind: KThreesControlPlane, name: a}"),
			document("KThreesControlPlane", "version: "+version+", kthreesConfigSpec: {serverConfig: {tlsSan: [a], "+settings+"}}, "+
				"machineTemplate: {spec: {infrastructureRef: {apiGroup: example.com, kind: M, name: m}}}"),
			document("MachineDeployment", "clusterName: a, template: {spec: {version: "+version+", bootstrap: {configRef: {kind: KThreesConfigTemplate, name: a}}}}"),
			document("KThreesConfigTemplate", "agentConfig: {nodeLabels: [a=b]}"),
		)...)
	}
	requireFindings(t, cluster("v1.36.5+k3s1", "advertiseAddress: 192.0.2.1"))
	requireFindings(t, cluster("v1.36.4+k3s1", "", secret), "Warning : "+tokenWarning)
	requireFindings(t, cluster("v1.36.5+k3s1", "", secret), "Warning : "+bundleWarning)
	requireFindings(t, cluster("v1.36.3+k3s1", "advertiseAddress: 192.0.2.1"), "Warning : .*serverConfig.tlsSan", "Warning : .*worker's token")
}

func TestUpgrade_WarnsOfTheFaultsAndChangesOfARelease(t *testing.T) {
	t.Parallel()
	f := newFleet(t)
	a := f.add(t, "a", "v1.36.3+k3s1")
	f.add(t, "b", "v1.34.12+k3s1")
	env.Create(t, authority.WithoutRoot(t).Secrets(a.cluster.Namespace, "a")...)
	plan := func(cluster, version string) string {
		r := f.run(t, "upgrade", cluster, "--version", version, "--dry-run")
		assert.Contains(t, r.out, "Pending", r.err)
		return r.out
	}

	assert.Regexp(t, "Warning: .*"+tokenWarning, plan("a", "v1.36.4+k3s1"))
	assert.Regexp(t, "Warning: .*"+bundleWarning, plan("a", "v1.36.5+k3s1"))
	assert.Contains(t, plan("a", "v1.37.2+k3s1"), "gateway-api-crd")
	out := plan("b", "v1.35.9+k3s1")
	assert.Contains(t, out, "cgroup v1")
	assert.Equal(t, 1, strings.Count(out, "Warning"), "servers and workers share one warning")
}
