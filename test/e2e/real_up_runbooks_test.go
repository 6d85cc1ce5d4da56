//go:build e2e && docker

package e2e

import (
	"encoding/base64"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/crypto/ssh"
	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/existinghosts/hostscript"
	"github.com/capk3s/capk3s/test/sshserver"
)

const (
	// chartVariable names a directory with cert-manager's Helm chart.
	chartVariable = "CERT_MANAGER_CHART"

	authorizedKeysFile = "/home/admin/.ssh/authorized_keys"
	clusterIsReady     = "Cluster lab is ready"
	rolledOut          = "successfully rolled out"
)

// runbookCluster is a cluster from "up" whose user follows the manual.
type runbookCluster struct {
	*upCluster
	want clusterSpec

	// userKey is in the user's ~/.ssh, where "up" can read it.
	userKey sshserver.Key
}

// testUpRunbooks runs the manual's procedures for a cluster from "up". It begins and ends with one server and a virtual IP.
func (s *dockerSuite) testUpRunbooks(t *testing.T) {
	c := &runbookCluster{upCluster: s.prepareUp(t, 4), want: clusterSpec{Servers: 1, Version: s.previous}, userKey: sshserver.NewKey(t)}
	hosts := []string{"host-1", "host-2", "host-3", "host-4"}
	c.run(saveAs(".ssh/id_ed25519", c.userKey.PEM) + "chmod 600 .ssh/id_ed25519")
	for _, host := range hosts {
		c.authorizedKeys = c.runOn(host, "echo "+strings.TrimSpace(c.userKey.Line)+" >>"+authorizedKeysFile+"; cat "+authorizedKeysFile)
	}

	var server, spare, snapshot string
	c.stage(t, "two commands at once", func() { server, spare = c.createConcurrently() })
	c.stage(t, "retire a spare", func() {
		c.follow(steps(c.t, hostOperations, "Shrink the cluster")[2], "pi2 pi3", spare)
		c.assertLeft(spare)
	})
	c.attempt(t, "a different version", func() {
		assert.Contains(c.t, c.follow("clusterctl k3s up lab --servers "+server+" --version v1.36.9+k3s1"), "clusterctl k3s upgrade lab --version v1.36.9+k3s1")
		assert.Equal(c.t, c.want.Version, c.controlPlane().Spec.Version)
	})
	c.attempt(t, "use cert-manager", c.useCertManager)
	c.attempt(t, "adopt cert-manager", func() { c.adoptCertManager(server) })
	c.stage(t, "grow to three", func() {
		c.mark("kept")
		runs := c.k3sRunsOn(containerNamed(server))
		assert.Contains(c.t, c.follow(steps(c.t, hostOperations, "Grow from one host to three")[2], "pi2", spare), clusterIsReady)
		c.want.Servers = 3
		c.requireServers("pi1", "pi2", "pi3")
		assert.Equal(c.t, runs, c.k3sRunsOn(containerNamed(server)))
		snapshot = c.newestSnapshot()
		c.saveClusterKey("first-key")
	})
	c.attempt(t, "replace the SSH key", c.replaceSSHKey)
	c.stage(t, "retire a host", func() {
		assert.Contains(c.t, c.follow(strings.Join(steps(c.t, hostOperations, "Retire a host"), "")), rolledOut)
		c.requireServers("pi2", "pi3", "pi4")
		c.assertLeft("pi1")
	})
	c.stage(t, "replace a dead host", func() {
		c.docker("kill", "host-2")
		assert.Contains(c.t, c.follow(strings.Join(steps(c.t, hostOperations, "Replace a dead host"), ""), "pi1", "pi2", "pi4", "pi1"), rolledOut)
		c.requireServers("pi1", "pi3", "pi4")
		assert.Regexp(c.t, "Warning.*pi2", c.follow("clusterctl k3s up lab"))
	})
	c.attempt(t, "the dead host returns with a new address", c.readmitDeadHost)
	c.stage(t, "change an address", c.changeAddress)
	c.stage(t, "replace a reinstalled host", c.replaceReinstalledHost)
	c.stage(t, "roll back to a snapshot with different hosts and a revoked key", func() { c.rollBack(snapshot) })
	c.stage(t, "up does not undo a scale-down", func() {
		assert.Contains(c.t, c.follow(strings.Join(steps(c.t, hostOperations, "Shrink the cluster")[:2], ""), "pi2", "pi4"), rolledOut)
		c.want.Servers = 1
		c.requireServers("pi1")
		assert.Contains(c.t, c.follow("clusterctl k3s up lab --servers pi1,pi3,pi4"), clusterIsReady)
		assert.EqualValues(c.t, 1, *c.controlPlane().Spec.Replicas)
	})
	c.attempt(t, "reboot the only server", func() { c.rebootHost("pi1") })
	c.attempt(t, "replace the client CA", func() { c.replaceClientCA("pi1") })
	c.stage(t, "down with an unreachable host", func() {
		c.runOn("host-4", "systemctl stop ssh")
		// The second command can no longer read the hosts from the cluster.
		for range 2 {
			output := c.follow("if clusterctl k3s down lab --yes; then exit 1; fi")
			assert.Regexp(c.t, "not completely removed.*pi4", output)
			assert.NotContains(c.t, output, "rm -f")
		}
		c.assertLeft("pi1", "pi3")
		c.runOn("host-4", "systemctl start ssh")
		assert.Contains(c.t, c.follow("clusterctl k3s down lab --yes"), "rm -f")
		c.assertLeft("pi1", "pi2", "pi3", "pi4")
	})
	requireNoRequestForbidden(t, s.engine)
}

// attempt runs a scenario whose failure does not end the test. It reports whether the scenario ran to its end.
func (c *runbookCluster) attempt(t *testing.T, name string, run func()) (finished bool) {
	t.Helper()
	t.Run(name, func(t *testing.T) {
		c.t = t
		run()
		finished = true
	})
	c.t = t
	return finished
}

// stage runs a scenario that the later ones need. A failed assertion does not end the test, but a failed requirement does.
func (c *runbookCluster) stage(t *testing.T, name string, run func()) {
	t.Helper()
	if !c.attempt(t, name, run) {
		t.FailNow()
	}
}

func steps(t testing.TB, page, heading string) []string {
	t.Helper()
	return readSection(t, page, heading).sh
}

func containerNamed(host string) string { return "host-" + strings.TrimPrefix(host, "pi") }

// follow runs commands of the manual with the kubeconfig that "up" has written, after replacing pairs of texts.
func (c *runbookCluster) follow(commands string, replacements ...string) string {
	c.t.Helper()
	commands = withPassphrase(strings.NewReplacer(append(replacements, "my-cluster", c.name)...).Replace(commands))
	output := c.user.Run(c.t.(*testing.T), fmt.Sprintf("export KUBECONFIG=$PWD/lab.kubeconfig NAMESPACE=%s; timeout %.0f sh -ec %s",
		c.namespace, patience.Seconds(), hostscript.Words(commands)))
	c.t.Logf("%s\n%s", commands, output)
	return output
}

// requireServers waits for a healthy cluster, whose Nodes must be on exactly these hosts.
func (c *runbookCluster) requireServers(hosts ...string) {
	c.t.Helper()
	c.reconnect()
	c.awaitSpec(c.want)
	labels := c.run(`kubectl get nodes --output=jsonpath='{..labels.infrastructure\.cluster\.x-k8s\.io/k3s-host}'`)
	require.ElementsMatch(c.t, hosts, strings.Fields(labels))
	assert.Empty(c.t, c.secretsWithUserKey())
}

// assertLeft checks that hosts have no file of the cluster, such as the providers' image, and only the user's SSH keys.
func (c *runbookCluster) assertLeft(hosts ...string) {
	c.t.Helper()
	for _, host := range hosts {
		c.requirePristine(containerNamed(host))
		assert.Equal(c.t, c.authorizedKeys, c.runOn(containerNamed(host), "cat "+authorizedKeysFile), host)
	}
}

// secretsWithUserKey also searches the annotation in which "kubectl apply" keeps a copy.
func (c *runbookCluster) secretsWithUserKey() (names []string) {
	c.t.Helper()
	user, err := ssh.ParsePrivateKey([]byte(c.userKey.PEM))
	require.NoError(c.t, err)
	secrets := &corev1.SecretList{}
	require.NoError(c.t, c.at.Client.List(c.t.Context(), secrets))
	for _, secret := range secrets.Items {
		applied := secret.Annotations[corev1.LastAppliedConfigAnnotation]
		secretLine := strings.Split(c.userKey.PEM, "\n")[3]
		found := strings.Contains(applied, secretLine) || strings.Contains(applied, base64.StdEncoding.EncodeToString([]byte(c.userKey.PEM)))
		for _, value := range secret.Data {
			if key, err := ssh.ParsePrivateKey(value); err == nil && ssh.FingerprintSHA256(key.PublicKey()) == ssh.FingerprintSHA256(user.PublicKey()) {
				found = true
			}
		}
		if found {
			names = append(names, secret.Name)
		}
	}
	return names
}

func (c *runbookCluster) newestSnapshot() string {
	c.t.Helper()
	return strings.TrimSpace(c.run("ls lab-*.snapshot.age | tail -n 1"))
}

func (c *runbookCluster) saveClusterKey(file string) {
	c.t.Helper()
	c.run(fmt.Sprintf(`umask 077; kubectl get secret lab-ssh-key --namespace %s --template='{{index .data %q | base64decode}}' >%s`,
		c.namespace, infrav1.PrivateKeyKey, file))
}

// assertLogin checks with OpenSSH whether hosts accept the key in a file.
func (c *runbookCluster) assertLogin(key string, accepted bool, hosts ...string) {
	c.t.Helper()
	want := "Permission denied (publickey"
	if accepted {
		want = "logged in"
	}
	for _, host := range hosts {
		assert.Contains(c.t, c.run("ssh -n -F .ssh/config -o UserKnownHostsFile=.ssh/known_hosts -o IdentitiesOnly=yes -o BatchMode=yes -i "+key+" "+host+
			" echo logged in || true"), want, "%s on %s", key, host)
	}
}

// trust replaces the key of an address in the user's known_hosts.
func (c *runbookCluster) trust(address string) {
	c.t.Helper()
	key := c.runOn("gateway", "ssh-keyscan -t ed25519 "+address+" 2>/dev/null")
	c.run("ssh-keygen -f .ssh/known_hosts -R " + address + "; echo " + key + " >>.ssh/known_hosts")
}

// readdress changes the address on a host, and in the user's SSH configuration.
func (c *runbookCluster) readdress(host, from, to string) {
	c.t.Helper()
	c.runOn(containerNamed(host), "ip address del "+from+"/24 dev eth0; ip address add "+to+"/24 dev eth0; ip route replace default via 192.0.2.2")
	c.run("sed -i s/" + from + "/" + to + "/ .ssh/config")
	c.trust(to)
}

// createConcurrently runs "up" in two directories, with the hosts in a different order, and again in the directory that proceeds. Each
// has its own cache, as on two computers, so only the hosts keep them apart. The cluster's files end in the user's directory.
func (c *runbookCluster) createConcurrently() (server, spare string) {
	const up = "clusterctl k3s up lab --filename lab.yaml --servers "
	c.writeManifest("clusterctl k3s up lab --endpoint 192.0.2.10 --servers pi1,pi2", "", "")
	c.follow(`for hosts in pi1,pi2 pi2,pi1; do
  mkdir -p race/$hosts; cp passphrase lab.yaml race/$hosts
  (cd race/$hosts; export XDG_CACHE_HOME=$PWD/cache; status=0; ` + up + `$hosts || status=$?; echo $status >status) >race/$hosts/log 2>&1 &
done
until grep -q 'Installing K3s' race/*/log || [ "$(cat race/*/status 2>/dev/null | wc -l)" = 2 ]; do sleep 0.2; done`)
	started := strings.Fields(c.run("cd race; grep -l 'Installing K3s' */log | cut -d / -f 1"))
	require.Len(c.t, started, 1, c.run("tail -n 50 race/*/log"))
	server, spare, _ = strings.Cut(started[0], ",")
	winner, loser := "race/"+server+","+spare, "race/"+spare+","+server

	assert.Contains(c.t, c.follow("cd "+winner+"; if "+up+started[0]+"; then exit 1; fi"), "a different command is using the files")
	c.follow(`until [ "$(cat race/*/status 2>/dev/null | wc -l)" = 2 ]; do sleep 1; done; tail -n 100 race/*/log`)
	require.Equal(c.t, "0\n", c.run("cat "+winner+"/status"))
	assert.NotEqual(c.t, "0\n", c.run("cat "+loser+"/status"))
	assert.Equal(c.t, "3\n", c.run("ls race/*/lab-*.age | wc -l"), "the first keys, a backup and its snapshot")

	// The spare has no claim, and still belongs to the cluster.
	assert.Contains(c.t, c.follow("mkdir race/other; cp passphrase race/other; cd race/other\n"+
		"if clusterctl k3s up other --passphrase-file=passphrase --servers "+spare+"; then exit 1; fi"), "belongs to a different cluster, named lab")
	for _, host := range []string{server, spare} {
		assert.Equal(c.t, "1", c.runOn(containerNamed(host), "grep -c capk3s: "+authorizedKeysFile), host)
	}
	assert.Empty(c.t, c.runOn(containerNamed(spare), "ls /var/lib/rancher/k3s 2>/dev/null || true; ip -o address show to 192.0.2.10"))

	c.run("mv " + winner + "/lab* .")
	c.attach()
	c.requireServers(server)
	return server, spare
}

func (c *runbookCluster) useCertManager() {
	doc := readSection(c.t, "cert-manager.md", "Use cert-manager")
	assert.Contains(c.t, c.follow(saveAs("certificate.yaml", doc.yaml[0])+doc.sh[0]), "condition met")
}

// adoptCertManager hands cert-manager to Helm. Neither "up" nor an upgrade of the providers may change it afterwards.
func (c *runbookCluster) adoptCertManager(server string) {
	chart := os.Getenv(chartVariable)
	if _, err := exec.LookPath("helm"); err != nil || chart == "" {
		lacksInput(c.t, "helm is not in PATH, or "+chartVariable+" is not set")
	}
	const deployments = "kubectl get deployments --namespace cert-manager --output=jsonpath='{..uid} {..generation}'"
	commands := strings.Join(steps(c.t, "cert-manager.md", "Adopt cert-manager with Helm"), "")
	assert.Contains(c.t, c.follow(commands, "oci://quay.io/jetstack/charts/cert-manager", chart), "STATUS: deployed")
	const getSelectors = `kubectl get deployments --namespace cert-manager --output=jsonpath='{..nodeSelector.node-role\.kubernetes\.io/control-plane}'`
	assert.Equal(c.t, "true true true", c.run(getSelectors))

	before := c.run(deployments)
	c.run(`echo 'func init() { _ = os.Getenv("NEWER") }' >>main.go; make up`)
	assert.Contains(c.t, c.follow("clusterctl k3s up lab --servers "+server), "Upgrading the K3s providers")
	assert.Equal(c.t, before, c.run(deployments))
	assert.Empty(c.t, c.run("kubectl get $(kubectl api-resources --verbs=list --output=name | paste -sd ,) --all-namespaces --output=name "+
		"--selector=clusterctl.cluster.x-k8s.io/core=cert-manager 2>/dev/null"))
	c.follow("kubectl delete secret shop-tls; kubectl wait --for=create secret/shop-tls --timeout=5m")
}

func (c *runbookCluster) rebootHost(host string) {
	doc, machines := steps(c.t, hostOperations, "Reboot a host"), c.machineUIDs()
	c.follow(doc[0]+"echo MACHINE=$MACHINE NODE=$NODE >variables", "pi1", host)
	c.reboot(containerNamed(host))
	assert.Contains(c.t, c.follow(". ./variables\n"+doc[1]), "condition met")
	c.requireServers(host)
	assert.Equal(c.t, machines, c.machineUIDs())
}

func (c *runbookCluster) replaceClientCA(server string) {
	common, own := steps(c.t, leaksPage, "Replace the client CA"), steps(c.t, leaksPage, "Replace the client CA of a cluster from up")
	const login = "ssh -F .ssh/config -o UserKnownHostsFile=.ssh/known_hosts "
	c.run("cp lab.kubeconfig leaked.kubeconfig")
	c.follow(strings.Join(common[:3], ""), "ssh SERVER", login+server)
	c.runOn(containerNamed(server), common[3])
	assert.Contains(c.t, c.follow(own[0]+strings.Join(common[4:], "")+own[1], "ssh SERVER", login+server), "enough to recover it")
	c.attach()
	c.requireServers(server)
	assert.Contains(c.t, c.run("kubectl --kubeconfig leaked.kubeconfig get nodes || true"), "You must be logged in")
}

// replaceSSHKey begins with a host whose Secret has the user's own key, as after an earlier version of the manual.
func (c *runbookCluster) replaceSSHKey() {
	hosts := []string{"pi1", "pi2", "pi3"}
	c.follow("clusterctl k3s hosts generate --namespace $NAMESPACE --pool lab-servers --ssh-key .ssh/id_ed25519 pi3 | kubectl apply -f -")
	require.NotEmpty(c.t, c.secretsWithUserKey())
	c.assertLogin("first-key", true, hosts...)

	output := c.follow(strings.Join(steps(c.t, leaksPage, "In a cluster from up"), ""))
	assert.Contains(c.t, output, clusterIsReady)
	assert.NotContains(c.t, output, "Warning")
	c.follow("clusterctl k3s up lab --servers pi1,pi2,pi3")
	c.saveClusterKey("second-key")
	c.assertLogin("first-key", false, hosts...)
	c.assertLogin("second-key", true, hosts...)
	c.assertLogin(".ssh/id_ed25519", true, hosts...)
	assert.Empty(c.t, c.secretsWithUserKey())
}

// readmitDeadHost adds pi2 again, which still has its previous data, and then retires it.
func (c *runbookCluster) readmitDeadHost() {
	const up = "clusterctl k3s up lab --servers pi2"
	c.reboot("host-2")
	c.runOn("host-2", "until systemctl is-active ssh; do sleep 0.2; done")
	c.readdress("pi2", "192.0.2.12", "192.0.2.18")
	assert.Contains(c.t, c.follow("if "+up+"; then exit 1; fi"), "#free-a-host")
	c.runOn("host-2", steps(c.t, "ssh.md", "Free a host")[0])
	assert.Contains(c.t, c.follow(up), clusterIsReady)
	assert.Equal(c.t, infrav1.HostAvailable, getNamed(c.cluster, "pi2", &infrav1.KThreesSSHHost{}).Status.State)

	c.follow(steps(c.t, hostOperations, "Shrink the cluster")[2], "pi2 pi3", "pi2")
	c.assertLeft("pi2")
	assert.NotContains(c.t, c.follow("clusterctl k3s up lab"), "Warning")
}

func (c *runbookCluster) changeAddress() {
	doc := steps(c.t, hostOperations, "Change the address of a host")
	c.follow(doc[0], "pi1", "pi3")
	c.readdress("pi3", "192.0.2.13", "192.0.2.19")
	assert.Contains(c.t, c.follow(doc[1]+doc[2], "pi1", "pi3"), rolledOut)
	c.requireServers("pi1", "pi3", "pi4")
	machine := getNamed(c.cluster, getNamed(c.cluster, "pi3", &infrav1.KThreesSSHHost{}).Status.Machine, &clusterv1.Machine{})
	assert.Contains(c.t, machine.Status.Addresses, clusterv1.MachineAddress{Type: clusterv1.MachineInternalIP, Address: "192.0.2.19"})
}

func (c *runbookCluster) replaceReinstalledHost() {
	c.runOn("host-4", "sh /var/lib/cluster-api-k3s/cleanup.sh --force; rm -r /var/lib/cluster-api-k3s-up; sed -i /capk3s:/d "+authorizedKeysFile+
		"; rm /etc/ssh/ssh_host_*; ssh-keygen -A; systemctl restart ssh")
	c.trust("192.0.2.14")
	assert.Contains(c.t, c.follow(strings.Join(steps(c.t, hostOperations, "Replace a reinstalled host"), ""), "pi1", "pi4"), rolledOut)
	c.requireServers("pi1", "pi3", "pi4")
}

func (c *runbookCluster) rollBack(snapshot string) {
	doc, hosts := steps(c.t, "restore.md", "Roll back a cluster from up"), []string{"pi1", "pi3", "pi4"}
	token := c.tokenSecret().Data["value"]
	c.mark("lost")
	c.saveClusterKey("last-key")
	assert.Contains(c.t, c.follow(doc[0]), "enough to recover it")
	for _, host := range hosts {
		c.runOn(containerNamed(host), doc[1])
	}
	output := c.follow(doc[2], "pi1,pi2,pi3", strings.Join(hosts, ","), "lab-TIME.snapshot.age", snapshot)
	assert.Contains(c.t, output, clusterIsReady)
	assert.NotContains(c.t, output, "host pi3 leaves", "it only has a new address")
	c.requireRecovered(c.want, token)
	c.requireServers(hosts...)
	c.assertLogin("first-key", false, hosts...)
	c.assertLogin("last-key", false, hosts...)
	c.assertLeft("pi2")
}
