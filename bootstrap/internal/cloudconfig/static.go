package cloudconfig

import (
	"fmt"
	"path"
	"strings"

	"github.com/capk3s/capk3s/bootstrap/internal/bootdata"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// StaticFiles returns a machine's files as cloud-init would write them, for a provider that does not run cloud-init. It returns
// an error if a file needs instance data.
func StaticFiles(m bootdata.Machine, files []bootdata.File) ([]bootdata.File, error) {
	var d document
	for _, f := range files {
		d.files = append(d.files, file{File: f})
	}
	if err := d.renderOnMachine(m); err != nil {
		return nil, err
	}
	var static []bootdata.File
	for _, f := range d.files {
		if f.isTemplate() {
			return nil, fmt.Errorf("%s: %s would have a Jinja expression, but the infrastructure provider does not run cloud-init. "+
				"Remove the expression, or compute the value in preK3sCommands", fieldOf(f.Path), f.Path)
		}
		static = append(static, f.File)
	}
	return static, nil
}

// fieldOf returns the field of the spec that a file is rendered from.
func fieldOf(file string) string {
	switch {
	case file == k3s.ConfigPath:
		return "agentConfig or serverConfig"
	case strings.HasSuffix(path.Dir(file), "K3sCommands"):
		return path.Base(path.Dir(file))
	}
	return "files"
}

// RenderScript returns a cloud-config that writes a shell script without an encoding, and runs it.
func RenderScript(script bootdata.File) ([]byte, error) {
	script.Inline = true
	return document{files: []file{{File: script}}, run: bootdata.Plan{Command: []string{"sh", script.Path}}.CommandLine()}.encode()
}
