package userdata

import (
	"slices"
	"strings"
)

// Limit is the maximum size of the user data on a cloud. The zero value means that there is no known limit.
type Limit struct {
	Cloud string
	Bytes int

	// kindPrefix begins the kinds of the cloud's infrastructure provider, such as AWSMachine.
	kindPrefix string
}

// EC2 is the only limit that generated data alone can approach.
var EC2 = Limit{"Amazon EC2", 16 << 10, "AWS"}

// Limits lists the known limits, smallest first.
var Limits = []Limit{
	EC2,
	{"Hetzner Cloud", 32 << 10, "HCloud"},
	{"OpenStack", 48 << 10, "OpenStack"}, // 64 KiB of base64
	{"Azure", 64 << 10, "Azure"},
	{"Google Cloud", 256 << 10, "GCP"},
}

// LimitOf returns the limit for a kind of infrastructure machine or template. The providers of these clouds replace no placeholders
// in the bootstrap data, so it is safe to compress the user's files.
func LimitOf(kind string) Limit {
	if i := slices.IndexFunc(Limits, func(limit Limit) bool { return strings.HasPrefix(kind, limit.kindPrefix) }); i >= 0 {
		return Limits[i]
	}
	return Limit{}
}

// Remedy returns the advice for data that exceeds the limit.
func (l Limit) Remedy() string {
	const remedy = "Reduce the size of spec.files, or download large files with a command"
	if l == EC2 {
		return remedy + ". On AWS, set uncompressedUserData to false in the AWSMachineTemplate, so that the provider compresses the data"
	}
	return remedy
}
