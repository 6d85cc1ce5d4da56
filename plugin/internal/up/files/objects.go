package files

import (
	"fmt"
	"io"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/apiutil"
	"sigs.k8s.io/yaml"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/plugin/internal/manifest"
)

var scheme = func() *runtime.Scheme {
	s := runtime.NewScheme()
	builder := runtime.NewSchemeBuilder(corev1.AddToScheme, clusterv1.AddToScheme, bootstrapv1.AddToScheme, controlplanev1.AddToScheme, infrav1.AddToScheme)
	utilruntime.Must(builder.AddToScheme(s))
	return s
}()

// Objects is the content of a manifest or a backup.
type Objects []unstructured.Unstructured

// Find returns nil if there is no such object.
func (o Objects) Find(kind, name string) *unstructured.Unstructured {
	for i := range o {
		if o[i].GetKind() == kind && o[i].GetName() == name {
			return &o[i]
		}
	}
	return nil
}

// Put adds objects, or replaces those of the same kind and name. It omits their status, and the metadata that only a cluster can give them.
func (o *Objects) Put(added ...client.Object) error {
	for _, object := range added {
		kind, err := apiutil.GVKForObject(object, scheme)
		if err != nil {
			return err
		}
		fields, err := runtime.DefaultUnstructuredConverter.ToUnstructured(object)
		if err != nil {
			return err
		}
		portable := unstructured.Unstructured{Object: fields}
		portable.SetGroupVersionKind(kind)
		portable.SetOwnerReferences(nil)
		portable.SetResourceVersion("")
		portable.SetUID("")
		delete(fields, "status")
		if existing := o.Find(kind.Kind, object.GetName()); existing != nil {
			*existing = portable
		} else {
			*o = append(*o, portable)
		}
	}
	return nil
}

// Remove deletes an object, if it exists.
func (o *Objects) Remove(kind, name string) {
	*o = slices.DeleteFunc(*o, func(object unstructured.Unstructured) bool {
		return object.GetKind() == kind && object.GetName() == name
	})
}

// Sort brings the objects into the order of a restore. A host follows its machine, so that its claim is never unknown. The Cluster comes
// last, because the controllers begin when it exists.
func (o Objects) Sort() {
	rank := map[string]int{"Secret": -1, "ConfigMap": -1, infrav1.HostKind: 1, clusterv1.ClusterKind: 2}
	slices.SortStableFunc(o, func(a, b unstructured.Unstructured) int { return rank[a.GetKind()] - rank[b.GetKind()] })
}

// DecodeAll returns a copy of each object that has the kind of T. It fails for a different API version.
func DecodeAll[T any, P interface {
	*T
	client.Object
}](o Objects) (decoded []P, _ error) {
	kind, err := apiutil.GVKForObject(P(new(T)), scheme)
	if err != nil {
		return nil, err
	}
	for i := range o {
		object := &o[i]
		if object.GroupVersionKind().GroupKind() != kind.GroupKind() {
			continue
		}
		if object.GroupVersionKind() != kind {
			return nil, fmt.Errorf("%s %s must have the API version %s", kind.Kind, object.GetName(), kind.GroupVersion())
		}
		typed := P(new(T))
		if err := runtime.DefaultUnstructuredConverter.FromUnstructured(object.Object, typed); err != nil {
			return nil, fmt.Errorf("%s %s is invalid: %w", kind.Kind, object.GetName(), manifest.Redact(err, object))
		}
		decoded = append(decoded, typed)
	}
	return decoded, nil
}

// Named returns nil if no object has the name.
func Named[P client.Object](all []P, name string) (none P) {
	if i := slices.IndexFunc(all, func(object P) bool { return object.GetName() == name }); i >= 0 {
		return all[i]
	}
	return none
}

// Print writes the objects as YAML. It omits Secrets, whose values the plugin never prints.
func (o Objects) Print(w io.Writer) error {
	for i := range o {
		content, err := yaml.Marshal(o[i].Object)
		if o[i].GetKind() == "Secret" {
			content = fmt.Appendf(nil, "# Secret %s is omitted.\n", o[i].GetName())
		}
		if err == nil {
			_, err = fmt.Fprintf(w, "---\n%s", content)
		}
		if err != nil {
			return err
		}
	}
	return nil
}
