package conversion

import (
	"encoding/json"
	"reflect"
	"testing"

	"github.com/stretchr/testify/require"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	runtimeserializer "k8s.io/apimachinery/pkg/runtime/serializer"
	capiconversion "sigs.k8s.io/cluster-api/util/conversion"
	"sigs.k8s.io/randfill"

	bootstrapv1beta1 "github.com/capk3s/capk3s/bootstrap/api/v1beta1"
	bootstrapv1beta2 "github.com/capk3s/capk3s/bootstrap/api/v1beta2"
	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1beta1 "github.com/capk3s/capk3s/controlplane/api/v1beta1"
	controlplanev1beta2 "github.com/capk3s/capk3s/controlplane/api/v1beta2"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/test/tier"
)

// all are the Go types of all versions. v1beta3 has the fields of the current one.
var all = []struct {
	group   string
	version string
	object  any
}{
	{bootstrapv1.GroupVersion.Group, "v1beta1", bootstrapv1beta1.KThreesConfig{}},
	{bootstrapv1.GroupVersion.Group, "v1beta1", bootstrapv1beta1.KThreesConfigTemplate{}},
	{bootstrapv1.GroupVersion.Group, "v1beta2", bootstrapv1beta2.KThreesConfig{}},
	{bootstrapv1.GroupVersion.Group, "v1beta2", bootstrapv1beta2.KThreesConfigTemplate{}},
	{bootstrapv1.GroupVersion.Group, "v1beta3", bootstrapv1.KThreesConfig{}},
	{bootstrapv1.GroupVersion.Group, "v1beta3", bootstrapv1.KThreesConfigTemplate{}},
	{bootstrapv1.GroupVersion.Group, "v1beta4", bootstrapv1.KThreesConfig{}},
	{bootstrapv1.GroupVersion.Group, "v1beta4", bootstrapv1.KThreesConfigTemplate{}},
	{controlplanev1.GroupVersion.Group, "v1beta1", controlplanev1beta1.KThreesControlPlane{}},
	{controlplanev1.GroupVersion.Group, "v1beta2", controlplanev1beta2.KThreesControlPlane{}},
	{controlplanev1.GroupVersion.Group, "v1beta2", controlplanev1beta2.KThreesControlPlaneTemplate{}},
	{controlplanev1.GroupVersion.Group, "v1beta3", controlplanev1.KThreesControlPlane{}},
	{controlplanev1.GroupVersion.Group, "v1beta3", controlplanev1.KThreesControlPlaneTemplate{}},
	{controlplanev1.GroupVersion.Group, "v1beta4", controlplanev1.KThreesControlPlane{}},
	{controlplanev1.GroupVersion.Group, "v1beta4", controlplanev1.KThreesControlPlaneTemplate{}},
}

// Every object, valid or not, is unchanged after a round trip through any other version.
func TestConvert_RoundTripLosesNothing(t *testing.T) {
	tier.Extended(t)
	filler := capiconversion.GetFuzzer(runtime.NewScheme(), func(runtimeserializer.CodecFactory) []any {
		return []any{func(value *apiextensionsv1.JSON, c randfill.Continue) {
			value.Raw = []byte([]string{`{"a":[1,null,{"b":"c"}]}`, `2.5`, `""`, `false`}[c.Intn(4)])
		}, func(value *controlplanev1.NodeTasksSpec, c randfill.Continue) {
			// A pointer to a nil list is encoded as null, which the API server removes before a conversion.
			if c.FillNoCustom(value); value.ImageDigests != nil && *value.ImageDigests == nil {
				value.ImageDigests = nil
			}
		}}
	})
	for _, from := range all {
		kind := schema.GroupKind{Group: from.group, Kind: reflect.TypeOf(from.object).Name()}
		for version := range versionsOf(kind) {
			if version == from.version {
				continue
			}
			t.Run(kind.Kind+" "+from.version+" "+version, func(t *testing.T) {
				for range 100 {
					value := reflect.New(reflect.TypeOf(from.object))
					filler.Fill(value.Interface())
					before := untyped(t, value.Interface(), kind.WithVersion(from.version))
					if from.version != hub {
						delete(before.Object, "status") // of the older versions' status, nobody needs what has no equivalent
					}
					there, err := Convert(before, version)
					require.NoError(t, err)
					after, err := Convert(there, from.version)
					require.NoError(t, err)
					require.Equal(t, before.Object, after.Object)
				}
			})
		}
	}
}

func versionsOf(kind schema.GroupKind) map[string]bool {
	versions := map[string]bool{hub: true}
	for version := range kinds[kind] {
		versions[version] = true
	}
	return versions
}

// untyped returns an object as the API server has it, without its random metadata.
func untyped(t *testing.T, object any, gvk schema.GroupVersionKind) *unstructured.Unstructured {
	t.Helper()
	data, err := json.Marshal(object)
	require.NoError(t, err)
	u := &unstructured.Unstructured{Object: map[string]any{}}
	fields := map[string]any{}
	require.NoError(t, json.Unmarshal(data, &fields))
	fields["apiVersion"], fields["kind"], fields["metadata"] = gvk.GroupVersion().String(), gvk.Kind, map[string]any{"name": "a"}
	data, err = json.Marshal(fields)
	require.NoError(t, err)
	require.NoError(t, u.UnmarshalJSON(data))
	return u
}
