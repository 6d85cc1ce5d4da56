package node

import (
	"context"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/capk3s/capk3s/test/sandbox/cri"
)

// kubeletConfig has K3s' settings. It is completed by [cri.KubeletSettings].
const kubeletConfig = `apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
authentication: {x509: {clientCAFile: %q}}
tlsCertFile: %q
tlsPrivateKeyFile: %q
containerRuntimeEndpoint: unix://%s
serializeImagePulls: false
`

// startRealKubelet starts containerd and the kubelet. The agent must have written the kubelet's kubeconfig.
func startRealKubelet(ctx context.Context, spec *Spec) error {
	socket, err := startContainerd(ctx, spec)
	if err != nil {
		return err
	}
	path := func(name string) string { return filepath.Join(spec.agentDir, name) }
	config, dropIns := path("etc/kubelet.conf"), path("etc/kubelet.conf.d")
	content := fmt.Sprintf(kubeletConfig, path("client-ca.crt"), path("serving-kubelet.crt"), path("serving-kubelet.key"), socket)
	if err := writeFile(config, content+cri.KubeletSettings, 0o600); err != nil {
		return fmt.Errorf("configuring the kubelet: %w", err)
	}
	if err := os.MkdirAll(dropIns, 0o700); err != nil {
		return fmt.Errorf("configuring the kubelet: %w", err)
	}
	flags := []string{"--config=" + config, "--config-dir=" + dropIns, "--kubeconfig=" + path("kubelet.kubeconfig")}
	return startComponent(ctx, podsDir+"/kubelet", append(flags, spec.flags()...)...)
}

// flags returns the kubelet's flags that describe the Node. The user's flags come last, so they take precedence.
func (s *Spec) flags() []string {
	var ips []string
	for _, ip := range s.IPs {
		ips = append(ips, ip.String())
	}
	flags := []string{"--hostname-override=" + s.Name, "--node-ip=" + strings.Join(ips, ",")}
	for _, key := range slices.Sorted(maps.Keys(s.Labels)) {
		flags = append(flags, "--node-labels="+key+"="+s.Labels[key])
	}
	var taints []string
	for _, taint := range s.Taints {
		if taint.Key == UninitializedTaint {
			// With this flag, the kubelet adds the taint itself.
			flags = append(flags, "--cloud-provider=external")
			continue
		}
		taints = append(taints, taint.ToString())
	}
	if len(taints) > 0 {
		flags = append(flags, "--register-with-taints="+strings.Join(taints, ","))
	}
	for _, arg := range s.kubeletArgs {
		flags = append(flags, "--"+strings.TrimLeft(arg, "-"))
	}
	return flags
}

// completeNode adds K3s' annotations to the Node that the real kubelet registers, and the external addresses that
// K3s' cloud controller would add. It fails until the Node exists.
func (k *Kubelet) completeNode(ctx context.Context) error {
	if err := k.annotate(ctx); err != nil || len(k.spec.ExternalIPs) == 0 {
		return err
	}
	addresses := map[string][]corev1.NodeAddress{"addresses": k.spec.status().Addresses}
	return k.patch(ctx, map[string]any{"status": addresses}, "status")
}
