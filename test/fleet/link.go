package main

import (
	"net"
	"sync"
)

// link is the network path to a cluster. While it is down, connections hang, as if their packets were dropped.
type link struct{ gate sync.RWMutex }

func (l *link) down() { l.gate.Lock() }
func (l *link) up()   { l.gate.Unlock() }

// pass blocks while the link is down.
func (l *link) pass() {
	l.gate.RLock()
	defer l.gate.RUnlock()
}

type linkListener struct {
	net.Listener
	link *link
}

func (l linkListener) Accept() (net.Conn, error) {
	conn, err := l.Listener.Accept()
	if err != nil {
		return nil, err
	}
	l.link.pass()
	return linkConn{conn, l.link}, nil
}

type linkConn struct {
	net.Conn
	link *link
}

func (c linkConn) Write(data []byte) (int, error) {
	c.link.pass()
	return c.Conn.Write(data)
}
