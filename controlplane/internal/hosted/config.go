package hosted

import (
	"context"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"

	"sigs.k8s.io/yaml"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/bootstrap/rendered"
	"github.com/capk3s/capk3s/internal/hosted/hostedserver"
	"github.com/capk3s/capk3s/internal/spec/clusternetwork"
	"github.com/capk3s/capk3s/internal/spec/k3srelease"
	"github.com/capk3s/capk3s/internal/spec/speccheck"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/token"
)

// filePrefix is prepended to the name of an entry of spec.files to form its key in the config Secret.
const filePrefix = "file."

// serverConfig is the K3s configuration that the spec asks for. It contains credentials, so never log it.
type serverConfig struct {
	// Server is nil if a referenced Secret is missing or invalid.
	*rendered.Server

	// token is nil if neither the token Secret nor the config Secret has a usable token.
	token *token.Token

	// restrictedNodes is true if the administrator's node selector applies.
	restrictedNodes bool

	// problems keep the servers from being changed. warnings do not.
	problems, warnings []string

	// fromSecrets lists the problems that a new or changed Secret can correct.
	fromSecrets []string
}

// readConfig reads the Secrets that the spec references, and checks everything that the CRD cannot. stored is the data of the
// config Secret, or nil.
func (r *Reconciler) readConfig(ctx context.Context, s *scope, stored map[string][]byte) error {
	spec := s.encryption.Apply(s.k3sSpec())
	endpoint := k3s.EndpointOf(s.withEndpoint())
	server, problem, err := rendered.ReadServer(ctx, s.cluster.Namespace, spec, endpoint, r.Client, r.APIReader)
	if err != nil {
		return err
	}
	c := serverConfig{Server: server, problems: s.checkSpec(r.PodOptions.ServiceAnnotations)}
	if problem == nil {
		c.fromSecrets = speccheck.HostedContent(server)
	} else if _, withoutSecrets := rendered.Check(spec, s.spec().Version); withoutSecrets != nil && withoutSecrets.Error() == problem.Error() {
		c.problems = append(c.problems, problem.Error())
	} else {
		c.fromSecrets = []string{problem.Error()}
	}
	c.problems = append(c.problems, c.fromSecrets...)
	addresses, _ := s.addresses() // The plan reports a missing address.
	result := speccheck.Hosted{Spec: spec, Version: s.spec().Version, Endpoint: endpoint, Addresses: addresses}.Check(s.runningServers(stored))
	c.problems = slices.Compact(append(c.problems, result.Errors...))
	c.warnings = append(result.Warnings, clusternetwork.Differences(clusternetwork.OfCluster(s.cluster), spec)...)
	if conflict := s.encryption.Conflict(s.spec().ServerConfig.SecretsEncryption); conflict != "" {
		c.problems = append(c.problems, conflict)
	}
	if warning := s.encryption.Warning(s.spec().ServerConfig.SecretsEncryption); warning != "" {
		c.warnings = append(c.warnings, warning)
	}
	s.config = c
	return nil
}

func (f *facts) k3sSpec() *bootstrapv1.KThreesConfigSpec {
	return speccheck.HostedSpec(f.spec(), f.network())
}

// runningServers returns the flags, ranges and files in the config Secret, with the version of a ready server. Without one, as after
// scaling to zero, it uses the last version that was ready. It returns nil if no server has ever been ready.
func (f *facts) runningServers(stored map[string][]byte) *speccheck.Hosted {
	var config struct {
		APIServer         []string `json:"kube-apiserver-arg"`
		ControllerManager []string `json:"kube-controller-manager-arg"`
		Scheduler         []string `json:"kube-scheduler-arg"`
		Pods              []string `json:"cluster-cidr"`
		Services          []string `json:"service-cidr"`
	}
	running := &speccheck.Hosted{Version: f.controlPlane.Status.Version}
	if i := slices.IndexFunc(f.pods, server.ready); i >= 0 {
		running.Version = f.pods[i].version()
		running.Addresses = []string{f.pods[i].address()}
	} else if f.statefulSet != nil {
		running.Addresses = strings.Fields(env(&f.statefulSet.Spec.Template.Spec, addressesVariable))
	}
	if running.Version == "" || yaml.Unmarshal(stored["config.yaml"], &config) != nil {
		return nil
	}
	spec := &bootstrapv1.KThreesConfigSpec{ServerConfig: bootstrapv1.ServerConfig{
		KubeAPIServerArg: config.APIServer, KubeControllerManagerArgs: config.ControllerManager, KubeSchedulerArgs: config.Scheduler,
		ClusterCidr: config.Pods, ServiceCidr: config.Services, Datastore: f.spec().ServerConfig.Datastore,
	}}
	for key := range stored {
		if name, isFile := strings.CutPrefix(key, filePrefix); isFile {
			spec.Files = append(spec.Files, bootstrapv1.File{Path: path.Join(hostedserver.FilesDir, name)})
		}
	}
	running.Spec = spec
	return running
}

// releaseWarnings returns the known problems of spec.version that no server has run with.
func (s *scope) releaseWarnings() []string {
	running := []string{s.controlPlane.Status.Version}
	for _, pod := range s.pods {
		if pod.ready() {
			running = append(running, pod.version())
		}
	}
	if s.config.Server == nil || slices.Contains(running, s.spec().Version) {
		return nil
	}
	servers := speccheck.ServerCAOf(s.cluster.Name, s.credentials.Certificates).Servers(s.config.Config, true)
	return k3srelease.Warnings(servers, running, s.spec().Version, k3srelease.Problem)
}

// allowsServices reports whether the Services may be changed. A wrong address does not prevent that, because a change of the
// Services may correct it.
func (c *serverConfig) allowsServices() bool {
	return !slices.ContainsFunc(c.problems, func(problem string) bool { return !strings.HasPrefix(problem, speccheck.HostedAddress) })
}

// isInSpec reports whether a problem needs a change of the spec. The others can end when a Secret or a Service's address arrives.
func (c *serverConfig) isInSpec(problem string) bool {
	return !slices.Contains(c.fromSecrets, problem) && !strings.HasPrefix(problem, speccheck.HostedAddress)
}

// checkSpec compares the spec with the Cluster, the running servers and the annotations that the administrator allows.
func (f *facts) checkSpec(allowedAnnotations []string) (problems []string) {
	if theirs, ours := k3s.EndpointOf(f.cluster), k3s.EndpointOf(f.withEndpoint()); theirs.Host != "" && ours.Host != "" && theirs != ours {
		problems = append(problems, fmt.Sprintf("controlPlaneEndpoint is %s, but Cluster %s has the endpoint %s. Set both to the address at which "+
			"workers reach Service %s, and disable the infrastructure provider's load balancer", ours, f.cluster.Name, theirs, f.name()))
	}
	for _, pod := range f.pods {
		if problem := speccheck.ServerVersion("Pod "+pod.Name, pod.version(), f.spec().Version); problem != "" && pod.ready() {
			problems = append(problems, problem)
			break
		}
	}
	for _, key := range slices.Sorted(maps.Keys(f.serviceAnnotations(f.name()))) {
		if !slices.ContainsFunc(allowedAnnotations, func(allowed string) bool {
			prefix, wildcard := strings.CutSuffix(allowed, "*")
			if wildcard {
				return strings.HasPrefix(key, prefix)
			}
			return key == allowed
		}) {
			problems = append(problems, fmt.Sprintf("service: the annotation %s is not allowed. Remove it, or ask the management cluster's "+
				"administrator to add it to the operator's flag --hosted-service-annotations", key))
		}
	}
	return problems
}

// secretData returns the data of the config Secret. port is the port at which workers reach the advertised addresses.
func (c *serverConfig) secretData(port int32) (map[string][]byte, error) {
	data := c.token.Copy()
	config := maps.Clone(c.Config)
	for at, content := range c.Files {
		key := path.Base(at)
		if path.Dir(at) == hostedserver.FilesDir {
			key = filePrefix + key
		}
		data[key] = content
	}
	for _, setting := range []string{"datastore-cafile", "datastore-certfile", "datastore-keyfile"} {
		if at := config.Effective(setting); at != "" {
			config[setting] = path.Join(hostedserver.ConfigDir, path.Base(at))
		}
	}
	// The token has no CA hash, because the servers join no other server, and the hash would change in a CA rotation.
	maps.Copy(config, k3s.Config{
		"token": c.token.Server, "disable-agent": true, "data-dir": hostedserver.DataDir, "write-kubeconfig": kubeconfigPath, "advertise-port": int64(port),
	})
	if c.token.Agent != "" {
		config["agent-token"] = c.token.Agent
	}
	var err error
	data["config.yaml"], err = config.YAML()
	return data, err
}
