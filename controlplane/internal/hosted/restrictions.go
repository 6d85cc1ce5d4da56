package hosted

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"
	utilnet "k8s.io/apimachinery/pkg/util/net"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/yaml"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/hosted/servicelb"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// An administrator's restriction of ports or Nodes is only a warning for a control plane that ran before it. The config Secret shows
// how the control plane ran. It is moved and restored with the cluster, and unlike an annotation, the spec's author cannot forge it.
// These keys of that Secret have empty values.
const (
	// restrictedNodesKey is present if [PodOptions.NodeSelector] applies.
	restrictedNodesKey = "restricted-nodes"

	// noLoadBalancerKey is present if the port in config.yaml is not the port of a load balancer.
	noLoadBalancerKey = "no-load-balancer"
)

// restrict applies the administrator's restrictions to the scope's configuration. stored is the data of the config Secret, or nil.
func (s *scope) restrict(options *PodOptions, stored map[string][]byte) {
	c := &s.config
	if port := s.servicePort(); s.serviceType() == corev1.ServiceTypeLoadBalancer {
		if len(options.LoadBalancerPorts) > 0 && !options.listsPort(port) {
			problem := fmt.Sprintf("controlPlaneEndpoint: port %d is not among the ports %s, which the operator's flag --hosted-load-balancer-ports allows",
				port, options.portList())
			if s.hasUsedPort(stored) {
				c.warnings = append(c.warnings, problem+". This control plane keeps its port")
			} else {
				c.problems = append(c.problems, problem+". Set controlPlaneEndpoint.port to one of them")
			}
		}
		if class := options.LoadBalancerClass; class != "" && s.loadBalancerClass(s.name(), options) != class {
			c.warnings = append(c.warnings, fmt.Sprintf("Service %s does not have the loadBalancerClass %s, which applies only to new control planes", s.name(), class))
		}
	}

	required := labels.Set(options.NodeSelector)
	isMetBy := func(selector map[string]string) bool { return required.AsSelector().Matches(labels.Set(selector)) }
	_, wasRestricted := stored[restrictedNodesKey]
	movesNoServer := s.statefulSet == nil || isMetBy(s.statefulSet.Spec.Template.Spec.NodeSelector)
	isNew := stored == nil && movesNoServer
	applies := wasRestricted || isNew || isMetBy(s.spec().NodeSelector)
	c.restrictedNodes = len(required) > 0 && applies
	switch {
	case c.restrictedNodes && labels.Conflicts(required, s.spec().NodeSelector):
		c.problems = append(c.problems, fmt.Sprintf("nodeSelector conflicts with %s, which the operator's flag --hosted-node-selector requires. "+
			"Remove the conflicting labels", required))
	case len(required) > 0 && !c.restrictedNodes:
		c.warnings = append(c.warnings, fmt.Sprintf("nodeSelector lacks %s, which the operator's flag --hosted-node-selector requires for new "+
			"control planes. Add these labels if the volume can be used on such a Node", required))
	}
}

// nodeSelector returns the servers' node selector.
func (f *facts) nodeSelector(want *servers, options *PodOptions) map[string]string {
	selector := map[string]string{}
	maps.Copy(selector, f.spec().NodeSelector)
	if want.restrictedNodes {
		maps.Copy(selector, options.NodeSelector)
	}
	return selector
}

func (o *PodOptions) listsPort(port int32) bool {
	return slices.ContainsFunc(o.LoadBalancerPorts, func(ports utilnet.PortRange) bool { return ports.Contains(int(port)) })
}

func (o *PodOptions) portList() string {
	list := make([]string, len(o.LoadBalancerPorts))
	for i, ports := range o.LoadBalancerPorts {
		if list[i] = ports.String(); ports.Size == 1 {
			list[i] = fmt.Sprint(ports.Base)
		}
	}
	return strings.Join(list, ", ")
}

// hasUsedPort reports whether the control plane has already had a load balancer with the spec's port.
func (f *facts) hasUsedPort(stored map[string][]byte) bool {
	var config struct {
		Port int32 `json:"advertise-port"`
	}
	_, differentType := stored[noLoadBalancerKey]
	usedPortBefore := !differentType && yaml.Unmarshal(stored["config.yaml"], &config) == nil && config.Port == f.servicePort()
	return f.hasLoadBalancer(f.name()) || usedPortBefore
}

// hasLoadBalancer reports whether a Service exists as a load balancer with the spec's port.
func (f *facts) hasLoadBalancer(name string) bool {
	service := f.services[name]
	return service != nil && service.Spec.Type == corev1.ServiceTypeLoadBalancer &&
		slices.ContainsFunc(service.Spec.Ports, func(port corev1.ServicePort) bool { return port.Port == f.servicePort() })
}

// loadBalancerClass returns the class of a Service, or "" for the default load balancer. A Service's class is immutable, and a
// server's own Service has the class of the endpoint's.
func (f *facts) loadBalancerClass(name string, options *PodOptions) string {
	if f.serviceType() != corev1.ServiceTypeLoadBalancer {
		return ""
	}
	for _, service := range []*corev1.Service{f.services[name], f.services[f.name()]} {
		if service != nil && service.Spec.Type == corev1.ServiceTypeLoadBalancer {
			return ptr.Deref(service.Spec.LoadBalancerClass, "")
		}
	}
	return options.LoadBalancerClass
}

// opensPort reports whether applying a Service would open a new port on the default load balancer.
func (f *facts) opensPort(name string, options *PodOptions) bool {
	return f.serviceType() == corev1.ServiceTypeLoadBalancer && !f.hasLoadBalancer(name) && f.loadBalancerClass(name, options) == ""
}

// checkCollision returns a [*refusal.Error] if a new Service would take a port of the management cluster's Nodes. This applies to
// every control plane, because such a Service can cut the operator off from its own API server.
func (r *Reconciler) checkCollision(ctx context.Context, s *scope) error {
	if r.managementVersion == nil {
		return nil
	}
	version, err := r.managementVersion(ctx)
	if err != nil {
		return fmt.Errorf("reading the version of the management cluster: %w", err)
	}
	ports, err := servicelb.Read(ctx, r.APIReader, version)
	user := ports.User(s.servicePort())
	allowedByAdmin := ports.Assumed && r.PodOptions.listsPort(s.servicePort())
	if err != nil || user == "" || allowedByAdmin {
		return err
	}
	action := "Set spec.controlPlaneEndpoint.port to a free port, such as 7443; the host may stay unset"
	if s.replicas() > 1 {
		action = "Several servers need a load balancer that gives each Service its own address, so set spec.replicas to 1"
	}
	setting := "select a different load balancer with the operator's flag --hosted-load-balancer-class"
	if ports.Assumed {
		setting += ". If ServiceLB is disabled, the administrator can list the port in --hosted-load-balancer-ports"
	}
	return refusal.New(controlplanev1.PortInUseReason, "The Service is not created, because the management cluster's ServiceLB would open port %d "+
		"on every Node, where it is used by %s. %s. Or ask the administrator to %s", s.servicePort(), user, action, setting)
}
