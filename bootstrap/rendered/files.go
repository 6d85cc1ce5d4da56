package rendered

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"path"
	"reflect"
	"slices"
	"strconv"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation"
	"sigs.k8s.io/yaml"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/bootstrap/internal/bootdata"
	"github.com/capk3s/capk3s/bootstrap/internal/cloudconfig"
	"github.com/capk3s/capk3s/bootstrap/internal/reconfigure"
	"github.com/capk3s/capk3s/internal/input/nesting"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// maxChangedContent limits the inline content that one update changes, because the update's record is an annotation.
const maxChangedContent = 64 << 10

// fileChange holds the entries of spec.files for one path, in two specs that differ in them.
type fileChange struct {
	path          string
	before, after []bootstrapv1.File

	// usedByCommand is true if one of the user's commands names the file, and may have edited or removed it.
	usedByCommand bool
}

func fileChanges(current, desired *bootstrapv1.KThreesConfigSpec) (changes []fileChange) {
	byPath := map[string]*fileChange{}
	var paths []string
	for i, file := range slices.Concat(current.Files, desired.Files) {
		at := path.Clean(file.Path)
		if byPath[at] == nil {
			byPath[at], paths = &fileChange{path: at}, append(paths, at)
		}
		if change := byPath[at]; i < len(current.Files) {
			change.before = append(change.before, file)
		} else {
			change.after = append(change.after, file)
		}
	}
	commands := slices.Concat(current.PreK3sCommands, current.PostK3sCommands)
	for _, at := range paths {
		if change := byPath[at]; !reflect.DeepEqual(change.before, change.after) {
			change.usedByCommand = slices.ContainsFunc(commands, func(command string) bool { return strings.Contains(command, at) })
			changes = append(changes, *change)
		}
	}
	return changes
}

// filesAreRestartable reports whether an update can apply all differences in the files of two specs.
func filesAreRestartable(current, desired *bootstrapv1.KThreesConfigSpec) bool {
	// That provider rendered every file as a template.
	if current.Compatibility == bootstrapv1.ClusterAPIK3sCompatibility {
		return false
	}
	before, beforeErr := effectiveSettings(current)
	after, afterErr := effectiveSettings(desired)
	if cmp.Or(beforeErr, afterErr) != nil {
		return false
	}
	size := 0
	for _, change := range fileChanges(current, desired) {
		isRead := isReadByK3s(change.path, current, before) || isReadByK3s(change.path, desired, after)
		if !isRead || !change.isRestartable() {
			return false
		}
		for _, file := range change.after {
			size += len(file.Content)
		}
	}
	return size <= maxChangedContent && dropInsAreRestartable(current, desired, after)
}

func effectiveSettings(spec *bootstrapv1.KThreesConfigSpec) (k3s.Config, error) {
	config, err := k3s.ServerConfig(k3s.Server{}, spec)
	return config.WithDropIns(spec).Canonical(), err
}

// dropInsAreRestartable reports whether a restart applies the settings that differ because of the drop-in files. settings are the
// effective settings of desired.
func dropInsAreRestartable(current, desired *bootstrapv1.KThreesConfigSpec, settings k3s.Config) bool {
	unchanged := *desired
	unchanged.Files = current.Files
	previous, err := effectiveSettings(&unchanged)
	return err == nil && !slices.ContainsFunc(reconfigure.Changed(previous, settings), func(name string) bool {
		return !reconfigure.CanApply(previous, settings, name)
	})
}

func isReadByK3s(file string, spec *bootstrapv1.KThreesConfigSpec, settings k3s.Config) bool {
	registries := spec.AgentConfig.Registries
	inSecret := registries.ContentFrom.Secret.Name != ""
	for _, other := range spec.Files {
		if other.Path == settings.Effective("private-registry") {
			registries.Content, inSecret = other.Content, other.ContentFrom.Secret.Name != ""
		}
	}
	// A comparison reads no Secret, so it assumes that such registries name the files in K3s' own directory.
	mayBeNamed := inSecret && strings.HasPrefix(file, path.Dir(k3s.ConfigPath)+"/")
	return reconfigure.IsReadByK3s(file, settings) || strings.Contains(registries.Content, file) || mayBeNamed
}

// isRestartable reports whether an update can write the change as a new machine would get it.
func (c fileChange) isRestartable() bool {
	if len(c.before) > 1 || len(c.after) > 1 {
		return false
	}
	var decoded []bootdata.File
	for _, entry := range slices.Concat(c.before, c.after) {
		file, err := bootdata.FromAPI(&entry, nil)
		_, known := literalContent(entry)
		// The settings of a drop-in file decide whether a restart suffices, so they must be known.
		if err != nil || file.Append || file.Gzipped || k3s.IsDropIn(c.path) && !known {
			return false
		}
		decoded = append(decoded, file)
	}
	if len(c.after) == 0 {
		return true
	}
	first, last := decoded[0], decoded[len(decoded)-1]
	_, literal := literalContent(c.after[0])
	if !literal && c.after[0].ContentFrom.Secret.Name == "" {
		return false
	}
	if len(c.before) == 0 {
		// A command might edit or remove the new file, but an update runs no command.
		return !c.usedByCommand && ownerOf(last) == rootOwner && modeOf(last) <= fs.ModePerm
	}
	_, hasBase := literalContent(c.before[0])
	keepsEdits := !c.usedByCommand || hasBase
	return keepsEdits && ownerOf(first) == ownerOf(last) && modeOf(first) == modeOf(last)
}

// literalContent returns the content that a machine gets for an entry. It returns false if that depends on a Secret or on the machine.
func literalContent(entry bootstrapv1.File) (string, bool) {
	file, err := bootdata.FromAPI(&entry, nil)
	content := string(file.Content)
	expanded := file.Rendered && !cloudconfig.IsLiteral(content)
	return content, err == nil && entry.ContentFrom.Secret.Name == "" && !expanded && !cloudconfig.HasPlaceholder(content)
}

const rootOwner = "root:root"

func ownerOf(file bootdata.File) string { return cmp.Or(file.Owner, rootOwner) }

func modeOf(file bootdata.File) fs.FileMode {
	mode, _ := strconv.ParseUint(cmp.Or(file.Permissions, "0644"), 8, 32) // The API accepts only octal numbers.
	return fs.FileMode(mode)
}

// apply returns the file that a host gets for the change, or nil to leave the host unchanged. after is the updated server, and host
// is the file's content on the host, or nil if it does not exist or was not read.
func (c fileChange) apply(after bootdata.Machine, settings k3s.Config, host []byte) (*File, error) {
	i := slices.IndexFunc(after.Files, func(file bootdata.File) bool { return path.Clean(file.Path) == c.path })
	switch {
	case i < 0:
		return &File{Path: c.path}, nil
	case c.usedByCommand && host == nil:
		// The command has removed the file, as it does with kube-vip's Pod on a host without a virtual IP.
		return nil, nil
	}
	content := string(after.Files[i].Content)
	var err error
	if base, known := c.base(); known && host != nil {
		if content, err = reconfigure.Merge(base, string(host), content); err != nil {
			return nil, fmt.Errorf("the file %s on the host %w. Copy the new content to the host, or replace the Machine", c.path, err)
		}
	}
	file := &File{Path: c.path, Content: append([]byte{}, content...), Mode: modeOf(after.Files[i])}
	if reconfigure.IsStaticPod(c.path, settings) {
		if file.Pod, err = podName(file.Content); err != nil {
			return nil, fmt.Errorf("the static Pod %s %w. Correct its content in files", c.path, err)
		}
	}
	return file, nil
}

// base returns the content that the host was given before the change, if that is known.
func (c fileChange) base() (string, bool) {
	if len(c.before) == 0 {
		return "", false
	}
	return literalContent(c.before[0])
}

// podName returns the namespace and the name in a Pod's manifest. The kubelet would stop the previous Pod of an invalid file.
func podName(manifest []byte) (string, error) {
	var pod metav1.PartialObjectMetadata
	if nesting.Check(manifest) != nil || yaml.Unmarshal(manifest, &pod) != nil || pod.Kind != "Pod" {
		return "", errors.New("is not the manifest of a Pod")
	}
	namespace := cmp.Or(pod.Namespace, metav1.NamespaceDefault)
	if len(validation.IsDNS1123Label(namespace))+len(validation.IsDNS1123Subdomain(pod.Name)) > 0 {
		return "", errors.New("has an invalid name or namespace")
	}
	return namespace + "/" + pod.Name, nil
}
