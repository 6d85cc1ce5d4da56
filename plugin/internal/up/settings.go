package up

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
	"github.com/capk3s/capk3s/internal/spec/clusternetwork"
	"github.com/capk3s/capk3s/internal/spec/encryption"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/plugin/internal/crdschema"
	"github.com/capk3s/capk3s/plugin/internal/manifest"
)

// specOf returns the spec of a host's role. It is empty if the objects lack it.
func (b *blueprint) specOf(isServer bool) *bootstrapv1.KThreesConfigSpec {
	if isServer {
		return b.serverSpec()
	}
	return cmp.Or(b.workerSpec, &bootstrapv1.KThreesConfigSpec{})
}

// configOf returns K3s' settings for a host's role. It is empty for an invalid spec.
func (b *blueprint) configOf(isServer bool) k3s.Config {
	if isServer {
		return b.serverConfig()
	}
	config, err := k3s.AgentConfig(k3s.Agent{}, b.specOf(isServer))
	if err != nil {
		return k3s.Config{}
	}
	return config.WithDropIns(b.specOf(isServer))
}

// serverConfig includes the ranges that the servers inherit from the Cluster. It is empty for an invalid spec.
func (b *blueprint) serverConfig() k3s.Config {
	network := clusternetwork.OfCluster(b.cluster)
	if b.record != nil {
		network = b.record.Network
	}
	spec := clusternetwork.Apply(network, b.serverSpec())
	config, err := k3s.ServerConfig(k3s.Server{}, spec)
	if err != nil {
		return k3s.Config{}
	}
	return config.WithDropIns(spec)
}

// ranges returns the entries of cluster-cidr or service-cidr, or else K3s' default.
func (b *blueprint) ranges(setting string) []string {
	return strings.Split(b.serverConfig().Effective(setting), ",")
}

// recordedSpec returns the servers' spec with the cluster's recorded default for secrets encryption.
func (b *blueprint) recordedSpec() *bootstrapv1.KThreesConfigSpec {
	return encryption.ApplyRecord(b.controlPlane, b.serverSpec())
}

// applyDefaults gives the control plane the values that the API server would add, because the first server is rendered before that.
func (b *blueprint) applyDefaults(ctx context.Context) error {
	object := b.find("KThreesControlPlane", b.controlPlane.Name)
	validator, err := crdschema.For(object.GroupVersionKind())
	if err != nil {
		return err
	}
	if problems := validator.Validate(ctx, object); len(problems) > 0 {
		return fmt.Errorf("KThreesControlPlane %s is invalid: %w", object.GetName(), manifest.Redact(problems.ToAggregate(), object))
	}
	return b.reload()
}

// serversFor returns the largest odd number of servers, because an even number survives no more failures.
func serversFor(hosts int) int { return hosts - (hosts+1)%2 }

func (b *blueprint) serverSpec() *bootstrapv1.KThreesConfigSpec {
	return &b.controlPlane.Spec.KThreesConfigSpec
}

// controlPlaneFields returns the control plane's own object, for a change. Call [blueprint.reload] afterwards.
func (b *blueprint) controlPlaneFields() map[string]any {
	return b.find("KThreesControlPlane", b.controlPlane.Name).Object
}

func (b *blueprint) setServerConfig(field string, value any) error {
	return errors.Join(unstructured.SetNestedField(b.controlPlaneFields(), value, "spec", "kthreesConfigSpec", "serverConfig", field), b.reload())
}

// serverPort returns the port of the API on each server's own address.
func (b *blueprint) serverPort() string { return b.serverConfig().Effective("https-listen-port") }

// importsBuild reports whether the servers import the providers' image from "make up".
func (b *blueprint) importsBuild() bool {
	return slices.Contains(b.serverSpec().PreK3sCommands, hostops.ImportCommand)
}
