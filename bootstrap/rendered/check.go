package rendered

import (
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/bootstrap/internal/bootdata"
	"github.com/capk3s/capk3s/bootstrap/internal/cloudconfig"
	"github.com/capk3s/capk3s/bootstrap/internal/userdata"
	"github.com/capk3s/capk3s/internal/existinghosts"
)

// Check returns an error if the spec cannot be rendered into bootstrap data for a server with the given K3s version. For a valid
// spec, it returns warnings about settings that K3s would ignore and about fields that are unlikely to work (see [Notices]).
func Check(spec *bootstrapv1.KThreesConfigSpec, version string) (ignored []string, err error) {
	return check(bootdata.JoiningServer, spec, version)
}

// CheckWorker is like [Check], but for a worker.
func CheckWorker(spec *bootstrapv1.KThreesConfigSpec, version string) (ignored []string, err error) {
	return check(bootdata.Worker, spec, version)
}

// CheckInfrastructure returns an error if a server's spec needs a feature that the provider of the given kind of infrastructure
// template is known to lack.
func CheckInfrastructure(spec *bootstrapv1.KThreesConfigSpec, version, templateKind string) error {
	kind := strings.TrimSuffix(templateKind, "Template")
	if !existinghosts.IsMachineKind(kind) {
		return nil
	}
	m, err := assemble(bootdata.JoiningServer, spec, version)
	if err != nil {
		return err
	}
	m.ExistingHost = &bootdata.Claim{Kind: kind}
	return checkEncoding(spec, m)
}

func check(role bootdata.Role, spec *bootstrapv1.KThreesConfigSpec, version string) (ignored []string, err error) {
	m, err := assemble(role, spec, version)
	if err != nil {
		return nil, err
	}
	if err := checkEncoding(spec, m); err != nil {
		return nil, err
	}
	_, ignored = m.Config.WithoutIgnored(version)
	return slices.Concat(ignored, bootdata.SkippedRegistryKeys(m.Registries), cloudconfig.Notices(spec)), nil
}

// checkEncoding returns an error if the bootstrap data cannot be encoded or is too large for a Secret.
func checkEncoding(spec *bootstrapv1.KThreesConfigSpec, m bootdata.Machine) error {
	plan, err := m.Plan()
	if err != nil {
		return err
	}
	if _, err := cloudconfig.Parse(spec.CloudConfig.AdditionalConfig); err != nil {
		return err
	}
	size := 0
	for _, file := range plan.Files {
		size += len(file.Content)
	}
	// The files and additionalConfig were validated above, so the only remaining error for a cloud-config is that it is too
	// large. Skip rendering if the files are far below the Secret size limit. This saves time, because the check runs on every
	// reconcile.
	if spec.Format != bootstrapv1.Ignition && m.ExistingHost == nil && size < corev1.MaxSecretSize/2 {
		return nil
	}
	data, err := userdata.Render(spec, m)
	if len(data) > corev1.MaxSecretSize {
		return fmt.Errorf("files: %d bytes of bootstrap data do not fit into a Secret. Download large files with a command instead", len(data))
	}
	return err
}
