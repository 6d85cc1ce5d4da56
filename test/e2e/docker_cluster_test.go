//go:build e2e && docker

package e2e

import (
	"context"
	"fmt"
	"net/url"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/capk3s/capk3s/test/environment"
	"github.com/capk3s/capk3s/test/quickstart"
)

// dockerCluster is a cluster whose machines are containers. Each container has the name of its Machine.
type dockerCluster struct {
	*cluster
	engine *environment.Engine
	// user is nil unless the cluster comes from prepare.
	user *quickstart.User
	// vm is nil unless host 1 is a virtual machine. Only runOn supports it.
	vm *environment.VM
	// variables are shell assignments with which applyTemplate runs clusterctl.
	variables string
}

// prepare creates the namespace of a cluster. The cluster is deleted when the test ends.
func (s *dockerSuite) prepare(t *testing.T, name string) *dockerCluster {
	t.Helper()
	c := &dockerCluster{engine: s.engine, user: s.user, cluster: &cluster{
		t: t, at: s.user.At, namespace: "e2e-" + name, name: name, version: s.current,
		controlPlaneName: name + "-control-plane", workersName: name + "-md-0",
	}}
	c.create(t.Context(), &corev1.Namespace{Name: c.namespace})
	c.removeAfter(t)
	return c
}

// edit is a change to all objects of one kind in a template. The spec is YAML, which is merged into theirs.
type edit struct{ kind, spec string }

// applyTemplate generates the cluster from a released template, and applies it with the given edits.
func (c *dockerCluster) applyTemplate(flavor string, want clusterSpec, edits ...edit) {
	c.t.Helper()
	kustomization := "resources: [cluster.yaml]\npatches:\n"
	for _, e := range edits {
		kustomization += fmt.Sprintf("- {target: {kind: %s}, patch: %q}\n", e.kind, "{kind: Any, metadata: {name: any}, spec: "+e.spec+"}")
	}
	const script = `curl -fsSLo template.yaml %s/cluster-template-%s.yaml
MANAGEMENT_NODE_IP=%s %s clusterctl generate cluster %s --target-namespace %s --from template.yaml \
  --kubernetes-version %s --control-plane-machine-count %d --worker-machine-count %d >cluster.yaml
cat >kustomization.yaml <<'END'
%sEND
kubectl apply -k .`
	c.user.Run(c.t.(*testing.T), fmt.Sprintf(script, quickstart.Downloads, flavor, c.managementNode(), c.variables, c.name, c.namespace,
		want.Version, want.Servers, want.Workers, kustomization))
}

// managementNode returns the address at which workers reach the node ports of the management cluster.
func (c *dockerCluster) managementNode() string {
	c.t.Helper()
	server, err := url.Parse(c.at.Config.Host)
	require.NoError(c.t, err)
	return server.Hostname()
}

// scenario runs a subtest on the cluster. A failure ends the parent test, because later scenarios need a healthy cluster.
func (c *dockerCluster) scenario(t *testing.T, name string, run func()) {
	t.Helper()
	passed := t.Run(name, func(t *testing.T) {
		c.t = t
		run()
	})
	c.t = t
	if !passed {
		t.FailNow()
	}
}

// docker runs the docker client, which must succeed.
func (c *dockerCluster) docker(args ...string) string {
	c.t.Helper()
	out, err := c.engine.Docker(context.Background(), args...)
	require.NoError(c.t, err)
	return out
}

// runOn runs commands of the docs as root in a container, and returns their output.
func (c *dockerCluster) runOn(container, commands string) string {
	c.t.Helper()
	if c.vm != nil && container == environment.VMName {
		ctx, cancel := context.WithTimeout(context.Background(), patience)
		defer cancel()
		printed, err := c.vm.Run(ctx, commands)
		require.NoError(c.t, err)
		return printed
	}
	return c.docker("exec", container, "timeout", fmt.Sprint(patience.Seconds()), "sh", "-ec", strings.ReplaceAll(commands, "sudo ", ""))
}

// runAsUser runs commands of the docs in the cluster's namespace, after replacing pairs of texts, and "my-cluster" with its name. It
// returns their output.
func (c *dockerCluster) runAsUser(commands string, replacements ...string) string {
	c.t.Helper()
	return c.user.Run(c.t.(*testing.T), "cp $KUBECONFIG namespaced; export KUBECONFIG=$PWD/namespaced; "+
		"kubectl config set-context --current --namespace="+c.namespace+"\n"+
		strings.NewReplacer(append(replacements, "my-cluster", c.name)...).Replace(commands))
}

// followPage runs the command blocks in a section of the docs as one script, and returns its output. The container stands for the host
// in a block that begins with "# on a", and in "ssh SERVER". A block that begins with "# on each server" runs on one server after the other.
func (c *dockerCluster) followPage(page, heading, container string, replacements ...string) string {
	c.t.Helper()
	quote := func(text string) string { return "'" + strings.ReplaceAll(text, "'", `'\''`) + "'" }
	script := `ssh() { shift; docker exec --interactive ` + container + ` sh -ec "$*"; }` + "\n"
	for _, block := range readSection(c.t, page, heading).sh {
		switch block = strings.TrimSpace(strings.ReplaceAll(block, "sudo ", "")); {
		case strings.HasPrefix(block, "# on a"):
			script += "docker exec " + container + " sh -ec " + quote(block) + "\n"
		case strings.HasPrefix(block, "# on each server"):
			for _, server := range c.servers() {
				script += "docker exec " + c.containerOf(&server) + " sh -ec " + quote(block) + "\n"
			}
		default:
			script += block + "\n"
		}
	}
	output := c.runAsUser(fmt.Sprint("timeout ", patience.Seconds(), " sh -ec ", quote(script)), append(replacements, "my-cluster-md-0-abcde", container)...)
	c.t.Logf("%s, %s:\n%s", page, heading, output)
	return output
}

// containers lists the names of the cluster's containers, including its load balancer.
func (c *dockerCluster) containers() []string {
	c.t.Helper()
	return strings.Fields(c.docker("ps", "--all", "--filter=label=io.x-k8s.kind.cluster="+c.name, "--format={{.Names}}"))
}

func serviceOf(machine *clusterv1.Machine) string {
	if isServer(machine) {
		return "k3s"
	}
	return "k3s-agent"
}

// k3sRuns returns the state of the K3s service on each Machine, with the ID that systemd assigns at each start.
func (c *dockerCluster) k3sRuns() map[string]string {
	c.t.Helper()
	runs := map[string]string{}
	for _, machine := range c.machines() {
		runs[machine.Name] = c.docker("exec", c.containerOf(&machine), "systemctl", "show", "--property=ActiveState,InvocationID", serviceOf(&machine))
	}
	return runs
}

// awaitK3sActive waits until K3s has started on every Machine. After a short outage, a Node is still ready from before it.
func (c *dockerCluster) awaitK3sActive() {
	c.t.Helper()
	c.eventually("an active K3s on every Machine", func(context.Context) error {
		for name, run := range c.k3sRuns() {
			if !strings.Contains(run, "ActiveState=active") {
				return fmt.Errorf("the service on %s has %q", name, run)
			}
		}
		return nil
	})
}

// requireConsistent checks the Secrets, etcd's members, and that only the Machines and the load balancer have containers or hosts.
func (c *dockerCluster) requireConsistent(kept map[string]map[string][]byte) {
	c.t.Helper()
	c.eventually("the same Secrets", func(ctx context.Context) error { return c.checkSecrets(ctx, kept) })
	if !c.external {
		c.eventually("an etcd member for each server", c.checkMembers)
	}
	want := []string{c.name + "-lb"}
	for _, machine := range c.machines() {
		want = append(want, machine.Name)
		journal, err := os.ReadFile(c.engine.MachineLog(c.containerOf(&machine)))
		require.NoError(c.t, err)
		assert.True(c.t, strings.Contains(string(journal), " k3s["), "the secret scan must see the log of K3s on %s", machine.Name)
	}
	if !c.existingHosts {
		require.ElementsMatch(c.t, want, c.containers())
		return
	}
	claims, err := c.at.Kubectl(c.t.Context(), "get", "kthreessshhosts", "--namespace="+c.namespace, "--output=jsonpath={.items[*].status.machine}")
	require.NoError(c.t, err)
	require.ElementsMatch(c.t, want[1:], strings.Fields(claims))
}

// removeAfter deletes the cluster when the test ends, also after a failure. The cluster must leave no container.
func (c *dockerCluster) removeAfter(t *testing.T) {
	t.Cleanup(func() {
		c.remove()
		assert.Empty(t, c.containers())
	})
	c.dumpOnFailure(t)
}

// dumpOnFailure logs the cluster's objects and the end of each container's log if the test fails.
func (c *dockerCluster) dumpOnFailure(t *testing.T) {
	t.Cleanup(func() {
		if c.t = t; !t.Failed() {
			return
		}
		conditions, err := c.at.Kubectl(context.Background(), "describe", "devmachines", "--namespace", c.namespace)
		t.Logf("%s\n%v", conditions, err)
		for _, container := range c.containers() {
			log, err := os.ReadFile(c.engine.MachineLog(container))
			t.Logf("end of the log of %s:\n%s\n%v", container, log[max(0, len(log)-2000):], err)
		}
	})
}
