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

// servers describes where a control plane kind keeps its servers' settings.
type servers struct {
	// path is the field path of the object that has the field serverConfig.
	path string

	// unsetValues holds the CEL value of an unset field for settings where that value is not the K3s default. OBJECT stands for
	// self or oldSelf.
	unsetValues map[string]string

	// exceptions are CEL expressions, each of which allows any change if it is true.
	exceptions []string

	// encryptionExceptions are further exceptions for secretsEncryption.
	encryptionExceptions []string
}

var machineServers = servers{
	path: ".spec.kthreesConfigSpec",
	unsetValues: map[string]string{
		"disable-cloud-controller": "true",
		"secrets-encryption":       "(" + isSet("OBJECT", ".spec.kthreesConfigSpec.profile") + " || " + recordedEncryption + ")",
	},
	exceptions: []string{hasDropIn("self"), hasDropIn("oldSelf"), isBeingCorrected},
	// The setting must match the snapshot of a restore.
	encryptionExceptions: []string{isSet("self", ".spec.restore")},
}

const encryptionStatus = ".status.secretsEncryption"

// recordedEncryption is the CEL value of the cluster's default for secretsEncryption.
var recordedEncryption = "(" + isSet("self", encryptionStatus) + " && self" + encryptionStatus + ")"

// inherited lists the settings that can come from the Cluster. status.inheritedNetwork holds their values by field name.
var inherited = []string{"cluster-cidr", "service-cidr", "cluster-domain"}

// keepCriticalSettings makes the critical settings of a control plane immutable. The rules are on the whole object: a rule on
// a field does not run when the field is added or removed, and cannot read the status.
//
// A rule rejects a change only if CEL can compute the effective value before and after it. Otherwise the controller compares the
// spec with the running servers, and reports a difference in the SpecValid condition.
func keepCriticalSettings(schema *apiextensionsv1.JSONSchemaProps, kind servers) error {
	for _, key := range k3s.ServerKeys() {
		if !key.Critical {
			continue
		}
		fallback, err := kind.fallbackOf(key)
		if err != nil {
			return err
		}
		path := kind.path + "." + key.Owner
		// orValue would be shorter, but the API server cannot estimate the cost of comparing its results.
		value := func(object string) string {
			return "(" + isSet(object, path) + " ? " + object + path + " : " + strings.ReplaceAll(fallback, "OBJECT", object) + ")"
		}
		alternatives := append([]string{value("self") + " == " + value("oldSelf")}, kind.exceptions...)
		if key.Name == "cluster-dns" {
			alternatives = append(alternatives, isSet("self", path)+" != "+isSet("oldSelf", path)+" && "+kind.hasOwnServiceCIDR())
		}
		if key.Name == "secrets-encryption" {
			alternatives = append(alternatives, "!"+isSet("self", encryptionStatus)+" && !("+isSet("self", path)+" && "+isSet("oldSelf", path)+")")
			alternatives = append(alternatives, kind.encryptionExceptions...)
		}
		schema.XValidations = append(schema.XValidations, apiextensionsv1.ValidationRule{
			Rule: strings.Join(alternatives, " || "),
			Message: key.Owner + " is immutable, because K3s requires the same value on all servers. " +
				"Restore the previous value, or create a new cluster",
			FieldPath: path,
		})
	}
	return nil
}

// fallbackOf returns the CEL value of a setting when its field is unset in OBJECT.
func (s servers) fallbackOf(key k3s.Key) (string, error) {
	fallback, known := s.unsetValues[key.Name]
	switch {
	case known:
	case key.Type == k3s.Bool:
		fallback = cmp.Or(key.Default, "false")
	case key.Default == "":
		return "", fmt.Errorf("critical setting %s has no default: add its unset value to the map unsetValues", key.Name)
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

// hasDropIn returns a CEL expression that is true if the object has a K3s drop-in file, which can override any field.
func hasDropIn(object string) string {
	const files = ".spec.kthreesConfigSpec.files"
	return isSet(object, files) + " && " + object + files + ".exists(f, f.path.startsWith('" + k3s.DropInDir + "/'))"
}

// isBeingCorrected is a CEL expression that is true while the controller rejects the spec. The servers do not run that spec, so a
// correction must not be compared with it.
var isBeingCorrected = isSet("self", ".status.conditions") + " && self.status.conditions.exists(c, c.type == '" +
	controlplanev1.SpecValidCondition + "' && c.reason == '" + controlplanev1.SpecInvalidReason + "')"

// hasOwnServiceCIDR returns a CEL expression that is true if the Service CIDR is not the default. The default of cluster-dns, the
// tenth address of that CIDR, is then unknown, because CEL cannot compute it.
func (s servers) hasOwnServiceCIDR() string {
	path := s.path + ".serverConfig.serviceCidr"
	return "(" + isSet("self", path) + " ? self" + path + " != ['10.43.0.0/16'] : " + isSet("self", ".status.inheritedNetwork.serviceCidr") + ")"
}

// isSet returns a CEL expression that is true if the field at path and all its parents are set. It uses optional fields, because
// one has() for each parent doubles the size of the rules.
func isSet(object, path string) string {
	return object + strings.ReplaceAll(path, ".", ".?") + ".hasValue()"
}
