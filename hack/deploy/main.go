// Command deploy installs the checkout into the cluster of the current kubeconfig. Run it with "make deploy". For "make up", it
// only builds the files with which the plugin installs the checkout.
package main

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/pflag"

	"github.com/capk3s/capk3s/hack/release"
	"github.com/capk3s/capk3s/internal/existinghosts"
)

// version precedes the next release, so that clusterctl later offers that release as an upgrade.
const (
	devSuffix = "-dev"
	version   = release.NextVersion + devSuffix
)

type options struct {
	// directory receives the binaries, the provider repository and clusterctl's configuration.
	directory string

	// image has no tag. It is pushed if push is true, and otherwise loaded into the cluster's nodes.
	image string
	push  bool

	// clusterAPI is the version of Cluster API for a cluster that has none.
	clusterAPI string

	// infrastructure lists the infrastructure providers to install, as NAME or NAME:VERSION.
	infrastructure []string

	// replace allows replacing K3s providers that this command did not install.
	replace bool

	// onlyOnServers keeps the providers off the workers.
	onlyOnServers bool
}

func main() {
	var o options
	pflag.StringVar(&o.directory, "out", "", "The absolute path of the directory to write to.")
	pflag.StringVar(&o.image, "image", "", "The operator's image, without a tag.")
	pflag.BoolVar(&o.push, "push", false, "Push the image instead of loading it into the cluster.")
	pflag.StringVar(&o.clusterAPI, "cluster-api", "", "The version of Cluster API to install.")
	pflag.StringSliceVar(&o.infrastructure, "infrastructure", nil, "The infrastructure providers to install.")
	pflag.BoolVar(&o.replace, "replace", false, "Replace released K3s providers.")
	platforms := pflag.StringSlice("up", nil, "Only build what clusterctl k3s up needs, for these platforms of the hosts.")
	pflag.Parse()
	var err error
	if len(*platforms) > 0 {
		err = buildForUp(o.directory, *platforms)
	} else {
		err = deploy(context.Background(), o)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "deploy:", err)
		os.Exit(1)
	}
}

func deploy(ctx context.Context, o options) error {
	cluster, err := readTarget(ctx)
	if err != nil {
		return err
	}
	steps, err := cluster.clusterctlSteps(o)
	if err != nil {
		return err
	}
	digest, err := provideImage(cluster, o)
	if err != nil {
		return err
	}
	if err := command("make", "deploy-binaries").Run(); err != nil {
		return fmt.Errorf("building clusterctl and the plugins: %w", err)
	}
	existingHosts := slices.Contains(cluster.infrastructure(o), "k3s")
	var gates []string
	if existingHosts {
		gates = existinghosts.Gates
	}
	if err := writeRepository(o, digest, gates); err != nil {
		return fmt.Errorf("writing the provider repository: %w", err)
	}
	for _, step := range steps {
		// The context is explicit, because the user may have switched to a different one during the build.
		step = append(step, "--wait-providers", "--config="+o.configFile(), "--kubeconfig-context="+cluster.context)
		if err := command(filepath.Join(o.directory, "bin", "clusterctl"), step...).Run(); err != nil {
			return fmt.Errorf("running clusterctl %s: %w", step[0], err)
		}
	}
	if existingHosts {
		result, err := cluster.registerHooks(ctx)
		if err != nil {
			return err
		}
		fmt.Println(result)
	}
	fmt.Print(nextCommands(cluster, o))
	return nil
}

// command prints a command, and connects it to the terminal.
func command(name string, args ...string) *exec.Cmd {
	fmt.Println("==>", filepath.Base(name), strings.Join(args, " "))
	cmd := exec.Command(name, args...)
	cmd.Stdin, cmd.Stdout, cmd.Stderr = os.Stdin, os.Stdout, os.Stderr
	return cmd
}

// nextCommands returns the end of the output. Only the commands are indented.
func nextCommands(cluster *target, o options) string {
	text := fmt.Sprintf("\nDeployed %s to context %s. Add clusterctl and the plugins to your PATH:\n\n  export PATH=%s:\"$PATH\"\n\n",
		version, cluster.context, quote(filepath.Join(o.directory, "bin")))
	providers := cluster.infrastructure(o)
	if len(providers) == 0 {
		return text + "Then add an infrastructure provider from docs/templates.md, for example:\n\n  " + o.makeCommand() + " INFRASTRUCTURE=docker\n"
	}
	generate := func(flavor string) string {
		return "clusterctl generate cluster example --from " + quote(o.template(flavor))
	}
	if slices.Contains(providers, "docker") {
		return text + "Then create a cluster:\n\n  " + generate("docker") + " --kubernetes-version " + exampleK3s +
			" --worker-machine-count 1 > example.yaml\n  kubectl apply -f example.yaml\n"
	}
	if slices.Contains(providers, "k3s") {
		return text + "Then add your hosts, as docs/ssh.md describes:\n\n  clusterctl k3s hosts generate --help\n"
	}
	for _, provider := range providers {
		if _, err := os.Stat(o.template(provider)); err == nil {
			return text + "Then list the variables of a new cluster:\n\n  " + generate(provider) + " --list-variables\n"
		}
	}
	return text + "Then choose a template, as docs/templates.md describes:\n\n  ls " + quote(filepath.Dir(o.template(""))) + "\n"
}

// exampleK3s is the version of the manual's examples.
const exampleK3s = "v1.36.5+k3s1"

func (o options) makeCommand() string {
	if o.push {
		return "make deploy IMAGE=" + o.image
	}
	return "make deploy"
}

func quote(word string) string { return "'" + strings.ReplaceAll(word, "'", `'\''`) + "'" }
