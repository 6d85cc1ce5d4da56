package node

import (
	"context"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"
)

// kubeletConfig has K3s' settings first. The others let the kubelet run in a sandbox without changing the host: it
// manages no cgroups, evicts no pods, and fails rather than write a kernel setting.
const kubeletConfig = `apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
authentication: {x509: {clientCAFile: %q}}
tlsCertFile: %q
tlsPrivateKeyFile: %q
containerRuntimeEndpoint: unix://%s
failSwapOn: false
serializeImagePulls: false
volumePluginDir: /var/lib/kubelet/volumeplugins

cgroupDriver: cgroupfs
cgroupsPerQOS: false
enforceNodeAllocatable: []
evictionHard: {memory.available: "0%%"}
failCgroupV1: false
featureGates: {KubeletInUserNamespace: true}
imageGCHighThresholdPercent: 100
localStorageCapacityIsolation: false
makeIPTablesUtilChains: false
protectKernelDefaults: true
resolvConf: ""
`

// startRealKubelet starts containerd and the kubelet, which reaches kube-apiserver with the files that access names.
func startRealKubelet(ctx context.Context, spec *Spec, access *rest.Config) error {
	if err := startContainerd(ctx, spec); err != nil {
		return err
	}
	path := func(name string) string { return filepath.Join(spec.agentDir, name) }
	config, kubeconfig := path("etc/kubelet.conf"), path("kubelet.kubeconfig")
	content := fmt.Sprintf(kubeletConfig, path("client-ca.crt"), path("serving-kubelet.crt"), path("serving-kubelet.key"), containerdSocket)
	if err := writeFile(config, content, 0o600); err != nil {
		return fmt.Errorf("configuring the kubelet: %w", err)
	}
	err := clientcmd.WriteToFile(clientcmdapi.Config{
		Clusters:       map[string]*clientcmdapi.Cluster{"local": {Server: access.Host, CertificateAuthority: access.CAFile}},
		AuthInfos:      map[string]*clientcmdapi.AuthInfo{"user": {ClientCertificate: access.CertFile, ClientKey: access.KeyFile}},
		Contexts:       map[string]*clientcmdapi.Context{"default": {Cluster: "local", AuthInfo: "user"}},
		CurrentContext: "default",
	}, kubeconfig)
	if err != nil {
		return fmt.Errorf("writing the kubelet's kubeconfig: %w", err)
	}
	return startComponent(ctx, podsDir+"/kubelet", append([]string{"--config=" + config, "--kubeconfig=" + kubeconfig}, spec.flags()...)...)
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
