package v1beta4

// ValidationMode selects whether the other fields in the same struct are validated with strict or relaxed rules.
// +kubebuilder:validation:Enum=Strict;Relaxed
type ValidationMode string

const (
	// StrictValidation applies the v1beta4 validation rules. It is the default.
	StrictValidation ValidationMode = "Strict"

	// RelaxedValidation applies the looser v1beta3 validation rules, so that objects created as v1beta3 can still be moved with
	// clusterctl or restored from a backup.
	RelaxedValidation ValidationMode = "Relaxed"
)

// MaxCertificatesExpiryDays is the highest value of rollout.before.certificatesExpiryDays with [StrictValidation].
const MaxCertificatesExpiryDays = 300
