package validate

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/bootstrap/rendered"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/spec/clusternetwork"
	"github.com/capk3s/capk3s/internal/spec/componentflags"
	"github.com/capk3s/capk3s/internal/spec/encryption"
	"github.com/capk3s/capk3s/internal/spec/machinename"
	"github.com/capk3s/capk3s/internal/spec/speccheck"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/plugin/internal/target"
)

func (o *object) checkControlPlane(ctx context.Context, u use) error {
	spec, err := target.SpecOf[controlplanev1.KThreesControlPlaneSpec](o.content)
	if err != nil {
		return err
	}
	result := speccheck.Result{Warnings: speccheck.ExpiryDays(spec)}
	name := cmp.Or(o.Name, "generated")
	if err := (machinename.Naming{Template: spec.MachineNaming.Template, Cluster: cmp.Or(u.cluster.Name, name), ControlPlane: name}).Check(); err != nil {
		result.Errors = []string{err.Error()}
	}
	o.reportSpec(result)
	u.version = cmp.Or(spec.Version, u.version)
	u.templateKind = cmp.Or(spec.MachineTemplate.Spec.InfrastructureRef.Kind, u.templateKind)
	u.replicas = ptr.Deref(spec.Replicas, u.replicas)
	o.checkEndpoint(spec, u)
	return o.checkServer(ctx, &spec.KThreesConfigSpec, u)
}

func (o *object) checkServer(ctx context.Context, spec *bootstrapv1.KThreesConfigSpec, u use) error {
	dropIns, _, err := o.readSecrets(ctx, spec)
	if err != nil {
		return err
	}
	result := o.inVersion(u.version, func(version string) speccheck.Result {
		return speccheck.Check(speccheck.Input{
			Spec: spec, Version: version, Cluster: &u.cluster, Network: clusternetwork.OfCluster(&u.cluster), DropIns: dropIns, TemplateKind: u.templateKind,
			Replicas: u.replicas, Encryption: encryption.Record{Enabled: true},
		})
	})
	if !k3s.UsesDatastore(spec) {
		result.Warnings = append(result.Warnings, k3s.CheckSnapshotSettings(spec)...)
	}
	o.reportServers(result, &spec.ServerConfig, u)
	o.reportRelease(o.serverCA(ctx, u).Servers(dropIns.ServerSettings(&u.cluster, spec), false), u.version)
	return nil
}

func (o *object) checkHosted(ctx context.Context, u use) error {
	hosted, err := target.SpecOf[controlplanev1.KThreesHostedControlPlaneSpec](o.content)
	if err != nil {
		return err
	}
	network := clusternetwork.OfCluster(&u.cluster)
	spec := encryption.Record{Enabled: true}.Apply(speccheck.HostedSpec(hosted, network))
	files, server, err := o.readSecrets(ctx, spec)
	if err != nil {
		return err
	}
	if hosted.ControlPlaneEndpoint.Host != "" {
		u.cluster.Spec.ControlPlaneEndpoint = hosted.ControlPlaneEndpoint
	}
	result := o.inVersion(cmp.Or(hosted.Version, u.version), func(version string) speccheck.Result {
		resolved := speccheck.Hosted{Spec: files.Resolve(spec), Version: version, Endpoint: k3s.EndpointOf(&u.cluster), Addresses: hosted.Service.AdvertiseAddresses}
		return resolved.Check(nil)
	})
	if server != nil {
		result.Errors = append(result.Errors, speccheck.HostedContent(server)...)
	}
	result.Warnings = append(result.Warnings, clusternetwork.Differences(network, spec)...)
	o.reportServers(result, &hosted.ServerConfig, u)
	o.reportRelease(o.serverCA(ctx, u).Servers(files.ServerSettings(&u.cluster, spec), true), cmp.Or(hosted.Version, u.version))
	if len(hosted.Service.AdvertiseAddresses) == 0 {
		o.report(skipped, "", "the IP family of the Service's address was not checked, because the management cluster assigns that address")
	}
	return nil
}

// reportServers reports the problems of servers, and the checks that need the Cluster.
func (o *object) reportServers(result speccheck.Result, config *bootstrapv1.ServerConfig, u use) {
	unknown := u.cluster.Name == ""
	result.Errors = slices.DeleteFunc(result.Errors, func(message string) bool {
		// The Cluster may supply a range that solves the problem.
		inherited := len(config.ClusterCidr) == 0 && strings.Contains(message, "serverConfig.clusterCidr") ||
			len(config.ServiceCidr) == 0 && strings.Contains(message, "serverConfig.serviceCidr")
		if unknown && inherited {
			result.Warnings = append(result.Warnings, message)
		}
		return unknown && inherited
	})
	o.reportSpec(result)
	if unknown {
		o.report(skipped, "", "the Cluster's network and endpoint were not checked, because no Cluster in the input uses the object")
	} else if u.cluster.Spec.ControlPlaneEndpoint.Host == "" {
		o.report(skipped, "", "the endpoint was not checked, because the input does not set it")
	}
}

func (o *object) checkConfig(ctx context.Context, u use) error {
	spec, err := target.SpecOf[bootstrapv1.KThreesConfigSpec](o.content)
	if err != nil {
		return err
	}
	if _, server := o.content.GetLabels()[clusterv1.MachineControlPlaneLabel]; server || u.server {
		return o.checkServer(ctx, spec, u)
	}
	spec.ServerConfig = bootstrapv1.ServerConfig{} // Workers ignore it, and do not read its Secrets.
	dropIns, _, err := o.readSecrets(ctx, spec)
	if err != nil {
		return err
	}
	servers := u.serverSpec()
	group := speccheck.Group{Replicas: u.replicas, TemplateKind: u.templateKind, Endpoint: k3s.EndpointOf(&u.cluster)}
	o.reportSpec(o.inVersion(u.version, func(version string) speccheck.Result { return group.Check(spec, dropIns, version, servers) }))
	o.reportRelease(o.serverCA(ctx, u).Workers(), u.version)
	if servers == nil {
		o.report(skipped, "", "the settings were not compared with those of the servers, because the input lacks the Cluster or its control plane")
	}
	return nil
}

// serverSpec returns the settings of the cluster's servers, or nil if they are not in the input or cannot be decoded.
func (u use) serverSpec() *bootstrapv1.KThreesConfigSpec {
	if u.controlPlane == nil {
		return nil
	}
	content, err := u.controlPlane.Decode()
	network := clusternetwork.OfCluster(&u.cluster)
	switch kind := strings.TrimSuffix(u.controlPlane.Kind, clusterv1.TemplateSuffix); {
	case err != nil:
	case kind == controlplanev1.KThreesControlPlaneKind:
		if spec, err := target.SpecOf[controlplanev1.KThreesControlPlaneSpec](content); err == nil {
			return clusternetwork.Apply(network, &spec.KThreesConfigSpec)
		}
	case kind == controlplanev1.KThreesHostedControlPlaneKind:
		if spec, err := target.SpecOf[controlplanev1.KThreesHostedControlPlaneSpec](content); err == nil {
			return speccheck.HostedSpec(spec, network)
		}
	}
	return nil
}

// readSecrets checks the Secrets that a spec references. The server is nil if one of them is missing or invalid.
func (o *object) readSecrets(ctx context.Context, spec *bootstrapv1.KThreesConfigSpec) (speccheck.DropIns, *rendered.Server, error) {
	reader := &secretReader{object: o}
	server, problem, err := rendered.ReadServer(ctx, o.Namespace, spec, k3s.Endpoint{}, reader)
	if err != nil {
		return nil, nil, err
	}
	if problem != nil && !reader.missed {
		o.reportSpec(speccheck.Result{Errors: []string{problem.Error()}})
	}
	o.checkRegistriesSecret(ctx, reader, spec.AgentConfig.Registries.ContentFrom.Secret)
	dropIns, err := speccheck.ReadAllFiles(ctx, o.Namespace, spec, reader)
	return dropIns, server, err
}

// inVersion runs check. Without a version, it returns the problems that both the oldest and the newest supported version have.
func (o *object) inVersion(version string, check func(version string) speccheck.Result) speccheck.Result {
	if version != "" {
		return check(version)
	}
	o.report(skipped, "", "settings that depend on the K3s version were not checked, because no object in the input sets the version")
	inMinor := func(minor int) speccheck.Result {
		latest := fmt.Sprintf("v1.%d.999+k3s1", minor)
		result := check(latest)
		for i, message := range result.Warnings {
			result.Warnings[i] = strings.ReplaceAll(message, " "+latest, "")
		}
		return result
	}
	oldest, newest := inMinor(componentflags.Embedded().Oldest).All(), inMinor(componentflags.Embedded().Newest)
	differs := func(message string) bool { return !slices.Contains(oldest, message) }
	return speccheck.Result{Errors: slices.DeleteFunc(newest.Errors, differs), Warnings: slices.DeleteFunc(newest.Warnings, differs)}
}
