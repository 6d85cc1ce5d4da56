// Package existinghost renders bootstrap data for the providers that run it over SSH, on a host that outlives its Machine.
package existinghost

import (
	"cmp"
	_ "embed"
	"encoding/base64"
	"errors"
	"fmt"
	"net/netip"
	"slices"
	"strings"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/bootstrap/internal/bootdata"
	"github.com/capk3s/capk3s/bootstrap/internal/cloudconfig"
	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/existinghosts/hostscript"
)

//go:embed run.sh
var run string

// Render returns the data for a machine whose ExistingHost is set. It returns an error if the spec needs cloud-init or
// Ignition. Error messages start with the path of the invalid field.
func Render(spec *bootstrapv1.KThreesConfigSpec, m bootdata.Machine) ([]byte, error) {
	switch {
	case spec.Format == bootstrapv1.Ignition:
		return nil, errors.New("format: an existing host cannot use Ignition. Remove the field")
	case spec.Compression == bootstrapv1.CompressionGzip:
		return nil, errors.New("compression: an existing host cannot read compressed bootstrap data. Remove the field")
	case spec.CloudConfig.AdditionalConfig != "":
		return nil, errors.New("cloudConfig.additionalConfig: an existing host does not run cloud-init. Use files or preK3sCommands instead")
	}
	plan, err := m.Plan()
	if err != nil {
		return nil, err
	}
	if plan.Files, err = cloudconfig.StaticFiles(m, plan.Files); err != nil {
		return nil, err
	}
	if m.ExistingHost.Kind == infrav1.MachineKind {
		return forSSHMachine(spec, m, plan)
	}
	return forRemoteMachine(m, plan)
}

// settings returns the variables that the cleanup also needs.
func settings(m bootdata.Machine) string {
	endpoint := ""
	if address, err := netip.ParseAddr(m.Endpoint.Host); err == nil {
		endpoint = address.String()
	}
	bin := cmp.Or(string(m.Install.Environment["INSTALL_K3S_BIN_DIR"]), "/usr/local/bin")
	return fmt.Sprintf("data=%s\nbin=%s\nendpoint=%s\n", hostscript.Words(m.Config.DataDir()), hostscript.Words(bin), hostscript.Words(endpoint))
}

// script returns the shell code that takes a provider's steps, and then carries out the plan.
func script(m bootdata.Machine, plan bootdata.Plan, steps ...string) string {
	encode := base64.StdEncoding.EncodeToString
	lines := slices.Concat([]string{hostscript.Preflight, run}, steps, []string{hostscript.Words("bypass_proxy", m.NoProxy())})
	for i, file := range plan.Files {
		mode, operation, filter := cmp.Or(file.Permissions, "0644"), "replace", "cat"
		if file.Append {
			mode, operation = file.Permissions, "append"
		}
		if file.Gzipped {
			filter = "gunzip"
		}
		lines = append(lines, hostscript.Words("write_file", fmt.Sprintf("%04d", i), file.Path, mode, file.Owner, operation, filter, encode(file.Content)))
	}
	return strings.Join(append(lines, "bootstrap "+plan.CommandLine(), ""), "\n")
}
