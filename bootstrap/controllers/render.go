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

// sizeLimits are how many bytes of user data clouds take. Some infrastructure providers have ways around them.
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

// fitsSecret refuses bootstrap data that no Secret can hold, before anything is written for their sake.
func fitsSecret(content map[string][]byte) error {
	size, limit := len(content[valueKey]), corev1.MaxSecretSize
	for key, value := range content {
		if key != valueKey {
			limit -= len(key) + len(value)
		}
	}
	if size <= limit {
		return nil
	}
	return invalid(fmt.Errorf("files: the bootstrap data have %d bytes, more than the %d that a Secret holds: make the files smaller, or let "+
		"a command download what is big", size, limit))
}

// sizeWarning says which clouds may refuse bootstrap data of that size; it is empty if none does.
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
	return fmt.Sprintf("The bootstrap data have %d bytes, more than these take as user data: %s. Make spec.files smaller, or let a command "+
		"download what is big", size, strings.Join(clouds, ", "))
}
