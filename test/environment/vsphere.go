//go:build linux

package environment

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/test/sandbox/cri"
)

// VSphereVariable names a directory with the binaries and manifests of CAPV, vsphere-cpi, govmomi and Helm. See test/README.md.
const VSphereVariable = "VSPHERE_DIR"

// These are the login and the inventory of a [VCenter].
const (
	VCenterUser     = "admin"
	VCenterPassword = "password-of-the-test"
	VCenterTemplate = "DC0_C0_RP0_VM0"
)

// helmJob stands in for the entry point of rancher/klipper-helm, which would download the chart. K3s passes the arguments of "helm install".
// It repeats the job until the release has the label.
const helmJob = `export HOME=/tmp
for file in /config/*.yaml; do set -- "$@" --values "$file"; done
shift
exec /helm upgrade --install --labels "helmcharts.helm.cattle.io/configHash=$CONFIG_HASH" "$@" "$NAME" "/$NAME.tgz"`

// addVSphere adds the images with which K3s installs and runs the cloud controller manager.
func (r registry) addVSphere(dir string, busybox *cri.Layer) error {
	const manager, chart = "vsphere-cloud-controller-manager", "vsphere-cpi.tgz"
	helm, err := cri.NewLayer(cri.Entry{Name: "helm", Source: filepath.Join(dir, "helm")}, cri.Entry{Name: chart, Source: filepath.Join(dir, chart)})
	if err != nil {
		return fmt.Errorf("%s must contain helm and %s: %w", VSphereVariable, chart, err)
	}
	r["rancher/klipper-helm"] = cri.Image{Layers: []*cri.Layer{busybox, helm}, Entrypoint: []string{"sh", "-ec", helmJob, "job"}, User: "1000"}
	return r.addBinary("cloud-pv-vsphere/cloud-provider-vsphere", filepath.Join(dir, manager), manager, "")
}

// StartVSphereProvider runs CAPV, whose components must be installed, with its own arguments, role and webhooks.
func (m *Management) StartVSphereProvider(ctx context.Context) (*Pod, error) {
	key, deployment := client.ObjectKey{Namespace: "capv-system", Name: "capv-controller-manager"}, &appsv1.Deployment{}
	if err := m.Client.Get(ctx, key, deployment); err != nil {
		return nil, fmt.Errorf("reading Deployment %s: %w", key.Name, err)
	}
	// The second volume has default credentials, which our template does not use.
	pod := &deployment.Spec.Template.Spec
	pod.Volumes, pod.Containers[0].VolumeMounts = pod.Volumes[:1], pod.Containers[0].VolumeMounts[:1]
	if err := errors.Join(m.Client.Update(ctx, deployment), writeFiles(m.dir, map[string][]byte{"capv.yaml": []byte("{}")})); err != nil {
		return nil, err
	}
	m.options.Images = map[string]string{pod.Containers[0].Image: filepath.Join(os.Getenv(VSphereVariable), "manager")}
	return m.startPod(ctx, key, []string{"--credentials-file=" + m.path("capv.yaml")})
}

// VCenter is govmomi's simulator, with one cluster in the datacenter DC0.
type VCenter struct {
	// Address is the host of its API. Thumbprint is the SHA-256 of its certificate.
	Address, Thumbprint string

	engine  *Engine
	process *Process
	// booted lists the virtual machines that have had a container. Their index selects their address.
	booted []string
}

// StartVCenter starts the simulator. Call Stop even after an error.
func (e *Engine) StartVCenter(ctx context.Context) (*VCenter, error) {
	v := &VCenter{Address: ManagementAddress(100), engine: e}
	v.process = &Process{
		Name: "vcsim", LogPath: e.MachineLog("vcsim"), path: filepath.Join(os.Getenv(VSphereVariable), "vcsim"),
		args: []string{"-l", net.JoinHostPort(v.Address, "443"), "-username", VCenterUser, "-password", VCenterPassword, "-standalone-host=0", "-autostart=false"},
		ready: func(ctx context.Context) error {
			printed, err := v.govc(ctx, "about.cert", "-thumbprint")
			_, v.Thumbprint, _ = strings.Cut(printed, " ")
			return err
		},
	}
	if err := addAddress(ctx, v.Address); err != nil {
		return v, err
	}
	if err := v.process.launch(ctx); err != nil {
		return v, err
	}
	_, err := v.govc(ctx, "vm.markastemplate", VCenterTemplate)
	return v, err
}

// Stop ends the simulator.
func (v *VCenter) Stop() { v.process.Kill() }

func (v *VCenter) govcEnv() []string {
	return []string{
		"GOVC_URL=" + v.Address, "GOVC_INSECURE=true", "GOVC_USERNAME=" + VCenterUser, "GOVC_PASSWORD=" + VCenterPassword, "GOVMOMI_HOME=" + v.engine.path("govc"),
	}
}

// GovcFunction returns the definition of a shell function that runs govc against the simulator.
func (v *VCenter) GovcFunction() string {
	return "govc() { env -i " + strings.Join(v.govcEnv(), " ") + " " + filepath.Join(os.Getenv(VSphereVariable), "govc") + ` "$@"; }` + "\n"
}

func (v *VCenter) govc(ctx context.Context, args ...string) (string, error) {
	cmd := exec.CommandContext(ctx, filepath.Join(os.Getenv(VSphereVariable), "govc"), args...)
	cmd.Env = v.govcEnv()
	var stderr strings.Builder
	cmd.Stderr = &stderr
	printed, err := cmd.Output()
	if err != nil {
		err = fmt.Errorf("govc %s: %w: %s", args[0], err, &stderr)
	}
	return strings.TrimSpace(string(printed)), err
}

// VirtualMachines returns the names of the virtual machines that match a pattern, and further filters of "govc find".
func (v *VCenter) VirtualMachines(ctx context.Context, pattern string, filters ...string) ([]string, error) {
	printed, err := v.govc(ctx, append([]string{"find", "/DC0/vm", "-type", "m", "-name", pattern}, filters...)...)
	return strings.Fields(strings.ReplaceAll(printed, "/DC0/vm/", "")), err
}
