package files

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

// SpecOf returns the spec of a host's role. It is empty if the objects lack it.
func (b *Blueprint) SpecOf(isServer bool) *bootstrapv1.KThreesConfigSpec {
	if isServer {
		return b.ServerSpec()
	}
	return cmp.Or(b.WorkerSpec, &bootstrapv1.KThreesConfigSpec{})
}

// ConfigOf returns K3s' settings for a host's role. It is empty for an invalid spec.
func (b *Blueprint) ConfigOf(isServer bool) k3s.Config {
	if isServer {
		return b.ServerConfig()
	}
	config, err := k3s.AgentConfig(k3s.Agent{}, b.SpecOf(isServer))
	if err != nil {
		return k3s.Config{}
	}
	return config.WithDropIns(b.SpecOf(isServer))
}

// ServerConfig includes the ranges that the servers inherit from the Cluster. It is empty for an invalid spec.
func (b *Blueprint) ServerConfig() k3s.Config {
	network := clusternetwork.OfCluster(b.Cluster)
	if b.Record != nil {
		network = b.Record.Network
	}
	spec := clusternetwork.Apply(network, b.ServerSpec())
	config, err := k3s.ServerConfig(k3s.Server{}, spec)
	if err != nil {
		return k3s.Config{}
	}
	return config.WithDropIns(spec)
}

// Ranges returns the entries of cluster-cidr or service-cidr, or else K3s' default.
func (b *Blueprint) Ranges(setting string) []string {
	return strings.Split(b.ServerConfig().Effective(setting), ",")
}

// RecordedSpec returns the servers' spec with the cluster's recorded default for secrets encryption.
func (b *Blueprint) RecordedSpec() *bootstrapv1.KThreesConfigSpec {
	return encryption.ApplyRecord(b.ControlPlane, b.ServerSpec())
}

// ApplyDefaults gives the control plane the values that the API server would add, because the first server is rendered before that.
func (b *Blueprint) ApplyDefaults(ctx context.Context) error {
	object := b.Find("KThreesControlPlane", b.ControlPlane.Name)
	validator, err := crdschema.For(object.GroupVersionKind())
	if err != nil {
		return err
	}
	if problems := validator.Validate(ctx, object); len(problems) > 0 {
		return fmt.Errorf("KThreesControlPlane %s is invalid: %w", object.GetName(), manifest.Redact(problems.ToAggregate(), object))
	}
	return b.Reload()
}

// ServersFor returns the largest odd number of servers, because an even number survives no more failures.
func ServersFor(hosts int) int { return hosts - (hosts+1)%2 }

// ServerSpec returns the servers' spec. [Blueprint.Reload] discards a change to it.
func (b *Blueprint) ServerSpec() *bootstrapv1.KThreesConfigSpec {
	return &b.ControlPlane.Spec.KThreesConfigSpec
}

// ControlPlaneFields returns the control plane's own object, for a change. Call [Blueprint.Reload] afterwards.
func (b *Blueprint) ControlPlaneFields() map[string]any {
	return b.Find("KThreesControlPlane", b.ControlPlane.Name).Object
}

// SetServerConfig sets a field of the control plane's serverConfig, and reloads the blueprint.
func (b *Blueprint) SetServerConfig(field string, value any) error {
	return errors.Join(unstructured.SetNestedField(b.ControlPlaneFields(), value, "spec", "kthreesConfigSpec", "serverConfig", field), b.Reload())
}

// ServerPort returns the port of the API on each server's own address.
func (b *Blueprint) ServerPort() string { return b.ServerConfig().Effective("https-listen-port") }

// ImportsBuild reports whether the servers import the providers' image from "make up".
func (b *Blueprint) ImportsBuild() bool {
	return slices.Contains(b.ServerSpec().PreK3sCommands, hostops.ImportCommand)
}
