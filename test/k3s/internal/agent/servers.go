package agent

import (
	"context"
	"encoding/json"
	"time"

	"github.com/sirupsen/logrus"
	discoveryv1 "k8s.io/api/discovery/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/tools/cache"

	"github.com/capk3s/capk3s/test/k3s/internal/client"
	"github.com/capk3s/capk3s/test/k3s/internal/config"
)

// debounceDelay is how long the addresses of the servers must stay unchanged before the agent uses them.
const debounceDelay = 3 * time.Second

// connectToServers opens a tunnel to each address, and follows later changes of the addresses until the context ends. The
// agent keeps the CA bundle of its handshake, so it refuses a cluster with different CAs at the same addresses.
func (a *Agent) connectToServers(ctx context.Context, addresses []string, control *config.Control, hasNode bool) error {
	supervisor, err := a.certClient()
	if err != nil {
		return err
	}
	kube, err := kubernetes.NewForConfig(a.restConfig("client-k3s-controller"))
	if err != nil {
		return err
	}
	rules := authorizer{cfg: a.cfg, control: control, kube: kube, hasNode: hasNode}
	a.tunnels = &tunnels{
		tlsConfig: supervisor.TLSConfig(),
		authorize: func(protocol, address string) bool { return rules.allows(ctx, protocol, address) },
		report: func(address string, connected bool) {
			if a.balancer != nil {
				a.balancer.recordTunnel(address, connected)
			}
		},
		cancel: map[string]context.CancelFunc{},
	}
	a.useServers(ctx, addresses)
	updates := make(chan []string)
	go a.watchServers(ctx, kube, updates)
	go a.applyServers(ctx, updates)
	return nil
}

// watchServers sends the addresses in the EndpointSlice default/kubernetes whenever it changes. If the watch must list again,
// the supervisor is queried too. It follows watchEndpointSlices in K3s' pkg/agent/tunnel/tunnel.go.
func (a *Agent) watchServers(ctx context.Context, kube kubernetes.Interface, updates chan<- []string) {
	// K3s ignores an empty list, so an agent keeps the address of its only server while that server restarts.
	send := func(addresses []string) {
		if len(addresses) == 0 {
			return
		}
		select {
		case updates <- addresses:
		case <-ctx.Done():
		}
	}
	source := cache.NewFilteredListWatchFromClient(kube.DiscoveryV1().RESTClient(), "endpointslices", metav1.NamespaceDefault,
		func(options *metav1.ListOptions) {
			options.LabelSelector = discoveryv1.LabelServiceName + "=kubernetes"
		})
	list := source.ListWithContextFunc
	source.ListWithContextFunc = func(ctx context.Context, options metav1.ListOptions) (runtime.Object, error) {
		go func() {
			addresses, err := a.apiServers()
			if err != nil {
				logrus.Warnf("Failed to get apiserver addresses from supervisor: %v", err)
			}
			send(addresses)
		}()
		return list(ctx, options)
	}
	changed := func(object any) { send(client.ServerAddresses(*object.(*discoveryv1.EndpointSlice))) }
	_, informer := cache.NewInformerWithOptions(cache.InformerOptions{
		ListerWatcher: source,
		ObjectType:    &discoveryv1.EndpointSlice{},
		Handler:       cache.ResourceEventHandlerFuncs{AddFunc: changed, UpdateFunc: func(_, object any) { changed(object) }},
	})
	informer.RunWithContext(ctx)
}

// applyServers uses the last list of addresses that no other followed within debounceDelay.
func (a *Agent) applyServers(ctx context.Context, updates <-chan []string) {
	var addresses []string
	var settled <-chan time.Time
	for {
		select {
		case <-ctx.Done():
			return
		case addresses = <-updates:
			settled = time.After(debounceDelay)
		case <-settled:
			a.useServers(ctx, addresses)
		}
	}
}

func (a *Agent) useServers(ctx context.Context, addresses []string) {
	if a.balancer != nil {
		if err := a.balancer.setServers(a.cfg.JoinURL, addresses); err != nil {
			logrus.Errorf("Failed to save the server addresses: %v", err)
		}
	}
	a.tunnels.set(ctx, addresses)
}

// apiServers gets the addresses of the servers from the supervisor.
func (a *Agent) apiServers() ([]string, error) {
	supervisor, err := a.certClient()
	if err != nil {
		return nil, err
	}
	raw, err := supervisor.Get(api + "/apiservers")
	if err != nil {
		return nil, err
	}
	var addresses []string
	err = json.Unmarshal(raw, &addresses)
	return addresses, err
}
