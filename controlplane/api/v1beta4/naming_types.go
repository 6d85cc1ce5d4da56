package v1beta4

// MachineNamingSpec controls how Machines are named.
// +kubebuilder:validation:XValidation:rule="!has(self.template) || has(self.validation) && self.validation == 'Relaxed' || self.template.matches('^([a-z0-9.-]|[{]{2} ?[.](cluster[.]name|kthreesControlPlane[.]name|random) ?[}]{2})+$') && !self.template.matches('^[.-]|[.-]$|[.][.-]|-[.]')",message="must produce valid host names: use only lower-case letters, digits, dots, dashes, {{ .cluster.name }}, {{ .kthreesControlPlane.name }} and {{ .random }}, with no dot or dash at the start, at the end or next to a dot",fieldPath=".template"
type MachineNamingSpec struct {
	// template is the template for Machine names. It can use {{ .cluster.name }} and {{ .kthreesControlPlane.name }}, and must
	// contain {{ .random }}. Defaults to {{ .kthreesControlPlane.name }}-{{ .random }}. Names are truncated to 63 characters.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=512
	// +kubebuilder:validation:XValidation:rule="self.matches('\\\\{\\\\{-?\\\\s*\\\\.random\\\\s*-?\\\\}\\\\}')",message="must contain {{ .random }}, so that Machine names are unique"
	Template string `json:"template,omitempty"`

	// validation can be set to Relaxed to allow any Go template action in the name template, except "range", "template" and
	// "block". If the name template then fails to render, the SpecValid condition reports the error. Objects that are converted
	// from v1beta3 get Relaxed if their name template requires it.
	// +optional
	Validation ValidationMode `json:"validation,omitempty"`
}
