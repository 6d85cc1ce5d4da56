package v1beta3

import (
	"regexp"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

// LaterServerKeys lists the K3s server settings that v0.1.0 did not recognize. v0.1.0 therefore accepted them in
// agentConfig.extraConfig, and applied them to servers. The current API version accepts them only in serverConfig.extraConfig.
var LaterServerKeys = []string{"etcd-snapshot-restrictions", "write-kubeconfig-name"}

// implied is a field that exists only in the current API version, together with the value that makes an object behave as it did
// in v1beta3.
type implied struct {
	// parent is the map that contains the field. It is nil if the object has no such map.
	parent map[string]any

	field, value string
}

// These patterns must match the validation of MachineNamingSpec in the current API version.
var (
	plainTemplate = regexp.MustCompile(`^([a-z0-9.-]|[{]{2} ?[.](cluster[.]name|kthreesControlPlane[.]name|random) ?[}]{2})+$`)
	badHostName   = regexp.MustCompile(`^[.-]|[.-]$|[.][.-]|-[.]`)
)

// impliedFields returns the fields that must be added to a v1beta3 object so that it is valid and behaves the same in the current
// API version. The parent maps in the result are not copies, so writing to them modifies the object.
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
// cluster-api-k3s wrote the object. The result must pass the current version's validation, because clusterctl move and backup
// tools recreate objects in that version.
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

// FromCurrent converts an object's spec and status from the current API version to v1beta3. It omits the fields that [ToCurrent]
// would add again with the same values.
func FromCurrent(kind string, fields map[string]any) map[string]any {
	fields = runtime.DeepCopyJSON(fields)
	for _, i := range impliedFields(kind, fields) {
		if value, _ := i.parent[i.field].(string); value == i.value {
			delete(i.parent, i.field)
		}
	}
	return fields
}

// moveServerKeys moves the settings in [LaterServerKeys] from agentConfig.extraConfig to serverConfig.extraConfig. If both maps
// have a setting, the serverConfig value takes precedence, as it did in v0.1.0.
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

// objectAt returns the object at a dot-separated path, without copying it. It returns nil if there is none.
func objectAt(fields map[string]any, path string) map[string]any {
	for name := range strings.SplitSeq(path, ".") {
		fields, _ = fields[name].(map[string]any)
	}
	return fields
}
