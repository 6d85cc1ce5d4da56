package speccheck

import (
	"slices"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/bootstrap/rendered"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// Worker validates a worker's spec: whether it can be rendered, its effective K3s configuration, and its Jinja expressions and
// placeholders. servers is the servers' spec with the inherited network, or nil if it is unknown.
func Worker(spec *bootstrapv1.KThreesConfigSpec, dropIns DropIns, version string, servers *bootstrapv1.KThreesConfigSpec) (result Result) {
	notices, err := rendered.CheckWorker(spec, version)
	if err != nil {
		return Result{Errors: []string{err.Error()}}
	}
	worker := *dropIns.Resolve(spec)
	worker.ServerConfig = sharedSettings(servers)
	for _, problem := range k3s.CheckAgent(k3s.Agent{Taints: WorkerTaints()}, &worker, version) {
		result.add(problem.Message, problem.Fatal)
	}
	result.Warnings = append(result.Warnings, notices...)
	return result
}

// Group describes the workers that share a spec. Unknown values are zero.
type Group struct {
	Replicas     int32
	TemplateKind string
	Endpoint     k3s.Endpoint
}

// Check is [Worker] with the checks that depend on the group.
func (g Group) Check(spec *bootstrapv1.KThreesConfigSpec, dropIns DropIns, version string, servers *bootstrapv1.KThreesConfigSpec) Result {
	result := Worker(spec, dropIns, version, servers)
	worker := *spec
	worker.ServerConfig = bootstrapv1.ServerConfig{}
	if err := rendered.CheckInfrastructure(&worker, version, g.TemplateKind); err != nil && !slices.Contains(result.Errors, err.Error()) {
		result.Errors = append(result.Errors, err.Error())
	}
	if g.Replicas > 1 {
		for _, problem := range k3s.CheckShared(dropIns.Resolve(&worker), g.Endpoint, false) {
			result.add(problem.Message, problem.Fatal)
		}
	}
	return result
}

// sharedSettings returns the settings that workers receive from the servers, or the zero value if they are unknown.
func sharedSettings(servers *bootstrapv1.KThreesConfigSpec) bootstrapv1.ServerConfig {
	if servers == nil || k3s.MaySetElsewhere(servers, "cluster-cidr") || k3s.MaySetElsewhere(servers, "disable-kube-proxy") {
		return bootstrapv1.ServerConfig{}
	}
	settings := DropIns{}.ServerSettings(&clusterv1.Cluster{}, servers)
	return bootstrapv1.ServerConfig{
		ClusterCidr: settings.Strings("cluster-cidr"), ServiceCidr: settings.Strings("service-cidr"),
		DisableKubeProxy: new(settings["disable-kube-proxy"] == true),
	}
}

// WorkerTaints returns the taints with which every worker registers.
func WorkerTaints() []string {
	taint := clusterv1.NodeUninitializedTaint
	return []string{taint.Key + ":" + string(taint.Effect)}
}
