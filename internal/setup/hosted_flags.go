package setup

import (
	"errors"
	"fmt"
	"net/netip"
	"slices"
	"strings"

	"github.com/spf13/pflag"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"
	utilnet "k8s.io/apimachinery/pkg/util/net"
	"k8s.io/apimachinery/pkg/util/validation"
	metav1ac "k8s.io/client-go/applyconfigurations/meta/v1"
	networkingv1ac "k8s.io/client-go/applyconfigurations/networking/v1"

	controlplanecontrollers "github.com/capk3s/capk3s/controlplane/controllers"
)

func addHostedFlags(fs *pflag.FlagSet, o *controlplanecontrollers.HostedPodOptions) {
	fs.StringVar(&o.ImageRepository, "hosted-image-repository", controlplanecontrollers.DefaultHostedImageRepository,
		"The image of hosted servers, without a tag.")
	fs.StringVar(&o.ImagePullSecret, "hosted-image-pull-secret", "", "The name of a pull Secret for that image, in the namespace of each hosted control plane.")
	fs.StringVar(&o.PriorityClassName, "hosted-priority-class", "", "The PriorityClass of hosted servers.")
	fs.Var((*tolerations)(&o.Tolerations), "hosted-tolerations",
		"The taints that hosted servers tolerate, separated by commas, each as key=value:effect, or as key:effect for any value.")
	fs.StringSliceVar(&o.ServiceAnnotations, "hosted-service-annotations", nil,
		"The annotation keys that a hosted control plane may set on its Services. A key that ends in * allows all keys with that prefix.")
	fs.Var(listFlag[utilnet.PortRange]{&o.LoadBalancerPorts, parsePorts}, "hosted-load-balancer-ports",
		"The ports that a new hosted control plane may have on a load balancer, such as 7443,8000-8099. Empty means all.")
	fs.Func("hosted-load-balancer-class", "The `class` (loadBalancerClass) of the Services of new hosted control planes.", func(class string) error {
		if o.LoadBalancerClass = class; class != "" && len(validation.IsQualifiedName(class)) > 0 {
			return errors.New("write a name such as example.com/internal")
		}
		return nil
	})
	fs.Var(listFlag[*networkingv1ac.NetworkPolicyPeerApplyConfiguration]{&o.DNSPeers, parsePeer}, "hosted-dns-peers",
		"The destinations that hosted servers may reach on port 53, each as a CIDR, or as namespace:label=value for Pods. Empty means all.")
	fs.Func("hosted-node-selector", "The Node `labels` that the servers of new hosted control planes require, as label=value, separated by commas.",
		func(selector string) (err error) {
			o.NodeSelector, err = labels.ConvertSelectorToLabelsMap(selector)
			return err
		})
}

// tolerations is a flag that lists taints.
type tolerations []corev1.Toleration

// Type implements [pflag.Value].
func (*tolerations) Type() string { return "strings" }

// String implements [pflag.Value].
func (t *tolerations) String() string {
	taints := make([]string, len(*t))
	for i, toleration := range *t {
		taints[i] = (&corev1.Taint{Key: toleration.Key, Value: toleration.Value, Effect: toleration.Effect}).ToString()
	}
	return strings.Join(taints, ",")
}

// Set implements [pflag.Value].
func (t *tolerations) Set(list string) error {
	effects := []corev1.TaintEffect{corev1.TaintEffectNoSchedule, corev1.TaintEffectPreferNoSchedule, corev1.TaintEffectNoExecute}
	for _, taint := range strings.FieldsFunc(list, func(r rune) bool { return r == ',' }) {
		pair, effect, _ := strings.Cut(taint, ":")
		key, value, hasValue := strings.Cut(pair, "=")
		toleration := corev1.Toleration{Key: key, Operator: corev1.TolerationOpExists, Value: value, Effect: corev1.TaintEffect(effect)}
		if len(validation.IsQualifiedName(key))+len(validation.IsValidLabelValue(value)) > 0 || !slices.Contains(effects, toleration.Effect) {
			return fmt.Errorf("%q is not a taint: write key=value:effect or key:effect, with one of the effects %v", taint, effects)
		}
		if hasValue {
			toleration.Operator = corev1.TolerationOpEqual
		}
		*t = append(*t, toleration)
	}
	return nil
}

// listFlag is a flag whose values are separated by commas. Its default is empty.
type listFlag[T any] struct {
	values *[]T
	parse  func(string) (T, error)
}

// Type implements [pflag.Value].
func (listFlag[T]) Type() string { return "strings" }

// String implements [pflag.Value]. pflag calls it only for the default.
func (listFlag[T]) String() string { return "" }

// Set implements [pflag.Value].
func (f listFlag[T]) Set(list string) error {
	for _, text := range strings.FieldsFunc(list, func(r rune) bool { return r == ',' }) {
		value, err := f.parse(text)
		if err != nil {
			return err
		}
		*f.values = append(*f.values, value)
	}
	return nil
}

func parsePorts(text string) (ports utilnet.PortRange, _ error) {
	if ports.Set(text) != nil || ports.Base < 1 {
		return ports, fmt.Errorf("%q is not a port: write a number from 1 to 65535, or a range such as 8000-8099", text)
	}
	return ports, nil
}

func parsePeer(text string) (*networkingv1ac.NetworkPolicyPeerApplyConfiguration, error) {
	if cidr, err := netip.ParsePrefix(text); err == nil {
		return networkingv1ac.NetworkPolicyPeer().WithIPBlock(networkingv1ac.IPBlock().WithCIDR(cidr.Masked().String())), nil
	}
	namespace, label, _ := strings.Cut(text, ":")
	pods, err := labels.ConvertSelectorToLabelsMap(label)
	if err != nil || len(pods) == 0 || len(validation.IsDNS1123Label(namespace)) > 0 {
		return nil, fmt.Errorf("%q is not a destination: write a CIDR such as 10.0.0.2/32, or Pods such as kube-system:k8s-app=kube-dns", text)
	}
	return networkingv1ac.NetworkPolicyPeer().WithPodSelector(metav1ac.LabelSelector().WithMatchLabels(pods)).
		WithNamespaceSelector(metav1ac.LabelSelector().WithMatchLabels(map[string]string{corev1.LabelMetadataName: namespace})), nil
}
