package machines

// NewName generates a Machine name from spec.machineNaming.template.
func (g *Group) NewName() string { return g.builder().Naming().New() }

// CheckNaming returns an error if spec.machineNaming.template does not produce a valid name.
func (g *Group) CheckNaming() error { return g.builder().Naming().Check() }
