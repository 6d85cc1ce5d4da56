// Package reconfigure determines which K3s settings can change on an existing server, and edits that server's config.yaml.
package reconfigure

import (
	"reflect"
	"slices"
	"strings"

	"github.com/capk3s/capk3s/bootstrap/internal/cloudconfig"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// restartable lists the settings that K3s reads at every start, and that need no other change on the host.
var restartable = []string{
	"debug", "disable", "etcd-arg", "etcd-disable-snapshots", "etcd-expose-metrics",
	"etcd-s3", "etcd-s3-access-key", "etcd-s3-bucket", "etcd-s3-bucket-lookup-type", "etcd-s3-config-secret", "etcd-s3-endpoint",
	"etcd-s3-endpoint-ca", "etcd-s3-folder", "etcd-s3-insecure", "etcd-s3-proxy", "etcd-s3-region", "etcd-s3-retention",
	"etcd-s3-secret-key", "etcd-s3-session-token", "etcd-s3-skip-ssl-verify", "etcd-s3-timeout",
	"etcd-snapshot-compress", "etcd-snapshot-name", "etcd-snapshot-reconcile-interval", "etcd-snapshot-retention",
	"etcd-snapshot-schedule-cron", "helm-controller-arg", "kube-apiserver-arg", "kube-cloud-controller-arg",
	"kube-cloud-controller-manager-arg", "kube-controller-arg", "kube-controller-manager-arg", "kube-proxy-arg",
	"kube-scheduler-arg", "kubelet-arg", "service-node-port-range", "tls-san", "v", "write-kubeconfig-mode",
}

// identityFlags lists the kubelet flags that identify a Node, or that apply only when it registers.
var identityFlags = []string{"cloud-provider", "hostname-override", "node-ip", "node-labels", "provider-id", "register-with-taints", "root-dir"}

// IsRestartable reports whether a restart of K3s can apply some changes of a setting.
func IsRestartable(name string) bool { return slices.Contains(restartable, name) }

// CanApply reports whether a restart of K3s can apply the change of one setting. It cannot apply a value with a template expression
// or a placeholder, because those are expanded only when a machine is provisioned.
func CanApply(from, to k3s.Config, name string) bool {
	removed, added := changedValues(from, to, name)
	return IsRestartable(name) && !slices.ContainsFunc(slices.Concat(removed, added), func(value string) bool {
		flag, _, _ := strings.Cut(strings.TrimLeft(value, "-"), "=")
		identifiesNode := name == "kubelet-arg" && slices.Contains(identityFlags, strings.ReplaceAll(flag, "_", "-"))
		return identifiesNode || !cloudconfig.IsLiteral(value)
	})
}

// Changed returns the sorted names of the settings that differ.
func Changed(from, to k3s.Config) []string {
	names := slices.Compact(slices.Sorted(slices.Values(slices.Concat(from.Keys(), to.Keys()))))
	return slices.DeleteFunc(names, func(name string) bool { return reflect.DeepEqual(from[name], to[name]) })
}

// changedValues returns the strings of a setting that only from has, and those that only to has.
func changedValues(from, to k3s.Config, name string) (removed, added []string) {
	return without(from.Strings(name), to.Strings(name)), without(to.Strings(name), from.Strings(name))
}

func without(values, unwanted []string) []string {
	return slices.DeleteFunc(slices.Clone(values), func(value string) bool { return slices.Contains(unwanted, value) })
}
