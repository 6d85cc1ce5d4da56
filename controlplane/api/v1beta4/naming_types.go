package v1beta4

// MachineNamingSpec says how Machines are named.
// +kubebuilder:validation:XValidation:rule="!has(self.template) || has(self.validation) && self.validation == 'Relaxed' || self.template.matches('^([a-z0-9.-]|[{]{2} ?[.](cluster[.]name|kthreesControlPlane[.]name|random) ?[}]{2})+$') && !self.template.matches('^[.-]|[.-]$|[.][.-]|-[.]')",message="must make host names: write lower-case letters, digits, dots and dashes, besides the variables {{ .cluster.name }}, {{ .kthreesControlPlane.name }} and {{ .random }}, with no dot or dash at the beginning, at the end, or beside a dot",fieldPath=".template"
type MachineNamingSpec struct {
	// template of the names, in which {{ .cluster.name }}, {{ .kthreesControlPlane.name }} and {{ .random }} are
	// replaced. It must contain {{ .random }}. Defaults to {{ .kthreesControlPlane.name }}-{{ .random }}. Names are
	// cut to 63 characters.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=512
	// +kubebuilder:validation:XValidation:rule="self.matches('\\\\{\\\\{-?\\\\s*\\\\.random\\\\s*-?\\\\}\\\\}')",message="must contain {{ .random }}, or two Machines would get one name"
	Template string `json:"template,omitempty"`

	// validation Relaxed allows a Go template with any action except range, template and block. The condition SpecValid
	// reports a template that fails. It is set for objects of API version v1beta3 that need it.
	// +optional
	Validation ValidationMode `json:"validation,omitempty"`
}
