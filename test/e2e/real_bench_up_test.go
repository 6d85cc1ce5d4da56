//go:build e2e && docker

package e2e

import (
	"fmt"
	"regexp"
	"strconv"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// upTimes are the times until a kubeconfig works, and until all Nodes are ready.
type upTimes struct{ kubeconfig, complete []time.Duration }

// compareUpWithInstallScript creates three servers and a worker with K3s' install script, and then with "up" on the same hosts.
func (s *dockerSuite) compareUpWithInstallScript(t *testing.T) {
	var script, up upTimes
	var memory string
	eachRun(t, "run", func(t *testing.T, _ string) {
		c := s.prepareUp(t, 4)
		c.installByHand(&script)

		const command = "clusterctl k3s up lab --servers pi1,pi2,pi3 --workers pi4"
		c.writeManifest(command+" --endpoint 192.0.2.10", "", "")
		start := time.Now()
		line := regexp.MustCompile(`(\d+):(\d+) lab: The API is reachable`).FindStringSubmatch(c.run(command + " -f lab.yaml"))
		up.complete = append(up.complete, time.Since(start))
		elapsed, err := time.ParseDuration(line[1] + "m" + line[2] + "s")
		require.NoError(t, err)
		up.kubeconfig = append(up.kubeconfig, elapsed)
		memory = c.providerMemory()
	})
	fmt.Printf("\n| | install script | up | ratio |\n|---|---|---|---|\n")
	row := func(name string, byScript, byUp []time.Duration) {
		fmt.Printf("| %s | %.0f s | %.0f s | %.1f |\n", name, median(byScript), median(byUp), median(byUp)/median(byScript))
	}
	row("first kubeconfig", script.kubeconfig, up.kubeconfig)
	row("complete cluster", script.complete, up.complete)
	fmt.Printf("\nResident memory:\n%s\n", memory)
}

// installByHand runs the script on one host after the other, without any time for typing, and then uninstalls K3s.
func (c *upCluster) installByHand(times *upTimes) {
	install := "curl -sfL https://get.k3s.io | K3S_TOKEN=by-hand INSTALL_K3S_VERSION=" + c.version + " sh -s - "
	const server, join = "server --disable=traefik,metrics-server,local-storage ", "--server=https://192.0.2.11:6443 "
	const cgroupV1 = "--kubelet-arg=fail-cgroupv1=false"
	start := time.Now()
	c.runOn("host-1", install+server+"--cluster-init "+cgroupV1+"; until k3s kubectl get namespace kube-system; do sleep 1; done")
	times.kubeconfig = append(times.kubeconfig, time.Since(start))
	c.runOn("host-2", install+server+join+cgroupV1)
	c.runOn("host-3", install+server+join+cgroupV1)
	c.runOn("host-4", install+"agent "+join+cgroupV1)
	c.runOn("host-1", `until [ "$(k3s kubectl get nodes | grep -cw Ready)" = 4 ]; do sleep 1; done`)
	times.complete = append(times.complete, time.Since(start))
	for n := 4; n >= 1; n-- {
		c.runOn("host-"+strconv.Itoa(n), "/usr/local/bin/k3s*-uninstall.sh; rm -rf /etc/rancher")
	}
}

// providerMemory lists the processes of K3s, cert-manager, Cluster API and the providers on each host.
func (c *upCluster) providerMemory() (list string) {
	for n := 1; n <= 4; n++ {
		list += c.runOn("host-"+strconv.Itoa(n), `ps -eo rss=,comm= | awk -v host=$(uname -n) `+
			`'$2 ~ /^(k3s.*|capk3s|manager|controller|webhook|cainjector)$/ { printf "%s %s: %d MiB\n", host, $2, $1 / 1024 }'`) + "\n"
	}
	return list
}
