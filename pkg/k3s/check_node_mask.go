package k3s

import (
	"net/netip"
	"slices"
	"strconv"
	"strings"
)

// These are the rules of kube-controller-manager's node IPAM controller. Its validation code is private to k8s.io/kubernetes.
const (
	controllerArgs = "kube-controller-manager-arg"
	maskFlag       = "node-cidr-mask-size"

	defaultIPv4Mask, defaultIPv6Mask = 24, 64

	// maxIPv6NodeBits limits how many bits longer a Node's IPv6 mask may be than the mask of the pod range.
	maxIPv6NodeBits = 16
)

// checkNodeMask checks that kube-controller-manager can divide the pod ranges among the Nodes.
func (c *checker) checkNodeMask(pods ranges) {
	if !c.allocatesNodeRanges() {
		return
	}
	masks := map[string]int{}
	for _, flag := range []string{maskFlag, maskFlag + "-ipv4", maskFlag + "-ipv6"} {
		value := c.effective.lastArg(controllerArgs, flag)
		if size, err := strconv.Atoi(value); size != 0 {
			masks[flag] = size
		} else if err != nil && value != "" {
			return
		}
	}
	certain := !pods.assumed && !MaySetElsewhere(c.spec, controllerArgs) && !MaySetElsewhere(c.spec, pods.setting)
	var flags []string
	for _, prefix := range pods.prefixes {
		flags = append(flags, maskFlag+"-"+strings.ToLower(family(prefix.Addr())))
	}
	if len(flags) == 1 && masks[maskFlag] != 0 {
		flags[0] = maskFlag
	}
	for flag := range masks {
		if !slices.Contains(flags, flag) {
			c.failIf(certain, "%s has %s flags that do not fit the IP families of %s, so kube-controller-manager will not start. Use only %s",
				c.source(controllerArgs), maskFlag, pods.source, strings.Join(flags, " and "))
			return
		}
	}
	for i, prefix := range pods.prefixes {
		c.checkMaskSize(pods, prefix, flags[i], masks[flags[i]], certain)
	}
}

// checkMaskSize checks one pod range. mask is the value of flag, or 0 if it is not set.
func (c *checker) checkMaskSize(pods ranges, prefix netip.Prefix, flag string, mask int, certain bool) {
	hostBits := prefix.Addr().BitLen() - prefix.Bits()
	switch {
	case mask != 0:
	case prefix.Addr().Is4():
		mask = defaultIPv4Mask
	default:
		mask = defaultIPv6Mask
	}
	const advice = "Change the range, or set %s=%d in serverConfig.kubeControllerManagerArgs"
	fitting := prefix.Bits() + min(hostBits/2, maxIPv6NodeBits)
	bits := mask - prefix.Bits()
	tooManyNodes := prefix.Addr().Is6() && bits > maxIPv6NodeBits
	switch {
	case bits < 0 || tooManyNodes:
		c.failIf(certain, "%s has the range %s, which kube-controller-manager cannot divide into a /%d for each Node, so K3s will not start. "+advice,
			pods.source, c.quote(pods.setting, prefix), mask, flag, fitting)
	case bits == 0 && c.effective.Effective("flannel-backend") != "none":
		c.warn("%s has the range %s, which has room for only one Node, so no other Node can run Pods. "+advice,
			pods.source, c.quote(pods.setting, prefix), flag, fitting)
	}
}

// allocatesNodeRanges reports whether the node IPAM controller is known to run with the ranges of cluster-cidr.
func (c *checker) allocatesNodeRanges() bool {
	if value := c.effective.lastArg(controllerArgs, "allocate-node-cidrs"); value != "" {
		if allocates, _ := strconv.ParseBool(value); !allocates {
			return false
		}
	}
	return !slices.ContainsFunc(c.effective.Strings(controllerArgs), func(arg string) bool {
		name, value := parseArg(arg)
		return isComputed(name) || name == "cluster-cidr" || name == "controllers" && !strings.Contains(value, "*") ||
			strings.HasPrefix(name, "controllers") && strings.Contains(value, "ipam")
	})
}
