package rendered

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// restartedFields lists the fields of everything, or their parents, that a restart can change.
var restartedFields = []string{
	"serverConfig.kubeAPIServerArg", "serverConfig.kubeControllerManagerArgs", "serverConfig.kubeSchedulerArgs", "serverConfig.etcdArgs",
	"serverConfig.tlsSan", "serverConfig.disableComponents", "serverConfig.serviceNodePortRange", "serverConfig.writeKubeconfigMode",
	"serverConfig.etcdExposeMetrics", "serverConfig.etcdSnapshots", "agentConfig.kubeletArgs", "agentConfig.kubeProxyArgs",
	"agentConfig.kubeletConfiguration", "agentConfig.registries", "agentConfig.extraConfig.debug",
}

// Each change comes together with one that only restarts K3s, which must not hide it.
func TestCompare_NamesAndClassifiesAChangeOfAnyField(t *testing.T) {
	document := parse(t, everything)
	before := specOf(t, document)
	eachLeaf("", document, nil, func(path string, leaf any, set func(any)) {
		set(another(leaf))
		after := specOf(t, document)
		set(leaf)
		after.ServerConfig.EtcdArgs = append(after.ServerConfig.EtcdArgs, "quota-backend-bytes=1")

		covers := func(field string) bool { return strings.HasPrefix(path+".", field+".") }
		d := Compare(before, after, version)
		if slices.ContainsFunc(restartedFields, covers) && path != "serverConfig.etcdSnapshots.dir" {
			assert.True(t, d.InPlace() && slices.ContainsFunc(d.Restart, covers), "%s: %+v", path, d)
		} else {
			assert.True(t, slices.ContainsFunc(d.Replace, covers), "%s: %+v", path, d)
		}
	})
}

func yamlSpec(t *testing.T, text string) *bootstrapv1.KThreesConfigSpec {
	t.Helper()
	return specOf(t, parse(t, text))
}

func TestCompare_ReplacesWhatARestartCannotApply(t *testing.T) {
	const (
		providerID = `"provider-id={{ v1.instance_id }}"`
		dropIn     = `files: [{path: /etc/rancher/k3s/config.yaml.d/a.yaml, content: "tls-san: [a]"}]`
	)
	for name, tc := range map[string]struct {
		current, desired string
		want             Difference
	}{
		"a default that is written out": {desired: `serverConfig: {clusterDomain: cluster.local}`},
		"a default together with a change": {
			desired: `serverConfig: {clusterDomain: cluster.local, tlsSan: [a]}`, want: Difference{Restart: []string{"serverConfig.tlsSan"}},
		},
		"a setting that moves out of a drop-in file": {current: dropIn, desired: `serverConfig: {tlsSan: [a]}`},
		"a changed drop-in file": {
			current: dropIn,
			desired: strings.Replace(dropIn, "[a]", "[b]", 1),
			want:    Difference{Restart: []string{"files"}},
		},
		"an unchanged expression": {
			current: `agentConfig: {kubeletArgs: [` + providerID + `]}`, desired: `agentConfig: {kubeletArgs: [max-pods=9, ` + providerID + `]}`,
			want: Difference{Restart: []string{"agentConfig.kubeletArgs"}},
		},
		"a new expression":     {desired: `serverConfig: {tlsSan: ["{{ v1.local_hostname }}"]}`, want: Difference{Replace: []string{"serverConfig.tlsSan"}}},
		"a removed expression": {current: `serverConfig: {tlsSan: ["{{ v1.local_hostname }}"]}`, want: Difference{Replace: []string{"serverConfig.tlsSan"}}},
		"a placeholder":        {desired: `agentConfig: {kubeProxyArgs: ["a=[[[ .NodeIP ]]]"]}`, want: Difference{Replace: []string{"agentConfig.kubeProxyArgs"}}},
		"labels as a kubelet flag": {
			desired: `agentConfig: {kubeletArgs: ["--node_labels=a=b"]}`, want: Difference{Replace: []string{"agentConfig.kubeletArgs"}},
		},
		"taints in the kubelet's configuration": {
			desired: `agentConfig: {kubeletConfiguration: {registerWithTaints: [{key: a}]}}`, want: Difference{Replace: []string{"agentConfig.kubeletConfiguration"}},
		},
		"a spec that cannot be rendered": {desired: `serverConfig: {extraConfig: {token: a}}`, want: Difference{Replace: []string{"serverConfig"}}},
	} {
		t.Run(name, func(t *testing.T) {
			assert.Equal(t, tc.want, Compare(yamlSpec(t, tc.current), yamlSpec(t, tc.desired), version))
		})
	}
}

// The Secrets of the current spec no longer exist.
func TestUpdateFiles_WritesAndRemovesFilesAndSettingsFromSecrets(t *testing.T) {
	reader := fake.NewClientBuilder().WithObjects(&corev1.Secret{
		Namespace: "ns", Name: "new",
		Data: map[string][]byte{"etcd-s3-access-key": []byte("id"), "etcd-s3-secret-key": []byte("hunter2"), "mirrors": []byte("mirrors: {}\n")},
	}).Build()
	update := Update{
		Namespace: "ns", Endpoint: k3s.Endpoint{Host: "lb", Port: 6443},
		Current: yamlSpec(t, `{serverConfig: {tlsSan: [lb, a], etcdSnapshots: {s3: {bucket: b, secret: {name: old}}}},
 agentConfig: {kubeletConfiguration: {maxPods: 9}, registries: {contentFrom: {secret: {name: old, key: mirrors}}}}}`),
		Desired: yamlSpec(t, `{serverConfig: {etcdSnapshots: {s3: {bucket: b, secret: {name: new}}}},
 agentConfig: {registries: {contentFrom: {secret: {name: new, key: mirrors}}}}}`),
	}
	const host = "etcd-s3-access-key: old\netcd-s3-endpoint-ca: /ca\netcd-s3-secret-key: old\ntls-san: [lb, a]\ntoken: t\n"
	files, err := update.Files(t.Context(), reader, []byte(host))
	require.NoError(t, err)
	assert.Equal(t, []File{
		{Path: k3s.ConfigPath, Mode: 0o600, Content: []byte("etcd-s3-access-key: \"id\"\netcd-s3-secret-key: \"hunter2\"\ntls-san:\n  - \"lb\"\ntoken: t\n")},
		{Path: "/etc/rancher/k3s/registries.yaml", Mode: 0o600, Content: []byte("mirrors: {}\n")},
		{Path: "/var/lib/rancher/k3s/agent/etc/kubelet.conf.d/50-kubelet-configuration.conf", Mode: 0o644},
		{Path: "/etc/rancher/k3s/secret/etcd-s3-ca.crt", Mode: 0o600},
	}, files)

	update.Current, update.Desired = update.Desired, update.Current
	_, err = update.Files(t.Context(), reader, []byte(host))
	assert.ErrorContains(t, err, "Secret old does not exist")
}

func TestUpdateFiles_RefusesASecretWithClusterCredentials(t *testing.T) {
	reader := fake.NewClientBuilder().WithObjects(&corev1.Secret{
		Namespace: "ns", Name: "ca", Type: "cluster.x-k8s.io/secret", Data: map[string][]byte{"tls.key": []byte("{}")},
	}).Build()
	desired := yamlSpec(t, `agentConfig: {registries: {contentFrom: {secret: {name: ca, key: tls.key}}}}`)
	update := Update{Namespace: "ns", Current: yamlSpec(t, ""), Desired: desired}
	_, err := update.Files(t.Context(), reader, []byte("token: t\n"))
	assert.ErrorContains(t, err, "contains cluster credentials")
}
