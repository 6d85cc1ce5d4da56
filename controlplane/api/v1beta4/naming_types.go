package v1beta4

// MachineNamingSpec controls how Machines are named.
// +kubebuilder:validation:XValidation:rule="!has(self.template) || has(self.validation) && self.validation == 'Relaxed' || self.template.matches('^([a-z0-9.-]|[{]{2} ?[.](cluster[.]name|kthreesControlPlane[.]name|random) ?[}]{2})+$') && !self.template.matches('^[.-]|[.-]$|[.][.-]|-[.]')",message="template must produce valid host names. Use only lower-case letters, digits, dots, dashes, {{ .cluster.name }}, {{ .kthreesControlPlane.name }} and {{ .random }}. Each dot-separated part must start and end with a letter, digit or variable",fieldPath=".template"
type MachineNamingSpec struct {
	// template is the template for Machine names. It can use {{ .cluster.name }} and {{ .kthreesControlPlane.name }}, and must
	// contain {{ .random }}. Defaults to {{ .kthreesControlPlane.name }}-{{ .random }}. Names are truncated to 63 characters.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=512
	// +kubebuilder:validation:XValidation:rule="self.matches('\\\\{\\\\{-?\\\\s*\\\\.random\\\\s*-?\\\\}\\\\}')",message="must contain {{ .random }}, so that Machine names are unique"
	Template string `json:"template,omitempty"`

	// validation selects how strictly the template field is validated. Relaxed allows any Go template action except "range",
	// "template" and "block"; rendering errors are then reported in the SpecValid condition. Defaults to Strict. Conversion from
	// v1beta3 sets Relaxed if the template would fail strict validation.
	// +optional
	Validation ValidationMode `json:"validation,omitempty"`
}
