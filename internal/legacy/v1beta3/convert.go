package v1beta3

import (
	"regexp"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

// LaterServerKeys lists the K3s server settings that were unknown to v0.1.0. That release accepted them in
// agentConfig.extraConfig, but the current API version accepts them only in serverConfig.extraConfig.
var LaterServerKeys = []string{"etcd-snapshot-restrictions", "write-kubeconfig-name"}

// implied is a spec field that v0.1.0 did not have. An object from v0.1.0 implies a value for the field. Conversion to the
// current API version sets that value explicitly.
type implied struct {
	// parent is the map that contains the field. It is part of the object, not a copy, so writing to it modifies the object. It
	// is nil if that map is missing from the object.
	parent map[string]any

	// field is the JSON name of the field, such as commandShell. value keeps the object working as it did in v0.1.0. For
	// commandShell, it is the value that runs all commands in one shell.
	field, value string
}

// These patterns must match the validation of MachineNamingSpec in the current API version.
var (
	plainTemplate = regexp.MustCompile(`^([a-z0-9.-]|[{]{2} ?[.](cluster[.]name|kthreesControlPlane[.]name|random) ?[}]{2})+$`)
	badHostName   = regexp.MustCompile(`^[.-]|[.-]$|[.][.-]|-[.]`)
)

// impliedFields returns the fields to add when a v1beta3 object is converted to the current API version. They keep the object
// valid and its behavior unchanged.
func impliedFields(kind string, fields map[string]any) []implied {
	var found []implied
	config := objectAt(fields, kinds[kind].config)
	pre, _ := config["preK3sCommands"].([]any)
	post, _ := config["postK3sCommands"].([]any)
	if len(pre)+len(post) > 0 {
		found = append(found, implied{config, "commandShell", string(bootstrapv1.SharedCommandShell)})
	}

	controlPlane := objectAt(fields, kinds[kind].controlPlane)
	before := objectAt(controlPlane, "rollout.before")
	if days, _ := before["certificatesExpiryDays"].(int64); days > controlplanev1.MaxCertificatesExpiryDays {
		found = append(found, implied{before, "validation", string(controlplanev1.RelaxedValidation)})
	}
	naming := objectAt(controlPlane, "machineNaming")
	if template, set := naming["template"].(string); set && (!plainTemplate.MatchString(template) || badHostName.MatchString(template)) {
		found = append(found, implied{naming, "validation", string(controlplanev1.RelaxedValidation)})
	}
	return found
}

// ToCurrent converts the spec and status of a v1beta3 object to the current API version. It returns a [*ForeignError] if
// cluster-api-k3s wrote the object.
//
// The converted object must be valid in the current API version, because clusterctl move and backup tools read it in that version
// and then create it again.
func ToCurrent(kind string, fields map[string]any) (map[string]any, error) {
	if err := CheckOwn(kind, fields); err != nil {
		return nil, err
	}
	fields = runtime.DeepCopyJSON(fields)
	for _, i := range impliedFields(kind, fields) {
		if _, set := i.parent[i.field]; !set {
			i.parent[i.field] = i.value
		}
	}
	return fields, moveServerKeys(objectAt(fields, kinds[kind].config))
}

// FromCurrent converts an object's spec and status from the current API version to v1beta3. It omits a field if its value is the
// default that [ToCurrent] fills in.
func FromCurrent(kind string, fields map[string]any) map[string]any {
	fields = runtime.DeepCopyJSON(fields)
	for _, i := range impliedFields(kind, fields) {
		if value, _ := i.parent[i.field].(string); value == i.value {
			delete(i.parent, i.field)
		}
	}
	return fields
}

// moveServerKeys moves the settings in [LaterServerKeys] from agentConfig.extraConfig to serverConfig.extraConfig. If a setting
// is in both places, it keeps the serverConfig value, as v0.1.0 did.
func moveServerKeys(config map[string]any) error {
	agent := objectAt(config, "agentConfig")
	extra := objectAt(agent, "extraConfig")
	for _, key := range LaterServerKeys {
		value, set := extra[key]
		if !set {
			continue
		}
		if objectAt(config, "serverConfig.extraConfig")[key] == nil {
			if err := unstructured.SetNestedField(config, value, "serverConfig", "extraConfig", key); err != nil {
				return err
			}
		}
		if delete(extra, key); len(extra) == 0 {
			delete(agent, "extraConfig")
		}
		if len(agent) == 0 {
			delete(config, "agentConfig")
		}
	}
	return nil
}

// objectAt returns the nested map at a dot-separated field path, without copying it. It returns nil if there is none.
func objectAt(fields map[string]any, path string) map[string]any {
	for name := range strings.SplitSeq(path, ".") {
		fields, _ = fields[name].(map[string]any)
	}
	return fields
}
