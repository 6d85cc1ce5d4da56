package k3s

import (
	"fmt"
	"strings"
	"testing"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
)

const kubeletHeader = "apiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration\n"

func fileAt(path, content string) string {
	return fmt.Sprintf("files: [{path: %s, content: %q}]", path, content)
}

// spelling is one value, as a setting of K3s, as a flag of the kubelet and as a field of its configuration. Each may be empty.
type spelling struct{ setting, flag, field string }

// forms returns a spec for each place where the value can be written.
func (s spelling) forms(t *testing.T) map[string]*bootstrapv1.KThreesConfigSpec {
	forms := map[string]*bootstrapv1.KThreesConfigSpec{}
	if name, value, found := strings.Cut(s.setting, ": "); found {
		key, _ := lookupKey(name)
		part, field, _ := strings.Cut(key.Owner, ".")
		forms["field"] = specWith(t, fmt.Sprintf("%s: {%s: %s}", part, field, value))
		forms["drop-in"] = specWith(t, "", s.setting)
		if key.InExtra {
			forms["extraConfig"] = specWith(t, fmt.Sprintf("%s: {extraConfig: {%s}}", part, s.setting))
		}
	}
	if s.flag != "" {
		forms["flag"] = specWith(t, fmt.Sprintf("agentConfig: {kubeletArgs: [%q]}", s.flag))
		forms["flag in a drop-in"] = specWith(t, "", fmt.Sprintf("kubelet-arg+: [%q]", "--"+s.flag))
	}
	if s.field != "" {
		forms["kubeletConfiguration"] = specWith(t, "agentConfig: {kubeletConfiguration: {"+s.field+"}}")
		forms["kubelet's drop-in"] = specWith(t, fileAt("/var/lib/rancher/k3s/agent/etc/kubelet.conf.d/a.conf", kubeletHeader+s.field))
		forms["kubelet's config"] = specWith(t, fileAt("/etc/kubelet.yaml", kubeletHeader+s.field), "kubelet-arg: config=/etc/kubelet.yaml")
		forms["kubelet's config-dir"] = specWith(t, fileAt("/etc/kubelet/a.conf", kubeletHeader+s.field), "kubelet-arg: config-dir=/etc/kubelet/")
	}
	return forms
}

func TestCheck_FindsAMistakeInEveryForm(t *testing.T) {
	for name, tc := range map[string]struct {
		spelling
		fails, warns string
	}{
		"label value":      {spelling{"node-label: [team=hunter2/shop]", "node-labels=team=hunter2/shop", ""}, "label with an invalid value", ""},
		"label key":        {spelling{"node-label: [a b=c]", "node-labels=a b=c", ""}, "key=value", ""},
		"restricted label": {spelling{"node-label: [k8s.io/a=b]", "node-labels=k8s.io/a=b", ""}, "restricted", ""},
		"taint value": {
			spelling{"node-taint: ['a=b/c:NoSchedule']", "register-with-taints=a=b/c:NoSchedule", "registerWithTaints: [{key: a, value: b/c, effect: NoSchedule}]"},
			"invalid key or value", "",
		},
		"taint effect": {
			spelling{"node-taint: ['a:Never']", "register-with-taints=a:Never", "registerWithTaints: [{key: a, effect: Never}]"},
			"key=value:effect",
			"",
		},
		"node name":         {spelling{"node-name: pi_1", "hostname-override=pi_1", ""}, "Node name", ""},
		"node address":      {spelling{setting: "node-ip: [192.0.2.1/24]"}, "not an IP address", ""},
		"external address":  {spelling{setting: "node-external-ip: [a.example]"}, "not an IP address", ""},
		"port":              {spelling{setting: "https-listen-port: 66443"}, "not a port", ""},
		"cloud provider":    {spelling{flag: "cloud-provider=aws"}, "Use external", ""},
		"octal mode":        {spelling{setting: "write-kubeconfig-mode: 0640"}, "", "in quotes"},
		"octal mode with 8": {spelling{setting: "write-kubeconfig-mode: 0600"}, "", "in quotes"},
		"number":            {spelling{"", `max-pods="250"`, `maxPods: "250"`}, "invalid value", ""},
		"duration":          {spelling{"", "runtime-request-timeout=30", "runtimeRequestTimeout: hunter2"}, "invalid value", ""},
		"switch":            {spelling{"", "fail-swap-on=no", `failSwapOn: "false"`}, "true or false", ""},
		"quantity":          {spelling{"", "system-reserved=cpu=memory=200Mi", "systemReserved: {cpu: 1GB}"}, "invalid value for cpu", ""},
		"unquoted quantity": {spelling{field: "systemReserved: {cpu: 1}"}, "in quotes", ""},
		"resource":          {spelling{"", "kube-reserved=hunter2=1", "kubeReserved: {hunter2: 1Gi}"}, "unknown name", ""},
		"threshold":         {spelling{"", "eviction-hard=nodefs.available<110%", "evictionHard: {memory.available: 0Mi}"}, "invalid value", ""},
		"operator":          {spelling{flag: "eviction-hard=memory.available=1Gi"}, "name<value", ""},
		"grace period":      {spelling{"", "eviction-soft=memory.available<1Gi", "evictionSoft: {memory.available: 1Gi}"}, "", "grace period"},
		"unknown name":      {spelling{"", "max-pod=250", "maxPod: 250"}, "", "spelling"},
		"removed gate":      {spelling{"", "feature-gates=PodSecurity=true", "featureGates: {PodSecurity: true}"}, "PodSecurity", ""},

		"only a key":        {spelling: spelling{flag: "node-labels=a"}},
		"valid mode":        {spelling: spelling{setting: "write-kubeconfig-mode: 644"}},
		"valid reservation": {spelling: spelling{"", "system-reserved=cpu=1, memory=1Gi,", "systemReserved: {cpu: 500m, pid: null}"}},
		"valid eviction":    {spelling: spelling{"", "eviction-hard=", "evictionHard: {nodefs.available: 0%}"}},
		"computed":          {spelling: spelling{"node-ip: [NODE_IP]", "max-pods={{ ds.pods }}", "kubeReserved: {cpu: RESERVED_CPU}"}},
		"huge exponent":     {spelling: spelling{"", "kube-reserved=cpu=1e-999999999", "reservedMemory: [{limits: {memory: '1e-999999999'}}]"}},
	} {
		for form, spec := range tc.forms(t) {
			t.Run(name+"/"+form, func(t *testing.T) {
				requireProblem(t, CheckServer(spec, testEndpoint, checkedVersion), tc.fails, tc.warns)
				if tc.flag+tc.field != "" {
					requireProblem(t, CheckAgent(Agent{}, spec, checkedVersion), tc.fails, tc.warns)
				}
			})
		}
	}
}

func TestCheckShared_FindsOneMachinesValueInEveryForm(t *testing.T) {
	for name, tc := range map[string]struct {
		spelling
		fails, warns string
	}{
		"name":              {spelling{"node-name: pi1", "hostname-override=pi1", ""}, "belongs to one machine", ""},
		"provider ID":       {spelling{"", "provider-id=a://1", "providerID: 'a://1'"}, "belongs to one machine", ""},
		"address":           {spelling{setting: "node-ip: [192.0.2.11]"}, "flannelIface", ""},
		"kubelet's address": {spelling{flag: "node-ip=192.0.2.11"}, "", "flannelIface"},
		"external address":  {spelling{setting: "node-external-ip: [192.0.2.11]"}, "", "Unless they share"},
		"the endpoint":      {spelling: spelling{setting: "advertise-address: 192.0.2.10"}},
		"any address":       {spelling: spelling{"bind-address: 0.0.0.0", "node-ip=::", ""}},
		"computed":          {spelling: spelling{"node-name: '{{ ds.name }}'", "provider-id=PROVIDER_ID", ""}},
	} {
		for form, spec := range tc.forms(t) {
			t.Run(name+"/"+form, func(t *testing.T) {
				requireProblem(t, CheckShared(spec, Endpoint{Host: "192.0.2.10"}, true), tc.fails, tc.warns)
			})
		}
	}
}

func TestCheck_Documents(t *testing.T) {
	const (
		flag      = "kubeAPIServerArg: [authentication-config=/a.yaml"
		cis       = "\nprofile: cis"
		onlyProbe = "anonymous: {enabled: true, conditions: [{path: /healthz}]}"
		later     = "/var/lib/rancher/k3s/agent/etc/kubelet.conf.d/90.conf"
	)
	authentication := func(fields string) string {
		return fileAt("/a.yaml", "apiVersion: apiserver.config.k8s.io/v1\nkind: AuthenticationConfiguration\n"+fields)
	}
	registries := func(content string) string { return fileAt("/etc/rancher/k3s/registries.yaml", content) }
	checkCases(t, map[string]settingsCase{
		"anonymous twice":     {server: flag + ", anonymous-auth=false]", more: authentication(onlyProbe), fails: "Remove the flag"},
		"anonymous once":      {server: flag + ", anonymous-auth=true]", more: authentication("jwt: []")},
		"OIDC flags":          {server: flag + "]", dropIn: "kube-apiserver-arg+: oidc-client-id=hunter2", fails: "oidc-client-id beside"},
		"authorization flags": {server: "kubeAPIServerArg: [authorization-config=/b, authorization-mode=RBAC]", fails: "authorization-mode beside"},
		"wrong type":          {server: flag + "]", more: authentication("jwt: [{issuer: {audiences: hunter2}}]"), fails: "jwt.issuer.audiences"},
		"unknown field":       {server: flag + "]", more: authentication("jwt: [{isuer: {}}]"), warns: "jwt[0].isuer"},
		"unknown in a Secret": {server: flag + "]", more: authentication("hunter2: a"), secret: true, warns: "has a field"},
		"invalid YAML":        {server: flag + "]", more: authentication("a: hunter2: b"), fails: "line 3"},
		"edited by a command": {server: flag + "]", more: authentication("jwt: x") + "\npreK3sCommands: [sed -i s/x/y/ /a.yaml]"},
		"later version":       {server: flag + "]", more: authentication(""), version: "v1.33.1+k3s1", fails: "v1beta1"},
		"audit policy":        {server: "kubeAPIServerArg: [audit-policy-file=/a.yaml]", more: authentication(""), fails: "audit.k8s.io/v1"},

		"cis by default":        {server: flag + "]", more: authentication("") + cis, warns: "enabled: false"},
		"cis by the file":       {server: flag + "]", more: authentication("anonymous: {enabled: true}") + cis, warns: "all anonymous requests"},
		"cis by the flag":       {server: "kubeAPIServerArg: [anonymous-auth=true]", more: cis, warns: "Remove anonymous-auth"},
		"cis and a host's file": {server: flag + "]", more: cis, warns: "was not checked"},
		"cis and the kubelet":   {agent: "kubeletConfiguration: {authentication: {anonymous: {enabled: true}}}", more: cis, warns: "to the kubelet"},
		"cis with one path":     {server: flag + "]", more: authentication(onlyProbe) + cis},
		"cis with the flag off": {server: flag + ", anonymous-auth=false]", more: cis},

		"kubelet file without a kind": {more: fileAt(later, "maxPods: 1"), fails: "is not a KubeletConfiguration"},
		"corrected by a later file":   {agent: "kubeletConfiguration: {maxPods: a}", more: fileAt(later, kubeletHeader+"maxPods: 1")},
		"flag and field differ":       {agent: "kubeletConfiguration: {maxPods: 1}, kubeletArgs: [max-pods=2]", warns: "overrides maxPods"},
		"flag and field agree":        {agent: "kubeletConfiguration: {syncFrequency: 1m}, kubeletArgs: [sync-frequency=60s]"},

		"registries":           {more: registries("mirrors: {a: {endpoint: hunter2}}\n"), worker: true, fails: "line 1 is not valid"},
		"wildcard credentials": {more: registries("configs: {'*': {auth: {password: hunter2}}}"), warns: "mirror's host"},
		"wildcard TLS":         {more: registries("configs: {'*': {tls: {insecure_skip_verify: true}}}")},
		"missing port":         {more: registries("mirrors: {a: {endpoint: ['https://b:5000']}}\nconfigs: {b: {}}"), warns: "with its port"},
		"mirror with a scheme": {more: registries("mirrors: {'https://a': {}}"), warns: "matches no image"},
	})
}
