package rendered

import (
	"context"
	"fmt"
	"net/netip"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/bootstrap/internal/bootdata"
	"github.com/capk3s/capk3s/bootstrap/internal/nodeconfig"
	"github.com/capk3s/capk3s/bootstrap/internal/userdata"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// tokenSize is the space that CheckSize reserves for the tokens, which it does not read.
const tokenSize = 256

// CheckSize compares the bootstrap data of a server with the user data limit of an infrastructure machine template's cloud. It
// returns what the user must fix for a server that joins, and for one that restores a snapshot. A result is empty if the data fits,
// or if that is unknown. CheckSize reads the spec's Secrets only for a cloud with a known limit. serverCA is the server CA's bundle.
func CheckSize(
	ctx context.Context, spec *bootstrapv1.KThreesConfigSpec, version string, endpoint k3s.Endpoint, serverCA []byte, template *unstructured.Unstructured,
	readers ...client.Reader,
) (joining, restored string) {
	limit, compresses := limitOf(template)
	if limit.Bytes == 0 {
		return "", ""
	}
	content, err := readContent(ctx, template.GetNamespace(), spec, readers...)
	if err != nil {
		return "", ""
	}
	check := func(role bootdata.Role) string {
		size, err := sizeOf(spec, &nodeconfig.Node{Role: role, Version: version, Endpoint: endpoint, Content: content}, serverCA, compresses)
		if err != nil || size <= limit.Bytes {
			return ""
		}
		return fmt.Sprintf("The bootstrap data of a %s would be about %d bytes, which exceeds the user data limit of %s (%d). %s",
			role, size, limit.Cloud, limit.Bytes, limit.Remedy())
	}
	joining = check(bootdata.JoiningServer)
	if k3s.UsesDatastore(spec) {
		return joining, ""
	}
	return joining, check(bootdata.RestoredServer)
}

// sizeOf estimates the size of the user data, with typical values for the inputs that a new Machine adds.
func sizeOf(spec *bootstrapv1.KThreesConfigSpec, node *nodeconfig.Node, serverCA []byte, compresses bool) (int, error) {
	node.Snapshots = k3s.NewSnapshotDefaults(strings.Repeat("f", 60), node.Version, 3)
	m, err := node.Assemble()
	if err != nil {
		return 0, err
	}
	m.ServerCA = serverCA
	m.PackInline = true
	m.BackdatePasswords = true
	m.Snapshot = strings.Repeat("s", 80)
	for i := range byte(3) {
		m.Peers = append(m.Peers, netip.AddrFrom4([4]byte{192, 168, 100, 100 + i}))
	}
	data, err := userdata.Render(spec, m)
	if err == nil && compresses {
		data, err = bootdata.Compress(data)
	}
	return len(data) + tokenSize, err
}

// limitOf returns the limit that applies to a template's machines, and whether their provider compresses the data first.
func limitOf(template *unstructured.Unstructured) (limit userdata.Limit, compresses bool) {
	limit = userdata.LimitOf(template.GetKind())
	if limit != userdata.EC2 {
		return limit, false
	}
	// By default, the AWS provider stores the data in S3 or Secrets Manager, and the user data only points to it.
	spec, _, _ := unstructured.NestedMap(template.Object, "spec", "template", "spec")
	if ignition, found, _ := unstructured.NestedMap(spec, "ignition"); found {
		if ignition["storageType"] != "UnencryptedUserData" {
			return userdata.Limit{}, false
		}
		return limit, false
	}
	if direct, _, _ := unstructured.NestedBool(spec, "cloudInit", "insecureSkipSecretsManager"); !direct {
		return userdata.Limit{}, false
	}
	return limit, spec["uncompressedUserData"] == false
}
