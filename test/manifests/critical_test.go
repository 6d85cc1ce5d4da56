package manifests

import (
	"context"
	"testing"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

// criticalCases are the settings that K3s compares when a server joins, with their default and another value.
var criticalCases = []struct {
	field         string
	usual, others func(*bootstrapv1.ServerConfig)
}{
	{
		"clusterCidr",
		func(s *bootstrapv1.ServerConfig) { s.ClusterCidr = []string{"10.42.0.0/16"} },
		func(s *bootstrapv1.ServerConfig) { s.ClusterCidr = []string{"10.44.0.0/16"} },
	},
	{
		"serviceCidr",
		func(s *bootstrapv1.ServerConfig) { s.ServiceCidr = []string{"10.43.0.0/16"} },
		func(s *bootstrapv1.ServerConfig) { s.ServiceCidr = []string{"10.45.0.0/16"} },
	},
	{
		"clusterDNS",
		func(s *bootstrapv1.ServerConfig) { s.ClusterDNS = []string{"10.43.0.10"} },
		func(s *bootstrapv1.ServerConfig) { s.ClusterDNS = []string{"10.43.0.53"} },
	},
	{
		"clusterDomain",
		func(s *bootstrapv1.ServerConfig) { s.ClusterDomain = "cluster.local" },
		func(s *bootstrapv1.ServerConfig) { s.ClusterDomain = "example.org" },
	},
	{
		"flannelBackend",
		func(s *bootstrapv1.ServerConfig) { s.FlannelBackend = "vxlan" },
		func(s *bootstrapv1.ServerConfig) { s.FlannelBackend = "none" },
	},
	{
		"flannelIPv6Masq",
		func(s *bootstrapv1.ServerConfig) { s.FlannelIPv6Masq = new(false) },
		func(s *bootstrapv1.ServerConfig) { s.FlannelIPv6Masq = new(true) },
	},
	{
		"flannelExternalIP",
		func(s *bootstrapv1.ServerConfig) { s.FlannelExternalIP = new(false) },
		func(s *bootstrapv1.ServerConfig) { s.FlannelExternalIP = new(true) },
	},
	{
		"egressSelectorMode",
		func(s *bootstrapv1.ServerConfig) { s.EgressSelectorMode = "agent" },
		func(s *bootstrapv1.ServerConfig) { s.EgressSelectorMode = "pod" },
	},
	{
		"secretsEncryption",
		func(s *bootstrapv1.ServerConfig) { s.SecretsEncryption = new(false) },
		func(s *bootstrapv1.ServerConfig) { s.SecretsEncryption = new(true) },
	},
	{
		"secretsEncryptionProvider",
		func(s *bootstrapv1.ServerConfig) { s.SecretsEncryptionProvider = "aescbc" },
		func(s *bootstrapv1.ServerConfig) { s.SecretsEncryptionProvider = "secretbox" },
	},
	{
		"embeddedRegistry",
		func(s *bootstrapv1.ServerConfig) { s.EmbeddedRegistry = new(false) },
		func(s *bootstrapv1.ServerConfig) { s.EmbeddedRegistry = new(true) },
	},
	{
		"supervisorMetrics",
		func(s *bootstrapv1.ServerConfig) { s.SupervisorMetrics = new(false) },
		func(s *bootstrapv1.ServerConfig) { s.SupervisorMetrics = new(true) },
	},
	{
		"disableCloudController",
		func(s *bootstrapv1.ServerConfig) { s.DisableCloudController = new(true) },
		func(s *bootstrapv1.ServerConfig) { s.DisableCloudController = new(false) },
	},
	{
		"disableNetworkPolicy",
		func(s *bootstrapv1.ServerConfig) { s.DisableNetworkPolicy = new(false) },
		func(s *bootstrapv1.ServerConfig) { s.DisableNetworkPolicy = new(true) },
	},
	{
		"disableHelmController",
		func(s *bootstrapv1.ServerConfig) { s.DisableHelmController = new(false) },
		func(s *bootstrapv1.ServerConfig) { s.DisableHelmController = new(true) },
	},
}

func criticalRefusal(field string) refusal {
	return refusal{"spec.kthreesConfigSpec.serverConfig." + field, field + " is immutable"}
}

func TestControlPlane_KeepsItsCriticalSettings(t *testing.T) {
	t.Parallel()
	absent := func(*bootstrapv1.ServerConfig) {}
	namespace := env.Namespace(t)
	for _, c := range criticalCases {
		refused := criticalRefusal(c.field)
		for _, change := range []struct {
			name     string
			from, to func(*bootstrapv1.ServerConfig)
			want     refusal
		}{
			{"absent to default", absent, c.usual, refusal{}},
			{"default to absent", c.usual, absent, refusal{}},
			{"absent to other", absent, c.others, refused},
			{"other to absent", c.others, absent, refused},
			{"default to other", c.usual, c.others, refused},
			{"other stays", c.others, c.others, refusal{}},
		} {
			t.Run(c.field+"/"+change.name, func(t *testing.T) {
				obj := controlPlane(namespace)
				change.from(&obj.Spec.KThreesConfigSpec.ServerConfig)
				require.NoError(t, env.Client.Create(context.Background(), obj))
				obj.Status.SecretsEncryption = new(false)
				require.NoError(t, env.Client.Status().Update(t.Context(), obj))

				obj.Spec.KThreesConfigSpec.ServerConfig = bootstrapv1.ServerConfig{}
				change.to(&obj.Spec.KThreesConfigSpec.ServerConfig)
				obj.Labels = map[string]string{"changed": "true"}
				requireRefusal(t, change.want, env.Client.Update(context.Background(), obj))
			})
		}
	}
}

// The profile encrypts Secrets unless the spec says otherwise, so it can come to a cluster only together with a word
// on that.
func TestControlPlane_ProfileKeepsTheEncryption(t *testing.T) {
	t.Parallel()
	namespace := env.Namespace(t)
	type spec struct {
		profile bootstrapv1.Profile
		encrypt *bool
	}
	for name, c := range map[string]struct {
		from, to spec
		want     refusal
	}{
		"profile comes":                      {spec{}, spec{profile: "cis"}, criticalRefusal("secretsEncryption")},
		"profile goes":                       {spec{profile: "cis"}, spec{}, criticalRefusal("secretsEncryption")},
		"profile comes without encryption":   {spec{}, spec{"cis", new(false)}, refusal{}},
		"profile comes to encryption":        {spec{encrypt: new(true)}, spec{profile: "cis"}, refusal{}},
		"encryption is said of a profile":    {spec{profile: "cis"}, spec{"cis", new(true)}, refusal{}},
		"encryption is denied of a profile":  {spec{profile: "cis"}, spec{"cis", new(false)}, criticalRefusal("secretsEncryption")},
		"profile goes and encryption stays":  {spec{profile: "cis"}, spec{encrypt: new(true)}, refusal{}},
		"something else changes in the spec": {spec{profile: "cis"}, spec{profile: "cis"}, refusal{}},
	} {
		t.Run(name, func(t *testing.T) {
			obj := controlPlane(namespace)
			config := &obj.Spec.KThreesConfigSpec
			config.Profile, config.ServerConfig.SecretsEncryption = c.from.profile, c.from.encrypt
			require.NoError(t, env.Client.Create(context.Background(), obj))
			obj.Status.SecretsEncryption = new(false)
			require.NoError(t, env.Client.Status().Update(t.Context(), obj))
			config = &obj.Spec.KThreesConfigSpec
			config.Profile, config.ServerConfig.SecretsEncryption = c.to.profile, c.to.encrypt
			config.ServerConfig.TLSSan = []string{"changed"}
			requireRefusal(t, c.want, env.Client.Update(context.Background(), obj))
		})
	}
}

func TestControlPlane_OtherSettingsMayChange(t *testing.T) {
	t.Parallel()
	obj := controlPlane(env.Namespace(t))
	require.NoError(t, env.Client.Create(context.Background(), obj))
	obj.Spec.KThreesConfigSpec.ServerConfig.TLSSan = []string{"api.example.org"}
	obj.Spec.KThreesConfigSpec.ServerConfig.DisableComponents = []string{"traefik"}
	obj.Spec.KThreesConfigSpec.ServerConfig.DisableKubeProxy = new(true)
	require.NoError(t, env.Client.Update(context.Background(), obj))
}

// The API server cannot parse a drop-in file or read the Cluster, so it accepts what they may make valid.
func TestControlPlane_AcceptsChangesThatOnlyTheControllerCanJudge(t *testing.T) {
	t.Parallel()
	namespace := env.Namespace(t)
	dropIn := func(content string) string {
		return `{files: [{path: /etc/rancher/k3s/config.yaml.d/20-a.yaml, content: "` + content + `"}]}`
	}
	const noPolicy, pods, datastore = `{serverConfig: {disableNetworkPolicy: true}}`, `{serverConfig: {clusterCidr: [10.244.0.0/16]}}`,
		`{serverConfig: {datastore: {endpoint: "postgres://db"}}}`
	inherited := controlplanev1.KThreesControlPlaneStatus{InheritedNetwork: controlplanev1.InheritedNetwork{
		ClusterCidr: []string{"10.244.0.0/16"}, ServiceCidr: []string{"10.96.0.0/12"},
	}}
	encrypted := controlplanev1.KThreesControlPlaneStatus{SecretsEncryption: new(true)}
	const on, off = `{serverConfig: {secretsEncryption: true}}`, `{serverConfig: {secretsEncryption: false}}`
	reported := func(reason string) controlplanev1.KThreesControlPlaneStatus {
		return controlplanev1.KThreesControlPlaneStatus{Conditions: []metav1.Condition{{
			Type: controlplanev1.SpecValidCondition, Status: metav1.ConditionFalse, Reason: reason, LastTransitionTime: metav1.Now(),
		}}}
	}
	for name, c := range map[string]struct {
		from, to string
		replicas int32
		restores bool
		status   controlplanev1.KThreesControlPlaneStatus
		want     refusal
	}{
		"from a drop-in file to the field": {from: dropIn("disable-network-policy: true"), to: noPolicy},
		"from the field to a drop-in file": {from: noPolicy, to: dropIn("disable-network-policy: true")},
		"beside another file":              {from: `{files: [{path: /etc/a}]}`, to: noPolicy, want: criticalRefusal("disableNetworkPolicy")},
		"correction of an invalid spec":    {from: `{}`, to: noPolicy, status: reported(controlplanev1.SpecInvalidReason)},
		"change of a spec with a warning": {
			from: `{}`, to: noPolicy, status: reported(controlplanev1.SettingsIgnoredReason), want: criticalRefusal("disableNetworkPolicy"),
		},
		"recorded encryption written out": {from: `{}`, to: on, status: encrypted},
		"recorded encryption left out":    {from: on, to: `{}`, status: encrypted},
		"recorded encryption and profile": {from: `{}`, to: `{profile: cis}`, status: encrypted},
		"recorded encryption denied":      {from: `{}`, to: off, status: encrypted, want: criticalRefusal("secretsEncryption")},
		"unknown encryption written out":  {from: `{}`, to: on},
		"unknown encryption changed":      {from: on, to: off, want: criticalRefusal("secretsEncryption")},
		"encryption of a snapshot":        {from: on, to: off, status: encrypted, restores: true},
		"inherited range written out":     {from: `{}`, to: pods, status: inherited},
		"inherited range left out":        {from: pods, to: `{}`, status: inherited},
		"default range instead of the inherited one": {
			from: `{}`, to: `{serverConfig: {clusterCidr: [10.42.0.0/16]}}`, status: inherited, want: criticalRefusal("clusterCidr"),
		},
		"DNS of an inherited range written out": {from: `{}`, to: `{serverConfig: {clusterDNS: [10.96.0.10]}}`, status: inherited},
		"DNS of an own range written out": {
			from: `{serverConfig: {serviceCidr: [10.96.0.0/12]}}`, to: `{serverConfig: {serviceCidr: [10.96.0.0/12], clusterDNS: [10.96.0.10]}}`,
		},
		"DNS of an inherited range changed": {
			from: `{serverConfig: {clusterDNS: [10.96.0.10]}}`, to: `{serverConfig: {clusterDNS: [10.96.0.53]}}`, status: inherited,
			want: criticalRefusal("clusterDNS"),
		},
		"datastore from a drop-in file to the field": {from: dropIn("datastore-endpoint: postgres://db"), to: datastore, replicas: 2},
		"datastore beside another drop-in file":      {from: dropIn("debug: true"), to: datastore, want: refusal{"spec", "cannot switch between"}},
	} {
		t.Run(name, func(t *testing.T) {
			obj := controlPlane(namespace)
			obj.Spec.Replicas = new(max(1, c.replicas))
			if c.restores {
				obj.Spec.Restore = controlplanev1.RestoreSpec{Snapshot: "/snapshot", RequestedAt: metav1.Now()}
			}
			require.NoError(t, yaml.UnmarshalStrict([]byte(c.from), &obj.Spec.KThreesConfigSpec))
			require.NoError(t, env.Client.Create(t.Context(), obj))
			obj.Status = c.status
			require.NoError(t, env.Client.Status().Update(t.Context(), obj))
			obj.Spec.KThreesConfigSpec = bootstrapv1.KThreesConfigSpec{}
			require.NoError(t, yaml.UnmarshalStrict([]byte(c.to), &obj.Spec.KThreesConfigSpec))
			requireRefusal(t, c.want, env.Client.Update(t.Context(), obj))
		})
	}
}
