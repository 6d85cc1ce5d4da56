package k3s

import (
	"cmp"
	"fmt"
	"slices"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
)

// Problem is a mistake in the effective K3s configuration. CRD validation either cannot detect the mistake, or must accept it for
// backward compatibility.
type Problem struct {
	// Message begins with a field path relative to the KThreesConfigSpec. It quotes no values and nothing from a Secret.
	Message string

	// Fatal is true if K3s would not run with this configuration. If it is false, the problem is only a warning.
	Fatal bool
}

// CheckServer validates a server's effective K3s configuration and returns the problems. It returns nil if [ServerConfig] fails.
// endpoint may be the zero value if it is not known yet.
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

// CheckAgent validates a worker's effective K3s configuration and returns the problems. It returns nil if [AgentConfig] fails.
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

	// incomplete is true if the operator cannot determine all of the machine's K3s settings. This happens if a user's command
	// edits config.yaml, or if the content of a drop-in file is unknown.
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

// fail records a problem that would prevent K3s from running. The problem is only a warning if the machine may have settings that
// the operator cannot see, because those settings might fix it.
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
