package recovery

import (
	"context"
	"fmt"
	"net"
	"regexp"
	"slices"
	"strings"
	"time"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterctlv1 "sigs.k8s.io/cluster-api/cmd/clusterctl/api/v1alpha3"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/plugin/internal/cli"
	"github.com/capk3s/capk3s/plugin/internal/target"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
)

// A webhook of the snapshot has no Pod at first, and may reject every request. A recovery therefore adds a match condition to each, which
// exempts people, Nodes, Kubernetes and the providers. The user's own Pods and service accounts stay subject to the webhooks, so that
// no Pod starts without its sidecar or against a policy.

// systemNamespaces is a regular expression for the namespaces that every recovery needs.
const systemNamespaces = "kube-system|cert-manager|capi-[a-z0-9-]*"

// bypassCondition also exempts the given namespaces of the Nodes' agents, and the Pods in the webhooks' own namespaces, which could
// otherwise block each other.
func bypassCondition(agentNamespaces, webhookNamespaces []string) admissionv1.MatchCondition {
	anyOf := func(namespaces ...string) string {
		var pattern strings.Builder
		pattern.WriteString(systemNamespaces)
		for _, namespace := range namespaces {
			pattern.WriteString("|" + regexp.QuoteMeta(namespace))
		}
		return "(" + pattern.String() + ")"
	}
	createsUsersPod := fmt.Sprintf("request.kind.kind == 'Pod' && request.operation == 'CREATE' && !request.namespace.matches(%q)",
		"^"+anyOf(slices.Concat(agentNamespaces, webhookNamespaces)...)+"$")
	comesFromUsersPod := fmt.Sprintf("request.userInfo.username.startsWith('system:serviceaccount:') && !request.userInfo.username.matches(%q)",
		"^system:serviceaccount:"+anyOf(agentNamespaces...)+":")
	return admissionv1.MatchCondition{Name: files.RecoveryTaint, Expression: "(" + createsUsersPod + ") || (" + comesFromUsersPod + ")"}
}

// listAgentNamespaces returns the namespaces that have a DaemonSet on the hosts' network. No other Pod starts without that of the CNI.
func listAgentNamespaces(ctx context.Context, c client.Client) (namespaces []string, _ error) {
	daemonSets := &appsv1.DaemonSetList{}
	if err := c.List(ctx, daemonSets); err != nil {
		return nil, err
	}
	for i := range daemonSets.Items {
		if d := &daemonSets.Items[i]; d.Spec.Template.Spec.HostNetwork && !slices.Contains(namespaces, d.Namespace) {
			namespaces = append(namespaces, d.Namespace)
		}
	}
	return namespaces, nil
}

// isProviders selects the webhooks that clusterctl has installed, and isUsers the others.
func isProviders(config client.Object) bool {
	_, found := config.GetLabels()[clusterctlv1.ClusterctlLabel]
	return found
}

func isUsers(config client.Object) bool { return !isProviders(config) }

// webhookConfig is a mutating or a validating configuration.
type webhookConfig struct {
	object     client.Object
	conditions []*[]admissionv1.MatchCondition
}

func listWebhooks(ctx context.Context, c client.Client) (configs []webhookConfig, namespaces []string, _ error) {
	mutating, validating := &admissionv1.MutatingWebhookConfigurationList{}, &admissionv1.ValidatingWebhookConfigurationList{}
	for _, list := range []client.ObjectList{mutating, validating} {
		if err := c.List(ctx, list); err != nil {
			return nil, nil, err
		}
	}
	add := func(conditions *[]admissionv1.MatchCondition, service *admissionv1.ServiceReference) {
		last := &configs[len(configs)-1]
		last.conditions = append(last.conditions, conditions)
		if service != nil && !slices.Contains(namespaces, service.Namespace) {
			namespaces = append(namespaces, service.Namespace)
		}
	}
	for i := range mutating.Items {
		config := &mutating.Items[i]
		configs = append(configs, webhookConfig{object: config})
		for j := range config.Webhooks {
			add(&config.Webhooks[j].MatchConditions, config.Webhooks[j].ClientConfig.Service)
		}
	}
	for i := range validating.Items {
		config := &validating.Items[i]
		configs = append(configs, webhookConfig{object: config})
		for j := range config.Webhooks {
			add(&config.Webhooks[j].MatchConditions, config.Webhooks[j].ClientConfig.Service)
		}
	}
	return configs, namespaces, nil
}

// setBypass adds or removes the match condition in the selected configurations.
func setBypass(ctx context.Context, c client.Client, bypass bool, selected func(client.Object) bool) error {
	configs, namespaces, err := listWebhooks(ctx, c)
	if err != nil {
		return err
	}
	agentNamespaces, err := listAgentNamespaces(ctx, c)
	if err != nil {
		return err
	}
	for _, config := range configs {
		changed := false
		for _, conditions := range config.conditions {
			wanted := slices.DeleteFunc(slices.Clone(*conditions), func(c admissionv1.MatchCondition) bool { return c.Name == files.RecoveryTaint })
			if bypass {
				wanted = append(wanted, bypassCondition(agentNamespaces, namespaces))
			}
			changed = changed || !slices.Equal(wanted, *conditions)
			*conditions = wanted
		}
		if !changed || !selected(config.object) {
			continue
		}
		if err := c.Update(ctx, config.object); client.IgnoreNotFound(err) != nil {
			return err
		}
	}
	return nil
}

// bypassOnFirstServer uses the server's own address, because a webhook can keep K3s from becoming ready, and kube-vip from its Lease.
func (r *Recovery) bypassOnFirstServer(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, 10*time.Second)
	defer cancel()
	b := r.blueprint
	first := files.Named(b.Hosts, r.state.attempt().FirstHost)
	address, _, _ := net.SplitHostPort(first.Spec.Address)
	direct, err := r.ConnectTo(target.Access{
		Kubeconfig: r.Files.KubeconfigFile(), Namespace: metav1.NamespaceSystem, Timeout: cli.RequestTimeout,
		Server: "https://" + net.JoinHostPort(address, b.ServerPort()), ServerName: b.Cluster.Spec.ControlPlaneEndpoint.Host,
	})
	if err != nil {
		return err
	}
	return setBypass(ctx, direct, true, isUsers)
}

func (r *Recovery) bypassUsersWebhooks(ctx context.Context) error {
	return r.await(ctx, "Bypassing the admission webhooks until the recovery has finished", func() error {
		if r.bypassOnFirstServer(ctx) == nil {
			return nil
		}
		// This computer may reach only the endpoint.
		return setBypass(ctx, r.client, true, isUsers)
	})
}

func (r *Recovery) enableWebhooks(ctx context.Context) error {
	return r.await(ctx, "Enabling the admission webhooks", func() error {
		return setBypass(ctx, r.client, false, func(client.Object) bool { return true })
	})
}
