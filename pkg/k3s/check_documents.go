package k3s

import (
	"fmt"
	"maps"
	"path"
	"slices"
	"strconv"
	"strings"

	"k8s.io/utils/ptr"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/internal/spec/documents"
)

const kubeletField = "agentConfig.kubeletConfiguration"

// checkDocuments checks the configuration files of the components, wherever the spec has them.
func (c *checker) checkDocuments() {
	var findings []documents.Finding
	c.kubelet, findings = documents.CheckKubelet(c.kubeletFiles(), c.flags("kubelet-arg"))
	// Rendering checks the field agentConfig.registries.
	if registries, known := c.document(c.effective.Effective("private-registry")); known {
		findings = append(findings, documents.CheckRegistries(registries)...)
	}
	hardened := c.spec.Profile == bootstrapv1.ProfileCIS
	if c.server {
		apiServer := documents.APIServer{Minor: c.minor(), Flags: c.flags("kube-apiserver-arg"), File: c.document, Hardened: hardened}
		findings = append(findings, apiServer.Check()...)
	}
	for _, finding := range findings {
		c.failIf(finding.Fatal, "%s", finding.Message)
	}
	if source := c.anonymousKubeletSource(); hardened && source != "" {
		c.warn("%s allows anonymous requests to the kubelet, which the cis profile forbids. Remove the setting", source)
	}
}

func (c *checker) anonymousKubeletSource() string {
	switch enabled, err := strconv.ParseBool(c.effective.lastArg("kubelet-arg", "anonymous-auth")); {
	case enabled:
		return c.source("kubelet-arg")
	case err != nil && ptr.Deref(c.kubelet.Authentication.Anonymous.Enabled, false):
		return c.kubeletSource("authentication")
	}
	return ""
}

// flags returns the flags that K3s passes to a component.
func (c *checker) flags(setting string) (flags []documents.Flag) {
	for _, arg := range c.usedArgs(setting) {
		name, value := parseArg(arg)
		flags = append(flags, documents.Flag{Source: c.sourceOfEntry(setting, arg), Name: strings.TrimRight(name, "+-"), Value: value})
	}
	return flags
}

// document returns the entry of spec.files at a path. It returns false if there is none, or if its final content is unknown.
func (c *checker) document(at string) (documents.Document, bool) {
	i := slices.IndexFunc(c.spec.Files, func(file bootstrapv1.File) bool { return at != "" && path.Clean(file.Path) == path.Clean(at) })
	if i < 0 {
		return documents.Document{}, false
	}
	file := &c.spec.Files[i]
	content, known := dropInContent(file)
	edited := slices.ContainsFunc(c.spec.PreK3sCommands, func(command string) bool { return strings.Contains(command, path.Base(at)) })
	d := documents.Document{Source: fmt.Sprintf("files[%d]: %s", i, file.Path), Content: []byte(content), Secret: file.ContentFrom.Secret.Name != ""}
	return d, known && !edited && !hasExpression(content) && !ptr.Deref(file.Append, false)
}

// kubeletFiles returns the kubelet's known files in the order in which it reads them. K3s copies the files that the flags config and
// config-dir name into its own directory.
func (c *checker) kubeletFiles() (files []documents.KubeletFile) {
	byName := map[string]documents.KubeletFile{}
	add := func(name, at string) {
		if d, known := c.document(at); known && path.Ext(name) == ".conf" {
			byName[name] = documents.KubeletFile{Document: d}
		}
	}
	add("10-cli-config.conf", c.effective.lastArg("kubelet-arg", "config"))
	for _, file := range c.spec.Files {
		if name, found := strings.CutPrefix(file.Path, path.Join(c.effective.DataDir(), "agent/etc/kubelet.conf.d")+"/"); found {
			add(name, file.Path)
		} else if name, found := strings.CutPrefix(file.Path, path.Clean(c.effective.lastArg("kubelet-arg", "config-dir"))+"/"); found {
			add("20-cli-config-dir/"+name, file.Path)
		}
	}
	if raw := c.spec.AgentConfig.KubeletConfiguration.Raw; len(raw) > 0 {
		byName["50-kubelet-configuration.conf"] = documents.KubeletFile{Source: kubeletField, Content: raw, Typed: true}
	}
	for _, name := range slices.Sorted(maps.Keys(byName)) {
		files = append(files, byName[name])
	}
	return files
}

// kubeletSource names the source of a field of the kubelet's configuration.
func (c *checker) kubeletSource(field string) string {
	if source := c.kubelet.Sources[field].Source; source != kubeletField {
		return source + ": " + field
	}
	return kubeletField + "." + field
}
