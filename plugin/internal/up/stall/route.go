package stall

import (
	"cmp"
	"fmt"
	"slices"
)

// judgeRoute says why this computer cannot use the API.
func judgeRoute(e Evidence) Finding {
	route := e.Route
	f := Finding{Subject: e.Cluster, ID: "route"}
	works := fmt.Sprintf("The API works, and %s can reach it at %s", route.Server, e.Endpoint)
	switch {
	case route.Server == "":
		f.State, f.Quote, f.Remedy = "The API at "+e.Endpoint+" cannot be used, and no server can be examined", route.Error, route.Advice
	case !route.ServerReady:
		f.State = "The API cannot be used, because K3s is not ready on " + route.Server
	case !route.ServesEndpoint:
		f.State = fmt.Sprintf("The API works on %s, but nothing serves the endpoint %s", route.Server, e.Endpoint)
		f.Remedy = endpointRemedy(e)
	case route.Proxied:
		f.State, f.Quote = works+", but this computer reaches it neither directly nor through its proxy", route.Error
		f.Remedy = "Check the firewalls and the route, and whether the proxy in HTTPS_PROXY may connect to that port"
	case route.Unconnected && (route.ToEndpoint == Rejected || route.ToEndpoint == Dropped):
		f.State = works + ", but a firewall or a route blocks this computer"
		f.Quote = map[Connection]string{Rejected: "its connections are rejected", Dropped: "its connections time out"}[route.ToEndpoint]
		f.Remedy = "Allow TCP from this computer to " + e.Endpoint + " in the firewalls of the servers and of the network"
		if route.ToServer == Connected {
			f.Remedy = "This computer can reach the API's port on the server's own address. Check its route to " + e.Endpoint +
				", and that the network forwards that address to the server"
		}
		// While only the endpoint is blocked, a router may still have its previous MAC address, or a load balancer may be starting.
		f.Final = route.ToServer == Rejected || route.ToServer == Dropped
	default:
		f.State, f.Quote = works+", but this computer's request fails", route.Error
		f.Remedy = cmp.Or(route.Advice, "Check that the endpoint leads to this cluster from this computer too")
	}
	return f
}

func endpointRemedy(e Evidence) string {
	const firewall = "that the server's firewall allows the endpoint's port"
	switch i := slices.IndexFunc(e.Pods, isKubeVIP); {
	case i >= 0 && isReady(e.Pods[i]):
		return "kube-vip is running. Check " + firewall + ", and kube-vip's address and interface. For its log, run on the server: " +
			"sudo k3s kubectl logs --namespace kube-system " + e.Pods[i].Name
	case i >= 0:
		return "The Pod of kube-vip must start first"
	case e.HasKubeVIP:
		return "kube-vip has no Pod. If it should provide the endpoint, check that its file is in agent/pod-manifests of K3s' data directory. " +
			"Otherwise check the load balancer, and " + firewall
	}
	return "Check that the load balancer forwards to the server, and " + firewall
}
