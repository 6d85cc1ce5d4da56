package rendered

import (
	"cmp"
	"encoding/json"
	"reflect"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/equality"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/bootstrap/internal/bootdata"
	"github.com/capk3s/capk3s/bootstrap/internal/cloudconfig"
	"github.com/capk3s/capk3s/bootstrap/internal/reconfigure"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// Difference lists the fields in which a server differs from its desired state, by how the change can be made.
type Difference struct {
	// Restart lists the fields that an in-place update can change, by restarting K3s.
	Restart []string

	// Replace lists the fields that can change only on a new machine.
	Replace []string
}

// InPlace reports whether there is a difference, and an in-place update can remove all of it.
func (d Difference) InPlace() bool { return len(d.Restart) > 0 && len(d.Replace) == 0 }

func (d *Difference) add(field string, restart bool) {
	if restart {
		d.Restart = append(d.Restart, field)
	} else {
		d.Replace = append(d.Replace, field)
	}
}

// Compare returns the fields in which two specs produce a different server, as sorted paths relative to the spec. The result is
// empty exactly if the specs are [Equal]. All fields that a restart can change are in serverConfig, agentConfig and files.
func Compare(current, desired *bootstrapv1.KThreesConfigSpec, version string) Difference {
	var d Difference
	if Equal(current, desired, version) {
		return d
	}
	updated := *current
	updated.ServerConfig, updated.AgentConfig = desired.ServerConfig, desired.AgentConfig
	withFiles := updated
	withFiles.Files = desired.Files
	if !Equal(&updated, &withFiles, version) && filesAreRestartable(current, desired) {
		updated = withFiles
		d.add("files", true)
	}
	if !Equal(&updated, desired, version) {
		d.Replace = changedFields(&updated, desired, version)
	}
	if !Equal(current, &updated, version) {
		d.compareSettings(current, &updated, version)
	}
	if len(d.Restart)+len(d.Replace) == 0 {
		d.Replace = changedFields(current, desired, version)
	}
	d.Restart, d.Replace = slices.Compact(slices.Sorted(slices.Values(d.Restart))), slices.Compact(slices.Sorted(slices.Values(d.Replace)))
	return d
}

// changedFields returns the top-level fields that differ. It omits those that only spell the same value differently, unless that
// leaves none.
func changedFields(current, desired *bootstrapv1.KThreesConfigSpec, version string) []string {
	var changed, effective []string
	for field, value := range reflect.ValueOf(*desired).Fields() {
		probe := *current
		reflect.ValueOf(&probe).Elem().FieldByIndex(field.Index).Set(value)
		if name, _, _ := strings.Cut(field.Tag.Get("json"), ","); !equality.Semantic.DeepEqual(current, &probe) {
			changed = append(changed, name)
			if !Equal(current, &probe, version) {
				effective = append(effective, name)
			}
		}
	}
	if len(effective) == 0 {
		return changed
	}
	return effective
}

// compareSettings adds the differences of two specs that differ only in serverConfig, agentConfig and files. It adds nothing if a
// spec cannot be rendered.
func (d *Difference) compareSettings(current, desired *bootstrapv1.KThreesConfigSpec, version string) {
	from, fromErr := render(current, version)
	to, toErr := render(desired, version)
	before, beforeErr := assemble(bootdata.JoiningServer, current, version)
	after, afterErr := assemble(bootdata.JoiningServer, desired, version)
	if cmp.Or(fromErr, toErr, beforeErr, afterErr) != nil {
		return
	}
	// The effective settings decide whether a change matters, but an update edits the values as they are written in config.yaml.
	edited := reconfigure.Changed(before.Config, after.Config)
	for _, name := range reconfigure.Changed(from.settings, to.settings) {
		if onlyInDropIn := slices.Contains(d.Restart, "files") && !slices.Contains(edited, name); !onlyInDropIn {
			d.add(fieldOf(name, current, desired), reconfigure.CanApply(before.Config, after.Config, name))
		}
	}
	for _, name := range edited {
		if reconfigure.IsRestartable(name) && !reconfigure.CanApply(before.Config, after.Config, name) {
			d.add(fieldOf(name, current, desired), false)
		}
	}
	dropDefaults(&before)
	dropDefaults(&after)
	if current.AgentConfig.Registries != desired.AgentConfig.Registries {
		d.add("agentConfig.registries", !cloudconfig.HasPlaceholder(desired.AgentConfig.Registries.Content))
	}
	if string(before.Kubelet) != string(after.Kubelet) {
		d.add("agentConfig.kubeletConfiguration", !cloudconfig.HasPlaceholder(string(after.Kubelet)) && sameRegistration(before.Kubelet, after.Kubelet))
	}
	if current.ServerConfig.EtcdSnapshots.S3.Secret != desired.ServerConfig.EtcdSnapshots.S3.Secret {
		d.add("serverConfig.etcdSnapshots.s3.secret", true)
	}
	if a, b := current.ServerConfig.Datastore, desired.ServerConfig.Datastore; a.EndpointFrom != b.EndpointFrom || a.TLSSecret != b.TLSSecret {
		d.add("serverConfig.datastore", false)
	}
}

// sameRegistration reports whether two KubeletConfigurations agree in the fields that apply only when a Node registers.
func sameRegistration(a, b []byte) bool {
	var first, second struct {
		ProviderID         string          `json:"providerID"`
		RegisterWithTaints json.RawMessage `json:"registerWithTaints"`
	}
	// An empty configuration cannot be decoded, and has neither field.
	_, _ = json.Unmarshal(a, &first), json.Unmarshal(b, &second)
	return reflect.DeepEqual(first, second)
}

// fieldOf returns the path of the field through which a K3s setting has changed.
func fieldOf(name string, current, desired *bootstrapv1.KThreesConfigSpec) string {
	a, b := &current.AgentConfig, &desired.AgentConfig
	switch key, _ := k3s.ServerKey(name); {
	case !reflect.DeepEqual(current.ServerConfig.ExtraConfig[name], desired.ServerConfig.ExtraConfig[name]):
		return "serverConfig.extraConfig." + name
	case !reflect.DeepEqual(a.ExtraConfig[name], b.ExtraConfig[name]):
		return "agentConfig.extraConfig." + name
	case name == "kubelet-arg" && a.ProviderID != b.ProviderID:
		return "agentConfig.providerID"
	case name == "kubelet-arg" && a.CloudProvider != b.CloudProvider:
		return "agentConfig.cloudProvider"
	default:
		return cmp.Or(key.Owner, "serverConfig.extraConfig."+name)
	}
}
