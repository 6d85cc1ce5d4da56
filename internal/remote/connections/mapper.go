package connections

import (
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

var k3sGroupVersion = schema.GroupVersion{Group: "k3s.cattle.io", Version: "v1"}

// kinds lists every kind that the operator reads or writes in a workload cluster. A request for a kind that is missing here fails
// with a NoMatch error. A request for a listed kind that the cluster does not serve fails with NotFound.
var kinds = []struct {
	groupVersion   schema.GroupVersion
	kind, resource string
	scope          meta.RESTScope
}{
	{corev1.SchemeGroupVersion, "Namespace", "namespaces", meta.RESTScopeRoot},
	{corev1.SchemeGroupVersion, "Node", "nodes", meta.RESTScopeRoot},
	{corev1.SchemeGroupVersion, "PersistentVolume", "persistentvolumes", meta.RESTScopeRoot},
	{corev1.SchemeGroupVersion, "Pod", "pods", meta.RESTScopeNamespace},
	{corev1.SchemeGroupVersion, "Secret", "secrets", meta.RESTScopeNamespace},
	{corev1.SchemeGroupVersion, "ServiceAccount", "serviceaccounts", meta.RESTScopeNamespace},
	{appsv1.SchemeGroupVersion, "DaemonSet", "daemonsets", meta.RESTScopeNamespace},
	{coordinationv1.SchemeGroupVersion, "Lease", "leases", meta.RESTScopeNamespace},
	{k3sGroupVersion, "Addon", "addons", meta.RESTScopeNamespace},
	{k3sGroupVersion, "ETCDSnapshotFile", "etcdsnapshotfiles", meta.RESTScopeRoot},
}

// newMapper returns a REST mapper for kinds. It needs no discovery request, and all clusters can share it.
func newMapper() meta.RESTMapper {
	var versions []schema.GroupVersion
	for _, k := range kinds {
		if !slices.Contains(versions, k.groupVersion) {
			versions = append(versions, k.groupVersion)
		}
	}
	mapper := meta.NewDefaultRESTMapper(versions)
	for _, k := range kinds {
		gv := k.groupVersion
		mapper.AddSpecific(gv.WithKind(k.kind), gv.WithResource(k.resource), gv.WithResource(strings.ToLower(k.kind)), k.scope)
	}
	return mapper
}
