// Package existinghosts answers the questions about a KThreesSSHHost that the providers and the plugin share.
package existinghosts

import (
	"fmt"
	"net"
	"net/netip"
	"slices"
	"strings"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/spec/k3srelease"
)

// IsMachineKind reports whether an infrastructure machine of this kind runs on an existing host, with this project's provider or with
// k0smotron.
func IsMachineKind(kind string) bool { return kind == infrav1.MachineKind || kind == "RemoteMachine" }

// HasAddress reports whether an IP address, in any spelling, is one of the host's own. It returns false for a name.
func HasAddress(host *infrav1.KThreesSSHHost, address string) bool {
	wanted, err := netip.ParseAddr(address)
	if err != nil {
		return false
	}
	sshAddress, _, err := net.SplitHostPort(host.Spec.Address)
	if err != nil {
		sshAddress = strings.Trim(host.Spec.Address, "[]")
	}
	own := append([]string{sshAddress}, host.Spec.NodeIPs...)
	for _, reported := range host.Status.Addresses {
		if reported.Type == clusterv1.MachineInternalIP {
			own = append(own, reported.Address)
		}
	}
	return slices.ContainsFunc(own, func(text string) bool {
		parsed, err := netip.ParseAddr(text)
		return err == nil && parsed.Unmap() == wanted.Unmap()
	})
}

// KeepsVolumesFor reports whether a host kept local volumes for a Cluster of its namespace at its last login.
func KeepsVolumesFor(host *infrav1.KThreesSSHHost, cluster string) bool {
	return host.Status.KeptVolumes.Cluster == host.Namespace+"/"+cluster
}

// IsFreeFor reports whether a host is available to the machines of a Cluster of its namespace. A host with kept volumes is available only
// to their Cluster, and not to its successor of the same name.
func IsFreeFor(host *infrav1.KThreesSSHHost, cluster string) bool {
	keepsNone := host.Status.KeptVolumes.Cluster == ""
	mayUse := keepsNone || KeepsVolumesFor(host, cluster)
	return host.Status.State == infrav1.HostAvailable && mayUse && host.Annotations[infrav1.EraseVolumesAnnotation] == ""
}

// CgroupProblem says why a host cannot run a version that needs cgroup v2. It returns "" unless the host had cgroup v1 at its last login.
func CgroupProblem(host *infrav1.KThreesSSHHost) string {
	if !conditions.IsFalse(host, infrav1.CgroupV2Condition) {
		return ""
	}
	return fmt.Sprintf("Host %s has cgroup v1, with which the new version of K3s does not start. %s", host.Name, k3srelease.CgroupRemedy)
}
