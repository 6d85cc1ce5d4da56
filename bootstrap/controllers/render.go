package controllers

import (
	"cmp"
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
)

func formatOf(spec *bootstrapv1.KThreesConfigSpec) bootstrapv1.Format {
	return cmp.Or(spec.Format, bootstrapv1.CloudConfig)
}

// sizeLimits lists the maximum size of user data for each cloud. Some infrastructure providers work around these limits.
var sizeLimits = []struct {
	cloud string
	bytes int
}{
	{"Amazon EC2", 16 << 10},
	{"Hetzner Cloud", 32 << 10},
	{"OpenStack", 48 << 10}, // 64 KiB of base64
	{"Azure", 64 << 10},
	{"Google Cloud", 256 << 10},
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
	for _, limit := range sizeLimits {
		if size > limit.bytes {
			clouds = append(clouds, fmt.Sprintf("%s (%d)", limit.cloud, limit.bytes))
		}
	}
	if len(clouds) == 0 {
		return ""
	}
	return fmt.Sprintf("The bootstrap data is %d bytes, which exceeds the user data limit of %s. Reduce the size of spec.files, or "+
		"download large files with a command", size, strings.Join(clouds, ", "))
}
