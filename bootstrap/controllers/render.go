package controllers

import (
	"cmp"
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/bootstrap/internal/userdata"
)

func formatOf(spec *bootstrapv1.KThreesConfigSpec) bootstrapv1.Format {
	return cmp.Or(spec.Format, bootstrapv1.CloudConfig)
}

// checkFitsSecret returns an error if the bootstrap data is too large for a Secret. Call it before taking the init lock, so that
// a server whose data cannot be stored never holds the lock.
func checkFitsSecret(content map[string][]byte) error {
	size, limit := len(content[valueKey]), corev1.MaxSecretSize
	for key, value := range content {
		if key != valueKey {
			limit -= len(key) + len(value)
		}
	}
	if size <= limit {
		return nil
	}
	return invalid(fmt.Errorf("files: the bootstrap data is %d bytes, but a Secret can hold only %d. Download large files "+
		"with a command instead", size, limit))
}

// sizeWarning returns a warning that lists the clouds whose user data limit is below size, or "" if there are none.
func sizeWarning(size int) string {
	var clouds []string
	for _, limit := range userdata.Limits {
		if size > limit.Bytes {
			clouds = append(clouds, fmt.Sprintf("%s (%d)", limit.Cloud, limit.Bytes))
		}
	}
	if len(clouds) == 0 {
		return ""
	}
	return fmt.Sprintf("The bootstrap data is %d bytes, which exceeds the user data limit of %s. %s",
		size, strings.Join(clouds, ", "), userdata.EC2.Remedy())
}
