package ignition

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	butane "github.com/coreos/butane/config"
	"github.com/coreos/butane/config/common"
	ignconfig "github.com/coreos/ignition/v2/config/v3_4"
	"github.com/coreos/ignition/v2/config/v3_4/types"
	"github.com/coreos/vcontext/report"

	"github.com/capk3s/capk3s/bootstrap/internal/bootdata"
	"github.com/capk3s/capk3s/internal/input/nesting"
)

// merge adds ignition.additionalConfig to the generated config. It rejects entries that would replace a generated file or unit.
func merge(config types.Config, additional string) (types.Config, error) {
	userConfig, problem := Parse(additional)
	if problem != nil {
		return types.Config{}, problem
	}
	for i, file := range userConfig.Storage.Files {
		if strings.HasPrefix(file.Path, bootdata.Dir+"/") ||
			slices.ContainsFunc(config.Storage.Files, func(f types.File) bool { return f.Path == file.Path }) {
			return types.Config{}, fmt.Errorf("ignition.additionalConfig: storage.files[%d].path: %s conflicts with spec.files "+
				"or with a path that is reserved for the operator. Use a different path", i, file.Path)
		}
	}
	if slices.ContainsFunc(userConfig.Systemd.Units, func(u types.Unit) bool { return u.Name == unitName }) {
		return types.Config{}, fmt.Errorf("ignition.additionalConfig: systemd.units: the name %s is reserved for the operator. Use a different name", unitName)
	}
	return ignconfig.Merge(userConfig, config), nil
}

// Parse parses ignition.additionalConfig, which is a Butane config or an Ignition config up to version 3.4. An error never quotes
// the config.
func Parse(additional string) (types.Config, error) {
	data, translation := []byte(additional), report.Report{}
	if err := nesting.Check(data); err != nil {
		return types.Config{}, fmt.Errorf("ignition.additionalConfig %w. Simplify it", err)
	}
	if !json.Valid(data) {
		var err error
		// Leave FilesDir unset, so that a Butane config cannot embed files from the controller's file system.
		if data, translation, err = butane.TranslateBytes(data, common.TranslateBytesOptions{}); err != nil || hasProblems(translation) {
			return types.Config{}, invalidConfigError(translation)
		}
	}
	config, found, err := ignconfig.ParseCompatibleVersion(data)
	if err != nil || hasProblems(found) {
		return types.Config{}, invalidConfigError(found)
	}
	return config, nil
}

// hasProblems reports whether an Ignition validation report contains errors or warnings. Warnings count because they mean that
// part of the config would be ignored.
func hasProblems(found report.Report) bool {
	return slices.ContainsFunc(found.Entries, func(entry report.Entry) bool { return entry.Kind != report.Info })
}

func invalidConfigError(found report.Report) error {
	return fmt.Errorf("ignition.additionalConfig must be a valid Ignition config (JSON, version 3.0.0 to %s) or "+
		"Butane config (YAML, up to fcos 1.5.0 or flatcar 1.1.0)%s", types.MaxVersion, problems(found))
}

// problems formats the messages and locations in an Ignition validation report. It does not include any values from the config.
func problems(found report.Report) string {
	var out strings.Builder
	for _, entry := range found.Entries {
		out.WriteString(": " + entry.Message)
		if place := entry.Context.String(); place != "" {
			out.WriteString(" at " + place)
		}
	}
	return out.String()
}
