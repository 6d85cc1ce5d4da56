package hosted

import (
	"context"
	"fmt"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/bootstrap/rendered"
	"github.com/capk3s/capk3s/internal/clusternetwork"
	"github.com/capk3s/capk3s/internal/hostedserver"
	"github.com/capk3s/capk3s/internal/speccheck"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/token"
)

const (
	// configDir is where the Pods mount the config Secret. spec.files appears in filesDir.
	configDir = "/config"
	filesDir  = configDir + "/files"

	// filePrefix is prepended to the name of an entry of spec.files to form its key in the config Secret.
	filePrefix = "file."

	// maxFilesSize leaves room for config.yaml in the config Secret.
	maxFilesSize = corev1.MaxSecretSize - 128<<10
)

var datastorePattern = regexp.MustCompile(hostedserver.DatastorePattern)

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
}

// readConfig reads the Secrets that the spec references, and checks everything that the CRD cannot.
func (r *Reconciler) readConfig(ctx context.Context, s *scope) error {
	spec, endpoint := s.k3sSpec(), k3s.EndpointOf(s.withEndpoint())
	server, problem, err := rendered.ReadServer(ctx, s.cluster.Namespace, spec, endpoint, r.Client, r.APIReader)
	if err != nil {
		return err
	}
	c := serverConfig{Server: server, problems: s.checkSpec(r.PodOptions.ServiceAnnotations)}
	if problem != nil {
		c.problems = append(c.problems, problem.Error())
	} else {
		c.problems = append(c.problems, s.checkContent(server)...)
		_, c.warnings = server.Config.WithoutIgnored(s.spec().Version)
	}
	for _, problem := range k3s.CheckServer(spec, endpoint, s.spec().Version) {
		if problem.Fatal {
			c.problems = append(c.problems, problem.Message)
		} else if !strings.HasPrefix(problem.Message, "agentConfig.") {
			c.warnings = append(c.warnings, problem.Message)
		}
	}
	c.warnings = append(c.warnings, clusternetwork.Differences(clusternetwork.OfCluster(s.cluster), spec)...)
	s.config = c
	return nil
}

// k3sSpec returns the servers' settings in the form in which servers on Machines have them.
func (f *facts) k3sSpec() *bootstrapv1.KThreesConfigSpec {
	spec := &bootstrapv1.KThreesConfigSpec{ServerConfig: f.spec().ServerConfig}
	spec.ServerConfig.EgressSelectorMode = "cluster"
	for _, file := range f.spec().Files {
		spec.Files = append(spec.Files, bootstrapv1.File{Path: path.Join(filesDir, file.Name), Content: file.Content, ContentFrom: file.ContentFrom})
	}
	// Write out K3s' default networks, which would otherwise follow the IP family of the management cluster.
	defaults := clusternetwork.Network{
		ClusterCidr: []string{k3s.Config{}.Effective("cluster-cidr")}, ServiceCidr: []string{k3s.Config{}.Effective("service-cidr")},
	}
	return clusternetwork.Apply(defaults, clusternetwork.Apply(f.network(), spec))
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
			return key == allowed || wildcard && strings.HasPrefix(key, prefix)
		}) {
			problems = append(problems, fmt.Sprintf("service: the annotation %s is not allowed. Remove it, or ask the management cluster's "+
				"administrator to add it to the operator's flag --hosted-service-annotations", key))
		}
	}
	return problems
}

// checkContent checks the values that may come from Secrets.
func (f *facts) checkContent(server *rendered.Server) (problems []string) {
	if !f.usesSQLite() && !datastorePattern.MatchString(server.Config.Effective("datastore-endpoint")) {
		problems = append(problems, "serverConfig.datastore: the endpoint "+hostedserver.DatastoreAdvice)
	}
	size := 0
	for _, content := range server.Files {
		size += len(content)
	}
	if size > maxFilesSize {
		problems = append(problems, fmt.Sprintf("files: %d bytes do not fit into the servers' Secret. Use at most %d bytes", size, maxFilesSize))
	}
	return problems
}

// secretData returns the data of the config Secret. port is the port at which workers reach the advertised addresses.
func (c *serverConfig) secretData(port int32) (map[string][]byte, error) {
	data, config := c.token.Copy(), maps.Clone(c.Config)
	for at, content := range c.Files {
		key := path.Base(at)
		if path.Dir(at) == filesDir {
			key = filePrefix + key
		}
		data[key] = content
	}
	for _, setting := range []string{"datastore-cafile", "datastore-certfile", "datastore-keyfile"} {
		if at := config.Effective(setting); at != "" {
			config[setting] = path.Join(configDir, path.Base(at))
		}
	}
	// The token has no CA hash, because the servers join no other server, and the hash would change in a CA rotation.
	maps.Copy(config, k3s.Config{
		"token": c.token.Server, "disable-agent": true, "data-dir": dataDir, "write-kubeconfig": kubeconfigPath, "advertise-port": int64(port),
	})
	if c.token.Agent != "" {
		config["agent-token"] = c.token.Agent
	}
	var err error
	data["config.yaml"], err = config.YAML()
	return data, err
}
