package ignition

import (
	"cmp"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"

	ignconfig "github.com/coreos/ignition/v2/config/v3_4"
	"github.com/coreos/ignition/v2/config/v3_4/types"

	"github.com/capk3s/capk3s/bootstrap/internal/bootdata"
	"github.com/capk3s/capk3s/bootstrap/internal/cloudconfig"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// unitName is the systemd unit that runs the bootstrap script.
const unitName = "k3s-bootstrap.service"

// Render returns the Ignition config for a machine, merged with the user's ignition.additionalConfig. Errors describe what to fix
// in the spec, and never include file contents or setting values.
func Render(m bootdata.Machine, additional string) ([]byte, error) {
	for _, check := range []func(bootdata.Machine) error{rejectExpressions, rejectVolatilePaths} {
		if err := check(m); err != nil {
			return nil, err
		}
	}
	plan, err := m.Plan()
	if err != nil {
		return nil, err
	}
	config := types.Config{Ignition: types.Ignition{Version: types.MaxVersion.String()}}
	for _, file := range plan.Files {
		entry, err := fileEntry(file)
		if err != nil {
			return nil, err
		}
		config.Storage.Files = append(config.Storage.Files, entry)
	}
	config.Systemd.Units = []types.Unit{{Name: unitName, Enabled: new(true), Contents: new(unit(plan.Command))}}
	if additional != "" {
		if config, err = merge(config, additional); err != nil {
			return nil, err
		}
	}
	return encode(config)
}

// encode marshals a config, and verifies that Ignition accepts the result.
func encode(config types.Config) ([]byte, error) {
	data, err := json.Marshal(config)
	if err != nil {
		return nil, fmt.Errorf("encoding the Ignition config: %w", err)
	}
	if _, report, err := ignconfig.Parse(data); err != nil || report.IsFatal() {
		return nil, fmt.Errorf("format: the generated Ignition config is invalid%s", problems(report))
	}
	return data, nil
}

func fileEntry(file bootdata.File) (types.File, error) {
	content, err := resource(file)
	if err != nil {
		return types.File{}, err
	}
	entry := types.File{Path: file.Path}
	entry.User, entry.Group = owner(file.Owner)
	if file.Permissions != "" || !file.Append {
		mode, err := modeOf(file)
		if err != nil {
			return types.File{}, err
		}
		entry.Mode = &mode
	}
	if file.Append {
		entry.Append = []types.Resource{content}
		return entry, nil
	}
	entry.Overwrite, entry.Contents = new(true), content
	return entry, nil
}

func modeOf(file bootdata.File) (int, error) {
	mode, err := strconv.ParseUint(cmp.Or(file.Permissions, "0644"), 8, 9)
	if err != nil {
		return 0, fmt.Errorf("files: permissions of %s: Ignition does not support setuid, setgid or sticky bits. Use at most 0777, "+
			"and set these bits in preK3sCommands", file.Path)
	}
	return int(mode), nil
}

// owner parses a user:group string into an Ignition user and group. Each part can be a name or a numeric ID.
func owner(text string) (types.NodeUser, types.NodeGroup) {
	user, group, _ := strings.Cut(text, ":")
	userID, userName := idOrName(user)
	groupID, groupName := idOrName(group)
	return types.NodeUser{ID: userID, Name: userName}, types.NodeGroup{ID: groupID, Name: groupName}
}

func idOrName(text string) (*int, *string) {
	if text == "" {
		return nil, nil
	}
	if id, err := strconv.ParseUint(text, 10, 31); err == nil {
		return new(int(id)), nil
	}
	return nil, &text
}

// resource returns an Ignition resource that holds a file's content as a data URL. The content is compressed if that saves space.
func resource(file bootdata.File) (types.Resource, error) {
	content, packed := file.Content, file.Gzipped
	if !packed {
		compressed, err := bootdata.Compress(content)
		if err != nil {
			return types.Resource{}, fmt.Errorf("compressing file %s: %w", file.Path, err)
		}
		if len(compressed) < len(content) {
			content, packed = compressed, true
		}
	}
	r := types.Resource{Source: new("data:;base64," + base64.StdEncoding.EncodeToString(content))}
	if packed {
		r.Compression = new("gzip")
	}
	return r, nil
}

// unit returns a systemd unit that runs the command on every boot until it has succeeded once. Flatcar and Fedora CoreOS reboot
// automatically for updates, which can interrupt the bootstrap.
func unit(command []string) string {
	return strings.Join([]string{
		"[Unit]",
		"Description=Make a K3s node of this machine",
		"Wants=network-online.target",
		"After=network-online.target",
		"ConditionPathExists=!" + bootdata.Dir + "/done",
		"",
		"[Service]",
		"Type=oneshot",
		"RemainAfterExit=yes",
		"Environment=PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:/opt/bin",
		"ExecStart=/bin/" + strings.Join(command, " "),
		"StandardOutput=journal+console",
		"",
		"[Install]",
		"WantedBy=multi-user.target",
		"",
	}, "\n")
}

// rejectExpressions rejects instance data expressions, which only cloud-init can render.
func rejectExpressions(m bootdata.Machine) error {
	const advice = "contains a cloud-init instance data expression, which Ignition cannot render"
	for i, file := range m.Files {
		if file.Rendered && cloudconfig.HasExpression(string(file.Content)) {
			return fmt.Errorf("files[%d].content %s. If the braces are not meant as Jinja, base64-encode the file "+
				"and set its encoding to base64", i, advice)
		}
	}
	for _, list := range []struct {
		field    string
		commands []string
	}{{"preK3sCommands", m.PreCommands}, {"postK3sCommands", m.PostCommands}} {
		if i := slices.IndexFunc(list.commands, cloudconfig.HasExpression); i >= 0 {
			return fmt.Errorf("%s[%d] %s. Change the command to read the instance data at run time, for example from /run/metadata",
				list.field, i, advice)
		}
	}
	for _, key := range m.Config.Keys() {
		if slices.ContainsFunc(m.Config.Strings(key), cloudconfig.HasExpression) {
			return fmt.Errorf("%s %s. Use preK3sCommands to write the setting to a file in %s.d",
				fieldOf(key), advice, k3s.ConfigPath)
		}
	}
	return nil
}

// volatile lists the directories that are mounted after Ignition runs. The mount would hide any file that Ignition wrote there.
var volatile = []string{"/run/", "/tmp/", "/dev/", "/proc/", "/sys/"}

func rejectVolatilePaths(m bootdata.Machine) error {
	for i, file := range m.Files {
		for _, dir := range volatile {
			if strings.HasPrefix(file.Path, dir) {
				return fmt.Errorf("files[%d].path: %s would be lost, because Ignition writes it before %s is mounted. "+
					"Use a persistent directory", i, file.Path, dir)
			}
		}
	}
	return nil
}

// fieldOf returns the path of the spec field that sets the given config.yaml key.
func fieldOf(setting string) string {
	if key, known := k3s.ServerKey(setting); known && key.Owner != "" {
		return key.Owner
	}
	return "extraConfig." + setting
}
