package k3s

import (
	"cmp"
	"fmt"
	"slices"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/internal/spec/documents"
)

// Problem is a mistake in the effective K3s configuration. CRD validation either cannot detect the mistake, or must accept it for
// backward compatibility.
type Problem struct {
	// Message begins with a field path relative to the KThreesConfigSpec. It may quote names, paths and addresses, but no other
	// values and no text from a Secret.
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
	c.endpoint, c.cluster = endpoint, c.effective
	c.checkDropIns()
	c.checkNode()
	c.checkNetwork()
	c.checkIngressPorts()
	c.checkDropped()
	return c.problems
}

// CheckAgent validates a worker's effective K3s configuration and returns the problems. It returns nil if [AgentConfig] fails.
// spec.ServerConfig may describe the cluster's servers, whose ranges the worker's addresses must fit.
func CheckAgent(agent Agent, spec *bootstrapv1.KThreesConfigSpec, version string) []Problem {
	config, err := AgentConfig(agent, spec)
	if err != nil {
		return nil
	}
	c := newChecker(spec, config, version, false)
	c.cluster = Config{}
	c.cluster.addFields("serverConfig", spec)
	c.checkDropIns()
	c.checkNode()
	c.checkWorkerNetwork()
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

	// cluster holds the servers' settings, as far as they are known.
	cluster Config

	// incomplete is true if the operator cannot determine all of the machine's K3s settings. This happens if a user's command
	// edits config.yaml, or if the content of a drop-in file is unknown.
	incomplete bool

	// entries maps each list entry of the drop-in files to the last file that has it. secret holds the settings of files from Secrets.
	entries map[listEntry]*dropIn
	secret  map[string]bool

	// kubelet holds the merged configuration files of the kubelet. checkDocuments sets it.
	kubelet *documents.Kubelet

	problems []Problem
}

type listEntry struct{ setting, value string }

// maxProblems is the number of problems after which warnings are dropped, so that a huge spec cannot flood a condition.
const maxProblems = 50

func newChecker(spec *bootstrapv1.KThreesConfigSpec, config Config, version string, server bool) *checker {
	files := dropInsOf(spec)
	c := &checker{
		spec: spec, version: version, server: server, files: files, config: config, effective: config.merge(files),
		incomplete: commandsEditConfig(spec) || slices.ContainsFunc(files, func(d dropIn) bool { return d.opaque && d.err == nil }),
		entries:    map[listEntry]*dropIn{}, secret: map[string]bool{},
	}
	for i := range files {
		own := Config{}.merge(files[i : i+1])
		for name := range own {
			c.secret[name] = c.secret[name] || files[i].secret
			for _, value := range own.Strings(name) {
				c.entries[listEntry{name, value}] = &files[i]
			}
		}
	}
	return c
}

func (c *checker) warn(format string, args ...any) {
	c.add(Problem{Message: fmt.Sprintf(format, args...)})
}

// fail records a problem that would prevent K3s from running. The problem is only a warning if the machine may have settings that
// the operator cannot see, because those settings might fix it.
func (c *checker) fail(format string, args ...any) { c.failIf(true, format, args...) }

// failIf is like fail, but records only a warning unless the failure is certain.
func (c *checker) failIf(certain bool, format string, args ...any) {
	c.add(Problem{Message: fmt.Sprintf(format, args...), Fatal: certain && !c.incomplete})
}

func (c *checker) add(problem Problem) {
	if (problem.Fatal || len(c.problems) < maxProblems) && !slices.Contains(c.problems, problem) {
		c.problems = append(c.problems, problem)
	}
}

func (c *checker) source(name string) string { return sourceOf(c.spec, c.files, name) }

// sourceOfEntry names the source of one entry of a list, to which several sources may have appended.
func (c *checker) sourceOfEntry(name, entry string) string {
	if file := c.entries[listEntry{name, entry}]; file != nil {
		return file.field() + ": " + name
	}
	return sourceOf(c.spec, nil, name)
}

// quote returns a setting's address or range for a message, unless it may come from a Secret.
func (c *checker) quote(name string, value fmt.Stringer) string {
	if c.secret[name] {
		return "[redacted]"
	}
	return value.String()
}

// minor returns the minor version of Kubernetes, or 0 if the version is invalid.
func (c *checker) minor() int {
	version, _ := ParseVersion(c.version)
	return int(version.Kubernetes.Minor)
}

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
