package main

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// absent holds the CEL value of a setting that OBJECT does not have, where that is not K3s' default.
var absent = map[string]string{
	"disable-cloud-controller": "true",
	"secrets-encryption":       isSet("OBJECT", ".spec.kthreesConfigSpec.profile"),
}

// inherited are the settings whose value can come from the Cluster. The status has it under the name of the field.
var inherited = []string{"cluster-cidr", "service-cidr", "cluster-domain"}

// keepCriticalSettings makes the critical settings of a control plane immutable. The rules are on the whole object: a rule on
// a field does not run when the field is added or removed, and cannot read the status.
//
// A rule refuses a change only if CEL can see the effective value before and after it. In the other cases the controller
// compares the spec with the running servers, and reports a difference in the condition SpecValid.
func keepCriticalSettings(schema *apiextensionsv1.JSONSchemaProps) error {
	for _, key := range k3s.ServerKeys() {
		if !key.Critical {
			continue
		}
		fallback, err := fallbackOf(key)
		if err != nil {
			return err
		}
		path := ".spec.kthreesConfigSpec." + key.Owner
		// Optional chaining would be shorter, but the API server cannot estimate the cost of comparing such values.
		value := func(object string) string {
			return "(" + isSet(object, path) + " ? " + object + path + " : " + strings.ReplaceAll(fallback, "OBJECT", object) + ")"
		}
		alternatives := []string{value("self") + " == " + value("oldSelf"), hasDropIn("self"), hasDropIn("oldSelf"), isBeingCorrected}
		if key.Name == "cluster-dns" {
			alternatives = append(alternatives, isSet("self", path)+" != "+isSet("oldSelf", path)+" && "+hasOwnServiceCIDR)
		}
		schema.XValidations = append(schema.XValidations, apiextensionsv1.ValidationRule{
			Rule: strings.Join(alternatives, " || "),
			Message: key.Owner + " can't change: K3s lets no server join whose value differs from the others'. " +
				"Write the value that it had, or create a new cluster with the new value",
			FieldPath: path,
		})
	}
	return nil
}

// fallbackOf returns the CEL value of a setting whose field OBJECT does not have.
func fallbackOf(key k3s.Key) (string, error) {
	fallback, known := absent[key.Name]
	switch {
	case known:
	case key.Type == k3s.Bool:
		fallback = cmp.Or(key.Default, "false")
	case key.Default == "":
		return "", fmt.Errorf("critical setting %s: say in absent what its absence means", key.Name)
	case key.Type == k3s.List:
		fallback = "['" + key.Default + "']"
	default:
		fallback = "'" + key.Default + "'"
	}
	if slices.Contains(inherited, key.Name) {
		path := ".status.inheritedNetwork." + strings.TrimPrefix(key.Owner, "serverConfig.")
		fallback = "(" + isSet("self", path) + " ? self" + path + " : " + fallback + ")"
	}
	return fallback, nil
}

// hasDropIn returns the expression that is true if the object has a file that can override any field.
func hasDropIn(object string) string {
	const files = ".spec.kthreesConfigSpec.files"
	return isSet(object, files) + " && " + object + files + ".exists(f, f.path.startsWith('" + k3s.DropInDir + "/'))"
}

// isBeingCorrected is true while the controller refuses the spec. The previous spec is then not that of the servers, and the
// correction must not be compared with it.
var isBeingCorrected = isSet("self", ".status.conditions") + " && self.status.conditions.exists(c, c.type == '" +
	controlplanev1.SpecValidCondition + "' && c.reason == '" + controlplanev1.SpecInvalidReason + "')"

// hasOwnServiceCIDR is true if the default of cluster-dns, the tenth address of each service range, may not be 10.43.0.10. CEL
// cannot compute it.
var hasOwnServiceCIDR = "(" + isSet("self", ".spec.kthreesConfigSpec.serverConfig.serviceCidr") +
	" ? self.spec.kthreesConfigSpec.serverConfig.serviceCidr != ['10.43.0.0/16'] : " + isSet("self", ".status.inheritedNetwork.serviceCidr") + ")"

// isSet returns the expression that is true if the field at that path of the object, and all above it, are there.
func isSet(object, path string) string {
	var tests []string
	for _, name := range strings.Split(strings.TrimPrefix(path, "."), ".") {
		object += "." + name
		tests = append(tests, "has("+object+")")
	}
	return "(" + strings.Join(tests, " && ") + ")"
}
