package main

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"
)

// class holds the parts of a ClusterClass. The objects of the plain cluster template become its templates, and their clusterctl variables
// become ClusterClass variables.
type class struct {
	*provider
	Variables []*variable
	Patches   []patch
	Templates []yaml.Node
}

// patch is a ClusterClass patch that sets the values of a template that depend on variables.
type patch struct {
	Name, APIVersion, Kind string
	// Match is the patch's matchResources selector, as YAML.
	Match  string
	Values []patchedValue
}

type patchedValue struct {
	Path string
	// Variable names the variable that provides the value. If it is empty, the Go template in Template computes the value.
	Variable, Template string
	// OmitEmpty adds a patch that removes the field if Variable is empty.
	OmitEmpty bool
}

const (
	servers = "controlPlane: true"
	workers = "machineDeploymentClass:\n  names: [worker]"
)

// classTemplate is a template of a ClusterClass that still has clusterctl variables.
type classTemplate struct {
	// patch names the patch that replaces the variables, and match is its selector.
	patch, match           string
	apiVersion, kind, name string
	// annotations are set on the objects that are created from the template. They may be nil.
	annotations, spec *yaml.Node
}

func newClass(p *provider, cluster []byte) (*class, error) {
	objects, err := decode(cluster)
	if err != nil {
		return nil, fmt.Errorf("reading the plain template: %w", err)
	}
	c := &class{provider: p}
	for _, t := range p.classTemplates(objects) {
		if values := c.patchValues(t.spec, "/spec/template/spec"); len(values) > 0 {
			c.Patches = append(c.Patches, patch{Name: t.patch, APIVersion: t.apiVersion, Kind: t.kind, Match: t.match, Values: values})
		}
		resource := object()
		if t.annotations != nil {
			set(resource, "metadata", object(text("annotations"), t.annotations))
		}
		set(resource, "spec", t.spec)
		c.Templates = append(c.Templates, *object(
			text("apiVersion"), text(t.apiVersion), text("kind"), text(t.kind), text("metadata"), object(text("name"), text(t.name)),
			text("spec"), object(text("template"), resource),
		))
	}
	return c, nil
}

// classTemplates derives the templates of the class from the objects of the plain cluster template.
func (p *provider) classTemplates(objects map[string]*yaml.Node) []classTemplate {
	const controlPlane, bootstrap = "controlplane.cluster.x-k8s.io/v1beta4", "bootstrap.cluster.x-k8s.io/v1beta4"
	name := "k3s-" + p.Name
	specOf := func(kind, suffix string, path ...string) *yaml.Node {
		return at(find(objects[kind+" ${CLUSTER_NAME}"+suffix], "spec"), path...)
	}

	infrastructure := specOf(p.Cluster.Kind, "")
	if p.Cluster.Template.Content != nil {
		infrastructure = &p.Cluster.Template
	}
	annotations := find(at(objects[p.Cluster.Kind+" ${CLUSTER_NAME}"], "metadata"), "annotations")
	templates := []classTemplate{
		{"infrastructure", "infrastructureCluster: true", p.APIVersion, p.Cluster.Kind + "Template", p.ClusterTemplateName(), annotations, infrastructure},
	}

	kind, control := p.ControlPlaneKind()+"Template", specOf(p.ControlPlaneKind(), "-control-plane")
	if p.IsHosted {
		remove(control, "replicas")
		remove(control, "version")
		templates = append(templates, classTemplate{"servers", servers, controlPlane, kind, name, nil, control})
	} else {
		at(control, "kthreesConfigSpec", "agentConfig")
		config := object(text("kthreesConfigSpec"), at(control, "kthreesConfigSpec"))
		if p.ExistingHosts {
			// Never is the default. A class that does not set the field lets a user allow replacements for one cluster.
			remove(at(control, "rollout", "strategy"), "inPlace")
			set(config, "rollout", at(control, "rollout"))
		}
		machines := specOf(p.Machine.Kind, "-control-plane", "template", "spec")
		templates = append(templates,
			classTemplate{"servers", servers, controlPlane, kind, name, nil, config},
			classTemplate{"serverMachines", servers, p.APIVersion, p.Machine.Kind, p.MachineTemplateName("control-plane"), nil, machines})
	}

	worker := specOf("KThreesConfigTemplate", "-md-0", "template", "spec")
	at(worker, "agentConfig")
	machines := specOf(p.Machine.Kind, "-md-0", "template", "spec")
	return append(templates,
		classTemplate{"workers", workers, bootstrap, "KThreesConfigTemplate", name + "-worker", nil, worker},
		classTemplate{"workerMachines", workers, p.APIVersion, p.Machine.Kind, p.MachineTemplateName("worker"), nil, machines})
}

// Addons returns the manifests for the ClusterResourceSet of a Cluster that uses the class.
func (c *class) Addons() string {
	addons := c.provider.Addons()
	for text, replacement := range c.Class.AddonEdits {
		addons = strings.ReplaceAll(addons, text, replacement)
	}
	return addons
}

// ClusterTemplateName returns the name of the class' template of the infrastructure cluster.
func (p *provider) ClusterTemplateName() string {
	return revised("k3s-"+p.Name, p.Class.Revisions.Cluster)
}

// MachineTemplateName returns the name of the class' machine template for a role.
func (p *provider) MachineTemplateName(role string) string {
	return revised("k3s-"+p.Name+"-"+role, p.Class.Revisions.Machines)
}

func revised(name string, revision int) string {
	if revision == 0 {
		return name
	}
	return fmt.Sprintf("%s-v%d", name, revision)
}

// decode returns the objects of a manifest by kind and name.
func decode(manifest []byte) (map[string]*yaml.Node, error) {
	documents, err := decodeAll(manifest)
	objects := map[string]*yaml.Node{}
	for _, root := range documents {
		objects[find(root, "kind").Value+" "+find(find(root, "metadata"), "name").Value] = root
	}
	return objects, err
}

// patchValues replaces the clusterctl variables in part of a template with their defaults or examples, so that the template is valid by
// itself. It returns the patch values that set those fields from the ClusterClass variables.
func (c *class) patchValues(mapping *yaml.Node, path string) []patchedValue {
	var values []patchedValue
	var kept []*yaml.Node
	for i := 0; i < len(mapping.Content); i += 2 {
		key, value := mapping.Content[i], mapping.Content[i+1]
		below := path + "/" + strings.NewReplacer("~", "~0", "/", "~1").Replace(key.Value)
		switch {
		case !strings.Contains(string(encode(value)), "${"):
		case key.Value == "clusterCidr" || key.Value == "serviceCidr": // The class has patches for these.
			continue
		case value.Kind == yaml.MappingNode:
			values = append(values, c.patchValues(value, below)...)
		default:
			patched := c.patchedValue(value, below)
			patched.OmitEmpty = slices.Contains(c.Class.OmitEmpty, key.Value)
			values = append(values, patched)
			if key.Value == "files" {
				continue
			}
			c.fillIn(value)
			if patched.OmitEmpty && value.Value == "" {
				continue
			}
		}
		kept = append(kept, key, value)
	}
	mapping.Content = kept
	if len(kept) == 0 {
		mapping.Style = yaml.FlowStyle
	}
	return values
}

// wholeValue matches a clusterctl variable that is the value of a field, without quotes.
var wholeValue = regexp.MustCompile(`(?m): ` + expression.String() + `$`)

func (c *class) patchedValue(value *yaml.Node, path string) patchedValue {
	if expression.FindString(value.Value) == value.Value && value.Kind == yaml.ScalarNode {
		return patchedValue{Path: path, Variable: c.reference(value.Value)}
	}
	bare := *value
	bare.LineComment = ""
	// Escape existing {{ }} expressions: the machine evaluates them, not the topology controller.
	template := strings.ReplaceAll(string(encode(&bare)), "{{", `{{ "{{" }}`)
	// The files have YAML in their content, in which the templates quote the variables themselves.
	if !strings.HasSuffix(path, "/files") {
		template = wholeValue.ReplaceAllStringFunc(template, func(found string) string {
			if found = strings.TrimPrefix(found, ": "); c.isText(found) {
				found = textInPatch(c.reference(found))
			}
			return ": " + found
		})
	}
	template = expression.ReplaceAllStringFunc(template, func(found string) string {
		value := "{{ ." + c.reference(found) + " }}"
		if strings.HasSuffix(found, `:=""}`) {
			return `"` + value + `"`
		}
		return value
	})
	return patchedValue{Path: path, Template: template}
}
