package k3s

import (
	"cmp"
	"path"
	"regexp"
	"slices"
	"strings"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/internal/spec/addons"
)

// readDirs lists the directories, relative to the data directory, in which K3s looks for the user's files.
var readDirs = []string{addons.ManifestDir, "server/static", "agent/images", "agent/pod-manifests", "agent/etc/containerd", "agent/etc/kubelet.conf.d"}

// mistakenDirs maps directories that K3s does not read to the matching entry of readDirs.
var mistakenDirs = map[string]string{
	"/etc/kubernetes/manifests": "agent/pod-manifests", "/etc/rancher/k3s/manifests": addons.ManifestDir, "/var/lib/rancher/k3s/manifests": addons.ManifestDir,
}

// checkFiles warns about entries of spec.files that K3s does not read.
func (c *checker) checkFiles() {
	for i := range c.spec.Files {
		at := path.Clean(c.spec.Files[i].Path)
		if problem := cmp.Or(c.manifestProblem(at), c.pathProblem(at)); problem != "" && !c.isUsedElsewhere(at) {
			c.warn("files[%d]: %s %s", i, at, problem)
		}
	}
}

// isUsedElsewhere reports whether a setting or a command mentions a file, or links or mounts a directory that may contain it.
func (c *checker) isUsedElsewhere(at string) bool {
	return slices.ContainsFunc(c.effective.Keys(), func(name string) bool {
		value := c.effective.text(name) + ","
		return strings.Contains(value, at) || strings.Contains(value, "="+path.Dir(at)+",")
	}) || slices.ContainsFunc(slices.Concat(c.spec.PreK3sCommands, c.spec.PostK3sCommands), func(command string) bool {
		links := strings.Contains(command, "ln -s") || strings.Contains(command, "--bind")
		return strings.Contains(command, at) && !onlyEditsOrRemoves(command) || links && strings.Contains(command, "/var/lib/rancher")
	}) || strings.Contains(string(c.spec.AgentConfig.KubeletConfiguration.Raw), `"`+path.Dir(at)+`"`)
}

var (
	editsOrRemoves = regexp.MustCompile(`\b(sed -i|rm) `)
	readsFile      = regexp.MustCompile(`\b(cp|mv|ln|install|cat|kubectl|helm|ctr|tar|envsubst|mount|sh|bash) |<`)
)

// onlyEditsOrRemoves recognizes commands such as those of the flavors with kube-vip, which leave a file where it is.
func onlyEditsOrRemoves(command string) bool {
	return editsOrRemoves.MatchString(command) && !readsFile.MatchString(command)
}

// manifestProblem says why K3s does not apply a file in its manifest directory, or returns "".
func (c *checker) manifestProblem(at string) string {
	file, found := strings.CutPrefix(at, path.Join(c.effective.DataDir(), addons.ManifestDir)+"/")
	if !found {
		return ""
	}
	extension, disabled := path.Ext(file), splitEntries(c.effective.Strings("disable"))
	switch name := strings.TrimSuffix(path.Base(file), extension); {
	case !c.server:
		return "is not applied, because only servers read manifests. Move it to the control plane's files"
	case extension == ".skip":
	case !slices.Contains([]string{".yaml", ".yml", ".json"}, strings.ToLower(extension)):
		return "is not applied, because K3s reads only .yaml, .yml and .json files. Rename the file"
	case slices.Contains(disabled, name) && slices.Contains(addons.Names(), name):
		return "is deleted by K3s, because " + c.source("disable") + " has its name. Rename the file"
	case slices.Contains(addons.Manifests(addons.Names()), file):
		return "is replaced by K3s' packaged manifest. Rename the file"
	}
	return ""
}

// pathProblem names the path at which K3s or a component looks for a file, or returns "" if there is no sign of a mistake.
func (c *checker) pathProblem(at string) string {
	if right := c.expectedPath(at); right != at && !c.hasFile(right) && !c.incomplete && !c.secret["data-dir"] && !c.secret["private-registry"] {
		return "is not read by K3s. Use the path " + right
	}
	for _, setting := range c.effective.Keys() {
		if _, known := lookupKey(setting); !known {
			continue
		}
		for _, entry := range literals(c.effective.Strings(setting)) {
			value := entry
			if isArgs(setting) {
				_, value = parseArg(entry)
			}
			if path.IsAbs(value) && path.Ext(value) != "" && path.Base(value) == path.Base(at) && !c.hasFile(value) {
				return "may not be read, because " + c.sourceOfEntry(setting, entry) + " has the same file name in a different directory. Use the same path in both"
			}
		}
	}
	return ""
}

func (c *checker) hasFile(at string) bool {
	return slices.ContainsFunc(c.spec.Files, func(file bootstrapv1.File) bool { return path.Clean(file.Path) == path.Clean(at) })
}

// expectedPath returns the path at which K3s reads a file of this kind. It returns its argument for all other files.
func (c *checker) expectedPath(at string) string {
	dataDir := c.effective.DataDir()
	switch at {
	case "/etc/rancher/k3s/registries.yaml", "/etc/rancher/k3s/registries.yml", "/etc/rancher/k3s/registry.yaml":
		return path.Clean(c.effective.Effective("private-registry"))
	case "/etc/rancher/k3s/config.yml":
		return DropInDir + "/config.yml"
	case path.Join(dataDir, "agent/etc/containerd/config.toml"):
		return at + ".tmpl"
	}
	if dir, found := mistakenDirs[path.Dir(at)]; found {
		return path.Join(dataDir, dir, path.Base(at))
	}
	for _, dir := range readDirs {
		if _, file, found := strings.Cut(at, "/"+dir+"/"); found {
			at = path.Join(dataDir, dir, file)
			break
		}
	}
	if path.Dir(at) == path.Join(dataDir, "agent/etc/kubelet.conf.d") {
		return strings.TrimSuffix(at, path.Ext(at)) + ".conf"
	}
	return at
}
