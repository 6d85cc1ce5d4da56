// Package existinghost renders bootstrap data for k0smotron's RemoteMachine, which provisions an existing host over SSH.
//
// That provider uploads the files of a cloud-config before it runs any command, and ignores their encodings and owners. The data
// therefore has a single file: a script that checks that the host is unused before it writes the other files.
package existinghost

import (
	"cmp"
	_ "embed"
	"encoding/base64"
	"errors"
	"fmt"
	"net/netip"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/bootstrap/internal/bootdata"
	"github.com/capk3s/capk3s/bootstrap/internal/cloudconfig"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// Kind is the kind of the provider's infrastructure machines.
const Kind = "RemoteMachine"

// nodeLabel lets the provider find the Node of a Machine whose SSH address is not one of the host's own, as behind NAT.
const nodeLabel = "k0smotron.io/machine-name"

var (
	//go:embed common.sh
	common string
	//go:embed claim.sh
	claim string
	//go:embed cleanup.sh
	cleanup string
)

// Render returns the cloud-config for a machine whose ExistingHost is set. It returns an error if the spec needs cloud-init or
// Ignition. Error messages start with the path of the invalid field.
func Render(spec *bootstrapv1.KThreesConfigSpec, m bootdata.Machine) ([]byte, error) {
	switch {
	case spec.Format == bootstrapv1.Ignition:
		return nil, errors.New("format: a RemoteMachine cannot use Ignition. Remove the field")
	case spec.Compression == bootstrapv1.CompressionGzip:
		return nil, errors.New("compression: a RemoteMachine cannot read compressed bootstrap data. Remove the field")
	case spec.CloudConfig.AdditionalConfig != "":
		return nil, errors.New("cloudConfig.additionalConfig: a RemoteMachine does not run cloud-init. Use files or preK3sCommands instead")
	}
	plan, err := m.Plan()
	if err != nil {
		return nil, err
	}
	if plan.Files, err = cloudconfig.StaticFiles(m, plan.Files); err != nil {
		return nil, err
	}
	if name := m.ExistingHost.Name; len(validation.IsValidLabelValue(name)) == 0 {
		label, err := k3s.Config{"node-label+": []string{nodeLabel + "=" + name}}.YAML()
		if err != nil {
			return nil, err
		}
		plan.Files = append(plan.Files, bootdata.SecretFile(k3s.ConfigPath+".d/zz-machine.yaml", label))
	}
	// The provider creates the directory with the mode of the file.
	file := bootdata.File{Path: "/run/cluster-api-k3s/" + m.ExistingHost.UID + ".sh", Permissions: "0700", Content: []byte(script(m, plan))}
	return cloudconfig.RenderScript(file)
}

// script returns the shell script that claims the host and carries out the plan.
func script(m bootdata.Machine, plan bootdata.Plan) string {
	endpoint := ""
	if address, err := netip.ParseAddr(m.Endpoint.Host); err == nil {
		endpoint = address.String()
	}
	host := m.ExistingHost
	header := fmt.Sprintf("machine=%s\ndata=%s\nbin=%s\nendpoint=%s\n",
		words(host.Namespace+"/"+host.Name+" ("+host.UID+")"), words(m.Config.DataDir()),
		words(cmp.Or(string(m.Install.Environment["INSTALL_K3S_BIN_DIR"]), "/usr/local/bin")), words(endpoint)) + common

	encode := base64.StdEncoding.EncodeToString
	lines := []string{header, preflight, hostChecks(m), claim, words("claim", encode([]byte(header+cleanup))), words("bypass_proxy", m.NoProxy())}
	for i, file := range plan.Files {
		mode, operation, filter := cmp.Or(file.Permissions, "0644"), "replace", "cat"
		if file.Append {
			mode, operation = file.Permissions, "append"
		}
		if file.Gzipped {
			filter = "gunzip"
		}
		lines = append(lines, words("write_file", fmt.Sprintf("%04d", i), file.Path, mode, file.Owner, operation, filter, encode(file.Content)))
	}
	return strings.Join(append(lines, "bootstrap "+plan.CommandLine(), ""), "\n")
}

// words quotes each text as one word of a shell command.
func words(texts ...string) string { return bootdata.Plan{Command: texts}.CommandLine() }
