package k3s

import (
	"cmp"
	"fmt"
	"slices"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
)

// Problem is a mistake in the effective configuration that the CRDs cannot see or must accept.
type Problem struct {
	// Message begins with the field below the KThreesConfigSpec. It quotes no value and nothing from a Secret.
	Message string

	// Fatal reports that K3s cannot run with the configuration. Otherwise a setting lacks the intended effect.
	Fatal bool
}

// CheckServer returns the problems of a server's effective configuration. It returns none if [ServerConfig] fails. The
// endpoint may be unknown.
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

	// config is config.yaml, and effective the same with the drop-in files.
	config, effective Config

	// incomplete reports that the machine may have settings that the operator cannot see.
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

// fail reports a fatal problem. It is only a warning if a setting that the operator cannot see may correct it.
func (c *checker) fail(format string, args ...any) {
	c.add(Problem{Message: fmt.Sprintf(format, args...), Fatal: !c.incomplete})
}

func (c *checker) add(problem Problem) {
	if !slices.Contains(c.problems, problem) {
		c.problems = append(c.problems, problem)
	}
}

func (c *checker) source(name string) string { return sourceOf(c.spec, c.files, name) }

// sourceOf names the place that decides a setting: the last drop-in file that has it, extraConfig, or its field.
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
