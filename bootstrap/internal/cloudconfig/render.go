package cloudconfig

import (
	"slices"

	"go.yaml.in/yaml/v3"

	"github.com/capk3s/capk3s/bootstrap/internal/bootdata"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// Render returns the cloud-config for a machine, merged with the user's cloudConfig.additionalConfig. Errors describe what to fix
// in the spec, and never include file contents or setting values.
func Render(m bootdata.Machine, additional string) ([]byte, error) {
	plan, err := m.Plan()
	if err != nil {
		return nil, err
	}
	userConfig, err := Parse(additional)
	if err != nil {
		return nil, err
	}
	d := document{run: plan.CommandLine(), additional: userConfig, plain: m.PlainFiles, packInline: m.PackInline}
	for _, f := range bootdata.ForCloudInit(plan.Files) {
		d.files = append(d.files, file{File: f})
	}
	if err := d.renderOnMachine(m); err != nil {
		return nil, err
	}
	data, err := d.encode()
	if len(data) > maxUnpacked {
		d.packInline = true
		return d.encode()
	}
	return data, err
}

// maxUnpacked is the size above which a cloud-config may not fit in a Secret. Above this size, files from the spec are compressed
// for every infrastructure provider.
const maxUnpacked = 960 << 10

// RenderCompressed returns the result of [Render] compressed with gzip, which cloud-init also accepts.
func RenderCompressed(m bootdata.Machine, additional string) ([]byte, error) {
	m.PlainFiles = true
	data, err := Render(m, additional)
	if err != nil {
		return nil, err
	}
	return bootdata.Compress(data)
}

// renderOnMachine turns the document into a Jinja template if a file, a setting or the additional config needs Jinja.
func (d *document) renderOnMachine(m bootdata.Machine) error {
	t := templates{everySetting: m.ClusterAPIK3s && !m.DockerProvider}
	for i := range d.files {
		f := &d.files[i]
		if f.Path != k3s.ConfigPath {
			t.translate(f)
			continue
		}
		inConfig := false
		text, err := m.ConfigYAML(func(value string) string {
			text, rendered := t.setting(value)
			inConfig = inConfig || rendered
			return text
		})
		if err != nil {
			return err
		}
		if inConfig {
			f.text = string(text)
		}
	}
	d.templated = slices.ContainsFunc(d.files, file.isTemplate) ||
		slices.ContainsFunc(nodes(d.additional), func(node *yaml.Node) bool { return HasExpression(node.Value) })
	return nil
}
