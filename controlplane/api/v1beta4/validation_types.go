package v1beta4

// ValidationMode selects how strictly the sibling fields are validated.
// +kubebuilder:validation:Enum=Strict;Relaxed
type ValidationMode string

const (
	// StrictValidation applies the current rules; it is the default.
	StrictValidation ValidationMode = "Strict"

	// RelaxedValidation applies the rules of API version v1beta3, so that objects created in that version can be moved and restored.
	RelaxedValidation ValidationMode = "Relaxed"
)

// MaxCertificatesExpiryDays is the highest value of rollout.before.certificatesExpiryDays with [StrictValidation].
const MaxCertificatesExpiryDays = 300
