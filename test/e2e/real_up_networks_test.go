//go:build e2e && docker

package e2e

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/hack/checkout"
	"github.com/capk3s/capk3s/test/environment"
	"github.com/capk3s/capk3s/test/sandbox/cri"
)

// firewallAdvice matches a host's number, and the commands that "up" prints for its firewall.
var firewallAdvice = regexp.MustCompile(`(?m)host pi(\d): .*run on that host: (.*)$`)

// followFirewallAdvice runs those commands, and returns the numbers of their hosts.
func (c *upCluster) followFirewallAdvice(output string) (hosts []string) {
	c.t.Helper()
	for _, match := range firewallAdvice.FindAllStringSubmatch(output, -1) {
		c.runOn("host-"+match[1], match[2])
		hosts = append(hosts, match[1])
	}
	return hosts
}

// hideBehindGateway gives the hosts a private network, which the user reaches only through the gateway's sshd.
func (c *upCluster) hideBehindGateway(hosts int) {
	c.t.Helper()
	const plug = "sysctl net.ipv4.conf.all.arp_ignore=1; ip link add eth9 link %s up type macvlan mode bridge; ip address add 10.9.0.%d/24 dev eth9"
	c.runOn("gateway", fmt.Sprintf(plug, "eth1", 2))
	c.docker("exec", "gateway", "sh", "-ec", `mkdir -p /home/admin/.ssh; echo "$0" >/home/admin/.ssh/authorized_keys`, c.authorizedKeys)
	config := "Host *\nUser admin\nHost gateway\nHostName 192.0.2.2\n"
	for n := 1; n <= hosts; n++ {
		c.runOn(fmt.Sprint("host-", n), fmt.Sprintf(plug, "eth0", 10+n))
		config += fmt.Sprintf("Host pi%d\nHostName 10.9.0.1%[1]d\nProxyJump gateway\n", n)
	}
	c.runOn("gateway", "iptables -I FORWARD -i eth0 -p tcp --syn -j DROP")
	knownHosts := c.runOn("gateway", fmt.Sprintf("ssh-keyscan -t ed25519 192.0.2.2 $(seq -f 10.9.0.1%%g %d) 2>/dev/null", hosts))
	c.run(saveAs(".ssh/config", config) + saveAs(".ssh/known_hosts", knownHosts+"\n") +
		// ssh ignores the variable HOME.
		`printf 'Host *\nUserKnownHostsFile %s\n' "$PWD/.ssh/known_hosts" >>.ssh/config`)
}

// startLoadBalancer runs the manual's HAProxy on the gateway, and a DNS server with its name for the hosts and their Pods.
func (c *upCluster) startLoadBalancer(hosts int) {
	c.t.Helper()
	page, err := os.ReadFile(filepath.Join(checkout.Root(), "docs", "up-networks.md"))
	require.NoError(c.t, err)
	config := regexp.MustCompile("(?s)```haproxy\n(.+?) *```").FindStringSubmatch(string(page))[1]
	c.docker("cp", filepath.Join(os.Getenv(environment.CoreDNSVariable), "coredns"), "gateway:/usr/local/bin/")
	c.runOn("gateway", saveAs("/etc/k3s.cfg", config)+saveAs("/etc/Corefile", ". {\nbind 192.0.2.2\nhosts /dev/null {\n192.0.2.2 api.lab.example\n}\n}\n")+
		"haproxy -D -f /etc/k3s.cfg; systemd-run coredns -conf /etc/Corefile")
	for n := 1; n <= hosts; n++ {
		c.runOn(fmt.Sprint("host-", n), `echo nameserver 192.0.2.2 | tee /etc/resolv.conf >/opt/host/resolv.conf
until getent hosts api.lab.example; do sleep 0.2; done`)
	}
}

// testUpBehindJumpHostAndFirewalls follows docs/up-networks.md on hosts as a cloud has them.
func (s *dockerSuite) testUpBehindJumpHostAndFirewalls(t *testing.T) {
	requireInputs(t, environment.CoreDNSVariable)
	c := s.prepareUp(t, 4)
	c.hideBehindGateway(4)
	const hosts = "clusterctl k3s up lab --servers pi1,pi2,pi3"
	up := strings.TrimSuffix(strings.TrimSpace(readSection(t, "up-networks.md", "Use a load balancer").sh[0]), " --workers pi4")
	onServer := func(arguments string) string { return c.runOn("host-1", "k3s kubectl "+arguments) }
	c.scenario(t, "unusable endpoints", func() {
		for endpoint, cause := range map[string]string{
			"192.0.2.2": "is in use", "198.51.100.10": "is outside its subnets", "192.0.2.12": "is the address of host pi2", "api.lab.example": "cannot resolve",
		} {
			c.writeManifest(hosts+" --endpoint "+endpoint, "", "")
			assert.Contains(c.t, c.run("! "+hosts+" -f lab.yaml"), cause)
		}
	})
	c.scenario(t, "firewalls", func() {
		c.startLoadBalancer(4)
		for _, host := range []string{"host-1", "host-4"} {
			c.runOn(host, "ufw allow 22/tcp; ufw --force enable")
		}
		c.runOn("host-2", "systemctl start firewalld; firewall-cmd --state")
		c.writeManifest(up, "", "")
		refusal := c.run("! " + hosts + " -f lab.yaml")
		assert.Contains(c.t, refusal, "of 10.9.0.11 is filtered (no response) for pi2, pi3")
		assert.Contains(c.t, refusal, "of 10.9.0.12 is filtered (rejected, or no route) for pi1, pi3")
		assert.Equal(c.t, c.authorizedKeys, c.runOn("host-1", "cat /home/admin/.ssh/authorized_keys"))
		assert.Equal(c.t, []string{"1", "2"}, c.followFirewallAdvice(refusal))
	})
	c.scenario(t, "creation", func() {
		output := c.run(hosts + " -f lab.yaml")
		assert.NotContains(c.t, output, "firewall")
		assert.Equal(c.t, "10.9.0.11 10.9.0.12 10.9.0.13", onServer(`get nodes --output='jsonpath={..addresses[?(@.type=="InternalIP")].address}'`))
		assert.Equal(c.t, "10.9.0.11 10.9.0.12 10.9.0.13", onServer(`get nodes --output='jsonpath={..annotations.flannel\.alpha\.coreos\.com/public-ip}'`))

		advice := regexp.MustCompile(`keep this command running: (.*)\nNext, run: (.*)`).FindStringSubmatch(output)
		require.NotNil(c.t, advice, output)
		assert.Contains(c.t, c.run(strings.Replace(advice[1], "ssh ", "ssh -F .ssh/config ", 1)+" </dev/null >tunnel.log 2>&1 &\ntrap \"kill $!\" EXIT\n"+
			"until "+advice[2]+"; do kill -0 $! || { cat tunnel.log; exit 1; }; sleep 0.5; done"), "control-plane")
	})
	c.scenario(t, "a later worker", func() {
		const add = "clusterctl k3s up lab --workers pi4"
		assert.ElementsMatch(c.t, []string{"1", "2", "4"}, c.followFirewallAdvice(c.run(add+" --dry-run")))
		assert.Contains(c.t, c.run(add), "pi4: K3s will use 10.9.0.14 on eth9, to reach pi1 at 10.9.0.11")
		// The name resolves only through a server's CoreDNS, so this needs VXLAN and Services through both firewalls.
		node := onServer("get nodes --selector=infrastructure.cluster.x-k8s.io/k3s-host=pi4 --output=jsonpath={..metadata.name}")
		onServer(`run lookup --restart=Never --image=` + cri.PauseImage + ` --overrides='{"spec":{"nodeName":"` + node + `"}}' --command -- ` +
			`sh -c 'until nslookup -type=a api.lab.example.; do sleep 1; done'`)
		onServer("wait pod/lookup --for=jsonpath={.status.phase}=Succeeded --timeout=3m")
		assert.Contains(c.t, onServer("logs lookup"), "192.0.2.2")
	})
	c.scenario(t, "a backup, and down", func() {
		assert.Contains(c.t, c.run("clusterctl k3s up lab"), ".snapshot.age")
		assert.Contains(c.t, c.run("echo y | clusterctl k3s down lab"), "Removed cluster lab")
	})
}

// ownCNI routes the range 10.42.N.0/24 to the host 192.0.2.N, and configures the reference plugins for it.
const ownCNI = `apiVersion: apps/v1
kind: DaemonSet
metadata: {name: cni, namespace: kube-system}
spec:
  selector: {matchLabels: {app: cni}}
  template:
    metadata: {labels: {app: cni}}
    spec:
      hostNetwork: true
      tolerations: [{operator: Exists}]
      volumes: [{name: host, hostPath: {path: /}}]
      containers:
      - name: cni
        image: ` + cri.PauseImage + `
        securityContext: {privileged: true}
        env: [{name: ADDRESS, valueFrom: {fieldRef: {fieldPath: status.hostIP}}}]
        volumeMounts: [{name: host, mountPath: /host}]
        command:
        - sh
        - -ec
        - |
          own=${ADDRESS##*.}
          for other in 11 12; do [ $other = $own ] || ip route replace 10.42.$other.0/24 via 192.0.2.$other; done
          mkdir -p /host/opt/cni/bin /host/etc/cni/net.d
          for plugin in bridge host-local loopback; do ln -sf /var/lib/rancher/k3s/data/cni/$plugin /host/opt/cni/bin/; done
          echo '{"cniVersion": "1.0.0", "name": "own", "type": "bridge", "isDefaultGateway": true, "ipMasq": true,
            "ipam": {"type": "host-local", "subnet": "10.42.'$own'.0/24"}}' >/host/etc/cni/net.d/10-own.conf
          exec sleep inf
`

// patchManifest applies a JSON patch to the objects of a kind in lab.yaml.
func (c *upCluster) patchManifest(kind, operations string) {
	c.t.Helper()
	kustomization := fmt.Sprintf("resources: [unpatched.yaml]\npatches:\n- {target: {kind: %s}, patch: %q}\n", kind, operations)
	c.run("mv lab.yaml unpatched.yaml\n" + saveAs("kustomization.yaml", kustomization) + "kubectl kustomize >lab.yaml")
}

func (s *dockerSuite) testUpWithOwnCNIAndTaint(t *testing.T) {
	c, want := s.prepareUp(t, 2), clusterSpec{Servers: 1, Workers: 1, Version: s.previous}
	const up = "clusterctl k3s up lab --servers pi1 --workers pi2"
	c.scenario(t, "a spec without a CNI", func() {
		c.writeManifest(up+" --endpoint 192.0.2.10", ", flannelBackend: none, disableNetworkPolicy: true", "")
		const addTaint = `[{"op": "add", "path": "/spec/kthreesConfigSpec/agentConfig/nodeTaints", "value": ["node-role.kubernetes.io/control-plane:NoSchedule"]}]`
		c.patchManifest("KThreesControlPlane", addTaint)
		assert.Contains(c.t, c.run("! "+up+" -f lab.yaml"), "the spec installs no CNI")
		c.requirePristine("host-1")
		c.patchManifest("KThreesControlPlane", `[{"op": "add", "path": "/spec/kthreesConfigSpec/files/-", "value": `+
			toJSON(t, map[string]string{"path": "/var/lib/rancher/k3s/server/manifests/cni.yaml", "content": ownCNI})+`}]`)
	})
	c.scenario(t, "starting over with a different endpoint", func() {
		c.interrupt(up+" -f lab.yaml", "The API is reachable")
		assert.Contains(c.t, c.run("! "+up+" --endpoint 192.0.2.20"), "run clusterctl k3s down lab, and then this command")
		c.run("echo y | clusterctl k3s down lab; sed -i s/192.0.2.10/192.0.2.20/g lab.yaml")
		assert.Contains(c.t, c.run(up+" -f lab.yaml"), "Starting over")
		c.attach()
		c.awaitSpec(want)
		assert.Contains(c.t, c.runOn("host-1", "ip -o address"), " 192.0.2.20/32 ")
		assert.Regexp(c.t, `^10\.42\.11\.\d+$`, c.run("kubectl get pods --namespace capi-system --output=jsonpath={..podIP}"))
		c.t.Logf("The server's disk:\n%s", c.runOn("host-1", "du -shx /var/lib/rancher/k3s /var/lib/cluster-api-k3s-up /usr/local/bin"))
	})
}

// testUpOffline follows docs/up-offline.md.
func (s *dockerSuite) testUpOffline(t *testing.T) {
	if _, err := exec.LookPath(environment.MirrorBinary); err != nil {
		lacksInput(t, environment.MirrorBinary+" is not installed")
	}
	c, want := s.prepareUp(t, 2), clusterSpec{Servers: 1, Workers: 1, Version: s.previous}
	mirror, err := s.engine.StartMirror(t.Context())
	require.NoError(t, err)
	t.Cleanup(mirror.Stop)
	mirrorPorts := environment.MirrorPort + "," + environment.WebMirrorPort
	c.runOn("gateway", "iptables -A FORWARD -s 192.0.2.0/24 -p tcp --syn -m multiport ! --dports "+mirrorPorts+" -j REJECT")
	c.runOn("host-1", "! curl -fs https://get.k3s.io")
	// Without the environment's CA, clusterctl cannot use its GitHub.
	const offline = "export SSL_CERT_FILE=/dev/null GOPROXY=off\n"
	prepare, create := readSection(t, "up-offline.md", "Prepare the computer"), readSection(t, "up-offline.md", "Create the cluster")
	c.scenario(t, "an unreachable GitHub", func() {
		c.writeManifest(strings.TrimSuffix(strings.TrimSpace(create.sh[0]), " --dry-run >lab.yaml"), "", "")
		assert.Contains(c.t, c.run(offline+"! "+strings.TrimSpace(create.sh[1])), "This computer must be able to download the manifests")
		c.requirePristine("host-1")
	})
	c.scenario(t, "creation", func() {
		c.run(prepare.sh[0] + saveAs(".config/cluster-api/clusterctl.yaml", dedent(prepare.yaml[0])) + prepare.sh[1])
		local := strings.NewReplacer("mirror.example.com", mirror.WebAddress, "registry.example.com", mirror.Address)
		settings := readSettings(t, local.Replace(dedent(create.yaml[0])))
		settings.Files[0].Content = string(mirror.CA)
		for kind, spec := range map[string]string{"KThreesControlPlane": "/spec/kthreesConfigSpec", "KThreesConfigTemplate": "/spec/template/spec"} {
			add := func(path, value string) string {
				return fmt.Sprintf(`{"op": "add", "path": %q, "value": %s}`, spec+path, value)
			}
			files := add("/files/-", toJSON(t, settings.Files[0]))
			if kind == "KThreesConfigTemplate" {
				files = add("/files", toJSON(t, settings.Files))
			}
			c.patchManifest(kind, "["+strings.Join([]string{
				files, add("/install", toJSON(t, settings.Install)), add("/agentConfig/registries", toJSON(t, settings.AgentConfig.Registries)),
				add("/agentConfig/extraConfig", toJSON(t, settings.AgentConfig.ExtraConfig)),
			}, ", ")+"]")
		}
		c.run(saveAs("secret.yaml", local.Replace(dedent(create.yaml[1]))) + "echo --- | cat - secret.yaml >>lab.yaml")
		assert.Contains(c.t, c.run(offline+create.sh[1]), "Cluster lab is ready")
		c.attach()
		c.awaitSpec(want)
	})
	c.testTokenRotation(t)
}

// dedent removes the indentation of a block in a numbered list.
func dedent(block string) string { return regexp.MustCompile(`(?m)^   `).ReplaceAllString(block, "") }

func readSettings(t *testing.T, block string) (spec bootstrapv1.KThreesConfigSpec) {
	t.Helper()
	require.NoError(t, yaml.UnmarshalStrict([]byte(block), &spec))
	return spec
}
