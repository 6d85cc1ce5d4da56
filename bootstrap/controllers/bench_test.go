package controllers

import (
	"fmt"
	"testing"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/bootstrap/internal/userdata"
)

// BenchmarkUserDataBytes reports the size of the user data for each role and format with an empty spec. It does not measure time.
func BenchmarkUserDataBytes(b *testing.B) {
	for _, limit := range userdata.Limits {
		fmt.Printf("limit of user data: %d bytes, %s\n", limit.Bytes, limit.Cloud)
	}
	for _, format := range []struct {
		name string
		spec bootstrapv1.KThreesConfigSpec
	}{
		{"cloud-config", bootstrapv1.KThreesConfigSpec{}},
		{"cloud-config-compressed", bootstrapv1.KThreesConfigSpec{Compression: bootstrapv1.CompressionGzip}},
		{"cloud-config-cis", bootstrapv1.KThreesConfigSpec{Profile: bootstrapv1.ProfileCIS}},
		{"ignition", bootstrapv1.KThreesConfigSpec{Format: bootstrapv1.Ignition}},
		{"ignition-cis", bootstrapv1.KThreesConfigSpec{Format: bootstrapv1.Ignition, Profile: bootstrapv1.ProfileCIS}},
	} {
		f := newFixture(b).withGeneratedSecrets()
		for _, role := range []string{"first-server", "restored-server", "joining-server", "worker"} {
			size := userDataSize(f, role, format.spec)
			b.Run(fmt.Sprintf("%s/%s", format.name, role), func(b *testing.B) {
				b.ReportMetric(float64(size), "bytes")
				b.ReportMetric(100*float64(size)/float64(userdata.EC2.Bytes), "%-of-smallest-limit")
				b.ReportMetric(0, "ns/op")
			})
		}
	}
}
