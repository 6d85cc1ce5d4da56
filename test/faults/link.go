package faults

import (
	"io"
	"net"
	"net/http"
	"net/netip"
	"sync"
	"sync/atomic"
	"time"
)

// Link is an HTTP proxy between the management cluster and a workload cluster. It delays data in user space, because not every
// kernel has netem. The zero value forwards without a delay.
type Link struct {
	roundTrip atomic.Int64

	mu    sync.Mutex
	route Route
	open  map[net.Conn]bool
}

// Route returns the target for a client's connection, instead of the requested one.
type Route func(client netip.Addr) (target string)

// SetRoundTrip changes the delay of all connections, including the open ones.
func (l *Link) SetRoundTrip(d time.Duration) { l.roundTrip.Store(int64(d)) }

// Reroute closes all connections, and routes new ones until end is called. Those connections then stay open.
func (l *Link) Reroute(route Route) (end func()) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.route = route
	for conn := range l.open {
		_ = conn.Close()
	}
	return func() {
		l.mu.Lock()
		defer l.mu.Unlock()
		l.route = nil
	}
}

// ServeHTTP handles a CONNECT request.
func (l *Link) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	client, _, err := http.NewResponseController(w).Hijack()
	if err != nil {
		return
	}
	defer l.close(client)
	server, err := net.DialTimeout("tcp", l.admit(client, r.Host), 30*time.Second)
	time.Sleep(time.Duration(l.roundTrip.Load())) // TCP's handshake takes one round trip.
	if err != nil {
		_, _ = io.WriteString(client, "HTTP/1.1 502 Bad Gateway\r\n\r\n")
		return
	}
	_, _ = io.WriteString(client, "HTTP/1.1 200 OK\r\n\r\n")
	go l.forward(server, client)
	l.forward(client, server)
}

// admit registers a connection, and returns its target.
func (l *Link) admit(client net.Conn, requested string) string {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.open == nil {
		l.open = map[net.Conn]bool{}
	}
	l.open[client] = true
	if l.route == nil {
		return requested
	}
	return l.route(client.RemoteAddr().(*net.TCPAddr).AddrPort().Addr().Unmap())
}

func (l *Link) close(client net.Conn) {
	l.mu.Lock()
	defer l.mu.Unlock()
	delete(l.open, client)
	_ = client.Close()
}

// forward copies data with half of the round trip as its delay, and closes its destination at the end.
func (l *Link) forward(to, from net.Conn) {
	type chunk struct {
		data []byte
		due  time.Time
	}
	inFlight := make(chan chunk, 256)
	go func() {
		defer close(inFlight)
		for buffer := make([]byte, 32<<10); ; {
			n, err := from.Read(buffer)
			inFlight <- chunk{append([]byte(nil), buffer[:n]...), time.Now().Add(time.Duration(l.roundTrip.Load() / 2))}
			if err != nil {
				return
			}
		}
	}()
	for c := range inFlight {
		time.Sleep(time.Until(c.due))
		_, _ = to.Write(c.data) // After an error, the opposite direction closes the source.
	}
	_ = to.Close()
}
