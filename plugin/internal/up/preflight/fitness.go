package preflight

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"net/netip"
	"path"
	"path/filepath"
	"slices"
	"strings"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/internal/existinghosts"
	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
	"github.com/capk3s/capk3s/internal/spec/addons"
	"github.com/capk3s/capk3s/internal/spec/k3srelease"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/plugin/internal/up/access"
	"github.com/capk3s/capk3s/plugin/internal/up/clusterspec"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
	"github.com/capk3s/capk3s/plugin/internal/up/progress"
)

// These checks apply only to a cluster that runs its own providers. The operator's own checks are in package existinghost.

const (
	// The limits are in KiB, and below the nominal sizes, because firmware and the kernel reserve a part.
	minServerMemory         = 1536 << 10
	recommendedServerMemory = 3328 << 10
	recommendedWorkerMemory = 400 << 10
)

var (
	// The policy of a cluster that manages itself needs ValidatingAdmissionPolicy v1.
	tooOldForProviders    = k3srelease.Range{Before: "1.30.0"}
	untestedWithProviders = k3srelease.Range{Before: "1.33.0"}

	k3sArchitectures     = []string{"amd64", "arm64", "arm", "riscv64", "s390x"}
	releaseArchitectures = []string{"amd64", "arm64"}
)

// CheckSpec returns an error if the providers could not start on the first server of a new cluster.
func CheckSpec(b *files.Blueprint, hasWorkers bool, p *progress.Printer) error {
	verdicts := judgeSpec(b.ServerSpec(), b.ServerConfig(), b.ControlPlane.Spec.Version, k3s.EndpointOf(b.Cluster), hasWorkers)
	verdicts = append(verdicts, judgeCloudProvider(b)...)
	return Unchanged(announce(p, verdicts))
}

// judgeCloudProvider finds Nodes that would wait for a cloud controller manager. K3s' own initializes any Node, unless it is disabled.
func judgeCloudProvider(b *files.Blueprint) []verdict {
	if b.ServerConfig().Effective("disable-cloud-controller") != "true" {
		return nil
	}
	const cause = "because cloudProvider is external, and this command installs no cloud controller manager"
	switch {
	case b.ServerConfig().HasExternalCloudProvider():
		const noController = "the providers could not start, " + cause + ". Remove agentConfig.cloudProvider, or add that controller's manifest " +
			"to the control plane's files in %s"
		v := refuse("", noController, path.Join(b.ServerConfig().DataDir(), addons.ManifestDir))
		return []verdict{v.unlessPrepared(mayAddSoftware(b.ServerSpec()))}
	case b.ConfigOf(false).HasExternalCloudProvider():
		return []verdict{doubt("", "no Pod starts on a worker, "+cause+". Install one, or remove agentConfig.cloudProvider from the workers' template")}
	}
	return nil
}

func judgeSpec(spec *bootstrapv1.KThreesConfigSpec, config k3s.Config, version string, endpoint k3s.Endpoint, hasWorkers bool) (verdicts []verdict) {
	switch {
	case tooOldForProviders.Contains(version):
		const tooOld = "the providers cannot run on K3s %s, because they need Kubernetes 1.30 or newer. Use a version such as %s"
		verdicts = append(verdicts, refuse("", tooOld, version, clusterspec.DefaultVersion))
	case untestedWithProviders.Contains(version):
		verdicts = append(verdicts, doubt("", "the providers are not tested on K3s %s. Prefer 1.33 or newer", version))
	}
	if config.Effective("disable-agent") == "true" {
		verdicts = append(verdicts, refuse("", "the providers run on the servers, which have no kubelet. Remove the setting disable-agent"))
	}
	if config.Effective("flannel-backend") == "none" && !mayInstallCNI(spec) {
		const noCNI = "the providers could not start, because flannelBackend is none, and the spec installs no CNI. " +
			"Add its manifest, or a HelmChart with bootstrap: true, to the control plane's files in %s"
		verdicts = append(verdicts, refuse("", noCNI, path.Join(config.DataDir(), addons.ManifestDir)))
	}
	taint := taintAgainstCoreDNS(config)
	_, err := netip.ParseAddr(endpoint.Host)
	switch endpointIsName := err != nil; {
	case taint != "" && endpointIsName:
		const noDNS = "the providers could not resolve the endpoint, because K3s' CoreDNS does not tolerate the servers' taint %s, " +
			"and no worker joins without the providers. Use the taint CriticalAddonsOnly=true:NoExecute, or an IP address as the endpoint"
		v := refuse("", noDNS, taint)
		verdicts = append(verdicts, v.unlessPrepared(mayAddSoftware(spec)))
	case taint != "" && !hasWorkers:
		verdicts = append(verdicts, doubt("", "the cluster has no DNS until you add a worker, because K3s' CoreDNS does not tolerate the servers' taint %s", taint))
	}
	return verdicts
}

// mayInstallCNI is false if the spec has no command, and only charts that wait for a ready Node.
func mayInstallCNI(spec *bootstrapv1.KThreesConfigSpec) bool {
	withoutWaitingCharts := spec.DeepCopy()
	withoutWaitingCharts.Files = slices.DeleteFunc(withoutWaitingCharts.Files, func(file bootstrapv1.File) bool {
		isOnlyChart := strings.Contains(file.Content, "kind: HelmChart") && !strings.Contains(file.Content, "kind: DaemonSet")
		return isOnlyChart && !strings.Contains(file.Content, "bootstrap:")
	})
	return mayAddSoftware(withoutWaitingCharts)
}

// taintAgainstCoreDNS returns a taint of the servers that keeps K3s' CoreDNS from them, or "".
func taintAgainstCoreDNS(config k3s.Config) string {
	for _, taint := range config.Strings("node-taint") {
		keyAndValue, effect, _ := strings.Cut(taint, ":")
		key, _, _ := strings.Cut(keyAndValue, "=")
		isTolerated := key == "CriticalAddonsOnly" || (key == "node-role.kubernetes.io/control-plane" && effect == "NoSchedule")
		// A CNI or a cloud controller removes its own taint.
		isTemporary := strings.Contains(key, "not-ready") || strings.Contains(key, "uninitialized")
		if !isTolerated && !isTemporary && effect != "PreferNoSchedule" {
			return taint
		}
	}
	return ""
}

func (hc HostChecks) checkResources(ctx context.Context, h *access.Host) error {
	if !hc.isNew(h) {
		return nil
	}
	found, err := h.Shell().DescribeResources(ctx, hc.Blueprint.ConfigOf(h.Server).DataDir())
	if err != nil {
		return err
	}
	for _, v := range judgeResources(found, h.Server) {
		// A cluster that already runs may be able to spare this server.
		if v.isCertain && hc.Purpose == ForCreation {
			return errors.New(v.text)
		}
		hc.Progress.Warn("host %s: %s", h.Name, v.text)
	}
	return nil
}

func judgeResources(found hostops.Resources, isServer bool) (verdicts []verdict) {
	size := found.Memory >> 10
	switch {
	case found.Memory == 0:
	case isServer && found.Memory+found.Swap < minServerMemory:
		const tooSmall = "it has %d MiB of memory, which cannot hold a server with the providers. Use a host with 4 GB, or make this one a worker"
		verdicts = append(verdicts, refuse("", tooSmall, size))
	case isServer && found.Memory < recommendedServerMemory:
		verdicts = append(verdicts, doubt("", "it has %d MiB of memory. A server with the providers uses about 2 GB, so it should have 4 GB", size))
	case found.Memory < recommendedWorkerMemory:
		verdicts = append(verdicts, doubt("", "it has %d MiB of memory, but K3s needs 512 MB on a worker", size))
	}
	if isServer && found.HasSDCard {
		verdicts = append(verdicts, doubt("", "K3s' data directory is on an SD card, which is too slow for etcd and wears out. Use an SSD"))
	}
	return verdicts
}

// checkArchitecture returns an error if K3s or the providers have no binary for a host. Call it after all hosts were inspected.
func (hc HostChecks) checkArchitecture(h *access.Host) error {
	switch {
	case hc.isNew(h) && !slices.Contains(k3sArchitectures, h.Architecture):
		return fmt.Errorf("K3s has no binary for its architecture %s. Install a 64-bit system, or use a different host", h.Architecture)
	case hc.Source.UsesBuild() && !files.Exists(hc.Source.ArchiveFor(h)):
		return fmt.Errorf("the build has no %s for it. Run: make up PLATFORMS=%s", existinghosts.BuildArchive(h.Architecture), hc.platforms())
	case hc.Source.UsesBuild() || !h.Server || !hc.isNew(h) || slices.Contains(releaseArchitectures, h.Architecture):
		return nil
	}
	problem := fmt.Errorf("a release has no image of the providers for its architecture %s. Install a 64-bit system, make the host a worker, or build in a "+
		"checkout with: make up PLATFORMS=%s", h.Architecture, hc.platforms())
	if hc.Purpose != ForCreation {
		hc.Progress.Warn("host %s: %v", h.Name, problem)
		return nil
	}
	return problem
}

// platforms returns those of all hosts and of the current build, because a new build deletes the previous images.
func (hc HostChecks) platforms() string {
	platforms := map[string]bool{}
	for _, architecture := range k3sArchitectures {
		isUsed := slices.ContainsFunc(hc.Hosts, func(h *access.Host) bool { return h.Architecture == architecture })
		isBuilt := hc.Source.Build != "" && files.Exists(filepath.Join(hc.Source.Build, existinghosts.BuildArchive(architecture)))
		if isUsed || isBuilt {
			platforms["linux/"+architecture] = true
		}
	}
	return strings.Join(slices.Sorted(maps.Keys(platforms)), ",")
}
