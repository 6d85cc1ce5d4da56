package v1beta4

// ValidationMode selects strict or relaxed validation for spec.machineNaming or spec.rollout.before.
// +kubebuilder:validation:Enum=Strict;Relaxed
type ValidationMode string

const (
	// StrictValidation applies the v1beta4 validation rules. It is the default.
	StrictValidation ValidationMode = "Strict"

	// RelaxedValidation applies the looser v1beta3 validation rules. Without it, an object that was valid in v1beta3 could be
	// rejected when clusterctl move or a backup restore recreates it as v1beta4.
	RelaxedValidation ValidationMode = "Relaxed"
)

// MaxCertificatesExpiryDays is the highest value of rollout.before.certificatesExpiryDays with [StrictValidation].
const MaxCertificatesExpiryDays = 300
