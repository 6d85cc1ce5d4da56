package machines

import "github.com/capk3s/capk3s/internal/spec/machinename"

// NewName generates a Machine name from spec.machineNaming.template.
func (g *Group) NewName() string { return g.naming().New() }

// CheckNaming returns an error if spec.machineNaming.template does not produce a valid name.
func (g *Group) CheckNaming() error { return g.naming().Check() }

func (g *Group) naming() machinename.Naming {
	return machinename.Naming{Template: g.ControlPlane.Spec.MachineNaming.Template, Cluster: g.Cluster.Name, ControlPlane: g.ControlPlane.Name}
}
