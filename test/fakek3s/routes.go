package fakek3s

import (
	"encoding/json"
	"net/http"
	"slices"
	"strings"
	"time"
)

// route is a path of the supervisor. Without groups it is public; without a method it accepts all methods.
type route struct {
	groups []string
	method string
	// serve runs with the cluster locked. Nil means that the fake does not implement the route.
	serve func(*Cluster, http.ResponseWriter, *http.Request, *server)
}

var (
	servers = []string{groupServer}
	agents  = []string{groupAgent, groupNodes, "system:bootstrappers"}
)

// routes follows pkg/server/handlers/router.go and pkg/etcd/etcd.go.
var routes = map[string]route{
	"/ping":    {serve: fixedText("pong")},
	"/cacerts": {serve: serveFile(serverCA + ".crt")},

	"/db/info":                 {servers, http.MethodGet, (*Cluster).serveMembers},
	"/db/snapshot":             {servers, "", (*Cluster).serveSnapshot},
	"/v1-k3s/server-bootstrap": {servers, "", (*Cluster).serveBootstrap},
	"/v1-k3s/token":            {servers, http.MethodPut, (*Cluster).serveToken},
	"/v1-k3s/cert/cacerts":     {servers, http.MethodPut, (*Cluster).serveCAs},
	"/v1-k3s/encrypt/status":   {servers, "", (*Cluster).serveEncryptionStatus},
	"/v1-k3s/encrypt/config":   {servers, http.MethodPut, nil},

	"/v1-k3s/config":                    {agents, "", (*Cluster).serveConfig},
	"/v1-k3s/apiservers":                {agents, "", (*Cluster).serveAPIServers},
	"/v1-k3s/readyz":                    {agents, "", (*Cluster).serveReadiness},
	"/v1-k3s/client-ca.crt":             {agents, "", serveFile(clientCA + ".crt")},
	"/v1-k3s/server-ca.crt":             {agents, "", serveFile(serverCA + ".crt")},
	"/v1-k3s/serving-kubelet.crt":       {groups: agents},
	"/v1-k3s/client-kubelet.crt":        {groups: agents},
	"/v1-k3s/client-kube-proxy.crt":     {groups: agents},
	"/v1-k3s/client-k3s-controller.crt": {groups: agents},
	"/v1-k3s/connect":                   {groups: []string{groupNodes}},
}

// ServeHTTP serves the supervisor and the Kubernetes API. The TLS server must request client certificates.
func (c *Cluster) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	// The API runs without the lock, because watches stay open.
	if s := c.dispatch(w, r); s != nil {
		c.serveAPI(w, r, s)
	}
}

// dispatch responds to a request and returns nil. For an authorized request to the Kubernetes API, it returns the server instead.
func (c *Cluster) dispatch(w http.ResponseWriter, r *http.Request) *server {
	c.mu.Lock()
	defer c.mu.Unlock()
	s := c.serverFor(r)
	found, isSupervisor := routes[r.URL.Path]
	if r.Method == http.MethodConnect {
		found, isSupervisor = route{groups: []string{groupMasters}, serve: (*Cluster).serveTunnel}, true
	}
	checksHealth := slices.Contains(healthPaths, strings.TrimSuffix(r.URL.Path, "/etcd"))
	switch {
	case s == nil:
		http.Error(w, ErrNoServer.Error(), http.StatusServiceUnavailable)
	case c.phase == Listening:
		sendError(w, r, http.StatusServiceUnavailable, "starting")
	case isSupervisor:
		c.serveRoute(w, r, s, found)
	case c.phase < APIReady:
		sendError(w, r, http.StatusServiceUnavailable, "apiserver not ready")
	case !c.authorizeAPI(w, r, s):
	case checksHealth && !c.reachesQuorum(s):
		http.Error(w, "internal server error: error getting data from etcd: context deadline exceeded", http.StatusInternalServerError)
	case checksHealth:
		sendText(w, "ok")
	default:
		return s
	}
	return nil
}

// serveRoute checks the role before the method, as K3s does. The client's token check depends on this order.
func (c *Cluster) serveRoute(w http.ResponseWriter, r *http.Request, s *server, found route) {
	switch {
	case found.groups != nil && !c.authorize(w, r, s, found.groups):
	case found.method != "" && r.Method != found.method:
		sendError(w, r, http.StatusMethodNotAllowed, "method not allowed")
	case found.serve == nil:
		sendNotImplemented(w)
	default:
		found.serve(c, w, r, s)
	}
}

func sendNotImplemented(w http.ResponseWriter) {
	http.Error(w, "fakek3s does not implement this request", http.StatusNotImplemented)
}

func fixedText(text string) func(*Cluster, http.ResponseWriter, *http.Request, *server) {
	return func(_ *Cluster, w http.ResponseWriter, _ *http.Request, _ *server) { sendText(w, text) }
}

func serveFile(name string) func(*Cluster, http.ResponseWriter, *http.Request, *server) {
	return func(_ *Cluster, w http.ResponseWriter, _ *http.Request, s *server) {
		w.Header().Set("Content-Type", "text/plain")
		_, _ = w.Write(s.files[name])
	}
}

// bootstrapFile is one file of the bootstrap data.
type bootstrapFile struct {
	Timestamp time.Time
	Content   []byte
}

// serveBootstrap returns the files in the datastore if the request's password decrypts them, and otherwise those on the
// server's disk.
func (c *Cluster) serveBootstrap(w http.ResponseWriter, r *http.Request, s *server) {
	files := s.files
	if _, password, ok := r.BasicAuth(); ok && password == c.stored.passwords.server {
		files = c.stored.files
	}
	data := map[string]bootstrapFile{
		"PasswdFile": {s.started, c.stored.passwords.file()},
		"IPSECKey":   {s.started, []byte(c.ipsecKey + "\n")},
	}
	for name, file := range bootstrapNames {
		data[name] = bootstrapFile{s.started, files[file]}
	}
	sendJSON(w, http.StatusOK, data)
}

func (c *Cluster) serveEncryptionStatus(w http.ResponseWriter, r *http.Request, _ *server) {
	if c.phase < Ready {
		sendErrorID(w, r, http.StatusInternalServerError, "secret-encrypt")
		return
	}
	sendJSON(w, http.StatusOK, json.RawMessage(`{"stage":"","activekey":""}`))
}

func (c *Cluster) serveAPIServers(w http.ResponseWriter, _ *http.Request, _ *server) {
	var addresses []string
	for _, s := range c.servers {
		addresses = append(addresses, Address(s.name)+":6443")
	}
	sendJSON(w, http.StatusOK, addresses)
}

func (c *Cluster) serveReadiness(w http.ResponseWriter, r *http.Request, _ *server) {
	if c.phase < Ready {
		sendError(w, r, http.StatusServiceUnavailable, "runtime core not ready")
		return
	}
	sendText(w, "ok")
}
