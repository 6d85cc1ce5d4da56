package cloud

import (
	"fmt"
	"net/netip"
	"sync"
)

// Pool holds the addresses of load balancers. Several clusters can share a pool.
type Pool struct {
	prefix netip.Prefix

	mu sync.Mutex
	// next is the lowest address that may be assigned without a request. It only grows, so a Service that is created again gets a
	// different address, as in a cloud.
	next  netip.Addr
	inUse map[netip.Addr]bool
}

// NewPool returns a pool of the addresses in a prefix. Addresses below firstAutomatic are assigned only on request.
func NewPool(prefix netip.Prefix, firstAutomatic netip.Addr) *Pool {
	return &Pool{prefix: prefix, next: firstAutomatic, inUse: map[netip.Addr]bool{}}
}

// acquire reserves the requested address, or an unused one if requested is empty.
func (p *Pool) acquire(requested string) (netip.Addr, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for p.inUse[p.next] {
		p.next = p.next.Next()
	}
	address := p.next
	if requested != "" {
		var err error
		if address, err = netip.ParseAddr(requested); err != nil {
			return netip.Addr{}, fmt.Errorf("parsing the requested address: %w", err)
		}
	}
	switch {
	case !p.prefix.Contains(address):
		return netip.Addr{}, fmt.Errorf("address %s is not in the pool %s", address, p.prefix)
	case p.inUse[address]:
		return netip.Addr{}, fmt.Errorf("address %s belongs to a different Service", address)
	case address == p.next:
		p.next = address.Next()
	}
	p.inUse[address] = true
	return address, nil
}

func (p *Pool) release(address netip.Addr) {
	p.mu.Lock()
	defer p.mu.Unlock()
	delete(p.inUse, address)
}
