package k3s

import (
	"cmp"
	"fmt"
	"slices"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
)

// Problem is a mistake in the effective configuration that CRD validation cannot detect, or must accept for compatibility.
type Problem struct {
	// Message begins with a field path relative to the KThreesConfigSpec. It quotes no values and nothing from a Secret.
	Message string

	// Fatal reports that K3s cannot run with the configuration. If it is false, a setting merely does not have the intended effect.
	Fatal bool
}

// CheckServer returns the problems of a server's effective configuration. It returns nil if [ServerConfig] fails. endpoint may be the zero
// value if it is not known yet.
func CheckServer(spec *bootstrapv1.KThreesConfigSpec, endpoint Endpoint, version string) []Problem {
	config, err := ServerConfig(Server{Endpoint: endpoint}, spec)
	if err != nil {
		return nil
	}
	c := newChecker(spec, config, version, true)
	c.endpoint = endpoint
	c.checkDropIns()
	c.checkNode()
	c.checkNetwork()
	return c.problems
}

// CheckAgent is [CheckServer] for a worker.
func CheckAgent(agent Agent, spec *bootstrapv1.KThreesConfigSpec, version string) []Problem {
	config, err := AgentConfig(agent, spec)
	if err != nil {
		return nil
	}
	c := newChecker(spec, config, version, false)
	c.checkDropIns()
	c.checkNode()
	return c.problems
}

type checker struct {
	spec     *bootstrapv1.KThreesConfigSpec
	version  string
	server   bool
	endpoint Endpoint
	files    []dropIn

	// config is the content of config.yaml. effective is config merged with the drop-in files.
	config, effective Config

	// incomplete reports that commands or unreadable drop-in files may add settings that the operator cannot evaluate.
	incomplete bool

	problems []Problem
}

func newChecker(spec *bootstrapv1.KThreesConfigSpec, config Config, version string, server bool) *checker {
	files := dropInsOf(spec)
	return &checker{
		spec: spec, version: version, server: server, files: files, config: config, effective: config.merge(files),
		incomplete: commandsEditConfig(spec) || slices.ContainsFunc(files, func(d dropIn) bool { return d.opaque && d.err == nil }),
	}
}

func (c *checker) warn(format string, args ...any) {
	c.add(Problem{Message: fmt.Sprintf(format, args...)})
}

// fail records a fatal problem. If the configuration is incomplete, it records a warning, because an unknown setting may fix it.
func (c *checker) fail(format string, args ...any) {
	c.add(Problem{Message: fmt.Sprintf(format, args...), Fatal: !c.incomplete})
}

func (c *checker) add(problem Problem) {
	if !slices.Contains(c.problems, problem) {
		c.problems = append(c.problems, problem)
	}
}

func (c *checker) source(name string) string { return sourceOf(c.spec, c.files, name) }

// sourceOf names the source of a setting's value for messages: the last drop-in file that sets it, extraConfig, or its API field.
func sourceOf(spec *bootstrapv1.KThreesConfigSpec, files []dropIn, name string) string {
	for _, file := range slices.Backward(files) {
		if slices.ContainsFunc(file.settings, func(s dropInSetting) bool { return s.name == name }) {
			return file.field() + ": " + name
		}
	}
	if _, found := spec.ServerConfig.ExtraConfig[name]; found {
		return "serverConfig.extraConfig." + name
	}
	if _, found := spec.AgentConfig.ExtraConfig[name]; found {
		return "agentConfig.extraConfig." + name
	}
	key, _ := lookupKey(name)
	return cmp.Or(key.Owner, name)
}
