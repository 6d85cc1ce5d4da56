package speccheck

import (
	"fmt"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/outdated"
)

// ExpiryDays reports a certificatesExpiryDays value that is too large to be used.
func ExpiryDays(spec *controlplanev1.KThreesControlPlaneSpec) []string {
	wanted, used := spec.Rollout.Before.CertificatesExpiryDays, outdated.ExpiryDays(spec)
	if wanted == used {
		return nil
	}
	if spec.Rollout.Strategy.Type == controlplanev1.InPlace {
		return []string{fmt.Sprintf("spec.rollout.before.certificatesExpiryDays is %d, but a restart does not renew certificates that early, "+
			"so %d is used. Set it to at most %[2]d", wanted, used)}
	}
	return []string{fmt.Sprintf("spec.rollout.before.certificatesExpiryDays is %d, which would replace every new server at once, "+
		"so %d is used. Set it to at most %d", wanted, used, controlplanev1.MaxCertificatesExpiryDays)}
}
