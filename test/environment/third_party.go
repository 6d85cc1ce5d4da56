//go:build linux

package environment

import (
	"fmt"
	"os"
	"path/filepath"

	"github.com/capk3s/capk3s/test/programs"
	"github.com/capk3s/capk3s/test/sandbox/cri"
)

// These variables name directories with static binaries of other projects. See test/README.md.
const (
	KubeVIPVariable     = "KUBE_VIP_DIR"
	CoreDNSVariable     = "COREDNS_DIR"
	CertManagerVariable = "CERT_MANAGER_DIR"
	LocalPathVariable   = "LOCAL_PATH_DIR"
)

// addThirdParty adds an image for Cluster API, and for each binary in the directories that the caller has provided. The users are those
// of the projects' own images.
func (r registry) addThirdParty(busybox *cri.Layer) error {
	core, err := programs.Find("cluster-api-core")
	if err != nil {
		return err
	}
	if err := r.addBinary("k8s-staging-cluster-api/cluster-api-controller", core, "manager", "65532"); err != nil {
		return err
	}
	for _, image := range []struct{ repository, variable, binary, user string }{
		{VirtualIPImage, KubeVIPVariable, "kube-vip", ""},
		{"rancher/mirrored-coredns-coredns", CoreDNSVariable, "coredns", ""},
		{"jetstack/cert-manager-controller", CertManagerVariable, "controller", "1000"},
		{"jetstack/cert-manager-webhook", CertManagerVariable, "webhook", "1000"},
		{"jetstack/cert-manager-cainjector", CertManagerVariable, "cainjector", "1000"},
	} {
		if dir := os.Getenv(image.variable); dir != "" {
			if err := r.addBinary(image.repository, filepath.Join(dir, image.binary), image.binary, image.user); err != nil {
				return fmt.Errorf("%s must contain the binary %s: %w", image.variable, image.binary, err)
			}
		}
	}
	if dir := os.Getenv(VSphereVariable); dir != "" {
		if err := r.addVSphere(dir, busybox); err != nil {
			return err
		}
	}
	if dir := os.Getenv(LocalPathVariable); dir != "" {
		return r.addLocalPath(dir, busybox)
	}
	return nil
}

// addLocalPath adds the provisioner, which K3s' manifest finds through PATH, and the image of its helper Pods.
func (r registry) addLocalPath(dir string, busybox *cri.Layer) error {
	const binary = "local-path-provisioner"
	layer, err := cri.NewLayer(cri.Entry{Name: "bin/"}, cri.Entry{Name: "bin/" + binary, Source: filepath.Join(dir, binary)})
	if err != nil {
		return fmt.Errorf("%s must contain the binary %s: %w", LocalPathVariable, binary, err)
	}
	r["rancher/"+binary] = cri.Image{Layers: []*cri.Layer{layer}}
	r["rancher/mirrored-library-busybox"] = cri.Image{Layers: []*cri.Layer{busybox}}
	return nil
}

// addBinary adds an image whose only file is its entry point.
func (r registry) addBinary(repository, source, name, user string) error {
	layer, err := cri.NewLayer(cri.Entry{Name: name, Source: source})
	if err != nil {
		return err
	}
	r[repository] = cri.Image{Layers: []*cri.Layer{layer}, Entrypoint: []string{"/" + name}, User: user}
	return nil
}
