package speccheck

import (
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/bootstrap/rendered"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/hosted/hostedserver"
	"github.com/capk3s/capk3s/internal/spec/clusternetwork"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// HostedSpec returns the settings of hosted servers in the form in which servers on Machines have them.
func HostedSpec(hosted *controlplanev1.KThreesHostedControlPlaneSpec, inherited clusternetwork.Network) *bootstrapv1.KThreesConfigSpec {
	spec := &bootstrapv1.KThreesConfigSpec{ServerConfig: hosted.ServerConfig}
	spec.ServerConfig.EgressSelectorMode = "cluster"
	for _, file := range hosted.Files {
		spec.Files = append(spec.Files, bootstrapv1.File{Path: path.Join(hostedserver.FilesDir, file.Name), Content: file.Content, ContentFrom: file.ContentFrom})
	}
	// Write out K3s' default networks, which would otherwise follow the IP family of the management cluster.
	defaults := clusternetwork.Network{
		ClusterCidr: []string{k3s.Config{}.Effective("cluster-cidr")}, ServiceCidr: []string{k3s.Config{}.Effective("service-cidr")},
	}
	return clusternetwork.Apply(defaults, clusternetwork.Apply(inherited, spec))
}

// Hosted describes the servers of a hosted control plane.
type Hosted struct {
	// Spec is the result of [HostedSpec].
	Spec     *bootstrapv1.KThreesConfigSpec
	Version  string
	Endpoint k3s.Endpoint

	// Addresses lists the addresses that the servers advertise. It is empty if they are not known yet.
	Addresses []string
}

// HostedAddress begins the messages about the address that a hosted server advertises.
const HostedAddress = "service (its address, or advertiseAddresses)"

// Check validates the servers' settings. As in [Check], a problem that the running servers already have is only a warning. running
// is nil if there are none.
func (h Hosted) Check(running *Hosted) (result Result) {
	config, err := k3s.ServerConfig(k3s.Server{}, h.Spec)
	if err != nil {
		return Result{Errors: []string{err.Error()}}
	}
	_, result.Warnings = config.WithoutIgnored(h.Version)
	for _, problem := range h.problems() {
		result.add(problem.Message, problem.Fatal && (running == nil || !hasProblem(running.problems(), problem)))
	}
	return result
}

func (h Hosted) problems() []k3s.Problem {
	problems, spec := checkPodPaths(h.Spec), *h.Spec
	// K3s reads only the files that a flag names. The others are cleared in place, because messages have a file's index.
	flags := strings.Join(spec.ServerConfig.KubeAPIServerArg, " ")
	spec.Files = slices.Clone(spec.Files)
	for i, file := range spec.Files {
		if !strings.Contains(flags, file.Path) {
			spec.Files[i] = bootstrapv1.File{}
		}
	}
	for _, spec.ServerConfig.AdvertiseAddress = range append([]string{""}, h.Addresses...) {
		for _, problem := range k3s.CheckServer(&spec, h.Endpoint, h.Version) {
			problem.Message = strings.ReplaceAll(problem.Message, "serverConfig.advertiseAddress", HostedAddress)
			if !strings.HasPrefix(problem.Message, "agentConfig.") && !slices.Contains(problems, problem) {
				problems = append(problems, problem)
			}
		}
	}
	return problems
}

// MaxHostedFiles leaves room for config.yaml in the servers' Secret.
const MaxHostedFiles = corev1.MaxSecretSize - 128<<10

var datastorePattern = regexp.MustCompile(hostedserver.DatastorePattern)

// HostedContent returns the errors in those values of hosted servers that may come from Secrets.
func HostedContent(server *rendered.Server) (problems []string) {
	if server.Config.HasDatastore() && !datastorePattern.MatchString(server.Config.Effective("datastore-endpoint")) {
		problems = append(problems, "serverConfig.datastore: the endpoint "+hostedserver.DatastoreAdvice)
	}
	size := 0
	for _, content := range server.Files {
		size += len(content)
	}
	if size > MaxHostedFiles {
		problems = append(problems, fmt.Sprintf("files: %d bytes do not fit into the servers' Secret. Use at most %d bytes", size, MaxHostedFiles))
	}
	return problems
}
