// Package hostops builds the scripts that the infrastructure provider and "clusterctl k3s up" run on a host, and reads their reports. Every
// script is safe to repeat. Those of the provider change only a host that is unused or has its claim.
package hostops

import (
	_ "embed" // For the script.
	"encoding/base64"
	"fmt"
	"net"
	"strconv"
	"strings"
	"time"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/existinghosts/claim"
	"github.com/capk3s/capk3s/internal/existinghosts/hostscript"
	"github.com/capk3s/capk3s/internal/hostreport"
)

//go:embed operations.sh
var operations string

// maxClockLag is how far a new CA is backdated.
const maxClockLag = 5 * time.Minute

// maxClockLead tolerates a clock that has drifted, but not one that is set to the wrong time zone or date.
const maxClockLead = time.Hour

// Job is a script that continues if the connection is lost.
type Job string

// These are the jobs.
const (
	BootstrapJob Job = "bootstrap"
	CleanupJob   Job = "cleanup"
)

// Inspect reads the host's claim. Without one, it checks that the host is unused and can run K3s.
func Inspect(host *infrav1.KThreesSSHHost, now time.Time) string {
	return script("none", append([]string{"inspect"}, requirements(host, now)...)...)
}

// CheckFit runs the checks of [Inspect] that also apply to a host in use.
func CheckFit(host *infrav1.KThreesSSHHost, now time.Time) string {
	return script("none", append([]string{"require_fit"}, requirements(host, now)...)...)
}

// Check runs further checks, which may use the functions of package hostscript.
func Check(checks string) string { return script("none", "true") + "\n" + checks }

// Claim writes a claim if [Inspect] passes, and if the host keeps no volumes for a cluster other than the claim's.
func Claim(host *infrav1.KThreesSSHHost, c claim.Claim, now time.Time) string {
	command := []string{"claim", host.Namespace + "/" + c.Machine, host.Namespace + "/" + c.Cluster, encode(cleanup(c.ID))}
	return script(c.ID, append(command, requirements(host, now)...)...)
}

// Watch reports the state of a job, after waiting briefly for its end.
func Watch(id string, job Job) string { return script(id, "watch_job", string(job)) }

// Bootstrap starts the bootstrap data. endpointHost names a different host whose own address is the cluster's endpoint, or is empty.
func Bootstrap(host *infrav1.KThreesSSHHost, id string, data []byte, endpointHost string) string {
	variables := "machine=" + hostscript.Words(id) + "\nhost_settings=" + hostscript.Words(hostSettings(host, id)) + "\n" +
		"export ENDPOINT_HOST=" + hostscript.Words(endpointHost) + "\n"
	return script(id, "start_bootstrap", encode(variables+string(data)))
}

// Cleanup starts erasing the host. It sends the current script, so that corrections reach hosts that an earlier release claimed.
func Cleanup(id string) string {
	return script(id, "start_job", string(CleanupJob), encode(cleanup(id)))
}

func script(id string, command ...string) string {
	return scriptWith(id, "", command...)
}

// scriptWith returns a script that runs a command, and then prints a [Report]. The command may be one of further functions.
func scriptWith(id, functions string, command ...string) string {
	return prelude(id) + operations + functions + hostscript.Words(command...)
}

// prelude returns the variables and the functions with which every operation begins.
func prelude(id string) string {
	return header(id) + hostreport.Functions + hostscript.Common + hostscript.Preflight
}

// header sets the variables to K3s' defaults. Only the bootstrap data has those of the spec.
func header(id string) string {
	return "machine=" + hostscript.Words(id) + "\ndata=/var/lib/rancher/k3s\nbin=/usr/local/bin\nendpoint=\n"
}

func cleanup(id string) string { return header(id) + hostscript.Common + hostscript.Cleanup }

func encode(text string) string { return base64.StdEncoding.EncodeToString([]byte(text)) }

func requirements(host *infrav1.KThreesSSHHost, now time.Time) []string {
	arguments := []string{strconv.FormatInt(now.Add(-maxClockLag).Unix(), 10), strconv.FormatInt(now.Add(maxClockLead).Unix(), 10)}
	for _, address := range host.Spec.NodeIPs {
		arguments = append(arguments, net.ParseIP(address).String())
	}
	return arguments
}

// hostSettings returns a drop-in file for K3s. The kubelet sets the provider ID, so the provider never contacts the workload cluster.
func hostSettings(host *infrav1.KThreesSSHHost, id string) string {
	var file strings.Builder
	set := func(key string, values ...string) {
		if value := strings.Join(values, ","); value != "" {
			fmt.Fprintf(&file, "%s: %q\n", key, value)
		}
	}
	set("node-name", claim.NodeName(host.Name, id))
	set("node-ip", host.Spec.NodeIPs...)
	set("node-external-ip", host.Spec.NodeExternalIPs...)
	set("flannel-iface", host.Spec.FlannelIface)
	fmt.Fprintf(&file, "node-label+:\n- %q\nkubelet-arg+:\n- %q\n", infrav1.HostLabel+"="+host.Name, "provider-id="+id)
	// Without its cloud controller, K3s gives the kubelet only one address.
	if len(host.Spec.NodeIPs) > 1 {
		fmt.Fprintf(&file, "- %q\n", "node-ip="+strings.Join(host.Spec.NodeIPs, ","))
	}
	return file.String()
}
