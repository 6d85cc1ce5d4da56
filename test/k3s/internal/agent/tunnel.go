package agent

import (
	"context"
	"crypto/tls"
	"sync"
	"time"

	"github.com/gorilla/websocket"
	"github.com/rancher/remotedialer"
	"github.com/sirupsen/logrus"
)

// reconnectDelay is the pause before a tunnel is dialed again.
const reconnectDelay = 3 * time.Second

// tunnels keeps one session to each address of the servers. It follows K3s' pkg/agent/tunnel/tunnel.go.
type tunnels struct {
	tlsConfig *tls.Config
	// authorize decides where a server may connect to. A rejection ends the whole session.
	authorize remotedialer.ConnectAuthorizer
	// report is called when a session has started or failed.
	report func(address string, connected bool)

	mu     sync.Mutex
	cancel map[string]context.CancelFunc
}

// set opens sessions to new servers and closes those to servers that left.
func (t *tunnels) set(ctx context.Context, addresses []string) {
	t.mu.Lock()
	defer t.mu.Unlock()
	wanted := map[string]bool{}
	for _, address := range addresses {
		wanted[address] = true
		if _, open := t.cancel[address]; open {
			continue
		}
		session, cancel := context.WithCancel(ctx)
		t.cancel[address] = cancel
		logrus.Infof("Started tunnel to %s", address)
		go t.keep(session, address)
	}
	for address, cancel := range t.cancel {
		if !wanted[address] {
			cancel()
			delete(t.cancel, address)
			logrus.Infof("Stopped tunnel to %s", address)
		}
	}
}

// keep serves sessions to an address, one after the other, until the context ends.
func (t *tunnels) keep(ctx context.Context, address string) {
	url := "wss://" + address + api + "/connect"
	log := logrus.WithField("url", url)
	dialer := &websocket.Dialer{TLSClientConfig: t.tlsConfig}
	connected := func(context.Context, *remotedialer.Session) error {
		t.report(address, true)
		log.Info("Remotedialer connected to proxy")
		return nil
	}
	for {
		err := remotedialer.ConnectToProxy(ctx, url, nil, t.authorize, dialer, connected)
		if ctx.Err() != nil {
			return
		}
		t.report(address, false)
		log.WithError(err).Error("Remotedialer proxy error; reconnecting...")
		select {
		case <-ctx.Done():
			return
		case <-time.After(reconnectDelay):
		}
	}
}
