package main

import (
	"context"
	_ "embed"
	"fmt"
	"os"
	"os/exec"
	"regexp"
	"strings"
)

//go:embed flags.md.tmpl
var flagsTemplate string

// manifests are the files whose container arguments contain the clusterctl variables.
var manifests = []string{"config/manager/deployment.yaml", "config/controlplane/kustomization.yaml"}

var (
	argument = regexp.MustCompile(`(?m)^ *(?:-|value:) "?(--[\w-]+)=(.*)$`)

	// variable matches ${NAME:=default}, and the feature gate that it sets, if any. A default that is a variable counts as empty.
	variable = regexp.MustCompile(`(?:(\w+)=)?\$\{(\w+):=([^$}]*)`)

	// valueList matches the description lines that list every feature gate and cipher suite. They are too long for the page.
	valueList = regexp.MustCompile(` Options are:$|^\w+=true\|false .*|^(Preferred|Insecure) values: .*`)
)

func flagsPage(ctx context.Context) (string, error) {
	// The manager exits with 1 after --help, so only the output shows whether it ran.
	help, err := exec.CommandContext(ctx, "go", "run", ".", "--help").CombinedOutput()
	flags := parseFlags(string(help))
	if len(flags) == 0 {
		return "", fmt.Errorf("the manager printed no flags for --help (%w): %s", err, help)
	}
	var list strings.Builder
	for _, f := range flags {
		// The alpha logging flags need a feature gate that the manager cannot enable.
		if strings.HasPrefix(f.usage[0], "[Alpha]") {
			continue
		}
		for i, line := range f.usage {
			f.usage[i] = valueList.ReplaceAllString(line, "")
		}
		f.usage = strings.Fields(strings.Join(f.usage, " "))
		list.WriteString(f.item())
	}
	variables, err := variableTable()
	return strings.NewReplacer("{{flags}}\n", list.String(), "{{variables}}\n", variables).Replace(flagsTemplate), err
}

func variableTable() (string, error) {
	var manifest []byte
	for _, path := range manifests {
		content, err := os.ReadFile(path)
		if err != nil {
			return "", err
		}
		manifest = append(manifest, content...)
	}
	rows := [][]string{{"Variable", "Default", "Sets"}}
	for _, arg := range argument.FindAllStringSubmatch(string(manifest), -1) {
		for _, v := range variable.FindAllStringSubmatch(arg[2], -1) {
			sets := code(arg[1])
			if v[1] != "" {
				sets = code(v[1]) + " in " + sets
			}
			rows = append(rows, []string{code(v[2]), code(v[3]), sets})
		}
	}
	if len(rows) == 1 {
		return "", fmt.Errorf("found no clusterctl variables in %s", manifests)
	}
	return table(rows), nil
}
