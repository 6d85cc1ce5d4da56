package main

import (
	"fmt"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/capk3s/capk3s/internal/spec/componentflags"
)

const apiServer = "kube-apiserver"

var (
	components = []string{apiServer, "kube-controller-manager", "kube-scheduler", "kube-proxy", "kubelet"}

	versionLine = regexp.MustCompile(`Kubernetes (v1\.(\d+)\.\d+)`)
	flagLine    = regexp.MustCompile(`(?m)^ {2,6}(?:-\w, )?--([\w-]+)`)
	gateLine    = regexp.MustCompile(`(\w+)=true\|false \(`)
	pluginList  = regexp.MustCompile(`list of admission plugins: ([\w, ]+)\.`)
)

// release is a directory with the components of one Kubernetes release.
type release struct {
	dir, version string
	minor        int

	// listed holds the names in the components' help, which omits deprecated flags and stable feature gates.
	listed []componentflags.Name
}

func readRelease(dir string) (*release, error) {
	r := &release{dir: dir}
	out, _ := r.run(apiServer, "--version")
	version := versionLine.FindStringSubmatch(out)
	if version == nil {
		return nil, fmt.Errorf("%s in %s does not print its version: %s", apiServer, dir, out)
	}
	r.version = version[1]
	r.minor, _ = strconv.Atoi(version[2]) // The pattern matches only digits.
	for _, component := range components {
		help, err := r.run(component, "--help")
		plugins := pluginList.FindStringSubmatch(help)
		if err != nil || !flagLine.MatchString(help) || !gateLine.MatchString(help) || component == apiServer && plugins == nil {
			return nil, fmt.Errorf("%s in %s does not print the expected help (%v): %s", component, dir, err, help)
		}
		for _, match := range flagLine.FindAllStringSubmatch(help, -1) {
			r.add(component, strings.ReplaceAll(match[1], "_", "-"))
		}
		for _, match := range gateLine.FindAllStringSubmatch(help, -1) {
			r.add(componentflags.FeatureGates, match[1])
		}
		if plugins != nil {
			for name := range strings.SplitSeq(plugins[1], ", ") {
				r.add(componentflags.AdmissionPlugins, name)
			}
		}
	}
	return r, nil
}

func (r *release) add(group, name string) {
	r.listed = append(r.listed, componentflags.Name{Group: group, Name: name})
}

func (r *release) run(component string, args ...string) (string, error) {
	out, err := exec.Command(filepath.Join(r.dir, component), args...).CombinedOutput()
	return string(out), err
}

// state returns the state of a name. A flag or a feature gate is absent only if the component rejects it.
func (r *release) state(name componentflags.Name) (componentflags.State, error) {
	switch {
	case slices.Contains(r.listed, name):
		return componentflags.Present, nil
	case name.Group == componentflags.AdmissionPlugins:
		return componentflags.Absent, nil
	case name.Group == componentflags.FeatureGates:
		return r.gateState(name.Name)
	}
	// The second flag keeps the component from starting.
	switch out, _ := r.run(name.Group, "--"+name.Name+"=", "--0-end"); {
	case strings.Contains(out, "unknown flag: --"+name.Name):
		return componentflags.Absent, nil
	case strings.Contains(out, "unknown flag: --0-end"), strings.Contains(out, "invalid argument"):
		return componentflags.Present, nil
	default:
		return 0, fmt.Errorf("unexpected output of %s %s for the flag %s: %s", name.Group, r.version, name.Name, out)
	}
}

// gateState probes only kube-apiserver, because the components share their feature gates.
func (r *release) gateState(name string) (componentflags.State, error) {
	for _, value := range []string{"false", "true"} {
		switch out, err := r.run(apiServer, "--feature-gates="+name+"="+value, "--version"); {
		case strings.Contains(out, "unrecognized feature gate"):
			return componentflags.Absent, nil
		case strings.Contains(out, "feature is locked to true"):
			return componentflags.LockedTrue, nil
		case strings.Contains(out, "feature is locked to false"):
			return componentflags.LockedFalse, nil
		case err != nil && !strings.Contains(out, "depends on"):
			return 0, fmt.Errorf("unexpected output of %s %s for the feature gate %s: %s", apiServer, r.version, name, out)
		}
	}
	return componentflags.Present, nil
}
