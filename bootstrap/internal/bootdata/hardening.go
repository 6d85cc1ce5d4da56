package bootdata

import (
	"embed"
	"path"

	"github.com/capk3s/capk3s/pkg/k3s"
)

// kernelSettingsPath is the path of the sysctl file for the CIS profile. The bootstrap script applies the file on the first boot,
// and the operating system applies it on later boots.
const kernelSettingsPath = "/etc/sysctl.d/90-k3s-cis.conf"

//go:embed hardening
var hardening embed.FS

// hardeningFiles returns the files that the K3s CIS hardening guide requires.
func (m Machine) hardeningFiles() []File {
	files := []File{{Path: kernelSettingsPath, Content: embedded("sysctl.conf")}}
	if m.Role == Worker {
		return files
	}
	dir := m.Config.DataDir()
	return append(files,
		SecretFile(path.Join(dir, k3s.AuditPolicyFile), embedded("audit.yaml")),
		SecretFile(path.Join(dir, k3s.AdmissionFile), embedded("admission.yaml")))
}

// embedded returns a hardening file that is embedded in the binary.
func embedded(name string) []byte {
	content, err := hardening.ReadFile("hardening/" + name)
	if err != nil {
		panic(err)
	}
	return content
}
