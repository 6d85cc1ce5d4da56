package k3s

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
)

const checkedVersion = "v1.36.3+k3s1"

func TestCheckServer_ReportsProblemsOfTheEffectiveConfiguration(t *testing.T) {
	const dual = "clusterCidr: [10.42.0.0/16, 'fd00:42::/56'], serviceCidr: [10.43.0.0/16, 'fd00:43::/112']"
	fromSecret := func(content string) *bootstrapv1.KThreesConfigSpec {
		spec := specWith(t, "", content)
		spec.Files[0].ContentFrom.Secret = bootstrapv1.SecretFileSource{Name: "s", Key: "k"}
		return spec
	}
	for name, tc := range map[string]struct {
		spec  *bootstrapv1.KThreesConfigSpec
		says  string
		fatal bool
	}{
		"replaced provider ID": {
			spec: specWith(t, "agentConfig: {providerID: a}", "kubelet-arg: [max-pods=200]"),
			says: "files[0]: /etc/rancher/k3s/config.yaml.d/0.yaml replaces the list kubelet-arg, so K3s ignores provider-id from agentConfig.providerID. " +
				"To append to the list instead, rename the key to kubelet-arg+",
		},
		"replaced endpoint name": {spec: specWith(t, "", "tls-san: hunter2"), says: "ignores the name of the control plane endpoint"},
		"replaced profile":       {spec: specWith(t, "profile: cis", "kube-apiserver-arg: [v=2]"), says: "ignores the flags that the cis profile adds"},
		"replaced field": {
			spec: specWith(t, "serverConfig: {disableComponents: [traefik]}", "disable: servicelb"),
			says: "ignores serverConfig.disableComponents",
		},
		"overridden field": {
			spec: specWith(t, "serverConfig: {flannelBackend: none}", "flannel-backend: host-gw"),
			says: "overrides serverConfig.flannelBackend",
		},
		"token": {spec: specWith(t, "", "token: hunter2"), says: "sets token, which the operator manages"},
		"unknown key": {
			spec: specWith(t, "", "snapshoter: hunter2"),
			says: "the key snapshoter (did you mean snapshotter?) that K3s v1.36.3+k3s1 does not support",
		},
		"unknown key in Secret": {spec: fromSecret("hunter2: a"), says: "has a key that K3s"},
		"skipped file":          {spec: specWith(t, "files: [{path: "+DropInDir+"/a.conf}]"), says: "K3s skips"},
		"provider ID twice": {
			spec: specWith(t, "agentConfig: {providerID: a, kubeletArgs: [--provider-id=hunter2]}"),
			says: "both set the kubelet's provider-id",
		},
		"dual-stack":            {spec: specWith(t, "serverConfig: {"+dual+"}"), says: "agentConfig.nodeIPs needs an IPv4 and an IPv6 address"},
		"a command may correct": {spec: specWith(t, "preK3sCommands: [sed -i s/X/1/ /etc/rancher/k3s/config.yaml.d/0.yaml]", "v: X"), says: "v must be an integer"},

		"invalid YAML":        {specWith(t, "", "a: 1\nb: [hunter2"), "is not a YAML map of settings (line 2)", true},
		"no map":              {specWith(t, "", "hunter2"), "is not a YAML map of settings", true},
		"invalid value":       {specWith(t, "", "debug: hunter2"), "debug must be true or false", true},
		"invalid choice":      {specWith(t, "", "flannel-backend: hunter2"), "flannel-backend must be one of none,", true},
		"reset":               {specWith(t, "", "cluster-reset: true"), "would reset etcd every time K3s starts", true},
		"datastore in Secret": {fromSecret("datastore-endpoint: hunter2"), "Use serverConfig.datastore.endpointFrom", true},
		"flag with a space":   {specWith(t, "agentConfig: {kubeletArgs: [--max-pods hunter2]}"), "agentConfig.kubeletArgs has an entry that is not a flag", true},
		"labels in one entry": {specWith(t, "", "node-label: a=b,c=hunter2"), "0.yaml: node-label has an entry that is not a single key=value", true},
		"role after a comma": {
			specWith(t, "agentConfig: {nodeLabels: ['a=b,node-role.kubernetes.io/x=']}"),
			"agentConfig.nodeLabels has a restricted kubernetes.io",
			true,
		},
		"taints in one entry":  {specWith(t, "", "node-taint: a:NoSchedule,b:NoExecute"), "is not a single key=value:effect", true},
		"taint twice":          {specWith(t, "agentConfig: {nodeTaints: ['a=b:NoSchedule']}", "node-taint+: a=c:NoSchedule"), "the same key and effect", true},
		"ports in reverse":     {specWith(t, "serverConfig: {serviceNodePortRange: 9-1}"), "serviceNodePortRange is not a valid port range", true},
		"no CIDR":              {specWith(t, "", "cluster-cidr: hunter2"), "is not a CIDR", true},
		"one family twice":     {specWith(t, "", "cluster-cidr: 10.1.0.0/16,10.2.0.0/16"), "only one range per IP family", true},
		"overlap with default": {specWith(t, "serverConfig: {clusterCidr: [10.43.0.0/17]}"), "must not overlap", true},
		"DNS outside of range": {specWith(t, "serverConfig: {clusterDNS: [10.96.0.10]}"), "serverConfig.clusterDNS must be within", true},
		"two families and one": {
			specWith(t, "serverConfig: {clusterCidr: [10.1.0.0/16, 'fd00:1::/56'], disableCloudController: false}"), "the same IP families", true,
		},
	} {
		t.Run(name, func(t *testing.T) {
			problems := CheckServer(tc.spec, testEndpoint, checkedVersion)
			require.Len(t, problems, 1)
			assert.Contains(t, problems[0].Message, tc.says)
			assert.NotContains(t, problems[0].Message, "hunter2")
			assert.Equal(t, tc.fatal, problems[0].Fatal)
		})
	}
}

func TestCheckServer_AcceptsValidConfigurations(t *testing.T) {
	for name, spec := range map[string]*bootstrapv1.KThreesConfigSpec{
		"profile":            specWith(t, "profile: cis", "secrets-encryption: false"),
		"appended flags":     specWith(t, "agentConfig: {providerID: a}", "kubelet-arg+: [max-pods=200, 'feature-gates+=AllBeta=true']"),
		"repeated entries":   specWith(t, "agentConfig: {providerID: a}", "kubelet-arg: [--provider-id=a]\ntls-san: a,"+testEndpoint.Host),
		"cloud controller":   specWith(t, "", "disable-cloud-controller: false\ndisable-etcd: false"),
		"computed values":    specWith(t, "", "https-listen-port: {{ ds.port }}", "node-label: [{{ ds.label }}, ZONE_LABEL]\ncluster-cidr: ${PODS}"),
		"node ports from 0":  specWith(t, "serverConfig: {serviceNodePortRange: 0-32767}"),
		"DNS in a drop-in":   specWith(t, "serverConfig: {clusterDNS: [10.96.0.10]}", "service-cidr: 10.96.0.0/12"),
		"DNS of the user":    specWith(t, "serverConfig: {clusterDNS: [169.254.20.10], disableComponents: [coredns]}"),
		"IPv6 with defaults": specWith(t, "serverConfig: {clusterCidr: ['fd00:1::/56'], clusterDNS: ['fd00:43::35']}"),
		"dual-stack": specWith(t, "agentConfig: {nodeIPs: ['{{ ds.a }}', '{{ ds.b }}']}",
			"cluster-cidr: 10.42.0.0/16,fd00:42::/56\nservice-cidr: 10.43.0.0/16,fd00:43::/112"),
	} {
		assert.Empty(t, CheckServer(spec, testEndpoint, checkedVersion), name)
	}
}

func TestCheckAgent_ReportsServerKeysAndTheReplacedTaint(t *testing.T) {
	agent := Agent{Endpoint: testEndpoint, Taints: []string{"uninitialized:NoSchedule"}}
	problems := CheckAgent(agent, specWith(t, "", "disable: traefik\nnode-taint: a:NoExecute"), checkedVersion)
	require.Len(t, problems, 2)
	assert.Contains(t, problems[0].Message, "the key disable that a K3s agent does not support")
	assert.Contains(t, problems[1].Message, "K3s ignores the taint uninitialized:NoSchedule")
}
