package preflight

import (
	"cmp"
	"net/netip"
	"path"
	"regexp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/yaml"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/plugin/internal/up/clusterspec"
)

// kubeVIP is the static Pod of the flavor, as the user may have edited it.
type kubeVIP struct {
	file string

	// address is invalid for a name. port is where kube-vip expects the server's own API.
	address netip.Addr
	port    string

	usesARP, balances bool

	// paths has the host's paths that the Pod mounts, and those by which the spec's commands name its file.
	paths []string
}

var kubeVIPPath = regexp.MustCompile(`/\S*/kube-vip\.yaml`)

// findKubeVIP returns nil if the spec runs no kube-vip. isKnown is false if it does so in a way that this command cannot evaluate.
func findKubeVIP(spec *bootstrapv1.KThreesConfigSpec) (_ *kubeVIP, isKnown bool) {
	i := slices.IndexFunc(spec.Files, func(file bootstrapv1.File) bool { return path.Base(file.Path) == "kube-vip.yaml" })
	if i < 0 {
		return nil, true
	}
	found := &kubeVIP{file: path.Clean(spec.Files[i].Path)}
	for _, command := range slices.Concat(spec.PreK3sCommands, spec.PostK3sCommands) {
		paths, virtualIP := kubeVIPPath.FindAllString(command, -1), clusterspec.VirtualIPSwitch.FindStringSubmatch(command)
		switch {
		case paths == nil:
		case virtualIP != nil && virtualIP[1] == "false" && slices.Contains(paths, found.file):
			return nil, true
		case virtualIP == nil && !strings.Contains(command, "$ENDPOINT_INTERFACE"):
			return nil, false
		}
		found.paths = append(found.paths, paths...)
	}
	pod := &corev1.Pod{}
	if yaml.Unmarshal([]byte(spec.Files[i].Content), pod) != nil || pod.Kind != "Pod" || len(pod.Spec.Containers) == 0 {
		return nil, false
	}
	settings := map[string]string{}
	for _, variable := range pod.Spec.Containers[0].Env {
		settings[variable.Name] = variable.Value
	}
	found.address, _ = netip.ParseAddr(cmp.Or(settings["address"], settings["vip_address"])) // It may be a name.
	found.port = cmp.Or(settings["port"], "6443")
	found.usesARP = settings["vip_arp"] == "true"
	found.balances = settings["lb_enable"] == "true"
	for _, volume := range pod.Spec.Volumes {
		if volume.HostPath != nil {
			found.paths = append(found.paths, volume.HostPath.Path)
		}
	}
	return found, true
}

// strayPath returns a path of the Pod that is in a different data directory than K3s', or "".
func (k *kubeVIP) strayPath(dataDir string) string {
	for _, at := range append([]string{k.file}, k.paths...) {
		for _, subdirectory := range []string{"/agent/pod-manifests/", "/server/cred", "/server/tls"} {
			if directory, _, found := strings.Cut(at, subdirectory); found && path.Clean(directory) != path.Clean(dataDir) {
				return at
			}
		}
	}
	return ""
}
