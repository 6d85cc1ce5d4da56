package integration

import (
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/capk3s/capk3s/test/fakek3s"
)

// datastore is a SQLite database on a volume, or an external database. The zero value is empty.
type datastore struct {
	mu   sync.Mutex
	data storedCluster
}

// storedCluster is the content of a datastore. uid is that of the Namespace kube-system, and is empty if the datastore is.
type storedCluster struct {
	uid  types.UID
	keys fakek3s.Backup
}

func (d *datastore) read() storedCluster {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.data
}

func (d *datastore) write(data storedCluster) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.data = data
}

// serverSettings holds the settings of config.yaml that affect a fake server without embedded etcd.
type serverSettings struct {
	Token         string `json:"token"`
	AgentToken    string `json:"agent-token"`
	Datastore     string `json:"datastore-endpoint"`
	DisableAgent  bool   `json:"disable-agent"`
	ClusterInit   bool   `json:"cluster-init"`
	Server        string `json:"server"`
	AdvertisePort int32  `json:"advertise-port"`
}

// agentlessServer is one process of K3s with SQLite or an external datastore. It serves the connections that it is handed.
type agentlessServer struct {
	k3s      *fakek3s.Cluster
	store    *datastore
	settings serverSettings
	listener *handoffListener
	stop     func()
}

// startAgentlessServer starts K3s with an empty server/cred, and with the given files in server/tls. It follows
// pkg/cluster/bootstrap.go and storage.go of K3s:
//
//   - An empty datastore gets a new cluster. Its CAs are those in server/tls, or new ones.
//   - Otherwise all keys come from the datastore, if the token decrypts them.
func startAgentlessServer(name string, settings serverSettings, tls fakek3s.Files, store *datastore, api http.Handler) (*agentlessServer, error) {
	if !settings.DisableAgent || settings.ClusterInit || settings.Server != "" {
		return nil, errors.New("an agent needs root, and embedded etcd needs an agent")
	}
	s := &agentlessServer{store: store, settings: settings, listener: newHandoffListener()}
	s.k3s = fakek3s.New(fakek3s.Options{API: s.withOwnKubeSystem(api)})
	config := fakek3s.Config{Name: name, Token: settings.Token, AgentToken: settings.AgentToken, Files: tls}
	if stored := store.read(); stored.uid != "" {
		if err := s.k3s.Restore(config, stored.keys); err != nil {
			return nil, err
		}
		s.k3s.SetAgentToken(settings.AgentToken)
	} else {
		if err := s.k3s.Init(config); err != nil {
			return nil, fmt.Errorf("initializing the datastore: %w", err)
		}
		store.write(storedCluster{uid: types.UID(rand.Text()), keys: s.k3s.Backup()})
	}
	s.stop = s.k3s.ServeThrough(s.listener, s)
	return s, nil
}

// ServeHTTP differs from a server with embedded etcd in that it returns no keys, and stores new CAs in the shared datastore.
func (s *agentlessServer) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	switch r.URL.Path {
	case "/v1-k3s/server-bootstrap", "/db/info":
		authorized := httptest.NewRecorder()
		if s.k3s.ServeHTTP(authorized, r); authorized.Code == http.StatusOK {
			sendStatus(w, apierrors.NewBadRequest("etcd disabled"))
			return
		}
		s.k3s.ServeHTTP(w, r)
	case "/v1-k3s/cert/cacerts":
		response := httptest.NewRecorder()
		if s.k3s.ServeHTTP(response, r); response.Code == http.StatusNoContent {
			s.store.write(storedCluster{uid: s.store.read().uid, keys: s.k3s.Backup()})
		}
		w.WriteHeader(response.Code)
		_, _ = response.Body.WriteTo(w)
	default:
		s.k3s.ServeHTTP(w, r)
	}
}

// withOwnKubeSystem serves the Namespace kube-system from the datastore, and everything else from api.
func (s *agentlessServer) withOwnKubeSystem(api http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch uid := s.store.read().uid; {
		case r.URL.Path != "/api/v1/namespaces/"+metav1.NamespaceSystem:
			api.ServeHTTP(w, r)
		case uid == "":
			sendStatus(w, apierrors.NewNotFound(corev1.Resource("namespaces"), metav1.NamespaceSystem))
		default:
			_ = json.NewEncoder(w).Encode(corev1.Namespace{Name: metav1.NamespaceSystem, UID: uid})
		}
	})
}

func sendStatus(w http.ResponseWriter, err *apierrors.StatusError) {
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(int(err.ErrStatus.Code))
	_ = json.NewEncoder(w).Encode(err.ErrStatus)
}

// rootCA returns the last certificate in the server CA's bundle. Workers trust every server whose chain ends in it.
func (s *agentlessServer) rootCA() string {
	bundle := string(s.k3s.Files()["server-ca.crt"])
	return bundle[strings.LastIndex(bundle, "-----BEGIN"):]
}

// handoffListener accepts the connections that a different listener has received.
type handoffListener struct {
	connections chan net.Conn
	closed      chan struct{}
	once        sync.Once
}

func newHandoffListener() *handoffListener {
	return &handoffListener{connections: make(chan net.Conn), closed: make(chan struct{})}
}

// hand passes a connection to Accept. It returns false if the listener is closed.
func (l *handoffListener) hand(connection net.Conn) bool {
	select {
	case l.connections <- connection:
		return true
	case <-l.closed:
		return false
	}
}

// Accept implements [net.Listener].
func (l *handoffListener) Accept() (net.Conn, error) {
	select {
	case connection := <-l.connections:
		return connection, nil
	case <-l.closed:
		return nil, net.ErrClosed
	}
}

// Close implements [net.Listener].
func (l *handoffListener) Close() error {
	l.once.Do(func() { close(l.closed) })
	return nil
}

// Addr implements [net.Listener].
func (*handoffListener) Addr() net.Addr { return &net.TCPAddr{} }
